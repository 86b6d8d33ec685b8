// node substitutes.js OUTPUT: «Расписание» in the two shifts of test_substitutes.py. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {byHelp} = require('./by_help.js');
const {checkScreen, needs, open, run} = require('./lib.js');
const {plain, texts} = require('./talk_lib.js');
const {fillIn, press} = require('./teaching_lib.js');
const {cellOf, coverRow, hideAttention, inInk, inMenu, sheetsOf, spaced, wallRows} = require('./timetable_lib.js');

const [TODAY, FRIDAY, MONDAY, TUESDAY] = [20261119, 20261120, 20261123, 20261124];
const [MATHS, ENGLISH, COMBINED, OTHER_ENGLISH, HISTORY] = ['201', '203', '206', '207', '211'];
const [HISTORY_PAGE, CLUB] = ['522', '900'];
const ACTIONS_MAX = 24;
const [DESK, PHONE] = [
	{width: 1366, height: 768},
	{width: 390, height: 844}
];
let school, deputy;

async function setUp() {
	deputy = await school.visit('deputy');
	await hideAttention(deputy);
}
async function record(...events) {
	for (const event of events) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
}
const away = (person, day) => ({day, staffAway: {person, fromDay: day, toDay: day}});
const lessonsOf = async (of, day) =>
	(await school.ask(deputy, 'GetTimetable', {...of, fromDay: day, toDay: day})).body.lessons || [];
const picture = (name, fullPage = true) =>
	process.env.PICTURES && deputy.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage});
const row = (slot, name) => coverRow(deputy, slot, name);

async function shapesTheSchool() {
	const bells = (starts, owner, length = 40) => ({
			bellScheduleSet: {
				weekdays: [1, 2, 3, 4, 5],
				bells: starts.map((fromMinute, i) => ({slot: i + 1, fromMinute, toMinute: fromMinute + length})),
				...owner
			}
		}),
		from = minute => Array.from({length: 6}, (x, i) => minute + 45 * i),
		{year} = (await school.ask(deputy, 'GetPage', {page: HISTORY_PAGE})).body;
	await record(
		...['31', '61', '71'].map(classId => ({classShiftSet: {classId, shift: 2}})),
		bells(from(510)),
		bells(from(810), {shift: 2}),
		bells([510, 555, 630, 675], {classIds: ['11']}, 35),
		bells(from(560), {classIds: ['91']}),
		{subjectDefined: {subject: CLUB, name: 'Шахматы', subjectKind: 'SUBJECT_KIND_CLUB'}},
		{pageOpened: {page: CLUB, classId: '61', subject: CLUB, year}},
		{teachingAssigned: {teacher: OTHER_ENGLISH, page: CLUB, fromDay: TODAY}}
	);
	await school.reload(deputy);
	await school.go(deputy, `plan/class/61/${TODAY}`);
	await cellOf(deputy, TODAY - 1, 7).click();
	assert.match(plain(await deputy.textContent('.popup .warn')), /прошедшие дни, с 18 ноября/);
	await deputy.keyboard.press('Escape');
	await cellOf(deputy, TODAY, 7).click();
	assert.equal(await deputy.locator('.popup .warn').count(), 0);
	await deputy.getByLabel('Предмет').selectOption(CLUB);
	await deputy.getByLabel('Своё время').fill('13:10-12:10');
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/начало.и.конец/');
	await deputy.getByLabel('Своё время').fill('12:10-13:10');
	await picture('own-times', false);
	const [{timetableSet}] = await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.deepEqual(timetableSet.hours, [{weekday: 4, slot: 9, room: '', fromMinute: 730, toMinute: 790}]);
	await deputy.waitForSelector('.activity');
	assert.match((await texts(deputy, 'tr:has(.activity), tr:has(.activity) + tr th')).join('|'), /12:10–13:10 Шахматы.*\|.*13:30/);
	// Another room for every week keeps the times.
	await inMenu(deputy, deputy.locator('.activity'), 'Другое время');
	await deputy.getByLabel('Кабинет').fill('42');
	const [changed] = await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.deepEqual(changed.timetableSet.hours, [{...timetableSet.hours[0], room: '42'}]);
}

async function settlesTheMorning() {
	needs('a club');
	const person = byHelp(deputy, 'head');
	let actions = 0;
	const counted = step => (actions++, step);
	await school.go(deputy, 'plan');
	await deputy.evaluate(() => {
		window.print = () => (window.printed = true);
	});
	for (const name of ['Гайрбеков', 'Лебедева', 'Ибрагимов']) {
		await counted(person.press('Нет учителя'));
		await counted(person.choose('Кого нет', name));
		await counted(person.press('Записать'));
		await person.sees('.cover', new RegExp(name));
	}
	await person.sees('.uncovered h2', /Без учителя 13 уроков из 13/);
	await picture('morning', false);
	for (const [slot, name, proposal] of [
		[1, '8А', /Хамидова.*тот же предмет, до уроков/],
		[3, '5А', /Физическая культура.*спортзал/],
		[2, '1А', /Юсупова.*весь день, 4 урока/],
		[6, '6А', /История.*Титов/],
		[5, '7А.*2 гр', /Джабраилов.*обе группы, каб\. 42/]
	])
		assert.match(plain(await row(slot, name).locator('.best').textContent()), proposal);
	assert.match(plain(await row(6, '6А').textContent()), /Хамидова.*ждать 6 ч/);
	assert.doesNotMatch(await row(2, '1А').textContent(), /Отменить/);
	assert.ok(await deputy.$eval('.what .group', el => el.getBoundingClientRect().right <= el.closest('th').getBoundingClientRect().right));

	await deputy.setViewportSize(PHONE);
	await picture('morning-phone', false);
	const {y, height} = await deputy.locator('.cover .what').first().boundingBox();
	assert.ok(y + height < PHONE.height / 2, `on a phone the first lesson ends at ${y + height}`);
	await deputy.setViewportSize(DESK);

	while (await deputy.locator('.cover .todo').count()) await counted(deputy.locator('.cover .best').first().click());
	await inInk(deputy);
	await picture('settled');
	await checkScreen(deputy, 'the day of two shifts');
	await counted(person.press('Лист замен'));
	await deputy.waitForFunction(() => window.printed);
	console.log(`     three ill teachers with 13 lessons, and the sheet: ${actions} actions`);
	assert.ok(actions <= ACTIONS_MAX);
	const rows = (await wallRows(deputy)).map(cells => cells.join('|'));
	assert.deepEqual(
		rows.filter(text => /^(1А\|3|5А\|3|7А\|5)/.test(text)),
		[
			'1А|3|10:30|Литературное чтение|Юсупова М. Б.|1|',
			'5А|3|10:00|Физическая культура|Хасанов А. Х.|спортзал|Математика',
			'7А|5|16:30|Английский язык, обе группы|Джабраилов И. Р.|42|'
		]
	);
	assert.match((await texts(deputy, '.wall li')).join('\n'), /Джабраилов И\. Р\. 8:30.*10:45.*15:00, 3-й, 6А.*16:30/);
	const collides = li => li.firstChild.scrollWidth > li.firstChild.clientWidth;
	for (const li of await deputy.locator('.wall li').all()) assert.ok(!(await li.evaluate(collides)));
	await picture('wall');
	assert.equal(await sheetsOf(deputy, 'wall'), 1);
}

async function ordersByTheClock() {
	needs('three ill teachers');
	await school.go(deputy, `plan/teacher/${OTHER_ENGLISH}/${TODAY}`);
	await picture('teacher');
	const starts = await deputy.$$eval('.of-week td:nth-child(5) .item:has(.subject)', items =>
		items.map(item => (item.querySelector('time') || item.closest('tr').querySelector('small:last-child')).textContent)
	);
	assert.deepEqual(
		starts.map(text => /\d+:\d\d/.exec(text)[0]),
		['8:30', '9:20', '10:45', '12:10', '15:00', '16:30', '16:30']
	);
	await checkScreen(deputy, 'a week of two shifts');
}

async function changesTheRoom() {
	needs('a club');
	const rooms = async teacher => (await lessonsOf({teacher}, FRIDAY)).map(l => l.room).join(),
		lesson = cellOf(deputy, FRIDAY, 4).filter({hasText: 'История'});
	await school.go(deputy, `plan/teacher/${HISTORY}/${FRIDAY}`);
	await inMenu(deputy, lesson, 'Другой кабинет');
	const offered = await texts(deputy, '.popup .rooms button');
	assert.ok(offered.includes('25') && !offered.includes('24') && !offered.includes('35'), offered.join());
	await picture('room', false);
	await deputy.getByLabel('Кабинет на этот день').fill('24');
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/24.занят: 7А/');
	await school.sends(deputy, () => deputy.click('.popup .rooms >> text=25'));
	assert.equal(await rooms(HISTORY), '25,35');
	await school.go(deputy, `plan/wall/${FRIDAY}`);
	assert.deepEqual(await wallRows(deputy), [['6А', '4', '15:45', 'История', 'Титов А. Н.', '25', '']]);
	await school.go(deputy, `plan/teacher/${HISTORY}/${FRIDAY}`);
	await school.sends(deputy, () => inMenu(deputy, lesson, 'Вернуть прежний'));
	assert.equal(await rooms(HISTORY), '35,35');
}

async function tellsOfShiftsAndDistanceOnTheWall() {
	needs('a club');
	const [saturday, monday, tuesday] = [20261212, 20261214, 20261215],
		wall = async day => {
			await school.go(deputy, `plan/wall/${day}`);
			return (await wallRows(deputy)).map(cells => cells.join('|'));
		};
	await record(
		{day: saturday, classShiftSet: {classId: '51', shift: 2}},
		{day: tuesday, calendarDaySet: {asWeekday: 2, remote: true, classIds: ['61']}},
		{day: tuesday, lessonRoomSet: {page: HISTORY_PAGE, slot: 4, room: '77'}}
	);
	await school.reload(deputy);
	assert.deepEqual(await wall(monday), ['5А|все||Теперь вторая смена. Уроки с 13:30, по расписанию|']);
	await picture('wall-shift');
	assert.deepEqual(await wall(tuesday), ['6А|все||Дистанционно|', '6А|4|15:45|История|Титов А. Н.||']);
	assert.doesNotMatch(await deputy.textContent('.wall'), /каб\./);
}

async function countsACombinedClassOnce() {
	await school.go(deputy, 'teaching');
	// She has three subjects of five hours in each of two classes.
	assert.match((await texts(deputy, '.lines .pair')).join('\n'), /Магомадова М\. М\.\s*15\b/);
}

async function undoesWhatGoesTogether() {
	needs('a club');
	await record(away(ENGLISH, MONDAY), away(COMBINED, MONDAY), away(MATHS, MONDAY));
	const untouched = await lessonsOf({wholeSchool: true}, MONDAY);
	await school.go(deputy, `plan/school/${MONDAY}`);
	for (const [slot, name, way, kinds] of [
		[5, '7А', 'обе группы', 'substitutionSet lessonRoomSet'],
		[3, '5А', 'спортзал', 'substitutionSet lessonRoomSet'],
		[3, '2А', 'Отменить', 'lessonCancelled lessonCancelled']
	]) {
		await row(slot, name).locator('.offer', {hasText: spaced(way)}).click();
		const events = await school.sends(deputy, () => inInk(deputy));
		assert.equal(events.map(event => Object.keys(event).at(-1)).join(' '), kinds);
		await school.sends(deputy, () => row(slot, name).getByText('Вернуть').click());
		assert.deepEqual(await lessonsOf({wholeSchool: true}, MONDAY), untouched, way);
	}
	await row(1, '4А').locator('.best').click();
	await inInk(deputy);
	const given = async () => (await lessonsOf({wholeSchool: true}, MONDAY)).filter(l => +l.substitute).map(l => l.slot);
	assert.deepEqual(await given(), [1, 1, 2, 2, 3, 3]);
	await school.sends(deputy, () => row(2, '2А').getByText('Вернуть').click());
	assert.deepEqual(await given(), [1, 1, 3, 3]);
}

async function joinsTwoClassesForALesson() {
	needs('a room goes with');
	await school.go(deputy, `plan/school/${MONDAY}`);
	await row(2, '5А').getByText('ещё').click();
	await deputy.click('.popup >> text=/Занятый.учитель/');
	await deputy.locator('.popup select').selectOption(OTHER_ENGLISH);
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/занят.*9А.*в.своём.кабинете/');
	await school.sends(deputy, () => deputy.click('.popup .go'));
	const given = (await lessonsOf({wholeSchool: true}, MONDAY)).find(l => l.substitute === OTHER_ENGLISH);
	assert.deepEqual([given.room, given.joinedPages.length], ['42', 1]);
}

async function respectsBellsThatDiffer() {
	needs('a club');
	const day = 20261125,
		bells = (classId, starts) => ({
			day,
			bellScheduleSet: {classIds: [classId], weekdays: [3], bells: starts.map((fromMinute, i) => ({slot: i + 1, fromMinute, toMinute: fromMinute + 40}))}
		});
	// The lesson of 2А ends at 9:10, that of 4А at 9:25, and Белова begins her own at 9:15.
	await record(bells('41', [525, 570, 615]), bells('91', [490, 555, 660]), away(COMBINED, day), away(ENGLISH, day));
	await school.go(deputy, `plan/school/${day}`);
	const combined = row(1, '2А');
	assert.equal(plain(await combined.locator('.what small').innerText()).trim(), 'вместе с 4А');
	await picture('combined-rows', false);
	await combined.getByText('ещё').click();
	const free = await texts(deputy, '.popup .offers tbody th');
	assert.ok(free.some(name => /Титов/.test(name)) && !free.some(name => /Белова/.test(name)), free.join());
	await deputy.keyboard.press('Escape');
	// She is free for three of the six lessons, but one of them is half of a combined class.
	await deputy.click(`[data-key="all/${COMBINED}"]`);
	await deputy.waitForSelector('.popup .offers');
	assert.match(plain(await deputy.locator('.popup .offers tr', {hasText: 'Белова'}).innerText()), /2 из 6/);
	await deputy.keyboard.press('Escape');
	await record(bells('91', [530, 575, 660]));
	await school.reload(deputy);
	await row(2, '5А').getByText('ещё').click();
	await deputy.click('.popup >> text=/Занятый.учитель/');
	await deputy.locator('.popup select').selectOption(OTHER_ENGLISH);
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/8:50.9А.*не.совпадает/');
	await deputy.keyboard.press('Escape');
}

async function namesWhatNewBellsHaveCombined() {
	needs('a club');
	await school.go(deputy, `plan/class/91/${TODAY}`);
	await deputy.click('text=/Добавить.звонки/');
	assert.equal(await deputy.getByLabel('В какие дни').inputValue(), '1,2,3,4,5');
	await deputy.getByLabel('Название').fill('Выпускники');
	await deputy.getByLabel('Классы').fill('9А');
	await deputy.getByLabel('Урок в строке').fill('8:30-9:10\n9:15-9:55\n10:05-10:45');
	await deputy.getByLabel('С какого дня').fill('07.12.2026');
	await school.sends(deputy, () => deputy.click('.bell-sets form .go'));
	await deputy.waitForSelector('.combined');
	await picture('combined');
	assert.deepEqual(await texts(deputy, '.combined li'), [
		'Магомадова М. М., 2А и 4А: 15 уроков в неделю',
		'Хамидова М. Х., 8А и 9А: 5 уроков в неделю'
	]);
	await deputy.click('.bell-sets .act >> text=Отменить');
	await deputy.waitForSelector('.combined li >> text=Хамидова', {state: 'detached'});
	// A later form is about the open week again.
	await inMenu(deputy, cellOf(deputy, FRIDAY, 2), 'Другой кабинет');
	await deputy.getByLabel('Кабинет на этот день').fill('77');
	const asked = deputy.waitForRequest(r => r.url().endsWith('/GetTimetable') && r.postDataJSON().conflicts);
	await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.equal((await asked).postDataJSON().fromDay, TODAY);
	await deputy.waitForSelector('.combined', {state: 'detached'});
}

async function warnsOfALessonAfterTheLastBell() {
	needs('a club');
	await school.go(deputy, `plan/teacher/${HISTORY}/${FRIDAY}`);
	await inMenu(deputy, cellOf(deputy, FRIDAY, 5).filter({hasText: 'История'}), 'Перенести');
	await deputy.getByLabel('Урок', {exact: true}).fill('7');
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/На.7-й.урок.нет.звонка/');
	await school.sends(deputy, () => deputy.click('.popup .go'));
	await deputy.waitForSelector('.conflicts >> text=/Нет.звонка.*/');
	assert.match((await texts(deputy, '.conflicts tbody tr')).join('\n'), /нет времени\s*6А, 7-й урок/);
}

async function dividesInMidYear() {
	const teacher = await school.visit('teacher'),
		lessonHeld = {lesson: 1, page: HISTORY_PAGE, slot: 4, topic: 'Крестовые походы'},
		history = async day => (await lessonsOf({teacher: HISTORY}, day)).filter(l => !+l.substitute).map(l => `${l.slot} ${+l.page.group ? 'group' : 'class'}`).join();
	assert.equal((await school.record(teacher, 'ROLE_SUBJECT_TEACHER', {day: TODAY, lessonHeld})).status, 200);
	await teacher.context().close();
	await school.go(deputy, 'groups');
	await fillIn(deputy, {Название: 'История', Классы: '6А', Предмет: 'История', Учитель: 'Титов Андрей Николаевич'});
	assert.ok(await deputy.getByLabel(spaced('Передать группам.*20 ноября')).isChecked());
	await press(deputy, 'Создать группы');
	await press(deputy, 'Остальных поровну');
	await press(deputy, 'Записать состав');
	assert.deepEqual([await history(TODAY), await history(TUESDAY)], ['4 class,5 class', '4 group,4 group,5 group,5 group']);
	await deputy.setViewportSize(PHONE);
	await picture('groups-phone', false);
	for (const radio of await deputy.locator('.members input').all()) {
		const {x, width} = await radio.boundingBox();
		assert.ok(x + width <= PHONE.width, 'a phone shows each choice');
	}
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		['a club gets its own times, and a change of past days is told', shapesTheSchool],
		['«Нагрузка» counts the hours of a combined class once', countsACombinedClassOnce],
		['three ill teachers with 13 lessons are settled by the proposals, on one sheet', settlesTheMorning],
		["a teacher's week of two shifts is in the order of the clock", ordersByTheClock],
		['a lesson goes to a free room for one day, and back', changesTheRoom],
		['a room goes with its substitute, and a combined class stays together', undoesWhatGoesTogether],
		['a busy teacher takes another class into her own room', joinsTwoClassesForALesson],
		['new bells name the lessons that they have combined, also in a later week', namesWhatNewBellsHaveCombined],
		['a substitute must be free for all of a combined class, and lessons that hardly overlap are not joined', respectsBellsThatDiffer],
		['a lesson after the last bell is warned of, and then is a conflict', warnsOfALessonAfterTheLastBell],
		['the wall tells of a new shift on its first school day, and of no room at a distance', tellsOfShiftsAndDistanceOnTheWall],
		['groups that are formed in mid-year take the coming lessons of their class', dividesInMidYear]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
