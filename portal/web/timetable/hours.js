// A lasting change of a page's timetable. A TimetableSet sets the whole week from its day on, so each later one would undo the
// change unless it is changed too.
import {fresh} from '../lib/api.js';

/** @typedef {{weekday: number, slot: number, room?: string, week?: number, fromMinute?: number, toMinute?: number}} Hour */
/** @typedef {{day: number, timetableSet: {page: string, hours?: Hour[]}}} TimetableSet */
/** @typedef {{classId: string, page: string, day: number}} Where a page, a class that has it, and from which day on */

const NOT_THERE = 'В постоянном расписании этого урока нет.';
const THERE_ALREADY = 'Этот урок уже стоит здесь.';

/** @type {(a: Hour, b?: Hour) => boolean} */
const isSameBell = (a, b) => a.weekday === b?.weekday && a.slot === b.slot;

/**
 * The page's weeks from a day on, each by its first day. It reads the journal anew, because somebody else may have changed the
 * page meanwhile.
 * @param {Where} where
 * @returns {Promise<Map<number, Hour[]>>}
 */
async function readWeeks({classId, page, day}) {
	const [{hours = [], laterHours = []}, {pages = []}] = await Promise.all([
		fresh('GetTimetable', {classId, fromDay: day, toDay: day}),
		fresh('ListPages', {classId, day})
	]);
	// Otherwise its week would seem empty, and the entry would take all its other lessons away.
	if (!pages.some(p => p.page === page))
		throw Error('В этот день на странице нет учеников. Выберите другую неделю.');
	/** @type {Map<number, Hour[]>} */
	const weeks = new Map([[day, []]]);
	for (const {event} of [...hours, ...laterHours])
		if (event.timetableSet?.page === page) weeks.set(Math.max(day, event.day), event.timetableSet.hours || []);
	return new Map([...weeks].sort(([a], [b]) => a - b));
}

/**
 * The room of the page's hour that was entered last: a change puts its hour at the end of the week. '': no hour has a room.
 * @param {Where} where
 */
export async function lastRoom(where) {
	const weeks = [...(await readWeeks(where)).values()];
	return weeks.flat().findLast(x => x.room)?.room || '';
}

/**
 * The events of one entry.
 * @param {Where} where
 * @param {{removed?: Hour, added?: Hour}} change
 * @returns {Promise<TimetableSet[]>}
 */
export async function changeHour(where, {removed, added}) {
	const {page, day} = where,
		weeks = await readWeeks(where);
	const present = /** @type {Hour[]} */ (weeks.get(day));
	if (removed && !present.some(x => isSameBell(x, removed))) throw Error(NOT_THERE);
	const isTaken = (/** @type {Hour} */ hour) => !isSameBell(hour, removed) && [...weeks.values()].flat().some(x => isSameBell(x, hour));
	if (present.some(x => x.toMinute && x.weekday === added?.weekday && x.fromMinute === added.fromMinute && !isSameBell(x, removed)))
		throw Error('Это занятие уже стоит в это время.');
	// The number of an hour with its own times only distinguishes it from the page's other hours.
	while (added?.toMinute && isTaken(added)) added = {...added, slot: added.slot + 1};
	if (added && !isSameBell(added, removed) && present.some(x => isSameBell(x, added))) throw Error(THERE_ALREADY);
	return [...weeks].flatMap(([from, week]) => {
		const others = week.filter(x => !isSameBell(x, removed) && !isSameBell(x, added)),
			old = week.find(x => isSameBell(x, removed));
		// A later timetable has this lesson elsewhere, and would get one more.
		if (removed && !old) return [];
		// A lesson that is held every second week keeps that rhythm.
		return {day: from, timetableSet: {page, hours: added ? [...others, {...added, week: old?.week}] : others}};
	});
}

/**
 * The events by which another page takes an hour, with its own times and its week of two. It keeps the hour for as long as the
 * former page would have had it: a later timetable may give that bell to a third one.
 * @param {Where} from
 * @param {Where} to with the same day
 * @param {Hour} hour with the room that it gets
 * @returns {Promise<TimetableSet[]>}
 */
export async function giveHour(from, to, hour) {
	const [giver, taker] = await Promise.all([readWeeks(from), readWeeks(to)]),
		/** @type {(weeks: Map<number, Hour[]>, day: number) => Hour[]} */
		weekOn = (weeks, day) => [...weeks].findLast(([first]) => first <= day)?.[1] || [],
		givenOn = (/** @type {number} */ day) => weekOn(giver, day).find(x => isSameBell(x, hour)),
		given = givenOn(from.day),
		place = {...hour};
	if (!given) throw Error(NOT_THERE);
	while (given.toMinute && [...taker.values()].flat().some(x => isSameBell(x, place))) place.slot++;
	if (weekOn(taker, to.day).some(x => isSameBell(x, place))) throw Error(THERE_ALREADY);
	const removals = [...giver]
		.filter(([day]) => givenOn(day))
		.map(([day, week]) => ({day, timetableSet: {page: from.page, hours: week.filter(x => !isSameBell(x, hour))}}));
	const days = [...new Set([...giver.keys(), ...taker.keys()])].sort((a, b) => a - b),
		additions = days.map(day => {
			const week = weekOn(taker, day),
				old = givenOn(day),
				hours = old ? [...week.filter(x => !isSameBell(x, place)), {...old, ...place}] : week;
			return {day, timetableSet: {page: to.page, hours}};
		});
	return [...removals, ...additions];
}
