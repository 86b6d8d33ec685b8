// Entries on their way into the journal. Each is kept, sent in its turn, and sent again byte for byte until there is an
// answer: so it is recorded once, however often the network breaks.
import * as api from './api.js';
import * as device from './device.js';
import * as drafts from './drafts.js';
import * as vault from './vault.js';
import {now, today} from './dates.js';
import {me} from './me.js';

// An entry: {id, n, path text of the request, events, personal, role, what, due, page, href, at, files, state, why, index,
// isUnknown, isUploaded, code, isAtRisk: the browser has not stored it}
// state: saving (on its way), waiting (no network), recorded (a majority has it), refused.
const list = [],
	watchers = new Set();
let sending = false,
	wait = 0,
	timer = 0;
// cause: why entries wait, as api.causeOf() says it.
export const status = {signedOut: false, cause: ''};
// What had to wait in this window, and is recorded.
export const arrived = [];

export const watch = f => {
	watchers.add(f);
	f();
	return () => watchers.delete(f);
};
const tell = () => watchers.forEach(f => f());
drafts.watch(tell);
export const entries = () => list;
export const having = state => list.filter(e => e.state === state);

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

// Puts events into the journal as one entry: all or none. They are of today unless they say another day.
// what, due: for the list of what waits. page: whose table shows it. files: [{blob}], which the events name by their hashes.
// pupil: as for onPageOf(). Only the request has these texts apart, so tables draw the entry as on any page.
export function append({role, events: said, what, due = 0, page = '', pupil = '', files = []}) {
	const parts = [],
		number = (key, value) => (value instanceof About ? parts.push({...value}) : value),
		events = JSON.parse(JSON.stringify(said, number)).map(e => ({day: today(), ...e})),
		personal = [...parts];
	const id = btoa(String.fromCharCode(...newId())); // As JSON carries bytes.
	const request = {draft: {entryId: id, actor: {role}, events: JSON.parse(JSON.stringify(onPageOf(pupil, events), number))}};
	if (parts.length) request.personal = parts;
	const entry = {
		id,
		n: (list.at(-1)?.n || 0) + 1,
		text: JSON.stringify(request),
		events,
		personal,
		what,
		due,
		page,
		role,
		files: files.map(file => ({...file})),
		href: location.hash,
		at: now(),
		isAtRisk: 'writing',
		state: wait || api.link.state || status.signedOut ? 'waiting' : 'saving'
	};
	entry.done = new Promise(resolve => {
		entry.resolve = resolve;
	});
	list.push(entry);
	tell();
	entry.kept = keep(entry);
	send();
	return entry;
}
// Without what belongs to this window alone.
const plain = entry => ({...entry, done: undefined, resolve: undefined, kept: undefined, isAtRisk: undefined});
async function keep(entry) {
	entry.isAtRisk = await vault.put(plain(entry), me.short).then(
		() => '',
		() => 'failed'
	);
	if (entry.isAtRisk) tell();
}

// All events of a lesson have its day. A final mark is judged by the marks of all days, and a void may name one.
const mayBuildOn = (entry, first) =>
	entry.page === first.page && entry.events.some(e => e.finalMarkSet || e.entryVoided || e.day === first.events[0].day);
async function send() {
	if (sending) return;
	sending = true;
	clearTimeout(timer);
	// A file that does not go up holds back only the entries that may build on its lesson: a full disk may last for weeks.
	const held = [],
		isUnsent = e => e.state === 'saving' || e.state === 'waiting',
		mayGo = e => isUnsent(e) && !held.some(first => mayBuildOn(e, first));
	for (let entry; !status.signedOut && (entry = list.find(mayGo));) {
		await entry.kept;
		if (await sendOne(entry)) continue;
		for (const e of having('saving')) e.state = 'waiting';
		tell();
		if (!entry.files?.some(file => !uploaded.has(file))) break;
		held.push(entry);
	}
	sending = false;
	wait = list.some(isUnsent) ? Math.min(Math.max(wait * 2, 1000), 15000) : 0;
	if (wait) timer = setTimeout(send, wait);
}
// A majority has the files before it gets the entry that names them. Each attempt sends those that this window has not
// sent: the school may have deleted a file that nothing named for weeks.
const uploaded = new WeakSet();
async function deliver(entry) {
	for (const file of entry.files || []) {
		if (uploaded.has(file)) continue;
		const {upload} = await import('./files.js').catch(() => {
			throw Object.assign(new api.Failure({}, true), {isUnreached: true});
		});
		try {
			await upload(file, entry.role);
		} catch (error) {
			const isForGood = !error.offline && error.code !== 8 && error.code !== 16;
			// An earlier attempt may have recorded the entry. Then only the journal's answer to it counts.
			if (!isForGood || !entry.isUploaded) throw Object.assign(error, {isVerdict: isForGood});
		}
		uploaded.add(file);
	}
	if (!list.includes(entry)) return undefined;
	if (entry.files?.length && !entry.isUploaded) {
		entry.isUploaded = true;
		await keep(entry);
	}
	return list.includes(entry) ? api.send('JournalService/Append', entry.text) : undefined;
}
// A stored page may be older than an entry that is recorded. So an own device keeps the entry until all pages are read anew.
const RECORDED = 'recorded ';
// True when the next one may go.
async function sendOne(entry) {
	const answer = await deliver(entry).catch(error => error);
	// Its author has left meanwhile. It is sent again when he is back, and has the same answer.
	if (!list.includes(entry)) return true;
	if (!(answer instanceof Error)) {
		if (entry.page) await device.keep(RECORDED + entry.id, {...plain(entry), files: [], state: 'recorded', index: answer.index});
		if (entry.state === 'waiting') arrived.push(entry);
		Object.assign(entry, {state: 'recorded', index: answer.index});
		wait = 0;
		status.cause = '';
		api.knows(answer.index);
		await vault.remove(entry.id).catch(() => {});
	} else {
		status.signedOut ||= answer.code === 16;
		// Only a verdict says what became of an earlier attempt. A wrong form (3) was never recorded.
		entry.isUnknown = answer.offline || (entry.isUnknown && !answer.rule && !answer.isVerdict && answer.code !== 3);
		if (status.signedOut || entry.isUnknown || answer.code === 8) {
			status.cause = api.causeOf(answer);
			return false;
		}
		wait = 0;
		status.cause = '';
		Object.assign(entry, {state: 'refused', why: answer.message, code: answer.code});
		await keep(entry);
	}
	entry.resolve?.(entry);
	tell();
	return true;
}
addEventListener('online', send);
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
export function replace(old, entry) {
	list[list.indexOf(old)] = entry;
	entry.kept = keep(entry).then(() => entry.isAtRisk || vault.remove(old.id).catch(() => {}));
	tell();
	send();
}

// What could not be kept in the browser's store waits here for its author, as long as the window is open.
let owner = '';
const left = new Map();
function forget() {
	arrived.length = 0;
	status.cause = '';
}

// Before the vault gets another key, so that no entry is sent or stored in another name.
export function setAside() {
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
	const [kept, recorded] = await Promise.all([vault.mine('entries'), device.find(RECORDED), drafts.turnTo(person)]);
	list.push(...recorded.map(copy => copy.value).filter(r => !kept.some(k => k.id === r.id)));
	list.sort((a, b) => a.index - b.index);
	for (const entry of [...kept, ...old.filter(o => !kept.some(k => k.id === o.id))].sort((a, b) => a.n - b.n))
		if (entry.state !== 'recorded')
			list.push({...entry, isUnknown: true, state: entry.state === 'refused' ? 'refused' : 'waiting'});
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
