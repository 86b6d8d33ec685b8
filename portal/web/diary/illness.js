// «Главная»: the state of the family's reports of absences.
import {call} from '../lib/api.js';
import {addDays, spanText, today, when} from '../lib/dates.js';
import {isParentOf} from '../lib/family.js';
import {press} from '../lib/form.js';
import {LEVEL_OF_FAMILIES, LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {entries} from '../lib/store.js';
import {richText} from '../lib/text.js';
import {h, initials, join} from '../lib/ui.js';
import {reportsFrom} from '../lib/unread.js';
import {ABSENCE_REASON} from '../lib/words.js';
import {isDistant, specialDay} from './special.js';

/** @typedef {import('../lib/reported.js').Report} Report */

export const ILLNESS = 'ABSENCE_REASON_ILLNESS';
// On Monday a report that ended on Friday can still be prolonged.
const KEPT_DAYS = 3;

/** @param {string} pupil @param {import('../lib/ahead.js').Read} read @returns {Promise<Report[]>} */
export async function readReports(pupil, read = /** @type {Api.Read} */ (call), day = today()) {
	const {reports = []} = me.level >= LEVEL_OF_SECOND_YEAR ? await read('ListAbsences', {pupil, fromDay: reportsFrom(day)}) : {};
	return reports.filter((/** @type {Report} */ report) => report.toDay >= addDays(day, -KEPT_DAYS));
}

/** @param {Report} report */
function stateOf({answer, fromDay, toDay, absenceReason}) {
	if (!answer) return 'Классный руководитель ещё не подтвердил.';
	const who = `${when(+answer.recordedAtMs)}, ${initials(answer.authorName || '')}`;
	if (answer.fromDay <= fromDay && (answer.toDay || toDay) >= toDay && answer.absenceReason === absenceReason)
		return `✓ Подтверждено ${who}`;
	const reason = /** @type {Record<string, {name: string}>} */ (ABSENCE_REASON)[answer.absenceReason]?.name;
	return `Школа записала иначе: ${reason}, ${spanText(answer.fromDay, answer.toDay || toDay)}. Записано ${who}`;
}

/** @param {import('./kids.js').Child} child */
export const mayReport = child => me.level >= LEVEL_OF_SECOND_YEAR && isParentOf(child.id);

/**
 * A row for each report, also for one that waits for the network. isReported: one is for the day of the child's row. past: those
 * that have ended before it.
 * @param {import('./days.js').Shown} shown @param {Api.PupilDay} [pupilDay] of that row. Its report says what is special about it.
 */
export function reportRows({child, day, reports, loadReports}, pupilDay) {
	/** @param {{absenceReason?: string, fromDay: number, toDay: number}} report */
	const head = ({absenceReason, fromDay, toDay}) => {
		const span = spanText(fromDay, toDay),
			isIll = absenceReason === ILLNESS,
			own = fromDay <= day && day <= toDay ? pupilDay : undefined,
			special = specialDay(own);
		// A Russian verb in the past tense would need the child's sex, so a noun is used.
		return [
			h('p', h('b', child.given), ' ', toDay < day ? 'пропуск' : isDistant(own) ? 'пропустит' : 'не придёт'),
			h('small', h('a', {href: `#/week/${child.id}/${fromDay}`, title: 'Задания за эти дни'}, span), isIll && ', болезнь'),
			special && h('small', join([special.title, special.reason], '. '))
		];
	};
	/** @param {Report} report */
	const ownActs = report => {
		const {answer, toDay, absenceReason} = report,
			text = absenceReason === ILLNESS && toDay <= today() && answer ? 'Ещё болеет' : answer ? 'Продлить' : 'Изменить',
			withdrawal = () => ['Отзыв сообщения о пропуске', {day: report.day, replaces: report.ref, absenceReported: {pupil: child.id}}];
		return [h('a.press', {href: `#/home/${child.id}/ill/${report.recordedAtMs}`}, text), !answer && press('Отозвать', withdrawal, loadReports)];
	};
	/** @param {Report} report */
	const row = report => {
		const isOwn = report.author === me.person,
			// A node of an older release gives the name of a restricted parent too.
			author = !isOwn && me.level >= LEVEL_OF_FAMILIES && report.authorName && initials(report.authorName);
		return h(
			'li.reported',
			h(
				'div',
				head(report),
				report.text && h('small', richText(report.text)),
				h('small', join([`Отправлено ${when(+report.recordedAtMs)}`, author])),
				h('small', stateOf(report))
			),
			h('div', isOwn ? ownActs(report) : mayReport(child) && h('a.press', {href: `#/home/${child.id}/ill`}, 'Другие дни'))
		);
	};
	const unsent = entries()
			.filter(entry => entry.state === 'waiting')
			.flatMap(entry => entry.events)
			.flatMap(event => event.absenceReported || [])
			.filter(report => report.pupil === child.id && report.toDay),
		latestFirst = [...reports].sort((a, b) => b.toDay - a.toDay),
		noNetwork = () => h('small', h('b', 'Нет связи: школа ещё не знает.'), ' Отправим, когда появится связь. Если срочно, позвоните в школу.');
	return {
		rows: [...unsent.map(report => h('li.reported.due', h('div', head(report), noNetwork()))), ...latestFirst.filter(report => report.toDay >= day).map(row)],
		past: latestFirst.filter(report => report.toDay < day).map(row),
		isReported: [...unsent, ...reports].some(report => report.fromDay <= day && day <= report.toDay)
	};
}
