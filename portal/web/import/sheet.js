// The step «Лист»: the sheet with its markup. The person selects cells and says what they are, and that becomes an answer.
import {button, field, fill, h, join, many, select} from '../lib/ui.js';
import {offerOf, saveMarkup} from './markups.js';
import {answerOf, sentence, withoutFile} from './preview.js';
import {boxOf, cellsIn, lookOf, rangeOf, sheetGrid} from './sheet_grid.js';
import {splitForm} from './split.js';

/**
 * @typedef {import('./send.js').Cell} Cell
 * @typedef {import('./send.js').Markup} Markup
 * @typedef {import('./send.js').Note} Note
 * @typedef {import('./send.js').Sheet} Sheet
 * @typedef {import('./send.js').SheetView} SheetView
 * @typedef {import('./preview.js').Talk} Talk
 * @typedef {import('./sheet_grid.js').Box} Box
 * @typedef {import('./sheet_grid.js').Place & {markups?: Record<string, string>, saved?: string, isOnlyHere?: boolean, before?: Before,
 *   steps?: Step[]}} View What the person looks at.
 * @typedef {[string, string][]} Step The answers that made the markup before a markup edit, in their order.
 * @typedef {{key: string, role: string, box?: Box, markup: Markup}} Before The last edit, and the markup before it.
 * @typedef {{kind: keyof ROLES, name: string, markup: Markup, sheets: Sheet[], questions: Note[], waiting?: Set<number>,
 *   repeated?: number, about?: (table: string) => string, turn: (sheet: number) => void}} Read
 *   `waiting` has the sheets with a question, and `repeated` counts the tables of this sheet that ask the same one.
 *   about() names what holds for all values of a table. turn() shows another sheet.
 */

const REST = {caption: 'Заголовок таблицы', none: 'Не читать'};
/** The roles that a person can give to cells, for each kind of file. @type {Record<string, Record<string, string>>} */
const ROLES = {
	marks: {
		value: 'Отметки',
		pupil: 'Ученики',
		day: 'Дни',
		month: 'Месяцы',
		period: 'Периоды',
		subject: 'Предметы',
		class: 'Классы',
		'given-name': 'Имена без фамилий',
		weight: 'Вес',
		work: 'Вид работы',
		part: 'Что в столбце',
		...REST
	},
	timetable: {
		value: 'Уроки',
		class: 'Классы',
		weekday: 'Дни недели',
		lesson: 'Номера уроков',
		time: 'Время',
		teacher: 'Учителя',
		room: 'Кабинеты',
		group: 'Группы',
		subject: 'Предмет учителя',
		week: 'Чётность недели',
		...REST
	},
	teaching: {value: 'Часы', teacher: 'Учителя', subject: 'Предметы', class: 'Классы', group: 'Группы', ...REST},
	topics: {value: 'Темы', lesson: 'Номера', hours: 'Часы', day: 'Даты', homework: 'Домашнее задание', none: REST.none}
};
/** The roles that only layout detection assigns. @type {Record<string, string>} */
const GUESSED = {
	label: 'Название столбца',
	year: 'Учебный год',
	patronymic: 'Отчества',
	born: 'Дата рождения',
	hours: 'Всего часов',
	'teacher-or-room': 'Учитель или кабинет'
};
const DETAILS = ['teacher', 'room', 'group', 'week', 'weight', 'work'],
	WHOLE = {top: 0, left: 0, bottom: 0, right: 0},
	CHANGES_NAMED = 8,
	QUESTIONS_AT_ONCE = 3,
	RADIOS_MAX = 5;

/** Whether a question is about the sheet itself. @param {Note} note */
export const isOfSheet = ({key = ''}) => /^(heading|sign|split|caption-of)-/.test(key);
/** @param {Talk['answers']} answers @returns {Step} */
const stepOf = answers => Object.entries(answers).filter(([key]) => key.startsWith('mark-') || key === 'markup');

/** An edit may replace an earlier one, so «Отменить последнее» needs all. @param {View} view @param {Talk['answers']} answers */
const remember = (view, answers) => (view.steps = [...(view.steps || []), stepOf(answers)]);

/**
 * @param {Before} gesture Without a box, the sheet is marked anew.
 * @param {View} view
 * @param {Talk} talk
 */
function makeGesture(gesture, view, {answers, choose}) {
	remember(view, answers);
	view.before = gesture;
	delete answers[gesture.key]; // A later gesture wins, so it goes to the end.
	if (!gesture.box) delete answers.markup;
	choose(gesture.key, gesture.role);
}

/** Earlier edits are kept: they still apply to other sheets. @param {Read} read @param {View} view @param {Talk} talk */
const startAnew = ({markup}, view, talk) => makeGesture({key: `mark-${markup.view?.sheet}-all`, role: 'none', markup}, view, talk);

/** @param {View} view @param {Talk} talk */
function undoGesture(view, {answers, reread}) {
	for (const [key] of stepOf(answers)) delete answers[key];
	Object.assign(answers, Object.fromEntries(view.steps?.pop() || []));
	view.before = undefined;
	reread();
}

/** How far the first cell of its lesson is from that of the sheet: down and across. @param {Cell & {row: number}} cell */
const offsetOf = ({row, column, within = 'A1'}) => [row - +within.slice(1), column - (within.charCodeAt(0) - 64)];

/**
 * The same cells counted within their lesson, if they are a part of one beside its first cell.
 * @param {SheetView} view
 * @param {Box} box
 */
function withinLesson(view, box) {
	const offsets = cellsIn(view, box)
		.filter(cell => cell.within)
		.map(offsetOf);
	if (!offsets.length) return undefined;
	const [[down, across]] = offsets,
		isOfRows = offsets.every(offset => offset[0] === down),
		isOfColumns = offsets.every(offset => offset[1] === across),
		[top, bottom] = isOfRows && box.top ? [box.top - down, box.bottom - down] : [0, 0],
		[left, right] = isOfColumns && box.left ? [box.left - across, box.right - across] : [0, 0];
	return top >= 0 && left >= 0 && (top > 1 || left > 1) ? rangeOf({top, left, bottom, right}) : undefined;
}

/**
 * @param {SheetView} view
 * @param {Cell & {row: number}} cell
 * @param {Read} read
 * @param {(role: string) => string} nameOf
 */
function explain(view, cell, {about}, nameOf) {
	/** @param {Cell & {row: number}} at */
	const recordsOf = at => view.records.filter(record => record.row === at.row && record.column === at.column),
		// A teacher, a room or the rest of a text is recorded with the other cells of its lesson.
		isPart = cell.within && !recordsOf(cell).length && ['value', 'axis'].includes(lookOf(cell)),
		lesson = isPart ? cellsIn(view, WHOLE).filter(other => other.within && `${offsetOf(other)}` === `${offsetOf(cell)}`) : [cell],
		records = lesson.flatMap(recordsOf),
		name = rangeOf({top: cell.row, left: cell.column, bottom: cell.row, right: cell.column});
	if (records.length)
		return records.map(({table, where, text, left_out: isOut}) =>
			h(
				'p',
				isOut ? 'Не запишем, причина на шаге «Проверка»: ' : isPart ? 'В этом уроке запишем: ' : 'Запишем: ',
				join([about?.(table), where]),
				': ',
				h('b', text)
			)
		);
	const why = {
		off: `Клетку ${name} не читаем.`,
		wait: `Клетка ${name} ждёт ответа на вопрос.`,
		wrong: `Клетку ${name} не удалось прочитать.`,
		value: `Клетка ${name} прочитана, но отдельной записи из неё нет. Если запись нужна, проверьте вопросы, заголовки и «Нужно исправить».`
	}[lookOf(cell)];
	return h('p', why || `Клетка ${name}: ${nameOf(cell.role).toLowerCase()}.`);
}

/**
 * The roles that the person can give to the selected cells.
 * @param {SheetView} sheet
 * @param {Read} read
 * @param {View} view
 * @param {Talk} talk
 * @param {(role: string) => string} nameOf
 */
function selectionOf(sheet, read, view, talk, nameOf) {
	if (!view.selection)
		return h(
			'p.dim',
			'Нажмите клетку, чтобы увидеть, как она будет записана. Буква выделяет весь столбец, а номер – всю строку.'
		);
	const box = boxOf(view.selection),
		cells = cellsIn(sheet, box),
		// A cell may be merged over the places of other parts, which it must not take in every lesson.
		[first] = cells,
		isMerged = cells.length === 1 && box.top === first.row && box.left === first.column && first.rows * first.columns > 1,
		within = withinLesson(sheet, isMerged ? {...box, bottom: box.top, right: box.left} : box),
		isOfData = cells.some(cell => cell.role === 'value' || cell.within);
	/** @type {(role: string, isInEach?: boolean) => void} */
	const say = (role, isInEach = DETAILS.includes(role) || (role === 'value' && box.top > 0 && box.left > 0)) => {
		// Leaving out a row or a mark applies to one pupil, and not to all similar sheets.
		const isHere = view.isOnlyHere || (role === 'none' && !isInEach && box.top > 0 && isOfData),
			key = `mark-${sheet.sheet}-${isHere ? rangeOf(box) : within && isInEach ? `${within}-each` : `${rangeOf(box)}-like`}`;
		makeGesture({key, role, box, markup: read.markup}, view, talk);
	};
	const onchange = (/** @type {{target: HTMLInputElement}} */ e) => (view.isOnlyHere = e.target.checked);
	return [
		h('h2', `Что в ${!box.top ? 'столбцах' : !box.left ? 'строках' : 'клетках'} ${rangeOf(box)}?`),
		h(
			'div.roles',
			Object.entries(ROLES[read.kind]).map(([role, name]) =>
				h('button.small', {onclick: () => say(role), 'data-role': role, 'data-key': 'grid'}, name)
			),
			within &&
				read.kind === 'timetable' &&
				h('button.small', {onclick: () => say('none', true), 'data-key': 'grid'}, 'Не читать ни в одном уроке')
		),
		h('label.tick', h('input', {type: 'checkbox', checked: view.isOnlyHere, onchange}), ' ', 'Только здесь, а не в похожих местах'),
		cells.length === 1 && [
			explain(sheet, cells[0], read, nameOf),
			sheet.splits
				.filter(({row, column}) => row === cells[0].row && column === cells[0].column)
				.map(({key, text, parts}, i, all) => [all.length > 1 && h('p', text), splitForm(key, parts, talk.choose)])
		]
	];
}

/**
 * @param {Note[]} questions
 * @param {Talk} talk
 */
function questionsOf(questions, talk) {
	const open = questions.filter(note => note.open),
		proposed = questions.filter(note => !note.open && !note.answered),
		answered = questions.filter(note => note.answered && isOfSheet(note));
	/** @param {Note} note */
	const ask = note =>
		h(
			note.open ? 'div.asks.open' : note.answered ? 'div.asks' : 'div.asks.proposed',
			h('h2', sentence(note.text)),
			note.where && h('p.dim', sentence(withoutFile(talk, note.where))),
			answerOf(note, talk, RADIOS_MAX)
		);
	/** @type {(title: string, notes: Note[]) => unknown} */
	const folded = (title, notes) => notes.length > 0 && h('details', h('summary', `${title}: ${notes.length}`), notes.map(ask));
	return [
		open.slice(0, QUESTIONS_AT_ONCE).map(ask),
		open.length > QUESTIONS_AT_ONCE &&
			h('p.dim', `Потом – ещё ${many(open.length - QUESTIONS_AT_ONCE, 'вопрос', 'вопроса', 'вопросов')}.`),
		proposed.slice(0, QUESTIONS_AT_ONCE).map(ask),
		folded('Проверьте ещё', proposed.slice(QUESTIONS_AT_ONCE)),
		folded('Ваши ответы', answered)
	];
}

/**
 * One question from many tables mostly means that a heading was missed. Pointing at it is quicker than all the answers.
 * @param {Read} read
 * @param {View} view
 * @param {Talk} talk
 */
function anewOf(read, view, talk) {
	const {repeated = 0} = read;
	return (
		repeated > QUESTIONS_AT_ONCE &&
		h(
			'div.anew',
			h('h2', `Один и тот же вопрос у ${many(repeated, 'таблицы', 'таблиц', 'таблиц')}`),
			h('p', 'Похоже, мы неверно поняли лист. Быстрее разметить его заново, чем отвечать о каждой.'),
			h('p', button('Разметить заново', () => startAnew(read, view, talk), 'button.small'))
		)
	);
}

/**
 * @param {Read} read
 * @param {View} view
 * @param {Talk} talk
 */
function actionsOf(read, view, talk) {
	const {answers, choose, redraw} = talk;
	const save = () =>
		saveMarkup(read.markup, view.saved || read.name, name => {
			view.saved = name;
			redraw();
		});
	const onchange = (/** @type {{target: HTMLInputElement}} */ e) => choose('captions', e.target.checked ? 'above' : undefined);
	return [
		read.kind === 'marks' &&
			!answers.markup &&
			h(
				'label.tick',
				h('input', {type: 'checkbox', checked: !!answers.captions, 'data-key': 'captions', onchange}),
				' ',
				'Заголовки стоят под таблицами'
			),
		h(
			'p.acts',
			!!view.steps?.length && button('Отменить последнее', () => undoGesture(view, talk), 'button.link'),
			button('Разметить заново', () => startAnew(read, view, talk), 'button.link'),
			Object.keys(read.markup.to_save?.answers || {}).some(key => key !== 'kind') &&
				button('Сохранить разметку', save, 'button.link')
		),
		view.saved && h('p.dim', `Разметка «${view.saved}» сохранена.`)
	];
}

/**
 * @param {SheetView} sheet
 * @param {(point: import('./sheet_grid.js').Point) => void} goTo
 */
function countsOf(sheet, goTo) {
	const cells = cellsIn(sheet, WHOLE),
		of = (/** @type {string[]} */ ...looks) => cells.filter(cell => looks.includes(lookOf(cell)));
	/** @type {(text: string, ...looks: string[]) => unknown} */
	const link = (text, ...looks) =>
		of(...looks).length > 0 && [', ', button(`${text} ${of(...looks).length}`, () => goTo(of(...looks)[0]), 'button.link')];
	return h(
		'p.under',
		sheet.rows_above + sheet.next_row > 0 && 'Показана часть листа. ',
		`Заполнено клеток: ${cells.length}. Читаем ${of('value').length}, заголовков и пояснений ${of('axis', 'label').length}`,
		link('не читаем', 'off'),
		link('ждут ответа', 'wait'),
		link('не удалось прочитать', 'wrong'),
		'.'
	);
}

/**
 * A markup edit also applies to similar places, so show what else it changed, or why it changed nothing.
 * @param {Markup} markup
 * @param {Before} before
 * @param {(point: import('./sheet_grid.js').Point) => void} goTo
 */
function changesOf({view: sheet, sheets}, {role, box = WHOLE, markup: old}, goTo) {
	if (!sheet || old.view?.sheet !== sheet.sheet) return false;
	/** @param {Cell & {row: number}} cell */
	const nameOf = ({row, column}) => rangeOf({top: row, left: column, bottom: row, right: column}),
		roles = new Map(cellsIn(old.view, WHOLE).map(cell => [nameOf(cell), cell.role]));
	for (const cell of cellsIn(sheet, box)) roles.delete(nameOf(cell));
	const cells = cellsIn(sheet, WHOLE).filter(cell => (roles.get(nameOf(cell)) ?? cell.role) !== cell.role),
		others = sheets.filter(({number, ranges}) => number !== sheet.sheet && `${ranges}` !== `${old.sheets.find(s => s.number === number)?.ranges}`);
	if (!others.length && JSON.stringify(sheet.rows) === JSON.stringify(old.view.rows))
		return (
			cellsIn(sheet, box).some(cell => cell.role !== role) &&
			h(
				'p.under.changes',
				{role: 'status'},
				'Ничего не изменилось. ',
				box.top
					? 'Проверьте ответы о заголовках этих клеток'
					: 'Целый столбец обходит заголовки и зачёркнутые строки. Выделите сами клетки',
				' или нажмите «Разметить заново».'
			)
		);
	return (
		cells.length + others.length > 0 &&
		h(
			'p.under.changes',
			{role: 'status'},
			cells.length > 0 && [
				`Изменились и другие клетки, всего ${cells.length}:`,
				cells.slice(0, CHANGES_NAMED).map(cell => [' ', button(nameOf(cell), () => goTo(cell), 'button.link')]),
				cells.length > CHANGES_NAMED ? '… ' : '. '
			],
			others.length > 0 && `Изменилось других листов: ${others.length}.`
		)
	);
}

/**
 * A workbook of any size is one screen, with one sheet at a time.
 * @param {Read} read
 * @param {View} view
 */
export function sheetChooser({markup, sheets, waiting, turn}, view) {
	const shown = markup.view,
		at = sheets.findIndex(sheet => sheet.number === shown?.sheet),
		like =
			shown?.like_sheets &&
			(shown.like_sheets + 1 >= sheets.length ? 'Остальные устроены так же' : `Так же устроены ещё ${shown.like_sheets}`);
	const onchange = (/** @type {{target: HTMLSelectElement}} */ e) => {
		Object.assign(view, {selection: undefined, scroll: undefined});
		turn(+e.target.value);
	};
	/** @param {Sheet} sheet */
	const option = ({number, title}) => [number, join([title || `Лист ${number}`, waiting?.has(number) && 'ждёт ответа'], ' – ')];
	return (
		sheets.length > 1 &&
		at >= 0 &&
		field(
			join([`Лист ${at + 1} из ${sheets.length}`, like], '. '),
			select(sheets.map(option), {'data-key': 'sheets', onchange}, shown?.sheet)
		)
	);
}

/**
 * @param {Read} read
 * @param {View} view
 * @param {Talk} talk
 */
export function sheetStep(read, view, talk) {
	const sheet = read.markup.view;
	if (!sheet) return questionsOf(read.questions, talk);
	const nameOf = (/** @type {string} */ role) =>
			role === 'none' ? '' : ROLES[read.kind][role] || GUESSED[role] || ROLES.timetable[role] || '',
		asked = new Set(read.questions.flatMap(note => (!note.answered && note.about) || [])),
		selected = h('div', {'aria-live': 'polite'}),
		onselect = () => fill(selected, selectionOf(sheet, read, view, talk, nameOf)),
		{box, goTo} = sheetGrid(sheet, view, {nameOf, asked, onselect, onenter: () => selected.querySelector('button')?.focus()});
	/** @type {(text: string, from: string) => HTMLElement} */
	const turn = (text, from) =>
		button(
			text,
			() => {
				Object.assign(view, {selection: undefined, scroll: undefined});
				talk.choose('view', from);
			},
			'button.small'
		);
	onselect();
	return [
		offerOf(read.markup, view, talk, () => remember(view, talk.answers)),
		h(
			'div.beside',
			h(
				'div',
				box,
				view.before && Object.keys(talk.answers).at(-1) === view.before.key && changesOf(read.markup, view.before, goTo),
				countsOf(sheet, goTo),
				h(
					'p.acts',
					sheet.rows_above > 0 && turn('К началу листа', `${sheet.sheet}-1`),
					sheet.next_row > 0 && turn(`Дальше, со строки ${sheet.next_row}`, `${sheet.sheet}-${sheet.next_row}`)
				)
			),
			h(
				'section.pointing',
				{'aria-label': 'Разметка', onkeydown: (/** @type {KeyboardEvent} */ e) => e.key === 'Escape' && box.focus()},
				selected,
				anewOf(read, view, talk),
				questionsOf(read.questions, talk),
				actionsOf(read, view, talk)
			)
		)
	];
}
