// A device that its owner has marked as her own. It keeps her key and a copy of what she has read, so that the journal opens
// without a network. On any other device this module keeps nothing.
import * as vault from './vault.js';
import {addDays, now, setServerTime} from './dates.js';
import {storeName} from './place.js';

const DAY_MS = 864e5,
	KEEP_MS = 7 * DAY_MS;
// Whose device this is. Somebody who stays signed in and has said no has a minus before the id.
const MARK = storeName('own');
// The id of the row that has the key.
const OWNER = '!owner';

/** @typedef {{person: string, stays: boolean, epoch: string, blockedIndex?: number}} Session */
/** The session whose pages are stored. @type {?Session} */
let owner = null;
export const isOwn = () => owner !== null;

/** @param {{person: string, stays: boolean}} session */
export const isMarked = ({person, stays}) => localStorage[MARK] === person || (stays && localStorage[MARK] !== `-${person}`);
/** @param {string} person @param {boolean} isHers */
export function mark(person, isHers) {
	localStorage[MARK] = isHers ? person : `-${person}`;
}
export const unmark = () => localStorage.removeItem(MARK);

/** A browser that keeps nothing has no copies, and that is no error. @param {string} act @param {unknown} [value] */
const pages = (act, value) => vault.ask('pages', act, value).catch(() => undefined);
/** A clock that was set back must not prolong the seven days. @param {{at: number}} row */
const isFresh = ({at}) => Date.now() - at < KEEP_MS && at - Date.now() < DAY_MS;
/** @param {string} prefix */
const beginningWith = prefix => IDBKeyRange.bound(prefix, `${prefix}\uffff`);

/** @type {Set<() => void>} */
const emptied = new Set();
/** @param {() => void} f is called when all copies are deleted */
export const onEmpty = f => emptied.add(f);
function clear() {
	emptied.forEach(f => f());
	return pages('clear');
}
/** @type {Set<() => void>} */
const owned = new Set();
/** @param {() => void} f is called when a session begins on an own device */
export const onOwn = f => owned.add(f);
/** Deletes the key and all stored pages. Drafts and waiting entries are in other tables. */
export async function forget() {
	owner = null;
	await clear();
}
/** The same, unless the pages are somebody else's, who has signed in in another tab. @param {string} person */
export async function refuse(person) {
	owner = null;
	if ((await pages('get', OWNER))?.person === person) await clear();
}
/** Deletes what is older than seven days. */
export async function expire() {
	const row = await pages('get', OWNER);
	if (row && !isFresh(row)) await forget();
	else if (row) for (const copy of (await pages('getAll')) || []) if (!isFresh(copy)) await pages('delete', copy.id);
}

async function keepKey() {
	if (owner) await pages('put', {id: OWNER, ...owner, key: vault.keyInUse(), at: Date.now(), skew: now() - Date.now()});
}
/** Another tab may have signed out, or signed somebody else in. @param {?Session} whose */
const isStillOwner = async whose => whose !== null && (await pages('get', OWNER))?.person === whose.person && owner === whose;
/** The school has confirmed the session again: the seven days count from here. */
export async function prolong() {
	if (await isStillOwner(owner)) await keepKey();
}
/**
 * The school has confirmed this session, and the vault is unlocked for it.
 * @param {Session} session
 */
export async function begin({person, stays, epoch}) {
	const row = await pages('get', OWNER),
		isKept = isMarked({person, stays}) && vault.keyInUse() !== null;
	const holds = row && isKept && row.person === person && row.epoch === epoch && isFresh(row);
	if (row && !holds) await forget();
	owner = isKept ? {person, stays, epoch, blockedIndex: holds ? row.blockedIndex : 0} : null;
	await keepKey();
	if (!owner) return;
	owned.forEach(f => f());
	// Otherwise a browser that is short of room may delete what waits. Firefox asks the person first.
	navigator.storage?.persist?.().catch(() => {});
}
/** After a restore the copies may show what the journal has lost. @param {string} epoch */
export async function restored(epoch) {
	if (!owner) return;
	Object.assign(owner, {epoch, blockedIndex: 0});
	await clear();
	await keepKey();
}
/** The copies may have texts that the head has blocked at this index. @param {number} index */
async function blocked(index) {
	const whose = owner;
	if (!whose || index <= (whose.blockedIndex || 0) || !(await isStillOwner(whose))) return;
	whose.blockedIndex = index;
	await clear();
	await keepKey();
}
/** The session of the last time, for a start without a network. @returns {Promise<(Session & {key: CryptoKey}) | undefined>} */
export async function lastSession() {
	const row = await pages('get', OWNER);
	if (row && !isFresh(row)) await forget();
	return row && isFresh(row) && isMarked(row) ? row : undefined;
}
/** @param {Session & {skew?: number}} session of lastSession() */
export function resume({person, stays, epoch, blockedIndex, skew = 0}) {
	owner = {person, stays, epoch, blockedIndex};
	setServerTime(Date.now() + skew);
}

/**
 * @param {string} id
 * @param {unknown} value JSON, or a Blob. It is read before this returns.
 * @param {number} ms the time that the value is of
 */
export async function keep(id, value, ms = now()) {
	const whose = owner;
	if (!whose) return;
	const sealed = await vault.seal({value, ms}, vault.keyInUse());
	if (await isStillOwner(whose)) await pages('put', {id, at: Date.now(), ...sealed});
}
/** @param {string} id */
export const drop = id => pages('delete', id);
/** The copies whose ids begin so, the newest first. @param {string} prefix @returns {Promise<{value: any, ms: number}[]>} */
export async function find(prefix) {
	const rows = /** @type {{at: number}[]} */ ((owner && (await pages('getAll', beginningWith(prefix)))) || []);
	const copies = await Promise.all(rows.filter(isFresh).map(row => vault.unseal(row).catch(() => null)));
	return copies.filter(Boolean).sort((a, b) => b.ms - a.ms);
}

// ---- answers of the journal ----

/** @typedef {Record<string, any>} Message */
const STORED = /^(Get(Access|School|Person|Page|Control|Timetable|Diary|Class)|List(Pages|Messages|Absences))$/;
/** @param {string} method */
export const stores = method => owner !== null && STORED.test(method);

/** @param {string} method @param {Message} request */
function nameOf(method, request) {
	const fields = Object.entries(request).filter(([name, value]) => value && name !== 'minIndex');
	return method + JSON.stringify(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))));
}
// A timetable is asked for the days around today, so tomorrow's request is another one.
/** @param {string} method @param {Message} request */
const isByDays = (method, request) => method === 'GetTimetable' && request.fromDay && request.toDay;
/** @param {string} method @param {Message} request */
const nameOfDays = (method, request) => `days ${nameOf(method, {...request, fromDay: 0, toDay: 0})}`;

/** @param {Message} [access] */
const isOfStaff = access => (access?.grants || []).some((/** @type {Message} */ g) => !/GUARDIAN|PUPIL/.test(g.role));

/** @param {string} method @param {Message} request @param {Message} answer @param {number} [ms] */
export async function keepAnswer(method, request, answer, ms) {
	if (answer.blockedIndex) await blocked(+answer.blockedIndex);
	// Whoever has left the staff keeps no copies of pages.
	if (method === 'GetAccess' && !isOfStaff(answer) && isOfStaff(await findAnswer(method, request))) {
		await clear();
		await keepKey();
	}
	// A slow answer may be from before the block.
	if (+answer.index < (owner?.blockedIndex || 0)) return undefined;
	if (!isByDays(method, request)) return keep(nameOf(method, request), answer, ms);
	const {fromDay, toDay} = request;
	return keep(`${nameOfDays(method, request)}${fromDay}-${toDay}`, {fromDay, toDay, answer}, ms);
}
/**
 * The stored answer, with its time as storedAtMs. Each day of a timetable comes from the newest copy that has it.
 * @param {string} method
 * @param {Message} request
 * @returns {Promise<Message | undefined>}
 */
export async function findAnswer(method, request) {
	if (!isByDays(method, request)) {
		const [copy] = await find(nameOf(method, request));
		return copy && {...copy.value, storedAtMs: copy.ms};
	}
	const copies = await find(nameOfDays(method, request)),
		lessons = [],
		used = new Set();
	for (let day = request.fromDay; day <= request.toDay; day = addDays(day, 1)) {
		const copy = copies.find(({value}) => value.fromDay <= day && day <= value.toDay);
		if (!copy) return undefined;
		used.add(copy);
		lessons.push(...(copy.value.answer.lessons || []).filter((/** @type {Message} */ lesson) => lesson.day === day));
	}
	const oldest = copies.findLast(copy => used.has(copy));
	return oldest && {...oldest.value.answer, lessons, storedAtMs: oldest.ms};
}
