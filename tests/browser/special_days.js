// node special_days.js OUTPUT: the special days of single classes, in the school of test_special_days.py. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {open, checkScreen, needs, run} = require('./lib.js');
const {texts} = require('./talk_lib.js');

const [AMINA, ENGLISH, SEVENTH, THIRD] = ['102', '512', '71', '32'];
const [TODAY, THURSDAY] = [20261118, 20261119];

(async () => {
	const school = await open(process.argv[2]);
	let deputy;
	async function setUp() {
		deputy = await school.visit('deputy');
	}
	async function record(event) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: THURSDAY, ...event});
		assert.equal(status, 200, body.message);
	}
	async function show(place, name) {
		// A window reads the calendar at its start, and after its own forms.
		await school.reload(deputy);
		await school.go(deputy, place);
		await checkScreen(deputy, name);
		if (process.env.PICTURES) await deputy.screenshot({path: `${process.env.PICTURES}/special-${name}.png`, fullPage: true});
	}
	const heads = () => texts(deputy, '.lessons-grid thead th:has(i)');
	const lessonsOf = name => texts(deputy, `.lessons-grid [data-key^="${name}/"] .subject`);

	const tests = [
		[
			'«Школа» marks the distance day of a class that shares a group with another class',
			async () => {
				const {pages} = (await school.ask(deputy, 'GetTimetable', {wholeSchool: true, fromDay: THURSDAY, toDay: THURSDAY})).body;
				await record({day: TODAY, groupJoined: {group: pages.find(({page}) => page === ENGLISH).group, pupil: AMINA}});
				await record({calendarDaySet: {remote: true, asWeekday: 4, classIds: [SEVENTH]}});
				await show(`plan/school/${THURSDAY}`, 'distant');
				assert.deepEqual(await heads(), ['7А дистант']);
			}
		],
		[
			'a class that has a day off does not show the lesson of that group, while another class does',
			async () => {
				await record({calendarDaySet: {noLessons: true, classIds: [THIRD]}});
				await show(`plan/school/${THURSDAY}`, 'off');
				assert.deepEqual(await lessonsOf('3Б'), []);
				assert.deepEqual(await heads(), ['7А дистант', '3Б нет уроков']);
				assert.equal((await lessonsOf('7А')).filter(name => name === 'Английский').length, 2);

				await record({calendarDaySet: {noLessons: true, classIds: [SEVENTH]}});
				await show(`plan/school/${THURSDAY}`, 'both-off');
				assert.deepEqual(await lessonsOf('3Б'), ['Английский'], 'the teacher still has it, so the deputy must be able to cancel it');
			}
		],
		[
			'«Особые дни» says which of two entries for one day holds',
			async () => {
				needs('a class that has a day off');
				await show('start/days', 'list');
				assert.match(String(await texts(deputy, '.special-list .under')), /действует та, что сделана позже/);
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
