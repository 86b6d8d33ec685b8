// Who will read a text. The sentence of a form and the fields of its events are made together here, so that they cannot differ.
import {grantsOf, me} from '../lib/me.js';
import {join} from '../lib/ui.js';
import {isFamily, isMine, knowsTalks, lastOf} from './threads.js';

/** @typedef {import('./threads.js').Json} Json */
/**
 * @typedef {object} Audience
 * @property {string} name stands after «Кому:»
 * @property {string} note who else reads it, or who does not
 * @property {string} role in which it is written
 * @property {Json[]} to each MessageSent, without its text
 * @property {Json} [shown] the fields of Message by which it is drawn while it waits
 */

const WRITERS = ['ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_CLASS_TEACHER', 'ROLE_SUBJECT_TEACHER', 'ROLE_GUARDIAN', 'ROLE_PUPIL'];
/** The roles in which this person can write, the likeliest first. @param {string} [wanted] */
export const writingRoles = (wanted = '') =>
	[wanted, me.role, ...WRITERS].filter(role => WRITERS.includes(role) && /** @type {string[]} */ (me.roles).includes(role));

/** @param {string} role @param {Json} other @param {Json[]} about @param {Json} [replyTo] @returns {Audience} */
export function toPerson(role, other, about, replyTo) {
	const ids = [other.person],
		/** @type {Record<string, [Json, string]>} */
		ways = {
			ROLE_PUPIL: [{pupils: ids, forPupils: true}, 'Увидят ученик и его родители.'],
			ROLE_GUARDIAN: [{guardians: ids}, 'Другие родители этого не увидят.']
		},
		ofStaff = role === 'ROLE_PUPIL' ? 'Увидят учитель и ваши родители.' : 'Другие учителя и родители этого не увидят.',
		[named, note] = ways[other.role] || [{staff: ids}, ofStaff];
	return {name: other.name, note, role, to: [replyTo ? {replyTo} : named], shown: {others: [other], about}};
}
/** @param {string} role @param {Json} pupil a MessagePupil @returns {Audience} */
export const toFamily = (role, pupil) => ({
	name: `${pupil.name} – родителям`,
	note: 'Сам ученик и другие семьи этого не увидят.',
	role,
	to: [{pupils: [pupil.pupil]}],
	shown: {about: [pupil]}
});
/**
 * @param {{name: string, role: string}} circle
 * @param {Json[]} whom each has a class, or pupils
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
		to: whom.map(one => ({...one, ...(forPupils && {forPupils}), ...(forClassTeacher && {forClassTeacher})}))
	};
}

/** A teacher may be a parent too. She answers on the side on which she was written to. @param {import('./threads.js').Message} m */
function roleAfter(m) {
	const own = isMine(m) ? m : m.above,
		isOfChild = grantsOf('ROLE_GUARDIAN').some((/** @type {Json} */ g) => m.about.some((/** @type {Json} */ p) => p.pupil === g.pupil));
	if (!isMine(m) && isFamily(m.authorRole)) return writingRoles().find(role => !isFamily(role));
	return writingRoles(own?.authorRole || (isOfChild ? 'ROLE_GUARDIAN' : ''))[0];
}
/** @param {import('./threads.js').Message} m */
export const mayAnswer = m => !isMine(m) && m.mayAnswer && !!roleAfter(m);

/**
 * @param {import('./threads.js').Thread} thread
 * @param {import('./threads.js').Message} [answered] By default it is the other person's last message.
 * @returns {Audience | undefined} nothing if she cannot write in this thread
 */
export function audienceOf(thread, answered = thread.said.findLast(m => !isMine(m))) {
	const {kind, other, about} = thread,
		last = answered || lastOf(thread),
		role = roleAfter(last);
	if (!role || (answered && !mayAnswer(answered))) return undefined;
	if (kind === 'family') return about[0] && toFamily(role, about[0]);
	return kind === 'person' && other.person && other.name ? toPerson(role, other, about, answered?.ref || last.replyTo) : undefined;
}
