// Beside a family's file the class teacher records an illness as the reason of the child's absences, and can take it back.
import {whole} from '../lib/api.js';
import {addDays, dayOf, dayText, spanText, today} from '../lib/dates.js';
import {once} from '../lib/file_picker.js';
import {grantsOf, holds} from '../lib/me.js';
import {excuseEvent} from '../lib/reported.js';
import * as store from '../lib/store.js';
import {button, fill, h} from '../lib/ui.js';

/** @typedef {import('../lib/store.js').Entry} Entry */

const ROLE = 'ROLE_CLASS_TEACHER',
	ILLNESS = 'ABSENCE_REASON_ILLNESS',
	// A file may be about the absences of this many days before it.
	DAYS_BACK = 28;

/** @param {Api.MessagePupil} child @param {{fromDay: number, toDay: number}} absence @param {number} day of the message */
function offer({pupil, name}, {fromDay, toDay}, day) {
	const el = h('p.choice'),
		days = `Пропуски ${spanText(fromDay, toDay)}`,
		// The file expires, so the reason says where it was.
		document = `Справка из сообщения от ${dayText(day)}`,
		isItsReason = (/** @type {Api.Event} */ {absenceExcused: e}) => e?.pupil === pupil && e.fromDay === fromDay,
		reasons = () => store.entries().filter(e => e.events.some(isItsReason)),
		voidsOf = (/** @type {Entry | undefined} */ reason) => store.entries().filter(e => reason && e.events[0].entryVoided?.ref.entryId === reason.id);
	/** The new entry replaces the attempts that were refused. @param {Entry[]} earlier @param {Api.NewEvent} event */
	function record(earlier, event) {
		for (const old of earlier.filter(e => e.state === 'refused')) store.dismiss(old);
		store.append({role: ROLE, what: `Причина пропуска, ${name}`, events: [event]});
	}
	/** @param {Entry} [entry] */
	const refusal = entry => entry?.state === 'refused' && h('span.bad', {role: 'alert'}, entry.why);
	/** @param {Entry} [reason] @param {Entry} [undoing] */
	function content(reason, undoing) {
		if (store.isUnsent(undoing)) return h('output.dim', `${days}: отмена ждёт отправки.`);
		if (store.isUnsent(reason)) return h('output.dim', `${days}: причина ждёт отправки.`);
		if (reason?.state !== 'recorded' || undoing?.state === 'recorded') {
			const excuse = () => record(reasons(), excuseEvent({pupil, fromDay, toDay, absenceReason: ILLNESS, document}));
			return [h('span.dim', `${days}: причина не указана.`), button('Отметить: болезнь', excuse), refusal(reason)];
		}
		const at = reason.events.findIndex(isItsReason),
			event = reason.events[at],
			// The class teacher may have recorded another reason on another screen.
			named = event.absenceExcused?.absenceReason === ILLNESS ? ' – болезнь' : '',
			entryVoided = {ref: {entryId: reason.id, event: at + 1}, reason: 'CORRECTION_REASON_SLIP'};
		return [h('output', `${days}: причина записана${named}.`), button('Отменить', () => record(voidsOf(reason), {day: event.day, entryVoided})), refusal(undoing)];
	}
	let drawn = '';
	function draw() {
		const reason = reasons().at(-1),
			undoing = voidsOf(reason).at(-1),
			state = `${reason?.state} ${undoing?.state}`;
		if (state !== drawn) fill(el, content(reason, undoing));
		drawn = state;
	}
	addEventListener('hashchange', store.watch(draw), {once: true});
	return el;
}

/** @param {Api.MessagePupil} child @param {number} day of the message */
async function offers(child, day) {
	const [{absencesIn}, diary] = await Promise.all([
		import('../people/absences.js'),
		whole('GetDiary', {pupil: child.pupil, fromDay: addDays(day, -DAYS_BACK), toDay: today()})
	]);
	return absencesIn(diary)
		.filter(absence => !absence.reason && absence.fromDay <= day)
		.map(absence => offer(child, absence, day));
}

/** The offer is empty offline, or if no absence lacks a reason. @param {import('./threads.js').Message} m from a family */
export function excuseOffer({about: [child], ref, recordedAtMs}) {
	if (!child || !grantsOf(ROLE).some(grant => holds(grant) && grant.classId === child.classId)) return false;
	return once(['excuse', ref.entryId], () => {
		/** @type {HTMLElement} */
		const box = h('div');
		offers(child, dayOf(+recordedAtMs)).then(
			lines => {
				const talk = box.closest('[role=region]'),
					wasAtEnd = talk && talk.scrollHeight - talk.scrollTop - talk.clientHeight < 2;
				fill(box, lines);
				if (wasAtEnd) talk.scrollTop = talk.scrollHeight;
			},
			() => {}
		);
		return box;
	});
}
