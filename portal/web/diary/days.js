// The days on «Главная»: the one to prepare for, holidays, and what comes later.
import {nameOf} from '../lib/book.js';
import {addDays, clock, daysBetween, dayText, monday, spanText, today, WD, weekday, WEEKDAY} from '../lib/dates.js';
import {dot} from '../lib/family.js';
import {fill, h, join} from '../lib/ui.js';
import {daysAhead, hoursOn, spanOf, tasksOf} from './hours.js';
import {hasTick, isNew, lessonList, offText, startText} from './lesson.js';
import {newsLine} from './news.js';
import {isDone} from './ticks.js';
import {specialDay} from './special.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./hours.js').Week} Week
 * @typedef {import('./kids.js').Child} Child
 * @typedef {{child: Child, visit: {since: number, isFirst: boolean, began: number}, weeks: Week[], readMs: number}} Shown
 */

// More days without a lesson are holidays, and not a long weekend or a short timetable.
const HOLIDAY_DAYS = 7,
	ON_DAY = ['В воскресенье', 'В понедельник', 'Во вторник', 'В среду', 'В четверг', 'В пятницу', 'В субботу'];

/** @param {number} day @param {unknown[]} content */
export function daySection(day, ...content) {
	const name = WEEKDAY[weekday(day)].toLowerCase(),
		title = [`Сегодня, ${name}`, `Завтра, ${name}`][daysBetween(today(), day)] || ON_DAY[weekday(day)];
	return h(day === today() ? 'section.dday.is' : 'section.dday', {id: `d${day}`}, h('h2', title, ' ', h('span', dayText(day))), content);
}

/** «сделано 1 из 3», and the function that counts anew. @param {Child} child @param {Hour[]} hours of one day */
export function progressOf(child, hours) {
	const tasks = hours.filter(hasTick).map(tasksOf),
		progress = h('output.aside.end');
	const onTick = () => fill(progress, tasks.length > 0 && `сделано ${tasks.filter(x => isDone(child.id, x)).length} из ${tasks.length}`);
	onTick();
	return {progress, onTick};
}

/** @param {number} day @param {Hour[]} hours @param {Shown} shown */
function dayPart(day, hours, {child, visit, weeks}) {
	const {isOff, isChanged, toMinute} = spanOf(hours),
		start = startText(hours),
		{progress, onTick} = progressOf(child, hours);
	return daySection(
		day,
		h('p.times', start && h(isOff || isChanged ? 'b.warn' : 'b', start), toMinute > 0 && h('span', ` до ${clock(toMinute)}`), progress),
		lessonList(hours, {child, since: visit.since, week: weeks.find(week => week.monday === monday(day)), onTick})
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

/** Like special days in a row are one. Plain holidays have a line of their own. @param {Shown} shown @param {number} from */
function specialDays({child, weeks}, from) {
	const hours = weeks.flatMap(week => week.hours),
		/** @type {{from: number, to: number, title: string, reason?: string}[]} */
		runs = [];
	for (let day = from; weeks.some(week => day < addDays(week.monday, 7)); day = addDays(day, 1)) {
		const found = specialDay(day, child, hoursOn(hours, day)),
			last = runs.at(-1);
		if (!found || found.isHoliday) continue;
		if (last?.title === found.title && last.reason === found.reason && daysBetween(last.to, day) <= (weekday(day) === 1 ? 3 : 1)) last.to = day;
		else runs.push({from: day, to: day, ...found});
	}
	return runs;
}

/**
 * The first screen leaves out a day without lessons, so it must say that the school is closed.
 * @param {Shown} shown @param {number} last of the days that it shows @param {number[]} days of this child @param {boolean} [isNamed]
 */
export const daysOffPart = (shown, last, days, isNamed) =>
	specialDays(shown, today())
		.filter(run => run.from <= last && !days.includes(run.from))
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
		sign: () => h('i.aside', `${WD[weekday(day)]} ${day % 100}`)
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

/** The first school day after today's holidays, or 0 outside holidays. @param {Week[]} weeks @param {number[]} shown */
export function dayOfReturn(weeks, shown) {
	const days = schoolDaysOf(weeks),
		next = days.find(day => day >= (shown[0] || today())) || 0,
		last = days.findLast(day => day < next) || weeks[0].monday;
	return next > today() && last < today() && daysBetween(last, next) > HOLIDAY_DAYS ? next : 0;
}
/** @param {number} day of return */
export const holidayPart = day => day > 0 && h('p.calm', h('b', 'Каникулы.'), ` В школу ${dayText(day)}.`);

/** One child's days to prepare for, with all their lessons. @param {Shown} shown */
export function ownDays(shown) {
	const {child, weeks} = shown,
		hours = weeks.flatMap(week => week.hours),
		days = daysAhead(hours),
		next = days.at(-1) === today() && schoolDaysOf(weeks).find(day => day > today());
	return [
		!days.length && schoolDaysOf(weeks).every(day => day < today()) && h('p.calm', 'В ближайшие дни уроков и заданий нет.'),
		holidayPart(dayOfReturn(weeks, days)),
		daysOffPart(shown, days.at(-1) || today(), days),
		days.map(day => dayPart(day, hoursOn(hours, day), shown)),
		next && h('p.calm', h('a.press', {href: `#/week/${child.id}/${next}`}, `Задания на ${dayText(next)}`))
	];
}
