// The network before the portals of three_portals.py: a port for the main name, and one for each machine's own name.
const {once} = require('node:events');
const {connect, createServer} = require('node:net');
const {createInterface} = require('node:readline');

const BAD_GATEWAY = 'HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\nConnection: close\r\n\r\n';
const plan = JSON.parse(process.argv[2]);
const replies = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** Asks the Python side for a deed. @param {string} words */
async function have(words) {
	console.log(`do ${words}`);
	return (await replies.next()).value;
}

/**
 * A machine is 'well', 'refusing' or 'silent', or answers '502' for its dead portal. A 'mute' one still takes requests, and
 * only its answers are lost.
 */
async function startSwitchboard() {
	const lines = new Set(),
		states = {},
		board = {
			// The machine to which the main name leads. A browser may stay with a lost one, so this does not change by itself.
			main: 'a',
			// Each answer comes so much later.
			delayMs: 0,
			set(machine, state) {
				states[machine] = state;
				if (state === 'silent' || state === 'mute') return;
				for (const line of lines) if (line.machine === machine) line.browser.destroy();
			},
			mend() {
				for (const machine in states) if (states[machine] !== 'well') board.set(machine, 'well');
			}
		};
	function pass(browser, machine) {
		const state = () => states[machine] ?? 'well',
			line = {browser, machine};
		browser.on('error', () => {});
		if (state() === 'refusing') return browser.resetAndDestroy();
		if (state() === '502') return browser.once('data', () => browser.end(BAD_GATEWAY));
		const portal = connect(plan.machines[machine].portal, '127.0.0.1').on('error', () => {});
		let sent = Promise.resolve();
		const inTurn = act => {
			const due = board.delayMs && new Promise(done => setTimeout(done, board.delayMs));
			sent = Promise.all([sent, due]).then(() => state() === 'well' && act());
		};
		lines.add(line);
		browser.on('data', data => state() !== 'silent' && portal.write(data));
		portal.on('data', data => inTurn(() => browser.write(data)));
		portal.on('close', () => inTurn(() => browser.end()));
		return browser.on('close', () => {
			lines.delete(line);
			portal.destroy();
		});
	}
	const listen = (address, machine) =>
		once(
			createServer({noDelay: true}, browser => pass(browser, machine ?? board.main)).listen(new URL(address).port, '127.0.0.1'),
			'listening'
		);
	await Promise.all([listen(plan.address), ...Object.entries(plan.machines).map(([name, {origin}]) => listen(origin, name))]);
	return board;
}

const ready = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);

/** Opens the app anew, and signs in. */
async function signIn(p, login) {
	await p.goto('about:blank');
	await p.goto(plan.address, {waitUntil: 'commit'});
	await p.fill('#n', login);
	await p.fill('#s', plan.password);
	await p.click('button[type=submit]');
	await ready(p);
}

/** A window whose person has signed in, and whose service worker has stored the app. */
async function visit(windows, login) {
	const p = await windows.open({serviceWorkers: 'allow'});
	await signIn(p, login);
	await p.waitForFunction(() => navigator.serviceWorker.controller);
	return p;
}

/** Records a new lesson with a mark through the app's queue. Gives the entry's state in the end. */
const recordMark = (p, number) =>
	p.evaluate(async n => {
		const store = await import(new URL('lib/store.js', document.querySelector('script[type=module]').src)),
			day = +new Date(Date.now() - (1 + n) * 86400e3).toISOString().slice(0, 10).replaceAll('-', ''),
			lesson = String(900 + n),
			events = [
				{day, lessonHeld: {lesson, page: '3', slot: 9, topic: 'Дроби'}},
				{day, markSet: {lesson, pupil: '9', slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}}}
			],
			entry = await store.append({role: 'ROLE_SUBJECT_TEACHER', what: 'Отметка', events}).done;
		return entry.why ?? entry.state;
	}, number);

module.exports = {plan, have, startSwitchboard, ready, signIn, visit, recordMark};
