// A lasting change of a page's timetable. A TimetableSet says the whole week from its day on, so each later one would
// undo the change unless it is changed too.
import {fresh} from '../lib/api.js';

/** @typedef {{weekday: number, slot: number, room?: string, week?: number}} Hour */
/** @typedef {{day: number, timetableSet: {page: string, hours?: Hour[]}}} Timetable */

/**
 * The events of one entry. It reads the journal anew, because somebody else may have changed the page meanwhile.
 * @param {{classId: string, page: string, day: number}} where from which day on, and a class that has the page
 * @param {Hour} hour
 * @param {boolean} isThere whether the page has a lesson at this hour from then on
 * @returns {Promise<Timetable[]>}
 */
export async function changeHour({classId, page, day}, hour, isThere) {
	const {hours = [], laterHours = []} = await fresh('GetTimetable', {classId, fromDay: day, toDay: day});
	/** @type {Map<number, Hour[]>} */
	const weeks = new Map([[day, []]]);
	for (const {event} of [...hours, ...laterHours])
		if (event.timetableSet.page === page) weeks.set(Math.max(day, event.day), event.timetableSet.hours || []);
	return [...weeks].map(([from, week]) => {
		const others = week.filter(x => x.weekday !== hour.weekday || x.slot !== hour.slot);
		return {day: from, timetableSet: {page, hours: isThere ? [...others, hour] : others}};
	});
}
