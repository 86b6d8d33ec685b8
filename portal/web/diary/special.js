// What the school's calendar says of a pupil's day: no lessons, distance lessons, or those of another weekday.
import {WEEKDAY, weekday} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {h} from '../lib/ui.js';
import {calendarDay} from '../timetable/days.js';
import {spanOf} from './hours.js';

/**
 * @param {number} day
 * @param {import('./kids.js').Child} child
 * @param {import('./hours.js').Hour[]} hours of that day. They may be newer than the calendar that this window has read.
 * @returns {{title: string, reason?: string, isHoliday?: boolean} | undefined} isHoliday: the whole school is off, for no special reason
 */
export function specialDay(day, child, hours) {
	const lessons = hours.filter(hour => hour.slot && !hour.cancelled),
		remote = lessons.find(hour => hour.remote)?.remote,
		{noLessons, asWeekday, reason, classIds, grades} =
			calendarDay(day, school.classes.find(c => c.name === child.className) || {classId: '', grade: 0}) || {};
	if (remote)
		return {title: spanOf(hours).isRemote ? 'Уроки дистанционно' : 'Часть уроков дистанционно', reason: remote.reason};
	if (noLessons && !lessons.length) return {title: 'Уроков нет', reason, isHoliday: !reason && !classIds && !grades};
	if (!lessons.length || !asWeekday || asWeekday % 7 === weekday(day)) return undefined;
	return {title: `Расписание дня «${WEEKDAY[asWeekday % 7].toLowerCase()}»`, reason};
}

/** @type {(day: number, child: import('./kids.js').Child, hours: import('./hours.js').Hour[]) => HTMLElement | undefined} */
export function specialLine(day, child, hours) {
	const found = specialDay(day, child, hours);
	return found && h('p.calm.special-day', h('b', `${found.title}.`), ' ', found.reason);
}
