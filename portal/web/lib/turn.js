// Several machines serve the page's host name, and a browser keeps using a failed one for minutes. So when its machine refuses or
// does not answer, the app switches to another, by that one's own name. Page, service worker and stores do not move.
import {either, subNames} from './api.js';

// The states that a machine reports. A portal that is cut off from the journal may still have old data.
const LOST = 0,
	CUT_OFF = 1,
	WELL = 2;
// A request may go unanswered for this time before its machine is probed. The probe may take the same time.
const PATIENCE_MS = 2000,
	SLOW_PATIENCE_MS = 4000;
// The portal sends a line to each watch every 25 seconds.
const WATCH_SILENCE_MS = 35000;
const PROBE_MS = 15000;
const BAD_GATEWAY = 502,
	UNAVAILABLE = 503;
// Besides each GET and DELETE, these do no harm if they arrive twice. An entry is sent again by store.js, which must know
// that there was an attempt before.
const REPEATABLE =
	/^api\/(\w+Service\/(?!Append$)|files\/|export\/|(session|session\/(device|pages)|calendar|changes|genuine\/(proof|printout)|lists\/(preview|loads|topics))(\?|$))/;

let origin = location.origin,
	// Aborts all requests to a machine when the app switches away from it.
	stay = new AbortController(),
	patienceMs = PATIENCE_MS,
	// When the machine has last answered, and when a search has last found no better one.
	heardAt = -Infinity,
	inVainAt = -Infinity;
/** @type {?Promise<void>} */
let looking = null;

/** @param {string} at an origin @param {string} path relative to the page */
export function addressAt(at, path) {
	const {pathname, search} = new URL(path, location.href);
	return at + pathname + search;
}
/** @param {number} ms @returns {Promise<undefined>} */
const after = ms => new Promise(done => setTimeout(done, ms));

/**
 * The probe is sent with cookies, because a browser uses other connections for requests without them.
 * @param {string} at an origin
 * @param {AbortSignal} signal
 */
async function probe(at, signal) {
	try {
		const answer = await fetch(addressAt(at, 'health'), {cache: 'no-store', credentials: 'include', signal});
		await answer.text();
		return answer.ok ? WELL : answer.status === UNAVAILABLE ? CUT_OFF : LOST;
	} catch {
		return LOST;
	}
}
/** @param {string} at an origin */
export const isWell = async at => (await probe(at, AbortSignal.timeout(2 * SLOW_PATIENCE_MS))) === WELL;

/** Finds the first other machine that is healthy, or else one that is cut off. @param {AbortSignal} signal */
function findOther(signal) {
	/** @param {string} at */
	async function offer(at) {
		const state = await probe(at, signal);
		if (state === LOST) throw Error(`${at} does not answer`);
		if (state === CUT_OFF) await after(patienceMs);
		return {at, state};
	}
	const others = subNames().filter((/** @type {string} */ at) => at !== origin);
	return Promise.any(others.map(offer)).catch(() => null);
}

/** If the current machine is healthy, it gets one probe and the others get none. @param {AbortSignal} signal ends the questions */
async function choose(signal) {
	const began = performance.now(),
		own = probe(origin, signal);
	own.then(state => {
		if (state !== WELL) return;
		heardAt = performance.now();
		patienceMs = heardAt - began > PATIENCE_MS / 2 ? SLOW_PATIENCE_MS : PATIENCE_MS;
	});
	if ((await Promise.race([own, after(patienceMs)])) === WELL) return;
	const asked = performance.now(),
		found = findOther(signal),
		other = await Promise.race([found, own.then(state => (state === WELL ? null : found))]);
	// On a slow link all machines answer late. So the current machine gets as much extra time as the other one needed.
	if (other && other.state > ((await Promise.race([own, after(performance.now() - asked)])) ?? LOST)) {
		const left = stay;
		origin = other.at;
		stay = new AbortController();
		heardAt = performance.now();
		left.abort();
	} else inVainAt = performance.now();
}
/** Switches to another machine if that one is in a better state. All requests share one search. */
async function look() {
	if (!navigator.onLine || performance.now() - inVainAt < PATIENCE_MS) return;
	const over = new AbortController();
	await (looking ||= choose(either(over.signal, AbortSignal.timeout(PROBE_MS))).finally(() => {
		looking = null;
		over.abort();
	}));
}

/**
 * While the request waits, its machine is probed less and less often: an export may take minutes.
 * @template T
 * @param {Promise<T>} coming
 */
async function patiently(coming) {
	let timer = 0;
	/** @param {number} nextMs */
	function remind(nextMs) {
		const restMs = heardAt + patienceMs - performance.now();
		if (restMs <= 0) look();
		timer = restMs > 0 ? setTimeout(remind, restMs, nextMs) : setTimeout(remind, nextMs, Math.min(nextMs * 2, PROBE_MS));
	}
	timer = setTimeout(remind, patienceMs, patienceMs * 2);
	return coming.finally(() => clearTimeout(timer));
}

/**
 * A machine may be lost in the middle of an answer. A silent watch ends in any case, and api.js begins it again.
 * @param {Response} answer
 * @param {boolean} isWatch
 */
function guarded(answer, isWatch) {
	const reader = answer.body?.getReader();
	if (!reader) return answer;
	/** @param {ReadableStreamDefaultController} out */
	const pull = async out => {
		const timer = isWatch ? setTimeout(() => look().then(() => reader.cancel().catch(() => {})), WATCH_SILENCE_MS) : 0,
			piece = await (isWatch ? reader.read() : patiently(reader.read())).finally(() => clearTimeout(timer));
		if (piece.done) return out.close();
		heardAt = performance.now();
		return out.enqueue(piece.value);
	};
	return new Response(new ReadableStream({pull, cancel: why => reader.cancel(why)}, {highWaterMark: 0}), answer);
}

/**
 * Like fetch(). A request ended by a switch, and not repeated, fails with an AbortError: the network is not at fault.
 * @param {string} path relative to the page
 * @param {RequestInit & {signal: AbortSignal}} options
 * @returns {Promise<Response>}
 */
export async function request(path, options) {
	const mayRepeat = options.method !== 'POST' || REPEATABLE.test(path);
	// A request that nobody will repeat is not sent to a machine that may have failed.
	if (!mayRepeat && !path.endsWith('/Append') && performance.now() - heardAt >= patienceMs) await look();
	// Machines that fail in turns must not keep a request for ever.
	for (let turns = subNames().length; ; turns--) {
		const {signal: left} = stay,
			signal = either(options.signal, left),
			isMain = origin === location.origin,
			asking = isMain ? fetch(path, {...options, signal}) : fetch(addressAt(origin, path), {...options, signal, credentials: 'include'}),
			answer = await patiently(asking).catch((/** @type {Error} */ error) => error),
			isAnswer = answer instanceof Response;
		if (isAnswer && answer.status < BAD_GATEWAY) heardAt = performance.now();
		else if (!signal.aborted) await look();
		if (!left.aborted && isAnswer) return guarded(answer, path.endsWith('/WatchChanges'));
		if (!left.aborted || options.signal.aborted) throw isAnswer ? options.signal.reason : answer;
		if (!mayRepeat || turns === 0) throw left.reason;
	}
}

// A printout opens in a window of its own, from the machine that is in use at that moment.
/** @param {Event} event */
function leadPaper({target}) {
	const element = target instanceof Element ? target.closest('a[href*="paper/"], form[action*="paper/"]') : null,
		name = element?.tagName === 'A' ? 'href' : 'action';
	if (!(element instanceof HTMLElement)) return;
	const path = (element.dataset.paper ||= element.getAttribute(name) ?? '');
	if (path.startsWith('paper/')) element.setAttribute(name, addressAt(origin, path));
}
for (const kind of ['click', 'auxclick', 'contextmenu', 'submit']) addEventListener(kind, leadPaper, true);
