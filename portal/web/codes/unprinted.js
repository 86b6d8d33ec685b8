// Whose codes this browser has asked for, while nobody has confirmed that their slips are printed. For the journal these people
// have a code, so after a closed page they would be skipped for 30 days. The note has their ids, and never a code.
import {storeName} from '../lib/place.js';

const KEY = storeName('unprinted-codes');

/** @returns {string[]} */
export const unprinted = () => localStorage.getItem(KEY)?.split(',') || [];

/** @param {string[]} ids */
function keep(ids) {
	if (ids.length) localStorage.setItem(KEY, ids.join());
	else localStorage.removeItem(KEY);
}

/** @param {string} id */
export const noteUnprinted = id => keep([...new Set([...unprinted(), id])]);

/** @param {string[]} ids */
export function forgetUnprinted(ids) {
	const settled = new Set(ids);
	keep(unprinted().filter(id => !settled.has(id)));
}
