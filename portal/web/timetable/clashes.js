// A lesson that is not recorded yet: its time, and what it would clash with. For recorded lessons the node says both.
// tests/portal/browser_rules.json has the cases that test the two alike.
import {bellsOf, shiftOn} from '../lib/bells.js';
import {classOf} from '../lib/me.js';
import {overlap} from '../staff/substitute.js';
import {haveSamePupils, isInRoom, isOfClass, isRequired, shortName} from './lessons.js';
import {lessonName} from './names.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {(l: Lesson) => string[]} WhoHolds */

/** @param {Page} page */
const classesOf = page => (page.classIds || []).map(classOf);
/** A group from two shifts counts as one of the earlier shift. @param {Page} page @param {number} day */
export const shiftOfPage = (page, day) => (page.classIds?.length ? Math.min(...classesOf(page).map(c => shiftOn(c, day))) : 1);

/** With the shift and the minutes of its bell. @param {Page} page @param {number} day @param {number} slot @returns {Lesson} */
export function lessonAt(page, day, slot) {
	const {fromMinute, toMinute} = bellsOf(classesOf(page), day)?.bells.find(b => b.slot === slot) || {};
	return /** @type {Lesson} */ ({page, day, slot, shift: shiftOfPage(page, day), fromMinute, toMinute});
}

/** Whether its hour of the timetable has times in place of a bell. Its number then tells people nothing. @param {Lesson} l */
export function hasOwnTimes(l) {
	const bell = lessonAt(l.page, l.day, l.slot);
	return !!l.toMinute && (l.fromMinute !== bell.fromMinute || l.toMinute !== bell.toMinute);
}
/** A club, a ГПД or внеурочная деятельность that is not at the time of a bell. @param {Lesson} l */
export const isOffBells = l => !!l.page.subjectKind && hasOwnTimes(l);

/** Works like lesson_time_is_together() of the node. @param {Lesson} a @param {Lesson} b */
export function areTogether(a, b) {
	if (a.shift !== b.shift) return false;
	if (!a.toMinute || !b.toMinute) return a.slot === b.slot;
	const shared = Math.min(a.toMinute, b.toMinute) - Math.max(a.fromMinute, b.fromMinute);
	return [a, b].some(l => 2 * shared > l.toMinute - l.fromMinute);
}

/** One teacher would hold both in one room, as in a combined class. @param {Lesson} a @param {Lesson} b @param {WhoHolds} whoHolds */
export const wouldJoin = (a, b, whoHolds) =>
	isInRoom(a, b.room) &&
	areTogether(a, b) &&
	a.page.subjectKind === b.page.subjectKind &&
	whoHolds(a).some(person => whoHolds(b).includes(person));

/** The groups of one class have their lessons side by side. @param {Page} a @param {Page} b */
const sharePupils = (a, b) =>
	haveSamePupils(a, b) || (!+a.pupil && !+b.pupil && (isOfClass(a, b.classId) || isOfClass(b, a.classId)));

/**
 * Which of the other lessons need the teacher, the room or the pupils of this one.
 * @param {import('./lessons.js').Timetable} timetable
 * @param {Lesson} l
 * @param {Lesson[]} others
 * @param {WhoHolds} whoHolds
 * @returns {string[]} a sentence for each
 */
export function clashes(timetable, l, others, whoHolds) {
	const found = others
		.filter(x => overlap(x, l) && !wouldJoin(l, x, whoHolds))
		.flatMap(x => [
			...whoHolds(x)
				.filter(person => whoHolds(l).includes(person))
				.map(person => `${shortName(timetable, person)} в это время ведёт урок: ${lessonName(x)}`),
			!x.remote && isInRoom(x, l.room) ? `Кабинет ${l.room} занят: ${lessonName(x)}` : '',
			[x, l].every(isRequired) && sharePupils(x.page, l.page) ? `У учеников уже есть урок: ${lessonName(x)}` : ''
		]);
	return [...new Set(found.filter(Boolean))].sort();
}
