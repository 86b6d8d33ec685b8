// The orders about a person, and how one is ended or deleted.
import {caption, section} from '../lib/desk.js';
import {dayText, spanText, today} from '../lib/dates.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {isHeadOrDeputy, me, ROLE, school, subjectOf} from '../lib/me.js';
import {hasDays, refKey} from '../lib/spans.js';
import {about} from '../lib/store.js';
import {button, dayField, h, join, small} from '../lib/ui.js';
import {told} from '../screens/brought.js';
import {emptyPagesForm} from '../screens/deeds.js';
import {className, classOf} from './names.js';

/**
 * @typedef {import('./names.js').Fact} Fact
 * @typedef {{fact: Fact, until: number, isForestalled: boolean}} Listed
 * @typedef {Api.PupilEnrolled & Api.PupilMoved & Api.IndividualPlanSet & Api.MarksBrought & Api.RoleGranted} Order Each kind has some of these fields.
 * @typedef {import('../screens/person.js').Shown} Shown
 */

/** @type {Record<string, (order: Order) => string>} */
const NAMES = {
	pupilEnrolled: o => `Зачисление в ${className(o.classId)}`,
	pupilMoved: o => `Перевод ${className(o.fromClass)} → ${className(o.toClass)}`,
	pupilLeft: o => `Выбытие из ${className(o.classId)}`,
	individualPlanSet: () => 'Обучение на дому',
	exemptionSet: () => 'Освобождение',
	marksBrought: o => join(['Из другой школы', school.periods.find(p => p.period === o.period)?.name]),
	earlierMarksCopied: () => 'Отметки прошлых лет',
	roleGranted: o => ROLE[o.role],
	actingHeadAppointed: () => 'и. о. директора'
};

/** @param {{event: Api.Event}} fact */
const kindOf = fact => String(Object.keys(fact.event).at(-1));
/** @param {{event: Api.Event}} fact */
const orderOf = fact => /** @type {Order} */ (Object.values(fact.event).at(-1));
/** @param {string} kind */
const isOfSubject = kind => kind === 'individualPlanSet' || kind === 'exemptionSet';
/** The class that a pupil leaves by this fact. @param {Fact} fact */
const classLeft = ({pupilMoved, pupilLeft}) => pupilMoved?.fromClass || pupilLeft?.classId;

/** Anybody in the office may end an order. Only the founder dismisses a head. @param {string} kind @param {Order} order */
function mayEnd(kind, {role}) {
	if (role === 'ROLE_HEAD' || me.role === 'ROLE_CLASS_TEACHER') return false;
	if (kind === 'roleGranted' || kind === 'actingHeadAppointed') return me.role === 'ROLE_HEAD';
	if (isOfSubject(kind)) return me.role !== 'ROLE_SECRETARY';
	return kind !== 'marksBrought' || me.level >= LEVEL_OF_SIGNATURES || me.role === 'ROLE_SECRETARY';
}

/** The event that ends a fact on this day. A fact left without days is voided. @param {Fact} fact */
function ending({ref, event, parts = [], partStates}, lastDay = 0) {
	const kind = kindOf({event}),
		{fromDay = 0, documentPart, ...of} = orderOf({event});
	if (!lastDay || lastDay < fromDay) return {day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}};
	if (kind === 'roleGranted') return {roleRevoked: {person: of.person, role: of.role, lastDay}};
	const paper = documentPart && !partStates ? about(of.pupil, parts[documentPart - 1]) : undefined;
	return {day: event.day, replaces: ref, [kind]: {...of, fromDay, toDay: lastDay, documentPart: paper}};
}

/** One entry may cover many subjects, and is ended as a whole. @param {Shown} shown @returns {Listed[][]} */
function ordersOf({facts, stays, posts}) {
	/** @type {Record<string, Listed[]>} */
	const orders = {};
	const spans = new Map([...stays, ...posts].map(s => [refKey(s.begunBy), s]));
	for (const f of facts) {
		const kind = kindOf(f),
			span = spans.get(refKey(f.ref)) || orderOf(f),
			// An order about a class is still shown after the enrolment period has ended.
			until = (kind !== 'pupilEnrolled' && kind !== 'pupilMoved' && span.toDay) || Infinity,
			// A plan or an exemption that is over still shapes the pages of its year, and may have been a mistake.
			isShown = until >= today() || (isOfSubject(kind) && until >= school.year?.firstDay);
		if (kind in NAMES && until >= (orderOf(f).fromDay || 0) && isShown)
			(orders[kind + f.ref.entryId + (orderOf(f).period || '')] ||= []).push({
				fact: f,
				until,
				isForestalled: kind === 'pupilMoved' && !hasDays(/** @type {Api.Span} */ (span))
			});
	}
	return Object.values(orders);
}

/** The journal keeps an order while a later one rests on it, but its refusal does not say which. @type {(f: Fact, facts: Fact[]) => Fact | undefined} */
function restingOn(f, facts) {
	if (f.pupilLeft) return facts.find(x => x.pupilEnrolled && x.day > f.day);
	const entered = f.pupilMoved?.toClass || f.pupilEnrolled?.classId;
	return facts.slice(facts.indexOf(f) + 1).find(x => entered && classLeft(x) === entered);
}

/** @param {Listed[]} list @param {Shown} shown */
function line(list, {p, facts, ask, put, back, reread}) {
	const [{fact: f, until, isForestalled}] = list,
		kind = kindOf(f),
		of = orderOf(f),
		subjects = list.map(({fact}) => (kind === 'marksBrought' ? told(/** @type {any} */ (orderOf(fact))) : subjectOf(orderOf(fact).subject).name)),
		name = join([NAMES[kind](of), join([...new Set(subjects)])], ': '),
		lasts = (of.role || 'fromDay' in of) && until >= today(),
		build = (/** @type {number} */ day) => [name, ...list.map(({fact}) => ending(fact, day))];
	async function removed() {
		const pages = kind === 'individualPlanSet' && (await emptyPagesForm(p.person));
		await reread();
		if (pages) ask('Удалить', pages);
	}
	function remove() {
		const next = restingOn(f, facts);
		if (next) put(h('p', `Сначала удалите запись «${NAMES[kindOf(next)](orderOf(next))}».`), button('Понятно', back));
		else ask('Удалить', {title: `Удалить запись «${name}»?`, build, then: removed, no: 'Не удалять'});
	}
	const end = () => ask('Завершить', {kids: h('p', name), fields: {'Последний день': dayField(today())}, build});
	return h(
		'li.pair',
		h(
			'div',
			h('b', name),
			`, ${until < Infinity ? spanText(of.fromDay, until) : dayText(of.fromDay || f.day)} `,
			isForestalled && h('span.dim', 'не состоялся '),
			h('small', of.orderNumber || f.parts?.[of.documentPart - 1])
		),
		mayEnd(kind, of) &&
			h('div.links', lasts && small('Завершить', end), (!lasts || isOfSubject(kind)) && button('Удалить', remove, 'button.small.rare'))
	);
}

/** A move ends only the groups of the former class. @param {Shown} shown */
function keptGroups({p, facts, stays}) {
	const moved = Math.max(...facts.map(f => (f.pupilMoved ? f.day : 0))),
		kept = school.of('groupFormed').filter(g => stays.some(s => s.group === g.group && !s.toDay && s.fromDay < moved));
	return (
		kept.length > 0 &&
		h(
			'li',
			`После перевода остаётся в учебных группах: ${kept.map(g => g.name).join('; ')}. `,
			isHeadOrDeputy(me.role) ? h('a', {href: `#/groups/${classOf(p)}`}, 'Изменить') : 'Состав групп меняет завуч.'
		)
	);
}

/** @param {Shown} shown */
export function ordersSection(shown) {
	const lines = ordersOf(shown).map(list => line(list, shown));
	return lines.length > 0 && h('div.moves', section(caption('Приказы'), [lines.reverse(), keptGroups(shown)]));
}
