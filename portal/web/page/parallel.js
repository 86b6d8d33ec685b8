// «То же для 7Б»: a homework becomes the draft of a lesson in a parallel class. It is recorded only when the teacher records
// that lesson.
import {clock, shortDay, today} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {gradeOf, me} from '../lib/me.js';
import * as store from '../lib/store.js';
import {dialog, h, join} from '../lib/ui.js';
import {draftKey, isEqual, keepDraft, makeLessons, textOf} from './lesson.js';
import {openPage} from './model.js';

/** @import {Lesson} from '../lib/book.js' */
/** @typedef {Api.PlannedLesson & {dueDay?: number}} Parallel dueDay: the day of the next lesson on its page */

/**
 * Returns, for each other page of this teacher in the same subject and grade, the first lesson from this lesson's day on.
 * @param {import('./model.js').Page} page
 * @param {Lesson} lesson
 * @returns {Parallel[]}
 */
export function parallelsOf(page, lesson) {
	// No erasure would reach a pupil's texts on another page.
	if (page.here.pupil) return [];
	const others = page.timetable.filter(
		l =>
			l.page.page !== page.id &&
			l.page.subject === page.here.subject &&
			gradeOf(l.page) === page.grade &&
			l.day >= lesson.day &&
			(!+l.substitute || l.substitute === me.person)
	);
	/** @type {(l: Api.PlannedLesson) => Api.PlannedLesson[]} */
	const ofPage = l => others.filter(x => x.page.page === l.page.page);
	return others.filter(l => ofPage(l)[0] === l).map(l => ({...l, dueDay: ofPage(l).find(x => x.day > l.day)?.day}));
}

/** Describes what ticking this lesson will do. @param {Parallel} l @param {boolean} hasFiles */
export function promiseOf(l, hasFiles) {
	const at = `${l.day === today() ? 'сегодня' : shortDay(l.day)}${l.fromMinute ? ` в ${clock(l.fromMinute)}` : `, ${l.slot}-й урок`}`;
	return `${hasFiles ? 'Задание и файлы станут' : 'Задание станет'} черновиком урока: ${join([at, l.dueDay && `к ${shortDay(l.dueDay)}`])}.`;
}

/** @type {(title: string, kids: unknown, yes: string, no: string) => Promise<boolean>} */
const agrees = (title, kids, yes, no) =>
	new Promise(done => {
		/** @type {any} */
		const answers = [[no], [yes, () => done(true)]];
		dialog(title, kids, answers).addEventListener('close', () => done(false));
	});

/**
 * @param {Parallel} target one of parallelsOf()
 * @param {import('./lesson.js').Fields} given
 */
async function copyTo(target, given) {
	const {page: id, className: name} = target.page,
		fields = {homework: textOf(given), files: given.files, ...(given.photos && {photos: true})};
	// A lesson in which nothing is written needs no question, and so no network.
	if (!+target.lesson && !drafts.get(draftKey(id, target)) && !store.entries().some(e => e.page === id)) {
		keepDraft({id, name}, target, fields);
		return;
	}
	const page = await openPage(target.page, target.day),
		lessons = makeLessons(page),
		lesson = /** @type {Lesson} */ (page.book().lessons.find(l => l.day === target.day && l.slot === target.slot)),
		form = lessons.formOf(lesson),
		old = textOf(form);
	if (old === fields.homework && isEqual(form, given, 'files') && (form.photos || !given.photos)) return;
	const question = [h('p', `На урок ${shortDay(target.day)} уже есть задание:`), h('p', `«${old}»`)];
	if (old && !(await agrees(`Заменить задание ${name}?`, question, 'Заменить', 'Оставить прежнее'))) return;
	Object.assign(form, fields);
	lessons.keep(lesson);
}

/**
 * @param {Parallel[]} targets
 * @param {import('./lesson.js').Fields} given
 */
export async function copyHomework(targets, given) {
	for (const target of textOf(given) ? targets : [])
		for (let isWanted = true; isWanted;)
			isWanted = await copyTo(target, given).then(
				() => false,
				error => agrees(`Задание не перенесено в ${target.page.className}`, h('p', error.message), 'Повторить', 'Закрыть')
			);
}
