// A change chosen by one click is a draft ("pencil") for three seconds, so a mistake reaches neither teachers nor families.
import {link} from '../lib/api.js';
import {me} from '../lib/me.js';
import {append, dismiss} from '../lib/store.js';

/** @typedef {import('./ways.js').Change} Change */

const PENCIL_MS = 3000;

/**
 * @param {object} screen
 * @param {() => void} screen.draw
 * @param {() => Promise<unknown>} screen.load reads the timetable anew
 * @param {(text: string) => boolean} screen.complain gives false if the screen has been left
 */
export function makePencil({draw, load, complain}) {
	/** @type {Change | undefined} */
	let chosen;
	let timer = 0;
	/** The changes that were sent to the journal, until the screen has read them back. @type {Map<Change, Promise<boolean>>} */
	const sent = new Map();

	/** @param {Change} change */
	async function send({events}) {
		const entry = append({role: me.role, what: 'Изменение расписания', events});
		await entry.done;
		if (entry.state === 'recorded')
			await load().catch(error => complain(`Записано, но страница не обновилась. ${error.message}`));
		// A user who has left the screen finds the refusal under «Не записано».
		else if (complain(`Не записано. ${entry.why}`)) dismiss(entry);
		return entry.state === 'recorded';
	}
	function take() {
		const change = chosen;
		chosen = undefined;
		clearTimeout(timer);
		return change;
	}
	/** Sends the draft at once, and waits until all changes are recorded. False if one is refused or cannot be sent now. */
	async function finish() {
		const change = take();
		if (change)
			sent.set(
				change,
				send(change).finally(() => sent.delete(change) && draw())
			);
		if (sent.size && link.state) return false;
		return (await Promise.all(sent.values())).every(Boolean);
	}
	return {
		finish,
		/** @param {Change} change */
		choose(change) {
			finish();
			chosen = change;
			timer = setTimeout(() => {
				finish();
				draw();
			}, PENCIL_MS);
			draw();
		},
		rubOut() {
			take();
			draw();
		},
		/** The lessons that the journal has not confirmed yet. */
		drafts: () => [...sent.keys(), ...(chosen ? [chosen] : [])].flatMap(change => change.drafts),
		/** The unconfirmed lessons that can still be undone without an entry. */
		inPencil: () => chosen?.drafts || []
	};
}
