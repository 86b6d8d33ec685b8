// Sets homework for a future lesson. The journal records homework at the lesson that gives it, so the last lesson is used.
import {dayText, today} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {isPast, lessonLimit} from '../lib/limits.js';
import {h} from '../lib/ui.js';
import {instead} from './lesson.js';

/** @import {Book, Homework, Lesson} from '../lib/book.js' */

/**
 * @param {import('./model.js').Page} page
 * @param {import('./lesson.js').Lessons} lessons
 * @param {() => Book} book
 * @param {Lesson} coming
 */
export function homeworkFor(page, lessons, book, coming) {
	/** @param {Homework} x */
	const isDue = x => x.dueDay === coming.day && x.text && !x.pupils?.length && !x.isAnnouncement;
	function find() {
		const held = book().lessons.filter(l => l.isHeld && l.day <= today()).reverse(),
			at = held.find(l => l.homework?.some(isDue)) || held[0];
		return {at, old: at?.homework?.find(isDue)};
	}
	const first = find();
	if (!first.at) return null;
	const key = `coming/${page.id}/${coming.place}`,
		recorded = first.old?.text || '',
		forget = () => drafts.get(key) && drafts.remove(key),
		href = `#/page/${page.id}/${coming.place}`,
		oninput = () =>
			input.value.trim() === recorded
				? forget()
				: drafts.set(key, {value: input.value, what: `задание ${page.name}`, name: page.name, href, text: input.value}),
		/** @type {HTMLTextAreaElement} */
		input = h('textarea', {rows: 2, maxlength: 2000, value: drafts.get(key)?.value ?? recorded, oninput});
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		const {at, old} = find(),
			text = input.value.trim(),
			set = text && {homeworkSet: {lesson: at.lesson, text, dueDay: coming.day, attachments: old?.attachments, work: old?.work}};
		forget();
		if (at && text !== (old?.text || ''))
			lessons.record(at, [instead(old?.ref, set)], `задание на ${dayText(coming.day)}`, lessonLimit(at.day));
	}
	const isLate = !first.old && isPast(lessonLimit(first.at.day));
	return h(
		'form.coming',
		{onsubmit},
		h('label', 'Задание к этому уроку', input),
		h(isLate ? 'p.warn' : 'p.dim', `Оно запишется в урок ${dayText(first.at.day)}.`, isLate && ' Его срок прошёл, и запись будет поздней.'),
		h('button', 'Записать задание')
	);
}
