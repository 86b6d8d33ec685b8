// A session as a row of a list, and what it has recorded, in words.
import {fresh} from '../lib/api.js';
import {dayOf, dayText, when} from '../lib/dates.js';
import {ATT, markWord} from '../lib/marks.js';
import {me} from '../lib/me.js';
import {fill, h, join, many, small} from '../lib/ui.js';
import {deviceOf} from './warnings.js';

// ---- events ----

/** «Белкин Егор» @param {string} name The journal leaves out an empty one. */
const short = (name = 'Без имени') => (name.includes(',') ? name : name.split(' ').slice(0, 2).join(' '));
/** @param {Api.PersonChange} p @returns {unknown[] | undefined} nothing if the event has left it as it was */
function changeOf(p) {
	const [was, is] = p.mark || p.formerMark ? [p.formerMark, p.mark].map(markWord) : [p.formerCode, p.code].map(c => ATT[c] && `«${ATT[c]}»`);
	if (was === is && p.code) return undefined;
	if (was && is) return [short(p.name), ': ', h('b', was), ' исправлено на ', h('b', is)];
	return [short(p.name), was && ': убрано ', is && ': ', (was || is) && h('b', was || is)];
}
/** @param {Api.SessionEvent} event */
export function eventWords(event) {
	const changes = (event.persons || []).map(changeOf).filter(Boolean),
		title = join([event.title, event.voids ? 'отмена' : event.corrects && 'исправление']);
	return {title, changes: changes.flatMap((change, i) => [i > 0 && '; ', change])};
}
/** @param {Api.SessionEvent} event */
function eventLine(event) {
	const {title, changes} = eventWords(event),
		place = `${event.className}, ${event.subjectName}, ${dayText(event.day)}`,
		mayOpen = me.roles.some(role => /HEAD|DEPUTY|TEACHER|SUBSTITUTE/.test(role));
	return h(
		'li',
		h('p', changes.length ? changes : title, event.disowned && h('span.warn', ' – не признано')),
		h(
			'small',
			event.page && [mayOpen ? h('a', {href: `#/page/${event.page}/${event.day}`}, place) : place, '. '],
			join([changes.length && title, `Записано ${when(+event.recordedAtMs)}`, event.gone && 'Позже исправлено или отменено'], '. ')
		)
	);
}
/** @param {Api.SessionSummary} s @param {string} person @returns {Promise<Api.SessionEvent[]>} */
export async function eventsOf(s, person) {
	const all = [];
	for (let fromIndex = s.firstIndex; fromIndex;) {
		const {events = [], nextIndex} = await fresh('ListSessions', {person, session: s.session || '0', fromIndex, toIndex: s.lastIndex});
		all.push(...events);
		fromIndex = nextIndex;
	}
	return all;
}

// ---- sessions ----

/** @param {Api.SessionSummary} s */
export const startOf = s => Math.min(...[s.beganAtMs, s.firstAtMs].filter(Boolean).map(Number));
/** «вчера, 22:41–22:46» @param {Api.SessionSummary} s */
export function spanOf(s) {
	const [from, to] = [startOf(s), Math.max(startOf(s), +s.lastAtMs || 0)],
		[first, last] = [when(from), when(to)];
	return first === last ? first : dayOf(from) === dayOf(to) ? `${first}–${last.split(', ')[1]}` : `${first} – ${last}`;
}
/** The journal counts entries, and one entry may be many rows. @param {Api.SessionSummary} s */
function workOf(s) {
	if (s.unfinished) return h('span.warn', 'Пароль подошёл, но код с карточки не введён');
	return s.entries ? `Записывали ${many(s.entries, 'раз', 'раза', 'раз')}` : 'Только просмотр';
}
const NO_DEVICE = 'Устройство не указано: так записывают прежние версии журнала и программы, которые подключила школа';

/**
 * @param {Api.SessionSummary} s
 * @param {{person: string, notes?: unknown[], acts?: unknown[], isOpen?: boolean, hasWork?: boolean}} more isOpen: its events are shown at once
 */
export function sessionRow(s, {person, notes = [], acts = [], isOpen = false, hasWork = true}) {
	const events = h('div.events', {hidden: true}),
		turn = small('Показать', show);
	async function show() {
		events.hidden = !events.hidden;
		fill(turn, events.hidden ? 'Показать' : 'Скрыть');
		if (events.hidden) return;
		fill(events, await eventsOf(s, person).then(list => h('ul', list, eventLine), error => h('p.bad', error.message)));
	}
	if (isOpen && s.entries) show();
	return h(
		'li',
		h(
			'div',
			h('b', deviceOf(s)),
			h('small', join([spanOf(s), !s.session && NO_DEVICE, s.oneTime && 'Вход по коду с листка', ...notes], '. ')),
			hasWork && h('p', workOf(s), s.disowned && ['. ', h('b.warn', 'Сказано: «Это не я»')])
		),
		h('div.do', s.entries > 0 && turn, acts),
		events
	);
}
