// Divisions of classes into groups, and the names of groups.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {byText, join} from '../lib/ui.js';
import {me, subjectOf} from '../lib/me.js';

/**
 * @typedef {import('./facts.js').Year} Year
 * @typedef {import('./facts.js').Group} Group
 * @typedef {{division: string, name: string, isOptional: boolean, classIds: string[], groups: Group[]}} Part
 */

export const hasDivisions = () => me.level >= LEVEL_OF_SECOND_YEAR;
export const NEEDS_UPGRADE = 'Это станет возможно, когда администратор закончит обновление журнала.';
/** @type {(subject: string) => {name: string, marked?: boolean}} */
export const subjectBy = subjectOf;
/** @param {string[]} a @param {string[]} b */
export const overlap = (a, b) => a.some(id => b.includes(id));
/** @param {Year} year @param {string[]} ids in any order, and maybe of classes that were removed */
export const classesAmong = (year, ids) => year.classes.filter(c => ids.includes(c.classId));
/** @param {Year} year @param {string[]} ids @returns {string} */
export const classNames = (year, ids) => join(classesAmong(year, ids).map(c => c.name));
/** @param {Year} year @param {Group} group */
export const pagesOf = (year, {group}) => year.pages.filter(p => p.owner === group);
/** @param {Year} year @param {Group} group */
export const subjectsOf = (year, group) => pagesOf(year, group).map(p => p.subject);

/**
 * A group from before level 11, or from OneRoster, names no division. It gets the classes of its pupils, and the one with which
 * its name begins. Such groups with the same subjects are one division.
 * @param {Year} year
 */
export function completeGroups(year) {
	const divisions = new Map();
	year.groups.sort(byText((/** @type {Group} */ g) => g.name));
	for (const g of year.groups) {
		if (!g.division) {
			const subjects = subjectsOf(year, g).sort(),
				key = subjects.join() || g.group,
				members = year.spans(g.group).filter(s => s.to >= year.lastDay),
				named = year.classes.filter(c => c.name === g.name.split(/[ ,-]/)[0]);
			if (!divisions.has(key)) divisions.set(key, g.group);
			g.division = divisions.get(key);
			g.divisionName = join(subjects.map(s => subjectBy(s).name)) || g.name;
			g.classIds = [...members.flatMap(s => year.pupils.get(s.person) || []), ...named].map(x => x.classId);
			g.isOptional = subjects.every(s => !subjectBy(s).marked);
		}
		g.classIds = classesAmong(year, g.classIds).map(c => c.classId);
	}
}

/** @param {Year} year @param {Group[]} groups @returns {Part[]} by their first classes */
export function partsOf(year, groups = year.groups) {
	let parts = /** @type {Part[]} */ ([]);
	for (const g of groups) {
		const joined = parts.filter(p => p.division === g.division && overlap(p.classIds, g.classIds)),
			all = [...joined.flatMap(p => p.groups), g],
			classIds = [...new Set(all.flatMap(x => x.classIds))];
		parts = parts.filter(p => !joined.includes(p));
		parts.push({division: g.division, name: g.divisionName, isOptional: all.every(x => x.isOptional), classIds, groups: all});
	}
	const place = (/** @type {Part} */ p) => year.classes.findIndex(c => p.classIds.includes(c.classId));
	return parts.sort((a, b) => place(a) - place(b));
}
/** @param {Part} part */
export const taughtGroups = part => part.groups.filter(g => !g.isWithoutLessons);

/** The name of a group within its division: «группа 1», «мальчики». @param {Group} group */
export const labelOf = ({name, divisionName}) =>
	/группа [^\s,]+$/.exec(name)?.[0] ||
	name.replace(/^(\d+[А-ЯЁ]?( и |[ ,-]+|$))+/, '').replace(`${divisionName}, `, '') ||
	divisionName;

/**
 * Pages and printouts show only the name of a group, so it has the classes and the division too.
 * @param {Year} year @param {Omit<Group, 'name'>} group @param {string} label @returns {Group}
 */
export function withName(year, group, label) {
	const classes = group.classIds.length <= 2 && classNames(year, group.classIds).replace(', ', ' и ');
	return {...group, name: join([classes, group.divisionName !== label && group.divisionName, label])};
}

/** The event that forms a group, or corrects it. @param {Year} year @param {Group} group @returns {Api.NewEvent} */
export function forming(year, group) {
	const held = year.formed.get(group.group),
		groupFormed = {...(hasDivisions() ? group : {group: group.group, name: group.name}), year: year.year};
	return held ? {day: held.event.day, replaces: held.ref, groupFormed} : {groupFormed};
}

/**
 * Records the division that completeGroups() has found, so that it stays together when it gets a group or a subject.
 * @param {Year} year @param {string} division @param {string} [except] a group that the caller records
 */
export const settling = (year, division, except) =>
	year.groups
		.filter(g => hasDivisions() && g.division === division && g.group !== except && g.classIds.length)
		.filter(g => !year.formed.get(g.group)?.event.groupFormed?.division)
		.map(g => forming(year, g));
