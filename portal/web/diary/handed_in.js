// Homework that is handed in as photos, as «Главная» and «Дневник» show it. ../screens/task.js sends it.
import * as drafts from '../lib/drafts.js';
import {markWord} from '../lib/marks.js';
import {entries, status, watch} from '../lib/store.js';
import {h} from '../lib/ui.js';

/** @import {Homework, Week} from './hours.js' */

// Other folders take the states from here too, so the family's first screen needs no further module.
export const WAITING = 'HANDED_IN_STATE_WAITING',
	RETURNED = 'HANDED_IN_STATE_RETURNED',
	ACCEPTED = 'HANDED_IN_STATE_ACCEPTED',
	MARKED = 'HANDED_IN_STATE_MARKED';

/** @param {string} pupil @param {Api.WorkToHandIn} work @param {number} day of a week whose diary has the work */
export const addressOfWork = (pupil, {work, day: given}, day = given) => `#/task/${pupil}/${work}/${day}`;

/** @param {string} pupil @param {string} work */
export const draftKey = (pupil, work) => `task/${pupil}/${work}`;

/** «Не отправлять» makes a draft of an entry that may have reached the school. @param {string} pupil @param {Api.WorkToHandIn[]} works */
export function dropArrivedDrafts(pupil, works = []) {
	for (const {work, handedIn} of works)
		if (handedIn && drafts.get(draftKey(pupil, work))?.value.entryId === handedIn[0].ref.entryId) drafts.remove(draftKey(pupil, work));
}

/** This browser's last entry for the work, unless the week shows it already. @param {string} pupil @param {string} work @param {Week} week */
export function sentWork(pupil, work, week) {
	const entry = entries().findLast(({events: [{homeworkHandedIn: sent}]}) => sent?.pupil === pupil && sent.work === work);
	return entry && !(+entry.index <= +week.index) ? entry : undefined;
}

/** Calls f when an entry that hands in a work changes its state, or its session ends. @param {() => unknown} f @returns {() => unknown} stops that */
export function watchSentWorks(f) {
	const states = () => String(entries().flatMap(e => (e.events[0].homeworkHandedIn ? [e.id, e.state, status.signedOut] : [])));
	let before = states();
	return watch(() => {
		if (before === states()) return;
		before = states();
		f();
	});
}

/** @param {Api.HandedInWork} handedIn */
export function stateText({state, mark}) {
	if (state === RETURNED) return 'Работу вернули на доработку';
	if (state === MARKED) return `Проверено, отметка ${markWord(mark)}`;
	if (state !== ACCEPTED) return 'Сдано, ждёт проверки';
	return mark && mark.markKind !== 'MARK_KIND_DEBT' ? `Работа принята, отметка ${markWord(mark)}` : 'Работа принята';
}

/**
 * A teacher's words about handed-in photos are shown beside the mark, and must not be taken for its comment.
 * @param {{recordedAtMs: string}} answer
 * @param {Api.PageMark[]} marks of its lesson
 * @param {Api.HandedInWork[]} works of its lesson, if they were read
 */
export function titleOfAnswer({recordedAtMs: ms}, marks = [], works = []) {
	if (works.length && works.every(work => +ms < +work.recordedAtMs)) return 'Замечание к прежней работе: ';
	if (works.some(({state, answer}) => state === RETURNED && answer.recordedAtMs === ms)) return 'Что исправить: ';
	// The words may have come with a returned work. The journal does not tell those from other answers.
	const isBefore = marks.some(mark => mark.work && +ms < +mark.recordedAtMs) && !marks.some(mark => mark.recordedAtMs === ms);
	return isBefore ? 'Написано до отметки: ' : '';
}
/** @param {Api.PageComment} comment @param {Partial<Api.PageLesson>} lesson @param {Api.WorkToHandIn[]} works */
export function commentText(comment, {lesson, marks}, works = []) {
	const handed = works.flatMap(work => (work.lesson === lesson && work.handedIn) || []);
	return comment.text && `${comment.isAnswer ? titleOfAnswer(comment, marks, handed) : ''}${comment.text}`;
}

/** Each answer lists all returned works, so only the newest answer is used. @param {string} pupil @param {Week[]} weeks */
export function returnedWorks(pupil, weeks) {
	const [week] = [...weeks].sort((a, b) => +b.index - +a.index),
		works = new Map((week?.worksToHandIn || []).map(work => [work.work, work]));
	return [...works.values()].filter(({work, closed, handedIn}) => !closed && handedIn?.[0].state === RETURNED && sentWork(pupil, work, week)?.state !== 'recorded');
}

/** Makes the link to the work, shown under its homework. @param {Pick<Homework, 'work'>} task @param {string} pupil @param {Week} [week] */
export function handInLine(task, pupil, week) {
	const work = week?.worksToHandIn?.find(one => one.work === task.work);
	if (!week || !work) return null;
	const entry = sentWork(pupil, work.work, week),
		[handedIn] = work.handedIn || [],
		/** @type {(look: string, text: string) => HTMLElement} */
		line = (look, text) => h('p.hand-in', h(look, {href: addressOfWork(pupil, work, week.monday)}, text));
	if (entry?.files.length) {
		if (entry.state === 'refused') return line('a.bad', handedIn ? 'Новые фото не сданы' : 'Не сдано');
		if (entry.state === 'waiting') return line('a', handedIn ? 'Новые фото ждут отправки' : 'Ещё не сдано: ждёт отправки');
		return line('a', 'Отправляется…');
	}
	if (handedIn) return line('a', stateText(handedIn));
	return work.closed ? null : line('a.press', 'Сдать фото');
}
