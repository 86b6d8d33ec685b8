// node stores.js OUTPUT: a store that stays silent, and what Chromium writes into its own files. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {mkdtempSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {checkScreen, elapse, open, run, PASSWORD, PHONE} = require('./lib.js');
const {count, foundIn, installHelpers, isPrepared, says, startBrowser, stored, until} = require('./network.js');
const {compose, say} = require('./talk_lib.js');

const [TODAY, ALGEBRA, STORE_MS] = [20261118, '514', 5000];

/**
 * Runs in another tab. A request for a new version waits for the open connection, and each later request to open waits behind
 * it. window.release() ends that, and changes nothing.
 */
async function blockDatabases() {
	const event = (request, kind) =>
		new Promise(resolve => {
			request.addEventListener(kind, resolve);
		});
	const held = await Promise.all(['zhurnal', 'zhurnal-device'].map(async name => (await event(indexedDB.open(name, 1), 'success')).target.result));
	for (const {name} of held) {
		const request = indexedDB.open(name, 2);
		request.onupgradeneeded = () => request.transaction.abort();
		request.onerror = error => error.preventDefault();
		await event(request, 'blocked');
	}
	window.release = () => held.forEach(db => db.close());
}
/** Lets the deadlines of the store pass, until the screen is there. */
async function outwait(p) {
	await until(p, ms => {
		for (const [id, timer] of [...window.probe.timers]) if (timer.ms === ms && window.probe.timers.delete(id)) timer.run();
		return document.querySelector('main')?.dataset.ready === location.hash;
	}, STORE_MS);
}

(async () => {
	const school = await open(process.argv[2]),
		lesson = `page/${ALGEBRA}/${TODAY}/2`;
	let witness;
	async function setUp() {
		witness = await school.visit('lapina');
	}
	async function inProfile(options, act) {
		const profile = mkdtempSync(join(tmpdir(), 'profile-')),
			p = await startBrowser(profile, school.windows.errors, options);
		await p.context().addInitScript(installHelpers);
		await p.goto(school.address);
		await p.waitForSelector('#n');
		await act(p, profile).finally(() => p.context().close());
		return profile;
	}
	async function mark(p, pupil, number) {
		await school.cell(p, pupil).click();
		for (const key of [number, 'Enter']) await p.keyboard.press(key);
	}
	async function marks() {
		const {body} = await school.ask(witness, 'GetPage', {page: ALGEBRA, fromDay: TODAY, toDay: TODAY});
		return body.lessons[0].marks?.map(m => m.mark.number).sort();
	}

	const tests = [
		[
			'a personal device whose store stays silent opens, says so and saves; the mark that waits there arrives when it answers',
			() =>
				inProfile({}, async first => {
					const context = first.context();
					await first.check('.own input');
					await school.signIn(first, 'lapina');
					await isPrepared(first);
					await school.go(first, lesson);
					await context.setOffline(true);
					// A page outlives close() for a moment. It would send the mark as soon as the network is back.
					await first.evaluate(() => void (window.fetch = () => Promise.reject(new TypeError('Failed to fetch'))));
					await mark(first, 'Мусаев Умар', '3');
					await says(first, /Ждёт 1 запись/);
					await stored(first);
					const [blocker, p] = [await context.newPage(), await context.newPage()];
					await first.close();
					await context.setOffline(false);
					await blocker.goto(`${school.address}help/`);
					await blocker.evaluate(blockDatabases);
					// As a frozen page does, it keeps the lock of the browser's own check too.
					await blocker.evaluate(() => void navigator.locks.request('checkpoints', () => new Promise(() => {})));
					await p.goto(`${school.address}#/${lesson}`);
					await outwait(p);
					await mark(p, 'Соколов Пётр', '5');
					await elapse(p, STORE_MS);
					await says(p, /^Хранилище браузера не отвечает\. Новое записано$/);
					assert.deepEqual(await marks(), [5]);
					// A refused entry that is only in memory must not leave with the window.
					const asksToStay = await p.evaluate(async () => {
						const store = await window.lib('store'),
							entry = store.append({role: 'ROLE_SUBJECT_TEACHER', what: 'Урок', events: [{attendanceTaken: {lesson: '1'}}]}),
							asks = () => !dispatchEvent(new Event('beforeunload', {cancelable: true})),
							before = await entry.done.then(asks);
						await store.dismiss(entry);
						return [entry.state, before, asks()];
					});
					assert.deepEqual(asksToStay, ['refused', true, false]);
					await p.evaluate(async () => (await window.lib('checkpoints')).check());
					assert.ok(await p.evaluate(() => localStorage.checkpoints));
					await p.click('.state');
					await p.waitForSelector('dialog >> text=Сохранённое раньше цело');
					await checkScreen(p, 'a silent store');
					if (process.env.PICTURES) await p.setViewportSize(PHONE.viewport).then(() => p.screenshot({path: `${process.env.PICTURES}/silent.png`}));
					await blocker.evaluate(() => window.release());
					await says(p, /^Всё записано$/);
					assert.deepEqual([await marks(), await count(p, 'entries')], [[3, 5], 0]);
					await until(p, async () => (await window.lib('device')).isOwn());
				}),
			'requests fail'
		],
		[
			'no typed text is in the files of the browser, and password managers still know the fields for signing in',
			async () => {
				const [sent, begun, homework, control] = ['Отправленное письмо', 'Начатое письмо', 'Набранное задание', 'Поле чужой страницы'];
				// The shell keeps no files of its tabs.
				const profile = await inProfile({executablePath: '/usr/bin/chromium'}, async (p, folder) => {
					const hints = await p.locator('#n, #s').evaluateAll(fields => fields.map(f => [f.autocomplete, f.form.autocomplete]));
					assert.deepEqual(hints, [['username', 'on'], ['current-password', 'on']]);
					await p.click('text=Показать');
					await school.signIn(p, 'lapina');
					await school.go(p, lesson);
					await p.fill('.topic', homework);
					await school.go(p, 'messages');
					await compose(p, 'Всем');
					await say(p, sent);
					await compose(p, 'Всем');
					await p.fill('.talk textarea', begun);
					// A field that h() has not made shows when the browser has written its files, and that the search reads them.
					await p.evaluate(() => document.querySelector('main').prepend(Object.assign(document.createElement('textarea'), {id: 'control'})));
					await p.fill('#control', control);
					await stored(p);
					for (let tries = 0; !foundIn(join(folder, 'Default/Sessions'), [control]).length; tries++) {
						assert.ok(tries < 900, 'waited in vain for the files of the tabs');
						await p.waitForTimeout(100);
					}
				});
				assert.deepEqual(foundIn(profile, [sent, begun, homework, PASSWORD, control]), [control]);
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
