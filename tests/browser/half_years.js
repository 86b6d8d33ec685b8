// node half_years.js OUTPUT: the deputy lets 5А mark mathematics by half-years. It is Monday, 12 April 2027.
const assert = require('node:assert/strict');
const {flaws, needs, open, run, PHONE} = require('./lib.js');

const [PAGE, PUPIL, FEBRUARY, APRIL] = ['511', '101', 20270215, 20270412];

(async () => {
	const school = await open(process.argv[2]);
	const {ask, go, record, reload, sends, visit} = school;
	let deputy, teacher;
	const setUp = async () => ([deputy, teacher] = [await visit('deputy'), await visit('teacher')]);
	const textOf = async (p, selector) => (await p.locator(selector).first().textContent()).replace(/[\s\u2060]+/g, ' ');
	const markOf = number => ({markKind: 'MARK_KIND_NUMBER', number});
	async function teach(day, number) {
		for (const event of [
			{lessonHeld: {lesson: `${day}`, page: PAGE, slot: 1, topic: 'Дроби'}},
			{markSet: {pupil: PUPIL, lesson: `${day}`, slot: 1, mark: markOf(number)}}
		])
			assert.equal((await record(teacher, 'ROLE_SUBJECT_TEACHER', {day, ...event})).status, 200);
	}
	const tests = {
		async 'the deputy chooses the subject'() {
			await teach(FEBRUARY, 2);
			await teach(APRIL, 5);
			await go(deputy, 'start/halves');
			await deputy.getByLabel('Математика, 5 класс').check();
			assert.deepEqual(await flaws(deputy), []);
			const events = await sends(deputy, () => deputy.click('form:has(.half-years) .go'));
			assert.deepEqual(events.map(({halfYearMarksSet: set}) => [set.grade, set.subjects.length]), [[5, 1]]);
			assert.match(await textOf(deputy, 'main'), /Математика: 5 кл/);
		},
		async 'the page has the mean of the half-year, and takes no mark for the third quarter'() {
			needs('the deputy chooses');
			await reload(teacher);
			await go(teacher, `page/${PAGE}/${APRIL}`);
			await teacher.locator('tr:has(td.avg:text("3,50")) td.final').click();
			assert.match(await textOf(teacher, '.panel'), /В среднюю входит и III четверть: 2/);
			await go(teacher, `page/${PAGE}/${FEBRUARY}`);
			await teacher.locator('td.final').first().click();
			assert.match(await textOf(teacher, '.panel'), /оценивают по полугодиям/);
			await go(teacher, `page/${PAGE}/year`);
			assert.deepEqual(await teacher.locator('th.final').allTextContents(), ['II', 'IV', 'Год']);
		},
		async 'the diary shows the marks of both quarters'() {
			needs('the deputy chooses');
			const pupil = await visit('pupil', PHONE),
				{subject} = (await ask(teacher, 'GetPage', {page: PAGE})).body;
			await go(pupil, `subjects/${PUPIL}`);
			assert.match(await textOf(pupil, '.subjects li:has-text("Математика")'), /2 5 .*по полугодиям.*3,50/);
			await go(pupil, `subject/${PUPIL}/${subject}`);
			assert.match(await textOf(pupil, 'main'), /3,50 средняя за полугодие.*\(2 \+ 5\) : 2/);
		},
		async 'after a final mark the choice stays, and the refusal names the subject'() {
			needs('the deputy chooses');
			const [{period}] = (await ask(teacher, 'GetPage', {page: PAGE, fromDay: APRIL, toDay: APRIL})).body.results,
				finalMarkSet = {pupil: PUPIL, page: PAGE, period, mark: markOf(4)};
			assert.equal((await record(teacher, 'ROLE_SUBJECT_TEACHER', {day: APRIL, finalMarkSet})).status, 200);
			await go(deputy, 'start/halves');
			await deputy.getByLabel('Математика, 5 класс').uncheck();
			await deputy.click('form:has(.half-years) .go');
			await deputy.waitForSelector('[role=alert] >> text=(Математика)');
			assert.ok(school.windows.errors.splice(0).every(text => /status of 409.*Append/.test(text)));
		},
		async 'the next year gives each stage its own periods and holidays'() {
			await go(deputy, 'start/year');
			await deputy.locator('.stage select').first().selectOption({label: 'триместры'});
			assert.deepEqual(await flaws(deputy), []);
			const events = await sends(deputy, () => deputy.click('text=Открыть год')),
				firsts = events.flatMap(e => (e.periodDefined?.number === 1 ? e.periodDefined : [])),
				gradesOn = day => events.find(e => e.day === day && e.calendarDaySet).calendarDaySet.grades;
			assert.deepEqual(
				firsts.map(p => `${p.periodKind.slice('PERIOD_KIND_'.length)} ${p.firstGrade}-${p.lastGrade}`),
				['TRIMESTER 1-4', 'QUARTER 5-9', 'HALF_YEAR 10-11', 'YEAR 0-0']
			);
			assert.deepEqual([20271028, 20271117, 20280110].map(gradesOn), [[5, 6, 7, 8, 9, 10, 11], [1, 2, 3, 4], undefined]);
		}
	};
	const good = await run(Object.entries(tests), school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
