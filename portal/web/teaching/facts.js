// What the journal has about one school year: pages, who teaches them, groups, and who is in which class.
import {call} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {grouped} from '../lib/desk.js';
import {readYear, school} from '../lib/me.js';
import {hasSpans, NO_SPANS, refKey} from '../lib/spans.js';
import {completeGroups} from './divisions.js';

/**
 * @typedef {{ref: Api.EventRef, event: Api.Event, index: number, follows: boolean}} Fact
 * @typedef {{classId: string, name: string, grade: number, letter?: string}} Class
 * @typedef {{person: string, from: number, to: number, begun: Fact, ends: Fact[]}} Span an assignment or enrolment period
 * @typedef {import('../lib/spans.js').Span} Told
 * @typedef {{classId: string, since: number, ownSubjects: string[]}} Pupil
 *
 * @typedef {Pick<Api.GroupFormed, 'group' | 'name' | 'division' | 'divisionName' | 'isOptional' | 'isWithoutLessons'> &
 *   {classIds: string[]}} Group
 *
 * @typedef {object} Page
 * @property {string} page
 * @property {string} owner a class, a group or a pupil
 * @property {string} subject
 * @property {number} hours in a week
 * @property {number} [combinedHours] of those, the ones that its teacher holds together with another page
 * @property {boolean} isTimetabled it has, or had, lessons in the timetable
 * @property {boolean} isTaught it has a lesson
 * @property {boolean} isUsed it has lessons or a signature
 * @property {boolean} isOver it was used, and has left the timetable
 * @property {boolean} hasPlan it has a plan of topics
 * @property {Fact[]} facts its PageOpened, and all that refers to it
 *
 * @typedef {object} Year
 * @property {string} year
 * @property {number} firstDay
 * @property {number} lastDay
 * @property {number} day today, held within the year
 * @property {Class[]} classes
 * @property {Page[]} pages without those of single pupils
 * @property {Page[]} formerOwnPages those of single pupils who have no individual plan in the subject in this year
 * @property {Group[]} groups
 * @property {Map<string, Fact>} formed by group
 * @property {Map<string, Pupil>} pupils who are in a class on `day`, or come later
 * @property {(id: string) => Span[]} spans the teachers of a class or a pageKey(), or the pupils of a group
 */

/** The last day of a span that has no end. */
export const OPEN = 99991231;
/** @template T @param {T[]} list */
export const distinct = list => [...new Set(list)];
/** @param {{ref: Api.EventRef, event: Api.Event}} fact @returns {Api.NewEvent} */
export const voiding = ({ref, event}) => ({day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}});
/** @param {Span} span */
export const voidingSpan = span => [...span.ends, span.begun].map(voiding);
/** A page may have the id of a class or group, as in OneRoster. @param {string} page */
export const pageKey = page => `page ${page}`;
/** @param {Fact} fact @returns {any} the message of its kind */
const said = fact => Object.values(fact.event).at(-1);

/** The journal's spans, with the facts by which a screen takes them back. @param {Told[]} told @param {Fact[]} facts */
function withFacts(told, facts) {
	const byRef = new Map(grouped(facts, f => refKey(f.ref)).map(own => [refKey(own[0].ref), own])),
		factsOf = (/** @type {Api.EventRef} */ ref) => byRef.get(refKey(ref)) || [],
		// A leaving or a dismissal cannot be voided here. A move has one fact for each group that it ends.
		endsOf = (/** @type {Told} */ {endedBy = [], group}) =>
			endedBy.flatMap(factsOf).filter(({event}) => (group ? event.groupLeft?.group === group : !event.staffDismissed)),
		idOf = (/** @type {Told} */ s) => (s.page ? pageKey(s.page) : s.classId || s.group || ''),
		spans = /** @type {Map<string, Span[]>} */ (new Map());
	for (const all of grouped(told.filter(idOf), idOf))
		spans.set(
			idOf(all[0]),
			all.map(({person, fromDay: from = 0, toDay: to = OPEN, begunBy}, i) => {
				// The journal refuses to void a beginning while a later end of the same kind is in force.
				const later = all.slice(i).filter((s, k) => !k || (s.person === person && (s.toDay || OPEN) >= from));
				return {person, from, to, begun: factsOf(begunBy)[0], ends: distinct(later.flatMap(endsOf))};
			})
		);
	return spans;
}

/** @param {Told[]} stays of one pupil @param {Year} year @returns {Pupil | undefined} */
function pupilOf(stays, {classes, firstDay, lastDay, day}) {
	const lasting = stays.filter(s => (s.toDay || OPEN) >= Math.max(day, s.fromDay || 0)),
		{classId, fromDay = 0} = lasting.findLast(s => classes.some(c => c.classId === s.classId)) || {},
		ownSubjects = lasting.flatMap(s => (s.subject && (s.fromDay || 0) <= lastDay ? s.subject : []));
	return classId ? {classId, since: Math.max(fromDay, firstDay), ownSubjects} : undefined;
}

/** @param {Fact} opened @param {Fact[]} all facts of its page @param {Set<string>} taught @param {Set<string>} planned @returns {Page} */
function readPage(opened, all, taught, planned) {
	const {page, classId, group, pupil, subject, twoWeekHours} = said(opened),
		weeks = all
			.filter(f => f.event.timetableSet)
			.sort((a, b) => a.event.day - b.event.day)
			.map(f => /** @type {{week?: number}[]} */ (said(f).hours || []).reduce((sum, hour) => sum + (hour.week ? 0.5 : 1), 0)),
		isUsed = taught.has(page) || all.some(f => f.event.pageSignedOff);
	return {
		page,
		owner: classId || group || pupil,
		subject,
		hours: twoWeekHours / 2 || weeks.findLast(Boolean) || 0,
		isTimetabled: weeks.some(Boolean),
		isTaught: taught.has(page),
		isUsed,
		isOver: isUsed && weeks.at(-1) === 0,
		hasPlan: planned.has(page),
		facts: [opened, ...all.filter(f => f !== opened)]
	};
}

/** @param {import('../lib/me.js').School} of `school`, or what readYear() gives @returns {Promise<Year>} */
export async function readTeaching(of = school) {
	const {year: onlyYear, firstDay, lastDay} = of.year,
		{classes} = of,
		answers = /** @type {Api.GetRosterResponse[]} */ ([]);
	do answers.push(await call('GetRoster', {onlyYear, token: answers.at(-1)?.nextToken}));
	while (answers.at(-1)?.nextToken);
	if (!answers.every(hasSpans)) throw Error(NO_SPANS);
	const stays = answers.flatMap(answer => answer.stays || []),
		/** @type {Fact[]} */
		facts = answers
			.flatMap(answer => answer.facts || [])
			.map(f => ({...f.fact, index: +f.index, follows: !!f.follows}))
			.sort((a, b) => a.index - b.index),
		spans = withFacts([...answers.flatMap(answer => answer.posts || []), ...stays.filter(s => s.group)], facts),
		pageOf = (/** @type {Fact} */ f) => said(f).page,
		byPage = new Map(grouped(facts, pageOf).map(own => [pageOf(own[0]), own])),
		taught = new Set(answers.flatMap(answer => answer.taughtPages || [])),
		planned = new Set(answers.flatMap(answer => answer.plannedPages || [])),
		formed = facts.filter(f => f.event.groupFormed?.year === onlyYear),
		pages = facts
			.filter(f => f.event.pageOpened?.year === onlyYear)
			.map(f => readPage(f, byPage.get(pageOf(f)) || [], taught, planned)),
		isOwn = (/** @type {Page} */ page) => !!said(page.facts[0]).pupil,
		plans = stays.filter(s => s.subject && (s.fromDay || 0) <= lastDay && (s.toDay || OPEN) >= firstDay);
	/** @type {Year} */
	const year = {
		year: onlyYear,
		firstDay,
		lastDay,
		day: Math.min(Math.max(today(), firstDay), lastDay),
		classes,
		pages: pages.filter(p => !isOwn(p)),
		formerOwnPages: pages.filter(p => isOwn(p) && !plans.some(s => s.person === p.owner && s.subject === p.subject)),
		groups: formed.map(f => ({name: '', divisionName: '', classIds: [], ...said(f)})),
		formed: new Map(formed.map(f => [said(f).group, f])),
		pupils: new Map(),
		spans: id => spans.get(id) || []
	};
	for (const own of grouped(stays, s => s.person)) {
		const pupil = pupilOf(own, year);
		if (pupil) year.pupils.set(own[0].person, pupil);
	}
	completeGroups(year);
	return year;
}

/**
 * The assignments for which this one stands in. A stand-in is appointed later, and only for days that they cover too.
 * @param {Year} year @param {Span} post @param {Span[]} all of its page or class
 */
export function replacedBy(year, post, all) {
	const {teachingAssigned, classTeacherAssigned} = post.begun?.event || {},
		isOuter = (/** @type {Span} */ s) => s.begun.index < post.begun.index && s.to >= Math.min(post.to, year.lastDay);
	return (teachingAssigned || classTeacherAssigned)?.toDay ? all.filter(s => s.from <= post.from && isOuter(s)) : [];
}

/** The year before the chosen one, if the school has one. Its stand-ins are left out, because no class goes on with them. */
export async function readYearBefore() {
	const {years, year} = school,
		last = years.findLast(y => y.firstDay < year.firstDay);
	if (!last) return undefined;
	const before = await readTeaching(await readYear(last.year)),
		spans = (/** @type {string} */ id) => before.spans(id).filter((s, i, all) => !replacedBy(before, s, all).length);
	return {...before, day: before.lastDay, spans};
}

/** Who has a page or a class at the end of the year, or else who still has it. @param {Year} year @param {string} id */
export function teachersOf(year, id) {
	const posts = year.spans(id).filter(s => s.to >= Math.max(year.day, s.from) && s.from <= year.lastDay),
		lasting = posts.filter(s => s.to >= year.lastDay);
	return distinct((lasting.length ? lasting : posts).map(s => s.person));
}
