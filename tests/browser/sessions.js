// node sessions.js OUTPUT: somebody uses a teacher's password, in the school of test_evening.py. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {alter, open, checkScreen, needs, run, settled, PHONE} = require('./lib.js');

const [UMAR, ALGEBRA, ALGEBRA_TODAY, TODAY] = ['101', '514', '51418', 20261118];
const ANDROID = 'Mozilla/5.0 (Linux; Android 13) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/120.0 Mobile Safari/537.36';
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const textOf = async (p, selector) => plain(await p.innerText(selector));

(async () => {
	const school = await open(process.argv[2]),
		{visit, go, sends} = school;
	let teacher;
	async function setUp() {
		teacher = await visit('lapina');
	}
	async function look(p, name) {
		await checkScreen(p, name);
		if (!process.env.PICTURES) return;
		const desk = p.viewportSize();
		await p.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
		await p.setViewportSize(PHONE.viewport);
		await p.screenshot({path: `${process.env.PICTURES}/${name}-phone.png`, fullPage: true});
		await p.setViewportSize(desk);
	}
	const umarsCell = p => p.locator('tr', {has: p.locator('th[title^="Мусаев Умар"]')}).locator('td.today').last();

	const tests = [
		[
			'the teacher notices a 5 by a seen password, says «Это не я», and the deputy notices that',
			async () => {
				const forger = await visit('lapina', {userAgent: ANDROID}),
					markSet = {pupil: UMAR, lesson: ALGEBRA_TODAY, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}};
				assert.equal((await school.record(forger, 'ROLE_SUBJECT_TEACHER', {day: TODAY, markSet})).status, 200);
				// That he looks at the list hides nothing from her.
				await go(forger, 'account');
				await go(teacher, 'today');
				assert.match(await textOf(teacher, '.traces .behind'), /с другого устройства: Android, Chrome \(сегодня[^;]*$/);
				await look(teacher, 'today');
				await teacher.click('.traces a');
				const his = teacher.locator('.sessions > li', {hasText: 'Android'});
				assert.match(plain(await his.locator('.events li').innerText()), /^Мусаев Умар: 5 7А, Алгебра, 18 ноября/);
				await look(teacher, 'list');
				await his.locator('text=/^Это не.я/').click();
				await teacher.waitForSelector('dialog');
				await look(teacher, 'question');
				await sends(teacher, () => teacher.click('dialog .go'));
				await teacher.waitForSelector('#o:focus');
				assert.match(await textOf(teacher, 'output.behind'), /^Смените пароль/);
				assert.deepEqual(await (await forger.request.get(`${school.address}api/session`)).json(), {});
				await teacher.waitForSelector('.events .warn');
				await look(teacher, 'said');

				await go(teacher, `page/${ALGEBRA}/${TODAY}/2`);
				await umarsCell(teacher).click();
				await teacher.click('text=Кто записал');
				assert.match(await textOf(teacher, '.history'), /^5 сегодня.*не признано/);

				const deputy = await visit('deputy');
				assert.match(await textOf(deputy, '.traces .behind:last-child'), /^Лапина .*«Это не я»/);
				await look(deputy, 'school');
				await deputy.click('.traces :last-child > a');
				await deputy.waitForSelector('.events li');
				assert.match(await textOf(deputy, 'main'), /Закрыт: Android, Chrome.*Пароль ещё прежний.*Мусаев Умар: 5 – не признано/);
				await look(deputy, 'head');
				await go(deputy, 'control');
				assert.match(await textOf(deputy, '.traces .dim:last-child'), /^Лапина /, 'the line stays when she has looked');
			}
		],
		[
			'a sign-in without the code is not mixed up with one that has recorded, a program is noticed, and a long one stays folded',
			async () => {
				const p = await visit('isaeva');
				await alter(p, 'ListSessions', ({sessions: [{session, beganAtMs}] = [{}]}) => ({
					sessions: [
						{session, beganAtMs, browser: '5'},
						{frontEnd: 'later', lastAtMs: +beganAtMs + 1, entries: 1},
						{frontEnd: 'before-the-upgrade', lastAtMs: beganAtMs - 1, entries: 1},
						{session: '7', device: 'Linux, Chrome', beganAtMs, browser: '5', unfinished: true},
						{session: '8', device: 'iPhone, Safari', beganAtMs, unfinished: true},
						{session: '9', device: 'Windows, Edge', firstAtMs: beganAtMs, lastAtMs: beganAtMs, entries: 500}
					]
				}));
				await go(p, 'today');
				await p.waitForSelector('.traces >> text=iPhone');
				const lines = (await p.locator('.traces .behind').allInnerTexts()).map(line => plain(line).replace(/ \(.*?\)/g, ''));
				assert.deepEqual(lines, [
					'Кто-то ввёл ваш пароль, но не ввёл код с карточки: iPhone, Safari. Посмотреть',
					'Здесь вводили ваш пароль без кода с карточки, например для дневника: Linux, Chrome. Посмотреть',
					'От вашего имени записывали с другого устройства: Другая программа «later»; Windows, Edge. Посмотреть'
				]);
				await go(p, 'account');
				assert.equal(await p.locator('.sessions > li', {hasText: 'Windows'}).locator('button').first().innerText(), 'Показать');
				assert.match(await textOf(p, '.sessions > li:has-text("later")'), /прежние версии журнала.*Записывали 1 раз/);
			}
		],
		[
			'a secretary, and a class teacher without pages, notice another device on their first screens',
			async () => {
				await visit('secretary', {userAgent: ANDROID});
				const secretary = await visit('secretary');
				assert.match(await textOf(secretary, '.traces .behind'), /с другого устройства: .*Android/);
				await look(secretary, 'people');

				const p = await visit('lapina');
				await go(p, 'class');
				assert.equal(await p.locator('.traces').count(), 0, 'a teacher is told once, in her week');
				await alter(p, 'GetAccess', access => ({...access, grants: access.grants.filter(g => g.role === 'ROLE_CLASS_TEACHER')}));
				await school.reload(p);
				assert.match(await textOf(p, '.traces .behind:last-child'), /с другого устройства/);
				await look(p, 'class');
			}
		],
		[
			'the teacher notices a mark that another session has left in the queue of a shared computer',
			async () => {
				needs('the teacher notices a 5');
				await go(teacher, `page/${ALGEBRA}/${TODAY}/2`);
				await teacher.context().route('**/Append', route => route.abort());
				await teacher.evaluate(
					async ([pupil, page, day]) => {
						const store = await import(new URL('lib/store.js', document.querySelector('script[type=module]').src)),
							markSet = {pupil, lesson: '51517', slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}};
						await store.append({role: 'ROLE_SUBJECT_TEACHER', what: 'Тема урока', page, events: [{day, markSet}]}).kept;
					},
					[UMAR, '515', TODAY - 1]
				);
				await teacher.goto('about:blank');
				await teacher.context().clearCookies();
				await teacher.context().unroute('**/Append');
				await teacher.goto(school.address);
				await school.signIn(teacher, 'lapina', {adopts: false});
				await teacher.waitForSelector('dialog .foreign >> text=/Мусаев Умар/');
				assert.match(await textOf(teacher, '.foreign li'), /1 отметка, за 17 ноября.* Мусаев Умар.*: 5/);
				await look(teacher, 'queue');
				await teacher.click('.foreign >> text=Убрать');
				await school.state(teacher, 'Всё записано');
				await settled(teacher);
				assert.equal((await school.ask(teacher, 'GetPage', {page: '515'})).body.lessons[0].marks, undefined);
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
