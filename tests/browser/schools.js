// node schools.js ADDRESS: the schools 77 and 78 in one portal. Prints «do WHAT», and test_schools.py does it and answers.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {adoptQueue, flaws, run, needs, settled, PHONE} = require('./lib.js');
const {launch} = require('./windows.js');

/** @typedef {import('playwright-core').Page} Page */
const [, , address] = process.argv;
const PASSWORD = 'ключ от сарая';
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** @param {string} what @returns {Promise<string>} */
async function have(what) {
	console.log(`do ${what}`);
	return (await lines.next()).value;
}
/** @param {Page} p */
const ready = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
/** @param {Page} p @param {string} text */
const state = (p, text) =>
	p.waitForFunction(t => document.querySelector('.state')?.textContent?.replace(/\s/g, ' ').includes(t), text);

/** @param {Page} p @param {string} login @param {boolean} isOwn */
async function signIn(p, login, isOwn = false) {
	await p.fill('#n', login);
	await p.fill('#s', PASSWORD);
	if (isOwn) await p.check('.own input');
	await p.click('button[type=submit]');
	await ready(p);
	await adoptQueue(p);
}
/** Checks the screen, and with PICTURES=DIR saves it. @param {Page} p @param {string} name */
async function look(p, name) {
	assert.deepEqual(await flaws(p), [], name);
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}-${p.viewportSize()?.width}.png`});
}
const LAST_MONTH = +new Date(Date.now() - 30 * 86400e3).toISOString().slice(0, 10).replaceAll('-', '');
let lessons = 0;
/** The teacher records a lesson through the page's own queue. @param {Page} p */
const recordLesson = p =>
	p.evaluate(async ([number, day]) => {
		const app = /** @type {HTMLScriptElement} */ (document.querySelector('script[type=module]'));
		const store = await import(new URL('lib/store.js', app.src).href);
		const lessonHeld = {lesson: String(900 + number), page: '3', slot: number, topic: 'Дроби'};
		store.append({role: 'ROLE_SUBJECT_TEACHER', what: 'Урок', events: [{day, lessonHeld}]});
		await store.entries().at(-1).kept;
	}, [++lessons, LAST_MONTH]);
/** @param {Page} p */
async function recordedLessons(p) {
	const data = {page: '3', fromDay: LAST_MONTH, toDay: LAST_MONTH};
	return (await (await p.request.post(`${address}s/77/api/JournalService/GetPage`, {data})).json()).lessons.length;
}
/** @param {Page} p */
const stores = p => p.evaluate(async () => (await indexedDB.databases()).map(db => db.name).sort());

(async () => {
	const windows = await launch();
	/** @param {string} path @param {import('playwright-core').BrowserContextOptions} options */
	async function open(path, options = {}) {
		const p = await windows.open(options);
		await p.goto(address + path);
		return p;
	}
	/** @type {Parameters<typeof run>[0]} */
	const tests = [
		[
			'a parent signs in at two schools once, and switches in the header',
			async () => {
				for (const options of [PHONE, {}]) {
					const p = await open('', options),
						outside = /** @type {string[]} */ ([]);
					await look(p, 'schools');
					await p.click('text=Верхнее');
					await p.waitForSelector('.whose >> text=Верхнее');
					await look(p, 'signin');
					p.on('request', r => r.url().includes('/s/77/') || outside.push(r.url()));
					await signIn(p, 'parent');
					assert.deepEqual(outside, []);
					await p.click('.me summary');
					await p.click('.menu >> text=Другая школа');
					await p.click('text=Гимназия');
					await signIn(p, 'parent');
					// The diary's heading is the child's name, and these persons have none.
					await p.evaluate(() => location.assign('#/account'));
					await p.waitForSelector('main[data-ready="#/account"]');
					await p.click('.me summary');
					await look(p, 'menu');
					await p.click('.menu a >> text=Верхнее');
					await p.waitForURL(/s\/77\//);
					await ready(p);
					assert.deepEqual(await stores(p), ['zhurnal-77', 'zhurnal-78', 'zhurnal-device-77', 'zhurnal-device-78']);
					await p.click('.me summary');
					await p.click('.menu >> text=Выйти');
					await p.waitForSelector('#n');
					await p.goto(`${address}s/78/`);
					await ready(p);
					assert.equal(await p.locator('.menu a', {hasText: 'Верхнее'}).count(), 0);
				}
			}
		],
		[
			'with the one tick a session outlives the browser, and a teacher who is a parent keeps both roles',
			async () => {
				for (const isOwn of [true, false]) {
					const p = await open('s/77/');
					await p.waitForSelector('#n');
					assert.equal(await p.locator('[type=checkbox]').count(), 1);
					await signIn(p, 'teacher', isOwn);
					assert.equal(await p.locator('header.bar nav a').first().textContent(), 'Неделя');
					assert.equal(await p.locator('.menu >> text=/Я\\s–/').count(), 1);
					// A browser that closes keeps only the cookies that have a date.
					const cookies = (await p.context().cookies()).filter(cookie => cookie.expires > 0);
					const next = await open('s/77/', {storageState: {cookies, origins: []}});
					await (isOwn ? ready(next) : next.waitForSelector('#n'));
				}
			}
		],
		[
			'each school is an app of its own: its worker, its files, its start, and its own device',
			async () => {
				const p = await open('s/78/', {serviceWorkers: 'allow'}),
					names = [];
				for (const school of ['s/78/', 's/77/']) {
					await p.goto(address + school);
					await p.check('.own input');
					await signIn(p, 'parent');
					await p.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
					const app = await p.evaluate(async () => {
						const {href} = /** @type {HTMLLinkElement} */ (document.querySelector('link[rel=manifest]')),
							manifest = await (await fetch(href)).json(),
							icon = await fetch(new URL(manifest.icons[0].src, href)),
							own = [manifest.scope, manifest.start_url].map(path => new URL(path, href).href);
						return [...own, (await navigator.serviceWorker.ready).scope, icon.status, manifest.name, manifest.short_name];
					});
					assert.deepEqual(app.slice(0, 4), [...Array(3).fill(address + school), 200]);
					names.push(...app.slice(4));
				}
				assert.equal(new Set(names).size, 4, String(names));
				assert.equal(await p.getAttribute('.kids .school', 'href'), '../78/');
				const caches = await p.evaluate(async () => (await window.caches.keys()).map(name => name.split(' ')[0]).sort());
				assert.deepEqual(caches, [`${address}s/77/`, `${address}s/78/`]);
				const lasting = (await p.context().cookies()).filter(cookie => /^session/.test(cookie.name) && cookie.expires > 0);
				assert.deepEqual(lasting.map(cookie => cookie.name).sort(), ['session-77', 'session-78']);
				assert.ok(lasting.every(cookie => cookie.expires > Date.now() / 1000 + 179 * 86400));
			}
		],
		[
			'a restart signs nobody out, and what waited is recorded',
			async () => {
				const p = await open('s/77/');
				await signIn(p, 'teacher');
				await have('stop');
				await recordLesson(p);
				await state(p, 'Ждёт 1 запись');
				await have('start');
				await state(p, 'Всё записано');
				await p.reload();
				await ready(p);
				assert.equal(await recordedLessons(p), lessons);
			},
			'requests fail'
		],
		[
			'marks that wait outlive the move to a portal of all schools, and a long session, which says that it lacks her work',
			async () => {
				await have('stop');
				await have('start own');
				const p = await open('');
				await signIn(p, 'teacher');
				assert.deepEqual(await stores(p), ['zhurnal', 'zhurnal-device']);
				await have('stop own');
				await recordLesson(p);
				await state(p, 'Ждёт 1 запись');
				await p.goto('about:blank');
				await have('start');
				await p.request.post(`${address}s/77/api/session`, {data: {login: 'teacher', password: PASSWORD, stay: true}});
				await p.goto(`${address}s/77/`);
				await p.waitForSelector('text=/Войти для.работы/');
				await state(p, 'Войдите снова. Ждёт 1 запись');
				await p.evaluate(() => location.assign('#/messages'));
				await ready(p);
				await p.click('.state');
				await signIn(p, 'teacher');
				await state(p, 'Всё записано');
				assert.equal(await recordedLessons(p), lessons);
				assert.match(p.url(), /#\/messages/, 'she is back on her screen');
			},
			'requests fail'
		],
		[
			'a parent who has forgotten the password gets a code by e-mail',
			async () => {
				needs('marks that wait');
				const before = await open('s/77/');
				await signIn(before, 'parent', true);
				await before.goto(`${address}s/77/#/notices`);
				await before.fill('[autocomplete=email]', 'parent@example.org');
				await before.click('text=Подписаться');
				await before.fill('input[type=password]', PASSWORD);
				await look(before, 'address');
				await before.click('text=Подписаться');
				await before.fill('[autocomplete=one-time-code]', await have('six digits'));
				await before.click('text=Подписаться');
				await before.waitForSelector('text=Подписка записана');

				const p = await open('s/77/', PHONE);
				await p.click('.mail');
				await p.waitForSelector('[role=alert] >> text=/введите имя/');
				await p.fill('#n', 'parent');
				await p.click('.mail');
				await p.waitForSelector('.sent >> text=отправлен');
				await look(p, 'sent');
				await p.fill('#s', await have('code'));
				await p.check('.own input');
				await p.click('button[type=submit]');
				await p.waitForSelector('text=Придумайте пароль');
				await p.fill('#s', 'совсем новый пароль');
				await p.fill('#a', 'совсем новый пароль');
				await p.click('button[type=submit]');
				await ready(p);
				const session = (await p.context().cookies()).find(cookie => cookie.name === 'session-77');
				assert.ok(session && session.expires > Date.now() / 1000 + 179 * 86400);
			},
			'requests fail'
		],
		[
			'the head sees one line while `check` would not say OK, and others do not',
			async () => {
				const TOLD = 'text=/Серверам.журнала.нужно.внимание/ >> visible=true';
				// A cluster of one node without backups is not OK.
				for (const options of [{}, PHONE]) {
					const p = await open('s/77/', options);
					await signIn(p, 'head');
					for (let tries = 0; tries < 90 && !(await p.isVisible(TOLD)); tries++) {
						await p.waitForTimeout(1000);
						await p.reload();
						await ready(p);
						await settled(p);
					}
					assert.ok(await p.isVisible(TOLD), 'waited in vain for the line of the head');
					await look(p, 'attention');
					await p.route('**/api/school', route => route.fulfill({json: {needsAttention: false}}));
					await p.evaluate(() => location.assign('#/people'));
					await p.waitForSelector('.attention', {state: 'hidden'});
					const newAuthority = {atMs: Date.UTC(2026, 11, 17, 12), stolen: true, newCodes: true};
					await p.route('**/api/school', route => route.fulfill({json: {needsAttention: false, newAuthority}}));
					await p.evaluate(() => location.assign('#/genuine'));
					await p.waitForSelector('text=17.12.2026 администратор заменил ключи журнала: прежние украдены');
				}
				const teacher = await open('s/77/');
				await signIn(teacher, 'teacher');
				await settled(teacher);
				assert.equal(await teacher.locator('.attention').count(), 0);
			}
		]
	];
	await run(tests, windows);
	await windows.close();
	process.stdin.destroy();
})();
