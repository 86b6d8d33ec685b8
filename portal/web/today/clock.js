// The week by the clock. A lesson is placed by its time, never by its number, because shifts and classes differ in bells.
import {bellsOf, SHIFT_NAMES} from '../lib/bells.js';
import {clock, moment, now, today, WD, weekday} from '../lib/dates.js';
import {classOf} from '../lib/me.js';
import {h} from '../lib/ui.js';

/**
 * @typedef {Api.PlannedLesson} Lesson
 * @typedef {{fromMinute: number, toMinute: number}} Span
 */

// These are pixels. A short day is stretched towards the height of a small screen, and a lesson has room for two lines.
const HEIGHT = 570,
	LESSON_HEIGHT = 42,
	[MINUTE_MIN, MINUTE_MAX] = [1.05, 1.65],
	[FIRST_LINE, LINE] = [25, 16];

/** @param {Span} span */
const startOf = span => span.fromMinute || 0;
/** A very short lesson is drawn longer. @param {Span} span */
const endOf = span => Math.max(span.toMinute, startOf(span) + LESSON_HEIGHT / MINUTE_MAX);
/** @param {Span[]} all @returns {Span} */
const around = all => ({fromMinute: Math.min(...all.map(startOf)), toMinute: Math.max(...all.map(endOf))});
/** @param {Span} a @param {Span} b */
const overlap = (a, b) => startOf(a) < endOf(b) && startOf(b) < endOf(a);
export const minuteNow = () => Math.floor((now() - moment(today(), 0)) / 60000);

/** The teacher's answer does not name the classes of a group, so a group has the bells of its shift. @param {Lesson} l */
export const bellsOfLesson = l => bellsOf({...classOf(l.page.classId), shift: l.shift}, l.day);

/**
 * For each of her shifts, the bells that most of her lessons have, from her first lesson to her last one.
 * @param {Lesson[]} lessons with minutes
 */
export function marginOf(lessons) {
	/** @type {{shift: number, bells: Api.Bell[]}[]} */
	const parts = [];
	// The first shift may end after the second one begins. Then its last bells are left out.
	for (const shift of [3, 2, 1]) {
		const own = lessons.filter(l => (l.shift || 1) === shift),
			sets = own.flatMap(l => bellsOfLesson(l) || []),
			uses = (/** @type {(typeof sets)[0]} */ set) => sets.filter(other => other.ref === set.ref).length,
			[usual] = [...sets].sort((a, b) => uses(b) - uses(a)),
			bells = (usual?.bells || []).filter(b => overlap(b, around(own)) && !parts.some(p => overlap(b, around(p.bells))));
		if (bells.length) parts.unshift({shift, bells});
	}
	return parts;
}

/**
 * Lessons that overlap, directly or through others, share the width of the day.
 * @template {Span} T
 * @param {T[]} lessons of one day, by their beginnings
 */
export function inLanes(lessons) {
	/** @type {{lesson: T, lane: number}[][]} */
	const groups = [];
	for (const lesson of lessons) {
		const taken = (groups.at(-1) || []).filter(other => overlap(other.lesson, lesson)).map(other => other.lane);
		let lane = 0;
		while (taken.includes(lane)) lane++;
		if (!taken.length) groups.push([]);
		groups[groups.length - 1].push({lesson, lane});
	}
	return groups.flatMap(group => group.map(one => ({...one, lanes: Math.max(...group.map(other => other.lane)) + 1})));
}

/** The content security policy forbids the attribute `style`. @param {HTMLElement} el @param {Record<string, number>} values */
function styled(el, values) {
	for (const [name, value] of Object.entries(values)) el.style.setProperty(`--${name}`, String(value));
	return el;
}

/**
 * Lessons without a bell are shown under their day.
 * @template {Lesson} T
 * @param {number[]} days
 * @param {T[]} lessons
 * @param {(l: T, isUsual: boolean) => HTMLElement} entry isUsual: the margin has its times
 * @param {(day: number) => string} noteOf
 */
export function clockOf(days, lessons, entry, noteOf) {
	const timed = lessons.filter(l => l.toMinute),
		margin = marginOf(timed),
		bells = margin.flatMap(part => part.bells),
		{fromMinute: first, toMinute: last} = timed.length ? around([...timed, ...bells]) : {fromMinute: 0, toMinute: 0},
		shortest = Math.min(...timed.map(l => endOf(l) - startOf(l))),
		scale = Math.min(Math.max(MINUTE_MIN, HEIGHT / (last - first), LESSON_HEIGHT / shortest), MINUTE_MAX),
		/** @type {(look: string, span: Span, ...kids: unknown[]) => HTMLElement} */
		at = (look, span, ...kids) =>
			styled(h(look, kids), {top: (startOf(span) - first) * scale, height: (endOf(span) - startOf(span)) * scale}),
		/** @type {(look: string, head: unknown, items: unknown, rest?: unknown) => HTMLElement} */
		column = (look, head, items, rest) => h(look, h('header', head), h('div.timed', items), h('div.untimed', rest)),
		minute = minuteNow();
	/** @param {{lesson: T, lane: number, lanes: number}} place */
	function placed({lesson, lane, lanes}) {
		const isUsual = bells.some(b => startOf(b) === startOf(lesson) && b.toMinute === lesson.toMinute),
			lines = Math.max(Math.floor(((endOf(lesson) - startOf(lesson)) * scale - FIRST_LINE) / LINE), 1);
		return styled(at('div.lesson', lesson, entry(lesson, isUsual)), {lane, lanes, lines});
	}
	/** @param {number} day */
	function dayColumn(day) {
		const own = lessons.filter(l => l.day === day),
			isToday = day === today(),
			isNow = isToday && first <= minute && minute < last;
		return column(
			isToday ? 'section.today' : 'section',
			[h('h2', `${WD[weekday(day)]} `, h('b', day % 100), isToday && ', сегодня'), h('small', noteOf(day))],
			[
				bells.map(bell => at('div.bell', bell)),
				isNow && at('div.this-minute', {fromMinute: minute, toMinute: minute}, h('time', clock(minute))),
				inLanes(own.filter(l => l.toMinute)).map(placed)
			],
			own.filter(l => !l.toMinute).map(l => entry(l, true))
		);
	}
	const hasShifts = margin.some(part => part.shift > 1),
		side = column(
			'div.margin',
			'Урок',
			[
				hasShifts && margin.map(part => at('div.shift', around(part.bells), h('span', SHIFT_NAMES[part.shift].toLowerCase()))),
				bells.map(b => at('div.bell', b, h('b', b.slot), h('small', h('time', clock(startOf(b))), clock(b.toMinute))))
			],
			timed.length < lessons.length && h('small', 'без звонка')
		);
	// Each lesson names its own time, so a screen reader needs no margin.
	side.setAttribute('aria-hidden', 'true');
	return styled(h('div.plan', side, days.map(dayColumn)), {span: (last - first) * scale, shifts: +hasShifts});
}
