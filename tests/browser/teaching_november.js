// node teaching_november.js OUTPUT: groups across classes, clubs and late divisions. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {open, run, needs, flaws, settled, PHONE} = require('./lib.js');
const {plain, cell, column, press, assign, choose, picture, fillIn} = require('./teaching_lib.js');

const TODAY = 20261116;

(async () => {
	const school = await open(process.argv[2]);
	let deputy, teacher;
	async function setUp() {
		[deputy, teacher] = await Promise.all(['deputy', 'teacher'].map(who => school.visit(who)));
	}
	const sends = name => school.sends(deputy, () => press(deputy, name));
	const record = async (p, role, event) => {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	};
	const pageOf = async (pupil, subject, day = TODAY) =>
		(await school.ask(deputy, 'ListPages', {pupil, day})).body.pages.find(p => p.subjectName === subject);
	async function hold(pupil, subject, slot, exceptions = []) {
		const {page} = await pageOf(pupil, subject);
		await record(teacher, 'ROLE_SUBJECT_TEACHER', {lessonHeld: {lesson: slot, page, slot, topic: 'Начало'}});
		await record(teacher, 'ROLE_SUBJECT_TEACHER', {attendanceTaken: {lesson: slot, exceptions}});
	}
	async function report(name, values) {
		const {index: minIndex} = (await school.ask(deputy, 'GetAccess', {})).body,
			data = {
				actor: {role: 'ROLE_DEPUTY'},
				minIndex,
				name,
				arguments: Object.entries(values).map(([key, value]) => ({name: key, value: `${value}`}))
			},
			answer = await deputy.request.post(`${school.address}api/ReportService/RunReport`, {data});
		assert.ok(answer.ok(), await answer.text());
		return answer.text();
	}
	const alone = async () => (await report('gaps', {from: TODAY, to: TODAY})).split('ученик не в группе').length - 1;
	const show = async name => {
		await school.go(deputy, 'groups');
		await press(deputy, name);
	};
	const tests = [
		[
			'a division crosses classes, its groups have different subjects, and it holds from enrolment',
			async () => {
				await school.go(deputy, 'groups');
				await fillIn(deputy, {Название: 'Профиль', Классы: '6–7', Группы: 'инженерная, гуманитарная'});
				await sends('Создать группы');
				for (const [i, subject] of ['Право', 'Черчение'].entries()) {
					await deputy.locator('.members thead button').nth(i).click();
					await fillIn(deputy, {Предмет: subject, 'Его учитель': 'Котова Женя'});
					await sends('Записать группу');
				}
				assert.equal(await alone(), 8);
				await deputy.focus('.members input');
				await deputy.keyboard.type('1212312');
				await sends('Записать состав');
				await picture(deputy, 'teaching-groups');
				assert.deepEqual(await flaws(deputy), []);
				for (const pupil of [105, 110])
					assert.equal((await pageOf(pupil, 'Право', 20260901)).className, '6А и 7А, Профиль, гуманитарная');
				assert.equal(await alone(), 1, 'who learns another subject, or none, is not missed');
				await press(deputy, 'Остальных поровну');
				await sends('Записать состав');
				assert.equal(await alone(), 0);
			}
		],
		[
			'after the first lesson a pupil changes the group from today, and the page cannot be removed',
			async () => {
				needs('a division crosses');
				await hold(105, 'Право', 1);
				await show('Профиль');
				await choose(deputy, 'Жуков', 'инженерная');
				assert.deepEqual(
					(await sends('Записать состав')).map(e => [e.day, Object.keys(e)[1]]),
					[
						[20261115, 'groupLeft'],
						[TODAY, 'groupJoined']
					]
				);
				await school.go(deputy, `teaching/${(await pageOf(105, 'Право')).page}`);
				assert.match(plain(await deputy.textContent('.side')), /На странице есть записи/);
			}
		],
		[
			'the first day of a division is corrected both ways, and later changes stay',
			async () => {
				needs('after the first lesson');
				await show('Профиль');
				await press(deputy, 'Исправить день');
				await deputy.fill('.side .dayfield', '01.10.2026');
				await sends('Записать день');
				assert.equal(await pageOf(107, 'Право', 20260930), undefined);
				await deputy.fill('.confirm .dayfield', '01.09.2026');
				await sends('Записать состав');
				assert.ok(await pageOf(107, 'Право', 20260901));
				assert.equal(await pageOf(107, 'Право'), undefined);
			}
		],
		[
			'a club misses nobody, has no marks, makes nobody absent, and keeps a pupil who changes the class',
			async () => {
				needs('after the first lesson');
				await school.go(deputy, 'groups');
				await fillIn(deputy, {'По желанию': true, 'Без отметок': true});
				assert.equal(await deputy.getByLabel('Вид занятий').inputValue(), 'SUBJECT_KIND_CLUB');
				await school.go(deputy, 'groups/club');
				assert.equal(await deputy.innerText('h1'), 'Новый кружок');
				await fillIn(deputy, {Название: 'Шахматы', Классы: '5-7', Учитель: 'Котова Женя'});
				await sends('Создать группы');
				await choose(deputy, 'Дудаев', 'Шахматы');
				await sends('Записать состав');
				await hold(105, 'Шахматы', 8, [{pupil: 105, code: 'ATTENDANCE_CODE_ABSENT'}]);
				assert.equal(await alone(), 0);
				assert.doesNotMatch(await report('absent', {day: TODAY}), /Дудаев/);
				assert.doesNotMatch(await report('sheet', {class: 20266, period: 20262}), /Шахматы/);
				await school.go(deputy, 'teaching');
				await press(deputy, 'Кружки');
				await cell(deputy, '5А, 6А, 7А, Шахматы').waitFor();
				const {facts} = (await school.ask(deputy, 'GetPerson', {person: 105})).body,
					{ref, event} = facts.findLast(f => f.event.pupilMoved);
				await record(deputy, 'ROLE_DEPUTY', {day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}});
				await record(deputy, 'ROLE_DEPUTY', {day: 20261117, pupilMoved: {pupil: 105, fromClass: 20266, toClass: 20267}});
				assert.ok(await pageOf(105, 'Шахматы', 20261118));

				// A cancellation that has lost its lesson makes the list of conflicts name the club.
				const {page} = await pageOf(105, 'Шахматы'),
					onWeekday = weekday => ({timetableSet: {page, hours: [{weekday, slot: 9, fromMinute: 900, toMinute: 960}]}});
				for (const change of [onWeekday(4), {day: 20261119, lessonCancelled: {page, slot: 9}}, onWeekday(5)])
					await record(deputy, 'ROLE_DEPUTY', change);
				await school.go(deputy, 'control');
				await school.reload(deputy);
				const name = await deputy.locator('.conflicts td b', {hasText: 'Шахматы'}).innerText();
				assert.equal(name.split('Шахматы').length, 2, name);
			}
		],
		[
			'a division gets another class, and a group without lessons is removed with its pupils',
			async () => {
				needs('the first day');
				await deputy.setViewportSize(PHONE.viewport);
				await show('Профиль');
				assert.deepEqual(await flaws(deputy), []);
				await press(deputy, 'Изменить деление');
				await fillIn(deputy, {Классы: '5А, 6А, 7А'});
				await sends('Записать деление');
				assert.equal(await alone(), 4);
				await deputy.locator('.members thead button').nth(1).click();
				await sends('Убрать группу с её составом и страницами');
				assert.equal(await pageOf(106, 'Черчение'), undefined);
			}
		],
		[
			'the members of a division come from a file',
			async () => {
				await deputy.setViewportSize({width: 1366, height: 768});
				await school.go(deputy, 'groups');
				await fillIn(deputy, {Название: 'Языки 5/6', Классы: '5А', Предмет: 'Латынь'});
				await sends('Создать группы');
				const [first, second] = await deputy.locator('.members tr.open th').allTextContents();
				await press(deputy, 'Состав из файла');
				await deputy.fill('.paste textarea', `ФИО\tГруппа\n${first}\t1\n${second}\t2\n`);
				await press(deputy, 'Прочитать таблицу');
				await press(deputy, 'Сравнить с журналом');
				await picture(deputy, 'groups-file');
				assert.match(plain(await deputy.textContent('main')), /В группе «5А, Языки 5\/6, группа 2» с 01\.09\.2026/);
				await press(deputy, 'Записать состав');
				await deputy.waitForSelector('text=✓ Записано');
				await press(deputy, 'К группам');
				assert.match(plain(await deputy.textContent('.side')), /Языки 5\/6\s?2 без группы/);
			}
		],
		[
			'a teacher with two grades in one hour writes both lessons from her week',
			async () => {
				const pages = [(await pageOf(101, 'Математика')).page, (await pageOf(106, 'История')).page];
				await record(deputy, 'ROLE_DEPUTY', {teachingAssigned: {teacher: '202', page: pages[1], fromDay: TODAY}});
				for (const page of pages) await record(deputy, 'ROLE_DEPUTY', {timetableSet: {page, hours: [{weekday: 1, slot: 7}]}});
				await school.reload(teacher);
				const both = teacher.locator(`.plan [data-key$="/${TODAY}/7"]`);
				for (const page of pages) {
					const lesson = teacher.locator(`[data-key="${page}/${TODAY}/7"]`);
					if (!(await lesson.getAttribute('aria-current'))) await lesson.click();
					await settled(teacher);
					await teacher.fill('.topic', `Тема ${page}`);
					await teacher.fill('.hw', '№ 5');
					await teacher.getByRole('button', {name: 'Записать урок'}).click();
					const events = await school.sends(teacher, () => teacher.getByRole('button', {name: 'Да, все'}).click());
					assert.deepEqual([events[0].lessonHeld.page, events[0].lessonHeld.topic], [page, `Тема ${page}`]);
				}
				assert.deepEqual(await both.locator('.how').allTextContents(), ['✓ записан', '✓ записан']);
			}
		],
		[
			'in the table of the load only namesakes have initials',
			async () => {
				await school.go(deputy, 'teaching');
				await assign(deputy, '5А, История', 'Котова Анна');
				assert.match((await column(deputy, '5А')).join(), /Цой 3.*История: Котова А\..*Математика: Котова Ж\./);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
