// An answer to a handed-in work has no key, so the journal accepts it even if the work changed while the entry waited.
import {ACCEPTED, MARKED, RETURNED} from '../diary/handed_in.js';
import {isSame} from '../lib/overlay.js';

/** The work as the teacher saw it when she answered. @typedef {{work: string, pupil: string, ref: Api.EventRef, state?: string, answer?: Api.EventRef}} Seen */

/** @type {Record<string, string>} */
const ANSWERED = {
	[RETURNED]: 'вернули на доработку',
	[ACCEPTED]: 'приняли',
	[MARKED]: 'оценили'
};

/**
 * @param {import('../lib/store.js').Entry} entry
 * @param {Partial<Api.GetPageResponse>} page as store.readDay() gives it
 * @returns {string} why the entry must not be recorded unasked, or ''
 */
export function whyOvertaken(entry, {workToHandIn}) {
	const {seen} = entry;
	if (!seen || !workToHandIn) return '';
	const now = workToHandIn.handedIn?.find(one => one.pupil === seen.pupil);
	if (!now) return 'Пока ответ ждал отправки, работу забрали.';
	if (!isSame(now.ref, seen.ref)) return 'Пока ответ ждал отправки, фото заменили. Посмотрите новые.';
	const isAsSeen = now.state === seen.state && (!now.answer || isSame(now.answer.ref, seen.answer)),
		// Two marks are compared like any others, in join.js.
		areMarks = now.state === MARKED && entry.events.some(e => e.markSet);
	if (isAsSeen || areMarks || !ANSWERED[now.state]) return '';
	return `Пока ответ ждал отправки, работу ${ANSWERED[now.state]} с другого устройства. Действует то, что в журнале.`;
}
