// The lines of the teaching load: what the journal has, what is proposed or typed, and the events from one to the other.
import {addDays} from '../lib/dates.js';
import {newNumber} from '../lib/store.js';
import {distinct, pageKey, teachersOf, voiding, voidingSpan} from './facts.js';
import {forming, hasDivisions, settling} from './divisions.js';

/**
 * @typedef {import('./facts.js').Year} Year
 * @typedef {import('./facts.js').Span} Span
 * @typedef {{page?: string, classId?: string}} Of what an assignment is for
 * @typedef {object} Line
 * @property {string} subject or LEADER
 * @property {string[]} classIds
 * @property {import('./facts.js').Group} [group]
 * @property {string[]} teachers
 * @property {number} hours in a week
 * @property {import('./facts.js').Page} [page] if the journal has it
 * @property {string[]} [former] last year's teachers, also those who have left
 * @property {string} [insteadOf] the page whose timetable a new page takes. One that is in use keeps its past weeks
 * @property {boolean} [isRemoved]
 */

/** Used in place of a subject for the assignment of the class teacher. */
export const LEADER = 'leader';
/** @param {Line} line */
export const keyOf = line => `${line.group?.group || line.classIds[0]}-${line.subject}`;
/** The key of the line's teachers in `spans`, or '' for a new page. @param {Line} line */
export const postOf = line => (line.subject === LEADER ? line.classIds[0] : line.page ? pageKey(line.page.page) : '');
/** @param {Line} line */
export const isVacant = line => !line.teachers.length && !line.isRemoved && !line.page?.isOver;

/** @param {Year} year @returns {Line[]} */
export function recordedLines(year) {
	const ofOwner = (/** @type {string} */ owner, /** @type {Pick<Line, 'classIds' | 'group'>} */ whose) =>
		year.pages
			.filter(page => page.owner === owner)
			.map(page => ({
				...whose,
				page,
				subject: page.subject,
				hours: page.hours,
				teachers: teachersOf(year, pageKey(page.page))
			}));
	return [
		...year.classes.flatMap(({classId}) => [
			{subject: LEADER, classIds: [classId], hours: 0, teachers: teachersOf(year, classId)},
			...ofOwner(classId, {classIds: [classId]})
		]),
		...year.groups.flatMap(group => ofOwner(group.group, {classIds: group.classIds, group}))
	];
}

/** @param {Year} year @param {Line[]} wanted later ones win @returns {Line[]} */
export function mergeLines(year, wanted) {
	const lines = new Map(recordedLines(year).map(l => [keyOf(l), l]));
	for (const line of wanted.filter(l => l.classIds.every(id => year.classes.some(c => c.classId === id)))) {
		const page = lines.get(keyOf(line))?.page;
		lines.set(keyOf(line), {...line, page, isRemoved: line.isRemoved && !page?.isUsed});
	}
	return [...lines.values()].filter(l => l.page || !l.isRemoved);
}

/** @param {Line} line */
const hasOtherHours = line => hasDivisions() && line.hours > 0 && !!line.page && line.hours !== line.page.hours;
/** Whether the line differs from what the journal has. @param {Year} year @param {Line} line */
export const isChanged = (year, line) =>
	!postOf(line) ||
	!!line.isRemoved ||
	hasOtherHours(line) ||
	teachersOf(year, postOf(line)).sort().join() !== [...line.teachers].sort().join();

/** @param {Of} of */
const kindOf = of => (of.page ? 'teaching' : 'classTeacher');
/** @param {Of} of @param {string} teacher @param {number} fromDay @param {number} [toDay] @returns {Api.NewEvent} */
export const beginning = (of, teacher, fromDay, toDay) => ({[`${kindOf(of)}Assigned`]: {teacher, ...of, fromDay, toDay}});
/** The events that end an assignment from a day on. @param {Year} year @param {Of} of @param {Span} span @param {number} day */
export const ending = (year, of, span, day) =>
	day <= Math.max(span.from, year.firstDay)
		? voidingSpan(span)
		: [{[`${kindOf(of)}Ended`]: {teacher: span.person, ...of, lastDay: addDays(day, -1)}}];

/** @param {Year} year @param {Line} line @param {string} id of its page or class @param {number} day @returns {Api.NewEvent[]} */
function staffing(year, line, id, day) {
	const of = line.subject === LEADER ? {classId: id} : {page: id},
		held = teachersOf(year, postOf(line)),
		posts = year.spans(postOf(line)).filter(s => s.to >= Math.max(day, s.from)),
		ended = held.every(t => line.teachers.includes(t)) ? [] : posts.filter(s => !line.teachers.includes(s.person));
	return [
		...ended.flatMap(s => ending(year, of, s, day)),
		...line.teachers
			.filter(teacher => !held.includes(teacher))
			.map(teacher => {
				const going = posts.find(s => s.person === teacher && s.from <= day);
				return beginning(of, teacher, going ? addDays(going.to, 1) : day);
			})
	];
}

/** The events of one line, without those of its group. @param {Year} year @param {Line} line @param {number} day @returns {Api.NewEvent[]} */
export function lineEvents(year, line, day) {
	const {page, group, subject} = line,
		id = page?.page || postOf(line) || newNumber(),
		pageOpened = {
			page: id,
			...(group ? {group: group.group} : {classId: line.classIds[0]}),
			subject,
			year: year.year,
			twoWeekHours: (hasDivisions() && line.hours * 2) || undefined
		};
	if (page && line.isRemoved) return page.facts.map(voiding).reverse();
	const posts = staffing(year, line, id, day);
	if (page && hasOtherHours(line)) return [{day: page.facts[0].event.day, replaces: page.facts[0].ref, pageOpened}, ...posts];
	if (postOf(line)) return posts;
	const old = year.pages.find(p => p.page === line.insteadOf),
		weeks = old ? weeksOf(old, old.isUsed ? day : 0) : [];
	return [{pageOpened}, ...posts, ...weeks.map(([from, hours]) => ({day: from, timetableSet: {page: id, hours}}))];
}

/** The page's hours on a day, and its later ones, each with its first day. @param {import('./facts.js').Page} page @param {number} day */
function weeksOf(page, day) {
	const sets = page.facts.filter(f => f.event.timetableSet).sort((a, b) => a.event.day - b.event.day);
	return [...new Map(sets.map(({event}) => [Math.max(day, event.day), event.timetableSet?.hours || []]))];
}

/** A page that is in use leaves the timetable when others take its hours. @param {import('./facts.js').Page} page @param {number} day @returns {Api.NewEvent[]} */
export const leavingTimetable = (page, day) => weeksOf(page, day).map(([from]) => ({day: from, timetableSet: {page: page.page}}));

/** Whether the line's class has a teaching load already, so that a change needs a day. @param {Year} year @param {Line} line */
export const isLater = (year, line) =>
	year.day > year.firstDay && (!!line.page || year.pages.some(p => line.classIds.includes(p.owner)));

/**
 * The events of each class. A class with a page gets no proposal any more, so its events must stay in one entry.
 * @param {Year} year @param {Line[]} lines @param {number} day of later changes @returns {Api.NewEvent[][]}
 */
export function loadEvents(year, lines, day) {
	const changed = lines.filter(l => isChanged(year, l)),
		inUse = year.pages.filter(p => p.isUsed),
		formed = new Set(year.formed.keys()),
		grown = distinct(changed.flatMap(l => (l.group && !l.page ? l.group.division : []))),
		emptied = year.groups.filter(({group}) => {
			const own = lines.filter(l => l.group?.group === group);
			return own.length > 0 && own.every(l => l.isRemoved) && !year.spans(group).length;
		});
	const eventsOf = (/** @type {Line} */ line) => {
		const left = inUse.filter(p => changed.findLast(l => !l.page && l.insteadOf === p.page) === line);
		const first = line.group && !formed.has(line.group.group) ? [forming(year, line.group)] : [];
		if (line.group) formed.add(line.group.group);
		return [...first, ...lineEvents(year, line, isLater(year, line) ? day : year.firstDay), ...left.flatMap(p => leavingTimetable(p, day))];
	};
	return [
		...grown.map(division => settling({...year, groups: year.groups.filter(g => !emptied.includes(g))}, division)),
		...[...year.classes.map(c => c.classId), undefined].map(id => changed.filter(l => l.classIds[0] === id).flatMap(eventsOf)),
		emptied.flatMap(g => year.formed.get(g.group) || []).map(voiding)
	];
}
