// Another room for one day: which rooms are free, the form that chooses one, and the way back.
import {today} from '../lib/dates.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {byText, h, words} from '../lib/ui.js';
import {warnOnce} from '../staff/substitute.js';
import {fullDay, weekOf} from './days.js';
import {haveSamePupils, isInRoom, joinedWith, keyOf, lessonsBeside, readTimetable} from './lessons.js';
import {lessonName} from './names.js';
import {popup, popupForm, showLater} from './popup.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./forms.js').Done} Done */

export const ROOM_LETTERS_MAX = 20;
const OFFERS_MAX = 12;

/** The journal does not allow a change of room on a past day. @param {Lesson} l */
export const mayChangeRoom = l => me.level >= LEVEL_OF_FAMILIES && l.day >= today();
/** @param {Lesson} l @param {string} room @returns {Api.NewEvent} */
export const roomEvent = (l, room) => ({day: l.day, lessonRoomSet: {page: l.page.page, slot: l.slot, room}});
/** @param {Lesson} l that has another room @returns {Api.NewEvent} */
export const roomVoid = l => ({day: l.day, entryVoided: {ref: l.roomChange, reason: 'CORRECTION_REASON_OTHER'}});

/** @param {Timetable} timetable @param {Lesson} l @param {string} room */
export const lessonInRoom = (timetable, l, room) => lessonsBeside(timetable, l).find(x => !x.remote && isInRoom(x, room));

/**
 * The school has no list of its rooms, so these are the rooms that the timetable names.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @returns {string[]} first those where its subject is taught, and then those where its pupils have other lessons
 */
export function freeRooms(timetable, l) {
	const {subject} = l.heldPage || l.page,
		rank = (/** @type {Lesson} */ x) => (x.page.subject === subject ? 0 : haveSamePupils(x.page, l.page) ? 1 : 2),
		byRoom = byText((/** @type {Lesson} */ x) => x.room),
		taken = [l, ...lessonsBeside(timetable, l).filter(x => !x.remote)],
		free = timetable.lessons
			.filter(x => x.room && !+x.page.pupil && !taken.some(y => isInRoom(y, x.room)))
			.sort((a, b) => rank(a) - rank(b) || byRoom(a, b));
	return [...new Map(free.map(x => [x.room.toLowerCase(), x.room])).values()];
}

/**
 * The whole week is read, because a room without lessons on that day is the most likely to be wanted.
 * @param {import('./popup.js').Popup} box
 * @param {Lesson} shown
 * @param {Done} then
 */
export async function roomForm(box, shown, then) {
	const week = weekOf(shown.day),
		timetable = await readTimetable(week[0], week[week.length - 1]),
		l = timetable.lessons.find(x => keyOf(x) === keyOf(shown) && !x.cancelled);
	if (!l) throw Error('Этого урока здесь уже нет. Обновите страницу.');
	const /** @type {HTMLInputElement} */ field = words(ROOM_LETTERS_MAX),
		warn = warnOnce(),
		free = freeRooms(timetable, l).slice(0, OFFERS_MAX);
	/** @param {string} room */
	const build = room => {
		if (!room || isInRoom(l, room)) throw Error('Напишите другой кабинет.');
		const there = lessonInRoom(timetable, l, room);
		if (there) warn(`Кабинет ${room} занят: ${lessonName(there)}. Если так и нужно, нажмите ещё раз.`);
		return ['Другой кабинет', ...[l, ...joinedWith(timetable, l)].map(x => roomEvent(x, room))];
	};
	/** @param {string} room */
	function offer(room) {
		const onclick = () => {
			field.value = room;
			/** @type {HTMLElement | null | undefined} */ (field.form?.querySelector('button.go'))?.click();
		};
		return h('button.small', {onclick}, room);
	}
	const kids = h('p.rooms', h('span.dim', free.length ? 'Свободны:' : 'Все кабинеты из расписания заняты.'), free.map(offer));
	return popupForm(box, {fields: {'Кабинет на этот день': field}, kids, go: 'Записать', build, then: () => then()});
}

/**
 * Opens the form by itself, outside a lesson's menu.
 * @param {Element} anchor
 * @param {Lesson} l
 * @param {Done} then is called when the room is recorded
 */
export function chooseRoom(anchor, l, then) {
	const box = popup(anchor, lessonName(l), `${fullDay(l.day)}, ${l.slot}-й урок`);
	showLater(box, roomForm(box, l, then));
}

/** The lessons that went to another room together return together. @param {Timetable} timetable @param {Lesson} l */
export const roomUndoing = (timetable, l) =>
	[l, ...joinedWith(timetable, l)].filter(x => x.roomChange?.entryId === l.roomChange.entryId).map(roomVoid);
