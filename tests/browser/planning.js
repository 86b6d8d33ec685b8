// node planning.js OUTPUT: a teacher announces, moves and cancels a work, in the school of test_evening.py, where 7А has a test
// in algebra on 25 November. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {alter, flaws, open, run, settled, PHONE} = require('./lib.js');

const [ALGEBRA, HISTORY, PHYSICS, TODAY] = ['514', '515', '516', 20261118];
const textOf = async (p, selector) => (await p.innerText(selector)).replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const kinds = events => events.map(e => Object.keys(e).at(-1));

(async () => {
	const school = await open(process.argv[2]),
		{visit, go, ask, sends, state} = school;
	let laptop, phone;
	async function setUp() {
		laptop = await visit('lapina', {viewport: {width: 1366, height: 768}});
		phone = await visit('lapina', {...PHONE, viewport: {width: 390, height: 780}});
	}
	async function look(p, name) {
		if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
		assert.deepEqual(await flaws(p, 'wcag22aa'), [], name);
	}
	async function record(p, role, event) {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
	const plan = (page, dueDay) => record(laptop, 'ROLE_SUBJECT_TEACHER', {workPlanned: {page, dueDay, workKind: 'WORK_KIND_DICTATION'}}),
		read = async page => (await ask(phone, 'GetPage', {page})).body,
		planned = async page => ((await read(page)).plannedWorks || []).map(w => `${w.day % 100} ${w.title || ''}`.trim()),
		choose = (p, day) => p.check(`.tests [value="202611${day}"]`),
		send = p => sends(p, () => p.click('.planning .go'));
	async function cancel(p) {
		await p.click('text="Отменить работу"');
		await sends(p, () => p.click('text=Да, отменить работу'));
	}

	const tests = [
		[
			'a work needs no lesson before it, a clash only warns, and of two moves she chooses one',
			async () => {
				await go(laptop, `page/${PHYSICS}/20261119`);
				await laptop.click('text=Объявить работу');
				await laptop.fill('.planning .wide', 'Сила трения');
				await school.reload(laptop);
				await choose(laptop, 25);
				assert.match(await textOf(laptop, '.planning .warn'), /^25 ноября у 7А ещё одна контрольная: алгебра/);
				assert.deepEqual(kinds(await send(laptop)), ['workPlanned']);
				assert.equal(await textOf(laptop, '.work.planned.here'), 'к/р ×3');
				await choose(laptop, 26);
				await look(laptop, '3-tests');

				await laptop.context().setOffline(true);
				await laptop.click('.planning .go');
				await laptop.waitForSelector('.planning >> text=/ждёт.сети/');
				await choose(laptop, 27);
				await laptop.click('.planning .go');
				await go(phone, `page/${PHYSICS}/20261125/3`);
				assert.deepEqual([await textOf(phone, '.dock'), await phone.isVisible('.pad')], ['Тема и задание', false]);
				await phone.tap('.dock .go');
				await choose(phone, 20);
				await look(phone, '3-tests-phone');
				await send(phone);
				await laptop.context().setOffline(false);
				await state(laptop, '1 запись расходится');
				await laptop.click('.state');
				await laptop.click('.conflict .option >> text=/27.ноября/');
				await sends(laptop, () => laptop.click('.conflict .go'));
				assert.deepEqual(await planned(PHYSICS), ['27 Сила трения']);
				await go(laptop, `page/${PHYSICS}/20261127`);
				await cancel(laptop);
				assert.deepEqual(await planned(PHYSICS), []);
			},
			true
		],
		[
			'on its day the first entry makes it a column, and a move takes an empty column away',
			async () => {
				await plan(PHYSICS, TODAY);
				await go(laptop, `page/${PHYSICS}/${TODAY}`);
				assert.deepEqual(kinds(await sends(laptop, () => laptop.click('.roll button'))), ['lessonHeld', 'workSet', 'attendanceTaken']);
				await laptop.click('text=Перенести или отменить работу');
				await choose(laptop, 19);
				assert.deepEqual(kinds(await send(laptop)), ['entryVoided', 'workPlanned']);
				assert.equal((await read(PHYSICS)).lessons[0].works, undefined);

				await plan(ALGEBRA, TODAY);
				await go(laptop, `page/${ALGEBRA}/${TODAY}`);
				for (const key of ['ArrowRight', 'Delete']) await laptop.keyboard.press(key);
				assert.match(await textOf(laptop, '.pop'), /объявленной работы/);
				for (const wanted of [['workSet', 'markSet', 'markSet'], ['markSet', 'markSet']]) {
					await laptop.keyboard.type('54');
					assert.deepEqual(kinds(await sends(laptop, () => laptop.keyboard.press('Enter'))), wanted);
				}
			}
		],
		[
			'a move that has waited leaves the column, if another device has put a mark there',
			async () => {
				const teach = event => record(phone, 'ROLE_SUBJECT_TEACHER', event),
					[lesson, work, workKind] = [`${ALGEBRA}18`, '9100', 'WORK_KIND_LABORATORY'];
				await teach({day: TODAY - 7, lessonHeld: {lesson: '9001', page: ALGEBRA, slot: 2}});
				await teach({day: TODAY - 7, workPlanned: {page: ALGEBRA, dueDay: TODAY, workKind, title: 'Графики'}});
				await teach({workSet: {work, lesson, workKind, weight: 1}});
				await go(laptop, `page/${ALGEBRA}/${TODAY}`);
				await laptop.click('text=Перенести или отменить работу');
				await choose(laptop, 27);
				await laptop.context().setOffline(true);
				await laptop.click('.planning .go');
				await state(laptop, 'Нет сети');
				await teach({markSet: {pupil: '101', work, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}}});
				await laptop.context().setOffline(false);
				await state(laptop, 'Всё записано');
				assert.ok((await read(ALGEBRA)).lessons.at(-1).marks?.some(m => m.work === work));
				assert.ok((await planned(ALGEBRA)).includes('27 Графики'));
			},
			true
		],
		[
			'a work of a cancelled lesson is named to the teacher, and in the schedule of the deputy',
			async () => {
				const deputy = await visit('deputy', {viewport: {width: 1366, height: 768}});
				await plan(HISTORY, 20261124);
				await record(deputy, 'ROLE_DEPUTY', {day: 20261124, lessonCancelled: {page: HISTORY, slot: 1}});
				await go(deputy, 'report/tests');
				assert.match(await textOf(deputy, 'main table'), /24\.11\.2026.*История Диктант.*урока нет/);
				await look(deputy, '3-tests-schedule');
				await go(laptop, `page/${HISTORY}`);
				assert.match(await textOf(laptop, '.planning'), /24 ноября урока нет/);
				await laptop.click('text=Перенести или отменить работу');
				await choose(laptop, 26);
				await send(laptop);
				assert.deepEqual(await planned(HISTORY), ['26']);
			}
		],
		[
			'near the end of a quarter she plans for the next one, and finds the work there before it begins',
			async () => {
				const {facts} = (await ask(laptop, 'GetSchool', {})).body,
					second = facts.map(f => f.event.periodDefined).find(p => p?.lastDay === 20261130),
					periodDefined = {...second, period: '9200', number: 3, firstDay: 20261214, lastDay: 20261230};
				await record(await visit('deputy'), 'ROLE_DEPUTY', {periodDefined});
				await plan(HISTORY, 20261217);
				await go(laptop, `page/${PHYSICS}/20261120`);
				await school.reload(laptop);
				await laptop.click('text=Объявить работу');
				await laptop.check('.tests [value="20261217"]');
				assert.match(await textOf(laptop, '.planning .warn'), /^17 декабря у 7А ещё одна контрольная: история/);
				await send(laptop);
				await laptop.waitForSelector('.planning a[href$="20261217"]');
				await laptop.click('text=Объявить работу');
				assert.match(await textOf(laptop, '.tests tr:has([value="20261217"])'), /История и ваша/);
				await look(laptop, '3-tests-two-quarters');
				await laptop.click('.planning >> text=Закрыть');
				await laptop.click('text=/Работы на.III/');
				await laptop.waitForSelector('.lessonbox h2 >> text=/16.декабря/');
				await laptop.keyboard.press('ArrowRight');
				await laptop.waitForSelector('.tests [value="20261217"]:checked');
				await look(laptop, '3-tests-next-quarter');
				await cancel(laptop);
				assert.ok(!(await planned(PHYSICS)).includes('17'));
			}
		],
		[
			'at level 11 a work is announced as homework, and at level 12 such a work can be moved',
			async () => {
				const restore = await alter(laptop, 'GetAccess', answer => ({...answer, level: 11}));
				await go(laptop, `page/${ALGEBRA}/20261119`);
				await school.reload(laptop);
				await laptop.click('text=Объявить работу');
				const [{day, homeworkSet}] = await send(laptop);
				assert.deepEqual([day, homeworkSet.text, homeworkSet.dueDay], [TODAY, 'Контрольная работа', 20261119]);
				await restore();

				const {ref} = (await read(ALGEBRA)).lessons.at(-1).homework.at(-1),
					old = {ref, day: 20261119, slot: 3, announcedDay: day, workKind: 'WORK_KIND_TEST', isFromHomework: true};
				await alter(laptop, 'GetPage', answer => ({...answer, plannedWorks: [old]}));
				await school.reload(laptop);
				await choose(laptop, 26);
				assert.deepEqual(kinds(await send(laptop)), ['entryVoided', 'workPlanned']);
				await settled(laptop);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
