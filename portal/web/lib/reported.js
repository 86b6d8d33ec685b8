// «Пропуски»: an absence that a family has reported, and the class teacher's answer to it.
import {dayText, spanText, today, when} from './dates.js';
import {line, shortForm} from './form.js';
import {letter} from './letter.js';
import {LEVEL_OF_SIGNATURES} from './levels.js';
import {isHeadOrDeputy, me} from './me.js';
import {about} from './store.js';
import {richText} from './text.js';
import {button, dayField, fill, h, join, select} from './ui.js';
import {ABSENCE_REASON} from './words.js';

/**
 * @typedef {Api.AbsenceReport} Report
 * @typedef {{lesson: string, day: number, slot: number, subjectName: string, isAbsent: boolean, isPresent: boolean}} RollCall
 *   a lesson of one pupil. Before the roll call he is neither absent nor present.
 */

/** @type {Record<string, {name: string}>} */
const REASONS = ABSENCE_REASON;

/** The head and deputies may record a reason from level 12 on. */
export const mayExcuse = () => me.level >= LEVEL_OF_SIGNATURES || !isHeadOrDeputy(me.role);

/**
 * @param {{pupil: string, fromDay: number, toDay?: number, absenceReason?: string, document?: string}} said
 * @param {{ref?: Api.EventRef, day?: number}} [old] the reason that it corrects
 */
export const excuseEvent = ({document = '', ...said}, old) => ({
	day: old?.day || said.fromDay,
	...(old?.ref && {replaces: old.ref, correctionReason: 'CORRECTION_REASON_SLIP'}),
	absenceExcused: {...said, documentPart: about(said.pupil, document)}
});

/** «на 1-м, 2-м уроках» @param {RollCall[]} calls */
const atLessons = calls => `на ${join(calls.map(c => `${c.slot}-м`))} ${calls.length > 1 ? 'уроках' : 'уроке'}`;

/**
 * @param {Report} report one that waits. Only the class teacher gets its reason, and only she answers.
 * @param {{calls: RollCall[], excused: import('./me.js').Recorded<'absenceExcused'>[]}} known of the pupil: his lessons in their order, and the reasons that are recorded
 * @param {() => unknown} then
 */
export function reportCard(report, {calls, excused}, then) {
	const {pupil, fromDay, toDay, absenceReason: reason, pupilName} = report,
		within = calls.filter(c => fromDay <= c.day && c.day <= toDay),
		present = within.filter(c => c.isPresent),
		last = present[present.length - 1],
		// The pupil came to school on the first day of the report, and then went home.
		hasGone = last?.day === fromDay && !within.some(c => c.isAbsent && c.day === fromDay && c.slot < last.slot),
		there = hasGone ? atLessons(present) : join([...new Set(present.map(c => c.day))].map(dayText)),
		missed = within.filter(c => c.isAbsent && c.day === today()),
		confirm = hasGone ? `Подтвердить ${last.slot === 1 ? 'со' : 'с'} ${last.slot + 1}-го урока` : 'Подтвердить',
		[coming, past] = reason === 'ABSENCE_REASON_ILLNESS' ? ['болеет', 'болезнь'] : ['не придёт', 'пропуск'],
		more = h('div');
	/** @type {(first: number, end: number, absenceReason?: string) => unknown[]} */
	const excuse = (first, end, absenceReason) => {
		if (end < first) throw Error('Последний день не может быть раньше первого.');
		// An extended illness stays one record. A record with a document is not changed.
		const old = excused.find(e => e.fromDay === first && e.day === first && e.absenceReason === absenceReason && !e.documentPart);
		return [`Причина пропуска, ${pupilName}`, excuseEvent({pupil, fromDay: first, toDay: end, absenceReason}, old)];
	};
	const change = () => {
		const options = Object.entries(REASONS).map(([code, word]) => [code, word.name]),
			fields = {С: dayField(fromDay), по: dayField(toDay), Причина: select(options, {}, reason)};
		fill(more, line(fields, 'Записать', excuse, then));
	};
	const reply = () => {
		fill(more, letter('Ответить', {guardians: [report.author], about: pupil}, report.authorName, 'Здравствуйте! '));
		more.querySelector('textarea').focus();
	};
	return h(
		'section.due.reported',
		h('h2', `${pupilName}: ${toDay < today() ? past : coming}`),
		h('small', `${report.authorName}, ${when(+report.recordedAtMs)}`),
		report.text && h('blockquote', richText(report.text)),
		h(
			'p',
			h('b', `${spanText(fromDay, toDay)}. `),
			missed.length > 0 && `Сегодня «н» ${atLessons(missed)}. `,
			reason ? `Все пропуски этих дней получат причину «${REASONS[reason].name}».` : 'Классный руководитель ещё не подтвердил.'
		),
		there && h('p.warn', `Но ${hasGone && fromDay !== today() ? `${dayText(fromDay)} ` : ''}${there} ученик отмечен на месте. Эти отметки не изменятся.`),
		reason && [
			shortForm('form.add', () => excuse(fromDay, toDay, reason), then, h('button.go', confirm), button('Изменить', change), button('Ответить', reply)),
			more
		]
	);
}
