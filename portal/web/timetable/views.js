// Whose timetable a grid shows: that of a class, a teacher or a room. Each is a filter on the lessons of the whole school.
import {classOf, school} from '../lib/me.js';
import {byText} from '../lib/ui.js';
import {calendarDay} from './days.js';
import {holdersOf, isInRoom, isOfClass, shortName, teachersOf} from './lessons.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/**
 * @typedef {object} View It has one of klass, teacher and room.
 * @property {string} name
 * @property {(l: Lesson) => boolean | undefined} shows
 * @property {(page: import('./lessons.js').Page) => boolean} offers for a new lesson
 * @property {import('../lib/me.js').Class} [klass]
 * @property {string} [teacher]
 * @property {string} [room]
 */
/**
 * @typedef {object} Kind
 * @property {string} label
 * @property {(timetable: Timetable) => string[][]} choices each with its id and its name
 * @property {(id: string, timetable: Timetable) => View} view
 */

const byName = byText((/** @type {string[]} */ choice) => choice[1]);

/** Whether the lesson of a shared group is held only for other classes, because this one has a day off. @param {Lesson} l @param {string} classId */
function isOnlyForOthers(l, classId) {
	const isOff = (/** @type {string} */ id) => calendarDay(l.day, classOf(id))?.noLessons;
	return isOff(classId) && !l.page.classIds?.every(isOff);
}

/** @param {string} classId @returns {View} */
export const classView = classId => ({
	name: classOf(classId).name,
	klass: classOf(classId),
	shows: l => isOfClass(l.page, classId) && !isOnlyForOthers(l, classId),
	offers: page => isOfClass(page, classId)
});

/** She also sees her lessons that are cancelled or given away. @param {string} teacher @param {Timetable} timetable @returns {View} */
const teacherView = (teacher, timetable) => ({
	name: shortName(timetable, teacher),
	teacher,
	shows: l =>
		holdersOf(l).includes(teacher) ||
		l.replacedTeacher?.person === teacher ||
		(l.cancelled && teachersOf(l.page).includes(teacher)),
	offers: page => teachersOf(page).includes(teacher)
});

/** @param {string} room @returns {View} */
const roomView = room => ({
	name: `кабинет ${room}`,
	room,
	shows: l => isInRoom(l, room),
	offers: () => true
});

/** @type {Record<string, Kind>} */
export const KINDS = {
	class: {label: 'Класс', choices: () => school.classes.map(c => [c.classId, c.name]), view: classView},
	teacher: {
		label: 'Учитель',
		choices: timetable => [...timetable.names.keys()].map(person => [person, shortName(timetable, person)]).sort(byName),
		view: teacherView
	},
	room: {
		label: 'Кабинет',
		choices: ({lessons}) =>
			[...new Map(lessons.filter(l => l.room).map(l => [l.room.toLowerCase(), [l.room, l.room]])).values()].sort(byName),
		view: roomView
	}
};
