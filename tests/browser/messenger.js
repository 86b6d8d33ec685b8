// node messenger.js OUTPUT: a parent connects a messenger. Prints «name» or «code», and reads the answer.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {open, flaws, run, needs, PHONE} = require('./lib.js');

const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
async function askFor(what) {
	console.log(what);
	return (await lines.next()).value;
}

(async () => {
	const school = await open(process.argv[2]);
	let parent;
	const says = text => parent.waitForSelector(`text=${text}`);
	const chosen = () => parent.$$eval('.when :checked', all => all.map(one => one.ariaLabel.replace(/\s/g, ' ').split(': ')[1]));
	async function look(name) {
		if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/messenger-${name}.png`, fullPage: true});
		assert.deepEqual(await flaws(parent), []);
		assert.ok(await parent.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
	}
	async function setUp() {
		parent = await school.visit('parent', PHONE);
		await school.go(parent, 'notices');
	}
	const tests = [
		['a channel without a name is not shown', () => says('школа пока не рассылает')],
		[
			'with a name, the subscription of an app is shown as it is, and can be ended',
			async () => {
				await askFor('name');
				await school.reload(parent);
				await says(/token.\w+, подтверждён/);
				assert.equal(await parent.textContent('.notices h2'), 'Мессенджер <b>района</b>');
				assert.deepEqual(await chosen(), ['Нет', 'Нет', 'Нет', 'Сразу', 'Нет']);
				await look('of-app');
				await parent.click('text=Отписаться');
				await says('Подписка отменена');
				await parent.getByLabel('Номер чата').fill('1');
				assert.doesNotMatch(await parent.textContent('.notices'), /отменена/);
			}
		],
		[
			'a parent follows the hint, and types the number of her chat and the code',
			async () => {
				needs('with a name');
				await school.reload(parent);
				assert.equal(await parent.getAttribute('.how a', 'href'), 'https://messenger.example/school_bot?start=journal-of-the-district');
				await says(/С\s21:00\sдо\s7:30\sуведомления/);
				// She first types the number of somebody else's chat, and gets no code.
				await parent.getByLabel('Номер чата').fill('100500');
				await parent.click('text=Подписаться');
				await says(/пришёл\sв\sчат\s100500/);
				await parent.getByLabel('Номер чата').fill(' -100500 ');
				await parent.click('text=Подписаться');
				await says(/пришёл\sв\sчат\s-100500/);
				await look('code');
				await parent.fill('[autocomplete=one-time-code]', await askFor('code'));
				await parent.click('text=Подписаться');
				await says('Подписка записана');
				await school.reload(parent);
				await says('-100500, подтверждён');
				assert.deepEqual(await chosen(), ['Сразу', 'Сразу', 'Сразу', 'В сводке', 'В сводке']);
				await look('confirmed');
			}
		]
	];
	await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
})();
