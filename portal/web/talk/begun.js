// What the form of a message begins with: a draft, or what a link of the diary is about.
import {hoursOn, tasksOf} from '../diary/hours.js';
import {readWeek} from '../diary/weeks.js';
import {dayText, monday} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {join} from '../lib/ui.js';
import {idOf} from '../lib/unread.js';

/**
 * What a form begins with, and what its draft keeps.
 * @typedef {object} Begun
 * @property {string} [text]
 * @property {string} [opening] the first words, which a link has given. They are not sent alone.
 * @property {string} [circle] the id of a Circle
 * @property {string} [who] ALL, a pupil, or a teacher as «person/subject». «/subject» is whoever teaches it,
 *   and «person/» is she with any subject.
 * @property {boolean} [forPupils]
 * @property {string[]} [guardians] those who are ticked, unless all are
 * @property {import('./asking.js').Typed} [question]
 * @property {boolean} [isOld] see toAll()
 * @property {string} [answered] the id of the message that it answers
 * @property {string} [child] about whom it answers an announcement
 */

export const ALL = 'all';
const QUOTED_LETTERS = 200;

/** Earlier releases had a form for each kind of message. Its title and its addressee are in the key. @param {string} key @returns {Begun | undefined} */
export function begunIn(key) {
	const value = drafts.get(key)?.value;
	if (!Array.isArray(value)) return value;
	const [text, first = '', pupil = ''] = value,
		{replyTo, staff} = JSON.parse(/\{.*/.exec(key)?.[0] || '{}');
	if (replyTo) return {text, answered: idOf(replyTo)};
	if (key.includes('семьям')) return {text, circle: first, who: ALL, isOld: true};
	return key.includes('семье') ? {text, circle: first, who: pupil} : {text, who: staff ? `${staff[0]}/class` : first};
}

/** The quote becomes a part of the message's text. @param {string} pupil @param {string} subject @param {number} day */
async function homeworkQuote(pupil, subject, day) {
	const week = await readWeek(pupil, monday(day)).catch(() => undefined),
		hours = hoursOn(week?.hours || [], day).filter(hour => hour.subject === subject),
		letters = [...join(hours.flatMap(tasksOf).map(task => task.text), '; ')],
		quote = letters.slice(0, QUOTED_LETTERS).join('') + (letters.length > QUOTED_LETTERS ? '…' : '');
	return `Задание на ${dayText(day)}${quote && `: «${quote}»`}.\n`;
}

/** A letter to one guardian of a pupil. @param {import('./circles.js').Circle[]} circles @param {string[]} path @returns {Promise<Begun>} */
export async function begunFor(circles, [, classId, pupil, guardian]) {
	for (const {id, classes, members} of circles)
		if (classes ? classes.includes(classId) : (await members().catch(() => [])).some(m => m.person === pupil && !m.id))
			return {circle: id, who: pupil, guardians: [guardian]};
	return {};
}

/** @param {import('./threads.js').Json} child @param {string[]} path see README.md @returns {Promise<Begun>} */
export async function begunAt({pupil, name}, [circle, what, id, dueDay]) {
	if (+what) return {circle, who: '/class', opening: `${name}, пропуск ${dayText(+what)}: `};
	if (what !== 'subject') return {circle, who: id && `${id}/`};
	const opening = +dueDay ? await homeworkQuote(pupil, id, +dueDay) : 'Здравствуйте! ';
	return {circle, who: `/${id}`, opening};
}
