// «Ждут проверки» in the teacher's week: the homework whose photos wait for her.
import {shortDay} from '../lib/dates.js';
import {grantsOf, holds} from '../lib/me.js';
import {fill, h, many} from '../lib/ui.js';

/** A substitute writes only in the lessons of her days. @param {Api.WorkToHandIn} work */
const mayCheck = ({page, day}) =>
	grantsOf('ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE').some(g => g.page === page && (g.role === 'ROLE_SUBJECT_TEACHER' || holds(g, day)));

/**
 * @param {HTMLElement} box
 * @param {Api.WorkToHandIn[]} works
 * @param {Api.PlannedLesson[]} lessons which name the classes
 */
export default function drawToCheck(box, works, lessons) {
	/** @param {Api.WorkToHandIn} work */
	const link = ({page, day, work, subjectName, dueDay, waiting}) =>
		h(
			'a',
			{href: `#/page/${page}/${day}/photos/${work}`},
			h('b', lessons.find(l => l.page.page === page)?.page.className),
			` ${subjectName}, к ${shortDay(dueDay || day)}: ${many(waiting, 'работа', 'работы', 'работ')}`
		);
	const hers = works.filter(mayCheck).sort((a, b) => a.dueDay - b.dueDay);
	fill(box, hers.length > 0 && h('section.due.to-check', h('h2', 'Ждут проверки'), h('p.all', hers.map(link))));
}
