// Reloads the data of an open screen. Nobody waits for a reload after a change, so it yields to screens that people open.
import {BACKGROUND} from '../lib/api.js';

const AGAIN_MS = 10000,
	SPREAD_MS = 20000;

/**
 * For catch(): a screen can do without this part. A read in the background fails as a whole instead, and is repeated.
 * @template T
 * @param {T} nothing @param {object} [more] the headers of the read
 * @returns {(error: unknown) => T}
 */
export const orElse = (nothing, more) => error => {
	if (more === BACKGROUND) throw error;
	return nothing;
};

/**
 * Makes a function that runs load() now, or once more after the run that is under way. So answers are drawn in their order.
 * Given BACKGROUND, it hands that to load() as the headers of its reads, and repeats load() until the school has answered.
 * @param {(more?: object) => Promise<unknown>} load changes nothing if it fails
 * @returns {(more?: object) => Promise<void>}
 */
export function inTurn(load) {
	let isRunning = false,
		isWanted = false,
		isAwaited = false,
		isStale = false,
		timer = 0;
	async function loadOnce() {
		const more = isAwaited ? undefined : BACKGROUND;
		isWanted = isAwaited = false;
		// A foreground read may have returned a stored copy, or only a part of the data.
		if (more) isStale = false;
		await load(more).catch(error => {
			const isLost = error.offline && error.code !== 16;
			if (!more || !(isLost || error.code === 8)) return;
			isStale = true;
			// A foreground read handles the lack of a network itself.
			if (isLost) isWanted = isAwaited = true;
		});
	}
	/** @param {object} [more] */
	async function run(more) {
		isWanted = true;
		if (more === BACKGROUND) isStale = true;
		else isAwaited = true;
		if (isRunning) return;
		isRunning = true;
		clearTimeout(timer);
		while (isWanted) await loadOnce();
		isRunning = false;
		if (isStale) timer = window.setTimeout(() => run(BACKGROUND), AGAIN_MS + SPREAD_MS * Math.random());
	}
	return run;
}
