// A card as it is printed: one sheet of A4. Numbers run down the columns, so a finger finds one quickly.
import {dayOf, dayText, now} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {h} from '../lib/ui.js';

const COLUMNS = 6;

/** @param {string[]} codes the first has the number 1 */
function codeTable(codes) {
	const rows = Math.ceil(codes.length / COLUMNS),
		cells = (/** @type {number} */ at) =>
			at < codes.length ? [h('th', at + 1), h('td', `${codes[at].slice(0, 4)} ${codes[at].slice(4)}`)] : [h('td'), h('td')],
		row = (/** @type {number} */ first) => h('tr', Array.from({length: COLUMNS}, (x, column) => cells(first + column * rows)));
	return h('table', h('tbody', Array.from({length: rows}, (x, first) => row(first))));
}

/** @param {string} name of its owner @param {{codes: string[], reserve: string[]}} card */
export function cardSheet(name, {codes, reserve}) {
	const day = dayOf(now());
	return h(
		'section.card',
		h('header', h('b', name), h('span', `${dayText(day)} ${Math.floor(day / 10000)}, ${school.name}`)),
		h('p', 'После пароля журнал назовёт номер кода. Не показывайте и не фотографируйте. Потеряли – скажите директору.'),
		codeTable(codes),
		h('p', h('b', 'Запасные коды.'), ' Вводите, только если журнал просит запасной код.'),
		codeTable(reserve)
	);
}
