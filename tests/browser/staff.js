// node staff.js OUTPUT: staff who leave, substitutes and changes of the timetable. It is Monday, 16 November 2026.
// ZHURNAL_SEED gives other changes of the timetable.
const assert = require('node:assert/strict');
const {open, run, needs, checkScreen, settled} = require('./lib.js');
const {act} = require('./office_lib.js');
const {cellOf, inMenu, staffFor} = require('./timetable_lib.js');

const TODAY = 20261116;
// Магомадова teaches mathematics in 5А and 5Б, and Закриев English.
const [TEACHER, OTHER, CLASS, PAGE] = ['201', '202', '51', '511'];

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, sends} = school;
	let deputy;
	async function setUp() {
		deputy = await visit('deputy');
	}
	const picture = (p, name) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/staff-${name}.png`, fullPage: true});
	async function record(event) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
	const cell = (day, slot) => cellOf(deputy, day, slot),
		press = () => deputy.locator('form button.go').first().click(),
		submit = () => sends(deputy, press),
		warns = text => press().then(() => deputy.waitForSelector(`form .bad >> text=${text}`));
	async function lessons(fromDay, toDay) {
		const {body} = await school.ask(deputy, 'GetTimetable', {classId: CLASS, fromDay, toDay});
		return (body.lessons || []).filter(l => l.page.page === PAGE);
	}
	async function add(day, slot) {
		await cell(day, slot).click();
		await deputy.selectOption('.popup select', PAGE);
		await submit();
	}
	const rows = title => deputy.locator('.staff section', {has: deputy.locator('h2', {hasText: title})}).locator('li'),
		decide = text => deputy.locator('.staff li:has(a)', {hasText: 'Магомадова'}).getByRole('button', {name: text}).click();
	const tests = [
		[
			'no change of the timetable is lost, in whatever order the days are edited',
			async () => {
				let state = +process.env.ZHURNAL_SEED || 11;
				const below = n => (state = (state * 48271) % 2147483647) % n,
					wanted = new Set(),
					// 1 March is a Monday. The first two are a Thursday, and then the Tuesday before it.
					days = [20270304, 20270302, ...Array.from({length: 8}, () => 20270302 + 7 * below(3) + below(3))];
				for (const day of days) {
					const isThere = wanted.has(day);
					await go(deputy, `plan/${CLASS}/${day}`);
					if (isThere) {
						await inMenu(deputy, cell(day, 5), 'Убрать из расписания');
						await submit();
					} else await add(day, 5);
					for (let later = day; later <= 20270319; later += 7) wanted[isThere ? 'delete' : 'add'](later);
					const found = (await lessons(20270301, 20270319)).filter(l => l.slot === 5).map(l => l.day);
					assert.deepEqual(found, [...wanted].sort(), `after ${day} of ${days}`);
				}
			}
		],
		[
			'a working Saturday shows with the lessons and bells of its weekday, and a seventh lesson leaves room for an eighth',
			async () => {
				await record({day: 20270220, calendarDaySet: {asWeekday: 1}});
				await go(deputy, `plan/${CLASS}/20270215`);
				await reload(deputy);
				assert.equal(await cell(20270220, 1).filter({hasText: 'Математика'}).count(), 1);
				assert.equal((await lessons(20270220, 20270220))[0].fromMinute, 510);
				await add(20270220, 7);
				await add(20270220, 8);
				assert.deepEqual((await lessons(20270222, 20270222)).map(l => l.slot), [1, 7, 8]);
				await picture(deputy, 'saturday');
			}
		],
		[
			'a busy teacher takes a second group at the second press',
			async () => {
				await record({timetableSet: {page: '513', hours: [{weekday: 3, slot: 2}]}});
				await go(deputy, `plan/${CLASS}/${TODAY}`);
				await (await staffFor(deputy, cell(20261118, 2).filter({hasText: 'Математика'}))).selectOption(OTHER);
				await warns('/Учитель занят.*Английский/');
				assert.equal((await submit())[0].substitutionSet.substitute, OTHER);
			}
		],
		[
			'a new person substitutes',
			async () => {
				await record({staffAway: {person: TEACHER, fromDay: TODAY, toDay: TODAY}});
				await go(deputy, 'plan');
				await inMenu(deputy, deputy.locator('.cover').getByText('ещё').first(), 'Занятый учитель');
				await deputy.selectOption('.popup select', 'new');
				await deputy.fill('.popup input', 'Орлова Елена Петровна');
				await picture(deputy, 'substitute');
				const [{personRegistered}, {substitutionSet}] = await submit();
				assert.equal(substitutionSet.substitute, personRegistered.person);
				await deputy.waitForSelector('.cover >> text=Орлова');
			}
		],
		[
			'a dismissal lists the pages without a teacher, and what it refuses is sent again after its void',
			async () => {
				const teacher = await visit('teacher');
				const lessonHeld = {lesson: '7001', page: PAGE, slot: 3, topic: 'Дроби'};
				await school.record(teacher, 'ROLE_SUBJECT_TEACHER', {day: TODAY, lessonHeld});
				await go(teacher, `page/${PAGE}/${TODAY}/3`);
				await settled(teacher);
				await teacher.context().setOffline(true);
				// The second mark names the entry of the first, which it corrects.
				for (const mark of '54') {
					await teacher.locator('tr', {hasText: 'Дадаев'}).locator('td.today').last().click();
					await teacher.keyboard.type(`${mark}\n`);
				}
				await school.state(teacher, 'Ждут 2');
				await go(deputy, 'staff');
				await decide('Уволить');
				await deputy.fill('.asked .dayfield', '15.11.2026');
				await deputy.waitForSelector('.asked >> text=5А, Математика; 5Б, Математика');
				await picture(deputy, 'dismiss');
				assert.equal((await submit()).length, 1);
				await rows('Уволены').waitFor();
				assert.equal(await rows('Без учителя').count(), 3);
				await checkScreen(deputy, 'staff');
				await picture(deputy, 'list');

				await teacher.context().setOffline(false);
				await teacher.waitForFunction(() => /Не.записаны.2/.test(document.body.textContent));
				await school.catchUp(teacher);
				await teacher.evaluate(() => location.assign('#/class'));
				await teacher.waitForSelector('text=нет роли');
				await settled(teacher);
				await teacher.reload();
				await teacher.waitForSelector('.refused >> text=ваше увольнение');
				assert.match(await teacher.textContent('.refused'), /отметка.5, Дадаев/);
				await picture(teacher, 'refused');
				assert.equal((await school.ask(teacher, 'GetPage', {page: PAGE})).status, 403);
				const again = p => p.getByRole('button', {name: 'Отправить снова'}).click();
				await Promise.all([teacher.waitForResponse(r => r.url().endsWith('/Append') && r.status() === 403), again(teacher)]);
				await teacher.locator('.refused li').nth(1).waitFor();
				await settled(teacher);

				await decide('Отменить увольнение');
				await submit();
				// Both windows have the refused entries, and one sends them for both.
				const windows = [teacher, await school.page(teacher.context())];
				await reload(teacher);
				for (const p of windows) await go(p, `page/${PAGE}/${TODAY}/3`);
				for (const p of windows) await p.click('.state');
				await again(windows[1]);
				for (const p of windows) await school.state(p, 'Всё записано');
				const {marks} = (await school.ask(deputy, 'GetPage', {page: PAGE})).body.lessons.find(l => l.lesson === '7001');
				assert.deepEqual(marks.map(m => [m.mark.number, m.corrections]), [[4, 1]]);
				await reload(teacher);
				await school.state(teacher, 'Всё записано');
				await teacher.context().close();
			},
			'requests fail'
		],
		[
			'a void restores the posts, and whoever is hired again begins without any',
			async () => {
				needs('a dismissal lists');
				await rows('Уволены').waitFor({state: 'detached'});
				assert.equal(await rows('Без учителя').count(), 0);
				await go(deputy, `person/${TEACHER}`);
				await act(deputy, 'Уволить');
				await deputy.fill('.acts .dayfield', '13.11.2026');
				await deputy.waitForSelector('.acts >> text=Без учителя');
				await submit();
				await picture(deputy, 'card');
				await deputy.click('text=Страницы без учителя');
				const page = rows('Без учителя').filter({hasText: '5Б, Математика'});
				assert.doesNotMatch(await page.textContent(), /Магомадова/);
				await decide('Принять снова');
				await submit();
				await rows('Без уроков').filter({hasText: 'Магомадова'}).waitFor();
				await page.locator('select').selectOption(TEACHER);
				await sends(deputy, () => page.locator('button').click());
				await rows('Без уроков').filter({hasText: 'Магомадова'}).waitFor({state: 'detached'});
				assert.equal(await rows('Без учителя').count(), 2);
			}
		],
		[
			'the staff, the people and the timetable of the next year are prepared before it begins',
			async () => {
				const [year, classId, page, day] = ['9000', '9001', '9002', 20270901],
					[{subject}] = (await school.ask(deputy, 'ListPages', {classId: CLASS})).body.pages;
				await record({schoolYearOpened: {year, label: '2027/28', firstDay: day, lastDay: 20280526, weekDays: 5}});
				await record({classFormed: {classId, year, grade: 6, letter: 'А'}});
				await record({pageOpened: {page, classId, subject, year}});
				await record({day, pupilMoved: {pupil: '101', fromClass: CLASS, toClass: classId, orderNumber: '1'}});
				await go(deputy, `staff?year=${year}`);
				assert.equal(await rows('Без уроков').filter({hasText: 'Закриев'}).count(), 1);
				assert.equal(await rows('Без учителя').count(), 2);
				await go(deputy, `people?year=${year}`);
				assert.match(await deputy.textContent('.cap'), /^6А/);
				await deputy.click('.ticks a[href*="/101"]');
				assert.match(await deputy.textContent('.moves'), /5А, 2026\/27 → 6А/);
				// The year begins on a Wednesday. Its first week ends with the first Tuesday, so that each new lesson is seen.
				await go(deputy, `plan/class?year=${year}`);
				assert.equal(await cell(20270830, 1).count(), 0);
				await cell(20270906, 1).click();
				await deputy.selectOption('.popup select', page);
				assert.deepEqual((await submit()).map(e => [e.day, e.timetableSet.page]), [[20270906, page]]);
				assert.equal(await cell(20270906, 1).locator('.subject').count(), 1);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
