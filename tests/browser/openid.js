// node openid.js ADDRESS: the schools 77 and 78 behind Apache. Prints «do WHAT», and test_openid.py does it and answers.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {adoptQueue, checkScreen, run, needs, settled} = require('./lib.js');
const {launch, QUIET} = require('./windows.js');

/** @typedef {import('playwright-core').Page} Page */
const [, , address] = process.argv;
const FIRST = `${address}s/77/`;
const [HEAD, TEACHER, PUPIL] = ['5', '7', '9'];
const LAST_MONTH = +new Date(Date.now() - 30 * 86400e3).toISOString().slice(0, 10).replaceAll('-', '');
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** @param {string} what */
async function have(what) {
	console.log(`do ${what}`);
	await lines.next();
}
/** @param {Page} p */
const ready = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
/** @param {Page} p */
const person = p => p.evaluate(async () => (await (await fetch('api/session')).json()).person);
/** @param {Page} p */
const asksForPassword = p => p.waitForSelector('#userfield');
/** @param {Page} p @param {string} name */
async function atProvider(p, name) {
	await p.fill('#userfield', name);
	await p.fill('#passwordfield', name);
	await p.click('#lform button[type=submit]');
	await p.waitForURL(url => url.href.startsWith(address));
}
/** @param {Page} p */
async function pressSignOut(p) {
	await p.click('.me summary');
	await p.click('.me button:text-is("Выйти")');
}
/** The provider asks whether to sign out. @param {Page} p */
async function confirmSignOut(p) {
	await p.click('form.confirm button.btn-success');
	await asksForPassword(p);
}
/** Ends the sessions of the proxy and the provider, as a night does. @param {Page} p */
async function passNight(p) {
	await settled(p);
	await have('end sessions');
	await p.context().clearCookies({name: 'lemonldap'});
}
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
const recordedLessons = p =>
	p.evaluate(async day => {
		const body = JSON.stringify({page: '3', fromDay: day, toDay: day}),
			answer = await fetch('api/JournalService/GetPage', {method: 'POST', headers: {'Content-Type': 'application/json'}, body});
		return (await answer.json()).lessons.length;
	}, LAST_MONTH);

(async () => {
	const windows = await launch({args: [...QUIET, '--ignore-certificate-errors']});
	/** A new browser, in which this person has signed in at the provider. @param {string} name @param {object} options */
	async function visit(name, options = {}) {
		const p = await windows.open(options);
		await p.goto(FIRST);
		await atProvider(p, name);
		return p;
	}
	/** The same, with the first screen. @param {string} name */
	async function work(name) {
		const p = await visit(name);
		await ready(p);
		return p;
	}
	/** The teacher's browser, when the worker has stored the app. From then on a start does not meet the proxy. */
	async function withWorker() {
		const p = await visit('rtyler', {serviceWorkers: 'allow'});
		await ready(p);
		await p.waitForFunction(() => navigator.serviceWorker.controller);
		return p;
	}
	async function openBinding() {
		const head = await work('dwho');
		await head.goto(`${FIRST}#/codes/${TEACHER}`);
		await head.waitForSelector('section.binding');
		return head;
	}
	async function inTheMorning() {
		needs('an unknown person');
		const p = await withWorker();
		await passNight(p);
		await p.reload({waitUntil: 'commit'});
		await atProvider(p, 'rtyler');
		await ready(p);
		assert.deepEqual([await person(p), p.context().pages().length], [TEACHER, 1]);
	}
	async function duringWork() {
		needs('an unknown person');
		const p = await work('rtyler');
		await p.goto(`${FIRST}#/account`);
		await p.waitForSelector('text=Пароль меняют там');
		await passNight(p);
		await recordLesson(p);
		await p.click('.state:has-text("Войдите снова")');
		await atProvider(p, 'rtyler');
		await p.waitForSelector('text=Пароль меняют там');
		await ready(p);
		await adoptQueue(p);
		await p.waitForSelector('.state:has-text("Всё записано")');
		assert.deepEqual([await recordedLessons(p), p.context().pages().length], [lessons, 1]);
	}
	/** Chromium reports each redirect to the provider that it does not follow. @param {() => Promise<void>} test */
	async function withRedirects(test) {
		await have('redirect always');
		await test();
		await windows.tidy();
		windows.errors.push(...windows.errors.splice(0).filter(text => !/id\.localhost.*connect-src/.test(text)));
	}

	/** @type {[string, () => Promise<void>][]} */
	const tests = [
		[
			'an unknown person sees her name, the head binds it, and she is in',
			async () => {
				const p = await visit('rtyler');
				await p.waitForSelector('[role=alert]:has-text("Ваше имя в едином входе: rtyler")');
				assert.doesNotMatch(await p.innerText('main'), /парол/i);
				await checkScreen(p, 'unknown');
				const head = await openBinding();
				await checkScreen(head, 'binding');
				await head.getByLabel('Имя в едином входе').fill('dwho');
				await head.click('button:text-is("Привязать")');
				await head.waitForSelector('text=уже привязано к другому человеку');
				await head.getByLabel('Имя в едином входе').fill('rtyler');
				await head.click('button:text-is("Привязать")');
				await head.waitForSelector('text=Имя привязано');
				await p.click('button:text-is("Войти")');
				await ready(p);
				assert.equal(await person(p), TEACHER);
			}
		],
		[
			'no screen takes people without a password for people who need a code',
			async () => {
				const head = await openBinding();
				assert.deepEqual(await head.locator('main button.go').allInnerTexts(), ['Привязать']);
				assert.match(await head.innerText('section.binding'), /Исаева Малика/);
				for (const [screen, shown, wrong] of /** @type {[string, RegExp, RegExp][]} */ ([
					['codes', /карточке человека/, /без\sпароля/],
					[`person/${PUPIL}`, /Родители/, /не\sподключён/],
					['start', /Звонки/, /Коды входа/],
					['year', /Календарь/, /Коды входа/]
				])) {
					await head.goto(`${FIRST}#/${screen}`);
					await ready(head);
					assert.doesNotMatch(await head.innerText('main'), wrong);
					assert.match(await head.innerText('main'), shown);
				}
			}
		],
		[
			'the head of one school is unknown in the other, whose head has that login, and can change her name there',
			async () => {
				const p = await work('dwho');
				assert.equal(await person(p), HEAD);
				await p.goto(`${address}s/78/`);
				await p.waitForSelector('text=Эта школа вас пока не знает');
				await p.click('text=Войти под другим именем');
				await confirmSignOut(p);
			}
		],
		[
			"a browser's own header changes nobody's name",
			async () => {
				const p = await visit('msmith'),
					said = await p.evaluate(async () => (await fetch('api/session', {headers: {'X-Remote-User': 'dwho'}})).json());
				assert.match(said.ru, /входе: msmith\./);
			}
		],
		[
			'after signing out, the next person needs a password, and is herself',
			async () => {
				needs('an unknown person');
				const p = await work('rtyler');
				await pressSignOut(p);
				await confirmSignOut(p);
				await atProvider(p, 'dwho');
				await p.click('text=Первая школа');
				await ready(p);
				assert.equal(await person(p), HEAD);
			}
		],
		[
			'a sign-out without a network is finished before anybody signs in',
			async () => {
				needs('an unknown person');
				const p = await work('rtyler');
				await p.route('**/api/session', route => route.abort());
				await pressSignOut(p);
				await p.waitForSelector('form.signin');
				await p.unrouteAll();
				await p.click('button:text-is("Войти")');
				await confirmSignOut(p);
			}
		],
		[
			"a sign-out after the end of the proxy's session ends that of the provider too",
			async () => {
				needs('an unknown person');
				const p = await work('rtyler');
				await have('end sessions');
				await pressSignOut(p);
				await confirmSignOut(p);
			}
		],
		[
			'an own device keeps its pages over night, and signs in by one click',
			async () => {
				needs('an unknown person');
				const p = await withWorker();
				await p.goto(`${FIRST}#/account`);
				await p.check('.own input');
				await p.waitForFunction(() => document.cookie.includes('own-77='));
				await p.goto(`${FIRST}#/today`);
				await ready(p);
				await passNight(p);
				await p.reload();
				await p.click('output.old:has-text("с сохранёнными страницами") button');
				await atProvider(p, 'rtyler');
				await ready(p);
				assert.equal(await person(p), TEACHER);
			}
		],
		['in the morning the app goes to the provider in the same tab, and comes back', inTheMorning],
		['a session that ends during work loses neither the entry nor the screen', duringWork],
		['the morning is the same if the proxy redirects each request', () => withRedirects(inTheMorning)],
		['and so is the work', () => withRedirects(duringWork)],
		[
			'the head unbinds a name, and it is unknown again',
			async () => {
				needs('an unknown person');
				const p = await work('rtyler'),
					head = await openBinding();
				await head.click('button:text-is("Отвязать")');
				await head.waitForSelector('text=Вход закрыт');
				// Otherwise the portal would end her session only after a minute.
				await p.context().clearCookies({name: /^(?!mod_auth_openidc|lemonldap)/});
				await p.goto(`${FIRST}#/messages`);
				await p.waitForSelector('form.signin :text("Вход закрылся")');
				assert.doesNotMatch(await p.innerText('main'), /парол/i);
				await p.click('button:text-is("Войти")');
				await p.waitForSelector('text=Эта школа вас пока не знает');
				await (await visit('rtyler')).waitForSelector('text=Эта школа вас пока не знает');
			}
		]
	];
	// The proxy refuses requests in each of them.
	const isGood = await run(tests.map(test => [...test, true]), windows);
	await windows.close();
	process.exit(isGood ? 0 : 1);
})();
