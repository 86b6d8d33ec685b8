// The parents whom the school has newly recorded, until this browser has recognised them. The school does not learn of that,
// so whoever has taken the account cannot hide a new parent from its owner.
import {me} from './me.js';
import {storeName} from './place.js';

/** @param {Api.AccessNote} note */
export const isOfNewParent = note => note.act === 'UNUSUAL_ACT_PARENT_ADDED';
const all = () => (me.notes || []).filter(isOfNewParent);
const store = () => storeName(`parents/${me.person}`);

/** It has no name, because the store is not encrypted. One entry may record two parents. @param {Api.AccessNote} note */
const keyOf = note => `${note.recordedAtMs}/${note.person}/${all().filter(other => other.recordedAtMs === note.recordedAtMs).indexOf(note)}`;
/** @param {Api.AccessNote} note */
const isKnown = note => String(localStorage[store()]).split(' ').includes(keyOf(note));

export const newParents = () => all().filter(note => !isKnown(note));
/** @param {Api.AccessNote} note */
export function recognise(note) {
	localStorage[store()] = [...all().filter(isKnown), note].map(keyOf).join(' ');
}
