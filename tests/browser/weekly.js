// node weekly.js OUTPUT: a weekly lesson gets its room and another subject. It is Monday, 16 November 2026. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {open, run, hold, settled} = require('./lib.js');
const {look, texts} = require('./talk_lib.js');
const {cellOf, inMenu} = require('./timetable_lib.js');

// 5А has mathematics in room 12, on Monday at the first bell and on Wednesday at the second. English is in room 7, with 5Б.
const [CLASS, MATHEMATICS, MATHEMATICS_OF_5B, ENGLISH] = ['51', '511', '512', '513'];
const [TODAY, MONDAY, WEDNESDAY, THURSDAY, FRIDAY, JANUARY] = [20261116, 20261123, 20261125, 20261126, 20261127, 20270118];

(async () => {
	const school = await open(process.argv[2]);
	let head;
	async function setUp() {
		head = await school.visit('head');
	}
	async function setWeek(day, page, ...hours) {
		const {status, body} = await school.record(head, 'ROLE_HEAD', {day, timetableSet: {page, hours}});
		assert.equal(status, 200, body.message);
	}
	async function lessonsAt(day, slot) {
		const {lessons = []} = (await school.ask(head, 'GetTimetable', {classId: CLASS, fromDay: day, toDay: day})).body;
		return lessons.filter(l => l.slot === slot).map(l => [l.page.page, l.room]);
	}
	const room = () => head.getByLabel('Кабинет', {exact: true}),
		press = () => head.click('.popup .go'),
		submit = () => school.sends(head, press),
		openWeek = () => school.go(head, `plan/class/${CLASS}/${MONDAY}`);
	/** Gives the room that the form shows then. */
	async function choose(page) {
		await head.selectOption('.popup select', page);
		await settled(head);
		return room().inputValue();
	}
	const tests = [
		[
			'a new lesson is offered the room that its page has got last, and a typed room stays',
			async () => {
				await openWeek();
				await cellOf(head, FRIDAY, 1).click();
				assert.equal(await choose(ENGLISH), '7');
				assert.equal(await choose(MATHEMATICS), '12');
				await room().fill('14');
				assert.equal(await choose(ENGLISH), '14');
				await choose(MATHEMATICS);
				await submit();
				assert.deepEqual(await lessonsAt(FRIDAY, 1), [[MATHEMATICS, '14']]);
				await cellOf(head, THURSDAY, 1).click();
				assert.equal(await choose(MATHEMATICS), '14');
				await head.keyboard.press('Escape');
			}
		],
		[
			'a press before the room has come records it all the same',
			async () => {
				await openWeek();
				await cellOf(head, THURSDAY, 2).click();
				const reads = await hold(head, '**/GetTimetable');
				await head.selectOption('.popup select', ENGLISH);
				const slow = await reads.next();
				await reads.end();
				await school.sends(head, () => press().then(() => slow.continue()));
				assert.deepEqual(await lessonsAt(THURSDAY, 2), [[ENGLISH, '7']]);
			}
		],
		[
			'another subject takes a weekly lesson in one entry, until a later timetable has moved it',
			async () => {
				await setWeek(JANUARY, MATHEMATICS, {weekday: 1, slot: 3});
				await openWeek();
				await inMenu(head, cellOf(head, MONDAY, 1), 'Другой предмет');
				assert.deepEqual(await head.$$eval('.popup option', all => all.map(option => option.value)), ['', ENGLISH]);
				assert.equal(await choose(ENGLISH), '7');
				await look(head, 'other-subject');
				await submit();
				assert.match((await texts(head, '.said'))[0], /изменено с 23 ноября/);
				assert.match(await cellOf(head, MONDAY, 1).textContent(), /Английский/);
				assert.deepEqual(await lessonsAt(TODAY, 1), [[MATHEMATICS, '12']]);
				assert.deepEqual(await lessonsAt(MONDAY + 7, 1), [[ENGLISH, '7']]);
				assert.deepEqual(await lessonsAt(WEDNESDAY, 2), [[MATHEMATICS, '12']], 'its other lessons stay');
				assert.deepEqual([await lessonsAt(JANUARY, 1), (await lessonsAt(JANUARY + 1, 3))[0]], [[], [ENGLISH, '7']]);
			}
		],
		[
			'the first press warns of a clash, and a lesson of every second week stays one',
			async () => {
				await setWeek(MONDAY, MATHEMATICS_OF_5B, {weekday: 3, slot: 2, room: '7'});
				await setWeek(MONDAY, MATHEMATICS, {weekday: 3, slot: 2, week: 1});
				const day = (await lessonsAt(WEDNESDAY, 2)).length ? WEDNESDAY : 20261202;
				await school.go(head, `plan/class/${CLASS}/${day}`);
				await inMenu(head, cellOf(head, day, 2), 'Другой предмет');
				await choose(ENGLISH);
				await press();
				const warning = await head.textContent('.popup .bad:not(:empty)');
				assert.match(warning, /Кабинет.7.занят: 5Б/);
				assert.doesNotMatch(warning, /5А, Математика/, 'the lesson that goes is no clash');
				const taken = (await submit()).find(event => event.timetableSet.page === ENGLISH);
				assert.deepEqual(taken.timetableSet.hours.at(-1), {weekday: 3, slot: 2, room: '7', week: 1});
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
