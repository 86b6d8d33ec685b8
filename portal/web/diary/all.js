// «Все»: the next school day of each child, with only the lessons for which there is something to do.
import {today} from '../lib/dates.js';
import {h, inSentence, join} from '../lib/ui.js';
import {daysOffPart, tasksPart} from './days.js';
import {daysAhead, hoursOn, isLost, tasksOf} from './hours.js';
import {cancelledText, dueLine, isAwaited} from './lesson.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./days.js').Shown} Shown
 */

/** @param {Hour} hour */
const hasWork = hour => !isLost(hour) && tasksOf(hour).length + hour.tests.length > 0;
/** @param {Hour[]} hours */
const namesOf = hours => [...new Set(hours.map(hour => hour.subjectName))];

/** Returns the text about the rest of the day. @param {Hour[]} hours @param {Shown} shown */
function restText(hours, {child, day}) {
	const listed = namesOf(hours.filter(hasWork)),
		awaited = namesOf(hours.filter(hour => isAwaited(hour, child))).filter(name => !listed.includes(name)),
		others = namesOf(hours.filter(hour => hour.slot && !hour.cancelled)).filter(name => ![...listed, ...awaited].includes(name)),
		off = hours.filter(hour => hour.cancelled && hour.day !== day);
	return join(
		[
			...off.map(cancelledText),
			awaited.length && `${join([awaited[0], ...awaited.slice(1).map(inSentence)])}: задание ещё не записано`,
			others.length && `${listed.length + awaited.length ? 'Ещё в' : 'Ничего не задано. В'} расписании: ${join(others.map(inSentence))}`
		],
		'. '
	);
}

/** @param {Shown} shown @param {Hour[]} hours of one day */
function dayPart(shown, hours) {
	const due = hours.filter(hasWork),
		rest = restText(hours, shown);
	/** @param {import('./lesson.js').View} view */
	const list = view => h('ol.sheet', due.map(hour => dueLine(hour, view)), rest && h('li.rest-line', rest));
	return (due.length > 0 || !!rest) && tasksPart(shown, shown.child.given, hours, list);
}

/** The next school day is always there, and today comes before it until the child's last bell. @param {Shown[]} all */
export function allDays(all) {
	const plans = all.map(shown => {
			const hours = shown.weeks.flatMap(week => week.hours).filter(hour => hour.slot || hasWork(hour));
			return {shown, hours, days: [...daysAhead(hours), ...daysAhead(hours.filter(hour => hour.day > today()))]};
		}),
		days = [...new Set(plans.flatMap(plan => plan.days))].sort();
	/** @param {Shown} shown */
	const withoutDays = ({child, weeks}) =>
		h(
			'p.calm',
			h('b', child.given),
			': ',
			weeks.length ? 'в ближайшие дни уроков и заданий нет.' : h('a', {href: `#/home/${child.id}`}, 'дневник не открылся, попробуйте ещё раз')
		);
	return [
		plans.map(plan => daysOffPart(plan.shown, days[days.length - 1], plan.days, true)),
		days.map(day => plans.map(plan => plan.days.includes(day) && dayPart(plan.shown, hoursOn(plan.hours, day)))),
		plans.map(plan => !plan.days.length && withoutDays(plan.shown))
	];
}
