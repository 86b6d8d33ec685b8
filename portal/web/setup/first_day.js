// The step of «Школа» for the day from which the journal is kept here.
import {dayText, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {me, school} from '../lib/me.js';
import {dayField, field, h} from '../lib/ui.js';
import {loadLink} from './step.js';

/** @param {() => unknown} draw */
function keptForm(draw) {
	const from = dayField(school.keptFrom || Math.max(today(), school.year.firstDay));
	return form({
		kids: [
			h('p', 'Уроки до этого дня журнал с учителей не спросит. Отметки за них можно загрузить из прежнего журнала.'),
			field('С какого дня', from.el),
			school.keptFrom > 0 && h('p.then', loadLink('marks', 'Загрузить прежние отметки'))
		],
		build: () => ['Начало ведения журнала', {day: from.day, journalStarted: {}}],
		go: 'Вести журнал с этого дня',
		then: draw
	});
}

/** @param {import('./step.js').Setup} setup @returns {import('./step.js').Step[]} */
export default function firstDaySteps({before, draw}) {
	const {year, keptFrom} = school,
		// A school that is set up in the middle of a year has kept its journal elsewhere.
		isMovingIn = !keptFrom && !before && year?.firstDay < today() && !school.classes.length,
		done = year && !isMovingIn && (keptFrom > year.firstDay ? `с ${dayText(keptFrom)}` : 'с начала года');
	return me.level >= LEVEL_OF_PROMISES
		? [{key: 'kept', title: 'Журнал ведётся здесь', done, form: () => keptForm(draw), more: 'Изменить'}]
		: [];
}
