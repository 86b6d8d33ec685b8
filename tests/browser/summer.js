// node summer.js OUTPUT: one month of the school of test_summer.py, by docs/ru/year.md and the pages that it names.
// All that deputy and head do from May to August is counted, except signing in and the dialogs for printing.
const assert = require('node:assert/strict');
const {appendFileSync, readFileSync} = require('node:fs');
const {settled} = require('./lib.js');
const {textOf, press, choose, chosen, preview, confirm, decide, whereabouts} = require('./year_lib.js');
const {onDesk, follow, openPage, checklist, begin, openSteps, load, printed, sees, live} = require('./summer_lib.js');

const ACTIONS_MAX = 100;
const {pupils, debtor, leaver, newcomers, tutors} = JSON.parse(readFileSync(onDesk('desk.json'), 'utf8'));
const having = (key, value) => pupils.filter(pupil => pupil[key] === value),
	short = pupil => pupil.name.split(' ', 2).join(' '),
	[kept] = having('decision', 'KEPT'),
	graduates = having('decision', 'GRADUATED'),
	tenth = graduates.filter(pupil => pupil.nextClass);
const places = lifted => ({
	'В следующем классе': having('decision', 'PROMOTED').length + lifted,
	'В следующем классе условно': having('decision', 'CONDITIONAL').length - lifted,
	'Остались на второй год': 1,
	'Из девятых в десятый': tenth.length,
	'Окончили и выбыли': graduates.length - tenth.length
});

const may = ({visit, record}) => ({
	async 'May: the council admits the graduates to their exams'(deputy) {
		await checklist(deputy);
		assert.deepEqual(await whereabouts(deputy), {'Не решено': pupils.length});
		await begin(deputy, 'Допуск к экзаменам');
		await decide(deputy, {Протокол: '6'});
		await sees(deputy, RegExp(`Допущены: ${graduates.length} из ${graduates.length}`), 'may');
	},
	async 'it promotes all others, the debtors on a condition, and keeps one pupil'(deputy) {
		await begin(deputy, 'Итоги года');
		assert.match(await printed(deputy, 'Списки к протоколу'), RegExp(`Проект решения.*условно.*${debtor.name}`));
		await choose(deputy, `Решение: ${short(kept)}`, 'Повторное обучение');
		await deputy.getByLabel('Заявление родителей').check();
		await sees(deputy, /Особые случаи/, 'council');
		await decide(deputy, {Протокол: '7', Приказ: '60'});
		assert.equal((await whereabouts(deputy))['Не решено'], graduates.length);
	},
	async 'the deputy records the exams, and which courses form a subject'(deputy) {
		await press(deputy, 'Записать экзамены');
		await record(deputy, /^Записать$/);
		await sees(deputy, /Нагрузка 40 учителей/);
		await checklist(deputy);
		await follow(deputy, 'Итоговые отметки выпускников');
		await follow(deputy, 'Состав предметов');
		await record(deputy, 'Записать');
		await sees(deputy, /Математика.*нет отметки за экзамен/, 'overall');
		await press(deputy, '11А');
		await sees(deputy, /не записал состав предметов/);
		await follow(deputy, 'Состав предметов');
		await record(deputy, 'Записать');
	},
	async 'a class teacher prints report cards with the decision'() {
		const tutor = await visit('tutor');
		await follow(tutor, 'Мой класс');
		await follow(tutor, 'Табели и справки');
		const cards = (await printed(tutor, 'Табели всего класса')).split('Табель успеваемости').slice(1);
		assert.equal(cards.length, having('class', kept.class).length);
		assert.deepEqual(
			cards.filter(card => /повторное обучение.*№ 7/.test(card)).map(card => card.includes(kept.name)),
			[true]
		);
	}
});

const june = ({visit, record, sends}) => ({
	async 'June: a teacher accepts the overall marks of a page with one button'() {
		const teacher = await visit('teacher');
		await openPage(teacher, '9А Литература');
		await teacher.click('.tabs >> text=Год');
		await follow(teacher, 'Расчёт итоговых');
		await sees(teacher, /предложение/, 'overall-page');
		assert.equal((await record(teacher, 'Записать')).length, having('class', '9А').length);
	},
	async 'the graduates leave, and two ninths become one tenth'(deputy) {
		await begin(deputy, 'Выпуск');
		// The other teachers of the graduates have no part in this story.
		await sees(deputy, /Нет итоговой отметки/, 'graduation');
		await press(deputy, 'Не ждать отметок');
		await decide(deputy, {Протокол: '8', Приказ: '77'});
		await begin(deputy, 'Приём в 10-й класс');
		for (const pupil of having('leaving', 'COLLEGE')) {
			const list = deputy.locator(`tr:has(th[title="${pupil.name}"]) select`);
			await list.selectOption(await list.locator('option', {hasText: 'колледж'}).getAttribute('value'));
		}
		await press(deputy, 'Остальные: в 10А');
		await sees(deputy, RegExp(`В 10А: ${tenth.length}\\. Выбывают`), 'tenth');
		await preview(deputy, {Приказ: '78'});
		await confirm(deputy);
	},
	async 'the head signs and closes the year, and takes its archive'() {
		const head = await visit('head');
		await begin(head, 'Закрытие года и архив');
		await press(head, 'Подписать готовые');
		await sends(head, () => head.click('.several .go'));
		// The other teachers of the graduates have no part in this story.
		await press(head, 'Закрыть год');
		await record(head, 'Всё равно закрыть год');
		await sees(head, /закрыт/, 'closed');
		await follow(head, 'Собрать архив года');
		await record(head, 'Скачать архив');
	}
});

const august = ({visit, record, sends, chooseYear, windows}) => ({
	async 'August: the year is opened, and each pupil is in one place'(deputy) {
		await begin(deputy, 'Календарь и звонки');
		await record(deputy, 'Открыть год');
		await deputy.waitForSelector('.whereabouts');
		await begin(deputy, 'Классы и ученики');
		await confirm(deputy);
		await checklist(deputy);
		assert.deepEqual(await whereabouts(deputy), places(0));
	},
	async 'first graders and the timetable come from files'(deputy) {
		await begin(deputy, 'Классы и ученики');
		await load(deputy, onDesk('first_graders.csv'));
		await checklist(deputy);
		await sees(deputy, RegExp(`21 класс, .* из них новых: ${newcomers} `));
		await begin(deputy, 'Расписание');
		await load(deputy, onDesk('timetable.csv'));
	},
	async 'the load proposes class teachers, and the groups carry over'(deputy) {
		await checklist(deputy);
		await sees(deputy, /Коды входа .* Их печатает секретарь или директор/);
		await begin(deputy, 'Нагрузка');
		await sees(deputy, /Нет учителя: 5А, Классный руководитель; 5Б, Классный руководитель\./, 'load');
		await sees(deputy, RegExp(`Классный руководитель ${tutors['1А'].split(' ')[0]}`));
		await record(deputy, 'Записать нагрузку');
		await follow(deputy, 'Учебные группы');
		await record(deputy, 'Взять прошлогодние группы');
		await sees(deputy, /Без группы/, 'groups');
		for (const division of ['Английский язык', 'Труд (технология)', 'Информатика']) {
			if (!(await textOf(deputy, 'h1')).includes(division)) await press(deputy, division);
			await press(deputy, 'Остальных поровну');
			await record(deputy, 'Записать состав');
		}
	},
	async 'the fifth classes get class teachers, and a teacher leaves'(deputy) {
		await begin(deputy, 'Сотрудники');
		await sees(deputy, /Без учителя/, 'staff');
		for (const name of ['5А', '5Б']) {
			const line = deputy.locator('.staff li', {hasText: `${name}, классный руководитель`}).first();
			await line.locator('select').selectOption({label: tutors[name]});
			await record(deputy, 'Назначить', line);
		}
		await press(deputy.locator('.staff li:has(a)', {hasText: leaver}), 'Уволить');
		await sends(deputy, () => deputy.click('.asked .go'));
		await sees(deputy, RegExp(`Уволены.*${leaver}`));
	},
	async 'only codes and plans of topics are left, and the new families get their codes'() {
		const head = await visit('head'),
			left = await openSteps(head);
		await sees(head, /Сделано/, 'august');
		assert.deepEqual(
			left.filter(text => !/Коды входа|Тематические планы/.test(text)),
			[]
		);
		await begin(head, 'Коды входа');
		for (const name of ['1А', '1Б']) {
			if (!(await chosen(head, 'Кому')).startsWith(name)) await choose(head, 'Кому', `${name}, ученики и родители`);
			await settled(head);
			await press(head, 'Напечатать коды');
			// Each code is hashed like a password, so only the limit of the whole step holds here.
			await head.getByRole('button', {name: 'Напечатать ещё раз'}).waitFor({timeout: 0});
			await sees(head, /Листки есть/);
			await press(head, 'Всё напечаталось');
			await head.getByLabel('Кому').waitFor();
		}
		// A namesake's first login is taken, and the screen tries the next.
		windows.errors.push(...windows.errors.splice(0).filter(text => !/status of 409.*\/codes$/.test(text)));
	},
	async "a teacher takes last year's plan of topics"() {
		const teacher = await visit('teacher');
		await chooseYear(teacher, '2026/27');
		await openPage(teacher, '9А Литература');
		await follow(teacher, 'Тематический план');
		await record(teacher, 'Взять прошлогодний план');
	},
	async 'the summer has taken the office at most 100 actions'() {
		const actions = readFileSync(onDesk('actions'), 'utf8').trim().split('\n'),
			months = [...new Set(actions)].map(month => `${month} ${actions.filter(a => a === month).length}`);
		console.log(`     ${actions.length} actions for ${pupils.length} pupils: ${months.join(', ')}`);
		assert.equal(months.length, 3);
		assert.ok(actions.length <= ACTIONS_MAX);
	}
});

const october = ({visit, record, chooseYear}) => ({
	async 'October: a debtor retakes a subject of the closed year, and the council lifts the condition'(deputy) {
		const count = having('decision', 'CONDITIONAL').length;
		await sees(deputy, RegExp(`Задолженности за 2025/26 год: ${count} `));
		await follow(deputy, 'К пересдачам');
		await sees(deputy, RegExp(`Осталось пересдать: ${count} `));
		await record(deputy, 'Открыть учителю на 3 дня', deputy.locator('tr', {hasText: short(debtor)}));
		await sees(deputy, /Открыто до 16 октября/, 'debts');
		const examiner = await visit('examiner');
		await choose(examiner, short(debtor), '3');
		await record(examiner, 'Записать пересдачу', examiner.locator('.due li', {hasText: short(debtor)}));
		await deputy.reload();
		assert.equal(await chosen(deputy, `Решение: ${short(debtor)}`), 'Снять условие');
		await decide(deputy, {Протокол: '2'});
		assert.deepEqual(await whereabouts(deputy), places(1));
	},
	async "the family reads this year's diary, and the new mark of last year"() {
		const parent = await visit('parent');
		await sees(parent, /Русский язык/, 'diary');
		await follow(parent, 'Предметы');
		await chooseYear(parent, '2025/26');
		await parent.click('.tabs >> text=Год');
		await sees(parent, /Русский язык 2 2 2 2 2,00 3/, 'family');
	}
});

live(
	school => ({may: may(school), june: june(school), august: august(school), october: october(school)}),
	() => appendFileSync(onDesk('actions'), `${process.env.ZHURNAL_MONTH}\n`)
);
