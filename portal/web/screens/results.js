// «Успеваемость»: the report of a period for the district, by classes, subjects and teachers, against the period before.
import {button, chooser, empty, fill, go, h, tabs} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {reportBook} from '../lib/api.js';
import {isEnd, me, periodText, school} from '../lib/me.js';
import {save} from '../lib/table.js';
import {retakesOf} from '../year/later.js';
import {FIGURES, FORMULAS, completeness, difference, hasBefore, isPreliminary, valueOf} from '../desk/figures.js';
import {desk, lateSection, rowsOf, twoColumns, usualPeriod} from '../lib/desk.js';
import resultsOfClass from '../desk/results_class.js';
import paper from '../desk/results_printout.js';
import pupils from '../desk/results_pupils.js';
import table, {VIEWS} from '../desk/results_table.js';

/** @typedef {import('../lib/desk.js').Row} Row */

/** @param {Row} total */
const headline = total =>
	h(
		'dl.figures',
		FIGURES.map(figure =>
			h(
				'div',
				h('dt', figure.title),
				h('dd', h('strong', valueOf(total, figure), total[figure.column] !== null && figure.unit), difference(total, figure))
			)
		)
	);

/** @param {boolean} isOfClasses */
const formulas = isOfClasses =>
	h(
		'details.under',
		h(
			'summary',
			isOfClasses ? 'Успеваемость и качество класса считаются по ученикам. ' : 'Здесь считаются отметки, а не ученики. ',
			h('span.how', 'Как считаем')
		),
		h('p', isOfClasses ? FORMULAS.pupils : FORMULAS.marks, ' ', FORMULAS.both)
	);

/** @type {(root: HTMLElement, asked?: string, by?: string, classId?: string) => Promise<void>} */
export default async function results(root, asked, by = 'classes', classId = '') {
	const periods = school.periods.filter(p => p.firstDay <= today());
	const reports = button('Отчёты', () => go('report'));
	if (!periods.length) return root.append(empty('Итогов ещё нет', 'Учебные периоды не заданы или не начались.', reports));
	const period = periods.find(p => p.period === asked) || usualPeriod(periods),
		args = {period: period.period};
	if (classId) return resultsOfClass(root, period, classId, Math.min(period.lastDay, today()));

	const view = Object.hasOwn(VIEWS, by) ? VIEWS[by] : VIEWS.classes,
		[classes, other] = await Promise.all([rowsOf('results', args), view !== VIEWS.classes && rowsOf(view.report, args)]),
		rows = other || classes,
		total = classes.at(-1),
		options = periods.map(p => [p.period, periodText(p)]),
		title = [h('h1', 'Успеваемость'), chooser('Период', options, period.period, (id = '') => go('results', id, by))];
	if (!total) return desk(root, [...title, h('div.end', reports)], h('p', 'В этом периоде нет классов с отметками.'));

	// The table does not wait for the names of failing pupils. The printed form does, because it lists them.
	const printing = h('button', {disabled: true, onclick: () => print()}, 'Печать'),
		names = lateSection('Неуспевающие', async () => {
			const named = await rowsOf('results_pupils', args);
			root.append(paper({period, view, rows, total, named}));
			root.classList.add('with-form');
			printing.disabled = false;
			return h('div.stack', pupils(named, period.period));
		}),
		failure = h('p.bad', {role: 'alert'}),
		download = () =>
			reportBook(me.role, view.report, args).then(
				(/** @type {Blob} */ blob) => save(blob, `Успеваемость ${view.title.toLowerCase()}, ${period.name}.xlsx`),
				(/** @type {Error} */ error) => fill(failure, `Файл не скачан. ${error.message}`)
			),
		views = Object.entries(VIEWS).map(([name, one]) => [one.title, one === view, () => go('results', period.period, name)]);
	return desk(
		root,
		[...title, h('div.end', h('a.quiet', {href: '#/papers'}, 'Табели и справки'), reports, button('Скачать таблицу', download), printing)],
		failure,
		isEnd(period) && h('p.with', h('a', {href: '#/council'}, 'Итоги года'), h('a', {href: '#/debts'}, 'Задолженности')),
		isEnd(period) && retakesOf('outdated', school.year),
		h(
			'p.lead',
			h(isPreliminary(total) ? 'span.warn' : 'span', completeness(total)),
			hasBefore(total) && ' Мелкие числа – разница с прошлым периодом.'
		),
		twoColumns(
			[h('div', headline(total), tabs('Разрез', views), table(rows, view, period.period), formulas(view === VIEWS.classes))],
			[names],
			'.slim'
		)
	);
}
