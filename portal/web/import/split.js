// How the texts of lessons are split into subject, teacher, room and group: their list, and the form that corrects one.
import {field, h, heads, region} from '../lib/ui.js';

/**
 * @typedef {import('./columns.js').Choose} Choose
 * @typedef {import('./send.js').LessonText} LessonText
 */

const PARTS = ['Предмет', 'Учитель', 'Кабинет', 'Группа'];

/**
 * @param {string} key
 * @param {string} parts «Хор|Цой И. Л.|14|»
 * @param {Choose} choose
 * @param {string} focus The data-key of what has the focus afterwards.
 */
function formOf(key, parts, choose, focus) {
	const inputs = PARTS.map((name, i) => h('input', {value: parts.split('|')[i] || '', maxlength: 400, 'aria-label': name})),
		go = h('button.small', {'data-key': focus}, 'Так во всех клетках с этим текстом');
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		go.focus();
		choose(key, inputs.map(input => input.value.replaceAll('|', ' ').trim()).join('|'));
	}
	return h(
		'form',
		{onsubmit},
		PARTS.map((name, i) => field(name, inputs[i])),
		h('p.dim', 'Между группами ставьте косую черту с пробелами: Ким / Цой.'),
		go
	);
}

/** @type {(key: string, parts: string, choose: Choose) => HTMLElement} */
export const splitForm = (key, parts, choose) =>
	h('details.split', h('summary', 'Поправить предмет, учителя или кабинет'), formOf(key, parts, choose, 'grid'));

/**
 * A timetable has hundreds of texts, so a form is made only when it is opened.
 * @param {LessonText} listed
 * @param {Choose} choose
 */
function rowOf({key, text, count, parts, answered}, choose) {
	/** @type {HTMLElement | undefined} */
	let form;
	function onclick() {
		form?.remove();
		form = form ? undefined : h('tr.split', h('td', {colspan: PARTS.length + 3}, formOf(key, parts, choose, key)));
		opener.setAttribute('aria-expanded', `${!!form}`);
		if (!form) return;
		row.after(form);
		form.querySelector('input')?.focus();
	}
	const opener = h('button.link', {onclick, 'data-key': key, 'aria-expanded': 'false'}, 'Поправить'),
		row = h(
			'tr',
			h('th', {scope: 'row'}, text, answered && h('small', 'поправлено')),
			h('td', count),
			PARTS.map((name, i) => h('td', parts.split('|')[i])),
			h('td', opener)
		);
	return row;
}

/**
 * Lists each text of a timetable once. Texts that were split without guessing are folded.
 * @param {LessonText[]} texts
 * @param {Choose} choose
 */
export function textsOf(texts, choose) {
	const {compare} = new Intl.Collator('ru', {numeric: true}),
		sorted = [...texts].sort((a, b) => compare(a.text, b.text)),
		[guessed, plain] = [false, true].map(isPlain => sorted.filter(text => text.plain === isPlain));
	/** @type {(label: string, list: LessonText[]) => HTMLElement} */
	const table = (label, list) =>
		region(
			label,
			h(
				'table',
				heads('В клетке', 'Раз', PARTS, h('td')),
				h('tbody', list, (/** @type {LessonText} */ text) => rowOf(text, choose))
			)
		);
	return (
		texts.length > 0 &&
		h(
			'section.group.texts',
			h('div.cap', h('h2', `Тексты уроков: ${texts.length}`), h('span.dim', 'поправка действует во всех клетках с этим текстом')),
			guessed.length > 0 && table('Тексты уроков', guessed),
			plain.length > 0 && h('details', h('summary', `Прочитаны как есть: ${plain.length}`), table('Прочитаны как есть', plain))
		)
	);
}
