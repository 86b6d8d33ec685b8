// node teaching_august.js OUTPUT: on 25 August 2026 last year's load, groups and plans go into the new year.
const assert = require('node:assert/strict');
const {open, run, needs, flaws, PHONE} = require('./lib.js');
const {plain, cell, column, press, assign, picture} = require('./teaching_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	let deputy;
	async function setUp() {
		deputy = await school.visit('deputy');
	}
	const go = (place, year = 2026, p = deputy) => school.go(p, `${place}?year=${year}`);
	const sends = (name, p = deputy) => school.sends(p, () => press(p, name));
	const text = async selector => plain(await deputy.textContent(selector));
	const pagesOf = async (pupil, day = 20260901) =>
		((await school.ask(deputy, 'ListPages', {pupil, day})).body.pages || [])
			.filter(p => p.group)
			.map(p => `${p.subjectName}: ${p.className}`);
	const tests = [
		[
			'subjects and hours come from the same grade, and teachers follow their class except into grade 5',
			async () => {
				await go('teaching');
				assert.deepEqual(await column(deputy, '5А'), [
					'Классный руководитель: Кто?',
					'Английский язык, группа 1: Цой 3',
					'Английский язык, группа 2: Гаева 3',
					'История: Ларин 3',
					'Математика: Котова 3'
				]);
				assert.deepEqual(await column(deputy, '6А'), [
					'Классный руководитель: Котова',
					'Английский язык, группа 1: Цой 4',
					'Английский язык, группа 2: Гаева 4',
					'Информатика: Кто? 4',
					'История: Ларин 4',
					'Математика: Котова 4'
				]);
				await cell(deputy, '6А, Информатика').click();
				assert.match(await text('.side'), /Беляев Ж\., больше не работает/);
			}
		],
		[
			'below level 11 the load is recorded without the new fields, and a recording can be taken back',
			async () => {
				await deputy.route('**/GetAccess', async route =>
					route.fulfill({json: {...(await (await route.fetch()).json()), level: 10}})
				);
				await go('teaching');
				assert.doesNotMatch(JSON.stringify(await sends('Записать нагрузку')), /division|classIds|twoWeek|isOptional/);
				assert.match(await text('.confirm'), /Нагрузка записана/);
				assert.equal((await column(deputy, '5А')).length, 5);
				await sends('Отменить запись');
				assert.match(await text('.confirm'), /Ещё не записано: 5А, 6А, 7А/);
				await deputy.unroute('**/GetAccess');
			}
		],
		[
			'a draft outlives a reload, two subjects share a division, and a second window records nothing twice',
			async () => {
				await go('teaching');
				await assign(deputy, '6А, Информатика', 'Новикова Анна', 'Везде вместо');
				await assign(deputy, '5А, Классный руководитель', 'Ларин Женя');
				await cell(deputy, '6А, Информатика').click();
				await press(deputy, 'Те же группы, что «Английский язык»');
				await assign(deputy, '6А, Информатика, группа 2', 'Новикова Анна');
				await picture(deputy, 'teaching-load');
				assert.deepEqual(await flaws(deputy), []);
				await school.reload(deputy);
				const second = await school.page(deputy.context());
				await go('teaching', 2026, second);
				const events = await sends('Записать нагрузку');
				assert.deepEqual(
					['personRegistered', 'groupFormed'].map(kind => events.filter(e => e[kind]).length),
					[1, 6]
				);
				await press(second, 'Записать нагрузку');
				assert.match(plain(await second.textContent('.confirm')), /^Нагрузка записана\. С какого дня\S*Записать нагрузку$/);
				await second.close();
			}
		],
		[
			'the school is not ready while groups are empty, and one press fills them as last year',
			async () => {
				needs('a draft outlives');
				await go('start');
				assert.match(await text('.steps'), /Пустых групп: 6\. Есть ученики без группы: 5А, 6А, 7А/);
				await go('groups');
				assert.equal((await sends('Взять прошлогодние группы')).length, 12);
				assert.equal(await deputy.isVisible('.offer'), false);
				assert.deepEqual(await pagesOf(106), [
					'Английский язык: 6А, Английский язык, группа 2',
					'Информатика: 6А, Английский язык, группа 2'
				]);
				await go('start');
				assert.doesNotMatch(await text('.steps'), /Пустых групп|без группы|есть учитель/);
			}
		],
		[
			'groups that name no division are shown too, and may have the ids of their pages',
			async () => {
				await go('groups/20254', 2025);
				assert.match(await text('h1'), /Английский язык4А, 4 ученика/);
				assert.equal(await deputy.locator('.members :checked').count(), 4);
				assert.equal(await text('.members thead div'), 'Английский язык, Цой Ж.');
			}
		],
		[
			"a teacher takes last year's plans of the same grade, also a colleague's, without their days",
			async () => {
				needs('a draft outlives');
				const teacher = await school.visit('teacher'),
					{pages} = (await school.ask(teacher, 'ListPages', {day: 20260901})).body;
				await go(`topics/${pages[0].page}`, 2026, teacher);
				await teacher.getByLabel('других моих страниц').check();
				await picture(teacher, 'teaching-plan');
				await sends('Взять прошлогодний план', teacher);
				await teacher.waitForSelector('text=Исправить');
				const plans = await Promise.all(pages.map(async ({page}) => (await school.ask(teacher, 'GetPage', {page})).body.plan));
				assert.deepEqual(
					plans,
					['Дроби', 'Пропорции'].map(topic => [{number: 1, topic, hours: 2}])
				);
				await teacher.context().close();
			}
		],
		[
			'the third year has the hours and the shared division of the second',
			async () => {
				needs('the school is not ready');
				await go('teaching', 2027);
				assert.ok((await column(deputy, '6А')).includes('Информатика, группа 2: Новикова 4'));
				assert.equal((await sends('Записать нагрузку')).filter(e => e.groupFormed).length, 6);
				await go('groups', 2027);
				await sends('Взять прошлогодние группы');
				assert.deepEqual(await pagesOf(101, 20270901), [
					'Английский язык: 6А, Английский язык, группа 1',
					'Информатика: 6А, Английский язык, группа 1'
				]);
			}
		],
		[
			'a page without lessons is removed with its teacher and plan, and is not proposed again',
			async () => {
				needs('a teacher takes');
				await deputy.setViewportSize(PHONE.viewport);
				await go('teaching');
				await cell(deputy, '6А, Математика').click();
				assert.deepEqual(await flaws(deputy), []);
				await press(deputy, 'Убрать предмет');
				await sends('Записать нагрузку');
				await go('teaching');
				assert.doesNotMatch((await column(deputy, '6А')).join(), /Математика/);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
