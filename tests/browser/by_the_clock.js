// node by_the_clock.js OUTPUT: the teacher's week by the clock, and «Звонки», in the school of test_by_the_clock.py.
// PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {bytes, checkScreen, open, run, settled, PHONE} = require('./lib.js');

const [ALGEBRA, HISTORY, READING, CHEMISTRY, CLUB] = [514, 515, 517, 518, 520];
const LAPTOP = {viewport: {width: 1366, height: 768}};
const plain = text => text.replace(/\u2060/g, '').replace(/\s+/g, ' ').trim();
const texts = async locator => (await locator.allInnerTexts()).map(plain);
let school, teacher, deputy;

const lesson = (page, day, slot) => teacher.locator(`[data-key="${page}/202611${day}/${slot}"]`);
const says = async (...which) => plain(await lesson(...which).innerText());
async function look(p, name) {
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
	await checkScreen(p, name);
}
async function setUp() {
	teacher = await school.visit('lapina', LAPTOP);
	deputy = await school.visit('deputy', LAPTOP);
}

async function week() {
	assert.ok((await bytes(teacher)) <= 100000, `${await bytes(teacher)} bytes`);
	await look(teacher, 'week');
	const [second, first, algebra, chemistry] = await Promise.all(
		[lesson(ALGEBRA, 18, 2), lesson(READING, 18, 1), lesson(ALGEBRA, 19, 3), lesson(CHEMISTRY, 19, 3)].map(l => l.boundingBox())
	);
	assert.ok(second.y + second.height < first.y, 'the first lesson of the second shift stands under the second one of the morning');
	assert.ok(algebra.x + algebra.width <= chemistry.x + 1 && algebra.y < chemistry.y, 'lessons that overlap stand side by side');
	assert.deepEqual(await texts(teacher.locator('.margin .shift')), ['первая смена', 'вторая смена']);
	assert.deepEqual((await texts(teacher.locator('.margin time'))).slice(4, 6), ['11:40', '13:30']);
	assert.deepEqual(await texts(lesson(CHEMISTRY, 16, 3).locator('.about b')), ['10:25–11:05']);
	assert.match(await says(CLUB, 16, 10), /^Шахматы 7А, каб\. 8 15:30–17:00 кружок ✓ записан Были 1 из 2$/);
	assert.match(await says(HISTORY, 19, 5), /каб\. 42 вместо 17/);
	// A narrow cell is cut at its end, so another room stands before the state.
	assert.match(await says(READING, 18, 1), /13:30 каб\. 5 вместо 3\. \p{L}/u);
	assert.match(await says(HISTORY, 20, 9), /9-й урок/);
	assert.match(await says(ALGEBRA, 18, 2), /9:15 не записан/);
	assert.match(await says(READING, 18, 2), /14:20$/);
	assert.deepEqual((await texts(teacher.locator('.plan section header'))).slice(0, 2), ['пн 16 Дистанционно: 3Б', 'вт 17 Уроков нет: мороз']);
}

async function phone() {
	const p = await school.visit('lapina', {...PHONE, viewport: {width: 390, height: 844}});
	await look(p, 'day');
	const lines = await texts(p.locator('.hours li'));
	assert.deepEqual(
		lines.map(line => line.split(' ')[0]),
		['9:15', 'Вторая', '13:30', '14:20']
	);
	assert.ok(await p.isVisible('.bar nav >> text=Сообщения'));
	await school.go(p, 'today/20261116');
	await look(p, 'days');
	assert.match(plain(await p.innerText('.lessons')), /3-й урок, свои звонки\..*Вторник, 17 ноября Уроков нет: мороз/);
}

async function bells() {
	const rows = () => texts(deputy.locator('.bell-sets tbody tr')),
		press = text => school.sends(deputy, () => deputy.click(`.bell-sets button:text-is("${text}")`)),
		begins = async day => (await school.ask(deputy, 'GetTimetable', {classId: '71', fromDay: day, toDay: day})).body.lessons[0].fromMinute;
	await school.go(deputy, 'plan/class/71/20261118');
	await settled(deputy);
	const before = await rows();
	assert.deepEqual(before, [
		'Первая смена 7А 8:30–12:20 Изменить',
		'Вторая смена 3Б 13:30–17:30 Изменить',
		'Корпус 2 9В 8:45–12:45 Изменить'
	]);
	assert.equal(await deputy.locator('text=ещё не было уроков').count(), 0);

	await deputy.fill('.bell-sets .dayfield', '23.11.2026');
	assert.deepEqual(await press('Записать'), [{day: 20261123, classShiftSet: {classId: '71', shift: 2}}]);
	assert.deepEqual([await begins(20261116), await begins(20261123)], [510, 810]);
	assert.match((await rows())[1], /^Вторая смена 3Б с 23 ноября: ещё 7А /);
	await look(deputy, 'bells');
	await press('Отменить');
	assert.deepEqual(await rows(), before);

	await deputy.click('text=Добавить звонки');
	await deputy.getByLabel('Название').fill('Седьмые классы');
	await deputy.getByLabel('Классы', {exact: true}).fill('7');
	await deputy.fill('.bell-sets textarea', '8:00–8:40\n8:50–9:30');
	await deputy.fill('.bell-sets .dayfield', '16.11.2026');
	await deputy.waitForSelector('.bell-sets .warn >> text=/часы.для.оплаты/');
	await look(deputy, 'bells-form');
	await deputy.fill('.bell-sets .dayfield', '18.11.2026');
	assert.equal(await deputy.innerText('.bell-sets form .warn'), '');
	await press('Записать');
	assert.ok((await rows()).includes('Седьмые классы 7А 8:00–9:30 Изменить'));

	// Named bells keep their row with other classes, and the whole change is taken back at once.
	const named = await rows();
	await deputy.click('.bell-sets .chosen >> text=Изменить');
	await deputy.getByLabel('Классы', {exact: true}).fill('3Б');
	await deputy.fill('.bell-sets .dayfield', '23.11.2026');
	await press('Записать');
	assert.deepEqual(
		(await rows()).filter(row => row.startsWith('Седьмые')),
		['Седьмые классы 7А с 23 ноября: ещё 3Б; без 7А 8:00–9:30 Изменить']
	);
	await school.go(deputy, 'plan/class/71/20261123');
	assert.match(await deputy.innerText('.bell-sets .chosen'), /^Первая.смена/);
	await school.go(deputy, 'plan/class/71/20261118');
	await school.sends(deputy, () => deputy.locator('.bell-sets .act', {hasText: 'новые'}).getByText('Отменить').click());
	await settled(deputy);
	assert.deepEqual(await rows(), named);

	// A class that is taken off the list goes back to the bells of its shift.
	await deputy.click('.bell-sets .chosen >> text=Изменить');
	await deputy.getByLabel('Классы', {exact: true}).fill('');
	await press('Записать');
	assert.deepEqual([await rows(), await begins(20261120)], [before, 510]);

	await school.go(deputy, 'plan/class/32/20261118');
	await deputy.waitForSelector('text=/ещё.не.было.уроков/');
}

async function holidays() {
	for (const day of [18, 19, 20, 23, 24, 25, 26, 27])
		await school.record(deputy, 'ROLE_DEPUTY', {day: 20261100 + day, calendarDaySet: {noLessons: true}});
	await school.reload(teacher);
	await look(teacher, 'holidays');
	assert.deepEqual(await texts(teacher.locator('h1, .holidays')), [
		'Моя неделя30 ноября – 4 декабря',
		'Каникулы по 29 ноября. Уроки начнутся 30 ноября.'
	]);
	assert.match(await says(ALGEBRA, 30, 1), /8:30$/);
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		['minutes place the lessons of two shifts, and none is missed before it begins', week],
		['a phone lists a day by time', phone],
		['a class changes its shift from a day on, and gets bells with a name', bells],
		['in the holidays the week says until when, and shows the next school week', holidays]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
