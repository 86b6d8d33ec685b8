// The windows of one Chromium: how to wait for them, to keep their requests back, and to leave nothing to the next test.
const {EventEmitter, on} = require('node:events');
const {existsSync} = require('node:fs');
const {setTimeout: sleep} = require('node:timers/promises');
const {chromium} = require('playwright-core');

// The whole browser draws its own toolbar for each window, which takes a second of the processor. The shell has none.
const PROGRAM = ['/usr/bin/chromium-headless-shell', '/usr/bin/chromium'].find(path => existsSync(path));
const QUIET = [
	'--disable-background-networking',
	'--disable-component-update',
	'--disable-sync',
	'--no-first-run',
	'--disable-quic'
];
// page.route() does not see what a service worker fetches or answers. offline.js has the tests with one.
const NO_WORKER = {serviceWorkers: 'block'};
// Only a test that fails waits so long.
const PATIENCE_MS = 90000;
// Delays each script and call by up to so long. This shows a test that passes only while the machine is fast.
const DELAY_MS = Number(process.env.DELAY_MS || 0);

/**
 * @template T
 * @param {Promise<T>} promise
 * @param {string} what for the error, if it does not come
 * @param {number} ms
 * @returns {Promise<T>}
 */
function bounded(promise, what, ms = PATIENCE_MS) {
	let timer;
	const late = new Promise((resolve, reject) => {
		timer = setTimeout(reject, ms, new Error(`waited ${ms / 1000} s in vain for ${what}`));
	});
	return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

// Runs in each page before the portal's scripts, and gives the tests window.probe.
function installProbe() {
	const {fetch: ask, setTimeout: later, clearTimeout: cancel} = window,
		{json} = Response.prototype,
		probe = {unanswered: 0, isFormBusy: false, heard: 0, timers: new Map()};
	window.probe = probe;
	// The count falls a task later: by then the page has drawn the answer, or has asked for more.
	const counted = promise => {
		probe.unanswered++;
		return promise.finally(() => later(() => probe.unanswered--));
	};
	async function listen(answer) {
		const lines = answer.body.pipeThrough(new TextDecoderStream()).getReader();
		for (let text = '', piece; !(piece = await lines.read()).done;) {
			text += piece.value;
			probe.heard = Math.max(probe.heard, ...Array.from(text.matchAll(/"index": ?"(\d+)"/g), found => +found[1]));
		}
	}
	async function watch(path, options) {
		const answer = await ask(path, options);
		listen(answer.clone()).catch(() => {});
		return answer;
	}
	window.fetch = (path, options) => (/WatchChanges$/.test(path) ? watch(path, options) : counted(ask(path, options)));
	Response.prototype.json = function read() {
		return counted(json.call(this));
	};
	// A form may load a module before it draws the screen anew, and that is no fetch. Its button is disabled until it is done.
	let submitted = null;
	window.addEventListener('submit', e => {
		const go = e.target.querySelector('[type=submit]');
		submitted?.disconnect();
		probe.isFormBusy = !!go?.disabled && !e.target.matches('.conflict'); // That one is replaced, and never enabled again.
		if (!probe.isFormBusy) return;
		submitted = new MutationObserver(() => {
			probe.isFormBusy = false;
		});
		submitted.observe(go, {attributeFilter: ['disabled']});
	});
	// After three seconds a mark in pencil is recorded, and after five a sign-out stops waiting. A busy machine may take as
	// long between two keys. So these timers wait for elapse().
	window.setTimeout = (act, ms, ...values) => {
		if (ms !== 3000 && ms !== 5000) return later(act, ms, ...values);
		const id = later(() => {});
		probe.timers.set(id, {ms, run: () => act(...values)});
		return id;
	};
	window.clearTimeout = id => {
		probe.timers.delete(id);
		cancel(id);
	};
}

/**
 * Waits until the page has the answers to all its requests, and has drawn them.
 * @param {import('playwright-core').Page} p
 */
async function settled(p) {
	await p.waitForFunction(
		() => !window.probe?.unanswered && !document.querySelector('.state')?.textContent.includes('Записывается')
	);
}

/**
 * Runs the page's long timers that are due after this time.
 * @param {import('playwright-core').Page} p
 * @param {number} ms
 */
async function elapse(p, ms) {
	await p.evaluate(passed => {
		for (const [id, timer] of [...window.probe.timers]) if (timer.ms <= passed && window.probe.timers.delete(id)) timer.run();
	}, ms);
}

/**
 * Keeps the page's requests to url back. next() waits for one, and gives its route, which the test answers. end() lets all
 * others pass.
 * @param {import('playwright-core').Page} p
 * @param {string | RegExp} url
 * @returns {Promise<{next: () => Promise<import('playwright-core').Route>, end: () => Promise<void>}>}
 */
async function hold(p, url) {
	const arrivals = new EventEmitter(),
		arrived = on(arrivals, 'route'),
		kept = new Set();
	let isOver = false;
	await p.route(url, route => (isOver ? route.continue() : kept.add(route) && arrivals.emit('route', route)));
	return {
		async next() {
			const [route] = (await bounded(arrived.next(), `a request to ${url}`)).value;
			kept.delete(route);
			return route;
		},
		async end() {
			isOver = true;
			await Promise.all([...kept].map(route => route.continue()));
		}
	};
}

/**
 * Changes what the journal answers to a page, also where the answer comes with the session. Gives how to stop.
 * @param {import('playwright-core').Page} p
 * @param {string} method
 * @param {(answer: any) => object} change
 */
async function alter(p, method, change) {
	const url = new RegExp(`/(${method}|session\\?start)$`);
	await p.route(url, async route => {
		const response = await route.fetch(),
			body = await response.json(),
			{start} = body;
		if (start?.[method]) start[method] = change(start[method]);
		await route.fulfill({response, json: route.request().url().endsWith(method) ? change(body) : body});
	});
	return () => p.unroute(url);
}

/**
 * Gives the context's pages the probe, and gathers what they report.
 * @param {import('playwright-core').BrowserContext} context
 * @param {string[]} errors
 */
async function observe(context, errors) {
	// All tabs share a session. A tab aborts its own requests before it ends the session, but the others cannot know.
	let ender = null;
	context.on('request', r => {
		if (/\/api\/session(\?|$)/.test(r.url()) && r.method() !== 'GET') ender = {page: r.frame().page(), others: context.pages()};
	});
	const isLeftBehind = m => /status of 401/.test(m.text()) && ender?.page !== m.page() && ender?.others.includes(m.page());
	context.setDefaultTimeout(PATIENCE_MS);
	context.on('weberror', e => errors.push(e.error().stack));
	context.on('console', m => m.type() === 'error' && !isLeftBehind(m) && errors.push(`${m.text()} ${m.location().url}`));
	await context.addInitScript(installProbe);
}

/** @param {import('playwright-core').BrowserContext} context */
async function delayRequests(context) {
	if (!DELAY_MS) return;
	await context.route(/\.js$|\/api\/JournalService\//, async route => {
		await sleep(DELAY_MS * Math.random());
		await route.fallback().catch(() => {});
	});
}

/** Starts Chromium. errors gathers what its pages report. */
async function launch(how = {}) {
	const browser = await chromium.launch({executablePath: PROGRAM, args: QUIET, timeout: PATIENCE_MS, ...how}),
		errors = [],
		pages = () => browser.contexts().flatMap(context => context.pages());
	let shared = [];
	return {
		errors,
		/**
		 * A window with cookies and a store of its own.
		 * @param {import('playwright-core').BrowserContextOptions} options
		 */
		async open(options = {}) {
			const context = await browser.newContext({viewport: {width: 1366, height: 768}, locale: 'en-US', ...NO_WORKER, ...options});
			await observe(context, errors);
			await delayRequests(context);
			return context.newPage();
		},
		// The windows that are open now serve all tests.
		share() {
			shared = pages();
		},
		// After a test that has passed. What its requests report is known when this ends.
		async tidy() {
			for (const context of browser.contexts()) if (!shared.some(p => p.context() === context)) await context.close();
			for (const p of pages()) if (!shared.includes(p)) await p.close();
			for (const p of shared) {
				await settled(p);
				await Promise.all([p.unrouteAll(), p.context().unrouteAll(), p.context().setOffline(false)]);
				await delayRequests(p.context());
			}
		},
		// After a test that has failed. What it still tries to do in a window ends with that window.
		async closeAll() {
			shared = [];
			await Promise.all(browser.contexts().map(context => context.close()));
		},
		close: () => browser.close()
	};
}

module.exports = {PROGRAM, QUIET, launch, observe, bounded, settled, elapse, hold, alter};
