// The office's morning: who is away, and who takes the lessons.
import {choice, dayField, fill, h, initials, small as button} from '../lib/ui.js';
import {addDays, clock, dayText, spanText, today, weekday} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {me, school, teachers} from '../lib/me.js';
import {line, press, shortForm} from '../lib/form.js';
import {employed} from '../lib/staff.js';
import {freeFor, substituteField, warnOnce} from '../staff/substitute.js';

// That day, or the next one with lessons.
export const schoolDay = day => ((weekday(day) || 7) > (school.year?.weekDays || 6) ? schoolDay(addDays(day, 1)) : day);

// The fields of a first and a last day, which never is the earlier one.
export function span() {
	const to = dayField(today()),
		from = dayField(today(), day => day > to.day && to.set(day));
	return [from, to];
}

export default async function away() {
	if (!(me.level > 8)) return ''; // The journal does not know it yet.
	const teaching = teachers();
	let names = new Map();
	const name = id => initials(names.get(id) || ''),
		place = h('div'),
		list = h('div'),
		shown = new Set([today(), schoolDay(addDays(today(), 1))]);

	// All who are away, and what they miss in two weeks.
	async function load() {
		const [{lessons = [], absences = []}, ...lists] = await Promise.all([
			call('GetTimetable', {away: true, fromDay: today(), toDay: addDays(today(), 13)}),
			teaching,
			employed(today())
		]);
		names = new Map(lists.flat());
		absences.sort((a, b) => a.event.staffAway.fromDay - b.event.staffAway.fromDay);
		fill(
			list,
			h('ul.talks', absences.map(absence), !absences.length && h('li', 'Все учителя на месте.')),
			[...new Set(lessons.map(l => l.day))],
			day => {
				const missed = lessons.filter(l => l.day === day),
					open = missed.filter(l => +l.absent).length,
					turn = e => shown[e.target.open ? 'add' : 'delete'](day);
				return h(
					'details',
					{open: shown.has(day), ontoggle: turn},
					h('summary', `${dayText(day)}: `, open ? h('b.warn', `нужны замены: ${open}`) : 'замены есть'),
					h('ul.talks', missed.map(lesson))
				);
			}
		);
	}
	// The days on which somebody was away stay.
	const absence = ({ref, event: {day, staffAway: a}}) =>
		h(
			'li',
			h('b', name(a.person)),
			h('span', `Нет: ${spanText(a.fromDay, a.toDay)}`),
			press(
				a.fromDay > today() ? 'Отменить' : 'Уже здесь',
				() => [
					'Учитель вернулся',
					a.fromDay < today()
						? {day, replaces: ref, correctionReason: 'CORRECTION_REASON_OTHER', staffAway: {...a, toDay: addDays(today(), -1)}}
						: {day, entryVoided: {ref, reason: 'CORRECTION_REASON_OTHER'}}
				],
				load
			)
		);
	function lesson({day, slot, fromMinute, toMinute, page, absent, substitute, freeTeachers = []}) {
		const isOpen = +absent > 0;
		const others = [...names.keys()].filter(id => id !== absent).map(id => [id, name(id)]),
			who = substituteField(others, freeTeachers, freeTeachers[0]),
			warn = warnOnce();
		const build = async () => {
			const [teacher, ...registration] = await who.read();
			await freeFor(teacher, [{day, slot, fromMinute, toMinute}], warn);
			const set = {absent, substitute: teacher, fromDay: day, toDay: day, page: page.page, slot};
			return ['Замена', ...registration, {day, substitutionSet: set}];
		};
		return h(
			'li',
			h('span', `${slot}-й урок`, fromMinute > 0 && `, ${clock(fromMinute)}`),
			h(
				'span',
				`${page.className}, ${page.subjectName}, ${name(isOpen ? absent : page.teachers[0].person)}: `,
				isOpen ? h('b.warn', 'нужна замена') : `замена: ${name(substitute)}`
			),
			// The secretary sends nobody.
			isOpen && me.role !== 'ROLE_SECRETARY' && shortForm('form.do', build, load, who.el, h('button', 'Назначить'))
		);
	}
	const add = () => {
		const [from, to] = span(),
			fields = {'Кого нет': choice(staff), С: from, По: to};
		const build = (person, fromDay, last) => ['Отсутствие учителя', {day: fromDay, staffAway: {person, fromDay, toDay: last}}];
		fill(place, line(fields, 'Записать', build, load));
	};
	const [staff] = await Promise.all([teaching, load()]);
	return [h('div.with', h('h2', 'Уроки без учителя'), button('Нет учителя', add)), place, list];
}
