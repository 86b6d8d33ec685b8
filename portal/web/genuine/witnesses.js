// The witnesses of the school. One that was once recorded stays in this list.
import {button, dialog, h, small, words} from '../lib/ui.js';
import {form} from '../lib/form.js';
import findKey from './key.js';
import {DAY_S, at, isSilent, onDay} from './report.js';

/** @typedef {import('./report.js').Report} Report */
/** @typedef {import('./report.js').Witness} Witness */

const DAYS = 30;

/** @param {Report} report @param {Witness} witness */
function lastLook(report, witness) {
	const alarm = report.cases.find(one => one.key === witness.key && !one.endedAt),
		time = witness.confirmedAt && h('small', at(witness.confirmedAt));
	if (alarm)
		return [h('b.bad', alarm.source === 'witness' ? 'Тревога' : 'Видел журнал другим'), h('small', at(alarm.raisedAt))];
	if (witness.endedAt) return ['Больше не следит', h('small', `так записано ${onDay(witness.endedAt)}`)];
	if (!witness.signedAt) return h('b.warn', 'Ещё не сверял');
	if (!witness.confirmedAt) return [h('b.warn', 'Не подтверждает'), h('small', `последняя подпись – ${at(witness.signedAt)}`)];
	if (!isSilent(report, witness)) return ['✓ Совпадает', time];
	return [h('b.warn', report.lookedAt - witness.signedAt < DAY_S ? 'Не видит новых записей' : 'Молчит больше суток'), time];
}

/** The days since the first cosignature. Today does not count as missed yet. @param {Report} report @param {Witness} witness */
function strip(report, {days, endedAt}) {
	const today = Math.floor(report.lookedAt / DAY_S),
		shown = Array.from({length: DAYS}, (_, i) => today - DAYS + 1 + i).filter(day => day >= days[0]),
		missed = shown.filter(day => day < today && !days.includes(day)).length;
	return (
		!endedAt &&
		shown.length > 0 && [
			h(
				'span.strip30',
				{'aria-hidden': 'true'},
				shown.map(day => h(days.includes(day) ? 'i' : 'i.missed'))
			),
			h('small', missed ? `дней без сверки: ${missed}` : 'дней без сверки нет')
		]
	);
}

/** @param {string} title @param {string} go @param {{fields?: object, kids: unknown, build: Function}} more @param {() => Promise<void>} then */
function ask(title, go, more, then) {
	const close = () => el.close(),
		el = dialog(title, form({...more, go, back: close, then: () => then().then(close)}), []);
}

/** @param {Report} report @param {() => Promise<void>} then */
function askNew(report, then) {
	/** @param {string} title @param {string} pasted */
	const build = async (title, pasted) => {
		const key = await findKey(pasted),
			known = report.witnesses.find(witness => witness.key === key && !witness.endedAt && !witness.missing);
		if (known) throw Error(`Этот свидетель уже записан: «${known.title}».`);
		if (!title) throw Error('Напишите название организации.');
		return ['Свидетель', {witnessRecorded: {key, title}}];
	};
	const fields = {
		Организация: words(120, {placeholder: 'Педагогический колледж'}),
		'Ключ свидетеля': h('textarea', {rows: 4, required: true, spellcheck: 'false', autocapitalize: 'off'})
	};
	const kids = h(
		'p.dim.hint',
		'Возьмите ключ у самого свидетеля, а не у администратора журнала. Можно вставить письмо целиком. Убрать свидетеля из списка будет нельзя.'
	);
	ask('Новый свидетель', 'Записать', {fields, kids, build}, then);
}

/** @param {Witness} witness @param {() => Promise<void>} then */
function act({key, title, endedAt, missing}, then) {
	const again = {kids: h('p', `«${title}»`), build: () => ['Свидетель', {witnessRecorded: {key, title}}]},
		end = {
			kids: h('p', `Подтверждения свидетеля «${title}» больше не будут считаться. В списке он останется.`),
			build: () => ['Свидетель больше не следит', {witnessEnded: {key}}]
		};
	return missing || endedAt
		? small('Записать снова', () => ask('Свидетель снова следит?', 'Записать', again, then))
		: small('Завершить', () => ask('Свидетель больше не следит?', 'Записать', end, then));
}

/** @param {Report} report @param {(() => Promise<void>) | null} then after a change; null: this person may change nothing */
export default function witnesses(report, then) {
	/** @param {Witness} witness */
	const row = witness =>
		h(
			'li',
			h(
				'div',
				witness.title,
				witness.firstTitle !== witness.title && h('small', `прежнее название – «${witness.firstTitle}»`),
				h('small', `записан ${onDay(witness.recordedAt)}, ключ ${witness.key.split('+').slice(0, 2).join('+')}`),
				witness.missing && h('b.bad', 'Запись об этом свидетеле пропала из журнала')
			),
			h('div', lastLook(report, witness)),
			h('div', strip(report, witness)),
			h('div', then && act(witness, then))
		);
	return h(
		'section.witnesses',
		h('h2', 'Свидетели', h('span.dim', 'хранят только отпечатки записей: имён и отметок не видят')),
		report.witnesses.length > 0 && h('ul.box.rows', report.witnesses.map(row)),
		report.strangers.length > 0 &&
			h('p.dim.hint', `Есть подписи от тех, кого директор не записал: ${report.strangers.join(', ')}. Они не в счёт.`),
		then &&
			h(
				'p.choice',
				button('Записать свидетеля', () => askNew(report, then))
			)
	);
}
