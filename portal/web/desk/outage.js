// «Школа сегодня»: after days on which the school wrote nothing, it offers to extend their time limits.
import {fill, h, small} from '../lib/ui.js';
import {addDays, parseDay, spanText, today} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {storeName} from '../lib/place.js';
import {rowsOf} from './parts.js';

/** @typedef {{first: number, last: number, next: number, extendedTo: number}} Outage next: the school day after it */

// A device works for three weeks without a network, and holidays may follow.
const DAYS_BACK = 35;

/** School days in a row are one outage. @returns {Promise<Outage[]>} */
async function outages() {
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

/**
 * @param {(from: number, to: number, then: (text: string) => void) => HTMLElement} formFor gives the form of an extension
 */
export default function outageOffer(formFor) {
	const box = h('div'),
		declined = storeName(`outage/${me.person}`);
	/** @param {Outage} outage */
	function offer({first, last, next}) {
		// The limits of the last day's topics and homework end on the next one.
		const extend = () => buttons.replaceWith(formFor(first, next, text => fill(el, h('output', text)))),
			decline = () => {
				localStorage[declined] = `${localStorage[declined] || ''} ${last}`.slice(-180);
				el.remove();
			},
			buttons = h('p.choice', small('Продлить срок за эти дни', extend), small('Не нужно', decline)),
			el = h(
				'section.due.reminder.outage',
				h('p', h('b', `${spanText(first, last)} в журнал не поступило ни одного урока.`), ' Если не было связи или света, продлите срок: тогда записи не будут считаться поздними.'),
				buttons
			);
		return el;
	}
	// An extension that ended during the outage has helped nobody. Without the report, «Продлить срок» is still there.
	outages().then(
		list => fill(box, list.filter(x => x.extendedTo <= x.last && !localStorage[declined]?.includes(x.last)).map(offer)),
		() => {}
	);
	return box;
}
