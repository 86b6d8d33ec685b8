// A form continues only when the journal has answered. Offline that may take days, so the form says that its entry waits.
import * as store from '../lib/store.js';
import {h} from '../lib/ui.js';

/** The forms that were sent, each with the entries that were there before. @type {Map<HTMLElement, {before: Set<unknown>, note: HTMLElement}>} */
const sent = new Map();

// This listener runs before the form's own, which makes the entry.
addEventListener(
	'submit',
	({target}) => {
		const form = /** @type {HTMLElement} */ (target),
			note = sent.get(form)?.note || h('output.warn', 'Ждёт отправки и уйдёт само, даже если закрыть форму. Повторять не нужно.');
		sent.set(form, {before: new Set(store.entries()), note});
	},
	{capture: true}
);
store.watch(() => {
	for (const [form, {before, note}] of sent) {
		// Only an entry that this window has made has `done`.
		const entry = store.entries().find(e => e.done && !before.has(e));
		if (!form.isConnected) sent.delete(form);
		else if (entry?.state !== 'waiting' || !form.querySelector('[type=submit]:disabled')) note.remove();
		else if (!note.isConnected) form.append(note);
	}
});
