// The days on which a pupil is not on the page, in words.
import {addDays, dayInput} from '../lib/dates.js';
import {holds} from '../lib/me.js';

/** @typedef {{fromDay: number, toDay: number, plans: {fromDay: number, toDay: number}[]}} Away */

/** @type {(away: Away, day: number) => boolean} */
const isAtHome = (away, day) => away.plans.some(plan => holds(plan, day));
/** Returns why the pupil can get no mark or absence on that day, or '' if he can. @type {(p: {away: Away[]}, day: number) => string} */
export function whyAway(p, day) {
	const away = p.away.find(days => holds(days, day));
	if (!away) return '';
	return isAtHome(away, day) ? 'В этот день ученик на домашнем обучении: у него своя страница.' : 'В этот день ученика не было на этой странице.';
}
/** Beside the name: the days away, as far as the period has them. @type {(b: import('../lib/book.js').Book, p: {away: Away[]}) => string} */
export function awayText(b, p) {
	const {firstDay = 0, lastDay = Infinity} = b.period || {},
		short = (/** @type {number} */ day) => dayInput(day).slice(0, 5);
	const texts = p.away.map(away => {
		const from = Math.max(away.fromDay, firstDay),
			to = Math.min(away.toDay || Infinity, lastDay),
			[begins, ends] = [from > firstDay, to < lastDay];
		if (from > to || (!begins && !ends)) return '';
		const atHome = isAtHome(away, from) && isAtHome(away, to);
		if (begins && ends) return `${atHome ? 'на дому' : 'нет'} ${short(from)}${to > from ? `–${short(to)}` : ''}`;
		if (atHome) return begins ? `на дому с ${short(from)}` : `на дому по ${short(to)}`;
		return begins ? `по ${short(addDays(from, -1))}` : `с ${short(addDays(to, 1))}`;
	});
	return texts.filter(Boolean).join(', ');
}
