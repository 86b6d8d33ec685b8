// Who will read a text. The sentence of a form and the fields of its events are made together here, so that they cannot differ.
import {adultsOf, familyLetter, warningsAbout} from '../lib/family_readers.js';
import {grantsOf, me} from '../lib/me.js';
import {initials, join} from '../lib/ui.js';
import {isFamily, isHidden, isMine, knowsTalks, lastOf} from './threads.js';

/** @typedef {import('./threads.js').Json} Json */
/** @typedef {import('./threads.js').Thread} Thread */
/** @typedef {import('../lib/family_readers.js').Family} Family */
/**
 * @typedef {object} Sending
 * @property {string} role in which it is written
 * @property {import('../lib/letter.js').To[]} to each MessageSent, without its text
 * @property {boolean} [isForAll] It is an announcement, so it may ask a question.
 * @property {Json} [shown] the fields of Message by which it is drawn while it waits
 */
/** @typedef {import('../lib/letter.js').Sentence & Sending} Audience */

const WRITERS = ['ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_CLASS_TEACHER', 'ROLE_SUBJECT_TEACHER', 'ROLE_GUARDIAN', 'ROLE_PUPIL'];
/** The roles in which this person can write, the likeliest first. @param {string} [wanted] */
export const writingRoles = (wanted = '') =>
	[wanted, me.role, ...WRITERS].filter(role => WRITERS.includes(role) && /** @type {string[]} */ (me.roles).includes(role));

/** Guardians read their child's conversations too. @param {string} who @param {string} whose @param {Family} family */
function withParents(who, whose, family) {
	const names = join(adultsOf(family).map(adult => initials(adult.name)));
	if (family && !names) return 'Родители этого сейчас не увидят.';
	return `Увидят ${who} и ${whose} родители${names ? `: ${names}` : '.'}`;
}
/**
 * @param {string} role @param {Partial<Api.Correspondent> & {name: string}} other @param {{pupil: string}[]} about
 * @param {{replyTo?: Api.EventRef, family?: Family}} [more] `family` is that of the pupil who writes, or is written to.
 * @returns {Audience}
 */
export function toPerson(role, other, about, {replyTo, family} = {}) {
	const ids = [other.person || ''],
		/** @type {Record<string, import('../lib/letter.js').To>} */
		ways = {ROLE_PUPIL: {pupils: ids, forPupils: true}, ROLE_GUARDIAN: {guardians: ids}},
		child = [role, other.role].includes('ROLE_GUARDIAN') && about.length === 1 && {about: about[0].pupil},
		to = {...(replyTo ? {replyTo} : ways[other.role || ''] || {staff: ids}), ...child},
		sending = {name: other.name, role, to: [to], shown: {others: [other], about}};
	if (role === 'ROLE_PUPIL') return {...sending, note: withParents('учитель', 'ваши', family)};
	if (other.role !== 'ROLE_PUPIL') return {...sending, lead: 'Получит только'};
	return {...sending, note: withParents('ученик', 'его', family), warnings: adultsOf(family).flatMap(warningsAbout)};
}
/**
 * @param {string} role @param {{pupil: string, name: string, classId?: string}} pupil
 * @param {Family} family @param {import('../lib/family_readers.js').Ticked} ticked
 * @returns {Audience | undefined}
 */
export function toFamily(role, pupil, family, ticked) {
	const letter = familyLetter(pupil, family, ticked);
	if (!letter) return undefined;
	const {to, adults} = letter,
		others = to.forPupils ? [{person: pupil.pupil, name: pupil.name, role: 'ROLE_PUPIL'}] : to.guardians && family && adults;
	return {...letter, role, to: [to], shown: {about: [pupil], ...(others && {others})}};
}
/**
 * @param {{name: string, role: string}} circle
 * @param {import('../lib/letter.js').To[]} whom each has a class, or pupils
 * @param {{forPupils: boolean, isOld?: boolean}} how isOld: it was begun in a form that did not name the class teacher
 * @returns {Audience}
 */
export function toAll({name, role}, whom, {forPupils, isOld}) {
	// A class teacher's own announcement is no exception, because a class may have two.
	const forClassTeacher = knowsTalks() && !isOld,
		teachers = whom.length === 1 && whom[0].classId ? 'Увидит и классный руководитель.' : 'Увидят и классные руководители.';
	return {
		name: `${name} – всем родителям${forPupils ? ' и ученикам' : ''}`,
		note: join([forClassTeacher && teachers, 'Ответы придут только вам.'], ' '),
		role,
		isForAll: true,
		to: whom.map(one => ({...one, ...(forPupils && {forPupils}), ...(forClassTeacher && {forClassTeacher})}))
	};
}

/** A teacher may be a parent too. She answers in the role in which she was written to. @param {import('./threads.js').Message} m */
function roleAfter(m) {
	const own = isMine(m) ? m : m.above,
		isOfChild = grantsOf('ROLE_GUARDIAN').some(g => m.about.some(p => p.pupil === g.pupil));
	if (!isMine(m) && isFamily(m.authorRole)) return writingRoles().find(role => !isFamily(role));
	return writingRoles(own?.authorRole || (isOfChild ? 'ROLE_GUARDIAN' : ''))[0];
}
/** @param {import('./threads.js').Message} m */
export const mayAnswer = m => !isMine(m) && m.mayAnswer && !!roleAfter(m);

/** The pupil whose family reads this thread, or has to be offered in its place. @param {Thread} thread @returns {string | undefined} */
export function familyOf({kind, other, about, closed, said}) {
	const last = said.at(-1);
	if (last ? roleAfter(last) === 'ROLE_PUPIL' : me.role === 'ROLE_PUPIL') return me.person;
	if (other.role === 'ROLE_PUPIL') return other.person;
	return kind === 'family' || (closed && other.role === 'ROLE_GUARDIAN') ? about[0]?.pupil : undefined;
}
/** What the journal tells the staff about the guardian on the other side. @param {Thread} thread */
export const closedLinksIn = ({said}) => said.findLast(m => m.closedLinks)?.closedLinks || [];

/** The head's letter about a request for data may take no answer. The conversation around it goes on. @param {Thread} thread */
function lettersToFollow({said}) {
	const goesOn = said.some(m => (isMine(m) ? m.above : m)?.mayAnswer);
	return goesOn ? said.filter(m => isMine(m) || m.mayAnswer) : said;
}

/**
 * @param {Thread} thread
 * @param {Family} family see familyOf()
 * @param {import('./threads.js').Message} [answered] By default it is the other person's last message that is not hidden.
 * @returns {Audience | undefined} nothing if she cannot write in this thread
 */
export function audienceOf(thread, family, answered = lettersToFollow(thread).findLast(m => !isMine(m) && !isHidden(m))) {
	const {kind, other, about, closed} = thread,
		last = answered || lastOf({...thread, said: lettersToFollow(thread)}),
		role = roleAfter(last),
		guardians = last.others.length ? last.others.map(p => p.person) : undefined;
	if (!role || closed || (answered && !mayAnswer(answered))) return undefined;
	if (kind === 'family') return about[0] && toFamily(role, about[0], family, {guardians});
	if (kind !== 'person' || !other.person || !other.name) return undefined;
	const replyTo = answered?.ref || (isMine(last) && !(last.above && isHidden(last.above)) ? last.replyTo : undefined);
	return {warnings: warningsAbout({name: other.name, closedLinks: closedLinksIn(thread)}), ...toPerson(role, {...other, name: other.name}, about, {replyTo, family})};
}
