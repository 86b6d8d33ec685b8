// Makes new entries of a refused one. A refusal uses up an entry's id, and only a verdict makes it certain. So an entry that
// was sent gets a new id only after its verdict.
import * as api from '../lib/api.js';
import {isForSome} from '../lib/book.js';
import {me} from '../lib/me.js';
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {KINDS, filesOf, pupilsOf, slotOf} from './facts.js';
import {compare, eventsOf, filesOfBoth, refKey, replacing, targetOf} from './join.js';
import {whyOvertaken} from './overtaken.js';

/** @import {Entry} from '../lib/store.js' */
/** @typedef {import('./facts.js').Json} Json */
/** @typedef {NonNullable<ReturnType<typeof compare>>} Plan */

// These refusals mean that somebody else has written in the same place.
const CLASHES = ['RULE_STANDS_ALREADY', 'RULE_STALE'];
// The entry builds on another one that was refused, or its id was used up by sendUnlessDouble() or by another tab.
const FOLLOWS = ['RULE_LESSON_UNKNOWN', 'RULE_WORK_UNKNOWN', 'RULE_EVENT_UNKNOWN', 'RULE_ENTRY_ID_TAKEN'];
// How many times a page is read again while it does not yet show the fact that the entry has clashed with.
const READS_MAX = 3;
// Each refusal stays in the log. So an entry is not renewed for ever if page and rules disagree.
const JOINS_MAX = 20;
/** @type {WeakMap<Entry, number>} */
const reads = new WeakMap();

/**
 * A new id is derived from the old one, so two tabs that cannot communicate still record the entry only once.
 * @param {string} id
 * @param {number} part which of the entries that this one becomes
 */
export function nextId(id, part = 0) {
	const bytes = Uint8Array.from(atob(id), c => c.charCodeAt(0)),
		view = new DataView(bytes.buffer);
	view.setUint32(12, Math.imul(view.getUint32(12), 1664525) + 1013904223 + part);
	return btoa(String.fromCharCode(...bytes));
}
/**
 * An entry that takes the place of old in the queue.
 * @param {Entry} old
 * @param {Json[]} events as eventsOf() gives them
 * @param {number} part
 * @returns {Entry}
 */
function successor(old, events, part = 0) {
	const {role, pupil, page, works, plans, shown, replaced, due, href, at, n} = old,
		what = events.every(e => e.lessonHeld) ? old.what.replace(/: .*/, ': урок и его тема') : old.what,
		named = events.flatMap(e => filesOf(e.homeworkSet || e.homeworkHandedIn || e.messageSent || {})).map(file => file.sha256),
		files = (old.files || []).filter((/** @type {Json} */ file) => named.includes(file.sha256)),
		slot = slotOf(old, store.entries()),
		same = {role, pupil, page, slot, works, plans, shown, replaced, what, due, href, at, n: n + part / 1000, hasWaited: old.hasWaited || old.state === 'waiting'};
	return store.makeEntry({...same, id: nextId(old.id, part), events, files, state: 'saving', joins: (old.joins || 0) + 1, conflict: null});
}

/**
 * Sends a refused work or message as a new entry, and uploads its files again.
 * @param {Entry} old
 * @param {{events?: Json[], isSecondTry?: boolean}} [how] isSecondTry: nobody has asked for it, so it is not repeated
 */
export function sendAnew(old, {events = eventsOf(old), isSecondTry = false} = {}) {
	const entry = Object.assign(successor(old, events), {isSecondTry});
	for (const file of entry.files) file.sentAt = 0;
	return store.replace([old], [entry]);
}

/** What the question about a conflict shows. It needs no network. @type {(step: Plan['steps'][0], lesson: Plan['lesson'], page: Partial<Api.GetPageResponse>) => Json} */
function describe({event, kind, theirs}, lesson, page) {
	const {text, title} = KINDS[kind],
		teacher = page.teachers?.find(t => t.person === theirs?.author);
	return {
		kind,
		theirs,
		page: `${page.className}, ${page.subjectName}`,
		title: title(event[kind] || theirs, page, lesson),
		myText: event[kind] ? text(event[kind], page, theirs) : '',
		theirText: theirs ? text(theirs, page, event[kind]) : '',
		author: theirs?.author && theirs.author !== me.person ? teacher?.name || 'Другой учитель' : ''
	};
}
/**
 * Lets the other entries name things as the journal does. Their requests stay as they are, until each has its own verdict.
 * @param {Entry} old
 * @param {Map<string, string>} ids
 * @param {Map<string, Api.EventRef>} refs
 * @returns {Entry[]} those that have changed
 */
function renameInOthers(old, ids, refs) {
	const queue = store.entries(),
		/** @type {(key: string, value: any) => unknown} */
		rename = (key, value) => (/^(lesson|work)$/.test(key) ? ids.get(value) : value?.entryId && refs.get(refKey(value))) || value,
		changed = [];
	for (const entry of queue.filter(e => e !== old && e.page === old.page && e.state !== 'recorded')) {
		const events = JSON.parse(JSON.stringify(entry.events), rename),
			works = entry.works?.map((/** @type {string} */ id) => ids.get(id) || id),
			// A merged roll call is never in the journal in the form that its author knew.
			named = events.find((/** @type {Json} */ e) => e.attendanceTaken && e.replaces?.entryId === old.id)?.replaces,
			base = named ? old.events[named.event - 1].attendanceTaken : entry.base;
		if (JSON.stringify([events, works, base]) !== JSON.stringify([entry.events, entry.works, entry.base]))
			changed.push(Object.assign(entry, {slot: slotOf(entry, queue), events, works, base}));
	}
	return changed;
}
/** Puts into the queue what the plan makes of the entry. @type {(entry: Entry, plan: Plan, page: Partial<Api.GetPageResponse>) => Promise<unknown>} */
function carryOut(entry, {steps, lesson, ids}, page) {
	/** @type {Map<string, Api.EventRef>} */
	const refs = new Map(),
		// A substitute may not correct another teacher. Such a refusal must not also reject her other facts.
		parts = [/new/, /merged|apart/].map(outcomes => steps.filter(step => outcomes.test(step.outcome))),
		news = parts.flatMap((part, k) => (part.length ? successor(entry, part.map(step => step.event), k) : []));
	for (const [i, step] of steps.entries()) {
		const key = refKey({entryId: entry.id, event: i + 1}),
			part = parts.length + i;
		if (step.outcome === 'equal' && step.theirs?.ref) refs.set(key, step.theirs.ref);
		// A later correction knows nothing of the other side of a merged fact, so it is compared anew. A topic has no other side.
		if (step.outcome === 'apart' || (step.outcome === 'merged' && step.kind === 'lessonHeld'))
			refs.set(key, {entryId: nextId(entry.id, 1), event: parts[1].indexOf(step) + 1});
		if (step.outcome === 'new') refs.set(key, {entryId: nextId(entry.id), event: parts[0].indexOf(step) + 1});
		if (step.outcome !== 'conflict') continue;
		refs.set(key, {entryId: nextId(entry.id, part), event: 1});
		const conflict = describe(step, lesson, page),
			why = `Здесь набрано «${conflict.myText || 'убрать'}», а в журнале другое. Чтобы выбрать, нажмите на надпись вверху.`;
		news.push({...successor(entry, [step.event], part), state: 'refused', why, conflict});
	}
	const others = renameInOthers(entry, ids, refs),
		undone = steps.flatMap(step => step.undoes || []);
	return store.replace([entry, ...new Set([...others, ...undone])], [...news, ...others.filter(e => !undone.includes(e))]);
}
/** @param {Plan} plan */
const changesNothing = ({steps, ids}) => !ids.size && steps.every(step => step.outcome === 'new' && !step.undoes);
/** @param {Entry} entry @returns {Plan} */
const unchanged = entry => ({steps: eventsOf(entry).map(event => ({outcome: 'new', event, kind: ''})), lesson: {}, ids: new Map()});

/** @param {Entry} entry @returns {Promise<{page: Api.GetPageResponse, histories: Map<string, Api.Version[]>} | undefined>} nothing, if she may not read it */
async function readFor(entry) {
	const page = entry.page && (await store.readDay(entry)),
		histories = new Map(),
		events = entry.events.filter(e => e.entryVoided || ((e.attendanceTaken || e.workPlanned) && e.replaces));
	if (!page) return undefined;
	for (const named of events.flatMap(e => targetOf(e) || [])) {
		const open = store.entries().find(e => e.id === named.entryId && e.conflict),
			ref = open ? targetOf(open.events[0]) : named;
		if (ref) histories.set(refKey(ref), (await api.fresh('GetHistory', {ref}).catch(store.passRefusal))?.versions || []);
	}
	return {page, histories};
}
/** @param {Json} event */
const namesPupils = event => event.markSet || event.commentAdded || event.attendanceTaken || isForSome(event);
/** The first entry of this one's lesson that is refused. @param {Entry} entry */
function causeOf(entry) {
	const queue = store.entries(),
		placeOf = (/** @type {Entry} */ e) => `${e.page}/${e.events[0].day}/${slotOf(e, queue)}`;
	return queue.find(e => e.state === 'refused' && !e.conflict && placeOf(e) === placeOf(entry));
}
const later = () => new api.Failure({rule: undefined}, true);

/**
 * Takes the journal's verdict on an entry, and puts in its place what can still be recorded of it. If that is nothing, the
 * entry stays. It fails if the entry must wait.
 * @param {Entry} entry
 * @param {{rule: string, message: string}} refusal gets the words of the refusal that it follows from
 */
export async function rejoin(entry, refusal) {
	const {rule} = refusal,
		isAway = rule === 'RULE_PUPIL_NOT_ON_PAGE',
		// A pupil who has left meanwhile must not cause the refusal of the whole lesson that begins with his mark.
		isToSplit = isAway && entry.events.some(namesPupils) && !entry.events.every(namesPupils);
	// sendUnlessOvertaken() has used the id up, but its answer was lost, and now nothing is in the entry's way.
	const isUsedUp = entry.replaced && rule === 'RULE_ENTRY_ID_TAKEN';
	if ((rule === 'RULE_FILE_NOT_UPLOADED' || isUsedUp) && !entry.isSecondTry) {
		if (store.entries().includes(entry)) await sendAnew(entry, {isSecondTry: true});
		return;
	}
	if (!entry.page && !entry.isAgain) return;
	if (!entry.isAgain && !isToSplit && ![...CLASHES, ...FOLLOWS].includes(rule)) return;
	// The form of an entry depends on the school's feature level, which the app is still reading at its start.
	if (!me.person) throw later();
	const read = await readFor(entry),
		plan = read && compare(entry, read.page, read.histories);
	if (!store.entries().includes(entry) || entry.state === 'recorded') return;
	const overtaken = read && !entry.isAgain && whyOvertaken(entry, read.page);
	if (overtaken) {
		refusal.message = overtaken;
		return;
	}
	// An old verdict may not reflect what the page has now.
	const mayPass = plan && (!changesNothing(plan) || FOLLOWS.includes(rule)) && (entry.joins || 0) < JOINS_MAX;
	if (isToSplit) for (const step of plan?.steps || []) if (step.outcome === 'new' && namesPupils(step.event)) step.outcome = 'apart';
	if (read && plan && (mayPass || isToSplit || entry.isAgain)) await carryOut(entry, plan, read.page);
	else if (entry.isAgain) await carryOut(entry, unchanged(entry), {});
	else if (read && (reads.get(entry) || 0) < READS_MAX && CLASHES.includes(rule)) {
		reads.set(entry, (reads.get(entry) || 0) + 1);
		throw later();
	} else if (FOLLOWS.includes(rule)) refusal.message = causeOf(entry)?.why || refusal.message;
}

/**
 * The journal takes the same homework, work or comment twice. If the page has one, the entry must be joined. An overtaken
 * answer must be stopped too. But an earlier attempt may still be on its way. So this uses up the id by a request that is refused,
 * because its lesson stands already.
 * @param {Entry} entry
 * @param {Api.GetPageResponse} page GetPage of its day
 * @returns {Promise<Api.AppendResponse>} the journal's answer
 */
export async function sendUnlessDouble(entry, page) {
	const send = (/** @type {string | object} */ request) => api.send('JournalService/Append', request),
		plan = !JSON.stringify(page).includes(entry.id) && compare(entry, page);
	if (!plan || (changesNothing(plan) && !whyOvertaken(entry, page)) || !plan.lesson.lesson) return send(entry.text);
	const request = JSON.parse(entry.text),
		{lesson, day, slot} = plan.lesson;
	request.draft.events.unshift({day, lessonHeld: {lesson, page: entry.page, slot}});
	return send(request).catch(error => {
		if (error.rule !== 'RULE_ENTRY_ID_TAKEN') throw error;
		return send(entry.text);
	});
}

/** Sends refused entries again. Each first gets its old verdict once more. @param {Entry[]} entries */
export function resend(entries) {
	for (const entry of entries) Object.assign(entry, {state: 'saving', isAgain: true});
	return store.replace(entries, entries);
}

/** Updates the question if the journal's side of a conflict has changed. @param {Entry} entry @returns {Promise<boolean>} whether it still stands */
export async function recheck(entry) {
	const read = await readFor(entry).catch(() => undefined),
		plan = read && compare(entry, read.page, read.histories);
	if (!store.entries().includes(entry)) return false;
	if (!read || !plan) return true;
	const [{outcome, theirs}] = plan.steps,
		shown = entry.conflict.theirs;
	if (outcome === 'conflict' && (theirs ? isSame(theirs.ref, shown?.ref) : !shown)) return true;
	await carryOut(entry, plan, read.page);
	return false;
}
/**
 * Sends the user's side of a conflict, as a correction of the value she saw. It is refused if that value has changed since.
 * @param {Entry} entry
 * @param {string} [text] of a homework that joins both sides
 */
export async function choose(entry, text) {
	const {theirs} = entry.conflict,
		[said] = eventsOf(entry),
		// A correction keeps the day.
		/** @type {Json} */ event = {...said, day: theirs?.day || said.day};
	if (text) event.homeworkSet = {...said.homeworkSet, text, attachments: filesOfBoth(theirs, said.homeworkSet), work: said.homeworkSet.work || theirs.work};
	if (text && isForSome(said)) event.homeworkSet.pupils = [...new Set([theirs, said.homeworkSet].flatMap(pupilsOf))];
	const chosen = said.entryVoided ? {...event, entryVoided: {...said.entryVoided, ref: theirs.ref}} : replacing(event, theirs?.ref);
	if (store.entries().includes(entry)) await carryOut(entry, {...unchanged(entry), steps: [{outcome: 'new', event: chosen, kind: ''}]}, {});
}
