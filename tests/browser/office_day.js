// node office_day.js OUTPUT: a pupil's page, «Люди», «Журналы», «Школа» and «Сегодня», in the school of test_office_day.py.
// PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {byHelp} = require('./by_help.js');
const {alter, checkScreen, needs, open, run, settled, PHONE} = require('./lib.js');
const {choosePage, fillDays, find, pageCell, setDays, signAll, signPage, takeDaysBack} = require('./office_lib.js');
const {plain, texts} = require('./talk_lib.js');

const [TUESDAY, WEDNESDAY, TODAY, FRIDAY, MONDAY] = [20261117, 20261118, 20261119, 20261120, 20261123];
const [TIMUR, MOTHER, CLASS, MATHEMATICS] = ['3001', '4001', '72', '503'];
const PHONE_NUMBER = '+7 900 555-14-27';
let school, deputy, teacher, isFilled;

const textOf = async (p, selector = 'main') => plain(await p.innerText(selector));
async function record(p, role, event, said = [], subject = MOTHER) {
	const personal = said.map(text => ({subject, basis: 'BASIS_LAW', text})),
		{status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
	assert.equal(status, 200, body.message);
}
async function look(p, name) {
	await settled(p);
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
	await checkScreen(p, name);
}
/** The calls and reports that the deputy's window asks for meanwhile. */
async function readsDuring(act) {
	const reads = [],
		note = r => /Service\//.test(r.url()) && reads.push(r.postDataJSON()?.name || r.url().replace(/.*\//, ''));
	await settled(deputy);
	deputy.on('request', note);
	await act();
	await settled(deputy);
	deputy.off('request', note);
	return reads.filter(name => !/GetAccess|ListMessages|WatchChanges/.test(name));
}
const readsOf = place => readsDuring(() => school.go(deputy, place));
const lessonsOn = async (classId, day) =>
	(await school.ask(deputy, 'GetTimetable', {classId, fromDay: day, toDay: day})).body.lessons || [];

async function setUp() {
	[deputy, teacher] = [await school.visit('deputy'), await school.visit('teacher')];
	if (isFilled) return;
	isFilled = true;
	const parts = {surnamePart: 1, givenNamePart: 2, patronymicPart: 3, phonePart: 4};
	await record(deputy, 'DEPUTY', {personRegistered: {person: MOTHER, ...parts}}, ['Орлова', 'Ольга', 'Игоревна', PHONE_NUMBER]);
	await record(deputy, 'DEPUTY', {guardianLinked: {guardian: MOTHER, pupil: TIMUR, guardianKind: 'GUARDIAN_KIND_PARENT'}});
	await record(deputy, 'DEPUTY', {day: TUESDAY, journalStarted: {}});
	for (const day of [TUESDAY, WEDNESDAY, TODAY]) {
		const lesson = String(day),
			exceptions = day > TUESDAY ? [{pupil: TIMUR, code: 'ATTENDANCE_CODE_ABSENT'}] : [];
		for (const event of [
			{lessonHeld: {lesson, page: MATHEMATICS, slot: 3, topic: 'Уравнения'}},
			{attendanceTaken: {lesson, exceptions}},
			...(day > TUESDAY ? [] : [{markSet: {lesson, pupil: TIMUR, mark: {markKind: 'MARK_KIND_NUMBER', number: 4}}}])
		])
			await record(teacher, 'SUBJECT_TEACHER', {day, ...event});
	}
}

async function answersTheTelephone() {
	const person = byHelp(deputy, 'head', 'people');
	assert.deepEqual(
		await texts(deputy, '.bar nav a'),
		'Сегодня Расписание Журналы Успеваемость Люди Сообщения Школа'.split(' ')
	);
	for (const [place, name] of Object.entries({plan: 'мельн', journals: 'Орлова', messages: 'мельников тимур'})) {
		await school.go(deputy, place);
		// Three actions, and nobody waits for the list.
		await deputy.getByRole('searchbox', {name: 'Найти по фамилии'}).click();
		await deputy.keyboard.type(name);
		await person.type('Enter');
		await person.sees('.by-subject', /Математика.*4,00.*4.*2.*Соколова/);
		await person.sees('.kin', /Орлова Ольга Игоревна.*\+7 900 555-14-27/);
	}
	assert.equal(await deputy.getAttribute('.kin .tel', 'href'), 'tel:+79005551427');
	assert.match(await textOf(deputy, '.title'), /7Б\. Классный руководитель Белова/);
	await deputy.click('.unfold >> text=Математика');
	await person.sees('.unfolded', /17 ноября.*4.*Ответ на уроке/);
	await look(deputy, '5-pupil');
	await deputy.fill('.search input', 'Ор');
	await person.sees('.search .menu', /Мельников Тимур.*7Б.*Орлова.*Сотрудники.*Орехова.*Родители.*Орлова/);
	await person.look('5-search');
	for (const key of ['ArrowDown', 'Enter']) await deputy.keyboard.press(key);
	await person.sees('h1', /Орехова/);
	// The pupil and his class teacher. His mother comes with him.
	assert.equal((await readsOf(`person/${TIMUR}`)).filter(name => name === 'GetPerson').length, 2);
}

async function showsARenamedSubjectOnce() {
	async function rename(from, to) {
		const {facts} = (await school.ask(deputy, 'GetSchool', {})).body,
			{ref, event} = facts.find(fact => fact.event.subjectDefined?.name === from);
		await record(deputy, 'DEPUTY', {day: event.day, replaces: ref, subjectDefined: {...event.subjectDefined, name: to}});
	}
	await rename('Математика', 'Алгебра и геометрия');
	await school.go(deputy, `person/${TIMUR}`);
	const names = await texts(deputy, '.by-subject .unfold');
	await rename('Алгебра и геометрия', 'Математика');
	assert.deepEqual(names.filter(name => /^Математика$|и геометрия/.test(name)), ['Алгебра и геометрия']);
}

async function recordsAReason() {
	const leader = await school.visit('leader', PHONE),
		secretary = await school.visit('secretary');
	await school.go(leader, 'class');
	assert.equal(await leader.locator(`.over a[href$="/${TIMUR}"]`).count(), 1);
	await leader.tap('.search');
	await leader.keyboard.type('орл');
	await leader.locator('.search a').first().tap();
	assert.match(await textOf(leader, '.ask-why'), /^Нет с 18 ноября, 2-й день\. Почему\?/);
	assert.match(await textOf(leader, '.kin'), /555-14-27/);
	assert.equal(await leader.locator('.moves button, .kin a[href*=person]').count(), 0);
	await look(leader, '5-pupil-phone');
	await school.go(deputy, `people/${TIMUR}`);
	await deputy.click('text=причина неизвестна');
	const [{absenceExcused: excused}] = await school.sends(deputy, () => deputy.click('text=Болеет'));
	assert.deepEqual([excused.fromDay, excused.toDay, excused.absenceReason], [WEDNESDAY, TODAY, 'ABSENCE_REASON_ILLNESS']);
	await find(secretary, 'Мельников');
	assert.match(await textOf(secretary), /555-14-27.*18–19 ноября болезнь/);
	assert.doesNotMatch(await textOf(secretary), /Средняя|4,00/);
	await look(secretary, '5-secretary');
	await school.go(teacher, 'today');
	assert.equal(await teacher.locator('.search').count(), 0);
	for (const p of [leader, secretary]) await p.context().close();
}

async function signsAndReopens() {
	const person = byHelp(deputy, 'head', 'journals');
	assert.deepEqual(await readsOf('journals'), ['journals']);
	await person.choose('Период', /^II\sчетверть/);
	await school.ready(deputy);
	await choosePage(deputy, '7Б, Русский язык');
	await person.sees('.lacks', /17 ноября.*урок не записан/);
	await look(deputy, '6-journals');
	await person.press('Замечание');
	await person.press('Отправить');
	await person.sees('.remarks', /Пробелов в журнале: \d+.*Ответа ждём/);
	await pageCell(deputy, '7Б, Русский язык').focus();
	await person.type('↓');
	await person.sees('.side h2', /^7Б, Математика/);
	await signPage(school, deputy, '7Б, Математика');
	await person.sees('.side', /Подписана сегодня.*Закриева/);
	await look(deputy, '6-reopen');
	await person.fill('Причина', 'Апелляция');
	await person.press('Открыть');
	await person.sees('.side', /Открыта до конца дня 20 ноября\. Апелляция/);
	assert.equal(await pageCell(deputy, '7Б, Математика').textContent(), 'отк');
	await school.reload(deputy);
	await person.sees('.side h2', /^7Б, Математика/);
	await deputy.click('.all-pages thead >> text=6Б');
	await signAll(school, deputy);
	await person.sees('.several', /Весь 6Б.*подписано 3 из 3/);
	await person.sees('.legend-of-pages', /подписаны: 3/);
	await pageCell(deputy, '7Б, Математика').focus();
	await person.type('Enter');
	await person.sees('.rule', /Только чтение/);
}

async function leavesARunningHalfYear() {
	const {year} = (await school.ask(deputy, 'GetPage', {page: MATHEMATICS})).body,
		half = {period: '7001', year, periodKind: 'PERIOD_KIND_HALF_YEAR', number: 1, firstDay: 20260901, lastDay: 20261230};
	// The school of this test has quarters for all grades, so the answer gives its ninth grade a half-year instead.
	await record(deputy, 'DEPUTY', {periodDefined: {...half, firstGrade: 9, lastGrade: 9}});
	const restore = await alter(deputy, 'GetSchool', answer => {
		for (const {event} of answer.facts)
			if (event.periodDefined?.periodKind === 'PERIOD_KIND_QUARTER')
				Object.assign(event.periodDefined, {firstGrade: 1, lastGrade: 8});
		return answer;
	});
	await school.go(deputy, 'start');
	await school.go(deputy, 'journals');
	await deputy.selectOption('[aria-label=Период]', {index: 0});
	await school.ready(deputy);
	assert.match(await textOf(deputy, '.title'), /I четверть, I полугодие/);
	await deputy.locator('.several-acts > button').last().click();
	const events = await school.sends(deputy, () => deputy.click('.several .go'));
	assert.ok(!events.some(e => e.pageSignedOff.period === half.period));
	// The journal lists the ninth grade's pages in both periods, as it does a group of the ninth and the tenth grade.
	await byHelp(deputy, 'journals').press('Программа');
	const names = await deputy.$$eval('article.form tbody tr', rows =>
		rows.map(({cells}) => `${cells[0].textContent}, ${cells[1].textContent}`)
	);
	assert.deepEqual(names, [...new Set(names)]);
	await restore();
}

async function showsTheProgramme() {
	const person = byHelp(deputy, 'head', 'journals');
	await school.go(deputy, 'journals');
	await person.choose('Период', /^II\sчетверть/);
	await school.ready(deputy);
	await person.press('Программа');
	assert.deepEqual(await Promise.all(['Математика', 'Биология'].map(name => pageCell(deputy, `7Б, ${name}`).textContent())), [
		'3',
		'−2'
	]);
	await choosePage(deputy, '7Б, Биология');
	await person.sees('.side', /По плану.*2.*Проведено.*0.*Отставание.*2.*17 ноября.*не записан.*18 ноября/);
	await look(deputy, '6-programme');
	await person.choose('Учитель', 'Власова');
	await deputy.emulateMedia({media: 'print'});
	assert.match(
		await textOf(deputy),
		/Выполнение программы.* 7Б Биология Власова Н\. П\. 2 0 2 8А Биология Власова Н\. П\. 2 0 2 Всего 4 0 4/
	);
	await deputy.emulateMedia({media: 'screen'});
}

async function setsSpecialDays() {
	const person = byHelp(deputy, 'head', 'school'),
		pupil = await school.visit('pupil', PHONE),
		state = async (classId, day) => (await lessonsOn(classId, day)).map(l => (l.remote ? 'remote' : 'usual'))[0] || 'off';
	await school.go(deputy, 'start');
	for (const day of [/^19.ноября/, /^24.ноября/]) await deputy.getByRole('button', {name: day}).click();
	await fillDays(deputy, {kind: 'Уроки дистанционно', whose: '7 б', reason: 'Карантин <b>'});
	await look(deputy, '7-school');
	const reads = await readsDuring(async () => {
		await person.press('Записать');
		await person.sees('.special-list', /19–24 ноября.*дистанционно.*7Б.*Карантин <b>/);
	});
	assert.doesNotMatch(reads.join(), /ListPersons|GetRoster/);
	assert.deepEqual(
		[await state(CLASS, FRIDAY), await state(CLASS, 20261121), await state(51, FRIDAY)],
		['remote', 'off', 'usual']
	);
	await school.go(pupil, `week/${TIMUR}/${FRIDAY}`);
	assert.match(await textOf(pupil, `#d${FRIDAY}`), /Уроки дистанционно\. Карантин <b>.*Русский язык дистанционно/);
	await look(pupil, '7-diary');
	await school.go(teacher, `page/${MATHEMATICS}/${TODAY}`);
	assert.ok((await teacher.locator('th.day .remote').count()) >= 2);
	await look(teacher, '7-page');

	// What is said later of the whole school does not give lessons to a class that has none.
	await setDays(school, deputy, {kind: 'Уроков нет', from: '23.11.2026', whose: '5', reason: 'Мороз'});
	await setDays(school, deputy, {kind: 'Уроки дистанционно', from: '23.11.2026'});
	assert.deepEqual([await state(51, MONDAY), await state(62, MONDAY)], ['off', 'remote']);
	await setDays(school, deputy, {kind: 'Обычные уроки', from: '23.11.2026', whose: '6Б'});
	assert.deepEqual([await state(62, MONDAY), await state(81, MONDAY)], ['usual', 'remote']);
	// Taking distance days back does not give lessons on a day off of the whole school.
	await setDays(school, deputy, {kind: 'Уроков нет', from: '24.11.2026', reason: 'Выборы'});
	await takeDaysBack(school, deputy, 'Карантин');
	// The same holds for a part of the classes, and for the whole school.
	await setDays(school, deputy, {kind: 'Уроков нет', from: '02.12.2026'});
	const week = {from: '01.12.2026', to: '03.12.2026'},
		states = classId => Promise.all([20261201, 20261202, 20261203].map(day => state(classId, day)));
	await setDays(school, deputy, {kind: 'Уроки дистанционно', ...week});
	await setDays(school, deputy, {kind: 'Обычные уроки', ...week, whose: '5А'});
	assert.deepEqual([await states(51), await states(62)].map(String), ['usual,off,usual', 'remote,off,remote']);
	await setDays(school, deputy, {kind: 'Обычные уроки', ...week});
	assert.deepEqual(await states(62), ['usual', 'off', 'usual']);
	assert.deepEqual([await state(CLASS, FRIDAY), await state(CLASS, 20261124)], ['usual', 'off']);
	await school.go(pupil, `week/${TIMUR}/20261124`);
	await school.reload(pupil);
	assert.match(await textOf(pupil, '#d20261124'), /Уроков нет\. Выборы/);
	// The first screen would pass over a day without lessons in silence.
	await setDays(school, deputy, {kind: 'Уроков нет', from: '20.11.2026', whose: '7Б', reason: 'Нет отопления'});
	await school.go(pupil, 'home');
	await school.reload(pupil);
	assert.match(await textOf(pupil), /20 ноября.*Уроков нет\. Нет отопления.*Уроки дистанционно.*Дальше.*Уроков нет.*Выборы/);
	await look(pupil, '7-home');
	await pupil.context().close();
}

async function hasOneAmberArea() {
	needs('pages are signed');
	await deputy.route('**/api/school', route => route.fulfill({json: {needsAttention: true}}));
	await record(deputy, 'DEPUTY', {day: FRIDAY, staffAway: {person: '205', fromDay: FRIDAY, toDay: FRIDAY}});
	const [{remark}] = (await school.ask(deputy, 'GetControl', {page: '512'})).body.pages[0].remarks,
		leader = await school.visit('leader');
	await record(leader, 'SUBJECT_TEACHER', {remarkAnswered: {remark, textPart: 1}}, ['Записала'], '206');
	await leader.context().close();
	const overdue = ['51', '62'].map(classId => ({
			classId,
			className: classId,
			pupilName: 'Дадаев Умар',
			fromDay: TODAY,
			toDay: TODAY,
			overdue: true
		})),
		restore = await alter(deputy, 'ListAbsences', () => ({reports: overdue}));
	await school.go(deputy, 'control');
	await deputy.waitForSelector('.folded >> text=Показать');
	await settled(deputy);
	assert.match(
		await textOf(deputy, '.for-you'),
		/^Ждёт вас Серверам.* 20 ноября без учителя 1 урок\. Нет: Власова.* Ещё \d дела Показать$/
	);
	assert.equal(await deputy.isVisible('.attention'), false);
	assert.doesNotMatch(await textOf(deputy), /арантин/);
	await look(deputy, '7-today');
	await deputy.click('.folded button');
	await deputy.click('text=К замечанию');
	assert.match(await textOf(deputy, '.remarks'), /Записала/);
	await school.sends(deputy, () => deputy.click('.remarks >> text=Снять'));
	await restore();
	await deputy.unroute('**/api/school');
}

async function saysWhatWasNotRead() {
	const head = await school.visit('head'),
		lists = /\/(ListRequests|ListAbsences)$/,
		unread = head.locator('.for-you li', {hasText: /удалось.прочитать/});
	await school.go(head, 'people');
	await head.route(lists, route => route.fulfill({contentType: 'application/json', body: '{"cut off'}));
	await school.go(head, 'control');
	await settled(head);
	assert.equal(await unread.count(), 1);
	assert.match(await textOf(head, '.for-you'), /^Ждёт вас Не все дела удалось прочитать/);
	await head.unroute(lists);
	await byHelp(head, 'head').press('Попробовать снова');
	await unread.waitFor({state: 'detached'});
	await school.ready(head);
	await settled(head);
	assert.equal(await unread.count(), 0);
}

async function keepsOldAddresses() {
	for (const [old, title] of Object.entries({
		signoff: 'Журналы',
		[`people/${MOTHER}`]: 'Орлова',
		'start/working': 'Календарь',
		'report/closing': 'Что осталось закрыть',
		genuine: 'Подлинность'
	})) {
		await school.go(deputy, old);
		assert.ok(plain(await deputy.textContent('main')).includes(title), old);
	}
	await school.go(deputy, 'results');
	await byHelp(deputy, 'reports').press('Отчёты');
	const listed = await texts(deputy, '[aria-label=Отчёт] option');
	assert.deepEqual(
		listed,
		[...listed].sort((a, b) => a.localeCompare(b, 'ru'))
	);
	assert.match(listed.join(), /Выполнение программы/);
	assert.doesNotMatch(listed.join(), /Успеваемость|Что осталось|выбывшие/);
}

async function asksForNoSingleClass() {
	const places = [
			'control',
			'plan',
			'journals',
			'results',
			'people',
			'messages',
			'start',
			'teaching',
			'groups',
			'staff',
			'year'
		],
		counts = async () => {
			const all = {};
			for (const place of places) all[place] = (await readsOf(place)).length;
			return all;
		},
		before = await counts(),
		{year} = (await school.ask(deputy, 'GetPage', {page: MATHEMATICS})).body;
	for (const letter of 'ВГД')
		await record(deputy, 'DEPUTY', {classFormed: {classId: 900 + letter.charCodeAt(0), year, grade: 9, letter}});
	await school.reload(deputy);
	assert.deepEqual(await counts(), before);
}

async function movesNine() {
	const person = byHelp(deputy, 'head', 'people'),
		sizeOf = async classId => (await school.ask(deputy, 'ListPersons', {classId, role: 'ROLE_PUPIL'})).body.persons?.length;
	let actions = 0;
	const counted = step => (actions++, step);
	await school.go(deputy, 'control');
	await counted(person.press('Люди'));
	await counted(person.pick('.class-list a', '7Б'));
	for (let i = 0; i < 9; i++) await counted(deputy.locator('.ticks tbody input').nth(i).check());
	await person.sees('aside', /Выбрано 9.*сейчас 2, станет 11.*Группа/);
	await look(deputy, '5-people');
	await counted(person.fill('Приказ', '№ 141'));
	const events = await school.sends(deputy, () => counted(person.press('Перевести …')));
	console.log(`     nine pupils are moved, each into a group: ${actions} actions`);
	assert.ok(actions <= 15);
	const joined = events.flatMap(e => e.groupJoined?.group || []);
	assert.deepEqual([events.length, joined.filter(group => group === joined[0]).length], [18, 5]);
	assert.deepEqual([await sizeOf(71), await sizeOf(CLASS)], [11, 4]);

	await deputy.getByLabel('Весь класс').check();
	await deputy.getByLabel('В новый класс').check();
	await person.fill('Приказ', '№ 142');
	await deputy.locator('.ticks tbody input').first().uncheck();
	const [{classFormed}] = await school.sends(deputy, () => deputy.click('aside .go'));
	assert.deepEqual([classFormed.letter, await sizeOf(classFormed.classId), await sizeOf(CLASS)], ['В', 3, 1]);

	// Yesterday these pupils were in 7Б.
	await person.pick('.class-list a', '7В');
	await deputy.getByLabel('Весь класс').check();
	await deputy.click('.tabs >> text=Отчислить');
	await person.fill('Приказ', '№ 143');
	await deputy.fill('aside .dayfield', '18.11.2026');
	await deputy.click('aside .go');
	await person.sees('aside [role=alert]', /18 ноября в 7В не числятся: Лебедев/);
	await deputy.fill('aside .dayfield', '19.11.2026');
	assert.equal((await school.sends(deputy, () => deputy.click('aside .go'))).filter(e => e.pupilLeft).length, 3);
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		["from any screen a pupil's marks and his mother's number take three actions, by the help", answersTheTelephone],
		["a pupil's page shows a subject once that was renamed while the tab was open", showsARenamedSubjectOnce],
		['the class teacher is asked for a reason, the deputy records it, and the secretary sees no marks', recordsAReason],
		['pages are signed and reopened in one table, which is one read', signsAndReopens],
		['the programme has the hours of each page, also on paper', showsTheProgramme],
		['distance days show in the diary and on the page, and no later word gives lessons by mistake', setsSpecialDays],
		['«Сегодня» has one amber area with three lines, the nearest first', hasOneAmberArea],
		['«Ждёт вас» says once that some tasks could not be read, and reads them again', saysWhatWasNotRead],
		['earlier addresses lead to the new places, and the list of reports repeats no screen', keepsOldAddresses],
		['no screen asks more after more classes were formed', asksForNoSingleClass],
		['nine pupils move in one entry, by the help', movesNine],
		['signing a quarter leaves the half-year beside it open, and the programme counts a page of both once', leavesARunningHalfYear]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
