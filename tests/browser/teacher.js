// node teacher.js OUTPUT: the teacher's week, and a lesson by keyboard and on a phone. OUTPUT is what lifelike.sh has printed.
const assert = require('node:assert/strict');
const {open, checkScreen, run, settled, PHONE} = require('./lib.js');
const fileTests = require('./teacher_files.js');

const TODAY = 20261217,
	ROLE = 'ROLE_SUBJECT_TEACHER';
const plain = text => text.replace(/\s+/g, ' ').trim();

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ask, state, sends} = school;
	let teacher, pages;
	async function setUp() {
		teacher = await visit('teacher');
		({pages} = (await ask(teacher, 'ListPages', {})).body);
	}
	const record = async event => assert.equal((await school.record(teacher, ROLE, event)).status, 200),
		lessonAt = async (page, slot, day = TODAY) =>
			(await ask(teacher, 'GetPage', {page, fromDay: day, toDay: day})).body.lessons?.find(l => l.slot === slot),
		// Playwright's keyboard has no Cyrillic.
		type = (key, code) =>
			teacher.evaluate(more => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {...more, bubbles: true})), {
				key,
				code
			}),
		here = p => p.locator('td.here');
	async function begin(p, page, slot) {
		await go(p, `page/${page}`);
		await school.begin(p, slot);
	}
	// The element lies whole in the window.
	async function assertInView(p, selector) {
		const {y, height} = await p.locator(selector).boundingBox();
		assert.ok(y >= 0 && y + height <= p.viewportSize().height, `${selector} is at ${y}`);
	}

	const tests = [
		[
			'the week lists what is still to record by its deadline, and a line goes when it is recorded beside the week',
			async () => {
				const [{page, className}] = pages,
					[old, recent, work] = ['7100001', '7100002', '7100003'];
				await record({day: 20261216, lessonHeld: {lesson: recent, page, slot: 11, topic: 'Повторение'}});
				await record({day: 20261216, attendanceTaken: {lesson: recent}});
				await record({day: 20261216, homeworkSet: {lesson: recent, text: '§ 1', dueDay: TODAY}});
				await record({day: 20261216, workSet: {work, lesson: recent, workKind: 'WORK_KIND_TEST', weight: 1}});
				await record({day: 20261214, lessonHeld: {lesson: old, page, slot: 11, topic: 'Забытый урок'}});
				await go(teacher, 'today');
				for (const more of await teacher.locator('.due > button').all()) await more.click();
				const lines = async () =>
					(await teacher.locator('.todo li').allInnerTexts()).map(plain).filter(x => x.includes('11-й'));
				const [first, second] = await lines();
				// The school was set up today, so the limit of a roll call has not passed.
				assert.match(first, new RegExp(`^${className}, пн 14 дек, 11-й урок перекличка.* до 12:00 18 декабря$`));
				assert.match(second, /ср 16 дек, 11-й урок контрольная работа: нет отметок у \d+ ученик.* до 23 декабря$/);
				const cell = teacher.locator(`[data-key="${page}/20261214/11"]`);
				assert.match(plain(await cell.innerText()), /11-й урок нет переклички Забытый урок$/);

				await cell.click();
				await teacher.waitForSelector('aside .topic');
				await teacher.waitForFunction(() => document.querySelector('aside .topic').value === 'Забытый урок');
				await checkScreen(teacher, 'the week');
				await sends(teacher, () => teacher.click('aside >> text=Все на месте'));
				await cell.locator('text=✓ записан').waitFor();
				assert.deepEqual(await lines(), [second]);
				assert.equal((await lessonAt(page, 11, 20261214)).attendanceTaken, true);

				await teacher.click('[aria-label="Прошлая неделя"]');
				await teacher.waitForSelector('h1 >> text=/7.*–.*1[12].декабря/');
				await school.ready(teacher);
			}
		],
		[
			'a lesson by keyboard takes at most 33 presses',
			async () => {
				const [{page}] = pages;
				await begin(teacher, page, 9);
				let presses = 0;
				const press = async (...keys) => {
					for (const key of keys) await teacher.keyboard.press(key);
					presses += keys.length;
				};
				await press('ArrowDown', 'ArrowDown', 'y', 'ArrowDown', 'ArrowDown', 'ArrowDown', 'y', 'l');
				await teacher.keyboard.insertText('Проценты');
				await press('Enter');
				await teacher.keyboard.insertText('§ 20');
				await checkScreen(teacher, 'the journal page');
				await teacher.focus('.hw');
				await press('Control+Enter', 'ArrowDown');
				for (const digit of '545345') await press(digit, 'Enter', 'ArrowDown');
				await press('ArrowUp', 'ArrowUp', '4', 'Enter');
				await state(teacher, 'Всё записано');
				const {topic, homework, attendance, marks} = await lessonAt(page, 9);
				assert.deepEqual([topic, homework[0].text, attendance.length, marks.length], ['Проценты', '§ 20', 2, 6]);
				assert.equal(marks.filter(m => m.corrections).length, 1);
				assert.ok(presses <= 33, `${presses} presses`);
			}
		],
		[
			'roll call, topic, homework and a comment come back after a reload, and nothing of them is sent',
			async () => {
				const [{page}] = pages;
				await begin(teacher, page, 10);
				await teacher.keyboard.press('y');
				await state(teacher, 'Черновик: перекличка');
				await teacher.fill('.topic', 'Доли');
				await teacher.fill('.hw', '§ 18');
				await teacher.keyboard.press('Escape');
				await teacher.fill('.comment', 'Молодец');
				await teacher.waitForFunction(async () => {
					const drafts = await import(document.querySelector('script[src$="app.js"]').src.replace('app.js', 'lib/drafts.js'));
					while (drafts.isAtRisk()) await new Promise(done => requestAnimationFrame(done));
					return true;
				});
				await reload(teacher);
				await go(teacher, `page/${page}/${TODAY}/10`);
				const fields = () => Promise.all(['.topic', '.hw', '.comment'].map(field => teacher.inputValue(field)));
				assert.deepEqual([await here(teacher).textContent(), await fields()], ['Н', ['Доли', '§ 18', 'Молодец']]);
				assert.equal(await lessonAt(page, 10), undefined);
				await teacher.press('.comment', 'Escape');
				await teacher.click('text=Стереть черновик');
				await state(teacher, 'Всё записано');
				assert.deepEqual([await here(teacher).textContent(), await fields()], ['', ['', '', '']]);
			}
		],
		[
			'«Б» records nothing, and «5/4» gives two marks',
			async () => {
				const [{page}] = pages;
				await school.atLesson(teacher, page, 12);
				for (const [key, code] of [['б'], ['Б'], [',', 'Comma']]) {
					await type(key, code);
					await teacher.waitForSelector('.tip >> text=/Отсутствие отмечают/');
					assert.equal(await here(teacher).textContent(), '');
				}
				for (const key of ['5', '/', '4']) await teacher.keyboard.press(key);
				await teacher.waitForSelector('.ask >> text=/Две отметки/');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Всё записано');
				const {marks, works} = await lessonAt(page, 12);
				assert.deepEqual(
					marks.map(m => [m.mark.number, m.work]),
					[
						[5, undefined],
						[4, works[0].work]
					]
				);
				assert.equal(marks[0].pupil, marks[1].pupil);
			}
		],
		[
			'a pasted text that is too long is never cut without a word',
			async () => {
				const [{page}] = pages,
					long = 'я'.repeat(2050);
				await school.atLesson(teacher, page, 12);
				await teacher.click('text=Записать задание');
				await teacher.keyboard.insertText(long);
				await teacher.waitForSelector('form .bad >> text=/2050.знаков/');
				await teacher.click('text=Записать урок');
				await settled(teacher);
				assert.equal(await teacher.inputValue('.hw'), long);
				assert.equal((await lessonAt(page, 12)).homework, undefined);
				await teacher.click('text=Стереть черновик');
				await teacher.focus('.comment');
				await teacher.keyboard.insertText(long);
				assert.match(await teacher.locator('.comment').evaluate(x => x.value + x.validationMessage), /^В тексте 2050/);
				await teacher.keyboard.press('Escape');
			}
		],
		[
			'«То же для…» makes the homework a draft of the parallel class, and asks before it replaces one',
			async () => {
				const [{page, grade, subject}] = pages,
					deputy = await visit('deputy'),
					{facts} = (await ask(deputy, 'GetSchool', {})).body;
				for (const {classId} of facts.flatMap(f => f.event.classFormed || []).filter(c => c.grade === grade))
					for (const their of (await ask(deputy, 'ListPages', {classId})).body.pages)
						if (their.subject === subject && !pages.some(p => p.page === their.page)) {
							const teachingAssigned = {teacher: await school.person(teacher), page: their.page, fromDay: TODAY};
							assert.equal((await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, teachingAssigned})).status, 200);
						}
				await reload(teacher);
				await school.atLesson(teacher, page, 8);
				const give = async text => {
					await teacher.click('.lessonbox .do button');
					await teacher.fill('.hw', text);
					await teacher.check('.same:not(.hand) input >> nth=0');
					await sends(teacher, () => teacher.click('text=Записать урок'));
				};
				const drafts = () =>
					teacher.evaluate(async () => {
						const all = (
							await import(document.querySelector('script[src$="app.js"]').src.replace('app.js', 'lib/drafts.js'))
						).all();
						return all.map(d => [d.href, d.value.fields.homework]);
					});
				await give('Упр. 1');
				// The parallel class may have had its lesson today.
				await teacher.waitForSelector('dialog, .state:has-text("Черновик: урок")');
				if (await teacher.isVisible('dialog')) await teacher.click('dialog >> text="Заменить"');
				await state(teacher, 'Черновик: урок');
				await give('Упр. 2');
				await teacher.waitForSelector('dialog >> text=/«Упр\\..1»/');
				await teacher.click('dialog >> text=Оставить прежнее');
				assert.equal((await drafts())[0][1], 'Упр. 1');
				await give('Упр. 3');
				await teacher.click('dialog >> text="Заменить"');
				await settled(teacher);
				const [[href, text]] = await drafts(),
					[, , other, day, slot] = href.split('/');
				assert.deepEqual([other !== page, text], [true, 'Упр. 3']);
				assert.ok(!JSON.stringify((await lessonAt(other, +slot, +day)) || {}).includes('Упр. 3'), 'a draft is not recorded');
				await go(teacher, href.slice(2));
				await teacher.click('text=Стереть черновик');
				await state(teacher, 'Всё записано');
			}
		],
		[
			'a lesson on a phone takes at most 23 taps, and its main button is always in view',
			async () => {
				const p = await visit('teacher', {...PHONE, viewport: {width: 360, height: 640}}),
					{page} = pages[1];
				await checkScreen(p, 'the day on a phone');
				await record({day: TODAY, lessonHeld: {lesson: '7100010', page, slot: 12}});
				await go(p, 'today');
				let taps = 0;
				const tap = async (...places) => {
						for (const place of places) await p.tap(place);
						taps += places.length;
					},
					pupil = n => `tbody th >> nth=${n}`,
					key = text => `.pad >> text="${text}"`;
				await tap(`[data-key="${page}/${TODAY}/12"]`);
				await p.waitForSelector('.grid.one');
				await school.ready(p);
				const {width, height} = await here(p).boundingBox();
				assert.ok(width >= 44 && height >= 44, `a cell has ${width} × ${height} px`);
				await tap(pupil(1), key('Н'), pupil(3), key('Н'));
				await assertInView(p, '.dock .go');
				await checkScreen(p, 'the pupils on a phone');
				await sends(p, () => tap('.dock >> text=Остальные на месте'));
				await tap('.dock >> text=Тема и задание');
				await p.keyboard.insertText('Проценты');
				await p.keyboard.press('Enter');
				taps++;
				await p.keyboard.insertText('§ 20');
				await checkScreen(p, 'the form on a phone');
				// As with the keyboard up.
				await p.setViewportSize({width: 360, height: 340});
				await p.waitForSelector('body[data-low]');
				for (const part of ['.hw', '.record .go']) await assertInView(p, part);
				await p.setViewportSize({width: 360, height: 640});
				await p.waitForSelector('body:not([data-low])');
				await assertInView(p, '.record .go');
				await sends(p, () => tap('.record .go'));
				for (const n of [0, 2, 4, 5, 6, 7]) await tap(pupil(n), key('5'));
				await tap(pupil(2), key('4'));
				await p.tap('.cellbox >> text=Готово'); // Or three seconds.
				await state(p, 'Всё записано');
				const {topic, homework, attendance, marks} = await lessonAt(page, 12);
				assert.deepEqual([topic, homework[0].text, attendance.length], ['Проценты', '§ 20', 2]);
				assert.deepEqual(marks.map(m => m.mark.number).sort(), [4, 5, 5, 5, 5, 5]);
				assert.ok(taps <= 23, `${taps} taps`);
				assert.equal(plain(await p.innerText('.dock')).replace(/\s+/g, ' '), '✓ Урок записан Тема и задание К урокам');
				await checkScreen(p, 'a lesson that is done on a phone');

				await p.tap('.dock >> text=Тема и задание');
				await p.goBack();
				await p.waitForSelector('body[data-view=pupils]');
				await p.tap('.lessonhead button');
				for (const part of ['.periods >> text=Год', '.periods >> text=Печать', 'td.avg >> nth=0']) await assertInView(p, part);
				await checkScreen(p, 'the quarter on a phone');
			}
		],
		[
			'a phone opens the same lesson after a reload, names its subject, and leads to the draft of another lesson',
			async () => {
				const p = await visit('teacher', PHONE),
					{page, className, subjectName} = pages[2];
				await begin(p, page, 11);
				await p.waitForSelector('body[data-view=pupils]');
				await sends(p, () => p.tap('.dock >> text=Все на месте'));
				await reload(p);
				assert.equal(await p.getAttribute('body', 'data-view'), 'pupils');
				assert.equal(plain(await p.innerText('.lessonhead h1')), `${className}, ${subjectName} чт 17, 11-й урок`);

				await p.tap('.dock >> text=Тема и задание');
				await p.fill('.topic', 'Доли');
				await state(p, 'Черновик');
				await go(p, `page/${page}`);
				await p.tap('.state');
				await p.waitForSelector(`dialog a[href="#/page/${page}/${TODAY}/11"]`);
			}
		],
		[
			"a phone's quarter shows the works of the cursor's lesson too",
			async () => {
				const p = await visit('teacher', PHONE),
					{page} = pages[3],
					lesson = '7100020';
				await record({day: TODAY, lessonHeld: {lesson, page, slot: 11}});
				await record({day: TODAY, workSet: {work: '7100021', lesson, workKind: 'WORK_KIND_TEST', weight: 1}});
				await go(p, `page/${page}/${TODAY}/11`);
				await p.tap('.lessonhead button');
				const [day, mean] = await Promise.all(['th.day.here', 'th.avg'].map(head => p.locator(head).boundingBox()));
				assert.ok(day.x + day.width <= mean.x + 2, `the lesson ends at ${day.x + day.width}, behind the mean at ${mean.x}`);
			}
		],
		...fileTests(school, () => teacher)
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
