// A sheet as it is in the file, with the roles at its edges. The person selects cells by mouse or keyboard.
import {fill, h} from '../lib/ui.js';
import {letterOf} from './columns.js';

/**
 * @typedef {import('./send.js').Cell} Cell
 * @typedef {import('./send.js').SheetView} SheetView
 * @typedef {{row: number, column: number}} Point A row's number and a column, from 1. 0 is the edge: all rows, or all columns.
 * @typedef {{from: Point, to: Point}} Selection
 * @typedef {{top: number, left: number, bottom: number, right: number}} Box `top` is 0 for whole columns, and `left` for whole rows.
 * @typedef {{selection?: Selection, scroll?: [number, number]}} Place What outlives a new answer.
 */

/** @type {Record<string, number[]>} */
const ARROWS = {
	ArrowUp: [-1, 0],
	ArrowDown: [1, 0],
	ArrowLeft: [0, -1],
	ArrowRight: [0, 1],
	PageUp: [-15, 0],
	PageDown: [15, 0]
};

/** @param {Selection} selection @returns {Box} */
export function boxOf({from, to}) {
	/** @type {(a: number, b: number) => number[]} */
	const span = (a, b) => (a ? [Math.min(a, b || a), Math.max(a, b)] : [0, 0]),
		[top, bottom] = span(from.row, to.row),
		[left, right] = span(from.column, to.column);
	return {top, left, bottom, right};
}

/** «C2:T2», «B:B», «2:2». @param {Box} box */
export function rangeOf({top, left, bottom, right}) {
	/** @type {(row: number, column: number) => string} */
	const corner = (row, column) => `${column ? letterOf(column - 1) : ''}${row || ''}`;
	return top && left && top === bottom && left === right ? corner(top, left) : `${corner(top, left)}:${corner(bottom, right)}`;
}

/** The filled cells of a box, each with its row. @param {SheetView} view @param {Box} box */
export const cellsIn = (view, {top, left, bottom, right}) =>
	view.rows
		.filter(({number}) => !top || (number >= top && number <= bottom))
		.flatMap(({number, cells}) =>
			cells.filter(c => !left || (c.column >= left && c.column <= right)).map(cell => ({...cell, row: number}))
		);

/** @param {Cell} cell @returns {string} */
export function lookOf({role, state}) {
	if (state === 'left-out' || role === 'none' || (role === 'value' && !state)) return 'off';
	if (state === 'wrong') return 'wrong';
	if (role === 'value') return state === 'waiting' ? 'wait' : 'value';
	return role === 'label' ? 'label' : 'axis';
}

/** The role that most of the cells have. @param {Cell[]} cells */
function usualRole(cells) {
	/** @type {Map<string, number>} */
	const counts = new Map();
	for (const {role} of cells) if (role !== 'label') counts.set(role, (counts.get(role) || 0) + (role === 'none' ? 0.01 : 1));
	return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** @param {{cells: Cell[]}} row */
const hasValues = row => row.cells.some(c => c.role === 'value' || c.within);

/** @param {Cell[]} cells @param {(role: string) => string} nameOf */
const roleText = (cells, nameOf) =>
	cells.some(c => c.state === 'waiting') ? '?' : nameOf(usualRole(cells) || 'none').toLowerCase().replace('заголовок таблицы', 'заголовок') || '–';

/**
 * The printed pages of a sheet may have other things in one column, so each page has its own captions.
 * @param {SheetView} view
 * @param {(role: string) => string} nameOf
 * @returns {{last: number, captions: string[]}[]} `last` is the index of the page's last row with values.
 */
function pagesOf(view, nameOf) {
	/** @type {{last: number, byColumn: Cell[][]}[]} */
	const pages = [],
		ofValues = new Set(view.rows.flatMap(row => row.cells.filter(c => c.role === 'value').map(c => c.column)));
	let isBelowHeader = true;
	for (const [i, row] of view.rows.entries()) {
		if (!hasValues(row)) {
			isBelowHeader ||= row.cells.filter(c => c.role !== 'none' && ofValues.has(c.column)).length > 1;
			continue;
		}
		if (isBelowHeader) pages.push({last: i, byColumn: Array.from({length: view.width}, () => [])});
		isBelowHeader = false;
		const page = pages[pages.length - 1];
		page.last = i;
		for (const cell of row.cells) page.byColumn[cell.column - 1].push(cell);
	}
	return pages.map(({last, byColumn}) => ({last, captions: byColumn.map(cells => roleText(cells, nameOf))}));
}

/**
 * @param {SheetView} view
 * @param {(role: string) => string} nameOf
 * @param {Set<string>} asked The texts about which a question has no answer yet.
 * @param {string[]} [captions] Of the columns.
 */
function tableOf(view, nameOf, asked, captions = []) {
	const columns = Array.from({length: view.width}, (x, i) => i + 1),
		/** How many more rows a merged cell covers in each column. */ covered = columns.map(() => 0);
	/** @param {SheetView['rows'][number]} row */
	function line(row) {
		const cells = new Map(row.cells.map(cell => [cell.column, cell]));
		const boxes = columns.map(column => {
			const cell = cells.get(column);
			if (cell) covered.fill(cell.rows, column - 1, column - 1 + cell.columns);
			if (covered[column - 1]-- > 0 && !cell) return false;
			if (!cell) return h('td', {'data-column': column});
			const look = asked.has(cell.text) ? 'wait' : lookOf(cell),
				text = cell.text.replace(/^(\d{4})-(\d\d)-(\d\d)$/, '$3.$2.$1');
			return h(
				`td.${look}`,
				{'data-column': column, colspan: cell.columns, rowspan: cell.rows, title: text.length > 20 && text},
				cell.results.length ? h('div', text) : text,
				cell.results.map(result => h('small.becomes', `→\u00a0${result}`))
			);
		});
		return h(
			'tr',
			{'data-row': row.number},
			h('td.role', {'data-column': 0}, !hasValues(row) && roleText(row.cells, nameOf)),
			h('th.edge', {scope: 'row', 'data-column': 0}, row.number),
			boxes
		);
	}
	/** @type {(make: (column: number) => unknown) => HTMLElement} */
	const edge = make => h('tr', {'data-row': 0}, h('td.edge.corner', {colspan: 2}), columns, make);
	return h(
		'table.as-is',
		h(
			'thead',
			edge(column => h('td.role', {'data-column': column}, captions[column - 1] || '–')),
			edge(column => h('th.edge', {scope: 'col', 'data-column': column}, letterOf(column - 1)))
		),
		h('tbody', view.rows, line)
	);
}

/**
 * @param {SheetView} view
 * @param {Place} place
 * @param {{nameOf: (role: string) => string, asked: Set<string>, onselect: () => void, onenter: () => void}} how
 */
export function sheetGrid(view, place, {nameOf, asked, onselect, onenter}) {
	const pages = pagesOf(view, nameOf),
		/** @type {HTMLTableElement & {tHead: HTMLTableSectionElement}} */
		table = tableOf(view, nameOf, asked, pages[0]?.captions),
		/** @type {HTMLElement} */
		frame = h('div.selected'),
		numbers = view.rows.map(row => row.number),
		letters = table.tHead.rows[1].cells;
	let isDragging = false,
		[captioned] = pages;

	// One frame is drawn over the selection, because a sheet has too many cells to restyle each one.
	function draw() {
		frame.hidden = !place.selection;
		if (!place.selection) return;
		const {top, left, bottom, right} = boxOf(place.selection),
			origin = table.getBoundingClientRect(),
			rowAt = (/** @type {number} */ number) =>
				table.tBodies[0].rows[Math.max(0, numbers.indexOf(number))].getBoundingClientRect(),
			[first, last] = [rowAt(top || numbers[0]), rowAt(bottom || numbers[numbers.length - 1])],
			[begin, end] = [left || 1, right || view.width].map(column => letters[column].getBoundingClientRect());
		Object.assign(frame.style, {
			top: `${first.top - origin.top}px`,
			left: `${begin.left - origin.left}px`,
			height: `${last.bottom - first.top}px`,
			width: `${end.right - begin.left}px`
		});
	}
	/** @param {Selection} selection */
	function select(selection) {
		place.selection = selection;
		draw();
		onselect();
	}
	/** A merged cell has a first and a last point. @param {Event} e @returns {Point[] | undefined} */
	function pointsOf(e) {
		const cell = /** @type {?HTMLTableCellElement} */ (/** @type {Element} */ (e.target).closest('[data-column]')),
			row = Number(cell?.parentElement?.dataset.row),
			column = Number(cell?.dataset.column);
		if (!cell || (!row && !column)) return undefined;
		const last = {row: row && numbers[numbers.indexOf(row) + cell.rowSpan - 1], column: column && column + cell.colSpan - 1};
		return [{row, column}, last];
	}
	/** @param {MouseEvent} e */
	function onmousedown(e) {
		const points = pointsOf(e);
		if (!points || e.button) return;
		e.preventDefault();
		box.focus({preventScroll: true});
		isDragging = true;
		addEventListener('mouseup', () => (isDragging = false), {once: true});
		select({from: (e.shiftKey && place.selection?.from) || points[0], to: points[1]});
	}
	/** @param {MouseEvent} e */
	function onmouseover(e) {
		const points = isDragging && pointsOf(e);
		if (points && place.selection) select({from: place.selection.from, to: points[1]});
	}
	/** @param {KeyboardEvent} e */
	function onkeydown(e) {
		const first = {row: numbers[0], column: 1},
			{from, to} = place.selection || {from: first, to: first},
			[down, across] = (place.selection && ARROWS[e.key]) || [0, 0],
			far = e.ctrlKey ? Infinity : 1,
			/** @type {(at: number, by: number, low: number, high: number) => number} */
			move = (at, by, low, high) => Math.max(low, Math.min(high, at + (by && by * far))),
			next = {
				row: numbers[move(numbers.indexOf(to.row), down, 0, numbers.length - 1)],
				column: move(to.column, across, 1, view.width)
			};
		if (e.key === 'Enter') onenter();
		else if (e.key === ' ' && e.shiftKey) select({from: {row: from.row || next.row, column: 0}, to: next});
		else if (e.key === ' ' && e.ctrlKey) select({from: {row: 0, column: from.column || next.column}, to: next});
		else if (ARROWS[e.key]) select({from: e.shiftKey ? from : next, to: next});
		else return;
		e.preventDefault();
		if (ARROWS[e.key]) reveal(next);
	}
	// The captions stay in view, so they follow the page that is right below them.
	function onscroll() {
		place.scroll = [box.scrollLeft, box.scrollTop];
		const edge = table.tHead.getBoundingClientRect().bottom,
			page = pages.find(({last}) => table.tBodies[0].rows[last].getBoundingClientRect().bottom > edge);
		if (!page || page === captioned) return;
		captioned = page;
		for (const [i, text] of page.captions.entries()) fill(table.tHead.rows[0].cells[i + 1], text);
	}
	/** @param {Point} point */
	function reveal({row, column}) {
		table.querySelector(`[data-row="${row}"] [data-column="${column}"]`)?.scrollIntoView({block: 'nearest', inline: 'nearest'});
	}

	/** @type {HTMLElement} */
	const box = h(
		'div.scroll.sheet-box',
		{
			tabindex: 0,
			role: 'region',
			'aria-label':
				'Лист. Стрелки выбирают клетку, с Shift – несколько. Shift и пробел – строку, Ctrl и пробел – столбец. Enter – сказать, что в них',
			'data-key': 'grid',
			onmousedown,
			onmouseover,
			onkeydown,
			onscroll
		},
		table,
		frame
	);
	// The sizes are known only once the table is in the document, and change with the window.
	new ResizeObserver(draw).observe(table);
	queueMicrotask(() => box.scrollTo(...(place.scroll || [0, 0])));
	/** @param {Point} point */
	const goTo = point => {
		select({from: point, to: point});
		box.focus({preventScroll: true});
		reveal(point);
	};
	return {box, goTo};
}
