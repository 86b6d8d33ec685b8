// What the tables of decisions share: the fields of a pupil, the bar with protocol and order, and the way to the import.
import {addDays, dayInput, parseDay, today} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {button, dayField, fill, h, join, many, select} from '../lib/ui.js';
import {LEAVING_REASON, YEAR_DECISION} from '../lib/words.js';
import {summerDay} from '../lib/years.js';
import {twoNames} from '../lib/desk.js';
import {loadTable} from '../import/list.js';
import {ADMISSION, ELSEWHERE, FINISHED, isLeaving, readChoices, RETAKES, tableOf, TENTH, TO_SCHOOL, waysOut} from './choices.js';
import {CONDITIONAL, keepsDecisions, KEPT, MOVED, PARENTS_CHOICES, readPaper, READY_BY} from './results.js';

/**
 * @typedef {import('./results.js').Pupil} Pupil
 * @typedef {import('./choices.js').Choices & {redraw: () => void, reload: () => Promise<void>,
 *   load: (pupils: Pupil[], answers?: Record<string, string>) => void}} Meeting
 *   load() opens the preview for these pupils; for none, the list of recorded decisions.
 */

// Classes are recorded one after the other under the same protocol. An older one is of another meeting.
const SAME_MEETING_DAYS = 7;
const FORM = 'decisions';

/**
 * @param {HTMLElement} root
 * @param {import('./choices.js').Stage} stage
 * @param {(meeting: Meeting) => unknown} draw
 */
export async function openMeeting(root, stage, draw) {
	const {year} = school.year;
	/** @type {Meeting} */
	let meeting;
	const redraw = () => fill(root, h('div.desk.meeting', draw(meeting)));
	async function reload() {
		meeting = {...(await readChoices(stage)), redraw, reload, load};
		redraw();
	}
	/** @type {Meeting['load']} */
	function load(pupils, answers) {
		fill(root);
		scrollTo(0, 0);
		loadTable(root, {
			title: pupils.length ? stage.title : 'Записанные решения',
			text: pupils.length ? tableOf(pupils.map(meeting.row)) : '',
			answers: {year, ...answers},
			back: reload,
			recorded: () => meeting.forget(pupils)
		});
	}
	await reload();
}

/** @param {string} decision */
export const decisionText = decision => YEAR_DECISION[decision]?.name || '';
/** @param {string} next */
export const nextText = next => LEAVING_REASON[next]?.name || next;
export const allSteps = () => h('a', {href: '#/year'}, '‹ Все шаги');
/** @param {Meeting} m */
export const pastButton = m => button('Записанные решения', () => m.load([]));
export const levelLine = () =>
	!keepsDecisions() &&
	h(
		'p.due.reminder',
		'Решения педсовета журнал пока не хранит: попросите администратора закончить обновление серверов. ',
		'Перевести учеников можно и сейчас, если новый год уже открыт.'
	);

/**
 * A value that is not recorded yet is shown in italics.
 * @param {Meeting} m
 * @param {Pupil} p
 * @param {'decision' | 'next'} part
 * @param {string[]} values
 * @param {(value: string) => string} textOf
 */
export function picker(m, p, part, values, textOf) {
	const now = m.of(p),
		was = m.recorded(p)[part];
	/** @param {{target: HTMLSelectElement}} e */
	function onchange({target: {value}}) {
		m.set(p, part === 'next' ? {decision: now.decision, next: value} : m.withNext(p, value));
		m.redraw();
	}
	return select(
		[...new Set([...values, now[part]])].map(value => [value, textOf(value)]),
		{
			'aria-label': `${part === 'next' ? 'Куда' : 'Решение'}: ${twoNames(p.name)}`,
			'data-key': part + p.pupil,
			class: now[part] !== was && 'pencil',
			onchange
		},
		now[part]
	);
}

/** @param {Meeting} m @param {Pupil} p */
export function destinationField(m, p) {
	const now = m.of(p);
	if (now.next === m.recorded(p).next) return p.destination && h('small', p.destination);
	return (
		[TO_SCHOOL, ELSEWHERE].includes(now.next) &&
		h('input', {
			'aria-label': `Куда выбывает: ${twoNames(p.name)}`,
			placeholder: 'куда, если известно',
			maxlength: 200,
			value: now.destination,
			oninput: (/** @type {{target: HTMLInputElement}} */ e) => m.set(p, {...now, destination: e.target.value.trim()})
		})
	);
}

/** The class of the next year, or leaving. @param {Meeting} m @param {Pupil} p */
export function nextField(m, p) {
	const {decision, next} = m.of(p),
		usual = m.withNext(p, decision).next;
	if (!decision || (p.finalGrade && decision !== KEPT))
		return h(next === m.recorded(p).next ? 'span' : 'span.pencil', next === FINISHED ? 'Выбывает' : nextText(next));
	/** @param {string} to */
	const textOf = to =>
		isLeaving(to)
			? `Выбывает: ${nextText(to).toLowerCase()}`
			: join([
					to,
					to === next && decision !== KEPT && p.proposedClass && to !== p.proposedClass && `вместо ${p.proposedClass}`,
					m.coming?.classes.length && !m.coming.classes.some(c => c.name === to) && 'новый класс'
				]);
	return [
		picker(m, p, 'next', [...m.classesIn(p.grade + +(decision !== KEPT)), usual, ...waysOut()], textOf),
		destinationField(m, p)
	];
}

/** Makes a field a part of the bar's form, and of the draft. @type {(m: Meeting, name: string, label: string, input: HTMLInputElement) => HTMLElement} */
function inDraft(m, name, label, input) {
	Object.assign(input, {name, ariaLabel: label, value: m.typed[name] ?? input.value}).setAttribute('form', FORM);
	// A field for a day checks its text at this event.
	input.dispatchEvent(new Event('input'));
	let last = input.value;
	// The arrows change a day without an input event.
	for (const kind of ['input', 'keyup'])
		input.addEventListener(kind, () => {
			if (input.value === last) return;
			m.typed[name] = last = input.value;
			m.save();
		});
	return input;
}
/** @type {(m: Meeting, name: string, label: string, day: number) => HTMLElement} */
export const draftDay = (m, name, label, day) => inDraft(m, name, label, dayField(day).el.firstChild);

/** @param {Meeting} m @param {'protocol' | 'order'} name @param {string} title */
function paperFields(m, name, title) {
	// The tenth class and the retakes follow another meeting about the same pupils.
	const alike = [TENTH, RETAKES].includes(m.stage) ? [] : m.pupils;
	const {number = '', day = today()} =
		alike
			.map(p => readPaper((m.stage === ADMISSION ? p.admission : p.decided)?.[`${name}Number`]))
			.sort((a, b) => b.day - a.day)
			.find(paper => paper.day >= addDays(today(), -SAME_MEETING_DAYS)) || {};
	return h(
		'div.line',
		`${title} №`,
		inDraft(m, name, `${title}, номер`, h('input.no', {required: true, pattern: '.*[^\\s№].*', maxlength: 20, value: number})),
		'от',
		draftDay(m, `${name}Day`, `${title}, дата`, day)
	);
}

/** Once the next year has begun, a move may hold from a later day than its first. @param {Meeting} m @param {Pupil[]} ordered */
function movingDay(m, ordered) {
	const moving = ordered.filter(p => m.of(p).next && !isLeaving(m.of(p).next)),
		firstDay = m.coming?.year.firstDay || Infinity,
		// Until the regulation's day a school is still recording the orders of its summer.
		isLate = today() > summerDay(school.year, READY_BY) || moving.some(p => p.place === MOVED),
		label = 'В новом классе с';
	return moving.length > 0 && today() > firstDay && h('div.line', label, draftDay(m, 'from', label, isLate ? today() : firstDay));
}

/** @param {HTMLFormElement} form @returns {Record<string, string>} */
function answersOf(form) {
	const typed = /** @type {Record<string, string>} */ (Object.fromEntries(new FormData(form))),
		day = (name = '') => dayInput(parseDay(typed[name] || '')),
		iso = (name = '') => day(name).split('.').reverse().join('-'),
		paper = (name = '') => typed[name] && `${typed[name].replace('№', '').trim()} от ${day(`${name}Day`)}`,
		all = {
			protocol: paper('protocol'),
			order: paper('order'),
			day: iso('orderDay'),
			from: iso('from'),
			retake: iso('retake'),
			commission: iso('commission')
		};
	return Object.fromEntries(Object.entries(all).filter(([, value]) => value));
}

/**
 * The bar below a table. It asks only for the documents that the changes need.
 * @param {Meeting} m
 * @param {Pupil[]} pupils those of the table
 * @param {unknown} said
 * @param {unknown} [more] before the button
 */
export function recordBar(m, pupils, said, more) {
	const pending = pupils.filter(m.isPending),
		decisions = pending.flatMap(p => (m.of(p).decision === m.recorded(p).decision ? [] : m.of(p).decision)),
		ordered = pending.filter(p => m.of(p).next !== m.recorded(p).next);
	/** @param {SubmitEvent} e */
	function onsubmit(e) {
		e.preventDefault();
		m.load(pending, answersOf(/** @type {HTMLFormElement} */ (e.target)));
	}
	return h(
		'form.confirm',
		{id: FORM, onsubmit},
		h(
			'p',
			said,
			decisions.some(d => PARENTS_CHOICES.includes(d)) &&
				h('label.line', h('input', {type: 'checkbox', required: true}), 'Заявление родителей есть')
		),
		decisions.length > 0 && keepsDecisions() && paperFields(m, 'protocol', 'Протокол'),
		ordered.length > 0 && paperFields(m, 'order', 'Приказ'),
		movingDay(m, ordered),
		more,
		pending.length
			? h('button.go', `Записать ${many(pending.length, 'решение', 'решения', 'решений')}`)
			: h('span.dim', 'Записывать нечего.')
	);
}

/** Whether the bar would record a conditional promotion, which has deadlines. @param {Meeting} m @param {Pupil[]} pupils */
export const setsCondition = (m, pupils) =>
	pupils.some(p => m.of(p).decision === CONDITIONAL && m.recorded(p).decision !== CONDITIONAL);
