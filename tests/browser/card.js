// node card.js PLAN: the printed card, as head and teacher meet it. test_card.py starts the school.
const assert = require('node:assert/strict');
const {checkScreen} = require('./lib.js');
const {needs, run} = require('./runner.js');
const {plan, have, ready, recordMark, signIn} = require('./switchboard.js');
const {launch} = require('./windows.js');

const ROUGH = 'requests fail';
const TEACHER = '7';
const state = (p, text) => p.waitForFunction(t => document.querySelector('.state')?.textContent.replace(/\s/g, ' ').includes(t), text);
const fields = p => p.locator('.signin input').count();

// Reads the sheets as a person does: the code beside its number.
const readSheets = p =>
	p.$$eval('.card', sheets =>
		sheets.map(sheet => {
			const [codes, reserve] = [...sheet.querySelectorAll('table')].map(table =>
				Object.fromEntries([...table.querySelectorAll('th')].map(th => [th.textContent, th.nextSibling.textContent]))
			);
			return {isOfHead: sheet.textContent.includes('Исаева'), codes, reserve};
		})
	);
async function typeCode(p, card) {
	const label = await p.innerText('label[for=c]');
	await p.fill('#c', card[/Запасной/.test(label) ? 'reserve' : 'codes'][/\d+/.exec(label)[0]]);
	await p.press('#c', 'Enter');
}
async function typePassword(p, password = plan.password) {
	await p.fill('#n', 'teacher');
	await p.fill('#s', password);
	await p.press('#s', 'Enter');
}
async function signOut(p) {
	await p.click('.me summary');
	await p.click('.menu >> text=Выйти');
	await p.waitForSelector('#n');
}

(async () => {
	const windows = await launch();
	let head, teacher, ofHead, ofTeacher;
	async function print() {
		await head.waitForSelector('text=Всё напечаталось');
		const sheets = await readSheets(head),
			pages = (await head.pdf({preferCSSPageSize: true})).toString('latin1').match(/\/Type \/Page\b/g);
		assert.equal(pages.length, sheets.length, 'each card is one sheet');
		assert.equal(await head.isVisible('.card'), false, 'and is not on the screen');
		await head.click('text=Всё напечаталось');
		await head.waitForSelector('h3:has-text("карточкой")');
		ofHead = sheets.find(sheet => sheet.isOfHead) || ofHead;
		ofTeacher = sheets.find(sheet => !sheet.isOfHead);
	}
	const tests = [
		[
			'the tick stays for the owner of a device, and for nobody else',
			async () => {
				const p = await windows.open();
				await p.goto(plan.address);
				await p.check('.own input');
				await typePassword(p);
				await ready(p);
				await p.goto(`${plan.address}#/signin`);
				assert.equal(await p.isChecked('.own input'), true);
				await p.fill('#n', 'head');
				assert.equal(await p.isChecked('.own input'), false);
			}
		],
		[
			'the head prints the cards, and switches the protection on',
			async () => {
				await head.click('text=Защитить вход карточками');
				await head.click('text=Включить защиту');
				await head.waitForSelector('text=Сначала напечатайте карточку себе');
				await head.click('text=Отметить всех без карточки');
				await head.check(`input[value="${TEACHER}"]`);
				await checkScreen(head, 'the cards');
				await head.click('text=Напечатать карточки');
				await print();
				await head.click('text=Включить защиту');
				await typeCode(head, ofHead);
				await head.waitForSelector('text=Защита включена');
			}
		],
		[
			'a mark of an open session waits, and the card adds one field to her sign-in',
			async () => {
				needs('the head prints');
				const recording = recordMark(teacher, 1);
				await state(teacher, 'Войдите снова');
				await teacher.click('.state');
				await teacher.waitForSelector('.signin >> text=/включил защиту входа/');
				const before = await fields(teacher);
				await teacher.check('.own input');
				await typePassword(teacher);
				await teacher.fill('#c', '1234 5678');
				assert.equal(await fields(teacher), before + 1);
				assert.match(await teacher.innerText('.signin > :last-child'), /^Нет карточки\?.*директор/, 'a secretary cannot help her');
				await teacher.press('#c', 'Enter');
				await teacher.waitForSelector('text=Код не подошёл');
				await checkScreen(teacher, 'the code');
				await typeCode(teacher, ofTeacher);
				await ready(teacher);
				await state(teacher, 'Всё записано');
				recording.catch(() => {});

				await signOut(teacher);
				await typePassword(teacher);
				await teacher.waitForSelector('header.bar nav a');
			},
			ROUGH
		],
		[
			'the head replaces a lost card, and it goes with a one-time code too',
			async () => {
				needs('the head prints');
				await head.check(`input[value="${TEACHER}"]`);
				await head.click('text=Напечатать карточки');
				await typeCode(head, ofHead);
				await print();
				await teacher.reload();
				await teacher.waitForSelector('#n');
				await typePassword(teacher, await have('code'));
				await typeCode(teacher, ofTeacher);
				for (const id of ['#a', '#s']) await teacher.fill(id, plan.password);
				await teacher.press('#s', 'Enter');
				await teacher.waitForSelector('header.bar nav a');
			},
			ROUGH
		],
		[
			'with two nodes dead she signs in and queues a mark; a foreign queue is shown before it is sent',
			async () => {
				needs('the head replaces');
				await have('kill');
				const p = await windows.open();
				await p.goto(plan.address);
				await typePassword(p);
				await p.waitForSelector('text=Запасной код');
				await typeCode(p, ofTeacher);
				await ready(p);
				recordMark(p, 2).catch(() => {});
				await state(p, 'Ждёт 1 запись');
				await have('start');
				await state(p, 'Войдите снова');
				await p.click('.state');
				await typePassword(p);
				await typeCode(p, ofTeacher);
				await ready(p);
				await state(p, 'Проверьте записи прошлого входа');
				await p.click('text=Это моё, отправить');
				await state(p, 'Всё записано');
			},
			ROUGH
		]
	];
	const isGood = await run(tests, windows, async () => {
		[head, teacher] = await Promise.all([windows.open(), windows.open()]);
		await Promise.all([signIn(head, 'head'), signIn(teacher, 'teacher')]);
	});
	await windows.close();
	process.exit(isGood ? 0 : 1);
})();
