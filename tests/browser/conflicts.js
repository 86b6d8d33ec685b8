// node conflicts.js OUTPUT: «Накладки», in the school of test_conflicts.py. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {checkScreen, elapse, open, run, settled} = require('./lib.js');
const {plain} = require('./talk_lib.js');
const {cellOf, inMenu, spaced} = require('./timetable_lib.js');

const [TODAY, FRIDAY, MONDAY, TUESDAY, WEDNESDAY, LAST_DAY] = [20261119, 20261120, 20261123, 20261124, 20261125, 20261202];
const [SOKOLOVA, OREKHOVA, TITOV, VLASOVA, KIM, AGEEVA] = ['201', '203', '204', '205', '208', '209'];
let school, deputy;

async function setUp() {
	deputy = await school.visit('deputy');
}
async function record(...events) {
	for (const event of events) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
}
const away = (person, fromDay, toDay) => ({day: fromDay, staffAway: {person, fromDay, toDay}});
const timetable = async request => (await school.ask(deputy, 'GetTimetable', {fromDay: TODAY, toDay: LAST_DAY, ...request})).body;
const substitutedDays = async teacher => (await timetable({teacher})).lessons.filter(l => +l.substitute).map(l => l.day);
const picture = (name, p = deputy) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
const rows = async () => (await deputy.locator('.conflicts tbody tr').allInnerTexts()).map(text => plain(text).replace(/\s+/g, ' '));
async function pressInList(label) {
	const events = await school.sends(deputy, () => deputy.locator('.conflicts button', {hasText: spaced(label)}).click());
	await settled(deputy);
	return events;
}
async function openAbsence(p, day) {
	await school.go(p, `plan/school/${day}`);
	await p.locator('[data-key^="away/"]').click();
	await p.waitForSelector('.popup form');
}

async function endsEachConflict() {
	const bells = Array.from({length: 6}, (x, i) => ({slot: i + 1, fromMinute: 510 + 45 * i, toMinute: 550 + 45 * i}));
	await record({bellScheduleSet: {weekdays: [1, 2, 3, 4, 5], bells}});
	await record(away(TITOV, MONDAY, WEDNESDAY));
	for (const day of [MONDAY, TUESDAY, WEDNESDAY])
		await record({day, substitutionSet: {absent: TITOV, substitute: AGEEVA, page: '507', slot: 3, fromDay: day, toDay: day}});
	// The secretary ends the absence, but may not take substitutions back.
	const secretary = await school.visit('secretary');
	await openAbsence(secretary, MONDAY);
	assert.match(plain(await secretary.innerText('small.ending')), /^Попросите завуча снять: 3 замены, 23–25 ноября/);
	await school.sends(secretary, () => secretary.click('text=Отменить отсутствие'));
	await secretary.waitForSelector('.conflicts');
	assert.equal(await secretary.locator('.conflicts button').count(), 0);
	await secretary.context().close();
	const hours = (slot, room) => [1, 2, 3, 4, 5].map(weekday => ({weekday, slot: slot(weekday), room}));
	await record(
		{day: TUESDAY, lessonRoomSet: {page: '510', slot: 2, room: '24'}},
		{day: FRIDAY, lessonMoved: {page: '519', slot: 1, toDay: 20261127, toSlot: 6}},
		{timetableSet: {page: '519', hours: hours(weekday => (weekday === 5 ? 4 : 1), '7')}},
		{timetableSet: {page: '506', hours: hours(weekday => (weekday === 1 ? 4 : 2), '26')}}
	);
	await school.go(deputy, 'control');
	await school.reload(deputy);
	await deputy.waitForSelector('.for-you .conflicts');
	await picture('conflicts');
	const tasks = (await deputy.textContent('.for-you')).replace(/\s/g, ' ');
	assert.ok(tasks.includes('Изменение на 24 ноября дошло не до всех. Не получили уведомления: 37 семей из 420.'), tasks);
	const found = await rows();
	assert.equal(found.length, 4, found.join('\n'));
	assert.match(found[0], /^23–25 ноября 3 замены .*Титов А\. Н\. Снять все 3$/);
	assert.match(found[1], /^по понедельникам 23 и 30 ноября Орехова Т\. И\. ведёт два урока сразу .* Открыть день$/);
	assert.match(found[2], /^вт 24 ноября Каб\. 24 занят дважды .* Другой кабинет$/);
	assert.match(found[3], /^пт 27 ноября 3В, Литературное чтение: урок перенесён с 20 ноября.* Снять перенос$/);
	await checkScreen(deputy, 'conflicts');
	const usual = deputy.viewportSize();
	await deputy.setViewportSize({width: 390, height: 844});
	await picture('conflicts-phone');
	await deputy.setViewportSize(usual);

	assert.equal((await pressInList('Снять все 3')).length, 3);
	assert.deepEqual(await substitutedDays(TITOV), []);
	await pressInList('Снять перенос');
	await deputy.click('.conflicts >> text=Другой кабинет');
	await deputy.getByLabel('Кабинет на этот день').fill('40');
	const [{lessonRoomSet}] = await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.equal(lessonRoomSet.page, '510');
	await deputy.waitForSelector('.conflicts >> text=/недели: 1$/');
	await deputy.click('.conflicts >> text=Открыть день');
	await deputy.waitForURL(new RegExp(`plan/school/${MONDAY}`));
	await deputy.waitForSelector('.sought');
	await picture('conflicts-day');
	assert.deepEqual(await deputy.$$eval('.sought', items => items.map(item => item.dataset.key.slice(-5)).sort()), ['4/505', '4/506']);
	await record({timetableSet: {page: '506', hours: hours(() => 2, '25')}});
	assert.equal((await timetable({conflicts: true})).conflicts, undefined);
}

async function tellsAfterAnHourIsChanged() {
	await record({day: 20261201, lessonCancelled: {page: '509', slot: 5}});
	await school.go(deputy, `plan/teacher/${VLASOVA}/${TUESDAY}`);
	await inMenu(deputy, cellOf(deputy, TUESDAY, 5), 'Другое время');
	await deputy.getByLabel('Урок', {exact: true}).fill('6');
	await school.sends(deputy, () => deputy.click('.popup .go'));
	await deputy.waitForSelector('.conflicts');
	await picture('conflicts-after-form');
	assert.deepEqual(await rows(), ['вт 1 декабря 7Б, Биология: 5-го урока уже нет Осталось: отмена Снять отмену']);
	await pressInList('Снять отмену');
	await deputy.waitForSelector('.conflicts', {state: 'detached'});
}

async function saysFromTheSecondLesson() {
	const {lessons} = await timetable({teacher: SOKOLOVA}),
		second = lessons.find(l => l.day === FRIDAY && l.slot === 2),
		hours = slot => [1, 2, 3, 4, 5].map(weekday => ({weekday, slot, room: second.room}));
	await record({day: FRIDAY, lessonMoved: {page: second.page.page, slot: 2, toDay: FRIDAY, toSlot: 6}});
	await school.go(deputy, `plan/wall/${FRIDAY}`);
	await school.reload(deputy);
	assert.match(plain(await deputy.innerText('.wall li')), /со 2-го урока/);
	await record({timetableSet: {page: second.page.page, hours: hours(2).slice(0, 4)}});
	await school.go(deputy, 'control');
	await school.reload(deputy);
	await deputy.waitForSelector('.conflicts');
	assert.match((await rows()).join('\n'), /урок перенесён со 2-го, но в это время/);
	await pressInList('Снять перенос');
	await record({timetableSet: {page: second.page.page, hours: hours(2)}});
}

async function takesBackWithTheAbsence() {
	const set = {absent: SOKOLOVA, substitute: AGEEVA, page: '502'};
	await record(
		away(SOKOLOVA, FRIDAY, LAST_DAY),
		{substitutionSet: {...set, fromDay: FRIDAY, toDay: WEDNESDAY}},
		{substitutionSet: {...set, slot: 2, fromDay: LAST_DAY, toDay: LAST_DAY}}
	);
	await openAbsence(deputy, FRIDAY);
	await deputy.getByLabel('Последний день').fill('23.11.2026');
	assert.equal(plain(await deputy.innerText('p.ending')), 'Будет снято: 2 замены, 24 ноября – 2 декабря (Агеева О. П.)');
	await picture('conflicts-absence');
	assert.equal((await school.sends(deputy, () => deputy.click('.popup .go'))).length, 3);
	assert.deepEqual(await substitutedDays(SOKOLOVA), [FRIDAY, MONDAY]);
	await openAbsence(deputy, FRIDAY);
	await school.sends(deputy, () => deputy.click('text=Отменить отсутствие'));
	assert.deepEqual(await substitutedDays(SOKOLOVA), []);
}

async function givesACombinedClassToOne() {
	const day = 20261203;
	await record({day, timetableSet: {page: '506', hours: [{weekday: 4, slot: 3, room: '25'}]}}, away(OREKHOVA, day, day));
	await school.go(deputy, `plan/school/${day}`);
	await deputy.click('text=Все уроки одному');
	await deputy.locator('.popup tr', {hasText: 'Ким'}).getByText(spaced('2 из 3')).click();
	await school.sends(deputy, () => elapse(deputy, 3000));
	const {lessons, conflicts} = {
		...(await timetable({teacher: KIM, fromDay: day, toDay: day})),
		...(await timetable({conflicts: true, fromDay: day, toDay: day}))
	};
	assert.deepEqual(
		lessons.filter(l => +l.substitute).map(l => l.page.page),
		['505', '506']
	);
	assert.equal(conflicts, undefined);
}

async function tellsAfterNewBells() {
	await record({classShiftSet: {classId: '33', shift: 2}});
	await school.go(deputy, 'control');
	await school.reload(deputy);
	await deputy.waitForSelector('.conflicts');
	assert.deepEqual(await rows(), ['19 ноября – 2 декабря Нет своих звонков, поэтому время уроков неверно 3В Задать звонки']);
	await deputy.click('text=Задать звонки');
	await deputy.waitForSelector('.bell-sets');
	for (const place of ['plan/class/33', 'start/bells']) {
		await school.go(deputy, place);
		await deputy.locator('.bell-sets tbody button').first().click();
		await school.sends(deputy, () => deputy.click('.bell-sets form .go'));
		await deputy.waitForSelector('.conflicts >> text=Нет своих звонков');
	}
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		['«Ждёт вас» has each conflict with the button that ends it', endsEachConflict],
		['the form of an hour shows the change that it has left without a lesson', tellsAfterAnHourIsChanged],
		['a lesson is moved «со 2-го», on the wall and in the list', saysFromTheSecondLesson],
		['a shorter absence takes its later substitutions back in the same entry', takesBackWithTheAbsence],
		['one teacher takes all lessons of a combined class', givesACombinedClassToOne],
		['a second shift lacks bells, and both forms of bells show the list', tellsAfterNewBells]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
