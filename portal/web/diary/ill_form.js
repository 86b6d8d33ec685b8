// The form in which a guardian reports a child's absence, gives the reason for a past one, or changes a report.
import {addDays, dayText, monday, today} from '../lib/dates.js';
import {children, choose, isParentOf} from '../lib/family.js';
import {alert, attempt} from '../lib/form.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me, schoolDays} from '../lib/me.js';
import * as store from '../lib/store.js';
import {button, column, dayField, field, go, h, redirect, select} from '../lib/ui.js';
import {ILLNESS, readReports} from './illness.js';
import {shortName} from './kids.js';

// These limits match the journal's rule.
const BACK_DAYS = 31,
	AHEAD_DAYS = 92;
export const REASONS = [
	[ILLNESS, 'Болезнь'],
	['ABSENCE_REASON_VALID', 'Другая причина']
];

/**
 * @typedef {import('./kids.js').Child} Child
 * @typedef {ReturnType<typeof dayField>} DayField
 * @typedef {object} Occasion how the form for a missed day differs from that for the days ahead
 * @property {string} title
 * @property {string} who stands over the children
 * @property {Child[]} offered
 * @property {number} firstDay of a new report
 * @property {Awaited<ReturnType<typeof readReports>>[number]} [old] the report to change
 * @property {typeof spanButtons} [shortcuts]
 * @property {string} [back] the screen to return to, if that is not «Главная»
 */

/**
 * Without a network the entry waits, and «Главная» says so.
 * @param {Child[]} chosen @param {{fromDay: number, toDay: number, absenceReason: string, text: string}} said @param {Occasion['old']} [old]
 */
export async function sendReport(chosen, {text, ...said}, old) {
	const day = old?.day || today();
	if (said.toDay < said.fromDay) throw Error('Последний день не может быть раньше первого.');
	if (said.fromDay < addDays(day, -BACK_DAYS) || said.toDay > addDays(day, AHEAD_DAYS))
		throw Error(`Можно назвать дни с ${dayText(addDays(day, -BACK_DAYS))} по ${dayText(addDays(day, AHEAD_DAYS))}.`);
	const events = chosen.map(({id}) => ({day, replaces: old?.ref, absenceReported: {pupil: id, ...said, textPart: store.about(id, text)}})),
		entry = store.append({role: 'ROLE_GUARDIAN', what: 'Сообщение о пропуске', events});
	await store.sent();
	if (entry.state !== 'refused') return entry;
	store.dismiss(entry);
	throw Error(entry.why);
}

/** @param {DayField} from @param {DayField} to @param {boolean} isNew false: a report is being changed */
function spanButtons(from, to, isNew) {
	/** @type {(label: string, days: () => number[]) => HTMLElement} */
	const offer = (label, days) =>
		button(label, () => {
			const [first, last] = days();
			from.set(first);
			to.set(last);
		});
	const tomorrow = addDays(today(), 1),
		weekEnd = () => {
			const first = from.day || today(),
				begun = Math.max(first, today());
			return [first, [0, 7].map(n => schoolDays(addDays(monday(begun), n)).at(-1)).find(day => day >= begun)];
		};
	return [
		h(
			'p.choice',
			isNew && [offer('Только сегодня', () => [today(), today()]), offer('Только завтра', () => [tomorrow, tomorrow])],
			offer('До конца недели', weekEnd)
		),
		h('p.dim', 'Срок можно будет продлить или сократить.')
	];
}

/** @param {HTMLElement} root @param {string | undefined} id @param {Occasion} occasion */
function showForm(root, id, {title, who, offered, firstDay, old, shortcuts, back}) {
	// From «Все» no child is ticked, so that the wrong one is not reported by a slip.
	const ticks = offered.map(child => h('input', {type: 'checkbox', checked: child.id === id})),
		to = dayField(old?.toDay || firstDay),
		from = dayField(old?.fromDay || firstDay, (/** @type {any} */ day = 0) => day > to.day && to.set(day)),
		reason = select(REASONS, {}, old?.absenceReason),
		text = h('textarea', {rows: 2, maxlength: 500, value: old?.textState ? '' : old?.text || ''});

	async function send() {
		const chosen = offered.filter((child, i) => ticks[i].checked);
		if (!chosen.length) throw Error(`Отметьте, ${who.toLowerCase()}.`);
		const entry = await sendReport(chosen, {fromDay: from.day, toDay: to.day, absenceReason: reason.value, text: text.value}, old);
		if (!root.isConnected) return;
		if (back && entry.state !== 'waiting') go(back);
		else go('home', offered.some(child => child.id === id) ? chosen[0].id : id);
	}
	column(
		root,
		title,
		h(
			'form.ill',
			{onsubmit: attempt(send)},
			h('fieldset.choice', h('legend', who), offered, (/** @type {Child} */ child, /** @type {number} */ i) =>
				h('label.press', ticks[i], shortName(child))
			),
			field('С какого дня', from.el),
			field('По какой день', to.el),
			shortcuts?.(from, to, !old),
			field('Причина', reason),
			field('Классному руководителю, если нужно', text),
			h('p.dim', 'Диагноз писать не нужно. Другие учителя узнают только дни, а ваш текст не увидят.'),
			alert(),
			h('p.choice', h('button.go', 'Сообщить в школу'), h('a', {href: back ? `#/${back}` : `#/home/${id}`}, 'Отмена'))
		)
	);
}

/**
 * @param {HTMLElement} root @param {string | undefined} id
 * @param {{sentAtMs?: string, missedDay?: number}} about the report to change, or the day of the diary to explain
 */
export default async function illForm(root, id, {sentAtMs, missedDay}) {
	// Where the journal accepts no report, the guardian writes to the class teacher instead.
	if (missedDay && (!(me.level >= LEVEL_OF_SECOND_YEAR) || missedDay < addDays(today(), -BACK_DAYS))) return redirect(`#/messages/${id}/${missedDay}`);
	const pupil = choose(id),
		/** @type {Child[]} */
		all = await children(),
		old = sentAtMs ? (await readReports(pupil)).find(r => r.recordedAtMs === sentAtMs && r.author === me.person) : undefined;
	if (!(me.level >= LEVEL_OF_SECOND_YEAR) || !isParentOf(pupil) || (sentAtMs && !old)) return redirect(`#/home/${pupil}`);
	const own = all.filter(child => child.id === pupil);
	if (missedDay) {
		const back = `week/${pupil}/${missedDay}`;
		return showForm(root, id, {title: 'Причина пропуска', who: 'Кого не было', offered: own, firstDay: missedDay, back});
	}
	const offered = old ? own : all.filter(child => isParentOf(child.id));
	return showForm(root, id, {title: 'Сообщить о пропуске', who: 'Кто не придёт', offered, firstDay: today(), old, shortcuts: spanButtons});
}
