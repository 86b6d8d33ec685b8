// Each portal compares the journal by itself, and has alarms of its own. The screen shows them as one report.

/** @typedef {import('./report.js').Report} Report */

export const GRAVEST_FIRST = ['changed', 'lost', 'behind'];
// One outcome ends the alarms of all portals, each by its own clock.
const SAME_MOMENT_S = 600;

/** A portal that could not compare comes last. @param {Report} report */
const rankOf = ({word}) =>
	GRAVEST_FIRST.includes(word) ? GRAVEST_FIRST.indexOf(word) : GRAVEST_FIRST.length + Number(word === 'unreachable');

/**
 * @template T
 * @param {T[][]} lists
 * @param {(a: T, b: T) => boolean} isSame
 */
const united = (lists, isSame) => lists.reduce((all, list) => [...all, ...list.filter(a => !all.some(b => isSame(a, b)))]);
const isNear = (a = 0, b = 0) => Math.abs(a - b) < SAME_MOMENT_S;

/** The most serious report, with the cases and outcomes of all. @param {Report[]} reports at least one @returns {Report} */
export default function gravest(reports) {
	const sorted = [...reports].sort((a, b) => rankOf(a) - rankOf(b));
	return {
		...sorted[0],
		cases: united(
			sorted.map(report => report.cases),
			(a, b) => a.source === b.source && a.key === b.key && a.word === b.word && a.entry === b.entry && isNear(a.endedAt, b.endedAt)
		),
		outcomes: united(
			sorted.map(report => report.outcomes),
			(a, b) => a.text === b.text && isNear(a.at, b.at)
		),
		selfCheck: (sorted.find(report => report.selfCheck?.differs) ?? sorted[0]).selfCheck,
		failure: sorted.find(report => report.failure)?.failure,
		lasting: sorted.every(report => report.lasting)
	};
}
