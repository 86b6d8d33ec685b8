// The sheet for the wall: what differs from the timetable on one day. Everybody reads it, so it names no child, nobody who is
// away, and no reason.
import {SHIFT_NAMES, shiftOn} from '../lib/bells.js';
import {addDays, clock, dayText, now, today, WD, weekday, when} from '../lib/dates.js';
import {me, ROLE, school} from '../lib/me.js';
import {byText, h, heads, join} from '../lib/ui.js';
import {isOffBells} from './clashes.js';
import {calendarDay, fullDay, weekdayOfLessons} from './days.js';
import {
	hasOtherRoom,
	heldInstead,
	holdersOf,
	isChanged,
	isOfClass,
	isOwnPage,
	isRequired,
	needsTeacher,
	neighboursOf,
	shortName,
	startOf
} from './lessons.js';
import {BOTH_GROUPS, classesText, groupText, holderNames, movedFromText, roomText, startText, subjectOf, togetherText} from './names.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */

/** With more rows the sheet gets smaller letters, so that it stays one page. */
const ROWS_IN_LARGE_LETTERS = 7;

/** @type {(isNew: unknown, text: string) => unknown} */
const boldIf = (isNew, text) => (isNew ? h('b', text) : text);
/** @param {Lesson} l */
const timeCells = l => [h('td', !isOffBells(l) && l.slot), h('td', startText(l))];
/** @type {(text: unknown, was?: string) => HTMLElement[]} */
const wideCells = (text, was) => [h('td', {colspan: 3}, text), h('td.was', was)];

/** The groups of a class have different days, so only a whole class is told when to come or go. @param {Timetable} timetable @param {Lesson} l */
function adviceFor(timetable, l) {
	if (!+l.page.classId || !isRequired(l)) return '';
	const {before, after} = neighboursOf(timetable, l);
	if (before?.toMinute && !after) return `Домой в ${clock(before.toMinute)}`;
	return after?.toMinute && !before ? `Приходить к ${clock(after.fromMinute || 0)}` : '';
}

/** @param {Timetable} timetable @param {Lesson} l */
function lessonCells(timetable, l) {
	if (l.cancelled) {
		const moved = l.movedToDay && l.movedToDay !== l.day && `Он будет ${dayText(l.movedToDay)}`;
		const text = join([isRequired(l) ? 'Урока нет' : 'Занятия нет', adviceFor(timetable, l), moved], '. ');
		return [timeCells(l), wideCells(h('b', text), join([l.page.subjectName, groupText(l.page)]))];
	}
	const gone = timetable.lessons.find(
			x => x.cancelled && x.day === l.day && x.slot === l.slot && heldInstead(timetable, x) === l
		),
		beside = togetherText(timetable, l);
	return [
		timeCells(l),
		h(
			'td',
			boldIf(l.heldPage || l.movedFromSlot, subjectOf(l)),
			groupText(l.page) && beside !== BOTH_GROUPS && `, ${groupText(l.page)}`,
			beside && [', ', h('b', beside)]
		),
		h('td', needsTeacher(l) ? 'Замену объявят' : boldIf(isChanged(l), holderNames(timetable, l))),
		h('td', boldIf(l.movedFromSlot || hasOtherRoom(l), l.remote ? '' : l.room)),
		h('td.was', l.heldPage ? l.page.subjectName : gone?.page.subjectName)
	];
}

/** A change of shift may be dated in the holidays, so it is told on the first school day. @param {import('../lib/me.js').Class} klass @param {number} day @param {Lesson[]} lessons */
function shiftText(klass, day, lessons) {
	const isOff = (/** @type {number} */ d) => calendarDay(d, klass)?.noLessons || weekdayOfLessons(d, klass) > (school.year.weekDays || 6),
		[first] = lessons.filter(l => !l.cancelled && isRequired(l)).sort((a, b) => startOf(a) - startOf(b));
	let before = addDays(day, -1);
	while (isOff(before)) before = addDays(before, -1);
	if (isOff(day) || before < school.year.firstDay || shiftOn(klass, before) === shiftOn(klass, day)) return '';
	return join([`Теперь ${SHIFT_NAMES[shiftOn(klass, day)].toLowerCase()}`, first?.toMinute && `Уроки с ${startText(first)}`], '. ');
}

/** @param {Timetable} timetable @param {import('../lib/me.js').Class} klass @param {number} day */
function classRows(timetable, klass, day) {
	const {noLessons, asWeekday} = calendarDay(day, klass) || {},
		lessons = noLessons ? [] : timetable.lessons.filter(l => isOfClass(l.page, klass.classId)),
		changed = lessons.filter(l => (l.cancelled ? !heldInstead(timetable, l) : isChanged(l) || hasOtherRoom(l) || needsTeacher(l))),
		rows = changed.map(l => lessonCells(timetable, l)),
		ofAll = join(
			[
				noLessons && 'Уроков нет',
				shiftText(klass, day, lessons),
				lessons.some(l => l.remote) && 'Дистанционно',
				asWeekday && asWeekday % 7 !== weekday(day) && `Уроки за ${WD[asWeekday % 7]}`
			],
			'. '
		);
	if (ofAll)
		rows.unshift([[h('td', 'все'), h('td')], wideCells([h('b', ofAll), !noLessons && !rows.length && ', по расписанию'])]);
	const name = h('th', {scope: 'rowgroup', rowspan: rows.length}, klass.name);
	return (
		rows.length > 0 &&
		h(
			'tbody',
			rows.map((cells, i) => h('tr', i === 0 && name, cells))
		)
	);
}

/** @param {Timetable} timetable */
function teacherList(timetable) {
	const changed = timetable.lessons.filter(l => (isChanged(l) || hasOtherRoom(l)) && !needsTeacher(l)),
		text = (/** @type {Lesson} */ l) =>
			join([
				startText(l),
				!isOffBells(l) && `${l.slot}-й`,
				classesText(l.page),
				togetherText(timetable, l) || groupText(l.page),
				!+l.substitute && l.movedFromSlot && movedFromText(l),
				hasOtherRoom(l) && !l.remote && roomText(l.room)
			]),
		people = [...new Set(changed.flatMap(holdersOf))].sort(
			byText((/** @type {string} */ person) => shortName(timetable, person))
		),
		line = (/** @type {string} */ person) =>
			h(
				'li',
				h('b', shortName(timetable, person)),
				' ',
				h('div', changed.filter(l => holdersOf(l).includes(person)).map(l => h('p', text(l), ' ')))
			);
	return people.length > 0 && [h('h2', 'Учителям'), h('ul', people.map(line))];
}

/** @param {Timetable} whole @param {number} day */
export function wallSheet(whole, day) {
	const timetable = {...whole, lessons: whole.lessons.filter(l => l.day === day && !isOwnPage(l.page))},
		classes = school.classes.map(klass => classRows(timetable, klass, day)).filter(Boolean),
		rowCount = classes.reduce((sum, /** @type {HTMLTableSectionElement} */ body) => sum + body.rows.length, 0),
		role = /** @type {Record<string, string>} */ (ROLE)[me.role];
	return h(
		rowCount > ROWS_IN_LARGE_LETTERS ? 'article.wall.long' : 'article.wall',
		h('p', school.name),
		h('h1', 'Изменения в расписании'),
		h('p.day', fullDay(day)),
		classes.length > 0 && h('table', heads('Класс', 'Урок', 'Время', 'Что будет', 'Учитель', 'Каб.', 'Было'), classes),
		classes.length < school.classes.length &&
			h('p.others', classes.length ? 'У остальных классов уроки по расписанию.' : 'Изменений нет.'),
		teacherList(timetable),
		h(
			'footer',
			h(
				'p',
				`Напечатано ${when(now()).replace('сегодня', dayText(today()))}.`,
				h('br'),
				'Более поздние изменения смотрите в дневнике.'
			),
			h('p', `${role[0].toUpperCase()}${role.slice(1)} ${me.short}`)
		)
	);
}
