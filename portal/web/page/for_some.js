// The dialog that gives homework to some pupils, corrects it, or removes it.
import {called, onPage} from '../lib/book.js';
import {shortDay} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {alert} from '../lib/form.js';
import {lessonLimit} from '../lib/limits.js';
import {button, dialog, field, fill, h, select} from '../lib/ui.js';
import {MOST} from './form.js';
import {instead} from './lesson.js';

/**
 * @param {import('./model.js').Page} page
 * @param {import('./lesson.js').Lessons} lessons
 * @param {import('./lessonbox.js').Host} host
 * @param {import('../lib/book.js').Homework} [old] the homework to correct
 */
export default function askForSome(page, lessons, host, old) {
	const lesson = host.lesson(),
		all = host.book().pupils,
		key = `some/${page.id}/${lesson.place}/${old ? `${old.ref.entryId}/${old.ref.event}` : ''}`,
		first = drafts.get(key)?.value || old || {},
		day = first.dueDay || +lessons.formOf(lesson).dueDay,
		pupils = all.filter(p => onPage(p, lesson.day)),
		/** @type {HTMLInputElement[]} */
		ticks = pupils.map(p => h('input', {type: 'checkbox', value: p.id, checked: first.pupils?.includes(p.id)})),
		/** @type {HTMLTextAreaElement} */
		text = h('textarea', {rows: 3, maxlength: MOST.homework, value: first.text}),
		/** @type {HTMLSelectElement} */
		due = select([...new Set([day, ...page.nextDays(lesson)])].sort().map(d => [d, shortDay(d)]), {}, day),
		error = alert();
	const typed = () => ({pupils: ticks.filter(x => x.checked).map(x => x.value), text: text.value.trim(), dueDay: +due.value});
	function oninput() {
		const href = `#/page/${page.id}/${lesson.place}`;
		drafts.set(key, {value: typed(), what: `задание ${page.name}`, name: page.name, href, text: `отдельным ученикам: ${text.value}`});
	}
	function close() {
		if (drafts.get(key)) drafts.remove(key);
		el.close();
	}
	/** @param {Api.Sent<Api.HomeworkSet>} [set] nothing removes the homework */
	function record(set) {
		// The lesson may have been recorded since the dialog opened.
		const now = host.lesson(),
			fact = set && {homeworkSet: {lesson: now.lesson, ...set, attachments: old?.attachments, work: old?.work}};
		lessons.record(now, [instead(old?.ref, fact)], 'задание отдельным ученикам', lessonLimit(now.day));
		close();
	}
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		const set = typed();
		// With no pupils listed, the journal would give the homework to the whole class.
		if (!set.pupils.length) fill(error, 'Отметьте, кому это задано.');
		else if (!set.text) fill(error, 'Напишите задание.');
		else if (Object.entries(set).every(([name, value]) => String(value) === String(old?.[/** @type {keyof typeof set} */ (name)]))) close();
		else record(set);
	}
	const form = h(
			'form.for-some',
			{onsubmit, oninput},
			h('fieldset', h('legend', 'Кому'), h('div', pupils.map((p, i) => h('label', ticks[i], called(all, p))))),
			field('Задание', text),
			field('К какому уроку', due),
			h('p.dim', 'Другие ученики и их семьи его не увидят. Общее задание остаётся в силе.'),
			error,
			h('p.choice', h('button.go', 'Записать'), old && button('Убрать задание', () => record()), button('Отмена', close))
		),
		/** @type {HTMLDialogElement} */ el = dialog('Задание отдельным ученикам', form, []);
}
