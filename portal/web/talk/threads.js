// Sorts the journal's messages, and those that are on their way, into conversations and announcements.
import {isClassTeacherOf} from '../lib/family.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {classOf, isHeadOrDeputy, me, ROLE, school} from '../lib/me.js';
import {refKey} from '../lib/spans.js';
import {entries} from '../lib/store.js';
import {initials, inSentence, join, many} from '../lib/ui.js';
import {idOf, remindedMs} from '../lib/unread.js';

/** @typedef {Record<string, any>} Json */
/**
 * A Message of ListMessages, with more fields. `parts`: the messages of one text for several classes, or itself alone.
 * `above`: the message that it answers. `entry`: its entry in the queue, as long as the journal's answer lacks it.
 * @typedef {Json & {parts: Json[]}} Message
 */
/**
 * @typedef {object} Thread
 * @property {string} key
 * @property {'announcement' | 'person' | 'family' | 'watched'} kind `family`: what the staff writes to all guardians of one
 *   pupil. `watched`: a conversation of others, such as that of a guardian's child.
 * @property {Json} other the one other person, as a Correspondent. It is empty if there is none.
 * @property {Json[]} about the pupils whom it concerns
 * @property {Message[]} said the oldest first
 */

/** Whether the journal takes withdrawals, reminders, and pupils and class teachers as readers. */
export const knowsTalks = () => me.level >= LEVEL_OF_SIGNATURES;
export const isFamily = (role = '') => /GUARDIAN|PUPIL/.test(role);
/** @param {Json} m */
export const isMine = m => m.author === me.person;
/** @param {Thread} thread */
export const lastOf = ({said}) => said[said.length - 1];

/** The entry of this browser that has an event of this kind about the message. @param {string} kind @param {Json} m */
export function queued(kind, m) {
	const isAbout = (/** @type {Json} */ event) => event[kind] && refKey(event[kind].ref) === refKey(m.ref);
	return entries().findLast(entry => entry.state !== 'refused' && entry.events.some(isAbout));
}
/** @param {Message[]} said @returns {Json[]} */
export const unreadIn = said =>
	said.flatMap(m => m.parts).filter(m => !isMine(m) && !m.readAtMs && !m.textWithheld && !queued('messageRead', m));

/** @param {Json} entry @returns {Json[]} */
function messagesIn(entry) {
	/** @type {Json[]} */
	const events = entry.events;
	return events.flatMap(({messageSent: sent}, i) => {
		if (!sent) return [];
		const named = ['staff', 'guardians'].flatMap(field => sent[field] || []),
			others = sent.replyTo ? undefined : named.map(person => ({person, role: sent.guardians && 'ROLE_GUARDIAN'})),
			written = {author: me.person, authorRole: entry.role, recordedAtMs: entry.at, text: entry.personal[sent.textPart - 1]?.text};
		return {...sent, ...written, others, ...entry.shown, ref: {entryId: entry.id, event: i + 1}, entry};
	});
}

/** Neither the queue nor a node of an earlier release says who is on the other side. @param {Json} m @param {Json[]} all */
function completed(m, all) {
	if (m.authorRole && !m.entry) return {others: [], about: [], ...m};
	const isAnswer = (/** @type {Json} */ a, /** @type {Json} */ b) => a.replyTo && refKey(a.replyTo) === refKey(b.ref),
		{pupils = [], staffNames = []} = m,
		announcement = !!m.classId || (isMine(m) && (m.others?.length || staffNames.length || pupils.length) > 1),
		theirs = isMine(m) ? all.find(x => !isMine(x) && (isAnswer(m, x) || (staffNames.length === 1 && isAnswer(x, m)))) : m,
		others = theirs ? [authorOf(theirs)] : staffNames.map((/** @type {string} */ name) => ({name}));
	return {about: [], mayAnswer: !isMine(m), announcement, ...m, others: m.others || others};
}
/** @param {Json} m */
const authorOf = m => ({person: m.author, name: m.authorName, role: m.authorRole});

/** @param {Json} answer of ListMessages @returns {Message[]} the oldest first */
export function messagesOf({messages, index}) {
	const known = new Set(messages.map((/** @type {Json} */ m) => m.ref.entryId)),
		// A text that is being saved still stands in its form.
		coming = entries().filter(e => e.state !== 'saving' && !known.has(e.id) && !(+e.index <= +index)),
		all = [...[...messages].reverse(), ...coming.flatMap(messagesIn)],
		/** @type {Message[]} */ list = [];
	for (const one of all) {
		/** @type {Json} */
		const m = completed(one, all),
			before = list.at(-1);
		if (m.classId && before?.classId && before.ref.entryId === m.ref.entryId && before.text === m.text) before.parts.push(m);
		else list.push({...m, parts: [m], above: m.replyTo && findMessage(list, idOf(m.replyTo))});
	}
	return list;
}
/** @param {Message[]} list @param {string} id */
export const findMessage = (list, id) => list.findLast(m => m.parts.some(part => idOf(part.ref) === id));

/** @param {Message} m @returns {[Thread['kind'], string]} */
function placeOf(m) {
	const [other] = m.others,
		pupil = m.about[0]?.pupil || m.pupils?.[0];
	if (m.announcement) return ['announcement', idOf(m.ref)];
	if (m.looksOn) return ['watched', `${pupil}/${other?.person}`];
	return !other && pupil ? ['family', pupil] : ['person', other?.person || idOf(m.ref)];
}
/** @param {Message[]} list the oldest first @returns {Thread[]} the newest first */
export function threadsOf(list) {
	/** @type {Map<string, Thread>} */
	const threads = new Map();
	for (const m of list) {
		const [kind, id] = placeOf(m),
			key = `${kind}/${id}`,
			thread = threads.get(key) || {key, kind, other: {}, about: [], said: []},
			pupils = [...thread.about, ...m.parts.flatMap(part => part.about)];
		for (const field of ['person', 'name', 'role']) thread.other[field] = m.others[0]?.[field] || thread.other[field];
		thread.about = [...new Map(pupils.map(p => [p.pupil, p])).values()];
		thread.said.push(m);
		threads.set(key, thread);
	}
	// A reminder lifts a message for those who have not read it.
	const timeOf = (/** @type {Thread} */ t) => Math.max(lastOf(t).recordedAtMs, ...unreadIn(t.said).map(remindedMs));
	return [...threads.values()].reverse().sort((a, b) => timeOf(b) - timeOf(a));
}
/** The conversation in which an answer to this message will stand. @param {Thread[]} threads @param {Message} m @returns {Thread} */
export function talkWithAuthor(threads, m) {
	const key = `person/${m.author}`;
	return {key, kind: 'person', about: m.about, said: [], ...threads.find(t => t.key === key), other: authorOf(m)};
}

// ---- what a thread is called ----

/** «Алиев Мансур» */
export const shortName = (name = '') => name.split(' ', 2).join(' ');
/** «Алиев Мансур, 5В». A family needs only «Мансур», and a pupil nothing. @param {Json[]} about */
export function pupilsText(about) {
	const one = (/** @type {Json} */ {name = '', classId}) =>
		isFamily(me.role) ? name.split(' ')[1] || name : join([shortName(name), classOf(classId).name]);
	return join(about.filter(p => p.pupil !== me.person).map(one), isFamily(me.role) ? ', ' : '; ');
}
/** The journal counts pupils, and two of them may be of one family. @param {number} count */
export const ofPupils = count => many(count, 'ученика', 'учеников', 'учеников');
/** Whom an announcement is for, as it stands after «для». @param {Message} m */
export function circleOf(m) {
	const classes = m.parts.map(part => classOf(part.classId).name);
	if (m.classId) return classes.length > 1 && classes.length === school.classes.length ? 'всех классов' : join(classes) || 'класса';
	if (m.pupils) return isMine(m) ? `группы из ${ofPupils(m.pupils.length)}` : 'группы';
	return (isMine(m) && join(m.others.map((/** @type {Json} */ p) => initials(p.name || '')))) || 'нескольких человек';
}
/** @param {Json} m an announcement */
export const readersOf = m => (m.forPupils ? 'родителям и ученикам' : m.classId || m.pupils ? 'родителям' : '');

/** @param {Thread} thread @returns {{name: string, short: string, more: string}} */
export function titleOf({kind, other, about, said: [first]}) {
	const plain = (name = '', more = '') => ({name, short: name, more}),
		role = /** @type {Json} */ (ROLE)[other.role],
		pupils = pupilsText(about);
	if (kind === 'announcement' && isMine(first)) return plain(circleOf(first).replace(/^(?!\d+[А-Я])/, 'Для '), readersOf(first));
	if (kind === 'family') return plain('Родителям', pupils);
	if (!other.name) return plain('Ваше сообщение', pupils);
	if (other.role === 'ROLE_PUPIL') return {...plain(other.name, join([role, classOf(about[0]?.classId).name])), short: shortName(other.name)};
	const postsFor = (/** @type {Json} */ {pupil, subjectNames = []}) =>
			isClassTeacherOf(pupil, other.person) ? [ROLE.ROLE_CLASS_TEACHER] : subjectNames.map(inSentence),
		posts = join([...new Set(about.flatMap(postsFor))]),
		more = {
			announcement: () => [isHeadOrDeputy(other.role) && role, `для ${circleOf(first)}`, pupils],
			watched: () => [pupils, 'переписка ученика'],
			person: () => (isFamily(other.role) ? [pupils || role] : [posts || role, pupils])
		}[kind]();
	return {name: other.name, short: initials(other.name), more: join(more)};
}
