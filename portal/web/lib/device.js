// A device that its owner has marked as her own. It keeps her key and a copy of what she has read, so that the journal opens
// without a network. On any other device this module keeps nothing.
import * as vault from './vault.js';
import {addDays, now, setServerTime} from './dates.js';
import {storeName} from './place.js';

const DAY_MS = 864e5;
export const KEEP_MS = 21 * DAY_MS;
// The key that stores the id of the device's owner. The id has a minus if the person stays signed in but has said no.
const MARK = storeName('own');
// The owner's name for signing in. The second copy outlives a sign-out, like the cookie that replaces the code of her card.
const LOGINS = [storeName('own-login'), storeName('known-login')];
export const ownLogin = () => localStorage[LOGINS[0]] || localStorage[LOGINS[1]] || '';
// The id of the first row, which has the key.
const OWNER = '!owner';
// A deletion that the store has not confirmed: 'copies', or 'all' with the key. It outlives the window.
const TO_DELETE = storeName('to-delete');
// Set while it is uncertain whether the pages may be kept. It outlives the window, which may close before the school answers.
const IN_DOUBT = storeName('in-doubt');

/** @typedef {{id?: string, person: string, stays: boolean, epoch: string, token?: string, blockedIndex?: number, login?: string, isKnownDevice?: boolean}} Session */
/** The session whose pages are stored. @type {?Session} */
let owner = null;
export const isOwn = () => owner !== null;
let isWaiting = false;
/** Whether this is a personal device on which begin() has to be called again when the store answers. */
export const waitsForStore = () => isWaiting;

/** @param {{person: string, stays: boolean}} session */
export const isMarked = ({person, stays}) => localStorage[MARK] === person || (stays && localStorage[MARK] !== `-${person}`);
/** @param {string} person @param {boolean} isHers */
export function mark(person, isHers) {
	localStorage[MARK] = isHers ? person : `-${person}`;
	LOGINS.forEach(name => localStorage.removeItem(name));
}
export const unmark = () => [MARK, LOGINS[0]].forEach(name => localStorage.removeItem(name));

async function finishDeletion() {
	const what = localStorage[TO_DELETE];
	if (!what) return;
	await vault.ask('pages', 'delete', IDBKeyRange.lowerBound(OWNER, what !== 'all'));
	if (localStorage[TO_DELETE] === what) localStorage.removeItem(TO_DELETE);
}
/** Finishes a pending deletion first, so that no deleted data is read. @param {string} act @param {unknown} [value] */
const askPages = (act, value) => finishDeletion().then(() => vault.ask('pages', act, value));
/** A browser that keeps nothing has no copies, and that is no error. @param {string} act @param {unknown} [value] */
const pages = (act, value) => askPages(act, value).catch(() => undefined);
vault.watch(() => finishDeletion().catch(() => {}));
export const ownerRow = () => pages('get', OWNER);
/** @typedef {{at: number, skew?: number}} Contact */
const contact = () => ({at: Date.now(), skew: now() - Date.now()});
/** A clock that was set back must not extend the life of the copies. @param {Contact} row @param {number} ms the school's time */
const isFresh = ({at, skew = 0}, ms) => ms - at - skew < KEEP_MS && at + skew - ms < DAY_MS;
/** The clock may have been corrected since. Returns undefined if the pages are locked. @param {Contact} row */
const skewOf = row => [row.skew || 0, 0].find(skew => isFresh(row, Date.now() + skew));
/** @param {string} prefix */
const beginningWith = prefix => IDBKeyRange.bound(prefix, `${prefix}\uffff`);

/** @type {Set<() => void>} */
const emptied = new Set();
/** @param {() => void} f is called when all copies are deleted */
export const onEmpty = f => emptied.add(f);
function clear(keepsKey = true) {
	emptied.forEach(f => f());
	localStorage[TO_DELETE] = keepsKey ? (localStorage[TO_DELETE] ?? 'copies') : 'all';
	return finishDeletion().catch(() => {});
}
/** @type {Set<() => void>} */
const owned = new Set();
/** @param {() => void} f is called when a session begins on an own device */
export const onOwn = f => owned.add(f);
/** This window no longer uses the stored pages. They may be those of the next person by now. */
export function letGo() {
	owner = null;
	isWaiting = false;
}
/** Deletes the key and all stored pages. Drafts and waiting entries are in other tables. */
export async function forget() {
	letGo();
	await vault.inTurn(() => clear(false));
}
/** @param {string} person @param {object} change */
export const amend = (person, change) =>
	vault.inTurn(async () => {
		const row = await ownerRow();
		if (row?.person === person) await pages('put', {...row, ...change});
	});
/**
 * Asks whether the pages may be kept. An expired session alone deletes nothing, and neither does the device's clock.
 * @param {(question: object) => Promise<Message>} ask
 */
export async function askIfPagesStay(ask) {
	const row = await ownerRow();
	if (row?.person !== owner?.person) owner = null;
	if (!row) return;
	const {token, blockedIndex, isOfStaff, children} = row,
		mayStay = token && (await ask({token, blockedIndex, isOfStaff, children})).mayStay && isFresh(row, now());
	// Another tab may have signed in.
	if ((await ownerRow())?.token === token) await (mayStay ? amend(row.person, contact()) : forget());
}

/** Another tab may have signed out, or signed somebody else in. @param {?Session} whose */
const isStillOwner = async whose => whose !== null && (await ownerRow())?.person === whose.person && owner === whose;
/**
 * The school has confirmed this session, and the vault is unlocked for it.
 * @param {Session} session
 */
export async function begin({id, person, stays, epoch, token, login, isKnownDevice}) {
	const row = await askPages('get', OWNER).catch(() => null),
		key = vault.keyInUse(),
		isKept = isMarked({person, stays}) && key !== null,
		// A store that does not answer has not said whose copies it has, or whether they may be kept.
		isUnknown = row === null && vault.isSilent();
	const holds = row && isKept && row.person === person && row.epoch === epoch && isFresh(row, now());
	if (isUnknown ? !isKept : row && !holds) await forget();
	doubt(false);
	isWaiting = isKept && isUnknown;
	owner = isKept && !isUnknown ? {person, stays, epoch, blockedIndex: holds ? row.blockedIndex : 0} : null;
	if (!owner) return;
	for (const name of LOGINS.slice(0, isKnownDevice ? 2 : 1)) localStorage[name] = login;
	await askPages('put', {...(holds && row), id: OWNER, ...owner, sessionId: id, key, token, ...contact()}).catch(() => {
		isWaiting = owner !== null && vault.isSilent();
	});
	owned.forEach(f => f());
	// Without this, a browser that is short of space may delete waiting entries. Firefox asks the person first.
	navigator.storage?.persist?.().catch(() => {});
}
/** After a restore the copies may show what the journal has lost. @param {string} epoch */
export async function restored(epoch) {
	if (!owner) return;
	const {person} = Object.assign(owner, {epoch, blockedIndex: 0});
	await clear();
	await amend(person, {epoch, blockedIndex: 0});
}
/**
 * From the answer "no session" until the school has been asked whether the pages may stay, none of them opens.
 * @param {boolean} begins
 */
export function doubt(begins) {
	if (begins) localStorage[IN_DOUBT] = 'yes';
	else localStorage.removeItem(IN_DOUBT);
}
export const isInDoubt = () => IN_DOUBT in localStorage;
/** Returns the previous session, unless its pages are locked. */
export async function lastSession() {
	const row = await ownerRow();
	return row && !isInDoubt() && skewOf(row) !== undefined && isMarked(row) ? row : undefined;
}
/** @param {Session & Contact} session of lastSession() */
export function resume(session) {
	const {person, stays, epoch, blockedIndex} = session;
	owner = {person, stays, epoch, blockedIndex};
	isWaiting = false;
	setServerTime(Date.now() + (skewOf(session) || 0));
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
	if (await isStillOwner(whose)) await pages('put', {id, at: now(), ...sealed});
}
/** @param {string} id */
export const drop = id => pages('delete', id);
/** Returns the copies whose ids begin with the prefix, the newest first. @param {string} prefix @returns {Promise<{value: any, ms: number}[]>} */
export async function find(prefix) {
	const rows = /** @type {object[]} */ ((owner && (await lastSession()) && (await pages('getAll', beginningWith(prefix)))) || []);
	const copies = await Promise.all(rows.map(row => vault.unseal(row).catch(() => null)));
	return copies.filter(Boolean).sort((a, b) => b.ms - a.ms);
}

// ---- answers of the journal ----

/** @typedef {Record<string, any>} Message */
const STORED = /^(Get(Access|School|Person|Page|Control|Timetable|Diary|Class)|List(Pages|Messages|Absences|OtherWorks))$/;
/** @param {string} method */
export const stores = method => owner !== null && STORED.test(method);

/** @param {string} method @param {Message} request */
function nameOf(method, request) {
	const fields = Object.entries(request).filter(([name, value]) => value && name !== 'minIndex');
	return method + JSON.stringify(Object.fromEntries(fields.sort(([a], [b]) => (a < b ? -1 : 1))));
}
// A timetable is requested for the days around today, so tomorrow's request differs from today's.
/** @param {string} method @param {Message} request */
const isByDays = (method, request) => method === 'GetTimetable' && request.fromDay && request.toDay;
/** @param {string} method @param {Message} request */
const nameOfDays = (method, request) => `days ${nameOf(method, {...request, fromDay: 0, toDay: 0})}`;

/** @param {Message} [access] */
const hasPost = access => (access?.grants || []).some((/** @type {Message} */ g) => !/GUARDIAN|PUPIL/.test(g.role));
/** @param {{grants?: Api.Grant[]}} [access] */
const childrenIn = access => (access?.grants || []).filter(g => g.role === 'ROLE_GUARDIAN').map(g => g.pupil);
/** Deletes the copies after a block of texts, a dismissal, the end of a guardian's link, or when they are too old. @param {Message} access */
async function noteAccess(access) {
	const whose = owner,
		row = await ownerRow(),
		isOfStaff = hasPost(access);
	if (!whose || row?.person !== whose.person) return;
	const blockedIndex = (whose.blockedIndex = Math.max(row.blockedIndex || 0, access.blockedIndex || 0)),
		before = await findAnswer('GetAccess', {}),
		wasOfStaff = row.isOfStaff ?? hasPost(before),
		children = childrenIn(access),
		hasLostChild = childrenIn(before).some(pupil => !children.includes(pupil));
	if (blockedIndex > (row.blockedIndex || 0) || (wasOfStaff && !isOfStaff) || hasLostChild || !isFresh(row, now())) await clear();
	await amend(row.person, {blockedIndex, isOfStaff, children, ...contact()});
}

/** @param {string} method @param {Message} request @param {Message} answer @param {number} [ms] */
export async function keepAnswer(method, request, answer, ms) {
	if (method === 'GetAccess') await noteAccess(answer);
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
