// The columns in the step «Таблицы»: the first rows of a sheet as the portal has read them. What a person corrects becomes an answer.
import {button, h, many, region, select, tabs} from '../lib/ui.js';

/**
 * @typedef {import('./send.js').Answers} Answers
 * @typedef {import('./send.js').Row} Row
 * @typedef {import('./send.js').Sheet} Sheet
 * @typedef {import('./send.js').Table} Table
 * @typedef {{sheet?: number, isUnfolded?: boolean}} View What the person looks at. It outlives a new answer.
 * @typedef {(key: string, value: string | undefined) => void} Choose Undefined takes a choice back.
 */

const ROWS_AT_FIRST = 5,
	OTHER_ROWS_AT_FIRST = 8,
	TABS_MAX = 12;
/** @type {Record<string, string>} */
const SKIPPED = {title: 'заголовок', total: 'итог', heading: 'подзаголовок', other: 'не читаем'};

/** @type {(column: number) => string} */
export const letterOf = column =>
	(column >= 26 ? letterOf(Math.floor(column / 26) - 1) : '') + String.fromCharCode(65 + (column % 26));

/**
 * @param {string} text
 * @param {string} read
 */
function cell(text, read) {
	const shown = text.replace(/^(\d{4})-(\d\d)-(\d\d)$/, '$3.$2.$1');
	if (!read || read.replace(' · ', ' ') === shown) return read || shown;
	return [shown, shown && ' → ', h('ins', read)];
}

/**
 * @param {number} number Of the sheet.
 * @param {Table} table
 * @param {Row} row
 * @param {Answers} answers
 * @param {Choose} choose
 */
function rowOf(number, table, row, answers, choose) {
	const key = `row-${number}-${row.number}`,
		isRead = row.kind === 'data',
		flip = () => choose(key, key in answers ? undefined : isRead ? '' : 'read'),
		name = isRead ? 'Не читать' : 'Читать',
		act = h('td.act-cell', row.kind !== 'header' && h('button.small', {onclick: flip, 'data-key': key}, name));
	const cells = SKIPPED[row.kind]
		? h('td', {colspan: table.columns.length}, h('s', row.cells.filter(Boolean).join(' ')), ' ', SKIPPED[row.kind])
		: row.cells.map((text, i) => h(table.columns[i] ? 'td' : 'td.dim', cell(text, row.read[i])));
	return h(isRead ? 'tr' : 'tr.skipped', h('th.dim', {scope: 'row'}, row.number), cells, act);
}

/**
 * @param {Sheet} sheet
 * @param {Table} table
 * @param {View} view
 * @param {Answers} answers
 * @param {Choose} choose
 * @param {() => void} redraw
 */
function tableOf({number}, table, view, answers, choose, redraw) {
	const heads = table.columns.map((field, i) => {
		const key = `column-${number}-${i + 1}`,
			onchange = (/** @type {{target: HTMLSelectElement}} */ e) => choose(key, e.target.value),
			props = {'aria-label': `Столбец ${letterOf(i)}`, 'data-key': key, class: field ? null : 'unread', onchange};
		return h('td', select([['', 'Не читать'], ...table.fields], props, field));
	});
	const data = table.rows.filter(row => row.kind === 'data'),
		others = table.rows.filter(row => row.kind !== 'data'),
		shownData = view.isUnfolded ? data : data.slice(0, ROWS_AT_FIRST),
		shown = new Set([...shownData, ...(view.isUnfolded ? others : others.slice(0, OTHER_ROWS_AT_FIRST))]),
		rest = table.dataRows - shownData.length,
		folded = table.rows.length - shown.size;
	const unfold = () => {
		view.isUnfolded = true;
		redraw();
	};
	const more = folded
		? button(`Показать ещё ${many(folded, 'строку', 'строки', 'строк')}`, unfold, 'button.link')
		: rest > 0 && `Ещё ${many(rest, 'строку', 'строки', 'строк')} читаем так же.`;
	const rows = [...table.rows].filter(row => shown.has(row)),
		lines = rows.map(row => rowOf(number, table, row, answers, choose));
	if (more) {
		const line = h('tr', h('th.dim', {scope: 'row'}, '…'), h('td', {colspan: table.columns.length + 1}, more));
		lines.splice(rows.indexOf(shownData[shownData.length - 1]) + 1 || rows.length, 0, line);
	}
	return region(
		'Таблица из файла',
		h('table.cols', h('thead', h('tr', h('th.dim', 'Строка'), heads, h('td'))), h('tbody', lines))
	);
}

/**
 * @param {Sheet[]} sheets Those that have a table.
 * @param {View} view
 * @param {Answers} answers
 * @param {Choose} choose
 * @param {() => void} redraw
 */
export function columnsStep(sheets, view, answers, choose, redraw) {
	const sheet = sheets.find(s => s.number === view.sheet) || sheets[0],
		key = `sheet-${sheet.number}`;
	/** @param {Sheet} s */
	const title = s => s.title || `Лист ${s.number}`;
	/** @param {number} number */
	const turn = number => {
		Object.assign(view, {sheet: number, isUnfolded: false});
		redraw();
	};
	const flip = () => choose(key, ''),
		onchange = (/** @type {{target: HTMLSelectElement}} */ e) => turn(+e.target.value);
	const chooser =
		sheets.length > TABS_MAX
			? select(
					sheets.map(s => [s.number, title(s)]),
					{'aria-label': 'Лист', 'data-key': 'sheets', onchange},
					sheet.number
				)
			: tabs(
					'Листы',
					sheets.map(s => [title(s), s === sheet, () => turn(s.number), {'data-key': `tab-${s.number}`}])
				);
	return [
		sheets.length > 1 &&
			h(
				'div.tools',
				chooser,
				h('button.small', {onclick: flip, 'data-key': key}, 'Не читать этот лист')
			),
		sheet.table && tableOf(sheet, sheet.table, view, answers, choose, redraw)
	];
}
