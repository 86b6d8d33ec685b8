// The table of «Успеваемость»: by classes, by subjects or by teachers.
import {h, initials, region} from '../lib/ui.js';
import {change, scale} from './charts.js';
import {FIGURES, QUALITY, before, difference, valueOf} from './figures.js';
import {classNamed, grouped} from '../lib/desk.js';

/** @typedef {import('../lib/desk.js').Row} Row */
/**
 * @typedef {object} View
 * @property {string} title
 * @property {string} report
 * @property {string} first the column that names a row
 * @property {[string, (row: Row) => number][]} counts
 */

/** @type {(title: string, column?: string) => [string, (row: Row) => number]} */
const count = (title, column = title) => [title, row => row[column]];
const MARKS = [count('«5»'), count('«4»'), count('«3»'), count('«2»'), count('н/а', 'Н/а'), count('осв.', 'Освобождены')];
/** @type {Record<string, View>} */
export const VIEWS = {
	classes: {
		title: 'По классам',
		report: 'results',
		first: 'Класс',
		counts: [
			count('Учеников'),
			count('На «5»'),
			count('На «4» и «5»'),
			count('С «3»'),
			count('Одна «3»', 'Из них с одной'),
			['«2», н/\u2060а', row => row['Не успевают'] + row['С н/а']]
		]
	},
	subjects: {title: 'По предметам', report: 'results_subjects', first: 'Предмет', counts: MARKS},
	teachers: {title: 'По учителям', report: 'results_teachers', first: 'Учитель', counts: MARKS}
};

/** @type {(row: Row, view: View) => string} */
export const nameIn = (row, view) =>
	view === VIEWS.teachers ? (row.Учитель ? initials(row.Учитель) : 'Без учителя') : row[view.first];
/** @type {(row: Row, view: View) => boolean} */
export const isSum = (row, view) => (view === VIEWS.classes ? !classNamed(row.Класс) : row.Класс === null);
/** @type {(name: string, period: string) => string} */
export const classAddress = (name, period) => `#/results/${period}/class/${classNamed(name)?.classId}`;

/** @type {(row: Row, view: View) => unknown[]} */
const cells = (row, view) => [
	view.counts.map(([, of]) => h('td.n.count', of(row) || '–')),
	FIGURES.map(figure => [
		h('td.n.cut', valueOf(row, figure)),
		h('td.d', difference(row, figure)),
		figure === QUALITY && h('td.chart', change(before(row, figure), row[figure.column]))
	])
];

/** @type {(rows: Row[], view: View, period: string) => HTMLElement[]} */
function bodyRows(rows, view, period) {
	/** @type {(row: Row, look: string, ...name: unknown[]) => HTMLElement} */
	const line = (row, look, ...name) => h(look, h('th', {scope: 'row'}, name), cells(row, view));
	/** @param {Row} row */
	const link = row => h('a', {href: classAddress(row.Класс, period)}, row.Класс);
	/** @param {Row} row */
	const part = row => line(row, 'tr.part', link(row), view === VIEWS.teachers && h('span.dim', ` ${row.Предмет}`));
	if (view === VIEWS.classes)
		return rows.map(row => (isSum(row, view) ? line(row, 'tr.sum', row.Класс) : line(row, 'tr', link(row))));

	// The rows of the classes follow that of their sum. A large school has many hundreds, so they are drawn when asked for.
	let sums = 0;
	return grouped(rows, row => (isSum(row, view) ? ++sums : sums)).map(([sum, ...classes]) => {
		/** @type {HTMLElement[]} */
		let shown = [];
		const turn = h('button.unfold', {'aria-expanded': 'false', onclick: unfold}, nameIn(sum, view)),
			head = line(sum, 'tr', turn);
		function unfold() {
			for (const el of shown) el.remove();
			shown = shown.length ? [] : classes.map(part);
			head.after(...shown);
			turn.setAttribute('aria-expanded', String(shown.length > 0));
		}
		return head;
	});
}

/** @type {(rows: Row[], view: View, period: string) => HTMLElement} */
export default (rows, view, period) =>
	region(
		`Успеваемость ${view.title.toLowerCase()}`,
		h(
			'table.t.results',
			h(
				'thead',
				h(
					'tr',
					h('th', view.first),
					view.counts.map(([title]) => h('th.n.count', title)),
					FIGURES.map(figure => [
						h('th.c.cut', {colspan: 2}, figure.column.replace('Успева', 'Успева\u00ad')),
						figure === QUALITY && h('th.c.chart', '○ было ● стало', scale())
					])
				)
			),
			h('tbody', bodyRows(rows, view, period))
		)
	);
