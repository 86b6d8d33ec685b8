// node restore.js OUTPUT PUPIL DAY: a parent's diary across a restore. Prints «do STEP», and reads a line when that is done.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {open, run} = require('./lib.js');

const [, , output, pupil, day] = process.argv;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
async function step(what) {
	console.log(`do ${what}`);
	await lines.next();
}

(async () => {
	const school = await open(output);
	let parent;
	const shows = marks =>
		parent.waitForFunction(
			wanted => [...document.querySelectorAll('main .got b')].map(el => el.textContent.replace(/\D/g, '')).join('') === wanted,
			marks
		);
	async function setUp() {
		parent = await school.visit('parent');
		await school.go(parent, `week/${pupil}/${day}`);
	}
	const tests = [
		[
			'an entry that may be recorded is sent again, whatever error follows',
			async () => {
				const faults = [route => route.abort(), route => route.fulfill({status: 403, json: {code: 7, ru: 'Нельзя.'}})];
				await parent.route('**/Append', route => (faults.length ? faults.shift()(route) : route.continue()));
				const state = await parent.evaluate(async id => {
					const {name} = performance.getEntriesByType('resource').find(file => file.name.endsWith('/store.js')),
						{append} = await import(name),
						entry = append({role: 'ROLE_GUARDIAN', what: 'Дневник', events: [{printoutRequested: {pupil: id}}]});
					return (await entry.done).state;
				}, pupil);
				assert.deepEqual([state, faults.length], ['recorded', 0]);
			},
			'requests fail'
		],
		[
			'an open diary drops what a restore has lost, says so, and shows what comes under the same indexes',
			async () => {
				await step('mark 5');
				await step('save');
				for (let i = 0; i < 6; i++) await step('mark 2');
				await shows('5222222');
				await step('restore');
				await shows('5');
				await parent.waitForSelector('text=Журнал восстановлен');
				await step('mark 4');
				await shows('54');
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
	process.exitCode = isGood ? 0 : 1;
})();
