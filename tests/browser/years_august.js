// node years_august.js OUTPUT: it is 25 August 2026, and the pupils have been moved into the classes of 2026/27.
const assert = require('node:assert/strict');
const {open, run} = require('./lib.js');
const {choosePage, setDays, takeDaysBack} = require('./office_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ready, ask, chooseYear} = school;
	let head, year;
	async function setUp() {
		head = await visit('head');
		await go(head, 'journals');
		year = await chooseYear(head, '2026/27');
	}
	const step = key => go(head, `start/${key}?year=${year}`),
		press = () => head.click('.now .go'),
		records = async () => {
			const events = await school.sends(head, press);
			await head.waitForSelector('main:not([inert])');
			return events;
		},
		refuses = async text => {
			await press();
			await head.locator('.now [role=alert]', {hasText: text}).waitFor();
		},
		setDay = async (label, day) => {
			await head.getByLabel(label).fill(day);
			await head.keyboard.press('Tab');
		},
		standing = async kind =>
			(await ask(head, 'GetSchool', {year})).body.facts.flatMap(({event}) => (event[kind] ? {day: event.day, ...event[kind]} : [])),
		freeDays = async () => (await standing('calendarDaySet')).flatMap(set => (set.noLessons ? set.day : []));
	const tests = Object.entries({
		async 'the pages of the new year have their teachers'() {
			await go(head, `journals?year=${year}`);
			assert.match(await head.textContent('.other-year'), /будущий год.*1.сентября 2026/);
			await choosePage(head, '1А, Математика');
			assert.match(await head.textContent('.side'), /Исаев/);
		},
		async 'codes are for the new first graders'() {
			await go(head, `codes?year=${year}`);
			assert.deepEqual((await head.locator('.recipients label').allTextContents()).map(name => name.trim()), ['Умаров']);
		},
		async 'a new teacher reaches the plan of her page'() {
			const teacher = await visit('new-teacher');
			await go(teacher, 'today');
			await teacher.click('text=/Журналы и.планы 2026/');
			await teacher.click('.all a');
			await teacher.click('a[href^="#/topics/711"]');
			await ready(teacher);
			assert.match(await teacher.textContent('main'), /1А/);
		},
		async 'exams are recorded for each grade of a range, once'() {
			const grades = '.now label:has-text("Классы") input';
			await step('exams');
			await head.fill(grades, '5А');
			await refuses(/5А.*параллель/);
			await head.fill(grades, '5 – 8, 10');
			assert.deepEqual((await records()).map(e => e.periodDefined.firstGrade), [5, 6, 7, 8, 10]);
			await step('exams');
			await head.fill(grades, '8-9');
			assert.deepEqual((await records()).map(e => e.periodDefined.firstGrade), [9, 9]);
		},
		async 'a working Saturday has the lessons of the weekday that was chosen last'() {
			const pagesOn = async day =>
				((await ask(head, 'GetTimetable', {classId: 61, fromDay: day, toDay: day})).body.lessons || []).map(l => [l.slot, l.page.page]);
			for (const weekday of ['5', '1']) {
				await step('working');
				await setDays(school, head, {kind: 'Уроки другого дня', from: '12.09.2026', weekday});
			}
			assert.notDeepEqual(await pagesOn(20260907), []);
			assert.deepEqual(await pagesOn(20260912), await pagesOn(20260907));
			await step('working');
			await takeDaysBack(school, head, /12.сентября/);
			assert.deepEqual(await pagesOn(20260912), []);
		},
		async 'quarters move forth and back, and the holidays between them follow'() {
			for (const [end, begin, free] of [
				['13.11.2026', '18.11.2026', [20261116, 20261117]],
				['09.10.2026', '13.10.2026', [20261012]]
			]) {
				await step('periods');
				await setDay(/^I четверть.*: по/, end);
				await setDay(/^II четверть.*: с/, begin);
				await records();
				assert.deepEqual((await freeDays()).filter(day => day < 20261201 && day !== 20261104), free);
			}
			await step('periods');
			await setDay(/^I четверть.*: по/, '20.10.2026');
			await refuses(/пересекаются/);
		},
		async 'the year ends with its last quarter'() {
			await step('periods');
			await setDay(/^IV четверть.*: по/, '04.06.2027');
			await records();
			const whole = (await standing('periodDefined')).find(p => p.periodKind === 'PERIOD_KIND_YEAR'),
				opened = (await standing('schoolYearOpened')).find(y => y.year === year);
			assert.deepEqual([whole.lastDay, opened.lastDay], [20270604, 20270604]);
		}
	});
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
