// node children.js OUTPUT: «Все», missed days and planned works, in the school of test_evening.py. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {alter, open, bytes, checkScreen, needs, run, settled, PHONE} = require('./lib.js');

const [UMAR, AMINA, KHAVA] = ['101', '102', '103'];
const [SPORT, ENGLISH, ALGEBRA, HISTORY, PHYSICS] = ['511', '512', '514', '515', '516'];
const [YESTERDAY, TODAY, TOMORROW] = [20261117, 20261118, 20261119];
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();

/** In the page: the captions that a line of the chart runs through, for all rows of five marks. */
async function crossedCaptions() {
	const app = document.querySelector('script[src$="app.js"]').src,
		[{trendChart}, {nextGoal}, {scaleOf}] = await Promise.all(['diary/chart', 'diary/trend', 'lib/marks'].map(name => import(new URL(`${name}.js`, app)))),
		crossed = [];
	for (let row = 0; row < 4 ** 5; row++) {
		const marks = [0, 2, 4, 6, 8].map(shift => ({number: 2 + ((row >> shift) & 3), weight: 1, when: ''})),
			chart = trendChart(marks, nextGoal(marks, scaleOf({scale: 'SCALE_FIVE'})), 5, true);
		document.querySelector('.trend').replaceWith(chart);
		const points = [...chart.querySelector('.c-line').points],
			along = points.slice(1).flatMap((to, i) => Array.from({length: 20}, (_, k) => ['x', 'y'].map(axis => to[axis] + ((points[i][axis] - to[axis]) * k) / 20)));
		for (const text of chart.querySelectorAll('text')) {
			const box = text.getBBox();
			if (along.some(([x, y]) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height))
				crossed.push(`${marks.map(m => m.number)}: ${text.textContent}`);
		}
	}
	return crossed.slice(0, 5);
}

(async () => {
	const school = await open(process.argv[2]),
		{visit, go} = school;
	let mother, deputy, lapina, isaeva;
	async function setUp() {
		[mother, deputy, lapina, isaeva] = [await visit('mother', PHONE), await visit('deputy'), await visit('lapina'), await visit('isaeva')];
	}
	const texts = async selector => (await mother.locator(selector).allInnerTexts()).map(plain);
	async function record(p, event, role = 'SUBJECT_TEACHER', personal = []) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	const miss = (p, lesson) => record(p, {attendanceTaken: {lesson, exceptions: [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}]}});
	async function show(place) {
		await go(mother, 'account');
		await go(mother, place);
		await settled(mother);
	}
	async function look(name) {
		for (const width of process.env.PICTURES ? [1366, 390] : []) {
			await mother.setViewportSize({width, height: 900});
			await mother.screenshot({path: `${process.env.PICTURES}/${name}-${width}.png`});
		}
		await checkScreen(mother, name);
	}

	const tests = [
		[
			'a parent of several children begins at «Все», which has a line only where there is work',
			async () => {
				assert.ok((await bytes(mother)) <= 100000);
				assert.deepEqual(await texts('.kids [aria-current]'), ['Все']);
				await record(lapina, {workPlanned: {page: HISTORY, dueDay: TOMORROW, workKind: 'WORK_KIND_TEST', title: 'Смута'}});
				await record(lapina, {homeworkSet: {lesson: `${ALGEBRA}18`, dueDay: TOMORROW, text: 'Сочинение'}});
				await record(deputy, {day: TOMORROW, lessonCancelled: {page: SPORT, slot: 1}}, 'DEPUTY');
				await mother.waitForSelector('.changed .warn');
				await mother.check('[aria-label="Сделано: Алгебра"]');
				assert.deepEqual(await texts('.dday h2, .dday li > div'), [
					'Сегодня, среда 18 ноября',
					'Амина до 19:40',
					'Завтра, четверг 19 ноября',
					'Умар к 9:15 До 12:20. 1-й урок отменён. История: контрольная работа.',
					'Хава'
				]);
				assert.deepEqual((await texts('.child')).slice(0, 4), [
					'Амина на сегодня',
					'Умар на завтра сделано 1 из 2',
					'Амина на завтра',
					'Хава на пятницу сделано 0 из 1'
				]);
				assert.deepEqual((await texts('.tasks:has-text("Умар") li')).slice(1, 4).map(line => line.replaceAll(' новое', '')), [
					'Алгебра № 498, 505 (а, б) Сочинение',
					'История Контрольная работа Смута',
					'Физика: задание ещё не записано'
				]);
				await show(`subjects/${UMAR}`);
				assert.ok((await texts('.subjects em')).includes('Контрольная работа: Смута, 19 ноября'));
			}
		],
		[
			'a held lesson has its topic, a missed one also what was set, and a missed day says so once',
			async () => {
				await record(lapina, {lessonHeld: {lesson: '9001', page: PHYSICS, slot: 3, topic: 'Сила трения'}});
				await record(lapina, {homeworkSet: {lesson: '9001', dueDay: 20261120, text: '§ 14'}});
				await miss(isaeva, `${ENGLISH}18`);
				await miss(lapina, `${ALGEBRA}18`);
				await show(`week/${UMAR}`);
				assert.deepEqual(await texts('.missed b, .att'), ['Пропущено 2 урока', 'Н', 'Н']);
				assert.equal((await texts(`#d${TODAY} .what`))[2], 'Физика каб. 30 Тема Сила трения');
				await miss(lapina, '9001');
				await show(`week/${UMAR}`);
				assert.deepEqual(await texts('.missed.asks, .att'), ['Пропущен весь день За II четверть 3 урока Сообщить причину']);
				assert.equal((await texts(`#d${TODAY} .what`))[2], 'Физика Лапина В. С. Тема Сила трения Задали § 14 к пт 20');
				await look('missed');
			}
		],
		[
			'the news of «Все» name the child, and have one line for a missed day and one for two marks of a work',
			async () => {
				needs('a held lesson');
				await record(lapina, {day: YESTERDAY, workSet: {work: '9002', lesson: `${HISTORY}17`, workKind: 'WORK_KIND_DICTATION', marks: 2, weight: 1}});
				for (const slot of [2, 1])
					await record(lapina, {day: YESTERDAY, markSet: {pupil: UMAR, work: '9002', slot, mark: {markKind: 'MARK_KIND_NUMBER', number: 2 * slot}}});
				await show('home');
				assert.deepEqual(await texts('.fresh li'), [
					'Н Умар пропуск, весь день. Причина неизвестна',
					'чт 19 Умар физкультура, урок отменён',
					'2/4 Умар история, диктант, вчера'
				]);
				await look('all');
			}
		],
		[
			'the list of absences follows what family and school say, and then the diary asks no more',
			async () => {
				needs('a held lesson');
				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_LATE', lateMinutes: 5}];
				await record(lapina, {day: YESTERDAY, attendanceTaken: {lesson: `${HISTORY}17`, exceptions}});
				await show('home/all/ill');
				await mother.waitForSelector('.ill');
				assert.equal(await mother.locator('.ill input:checked').count(), 0);
				await mother.getByLabel('Умар').check();
				await school.sends(mother, () => mother.click('.ill .go'));
				await mother.waitForSelector('.home:has(.child) .reported');
				assert.deepEqual(await texts('.reported div > p'), ['Умар пропуск'], 'his lessons are over');
				assert.deepEqual(await texts('.dday:has(.reported) h2'), ['Прошлые дни'], 'so it is not under tomorrow');
				await show(`week/${UMAR}`);
				assert.deepEqual(await texts('.missed:not(.asks)'), ['Пропущен весь день За II четверть 3 урока Семья сообщила причину']);
				await record(lapina, {absenceExcused: {pupil: UMAR, fromDay: TODAY, absenceReason: 'ABSENCE_REASON_ILLNESS'}}, 'CLASS_TEACHER');
				await mother.waitForSelector('.missed >> text=Болезнь');
				await mother.click('.missed small a');
				await mother.waitForSelector('.news');
				assert.deepEqual(await texts('main h2, .news li'), [
					'Пропуски 3 урока, 1 опоздание',
					'ср 18 ноября пропущено 3 урока. Болезнь Английский язык, Алгебра, Физика',
					'вт 17 ноября 1 опоздание История: опоздание на 5 мин'
				]);
				await look('absences');
			}
		],
		[
			'neither an excused absence nor a lateness is amber',
			async () => {
				needs('the list of absences');
				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_LATE'}];
				await record(lapina, {lessonHeld: {lesson: '9003', page: PHYSICS, slot: 4, topic: 'Сила упругости'}});
				await record(lapina, {attendanceTaken: {lesson: '9003', exceptions}});
				await show(`home/${UMAR}`);
				assert.deepEqual(await texts(`.fresh [href$="${TODAY}"] b.aside`), ['Н', 'ОП']);
				assert.deepEqual(await texts(`.fresh [href$="${TODAY}"] .warn`), []);
			}
		],
		[
			'homework for some pupils says that it is personal',
			async () => {
				const homeworkSet = {lesson: `${HISTORY}17`, dueDay: 20261124, pupils: [UMAR], textPart: 1};
				await record(lapina, {day: YESTERDAY, homeworkSet}, 'SUBJECT_TEACHER', [{subject: UMAR, text: 'Доклад', basis: 'BASIS_LAW'}]);
				await show(`week/${UMAR}/20261124`);
				assert.match(String(await texts('#d20261124 .hw')), /^Личное задание: Доклад/);
			}
		],
		[
			'a test at a cancelled lesson is named once, and not as due, also at level 11, where the node gives it no hour',
			async () => {
				const day = 20261125,
					withoutHour = diary => ({...diary, hours: diary.hours?.filter(hour => hour.slot)});
				await record(deputy, {day, lessonCancelled: {page: ALGEBRA, slot: 2}}, 'DEPUTY');
				for (const change of [diary => diary, withoutHour]) {
					const restore = await alter(mother, 'GetDiary', change);
					await show(`week/${UMAR}/${day}`);
					await restore();
					assert.deepEqual(await texts(`#d${day} .what:has-text("Алгебра")`), ['Алгебра урок отменён Контрольная работа: в этот день не состоится']);
				}
			}
		],
		[
			'«Все» names the holidays only if all children have them, until the first one returns',
			async () => {
				for (const [first, wanted] of [[20261123, ['Каникулы. В школу 23 ноября.']], [TODAY, []]]) {
					const isLeft = hour => hour.slot && hour.day >= (hour.subjectName === 'Чтение' ? 20261125 : first),
						restore = await alter(mother, 'GetDiary', diary => ({...diary, hours: diary.hours?.filter(isLeft), plannedWorks: []}));
					await show('home');
					await restore();
					assert.deepEqual(await texts('.calm:has-text("Каникулы")'), wanted);
				}
			}
		],
		[
			'a diary that does not open leaves the other children on «Все»',
			async () => {
				await mother.route('**/GetDiary', route =>
					route.request().postDataJSON().pupil === AMINA ? route.fulfill({status: 403, json: {code: 7}}) : route.continue()
				);
				await show('home');
				await mother.unroute('**/GetDiary');
				assert.match((await texts('.ahead'))[0], /№ 498.*Амина: дневник не открылся/);
			},
			'requests fail'
		],
		[
			"a child's tab has no message that is only about another child",
			async () => {
				const personal = [{subject: await school.person(deputy), text: 'Собрание в пятницу.', basis: 'BASIS_LAW'}],
					events = ['71', '93'].map(classId => ({day: TODAY, messageSent: {classId, textPart: 1}})),
					draft = {entryId: btoa('for both classes'), actor: {role: 'ROLE_DEPUTY'}, events};
				assert.equal((await school.ask(deputy, 'Append', {draft, personal})).status, 200);
				const counts = [];
				for (const place of ['home', `home/${UMAR}`, `home/${KHAVA}`, `home/${AMINA}`]) {
					await show(place);
					await mother.waitForSelector('.bar nav .unread');
					counts.push(await mother.locator('.fresh .envelope').count());
				}
				assert.deepEqual(counts, [1, 1, 1, 0]);
			}
		],
		[
			'the line of the chart crosses none of its captions',
			async () => {
				await show(`subjects/${UMAR}`);
				await mother.click('.subjects >> text=Английский');
				await mother.waitForSelector('.trend');
				if (process.env.PICTURES) await look('chart');
				assert.deepEqual(await mother.evaluate(crossedCaptions), []);
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
