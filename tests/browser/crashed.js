// node crashed.js OUTPUT ID: the entry that registers this person crashes the node. Prints «do STEP», and reads a line when
// that is done.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {open, run} = require('./lib.js');

const [, , output, fatalId] = process.argv;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
async function step(what) {
	console.log(`do ${what}`);
	await lines.next();
}

const moduleOf = (p, name) =>
	p.evaluateHandle(end => import(performance.getEntriesByType('resource').find(file => file.name.endsWith(end)).name), name);

(async () => {
	const school = await open(output);
	let secretary;
	async function setUp() {
		secretary = await school.visit('secretary');
	}
	const tests = [
		[
			'the journal is read while the node has stopped, and after the restore only the entry that crashed is refused',
			async () => {
				let store = await moduleOf(secretary, '/store.js');
				for (const id of [fatalId, '500'])
					await store.evaluate(
						({append}, person) => append({role: 'ROLE_SECRETARY', what: person, events: [{personRegistered: {person}}]}).kept,
						id
					);
				await step('crash');
				const api = await moduleOf(secretary, '/api.js');
				// The portal pauses before it connects to the node again.
				const isOld = await api.evaluate(async ({post}) => {
					for (let tries = 0; tries < 400; tries++) {
						const answer = await post('api/JournalService/GetSchool', '{"actor": {"role": "ROLE_SECRETARY"}}', 'POST');
						await answer.text();
						if (answer.status !== 503) return answer.ok && answer.headers.has('Data-As-Of');
						await new Promise(resolve => {
							setTimeout(resolve, 200);
						});
					}
					return false;
				});
				assert.ok(isOld);
				await step('restore');
				await secretary.reload();
				await school.signIn(secretary, 'secretary');
				store = await moduleOf(secretary, '/store.js');
				await secretary.waitForFunction(({having}) => having('recorded').length, store);
				assert.deepEqual(await store.evaluate(({entries}) => entries().map(e => [e.what, e.state])), [
					[fatalId, 'refused'],
					['500', 'recorded']
				]);
				await secretary.waitForSelector('text=Не записано');
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
	process.exitCode = isGood ? 0 : 1;
})();
