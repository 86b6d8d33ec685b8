// The table of bells: a row for the school, for each shift and for each set of classes, as it is today and as it will be.
import {bellSets, bellsOnWeekday, isOwnSet, shiftOn, weekdayNumber} from '../lib/bells.js';
import {clock, LAST_DAY} from '../lib/dates.js';
import {school} from '../lib/me.js';

/**
 * @import {BellSet} from '../lib/bells.js'
 * @import {Class} from '../lib/me.js'
 * @typedef {{classIds?: string[], shift?: number, name?: string}} Owner whose bells they are; without a field, the school's
 * @typedef {{owner: Owner, classes: Map<number, Class[]>}} Row classes: who goes by these bells, by the days of changes
 */

// A second shift may go on counting where the first one ends. No single shift has more lessons than this.
const SHIFT_LESSONS_MAX = 8;

/** @param {Owner} set @returns {Owner} */
const ownerOf = ({classIds = [], shift, name}) => (classIds.length ? {classIds: [...classIds].sort(), name} : {shift});

/** Whether these are the same named bells with other classes: no class is left with the earlier ones. @param {BellSet} set @param {BellSet} earlier */
const continues = (set, earlier) =>
	set.name === earlier.name &&
	school.classes.every(c => set.classIds?.includes(c.classId) || !isOwnSet(earlier, c, set.day));

// Each cell of the table asks for owners. They are cached until the school is read anew, or shown in another year.
let known = {of: school.of, owners: /** @type {Map<Api.EventRef, Owner>} */ (new Map())};
/** @param {BellSet} set @returns {Owner} */
function rowOwnerOf(set) {
	if (known.of !== school.of) known = {of: school.of, owners: new Map()};
	const owner = known.owners.get(set.ref) || findRowOwner(set);
	known.owners.set(set.ref, owner);
	return owner;
}
/** Named bells keep their row when classes come and go. @param {BellSet} set @returns {Owner} */
function findRowOwner(set) {
	const sets = set.name ? bellSets() : [],
		place = sets.findIndex(other => school.position(other) === school.position(set)),
		before = sets.slice(0, place).findLast(earlier => continues(set, earlier));
	return before ? rowOwnerOf(before) : ownerOf(set);
}
/** @param {Owner} set */
const keyOf = set => JSON.stringify(ownerOf(set));
/** A later shift does not use the morning bells. @param {BellSet | undefined} set @param {number} shift */
const fits = (set, shift) =>
	!!set && (shift < 2 || !!set.shift || !!set.classIds?.length || set.bells.length > SHIFT_LESSONS_MAX);

/** Bells that begin later count too. @param {Class} klass @param {number} day Its weekday is meant. */
export const hasBells = (klass, day) => fits(bellsOnWeekday([klass], weekdayNumber(day), LAST_DAY), shiftOn(klass, LAST_DAY));

/** @param {Api.Bell} bell */
export const bellText = bell => `${clock(bell.fromMinute || 0)}–${clock(bell.toMinute)}`;
/** The bells of an owner on a weekday. @param {Owner} owner @param {number} number @param {number} day */
export const bellsOfOwner = (owner, number, day) =>
	bellSets().findLast(set => set.day <= day && set.weekdays.includes(number) && keyOf(rowOwnerOf(set)) === keyOf(owner))?.bells || [];

/** The day itself, and the later days of the year on which bells or shifts change. @param {number} first */
export function daysOfChanges(first) {
	const days = [...bellSets(), ...school.of('classShiftSet')].map(event => event.day);
	return [first, ...new Set(days.filter(day => day > first && day <= school.year.lastDay))].sort((a, b) => a - b);
}

/** Whose bells a class has in a week. Without any, it is shown where it lacks them. @param {Class} klass @param {number[]} weekdays @param {number} day @returns {Owner[]} */
function ownersOf(klass, weekdays, day) {
	const shift = shiftOn(klass, day),
		sets = weekdays.flatMap(number => bellsOnWeekday([klass], number, day) || []).filter(set => fits(set, shift));
	return sets.length ? sets.map(rowOwnerOf) : [shift > 1 ? {shift} : {}];
}

/** The school's bells come first, then those of shifts. @param {number[]} weekdays @param {number[]} days of changes @returns {Row[]} */
export function bellRows(weekdays, days) {
	/** @type {Map<string, Row>} */
	const rows = new Map();
	for (const day of days)
		for (const klass of school.classes)
			for (const owner of ownersOf(klass, weekdays, day)) {
				const row = rows.get(keyOf(owner)) || {owner, classes: new Map()};
				row.classes.set(day, [...new Set([...(row.classes.get(day) || []), klass])]);
				rows.set(keyOf(owner), row);
			}
	const rank = (/** @type {Row} */ {owner}) => (owner.classIds ? Number.MAX_SAFE_INTEGER : owner.shift || 0);
	return rows.size ? [...rows.values()].sort((a, b) => rank(a) - rank(b)) : [{owner: {}, classes: new Map()}];
}

/** Cuts the week into runs of weekdays about which the same is said. @param {number[]} weekdays @param {(number: number) => string} say */
export function runsOf(weekdays, say) {
	/** @type {number[][]} */
	const runs = [];
	for (const [i, number] of weekdays.entries()) {
		if (!i || say(number) !== say(weekdays[i - 1])) runs.push([]);
		runs[runs.length - 1].push(number);
	}
	return runs;
}
