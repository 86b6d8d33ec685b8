// The teachers who are free for a lesson, and how well each of them suits it.
import {absenceOn} from '../lib/staff.js';
import {byText} from '../lib/ui.js';
import {wholeSubjectOf} from '../lib/curriculum.js';
import {combinedOf, haveSamePupils, holdersOf, isPrimary, lessonsBeside, shortName, startOf, teachersOf} from './lessons.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/**
 * @typedef {object} FreeTeacher
 * @property {string} person
 * @property {string} name
 * @property {boolean} isOfSubject
 * @property {boolean} isOfStage She teaches in the primary school, or in the higher grades, as the lesson needs.
 * @property {number} wait How many minutes she would wait for the lesson, or after it. Infinity: she has no lessons that day.
 * @property {boolean} isNear She is at school at about that time anyway.
 * @property {string} state the same in words
 * @property {Page[]} ownPages her other subjects with these pupils
 */

/** One free lesson with its two breaks. */
const SHORT_WAIT_MINUTES = 80;
/** A teacher with a longer pause between two lessons goes home. */
const GAP_MINUTES_MAX = 180;
/** A lesson with its break, where the bells are not known. */
const SLOT_MINUTES = 50;

/** @param {Timetable} timetable @param {string} person @param {Lesson} l */
export const isFree = (timetable, person, l) =>
	!absenceOn(timetable.absences, person, l.day) && !lessonsBeside(timetable, l).some(x => holdersOf(x).includes(person));

/** She gets all lessons of a combined class, and their times may differ. @param {Timetable} timetable @param {string} person @param {Lesson} l */
export const canTake = (timetable, person, l) => combinedOf(timetable, l).every(x => isFree(timetable, person, x));

/** The courses of one subject, such as algebra and geometry, count as one. @param {Timetable} timetable @param {Page} of */
export function teachersOfSubject(timetable, of) {
	const whole = wholeSubjectOf(of.subjectName);
	return new Set(timetable.pages.filter(page => wholeSubjectOf(page.subjectName) === whole).flatMap(teachersOf));
}

/** @param {Lesson} earlier @param {Lesson} later */
const pause = (earlier, later) =>
	earlier.toMinute && later.toMinute
		? Math.max(0, startOf(later) - earlier.toMinute)
		: (Math.abs(later.slot - earlier.slot) - 1) * SLOT_MINUTES;

/** @param {Timetable} timetable @param {string} person @param {Lesson} l */
function waitOf(timetable, person, l) {
	const own = timetable.lessons.filter(x => x.day === l.day && holdersOf(x).includes(person)),
		before = own.findLast(x => startOf(x) < startOf(l)),
		after = own.find(x => startOf(x) > startOf(l));
	if (before && after && pause(before, after) <= GAP_MINUTES_MAX) return {wait: 0, state: 'окно'};
	const [since, until] = [before ? pause(before, l) : Infinity, after ? pause(l, after) : Infinity],
		wait = Math.min(since, until);
	if (wait === Infinity) return {wait, state: 'без уроков'};
	if (wait > SHORT_WAIT_MINUTES) return {wait, state: `ждать ${String(Math.round(wait / 30) / 2).replace('.', ',')} ч`};
	return {wait, state: since <= until ? 'после уроков' : 'до уроков'};
}

/** @param {FreeTeacher} a @param {FreeTeacher} b */
const bySuitability = (a, b) =>
	+b.isOfSubject - +a.isOfSubject || +b.isOfStage - +a.isOfStage || +(a.wait > b.wait) - +(a.wait < b.wait);

/**
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {string[]} [people] By default those whom the node calls free. A change that it does not know yet may have taken some.
 * @returns {FreeTeacher[]} the most suitable first
 */
export function freeTeachers(timetable, l, people = l.freeTeachers || []) {
	const ofSubject = teachersOfSubject(timetable, l.page),
		ofKind = timetable.pages.filter(page => page.subjectKind === l.page.subjectKind),
		ofStage = new Set(ofKind.filter(page => isPrimary(page) === isPrimary(l.page)).flatMap(teachersOf)),
		otherPages = ofKind
			.filter(page => page.subject !== l.page.subject && haveSamePupils(page, l.page))
			.sort(byText((/** @type {Page} */ p) => p.subjectName));
	return people
		.filter(person => canTake(timetable, person, l) && !holdersOf(l).includes(person))
		.map(person => ({person, ...waitOf(timetable, person, l)}))
		.map(teacher => ({
			...teacher,
			name: shortName(timetable, teacher.person),
			isOfSubject: ofSubject.has(teacher.person),
			isOfStage: ofStage.has(teacher.person),
			isNear: teacher.wait <= SHORT_WAIT_MINUTES,
			ownPages: otherPages.filter(page => teachersOf(page).includes(teacher.person))
		}))
		.sort(bySuitability);
}
