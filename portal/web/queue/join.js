// Compares an entry with what the journal has now, event by event. It changes nothing.
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {KINDS, factOf, filesOf, isEqual, kindOf, lessonIdOf, slotOf, wordsOf} from './facts.js';

/** @import {Entry} from '../lib/store.js' */
/** @typedef {import('./facts.js').Json} Json */
/**
 * What becomes of an event.
 * new: it is sent. equal: the journal says it already. merged: it is sent as a correction that keeps both sides.
 * conflict: she must choose. moot: it says nothing that the journal lacks. apart: it is sent, but may be refused.
 * @typedef {{outcome: 'new' | 'equal' | 'merged' | 'conflict' | 'moot' | 'apart', event: Json, kind: string, theirs?: Json, undoes?: Entry}} Step
 */
/**
 * @typedef {object} Scene
 * @property {Entry} entry
 * @property {Partial<Api.GetPageResponse>} page of GetPage
 * @property {Partial<Api.PageLesson>} lesson there, or an empty object
 * @property {Entry[]} queue
 * @property {Map<string, Api.Version[]>} histories the versions of events that the entry names, by refKey()
 */

/** @param {Api.EventRef} ref */
export const refKey = ref => `${ref.entryId}/${ref.event || 0}`;
/** The event that this one corrects or takes away. @param {Json} event @returns {Api.EventRef | undefined} */
export const targetOf = event => event.replaces || event.entryVoided?.ref;
/** The events with their personal texts in them, as makeEntry() takes them. @param {Entry} entry @returns {Json[]} */
export const eventsOf = ({events, personal}) =>
	JSON.parse(JSON.stringify(events), (key, value) => {
		const part = key.endsWith('Part') && personal[value - 1];
		return part ? store.about(part.subject, part.text, part.basis) || store.nothingAbout(part.subject) : value;
	});
/** The journal requires a reason with a correction, and refuses a reason without one. @type {(event: Json, ref?: Api.EventRef) => Json} */
export const replacing = (event, ref) =>
	ref
		? {...event, replaces: ref, correctionReason: event.correctionReason || 'CORRECTION_REASON_SLIP'}
		: {...event, replaces: undefined, correctionReason: undefined, correctionReasonPart: undefined};
/** @type {(a: Json, b: Json) => Api.Attachment[]} */
export const filesOfBoth = (a, b) => [...filesOf(a), ...filesOf(b).filter(file => !filesOf(a).some(x => x.sha256 === file.sha256))];

/** A roll call is one fact, but two corrections of it may be about different pupils. @type {(mine: Json, theirs: Json, base: Json) => Json | undefined} */
function mergeRolls(mine, theirs, base) {
	const [my, their, old] = [mine, theirs, base].map(roll => new Map((roll.exceptions || []).map((/** @type {Json} */ a) => [a.pupil, a])));
	for (const pupil of new Set([...my.keys(), ...old.keys()])) {
		const [a, b, was] = [my, their, old].map(roll => roll.get(pupil)?.code);
		if (a === was) continue;
		if (b !== was && b !== a) return undefined;
		if (a) their.set(pupil, my.get(pupil));
		else their.delete(pupil);
	}
	return {...mine, exceptions: [...their.values()]};
}
/** Merges both facts into one, if they do not contradict each other. @type {(scene: Scene, event: Json, theirs: Json) => Json | undefined} */
function merge({entry, page, histories}, event, theirs) {
	const {lessonHeld: held, homeworkSet: set, attendanceTaken: roll, replaces} = event;
	if (held) {
		// The first mark of a lesson also records the topic that the plan offers.
		const isOffered =
			page.plan?.some(t => t.number === held.planNumber && t.topic === held.topic) &&
			entry.events.some(e => e.markSet || e.workSet || e.commentAdded);
		if (!theirs.topic) return held;
		return !replaces && (!held.topic || isOffered) ? {...held, topic: theirs.topic} : undefined;
	}
	if (set && !replaces && set.dueDay === theirs.dueDay && (!wordsOf(set) || !wordsOf(theirs) || set.text === theirs.text))
		return {...set, text: wordsOf(set) || theirs.text, attachments: filesOfBoth(theirs, set), work: set.work || theirs.work};
	if (!roll || !replaces) return undefined;
	const base = histories.get(refKey(replaces))?.find(v => isSame(v.fact.ref, replaces))?.fact.event.attendanceTaken || entry.base;
	return base && mergeRolls(roll, theirs, base);
}

/** @type {(scene: Scene, ref: Api.EventRef) => {kind: string, theirs: Json} | undefined} */
function standingAt({lesson, page}, ref) {
	for (const [kind, {standing}] of Object.entries(KINDS))
		for (const each of [lesson, ...(page.lessons || [])]) {
			const theirs = standing(each, page)?.find(fact => isSame(fact.ref, ref));
			if (theirs) return {kind, theirs};
		}
	return undefined;
}
/** Voiding a work voids its marks, so it stays while it has one that the entry does not name. @type {(scene: Scene, work: Json) => boolean | undefined} */
const hasOtherMarks = ({entry, lesson}, {work}) =>
	lesson.marks?.some(m => m.work === work && !entry.events.some(e => isSame(targetOf(e), m.ref)));
/** @type {(scene: Scene, event: Json) => Step | undefined} */
function judgeVoid(scene, event) {
	const {ref} = event.entryVoided,
		last = scene.histories.get(refKey(ref))?.at(-1)?.fact,
		named = standingAt(scene, ref);
	if (named) return {outcome: named.kind === 'workSet' && hasOtherMarks(scene, named.theirs) ? 'moot' : 'new', event, kind: ''};
	if (last?.event.entryVoided) return {outcome: 'moot', event, kind: ''};
	const found = last && standingAt(scene, last.ref);
	return found && {outcome: 'conflict', event, ...found};
}
/** A column takes the photos of one homework. So the entry's homework cannot share it with one that stays. @type {(scene: Scene, work: string) => boolean} */
function isColumnTaken({entry, lesson}, work) {
	const holder = lesson.homework?.find(x => x.work === work);
	return !!holder && entry.events.some(e => e.homeworkSet?.work && !KINDS.homeworkSet.isRival(e.homeworkSet, holder, entry, e));
}
/** @type {(scene: Scene, event: Json, kind: string) => Step} */
function judgeFact(scene, event, kind) {
	const {entry, lesson, page} = scene,
		mine = event[kind],
		standing = KINDS[kind].standing(lesson, page) || [],
		latest = event.replaces && scene.histories.get(refKey(event.replaces))?.at(-1)?.fact.ref,
		rivals = standing.filter(fact => KINDS[kind].isRival(mine, fact, entry, event, latest) && !(event.workSet && isColumnTaken(scene, fact.work))),
		same = rivals.find(fact => isEqual(kind, mine, fact, page)),
		theirs = same || rivals.find(fact => fact.dueDay === mine.dueDay) || rivals[0];
	if (standing.some(fact => isSame(fact.ref, event.replaces))) return {outcome: 'new', event, kind};
	if (same) return {outcome: 'equal', event, kind, theirs};
	// If the event is a correction, somebody has voided the fact that it corrects.
	if (!theirs) return {outcome: event.replaces ? 'conflict' : 'new', event, kind};
	// The teacher has not seen that the other device asked for photos, so her homework does not withdraw that request.
	if (event.homeworkSet && theirs.work && !entry.works?.includes(theirs.work)) mine.work ||= theirs.work;
	const both = isEqual(kind, mine, theirs, page) ? mine : merge(scene, event, theirs);
	if (!both) return {outcome: 'conflict', event, kind, theirs};
	if (isEqual(kind, both, theirs, page)) return {outcome: 'moot', event, kind, theirs};
	return {outcome: 'merged', event: replacing({...event, [kind]: both}, theirs.ref), kind, theirs};
}
/** @type {(scene: Scene, event: Json) => Step | undefined} */
function judge(scene, event) {
	const target = targetOf(event),
		before = target && scene.queue.find(e => e.id === target.entryId && e.state === 'refused'),
		kind = kindOf(event);
	if (!before) return kind ? judgeFact(scene, event, kind) : event.entryVoided && judgeVoid(scene, event);
	if (!before.conflict) return undefined;
	// The teacher has changed her own side of an open conflict, so the question shows only her last value.
	const ref = targetOf(before.events[0]),
		/** @type {Step | undefined} */
		step = kind
			? judgeFact(scene, replacing(event, ref), kind)
			: ref
				? judgeVoid(scene, {...event, entryVoided: {...event.entryVoided, ref}})
				: {outcome: 'moot', event, kind};
	return step && {...step, undoes: before};
}

/** The lesson of the page's day in which this entry writes. @type {(entry: Entry, page: Scene['page'], queue: Entry[]) => Api.PageLesson | undefined} */
function findLesson(entry, page, queue) {
	const lessons = page.lessons || [],
		[id, slot] = [lessonIdOf(entry, queue), slotOf(entry, queue)],
		isNamed = (/** @type {Api.PageWork} */ w) => entry.events.some(e => factOf(e)?.work === w.work);
	return lessons.find(l => l.lesson === id || l.works?.some(isNamed)) || lessons.find(l => l.slot === slot);
}
/**
 * @param {Entry} entry
 * @param {Partial<Api.GetPageResponse>} page GetPage of its day
 * @param {Scene['histories']} histories
 * @returns {{steps: Step[], lesson: Scene['lesson'], ids: Map<string, string>} | undefined} ids: what the journal calls the entry's lesson
 *   and works. Nothing, if the entry builds on something that is not recorded.
 */
export function compare(entry, page, histories = new Map()) {
	const queue = store.entries(),
		/** @type {Scene['lesson']} */
		lesson = findLesson(entry, page, queue) || {},
		scene = {entry, page, lesson, queue, histories},
		/** @type {Map<string, string>} */ ids = new Map(),
		known = new Set([lesson.lesson, ...(lesson.works || []).map(w => w.work)]),
		steps = [];
	for (const event of eventsOf(entry)) {
		const fact = factOf(event) || {};
		if (fact.lesson && lesson.lesson && fact.lesson !== lesson.lesson) ids.set(fact.lesson, lesson.lesson);
		for (const key of ['lesson', 'work']) if (ids.has(fact[key])) fact[key] = ids.get(fact[key]);
		if (event.lessonHeld && !event.replaces) known.add(fact.lesson);
		if (event.workSet) known.add(fact.work);
		// The other device has unticked «Сдать фото», and the column is gone.
		if (event.homeworkSet && !known.has(fact.work)) delete fact.work;
		const step = [fact.lesson, fact.work].every(id => !id || known.has(id)) && judge(scene, event);
		if (!step) return undefined;
		if (event.workSet && step.theirs && step.theirs.work !== fact.work) {
			ids.set(fact.work, step.theirs.work);
			fact.work = step.theirs.work;
		}
		steps.push(step);
	}
	return {steps, lesson, ids};
}
