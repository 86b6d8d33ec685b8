// On «Проверка»: the week of each class of a timetable, as the journal will have it after the import.
import {WD} from '../lib/dates.js';
import {fill, h, heads, initials, join, region, tabs} from '../lib/ui.js';

/** @typedef {import('./send.js').Week} Week */

const WEEKS = ['', 'нечётная неделя', 'чётная неделя'],
	DAYS_AT_LEAST = 5;

/** The integers from 1 to the largest of the numbers. @param {number[]} numbers */
const upTo = numbers => Array.from({length: Math.max(...numbers)}, (x, i) => i + 1);

/** @param {Week['lessons'][number]} lesson */
const itemOf = ({subject, group, teachers, room, week, replaced_on: replacedOn}) =>
	h(
		'div.item',
		h('span.subject', join([subject, group])),
		h('span.where', join([...teachers.map(initials), room && `каб. ${room}`, WEEKS[week]])),
		replacedOn && h('small.warn', `только до ${replacedOn}`)
	);

/** It looks like the week of «Расписание», which cannot draw pages and classes that are not recorded yet. @param {Week} week */
function gridOf({class: name, lessons}) {
	const days = upTo([DAYS_AT_LEAST, ...lessons.map(l => l.weekday)]);
	/** @param {number} slot */
	const line = slot =>
		h(
			'tr',
			h('th', {scope: 'row'}, h('b', slot)),
			days.map(day => h('td', lessons.filter(l => l.weekday === day && l.slot === slot).map(itemOf)))
		);
	return region(
		`Неделя: ${name}`,
		h('table.lessons-grid.of-week', heads('Урок', days.map(day => WD[day % 7])), h('tbody', upTo([1, ...lessons.map(l => l.slot)]).map(line)))
	);
}

/**
 * @param {Week[]} weeks
 * @param {{weekOf?: string}} view It keeps the chosen class while the person answers questions.
 */
export function weeksOf(weeks, view) {
	if (!weeks.length) return false;
	const box = h('div');
	function draw() {
		const shown = weeks.find(week => week.class === view.weekOf) || weeks[0];
		/** @param {Week} week */
		const choose = week => () => {
			view.weekOf = week.class;
			draw();
		};
		fill(
			box,
			tabs(
				'Класс',
				weeks.map(week => [week.class, week === shown, choose(week), {'data-key': `week-${week.class}`}])
			),
			gridOf(shown)
		);
	}
	draw();
	return h('section.group.weeks', h('div.cap', h('h2', 'Неделя каждого класса'), h('span.dim', 'такой она будет после загрузки')), box);
}
