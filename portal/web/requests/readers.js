// «Кто читал»: who has read the data of one person. It is for the head.
import {send} from '../lib/api.js';
import {addDays, dayOf, dayText, moment, today, when} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {button, fill, h, heads, many, select, small} from '../lib/ui.js';
import {openings} from './openings.js';
import {isOpening, isTeacher, rowsOf} from './reader_rows.js';

/** @typedef {import('./reader_rows.js').Row} Row */

// This many teachers are shown as one row, until the head asks for their names.
const FOLDED = 3;
const PERIODS = [
	['month', 'за 30 дней'],
	['year', 'за учебный год'],
	['all', 'за три года']
];

/** @param {string} period @returns {number} its first day, or 0 */
function firstDay(period) {
	if (period === 'month') return addDays(today(), -29);
	const {year} = /** @type {{year: {firstDay: number} | null}} */ (school);
	return period === 'year' && year && year.firstDay <= today() ? year.firstDay : 0;
}

/** @param {number} day */
const withYear = day => `${dayText(day)} ${Math.floor(day / 10000)}`;
/** @param {number} ms @param {number} [day] */
const timeText = (ms, day = dayOf(ms)) => (day < addDays(today(), -300) ? withYear(day) : when(ms));

/** @param {Row} row @param {unknown} note */
const line = (row, note = h('small', row.note)) =>
	h(
		'tr',
		h('th', {scope: 'row'}, row.who, ' ', note),
		h('td.what', row.what.join(', '), row.isRefused && [': ', h('b.warn', 'отказано')]),
		h('td.last', timeText(row.lastMs, Math.max(...row.days))),
		h('td.days', row.days.size)
	);

/** @param {Row[]} teachers */
function folded(teachers) {
	const unfold = () => {
		const lines = teachers.map(row => line(row));
		el.replaceWith(...lines);
		// The button is gone, so the keyboard focus moves to the first name.
		lines[0].tabIndex = -1;
		lines[0].focus();
	};
	const el = line(
		{
			...teachers[0],
			who: many(teachers.length, 'учитель', 'учителя', 'учителей'),
			what: [...new Set(teachers.flatMap(row => row.what))],
			days: new Set(teachers.flatMap(row => [...row.days]))
		},
		button('поимённо', unfold, 'button.unfold')
	);
	return el;
}

/** @param {Row[]} rows */
function table(rows) {
	const teachers = rows.filter(isTeacher),
		lines = rows.map(row =>
			teachers.length < FOLDED || !isTeacher(row) ? line(row) : row === teachers[0] && folded(teachers)
		);
	return h('table', heads('Кто', 'Что', h('th.last', 'Последний раз'), h('th.days', 'Дней')), h('tbody', lines));
}

/** @param {Api.ReadsOfMember[]} members */
function missing(members) {
	const silent = members.filter(member => member.failure && !member.damagedDays).length,
		reasons = [
			silent > 0 && `${many(silent, 'сервер не ответил', 'сервера не ответили', 'серверов не ответили')} (всего их ${members.length})`,
			members.some(member => member.damagedDays) && 'записи о чтениях за некоторые дни повреждены',
			members.some(member => member.lost) && 'часть чтений не записана: диск сервера был полон или не отвечал'
		].filter(Boolean);
	return reasons.length > 0 && h('p.missing', h('b', 'Список может быть неполным:'), ` ${reasons.join('; ')}.`);
}

/** @param {number} count of the servers that were removed from the cluster */
function removed(count) {
	const servers = many(count, 'сервер больше не работает', 'сервера больше не работают', 'серверов больше не работают');
	return count > 0 && h('p.dim', `${servers} с журналом. Чтения оттуда видны, только если администратор их сохранил.`);
}

/** @param {Api.ReadsOfMember[]} members @param {number} from */
function beginning(members, from) {
	const first = Math.min(...members.map(member => member.firstDay || Infinity));
	return first > from && first < Infinity && h('p.dim', `Чтения записаны с ${withYear(first)} года.`);
}

/** @param {string} person @returns {HTMLElement} it loads its data by itself */
export default function readers(person) {
	const body = h('div', {'aria-live': 'polite'});
	let asked = 0;
	/** @param {string} period */
	async function load(period) {
		const turn = ++asked,
			from = firstDay(period),
			request = {actor: {role: 'ROLE_HEAD'}, pupil: person, fromMs: String(from && moment(from, 0))};
		let kids;
		fill(body, h('p.dim', 'Спрашиваем серверы…'));
		try {
			const {reads = [], members = [], removedMembers = []} = await send('ReadsService/ListReads', {...request, summary: true}),
				rows = rowsOf(reads);
			kids = [
				rows.length > 0 ? table(rows) : h('p', 'За это время чтений не записано.'),
				beginning(members, from),
				removed(removedMembers.length),
				missing(members),
				reads.some(isOpening) && openings(request, timeText, missing)
			];
		} catch {
			kids = h('p.missing', 'Не удалось узнать, кто читал. ', small('Повторить', () => load(period)));
		}
		// An answer may come after the head has chosen another period.
		if (turn === asked) fill(body, kids);
	}
	const onchange = (/** @type {Event} */ event) => load(/** @type {HTMLSelectElement} */ (event.target).value);
	load(PERIODS[0][0]);
	return h('div.readers', h('div.head', h('h3', 'Кто читал'), select(PERIODS, {'aria-label': 'За какое время', onchange}, PERIODS[0][0])), body);
}
