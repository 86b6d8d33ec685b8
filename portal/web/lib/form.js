// Forms that record something in the journal.
import {h, fill, button, field} from './ui.js';
import {about, record} from './store.js';

export const alert = () => h('p.bad', {role: 'alert'});

// What a form does. What is refused stays in it, with the reason.
export const attempt = act => async e => {
	e.preventDefault();
	const el = e.target.closest('form'),
		error = el.querySelector('[role=alert]'),
		go = el.querySelector('[type=submit]');
	go.disabled = true;
	fill(error);
	try {
		await act(el);
	} catch (failure) {
		fill(error, failure.message);
	}
	go.disabled = false;
};
// build() gives [what, event, event …].
// draft: {drop, keep}. What was typed is an entry from here on, and a draft again if the entry is refused.
const submit = (build, then, draft) =>
	attempt(async el => {
		const recording = record(...(await build()));
		draft?.drop();
		const entry = await recording.catch(error => {
			if (el.isConnected) draft?.keep();
			throw error;
		});
		try {
			await then(entry);
		} catch (error) {
			throw Error(`Записано, но страница не обновилась. ${error.message}`);
		}
	});
export const shortForm = (look, build, then, ...kids) => h(look, {onsubmit: submit(build, then)}, kids, alert());
// fields: {label: field}. build() gets what stands in them, in this order.
const show = fields => Object.entries(fields).map(([label, f]) => field(label, f.el || f));
const read = (fields, build) => () => build(...Object.values(fields).map(f => (f.el ? f.day : f.value?.trim())));
/**
 * @type {(how: {title?: string, fields?: object, kids?: unknown, build: Function, then: Function, go?: string,
 *   back?: Function, no?: string, draft?: {drop: Function, keep: Function}}) => HTMLElement}
 */
export const form = ({title, fields = {}, kids, build, then, go = 'Записать', back, no = 'Отмена', draft}) =>
	h(
		'form',
		{onsubmit: submit(read(fields, build), then, draft)},
		title && h('h3', title),
		show(fields),
		kids,
		alert(),
		h('p.choice', h('button.go', go), back && button(no, back))
	);
// A button that records something.
export const press = (text, build, then) => shortForm('form', build, then, h('button.small', text));

// A line of fields beside what it is about. Escape takes it away.
export function line(fields, go, build, then) {
	const done = entry => {
			el.remove();
			return then(entry);
		},
		el = shortForm('form.writing', read(fields, build), done, show(fields), h('button.go', go));
	el.addEventListener('keydown', e => e.key === 'Escape' && el.remove());
	// As soon as the caller has put it in its place: a later change of the focus would take what is typed to another field.
	queueMicrotask(() => {
		const first = el.querySelector('input, select');
		first?.focus();
		first?.select?.(); // A text that is there already is a proposal.
	});
	return el;
}

const iso = day => String(day).replace(/(....)(..)(..)/, '$1-$2-$3');
// «Фамилия Имя Отчество» as an event has it.
export function named(person, name, birth = 0) {
	const [surname, given, ...rest] = name.trim().split(/\s+/);
	if (!given) throw Error(`Напишите фамилию и имя: «${name}»`);
	return {
		person,
		surnamePart: about(person, surname),
		givenNamePart: about(person, given),
		patronymicPart: about(person, rest.join(' ')),
		birthDatePart: about(person, birth ? iso(birth) : '')
	};
}
