// «Главная»: whether «Ребёнок заболел» is offered, and what has become of the family's reports.
import {call} from '../lib/api.js';
import {addDays, spanText, today, when} from '../lib/dates.js';
import {isParentOf} from '../lib/family.js';
import {press} from '../lib/form.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {entries} from '../lib/store.js';
import {richText} from '../lib/text.js';
import {h, initials} from '../lib/ui.js';
import {reportsFrom} from '../lib/unread.js';
import {ABSENCE_REASON} from '../lib/words.js';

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

/** @param {import('./kids.js').Child} child @param {Report[]} reports @param {() => unknown} changed */
export function illnessPart(child, reports, changed) {
	if (!(me.level >= LEVEL_OF_SECOND_YEAR)) return {};
	/** @param {{absenceReason?: string, fromDay: number, toDay: number}} report */
	const title = ({absenceReason, fromDay, toDay}) => {
		// A verb of the past would need the child's sex.
		const [coming, past] = absenceReason === ILLNESS ? [' болеет', ': болезнь'] : [' не придёт', ': пропуск'];
		return h('h2', `${child.given}${toDay < today() ? past : coming}, ${spanText(fromDay, toDay)}`);
	};
	/** @param {Report} report */
	const changeText = ({answer, toDay, absenceReason}) =>
		absenceReason === ILLNESS && toDay <= today() && answer ? 'Ещё болеет' : answer ? 'Продлить' : 'Изменить';
	/** @param {Report} report */
	const card = report =>
		h(
			'section.reported',
			title(report),
			report.text && h('p.dim', richText(report.text)),
			h('p', `Отправлено ${when(+report.recordedAtMs)}.`, h('br'), stateOf(report)),
			h(
				'div.choice',
				report.author === me.person && [
					h('a.press', {href: `#/home/${child.id}/ill/${report.recordedAtMs}`}, changeText(report)),
					!report.answer &&
						press(
							'Отозвать',
							() => ['Отзыв сообщения о пропуске', {day: report.day, replaces: report.ref, absenceReported: {pupil: child.id}}],
							changed
						)
				],
				h('a', {href: `#/week/${child.id}/${report.fromDay}`}, 'Задания за эти дни')
			)
		);
	const unsent = entries()
		.filter(entry => entry.state === 'waiting')
		.flatMap(entry => entry.events)
		.flatMap(event => event.absenceReported || [])
		.filter(report => report.pupil === child.id && report.toDay);
	const cards = [
		unsent.map(report =>
			h(
				'section.reported.due',
				title(report),
				h('p', h('b', 'Нет сети: школа ещё не знает.'), ' Отправим, когда появится сеть. Если срочно, позвоните в школу.')
			)
		),
		reports.map(card)
	];
	const mayTell = isParentOf(child.id) && !unsent.length && !reports.some(r => r.author === me.person && r.toDay >= today());
	return {cards, mayTell};
}
