// «Накладки»: the list of the conflicts of two weeks, each with the button that ends it.
import {call} from '../lib/api.js';
import {addDays, spanText, today} from '../lib/dates.js';
import {press} from '../lib/form.js';
import {isHeadOrDeputy, me} from '../lib/me.js';
import {LONG_DAYS} from '../lib/staff.js';
import {button, fill, go, h, heads, small} from '../lib/ui.js';
import {combinedNote} from './combined.js';
import {conflictRows} from './conflict_rows.js';
import {isInRoom, keyOf} from './lessons.js';
import {chooseRoom} from './room.js';

/** @typedef {import('./conflict_rows.js').Row} Row */

const [SHOWN, WEEK_DAYS] = [4, 7];
// The list is drawn anew after each button, and must not fold then.
let isUnfolded = false;
/** The keys of the lessons for which a button has just opened their day. That screen removes the keys. @type {string[]} */
export const soughtLessons = [];

/** @param {Api.Conflict} conflict */
const isTeacherInTwoRooms = ({kind, lessons: [a, b] = []}) => kind === 'CONFLICT_KIND_TEACHER_TWICE' && !isInRoom(a, b.room);

/** @param {Row} row @param {() => unknown} then */
function actionOf({day, action, events, roomOf, classId, pair = []}, then) {
	if (!isHeadOrDeputy(me.role)) return null;
	if (events) return press(action, () => ['Отмена изменения', ...events], then);
	if (roomOf) return small(action, (/** @type {{currentTarget: Element}} */ e) => chooseRoom(e.currentTarget, roomOf, then));
	if (classId) return small(action, () => go('plan', 'class', classId, day));
	return small(action, () => {
		const shown = location.hash;
		soughtLessons.push(...pair.map(keyOf));
		go('plan', 'school', day);
		if (location.hash === shown) then();
	});
}

/**
 * @param {Partial<Api.GetTimetableResponse>} answer
 * @param {() => unknown} then is called when a button has recorded something
 * @param {string} [days] in words
 * @returns {{el: HTMLElement, day: number} | undefined} with the first day of a conflict
 */
export function conflictList({conflicts = [], hasMoreConflicts}, then, days = 'в ближайшие две недели') {
	const rows = conflictRows(conflicts);
	if (!rows.length) return undefined;
	const /** @type {HTMLElement} */ el = h('div.conflicts');
	/** @param {Row} row */
	const line = row =>
		h(
			'tr',
			h('th', {scope: 'row'}, row.when, row.dates && h('small', row.dates)),
			h('td', h('b', row.subject), row.text, row.details && h('small', row.details)),
			h('td', actionOf(row, then))
		);
	function unfold() {
		isUnfolded = true;
		draw();
	}
	function draw() {
		const isFolded = !isUnfolded && rows.length > SHOWN + 1;
		fill(
			el,
			h('b', `Накладки ${days}: ${hasMoreConflicts ? 'не меньше ' : ''}${rows.length}`),
			h('table', heads('Когда', 'Что не так', h('span.sr', 'Действие')), h('tbody', (isFolded ? rows.slice(0, SHOWN) : rows).map(line))),
			isFolded && h('p', button(`Показать ещё ${rows.length - SHOWN}`, unfold, 'button.link')),
			conflicts.some(isTeacherInTwoRooms) &&
				h('small', 'Если учитель ведёт два класса вместе, как в классе-комплекте, запишите обоим урокам один кабинет.')
		);
	}
	draw();
	return {el, day: rows[0].day};
}

/**
 * Reads the conflicts, and draws them in the element. It is empty if there are none. This never fails, because it follows a form
 * that has recorded its entry.
 * @param {HTMLElement} element
 * @param {{then?: () => unknown, day?: number, hasNewBells?: boolean}} [how] `then` draws the screen anew, with this list. If
 *   `day` is more than a week ahead, the list begins there. New bells may have made combined classes by accident, so those are
 *   named too
 */
export async function showConflicts(element, {then, day = today(), hasNewBells} = {}) {
	const isNear = day <= addDays(today(), WEEK_DAYS),
		fromDay = isNear ? today() : day,
		toDay = addDays(fromDay, LONG_DAYS - 1),
		again = then || (() => showConflicts(element, {day, hasNewBells}));
	try {
		const [answer, combined] = await Promise.all([
			call('GetTimetable', {conflicts: true, fromDay, toDay}),
			hasNewBells && combinedNote(day)
		]);
		fill(element, conflictList(answer, again, isNear ? undefined : spanText(fromDay, toDay))?.el, combined);
	} catch (error) {
		fill(element, h('p.warn', `Накладки не удалось проверить. ${/** @type {Error} */ (error).message}`));
	}
}
