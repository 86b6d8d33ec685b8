// Asks the head to send the founder a page with a QR code, once for each signed period. The register of documents remembers her
// answer, so it applies on every device and portal.
import {readPages} from '../journals/pages.js';
import {fresh} from '../lib/api.js';
import {isEnd, me, school} from '../lib/me.js';
import {newHexId} from '../lib/store.js';
import {h} from '../lib/ui.js';

/** @typedef {import('../lib/me.js').Period} Period */

const FAILED_PRECONDITION = 9;

/**
 * A page covers all that was signed before it. A period's own page also counts after the period was signed anew.
 * @param {Period} period @param {Api.PeriodLock[]} locks @param {Api.FounderPage[]} made
 */
function lacksPage({period, firstDay, lastDay}, locks, made) {
	const signedAt = locks.filter(lock => lock.period === period).map(lock => +lock.recordedAtMs);
	/** @param {Api.FounderPage} page */
	const covers = page => (page.fromDay === firstDay && page.toDay === lastDay) || signedAt.every(ms => ms <= +page.recordedAtMs);
	return signedAt.length > 0 && !made.some(covers);
}

/** A page without pupils is listed in every period, and needs no signature. @param {Period} period */
async function isSigned(period) {
	const pages = (await readPages([period])).filter(page => page.classIds.length);
	return pages.every(({state}) => state === 'signed' || state === 'changed');
}

/** A cluster without a key signs no checkpoint, so the page cannot be made. */
const hasCheckpoint = () =>
	fresh('GetProof').then(Boolean, (/** @type {{code?: number}} */ error) => (error.code === FAILED_PRECONDITION ? false : Promise.reject(error)));

/** @param {Period} period @returns {import('./for_you.js').Task} */
function taskOf({period, name}) {
	const action = `paper/founder/0/${period}/${me.role}/${newHexId()}`,
		/** @type {HTMLElement} */
		form = h('form', {method: 'post', target: '_blank', action}, h('button.link', 'Открыть лист'));
	// A browser does not send a form that has been removed from the document.
	form.addEventListener('submit', () => setTimeout(() => form.closest('li')?.remove()));
	return {
		text: [h('b', `${name}: журналы подписаны.`), ' Отправьте учредителю лист с QR-кодом. Имён и отметок в нём нет.'],
		link: form
	};
}

/** @param {Api.PeriodLock[]} locks of all pages of the year @returns {Promise<import('./for_you.js').Task | false>} */
export default async function founderTask(locks) {
	const {founderPages = []} = await fresh('ListWitnesses'),
		waiting = school.periods.filter(period => !isEnd(period) && lacksPage(period, locks, founderPages));
	// One page is enough for several periods, so only the latest is named.
	for (const period of waiting.sort((a, b) => b.lastDay - a.lastDay))
		if (await isSigned(period)) return (await hasCheckpoint()) && taskOf(period);
	return false;
}
