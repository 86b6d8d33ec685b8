// node year_end.js OUTPUT: grade 9 on Monday, 24 May 2027, two days before its year ends. The pages: 911 and 912 mathematics of
// the two classes, 913 a group's English, 914 one pupil's subject that is passed or not.
const assert = require('node:assert/strict');
const {open, flaws, run, needs} = require('./lib.js');
const {choosePage, openSetting, pageCell, SETTING, settingRow, signPage} = require('./office_lib.js');

const TODAY = 20270524;

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, state} = school;
	let teacher, colleague, head;
	async function setUp() {
		[teacher, colleague, head] = await Promise.all(['teacher', 'colleague', 'head'].map(who => visit(who)));
	}
	const row = (p, i) => p.locator('tbody tr').nth(i),
		// What stands in a pupil's line, with the mean.
		texts = (p, i) => row(p, i).locator('td').allTextContents(),
		press = async (p, ...keys) => {
			for (const key of keys) await p.keyboard.press(key);
			await state(p, 'Всё записано');
		};
	const tests = [
		[
			'the head says when the exams are',
			async () => {
				await go(head, 'start');
				await openSetting(head, 'Экзамены');
				const exams = head.locator(SETTING);
				const first = exams.locator('.dayfield').first();
				for (let i = 0; i < 3; i++) await first.press('ArrowDown'); // Today: they begin with the last lessons.
				await exams.locator('.go').click();
				await head.waitForSelector('text=/9, 11.кл/');
			}
		],
		[
			'and adds a subject that is passed or not',
			async () => {
				await go(head, 'start');
				await openSetting(head, 'Предметы');
				const subjects = head.locator(SETTING);
				await subjects.locator('textarea').fill('Физика\nПроект, зачёт');
				await subjects.locator('.go').click();
				await settingRow(head, 'Предметы').locator('span >> text=5').waitFor();
				const {facts} = (await school.ask(head, 'GetSchool', {})).body,
					scaleOf = name => facts.find(f => f.event.subjectDefined?.name === name)?.event.subjectDefined.scale;
				assert.deepEqual(['Физика', 'Проект'].map(scaleOf), ['SCALE_FIVE', 'SCALE_PASS']);
			}
		],
		[
			'the tab «Год» has the marks of the quarters and their mean',
			async () => {
				needs('the head says when');
				await school.reload(teacher);
				const {body} = await school.ask(teacher, 'GetSchool', {}),
					quarters = body.facts.map(f => f.event.periodDefined).filter(p => p?.periodKind === 'PERIOD_KIND_QUARTER');
				for (const [pupil, marks] of [
					['101', [5, 4, 4, 4]],
					['103', [3, 3, 3, 3]]
				])
					for (const [i, number] of marks.entries()) {
						const {period, lastDay} = quarters[i],
							set = {pupil, page: '911', period, mark: {markKind: 'MARK_KIND_NUMBER', number}},
							day = Math.min(lastDay, TODAY);
						const answer = await school.record(teacher, 'ROLE_SUBJECT_TEACHER', {day, finalMarkSet: set});
						assert.equal(answer.status, 200, JSON.stringify(answer));
					}
				await go(teacher, 'page/911');
				await teacher.click('.tabs >> text=Год');
				await teacher.waitForSelector('th.final >> text=Экзамен');
				assert.deepEqual(await texts(teacher, 0), ['5', '4', '4', '4', '4,25', '', '', '']);
				assert.match(await row(teacher, 2).locator('td').nth(5).getAttribute('class'), /shut/, 'who has left gets no mark');
				assert.deepEqual(await flaws(teacher), []);
			}
		],
		[
			'the class overview counts final marks, and shows the class also if the report fails',
			async () => {
				needs('the tab «Год»');
				await go(head, 'class/91');
				await head.waitForSelector('.chips:not(:has-text("…"))');
				assert.deepEqual(await head.locator('.chips b').allTextContents(), ['0', '1', '1', '0', '0']);
				assert.equal(await row(head, 1).locator('td.one').count(), 1);
				await head.click('.chips >> text=Одна тройка');
				assert.deepEqual(await head.locator('tbody .no').allTextContents(), ['2']);
				await head.route('**/RunReport', route => route.fulfill({body: 'cut'}), {times: 1});
				await head.route('**/GetClass', async route => {
					const json = await (await route.fetch()).json();
					await route.fulfill({json: {...json, results: [{...json.results[0], finalMark: undefined, mean: 249}]}});
				});
				await school.reload(head);
				await head.waitForSelector('text=Не удалось узнать');
				await head.unroute('**/GetClass');
				assert.deepEqual(await head.locator('td.fail').allTextContents(), ['2,49']);
				assert.deepEqual(await head.locator('tbody .no').allTextContents(), ['1', '2']);
			}
		],
		[
			'an own device has the same groups without a network, but not for newer results',
			async () => {
				needs('the tab «Год»');
				const p = await school.windows.open({});
				await p.goto(school.address);
				await p.check('.own input');
				await school.signIn(p, 'head');
				for (const isOffline of [false, true]) {
					await p.context().setOffline(isOffline);
					await go(p, 'class/91');
					await p.waitForSelector('.chips:not(:has-text("…"))');
					assert.deepEqual(await p.locator('.chips b').allTextContents(), ['0', '1', '1', '0', '0']);
				}
				// Another screen stores newer results of the class. The stored groups do not fit them.
				await p.evaluate(async () => {
					const device = await import(new URL('lib/device.js', document.querySelector('script[type=module]').src).href),
						[{value: answer}] = await device.find('GetClass');
					answer.results[0].mean = 200;
					await device.keepAnswer('GetClass', {classId: '91', period: answer.results[0].period}, answer);
				});
				await go(p, 'class/91');
				await p.waitForSelector('text=Не удалось узнать');
				await p.context().close();
			},
			'requests fail'
		],
		[
			'a year mark is written by keyboard, and one that is far from the mean wants a reason',
			async () => {
				needs('the tab «Год»');
				await go(teacher, 'page/911/year');
				await press(teacher, '4', 'Enter');
				await teacher.keyboard.press('5');
				await teacher.keyboard.press('Enter');
				assert.match(await teacher.textContent('.ask'), /Средняя.3,00/);
				await press(teacher, 'Enter');
				assert.deepEqual((await texts(teacher, 0)).slice(4), ['4,25', '4', '', '']);
				assert.deepEqual((await texts(teacher, 1)).slice(4), ['3,00', '5', '', '']);
			}
		],
		[
			'it is corrected with a reason, and exam and overall mark stand beside it',
			async () => {
				needs('a year mark is written');
				await go(teacher, 'page/911/year');
				await row(teacher, 1).locator('td').nth(5).click();
				await teacher.keyboard.press('3');
				await teacher.keyboard.press('Enter');
				assert.match(await teacher.textContent('.ask'), /5.*3/);
				await press(teacher, 'Enter');
				await row(teacher, 0).locator('td').nth(6).click();
				await press(teacher, '5', 'ArrowRight');
				await teacher.waitForSelector('text=/По.расчёту 5/');
				await press(teacher, '5', 'ArrowDown');
				await school.reload(teacher);
				assert.deepEqual((await texts(teacher, 0)).slice(5), ['4', '5', '5']);
				assert.deepEqual((await texts(teacher, 1)).slice(5), ['3', '', '']);
			}
		],
		[
			'the family sees the year',
			async () => {
				needs('it is corrected');
				const pupil = await visit('pupil');
				await go(pupil, 'subjects');
				await pupil.click('.tabs >> text=Год');
				await pupil.waitForSelector('th >> text=Экзамен');
				const line = pupil.locator('tbody tr', {hasText: 'Математика'});
				assert.deepEqual(await line.locator('td').allTextContents(), ['5 4 4 4 ', '4,25', '4', '5', '5']);
			}
		],
		[
			'then the year can be signed, and the head reads the page first',
			async () => {
				needs('a year mark is written');
				await go(head, 'journals');
				await head.selectOption('[aria-label="Период"]', {label: 'Год'});
				await school.ready(head);
				assert.equal(await pageCell(head, '9А, Математика').textContent(), '○');
				await choosePage(head, '9А, Математика');
				await head.click('text=К странице');
				await head.waitForSelector('text=Только чтение');
				assert.equal(await head.textContent('.tabs [aria-current]'), 'Год');
				await head.keyboard.press('2');
				assert.equal((await texts(head, 0))[5], '4');
				await head.goBack();
				await signPage(school, head, '9А, Математика');
				await go(teacher, 'page/911/year');
				await teacher.waitForSelector('text=Период подписан');
			}
		],
		[
			'a remark leads to its page',
			async () => {
				const remarks = [{remark: '7', page: '912', dueDay: 20990101, textPart: 1}],
					inspectionRecorded = {pages: ['912'], remarks},
					text = {subject: '201', basis: 'BASIS_LAW', text: 'Нет тем'},
					answer = await school.record(head, 'ROLE_HEAD', {day: TODAY, inspectionRecorded}, [text]);
				assert.equal(answer.status, 200, JSON.stringify(answer));
				await go(head, 'journals');
				await head.click('.several >> text=9Б, Математика');
				await head.waitForSelector('.remarks >> text=Нет тем');
				await head.click('text=К странице');
				await head.waitForSelector('text=Только чтение');
			}
		],
		[
			'a class teacher reads the pages of the class',
			async () => {
				await go(colleague, 'class');
				await colleague.click('thead >> text=Математика');
				await colleague.waitForSelector('text=Только чтение');
				const pages = await colleague.locator('[aria-label="Журнал"] option').allTextContents();
				assert.deepEqual(pages, ['Английский, группа 1, Английский язык', '9Б, Математика', 'Соколова Амина Игоревна, ОДНКНР']);
			}
		],
		[
			'pages of a group and of one pupil have the final marks of their grade',
			async () => {
				for (const page of [913, 914]) {
					await go(colleague, `page/${page}`);
					assert.equal(await colleague.textContent('th.final'), 'IV');
				}
			}
		],
		[
			'a subject without digits is passed or not',
			async () => {
				await go(colleague, 'page/914');
				const cell = row(colleague, 0).locator('td.today').last();
				await school.begin(colleague);
				await colleague.keyboard.press('4');
				await colleague.waitForSelector('.tip >> text=/зачёт.*незачёт/');
				assert.equal(await cell.textContent(), '');
				await press(colleague, '-', 'Enter');
				assert.equal(await cell.textContent(), 'незач');
				await colleague.click('td.final');
				await press(colleague, '+', 'Enter');
				assert.equal(await row(colleague, 0).locator('td.final').textContent(), 'зач');
				const pad = await colleague.locator('.pad button').allTextContents();
				assert.deepEqual(pad.slice(0, 3), ['зач', 'незач', 'Н']);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
