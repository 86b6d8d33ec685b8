// The tables of the files, each with its choices. A list of people is also shown as it will be recorded. What a person chooses becomes an answer.
import {button, field, h, join, many, region, select} from '../lib/ui.js';
import {asksOf, sentence} from './preview.js';

/**
 * @typedef {import('./send.js').Preview} Preview
 * @typedef {import('./send.js').Setting} Setting
 * @typedef {import('./send.js').Sheet} Sheet
 * @typedef {import('./send.js').Shown} Shown
 * @typedef {import('./preview.js').Talk} Talk
 */

const ROWS_AT_FIRST = 3,
	TABLES_UNFOLDED = 10;
/** @type {Record<string, string>} */
const KINDS = {marks: 'Отметки', people: 'Список людей', timetable: 'Расписание', teaching: 'Нагрузка', bells: 'Звонки'};

/** The value of a setting may be an id. @param {Setting} setting @param {Preview} preview */
export const settingText = ({choices, value}, preview) => preview.choices[choices].find(c => c.value === value)?.text || value;

/** @param {Shown} table */
const isWaiting = table => !table.left_out && table.settings.some(s => s.state === 'unknown');

/** While a table waits for an answer, nobody knows what will be recorded. @param {Shown} table */
function tallyOf(table) {
	const {file, recorded, left_out: leftOut} = table.tally;
	if (!file || isWaiting(table)) return table.summary;
	// The summary lacks the cells that are not read, and has the values that are left out.
	const read = table.kind === 'people' ? table.summary : `Прочитано ${table.summary.toLowerCase()}`;
	return `${read}. В файле ${file}, запишем ${recorded}, не запишем ${leftOut}${leftOut ? ': причины на шаге «Проверка»' : ''}`;
}

/**
 * @param {Setting} setting
 * @param {Preview} preview
 * @param {Talk} talk
 */
function chooserOf({label, key, state, value = '', input, choices}, preview, {choose}) {
	const options = preview.choices[choices].map(c => [c.value, sentence(c.text)]),
		onchange = (/** @type {{target: HTMLSelectElement}} */ e) => choose(key, e.target.value || undefined);
	if (!options.some(([known]) => known === value)) options.unshift([value, value || 'Выберите…']);
	const props = {'data-key': key, class: state === 'unknown' ? 'ask' : null, onchange};
	return field(
		state === 'guessed' ? `${label}, по догадке` : label,
		select(options, props, value),
		input && state === 'unknown' && h('input', {'aria-label': `${label}, если его нет в списке`, placeholder: 'или впишите: 5А', onchange})
	);
}

/**
 * Leaves out many tables at once. Earlier choices for single tables are discarded.
 * @param {Talk} talk
 * @param {Shown[]} tables
 * @param {string} key
 * @param {string | undefined} value
 * @param {string} [kept] The key of a table that is imported all the same.
 */
function chooseMany({answers, choose}, tables, key, value, kept) {
	for (const table of tables) delete answers[table.key];
	if (kept) answers[kept] = 'read';
	if (value) delete answers[key];
	choose(key, value);
}

/**
 * @param {Shown} table
 * @param {Preview} preview
 * @param {Talk} talk
 */
function othersOf({key, sheet, first_row: row}, {tables}, talk) {
	const below = tables.filter(other => other.sheet === sheet && other.first_row >= row),
		cut = () => chooseMany(talk, below, `below-${sheet}`, `${row}`);
	return [
		tables.filter(other => !other.left_out).length > 2 &&
			button('Загрузить только эту', () => chooseMany(talk, tables, 'tables', 'skip', key), 'button.link'),
		below.length > 2 &&
			tables.some(other => other.sheet === sheet && other.first_row < row) &&
			button('Не загружать эту и те, что ниже', cut, 'button.link')
	];
}

/**
 * Marks and lessons are seen on their sheet, so only their total is shown here.
 * @param {Shown} table
 * @param {number} number
 * @param {Talk} talk
 * @param {unknown} [more] What else the last line offers.
 */
function cellsOf(table, number, talk, more) {
	const {key, kind, head, rows, row_count: count} = table,
		sum = h('span', tallyOf(table), '.');
	if (kind !== 'people' && kind !== 'bells') return h('p.offers', sum, more);
	const shown = talk.unfolded.has(key) ? rows : rows.slice(0, ROWS_AT_FIRST);
	const unfold = () => {
		talk.unfolded.add(key);
		if (rows.length < count && talk.answers.show !== key) talk.choose('show', key);
		else talk.redraw();
	};
	const line = (/** @type {string[]} */ [label, ...cells]) =>
		h('tr', h('th', {scope: 'row'}, label), cells, (/** @type {string} */ text) => h('td', text));
	const heads = h('tr', head, (/** @type {string} */ text) => h('th', {scope: 'col'}, text));
	return [
		rows.length > 0 && region(`Таблица ${number}`, h('table', h('thead', heads), h('tbody', shown, line))),
		h('p.offers', sum, shown.length < count && button(`Все строки: ${count}`, unfold, 'button.link'), more)
	];
}

/**
 * @param {Shown} table
 * @param {number} number
 * @param {Preview} preview
 * @param {Talk} talk
 */
function pieceOf(table, number, preview, talk) {
	const {key, where, heading, settings, left_out: isOut} = table,
		place = join([where.replace(talk.file || '', '').replace(/^, /, ''), `строки ${table.first_row}–${table.last_row}`]),
		shown = preview.markup.view ? preview.tables.filter(other => other.sheet === table.sheet) : preview.tables,
		isFolded = shown.length > TABLES_UNFOLDED && !isWaiting(table) && !table.questions.length && !talk.unfolded.has(`${key} open`),
		skipped = settings.find(s => s.value === 'skip')?.key,
		flip = () => (skipped ? talk.choose(skipped, undefined) : talk.choose(key, isOut ? 'read' : 'skip'));
	const unfold = () => {
		talk.unfolded.add(`${key} open`);
		talk.redraw();
	};
	const header = h(
		'header',
		h('h2', `${number}. ${sentence(place)}`, isOut && ': не загружаем'),
		h(
			'span.dim',
			isFolded && !isOut
				? join([join(settings.map(s => settingText(s, preview))), tallyOf(table)], '. ')
				: join([KINDS[table.kind], heading && `В файле: «${heading}»`], '. ')
		),
		isFolded && !isOut && h('button.link', {onclick: unfold, 'data-key': `${key}-open`}, 'Показать'),
		h('button.small', {onclick: flip, 'data-key': key}, isOut ? 'Загружать' : 'Не загружать')
	);
	return h(
		isOut ? 'section.piece.out' : isWaiting(table) ? 'section.piece.waiting' : 'section.piece',
		{id: key},
		header,
		!isOut &&
			!isFolded && [
				h('div.settings', settings, (/** @type {Setting} */ s) => chooserOf(s, preview, talk)),
				settings.map(s => s.state === 'unknown' && h('p.question', sentence(s.question))),
				asksOf(preview.questions, table.questions, talk),
				cellsOf(table, number, talk, othersOf(table, preview, talk))
			]
	);
}

/**
 * A sheet with several tables can be left out at once. A sheet without tables is only named.
 * @param {Sheet} sheet
 * @param {number} count Of its tables.
 * @param {Talk} talk
 * @param {Sheet[]} sheets
 */
function sheetLine({number, title, hidden}, count, {answers, choose, reread}, sheets) {
	const key = `sheet-${number}`,
		name = title ? `«${title}»` : number,
		isOut = key in answers ? !answers[key] : hidden,
		flip = () => choose(key, key in answers ? undefined : isOut ? 'read' : ''),
		act = h('button.small', {onclick: flip, 'data-key': `${key}-whole`}, isOut ? 'Загружать' : 'Не загружать весь лист');
	// The last sheets often repeat a timetable by teachers or by rooms.
	const later = sheets.filter(other => other.number > number && !other.hidden && answers[`sheet-${other.number}`] !== '');
	const dropLater = () => {
		for (const other of later) answers[`sheet-${other.number}`] = '';
		reread();
	};
	const more = answers.view && later.length > 0 && [' ', button('Не загружать следующие листы', dropLater, 'button.link')];
	if (count) return (count > 1 || answers.view) && h('p.sheet', `Лист ${name}: ${many(count, 'таблица', 'таблицы', 'таблиц')} `, act, more);
	const why = !isOut ? 'Таблицы на нём не нашли' : hidden && 'Он скрыт в файле';
	return h('section.piece.out', h('header', h('h2', `Лист ${name}: не загружаем`), h('span.dim', why), isOut && act));
}

/**
 * @param {Preview} preview
 * @param {Sheet[]} sheets
 * @param {Talk} talk
 */
export function tablesStep(preview, sheets, talk) {
	const cuts = Object.keys(talk.answers).filter(key => key === 'tables' || key.startsWith('below-'));
	const restore = () => {
		for (const key of cuts.slice(1)) delete talk.answers[key];
		chooseMany(talk, preview.tables, cuts[0], undefined);
	};
	return [
		cuts.length > 0 && h('p.sheet', h('button.small', {onclick: restore}, 'Вернуть все таблицы')),
		sheets.map(sheet => {
			const own = preview.tables.filter(table => table.sheet === sheet.number),
				{view} = preview.markup;
			// Beside a sheet, show only its own tables, and the sheets that are not imported.
			if (view && view.sheet !== sheet.number && own.length) return false;
			return [
				(sheets.length > 1 || !own.length) && sheetLine(sheet, own.length, talk, sheets),
				own.map(table => pieceOf(table, preview.tables.indexOf(table) + 1, preview, talk))
			];
		})
	];
}

/**
 * The bar's text about the tables that wait for an answer, or false. It links to the first one.
 * @param {Preview} preview
 */
export function waitingTables({tables}) {
	const numbers = tables.flatMap((table, i) => (isWaiting(table) ? i + 1 : [])),
		go = () => /** @type {?HTMLElement} */ (document.querySelector('.piece select.ask'))?.focus(),
		text =
			numbers.length > 1
				? `Ждут ответа таблицы ${numbers.slice(0, TABLES_UNFOLDED).join(', ')}${numbers.length > TABLES_UNFOLDED ? '…' : ''}`
				: `Ждёт ответа таблица ${numbers[0]}`;
	return numbers.length > 0 && button(text, go, 'button.link');
}
