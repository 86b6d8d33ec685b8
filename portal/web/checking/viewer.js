// The chosen work: what is known of it, its photos, and the buttons that answer it.
import {RETURNED, WAITING} from '../diary/handed_in.js';
import {DEBT, rangeOf, spelled} from '../lib/marks.js';
import * as store from '../lib/store.js';
import {button, dialog, fill, h, hundredths, join, small} from '../lib/ui.js';
import {ACCEPT, marksOf} from './answers.js';
import {handedText} from './list.js';

/** @import {Row, Sheet} from './rows.js' */
/** @typedef {{answer: (sign: string) => void, sendBack: () => void, erase: () => void, undo: () => void, comment: () => void, dropText: () => void, steps: () => Node[]}} Acts */

export const NO_RETURN = 'Вернуть работу нельзя: задание больше не принимает фото.';
const TEXT_MAX = 500;
const USUAL = ['Фото не читается', 'Сделано не всё'];

/**
 * Asks what the pupil is to put right. The text is the same draft as the comment.
 * @param {Row} row
 * @param {import('./answers.js').Answers} answers
 * @param {(isConfirmed: boolean) => void} done
 */
export function askToReturn(row, answers, done) {
	const keep = () => answers.keep(row, {text: text.value}),
		/** @type {HTMLTextAreaElement} */
		text = h('textarea', {rows: 3, maxlength: TEXT_MAX, 'aria-label': 'Что исправить', value: answers.draftOf(row).text, oninput: keep}),
		error = h('p.bad', {role: 'alert'});
	/** @param {string} phrase */
	function add(phrase) {
		text.value = `${join([text.value.trim(), phrase], ' ')}.`;
		text.dispatchEvent(new Event('input'));
		text.focus();
	}
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		if (!text.value.trim()) fill(error, 'Напишите, что исправить.');
		else if (text.reportValidity()) close(true);
	}
	/** @param {boolean} isConfirmed */
	function close(isConfirmed) {
		el.close();
		done(isConfirmed);
	}
	const form = h(
			'form',
			{onsubmit, onkeydown: (/** @type {KeyboardEvent} */ e) => e.key === 'Enter' && !e.shiftKey && e.target === text && onsubmit(e)},
			text,
			h('p.chips', USUAL.map(phrase => button(phrase, () => add(phrase)))),
			h('p', h('small', `Прочтут ученик и родители. ${row.mark ? 'Прежняя отметка останется.' : 'Отметки пока не будет.'}`)),
			error,
			h('p.choice', h('button.go', 'Вернуть'), button('Отмена', () => close(false)))
		),
		/** @type {HTMLDialogElement} */ el = dialog('Вернуть на доработку', form, []);
	el.classList.add('returning');
	el.addEventListener('cancel', () => done(false));
}

/** @param {import('../page/model.js').Page} page @param {boolean} mayReturn */
function keysOf({isMarked, scale}, mayReturn) {
	const keys = [
		isMarked && [scale.hasPass ? '+ −' : rangeOf(scale), 'отметка и дальше'],
		['П', 'принять'],
		mayReturn && ['В', 'вернуть'],
		['К', 'комментарий'],
		['Enter', 'пропустить'],
		['↑ ↓', 'по списку'],
		['Пробел', 'крупнее'],
		['Ctrl Z', 'отменить']
	];
	return h('p.keys', keys.map(key => key && h('span', h('kbd', key[0]), ' ', key[1])));
}

/** What was said to this pupil, and what could not be said. @type {(row: Row, dismiss: () => void) => unknown[]} */
function notesOf({state, handed, answer, mark, comments, refused}, dismiss) {
	const isEarlier = state === WAITING || Number(answer?.recordedAtMs) < Number(handed?.recordedAtMs),
		title = state === RETURNED ? 'Возвращено' : isEarlier ? 'В прошлый раз' : 'Комментарий';
	return [
		refused && h('p.bad', {role: 'alert'}, h('b', 'Не записано. '), refused.why, ' ', !refused.conflict && small('Понятно, убрать', dismiss)),
		answer?.text && h('p', h('span.dim', `${title}: `), answer.text),
		mark && (state === WAITING || state === RETURNED) && h('p', h('span.dim', 'Уже стоит: '), spelled(mark.text)),
		comments.map(text => h('p', h('span.dim', 'Комментарий к уроку: '), text))
	];
}

/** Reusing the buttons for each work keeps the focus. @param {import('../page/model.js').Page} page @param {Acts} acts */
const buttonsOf = (page, acts) => ({
	digits: page.isMarked && h('div.digits', marksOf(page).reverse().map(mark => button(mark, () => acts.answer(mark)))),
	accept: button('Принять', () => acts.answer(ACCEPT)),
	sendBack: /** @type {HTMLElement} */ (button(['Вернуть ', h('span', 'на доработку')], acts.sendBack))
});

/**
 * @param {import('../page/model.js').Page} page
 * @param {import('./answers.js').Answers} answers
 * @param {HTMLElement} photos
 * @param {Acts} acts
 */
export function makeViewer(page, answers, photos, acts) {
	/** @type {Row | undefined} */
	let shown;
	const onkeydown = (/** @type {KeyboardEvent} */ e) => {
			if (e.key !== 'Enter' && e.key !== 'Escape') return;
			e.preventDefault();
			bar.classList.remove('unfolded');
			photos.focus();
			if (e.key === 'Enter') acts.comment();
		},
		oninput = () => shown && answers.keep(shown, {text: input.value}),
		label = 'Комментарий ученику и родителям',
		/** @type {HTMLInputElement} */ input = h('input', {'aria-label': label, placeholder: label, maxlength: TEXT_MAX, oninput, onkeydown});
	function toComment() {
		bar.classList.add('unfolded');
		input.focus();
	}
	const {digits, accept, sendBack} = buttonsOf(page, acts),
		/** @type {HTMLElement} */ bar = h('div.answer-bar', digits, accept, input, sendBack, button('Комментарий', toComment, 'button.phone'));
	const [title, notes, said, foot] = [h('div'), h('div.notes'), h('p.said', {role: 'status'}), h('footer', {tabindex: -1})],
		el = h('section.viewer', {'aria-label': 'Работа'}, h('header', title, acts.steps()), notes, photos, foot);
	let drawnSaid = '';

	/** The words of a refused answer come back into the field. */
	function dismiss() {
		if (!shown?.refused) return;
		answers.keep(shown, {text: answers.draftOf(shown).text || shown.refused.personal[0]?.text});
		store.dismiss(shown.refused);
	}
	/**
	 * @param {Sheet} sheet
	 * @param {Row | undefined} row
	 * @param {{last: string, warning: string}} news last: the answer that can be undone
	 */
	function draw({whyShut, whyClosed}, row, {last, warning}) {
		shown = row;
		const text = (row && answers.draftOf(row).text) || '',
			marksBefore = row && row.before.length > 0 && join([`Другие отметки: ${row.before.join(' ')}`, row.mean > 0 && `Средняя ${hundredths(row.mean)}`], '. '),
			mayErase = !whyShut && row && (row.mark || (row.answer && row.state !== WAITING));
		if (input.value !== text) input.value = text;
		fill(
			title,
			h('h2', row?.name || 'Выберите ученика в списке'),
			row && h('p.dim', row.handed && 'Сдано ', handedText(row), row.handed?.byGuardian && ', отправил родитель', marksBefore && `. ${marksBefore}`),
			mayErase && button(row.mark && row.state !== RETURNED ? 'Убрать отметку' : 'Убрать ответ', acts.erase, 'button.quiet.small')
		);
		fill(
			notes,
			warning && h('p.warn', {role: 'alert'}, warning),
			row && notesOf(row, dismiss),
			row && answers.hasLooseText(row) && h('p', 'Комментарий не записан. ', small('Стереть черновик', acts.dropText)),
			row?.handed && whyClosed && !whyShut && h('p.dim', NO_RETURN)
		);
		fill(accept, 'Принять ', page.isMarked && h('span', row?.mark && row.mark.text !== DEBT ? `с отметкой ${row.mark.text}` : 'без отметки'));
		sendBack.hidden = !!whyClosed;
		// A screen reader announces each change of this element.
		if (last !== drawnSaid) fill(said, last && [h('span', last), button('Отменить', acts.undo, 'button.quiet.small')]);
		drawnSaid = last;
		fill(foot, whyShut ? h('p.dim', h('b', 'Только чтение. '), whyShut) : row && [said, bar, keysOf(page, !whyClosed)]);
	}
	return {el, draw, toComment, foot: /** @type {HTMLElement} */ (foot)};
}
