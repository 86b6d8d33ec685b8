// Finds the answers of guardians to whom the school has closed the diary since. Such an answer still holds.
import {readFamily, sinceText} from '../lib/family_readers.js';
import {h, initials} from '../lib/ui.js';

/** @typedef {import('./questions.js').Asked} Asked */
/** @typedef {import('./questions.js').Question} Question */
/**
 * It lasts while the question is open on the screen. `restricted` has the restricted guardians of each pupil who was asked about.
 * @typedef {{restricted: Map<string, Api.Reader[]>, redraw: () => unknown}} Known
 */

// ListMessages does not name them, so each pupil costs a call. A question to the whole school would need hundreds.
const PUPILS_MAX = 40;

/** @param {string[]} pupils @param {Known} known */
async function askAbout(pupils, {restricted, redraw}) {
	for (const pupil of pupils) restricted.set(pupil, []);
	for (const pupil of pupils) {
		const found = (await readFamily(pupil))?.restricted;
		if (!found?.length) continue;
		restricted.set(pupil, found);
		redraw();
	}
}

/** Adds what is known, and asks for the rest. @param {Question} question @param {Known} known @returns {Question} */
export function withRestricted(question, known) {
	const answered = question.pupils.filter(({holds, made: [last]}) => holds && !last?.byStaff),
		authorOf = (/** @type {Asked} */ {pupil, made: [last]}) => known.restricted.get(pupil)?.find(guardian => guardian.person === last?.author);
	if (answered.length <= PUPILS_MAX) askAbout(answered.map(asked => asked.pupil).filter(pupil => !known.restricted.has(pupil)), known);
	return {...question, pupils: question.pupils.map(asked => ({...asked, restrictedAuthor: authorOf(asked)}))};
}

/** @param {Asked} asked */
export const restrictedMark = ({restrictedAuthor: author}) =>
	author && h('div.warn', `${initials(author.name)}: дневник закрыт${sinceText(author.closedLinks?.[0])}`);
