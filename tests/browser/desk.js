// node desk.js OUTPUT: the deputy's screens in the lifelike school. The formulas have their test in test_reports_results.c.
// Here screen, paper and file must have the numbers of zhurnalctl report.
const assert = require('node:assert/strict');
const {execFileSync} = require('node:child_process');
const {readFileSync} = require('node:fs');
const {open, checkScreen, run, settled} = require('./lib.js');

const TODAY = 20261217;
const plain = text =>
	text
		.replace(/[\u2060\u00ad]/g, '')
		.replace(/\s+/g, ' ')
		.trim();
const comma = (number, digits) => number.toFixed(digits).replace('.', ',');
const cellsOf = async row => (await row.locator('th, td').allTextContents()).map(plain);

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ready} = school;
	const home = process.env.ZHURNAL_RUN;
	const program = (...words) => execFileSync('env', [...process.env.SCHOOL_CLOCK.split(' '), ...words], {encoding: 'utf8'});
	const [id] = program('school_day', '--part', 'show', ...readFileSync(`${home}/school`, 'utf8').trim().split(' ')).split(' ');
	const ctl = ['zhurnalctl', '--endpoint', school.endpoints, '--tls', `${home}/ca`, '--as', 'auditor'];
	// Rows as objects, by the titles of the columns.
	function report(...words) {
		const lines = program(...ctl, 'report', '--school', id, ...words, '-o', 'json');
		return lines.trim().split('\n').map(JSON.parse);
	}
	const rowOf = (p, name) => p.locator('.desk .t tr', {has: p.locator('th[scope=row]', {hasText: new RegExp(`^${name}$`)})});
	async function paperOf(p) {
		const pdf = await p.pdf({preferCSSPageSize: true});
		return {text: plain(execFileSync('pdftotext', ['-layout', '-', '-'], {input: pdf, encoding: 'utf8'})), pdf};
	}
	const counted = async p => {
		await p.waitForSelector('.desk');
		await p.locator('text=Считается…').first().waitFor({state: 'detached'});
	};
	async function choose(p, period) {
		await go(p, 'results');
		await go(p, `results/${await p.locator('option', {hasText: period}).getAttribute('value')}`);
		await counted(p);
	}
	let deputy;
	const tests = [
		[
			'«Школа сегодня» has the numbers of the report, and names who is absent without a reason',
			async () => {
				await go(deputy, 'control');
				await counted(deputy);
				const rows = report('attendance', `from=${TODAY}`, `to=${TODAY}`),
					unexplained = report('absent', `day=${TODAY}`).filter(pupil => pupil.Причина === 'неизвестна');
				assert.ok(rows.length > 20 && unexplained.length > 0);
				for (const row of rows) {
					const [, absent, of] = await cellsOf(rowOf(deputy, row.Класс));
					assert.deepEqual([absent, of], [String(row.Нет), `из ${row['С перекличкой']}`], row.Класс);
				}
				for (const {Класс, Ученик} of unexplained)
					assert.ok(plain(await rowOf(deputy, Класс).textContent()).includes(Ученик.split(' ').slice(0, 2).join(' ')), Ученик);
				await checkScreen(deputy, 'control');
			}
		],
		[
			'«Школа сегодня» counts the pupils whom results_pupils names, and asks for their names only at an older node',
			async () => {
				const named = report('results_pupils', 'period=quarter-2'),
					count = standing => new Set(named.filter(row => row.Итог === standing).map(row => row['№'])).size,
					wanted = new RegExp(`Не успевают${count('не успевает')} \\D+С одной тройкой${count('одна тройка')} `);
				assert.ok(count('одна тройка') > 0);
				for (const isOld of [false, true]) {
					const asked = new Set();
					await go(deputy, 'account');
					await deputy.route('**/RunReport', route => {
						asked.add(route.request().postDataJSON().name);
						return route.continue(isOld ? {postData: route.request().postData().replace('results_counts', 'unknown')} : {});
					});
					await go(deputy, 'control');
					await counted(deputy);
					await deputy.unroute('**/RunReport');
					assert.match(plain(await deputy.textContent('.side')), wanted);
					assert.equal(asked.has('results_pupils'), isOld);
				}
			},
			true
		],
		[
			'the deputy asks a class teacher from the table',
			async () => {
				await go(deputy, 'control');
				await deputy.locator('.whom button').first().click();
				await deputy.fill('dialog textarea', 'Где ученик?');
				const [{messageSent}] = await school.sends(deputy, () => deputy.click('dialog >> text=Отправить'));
				assert.equal(messageSent.staff.length, 1);
				await deputy.click('dialog >> text=Закрыть');
			}
		],
		[
			'a class without a roll call is a question, never a zero, and a day without lessons says so',
			async () => {
				await deputy.route('**/RunReport', async route => {
					if (route.request().postDataJSON().name !== 'attendance') return route.continue();
					const answer = await (await route.fetch()).json();
					answer.rows = answer.rows.filter(row => row.values[0].text !== '17.12.2026');
					answer.rows.findLast(row => row.values[1].text === '5А').values.fill({}, 3);
					return route.fulfill({json: answer});
				});
				await go(deputy, 'control');
				await counted(deputy);
				await deputy.unroute('**/RunReport');
				const cells = await cellsOf(rowOf(deputy, '5А'));
				assert.deepEqual([cells[1], cells[4], cells[6]], ['?', '?', 'Перекличка не записана']);
				assert.match(
					plain(await deputy.textContent('.desk')),
					/Сегодня уроков нет\. Вот последний учебный день, 16 декабря.*1 класс без переклички/
				);
			}
		],
		[
			'a running quarter is preliminary, on the screen and on A4, and both have the numbers of the report',
			async () => {
				await choose(deputy, /^II\sчетверть/);
				const rows = report('results', 'period=quarter-2'),
					{text, pdf} = await paperOf(deputy);
				assert.deepEqual([rows[0].Класс, rows.at(-1).Класс], ['2А', 'Всего']);
				for (const row of rows) {
					const cells = await cellsOf(rowOf(deputy, row.Класс).or(rowOf(deputy, row.Класс.replace('–', '\u2060–\u2060')))),
						[success, quality, learning] = ['Успеваемость, %', 'Качество, %', 'СОУ, %'].map(name => comma(row[name], 1)),
						mean = comma(row['Средний балл'], 2);
					assert.deepEqual(
						[1, 7, 9, 12, 14].map(i => cells[i]),
						[String(row.Учеников), success, quality, learning, mean]
					);
					assert.equal(Number(cells[10].replace('−', '-').replace(',', '.')), row['Качество: разница']);
					assert.ok(
						text.includes(`${comma(row['Качество: было'], 1)} ${quality} ${comma(row['СОУ: было'], 1)} ${learning}`),
						row.Класс
					);
				}
				const estimated = new RegExp(`Предварительно: ${rows.at(-1)['Отметок по средней']} отмет`);
				assert.match(plain(await deputy.textContent('.desk .lead')), estimated);
				assert.match(text, estimated);
				assert.match(text, /Не успевают или не аттестованы: \d+.*С одной тройкой: \d+.*«5» даёт 100.*Директор/);
				assert.doesNotMatch(text, /Скачать|Всё записано/);
				assert.match(execFileSync('pdfinfo', ['-'], {input: pdf, encoding: 'utf8'}), /\(A4\)/);
				const singles = report('results_pupils', 'period=quarter-2').filter(row => row.Итог === 'одна тройка');
				assert.equal(singles.length, rows.at(-1)['Из них с одной']);
				await deputy.waitForSelector(`.desk h2 >> text=Одна тройка: ${singles.length}`);
				await checkScreen(deputy, 'results');
			}
		],
		[
			'the finished first quarter is final, has no differences, and goes into a file',
			async () => {
				await choose(deputy, /^I\sчетверть/);
				assert.equal(plain(await deputy.textContent('.desk .lead')), 'Все итоговые отметки выставлены.');
				assert.equal((await deputy.locator('.desk td.d').allTextContents()).join(''), '');
				const [download] = await Promise.all([deputy.waitForEvent('download'), deputy.click('text=Скачать таблицу')]),
					read =
						'import io, sys, openpyxl; print(*list(openpyxl.load_workbook(io.BytesIO(sys.stdin.buffer.read())).active.values)[-1][:2])',
					total = execFileSync('/usr/bin/python3', ['-c', read], {
						input: readFileSync(await download.path()),
						encoding: 'utf8'
					});
				assert.equal(total.trim(), `Всего ${report('results', 'period=quarter-1').at(-1).Учеников}`);
			}
		],
		[
			'subjects and teachers unfold into classes, and a class leads to its marks, its means, its absences and a page',
			async () => {
				await choose(deputy, /^II\sчетверть/);
				for (const view of ['По предметам', 'По учителям']) {
					await deputy.click(`.tabs >> text=${view}`);
					await deputy.waitForSelector(`.tabs [aria-current] >> text=${view}`);
					await ready(deputy);
					assert.equal(await deputy.locator('tr.part:visible').count(), 0);
					await deputy.locator('.unfold').first().click();
					await checkScreen(deputy, view);
				}
				await deputy.locator('tr.part:visible a').first().click();
				await deputy.locator('.finals .estimate button').first().click();
				await deputy.waitForSelector('.card >> text=не выставлена, выходит');
				await checkScreen(deputy, 'the final marks of a class');
				await deputy.click('.tabs >> text=Средние');
				await deputy.waitForSelector('table.over');
				await deputy.click('.tabs >> text=Пропуски');
				await deputy.waitForSelector('.column .talks');
				assert.ok((await deputy.locator('main form').count()) > 0, 'the deputy may record a reason too');
				await deputy.click('.tabs >> text=Итоговые');
				await deputy.locator('.finals .estimate button').first().click();
				await deputy.locator('text=Открыть журнал').first().click();
				await deputy.waitForSelector('text=Только чтение');
			}
		],
		[
			'«Журналы» has every class and every page',
			async () => {
				await go(deputy, 'journals');
				const {pages} = (await school.ask(deputy, 'GetControl', {actor: {role: 'ROLE_DEPUTY'}})).body,
					counts = await deputy.locator('.legend-of-pages b').allTextContents();
				assert.equal(
					counts.reduce((sum, count) => sum + +count, 0),
					pages.length
				);
				assert.equal(await deputy.locator('.all-pages thead button').count(), 22);
				await checkScreen(deputy, 'journals');
				for (const place of ['class', 'page']) {
					await go(deputy, 'messages');
					await deputy.evaluate(hash => location.assign(hash), `#/${place}`);
					await deputy.waitForSelector('.all-pages');
				}
			}
		],
		[
			'a report ends with its totals, and prints with its name',
			async () => {
				await go(deputy, 'report/hours');
				await settled(deputy);
				const own = await deputy.locator('.list tbody td:nth-child(3)').allTextContents(),
					sum = own.reduce((a, text) => a + (parseInt(text, 10) || 0), 0);
				assert.ok(sum > 0);
				assert.deepEqual((await cellsOf(deputy.locator('.list tfoot tr'))).slice(0, 3), ['Всего', '', String(sum)]);
				assert.match((await paperOf(deputy)).text, new RegExp(`по 17\\.12\\.2026.*Всего ${sum} `));
			}
		],
		[
			'each sheet of a long report has the headings of the columns, and its number',
			async () => {
				await go(deputy, 'report/gaps');
				await deputy.locator('.list tbody').evaluate(body => (body.innerHTML = body.rows[0].outerHTML.repeat(100)));
				const {text} = await paperOf(deputy),
					[first] = await cellsOf(deputy.locator('.list thead tr'));
				assert.match(text, new RegExp(`Составлен 17\\.12\\.2026.*Лист 1 из \\d+ ${first} `));
			}
		]
	];
	const good = await run(tests, school.windows, async () => {
		deputy = await visit('deputy');
	});
	await school.close();
	process.exit(good ? 0 : 1);
})();
