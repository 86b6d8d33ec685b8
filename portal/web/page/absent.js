// Beside a pupil's name, until the roll call: that the family has told of an absence, or that he missed the lesson before.
// Neither sets «н»: only the teacher does.
import {fresh, link} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {h, join} from '../lib/ui.js';

// Other teachers' roll calls are no change of this page, so nothing tells of them.
const AGAIN_MS = 60000;

/** @param {import('./model.js').Page} page @param {import('./model.js').Grid} grid */
export function makeHints(page, grid) {
	/** @type {Partial<Api.ListAbsencesResponse>} */
	let known = {};
	let askedMs = 0;
	/** @type {(pupil: string, lesson: import('../lib/book.js').Lesson) => string} */
	function hintOf(pupil, {day, slot}) {
		const [before] = (known.rollCalls || [])
			.filter(call => call.pupil === pupil && call.day === day && call.slot < slot)
			.sort((a, b) => b.slot - a.slot);
		return join([
			known.reports?.some(report => report.pupil === pupil && report.fromDay <= day && day <= report.toDay) && 'семья предупредила',
			before?.absent && `на ${before.slot}-м уроке «н»`
		]);
	}
	async function ask() {
		askedMs = Date.now();
		known = await fresh('ListAbsences', {page: page.id}).catch(() => known);
		if (grid.el.isConnected) draw();
	}
	function draw() {
		const {pupils, cols} = grid.book(),
			lesson = cols[grid.at.j]?.lesson,
			isWanted = !!page.may && lesson && lesson.day >= today() && !lesson.attendanceTaken;
		if (isWanted && me.level >= LEVEL_OF_SECOND_YEAR && !link.state && Date.now() - askedMs > AGAIN_MS) ask();
		for (const [i, name] of [...grid.el.querySelectorAll('tbody .who')].entries()) {
			const text = isWanted ? hintOf(pupils[i].id, lesson) : '',
				old = name.querySelector('.hint');
			if ((old?.dataset.text || '') === text) continue;
			old?.remove();
			if (text) name.append(h('small.hint', {'data-text': text}, text));
		}
	}
	// The table makes its rows anew when a phone turns to another view.
	new MutationObserver(draw).observe(grid.el.querySelector('tbody'), {childList: true});
	return {draw};
}
