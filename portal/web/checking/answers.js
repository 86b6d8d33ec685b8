// Turns the teacher's answer into an entry. It is a draft ("pencil") at first, so that a mistake can be undone without a trace.
import {RETURNED, WAITING} from '../diary/handed_in.js';
import * as drafts from '../lib/drafts.js';
import {DEBT, FAILED, PASSED, markOf, numbersOf, spelled} from '../lib/marks.js';
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {instead, makeLessons} from '../page/lesson.js';

/** @import {Row, Sheet} from './rows.js' */
/**
 * What is typed about one pupil. sign: a mark, ACCEPT or RETURN. seen: the work that was open then. why: the reason of a correction.
 * @typedef {{text?: string, sign?: string, seen?: Api.EventRef, why?: string}} Draft
 */
/** @typedef {ReturnType<typeof makeAnswers>} Answers */

// The answers that are no marks, as the column shows them.
export const [ACCEPT, RETURN] = ['принято', 'вернули'];
const PENCIL_MS = 3000;

/** The marks of the page's scale, the lowest first. @param {import('../page/model.js').Page} page */
export const marksOf = ({scale}) => [...numbersOf(scale), ...(scale.hasPass ? [FAILED, PASSED] : [])];

/** @type {(sheet: Sheet, row: Row, draft: Draft) => Api.NewEvent[]} */
function eventsOf({work, lesson}, {id: pupil, handed, mark, state}, {sign = '', text = '', why}) {
	const isMark = !['', ACCEPT, RETURN].includes(sign),
		isNewMark = isMark && sign !== mark?.text,
		// A debt does not count as checking a work. An existing mark counts only together with an answer.
		isAnswer = sign !== DEBT && handed,
		isSaid = text.trim() || sign === RETURN || (isAnswer && !isNewMark && (state === WAITING || state === RETURNED)),
		again = sign === RETURN || (!sign && state === RETURNED),
		commentAdded = {pupil, lesson: lesson.lesson, textPart: store.about(pupil, text), ...(isAnswer && {answers: handed.ref, again})},
		markSet = {pupil, work: work.work, slot: 1, mark: markOf(sign)};
	// The last event says in which state the work is.
	return [...(isSaid ? [{commentAdded}] : []), ...(isNewMark ? [instead(mark?.ref, {markSet}, why, pupil)] : [])];
}

/**
 * @param {import('../page/model.js').Page} page
 * @param {{sheet: () => Sheet, changed: () => void, replaced: (row: Row) => void}} host
 *   replaced: an answer is not recorded, because the family has changed the work since the teacher saw it
 */
export function makeAnswers(page, host) {
	const {record} = makeLessons(page),
		href = location.hash;
	// The pupil whose draft will be recorded automatically. A draft from an earlier visit waits for the teacher.
	let pending = '',
		timer = 0;
	/** @param {Row} row */
	const keyOf = row => `checking/${host.sheet().work.work}/${row.id}`;
	/** @type {(row: Row) => Draft} */
	const draftOf = row => drafts.get(keyOf(row))?.value || {};
	/** @type {(row: Row, change: Draft) => void} */
	function keep(row, change) {
		const value = {...draftOf(row), ...change};
		// Stop the timer, or the draft would be recorded with a half-typed comment.
		if (change.text && pending === row.id) clearTimeout(timer);
		if (!value.sign && !value.text) drafts.remove(keyOf(row));
		else drafts.set(keyOf(row), {value, what: `проверка ${page.name}`, name: page.name, href, text: `${row.name}: ${value.sign || value.text}`});
	}
	/** @param {Row} row */
	function rubOut(row) {
		if (pending === row.id) pending = '';
		keep(row, {sign: ''});
	}
	/** Records what is typed about this pupil. @param {Row} row */
	function write(row) {
		const draft = draftOf(row),
			sheet = host.sheet();
		rubOut(row);
		if (draft.sign && (draft.seen || row.handed) && !isSame(draft.seen, row.handed?.ref)) host.replaced(row);
		else {
			const events = eventsOf(sheet, row, draft),
				{id: pupil, handed, state, answer} = row,
				seen = handed && draft.sign !== DEBT ? {work: sheet.work.work, pupil, ref: handed.ref, state, answer: answer?.ref} : undefined;
			if (row.refused && !row.refused.conflict) store.dismiss(row.refused);
			if (events.length) record(sheet.lesson, events, `д/з, ${row.name}: ${spelled(draft.sign || 'комментарий')}`, 0, [], seen);
			keep(row, {text: ''});
		}
		host.changed();
	}
	/** Records the pending draft now. Returns whether there was one. */
	function flush() {
		const row = host.sheet().rows.find(r => r.id === pending);
		clearTimeout(timer);
		if (row) write(row);
		return !!row;
	}
	return {
		draftOf,
		keep,
		rubOut,
		write,
		flush,
		/** Whether the work still needs an answer. @param {Row} row */
		waits: row => row.state === WAITING && (pending !== row.id || draftOf(row).sign === DEBT),
		/** Whether a comment is typed that no answer will be recorded with. @param {Row} row */
		hasLooseText: row => !!draftOf(row).text && !draftOf(row).sign && row.state !== WAITING,
		/** @type {(row: Row, sign: string, why?: string) => void} */
		put(row, sign, why) {
			if (pending !== row.id) flush();
			keep(row, {sign, why, seen: row.handed?.ref});
			pending = row.id;
			clearTimeout(timer);
			timer = setTimeout(flush, PENCIL_MS);
		},
		/** Takes a recorded mark or answer back. @type {(row: Row, ref?: Api.EventRef, why?: string) => void} */
		takeBack: (row, ref, why) => record(host.sheet().lesson, [instead(ref, '', why, row.id)], `д/з, ${row.name}: ответ убран`, 0)
	};
}
