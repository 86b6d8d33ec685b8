// node codes.js OUTPUT: codes go home by family. The school is in test_codes.py. PICTURES=FOLDER saves the screens and the printouts.
const assert = require('node:assert/strict');
const {open, run, needs, checkScreen, hold, settled, PHONE} = require('./lib.js');
const {look, plain, texts} = require('./talk_lib.js');
const {sheetsOf} = require('./timetable_lib.js');

const TODAY = 20261116,
	SLIPS_ON_SHEET = 10,
	MARGIN_PX = 38,
	DAY_MS = 86400000,
	[MOTHER, IN_PERSON] = ['Яшина Анна Петровна', 'Лично в руки'],
	// A namesake's first login is taken, and the screen tries the next.
	NAMESAKE = /status of 409.*\/codes$/;

(async () => {
	const school = await open(process.argv[2]);
	let secretary, head, ofFirstClass;
	async function setUp() {
		[secretary, head] = [await school.visit('secretary'), await school.visit('head')];
	}
	async function link(guardian, pupil, restricted) {
		const guardianLinked = {guardian, pupil, guardianKind: 'GUARDIAN_KIND_PARENT', restricted},
			{status, body} = await school.record(head, 'ROLE_HEAD', {day: TODAY, guardianLinked});
		assert.equal(status, 200, body.message);
	}
	const button = (name, p = secretary) => p.getByRole('button', {name, exact: true}),
		press = (name, p) => button(name, p).click(),
		rowOf = name => secretary.locator('.recipients label', {hasText: name});
	async function choose(group, p = secretary) {
		const who = p.getByLabel('Кому');
		await who.selectOption(await who.locator('option', {hasText: group}).first().getAttribute('value'));
	}
	async function openGroup(group, p = secretary) {
		await school.go(p, 'codes');
		await choose(group, p);
	}
	/** In the order of the printout: [{carrier, name, login, code}]. */
	async function slipsOf(p = secretary) {
		const parts = await p.$$eval('.slip', all =>
			all.map(slip => ['.carrier', '.outside small + b', '.inside dd', '.code'].map(part => slip.querySelector(part).textContent))
		);
		return parts.map(each => each.map(plain)).map(([carrier, name, login, code]) => ({carrier, name, login, code}));
	}
	async function print(p = secretary) {
		await press('Напечатать коды', p);
		// Each code is hashed like a password, so only the limit of the whole test holds here.
		await button('Всё напечаталось', p).waitFor({timeout: 0});
		return slipsOf(p);
	}
	async function confirm(p = secretary) {
		await press('Всё напечаталось', p);
		await p.getByLabel('Кому').waitFor();
	}
	async function signsIn({login, code}) {
		const headers = {'Content-Type': 'application/json'};
		return (await fetch(`${school.address}api/session`, {method: 'POST', headers, body: JSON.stringify({login, password: code})})).ok;
	}
	const ways = slips => slips.map(({carrier, name}) => `${carrier}: ${name}`),
		ticked = () => secretary.locator('.recipients input:checked').count();
	const tests = [
		[
			'a class gets a slip for each person by child, and staff and the parents of a restricted family get theirs in person',
			async () => {
				// The restriction is about the sister in 5Б.
				await link('312', '114', true);
				await link('201', '115', false);
				await (await school.visit('belov')).context().close();
				await openGroup('1А');
				assert.match(plain(await rowOf('Белов').textContent()), /уже входит/);
				await checkScreen(secretary, 'codes');
				await look(secretary, 'codes-class');
				await secretary.evaluate(() => {
					window.print = () => (window.printed = document.querySelectorAll('.slip').length);
				});
				ofFirstClass = await print();
				assert.deepEqual(ways(ofFirstClass), [
					'1А Абрамов Илья: Абрамов Илья Олегович',
					`1А Абрамов Илья: ${MOTHER}`,
					'1А Воскресенский-Преображенский Константин: Воскресенский-Преображенский Константин Святославович',
					'1А Воскресенский-Преображенский Константин: Воскресенская-Преображенская Александра Константиновна',
					'1А Кольцов Марк: Кольцов Марк Олегович',
					'1А Магомадов Юсуп: Магомадов Юсуп Ахмедович',
					`${IN_PERSON}: Кольцов Олег Ильич`,
					`${IN_PERSON}: Кольцова Нина Павловна`,
					`${IN_PERSON}: Магомадова Луиза Ахмедовна`
				]);
				assert.equal(await secretary.evaluate(() => window.printed), ofFirstClass.length);
				assert.equal(await secretary.isVisible('.slip'), false, 'nobody who looks at the screen sees a code');
				await look(secretary, 'codes-printed');
				assert.equal(await sheetsOf(secretary, 'codes-class'), 2, 'what is handed over in person has its own sheet');

				// No word tells the restricted family from another one.
				const wording = await secretary.$$eval('.slip', all =>
					all.map(slip => {
						const copy = slip.cloneNode(true);
						for (const own of copy.querySelectorAll('b, .carrier, .inside dd')) own.remove();
						return copy.textContent;
					})
				);
				assert.deepEqual([wording[4], wording[6], wording[7]], [wording[0], wording[8], wording[8]]);
				// A slip says how long the portal accepts its code.
				const {body} = await school.ask(secretary, 'ListPersons', {limit: 1000}),
					expiresMs = body.persons.find(p => +p.codeExpiresMs).codeExpiresMs,
					days = Math.floor((expiresMs - Date.parse('2026-11-16')) / DAY_MS);
				assert.match(plain(wording[0]), RegExp(`на ${days} дней`));
				assert.doesNotMatch(await secretary.textContent('.slips section'), /Кольцов Олег|Кольцова|Лично/);

				await secretary.emulateMedia({media: 'print'});
				const [outside, how, inside] = await Promise.all(['.outside', '.how', '.inside'].map(part => secretary.locator(part).first().boundingBox()));
				assert.ok(inside.x - inside.width - MARGIN_PX >= outside.x + outside.width && how.x < inside.x, 'the folded code leaves the name in sight');
				assert.equal(await secretary.isVisible('.giving'), false);
				await secretary.emulateMedia({media: null});
				await press('Показать на экране');
				await checkScreen(secretary, 'slips');
				await look(secretary, 'codes-slips', [PHONE.viewport, secretary.viewportSize()]);
				await confirm();
				assert.equal(await ticked(), 0);
			}
		],
		[
			'printing 5Б does not cancel the slip that the mother has got by 1А',
			async () => {
				needs('a class gets');
				await choose('5Б');
				assert.match(plain(await rowOf(MOTHER).textContent()), /код уже выдан, действует до 16 декабря/);
				await look(secretary, 'codes-next-class');
				assert.deepEqual(
					ways(await print()).filter(way => /Яшин|Кольцов/.test(way)),
					['5Б Кольцова Ева: Кольцова Ева Олеговна', '5Б Яшина Вера: Яшина Вера Олеговна']
				);
				await confirm();
				assert.ok(await signsIn(ofFirstClass[1]));
			}
		],
		[
			'a lost slip is replaced on purpose, and so is a lost stack',
			async () => {
				needs('printing 5Б');
				await openGroup('5Б');
				await rowOf(MOTHER).click();
				assert.match((await texts(secretary, '.act .warn'))[0], /перестанут действовать: Яшина А\. П\.$/);
				const slips = await print();
				assert.deepEqual(ways(slips), [`5Б Яшина Вера: ${MOTHER}`]);
				assert.deepEqual([await signsIn(ofFirstClass[1]), await signsIn(slips[0]), await signsIn(ofFirstClass[0])], [false, true, true]);
				await confirm();
				await choose('1А');
				await press('Заменить выданные коды');
				assert.equal(await ticked(), ofFirstClass.length, 'a password stays');
				await press('Снять отметки');
				assert.ok(await button('Напечатать коды').isDisabled());
			}
		],
		[
			'a list that was open while a colleague printed cancels none of her slips',
			async () => {
				await openGroup('5А');
				await openGroup('5А', head);
				const [first] = await print(head);
				await confirm(head);
				await press('Напечатать коды');
				await secretary.waitForSelector('text=Пропущены');
				assert.deepEqual(await slipsOf(), []);
				assert.ok(await signsIn(first));
				await press('Вернуться к списку');
			}
		],
		[
			'after a lost answer the finished codes are kept, and the rest follows in its place',
			async () => {
				await openGroup('2А');
				const wanted = await texts(secretary, '.recipients label');
				let asked = 0;
				await secretary.route('**/api/codes', async route => {
					if (++asked !== 20) return route.continue();
					await route.fetch();
					return route.abort();
				});
				await press('Напечатать коды');
				await button('Продолжить').waitFor();
				const before = await slipsOf();
				assert.ok(before.length > 0 && before.length < wanted.length);
				assert.deepEqual(await texts(secretary, '.giving button'), ['Продолжить', 'Напечатать готовые', 'Показать на экране']);
				await look(secretary, 'codes-interrupted');
				await press('Продолжить');
				await button('Напечатать ещё раз').waitFor();
				const slips = await slipsOf();
				assert.deepEqual(slips.map(slip => slip.name), wanted);
				assert.ok(before.every(slip => slips.some(x => x.code === slip.code)));
				for (const slip of slips.slice(0, 25)) assert.ok(await signsIn(slip), slip.name);
				await confirm();
			},
			'requests fail'
		],
		[
			'codes that a closed page has not printed are asked about, and given anew',
			async () => {
				await openGroup('2Б');
				const count = await ticked(),
					calls = await hold(secretary, '**/api/codes');
				await press('Напечатать коды');
				for (let i = 0; i < 6; i++) await (await calls.next()).continue();
				await secretary.waitForFunction(() => document.querySelector('progress').value > 0);
				await secretary.screenshot({path: process.env.PICTURES && `${process.env.PICTURES}/codes-progress.png`});
				await press('Остановить');
				await calls.end();
				await button('Продолжить').waitFor();
				const made = (await slipsOf()).length;
				await school.reload(secretary);
				await choose('2Б');
				assert.equal(await ticked(), count - made, 'the slips may have been printed');
				await look(secretary, 'codes-unprinted');
				await press('Нет, отметить их снова');
				assert.equal((await print()).length, count);

				await school.reload(secretary);
				await press('Да, напечатаны');
				await openGroup('2Б');
				assert.deepEqual([await ticked(), await secretary.locator('.due').count()], [0, 0]);
			},
			false,
			NAMESAKE
		],
		[
			'a deputy is told at once who gives codes',
			async () => {
				const deputy = await school.visit('deputy');
				await openGroup('3А', deputy);
				assert.match((await texts(deputy, '.giving .warn'))[0], /Завуч кодов не выдаёт/);
				assert.ok(await button('Напечатать коды', deputy).isDisabled());
			}
		],
		[
			'the ticked pupils of «Люди» get their slips by family too',
			async () => {
				await school.go(secretary, 'codes/1002,2002,3002');
				assert.deepEqual(await texts(secretary, '.stack summary'), ['2В 3 листка']);
			}
		],
		[
			'the whole school takes one choice and one press, and its sheets need no sorting',
			async () => {
				needs('codes that a closed page');
				await school.go(secretary, 'codes');
				await choose('Вся школа');
				assert.match(plain(await secretary.locator('.recipients li', {hasText: 'Абрамов Илья'}).textContent()), /листок несёт Яшина Вера, 5Б/);
				assert.equal(await rowOf(MOTHER).count(), 1);
				await look(secretary, 'codes-school');
				const slips = await print(),
					runsOf = list => list.filter((x, i) => x !== list[i - 1]),
					stacks = slips.map(({carrier}) => (carrier === IN_PERSON ? carrier : carrier.split(' ')[0])),
					sheets = runsOf(stacks).map(stack => Math.ceil(stacks.filter(x => x === stack).length / SLIPS_ON_SHEET));
				// Two classes of 24 families have their slips already, and one teacher.
				assert.equal(slips.length, 3 * (500 - 2 * 24) + 1);
				assert.equal(new Set(slips.map(slip => slip.login)).size, slips.length);
				assert.deepEqual(runsOf(stacks), ['2В', ...[3, 4, 6, 7, 8, 9].flatMap(grade => [...'АБВ'].map(letter => grade + letter)), IN_PERSON]);
				for (let i = 0; i + 1 < slips.length; i += 3) {
					const family = slips.slice(i, i + 3);
					assert.ok(family.every(slip => slip.carrier === family[0].carrier && slip.name.startsWith(family[0].name.slice(0, 4))));
				}
				assert.equal(await sheetsOf(secretary, 'codes-school'), sheets.reduce((a, b) => a + b));
				assert.ok(await signsIn(slips.at(-2)));
				await confirm();
				await settled(secretary);
				assert.equal(await ticked(), 0);
			},
			false,
			NAMESAKE
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
