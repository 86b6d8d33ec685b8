// A question as the screens show it: its parts joined, and with the answers that are still in this browser's queue.
import {hasPassed, questionTitle, sharedDate, TIME} from '../lib/booking.js';
import {when} from '../lib/dates.js';
import {childIds} from '../lib/family.js';
import {messageEvent} from '../lib/letter.js';
import {me} from '../lib/me.js';
import {refKey} from '../lib/spans.js';
import {about, append, dismiss, entries, isUnsent} from '../lib/store.js';
import {initials, inSentence, join, many} from '../lib/ui.js';
import {byOwnChild, isFamily, isMine, shortName} from './threads.js';

/** @typedef {import('./threads.js').Message} Message */
/**
 * `number` counts from 1, as ChoiceMade does. `label` is the text without the date that all times share.
 * @typedef {{number: number, text: string, label: string, places: number, left: number, isFull: boolean}} Choice
 */
/**
 * @typedef {object} Asked
 * @property {string} pupil
 * @property {string} name
 * @property {Api.Message} part the message that asks this pupil's family
 * @property {string} [moved] for the author: says that the pupil is no longer in that class
 * @property {Choice} [holds] the recorded answer
 * @property {Partial<Api.MadeChoice>[]} made
 * @property {boolean} mayAnswer
 * @property {{entry: import('../lib/store.js').Entry, choice?: Choice}} [unsent] this browser's last answer, if it waits or was refused
 */
/**
 * `date` is empty unless the choices are times of one day. `isForAuthor`: the reader sees it as its author, and not as a parent.
 * @typedef {{choices: Choice[], pupils: Asked[], date: string, lastDay: number, closed: boolean, isForAuthor: boolean}} Question
 */

/** The entries of this browser that answer for this pupil, the oldest first. @param {Api.Message} part @param {string} pupil */
const sentFor = (part, pupil) =>
	entries().filter(({events: [first]}) => first?.choiceMade?.pupil === pupil && refKey(first.choiceMade.ref) === refKey(part.ref));
/** @param {import('../lib/store.js').Entry} entry */
const numberIn = entry => entry.events[0].choiceMade?.choice || 0;

/** @param {Api.AskedPupil} asked @param {Api.Message} part @param {Choice[]} choices @param {number} listedAt @returns {Asked} */
function withQueue({pupil, name = '', choice, made = [], mayAnswer = false}, part, choices, listedAt) {
	const sent = sentFor(part, pupil),
		last = sent.at(-1),
		newer = sent.findLast(entry => entry.state === 'recorded' && +entry.index > listedAt),
		unsent = last && last.state !== 'recorded' ? {entry: last, choice: choices[numberIn(last) - 1]} : undefined,
		known = {pupil, name, part, mayAnswer, unsent};
	if (!newer) return {...known, holds: choices[choice - 1], made};
	const own = {choice: numberIn(newer), author: me.person, byStaff: newer.role !== 'ROLE_GUARDIAN', recordedAtMs: String(newer.at)};
	return {...known, holds: choices[own.choice - 1], made: [own]};
}

/** @param {Message} m @param {Map<string, string>} [moves] of readMoves() @returns {Question | undefined} */
export function questionOf(m, moves) {
	if (!m.question || m.withdrawnAtMs) return undefined;
	const {choices: given = [], answerByDay: lastDay, closed = false} = m.question,
		date = sharedDate(given),
		choices = given.map(({text = '', places = 0, placesLeft: left = 0}, i) => {
			const label = TIME.exec(date && text)?.[2] || text;
			return {number: i + 1, text, label, places, left, isFull: places > 0 && !left};
		}),
		pupils = m.parts.flatMap(part => (part.question?.pupils || []).map(asked => ({...withQueue(asked, part, choices, m.listedAt), moved: moves?.get(asked.pupil)}))),
		own = pupils.filter(asked => childIds().includes(asked.pupil)),
		// A teacher may ask the class of her own child. The journal then gives her all pupils, and lets her record after the last day.
		isForAuthor = isMine(m) && !(isFamily(me.role) && own.length),
		asParent = isMine(m) ? own.map(asked => ({...asked, mayAnswer: !closed})) : pupils;
	return {choices, pupils: isForAuthor ? pupils : asParent.sort(byOwnChild), date, lastDay, closed, isForAuthor};
}

/**
 * The choices are erased with their author, as the text of an announcement is.
 * @param {import('../lib/letter.js').To} to @param {string} text @param {{answerByDay: number, choices: import('./asking.js').Offered[]}} question
 */
export function questionEvent(to, text, {answerByDay, choices}) {
	const parts = choices.map(choice => ({textPart: about(me.person, choice.text), places: choice.places}));
	return {messageSent: {...messageEvent(to, text).messageSent, choices: parts, answerByDay}};
}

/** @param {{name: string}} asked */
export const givenName = ({name}) => name.split(' ')[1] || name;

/** Replaces the refused answers. @param {string} role @param {Asked} asked @param {number} choice 0 takes the answer back */
export function sendChoice(role, {part, pupil, name, holds}, choice) {
	const sent = sentFor(part, pupil),
		refused = sent.filter(entry => entry.state === 'refused'),
		waiting = sent.filter(isUnsent),
		replaced = {choices: [holds?.number || 0, ...waiting.map(numberIn)]},
		child = isFamily(role) ? givenName({name}) : shortName(name),
		what = `«${questionTitle(part)}», ${child}: ${part.question.choices?.[choice - 1]?.text || 'отмена ответа'}`;
	append({role, what, replaced, events: [{choiceMade: {ref: part.ref, pupil, choice}}]});
	refused.forEach(dismiss);
}

/** A family is offered no time that has passed. The author may still record who has come. @param {Question} question */
export const offeredIn = ({choices, date}) => choices.filter(choice => !(date && hasPassed(choice)));
/** Whether one more family can answer. @param {Question} question */
export const hasRoom = question => offeredIn(question).some(choice => !choice.isFull);
/** @param {Choice} choice */
export const placesText = ({places, left}) => places > 0 && (left ? `ещё ${many(left, 'место', 'места', 'мест')}` : 'мест нет');

/**
 * Who gave the answer in force, and what another person had said before.
 * @param {Question} question @param {Asked} asked @param {(ms: number) => string} [timeText]
 */
export function originOf({choices}, {made: [last, before]}, timeText = when) {
	if (!last) return '';
	const who = (/** @type {Partial<Api.MadeChoice>} */ {byStaff, author, authorName}) =>
			join([byStaff && 'со слов семьи', authorName ? initials(authorName) : author === me.person && me.short]),
		former = before?.choice && before.choice !== last.choice && choices[before.choice - 1];
	return join(
		[
			join([!last.choice && 'ответ отменён', who(last), timeText(Number(last.recordedAtMs))]),
			former && `Было «${inSentence(former.label)}»: ${who(before)}`
		],
		'. '
	);
}

/** What a row of the list says about a question. @param {Question} question */
export function stateOf(question) {
	const {choices, pupils, date} = question,
		answered = pupils.filter(asked => asked.holds).length,
		places = choices.reduce((sum, choice) => sum + choice.places, 0);
	if (!pupils.length) return '';
	if (question.isForAuthor) return date ? `занято ${answered} из ${places}` : `ответили ${answered} из ${pupils.length}`;
	if (pupils.some(asked => asked.unsent)) return 'ответ не записан';
	if (answered === pupils.length) return date ? 'вы записаны' : 'ответ записан';
	return hasRoom(question) && pupils.some(asked => asked.mayAnswer && !asked.holds) ? 'ждёт ответа' : '';
}
