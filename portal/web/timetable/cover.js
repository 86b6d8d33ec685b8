// The lessons of absent teachers. A row is a lesson, a column is a way to settle it, and one click chooses.
import {dayText} from '../lib/dates.js';
import {absenceOn} from '../lib/staff.js';
import {h, lessonsText, region} from '../lib/ui.js';
import {absenceLink, allToOneLink} from './absence.js';
import {isOffBells} from './clashes.js';
import {fullDay, nearDay} from './days.js';
import {combinedOf, isChanged, isPrimary, keyOf, needsTeacher, shortName, teachersOf} from './lessons.js';
import {freeList} from './menu.js';
import {classesText, groupText, lessonName, outcomeOf, shortSubject, startText} from './names.js';
import {popup} from './popup.js';
import {LEAVES_GAP, waysFor} from './ways.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./ways.js').Way} Way */
/**
 * @typedef {import('./menu.js').Acts & {
 *   preview: (way?: Way) => void, undo: (l: Lesson) => void, inPencil: () => Lesson[], draw: () => void
 * }} Acts
 */

const COLUMNS = ['Свободный учитель', 'Другой предмет', 'Поменять местами', 'Объединить группы', 'Отменить'];

/** Whose absence gives a lesson its row. A swap is in the row of its first bell. @param {Timetable} timetable @param {Lesson} l */
function missedTeacher(timetable, l) {
	const own = l.replacedTeacher ? [l.replacedTeacher.person] : teachersOf(l.page),
		away = own.find(person => absenceOn(timetable.absences, person, l.day));
	if (needsTeacher(l)) return l.absent;
	return isChanged(l) && (l.cancelled || l.movedFromDay !== l.day) ? away : undefined;
}

/** In a narrow cell the subject is cut, and never the number of a group. @param {Timetable} timetable @param {Lesson} l */
const lessonCell = (timetable, l) =>
	h(
		'th.what',
		{scope: 'row', title: lessonName(l)},
		h(
			'div',
			[h('i', !isOffBells(l) && `${l.slot}-й`), ' ', h('time', startText(l)), ' '],
			h('span', h('b', classesText(l.page)), ` ${shortSubject(l.page.subjectName)}`),
			groupText(l.page) && h('span.group', `, ${groupText(l.page)}`)
		),
		// One press settles all lessons of a combined class.
		combinedOf(timetable, l)
			.slice(1)
			.map(x => h('small', ` вместе с ${classesText(x.page)}`))
	);

/** @param {Timetable} timetable @param {Lesson} l @param {Acts} acts */
function wayCells(timetable, l, acts) {
	const {free, teacher, subject, swaps, joined, cancel, best} = waysFor(timetable, l);
	/** @param {Way | undefined} way @param {string} kind */
	const offer = (way, kind) =>
		way &&
		h(
			way === best ? 'button.offer.best' : 'button.offer',
			{
				'data-key': `${kind}/${keyOf(l)}`,
				'data-row': keyOf(l),
				title: `${way.text}: ${way.hint}`,
				// The second click of a double click would land on what the first one has drawn.
				onclick: (/** @type {MouseEvent} */ e) => e.detail < 2 && acts.choose(way),
				onpointerenter: () => acts.preview(way),
				onpointerleave: () => acts.preview(),
				onfocus: () => acts.preview(way),
				onblur: () => acts.preview()
			},
			h('span', way.text),
			' ',
			h('small', way.hint)
		);
	/** @param {any} e */
	function showFree(e) {
		const box = popup(e.currentTarget, `${classesText(l.page)}, ${isOffBells(l) ? startText(l) : `${l.slot}-й урок`}: кто свободен`);
		box.show(freeList(box, timetable, l, free, acts));
	}
	const others = free.length - (teacher ? 1 : 0),
		more = h(
			'button.link',
			{onclick: showFree, 'data-key': `free/${keyOf(l)}`, 'data-row': keyOf(l)},
			'ещё',
			others > 0 && ` ${others}`
		),
		cells = [
			h('div', offer(teacher, 'teacher') || h('span.none', 'По предмету все заняты'), more),
			offer(subject, 'subject'),
			offer(swaps[0], 'swap'),
			offer(joined, 'joined'),
			// Small children are not left alone between two lessons.
			offer(isPrimary(l.page) && cancel?.hint === LEAVES_GAP ? undefined : cancel, 'cancel')
		];
	return cells.map((cell, i) => h('td', {'data-t': cell && COLUMNS[i]}, cell));
}

/** @param {Timetable} timetable @param {Lesson} l @param {Acts | undefined} acts */
function outcomeCells(timetable, l, acts) {
	if (needsTeacher(l)) return h('td.settled', {colspan: COLUMNS.length}, h('b.warn', 'Нужна замена'), '. Её назначит завуч.');
	const isOnItsWay = l.isDraft && !acts?.inPencil().includes(l),
		onclick = (/** @type {MouseEvent} */ e) => e.detail < 2 && acts?.undo(l),
		undo = {onclick, 'data-key': `undo/${keyOf(l)}`, 'data-row': keyOf(l), 'aria-disabled': isOnItsWay && 'true'},
		outcome = isChanged(l) ? [!l.isDraft && '✓ ', outcomeOf(timetable, l)] : 'По расписанию';
	return [
		h(l.isDraft ? 'td.settled.draft' : 'td.settled', {colspan: COLUMNS.length - 1}, outcome),
		h('td.n', acts && isChanged(l) && !+l.lesson && h('button.link', undo, isOnItsWay ? 'Записывается' : 'Вернуть'))
	];
}

/**
 * Returns a function that draws the section. It remembers its rows, so none moves under the pointer while the screen is open.
 * @param {{day: number, nextDay: number}} days
 * @param {Acts} acts
 * @param {boolean} mayChange The secretary records who is away, and sends nobody.
 */
export function makeCover({day, nextDay}, acts, mayChange) {
	/** Maps a lesson's key to the absent teacher. @type {Map<string, string | undefined>} */
	const rows = new Map();
	let isUnfolded = false;

	/** @param {Timetable} timetable @param {string} person @param {Lesson[]} lessons */
	function teacherRows(timetable, person, lessons) {
		const name = shortName(timetable, person),
			absence = /** @type {import('./lessons.js').Absence} */ (absenceOn(timetable.absences, person, day)),
			who = h(
				'th.whose-day',
				{scope: 'rowgroup', rowspan: lessons.length},
				h('b', name),
				absenceLink(absence, name, acts.done),
				mayChange && (lessons.length > 1 || absence.toDay > day) && allToOneLink(timetable, absence, day, acts)
			);
		const row = (/** @type {Lesson} */ l, /** @type {number} */ i) =>
			h(
				needsTeacher(l) ? 'tr.todo' : 'tr',
				i === 0 && who,
				lessonCell(timetable, l),
				mayChange && needsTeacher(l) ? wayCells(timetable, l, acts) : outcomeCells(timetable, l, mayChange ? acts : undefined)
			);
		return h('tbody', lessons.map(row));
	}

	/** @param {Timetable} timetable @param {string} label @param {import('./lessons.js').Absence[]} absences */
	function absenceLine(timetable, label, absences) {
		const named = absences.map((absence, i) => {
			const name = shortName(timetable, absence.person),
				hasTimetable = timetable.lessons.some(l => teachersOf(l.page).includes(absence.person)),
				giveAll = mayChange && !hasTimetable && absence.fromDay <= day && [', ', allToOneLink(timetable, absence, day, acts)];
			return [i > 0 && '; ', `${name}, `, absenceLink(absence, name, acts.done), giveAll];
		});
		return absences.length > 0 && h('p.absences', `${label}: `, named);
	}

	/** @param {Timetable} timetable */
	function nextDayLink(timetable) {
		const count = timetable.lessons.filter(l => l.day === nextDay && nextDay > day && needsTeacher(l)).length,
			name = nearDay(nextDay) || fullDay(nextDay);
		return count > 0 && h('a.next', {href: `#/plan/school/${nextDay}`}, `${name}: без учителя ${lessonsText(count)}`);
	}

	/** @param {Timetable} timetable with the changes that are not recorded yet */
	return timetable => {
		const ofDay = timetable.lessons.filter(l => l.day === day),
			isAway = (/** @type {string | undefined} */ person) => !!person && !!absenceOn(timetable.absences, person, day);
		for (const l of ofDay) if (needsTeacher(l) || !isAway(rows.get(keyOf(l)))) rows.set(keyOf(l), missedTeacher(timetable, l));
		const missed = ofDay.filter(l => isAway(rows.get(keyOf(l)))),
			open = missed.filter(needsTeacher).length;
		isUnfolded ||= open > 0;
		const people = isUnfolded ? [...new Set(missed.map(l => /** @type {string} */ (rows.get(keyOf(l)))))] : [],
			unfold = () => {
				isUnfolded = true;
				acts.draw();
			},
			rest = timetable.absences.filter(a => a.toDay >= day && !(a.fromDay <= day && people.includes(a.person)));
		return [
			missed.length + rest.length > 0 &&
				h(
					'div.cap',
					h('h2', open ? `Без учителя ${lessonsText(open)} из ${missed.length}` : 'Уроков без учителя нет'),
					isUnfolded &&
						mayChange &&
						h('span.dim.one-press', 'Одно нажатие записывает замену. Учитель и семьи увидят её в своём расписании.'),
					!isUnfolded && missed.length > 0 && h('button.link', {onclick: unfold}, 'Показать замены'),
					nextDayLink(timetable)
				),
			people.length > 0 &&
				region(
					`Уроки без учителя, ${dayText(day)}`,
					h(
						'table.t.cover',
						h(
							'thead',
							h('tr', ['Кого нет', 'Урок', ...COLUMNS], (/** @type {string} */ text, /** @type {number} */ i) =>
								h('th', mayChange || i < 2 ? text : h('span.sr', text))
							)
						),
						people.map(person =>
							teacherRows(
								timetable,
								person,
								missed.filter(l => rows.get(keyOf(l)) === person)
							)
						)
					)
				),
			absenceLine(
				timetable,
				people.length ? 'Отсутствуют также' : 'Отсутствуют',
				rest.filter(a => a.fromDay <= day)
			),
			absenceLine(
				timetable,
				'Будут отсутствовать',
				rest.filter(a => a.fromDay > day)
			)
		];
	};
}
