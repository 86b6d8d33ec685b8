// Lists what a teacher still has to record: the gaps from GetTimetable, minus those that this browser is sending.
import {isForSome, workOf} from './book.js';
import {clock, moment, now, today, until} from './dates.js';
import {isPast, lessonLimit} from './limits.js';
import {gradeOf, me, subjectOf} from './me.js';
import {join, many} from './ui.js';

/**
 * @import {Entry} from './store.js'
 * @typedef {Api.PlannedLesson & {gaps: Api.LessonGap[], entries: Entry[], marks: number}} Lesson marks: how many are on their way
 */

const DAY = 1440;
/** @type {Record<string, string[]>} The word for each gap, and the same after «нет». */
const WORDS = {
	GAP_KIND_ROLL_CALL: ['перекличка', 'переклички'],
	GAP_KIND_TOPIC: ['тема', 'темы'],
	GAP_KIND_HOMEWORK: ['задание', 'задания']
};
/** «а, б и в» @param {string[]} words */
const listed = words => join([words.slice(0, -1).join(', '), words.at(-1)], ' и ');
/** Lessons without a bell come last. @param {Api.PlannedLesson} l */
const minuteOf = l => (l.toMinute ? l.fromMinute || 0 : DAY);

/**
 * Gives each lesson the entries that concern it, and takes away the gaps that they close. A lesson that was begun beside the
 * timetable is added.
 * @param {Api.PlannedLesson[]} lessons of GetTimetable; they are not changed
 * @param {Entry[]} entries that the answer does not show yet, the oldest first
 * @param {Api.PageSummary[]} pages
 * @returns {Lesson[]}
 */
export function withEntries(lessons, entries, pages) {
	/** @type {Lesson[]} */
	const all = lessons.map(l => ({...l, gaps: (l.gaps || []).map(g => ({...g})), entries: [], marks: 0}));
	const ofWork = new Map(all.flatMap(l => l.gaps.map(g => [g.work, l])));
	/** @type {(entry: Entry, event: Api.Event) => Lesson | undefined} */
	function lessonOf(entry, {day, lessonHeld: held, ...event}) {
		const ofMarks = event.markSet || event.workSet || event.writtenWorkChecked,
			/** @type {{lesson?: string, work?: string} | undefined} */
			fact = event.attendanceTaken || event.homeworkSet || event.commentAdded || ofMarks;
		if (!held) return fact && (fact.lesson ? all.find(l => l.lesson === fact.lesson) : ofWork.get(fact.work || ''));
		const page = pages.find(p => p.page === entry.page);
		let lesson = all.find(l => l.page.page === entry.page && l.day === day && l.slot === held.slot);
		if (!lesson && page) {
			const begun = /** @type {Api.PlannedLesson} */ ({day, slot: held.slot, page}),
				gaps = Object.keys(WORDS).map(gapKind => /** @type {Api.LessonGap} */ ({gapKind, dueAtMs: String(entry.due)}));
			all.push((lesson = {...begun, gaps, entries: [], marks: 0}));
		}
		return lesson;
	}
	for (const entry of entries)
		for (const event of entry.events) {
			const l = lessonOf(entry, event);
			if (!l) continue;
			if (!l.entries.includes(entry)) l.entries.push(entry);
			if (entry.state === 'refused') continue;
			const {lessonHeld, attendanceTaken, homeworkSet, markSet, workSet} = event,
				closed = [
					lessonHeld?.topic && 'GAP_KIND_TOPIC',
					attendanceTaken && 'GAP_KIND_ROLL_CALL',
					homeworkSet && !entry.plans && !isForSome(event) && 'GAP_KIND_HOMEWORK'
				];
			if (lessonHeld) Object.assign(l, {lesson: lessonHeld.lesson, topic: lessonHeld.topic});
			if (workSet) ofWork.set(workSet.work, l);
			if (markSet && entry.state !== 'recorded') l.marks++;
			for (const gap of l.gaps) {
				if (gap.work && gap.work === markSet?.work && markSet.slot === 1 && !event.replaces) gap.pupils--;
				if (gap.work && gap.work === event.writtenWorkChecked?.work) gap.pupils = 0;
			}
			l.gaps = l.gaps.filter(g => !closed.includes(g.gapKind) && g.pupils !== 0);
		}
	return all.sort((a, b) => a.day - b.day || minuteOf(a) - minuteOf(b) || a.slot - b.slot);
}

/** «13:30». Each shift has its own first lesson, so a number names only a lesson without a bell. @param {Api.PlannedLesson} l */
export const startText = l => (l.toMinute ? clock(l.fromMinute || 0) : `${l.slot}-й урок`);
/** Whether this teacher gives the lesson. @param {Api.PlannedLesson} l */
export const isMine = l => !l.cancelled && !+l.absent && (!+l.substitute || l.substitute === me.person);
/** Without bells a lesson of today is over once it is recorded. @param {Api.PlannedLesson} l */
export const isOver = l =>
	l.day < today() || (l.day === today() && (l.toMinute ? now() >= moment(l.day, l.toMinute) : +l.lesson > 0));

/**
 * What is still to record for a lesson, as lines of the list.
 * @param {Lesson} l
 * @returns {{what: string, lack: string, due: number}[]} lack says it in the cell of the week
 */
export function dutiesOf(l) {
	if (!isMine(l)) return [];
	const gaps = l.gaps,
		subject = subjectOf(l.page.subject),
		// Grade 1 has no homework. A lesson with a topic and without homework is no fault, so it is named only until its limit.
		isAsked = (/** @type {Api.LessonGap} */ g) =>
			g.gapKind !== 'GAP_KIND_HOMEWORK' ||
			(subject.homework && gradeOf(l.page) !== 1 && (!l.topic || !isPast(lessonLimit(l.day)))),
		own = gaps.filter(g => WORDS[g.gapKind] && isAsked(g)),
		words = (/** @type {number} */ form) => listed(own.map(g => WORDS[g.gapKind][form]));
	const lesson = {
		what: words(0),
		lack: +l.lesson ? `нет ${words(1)}` : 'не записан',
		due: Math.min(...own.map(g => +g.dueAtMs))
	};
	return [
		...(own.length ? [lesson] : []),
		...gaps
			.filter(g => g.gapKind === 'GAP_KIND_MARKS')
			.map(g => ({
				what: `${String(workOf(g.workKind)?.[3]).toLowerCase()}: нет отметок у ${many(g.pupils, 'ученика', 'учеников', 'учеников')}`,
				lack: `нет ${many(g.pupils, 'отметки', 'отметок', 'отметок')}`,
				due: moment(g.lastDay, DAY)
			}))
	];
}

/** @param {number} due @returns {{text: string, isNear: boolean}} */
export function dueText(due) {
	const [day, time] = until(due).split(', '),
		isNear = due <= moment(today(), DAY);
	if (due <= now()) return {text: 'срок прошёл', isNear};
	return {text: isNear ? `сегодня до ${time}` : time === '24:00' ? `до ${day}` : `до ${time} ${day}`, isNear};
}
