// «Школа сегодня»: the form that extends time limits. It is offered after days on which the school wrote nothing.
import {button, dayField, daySpan, fill, h, words} from '../lib/ui.js';
import {addDays, dayText, parseDay, spanText, today} from '../lib/dates.js';
import {line} from '../lib/form.js';
import {me} from '../lib/me.js';
import {storeName} from '../lib/place.js';
import {about} from '../lib/store.js';
import {workingDay} from '../timetable/days.js';
import {rowsOf} from '../lib/desk.js';

/** @typedef {{first: number, last: number, next: number, extendedTo: number}} Outage next: the school day after it */

// A device works for three weeks without a network, and holidays may follow.
const DAYS_BACK = 35;

/** Consecutive school days count as one outage. @returns {Promise<Outage[]>} */
async function readOutages() {
	/** @type {Outage[]} */
	const list = [];
	for (const row of await rowsOf('silent_days', {from: addDays(today(), -DAYS_BACK), to: addDays(today(), -1)})) {
		const day = parseDay(row.День),
			next = parseDay(row['Следующий учебный день'] || '') || addDays(day, 1),
			extendedTo = parseDay(row['Срок продлён до'] || ''),
			before = list.at(-1);
		if (before?.next === day) Object.assign(before, {last: day, next, extendedTo: Math.min(before.extendedTo, extendedTo)});
		else list.push({first: day, last: day, next, extendedTo});
	}
	return list;
}

/** @param {number} first @param {number} last of the days whose limits are extended @param {(text: string) => void} tell */
export function extensionForm(first, last, tell) {
	const [from, to] = daySpan(first, last),
		due = dayField(Math.max(last, workingDay(addDays(today(), 1)))),
		fields = {'Сроки с': from, по: to, 'Перенести на': due, Причина: words(200, {value: 'Не было интернета'})};
	/** @type {(fromDay: number, toDay: number, dueDay: number, why: string) => unknown[]} */
	const build = (fromDay, toDay, dueDay, why) => [
		'Продление срока',
		{deadlineExtended: {fromDay, toDay, dueDay, reasonPart: about(me.person, why)}}
	];
	return line(fields, 'Записать', build, () => tell(`Срок продлён всей школе до конца дня ${dayText(due.day)}.`));
}

/** @returns {Promise<import('./for_you.js').Task[]>} */
export async function outages() {
	const declined = storeName(`outage/${me.person}`);
	/** @param {Outage} outage */
	function offer({first, last, next}) {
		const text = h('span.outage', h('b', `${spanText(first, last)} в журнал не поступило ни одного урока.`)),
			place = h('div');
		// The time limits for the last day's topics and homework end on the next day.
		const extend = () =>
			fill(
				place,
				extensionForm(first, next, said => fill(place, h('output', said)))
			);
		function decline() {
			localStorage[declined] = `${localStorage[declined] || ''} ${last}`.slice(-180);
			place.closest('li').remove();
		}
		fill(
			place,
			h('div.links', button('Продлить срок за эти дни', extend, 'button.link'), button('Не нужно', decline, 'button.link'))
		);
		return {text: [text, ' Если не было связи или света, продлите срок.'], link: place};
	}
	// An extension that ended during the outage has helped nobody.
	return (await readOutages()).filter(x => x.extendedTo <= x.last && !localStorage[declined]?.includes(x.last)).map(offer);
}
