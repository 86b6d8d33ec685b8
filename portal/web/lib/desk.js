// Code that the wide screens of the office share: the frame, sections, and the formatting of numbers.
import {button, fill, h} from './ui.js';
import {runReport} from './api.js';
import {addDays, today} from './dates.js';
import {isEnd, me, school} from './me.js';

/** @typedef {Record<string, any>} Row a row of a report, by the titles of its columns */
/** @typedef {{classId: string, name: string, grade: number}} Class */

/** @type {(name: string, args: object) => Promise<Row[]>} */
export const rowsOf = async (name, args) => (await runReport(me.role, name, args)).rows;
/** @type {() => Class[]} */
export const allClasses = () => school.classes;
/** @param {string} name */
export const classNamed = name => allClasses().find(c => c.name === name);

// For this many days after a period the district still asks for its report, and the next period has few marks.
const REPORTING_DAYS = 21;

/** @param {import('./me.js').Period[]} periods those that have begun. Of periods that end together, that of the youngest pupils comes first. */
export function usualPeriod(periods) {
	const parts = periods.filter(p => !isEnd(p)).sort((a, b) => a.lastDay - b.lastDay || b.firstDay - a.firstDay),
		recent = parts.find(p => p.lastDay >= addDays(today(), -REPORTING_DAYS));
	return recent || periods.find(p => p.periodKind === 'PERIOD_KIND_YEAR') || parts.at(-1) || periods[0];
}

/** @type {(root: HTMLElement, title: unknown[], ...kids: unknown[]) => void} */
export const desk = (root, title, ...kids) => root.append(h('div.desk', h('div.title', title), kids));
/** @type {(main: unknown[], side: unknown[], look?: string) => HTMLElement} */
export const twoColumns = (main, side, look = '') => h('div.two', h('div.stack', main), h(`div.stack.side${look}`, side));
/** @type {(title: string, remark?: unknown, end?: unknown) => HTMLElement} end: links at the right */
export const caption = (title, remark, end) =>
	h('div.cap', h('h2', title), !!remark && h('span.dim', remark), !!end && h('div.links', end));
/** @type {(title: HTMLElement, items: unknown) => HTMLElement} */
export const section = (title, items) => h('section', title, h('ul.lines.tight', items));
export const printButton = () => button('Печать', () => print());

/**
 * Makes a section that is drawn when its reports have arrived. The rest of the screen does not wait for it.
 * @param {string} title until then
 * @param {() => Promise<unknown>} draw
 * @param {unknown} [end] of the heading, which needs no report
 */
export function lateSection(title, draw, end) {
	const box = h('section');
	function load() {
		fill(box, caption(title, '', end), h('p.dim', 'Считается…'));
		draw().then(
			kids => fill(box, kids),
			error => fill(box, caption(title, '', end), h('p.bad', error.message), h('p', button('Попробовать снова', load, 'button.small')))
		);
	}
	load();
	return box;
}

/** @type {(value: number | null | undefined, digits: number) => string} What is unknown is never 0. */
export const decimal = (value, digits) => (typeof value === 'number' ? value.toFixed(digits).replace('.', ',') : '–');
/** @type {(value: number | null, digits: number) => string} */
export const signed = (value, digits) => (value ? (value > 0 ? '+' : '−') + decimal(Math.abs(value), digits) : '');
/** @param {string} name «Панова Марьям Исаевна» gives «Панова Марьям». */
export const twoNames = name => name.split(' ').slice(0, 2).join(' ');

/**
 * @template T
 * @param {T[]} list
 * @param {(item: T) => unknown} keyOf
 * @returns {T[][]} the items of each key, in the order of the list
 */
export function grouped(list, keyOf) {
	const groups = new Map();
	for (const item of list) {
		const key = keyOf(item);
		if (!groups.has(key)) groups.set(key, []);
		groups.get(key).push(item);
	}
	return [...groups.values()];
}
