// «Расписание»: the day of the whole school with its lessons without a teacher, and the week of a class, a teacher or a room.
//
// #/plan/school/DAY    #/plan/class/ID/DAY    #/plan/teacher/ID/DAY    #/plan/room/NAME/DAY    #/plan/wall/DAY
import {desk, printButton} from '../lib/desk.js';
import {addDays, dayInput, monday, parseDay, spanText} from '../lib/dates.js';
import {LEVEL_OF_PRESENCE} from '../lib/levels.js';
import {isOtherYear, me, school, schoolDays, yearDay} from '../lib/me.js';
import {button, empty, fill, go, h, many, select, tabs} from '../lib/ui.js';
import {bells} from '../setup/bells.js';
import {askWhoIsAway} from '../timetable/absence.js';
import {soughtLessons} from '../timetable/conflicts.js';
import {makeCover} from '../timetable/cover.js';
import {calendarDay, dayTitle, intoYear, isWorkingDay, weekOf, workingDay} from '../timetable/days.js';
import {finishOnLeaving, openEditor} from '../timetable/editor.js';
import {schoolGrid, weekGrid} from '../timetable/grid.js';
import {hasOtherRoom, holdersOf, isChanged, needsTeacher, readTimetable, withChanges} from '../timetable/lessons.js';
import {openCell} from '../timetable/menu.js';
import {KINDS} from '../timetable/views.js';
import {wallSheet} from '../timetable/wall.js';

/** @typedef {import('../timetable/lessons.js').Timetable} Timetable */
/** @typedef {import('../timetable/editor.js').Editor} Editor */

// The button «Лист замен» opens the sheet and prints it. Its address alone only shows it.
let printsWall = false;
const mayChange = () => me.role !== 'ROLE_SECRETARY';

/** A choice in a menu is the second click, so it needs no pencil. @param {Editor} editor @returns {import('../timetable/grid.js').Open} */
function cellOpener(editor) {
	/** @param {import('../timetable/ways.js').Change} change */
	function choose(change) {
		editor.choose(change);
		editor.send();
	}
	return mayChange() ? (anchor, cell) => openCell(anchor, editor.timetable(), cell, {...editor, choose}) : undefined;
}

/** @param {unknown} text @param {string[]} labels @param {number[]} days before and after @param {(day: number) => void} turn */
function stepper(text, labels, days, turn) {
	const [back, on] = ['‹', '›'].map((sign, i) =>
		h('button', {'aria-label': labels[i], disabled: days[i] !== intoYear(days[i]), onclick: () => turn(days[i])}, sign)
	);
	return h('div.stepper', back, h('b', text), on);
}

/**
 * @param {Editor} editor
 * @param {{kind: string, day: number, classId?: string}} place
 * @param {unknown[]} choosers of the day, and of whose timetable it is
 * @param {unknown} [wall]
 */
function titleOf(editor, {kind, day, classId}, choosers, wall) {
	const kinds = [['school', 'Школа'], ...Object.entries(KINDS).map(([name, {label}]) => [name, label])],
		open = (/** @type {string} */ name) => go('plan', name, ...(name === 'school' ? [] : ['-']), day),
		// An absence that begins on another day is handled on that day's screen.
		recorded = (/** @type {number} */ from) => {
			const first = intoYear(workingDay(Math.max(from, yearDay())));
			return kind === 'school' && first === day ? editor.done() : go('plan', 'school', first);
		},
		askAway = (/** @type {any} */ e) => askWhoIsAway(e.currentTarget, {day, absences: editor.timetable().absences}, recorded);
	return [
		h('h1', 'Расписание'),
		tabs(
			'Чьё расписание',
			kinds.map(([name, label]) => [label, name === kind, () => open(name)])
		),
		choosers,
		h(
			'div.end',
			mayChange() && [
				h('a', {href: '#/teaching'}, 'Нагрузка'),
				h('a', {href: classId ? `#/groups/${classId}` : '#/groups'}, 'Группы')
			],
			me.level >= LEVEL_OF_PRESENCE && !isOtherYear() && button('Нет учителя', askAway),
			wall,
			printButton()
		)
	];
}
const loadLink = () =>
	mayChange() && h('p.under', h('a', {href: '#/load/timetable'}, 'Загрузить расписание'), ' из таблицы или из aSc');

/** @param {HTMLElement} root @param {number} day */
async function schoolDay(root, day) {
	const [before, after] = [workingDay(addDays(day, -1), -1), workingDay(addDays(day, 1))],
		[cover, grid] = [h('section.uncovered'), h('div')],
		/** @type {string[]} */
		sought = [],
		editor = await openEditor(day, intoYear(after), draw),
		drawCover = makeCover({day, nextDay: after}, {...editor, preview: drawGrid}, mayChange()),
		wall = button('Лист замен', () => editor.finish().then(printWall, editor.complain));
	function printWall() {
		printsWall = root.isConnected;
		if (printsWall) go('plan', 'wall', day);
	}
	/** @param {import('../timetable/ways.js').Change} [previewed] what the pointer is on */
	function drawGrid(previewed) {
		const timetable = withChanges(editor.timetable(), previewed?.drafts || []),
			hint = mayChange() ? ' Составить расписание можно во вкладке «Класс».' : '',
			off = calendarDay(day),
			hasLessons = timetable.lessons.some(l => l.day === day);
		fill(grid, [
			!hasLessons && h('p.lead', 'В этот день уроков нет.', off?.noLessons ? ` ${off.reason || ''}` : hint),
			schoolGrid(timetable, day, cellOpener(editor), sought)
		]);
	}
	function draw() {
		const timetable = editor.timetable(),
			ofDay = timetable.lessons.filter(l => l.day === day);
		if (soughtLessons.length) sought.splice(0, sought.length, ...soughtLessons.splice(0));
		fill(cover, drawCover(timetable));
		drawGrid();
		wall.classList.toggle('go', ofDay.some(l => isChanged(l) || hasOtherRoom(l)) && !ofDay.some(needsTeacher));
	}
	draw();
	const days = stepper(dayTitle(day), ['Прошлый день', 'Следующий день'], [before, after], to => go('plan', 'school', to));
	desk(root, titleOf(editor, {kind: 'school', day}, [days], wall), cover, editor.messages, grid, loadLink());
	grid.querySelector('.sought')?.scrollIntoView({block: 'nearest', inline: 'nearest'});
	return finishOnLeaving(editor);
}

/** @param {Timetable} timetable @param {string} teacher */
function loadOf(timetable, teacher) {
	const held = timetable.lessons.filter(l => holdersOf(l).includes(teacher)),
		instead = held.filter(l => l.substitute === teacher).length;
	return `${many(held.length - instead, 'свой урок', 'своих урока', 'своих уроков')}, замен: ${instead}. `;
}

/** @param {HTMLElement} root @param {string} kind @param {string} asked whose week it is @param {number} day */
async function week(root, kind, asked, day) {
	const all = weekOf(day),
		last = all[all.length - 1],
		grid = h('div'),
		editor = await openEditor(all[0], last, draw),
		{label, choices, view} = KINDS[kind],
		offered = choices(editor.timetable());
	// A room stays chosen in a week without lessons.
	if (kind === 'room' && asked !== '-' && !offered.some(([room]) => room === asked)) offered.push([asked, asked]);
	const [id] = offered.find(([one]) => one === asked) || offered[0] || [],
		turn = (/** @type {string} */ whose, /** @type {number} */ to) => go('plan', kind, encodeURIComponent(whose || '-'), to),
		shownDays = () => all.filter(d => isWorkingDay(d) || editor.timetable().lessons.some(l => l.day === d));
	function draw() {
		const timetable = editor.timetable(),
			hint = mayChange() && h('span.hint', 'Нажмите на урок или на пустую клетку, чтобы изменить.');
		if (!id) fill(grid, h('p.lead', kind === 'room' ? 'На этой неделе ни у одного урока нет кабинета.' : 'Учителей пока нет.'));
		else
			fill(grid, [
				h('p.lead', kind === 'teacher' && loadOf(timetable, id), hint),
				weekGrid(timetable, shownDays(), view(id, timetable), cellOpener(editor))
			]);
	}
	draw();
	const days = shownDays(),
		others = [addDays(all[0], -1), addDays(monday(all[0]), 7)],
		choosers = [
			id && select(offered, {'aria-label': label, onchange: (/** @type {any} */ e) => turn(e.target.value, day)}, id),
			stepper(spanText(days[0], days[days.length - 1]), ['Прошлая неделя', 'Следующая неделя'], others, to =>
				turn(id, intoYear(monday(to)))
			)
		],
		klass = id ? view(id, editor.timetable()).klass : undefined;
	desk(
		root,
		titleOf(editor, {kind, day, classId: klass?.classId}, choosers),
		grid,
		editor.messages,
		loadLink(),
		klass && h('section.bells', h('h2', 'Звонки'), bells(klass, schoolDays(monday(day)), mayChange(), editor.afterBells))
	);
	return finishOnLeaving(editor);
}

/** @param {HTMLElement} root @param {number} day */
async function wallPage(root, day) {
	const prints = printsWall;
	printsWall = false;
	const sheet = wallSheet(await readTimetable(day, day), day);
	root.append(h('p.over-wall', h('a', {href: `#/plan/school/${day}`}, '‹ Расписание'), printButton()), sheet);
	if (prints && root.isConnected) setTimeout(print);
}

/** @param {HTMLElement} root @param {string[]} parts of the address */
export default function plan(root, ...parts) {
	if (!school.classes.length) {
		root.append(empty('Классов пока нет', 'Их записывают в разделе «Школа».'));
		return undefined;
	}
	// Earlier releases had only #/plan/CLASS/DAY.
	const [kind = 'school', ...rest] = +parts[0] ? ['class', ...parts] : parts,
		isWeek = Object.hasOwn(KINDS, kind),
		asked = parseDay(dayInput(+rest[isWeek ? 1 : 0])),
		day = intoYear(asked || workingDay(yearDay()));
	if (isWeek) return week(root, kind, decodeURIComponent(rest[0] || '-'), day);
	return kind === 'wall' ? wallPage(root, day) : schoolDay(root, day);
}
