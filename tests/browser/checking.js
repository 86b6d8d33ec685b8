// node checking.js OUTPUT: «Сдать фото», and checking the photos. The school is in test_checking.py. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {randomBytes} = require('node:crypto');
const {familiesOf, hashOf, pdf, photo} = require('./checking_lib.js');
const {alter, bytes, elapse, flaws, hold, needs, open, run, settled, PHONE} = require('./lib.js');
const {cutOff, follow, plain, reconnect, shows, texts} = require('./talk_lib.js');

const [ALGEBRA, HISTORY, PHYSICS, READING] = ['514', '515', '516', '517'];
const [YESTERDAY, TODAY, TOMORROW] = [20261117, 20261118, 20261119];
const [UMAR, AMINA, LAPINA, OTHER] = ['101', '102', '201', '203'];
const PUPILS = [...Array.from({length: 24}, (_, n) => String(1001 + n)), UMAR];
const [AGEEV, BLINOV, VALIEV, GROMOV, DROZDOV, ERSHOV] = PUPILS;
const LAPTOP = {viewport: {width: 1366, height: 768}};
const TEACHER = 'ROLE_SUBJECT_TEACHER';
let school, families, teacher, head, algebra, history;
// The hashes of each pupil's photos for algebra.
const hashes = new Map();

const spaced = text => new RegExp(text.replaceAll(' ', '\\s'));
const sees = (p, selector, text) => shows(p, selector, spaced(text));
const press = (p, text) => p.locator('button:visible', {hasText: spaced(`^${text}`)}).click();
const chosen = async p => plain(await p.innerText('.viewer h2'));
const rowOf = (p, surname) => p.locator('.handed tr', {hasText: surname});
const signOf = async (p, surname) => plain(await rowOf(p, surname).locator('.sign').innerText());
const PENCIL_MS = 3000;
const recorded = p => elapse(p, PENCIL_MS).then(() => school.state(p, 'Всё записано'));
/** The events that this answer records when its pencil has dried. */
const answered = (p, act) => school.sends(p, () => act().then(() => elapse(p, PENCIL_MS)));
const openWorks = (p, {page, day, work}) => school.go(p, `page/${page}/${day}/photos/${work}`);
async function look(p, name) {
	for (const colorScheme of ['dark', 'light']) {
		await p.emulateMedia({colorScheme});
		assert.deepEqual(await flaws(p, 'wcag22aa'), [], `${name}, ${colorScheme}`);
	}
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
}
async function record(p, role, event) {
	const {status, body} = await school.record(p, role, event);
	assert.equal(status, 200, body.message);
}
async function read({page, day, work}, p = teacher) {
	const {lessons, workToHandIn} = (await school.ask(p, 'GetPage', {page, fromDay: day, toDay: day, handedInWork: work})).body;
	return {...lessons[0], of: pupil => workToHandIn.handedIn.find(one => one.pupil === pupil), workToHandIn};
}
/** A lesson whose homework wants photos, by the API. */
async function wantPhotos(p, page, day, slot) {
	const [lesson, work] = [`${page}1`, `${page}2`];
	for (const event of [
		{lessonHeld: {lesson, page, slot, topic: 'Тема'}},
		{workSet: {work, lesson, workKind: 'WORK_KIND_HOMEWORK', weight: 1, marks: 1}},
		{homeworkSet: {lesson, text: '§ 12, <b>вопросы</b>', dueDay: day + 1, work}}
	])
		await record(p, TEACHER, {day, ...event});
	return {page, day, work};
}
const handIn = async (pupil, work, who) => families.handIn(pupil, work, [await photo(head, randomBytes(4).toString('hex'))], who);

// ---- asking for photos ----

const PHYSICS_LESSON = {page: PHYSICS, day: TODAY};
async function openForm(p, page = PHYSICS, slot = 3) {
	await school.go(p, `page/${page}/${TODAY}/${slot}`);
	await p.keyboard.press('l');
}
async function save(p, {text, photos}) {
	if (text) await p.fill('.hw', text);
	if (photos !== undefined) await p.setChecked('.hand input', photos);
	await press(p, 'Записать урок');
}
async function edit(change, page, slot) {
	await openForm(teacher, page, slot);
	await school.sends(teacher, () => save(teacher, change));
}
const columnGoes = () => teacher.waitForSelector('.grid .photos', {state: 'detached'}).then(() => recorded(teacher));

async function setting() {
	const phone = await school.visit('lapina', PHONE);
	await school.go(phone, `page/${ALGEBRA}/${TODAY}/2`);
	await school.sends(phone, () => press(phone, 'Все на месте'));
	await press(phone, 'Тема и задание');
	await phone.fill('.topic', 'Линейные уравнения');
	await phone.fill('.hw', '№ 412, 415');
	await phone.check('.hand input');
	assert.deepEqual(await texts(phone, '.hand small'), ['До начала урока: чт 19 ноя, 10:05. В журнале появится столбец «д/з».']);
	await look(phone, '2-set');
	await school.reload(phone);
	await press(phone, 'Тема и задание');
	assert.ok(await phone.isChecked('.hand input'), 'the tick is part of the draft');
	const [{workSet}, {homeworkSet}] = (await school.sends(phone, () => press(phone, 'Записать урок'))).slice(-2);
	assert.deepEqual([workSet.workKind, workSet.work], ['WORK_KIND_HOMEWORK', homeworkSet.work]);
	algebra = {page: ALGEBRA, day: TODAY, work: workSet.work};
	await phone.context().close();

	await edit({text: '№ 412, 415. Сделать проверку'}, ALGEBRA, 2);
	await school.go(teacher, `page/${ALGEBRA}/${TOMORROW}/3`);
	await teacher.fill('.coming textarea', '№ 412, 415, с проверкой');
	await school.sends(teacher, () => press(teacher, 'Записать задание'));
	const {homework, works} = await read(algebra);
	assert.deepEqual([homework.map(x => [x.text, x.work]), works.length], [[['№ 412, 415, с проверкой', algebra.work]], 1]);

	await school.go(teacher, `page/${ALGEBRA}/${TODAY}/2`);
	assert.ok(!(await teacher.locator('[aria-label="Вид работы"] option').allTextContents()).some(kind => /Домашняя/.test(kind)));
	assert.equal(await teacher.locator('.checked').count(), 0, 'its checking is never declared finished');
	await school.cell(teacher, 'Агеев Иван').click();
	await teacher.keyboard.press('Delete');
	await sees(teacher, '.pop', 'сначала снимите');
}

async function belowTheLevel() {
	const p = await school.visit('lapina', LAPTOP);
	await alter(p, 'GetAccess', access => ({...access, level: 12}));
	await school.reload(p);
	await openForm(p);
	assert.deepEqual([await p.isVisible('.hw'), await p.isVisible('.hand')], [true, false]);
	await p.context().close();
}

async function twoDevices() {
	const away = await school.visit('lapina', LAPTOP),
		state = async () => {
			const {homework, works = []} = await read(PHYSICS_LESSON);
			assert.deepEqual(homework.flatMap(x => x.work || []), works.map(w => w.work));
			return [homework.map(x => x.text).join(), works.length];
		};
	/** The first device is without a network while the second one records. */
	async function both(first, second, chooses, ...lesson) {
		await openForm(away, ...lesson);
		await settled(away);
		await cutOff(away);
		await save(away, first);
		await school.state(away, 'Ждёт');
		await second();
		await reconnect(away, /Жд[ёу]т.\d|Записывается/);
		if (chooses) {
			await away.click('.state');
			await away.locator('dialog .option', {hasText: 'Это устройство'}).click();
			await away.click('dialog form .go');
		}
		await recorded(away);
		await away.evaluate(() => document.querySelector('dialog')?.close());
	}
	await record(teacher, TEACHER, {day: TODAY, lessonHeld: {lesson: '1', page: PHYSICS, slot: 3, topic: 'Сила'}});
	await record(teacher, TEACHER, {day: TODAY, attendanceTaken: {lesson: '1'}});
	await both({text: 'А', photos: true}, () => edit({text: 'А', photos: true}));
	assert.deepEqual(await state(), ['А', 1], 'both have ticked');
	await both({text: 'Б'}, () => edit({photos: false}).then(columnGoes), true);
	assert.deepEqual(await state(), ['Б', 0], 'an empty column goes with the tick');
	await both({text: 'В'}, () => edit({photos: true}), true);
	assert.deepEqual(await state(), ['В', 1], 'she has not seen the tick');
	await both({text: 'Г'}, () => edit({text: 'Д'}), true);
	assert.deepEqual(await state(), ['Г', 1]);

	await record(teacher, TEACHER, {day: TODAY, lessonHeld: {lesson: '2', page: ALGEBRA, slot: 5, topic: 'Тема'}});
	await record(teacher, TEACHER, {day: TODAY, attendanceTaken: {lesson: '2'}});
	async function forFriday() {
		await openForm(teacher, ALGEBRA, 5);
		await teacher.selectOption('.due-day', '20261120');
		await school.sends(teacher, () => save(teacher, {text: 'К пятнице', photos: true}));
	}
	await both({text: 'К четвергу', photos: true}, forFriday, false, ALGEBRA, 5);
	const {homework, works} = (await school.ask(teacher, 'GetPage', {page: ALGEBRA, fromDay: TODAY, toDay: TODAY})).body.lessons[1];
	assert.deepEqual([homework.map(x => x.work), works.length], [works.map(w => w.work), 2], 'each homework has its own column');
	await away.context().close();
}

async function unticking() {
	needs('two devices');
	const physics = {...PHYSICS_LESSON, work: (await read(PHYSICS_LESSON)).works[0].work};
	await handIn(AGEEV, physics);
	const looked = teacher.waitForResponse(r => r.request().postData()?.includes('handedInWork'));
	await openForm(teacher);
	await teacher.fill('.hw', 'Не задано');
	assert.match((await texts(teacher, 'form .warn:visible')).join(), /Сдать фото будет нельзя/);
	await school.sends(teacher, () => save(teacher, {text: 'Г', photos: false}));
	await looked;
	await settled(teacher);
	await follow(teacher, teacher.locator('.grid .photos'));
	await sees(teacher, '.checking nav', 'больше не просит фото');
	await teacher.waitForSelector('.leaf img');
	assert.deepEqual(await texts(teacher, '.digits button'), ['зач', 'незач']);
	assert.doesNotMatch(await teacher.innerText('.viewer footer'), /вернуть/i);
	await sees(teacher, '.notes', 'Вернуть работу нельзя');
	await teacher.keyboard.press('d');
	await sees(teacher, '.pop', 'Вернуть работу нельзя');
	await teacher.keyboard.press('5');
	await sees(teacher, '.pop', 'Ставят незач, зач');
	await teacher.keyboard.press('+');
	const [{markSet}] = await school.sends(teacher, () => teacher.keyboard.press('Enter'));
	assert.equal(markSet.mark.markKind, 'MARK_KIND_PASSED');
	await openForm(teacher);
	await teacher.check('.hand input');
	assert.doesNotMatch(await teacher.innerText('.hand'), /появится/);
	await school.sends(teacher, () => save(teacher, {}));
	const {homework, works} = await read(physics);
	assert.deepEqual([homework[0].work, works.length], [physics.work, 1], 'the column is used again');
}

// ---- checking ----

async function wholeClass() {
	needs('a tick');
	for (const pupil of PUPILS) {
		const files = [await photo(head, `№ 412, вариант ${pupil}`), await photo(head, `№ 415, вариант ${pupil}`)];
		hashes.set(pupil, files.map(file => hashOf(file)));
		await families.handIn(pupil, algebra, files);
	}
	const p = await school.visit('lapina', LAPTOP),
		fetched = [];
	await sees(p, '.to-check a', '7А Алгебра, к чт 19 ноя: 25 работ');
	assert.ok((await bytes(p)) <= 100000, `${await bytes(p)} bytes`);
	await look(p, '2-week');
	p.on('request', r => r.url().includes('/api/files/') && fetched.push(r.url().split('/').at(-2)));
	await p.evaluate(() => addEventListener('keydown', () => (window.presses = (window.presses || 0) + 1), true));
	const preloaded = p.waitForRequest(r => r.url().includes(hashes.get(BLINOV)[1]));
	await follow(p, p.locator('.to-check a'));
	await preloaded;
	const names = await texts(p, '.handed tbody th'),
		order = names.filter(name => name !== 'Соколов Пётр'),
		markOf = n => String(2 + (n % 4));
	await settled(p);
	assert.deepEqual(fetched.sort(), [...hashes.get(AGEEV), ...hashes.get(BLINOV)].sort(), 'only this work and the next');
	for (const [n, name] of order.entries()) {
		assert.equal(await chosen(p), name);
		await p.locator('.leaf img').nth(1).waitFor();
		if (n === 12) await look(p, '2-check');
		await p.keyboard.press(markOf(n));
	}
	await recorded(p);
	const presses = await p.evaluate(() => window.presses),
		{of} = await read(algebra),
		{pupils} = (await school.ask(p, 'GetPage', {page: ALGEBRA})).body;
	console.log(`     ${order.length} works took ${presses} key presses`);
	assert.ok(order.length === 25 && presses <= 30);
	assert.deepEqual(order.map(name => String(of(pupils.find(x => x.name === name).person).mark.number)), order.map((_, n) => markOf(n)));
	assert.deepEqual(await texts(p, '.handed tbody th'), names, 'rows never move');
	assert.equal(fetched.length, 50, 'each photo is opened once');
	await sees(p, '.checking nav', 'Сдали 25 из 26. Всё проверено');
	await school.go(p, 'today');
	await settled(p);
	assert.equal(await p.locator('.to-check').count(), 0);
	await p.context().close();
}

async function answers() {
	const p = teacher,
		keys = async (...list) => {
			for (const key of list) await p.keyboard.press(key);
		};
	history = await wantPhotos(p, HISTORY, YESTERDAY, 1);
	for (const pupil of [AGEEV, BLINOV, VALIEV, GROMOV]) await handIn(pupil, history);
	await openWorks(p, history);
	assert.deepEqual(await texts(p, '.checking .task'), ['§ 12, <b>вопросы</b>']);
	for (const [rest, sentence] of [[['/', '4'], 'одну отметку.*Агеев Иван: 5'], [['-'], 'с плюсом или минусом.*Агеев Иван: 5'], [['-', '-'], 'минусом.*Ставят 2']]) {
		await keys('5', ...rest);
		await sees(p, '.pop', sentence);
		assert.deepEqual([await chosen(p), await signOf(p, 'Блинов')], ['Блинов Иван', 'ждёт'], 'the next work is not answered unseen');
		await keys('Escape');
	}
	await keys('2');
	await school.state(p, 'Черновик');
	await keys('Escape');
	await recorded(p);
	assert.deepEqual([await chosen(p), await signOf(p, 'Агеев')], ['Агеев Иван', 'ждёт']);
	const appends = await hold(p, /Append/);
	await keys('r');
	await p.keyboard.type('Верно, 5 из 5');
	await keys('Enter', '4', 'Enter');
	const first = await appends.next();
	assert.deepEqual(first.request().postDataJSON().draft.events.map(e => e.markSet?.mark.number), [undefined, 4], 'the slip has left no trace');
	assert.equal(await rowOf(p, 'Агеев').locator('.pencil').count(), 1);
	await first.continue();
	await appends.end();
	await recorded(p);
	assert.deepEqual([await signOf(p, 'Агеев'), await chosen(p)], ['4', 'Блинов Иван'], 'Enter after a mark skips no work');
	await keys('Control+z');
	await sees(p, '.notes', 'Комментарий: Верно, 5 из 5');
	await keys('5', 'g', 'd', 'Enter');
	await sees(p, 'dialog', 'Напишите, что исправить');
	await press(p, 'Сделано не всё');
	await keys('Enter');
	await recorded(p);
	assert.deepEqual(await texts(p, '.handed .sign').then(all => all.slice(0, 5)), ['5', 'принято', 'вернули', 'ждёт', '']);
	const {of, marks} = await read(history);
	assert.deepEqual([marks[0].corrections, of(BLINOV).state, of(VALIEV).answer.text], [1, 'HANDED_IN_STATE_ACCEPTED', 'Сделано не всё.']);
	await rowOf(p, 'Блинов').click();
	await school.sends(p, () => keys('Delete'));
	assert.equal(await signOf(p, 'Блинов'), 'ждёт');
	await keys('Enter');
	assert.equal(await chosen(p), 'Громов Иван', 'the returned work is skipped');

	const shape = () => p.locator('.leaf').evaluate(leaf => [leaf.offsetWidth, leaf.offsetWidth > leaf.offsetHeight]);
	await p.waitForSelector('.leaf img');
	const [width] = await shape();
	await keys('Space');
	await press(p, 'Повернуть');
	assert.deepEqual(await shape().then(([wide, isLying]) => [wide > 1.9 * width, isLying]), [true, true]);
	await look(p, '2-turned');

	// The journal's own field must not try to correct an answer.
	await school.go(p, `page/${HISTORY}/${YESTERDAY}/1`);
	assert.equal(await p.getAttribute('.grid th.day.here', 'colspan'), '2', 'the lesson keeps its column for answers');
	await p.fill('.comment', 'Работал у доски');
	assert.equal((await school.sends(p, () => p.press('.comment', 'Enter')))[0].replaces, undefined);
}

async function news() {
	needs('a slip');
	const p = teacher;
	await openWorks(p, history);
	await p.keyboard.press('r');
	await p.keyboard.type('Начало');
	await handIn(VALIEV, history);
	await sees(p, '.handed tr', 'заново');
	await p.keyboard.type(' и конец');
	await handIn(BLINOV, history);
	await sees(p, '.notes', 'работу заменили, пока');
	assert.deepEqual([await chosen(p), await p.inputValue('.answer-bar input')], ['Блинов Иван', 'Начало и конец']);

	await press(p, '5');
	await handIn(BLINOV, history);
	await school.hears(p);
	await settled(p);
	await elapse(p, PENCIL_MS);
	await sees(p, '.notes', 'Блинов Иван: ответ не записан');
	await rowOf(p, 'Блинов').click();

	const appends = await hold(p, /Append/);
	await press(p, 'Принять');
	await elapse(p, PENCIL_MS);
	const late = await appends.next();
	await handIn(BLINOV, history);
	await late.continue();
	await appends.end();
	await school.state(p, 'Не записано');
	await rowOf(p, 'Блинов').click();
	await sees(p, '.notes', 'заменил фото');
	await look(p, '2-refused');
	await press(p, 'Понятно');
	assert.deepEqual([await signOf(p, 'Блинов'), await p.inputValue('.answer-bar input')], ['ждёт', 'Начало и конец']);
	await p.fill('.answer-bar input', '');

	// The same words return a work a second time, also from the queue.
	await rowOf(p, 'Валиев').click();
	await sees(p, '.notes', 'В прошлый раз: Сделано не всё');
	await settled(p);
	await cutOff(p);
	await press(p, 'Вернуть на');
	await press(p, 'Сделано не всё');
	await p.keyboard.press('Enter');
	await elapse(p, PENCIL_MS);
	await p.waitForSelector('.sign.waiting');
	await reconnect(p);
	assert.equal((await read(history)).of(VALIEV).state, 'HANDED_IN_STATE_RETURNED');

	await handIn(ERSHOV, history);
	await rowOf(p, 'Ершов').filter({hasText: 'ждёт'}).click();
	await p.fill('.answer-bar input', 'Не видно ответа');
	await families.handIn(ERSHOV, history, []);
	await sees(p, '.notes', 'работу забрали, пока');
	await rowOf(p, 'Агеев').click();
	await p.click('.loose button');
	assert.equal(await p.inputValue('.answer-bar input'), 'Не видно ответа');
	await press(p, 'Стереть черновик');
	await school.state(p, 'Всё записано');
}

async function overtaken() {
	const work = await wantPhotos(teacher, PHYSICS, YESTERDAY, 4),
		p = await school.visit('lapina', LAPTOP),
		stateOf = async pupil => (await read(work)).of(pupil).state.replace('HANDED_IN_STATE_', '');
	for (const pupil of [AGEEV, BLINOV, VALIEV, GROMOV]) await handIn(pupil, work);
	await openWorks(p, work);
	await settled(p);
	await cutOff(p);
	for (const key of ['+', '+', '+', 'g', 'Enter']) await p.keyboard.press(key);
	await school.state(p, 'Ждут');
	const commentAdded = {pupil: AGEEV, lesson: `${PHYSICS}1`, answers: (await read(work)).of(AGEEV).ref, again: true, textPart: 1},
		returned = await school.record(teacher, TEACHER, {day: YESTERDAY, commentAdded}, [{subject: AGEEV, basis: 'BASIS_LAW', text: 'Перепиши'}]);
	assert.equal(returned.status, 200, returned.body.message);
	await handIn(BLINOV, work);
	await record(teacher, TEACHER, {day: YESTERDAY, markSet: {pupil: GROMOV, work: work.work, slot: 1, mark: {markKind: 'MARK_KIND_PASSED'}}});
	await reconnect(p, /Жд[ёу]т.\d|Записывается/);
	assert.deepEqual(await Promise.all([AGEEV, BLINOV, VALIEV, GROMOV].map(stateOf)), ['RETURNED', 'WAITING', 'MARKED', 'MARKED']);
	for (const [surname, why] of [['Громов', 'работу оценили'], ['Блинов', 'фото заменили'], ['Агеев', 'вернули на доработку с другого устройства']]) {
		await rowOf(p, surname).click();
		await sees(p, '.notes .bad', why);
		if (surname !== 'Агеев') await press(p, 'Понятно');
	}
	await p.click('.state');
	await press(p, 'Отправить снова');
	await recorded(p);
	assert.equal(await stateOf(AGEEV), 'MARKED');
	await p.context().close();
}

async function badFiles() {
	needs('a slip');
	const p = teacher,
		[gone, busy] = [await photo(head, 'удалят'), await photo(head, 'занято')],
		broken = Buffer.concat([Buffer.from([255, 216, 255]), randomBytes(99)]);
	await families.handIn(DROZDOV, history, [pdf(99), broken, gone, busy]);
	const entryId = await handIn(ERSHOV, history);
	await record(head, 'ROLE_HEAD', {day: TODAY, fileDeleted: {sha256: hashOf(gone, 'base64')}});
	await record(head, 'ROLE_HEAD', {day: TODAY, textsBlocked: {person: ERSHOV, entryId, categories: ['TEXT_CATEGORY_NOTE'], reason: 'ERASURE_REASON_EXPIRED'}});
	await p.route(`**/files/${hashOf(busy)}/*`, route => route.fulfill({status: 429, json: {code: 8}}));
	await openWorks(p, history);
	await rowOf(p, 'Дроздов').click();
	for (const text of ['документ PDF', 'Файл повреждён', 'Фото удалено', 'Журнал сейчас занят']) await sees(p, '.leaf', text);
	await look(p, '2-bad-files');
	const [saved] = await Promise.all([p.waitForEvent('download'), p.click('.leaf a')]);
	assert.equal(saved.suggestedFilename(), 'Работа.pdf');
	await p.unrouteAll();
	await press(p, 'Повторить');
	await p.waitForSelector('.leaf img');
	await p.focus('.pages');
	await p.keyboard.press('ArrowDown');
	await sees(p, '.leaf', 'Фото скрыто');
}

async function onAPhone() {
	needs('news');
	const p = await school.visit('lapina', PHONE);
	let opened = 0;
	p.on('request', r => (opened += r.url().includes('/api/files/')));
	await school.go(p, `page/${HISTORY}/${YESTERDAY}/1`);
	await follow(p, p.locator('.grid .photos'));
	await look(p, '2-list');
	assert.equal(opened, 0, 'the list opens no photo');
	await press(p, 'Проверять');
	await p.waitForSelector('.leaf img');
	await press(p, '4');
	await sees(p, '.lessonhead', 'Громов Иван');
	await recorded(p);
	await look(p, '2-one');
	const boxes = await p.locator('.answer-bar > button').evaluateAll(all => all.map(one => `${one.offsetTop} ${one.offsetHeight}`));
	assert.deepEqual(boxes, Array(3).fill(boxes[0]), 'the answers stand in one even row');
	await press(p, 'Вернуть на');
	await p.fill('dialog textarea', 'В № 415 потерян минус.');
	await look(p, '2-return');
	await press(p, 'Отмена');
	assert.equal(await p.inputValue('.answer-bar input'), 'В № 415 потерян минус.');
	await press(p, 'Вернуть на');
	await p.click('dialog .go');
	await p.goBack();
	await p.waitForSelector('.handed');
	await recorded(p);
	assert.deepEqual([await signOf(p, 'Блинов'), await signOf(p, 'Громов')], ['4', 'вернули']);
	await p.context().close();
}

async function others() {
	needs('25 works');
	for (const who of ['isaeva', 'deputy']) {
		const p = await school.visit(who, LAPTOP);
		assert.ok((await bytes(p)) <= 100000, `${await bytes(p)} bytes`);
		// She is a teacher too, and reads the pages of her class from «Мой класс».
		if (who === 'isaeva') await school.go(p, 'class');
		await openWorks(p, algebra);
		assert.equal(await chosen(p), 'Выберите ученика в списке');
		await rowOf(p, 'Агеев').click();
		await p.locator('.leaf img').nth(1).waitFor();
		await p.keyboard.press('5');
		assert.deepEqual([await p.locator('.answer-bar').count(), await signOf(p, 'Агеев')], [0, '2']);
		await press(p, 'Следующая');
		assert.equal(await chosen(p), 'Блинов Иван');
		await look(p, '2-reader');
		if (who === 'deputy')
			await record(p, 'ROLE_DEPUTY', {day: TODAY, substitutionSet: {absent: LAPINA, substitute: OTHER, page: ALGEBRA, fromDay: TODAY, toDay: TODAY}});
		await p.context().close();
	}
	const p = await school.visit('other', LAPTOP);
	await openWorks(p, algebra);
	await rowOf(p, 'Агеев').click();
	await p.waitForSelector('.leaf img');
	await press(p, 'Вернуть на');
	await press(p, 'Фото не читается');
	await answered(p, () => p.click('dialog .go'));
	await handIn(AGEEV, algebra);
	await sees(p, '.handed tr', 'заново');
	await press(p, 'Отменить');
	await sees(p, '.pop', 'Отменить нельзя: работа уже сдана заново');
	const reader = await school.visit('deputy', LAPTOP);
	await openWorks(reader, algebra);
	await sees(reader, '.checking nav', 'Ждут проверки 1.*Проверяет Лапина');
	assert.doesNotMatch(await p.innerText('.checking nav'), /Проверяет/);
	await reader.context().close();
	await sees(p, '.answer-bar button', 'Принять с отметкой 2');
	await answered(p, () => press(p, '2'));
	assert.equal((await read(algebra)).of(AGEEV).state, 'HANDED_IN_STATE_ACCEPTED', 'the mark that stands already checks the new photos');
	await rowOf(p, 'Соколов').click();
	assert.equal((await answered(p, () => press(p, '3')))[0].markSet.work, algebra.work);
	await openWorks(teacher, algebra);
	await rowOf(teacher, 'Соколов').click();
	await teacher.keyboard.press('4');
	await teacher.keyboard.press('ArrowDown');
	const [{correctionReason}] = await answered(teacher, () => teacher.keyboard.press('Enter'));
	assert.equal(correctionReason, 'CORRECTION_REASON_REASSESSED', "a colleague's mark is changed with a reason");

	const later = {lesson: '3', work: '4'};
	for (const event of [
		{lessonHeld: {lesson: later.lesson, page: ALGEBRA, slot: 7, topic: 'Тема'}},
		{workSet: {...later, workKind: 'WORK_KIND_HOMEWORK', weight: 1, marks: 1}},
		{homeworkSet: {...later, text: '№ 420', dueDay: TOMORROW}}
	])
		await record(teacher, TEACHER, {day: TODAY, ...event});
	await openWorks(teacher, {...algebra, work: later.work});
	await rowOf(teacher, 'Агеев').click();
	await sees(teacher, '.viewer header', 'Другие отметки: 2. Средняя 2,00');

	const reading = await wantPhotos(p, READING, TODAY, 1);
	await handIn(AMINA, reading, ['mother', 'ROLE_GUARDIAN']);
	await openWorks(p, reading);
	await sees(p, '.viewer header', 'отправил родитель');
	assert.deepEqual(await texts(p, '.answer-bar button:visible'), ['Принять', 'Вернуть на доработку']);
	await p.keyboard.press('5');
	await sees(p, '.pop', 'отметок не ставят');
	await answered(p, () => press(p, 'Принять'));
	assert.equal((await read(reading, p)).of(AMINA).state, 'HANDED_IN_STATE_ACCEPTED');
	await p.context().close();
}

async function fullAndSigned() {
	needs('a slip');
	await school.go(head, 'control');
	await settled(head);
	assert.doesNotMatch(plain(await head.textContent('.for-you')), /Кончилось место/);
	while (await families.upload(AGEEV, pdf(400000)));
	// A full school deletes checked photos at any moment. The teacher's file takes more room than that frees.
	const letter = pdf(1500000),
		attachments = [{sha256: hashOf(letter, 'base64'), size: letter.length, namePart: 1}],
		headers = {'Content-Type': 'application/octet-stream'};
	assert.ok((await teacher.request.post(`${school.address}api/files/${TEACHER}`, {data: letter, headers})).ok());
	const sent = await school.record(teacher, TEACHER, {day: TODAY, messageSent: {pupils: [UMAR], attachments}}, [{subject: UMAR, basis: 'BASIS_LAW', text: 'Лист.pdf'}]);
	assert.equal(sent.status, 200, sent.body.message);
	await openWorks(teacher, history);
	await sees(teacher, '.checking nav', 'кончилось место для фото');
	await school.go(head, 'control');
	await sees(head, '.for-you li', 'Кончилось место для файлов');
	await follow(head, head.locator('.for-you a', {hasText: 'Файлы'}));
	for (const text of ['Из них от семей', 'семьи не могут отправлять фото']) await sees(head, '.quota', text);
	assert.match(plain(await head.innerText('.talks')), /^Файл из сообщения/);
	assert.deepEqual(await texts(head, 'main button'), ['Удалить'], 'there is no more to show');
	await look(head, '2-files');

	const {index: seenIndex, facts} = (await school.ask(head, 'GetSchool', {})).body,
		{period} = facts.map(f => f.event.periodDefined).find(x => x?.firstDay === 20261102);
	await record(head, 'ROLE_HEAD', {day: TODAY, pageSignedOff: {page: HISTORY, period, seenIndex}});
	await openWorks(teacher, history);
	await sees(teacher, '.checking nav', 'сдать работу уже нельзя');
	await sees(teacher, '.viewer footer', 'Страница подписана');
	await school.go(teacher, `page/${HISTORY}/${YESTERDAY}/photos/1`);
	await sees(teacher, '.empty', 'Сданных работ здесь нет');
}

(async () => {
	school = await open(process.argv[2]);
	families = familiesOf(school, process.argv[2]);
	const tests = [
		['a tick adds the column, and corrections keep it', setting],
		['below level 13 there is no tick', belowTheLevel],
		['two devices keep one column, also without a network', twoDevices, true],
		['a column with a work stays without the tick, and has the scale of its subject', unticking],
		['25 works take at most 30 key presses', wholeClass],
		['a slip is undone, and a work is marked, accepted or returned', answers],
		['news move nothing, and an answer to replaced photos is refused', news, true],
		['an answer that has waited yields to new photos and to another answer', overtaken, true],
		['a file that cannot be shown says why', badFiles, true],
		['on a phone', onAPhone],
		['readers have no buttons, a substitute checks, and grade 1 has no marks', others],
		['a full quota and a signed page are named', fullAndSigned]
	];
	const isGood = await run(tests, school.windows, async () => {
		[teacher, head] = [await school.visit('lapina', LAPTOP), await school.visit('head', LAPTOP)];
	});
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
