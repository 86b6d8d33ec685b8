// node repair.js OUTPUT: the office mends mistakes in the lists. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, PHONE} = require('./lib.js');
const {act} = require('./office_lib.js');

const TODAY = 20261116,
	OLD_DAY = 20261109,
	CLASS = '51',
	LESSON = '7100',
	[CHILD, DOUBLE, MOTHER, STRAY] = ['7001', '7002', '7003', '7004'];

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask} = school;
	let head, secretary, teacher, page, period;
	const plain = async (p, what) => (await p.innerText(what)).replace(/[\s\u2060]+/g, ' ');
	const sends = (p, text) => school.sends(p, () => p.click(text));
	const personOf = async person => (await ask(head, 'GetPerson', {person})).body.person;
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	async function register(person, isPupil, ...texts) {
		const parts = {surnamePart: 1, givenNamePart: 2, patronymicPart: 3, birthDatePart: 4};
		const personal = texts.map(text => ({subject: person, basis: 'BASIS_LAW', text}));
		await record(head, 'HEAD', {personRegistered: {person, ...parts}}, personal);
		if (isPupil) await record(head, 'HEAD', {day: 20260901, pupilEnrolled: {pupil: person, classId: CLASS}});
	}
	const mark = (pupil, lesson, number) => ({markSet: {pupil, lesson, mark: {markKind: 'MARK_KIND_NUMBER', number}}});
	// The screen has no flaws for anybody, on a desk and on a phone. PICTURES names a folder for pictures of both.
	async function look(p, name) {
		for (const viewport of [PHONE.viewport, {width: 1366, height: 768}]) {
			await p.setViewportSize(viewport);
			assert.deepEqual(await flaws(p), []);
			if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}-${viewport.width}.png`});
		}
	}
	async function previewMerge(p) {
		await go(p, `person/${CHILD}`);
		await act(p, 'Объединить с двойником');
		await p.fill('.acts input', 'Щукина');
		await p.click('.twins li:has-text("Щукина Майа") button');
		await p.waitForSelector('.merge');
	}
	const row = async () => {
		await go(teacher, `page/${page}/${TODAY}`);
		return teacher.locator('tr', {has: teacher.locator('th[title^="Щукина"]')});
	};
	async function setUp() {
		[head, secretary, teacher] = await Promise.all(['head', 'secretary', 'teacher'].map(who => visit(who)));
		// After a failed test only the windows are opened anew.
		if (page) return;
		page = (await ask(teacher, 'ListPages', {})).body.pages.find(p => p.classId === CLASS).page;
		period = (await ask(head, 'GetSchool', {})).body.facts
			.flatMap(f => f.event.periodDefined || [])
			.find(p => p.periodKind === 'PERIOD_KIND_QUARTER' && p.firstDay <= TODAY && TODAY <= p.lastDay).period;
		await register(CHILD, true, 'Щукина', 'Майя', 'ж', '2051-03-07');
		await register(DOUBLE, true, 'Щукина', 'Майа', 'Олеговна', '2015-03-07');
		await register(MOTHER, false, 'Щукина', 'Инна', 'Львовна', '1985-01-02');
		await register(STRAY, true, 'Список', 'учащихся', 'класса', '2015-01-01');
		await record(head, 'HEAD', {guardianLinked: {guardian: MOTHER, pupil: DOUBLE, guardianKind: 'GUARDIAN_KIND_PARENT'}});
		await record(head, 'HEAD', {journalStarted: {}});
		await record(secretary, 'SECRETARY', {day: OLD_DAY, lessonHeld: {lesson: '7099', page, slot: 1}});
		await record(secretary, 'SECRETARY', {day: OLD_DAY, ...mark(DOUBLE, '7099', 3)});
		await record(teacher, 'SUBJECT_TEACHER', {lessonHeld: {lesson: LESSON, page, slot: 12, topic: 'Дроби'}});
		await record(teacher, 'SUBJECT_TEACHER', mark(CHILD, LESSON, 5));
		await record(teacher, 'SUBJECT_TEACHER', mark(DOUBLE, LESSON, 4));
	}
	const tests = [
		[
			'a lesson that was copied from the former journal lacks no topic',
			async () => {
				await go(teacher, `page/${page}/${OLD_DAY}`);
				// Her window was opened before the first day was recorded.
				await school.reload(teacher);
				assert.match(await plain(teacher, 'main'), /9 ноября.*Записать урок/);
				assert.doesNotMatch(await plain(teacher, 'main'), /Тема не записана|Срок прошёл/);
			}
		],
		[
			'the secretary clears a patronymic, and corrects a date of birth',
			async () => {
				await go(secretary, `person/${CHILD}`);
				await look(secretary, 'card');
				await secretary.click('text=Исправить имя');
				await secretary.fill('label:has-text("Отчество") input', '');
				await look(secretary, 'name');
				await sends(secretary, '.acts .go');
				assert.equal(await plain(secretary, 'h1'), 'Щукина Майя');
				await secretary.click('text=Исправить дату рождения');
				for (const [typed, answer] of [
					['07.03.15', 'с полным годом'],
					['31.02.2015', 'с полным годом'],
					['07.03.2052', 'Проверьте год']
				]) {
					await secretary.fill('.acts input', typed);
					await secretary.click('.acts .go');
					await secretary.waitForSelector(`.acts [role=alert]:has-text("${answer}")`);
				}
				await secretary.fill('.acts input', '7.3.2015');
				await sends(secretary, '.acts .go');
				const {patronymic, birthDate} = await personOf(CHILD);
				assert.deepEqual([patronymic, birthDate], [undefined, '2015-03-07']);
			}
		],
		[
			"the secretary records a mother's telephone, sees it on the child's card, and takes it away",
			async () => {
				async function type(text) {
					await go(secretary, `person/${MOTHER}`);
					await secretary.click('text=Указать телефон');
					await secretary.fill('.acts input', text);
				}
				for (const typed of ['8900123456', '+7 900 123-45', '23456, 65432', 'нет']) {
					await type(typed);
					await secretary.click('.acts .go');
					await secretary.waitForSelector('.acts [role=alert]:has-text("один номер")');
				}
				for (const [typed, phone] of [
					['(8712) 22-33-45', '+7 871 222-33-45'],
					['23456', '2-34-56'],
					['', undefined],
					['8 (900) 123–45–67', '+7 900 123-45-67']
				]) {
					await type(typed);
					await sends(secretary, '.acts .go');
					assert.equal((await personOf(MOTHER)).phone, phone);
				}
				await go(secretary, `person/${DOUBLE}`);
				assert.match(await plain(secretary, '.kin li'), /Инна Львовна.*\+7 900 123-45-67/);
				await look(secretary, 'phone');
			}
		],
		[
			'a card without records is removed, and one with marks stays',
			async () => {
				await go(secretary, `person/${STRAY}`);
				await secretary.click('text=Удалить карточку');
				await look(secretary, 'remove');
				await sends(secretary, '.acts .go');
				assert.match(await plain(secretary, '.entry-note:not(:empty)'), /Карточка удалена: Список учащихся/);
				assert.doesNotMatch(await plain(secretary, '.ticks'), /Список/);
				await go(secretary, `person/${DOUBLE}`);
				await secretary.click('text=Удалить карточку');
				await secretary.click('.acts .go');
				await secretary.waitForSelector('.acts [role=alert]:has-text("объедините карточку")');
			},
			'a removal is refused'
		],
		[
			'the preview names who gains access, and the page has the marks of both',
			async () => {
				needs('the secretary clears');
				await go(secretary, `person/${CHILD}`);
				await secretary.click('text=Объединить с двойником');
				await secretary.waitForSelector('.twins button');
				assert.equal(await plain(secretary, '.twins'), 'Щукина Майа Олеговна, ученик, 5А, 07.03.2015 г. р. Выбрать');
				await look(secretary, 'search');
				await previewMerge(secretary);
				const said = await plain(secretary, '.merge');
				assert.match(said, /перейдут: 2 отметки\. В 1 клетке окажется по две отметки/);
				assert.match(said, /Кто получит доступ Щукина Инна Львовна – отметки первой карточки/);
				await look(secretary, 'preview');
				const events = await sends(secretary, '.acts .go');
				assert.deepEqual(events, [{day: TODAY, personsMerged: {person: CHILD, dropped: DOUBLE}}]);
				await go(secretary, `person/${DOUBLE}`);
				assert.match(await plain(secretary, 'main'), /^Щукина Майя .*Щукина Инна Львовна.*Объединена с карточками Щукина Майа/);
				assert.equal(await secretary.locator('text=Разъединить').count(), 0);
				assert.deepEqual(await (await row()).locator('td b').allTextContents(), ['3', '5/4']);
				assert.equal(await (await row()).locator('td.avg').textContent(), '4,00');
			}
		],
		[
			'the teacher sees where an old mark is from, and takes the second mark out of a cell',
			async () => {
				needs('the preview names');
				await (await row()).locator('td:has(b)').first().click();
				await teacher.waitForSelector('text=Перенесено из прежнего журнала');
				await (await row()).locator('td:has(b)').last().click();
				await teacher.keyboard.press('5');
				const events = await school.sends(teacher, () => teacher.keyboard.press('Enter'));
				assert.deepEqual(events.map(e => Object.keys(e)[1]), ['entryVoided']);
				assert.deepEqual(await (await row()).locator('td b').allTextContents(), ['3', '5']);
			}
		],
		[
			'the head voids the merge on a signed page, and only the head can merge there again',
			async () => {
				needs('the preview names');
				const signOff = async () => {
					const seenIndex = (await ask(head, 'GetAccess', {})).body.index;
					await record(head, 'HEAD', {pageSignedOff: {page, period, seenIndex}});
				};
				await signOff();
				await go(head, `person/${CHILD}`);
				await head.click('text=Разъединить');
				await head.waitForSelector('.merge');
				await look(head, 'unmerge');
				await sends(head, 'text=Открыть страницы и разъединить');
				assert.equal((await personOf(DOUBLE)).person, DOUBLE);
				await signOff();
				await previewMerge(secretary);
				assert.match(await plain(secretary, '.merge'), /Подписанные страницы 5А, .*завуч или директор/);
				assert.equal(await secretary.locator('.acts .go').count(), 0);
				await previewMerge(head);
				await head.click('text=Поменять местами');
				await head.waitForSelector('.merge .who >> nth=0 >> text=Майа');
				await sends(head, 'text=Открыть страницы и объединить');
				assert.equal((await personOf(CHILD)).person, DOUBLE);
			}
		],
		[
			'the head counts a new name of a marked pupil, and the family cannot miss it',
			async () => {
				const guardian = (await ask(teacher, 'GetControl', {page})).body.pages[0].page.teachers[0].person,
					pupil = (await personOf(CHILD)).person;
				await record(secretary, 'SECRETARY', {guardianLinked: {guardian, pupil, guardianKind: 'GUARDIAN_KIND_PARENT'}});
				await record(secretary, 'SECRETARY', {personUpdated: {person: pupil, surnamePart: 1}}, [
					{subject: pupil, basis: 'BASIS_LAW', text: '<b>Ершова'}
				]);
				await go(teacher, 'home');
				await teacher.reload();
				await teacher.waitForSelector('.access-notes li:has-text("Имя ученика изменено")');
				await teacher.click('.access-notes summary');
				await look(teacher, 'notes');
				await go(teacher, 'week');
				assert.equal(await teacher.locator('.access-notes').count(), 0);
				await go(head, 'control');
				await head.waitForSelector('.for-you li:has-text("новое имя у ученика с отметками")');
				await look(head, 'unusual');
				await head.click('.for-you >> text=Реестр доступа');
				await head.waitForSelector('tbody tr >> nth=0 >> text=→ <b>Ершова');
				await look(head, 'register');
			}
		],
		[
			'a signed page has both names, until the head hides the former one',
			async () => {
				needs('the head counts a new name');
				const pupil = (await personOf(CHILD)).person;
				const seenIndex = (await ask(head, 'GetAccess', {})).body.index;
				await record(head, 'HEAD', {pageSignedOff: {page, period, seenIndex}});
				await go(secretary, `person/${pupil}`);
				await act(secretary, 'Исправить имя');
				await secretary.fill('label:has-text("Фамилия") input', 'Карпова');
				await sends(secretary, '.acts .go');
				assert.equal(await secretary.locator('text=Скрыть прежнее имя').count(), 0);
				const printed = () => head.evaluate(async address => (await fetch(address)).text(), `/paper/page/${page}/${period}/ROLE_HEAD`);
				await go(head, `person/${pupil}`);
				assert.match(await printed(), /Ершова \(ныне Карпова\) Майа/);
				await act(head, 'Скрыть прежнее имя');
				await head.waitForSelector('text=/Нынешнее имя, Карпова Майа.*, останется/');
				await look(head, 'hide');
				await sends(head, '.acts .go');
				await head.waitForSelector('text=Прежнее имя скрыто');
				assert.equal(await head.locator('button:text("Скрыть прежнее имя")').count(), 0);
				assert.match(await printed(), /Карпова Майа \(имя изменено\)/);
				assert.doesNotMatch(await printed(), /Ершова/);
				const {surname, patronymic, birthDate} = await personOf(pupil);
				assert.deepEqual([surname, patronymic, birthDate], ['Карпова', 'Олеговна', '2015-03-07']);
				await go(head, 'requests');
				await head.waitForSelector('.matters :text("Скрыто прежнее имя")');
				const said = await head.textContent('.matters');
				assert.match(said, /Только прежнее имя.*Нынешнее имя/);
				assert.doesNotMatch(said, /Срок хранения вышел/);
			}
		],
		[
			'the head renames a class, but not into one that exists',
			async () => {
				await go(secretary, `people/class/${CLASS}`);
				assert.equal(await secretary.isVisible('text=Переименовать класс'), false);
				await go(head, `people/class/${CLASS}`);
				await head.click('text=Переименовать класс');
				await head.fill('aside input', '5 б');
				await head.click('aside .go');
				await head.waitForSelector('aside [role=alert]:has-text("Класс 5Б уже есть")');
				await look(head, 'class');
				await head.fill('aside input', '5-k');
				await sends(head, 'aside .go');
				await head.waitForSelector('text=Класс теперь называется 5К');
				assert.equal((await ask(teacher, 'GetPage', {page})).body.className, '5К');
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
