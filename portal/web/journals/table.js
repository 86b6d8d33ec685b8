// The table of «Журналы»: subjects down, classes across. A cell is a page, or the pages of the groups of a class.
import {school} from '../lib/me.js';
import {h, region} from '../lib/ui.js';
import {byCurriculum} from '../lib/curriculum.js';
import {shortSubject} from '../timetable/names.js';
import {pageAddress} from './pages.js';

/**
 * @typedef {import('./pages.js').Page} Page
 * @typedef {{classId: string, name: string, grade?: number}} Column
 * @typedef {{subject?: string, classId?: string}} Place a cell; a class without a subject; or the whole school
 * @typedef {object} View
 * @property {(pages: Page[]) => {look: string, sign: unknown, text: string}} cell
 * @property {Record<string, (pages: Page[]) => number>} [sums] the rows below, by their titles
 */

const AT_HOME = 'На дому',
	WITHOUT_PUPILS = {classId: '', name: 'Другие'},
	SUBJECT_LETTERS_MAX = 20;
/** @type {Record<string, [rows: number, columns: number]>} */
const STEPS = {ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1]};

/** @param {Page} p */
const rowOf = p => (p.pupil ? AT_HOME : p.subjectName);
/** @param {Page} p @returns {Place} */
export const placeOf = p => ({subject: rowOf(p), classId: p.classIds[0] || ''});
/** @param {Page[]} pages @param {Place} place */
export const pagesAt = (pages, {subject, classId}) =>
	pages.filter(
		p =>
			(!subject || rowOf(p) === subject) &&
			(classId === undefined || (classId ? p.classIds.includes(classId) : !p.classIds.length))
	);

/** The next button in the direction of an arrow. @param {HTMLTableElement} table @param {HTMLTableCellElement} from @param {number[]} step */
function neighbour(table, from, [down, right]) {
	let [i, j] = [/** @type {HTMLTableRowElement} */ (from.parentNode).rowIndex, from.cellIndex];
	while (table.rows[(i += down)]?.cells[(j += right)]) {
		const found = table.rows[i].cells[j].querySelector('button');
		if (found) return found;
	}
	return undefined;
}

/**
 * @param {Page[]} pages
 * @param {View} view
 * @param {(place: Place) => void} choose
 * @returns {{el: HTMLElement, show: (place: Place) => HTMLElement | undefined}} show() marks a place, and gives its button
 */
export function pagesTable(pages, view, choose) {
	/** @type {Column[]} */
	const columns = [...school.classes, WITHOUT_PUPILS].filter(c => pagesAt(pages, c).length),
		ofColumn = new Map(columns.map(c => [c, pagesAt(pages, c)])),
		subjects = [...new Set(pages.map(rowOf))].sort((a, b) => Number(a === AT_HOME) - Number(b === AT_HOME) || byCurriculum(a, b)),
		/** @type {Map<HTMLElement, Place>} */
		places = new Map();
	/** @type {(place: Place, props: object, text: unknown) => HTMLElement} */
	function buttonAt(place, props, text) {
		const el = h('button', {tabindex: -1, onclick: () => choose(place), ...props}, text);
		places.set(el, place);
		return el;
	}
	/** @type {(tag: string, i: number, ...kids: unknown[]) => HTMLElement} */
	const inColumn = (tag, i, ...kids) => h(columns[i].grade === columns[i - 1]?.grade ? tag : `${tag}.of-grade`, kids);
	/** @param {string} subject @param {Column} c @param {number} i */
	function cell(subject, c, i) {
		const own = pagesAt(ofColumn.get(c) || [], {subject});
		if (!own.length) return inColumn('td', i);
		const {look, sign, text} = view.cell(own);
		return inColumn(
			`td.is-${look}`,
			i,
			buttonAt(
				{subject, classId: c.classId},
				{'aria-label': `${c.name}, ${subject}: ${text}${/\p{L}/u.test(String(sign)) ? `, ${sign}` : ''}`},
				sign
			)
		);
	}
	const titles = columns.map(({classId, name}, i) => inColumn('th', i, buttonAt({classId}, {}, name))),
		rows = subjects.map(subject =>
			h(
				'tr',
				h('th', {scope: 'row', title: subject}, subject.length > SUBJECT_LETTERS_MAX ? shortSubject(subject) : subject),
				columns.map((c, i) => cell(subject, c, i))
			)
		),
		sums = Object.entries(view.sums || {}).map(([title, sum]) =>
			h(
				'tr',
				h('th', {scope: 'row'}, title),
				columns.map((c, i) => inColumn('td', i, sum(ofColumn.get(c) || [])))
			)
		),
		table = h('table.t.all-pages', h('thead', h('tr', h('th', 'Предмет'), titles)), h('tbody', rows), h('tfoot', sums));
	table.style.setProperty('--columns', columns.length);
	table.addEventListener('keydown', (/** @type {any} */ e) => {
		const place = places.get(e.target);
		if (STEPS[e.key]) {
			const next = neighbour(table, e.target.parentNode, STEPS[e.key]);
			next?.focus();
			next?.click();
		} else if (e.key === 'Enter' && place?.subject) h('a', {href: pageAddress(pagesAt(pages, place)[0])}).click();
		else return;
		e.preventDefault();
	});
	/** @param {Place} chosen */
	function show({subject, classId}) {
		const [found] = [...places].find(([, at]) => at.subject === subject && at.classId === classId) || [];
		for (const [el, at] of places) {
			el.tabIndex = el === (found || places.keys().next().value) ? 0 : -1;
			el.setAttribute('aria-pressed', String(el === found));
			el.classList.toggle('of-chosen', !at.subject && at.classId === classId);
		}
		rows.forEach((row, i) => row.firstChild.classList.toggle('of-chosen', subjects[i] === subject));
		return found;
	}
	return {el: region('Страницы журнала', table), show};
}
