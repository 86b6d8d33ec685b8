// Tests that fail on purpose, for test_runner.sh: each leaves disorder behind, and the next one must not find it.
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {createServer} = require('node:http');
const {needs, run} = require('./runner.js');
const {hold, launch, settled} = require('./windows.js');

(async () => {
	const server = createServer((request, answer) => answer.setHeader('Content-Type', 'text/html').end('<dialog></dialog>'));
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const windows = await launch();
	let p, before, other;
	async function setUp() {
		p = await windows.open();
		await p.goto(`http://127.0.0.1:${server.address().port}/`);
	}
	const ask = () => p.evaluate(async () => (await fetch('/')).status);
	async function disturb() {
		before = p;
		other = await windows.open();
		await p.route('**/*', route => route.abort());
		await p.context().route('**/*', route => route.abort());
		await p.context().setOffline(true);
	}
	async function isInOrder() {
		assert.ok(other.isClosed());
		assert.equal(await ask(), 200);
		assert.deepEqual(await p.evaluate(() => [document.querySelector('dialog').open, localStorage.length]), [false, 0]);
	}
	const tests = [
		[
			'fails in disorder',
			async () => {
				await disturb();
				await p.evaluate(() => {
					localStorage.left = 'yes';
					document.querySelector('dialog').showModal();
					console.error('left behind');
				});
				assert.fail('on purpose');
			}
		],
		['finds order after a failure', isInOrder],
		['builds on the failure', async () => needs('fails in disorder')],
		['passes in disorder', disturb],
		[
			'finds order in the same window',
			async () => {
				needs('passes in disorder');
				assert.equal(p, before);
				await isInOrder();
			}
		],
		['fails by an error in the page', () => p.evaluate(() => console.error('on purpose'))],
		[
			'fails in the handler of a route',
			async () => {
				await p.route('**/*', route => route.continue().then(() => assert.fail('on purpose')));
				await ask();
			}
		],
		[
			'gets a request that came before it asked, and waits until the answer is drawn',
			async () => {
				const held = await hold(p, '**/late');
				await p.evaluate(() => {
					fetch('/late')
						.then(answer => answer.json())
						.then(title => Object.assign(document, {title}));
				});
				const title = settled(p).then(() => p.title());
				await ask();
				await (await held.next()).fulfill({json: 'answered'});
				assert.equal(await title, 'answered');
			}
		]
	];
	const good = await run(tests, windows, setUp);
	await windows.close();
	process.exit(good ? 0 : 1);
})();
