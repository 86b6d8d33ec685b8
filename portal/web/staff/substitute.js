// The choice of a substitute, and whether she is free.
import {call, persons, timetable} from '../lib/api.js';
import {addDays} from '../lib/dates.js';
import {named} from '../lib/form.js';
import {newNumber} from '../lib/store.js';
import {choice, fullName, h, join, words} from '../lib/ui.js';

const NEW = 'new';
// GetTimetable returns at most this many days at once.
const DAYS_MAX = 62;

/** Makes a check for one form. It throws a warning once, so the second press records. */
export function warnOnce() {
	const told = new Set();
	/** @param {string} text @param {string} [about] what else makes it another warning */
	return (text, about = '') => {
		if (told.has(text + about)) return;
		told.add(text + about);
		throw Error(text);
	};
}

/** The lessons of a teacher, also those that she has given away. @param {string} teacher @param {number} first @param {number} last */
export async function lessonsOf(teacher, first, last) {
	/** @type {Api.PlannedLesson[]} */
	const all = [];
	for (let fromDay = first; fromDay <= last; fromDay = addDays(fromDay, DAYS_MAX))
		all.push(...(await timetable({teacher, fromDay, toDay: Math.min(last, addDays(fromDay, DAYS_MAX - 1))})));
	return all;
}

/** As lesson_time_overlaps() of the node: by minutes, or else by shift and bell. @param {Api.PlannedLesson} a @param {Api.PlannedLesson} b */
export function overlap(a, b) {
	if (a.day !== b.day) return false;
	// A second shift without bells gets the morning's times, so these times mean nothing.
	const haveOneBell = a.slot === b.slot && a.fromMinute === b.fromMinute && !a.page.subjectKind;
	if (!a.toMinute || !b.toMinute || haveOneBell) return a.slot === b.slot && (a.shift || 1) === (b.shift || 1);
	return a.fromMinute < b.toMinute && b.fromMinute < a.toMinute;
}

/**
 * @param {string} teacher
 * @param {Api.PlannedLesson[]} lessons by their days
 * @returns {Promise<Api.PlannedLesson[][]>} for each of them, the lessons that the teacher holds at that time
 */
export async function lessonsAtOnce(teacher, lessons) {
	const all = await lessonsOf(teacher, lessons[0].day, lessons[lessons.length - 1].day),
		held = all.filter(x => !x.cancelled && (!+x.substitute || x.substitute === teacher));
	return lessons.map(l => held.filter(x => overlap(l, x)));
}

/** Two people may have the same name. A child's name tells them apart. @param {Api.Person} p */
async function withChild(p) {
	const person = p.grants?.find(g => +g.pupil)?.pupil;
	return join([fullName(p), person && `ребёнок: ${fullName((await call('GetPerson', {person})).person)}`]);
}

/**
 * A field for one of the staff, or for a new person.
 * @param {[id: string, name: string][]} staff
 * @param {string[]} [free] who is offered first
 * @param {string} [chosen]
 */
export function substituteField(staff, free = [], chosen = '') {
	const rank = (/** @type {string[]} */ [id]) => (free.includes(id) ? free.indexOf(id) : free.length),
		offered = staff.map(([id, text]) => [id, free.includes(id) ? `${text}, нет урока` : text]),
		who = choice([...offered.sort((a, b) => rank(a) - rank(b)), [NEW, 'Новый человек…']], chosen),
		name = words(200, {'aria-label': 'Имя нового человека', placeholder: 'Фамилия Имя Отчество'}),
		el = h('span.substitute', who),
		person = newNumber(),
		warn = warnOnce();
	who.setAttribute('aria-label', 'Кто ведёт урок');
	who.addEventListener('change', () => (who.value === NEW ? el.append(name) : name.remove()));
	/** @returns {Promise<[id: string, ...registration: Api.NewEvent[]]>} */
	async function read() {
		if (who.value !== NEW) return [who.value];
		const text = name.value.trim().replace(/\s+/g, ' '),
			personRegistered = named(person, text),
			same = (await persons({surname: text})).filter(p => !p.grants?.some(g => g.role === 'ROLE_PUPIL') && fullName(p).length === text.length);
		// A parent keeps one card and one password.
		for (const p of same) if (![...who.options].some(o => o.value === p.person)) who.append(h('option', {value: p.person}, await withChild(p)));
		if (same.length) warn(`${text} уже есть в школе: выберите в списке. Если это другой человек, нажмите ещё раз.`);
		return [person, {personRegistered}];
	}
	return {el, read};
}
