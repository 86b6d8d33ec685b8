// The menu of a lesson, and the list of the teachers who are free for it.
import {dayText} from '../lib/dates.js';
import {button, h, heads, join} from '../lib/ui.js';
import {warnOnce} from '../staff/substitute.js';
import {isOffBells, shiftOfPage} from './clashes.js';
import {fullDay} from './days.js';
import {addForm, hourForm, moveForm, removalForm, subjectForm, substituteForm} from './forms.js';
import {combinedOf, hasOtherRoom, isChanged, keyOf, needsTeacher, ownTeacherOf, readTimetable} from './lessons.js';
import {holderNames, lessonName, outcomeOf, roomText, timesText} from './names.js';
import {popup, popupForm, showLater} from './popup.js';
import {mayChangeRoom, roomForm, roomUndoing} from './room.js';
import {handOver, mayMove, undoing, waysFor} from './ways.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./popup.js').Popup} Popup */
/**
 * @typedef {object} Acts what the screen does for its parts
 * @property {(change: import('./ways.js').Change) => void} choose
 * @property {() => Promise<void>} finish ends when all chosen changes are recorded, and fails if one is not
 * @property {import('./forms.js').Done} done
 */

/** @type {(text: string, hint: string | undefined, act: () => unknown) => HTMLElement} */
const item = (text, hint, act) => h('button.item', {onclick: act}, text, hint && [' ', h('span.dim', hint)]);
/** @param {Popup} box @param {Acts} acts @param {import('./ways.js').Change} change */
function choose(box, acts, change) {
	box.close();
	acts.choose(change);
}

/** @param {Popup} box @param {Lesson[]} lessons @param {Acts} acts */
export const otherSubstitute = (box, lessons, acts) =>
	h(
		'p',
		button('Занятый учитель или новый человек…', () => showLater(box, substituteForm(box, lessons, acts.done)), 'button.link')
	);

/** @param {Popup} box @param {Timetable} timetable @param {Lesson} l @param {import('./free.js').FreeTeacher[]} free @param {Acts} acts */
export function freeList(box, timetable, l, free, acts) {
	/** @param {import('./free.js').FreeTeacher} teacher */
	function row({person, name, state, ownPages}) {
		const pill = (/** @type {import('./lessons.js').Page | undefined} */ page) =>
			button((page || l.page).subjectName, () => choose(box, acts, handOver(timetable, l, person, page)), 'button.small');
		return h('tr', h('th', {scope: 'row'}, name), h('td.dim', state), h('td', pill(undefined), ownPages.map(pill)));
	}
	return [
		free.length
			? h('table.offers', heads('Учитель', 'В этот час', 'Что проведёт'), h('tbody', free.map(row)))
			: h('p', 'В этот час все учителя заняты.'),
		otherSubstitute(box, combinedOf(timetable, l), acts)
	];
}

/** @param {Popup} box @param {Timetable} timetable @param {Lesson} l @param {Acts} acts */
function waysOfDay(box, timetable, l, acts) {
	const {free, teacher, swaps, joined, cancel} = waysFor(timetable, l),
		wayItem = (/** @type {import('./ways.js').Way} */ way, text = way.text) =>
			item(text, way.hint, () => choose(box, acts, way)),
		// A substitution stays at its bell, so such a lesson is put back before it moves.
		isMovable = mayMove(l) && (!+l.substitute || needsTeacher(l));
	return [
		ownTeacherOf(l) && [
			teacher && wayItem(teacher, `Проведёт ${teacher.text}`),
			joined && wayItem(joined, `Объединить группы: ${joined.text}`),
			item('Другой учитель или предмет…', `свободны: ${free.length}`, () => box.show(freeList(box, timetable, l, free, acts)))
		],
		isMovable && [
			swaps.length > 0 && item('Поменять местами…', undefined, () => box.show(swaps.map(way => wayItem(way)))),
			item('Перенести на другой день…', undefined, () => box.show(moveForm(box, combinedOf(timetable, l), acts.done))),
			cancel && wayItem(cancel, 'Отменить урок')
		]
	];
}

/** @param {Popup} box @param {Timetable} timetable @param {Lesson} l @param {Acts} acts */
function undoForm(box, timetable, l, acts) {
	const warn = warnOnce(),
		build = async () => ['Отмена изменения', ...(await undoing(timetable, l, warn))];
	return popupForm(box, {kids: h('p', outcomeOf(timetable, l)), go: 'Вернуть как было', build, then: acts.done});
}

/** @param {Popup} box @param {Timetable} timetable @param {Lesson} l @param {Acts} acts */
function roomItems(box, timetable, l, acts) {
	const undo = () => choose(box, acts, {events: roomUndoing(timetable, l), drafts: []});
	return [
		item('Другой кабинет…', undefined, () => showLater(box, roomForm(box, l, acts.done))),
		hasOtherRoom(l) && item('Вернуть прежний кабинет', undefined, undo)
	];
}

/**
 * A week names the teachers of all its days, so the lesson's own day is read anew.
 * @param {Popup} box
 * @param {Lesson} shown
 * @param {(page: import('./lessons.js').Page) => boolean} isOffered for a further lesson at this bell
 * @param {Acts} acts
 */
async function lessonMenu(box, shown, isOffered, acts) {
	await acts.finish();
	const timetable = await readTimetable(shown.day, shown.day, shown.page.page),
		l = timetable.lessons.find(x => keyOf(x) === keyOf(shown));
	if (!l) throw Error('Этого урока здесь уже нет. Обновите страницу.');
	const cell = {day: l.day, slot: l.slot, pages: timetable.pages.filter(isOffered)},
		isWeekly = !l.movedFromSlot && !!l.page.classIds?.length;
	return [
		h('h3', 'Только в этот день'),
		+l.lesson > 0 && h('p.dim', 'Урок уже записан в журнал.'),
		isChanged(l) && l.changes && item('Вернуть как было…', undefined, () => box.show(undoForm(box, timetable, l, acts))),
		!+l.lesson && !l.cancelled && waysOfDay(box, timetable, l, acts),
		!l.cancelled && mayChangeRoom(l) && roomItems(box, timetable, l, acts),
		h('h3', `Каждую неделю с ${dayText(l.day)}`),
		isWeekly && [
			item('Другой предмет…', undefined, () => box.show(subjectForm(box, l, timetable.pages, acts.done))),
			item('Другое время или кабинет…', undefined, () => box.show(hourForm(box, l, acts.done))),
			item('Убрать из расписания…', undefined, () => box.show(removalForm(box, l, acts.done)))
		],
		item('Добавить ещё урок…', undefined, () => box.show(addForm(box, cell, acts.done)))
	];
}

/**
 * Opens what can be done in a cell of a grid: with one of its lessons, or with the empty cell.
 * @param {Element} anchor
 * @param {Timetable} timetable
 * @param {import('./grid.js').Cell & {lesson?: Lesson}} cell
 * @param {Acts} acts
 */
export function openCell(anchor, timetable, {day, slot, shift, view, lesson: l}, acts) {
	const when = join([fullDay(day), !(l && isOffBells(l)) && `${slot}-й урок`, l && timesText(l)]);
	if (l) {
		const box = popup(anchor, lessonName(l), join([when, roomText(l.room), holderNames(timetable, l)]));
		showLater(box, lessonMenu(box, l, view.offers, acts));
		return;
	}
	const box = popup(anchor, `Добавить урок: ${view.name}`, when);
	const pages = timetable.pages.filter(page => view.offers(page) && (!shift || shiftOfPage(page, day) === shift));
	box.show(addForm(box, {day, slot, pages, room: view.room}, acts.done));
}
