// The four figures of the reports of results. The reports compute them, and this file only names and writes them.
import {h, many} from '../lib/ui.js';
import {decimal, signed} from '../lib/desk.js';

/** @typedef {import('../lib/desk.js').Row} Row */
/** @typedef {{name: string, title: string, column: string, digits: number, unit: string}} Figure */

/** @type {Figure[]} */
export const FIGURES = [
	{name: 'Успеваемость', title: 'Успеваемость', column: 'Успеваемость, %', digits: 1, unit: ' %'},
	{name: 'Качество', title: 'Качество знаний', column: 'Качество, %', digits: 1, unit: ' %'},
	{name: 'СОУ', title: 'СОУ', column: 'СОУ, %', digits: 1, unit: ' %'},
	{name: 'Средний балл', title: 'Средний балл', column: 'Средний балл', digits: 2, unit: ''}
];
export const [, QUALITY] = FIGURES;
// A fall in quality of this many points is shown in bold.
const STEEP = -10;

/** @type {(row: Row, figure: Figure) => string} */
export const valueOf = (row, figure) => decimal(row[figure.column], figure.digits);
/** @type {(row: Row, figure: Figure) => number | null} */
export const before = (row, figure) => row[`${figure.name}: было`];
/** @type {(row: Row, figure: Figure) => HTMLElement} */
export function difference(row, figure) {
	const value = row[`${figure.name}: разница`];
	return h(figure === QUALITY && value <= STEEP ? 'b' : 'span', signed(value, figure.digits));
}
/** @param {Row} row */
export const hasBefore = row => FIGURES.some(figure => before(row, figure) !== null);

/** @param {Row} total */
export const isPreliminary = total => total['Отметок по средней'] > 0;
/** @param {Row} total */
export function completeness(total) {
	const estimated = total['Отметок по средней'],
		empty = total['Пустых клеток'];
	if (!estimated && !empty) return 'Все итоговые отметки выставлены.';
	return [
		estimated > 0 && `Предварительно: ${many(estimated, 'отметка взята', 'отметки взяты', 'отметок взято')} по средней.`,
		empty > 0 && `Не в счёте ${many(empty, 'пустая клетка', 'пустые клетки', 'пустых клеток')}.`
	]
		.filter(Boolean)
		.join(' ');
}

// Districts may calculate differently, so the screen and the printout show the formulas.
export const FORMULAS = {
	pupils:
		'Успеваемость – доля учеников без «2», н/а и незачёта. Качество знаний – доля учеников только с «4» и «5»; ' +
		'освобождение и зачёт этому не мешают. Ученик, у которого есть и «2», и н/а, учтён один раз: как неуспевающий.',
	marks: 'Успеваемость – доля отметок «5», «4» и «3», качество знаний – доля «5» и «4». Н/а входит в знаменатель.',
	both:
		'СОУ: «5» даёт 100, «4» – 64, «3» – 36, «2» – 16, н/а – 7; сумма делится на число отметок и н/а. Средний балл ' +
		'считается без н/а. Освобождения, пустые клетки, выбывшие и первые классы не учитываются.'
};
