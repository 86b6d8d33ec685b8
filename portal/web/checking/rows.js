// What each pupil has handed in for one work, and how the teacher has answered. Entries in the queue count too.
import {ACCEPTED, MARKED, RETURNED, WAITING} from '../diary/handed_in.js';
import {called, cellText, isHomework, onPage, rollAt, shut} from '../lib/book.js';
import {mean} from '../lib/book_means.js';
import {ABSENT, ATT, DEBT} from '../lib/marks.js';
import {holds} from '../lib/me.js';
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {initials, join} from '../lib/ui.js';

/** @import {Book, Lesson} from '../lib/book.js' */
/** @import {Entry} from '../lib/store.js' */
/** @typedef {Api.PageMark & {text: string}} Mark */
/** @typedef {{marks: Mark[], by?: Entry, refused?: {by: Entry}}} Cell */
/**
 * @typedef {object} Row
 * @property {string} id
 * @property {string} name
 * @property {Api.HandedInWork} [handed]
 * @property {Api.HandedInState} [state] if something is handed in
 * @property {Mark} [mark]
 * @property {{ref: Api.EventRef, text?: string, recordedAtMs?: string}} [answer]
 * @property {Entry} [by] the last entry about it that is not recorded yet
 * @property {Entry} [refused]
 * @property {string[]} comments those of the lesson that answer no work
 * @property {boolean} isAbsent at the lesson for which the work is due
 * @property {string[]} before the pupil's last marks
 * @property {number} mean
 */
/**
 * whyShut: why the reader cannot answer. whyClosed: why nothing can be handed in any more.
 * checker: who answers instead of the reader, if anybody can.
 * @typedef {{work: Api.WorkToHandIn, lesson: Lesson, rows: Row[], whyShut: string | null, whyClosed: string, checker: string}} Sheet
 */

const MARKS_SHOWN = 3;

/** Changes the row as the journal will. @type {(row: Row, cell: Cell, lesson: Lesson, entry: Entry) => void} */
function apply(row, cell, {lesson}, entry) {
	const added = entry.events.findIndex(e => e.commentAdded?.pupil === row.id && e.commentAdded.lesson === lesson),
		comment = entry.events[added]?.commentAdded,
		isTakenBack = entry.events.some(e => isSame(e.entryVoided?.ref, row.answer?.ref));
	if (!comment && !isTakenBack && entry !== cell.by) return;
	if (entry.state === 'refused') {
		row.refused = entry;
		return;
	}
	row.by = entry.state === 'recorded' ? undefined : entry;
	if (!row.handed) return;
	if (isTakenBack) Object.assign(row, {answer: undefined, state: row.mark && !row.handed.again ? MARKED : WAITING});
	if (comment && isSame(comment.answers, row.handed.ref)) {
		row.answer = {ref: {entryId: entry.id, event: added + 1}, text: entry.personal[comment.textPart - 1]?.text};
		row.state = comment.again ? RETURNED : ACCEPTED;
	}
	if (entry !== cell.by) return;
	if (row.mark && row.mark.text !== DEBT) row.state = MARKED;
	else if (row.state === MARKED) row.state = row.answer && !row.handed.again ? ACCEPTED : WAITING;
}

/**
 * @param {import('../page/model.js').Page} page opened with the work
 * @returns {Sheet | undefined} nothing if the page has no such column
 */
export function readSheet(page) {
	const {workToHandIn: work, index} = page.answer(),
		/** @type {Book} */ book = page.book(),
		j = book.cols.findIndex(c => isHomework(c.work) && c.work?.work === work?.work),
		lesson = book.cols[j]?.lesson;
	if (!work || !lesson) return undefined;
	const entries = store.entries().filter(e => e.page === page.id && (e.state !== 'recorded' || +e.index > +index)),
		roll = book.lessons.find(l => l.day === work.dueDay)?.attendance || [];
	const rows = book.pupils.flatMap((pupil, i) => {
		const cells = /** @type {Cell[]} */ (book.cells[i]),
			handed = work.handedIn?.find(one => one.pupil === pupil.id),
			/** @type {{comments?: Api.PageComment[]}} */ {comments = []} = rollAt(book, i, j);
		if (!handed && (!onPage(pupil, work.day) || (work.pupils && !work.pupils.includes(pupil.id)))) return [];
		/** @type {Row} */
		const row = {
			id: pupil.id,
			name: called(book.pupils, pupil),
			handed,
			state: handed?.state,
			mark: cells[j].marks.find(m => m?.text),
			answer: handed?.answer,
			refused: cells[j].refused?.by,
			comments: comments.map(c => c.text),
			isAbsent: roll.some(a => a.pupil === pupil.id && ATT[a.code] === ABSENT),
			before: cells.slice(0, j).map(cellText).filter(Boolean).slice(-MARKS_SHOWN),
			mean: book.isMarked ? mean(/** @type {any} */ (book), i) : 0
		};
		for (const entry of entries) apply(row, cells[j], lesson, entry);
		return row;
	});
	const isWanted = lesson.homework?.some(x => x.work === work.work),
		cause = isWanted ? 'Страница подписана: сдать работу уже нельзя.' : 'Задание больше не просит фото: новых работ не будет.',
		whyShut = shut(book, page.may, j),
		owners = (page.answer().teachers || []).filter(({posts}) => posts?.some(post => holds(post))),
		checker = whyShut && !book.locked(book.cols[j].period || book.period) ? join(owners.map(({name}) => initials(name)), ' или ') : '';
	return {work, lesson, rows, whyShut, whyClosed: work.closed ? cause : '', checker};
}
