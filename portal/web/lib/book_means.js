// The means and proposed marks of a row in the table of book.js. The teacher's first screen needs none of this.
import {meanOf} from './mean.js';

/** @typedef {{text: string, mark?: Api.Mark, weight?: number, by?: object}} Mark */
/** @typedef {{marks: Mark[], mean?: number, proposal?: string, by?: object}} Cell */
/** @typedef {{cells: Cell[][], pupils: {brought: Mark[], earlier: Mark[]}[], end: number, minimum: number, isMarked: boolean, isYear: boolean, isSkipped?: boolean}} Table */

/** @type {(b: Table, i: number) => Cell[]} */
const given = (b, i) => b.cells[i].slice(0, b.end);
/** A debt does not count as a mark. @type {(b: Table, i: number) => Mark[]} */
const marksOf = (b, i) =>
	[...given(b, i).flatMap(c => c.marks), ...b.pupils[i].brought, ...b.pupils[i].earlier].filter(m => m?.mark && m.mark.markKind !== 'MARK_KIND_DEBT');
/** @type {(b: Table, i: number) => Mark[]} */
const numbers = (b, i) => marksOf(b, i).filter(m => +m.text);
/**
 * Returns the weighted mean of recorded and pending marks, in hundredths, rounded as in the journal. Debts do not count.
 * @param {Table} b
 * @param {number} i
 */
export function mean(b, i, j = b.end) {
	const known = b.cells[i][j].mean;
	if (j !== b.end || (known !== undefined && ![...given(b, i), ...b.pupils[i].earlier].some(c => c.by))) return known || 0;
	return meanOf(numbers(b, i).map(m => ({number: +m.text, weight: m.weight || 1})));
}
/**
 * The overall mark that the journal proposes. There is none while a mark that it counts is on its way.
 * @type {(b: Table, i: number, j: number) => string}
 */
export const proposal = (b, i, j) => (!b.cells[i].slice(0, j).some(c => c.by) && b.cells[i][j].proposal) || '';
/** @type {(b: Table, i: number) => boolean} */
export const isShort = (b, i) => b.isMarked && !b.isYear && !b.isSkipped && marksOf(b, i).length < b.minimum;
