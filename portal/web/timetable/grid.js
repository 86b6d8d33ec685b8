// The grids of the timetable. Lessons go down; across go the classes of one day, or the days of one week.
import {shiftOn} from '../lib/bells.js';
import {clock, dayText, WD, weekday} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {h, join, region} from '../lib/ui.js';
import {isOffBells} from './clashes.js';
import {calendarDay, weekdayOfLessons} from './days.js';
import {hasOtherRoom, heldInstead, holdersOf, isChanged, isOwnPage, isPrimary, keyOf, needsTeacher, shortName, startOf} from './lessons.js';
import {
	classesText,
	groupText,
	holderNames,
	movedFromText,
	movedToText,
	roomText,
	shortSubject,
	startText,
	subjectOf,
	timesText,
	togetherText
} from './names.js';
import {rowsOf} from './rows.js';
import {classView} from './views.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./views.js').View} View */
/** @typedef {import('./rows.js').Row} Row */
/** @typedef {{day: number, slot: number, view: View, shift?: number}} Cell It names its shift if its grid has several. */
/** @typedef {{day: number, view: View, title: unknown, isFirstOfGrade?: boolean}} Column */
/** @typedef {((anchor: Element, cell: Cell & {lesson?: Lesson}) => void) | undefined} Open Without it the grid is only read. */

const CLASSES_ACROSS = 14;

/** What is special about a lesson. @param {Timetable} timetable @param {Lesson} l @param {View} view */
function noteOf(timetable, l, view) {
	if (needsTeacher(l)) return 'нет учителя';
	if (l.cancelled) return l.movedToSlot ? movedToText(l) : 'урока нет';
	if (view.teacher && !holdersOf(l).includes(view.teacher)) return `проведёт ${holderNames(timetable, l)}`;
	if (l.heldPage) return h('s', shortSubject(l.page.subjectName));
	if (+l.substitute && view.teacher) return `замена (${shortName(timetable, l.replacedTeacher.person)})`;
	if (+l.substitute) return togetherText(timetable, l) || 'замена';
	if (l.movedFromSlot) return movedFromText(l);
	return hasOtherRoom(l) ? 'другой каб.' : isOwnPage(l.page) && 'на дому';
}

/** The time of a lesson, if its row does not show it. @param {Lesson} l @param {Row} row */
function timeIn(l, row) {
	if (isOffBells(l)) return timesText(l);
	if (!row.slot) return `${startText(l)}, ${l.slot}-й урок`;
	return startOf(l) === row.minute ? '' : startText(l);
}

/** A lesson in the narrow cell of the school's day. @param {Timetable} timetable @param {Lesson} l */
function shortLesson(timetable, l) {
	const surnames = join(holdersOf(l).map(person => timetable.names.get(person)?.split(' ')[0])),
		teacher = needsTeacher(l) ? 's' : +l.substitute ? 'b' : 'i';
	return [
		h(l.cancelled ? 's.subject' : 'span.subject', shortSubject(subjectOf(l))),
		!l.cancelled && h('span.where', h(teacher, surnames), ' ', h(hasOtherRoom(l) ? 'b' : 'i', l.room))
	];
}

/** A lesson in a week. @param {Timetable} timetable @param {Lesson} l @param {View} view */
function longLesson(timetable, l, view) {
	const isGone = l.cancelled || (view.teacher && !holdersOf(l).includes(view.teacher)),
		room = !view.room && l.room,
		details = [!view.teacher && holderNames(timetable, l), room && roomText(room)],
		whose = (!view.klass || isOwnPage(l.page)) && [h('b', classesText(l.page)), ' '];
	return [
		h(isGone ? 's.subject' : 'span.subject', whose, join([+l.page.group ? shortSubject(subjectOf(l)) : subjectOf(l), groupText(l.page)])),
		!isGone && h('span.where', join(details))
	];
}

/** @param {Lesson} l */
const looksOf = l =>
	join(
		[
			needsTeacher(l) ? '.bare' : (isChanged(l) || hasOtherRoom(l)) && '.changed',
			l.isDraft && '.draft',
			l.page.subjectKind && '.activity',
			isOwnPage(l.page) && '.at-home'
		],
		''
	);

/**
 * @param {Timetable} timetable
 * @param {Column[]} columns
 * @param {{isWeek: boolean, open: Open, sought?: string[]}} how `sought` has the keys of the lessons to mark
 */
function table(timetable, columns, {isWeek, open, sought = []}) {
	// A lesson that has given its bell to another lesson is mentioned in that lesson.
	const isShown = (/** @type {Lesson} */ l, /** @type {View} */ view) =>
			isWeek || !l.cancelled || !view.klass || !heldInstead(timetable, l),
		lessons = columns.map(({day, view}) => timetable.lessons.filter(l => l.day === day && view.shows(l) && isShown(l, view))),
		shown = new Set(lessons.flat()),
		rows = rowsOf(
			timetable.lessons.filter(l => shown.has(l)),
			{isWeek, mayAdd: !!open, ofSchool: columns[0].view.klass ? undefined : timetable.lessons}
		),
		hasShifts = isWeek && new Set(rows.flatMap(row => row.shift || [])).size > 1;

	/** @param {Cell} cell @param {Lesson | undefined} lesson @param {unknown[]} kids */
	function item(cell, lesson, kids) {
		const looks = `.item${lesson ? looksOf(lesson) : ''}${lesson && sought.includes(keyOf(lesson)) ? '.sought' : ''}`,
			key = `${cell.view.name}/${lesson ? keyOf(lesson) : `${cell.day}/${cell.shift}/${cell.slot}`}`,
			onclick = (/** @type {any} */ e) => open?.(e.currentTarget, {...cell, lesson}),
			place = h('span.sr', `${isWeek ? dayText(cell.day) : cell.view.name}, урок ${cell.slot} `);
		return open ? h(`button${looks}`, {onclick, 'data-key': key}, place, kids) : h(`div${looks}`, kids);
	}
	/** @param {Row} row */
	function line(row) {
		const cells = columns.map(({day, view, isFirstOfGrade}, i) => {
			const items = lessons[i]
					.filter(l => row.lessons.includes(l))
					.map(l => {
						const [time, note] = [timeIn(l, row), noteOf(timetable, l, view)],
							text = isWeek ? longLesson(timetable, l, view) : shortLesson(timetable, l);
						return item({day, slot: l.slot, view}, l, [time && [h('time', time), ' '], text, note && [' ', h('em', note)]]);
					}),
				// In the week in which a class changes its shift, each day has empty cells only in the rows of its own.
				isOfDay = !hasShifts || !view.klass || shiftOn(view.klass, day) === row.shift,
				shift = hasShifts && !view.klass ? row.shift : undefined,
				empty = !items.length && row.slot && isOfDay && item({day, slot: row.slot, shift, view}, undefined, []);
			return h(isFirstOfGrade ? 'td.grade' : 'td', items, empty || undefined);
		});
		const number = row.slot ? h('b', row.slot) : h('span.sr', 'В своё время'),
			time = row.minute !== undefined && h('small', clock(row.minute)),
			shift = hasShifts && row.shift && row === rows.find(x => x.shift === row.shift) && h('small', `${row.shift} смена`);
		return h(join(['tr', !row.lessons.length && '.no-lessons', shift && '.first-of-shift'], ''), h('th', {scope: 'row'}, shift, number, time), cells);
	}
	/** @param {Column} column @param {number} i */
	function head({day, view, title, isFirstOfGrade}, i) {
		const {noLessons, remote} = calendarDay(day, view.klass) || {},
			isOff = lessons[i].every(l => l.cancelled || !+l.page.classId) && noLessons,
			// The lesson of a shared group is at a distance only if all its classes are.
			isRemote = (view.klass && remote) || (lessons[i].length > 0 && lessons[i].every(l => l.remote));
		return h(
			isFirstOfGrade ? 'th.grade' : 'th',
			{scope: 'col'},
			title,
			(isOff || isRemote) && [' ', h('i', isOff ? 'нет уроков' : 'дистант')]
		);
	}
	return h(
		isWeek ? 'table.lessons-grid.of-week' : 'table.lessons-grid',
		h('thead', h('tr', h('th', 'Урок'), columns.map(head))),
		h('tbody', rows.map(line))
	);
}

/** The senior classes first, and each shift apart, because it has other times. */
function bands(/** @type {number} */ day) {
	const rank = (/** @type {import('../lib/me.js').Class} */ c) => 2 * shiftOn(c, day) + (isPrimary(c) ? 1 : 0);
	return [...new Set(school.classes.map(rank))].sort().flatMap(one => {
		const classes = school.classes.filter(c => rank(c) === one),
			size = Math.ceil(classes.length / Math.ceil(classes.length / CLASSES_ACROSS));
		return Array.from({length: Math.ceil(classes.length / size)}, (x, i) => classes.slice(i * size, (i + 1) * size));
	});
}

/** @param {Timetable} timetable @param {number} day @param {Open} open @param {string[]} sought as in table() */
export const schoolGrid = (timetable, day, open, sought) =>
	bands(day).map(classes => {
		const columns = classes.map((c, i) => ({
				day,
				view: classView(c.classId),
				title: c.name,
				isFirstOfGrade: c.grade !== classes[i - 1]?.grade
			})),
			band = region(`Уроки: ${classes[0].name} – ${classes.at(-1)?.name}`, table(timetable, columns, {isWeek: false, open, sought}));
		band.classList.add('classes-band');
		band.style.setProperty('--classes', classes.length);
		return band;
	});

/** @param {Timetable} timetable @param {number[]} days @param {View} view @param {Open} open */
export function weekGrid(timetable, days, view, open) {
	const columns = days.map(day => {
		const heldAs = weekdayOfLessons(day, view.klass) % 7;
		return {
			day,
			view,
			title: [`${WD[weekday(day)]} ${day % 100}`, heldAs !== weekday(day) && [' ', h('i', `уроки за ${WD[heldAs]}`)]]
		};
	});
	return region(`Неделя: ${view.name}`, table(timetable, columns, {isWeek: true, open}));
}
