// node new_school.js OUTPUT: the head of an empty school sees one next step at a time, until the school is ready.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, PASSWORD, PHONE} = require('./lib.js');
const {assign} = require('./teaching_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go} = school;
	let head;
	async function setUp() {
		head = await visit('head', PHONE);
		await go(head, 'start');
	}
	const sends = text => school.sends(head, () => head.click(text));
	// The step that is open. All others are a line.
	const step = async title => {
		await head.waitForSelector(`.steps .now h2 >> text=${title}`);
		assert.equal(await head.locator('.steps .now').count(), 1);
		if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/${title}.png`});
	};
	// From the link of a step through «Загрузить список», and back.
	async function load(link, rows) {
		await head.click(link);
		await head.fill('.paste textarea', rows.join('\n'));
		await head.click('text=Прочитать таблицу');
		await head.waitForSelector('.confirm .go');
		if (await head.isVisible('[aria-current=step] >> text=/Таблицы|Лист/')) await head.click('.confirm .go');
		await head.waitForSelector('[aria-current=step] >> text=Проверка');
		await head.click('.confirm .go');
		await head.click('.result >> text=настройке школы');
	}
	const tests = [
		[
			'the head signs in to nothing and sees the first step',
			async () => {
				await go(head, '');
				await step('Учебный год');
				assert.deepEqual(await flaws(head), []);
			}
		],
		[
			'a year with a mistyped century is not sent',
			async () => {
				await head.locator('.now .dayfield').last().fill('31.05.2327');
				await head.click('text=Открыть год');
				await head.waitForSelector('.now [role=alert] >> text=Проверьте год в датах');
			}
		],
		[
			'the year is opened, with trimesters and the public holidays',
			async () => {
				for (const stage of [0, 1]) await head.selectOption(`.now .stage select >> nth=${stage}`, {label: 'триместры'});
				assert.deepEqual(await flaws(head), []);
				const events = await sends('text=Открыть год'),
					kinds = events.flatMap(e => e.periodDefined?.periodKind.replace('PERIOD_KIND_', '') || []),
					free = events.filter(e => e.calendarDaySet).map(e => e.day);
				assert.equal(kinds.join(), 'TRIMESTER,TRIMESTER,TRIMESTER,HALF_YEAR,HALF_YEAR,YEAR');
				// In 2027 the first and the ninth of May fall on a weekend.
				for (const day of [20261104, 20261231, 20270108, 20270223, 20270308, 20270503, 20270510])
					assert.ok(free.includes(day), day);
				assert.equal(new Set(free).size, free.length);
			}
		],
		[
			'a school that comes in November says from which day its journal is kept here',
			async () => {
				needs('the year is opened');
				await step('Журнал ведётся здесь');
				assert.deepEqual(await sends('.now .go'), [{day: 20261116, journalStarted: {}}]);
			}
		],
		[
			'the head gives his name, and needs no other role',
			async () => {
				needs('the year is opened');
				await step('Как вас зовут');
				await head.fill('.steps input', 'Исаев Магомед Умарович');
				assert.equal((await sends('text=Записать имя')).length, 1);
			}
		],
		[
			'subjects and classes',
			async () => {
				needs('the head gives his name');
				await step('Предметы');
				await sends('text=Записать предметы');
				await step('Классы');
				await sends('text=Записать классы');
			}
		],
		[
			'who teaches what, by names that the school does not know yet',
			async () => {
				needs('subjects and classes');
				await step('Нагрузка');
				await head.click('text=Открыть нагрузку');
				await head.waitForSelector('.matrix');
				const offered = await head.locator('.matrix tbody th').allTextContents();
				assert.ok(offered.includes('Математика') && !offered.includes('Алгебра'), 'grade 1 has no algebra');
				for (const post of ['Классный руководитель', 'Музыка']) await assign(head, `1А, ${post}`, 'Дадаева Залина Мусаевна');
				const events = await sends('text=Записать нагрузку');
				assert.deepEqual(events.flatMap(e => e.pageOpened?.twoWeekHours || []), [2], 'music has its usual hour');
				await go(head, 'start');
				// The teachers can get their codes before there are pupils or parents.
				await head.click('.done:has-text("Коды входа") >> text=Начать');
				await head.waitForSelector('.steps a[href="#/codes"]');
			}
		],
		[
			'a list of pupils is loaded at its step, and then the first lesson can be held',
			async () => {
				needs('who teaches what');
				await step('Ученики');
				await load('.now a', ['Класс\tФИО\tРодитель', '1А\tАлиева Анна Адамовна\tАлиева Зара', '1А\tБакаев Борис\t']);
				await head.waitForSelector('text=/Можно.вести: 1А/');
				assert.match(await head.textContent('.done:has-text("Ученики")'), /Ученики2Нет учеников: 2А, 3А/);
			}
		],
		[
			'the school is ready only with bells, a timetable, no empty class, and teachers who have signed in',
			async () => {
				needs('a list of pupils');
				const lead = async () => (await head.textContent('.column > p')).replace(/\s/g, ' ');
				await step('Звонки');
				await head.click('.now .bell-sets td >> text=Изменить');
				await head.fill('.now textarea', '8:30–9:10');
				await sends('.now .go');
				await step('Расписание');
				await load('.now a >> nth=0', ['День\tУрок\t1А', 'Пн\t1\tМатематика Дадаева З. М.']);
				await step('Коды входа');
				assert.deepEqual(await flaws(head), []);
				const [{person}] = (await school.ask(head, 'ListPersons', {surname: 'Дадаева'})).body.persons,
					{code} = await (await head.request.post(`${school.address}api/codes`, {data: {person, login: 'залина'}})).json(),
					hers = await school.windows.open();
				await hers.request.post(`${school.address}api/session`, {data: {login: 'залина', password: code}});
				assert.ok((await hers.request.post(`${school.address}api/session/password`, {data: {password: PASSWORD}})).ok());
				await go(head, 'start');
				assert.equal(await lead(), 'Осталось закончить: нагрузка, ученики, расписание.');
				for (let grade = 2; grade <= 9; grade++) {
					await head.click('.done:has(b:text-is("Классы")) button');
					await sends(`text=Убрать ${grade}А`);
				}
				assert.equal(await lead(), 'Школа готова к урокам.');
				if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/done.png`, fullPage: true});
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
