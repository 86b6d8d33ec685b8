// node divorced.js OUTPUT: who reads a letter. The school is in test_divorced.py. PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {open, alter, run, needs, settled, PHONE} = require('./lib.js');
const {stored} = require('./network.js');
const {cutOff, follow, look, openRow, reconnect, rowOf, say, shows, stepsIn, texts} = require('./talk_lib.js');

const TODAY = 20261116,
	WIDE = {width: 1366, height: 768},
	BOTH = [PHONE.viewport, WIDE],
	// A refused letter stays in the status line.
	UNFINISHED = /Жд[ёу]т|Записывается|Нет.связи/,
	[SON, DAUGHTER, FATHER, GRANDMOTHER] = ['101', '102', '302', '303'],
	[HIS_NAME, HER_NAME] = ['Дадаев Руслан Олегович', 'Дадаева Петимат Алиевна'];

(async () => {
	const school = await open(process.argv[2]),
		{go, ask, sends} = school,
		{own, readersAmong, read, begin} = stepsIn(school);
	let teacher, head, mother, father, pupil;
	async function setUp() {
		[teacher, father] = [await own('teacher', {viewport: WIDE}), await own('father', PHONE)];
		[head, mother, pupil] = [await school.visit('head'), await school.visit('guardian', PHONE), await school.visit('pupil', PHONE)];
	}
	const readers = text => readersAmong({mother, father, pupil}, text);
	/** Gives the sentence of the form, and the event without its text. */
	async function send(p, text) {
		let sentence;
		const [{messageSent}] = await sends(p, async () => (sentence = await say(p, text)));
		delete messageSent.textPart;
		return [sentence, messageSent];
	}
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	const restrict = (restricted, child = DAUGHTER) =>
		record(head, 'ROLE_HEAD', {guardianLinked: {guardian: FATHER, pupil: child, guardianKind: 'GUARDIAN_KIND_PARENT', restricted}});
	const line = async (p, selector) => (await texts(p, selector)).join(' | ');
	const box = name => teacher.getByRole('checkbox', {name});
	const copiesOf = p => p.evaluate(async () => JSON.stringify(await (await window.lib('device')).find('ListMessages')));
	/** Puts the device's own question to the portal, as when its session is refused, and lets the device keep its pages. */
	async function mayKeepPages(p) {
		const data = await p.evaluate(async () => {
			let asked;
			await (await window.lib('device')).askIfPagesStay(async question => (asked = question) && {mayStay: true});
			return asked;
		});
		return (await (await p.request.post(`${school.address}api/session/pages`, {data})).json()).mayStay;
	}

	const tests = [
		[
			'the form names the readers, and each of them sees who else got the letter',
			async () => {
				await begin(teacher, 'Раяна', '5Б');
				assert.match(await line(teacher, '.addressees li'), /Кольцова Нина Павловна \S+, входа в журнал ещё не было/);
				assert.match(await line(teacher, '.addressees li'), /ученик[^|]*\. Если отметить, получат и все взрослые( \||$)/);
				const [sentence, toAll] = await send(teacher, 'Олимпиада в субботу');
				assert.deepEqual(sentence.replace('Получат ', '').split(', ').sort(), [HIS_NAME, HER_NAME, 'Кольцова Нина Павловна']);
				assert.deepEqual([toAll, await readers('Олимпиада в субботу')], [{pupils: [DAUGHTER]}, 'mother father']);

				await begin(teacher, 'Раяна', '5Б');
				await box(HIS_NAME).uncheck();
				await box('ученик').check();
				assert.ok(await box(HIS_NAME).isChecked(), 'what the pupil gets, all adults get');
				await box(HIS_NAME).uncheck();
				assert.equal(await box('ученик').isChecked(), false);
				const [, toTwo] = await send(teacher, 'Кто её привезёт?');
				assert.deepEqual([toTwo.guardians.length, toTwo.about, await readers('Кто её привезёт?')], [2, DAUGHTER, 'mother']);
				assert.deepEqual((await send(teacher, 'Сбор в десять'))[1].guardians.sort(), toTwo.guardians.sort(), 'the next one goes to both');

				await begin(teacher, 'Раяна', '5Б');
				for (const name of [HIS_NAME, HER_NAME, 'Кольцова']) await box(name).uncheck();
				await teacher.fill('textarea', 'Она волнуется');
				await teacher.click('text="Отправить"');
				await shows(teacher, '[role=alert]', 'Отметьте');
				await box(HER_NAME).check();
				await stored(teacher);
				await school.reload(teacher);
				await settled(teacher);
				assert.equal((await send(teacher, 'Она волнуется'))[0], `Получит только ${HER_NAME}`, 'a draft keeps its boxes');
				assert.equal(await readers('Она волнуется'), 'mother');
				const data = {actor: {role: 'ROLE_HEAD'}, person: DAUGHTER, guardian: FATHER},
					extract = await (await head.request.post(`${school.address}api/export/person`, {data})).text();
				assert.deepEqual([/Олимпиада/.test(extract), /волнуется|привезёт/.test(extract)], [true, false], "nor is it in the father's extract");

				await read(mother, 'волнуется');
				assert.match(await line(mother, '.says small'), /Кому: вы, \S+ .\. .\., \S+ .\. .\..*Кому: вы и Кольцова Н\. П\..*Только вам$/);
				await send(mother, 'Я привезу');
				await look(mother, 'parent');
				await read(teacher, 'Олимпиада');
				assert.match(await line(teacher, '.says small'), /Кому: [^:]*[А-Я]\. Прочитано: Дадаева П\. А\. Отозвать/);
				await shows(teacher, '.inbox a', /Олимпиада.*1\sиз\s3/);
				await read(father, 'Олимпиада');
				await shows(teacher, '.says small', /Прочитано:[^:]*Дадаев\sР/);
				assert.doesNotMatch(await line(teacher, '.says small'), /Прочитано:[^:]*Кольцова/);
				assert.doesNotMatch(await line(father, '.says small'), /Прочитано:/, 'a parent is not told what the other has read');
				await look(teacher, 'read', BOTH);
				await begin(pupil, 'Классный');
				assert.match(await line(pupil, '.readers-line'), /Увидят учитель и ваши родители: .*Дадаев Р\. О\./);
			}
		],
		[
			'a father has one conversation about each child, and says about whom he answers an announcement',
			async () => {
				await begin(father, 'Магомадова', 'Раяна');
				assert.deepEqual((await send(father, 'Когда пересдача?'))[1], {staff: ['201'], about: DAUGHTER});
				await read(teacher, 'пересдача');
				assert.equal((await send(teacher, 'В пятницу, после уроков'))[1].about, DAUGHTER);
				await begin(father, 'Магомадова', 'Ислам');
				await send(father, 'Нужна ли форма?');
				assert.deepEqual(await texts(father, '.says .lines'), ['Нужна ли форма?']);

				await begin(head, 'Всем', 'Все классы');
				await say(head, 'Карантин');
				await read(father, 'Карантин');
				await follow(father, father.getByText('Ответить: Раяна'));
				const [, answer] = await send(father, 'Надолго?');
				const {messages} = (await ask(head, 'ListMessages', {})).body;
				assert.deepEqual([answer.about, answer.replyTo], [DAUGHTER, messages.find(m => m.classId === '52').ref]);
			}
		],
		[
			'a restriction closes the conversation, also for a letter that waits, and for what his phone has stored',
			async () => {
				needs('a father has');
				await read(father, 'В пятницу');
				await send(father, 'Во сколько кончаются уроки?');
				await read(teacher, 'Во сколько');
				await send(teacher, 'Сейчас посмотрю');
				await go(father, 'messages');
				await father.evaluate(async () => (await window.lib('api')).fresh('ListMessages', {limit: 7}));
				assert.match(await copiesOf(father), /В пятницу/);
				assert.equal(await mayKeepPages(father), true);
				for (const p of [teacher, father]) await cutOff(p);
				await openRow(father, 'Сейчас посмотрю');
				await say(teacher, 'Сегодня в 13:25');
				await restrict(true);
				assert.equal(await mayKeepPages(father), false, 'also if his session has run out');
				for (const p of [teacher, father]) await reconnect(p, UNFINISHED);

				await shows(teacher, '.talk footer', /Переписка закрыта с\s16\sноября/);
				await shows(teacher, '.says', /Не\sотправлено: переписку закрыли.*13:25/);
				await shows(teacher, '.talk footer a', 'Дадаева');
				assert.equal(await teacher.isVisible('textarea'), false);
				assert.deepEqual([await readers('Сегодня в 13:25'), await line(teacher, '.state')], ['', 'Не отправлено 1 письмо']);
				await look(teacher, 'closed', BOTH);
				await teacher.click('.says >> text=Убрать');
				await shows(teacher, '.inbox a', /Раяна.*закрыта/);

				await school.reload(father);
				assert.doesNotMatch(await copiesOf(father), /В пятницу|Олимпиада|посмотрю/);
				assert.deepEqual(await texts(father, '.says > :last-child'), ['Когда пересдача?', 'Текст скрыт', 'Во сколько кончаются уроки?', 'Текст скрыт']);
				assert.match(await line(father, '.talk footer'), /^Школа закрыла эту переписку.*Запрос о моих данных$/);
				assert.equal(await father.locator('textarea, .state.bad').count(), 0, 'his refused receipt bothers nobody');
				await look(father, 'barred');
			},
			'requests fail'
		],
		[
			'the teacher is led to the others, and is warned when she writes to him about his son',
			async () => {
				needs('a restriction closes');
				await read(teacher, 'закрыта');
				await follow(teacher, teacher.getByText('Написать директору'));
				assert.deepEqual((await send(teacher, 'Отец спрашивал про уроки'))[1], {staff: [await school.person(head)]});
				await read(teacher, 'закрыта');
				await follow(teacher, teacher.getByText('Написать: Дадаева'));
				await shows(teacher, '.barred', /Руслан.*не\sполучит: дневник закрыт с\s16\sноября/);
				await teacher.fill('textarea', 'Завтра на один урок меньше');
				await look(teacher, 'letter', BOTH);
				assert.equal((await send(teacher, 'Завтра на один урок меньше'))[0], `Получит только ${HER_NAME}`);
				await read(mother, 'урок меньше');
				assert.doesNotMatch(await line(mother, 'main'), /закрыт/);

				const warning = /^Дадаев Р\. О\.: закрыт дневник другого ребёнка \(Дадаева Раяна.*\) с 16 ноября/;
				await read(teacher, 'Нужна ли форма');
				await look(teacher, 'warned', BOTH);
				assert.match((await send(teacher, 'Да, спортивная'))[0], warning);
				assert.equal(await readers('Да, спортивная'), 'father');
				await begin(teacher, 'Ислам', '5А');
				assert.match(await line(teacher, '.readers-line'), warning);

				await go(teacher, `person/${DAUGHTER}`);
				await teacher.click('text=Написать семье');
				await box(HER_NAME).uncheck();
				await teacher.fill('textarea', 'Зайдите в школу');
				await look(teacher, 'small', BOTH);
				const [{messageSent}] = await sends(teacher, () => teacher.click('text="Отправить"'));
				assert.deepEqual(messageSent, {guardians: [GRANDMOTHER], about: DAUGHTER, textPart: 1});
			}
		],
		[
			"the head's letter about his request for data leaves him the form of their open conversation",
			async () => {
				needs('a restriction closes');
				const about = text => [{subject: FATHER, text, basis: 'BASIS_LAW'}];
				await read(father, 'Карантин');
				await follow(father, father.getByRole('link', {name: 'Ответить'}));
				await send(father, 'А кружки будут?');
				await record(father, 'ROLE_GUARDIAN', {dataRequested: {person: FATHER, requestKind: 'REQUEST_KIND_SEE', textPart: 1}}, about('Что вы храните?'));
				await record(head, 'ROLE_HEAD', {messageSent: {guardians: [FATHER], textPart: 1}}, about('Выписка готова'));
				await read(father, 'Выписка');
				assert.deepEqual(await texts(father, '.says .lines'), ['А кружки будут?', 'Выписка готова']);
				assert.equal(await father.isVisible('textarea'), true);
				assert.equal((await send(father, 'И продлёнка?'))[1].about, SON);

				await read(head, 'продлёнка');
				await send(head, 'Будет всё');
				await record(head, 'ROLE_HEAD', {messageSent: {guardians: [FATHER], textPart: 1}}, about('Заберите выписку'));
				await read(father, 'Заберите');
				assert.equal((await send(father, 'Понял'))[1].about, SON);
			}
		],
		[
			'without a network the form promises no names, and a draft for one parent gains no reader',
			async () => {
				needs('a restriction closes');
				await begin(teacher, 'Ислам', '5А');
				await box(HIS_NAME).uncheck();
				await teacher.fill('textarea', 'Только маме');
				await stored(teacher);
				await cutOff(teacher);
				await school.reload(teacher);
				assert.match(await say(teacher, 'Только маме'), /только выбранным родителям\. Вы выбрали их раньше/);
				await begin(teacher, 'Раяна', '5Б');
				assert.match(await say(teacher, 'Экскурсия в среду'), /родителям\. Кроме тех, кому закрыт дневник/);
				await reconnect(teacher, UNFINISHED);
				assert.deepEqual([await readers('Только маме'), await readers('Экскурсия в среду')], ['mother', 'mother']);
			},
			'requests fail'
		],
		[
			'a shared computer says that a draft needs the network, and has it again with its readers',
			async () => {
				await begin(head, 'Ислам', '5А');
				await head.getByRole('checkbox', {name: HIS_NAME}).uncheck();
				await head.fill('textarea', 'Зайдите завтра');
				await go(head, 'messages');
				await cutOff(head);
				await openRow(head, 'Черновик: Зайдите');
				await shows(head, '.readers-line', /нужна\sсеть/);
				await reconnect(head, UNFINISHED);
				await shows(head, '.readers-line', HER_NAME);

				const draft = head.url();
				await go(head, 'account');
				await cutOff(head);
				await head.evaluate(url => location.assign(url), draft);
				await shows(head, 'main', /Нужна\sсеть.*Черновики\sтоже\sцелы/);
				await reconnect(head, UNFINISHED);
				await follow(head, head.getByText('Попробовать снова'));
				assert.equal(await head.inputValue('textarea'), 'Зайдите завтра');
				assert.equal((await send(head, 'Зайдите завтра'))[0], `Получит только ${HER_NAME}`);
			},
			'requests fail'
		],
		[
			'when the restriction is lifted they talk again, and what was written meanwhile stays hidden',
			async () => {
				needs('without a network');
				await restrict(false);
				await school.reload(father);
				await read(father, /Раяна.*(Текст скрыт|посмотрю)/);
				assert.match(await line(father, '.says'), /В пятницу/);
				assert.equal((await send(father, 'Спасибо'))[1].about, DAUGHTER);
				assert.equal(await readers('Экскурсия в среду'), 'mother');
				await read(teacher, 'Спасибо');
				assert.equal((await send(teacher, 'Пожалуйста'))[0], `Получит только ${HIS_NAME}`);

				// Below level 13 the journal took letters to a restricted guardian. He cannot answer those.
				const hidden = m => (m.author === FATHER ? m : {...m, text: 'Текст скрыт', textWithheld: true, mayAnswer: false});
				await alter(father, 'ListMessages', all => ({...all, messages: all.messages?.map(hidden)}));
				await read(father, /Магомадова.*Раяна.*Текст скрыт/);
				assert.deepEqual((await send(father, 'Что вы писали?'))[1], {staff: ['201'], about: DAUGHTER});
				await father.unrouteAll({behavior: 'wait'});
			}
		],
		[
			'the office closes the diary on the card, open forms learn of it, and only its own button opens the diary again',
			async () => {
				needs('when the restriction is lifted');
				const secretary = await school.visit('secretary'),
					his = secretary.locator('.kin li.pair', {hasText: HIS_NAME}),
					link = {guardian: FATHER, pupil: DAUGHTER, guardianKind: 'GUARDIAN_KIND_PARENT'};
				async function change(name) {
					await his.getByRole('button', {name}).click();
					assert.match(await line(secretary, '.acts form'), /перепис.*останутся для него скрытыми/);
					return (await sends(secretary, () => secretary.click('.acts form .go')))[0].guardianLinked;
				}
				await begin(teacher, 'Раяна', '5Б');
				for (const name of [HER_NAME, 'Кольцова']) await box(name).uncheck();
				await go(head, `person/${DAUGHTER}`);
				await head.click('text=Написать семье');
				for (const name of [HER_NAME, 'Кольцова']) await head.getByRole('checkbox', {name}).uncheck();
				await head.fill('textarea', 'Только отцу');
				await read(father, 'писали');
				await father.fill('textarea', 'Заберу её сам');

				await go(secretary, `person/${DAUGHTER}`);
				assert.deepEqual(await change('Закрыть дневник'), {...link, restricted: true});
				await shows(secretary, '.kin li.pair', /Руслан.*дневник закрыт/);
				assert.deepEqual(await his.getByRole('button').allInnerTexts(), ['Открыть дневник']);
				await look(secretary, 'card', BOTH);
				await secretary.fill('.add input', HIS_NAME);
				await secretary.click('.add button');
				await secretary.click('.twins >> text=Выбрать');
				await shows(secretary, '.twins [role=alert]', /уже есть в\sсписке/);

				await head.click('text="Отправить"');
				for (const p of [teacher, head]) {
					await shows(p, '.barred', 'Руслан');
					await shows(p, '.readers-line', 'Отметьте');
				}
				await father.dispatchEvent('.talk form .go', 'click');
				await shows(father, '.talk footer', 'Школа закрыла');
				const draft = father.locator('.says', {hasText: /Не\sотправлено.*Заберу/});
				await draft.waitFor();
				assert.doesNotMatch(await line(father, '.talk'), /Пожалуйста|Скопируйте|Отправить/);
				await look(father, 'draft');
				await draft.getByText('Убрать').click();
				await draft.waitFor({state: 'detached'});
				assert.deepEqual(await father.evaluate(async () => (await window.lib('drafts')).all()), []);

				// A father who teaches, and has no open link, is no guardian for the portal.
				await father.evaluate(async () => {
					(await window.lib('me')).me.roles = ['ROLE_SUBJECT_TEACHER'];
					document.dispatchEvent(new Event('visibilitychange'));
				});
				assert.match(await line(father, '.talk footer'), /заявление на бумаге\.$/);
				await school.reload(father);

				const mine = {author: await school.person(head), authorName: 'Директор Школы', authorRole: 'ROLE_HEAD', text: 'Ответ на запрос'},
					answer = ({ref, recordedAtMs}) => ({...mine, ref, recordedAtMs, readAtMs: recordedAtMs, others: [{person: mine.author, name: mine.authorName}]});
				await alter(father, 'ListMessages', all => ({...all, messages: [answer(all.messages[0])]}));
				await read(father, /Ответ на\sзапрос/);
				assert.equal(await father.locator('.talk form, .talk footer *').count(), 0, "the head's letter is neither closed nor answered");
				await father.unrouteAll({behavior: 'wait'});

				assert.deepEqual(await change('Открыть дневник'), link);
				await shows(teacher, '.readers-line', HIS_NAME);
			},
			'requests fail'
		],
		[
			'a subject teacher learns of a restriction when he comes back to his form, and keeps his text',
			async () => {
				// He leads the daughter's class, and only teaches the son.
				const english = await school.visit('english'),
					comeBack = () => english.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
				await record(father, 'ROLE_GUARDIAN', {messageSent: {staff: ['202'], about: SON, textPart: 1}}, [
					{subject: FATHER, text: 'Когда зачёт?', basis: 'BASIS_LAW'}
				]);
				await read(english, 'Когда зачёт');
				await english.fill('textarea', 'В среду, в два');
				await english.locator('textarea').blur();
				await settled(english);
				await restrict(true, SON);
				await english.focus('textarea');
				await shows(english, '.talk footer', 'Переписка закрыта');
				await shows(english, '.says', /Не\sотправлено.*среду/);
				await restrict(false, SON);
				await comeBack();
				await english.locator('textarea').waitFor();
				assert.equal(await english.inputValue('textarea'), 'В среду, в два');

				await begin(english, 'Дадаев Ислам', 'группа');
				await go(head, `person/${SON}`);
				await head.locator('.write textarea, .write > button').click();
				await head.getByRole('checkbox', {name: HIS_NAME}).focus();
				await restrict(true, SON);
				for (const p of [english, head]) {
					await p.focus('textarea');
					await shows(p, '.barred', 'Руслан');
				}
				await restrict(false, SON);
				await english.context().close();
			}
		],
		[
			'a draft of 0.4.0 stands in its conversation, and at level 12 no letter names a child',
			async () => {
				needs('when the restriction is lifted');
				await read(teacher, /Ислам.*(форма|спортивная)/);
				await teacher.evaluate(async () => {
					const draft = {value: {text: 'Давнее', answered: ''}, what: 'сообщение', href: location.hash, text: 'Давнее'};
					(await window.lib('drafts')).set('talk/person/302', draft);
				});
				await stored(teacher);
				await go(teacher, 'messages');
				const asked = [];
				teacher.on('request', r => r.url().endsWith('/ListReaders') && asked.push(r));
				await alter(teacher, 'GetAccess', access => ({...access, level: 12}));
				await alter(teacher, 'ListMessages', all => ({...all, messages: all.messages?.map(m => ({...m, readers: undefined, closedLinks: undefined}))}));
				await teacher.route(/session\?start$/, async route => route.fulfill({json: {...(await (await route.fetch()).json()), start: {}}}));
				await school.reload(teacher);
				assert.equal(await rowOf(teacher, /^Дадаев\sР/).count(), 1);
				await openRow(teacher, /Дадаев\sР.*Черновик: Давнее/);
				assert.deepEqual(Object.keys((await send(teacher, await teacher.inputValue('textarea')))[1]), ['replyTo']);
				await begin(teacher, 'Ислам', '5А');
				await box('Самому ученику').check();
				assert.deepEqual([(await send(teacher, 'Выучи правило'))[1], asked], [{pupils: [SON], forPupils: true}, []]);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
