// A network between a browser and the portal that a test can cut, also for the service worker; a browser with a profile that
// outlives it; and how to wait for what that browser stores.
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {readdirSync, readFileSync} = require('node:fs');
const {createServer, request: ask} = require('node:http');
const {join} = require('node:path');
const {chromium} = require('playwright-core');
const {PROGRAM, QUIET, observe} = require('./windows.js');

/** @typedef {import('playwright-core').Page} Page */

/**
 * Starts a proxy on the loopback. It keeps its port while it is cut, so that the origin stays.
 * @param {string} portal its address
 */
async function startNetwork(portal) {
	const {hostname, port} = new URL(portal),
		sockets = new Set();
	const network = {
		address: '',
		/** @type {'up' | 'cut' | 'hanging'} */
		state: 'up',
		/** The paths that have passed. @type {string[]} */
		passed: [],
		/** A version that the portal seems to have. Its scripts note it in globalThis.releases. */
		release: '',
		/** Answers a request in the portal's place if it returns true. @type {?(request: any, answer: any) => unknown} */
		instead: null,
		/** @param {'up' | 'cut' | 'hanging'} state */
		turn(state) {
			network.state = state;
			for (const socket of sockets) socket.destroy();
		},
		close() {
			network.turn('cut');
			server.close();
		}
	};
	const version = /"@(\w+)\/app\.js"/.exec(await (await fetch(portal)).text())[1];
	// The portal answers a version that is not its own with its present files, and does not call them immutable.
	const pathOf = url => (network.release ? url.replace(/^\/@(\w+)/, (all, v) => `/@${v === network.release ? version : 0}`) : url);
	async function asRelease(request, from, answer) {
		const text = Buffer.concat(await from.toArray()).toString(),
			note = /^\/@.*\.js$/.test(request.url) ? `\n(globalThis.releases ||= new Set()).add('${network.release}');` : '';
		delete from.headers['content-length'];
		delete from.headers.etag;
		answer.writeHead(from.statusCode, from.headers).end(text.replaceAll(version, network.release) + note);
	}
	function pass(request, answer) {
		if (network.state === 'cut') request.socket.destroy();
		if (network.state !== 'up' || network.instead?.(request, answer)) return;
		const isChanged = network.release && /(^\/|\.js)$/.test(request.url),
			headers = {...request.headers, ...(isChanged && {'accept-encoding': 'identity', 'if-none-match': '"none"'})},
			onward = ask({hostname, port, path: pathOf(request.url), method: request.method, headers, agent: false});
		network.passed.push(request.url);
		onward.on('response', from => {
			if (isChanged) return asRelease(request, from, answer).catch(() => answer.destroy());
			answer.writeHead(from.statusCode, from.headers).flushHeaders();
			return from.on('error', () => answer.destroy()).pipe(answer);
		});
		onward.on('error', () => answer.destroy());
		answer.on('close', () => onward.destroy());
		request.pipe(onward);
	}
	const server = createServer({keepAliveTimeout: 0}, pass);
	server.on('connection', socket => {
		sockets.add(socket);
		socket.on('close', () => sockets.delete(socket));
	});
	await once(server.listen(0, '127.0.0.1'), 'listening');
	network.address = `http://127.0.0.1:${server.address().port}/`;
	return network;
}

/**
 * Starts a browser that keeps its data in this directory, and gives its window.
 * @param {string} profile
 * @param {string[]} errors gathers what its pages report
 * @param {object} options
 */
async function startBrowser(profile, errors, options = {}) {
	const usual = {executablePath: PROGRAM, args: QUIET, viewport: {width: 1366, height: 768}, locale: 'en-US'},
		context = await chromium.launchPersistentContext(profile, {...usual, ...options});
	await observe(context, errors);
	return context.pages()[0] || context.newPage();
}
/** Which of these texts stand in a file of the profile. @param {string} profile @param {string[]} texts */
function foundIn(profile, texts) {
	const files = readdirSync(profile, {recursive: true, withFileTypes: true})
		.filter(entry => entry.isFile())
		.map(entry => readFileSync(join(entry.parentPath, entry.name)));
	return texts.filter(text => files.some(file => file.includes(text) || file.includes(Buffer.from(text, 'utf16le'))));
}

/** waitForFunction() does not wait for a promise. @param {Page} p @param {Function} check @param {unknown} [value] */
async function until(p, check, value) {
	for (let tries = 0; !(await p.evaluate(check, value)); tries++) {
		assert.ok(tries < 900, `waited in vain for ${check}`);
		await p.waitForTimeout(100);
	}
}
/** Gives the page its modules as window.lib(name), and the rows of its tables as window.rows(table). */
function installHelpers() {
	window.lib = name => import(new URL(`lib/${name}.js`, document.querySelector('script[type=module]').src).href);
	window.rows = async table => (await window.lib('vault')).ask(table, 'getAll');
}
/** @param {Page} p @param {string} table */
const count = (p, table) => p.evaluate(async name => (await window.rows(name)).length, table);
/** Waits until the browser has stored all that was typed. @param {Page} p */
const stored = p =>
	until(p, async () => {
		await (await window.lib('vault')).inTurn(async () => {});
		return !(await window.lib('drafts')).isAtRisk();
	});
/** @param {Page} p */
const hasWorker = p => p.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
/** Waits until an own device has all that it needs. @param {Page} p */
async function isPrepared(p) {
	await hasWorker(p);
	await until(p, async () => (await window.lib('ahead')).fetched.person !== '');
}
/** @param {Page} p @param {RegExp} sentence */
const says = (p, sentence) =>
	p.waitForFunction(x => x.test(document.querySelector('.state')?.textContent.replace(/\s/g, ' ')), sentence);

module.exports = {startNetwork, startBrowser, foundIn, until, installHelpers, count, stored, hasWorker, isPrepared, says};
