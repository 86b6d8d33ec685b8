// «Все»: the next school day of each child, with only the lessons for which there is something to do.
import {clock, today} from '../lib/dates.js';
import {h, inSentence, join} from '../lib/ui.js';
import {dayOfReturn, daySection, daysOffPart, holidayPart, progressOf} from './days.js';
import {daysAhead, hoursOn, spanOf, tasksOf} from './hours.js';
import {dueLine, isAwaited, offText} from './lesson.js';
import {specialLine} from './special.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./days.js').Shown} Shown
 */

/** @param {Hour} hour */
const hasWork = hour => !hour.cancelled && tasksOf(hour).length + hour.tests.length > 0;
/** @param {Hour[]} hours */
const namesOf = hours => [...new Set(hours.map(hour => hour.subjectName))];

/** @param {Hour[]} hours of one day */
function times(hours) {
	const {first, isOff, isChanged, toMinute} = spanOf(hours);
	if (isOff) return h('b.warn', 'все уроки отменены');
	if (!first?.toMinute) return isChanged && h('b.warn', `с ${first.slot}-го урока`);
	const from = clock(first.fromMinute || 0);
	if (isChanged) return [h('b.warn', `с ${from}`), toMinute > 0 && ` до ${clock(toMinute)}`];
	return toMinute ? `${from}–${clock(toMinute)}` : `с ${from}`;
}

/** What is left to say of the day. @param {Hour[]} hours @param {import('./kids.js').Child} child */
function restText(hours, child) {
	const listed = namesOf(hours.filter(hasWork)),
		awaited = namesOf(hours.filter(hour => isAwaited(hour, child))).filter(name => !listed.includes(name)),
		others = namesOf(hours.filter(hour => hour.slot && !hour.cancelled)).filter(name => ![...listed, ...awaited].includes(name)),
		off = spanOf(hours).isOff ? [] : hours.filter(hour => hour.cancelled);
	return join(
		[
			...off.map(hour => (hour.subjectKind ? `${hour.subjectName}: ${offText(hour)}` : `${hour.slot}-й ${offText(hour)}`)),
			awaited.length && `${join([awaited[0], ...awaited.slice(1).map(inSentence)])}: задание ещё не записано`,
			others.length && `${listed.length + awaited.length ? 'Ещё в' : 'Ничего не задано. В'} расписании: ${join(others.map(inSentence))}`
		],
		'. '
	);
}

/** @param {Shown} shown @param {Hour[]} hours of one day */
function childPart({child, visit}, hours) {
	const {progress, onTick} = progressOf(child, hours),
		lines = hours.filter(hasWork).map(hour => dueLine(hour, {child, since: visit.since, onTick})),
		rest = restText(hours, child);
	return [
		h('h3.child', h('b', child.given), ' ', h('span', times(hours)), ' ', progress),
		hours.length > 0 && specialLine(hours[0].day, child, hours),
		(lines.length > 0 || rest) && h('ol.sheet', lines, rest && h('li.rest-line', rest))
	];
}

/** The next school day is always there, and today comes before it until the child's last bell. @param {Shown[]} all */
export function allDays(all) {
	const plans = all.map(shown => {
			const hours = shown.weeks.flatMap(week => week.hours).filter(hour => hour.slot || hasWork(hour));
			return {shown, hours, days: [...daysAhead(hours), ...daysAhead(hours.filter(hour => hour.day > today()))]};
		}),
		days = [...new Set(plans.flatMap(plan => plan.days))].sort(),
		// Holidays are named if all children have them. They end with the first child's return.
		returns = plans.filter(plan => plan.days.length).map(plan => dayOfReturn(plan.shown.weeks, plan.days));
	/** @param {Shown} shown */
	const withoutDays = ({child, weeks}) =>
		h(
			'p.calm',
			h('b', child.given),
			': ',
			weeks.length ? 'в ближайшие дни уроков и заданий нет.' : h('a', {href: `#/home/${child.id}`}, 'дневник не открылся, попробуйте ещё раз')
		);
	return [
		returns.length > 0 && holidayPart(Math.min(...returns)),
		plans.map(plan => daysOffPart(plan.shown, days[days.length - 1], plan.days, true)),
		days.map(day => daySection(day, plans.map(plan => plan.days.includes(day) && childPart(plan.shown, hoursOn(plan.hours, day))))),
		plans.map(plan => !plan.days.length && withoutDays(plan.shown))
	];
}
