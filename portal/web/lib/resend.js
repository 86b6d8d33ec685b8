// Sends entries again that were refused for lack of a right. A right can come back, as when a dismissal is voided.
import {replace} from './store.js';

/** The next id follows from the last: two windows that send one entry again record it once. @param {string} id */
function nextId(id) {
	const bytes = Uint8Array.from(atob(id), c => c.charCodeAt(0)),
		view = new DataView(bytes.buffer);
	view.setUint32(12, view.getUint32(12) + 1);
	return btoa(String.fromCharCode(...bytes));
}

/** A refusal uses up the entry's id, so each gets a new one, also where another of them corrects it. @param {any[]} denied */
export default function resend(denied) {
	/** @param {string} json */
	const renamed = json => denied.reduce((text, {id}) => text.replaceAll(`"${id}"`, `"${nextId(id)}"`), json);
	for (const old of denied)
		replace(old, {
			...old,
			id: nextId(old.id),
			text: renamed(old.text),
			events: JSON.parse(renamed(JSON.stringify(old.events))),
			files: old.files.map((/** @type {object} */ file) => ({...file})),
			state: 'saving',
			isAtRisk: 'writing'
		});
}
