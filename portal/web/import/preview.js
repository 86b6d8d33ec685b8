// The step «Проверка»: what an import would do, by name, and its questions.
import {grouped} from '../lib/desk.js';
import {button, h, join, select} from '../lib/ui.js';
import {splitForm} from './split.js';

/**
 * @typedef {import('./send.js').Answers} Answers
 * @typedef {import('./send.js').Note} Note
 * @typedef {import('./columns.js').Choose} Choose
 * @typedef {{answers: Answers, choose: Choose, unfolded: Set<string>, redraw: () => void, reread: () => void, file?: string}} Talk
 *   `unfolded` has the titles of the groups, and the kinds of notes, that are shown whole. `file` is the name of the only file.
 */

const NOTES_AT_FIRST = 20,
	NOTES_FEW = 5,
	RADIOS_MAX = 4;

/** @param {string} [text] */
export const sentence = (text = '') => text.charAt(0).toUpperCase() + text.slice(1);
/** The heading of the screen names the only file already. @param {Talk} talk */
export const withoutFile = ({file}, words = '') => (file ? words.replaceAll(`${file}, `, '') : words);
/** @param {Note} note */
const who = note => join([note.name, note.class]);

/**
 * @param {Note} note
 * @param {Talk} talk
 * @param {number} [radiosMax] More choices than these are a list.
 */
export function answerOf({key = '', name, text, choices = [], input, answer}, {answers, choose}, radiosMax = RADIOS_MAX) {
	const chosen = answers[key] ?? answer,
		label = name || text,
		onchange = (/** @type {{target: HTMLInputElement}} */ e) => choose(key, e.target.value.trim() || undefined);
	const options = choices.map(c => [c.value, sentence(c.text)]);
	const radio = (/** @type {string[]} */ [value, title]) =>
		h(
			'label',
			h('input', {type: 'radio', name: key, value, checked: value === chosen, 'data-key': key + value, onchange}),
			title
		);
	const typed = {
		'data-key': `${key}-typed`,
		placeholder: {date: 'дд.мм.гггг', class: '5А'}[input || ''],
		value: choices.some(c => c.value === chosen) ? '' : chosen,
		onchange
	};
	return h(
		'fieldset',
		h('legend.sr', label),
		options.length > radiosMax
			? select([['', 'Выберите'], ...options], {'aria-label': label, 'data-key': key, onchange}, chosen)
			: options.map(radio),
		input === 'lesson' && splitForm(key, chosen || '', choose),
		input &&
			input !== 'lesson' &&
			h(
				'label',
				key.startsWith('left') ? 'Выбыл, последний день' : {date: 'Верная дата', class: 'Класс'}[input] || 'Ответ',
				h('input', typed)
			)
	);
}

/**
 * @param {Note} note
 * @param {Talk} talk
 */
function tickOf({skip = '', name}, {answers, choose}) {
	const onchange = (/** @type {{target: HTMLInputElement}} */ e) => choose(skip, e.target.checked ? undefined : 'yes'),
		tick = h('input', {type: 'checkbox', checked: !answers[skip], 'data-key': skip, onchange});
	return h('label.tick', tick, ' записать', h('span.sr', ` ${name}`));
}

/**
 * @param {Note} note
 * @param {Talk} talk
 * @param {unknown} [more] Shown after the text.
 */
function lineOf(note, talk, more) {
	const where = withoutFile(talk, note.where),
		text = h('p', sentence(withoutFile(talk, note.text)), more);
	if (note.key) {
		const name = h('p', h('b', note.name), h('small', join([note.class, note.born, where])));
		return h(note.open ? 'li.asks.open' : 'li.asks', name, text, answerOf(note, talk));
	}
	const name = note.name ? h('p', {title: where}, who(note)) : where && h('p.dim', where);
	return h(name ? 'li' : 'li.whole', name, text, note.skip && tickOf(note, talk));
}

/**
 * The questions with these keys, for answering them beside their table.
 * @param {Note[]} questions
 * @param {string[]} keys
 * @param {Talk} talk
 */
export const asksOf = (questions, keys, talk) =>
	keys.length > 0 &&
	h(
		'ul.notes',
		questions.filter(note => keys.includes(note.key || '')).map(note => lineOf(note, talk))
	);

/**
 * The notes of each kind, in the order of their first ones.
 * @param {Note[]} notes
 */
const byKind = notes => grouped(notes, note => (notes.length > NOTES_FEW && note.kind) || note);

/**
 * One note stands for all of its kind, until they are unfolded. That is the next open question, or else the next without her answer.
 * What the person has answered stays, so that she can change it.
 * @param {string} title Of the section.
 * @param {Note[]} notes
 * @param {Talk} talk
 */
function linesOfKind(title, notes, talk) {
	if (notes.length === 1) return lineOf(notes[0], talk);
	const key = `${title} ${notes[0].kind}`,
		isWhole = talk.unfolded.has(key),
		open = notes.filter(note => note.open),
		next = open[0] || notes.find(note => note.key && !talk.answers[note.key]),
		few = notes.filter(note => note === next || talk.answers[note.key || ''] || talk.answers[note.skip || '']),
		shown = isWhole ? notes : few.length ? few : [notes[0]];
	const onclick = () => {
		// A folded section is drawn anew too, and must not close.
		talk.unfolded.add(title);
		if (!talk.unfolded.delete(key)) talk.unfolded.add(key);
		talk.redraw();
	};
	const count = join([`Всего таких: ${notes.length}`, open.length > 0 && `без ответа: ${open.length}`]),
		toggle = h('button.link', {onclick, 'aria-expanded': `${isWhole}`, 'data-key': key}, count);
	return shown.map((note, i) => lineOf(note, talk, i === 0 && [' ', toggle]));
}

/**
 * A section of the preview. An empty one is left out. Every kind with an open question is shown, however many there are.
 * @param {string} title
 * @param {Note[]} notes
 * @param {Talk} talk
 * @param {{hint?: unknown, look?: string, isFolded?: boolean, count?: number}} [more]
 */
export function group(title, notes, talk, {hint, look = '', isFolded = false, count = notes.length} = {}) {
	if (!notes.length) return false;
	const isWhole = talk.unfolded.has(title),
		kinds = byKind(notes),
		shown = kinds.filter((alike, i) => isWhole || i < NOTES_AT_FIRST || alike.some(note => note.open)),
		rest = notes.length - shown.flat().length;
	const unfold = () => {
		talk.unfolded.add(title);
		talk.redraw();
	};
	const list = h(
		`ul.notes${look}`,
		shown.map(alike => linesOfKind(title, alike, talk)),
		rest > 0 && h('li.whole', h('p', button(`Показать ещё ${rest}`, unfold, 'button.link')))
	);
	const heading = count ? `${title}: ${count}${count < notes.length ? ` из ${notes.length}` : ''}` : `${title}: всё решено`;
	return isFolded
		? h('details.group', {open: isWhole || notes.some(note => talk.answers[note.key || ''] || talk.answers[note.skip || ''])}, h('summary', h('b', heading), ' ', h('span.dim', hint)), list)
		: h('section.group', h('div.cap', h('h2', heading), h('span.dim', hint)), list);
}

/**
 * The section «Не прочитано». A heading or a signature that each sheet repeats has one line.
 * @param {Note[]} notes
 * @param {Talk} talk
 * @param {boolean} isFolded
 */
export function unreadGroup(notes, talk, isFolded) {
	const lines = grouped(notes, note => (note.name || note.key ? note : note.text)).map(([first, ...rest]) =>
		rest.length ? {...first, where: join([first.where, `таких мест ещё ${rest.length}`], '; ')} : first
	);
	return group('Не прочитано', lines, talk, {isFolded, hint: 'проверьте, нет ли здесь нужного: в журнал это не попадёт'});
}

/**
 * The bar's text about the open questions. It links to the first one.
 * @param {Note[]} notes
 */
export function openQuestions(notes) {
	const open = notes.filter(note => note.open),
		go = () => /** @type {?HTMLElement} */ (document.querySelector('.asks.open :is(input, select)'))?.focus();
	const text = open.length > 1 ? `Осталось вопросов: ${open.length}` : join(['Остался вопрос', open[0]?.name], ': ');
	return open.length > 0 && button(text, go, 'button.link');
}
