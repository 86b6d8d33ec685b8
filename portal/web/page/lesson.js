// Topic, homework and roll call of a page's lessons: their drafts, and the entries that record them.
import {NOTHING_SET} from '../lib/attachments.js';
import {HOMEWORK, isForSome, isHomework} from '../lib/book.js';
import {addDays, dayText} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {lessonLimit, markLimit} from '../lib/limits.js';
import {ATT, CODE} from '../lib/marks.js';
import {me} from '../lib/me.js';
import {isSame} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {join} from '../lib/ui.js';
import {CORRECTION_REASON} from '../lib/words.js';

/** @import {Attachment} from '../lib/attachments.js' */
/** @import {Lesson} from '../lib/book.js' */
/** @import {Entry} from '../lib/store.js' */
/** @import {Seen} from '../queue/overtaken.js' */
/** @typedef {{topic: string, homework: string, dueDay: string, files: Attachment[], photos: boolean}} Fields photos: «Сдать фото» */
/**
 * What is being written about a lesson. was: what the journal has. same: the pages that get this homework too.
 * @typedef {Fields & {was: Fields, same: string[], refused?: Entry}} Form
 */
/** @typedef {ReturnType<typeof makeLessons>} Lessons */

// The reasons for a correction that have a code in the journal. Any other reason is free text.
export const [SLIP, REASSESSED, CAME_LATER] = ['SLIP', 'REASSESSED', 'CAME_LATER'].map(code =>
	CORRECTION_REASON[`CORRECTION_REASON_${code}`].name.replace(/./, c => c.toUpperCase())
);
const REASON = {
	[SLIP]: 'CORRECTION_REASON_SLIP',
	[REASSESSED]: 'CORRECTION_REASON_REASSESSED',
	'Работа над ошибками': 'CORRECTION_REASON_REASSESSED',
	[CAME_LATER]: 'CORRECTION_REASON_CAME_LATER'
};
/**
 * Returns an event that records `fact` in place of the event `ref`, if any. Without a fact, it voids that event. A reason is
 * always given: the journal requires one on a later day, when an entry may arrive, and for another person's event.
 * @param {Api.EventRef | undefined} ref
 * @param {Api.NewEvent | '' | undefined} fact
 * @returns {Api.NewEvent}
 */
export function instead(ref, fact, why = SLIP, subject = me.person) {
	const reason = REASON[why] || 'CORRECTION_REASON_OTHER',
		part = REASON[why] ? undefined : store.about(subject, why);
	return fact
		? {...(ref && {replaces: ref, correctionReason: reason, correctionReasonPart: part}), ...fact}
		: {entryVoided: {ref, reason, reasonPart: part}};
}

/** @type {(keyof Fields)[]} */
const FIELDS = ['topic', 'homework', 'dueDay', 'files', 'photos'];
/** Returns the files in the form that an event has them. @param {Attachment[]} files */
const attachments = files => files.map(({name, sha256, size}) => ({name, sha256, size: String(size ?? 0)}));
/** @type {(a: Fields, b: Fields, key: keyof Fields) => boolean} */
export const isEqual = (a, b, key) =>
	key === 'files' ? JSON.stringify(attachments(a.files)) === JSON.stringify(attachments(b.files)) : a[key] === b[key];
/** @param {Form} form */
const touched = form => FIELDS.filter(key => !isEqual(form, form.was, key));
/** @param {Form} form */
export const isTouched = form => touched(form).length > 0;
/** Files as an event names them, with their bytes where this browser has kept them. @type {(named: Attachment[], kept?: Attachment[]) => Attachment[]} */
export const withBytes = (named, kept) => named.map(file => kept?.find(k => k.sha256 === file.sha256) || file);
/** Printouts and older programs show only a homework's text, so files alone get a text. @param {Fields} fields */
export const textOf = ({homework, files}) =>
	homework.trim() || (!files.length ? '' : files.every(f => /\.jpg$/.test(f.name || '')) ? 'Задание на фото' : 'Задание в файле');
/** @param {Fields} fields */
export const wantsPhotos = fields => fields.photos && !['', NOTHING_SET].includes(textOf(fields));
/** The column «д/з» for the lesson's homework. One that has stayed after «Сдать фото» was unticked is used again. @param {Lesson} lesson */
export const photoColumnOf = ({given, works = [], homework = []}) =>
	given?.work || works.find(w => isHomework(w) && !w.isVoided && !homework.some(x => x.text && x.work === w.work))?.work;

/** @type {(page: string, lesson: {day: number, slot: number}) => string} */
export const draftKey = (page, lesson) => `lesson/${page}/${lesson.day}/${lesson.slot}`;
/**
 * Stores the draft of a lesson, or removes it if it is empty.
 * @param {{id: string, name: string}} page
 * @param {{day: number, slot: number}} lesson
 * @param {Partial<Fields>} fields only those that differ from the journal
 * @param {[string, string][]} roll pupils with «Н» or «ОП»
 * @param {string[]} same
 */
export function keepDraft({id, name}, lesson, fields, roll = [], same = []) {
	const key = draftKey(id, lesson),
		{topic, homework, dueDay, files, photos} = fields,
		parts = [
			roll.length && 'перекличка',
			topic !== undefined && 'тема',
			(homework ?? dueDay ?? files ?? photos) !== undefined && 'задание'
		],
		text = join(parts);
	if (!text) return drafts.get(key) && drafts.remove(key);
	return drafts.set(key, {
		value: {fields: {...fields, files: files && attachments(files)}, roll, same},
		files: /** @type {any} */ (files?.filter(file => file.blob)),
		what: `${text === 'перекличка' ? text : 'урок'} ${name}`,
		name,
		href: `#/page/${id}/${lesson.day}/${lesson.slot}`,
		text
	});
}

/** @param {import('./model.js').Page} page */
export function makeLessons(page) {
	/** @type {Map<string, Form>} */
	const forms = new Map();
	for (const {key, value} of drafts.all(`lesson/${page.id}/`))
		if (value.roll.length) page.pencil.set(key.split('/').slice(2).join('/'), new Map(value.roll));

	/** Puts the refused values of a lesson back where they were typed. @type {(form: Form, lesson: Lesson) => void} */
	function restore(form, {refused, attendanceTaken: isTaken, place}) {
		for (const {lessonHeld, homeworkSet: set, attendanceTaken} of refused?.events || []) {
			if (lessonHeld?.topic) form.topic = lessonHeld.topic;
			if (set && !set.pupils)
				Object.assign(form, {
					homework: set.text,
					dueDay: String(set.dueDay),
					photos: !!set.work,
					files: withBytes(set.attachments || [], refused?.files)
				});
			if (attendanceTaken && !isTaken)
				page.pencil.set(place, new Map(attendanceTaken.exceptions?.map(a => [a.pupil, ATT[a.code]])));
		}
		page.dropAway();
	}
	/** @type {(lesson: Lesson, now: Fields) => Form} */
	function newForm(lesson, now) {
		const draft = drafts.get(draftKey(page.id, lesson)),
			{fields = {}, same = []} = draft?.value || {};
		const files = fields.files ? withBytes(fields.files, draft?.files) : now.files;
		// A draft that was written after a refusal is newer than what was refused.
		return {...now, ...fields, files, was: now, same, refused: draft && lesson.refused};
	}
	/** Returns a lesson's form. Fields that nobody has edited follow the journal. @param {Lesson} lesson */
	function formOf(lesson) {
		const {
				text = '',
				dueDay = page.nextDays(lesson)[0] || addDays(lesson.day, 1),
				attachments: files = [],
				work
			} = lesson.given || {},
			now = {
				topic: lesson.topic || lesson.planTopic || '',
				homework: text,
				dueDay: String(dueDay),
				photos: !!work,
				files: withBytes(files, lesson.given?.by?.files)
			},
			form = forms.get(lesson.place) || newForm(lesson, now);
		for (const key of FIELDS) if (isEqual(form, form.was, key)) Object.assign(form, {[key]: now[key]});
		form.was = now;
		if (lesson.refused && form.refused !== lesson.refused) restore(form, lesson);
		// The refused entry has been sent again.
		if (form.refused && !lesson.refused && !drafts.get(draftKey(page.id, lesson))) page.pencil.delete(lesson.place);
		form.refused = lesson.refused;
		forms.set(lesson.place, form);
		return form;
	}
	/** Call it whenever the teacher has changed the form or the roll call. @param {Lesson} lesson */
	function keep(lesson) {
		const form = forms.get(lesson.place) || formOf(lesson),
			fields = Object.fromEntries(touched(form).map(key => [key, form[key]]));
		keepDraft(page, lesson, fields, [...(page.pencil.get(lesson.place) || [])], form.same);
	}
	/** @param {Lesson} lesson */
	function forget(lesson) {
		page.editing = '';
		forms.delete(lesson.place);
		page.pencil.delete(lesson.place);
		keepDraft(page, lesson, {});
	}

	/** @param {Lesson} lesson */
	const held = lesson => ({
		lessonHeld: {
			lesson: lesson.lesson,
			page: page.id,
			slot: lesson.slot,
			topic: formOf(lesson).topic.trim(),
			planNumber: lesson.planNumber || 0
		}
	});
	/**
	 * A lesson begins to exist with the first thing that is written in it, and so does the column of a work that was announced.
	 * @type {(lesson: Lesson, events: Api.NewEvent[], what: string, due: number, files?: Attachment[], seen?: Seen) => void}
	 */
	function record(lesson, events, what, due, files, seen) {
		const unset = (lesson.unset || []).filter(w => !events.some(e => e.workSet?.workKind === w.workKind));
		const entry = store.append({
			role: page.may?.role,
			events: [...(lesson.isHeld ? [] : [held(lesson)]), ...unset.map(workSet => ({workSet})), ...events].map(e => ({day: lesson.day, ...e})),
			what: `${page.title}: ${what}`,
			due,
			page: page.id,
			slot: lesson.slot,
			works: (lesson.works || []).map(w => w.work),
			pupil: page.here.pupil,
			files,
			seen
		});
		// Until this entry is recorded, a pupil may still hand in a work. Only then is it certain that the column is empty.
		for (const {work, ref} of lesson.homework || [])
			if (work && events.some(e => isSame(e.replaces || e.entryVoided?.ref, ref) && !e.homeworkSet?.work))
				entry.done?.then(async () => (await import('./unused_column.js')).default(page, entry, work)).catch(() => {});
		// The lesson's topic was sent with this entry, so it is no longer a draft.
		const form = !lesson.isHeld && forms.get(lesson.place);
		if (!form) return;
		form.topic = form.was.topic = form.topic.trim();
		keep(lesson);
	}
	/**
	 * The roll call is one fact, so a correction repeats all of it.
	 * @param {Lesson} lesson
	 * @param {Iterable<[string, string]>} said pupils with «Н», «ОП» or nothing
	 * @param {string} [why]
	 */
	function rollEvent(lesson, said = page.pencil.get(lesson.place) || [], why = undefined) {
		const exceptions = new Map((lesson.attendance || []).map(a => [a.pupil, a]));
		for (const [pupil, code] of said)
			if (code) exceptions.set(pupil, /** @type {Api.AttendanceException} */ ({pupil, code: CODE[code]}));
			else exceptions.delete(pupil);
		return instead(lesson.attendanceRef, {attendanceTaken: {lesson: lesson.lesson, exceptions: [...exceptions.values()]}}, why);
	}
	/** @param {Lesson} lesson */
	function takeRoll(lesson) {
		record(lesson, [rollEvent(lesson)], 'перекличка', markLimit(lesson.day));
		page.pencil.delete(lesson.place);
		keep(lesson);
	}
	/** The events that give the homework of the form, or take it away. @type {(lesson: Lesson, form: Form) => Api.NewEvent[]} */
	function homeworkEvents(place, form) {
		const {lesson, given} = place,
			text = textOf(form),
			old = photoColumnOf(place),
			work = wantsPhotos(form) ? old || store.newNumber() : undefined,
			named = form.files.length > 0 && {attachments: attachments(form.files)},
			set = instead(given?.ref, text && {homeworkSet: {lesson, text, dueDay: +form.dueDay, work, ...named}});
		return work && !old ? [{workSet: {work, lesson, workKind: HOMEWORK, weight: 1, marks: 1}}, set] : [set];
	}
	/**
	 * Saves topic, homework and roll call as one entry, so they are recorded or refused together.
	 * @param {Lesson} lesson
	 * @param {boolean} areAllThere the teacher has said so
	 */
	function save(lesson, areAllThere) {
		const form = formOf(lesson),
			text = textOf(form),
			{was, files} = form,
			events = [];
		if (lesson.isHeld && form.topic.trim() !== (lesson.topic || '')) events.push(instead(lesson.ref, held(lesson)));
		if (page.pencil.get(lesson.place)?.size || (!lesson.attendanceTaken && areAllThere)) events.push(rollEvent(lesson));
		const isNew = text !== was.homework || (text && touched(form).some(key => key !== 'topic' && key !== 'homework'));
		if (isNew) events.push(...homeworkEvents(lesson, form));
		const isOfLesson = (/** @type {Api.NewEvent} */ e) =>
			e.lessonHeld || (e.homeworkSet && !isForSome(e)) || e.attendanceTaken || (e.workSet && (lesson.unset || isHomework(e.workSet)));
		// A file of a parallel class has no bytes here. This homework has it only if this teacher uploads it too.
		const mustGoUp = (/** @type {Attachment} */ file) => file.blob || !was.files.some(old => old.sha256 === file.sha256);
		if (lesson.refused && lesson.refused.events.every(isOfLesson)) store.dismiss(lesson.refused);
		if (events.length || !lesson.isHeld)
			record(
				lesson,
				events,
				`урок ${dayText(lesson.day)}`,
				lessonLimit(lesson.day),
				isNew ? files.filter(mustGoUp) : []
			);
		forget(lesson);
	}
	// Another device may have recorded what a draft says.
	for (const lesson of page.book().lessons)
		if (drafts.get(draftKey(page.id, lesson)) && !isTouched(formOf(lesson)) && !page.pencil.get(lesson.place)?.size)
			forget(lesson);

	return {formOf, keep, forget, record, rollEvent, takeRoll, save};
}
