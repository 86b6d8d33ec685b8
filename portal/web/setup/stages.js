// Each stage of the school divides its year in its own way. This gives the periods of the stages, and the holidays between them.
import {addDays} from '../lib/dates.js';
import {isFor} from '../lib/me.js';
import {GRADES, weekdaysIn} from './special_days.js';

/** @typedef {{periodKind: string, number: number, firstDay: number, lastDay: number, firstGrade?: number, lastGrade?: number}} Term */
/** @typedef {{day: number, grades?: number[]}} Holiday without grades: of the whole school */

export const STAGES = [
	[1, 4],
	[5, 9],
	[10, 11]
];

/**
 * Neighbouring stages of the same kind share their periods.
 * @param {string[]} kinds for each stage, such as 'QUARTER'
 * @param {Record<string, number[][]>} days the first and the last day of each period, by its kind
 * @returns {Term[]}
 */
export function termsOfStages(kinds, days) {
	return kinds.flatMap((kind, i) => {
		if (kind === kinds[i - 1]) return [];
		const other = kinds.findIndex((next, k) => k > i && next !== kind),
			[firstGrade] = STAGES[i],
			[, lastGrade] = STAGES[(other < 0 ? kinds.length : other) - 1];
		return days[kind].map(([firstDay, lastDay], n) => ({periodKind: `PERIOD_KIND_${kind}`, number: n + 1, firstDay, lastDay, firstGrade, lastGrade}));
	});
}

/** The period after this one. @template {Term} T @param {T[]} terms @param {T} term */
export const nextTerm = (terms, term) =>
	terms.find(next => next.periodKind === term.periodKind && next.firstGrade === term.firstGrade && next.number === term.number + 1);

/**
 * The weekdays between periods. Those between half-years are free for everybody. A grade without quarters or trimesters also rests
 * with the nearest grade that has them.
 * @param {Term[]} terms
 * @param {number} weekDays
 * @returns {Holiday[]}
 */
export function holidaysBetween(terms, weekDays) {
	const halves = terms.filter(term => term.periodKind === 'PERIOD_KIND_HALF_YEAR'),
		shorterOf = (/** @type {number} */ grade) => terms.filter(term => !halves.includes(term) && isFor(term, grade));
	/** @param {number} grade */
	function freeDays(grade) {
		const nearest = [...GRADES].sort((a, b) => Math.abs(a - grade) - Math.abs(b - grade)).find(other => shorterOf(other).length);
		return [...halves, ...shorterOf(nearest || grade)].flatMap(term => {
			const next = nextTerm(terms, term);
			return next ? weekdaysIn(addDays(term.lastDay, 1), addDays(next.firstDay, -1), weekDays) : [];
		});
	}
	const free = GRADES.map(freeDays);
	return [...new Set(free.flat())].map(day => {
		const grades = GRADES.filter((grade, i) => free[i].includes(day));
		return grades.length < GRADES.length ? {day, grades} : {day};
	});
}
