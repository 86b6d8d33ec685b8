// node trimesters.js OUTPUT: the school of test_trimesters.py prepares its new year in May, and ends the old one in September.
const assert = require('node:assert/strict');
const {textOf, press, choose, confirm, decide, whereabouts} = require('./year_lib.js');
const {follow, openPage, checklist, begin, openSteps, compare, load, printed, sees, live} = require('./summer_lib.js');

// Белкин and Рогов of 7А.
const DEBTORS = ['712', '715'];
const table = (...lines) => ({name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(lines.join('\n'))});
const NEWCOMERS = table('Класс;ФИО;Дата рождения', '1А;Орлова Вера;03.04.2020', '8А;Седов Пётр;05.06.2013'),
	[TIMETABLE, OTHER_TEACHERS] = ['Магомадова', 'Закриев'].map(teacher =>
		table(
			'Класс;День недели;Номер урока;Предмет;Учитель',
			...['1А', '5А', '8А'].map((name, i) => `${name};Пятница;${i + 1};Математика;${teacher}`)
		)
	),
	PLACES = {
		'В следующем классе': 7,
		'В следующем классе условно': 1,
		'Остались на второй год': 1,
		'Из девятых в десятый': 2,
		'Окончили и выбыли': 5
	};

async function loadAgain(p, file) {
	await press(p, 'Загрузить ещё');
	await compare(p, file);
	await sees(p, /Изменений нет/);
}

const may = ({visit, record, sends, ask, append}) => ({
	async 'May: the new year is opened before any mark, and has trimesters again'(deputy) {
		await begin(deputy, 'Календарь и звонки');
		const periods = (await record(deputy, 'Открыть год')).flatMap(event => event.periodDefined || []);
		assert.deepEqual(
			periods.filter(p => p.periodKind !== 'PERIOD_KIND_YEAR').map(p => [p.periodKind, p.lastGrade]),
			Array(3).fill(['PERIOD_KIND_TRIMESTER', 11])
		);
		await sees(deputy, /Классы появятся сами/);
		await follow(deputy, 'Записать заранее');
		await record(deputy, 'Записать классы');
	},
	async 'new pupils come before the old ones, the load before the timetable, and each file twice'(deputy) {
		await begin(deputy, 'Классы и ученики');
		await load(deputy, NEWCOMERS);
		await loadAgain(deputy, NEWCOMERS);
		await begin(deputy, 'Нагрузка');
		await record(deputy, 'Записать нагрузку');
		await follow(deputy, 'Все шаги');
		await sees(deputy, /^Конец года/);
		await begin(deputy, 'Расписание');
		await load(deputy, TIMETABLE);
		await loadAgain(deputy, TIMETABLE);
		await press(deputy, 'Файл');
		await compare(deputy, OTHER_TEACHERS);
		await sees(deputy, /Осталось вопросов: 3/);
		await deputy.getByLabel(/всем.как.в.файле/).check();
		await deputy.waitForSelector('.load .confirm .go:enabled');
		await checklist(deputy);
		assert.deepEqual(await whereabouts(deputy), {'Не решено': 16});
	},
	async 'the head closes the year before the council has met'() {
		const [teacher, head] = [await visit('teacher'), await visit('head')],
			{facts} = (await ask(head, 'GetSchool', {})).body,
			{period} = facts.map(f => f.event.periodDefined).find(p => p?.year === '2026' && p.periodKind === 'PERIOD_KIND_YEAR');
		for (const {pupil} of (await ask(head, 'GetYearResults', {year: '2026'})).body.pupils) {
			const mark = {markKind: 'MARK_KIND_NUMBER', number: DEBTORS.includes(pupil) ? 2 : 4},
				finalMarkSet = {pupil, page: `${pupil.slice(0, 2)}00`, period, mark};
			assert.equal((await append(teacher, 'ROLE_SUBJECT_TEACHER', {day: 20270526, finalMarkSet})).status, 200);
		}
		await follow(teacher, 'Журналы и планы 2027/28');
		await sees(teacher, /откроются за две недели/);
		await begin(head, 'Закрытие года и архив');
		await press(head, 'Подписать готовые');
		await sends(head, () => head.click('.several .go'));
		await record(head, 'закрыть год');
	}
});

const september = ({visit}) => ({
	async 'September: the tenth class is formed before the graduation'(deputy) {
		await begin(deputy, 'Приём в 10-й класс');
		for (const name of ['Ахмадов', 'Антонов']) await deputy.getByRole('checkbox', {name}).check();
		await press(deputy, 'Остальные: в колледж');
		await decide(deputy, {Протокол: '1', Приказ: '90'});
		await begin(deputy, 'Выпуск');
		await decide(deputy, {Протокол: '1', Приказ: '91'});
		assert.equal((await whereabouts(deputy))['Не решено'], 9);
	},
	async 'the promotion is recorded, undone and recorded again, and then one pupil is kept after all'(deputy) {
		await begin(deputy, 'Итоги года');
		await decide(deputy, {Протокол: '2', Приказ: '92'}, 'К таблице');
		await press(deputy, 'Записанные решения');
		await deputy.click('text=Отменить запись >> nth=0');
		await confirm(deputy);
		await checklist(deputy);
		assert.equal((await whereabouts(deputy))['Не решено'], 9);
		await begin(deputy, 'Итоги года');
		await decide(deputy, {Протокол: '2', Приказ: '92'}, 'К таблице');
		await choose(deputy, 'Решение: Рогов', 'Повторное обучение');
		await deputy.getByLabel('Заявление родителей').check();
		await decide(deputy, {Протокол: '3', Приказ: '93'});
		assert.deepEqual(await whereabouts(deputy), PLACES);
		await sees(deputy, /13 учеников, из них новых: 2/, 'trimesters');
		assert.doesNotMatch((await openSteps(deputy)).join(), /Допуск|Итоги года|Приём в 10/);
	},
	async "last year's report card has trimesters, and this year's page has the old and the new pupils"(deputy) {
		await checklist(deputy);
		await follow(deputy, 'Списки к протоколу и табели');
		assert.match(await printed(deputy, 'Табели всего класса'), /2026\/27.*III трим.*Протокол № 2/);
		const teacher = await visit('teacher');
		await openPage(teacher, '8А Математика');
		await sees(teacher, /Алиева.*Белкин.*Жуков.*Ким.*Седов/);
		assert.doesNotMatch(await textOf(teacher), /Рогов/);
	}
});

live(school => ({may: may(school), september: september(school)}));
