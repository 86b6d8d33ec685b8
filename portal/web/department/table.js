// One section of the department's table. The node names its columns, hides what is too small, and adds up the sum.
import {fill, h, join, region} from '../lib/ui.js';

/** @typedef {Api.TotalsCell} Cell */
/** @typedef {Required<Api.TotalsRow>} Row */
/** @typedef {Api.TotalsColumn} Column */
/** @typedef {Required<Api.TotalsSection>} Section */
/**
 * @typedef {Omit<Api.GetTotalsResponse, 'columns' | 'sections' | 'rows' | 'sum'> &
 *   {columns: Column[], sections: Section[], rows?: Row[], sum: Row}} Totals
 */
/** By the name of a column; '' is that of the schools. @typedef {{by: string, isDown: boolean}} Order */
/** Takes the place of a note that is empty. @typedef {{column: string, head: unknown, of: (row: Row) => unknown}} Chart */

/** Returns undefined if the number is unknown or hidden. @param {Cell} [cell] */
export function numberOf(cell = {}) {
	if (cell.decimal !== undefined) return +cell.decimal / 100;
	return cell.number === undefined ? undefined : +cell.number;
}
/** @param {Cell} [cell] */
export function textOf(cell = {}) {
	const number = numberOf(cell);
	if (number === undefined) return cell.text ?? (cell.hidden ? 'скрыто' : '?');
	return cell.decimal === undefined ? String(number).replace(/\B(?=(\d{3})+$)/g, '\u00a0') : number.toFixed(1).replace('.', ',');
}
/** @param {Totals} totals @param {Row} row @param {string} name */
export const cellOf = (totals, row, name) => row.cells[totals.columns.findIndex(c => c.name === name)];
/** @param {Column} column */
const isText = column => column.totalsKind === 'TOTALS_KIND_TEXT';

/** Schools without data need a call, so they are first. Hidden values are last. @param {Totals} totals @param {Order} order */
function sorted(totals, {by, isDown}) {
	const cell = (/** @type {Row} */ row) => cellOf(totals, row, by) || {text: row.name || ''},
		rank = (/** @type {Cell} */ c) => (c.hidden ? 2 : +(c.text !== undefined || numberOf(c) !== undefined));
	return [...(totals.rows || [])].sort((first, second) => {
		const [a, b] = [cell(first), cell(second)],
			order = a.text === undefined ? (numberOf(a) || 0) - (numberOf(b) || 0) : a.text.localeCompare(b.text || '', 'ru', {numeric: true});
		return rank(a) - rank(b) || (isDown ? -order : order);
	});
}

/** @param {Column[]} columns @param {number} i */
const beginsGroup = (columns, i) => i === 0 || columns[i].group !== columns[i - 1].group;

/** @param {Column[]} columns */
function groupHeads(columns) {
	const starts = columns.flatMap((c, i) => (beginsGroup(columns, i) ? i : []));
	return starts.map((at, i) => {
		const {group} = columns[at];
		return h(group ? 'th.cut' : 'td.cut', {colspan: (starts[i + 1] ?? columns.length) - at}, group);
	});
}

/**
 * @param {Totals} totals
 * @param {Section} section
 * @param {Order} order A click on a heading changes it.
 * @param {Chart | false} chart
 */
export function sectionTable(totals, section, order, chart) {
	const columns = section.columns.map(i => totals.columns[i]),
		body = h('tbody'),
		/** @type {(i: number) => string} */
		look = i => join([isText(columns[i]) ? 'note' : 'n', beginsGroup(columns, i) && 'cut'], ' ');
	/** @param {Row} row @param {number} i */
	function drawCell(row, i) {
		const cell = row.cells[section.columns[i]],
			isMissing = !isText(columns[i]) && numberOf(cell) === undefined,
			title = isMissing && (cell.hidden ? 'Меньше 10 учеников' : 'Данных нет'),
			drawn = chart && chart.column === columns[i].name && (!cell.text || row === totals.sum) && chart.of(row);
		return h('td', {class: join([look(i), cell.alarming && 'alarming', cell.hidden && 'veiled'], ' '), title}, drawn || textOf(cell));
	}
	/** @param {Row} row */
	const drawRow = row =>
		h(row === totals.sum ? 'tr.sum' : 'tr', h('th', {scope: 'row'}, row.name || `Школа ${row.school}`), columns.map((c, i) => drawCell(row, i)));
	/** @param {string} by @param {string} heading @param {string} kind */
	function drawHead(by, heading, kind) {
		const onclick = () => {
			Object.assign(order, {by, isDown: order.by === by ? !order.isDown : /^n\b/.test(kind)});
			draw();
		};
		const inside = chart && chart.column === by ? chart.head : h('button', {onclick}, heading);
		return h('th', {scope: 'col', class: kind, 'data-by': by}, inside);
	}
	const heads = [drawHead('', 'Школа', 'school'), ...columns.map((c, i) => drawHead(c.name, c.heading, look(i)))];
	function draw() {
		for (const head of heads)
			if (head.dataset.by === order.by) head.setAttribute('aria-sort', order.isDown ? 'descending' : 'ascending');
			else head.removeAttribute('aria-sort');
		fill(body, [totals.sum, ...sorted(totals, order)], drawRow);
	}
	draw();
	return region(section.title, h('table.t', h('thead', h('tr', h('td'), groupHeads(columns)), h('tr', heads)), body));
}
