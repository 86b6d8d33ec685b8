// Of a family's handed-in works, and of its answers to a question, only the last one counts. So an entry that has waited would
// replace a newer one of another person, and nobody would know.
import {RETURNED, WAITING} from '../diary/handed_in.js';
import * as api from '../lib/api.js';
import {addDays} from '../lib/dates.js';
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';

/** @import {Entry} from '../lib/store.js' */
/**
 * What its author has agreed to replace. For a work: the one in the journal, if there was one. For an answer: the numbers of the
 * recorded choice, and of those that waited before it.
 * @typedef {{ref?: Api.EventRef, state?: string, choices?: number[]}} Replaced
 */

const MESSAGES_AT_ONCE = 100;

/** @param {Entry} entry @returns {Promise<Api.HandedInWork | undefined>} nothing also if the journal would refuse the entry anyway */
async function readWork({role, events: [{day, homeworkHandedIn}]}) {
	const sent = /** @type {Api.HomeworkHandedIn} */ (homeworkHandedIn),
		request = {actor: {role: /** @type {Api.Role} */ (role)}, pupil: sent.pupil, fromDay: day, toDay: day, withHandedIn: true},
		{body} = await api.answerOf('GetDiary', request),
		work = body.worksToHandIn?.find(one => one.work === sent.work && !one.closed);
	return work?.handedIn?.find(({state}) => state === WAITING || state === RETURNED);
}
/** @param {Entry} entry @param {Api.HandedInWork} now */
function whyWorkWaits({files, replaced}, now) {
	const waited = files.length ? 'пока эти фото ждали отправки' : 'пока отзыв ждал отправки';
	if (!isSame(now.ref, replaced?.ref)) return `${waited}, ${now.byGuardian ? 'родитель' : 'ученик'} сдал другие фото`;
	return now.state === RETURNED && replaced?.state !== RETURNED ? `${waited}, учитель вернул работу на доработку` : '';
}
/** @param {{sha256?: string}[]} files */
const hashesOf = (files = []) => JSON.stringify(files.map(file => file.sha256));

/** @param {Api.ChoiceMade} made @param {string} [token] @returns {Promise<Api.AskedPupil | undefined>} */
async function readAnswer(made, token) {
	const {body} = await api.answerOf('ListMessages', {limit: MESSAGES_AT_ONCE, token}),
		message = body.messages?.find(m => isSame(m.ref, made.ref));
	if (!message && body.nextToken) return readAnswer(made, body.nextToken);
	return message?.question?.pupils?.find(asked => asked.pupil === made.pupil);
}
/** @param {Entry} entry @param {Api.AskedPupil} now */
function whyAnswerWaits({events: [{choiceMade}], replaced}, {choice = 0, made}) {
	if (choice === (choiceMade?.choice || 0) || replaced?.choices?.includes(choice)) return '';
	const other = made?.[0].byStaff ? 'со слов семьи записали другой' : 'из семьи пришёл другой';
	return `Пока ответ ждал отправки, ${choice ? other : 'прежний отменили'}.`;
}

/**
 * An earlier attempt may have been recorded, or may still be on its way. So this uses up the id by a request that is refused: a work
 * gets a wrong day, and an answer names itself as its question. If the id is taken, the entry gets the verdict of that attempt.
 * @param {Entry} entry
 * @param {string} why
 */
function stop(entry, why) {
	/** @type {{draft: {events: Api.Event[]}}} */
	const request = JSON.parse(entry.text),
		[event] = request.draft.events;
	if (event.choiceMade) event.choiceMade.ref = {entryId: entry.id, event: 1};
	else event.day = addDays(event.day, -1);
	return api.send('JournalService/Append', request).catch((/** @type {Error & {rule?: string}} */ error) => {
		if (error.rule === 'RULE_ENTRY_ID_TAKEN') return api.send('JournalService/Append', entry.text);
		entry.isOvertaken = !!error.rule;
		throw error.rule ? Object.assign(error, {message: why, ruBare: why}) : error;
	});
}

/**
 * @param {Entry} entry a work, its taking back, or an answer to a question
 * @returns {Promise<Api.AppendResponse | undefined>} the journal's answer, or nothing if the entry was needless
 */
export async function sendUnlessOvertaken(entry) {
	const [{choiceMade}] = entry.events,
		asked = choiceMade && (await readAnswer(choiceMade).catch(store.passRefusal)),
		work = !choiceMade && (await readWork(entry).catch(store.passRefusal)),
		why = asked ? whyAnswerWaits(entry, asked) : work && work.ref.entryId !== entry.id && whyWorkWaits(entry, work);
	// Sending the same photos again could only make the work late.
	if (why && work && work.state === WAITING && hashesOf(work.files) === hashesOf(entry.files)) await store.dismiss(entry);
	if (!store.entries().includes(entry)) return undefined;
	return why ? stop(entry, why) : api.send('JournalService/Append', entry.text);
}
