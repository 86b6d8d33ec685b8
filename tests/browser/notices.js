// node notices.js OUTPUT ADDRESS: a parent subscribes to e-mails. Prints «code» and reads the code that has arrived.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {open, flaws, run, needs, PHONE} = require('./lib.js');

const [, , output, address] = process.argv;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

(async () => {
	const school = await open(output);
	const {visit, go} = school;
	const says = text => parent.waitForSelector(`text=${text}`);
	let parent;
	async function setUp() {
		parent = await visit('parent', PHONE);
		await go(parent, 'notices');
	}
	const tests = [
		[
			'a parent types an address, and the code that came there',
			async () => {
				await parent.fill('input[type=email]', address);
				await parent.uncheck('text=домашние задания');
				await parent.click('text=Подписаться');
				await parent.waitForSelector(`text=Код, который пришёл на`);
				if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/code.png`});
				await parent.fill('[autocomplete=one-time-code]', '000000');
				await parent.click('text=Подписаться');
				await says('Код не подошёл');
				console.log('code');
				await parent.fill('[autocomplete=one-time-code]', (await lines.next()).value);
				await parent.click('text=Подписаться');
				await says('Подписка записана');
			},
			'requests fail'
		],
		[
			'the subscription is there the next time, and its topics change without a code',
			async () => {
				needs('a parent types an address');
				await school.reload(parent);
				assert.equal(await parent.inputValue('input[type=email]'), address);
				assert.equal(await parent.isChecked('text=домашние задания'), false);
				await parent.check('text=домашние задания');
				await parent.click('text=Сохранить');
				await says('Подписка записана');
				if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/notices.png`});
			}
		],
		['everybody can use the screen', async () => assert.deepEqual(await flaws(parent), [])]
	];
	await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
})();
