// Building blocks of all screens: elements without markup from text, Russian typography, questions, tables.
import {addDays, dayInput, FIRST_DAY, LAST_DAY, parseDay, spanText, today, WEEKDAY, weekday} from './dates.js';
import {noteMove, redraw} from './redraw.js';

// Short words and signs keep their neighbour; a number keeps its unit; a dash never starts a line.
const NB = '\u00a0';
const SHORT = /(^|[\s(«])([А-Яа-яЁё]{1,2}|[§№]|упр\.|стр\.|для|под) (?=\S)/g;
function ty(s) {
	return s
		.replace(SHORT, `$1$2${NB}`)
		.replace(SHORT, `$1$2${NB}`) // Of two in a row the first pass sees one.
		.replace(/(\d) (?=[а-яё%])/g, `$1${NB}`)
		.replace(/(\d)–(\d)/g, '$1\u2060–\u2060$2')
		.replace(/ –/g, `${NB}–`);
}

// The school year that the address names: #/results?year=7
export const addressYear = () => /\?year=(\d+)$/.exec(location.hash)?.[1];
// The way to another screen stays in that year, unless it names its own.
export const keepYear = href => (addressYear() && /^#\/[^?]*$/.test(href) ? `${href}?year=${addressYear()}` : href);

// h('td.mark', {onclick, title}, 'text', node) makes an element. Text stays text: nothing here reads markup.
// h('ul', list, make) holds what make gives for each of the list.
export function h(tag, props, ...kids) {
	if (props?.constructor !== Object) {
		kids.unshift(props);
		props = {};
	}
	const [name, ...classes] = tag.split('.');
	const el = document.createElement(name || 'div');
	if (classes.length) el.className = classes.join(' ');
	// A button without an act of its own sends its form.
	if (name === 'button') el.type = props.onclick ? name : 'submit';
	// Otherwise the browser writes what is typed into its own files, unencrypted. A login or a password names its own value.
	if (['input', 'textarea', 'select'].includes(name)) el.setAttribute('autocomplete', 'off');
	for (const [key, value] of Object.entries(props)) {
		if ((value ?? false) === false) continue;
		if (key.startsWith('on')) el.addEventListener(key.slice(2), value);
		else if (key === 'value') el.value = value;
		else if (key === 'href') el.setAttribute(key, keepYear(String(value)));
		else if (key === 'maxlength') limit(el, value);
		else el.setAttribute(key, value === true ? '' : ['title', 'aria-label', 'placeholder'].includes(key) ? ty(value) : value);
	}
	return add(el, kids);
}
// What to say of a text that has more signs than it may; '' if it has not.
export const tooLong = (text, most) =>
	text.length > most ? `В тексте ${many(text.length, 'знак', 'знака', 'знаков')}, а можно не больше ${most}. Сократите его.` : '';
// A browser would cut pasted text without a word. A text area takes all of it, so that it can be shortened there, and keeps its
// form from being sent meanwhile. A line refuses it.
function limit(el, most) {
	const say = text => {
		el.setCustomValidity(tooLong(text, most));
		if (text.length > most) el.reportValidity();
	};
	if (el.matches('textarea')) {
		el.addEventListener('input', () => say(el.value));
		return;
	}
	el.maxLength = most;
	el.addEventListener('beforeinput', e => {
		const text = el.value.slice(0, el.selectionStart) + e.data + el.value.slice(el.selectionEnd);
		if (!(e.data?.length > 1) || text.length <= most) return;
		e.preventDefault();
		say(text);
		for (const kind of ['keydown', 'blur']) el.addEventListener(kind, () => say(''), {once: true});
	});
}
function nodesOf(kids) {
	if (typeof kids.at(-1) === 'function') {
		const make = kids.pop();
		kids.push(kids.pop().map(make));
	}
	const shown = [kids].flat(9).filter(kid => typeof (kid ?? false) !== 'boolean');
	return shown.map(kid => (kid instanceof Node ? kid : ty(String(kid))));
}
export function add(el, kids) {
	for (const node of nodesOf(kids)) {
		if (node.isConnected) noteMove(node);
		el.append(node);
	}
	return el;
}
// The one way to draw a box anew. It takes kids as h() does, and keeps a press, the focus and typed text.
export const fill = (el, ...kids) => {
	redraw(el, nodesOf(kids));
	return el;
};

// 1 запись, 2 записи, 5 записей
export function many(n, one, few, lots) {
	const a = n % 10,
		b = n % 100;
	return `${n}${NB}${a === 1 && b !== 11 ? one : a >= 2 && a <= 4 && (b < 12 || b > 14) ? few : lots}`;
}
export const waiting = n => many(n, 'запись ждёт', 'записи ждут', 'записей ждут');
/** @param {number} n */
export const lessonsText = n => many(n, 'урок', 'урока', 'уроков');
/** @param {number} n */
export const pupilCount = n => many(n, 'ученик', 'ученика', 'учеников');
/** A name inside a sentence: «алгебра», but «ОБЗР». @param {string} name */
export const inSentence = name => name.replace(/^\p{Lu}(?!\p{Lu})/u, letter => letter.toLowerCase());
// Hundredths: 367 is 3,67.
export const hundredths = n => (n ? (n / 100).toFixed(2).replace('.', ',') : '–');
// Магомадов И. А.
export const initials = name => {
	const [surname, ...rest] = name.split(' ');
	return [surname, ...rest.map(x => `${x[0]}.`)].join(NB);
};
// What there is of a list.
export const join = (list, by = ', ') => list.filter(Boolean).join(by);
/** @param {Record<string, any>} page */
export const pageName = ({className, subjectName, subjectKind}) =>
	subjectKind && className?.split(', ').includes(subjectName) ? className : `${className}, ${subjectName}`;
export const fullName = p => join([p.surname, p.givenName, p.patronymic], ' ');

// answers: [text, act]; the first is the one to expect. first() comes before each act.
export const choices = (answers, first) =>
	h('p.choice', answers, ([text, act], i) =>
		button(
			text,
			() => {
				first();
				if (act) act();
			},
			i ? 'button' : 'button.go'
		)
	);
// A question that the whole page waits for.
export function dialog(title, kids, answers = [['Закрыть']]) {
	const el = h(
		'dialog',
		{'aria-label': title, onclose: () => el.remove()},
		h('h2', title),
		kids,
		choices(answers, () => el.close())
	);
	document.body.append(el);
	el.showModal();
	return el;
}
export const button = (text, act, look = 'button') => h(look, {onclick: act}, text);
export const small = (text, act) => button(text, act, 'button.small');
export const password = (id, isNew) =>
	h('input', {
		type: 'password',
		id,
		autocomplete: isNew ? 'new-password' : 'current-password',
		required: true,
		minlength: isNew && 10
	});
// options: [value, text]
export const select = (options, props = {}, chosen) =>
	h('select', props, options, ([value, text]) => h('option', {value, selected: value === chosen}, text));
export const chooser = (label, options, chosen, turn = () => {}, more) =>
	select(options, {'aria-label': label, onchange: e => turn(e.target.value), ...more}, chosen);
// A line that has to be filled in.
export const words = (maxlength, more) => h('input', {required: true, maxlength, ...more});
// Nobody is chosen before somebody chooses.
export const choice = (options, chosen) => select([['', 'Выберите'], ...options], {required: true}, chosen);
// What may be wider than the screen.
export const region = (label, ...kids) => h('div.scroll', {tabindex: 0, role: 'region', 'aria-label': label}, kids);
// titles: texts, or cells.
export const heads = (...titles) =>
	h(
		'thead',
		h('tr', titles.flat(), t => (t instanceof Node ? t : h('th', t)))
	);
// Buttons of which one is the present one: [text, isOn, act, more]
export const tabs = (label, list) =>
	h('div.tabs', {role: 'group', 'aria-label': label}, list, ([text, isOn, onclick, more]) =>
		h('button', {'aria-current': isOn && 'true', onclick, ...more}, text)
	);
// The days from first to last, and how to go to other weeks: to(day).
export const weeks = (first, last, to) => [
	h('button', {'aria-label': 'Прошлая неделя', onclick: () => to(addDays(first, -7))}, '‹'),
	h('span', spanText(first, last)),
	h('button', {'aria-label': 'Следующая неделя', onclick: () => to(addDays(first, 7))}, '›')
];
// A screen of one column. base.css says how wide it is.
/** Begins a new line for each text that is there. @param {unknown[]} texts */
export const newLines = texts => texts.filter(Boolean).map(text => [h('br'), text]);
export const column = (root, title, ...kids) => root.append(h('div.column', h('h1', title), kids));
export const empty = (title, text, ...kids) => h('div.empty', h('h1', title), h('p', text), kids);
export const byText = textOf => (a, b) => textOf(a).localeCompare(textOf(b), 'ru', {numeric: true});
export const go = (...path) => {
	location.hash = keepYear(['#', ...path].join('/'));
};
// For a screen that opens another in its place. It ends when the frame has left this one.
export const redirect = address =>
	new Promise(done => {
		addEventListener('hashchange', () => done(), {once: true});
		location.replace(keepYear(address));
	});
export const field = (label, input, more) => h('label.field', h('span', label), input, more);

// A day in the school's way of writing. The browser's own field would follow the browser's language. Arrows change the day.
// Only a field that was empty may stay so.
export function dayField(day, change = () => {}) {
	const name = h('span.dim'),
		input = h('input.dayfield', {required: !!day, inputmode: 'numeric', placeholder: 'дд.мм.гггг', value: dayInput(day)});
	const say = () => {
		const d = parseDay(input.value);
		if (d && (d < FIRST_DAY || d > LAST_DAY))
			input.setCustomValidity(`Проверьте год: можно от ${dayInput(FIRST_DAY)} до ${dayInput(LAST_DAY)}`);
		else input.setCustomValidity(d || !input.value ? '' : 'Напишите день так: 17.12.2026');
		fill(name, d ? WEEKDAY[weekday(d)].toLowerCase() : '');
	};
	const set = d => {
		input.value = dayInput(d);
		say();
	};
	input.addEventListener('keydown', e => {
		const by = {ArrowUp: 1, ArrowDown: -1}[e.key];
		if (!by) return;
		e.preventDefault();
		set(addDays(parseDay(input.value) || today(), by));
		change(parseDay(input.value));
	});
	input.addEventListener('input', say);
	input.addEventListener('change', () => {
		const d = parseDay(input.value);
		if (d) set(d);
		change(d);
	});
	say();
	return {
		el: h('span.daybox', input, name),
		set,
		get day() {
			return parseDay(input.value);
		}
	};
}
// The fields of a first and a last day. The last one follows, so that it is never the earlier one.
export function daySpan(first, last) {
	const to = dayField(last),
		from = dayField(first, day => day > to.day && to.set(day));
	return [from, to];
}
