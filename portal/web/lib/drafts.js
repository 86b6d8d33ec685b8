// What somebody has typed and not sent. Each draft is stored as it is typed, encrypted for its author, and comes back after a
// reload, a closed browser or a new sign-in. Nothing here ever sends one.
import * as vault from './vault.js';
import {storeName} from './place.js';

/**
 * @typedef {object} Draft
 * @property {any} value what the screen needs to fill its fields again: JSON
 * @property {string} what for the status line: «перекличка 7А»
 * @property {string} [name] the same, where there is little room: «7А»
 * @property {string} href the screen at which it is written
 * @property {string} [text] one line for the list «Что не записано»
 * @property {{blob: Blob}[]} [files]
 * @property {boolean} [isQuiet] It only remembers a choice and has nothing to record, so all() leaves it out.
 */

/** @type {Map<string, Draft>} */
let drafts = new Map();
let author = '';
/** Drafts that the browser's store lacks: it refused them, or their write has not ended. @type {Map<string, 'writing' | 'failed'>} */
const unstored = new Map();
/** The files that the store has of each draft. They have a row of their own, so that a key press does not write them again. */
const storedFiles = /** @type {Map<string, Blob[]>} */ (new Map());
/** The drafts of earlier authors in this window, for a browser that keeps nothing. @type {Map<string, [string, Draft][]>} */
const left = new Map();
/** The writes and deletions that have failed, by author and key. @type {Map<string, () => void>} */
const retries = new Map();
/** Whether the store has given the author's drafts. */
let isRead = false;
/** @type {Set<() => void>} */
const watchers = new Set();
const tell = () => watchers.forEach(f => f());

// Tells other tabs of changes. Otherwise a second tab would still list a draft that was recorded in the first.
const tabs = new BroadcastChannel(storeName('drafts'));
tabs.onmessage = async (/** @type {MessageEvent<string>} */ {data: person}) => {
	if (person !== author) return;
	const before = writes,
		stored = await read();
	if (!stored || person !== author || before !== writes || unstored.size) return;
	drafts = stored;
	noteFiles();
	tell();
};
let writes = 0;
// When the store answers again after a timeout, its drafts are read, and what was typed or sent meanwhile is written to it.
vault.watch(async () => {
	const person = author,
		stored = !isRead && (await read());
	if (stored && person === author && !isRead) {
		isRead = true;
		drafts = new Map([...stored, ...drafts]);
		noteFiles();
		tell();
	}
	retries.forEach(retry => retry());
});

/** @param {() => void} f is called after each change */
export const watch = f => watchers.add(f);
/** @param {string} key */
export const get = key => drafts.get(key);
/** @param {string} prefix of their keys */
export const all = (prefix = '') =>
	[...drafts].filter(([key, d]) => key.startsWith(prefix) && !d.isQuiet).map(([key, d]) => ({...d, key}));
/** Whether a closed window would lose a draft. */
export const isAtRisk = () => unstored.size > 0;
/** Whether the browser has refused to store a draft. */
export const hasFailed = () => [...unstored].some(([key, state]) => state === 'failed' && drafts.has(key));

/** @param {string} key @param {Draft} draft */
export function set(key, draft) {
	drafts.set(key, draft);
	save(key, draft);
}
/** @param {string} key */
export function remove(key) {
	if (drafts.delete(key)) save(key, undefined);
}

/** A key may name a pupil, so the row has only its hash. @param {string} text */
async function idOf(text) {
	const hash = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
	return btoa(String.fromCharCode(...new Uint8Array(hash)));
}
/** The number of the newest write of each draft. @type {Map<string, number>} */
const newest = new Map();

/** @param {string} key @param {Draft | undefined} draft */
function save(key, draft) {
	const [person, by, number, wasRead] = [author, vault.keyInUse(), ++writes, isRead],
		name = `${person}/${key}`,
		isNewest = () => newest.get(name) === number;
	/** @param {string} part @param {unknown} value */
	async function put(part, value) {
		const id = await idOf(`${name}/${part}`);
		if (value) await vault.ask('drafts', 'put', {id, person, ...(await vault.seal(value, by))});
		else await vault.ask('drafts', 'delete', id);
	}
	async function write() {
		if (!isNewest()) return;
		const blobs = (draft?.files || []).map(file => file.blob),
			stored = storedFiles.get(name) || [];
		if (!draft || retries.has(name) || blobs.length !== stored.length || blobs.some((blob, i) => blob !== stored[i]))
			await put('files', blobs.length && {key, files: draft?.files});
		storedFiles.set(name, blobs);
		await put('text', draft && {key, draft: {...draft, files: undefined}});
		tabs.postMessage(person);
	}
	/** @param {boolean} isStored */
	function end(isStored) {
		if (!isNewest()) return;
		// A stored draft that this window has never shown is not the one that was sent or erased here.
		if (isStored || (!draft && !wasRead)) retries.delete(name);
		else retries.set(name, attempt);
		if (person !== author) return;
		const was = unstored.get(key);
		if (isStored || !draft) unstored.delete(key);
		else unstored.set(key, 'failed');
		if (!isStored || was === 'failed') tell();
	}
	function attempt() {
		vault.inTurn(write).then(
			() => end(true),
			() => end(false)
		);
	}
	newest.set(name, number);
	if (!unstored.has(key)) unstored.set(key, 'writing');
	attempt();
	tell();
}

/** @returns {Promise<Map<string, Draft> | undefined>} nothing, if the store has failed */
async function read() {
	const rows = await vault.mine('drafts').catch(() => undefined);
	if (!rows) return undefined;
	const filesOf = (/** @type {string} */ key) => rows.find(row => row.key === key && row.files)?.files || [];
	return new Map(rows.filter(row => row.draft).map(({key, draft}) => [key, {...draft, files: filesOf(key)}]));
}
function noteFiles() {
	for (const [key, {files = []}] of drafts)
		storedFiles.set(
			`${author}/${key}`,
			files.map(file => file.blob)
		);
}

/** The vault must be unlocked for this person. @param {string} person '' after signing out */
export async function turnTo(person) {
	const atRisk = [...drafts].filter(([key]) => unstored.has(key));
	if (author) left.set(author, atRisk);
	author = person;
	drafts = new Map();
	unstored.clear();
	isRead = false;
	const stored = await read();
	if (person !== author) return;
	isRead = stored !== undefined;
	drafts = stored ?? new Map();
	noteFiles();
	for (const [key, draft] of left.get(person) || []) set(key, draft);
	left.delete(person);
	tell();
}
