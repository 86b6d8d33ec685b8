// What the browser keeps for a person, encrypted: waiting entries, drafts, and on an own device stored pages.
// Others at this computer see whose entries wait, and how many. The key comes with the author's session. Only device.js
// keeps it, and only on an own device.
import {schoolInPath, storeName} from './place.js';

let key = null,
	me = '';

// The store may stay silent: WebKit freezes a page that was left together with its lock, and other pages wait behind it.
export const STORE_MS = 5000;
/**
 * Fails if the browser has not answered in time. What was asked may still be done later: the error has it as `late`.
 * @template T
 * @param {Promise<T>} asking
 * @returns {Promise<T>}
 */
export function inTime(asking, onLate = () => {}) {
	return new Promise((resolve, reject) => {
		const timer = setTimeout(() => {
			onLate();
			reject(Object.assign(silence(), {late: asking}));
		}, STORE_MS);
		asking.then(resolve, reject).then(() => clearTimeout(timer));
	});
}
const silence = () => Error('Хранилище браузера не отвечает. Закройте браузер и откройте его снова.');
// The requests that are past their deadline, each with the name of its database.
const overdue = new Map(),
	watchers = new Set();
export const isSilent = () => overdue.size > 0;
/** @param {() => unknown} f is called when a database falls silent, and when it has answered after all */
export const watch = f => watchers.add(f);
// A silent database gets no new request. So nobody waits twice, and a late write cannot undo a newer one of this window.
function askUnlessSilent(name, request) {
	if ([...overdue.values()].includes(name)) return Promise.reject(silence());
	const asking = request(),
		tell = () => watchers.forEach(f => f());
	asking.catch(() => {}).then(() => overdue.delete(asking) && tell());
	return inTime(asking, () => {
		overdue.set(asking, name);
		tell();
	});
}

const done = request =>
	new Promise((resolve, reject) => {
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error);
	});
// The entries have a database of their own. A window of an older release may hold it open, so it cannot get more tables.
const databaseOf = table => (table === 'entries' ? 'zhurnal' : 'zhurnal-device');
const connections = {};
// Private windows may forbid the store. Then entries wait in memory, as long as the window is open.
async function open(name, table) {
	const request = indexedDB.open(name, 1),
		tables = table === 'entries' ? [table] : ['drafts', 'pages'];
	request.onupgradeneeded = () => tables.forEach(each => request.result.createObjectStore(each, {keyPath: 'id'}));
	return done(request);
}
function run(db, table, act, value) {
	if (act.startsWith?.('get')) return done(db.transaction(table).objectStore(table)[act](value));
	const writing = db.transaction(table, 'readwrite', {durability: table === 'entries' ? 'strict' : 'default'});
	if (act.call) act(writing.objectStore(table));
	else writing.objectStore(table)[act](value);
	return new Promise((resolve, reject) => {
		writing.oncomplete = resolve;
		writing.onabort = () => reject(writing.error);
	});
}
/**
 * Calls a method of a table, such as 'put'. What it writes is on the disk when it answers. After a failure it may be there or not.
 * @param {'entries' | 'drafts' | 'pages'} table
 * @param {string | Function} act a function gets the table, for one transaction
 * @param {unknown} [value]
 * @returns {Promise<any>}
 */
export function ask(table, act, value, name = storeName(databaseOf(table))) {
	const connect = () => (connections[name] ||= open(name, table)),
		attempt = async () => run(await connect(), table, act, value);
	return askUnlessSilent(name, () => {
		const first = connect();
		// An iPhone closes the connection of an app in the background.
		return attempt().catch(() => {
			if (connections[name] === first) delete connections[name];
			return attempt();
		});
	});
}
// Writes keep their order. So a draft is deleted only after the entry that it has become is stored.
let last = Promise.resolve();
/** @template T @param {() => Promise<T>} write @returns {Promise<T>} */
export function inTurn(write) {
	const result = last.then(write);
	last = result.catch(() => {});
	return result;
}
const bytes = text => Uint8Array.from(atob(text), c => c.charCodeAt(0));

// secret: the session's, or the CryptoKey that an own device has kept.
export async function unlock(person, secret) {
	me = person;
	key = null;
	if (!secret || !crypto.subtle) return;
	key =
		secret instanceof CryptoKey
			? secret
			: await crypto.subtle.importKey('raw', bytes(secret), 'AES-GCM', false, ['encrypt', 'decrypt']);
}
/** @returns {?CryptoKey} */
export const keyInUse = () => key;

async function encrypt(data, by) {
	const iv = crypto.getRandomValues(new Uint8Array(12));
	return {iv, data: await crypto.subtle.encrypt({name: 'AES-GCM', iv}, by, data)};
}
const decrypt = ({iv, data}, by = key) => crypto.subtle.decrypt({name: 'AES-GCM', iv}, by, data);
/**
 * Encrypts JSON, in which Blobs may stand.
 * @param {unknown} value
 * @param {?CryptoKey} by
 * @returns {Promise<object>}
 */
export async function seal(value, by) {
	const blobs = [],
		text = JSON.stringify(value, (name, x) => (x instanceof Blob ? {blobNumber: blobs.push(x), type: x.type} : x));
	return {
		...(await encrypt(new TextEncoder().encode(text), by)),
		blobs: await Promise.all(blobs.map(async blob => encrypt(await blob.arrayBuffer(), by)))
	};
}
/** @param {any} row @param {?CryptoKey} by @returns {Promise<any>} */
export async function unseal(row, by = key) {
	const [text, ...blobs] = await Promise.all([row, ...(row.blobs || [])].map(part => decrypt(part, by)));
	return JSON.parse(new TextDecoder().decode(text), (name, x) =>
		x?.blobNumber ? new Blob([blobs[x.blobNumber - 1]], {type: x.type}) : x
	);
}

// Stores news in place of olds, or fails. False: another tab has taken one of olds away, and nothing is changed.
export function swap(olds, news, name) {
	const [person, by] = [me, key];
	return inTurn(async () => {
		const rows = await Promise.all(news.map(async e => ({id: e.id, rev: e.rev, person, name, ...(await seal(e, by))})));
		let isFirst;
		await ask('entries', table => {
			table.getAllKeys().onsuccess = ({target}) => {
				isFirst = olds.some(e => !e.isStored) || olds.every(e => target.result.includes(e.id));
				if (!isFirst) return;
				olds.forEach(e => table.delete(e.id));
				rows.forEach(row => table.put(row));
			};
		});
		return isFirst;
	});
}
export const remove = id => inTurn(() => ask('entries', 'delete', id));

// The school may have had a portal of its own at this host. What waits from then is moved here, if the key opens it: the
// key is one of this school and this person.
async function takeOver(table) {
	const before = databaseOf(table),
		known = await askUnlessSilent(before, async () => indexedDB.databases?.());
	if (known?.every(db => db.name !== before)) return;
	for (const row of await ask(table, 'getAll', undefined, before)) {
		if (row.person !== me || !(await decrypt(row).catch(() => null))) continue;
		await ask(table, 'put', row);
		await ask(table, 'delete', row.id, before);
	}
}

/**
 * What a table has of whoever is signed in. It fails if the store does.
 * @param {'entries' | 'drafts'} table
 * @returns {Promise<any[]>}
 */
export async function mine(table) {
	const [person, by] = [me, key];
	if (!by) return [];
	await last;
	if (schoolInPath) await takeOver(table).catch(() => {});
	const rows = (await ask(table, 'getAll')).filter(row => row.person === person);
	// What was written under a key that the school has changed since stays, and is counted.
	return (await Promise.all(rows.map(row => unseal(row, by).catch(() => null)))).filter(Boolean);
}
// [{name, count}] of everybody else.
export async function others() {
	const counts = new Map();
	await last;
	for (const row of await ask('entries', 'getAll').catch(() => []))
		if (row.person !== me) counts.set(row.name, (counts.get(row.name) || 0) + 1);
	return [...counts].map(([name, count]) => ({name, count}));
}
