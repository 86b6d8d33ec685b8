// The browser as a small witness. It keeps one checkpoint a week, and asks for the proof that the journal continues them.
// They hold no personal data, so they stay when a person signs out.
import {showAlarm} from './alarm.js';
import {BACKGROUND, reach} from './api.js';
import {now} from './dates.js';
import isConsistent from './merkle.js';
import {storeName} from './place.js';
import {STORE_MS} from './vault.js';

/**
 * @typedef {{note: string, at: number, recoveries: {epoch: string, kept?: string}[]}} Kept
 * @typedef {'same' | 'behind' | 'lost' | 'changed'} Word
 * @typedef {{word: 'behind' | 'lost' | 'changed', held: number, seenAt: number, raisedAt: number, note: string, endedAt?: number}} Alarm
 * @typedef {{kept: Kept[], alarms: Alarm[], behindSince?: number}} Memory
 */

const NAME = storeName('checkpoints');
const HOUR_S = 3600;
const WEEK_S = 7 * 24 * HOUR_S;
const KEPT_MAX = 120;
const ALARMS_MAX = 20;
const ASK_MS = 20000;
const MILDEST_FIRST = ['same', 'behind', 'lost', 'changed'];

const seconds = () => Math.floor(now() / 1000);

/** @param {string} note */
function treeOf(note) {
	const [origin, size, root] = note.split('\n');
	return {journal: origin.split('/').slice(0, 3).join('/'), size: +size, root};
}

/** @returns {Memory} */
function load() {
	try {
		const {kept, alarms, behindSince} = JSON.parse(localStorage[NAME]);
		return {
			kept: kept.filter((/** @type {Kept} */ one) => treeOf(one.note) && one.recoveries),
			alarms: [...alarms],
			behindSince
		};
	} catch {
		return {kept: [], alarms: []};
	}
}
/** @param {Memory} memory */
const openAlarm = memory => memory.alarms.findLast(alarm => !alarm.endedAt);
/** @param {Memory} memory */
function store(memory) {
	showAlarm('browser', openAlarm(memory)?.word ?? '', accept);
	localStorage[NAME] = JSON.stringify(memory);
}

/** Asks for a checkpoint. Fails if the portal has no fresh answer. @param {number} oldSize @returns {Promise<Kept & {proof: string[]}>} */
async function ask(oldSize) {
	const request = {method: 'POST', headers: {'Content-Type': 'application/json', ...BACKGROUND}, body: JSON.stringify({oldSize})},
		answer = await reach('api/genuine/proof', {...request, signal: AbortSignal.timeout(ASK_MS)}),
		{checkpoint, recoveries = [], consistency = []} = await answer.json();
	if (!checkpoint) throw Error('no checkpoint');
	return {note: checkpoint, at: seconds(), recoveries, proof: consistency};
}

/** Returns how many entries must match: the least `kept` of the recoveries that only one side knows. @param {Kept} a @param {Kept} b */
function limitOf(a, b) {
	/** @param {Kept} mine @param {Kept} theirs */
	const only = (mine, theirs) =>
		mine.recoveries.filter(r => !theirs.recoveries.some(s => s.epoch === r.epoch && s.kept === r.kept));
	return Math.min(...[...only(a, b), ...only(b, a)].map(recovery => +(recovery.kept ?? 0)));
}

/** @param {Kept} kept @returns {Promise<{word: Word, shown: Kept}>} */
async function judge(kept) {
	const old = treeOf(kept.note),
		{proof, ...shown} = await ask(old.size),
		tree = treeOf(shown.note);
	if (await isConsistent(old, tree, proof)) return {word: 'same', shown};
	if (old.size > limitOf(kept, shown)) return {word: 'lost', shown};
	return {word: tree.size < old.size ? 'behind' : 'changed', shown};
}

/** Keeps the first checkpoint of each week, and the newest of all. @param {Memory} memory @param {Kept} shown */
function keep({kept}, shown) {
	const [before, last] = kept.slice(-2),
		week = (/** @type {Kept} */ one) => Math.floor(one.at / WEEK_S);
	if (last && week(before) === week(last)) kept.pop();
	kept.push(shown);
	// The oldest checkpoint is kept too, because it may be the only one from before a recovery.
	if (kept.length > KEPT_MAX) kept.splice(1, 1);
}

/**
 * Each checkpoint continues the one before. So if the newest is valid, all are. If it is lost, an older one may show a change.
 * @param {Memory} memory
 * @returns {Promise<{word: Word, broken?: Kept, holding: number, shown: Kept}>} holding: so many first checkpoints are continued
 */
async function compare({kept}) {
	let holding = kept.length,
		/** @type {Word} */ gravest = 'same',
		broken;
	for (; holding > 0; holding--) {
		const {word, shown} = await judge(kept[holding - 1]);
		// Another cluster at this address is another journal.
		if (treeOf(shown.note).journal !== treeOf(kept[0].note).journal) return {word: 'same', holding: 0, shown};
		if (word === 'same') return {word: gravest, broken, holding, shown};
		if (MILDEST_FIRST.indexOf(word) >= MILDEST_FIRST.indexOf(gravest)) [gravest, broken] = [word, kept[holding - 1]];
	}
	const {note, at, recoveries} = await ask(0);
	return {word: gravest, broken, holding, shown: {note, at, recoveries}};
}

/** @param {boolean} isAccepted a person ends the alarm, and the browser takes the journal as it is */
async function look(isAccepted) {
	const memory = load(),
		before = openAlarm(memory);
	showAlarm('browser', before?.word ?? '', accept);
	const {word, broken, holding, shown} = await compare(memory),
		isNew = MILDEST_FIRST.indexOf(word) > MILDEST_FIRST.indexOf(before?.word ?? 'same');
	memory.behindSince = word === 'behind' ? (memory.behindSince ?? shown.at) : undefined;
	if (isNew && word !== 'same' && broken) {
		// A node may lag for a while.
		if (word !== 'behind' || shown.at - (memory.behindSince ?? 0) >= HOUR_S)
			memory.alarms.push({word, held: treeOf(broken.note).size, seenAt: broken.at, raisedAt: shown.at, note: broken.note});
	} else if (word === 'same' || isAccepted) {
		memory.kept.length = holding;
		keep(memory, shown);
		if (isAccepted) memory.alarms = memory.alarms.map(alarm => ({endedAt: shown.at, ...alarm})).slice(-ALARMS_MAX);
	}
	store(memory);
}

// Two tabs share the memory. Without a network, or without room to store, the check waits for its next time.
/** @param {boolean} isAccepted */
async function inTurn(isAccepted) {
	const attempt = () => look(isAccepted).catch(() => {}),
		signal = AbortSignal.timeout(STORE_MS);
	// A page that the browser has frozen keeps its lock, so after the deadline the check goes on without it.
	await navigator.locks?.request(NAME, {signal}, attempt).catch(attempt);
}

/** Compares what is kept with the journal. @returns {Promise<void>} */
export const check = () => inTurn(false);
/** A person ends this browser's alarm. @returns {Promise<void>} */
export function accept() {
	return inTurn(true);
}

/** This browser's alarms, in the form of the portal's cases. */
export const cases = () =>
	load().alarms.map(alarm => ({...alarm, source: /** @type {const} */ ('browser'), entry: 0, differing: 0}));

/** Checks now, and then each hour while the window is seen. */
export default function begin() {
	setInterval(() => document.hidden || check(), HOUR_S * 1000);
	return check();
}
