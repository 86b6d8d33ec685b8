// Days and hours of the school. A day is a number: 20261217. The time is the server's, the time zone the school's.
import {MONTH_IN_DATE, WEEKDAY as WEEKDAYS} from './words.js';

const NB = '\u00a0';
// By weekday(), which gives 0 for Sunday.
const WEEK = [7, 1, 2, 3, 4, 5, 6].map(n => WEEKDAYS[n]);
export const WD = WEEK.map(w => w.short);
export const WEEKDAY = WEEK.map(w => w.name);

let skew = 0,
	zones = [{fromMs: -Infinity, minutes: 180}];
export const setServerTime = ms => {
	skew = ms - Date.now();
};
// changes: each UtcOffsetSet, in the order of the log. Of those for one moment, the last holds.
export const setZones = (first, changes) => {
	const all = new Map([[-Infinity, first], ...changes.map(c => [+(c.fromMs || 0), c.minutes || 0])]);
	zones = [...all].map(([fromMs, minutes]) => ({fromMs, minutes})).sort((a, b) => a.fromMs - b.fromMs);
};
export const offsetAt = ms => (zones.findLast(z => z.fromMs <= ms) || zones[0]).minutes;
export const now = () => Date.now() + skew;

const toDate = day => new Date(Date.UTC(Math.floor(day / 10000), (Math.floor(day / 100) % 100) - 1, day % 100));
const toDay = date => date.getUTCFullYear() * 10000 + (date.getUTCMonth() + 1) * 100 + date.getUTCDate();
const local = ms => new Date(ms + offsetAt(ms) * 60000);

export const dayOf = ms => toDay(local(ms));
export const today = () => dayOf(now());
export const addDays = (day, n) => toDay(new Date(+toDate(day) + n * 864e5));
export const daysBetween = (a, b) => Math.round((toDate(b) - toDate(a)) / 864e5);
export const weekday = day => toDate(day).getUTCDay();
export const month = day => (Math.floor(day / 100) % 100) - 1;
export const monday = day => addDays(day, -((weekday(day) + 6) % 7));
export const midnightIn = (day, offset) => +toDate(day) - offset * 60000;
// When the school's clocks first reach a minute of a day, for example its end: minute 1440.
export function moment(day, minute) {
	const inZone = i => Math.max(zones[i].fromMs, midnightIn(day, zones[i].minutes) + minute * 60000);
	let i = 0;
	while (inZone(i) > zones[i + 1]?.fromMs) i++;
	return inZone(i);
}

const monthIn = day => MONTH_IN_DATE[month(day) + 1];
export const dayText = day => `${day % 100}${NB}${monthIn(day)?.name}`;
export const spanText = (a, b) =>
	a === b ? dayText(a) : month(a) === month(b) ? `${a % 100}–${dayText(b)}` : `${dayText(a)} – ${dayText(b)}`;
export const shortDay = day => `${WD[weekday(day)]}${NB}${day % 100}${NB}${monthIn(day).short}`;
export const clock = minute => `${Math.floor(minute / 60)}:${String(minute % 60).padStart(2, '0')}`;
export function when(ms) {
	const d = local(ms),
		day = toDay(d),
		time = clock(d.getUTCHours() * 60 + d.getUTCMinutes());
	return `${day === today() ? 'сегодня' : day === addDays(today(), -1) ? 'вчера' : dayText(day)}, ${time}`;
}

// A limit: midnight is the end of the day before.
export const until = ms => {
	const text = when(ms);
	return text.endsWith(', 0:00') ? `${when(ms - 60000).split(',')[0]}, 24:00` : text;
};

// The days that the journal records, as journal/entry/ranges.h says.
export const FIRST_DAY = 19000101,
	LAST_DAY = 99971231;

// «17.12.2026», also typed as «17.12» or «17.12.26». 0 where that is no day.
export const dayInput = day => (day ? String(day).replace(/(....)(..)(..)/, '$3.$2.$1') : '');
export function parseDay(text) {
	const m = /^\s*(\d{1,2})[.,/ ](\d{1,2})(?:[.,/ ](\d{4}|\d{2}))?\.?\s*$/.exec(text);
	if (!m) return 0;
	const year = m[3] ? +m[3] + (m[3].length === 2 ? 2000 : 0) : Math.floor(today() / 10000);
	const day = year * 10000 + +m[2] * 100 + +m[1];
	return toDay(toDate(day)) === day ? day : 0;
}
