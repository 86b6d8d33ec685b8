// node copy_first.js OUTPUT: an own device shows its stored first screen while the reads are held. The school is in test_evening.py.
const assert = require('node:assert/strict');
const {elapse, hold, open, run, settled, PHONE} = require('./lib.js');
const {count, installHelpers, says, until} = require('./network.js');

const [LAPINA, ALGEBRA, SPORT] = ['201', '514', '511'];
const TODAY = 20261118;
const READS = /\/api\/\w+Service\/(?!WatchChanges)/;
const SESSION = /session\?start$/;
const PATIENCE_MS = 2500;
const AGE = /Данные на \d+:\d\d/;

(async () => {
	const school = await open(process.argv[2]),
		{ready} = school;
	let deputy, phone, laptop;
	async function signedIn(who, isOwn, options) {
		const p = await school.windows.open(options);
		await p.addInitScript(installHelpers);
		// When its patience ends, a device takes the network for lost, and shows its copies. Here that waits for elapse().
		await p.addInitScript(patienceMs => {
			const later = setTimeout;
			window.setTimeout = (run, ms, ...values) => {
				if (ms !== patienceMs && ms !== 3 * patienceMs) return later(run, ms, ...values);
				const id = later(() => {});
				window.probe.timers.set(id, {ms, run});
				return id;
			};
		}, PATIENCE_MS);
		await p.goto(school.address);
		await p.setChecked('.own input', isOwn);
		await school.signIn(p, who);
		if (isOwn) await until(p, async () => (await window.lib('ahead')).fetched.person !== '');
		return p;
	}
	/** Leaves the first screen, so that it hears of no change. */
	async function leave(p) {
		await school.go(p, 'account');
		await settled(p);
	}
	/** Starts the app at its first screen. Gives the held reads. */
	async function restart(p) {
		await school.catchUp(p);
		await p.evaluate(() => history.replaceState(null, '', '#/'));
		const reads = await hold(p, READS);
		await p.reload();
		return reads;
	}
	/** The requests that are held now take longer than a device waits at first. */
	async function losePatience(p) {
		await p.waitForFunction(ms => [...window.probe.timers.values()].some(timer => timer.ms === ms), PATIENCE_MS);
		await elapse(p, PATIENCE_MS);
	}
	/** Another own phone of the mother. Her first one closes its session. */
	async function closedPhone() {
		const p = await signedIn('mother', true, PHONE),
			{id} = await (await p.request.get(`${school.address}api/session`)).json();
		await leave(p);
		assert.ok((await phone.request.delete(`${school.address}api/sessions/${id}`)).ok());
		return p;
	}
	/** The phone shows its copy, and must take it away at the late answer "no session". Gives all other requests, held. */
	async function hearsLate(p) {
		const others = await hold(p, /\/api\//),
			session = await hold(p, SESSION);
		await p.evaluate(() => history.replaceState(null, '', '#/'));
		await p.reload();
		await losePatience(p);
		await ready(p);
		assert.equal(await p.locator('.diary').count(), 1);
		await session.end();
		await p.waitForSelector('.diary', {state: 'detached'});
		return others;
	}
	async function isErased(p) {
		await p.waitForSelector('#n');
		await until(p, async () => !(await window.rows('pages')).length);
	}
	async function record(p, role, event) {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
	/** A screen asks the school only after it has drawn its copy. So by then an empty screen has none. */
	async function waitsEmpty(p, reads, method) {
		let route;
		while (!(route = await reads.next()).request().url().endsWith(method)) await route.continue();
		assert.equal(await p.locator('.diary, .myweek').count(), 0);
		await Promise.all([route.continue(), reads.end()]);
		await ready(p);
	}
	const stateOf = async p => (await p.textContent('.state')).replace(/\s/g, ' ');
	async function setUp() {
		[deputy, phone, laptop] = [await school.visit('deputy'), await signedIn('mother', true, PHONE), await signedIn('lapina', true)];
	}

	const tests = [
		[
			'a family sees nothing before the session is confirmed, then the copy with its age, and then the answer',
			async () => {
				await leave(phone);
				await record(laptop, 'ROLE_SUBJECT_TEACHER', {homeworkSet: {lesson: `${ALGEBRA}18`, text: 'Ещё задача', dueDay: 20261119}});
				const session = await hold(phone, SESSION),
					reads = await restart(phone);
				// By then the screen's code and the device's copies have been read.
				await until(phone, async () => (await window.lib('../screens/home')) && (await window.rows('pages')).length > 1);
				assert.equal(await phone.innerText('main'), '');
				await session.end();
				await phone.waitForSelector('main:has-text("498, 505")');
				await says(phone, AGE);
				assert.doesNotMatch(await phone.innerText('main'), /Ещё\sзадача/);
				await reads.end();
				await ready(phone);
				assert.match(await phone.innerText('main'), /Ещё\sзадача/);
				assert.doesNotMatch(await stateOf(phone), AGE);
			}
		],
		[
			'a teacher sees her stored week, and the answer leaves her at the lesson that she has chosen',
			async () => {
				await leave(laptop);
				await record(deputy, 'ROLE_DEPUTY', {day: 20261119, lessonCancelled: {page: ALGEBRA, slot: 3}});
				const reads = await restart(laptop),
					first = laptop.locator('.lessons a[data-key]').first();
				await says(laptop, AGE);
				assert.doesNotMatch(await laptop.innerText('.lessons'), /отменён/);
				await first.click();
				await reads.end();
				await ready(laptop);
				assert.match(await laptop.innerText('.lessons'), /отменён/);
				assert.doesNotMatch(await stateOf(laptop), AGE);
				assert.deepEqual(await first.evaluate(a => [a.getAttribute('aria-current'), a === document.activeElement]), ['true', true]);
			}
		],
		[
			'on a slow link the stored week stays on the screen, and is read anew once',
			async () => {
				await leave(laptop);
				await record(deputy, 'ROLE_DEPUTY', {day: 20261120, lessonCancelled: {page: ALGEBRA, slot: 1}});
				const session = await hold(laptop, SESSION),
					reads = await restart(laptop),
					friday = laptop.locator(`[data-key="${ALGEBRA}/20261120/1"]`),
					copiesGiven = () => laptop.evaluate(async () => (await window.lib('api')).link.copiesGiven);
				await losePatience(laptop);
				await ready(laptop);
				assert.doesNotMatch(await friday.innerText(), /отменён/);
				const [week, before] = [await laptop.$('.myweek'), await copiesGiven()];
				await Promise.all([laptop.waitForRequest(/GetTimetable$/), laptop.waitForRequest(/GetPage$/), session.end()]);
				await elapse(laptop, PATIENCE_MS);
				assert.match(await stateOf(laptop), AGE);
				await reads.end();
				await says(laptop, /^Всё записано$/);
				assert.match(await friday.innerText(), /отменён/);
				assert.deepEqual([await week.evaluate(el => el.isConnected), await copiesGiven()], [true, before]);
			}
		],
		[
			'the age stays until the last child’s copy is replaced, and after a read that has failed',
			async () => {
				for (const fails of [true, false]) {
					await leave(phone);
					await phone.evaluate(() => history.replaceState(null, '', '#/'));
					const diaries = await hold(phone, /GetDiary$/),
						ofAll = async () => [await diaries.next(), await diaries.next(), await diaries.next()];
					await phone.reload();
					const late = await ofAll();
					await losePatience(phone);
					await ready(phone);
					await Promise.all(late.map(route => route.continue()));
					const [last, ...others] = await ofAll();
					await Promise.all([...others.map(route => route.continue()), diaries.end()]);
					await phone.waitForFunction(() => window.probe.unanswered === 1);
					assert.match(await stateOf(phone), AGE);
					await (fails ? last.fulfill({status: 403, json: {code: 7}}) : last.continue());
					await settled(phone);
					if (fails) assert.match(await stateOf(phone), AGE);
					else await says(phone, /^Всё записано$/);
					await phone.unrouteAll();
				}
			},
			'requests fail'
		],
		[
			'a refusal takes the place of the copy; a busy portal and a lost network leave it, with its age',
			async () => {
				const refusal = (status, code) => route => route.fulfill({status, json: {code, ru: 'Отказ'}});
				for (const [fail, stays] of [[refusal(403, 7), false], [refusal(429, 8), true], [route => route.abort(), true]]) {
					await leave(phone);
					const diaries = await hold(phone, /GetDiary$/);
					await phone.evaluate(() => history.replaceState(null, '', '#/'));
					await phone.reload();
					await phone.waitForSelector('.diary');
					const routes = [await diaries.next(), await diaries.next(), await diaries.next()];
					await phone.route(/\/api\//, fail);
					await Promise.all(routes.map(fail));
					await (stays ? ready(phone) : phone.waitForSelector('text=Страница не открылась'));
					assert.equal(await phone.locator('.diary').count(), +stays);
					if (stays) assert.match(await stateOf(phone), /анные на \d/);
					await phone.unrouteAll();
					await phone.reload();
					await ready(phone);
				}
			},
			'requests fail'
		],
		[
			'a late answer that the session was closed takes the diary away at once, and it is erased',
			async () => {
				const p = await closedPhone();
				await (await hearsLate(p)).end();
				await isErased(p);
			},
			'requests fail'
		],
		[
			'a page that is closed right after that answer does not open without a network',
			async () => {
				const p = await closedPhone();
				await hearsLate(p);
				await p.route(/\/api\//, route => route.abort());
				await p.reload();
				await p.waitForSelector('h1 >> text=/Нужна сеть|Страницы закрыты/');
				// The service worker's page says more. The date is not the reason.
				await p.evaluate(installHelpers);
				await p.evaluate(async () => (await window.lib('../offline')).drawLock(document.querySelector('main'), {}));
				assert.match(await p.innerText('main'), /Вход закрылся/);
				await p.unrouteAll();
				await p.reload();
				await isErased(p);
			},
			'requests fail'
		],
		[
			'a diary that was opened without a network leaves the screen when it is erased',
			async () => {
				const p = await closedPhone();
				await p.route(/\/api\//, route => route.abort());
				await p.evaluate(() => history.replaceState(null, '', '#/'));
				await p.reload();
				await p.waitForSelector('.diary');
				await p.unrouteAll();
				await p.evaluate(() => dispatchEvent(new Event('online')));
				await isErased(p);
			},
			'requests fail'
		],
		[
			'if the session has only run out, the diary comes back after the late answer',
			async () => {
				const p = await signedIn('mother', true, PHONE);
				await leave(p);
				await p.context().clearCookies();
				await (await hearsLate(p)).end();
				await p.waitForSelector('.diary');
				await says(p, /^Войдите снова/);
				assert.ok((await count(p, 'pages')) > 1);
			},
			'requests fail'
		],
		[
			'no copy comes first on a shared computer, on a later screen, with other rights, or after the session has run out',
			async () => {
				const shared = await signedIn('mother', false);
				await leave(shared);
				await waitsEmpty(shared, await restart(shared), 'GetDiary');

				await leave(phone);
				const later = await hold(phone, READS);
				await phone.evaluate(() => location.assign('#/home'));
				await waitsEmpty(phone, later, 'GetDiary');

				await leave(laptop);
				await record(deputy, 'ROLE_DEPUTY', {teachingAssigned: {teacher: LAPINA, page: SPORT, fromDay: TODAY}});
				await waitsEmpty(laptop, await restart(laptop), 'GetTimetable');

				await leave(phone);
				await phone.context().clearCookies();
				await phone.evaluate(() => history.replaceState(null, '', '#/'));
				const unconfirmed = await hold(phone, /GetDiary$/);
				await phone.reload();
				await waitsEmpty(phone, unconfirmed, 'GetDiary');
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
