// Which days the timetable shows, by the school's calendar.
import {addDays, dayText, monday, today, WD, weekday, WEEKDAY} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {h} from '../lib/ui.js';

/** @typedef {{classId: string, grade: number}} Class */

/** @param {number} day */
export const intoYear = day => Math.min(Math.max(day, school.year.firstDay), school.year.lastDay);

/** The last CalendarDaySet of a day: for a class, or without one for anybody. @param {number} day @param {Class} [klass] */
export const calendarDay = (day, klass) =>
	school.of('calendarDaySet').findLast(({day: of, classIds = [], grades = []}) => {
		const isForAll = !(classIds.length + grades.length);
		return of === day && (!klass || isForAll || classIds.includes(klass.classId) || grades.includes(klass.grade));
	});
/** A working Saturday has the lessons of another weekday. Sunday is 7. @param {number} day @param {Class} [klass] @returns {number} */
export const weekdayOfLessons = (day, klass) => calendarDay(day, klass)?.asWeekday || weekday(day) || 7;
/** Holidays count too: the timetable can be changed on them. @param {number} day */
export const isWorkingDay = day =>
	[undefined, ...school.classes].some(klass => weekdayOfLessons(day, klass) <= (school.year.weekDays || 6));
/** That day, or the next working one. @param {number} day @param {1 | -1} [direction] @returns {number} */
export const workingDay = (day, direction = 1) => (isWorkingDay(day) ? day : workingDay(addDays(day, direction), direction));

/** The first week of a year begins with its first day, so that it has each weekday. @param {number} day */
export function weekOf(day) {
	const first = intoYear(monday(day));
	return Array.from({length: 7}, (x, i) => addDays(first, i)).filter(d => d <= school.year.lastDay);
}

/** @param {number} day */
export const fullDay = day => `${WEEKDAY[weekday(day)]}, ${dayText(day)}`;
/** @param {number} day */
export const nearDay = day => ({[today()]: 'Сегодня', [addDays(today(), 1)]: 'Завтра'})[day] || '';
/** A printout leaves the hint out, because it is read on another day. @param {number} day */
export const dayTitle = day =>
	nearDay(day) ? [h('span.hint', `${nearDay(day)}, `), `${WD[weekday(day)]} ${dayText(day)}`] : fullDay(day);
