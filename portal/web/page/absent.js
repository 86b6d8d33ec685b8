// Hints beside a pupil's name until the roll call: the family has reported an absence, or he missed the previous lesson. No hint
// sets «н»: only the teacher does, for each pupil or by «Нет тех же» for all who missed that lesson.
import {fresh, link} from '../lib/api.js';
import {cellText, onPage, surname} from '../lib/book.js';
import {today} from '../lib/dates.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {ABSENT, ATT, DEBT} from '../lib/marks.js';
import {me} from '../lib/me.js';
import {h, join} from '../lib/ui.js';

// The roll calls of other teachers do not change this page, so no watch reports them.
const AGAIN_MS = 60000;

/** @import {Lesson} from '../lib/book.js' */
/** @typedef {ReturnType<typeof makeHints>} Hints */

/** @param {import('./model.js').Page} page @param {import('./model.js').Grid} grid @param {() => void} changed draws the page anew */
export function makeHints(page, grid, changed) {
	/** @type {Partial<Api.ListAbsencesResponse>} */
	let known = {};
	let askedMs = 0;
	// The lessons and pupils of which the teacher has said «Здесь».
	const here = new Set();
	/** The lesson at the cursor, while it waits for its roll call. */
	function openLesson() {
		const lesson = grid.book().cols[grid.at.j]?.lesson;
		return page.may && lesson && lesson.day >= today() && !lesson.attendanceTaken ? lesson : undefined;
	}
	/** The pupil's latest roll call before this lesson, if he was absent at it. @param {string} pupil @param {Lesson} lesson */
	function missed(pupil, {day, slot, place}) {
		// This page knows its own roll calls sooner than the answer does.
		const own = grid
			.book()
			.lessons.filter(l => l.day === day && l.attendanceTaken)
			.map(l => ({pupil, day, slot: l.slot, absent: l.attendance?.some(a => a.pupil === pupil && ATT[a.code] === ABSENT)}));
		const [before] = [...own, ...(known.rollCalls || [])]
			.filter(call => call.pupil === pupil && call.day === day && call.slot < slot)
			.sort((a, b) => b.slot - a.slot);
		return before?.absent && !here.has(`${place}/${pupil}`) ? before : undefined;
	}
	/** «Нет тех же», for those who missed the lesson before and of whom the teacher has said nothing yet. */
	function offer() {
		const book = grid.book(),
			lesson = openLesson();
		if (!lesson || grid.shut()) return undefined;
		const pencil = page.pencil.get(lesson.place) || new Map(),
			/** @type {(i: number, j: number) => string} */
			textAt = (i, j) => (i === grid.at.i && j === grid.at.j && grid.at.draft) || cellText(book.cells[i][j]),
			hasMark = (/** @type {number} */ i) => book.cols.some((c, j) => c.lesson === lesson && ![DEBT, ''].includes(textAt(i, j))),
			pupils = book.pupils.filter((p, i) => missed(p.id, lesson) && onPage(p, lesson.day) && !pencil.has(p.id) && !hasMark(i)),
			chosen = book.pupils[grid.at.i];
		if (!pupils.length) return undefined;
		const names = join(pupils.map(p => surname(book, p))),
			pencilIn = () => page.pencil.set(lesson.place, new Map([...pencil, ...pupils.map(p => /** @type {const} */ ([p.id, ABSENT]))]));
		return {
			line: () => [h('span.dim', 'Не было: '), names],
			remark: `До этого не было: ${names}`,
			/** The text of the button, and its action. @type {(record: () => void) => [string, () => void]} */
			answer: record => [`Нет тех же: ${pupils.length}`, () => pencilIn() && record()],
			// This action exists only while the cursor is on one of these pupils.
			sayHere: pupils.includes(chosen) ? () => here.add(`${lesson.place}/${chosen.id}`) && changed() : undefined
		};
	}
	/** @type {(pupil: string, lesson: Lesson) => string} */
	function hintOf(pupil, lesson) {
		const {day} = lesson,
			before = missed(pupil, lesson);
		return join([
			known.reports?.some(report => report.pupil === pupil && report.fromDay <= day && day <= report.toDay) && 'семья предупредила',
			before && `на ${before.slot}-м уроке «н»`
		]);
	}
	async function ask() {
		askedMs = Date.now();
		known = await fresh('ListAbsences', {page: page.id}).catch(() => known);
		if (grid.el.isConnected) changed();
	}
	function draw() {
		const {pupils} = grid.book(),
			lesson = openLesson();
		if (lesson && me.level >= LEVEL_OF_SECOND_YEAR && !link.state && Date.now() - askedMs > AGAIN_MS) ask();
		for (const [i, name] of [...grid.el.querySelectorAll('tbody .who')].entries()) {
			const text = lesson ? hintOf(pupils[i].id, lesson) : '',
				old = name.querySelector('.hint');
			if ((old?.dataset.text || '') === text) continue;
			old?.remove();
			if (text) name.append(h('small.hint', {'data-text': text}, text));
		}
	}
	// The table makes its rows anew when a phone turns to another view.
	new MutationObserver(draw).observe(grid.el.querySelector('tbody'), {childList: true});
	return {draw, offer};
}
