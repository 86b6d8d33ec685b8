// The hours that a teacher holds with two classes at once, and that count only once in her load.
import {call} from '../lib/api.js';
import {addDays} from '../lib/dates.js';
import {school, yearDay} from '../lib/me.js';
import {calendarDay} from '../timetable/days.js';

const WEEK_DAYS = 7;

/** The first of the next seven days in a row that have no holiday. */
function usualWeek() {
	let first = yearDay();
	for (let day = first; day < addDays(first, WEEK_DAYS); day = addDays(day, 1))
		if (calendarDay(day)?.noLessons) first = addDays(day, 1);
	return Math.min(first, addDays(school.year.lastDay, 1 - WEEK_DAYS));
}

/** @returns {Promise<Map<string, number>>} by page: its hours in a week that are counted at another page */
export async function readCombinedHours() {
	const fromDay = usualWeek(),
		{lessons = []} = await call('GetTimetable', {wholeSchool: true, fromDay, toDay: addDays(fromDay, WEEK_DAYS - 1)}),
		substituted = lessons.filter(l => +l.substitute),
		hours = /** @type {Map<string, number>} */ (new Map());
	for (const {day, page, joinedPages = [], substitute} of lessons) {
		// Groups that are joined for one day keep their hours.
		const usual = joinedPages.filter(other => !substituted.some(l => l.day === day && l.page?.page === other));
		if (page && !+substitute && usual.some(other => other < page.page)) hours.set(page.page, (hours.get(page.page) || 0) + 1);
	}
	return hours;
}
