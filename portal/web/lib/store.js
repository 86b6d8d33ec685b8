// Entries on their way into the journal: one queue for all tabs. Each is kept, sent in its turn, and sent again byte for byte
// until there is an answer: so it is recorded once, whoever sends it. ../queue/README.md describes an entry.
import * as api from './api.js';
import * as device from './device.js';
import * as drafts from './drafts.js';
import * as vault from './vault.js';
import {now, today} from './dates.js';
import {me} from './me.js';
import {storeName} from './place.js';

const list = [],
	gone = new Set(),
	// Rows that a full store has kept in place of newer entries.
	outdated = [],
	// The ids of recorded entries whose rows the store has not deleted.
	undeleted = new Set(),
	watchers = new Set(),
	tabs = new BroadcastChannel(storeName('entries'));
let sending = false,
	wait = 0,
	timer = 0;
// cause: why entries wait, as api.causeOf() says it. isStoreSilent: more may wait in the store than this window knows.
export const status = {signedOut: false, cause: '', isStoreSilent: false};
/** The frame says how to load the rest of the queue, which joins entries and lists them. @type {any} */
export const rest = {};
// What had to wait in this window, and is recorded.
export const arrived = [];

export const watch = f => {
	watchers.add(f);
	f();
	return () => watchers.delete(f);
};
export const tell = () => watchers.forEach(f => f());
drafts.watch(tell);
export const entries = () => list;
export const having = state => list.filter(e => e.state === state);
export const isUnsent = e => e?.state === 'saving' || e?.state === 'waiting';
const find = id => list.find(e => e.id === id);

// At a shared computer, what another session has left in a role of the staff goes only after she has seen it.
const isForeign = e => !device.isOwn() && e.session !== me.session && !/GUARDIAN|PUPIL/.test(JSON.parse(e.text).draft.actor.role);
export const foreign = () => list.filter(e => isUnsent(e) && isForeign(e));
// She has not written that she has read a message, so that waits without a word.
export const isListed = e => !e.events[0]?.messageRead || isForeign(e);
export const adopt = seen => replace(seen, seen.map(e => Object.assign(e, {session: me.session})));

// UUIDv7: 48 bits of time, then chance.
function newId() {
	const id = crypto.getRandomValues(new Uint8Array(16)),
		time = now();
	for (let i = 0; i < 6; i++) id[i] = Math.floor(time / 2 ** (40 - 8 * i)) % 256;
	id[6] = 0x70 | (id[6] & 0x0f);
	id[8] = 0x80 | (id[8] & 0x3f);
	return id;
}
export const newHexId = () => Array.from(newId(), x => x.toString(16).padStart(2, '0')).join('');
// Ids of lessons, works and persons fit into a JavaScript number: the day since 2020, then 38 bits of chance.
export function newNumber() {
	const [a, b] = crypto.getRandomValues(new Uint32Array(2));
	return String(Math.floor(now() / 864e5 - 18262) * 2 ** 38 + (a & 0x3f) * 2 ** 32 + b);
}

// A text about a person, as it is written into an event. In the entry it stands apart, and the event has its number, from 1:
// so it can be erased.
class About {
	constructor(subject, text, basis) {
		Object.assign(this, {subject, basis, text});
	}
}
export const about = (subject, text, basis = 'BASIS_LAW') => (text.trim() ? new About(subject, text.trim(), basis) : undefined);
// An empty text, which clears a patronymic or a date of birth.
export const nothingAbout = subject => new About(subject, '', 'BASIS_LAW');

const LESSON_TEXTS = ['topic', 'text', 'title', 'homework', 'name'];
/**
 * On a pupil's own page, topics, homework and the names of files are texts about that pupil. Parts have them from level 11 on.
 * @param {string | undefined} pupil whose page it is, if it is no class's or group's
 * @param {any} said events of that page, or a piece of one
 * @returns {any} a copy, in which these texts stand apart
 */
export function onPageOf(pupil, said) {
	if (!pupil || !(me.level >= 11) || !said || typeof said !== 'object') return said;
	if (Array.isArray(said)) return said.map(one => onPageOf(pupil, one));
	return Object.fromEntries(
		Object.entries(said).map(([key, value]) =>
			LESSON_TEXTS.includes(key) ? [`${key}Part`, about(pupil, value ?? '')] : [key, onPageOf(pupil, value)]
		)
	);
}

// So is homework for some pupils. The subject of a text about several persons is its author.
const subjectOfTask = ({pupils = []} = {}) => (pupils.length > 1 ? me.person : pupils[0]);

// pupil: as for onPageOf(). Only the request has these texts apart, so tables draw the entry as on any page.
export function makeEntry({role, events: said, pupil = '', files = [], ...more}) {
	const parts = [],
		number = (key, value) => (value instanceof About ? parts.push({...value}) : value),
		events = JSON.parse(JSON.stringify(said, number)).map(e => ({day: today(), ...e})),
		personal = [...parts],
		apart = events.map(e => onPageOf(pupil || subjectOfTask(e.homeworkSet), e));
	const id = more.id || btoa(String.fromCharCode(...newId())); // As JSON carries bytes.
	const request = {draft: {entryId: id, actor: {role}, events: JSON.parse(JSON.stringify(apart, number))}};
	if (parts.length) request.personal = parts;
	return {
		id,
		n: Math.max(now(), (list.at(-1)?.n || 0) + 1),
		text: JSON.stringify(request),
		events,
		personal,
		role,
		session: me.session,
		pupil,
		files: files.map(file => ({...file})),
		href: location.hash,
		at: now(),
		isAtRisk: 'writing',
		state: wait || api.link.state || status.signedOut ? 'waiting' : 'saving',
		...more
	};
}
// Puts events into the journal as one entry: all or none. They are of today unless they say another day.
export function append(said) {
	const entry = makeEntry(said);
	entry.done = new Promise(resolve => {
		entry.resolve = resolve;
	});
	replace([], [entry]);
	return entry;
}

// Without what belongs to this window alone.
const plain = entry => ({...entry, done: undefined, resolve: undefined, kept: undefined, isAtRisk: undefined});
function drop(entry) {
	if (list.includes(entry)) list.splice(list.indexOf(entry), 1);
	entry?.resolve?.(entry);
}
function add(entry) {
	if (list.includes(entry)) return;
	// Two tabs give a joined entry the same id.
	drop(find(entry.id));
	list.push(entry);
	list.sort((a, b) => a.n - b.n);
}
// Changes the queue in one step. A changed entry stands in both lists.
export function replace(olds, news) {
	const person = owner,
		dropped = olds.filter(e => !news.includes(e)),
		ids = dropped.map(e => e.id);
	ids.forEach(id => gone.add(id));
	dropped.forEach(drop);
	for (const e of news) e.rev = (e.rev || 0) + 1;
	news.forEach(add);
	const kept = vault
		.swap(olds, news.map(plain), me.short)
		.then(async isFirst => {
			for (const e of news) Object.assign(e, isFirst ? {isAtRisk: '', isStored: true} : {rev: -1});
			if (isFirst) return tabs.postMessage({person, ids});
			// Another tab was faster, and its change holds.
			ids.forEach(id => gone.delete(id));
			await look();
			return news.filter(e => e.rev < 0).forEach(drop);
		})
		.catch(() => {
			for (const e of news) e.isAtRisk = 'failed';
			// The store may still carry this change out. Its rows are then gone, which must not look like another tab's change.
			outdated.push(...ids.map(id => ({id})));
		})
		.then(tell);
	for (const e of news) e.kept = kept;
	tell();
	send();
	return kept;
}
const keep = entry => replace([entry], [entry]);
export const dismiss = entry => replace([entry], []);

// Takes in a stored entry. Older releases did not join refused ones, so those are sent once more.
function take(stored, isNews) {
	const entry = find(stored.id) || {},
		isRefused = stored.state === 'refused',
		state = isRefused ? (stored.page && !stored.rev ? 'waiting' : 'refused') : isNews && !wait ? stored.state : 'waiting';
	if (gone.has(stored.id) || entry.rev >= (stored.rev || 0)) return;
	add(Object.assign(entry, {rev: 0}, stored, {state, isUnknown: !isRefused}));
	if (isRefused) entry.resolve?.(entry);
}
async function look(isNews) {
	const key = vault.keyInUse(),
		rows = await vault.inTurn(() => vault.ask('entries', 'getAll')).catch(error => {
			// A store that is always too slow must not keep its entries for ever.
			error.late?.then(late => takeRows(late, key), () => {});
			throw error;
		});
	await takeRows(rows, key, isNews);
}
async function takeRows(rows, key, isNews) {
	const newer = rows.filter(row => row.person === owner && !(find(row.id)?.rev >= (row.rev || 0))),
		stored = await Promise.all(newer.map(row => vault.unseal(row, key).catch(() => null)));
	if (key !== vault.keyInUse() || !stored.some(Boolean)) return;
	for (const entry of stored) if (entry) take({...entry, isStored: true, isAtRisk: ''}, isNews);
	tell();
	// Its own tab sends it first.
	clearTimeout(timer);
	timer = setTimeout(send, 2000);
}
tabs.onmessage = async ({data: {person, ids, index}}) => {
	if (person !== owner) return;
	// A late write of this tab may put back a row that the other tab has deleted.
	ids.filter(find).forEach(deleteRow);
	if (index) return arrive(ids[0], index);
	await look(true).catch(() => {});
	ids.forEach(id => gone.add(id) && drop(find(id)));
	tell();
};
const deleteRow = id => vault.remove(id).then(() => undeleted.delete(id), () => undeleted.add(id));
// A tab may close before it has told the others, a full store may have room again, and a silent one may answer.
async function tidy() {
	undeleted.forEach(deleteRow);
	const failed = list.filter(e => e.isAtRisk === 'failed' && e.state !== 'recorded');
	failed.forEach(keep);
	if (!failed.length) outdated.splice(0).forEach(dismiss);
	await look().catch(() => {});
	if (status.isStoreSilent && !vault.isSilent()) {
		status.isStoreSilent = false;
		tell();
	}
}
setInterval(tidy, 15000);
// A page that is being left starts no transaction: WebKit would freeze it with its lock.
addEventListener('visibilitychange', () => document.hidden || tidy());
vault.watch(() => {
	status.isStoreSilent = true;
	tell();
	tidy();
});

// All events of a lesson have its day. A final mark is judged by the marks of all days, and a void may name one.
const mayBuildOn = (entry, first) =>
	entry.page && entry.page === first.page && entry.events.some(e => e.finalMarkSet || e.entryVoided || e.day === first.events[0].day);
const isHeld = (entry, held) => held.some(first => first === entry || mayBuildOn(entry, first));
// Those that wait neither for her look, nor behind one that does.
function sendable() {
	const shown = foreign();
	return list.filter(e => isUnsent(e) && !isHeld(e, shown));
}
async function send() {
	if (sending) return;
	sending = true;
	clearTimeout(timer);
	// A file that does not go up holds back only the entries that may build on its lesson: a full disk may last for weeks.
	const held = [],
		mayGo = e => !isHeld(e, held);
	for (let entry; !status.signedOut && (entry = sendable().find(mayGo));) {
		await entry.kept;
		if (!isUnsent(entry) || (await sendOne(entry))) continue;
		for (const e of having('saving')) e.state = 'waiting';
		tell();
		if (!lacksFile(entry)) break;
		held.push(entry);
	}
	sending = false;
	const next = sendable(),
		stopped = having('saving').filter(e => !next.includes(e));
	for (const e of stopped) e.state = 'waiting';
	if (stopped.length) tell();
	wait = next.length ? Math.min(Math.max(wait * 2, 1000), 15000) : 0;
	if (wait) timer = setTimeout(send, wait);
}
const unreached = () => {
	throw Object.assign(new api.Failure({}, true), {isUnreached: true});
};
const uploaded = new WeakSet(),
	lacksFile = entry => entry.files?.some(file => !uploaded.has(file));
async function deliver(entry) {
	if (lacksFile(entry)) await (await import('./files.js').catch(unreached)).uploadFilesOf(entry, uploaded);
	if (!list.includes(entry)) return undefined;
	if (entry.files?.length && !entry.isUploaded) {
		entry.isUploaded = true;
		await keep(entry);
	}
	// The journal would take these twice. And a voided work would take along marks that another device has put meanwhile.
	const needsLook = e => (e.entryVoided ? entry.works?.length : !e.replaces && (e.homeworkSet || e.workSet || e.commentAdded)),
		page = entry.state === 'waiting' && (entry.seen || entry.events.some(needsLook)) && (await readDay(entry)),
		joining = () => rest.load().catch(unreached);
	if (!list.includes(entry)) return undefined;
	const compared = (page || (entry.replaced && (entry.state === 'waiting' || entry.hasWaited))) && (await joining()),
		sent = page ? compared.sendUnlessDouble(entry, page) : compared ? compared.sendUnlessOvertaken(entry) : api.send('JournalService/Append', entry.text);
	return sent.catch(async error => {
		if (error.rule) await (await rest.load().catch(() => null))?.explainRefusal(entry, error);
		if (error.rule && (entry.page || entry.isAgain || entry.isUploaded || entry.replaced)) await (await joining()).rejoin(entry, error);
		throw error;
	});
}
/** A page that she may not read any more must not keep the others from being read. @param {any} error */
export function passRefusal(error) {
	if (error.offline || error.code === 8 || error.code === 16) throw error;
}
// A planned work stands on a later day than its event.
export const readDay = ({page, plans, seen, events: [{day}]}) =>
	api.fresh('GetPage', {page, fromDay: day, toDay: plans ? 0 : day, handedInWork: seen?.work}).catch(passRefusal);
function arrive(id, index) {
	const entry = find(id);
	gone.add(id);
	api.knows(index);
	if (entry?.state === 'recorded') return;
	if ((entry?.state === 'waiting' || entry?.hasWaited) && isListed(entry)) arrived.push(entry);
	if (entry) Object.assign(entry, {state: 'recorded', index}).resolve?.(entry);
	tell();
}
// A stored page may be older than an entry that is recorded. So an own device keeps the entry until all pages are read anew.
const RECORDED = 'recorded ';
// True when the next one may go.
async function sendOne(entry) {
	const answer = await deliver(entry).catch(error => error),
		{id} = entry,
		person = owner;
	// Its author may have left meanwhile. It is sent again when he is back, and has the same answer.
	if (!list.includes(entry) || entry.state === 'recorded') return true;
	const {index, code, rule} = answer;
	if (answer instanceof Error) {
		status.signedOut ||= code === 16;
		// Only a verdict says what became of an earlier attempt. A wrong form (3) was never recorded.
		entry.isUnknown = answer.offline || (entry.isUnknown && !rule && !answer.isVerdict && code !== 3);
		if (status.signedOut || entry.isUnknown || code === 8) {
			status.cause = api.causeOf(answer);
			return false;
		}
	}
	wait = 0;
	status.cause = '';
	if (index) {
		if (entry.page) await device.keep(RECORDED + id, {...plain(entry), files: [], state: 'recorded', index});
		await deleteRow(id);
		tabs.postMessage({person, ids: [id], index});
		arrive(id, index);
	} else if (entry.needlessIf?.includes(rule) || (entry.events[0]?.messageRead && rule === 'RULE_CONVERSATION_CLOSED')) {
		await dismiss(entry);
	} else {
		await keep(Object.assign(entry, {state: 'refused', why: answer.message, code, rule, isAgain: false}));
		entry.resolve?.(entry);
	}
	return true;
}
addEventListener('online', send);
device.onOwn(send);
api.onLink(isBack => {
	status.signedOut ||= api.link.isRefused;
	if (api.link.state) for (const e of having('saving')) e.state = 'waiting';
	if (isBack) send();
	tell();
});

// When nothing is on its way any more, or five seconds later.
export async function sent() {
	let stop;
	await new Promise(done => {
		setTimeout(done, 5000);
		stop = watch(() => having('saving').length || done());
	});
	stop();
}

// What a table has read anew need not be drawn from here any more.
export function settle(page, index) {
	for (let i = list.length - 1; i >= 0; i--)
		if (list[i].page === page && list[i].state === 'recorded' && +list[i].index <= +index) list.splice(i, 1);
}
// All stored pages have been read anew at this index.
export async function settleStored(index) {
	for (const {value} of await device.find(RECORDED)) if (+value.index <= +index) await device.drop(RECORDED + value.id);
}
// After a restore only the journal knows what is recorded.
api.onRestore(() => {
	having('recorded').forEach(drop);
});
// What somebody has written in an entry.
export const textsIn = ({events, personal}) => [
	...events.map(({homeworkSet, lessonHeld, workPlanned}) => homeworkSet?.text || lessonHeld?.topic || workPlanned?.title),
	...new Set(personal.map(p => p.text))
];

// What could not be kept in the browser's store waits here for its author, as long as the window is open.
let owner = '';
const left = new Map();
function forget() {
	arrived.length = 0;
	status.cause = '';
}

// Before the vault gets another key, so that no entry is sent or stored in another name.
export function setAside() {
	outdated.length = 0;
	left.set(owner, [...(left.get(owner) || []), ...list.splice(0)]);
}
// The vault must be unlocked for this person.
export async function signedIn(person) {
	setAside();
	const old = left.get(person) || [];
	if (person !== owner) forget();
	left.delete(person);
	owner = person;
	status.signedOut = false;
	const [kept, recorded] = await Promise.all([vault.mine('entries').catch(() => []), device.find(RECORDED), drafts.turnTo(person)]);
	for (const {value} of recorded.sort((a, b) => a.value.index - b.value.index))
		if (!kept.some(k => k.id === value.id) && gone.add(value.id)) add({...value, n: 0});
	for (const e of kept) take({...e, isStored: true});
	for (const e of old) take({...e, isStored: false, isAtRisk: 'failed'});
	tell();
	send();
}
export async function signedOut() {
	status.signedOut = true;
	forget();
	setAside();
	await vault.unlock('', '');
	await drafts.turnTo('');
}

// For screens that go on only when the school has answered: {index}, or a Failure with the reason.
export async function record(what, ...events) {
	const place = location.hash,
		entry = append({role: me.role, what, events});
	await entry.done;
	if (entry.state === 'recorded') return entry;
	// Whoever has gone on to another screen meanwhile finds it under «Не записано».
	if (location.hash === place) dismiss(entry);
	throw Error(entry.why);
}
