// Debian's WebKitGTK and Firefox, which playwright-core cannot drive. Both take the commands of WebDriver: WebKit by HTTP, and
// Firefox by its own protocol Marionette, because Debian has no geckodriver.
const assert = require('node:assert/strict');
const {spawn} = require('node:child_process');
const {once} = require('node:events');
const {mkdtempSync, readFileSync, writeFileSync} = require('node:fs');
const {connect} = require('node:net');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {setTimeout: sleep} = require('node:timers/promises');
const {bounded} = require('./windows.js');

const TRIES = 900;

/** Gives the first result of attempt() that is true. An error counts as false: a page that is being left gives one. */
async function waitFor(attempt, what) {
	let last;
	for (let tries = 0; tries < TRIES; tries++) {
		last = await attempt().catch(error => error);
		if (last && !(last instanceof Error)) return last;
		await sleep(100);
	}
	return assert.fail(`waited in vain for ${what}: ${last}`);
}

/** The programs of one browser. They get a home of their own, and no bus or screen of whoever runs the test. */
class Programs {
	home = mkdtempSync(join(tmpdir(), 'browser-'));
	running = [];

	start(program, words, more = {}) {
		const env = {PATH: process.env.PATH, HOME: this.home, TMPDIR: this.home, LANG: 'C.UTF-8', DBUS_SESSION_BUS_ADDRESS: 'disabled:', ...more},
			child = spawn(program, words, {env, stdio: ['ignore', 'pipe', 'ignore']});
		this.running.unshift({child, ended: once(child, 'exit')});
		return child;
	}
	async stop() {
		for (const {child, ended} of this.running) {
			child.kill();
			await bounded(ended, `the end of ${child.spawnfile}`);
		}
	}
}

// The commands that the tests use, by Marionette's names, with their method and path in HTTP.
const ROUTES = {
	Navigate: () => ['POST', '/url'],
	ExecuteScript: () => ['POST', '/execute/sync'],
	FindElement: () => ['POST', '/element'],
	ElementClick: ({id}) => ['POST', `/element/${id}/click`],
	ElementSendKeys: ({id}) => ['POST', `/element/${id}/value`],
	PerformActions: () => ['POST', '/actions'],
	SetWindowRect: () => ['POST', '/window/rect'],
	DeleteSession: () => ['DELETE', '']
};

/** WebKitGTK asks no server by itself. It has no mode without a screen. */
async function startWebKit(programs, {binary, port}) {
	const screen = programs.start('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1400x900x24']),
		[number] = await bounded(once(screen.stdout, 'data'), 'a screen'),
		plain = {WEBKIT_DISABLE_COMPOSITING_MODE: '1', NO_AT_BRIDGE: '1', GSETTINGS_BACKEND: 'memory', GIO_USE_PROXY_RESOLVER: 'dummy'};
	programs.start('WebKitWebDriver', [`--port=${port}`, '--host=127.0.0.1'], {DISPLAY: `:${Number(number)}`, ...plain}).stdout.resume();
	async function request(method, path, body) {
		const answer = await fetch(`http://127.0.0.1:${port}${path}`, {method, body: JSON.stringify(body)}),
			{value} = await answer.json();
		assert.ok(answer.ok, `${value?.error}: ${value?.message}`);
		return value;
	}
	await waitFor(() => request('GET', '/status'), 'WebKitWebDriver');
	const alwaysMatch = {'webkitgtk:browserOptions': {binary, args: ['--automation']}},
		{sessionId} = await request('POST', '/session', {capabilities: {alwaysMatch}});
	return (command, values) => {
		const [method, path] = ROUTES[command](values);
		return request(method, `/session/${sessionId}${path}`, values);
	};
}

// Firefox asks many servers by itself. These settings stop that, and what a later release adds goes to a proxy on the loopback.
const quietFirefox = proxyPort => ({
	'app.normandy.enabled': false,
	'app.update.disabledForTesting': true,
	'browser.newtabpage.enabled': false,
	'browser.region.network.url': '',
	'browser.safebrowsing.update.enabled': false,
	'browser.startup.page': 0,
	'datareporting.healthreport.uploadEnabled': false,
	'datareporting.policy.dataSubmissionEnabled': false,
	'datareporting.usage.uploadEnabled': false,
	'dom.push.connection.enabled': false,
	'extensions.getAddons.cache.enabled': false,
	'extensions.systemAddon.update.enabled': false,
	'extensions.update.enabled': false,
	'media.gmp-manager.updateEnabled': false,
	'network.captive-portal-service.enabled': false,
	'network.connectivity-service.enabled': false,
	'network.dns.disabled': true,
	'network.proxy.allow_bypass': false,
	'network.proxy.failover_direct': false,
	'network.proxy.http': '127.0.0.1',
	'network.proxy.http_port': proxyPort,
	'network.proxy.ssl': '127.0.0.1',
	'network.proxy.ssl_port': proxyPort,
	'network.proxy.type': 1,
	'network.trr.mode': 5,
	'services.settings.server': 'data:,#remote-settings-dummy/v1'
});

async function startFirefox(programs, {proxyPort}) {
	const {home} = programs,
		settings = Object.entries({...quietFirefox(proxyPort), 'marionette.port': 0});
	writeFileSync(join(home, 'user.js'), settings.map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`).join(''));
	// Without this variable Firefox ignores the setting of the server for remote settings.
	const env = {MOZ_DISABLE_NONLOCAL_CONNECTIONS: '1', MOZ_CRASHREPORTER_DISABLE: '1'};
	programs.start('firefox-esr', ['--headless', '--marionette', '--no-remote', '--profile', home], env).stdout.resume();
	const port = await waitFor(async () => Number(readFileSync(join(home, 'MarionetteActivePort'), 'utf8')), 'Firefox'),
		socket = connect(port, '127.0.0.1'),
		pieces = socket[Symbol.asyncIterator]();
	let unread = Buffer.alloc(0),
		number = 0;
	// A message is its length in bytes, a colon, and JSON.
	async function receive() {
		const start = unread.indexOf(':') + 1,
			end = start + Number(unread.subarray(0, start - 1));
		if (!start || unread.length < end) {
			unread = Buffer.concat([unread, (await pieces.next()).value]);
			return receive();
		}
		const message = JSON.parse(unread.subarray(start, end));
		unread = unread.subarray(end);
		return message;
	}
	async function send(command, values = {}) {
		const text = JSON.stringify([0, ++number, `WebDriver:${command}`, values]);
		socket.write(`${Buffer.byteLength(text)}:${text}`);
		const [, , error, result] = await receive();
		assert.ok(!error, `${error?.error}: ${error?.message}`);
		return result?.value;
	}
	await receive();
	await send('NewSession');
	return send;
}

/** The one window of a browser. */
function windowOf(send) {
	const evaluate = (act, ...args) => send('ExecuteScript', {script: `return (${act})(...arguments)`, args}),
		find = async value => Object.values(await waitFor(() => send('FindElement', {using: 'css selector', value}), value))[0];
	return {
		evaluate,
		until: (check, ...args) => waitFor(() => evaluate(check, ...args), `${check} of ${args}`),
		goto: url => send('Navigate', {url}),
		click: async selector => send('ElementClick', {id: await find(selector)}),
		type: async (selector, text) => send('ElementSendKeys', {id: await find(selector), text}),
		press(keys) {
			const actions = [...keys].flatMap(value => ['keyDown', 'keyUp'].map(type => ({type, value})));
			return send('PerformActions', {actions: [{type: 'key', id: 'keyboard', actions}]});
		}
	};
}

/**
 * Runs act() with the window of a new browser, which has no data yet.
 * @param {'WebKit' | 'Firefox'} name
 * @param {{binary: string, port: number, proxyPort: number}} options WebKit's MiniBrowser and a free port for its driver; a server
 *     of the test that passes nothing on
 */
async function inBrowser(name, options, act) {
	const programs = new Programs();
	let send;
	try {
		const ask = await {WebKit: startWebKit, Firefox: startFirefox}[name](programs, options);
		send = (command, values) => bounded(ask(command, values), `${name}'s answer to ${command}`);
		await send('SetWindowRect', {width: 1366, height: 860});
		await act(windowOf(send));
	} finally {
		await send?.('DeleteSession').catch(() => {});
		await programs.stop();
	}
}

module.exports = {inBrowser, ENTER: '\ue007'};
