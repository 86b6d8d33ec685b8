// What the section «Сегодня» shows beside its numbers. In an epidemic the department asks first who is ill, and whether it grows.
import {svg} from '../lib/svg.js';
import {h, many} from '../lib/ui.js';
import {cellOf, numberOf, textOf} from './table.js';

/** @typedef {import('./table.js').Totals} Totals */

const STEP = 7; // Pixels for a percent.
const MOST = 30;
/** @param {number} percent */
const xOf = percent => Math.min(percent, MOST) * STEP;

/** @param {Totals} totals */
export function illnessFigures(totals) {
	const {rows = [], sum} = totals,
		/** @type {(name: string) => string} */
		total = name => textOf(cellOf(totals, sum, name)),
		/** @type {(name: string) => string} */
		percent = name => total(name) + (numberOf(cellOf(totals, sum, name)) === undefined ? '' : ' %'),
		/** @type {(title: string, value: string, more: string) => HTMLElement} */
		figure = (title, value, more) => h('div', h('dt', title), h('dd', h('strong', value), more)),
		/** @type {(title: string, has: (cell: import('./table.js').Cell) => unknown) => HTMLElement} */
		schools = (title, has) => {
			const [count, word] = many(rows.filter(row => has(cellOf(totals, row, 'ill_percent'))).length, 'школа', 'школы', 'школ').split('\u00a0');
			return figure(title, count, word);
		};
	return h(
		'dl.figures',
		figure('Болеют', percent('ill_percent'), `неделю назад ${percent('before_ill_percent')}`),
		schools('Болеет каждый пятый или больше', cell => cell.alarming),
		figure('Учтено по перекличкам', total('called'), `из ${total('pupils')}`),
		schools('Нет данных за этот день', cell => !cell.hidden && numberOf(cell) === undefined)
	);
}

/** Screen readers skip the chart, which repeats the numbers. @param {Totals} totals @returns {import('./table.js').Chart} */
export function illnessChart(totals) {
	const ticks = [0, 10, 20, MOST],
		/** @type {(height: number, kids: (Node | false)[]) => Node} */
		frame = (height, kids) => svg('svg', {width: xOf(MOST), height, 'aria-hidden': 'true'}, ...kids);
	return {
		column: 'absence_note',
		head: [
			h('span.sr', 'Примечание'),
			h('span.legend', {'aria-hidden': 'true'}, '○ неделю назад  ● в этот день'),
			frame(16, ticks.map(x => svg('text', {x: xOf(x), y: 13, 'text-anchor': 'middle'}, x === MOST ? `${x}+` : String(x))))
		],
		of(row) {
			const [now, was] = ['ill_percent', 'before_ill_percent'].map(name => numberOf(cellOf(totals, row, name)));
			return (
				now !== undefined &&
				frame(24, [
					svg('path', {class: 'ruling', d: ticks.map(x => `M${xOf(x)} 0v25`).join('')}),
					svg('path', {class: 'limit', d: `M${xOf(20)} 0v25`}),
					was !== undefined && svg('path', {class: 'way', d: `M${xOf(was)} 12H${xOf(now)}`}),
					was !== undefined && svg('circle', {class: 'was', cx: xOf(was), cy: 12, r: 3.5}),
					svg('circle', {class: 'now', cx: xOf(now), cy: 12, r: 4})
				])
			);
		}
	};
}
