// node lesson.js OUTPUT: the teacher's lesson and the warnings of first screens, in the school of test_evening.py.
// PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {amberAround} = require('./amber.js');
const {alter, bytes, flaws, open, run, settled, PHONE} = require('./lib.js');
const {installHelpers} = require('./network.js');

const [UMAR, PETR, ENGLISH, ALGEBRA, HISTORY, PHYSICS, TODAY] = ['101', '104', '512', '514', '515', '516', 20261118];
const ROLE = 'ROLE_SUBJECT_TEACHER';
const ANDROID = {userAgent: 'Mozilla/5.0 (Linux; Android 13) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/120.0 Mobile Safari/537.36'};
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const textOf = async (p, selector) => plain(await p.innerText(selector));
const mark = number => ({markKind: 'MARK_KIND_NUMBER', number});

/** After a reload the school is a department, in whose two schools every fourth pupil is ill. */
async function pretendDepartment(p) {
	const row = {name: 'Школа', cells: [{decimal: '2500', alarming: true}, {}]},
		columns = ['ill_percent', 'absence_note'].map(name => ({name, heading: name, group: 'Болеют'})),
		sections = [{name: 'today', title: 'Сегодня', columns: [0, 1]}];
	await alter(p, 'GetSchool', answer => ({...answer, department: true}));
	await p.evaluate(() => history.replaceState(null, '', '#/district'));
	await p.route('**/GetTotals', route => route.fulfill({json: {day: TODAY, columns, sections, rows: [row, row], sum: row}}));
}

(async () => {
	const school = await open(process.argv[2]),
		{visit, go, ask, sends, state} = school;
	let laptop, phone;
	async function setUp() {
		laptop = await visit('lapina', {viewport: {width: 1366, height: 768}});
		assert.ok((await bytes(laptop)) <= 100000);
		phone = await visit('lapina', {...PHONE, ...ANDROID, viewport: {width: 390, height: 780}});
	}
	async function look(p, name) {
		if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}-${p.viewportSize().width}.png`});
		assert.deepEqual(await flaws(p), [], name);
	}
	async function record(p, day, ...events) {
		for (const event of events) {
			const {status, body} = await school.record(p, ROLE, {day, ...event});
			assert.equal(status, 200, body.message);
		}
	}
	const lessonOn = async (page, day) => (await ask(phone, 'GetPage', {page, fromDay: day, toDay: day})).body.lessons[0];
	/** The laptop's entries wait while act() runs. */
	async function withoutNetwork(act) {
		await laptop.context().setOffline(true);
		await act();
		await state(laptop, 'Нет сети');
		await laptop.context().setOffline(false);
	}
	async function warnings(p = laptop) {
		await go(p, 'today');
		await p.waitForSelector('.traces p');
		await settled(p);
		return (await p.locator('.traces .behind').allInnerTexts()).map(plain);
	}
	const agree = p => p.click('.traces button:text-is("Это я")');
	async function signInAnew(p, who) {
		await p.click('.me summary');
		await p.click('.me >> text=Выйти');
		await school.signIn(p, who);
	}

	const tests = [
		[
			'the open lesson shows what was set for it, also in the quarter before and for a day without a lesson',
			async () => {
				const set = (text, dueDay) => ({homeworkSet: {lesson: '9001', text, dueDay}});
				await record(laptop, 20261023, {lessonHeld: {lesson: '9001', page: PHYSICS, slot: 2, topic: 'Сила'}});
				await record(laptop, 20261023, set('Доклад о Ньютоне', TODAY - 1), set('§ 12, задачи 3 и 4', TODAY), set('Позже', TODAY + 1), set('Раньше', 20261113));
				await record(laptop, TODAY, {workPlanned: {page: PHYSICS, dueDay: TODAY, workKind: 'WORK_KIND_TEST', title: 'Силы', weight: 3}});
				const wanted = 'К этому уроку Контрольная работа: Силы Доклад о Ньютоне к вт 17 ноя § 12, задачи 3 и 4';
				for (const p of [laptop, phone]) {
					await go(p, `page/${PHYSICS}/${TODAY}/3`);
					assert.equal(await textOf(p, '.set-for:visible'), wanted);
					await look(p, 'lesson');
				}
				await phone.tap('.dock >> text=/Тема и.задание/');
				assert.equal(await textOf(phone, '.set-for:visible'), wanted);
			}
		],
		[
			'homework for some pupils is a personal text, waits without a network, is corrected on two devices, and is removed',
			async () => {
				const given = async () => ((await lessonOn(PHYSICS, TODAY)).homework || []).map(x => [x.text, ...(x.pupils || [])]),
					begin = p => p.click('text=Задать отдельным ученикам'),
					correct = p => p.click('text=Исправить или убрать'),
					save = p => p.click('dialog .go');
				await go(laptop, `page/${PHYSICS}/${TODAY}/3`);
				await begin(laptop);
				await laptop.fill('dialog textarea', 'Карточка 2');
				await save(laptop);
				assert.match(await textOf(laptop, 'dialog [role=alert]'), /^Отметьте, кому/);
				await laptop.keyboard.press('Escape');
				await state(laptop, 'Черновик');
				await begin(laptop);
				await laptop.check(`dialog [value="${PETR}"]`);
				await look(laptop, 'for-some');
				const events = await sends(laptop, () =>
					withoutNetwork(async () => {
						await save(laptop);
						await laptop.waitForSelector('.some >> text=ждёт сети');
					})
				);
				assert.deepEqual([events.at(-1).homeworkSet.text, events.at(-1).homeworkSet.textPart], [undefined, 1]);
				assert.deepEqual([await given(), await laptop.inputValue('.hw')], [[['Карточка 2', PETR]], '']);
				const {lessons} = (await ask(laptop, 'GetTimetable', {fromDay: TODAY, toDay: TODAY, withGaps: true})).body;
				assert.match(JSON.stringify(lessons.find(l => l.slot === 3).gaps), /HOMEWORK/, 'the class still has none');

				await go(phone, `page/${PHYSICS}/${TODAY}/3`);
				await phone.tap('.dock >> text=/Тема и.задание/');
				await look(phone, 'lesson-form');
				await withoutNetwork(async () => {
					await correct(laptop);
					await laptop.check(`dialog [value="${UMAR}"]`);
					await save(laptop);
					await correct(phone);
					await phone.fill('dialog textarea', 'Карточка 3');
					await look(phone, 'for-some');
					await sends(phone, () => save(phone));
				});
				await state(laptop, 'расходится');
				await laptop.click('.state');
				await laptop.click('.conflict .option:has-text("Мусаев Умар")');
				await sends(laptop, () => laptop.click('.conflict .go'));
				assert.deepEqual(await given(), [['Карточка 2', UMAR, PETR]]);

				await go(laptop, `page/${PHYSICS}/${TODAY}/3`);
				await correct(laptop);
				await sends(laptop, () => laptop.click('text=Убрать задание'));
				assert.deepEqual(await given(), []);
			},
			'requests fail'
		],
		[
			'a column of answers, of a work or of a period is taken back in one entry, but no mark that she has not seen',
			async () => {
				const [day, lesson] = [TODAY - 1, '51517'],
					marks = (where, pupils = [UMAR, PETR]) => pupils.map(pupil => ({markSet: {pupil, ...where, slot: 1, mark: mark(5)}})),
					workSet = work => ({workSet: {work, lesson, workKind: 'WORK_KIND_TEST', weight: 1}});
				async function takeBack(name) {
					await laptop.keyboard.press('Delete');
					await laptop.click('.ask >> text=Убрать весь столбец');
					await laptop.fill('.ask input', 'Это другой класс');
					if (name) await look(laptop, name);
					await laptop.keyboard.press('Enter');
				}
				await record(phone, day, ...marks({lesson}), workSet('9101'), ...marks({work: '9101'}), workSet('9102'), ...marks({work: '9102'}, [UMAR]));
				await go(laptop, `page/${HISTORY}/${day}/1`);
				assert.equal((await sends(laptop, () => takeBack('column'))).length, 2);
				await go(phone, `page/${HISTORY}/${day}/1`);
				await phone.tap('.pad >> text=Стереть');
				await look(phone, 'column');
				await phone.tap('.ask >> text=Убрать весь столбец');
				await phone.tap('.reasons button');
				assert.ok(await phone.isVisible('.ask .go'), 'one touch does not take a whole column away');
				assert.equal((await sends(phone, () => phone.tap('.ask .go'))).length, 3);
				await go(laptop, `page/${HISTORY}/${day}/1`);
				await withoutNetwork(async () => {
					await takeBack();
					await record(phone, day, ...marks({work: '9102'}, [PETR]));
				});
				await state(laptop, 'Всё записано');
				const left = await lessonOn(HISTORY, day);
				assert.deepEqual([left.works?.map(w => w.work), left.marks?.map(m => m.pupil)], [['9102'], [PETR]]);

				await phone.evaluate(installHelpers);
				const {period} = await phone.evaluate(async on => (await window.lib('me')).periodAt(7, on), day);
				await record(phone, TODAY, ...[UMAR, PETR].map(pupil => ({finalMarkSet: {pupil, page: HISTORY, period, mark: mark(5), mean: pupil === PETR ? 500 : 0}})));
				await go(laptop, 'class');
				assert.equal(await textOf(laptop, '[aria-label^="Соколов Пётр, История"]'), '5', '«Мой класс» shows the final mark');
				await look(laptop, 'class');
				await go(laptop, 'today');
				await go(laptop, `page/${HISTORY}/${day}/1`);
				await laptop.click('td.final');
				assert.equal((await sends(laptop, takeBack)).length, 2);
			},
			'requests fail'
		],
		[
			'her browser asks once about a device, also after a new sign-in there, and a forger does not pass by its name',
			async () => {
				const write = p => record(p, TODAY, {homeworkSet: {lesson: `${ALGEBRA}18`, text: '№ 1', dueDay: TODAY + 2}});
				await write(phone);
				await go(laptop, 'account');
				assert.match(String(await warnings()), /Android.*Это я Это не я/, 'looking is no answer');
				await look(laptop, 'new-device');
				const sent = [],
					note = request => /api\/JournalService|api\/session/.test(request.url()) && sent.push(request.url());
				laptop.on('request', note);
				while (await laptop.isVisible('.traces button')) await agree(laptop);
				await settled(laptop);
				laptop.off('request', note);
				assert.deepEqual(sent, []);

				await warnings(phone);
				await look(phone, 'new-device');
				await signInAnew(phone, 'lapina');
				await write(phone);
				assert.deepEqual(await warnings(), []);
				assert.match(await textOf(laptop, '.traces .dim'), /Android/, 'a shared computer still names it');

				const forger = await visit('lapina', ANDROID);
				await write(forger);
				await agree(forger);
				assert.match(String(await warnings()), /Android.*называется так же/);
				// She agrees by mistake, and corrects that on her phone.
				await agree(laptop);
				await warnings(phone);
				await phone.click('.traces button >> text=/Это не.я/');
				await sends(phone, () => phone.click('dialog .go'));
				await phone.waitForSelector('output.behind >> text=Смените пароль');
				await forger.reload();
				await school.signIn(forger, 'lapina');
				await write(forger);
				assert.match(String(await warnings()), /Android.*Это я Это не я/);
			},
			'requests fail'
		],
		[
			'two browsers of one name are two questions, and a shared computer keeps the answers of each person apart',
			async () => {
				const [shared, ...twins] = [await visit('isaeva'), await visit('isaeva', ANDROID), await visit('isaeva', ANDROID)];
				for (const p of [shared, ...twins]) await record(p, TODAY, {homeworkSet: {lesson: `${ENGLISH}18`, text: '№ 2', dueDay: TODAY + 1}});
				assert.equal((await warnings(shared)).length, 2);
				await shared.dblclick('.traces button:text-is("Это я")');
				assert.deepEqual((await warnings(shared)).map(line => /называется так же/.test(line)), [true]);
				await agree(shared);
				const {sessions} = (await ask(shared, 'ListSessions', {})).body;

				await signInAnew(shared, 'lapina');
				const restore = await alter(shared, 'ListSessions', () => ({sessions: sessions.filter(s => /Android/.test(s.device))}));
				assert.equal((await warnings(shared)).length, 2, 'a colleague cannot answer for her');
				await restore();
				await signInAnew(shared, 'isaeva');
				assert.deepEqual(await warnings(shared), [], 'the computer has a new number, and knows its former one');
				assert.equal((await textOf(shared, '.traces .dim')).match(/Android/g).length, 2);
			},
			'requests fail'
		],
		[
			'with all warnings raised, the first screen of each role has one amber area, and the next one follows it',
			async () => {
				const COMMON = ['.old', '.access-notes', '.state.warn'],
					accessNotes = [{act: 'UNUSUAL_ACT_LINK_VOIDED', recordedAtMs: '1794990000000', personName: 'Умар', otherName: 'Гость', authorName: 'Секретарь'}],
					sessions = ['7', '8'].map(id => ({session: id, browser: id, device: 'iPhone, Safari', entries: 1, lastAtMs: '1794990000000'}));
				for (const [who, place, areas] of [
					['lapina', 'today', ['.traces .behind', ...COMMON, '.due', '.plan']],
					['lapina', 'class', COMMON],
					['head', 'control', ['.traces .behind', ...COMMON, '.for-you']],
					['head', 'district', [...COMMON, '.district table']],
					['deputy', 'control', ['.traces .behind', ...COMMON, '.for-you']],
					['secretary', 'people', ['.traces .behind', ...COMMON]],
					['mother', 'home', COMMON],
					['pupil', 'home', COMMON]
				]) {
					const p = who === 'lapina' ? laptop : await visit(who);
					if (place === 'district') await pretendDepartment(p);
					if (place === 'class' || place === 'district') await school.reload(p);
					await alter(p, 'ListSessions', () => ({sessions}));
					await p.route('**/api/school', route => route.fulfill({json: {needsAttention: true}}));
					await p.evaluate(installHelpers);
					await p.evaluate(async notes => {
						(await window.lib('me')).me.notes = notes;
						(await window.lib('drafts')).set('test', {value: 1, what: 'письмо', href: '#/messages', text: ''});
						await window.lib('restored');
					}, accessNotes);
					await go(p, place);
					for (const area of areas) await p.waitForSelector(`${area}:visible`);
					await look(p, `amber-${place}`);
					for (const area of areas) {
						assert.deepEqual(await p.evaluate(amberAround, area), {hasAmber: true, outside: []}, `${who}, ${place}: ${area}`);
						await p.locator(area).evaluateAll(all => all.forEach(el => (el.hidden = true)));
					}
					assert.deepEqual((await p.evaluate(amberAround, '[data-gravest]')).outside, [], `${who}, ${place}: the screen's own signs`);
					if (p !== laptop) await p.context().close();
				}
			}
		],
		[
			'a family is told that a name has changed, without either name: both may be former ones by now',
			async () => {
				const p = await visit('mother');
				await p.evaluate(installHelpers);
				await p.evaluate(async () => {
					const note = {act: 'UNUSUAL_ACT_PUPIL_RENAMED', recordedAtMs: '1794990000000', personName: 'Петрова', otherName: 'Иванова', authorName: 'Секретарь'};
					(await window.lib('access_notes')).default(document.querySelector('main'), [note]);
				});
				const text = await p.textContent('.access-notes');
				assert.ok(text.includes('Имя ученика изменено') && !/Петрова|Иванова/.test(text), text);
				await p.context().close();
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
