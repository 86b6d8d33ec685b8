// «Звонки»: the bells of the school, of its shifts and of some classes. The timetable and the wizard show them.
import {bellSets, SHIFT_NAMES, weekdayNumber} from '../lib/bells.js';
import {dayText, today} from '../lib/dates.js';
import {press} from '../lib/form.js';
import {LEVEL_OF_FAMILIES, LEVEL_OF_PROMISES} from '../lib/levels.js';
import {me, refresh, school, yearDay} from '../lib/me.js';
import {button, fill, h, heads, join, region} from '../lib/ui.js';
import {bellsForm, comingShifts, runText, shiftCorrection, shiftForm} from './bell_forms.js';
import {bellRows, bellsOfOwner, bellText, daysOfChanges, runsOf} from './bell_rows.js';
import {voidDay, whoseText} from './special_days.js';

/**
 * @import {Class} from '../lib/me.js'
 * @import {Owner, Row} from './bell_rows.js'
 */

const SHIFTS = ['Вся школа', ...SHIFT_NAMES.slice(1)];

/** If a second shift has bells, the school's bells are titled as the first shift's. @param {Owner} owner @param {Row[]} rows */
function titleOf({classIds, name, shift = 0}, rows) {
	if (classIds?.length) return name || 'Свои звонки';
	const shifts = rows.map(row => row.owner.shift);
	return SHIFTS[shift || +(shifts.includes(2) && !shifts.includes(1))];
}
/** «8:30–14:40» @param {Api.Bell[]} list */
const spanOf = list => (list.length ? bellText({...list[0], toMinute: list[list.length - 1].toMinute}) : '');
/** The small lines of a cell. @param {number[]} days @param {(day: number, before: number) => string} say what changes on a day */
const laterChanges = (days, say) =>
	days.slice(1).map((day, i) => say(day, days[i]) && h('small', `с ${dayText(day)}: ${say(day, days[i])}`));
/** «ещё 7А; без 8А» @param {Class[]} now @param {Class[]} before */
function movesText(now, before) {
	const [come, gone] = [now.filter(c => !before.includes(c)), before.filter(c => !now.includes(c))].map(list =>
		list.map(c => c.name).join(', ')
	);
	return join([come && (before.length ? `ещё ${come}` : come), gone && `без ${gone}`], '; ');
}

/**
 * @param {Class | undefined} klass Its row is marked.
 * @param {number[]} week The school days for which it is marked.
 * @param {false | ((row: Parameters<typeof bellsForm>[0]) => void)} edit
 */
function table(klass, week, edit) {
	const weekdays = week.map(weekdayNumber),
		days = daysOfChanges(yearDay()),
		markedDay = days.findLast(day => day <= week[week.length - 1]) || days[0],
		rows = bellRows(weekdays, days),
		/** @type {(row: Row, number: number, day: number) => string} */
		timesOf = (row, number, day) => bellsOfOwner(row.owner, number, day).map(bellText).join(', '),
		runs = runsOf(weekdays, number => rows.map(row => days.map(day => timesOf(row, number, day))).join(';')),
		columns = runs.map(run => runText(run).replace(/^./, letter => letter.toUpperCase())),
		isChosen = (/** @type {Class} */ c) => c.classId === klass?.classId;
	/** @param {Row} row */
	function line(row) {
		const {owner} = row,
			title = titleOf(owner, rows),
			classesOn = (/** @type {number} */ day) => row.classes.get(day) || [],
			[first] = days,
			[firstDay = first] = row.classes.keys(),
			lack = owner.shift ? 'нет своих звонков' : 'не заданы';
		/** @type {(run: number[], i: number) => HTMLElement} */
		function times([number], i) {
			const spanOn = (/** @type {number} */ day) => spanOf(bellsOfOwner(owner, number, day));
			return h(
				'td',
				{'data-t': columns[i], title: timesOf(row, number, first)},
				spanOn(first) || (owner.classIds || spanOn(days[days.length - 1]) ? '–' : h('span.warn', lack)),
				laterChanges(days, (day, before) => (timesOf(row, number, day) === timesOf(row, number, before) ? '' : spanOn(day)))
			);
		}
		return h(
			classesOn(markedDay).some(isChosen) ? 'tr.chosen' : 'tr',
			h('th', {scope: 'row'}, title),
			h(
				'td.wrap',
				classesOn(first).map(c => [isChosen(c) ? h('b', c.name) : c.name, ' ']),
				laterChanges(days, (day, before) => movesText(classesOn(day), classesOn(before)))
			),
			runs.map(times),
			edit &&
				h(
					'td',
					h(
						'button.quiet',
						{
							'aria-label': `Изменить звонки: ${title}`,
							onclick: () => edit({title, owner, classes: classesOn(firstDay), day: firstDay})
						},
						'Изменить'
					)
				)
		);
	}
	const head = heads('Чьи', 'Классы', columns, edit ? [h('td')] : []);
	return region('Таблица звонков', h('table.list', head, h('tbody', rows.map(line))));
}

/** The classes that were taken off the list by the same entry. @param {import('../lib/bells.js').BellSet} set */
const leavingWith = set =>
	school.of('classShiftSet').filter(change => set.classIds && change.day === set.day && change.ref.entryId === set.ref.entryId);

/** Bells that have not begun yet, and so can be taken back without changing a past day. @param {(day: number) => unknown} then */
const comingBells = then =>
	bellSets()
		.filter(set => set.day > Math.max(today(), school.year.firstDay) && set.day <= school.year.lastDay)
		.map(set =>
			h(
				'div.act',
				`${set.name || whoseText(set) || SHIFTS[set.shift || 0]}: с ${dayText(set.day)} новые звонки, ${spanOf(set.bells)}.`,
				press('Отменить', () => ['Звонки', ...[set, ...leavingWith(set)].map(voidDay)], () => then(set.day))
			)
		);

/**
 * @param {Class | undefined} klass Its shift can be changed.
 * @param {number[]} days The school days of one week.
 * @param {boolean} may Whether this person may change them.
 * @param {(day: number) => unknown} changed gets the first day with other times, from today on
 */
export function bells(klass, days, may, changed) {
	const box = h('div.bell-sets'),
		weekdays = days.map(weekdayNumber);
	/** @param {number} day */
	async function then(day) {
		await refresh();
		klass = school.classes.find(c => c.classId === klass?.classId) || klass;
		draw();
		await changed(Math.max(day, yearDay()));
	}
	/** @param {Parameters<typeof bellsForm>[0]} row */
	function edit(row) {
		const el = bellsForm(row, weekdays, then, draw);
		fill(box, table(klass, days, edit), el);
		el.querySelector(/** @type {'textarea'} */ (row.owner.classIds?.length === 0 ? 'input' : 'textarea'))?.focus();
	}
	function draw() {
		const add = () => edit({title: 'Новые звонки', owner: {classIds: []}, classes: [], day: yearDay()}),
			mayShift = may && me.level >= LEVEL_OF_PROMISES && school.year.lastDay >= today(),
			correction = h('div');
		fill(
			box,
			table(klass, days, may && edit),
			may && [h('p', button('Добавить звонки', add, 'button.quiet')), comingBells(then)],
			klass && [comingShifts(klass, may, then), mayShift && me.level >= LEVEL_OF_FAMILIES && shiftForm(klass, then)],
			correction
		);
		// Without the answer about the class's lessons, the correction is not offered.
		if (klass && mayShift)
			shiftCorrection(klass, then).then(
				line => fill(correction, line),
				() => {}
			);
	}
	draw();
	return box;
}
