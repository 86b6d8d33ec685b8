// Marks and absences as screens write them, and the scales that marks belong to. The words and the scales themselves are
// rows of the tables in proto/words/.
import {ATTENDANCE_CODE, MARK_KIND, SCALES} from './words.js';

/** @typedef {import('./words.js').Scale} Scale */
/** @typedef {{markKind?: string, number?: number}} Mark */

// The signs shown in a cell. The table of a page also uses them to tell marks apart.
export const PASSED = MARK_KIND.MARK_KIND_PASSED.short,
	FAILED = MARK_KIND.MARK_KIND_FAILED.short,
	DEBT = MARK_KIND.MARK_KIND_DEBT.short,
	NOT_ASSESSED = MARK_KIND.MARK_KIND_NOT_ASSESSED.short,
	EXEMPT = MARK_KIND.MARK_KIND_EXEMPT.short,
	ABSENT = ATTENDANCE_CODE.ATTENDANCE_CODE_ABSENT.short,
	LATE = ATTENDANCE_CODE.ATTENDANCE_CODE_LATE.short;
// The meaning of each sign.
export const WORDS = Object.fromEntries(Object.values({...MARK_KIND, ...ATTENDANCE_CODE}).map(w => [w.short, w.name]));
// From an attendance code to its sign, and back.
export const ATT = Object.fromEntries(Object.entries(ATTENDANCE_CODE).map(([code, w]) => [code, w.short]));
export const CODE = Object.fromEntries(Object.entries(ATT).map(([code, sign]) => [sign, code]));

/** @param {{scale?: string}} subject A subject without marks, or an unknown one, gets the first scale. */
export const scaleOf = subject => SCALES.find(s => s.value === subject.scale) || SCALES[0];
/** @param {Scale} scale */
export const numbersOf = ({lowest, highest}) =>
	Array.from({length: highest && highest - lowest + 1}, (_, i) => String(lowest + i));
/** Returns the possible final marks of a period. @param {Scale} scale */
export const finalsOf = scale => [...numbersOf(scale), ...(scale.hasPass ? [PASSED, FAILED] : []), NOT_ASSESSED, EXEMPT];
/** @param {Scale} scale */
export const rangeOf = scale => `${scale.lowest}–${scale.highest}`;

export const FAILING = 0,
	FAIR = 1,
	GOOD = 2,
	TOP = 3;
/**
 * @param {number} mean in hundredths
 * @param {Scale} scale
 * @returns {number} one of FAILING, FAIR, GOOD and TOP
 */
export const rankOf = (mean, {fair, good, top}) => [fair, good, top].filter(least => mean >= least).length;

/** @param {Mark} [mark] */
export const markText = mark => (!mark ? '' : MARK_KIND[mark.markKind || '']?.short || String(mark.number || ''));
/** @param {string} text The marks of a cell. In a sentence the sign of a debt would be overlooked, so it becomes a word. */
export const spelled = text =>
	text
		.split('/')
		.map(part => (part === DEBT ? WORDS[DEBT] : part))
		.join('/');
/** @param {Mark} [mark] */
export const markWord = mark => spelled(markText(mark));
/**
 * @param {string} text
 * @returns {Mark} without markKind if no scale has such a mark
 */
export const markOf = text =>
	SCALES.some(scale => numbersOf(scale).includes(text))
		? {markKind: 'MARK_KIND_NUMBER', number: +text}
		: {markKind: Object.keys(MARK_KIND).find(kind => MARK_KIND[kind].short === text)};

/**
 * A mark of two digits takes two key presses.
 * @param {string} draft what is typed in the cell so far; '/' stands between two marks
 * @param {number} slot the mark that was typed last, from 0
 * @param {string} key
 * @param {Scale} scale
 * @returns {string} the draft with the key added to that mark, or '' if the key begins another mark
 */
export function lengthened(draft, slot, key, scale) {
	const marks = draft.split('/');
	if (!marks[slot] || !numbersOf(scale).includes(marks[slot] + key)) return '';
	marks[slot] += key;
	return marks.join('/');
}
