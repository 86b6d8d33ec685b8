// node corrections.js OUTPUT: a page of the journal on which something stands already. OUTPUT is what lifelike.sh has printed.
const assert = require('node:assert/strict');
const {open, run, settled, hold} = require('./lib.js');

const TODAY = 20261217,
	YESTERDAY = 20261216,
	TEACHER = 'ROLE_SUBJECT_TEACHER';
const mark = number => ({markKind: 'MARK_KIND_NUMBER', number});

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, state, ask} = school;
	let teacher, today, other, page, pupils, results, lesson;
	const read = async (id = page) => (await ask(teacher, 'GetPage', {page: id, fromDay: TODAY - 100, toDay: TODAY})).body;
	async function setUp() {
		teacher = await visit('teacher');
		if (pupils) return;
		[today, other] = (await ask(teacher, 'GetTimetable', {fromDay: TODAY, toDay: TODAY})).body.lessons;
		({page} = today.page);
		({pupils, results} = await read());
	}
	// As from another window, or by somebody else.
	const record = async (event, p = teacher, role = TEACHER) => {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event});
		assert.equal(status, 200, body.ru);
	};
	const given = async () => (await read()).lessons.find(l => l.lesson === lesson).homework,
		press = async (...keys) => {
			for (const key of keys) await teacher.keyboard.press(key);
		};
	// What the next act of this teacher sends.
	const sent = async act => {
		const events = await school.sends(teacher, act);
		await state(teacher, 'Всё записано');
		return events;
	};
	const look = () => go(teacher, `page/${page}/${TODAY}/12`),
		// A day without a lesson.
		homework = {text: '§ 15', dueDay: 20270131},
		atLesson = async (has = {homework}) => {
			lesson = await school.atLesson(teacher, page, 12, has);
		};
	// The window of a colleague who has the teacher's other lesson of today.
	let isSent = false;
	async function substitute() {
		const colleague = await visit('class-teacher'),
			ids = {absent: await school.person(teacher), substitute: await school.person(colleague)},
			substitutionSet = {...ids, page: other.page.page, slot: other.slot, fromDay: TODAY, toDay: TODAY};
		if (!isSent) await record({substitutionSet}, await visit('deputy'), 'ROLE_DEPUTY');
		isSent = true;
		return colleague;
	}
	const row = n => teacher.locator('tbody tr').nth(n),
		cell = n => row(n).locator('td.today').last();

	const tests = [
		[
			'a final mark of an earlier day is corrected, and taken away',
			async () => {
				const {facts} = (await ask(teacher, 'GetSchool', {})).body,
					{period} = facts
						.map(f => f.event.periodDefined)
						.find(
							p => p?.periodKind === 'PERIOD_KIND_QUARTER' && p.lastDay >= TODAY && results.some(r => r.period === p.period)
						),
					finalMarkSet = {pupil: pupils[0].person, page, period, mark: mark(3)};
				await record({day: YESTERDAY, finalMarkSet});
				await look();
				const final = row(0).locator('td.final');
				await final.click();
				await sent(() => press('4', 'Enter', 'ArrowDown', 'Enter'));
				assert.equal(await final.locator('b').textContent(), '4');
				await final.click();
				await sent(() => press('Delete', 'ArrowDown', 'Enter'));
				assert.equal(await final.locator('b').count(), 0);
				assert.ok(!(await read()).results.find(r => r.pupil === pupils[0].person && r.period === period).finalMark);
			}
		],
		[
			'a form that nobody has touched follows the journal: homework of another window stays',
			async () => {
				await atLesson({exceptions: null});
				await teacher.focus('.topic');
				await record({homeworkSet: {lesson, ...homework}});
				await school.hears(teacher);
				await settled(teacher);
				await sent(() => press('Control+Enter', 'Enter'));
				assert.equal((await given())[0]?.text, '§ 15');
			}
		],
		[
			'the day for which homework is due can be changed alone',
			async () => {
				await atLesson();
				await teacher.click('text=Исправить тему или задание');
				const due = teacher.locator('.lessonbox .line select');
				assert.equal(await due.inputValue(), '20270131', 'what is recorded is chosen');
				await due.selectOption({index: 0});
				await state(teacher, 'Черновик: урок');
				const chosen = await due.inputValue();
				await sent(() => teacher.click('text=Записать урок'));
				const [now] = await given();
				assert.deepEqual([String(now.dueDay), now.text], [chosen, '§ 15']);
			}
		],
		[
			'homework and a roll call that somebody has changed meanwhile are joined or asked about',
			async () => {
				await atLesson();
				const elsewhere = await visit('teacher'),
					{
						attendanceRef,
						homework: [first]
					} = (await read()).lessons.find(l => l.lesson === lesson),
					exceptions = [{pupil: pupils.at(-1).person, code: 'ATTENDANCE_CODE_LATE'}],
					instead = (replaces, event) => record({replaces, correctionReason: 'CORRECTION_REASON_SLIP', ...event}, elsewhere);
				await teacher.route('**/api/**', route => route.abort());
				await teacher.click('text=Исправить тему или задание');
				await teacher.fill('.hw', '§ 16');
				await press('Control+Enter', 'y');
				await state(teacher, 'Нет связи со школой');
				await instead(first.ref, {homeworkSet: {lesson, text: '§ 17', dueDay: first.dueDay}});
				await instead(attendanceRef, {attendanceTaken: {lesson, exceptions}});
				await teacher.unroute('**/api/**');
				await teacher.waitForFunction(() => /^1.запись.расходится\. Выберите.верную$/.test(document.querySelector('.state').textContent));
				await teacher.waitForSelector('.lessonbox dd >> text=§ 17');
				await teacher.waitForSelector('.lessonbox dd >> text=/Нет: .*Опоздали: /');
				await teacher.click('.state');
				await teacher.click('text=Соединить и поправить');
				assert.equal(await teacher.inputValue('.conflict textarea'), '§ 17\n§ 16');
				await teacher.fill('.conflict textarea', '§ 16 и 17');
				await sent(() => teacher.click('text=Задание соединить'));
				assert.deepEqual((await given()).map(x => x.text), ['§ 16 и 17']);
				const now = (await read()).lessons.find(l => l.lesson === lesson);
				await instead(now.attendanceRef, {attendanceTaken: {lesson, exceptions: []}});
				await teacher.keyboard.press('Escape');
			},
			'requests fail'
		],
		[
			'a lesson that is refused keeps its topic, homework and roll call, and can be sent again',
			async () => {
				await look();
				await school.begin(teacher, 9);
				await press('y');
				await teacher.fill('.topic', 'Проценты');
				await teacher.fill('.hw', '§ 20');
				await teacher.route('**/Append', route => route.fulfill({status: 409, json: {code: 9, ru: 'Сейчас нельзя.'}}));
				await teacher.click('text=Записать урок');
				await teacher.waitForSelector('.lessonbox .bad >> text=Сейчас нельзя');
				assert.equal(await teacher.inputValue('.topic'), 'Проценты');
				assert.equal(await teacher.inputValue('.hw'), '§ 20');
				await teacher.unroute('**/Append');
				const events = await sent(() => teacher.click('text=Записать урок'));
				assert.deepEqual(
					events.map(e => e.lessonHeld?.topic || e.homeworkSet?.text || e.attendanceTaken?.exceptions.length),
					['Проценты', 1, '§ 20']
				);
			},
			'requests fail'
		],
		[
			'what is begun for a lesson stays when another window records the lesson first',
			async () => {
				const id = '240518168579';
				await look();
				await school.begin(teacher, 11);
				await press('y');
				await teacher.fill('.hw', 'Начато здесь');
				await record({lessonHeld: {lesson: id, page, slot: 11, topic: 'Записана там'}});
				await record({attendanceTaken: {lesson: id, exceptions: []}});
				// This window has heard of the roll call too.
				await teacher.waitForSelector('th.work.here:not(.open)');
				await sent(() => press('Control+Enter'));
				const held = (await read()).lessons.find(l => l.lesson === id);
				assert.deepEqual([held.topic, held.homework[0].text, held.attendance.length], ['Записана там', 'Начато здесь', 1]);
			}
		],
		[
			'the roll call alone closes no form in which homework is written',
			async () => {
				await look();
				await school.begin(teacher, 10);
				assert.match(await teacher.textContent('.keys'), /Esc\sне\sзаписывать.*Delete\sстереть\sзапись/);
				await teacher.fill('.topic', 'Доли');
				await teacher.fill('.hw', '§ 18');
				await school.sends(teacher, () => teacher.click('.roll >> text=Все на месте'));
				await teacher.waitForSelector('.roll .dim >> text=/Перекличка.записана/');
				await state(teacher, 'Черновик: урок');
				assert.equal(await teacher.inputValue('.hw'), '§ 18');
				const [{homeworkSet}, ...more] = await sent(() => teacher.click('text=Записать урок'));
				assert.deepEqual([homeworkSet.text, more], ['§ 18', []]);
				await teacher.waitForSelector('.lessonbox dd >> text=§ 18');
			}
		],
		[
			'every correction has a reason: without a network it may arrive on another day',
			async () => {
				await atLesson();
				await cell(0).click();
				await sent(() => press('3', 'Enter', 'ArrowUp'));
				const [event] = await sent(() => press('4', 'Enter'));
				assert.equal(event.correctionReason, 'CORRECTION_REASON_SLIP');
				await cell(0).click();
				const [roll] = await sent(() => press('y'));
				assert.equal(roll.correctionReason, 'CORRECTION_REASON_SLIP');
			}
		],
		[
			'what changes while the page is being read is shown too',
			async () => {
				await atLesson();
				const markSet = {lesson, slot: 1, mark: mark(2)};
				const reads = await hold(teacher, '**/GetPage');
				await record({markSet: {...markSet, pupil: pupils[1].person}});
				const slow = await reads.next(),
					response = await slow.fetch();
				await record({markSet: {...markSet, pupil: pupils[2].person}});
				await school.hears(teacher);
				await reads.end();
				await slow.fulfill({response});
				for (const n of [1, 2]) await cell(n).locator('b >> text=2').waitFor();
			}
		],
		[
			'who holds the page corrects what a substitute wrote, and says why',
			async () => {
				const colleague = await substitute(),
					their = {page: other.page.page, slot: other.slot},
					{pupils: all, lessons} = await read(their.page),
					{marks = []} = lessons.find(l => l.lesson === other.lesson),
					{person, name} = all.find(p => !marks.some(m => m.pupil === p.person)),
					corrected = teacher
						.locator('tr', {has: teacher.locator(`th[title="${name}"]`)})
						.locator('td.today')
						.first();
				const markSet = {lesson: other.lesson, pupil: person, slot: 1, mark: mark(2)};
				await record({markSet}, colleague, 'ROLE_SUBSTITUTE');
				await record({homeworkSet: {lesson: other.lesson, text: 'Упр. 7', dueDay: 20261218}}, colleague, 'ROLE_SUBSTITUTE');
				await go(teacher, `page/${their.page}/${TODAY}/${their.slot}`);
				await corrected.click();
				await corrected.locator('b >> text=2').waitFor();
				await press('3', 'Enter');
				await teacher.waitForSelector('.ask >> text=Прежняя запись');
				await sent(() => press('ArrowDown', 'Enter'));
				assert.equal(await corrected.locator('b').textContent(), '3');
				await teacher.click('.lessonbox .do button');
				await teacher.fill('.hw', 'Повторить правило');
				await sent(() => press('Control+Enter'));
				await teacher.waitForSelector('.lessonbox dd >> text=Повторить правило');
			}
		],
		[
			'a substitute gives homework for the same lessons as the teacher of the page',
			async () => {
				const daysOf = async p => {
					await go(p, `page/${other.page.page}/${TODAY}/${other.slot}`);
					await p.click('.lessonbox .do button');
					return p.locator('.lessonbox .line option').allTextContents();
				};
				const days = await daysOf(teacher);
				assert.ok(days.length > 3);
				assert.deepEqual(await daysOf(await substitute()), days);
			}
		],
		[
			'a new teacher writes in the lessons before her first day too',
			async () => {
				const [colleague, deputy] = await Promise.all([visit('class-teacher'), visit('deputy')]),
					teachingAssigned = {teacher: await school.person(colleague), page, fromDay: TODAY};
				await record({teachingAssigned}, deputy, 'ROLE_DEPUTY');
				await school.reload(colleague);
				await go(colleague, `page/${page}`);
				const free = colleague.locator('tbody td:not(.today, .future, .avg, .final):empty').last();
				await free.click();
				await colleague.keyboard.press('5');
				await colleague.keyboard.press('Enter');
				await colleague.waitForSelector('td.here:not(.pencil) b >> text=5');
				await state(colleague, 'Всё записано');
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
