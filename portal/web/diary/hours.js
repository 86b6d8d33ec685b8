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
 * @typedef {Planned & {lesson?: Lesson, missedDay?: MissedDay, due: Homework[], tests: PlannedWork[]}} Hour
 * @typedef {Omit<Api.Answer<'GetDiary'>, 'hours'> & {hours?: Planned[]}} Diary
 * @typedef {Omit<Diary, 'hours'> & {hours: Hour[], monday: number}} Week
 * @typedef {Api.Read} Read
 */

// Without bells a school day counts as over at 15:00.
const USUAL_END = 15 * 60;

/** @type {(id: string) => {name?: string, homework?: boolean, scale?: string}} */
export const subjectById = subjectOf;

/** A teacher says in these words that there is no homework. @param {Homework} homework */
const isNothing = ({text = '', attachments}) => !attachments?.length && /^(не задано)?\.?$/i.test(text.trim());
/** @param {Homework} homework */
export const isTask = homework => !homework.isAnnouncement && !isNothing(homework);
/** What there is to do for this hour. @param {Hour} hour */
export const tasksOf = hour => hour.due.filter(isTask);

/** Nobody has to attend a club or ГПД. @param {Hour} hour */
const isRequired = ({subjectKind}) => !subjectKind || subjectKind === 'SUBJECT_KIND_EXTRACURRICULAR';

/**
 * When the school begins and ends on a day. isChanged: the first lesson is not the usual one.
 * @param {Hour[]} hours of one day
 */
export function spanOf(hours) {
	const numbered = hours.filter(hour => hour.slot && isRequired(hour)),
		held = numbered.filter(hour => !hour.cancelled),
		[first] = held,
		usual = numbered.find(hour => !hour.movedFromDay);
	return {
		first,
		isOff: numbered.length > 0 && !first,
		isChanged: !!first && first.slot !== usual?.slot,
		isRemote: !!first && held.every(hour => hour.remote),
		toMinute: held.at(-1)?.toMinute || 0
	};
}

/** The moment of a day's last bell. @param {number} day @param {Hour[]} hours of that day */
export function lastBell(day, hours) {
	const held = hours.filter(hour => !hour.cancelled && isRequired(hour));
	return moment(day, Math.max(0, ...(held.length ? held : hours).map(hour => hour.toMinute || 0)) || USUAL_END);
}

/** @param {Hour[]} hours @param {number} day */
export const hoursOn = (hours, day) => hours.filter(hour => hour.day === day);

/**
 * The days to prepare for: today until its last bell, or else the next school day. Days before it that have only homework
 * come too, so without a timetable these are all days with homework.
 * @param {Hour[]} hours by day
 */
export function daysAhead(hours) {
	const days = [...new Set(hours.map(hour => hour.day))].filter(
			day => day >= today() && now() < lastBell(day, hoursOn(hours, day))
		),
		first = days.findIndex(day => hoursOn(hours, day).some(hour => hour.slot));
	return first < 0 ? days : days.slice(0, first + 1);
}
