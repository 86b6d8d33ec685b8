// Runs the tests of one file in their order, and counts them as tests/run wants it.
//
// The tests share a journal, and the windows that setUp() opens. After a failure all windows are closed, and setUp() opens
// new ones. So a test goes to its screen itself, and records what it needs, or says with needs() which test does.
//
// ZHURNAL_CASE=PATTERN runs the tests with such a name. FRESH=1 gives each test new windows, as after a failure.
const assert = require('node:assert/strict');
const {bounded} = require('./windows.js');

const TEST_MS = 600000;
// Of each test so far, whether it has passed.
const outcomes = new Map();
class Unmet extends Error {}

/**
 * For a step of a story: it goes on from what an earlier test has recorded, and is left out if that one has failed.
 * @param {string} beginning of that test's name
 */
function needs(beginning) {
	const name = [...outcomes.keys()].find(x => x.startsWith(beginning));
	assert.ok(name, `no earlier test begins with «${beginning}»`);
	if (!outcomes.get(name)) throw new Unmet(`it needs «${name}»`);
}

// Chromium reports each request that fails. On a busy machine nodes may elect a new leader, and the portal says 503 or 504
// meanwhile: the page asks again.
const isExpected = (text, isRough) =>
	text.startsWith('Failed to load resource') && (isRough || /status of 50[34].*\/(Append|WatchChanges)$/.test(text));

/**
 * @param {[string, () => Promise<unknown>, unknown?, RegExp?][]} tests a third value says that requests fail on purpose, and a
 *     fourth matches other errors that the test expects
 * @param {Awaited<ReturnType<import('./windows.js').launch>>} windows
 * @param {() => Promise<unknown>} setUp
 * @returns {Promise<boolean>} whether none has failed
 */
async function run(tests, windows, setUp = async () => {}) {
	const only = new RegExp(process.env.ZHURNAL_CASE || ''),
		// An error in the handler of a route would end the process.
		stray = error => windows.errors.push(error?.stack || String(error));
	let passed = 0,
		failed = 0,
		isSetUp = false;
	async function attempt(test, isRough, allowed) {
		if (!isSetUp) {
			await windows.closeAll();
			windows.errors.length = 0;
			await setUp();
			windows.share();
			isSetUp = true;
		}
		await test();
		await windows.tidy();
		const unexpected = windows.errors.splice(0).filter(text => !isExpected(text, isRough) && !allowed?.test(text));
		assert.deepEqual(unexpected, [], 'errors in the browser');
	}
	process.on('unhandledRejection', stray);
	for (const [name, test, isRough, allowed] of tests) {
		outcomes.set(name, false);
		if (!only.test(name)) continue;
		const begun = Date.now();
		try {
			await bounded(attempt(test, isRough, allowed), 'the end of the test', TEST_MS);
			outcomes.set(name, true);
			passed++;
			isSetUp = !process.env.FRESH;
			console.log(`ok   ${name} (${((Date.now() - begun) / 1000).toFixed(1)} s)`);
		} catch (error) {
			if (error instanceof Unmet) {
				console.log(`skip ${name}: ${error.message}`);
				continue;
			}
			failed++;
			isSetUp = false;
			console.log([`FAIL ${name}`, error.stack, ...windows.errors].join('\n'));
		}
	}
	console.log(`${passed} passed, ${failed} failed`);
	return failed === 0;
}

module.exports = {run, needs};
