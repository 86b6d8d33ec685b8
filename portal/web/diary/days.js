// The days on «Главная»: which one the child's row is about, the lessons to prepare for, holidays, and what comes later.
import {nameOf} from '../lib/book.js';
import {addDays, daysBetween, dayText, monday, now, spanText, today, weekday} from '../lib/dates.js';
import {dot} from '../lib/family.js';
import {hasLessons} from '../lib/limits.js';
import {school} from '../lib/me.js';
import {fill, h, join} from '../lib/ui.js';
import {daysAhead, hoursOn, lastBell, pupilDays, tasksOf} from './hours.js';
import {hasTick, isNew, lessonList, offText} from './lesson.js';
import {daySign, newsLine} from './news.js';
import {isDone} from './ticks.js';
import {specialDay, specialLine, startPart} from './special.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./hours.js').Week} Week
 * @typedef {import('./kids.js').Child} Child
 * @typedef {object} Shown
 * @property {Child} child
 * @property {{since: number, isFirst: boolean, began: number}} visit
 * @property {Week[]} weeks
 * @property {number} readMs
 * @property {number} day of the child's row
 * @property {Api.AbsenceReport[]} reports
 * @property {() => unknown} loadReports
 */

// A longer gap between lessons counts as holidays, and not as a long weekend or a short timetable.
const HOLIDAY_DAYS = 7,
	SUMMER_DAYS = 120;
export const FOR_DAY = ['воскресенье', 'понедельник', 'вторник', 'среду', 'четверг', 'пятницу', 'субботу'];

/**
 * Returns the next school day by the school's calendar, which may differ from that of the pupil's class. It is used where the
 * journal names no school day: before its answer has come, and for a class without a timetable.
 * @param {number} from
 */
export function nextSchoolDay(from) {
	for (let n = 0; n < SUMMER_DAYS; n++) {
		const day = addDays(from, n);
		if (school.years.some(year => year.firstDay <= day && day <= year.lastDay) && hasLessons(day)) return day;
	}
	return from;
}

/** Today until its last bell, or else the next day with lessons or without them. Holidays have a line of their own. @param {Week[]} weeks */
export function dayOfRow(weeks) {
	const hours = weeks.flatMap(week => week.hours),
		first = addDays(today(), now() < lastBell(today(), hoursOn(hours, today())) ? 0 : 1),
		back = dayOfReturn(weeks),
		found = pupilDays(weeks).find(({day, reason}) => day >= first && (day >= back || reason));
	// For a class without a timetable, the journal lists only the days off.
	return Math.min(found?.day || Infinity, schoolDaysOf(weeks).find(day => day >= first) || nextSchoolDay(first));
}

/**
 * The tasks of a day under «на завтра» and «сделано 1 из 3». It says when the day begins, unless the child's row does.
 * @param {Shown} shown @param {string} title @param {Hour[]} hours of one day
 * @param {(view: import('./lesson.js').View) => unknown} list
 */
export function tasksPart({child, visit, weeks, day: told}, title, hours, list) {
	const [{day, pupilDay}] = hours,
		ahead = daysBetween(today(), day),
		tasks = hours.filter(hasTick).map(tasksOf),
		progress = h('output.aside.end'),
		onTick = () => fill(progress, tasks.length > 0 && `сделано ${tasks.filter(x => isDone(child.id, x)).length} из ${tasks.length}`),
		name = ['сегодня', 'завтра'][ahead] || (ahead < 7 ? FOR_DAY[weekday(day)] : dayText(day));
	onTick();
	return h(
		'section.tasks',
		h('h2.child', h('b', title), ' ', h('span.dim', `на ${name}`), ' ', progress),
		day !== told && [startPart(pupilDay) && h('p.times', startPart(pupilDay)), specialLine(pupilDay)],
		list({child, since: visit.since, week: weeks.find(week => week.monday === monday(day)), onTick})
	);
}

/** The days on which the pupil has school, as far as they are known. @param {Week[]} weeks */
const schoolDaysOf = weeks =>
	[
		...new Set([
			...weeks.flatMap(week => week.hours.filter(hour => hour.slot).map(hour => hour.day)),
			weeks.at(-1)?.nextSchoolDay || 0
		])
	].filter(Boolean);

/** Merges consecutive special days of the same kind. Plain holidays have a line of their own. @param {Shown} shown @param {number} from */
function specialDays({weeks}, from) {
	/** @type {{from: number, to: number, title: string, reason?: string}[]} */
	const runs = [];
	for (const pupilDay of pupilDays(weeks)) {
		const {day, isHoliday} = pupilDay,
			found = specialDay(pupilDay),
			last = runs.at(-1);
		if (day < from || !found || isHoliday) continue;
		if (last?.title === found.title && last.reason === found.reason && daysBetween(last.to, day) <= (weekday(day) === 1 ? 3 : 1)) last.to = day;
		else runs.push({from: day, to: day, ...found});
	}
	return runs;
}

/**
 * The first screen leaves out a day without lessons, so it must say that the school is closed, unless the child's row says all of it.
 * @param {Shown} shown @param {number} last of the days that it shows @param {number[]} days of this child @param {boolean} [isNamed]
 */
export const daysOffPart = (shown, last, days, isNamed) =>
	specialDays(shown, today())
		.filter(run => run.from <= last && (run.from !== shown.day || run.to !== shown.day) && !days.includes(run.from))
		.map(({from, to, title, reason}) =>
			h('p.calm.special-day', h('b', `${isNamed ? `${shown.child.given}, ` : ''}${spanText(from, to)}: ${title.toLowerCase()}.`), ' ', reason)
		);

/** Tests, changes and holidays after the day that is shown. @param {Shown} shown */
export function laterPart(shown) {
	const {child, visit, weeks} = shown,
		days = schoolDaysOf(weeks),
		after = daysAhead(weeks.flatMap(week => week.hours)).at(-1) || today();
	/** @param {number} day @param {string} title @param {unknown} text @param {number} [opens] */
	const item = (day, title, text, opens = day) => ({
		day,
		title,
		text,
		href: `#/week/${child.id}/${opens}`,
		sign: daySign(day)
	});
	/** A work that was moved is new too. @param {import('./hours.js').PlannedWork} test */
	const testText = test => [nameOf(test), !visit.isFirst && isNew(test, visit.since) && [' ', dot('новое')]];
	const items = weeks
		.flatMap(week => week.hours.filter(hour => hour.day > after))
		.flatMap(hour =>
			hour.cancelled
				? [item(hour.day, hour.subjectName, h('span.change', offText(hour)))]
				: hour.tests.map(test => item(hour.day, hour.subjectName, testText(test)))
		);
	for (const [i, day] of days.entries())
		if (day >= after && days[i + 1] && daysBetween(day, days[i + 1]) > HOLIDAY_DAYS)
			items.push(item(addDays(day, 1), 'Каникулы', `в школу ${dayText(days[i + 1])}`, days[i + 1]));
	for (const {from, to, title, reason} of specialDays(shown, addDays(after, 1)))
		items.push(item(from, title, join([to > from && `по ${dayText(to)}`, reason], '. ')));
	items.sort((a, b) => a.day - b.day);
	return items.length > 0 && h('section.later', h('h2.over-line', 'Дальше'), h('ul.sheet.news', items.map(newsLine)));
}

/** The first school day after today's holidays, or 0 outside holidays. @param {Week[]} weeks */
function dayOfReturn(weeks) {
	const days = schoolDaysOf(weeks),
		next = days.find(day => day >= today()) || 0,
		last = days.findLast(day => day < next) || weeks[0]?.monday;
	return next > today() && last < today() && daysBetween(last, next) > HOLIDAY_DAYS ? next : 0;
}

/** Holidays are named if all children have them. They end with the first child's return. @param {Shown[]} all */
export function holidayPart(all) {
	const returns = all.flatMap(({weeks}) => (schoolDaysOf(weeks).some(day => day >= today()) ? dayOfReturn(weeks) : [])),
		day = returns.length && Math.min(...returns);
	return day > 0 && h('p.calm', h('b', 'Каникулы.'), ` В школу ${dayText(day)}.`);
}

/** Shows the days for which one child has to prepare, with all their lessons. @param {Shown} shown */
export function ownDays(shown) {
	const {child, weeks} = shown,
		hours = weeks.flatMap(week => week.hours),
		days = daysAhead(hours),
		next = days.at(-1) === today() && schoolDaysOf(weeks).find(day => day > today());
	return [
		!days.length && schoolDaysOf(weeks).every(day => day < today()) && h('p.calm', 'В ближайшие дни уроков и заданий нет.'),
		daysOffPart(shown, days.at(-1) || today(), days),
		days.map(day => tasksPart(shown, 'Уроки', hoursOn(hours, day), view => lessonList(hoursOn(hours, day), view))),
		next && h('p.calm', h('a.press', {href: `#/week/${child.id}/${next}`}, `Задания на ${dayText(next)}`))
	];
}
