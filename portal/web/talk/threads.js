// Sorts the journal's messages, and those that are on their way, into conversations and announcements.
import {childIds, isClassTeacherOf} from '../lib/family.js';
import {LEVEL_OF_FAMILIES, LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {classOf, isHeadOrDeputy, me, ROLE, school} from '../lib/me.js';
import {remindedMs} from '../lib/reminded.js';
import {refKey} from '../lib/spans.js';
import {entries} from '../lib/store.js';
import {initials, inSentence, join, many} from '../lib/ui.js';
import {idOf} from '../lib/unread.js';

/** @typedef {Record<string, any>} Json */
/**
 * A Message of ListMessages, with more fields. `parts`: the messages of one text for several classes, or itself alone.
 * `above`: the message that it answers. `entry`: its entry in the queue, as long as the journal's answer lacks it.
 * `listedAt`: the index of that answer.
 * @typedef {Api.Message & {listedAt: number} & {others: Api.Correspondent[], about: Api.MessagePupil[], parts: Api.Message[], above?: Message, entry?: Json}} Message
 */
/**
 * @typedef {object} Thread
 * @property {string} key
 * @property {'announcement' | 'person' | 'family' | 'watched'} kind `family`: what the staff writes to all or several guardians
 *   of one pupil. `watched`: a conversation of others, such as that of a guardian's child.
 * @property {Partial<Api.Correspondent>} other the one other person, as a Correspondent. It is empty if there is none.
 * @property {Api.MessagePupil[]} about the pupils whom it concerns
 * @property {boolean} [closed] The school has closed this conversation with a guardian.
 * @property {Message[]} said the oldest first
 */

// The journal's neverSignedIn is also set for a pupil who has no guardian.
export const UNREACHED = 'родителей в журнале нет или они ещё не входили';
export const CLOSED = 'RULE_CONVERSATION_CLOSED';
// The journal gives this text for a message that has none.
export const ONLY_FILES = 'Сообщение с файлом';

/** Whether the journal accepts withdrawals, reminders, and pupils and class teachers as readers. */
export const knowsTalks = () => me.level >= LEVEL_OF_SIGNATURES;
/** Whether a letter can name its child and have files, and an announcement can ask. */
export const knowsChildren = () => me.level >= LEVEL_OF_FAMILIES;
export const isFamily = (role = '') => /GUARDIAN|PUPIL/.test(role);
/** @param {{author?: string}} m */
export const isMine = m => m.author === me.person;
/** Whether the message's text is withheld because of a restriction. @param {Message} m */
export const isHidden = m => m.textWithheld && !m.withdrawnAtMs;
/** A guardian's children are sorted in the order of «Главная». @type {(a: {pupil: string}, b: {pupil: string}) => number} */
export const byOwnChild = (a, b) => childIds().indexOf(a.pupil) - childIds().indexOf(b.pupil);
/** @param {Thread} thread */
export const lastOf = ({said}) => said[said.length - 1];

/** The entry of this browser that has an event of this kind about the message. @param {string} kind @param {Api.Message} m */
export function queued(kind, m) {
	const isAbout = (/** @type {Json} */ event) => event[kind] && refKey(event[kind].ref) === refKey(m.ref);
	return entries().findLast(entry => entry.state !== 'refused' && entry.events.some(isAbout));
}
/** @param {Message[]} said */
export const unreadIn = said =>
	said.flatMap(m => m.parts).filter(m => !isMine(m) && !m.readAtMs && !m.textWithheld && !queued('messageRead', m));

/** @param {import('../lib/store.js').Entry} entry @returns {Json[]} */
function messagesIn(entry) {
	return entry.events.flatMap(({messageSent: sent}, i) => {
		if (!sent) return [];
		const named = [...(sent.staff || []), ...(sent.guardians || [])],
			others = sent.replyTo ? undefined : named.map(person => ({person, role: sent.guardians && 'ROLE_GUARDIAN'})),
			content = {text: entry.personal[sent.textPart - 1]?.text || ONLY_FILES, onlyFiles: !sent.textPart, files: entry.files},
			written = {author: me.person, authorRole: entry.role, recordedAtMs: entry.at, ...content};
		return {...sent, ...written, others, about: sent.about ? [{pupil: sent.about}] : [], ...entry.shown, ref: {entryId: entry.id, event: i + 1}, entry};
	});
}

/** Neither the queue nor a node of an earlier release says who is on the other side. @param {Json} m @param {Json[]} all @returns {Json} */
function completed(m, all) {
	if (m.authorRole && !m.entry) return {others: [], about: [], ...m};
	const isAnswer = (/** @type {Json} */ a, /** @type {Json} */ b) => a.replyTo && refKey(a.replyTo) === refKey(b.ref),
		{pupils = [], staffNames = []} = m,
		isAboutOne = m.entry?.events[0].messageSent?.about,
		announcement = !!m.classId || (isMine(m) && !isAboutOne && (m.others?.length || staffNames.length || pupils.length) > 1),
		theirs = isMine(m) ? all.find(x => !isMine(x) && (isAnswer(m, x) || (staffNames.length === 1 && isAnswer(x, m)))) : m,
		others = theirs ? [authorOf(theirs)] : staffNames.map((/** @type {string} */ name) => ({name}));
	return {about: [], mayAnswer: !isMine(m), announcement, ...m, others: m.others || others};
}
/** @param {Json} m */
const authorOf = m => ({person: m.author, name: m.authorName, role: m.authorRole});

/** @param {import('./reading.js').Listed} answer @returns {Message[]} the oldest first */
export function messagesOf({messages, index}) {
	const known = new Set(messages.map(m => m.ref.entryId)),
		// A text that is being saved is still shown in its form.
		coming = entries().filter(e => e.state !== 'saving' && !known.has(e.id) && !(+e.index <= +index)),
		all = [...[...messages].reverse(), ...coming.flatMap(messagesIn)],
		/** @type {Message[]} */ list = [];
	for (const one of all) {
		const m = /** @type {Message} */ (completed(one, all)),
			before = list.at(-1);
		if (m.classId && before?.classId && before.ref.entryId === m.ref.entryId && before.text === m.text) before.parts.push(m);
		else list.push({...m, listedAt: +index, parts: [m], above: m.replyTo && findMessage(list, idOf(m.replyTo))});
	}
	return list;
}
/** @param {Message[]} list @param {string} id */
export const findMessage = (list, id) => list.findLast(m => m.parts.some(part => idOf(part.ref) === id));

/** An older letter does not name its child, so it may be about several, or about none. @param {Thread} thread @param {Message} m */
const sharedChildren = (thread, m) => thread.about.filter(p => m.about.some(child => child.pupil === p.pupil));

/**
 * A conversation is with one person about one child. A letter whose child is not known joins the newest one that may be about it.
 * @param {Thread[]} threads the oldest first @param {Message} m @param {string} person on the other side
 * @returns {string} its key
 */
function talkKey(threads, m, person) {
	const closed = !!(m.entry ? m.entry.rule === CLOSED || m.above?.closed : m.closed),
		fits = (/** @type {Thread} */ t) => !knowsChildren() || !t.about.length || !m.about.length || sharedChildren(t, m).length > 0,
		talks = threads.filter(t => t.kind === 'person' && t.other.person === person && !!t.closed === closed && fits(t)),
		found = talks.find(t => m.above && t.said.includes(m.above)) || talks.at(-1);
	return found?.key || `person/${person}/${m.about.map(p => p.pupil)}${m.closed ? '/closed' : ''}`;
}
/** @param {Thread[]} threads @param {Message} m @returns {[Thread['kind'], string]} the kind and the key of its thread */
function placeOf(threads, m) {
	const [other] = m.others,
		pupil = m.about[0]?.pupil || m.pupils?.[0];
	if (m.announcement) return ['announcement', `announcement/${idOf(m.ref)}`];
	if (m.looksOn) return ['watched', `watched/${pupil}/${other?.person}`];
	if (pupil && m.others.length !== 1) return ['family', ['family', pupil, ...m.others.map(p => p.person).sort()].join('/')];
	return ['person', other?.person ? talkKey(threads, m, other.person) : `person/${idOf(m.ref)}`];
}
/** A letter that names its child says whom the conversation is about. @param {Thread} thread @param {Message} m */
function aboutAfter(thread, m) {
	const shared = thread.kind === 'person' && knowsChildren() ? sharedChildren(thread, m) : [],
		// A letter in the queue may know only the id.
		pupils = m.entry ? [...m.about, ...thread.about] : [...thread.about, ...m.parts.flatMap(part => part.about || [])],
		all = [...new Map(pupils.map(p => [p.pupil, p])).values()];
	return shared.length ? all.filter(p => shared.some(child => child.pupil === p.pupil)) : all;
}
/** @param {Message[]} list the oldest first @returns {Thread[]} the newest first */
export function threadsOf(list) {
	/** @type {Map<string, Thread>} */
	const threads = new Map();
	for (const m of list) {
		const [kind, key] = placeOf([...threads.values()], m),
			/** @type {Thread} */
			thread = threads.get(key) || {key, kind, other: {}, about: [], closed: kind === 'person' && m.closed, said: []};
		const {person, name, role} = m.others[0] || {};
		thread.other = {person: person || thread.other.person, name: name || thread.other.name, role: role || thread.other.role};
		thread.about = aboutAfter(thread, m);
		thread.said.push(m);
		// The map keeps the threads in the order of their last messages.
		threads.delete(key);
		threads.set(key, thread);
	}
	// A reminder moves a message up for those who have not read it.
	const timeOf = (/** @type {Thread} */ t) => Math.max(+lastOf(t).recordedAtMs, ...unreadIn(t.said).map(remindedMs));
	return [...threads.values()].reverse().sort((a, b) => timeOf(b) - timeOf(a));
}
/**
 * The conversation in which an answer to this message will appear.
 * @param {Thread[]} threads the newest first @param {Message} m @returns {Thread}
 */
export function talkWithAuthor(threads, m) {
	const key = talkKey([...threads].reverse(), m, m.author),
		/** @type {Thread} */
		thread = threads.find(t => t.key === key) || {key, kind: 'person', other: {}, about: [], closed: m.closed, said: []};
	return {...thread, about: aboutAfter(thread, m), other: authorOf(m)};
}
/** What an announcement is for one of the reader's children. @param {Message} m @param {string} [pupil] @returns {Message} */
export function forChild(m, pupil) {
	const part = m.parts.find(one => one.about?.some(p => p.pupil === pupil));
	if (!part) return m;
	const own = {...part, about: part.about?.filter(p => p.pupil === pupil) || []};
	return {...m, ...own, parts: [own]};
}

// ---- what a thread is called ----

/** «Алиев Мансур» */
export const shortName = (name = '') => name.split(' ', 2).join(' ');
/** «Алиев Мансур, 5В». A family needs only «Мансур», and a pupil nothing. @param {Api.MessagePupil[]} about */
export function pupilsText(about) {
	const one = (/** @type {Api.MessagePupil} */ {name = '', classId}) =>
		isFamily(me.role) ? name.split(' ')[1] || name : join([shortName(name), classOf(classId).name]);
	return join(about.filter(p => p.pupil !== me.person).map(one), isFamily(me.role) ? ', ' : '; ');
}
/** The journal counts pupils, and two of them may be of one family. @param {number} count */
export const ofPupils = count => many(count, 'ученика', 'учеников', 'учеников');
/** Only the author gets the name of the group. A family learns the subject if the author teaches the child only one. @param {Message} m */
function groupOf({about, authorRole}) {
	const subjects = [...new Set(about.flatMap(p => p.subjectNames || []))];
	return authorRole === 'ROLE_SUBJECT_TEACHER' && subjects.length === 1 ? `группы (${inSentence(subjects[0])})` : 'группы';
}
/** Whom an announcement is for, in the form that follows «для». @param {Message} m */
export function circleOf(m) {
	const classes = m.parts.map(part => classOf(part.classId).name);
	if (m.classId) return classes.length > 1 && classes.length === school.classes.length ? 'всех классов' : join(classes) || 'класса';
	if (m.groupName) return `группы «${m.groupName}»`;
	if (m.pupils) return isMine(m) ? `группы из ${ofPupils(m.pupils.length)}` : groupOf(m);
	return (isMine(m) && join(m.others.map(p => initials(p.name || '')))) || 'нескольких человек';
}
/** @param {Message} m an announcement */
export const readersOf = m => (m.forPupils ? 'родителям и ученикам' : m.classId || m.pupils ? 'родителям' : '');

/** @param {Thread} thread @returns {{name: string, short: string, more: string}} */
export function titleOf({kind, other, about, said: [first]}) {
	const plain = (name = '', more = '') => ({name, short: name, more}),
		role = ROLE[other.role || ''],
		pupils = pupilsText(about);
	if (kind === 'announcement' && isMine(first)) return plain(circleOf(first).replace(/^(?!\d+[А-Я])/, 'Для '), readersOf(first));
	if (kind === 'family') return plain(join(first.others.map(p => p.name && initials(p.name))) || 'Родителям', pupils);
	if (!other.name) return plain('Ваше сообщение', pupils);
	if (other.role === 'ROLE_PUPIL') return {...plain(other.name, join([role, classOf(about[0]?.classId).name])), short: shortName(other.name)};
	const postsFor = (/** @type {Api.MessagePupil} */ {pupil, subjectNames = []}) =>
			isClassTeacherOf(pupil, other.person) ? [ROLE.ROLE_CLASS_TEACHER] : subjectNames.map(inSentence),
		posts = join([...new Set(about.flatMap(postsFor))]),
		more = {
			announcement: () => [isHeadOrDeputy(other.role || '') && role, `для ${circleOf(first)}`, pupils],
			watched: () => [pupils, 'переписка ученика'],
			person: () => (isFamily(other.role) ? [pupils || role] : [posts || role, pupils])
		}[kind]();
	return {name: other.name, short: initials(other.name), more: join(more)};
}
