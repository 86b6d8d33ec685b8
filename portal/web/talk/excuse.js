// Beside a family's file the class teacher records an illness as the reason of the child's absences.
import {whole} from '../lib/api.js';
import {addDays, dayOf, spanText, today} from '../lib/dates.js';
import {once} from '../lib/file_picker.js';
import {grantsOf, holds} from '../lib/me.js';
import {excuseEvent} from '../lib/reported.js';
import * as store from '../lib/store.js';
import {button, fill, h} from '../lib/ui.js';

const ROLE = 'ROLE_CLASS_TEACHER',
	ILLNESS = 'ABSENCE_REASON_ILLNESS',
	// A file may be about the absences of so many days before it.
	DAYS_BACK = 28;

/** @param {Api.MessagePupil} child @param {{fromDay: number, toDay: number}} absence */
function offer({pupil, name}, {fromDay, toDay}) {
	const el = h('p.choice'),
		days = spanText(fromDay, toDay),
		isItsReason = (/** @type {Api.Event} */ {absenceExcused: e}) => e?.pupil === pupil && e.fromDay === fromDay,
		event = excuseEvent({pupil, fromDay, toDay, absenceReason: ILLNESS});
	function record() {
		for (const old of store.having('refused').filter(e => e.events.some(isItsReason))) store.dismiss(old);
		store.append({role: ROLE, what: `Причина пропуска, ${name}`, events: [event]});
	}
	let drawn = '';
	function draw() {
		const {state = 'none', why = '', events = []} = store.entries().findLast(e => e.events.some(isItsReason)) || {},
			// She may have recorded another reason on another screen.
			named = events.find(isItsReason)?.absenceExcused?.absenceReason === ILLNESS ? ' – болезнь' : '';
		if (state === drawn) return;
		drawn = state;
		if (state === 'recorded') fill(el, h('output', `Пропуски ${days}: причина записана${named}.`));
		else if (state === 'saving' || state === 'waiting') fill(el, h('output.dim', `Пропуски ${days}: причина ждёт отправки.`));
		else fill(el, h('span.dim', `Пропуски ${days}: причина не указана.`), button('Отметить: болезнь', record), why && h('span.bad', {role: 'alert'}, why));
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
		.map(absence => offer(child, absence));
}

/** It stays empty without absences that lack a reason, and without a network. @param {import('./threads.js').Message} m from a family */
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
