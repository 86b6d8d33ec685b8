// node renaming.js OUTPUT: the head changes the school's name and time zone. It is Monday, 16 November 2026.
const assert = require('node:assert/strict');
const {open, flaws, run, settled, PHONE} = require('./lib.js');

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
	async function rename(name, day) {
		await openStep('Название');
		await type('Название', 'Новое', name);
		await type('Название', 'какого', day);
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
			await rename('Лицей  № 7', '10.11.2026');
			await rename('Гимназия № 7', '01.09.2027');
			assert.equal(await textOf('h1'), 'Лицей № 7');
			assert.match(await textOf(row('Название')), /Лицей № 7; с 01.09.2027 – Гимназия № 7/);
			for (const [day, name] of Object.entries({20261109: first, 20261110: 'Лицей № 7'})) {
				await go(head, `report/movements/20260901/${day}`);
				await settled(head);
				assert.equal((await textOf('p.printed')).slice(0, name.length), name);
			}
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
			assert.equal((await move(240, '16.11.2026')).length, 3);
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
