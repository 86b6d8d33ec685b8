// The days on which the calendar leaves a teacher without lessons.
import {calendarDayOf, weekdayNumber} from '../lib/bells.js';
import {addDays, dayText, daysBetween} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {join} from '../lib/ui.js';

/** @typedef {{classId: string, grade: number}} Pupils a class or a page */

// A holiday with its weekend may take four days. More days are school holidays.
const WEEKEND_MAX = 4;

/** @param {Pupils} pupils @param {number} day */
const calendarOf = (pupils, day) => calendarDayOf([pupils], day);

/** «Уроков нет: мороз», or the same about some of her classes. @param {number} day @param {Api.PageSummary[]} pages */
export function whyOff(day, pages) {
	const off = pages.filter(page => calendarOf(page, day)?.noLessons),
		whose =
			off.length < pages.length ? `У ${[...new Set(off.map(page => page.className))].join(', ')} уроков нет` : 'Уроков нет';
	return off.length ? join([whose, calendarOf(off[0], day)?.reason], ': ') : '';
}

/**
 * The holidays that include this day, if it has any: their sentence, and the first school day after them.
 * @param {number} day
 * @param {Pupils[]} all A day is off if none of them has lessons.
 */
export function holidaysAt(day, all) {
	if (!school.year || !all.length) return undefined;
	const {firstDay, lastDay, weekDays} = school.year,
		/** @type {(pupils: Pupils, d: number) => boolean | undefined} */
		isFree = (pupils, d) => (calendarOf(pupils, d) || {noLessons: weekdayNumber(d) > (weekDays || 6)}).noLessons,
		isOff = (/** @type {number} */ d) => firstDay <= d && d <= lastDay && all.every(pupils => isFree(pupils, d));
	let [before, back] = [day, day],
		reason = '';
	while (isOff(before)) before = addDays(before, -1);
	for (; isOff(back); back = addDays(back, 1)) reason ||= calendarOf(all[0], back)?.reason || '';
	if (daysBetween(before, back) - 1 <= WEEKEND_MAX || back > lastDay) return undefined;
	const until = `по ${dayText(addDays(back, -1))}`;
	return {back, text: reason ? `Уроков нет ${until}: ${reason.replace(/\.$/, '')}.` : `Каникулы ${until}.`};
}
