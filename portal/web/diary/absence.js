// The texts that a family reads about a missed day. The journal says whether the whole day was missed, and any known reason.
import {isParentOf} from '../lib/family.js';
import {countsAbsences, periodAt} from '../lib/me.js';
import {h, lessonsText} from '../lib/ui.js';
import {ABSENCE_REASON} from '../lib/words.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./hours.js').MissedDay} MissedDay
 */

/** @param {{subject?: string, subjectName?: string, lesson?: import('./hours.js').Lesson}} hour */
export const isMissed = hour => hour.lesson?.attendance?.[0]?.code === 'ATTENDANCE_CODE_ABSENT' && countsAbsences(hour);
/** Whether neither the school nor the family has given a reason for the day. @param {Hour} hour */
export const isUnexplained = ({missedDay}) => !!missedDay && !missedDay.absenceReason && !missedDay.reported;
/** «Опоздание на 5 мин», or '' if the pupil was not late. @param {{lesson?: import('./hours.js').Lesson}} hour */
export function lateText({lesson}) {
	const {code, lateMinutes} = lesson?.attendance?.[0] || {};
	return code === 'ATTENDANCE_CODE_LATE' ? `Опоздание${lateMinutes ? ` на ${lateMinutes} мин` : ''}` : '';
}
/** @param {number} count of one day */
export const missedText = count => `${count > 1 ? 'Пропущено' : 'Пропущен'} ${lessonsText(count)}`;

/** A node of an older release returns no missed days, and then no reason is shown. @param {MissedDay} [missed] */
export function reasonText(missed) {
	if (!missed) return '';
	const name = /** @type {Record<string, {name: string}>} */ (ABSENCE_REASON)[missed.absenceReason || '']?.name;
	if (name) return name[0].toUpperCase() + name.slice(1);
	return missed.reported ? 'Семья сообщила причину' : 'Причина неизвестна';
}

/** The link to all absences of the day's period. @param {number} day @param {import('./lesson.js').View} view */
function periodLink(day, {child, week}) {
	const period = periodAt(parseInt(child.className, 10) || 0, day),
		// A stored week is not read anew after an absence in another week, so its sums may be old.
		results = (!week?.storedAtMs && week?.results) || [],
		count = results.filter(result => result.period === period?.period && countsAbsences(result)).reduce((sum, result) => sum + (result.absences || 0), 0),
		href = `#/missed/${child.id}/${day}`;
	return count ? [`За ${period?.name} `, h('a', {href}, lessonsText(count))] : h('a', {href}, 'Все пропуски');
}

/**
 * The line over a day with missed lessons. It is amber only while it waits for the parent.
 * @param {Hour[]} hours of one day @param {import('./lesson.js').View} view
 */
export function missedPart(hours, view) {
	const count = hours.filter(isMissed).length;
	if (!count) return null;
	const [{day, missedDay}] = hours,
		{child} = view,
		asksWhy = !missedDay?.absenceReason && !missedDay?.reported && !!child.teacher && isParentOf(child.id);
	return h(
		asksWhy && missedDay ? 'p.missed.asks' : 'p.missed',
		h(
			'span',
			h('b', missedDay?.wholeDay ? 'Пропущен весь день' : missedText(count)),
			h('small', periodLink(day, view))
		),
		asksWhy ? h('a.press', {href: `#/home/${child.id}/reason/${day}`}, 'Сообщить причину') : h('span.aside', reasonText(missedDay))
	);
}
