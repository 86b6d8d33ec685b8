// Reads the weeks of a diary. Several are asked for at once, but an own device stores each as if it had been asked for alone.
// So one copy serves all screens, and later days too.
import {answerOf, call, freshOrStored, onRestore, showsNewest, whole} from '../lib/api.js';
import {addDays} from '../lib/dates.js';
import * as device from '../lib/device.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {me, school} from '../lib/me.js';
import {dropArrivedDrafts} from './handed_in.js';
import {isTask} from './hours.js';
import {orElse} from './renew.js';

/**
 * @typedef {import('./hours.js').Diary} Diary
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./hours.js').Week} Week
 */

// For this time the dots on the arrows of «Дневник» may rely on what this window has read before.
const RECENT_MS = 5 * 60000;
/** For each week that was read: when it was read, and the time of its newest fact. @type {Map<string, {index: string, readAt: number, ms: number}>} */
const recent = new Map();
onRestore(() => recent.clear());
/** @param {string} pupil @param {number} monday */
const recentKey = (pupil, monday) => [me.person, pupil, monday].join();

/** @param {string} pupil @param {number} first a Monday @param {number} last a Monday */
const requestFor = (pupil, first, last = first) => ({
	pupil,
	fromDay: first,
	toDay: addDays(last, 6),
	withHours: true,
	...(me.level >= LEVEL_OF_FAMILIES && {withHandedIn: true})
});

/** When the newest mark, comment, homework or planned work of these hours was recorded. @param {Hour[]} hours */
export const newestMs = hours =>
	Math.max(0, ...hours.flatMap(({lesson, due, tests}) => [...(lesson?.marks || []), ...(lesson?.comments || []), ...due, ...tests].map(x => +(x.recordedAtMs || 0))));

/** @type {(work: import('./hours.js').PlannedWork, hour: import('./hours.js').Planned) => boolean} */
const isAt = (work, hour) => work.page === hour.page && work.day === hour.day && work.slot === hour.slot;

/** @param {string} pupil @param {number} monday @param {Diary} diary of that week @returns {Week} */
function weekOf(pupil, monday, diary) {
	const lines = diary.lessons || [];
	// A node of an older version gives only what is recorded.
	/** @type {import('./hours.js').Planned[]} */
	const planned =
		diary.hours ||
		lines.map(({subjectName, lesson}, i) => ({day: lesson?.day || monday, page: '', subject: '', subjectName, line: i + 1, dueLine: i + 1}));
	/** @param {import('./hours.js').Planned} of */
	const cancelledSlot = ({page, day}) => planned.find(hour => hour.cancelled && hour.page === page && hour.day === day)?.slot;
	// A work is shown at its cancelled lesson, so the hour that the node has added for it is left out.
	const all = planned.filter(hour => hour.slot || hour.line || !cancelledSlot(hour)),
		works = (diary.plannedWorks || []).map(work => (all.some(hour => isAt(work, hour)) ? work : {...work, slot: cancelledSlot(work)}));
	// Any other work without a lesson gets its own hour. Below level 12 the node adds none, so old printouts keep their text.
	for (const work of works) if (!all.some(hour => isAt(work, hour))) all.push(work);
	all.sort((a, b) => a.day - b.day);
	// Below level 13 the node does not say that the lesson of a work is cancelled.
	/** @param {import('./hours.js').PlannedWork} work */
	const isLost = work => work.lessonIsOff || all.some(hour => hour.cancelled && isAt(work, hour));
	const hours = all.map(hour => {
		const own = works.filter(work => isAt(work, hour)),
			due = [...(hour.carried || []), ...(lines[(hour.dueLine || 0) - 1]?.due || [])];
		return {
			...hour,
			lessonIsOff: hour.lessonIsOff || (!hour.cancelled && own.some(isLost) && !due.some(isTask)),
			lesson: lines[(hour.line || 0) - 1]?.lesson,
			tests: own.filter(work => !isLost(work)),
			lostTests: own.filter(isLost),
			missedDay: diary.missedDays?.find(missed => missed.day === hour.day),
			pupilDay: diary.days?.find(({day}) => day === hour.day),
			due
		};
	});
	if (!diary.storedAtMs) recent.set(recentKey(pupil, monday), {index: diary.index, readAt: Date.now(), ms: newestMs(hours)});
	dropArrivedDrafts(pupil, diary.worksToHandIn);
	return {...diary, monday, hours};
}

/** @param {string} pupil @param {number} monday @param {import('./hours.js').Read} read */
export const readWeek = async (pupil, monday, read = call) => weekOf(pupil, monday, await whole('GetDiary', requestFor(pupil, monday), read));

/** @param {object} [more] headers @returns {Api.Read} */
export const readerWith = more => (method, request) => call(method, request, undefined, more);

/** Returns newestMs() of a week. Reads the week unless this window has just read it. @param {string} pupil @param {number} monday */
export async function newestMsOfWeek(pupil, monday) {
	const known = recent.get(recentKey(pupil, monday));
	if (known && showsNewest(known) && Math.abs(Date.now() - known.readAt) < RECENT_MS) return known.ms;
	return newestMs((await readWeek(pupil, monday)).hours);
}

/** One week of a longer answer. Its results, signatures and works to hand in stay those of all weeks. @param {Diary} diary @param {number} monday @returns {Diary} */
function cutWeek(diary, monday) {
	const sunday = addDays(monday, 6),
		lines = diary.lessons || [],
		[first, end] = [monday, addDays(monday, 7)].map(day => lines.filter(line => (line.lesson?.day || 0) < day).length);
	/** @param {{day: number}} dated */
	const isInWeek = ({day}) => monday <= day && day <= sunday;
	return {
		...diary,
		lessons: lines.slice(first, end),
		hours: diary.hours
			?.filter(isInWeek)
			.map(hour => ({...hour, line: hour.line && hour.line - first, dueLine: hour.dueLine && hour.dueLine - first})),
		missedDays: diary.missedDays?.filter(isInWeek),
		plannedWorks: diary.plannedWorks?.filter(isInWeek),
		days: diary.days?.filter(isInWeek),
		changes: diary.changes?.filter(isInWeek),
		nextSchoolDay: diary.hours?.find(hour => hour.day > sunday && hour.slot)?.day || diary.nextSchoolDay
	};
}

/** @param {string} pupil @param {number[]} mondays in a row @param {number} needed @param {object} [more] @returns {Promise<Week[]>} */
async function readTogether(pupil, mondays, needed, more) {
	async function askSchool() {
		const {body, asOf} = await answerOf('GetDiary', requestFor(pupil, mondays[0], mondays.at(-1)), undefined, more);
		// The weeks are too large for one answer, so each is read separately.
		if (body.nextDay) return {weeks: await Promise.all(mondays.map(monday => readWeek(pupil, monday, readerWith(more))))};
		const parts = mondays.map(monday => cutWeek(body, monday));
		await Promise.all(parts.map((part, i) => device.keepAnswer('GetDiary', requestFor(pupil, mondays[i]), part, asOf)));
		return {weeks: parts.map((part, i) => weekOf(pupil, mondays[i], part))};
	}
	async function stored() {
		const copies = await Promise.all(mondays.map(monday => device.findAnswer('GetDiary', requestFor(pupil, monday)))),
			weeks = copies.flatMap((copy, i) => (copy ? [weekOf(pupil, mondays[i], /** @type {Diary} */ (copy))] : [])),
			isEnough = mondays.includes(needed) ? copies[mondays.indexOf(needed)] : weeks.length > 0;
		return isEnough && {weeks, storedAtMs: Math.min(...weeks.map(week => week.storedAtMs || 0))};
	}
	return (await freshOrStored('GetDiary', askSchool, stored, more)).weeks;
}

/** An answer has the periods of one grade, so only weeks of one school year are read together. @param {number[]} mondays */
function inRows(mondays) {
	/** @param {number} monday */
	const yearOf = monday => school.years.findLast(year => year.firstDay <= addDays(monday, 6));
	/** @type {number[][]} */
	const rows = [];
	for (const [i, monday] of mondays.entries())
		if (i && addDays(mondays[i - 1], 7) === monday && yearOf(mondays[i - 1]) === yearOf(monday)) rows[rows.length - 1].push(monday);
		else rows.push([monday]);
	return rows;
}

/**
 * Fails if the needed week cannot be read. Other weeks may be missing, for example without a network.
 * @param {string} pupil @param {number[]} mondays in their order @param {number} needed one of them @param {object} [more] headers
 * @returns {Promise<Week[]>}
 */
export async function readWeeks(pupil, mondays, needed, more) {
	const rows = inRows(mondays).map(row => {
		const reading = readTogether(pupil, row, needed, more);
		return row.includes(needed) ? reading : reading.catch(orElse([], more));
	});
	return (await Promise.all(rows)).flat();
}
