// node first_screen.js OUTPUT: the family's «Главная» in the morning, in the school of test_first_screen.py. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {randomBytes} = require('node:crypto');
const {amberAround} = require('./amber.js');
const {alter, open, bytes, checkScreen, needs, run, settled, PHONE} = require('./lib.js');
const {texts} = require('./talk_lib.js');

const [UMAR, AMINA] = ['101', '102'];
const [SPORT, ENGLISH, ALGEBRA, HISTORY, PHYSICS] = ['511', '512', '514', '515', '516'];
const [YESTERDAY, TODAY] = [20261118, 20261119];
const ABSENT = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
const ROWS = '.day-rows li';

(async () => {
	const school = await open(process.argv[2]);
	let mother, deputy, lapina, isaeva, newestMs;
	async function setUp() {
		mother = await school.visit('mother', PHONE);
		[deputy, lapina, isaeva] = [await school.visit('deputy'), await school.visit('lapina'), await school.visit('isaeva')];
	}
	/** Gives the function that takes the event back. Its `as` has the fields of a correction. */
	async function record(p, event) {
		const role = p === deputy ? 'ROLE_DEPUTY' : 'ROLE_SUBJECT_TEACHER',
			entryId = randomBytes(16).toString('base64'),
			{day = TODAY} = event,
			{status, body} = await school.ask(p, 'Append', {draft: {entryId, actor: {role}, events: [{day, ...event}]}});
		assert.equal(status, 200, body.message);
		newestMs = body.recordedAtMs;
		const ref = {entryId, event: 1};
		return Object.assign(() => record(p, {day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}}), {
			as: {day, replaces: ref, correctionReason: 'CORRECTION_REASON_SLIP'}
		});
	}
	async function show(place, p = mother) {
		await school.go(p, place);
		await settled(p);
	}
	/** Ends the visit after the newest entry. The page's own clock is only exact to a second. */
	async function endVisit() {
		await show('account');
		await mother.evaluate(ms => {
			for (const key of Object.keys(localStorage).filter(name => name.includes('visit/'))) localStorage[key] = ms;
			sessionStorage.clear();
		}, newestMs);
	}
	async function look(name) {
		for (const size of process.env.PICTURES ? [{width: 1366, height: 768}, PHONE.viewport] : []) {
			await mother.setViewportSize(size);
			await mother.screenshot({path: `${process.env.PICTURES}/first-${name}-${size.width}.png`});
		}
		await checkScreen(mother, name);
	}
	const amberIn = selector => mother.evaluate(amberAround, selector);
	const rowOf = async name => (await texts(mother, ROWS)).find(text => text.startsWith(name));

	const tests = [
		[
			'the day comes first, then what waits, news and tasks; «Не придёт» of three children needs no scrolling',
			async () => {
				assert.ok((await bytes(mother)) <= 100000);
				await record(lapina, {day: YESTERDAY, markSet: {pupil: UMAR, lesson: `${ALGEBRA}18`, slot: 1, mark: {markKind: 'MARK_KIND_DEBT'}}});
				await show('home');
				assert.deepEqual(await texts(mother, ROWS), ['Умар к 8:30 До 12:20. Не придёт', 'Амина к 18:00 До 18:40. Не придёт', 'Хава Не придёт']);
				const headings = await mother.locator('main h2').evaluateAll(all => all.sort((a, b) => a.offsetTop - b.offsetTop).map(el => el.textContent.slice(0, 4)));
				assert.deepEqual(headings.slice(0, 4), ['Сего', 'Ждёт', ' Нов', 'Умар']);
				const last = await mother.locator(`${ROWS} button`).last().boundingBox();
				assert.ok(last.y + last.height < 300, `the last button ends at ${last.y + last.height} px`);
				assert.deepEqual(await amberIn('main'), {hasAmber: false, outside: []}, 'a debt is not amber');
				await look('morning');
			}
		],
		[
			'two taps report an illness, and the other parent sees who has reported it, but not the note',
			async () => {
				await show('home');
				await mother.tap(`${ROWS}:has-text("Умар") button`);
				await mother.waitForSelector('dialog');
				await look('away');
				const [{absenceReported: said}] = await school.sends(mother, () => mother.tap('dialog .go'));
				assert.deepEqual([said.pupil, said.fromDay, said.toDay, said.absenceReason], [UMAR, TODAY, TODAY, 'ABSENCE_REASON_ILLNESS']);
				await mother.waitForSelector('.reported >> text=Изменить');
				assert.match(await rowOf('Умар'), /^Умар не придёт 19 ноября, болезнь/);
				await look('reported');
				await school.sends(mother, () => mother.click('text=Отозвать'));

				await mother.tap(`${ROWS}:not(.reported) >> nth=0 >> button`);
				for (const name of [/До.пятницы/, 'Другая причина']) await mother.getByLabel(name).check();
				await mother.click('text=Добавить записку');
				await mother.keyboard.type('Едем к бабушке');
				await school.sends(mother, () => mother.tap('dialog .go'));
				await mother.waitForSelector('.reported >> text=бабушке');
				const father = await school.visit('father', PHONE);
				await father.waitForSelector('.reported');
				assert.match(String(await texts(father, ROWS)), /^Умар не придёт 19–20 ноября Отправлено сегодня, [\d:]+, Мусаева П\. Классный[^,]*Другие дни$/);
				await alter(father, 'ListAbsences', body => ({...body, reports: body.reports.map(report => ({...report, authorName: undefined}))}));
				await show('home', father);
				assert.match(String(await texts(father, ROWS)), /Отправлено сегодня, [\d:]+ Классный/, 'the journal may withhold the name');
				await father.context().close();
				await school.sends(mother, () => mother.click('text=Отозвать'));
			}
		],
		[
			'a frost day is amber, says when school goes on, and moves homework on; a distance day keeps the child at home',
			async () => {
				const undo = [
					await record(deputy, {calendarDaySet: {noLessons: true, classIds: ['71'], reason: 'мороз'}}),
					await record(deputy, {calendarDaySet: {remote: true, asWeekday: 4, classIds: ['32'], reason: 'мороз'}}),
					await record(lapina, {workPlanned: {page: HISTORY, dueDay: 20261126, workKind: 'WORK_KIND_TEST'}}),
					await record(deputy, {day: 20261126, calendarDaySet: {noLessons: true}})
				];
				await show('home');
				assert.deepEqual(await texts(mother, '.changed'), [
					'Умар в школу не идёт Уроков нет. Мороз. В пятницу в школу к 8:30.',
					'Амина учится дома Уроки дистанционно. Мороз. С 18:00 до 18:40. Пропустит'
				]);
				assert.equal(await rowOf('Хава'), 'Хава Не придёт', 'a later day off does not hide today from a class without a timetable');
				assert.deepEqual(await amberIn('.day-rows'), {hasAmber: true, outside: []});
				assert.deepEqual(await texts(mother, '.tasks:has-text("Умар") :is(h2, .due-line)'), [
					'Умар на завтра сделано 0 из 1',
					'Алгебра Было задано на 19 ноября, перенесено: № 498, 505 (а, б)'
				]);
				await look('frost');
				await show(`home/${UMAR}`);
				assert.doesNotMatch(await mother.innerText('.later'), /История/);
				await look('frost-one');
				await show(`week/${UMAR}`);
				assert.match((await texts(mother, `#d${TODAY}`))[0], /Уроков нет\. Мороз .*Алгебра урока нет Задание перенесено на следующий урок: № 498/);
				assert.equal(await mother.locator(`#d${TODAY} .tick`).count(), 0);
				await look('frost-week');
				await show(`subjects/${UMAR}`);
				assert.deepEqual(await texts(mother, '.subjects em'), ['Контрольная работа, 25 ноября']);
				for (const takeBack of undo) await takeBack();
			}
		],
		[
			'«Не придёт» offers the last day of the week on which the child has school',
			async () => {
				const offered = async name => {
					await show('home');
					await mother.tap(`${ROWS}:has-text("${name}") button`);
					await mother.waitForSelector('dialog');
					const [when] = await texts(mother, 'dialog .picks');
					await look('away-until');
					await mother.click('dialog >> text=Отмена');
					return when;
				};
				const undo = [await record(deputy, {day: 20261120, calendarDaySet: {noLessons: true, classIds: ['71', '93']}})];
				for (const name of ['Умар', 'Хава']) assert.equal(await offered(name), 'Сегодня Другие дни', name);
				undo.push(await record(deputy, {calendarDaySet: {noLessons: true, classIds: ['32']}}));
				const nextWeek = diary => ({...diary, days: diary.days?.filter(({day}) => day > TODAY)}),
					restore = await alter(mother, 'GetDiary', nextWeek);
				assert.equal(await offered('Амина'), '25 ноября До четверга Другие дни');
				await restore();
				for (const takeBack of undo) await takeBack();
			}
		],
		[
			'a day off without a reason is amber too, and its words end with a full stop',
			async () => {
				const undo = [];
				for (const day of [TODAY, 20261124]) undo.push(await record(deputy, {day, calendarDaySet: {noLessons: true, classIds: ['71']}}));
				await show(`home/${UMAR}`);
				assert.deepEqual(await texts(mother, '.changed'), ['Умар в школу не идёт Уроков нет. В пятницу в школу к 8:30.']);
				assert.ok((await texts(mother, '.later li')).includes('вт 24 Уроков нет'));
				await look('no-reason');
				await show(`week/${UMAR}`);
				assert.deepEqual(await texts(mother, `#d${TODAY} .special-day`), ['Уроков нет.']);
				await show(`week/${UMAR}/20261124`);
				assert.deepEqual(await texts(mother, '#d20261124 p'), ['Уроков нет']);
				for (const takeBack of undo) await takeBack();
			}
		],
		[
			'a child who is reported ill on a distance day has one row',
			async () => {
				const undo = await record(deputy, {calendarDaySet: {remote: true, asWeekday: 4, classIds: ['71'], reason: 'мороз'}});
				await show(`home/${UMAR}`);
				await mother.tap(`${ROWS} button`);
				await school.sends(mother, () => mother.tap('dialog .go'));
				await mother.waitForSelector('.reported >> text=Изменить');
				const rows = await texts(mother, ROWS);
				await look('distant-ill');
				await school.sends(mother, () => mother.click('text=Отозвать'));
				await undo();
				assert.equal(rows.length, 1);
				assert.match(rows[0], /^Умар пропустит 19 ноября, болезнь Уроки дистанционно\. Мороз Отправлено/);
			}
		],
		[
			'a later start is amber, and a test of a cancelled lesson is not due',
			async () => {
				await record(lapina, {workPlanned: {page: PHYSICS, dueDay: TODAY, workKind: 'WORK_KIND_TEST'}});
				await show('home');
				assert.equal(await rowOf('Умар'), 'Умар к 8:30 До 12:20. Физика: контрольная работа. Не придёт');
				await record(deputy, {lessonCancelled: {page: PHYSICS, slot: 5}});
				const undo = await record(deputy, {lessonCancelled: {page: SPORT, slot: 1}});
				await show('home');
				assert.deepEqual(await texts(mother, '.changed'), ['Умар к 9:15 До 11:30. 1-й урок отменён. 5-й урок отменён. Не придёт']);
				assert.equal(await mother.locator('.test').count(), 0);
				assert.doesNotMatch(await mother.innerText('.day-rows'), /\d-й/, 'a number keeps its ending on its line');
				const withoutBells = day => ({...day, beginMinute: 0, comeMinute: 0, endMinute: 0, leaveMinute: 0}),
					restore = await alter(mother, 'GetDiary', diary => ({...diary, days: diary.days?.map(withoutBells)}));
				await show('home');
				await restore();
				assert.deepEqual(await texts(mother, '.changed .warn'), ['со 2-го урока']);
				await undo();
			}
		],
		[
			'an answer without days still shows its lessons, and offers «Не придёт»',
			async () => {
				const restore = await alter(mother, 'GetDiary', diary => ({...diary, days: undefined, changes: undefined}));
				await show(`home/${AMINA}`);
				assert.deepEqual(await texts(mother, `${ROWS}, .hour .subj`), ['Амина Не придёт', 'Чтение']);
				await show(`week/${AMINA}`);
				assert.deepEqual(await texts(mother, `#d${TODAY} .subj`), ['Чтение']);
				await restore();
			}
		],
		[
			'«Новое» has what was taken back or moved, before marks, the nearest day first, and only once',
			async () => {
				const lesson = `${HISTORY}17`,
					mark = (number, slot) => ({day: 20261117, markSet: {pupil: UMAR, lesson, slot, mark: {markKind: 'MARK_KIND_NUMBER', number}}}),
					test = (page, dueDay) => ({workPlanned: {page, dueDay, workKind: 'WORK_KIND_TEST'}}),
					roll = await record(lapina, {day: 20261117, attendanceTaken: {lesson, exceptions: ABSENT}}),
					moved = await record(lapina, test(HISTORY, 20261124)),
					undo = [
						await record(lapina, mark(2, 1)),
						await record(lapina, test(PHYSICS, 20261127)),
						await record(lapina, {day: 20261117, homeworkSet: {lesson, dueDay: 20261124, text: '§ 9'}})
					];
				await endVisit();
				for (const takeBack of undo) await takeBack();
				await record(lapina, {...roll.as, attendanceTaken: {lesson}});
				await record(lapina, {...moved.as, ...test(HISTORY, 20261126)});
				await record(lapina, mark(5, 1));
				await show('home');
				assert.equal(await mother.locator('.fresh a').count(), 3);
				await mother.click('.fresh button');
				assert.deepEqual(await texts(mother, '.fresh li'), [
					'вт 24 Умар история, задание отменено',
					'чт 26 Умар история, перенос: контрольная работа, с 24 ноября на 26 ноября',
					'пт 27 Умар физика, отмена: контрольная работа',
					'Н Умар история, пропуск отменён, 17 ноября',
					'2 Умар история, отметка отменена, 17 ноября',
					'5 Умар история, ответ на уроке, 17 ноября'
				]);
				await endVisit();
				await show('home');
				assert.deepEqual(await texts(mother, '.fresh'), []);

				const {facts} = (await school.ask(deputy, 'GetSchool', {})).body,
					{period} = facts.map(f => f.event.periodDefined).find(p => p?.firstDay === 20261102),
					finalMarkSet = {pupil: UMAR, page: ENGLISH, period, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}, mean: 483};
				await (await record(isaeva, {finalMarkSet}))();
				await (await record(deputy, {day: 20261120, lessonCancelled: {page: ALGEBRA, slot: 1}}))();
				await record(deputy, {day: 20261124, lessonCancelled: {page: HISTORY, slot: 1}});
				await show('home');
				assert.deepEqual(await texts(mother, '.fresh li'), [
					'пт 20 Умар алгебра, урок всё же будет',
					'вт 24 Умар история, урок отменён',
					'5 Умар английский язык, итоговая отметка отменена, 19 ноября'
				]);
			}
		],
		[
			'a new parent waits until this browser has recognised him, and is no banner',
			async () => {
				const note = otherName => ({act: 'UNUSUAL_ACT_PARENT_ADDED', recordedAtMs: '1794990000000', person: UMAR, personName: 'Мусаев Умар', otherName}),
					accessNotes = [note('Мусаев Аслан'), note('Мусаева Зара')],
					waiting = p => texts(p, '.awaits li:has(button) small'),
					pupil = await school.visit('pupil', PHONE);
				await record(isaeva, {lessonHeld: {lesson: `${ENGLISH}19`, page: ENGLISH, slot: 2, topic: 'Глаголы'}});
				await record(isaeva, {attendanceTaken: {lesson: `${ENGLISH}19`, exceptions: ABSENT}});
				for (const p of [mother, pupil]) {
					await alter(p, 'GetPerson', body => ({...body, accessNotes}));
					await school.reload(p);
					await settled(p);
					assert.equal(await p.locator('.access-notes').count(), 0);
					assert.equal((await waiting(p)).length, 2);
				}
				await look('news');
				await mother.click('.awaits button >> nth=0');
				await school.reload(mother);
				assert.deepEqual(await waiting(mother), ['Умар: Мусаева Зара. Не знаете? Скажите директору.']);
				await mother.unrouteAll({behavior: 'wait'});
				await pupil.context().close();
			}
		],
		[
			'an absence without a reason is amber in the row, which leads to its form',
			async () => {
				needs('a new parent');
				await show('home');
				assert.match(await rowOf('Умар'), /^Умар нет на уроке 2-й урок, отмечено в [\d:]+\. Причина неизвестна\. Объяснить$/);
				assert.deepEqual(await amberIn('.day-rows'), {hasAmber: true, outside: []});
				await mother.click('text=Объяснить');
				await school.sends(mother, () => mother.click('.ill .go'));
				await show('home');
				assert.deepEqual(await amberIn('main'), {hasAmber: false, outside: []});
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
