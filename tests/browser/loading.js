// node loading.js OUTPUT: lists as a school has them come into the journal through «Загрузить список».
const assert = require('node:assert/strict');
const {dirname} = require('node:path');
const {open, flaws, run, needs, settled, hold} = require('./lib.js');
const {setDays, SETTING} = require('./office_lib.js');

const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ');
const table = rows => rows.map(row => row.replaceAll('|', '\t')).join('\n');
// Excel's XML, with one column in each sheet.
function workbook(sheets) {
	const row = text => `<Row><Cell><Data ss:Type="String">${text}</Data></Cell></Row>`,
		sheet = ([name, rows]) => `<Worksheet ss:Name="${name}"><Table>${rows.map(row).join('')}</Table></Worksheet>`,
		space = '"urn:schemas-microsoft-com:office:spreadsheet"',
		xml = `<?xml version="1.0"?><Workbook xmlns=${space} xmlns:ss=${space}>${Object.entries(sheets).map(sheet).join('')}</Workbook>`;
	return {name: 'План.xls', mimeType: 'text/xml', buffer: Buffer.from(xml)};
}
const fullName = p => [p.surname, p.givenName, p.patronymic].filter(Boolean).join('/');

// What secretaries paste: the rows, the class that is chosen, and whom the journal must have afterwards.
const PASTED = {
	'a title and a signature': [
		['Список учащихся', '№|ФИО|Дата рождения', '1|Орлов Глеб Максимович|03.04.2015', '2|Панина Зоя Львовна|29.02.2016'].concat(
			'Классный руководитель Лапина Вера Сергеевна'
		),
		['Орлов/Глеб/Максимович 2015-04-03 5А', 'Панина/Зоя/Львовна 2016-02-29 5А']
	],
	'a column for the sex': [
		['№|ФИО|Пол|Дата рождения', '1|Рогов Лев Ильич|м|03.04.2015', '2|Сомова Ада|ж|05.06.2015'],
		['Рогов/Лев/Ильич 2015-04-03 5А', 'Сомова/Ада 2015-06-05 5А']
	],
	'the class first': [
		['Класс|ФИО', '5А|Титов Марк Олегович', '5Б|Уварова Инна Петровна'],
		['Титов/Марк/Олегович 5А', 'Уварова/Инна/Петровна 5Б']
	],
	'the class last': [['Фомин Ян Кириллович|01.02.2015|5А'], ['Фомин/Ян/Кириллович 2015-02-01 5А']],
	namesakes: [
		['Магомедов Али Русланович|01.02.2015', 'Магомедов Али Русланович|17.09.2015'],
		['Магомедов/Али/Русланович 2015-02-01 5А', 'Магомедов/Али/Русланович 2015-09-17 5А']
	],
	'an apostrophe': [["Д'Анджело Марко|01.02.2015"], ["Д'Анджело/Марко 2015-02-01 5А"]],
	'names of several words': [
		['Асан уулу Бакыт|01.02.2015', 'Гасанов Эмин Рашид оглы|19.01.2015', 'Петрова-Водкина Анна-Мария|20.01.2015'].concat(
			'Нгуен Ван Ань|21.01.2015'
		),
		['Асан уулу/Бакыт 2015-02-01 5А', 'Гасанов/Эмин/Рашид оглы 2015-01-19 5А', 'Нгуен/Ван/Ань 2015-01-21 5А'].concat(
			'Петрова-Водкина/Анна-Мария 2015-01-20 5А'
		)
	],
	'a short year': [['Хохлов Иван Петрович|07.03.15'], ['Хохлов/Иван/Петрович 2015-03-07 5А']],
	'a column for the parent': [['Цой Вера Львовна|07.03.2015|Цой Инна'], ['Цой/Вера/Львовна 2015-03-07 5А', 'Цой/Инна']],
	'columns in another order': [['Имя|Отчество|Фамилия', 'Егор|Павлович|Шубин'], ['Шубин/Егор/Павлович 5А']],
	'the sex without a header': [['1|Алиева Анна Адамовна|01.02.2015|ж'], ['Алиева/Анна/Адамовна 2015-02-01 5А']],
	'1 for the palochka': [
		['2. 1алиев Хьасан', 'Г1азиев 1иса Ах1мадович'],
		['ГӀазиев/Ӏиса/АхӀмадович 5А', 'Ӏалиев/Хьасан 5А']
	]
};

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask, ready} = school;
	let secretary, deputy, teacher, classes;
	async function setUp() {
		[secretary, deputy, teacher] = await Promise.all(['secretary', 'deputy', 'teacher'].map(who => visit(who)));
		const {facts} = (await ask(deputy, 'GetSchool', {})).body;
		classes = facts.flatMap(f => f.event.classFormed || []).map(c => ({...c, name: c.grade + c.letter}));
	}
	const idOf = name => classes.find(c => c.name === name).classId;
	const idle = async p => {
		await settled(p);
		await p.waitForSelector('.busy:empty', {state: 'attached'});
	};
	const step = async (p, name) => {
		await p.waitForSelector(`.way [aria-current] >> text=${name}`);
		await idle(p);
	};
	const text = async (p, selector = '.load') => plain(await p.textContent(selector));
	const section = (p, title) => text(p, `.group:has(:is(h2, summary b):text-matches("^${title.replaceAll(' ', '.')}:"))`);
	// On a desk and on a phone. PICTURES names a folder for looking at them.
	async function look(p, name) {
		for (const width of [360, 1366]) {
			await p.setViewportSize({width, height: 768});
			assert.deepEqual(await flaws(p), [], `${name}, ${width} px`);
			if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}-${width}.png`, fullPage: true});
		}
	}
	async function paste(p, place, rows) {
		await go(p, place);
		await p.fill('.paste textarea', table(rows));
		await p.click('text=Прочитать таблицу');
	}
	async function compare(p) {
		await step(p, '/Таблицы|Лист/');
		await p.click('text=Сравнить с журналом');
		await step(p, 'Проверка');
	}
	async function answer(p, question, choice) {
		await p.locator('.asks', {hasText: question}).locator('label', {hasText: choice}).first().click();
		await idle(p);
	}
	async function confirm(p) {
		await p.click('.confirm .go');
		await p.waitForSelector('.result h2 >> text=✓');
	}
	// Each person as «surname/given/patronymic birth class».
	async function people() {
		const all = [];
		for (let token = ''; token !== undefined;) {
			const {persons, nextToken} = (await ask(secretary, 'ListPersons', {limit: 1000, token})).body;
			all.push(...persons);
			token = nextToken;
		}
		const classOf = p => classes.find(c => p.grants?.some(g => g.role === 'ROLE_PUPIL' && g.classId === c.classId))?.name;
		return all.map(p => [fullName(p).replace('’', "'"), p.birthDate, classOf(p)].filter(Boolean).join(' '));
	}
	const newSince = async before => (await people()).filter(p => !before.includes(p)).sort();
	async function byDeputy(event) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: 20260901, ...event});
		assert.equal(status, 200, body.message);
	}
	const formClass = grade => byDeputy({classFormed: {classId: `${7200 + grade}`, year: classes[0].year, grade}});
	const LIST = [
		'Список учащихся на 16.11.2026',
		'№ п/п|Ф.И.О.|Пол|Д. р.|Кл.|Мать',
		'1|Белкин Егор Антонович|м|07.03.14|6 а|Белкина Нина Львовна',
		'2|Жуков Илья Семёнович|м|41791|6-А|Жукова Анна Ильинична',
		'3|Тутаева Асет Расуловна|ж|02.11.2014|6А|',
		'4|Панова Ника Игоревна|ж|12.12.2014|6А|',
		'|Итого: 4'
	];

	const tests = [
		...Object.entries(PASTED).map(([name, [rows, expected]]) => [
			`a pasted list with ${name}`,
			async () => {
				const before = await people();
				await paste(secretary, `load/pupils/${idOf('5А')}`, rows);
				await compare(secretary);
				assert.deepEqual(await newSince(before), []);
				while (await secretary.isVisible('.asks.open')) {
					await secretary.click('.asks.open label:has-text("разные люди")');
					await idle(secretary);
				}
				await confirm(secretary);
				assert.deepEqual(await newSince(before), [...expected].sort());
			}
		]),
		[
			'what is typed while the comparison is awaited stays with its caret, and counts when the field is left',
			async () => {
				await paste(secretary, `load/pupils/${idOf('5А')}`, ['Яшин Фома Ильич|01.02.2015']);
				await compare(secretary);
				const requests = await hold(secretary, '**/api/lists/*'),
					order = secretary.getByLabel('Приказ');
				await secretary.getByLabel('С какого дня').fill('17.11.2026');
				await order.click();
				const awaited = await requests.next(),
					old = await order.elementHandle();
				await secretary.keyboard.type('47');
				await secretary.keyboard.press('ArrowLeft');
				await awaited.continue();
				await secretary.waitForFunction(el => !el.isConnected, old);
				await secretary.keyboard.type('1');
				assert.equal(await order.inputValue(), '417');
				await secretary.keyboard.press('Tab');
				const next = await requests.next();
				assert.match(next.request().postData(), /"order":"417"/);
				await next.continue();
				await requests.end();
				await idle(secretary);
			}
		],
		[
			'the search finds a name however its palochka is typed',
			async () => {
				needs('a pasted list with 1 for');
				for (const typed of ['ГIаз', 'Г1аз', 'Газиев']) {
					await go(secretary, 'people');
					await secretary.fill('[type=search]', typed);
					await secretary.keyboard.press('Enter');
					await secretary.waitForSelector('h1 >> text=ГӀазиев');
				}
			}
		],
		[
			'Елкина, where Ёлкина is, is a question, and never a second pupil',
			async () => {
				const before = await people();
				await paste(secretary, `load/pupils/${idOf('5А')}`, ['Елкина Майя Юрьевна|02.11.2015']);
				await compare(secretary);
				assert.match(await text(secretary), /Нужно решить.*Ёлкина/);
				await answer(secretary, 'Елкина', /разные.люди/);
				assert.match(await text(secretary), /Нужно решить: всё решено/);
				await answer(secretary, 'Елкина', /как.в.журнале/);
				assert.match(await text(secretary, '.lede'), /Изменений нет/);
				assert.deepEqual(await people(), before);
			}
		],
		[
			'a list goes through four steps, and a column and a row can be left out',
			async () => {
				await go(secretary, 'people');
				await secretary.click('text=Загрузить список');
				await ready(secretary);
				await look(secretary, 'file');
				await paste(secretary, 'load', LIST);
				await step(secretary, 'Таблицы');
				assert.match(await text(secretary, '.cols'), /07\.03\.14 → 07\.03\.2014.*6 а → 6А/);
				await look(secretary, 'columns');
				await secretary.selectOption('[aria-label="Столбец F"]', '');
				await idle(secretary);
				await secretary.click('[data-key=row-1-6]');
				await idle(secretary);
				await compare(secretary);
				assert.doesNotMatch(await section(secretary, 'Новые'), /Белкина|Панова/);
				assert.match(await section(secretary, 'Не прочитано'), /Мать/);
				await paste(secretary, 'load', LIST);
				await compare(secretary);
				assert.match(await section(secretary, 'Получат доступ к дневнику'), /Белкина Нина/);
				await confirm(secretary);
				await look(secretary, 'done');
				await paste(secretary, 'load', LIST);
				await compare(secretary);
				assert.match(await text(secretary, '.lede'), /Изменений нет/);
			}
		],
		[
			'the list comes again with a newcomer sorted in, a correction, a move, a gap and a class that needs a deputy',
			async () => {
				needs('a list goes through');
				const before = await people();
				await paste(secretary, 'load', [
					LIST[1],
					'1|Авдеев Ян Ильич|м|05.05.2014|6А|',
					'2|Белкин Егор Антонович|м|07.03.2014|6А|Белкина Нина Львовна',
					'3|Жуков Илья Семёнович|м|01.06.2014|6Б|Жукова Анна Ильинична',
					'4|Тутаева Асет Руслановна|ж|02.11.2014|6А|',
					'5|Цветкова Лия Львовна|ж|07.03.2051|6А|',
					'6|Юдин Ким Ильич|м|01.01.2009|11Ж|',
					'7|Яшин Лев Ильич|м|02.02.2014|6А|'
				]);
				await compare(secretary);
				await look(secretary, 'preview');
				assert.equal(await secretary.locator('.asks.open :checked').count(), 0);
				assert.ok(await secretary.isDisabled('.confirm .go'));
				assert.match(await section(secretary, 'Нет в файле'), /Панова/);
				assert.match(await section(secretary, 'Нужен завуч или директор'), /11Ж/);
				await answer(secretary, 'Тутаева', /как.в.файле/);
				assert.match(await section(secretary, 'В другом классе'), /Жуков.*6А.*6Б/);
				await secretary.locator('.asks', {hasText: 'Цветкова'}).locator('input:not([type])').fill('07.03.2014');
				await secretary.keyboard.press('Enter');
				await idle(secretary);
				await secretary.locator('.notes li', {hasText: 'Яшин'}).locator('[type=checkbox]').uncheck();
				await idle(secretary);
				assert.equal(await secretary.locator('.notes li:has-text("Яшин") [type=checkbox]:not(:checked)').count(), 1);
				await confirm(secretary);
				assert.deepEqual(await newSince(before), [
					'Авдеев/Ян/Ильич 2014-05-05 6А',
					'Жуков/Илья/Семёнович 2014-06-01 6Б',
					'Тутаева/Асет/Руслановна 2014-11-02 6А',
					'Цветкова/Лия/Львовна 2014-03-07 6А'
				]);
			}
		],
		[
			'a father who is struck off the list is named, and one press ends his access',
			async () => {
				const load = async father => {
					await paste(secretary, `load/pupils/${idOf('9Д')}`, [
						'ФИО|Дата рождения|Мать|Отец',
						`Эрдман Лев Ильич|03.04.2011|Эрдман Анна Олеговна|${father}`
					]);
					await compare(secretary);
				};
				await load('Эрдман Илья Петрович');
				await confirm(secretary);
				await load('');
				assert.match(await section(secretary, 'Родители, которых нет в файле'), /Эрдман Илья Петрович.*останется/);
				assert.doesNotMatch(await text(secretary), /Без изменений|Изменений нет/);
				await look(secretary, 'struck-off');
				await answer(secretary, 'Эрдман', /Закрыть.доступ/);
				await confirm(secretary);
				assert.match(await text(secretary), /Эрдман Илья Петрович теряет доступ/);
				await load('');
				assert.match(await text(secretary), /Изменений нет/);
			}
		],
		[
			'a load is taken back later, but not a pupil who has a mark',
			async () => {
				await paste(secretary, `load/pupils/${idOf('5А')}`, ['Ухов Пётр Ильич|01.02.2015', 'Щукин Олег Ильич|03.02.2015']);
				await compare(secretary);
				await confirm(secretary);
				const [{person: pupil}] = (await ask(secretary, 'ListPersons', {surname: 'Ухов'})).body.persons,
					{page} = (await ask(teacher, 'ListPages', {})).body.pages.find(p => p.classId === idOf('5А'));
				for (const event of [
					{lessonHeld: {lesson: 7001, page, slot: 5, topic: 'Дроби'}},
					{markSet: {lesson: 7001, slot: 1, pupil, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}}}
				]) {
					const {status, body} = await school.record(teacher, 'ROLE_SUBJECT_TEACHER', {day: 20261116, ...event});
					assert.equal(status, 200, body.message);
				}
				await go(secretary, 'load');
				await secretary.click('text=Прежние загрузки');
				await secretary.click('text=Отменить загрузку >> nth=0');
				await step(secretary, 'Проверка');
				assert.match(await section(secretary, 'Не отменится'), /Ухов Пётр/);
				assert.match(await section(secretary, 'Отменим'), /Щукин Олег/);
				await look(secretary, 'undo');
				await confirm(secretary);
				assert.deepEqual(
					(await people()).filter(p => /Ухов|Щукин/.test(p)),
					['Ухов/Пётр/Ильич 2015-02-01 5А']
				);
			}
		],
		[
			'a load is taken back at once, from its last step',
			async () => {
				const before = await people();
				await paste(secretary, `load/pupils/${idOf('5А')}`, ['ФИО|Дата рождения|Мать', 'Чехов Лев Ильич|04.02.2015|Чехова Ия']);
				await compare(secretary);
				assert.equal(await text(secretary, '.lede'), 'Новые: 1 ученик, 1 взрослый.');
				await confirm(secretary);
				await secretary.click('.result button:has-text("Отменить загрузку")');
				await step(secretary, 'Проверка');
				assert.match(await text(secretary), /Отменим.*Чехов Лев/);
				await confirm(secretary);
				assert.deepEqual(await people(), before);
			}
		],
		[
			'one tick says that the mother of many children is one person',
			async () => {
				const children = ['Ада', 'Вера', 'Зоя', 'Нина'].map((name, i) => `Эрдман ${name}|01.03.201${i + 1}|Эрдман Ия Львовна`);
				await paste(secretary, `load/pupils/${idOf('5А')}`, ['ФИО|Дата рождения|Мать', ...children]);
				await compare(secretary);
				assert.match(await text(secretary, '.lede'), /4 ученика, 4 взрослых/);
				await secretary.check('[data-key=namesakes]');
				await idle(secretary);
				assert.match(await text(secretary, '.lede'), /4 ученика, 1 взрослый/);
				await look(secretary, 'namesakes');
			}
		],
		[
			'no parent gets a diary before the remark in the row is read',
			async () => {
				await paste(secretary, `load/pupils/${idOf('5А')}`, [
					'ФИО|Дата рождения|Мать|Отец|Примечание',
					'Юдин Лев Ильич|05.02.2015|Юдина Ия Львовна|Юдин Илья Петрович|отцу сведения не давать',
					'Яшина Ада Олеговна|06.02.2015|Яшина Зоя Ильинична||многодетная семья'
				]);
				await compare(secretary);
				assert.match(await section(secretary, 'Нужно решить'), /Юдин Илья Петрович.*отцу сведения не давать/);
				await answer(secretary, 'Юдин Илья Петрович', 'Не открывать');
				assert.ok(await secretary.isDisabled('.confirm .go'));
				await look(secretary, 'remarks');
				await secretary.check('[data-key=remarks]');
				await idle(secretary);
				const readers = await section(secretary, 'Получат доступ к дневнику');
				assert.match(readers, /дневнику: 2.*Юдина Ия.*Яшина Зоя/);
				assert.match(await section(secretary, 'Изменились'), /Юдин Илья Петрович.*без доступа к дневнику/);
				assert.ok(await secretary.isEnabled('.confirm .go'));
			}
		],
		[
			'a parent without rights is recorded with a closed diary, and the other one reads it',
			async () => {
				await paste(secretary, `load/pupils/${idOf('5А')}`, [
					'ФИО|Дата рождения|Мать|Отец|Примечание',
					'Юдин Лев Ильич|05.02.2015|Юдина Ия Львовна|Юдин Илья Петрович|отец лишён родительских прав'
				]);
				await compare(secretary);
				await answer(secretary, 'Юдина Ия Львовна', 'Открыть дневник');
				assert.ok(await secretary.isDisabled('.confirm .go'));
				await answer(secretary, 'Юдин Илья Петрович', 'Не открывать');
				assert.match(await section(secretary, 'Получат доступ к дневнику'), /дневнику: 1.*Юдина Ия/);
				assert.match(await section(secretary, 'Изменились'), /Юдин Илья Петрович.*без доступа к дневнику/);
				assert.ok(await secretary.isEnabled('.confirm .go'));
			}
		],
		[
			'if somebody records the same pupil meanwhile, the preview returns',
			async () => {
				for (const p of [secretary, deputy]) {
					await paste(p, `load/pupils/${idOf('5Б')}`, ['Эльдаров Иса Ильич|09.09.2015']);
					await compare(p);
				}
				await confirm(deputy);
				await secretary.click('.confirm .go');
				await secretary.waitForSelector('text=/Тем.временем журнал изменился/');
				assert.match(await text(secretary, '.lede'), /Изменений нет/);
			}
		],
		[
			'a load that the network has cut off goes on, and nobody is recorded twice',
			async () => {
				const before = await people();
				await paste(secretary, `load/pupils/${idOf('5Б')}`, ['Юнусов Али Ильич|08.08.2015']);
				await compare(secretary);
				await secretary.route('**/lists/record', route => route.abort(), {times: 1});
				await secretary.click('.confirm .go');
				await secretary.waitForSelector('text=Загрузка прервалась');
				await look(secretary, 'interrupted');
				await secretary.click('text=Продолжить');
				await step(secretary, 'Проверка');
				// This time the request arrives, and only the first line of its answer comes back.
				await secretary.evaluate(() => {
					const ask = window.fetch;
					window.fetch = async (...request) => {
						window.fetch = ask;
						const whole = await ask(...request);
						return new Response(`${(await whole.text()).split('\n')[0]}\n`, whole);
					};
				});
				await secretary.click('.confirm .go');
				await secretary.click('text=Продолжить');
				await step(secretary, 'Проверка');
				assert.match(await section(secretary, 'Без изменений'), /Юнусов/);
				assert.deepEqual(await newSince(before), ['Юнусов/Али/Ильич 2015-08-08 5Б']);
			},
			'requests fail'
		],
		[
			'brothers and sisters are proposed as one family, and one answer parts them',
			async () => {
				const parents = 'Дубова Анна Олеговна|Дубов Илья Петрович';
				await paste(secretary, 'load', [
					'Имя Фамилия|Класс|Мать|Отец',
					`Лев Дубов|5А|${parents}`,
					`Ада Дубова|5Б|${parents}`,
					'Зоя Дубова|5Б|Дубова Анна Олеговна|Сведения отсутствуют'
				]);
				await compare(secretary);
				assert.match(await text(secretary, '.lede'), /3 ученика, 3 взрослых/);
				assert.match(await section(secretary, 'Нужно решить'), /не похоже на фамилию.*Дубова Зоя 5Б.*Дубов Лев 5А/);
				await secretary.click('summary >> text=/Братья.и.сёстры/');
				await look(secretary, 'families');
				await answer(secretary, /одна.семья/, 'тёзки');
				assert.match(await text(secretary, '.lede'), /5 взрослых/);
				assert.ok(await secretary.isVisible('label >> text=/Одна.семья/'));
			}
		],
		[
			'a file that is too large is not sent, and one that is no table offers pasting',
			async () => {
				const choose = (name, buffer) => secretary.setInputFiles('[type=file]', {name, mimeType: 'text/csv', buffer});
				await go(secretary, 'load');
				await choose('фото.xlsx', Buffer.alloc((10 << 20) + 1));
				await secretary.waitForSelector('[role=alert] >> text=/фото.xlsx» больше 10/');
				await choose('<b>скан.pdf', Buffer.from('%PDF-1.7\n\0\0\0'));
				await secretary.waitForSelector('[role=alert] >> text=/<b>скан.pdf.*вставить/');
				await look(secretary, 'unreadable');
			}
		],
		[
			'the staff is loaded, and then a timetable that names them by their initials',
			async () => {
				await paste(deputy, 'load/staff', [
					'ФИО|Должность',
					'Межидова Седа Магомедовна|учитель математики',
					'Алиев Адам Русланович|учитель',
					'Алиев Тимур Мусаевич|учитель'
				]);
				await compare(deputy);
				await confirm(deputy);
				const grid = [
					'День|№|7А|7Б',
					'Понедельник|1|Матем. Межидова С.М. 14|Математика Межидова С. М., каб. 15',
					'|2|Физкультура Алиев|Англ. яз. Закриев А.М./Магомадова Л.А. 21/22',
					'Вторник|1|Математика Межидова С.М. 14|Физкультура Алиев 14'
				];
				const load = async rows => {
					await paste(deputy, 'load/timetable', rows);
					await compare(deputy);
				};
				await load(grid);
				await deputy.selectOption('.asks.open select', {label: 'Новый предмет'});
				await idle(deputy);
				await look(deputy, 'timetable');
				await answer(deputy, /^Алиев/, 'Адам');
				const warnings = await section(deputy, 'Обратите внимание');
				assert.match(warnings, /Межидова Седа МагомедовнаУчитель в двух местах сразу, пн 1-й урок: 7А, Математика и 7Б/);
				assert.match(warnings, /Кабинет 14В кабинете два урока сразу, вт 1-й урок/);
				await confirm(deputy);
				const week = async (name, fromDay) =>
					((await ask(deputy, 'GetTimetable', {classId: idOf(name), fromDay, toDay: fromDay + 4})).body.lessons || []).map(
						l => `${l.day % 100}.${l.slot} ${l.page.subjectName} ${l.page.teachers[0].name.split(' ', 2)} ${l.room || ''}`
					);
				const first = ['16.1 Математика Межидова,Седа 14', '16.2 Физкультура Алиев,Адам ', '17.1 Математика Межидова,Седа 14'];
				assert.deepEqual([await week('7А', 20261109), await week('7А', 20261116)], [[], first]);

				await load(grid.map(row => row.replaceAll('Алиев', 'Алиев А. Р.')));
				assert.match(await text(deputy, '.lede'), /Изменений нет/);
				await load(['День|№|7А', 'Среда|3|Математика 14']);
				await deputy.fill('[data-key=day]', '09.11.2026');
				await deputy.keyboard.press('Enter');
				await deputy.waitForSelector('text=/прошедшие дни загрузка не.меняет/');
				await deputy.fill('[data-key=day]', '23.11.2026');
				await deputy.keyboard.press('Enter');
				await idle(deputy);
				assert.match(await section(deputy, 'Изменились'), /ФизкультураБольше не будет: пн 2-й урок/);
				await confirm(deputy);
				assert.deepEqual(
					[await week('7А', 20261116), await week('7А', 20261123)],
					[first, ['25.3 Математика Межидова,Седа 14']]
				);
			}
		],
		[
			'a file is read as another kind, and many tables or subjects get one answer',
			async () => {
				const grids = ['Хор', 'Лепка', 'Шашки', 'Танцы'].flatMap((name, i) => ['День|Урок|7А|7Б', `Пн|${i + 1}|${name}|`]),
					read = async () => (await idle(deputy), deputy.locator('.piece:not(.out)').count());
				await paste(deputy, 'load/staff', grids);
				await deputy.selectOption('[data-key=kind]', 'timetable');
				await deputy.waitForSelector('text=/Нашли: уроков 4/');
				await look(deputy, 'many-tables');
				await deputy.click('text=/Не.загружать эту/');
				assert.equal(await read(), 1);
				await deputy.click('text=/Вернуть все/');
				assert.equal(await read(), 4);
				await deputy.click('text=/Загрузить только/ >> nth=2');
				assert.equal(await read(), 1);
				assert.match(await text(deputy, '.as-is .value'), /Шашки/);
				await deputy.click('text=/Вернуть все/');
				await idle(deputy);
				await compare(deputy);
				assert.equal(await deputy.locator('.asks.open').count(), 4);
				await deputy.check('[data-key=subjects]');
				await idle(deputy);
				assert.ok(await deputy.isEnabled('.confirm .go'));
			}
		],
		[
			'1,000 lessons show a line for each kind of note, which unfolds',
			async () => {
				const lines = deputy.locator('.notes > li:visible'),
					open = deputy.locator('.asks.open'),
					rooms = lines.filter({hasText: /кабинете два урока/}),
					toggle = rooms.locator('[aria-expanded]');
				await go(deputy, 'load/timetable');
				await deputy.setInputFiles('[type=file]', `${dirname(process.argv[2])}/Расписание.csv`);
				await compare(deputy);
				assert.ok((await lines.count()) <= 15, await text(deputy));
				await look(deputy, 'kinds');

				// Each kind of question shows its next open one, and keeps those that she has answered.
				const subjects = deputy.locator('.asks', {hasText: /Какой это предмет/}),
					unanswered = async () => +/без ответа: (\d+)/.exec(plain(await subjects.first().textContent()))[1],
					before = await unanswered();
				assert.equal(await subjects.count(), 1);
				await deputy.click('.confirm .link');
				assert.equal(await open.locator(':focus').count(), 1);
				await subjects.locator('select').selectOption({label: 'Новый предмет'});
				await idle(deputy);
				assert.deepEqual([await subjects.count(), await subjects.and(open).count(), await unanswered()], [2, 1, before - 1]);
				await deputy.check('[data-key=subjects]');
				await idle(deputy);

				assert.ok((await lines.count()) <= 15, await text(deputy));
				const all = +/\d+/.exec(await toggle.textContent());
				assert.deepEqual([await rooms.count(), all > 100], [1, true]);
				await toggle.click();
				assert.equal(await rooms.count(), all);
				await deputy.keyboard.press('Enter');
				assert.equal(await rooms.count(), 1);
			}
		],
		[
			'a lesson that is added on the screen warns of its teacher and its room',
			async () => {
				await go(deputy, `plan/${idOf('5Б')}/20261116`);
				await deputy.click('.lessons-grid tbody tr >> nth=1 >> td >> nth=2 >> button');
				await deputy.selectOption('.popup select', {label: '5Б, Математика'});
				await deputy.fill('.popup input', '12');
				await deputy.click('.popup .go');
				await deputy.waitForSelector('.popup [role=alert]:not(:empty)');
				assert.match(
					await text(deputy, '.popup [role=alert]'),
					/Учитель будет вести в этом кабинете два урока сразу\. Второй: 5А, Математика/
				);
				const [{timetableSet}] = await school.sends(deputy, () => deputy.click('.popup .go'));
				assert.deepEqual(timetableSet.hours.at(-1), {weekday: 3, slot: 2, room: '12'});
			}
		],
		[
			'a second shift gets bells of its own, and grade 1 a holiday',
			async () => {
				await go(deputy, `plan/${idOf('5Б')}/20261116`);
				await school.sends(deputy, () => deputy.click('text=/Во.вторую смену/'));
				await deputy.waitForSelector('text=/нет своих звонков/');
				await deputy.click('.bell-sets .chosen >> text=Изменить');
				await deputy.fill('textarea', '13:30–14:10\n14:20–15:00');
				await look(deputy, 'bells');
				await school.sends(deputy, () => deputy.click('text=Записать'));
				const begins = async name =>
					(await ask(deputy, 'GetTimetable', {classId: idOf(name), fromDay: 20261118, toDay: 20261118})).body.lessons.find(
						l => l.slot === 2 && +l.page.classId
					).fromMinute;
				assert.deepEqual([await begins('5А'), await begins('5Б')], [9 * 60 + 15, 14 * 60 + 20]);
				await go(deputy, 'start/days');
				const events = await setDays(school, deputy, {kind: 'Уроков нет', from: '15.02.2027', to: '19.02.2027', whose: '1'});
				assert.deepEqual(events.map(e => e.calendarDaySet.grades).flat(), [1, 1, 1, 1, 1]);
			}
		],
		[
			'a plan of topics keeps its dates and homework, and loses its head, sections and total',
			async () => {
				const {page} = (await ask(teacher, 'ListPages', {})).body.pages.find(p => p.classId === idOf('5А')),
					numbers = Array.from({length: 68}, (x, i) => i + 1),
					dates = numbers.map(n => `${n}|Тема|02.09`),
					usual = numbers.flatMap(n => [
						...(n % 17 === 1 ? [`Раздел ${(n + 16) / 17}. Числа (17 ч)`] : []),
						`${n}|Дроби, часть ${n}|1||${String((n % 28) + 1).padStart(2, '0')}.12|§ ${n}`
					]);
				await paste(teacher, `topics/${page}/load`, ['5 класс', '№|Тема', '1|Доли', '6 класс', '№|Тема', '1|Модуль', '2|Шар']);
				await teacher.waitForSelector('text=/Нашли: 1.тема/');
				await teacher.selectOption('[data-key=grade]', '6');
				await teacher.waitForSelector('text=/Нашли: 2.темы/');
				await go(teacher, `topics/${page}`);
				await go(teacher, `topics/${page}/load`);
				await teacher.setInputFiles('[type=file]', workbook({Весна: ['Тема урока', 'Шар'], Год: ['Тема урока', 'Доли', 'Углы']}));
				await step(teacher, 'Лист');
				assert.match(await text(teacher), /Нашли: 2 темы.*Доли.*Углы/);
				await look(teacher, 'topics-sheets');
				await teacher.selectOption('[data-key=sheets]', {label: 'Весна'});
				await idle(teacher);
				await teacher.click('.as-is >> text=Шар');
				assert.match(await text(teacher), /Нашли: 1 тема.*Запишем: тема 1, часов 1: Шар/);
				await go(teacher, `topics/${page}`);
				await paste(teacher, `topics/${page}/load`, dates);
				await teacher.waitForSelector('text=/Нашли: 68.тем, 68.часов/');
				await paste(teacher, `topics/${page}/load`, [
					'№ п/п|Тема урока|Количество часов||Дата|Домашнее задание',
					'||Всего|Контрольные работы||',
					...usual,
					'|Итого|68'
				]);
				await step(teacher, 'Лист');
				await look(teacher, 'topics-columns');
				await compare(teacher);
				assert.match(await text(teacher, '.lede'), /68 тем, 68 часов, как в строке итога/);
				assert.match(await section(teacher, 'Обратите внимание'), /Часов больше, чем уроков/);
				await teacher.check('text=/же.для.5Б/');
				const events = await school.sends(teacher, () => teacher.click('.confirm .go'));
				assert.equal(events.length, 2);
				assert.deepEqual(events[0].planSet.topics[17], {
					number: 18,
					topic: 'Дроби, часть 18',
					hours: 1,
					day: 20261219,
					homework: '§ 18'
				});

				await teacher.click('text=Посмотреть план');
				await teacher.click('text=Исправить');
				await teacher.fill('textarea', (await teacher.inputValue('textarea')).replace('Дроби, часть 2\t', 'Проценты\t'));
				await teacher.click('text=Прочитать таблицу');
				await compare(teacher);
				assert.match(await section(teacher, 'Изменились'), /: 1Тема 2Дроби, часть 2 → Проценты$/);
				await look(teacher, 'topics');

				await go(teacher, `page/${page}/20261116/1`);
				await teacher.click('text=/Из.плана/');
				assert.equal(await teacher.inputValue('.hw'), (await teacher.inputValue('.topic')).replace('Дроби, часть', '§'));
			}
		],
		[
			'old marks are loaded in the name of the secretary, once the school has said from which day it is here',
			async () => {
				const marks = ['Математика, 5А класс', 'ФИО|07.09|09.09', 'Дадаев Ислам|5|н', 'Неизвестный Пётр|4|'].concat(
					['Шахматы', 'ФИО|08.09', 'Дадаев И.|2'],
					['Ведомость пропусков за 1 четверть', 'ФИО|Математика', 'Дадаев Ислам|3']
				);
				await go(secretary, 'load/marks');
				assert.match(await text(secretary, '.band.warn'), /Сначала завуч или директор указывает/);
				await go(deputy, 'start/kept');
				await school.sends(deputy, () => deputy.click(`${SETTING} .go`));
				await school.reload(secretary);
				await paste(secretary, 'load/marks', marks);
				await step(secretary, 'Лист');
				await secretary.click('.as-is [data-row="3"] [data-column="3"]');
				assert.match(await text(secretary, '.pointing'), /5А, Математика, Дадаев Ислам.*ср 09\.09\.2026: Н/);
				assert.match(await text(secretary, '.piece.waiting'), /«Шахматы» непонятен/);
				assert.ok(await secretary.isDisabled('.confirm .go'));
				await look(secretary, 'tables');
				assert.match(await text(secretary, '.piece .asks'), /Неизвестный Пётр.*Чьи это отметки/);
				const whose = secretary.locator('.piece .asks select');
				await ((await whose.count()) ? whose.selectOption('skip') : secretary.check('.piece .asks [value=skip]'));
				await idle(secretary);
				await secretary.selectOption('.piece select.ask', 'skip');
				await idle(secretary);
				await secretary.click('.piece.waiting header button');
				await idle(secretary);
				assert.equal(await secretary.locator('.piece.out').count(), 2);
				await compare(secretary);
				await look(secretary, 'marks');
				await confirm(secretary);
				const {page} = (await ask(teacher, 'ListPages', {})).body.pages.find(p => p.classId === idOf('5А')),
					{lessons} = (await ask(teacher, 'GetPage', {page, toDay: 20260930})).body;
				assert.deepEqual(
					lessons.flatMap(l => (l.marks || []).map(m => [l.day, m.mark.number, m.author])),
					[[20260907, 5, await school.person(secretary)]]
				);
				await go(secretary, 'load');
				await secretary.click('text=Прежние загрузки');
				assert.match(await text(secretary, '.notes'), /1 отметка\..*Расписание\./);

				await paste(secretary, 'load/marks', ['Математика', 'ФИО|07.09|09.09', 'Дадаев Ислам|5|н']);
				await secretary.selectOption('.pointing .asks select', {label: '5А'});
				await idle(secretary);
				await secretary.click('.as-is [data-row="3"] [data-column="2"]');
				assert.match(await text(secretary, '.pointing'), /: 5А, Математика, Дадаев Ислам/);
			}
		],
		[
			'columns with numbers of another scale wait for one answer',
			async () => {
				needs('old marks are loaded');
				const rows = ['Математика, 5А класс', 'ФИО|09.09|14.09|15.09', 'Дадаев Ислам|н|8|4,33', 'Ёлкина Майя||5|4'];
				await paste(secretary, 'load/marks', rows);
				await step(secretary, 'Лист');
				assert.equal(await secretary.locator('.pointing .asks.open').count(), 1);
				assert.match(await text(secretary, '.pointing .asks'), /Отметки «8» по этому предмету не бывает/);
				assert.equal(await secretary.locator('.as-is td.wait').count(), 4);
				assert.ok(await secretary.isDisabled('.confirm .go'));
				await look(secretary, 'numbers');
				await secretary.click('.pointing .asks [value=omit]');
				await idle(secretary);
				assert.match(await text(secretary, '.as-is [data-row="4"]'), /5\s*→\sне\sзапишем\s*4\s*→\sне\sзапишем/);
				await look(secretary, 'numbers-left-out');
				assert.match(await text(secretary, '.piece'), /Прочитано отметок 3, пропусков 1, итоговых 0\. В файле 5, запишем 1, не запишем 4: причины/);
				await compare(secretary);
				assert.match(await text(secretary), /Не всё из файла попадёт.*не бывают отметками: C, D/);
			}
		],
		[
			'a journal of 35 sheets is one screen, and its markup is offered',
			async () => {
				needs('old marks are loaded');
				await go(secretary, 'load/marks');
				await secretary.setInputFiles('[type=file]', `${dirname(process.argv[2])}/Журнал.xlsx`);
				await step(secretary, 'Лист');
				assert.match(await text(secretary), /Лист 1 из 35\. Остальные устроены так же.*Что в столбцах «вс»/);
				assert.ok((await secretary.evaluate(() => document.documentElement.scrollHeight)) < 1600);
				assert.ok(await secretary.isDisabled('.confirm .go'));
				await look(secretary, 'sheet');
				await secretary.click('text=Применить');
				await idle(secretary);
				await secretary.selectOption('[data-key=sheets]', '35');
				await idle(secretary);
				await secretary.click('.as-is [data-row="4"] [data-column="5"]');
				assert.match(await text(secretary, '.pointing'), /Запишем: .*Дадаев Ислам.*15\.10\.2026, вес 2: 5/);
				assert.match(await text(secretary, '.confirm'), /отметок 70, пропусков 0, итоговых 0/);
				await look(secretary, 'sheet-marked');
				await secretary.selectOption('[data-key=sheets]', '2');
				await idle(secretary);
				await secretary.click('text=Не загружать следующие листы');
				await idle(secretary);
				assert.match(await text(secretary, '.confirm'), /отметок 4,/);
			}
		],
		[
			'a sheet is marked up by mouse and by keyboard, and the saved markup reads the next file',
			async () => {
				needs('old marks are loaded');
				const rows = day => ['Математика, 5А класс', 'Когда|Дадаев Ислам|Ёлкина Майя', `${day}.09|5|4`, `${day + 1}.09||3`],
					say = async role => (await secretary.click(`[data-role=${role}]`), idle(secretary)),
					found = async () => /отметок \d+/.exec(await text(secretary, '.confirm'))?.[0];
				await paste(secretary, 'load/marks', rows(21));
				await step(secretary, 'Лист');
				assert.match(await text(secretary), /Таблицу отметок не нашли/);
				await secretary.click('.as-is [data-row="1"] .edge');
				await say('caption');
				await secretary.dragAndDrop('.as-is >> text=Дадаев', '.as-is >> text=Ёлкина');
				await say('pupil');
				await secretary.click('.as-is th >> text="B"');
				await secretary.click('.as-is th >> text="C"', {modifiers: ['Shift']});
				await say('value');
				for (const key of ['ArrowDown', 'Control+ArrowLeft', 'Control+Space', 'Enter', 'Tab', 'Tab']) await secretary.keyboard.press(key);
				assert.match(await text(secretary, '.pointing h2'), /столбцах A:A/);
				await secretary.keyboard.press('Enter');
				await idle(secretary);
				assert.equal(await found(), 'отметок 3');

				await secretary.click('.as-is [data-row="4"] [data-column="3"]');
				await say('none');
				assert.equal(await found(), 'отметок 2');
				await secretary.click('text=Сохранить разметку');
				await secretary.fill('dialog input', 'Наш <b>журнал');
				await secretary.click('dialog .go');
				await secretary.click('text=Отменить последнее');
				await idle(secretary);
				assert.equal(await found(), 'отметок 3');

				await secretary.click('text=Разметить заново');
				await idle(secretary);
				assert.equal(await found(), undefined);
				await secretary.click('text=Отменить последнее');
				await idle(secretary);
				assert.equal(await found(), 'отметок 3');

				await school.reload(secretary);
				await paste(secretary, 'load/marks', rows(28));
				await secretary.click('.band:has-text("<b>журнал") >> text=Применить');
				await idle(secretary);
				assert.equal(await found(), 'отметок 3');
				await compare(secretary);
				await confirm(secretary);
			}
		],
		[
			'a gesture in one lesson holds for each',
			async () => {
				await paste(deputy, 'load/timetable', ['|№|7А||||7Б', 'Пн|1|Труд|1|/Хор|2|Лепка', '||107||306||21', '|2|Хор|1|/|2|Труд', '||14||15||32']);
				await step(deputy, 'Лист');
				assert.match(await text(deputy, '.pointing'), /не понять предмет и учителя/);
				assert.match(await text(deputy, '.pointing .asks .dim'), /трока 1/);
				for (const [where, role] of [
					['[data-row="2"] [data-column="4"]', 'group'],
					['[data-row="2"] [data-column="5"]', 'value'],
					['th >> text="F"', 'group'],
					['[data-row="5"] .edge', 'room']
				]) {
					await deputy.click(`.as-is ${where}`);
					await deputy.click(`[data-role=${role}]`);
					await idle(deputy);
				}
				assert.match(await text(deputy, '.changes'), /другие клетки.*C3/);
				await deputy.click('.as-is [data-row="2"] [data-column="5"]');
				assert.match(await text(deputy, '.pointing'), /: пн, 1, 7А: Хор, группа 2, каб. 306/);
				assert.match(await text(deputy, '.confirm'), /уроков 6/);

				await deputy.click('.as-is [data-row="2"] [data-column="4"]');
				const before = await deputy.innerHTML('.as-is');
				for (const name of ['Не читать ни в одном уроке', 'Отменить последнее']) {
					await deputy.click(`text=${name}`);
					await idle(deputy);
				}
				assert.equal(await deputy.innerHTML('.as-is'), before);
				assert.match(await text(deputy, '.pointing'), /: пн, 1, 7А: Труд, группа 1/);
				await look(deputy, 'sheet-lessons');
			}
		],
		[
			'each cell of a timetable shows what it becomes, its texts are corrected in their list, and each class has its week',
			async () => {
				const cell = (row, column) => `.as-is [data-row="${row}"] [data-column="${column}"]`,
					all = async selector => (await deputy.locator(selector).allTextContents()).map(plain),
					results = (row, column) => all(`${cell(row, column)} .becomes`),
					listed = '.texts tr:has(th:has-text("ОГЭ"))';
				await paste(deputy, 'load/timetable', [
					'День|№|8А|8Б',
					'Пн|1|Математика|ОГЭ 2026',
					'|2|Информатика 1/Англ. яз. 2|Матем. Магомадова Л. А. 14',
					'Вт|1|ОГЭ 2026|нет урока'
				]);
				await step(deputy, 'Лист');
				assert.deepEqual(await results(2, 4), ['→ ОГЭ, каб. 2026 (пока не запишем)']);
				assert.match((await results(3, 4))[0], /^→ Математика, Магомадова Л\S+ А\S+, каб. 14$/);
				assert.equal(await text(deputy, '.as-is .off'), 'нет урока');
				assert.deepEqual(await all(`${listed} > *`), ['ОГЭ 2026', '2', 'ОГЭ', '', '2026', '', 'Поправить']);
				assert.deepEqual(await all('.texts details tbody th'), ['Математика']);

				await deputy.click(`${listed} button`);
				await deputy.fill('.texts [aria-label=Предмет]', 'Математика');
				await deputy.fill('.texts [aria-label=Кабинет]', '');
				await look(deputy, 'sheet-texts');
				await deputy.keyboard.press('Enter');
				await idle(deputy);
				assert.deepEqual([await results(2, 4), await results(4, 3)], [['→ Математика'], ['→ Математика']]);
				assert.equal(await text(deputy, `${listed} :focus`), 'Поправить');

				await deputy.click(cell(2, 3));
				await deputy.click('[aria-live] .split summary');
				await deputy.fill('[aria-live] [aria-label=Кабинет]', 'мастерская 2');
				await deputy.keyboard.press('Enter');
				await idle(deputy);
				assert.deepEqual(await results(2, 3), ['→ Математика, каб. мастерская 2']);

				await compare(deputy);
				await deputy.click('.weeks .tabs >> text=8Б');
				await deputy.locator('.asks', {hasText: /^Информатика/}).locator('select').selectOption('new');
				await idle(deputy);
				assert.deepEqual(await all('.weeks td'), ['МатематикаМагомадова Л. А.', '', '', '', '', 'МатематикаМагомадова Л. А., каб. 14', '', '', '', '']);
				assert.match(await text(deputy, '.lede'), /^Новых страниц журнала: 4\./);
				await deputy.click('.weeks .tabs >> text=8А');
				assert.deepEqual(await all('.weeks tbody tr:nth-child(2) .subject'), ['Английский язык, группа 2', 'Информатика, группа 1']);
				await look(deputy, 'weeks');
			}
		],
		[
			'the captions of the columns are those of the printed page in view',
			async () => {
				const page = head => [`День|Урок|${head}`, ...Array.from({length: 25}, (x, i) => `Пн|${i + 1}|Хор|${head.endsWith('.') ? 7 : 'Хор'}`)],
					caption = '.as-is thead .role[data-column="4"]';
				await paste(deputy, 'load/timetable', [...page('8А|Каб.'), ...page('8Б|8В'), ...page('8Г|8Д')]);
				await step(deputy, 'Лист');
				assert.equal(await text(deputy, caption), 'кабинеты');
				await deputy.locator('.as-is [data-row="50"]').scrollIntoViewIfNeeded();
				await deputy.waitForSelector(`${caption} >> text=уроки`);
			}
		],
		[
			'if many tables ask one question, the first offer is to mark the sheet anew',
			async () => {
				const grids = count => [...'АБВГ'].slice(0, count).flatMap(letter => [`Урок|8${letter}|9${letter}`, '1|Хор|Хор', '2|Хор|Хор']);
				await paste(deputy, 'load/timetable', grids(3));
				await step(deputy, 'Лист');
				assert.equal(await deputy.locator('.anew').count(), 0);
				await go(deputy, 'load/pupils');
				await paste(deputy, 'load/timetable', grids(4));
				await step(deputy, 'Лист');
				assert.match(await text(deputy, '.pointing'), /Один и тот же вопрос у 4 таблиц.*Разметить заново.*В какой день недели/);
				await look(deputy, 'sheet-anew');
				await deputy.click('.anew button');
				await idle(deputy);
				assert.equal(await deputy.locator('.as-is .value').count(), 0);
			}
		],
		[
			'the template of each kind is read without a question about its layout',
			async () => {
				const {page} = (await ask(teacher, 'ListPages', {})).body.pages.find(p => p.classId === idOf('5А'));
				for (const [p, place, expected] of [
					[deputy, 'load/pupils', /Людей: 1/],
					[deputy, 'load/staff', /Людей: 1/],
					[deputy, 'load/groups', /Людей: 1/],
					[deputy, 'load/timetable', /уроков 1/],
					[deputy, 'load/teaching', /назначений 1/],
					[deputy, 'load/marks', /отметок 1, пропусков 0, итоговых 1/],
					[teacher, `topics/${page}/load`, /1 тема/]
				]) {
					await go(p, place);
					const [file] = await Promise.all([p.waitForEvent('download'), p.click('text=Скачать образец')]);
					await p.setInputFiles('[type=file]', await file.path());
					await step(p, '/Таблицы|Лист/');
					assert.match(await text(p), expected);
					assert.ok(await p.isEnabled('.confirm .go'), place);
				}
			}
		],
		[
			'a secretary brings in 1,000 pupils with their parents from one workbook',
			async () => {
				const before = await people(),
					begun = Date.now();
				await go(secretary, 'people');
				await secretary.click('text=Загрузить список');
				const [chooser] = await Promise.all([secretary.waitForEvent('filechooser'), secretary.click('text=Выбрать файл')]);
				await chooser.setFiles(`${dirname(process.argv[2])}/Списки.xlsx`);
				await secretary.waitForSelector('text=/На.40.листах нашли 40.таблиц/');
				await compare(secretary);
				const preview = await text(secretary);
				await confirm(secretary);
				console.log(`     1,000 pupils and 2,000 parents: 4 clicks, ${Date.now() - begun} ms`);
				assert.match(preview, /Получат доступ к дневнику: 2000/);
				assert.match(preview, /Новые: 1000 учеников, 2000 взрослых\./);
				assert.equal(preview.match(/Столбец «Пол»/g).length, 1);
				assert.match(preview, /Не прочитано: \d\D.*таких мест ещё 39/);
				const added = await newSince(before);
				assert.deepEqual([added.length, added.filter(p => p.endsWith(' 9Д')).length], [3000, 25]);
			}
		],
		...['codes', 'people'].map((place, i) => [
			`the screen «${place}» has a class that is younger than the sign-in`,
			async () => {
				await formClass(10 + i);
				await go(secretary, place);
				await secretary.waitForSelector(`:is(.class-list a, option):text-matches("^${10 + i}(,|$)")`, {state: 'attached'});
			}
		]),
		[
			'a class without a letter does not read as a count',
			async () => {
				await formClass(1);
				await go(deputy, 'start');
				assert.match(await text(deputy, 'small.warn:has-text("всех предметов")'), /есть учитель: 1 класс, 1А/);
			}
		],
		[
			'a page says that its period has no teacher',
			async () => {
				const {year} = classes[0],
					{subject} = (await ask(deputy, 'GetSchool', {})).body.facts.find(f => f.event.subjectDefined).event.subjectDefined;
				await byDeputy({pageOpened: {page: '7100', year, subject, classId: idOf('9Д')}});
				await go(deputy, 'page/7100');
				assert.match(await text(deputy, '.rule'), /На этот период учитель не назначен\./);
			}
		],
		[
			'past loads are told apart, and the undo of an earlier one warns of later files',
			async () => {
				const {person} = (await ask(deputy, 'GetPerson', {person: await school.person(teacher)})).body,
					post = to => `${person.surname} ${person.givenName} ${person.patronymic}|Математика|${to}|1`;
				for (const [place, rows] of [
					['load/teaching', ['Учитель|Предмет|Класс|Группа|Часы', ...['9В|1', '9В|2', '9Г|'].map(post)]],
					['load/pupils', ['ФИО|Дата рождения|Класс|Группа по математике', 'Эмиров Тимур Ильич|04.02.2011|9В|1']]
				]) {
					await paste(deputy, place, rows);
					await step(deputy, '/Таблицы|Лист/');
					assert.equal(await text(deputy, '.confirm > .link'), 'Выйти без записи');
					await compare(deputy);
					assert.ok(await deputy.isEnabled('.confirm .go'), await text(deputy));
					await confirm(deputy);
				}
				await go(deputy, 'load');
				await deputy.click('text=Прежние загрузки');
				assert.match(await text(deputy, '.notes'), /Состав групп\..*Нагрузка\./);
				await deputy.click('text=Отменить загрузку >> nth=1');
				await step(deputy, 'Проверка');
				assert.match(await text(deputy, '.band.warn'), /загрузите те файлы ещё раз/);
				await confirm(deputy);
				assert.match(await text(deputy, '.result'), /Отменено.*9Г.*загрузите те файлы ещё раз/);
				assert.doesNotMatch(await text(deputy, '.facts'), /Отменяется/);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
