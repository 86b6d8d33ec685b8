// node new_school.js OUTPUT: the head of an empty school sees one next step at a time, until the first lesson can be held.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, PHONE} = require('./lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, state} = school;
	let head;
	async function setUp() {
		head = await visit('head', PHONE);
		await go(head, 'start');
	}
	const sends = text => school.sends(head, () => head.click(text));
	// The step that is open. All others are a line.
	const step = async title => {
		await head.waitForSelector(`.steps .now h2 >> text=${title}`);
		assert.equal(await head.locator('.steps .now').count(), 1);
		if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/${title}.png`});
	};
	const tests = [
		[
			'the head signs in to nothing and sees the first step',
			async () => {
				await go(head, '');
				await step('Учебный год');
				assert.deepEqual(await flaws(head), []);
			}
		],
		[
			'the year is opened',
			async () => {
				await sends('text=Открыть год');
			}
		],
		[
			'the head is the secretary until somebody else is',
			async () => {
				needs('the year is opened');
				await step('Кто записывает людей');
				await head.fill('.steps input', 'Исаев Магомед Умарович');
				await sends('text=Взять роль секретаря');
			}
		],
		[
			'subjects and classes',
			async () => {
				needs('the head is the secretary');
				await step('Предметы');
				await sends('text=Записать предметы');
				await step('Классы');
				await sends('text=Записать классы');
			}
		],
		[
			'who teaches what, by names that the school does not know yet',
			async () => {
				needs('subjects and classes');
				await step('Учителя');
				const fields = head.locator('.teaching [list=staff]'); // Not the day, which stands alone until these are there.
				await fields.nth(0).fill('Дадаева Залина Мусаевна');
				await fields.nth(1).fill('Дадаева Залина Мусаевна');
				await sends('.steps >> text=Записать');
			}
		],
		[
			'a list of pupils is pasted, and a faulty line is named',
			async () => {
				needs('who teaches what');
				await step('Ученики');
				await head.fill('textarea', 'Алиева Анна Адамовна\nБакаев');
				await head.click('.now >> text=Добавить');
				await head.waitForSelector('text=Строка 2');
			}
		],
		[
			'a list that the network has cut off is recorded whole when the window is opened again',
			async () => {
				needs('who teaches what');
				const first = await visit('head', PHONE),
					context = first.context();
				await go(first, 'start');
				await context.route('**/Append', route => route.abort());
				await first.fill('textarea', 'Алиева Анна Адамовна\nБакаев Борис Умарович');
				await first.fill('[placeholder^="№"]', '№ 45');
				await first.click('.now >> text=Добавить');
				await state(first, 'Нет сети');
				await first.close();
				await context.unroute('**/Append');
				const second = await school.page(context);
				await go(second, 'people');
				await state(second, 'Всё записано');
				await go(second, 'start');
				assert.match(await second.textContent('.done:has-text("Ученики")'), /Ученики2/);
			},
			'requests fail'
		],
		[
			'then the first lesson can be held',
			async () => {
				needs('a list that the network');
				await go(head, 'start');
				await head.waitForSelector('text=/Можно.вести: 1А/');
				// The days between two quarters: holidays are no gaps in the journal.
				assert.match(await head.textContent('.done:has-text("Дни без уроков")'), /–.*,.*–.*,.*–/);
				assert.equal(await head.locator('.steps .now').count(), 0);
				if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/done.png`});
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
