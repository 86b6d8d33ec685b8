// The lists beside the table of «Успеваемость»: failing pupils, and pupils with a single mark 3.
import {h, join} from '../lib/ui.js';
import {caption, grouped, twoNames} from '../lib/desk.js';
import {classAddress} from './results_table.js';

/** @typedef {import('../lib/desk.js').Row} Row */

const ONE_THREE = 'одна тройка',
	FAILING = ['не успевает', 'есть н/а'];

/** @type {(rows: Row[]) => Row[][]} The marks of each pupil who fails or is not assessed. */
export const failingOf = rows =>
	grouped(
		rows.filter(row => FAILING.includes(row.Итог)),
		row => row['№']
	);
/** @type {(rows: Row[]) => Row[][]} The pupils with a single three in each subject, the most first. */
export const threesOf = rows =>
	grouped(
		rows.filter(row => row.Итог === ONE_THREE),
		row => row.Предмет
	).sort((a, b) => b.length - a.length);
/** @param {Row} row */
export const markOf = row => `${row.Отметка}${row['По средней'] ? ' по средней' : ''}`;
/** @param {Row[]} rows */
export const namesOf = rows => join(rows.map(row => `${twoNames(row.Ученик)} ${row.Класс}`));

/** @type {(marks: Row[], period: string) => HTMLElement} */
const failingLine = ([first, ...more], period) =>
	h(
		'li',
		h('a', {href: classAddress(first.Класс, period)}, `${twoNames(first.Ученик)}, ${first.Класс}`),
		FAILING.includes(first['Итог: было']) && [' ', h('span.flag', 'повторно')],
		h('small', join([first, ...more].map(row => `${row.Предмет} ${markOf(row)}`)))
	);
/** @param {Row[]} pupils */
const threeLine = pupils =>
	h('li', h('details', h('summary', `${pupils[0].Предмет} `, h('b', pupils.length)), h('small', namesOf(pupils))));
/** @type {(title: string, items: HTMLElement[]) => HTMLElement} A long list scrolls, so that the next one stays in view. */
const list = (title, items) => h('ul.lines.tight.long', {tabindex: 0, 'aria-label': title}, items);

/** @type {(rows: Row[], period: string) => unknown[]} */
export default function pupils(rows, period) {
	const failing = failingOf(rows).map(marks => failingLine(marks, period)),
		threes = threesOf(rows);
	return [
		h(
			'section',
			failing.length
				? [caption(`Неуспевающие и н/а: ${failing.length}`), list('Неуспевающие', failing)]
				: h('p', 'Неуспевающих нет.')
		),
		h(
			'section',
			threes.length
				? [caption(`Одна тройка: ${threes.flat().length}`, 'по какому предмету'), list('Одна тройка', threes.map(threeLine))]
				: h('p', 'Учеников с одной тройкой нет.')
		)
	];
}
