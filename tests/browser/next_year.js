// node next_year.js OUTPUT: the class teacher of 5Б has been that of 6Б since September. It is 16 November 2026.
const assert = require('node:assert/strict');
const {open, run} = require('./lib.js');
const {act} = require('./office_lib.js');
const {compose} = require('./talk_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go} = school;
	let teacher, head;
	async function setUp() {
		[teacher, head] = await Promise.all([visit('teacher'), visit('head')]);
	}
	const tests = [
		[
			'the pages of this year alone',
			async () => {
				await go(teacher, 'today');
				assert.equal(await teacher.locator('.all a').count(), 2);
			}
		],
		[
			'the class of this year',
			async () => {
				await go(teacher, 'class');
				assert.match(await teacher.textContent('h1'), /^6Б/);
				assert.equal(await teacher.locator('tbody th.who').count(), 2);
			}
		],
		['absences', () => go(teacher, 'absences')],
		[
			'a letter to its families',
			async () => {
				await go(teacher, 'messages');
				await compose(teacher);
				assert.match((await teacher.locator('main option').allTextContents())[1], /^6Б/);
			}
		],
		[
			'the subjects of a pupil',
			async () => {
				const pupil = await visit('pupil');
				await go(pupil, 'week');
				await go(pupil, 'subjects');
				assert.match(await pupil.textContent('main'), /6А/);
			}
		],
		[
			'the places of the head',
			async () => {
				for (const place of ['control', 'report', 'journals', 'plan', 'people', 'messages', 'start']) {
					await go(head, place);
					assert.doesNotMatch(await head.textContent('main'), /5[АБ](?![а-я]|, 2025)/, place);
				}
			}
		],
		[
			'who was left over from last year is found, and leaves the school',
			async () => {
				await go(head, 'people/unplaced');
				await head.click('tr:has-text("2025/26") a');
				await act(head, 'Отчислить');
				await head.fill('.acts .dayfield', '31.05.2026');
				await head.fill('.acts [placeholder^="Приказ"]', '№ 80');
				await head.selectOption('.acts select', {index: 1});
				await head.getByLabel('Куда').fill('Школа № 3');
				await head.click('.acts .go');
				await head.waitForSelector('text=/Выбытие.из.5[АБ], 2025/');
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
