// node tabs.js OUTPUT: the tabs of one browser follow its session. The school is in test_evening.py.
const assert = require('node:assert/strict');
const {hold, open, run, settled, PASSWORD} = require('./lib.js');
const {count, installHelpers, says, until} = require('./network.js');

const LESSON = 'page/514/20261118/2';
const NAMES = /Мусаев|Соколов/;

(async () => {
	const school = await open(process.argv[2]);
	/** Two tabs of the teacher. The second shows her journal. @param {() => void} [prepare] runs in the second before the app */
	async function twoTabs(prepare = () => {}) {
		const first = await school.visit('lapina'),
			second = await school.page(first.context());
		await second.addInitScript(prepare);
		await school.go(second, LESSON);
		await settled(second);
		assert.match(await second.innerText('body'), NAMES);
		return [first, second];
	}
	async function signOut(p) {
		await p.click('.me summary');
		await p.click('.menu >> text=Выйти');
		await p.waitForSelector('#n');
	}
	async function isCleared(p) {
		await p.waitForSelector('#n');
		assert.doesNotMatch(await p.innerText('body'), NAMES);
	}

	const tests = [
		[
			'a sign-out clears the other tab, also a hidden one without a network',
			async () => {
				const [first, second] = await twoTabs(() => Object.defineProperty(document, 'hidden', {value: true}));
				await first.context().setOffline(true);
				await signOut(first);
				await isCleared(second);
			},
			'requests fail'
		],
		[
			'«Выйти» clears its own tab before the portal has answered',
			async () => {
				const [, p] = await twoTabs(),
					leaving = await hold(p, /\/session$/);
				await p.click('.me summary');
				await p.click('.menu >> text=Выйти');
				await leaving.next();
				assert.match(await p.innerText('main'), /^Выходим/);
				assert.equal(await p.isVisible('.bar'), false);
				await leaving.end();
				await isCleared(p);
			},
			'requests fail'
		],
		[
			'a tab that has missed the sign-out is cleared when it is shown again',
			async () => {
				const [first, second] = await twoTabs(() => addEventListener('storage', e => e.stopImmediatePropagation()));
				await signOut(first);
				await second.evaluate(() => document.dispatchEvent(new Event('visibilitychange', {bubbles: true})));
				await isCleared(second);
			},
			'requests fail'
		],
		[
			'the sign-in of another person clears it. She keeps her stored pages, and the teacher her mark in pencil',
			async () => {
				const [first, second] = await twoTabs();
				await school.cell(second, 'Мусаев Умар').click();
				await second.keyboard.press('4');
				await first.evaluate(installHelpers);
				await first.evaluate(() => location.assign('#/signin'));
				await first.check('.own input');
				await school.signIn(first, 'mother');
				await isCleared(second);
				await until(first, async () => (await window.lib('ahead')).fetched.person !== '');
				assert.ok((await count(first, 'pages')) > 1);

				await school.signIn(second, 'lapina', {adopts: false});
				await isCleared(first);
				await second.click('dialog .foreign > button');
				await says(second, /^Всё записано$/);
				await school.cell(second, 'Мусаев Умар').locator('text=4').waitFor();
			},
			'requests fail'
		],
		[
			'a reload at the form asks for no password that the portal has just accepted',
			async () => {
				const p = await school.visit('lapina');
				await signOut(p);
				await p.reload();
				await p.fill('#n', 'lapina');
				await p.fill('#s', PASSWORD);
				const signingIn = await hold(p, /session\?start$/);
				await p.click('button[type=submit]');
				// The browser gets the cookie, and the page no answer.
				await (await signingIn.next()).fetch();
				await signingIn.end();
				await p.reload();
				await p.waitForSelector('.myweek');
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
