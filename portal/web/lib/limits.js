// Until when an entry is in time: what the browser says before the journal judges, as node/journal/rules/deadlines.c does.
import {addDays, moment, now, weekday} from './dates.js';
import {school} from './me.js';

const DAY = 1440,
	NOON = 720,
	DAYS_OFF_MAX = 30;

// The newest one that holds on the day. Where the school says nothing, the regulation's own limits do.
const policyOn = day =>
	school
		.of('policyAdopted')
		.filter(p => p.day <= day)
		.sort((a, b) => a.day - b.day)
		.at(-1) || {};
export const marksMinimum = day => policyOn(day).marksMinimum || 3;

function hasLessons(day) {
	const set = school.of('calendarDaySet').findLast(d => d.day === day && !d.classIds?.length),
		year = school.of('schoolYearOpened').findLast(y => y.firstDay <= day && day <= y.lastDay);
	return set ? !set.noLessons : (weekday(day) || 7) <= (year?.weekDays || 6);
}
function nextDay(day) {
	let next = addDays(day, 1);
	if (policyOn(day).nextSchoolDay) for (let i = 0; i < DAYS_OFF_MAX && !hasLessons(next); i++) next = addDays(next, 1);
	return next;
}
export const markLimit = day => moment(day, policyOn(day).dayEndMinutes || DAY);
export const lessonLimit = day => moment(nextDay(day), policyOn(day).nextDayMinutes || NOON);
export const periodLimit = period => moment(period.lastDay, DAY);
export const isPast = limit => now() >= limit;
