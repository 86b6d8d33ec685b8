// node retakes.js OUTPUT: on 13 October 2027 the debtors that council.js has left retake a subject of the closed year.
const assert = require('node:assert/strict');
const {open, run, needs} = require('./lib.js');
const {textOf, press, choose, chosen, decide, whereabouts, looksRight} = require('./year_lib.js');
const {printed} = require('./summer_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, sends} = school;
	let deputy, teacher, colleague;
	async function setUp() {
		[deputy, teacher, colleague] = await Promise.all(['deputy', 'teacher', 'colleague'].map(who => visit(who)));
	}
	const row = name => `tr:has-text("${name}")`,
		unlock = name => sends(deputy, () => deputy.click(`${row(name)} button`));
	async function retake(p, name, mark) {
		await go(p, 'today');
		await choose(p, name, mark);
		await sends(p, () => p.click(`.due li:has-text("${name}") button`));
	}
	const tests = [
		[
			'an open debt stands on the first screen of the family, and in the results of the next year',
			async () => {
				const pupil = await visit('pupil');
				assert.match(await textOf(pupil, '.owed'), /условный: задолженность за 2026\/27 год Математика: 2\. Пересдача до 20 октября/);
				await looksRight(pupil, 'family');
				const {body} = await school.ask(deputy, 'GetYearResults', {year: '2026', pupil: '712'});
				await go(deputy, `council?year=${body.nextYear}`);
				assert.match(await textOf(deputy, row('Белкин')), /Математика за 2026\/27: 2/);
				assert.equal(await chosen(deputy, 'Решение: Белкин'), 'Решить позже');
				await deputy.click(`${row('Белкин')} >> text=К пересдачам`);
				await deputy.waitForSelector(`${row('Белкин')} >> text=Открыть учителю`);
				await go(deputy, 'control');
			}
		],
		[
			'«Сегодня» leads to the debts of last year, and the deputy opens their pages',
			async () => {
				assert.equal(await deputy.getAttribute('nav >> text=Школа', 'href'), '#/start');
				assert.match(await textOf(deputy, '.for-you li:has-text("Задолженности")'), /Задолженности за 2026\/27 год: 5 учеников/);
				await deputy.click('.for-you >> text=К пересдачам');
				assert.match(
					await textOf(deputy, row('Белкин')),
					/7А, сейчас 8А условно Математика: 2 .* срок был до 20 сентября до 20 октября/
				);
				await unlock('Белкин');
				await unlock('Баранов');
				assert.match(await textOf(deputy, row('Рогов')), /Открыто до 16 октября/);
			}
		],
		[
			'the teacher records retakes in her week, also failed ones',
			async () => {
				needs('«Сегодня» leads');
				await retake(teacher, 'Рогов', '2');
				await retake(teacher, 'Белкин', '3');
				await looksRight(teacher, 'teacher');
				await retake(teacher, 'Рогов', '2');
				await retake(teacher, 'Баранов', '4');
				await go(deputy, 'debts');
				assert.match(await textOf(deputy, row('Рогов')), /(Отметка 2 13 октября ){2}Выбор родителей/);
				assert.match(
					await textOf(deputy, '.reminder'),
					/После закрытия года исправили \d отмет.* устарели.* Архив собран 25 июня/
				);
				await looksRight(deputy, 'debts');
			}
		],
		[
			'a page whose teacher has left gets another one, who can open it',
			async () => {
				const teachingEnded = {teacher: '201', page: '7200', lastDay: 20270831};
				assert.equal((await school.record(deputy, 'ROLE_DEPUTY', {day: 20270831, teachingEnded})).status, 200);
				await go(deputy, 'debts');
				await choose(deputy, 'Кто примет пересдачу', 'Закриев Аслан Мусаевич');
				await unlock('Титов');
				await retake(colleague, 'Титов', '3');
				await colleague.click('.due li:has-text("Титов") a');
				await colleague.waitForSelector('th[title^="Титов"]');
			}
		],
		[
			'the council lifts the conditions, and the parents choose to repeat the year',
			async () => {
				needs('the teacher records');
				await go(deputy, 'debts');
				assert.equal(await chosen(deputy, 'Решение: Белкин'), 'Снять условие');
				await choose(deputy, 'Решение: Рогов', 'Повторное обучение');
				assert.equal(await deputy.getByLabel('Протокол, номер').inputValue(), '');
				await deputy.getByLabel('Заявление родителей').check();
				await decide(deputy, {Протокол: '2', Приказ: '120'}, 'К таблице');
				assert.match(await textOf(deputy, row('Белкин')), /Условие снято протокол № 2 от 13.10.2027/);
				assert.match(await textOf(deputy, row('Баранов')), /сейчас 5А/);
				assert.match(await textOf(deputy, row('Рогов')), /сейчас 7А/);
				assert.equal(await deputy.locator('.confirm').count(), 0);
			}
		],
		[
			'«Задолженности» and «Сегодня» count the same debtors, and a kept pupil is none',
			async () => {
				needs('a page whose teacher');
				needs('the council lifts');
				await go(deputy, 'debts');
				assert.match(await textOf(deputy, 'h1'), /Осталось пересдать: 1 ученик$/);
				await go(deputy, 'control');
				assert.match(await textOf(deputy, '.for-you li:has-text("Задолженности")'), /год: 1 ученик\./);
			}
		],
		[
			'who has passed the exams in September graduates, and then nobody is left behind',
			async () => {
				needs('a page whose teacher');
				needs('the council lifts');
				await go(deputy, 'council/91');
				await choose(deputy, 'Решение: Гусев', 'Выдать аттестат');
				await decide(deputy, {Протокол: '3'});
				await go(deputy, 'council/tenth');
				await press(deputy, 'Ещё один десятый класс');
				await choose(deputy, 'Куда: Юсупова', '10Б');
				await press(deputy, 'Остальные: в колледж');
				assert.equal(await deputy.getByLabel('В новом классе с').inputValue(), '13.10.2027');
				await deputy.getByLabel('В новом классе с').fill('11.10.2027');
				await decide(deputy, {Приказ: '121'});
				assert.deepEqual(await whereabouts(deputy), {
					'В следующем классе': 7,
					'Остались на второй год': 2,
					'Из девятых в десятый': 3,
					'Окончили и выбыли': 4
				});
				await school.state(deputy, 'Всё записано');
				const {body} = await school.ask(deputy, 'GetYearResults', {year: '2026', pupil: '922'});
				assert.equal(body.pupils[0].day, 20271011);
				await go(deputy, 'year');
				await deputy.click('text=Движение учеников');
				await deputy.waitForSelector('tr:has-text("Осипова"):has-text("выбыл")');
				await go(deputy, 'council');
				const lists = await printed(deputy, 'Списки к протоколу');
				assert.match(lists, /№ 8 от 25.06.2027. Решили: [а-я ]*условно \(3 чел.\) 7А Белкин Егор.{40,60}пересдано.* до 20.09.2027/);
				assert.match(lists, /№ 9 от 25.06.2027. Решили: [а-я ]*сентябре \(1 чел.\) 9А Гусев/);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
