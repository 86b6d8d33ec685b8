// «Школы»: one table of all schools. The address may name the section and the day: #/district/results/20270210.
import {BACKGROUND, file, send} from '../lib/api.js';
import {dayInput, dayOf, dayText, today, when} from '../lib/dates.js';
import {me, nameUntil, school} from '../lib/me.js';
import {save} from '../lib/table.js';
import {button, dayField, fill, h, join, many, tabs} from '../lib/ui.js';
import {illnessChart, illnessFigures} from './illness.js';
import {sectionTable} from './table.js';

/** @typedef {import('./table.js').Totals} Totals */

const PAUSE_MS = 200;
const RENEW_MS = 5 * 60000; // The node keeps its counts so long.
const BOOK_MS = 15 * 60000;
const FIRST_DAY = 20000101;
const LEGEND = '? – данных нет, это не ноль. Скрыто – меньше 10 учеников: по числам можно узнать ребёнка. Ни то ни другое не входит в итог.';

/** The node counts no future day, and none before FIRST_DAY. For today, the result is undefined. @param {number} day */
const dayToAsk = day => (day && day < today() ? Math.max(day, FIRST_DAY) : undefined);

/** A printout may be read on a later day, so it shows the date. @param {Totals} totals */
function stateOf({rows = [], waiting = 0, sum: {asOfMs}}) {
	if (waiting) return `Посчитано школ: ${rows.length - waiting} из ${rows.length}…`;
	const failed = rows.filter(row => row.failed).length;
	return join([asOfMs && `Данные на ${dayInput(dayOf(+asOfMs))}, ${when(+asOfMs).split(', ')[1]}`, failed && `Не удалось посчитать школ: ${failed}`], '. ');
}

/**
 * A phone shows few columns, so it begins with the one that sorts. The names cover no part of a column, or 147 would read 47.
 * @param {Element} scroll
 */
function firstScrollOf(scroll) {
	const heads = /** @type {HTMLElement[]} */ ([...scroll.querySelectorAll('[data-by]')]),
		sorting = heads.find(head => head.hasAttribute('aria-sort')) || heads[0],
		least = sorting.offsetLeft + sorting.offsetWidth - scroll.clientWidth;
	return heads.slice(1).map(head => head.offsetLeft - heads[0].offsetWidth).find(left => left >= least) ?? least;
}

/** @param {HTMLElement} root */
export default async function district(root, sectionName = 'today', namedDay = '') {
	/** @type {Totals | undefined} */
	let totals,
		/** Without a day, each school is counted for its own today. @type {number | undefined} */
		day = dayToAsk(+namedDay),
		firstScroll = 0,
		turn = 0,
		timer = 0;
	/** @type {Record<string, import('./table.js').Order>} */
	const orders = {today: {by: 'ill_percent', isDown: true}},
		about = h('span'),
		state = h('output.dim'),
		failure = h('p.bad', {role: 'alert'}),
		choice = h('div.sections'),
		box = h('div'),
		heading = h('h1', school.name, ' ', about),
		field = dayField(day || today(), () => chooseDay()),
		book = button('Скачать Excel', saveBook),
		request = () => ({actor: {role: me.role}, day});

	const noteAddress = () => history.replaceState(null, '', join(['#/district', sectionName, day], '/'));
	function chooseDay() {
		if (!field.day) return;
		day = dayToAsk(field.day);
		field.set(day || today());
		noteAddress();
		totals = undefined; // Another day's numbers must not stand under this one.
		fill(about);
		fill(box);
		void load();
	}
	/** @param {string} name */
	function chooseSection(name) {
		sectionName = name;
		noteAddress();
		fill(box);
		draw();
	}
	function draw() {
		if (!totals) return;
		const {sections, rows = []} = totals,
			section = sections.find(s => s.name === sectionName) || sections[0],
			isToday = section.name === 'today',
			left = box.querySelector('.scroll')?.scrollLeft;
		fill(heading, nameUntil(totals.day), ' ', about);
		fill(about, `${many(rows.length, 'школа', 'школы', 'школ')}, ${dayText(totals.day)} ${Math.floor(totals.day / 10000)}`);
		fill(state, stateOf(totals));
		fill(choice, tabs('Раздел таблицы', sections.map(s => [s.title, s === section, () => chooseSection(s.name)])));
		fill(
			box,
			h('h2.on-paper', section.title),
			isToday && !totals.waiting && rows.length > 0 && illnessFigures(totals),
			rows.length
				? sectionTable(totals, section, (orders[section.name] ||= {by: '', isDown: false}), isToday && illnessChart(totals))
				: h('p', 'Школ в журнале пока нет. Их подключает администратор района.'),
			h('p.under', section.explanation, ' ', LEGEND)
		);
		const scroll = box.querySelector('.scroll');
		// Columns widen as rows come. So the first scroll is found anew, until the reader has scrolled.
		if (scroll && (left === undefined || left === firstScroll)) {
			scroll.scrollLeft = firstScrollOf(scroll);
			firstScroll = scroll.scrollLeft;
		}
	}
	/** @param {string} [askedAtMs] of the first answer, while schools are still counted */
	async function load(askedAtMs, headers = {}) {
		const mine = ++turn;
		clearTimeout(timer);
		if (!totals) fill(state, 'Считается…');
		try {
			/** @type {Totals} */
			const answer = /** @type {Totals} */ (await send('ReportService/GetTotals', {...request(), askedAtMs}, headers));
			if (mine !== turn) return;
			totals = answer;
			fill(failure);
			draw();
		} catch (error) {
			if (mine !== turn) return;
			fill(state, totals && stateOf(totals));
			fill(failure, `Таблица не обновилась. ${/** @type {Error} */ (error).message} `, button('Попробовать снова', () => load()));
			timer = setTimeout(renew, RENEW_MS);
			return;
		}
		timer = totals.waiting ? setTimeout(load, PAUSE_MS, totals.askedAtMs, headers) : setTimeout(renew, RENEW_MS);
	}
	// A hidden window sends no requests to the node.
	function renew() {
		if (document.hidden) timer = setTimeout(renew, 1000);
		else void load(undefined, BACKGROUND);
	}
	async function saveBook() {
		const name = `Школы района ${dayInput(day || today())}.xlsx`;
		book.toggleAttribute('disabled', true);
		try {
			save(await file('export/totals', {...request(), askedAtMs: totals?.askedAtMs}, AbortSignal.timeout(BOOK_MS)), name);
		} catch (error) {
			fill(failure, `Файл не скачан. ${/** @type {Error} */ (error).message}`);
		}
		book.toggleAttribute('disabled', false);
	}

	const tools = h('div.end', h('label.line', 'День', field.el), book, button('Печать', () => print()));
	root.append(h('div.desk.district', h('div.title', heading, state, tools), choice, failure, box));
	await load();
	return () => {
		turn++;
		clearTimeout(timer);
	};
}
