// The final marks of one class, each beside that of the period before.
import {byText, fill, h, initials, join, region} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {classOf, periodText} from '../lib/me.js';
import {classTabs} from '../lib/class_tabs.js';
import {lookOf} from '../lib/standings.js';
import {FIGURES, before, completeness, valueOf} from './figures.js';
import {decimal, desk, grouped, printButton, rowsOf, twoColumns, twoNames} from '../lib/desk.js';

/** @typedef {import('../lib/desk.js').Row} Row */

/** @param {Row} cell */
function arrow({Отметка: now, 'Отметка: было': was}) {
	return typeof now === 'number' && typeof was === 'number' && now !== was && h('i.shift', now > was ? '▲' : '▼');
}

/** @type {(cell: Row, pages: Api.PageSummary[], day: number) => unknown[]} */
function details(cell, pages, day) {
	const teachers = cell.Учитель?.split(', ') || [],
		ofSubject = pages.filter(page => page.subjectName === cell.Предмет),
		own = ofSubject.filter(page => page.teachers?.some(t => teachers.includes(t.name))),
		shown = own.length ? own : ofSubject;
	return [
		h('h2', `${twoNames(cell.Ученик)}, ${cell.Предмет}`),
		h(
			'dl.facts',
			[
				['Отметка', cell['По средней'] ? `не выставлена, выходит ${cell.Отметка}` : (cell.Отметка ?? 'нет')],
				['Средняя', decimal(cell.Средняя, 2)],
				['В прошлом периоде', cell['Отметка: было'] ?? '–'],
				['Учитель', join(teachers.map(initials)) || '–']
			].map(([name, value]) => [h('dt', name), h('dd', value)])
		),
		shown.map(page =>
			h('p', h('a', {href: `#/page/${page.page}/${day}`}, `Открыть журнал${shown.length > 1 ? `: ${page.className}` : ''}`))
		)
	];
}

/** @type {(cells: Row[], ofSubjects: Row[], pick: (cell: Row) => void) => HTMLElement} */
function table(cells, ofSubjects, pick) {
	const subjects = [...new Set(cells.map(cell => cell.Предмет))].sort(byText(String)),
		/** @type {(cell: Row) => any} */
		mark = cell =>
			h(
				'td',
				{class: join([lookOf(cell), cell['По средней'] && 'estimate'], ' ')},
				h(
					'button',
					{'aria-label': `${cell.Ученик}, ${cell.Предмет}: ${cell.Отметка ?? 'нет отметки'}`, onclick: () => pick(cell)},
					cell.Отметка,
					arrow(cell)
				)
			),
		/** @type {(own: Row[]) => any} */
		line = own =>
			h(
				'tr',
				h('th', {scope: 'row'}, twoNames(own[0].Ученик)),
				subjects.map(subject => own.find(cell => cell.Предмет === subject)).map(cell => (cell ? mark(cell) : h('td'))),
				h('td.said', own[0].Итог !== 'с тройками' && own[0].Итог)
			),
		sums = FIGURES.map(figure =>
			h(
				'tr.sum',
				h('th', {scope: 'row'}, figure.column),
				subjects.map(subject => h('td', valueOf(ofSubjects.find(row => row.Предмет === subject) || {}, figure))),
				h('td')
			)
		),
		head = h(
			'tr',
			h('th', 'Ученик'),
			subjects.map(subject => h('th.c', h('span.upright', subject))),
			h('th', 'Итог')
		);
	return region(
		'Итоговые отметки класса',
		h('table.t.finals', h('thead', head), h('tbody', grouped(cells, cell => cell['№']).map(line)), h('tfoot', sums))
	);
}

/** @param {Row} row */
const figures = row =>
	h(
		'section.card',
		h('h2', 'Класс'),
		h(
			'dl.facts',
			FIGURES.map(figure => [
				h('dt', figure.title),
				h(
					'dd',
					h('b', valueOf(row, figure), row[figure.column] !== null && figure.unit),
					before(row, figure) !== null && h('span.dim', ` было ${decimal(before(row, figure), figure.digits)}`)
				)
			])
		),
		h('p.dim', completeness(row))
	);

/** @type {(root: HTMLElement, period: import('../lib/me.js').Period, classId: string, day: number) => Promise<void>} */
export default async function resultsOfClass(root, period, classId, day) {
	const {name} = classOf(classId),
		args = {period: period.period},
		[cells, classes, subjects, {pages = []}] = await Promise.all([
			rowsOf('results_class', {class: classId, ...args}),
			rowsOf('results', args),
			rowsOf('results_subjects', args),
			call('GetClass', {classId, ...args})
		]),
		/** @type {(row: Row) => any} */
		isOwn = row => row.Класс === name,
		total = classes.find(isOwn),
		card = h('section.card.hint', {'aria-live': 'polite'}, h('p.dim', 'Нажмите на отметку, чтобы увидеть среднюю и учителя.')),
		legend = h(
			'p.under',
			[h('span.fail', '2'), ' не успевает ', h('span.one', '3'), ' единственная тройка '],
			[h('span.estimate', '4'), ' по средней ', h('span', '▼ ▲'), ' ниже или выше, чем в прошлом периоде']
		);
	desk(
		root,
		[
			h('a.back', {href: `#/results/${period.period}`}, '‹ Все классы'),
			h('h1', name, h('span', periodText(period))),
			h('div.end', classTabs('results', classId, period.period), printButton())
		],
		total && cells.length
			? twoColumns(
					[
						h(
							'div',
							table(cells, subjects.filter(isOwn), cell => fill(card, details(cell, pages, day))),
							legend
						)
					],
					[figures(total), card],
					'.slim'
				)
			: h('p', 'У этого класса нет отметок за этот период.')
	);
}
