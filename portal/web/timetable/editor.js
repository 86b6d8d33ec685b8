// The days of an open screen: it reads them, records their changes, and takes those back.
import {alert} from '../lib/form.js';
import {record, sent} from '../lib/store.js';
import {fill, h} from '../lib/ui.js';
import {warnOnce} from '../staff/substitute.js';
import {showConflicts} from './conflicts.js';
import {keyOf, readTimetable, withChanges} from './lessons.js';
import {makePencil} from './pencil.js';
import {undoing} from './ways.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {Awaited<ReturnType<typeof openEditor>>} Editor */

/**
 * Reads some days, and records the changes to them.
 * @param {number} fromDay
 * @param {number} toDay
 * @param {() => void} draw
 */
export async function openEditor(fromDay, toDay, draw) {
	await sent(); // The screen before this one may just have recorded its pencil.
	let recorded = await readTimetable(fromDay, toDay),
		[asked, shown, dayOfNewBells] = [0, 0, 0];
	const [trouble, said] = [alert(), h('output.said')],
		/** @type {HTMLElement} */
		conflicts = h('div'),
		warn = warnOnce(),
		undone = new Set(),
		check = () => showConflicts(conflicts, {then: () => renew(), day: dayOfNewBells || fromDay, hasNewBells: dayOfNewBells > 0});
	async function load() {
		const turn = ++asked,
			timetable = await readTimetable(fromDay, toDay);
		if (turn > shown) [recorded, shown] = [timetable, turn];
	}
	// A click on a substitute may end a conflict that is shown.
	const loadAll = () => Promise.all([load(), conflicts.firstChild && check()]);
	const pencil = makePencil({draw, load: loadAll, complain: text => fill(trouble, text).isConnected});
	async function finish() {
		if (!(await pencil.finish())) throw Error(trouble.textContent || 'Нет связи со школой. Прошлое изменение ещё ждёт записи.');
	}
	/** @param {unknown[] | string} [text] */
	async function renew(text) {
		const known = conflicts.textContent;
		await Promise.all([load(), check()]);
		fill(said, text);
		draw();
		// The list may be below a long week.
		if (conflicts.textContent && conflicts.textContent !== known) conflicts.scrollIntoView({block: 'nearest'});
	}
	/** @param {unknown[] | string} [text] */
	function done(text) {
		dayOfNewBells = 0;
		return renew(text);
	}
	/** New bells may begin in another week than the open one. The list stays there until the next form. @param {number} day */
	function afterBells(day) {
		dayOfNewBells = day;
		return renew();
	}
	/** @param {Error} error */
	const complain = error => fill(trouble, error.message);
	/** @param {Lesson} l */
	async function takeBack(l) {
		fill(trouble);
		await finish();
		await record('Отмена изменения', ...(await undoing(recorded, l, text => warn(text, keyOf(l)))));
		await done();
	}
	/** @param {Lesson} l */
	function undo(l) {
		if (pencil.inPencil().includes(l)) pencil.rubOut();
		if (l.isDraft || undone.has(keyOf(l))) return;
		undone.add(keyOf(l));
		takeBack(l)
			.catch(complain)
			.finally(() => undone.delete(keyOf(l)));
	}
	/** @param {import('./ways.js').Change} change */
	function choose(change) {
		fill(trouble);
		fill(said);
		pencil.choose(change);
	}
	const timetable = () => withChanges(recorded, pencil.drafts());
	return {
		timetable,
		choose,
		undo,
		done,
		afterBells,
		draw,
		finish,
		complain,
		send: pencil.finish,
		inPencil: pencil.inPencil,
		messages: h('div.messages', trouble, said, conflicts)
	};
}

/** Leaving the screen first records the draft change, while its author is still signed in. @param {Editor} editor */
export function finishOnLeaving(editor) {
	const onClick = (/** @type {any} */ e) => e.target.closest('.bar') && editor.send(),
		onUnload = (/** @type {Event} */ e) => {
			if (editor.inPencil().length) e.preventDefault();
			editor.send();
		};
	addEventListener('click', onClick, true);
	addEventListener('beforeunload', onUnload);
	return () => {
		removeEventListener('click', onClick, true);
		removeEventListener('beforeunload', onUnload);
		editor.send();
	};
}
