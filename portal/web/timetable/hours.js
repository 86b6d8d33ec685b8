// A lasting change of a page's timetable. A TimetableSet says the whole week from its day on, so each later one would
// undo the change unless it is changed too.
import {fresh} from '../lib/api.js';

/** @typedef {{weekday: number, slot: number, room?: string, week?: number, fromMinute?: number, toMinute?: number}} Hour */
/** @typedef {{day: number, timetableSet: {page: string, hours?: Hour[]}}} TimetableSet */

/** @type {(a: Hour, b?: Hour) => boolean} */
const isSameBell = (a, b) => a.weekday === b?.weekday && a.slot === b.slot;

/**
 * The events of one entry. It reads the journal anew, because somebody else may have changed the page meanwhile.
 * @param {{classId: string, page: string, day: number}} where from which day on, and a class that has the page
 * @param {{removed?: Hour, added?: Hour}} change
 * @returns {Promise<TimetableSet[]>}
 */
export async function changeHour({classId, page, day}, {removed, added}) {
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
	const present = /** @type {Hour[]} */ (weeks.get(day));
	if (removed && !present.some(x => isSameBell(x, removed))) throw Error('В постоянном расписании этого урока нет.');
	const isTaken = (/** @type {Hour} */ hour) => !isSameBell(hour, removed) && [...weeks.values()].flat().some(x => isSameBell(x, hour));
	if (present.some(x => x.toMinute && x.weekday === added?.weekday && x.fromMinute === added.fromMinute && !isSameBell(x, removed)))
		throw Error('Это занятие уже стоит в это время.');
	// The number of an hour with its own times only tells it from the page's other hours.
	while (added?.toMinute && isTaken(added)) added = {...added, slot: added.slot + 1};
	if (added && !isSameBell(added, removed) && present.some(x => isSameBell(x, added)))
		throw Error('Этот урок уже стоит здесь.');
	return [...weeks].flatMap(([from, week]) => {
		const others = week.filter(x => !isSameBell(x, removed) && !isSameBell(x, added)),
			old = week.find(x => isSameBell(x, removed));
		// A later timetable has this lesson elsewhere, and would get one more.
		if (removed && !old) return [];
		// A lesson of every second week stays one.
		return {day: from, timetableSet: {page, hours: added ? [...others, {...added, week: old?.week}] : others}};
	});
}
