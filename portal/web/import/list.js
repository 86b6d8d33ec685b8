// «Загрузить список»: pupils with their parents, the staff, old marks or the timetable, from a file or a pasted table.
// Nothing is recorded before the person confirms the preview.
import {button, dayField, field, fill, go, h, join, many, select, tabs} from '../lib/ui.js';
import {dayInput, today, when} from '../lib/dates.js';
import {classOf, me, refresh, school} from '../lib/me.js';
import {ask, record} from './send.js';
import {COLUMNS, confirmBar, DONE, FILE, fileStep, makeFrame, nameOf, PREVIEW, SHEET_STEPS} from './steps.js';
import {columnsStep} from './columns.js';
import {sheetAnswers} from './markups.js';
import {isOfSheet, sheetChooser, sheetStep} from './sheet.js';
import {textsOf} from './split.js';
import {weeksOf} from './weeks.js';
import {settingText, tablesStep, waitingTables} from './tables.js';
import {group, openQuestions, unreadGroup} from './preview.js';

/**
 * @typedef {import('./send.js').Answers} Answers
 * @typedef {import('./send.js').Note} Note
 * @typedef {import('./send.js').Preview} Preview
 * @typedef {{load: string, author: string, events: number, persons: number, marks: number, timetables: number,
 *   teaching: number, members: number, finished: boolean, council?: Council}} PastLoad
 * @typedef {{year: string, step: string, protocol: string, order: string, pupils: number, name: string}} Council
 * @typedef {{title: string, text: string, answers: Answers, back: () => Promise<void>, recorded?: () => void}} Given
 *   The table of «Итоги года», in place of a file. Without a text the year's recorded decisions are shown. back() returns to the table.
 */

/** The role that can record what this user may not. */
const superior = () => (me.role === 'ROLE_SECRETARY' ? 'завуч или директор' : 'директор');

/** @type {Record<string, {name: string, hint: string, answers: Answers, go: string, isForHeads?: boolean}>} */
const KINDS = {
	pupils: {
		name: 'Ученики и родители',
		hint: 'Excel, Word или CSV. Подойдёт ваш обычный список: ФИО, класс, дата рождения, родители.',
		answers: {kind: 'people'},
		go: 'Записать изменения'
	},
	staff: {
		name: 'Сотрудники',
		hint: 'Excel, Word или CSV: ФИО, дата рождения, должность, классное руководство.',
		answers: {kind: 'people', role: 'teacher'},
		go: 'Записать изменения'
	},
	timetable: {
		name: 'Расписание',
		hint: 'Таблица по классам или по дням, список уроков или XML из aSc Расписания.',
		answers: {kind: 'timetable'},
		go: 'Записать расписание',
		isForHeads: true
	},
	groups: {
		name: 'Состав групп',
		hint: 'ФИО учеников и столбец с группой, например «Группа по английскому». Группу называют номером, словом или фамилией учителя.',
		answers: {kind: 'groups'},
		go: 'Записать состав',
		isForHeads: true
	},
	teaching: {
		name: 'Нагрузка',
		hint: 'Учитель, предмет, классы и часы. Расписание от неё не меняется.',
		answers: {kind: 'timetable'},
		go: 'Назначить учителей',
		isForHeads: true
	},
	marks: {
		name: 'Прежние отметки',
		hint: 'Таблицы классов: ученики в строках, а в столбцах дни, предметы или четверти. Можно несколько файлов сразу.',
		answers: {kind: 'marks'},
		go: 'Записать отметки'
	}
};
/** @type {(typeof KINDS)[string]} */
const DECISIONS = {name: '', hint: '', answers: {kind: 'decisions'}, go: 'Записать решения'};
/** @type {Record<string, string>} */
const COUNTED = {marks: 'отметок', absences: 'пропусков', finals: 'итоговых', lessons: 'уроков', posts: 'назначений', bells: 'звонков'};
const NOTHING_YET = 'Пока ничего не записано.';
const LEAVE = 'Выйти без записи';

/**
 * Joins the notes that follow each other and are about one person.
 * @param {Note[]} notes
 */
function byPerson(notes) {
	/** @type {Note[]} */
	const joined = [];
	for (const note of notes) {
		const last = joined.at(-1);
		if (note.name && last?.name === note.name && last.person === note.person) last.text += `. ${note.text}`;
		else joined.push({...note});
	}
	return joined;
}
/**
 * @param {string} title
 * @param {Note[]} notes
 */
function fact(title, notes) {
	const names = [...new Set(notes.map(note => note.name || note.text))],
		rest = names.length > 12 && ` и ещё ${names.length - 10}`;
	return names.length > 0 && [h('dt', title), h('dd', join(rest ? names.slice(0, 10) : names, '; '), rest)];
}

/**
 * How many of the tables ask the same thing, each with a question of its own.
 * @param {import('./send.js').Shown[]} tables
 */
function mostAlike(tables) {
	const open = tables.flatMap(table => table.settings.filter(s => s.state === 'unknown')),
		kinds = [...new Set(open.map(s => s.what))];
	return Math.max(0, ...kinds.map(what => new Set(open.filter(s => s.what === what).map(s => s.key)).size));
}

/** Whether the note is about a guardian who is not in the file. @param {Note} note */
const isOfAccess = note => !!note.key?.startsWith('access-');
/** Adds the text to the name for fact(), where a name alone would mislead. @param {Note} note */
const withText = note => ({...note, name: join([note.name, note.text], ': ')});
/** Adapts a note for fact(), whose title already says that it is done. @param {Note} note */
const asUndone = note => ({...note, text: note.text.replace(/^Отменяется: /, '')});

/** @param {Council} council */
const decidedText = ({pupils, name, protocol, order}) =>
	join(
		[pupils > 1 ? many(pupils, 'ученик', 'ученика', 'учеников') : name, protocol && `Протокол № ${protocol}`, order && `Приказ № ${order}`],
		'. '
	);
/** @param {PastLoad} past */
const contentsOf = ({persons, marks, timetables, teaching, members, events}) =>
	join([
		persons > 0 && many(persons, 'новый человек', 'новых человека', 'новых человек'),
		marks > 0 && many(marks, 'отметка', 'отметки', 'отметок'),
		// A timetable also opens pages and names their teachers.
		timetables > 0 ? 'Расписание' : teaching > 0 ? 'Нагрузка' : members > 0 && 'Состав групп'
	]) || many(events, 'изменение', 'изменения', 'изменений');
/** @param {Preview} preview */
function decisionCounts({new: added, changed, moved}) {
	const [decided, placed] = [[...added, ...changed], moved].map(
		notes => new Set(notes.flatMap(note => note.person || [])).size
	);
	return join([decided && `Решений: ${decided}.`, placed && `Переводов и выбытий: ${placed}.`], ' ');
}
/**
 * A secretary checks a list by the number of its pupils, so they are counted apart.
 * @param {Note[]} notes What a list of people adds.
 */
function newcomers(notes) {
	const pupils = notes.filter(note => note.name && note.class).length,
		classes = notes.filter(note => !note.name && note.class).length,
		adults = notes.filter(note => note.name && !note.class).length;
	return join([
		pupils > 0 && many(pupils, 'ученик', 'ученика', 'учеников'),
		adults > 0 && many(adults, 'взрослый', 'взрослых', 'взрослых'),
		classes > 0 && many(classes, 'класс', 'класса', 'классов')
	]);
}

/**
 * @param {HTMLElement} root
 * @param {string} [kindName]
 * @param {string} [from] The id of a class, or the screen to return to: "start", "year" or "groups".
 * @param {string} [division] Its name, for a list of groups that does not tell it.
 */
export function loadList(root, kindName = 'pupils', from = '', division = '') {
	walk(root, KINDS[kindName] || KINDS.pupils, from, undefined, decodeURIComponent(division));
}
/** @param {HTMLElement} root @param {Given} given */
export const loadTable = (root, given) => walk(root, DECISIONS, 'year', given);

/**
 * @param {HTMLElement} root
 * @param {(typeof KINDS)[string]} kind
 * @param {string} from
 * @param {Given} [given]
 * @param {string} [division]
 * @param {import('./send.js').Source[]} [opened] Files that were first taken for another kind.
 */
function walk(root, kind, from, given, division, opened) {
	const isHead = me.role !== 'ROLE_SECRETARY',
		isTimetable = kind.answers.kind === 'timetable',
		title = `Загрузить ${kind === KINDS.teaching ? 'нагрузку' : isTimetable ? 'расписание' : kind === KINDS.marks ? 'отметки' : 'список'}`,
		kindName = Object.keys(KINDS).find(name => KINDS[name] === kind) || '',
		hasMarkup = isTimetable || kind === KINDS.marks,
		frame = given
			? makeFrame(root, given.title, ['Таблица', '', 'Проверка', 'Готово'])
			: makeFrame(root, title, hasMarkup ? SHEET_STEPS : undefined),
		undoText = given ? 'Отменить запись' : 'Отменить загрузку',
		wayBack = {start: 'К настройке школы', year: 'Ко всем шагам', groups: 'К группам'}[from],
		leave = () => go(wayBack ? from : isTimetable ? 'plan' : 'people');
	/** @type {import('./send.js').Source[]} */
	let sources = [];
	/** @type {Answers} */
	let answers = {};
	/** @type {Preview} */
	let preview;
	/** @type {import('./send.js').Sheet[]} */
	let sheets = [];
	/** @type {import('./columns.js').View & import('./sheet.js').View & {weekOf?: string}} */
	let view = {};
	let draw = drawFile,
		pasted = '',
		takeBack = '';
	const unfolded = new Set(),
		hasColumns = () => !takeBack && (preview.tables.length > 0 || sheets.some(s => s.table) || isChosen() || (hasMarkup && sheets.length > 0)),
		isChosen = () => sheets.some(s => `sheet-${s.number}` in answers),
		asked = () => ({answers, takeBack}),
		subtitle = () => (takeBack || given ? '' : nameOf(sources)),
		sent = () => (takeBack ? [] : sources);
	const talk = () => ({answers, choose, unfolded, redraw: () => draw(), reread: () => compare(draw), file: sources.length === 1 ? sources[0].name : ''});
	/** @param {() => void} step */
	const turn = step => {
		frame.say();
		draw = step;
		draw();
	};

	/**
	 * Asks for the preview, and draws a step with it.
	 * @param {() => void} step
	 * @param {boolean} [withSheets]
	 */
	function compare(step, withSheets = step === drawColumns) {
		frame.wait(
			'Сравниваем с журналом…',
			() => ask('preview', {...asked(), sheets: withSheets}, sent()),
			result => {
				preview = result;
				sheets = preview.sheets || sheets;
				turn(step);
			}
		);
	}
	/** @type {import('./columns.js').Choose} */
	function choose(key, value) {
		if (answers[key] === value) return;
		if (value === undefined) delete answers[key];
		else answers[key] = value;
		compare(draw);
	}

	// ---- «Файл» ----

	function toFirstStep() {
		if (given) frame.wait('Открывается…', given.back, () => {});
		else turn(drawFile);
	}
	/** @param {Given} table */
	function openGiven(table) {
		const past = h('div');
		frame.show(FILE, '', [past, h('p.choice', button('К таблице', toFirstStep))]);
		sources = [{content: new Blob([table.text])}];
		answers = {...kind.answers, ...table.answers};
		if (table.text) compare(drawDecisions);
		else listLoads(past);
	}

	const kinds = Object.entries(KINDS).filter(([, k]) => isHead || !k.isForHeads);
	/** @type {Parameters<typeof fileStep>[1]} */
	function take(chosen, text) {
		const className = from && classOf(from).name;
		[sources, pasted, sheets, view] = [chosen, text, [], {}];
		answers = {...kind.answers, ...(className && {class: className}), ...(hasMarkup && sheetAnswers())};
		if (kind === KINDS.groups) Object.assign(answers, {year: school.year?.year}, division && {division});
		// In summer the wizard prepares the year that comes next.
		const {firstDay = 0} = /** @type {{firstDay?: number}} */ (school.year || {});
		if (wayBack && firstDay > today()) answers.day = dayInput(firstDay);
		unfolded.clear();
		compare(
			() => turn(hasColumns() ? drawColumns : sheets.length || !preview.faults.length ? drawPreview : drawUnread),
			true
		);
	}
	function drawFile() {
		const past = h('div');
		takeBack = '';
		frame.show(FILE, '', [
			h(
				'div.tools',
				tabs(
					'Что загрузить',
					kinds.map(([name, k]) => [k.name, k === kind, () => go('load', name, ...(from ? [from] : []))])
				)
			),
			kind === KINDS.marks && keptFrom(),
			fileStep({kind: kindName, hint: kind.hint, multiple: true, text: pasted}, take, message => frame.say(message)),
			past
		]);
		fill(
			past,
			h(
				'details.group',
				{ontoggle: () => listLoads(past.querySelector('div'))},
				h('summary', h('b', 'Прежние загрузки')),
				h('div')
			)
		);
	}
	function keptFrom() {
		const said = school.keptFrom;
		return h(
			said ? 'p.lede' : 'p.band.warn',
			said
				? `Журнал ведётся здесь с ${dayInput(said)}. Загрузить можно отметки за дни до этого.`
				: 'Сначала завуч или директор указывает в разделе «Школа», с какого дня журнал ведётся здесь.'
		);
	}
	// A file that is no table at all leaves the person at the first step.
	function drawUnread() {
		turn(drawFile);
		const [{text, where}] = preview.faults;
		frame.say(h('b', join([where, text], ': '), '.'), ' Можно также скопировать таблицу и вставить её сюда.');
	}
	/** @param {HTMLElement} box */
	async function listLoads(box) {
		/** @param {PastLoad} past */
		const line = past =>
			h(
				'li',
				h('p', join([when(+past.load), past.author])),
				h(
					'p',
					past.council ? [h('b', past.council.step), `: ${decidedText(past.council)}.`] : `${contentsOf(past)}.`,
					!past.finished &&
						h('b.warn', ` Не закончена: ${past.council ? 'запишите итоги года' : 'загрузите тот же файл'} ещё раз.`)
				),
				button(undoText, () => undo(past.load), 'button.small')
			);
		try {
			/** @type {{loads: PastLoad[]}} */
			const {loads} = await ask('loads', {}),
				shown = loads.filter(past => !given || past.council?.year === given.answers.year),
				none = given ? 'Решений за этот год ещё не записывали.' : 'Загрузок ещё не было.';
			fill(box, shown.length ? h('ul.notes', shown, line) : h('p.dim', none));
		} catch (error) {
			fill(box, h('p.bad', /** @type {Error} */ (error).message));
		}
	}

	// ---- «Таблицы» ----

	/** The settings that the file may not specify. @param {unknown} [first] */
	function settings(first) {
		/** @type {(key: string, label: string, names: string[]) => HTMLElement} */
		const chooser = (key, label, names) => {
			const onchange = (/** @type {{target: HTMLSelectElement}} */ e) => choose(key, e.target.value || undefined);
			return field(label, select([['', 'Как в файле'], ...names.map(n => [n, n])], {'data-key': key, onchange}, answers[key]));
		};
		/** @param {{name: string}[]} list */
		const names = list => list.map(x => x.name);
		const day = dayField(0, (d = 0) => choose('day', dayInput(d) || day.el.firstChild.value.trim() || undefined)),
			onchange = (/** @type {{target: HTMLInputElement}} */ e) => choose('order', e.target.value.trim() || undefined);
		Object.assign(day.el.firstChild, {value: answers.day || ''}).dataset.key = 'day';
		// One import records one kind of data, so the choice applies to all its tables.
		const reread = (/** @type {{target: HTMLSelectElement}} */ e) =>
			walk(fill(root), KINDS[e.target.value], from, undefined, division, sources);
		const what = select(
			kinds.map(([name, k]) => [name, k.name]),
			{'data-key': 'kind', onchange: reread},
			kindName
		);
		return h(
			'div.settings',
			first,
			(draw === drawColumns || !hasColumns()) && field('Что в файле', what),
			kind !== KINDS.staff && school.classes.length > 0 && chooser('class', 'Класс, если он не указан', names(school.classes)),
			kind === KINDS.marks && chooser('subject', 'Предмет, если он не указан', names(school.subjects)),
			kind !== KINDS.marks &&
				draw === drawPreview &&
				field(isTimetable ? 'С какого дня, если не с сегодняшнего' : 'С какого дня', day.el),
			kind === KINDS.pupils &&
				draw === drawPreview &&
				field('Приказ', h('input', {maxlength: 60, value: answers.order, placeholder: '№ 45', 'data-key': 'order', onchange}))
		);
	}
	function drawSheet() {
		const {tables, markup} = preview,
			settingKeys = new Set(tables.flatMap(table => table.settings.map(s => s.key))),
			questions = preview.questions.filter(note => isOfSheet(note) || settingKeys.has(note.key || '')),
			waiting = openQuestions(questions),
			sums = new Map();
		for (const [what, count] of tables.flatMap(t => (t.left_out ? [] : Object.entries(t.counts))))
			sums.set(COUNTED[what], (sums.get(COUNTED[what]) || 0) + count);
		/** @type {import('./sheet.js').Read} */
		const read = {
			kind: kindName,
			name: nameOf(sources),
			markup,
			sheets: sheets.filter(({number}) => markup.sheets.some(marked => marked.number === number)),
			questions,
			waiting: new Set(tables.filter(t => !t.left_out && t.settings.some(s => s.state === 'unknown')).map(t => t.sheet)),
			repeated: mostAlike(tables.filter(t => !t.left_out && t.sheet === markup.view?.sheet)),
			// The place of a lesson names its class already.
			about: key => join(tables.find(t => t.key === key && t.kind === 'marks')?.settings.filter(s => /class|subject/.test(s.what)).map(s => settingText(s, preview)) || []),
			turn: number => choose('view', `${number}`)
		};
		const found = sums.size > 0 && `Нашли: ${join([...sums].map(sum => sum.join(' ')))}.`;
		frame.show(
			COLUMNS,
			nameOf(sources),
			[
				h('p.lede', 'Вот ваш лист и как мы его поняли. Если неверно, выделите клетки и скажите, что в них.'),
				settings(sheetChooser(read, view)),
				sheetStep(read, view, talk()),
				group('Нужно исправить', preview.faults, talk(), {look: '.faulty', hint: 'разметкой или в файле'}),
				tablesStep(preview, sheets, talk()),
				textsOf(preview.texts, choose),
				confirmBar([h('b', NOTHING_YET), ' ', found, ' ', waiting], leave, 'Сравнить с журналом', !waiting && (() => turn(drawPreview)), LEAVE)
			],
			[() => turn(drawFile)]
		);
	}
	function drawColumns() {
		if (hasMarkup) {
			drawSheet();
			return;
		}
		const {tables} = preview,
			byColumns = sheets.filter(s => s.table),
			read = new Set(tables.map(table => table.sheet)).size,
			found = `${read > 1 ? `На ${many(read, 'листе', 'листах', 'листах')} нашли` : 'Нашли'} ${many(tables.length, 'таблицу', 'таблицы', 'таблиц')}.`,
			waiting = waitingTables(preview);
		frame.show(
			COLUMNS,
			nameOf(sources),
			[
				h('p.lede', tables.length ? `${found} Вот как ${tables.length > 1 ? 'они будут записаны' : 'она будет записана'}.` : 'Таблиц не нашли.'),
				settings(),
				tablesStep(preview, sheets, talk()),
				byColumns.length > 0 &&
					h(
						'section.group',
						h('div.cap', h('h2', 'Столбцы поняты верно?')),
						columnsStep(byColumns, view, answers, choose, drawColumns),
						h(
							'p.under',
							'Точка отделяет фамилию, стрелка показывает, как мы прочли клетку. ',
							'Людей узнаём по имени и дате рождения, а не по номеру строки.'
						)
					),
				group('Нужно исправить', preview.faults, talk(), {look: '.faulty', hint: 'в файле, или не загружать эти строки'}),
				!byColumns.length && unreadGroup(preview.unread, talk(), true),
				confirmBar([NOTHING_YET, ' ', waiting], leave, 'Сравнить с журналом', !waiting && (() => turn(drawPreview)), LEAVE)
			],
			[() => turn(drawFile)]
		);
	}

	// ---- «Проверка» ----

	function summary() {
		if (given) return decisionCounts(preview);
		/** @type {(title: string, notes: Note[]) => unknown} */
		const count = (title, notes) => notes.some(isTaken) && `${title}: ${notes.filter(isTaken).length}.`,
			people = kind === KINDS.pupils && newcomers(preview.new.filter(isTaken)),
			// Only the bells of a timetable cannot be left out.
			bells = isTimetable ? preview.new.filter(note => !note.skip) : [],
			others = preview.new.filter(note => !bells.includes(note)),
			added = people ? `Новые: ${people}.` : count(isTimetable ? 'Новых страниц журнала' : 'Новых', others),
			named = [added, bells.length > 0 && 'Новые звонки.', count('Изменений', preview.changed), count('Переводов', preview.moved)];
		const marked = new Set(kind === KINDS.marks ? preview.new.flatMap(note => note.name || []) : []).size;
		if (marked) return join([`Отметки и пропуски ${many(marked, 'ученика', 'учеников', 'учеников')}.`, ...named.slice(1)], ' ');
		const things = preview.counts.filter(c => c.record).map(c => `${c.what} – ${c.record}`);
		return (kind !== KINDS.marks && join(named, ' ')) || `Записей: ${join(things, '; ')}.`;
	}
	// Gives one answer to many questions of the same kind.
	function forAll() {
		/** @type {(key: string, kinds: RegExp, value: string, text: string) => unknown} */
		const offer = (key, kinds, value, text) => {
			const count = preview.questions.filter(q => kinds.test(q.key || '')).length,
				onchange = (/** @type {{target: HTMLInputElement}} */ e) => choose(key, e.target.checked ? value : undefined);
			return (
				(count > 2 || answers[key]) &&
				h('label.tick', h('input', {type: 'checkbox', checked: !!answers[key], 'data-key': key, onchange}), ' ', text)
			);
		};
		return [
			preview.questions.some(q => q.answer && !q.answered) && 'проверьте и ответы, которые мы предложили',
			offer('namesakes', /^(who|twice)/, 'likely', 'полные тёзки – один человек'),
			isTimetable && offer('classes', /^class-/, 'new', 'все незнакомые классы – новые'),
			isTimetable && offer('subjects', /^subject-/, 'new', 'все незнакомые предметы – новые'),
			offer('staff', /^teacher-/, 'none', 'незнакомых учителей не записывать'),
			offer('remarks', /^remark-/, 'read', 'пометки прочитаны, остальным открыть'),
			offer('moves', /^move/, 'yes', 'перевести всех, как в файле'),
			offer('teachers', /^teaches/, 'file', 'учителей – всем как в файле')
		];
	}
	function drawPreview() {
		const p = preview,
			// An answer moves such a note to another section, but on the screen it must keep its place.
			struckOff = [...p.kept, ...p.changed]
				.filter(isOfAccess)
				.sort((a, b) => `${a.name} ${a.key}`.localeCompare(`${b.name} ${b.key}`, 'ru')),
			[kept, changed] = [p.kept, p.changed].map(notes => notes.filter(note => !struckOff.includes(note))),
			all = [...p.questions, ...p.moved, ...p.missing, ...p.access, ...p.changed, ...p.new],
			open = openQuestions(all),
			waiting = p.deputy.map(note => ({...note, skip: undefined})),
			isSame = p.ready && !p.events,
			// The hundreds of pages of a timetable would bury its notes.
			isFolded = kind === KINDS.timetable && p.new.length + changed.length > 5;
		const lede = p.faults.length
			? `В таком виде список записать нельзя. ${hasMarkup ? 'Поправьте разметку на шаге «Лист» или исправьте файл.' : 'Исправьте файл и выберите его снова.'}`
			: isSame
				? p.deputy.length
					? `Записать это может ${superior()}.`
					: !struckOff.length && (kind === KINDS.marks && kept.length ? 'Не всё из файла попадёт в журнал: причины ниже.' : 'Изменений нет.')
				: p.events > 0 && summary();
		frame.show(
			PREVIEW,
			nameOf(sources),
			[
				lede && h('p.lede', lede),
				settings(),
				group('Нужно исправить', p.faults, talk(), {look: '.faulty'}),
				group('Нужно решить', p.questions.filter(note => !note.answered || !isOfSheet(note)), talk(), {
					hint: forAll(),
					count: p.questions.filter(note => !note.answered).length
				}),
				group('Братья и сёстры', p.families, talk(), {isFolded: true, hint: 'у родителя будет один пароль для всех детей'}),
				group('Родители, которых нет в файле', struckOff, talk(), {look: '.waiting', hint: 'сами доступ не закрываем'}),
				group(`Нужен ${superior()}`, waiting, talk(), {
					look: '.waiting',
					hint: 'этого мы не запишем; попросите загрузить тот же файл'
				}),
				group('Обратите внимание', p.warnings, talk(), {look: '.waiting'}),
				weeksOf(p.weeks, view),
				group(kind === KINDS.marks ? 'Новые отметки' : 'Новые', p.new, talk(), {isFolded}),
				group('Изменились', changed, talk(), {isFolded, hint: isTimetable && 'семьи увидят в дневнике'}),
				group('В другом классе', p.moved, talk(), {hint: 'отметки сохранятся'}),
				group('Получат доступ к дневнику', p.access, talk()),
				group('Нет в файле', p.missing, talk(), {hint: 'сами никого не отчисляем'}),
				group('Останется как в журнале', kept, talk()),
				unreadGroup(p.unread, talk(), hasMarkup || sheets.some(s => s.table)),
				group('Без изменений', p.unchanged, talk(), {isFolded: true, hint: isTimetable && 'прошедшие дни загрузка не трогает'}),
				isSame
					? confirmBar('Записывать нечего.', leave, '', false, 'Закрыть')
					: confirmBar([h('b', NOTHING_YET), ' ', open], leave, kind.go, p.ready && confirm)
			],
			[() => turn(drawFile), hasColumns() && (() => compare(drawColumns))]
		);
	}

	function drawDecisions() {
		const p = preview,
			// The person has seen no file, so its lines mean nothing to her.
			plain = (/** @type {Note[]} */ notes) => notes.map(note => ({...note, where: undefined, skip: undefined})),
			papers = join([answers.protocol && `протокол № ${answers.protocol}`, answers.order && `приказ № ${answers.order}`]);
		frame.show(
			PREVIEW,
			papers,
			[
				h('p.lede', p.faults.length ? 'Так записать нельзя. Исправьте таблицу.' : p.events ? summary() : 'Изменений нет.'),
				group('Нужно исправить', plain(p.faults), talk(), {look: '.faulty'}),
				group('Нужно решить', plain(p.questions), talk()),
				group('Обратите внимание', plain([...p.warnings, ...p.deputy]), talk(), {look: '.waiting'}),
				group('Новые классы', plain(p.new.filter(note => !note.name)), talk()),
				group('Решения', plain(p.new.filter(note => note.name)), talk()),
				group('Изменятся', plain(byPerson(p.changed)), talk()),
				group('Переводы и выбытие', plain(p.moved), talk()),
				group('Пока остаются в своём классе', plain(p.kept), talk(), {isFolded: p.events > 0 && !p.moved.length}),
				group('Уже записано', plain(p.unchanged), talk(), {isFolded: true}),
				confirmBar(h('b', NOTHING_YET), toFirstStep, kind.go, p.ready && p.events > 0 && confirm, 'К таблице')
			],
			[toFirstStep]
		);
	}

	// ---- «Готово» ----

	async function confirm() {
		const bar = h('progress', {'aria-label': 'Записано'}),
			count = h('p.note', 'Сверяем с журналом ещё раз.'),
			step = draw;
		frame.show(DONE, subtitle(), h('section.result', h('h2', 'Записываем…'), bar, count));
		try {
			const newer = await record({...asked(), digest: preview.digest}, sent(), ({recorded, entries, load: number}) => {
				// An import gets its number when it is recorded.
				preview.load = number;
				Object.assign(bar, {max: entries, value: recorded});
				fill(count, `Записано частей: ${recorded} из ${entries}. Страницу можно закрыть: загрузка продолжится.`);
			});
			if (newer) {
				preview = newer;
				turn(step);
				frame.say('Тем временем журнал изменился, и мы ничего не записали. Проверьте список ещё раз.');
				return;
			}
		} catch (error) {
			drawInterrupted(/** @type {Error} */ (error).message, step);
			return;
		}
		if (!takeBack) given?.recorded?.();
		await refresh().catch(() => {});
		turn(takeBack ? drawUndone : drawDone);
	}
	/**
	 * @param {string} why
	 * @param {() => void} step
	 */
	function drawInterrupted(why, step) {
		frame.show(
			DONE,
			subtitle(),
			h(
				'section.result',
				h('h2.bad', 'Загрузка прервалась'),
				h('p', {role: 'alert'}, why.replace(/\.?$/, '.')),
				h('p', 'Записанное цело, и дважды мы ничего не запишем. На следующем шаге видно, кто уже в журнале, а кто ещё нет.'),
				h(
					'p.choice',
					button('Продолжить', () => compare(step), 'button.go')
				)
			)
		);
	}
	/** @param {unknown[]} kids */
	const result = (...kids) => frame.show(DONE, subtitle(), h('section.result', kids));
	const onward = () => [
		button(wayBack || (isTimetable ? 'К расписанию' : 'К списку людей'), leave, 'button.go'),
		button(given ? 'К таблице' : 'Загрузить ещё', () => {
			pasted = '';
			toFirstStep();
		})
	];
	function drawDone() {
		const p = preview;
		result(
			h('h2', '✓ Записано'),
			h('p.note', me.short, ', ', when(+p.load), '. ', summary()),
			given &&
				p.kept.length > 0 &&
				school.year === school.years.at(-1) &&
				h('p', 'Когда откроете новый год, нажмите «Перевести учеников» в списке шагов.'),
			!given &&
				h(
					'dl.facts',
					fact(kind === KINDS.marks ? 'Ученики' : 'Новые', p.new.filter(isTaken)),
					fact(
						'Изменены',
						p.changed.filter(note => isTaken(note) && !isOfAccess(note))
					),
					fact('Закрыт доступ', p.changed.filter(isOfAccess).map(withText)),
					fact('Переведены', p.moved.filter(isTaken)),
					fact('Остались в классе', p.missing),
					fact(`Нужен ${superior()}`, p.deputy)
				),
			h(
				'p.choice',
				onward(),
				kind.answers.kind === 'people' && p.new.length > 0 && button('Напечатать коды входа', () => go('codes')),
				button(undoText, () => undo(p.load))
			),
			h('p.note', `Отменить можно и позже: ${given ? '«Итоги года», «Записанные решения»' : '«Загрузить список», «Прежние загрузки»'}.`)
		);
	}
	/** @param {Note} note */
	const isTaken = note => !answers[note.skip || ''];

	// ---- undoing an import ----

	/** @param {string} number */
	function undo(number) {
		[takeBack, answers] = [number, {}];
		unfolded.clear();
		compare(drawUndo);
	}
	// The decisions of a council come from no file.
	const undoWarnings = () => !given && preview.warnings.map(note => h('p.band.warn', `${note.text}.`));
	function drawUndo() {
		const p = preview;
		frame.show(PREVIEW, `отмена ${given ? 'записи' : 'загрузки'}: ${when(+takeBack)}`, [
			h('p.lede', p.events ? `${undoText}? Отмена останется в истории.` : 'Отменять нечего.'),
			undoWarnings(),
			group('Не получится', p.faults, talk(), {look: '.faulty'}),
			group('Не отменится', byPerson(p.kept), talk(), {look: '.waiting'}),
			group(`Нужен ${superior()}`, p.deputy, talk(), {look: '.waiting'}),
			group('Отменим', byPerson(p.changed), talk()),
			group('Потеряют доступ к дневнику', p.access, talk()),
			confirmBar('Пока ничего не отменено.', toFirstStep, undoText, p.ready && p.events > 0 && confirm, 'Оставить как есть')
		]);
	}
	function drawUndone() {
		result(
			h('h2', given ? '✓ Запись отменена' : '✓ Загрузка отменена'),
			h(
				'dl.facts',
				fact('Отменено', preview.changed.map(asUndone)),
				fact('Не отменено', byPerson(preview.kept).map(withText)),
				fact(`Нужен ${superior()}`, preview.deputy)
			),
			undoWarnings(),
			h('p.choice', onward())
		);
	}

	if (given) openGiven(given);
	else draw();
	if (opened) take(opened, '');
}
