// node papers.js OUTPUT: 21 June 2027. 9А (class 91) has the pupils 101 and 103, mathematics on page 911 and geometry on 915.
// 9Б (92) has 102, 104 and 108, and page 912. 11А (71) has 107, and page 711. The next school's OUTPUT is in the folder next/.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {dirname} = require('node:path');
const {open, flaws, run, needs} = require('./lib.js');
const {act} = require('./office_lib.js');

const TODAY = 20270621;
const plain = text => text.replace(/\s+/g, ' ').trim();
const number = n => ({markKind: 'MARK_KIND_NUMBER', number: n});

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, sends} = school;
	let teacher, tutor, head, secretary, whole, file;
	async function setUp() {
		[teacher, tutor, head, secretary] = await Promise.all(['teacher', 'tutor', 'head', 'secretary'].map(who => visit(who)));
	}
	async function record(p, role, event) {
		const {status, body} = await school.record(p, `ROLE_${role}`, {day: TODAY, ...event});
		assert.equal(status, 200, JSON.stringify(body));
	}
	const teach = event => record(teacher, 'SUBJECT_TEACHER', event),
		final = (pupil, page, period, n) => teach({finalMarkSet: {pupil, page, period, mark: number(n)}}),
		cells = async (p, name) => (await p.locator('tbody tr', {hasText: name}).locator('td').allTextContents()).map(plain),
		check = async p => assert.deepEqual(await flaws(p), []);
	// The text of the paper behind a link.
	async function printed(p, link, registers = false) {
		const [sheet] = await Promise.all([p.context().waitForEvent('page'), p.click(link)]);
		await sheet.waitForSelector('article');
		if (registers) {
			await sheet.evaluate(() => document.querySelector('form').submit());
			await sheet.waitForSelector('text=В реестре документов');
		}
		const text = plain(await sheet.innerText('main'));
		await sheet.close();
		return text;
	}
	async function load(pupil, buffer = file, at = school, p = secretary) {
		await at.go(p, `person/${pupil}`);
		await act(p, 'Отметки из файла');
		await p.setInputFiles('.acts [type=file]', {name: 'marks.csv', mimeType: 'text/csv', buffer});
		await p.waitForSelector('.acts [role=status], .acts div > .bad', {state: 'attached'});
	}
	const tests = [
		[
			'the head accepts the usual courses',
			async () => {
				const {facts} = (await school.ask(head, 'GetSchool', {})).body;
				whole = facts.map(f => f.event.periodDefined).find(p => p?.periodKind === 'PERIOD_KIND_YEAR').period;
				for (const [period, kind, n, firstDay, lastDay, firstGrade] of [
					['1', 'HALF_YEAR', 1, 20260901, 20261230, 10],
					['2', 'HALF_YEAR', 2, 20270112, 20270526, 10],
					['3', 'EXAM', 1, 20270527, 20270630, 9],
					['4', 'OVERALL', 1, 20270527, 20270630, 9]
				]) {
					const periodDefined = {
						period,
						year: '2026',
						periodKind: `PERIOD_KIND_${kind}`,
						number: n,
						firstDay,
						lastDay,
						firstGrade,
						lastGrade: 11
					};
					await record(head, 'HEAD', {periodDefined});
				}
				for (const [pupil, page, period, n] of [
					['101', '911', whole, 3],
					['101', '915', whole, 4],
					['101', '911', '3', 4],
					['103', '911', whole, 4],
					['103', '915', whole, 4],
					['102', '912', whole, 4],
					['102', '912', '3', 4],
					['102', '912', '20261', 5],
					['104', '912', whole, 2],
					['107', '711', '1', 4],
					['107', '711', '2', 4],
					['107', '711', whole, 4]
				])
					await final(pupil, page, period, n);
				await go(head, 'overall');
				await head.click('a >> text=Состав предметов');
				await head.waitForSelector('.courses');
				await check(head);
				const [{coursesSet}] = await sends(head, () => head.click('.go'));
				assert.deepEqual(
					coursesSet.courses.map(c => c.name),
					[undefined, 'Математика']
				);
			}
		],
		[
			'one button records the proposals of a page, and leaves out who has none',
			async () => {
				needs('the head accepts');
				await school.reload(teacher);
				await go(teacher, 'page/911/year');
				await teacher.click('text=Расчёт итоговых');
				await teacher.waitForSelector('.confirm');
				assert.deepEqual(await cells(teacher, 'Дадаев'), ['3', '4', '4', '11 : 3 = 3,66', '4']);
				assert.deepEqual(await cells(teacher, 'Мусаев'), ['4', '4', '?', 'нет отметки за экзамен', '?']);
				await check(teacher);
				const events = await sends(teacher, () => teacher.click('.confirm .go'));
				assert.deepEqual(
					events.map(e => e.finalMarkSet.mark.number),
					[4]
				);
				await teacher.waitForSelector('.confirm .go', {state: 'detached'});
				await go(teacher, 'overall/915');
				assert.match(plain(await teacher.textContent('main')), /ставят на странице «Математика»/);
			}
		],
		[
			'the column «Итог» asks about another mark, and a new term opens the question again',
			async () => {
				needs('one button');
				await go(teacher, 'page/912/year');
				await teacher.locator('tbody tr', {hasText: 'Дадаева'}).locator('td').last().click();
				await teacher.keyboard.type('2\n');
				assert.match(plain(await teacher.textContent('.ask')), /По расчёту 4, а итоговая 2/);
				await sends(teacher, () => teacher.keyboard.press('Enter'));
				await go(head, 'overall/class/92');
				assert.match(plain(await head.textContent('.side')), /стоит 2, по расчёту 4: Решение педсовета/);

				await go(teacher, 'overall/911');
				await teacher.click('tr:has-text("Мусаев") .result button');
				await teacher.selectOption('dialog select', '3');
				await teacher.click('dialog .go');
				await teacher.waitForSelector('dialog .bad >> text=почему');
				await teacher.fill('dialog input', 'Без экзамена');
				await sends(teacher, () => teacher.click('dialog .go'));
				await final('103', '911', '3', 5);
				await go(head, 'overall/class/91');
				assert.equal((await cells(head, 'Мусаев')).at(-1), 'стоит 3, по расчёту 4');
				await head.click('tr:has-text("Мусаев") .ask button');
				assert.equal(plain(await head.textContent('.formula')), '13 : 3 = 4,33 → 4');
				await check(head);
				await go(teacher, 'overall/911');
				await teacher.click('.result.ask button');
				await sends(teacher, () => teacher.click('dialog .go'));
				await teacher.waitForSelector('.result.ask', {state: 'detached'});
			}
		],
		[
			'the teacher copies grade 10 from a document, and marks a graduate who has left',
			async () => {
				needs('the head accepts');
				await record(secretary, 'SECRETARY', {day: TODAY - 3, pupilLeft: {pupil: '107', classId: '71'}});
				await go(teacher, 'overall/711');
				await teacher.click('td.ask .quiet');
				await teacher.fill('dialog input >> nth=0', '4 5 5');
				await sends(teacher, () => teacher.click('dialog .go'));
				await teacher.waitForSelector('.confirm .go');
				assert.deepEqual(await cells(teacher, 'Егоров'), ['4', '5', '5', '4', '4', '4', '26 : 6 = 4,33', '4']);
				await sends(teacher, () => teacher.click('.confirm .go'));
				await check(teacher);
			}
		],
		[
			'report cards, the sheet of the year and the lists have the decisions',
			async () => {
				needs('the column «Итог»');
				for (const event of [
					{lessonHeld: {lesson: '9', page: '912', slot: 1, topic: 'Степени'}},
					{markSet: {lesson: '9', pupil: '102', slot: 1, mark: number(3), weight: 2}},
					{attendanceTaken: {lesson: '9', exceptions: [{pupil: '104', code: 'ATTENDANCE_CODE_ABSENT'}]}}
				])
					await teach({day: 20261116, ...event});
				await record(secretary, 'SECRETARY', {
					absenceExcused: {pupil: '104', fromDay: 20261116, toDay: 20261116, absenceReason: 'ABSENCE_REASON_ILLNESS'}
				});
				await go(tutor, 'class/92');
				assert.doesNotMatch(await printed(tutor, 'text=/Ведомость за.год/'), /Решение/);
				await record(head, 'HEAD', {
					yearDecided: {pupil: '104', year: '2026', decision: 'YEAR_DECISION_KEPT', protocolNumber: '<8>'}
				});
				assert.match(
					await printed(tutor, 'text=/Ведомость за.год/'),
					/Решение педсовета.*Соколова.*оставить на повторное обучение, протокол № <8>/
				);
				await tutor.click('text=/Табели и.справки/');
				const cards = (await printed(tutor, 'text=Табели всего класса', true)).split('Табель успеваемости за 2026/27');
				assert.deepEqual(
					cards.map(text => text.includes('Решение')),
					[false, false, false, true]
				);
				assert.match(cards[3], /по болезни 0 1 0 0 1 .*№ <8>.*задолженность: Математика\..*Закриев А\. М\..*Исаева М\. Ю\./);
				await go(head, 'papers/92');
				await check(head);
				const lists = await printed(head, 'text=/Списки к.протоколу/', true);
				assert.match(
					lists,
					/Решили: оставить.*Соколова.*Проект решения: допустить.*Мусаев.*Решения пока нет.*Пак Тихон. Нет годовой/
				);
				assert.equal((await tutor.request.get(`${school.address}paper/council/2026/0/ROLE_CLASS_TEACHER`)).status(), 403);
			}
		],
		[
			'a pupil who has left gets a sheet and a file',
			async () => {
				needs('report cards');
				await record(tutor, 'SUBJECT_TEACHER', {finalMarkSet: {pupil: '102', page: '913', period: whole, mark: number(4)}});
				await record(secretary, 'SECRETARY', {day: TODAY - 3, pupilLeft: {pupil: '102', classId: '92'}});
				await go(tutor, 'papers');
				const sheet = await printed(tutor, '.gone li:has-text("Дадаева") >> text=Справка', true);
				assert.match(sheet, /9Б класс, по 18.06.2027.*Текущие отметки, II четверть Математика 3 \(вес 2\)/);
				const [saved] = await Promise.all([tutor.waitForEvent('download'), tutor.click('.gone li:has-text("Дадаева") button')]);
				file = readFileSync(await saved.path());
			}
		],
		[
			'the secretary loads it once, into this year or as an earlier grade',
			async () => {
				needs('a pupil who has left');
				await load('108', file.subarray(0, file.length - 30));
				assert.match(plain(await secretary.textContent('.acts')), /Строка \d+ не читается/);
				await load('108', Buffer.from(file.toString().replaceAll('Математика', '"Алгебра; ""углублённая"""')));
				await secretary.getByLabel('Алгебра; "углублённая"').selectOption({label: 'Математика'});
				await secretary.check('.acts .tick input');
				await check(secretary);
				assert.match(plain(await secretary.textContent('.acts')), /Итоговые для аттестата останутся в справке/);
				await sends(secretary, () => secretary.click('.acts .go'));
				const marksOf = async pupil =>
					(await school.ask(head, 'GetReportCard', {pupil})).body.subjects
						.find(s => s.name === 'Математика')
						.results.map(r => [r.period, r.mean, r.finalMark]);
				const isOverall = ([period]) => period === '4',
					[brought, own] = [await marksOf('108'), await marksOf('102')];
				assert.deepEqual(brought.filter(r => !isOverall(r)), own.filter(r => !isOverall(r)));
				assert.deepEqual([brought, own].map(marks => !!marks.find(isOverall)?.[2]), [false, true]);
				await load('108');
				await secretary.check('.acts .tick input');
				await secretary.click('.acts .go');
				await secretary.waitForSelector('.acts >> text=Новых отметок');
				await load('109');
				await secretary.check('.acts .tick input');
				const [{earlierMarksCopied: copied}] = await sends(secretary, () => secretary.click('.acts .go'));
				assert.deepEqual([copied.grade, copied.yearMark], [9, number(4)]);
				await secretary.waitForSelector('.moves >> text=Отметки прошлых лет');
			}
		],
		[
			'a school with other ids, periods and names of subjects loads it without typing, and only once',
			async () => {
				needs('a pupil who has left');
				const next = await open(`${dirname(process.argv[2])}/next/output`);
				try {
					const clerk = await next.visit('secretary'),
						chief = await next.visit('head');
					const choose = async () => {
						await load('302', file, next, clerk);
						await clerk.getByLabel('Английский язык').selectOption({label: 'Иностранный язык'});
					};
					await choose();
					assert.match(plain(await clerk.textContent('.acts')), /нет периода «I четверть»/);
					await next.sends(clerk, () => clerk.click('.acts .go'));
					await choose();
					await clerk.click('.acts .go');
					await clerk.waitForSelector('.acts >> text=Новых отметок');
					const {periods, subjects} = (await next.ask(chief, 'GetReportCard', {pupil: '302'})).body,
						periodOf = id => periods.find(p => p.period.period === id).period;
					assert.deepEqual(
						subjects.flatMap(s =>
							s.results.filter(r => r.mean || r.finalMark).map(r => [s.name, periodOf(r.period).lastDay, r.mean, r.finalMark?.number])
						),
						[
							['Иностранный язык', 20270526, undefined, 4],
							['математика', 20261130, 300, undefined],
							['математика', 20270526, undefined, 4]
						]
					);
					assert.deepEqual(next.windows.errors, []);
				} finally {
					await next.close();
				}
			}
		],
		[
			'a class of another year is printed with its own pupils',
			async () => {
				for (const [path, wanted] of [
					['list/82/0', /на 26.05.2026.*Дадаева Раяна/s],
					['diaries/82/20260520', /Дадаева Раяна/],
					['cards/82/0', /2025\/26.*Дадаева Раяна/s],
					['list/72/0', /на 01.09.2027.*Юн Тихон/s]
				])
					assert.match(await (await head.request.get(`${school.address}paper/${path}/ROLE_HEAD`)).text(), wanted);
			}
		],
		[
			'the register has these papers and the archive',
			async () => {
				needs('a pupil who has left');
				await go(head, 'genuine');
				await head.click('.archive button >> nth=0');
				await head.waitForSelector('text=Архив записан');
				const sums = await head.textContent('.archive code');
				await go(head, 'report/documents');
				await head.waitForSelector('tbody tr');
				assert.match(
					plain(await head.textContent('tbody')),
					RegExp(`(Табель.*){3}Списки.*Справка.*Архив года.*2026/27.*${sums}`)
				);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
