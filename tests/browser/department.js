// node department.js ADDRESS CODE: the department of test_department.py. With PICTURES=DIR it saves what it sees.
const assert = require('node:assert/strict');
const {execFileSync} = require('node:child_process');
const {writeFileSync} = require('node:fs');
const {flaws, run, settled, PASSWORD, PHONE} = require('./lib.js');
const {launch} = require('./windows.js');

const [, , address, firstCode] = process.argv;
const {PICTURES} = process.env;
const OURS = /Весь|Школа|Горная|Хуторская/;
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const ready = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
const counted = p => p.waitForSelector('.district output >> text=Данные');

// «School: cell» for each row, in the order of the screen.
async function columnOf(p, name) {
	const rows = await p.evaluate(by => {
		const at = document.querySelector(`th[data-by="${by}"]`).cellIndex;
		return [...document.querySelectorAll('.t tbody tr')].map(row => `${row.cells[0].textContent}: ${row.cells[at].textContent}`);
	}, name);
	return rows.map(plain).filter(row => OURS.test(row));
}
async function look(p, name) {
	if (PICTURES) await p.screenshot({path: `${PICTURES}/${name}.png`, fullPage: true});
	assert.deepEqual(await flaws(p), [], name);
}

(async () => {
	const windows = await launch();
	async function enter(login, code, options) {
		const p = await windows.open(options);
		await p.goto(address);
		await p.fill('#n', login);
		await p.fill('#s', code);
		await p.click('button[type=submit]');
		if (code !== PASSWORD) {
			await p.waitForSelector('text=Придумайте пароль');
			await p.fill('#s', PASSWORD);
			await p.fill('#a', PASSWORD);
			await p.click('button[type=submit]');
		}
		await counted(p);
		return p;
	}
	let head;
	const tests = [
		[
			'the head lands on the table, which sorts, and tells unknown from hidden',
			async () => {
				assert.deepEqual(await head.locator('.bar nav a').allTextContents(), ['Школы', 'Сотрудники']);
				const ill = ['<b>Горная</b>: ?', 'Школа № 10: 25,0', 'Школа № 2: 5,0', 'Хуторская: скрыто'];
				assert.deepEqual((await columnOf(head, 'ill_percent')).slice(1), ill);
				await look(head, 'today');
				await head.click('th[data-by=ill_percent] button');
				assert.deepEqual((await columnOf(head, 'ill_percent')).slice(1, 3), [ill[0], ill[2]]);
				await head.click('.tabs >> text=Успеваемость');
				await head.reload();
				await counted(head);
				assert.ok((await columnOf(head, 'quality_percent')).includes('Школа № 10: 66,7'));
				await look(head, 'results');
			}
		],
		[
			'rows that are still counted come by themselves, and another day has other numbers',
			async () => {
				await head.click('.tabs >> text=Сегодня');
				let first;
				const pretend = async route => {
					first = await (await route.fetch()).json();
					await route.fulfill({json: {...first, waiting: 1}});
				};
				await head.route('**/GetTotals', pretend, {times: 1});
				const again = head.waitForRequest(r => r.url().endsWith('/GetTotals') && r.postDataJSON().askedAtMs);
				await head.press('.dayfield', 'ArrowDown');
				assert.equal((await again).postDataJSON().askedAtMs, first.askedAtMs);
				await counted(head);
				assert.ok((await columnOf(head, 'absent')).includes('Школа № 10: ?'));
				await head.press('.dayfield', 'ArrowUp');
				await counted(head);
			}
		],
		[
			'a slip in the year gives a table, and the title drops the day that was chosen before',
			async () => {
				const stepBack = field => {
					field.dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowDown'}));
					return document.querySelector('h1').textContent;
				};
				assert.equal(plain(await head.locator('.dayfield').evaluate(stepBack)), 'Заречный район');
				await head.fill('.dayfield', '01.01.1990');
				await head.press('.dayfield', 'Enter');
				assert.equal(await head.inputValue('.dayfield'), '01.01.2000');
				await counted(head);
				await head.goto(`${address}#/district/today/20991231`);
				await ready(head);
				await counted(head);
				assert.ok((await columnOf(head, 'ill')).includes('Школа № 10: 3'));
			}
		],
		[
			'the table of an earlier day has the name of that day',
			async () => {
				await head.press('.dayfield', 'ArrowDown');
				await counted(head);
				assert.match(plain(await head.textContent('h1')), /^Заречное роно/);
				await head.press('.dayfield', 'ArrowUp');
				await counted(head);
			}
		],
		[
			'paper and workbook have the table',
			async () => {
				const pdf = await head.pdf({preferCSSPageSize: true}),
					text = execFileSync('pdftotext', ['-layout', '-', '-'], {input: pdf, encoding: 'utf8'});
				if (PICTURES) writeFileSync(`${PICTURES}/today.pdf`, pdf);
				assert.match(plain(text), /Заречный район.*Данные на.*Школа № 10 12 1 0 12 3 25,0 3 25,0 8,3 100,0 66,7 \d/);
				assert.equal(text.split('\f').length, 2, 'one page');
				const [download] = await Promise.all([head.waitForEvent('download'), head.click('text=Скачать Excel')]);
				if (PICTURES) await download.saveAs(`${PICTURES}/schools.xlsx`);
				const read = 'import openpyxl, sys; print(list(openpyxl.load_workbook(open(sys.argv[1], "rb")).active.values))';
				assert.match(execFileSync('/usr/bin/python3', ['-c', read, await download.path()], {encoding: 'utf8'}), /'Хуторская', 'скрыто'/);
			}
		],
		[
			'the head adds a colleague, who opens the table on a phone',
			async () => {
				await head.click('.bar nav >> text=Сотрудники');
				await ready(head);
				await head.fill('[aria-label="Новый сотрудник"]', 'Орлов Иван');
				await head.click('button:text("Добавить")');
				await head.waitForSelector('text=пароля ещё нет');
				await settled(head);
				await look(head, 'colleagues');
				await head.fill('[aria-label="Новый сотрудник"]', ' орлов  иван');
				await head.click('button:text("Добавить")');
				assert.match(plain(await head.textContent('.colleagues > form .bad')), /уже есть в списке/);
				await head.click('button:text("Уволить")');
				assert.match(plain(await head.textContent('.asked form')), /не увидит таблицу.*вчерашний/);
				await head.click('button:text("Код входа")');
				await head.click('text=Показать на экране');
				const colleague = await enter('орлов иван', await head.textContent('.slip .code'), PHONE);
				assert.ok((await columnOf(colleague, 'ill')).includes('Школа № 10: 3'));
				await look(colleague, 'phone');
				const halved = () => {
					const [school, ...others] = [...document.querySelector('tr.sum').cells].map(cell => cell.getBoundingClientRect());
					return others.filter(cell => cell.left < school.right - 2 && cell.right > school.right + 2).length;
				};
				assert.equal(await colleague.evaluate(halved), 0, 'the names cover no first digit');
				assert.equal(await colleague.evaluate(() => document.documentElement.scrollWidth), PHONE.viewport.width);
			}
		]
	];
	await run(tests, windows, async () => {
		head = await enter('director', head ? PASSWORD : firstCode, {viewport: {width: 1390, height: 900}});
	});
	await windows.close();
})();
