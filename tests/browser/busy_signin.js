// node busy_signin.js OUTPUT: the sign-in page repeats what a busy portal refuses. The school is in test_evening.py.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {checkScreen, hold, open, run, PASSWORD, PHONE} = require('./lib.js');

const [SIGN_IN, SET_PASSWORD] = [/api\/session\?start$/, /api\/session\/password$/];
const refusal = (seconds, said) => ({status: 429, headers: {'Retry-After': String(seconds)}, json: {code: 8, retryMs: seconds * 1000, ...said}});
// As answer_overload() and signin_keep_out() of the portal answer.
const BUSY = refusal(2, {ru: 'Журнал сейчас перегружен. Повторите через минуту.', overloaded: true});
const LOCKED = refusal(2, {ru: 'Слишком много неудачных попыток. Подождите и попробуйте снова.'});
const WAITS = '.sent:has-text("Сейчас входит много людей")';

/** In the page: a pause with a random part lasts until the test ends it. No other timer has a fraction. */
function holdPauses() {
	const later = setTimeout;
	window.pauses = [];
	window.setTimeout = (act, ms = 0, ...values) => (Number.isInteger(ms) ? later(act, ms, ...values) : window.pauses.push({act, ms}));
}
/** Ends the page's next pause, and gives its length. Gives 0 if the form shows an error instead. */
async function endPause(p) {
	await p.waitForFunction(() => window.pauses.length || document.querySelector('[role=alert]').textContent);
	return p.evaluate(() => {
		const pause = window.pauses.shift();
		pause?.act();
		return pause?.ms || 0;
	});
}

(async () => {
	const school = await open(process.argv[2]);
	async function signInPage() {
		const p = await school.windows.open();
		await p.addInitScript(holdPauses);
		await p.goto(school.address);
		await p.waitForSelector('#n');
		return p;
	}
	/** The mother sends her password, and the portal answers so. Gives the page, and the bodies of its attempts. */
	async function refused(answer) {
		const p = await signInPage(),
			attempts = [];
		await p.route(SIGN_IN, route => attempts.push(route.request().postData()) && route.fulfill(answer));
		await p.fill('#n', 'mother');
		await p.fill('#s', PASSWORD);
		await p.click('button[type=submit]');
		return {p, attempts};
	}
	const alertOf = async p => (await p.textContent('[role=alert]:not(:empty)')).replace(/\s/g, ' ');

	const tests = [
		[
			'on a phone, the fields for signing in and for passwords have 16 px, below which iOS enlarges the page',
			async () => {
				const sizes = (p, fields) => p.$$eval(fields, all => all.map(field => getComputedStyle(field).fontSize)),
					form = await signInPage(),
					inside = await school.visit('lapina', PHONE);
				await form.setViewportSize(PHONE.viewport);
				assert.deepEqual(await sizes(form, '#n, #s'), ['16px', '16px']);
				await school.go(inside, 'account');
				assert.deepEqual(await sizes(inside, '[type=password]'), ['16px', '16px', '16px']);
			}
		],
		[
			'the code and the first password get through without another click',
			async () => {
				const p = await signInPage(),
					steps = [await hold(p, SIGN_IN), await hold(p, SET_PASSWORD)];
				async function refuseOften(step) {
					for (let count = 0; count < 5; count++) {
						await (await step.next()).fulfill(BUSY);
						await p.waitForSelector(WAITS);
						if (!count) await checkScreen(p, 'waiting');
						await endPause(p);
					}
					await step.end();
				}
				await Promise.all([school.signIn(p, 'mother'), refuseOften(steps[0]).then(() => refuseOften(steps[1]))]);
			},
			'requests fail'
		],
		[
			'after about two minutes of different pauses it says what to do, and keeps what was typed',
			async () => {
				const {p, attempts} = await refused(BUSY),
					pauses = [];
				for (let ms; (ms = await endPause(p));) assert.ok(pauses.push(ms) <= 60, 'the repeats have an end');
				const sum = pauses.reduce((a, b) => a + b);
				assert.ok(sum >= 120000 && sum < 130000 && Math.min(...pauses) >= 2000, String(pauses));
				assert.equal(new Set(pauses).size, pauses.length);
				assert.deepEqual([attempts.length, new Set(attempts).size], [pauses.length + 1, 1]);
				assert.match(await alertOf(p), /^Журнал всё ещё занят\. Попробуйте ещё раз/);
				assert.deepEqual([await p.inputValue('#n'), await p.inputValue('#s'), await p.textContent('.sent')], ['mother', PASSWORD, '']);
				await p.unrouteAll();
				await school.signIn(p, 'mother');
			},
			'requests fail'
		],
		[
			'a restart of the portal does not end the wait, but a new password is not sent twice',
			async () => {
				const p = await signInPage(),
					[signingIn, saving] = [await hold(p, SIGN_IN), await hold(p, SET_PASSWORD)],
					answer = async (step, how) => how(await step.next());
				await p.fill('#n', 'pupil');
				await p.fill('#s', /^ {2}pupil +(\S+)/m.exec(readFileSync(process.argv[2], 'utf8'))[1]);
				await p.click('button[type=submit]');
				await answer(signingIn, route => route.fulfill(BUSY));
				for (const fail of [route => route.abort(), route => route.fulfill({status: 502, body: ''})]) {
					assert.ok(await endPause(p));
					await answer(signingIn, fail);
					await p.waitForSelector('.sent:has-text("Нет связи со школой"), [role=alert]:not(:empty)');
				}
				await signingIn.end();
				assert.ok(await endPause(p));
				for (const field of ['#a', '#s']) await p.fill(field, PASSWORD);
				await p.click('button[type=submit]');
				await answer(saving, route => route.fulfill(BUSY));
				await endPause(p);
				await answer(saving, route => route.abort());
				assert.match(await alertOf(p), /Пароль мог сохраниться/);
			},
			'requests fail'
		],
		[
			'typing ends the wait',
			async () => {
				const {p, attempts} = await refused(BUSY);
				await p.waitForSelector(WAITS);
				await p.fill('#s', 'другой');
				assert.match(await alertOf(p), /^Ожидание прервано/);
				await p.keyboard.type(' пароль');
				await endPause(p);
				assert.deepEqual([attempts.length, await p.inputValue('#s'), await p.isEnabled('.go')], [1, 'другой пароль', true]);
			},
			'requests fail'
		],
		[
			'a refusal for too many wrong passwords is not repeated',
			async () => {
				const {p, attempts} = await refused(LOCKED);
				assert.deepEqual([await endPause(p), attempts.length], [0, 1]);
				assert.match(await alertOf(p), /^Слишком много неудачных попыток/);
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
