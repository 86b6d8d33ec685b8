// Entries on their way into the journal. Each is kept, sent in its turn, and sent again byte for byte until there is an
// answer: so it is recorded once, however often the network breaks.
import * as api from './api.js';
import * as vault from './vault.js';
import {now, today} from './dates.js';
import {me} from './me.js';

// An entry: {id, n, path text of the request, events, personal, role, what, due, page, state, why, index, isUnknown}
// state: saving (on its way), waiting (no network), recorded (a majority has it), refused.
const list = [],
	watchers = new Set();
let sending = false,
	wait = 0,
	timer = 0;
export const status = {signedOut: false, pencil: ''};
// Of each page what is in pencil: it outlives a look at another screen.
export const pencils = new Map();

export const watch = f => {
	watchers.add(f);
	f();
	return () => watchers.delete(f);
};
const tell = () => watchers.forEach(f => f());
export const entries = () => list;
export const having = state => list.filter(e => e.state === state);
export function setPencil(text) {
	if (status.pencil !== text) {
		status.pencil = text;
		tell();
	}
}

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

// Puts events into the journal as one entry: all or none. They are of today unless they say another day.
// what, due: for the list of what waits. page: whose table shows it.
export function append({role, events: said, what, due = 0, page = ''}) {
	const personal = [],
		number = (key, value) => (value instanceof About ? personal.push({...value}) : value),
		events = JSON.parse(JSON.stringify(said, number)).map(e => ({day: today(), ...e}));
	const id = btoa(String.fromCharCode(...newId())); // As JSON carries bytes.
	const request = {draft: {entryId: id, actor: {role}, events}};
	if (personal.length) request.personal = personal;
	const entry = {
		id,
		n: (list.at(-1)?.n || 0) + 1,
		text: JSON.stringify(request),
		events,
		personal,
		what,
		due,
		page,
		state: wait ? 'waiting' : 'saving'
	};
	entry.done = new Promise(resolve => {
		entry.resolve = resolve;
	});
	list.push(entry);
	tell();
	entry.kept = vault.put(plain(entry), me.short).catch(() => {});
	send();
	return entry;
}
// Without what belongs to this window alone.
const plain = entry => ({...entry, done: undefined, resolve: undefined, kept: undefined});

async function send() {
	if (sending) return;
	sending = true;
	clearTimeout(timer);
	for (let entry; !status.signedOut && (entry = list.find(e => e.state === 'saving' || e.state === 'waiting'));) {
		await entry.kept;
		if (!(await sendOne(entry))) break;
	}
	sending = false;
}
// True when the next one may go.
async function sendOne(entry) {
	const answer = await api.send('JournalService/Append', entry.text).catch(error => error);
	// Its author has left meanwhile. It is sent again when he is back, and has the same answer.
	if (!list.includes(entry)) return true;
	if (!(answer instanceof Error)) {
		Object.assign(entry, {state: 'recorded', index: answer.index});
		wait = 0;
		api.knows(answer.index);
		await vault.remove(entry.id).catch(() => {});
	} else {
		status.signedOut ||= answer.code === 16;
		// Only a verdict says what became of an earlier attempt. A wrong form (3) was never recorded.
		entry.isUnknown = answer.offline || (entry.isUnknown && !answer.rule && answer.code !== 3);
		if (status.signedOut || entry.isUnknown || answer.code === 8) {
			pause();
			return false;
		}
		Object.assign(entry, {state: 'refused', why: answer.message});
		await vault.put(plain(entry), me.short).catch(() => {});
	}
	entry.resolve?.(entry);
	tell();
	return true;
}
// Nobody answered. All that is not recorded waits, and says so.
function pause() {
	wait = Math.min(Math.max(wait * 2, 1000), 15000);
	for (const e of list) if (e.state === 'saving') e.state = 'waiting';
	timer = setTimeout(send, wait);
	tell();
}
addEventListener('online', send);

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
// After a restore only the journal knows what is recorded.
api.onRestore(() => {
	for (const entry of having('recorded')) list.splice(list.indexOf(entry), 1);
});
// What somebody has written in an entry.
export const textsIn = ({events, personal}) => [
	...events.map(({homeworkSet, lessonHeld}) => homeworkSet?.text || lessonHeld?.topic),
	...personal.map(p => p.text)
];
export function dismiss(entry) {
	list.splice(list.indexOf(entry), 1);
	vault.remove(entry.id).catch(() => {});
	tell();
}

// What could not be kept in the browser's store waits here for its author, as long as the window is open.
let owner = '';
const left = new Map();
function forget() {
	pencils.clear();
	status.pencil = '';
}

export async function signedIn(person, key) {
	left.set(owner, [...(left.get(owner) || []), ...list.splice(0)]);
	const old = left.get(person) || [];
	if (person !== owner) forget();
	left.delete(person);
	owner = person;
	status.signedOut = false;
	await vault.unlock(person, key);
	const kept = await vault.mine().catch(() => []);
	for (const entry of [...kept, ...old.filter(o => !kept.some(k => k.id === o.id))].sort((a, b) => a.n - b.n))
		if (entry.state !== 'recorded')
			list.push({...entry, isUnknown: true, state: entry.state === 'refused' ? 'refused' : 'waiting'});
	tell();
	send();
}
export function signedOut() {
	status.signedOut = true;
	forget();
	left.set(owner, list.splice(0));
	return vault.unlock('', '');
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
