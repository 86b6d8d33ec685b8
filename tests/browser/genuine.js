// node genuine.js OUTPUT PUPIL: «Подлинность» and «Проверить распечатку». Prints «do STEP», and reads a line with its result.
const assert = require('node:assert/strict');
const {execFileSync, spawnSync} = require('node:child_process');
const {dirname} = require('node:path');
const {createInterface} = require('node:readline');
const {checkScreen, elapse, needs, open, run, settled} = require('./lib.js');

const [, , output, pupil] = process.argv;
const folder = dirname(output);
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
async function step(what) {
	console.log(`do ${what}`);
	return (await lines.next()).value;
}
const textOf = async (p, selector) =>
	(await p.locator(selector).first().innerText()).replace(/\s+/g, ' ').replace(/\u2060/g, '');
const shows = (p, selector, text) =>
	p.waitForFunction(
		([where, what]) => document.querySelector(where)?.innerText.replace(/\s+/g, ' ').includes(what),
		[selector, text]
	);
const memory = p => p.evaluate(() => JSON.parse(localStorage.checkpoints ?? 'null'));
// Prints the paper, and reads its QR code from the top right corner at each resolution. zbarimg averages the brightness over a share
// of the picture, so in the sheet's whole width it misses about one good code in a hundred at 150 dpi.
async function scan(paper, dpis) {
	const input = await paper.pdf({preferCSSPageSize: true}),
		text = await paper.locator('desc').textContent();
	for (const dpi of dpis) {
		execFileSync('pdftoppm', ['-r', dpi, '-x', Math.round(6.26 * dpi), '-H', 2 * dpi, '-gray', '-singlefile', '-png', '-', `${folder}/scan`], {input});
		const read = spawnSync('zbarimg', ['-q', '--raw', '--nodbus', '-1', `${folder}/scan.png`], {encoding: 'utf8'});
		assert.equal(read.stdout, text, `${paper.url()} at ${dpi} dpi: zbarimg ends with ${read.signal ?? read.status} ${read.stderr}`);
	}
	return text;
}
// A witness's signatures have the time in seconds, and only a later one replaces the one before.
async function look(...options) {
	await new Promise(done => {
		setTimeout(done, 1001 - (Date.now() % 1000));
	});
	return +(await step(['look', ...options].join(' ')));
}

(async () => {
	const school = await open(output);
	let head, parent, entry, day, printed;
	async function setUp() {
		head = await school.visit('head');
		parent = await school.visit('parent');
	}
	async function check(p, text) {
		await school.go(p, 'check');
		await p.fill('textarea', text);
		await p.click('button.go');
		return textOf(p, '.verdict h2');
	}
	// Lets the browser make its own check, as it does some seconds after the first screen.
	async function checksItself(p) {
		await school.reload(p);
		await Promise.all([p.waitForResponse('**/api/genuine/proof'), elapse(p, 5000)]);
		await p.evaluate(() => navigator.locks.request('checkpoints', () => {}));
	}
	const tests = [
		[
			'without a recorded witness the screen is amber, also while one signs',
			async () => {
				[entry, day] = (await step('mark 3')).split(' ');
				await step('mark 4');
				await look();
				await school.go(head, 'genuine');
				assert.equal(await textOf(head, '.verdict.wait h2'), 'Подлинность никто не подтверждает');
				assert.match(await textOf(head, '.witnesses'), /не записал: college\.example\. Они не в счёт/);
				await checkScreen(head, 'no witness');
			}
		],
		[
			'the head pastes a letter with the key, and the witness confirms',
			async () => {
				needs('without a recorded');
				const key = await step('key');
				await school.go(head, 'genuine');
				await head.click('text=Записать свидетеля');
				await head.fill('dialog input', 'Колледж <b>№ 1</b>');
				await head.fill('dialog textarea', key.slice(0, -2));
				await head.click('dialog .go');
				await shows(head, 'dialog [role=alert]', 'не целиком');
				await checkScreen(head, 'a new witness');
				await head.fill('dialog textarea', `Добрый день!\n> Ключ: ${key.slice(0, 50)}\n> ${key.slice(50)}.\nАнна`);
				await head.click('dialog .go');
				await head.waitForSelector('dialog', {state: 'detached'});
				assert.match(await textOf(head, '.verdict:not(.wait) h2'), /^✓ Отпечатки записей не менялись\. Это подтверждено на /);
				assert.match(await textOf(head, '.verdict'), /Свидетель «Колледж <b>№ 1<\/b>».*ждут сверки: 1 запись/);
				assert.match(await textOf(head, '.meaning'), /может изменить программы: показывать ложные страницы/);
				await checkScreen(head, 'confirmed');
			}
		],
		[
			"a day's silence is amber",
			async () => {
				needs('the head pastes');
				await head.route('**/api/genuine', async route => {
					const report = await (await route.fetch()).json();
					report.witnesses[0].confirmedAt = report.witnesses[0].signedAt -= 2 * 86400;
					await route.fulfill({json: {...report, word: 'silent'}});
				});
				await school.go(head, 'genuine');
				assert.match(await textOf(head, '.verdict.wait'), /^Подтверждено только на .*Больше суток нет нового подтверждения/);
				assert.match(await textOf(head, '.witnesses li'), /Молчит больше суток/);
				await checkScreen(head, 'silence');
			}
		],
		[
			'zbarimg reads the true QR code of a forged diary, and the parent who checks it notices the false marks',
			async () => {
				needs('without a recorded');
				const paper = await school.page(parent.context());
				await paper.goto(`${school.address}paper/diary/${pupil}/${day}/ROLE_GUARDIAN`);
				await paper.locator('td.got:not(:empty)').evaluateAll(cells => cells.forEach(cell => (cell.textContent = '5')));
				printed = await scan(paper, [300]);
				assert.ok(+printed.split('\n')[2] > +entry);
				assert.equal(await check(parent, printed), 'Сравните отметки с бумагой');
				assert.match(await textOf(parent, '.named'), /Дневник, Алиева Марьям.*Ничего не менялось/);
				assert.deepEqual(await paper.locator('td.got:not(:empty)').allTextContents(), ['5', '5']);
				assert.deepEqual(await parent.locator('.redrawn td.got:not(:empty)').allTextContents(), ['3', '4']);
				assert.doesNotMatch(await textOf(parent, 'main'), /✓/);
				await checkScreen(parent, 'a printout');
				assert.equal(await check(parent, printed.replace(/.*\n/, '')), 'Отметки не проверены');
				assert.equal(await check(parent, printed.replace(`diary.${pupil}.`, 'diary.10.')), 'Этот документ вам не показать');
				assert.equal(await check(parent, 'что-то другое'), 'Отпечатка здесь нет');
			}
		],
		[
			'the codes of a diary, a page and a sheet are read at 150 to 400 dpi',
			async () => {
				needs('without a recorded');
				const paper = await school.page(head.context());
				for (const path of [`diary/${pupil}/${day}`, 'page/3/30', 'sheet/21/30']) {
					await paper.goto(`${school.address}paper/${path}/ROLE_HEAD`);
					await scan(paper, [150, 200, 300, 400]);
				}
				await paper.close();
			}
		],
		[
			'a browser that reads QR codes takes a picture',
			async () => {
				needs('zbarimg');
				await parent.evaluate(rawValue => {
					window.BarcodeDetector = class {
						static getSupportedFormats = async () => ['qr_code'];
						detect = async picture => (picture.width > 0 ? [{rawValue}] : []);
					};
				}, printed);
				await school.go(parent, 'check');
				await parent.setInputFiles('input[type=file]', output);
				await shows(parent, 'main [role=alert]', 'На снимке не видно');
				await parent.setInputFiles('input[type=file]', `${folder}/scan.png`);
				await shows(parent, '.verdict', 'Сравните отметки с бумагой');
			}
		],
		[
			'the link of a QR code leads through the sign-in to the paper, and the parent notices a later correction',
			async () => {
				needs('zbarimg');
				await step('correct 2');
				const phone = await school.windows.open();
				await phone.goto(printed.split('\n')[0]);
				await school.signIn(phone, 'parent');
				await shows(phone, '.verdict.wait', 'Исправлено или убрано отметок: 1');
				assert.deepEqual(await phone.locator('details td.got:not(:empty)').allTextContents(), ['3', '2']);
				await checkScreen(phone, 'an outdated printout');
				await phone.context().close();
			}
		],
		[
			'the head records an audit, and an old one is amber',
			async () => {
				await school.go(head, 'genuine');
				assert.match(await textOf(head, '.checks'), /Серверы журнала.*сегодня.*Внешний аудитор.*не проверялось/);
				await head.click('text=Записать проверку аудитора');
				await head.fill('dialog input >> nth=0', 'Институт');
				await head.fill('dialog .dayfield', '01.09.2021');
				await head.selectOption('dialog select', 'yes');
				await head.click('dialog button.go');
				await shows(head, '.checks li:last-child b.warn', '01.09.2021');
				assert.match(await textOf(head, '.checks li:last-child'), /«Институт».*получите у него самого.*расхождений нет/);
				await checkScreen(head, 'an old audit');
				await head.route('**/api/genuine', async route => {
					const report = await (await route.fetch()).json();
					await route.fulfill({json: {...report, audits: [{...report.audits[0], agreed: false}]}});
				});
				await school.go(head, 'check');
				await school.go(head, 'genuine');
				assert.equal(await textOf(head, '.verdict.alarm h2'), 'Внешний аудитор нашёл расхождения');
			}
		],
		[
			"the head saves the year's archive, and sees how far it is",
			async () => {
				await school.go(head, 'genuine');
				let making;
				await head.route('**/api/archive', route => {
					if (route.request().method() === 'GET') return route.fulfill({json: {percent: 40}});
					making = route;
					return undefined;
				});
				await head.click('text=Скачать архив');
				await head.waitForSelector('progress[value="40"]');
				const [download] = await Promise.all([head.waitForEvent('download'), making.continue()]);
				assert.match(download.suggestedFilename(), /^archive-77.*\.zip$/);
				await shows(head, '.archive', 'Готово');
				assert.match(await textOf(head, '.archive code'), /^[0-9a-f]{64}$/);
			}
		],
		[
			'a browser checks after its first screen, and keeps one checkpoint a week beside the newest',
			async () => {
				await school.reload(parent);
				const loaded = () =>
					parent.evaluate(() =>
						performance
							.getEntriesByType('resource')
							.map(file => file.name)
							.join()
					);
				assert.doesNotMatch(await loaded(), /checkpoints\.js/);
				await checksItself(parent);
				// The first checkpoint is from two weeks ago, and the next ones have a time in the middle of another week.
				const [first] = (await memory(parent)).kept;
				await parent.evaluate(one => {
					const kept = [0, 604800, 604801].map(at => ({...one, at}));
					localStorage.checkpoints = JSON.stringify({kept, alarms: []});
				}, first);
				await step('mark 4');
				await checksItself(parent);
				const {kept, alarms} = await memory(parent);
				assert.deepEqual([kept.slice(0, 2).map(one => one.at), kept.length, alarms], [[0, 604800], 3, []]);
				assert.notEqual(kept[2].note, first.note);
			}
		],
		[
			'a changed mark raises the alarm on every screen of the head, and is named in words',
			async () => {
				needs('the head pastes');
				needs('zbarimg');
				needs('a browser checks');
				await look();
				await step('forge');
				assert.equal(await look(), 2);
				// The portal connects again within seconds.
				for (let i = 0; (await school.ask(head, 'GetAccess', {})).status !== 200; i++) {
					assert.ok(i < 180, 'waited in vain for the portal to reach the node');
					await head.waitForTimeout(500);
				}
				await school.go(head, 'genuine');
				assert.equal(await textOf(head, '.verdict.alarm h2'), 'Тревога: старая запись журнала изменена');
				const facts = await textOf(head, '.facts');
				assert.match(facts, new RegExp(`Запись № ${entry}\\. Сейчас в ней: тема урока, отметки.*автор – Соколов Иван`));
				assert.match(facts, /Алиева Марьям, 5А, Математика, \d+ \S+: 5 Открыть/);
				assert.match(facts, /сверка на сервере школы; свидетель «Колледж/);
				await checkScreen(head, 'alarm');
				const other = await school.visit('head');
				await school.go(other, 'account');
				await shows(other, '.alarm-line', 'Тревога: журнал изменён');
				await checkScreen(other, 'the alarm over another screen');
				assert.equal(await check(parent, printed), 'Журнал не совпадает с распечаткой');
			},
			'requests fail'
		],
		[
			"a parent's browser sees the change by itself, until the parent ends its alarm",
			async () => {
				needs('a changed mark');
				await checksItself(parent);
				await shows(parent, '.alarm-line', 'Этот браузер помнит журнал другим: журнал изменён');
				await checksItself(parent);
				await checkScreen(parent, "a browser's alarm");
				await parent.click('text=Понятно');
				await parent.waitForSelector('.alarm-line', {state: 'hidden'});
				await checksItself(parent);
				assert.ok(await parent.isHidden('.alarm-line'));
			}
		],
		[
			'the head ends the alarm of the portal, only the witness its own, and the case stays',
			async () => {
				needs('a changed mark');
				await school.go(head, 'genuine');
				await head.click('text=Записать итог');
				await head.fill('dialog textarea', 'Отметку вернули по распечатке');
				await head.click('text=Снять тревогу');
				await head.waitForSelector('dialog', {state: 'detached'});
				assert.match(await textOf(head, '.order'), /попросите свидетеля снять его тревогу/);
				assert.ok(await head.isVisible('.alarm-line'));
				await look('--accept');
				await school.go(head, 'genuine');
				assert.match(await textOf(head, '.verdict h2'), /^✓ Новых расхождений нет/);
				assert.match(await textOf(head, '.past'), /Отметку вернули по распечатке.*запись изменена/);
				await settled(head);
				await head.waitForSelector('.alarm-line', {state: 'hidden'});
			}
		],
		[
			'a witness that has ended stays on the screen, and confirms nothing',
			async () => {
				needs('the head ends');
				await school.go(head, 'genuine');
				await head.click('.witnesses li button');
				await head.click('dialog .go');
				await head.waitForSelector('dialog', {state: 'detached'});
				assert.match(await textOf(head, '.verdict.wait'), /никто не подтверждает.*Список свидетелей меняли/);
				assert.match(await textOf(head, '.witnesses li'), /^Колледж.*Больше не следит/);
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
	process.exitCode = isGood ? 0 : 1;
})();
