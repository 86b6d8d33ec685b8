// Until when an entry is in time: what the browser says before the journal judges, as journal/rules/deadlines.c does.
// tests/portal/browser_rules.json has the cases that test both.
import {addDays, moment, now, weekday} from './dates.js';
import {school} from './me.js';

const DAY = 1440,
	DAYS_OFF_MAX = 30;
// As proto/words/school_year.h says. A year of an older feature level may be longer.
export const YEAR_DAYS_MAX = 500;

// The node has filled in the defaults, and its first policy has no first day.
const policyOn = day => school.policies.findLast(p => (p.fromDay || 0) <= day)?.policy || {};
export const marksMinimum = day => policyOn(day).marksMinimum;

export function hasLessons(day) {
	const set = school.of('calendarDaySet').findLast(d => d.day === day && !d.classIds?.length),
		year = school.of('schoolYearOpened').findLast(y => y.firstDay <= day && day <= y.lastDay);
	return set ? !set.noLessons : (weekday(day) || 7) <= (year?.weekDays || 6);
}
function nextDay(day) {
	let next = addDays(day, 1);
	if (policyOn(day).nextSchoolDay) for (let i = 0; i < DAYS_OFF_MAX && !hasLessons(next); i++) next = addDays(next, 1);
	return next;
}
export const markLimit = day => moment(day, policyOn(day).dayEndMinutes);
export const lessonLimit = day => moment(nextDay(day), policyOn(day).nextDayMinutes);
export const periodLimit = period => moment(period.lastDay, DAY);
export const isPast = limit => now() >= limit;
