// node questions.js OUTPUT: an announcement that asks. The school is in test_questions.py. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {open, alter, checkScreen, flaws, needs, run, settled, PHONE} = require('./lib.js');
const {installHelpers, stored} = require('./network.js');
const {cutOff, follow, plain, reconnect, say, shows, stepsIn, texts} = require('./talk_lib.js');

const WIDE = {width: 1366, height: 768},
	TRIP = 'Планетарий 25 ноября. Выходим из школы в 13:40, вернёмся к 16:30. Пойдёт ли ваш ребёнок?',
	HELP = 'В субботу украшаем класс. Чем сможете помочь?',
	TALK = 'Поговорим об итогах четверти. Кабинет 31, по 15 минут на семью. Выберите время.',
	FAIR = 'Придёте ли вы на ярмарку?';

const line = async (p, selector) => (await texts(p, selector)).join(' | ');
const press = (p, name) => p.getByRole('button', {name}).click();
const tick = (p, name) => p.getByRole('radio', {name}).check();
/** Waits for a text, whatever spaces it has. */
const says = (p, selector, text) => shows(p, selector, new RegExp(text.replaceAll(' ', '\\s*')));
async function look(p, name) {
	assert.deepEqual(await flaws(p, 'wcag22aa'), [], name);
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/3-${name}.png`});
}
async function answer(p, choice) {
	await tick(p, choice);
	await p.click('.answering .go');
}

(async () => {
	const school = await open(process.argv[2]),
		{go, sends} = school,
		{own, read, begin} = stepsIn(school);
	let teacher, head, mother, father, neighbour;
	async function setUp() {
		[teacher, mother] = [await own('teacher', {viewport: WIDE}), await own('guardian', PHONE)];
		[father, neighbour, head] = [await school.visit('father', PHONE), await school.visit('neighbour', PHONE), await school.visit('head')];
	}
	async function ask(p, circle, kind, lastDay) {
		await begin(p, 'Всем', circle);
		await tick(p, kind);
		if (lastDay) await p.getByLabel('Ответить до').fill(lastDay);
	}
	async function recordWords(row, option) {
		await press(teacher, row);
		const select = teacher.locator('dialog select');
		await select.selectOption(await select.locator('option', {hasText: option}).first().getAttribute('value'));
		assert.match(await line(teacher, 'dialog small'), /Если у ученика есть родители/);
		await look(teacher, 'told');
		await sends(teacher, () => teacher.click('dialog .go'));
	}
	async function linkGuardian(guardian, pupil, restricted = false) {
		const guardianLinked = {guardian, pupil, guardianKind: 'GUARDIAN_KIND_PARENT', restricted},
			{status, body} = await school.record(head, 'ROLE_HEAD', {day: 20261116, guardianLinked});
		assert.equal(status, 200, body.message);
	}

	const tests = [
		[
			'the teacher asks in three ways, and a draft keeps its question',
			async () => {
				await ask(teacher, '5А', 'Да или нет');
				await teacher.fill('textarea', TRIP);
				await press(teacher, 'Отправить');
				await says(teacher, '[role=alert]', 'до какого дня');
				await teacher.getByLabel('Ответить до').fill('16.11');
				await say(teacher, TRIP);

				await ask(teacher, '5А', 'Свои варианты', '23.11');
				await teacher.getByLabel('Вариант 1', {exact: true}).fill('Тёплый суп');
				await teacher.getByLabel('Вариант 2', {exact: true}).fill('теплый  суп ');
				await teacher.fill('textarea', HELP);
				await press(teacher, 'Отправить');
				await says(teacher, '[role=alert]', 'Два варианта одинаковы');
				for (const [i, [text, places]] of [['Украсить класс', '2'], ['Привезти <b>ёлку</b>', '1'], ['Не сможем', '']].entries()) {
					await teacher.getByLabel(`Вариант ${i + 1}`, {exact: true}).fill(text);
					await teacher.getByLabel(`Мест в варианте ${i + 1}`).fill(places);
				}
				await stored(teacher);
				await school.reload(teacher);
				await look(teacher, 'write-own');
				const [{messageSent}] = await sends(teacher, () => say(teacher, HELP));
				assert.deepEqual([messageSent.choices.map(c => c.places), messageSent.answerByDay], [[2, 1, 0], 20261123]);

				await ask(teacher, '5А', 'Запись на время');
				await teacher.getByRole('textbox', {name: /^День/}).fill('20.11');
				await teacher.getByLabel('с', {exact: true}).fill('8');
				await teacher.getByLabel('до', {exact: true}).fill('19:00');
				await says(teacher, '.preview', 'получается 44');
				await teacher.getByLabel('с', {exact: true}).fill('16:00');
				await teacher.fill('textarea', TALK);
				assert.match(await line(teacher, '.preview'), /выберут время\. Всего вариантов: 12\./);
				assert.equal(await teacher.getByLabel('Ответить до').inputValue(), '19.11.2026');
				await look(teacher, 'write');
				await checkScreen(teacher, 'the form');
				await say(teacher, TALK);
			}
		],
		[
			'a time that has passed is neither sent nor offered',
			async () => {
				needs('the teacher asks');
				// The school's clock shows 16 November, soon after 13:00.
				await ask(head, '5А', 'Запись на время');
				await head.getByRole('textbox', {name: /^День/}).fill('16.11');
				await head.getByLabel('с', {exact: true}).fill('12:30');
				await head.getByLabel('до', {exact: true}).fill('15');
				await head.fill('textarea', 'Приём директора');
				await press(head, 'Отправить');
				await says(head, '[role=alert]', 'Время 12:30 сегодня уже прошло');
				await tick(head, 'Без вопроса');
				await say(head, 'Приём директора');

				let hours = {16: 11, 17: 12, 18: 18};
				const toToday = json => json.replace(/20 ноября, (\d+)/g, (_, hour) => `16 ноября, ${hours[hour]}`),
					stop = await alter(neighbour, 'ListMessages', all => JSON.parse(toToday(JSON.stringify(all))));
				await read(neighbour, 'Поговорим');
				assert.equal(await line(neighbour, '.times label'), '18:00 | 18:15 | 18:30 | 18:45');
				await go(neighbour, 'home');
				await says(neighbour, '.awaits', 'встреча 16 ноября');
				hours = {16: 10, 17: 11, 18: 12};
				await read(neighbour, 'Поговорим');
				await says(neighbour, '.answered', 'свободных мест нет');
				await go(neighbour, 'home');
				await says(neighbour, '.awaits', 'Планетарий');
				await neighbour.locator('.awaits li', {hasText: 'Поговорим'}).waitFor({state: 'detached'});
				await settled(neighbour);
				await stop();
			}
		],
		[
			'the questions wait by their last days, the mother answers, and the father changes it',
			async () => {
				needs('the teacher asks');
				await go(mother, 'home');
				await says(mother, '.awaits', 'Планетарий');
				assert.match(await line(mother, '.awaits li'), /^Планетарий.*ответить сегодня.*\| Поговорим.*встреча 20 ноября, ответить до 19 ноября.*\| В субботу/);
				await look(mother, 'home');
				await follow(mother, mother.locator('.awaits a').first());
				assert.deepEqual([await mother.locator('.answering :checked').count(), await mother.isDisabled('.answering .go')], [0, true]);
				await tick(mother, 'Да');
				await look(mother, 'ask');
				await press(mother, /Ответить: да/);
				await says(mother, '.answered', 'ответ записан Да');
				await go(mother, 'home');
				await mother.locator('.awaits li', {hasText: 'Планетарий'}).waitFor({state: 'detached'});

				await read(father, 'Планетарий');
				await father.getByRole('button', {name: 'Изменить ответ'}).press('Enter');
				for (const key of ['ArrowDown', 'Tab', 'Enter']) await father.keyboard.press(key);
				await says(father, '.answered', 'ответ записан Нет');
				await says(mother, '.fresh', 'овый ответ семьи,? «Нет». Планетарий');
				await look(mother, 'changed');
				await follow(mother, mother.locator('.fresh a', {hasText: 'ответ семьи'}));
				await says(mother, '.answered', 'ответ записан Нет');
				assert.match(await line(mother, '.answered small'), /^Дадаев Р\. О\., сегодня.*Было «да»: Дадаева П\. А\.$/);

				const pupil = await school.visit('pupil', PHONE);
				await go(pupil, 'home');
				assert.doesNotMatch(await line(pupil, 'main'), /Ответить/);
			}
		],
		[
			'an answer waits without a network, and a time that was taken meanwhile is refused',
			async () => {
				needs('the teacher asks');
				await read(mother, 'Поговорим');
				await cutOff(mother);
				await answer(mother, '17:30');
				await says(mother, '.answered', 'ждёт отправки');
				assert.doesNotMatch(await line(mother, 'main'), /вы записаны/);
				await look(mother, 'waits');
				await read(neighbour, 'Поговорим');
				await answer(neighbour, '17:30');
				await says(neighbour, '.answered', 'вы записаны 20 ноября, 17:30');
				await reconnect(mother, /Жд[ёу]т|Записывается|Нет.связи/);
				await says(mother, '.refusal', 'Время 17:30 уже заняли. Вы пока не записаны');
				await mother.locator('.state', {hasText: /Не.записано/}).click();
				await says(mother, 'dialog .refused', '«Поговорим об итогах четверти.*», Ислам: 20 ноября, 17:30 Это место уже заняла другая семья');
				await press(mother, 'Закрыть');
				await mother.getByRole('radio', {name: '17:30 занято', disabled: true}).waitFor();
				await tick(mother, '17:45');
				await look(mother, 'book');
				await checkScreen(mother, 'the times');
				await press(mother, /Записаться/);
				await says(mother, '.answered', 'вы записаны 20 ноября, 17:45');
				assert.equal(await mother.locator('.refusal').count(), 0);
				await look(mother, 'booked');

				await press(mother, 'Другое время');
				await cutOff(mother);
				await answer(mother, '16:00');
				await press(neighbour, 'Другое время');
				await sends(neighbour, () => answer(neighbour, '16:00'));
				await reconnect(mother, /Жд[ёу]т|Записывается|Нет.связи/);
				await says(mother, '.refusal', 'Прежняя запись в силе: 17:45');
				await press(mother, 'Понятно');
				await sends(neighbour, () => press(neighbour, 'Отказаться'));
				await says(neighbour, '.answering', 'Выберите время');

				await read(neighbour, 'украшаем');
				await sends(neighbour, () => answer(neighbour, 'Привезти <b>ёлку</b>'));
				await read(mother, 'украшаем');
				assert.equal(await line(mother, '.options label'), 'Украсить класс ещё 2 места | Привезти <b>ёлку</b> мест нет | Не сможем');
				await look(mother, 'choose');
			},
			'requests fail on purpose'
		],
		[
			'the author records what a family has told her, reminds and prints',
			async () => {
				needs('the questions wait');
				await read(teacher, 'Планетарий');
				const rows = await texts(teacher, '.families tbody tr');
				assert.match(rows[0], /нет ответа/);
				assert.match(rows.join(), /родителей в журнале нет или они ещё не входили/, 'a pupil may have no guardian');
				assert.match(rows.at(-1), /^Дадаев Ислам Нет Дадаев Р\. О\., 16 ноя\S*\. Было «да»: Дадаева П\. А\./);
				assert.match(await line(teacher, '.tally'), /Напомнить родителям 1 ученика/, 'the other families have never signed in');
				await look(teacher, 'table');
				await teacher.setViewportSize(PHONE.viewport);
				await look(teacher, 'table-phone');
				await teacher.setViewportSize(WIDE);
				await checkScreen(teacher, 'the table');
				assert.ok((await sends(teacher, () => press(teacher, /Напомнить/)))[0].reminderSent);
				await recordWords(/слов: Воскресенский/, 'Да');
				await says(teacher, '.families tr', 'Воскресенский.*Да со слов семьи');

				await teacher.evaluate(() => (window.print = () => (window.isPrinted = true)));
				await press(teacher, 'Печать');
				assert.ok(await teacher.evaluate(() => window.isPrinted));
				await teacher.emulateMedia({media: 'print'});
				assert.match(plain(await teacher.innerText('body')), /^[^|]{0,80}Ответы родителей Планетарий.*Да: 1\. Нет: 1\..*1 Воскресенский.*согласия\.$/);
				if (process.env.PICTURES) await teacher.screenshot({path: `${process.env.PICTURES}/3-print.png`});
				await teacher.emulateMedia({media: 'screen'});

				await read(teacher, 'Поговорим');
				await recordWords(/слов: 18:15/, 'Воскресенский');
				await says(teacher, '.families tr', '18:15 Воскресенский.*со слов семьи');
				assert.match(plain(await teacher.textContent('.answers-paper')), /свободно17:30.*Ислам17:45.*свободно18:00/);
				await look(teacher, 'times');
				await teacher.setViewportSize(PHONE.viewport);
				await look(teacher, 'times-phone');
				await teacher.setViewportSize(WIDE);
			}
		],
		[
			'a question to all classes has no places and one table, and a parent answers for each child',
			async () => {
				await ask(head, 'Все классы', 'Запись на время', '20.11');
				await head.fill('textarea', FAIR);
				await press(head, 'Отправить');
				await says(head, '[role=alert]', 'выберите один класс');
				await tick(head, 'Да или нет');
				await say(head, FAIR);
				await read(father, 'ярмарку');
				await look(father, 'two-children');
				for (const [child, choice] of [['Ислам', 'Да'], ['Раяна', 'Нет']]) {
					const form = father.locator('.answering', {hasText: child});
					await tick(form, choice);
					await sends(father, () => form.locator('.go').click());
				}
				await read(head, 'ярмарку');
				assert.equal(await head.locator('.families table').count(), 1);
				assert.match(await line(head, '.families tr'), /Ислам, 5А Да.*Раяна, 5Б Нет/);
				const printed = await head.locator('.answers-paper td:nth-child(2)').allTextContents(),
					classes = printed.map(name => name.split(', ')[1]);
				assert.deepEqual(classes.filter((name, i) => name !== classes[i - 1]).sort(), [...new Set(classes)].sort(), 'no class is split');

				// «Главная» has the children in the order of these grants.
				await father.evaluate(installHelpers);
				await father.evaluate(async () => (await window.lib('me')).me.grants.reverse());
				await read(father, 'ярмарку');
				assert.match(await line(father, '.talk'), /Раяна: ответ.*Ислам: ответ.*школу: Раяна.*школу: Ислам/);
			}
		],
		[
			'the author is told of a pupil who has moved to another class, also on paper',
			async () => {
				needs('a question to all classes');
				needs('the teacher asks');
				// A move on the day of the question would take him out of it, and this school has only that day.
				const toSister = (p, {persons}) => ({...p, grants: persons.find(one => one.givenName === 'Раяна').grants}),
					moved = all => ({...all, persons: all.persons.map(p => (p.person === '101' ? toSister(p, all) : p))}),
					unseen = all => ({...all, persons: all.persons.filter(p => p.person !== '101')});
				for (const [p, change, text, name] of [
					[head, moved, 'ярмарку', 'Дадаев Ислам, 5А \\(теперь в 5Б\\)'],
					[teacher, unseen, 'Планетарий', 'Дадаев Ислам \\(теперь не в 5А\\)']
				]) {
					const stop = await alter(p, 'ListPersons', change);
					await read(p, text);
					await says(p, '.families tr', name);
					const paper = plain(await p.textContent('.answers-paper'));
					assert.match(paper, new RegExp(name));
					assert.equal(paper.match(/теперь/g).length, 1);
					await stop();
				}
			}
		],
		[
			'a teacher who is a mother in the class answers her own question as a parent',
			async () => {
				needs('the teacher asks');
				await linkGuardian('201', '103');
				await school.reload(teacher);
				await go(teacher, 'home');
				await follow(teacher, teacher.getByRole('link', {name: /^Ответить: Планетарий/}));
				assert.equal(await teacher.locator('.answering').count(), 1, 'only for her child');
				assert.doesNotMatch(await line(teacher, '.talk'), /Отозвать|Дадаев/);
				assert.match(await line(teacher, '.inbox [aria-current]'), /ждёт ответа/);
				await sends(teacher, () => answer(teacher, 'Да'));
				await says(teacher, '.answered', 'ответ записан Да');
				await go(teacher, 'class');
				await read(teacher, 'Планетарий');
				assert.match(await line(teacher, '.families tr'), /Да Магомадова Л\. А\./, 'and not «со слов семьи»');
			}
		],
		[
			'an answer that has waited yields to what the teacher has recorded meanwhile',
			async () => {
				needs('the teacher asks');
				await read(mother, 'украшаем');
				await cutOff(mother);
				await answer(mother, 'Украсить класс');
				await says(mother, '.answered', 'ждёт отправки');
				await read(teacher, 'украшаем');
				await recordWords(/слов: Дадаев Ислам/, 'Не сможем');
				await reconnect(mother, /Жд[ёу]т|Записывается|Нет.связи/);
				await says(mother, '.refusal', 'со слов семьи записали другой.*в силе: не сможем');

				await press(mother, 'Изменить ответ');
				await cutOff(mother);
				await answer(mother, 'Украсить класс');
				await reconnect(mother);
				await says(mother, '.answered', 'ответ записан Украсить класс');
				await sends(mother, () => press(mother, 'Отказаться'));
			},
			'requests fail on purpose'
		],
		[
			'the author learns whose bookings end before she withdraws the question',
			async () => {
				needs('an answer waits');
				await read(teacher, 'Поговорим');
				await press(teacher, 'Отозвать');
				const warning = await line(teacher, 'dialog');
				assert.match(warning, /Вы отмените 2 записи: Воскресенский[^;]* \(18:15\); Дадаев Ислам \(17:45\)\..*Уведомления об этом они не получат/);
				assert.match(warning, /Отозвать можно не позже: /);
				await look(teacher, 'withdraw');
				await sends(teacher, () => press(teacher, 'Да, отозвать'));
				await read(mother, /отозва/i);
				assert.doesNotMatch(await line(mother, '.talk'), /17:45/);
			}
		],
		[
			'the answer of a parent whose diary has been closed is marked, also on paper',
			async () => {
				needs('the questions wait');
				await read(father, 'Планетарий');
				const address = father.url().split('#/')[1];
				await linkGuardian('302', '101', true);
				const asked = [];
				teacher.on('request', r => r.url().endsWith('/ListReaders') && asked.push(r));
				await read(teacher, 'Планетарий');
				await says(teacher, '.families tr', 'Дадаев Ислам.*Дадаев Р. О.: дневник закрыт с 16 ноября');
				await look(teacher, 'restricted');
				assert.equal(plain(await teacher.textContent('.answers-paper')).match(/дневник закрыт/g).length, 1);
				assert.equal(asked.length, 0, 'no call for each pupil');
				await go(father, address);
				assert.match(await line(father, '.talk header'), /Сообщения здесь нет.*вам недоступно/);
				await linkGuardian('302', '101');
			}
		],
		[
			'after the last day only the author records, and below level 13 nothing is asked',
			async () => {
				needs('the teacher asks');
				const closed = ({question}) => question && {...question, closed: true, pupils: question.pupils?.map(p => ({...p, mayAnswer: false}))};
				for (const p of [teacher, father]) {
					await alter(p, 'ListMessages', all => ({...all, messages: all.messages?.map(m => ({...m, question: closed(m)}))}));
					await read(p, 'украшаем');
				}
				assert.match(await line(father, '.talk'), /ответа нет .*Срок ответа закончился/);
				assert.doesNotMatch(await line(teacher, '.tally'), /Напомнить/);
				assert.match(await line(teacher, '.families'), /Записать со слов/);

				await teacher.evaluate(async () => ((await window.lib('me')).me.level = 12));
				await begin(teacher, 'Всем', '5А');
				await settled(teacher);
				assert.equal(await teacher.getByRole('radio').count(), 0);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
