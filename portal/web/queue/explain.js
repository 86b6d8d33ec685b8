// The journal's text for a refusal has no names. This module adds what a person needs in order to continue.
import * as api from '../lib/api.js';
import {subjectOf} from '../lib/me.js';

/** @import {Entry} from '../lib/store.js' */

/** The page of that day does not list the pupil, but the whole page does. @type {(entry: Entry, pupil?: string) => Promise<string | undefined>} */
async function nameOfPupil({page}, pupil) {
	const answer = await api.fresh('GetPage', {page}).catch(() => undefined);
	return answer?.pupils?.find(p => p.person === pupil)?.name;
}

/** A mark of a period is locked by any page of its pupil. @type {(pupil: string, page?: string) => Promise<string>} */
async function nameOfPage(pupil, page) {
	const answer = await api.fresh('ListPages', {pupil}).catch(() => undefined),
		found = answer?.pages?.find(p => p.page === page);
	return found ? `страница «${found.className}, ${found.subjectName}»` : 'другая страница ученика по этому предмету';
}

/**
 * Changes the message of the refusal.
 * @param {Entry} entry
 * @param {{rule: string, message: string, ruBare?: string, about?: string}} refusal
 */
export async function explainRefusal(entry, refusal) {
	const {rule, about} = refusal,
		events = entry.events,
		/** @type {{pupil: string, page?: string} | undefined} */
		result = events.map(e => e.finalMarkSet || e.marksBrought).find(Boolean);
	if (rule === 'RULE_PUPIL_NOT_ON_PAGE' && entry.page) {
		const name = await nameOfPupil(entry, about);
		if (name) refusal.message += ` (${name})`;
	} else if (rule === 'RULE_PAGE_LOCKED' && result && result.page !== about) {
		refusal.message += ` (закрыта ${await nameOfPage(result.pupil, about)})`;
	} else if (rule === 'RULE_WORK_CHECKED') {
		refusal.message = events[0].homeworkHandedIn?.attachments?.length
			? 'учитель успел проверить прежние фото, и в журнале остались они'
			: 'учитель успел её проверить';
	} else if (events[0]?.homeworkHandedIn) {
		// Each screen says what has failed before this sentence.
		refusal.message = refusal.ruBare || refusal.message;
	} else if (rule === 'RULE_CHOICE_FULL') {
		// The journal advises another choice, but the question may have closed by the time she reads this.
		refusal.message = 'Это место уже заняла другая семья.';
	} else if (rule === 'RULE_SUBJECT_HAS_RESULTS' && subjectOf(about).name) {
		refusal.message += ` (${subjectOf(about).name})`;
	} else if (rule === 'RULE_STANDS_ALREADY' && events.every(e => e.pupilEnrolled || e.pupilMoved || e.pupilLeft)) {
		refusal.message = 'у ученика есть приказ от более позднего дня: удалите его и запишите приказы по порядку';
	} else if (rule === 'RULE_DAY_MISSING' && events.some(e => e.schoolRenamed || e.utcOffsetSet)) {
		refusal.message = 'этот день слишком далеко от сегодняшнего: проверьте год. Очень давние записи исправить нельзя';
	}
}
