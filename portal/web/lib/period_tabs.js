// The tabs that lead from one period of a grade to another.
import {dayText, today} from './dates.js';
import {WHOLE, endsOf, isEnd, periodsOf} from './me.js';
import {go, tabs} from './ui.js';

/**
 * @param {string} place the screen
 * @param {string} id what its address names before the period
 * @param {number} grade
 * @param {?import('./me.js').Period} chosen
 * @param {boolean} [hasYear] whether the whole year has a tab too
 */
export function periodTabs(place, id, grade, chosen, hasYear = true) {
	const list = [...periodsOf(grade), ...endsOf(grade).slice(0, +hasYear)].map(p => {
		const isAhead = p.firstDay > today(),
			title = isAhead ? `Начнётся ${dayText(p.firstDay)}` : p.name;
		return [
			p.short,
			p === chosen,
			() => go(place, id, isEnd(p) ? WHOLE : Math.min(p.lastDay, today())),
			{title, disabled: isAhead}
		];
	});
	return list.length > 0 && tabs('Период', list);
}
