// node long_absence.js OUTPUT: a teacher is away for two years. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {open, run, needs, checkScreen} = require('./lib.js');
const {column, picture, plain} = require('./teaching_lib.js');

const [TODAY, LAST_DAY] = [20261116, 20280831];
// Магомадова leads 5А, and teaches mathematics in 5А and 5Б. Закриев teaches English.
const [TEACHER, OTHER, CLASS] = ['201', '202', '51'];

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, sends} = school;
	let deputy, standIn;
	async function setUp() {
		deputy = await visit('deputy');
	}
	async function record(event) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
	async function changeAbsence(toDay) {
		const [{ref, event}] = (await school.ask(deputy, 'GetTimetable', {away: true, fromDay: TODAY, toDay: TODAY})).body.absences;
		await record({replaces: ref, correctionReason: 'CORRECTION_REASON_OTHER', staffAway: {...event.staffAway, toDay}});
		await go(deputy, 'staff');
	}
	const section = title => deputy.locator('.staff section', {has: deputy.locator('h2', {hasText: title})}),
		texts = async found => (await found.allTextContents()).map(plain),
		vacant = year => texts(section(`Без учителя в ${year}`).locator('li > :is(b, span)')),
		give = form => sends(deputy, () => form.locator('button').click());
	async function warning(form) {
		await form.locator('button').click();
		return (await form.locator('.bad:not(:empty)').textContent()).split('\n').slice(1, -1).map(plain);
	}
	async function whomToAsk() {
		await go(deputy, 'control');
		return plain(await deputy.locator('.absent tr', {hasText: '5А'}).locator('.whom').textContent());
	}
	const tests = [
		[
			'only a long absence leaves pages and a class without a teacher',
			async () => {
				assert.match(await whomToAsk(), /Магомадова/);
				await record({staffAway: {person: TEACHER, fromDay: TODAY, toDay: 20261129}});
				assert.equal(await whomToAsk(), '');
				await go(deputy, 'staff');
				assert.deepEqual(await vacant(2026), []);
				await changeAbsence(LAST_DAY);
				assert.deepEqual(
					await vacant(2026),
					['5А, классный руководитель', '5А, Математика', '5Б, Математика'].flatMap(name => [name, 'с 16 ноября 2026 по 31 августа 2028'])
				);
				assert.equal(await deputy.locator('option', {hasText: 'Магомадова'}).count(), 0);
			}
		],
		[
			'each double booking is named, and the second press gives all pages to a new person',
			async () => {
				needs('only a long absence');
				await record({timetableSet: {page: '512', hours: [{weekday: 1, slot: 1}]}});
				await record({day: 20261123, timetableSet: {page: '513', hours: [{weekday: 3, slot: 2}]}});
				const all = deputy.locator('.whole form'),
					together = 'Понедельник, 8:30 – 5А, Математика и 5Б, Математика.';
				await all.locator('select').selectOption(OTHER);
				assert.deepEqual(await warning(all), [
					together,
					'Среда, 9:15 – 5 классы, английский, группа 1, Английский язык и 5А, Математика.'
				]);
				await checkScreen(deputy, 'long absence');
				await picture(deputy, 'absence-warning');
				await all.locator('select').selectOption('new');
				await all.locator('input').fill('Орлова Елена Петровна');
				assert.deepEqual(await warning(all), [together]);
				const [{personRegistered}, ...posts] = await give(all);
				standIn = personRegistered.person;
				assert.deepEqual(
					posts.map(e => e.teachingAssigned),
					['511', '512'].map(page => ({teacher: standIn, page, fromDay: TODAY, toDay: LAST_DAY}))
				);
				const leader = section('Без учителя').locator('form');
				await leader.locator('select').selectOption(OTHER);
				assert.deepEqual((await give(leader))[0].classTeacherAssigned, {teacher: OTHER, classId: CLASS, fromDay: TODAY, toDay: LAST_DAY});
				assert.equal(await section(/Без.учителя|Лишние/).count(), 0);
				assert.match(await whomToAsk(), /Закриев/);
			}
		],
		[
			'the next year proposes neither her nor her stand-ins, and lists a page that she is given',
			async () => {
				needs('each double booking');
				const [year, classId, page, day] = ['9000', '9001', '9002', 20270901],
					{pages} = (await school.ask(deputy, 'ListPages', {classId: CLASS})).body;
				await record({schoolYearOpened: {year, label: '2027/28', firstDay: day, lastDay: 20280526, weekDays: 5}});
				await record({classFormed: {classId, year, grade: 6, letter: 'А'}});
				await reload(deputy);
				await go(deputy, `teaching?year=${year}`);
				assert.deepEqual((await column(deputy, '6А')).filter(text => /Математика|руководитель/.test(text)), [
					'Классный руководитель: Кто?',
					'Математика: Кто? 2'
				]);
				await go(deputy, `staff?year=${year}`);
				assert.doesNotMatch(await section('Без уроков').textContent(), /Магомадова/);
				await record({pageOpened: {page, classId, subject: pages.find(p => p.page === '511').subject, year}});
				await record({teachingAssigned: {teacher: TEACHER, page, fromDay: day}});
				await go(deputy, 'staff');
				assert.deepEqual((await vacant(2027)).slice(2), ['6А, Математика', 'с 1 сентября 2027 по 31 августа 2028']);
			}
		],
		[
			'the pages of a stand-in who leaves are without a teacher again',
			async () => {
				needs('each double booking');
				await go(deputy, 'staff');
				await deputy.locator('.staff li:has(a)', {hasText: 'Орлова'}).getByRole('button', {name: 'Уволить'}).click();
				await deputy.fill('.asked .dayfield', '28.02.2027');
				await deputy.waitForSelector('.asked >> text=5А, Математика; 5Б, Математика');
				await sends(deputy, () => deputy.click('.asked .go'));
				assert.deepEqual(
					await vacant(2026),
					['5А, Математика', '5Б, Математика'].flatMap(name => [name, 'с 1 марта 2027 по 31 августа 2028'])
				);
			}
		],
		[
			'when she is back early, one press ends the posts of her stand-ins',
			async () => {
				needs('each double booking');
				await changeAbsence(20270131);
				assert.deepEqual(await vacant(2026), []);
				assert.match(plain(await section('Лишние замены').textContent()), /Магомадова.*на месте с 1 февраля 2027/);
				await checkScreen(deputy, 'back early');
				await picture(deputy, 'absence-back');
				const events = await give(section('Лишние замены'));
				assert.deepEqual(events.map(e => e.teachingEnded || e.classTeacherEnded), [
					{teacher: OTHER, classId: CLASS, lastDay: 20270131},
					...['511', '512'].map(page => ({teacher: standIn, page, lastDay: 20270131}))
				]);
				assert.equal(await section('Лишние замены').count(), 0);
				assert.deepEqual(await vacant(2026), []);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
