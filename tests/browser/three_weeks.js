// node three_weeks.js OUTPUT: 21 days without a line. A teacher sets marks at school and homework at home, and a colleague
// substitutes once. test_three_weeks.py describes the school.
const assert = require('node:assert/strict');
const {mkdtempSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {moveSchoolTo} = require('./later_days.js');
const {needs, open, run, settled} = require('./lib.js');
const {count, installHelpers, isPrepared, says, startBrowser, startNetwork, stored} = require('./network.js');
const {bounded} = require('./windows.js');

const DAY_MS = 864e5;
// Monday, 15:00 of the school. On the other days it is an hour earlier.
const LAST_CONTACT = Date.parse('2026-10-12T12:00Z');
const DAYS = 21;
// What happens on which of these days.
const CLOCK_BEHIND = 1,
	SUBSTITUTION = 3,
	MOMENT = 9,
	QUARTER_ENDS = 11,
	CLOCK_AHEAD = 15;
const PAGES = [
	{page: '511', slot: 1, firstPupil: 101},
	{page: '512', slot: 2, firstPupil: 111}
];
// By row. Each pupil always gets the same mark, so that the quarter's mark needs no reason.
const MARKS = [5, 4, 3, 4];

const timeOf = n => LAST_CONTACT + n * DAY_MS - (n ? 3600000 : 0);
const dayOf = n => +new Date(timeOf(n)).toISOString().slice(0, 10).replaceAll('-', '');
const schoolDays = Array.from({length: DAYS}, (x, i) => i + 1).filter(n => n % 7 < 5);
/** What is written about the lesson of this page on the n-th day. */
function lessonOf(of, n) {
	const row = k => (n + of.slot + k) % MARKS.length;
	return {...of, day: dayOf(n), absent: row(0), marked: [row(1), row(2)], topic: `Тема ${of.slot}.${n}`, homework: `Упр. ${of.slot}.${n}`};
}

(async () => {
	const school = await open(process.argv[2]),
		{ready} = school,
		devices = [];
	// The ids of the entries that the journal has recorded.
	const recorded = new Set(),
		note = answer => answer.ok() && answer.url().endsWith('/Append') && recorded.add(answer.request().postDataJSON().draft.entryId);

	let atSchool, atHome, ofSubstitute;

	/** An own device with a line of its own, as it is after the last contact. */
	async function ownDevice(who) {
		const device = {who, network: await startNetwork(school.address), profile: mkdtempSync(join(tmpdir(), 'profile-')), p: null};
		devices.push(device);
		const p = await switchOn(device, 0);
		await p.check('.own input');
		await school.signIn(p, who);
		await isPrepared(p);
		await settled(p);
		device.network.turn('cut');
		return device;
	}
	/** Starts the app with a clock that shows the n-th day. */
	async function switchOn(device, n) {
		if (!device.p) {
			device.p = await startBrowser(device.profile, school.windows.errors);
			device.p.context().on('response', note);
			await device.p.context().addInitScript(installHelpers);
			await device.p.context().addInitScript(() => {
				const {now} = Date;
				Date.now = () => now() + window.aheadMs;
			});
		}
		await device.p.context().addInitScript(ms => (window.aheadMs = ms), timeOf(n) - Date.now());
		await device.p.goto('about:blank');
		await device.p.goto(device.network.address);
		return device.p;
	}
	async function switchOff(device) {
		await device.p?.context().close();
		device.p = null;
	}
	async function go(p, {page, day, slot}) {
		await p.evaluate(hash => location.assign(hash), `#/page/${page}/${day}/${slot}`);
		await ready(p);
	}
	async function type(p, row, ...keys) {
		for (const key of ['Home', ...Array(row).fill('ArrowDown'), ...keys]) await p.keyboard.press(key);
	}
	/** Makes three entries. */
	async function teach(p, lesson) {
		await go(p, lesson);
		await type(p, lesson.absent, 'y');
		for (const row of lesson.marked) await type(p, row, String(MARKS[row]), 'Enter');
		await p.click('text=Остальные на месте');
		await stored(p);
	}
	/** Makes one entry. */
	async function setHomework(p, lesson, isRollTaken) {
		await go(p, lesson);
		await p.fill('.topic', lesson.topic);
		await p.fill('.hw', lesson.homework);
		await p.click('text=Записать урок');
		if (!isRollTaken) await p.click('text=Отмечу позже');
		await stored(p);
	}
	async function endQuarter(p, lesson) {
		await go(p, lesson);
		await type(p, 0, 'ArrowRight', 'ArrowRight');
		for (const [row, mark] of MARKS.entries()) await type(p, row, String(mark), 'Enter');
		await stored(p);
	}
	async function signInAgain({p, who, network}) {
		network.turn('up');
		await p.evaluate(() => dispatchEvent(new Event('online')));
		await says(p, /Войдите снова/);
		await p.click('.old >> text="Войти"');
		await school.signIn(p, who);
	}

	async function lockByClock(device, n, title) {
		const p = await switchOn(device, n);
		await p.waitForSelector(`h1 >> text=${title}`);
		assert.equal(await p.locator('main li').count(), (await count(p, 'entries')) ? PAGES.length : 0, 'it names what waits');
	}
	/** The session has run out. She signs in, two entries pass, and the line breaks before the answer to the third. */
	async function haveMoment(device) {
		const {network, p} = device;
		let entries = 0;
		await moveSchoolTo(timeOf(MOMENT), school.address);
		const isOver = new Promise(done => {
			network.instead = (request, answer) => {
				if (!request.url.endsWith('/Append')) return;
				const {writeHead} = answer;
				answer.writeHead = (status, headers) => {
					if (status === 200 && ++entries === 3) done(network.turn('cut'));
					return writeHead.call(answer, status, headers);
				};
			};
		});
		await signInAgain(device);
		await bounded(isOver, 'three entries');
		network.instead = null;
		await says(p, /^Нет связи со школой\. Ждут/);
	}
	async function liveDay(n) {
		const lessons = PAGES.map(of => lessonOf(of, n)),
			given = n === SUBSTITUTION && lessons.shift();
		if (n === CLOCK_BEHIND) await lockByClock(atSchool, n - 3, 'Проверьте дату');
		if (n === CLOCK_AHEAD) await lockByClock(atHome, n + 365, 'Страницы закрыты');
		for (const device of [atSchool, atHome, ...(given ? [ofSubstitute] : [])]) await ready(await switchOn(device, n));
		// On the last day she works in a second tab, and closes it.
		const tab = n === DAYS ? await atSchool.p.context().newPage() : atSchool.p;
		if (n === DAYS) await tab.goto(atSchool.network.address).then(() => ready(tab));
		for (const lesson of lessons) await teach(tab, lesson);
		if (n === DAYS) await tab.close();
		for (const lesson of lessons) await setHomework(atHome.p, lesson, false);
		if (n === QUARTER_ENDS) for (const lesson of lessons) await endQuarter(atSchool.p, lesson);
		if (n === MOMENT) await haveMoment(atSchool);
		if (given) {
			await teach(ofSubstitute.p, given);
			await setHomework(ofSubstitute.p, given, true);
			await switchOff(ofSubstitute);
		}
		if (n % 7 === 4) await Promise.all([atSchool, atHome].map(switchOff));
	}

	/** The journal has exactly what was written on this page. */
	async function compare(deputy, of) {
		const {body} = await school.ask(deputy, 'GetPage', {page: of.page, fromDay: dayOf(1), toDay: dayOf(DAYS)}),
			pupil = row => String(of.firstPupil + row);
		assert.deepEqual(
			body.lessons.map(l => [
				l.day,
				l.topic,
				l.homework?.map(x => x.text),
				l.attendance?.map(x => x.pupil),
				l.marks?.map(x => [x.pupil, x.mark.number, x.corrections || 0]).sort()
			]),
			schoolDays
				.map(n => lessonOf(of, n))
				.map(l => [l.day, l.topic, [l.homework], [pupil(l.absent)], l.marked.map(row => [pupil(row), MARKS[row], 0]).sort()])
		);
		assert.deepEqual(
			body.results.filter(x => x.finalMark).map(x => [x.pupil, x.period, x.finalMark.number]).sort(),
			MARKS.map((mark, row) => [pupil(row), '20261', mark])
		);
	}
	/** What is shown as late: cells of the teacher's pages, and entries in the report. */
	async function late(deputy, teacher) {
		let cells = 0;
		await school.catchUp(teacher);
		for (const of of PAGES)
			for (const n of [1, DAYS]) {
				await go(teacher, lessonOf(of, n));
				await settled(teacher);
				cells += await teacher.locator('td.late').count();
			}
		const span = [1, DAYS].map((n, i) => ({name: i ? 'to' : 'from', value: String(dayOf(n))})),
			data = {actor: {role: 'ROLE_DEPUTY'}, name: 'timeliness', arguments: span},
			{columnNames, rows} = await (await deputy.request.post(`${school.address}api/ReportService/RunReport`, {data})).json();
		return {cells, events: rows.reduce((sum, row) => sum + +(row.values[columnNames.indexOf('late')].number || 0), 0)};
	}

	async function prepare() {
		// The offer of an extension counts from the school's first lesson.
		const [deputy, teacher] = [await school.visit('deputy'), await school.visit('teacher')],
			day = dayOf(SUBSTITUTION),
			substitutionSet = {absent: 201, substitute: 202, page: PAGES[0].page, fromDay: day, toDay: day},
			lessonHeld = {lesson: '7001', page: PAGES[0].page, slot: 1, topic: 'Повторение'};
		assert.equal((await school.record(deputy, 'ROLE_DEPUTY', {day: dayOf(0), substitutionSet})).status, 200);
		assert.equal((await school.record(teacher, 'ROLE_SUBJECT_TEACHER', {day: dayOf(0), lessonHeld})).status, 200);
		await Promise.all([deputy, teacher].map(p => p.context().close()));
		atSchool = await ownDevice('teacher');
		atHome = await ownDevice('teacher');
		ofSubstitute = await ownDevice('substitute');
		await switchOff(ofSubstitute);
	}
	async function liveWeek(week) {
		for (const n of schoolDays) if (Math.ceil(n / 7) === week) await liveDay(n);
	}
	async function lineReturns() {
		await ready(await switchOn(ofSubstitute, DAYS));
		const lessons = schoolDays.length * PAGES.length,
			entries = 4 * lessons + MARKS.length * PAGES.length,
			waiting = await Promise.all(devices.map(({p}) => count(p, 'entries')));
		// Two have arrived in the moment of network. The answer to the third was lost, so it still waits.
		assert.deepEqual(waiting, [entries - lessons - 3 - 2, lessons - 1, 4]);

		await moveSchoolTo(timeOf(DAYS), school.address);
		await Promise.all(devices.map(signInAgain));
		for (const {p} of [atSchool, atHome]) await says(p, /Всё записано$/);
		const {p: substitute} = ofSubstitute;
		await says(substitute, /^Не записан[^.]*$/);
		const sentAgain = await count(substitute, 'entries'),
			office = await school.visit('deputy'),
			before = await late(office, atHome.p);
		assert.ok(before.cells > 0 && before.events > 0, 'without the extension they are late');

		await school.go(office, 'control');
		await office.click('.for-you >> text=Продлить');
		await school.sends(office, () => office.click('.for-you >> text=Записать'));
		// Her lesson goes by itself when she next opens the app and touches it.
		await ready(await switchOn(ofSubstitute, DAYS));
		await substitute.keyboard.press('Shift');
		await says(substitute, /Всё записано$/);

		for (const of of PAGES) await compare(office, of);
		assert.deepEqual(await late(office, atHome.p), {cells: 0, events: 0});
		await school.go(office, 'control');
		await settled(office);
		assert.equal(await office.locator('.outage').count(), 0);
		for (const {p} of devices) assert.deepEqual([await count(p, 'entries'), await count(p, 'drafts')], [0, 0]);
		// An entry that joins a lesson may become two: its new facts, and its topic.
		console.log(
			`     ${DAYS} days, ${lessons} lessons, ${entries} entries written and ${recorded.size} recorded, ${lessons - 1} lessons ` +
				`joined from two devices, ${sentAgain} entries refused and sent again, ${before.events} events late before the extension`
		);
	}

	const steps = [
		['three devices have their last contact', prepare],
		['the first week has a clock that is behind, and a substitute', () => liveWeek(1)],
		['the second has a moment of network, and the end of the quarter', () => liveWeek(2)],
		['the third has a clock that is ahead, and a tab that is closed', () => liveWeek(3)],
		['nothing is lost or doubled, and after one extension nothing is late', lineReturns]
	];
	const afterTheLast = (step, i) => async () => {
			if (i > 0) needs(steps[i - 1][0]);
			await step();
		},
		isGood = await run(
			steps.map(([name, step], i) => [name, afterTheLast(step, i), 'requests fail']),
			school.windows
		);
	for (const device of devices) {
		await switchOff(device);
		device.network.close();
	}
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
