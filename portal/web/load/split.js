// The form in which a person says how one text of a lesson is split into subject, teacher, room and group.
import {field, h} from '../lib/ui.js';

const PARTS = ['Предмет', 'Учитель', 'Кабинет', 'Группа'];

/**
 * @param {string} key
 * @param {string} parts «Хор|Цой И. Л.|14|»
 * @param {import('./columns.js').Choose} choose
 */
export function splitForm(key, parts, choose) {
	const inputs = PARTS.map((name, i) => h('input', {value: parts.split('|')[i] || '', maxlength: 400, 'aria-label': name}));
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		choose(key, inputs.map(input => input.value.replaceAll('|', ' ').trim()).join('|'));
	}
	return h(
		'details.split',
		h('summary', 'Поправить предмет, учителя или кабинет'),
		h(
			'form',
			{onsubmit},
			PARTS.map((name, i) => field(name, inputs[i])),
			h('p.dim', 'Между группами ставьте косую черту с пробелами: Ким / Цой.'),
			h('button.small', {'data-key': 'grid'}, 'Так во всех клетках с этим текстом')
		)
	);
}
