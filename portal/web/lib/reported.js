// «Пропуски»: an absence of which a family has told, and the class teacher's answer to it.
import {dayText, spanText, today, when} from './dates.js';
import {line, shortForm} from './form.js';
import {letter} from './letter.js';
import {richText} from './text.js';
import {button, dayField, h, join, select} from './ui.js';
import {ABSENCE_REASON} from './words.js';

/**
 * @typedef {{pupil: string, fromDay: number, toDay: number, ref: object, day: number, recordedAtMs: string, author: string,
 *   pupilName: string, authorName: string, absenceReason?: string, text?: string, textState?: string,
 *   answer?: {fromDay: number, toDay?: number, absenceReason: string, recordedAtMs: string, authorName?: string}}} Report
 */

/** @type {Record<string, {name: string}>} */
const REASONS = ABSENCE_REASON;

/**
 * @param {Report} report one that waits. Only the class teacher gets its reason, and only she answers.
 * @param {{present: number[], absentSlots: number[], excused: any[]}} known of the pupil: the days with a roll call at which he
 *   was there; the lessons that he has missed today; the reasons that are recorded
 * @param {() => unknown} then
 */
export function reportCard(report, {present, absentSlots, excused}, then) {
	const {pupil, fromDay, toDay, absenceReason: reason, pupilName} = report,
		there = [...new Set(present)].filter(day => fromDay <= day && day <= toDay),
		more = h('div');
	/** @type {(first: number, last: number, absenceReason?: string) => unknown[]} */
	const excuse = (first, last, absenceReason) => {
		if (last < first) throw Error('Последний день не может быть раньше первого.');
		// A prolonged illness stays one line. One with a document stays as the document says.
		const old = excused.find(e => e.fromDay === first && e.day === first && e.absenceReason === absenceReason && !e.documentPart),
			again = old && {replaces: old.ref, correctionReason: 'CORRECTION_REASON_SLIP'};
		return [`Причина пропуска, ${pupilName}`, {day: first, ...again, absenceExcused: {pupil, fromDay: first, toDay: last, absenceReason}}];
	};
	const change = () => {
		const options = Object.entries(REASONS).map(([code, word]) => [code, word.name]),
			fields = {С: dayField(fromDay), по: dayField(toDay), Причина: select(options, {}, reason)};
		more.replaceChildren(line(fields, 'Записать', excuse, then));
	};
	const missed = fromDay <= today() && today() <= toDay && absentSlots.length > 0;
	return h(
		'section.due.reported',
		h('h2', `${pupilName}: ${reason === 'ABSENCE_REASON_ILLNESS' ? 'болеет' : 'не придёт'}`),
		h('small', `${report.authorName}, ${when(+report.recordedAtMs)}`),
		report.text && h('blockquote', richText(report.text)),
		h(
			'p',
			h('b', `${spanText(fromDay, toDay)}. `),
			missed && `Сегодня «н» на ${join(absentSlots.map(slot => `${slot}-м`))} ${absentSlots.length > 1 ? 'уроках' : 'уроке'}. `,
			reason ? `Все пропуски этих дней получат причину «${REASONS[reason].name}».` : 'Классный руководитель ещё не подтвердил.'
		),
		there.length > 0 && h('p.warn', `Но ${join(there.map(dayText))} ученик отмечен на месте. Эти отметки не изменятся.`),
		reason && [
			shortForm('form.add', () => excuse(fromDay, toDay, reason), then, h('button.go', 'Подтвердить'), button('Изменить', change)),
			more,
			letter('Ответить', {guardians: [report.author]})
		]
	);
}
