// In which shift a class learns on a day, and by which bells. This follows journal/model/bells.c. A lesson that the
// node gives has its minutes already, so only drafts and the bells themselves need it.
import {weekday} from './dates.js';
import {school} from './me.js';

/**
 * @typedef {{classId: string, grade: number, shift: number}} Class
 * @typedef {import('./me.js').Recorded<'bellScheduleSet'> & {weekdays: number[], bells: Api.Bell[]}} BellSet
 */

export const SHIFT_NAMES = ['', 'Первая смена', 'Вторая смена', 'Третья смена'];

/** The events of one day stay in the order of the log. @param {{day: number}} a @param {{day: number}} b */
const byDay = (a, b) => a.day - b.day;
/** Returns the weekday as events number it: Monday is 1, and Sunday is 7. @param {number} day */
export const weekdayNumber = day => weekday(day) || 7;

/** All bells that were ever set, the oldest first. */
export const bellSets = () => /** @type {BellSet[]} */ (school.of('bellScheduleSet')).sort(byDay);
/** The past and the coming changes of the class's shift, the oldest first. @param {Class} klass */
export const shiftChanges = klass =>
	school
		.of('classShiftSet')
		.filter(change => change.classId === klass.classId)
		.sort(byDay);
/** @param {Class} klass @param {number} day */
const lastChange = (klass, day) => shiftChanges(klass).findLast(change => change.day <= day);

/** Shifts count from 1. `klass.shift` is only the shift with which the class was formed. @param {Class} klass @param {number} day */
export const shiftOn = (klass, day) => (lastChange(klass, day) || klass).shift || 1;

/** Whether the set names the class, and no change of its shift has ended that. @param {BellSet} set @param {Class} klass @param {number} day */
export function isOwnSet(set, klass, day) {
	if (!set.classIds?.includes(klass.classId)) return false;
	const change = lastChange(klass, day);
	return !change || (byDay(set, change) || school.position(set) - school.position(change)) > 0;
}

/** What the calendar says about a day of all these classes. @param {Omit<Class, 'shift'>[]} classes @param {number} day */
export const calendarDayOf = (classes, day) =>
	school.of('calendarDaySet').findLast(({day: its, classIds = [], grades = []}) => {
		const names = (/** @type {(typeof classes)[0]} */ c) => classIds.includes(c.classId) || grades.includes(c.grade);
		return its === day && (classIds.length + grades.length === 0 || (classes.length > 0 && classes.every(names)));
	});

/**
 * The own bells of the classes, or else those of their shift, or else the school's.
 * @param {Class[]} classes One class, or those of a group. A group goes by bells that ring for all of them.
 * @param {number} number of the weekday
 * @param {number} day What begins later does not count.
 */
export function bellsOnWeekday(classes, number, day) {
	const sets = bellSets().filter(set => set.day <= day && set.weekdays.includes(number)),
		ringForAll = (/** @type {(c: Class) => boolean} */ rings) => classes.length > 0 && classes.every(rings);
	return (
		sets.findLast(set => ringForAll(c => isOwnSet(set, c, day))) ||
		sets.findLast(set => set.shift && ringForAll(c => set.shift === shiftOn(c, day))) ||
		sets.findLast(set => !set.classIds?.length && !set.shift)
	);
}

/**
 * Returns the bells of one day. A working Saturday without its own bells uses those of the day that it replaces.
 * @param {Class | Class[]} owner A class, or the classes of a group.
 * @param {number} day
 */
export function bellsOf(owner, day) {
	const classes = [owner].flat(),
		special = calendarDayOf(classes, day);
	return (
		bellsOnWeekday(classes, weekdayNumber(day), day) ||
		(special && !special.noLessons ? bellsOnWeekday(classes, special.asWeekday, day) : undefined)
	);
}
