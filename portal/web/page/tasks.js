// Homework as the teacher reads it: one task, and all that was set for a lesson.
import {showFiles} from '../lib/attachments.js';
import {nameOf, surname} from '../lib/book.js';
import {shortDay} from '../lib/dates.js';
import {richText} from '../lib/text.js';
import {fill, h} from '../lib/ui.js';
import {withBytes} from './lesson.js';

/** @import {Book, Homework, Lesson} from '../lib/book.js' */
/** @typedef {import('./model.js').Page} Page */

/** Returns a key that changes when these facts need a redraw. An entry counts by its state, marks not at all. @param {unknown[]} facts */
export const stampOf = (...facts) =>
	JSON.stringify(facts, (key, value) =>
		/^(by|rollBy|refused)$/.test(key) ? value?.state : key === 'marks' && Array.isArray(value) ? undefined : value
	);

/** The task names its day unless that is `day`. @type {(page: Pick<Page, 'may'>, book: Book, homework: Homework, day?: number) => Node} */
export function task(page, book, {pupils = [], text, dueDay, attachments, work, by}, day) {
	/** @param {string} id */
	const named = id => {
		const pupil = book.pupils.find(p => p.id === id);
		return pupil ? surname(book, pupil) : 'выбывший ученик';
	};
	return h(
		'div',
		pupils.length > 0 && h('b', `${pupils.map(named).join(', ')}: `),
		richText(text),
		dueDay && dueDay !== day && h('span.dim', ` к ${shortDay(dueDay)}`),
		work && h('span.dim', ', сдать фото'),
		showFiles(attachments && withBytes(attachments, by?.files), {role: page.may?.role})
	);
}

/** Homework for a day without a lesson, such as a cancelled one, is checked at the next lesson. @type {(page: Page, book: Book, lesson: Lesson) => Homework[]} */
function dueAt(page, book, {day}) {
	const lessons = book.lessons,
		after = lessons.filter(l => l.day < day && (l.isHeld || l.slot)).at(-1)?.day || 0;
	return [...(page.answer().earlierHomework || []), ...lessons.flatMap(l => l.homework || [])].filter(
		x => x.text && !x.isAnnouncement && after < x.dueDay && x.dueDay <= day
	);
}

/** «К этому уроку». It scrolls if it is long, so the keyboard must reach it. @param {Page} page */
export function makeDue(page) {
	const el = h('dl.set-for.fold', {tabindex: 0, hidden: true});
	let drawn = '';
	/** @param {Book} book @param {Lesson} lesson */
	function draw(book, lesson) {
		const due = dueAt(page, book, lesson),
			works = (lesson.announced || []).map(nameOf),
			now = stampOf(lesson.day, due, works);
		if (now === drawn) return;
		drawn = now;
		const lines = [...works.map((/** @type {string} */ name) => h('b', name)), ...due.map(x => task(page, book, x, lesson.day))];
		el.hidden = !lines.length;
		fill(el, h('dt', 'К этому уроку'), lines.map(line => h('dd', line)));
	}
	return {el, draw};
}
