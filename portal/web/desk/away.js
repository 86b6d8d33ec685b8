// On «Школа сегодня»: who is away, and how many lessons still need a teacher. «Расписание» settles them.
import {call} from '../lib/api.js';
import {addDays, dayText, spanText, today} from '../lib/dates.js';
import {me, teachers} from '../lib/me.js';
import {go, h, initials, many, small} from '../lib/ui.js';
import {grouped} from './parts.js';

const DAYS_AHEAD = 13;

/** @param {Element} anchor @param {any[]} facts each StaffAway */
async function askWhoIsAway(anchor, facts) {
	const [form, {absencesOf}] = await Promise.all([import('../timetable/absence.js'), import('../timetable/lessons.js')]);
	form.askWhoIsAway(anchor, {day: today(), absences: absencesOf(facts)}, day => go('plan', 'school', Math.max(day, today())));
}

/** @param {any[]} lessons of one day */
function dayLine(lessons) {
	const [{day}] = lessons,
		text = `без учителя ${many(lessons.length, 'урок', 'урока', 'уроков')}`;
	return h('li', h('a', {href: `#/plan/school/${day}`}, day === today() ? 'Сегодня' : dayText(day)), ': ', h('b.warn', text));
}

export default async function away() {
	if (!(me.level > 8)) return ''; // The journal does not know absences yet.
	/** @type {[{lessons?: any[], absences?: any[]}, any[]]} */
	const [{lessons = [], absences = []}, staff] = await Promise.all([
			call('GetTimetable', {away: true, fromDay: today(), toDay: addDays(today(), DAYS_AHEAD)}),
			teachers()
		]),
		names = new Map(staff),
		open = lessons.filter(l => +l.absent);
	/** @param {{person: string, fromDay: number, toDay: number}} absence */
	function absenceLine({person, fromDay, toDay}) {
		const year = toDay > addDays(today(), DAYS_AHEAD) && ` ${Math.floor(toDay / 10000)}`;
		return h('li', h('b', initials(names.get(person) || 'Учитель')), ' ', h('span.dim', spanText(fromDay, toDay), year));
	}
	const spans = absences.map(fact => fact.event.staffAway).sort((a, b) => a.fromDay - b.fromDay);
	return [
		h(
			'div.with',
			h('h2', 'Уроки без учителя'),
			small('Нет учителя', (/** @type {any} */ e) => askWhoIsAway(e.currentTarget, absences))
		),
		h(
			'ul.lines',
			grouped(open, l => l.day).map(dayLine),
			spans.map(absenceLine),
			!spans.length && h('li', 'Все учителя на месте.')
		)
	];
}
