// node morning.js OUTPUT: «Расписание», in the school of test_morning.py. ZHURNAL_SEED gives other random changes, and
// PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {byHelp} = require('./by_help.js');
const {checkScreen, elapse, needs, open, run, settled, PHONE} = require('./lib.js');
const {plain, texts} = require('./talk_lib.js');
const {cellOf, coverRow, hideAttention, inInk, inMenu, sheetsOf, spaced, wallRows} = require('./timetable_lib.js');

const [TODAY, FRIDAY, MONDAY, TUESDAY, WEDNESDAY] = [20261119, 20261120, 20261123, 20261124, 20261125];
const TEACHERS = Array.from({length: 9}, (x, i) => String(201 + i));
const [SOKOLOVA, LUNINA, OREKHOVA, TITOV] = TEACHERS;
const ACTIONS_MAX = 15;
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
const away = (person, fromDay, toDay = fromDay) => ({day: fromDay, staffAway: {person, fromDay, toDay}});
const lessonsOf = async (of, day) =>
	(await school.ask(deputy, 'GetTimetable', {...of, fromDay: day, toDay: day})).body.lessons || [];
const picture = name =>
	process.env.PICTURES && deputy.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
const row = (slot, name) => coverRow(deputy, slot, name),
	offer = (slot, name, text) => row(slot, name).locator('.offer', {hasText: spaced(text)});
/** The sheet without its times. All classes have the same bells here. */
const bySlots = async p => (await wallRows(p)).map(cells => cells.filter((x, i) => i !== 2));

async function settlesTheMorning() {
	const person = byHelp(deputy, 'head');
	let actions = 0;
	const counted = step => (actions++, step);
	await school.go(deputy, 'control');
	await deputy.evaluate(() => {
		window.print = () => (window.printed = document.querySelector('.wall')?.textContent);
	});
	for (const name of ['Соколова', 'Лунина']) {
		await counted(person.press('Нет учителя'));
		await counted(person.choose('Кого нет', name));
		await counted(person.press('Записать'));
		await person.sees('.cover', new RegExp(name));
	}
	await person.sees('.uncovered h2', /Без учителя 7 уроков из 7/);
	await offer(4, '8А', 'С 5-м').hover();
	await person.sees('.lessons-grid .draft', /История.*с 5-го урока.*Математика.*Орехова/);
	await picture('morning');
	const tops = () =>
			deputy.evaluate(() =>
				[...document.querySelectorAll('.cover tr')].map(
					tr => tr.getBoundingClientRect().top - document.querySelector('main').getBoundingClientRect().top
				)
			),
		before = await tops();
	// The second swap is another one than before, because the first has taken the only colleague.
	for (const [slot, name, text] of [
		[1, '9Б', 'Орехова'],
		[2, '5А', 'История'],
		[4, '8А', 'С 5-м: история.*5-й проведёт Орехова'],
		[3, '7Б', 'С 5-м: биология.*5-й отменится, уйдут в 11:30'],
		[5, '9Б', 'Отменить'],
		[2, '6Б', 'обе группы'],
		[3, '8А', 'Ким']
	]) {
		await counted(offer(slot, name, text).click());
		assert.deepEqual(await tops(), before, 'no row moves');
	}
	await picture('settled');
	await counted(person.press('Лист замен'));
	await deputy.waitForFunction(() => window.printed);
	console.log(`     two ill teachers with seven lessons, and the sheet: ${actions} actions`);
	assert.ok(actions <= ACTIONS_MAX);
	assert.deepEqual(await bySlots(deputy), [
		['5А', '2', 'История', 'Титов А. Н.', '24', 'Математика'],
		['6Б', '2', 'Английский язык, обе группы', 'Алиева М. Х.', '31', ''],
		['7Б', '3', 'Биология', 'Власова Н. П.', '38', 'Математика'],
		['7Б', '5', 'Урока нет. Домой в 11:30', 'Биология'],
		['8А', '3', 'Английский язык, 2 гр.', 'Ким В. С.', '32', ''],
		['8А', '4', 'История', 'Титов А. Н.', '35', 'Математика'],
		['8А', '5', 'Математика', 'Орехова Т. И.', '24', 'История'],
		['9Б', '1', 'Математика', 'Орехова Т. И.', '24', ''],
		['9Б', '5', 'Урока нет. Домой в 11:30', 'Математика']
	]);
	await picture('wall');
	assert.equal(await sheetsOf(deputy, 'wall'), 1);
	await checkScreen(deputy, 'wall');
}

async function showsEachView() {
	needs('two ill teachers');
	const reads = [],
		note = request => request.url().includes('/JournalService/') && reads.push(request.url().replace(/.*\//, ''));
	await settled(deputy);
	deputy.on('request', note);
	await school.go(deputy, 'plan');
	deputy.off('request', note);
	assert.deepEqual(
		reads.filter(name => !/GetAccess|ListMessages/.test(name)),
		['GetTimetable']
	);
	await picture('school');
	assert.equal(await sheetsOf(deputy, 'school'), 1);
	await deputy.click('text=Показать замены');
	assert.equal(await deputy.locator('.cover .settled').count(), 7);
	await checkScreen(deputy, 'school');
	const shown = async slot => (await cellOf(deputy, TODAY, slot).allTextContents()).map(plain).join(' | ');
	await school.go(deputy, `plan/teacher/${OREKHOVA}/${TODAY}`);
	assert.match(await shown(5), /8А Математика.*каб\. 24.*замена/);
	assert.match(plain(await deputy.textContent('.lead')), /15 своих уроков, замен: 2/);
	await cellOf(deputy, FRIDAY, 3).click();
	await deputy.waitForSelector('.popup .item');
	await picture('teacher');
	await checkScreen(deputy, 'menu');
	await school.go(deputy, `plan/teacher/${SOKOLOVA}/${TODAY}`);
	assert.match(await shown(1), /проведёт Орехова/);
	await school.go(deputy, `plan/room/31/${TODAY}`);
	assert.match(await shown(2), /1 гр.*Алиева.* \| .*2 гр.*Алиева.*обе группы/);
	await school.go(deputy, `plan/51/${TODAY}`);
	assert.match(await shown(2), /История.*Титов.*Математика/, 'the address of an earlier release opens the class');
	await picture('class');
	assert.equal(await sheetsOf(deputy, 'class'), 1);
}

async function rubsOutAndUndoes() {
	await record(away(SOKOLOVA, MONDAY));
	const untouched = await lessonsOf({wholeSchool: true}, MONDAY),
		undo = () => row(4, '8А').getByRole('button', {name: 'Вернуть'}).click();
	await school.go(deputy, `plan/school/${MONDAY}`);
	await checkScreen(deputy, 'lessons without a teacher');
	await row(1, '9Б').getByText('ещё').click();
	await picture('free');
	await checkScreen(deputy, 'free teachers');
	await deputy.keyboard.press('Escape');
	// The second click of a double click lands on «Вернуть».
	await offer(4, '8А', 'Отменить').dblclick();
	await row(4, '8А').locator('.draft').waitFor();
	await undo();
	await inInk(deputy);
	assert.deepEqual(await lessonsOf({wholeSchool: true}, MONDAY), untouched);
	await offer(4, '8А', 'С 5-м').click();
	// The answer comes between the press and the release of the next click.
	await offer(5, '9Б', 'Отменить').hover();
	await deputy.mouse.down();
	await elapse(deputy, 3000);
	await settled(deputy);
	await deputy.mouse.up();
	await row(5, '9Б').getByText('Вернуть').click();
	await inInk(deputy);
	const voids = await school.sends(deputy, undo);
	assert.equal(voids.filter(e => e.entryVoided).length, 3);
	await offer(4, '8А', 'С 5-м').waitFor();
	assert.deepEqual(await lessonsOf({wholeSchool: true}, MONDAY), untouched);
	// Leaving the screen records the pencil.
	await offer(1, '9Б', 'Орехова').click();
	assert.equal((await school.sends(deputy, () => deputy.click('nav >> text=Люди')))[0].substitutionSet.substitute, OREKHOVA);
}

async function givesAllToOne() {
	await record(away(LUNINA, TUESDAY, WEDNESDAY));
	await school.go(deputy, `plan/school/${TUESDAY}`);
	await deputy.click('text=Все уроки одному');
	await deputy.waitForSelector('.popup .offers');
	await picture('all-to-one');
	await deputy.locator('.popup tr', {hasText: 'Ким'}).getByText(spaced('2 из 4')).click();
	await inInk(deputy);
	const given = async day => (await lessonsOf({teacher: TEACHERS[7]}, day)).filter(l => +l.substitute).map(l => l.slot);
	assert.deepEqual([await given(TUESDAY), await given(WEDNESDAY)], [[3], [3]]);
	await school.sends(deputy, () => row(3, '8А').getByText('Вернуть').click());
	assert.deepEqual([await given(TUESDAY), await given(WEDNESDAY)], [[], [3]], 'only the lesson of that row comes back');
	await deputy.locator('.whose-day .link').first().click();
	await deputy.getByLabel('Последний день').fill('24.11.2026');
	const [{staffAway}] = await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.equal(staffAway.toDay, TUESDAY);
	await deputy.locator('.whose-day .link').first().click();
	await school.sends(deputy, () => deputy.click('text=Отменить отсутствие'));
	await deputy.waitForSelector('.cover', {state: 'detached'});
}

async function asksBeforeAWideUndo() {
	const day = 20261126;
	await record(away(TITOV, day), {day, substitutionSet: {absent: TITOV, substitute: TEACHERS[8], fromDay: day, toDay: day}});
	await school.go(deputy, `plan/school/${day}`);
	await deputy.click('text=Показать замены');
	await row(3, '5А').getByText('Вернуть').click();
	await deputy.waitForSelector('[role=alert] >> text=/несколько.уроков/');
	await school.sends(deputy, () => row(3, '5А').getByText('Вернуть').click());
	await deputy.waitForSelector('text=/2.урока.из.2/');
}

async function namesNoChild() {
	const [day, pupil, page] = [20261127, '1511', '9001'],
		{subject, year} = (await school.ask(deputy, 'GetPage', {page: 502})).body;
	await record(
		{individualPlanSet: {pupil, subject, fromDay: day, toDay: day}},
		{pageOpened: {page, pupil, subject, year}},
		{teachingAssigned: {teacher: TITOV, page, fromDay: TODAY}},
		{timetableSet: {page, hours: [{weekday: 5, slot: 1}]}},
		away(TITOV, day),
		{day, substitutionSet: {absent: TITOV, substitute: OREKHOVA, fromDay: day, toDay: day, page, slot: 1}},
		{day, calendarDaySet: {remote: true, asWeekday: 5, grades: [3], reason: 'карантин'}},
		{day, calendarDaySet: {noLessons: true, grades: [6], reason: 'карантин'}}
	);
	await school.go(deputy, `plan/school/${day}`);
	await school.reload(deputy);
	assert.match(await deputy.innerText('main'), /Дадаев/);
	await deputy.emulateMedia({media: 'print'});
	assert.doesNotMatch(await deputy.innerText('main'), /Дадаев|на.дому|Кого.нет|Титов|нет.учителя/);
	await deputy.emulateMedia({media: 'screen'});
	await school.go(deputy, `plan/wall/${day}`);
	assert.doesNotMatch(await deputy.textContent('.wall'), /Дадаев|Титов|Орехова|карантин/);
	assert.deepEqual(
		(await bySlots(deputy)).map(cells => cells.slice(0, 4).join('|')),
		['3В|все|Дистанционно, по расписанию|', '5А|3|История|Замену объявят', '6Б|все|Уроков нет|', '8А|5|История|Замену объявят']
	);
}

async function changesEveryWeek() {
	const day = 20261201,
		hours = async () => (await lessonsOf({teacher: TITOV}, day + 7)).map(l => `${l.slot} ${l.room}`);
	await school.go(deputy, `plan/teacher/${TITOV}/${day}`);
	await inMenu(deputy, cellOf(deputy, day, 3), 'Другое время');
	await deputy.getByLabel('Урок', {exact: true}).fill('1');
	await deputy.getByLabel('Кабинет').fill('24');
	await deputy.click('.popup .go');
	await deputy.waitForSelector('.popup .bad >> text=/Кабинет.24.занят: 9Б.*уже.есть.урок: 5А, Русский/');
	await deputy.getByLabel('Урок', {exact: true}).fill('4');
	await deputy.getByLabel('Кабинет').fill('36');
	await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.deepEqual(await hours(), ['4 36', '5 35']);
	// Thursday's lesson goes to Wednesday of the same week. The timetable of January has it elsewhere, and stays as it is.
	await record({day: 20270111, timetableSet: {page: '508', hours: [{weekday: 1, slot: 1}]}});
	await inMenu(deputy, cellOf(deputy, day + 2, 5), 'Другое время');
	await deputy.getByLabel('День недели').selectOption('3');
	await deputy.getByLabel('Урок', {exact: true}).fill('6');
	const events = await school.sends(deputy, () => deputy.click('.popup .go'));
	assert.deepEqual(
		events.map(e => e.day),
		[day + 1]
	);
}

async function losesNoRefusal() {
	const day = 20261130;
	await record(away(SOKOLOVA, day));
	await school.go(deputy, `plan/school/${day}`);
	await record(away(OREKHOVA, day));
	await offer(1, '9Б', 'Орехова').click();
	await deputy.click('button >> text=Лист замен');
	await deputy.waitForSelector('.messages >> text=/Не.записано.*самого/');
	assert.doesNotMatch(deputy.url(), /wall/);
	await offer(1, '9Б', 'Орехова').click();
	await school.go(deputy, 'people');
	await school.state(deputy, 'Не записан');
}

async function secretarySendsNobody() {
	await record(away(LUNINA, 20261202));
	const secretary = await school.visit('secretary', PHONE);
	await school.go(secretary, 'plan/school/20261202');
	assert.equal((await texts(secretary, '.cover .warn')).length, 2);
	assert.equal(await secretary.locator('.offer, .lessons-grid button').count(), 0);
	assert.ok(await secretary.isVisible('button >> text=Нет учителя'));
	await checkScreen(secretary, 'secretary');
}

/** Who holds what on a day, as the teachers' own timetables have it: a sorted list of «class bell subject teacher». */
async function byTeachers(day) {
	const all = await Promise.all(TEACHERS.map(teacher => lessonsOf({teacher}, day)));
	return all.flatMap((lessons, i) =>
		lessons
			.filter(l => l.holders?.some(t => t.person === TEACHERS[i]))
			.map(l => [l.page.className, l.slot, l.page.subjectName, +l.absent ? 'Замену' : l.holders[0].name.split(' ')[0]])
	);
}
/** The same as a pupil would find it: the usual lessons, and then what the sheet says. */
function byWall(usual, rows) {
	const changed = rows.map(([name, slot, what, ...rest]) => {
		// Only the teacher of the second groups is ill.
		const group = /обе группы|гр\./.test(`${what} ${rest.at(-1)}`) && `${name}, группа 2`;
		return [group || name, +slot, !what.startsWith('Урока нет') && what.split(',')[0], rest[0].split(' ')[0]];
	});
	return [...usual.filter(([name, slot]) => !changed.some(c => c[0] === name && c[1] === slot)), ...changed.filter(c => c[2])];
}

async function agreesAfterRandomChanges() {
	const [day, seed] = [20261204, +process.env.ZHURNAL_SEED || 5],
		usual = await byTeachers(day),
		sorted = lessons => lessons.map(l => l.join(' ')).sort(),
		sheet = await school.visit('secretary');
	let state = seed;
	const below = n => (state = (state * 48271) % 2147483647) % n;
	await record(away(SOKOLOVA, day), away(LUNINA, day));
	await school.go(deputy, `plan/school/${day}`);
	for (let step = 1; step <= 16; step++) {
		const buttons = deputy.locator('.cover :is(.offer, .n .link)'),
			button = buttons.nth(below(await buttons.count())),
			isUndo = (await button.textContent()) === 'Вернуть';
		if (isUndo) await school.sends(deputy, () => button.click());
		else await button.click();
		await inInk(deputy);
		assert.equal(await deputy.textContent('.messages [role=alert]'), '');
		await school.go(sheet, `plan/wall/${day}`);
		const held = await byTeachers(day),
			times = held.filter(l => l[3] !== 'Замену' && !l[0].includes('группа')).map(l => `${l[1]} ${l[3]}`);
		assert.deepEqual(sorted(byWall(usual, await bySlots(sheet))), sorted(held), `step ${step} of ZHURNAL_SEED=${seed}`);
		assert.equal(new Set(times).size, times.length, 'no way gives a teacher two classes at once');
	}
	await sheet.context().close();
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		['two ill teachers with seven lessons are settled and printed, by the help', settlesTheMorning],
		['the day is one read, and the weeks of a teacher, a room and a class show its changes', showsEachView],
		['pencil leaves no trace, a swap is undone as a whole, and leaving records', rubsOutAndUndoes],
		['one teacher takes the lessons of several days, and an absence is shortened and taken back', givesAllToOne],
		['a substitution of several lessons is undone only at the second press', asksBeforeAWideUndo],
		['paper names no child, nobody who is away and no reason', namesNoChild],
		['a lesson gets another time and room for every week', changesEveryWeek],
		['the secretary sees what is missing, and sends nobody', secretarySendsNobody],
		['after random changes and undoing, the sheet agrees with the weeks of the teachers', agreesAfterRandomChanges],
		['a refused change stops the sheet, and is kept after leaving the screen', losesNoRefusal, 'an entry is refused']
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
