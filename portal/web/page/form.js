// The form of a lesson: topic, homework with its files and its day, and the one button that records them.
import {NOTHING_SET} from '../lib/attachments.js';
import {clock, shortDay, until} from '../lib/dates.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {lessonLimit, markLimit} from '../lib/limits.js';
import {me} from '../lib/me.js';
import {fill, h, select, small, tooLong} from '../lib/ui.js';
import {makeAttach} from './attach.js';
import {isTouched, photoColumnOf, wantsPhotos} from './lesson.js';
import {parallelsOf, promiseOf} from './parallel.js';

export const MOST = {topic: 500, homework: 2000};

/**
 * The elements stay while the form is open, so that nothing moves under a finger. draw() brings them up to date.
 * @param {import('./model.js').Page} page
 * @param {import('./lesson.js').Lessons} lessons
 * @param {import('../lib/book.js').Lesson} lesson
 * @param {{roll: Node, some: Node, more: unknown, save: () => void, leave: () => void, erase: () => void}} host
 */
export function makeForm(page, lessons, lesson, host) {
	const form = lessons.formOf(lesson),
		parallels = parallelsOf(page, lesson);
	const changed = () => {
		lessons.keep(lesson);
		draw();
	};
	/** @type {(key: 'topic' | 'homework' | 'dueDay') => (e: any) => void} */
	const keep = key => e => {
		form[key] = e.target.value;
		changed();
	};
	const attach = makeAttach(form, page.may?.role || '', changed),
		// Accepts a pasted picture or a dropped file. Text pasted from Word comes with a picture of itself.
		/** @type {(e: Event, data: DataTransfer | null) => void} */
		take = (e, data) => {
			if (!data?.files.length || (e.type === 'paste' && data.types.includes('text/plain'))) return;
			e.preventDefault();
			attach.add([...data.files]);
		};
	const /** @type {HTMLElement} */ topic = h('textarea.topic', {rows: 1, maxlength: MOST.topic, oninput: keep('topic')}),
		/** @type {HTMLElement} */
		homework = h('textarea.hw', {
			rows: 3,
			maxlength: MOST.homework,
			placeholder: 'Например: § 51, упр. 252',
			oninput: keep('homework')
		}),
		long = h('p.bad', {role: 'alert'}),
		due = select([], {'aria-label': 'К какому уроку', class: 'due-day', onchange: keep('dueDay')});
	const tickPhotos = () => {
			form.photos = photos.checked;
			changed();
		},
		/** @type {HTMLInputElement} */ photos = h('input', {type: 'checkbox', onchange: tickPhotos}),
		photosNote = h('small.fold'),
		/** @type {HTMLElement} */ photosEnd = h('p.warn', 'Сдать фото будет нельзя. Сданные фото и отметки останутся.'),
		/** @type {HTMLElement} */ photosLine = h('label.same.hand', photos, 'Сдать фото', photosNote);
	function drawPhotos() {
		const at = page.timetable.find(l => l.page.page === page.id && l.day === +form.dueDay),
			limit = at?.toMinute ? `До начала урока: ${shortDay(at.day)}, ${clock(at.fromMinute || 0)}. ` : '';
		photosLine.hidden = me.level < LEVEL_OF_FAMILIES || form.homework === NOTHING_SET;
		photos.checked = form.photos;
		fill(photosNote, form.photos && [limit, !photoColumnOf(lesson) && 'В журнале появится столбец «д/з».']);
		photosEnd.hidden = !form.was.photos || wantsPhotos(form);
	}
	/** Only the teacher's own action sets homework, so a text is offered and not filled in. @type {(label: string, text: string) => Node} */
	const offer = (label, text) =>
		small(label, () => {
			form.homework = text;
			changed();
			if (text !== NOTHING_SET) homework.focus();
		});
	const /** @type {HTMLElement} */ offers = h(
			'p.offers',
			lesson.planHomework && offer(`Из плана: ${lesson.planHomework}`, lesson.planHomework),
			offer(NOTHING_SET, NOTHING_SET)
		),
		promises = parallels.map(() => h('small.fold')),
		/** @type {HTMLElement} */ erase = h('button.quiet.small', {onclick: host.erase}, 'Стереть черновик');
	/** @type {(l: import('./parallel.js').Parallel, i: number) => Node} */
	const same = (l, i) => {
		const onchange = (/** @type {any} */ e) => {
			form.same = [...form.same.filter(id => id !== l.page.page), ...(e.target.checked ? [l.page.page] : [])];
			changed();
		};
		const tick = h('input', {type: 'checkbox', checked: form.same.includes(l.page.page), onchange});
		return h('label.same', tick, h('b', `То же для ${l.page.className}`), promises[i]);
	};
	const el = h(
		'form',
		{
			novalidate: true,
			onsubmit: (/** @type {Event} */ e) => {
				e.preventDefault();
				host.save();
			},
			onkeydown: (/** @type {KeyboardEvent} */ e) => {
				if (e.key === 'Escape') host.leave();
				else if (e.ctrlKey && e.key === 'Enter') host.save();
				else if (e.key === 'Enter' && e.target === topic) homework.focus();
				else return;
				e.preventDefault();
			},
			onpaste: (/** @type {ClipboardEvent} */ e) => take(e, e.clipboardData),
			ondrop: (/** @type {DragEvent} */ e) => take(e, e.dataTransfer),
			ondragover: (/** @type {DragEvent} */ e) => e.dataTransfer?.types.includes('Files') && e.preventDefault()
		},
		host.roll,
		h('label.fold', lesson.planTopic && !lesson.topic ? 'Тема, из плана' : 'Тема', topic),
		h('label', 'Домашнее задание', homework),
		long,
		offers,
		attach.error,
		attach.list,
		h('div.line', attach.button, due),
		photosLine,
		photosEnd,
		host.some,
		parallels.map(same),
		h('div.record', h('button.go', 'Записать урок', h('kbd', 'Ctrl'), h('kbd', 'Enter'))),
		h(
			'p.dim.fold',
			`Срок темы и задания – ${until(lessonLimit(lesson.day))}, остального – ${until(markLimit(lesson.day))}. `,
			erase
		),
		host.more
	);
	const excess = () => tooLong(form.topic, MOST.topic) || tooLong(form.homework, MOST.homework);
	function draw() {
		const days = [...new Set([+form.dueDay, +form.was.dueDay, ...page.nextDays(lesson)])].sort();
		if (String(days) !== String([...due.options].map(x => x.value)))
			fill(due, days, (/** @type {number} */ d) => h('option', {value: d}, `к ${shortDay(d)}`));
		for (const [field, text] of [
			[topic, form.topic],
			[homework, form.homework],
			[due, form.dueDay]
		])
			if (field.value !== text) field.value = text;
		fill(long, excess());
		offers.hidden = !!form.homework || form.files.length > 0;
		erase.hidden = !isTouched(form) && !page.pencil.get(lesson.place)?.size;
		parallels.forEach((l, i) => fill(promises[i], promiseOf(l, form.files.length > 0)));
		attach.draw();
		drawPhotos();
	}
	return {
		el,
		form,
		draw,
		/** The lessons of parallel classes that get this homework too. */
		chosen: () => parallels.filter(l => form.same.includes(l.page.page)),
		/** Whether the lesson may be recorded. If not, the form says why. */
		isReady() {
			if (excess()) (tooLong(form.topic, MOST.topic) ? topic : homework).focus();
			return !excess() && attach.isReady();
		}
	};
}
