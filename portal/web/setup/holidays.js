// The public holidays of Russia, which a school is offered as days without lessons.
import {addDays, weekday} from '../lib/dates.js';

// Article 112 of the Labour Code, as month * 100 + day.
const NEW_YEAR = [101, 102, 103, 104, 105, 106, 107, 108];
const OTHERS = [223, 308, 501, 509, 612, 1104];

/**
 * The school days that public holidays take. A holiday on a weekend frees the next working day. Those of January do not:
 * the government moves them by a decree for each year.
 * @param {{firstDay: number, lastDay: number, weekDays: number}} year
 * @returns {number[]} in their order
 */
export function publicHolidays({firstDay, lastDay, weekDays}) {
	/** @param {number} day */
	const isWeekend = day => (weekday(day) || 7) > weekDays;
	/** @type {(day: number) => number} */
	const freed = day => (isWeekend(day) ? freed(addDays(day, 1)) : day);
	const days = [];
	for (let year = Math.floor(firstDay / 10000); year * 10000 < lastDay; year++)
		days.push(...NEW_YEAR.map(day => year * 10000 + day), ...OTHERS.map(day => freed(year * 10000 + day)));
	return days.filter(day => firstDay <= day && day <= lastDay && !isWeekend(day));
}
