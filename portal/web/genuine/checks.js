// What was checked, when and by whom: the witness, the servers themselves, and an outside auditor.
import {button, dayField, dialog, h, words} from '../lib/ui.js';
import {dayInput, daysBetween, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {DAY_S, active, at, isSilent, lastAudit, onDay, titles} from './report.js';

/** @typedef {import('./report.js').Report} Report */
/** @typedef {import('./report.js').Audit} Audit */

const SERVERS_OLD_DAYS = 2;
const AUDIT_OLD_DAYS = 31;
const never = () => h('b.warn', 'не проверялось');
/** @param {string} text @param {boolean} isOld */
const dated = (text, isOld) => (isOld ? h('b.warn', text, ' – давно') : h('b', text));

/** @param {Report} report */
function byWitness(report) {
	const [last] = active(report)
		.filter(witness => witness.confirmedAt)
		.sort((a, b) => (b.confirmedAt ?? 0) - (a.confirmedAt ?? 0));
	return [
		[`Свидетель ${last ? titles([last]) : ''}`, h('small', 'Сверяет отпечатки с прежними. Самих записей и страниц он не видит.')],
		last ? dated(at(last.confirmedAt ?? 0), isSilent(report, last)) : never()
	];
}

/** The time is that of the server which has compared least recently. @param {Report} report */
function byServers({selfCheck: own, lookedAt}) {
	return [
		['Серверы журнала', h('small', 'Сверяют записи с отпечатками. Это самопроверка: тот, кто обслуживает серверы, может её обойти.')],
		own?.differs
			? [h('b.bad', 'Есть расхождение'), h('small', 'Сообщите учредителю и вызовите аудитора.')]
			: [
					own?.at ? dated(at(own.at), lookedAt - own.at > SERVERS_OLD_DAYS * DAY_S) : never(),
					own && own.answered < own.members && h('small.warn', `ответили серверов: ${own.answered} из ${own.members}`)
				]
	];
}

/** A later audit does not hide a difference found earlier, because a forger can write as the head. @param {Audit[]} audits */
function byAuditor(audits) {
	const last = lastAudit(audits),
		earlier = audits.filter(audit => !audit.agreed && audit !== last);
	return [
		[
			`Внешний аудитор ${last ? `«${last.title}»` : ''}`,
			h('small', 'Сверяет записи с отпечатками, а итоговые отметки и часть страниц – с записями.'),
			last && h('small', `Подтверждение получите у него самого: здесь только запись директора (${onDay(last.recordedAt)}).`),
			earlier.map(audit => h('small.warn', `${dayInput(audit.day)}, «${audit.title}»: были расхождения.`))
		],
		last
			? [
					dated(dayInput(last.day), daysBetween(last.day, today()) > AUDIT_OLD_DAYS),
					last.agreed ? h('small', 'расхождений нет') : h('small', h('b.bad', 'Есть расхождения'))
				]
			: never()
	];
}

/** @param {Audit[]} audits @param {() => Promise<void>} then */
function askAudit(audits, then) {
	const answers = {'': '', yes: 'Расхождений нет', no: 'Есть расхождения'},
		fields = {
			Организация: words(120, {value: audits.at(-1)?.title ?? ''}),
			'День проверки': dayField(today()),
			Итог: h(
				'select',
				{required: true},
				Object.entries(answers).map(([value, text]) => h('option', {value}, text))
			)
		},
		build = (/** @type {string} */ title, /** @type {number} */ day, /** @type {string} */ result) => {
			if (!title) throw Error('Напишите название организации.');
			return ['Внешняя проверка', {day, auditRecorded: {title, agreed: result === 'yes'}}];
		},
		kids = h('p.dim.hint', 'Итог узнайте у самого аудитора, а не у администратора журнала. Убрать эту запись будет нельзя.'),
		close = () => el.close(),
		el = dialog('Внешняя проверка', form({fields, kids, build, back: close, then: () => then().then(close)}), []);
}

/** @param {Report} report @param {(() => Promise<void>) | null} then after a change; null: this person records no audit */
export default function checks(report, then) {
	const {audits = []} = report;
	return h(
		'section.checks',
		h('h2', 'Кто и когда проверял'),
		h(
			'ul.box.rows',
			[byWitness(report), byServers(report), byAuditor(audits)].map(([who, when]) => h('li', h('div', who), h('div', when)))
		),
		then &&
			h(
				'p.choice',
				button('Записать проверку аудитора', () => askAudit(audits, then))
			)
	);
}
