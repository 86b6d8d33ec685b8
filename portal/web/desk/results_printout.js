// The report of results as a form for A4. Only the printer sees it, and it has the numbers of the screen.
import {h, heads, initials, join} from '../lib/ui.js';
import {dayInput, today} from '../lib/dates.js';
import {me, nameUntil, periodText, school} from '../lib/me.js';
import {FIGURES, FORMULAS, before, completeness, hasBefore, isPreliminary, valueOf} from './figures.js';
import {decimal} from '../lib/desk.js';
import {failingOf, markOf, namesOf, threesOf} from './results_pupils.js';
import {VIEWS, isSum, nameIn} from './results_table.js';

/** @typedef {import('../lib/desk.js').Row} Row */
/** @typedef {import('./results_table.js').View} View */

/** @type {(rows: Row[], view: View) => HTMLElement} */
function table(rows, view) {
	const isCompared = rows.some(hasBefore),
		titles = [view.first, ...view.counts.map(([title]) => title)],
		head = [
			h(
				'tr',
				titles.map(title => h('th', {rowspan: isCompared && 2}, title)),
				FIGURES.map(figure => h('th', {colspan: isCompared && 2}, figure.column.replace('Успева', 'Успева\u00ad')))
			),
			isCompared &&
				h(
					'tr',
					FIGURES.map(() => [h('th', 'было'), h('th', 'стало')])
				)
		],
		isOfClasses = view === VIEWS.classes,
		/** @type {(row: Row) => any} */
		line = row =>
			h(
				isOfClasses && isSum(row, view) ? 'tr.sum' : 'tr',
				h('th', nameIn(row, view)),
				view.counts.map(([, of]) => h('td', of(row) || '–')),
				FIGURES.map(figure => [
					isCompared && h('td', decimal(before(row, figure), figure.digits)),
					h('td', valueOf(row, figure))
				])
			);
	return h('table.numbers', h('thead', head), h('tbody', rows.filter(row => isOfClasses || isSum(row, view)).map(line)));
}

/** @param {Row[]} rows */
function pupils(rows) {
	const failing = failingOf(rows),
		threes = threesOf(rows),
		/** @type {(row: Row) => any} */
		cause = row => `${row.Предмет}: ${join([markOf(row), ...(row.Учитель?.split(', ') || []).map(initials)])}`,
		/** @type {(marks: Row[]) => any} */
		line = marks => h('tr', h('td', marks[0].Ученик), h('td', marks[0].Класс), h('td', join(marks.map(cause), '; ')));
	return [
		h('h2', `Не успевают или не аттестованы: ${failing.length}`),
		failing.length > 0 && h('table', heads('Ученик', 'Класс', 'Предмет, отметка, учитель'), h('tbody', failing.map(line))),
		h('h2', `С одной тройкой: ${threes.flat().length}`),
		h(
			'table',
			threes.map(group => h('tr', h('th', group[0].Предмет), h('td', namesOf(group))))
		)
	];
}

/** @type {(post: string, role: string) => HTMLElement} */
const signature = (post, role) => h('p.sign', h('span', post), h('i'), h('span', me.role === role ? me.short : ''));

/** @type {(report: {period: {lastDay: number}, view: View, rows: Row[], total: Row, named: Row[]}) => HTMLElement} */
export default ({period, view, rows, total, named}) =>
	h(
		'article.form',
		h('p', nameUntil(period.lastDay)),
		h('h1', `Отчёт об успеваемости ${view.title.toLowerCase()}`, isPreliminary(total) && ' (предварительно)'),
		h(
			'p',
			`${periodText(period)}, ${school.year?.label} учебный год. По журналу на ${dayInput(today())}. ${completeness(total)}`
		),
		table(rows, view),
		view === VIEWS.classes && pupils(named),
		h(
			'footer',
			h('p.formulas', view === VIEWS.classes ? FORMULAS.pupils : FORMULAS.marks, ' ', FORMULAS.both),
			signature('Заместитель директора', 'ROLE_DEPUTY'),
			signature('Директор', 'ROLE_HEAD')
		)
	);
