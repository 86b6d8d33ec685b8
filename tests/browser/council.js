// node council.js OUTPUT: on 25 June 2027 the school of test_council.py ends its year, and forms the next one.
const assert = require('node:assert/strict');
const {alter, open, run, needs} = require('./lib.js');
const {
	textOf,
	press,
	choose,
	chosen,
	step,
	openStep,
	preview,
	confirm,
	decide,
	whereabouts,
	looksRight
} = require('./year_lib.js');

const LAST_DAY = 20270526,
	[EXAM, OVERALL] = ['9001', '9002'],
	DEBTORS = ['412', '712', '715', '722', '912'],
	UNMARKED = '713';

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask} = school;
	let deputy, teacher, head, whole;
	const facts = async (kind, call, request) => (await ask(deputy, call, request)).body.facts.flatMap(f => f.event[kind] || []),
		results = async () => (await ask(deputy, 'GetYearResults', {year: whole.year})).body,
		stateOf = title => step(deputy, title).getAttribute('data-state');
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, role, {day: LAST_DAY, ...event}, personal);
		assert.equal(status, 200, JSON.stringify(body));
	}
	function mark(pupil, number, period = whole.period, day = LAST_DAY) {
		const finalMarkSet = {pupil, page: `${pupil.slice(0, 2)}00`, period, mark: {markKind: 'MARK_KIND_NUMBER', number}};
		return record(teacher, 'ROLE_SUBJECT_TEACHER', {day, finalMarkSet});
	}
	async function setUp() {
		[deputy, teacher, head] = await Promise.all(['deputy', 'teacher', 'head'].map(who => visit(who)));
		if (whole) return;
		whole = (await facts('periodDefined', 'GetSchool', {})).find(p => p.periodKind === 'PERIOD_KIND_YEAR');
		const exams = {year: whole.year, number: 1, firstDay: 20270527, lastDay: 20270630, firstGrade: 9, lastGrade: 9};
		for (const [kind, period] of Object.entries({EXAM, OVERALL}))
			await record(head, 'ROLE_HEAD', {periodDefined: {...exams, period, periodKind: `PERIOD_KIND_${kind}`}});
		for (const {pupil} of (await results()).pupils) if (pupil !== UNMARKED) await mark(pupil, DEBTORS.includes(pupil) ? 2 : 4);
	}
	const tests = [
		[
			'in summer «Школа» opens the checklist, and its first step is the admission to exams',
			async () => {
				await deputy.click('nav >> text=Школа');
				assert.deepEqual(await whereabouts(deputy), {'Не решено': 16});
				assert.equal(await stateOf('Допуск к экзаменам'), 'next');
				await openStep(deputy, 'Допуск к экзаменам');
				assert.equal(await chosen(deputy, 'Решение: Гусев'), 'Не допускать к экзаменам');
				await go(deputy, 'council/11/admission');
				await choose(deputy, 'Решение: Пак', 'Решить позже');
				await go(deputy, 'council/admission');
				await decide(deputy, {Протокол: '7'}, 'К таблице');
				assert.equal(await textOf(deputy, '.state'), 'Всё записано', '«Решить позже» alone is no draft');
				await deputy.getByRole('combobox', {name: 'Решение: Пак'}).selectOption('YEAR_DECISION_ADMITTED');
				await decide(deputy, {});
				assert.equal(await stateOf('Допуск к экзаменам'), 'done');
				assert.match(await textOf(deputy), /Допущены: 6 из 7/);
			}
		],
		[
			'exceptions come first, and choices survive a reload',
			async () => {
				await go(deputy, 'council/71');
				assert.match(await textOf(deputy, 'tbody'), /^Особые случаи: 3 Жуков Илья Нет годовой отметки: Математика/);
				assert.equal(await chosen(deputy, 'Решение: Белкин'), 'Перевести условно');
				await choose(deputy, 'Куда: Ким', '8К');
				await choose(deputy, 'Решение: Алиева', 'Повторное обучение');
				await deputy.getByLabel('Протокол, номер').fill('8');
				await school.state(deputy, 'Черновик: итоги года');
				await school.reload(deputy);
				assert.deepEqual([await chosen(deputy, 'Куда: Ким'), await chosen(deputy, 'Куда: Алиева')], ['8К, вместо 8А', '7А']);
				assert.equal(await deputy.getByLabel('Протокол, номер').inputValue(), '8');
				await looksRight(deputy, 'class');
			}
		],
		[
			'all classes are decided before the next year exists, and a missing mark holds back one pupil',
			async () => {
				needs('exceptions come first');
				await press(deputy, 'Все 3 класса');
				assert.equal(await chosen(deputy, 'Решение: Баранов'), 'Решить позже');
				await looksRight(deputy, 'all');
				await deputy.getByLabel('Заявление родителей').check();
				await decide(deputy, {Приказ: '69'});
				await school.state(deputy, 'Всё записано');
				assert.deepEqual(await whereabouts(deputy), {'Ждут перевода в новый класс': 7, 'Не решено': 9});
				assert.match(await textOf(deputy), /Не решено: Баранов Кирилл, 4А; Жуков Илья, 7А/);
			}
		],
		[
			'missing overall marks are named before the pages are signed',
			async () => {
				await school.reload(head);
				await go(head, `journals/${whole.period}`);
				assert.match(await textOf(head), /Закрытие года Нет итоговых отметок выпускников: 5 .* когда подписаны все/);
			}
		],
		[
			'closing the year asks once more while they are missing',
			async () => {
				await mark(UNMARKED, 5);
				await school.reload(head);
				await go(head, `journals/${whole.period}`);
				await press(head, 'Подписать готовые');
				await school.sends(head, () => head.click('.several .go'));
				await press(head, 'Закрыть год');
				assert.match(await textOf(head), /Закрытие года Нет итоговых отметок выпускников: 5/);
				await school.sends(head, () => press(head, 'Всё равно закрыть год'));
			}
		],
		[
			'in a closed year a teacher only reads a quarter that nobody has signed',
			async () => {
				needs('closing the year');
				await school.reload(teacher);
				await go(teacher, `page/7100/${LAST_DAY}`);
				assert.match(await textOf(teacher), /Год закрыт\. Открыть страницу может директор, а для пересдачи – завуч/);
			}
		],
		[
			'a refusal names no id, and what was written stands on a line of its own',
			async () => {
				needs('closing the year');
				await teacher.evaluate(async day => {
					const {append} = await import(document.querySelector('script[type=module]').src.replace('app.js', 'lib/store.js')),
						lessonHeld = {lesson: '77', page: '7100', slot: 1, topic: 'Дроби'};
					append({role: 'ROLE_SUBJECT_TEACHER', what: 'Урок', page: '7100', events: [{day, lessonHeld}]});
				}, LAST_DAY);
				await school.state(teacher, 'Не записан 1 урок');
				await teacher.click('.state');
				await teacher.click('.waits.refused summary');
				assert.match(await teacher.innerText('.waits.refused'), /Урок: страница.за[^\d\n]*пересдачи\n[^]*\nДроби/);
				for (const text of ['Убрать', 'Да, убрать урок']) await press(teacher.locator('dialog'), text);
				await school.reload(teacher);
			},
			'requests fail'
		],
		[
			'in a closed year a period that nobody has signed can be unlocked',
			async () => {
				needs('closing the year');
				await go(head, `journals/${EXAM}`);
				assert.match(await textOf(head), /Открыть для исправления все: 2/);
				await head.fill('[placeholder^="Что"]', 'Экзамены');
				await school.sends(head, () => head.click('.reopen .go'));
				assert.match(await textOf(head), /открыты для исправления: 2/);
				await mark('911', 5, EXAM, 20270625);
			}
		],
		[
			'the step of closing is done when the head has made the archive',
			async () => {
				needs('closing the year');
				await go(head, 'year');
				assert.match(await textOf(head), /Директору осталось собрать архив/);
				await openStep(head, 'Закрытие года и архив');
				await school.sends(head, () => press(head, 'Скачать архив'));
				await go(head, 'year');
				assert.equal(await step(head, 'Закрытие года и архив').getAttribute('data-state'), 'done');
			}
		],
		[
			'below level 11 the table says what to do, and asks for no protocol',
			async () => {
				const stop = await alter(head, 'GetAccess', access => ({...access, level: 10}));
				await school.reload(head);
				await go(head, 'council/graduation');
				await stop();
				assert.match(await textOf(head), /попросите администратора/);
				assert.match(await textOf(head, '.confirm'), /\d\. Приказ № от Записать 2 решения$/);
			}
		],
		[
			'a missing overall mark holds back one graduate, also from the tenth class',
			async () => {
				needs('in a closed year');
				const unlockGranted = {page: '9100', period: OVERALL, toDay: 20270626, reasonPart: 1},
					reason = {subject: await school.person(head), basis: 'BASIS_LAW', text: 'Итоговые'};
				await record(head, 'ROLE_HEAD', {day: 20270625, unlockGranted}, [reason]);
				await mark('911', 5, OVERALL, 20270625);
				await go(deputy, 'council/91/graduation');
				assert.equal(await chosen(deputy, 'Решение: Ахмадов'), 'Выдать аттестат');
				assert.equal(await chosen(deputy, 'Решение: Демина'), 'Решить позже');
				assert.match(await textOf(deputy, 'tr:has-text("Демина")'), /Нет итоговой отметки: Математика/);
				await go(deputy, 'council/tenth');
				assert.match(await textOf(deputy, 'tr:has-text("Демина")'), /Нет итоговой отметки/);
			}
		],
		[
			'graduates leave together, and the load can be undone later',
			async () => {
				await go(deputy, 'council/graduation');
				await press(deputy, 'Не ждать отметок');
				await decide(deputy, {Протокол: '1', Приказ: '1'}, 'К таблице');
				assert.match(await textOf(deputy), /Записывать нечего/);
				await press(deputy, 'Записанные решения');
				await deputy.click('text=Отменить запись >> nth=0');
				await confirm(deputy);
				await press(deputy, 'К таблице');
				await press(deputy, 'Не ждать отметок');
				await choose(deputy, 'Решение: Гусев', 'Экзамены в\u00a0сентябре');
				await looksRight(deputy, 'graduation');
				await decide(deputy, {Протокол: '9', Приказ: '77'});
				assert.equal((await whereabouts(deputy))['Окончили и выбыли'], 2);
				const [left] = await facts('pupilLeft', 'GetPerson', {person: '111'});
				assert.deepEqual([left.orderNumber, left.leavingReason], ['77 от 25.06.2027', 'LEAVING_REASON_GRADUATED']);
			}
		],
		[
			'two ninths go into one tenth, and nobody is ticked beforehand',
			async () => {
				needs('graduates leave');
				await openStep(deputy, 'Приём в 10-й класс');
				await deputy.waitForSelector('.halves');
				assert.equal(await deputy.locator('input:checked').count(), 0);
				for (const name of ['Ахмадов', 'Антонов']) await deputy.getByRole('checkbox', {name}).check();
				await press(deputy, 'Остальные: в колледж');
				await choose(deputy, 'Куда: Демина', 'В\u00a0другую школу');
				await deputy.getByLabel('Куда выбывает').fill('Лицей "Вектор"; <b>');
				await choose(deputy, 'Куда: Юсупова', 'Не\u00a0решено');
				await looksRight(deputy, 'ninths');
				await decide(deputy, {Приказ: '94'});
				assert.match(await textOf(deputy), /идут: 2\. Выбыли: 1\. Не решено: Юсупова Малика, 9Б/);
				assert.equal((await results()).pupils.find(p => p.pupil === '913').destination, 'Лицей "Вектор"; <b>');
			}
		],
		[
			'family education is shown by its name',
			async () => {
				needs('two ninths');
				const atHome = {leavingReason: 'LEAVING_REASON_OTHER', toFamilyEducation: true},
					stop = await alter(head, 'GetYearResults', all => ({
						...all,
						pupils: all.pupils.map(p => (p.pupil === '913' ? {...p, ...atHome} : p))
					}));
				await school.reload(head);
				await go(head, 'council/tenth');
				await stop();
				assert.match(await chosen(head, 'Куда: Демина'), /семейное образование/);
			}
		],
		[
			'only decisions can be undone here, and each record is named by its step and papers',
			async () => {
				needs('all classes are decided');
				needs('two ninths');
				await go(deputy, 'council');
				await press(deputy, 'Записанные решения');
				await deputy.waitForSelector('.notes');
				assert.deepEqual(await deputy.locator('.notes b').allTextContents(), [
					'Приём в\u00a010-й класс',
					'Выпуск',
					'Итоги года',
					...Array(2).fill('Допуск к\u00a0экзаменам')
				]);
				assert.match(await textOf(deputy), /Итоги года: 7 учеников\. Протокол № 8 от 25\.06\.2027\. Приказ № 69 .* экзаменам: Пак Роман\./);
			}
		],
		[
			'«Открыть год» returns to the checklist, where the pupils wait',
			async () => {
				await go(deputy, 'year');
				await openStep(deputy, 'Календарь и звонки');
				const events = await school.sends(deputy, () => deputy.click('.steps >> text=Открыть год'));
				assert.equal(events.find(e => e.periodDefined?.number === 3).periodDefined.lastDay, 20280324, 'the 25th is a Saturday');
				await deputy.waitForSelector('.grades, .whereabouts');
				assert.match(await textOf(deputy), /Ждут перевода: 9 учеников Перевести учеников/);
			}
		],
		[
			'new classes keep their letter and shift',
			async () => {
				needs('all classes are decided');
				needs('two ninths');
				needs('«Открыть год»');
				await deputy.evaluate(() => location.assign('#/start'));
				await deputy.waitForSelector('.grades');
				assert.match(await textOf(deputy), /^‹ Все шаги .* Перевести учеников .* Записать классы/);
				const events = await school.sends(deputy, () => press(deputy, 'Записать классы'));
				assert.deepEqual(
					events.map(({classFormed: c}) => `${c.grade}${c.letter} ${c.shift}`),
					['5А 1', '7А 1', '8А 1', '8К 2', '10А 1']
				);
			}
		],
		[
			'an interrupted promotion goes on, and moves a kept pupil once',
			async () => {
				needs('new classes keep');
				await deputy.click('nav >> text=Школа');
				await openStep(deputy, 'Классы и ученики');
				await deputy.route('**/lists/record', route => route.fulfill({contentType: 'application/x-ndjson', body: ''}), {
					times: 1
				});
				await press(deputy, 'Записать решения');
				await press(deputy, 'Продолжить');
				await confirm(deputy);
				await press(deputy, 'Ко всем шагам');
				assert.deepEqual(await whereabouts(deputy), {
					'В следующем классе': 3,
					'В следующем классе условно': 3,
					'Остались на второй год': 1,
					'Из девятых в десятый': 2,
					'Окончили и выбыли': 3,
					'Сдают экзамены в сентябре': 1,
					'Не решено': 3
				});
				assert.equal(await stateOf('Классы и ученики'), 'done');
				assert.match(await textOf(deputy), /Расписание Если файл готов, загрузите его до нагрузки.* Нагрузка /);
				await looksRight(deputy, 'checklist');
				assert.deepEqual(
					(await facts('pupilMoved', 'GetPerson', {person: '711'})).map(e => e.orderNumber),
					['69 от 25.06.2027']
				);
				await go(deputy, 'start');
				assert.match(await textOf(deputy, '.steps li:has-text("Ученики")'), /Ещё в прошлогодних классах: 3 ученика/);
			}
		],
		[
			'a late pupil follows under the same protocol, and another class replaces the first move',
			async () => {
				needs('an interrupted promotion');
				await go(deputy, 'council/71');
				await choose(deputy, 'Куда: Ким', '8А');
				await preview(deputy, {});
				await looksRight(deputy, 'preview');
				await confirm(deputy);
				const both = (await results()).pupils.filter(p => [UNMARKED, '714'].includes(p.pupil));
				assert.deepEqual(
					both.map(p => `${p.nextClassName}, ${p.decided.protocolNumber}`),
					Array(2).fill('8А, 8 от 25.06.2027')
				);
				assert.equal((await facts('pupilMoved', 'GetPerson', {person: '714'})).length, 1);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
