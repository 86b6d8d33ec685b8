// The events that take back substitutions and other changes of lessons, when these have lost their cause.
import {addDays, LAST_DAY, moment, now, spanText} from '../lib/dates.js';
import {many} from '../lib/ui.js';

/**
 * @typedef {{fromDay: number, toDay: number}} Days
 * @typedef {{events: Api.NewEvent[], days: Days[]}} Taken one change: its events, and the days that it loses
 */

// A change takes at most four events, and an entry has at most 1,000.
export const CHANGES_MAX = 240;
const CORRECTED = 'CORRECTION_REASON_OTHER';

/** @type {(a?: Api.EventRef, b?: Api.EventRef) => boolean} */
const isSame = (a, b) => !!a && a.entryId === b?.entryId && a.event === b.event;
/** @param {Days} days */
const hasDays = days => days.fromDay <= days.toDay;
/** @type {(a: Days, b: Days) => Days} */
const common = (a, b) => ({fromDay: Math.max(a.fromDay, b.fromDay), toDay: Math.min(a.toDay, b.toDay)});
/** The days that remain after removing the lost ones, in at most two ranges. @type {(days: Days, lost: Days) => Days[]} */
export const without = (days, lost) =>
	[
		{fromDay: days.fromDay, toDay: Math.min(days.toDay, addDays(lost.fromDay, -1))},
		{fromDay: Math.max(days.fromDay, addDays(lost.toDay, 1)), toDay: days.toDay}
	].filter(hasDays);

/** @param {Pick<Api.Fact, 'ref' | 'event'>} change @returns {Api.NewEvent} */
export const voidOf = ({ref, event}) => ({day: event.day, entryVoided: {ref, reason: CORRECTED}});

/** The substitute may have held such a lesson, and must be able to record it. @param {Api.PlannedLesson} l */
const hasBegun = l => +l.lesson > 0 || (l.toMinute > 0 && moment(l.day, l.fromMinute || 0) <= now());

/** Joined groups get their room in the entry of the substitution. @param {Api.Fact} room @param {Api.Fact} substitution */
function isRoomOf({ref, event}, substitution) {
	const [room, set] = [event.lessonRoomSet, substitution.event.substitutionSet];
	return !!room && ref.entryId === substitution.ref.entryId && room.page === set?.page && room.slot === set.slot && event.day === set.fromDay;
}

/**
 * Takes these days away from each substitution. One that has no other days is voided. It keeps a day on which it has a lesson
 * that has begun.
 * @param {Api.Fact[]} changes SubstitutionSet and LessonRoomSet
 * @param {Days[]} spans at most two, in their order
 * @param {Api.PlannedLesson[]} lessons of the teacher, from the first of those days on
 * @returns {Taken[]} one for each substitution that loses a day
 */
export function takeDaysBack(changes, spans, lessons) {
	return changes.flatMap(change => {
		const {ref, event} = change,
			set = event.substitutionSet;
		if (!set) return [];
		const all = {fromDay: set.fromDay, toDay: set.toDay || LAST_DAY},
			held = lessons.findLast(l => hasBegun(l) && l.changes?.some(x => isSame(x, ref))),
			free = {...all, fromDay: held ? addDays(held.day, 1) : all.fromDay},
			days = spans.map(span => common(span, free)).filter(hasDays),
			[first, ...others] = days
				.reduce((left, lost) => left.flatMap(part => without(part, lost)), [all])
				.map(({fromDay, toDay}) => ({...set, fromDay, toDay: toDay === LAST_DAY ? 0 : toDay}));
		if (!days.length) return [];
		/** @type {Api.NewEvent[]} */
		const events = first
			? [
					{day: event.day, replaces: ref, correctionReason: CORRECTED, substitutionSet: first},
					...others.map(part => ({day: part.fromDay, substitutionSet: part}))
				]
			: [change, ...changes.filter(room => isRoomOf(room, change)).slice(-1)].map(voidOf);
		return [{events, days}];
	});
}

/** @param {Taken[]} taken */
export const substitutionsText = taken => many(taken.length, 'замена', 'замены', 'замен');
/** From the first day that is lost to the last. @param {Taken[]} taken */
export function lostDaysText(taken) {
	const days = taken.flatMap(one => one.days);
	return spanText(Math.min(...days.map(d => d.fromDay)), Math.max(...days.map(d => d.toDay)));
}
/** As many changes as one entry takes. The list of conflicts offers the others next. @param {Pick<Taken, 'events'>[]} taken */
export const eventsOf = taken => taken.slice(0, CHANGES_MAX).flatMap(one => one.events);
