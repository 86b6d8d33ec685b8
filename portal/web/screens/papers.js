// «Табели и справки»: the printouts of a class's year, and those that a pupil takes to the next school.
import {chooser, empty, go, h} from '../lib/ui.js';
import {dayText, today} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {classes, grantsOf, me, overallOf, paper, periodAt, school, wholeYearOf, yearDay} from '../lib/me.js';
import {caption, desk} from '../lib/desk.js';
import {pupilPapers} from '../people/printouts.js';

/** @type {(root: HTMLElement, id?: string) => Promise<void>} */
export default async function papers(root, id) {
	const isOffice = me.role !== 'ROLE_CLASS_TEACHER',
		own = school.classes.filter(c => isOffice || grantsOf(me.role).some(g => g.classId === c.classId)),
		{classId, grade} = own.find(c => c.classId === id) || own[0] || {},
		whole = wholeYearOf(grade),
		{period} = whole || periodAt(grade, yearDay()) || {};
	if (!period)
		return root.append(empty('Табелей пока нет', 'Сначала завуч записывает классы и учебные периоды в разделе «Школа».'));
	const {pupils = []} = await call('GetClass', {classId, period}),
		// The personal pages of these pupils are closed to the former class teacher.
		isOver = school.year.lastDay < today(),
		gone = pupils.filter(p => (isOver && !isOffice) || (p.toDay && p.toDay < today()));
	const links = [
		paper('cards', classId, 0, 'Табели всего класса'),
		whole && paper('sheet', classId, period, 'Ведомость за год'),
		isOffice && paper('council', school.year.year, 0, 'Списки к протоколу'),
		overallOf(grade) && h('a.quiet', {href: `#/overall/class/${classId}`}, 'Расчёт итоговых')
	];
	/** @param {Api.PagePupil} pupil */
	const line = ({person, name, toDay}) =>
		h('li', name, toDay && h('span.dim', ` в классе по ${dayText(toDay)}`), pupilPapers(person, period));
	return desk(
		root,
		[h('h1', 'Табели и справки'), chooser('Класс', classes(own), classId, (chosen = '') => go('papers', chosen))],
		h('p.card.links', links),
		h('p.under', 'Табель и справка одного ученика – на его странице. Найдите его по фамилии вверху.'),
		gone.length > 0 &&
			h('section.gone', caption(isOver && !isOffice ? 'Ученики' : 'Выбыли из класса'), h('ul.lines', gone.map(line)))
	);
}
