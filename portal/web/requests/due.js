// «Срок хранения вышел»: the report `retention`, from whose rows the head makes blocks. Nothing is erased by itself.
import {runReport} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {me} from '../lib/me.js';
import {button, fill, go, h, join, many} from '../lib/ui.js';
import {NOT_REACHED} from './counts.js';
import {UNANSWERED, WHAT_FOLLOWS} from './hide.js';
import {readWaiting} from './lists.js';
import {card, facts} from './parts.js';

/** @typedef {Record<string, any>} Row by the titles of the report's columns */

// The rows of one entry share the number of one erasure record, and each row has its own sheets in it.
const AT_ONCE = 50;

/** @param {string} hex */
const base64 = hex => btoa(String.fromCharCode(...(hex.match(/../g) || []).map(pair => parseInt(pair, 16))));

/** @param {Row} row */
const blockOf = row => ({
	person: row['Человек №'] ? String(row['Человек №']) : undefined,
	categories: [`TEXT_CATEGORY_${row.Категория}`],
	beforeIndex: row['До записи №'] ? String(row['До записи №']) : undefined,
	entryId: row.Запись ? base64(row.Запись) : undefined,
	reason: 'ERASURE_REASON_EXPIRED'
});

export default async function due() {
	/** @type {{rows: Row[]}} */
	const {rows} = await runReport(me.role, 'retention', {day: today()});
	if (!rows.length) return card('Срок хранения вышел', false, h('p.inset', 'Таких текстов сейчас нет.'));
	const waiting = await readWaiting(),
		sum = h('output'),
		ticks = rows.map(() => h('input', {type: 'checkbox', onchange: say})),
		chosen = () => rows.filter((row, i) => ticks[i].checked),
		texts = (/** @type {number} */ n) => many(n, 'текст', 'текста', 'текстов');
	function say() {
		// A row without a person has the texts of all other rows of its category.
		const whole = chosen().filter(row => !row['Человек №']),
			counted = chosen().filter(row => !whole.some(all => all !== row && all.Категория === row.Категория));
		fill(sum, texts(counted.reduce((n, row) => n + row.Текстов, 0)));
	}
	function tickFirst() {
		ticks.forEach((tick, i) => (tick.checked = i < AT_ONCE));
		say();
	}
	function build() {
		if (!chosen().length) throw Error('Отметьте, что скрыть.');
		if (chosen().length > AT_ONCE) throw Error(`За один раз можно скрыть не больше ${AT_ONCE} строк.`);
		return ['Скрыть тексты', ...chosen().map(row => ({textsBlocked: blockOf(row)}))];
	}
	/** @param {Row} row @param {number} i */
	const line = (row, i) =>
		h(
			'label.tick',
			ticks[i],
			h(
				'span',
				h('b', row['Чьи тексты']),
				' ',
				h('span.dim', row['Кто это']),
				h('small', join([`${row.Что}: ${texts(row.Текстов)}`, `Пора с ${row['Пора с']}`, row.Почему], '. ')),
				row.Категория === 'NAME' && waiting.has(String(row['Человек №'])) && h('small', h('b.warn', UNANSWERED))
			)
		);
	say();
	const kids = [rows.map(line), facts({Скрываем: sum, 'Не затронет': NOT_REACHED}), h('p.dim', WHAT_FOLLOWS)];
	return card(
		'Срок хранения вышел',
		button(rows.length > AT_ONCE ? `Отметить первые ${AT_ONCE}` : 'Отметить все', tickFirst, 'button.small'),
		h(
			'div.inset',
			h('p', 'Сам журнал ничего не удаляет. Отметьте, что школе больше не нужно.'),
			form({kids, build, then: () => go('requests'), go: 'Скрыть от всех'})
		)
	);
}
