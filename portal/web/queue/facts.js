// The facts of a page, in events and in GetPage: which two are about the same thing, and the text of each.
import {nameOf} from '../lib/book.js';
import {dayText} from '../lib/dates.js';
import {ATT, markWord} from '../lib/marks.js';
import {announces, isSame} from '../lib/overlay.js';
import {join} from '../lib/ui.js';

/** @import {Entry} from '../lib/store.js' */
/** @typedef {Record<string, any>} Json An event or a fact of any kind, which the code picks by the kind's name. */
/**
 * @typedef {object} Kind
 * @property {(lesson: Partial<Api.PageLesson>, page: Partial<Api.GetPageResponse>) => Json[] | undefined} standing the facts in force, with the fields of the event
 * @property {(mine: Json, theirs: Json, entry: Entry, event: Json, latest?: Api.EventRef) => unknown} isRival whether only one of both
 *   may stand. latest: the ref of the last version of what the event corrects, if its history was read
 * @property {(fact: Json, page: Partial<Api.GetPageResponse>, other?: Json) => string} text for people, who see it beside the other
 * @property {(fact: Json) => unknown} [value] what is compared, where the text is not enough
 * @property {(fact: Json, page: Partial<Api.GetPageResponse>, lesson: Partial<Api.PageLesson>) => string} title
 */

/** @type {(page: Partial<Api.GetPageResponse>, pupil: string) => string} */
const pupilName = (page, pupil) =>
	(page.pupils?.find(p => p.person === pupil)?.name || 'Без имени').split(' ').slice(0, 2).join(' ');
/** @param {string} text */
export const capital = text => text.replace(/./, c => c.toUpperCase());
/** @param {Json} roll */
const codesOf = ({exceptions = []}) => exceptions.map((/** @type {Json} */ a) => `${a.pupil} ${a.code}`).sort();
/** @param {Json} fact */
const commentOf = fact => fact.textPart?.text ?? fact.text ?? '';
/** @param {Json} homework @returns {Api.Attachment[]} */
export const filesOf = homework => homework.attachments || [];
/** Returns a homework's text, or '' for the one that the form writes for files alone. @param {Json} homework */
export const wordsOf = ({text = ''}) => (/^Задание (на фото|в файле)$/.test(text) ? '' : text);

/** An empty list means that the homework is for all pupils. @param {Json} homework @returns {string[]} */
export const pupilsOf = ({pupils = []}) => [...pupils].sort();
/** Two tasks for a pupil do not conflict, unless the event corrects one. @type {Kind['isRival']} */
const isRivalForSome = (mine, theirs, entry, event) =>
	event.replaces
		? pupilsOf(theirs).some(pupil => mine.pupils.includes(pupil) || mine.text === theirs.text)
		: mine.text === theirs.text && mine.dueDay === theirs.dueDay && String(pupilsOf(mine)) === String(pupilsOf(theirs));
/** A lesson may give homework for several days, and announce works besides. @type {Kind['isRival']} */
const isRivalForAll = (mine, theirs, entry, event) =>
	!theirs.pupils?.length &&
	(announces(entry, mine) || theirs.isAnnouncement
		? mine.text === theirs.text && mine.dueDay === theirs.dueDay
		: mine.dueDay === theirs.dueDay || mine.text === theirs.text || event.replaces);

/** By the field of Event. @type {Record<string, Kind>} */
export const KINDS = {
	lessonHeld: {
		standing: lesson => (lesson.ref ? [{ref: lesson.ref, topic: lesson.topic, author: lesson.author, recordedAtMs: lesson.recordedAtMs}] : []),
		isRival: () => true,
		text: fact => fact.topic || '',
		title: () => 'Тема'
	},
	attendanceTaken: {
		standing: lesson => (lesson.attendanceTaken ? [{ref: lesson.attendanceRef, exceptions: lesson.attendance}] : []),
		isRival: () => true,
		value: codesOf,
		text: ({exceptions = []}, page) =>
			join(exceptions.map((/** @type {Json} */ a) => `${pupilName(page, a.pupil)} – ${ATT[a.code]}`).sort()) || 'Все на месте',
		title: () => 'Перекличка'
	},
	homeworkSet: {
		standing: lesson => lesson.homework,
		isRival: (mine, ...more) => (mine.pupils?.length ? isRivalForSome : isRivalForAll)(mine, ...more),
		value: fact => [fact.text, fact.dueDay, pupilsOf(fact), filesOf(fact).map(file => file.sha256).sort(), fact.work],
		text(fact, page, other) {
			const names = join(pupilsOf(fact).map(pupil => pupilName(page, pupil)));
			return join([names, fact.text, ...filesOf(fact).map(file => file.name), fact.work && 'Сдать фото', fact.dueDay !== other?.dueDay && `к ${dayText(fact.dueDay)}`], '\n');
		},
		title: () => 'Домашнее задание'
	},
	workSet: {
		standing: lesson => lesson.works,
		// The teacher has added this work beside those she saw. Older releases did not note those, and answer columns repeat.
		isRival: (mine, theirs, {works}) =>
			mine.work === theirs.work ||
			(mine.workKind === theirs.workKind &&
				nameOf(mine) === nameOf(theirs) &&
				(mine.marks || 1) === (theirs.marks || 1) &&
				(works ? !works.includes(theirs.work) : mine.workKind !== 'WORK_KIND_ANSWER')),
		text: fact => `вес ${fact.weight || 1}`,
		title: fact => nameOf(fact)
	},
	workPlanned: {
		standing: (lesson, page) =>
			page.plannedWorks?.flatMap(w => (w.isFromHomework ? [] : {...w, dueDay: w.day, day: w.announcedDay})),
		isRival: (mine, theirs, entry, event, latest) =>
			event.replaces ? isSame(theirs.ref, latest) : mine.dueDay === theirs.dueDay && mine.workKind === theirs.workKind,
		text: fact => join([dayText(fact.dueDay), fact.title, fact.weight && `вес ${fact.weight}`]),
		title: ({workKind}) => nameOf({workKind})
	},
	writtenWorkChecked: {
		standing: lesson => lesson.works?.filter(w => w.checkedDay).map(w => ({work: w.work})),
		isRival: (mine, theirs) => mine.work === theirs.work,
		text: () => 'проверена',
		title: () => 'Проверка работ'
	},
	markSet: {
		standing: lesson => lesson.marks,
		isRival: (mine, theirs) =>
			mine.pupil === theirs.pupil && (mine.work || '0') === (theirs.work || '0') && (mine.slot || 1) === (theirs.slot || 1),
		text: fact => markWord(fact.mark),
		title(fact, page, lesson) {
			const work = lesson.works?.find(w => w.work === fact.work);
			return join([pupilName(page, fact.pupil), work ? nameOf(work).toLowerCase() : 'ответ на уроке', fact.slot > 1 && 'вторая отметка']);
		}
	},
	commentAdded: {
		standing: lesson => lesson.comments,
		// Two comments on a pupil do not contradict each other. A work may be returned twice with the same words.
		isRival: (mine, theirs, entry, event) =>
			mine.pupil === theirs.pupil && !mine.answers && !theirs.isAnswer && (event.replaces || commentOf(mine) === commentOf(theirs)),
		text: commentOf,
		title: (fact, page) => `${pupilName(page, fact.pupil)}, комментарий`
	},
	finalMarkSet: {
		standing: (lesson, page) => page.results?.filter(r => r.finalMark).map(r => ({...r, mark: r.finalMark})),
		isRival: (mine, theirs) => mine.pupil === theirs.pupil && mine.period === theirs.period,
		text: fact => markWord(fact.mark),
		title: (fact, page) => `${pupilName(page, fact.pupil)}, отметка за период`
	}
};
/** @param {Json} event @returns {string} '' for a void, and for what is no fact of a page */
export const kindOf = event => Object.keys(event).find(key => KINDS[key]) || '';
/** @param {Json} event @returns {Json | undefined} */
export const factOf = event => event[kindOf(event)];
/** @type {(kind: string, a: Json, b: Json, page: Partial<Api.GetPageResponse>) => boolean} */
export function isEqual(kind, a, b, page) {
	const {text, value = (/** @type {Json} */ fact) => text(fact, page)} = KINDS[kind];
	return JSON.stringify(value(a)) === JSON.stringify(value(b));
}

/** The id of the lesson that an entry writes in, as far as the queue tells. @type {(entry: Entry, queue: Entry[]) => string | undefined} */
export function lessonIdOf(entry, queue) {
	/** @type {Json} */
	const {lesson, work} = entry.events.map(factOf).find(Boolean) || {};
	return lesson || (work && queue.flatMap(e => e.events).find(e => e.workSet?.work === work)?.workSet?.lesson);
}
/** Returns the slot of the entry's lesson. Older releases did not note it. @type {(entry: Entry, queue: Entry[]) => number | undefined} */
export function slotOf(entry, queue) {
	const id = entry.slot ? undefined : lessonIdOf(entry, queue);
	return id ? [entry, ...queue].flatMap(e => e.events).find(e => e.lessonHeld?.lesson === id)?.lessonHeld?.slot : entry.slot || undefined;
}
