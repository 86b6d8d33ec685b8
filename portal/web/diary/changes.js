// The words of «Новое» for what was taken back, cancelled or moved.
import {nameOf} from '../lib/book.js';
import {dayText, today} from '../lib/dates.js';
import {ATT, markWord} from '../lib/marks.js';
import {inSentence, join} from '../lib/ui.js';
import {offText} from './lesson.js';

/** @typedef {Api.DiaryChange} Change */

/** @param {Change} change */
const kindOf = change => change.changeKind.replace('DIARY_CHANGE_KIND_', '');

/** Returns the former value and the text about its change. The words fit a work of any grammatical gender. @param {Change} change */
export function changeWords(change) {
	const {day, toDay, mark, workKind} = change,
		/** @type {Record<string, () => string[]>} */
		words = {
			MARK: () => [markWord(mark), 'отметка отменена'],
			FINAL_MARK: () => [markWord(mark), 'итоговая отметка отменена'],
			ABSENCE: () => [ATT.ATTENDANCE_CODE_ABSENT, 'пропуск отменён'],
			DELAY: () => [ATT.ATTENDANCE_CODE_LATE, 'опоздание отменено'],
			HOMEWORK: () => ['', toDay ? 'задание перенесено' : 'задание отменено'],
			WORK: () => ['', `${toDay ? 'перенос' : 'отмена'}: ${inSentence(nameOf({workKind}))}`],
			LESSON: () => ['', offText({subjectKind: change.subjectKind, movedToDay: toDay})],
			LESSON_RESTORED: () => ['', `${change.subjectKind ? 'занятие' : 'урок'} всё же будет`]
		},
		[former, text] = words[kindOf(change)]?.() || ['', 'исправление'];
	// A line without a former mark has its day as its sign.
	return {former, text: join([text, former && dayText(day), toDay && toDay !== day && `с ${dayText(day)} на ${dayText(toDay)}`])};
}

/** Leaves out plans for days that are over, as the digest does, and a move that a later change has overtaken. @param {Change[]} all */
export const stillNews = all =>
	all.filter(change => {
		const {changeKind, subjectName, day, toDay = 0, recordedAtMs} = change,
			isPlan = /WORK|LESSON/.test(changeKind),
			later = all.filter(other => other.changeKind === changeKind && other.subjectName === subjectName && +other.recordedAtMs > +recordedAtMs);
		return !isPlan || (Math.max(day, toDay) >= today() && !later.some(other => other.day === toDay && toDay !== day));
	});
