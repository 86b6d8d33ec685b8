// node requests.js OUTPUT: «Данные ребёнка» and «Запросы о данных». It begins on Wednesday, 18 November 2026, at 18:40.
// SHOTS=FOLDER saves a picture of each screen that is checked.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {createInterface} = require('node:readline');
const {PHONE, checkScreen, needs, open, run, settled} = require('./lib.js');
const {act} = require('./office_lib.js');
const {compose} = require('./talk_lib.js');

const [UMAR, AMINA, KHAVA, CLASSMATE, LAPINA, ALGEBRA] = ['101', '102', '103', '104', '201', '514'];
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
const plain = text => text.replace(/\u2060/g, '').replace(/\s+/g, ' ');
const cardOf = (p, title) => p.locator('.matter', {has: p.locator('.cap h2', {hasText: title})});
const press = (where, name) => where.getByRole('button', {name, exact: true}).click();
const shows = (where, text) => where.getByText(text).first().waitFor();
async function textOf(where) {
	await settled(where.page());
	return plain(await where.innerText());
}
async function look(p, name) {
	await checkScreen(p, name);
	if (!process.env.SHOTS) return;
	const before = p.viewportSize();
	for (const width of [360, 1366]) {
		await p.setViewportSize({width, height: 740});
		await p.screenshot({path: `${process.env.SHOTS}/${name}-${width}.png`, fullPage: true});
	}
	await p.setViewportSize(before);
}
async function download(where) {
	const [file] = await Promise.all([where.page().waitForEvent('download'), press(where, 'Скачать выписку')]);
	return readFileSync(await file.path(), 'utf8');
}

(async () => {
	const school = await open(process.argv[2]);
	const {go, sends, ready} = school;
	let head, mother;
	async function setUp() {
		head = await school.visit('head');
		mother = await school.visit('mother', PHONE);
	}
	// The servers start again with a later clock. A node scrubs its log at its start.
	async function later(hours) {
		await school.windows.closeAll();
		console.log(`later ${hours}`);
		await lines.next();
		await setUp();
		school.windows.share();
	}
	async function follow(p, act, selector) {
		await act();
		await p.waitForSelector(selector);
		await ready(p);
	}
	async function asks(child, what, text = '') {
		await go(mother, 'privacy');
		const card = cardOf(mother, child);
		await press(card, what);
		await card.locator('textarea').fill(text);
		return card;
	}
	async function comments(pupil, day) {
		const {body} = await school.ask(mother, 'GetDiary', {pupil, fromDay: day, toDay: day});
		return plain(JSON.stringify(body));
	}
	const reminder = () => head.locator('.for-you li', {hasText: /о.данных|Скрытые/});
	const tests = [
		[
			'a mother asks on her phone to see and to erase, also about a child who has left',
			async () => {
				await mother.click('.me summary');
				await follow(mother, () => mother.click('.menu >> text=Данные ребёнка'), '.matter');
				const umar = await asks('Умар', 'Попросить выписку', 'Для <b>новой</b> школы');
				await sends(mother, () => press(umar, 'Отправить директору'));
				await shows(umar, 'Ждёт ответа директора');
				assert.match(await textOf(umar), /Для <b>новой<\/b> школы Ждёт ответа директора\. Срок – до 2 декабря/);
				assert.deepEqual(await umar.locator('button').allTextContents(), ['Попросить удалить']);

				const own = await asks('Ваши', 'Попросить удалить');
				assert.doesNotMatch(await textOf(own), /Отметки|учителей/);
				await press(own, 'Отмена');

				const khava = await asks('Хава', 'Попросить удалить');
				assert.match(await textOf(khava), /Можно удалить Комментарии.*Останется Отметки и пропуски.*Не затронет/);
				await look(mother, 'asking');
				await sends(mother, () => press(khava, 'Отправить директору'));
				await shows(khava, /Срок\s–\sдо\s18\sдекабря/);
			}
		],
		[
			'a restricted guardian has no button, and a deputy no requests',
			async () => {
				needs('a mother asks');
				const father = await school.visit('father', PHONE);
				await go(father, 'privacy');
				assert.deepEqual((await father.locator('.matter h2').allTextContents()).map(plain), [
					'Мусаева Амина, 3Б',
					'Ваши собственные данные'
				]);
				const deputy = await school.visit('deputy');
				assert.equal(await deputy.locator('a[href="#/requests"]').count(), 0);
				await go(deputy, 'requests');
				assert.match(await textOf(deputy.locator('main')), /На них отвечает директор/);
			}
		],
		[
			'the head sees both on his first screen, and grants the file, which the mother downloads',
			async () => {
				needs('a mother asks');
				await go(head, 'control');
				assert.match(await textOf(reminder()), /^2 запроса о данных ждут ответа\. Ближайший срок – \d+ ноября/);
				await follow(head, () => reminder().locator('a').click(), '.matter');
				const card = cardOf(head, 'Показать данные');
				assert.match(
					await textOf(card),
					/Мусаев Умар, 7А ответить до 2 декабря Запрос от 18 ноября, заявитель – Мусаева Петимат/
				);
				assert.match(await textOf(card), /Кто читал/);
				await look(head, 'requests');
				assert.match(await download(card), /Болеет астмой/);
				await press(card, 'Выдать');
				const letters = [];
				head.on('request', r => r.url().endsWith('/Append') && letters.push(...r.postDataJSON().draft.events.flatMap(e => e.messageSent || [])));
				await sends(head, () => press(card, 'Записать, что выдана'));
				await card.waitFor({state: 'detached'});

				await go(mother, 'messages');
				await shows(mother, /Школа ответила на\sваш запрос/);
				assert.deepEqual(letters.map(letter => letter.about), [UMAR]);
				await go(mother, 'privacy');
				const file = await download(cardOf(mother, 'Умар'));
				assert.match(file, /Болеет астмой/);
				assert.doesNotMatch(file, /циркуль|пробирку|Руслан/);
				assert.match(file, /Школа ответила/, 'her letter is about this child');

				await go(head, `requests/person/${UMAR}`);
				await head.getByLabel('Выписка для').selectOption('');
				const own = await download(cardOf(head, 'Умар'));
				assert.match(own, /Болеет астмой/);
				assert.doesNotMatch(own, /Петимат|новой&lt;|Школа ответила/);
			}
		],
		[
			'a refusal needs a reason, which the mother reads, and the head can take it back',
			async () => {
				const amina = await asks('Амина', 'Попросить удалить');
				await sends(mother, () => press(amina, 'Отправить директору'));
				await go(head, 'requests');
				const card = cardOf(head, 'Амина');
				await press(card, 'Отказать');
				await card.locator('textarea').fill('  ');
				await press(card, 'Записать отказ');
				await shows(card, 'Напишите причину отказа');
				await card.locator('textarea').fill('Отметки хранятся по закону.');
				await sends(head, () => press(card, 'Записать отказ'));
				await card.waitFor({state: 'detached'});
				await go(mother, 'privacy');
				assert.match(await textOf(amina), /Школа отказала, 18 ноября\. Отметки хранятся по закону\./);
				await look(mother, 'answers');

				await go(head, 'requests/closed');
				const row = head.locator('.inset', {hasText: 'Амина'});
				await press(row, 'Отменить ответ');
				await sends(head, () => press(row, 'Открыть запрос снова'));
				await go(mother, 'privacy');
				assert.match(await textOf(amina), /Ждёт ответа директора/);
			}
		],
		[
			'the head hides one comment from its page and one message, and shows them again',
			async () => {
				await go(head, `page/${ALGEBRA}/20261118`);
				await school.cell(head, 'Мусаев Умар').click();
				await follow(head, () => head.click('.panel >> text=/Скрыть от.всех/'), '.matter');
				assert.match(await textOf(head.locator('.matter')), /текст: Мусаев Умар.*Болеет астмой Скрываем 1 комментарий\./);
				assert.equal(await head.getByLabel('Основание').inputValue(), '');
				await look(head, 'one-text');
				await head.getByLabel('Основание').selectOption('ERASURE_REASON_UNLAWFUL');
				await follow(head, () => press(head, 'Скрыть от всех'), '.order');
				assert.doesNotMatch(await comments(UMAR, 20261118), /астмой/);
				const {body} = await school.ask(head, 'GetDiary', {pupil: CLASSMATE, fromDay: 20261118, toDay: 20261118});
				assert.match(JSON.stringify(body), /Забыл циркуль/);

				// The head is no reader of this message, so he finds it by its author.
				await go(mother, 'messages');
				assert.match(await textOf(mother.locator('main')), /долги/);
				await go(head, `requests/person/${LAPINA}`);
				await press(head, 'Выбрать, что скрыть');
				await head.getByText('Список текстов').click();
				assert.doesNotMatch(await textOf(cardOf(head, /Скрыть и\sуничтожить/)), /отметки|ждёт ответа/i);
				await follow(head, () => head.getByText('Скрыть только это').click(), 'text=Скрыть один текст');
				await head.getByLabel('Основание').selectOption('ERASURE_REASON_UNLAWFUL');
				await follow(head, () => press(head, 'Скрыть от всех'), '.order');
				await go(mother, 'messages');
				assert.doesNotMatch(await textOf(mother.locator('main')), /долги/);

				for (const title of [/Скрыто: Мусаев Умар/, /Скрыто: Лапина/]) {
					await press(cardOf(head, title), 'Вернуть скрытое');
					await sends(head, () => press(cardOf(head, title), 'Вернуть'));
					await cardOf(head, title).waitFor({state: 'detached'});
				}
				assert.match(await comments(UMAR, 20261118), /Болеет астмой/);

				await go(head, 'messages');
				await compose(head, 'Всем', '7А');
				await head.fill('main textarea', 'Не тем семьям');
				await sends(head, () => press(head, 'Отправить'));
				await follow(head, () => head.locator('.says', {hasText: 'семьям'}).getByRole('link').click(), '.matter');
				assert.match(await textOf(head.locator('.matter')), /Скрываем 1 сообщение\./);
			}
		],
		[
			"from a person's card the head records an overdue paper, and is told why a pupil's name stays",
			async () => {
				await go(head, `person/${CLASSMATE}`);
				await follow(head, () => act(head, 'Выписка и удаление'), '.matter');
				assert.match(await download(cardOf(head, 'Соколов')), /Забыл циркуль/);
				await press(head, 'Выбрать, что скрыть');
				await head.getByLabel('Основание').selectOption('ERASURE_REASON_EXPIRED');
				await press(head, 'Скрыть от всех');
				await shows(head, 'Отметьте, что скрыть');
				await head.check('[value=TEXT_CATEGORY_NAME]');
				await press(head, 'Скрыть от всех');
				await shows(head.locator('[role=alert]'), /только после выбытия/);
				await look(head, 'person');

				await go(head, 'requests');
				await follow(head, () => press(head, 'Записать новый запрос'), 'main [type=search]');
				await head.fill('main [type=search]', 'сокол');
				await follow(head, () => head.click('.found a'), 'text=Скрыть и уничтожить');
				await press(head, 'Записать запрос');
				await head.getByLabel('Что просят').selectOption('Показать данные');
				await head.fill('.dayfield', '02.11.2026');
				await follow(head, () => press(head, 'Записать'), '.overdue');
				assert.match(
					await textOf(head.locator('.matter').first()),
					/^Показать данные: Соколов Пётр, 7А Просрочено.*на бумаге от 2 ноября/
				);
				await go(head, 'control');
				assert.match(await textOf(reminder()), /ответа\. Просрочено/);
				await look(head, 'first-screen');
			},
			'the journal refuses the name'
		],
		[
			'the head sees what a block takes, and cannot erase before 72 hours have passed',
			async () => {
				needs('a mother asks');
				await go(head, 'requests');
				const card = cardOf(head, 'Хава');
				await press(card, 'Выбрать, что скрыть');
				await shows(card, /2\sкомментария/);
				assert.deepEqual(await card.locator('input:checked').evaluateAll(all => all.map(x => x.value)), ['TEXT_CATEGORY_NOTE']);
				await card.getByText('Список текстов').first().click();
				assert.match(await textOf(card), /Плакала на уроке.*Разбила пробирку/);
				// The father has other children in the school.
				const offered = (await card.locator('fieldset').allInnerTexts()).map(plain);
				assert.equal(offered.length, 3);
				assert.match(offered[0], /^Мусаева Хава.*Запрос ещё ждёт ответа/);
				assert.match(offered[1], /^Мусаева Петимат.*Запрос ещё ждёт ответа/);
				assert.match(offered[2], /^Бабушкина, родитель(?!.*ждёт ответа)/);
				await look(head, 'choosing');
				const events = await sends(head, () => press(card, 'Скрыть от всех'));
				assert.deepEqual(
					events.map(e => e.textsBlocked.person),
					[KHAVA]
				);
				await shows(card, /Уничтожить можно будет 21\sноября/);
				await go(mother, 'privacy');
				assert.match(await textOf(cardOf(mother, 'Хава')), /Тексты уже скрыты от всех/);

				await later(71);
				await go(head, 'requests');
				assert.match(await textOf(cardOf(head, 'Хава')), /Уничтожить можно будет сегодня, 1\d:/);
				assert.equal(await head.getByRole('button', {name: 'Уничтожить'}).count(), 0);
			}
		],
		[
			'after 72 hours the head erases, sees the server that is missing, and gets only a draft',
			async () => {
				needs('the head sees what a block takes');
				await later(3);
				assert.match(await textOf(reminder()), /Скрытые тексты пора уничтожить или вернуть/);
				await go(head, 'requests');
				const card = cardOf(head, 'Хава');
				await press(card, 'Уничтожить');
				await card.getByLabel('Номер акта').fill('Акт № 7/26');
				assert.match(await textOf(card), /Это нельзя отменить/);
				assert.doesNotMatch(await textOf(card), /Вы уничтожаете имя/);
				assert.equal(await card.locator('form').evaluate(form => form.checkValidity()), false);
				await card.getByRole('checkbox').check();
				await look(head, 'erasing');
				await sends(head, () => press(card, 'Уничтожить навсегда'));
				await shows(card, 'Очищено серверов');
				assert.match(await textOf(card), /, акт № 7\/26.*Очищено серверов: 0 из 1.*Сервер \w+: ещё не очистил журнал/);
				assert.equal(await card.getByRole('button', {name: 'Вернуть скрытое'}).count(), 0);
				await look(head, 'missing');
				await follow(head, () => card.getByText('Открыть акт').click(), '.act-sheet');
				assert.equal(await head.locator('.act-sheet .draft').count(), 2);
			}
		],
		[
			'when the server has scrubbed its log, the head prints the act and answers',
			async () => {
				needs('after 72 hours');
				await later(1);
				await go(head, 'requests');
				const card = cardOf(head, 'Хава');
				await shows(card, /Все серверы и\sрезервные копии очищены/);
				await press(card, 'Ответить');
				await sends(head, () => press(card, 'Записать ответ'));
				await shows(head, /Уничтожено: Мусаева Хава/);
				await go(mother, 'privacy');
				assert.match(
					await textOf(cardOf(mother, 'Хава')),
					/Школа выполнила запрос, 21 ноября\. Тексты уничтожены, акт № 7\/26/
				);

				await go(head, 'requests/closed');
				await look(head, 'closed');
				await follow(head, () => head.getByText('Открыть акт').click(), '.act-sheet');
				assert.equal(await head.locator('.draft').count(), 0);
				await look(head, 'act');
				await head.emulateMedia({media: 'print'});
				const printed = await textOf(head.locator('body'));
				await head.emulateMedia({media: null});
				assert.match(printed, /^Акт.*7\/26/i);
				assert.match(printed, /отчество субъекта.*Дата уничтожения не позднее 21\.11\.2026.*принято 21\.11\.2026/);
				assert.doesNotMatch(printed, /Подлинность|Печать|пробирку|Хава/);
				assert.match(await textOf(head.locator('main')), /Учётный номер 103 – Мусаева Хава/);
			}
		],
		[
			'the head is told that the journal does not check how long a name must be kept',
			async () => {
				needs('when the server has scrubbed');
				await go(head, `requests/person/${KHAVA}`);
				await press(head, 'Выбрать, что скрыть');
				await head.getByLabel('Основание').selectOption('ERASURE_REASON_WITHDRAWN');
				await head.check('[value=TEXT_CATEGORY_NAME]');
				assert.match(await textOf(head.locator('fieldset')), /Срок хранения проверьте сами/);
				await follow(head, () => press(head, 'Скрыть от всех'), '.order');

				await go(head, `person/${KHAVA}`);
				assert.match(await head.textContent('.actions'), /Выписка и\sудаление/);
				assert.doesNotMatch(await head.textContent('.actions'), /Зачислить в\sкласс|Код входа|Дать роль/);
				await go(head, 'requests/closed');
				await follow(head, () => head.getByText('Открыть акт').click(), '.act-sheet');
				assert.match(await textOf(head.locator('.act-sheet').first()), /вместо имени в журнале: «Данные скрыты, № 4»/);
				assert.match(await textOf(head.locator('.act-sheet').first()), /На личных устройствах без сети могут оставаться копии/);
			}
		],
		[
			'a month after her last child has left, the password of the mother is due, and the head hides it',
			async () => {
				await go(head, 'requests/due');
				await shows(head, 'Таких текстов сейчас нет');
				for (const [pupil, classId] of [
					[UMAR, '71'],
					[AMINA, '32']
				])
					assert.equal((await school.record(head, 'ROLE_HEAD', {day: 20261121, pupilLeft: {pupil, classId}})).status, 200);
				await later(40 * 24);
				await look(mother, 'all-have-left');
				await mother.goto('about:blank');
				await go(head, 'requests/due');
				const row = head.locator('.tick', {hasText: 'Петимат'});
				await press(head, 'Отметить все');
				assert.match(await textOf(row), /родитель адреса и пароли: \d текст/);
				await look(head, 'due');
				await follow(head, () => press(head, 'Скрыть от всех'), '.order');
				await go(head, 'requests/due');
				await shows(head, 'Таких текстов сейчас нет');
			}
		],
		[
			'the head is warned again and erases the name, and the act and her screen have a placeholder',
			async () => {
				needs('the head is told that the journal does not check');
				needs('a month after');
				await go(head, 'requests');
				const card = cardOf(head, /Скрыто: Данные\sскрыты/);
				await press(card, 'Уничтожить');
				assert.match(await textOf(card), /Вы уничтожаете имя.*срок хранения/);
				await look(head, 'erasing-a-name');
				await card.getByLabel('Номер акта').fill('8/26');
				await card.getByRole('checkbox').check();
				await sends(head, () => press(card, 'Уничтожить навсегда'));
				const erased = cardOf(head, /Уничтожено: Данные\sудалены/).filter({hasText: '8/26'});
				await shows(erased, 'Очищено серверов');
				await follow(head, () => erased.getByText('Открыть акт').click(), '.act-sheet');
				const act = await textOf(head.locator('main'));
				assert.match(act, /8\/26.*вместо имени в журнале: «Данные удалены, № \d+»/);
				assert.doesNotMatch(act, /Хава/);

				await go(head, `requests/person/${KHAVA}`);
				await cardOf(head, /Данные\sудалены/).waitFor();
				assert.doesNotMatch(await textOf(head.locator('main')), /Хава/);
				assert.match(await textOf(head.locator('main')), /но уже без имени/);
				await look(head, 'erased-name');
			}
		]
	];
	const passed = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(passed ? 0 : 1);
})();
