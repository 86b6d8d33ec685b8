// «Табели и справки»: the papers of a class's year, and what a pupil takes to the next school.
import {button, chooser, empty, fill, go, h, heads, region} from '../lib/ui.js';
import {dayText} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {alert} from '../lib/form.js';
import {classes, grantsOf, me, overallOf, paper, periodAt, school, wholeYearOf, yearDay} from '../lib/me.js';
import {desk} from '../desk/parts.js';
import {saveMarks} from '../finals/marks_file.js';

/** @type {(root: HTMLElement, id?: string) => Promise<void>} */
export default async function papers(root, id) {
	const isOffice = me.role !== 'ROLE_CLASS_TEACHER',
		own = school.classes.filter(c => isOffice || grantsOf(me.role).some((/** @type {any} */ g) => g.classId === c.classId)),
		{classId, grade} = own.find(c => c.classId === id) || own[0] || {},
		whole = wholeYearOf(grade),
		{period} = whole || periodAt(grade, yearDay()) || {};
	if (!period)
		return root.append(empty('Табелей пока нет', 'Сначала завуч записывает классы и учебные периоды в разделе «Школа».'));
	const {pupils = []} = await call('GetClass', {classId, period}),
		failure = alert();
	/** @param {import('../finals/terms.js').Pupil} pupil */
	function row({person, name, toDay}) {
		const download = () =>
			saveMarks(person, school.year.year).then(
				() => fill(failure),
				error => fill(failure, `Файл не скачан. ${error.message}`)
			);
		return h(
			'tr',
			h('th', {scope: 'row'}, name, toDay && h('span.dim', ` в классе по ${dayText(toDay)}`)),
			h('td', paper('card', person, period, 'Табель')),
			h('td.cut', paper('leaver', person, period, 'Справка об отметках')),
			h('td', button('Файл отметок', download, 'button.quiet'))
		);
	}
	const titles = heads('Ученик', 'Семье', h('th.cut', {colspan: 2}, 'В другую школу'));
	return desk(
		root,
		[
			h('h1', 'Табели и справки'),
			chooser('Класс', classes(own), classId, (chosen = '') => go('papers', chosen)),
			h(
				'div.end.papers',
				paper('cards', classId, 0, 'Табели всего класса'),
				whole && paper('sheet', classId, period, 'Ведомость за год'),
				isOffice && paper('council', school.year.year, 0, 'Списки к протоколу'),
				overallOf(grade) && h('a.quiet', {href: `#/overall/class/${classId}`}, 'Расчёт итоговых')
			)
		],
		failure,
		region('Ученики', h('table.t', titles, h('tbody', pupils.map(row)))),
		h('p.under', 'Тому, кто уходит, отдайте справку и файл: новая школа загрузит из него отметки.')
	);
}
