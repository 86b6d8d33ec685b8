// How the timetable names subjects, lessons and their changes.
import {clock, dayText} from '../lib/dates.js';
import {classOf} from '../lib/me.js';
import {withSlot} from '../lib/slots.js';
import {byText, h, inSentence, join, pageName} from '../lib/ui.js';
import {areSisterGroups, heldInstead, holdersOf, joinedWith, shortName} from './lessons.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */

/** A cell of the school's day is narrow. The style sheet cuts the names that are not here. @type {[RegExp, string][]} */
const SHORT_SUBJECTS = [
	[/^физическая культура|^физкультура/i, 'Физ-ра'],
	[/^изобразительное искусство/i, 'ИЗО'],
	[/^окружающий мир/i, 'Окр. мир'],
	[/^литературное чтение$/i, 'Чтение'],
	[/^обществознание/i, 'Общество'],
	[/^информатика/i, 'Информат.'],
	[/^вероятность/i, 'Вероятность'],
	[/^алгебра/i, 'Алгебра'],
	[/^труд /i, 'Труд'],
	[/^основы безопасности и защиты/i, 'ОБЗР'],
	[/^основы безопасности жизн/i, 'ОБЖ'],
	[/^основы религиозных/i, 'ОРКСЭ'],
	[/^основы духовно/i, 'ОДНКНР']
];
/** @param {string} name */
export const shortSubject = name =>
	SHORT_SUBJECTS.find(([long]) => long.test(name))?.[1] || name.replace(/^(\S+ий) язык$/, '$1');
/** The subject that is held, which a substitute may have brought. @param {Lesson} l @returns {string} */
export const subjectOf = l => (l.heldPage || l.page).subjectName;

/** Whose page it is, in a few letters: «7А», «7А, 7Б», «5-е» or «5–7-е». @param {Page} page */
export function classesText({group, classIds = [], className}) {
	if (!+group || !classIds.length) return className;
	const classes = classIds.map(classOf).sort(byText((/** @type {{name: string}} */ c) => c.name)),
		grades = new Set([classes[0].grade, classes[classes.length - 1].grade]);
	return classes.length <= 2 ? join(classes.map(c => c.name)) : `${[...grades].join('–')}-е`;
}
/** The label of a group among the others of its subject: «1 гр.» or «мальчики». It may be empty. @param {Page} page */
export function groupText({group, classIds, className, subjectName}) {
	if (!+group || !classIds) return '';
	const [, number] = /группа (\S+)$/i.exec(className) || [],
		label = className.replace(/^(\d+[А-ЯЁ]( и |[ ,-]+|$))+/, '').replace(/^.*, /, '');
	return number ? `${number} гр.` : label === subjectName ? '' : label;
}
/** «7А, Алгебра», and for a group «7А Английский, 1 гр.». @param {Pick<Lesson, 'page'>} l */
export const lessonName = ({page}) =>
	+page.group && page.classIds ? join([`${classesText(page)} ${shortSubject(page.subjectName)}`, groupText(page)]) : pageName(page);
/** @param {Timetable} timetable @param {Lesson} l */
export const holderNames = (timetable, l) => join(holdersOf(l).map(person => shortName(timetable, person)));

/** «каб. 42», but «спортзал». @param {string} [room] */
export const roomText = (room = '') => (/^\p{L}{4}/u.test(room) ? room : room && `каб.\u00a0${room}`);
/** The start time, or empty for a lesson without a bell. @param {Lesson} l */
export const startText = l => (l.toMinute ? clock(l.fromMinute || 0) : '');
/** @param {Lesson} l */
export const timesText = l => (l.toMinute ? `${startText(l)}–${clock(l.toMinute)}` : '');
/** @param {Lesson} l */
export const movedFromText = l => (l.movedFromDay === l.day ? `${withSlot(l.movedFromSlot)}-го урока` : `с ${dayText(l.movedFromDay)}`);
/** @param {Lesson} l */
export const movedToText = l => (l.movedToDay === l.day ? `на ${l.movedToSlot}-й урок` : `на ${dayText(l.movedToDay)}`);
export const BOTH_GROUPS = 'обе группы';
/** Empty if the substitute has only this lesson then. @param {Timetable} timetable @param {Lesson} l */
export function togetherText(timetable, l) {
	const [other] = +l.substitute ? joinedWith(timetable, l) : [];
	if (!other) return '';
	if (areSisterGroups(l.page, other.page)) return BOTH_GROUPS;
	return `вместе с ${+other.page.classId ? other.page.className : 'другим уроком'}`;
}

/** @param {Timetable} timetable @param {Lesson} l that does not take place at its bell */
function cancelledText(timetable, l) {
	const instead = heldInstead(timetable, l),
		there = timetable.lessons.find(x => x.day === l.movedToDay && x.slot === l.movedToSlot && x.page.page === l.page.page);
	return [
		l.movedToSlot ? `Перенесён ${movedToText(l)}` : 'Отменён',
		there && +there.substitute > 0 && [', проведёт ', h('b', holderNames(timetable, there))],
		instead && [
			'; вместо него ',
			h('b', inSentence(subjectOf(instead))),
			!l.movedToSlot && instead.movedFromSlot && `, ${movedFromText(instead)}`
		]
	];
}

/** What has become of a changed lesson, as a sentence. @param {Timetable} timetable @param {Lesson} l */
export function outcomeOf(timetable, l) {
	if (l.cancelled) return cancelledText(timetable, l);
	if (!+l.substitute) return `Перенесён ${movedFromText(l)}`;
	const who = holderNames(timetable, l),
		beside = togetherText(timetable, l),
		room = (beside || l.roomChange) && roomText(l.room);
	if (l.heldPage) return ['Другой предмет: ', h('b', inSentence(subjectOf(l))), `, ${join([who, room])}`];
	return ['Проведёт ', h('b', who), (beside || room) && `: ${join([beside, room])}`];
}
