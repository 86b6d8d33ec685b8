// One lesson beside the journal's table, or beside the week: its form, or what is recorded of it.
import {showFiles} from '../lib/attachments.js';
import {isForSome, nameOf, onPage, surname} from '../lib/book.js';
import {dayText, today, until} from '../lib/dates.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {isPast, lessonLimit} from '../lib/limits.js';
import {ABSENT, ATT, LATE} from '../lib/marks.js';
import {me, school} from '../lib/me.js';
import * as store from '../lib/store.js';
import {richText} from '../lib/text.js';
import {button, fill, h, join, newLines, small} from '../lib/ui.js';
import {makeForm} from './form.js';
import {isTouched, textOf} from './lesson.js';
import {copyHomework} from './parallel.js';
import {makeDue, stampOf, task} from './tasks.js';

/** @import {Book, Homework, Lesson, Work} from '../lib/book.js' */
/** @import {Entry} from '../lib/store.js' */
/**
 * What the screen around the box does.
 * @typedef {object} Host
 * @property {() => Book} book
 * @property {() => Lesson} lesson
 * @property {() => unknown} shut why nothing can be written in the lesson
 * @property {(lesson: Lesson) => unknown} head
 * @property {(question: string, answers: [string, () => void][]) => void} ask
 * @property {() => void} changed draws everything anew
 * @property {() => void} leave takes the focus out of the box
 * @property {() => void} [saved]
 * @property {import('./absent.js').Hints['offer']} [offer]
 * @property {(lesson: Lesson) => unknown} [toPupils] leads to where the absent are marked
 * @property {(lesson: Lesson, isOpen: boolean) => unknown} [more] stands at the end
 */

/** @type {Record<string, string>} */
const SENT = {saving: 'записывается…', waiting: 'ждёт сети'};
/** Returns the state of the entry that sends a fact, or nothing once it is recorded. @param {Entry} [by] */
export const sent = by => by && SENT[by.state];
/** @type {(title: string, text: unknown) => unknown[]} */
export const said = (title, text) => [h('dt', title), [text].flat().map(x => h('dd', x))];

/**
 * @param {Book} book
 * @param {[string, string][]} codes pupils with «Н» or «ОП»
 */
export function rollText(book, codes) {
	/** @type {(title: string, code: string) => string} */
	const names = (title, code) => {
		const found = book.pupils.filter(p => codes.some(([id, c]) => id === p.id && c === code));
		return found.length ? `${title}: ${found.map(p => surname(book, p)).join(', ')}` : '';
	};
	return join([names('Нет', ABSENT), names('Опоздали', LATE)], '. ');
}
/** @type {(exceptions?: Api.AttendanceException[]) => [string, string][]} */
const codesOf = (exceptions = []) => exceptions.map(a => [a.pupil, ATT[a.code]]);

/**
 * Returns the state of a lesson's roll call.
 * @param {import('./model.js').Page} page
 * @param {Lesson} lesson
 */
export function rollOf(page, lesson) {
	const pencil = [...(page.pencil.get(lesson.place) || [])],
		isTaken = !!lesson.attendanceTaken && !pencil.length;
	return {
		isTaken,
		codes: [...new Map([...codesOf(lesson.attendance), ...pencil])],
		state: isTaken ? sent(lesson.rollBy) || 'записана' : 'не записана',
		press: pencil.length ? 'Остальные на месте' : 'Все на месте'
	};
}

/**
 * @param {import('./model.js').Page} page
 * @param {import('./lesson.js').Lessons} lessons
 * @param {Host} host
 */
export function makeLessonBox(page, lessons, host) {
	const top = h('div.top'),
		due = makeDue(page),
		body = h('div.body'),
		some = h('div.some.fold'),
		roll = h('div.roll.fold');
	/** @type {ReturnType<typeof makeForm> | null} */
	let open = null,
		drawnFacts = '',
		drawnTop = '',
		drawnSome = '';

	function takeRoll() {
		lessons.takeRoll(host.lesson());
		host.leave();
		host.changed();
	}
	function erase() {
		lessons.forget(host.lesson());
		host.leave();
		host.changed();
	}
	/** Only the teacher may say that all pupils were present, so this asks her. @param {boolean} [areAllThere] */
	function save(areAllThere) {
		const l = host.lesson();
		if (open && !open.isReady()) return;
		if (!l.attendanceTaken && !page.pencil.get(l.place)?.size && areAllThere === undefined) {
			const n = host.book().pupils.filter(p => onPage(p, l.day)).length,
				offer = host.offer?.();
			host.ask(join([n > 1 ? `На уроке были все ${n}?` : 'Ученик был на уроке?', offer?.remark], ' '), [
				...(offer ? [offer.answer(save)] : []),
				[n > 1 ? 'Да, все' : 'Да', () => save(true)],
				['Отмечу позже', () => save(false)]
			]);
			return;
		}
		const given = {...lessons.formOf(l)},
			targets = open?.chosen() || [];
		lessons.save(l, !!areAllThere);
		host.saved?.();
		host.leave();
		host.changed();
		copyHomework(targets, given);
	}
	function edit() {
		page.editing = host.lesson().place;
		draw();
	}

	/** The refused text is shown in the fields again, or here, so it can be read and copied. @type {(l: Lesson) => Node} */
	function refusal(l) {
		const refused = /** @type {Entry} */ (l.refused),
			taken = refused.events.map(e => e.attendanceTaken).find(Boolean),
			who = taken && (rollText(host.book(), codesOf(taken.exceptions)) || 'Все на месте'),
			drop = () => {
				lessons.forget(l);
				store.dismiss(refused);
			};
		const isInFields = open && !refused.events.some(isForSome),
			written = newLines([who, ...(isInFields ? [] : store.textsIn(refused))]);
		return h('p.bad', h('b', 'Не записано. '), refused.why, written, ' ', small('Понятно, убрать', drop));
	}
	/** @param {Lesson} l */
	function lateness(l) {
		const lack = !l.isHeld ? 'Урок не записан.' : !l.topic ? 'Тема не записана.' : !l.attendanceTaken && 'Переклички не было.',
			limit = lessonLimit(l.day);
		// The teacher need not record the days that were kept in the school's former journal.
		return l.day < today() && l.day >= school.keptFrom && join([lack, isPast(limit) ? 'Срок прошёл.' : `Срок – ${until(limit)}.`], ' ');
	}
	/** Homework for some pupils. @param {Lesson} l @param {boolean} may */
	function drawSome(l, may) {
		const given = (l.homework || []).filter(x => x.text && x.pupils?.length),
			// Below level 11 the queue does not send such homework as a personal text.
			mayGive = may && me.level >= LEVEL_OF_SECOND_YEAR && !page.here.pupil,
			now = stampOf(given, mayGive);
		if (now === drawnSome) return;
		drawnSome = now;
		/** The dialog is no part of the teacher's first screen. @param {Homework} [old] */
		const ask = old =>
			import('./for_some.js').then(
				form => form.default(page, lessons, host, old),
				() => host.ask('Нет связи со школой. Обновите страницу, когда она появится.', [['Закрыть', host.leave]])
			);
		/** @type {(text: string, old?: Homework) => unknown} */
		const opener = (text, old) => mayGive && button(text, () => ask(old), 'button.quiet.small');
		/** @param {Homework} x */
		const line = x => h(sent(x.by) ? 'div.pencil' : 'div', task(page, host.book(), x), h('p', sent(x.by), ' ', !x.textState && opener('Исправить или убрать', x)));
		fill(some, given.map(line), h('p', opener('Задать отдельным ученикам')));
	}
	/** @type {(l: Lesson, may: boolean) => Node} */
	function facts(l, may) {
		const form = lessons.formOf(l),
			homework = (l.homework || []).filter(x => x.text && !x.pupils?.length),
			works = (l.works || []).filter(w => !w.isVoided),
			draft = !may &&
				!l.refused &&
				(isTouched(form) || !!page.pencil.get(l.place)?.size) && [
					said('Черновик, сам не отправится', h('div.pencil', richText(textOf(form) || form.topic), showFiles(form.files))),
					h('dd', small('Стереть черновик', erase))
				];
		if (l.day > today())
			return h('dl', l.planTopic && said('Тема по плану', l.planTopic), draft, host.more?.(l, false));
		/** @param {Work} w */
		const work = w =>
			h(
				'span',
				join([nameOf(w), `вес ${w.weight || 1}`, w.marks === 2 && 'две отметки']),
				w.checkedDay && h('span.dim', `, проверена ${dayText(w.checkedDay)}`)
			);
		const change = () => {
			edit();
			body.querySelector('.hw')?.focus();
		};
		return h(
			sent(l.by) ? 'dl.pencil' : 'dl',
			sent(l.by) && h('dd', `Урок ${sent(l.by)}`),
			said('Тема', l.topic || 'Не записана'),
			works.length > 0 && said(works.length > 1 ? 'Работы' : 'Работа', works.map(work)),
			said('Задано', homework.length ? homework.map(x => task(page, host.book(), x)) : 'Не записано'),
			h('dd', some),
			said('Перекличка', l.attendanceTaken ? rollText(host.book(), codesOf(l.attendance)) || 'Все на месте' : 'Не записана'),
			(l.notes || []).map(n => said('Заметка', n.text)),
			draft,
			may && h('dd.do', small(homework.length ? 'Исправить тему или задание' : 'Записать задание', change)),
			host.more?.(l, false)
		);
	}
	/** @param {Lesson} l */
	function drawRoll(l) {
		const {isTaken, codes, state, press} = rollOf(page, l),
			names = rollText(host.book(), codes),
			offer = host.offer?.();
		fill(
			roll,
			h(
				'span',
				h('span.dim', `${state === 'записана' ? '✓ ' : ''}Перекличка ${state}`),
				(names || isTaken) && h('b', names || 'Все на месте'),
				offer && h('b', offer.line())
			),
			offer && button(...offer.answer(takeRoll)),
			!isTaken && h('button', {onclick: takeRoll}, press),
			host.toPupils?.(l)
		);
	}
	// Only what has changed is drawn, so that no picture flickers and a text can be selected.
	function draw() {
		const l = host.lesson(),
			form = lessons.formOf(l),
			may = !host.shut(),
			isDone = l.isHeld && l.topic && l.attendanceTaken && !page.pencil.get(l.place)?.size && !isTouched(form);
		// A form in which somebody is typing stays, also if another window completes the lesson.
		const isInUse = () => open?.form === form && document.activeElement?.matches('.lessonbox :is(textarea, select)');
		if (may && (!isDone || page.editing === l.place || isInUse())) {
			if (open?.form !== form) {
				open = makeForm(page, lessons, l, {roll, some, more: host.more?.(l, true), save: () => save(), leave: host.leave, erase});
				fill(body, open.el);
				drawnFacts = '';
			}
			open.draw();
			drawRoll(l);
		} else {
			const now = stampOf(l, may, isTouched(form));
			open = null;
			if (now !== drawnFacts) fill(body, facts(l, may));
			drawnFacts = now;
		}
		due.draw(host.book(), l);
		drawSome(l, may);
		const late = open && lateness(l),
			now = JSON.stringify([l.place, l.refused?.id, late, !open]);
		if (now !== drawnTop) fill(top, host.head(l), l.refused && refusal(l), late && h('p.warn', late));
		drawnTop = now;
	}
	return {parts: [top, due.el, body], draw, edit, save: () => save(), takeRoll};
}
