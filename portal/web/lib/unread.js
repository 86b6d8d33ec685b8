// The number of unread messages, beside «Сообщения» in the bar of every role. A class teacher also sees how many absences of which
// families have told wait for her.
//
// It is asked for with each screen, and again when somebody is at work. There is no timer: that would keep the session of an
// abandoned computer from ending.
import {BACKGROUND, fresh, link} from './api.js';
import {LEVEL_OF_SECOND_YEAR} from './levels.js';
import {grantsOf, holds, me} from './me.js';
import {addDays, today} from './dates.js';
import {findAnswer} from './device.js';
import {entries} from './store.js';
import {h} from './ui.js';

/** @typedef {Api.Message} Message */

const AGAIN_MS = 60000,
	MOST = 99,
	REQUEST = {unreadOnly: true, limit: MOST + 1};
/** @type {Partial<Api.ListMessagesResponse>} */
let known = {};
let whose = '',
	reported = 0,
	askedMs = 0,
	turn = 0;

/** @param {Api.EventRef} ref @returns {string} how an address names this message */
export const idOf = ref => `${ref.entryId.replaceAll('/', '_').replaceAll('+', '-').replaceAll('=', '')}.${ref.event || 0}`;
/** @param {Pick<Message, 'ref'>} message @param {'open' | 'answer'} [verb] */
export const addressOf = ({ref}, verb = 'open') => `#/messages/${verb}/${idOf(ref)}`;
/** Guardians keep the text of some withdrawn messages, and must not take it for news. @param {Message} message */
export const previewOf = ({text = '', withdrawnAtMs, textWithheld}) => (withdrawnAtMs && !textWithheld ? `Отозвано: ${text}` : text);
/** The questions that wait for this guardian's answer, the nearest last day first. */
export const openQuestions = () => (whose === me.person && known.openQuestions) || [];
/** The questions whose answer for a child of this guardian somebody else has lately changed. */
export const changedQuestions = () => (whose === me.person && known.changedQuestions) || [];

/**
 * The newest first. One text for several classes counts once.
 * @param {string[]} others A message that is only about these pupils is left out.
 * @returns {Message[]}
 */
export function unread(others = []) {
	/** @type {{state: string, events: {messageRead?: {ref: Api.EventRef}}[]}[]} */
	const sent = entries();
	const events = sent.filter(entry => entry.state !== 'refused').flatMap(entry => entry.events),
		read = new Set(events.map(({messageRead}) => messageRead && idOf(messageRead.ref))),
		wanted = (known.messages || []).filter(m => !m.pupils?.length || m.pupils.some(pupil => !others.includes(pupil))),
		list = whose === me.person ? wanted.filter(m => m.author !== me.person && !m.readAtMs && !read.has(idOf(m.ref))) : [];
	return list.filter((m, i) => list.findIndex(x => x.ref.entryId === m.ref.entryId) === i);
}

/** A phone may have «Сообщения» in the menu only, so the menu's button has a badge too. */
export function drawBadges() {
	const {length} = unread(),
		waiting = whose === me.person ? reported : 0,
		/** @type {(places: string, n: number, text: string) => void} */
		draw = (places, n, text) => {
			for (const place of n ? document.querySelectorAll(`.bar :is(${places})`) : [])
				place.append(h('span.unread', n > MOST ? `${MOST}+` : n, h('span.sr', text)));
		};
	for (const old of document.querySelectorAll('.bar .unread')) old.remove();
	draw('a[href="#/messages"]', length, ' не прочитано');
	draw(`a[href="#/${document.querySelector('.bar a[href="#/absences"]') ? 'absences' : 'class'}"]`, waiting, ' ждёт ответа');
	if (document.querySelector('.bar .more .unread')) draw('.me summary', length + waiting, ' не прочитано');
}

/** Reports of absences are read from the first day of a month, so that one stored copy serves for weeks. */
export const reportsFrom = (day = today()) => Math.floor(addDays(day, -28) / 100) * 100 + 1;

/** @param {object} [more] */
async function countReported(more) {
	const own = me.level >= LEVEL_OF_SECOND_YEAR && grantsOf('ROLE_CLASS_TEACHER').find(grant => holds(grant)),
		{reports = []} = own ? await fresh('ListAbsences', {classId: own.classId, fromDay: reportsFrom()}, undefined, undefined, more) : {};
	return reports.filter(report => !report.answer).length;
}

/**
 * Asks the school, and draws the badges. Without an answer they stay as they are, or as an own device has stored them.
 * @param {object} [more] headers. With BACKGROUND it fails without an answer, so that its caller can repeat it.
 * @returns {Promise<void>}
 */
export async function lookForUnread(more) {
	const {person} = me,
		mine = ++turn;
	askedMs = Date.now();
	drawBadges();
	const isAsked = !link.state || more === BACKGROUND,
		/** @type {[Promise<Api.ListMessagesResponse>, Promise<number>] | []} */
		reads = isAsked ? [fresh('ListMessages', REQUEST, undefined, undefined, more), countReported(more)] : [],
		[given, count = 0] = await Promise.all(more === BACKGROUND ? reads : /** @type {typeof reads} */ (reads.map(read => read.catch(() => {})))),
		answer = given || (whose !== person && (await findAnswer('ListMessages', REQUEST)));
	if (!answer || person !== me.person || (mine !== turn && whose === person)) return;
	known = answer;
	reported = count;
	whose = person;
	drawBadges();
}

/** @param {Event} event */
function lookAgain({target}) {
	const isInFrame = target instanceof Element && target.closest('.bar, dialog'),
		isAtWork = document.querySelector('.bar:not([hidden]) .me') && !document.hidden;
	if (me.person && isAtWork && !isInFrame && Date.now() - askedMs > AGAIN_MS) lookForUnread();
}
for (const kind of ['click', 'keydown', 'visibilitychange']) addEventListener(kind, lookAgain);
