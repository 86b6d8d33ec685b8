// The lessons of the whole school on some days, from one read, and the questions that all views ask about them.
import {call} from '../lib/api.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {me, school} from '../lib/me.js';
import {NO_SPANS} from '../lib/spans.js';
import {absenceOn, absencesOf} from '../lib/staff.js';
import {initials} from '../lib/ui.js';
import {overlap} from '../staff/substitute.js';

/** @typedef {Api.PlannedLesson & {isDraft?: boolean}} Lesson With isDraft, a change of it is not recorded yet */
/** @typedef {Api.PageSummary} Page */
/** @typedef {import('../lib/staff.js').Absence} Absence */
/** @typedef {{lessons: Lesson[], pages: Page[], absences: Absence[], names: Map<string, string>}} Timetable */

const MINUTES_IN_DAY = 24 * 60;
const LAST_PRIMARY_GRADE = 4;

/** The minute of the day. A lesson without a bell comes after all others, by its number. @param {Lesson} l */
export const startOf = l => (l.toMinute ? l.fromMinute || 0 : MINUTES_IN_DAY + l.slot);
/** Each shift counts its lessons from 1, so numbers give no order. @param {Lesson} a @param {Lesson} b */
const byTime = (a, b) => a.day - b.day || startOf(a) - startOf(b);

// A node of an earlier release ignores wholeSchool, and its answer would look like a school without lessons.
async function checkRelease() {
	if (me.level >= LEVEL_OF_SIGNATURES || !school.classes.length) return;
	const {pages} = await call('ListPages', {classId: school.classes[0].classId});
	if (pages?.length) throw Error(NO_SPANS);
}

/**
 * @param {number} fromDay
 * @param {number} toDay
 * @param {string} [freeForPage] Its lessons get freeTeachers, although nobody is away.
 * @returns {Promise<Timetable>}
 */
export async function readTimetable(fromDay, toDay, freeForPage) {
	const {
		lessons = [],
		pages = [],
		absences = []
	} = await call('GetTimetable', {wholeSchool: true, fromDay, toDay, freeForPage});
	if (!pages.length) await checkRelease();
	const people = [...pages.flatMap(page => page.teachers || []), ...lessons.flatMap(l => l.holders || [])];
	const away = absencesOf(absences);
	// If a page has two teachers, the absent one does not hold the lesson.
	for (const l of lessons) {
		const present = l.holders?.filter(t => !absenceOn(away, t.person, l.day));
		if (present?.length) l.holders = present;
	}
	return {lessons: lessons.sort(byTime), pages, absences: away, names: new Map(people.map(p => [p.person, p.name || '']))};
}

/** @param {Lesson} l */
export const keyOf = l => `${l.day}/${l.slot}/${l.page.page}`;
/** The timetable as it will be with these lessons. @param {Timetable} timetable @param {Lesson[]} changed @returns {Timetable} */
export function withChanges(timetable, changed) {
	const all = new Map([...timetable.lessons, ...changed].map(l => [keyOf(l), l]));
	return {...timetable, lessons: [...all.values()].sort(byTime)};
}

/** @type {(timetable: Timetable, person: string) => string} */
export const shortName = (timetable, person) => initials(timetable.names.get(person) || '');
/** @type {(people?: {person: string}[]) => string[]} */
const idsOf = (people = []) => people.map(p => p.person);
/** @param {Lesson} l */
export const holdersOf = l => idsOf(l.holders);
/** @param {Page} page */
export const teachersOf = page => idsOf(page.teachers);
/** The page's teacher, for whom a substitute comes. @param {Lesson} l @returns {string | undefined} */
export const ownTeacherOf = l => l.replacedTeacher?.person || (+l.absent ? l.absent : holdersOf(l)[0]);

/** @param {Lesson} l */
export const needsTeacher = l => +l.absent > 0;
/** @param {Lesson} l */
export const isChanged = l => !!(l.cancelled || +l.substitute || l.movedFromSlot);
/** @param {Lesson} l */
export const hasOtherRoom = l => !!l.roomChange && !l.cancelled;
/** The room that the weekly timetable names. @param {Lesson} l */
export const usualRoomOf = l => (l.roomChange ? l.usualRoom : l.room);
/** @type {(l: Lesson, room?: string) => boolean} */
export const isInRoom = (l, room) => !!room && l.room?.toLowerCase() === room.toLowerCase();
/** Nobody has to come to a club, or to stay for ГПД. @param {Lesson} l */
export const isRequired = l => !l.page.subjectKind || l.page.subjectKind === 'SUBJECT_KIND_EXTRACURRICULAR';
/** @param {{grade: number}} pupils a class or a page */
export const isPrimary = ({grade}) => grade <= LAST_PRIMARY_GRADE;
/** A page of one pupil has the child's name, so no printout for the wall shows it. @param {Page} page */
export const isOwnPage = page => +page.pupil > 0;
/** @type {(page: Page, classId: string) => boolean} */
export const isOfClass = (page, classId) => !!page.classIds?.includes(classId);
/** Whether two pages belong to one class, one group or one pupil. @type {(a: Page, b: Page) => boolean} */
export const haveSamePupils = (a, b) => /** @type {const} */ (['classId', 'group', 'pupil']).some(owner => +a[owner] && a[owner] === b[owner]);
/** @type {(a: Page, b: Page) => boolean} */
export const areSisterGroups = (a, b) =>
	+a.group > 0 && +b.group > 0 && a.subject === b.subject && !!a.classIds?.some((/** @type {string} */ id) => isOfClass(b, id));

/** The other lessons that take place at the same time. @param {Pick<Timetable, 'lessons'>} timetable @param {Lesson} l */
export const lessonsBeside = (timetable, l) =>
	timetable.lessons.filter(x => !x.cancelled && overlap(x, l) && keyOf(x) !== keyOf(l));
/** The lessons that the same teacher holds together with this one, in one room. @param {Pick<Timetable, 'lessons'>} timetable @param {Lesson} l */
export const joinedWith = (timetable, l) =>
	l.joinedPages ? lessonsBeside(timetable, l).filter(x => l.joinedPages?.includes(x.page.page)) : [];
/** This lesson, and the others of its combined class that are still to be held. @param {Pick<Timetable, 'lessons'>} timetable @param {Lesson} l */
export const combinedOf = (timetable, l) => [
	l,
	...joinedWith(timetable, l).filter(x => ownTeacherOf(x) === ownTeacherOf(l) && !+x.lesson)
];
/** What the same pupils have at the bell of a lesson that does not take place. @param {Timetable} timetable @param {Lesson} l */
export const heldInstead = (timetable, l) => lessonsBeside(timetable, l).find(x => haveSamePupils(x.page, l.page) && isRequired(x) === isRequired(l));

/**
 * The nearest lessons of the class before and after this one, among those that take place and that it must attend.
 * @param {Timetable} timetable
 * @param {Lesson} l
 */
export function neighboursOf(timetable, l) {
	const ofDay = timetable.lessons.filter(
		x => x.day === l.day && !x.cancelled && isRequired(x) && !isOwnPage(x.page) && isOfClass(x.page, l.page.classId)
	);
	// A group that has a lesson at this very bell keeps the class at school.
	const others = ofDay.filter(x => keyOf(x) !== keyOf(l));
	return {before: others.findLast(x => startOf(x) <= startOf(l)), after: others.find(x => startOf(x) >= startOf(l))};
}
