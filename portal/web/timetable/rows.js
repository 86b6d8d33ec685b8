// The rows of a grid, in the order of the clock: one for each bell of each shift, and between them those for lessons at other times.
import {isOffBells} from './clashes.js';
import {startOf} from './lessons.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/**
 * @typedef {object} Row
 * @property {Lesson[]} lessons
 * @property {number} [shift]
 * @property {number} [slot] A row for lessons at other times has none.
 * @property {number} [minute] when most lessons of the row begin
 */

const SLOTS_OF_WEEK = 7;
/** A lesson that begins further from the bell of its number would be shown above an earlier one, or below a later one. */
const NEAR_BELL_MINUTES = 20;

/** @param {Lesson} l */
const shiftOf = l => l.shift || 1;

/** When most of the lessons begin. @param {Lesson[]} lessons */
function usualStart(lessons) {
	const /** @type {Map<number, number>} */ counts = new Map();
	for (const l of lessons) if (l.toMinute) counts.set(startOf(l), (counts.get(startOf(l)) || 0) + 1);
	return [...counts].sort(([a, ofA], [b, ofB]) => ofB - ofA || a - b)[0]?.[0];
}

/**
 * @param {Lesson[]} shown
 * @param {Lesson[]} usual those that give the bells their times
 * @param {{isWeek: boolean, mayAdd: boolean}} how
 * @returns {Row[]} without their lessons
 */
function bellRows(shown, usual, {isWeek, mayAdd}) {
	const shifts = shown.length ? [...new Set(shown.map(shiftOf))].sort() : [1],
		isFullWeek = isWeek && shifts.length === 1;
	const rows = shifts.flatMap(shift => {
		const ofShift = usual.filter(l => shiftOf(l) === shift),
			slots = shown.filter(l => shiftOf(l) === shift).map(l => l.slot),
			// A second shift may go on counting where the first one ends.
			first = isFullWeek || !slots.length ? 1 : Math.min(...slots, ...ofShift.map(l => l.slot)),
			// A week has one more row, in which a further lesson can be added.
			last = Math.max(isFullWeek ? SLOTS_OF_WEEK : 1, ...slots.map(slot => slot + +(isWeek && mayAdd)));
		let order = 0;
		return Array.from({length: last - first + 1}, (x, i) => {
			const slot = first + i,
				minute = usualStart(ofShift.filter(l => l.slot === slot));
			// A bell whose time is not known follows the one before it.
			order = Math.max(order, minute ?? (i ? 0 : (usualStart(ofShift.slice(0, 1)) ?? 0)));
			return {order, row: {shift, slot, minute, lessons: []}};
		});
	});
	return rows.sort((a, b) => a.order - b.order).map(({row}) => row);
}

/**
 * @param {Lesson[]} shown in the order of the clock
 * @param {{isWeek: boolean, mayAdd: boolean, ofSchool?: Lesson[]}} how A teacher or a room has lessons by many bells, so
 *   their rows have the times of the whole school's lessons.
 * @returns {Row[]}
 */
export function rowsOf(shown, how) {
	const atBells = shown.filter(l => !isOffBells(l)),
		bells = bellRows(atBells, how.ofSchool?.filter(l => !l.page.subjectKind) || atBells, how),
		/** The lessons before each bell, and at the end those after the last one. @type {Lesson[][]} */
		between = [[], ...bells.map(() => [])];
	for (const l of shown) {
		const row = atBells.includes(l) && bells.find(({shift, slot}) => shift === shiftOf(l) && slot === l.slot),
			isFar = row && how.ofSchool && l.toMinute && Math.abs(startOf(l) - (row.minute ?? startOf(l))) > NEAR_BELL_MINUTES;
		if (row && !isFar) row.lessons.push(l);
		else between.at(bells.findIndex(({minute = 0}) => minute > startOf(l)))?.push(l);
	}
	return between.flatMap((lessons, i) => [...(lessons.length ? [{lessons}] : []), ...bells.slice(i, i + 1)]);
}
