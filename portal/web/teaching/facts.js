// What the journal has about one school year: pages, who teaches them, groups, and who is in which class.
import {call} from '../lib/api.js';
import {addDays, today} from '../lib/dates.js';
import {readYear, school} from '../lib/me.js';
import {completeGroups} from './divisions.js';

/**
 * @typedef {{ref: object, event: any, index: number, follows: boolean}} Fact
 * @typedef {{classId: string, name: string, grade: number, letter?: string}} Class
 * @typedef {{person: string, from: number, to: number, begun: Fact, ends: Fact[]}} Span a post, or a stay in a group
 * @typedef {{classId: string, since: number, fromClass?: string, ownSubjects: string[]}} Pupil
 *
 * @typedef {object} Group as GroupFormed has it
 * @property {string} group
 * @property {string} name
 * @property {string} division
 * @property {string} divisionName
 * @property {string[]} classIds
 * @property {boolean} [isOptional]
 * @property {boolean} [isWithoutLessons]
 *
 * @typedef {object} Page
 * @property {string} page
 * @property {string} owner a class or a group
 * @property {string} subject
 * @property {number} hours in a week
 * @property {boolean} isUsed it has lessons or a signature
 * @property {boolean} isOver it was used, and has left the timetable
 * @property {boolean} hasPlan
 * @property {Fact[]} facts its PageOpened, and all that refers to it
 *
 * @typedef {object} Year
 * @property {string} year
 * @property {number} firstDay
 * @property {number} lastDay
 * @property {number} day today, held within the year
 * @property {Class[]} classes
 * @property {Page[]} pages without those of single pupils
 * @property {Group[]} groups
 * @property {Map<string, Fact>} formed by group
 * @property {Map<string, Pupil>} pupils who are in a class on `day`, or come later
 * @property {(id: string) => Span[]} spans the teachers of a class or a pageKey(), or the pupils of a group
 */

/** The last day of what has no end. */
export const OPEN = 99991231;
/** @template T @param {T[]} list */
export const distinct = list => [...new Set(list)];
/** @template T @param {T[]} list @param {(item: T) => string | undefined} keyOf items without a key are left out */
export function groupBy(list, keyOf) {
	const map = /** @type {Map<string, T[]>} */ (new Map());
	for (const item of list) {
		const key = keyOf(item);
		if (key) (map.get(key) || map.set(key, []).get(key))?.push(item);
	}
	return map;
}
/** @param {{ref: object, event: any}} fact @returns {object} */
export const voiding = ({ref, event}) => ({day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}});
/** @param {Span} span */
export const voidingSpan = span => [...span.ends, span.begun].map(voiding);
/** A page may have the id of a class or group, as in OneRoster. @param {string} page */
export const pageKey = page => `page ${page}`;
/** @param {Fact} fact @returns {any} the message of its kind */
const said = fact => Object.values(fact.event).at(-1);

/** @param {Fact[]} facts in their recorded order @returns {Map<string, Span[]>} by class, group or pageKey() */
function readSpans(facts) {
	const spans = /** @type {(Span & {of: string})[]} */ ([]);
	for (const [person, own] of groupBy(facts, f => said(f).teacher || said(f).pupil || said(f).person))
		own.forEach((begun, i) => {
			const {teachingAssigned, classTeacherAssigned, groupJoined, day} = begun.event,
				what = teachingAssigned || classTeacherAssigned || groupJoined;
			if (!what) return;
			const idOf = (/** @type {any} */ x) => (x?.page ? pageKey(x.page) : x?.classId || x?.group),
				from = groupJoined ? day : what.fromDay || 0,
				lastOf = (/** @type {Fact} */ f) => said(f).lastDay || f.event.day,
				later = own.slice(i + 1),
				ends = later.filter(
					f => idOf(f.event.teachingEnded || f.event.classTeacherEnded || f.event.groupLeft) === idOf(what) && lastOf(f) >= from
				),
				leavings = groupJoined
					? own.filter(f => f.event.pupilLeft && (f.event.day >= from || later.includes(f)))
					: own.filter(f => f.event.staffDismissed && from < (said(f).backDay || OPEN)),
				to = Math.min(what.toDay || OPEN, ...[...ends, ...leavings].map(lastOf));
			spans.push({of: idOf(what), person, from, to, begun, ends});
		});
	return groupBy(spans, s => s.of);
}

/** @param {Fact[]} facts of one pupil @param {Year} year @returns {Pupil | undefined} */
function readPupil(facts, {classes, firstDay, day}) {
	let stays = /** @type {(Pupil & {to: number})[]} */ ([]);
	const ownSubjects = facts
		.flatMap(({event}) => (event.individualPlanSet ? {fromDay: event.day, ...event.individualPlanSet} : []))
		// A plan without a last day ends with its school year, which may be prepared in the summer.
		.filter(plan => (plan.toDay ? plan.toDay >= day : plan.fromDay >= addDays(firstDay, -92)))
		.map(plan => plan.subject);
	for (const {event} of facts) {
		const {pupilEnrolled, pupilMoved, pupilLeft} = event,
			classId = pupilEnrolled?.classId || pupilMoved?.toClass;
		if (!classId && !pupilLeft) continue;
		stays = stays.map(s => ({...s, to: Math.min(s.to, pupilLeft ? event.day : addDays(event.day, -1))}));
		if (classId)
			stays.push({classId, since: Math.max(event.day, firstDay), to: OPEN, fromClass: pupilMoved?.fromClass, ownSubjects});
	}
	return stays.findLast(s => s.to >= Math.max(day, s.since) && classes.some(c => c.classId === s.classId));
}

/** @param {Fact} opened @param {Fact[]} all facts of its page @param {Set<string>} taught @param {Set<string>} planned @returns {Page} */
function readPage(opened, all, taught, planned) {
	const {page, classId, group, subject, twoWeekHours} = said(opened),
		weeks = all
			.filter(f => f.event.timetableSet)
			.sort((a, b) => a.event.day - b.event.day)
			.map(f => /** @type {{week?: number}[]} */ (said(f).hours || []).reduce((sum, hour) => sum + (hour.week ? 0.5 : 1), 0)),
		isUsed = taught.has(page) || all.some(f => f.event.pageSignedOff);
	return {
		page,
		owner: classId || group,
		subject,
		hours: twoWeekHours / 2 || weeks.findLast(Boolean) || 0,
		isUsed,
		isOver: isUsed && weeks.at(-1) === 0,
		hasPlan: planned.has(page),
		facts: [opened, ...all.filter(f => f !== opened)]
	};
}

/** @param {any} of `school`, or what readYear() gives @returns {Promise<Year>} */
export async function readTeaching(of = school) {
	const {year: onlyYear, firstDay, lastDay} = of.year,
		{classes} = of,
		answers = /** @type {any[]} */ ([]);
	do answers.push(await call('GetRoster', {onlyYear, token: answers.at(-1)?.nextToken}));
	while (answers.at(-1).nextToken);
	const all = (/** @type {string} */ key) => answers.flatMap(answer => answer[key] || []),
		// A node of an earlier release answers with all years, and with what is gone.
		/** @type {Fact[]} */
		facts = all('facts')
			.filter(f => !f.goneBy)
			.map(f => ({...f.fact, index: +f.index, follows: !!f.follows}))
			.sort((a, b) => a.index - b.index),
		spans = readSpans(facts),
		byPage = groupBy(facts, f => said(f).page),
		[taught, planned] = ['taughtPages', 'plannedPages'].map(key => new Set(all(key))),
		formed = facts.filter(f => f.event.groupFormed?.year === onlyYear);
	/** @type {Year} */
	const year = {
		year: onlyYear,
		firstDay,
		lastDay,
		day: Math.min(Math.max(today(), firstDay), lastDay),
		classes,
		pages: facts
			.filter(f => f.event.pageOpened?.year === onlyYear && !said(f).pupil)
			.map(f => readPage(f, byPage.get(said(f).page) || [], taught, planned)),
		groups: formed.map(f => ({name: '', divisionName: '', classIds: [], ...said(f)})),
		formed: new Map(formed.map(f => [said(f).group, f])),
		pupils: new Map(),
		spans: id => spans.get(id) || []
	};
	for (const [person, own] of groupBy(facts, f => said(f).pupil)) {
		const pupil = readPupil(own, year);
		if (pupil) year.pupils.set(person, pupil);
	}
	completeGroups(year);
	return year;
}

/** The year before the chosen one, if the school has one. */
export async function readYearBefore() {
	const {years, year} = /** @type {any} */ (school),
		before = years.findLast((/** @type {Year} */ y) => y.firstDay < year.firstDay);
	return before ? {...(await readTeaching(await readYear(before.year))), day: before.lastDay} : undefined;
}

/** Who holds a page or a class at the end of the year, or else who still holds it. @param {Year} year @param {string} id */
export function teachersOf(year, id) {
	const posts = year.spans(id).filter(s => s.to >= Math.max(year.day, s.from) && s.from <= year.lastDay),
		lasting = posts.filter(s => s.to >= year.lastDay);
	return distinct((lasting.length ? lasting : posts).map(s => s.person));
}
