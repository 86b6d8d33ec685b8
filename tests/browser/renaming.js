// node renaming.js OUTPUT: the head changes the school's name and time zone. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {alter, open, flaws, run, settled, PHONE} = require('./lib.js');
const {find} = require('./office_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go} = school;
	let head;
	const setUp = async () => (head = await visit('head'));
	const row = title => `.steps li:has(b:text("${title}"))`;
	const textOf = async selector => (await head.textContent(selector)).replace(/[\s\u2060]+/g, ' ');
	const openStep = title => head.click(`${row(title)} .done button`);
	const type = (title, label, text) => head.fill(`${row(title)} label:has-text("${label}") input`, text);
	const send = title => school.sends(head, () => head.click(`${row(title)} button.go`));
	const correct = name => head.click(`div.choice:has-text("${name}") >> text=Исправить`);
	async function isAsked(title, text) {
		await head.click(`${row(title)} button.go`);
		await head.waitForSelector(`${row(title)} [role=alert]:has-text("${text}")`);
	}
	const isPast = day => day.split('.').reverse().join('') < '20261116';
	async function rename(name, day, corrected) {
		await openStep('Название');
		if (corrected) await correct(corrected);
		await type('Название', 'Новое', name);
		await type('Название', 'какого', day);
		if (isPast(day)) await isAsked('Название', 'уже прошёл');
		await send('Название');
	}
	async function move(minutes, day) {
		await openStep('пояс');
		await head.selectOption(`${row('пояс')} select`, `${minutes}`);
		await type('пояс', 'какого', day);
		return (await send('пояс')).map(({utcOffsetSet}) => [new Date(+utcOffsetSet.fromMs).toISOString(), utcOffsetSet.minutes]);
	}
	const tests = {
		async 'the head renames the school, corrects a slip, and plans another name'() {
			await go(head, 'start');
			const first = await textOf('h1');
			await rename('Лецей № 7', '10.11.2026');
			await rename('Гимназия № 7', '01.02.2027');
			await rename('Лицей  № 7', '10.11.2026', 'Лецей');
			await rename('Гимназия № 7', '01.09.2027', 'Гимназия');
			await rename('Ошибка', '12.01.2026');
			await openStep('Название');
			await isAsked('Название', 'уже так называется');
			await correct('Ошибка');
			await type('Название', 'какого', '01.12.2026');
			await isAsked('Название', '12.01.2026 уже прошёл');
			await head.click('text=Убрать это название');
			await school.sends(head, () => head.click('text=Убрать это название'));
			assert.equal(await textOf('h1'), 'Лицей № 7');
			assert.match(await textOf(row('Название')), /Лицей № 7; с 01.09.2027 – Гимназия № 7/);
			for (const [day, name] of Object.entries({20261109: first, 20261110: 'Лицей № 7'})) {
				await go(head, `report/movements/20260901/${day}`);
				await settled(head);
				assert.equal((await textOf('p.printed')).slice(0, name.length), name);
			}
		},
		async 'the form of results and a file of marks have the name of their last day'() {
			await go(head, 'start');
			await rename('Прогимназия', '01.09.2026');
			await rename('Академия', '12.11.2026');
			await rename('Колледж', '17.11.2026');
			await go(head, 'results');
			const periods = await head.locator('main select option').evaluateAll(all => all.map(option => option.value)),
				names = new Set();
			for (const period of periods) {
				await go(head, `results/${period}`);
				names.add(await textOf('article.form p'));
			}
			assert.deepEqual([...names].sort(), ['Академия', 'Прогимназия']);
			for (const [leftDay, name] of Object.entries({0: 'Академия', 20261109: 'Прогимназия'})) {
				const stop = await alter(head, 'GetReportCard', card => ({...card, leftDay: +leftDay}));
				await find(head, 'Дадаев');
				const [saved] = await Promise.all([head.waitForEvent('download'), head.click('text=Файл отметок')]);
				await stop();
				assert.ok(readFileSync(await saved.path(), 'utf8').includes(name), name);
			}
		},
		async 'a mistyped year is refused, and the name of another school gets a remark'() {
			await head.route('**/api/schools', route => route.fulfill({json: {schools: [{name: 'Школа № 13', path: '/s/13/'}]}}));
			await go(head, 'start');
			// The form opens as in a portal of all schools.
			await head.locator(`${row('Название')} .done button`).evaluate(button => {
				history.replaceState(null, '', '/s/77/#/start');
				button.click();
				history.replaceState(null, '', '/#/start');
			});
			await openStep('пояс');
			await type('Название', 'Новое', 'Школа  № 13');
			await head.waitForSelector('[role=status]:has-text("другая школа")');
			await head.selectOption(`${row('пояс')} select`, '300');
			for (const [title, day] of [
				['Название', '01.09.2072'],
				['Название', '01.09.1927'],
				['пояс', '01.09.2072']
			]) {
				await type(title, 'какого', day);
				if (isPast(day)) await isAsked(title, 'уже прошёл');
				await isAsked(title, 'проверьте год');
			}
			assert.ok(school.windows.errors.splice(0).every(text => /status of 400.*Append/.test(text)));
		},
		async 'a zone waits for its day, and an earlier one overrides it'() {
			await go(head, 'start');
			assert.deepEqual(await move(300, '20.11.2026'), [['2026-11-19T21:00:00.000Z', 300]]);
			assert.match(await textOf(row('пояс')), /Москва; с 20.11.2026 – UTC\+5:00, Екатеринбург/);
			assert.deepEqual(await move(120, '18.11.2026'), [
				['2026-11-17T22:00:00.000Z', 120],
				['2026-11-19T21:00:00.000Z', 120]
			]);
			assert.doesNotMatch(await textOf(row('пояс')), /Екатеринбург/);
			const slip = await move(720, '16.11.2026');
			assert.equal(slip.length, 3);
			assert.match(await textOf(row('пояс')), /через минуту.*Камчатка/);
			// The browser's estimate of the server's clock may step back. The right zone then also begins a moment earlier.
			const right = await move(240, '16.11.2026');
			assert.equal(new Map(right).get(slip[0][0]), 240);
			assert.ok(Date.parse(slip[0][0]) - Date.parse(right[0][0]) <= 60000);
		},
		async 'a zone of the past is refused in the form, which fits a phone'() {
			await go(head, 'start');
			await openStep('Название');
			await openStep('пояс');
			await type('пояс', 'какого', '13.11.2026');
			await head.click(`${row('пояс')} button.go`);
			await head.waitForSelector('[role=alert]:has-text("прошедших")');
			if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/renaming.png`, fullPage: true});
			await head.setViewportSize(PHONE.viewport);
			assert.deepEqual(await flaws(head), []);
		},
		async 'below level 12 both steps say for what they wait'() {
			const stop = await alter(head, 'GetAccess', access => ({...access, level: 11}));
			await school.reload(head);
			await go(head, 'start');
			for (const title of ['Название', 'пояс']) {
				await openStep(title);
				assert.match(await textOf(row(title)), /когда администратор закончит обновление/);
				assert.equal(await head.locator(`${row(title)} form`).count(), 0);
			}
			await stop();
		},
		async 'a deputy is offered neither'() {
			const deputy = await visit('deputy');
			await go(deputy, 'start');
			assert.doesNotMatch(await deputy.textContent('.steps'), /Название школы|Часовой/);
		}
	};
	const good = await run(Object.entries(tests), school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
