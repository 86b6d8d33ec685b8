// node ahead.js OUTPUT: which requests an own device makes ahead, and what it opens weeks later. The school is in test_ahead.py.
const assert = require('node:assert/strict');
const {open, needs, run, settled, PHONE} = require('./lib.js');

const [UMAR, CLASSMATE, CLASS, LAPINA, OTHER, MOTHER] = ['101', '104', '71', '201', '203', '301'];
const [SPORT, ENGLISH, ALGEBRA, READING] = ['511', '512', '514', '517'];
const TODAY = 20261118,
	MINUTE_MS = 60000,
	DAY_MS = 864e5;
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const mainText = async p => plain(await p.innerText('main'));

(async () => {
	const school = await open(process.argv[2]),
		{go, ready} = school;
	let deputy, isaeva, other, lapina, mother;
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	async function isPrepared(p) {
		const isWhole = async () => (await import(new URL('lib/ahead.js', document.querySelector('script[type=module]').src))).fetched.person;
		for (let tries = 0; !(await p.evaluate(isWhole)); tries++) {
			assert.ok(tries < 900, 'waited in vain for the copies');
			await p.waitForTimeout(100);
		}
		await settled(p);
	}
	/** Signs in on an own device. p.reads gathers its reads of the journal. */
	async function own(who, options) {
		const p = await school.windows.open(options);
		await p.addInitScript(() => {
			const {now} = Date,
				later = +localStorage.later || 0;
			Date.now = () => now() + later;
		});
		p.reads = [];
		p.on('request', request => {
			const [, method] = /Service\/(Get\w+|List\w+|RunReport)$/.exec(request.url()) || [],
				{minIndex, ...asked} = (method && request.postDataJSON()) || {};
			// The browser's own check of the journal has its own times, and no device stores the list of sessions.
			if (minIndex !== undefined && !/GetProof|ListSessions/.test(method)) p.reads.push(`${method} ${JSON.stringify(asked)}`);
		});
		await p.goto(school.address);
		await p.check('.own input');
		await school.signIn(p, who);
		await isPrepared(p);
		return p;
	}
	/** Starts the app anew at a screen, with the device's clock moved on. */
	async function restart(p, ms, place) {
		await p.evaluate(later => localStorage.setItem('later', +(localStorage.later || 0) + later), ms);
		await settled(p);
		await p.evaluate(hash => history.replaceState(null, '', hash), `#/${place}`);
		p.reads.length = 0;
		await p.reload();
		await ready(p);
	}
	/** The reads of a start beyond those that every start makes, on a screen that reads nothing of the journal. */
	async function readsAhead(p, ms) {
		await restart(p, ms, 'account');
		await isPrepared(p);
		const [person] = p.reads.filter(read => read.startsWith('GetPerson')),
			usual = ['GetAccess {}', 'GetSchool {}', person, 'ListMessages {"unreadOnly":true,"limit":100}'];
		for (const read of usual) p.reads.splice(p.reads.indexOf(read), 1);
		return p.reads.map(read => read.replace(/ .*?("page":"(\d+)".*)?$/, (all, named, page) => (page ? ` ${page}` : ''))).sort();
	}
	const repeated = p => p.reads.filter((read, i) => p.reads.indexOf(read) !== i);
	async function cut(p, days, place) {
		await p.route('**/api/**', route => route.abort());
		await restart(p, days * DAY_MS, place);
	}
	async function setUp() {
		[deputy, isaeva, other] = [await school.visit('deputy'), await school.visit('isaeva'), await school.visit('other')];
	}

	const tests = [
		[
			'a first start asks for nothing twice, and a reload asks for nothing ahead',
			async () => {
				const substitutionSet = {absent: OTHER, substitute: LAPINA, page: READING, fromDay: 20261202, toDay: 20261202};
				await record(deputy, 'DEPUTY', {substitutionSet});
				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
				await record(isaeva, 'SUBJECT_TEACHER', {attendanceTaken: {lesson: `${ENGLISH}18`, exceptions}});
				for (const day of [20261112, 20261116])
					await record(isaeva, 'SUBJECT_TEACHER', {day, lessonHeld: {lesson: String(day), page: ENGLISH, slot: 2, topic: 'Глаголы'}});
				mother = await own('mother', PHONE);
				assert.deepEqual(repeated(mother), []);
				// An open «Главная» would read anew after each entry.
				await go(mother, 'account');
				const absenceReported = {pupil: UMAR, fromDay: 20261119, toDay: 20261120, absenceReason: 'ABSENCE_REASON_ILLNESS'};
				await record(mother, 'GUARDIAN', {absenceReported});
				await record(mother, 'GUARDIAN', {messageSent: {staff: [LAPINA], textPart: 1}}, [{subject: MOTHER, text: 'Добрый день', basis: 'BASIS_LAW'}]);
				lapina = await own('lapina');
				assert.deepEqual(repeated(lapina), []);
				assert.equal(lapina.reads.length, 56, lapina.reads.join('\n'));
				assert.deepEqual(await readsAhead(mother, 0), []);
				// The badge of «Пропуски» asks on each screen.
				assert.deepEqual(await readsAhead(lapina, 0), ['ListAbsences']);
				school.windows.share();
			}
		],
		[
			'later one request asks what has changed, and only that is read',
			async () => {
				needs('a first start');
				await record(other, 'SUBJECT_TEACHER', {lessonHeld: {lesson: '9001', page: '518', slot: 1, topic: 'Другой класс'}});
				assert.deepEqual(await readsAhead(lapina, 16 * MINUTE_MS), ['GetAccess', 'ListAbsences']);
				const markSet = {pupil: UMAR, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 2}},
					mark = day => record(isaeva, 'SUBJECT_TEACHER', {day, markSet: {...markSet, lesson: String(day)}});
				await mark(20261112);
				assert.deepEqual(await readsAhead(lapina, 16 * MINUTE_MS), ['GetAccess', 'GetClass', `GetPage ${ENGLISH}`, 'ListAbsences', 'RunReport']);
				await readsAhead(mother, 16 * MINUTE_MS);
				await mark(20261116);
				// The mark's week and its quarter. The screens of a family read each child once.
				assert.deepEqual(await readsAhead(mother, 16 * MINUTE_MS), ['GetAccess', 'GetDiary', 'GetDiary', 'GetPerson', 'GetPerson', 'GetPerson']);
			}
		],
		[
			'on the 21st day and in the next quarter a class teacher opens her pages, a substitution, her class and her messages',
			async () => {
				needs('later one request');
				await record(other, 'SUBJECT_TEACHER', {day: 20261112, lessonHeld: {lesson: '9002', page: SPORT, slot: 1, topic: 'Бег'}});
				const exceptions = [{pupil: CLASSMATE, code: 'ATTENDANCE_CODE_ABSENT'}];
				await record(other, 'SUBJECT_TEACHER', {day: 20261112, attendanceTaken: {lesson: '9002', exceptions}});
				await readsAhead(lapina, 16 * MINUTE_MS);
				await cut(lapina, 20.5, 'today');
				assert.match(await mainText(lapina), /7–11 декабря.*Алгебра/);
				for (const place of [`${ALGEBRA}`, `${ALGEBRA}/${TODAY}`, `${ALGEBRA}/20260902`, `${READING}/20261202`]) {
					await go(lapina, `page/${place}`);
					assert.match(await mainText(lapina), /Мусаев/);
				}
				await go(lapina, 'class');
				assert.match(await mainText(lapina), /III четверть/);
				const {facts} = (await school.ask(deputy, 'GetSchool', {})).body;
				await go(lapina, `class/${CLASS}/${facts.map(f => f.event.periodDefined).find(p => p?.lastDay === 20261130).period}`);
				await lapina.waitForSelector('.chips:not(:has-text("…"))');
				await lapina.click('[aria-label*="Умар, Английский"]');
				assert.equal(plain(await lapina.innerText('.panel .marks')), '4 5 5 5 5 2 2');
				await go(lapina, 'absences');
				assert.match(await mainText(lapina), /Умар: болезнь.*Умар 18 ноября, 1 урок.*Пётр 12 ноября, 1 урок/);
				await lapina.click('text="Подтвердить"');
				await school.state(lapina, 'Ждёт 1 запись');
				await go(lapina, 'absences');
				assert.match(await mainText(lapina), /^(?!.*Подтвердить).*19–20 ноября Б – болезнь\. Ждёт отправки/);
				await go(lapina, 'messages');
				assert.match(await mainText(lapina), /Добрый день/);
			},
			'requests fail'
		],
		[
			'and a family opens its days, its marks and its messages',
			async () => {
				needs('later one request');
				await cut(mother, 20.5, `home/${UMAR}`);
				assert.match(await mainText(mother), /Сегодня, среда 9 декабря.*Алгебра/);
				for (const [place, text] of [[`week/${UMAR}`, /Физика/], [`subjects/${UMAR}`, /III/], [`subjects/${UMAR}/${TODAY}`, /Английский/], ['messages', /Добрый день/]]) {
					await go(mother, place);
					assert.match(await mainText(mother), text);
				}
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
