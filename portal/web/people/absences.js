// A pupil's absences of one period, and how a reason is recorded while the family is on the telephone.
import {caption, section} from '../lib/desk.js';
import {lateText} from '../diary/absence.js';
import {addDays, dayText, spanText, today} from '../lib/dates.js';
import {press} from '../lib/form.js';
import {me} from '../lib/me.js';
import {excuseEvent, mayExcuse} from '../lib/reported.js';
import {button, choice, daySpan, fill, h, join, lessonsText, many} from '../lib/ui.js';
import {ABSENCE_REASON} from '../lib/words.js';

/** @typedef {{fromDay: number, toDay: number, days: number, lessons: number, reason: string, isReported: boolean}} Absence */

/** @type {Record<string, {name: string}>} */
const REASONS = ABSENCE_REASON;
const QUICK = {ABSENCE_REASON_ILLNESS: 'Болеет', ABSENCE_REASON_VALID: 'Уважительная', ABSENCE_REASON_NOT_VALID: 'Без причины'};
// The secretary reads no diary, so she sees the reasons of this many days instead.
const DAYS_BACK = 28;

/** @type {(pupil: string, fromDay: number, toDay: number, absenceReason: string, document?: string) => unknown[]} */
const excuse = (pupil, fromDay, toDay, absenceReason, document) => [
	'Причина пропуска',
	excuseEvent({pupil, fromDay, toDay, absenceReason, document})
];

/** The options for form(), to excuse any days, including future ones. @param {string} pupil */
export function excuseForm(pupil) {
	const [from, to] = daySpan(today(), today()),
		reasons = choice(Object.entries(REASONS).map(([code, {name}]) => [code, name]));
	return {
		fields: {'С какого дня': from, 'Последний день': to, Причина: reasons, Документ: h('input', {maxlength: 200})},
		/** @type {(first: number, last: number, reason: string, document: string) => unknown[]} */
		build: (...said) => excuse(pupil, ...said)
	};
}

/** School days in a row with the same reason are one absence. @param {Api.GetDiaryResponse} diary @returns {Absence[]} */
export function absencesIn({lessons = [], missedDays = []}) {
	/** @type {Absence[]} */
	const all = [];
	let last;
	for (const day of new Set(lessons.flatMap(line => line.lesson?.day || []))) {
		const missed = missedDays.find(one => one.day === day),
			{absenceReason: reason = '', reported: isReported = false} = missed || {};
		if (!missed) last = undefined;
		else if (last && last.reason === reason)
			Object.assign(last, {toDay: day, days: last.days + 1, lessons: last.lessons + missed.lessons});
		else all.push((last = {fromDay: day, toDay: day, days: 1, lessons: missed.lessons, reason, isReported}));
	}
	return all.reverse();
}

/** @param {string} pupil @param {Absence} absence @param {boolean} isAsked @param {() => unknown} then */
function line(pupil, {fromDay, toDay, days, lessons, reason, isReported}, isAsked, then) {
	const when =
			toDay === today() && days > 1
				? h('span', h('b', `Нет с ${dayText(fromDay)}`), `, ${days}-й день`)
				: h('span', `${spanText(fromDay, toDay)}, ${lessonsText(lessons)}`),
		unknown = isReported ? 'семья сообщила' : 'причина неизвестна',
		li = h(
			'li.pair',
			when,
			reason || !mayExcuse() ? h('span.dim', REASONS[reason]?.name || unknown) : button(unknown, ask, 'button.link')
		);
	function ask() {
		const answers = Object.entries(QUICK).map(([code, text]) => press(text, () => excuse(pupil, fromDay, toDay, code), then));
		li.className = 'ask-why';
		fill(li, h('p', when, '. Почему?'), h('div.choice', answers));
	}
	if (isAsked) ask();
	return li;
}

/** @param {string} pupil @param {Api.GetDiaryResponse} diary of a period @param {() => unknown} then */
export function absencesSection(pupil, diary, then) {
	const all = absencesIn(diary),
		missed = all.reduce((sum, one) => sum + one.lessons, 0),
		late = (diary.lessons || []).filter(lateText).length,
		// Reasons are the class teacher's work, so only she is asked at once.
		asked = me.role === 'ROLE_CLASS_TEACHER' && all.find(one => !one.reason),
		lines = all.map(one => line(pupil, one, one === asked, then));
	return section(
		caption('Пропуски', join([missed && lessonsText(missed), late && many(late, 'опоздание', 'опоздания', 'опозданий')])),
		lines.length ? lines : h('li', 'Пропусков нет.')
	);
}

/** @param {import('./names.js').Fact[]} facts of the pupil */
export function reasonsSection(facts) {
	const lines = facts
		.flatMap(f => f.absenceExcused || [])
		.filter(({toDay = Infinity}) => toDay >= addDays(today(), -DAYS_BACK))
		.map(({fromDay, toDay, absenceReason}) =>
			h(
				'li.pair',
				h('span', toDay ? spanText(fromDay, toDay) : `с ${dayText(fromDay)}`),
				h('span.dim', REASONS[absenceReason]?.name)
			)
		);
	return lines.length > 0 && section(caption('Причины пропусков', 'за четыре недели'), lines.reverse());
}
