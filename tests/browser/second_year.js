// node second_year.js OUTPUT: in August the head opens the next school year in the portal. It is 10 August 2027.
const assert = require('node:assert/strict');
const {open, run, needs} = require('./lib.js');
const {compose} = require('./talk_lib.js');
const {assign, column} = require('./teaching_lib.js');
const {decide, openStep, press} = require('./year_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask, signIn} = school;
	let head;
	async function setUp() {
		head = await visit('head');
		await go(head, 'start');
	}
	const step = title => head.waitForSelector(`.steps .now h2 >> text=${title}`);
	const sends = text => school.sends(head, () => head.click(text)),
		records = () => sends('text=Записать нагрузку');
	const follow = async link => {
		await head.click(link);
		await school.ready(head);
	};
	const chooseYear = async label => {
		await head.click('details.year summary');
		await follow(`details.year a:has-text("${label}")`);
	};
	const tests = [
		[
			'after the last day of a year the next step is the next year',
			async () => {
				await step('Учебный год');
				assert.equal(await head.inputValue('.term input'), '01.09.2027');
				await sends('text=Открыть год');
			}
		],
		[
			'as many classes as there were, a grade higher, with the teachers that they had',
			async () => {
				needs('after the last day');
				await step('Классы');
				const counts = await head.locator('.grades input').evaluateAll(all => all.map(x => x.value).join(''));
				assert.equal(counts, '00000200000');
				await sends('text=Записать классы');
				await step('Нагрузка');
				await head.click('text=Открыть нагрузку');
				await head.waitForSelector('.matrix');
				assert.ok((await column(head, '6А')).includes('Математика: Магомадова 2'));
				await assign(head, '6А, Математика', 'Гайрбекова Зара Исаевна');
				assert.equal((await records()).filter(e => e.personRegistered).length, 1);
			}
		],
		[
			'weeks before the year begins its class teachers are known, and a new teacher is one person in all classes',
			async () => {
				needs('as many classes');
				await school.reload(head);
				await assign(head, '6А, Классный руководитель', 'Гайрбекова Зара Исаевна');
				const events = await records();
				assert.deepEqual(events.map(e => Object.keys(e)[1]).sort(), ['classTeacherAssigned', 'entryVoided']);
				await assign(head, '6Б, Математика', 'Гайрбекова Зара Исаевна');
				assert.ok(!(await records()).some(e => e.personRegistered));
				await go(head, 'start');
			}
		],
		[
			'classes go up as a whole, on the first day of the year',
			async () => {
				needs('as many classes');
				await step('Ученики');
				await head.click('.now >> text=Конец года');
				await openStep(head, 'Итоги года');
				await press(head, 'Не ждать отметок');
				await decide(head, {Протокол: '1', Приказ: '№ 100'});
				await go(head, 'start');
				await head.waitForSelector('text=/Можно.вести: 6А/');
				const {facts} = (await ask(head, 'GetPerson', {person: 101})).body,
					{event} = facts.findLast(f => f.event.pupilMoved);
				assert.deepEqual([event.day, event.pupilMoved.fromClass, event.pupilMoved.orderNumber], [20270901, '51', '100 от 10.08.2027']);
			}
		],
		[
			'the timetable of the next year is made before it begins',
			async () => {
				needs('as many classes');
				await go(head, 'plan');
				await chooseYear('2027/28');
				await follow('.tabs >> text=Класс');
				assert.match(await head.textContent('main'), /6А/);
				assert.match(await head.textContent('.lessons-grid thead'), /1/);
			}
		],
		[
			'letters go to the classes in which the pupils are today',
			async () => {
				await go(head, 'messages');
				await compose(head);
				const names = await head.locator('main select').first().locator('option').allTextContents();
				assert.deepEqual(names, ['Выберите', '5А', '5Б', 'Все классы']);
			}
		],
		[
			'whoever comes in summer comes into a class of the next year, on its first day',
			async () => {
				needs('as many classes');
				const secretary = await visit('secretary');
				await go(secretary, 'people');
				await secretary.click('text=Новый человек');
				const klass = secretary.locator('aside label:has-text("Класс") select');
				await klass.waitFor();
				assert.deepEqual((await klass.locator('option').allTextContents()).slice(2), ['6А, 2027/28', '6Б, 2027/28']);
				await klass.selectOption({label: '6А, 2027/28'});
				assert.equal(await secretary.inputValue('aside .dayfield >> nth=1'), '01.09.2027');
				for (const [i, part] of ['Новиков', 'Иван'].entries()) await secretary.fill(`aside input >> nth=${i}`, part);
				await secretary.click('aside .go');
				await secretary.waitForSelector('.moves >> text=/Зачисление.*6А, 2027/');
				await secretary.context().close();
			}
		],
		[
			'last year is one choice away',
			async () => {
				needs('after the last day');
				await go(head, 'start');
				await head.waitForSelector('.steps li');
				await chooseYear('2026/27');
				await head.waitForSelector('text=/Можно.вести: 5А/');
			}
		],
		[
			'whoever signs in next in this window begins with the year of today',
			async () => {
				needs('classes go up');
				await go(head, 'start');
				await head.waitForSelector('text=/Можно.вести: 6А/');
				await follow('nav >> text=Расписание');
				assert.match(await head.textContent('details.year summary'), /2027\/28/);
				await head.click('.me summary');
				await head.click('.menu >> text=Выйти');
				await signIn(head, 'deputy');
				await follow('nav >> text=Расписание');
				assert.match(await head.textContent('details.year summary'), /2026\/27/);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
