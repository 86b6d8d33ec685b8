// On «Школа сегодня»: who is away, today's substitutions, and the lessons that still need a teacher. «Расписание» settles them.
import {call} from '../lib/api.js';
import {addDays, clock, dayText, moment, now, spanText, today} from '../lib/dates.js';
import {LEVEL_OF_PRESENCE} from '../lib/levels.js';
import {me, teachers} from '../lib/me.js';
import {absenceOn, absencesOf, LONG_DAYS} from '../lib/staff.js';
import {button, go, h, initials, inSentence, join, lessonsText} from '../lib/ui.js';
import {linkTo} from './for_you.js';
import {caption, grouped, section} from '../lib/desk.js';

/**
 * @typedef {Api.PlannedLesson} Lesson
 * @typedef {Awaited<ReturnType<typeof readAway>>} Away
 */

const lastDay = () => addDays(today(), LONG_DAYS - 1);
// The journal records staff absences from feature level 9 on.
const hasAbsences = () => me.level >= LEVEL_OF_PRESENCE;

export async function readAway() {
	/** @type {[Partial<Api.GetTimetableResponse>, Partial<Api.GetTimetableResponse>, [string, string][]]} */
	const [{lessons = [], absences = []}, {lessons: ofToday = []}, staff] = await Promise.all([
			hasAbsences() ? call('GetTimetable', {away: true, fromDay: today(), toDay: lastDay()}) : {},
			// A lesson can have a substitute although nobody is recorded as away.
			hasAbsences() ? call('GetTimetable', {wholeSchool: true, fromDay: today(), toDay: today()}) : {},
			teachers()
		]),
		names = new Map(staff),
		isMissed = (/** @type {Lesson} */ l) => lessons.some(x => x.day === l.day && x.slot === l.slot && x.page.page === l.page.page);
	return {
		lessons: [...lessons, ...ofToday.filter(l => +l.substitute && !isMissed(l))].sort((a, b) => a.day - b.day || a.slot - b.slot),
		ofToday,
		absences: absencesOf(absences),
		nameOf: (/** @type {string} */ person) => initials(names.get(person) || 'Учитель')
	};
}

/** A task for the nearest day with lessons that lack a teacher. @param {Away} away @returns {import('./for_you.js').Task[]} */
export function uncovered({lessons, nameOf}) {
	const [first, ...later] = grouped(
		lessons.filter(l => +l.absent),
		l => l.day
	);
	if (!first) return [];
	const [{day}] = first,
		next = day === today() && first.find(l => l.fromMinute && moment(day, l.fromMinute) > now());
	const text = [
		h('b', `${day === today() ? 'Сегодня' : dayText(day)} без учителя ${lessonsText(first.length)}`),
		next && `, ближайший в ${clock(next.fromMinute)}`,
		later.length > 0 && `, в следующие дни ещё ${later.flat().length}`,
		`. Нет: ${join([...new Set(first.map(l => nameOf(l.absent)))])}`
	];
	// A lesson cannot be postponed, so this task comes before all others that are due on that day.
	return [{text, link: linkTo(`#/plan/school/${day}`, 'Найти замену'), due: day - 0.5}];
}

/** @param {Away} away */
export function awayButton({absences}) {
	/** @param {any} e */
	async function ask({currentTarget}) {
		const {askWhoIsAway} = await import('../timetable/absence.js');
		askWhoIsAway(currentTarget, {day: today(), absences}, day => go('plan', 'school', Math.max(day, today())));
	}
	return hasAbsences() && button('Нет учителя', ask);
}

/** @param {Away} away */
export function substitutions({lessons, absences, nameOf}) {
	/** @param {Lesson} l */
	function lessonLine(l) {
		const subject = l.heldPage ? `${inSentence(l.heldPage.subjectName)}, другой предмет` : inSentence(l.page.subjectName),
			outcome = l.cancelled ? (l.movedToSlot ? 'перенесён' : 'отменён') : nameOf(l.substitute);
		return h('li.pair', h('span', `${l.slot}-й урок, ${l.page.className}: ${subject}`), h('span.dim', outcome));
	}
	/** @param {import('../lib/staff.js').Absence} absence */
	function absenceLine({person, fromDay, toDay}) {
		const year = toDay > lastDay() && ` ${Math.floor(toDay / 10000)}`,
			state = absenceOn(absences, person, today())?.fromDay === fromDay ? 'нет' : 'не будет';
		return h(
			'li.pair',
			h('b', nameOf(person)),
			linkTo(`#/plan/school/${Math.max(fromDay, today())}`, `${state} ${spanText(fromDay, toDay)}${year || ''}`)
		);
	}
	const settled = lessons.filter(l => l.day === today() && !+l.absent && (l.cancelled || +l.substitute)),
		lines = [...settled.map(lessonLine), ...absences.map(absenceLine)];
	return (
		hasAbsences() &&
		h(
			'div.substitutions',
			section(
				caption('Учителя и замены', '', linkTo('#/plan', 'Расписание')),
				lines.length ? lines : h('li', 'Все учителя на месте.')
			)
		)
	);
}
