// «Нагрузка»: who teaches what in each class, as one table. Changes gather in a draft, and one press records them.
import {button, byText, dayField, empty, fill, fullName, h, heads, initials, join, many, region, tabs} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {grouped} from '../lib/desk.js';
import * as drafts from '../lib/drafts.js';
import {inYear, refresh, school, yearDay} from '../lib/me.js';
import {absenceOn, allAbsences, employed, isLongAbsence} from '../lib/staff.js';
import {backToSetup} from '../setup/step.js';
import {told} from '../people/names.js';
import {cellForm, hoursOf, hoursText, rowName, titleOf} from '../teaching/cell.js';
import {readCombinedHours} from '../timetable/combined.js';
import {classNames, subjectBy} from '../teaching/divisions.js';
import {distinct, readTeaching, readYearBefore} from '../teaching/facts.js';
import {isChanged, isLater, isVacant, keyOf, LEADER, loadEvents, mergeLines, postOf} from '../teaching/lines.js';
import {propose} from '../teaching/proposal.js';
import {isUsual} from '../lib/curriculum.js';
import {actForm, checkDay, recordAll} from '../teaching/recording.js';
import {named} from '../lib/form.js';

/**
 * @typedef {import('../teaching/lines.js').Line} Line
 * @typedef {{lines: Record<string, Line>, people: Record<string, {name: string, isNew: boolean}>}} Draft
 */

const CLUBS = 'Кружки',
	TEACHERS_SHOWN = 6,
	VACANCIES_SHOWN = 3;
const stageOf = (grade = 0) => (grade < 5 ? '1–4' : grade < 10 ? '5–9' : '10–11');
/** @param {Line} line */
const isClub = line => !line.classIds.length || (!!line.group?.isOptional && !subjectBy(line.subject).marked);

/** The most hours that a pupil has, who is in one group of each division. @param {Line[]} lines of one class */
function pupilHours(lines) {
	const counted = lines.filter(l => !l.isRemoved && !l.page?.isOver && !l.group?.isOptional),
		sum = (/** @type {number[]} */ list) => list.reduce((a, b) => a + b, 0),
		longest = (/** @type {Line[]} */ all) =>
			Math.max(...grouped(all, l => l.group?.group || 'class').map(own => sum(own.map(l => l.hours))));
	return sum(grouped(counted, l => l.group?.division || 'class').map(longest));
}

/** @param {HTMLElement} root @param {string} [id] the page, or the class for its class teacher, whose cell is chosen */
export default async function teaching(root, id) {
	await refresh();
	if (!school.classes.length) {
		root.append(empty('Нагрузка', 'В этом году ещё нет классов.', h('a', {href: '#/start/classes'}, 'Добавить классы')));
		return;
	}
	const [first, before, people, away, combined] = await Promise.all([
			readTeaching(),
			readYearBefore(),
			employed(yearDay()),
			allAbsences(),
			readCombinedHours()
		]),
		isAway = (/** @type {string} */ person) => !!absenceOn(away.filter(isLongAbsence), person, first.day),
		staff = /** @type {Map<string, string>} */ (new Map(people)),
		names = new Map(staff),
		draftKey = `teaching/${first.year}`,
		/** @type {Draft} */
		draft = drafts.get(draftKey)?.value || {lines: {}, people: {}},
		from = dayField(first.day),
		[stages, sheet, panel, totals, summary, done] = ['div', 'div', 'section', 'section', 'p', 'div'].map(tag => h(tag)),
		when = h('label.line', 'С какого дня', from.el),
		go = h('button.go', 'Записать нагрузку');
	let year = first,
		proposed = /** @type {Line[]} */ ([]),
		lines = proposed,
		chosen = /** @type {Line | undefined} */ (undefined),
		stage = stageOf(year.classes[0].grade),
		hasSaved = false,
		lit = '',
		showsAllSubjects = false,
		showsAllTeachers = false;
	const nameOf = (/** @type {string} */ person) => names.get(person) || draft.people[person]?.name || 'Учитель';
	/** The surname is enough, unless two of the staff have it. @param {string} person */
	function shortName(person) {
		const surname = (/** @type {string} */ id) => nameOf(id).split(' ')[0],
			isShared = [...names.keys(), ...Object.keys(draft.people)].some(id => id !== person && surname(id) === surname(person));
		// A narrow cell breaks the line before the initials.
		return isShared ? initials(nameOf(person)).replace(/\s/, ' ') : surname(person);
	}
	const stageOfLine = (/** @type {Line} */ l) =>
		isClub(l) ? CLUBS : stageOf(year.classes.find(c => c.classId === l.classIds[0])?.grade);

	// The draft keeps only what differs from the journal or from a proposal.
	function merge() {
		lines = mergeLines(year, [...proposed, ...Object.values(draft.lines)]);
		const open = new Set([...mergeLines(year, proposed), ...lines].filter(l => isChanged(year, l)).map(keyOf));
		draft.lines = Object.fromEntries(Object.entries(draft.lines).filter(([key]) => open.has(key)));
		if (Object.keys(draft.lines).length)
			drafts.set(draftKey, {value: draft, what: 'нагрузка', href: inYear(year.year, '#/teaching')});
		else drafts.remove(draftKey);
	}
	async function take(/** @type {typeof first} */ read) {
		year = read;
		for (const page of year.pages) page.combinedHours = combined.get(page.page);
		proposed = before ? propose(year, before, new Set([...staff.keys()].filter(person => !isAway(person)))) : [];
		merge();
		const unnamed = distinct(
			lines.flatMap(l => [...l.teachers, ...(l.former || []), ...year.spans(postOf(l)).map(s => s.person)])
		);
		await Promise.all(
			unnamed
				.filter(person => !names.has(person) && !draft.people[person])
				.map(async person => names.set(person, fullName((await call('GetPerson', {person})).person)))
		);
	}
	/** @param {Line[]} changed */
	function change(changed) {
		for (const line of changed) draft.lines[keyOf(line)] = {...line, page: undefined};
		const wasVacant = chosen && lines.includes(chosen) && isVacant(chosen) && changed[0].teachers.length > 0;
		merge();
		fill(done);
		choose((wasVacant && proposed.length > 0 && lines.find(isVacant)) || lines.find(l => keyOf(l) === keyOf(changed[0])));
	}
	/** @param {Line | undefined} line */
	function choose(line) {
		chosen = line;
		if (line) [stage, lit] = [stageOfLine(line), line.teachers[0]];
		draw();
		drawPanel();
		panel.querySelector(':checked')?.focus();
	}
	/** @param {string} person */
	function light(person) {
		lit = person;
		drawTable();
	}
	function drawPanel() {
		const table = {
			year,
			lines,
			staff: new Map([...staff.keys(), ...Object.keys(draft.people)].map(person => [person, nameOf(person)])),
			isAway,
			nameOf,
			told,
			change,
			light,
			addPerson(/** @type {string} */ person, /** @type {string} */ name, /** @type {boolean} */ isNew) {
				draft.people[person] = {name, isNew};
			}
		};
		fill(
			panel,
			chosen
				? [h('div.cap', h('h2', titleOf(year, chosen))), cellForm(table, chosen)]
				: h('p.card.dim', 'Нажмите на клетку, чтобы назначить учителя, разделить класс или убрать предмет.')
		);
	}

	/** @param {Line} line */
	function cell(line) {
		const exists = lines.includes(line),
			asks = exists && isVacant(line),
			text = asks ? 'Кто?' : join(line.teachers.map(shortName)) || (exists ? 'уроков нет' : ''),
			looks = [
				'button',
				exists && isChanged(year, line) && 'pencil',
				asks && 'ask',
				line.isRemoved && 'removed',
				line.teachers.includes(lit) && 'same',
				chosen && keyOf(chosen) === keyOf(line) && 'here'
			],
			hours = line.hours > 0 && hoursText(line.hours),
			label = join([`${titleOf(year, line)}:`, text || 'предмета нет', hours, line.isRemoved && '(будет убран)'], ' ');
		return h(
			join(looks, '.'),
			{onclick: () => choose(line), 'aria-label': label, title: join(line.teachers.map(nameOf))},
			h('span', text),
			hours && [' ', h('i', hours)]
		);
	}
	function classTable() {
		const classes = year.classes.filter(c => stageOf(c.grade) === stage),
			columns = classes.map(c => lines.filter(l => !isClub(l) && l.classIds.includes(c.classId))),
			used = new Set(columns.flat().map(l => l.subject)),
			bare = classes.filter(
				c =>
					![...year.pages.map(p => p.owner), ...proposed.flatMap(l => (l.subject === LEADER ? [] : l.classIds))].includes(
						c.classId
					)
			),
			rows = /** @type {{subject: string, name: string}[]} */ (school.subjects)
				.filter(s => showsAllSubjects || used.has(s.subject) || bare.some(c => isUsual(s.name, c.grade)))
				.map(s => s.subject);
		const row = (/** @type {string} */ subject) =>
			h(
				'tr',
				h('th', {scope: 'row'}, rowName(subject)),
				classes.map(({classId}, i) => {
					const own = columns[i].filter(l => l.subject === subject);
					return h('td', (own.length ? own : [{subject, classIds: [classId], teachers: [], hours: 0}]).map(cell));
				})
			);
		return [
			heads(
				'Предмет',
				classes.map(c => c.name)
			),
			h('tbody', [LEADER, ...rows].map(row)),
			h(
				'tfoot',
				h(
					'tr.sum',
					h('th', {scope: 'row'}, 'Часов у ученика'),
					columns.map(own => h('td', hoursText(pupilHours(own))))
				)
			)
		];
	}
	const clubTable = () => [
		heads('Кружок', 'Учитель'),
		h(
			'tbody',
			lines.filter(isClub).map(l => h('tr', h('th.rest', {scope: 'row'}, titleOf(year, l)), h('td', cell(l))))
		)
	];
	function drawTable() {
		const left = sheet.firstChild?.scrollLeft,
			showAll = () => {
				showsAllSubjects = true;
				drawTable();
			};
		fill(
			sheet,
			region('Нагрузка', h('table.t.matrix', stage === CLUBS ? clubTable() : classTable())),
			h(
				'p.under',
				h('i.pencil', 'Курсив'),
				': ещё не записано. ',
				stage === CLUBS
					? h('a', {href: '#/groups/club'}, 'Добавить кружок')
					: [
							'Две строки: две группы. Пустая клетка: предмета нет. ',
							showsAllSubjects
								? h('a', {href: '#/start/subjects'}, 'Новый предмет')
								: button('Добавить предмет', showAll, 'button.link')
						]
			)
		);
		sheet.firstChild.scrollLeft = left;
	}
	function drawTotals() {
		const busy = new Set(lines.flatMap(l => l.teachers)),
			all = distinct([...busy, ...staff.keys()])
				.map(person => ({person, hours: hoursOf(lines, person)}))
				.sort((a, b) => b.hours - a.hours || byText(nameOf)(a.person, b.person)),
			shown = showsAllTeachers ? all : all.filter(t => busy.has(t.person)).slice(0, TEACHERS_SHOWN),
			showAll = () => {
				showsAllTeachers = true;
				drawTotals();
			};
		fill(
			totals,
			h('div.cap', h('h2', 'Учителя'), h('span.dim', 'часов по всей школе')),
			h(
				'ul.lines.tight',
				shown.map(t =>
					h(
						'li.pair',
						button(initials(nameOf(t.person)), () => light(t.person), 'button.fixed'),
						h('span', hoursText(t.hours))
					)
				),
				shown.length < all.length &&
					h('li', button(`Все ${all.length}`, showAll, 'button.link'), `, без уроков ${all.length - busy.size}`)
			)
		);
	}
	function draw() {
		const changed = lines.filter(l => isChanged(year, l)),
			vacant = lines.filter(isVacant),
			classIds = distinct(changed.flatMap(l => l.classIds)),
			where = classIds.length > 6 ? many(classIds.length, 'класс', 'класса', 'классов') : classNames(year, classIds) || CLUBS,
			turn = (/** @type {string} */ to) => () => {
				stage = to;
				choose(undefined);
			},
			drop = () => {
				draft.lines = {};
				merge();
				choose(undefined);
			};
		fill(
			stages,
			tabs(
				'Классы',
				[...distinct(year.classes.map(c => stageOf(c.grade))), CLUBS].map(s => [s, s === stage, turn(s)])
			)
		);
		drawTable();
		drawTotals();
		fill(
			summary,
			h(
				'b',
				changed.length ? `Ещё не записано: ${where}. ` : restText()
			),
			!year.pages.length && !before && 'Часы можно не вписывать: журнал возьмёт их из расписания. ',
			vacant.length > 0 && [
				'Нет учителя: ',
				vacant
					.slice(0, VACANCIES_SHOWN)
					.map((l, i) => [i > 0 && '; ', button(titleOf(year, l), () => choose(l), 'button.link')]),
				vacant.length > VACANCIES_SHOWN && ` и ещё ${vacant.length - VACANCIES_SHOWN}`,
				changed.length ? '. Их можно назначить позже. ' : '. '
			],
			Object.keys(draft.lines).length > 0 && button('Стереть черновик', drop, 'button.link')
		);
		when.hidden = !changed.some(l => isLater(year, l) && !l.isRemoved);
		go.hidden = !changed.length;
	}

	function restText() {
		if (!year.pages.length) return 'Нагрузки пока нет. ';
		return hasSaved ? 'Нагрузка записана. ' : 'Чтобы изменить нагрузку, нажмите на клетку. ';
	}

	/** Even after a failure the table shows what is recorded, so the next press sends only the rest. @param {() => Promise<unknown>} act */
	async function recording(act) {
		root.toggleAttribute('inert', true);
		try {
			await act();
		} finally {
			root.toggleAttribute('inert', false);
			await take(await readTeaching());
			choose(undefined);
		}
	}
	async function save() {
		const day = when.hidden ? year.day : checkDay(year, from.day);
		hasSaved = true;
		// Somebody else may have recorded a part meanwhile.
		await take(await readTeaching());
		const known = new Map(await employed(year.day)),
			newcomers = Object.entries(draft.people)
				.filter(([person, {isNew}]) => isNew && !known.has(person) && lines.some(l => l.teachers.includes(person)))
				.map(([person, {name}]) => ({personRegistered: named(person, name)})),
			back = await recordAll('Нагрузка', [newcomers, ...loadEvents(year, lines, day)]),
			undo = () => recording(() => recordAll('Отмена нагрузки', back).then(() => fill(done)));
		fill(done, back.length > 0 && actForm('form', undo, h('button', 'Отменить запись')));
	}

	await take(first);
	root.append(
		h(
			'div.desk.workload',
			h(
				'div.title',
				backToSetup(),
				h('h1', 'Нагрузка', h('span', 'кто что ведёт, часов в неделю')),
				h(
					'div.end',
					stages,
					h('a', {href: '#/groups'}, 'Учебные группы'),
					h('a', {href: '#/load/timetable/start'}, 'Загрузить расписание')
				)
			),
			h('div.two', sheet, h('div.side.thin.stack', panel, totals)),
			h(
				'div.confirm',
				summary,
				done,
				actForm('form', () => recording(save), when, go)
			)
		)
	);
	choose(id ? lines.find(l => l.page?.page === id) || lines.find(l => postOf(l) === id) : undefined);
}
