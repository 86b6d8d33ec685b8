// Code that the screens of a class share. The head and deputies see a class on three screens, which tabs connect.
import {chooser, go, tabs} from './ui.js';
import {today} from './dates.js';
import {classOf, grantsOf, isHeadOrDeputy, me, periodAt} from './me.js';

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

/** Shows the teacher's class as a heading, or a chooser if she has several. @param {string} place @param {string} id */
export function ownClass(place, id) {
	const mine = grantsOf('ROLE_CLASS_TEACHER').map(({classId}) => [classId, classOf(classId).name]);
	return mine.length > 1 ? chooser('Класс', mine, id, (chosen = id) => go(place, chosen)) : classOf(id).name;
}

/** Where GetClass finds no period, there are no averages yet. @param {{code?: number}} error */
export function noPeriod(error) {
	throw error.code === 5 ? Error('Учебные периоды ещё не заданы. Их записывает завуч.') : error;
}
