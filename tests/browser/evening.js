// node evening.js OUTPUT: the family's screens, in the school of test_evening.py.
const assert = require('node:assert/strict');
const {execFileSync} = require('node:child_process');
const {readFileSync} = require('node:fs');
const {open, bytes, checkScreen, needs, run, settled, PHONE} = require('./lib.js');
const {compose, openRow} = require('./talk_lib.js');

const [UMAR, AMINA, KHAVA, LAPINA, SUBSTITUTE] = ['101', '102', '103', '201', '203'];
const [SPORT, ENGLISH, ALGEBRA, HISTORY, READING] = ['511', '512', '514', '515', '517'];
const TODAY = 20261118,
	TOMORROW = 20261119;
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const texts = async (p, selector) => (await p.locator(selector).allInnerTexts()).map(plain);
const number = n => ({markKind: 'MARK_KIND_NUMBER', number: n});

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ready} = school;
	let mother, deputy, isaeva;
	async function setUp() {
		[mother, deputy, isaeva] = [await visit('mother', PHONE), await visit('deputy', PHONE), await visit('isaeva', PHONE)];
	}
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	const about = (subject, text) => [{subject, text, basis: 'BASIS_LAW'}];
	const write = text => record(isaeva, 'SUBJECT_TEACHER', {messageSent: {pupils: [UMAR], textPart: 1}}, about(UMAR, text));
	/** Waits until the news have made the screen replace this control. */
	async function redrawn(control, news) {
		const old = await control.elementHandle();
		await news();
		await control.page().waitForFunction(el => !el.isConnected, old);
	}
	// A visit lasts as long as the window's own store.
	async function anew(place) {
		await mother.evaluate(hash => {
			sessionStorage.clear();
			history.replaceState(null, '', hash);
		}, `#/${place}`);
		await reload(mother);
	}
	async function check(p, name) {
		await checkScreen(p, name);
		if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
	}

	const tests = [
		[
			'the first screen has tomorrow with numbers, times, rooms and homework, and only the own group',
			async () => {
				assert.ok((await bytes(mother)) <= 100000);
				await go(mother, `home/${UMAR}`);
				assert.deepEqual(await texts(mother, '.dday h2, .dday li, .child'), [
					'Завтра, четверг 19 ноября',
					'Умар к 8:30 До 12:20. Не придёт',
					'Уроки на завтра сделано 0 из 2'
				]);
				const [sport, english, ...rest] = await texts(mother, '.hour');
				assert.match(sport, /^1-й 8:30 Физкультура спортзал /);
				assert.match(english, /^2-й 9:15 Английский язык каб\. 21 Упр\. 5/);
				assert.deepEqual(rest, [
					'3-й 10:05 Алгебра каб. 12 № 498, 505 (а, б)',
					'4-й 10:50 История каб. 17 Не задано',
					'5-й 11:40 Физика каб. 30 Задание ещё не записано'
				]);
				assert.deepEqual(await texts(mother, '.later li'), ['ср 25 Алгебра Контрольная работа']);
			}
		],
		[
			'homework keeps its lines, only its http addresses are links, and markup stays text',
			async () => {
				await go(mother, `home/${UMAR}`);
				const homework = mother.locator('.hw').first();
				assert.equal((await homework.innerText()).split('\n').length, 3);
				assert.match(await homework.innerText(), /<b>Выучить<\/b>/);
				assert.deepEqual(await homework.locator('a').evaluateAll(all => all.map(a => [a.href, a.rel])), [
					['https://disk.example.org/d/verbs_(7)?a=1', 'noopener noreferrer']
				]);
			}
		],
		[
			'a cancellation, a substitute and a move reach the open screen, and the diary has them too',
			async () => {
				await go(mother, `home/${UMAR}`);
				const substitutionSet = {absent: LAPINA, substitute: SUBSTITUTE, fromDay: TOMORROW, toDay: TOMORROW, page: ALGEBRA};
				await record(deputy, 'DEPUTY', {day: TOMORROW, lessonCancelled: {page: SPORT, slot: 1}});
				await mother.waitForSelector('.changed .warn >> text=9:15');
				await record(deputy, 'DEPUTY', {day: TOMORROW, lessonMoved: {page: HISTORY, slot: 4, toDay: 20261121, toSlot: 1}});
				await mother.waitForSelector('.hour >> text=урок перенесён');
				await record(deputy, 'DEPUTY', {day: TOMORROW, substitutionSet});
				await mother.waitForSelector('.hour >> text=замена');
				const lines = await texts(mother, '.hour');
				assert.equal(lines[0], '1-й Физкультура урок отменён');
				assert.equal(lines[2], '3-й 10:05 Алгебра каб. 12 замена Бисултанов М. Х. № 498, 505 (а, б)');
				assert.equal(lines[3], '4-й История урок перенесён на 21 ноября, 1-й урок');
				await check(mother, 'home');
				await go(mother, 'week');
				assert.deepEqual(await texts(mother, `#d${TOMORROW} .hour`), lines);
				assert.match(
					(await texts(mother, '#d20261121'))[0],
					/^Суббота 21 ноября.* 1-й История каб\. 17 перенос раньше: 19 ноября, 4-й урок/
				);
				assert.deepEqual(await texts(mother, '.strip [aria-current]'), ['ср 18']);
				await check(mother, 'week');
			}
		],
		[
			'a tick stays on the device, and sends nothing',
			async () => {
				await go(mother, `home/${UMAR}`);
				await settled(mother);
				const sent = [],
					note = request => request.url().endsWith('/Append') && sent.push(request.url());
				mother.on('request', note);
				await mother.check('[aria-label="Сделано: Алгебра"]');
				assert.deepEqual(await texts(mother, '.child output'), ['сделано 1 из 2']);
				await reload(mother);
				await go(mother, 'week');
				assert.ok(await mother.isChecked('[aria-label="Сделано: Алгебра"]'));
				mother.off('request', note);
				assert.deepEqual(sent, []);
				const pupil = await visit('pupil', PHONE);
				assert.deepEqual(await texts(pupil, '.kids, .child output'), ['Умар, 7А', 'сделано 0 из 2']);
				assert.equal(await pupil.locator('text=/Подписать|Не.придёт/').count(), 0);
				await pupil.context().close();
			}
		],
		[
			'a late shift sees today until its last bell, and a class without a timetable its homework',
			async () => {
				await go(mother, `home/${AMINA}`);
				assert.deepEqual(await texts(mother, '.dday h2, .dday li p'), ['Сегодня, среда 18 ноября', 'Амина до 19:40']);
				await mother.click('.other >> text=Хава');
				await mother.waitForSelector('text=Формулы');
				assert.deepEqual(await texts(mother, '.child .dim, .hour'), [
					'на пятницу',
					'Химия Формулы',
					'на понедельник',
					'Химия Задача 3'
				]);
				await check(mother, 'home-without-timetable');
			}
		],
		[
			'what is new comes first: messages, absences and debts, marks; another child gets a dot',
			async () => {
				await go(mother, `home/${UMAR}`);
				const lapina = await visit('lapina'),
					lesson = `${ENGLISH}18`,
					debt = {pupil: UMAR, lesson: `${ALGEBRA}18`, slot: 1, mark: {markKind: 'MARK_KIND_DEBT'}};
				await go(mother, `home/${KHAVA}`);
				await record(isaeva, 'SUBJECT_TEACHER', {markSet: {pupil: UMAR, lesson, slot: 1, mark: number(3), weight: 2}});
				await record(
					isaeva,
					'SUBJECT_TEACHER',
					{commentAdded: {pupil: UMAR, lesson, textPart: 1}},
					about(UMAR, 'Путает формы глаголов.')
				);
				await record(lapina, 'SUBJECT_TEACHER', {markSet: debt});
				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
				await record(lapina, 'SUBJECT_TEACHER', {day: 20261117, attendanceTaken: {lesson: `${HISTORY}17`, exceptions}});
				await record(
					lapina,
					'CLASS_TEACHER',
					{messageSent: {classId: '71', textPart: 1}},
					about(LAPINA, 'В пятницу едем в музей.')
				);
				await lapina.context().close();
				await mother.waitForSelector('.other:has-text("Умар") .dot');
				await anew(`home/${UMAR}`);
				await mother.waitForSelector('.fresh .envelope');
				await mother.click('.fresh button');
				assert.deepEqual((await texts(mother, '.fresh li')).slice(0, 4), [
					'Лапина В. С. В пятницу едем в музей.',
					'долг Алгебра ответ на уроке',
					'Н История пропуск урока, вчера. Причина неизвестна',
					'3 Английский язык ответ на уроке, вес 2'
				]);
				assert.deepEqual(await texts(mother, '.bar nav .unread'), ['1 не прочитано']);
				await check(mother, 'home-with-news');
				await mother.waitForSelector('.fresh >> text=Путает формы');
				await mother.click('.fresh >> text=музей');
				await mother.waitForSelector('.says >> text=музей');
				await mother.waitForSelector('.bar .unread', {state: 'detached'});
			}
		],
		[
			'a subject shows its trend and what the next mark needs, until it has a final mark',
			async () => {
				needs('what is new');
				await go(mother, `subjects/${UMAR}`);
				assert.match((await texts(mother, '.subjects a:has-text("Английский")'))[0], /4 5 5×2 5 5 3×2 .*4,38$/);
				await check(mother, 'subjects');
				await mother.click('.subjects >> text=Английский');
				await mother.waitForSelector('.trend');
				// Three lessons a week until 30 November: 19, 23, 25, 26 and 30.
				assert.deepEqual((await texts(mother, '.goal > *')).slice(0, 4), [
					'До «5» не хватает двух пятёрок',
					'Или одной за работу с весом 2.',
					'Впереди ещё 5 уроков.',
					'Средняя после «5» – 4,44, после «4» – 4,33, после «3» – 4,22.'
				]);
				assert.equal(await mother.locator('.trend .c-now').count(), 6);
				assert.match((await texts(mother, '.each tbody tr'))[0], /^18 ноября Ответ на уроке.* Путает формы глаголов\. 2 3$/);
				await check(mother, 'subject');
				const {facts} = (await school.ask(deputy, 'GetSchool', {})).body,
					{period} = facts.map(f => f.event.periodDefined).find(p => p?.firstDay === 20261102);
				await record(isaeva, 'SUBJECT_TEACHER', {
					finalMarkSet: {pupil: UMAR, page: ENGLISH, period, mark: number(4), mean: 438}
				});
				await reload(mother);
				assert.deepEqual(await texts(mother, '.goal'), ['Итог за II четверть: 4']);
			}
		],
		[
			'a parent writes to a subject teacher, who sees a badge, reads and answers',
			async () => {
				await go(mother, `subjects/${UMAR}`);
				await mother.click('.subjects >> text=Английский');
				await mother.click('text="Написать учителю"');
				await mother.fill('main textarea', 'Можно пересдать?');
				await school.sends(mother, () => mother.click('text="Отправить"'));
				await mother.waitForSelector('.talk h2 >> text=Исаева');
				await check(mother, 'messages');
				// An answer that arrives in the open conversation is read at once, and gives no badge.
				await go(mother, `subjects/${UMAR}`);
				await go(isaeva, 'today');
				await isaeva.waitForSelector('.bar .unread:visible');
				await go(isaeva, 'messages');
				assert.match((await texts(isaeva, '.inbox a'))[0], /^Мусаева П\. Мусаев Умар, 7А/);
				await openRow(isaeva, 'пересдать');
				await isaeva.fill('main textarea', 'Да, в четверг.');
				await school.sends(isaeva, () => isaeva.click('text="Отправить"'));
				await go(isaeva, 'today');
				await settled(isaeva);
				assert.equal(await isaeva.locator('.bar .unread').count(), 0);
				await go(mother, 'week');
				await mother.waitForSelector('.bar nav .unread');
				await go(mother, 'messages');
				await openRow(mother, 'Да, в четверг');
			}
		],
		[
			'the office has the badge too, also where a phone has «Сообщения» in the menu',
			async () => {
				const secretary = await visit('secretary', PHONE),
					staff = [await school.person(deputy), await school.person(secretary)];
				await record(isaeva, 'SUBJECT_TEACHER', {messageSent: {staff, textPart: 1}}, about('202', 'Нужен ключ от кабинета.'));
				for (const p of [deputy, secretary]) {
					await go(p, 'people');
					await p.waitForSelector('.me summary .unread:visible');
					await go(p, 'messages');
					await openRow(p, 'ключ');
				}
				await secretary.context().close();
			}
		],
		[
			'the first screen keeps the focus and a press, while a new message moves everything down',
			async () => {
				await anew(`home/${UMAR}`);
				await settled(mother);
				const tick = mother.locator('[aria-label="Сделано: Английский язык"]');
				for (const press of [mother.mouse, {down: () => mother.keyboard.down(' '), up: () => mother.keyboard.up(' ')}]) {
					const before = await tick.isChecked();
					await tick.hover();
					await press.down();
					await redrawn(tick, () => write('Зайдите в школу.'));
					// A message redraws the screen twice, so the focus is read in one step.
					assert.equal(await mother.evaluate(() => document.activeElement.getAttribute('aria-label')), 'Сделано: Английский язык');
					await press.up();
					assert.equal(await tick.isChecked(), !before);
				}
			}
		],
		[
			'«Сообщения» keep a typed answer with its caret, and a press on a conversation, while messages arrive',
			async () => {
				const wide = await visit('mother');
				await go(wide, 'messages');
				await write('Принесите справку.');
				await openRow(wide, 'Принесите справку');
				const row = wide.locator('.inbox a').first();
				await wide.locator('main textarea').pressSequentially('Принесу завтра');
				await wide.keyboard.press('Control+ArrowLeft');
				await redrawn(row, () => write('И полис.'));
				await wide.keyboard.type('всё ');
				assert.equal(await wide.inputValue('main textarea'), 'Принесу всё завтра');
				await wide.fill('main textarea', '');

				await go(wide, 'messages');
				await settled(wide);
				await row.hover();
				await wide.mouse.down();
				await redrawn(row, () => write('И сменную обувь.'));
				await wide.mouse.up();
				await wide.waitForSelector('.talk >> text=И сменную обувь.');
			}
		],
		[
			'a parent gets the address of a calendar, and ends it',
			async () => {
				await go(mother, 'calendar');
				const part = mother.locator('section', {hasText: 'Умар'});
				await part.locator('text=Получить адрес').click();
				const address = await part.locator('input').inputValue();
				assert.match(await (await mother.request.get(address)).text(), /SUMMARY:Алгебра/);
				await check(mother, 'calendar');
				await part.locator('text=Отключить адрес').click();
				await part.locator('text=Получить адрес').waitFor();
				assert.equal((await mother.request.get(address)).status(), 404);
			}
		],
		[
			'a week with 2,000 signs of homework is printed on one sheet',
			async () => {
				const homeworkSet = {lesson: `${ENGLISH}18`, dueDay: TOMORROW, text: 'Прочитать и пересказать. '.repeat(80)};
				await record(isaeva, 'SUBJECT_TEACHER', {homeworkSet});
				await school.catchUp(mother);
				const paper = await school.page(mother.context());
				await paper.goto(`${school.address}paper/diary/${UMAR}/${TODAY}/ROLE_GUARDIAN`);
				const [subject, homework] = await Promise.all(
						['.subject', '.text'].map(cell => paper.locator(cell).first().boundingBox())
					),
					text = execFileSync('pdftotext', ['-', '-'], {input: await paper.pdf({preferCSSPageSize: true}), encoding: 'utf8'});
				if (process.env.PICTURES) await paper.screenshot({path: `${process.env.PICTURES}/paper.png`, fullPage: true});
				assert.ok(homework.width > 2 * subject.width);
				assert.equal(text.split('\f').length - 1, 1);
				assert.equal(text.match(/пересказать/g).length, 80);
				await paper.close();
			}
		],
		[
			'after days without entries the deputy is offered their extension, and what it covers is not shown as late',
			async () => {
				await go(deputy, 'control');
				await deputy.click('.for-you >> text=Продлить');
				assert.match((await texts(deputy, '.outage b'))[0], /^3–17 ноября /);
				await check(deputy, 'outage');
				const [{deadlineExtended: x}] = await school.sends(deputy, () => deputy.click('.for-you >> text=Записать'));
				assert.deepEqual([x.fromDay, x.toDay, x.dueDay], [20261103, TODAY, TOMORROW]);
				await go(deputy, 'control');
				await settled(deputy);
				assert.equal(await deputy.locator('.outage').count(), 0);
				// This school was set up today, so nothing in it can be late. test_outage.c has the verdicts.
				await isaeva.route('**/GetPage', async route => {
					const json = await (await route.fetch()).json();
					for (const [i, mark] of json.lessons.flatMap(l => l.marks || []).entries())
						Object.assign(mark, {timeliness: 'TIMELINESS_LATE', extendedLater: i > 0});
					await route.fulfill({json});
				});
				await go(isaeva, `page/${ENGLISH}`);
				await settled(isaeva);
				await isaeva.unroute('**/GetPage');
				assert.equal(await isaeva.locator('td.late').count(), 1);
			}
		],
		[
			'homework of a cancelled lesson stands at the next one, in the diary and in the calendar',
			async () => {
				await record(deputy, 'DEPUTY', {day: TOMORROW, lessonCancelled: {page: ALGEBRA, slot: 3}});
				await go(mother, `week/${UMAR}`);
				assert.match((await texts(mother, '#d20261120 .hour'))[0], /Алгебра .*Было задано на 19 ноября, перенесено: № 498/);
				await check(mother, 'carried');
				await go(mother, 'calendar');
				const part = mother.locator('section', {hasText: 'Умар'});
				await part.locator('text=Получить адрес').click();
				const feed = await (await mother.request.get(await part.locator('input').inputValue())).text(),
					friday = feed.replaceAll('\r\n ', '').split('BEGIN:VEVENT').find(event => event.includes('UID:20261120-1-'));
				assert.match(friday, /DESCRIPTION:С урока\\, которого не было: № 498/);
			}
		],
		[
			'a parent reports an illness, the class teacher confirms it, and the next teacher learns only the days',
			async () => {
				const lapina = await visit('lapina', PHONE);
				await go(mother, `home/${UMAR}`);
				await mother.click('.day-rows button');
				await mother.click('dialog >> text=Другие дни');
				await mother.click('text=/До.конца недели/');
				await mother.fill('main textarea', 'Вызвали <b>врача</b>.');
				await check(mother, 'ill');
				await school.sends(mother, () => mother.click('text=/Сообщить в.школу/'));
				await mother.locator('.reported', {hasText: /не.подтвердил/}).waitFor();
				assert.deepEqual(await texts(mother, '.reported div > p, .reported p + small'), ['Умар не придёт', '18–20 ноября, болезнь']);
				await check(mother, 'ill-sent');

				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
				await record(isaeva, 'SUBJECT_TEACHER', {attendanceTaken: {lesson: `${ENGLISH}18`, exceptions}});
				await go(lapina, `page/${ALGEBRA}/${TODAY}/2`);
				await lapina.waitForSelector('.hint');
				await check(lapina, 'ill-hint');
				assert.deepEqual(await texts(lapina, '.hint'), ['семья предупредила, на 1-м уроке «н»']);
				const {body} = await school.ask(isaeva, 'ListAbsences', {page: ENGLISH});
				assert.deepEqual(body.reports, [{pupil: UMAR, fromDay: TODAY, toDay: 20261120}]);

				await go(lapina, 'absences');
				await lapina.waitForSelector('.bar nav a[href="#/absences"] .unread');
				assert.deepEqual(await texts(lapina, '.reported blockquote'), ['Вызвали <b>врача</b>.']);
				await check(lapina, 'ill-confirm');
				await school.sends(lapina, () => lapina.click('text="Подтвердить"'));
				await lapina.waitForSelector('.talks >> text=/болезнь. Записано/');
				await mother.waitForSelector('.reported >> text=Подтверждено');

				await mother.click('.reported >> text=Продлить');
				await mother.fill('.dayfield >> nth=1', '24.11.2026');
				await school.sends(mother, () => mother.click('text=/Сообщить в.школу/'));
				await go(lapina, 'absences');
				await school.sends(lapina, () => lapina.click('text="Подтвердить"'));
				await lapina.waitForSelector('.talks >> text=/24.ноября/');
				assert.equal((await texts(lapina, '.talks li')).filter(line => /Записано/.test(line)).length, 1);
				await lapina.context().close();
			}
		],
		[
			'a report without a network says that the school does not know yet, arrives later, and can be taken back',
			async () => {
				await go(mother, `home/${KHAVA}/ill`);
				await settled(mother);
				await mother.route('**/Append', route => route.fulfill({status: 503, json: {code: 14}}));
				await mother.click('text=/Сообщить в.школу/');
				await mother.waitForSelector('.reported.due >> text=/школа ещё не.знает/');
				await mother.unroute('**/Append');
				await mother.evaluate(() => dispatchEvent(new Event('online')));
				await mother.waitForSelector('text=Отозвать');
				await school.sends(mother, () => mother.click('text=Отозвать'));
				await mother.waitForSelector('.reported', {state: 'detached'});
			}
		],
		[
			'a teacher gives homework at a lesson to come, and writes to one family',
			async () => {
				await go(isaeva, `page/${ENGLISH}/20261123/1`);
				await isaeva.click('.dock >> text=/Тема и.задание/');
				await isaeva.fill('.coming textarea', 'Слова: www.example.org/a, а не i@www.example.org');
				await check(isaeva, 'coming');
				await school.sends(isaeva, () => isaeva.click('text=Записать задание'));
				await go(mother, `week/${UMAR}/20261123`);
				const links = mother.locator('#d20261123 .hw a');
				assert.deepEqual(await links.evaluateAll(all => all.map(a => a.href)), ['https://www.example.org/a']);

				await go(isaeva, 'messages');
				await compose(isaeva, 'Мусаев Умар');
				await isaeva.fill('main textarea', 'Выздоравливайте.');
				await check(isaeva, 'one-family');
				const [{messageSent}] = await school.sends(isaeva, () => isaeva.click('text="Отправить"'));
				assert.deepEqual(messageSent, {pupils: [UMAR], textPart: 1});
			}
		],
		[
			'all four tabs of the family fit on a phone at 130 % zoom',
			async () => {
				await record(deputy, 'DEPUTY', {messageSent: {pupils: [UMAR], textPart: 1}}, about(UMAR, 'Зайдите в школу.'));
				await mother.setViewportSize({width: 277, height: 570});
				await go(mother, `home/${UMAR}`);
				await mother.waitForSelector('.bar nav .unread');
				if (process.env.PICTURES) await mother.screenshot({path: `${process.env.PICTURES}/narrow.png`});
				const hidden = await mother.locator('.bar nav').evaluate(nav => nav.scrollWidth - nav.clientWidth);
				await mother.setViewportSize(PHONE.viewport);
				assert.equal(hidden, 0);
			}
		],
		[
			'«Школа сегодня» lists a substitution once, whether or not its teacher is recorded as away',
			async () => {
				const days = {fromDay: TODAY, toDay: TODAY},
					substitutionSet = {absent: SUBSTITUTE, substitute: LAPINA, page: READING, ...days};
				for (const event of [{substitutionSet}, {staffAway: {person: SUBSTITUTE, ...days}}]) {
					await record(deputy, 'DEPUTY', event);
					await go(deputy, 'control');
					assert.deepEqual(await texts(deputy, '.substitutions li:has-text("3Б")'), [
						'1-й урок, 3Б: чтение Лапина В. С.',
						'2-й урок, 3Б: чтение Лапина В. С.'
					]);
				}
			}
		],
		[
			'in the holidays both screens lead to the first school day',
			async () => {
				for (let day = 20261118; day <= 20261204; day = day === 20261130 ? 20261201 : day + 1)
					await record(deputy, 'DEPUTY', {day, calendarDaySet: {noLessons: true, classIds: ['32']}});
				await go(mother, `home/${AMINA}`);
				assert.deepEqual(await texts(mother, '.day-rows > .calm, .dday h2'), [
					'Каникулы. В школу 9 декабря.',
					'В среду 9 декабря'
				]);
				await check(mother, 'home-in-holidays');
				await mother.click('.bar >> text=Дневник');
				await ready(mother);
				await mother.waitForSelector('#d20261209 .hour');
			}
		],
		[
			'a parent saves the receipt of a mark',
			async () => {
				await anew(`week/${UMAR}`);
				await mother.click('.got .first');
				await mother.waitForSelector('dialog .history li');
				await check(mother, 'receipt');
				const [file] = await Promise.all([mother.waitForEvent('download'), mother.click('text=Сохранить квитанцию')]);
				const lines = readFileSync(await file.path(), 'utf8').split('\n');
				const index = Buffer.from(lines[1].replace('extra ', ''), 'base64').readBigUInt64BE(4);
				assert.deepEqual([lines[0], file.suggestedFilename()], ['c2sp.org/tlog-proof@v1', `receipt-${index}.tlog-proof`]);
				assert.match(lines.at(-2), /^— zhurnal\//);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
