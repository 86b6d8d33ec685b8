// A browser whose tabs run the real queue, with a store, a network and a journal that a test moves step by step.
const {readFileSync} = require('node:fs');
const path = require('node:path');
const vm = require('node:vm');

const DAY = 20261217,
	PAGE = '3',
	STORE_MS = 5000;
const copy = value => JSON.parse(JSON.stringify(value));
const keyOf = ref => `${ref.entryId}/${ref.event}`;
const kindOf = event => Object.keys(event).find(key => /Set$|Held$|Taken$|Added$|Voided$|Planned$|Withdrawn$/.test(key));

/** The rules of one page's day, as far as the queue meets them. */
class Journal {
	// Each is {kind, fact, ref, chain, isGone}. A correction and a void share the chain of what they name.
	facts = [];
	answers = new Map();
	index = 0;
	isTooLate = false;

	standing = (kind, facts = this.facts) => facts.filter(f => f.kind === kind && !f.isGone);
	judge(facts, event, ref, personal) {
		const kind = kindOf(event),
			fact = {...event[kind], ...(event[kind].textPart && {text: personal[event[kind].textPart - 1].text})},
			target = event.replaces || fact.ref,
			old = target && facts.find(f => keyOf(f.ref) === keyOf(target)),
			find = (of, isIt) => this.standing(of, facts).find(f => isIt(f.fact));
		if (fact.pupil === 'left') return 'PUPIL_NOT_ON_PAGE';
		if (target && !old) return 'EVENT_UNKNOWN';
		if (old?.isGone) return 'STALE';
		if (kind === 'markSet' && fact.work && !find('workSet', w => w.work === fact.work)) return 'WORK_UNKNOWN';
		if (kind !== 'lessonHeld' && fact.lesson && !find('lessonHeld', l => l.lesson === fact.lesson)) return 'LESSON_UNKNOWN';
		const isRival = {
			lessonHeld: l => l.slot === fact.slot || l.lesson === fact.lesson,
			attendanceTaken: a => a.lesson === fact.lesson,
			workSet: w => w.work === fact.work,
			finalMarkSet: m => m.pupil === fact.pupil,
			markSet: m => m.pupil === fact.pupil && m.lesson === fact.lesson && m.work === fact.work
		}[kind];
		if (event.replaces && (old.kind !== kind || old.fact.lesson !== fact.lesson || isRival?.(old.fact) === false)) return 'OTHER_KEY';
		if (!old && isRival && find(kind, isRival)) return 'STANDS_ALREADY';
		if (old) old.isGone = true;
		facts.push({kind, fact, ref, chain: old?.chain || keyOf(ref)});
		return '';
	}
	/** {index} or {rule}. The limit holds only for the browser. */
	append({draft, personal, checkOnly}, isOther = false) {
		const bytes = JSON.stringify([draft, personal]),
			first = this.answers.get(draft.entryId),
			facts = copy(this.facts);
		if (first) return first.bytes === bytes ? first.answer : {rule: 'ENTRY_ID_TAKEN'};
		let rule = '';
		for (const [i, event] of draft.events.entries())
			rule ||= this.judge(facts, event, {entryId: draft.entryId, event: i + 1}, personal) || (this.isTooLate && !isOther && 'RIGHT_ENDED');
		if (checkOnly) return rule ? {rule} : {};
		const answer = rule ? {rule} : {index: String(++this.index)};
		this.answers.set(draft.entryId, {bytes, answer, isOther});
		if (!rule) this.facts = facts;
		return answer;
	}
	/** From another device. Gives the reference of the first event. */
	record(...events) {
		const entryId = `other ${this.answers.size}`;
		this.append({draft: {entryId, events}}, true);
		return {entryId, event: 1};
	}
	page() {
		const of = (kind, isIt) => this.standing(kind).flatMap(f => (isIt(f.fact) ? {...f.fact, ref: f.ref} : []));
		const lessons = of('lessonHeld', () => true).map(held => {
			const isHere = fact => fact.lesson === held.lesson,
				works = of('workSet', isHere),
				[roll] = of('attendanceTaken', isHere);
			return {
				...held,
				day: DAY,
				works,
				homework: of('homeworkSet', isHere),
				comments: of('commentAdded', isHere).map(({pupil, text, ref}) => ({pupil, text, ref})),
				marks: of('markSet', m => isHere(m) || works.some(w => w.work === m.work)),
				...(roll && {attendanceTaken: true, attendance: roll.exceptions, attendanceRef: roll.ref})
			};
		});
		const results = of('finalMarkSet', () => true).map(({mark, ...set}) => ({...set, finalMark: mark, day: DAY}));
		return copy({index: this.index, lessons, results, plan: [{number: 1, topic: 'По плану'}]});
	}
	history(ref) {
		const {chain} = this.facts.find(f => keyOf(f.ref) === keyOf(ref)) || {};
		return copy({versions: this.facts.filter(f => f.chain === chain).map(f => ({fact: {ref: f.ref, event: {[f.kind]: f.fact}}}))});
	}
	call(method, request) {
		if (method === 'GetPage') return this.page();
		return method === 'GetHistory' ? this.history(request.ref) : this.append(request);
	}
}

// What the queue needs of the modules around it.
const STUBS = {
	'lib/api.js': `export class Failure extends Error {
			constructor({code = 0, rule}, offline) { super(rule); Object.assign(this, {code, rule, offline}); }
		}
		export const link = host.link, onLink = host.onLink, onRestore = () => {}, knows = () => {}, causeOf = () => 'offline';
		export const persons = async () => [], call = async () => ({});
		export async function fresh(method, request) {
			const answer = await host.ask(method, typeof request === 'string' ? request : JSON.stringify(request));
			if (!answer || answer.rule) throw new Failure(answer ? {code: 9, rule: 'RULE_' + answer.rule} : {}, !answer);
			return answer;
		}
		export const send = (path, request) => fresh('Append', request);`,
	'lib/me.js': `export const me = {person: '1', session: host.session, short: 'У.', level: 11, role: 'ROLE_SUBJECT_TEACHER', roles: []}, school = {}, holds = () => true, periodsOf = () => [], subjectOf = () => ({});`,
	'lib/device.js': `export const isOwn = () => host.isOwn, onOwn = () => {}, keep = async () => {}, find = async () => [];`,
	'lib/files.js': `export const uploadFilesOf = async (entry, uploaded) => entry.files.forEach(file => uploaded.add(file));`,
	'lib/drafts.js': `export const watch = () => {}, turnTo = async () => {}, all = () => [], hasFailed = () => false;`
};
class Element {
	dataset = {};
	append() {}
	addEventListener() {}
	setAttribute() {}
	replaceChildren() {}
}
const settle = () => new Promise(setImmediate);

class Tab {
	isOpen = true;
	timers = new Map();
	listeners = [];
	modules = new Map();
	channels = new Map();

	constructor(world) {
		const later = isRepeated => (act, ms) => {
			this.timers.set(++world.counter, {act, ms, at: world.ms + ms, every: isRepeated && ms});
			return world.counter;
		};
		const tab = this;
		this.world = world;
		this.context = vm.createContext({
			...{btoa, atob, TextEncoder, TextDecoder, Blob, URL, Node: Element, CryptoKey: class {}},
			location: {pathname: '/', hash: ''},
			document: {head: new Element(), createElement: () => (this.lastElements = [new Element(), this.lastElements?.[0]])[0]},
			matchMedia: () => new Element(),
			addEventListener: (kind, act) => this.listeners.push({kind, act}),
			setTimeout: later(false),
			setInterval: later(true),
			clearTimeout: id => this.timers.delete(id),
			indexedDB: {open: () => world.request(this, {transaction: (name, mode) => world.transaction(this, name, mode)})},
			IDBKeyRange: {lowerBound: (low, isOpen) => id => id > low || (id === low && !isOpen), bound: (low, high) => id => id >= low && id <= high},
			localStorage: world.localStorage,
			navigator: {},
			crypto: {
				getRandomValues: list => list.map(() => world.random(2 ** 32)),
				subtle: {importKey: async () => ({}), digest: async (how, data) => data, encrypt: async (how, key, data) => data, decrypt: async (how, key, data) => data}
			},
			BroadcastChannel: class {
				constructor(name) {
					this.name = name;
					tab.channels.set(name, this);
				}
				postMessage(data) {
					for (const other of world.tabs) if (other !== tab) world.local.push({tab: other, act: () => other.channels.get(this.name).onmessage({data})});
				}
			},
			host: {
				link: world.link,
				session: world.session,
				isOwn: world.isOwn,
				now: () => world.ms,
				onLink: act => this.listeners.push({kind: 'link', act}),
				ask: (method, text) => new Promise(answer => world.requests.push({tab, method, text, answer}))
			}
		});
		vm.runInContext('Date.now = host.now', this.context);
	}
	module(name) {
		if (!this.modules.has(name))
			this.modules.set(
				name,
				new vm.SourceTextModule(this.world.stubs[name] || this.world.source(name), {
					context: this.context,
					identifier: name,
					initializeImportMeta: meta => (meta.url = `file:///${name}`),
					importModuleDynamically: named => this.load(path.join(path.dirname(name), named))
				})
			);
		return this.modules.get(name);
	}
	load(name) {
		this.loading = (this.loading || Promise.resolve()).then(async () => {
			const module = this.module(name);
			if (module.status === 'unlinked') await module.link((named, by) => this.module(path.join(path.dirname(by.identifier), named)));
			await module.evaluate();
			return module;
		});
		return this.loading;
	}
	async start() {
		for (const name of ['lib/store', 'lib/vault', 'lib/device', 'lib/drafts', 'lib/overlay', 'lib/status', 'queue/list', 'queue/resend'])
			this[path.basename(name)] = (await this.load(`${name}.js`)).namespace;
		this.store.rest.load = async () => this.list;
		this.status.makeStatus(null, {});
		[, this.line] = this.lastElements;
		await this.vault.unlock('1', 'a2V5');
		this.store.signedIn('1').then(() => (this.isReady = true));
	}
	says = () => this.line.dataset.now.replace(/\s/g, ' ');
	hear(kind, value) {
		for (const listener of [...this.listeners]) if (listener.kind === kind) listener.act(value);
	}
	/** The lessons as the table draws them over this answer. */
	sees = page => this.overlay.overlay(copy(page), this.store.entries()).lessons;
	write = (events, more) =>
		this.store.append({role: 'ROLE_SUBJECT_TEACHER', what: '8А: запись', page: PAGE, events: events.map(e => ({day: DAY, ...e})), ...more});
	conflicts = () => [...this.store.having('refused')].filter(e => e.conflict);
}

class World {
	journal = new Journal();
	tabs = [];
	// The tables of the store; rows are those of the entries.
	tables = {entries: new Map(), drafts: new Map(), pages: new Map()};
	localStorage = Object.create({
		removeItem(name) {
			delete this[name];
		}
	});
	stubs = {...STUBS};
	// What a silent store has been asked, in this order.
	unanswered = null;
	// What the browser will do soon, in this order; and the calls that are on their way.
	local = [];
	requests = [];
	link = {state: '', asOf: 0};
	isFull = false;
	// Of the tabs that open from now on.
	session = '1';
	isOwn = true;
	ms = Date.UTC(2026, 11, 17, 11);
	counter = 0;

	/** @param {string} web the portal's scripts @param {number} seed @param {(name: string, text: string) => string} change */
	constructor(web, seed = 1, change = (name, text) => text) {
		let state = Math.imul(seed, 2654435761) || 1;
		this.random = n => {
			for (const shift of [13, -17, 5]) state ^= shift > 0 ? state << shift : state >>> -shift;
			return (state >>> 0) % n;
		};
		this.source = name => change(name, readFileSync(path.join(web, name), 'utf8'));
	}
	get rows() {
		return this.tables.entries;
	}
	/** The store answers nothing more, also not what it was asked already. */
	silence() {
		this.unanswered = [...(this.unanswered || []), ...this.local.filter(step => step.isOfStore)];
		this.local = this.local.filter(step => !step.isOfStore);
	}
	/** The store does what it was asked, however late. */
	wake() {
		this.local.unshift(...(this.unanswered || []));
		this.unanswered = null;
	}
	askStore = step => (this.unanswered || this.local).push({...step, isOfStore: true});
	request(tab, result) {
		const request = {result};
		this.askStore({tab, act: () => request.onsuccess()});
		return request;
	}
	transaction(tab, table, mode) {
		const steps = [],
			transaction = {},
			read = get => key => {
				const request = {};
				steps.push(() => Object.assign(request, {result: get(key)}).onsuccess({target: request}));
				return request;
			};
		let rows, isRefused;
		// A key, a range of keys, or nothing for all.
		const idsOf = key => [...rows.keys()].sort().filter(id => !key || id === key || key.call?.(null, id));
		transaction.objectStore = () => ({
			get: read(id => rows.get(id)),
			getAll: read(key => idsOf(key).map(id => rows.get(id))),
			getAllKeys: read(() => [...rows.keys()]),
			put: row => steps.push(() => (this.isFull ? (isRefused = true) : rows.set(row.id, row))),
			delete: key => steps.push(() => idsOf(key).forEach(id => rows.delete(id)))
		});
		const act = () => {
			rows = new Map(this.tables[table]);
			for (const step of steps) step();
			if (!isRefused) this.tables[table] = rows;
			if (mode) transaction[isRefused ? 'onabort' : 'oncomplete']();
		};
		this.askStore({tab, act});
		return transaction;
	}
	async open() {
		const tab = new Tab(this);
		await tab.start();
		this.tabs.push(tab);
		return tab;
	}
	close(tab) {
		tab.isOpen = false;
		this.tabs = this.tabs.filter(other => other !== tab);
	}
	/** @param {'' | 'offline'} state */
	async turn(state) {
		this.link.state = state;
		for (const tab of this.tabs) tab.hear('link', !state);
		await settle();
	}
	async stepLocal() {
		const {tab, act} = this.local.shift();
		if (tab.isOpen) act();
		await settle();
	}
	/** @param {'answered' | 'lost' | 'unanswered' | 'late'} fate A late request arrives after its sender has given up. */
	async stepRequest(fate = 'answered', at = 0) {
		const [request] = this.requests.splice(at, 1),
			arrives = !this.link.state && fate !== 'lost' && fate !== 'late',
			answer = arrives && this.journal.call(request.method, JSON.parse(request.text));
		if (fate === 'late') this.requests.push({...request, answer() {}});
		if (request.tab.isOpen) request.answer(fate === 'answered' && answer);
		await settle();
	}
	async elapse(ms) {
		this.ms += ms;
		for (const tab of this.tabs)
			for (const [id, timer] of [...tab.timers]) {
				// A store that is not silent answers before its deadline.
				if (timer.at > this.ms || !tab.timers.has(id) || (timer.ms === STORE_MS && !this.unanswered)) continue;
				if (timer.every) timer.at = this.ms + timer.every;
				else tab.timers.delete(id);
				timer.act();
			}
		await settle();
	}
	/** Until nothing more happens, and then for as many quarters of a minute. */
	async run(quarters = 0) {
		await settle();
		for (let steps = 0; this.local.length || this.requests.length; steps++) {
			if (steps > 5000) throw Error('the queue never rests');
			await (this.local.length ? this.stepLocal() : this.stepRequest());
		}
		if (quarters) await this.elapse(15000).then(() => this.run(quarters - 1));
	}
}

module.exports = {World, DAY, PAGE, STORE_MS, settle};
