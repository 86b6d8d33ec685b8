// Tracks newly recorded parents until the user has recognised them in this browser. The school is not told about that, so
// somebody who has taken over the account cannot hide a new parent from its owner.
import {me} from './me.js';
import {storeName} from './place.js';

/** @param {Api.AccessNote} note */
export const isOfNewParent = note => note.act === 'UNUSUAL_ACT_PARENT_ADDED';
const all = () => (me.notes || []).filter(isOfNewParent);
const store = () => storeName(`parents/${me.person}`);

/** The key contains no name, because the store is not encrypted. One entry may record two parents. @param {Api.AccessNote} note */
const keyOf = note => `${note.recordedAtMs}/${note.person}/${all().filter(other => other.recordedAtMs === note.recordedAtMs).indexOf(note)}`;
/** @param {Api.AccessNote} note */
const isKnown = note => String(localStorage[store()]).split(' ').includes(keyOf(note));

export const newParents = () => all().filter(note => !isKnown(note));
/** @param {Api.AccessNote} note */
export function recognise(note) {
	localStorage[store()] = [...all().filter(isKnown), note].map(keyOf).join(' ');
}
