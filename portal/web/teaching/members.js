// Who is in which group of a division, and the events that change it.
import {addDays} from '../lib/dates.js';
import {pageKey, teachersOf, voidingSpan} from './facts.js';
import {labelOf, overlap, subjectsOf, taughtGroups} from './divisions.js';

/**
 * @typedef {import('./facts.js').Year} Year
 * @typedef {import('./facts.js').Group} Group
 * @typedef {import('./divisions.js').Part} Part
 * @typedef {import('./facts.js').Span & {group: string}} Stay
 * @typedef {import('./facts.js').Pupil & {person: string, stays: Stay[], open: Stay[], isAtHome: boolean}} Member
 */

/** The pupils of a part's classes, and others who are in its groups. @param {Year} year @param {Part} part @returns {Member[]} */
export function membersOf(year, part) {
	const all = part.groups.flatMap(({group}) => year.spans(group).map(s => ({...s, group}))).sort((a, b) => a.from - b.from),
		subjects = part.groups.flatMap(g => subjectsOf(year, g));
	return [...year.pupils].flatMap(([person, pupil]) => {
		const stays = all.filter(s => s.person === person && s.from <= s.to),
			open = stays.filter(s => !s.ends.length && s.to >= Math.max(year.day, pupil.since)),
			isAtHome = subjects.length > 0 && subjects.every(s => pupil.ownSubjects.includes(s));
		return open.length || isFor(part, pupil) ? {...pupil, person, stays, open, isAtHome} : [];
	});
}
/** A group whose classes are unknown takes anybody. @param {{classIds: string[]}} group @param {{classId: string}} pupil */
export const isFor = ({classIds}, {classId}) => !classIds.length || classIds.includes(classId);
/** Whether the pupil is in two groups at once, or in a group of other classes. @param {Part} part @param {Member} member */
export const isMisplaced = (part, member) => member.open.length > (part.isOptional || isFor(part, member) ? 1 : 0);
/** Whether each pupil needs a group. @param {Year} year @param {Part} part */
export const isForAll = (year, part) =>
	!part.isOptional && part.classIds.length > 0 && part.groups.some(g => subjectsOf(year, g).length);
/** @param {Year} year @param {Part} part */
export const missingIn = (year, part) =>
	isForAll(year, part) ? membersOf(year, part).filter(m => (!m.open.length && !m.isAtHome) || isMisplaced(part, m)) : [];

/** The events that put a pupil into one group from a day on. @param {Member} member @param {string} group '': none @param {number} asked */
export function moving({person: pupil, since, stays, open}, group, asked) {
	const day = Math.max(asked, since, ...stays.filter(s => !open.includes(s)).map(s => addDays(s.to, 1))),
		events = open
			.filter(s => s.group !== group)
			.flatMap(s => (day <= s.from ? voidingSpan(s) : {day: addDays(day, -1), groupLeft: {group: s.group, pupil}}));
	return group && !open.some(s => s.group === group) ? [...events, {day, groupJoined: {group, pupil}}] : events;
}

/** The day from which a part is divided, or Infinity. @param {Member[]} members */
export const dividedFrom = members => Math.min(...members.flatMap(m => m.stays.map(s => s.from)));

/** For each pupil, the events that give the first group another first day. @param {Member[]} members @param {Part} part @param {number} asked */
export function redating(members, part, asked) {
	const begun = dividedFrom(members);
	return members.map(({person: pupil, since, stays: [first]}) => {
		const day = Math.max(asked, since);
		if (!first || day === first.from || day > first.to || first.ends.some(f => f.follows)) return [];
		// A pupil who joined a club later keeps that day. So does one who came from another class of the same group.
		if (day < first.from ? part.isOptional && first.from > begun : asked <= first.from || asked < since) return [];
		const {group} = first;
		return [
			...voidingSpan(first),
			{day, groupJoined: {group, pupil}},
			...first.ends.map(f => ({day: f.event.day, groupLeft: {group, pupil}}))
		];
	});
}

/** Which of this year's groups continues one of last year. @param {Year} year @param {Group[]} groups @param {Year} before @param {Group} old */
function successor(year, groups, before, old) {
	const teachers = (/** @type {Year} */ y, /** @type {Group} */ g) =>
			y.pages.flatMap(p => (p.owner === g.group ? teachersOf(y, pageKey(p.page)) : [])),
		ofSubject = groups.filter(g => overlap(subjectsOf(year, g), subjectsOf(before, old))),
		isNamedAlike = (/** @type {Group} */ g) => labelOf(g) === labelOf(old);
	// A timetable numbers groups by their place in a cell. So for its groups the teacher tells more than the name.
	return [
		groups.filter(g => g.division === old.division && isNamedAlike(g)),
		ofSubject.filter(g => overlap(teachers(year, g), teachers(before, old))),
		ofSubject.filter(isNamedAlike),
		ofSubject
	].find(found => found.length === 1)?.[0];
}

/** For each pupil who never had a group in this part, the events that continue last year's. @param {Year} year @param {Part} part @param {Year} before */
export function carrying(year, part, before) {
	const members = membersOf(year, part);
	// Otherwise a second press would bring back those who were taken out of a club.
	if (!part.classIds.length || (part.isOptional && members.some(m => m.stays.length))) return [];
	return members.flatMap(m => {
		if (m.stays.length) return [];
		const offered = taughtGroups(part).filter(g => isFor(g, m)),
			next = before.groups
				.filter(g => before.spans(g.group).some(s => s.person === m.person && s.to >= before.lastDay))
				.map(old => successor(year, offered, before, old))
				.find(Boolean);
		return next ? [moving(m, next.group, 0)] : [];
	});
}
