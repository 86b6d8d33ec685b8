// node duties.js OUTPUT: what head, deputies and secretary record a few times a year. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, settled, hold, PHONE} = require('./lib.js');
const {act, fillDays, find, openSetting, sendDays, setDays, SETTING, takeDaysBack} = require('./office_lib.js');
const {assign, cell, press} = require('./teaching_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask, record} = school;
	let head, deputy, secretary;
	async function setUp() {
		[head, deputy, secretary] = await Promise.all(['head', 'deputy', 'secretary'].map(who => visit(who)));
	}
	// Who teaches the mathematics of 5А on a day.
	const teachersOf = async day => {
		const {pages} = (await ask(head, 'ListPages', {classId: 51, day})).body;
		return pages.find(p => p.subjectName === 'Математика').teachers.map(t => t.name);
	};
	// The fields of a step that is done already.
	const step = async title => {
		await go(head, 'start');
		await openSetting(head, title);
	};
	const calendar = () => go(head, 'start/days');
	const plain = text => text.replace(/[\s\u2060]+/g, ' ');
	const sends = (p, text) => school.sends(p, () => p.click(text));
	const picture = name =>
		process.env.PICTURES && head.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
	const FIRST = 'Магомадова Луиза Ахмедовна',
		SECOND = 'Закриев Аслан Мусаевич';
	const tests = [
		[
			'a teacher leaves in November, and another one has the pages and the class from that day on',
			async () => {
				await go(head, 'teaching');
				for (const post of ['Классный руководитель', 'Математика']) await assign(head, `5А, ${post}`, SECOND);
				await head.fill('.confirm .dayfield', '17.11.2026');
				const events = await sends(head, 'text=Записать нагрузку');
				assert.deepEqual(events.map(e => Object.keys(e)[1]).sort(), [
					'classTeacherAssigned',
					'classTeacherEnded',
					'teachingAssigned',
					'teachingEnded'
				]);
				assert.deepEqual(await teachersOf(20261116), [FIRST]);
				assert.deepEqual(await teachersOf(20261117), [SECOND]);
			}
		],
		[
			'a page gets a second teacher, and one who was named by mistake goes without a trace',
			async () => {
				needs('a teacher leaves');
				await go(head, 'teaching');
				await assign(head, '5А, Математика', 'Исаев Магомед', 'Вместе');
				await head.fill('.confirm .dayfield', '17.11.2026');
				await sends(head, 'text=Записать нагрузку');
				assert.deepEqual(await teachersOf(20261117), [SECOND, 'Исаев Магомед']);
				await assign(head, '5А, Математика', SECOND, 'Вместе');
				const events = await sends(head, 'text=Записать нагрузку');
				assert.deepEqual(Object.keys(events[0]), ['day', 'entryVoided']);
				assert.deepEqual(await teachersOf(20261117), [SECOND]);
			}
		]
	];
	tests.push([
		'days that are past stay without lessons, and a day with lessons parts two lines',
		async () => {
			for (const [from, to] of [['12.11.2026', '17.11.2026'], ['19.11.2026']]) {
				await calendar();
				await setDays(school, head, {kind: 'Уроков нет', from, to, whose: '5Б'});
			}
			const lines = async () => (await head.locator('.special-list tr:has-text("5Б") th').allTextContents()).map(plain);
			await calendar();
			assert.deepEqual(await lines(), ['12 – 17 ноября', '19 ноября']);
			const events = await takeDaysBack(school, head, '5Б');
			assert.deepEqual(
				events.map(e => e.day),
				[20261116, 20261117]
			);
			await calendar();
			await takeDaysBack(school, head, '5Б');
			await calendar();
			await head.click('text=Прошедшие');
			assert.deepEqual(await lines(), ['12 – 13 ноября']);
		}
	]);
	tests.push([
		'a class in quarantine has no lessons on these days, and the others have',
		async () => {
			needs('days that are past');
			const lessons = async classId => {
				const week = {classId, fromDay: 20261116, toDay: 20261120};
				return (await ask(head, 'GetTimetable', week)).body.lessons.filter(l => +l.page.classId).map(l => l.day);
			};
			await calendar();
			await head.click('text=Прошедшие');
			assert.match(plain(await head.textContent('.special-list')), /26 октября – 4 ноября.*31 декабря – 11 января/);
			await fillDays(head, {kind: 'Уроков нет', from: '16.11.2026', to: '20.11.2026', whose: '5В'});
			await head.click('.special-days .go');
			await head.waitForSelector('text=/Класса «5В» нет/');
			await head.getByLabel('Классы').fill('5а');
			assert.equal((await sendDays(school, head)).length, 5);
			assert.deepEqual([await lessons(51), await lessons(52)], [[], [20261116]]);
			await calendar();
			await takeDaysBack(school, head, '5А');
			assert.deepEqual(await lessons(51), [20261116, 20261118]);
		}
	]);
	// The card of somebody, by the beginning of the name.
	const card = async (p, name) => {
		await go(p, 'people');
		await find(p, name);
	};
	// Opens one of the card's forms, and fills in what is named by its label.
	const deed = async (p, title, fields) => {
		await act(p, title);
		for (const [label, value] of Object.entries(fields)) {
			const field = p.locator('.acts label', {hasText: label}).locator('input, select');
			if (await field.evaluate(x => x.tagName === 'SELECT')) await field.selectOption({label: value});
			else await field.fill(value);
		}
		return sends(p, '.acts .go');
	};
	const pagesOf = async (pupil, day) =>
		((await ask(head, 'ListPages', {pupil, day})).body.pages || []).map(x => ({
			subject: x.subjectName,
			isOwn: !+x.classId && !+x.group,
			teachers: (x.teachers || []).map(t => t.name)
		}));
	tests.push(
		[
			'a pupil who has left comes back, and one who was dismissed by mistake never left',
			async () => {
				await card(secretary, 'Мусаев Адам');
				await deed(secretary, 'Отчислить', {'Последний день': '13.11.2026', Приказ: '№ 80'});
				await secretary.waitForSelector('.moves >> text=Выбытие');
				await deed(secretary, 'Зачислить в класс', {Класс: '5Б', 'С какого дня': '16.11.2026', Приказ: '№ 81'});
				await secretary.waitForSelector('.title a >> text=5Б');
				await card(secretary, 'Дадаев Ислам');
				await deed(secretary, 'Отчислить', {'Последний день': '13.11.2026', Приказ: '№ 82'});
				const remove = text => secretary.locator('.moves li', {hasText: text}).locator('text=Удалить').click();
				await remove('Зачисление');
				await secretary.waitForSelector('.acts >> text=/Сначала.удалите.запись «Выбытие из.5А»/');
				await secretary.click('.acts >> text=Понятно');
				await remove('Выбытие');
				await secretary.waitForSelector('.acts >> text=/Удалить запись «Выбытие из.5А»\\?/');
				await secretary.click('.acts >> text=Не удалять');
				await remove('Выбытие');
				await sends(secretary, '.acts .go');
				await secretary.waitForSelector('.title a >> text=5А');
				assert.ok(!(await secretary.isVisible('.moves >> text=Выбытие')));
			}
		],
		[
			'a code for somebody on the telephone stands on the screen, without a printer',
			async () => {
				await card(secretary, 'Дадаев Ислам');
				await secretary.click('text=Код входа');
				await secretary.click('text=Показать на экране');
				await secretary.waitForSelector('.slip .code');
				await secretary.click('text=Скрыть');
				assert.equal(await secretary.isVisible('.slip'), false);
			}
		],
		[
			'a pupil is taught at home for two months, and returns earlier to the pages of the class',
			async () => {
				await card(deputy, 'Дадаев Ислам');
				await deed(deputy, 'Обучение на дому', {
					'С какого дня': '17.11.2026',
					'Последний день': '17.01.2027',
					Документ: 'Справка № 5'
				});
				const atHome = await pagesOf(101, 20261201);
				assert.ok(atHome.length > 1 && atHome.every(x => x.isOwn && x.teachers.length === 1), JSON.stringify(atHome));
				await deputy.locator('.moves li', {hasText: 'Обучение на дому'}).getByText('Завершить').click();
				await deputy.fill('.acts .dayfield', '27.11.2026');
				await sends(deputy, '.acts .go');
				await deputy.waitForSelector('.moves >> text=/27.ноября/');
				assert.ok((await pagesOf(101, 20261127)).every(x => x.isOwn));
				assert.ok((await pagesOf(101, 20261201)).some(x => !x.isOwn));
			}
		],
		[
			'a pupil is exempt from a subject',
			async () => {
				await card(deputy, 'Дадаев Ислам');
				await deed(deputy, 'Освободить от предмета', {Предмет: 'Математика', Документ: 'Справка № 6'});
				await deputy.waitForSelector('.moves >> text=/Освобождение: Математика/');
			}
		],
		[
			'marks of another school stand on the page, and a slip is taken back',
			async () => {
				const marks = async () => {
					const {pupils} = (await ask(head, 'GetPage', {page: 512})).body;
					return (pupils.find(p => p.name.startsWith('Мусаев')).brought || []).map(m => m.mark.number);
				};
				await card(secretary, 'Мусаев Адам');
				await act(secretary, 'Отметки из другой школы');
				await secretary.selectOption('.acts select', {label: 'I четверть'});
				await secretary.fill('.acts label:has-text("Документ") input', 'Ведомость № 3');
				const subjects = await secretary.locator('.brought tbody th').allTextContents(),
					other = subjects.find(x => x !== 'Математика');
				await secretary.fill('[aria-label="Математика, отметки"]', '5 4 4');
				await secretary.fill('[aria-label="Математика, итоговая"]', '4');
				await secretary.locator('.brought tr', {hasText: other}).locator('input').first().fill('3 5');
				assert.equal((await sends(secretary, '.acts >> text="Записать"')).length, 2);
				const said = plain(await secretary.textContent('.moves li:has-text("другой школы") b'));
				assert.match(said, /^Из другой школы, I четверть: .*Математика 5 4 4 \(итоговая 4\)/);
				assert.ok(said.includes(`${other} 3 5`), said);
				assert.deepEqual(await marks(), [5, 4, 4]);
				await secretary.locator('.moves li', {hasText: 'другой школы'}).locator('button').click();
				await sends(secretary, '.acts .go');
				await secretary.waitForSelector('.moves >> text=/Математика 5 4 4/', {state: 'detached'});
				assert.deepEqual(await marks(), []);
			}
		],
		[
			'a role is given for some days and taken earlier, and the head has somebody to act for him',
			async () => {
				const rolesOn = async () => (await ask(head, 'GetPerson', {person: 202})).body.person.grants.map(g => g.role);
				await card(head, 'Закриев Аслан');
				await deed(head, 'Дать роль', {Роль: 'завуч', 'Последний день': '31.12.2026'});
				assert.ok((await rolesOn()).includes('ROLE_DEPUTY'));
				await head.locator('.moves li', {hasText: 'завуч'}).locator('button').click();
				await head.fill('.acts .dayfield', '15.11.2026');
				await sends(head, '.acts .go');
				await head.waitForSelector('.moves >> text=завуч', {state: 'detached'});
				assert.ok(!(await rolesOn()).includes('ROLE_DEPUTY'));
				await deed(head, 'Назначить и. о. директора', {'Последний день': '20.11.2026', Приказ: '№ 90'});
				assert.ok((await rolesOn()).includes('ROLE_HEAD'));
			}
		],
		[
			'a role that has ended leaves the card, and the same role is given and ended again',
			async () => {
				needs('a role is given');
				const role = head.locator('.moves li', {hasText: 'завуч'}),
					end = async day => {
						await role.locator('button').click();
						await head.fill('.acts .dayfield', day);
						return sends(head, '.acts .go');
					};
				await card(head, 'Закриев Аслан');
				await deed(head, 'Дать роль', {Роль: 'завуч', 'С какого дня': '02.11.2026', 'Последний день': '31.05.2027'});
				await end('13.11.2026');
				await role.waitFor({state: 'detached'});
				await deed(head, 'Дать роль', {Роль: 'завуч', 'С какого дня': '16.11.2026'});
				const [event] = await end('20.11.2026');
				assert.equal(event.roleRevoked.lastDay, 20261120);
				await head.waitForSelector('.moves li:has-text("завуч") >> text=/16.*20.ноября/');
			}
		]
	);
	// Somebody whom the secretary has registered: without a role.
	const register = (surname, givenName, patronymic) => {
		const person = `${910 + surname.length}${patronymic.length}`,
			texts = [surname, givenName, patronymic].map(text => ({subject: person, basis: 'BASIS_LAW', text})),
			event = {day: 20261116, personRegistered: {person, surnamePart: 1, givenNamePart: 2, patronymicPart: 3}};
		return school.record(secretary, 'ROLE_SECRETARY', event, texts).then(() => person);
	};
	const teach = async (post, name) => {
		await go(head, 'teaching');
		await cell(head, `5А, ${post}`).click();
		await head.getByLabel('Вместе').check();
		await head.fill('[list=staff]', name);
		await press(head, 'Назначить');
	};
	tests.push(
		[
			'who is registered already is the one who teaches',
			async () => {
				const person = await register('Бекова', 'Роза', 'Адамовна');
				await teach('Математика', 'Бекова Роза Адамовна');
				const events = await sends(head, 'text=Записать нагрузку');
				assert.deepEqual(
					events.map(e => e.teachingAssigned?.teacher),
					[person]
				);
			}
		],
		[
			'of several with this name, and of a parent, the office says who is meant',
			async () => {
				const person = await register('Бекова', 'Роза', 'Исаевна');
				await teach('Математика', 'Бекова Роза');
				await head.selectOption('[aria-label="Бекова Роза"]', {label: 'Бекова Роза Исаевна (без роли)'});
				await press(head, 'Назначить');
				const [event] = await sends(head, 'text=Записать нагрузку');
				assert.equal(event.teachingAssigned.teacher, person);

				const parent = 'Дадаева Петимат Алиевна';
				await teach('Математика', parent);
				await head.waitForSelector(`[aria-label="${parent}"] >> text=/Дадаев Ислам Русланович, 5А/`, {state: 'attached'});
				await head.selectOption(`[aria-label="${parent}"]`, {label: 'Новый человек'});
				await press(head, 'Назначить');
				const kinds = (await sends(head, 'text=Записать нагрузку')).map(e => Object.keys(e)[1]);
				assert.deepEqual(kinds, ['personRegistered', 'teachingAssigned']);
			}
		],
		[
			'the classes that there are stand in the form, and nothing more is proposed',
			async () => {
				await step('Классы');
				const counts = await head.locator('.grades input').evaluateAll(all => all.map(x => x.value).join(''));
				assert.equal(counts, '00002000000');
				await head.click('text=Записать классы');
				await head.waitForSelector('text=Все эти классы уже есть.');
			}
		]
	);
	tests.push([
		'the school has its own time limits',
		async () => {
			await step('Сроки записей');
			await head.fill(`${SETTING} label:has-text("Приказ") input`, '№ 91');
			await head.fill(`${SETTING} label:has-text("на следующий день") input`, '18');
			await head.selectOption(`${SETTING} label:has-text("Следующий день") select`, {label: 'учебный'});
			const [event] = await sends(head, `${SETTING} .go`);
			assert.deepEqual([event.policyAdopted.nextDayMinutes, event.policyAdopted.checkingDays], [1080, 7]);
			await head.waitForSelector('text=по приказу школы');
			const free = {day: 20261117, calendarDaySet: {noLessons: true}},
				today = {fromDay: 20261116, toDay: 20261116};
			assert.equal((await record(head, 'ROLE_HEAD', free)).status, 200);
			const teacher = await visit('teacher'),
				[{page}] = (await ask(teacher, 'GetTimetable', today)).body.lessons;
			await go(teacher, `page/${page.page}`);
			const said = plain(await teacher.textContent('.lessonbox'));
			assert.match(said, /Срок темы и задания – 18 ноября, 18:00, остального – сегодня, 24:00/);
		}
	]);
	// Somebody chooses twice, and the answer to the first choice comes last. The part must stay as the second one drew it.
	const overtaken = async (p, call, part, first, second) => {
		await settled(p);
		const calls = await hold(p, `**/${call}`);
		await first();
		const slow = await calls.next();
		await calls.end();
		await second();
		await p.waitForFunction(() => window.probe.unanswered === 1);
		const shown = () => p.locator(part).evaluate(x => [x.textContent, ...[...x.querySelectorAll('input')].map(i => i.value)]),
			wanted = await shown();
		await slow.continue();
		await settled(p);
		assert.deepEqual(await shown(), wanted);
	};
	const choices = field =>
		['5Б', '5А'].map(
			name => async () => field.selectOption(await field.locator('option', {hasText: name}).getAttribute('value'))
		);
	for (const [what, test] of Object.entries({
		'what the search has found': async () => {
			await go(secretary, 'people');
			const type = name => secretary.fill('.search input', name);
			await overtaken(
				secretary,
				'ListPersons',
				'.search .menu',
				() => type('Мусаев'),
				() => type('Дадаев').then(() => secretary.waitForSelector('.search a'))
			);
		},
		'the pupils who may get a diary on paper': async () => {
			await go(secretary, 'printouts');
			await secretary.click('text=Записать просьбу');
			await overtaken(secretary, 'ListPersons', '.writing', ...choices(secretary.locator('.writing select').first()));
		}
	}))
		tests.push([`a late answer to an earlier choice does not replace ${what}`, test]);
	tests.push([
		'a line of fields has the focus before the next key',
		async () => {
			await go(secretary, 'printouts');
			const isFocused = await secretary.locator('text=Записать просьбу').evaluate(async button => {
				await button.click();
				return document.activeElement.matches('.writing select');
			});
			assert.ok(isFocused);
		}
	]);
	tests.push([
		'every form on a phone',
		async () => {
			const wrong = [];
			await head.setViewportSize(PHONE.viewport);
			await calendar();
			await fillDays(head, {kind: 'Уроков нет'});
			wrong.push(...(await flaws(head)));
			await card(head, 'Дадаев Ислам');
			await picture('card');
			wrong.push(...(await flaws(head)));
			await act(head, 'Обучение на дому');
			await head.waitForSelector('.acts form');
			await picture('home');
			wrong.push(...(await flaws(head)));
			assert.deepEqual(wrong, []);
		}
	]);
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
