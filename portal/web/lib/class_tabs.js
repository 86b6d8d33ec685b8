// Head and deputies see a class on three screens. These tabs lead from one to another.
import {go, tabs} from './ui.js';
import {today} from './dates.js';
import {classOf, isHeadOrDeputy, me, periodAt} from './me.js';

/**
 * @param {'results' | 'class' | 'absences'} place the screen that is open
 * @param {string} classId
 * @param {string} [chosen] a period
 */
export function classTabs(place, classId, chosen) {
	const period = chosen || periodAt(classOf(classId).grade, today())?.period;
	if (!period || !isHeadOrDeputy(me.role)) return false;
	return tabs('Класс', [
		['Итоговые', place === 'results', () => go('results', period, 'class', classId)],
		['Средние', place === 'class', () => go('class', classId, period)],
		['Пропуски', place === 'absences', () => go('absences', classId, period)]
	]);
}
