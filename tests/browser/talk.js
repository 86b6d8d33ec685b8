// node talk.js OUTPUT: conversations and announcements. The school is in test_families.py. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {open, alter, flaws, run, needs, settled} = require('./lib.js');
const {installHelpers, stored, until} = require('./network.js');
const {compose, follow, openRow, rowOf, say, texts} = require('./talk_lib.js');

const PHONE = {viewport: {width: 390, height: 780}, hasTouch: true, isMobile: true};

(async () => {
	const school = await open(process.argv[2]),
		{go, ask, sends} = school;
	let teacher, english, mother, neighbour, pupil;
	async function own(who, options) {
		const p = await school.windows.open(options);
		p.on('response', r => r.ok() && r.url().endsWith('/Append') && r.json().then(body => school.knows(body.index), () => {}));
		await p.addInitScript(installHelpers);
		await p.goto(school.address);
		await p.check('.own input');
		await school.signIn(p, who);
		await until(p, async () => (await window.lib('ahead')).fetched.person !== '');
		return p;
	}
	async function setUp() {
		[teacher, english, mother] = [await own('teacher'), await own('english'), await own('guardian', PHONE)];
		[neighbour, pupil] = [await school.visit('neighbour', PHONE), await school.visit('pupil', PHONE)];
	}
	/** To whom the journal gives this text. */
	async function readers(text) {
		const found = [];
		for (const [name, p] of Object.entries({teacher, english, mother, neighbour, pupil}))
			if ((await ask(p, 'ListMessages', {})).body.messages?.some(m => m.text === text)) found.push(name);
		return found.join(' ');
	}
	async function look(p, name) {
		assert.deepEqual(await flaws(p), [], name);
		if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
	}
	async function read(p, text) {
		await go(p, 'messages');
		await openRow(p, text);
	}
	async function write(p, [who, circle, forPupils], text) {
		await go(p, 'messages');
		await compose(p, who, circle);
		if (forPupils) await p.check('.talk [type=checkbox]');
		return say(p, text);
	}
	async function withdraw(p, text) {
		await p.locator('.says', {hasText: text}).getByRole('button').click();
		await p.click('text=Да, отозвать');
		await settled(p);
	}
	const shows = (p, selector, hasText) => p.locator(selector, {hasText}).waitFor();
	async function reconnect(p) {
		await p.unrouteAll();
		await p.evaluate(() => dispatchEvent(new Event('online')));
		await p.locator('.state', {hasText: /Жд[ёу]т|Записывается|Не.записано/}).waitFor({state: 'detached'});
	}

	const tests = [
		[
			'each form names exactly those who then read its text',
			async () => {
				for (const [p, whom, text, named, expected] of [
					[teacher, ['Всем', '5А'], 'Собрание в пятницу', /5А – всем родителям\./, 'teacher mother neighbour'],
					[teacher, ['Всем', '5А', true], 'В четверг диктант', /5А – всем родителям и ученикам\./, 'teacher mother neighbour pupil'],
					[english, ['Всем', '5Б'], 'Возьмите словари', /родителям\. Увидит и классный руководитель/, 'teacher english mother'],
					[english, ['Дадаев Ислам', 'группа'], 'Он не учит слова', /Ислам.* – родителям\. Сам ученик.*не увидят/, 'english mother'],
					[english, ['Дадаев Ислам', 'группа', true], 'Выучи слова', /Ислам.*Увидят ученик и его родители/, 'english mother pupil'],
					[pupil, ['Математика'], 'Как решать пятое?', /Кому: \S+ \S+ \S+\. Увидят учитель и ваши родители/, 'teacher mother pupil'],
					[neighbour, ['Классный'], 'Мы переехали', /Кому: \S+ \S+ \S+\. Другие/, 'teacher neighbour']
				]) {
					assert.match(await write(p, whom, text), named);
					assert.equal(await readers(text), expected, text);
				}
				await compose(english, 'Всем');
				await look(english, '1-new');
			}
		],
		[
			'a message is read only when it is opened; its author sees who has, and reminds the others',
			async () => {
				needs('each form');
				const unread = async () => (await ask(mother, 'ListMessages', {unreadOnly: true})).body.messages.length;
				await go(mother, 'messages');
				await look(mother, '1-parent');
				assert.equal(await unread(), 6);
				await read(teacher, 'диктант');
				await openRow(mother, 'диктант');
				assert.equal(await unread(), 5);
				await shows(mother, '.bar nav .unread', '5');
				assert.equal(await mother.locator('textarea').count(), 0);
				await follow(mother, mother.getByText('Ответить'));
				await say(mother, 'Ислам у врача. Можно позже?');
				await shows(teacher, '.talk td', 'у врача');
				await shows(teacher, '.talk h3', 'Прочитала 1 семья из');
				assert.ok((await texts(teacher, '.talk tr')).includes('Воскресенский не прочитали'));
				await look(teacher, '1-announcement');
				await sends(teacher, () => teacher.click('text=Напомнить этим семьям'));
				await shows(teacher, '.talk', 'Вы напомнили');
				await go(neighbour, 'messages');
				assert.equal((await texts(neighbour, '.inbox .last'))[0], 'Напоминание: В четверг диктант');
			}
		],
		[
			'answers that come while she types change neither her text, nor her cursor, nor whom it goes to',
			async () => {
				needs('a message is read');
				await read(teacher, 'у врача');
				await teacher.fill('textarea', 'Конечно.');
				await read(neighbour, 'диктант');
				await follow(neighbour, neighbour.getByText('Ответить'));
				await say(neighbour, 'Спасибо, будем');
				await read(mother, 'у врача');
				await say(mother, 'Справку принесём');
				await shows(teacher, '.says', 'Справку');
				await shows(mother, '.says', /Прочитано.*Справку/);
				await teacher.keyboard.type(' Жду');
				await settled(teacher);
				assert.match((await texts(teacher, '.talk header'))[0], /Дадаев Ислам, 5А.*Математика, Ислам: .*Открыть журнал/);
				await look(teacher, '1-talk');
				await openRow(teacher, 'Спасибо');
				assert.equal(await teacher.inputValue('textarea'), '');
				await openRow(teacher, 'Черновик: Конечно. Жду');
				assert.match(await say(teacher, await teacher.inputValue('textarea')), /Дадаева Петимат Алиевна/);
				assert.equal(await readers('Конечно. Жду'), 'teacher mother');
			}
		],
		[
			"a withdrawn text is gone for its readers, but a mother keeps it in her child's conversation",
			async () => {
				needs('each form');
				await read(teacher, 'пятое');
				assert.match(await say(teacher, 'Разбери пример 2'), /ученик и его родители/);
				await read(pupil, 'Разбери');
				await look(pupil, '1-pupil');
				await withdraw(teacher, 'Разбери');
				await shows(pupil, '.says', 'отозвано');
				assert.equal(await readers('Разбери пример 2'), 'mother');
				await read(mother, 'Разбери');
				assert.match((await texts(mother, '.says')).join(), /Дадаев.*пятое.*Отозвано автором Разбери/);
				assert.match((await mother.locator('.last').allTextContents()).join(), /Отозвано:\sРазбери/);
				assert.equal(await mother.locator('textarea').count(), 0);
				await look(mother, '1-watched');
				await follow(mother, mother.getByText('Ответить от себя'));
				await say(mother, 'Он разобрал');
				assert.equal(await readers('Он разобрал'), 'teacher mother');
				await read(teacher, 'Собрание');
				await withdraw(teacher, 'Собрание');
				assert.equal(await readers('Собрание в пятницу'), '');
			}
		],
		[
			'without a network she reads, writes and withdraws, and a withdrawn text that waited is never sent',
			async () => {
				needs('answers that come');
				await teacher.route('**/api/**', route => route.abort());
				await read(teacher, 'словари');
				await read(teacher, 'Спасибо');
				await say(teacher, 'До встречи');
				await write(teacher, ['Дадаев Ислам', '5А', true], 'Сгоряча');
				await stored(teacher);
				await school.reload(teacher);
				await shows(teacher, '.says', /Ждёт отправки.*Сгоряча/);
				await withdraw(teacher, 'Сгоряча');
				await read(teacher, 'Дадаева');
				await withdraw(teacher, 'Конечно');
				await shows(teacher, '.says', 'Отзыв ждёт отправки');
				await reconnect(teacher);
				assert.deepEqual([await readers('До встречи'), await readers('Сгоряча'), await readers('Конечно. Жду')], ['teacher neighbour', '', '']);

				// The journal records this one, but its answer is lost.
				await read(teacher, 'До встречи');
				await teacher.route('**/api/**', route => route.abort());
				await teacher.route('**/Append', route => route.fetch().then(() => route.abort()), {times: 1});
				await say(teacher, 'Не вам');
				assert.ok((await ask(neighbour, 'ListMessages', {})).body.messages.some(m => m.text === 'Не вам'));
				await withdraw(teacher, 'Не вам');
				await reconnect(teacher);
				assert.equal(await readers('Не вам'), '');

				// A shared device stores nothing, but goes on with the list that is open.
				await go(neighbour, 'messages');
				await neighbour.route('**/api/**', route => route.abort());
				await openRow(neighbour, 'Математика');
				await say(neighbour, 'Поняла');
				await reconnect(neighbour);
				assert.equal(await readers('Поняла'), 'teacher neighbour');
			},
			'requests fail'
		],
		[
			'the draft of each form of earlier releases opens, and goes to the same readers',
			async () => {
				needs('each form');
				const {ref} = (await ask(mother, 'ListMessages', {})).body.messages.find(m => m.text === 'Возьмите словари'),
					{subject} = (await ask(mother, 'ListPages', {pupil: 101})).body.pages.find(p => p.page === '513');
				for (const [p, key, chosen, to] of [
					[english, 'Написать семьям/', ['5Б'], {classId: '52'}],
					[teacher, 'Написать одной семье/', ['5А', '107'], {pupils: ['107']}],
					[mother, 'Написать классному руководителю, Ислам/{"staff":["201"]}', [], {staff: ['201']}],
					[mother, 'Написать учителю предмета, Ислам/', [`202/${subject}`], {staff: ['202']}],
					[mother, `Ответить/${JSON.stringify({replyTo: ref})}`, [], {replyTo: ref}]
				]) {
					const draft = {value: ['Давнее', ...chosen], what: 'сообщение', href: '#/messages', text: 'Давнее'};
					await p.evaluate(async args => (await window.lib('drafts')).set(...args), [`message/${key}`, draft]);
					await read(p, 'Черновик: Давнее');
					const [{messageSent}] = await sends(p, async () => say(p, await p.inputValue('textarea')));
					assert.deepEqual(messageSent, {...to, textPart: 1});
					assert.equal(await rowOf(p, 'Черновик').count(), 0);
				}
			}
		],
		[
			'with nodes of level 11 conversations go on, and nothing new is offered',
			async () => {
				needs('the draft of each');
				const fields = 'ref recordedAtMs author authorName text replyTo readAtMs pupils classId staffNames'.split(' '),
					old = m => Object.fromEntries(fields.map(field => [field, m[field]]));
				for (const p of [english, pupil]) {
					await go(p, 'messages');
					await alter(p, 'GetAccess', access => ({...access, level: 11}));
					await alter(p, 'ListMessages', answer => ({...answer, messages: answer.messages?.map(old)}));
					await p.route(/session\?start$/, async route => route.fulfill({json: {...(await (await route.fetch()).json()), start: {}}}));
					await school.reload(p);
				}
				assert.equal(await pupil.locator('main button').count(), 0);
				await openRow(english, 'Дадаева');
				assert.match(await say(english, 'Хорошо'), /Дадаева Петимат/);
				assert.equal(await english.locator('.says button').count(), 0);
				await compose(english, 'Всем', '5Б');
				assert.equal(await english.isVisible('[type=checkbox]'), false);
				assert.doesNotMatch(await say(english, 'Урока не будет'), /классный/);
				assert.deepEqual([await readers('Хорошо'), await readers('Урока не будет')], ['english mother', 'english mother']);
			}
		],
		[
			'staff see in a window of any width that a message waits',
			async () => {
				const head = await school.visit('head'),
					messageSent = {staff: [await school.person(head), '201'], textPart: 1};
				await school.record(english, 'ROLE_SUBJECT_TEACHER', {day: 20261116, messageSent}, [{subject: '202', text: 'Ключ', basis: 'BASIS_LAW'}]);
				for (const p of [head, teacher]) {
					await go(p, 'account');
					await p.waitForSelector('.bar .unread', {state: 'attached'});
					for (const width of [390, 900, 1366]) {
						await p.setViewportSize({width, height: 768});
						assert.equal(await p.locator('.bar .unread:visible').count(), 1, `${width} px`);
					}
				}
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
