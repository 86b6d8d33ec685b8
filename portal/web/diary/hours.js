// A pupil's week as a list of hours. The journal has joined the timetable with what is recorded (GetDiary, with_hours).
import {moment, now, today} from '../lib/dates.js';
import {subjectOf} from '../lib/me.js';

/**
 * @typedef {Api.PageHomework} Homework
 * @typedef {Api.PageMark} Mark
 * @typedef {Omit<Api.PlannedWork, 'slot'> & {slot?: number}} PlannedWork
 * @typedef {Api.PageLesson} Lesson
 * @typedef {Pick<Api.DiaryHour, 'day' | 'page' | 'subject' | 'subjectName'> & Partial<Api.DiaryHour>} Planned
 * @typedef {Api.MissedDay} MissedDay
 * @typedef {Api.DiaryLesson} Line
 * @typedef {Planned & {lesson?: Lesson, missedDay?: MissedDay, pupilDay?: Api.PupilDay, due: Homework[], tests: PlannedWork[],
 *   lostTests: PlannedWork[]}} Hour lostTests: those whose lesson does not take place
 * @typedef {Omit<Api.Answer<'GetDiary'>, 'hours'> & {hours?: Planned[]}} Diary
 * @typedef {Omit<Diary, 'hours'> & {hours: Hour[], monday: number}} Week
 * @typedef {Api.Read} Read
 */

// Without bells a school day counts as over at 15:00.
const USUAL_END = 15 * 60;

/** @type {(id: string) => {name?: string, homework?: boolean, scale?: string}} */
export const subjectById = subjectOf;

/** Whether the text is the teacher's way to say that there is no homework. @param {Homework} homework */
const isNothing = ({text = '', attachments}) => !attachments?.length && /^(не задано)?\.?$/i.test(text.trim());
/** @param {Homework} homework */
export const isTask = homework => !homework.isAnnouncement && !isNothing(homework);
/** Returns the tasks that are due at this hour. @param {Hour} hour */
export const tasksOf = hour => hour.due.filter(isTask);

/** Whether nothing is to be done for this hour, because its lesson does not take place. @param {Hour} hour */
export const isLost = hour => !!(hour.cancelled || hour.lessonIsOff);

/** @param {Week[]} weeks */
export const pupilDays = weeks => weeks.flatMap(week => week.days || []);

/** The moment of a day's last bell. @param {number} day @param {Hour[]} hours of that day */
export const lastBell = (day, hours) =>
	moment(day, hours[0]?.pupilDay?.endMinute || Math.max(0, ...hours.map(hour => hour.toMinute || 0)) || USUAL_END);

/** @param {Hour[]} hours @param {number} day */
export const hoursOn = (hours, day) => hours.filter(hour => hour.day === day);

/**
 * The days to prepare for: today until its last bell, or else the next school day. Days before it that have only homework
 * come too, so without a timetable these are all days with homework.
 * @param {Hour[]} hours by day
 */
export function daysAhead(hours) {
	const days = [...new Set(hours.filter(hour => !hour.lessonIsOff).map(hour => hour.day))].filter(
			day => day >= today() && now() < lastBell(day, hoursOn(hours, day))
		),
		first = days.findIndex(day => hoursOn(hours, day).some(hour => hour.slot && !hour.cancelled));
	return first < 0 ? days : days.slice(0, first + 1);
}
