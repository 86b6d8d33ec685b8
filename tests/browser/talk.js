// node talk.js OUTPUT: conversations and announcements. The school is in test_families.py. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {randomBytes} = require('node:crypto');
const {open, alter, hold, run, needs, settled} = require('./lib.js');
const {stored} = require('./network.js');
const {compose, cutOff, follow, look, openRow, reconnect, rowOf, say, shows, stepsIn, texts} = require('./talk_lib.js');

const PHONE = {viewport: {width: 390, height: 780}, hasTouch: true, isMobile: true};
const TODAY = 20261116,
	TEACHER = 'ROLE_SUBJECT_TEACHER';

/** Runs in the page. Stores rows as release d136e7ea does, without any script of today's portal. */
async function storeAsRelease(rows) {
	const session = await (await fetch('/api/session')).json(),
		secret = Uint8Array.from(atob(session.key), c => c.charCodeAt(0)),
		key = await crypto.subtle.importKey('raw', secret, 'AES-GCM', false, ['encrypt']),
		done = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result))),
		db = await done(indexedDB.open('zhurnal', 1));
	for (const row of rows) {
		const iv = crypto.getRandomValues(new Uint8Array(12)),
			bytes = new TextEncoder().encode(JSON.stringify(row.data)),
			data = await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, bytes),
			writing = db.transaction('entries', 'readwrite');
		writing.objectStore('entries').put({...row, iv, data});
		await new Promise(resolve => (writing.oncomplete = resolve));
	}
}

(async () => {
	const school = await open(process.argv[2]),
		{go, ask, sends} = school,
		{own, readersAmong, read, begin} = stepsIn(school);
	let teacher, english, mother, neighbour, pupil;
	async function setUp() {
		[teacher, english, mother] = [await own('teacher'), await own('english'), await own('guardian', PHONE)];
		[neighbour, pupil] = [await school.visit('neighbour', PHONE), await school.visit('pupil', PHONE)];
	}
	const readers = text => readersAmong({teacher, english, mother, neighbour, pupil}, text);
	async function write(p, [who, circle, forPupils], text) {
		await begin(p, who, circle);
		if (forPupils) await p.getByRole('checkbox', {name: 'ученик'}).check();
		return say(p, text);
	}
	async function withdraw(p, text) {
		await p.locator('.says', {hasText: text}).getByRole('button').click();
		await p.click('text=Да, отозвать');
		await settled(p);
	}
	/** Records one entry without a form, and gives the reference of its first event. */
	async function record(p, role, events, text) {
		const entryId = randomBytes(16).toString('base64'),
			personal = text && [{subject: await school.person(p), text, basis: 'BASIS_LAW'}],
			draft = {entryId, actor: {role}, events: events.map(event => ({day: TODAY, ...event}))},
			{status, body} = await ask(p, 'Append', {draft, personal});
		assert.equal(status, 200, body.message);
		school.knows(body.index);
		return {entryId, event: 1};
	}
	function send(p, to, text, times = 1) {
		const role = [mother, neighbour].includes(p) ? 'ROLE_GUARDIAN' : TEACHER;
		return record(p, role, Array(times).fill({messageSent: {...to, textPart: 1}}), text);
	}

	const tests = [
		[
			'each form names exactly those who then read its text',
			async () => {
				for (const [p, whom, text, named, expected] of [
					[teacher, ['Всем', '5А'], 'Собрание в пятницу', /5А – всем родителям\./, 'teacher mother neighbour'],
					[teacher, ['Всем', '5А', true], 'В четверг диктант', /5А – всем родителям и ученикам\./, 'teacher mother neighbour pupil'],
					[english, ['Всем', '5Б'], 'Возьмите словари', /родителям\. Увидит и классный руководитель/, 'teacher english mother'],
					[english, ['Дадаев Ислам', 'группа'], 'Он не учит слова', /^Получит только Дадаева Петимат Алиевна$/, 'english mother'],
					[english, ['Дадаев Ислам', 'группа', true], 'Выучи слова', /^Получат Дадаева Петимат Алиевна, Дадаев Ислам/, 'english mother pupil'],
					[pupil, ['Математика'], 'Как решать пятое?', /Кому: \S+ \S+ \S+\. Увидят учитель и ваши родители/, 'teacher mother pupil'],
					[neighbour, ['Классный'], 'Мы переехали', /^Получит только \S+ \S+ \S+$/, 'teacher neighbour']
				]) {
					assert.match(await write(p, whom, text), named);
					assert.equal(await readers(text), expected, text);
				}
				await school.reload(neighbour);
				await shows(neighbour, '.talk header', 'Классный руководитель');
			}
		],
		[
			'a slip in the form neither adds the pupils nor loses the text',
			async () => {
				await go(english, 'messages');
				await compose(english, 'Дадаева');
				await settled(english);
				await english.getByRole('checkbox', {name: 'ученик'}).check();
				await english.locator('.talk select').last().selectOption('all');
				assert.match((await texts(english, '.readers-line'))[0], /всем родителям\./);
				await look(english, '1-new');
				await english.fill('textarea', 'Долго писал');
				await english.click('text="Отмена"');
				await follow(english, english.getByText('Да, удалить'));
				await english.locator('.talk').waitFor({state: 'detached'});
				assert.equal(await rowOf(english, 'Черновик').count(), 0);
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
				await go(mother, 'home/101');
				assert.match((await texts(mother, '.fresh li')).join(), /\d сообщени[яй]\. \S+ .\. .\.: /);
				await go(mother, 'messages');
				await read(teacher, 'диктант');
				assert.deepEqual(await texts(teacher, '.talk h3'), ['Из родителей пока никто не прочитал']);
				await openRow(mother, 'диктант');
				assert.equal(await unread(), 5);
				await shows(mother, '.bar nav .unread', '5');
				assert.equal(await mother.locator('textarea').count(), 0);
				await follow(mother, mother.getByText('Ответить'));
				await say(mother, 'Ислам у врача. Можно позже?');
				await shows(teacher, '.talk td', 'у врача');
				await shows(teacher, '.talk h3', 'Прочитали родители 1 ученика из');
				assert.ok((await texts(teacher, '.talk tr')).includes('Воскресенский родители не прочитали'));
				await look(teacher, '1-announcement');
				await sends(teacher, () => teacher.click('text=Напомнить этим семьям'));
				await shows(teacher, '.talk', 'Вы напомнили');
				await go(neighbour, 'messages');
				assert.equal((await texts(neighbour, '.inbox .last'))[0], 'Напоминание: В четверг диктант');
				await alter(neighbour, 'ListMessages', all => ({...all, messages: all.messages?.map(m => ({...m, withdrawnAtMs: '1'}))}));
				await go(neighbour, 'messages');
				assert.ok((await texts(neighbour, '.inbox .last')).includes('Отозвано: В четверг диктант'), 'a withdrawal ends the reminder');
				await neighbour.unrouteAll({behavior: 'wait'});

				const family = (_, i) => ({name: 'Воскресенский Александр', neverSignedIn: i < 3}),
					receipts = {addressees: 25, unread: Array.from({length: 25}, family)};
				await alter(teacher, 'ListMessages', all => ({...all, messages: all.messages?.map(m => ({...m, receipts}))}));
				await read(teacher, 'диктант');
				await look(teacher, '1-whole-class');
				const {y} = await teacher.locator('.talk td', {hasText: 'у врача'}).boundingBox();
				assert.ok(y < teacher.viewportSize().height, 'a whole class leaves room for the answers');
				await teacher.unrouteAll({behavior: 'wait'});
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
				assert.match((await texts(teacher, '.talk header'))[0], /Дадаев Ислам, 5А.*Математика: .*Открыть журнал/);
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
				await read(mother, 'пятое');
				await follow(mother, mother.getByText('Ответить от себя'));
				assert.match((await texts(mother, '.readers-line'))[0], /Магомадова/, 'before the teacher has answered');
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
				await cutOff(teacher);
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
				await cutOff(teacher);
				await teacher.route('**/Append', route => route.fetch().then(() => route.abort()), {times: 1});
				const lost = teacher.waitForEvent('requestfailed', request => request.url().endsWith('/Append') && request.postData()?.includes('Не вам'));
				await say(teacher, 'Не вам');
				await lost;
				assert.ok((await ask(neighbour, 'ListMessages', {})).body.messages.some(m => m.text === 'Не вам'));
				await withdraw(teacher, 'Не вам');
				await reconnect(teacher);
				assert.equal(await readers('Не вам'), '');

				// A shared device stores nothing, but goes on with the list that is open.
				await go(neighbour, 'messages');
				await cutOff(neighbour);
				await openRow(neighbour, 'классный руководитель');
				await say(neighbour, 'Поняла');
				await reconnect(neighbour);
				assert.equal(await readers('Поняла'), 'teacher neighbour');
			},
			'requests fail'
		],
		[
			'a request that arrives after the withdrawal of its message records nothing',
			async () => {
				await go(teacher, 'messages');
				const appends = await hold(teacher, '**/Append'),
					writing = write(teacher, ['Всем', '5А'], 'Застряло в пути'),
					late = await appends.next();
				await cutOff(teacher);
				await late.abort();
				await writing;
				await withdraw(teacher, 'Застряло');
				await reconnect(teacher);
				const {body} = await ask(teacher, 'Append', late.request().postDataJSON());
				assert.deepEqual([body.rule, await readers('Застряло в пути')], ['RULE_ENTRY_ID_TAKEN', '']);
			},
			'requests fail'
		],
		[
			'a pupil asks about a homework from his diary, and the teacher sees which one',
			async () => {
				await record(teacher, TEACHER, [
					{lessonHeld: {lesson: '70', page: '511', slot: 1, topic: 'Дроби'}},
					{homeworkSet: {lesson: '70', text: '§ 31, задания 2–5', dueDay: TODAY + 2}}
				]);
				await go(pupil, 'week');
				await look(pupil, '1-homework');
				await follow(pupil, pupil.getByRole('link', {name: 'Спросить: Математика'}));
				await pupil.click('text="Отправить"');
				await shows(pupil, '[role=alert]', 'Допишите');
				await pupil.focus('textarea');
				await pupil.keyboard.type('Все четыре?');
				assert.equal(await pupil.textContent('.talk [role=alert]'), '');
				await pupil.click('text="Отправить"');
				await shows(pupil, '.says', 'Все четыре');
				await look(pupil, '1-question');
				await read(teacher, 'Все четыре');
				const question = (await texts(teacher, '.says .lines')).at(-1);
				assert.equal(question, 'Задание на 18 ноября: «§ 31, задания 2–5». Все четыре?');
			}
		],
		[
			'an announcement for all classes counts its readers by class',
			async () => {
				const head = await school.visit('head');
				await write(head, ['Всем', 'Все классы'], 'Карантин');
				await read(neighbour, 'Карантин');
				await shows(head, '.talk', /5А:\s1\sиз.*Ислам.*5Б:\s0\sиз.*Раяна/);
			}
		],
		[
			'groups of one name in different classes each get only their own texts',
			async () => {
				const head = await school.visit('head'),
					year = '2026',
					{subject} = (await ask(english, 'ListPages', {})).body.pages.find(p => p.page === '513');
				for (const [group, page, pupils] of [['81', '811', ['103', '107']], ['82', '821', ['102', '104']]])
					await record(head, 'ROLE_HEAD', [
						{groupFormed: {group, year, name: 'Хор'}},
						...pupils.map(id => ({groupJoined: {group, pupil: id}})),
						{pageOpened: {page, group, subject, year}},
						{teachingAssigned: {page, teacher: '202', fromDay: TODAY}}
					]);
				await write(english, ['Всем', 'Хор (№ 1'], 'Спевка в среду');
				await write(english, ['Всем', 'Хор (№ 2'], 'Спевка в четверг');
				assert.equal(await readers('Спевка в среду'), 'teacher english neighbour');
				assert.equal(await readers('Спевка в четверг'), 'teacher english mother');
				await read(english, 'Спевка в четверг');
				assert.equal((await texts(english, '.talk h2'))[0], 'Объявление для группы «Хор»');
				await read(mother, 'Спевка в четверг');
				assert.match((await texts(mother, '.talk h2'))[0], /^Объявление для группы \(.+\)$/, 'with its subject');
			}
		],
		[
			'what the forms of release d136e7ea have written stands in the right conversations',
			async () => {
				const toClass = await send(teacher, {classId: '51'}, 'Было: классу'),
					toFamily = await send(teacher, {pupils: ['101']}, 'Было: семье');
				await send(teacher, {pupils: ['101', '107']}, 'Было: группе');
				await send(mother, {replyTo: toClass}, 'Было: заболел');
				const thanks = await send(neighbour, {replyTo: toClass}, 'Было: спасибо');
				// That release showed both answers in one thread, and answered the last.
				await send(teacher, {replyTo: thanks}, 'Было: выздоравливайте');
				await send(mother, {replyTo: toFamily}, 'Было: поняла');
				await send(mother, {staff: ['201']}, 'Было: вопрос');
				for (const [p, title, said] of [
					[teacher, 'Объявление для 5А', ['классу']],
					[teacher, 'Объявление для группы из 2 учеников', ['группе']],
					[teacher, 'Родителям', ['семье']],
					[teacher, 'Дадаева Петимат Алиевна', ['заболел', 'поняла', 'вопрос']],
					[teacher, 'Воскресенская Александра Константиновна', ['спасибо', 'выздоравливайте']],
					[mother, 'Объявление для группы (математика)', ['группе']],
					[mother, 'Магомадова Луиза Ахмедовна', ['семье', 'заболел', 'поняла', 'вопрос']],
					[neighbour, 'Магомадова Луиза Ахмедовна', ['спасибо', 'выздоравливайте']]
				]) {
					await read(p, `Было: ${said.at(-1)}`);
					const shown = await texts(p, '.talk h2, .says .lines:has-text("Было:")');
					assert.deepEqual(shown, [title, ...said.map(text => `Было: ${text}`)]);
				}
			}
		],
		[
			'marks and announcements that wait in a browser of release d136e7ea arrive, and gain no reader',
			async () => {
				await go(english, 'messages');
				await english.route('**/Append', route => route.abort());
				await english.evaluate(storeAsRelease, require('./talk_queue_d136e7ea.json'));
				await school.reload(english);
				await shows(english, '.inbox a', /5Б родителям.*Ждало класс.*ждёт отправки/);
				await shows(english, '.inbox a', /Для\sгруппы\sиз\s2\sучеников.*Ждало группу.*ждёт отправки/);
				await reconnect(english);
				for (const text of ['Ждало класс', 'Ждало группу']) assert.equal(await readers(text), 'english mother');
				const [{marks}] = (await ask(english, 'GetPage', {page: '513'})).body.lessons;
				assert.deepEqual(marks.map(m => [m.pupil, m.mark.number]), [['101', 4], ['102', 5]]);
			},
			'requests fail'
		],
		[
			'a teacher with several pages of a pupil sees only his means above the conversation',
			async () => {
				needs('groups of one name');
				needs('marks and announcements');
				await send(mother, {staff: ['202']}, 'Как успехи?');
				await read(english, 'Как успехи');
				await shows(english, '.talk header', /язык\s5,00/);
				assert.doesNotMatch((await texts(english, '.talk header'))[0], /Открыть журнал/);
			}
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
					[mother, 'Написать классному руководителю, Ислам/{"staff":["201"]}', [], {staff: ['201'], about: '101'}],
					[mother, 'Написать учителю предмета, Ислам/', [`202/${subject}`], {staff: ['202'], about: '101'}],
					[mother, `Ответить/${JSON.stringify({replyTo: ref})}`, [], {replyTo: ref, about: '102'}]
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
				const head = await school.visit('head');
				await send(english, {staff: [await school.person(head), '201']}, 'Ключ');
				for (const p of [head, teacher]) {
					await go(p, 'account');
					await p.waitForSelector('.bar .unread', {state: 'attached'});
					for (const width of [390, 900, 1366]) {
						await p.setViewportSize({width, height: 768});
						assert.equal(await p.locator('.bar .unread:visible').count(), 1, `${width} px`);
					}
				}
			}
		],
		[
			'earlier messages come on request, and an old unread one stays when it is read, but not its withdrawn text',
			async () => {
				const toHer = {pupils: ['103', '107']},
					earlier = neighbour.getByRole('button', {name: 'Показать более ранние'}),
					wrong = await send(teacher, toHer, 'Старая ошибка');
				await send(teacher, toHer, 'Старая новость');
				await send(neighbour, {staff: ['201']}, 'Много слов', 100);
				async function comeBack() {
					await go(neighbour, 'account');
					await go(neighbour, 'messages');
				}
				await comeBack();
				await shows(neighbour, '.inbox a', 'Старая ошибка');
				await record(teacher, TEACHER, [{messageWithdrawn: {ref: wrong}}]);
				await rowOf(neighbour, 'Старая ошибка').waitFor({state: 'detached'});

				await comeBack();
				await openRow(neighbour, 'Старая новость');
				await go(neighbour, 'messages');
				assert.equal(await rowOf(neighbour, 'Старая новость').count(), 1);

				await comeBack();
				assert.equal(await rowOf(neighbour, 'Старая новость').count(), 0);
				await look(neighbour, '1-earlier');
				await settled(neighbour);
				const [asked] = await Promise.all([
					neighbour.waitForRequest(r => r.url().endsWith('/ListMessages') && !r.postDataJSON().unreadOnly),
					earlier.click()
				]);
				assert.ok(asked.postDataJSON().token, 'what is shown is not read again');
				await earlier.waitFor({state: 'detached'});
				await openRow(neighbour, 'Старая новость');
				await shows(neighbour, '.says', 'Старая новость');
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
