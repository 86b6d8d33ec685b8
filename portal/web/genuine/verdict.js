// What «Подлинность» says first while there is no alarm: up to when the journal is confirmed, and by whom.
import {h} from '../lib/ui.js';
import {DAY_S, active, at, entries, isSilent, lastAudit, onDay, titles} from './report.js';

/** @typedef {import('./report.js').Report} Report */

const NEW_DAYS = 30;

/**
 * The entries from the first to the last, as a bar.
 * @param {number} sure how many are confirmed, or untouched
 * @param {number} all
 * @param {string} left @param {string} right
 */
export function bar(sure, all, left, right) {
	const done = h('span.sure');
	done.style.width = `${sure >= all ? 100 : Math.min(95, (100 * sure) / all)}%`;
	return h(
		'div.extent',
		h('p', h('b', left), h('b', right)),
		h('div', {'aria-hidden': 'true'}, done, sure < all && h('span.open'))
	);
}

/** The witness that has confirmed the most. @param {Report} report */
const newest = report =>
	active(report)
		.filter(witness => witness.confirmedAt)
		.sort((a, b) => (b.confirmedAt ?? 0) - (a.confirmedAt ?? 0))[0];

/** @param {Report} report @param {number} size */
const extent = (report, size) =>
	bar(
		size,
		report.size,
		`Подтверждено: ${entries(size)}`,
		report.size > size ? `ждут сверки: ${entries(report.size - size)}` : ''
	);

/** @param {Report} report @returns {[string, ...unknown[]]} */
function silence(report) {
	const silent = active(report).filter(witness => isSilent(report, witness)),
		best = newest(report),
		call = 'Позвоните свидетелю: пока он молчит, его тревога до вас не дойдёт.';
	if (!best)
		return [
			'Свидетели ещё ничего не подтвердили',
			h(
				'p',
				`Нет подтверждения от: ${titles(silent)}. Первое обычно приходит за час. Если его нет дольше, позвоните свидетелю.`
			)
		];
	const title = isSilent(report, best)
		? `Подтверждено только на ${at(best.confirmedAt ?? 0)}`
		: `Подтверждают не все свидетели`;
	return [
		title,
		h('p', `Больше суток нет нового подтверждения от: ${titles(silent)}. ${call}`),
		extent(report, best.size ?? 0)
	];
}

/** @param {Report} report @returns {[string, ...unknown[]]} */
function saying(report) {
	if (report.word === 'keyless')
		return [
			'Подлинность никто не подтверждает',
			h(
				'p',
				'Серверы журнала не выдают отпечатки, поэтому свидетелям нечего сверять. Скажите администратору: он увидит причину в «zhurnalctl status».'
			)
		];
	if (report.word === 'partial')
		return [
			'Сверены не все серверы',
			h(
				'p',
				'Один из серверов журнала показывает отметки, но не выдаёт отпечатки, поэтому свидетели не могут его сверить. Скажите администратору: причина указана ниже. Если это надолго, сообщите учредителю.'
			)
		];
	if (report.word === 'unreachable')
		return [
			'Сверить журнал сейчас не удалось',
			h('p', 'Серверы журнала не отвечают. Если это надолго, скажите администратору.')
		];
	if (report.word === 'unwitnessed')
		return [
			'Подлинность никто не подтверждает',
			h(
				'p',
				'У школы нет свидетелей. Им может стать организация, которая не подчиняется району. Сверка на нашем же сервере не в счёт.'
			)
		];
	if (report.word !== 'confirmed') return silence(report);
	const {confirmedAt = 0, size = 0} = newest(report),
		all = active(report),
		who = all.length > 1 ? `Свидетели ${titles(all)} сверяют` : `Свидетель ${titles(all)} сверяет`,
		hasCases = report.cases.length > 0;
	return [
		hasCases
			? `✓ Новых расхождений нет. Это подтверждено на ${at(confirmedAt)}`
			: `✓ Отпечатки записей не менялись. Это подтверждено на ${at(confirmedAt)}`,
		h(
			'p',
			`${who} отпечатки записей с прежними. `,
			hasCases ? 'Прошлые тревоги перечислены ниже.' : 'Все прежние отпечатки на месте и не изменены.'
		),
		extent(report, size)
	];
}

// A forger can write as the head. He would record a witness of his own, and the end of the true one.
/** @param {Report} report */
function changeOfList(report) {
	const [first] = report.witnesses,
		last = Math.max(0, ...report.witnesses.flatMap(w => [w.endedAt, w === first ? 0 : w.recordedAt]));
	return (
		report.lookedAt - last < NEW_DAYS * DAY_S &&
		h('p.warn', `Список свидетелей меняли: ${onDay(last)}. Если директор этого не делал, сообщите учредителю.`)
	);
}

/** @param {Report} report @param {unknown} acts buttons */
export default function verdict(report, acts) {
	const differs = report.selfCheck?.differs
		? 'Сервер нашёл, что записи не совпадают с отпечатками'
		: lastAudit(report.audits)?.agreed === false && 'Внешний аудитор нашёл расхождения';
	if (differs)
		return h(
			'section.box.verdict.alarm',
			h('h2', differs),
			h('p', 'Не подписывайте журналы и сообщите учредителю. После разбора нужна новая проверка аудитора.'),
			acts
		);
	const [title, ...more] = saying(report);
	return h(
		report.word === 'confirmed' ? 'section.box.verdict' : 'section.box.verdict.wait',
		h('h2', title),
		more,
		changeOfList(report),
		acts
	);
}
