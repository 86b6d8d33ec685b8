// node families.js OUTPUT: what passes between school and home. It is Monday, 16 November 2026, in the second quarter.
const assert = require('node:assert/strict');
const {open, flaws, checkScreen, run, needs} = require('./lib.js');
const {compose, follow, openRow, rowOf, say, texts} = require('./talk_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ask, record} = school;
	let teacher, head, guardian;
	async function setUp() {
		[teacher, head, guardian] = await Promise.all(['teacher', 'head', 'guardian'].map(x => visit(x)));
	}
	const plain = text => text.replace(/[\s\u2060]+/g, ' ');
	// A lesson of mathematics in 5А, which pupil 101 misses.
	const miss = async (day, exceptions = [{pupil: '101', code: 'ATTENDANCE_CODE_ABSENT'}]) => {
		const lesson = String(day);
		for (const event of [{lessonHeld: {lesson, page: '511', slot: 1, topic: 'Дроби'}}, {attendanceTaken: {lesson, exceptions}}])
			assert.equal((await record(teacher, 'ROLE_SUBJECT_TEACHER', {day, ...event})).status, 200);
	};
	const absences = async () => (await teacher.locator('.talks li small').allTextContents()).map(plain);
	const write = async (p, name, text) => {
		await go(p, 'messages');
		await compose(p, 'Всем', name);
		const names = await p.locator('main select').first().locator('option').allTextContents();
		await say(p, text);
		return names.slice(1).map(plain);
	};
	const reads = async text => {
		await go(guardian, 'messages');
		return rowOf(guardian, text).count();
	};
	const tests = [
		[
			'an absence of the last quarter waits for its reason',
			async () => {
				await miss(20261021);
				await go(teacher, 'absences');
				assert.deepEqual(await absences(), ['21 октября, 1 урок']);
			}
		],
		[
			'an older one is found by its quarter, and another class by its name',
			async () => {
				needs('an absence of the last quarter');
				await miss(20260902);
				await go(teacher, 'absences');
				await teacher.selectOption('[aria-label="Дни"]', {label: 'I четверть'});
				await teacher.waitForSelector('.talks li >> nth=1');
				assert.deepEqual(await absences(), ['21 октября, 1 урок', '2 сентября, 1 урок']);
				assert.deepEqual(await flaws(teacher), []);
				await teacher.selectOption('[aria-label="Класс"]', {label: '5Б'});
				await teacher.waitForSelector('text=Пропусков нет.');
			}
		],
		[
			'a day on which the pupil was there parts two absences, a weekend does not',
			async () => {
				for (const day of [20261109, 20261111, 20261113, 20261116]) await miss(day);
				await miss(20261110, []);
				await go(teacher, 'absences/51');
				assert.deepEqual((await absences()).slice(0, 2), ['11 – 16 ноября, 3 урока', '9 ноября, 1 урок']);
			}
		],
		[
			'a teacher writes to the families of all whom he teaches',
			async () => {
				const english = await visit('english'),
					group = '5 классы, английский, группа 1',
					names = await write(english, group, 'Возьмите словари');
				assert.deepEqual(names, ['5Б', group, 'Соколова Амина Игоревна']);
				assert.equal(await reads('Возьмите словари'), 1);
				await write(english, '5Б', 'Завтра контрольная');
				assert.equal(await reads('Завтра контрольная'), 1);
			}
		],
		[
			'messages and a week of the diary look the same if they come in portions',
			async () => {
				needs('a day on which the pupil was there');
				needs('a teacher writes to the families');
				const mother = await visit('guardian'),
					shown = async place => {
						await go(mother, place);
						await reload(mother);
						return plain(await mother.textContent('main'));
					},
					places = ['messages', 'week/101/20261109'],
					whole = [await shown(places[0]), await shown(places[1])],
					continued = new Set();
				await mother.route(/ListMessages|GetDiary/, async route => {
					const request = route.request().postDataJSON(),
						isCut = request.fromDay <= 20261110 && request.toDay > 20261110,
						less = request.limit ? {limit: 1} : isCut ? {toDay: 20261110} : {},
						response = await route.fetch({postData: {...request, ...less}});
					if (request.token || request.fromDay === 20261111) continued.add(route.request().url());
					await route.fulfill({json: {...(await response.json()), ...(isCut && {nextDay: 20261111})}});
				});
				assert.deepEqual([await shown(places[0]), await shown(places[1])], whole);
				assert.equal(continued.size, 2);
				await mother.unrouteAll({behavior: 'wait'});
			}
		],
		[
			'the head writes to one class or to all, and finds the text once',
			async () => {
				assert.deepEqual(await write(head, 'Все классы', 'Завтра карантин'), ['5А', '5Б', 'Все классы']);
				assert.equal(await head.locator('.inbox a').count(), 1);
				assert.deepEqual(await flaws(head), []);
				assert.equal(await reads('Завтра карантин'), 1, 'with a child in each class');
				await openRow(guardian, 'карантин');
				await follow(guardian, guardian.getByText('Ответить: Ислам'));
				await say(guardian, 'До какого дня?');
				await reload(head);
				assert.match(plain(await head.textContent('.talk')), /карантин.*До какого дня/);
				await write(head, '5А', 'Собрание в среду');
				assert.equal(await reads('Собрание в среду'), 1);
			}
		],
		[
			'a message says which child or class it is about',
			async () => {
				needs('a teacher writes');
				needs('the head writes');
				await go(guardian, 'messages');
				const title = async (p, text) => plain(await rowOf(p, text).locator('span').first().textContent());
				assert.match(await title(guardian, 'Собрание в среду'), /для 5А, \S+$/);
				assert.match(await title(guardian, 'Завтра контрольная'), /для 5Б, \S+$/);
				assert.match(await title(guardian, 'карантин'), /директор, для всех классов, \S+, \S+$/);
				await go(head, 'messages');
				assert.equal(await title(head, 'Собрание в среду'), '5А родителям');
				assert.equal(await title(head, 'карантин'), 'Для всех классов родителям');
				await compose(guardian, 'Классный руководитель');
				await say(guardian, 'Придём в десять');
				await go(teacher, 'messages');
				assert.match(await title(teacher, 'Придём в десять'), / Дадаев\S* \S+, 5[АБ]/);
			}
		],
		[
			'two families answer one announcement, and each answer of the teacher reaches only the family that it is for',
			async () => {
				const first = {p: guardian, name: 'Дадаева Петимат Алиевна', got: []},
					second = {p: await visit('neighbour'), name: 'Воскресенская Александра Константиновна', got: []};
				async function answer(p, text) {
					await go(p, 'messages');
					await openRow(p, 'экскурсия');
					await follow(p, p.getByText('Ответить'));
					await say(p, text);
				}
				async function answerFamily(family, text) {
					await go(teacher, 'messages');
					await openRow(teacher, new RegExp(`^${family.name.split(' ')[0]}`));
					const label = await say(teacher, `Ответ: ${text}`);
					family.got.unshift(`Ответ: ${text}`);
					for (const {p, name, got} of [first, second]) {
						const all = (await ask(p, 'ListMessages', {})).body.messages.map(m => m.text);
						assert.deepEqual(all.filter(x => x.startsWith('Ответ: ')), got, name);
					}
					assert.equal(label, `Получит только ${family.name}`);
				}
				await write(teacher, '5А', 'Завтра экскурсия');
				await answer(first.p, 'Ислам заболел');
				await answer(second.p, 'Спасибо');
				await answerFamily(first, 'выздоравливайте');
				await answerFamily(first, 'нужна справка');
				await answerFamily(second, 'пожалуйста');
				// Now they write in the other order.
				await answer(second.p, 'Сколько стоит?');
				await answer(first.p, 'Справку принесём');
				await answerFamily(second, 'бесплатно');
				await answerFamily(first, 'жду');

				const said = [];
				for (const last of ['жду', 'бесплатно']) {
					await openRow(teacher, last);
					said.push((await texts(teacher, '.talk .lines')).join(' / ').replace('Придём в десять / ', ''));
				}
				assert.deepEqual(said, [
					'Завтра экскурсия / Ислам заболел / Ответ: выздоравливайте / Ответ: нужна справка / Справку принесём / Ответ: жду',
					'Завтра экскурсия / Спасибо / Ответ: пожалуйста / Сколько стоит? / Ответ: бесплатно'
				]);
				await checkScreen(teacher, 'two threads');
			}
		],
		[
			'the family and the teacher see the marks of another school',
			async () => {
				const secretary = await visit('secretary'),
					{subject} = (await ask(head, 'ListPages', {pupil: 101})).body.pages.find(p => p.subjectName === 'Математика'),
					{facts} = (await ask(head, 'GetSchool', {})).body,
					{period} = facts.map(f => f.event.periodDefined).find(p => p?.firstDay <= 20261116 && p.number === 2),
					marks = [5, 4].map(number => ({markKind: 'MARK_KIND_NUMBER', number})),
					marksBrought = {pupil: '101', subject, period, marks};
				assert.equal((await record(secretary, 'ROLE_SECRETARY', {day: 20261116, marksBrought})).status, 200);
				await go(guardian, 'subjects/101');
				await reload(guardian);
				await guardian.waitForSelector('.subjects a:has-text("Математика") >> text=/5 4, из.другой школы/');
				await guardian.click('.subjects >> text=Математика');
				await guardian.waitForSelector('.big >> text=4,50');
				assert.equal(await guardian.locator('.each >> text=/Из.другой школы/').count(), 2);
				await go(teacher, 'page/511');
				await teacher.locator('tr:has(th[title^="Дадаев"]) td').first().click();
				await teacher.waitForSelector('summary >> text=/Из.другой школы: 5 4/');
			}
		],
		[
			'the diary of a five-day school shows a Saturday or a Sunday that has a lesson',
			async () => {
				const days = async day => {
					await go(guardian, `week/101/${day}`);
					await guardian.waitForSelector(`#d${day}`);
					return guardian.locator('.dday').evaluateAll(all => all.map(day => day.id.slice(-2)).join(' '));
				};
				assert.equal(await days(20260914), '14 15 16 17 18');
				for (const day of [20260926, 20260920]) await miss(day);
				assert.equal(await days(20260921), '21 22 23 24 25 26');
				assert.match(await guardian.textContent('#d20260926'), /Пропущен 1.урок.*Сообщить причину.*Математика.*Пропуск урока/);
				assert.equal(await days(20260914), '14 15 16 17 18 20');
				assert.deepEqual(await flaws(guardian), []);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
