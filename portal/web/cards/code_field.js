// The field for a code from the printed card.
import {fill, h} from '../lib/ui.js';

/** What the portal asks for: a code by its number, or the reserve code of a day. @typedef {{number?: number, reserveDay?: number}} Asked */

/**
 * Draws the field into the box, and gives it the focus.
 * @param {HTMLElement} box
 * @param {Asked} asked
 * @returns {HTMLInputElement}
 */
export function codeField(box, {number, reserveDay}) {
	const input = h('input', {id: 'c', inputmode: 'numeric', required: true, placeholder: '8 цифр'});
	fill(
		box,
		h('label', {for: 'c'}, number ? `Код № ${number} с вашей карточки` : `Запасной код № ${reserveDay} с карточки`),
		!number && h('small', 'Журнал сейчас не принимает записи. С запасным кодом можно читать, а ваши записи подождут.'),
		input
	);
	input.focus();
	return input;
}
