// node ahead.js OUTPUT: which requests an own device makes ahead, and what it opens weeks later. The school is in test_ahead.py.
const assert = require('node:assert/strict');
const {open, needs, run, settled, PHONE} = require('./lib.js');
const {installHelpers} = require('./network.js');

const [UMAR, CLASSMATE, CLASS, LAPINA, OTHER, MOTHER] = ['101', '104', '71', '201', '203', '301'];
const [SPORT, ENGLISH, ALGEBRA, PHYSICS, READING] = ['511', '512', '514', '516', '517'];
const TODAY = 20261118,
	MINUTE_MS = 60000,
	DAY_MS = 864e5;
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const mainText = async p => plain(await p.innerText('main'));

/** In the page: a run, as if the last one were long ago. Gives whether it has come to its end. */
async function runAgain() {
	const [device, ahead] = await Promise.all(['device', 'ahead'].map(window.lib)),
		progress = async () => (await device.find('ahead'))[0].value;
	await device.keep('ahead', {...(await progress()), at: 0});
	await ahead.default(name => window.lib(`../screens/${name}`));
	return (await progress()).at > 0;
}
/** In the page: the names of the copies that the journal would now answer otherwise. */
async function wrongCopies() {
	const [api, vault, {school}, {today}] = await Promise.all(['api', 'vault', 'me', 'dates'].map(window.lib));
	// A run lets these grow old: sums of other periods, today's roll calls, and topics in the timetable of a class or of the past.
	function shown(method, request, {results = [], ...answer}) {
		const own = request.period || (!request.withHours && school.periods.find(p => p.firstDay === request.fromDay && p.lastDay === request.toDay)?.period),
			isPlain = method === 'GetTimetable' && !request.withGaps,
			unused = ['index', 'rollCalls', 'nextSchoolDay'];
		if (isPlain) unused.push('dueAtMs');
		if (isPlain && (request.classId || request.toDay < today())) unused.push('lesson', 'topic', 'planTopic', 'planNumber');
		answer.results = results.flatMap(r => (r.period === own ? r : r.finalMark || []));
		// A week that is cut from a longer answer has empty lists.
		return JSON.stringify(answer, (key, value) => (unused.includes(key) || value?.length === 0 ? undefined : value));
	}
	async function check(row) {
		const [, method, named, fromDay, toDay] = /^(?:days )?((?:Get|List)\w+)(\{.*\})(?:(\d+)-(\d+))?$/.exec(row.id) || [];
		// The badges are never drawn from their copies.
		if (!method || named.includes('unreadOnly')) return [];
		const request = {...JSON.parse(named), ...(fromDay && {fromDay: +fromDay, toDay: +toDay})},
			[{value}, {body}] = await Promise.all([vault.unseal(row), api.answerOf(method, request)]);
		return shown(method, request, value.answer || value) === shown(method, request, body) ? [] : [row.id];
	}
	const wrong = [];
	for (const row of await window.rows('pages')) wrong.push(...(await check(row)));
	return wrong;
}

(async () => {
	const school = await open(process.argv[2]),
		{go, ready} = school;
	let deputy, isaeva, other, lapina, mother;
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	async function isPrepared(p) {
		const isWhole = async () => (await window.lib('ahead')).fetched.person;
		for (let tries = 0; !(await p.evaluate(isWhole)); tries++) {
			assert.ok(tries < 900, 'waited in vain for the copies');
			await p.waitForTimeout(100);
		}
		await settled(p);
	}
	/** Signs in on an own device. p.reads gathers its reads of the journal, and p.awaited those in the foreground. */
	async function own(who, options) {
		const p = await school.windows.open(options);
		await p.addInitScript(() => {
			const {now} = Date,
				later = +localStorage.later || 0;
			Date.now = () => now() + later;
		});
		await p.addInitScript(installHelpers);
		p.reads = [];
		p.awaited = [];
		p.on('request', request => {
			const [, method] = /Service\/(Get\w+|List\w+|RunReport)$/.exec(request.url()) || [],
				{minIndex, ...asked} = (method && request.postDataJSON()) || {};
			// The browser's own check of the journal has its own times, and no device stores the list of sessions.
			if (minIndex === undefined || /GetProof|ListSessions/.test(method)) return;
			p.reads.push(`${method} ${JSON.stringify(asked)}`);
			if (!request.headers().background) p.awaited.push(method);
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
		p.reads.length = p.awaited.length = 0;
		await p.reload();
		await ready(p);
	}
	/** The reads of a start beyond those that every start makes, on a screen that reads nothing of the journal. */
	async function readsAhead(p, ms) {
		await restart(p, ms, 'account');
		await isPrepared(p);
		// The badges ask on each screen.
		assert.deepEqual(p.awaited.filter(read => !/^List(Messages|Absences)$/.test(read)), [], 'they say that nobody waits for them');
		return p.reads
			.filter(read => read !== 'ListMessages {"unreadOnly":true,"limit":100}')
			.map(read => read.replace(/ .*?("page":"(\d+)".*)?$/, (all, named, page) => (page ? ` ${page}` : '')))
			.sort();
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
				assert.deepEqual(await mother.evaluate(wrongCopies), [], 'weeks that were read together are stored one by one');
				// An open «Главная» would read anew after each entry.
				await go(mother, 'account');
				const absenceReported = {pupil: UMAR, fromDay: 20261119, toDay: 20261120, absenceReason: 'ABSENCE_REASON_ILLNESS'};
				await record(mother, 'GUARDIAN', {absenceReported});
				await record(mother, 'GUARDIAN', {messageSent: {staff: [LAPINA], textPart: 1}}, [{subject: MOTHER, text: 'Добрый день', basis: 'BASIS_LAW'}]);
				lapina = await own('lapina');
				assert.deepEqual(repeated(lapina), []);
				assert.equal(lapina.reads.length, 64, lapina.reads.join('\n'));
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
				// The mark's week and its quarter.
				assert.deepEqual(await readsAhead(mother, 16 * MINUTE_MS), ['GetAccess', 'GetDiary', 'GetDiary']);
			}
		],
		[
			'a busy portal ends a run, which says nothing of it and rests before it goes on',
			async () => {
				needs('later one request');
				await record(isaeva, 'SUBJECT_TEACHER', {homeworkSet: {lesson: `${ENGLISH}18`, text: 'Слова', dueDay: 20261123}});
				await mother.route('**/GetDiary', route => route.fulfill({status: 429, json: {code: 8, retryMs: 30000}}));
				mother.reads.length = 0;
				assert.deepEqual([await mother.evaluate(runAgain), await mother.evaluate(runAgain)], [false, false]);
				assert.deepEqual(mother.reads.map(read => read.split(' ')[0]), ['GetAccess', 'GetDiary']);
				assert.equal(await mother.evaluate(async () => (await window.lib('api')).link.state), '');
				await mother.unroute('**/GetDiary');
				await mother.evaluate(() => {
					const now = performance.now.bind(performance);
					performance.now = () => now() + 5 * 60000;
				});
				assert.equal(await mother.evaluate(runAgain), true);
				assert.deepEqual(await mother.evaluate(wrongCopies), []);
			},
			'requests fail'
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
				for (const [place, text] of [[`week/${UMAR}`, /Физика/], [`subjects/${UMAR}`, /III/], [`subjects/${UMAR}/${TODAY}`, /Английский/], [`missed/${UMAR}/${TODAY}`, /18 ноября пропущен 1 урок/], ['home', /Умар на завтра.*Амина на завтра/], ['messages', /Добрый день/]]) {
					await go(mother, place);
					assert.match(await mainText(mother), text);
				}
			},
			'requests fail'
		],
		[
			'after each kind of event that makes only some copies stale, all copies are what the journal answers',
			async () => {
				// Only timetables that a run renews count, so those of the first screen are deleted.
				const [teacher, parent] = [await own('lapina'), await own('mother', PHONE)],
					{facts} = (await school.ask(deputy, 'GetSchool', {})).body,
					{period} = facts.map(f => f.event.periodDefined).find(p => p?.firstDay === 20260901 && p.periodKind !== 'PERIOD_KIND_YEAR'),
					[page, lesson, work, remark, pupil] = [PHYSICS, '9100', '9101', '9102', UMAR],
					mark = {markKind: 'MARK_KIND_NUMBER', number: 4},
					days = {fromDay: 20261123, toDay: 20261124},
					absenceReason = 'ABSENCE_REASON_ILLNESS',
					taught = event => [teacher, 'SUBJECT_TEACHER', event];
				for (const p of [teacher, parent]) {
					await go(p, 'account');
					await p.evaluate(async () => (await window.lib('device')).drop(IDBKeyRange.bound('days ', 'days~')));
				}
				for (const [p, role, event] of [
					taught({planSet: {page, topics: [{number: 1, topic: 'Дроби', hours: 9}]}}),
					taught({lessonHeld: {lesson, page, slot: 3, topic: 'Дроби'}}),
					taught({attendanceTaken: {lesson, exceptions: [{pupil, code: 'ATTENDANCE_CODE_ABSENT'}]}}),
					taught({homeworkSet: {lesson, text: '№ 7', dueDay: 20261126}}),
					taught({workSet: {work, lesson, workKind: 'WORK_KIND_DICTATION', marks: 1}}),
					taught({markSet: {pupil: CLASSMATE, work, slot: 1, mark}}),
					taught({commentAdded: {pupil, lesson, textPart: 1}}),
					[deputy, 'DEPUTY', {day: 20261119, lessonCancelled: {page, slot: 5}}],
					[deputy, 'DEPUTY', {substitutionSet: {absent: LAPINA, substitute: OTHER, ...days}}],
					[teacher, 'CLASS_TEACHER', {absenceExcused: {pupil, fromDay: TODAY, toDay: 20261120, absenceReason}}],
					[parent, 'GUARDIAN', {absenceReported: {pupil, ...days, absenceReason}}],
					[teacher, 'CLASS_TEACHER', {messageSent: {classId: CLASS, textPart: 1}}],
					[parent, 'GUARDIAN', {day: 20261113, diaryAcknowledged: {pupil}}],
					[deputy, 'DEPUTY', {inspectionRecorded: {pages: [page], remarks: [{remark, page, dueDay: 20261125, textPart: 1}]}}],
					[deputy, 'DEPUTY', {unlockGranted: {page, period, toDay: 20261119, reasonPart: 1}}],
					taught({finalMarkSet: {pupil, page, period, mark, reasonPart: 1}})
				]) {
					const subject = event.commentAdded || event.finalMarkSet ? pupil : await school.person(p),
						texts = /Part"/.test(JSON.stringify(event)) ? [{subject, text: 'Текст', basis: 'BASIS_LAW'}] : [];
					await record(p, role, event, texts);
					for (const device of [teacher, parent]) {
						await device.evaluate(runAgain);
						assert.deepEqual(await device.evaluate(wrongCopies), [], JSON.stringify(event));
					}
				}
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
