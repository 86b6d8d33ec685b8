// The cases of queue.js in which the browser's store stays silent, and later does what it was asked.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const path = require('node:path');
const vm = require('node:vm');
const {World, PAGE, STORE_MS, settle} = require('./queue_world.js');

const SILENT = 'Хранилище браузера не отвечает';
const SESSION = {id: '1', person: '1', stays: true, epoch: '1', token: 't'};
const mark = (pupil, number) => [{markSet: {lesson: '1', pupil, slot: 1, mark: {number}}}];
const draft = text => ({value: text, what: 'сообщение', href: '#/messages'});
const draftsOf = tab => [...tab.drafts.all()].map(d => d.value).sort();

/** Lets the deadline of each database pass. */
async function pass(world) {
	for (let i = 0; i < 2; i++) {
		await world.run();
		await world.elapse(STORE_MS);
	}
	await world.run();
}
async function wake(world) {
	world.wake();
	await world.run(1);
}
/** A tab of a personal device, with the real modules for drafts and copies. */
async function begin(web) {
	const world = new World(web);
	delete world.stubs['lib/device.js'];
	delete world.stubs['lib/drafts.js'];
	world.journal.record({lessonHeld: {lesson: '1', page: PAGE, slot: 3}});
	/** Gives what the promise gives, when the store has answered or its time is over. */
	async function outcome(promise) {
		await pass(world);
		return Promise.race([promise, settle().then(() => assert.fail('it still waits for the store'))]);
	}
	async function open() {
		const tab = await world.open();
		await pass(world);
		assert.ok(tab.isReady, 'the tab has started');
		return tab;
	}
	const tab = await open();
	await outcome(tab.device.begin(SESSION));
	await outcome(tab.device.keep('page', 'a copy'));
	const marks = () => world.journal.page().lessons[0].marks.map(m => `${m.pupil}:${m.mark.number}`).sort();
	return {world, tab, open, outcome, marks};
}
/** Counts the requests of Append. */
function countAppends({journal}) {
	const {append} = journal,
		counted = {appends: 0};
	journal.append = (...values) => ++counted.appends && append.apply(journal, values);
	return counted;
}

/** The service worker over caches that never answer. fetch() gives what it answers to a request. */
function silentWorker(web, askNetwork) {
	const listeners = {},
		timers = [],
		matches = [],
		never = () => new Promise(resolve => matches.push(resolve)),
		self = {addEventListener: (kind, act) => (listeners[kind] = act), clients: {claim: async () => {}}},
		browser = {self, URL, Response, fetch: askNetwork, caches: {match: never, keys: never}, location: {href: 'http://127.0.0.1/sw.js'}};
	vm.runInNewContext(readFileSync(path.join(web, 'sw.js'), 'utf8'), {
		...browser,
		setTimeout: (act, ms, value) => assert.equal(ms, STORE_MS) ?? timers.push(() => act(value)),
		clearTimeout() {}
	});
	const elapse = () => settle().then(() => timers.splice(0).forEach(act => act()));
	const fetch = (name, mode) =>
		new Promise(respondWith => {
			listeners.fetch({request: {url: `http://127.0.0.1/${name}`, method: 'GET', mode}, respondWith, waitUntil() {}});
		});
	const activate = () =>
		new Promise(waitUntil => {
			listeners.activate({waitUntil});
		});
	return {fetch, activate, elapse, matches};
}
const soon = promise => Promise.race([promise, settle().then(() => assert.fail('it still waits for the store'))]);

module.exports = web => ({
	async 'wherever the store falls silent on the way of a mark, it is sent once, and its row goes'() {
		for (let steps = 0, isOnItsWay = true; isOnItsWay; steps++) {
			const {world, tab, marks} = await begin(web),
				counted = countAppends(world),
				entry = tab.write(mark('a', 5));
			await settle();
			for (let i = 0; i < steps; i++) await (world.local.length ? world.stepLocal() : world.stepRequest());
			isOnItsWay = entry.state !== 'recorded';
			world.silence();
			await pass(world);
			assert.deepEqual([entry.state, marks()], ['recorded', ['a:5']], `after ${steps} steps`);
			if (isOnItsWay) assert.equal(tab.says(), `${SILENT}. Новое записано`);
			await wake(world);
			assert.deepEqual([tab.says(), world.rows.size, counted.appends], ['Всё записано', 0, 1], `after ${steps} steps`);
		}
	},
	async 'after the first deadline nothing waits for the silent store, and it gets no more requests'() {
		const {world, tab, marks} = await begin(web);
		world.silence();
		tab.write(mark('a', 5));
		await pass(world);
		const asked = world.unanswered.length;
		tab.write(mark('b', 4));
		await world.run();
		assert.deepEqual([marks(), world.unanswered.length], [['a:5', 'b:4'], asked]);
	},
	async 'a mark that waits in a silent store stays there, and arrives when the store answers'() {
		const {world, tab, open, marks} = await begin(web);
		await world.turn('offline');
		tab.write(mark('a', 5));
		await world.run();
		world.close(tab);
		await world.turn('');
		world.silence();
		const next = await open();
		next.write(mark('b', 4));
		await pass(world);
		assert.deepEqual([marks(), next.says(), world.rows.size], [['b:4'], `${SILENT}. Новое записано`, 1]);
		await wake(world);
		assert.deepEqual([marks(), next.says(), world.rows.size], [['a:5', 'b:4'], 'Всё записано', 0]);
	},
	async 'a store that always answers too late still gives up its marks'() {
		const {world, tab, open, marks} = await begin(web);
		await world.turn('offline');
		tab.write(mark('a', 5));
		await world.run();
		world.close(tab);
		await world.turn('');
		world.silence();
		await open();
		for (let round = 0; round < 6; round++) {
			world.local.push(...world.unanswered.splice(0));
			await pass(world);
		}
		assert.deepEqual(marks(), ['a:5']);
	},
	async 'without a network and a store a mark warns, outlives a sign-out, and is stored when the store answers'() {
		const {world, tab, open, outcome, marks} = await begin(web);
		await world.turn('offline');
		world.silence();
		tab.write(mark('a', 5));
		tab.write(mark('b', 4));
		await pass(world);
		assert.equal(tab.says(), `${SILENT}. Нет сети. Не закрывайте страницу: 2 записи пропадут`);
		await outcome(tab.store.signedOut());
		await wake(world);
		await tab.vault.unlock('1', 'a2V5');
		await outcome(tab.store.signedIn('1'));
		await world.run(1);
		assert.equal(tab.says(), 'Нет сети. Ждут 2 записи');
		world.close(tab);
		await world.turn('');
		await open();
		await world.run(1);
		assert.deepEqual([marks(), world.rows.size], [['a:5', 'b:4'], 0]);
	},
	async 'a refused entry that is removed late is gone in the other tab too'() {
		const {world, tab, open} = await begin(web),
			other = await open(),
			entry = tab.write(mark('left', 5));
		await world.run(1);
		assert.equal(other.store.having('refused').length, 1);
		world.silence();
		tab.store.dismiss(entry);
		await pass(world);
		await wake(world);
		assert.deepEqual([tab.says(), other.says(), world.rows.size], ['Всё записано', 'Всё записано', 0]);
	},
	async 'drafts stay on the screen while the store is silent, and it then learns what was typed and what was sent'() {
		const {world, tab, open} = await begin(web);
		for (const key of ['sent', 'kept']) tab.drafts.set(key, draft(key));
		await world.run();
		world.silence();
		tab.channels.get('drafts').onmessage({data: '1'});
		await pass(world);
		assert.deepEqual(draftsOf(tab), ['kept', 'sent']);
		tab.drafts.remove('sent');
		tab.drafts.set('new', draft('new'));
		await world.run();
		assert.match(tab.says(), /не закрывайте страницу/);
		await wake(world);
		assert.deepEqual([draftsOf(await open()), tab.drafts.isAtRisk()], [['kept', 'new'], false]);
	},
	async 'a draft that a silent store has kept back comes again, also if another one was typed and sent in its place'() {
		const {world, tab, open} = await begin(web);
		tab.drafts.set('letter', draft('old'));
		await world.run();
		world.close(tab);
		world.silence();
		const next = await open();
		next.drafts.set('letter', draft('new'));
		next.drafts.remove('letter');
		await world.run();
		await wake(world);
		assert.deepEqual([draftsOf(next), draftsOf(await open())], [['old'], ['old']]);
	},
	async 'a sign-out deletes the key and the copies of a silent store: when it answers, or else before the next window reads'() {
		for (const isClosed of [false, true]) {
			const {world, tab, open, outcome} = await begin(web);
			world.silence();
			await outcome(tab.device.ownerRow());
			await outcome(tab.device.forget());
			assert.equal(world.tables.pages.size, 2);
			if (isClosed) world.close(tab);
			await wake(world);
			if (isClosed) assert.equal(await outcome((await open()).device.lastSession()), undefined);
			assert.deepEqual([world.tables.pages.size, Object.keys(world.localStorage).filter(name => /delete/.test(name))], [0, []]);
		}
	},
	async 'a personal device that starts with a silent store keeps its copies, and uses them only after it has checked them'() {
		for (const [epoch, copies] of [['1', 1], ['2', 0]]) {
			const {world, open, outcome} = await begin(web);
			world.silence();
			const {device} = await open();
			await outcome(device.begin({...SESSION, epoch}));
			await wake(world);
			assert.deepEqual([device.waitsForStore(), (await outcome(device.find('page'))).length], [true, 0]);
			await outcome(device.begin({...SESSION, epoch}));
			assert.deepEqual([device.waitsForStore(), (await outcome(device.find('page'))).length], [false, copies]);
		}
	},
	async 'the key goes if the device stops being personal while the store is silent'() {
		const {world, tab, outcome} = await begin(web);
		world.silence();
		tab.device.mark('1', false);
		await outcome(tab.device.begin(SESSION));
		await wake(world);
		assert.equal(world.tables.pages.size, 0);
	},
	async 'a service worker with silent caches starts, and takes the files from the network after one deadline'() {
		const worker = silentWorker(web, async () => new Response('fetched', {headers: {'Cache-Control': 'immutable'}})),
			[active, page] = [worker.activate(), worker.fetch('', 'navigate')];
		await worker.elapse();
		await soon(active);
		for (const answer of [await soon(page), await soon(worker.fetch('@1/app.js'))]) assert.equal(await answer.text(), 'fetched');
	},
	async 'without a network the service worker waits once more for a slow cache, and then gives up'() {
		const worker = silentWorker(web, () => Promise.reject(Error('no network'))),
			[slow, silent] = [worker.fetch('@1/app.js'), worker.fetch('@1/print.js')];
		await worker.elapse();
		await settle();
		worker.matches[0](new Response('stored'));
		assert.equal(await (await soon(slow)).text(), 'stored');
		await worker.elapse();
		assert.equal((await soon(silent)).type, 'error');
	}
});
