// The double bookings that a teacher would have with further pages.
import {timetable} from '../lib/api.js';
import {addDays, monday, WEEKDAY, weekday} from '../lib/dates.js';
import {startText} from '../lib/gaps.js';
import {distinct} from '../teaching/facts.js';
import {overlap} from './substitute.js';

/** @typedef {import('./assignments.js').Vacancy} Vacancy */

// Holidays may take two weeks, and a timetable may have two different ones.
const WEEKS_COMPARED = 4;

/** The school's lessons in the first weeks from each of the days. @param {number[]} days @returns {Promise<Api.PlannedLesson[]>} */
async function lessonsFrom(days) {
	const mondays = days.flatMap(day => Array.from({length: WEEKS_COMPARED}, (x, week) => addDays(monday(day), 7 * week))),
		weeks = distinct(mondays).map(fromDay => timetable({wholeSchool: true, fromDay, toDay: addDays(fromDay, 6)}));
	return (await Promise.all(weeks)).flat();
}

/**
 * A line for each weekday and time at which the teacher would have several lessons.
 * @param {import('./assignments.js').Posts} posts
 * @param {string} teacher
 * @param {Vacancy[]} vacancies that she is to take
 */
export async function doubleBookings({year, posts}, teacher, vacancies) {
	const given = vacancies.filter(v => v.post.of.page),
		isWithin = (/** @type {Vacancy} */ v, /** @type {number} */ day) => v.fromDay <= day && day <= (v.toDay || year.lastDay),
		isGiven = (/** @type {Api.PlannedLesson} */ l) => given.some(v => v.post.of.page === l.page.page && isWithin(v, l.day)),
		// A page that she gets later brings other lessons.
		ownDays = posts.flatMap(post => post.spans.filter(s => s.person === teacher).map(s => s.from)),
		lessons = await lessonsFrom([...given.map(v => v.fromDay), ...ownDays.filter(day => given.some(v => isWithin(v, day)))]),
		hers = lessons.filter(l => isGiven(l) || l.holders?.some(t => t.person === teacher));
	hers.sort((a, b) => weekday(a.day) - weekday(b.day) || (a.fromMinute || 0) - (b.fromMinute || 0) || a.slot - b.slot);
	const lines = hers.filter(isGiven).flatMap(lesson => {
		const names = hers.filter(l => overlap(l, lesson)).map(l => `${l.page.className}, ${l.page.subjectName}`);
		return names.length > 1 ? `${WEEKDAY[weekday(lesson.day)]}, ${startText(lesson)} – ${names.sort().join(' и ')}.` : [];
	});
	return distinct(lines);
}
