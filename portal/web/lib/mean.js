// The weighted mean of marks, in hundredths, and the periods whose marks make it.
import {periodsOf, school} from './me.js';

/** @typedef {import('./me.js').Period} Period */
/** @typedef {{number: number, weight: number}} Counted */

/** @param {Counted[]} marks */
export const sumsOf = marks => ({
	sum: marks.reduce((sum, m) => sum + m.number * m.weight, 0),
	weight: marks.reduce((sum, m) => sum + m.weight, 0)
});

/** Rounded as the journal rounds it. 0: there are no marks. @param {Counted[]} marks */
export function meanOf(marks) {
	const {sum, weight} = sumsOf(marks);
	return weight ? Math.floor((200 * sum + weight) / (2 * weight)) : 0;
}

// ---- subjects that are marked by half-years among quarters, as in journal/rules/half_years.h ----

export const BY_HALF_YEARS = 'Этот предмет оценивают по полугодиям: отметку ставят за II и IV четверти.';

/** @param {number} grade @param {import('./me.js').School} of @returns {string[]} */
export const halfYearSubjects = (grade, of = school) => of.of('halfYearMarksSet').findLast(set => set.grade === grade)?.subjects || [];

/** @type {(period: Period | null | undefined, ...numbers: number[]) => boolean} */
const isQuarter = (period, ...numbers) => period?.periodKind === 'PERIOD_KIND_QUARTER' && numbers.includes(period.number);

/** Whether the subject gets no final mark in the period. @type {(period: Period | null | undefined, grade: number, subject: string) => boolean} */
export const skipsMark = (period, grade, subject) => isQuarter(period, 1, 3) && halfYearSubjects(grade).includes(subject);

/**
 * The quarter before this one, if its marks count in this one's mean.
 * @type {(period: Period | null | undefined, grade: number, subject: string) => Period | undefined}
 */
export function earlierQuarter(period, grade, subject) {
	if (!period || !isQuarter(period, 2, 4) || !halfYearSubjects(grade).includes(subject)) return undefined;
	return periodsOf(grade).find(p => isQuarter(p, period.number - 1));
}
