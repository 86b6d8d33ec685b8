// A pupil's marks of one period, by subject.
import {call, whole} from '../lib/api.js';
import {nameOf} from '../lib/book.js';
import {monday, addDays, today} from '../lib/dates.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {endsOf, isEnd, me, periodFor, school} from '../lib/me.js';
import {earlierQuarter, halfYearSubjects} from '../lib/mean.js';
import {byText} from '../lib/ui.js';
import {commentText} from './handed_in.js';
import {subjectById} from './hours.js';

/**
 * @typedef {import('./hours.js').Diary} Diary
 * @typedef {Pick<import('./kids.js').Child, 'id' | 'className' | 'brought'>} Pupil
 * @typedef {Partial<Api.PageMark> & {day: number, what: string, comment?: string}} Given day is 0 for another school's mark
 * @typedef {import('../lib/me.js').Period} Period
 * @typedef {{name: string, id: string, marks: Given[], tests: {text?: string, dueDay?: number}[],
 *   results: Api.SubjectResult[]}} Subject
 */

/**
 * The period that an address names, and the request for its diary.
 * @param {Pupil} child
 * @param {string | number} [day] a day, or the word for the whole year
 */
export function periodRequest(child, day) {
	const grade = parseInt(child.className, 10) || 0;
	const period = periodFor(grade, day);
	const isYear = !!period && isEnd(period);
	const finals = isYear ? endsOf(grade) : period ? [period] : [];
	// A child who had no class in the chosen year has no periods there either.
	const {firstDay = 0, lastDay = 0} = period || (school.years.length > 1 && school.year) || {};
	const request = {pupil: child.id, fromDay: firstDay, toDay: Math.max(lastDay, ...finals.map(p => p.lastDay))};
	// Below level 12 a portal of an older release may answer, and it would refuse the field.
	return {grade, period, isYear, finals, request: me.level >= LEVEL_OF_SIGNATURES ? {...request, withPlannedWorks: true} : request};
}

/** @param {import('./hours.js').Lesson} lesson @returns {Given[]} */
function marksAt({day, marks = [], works = [], comments = []}) {
	const comment = comments.map(c => commentText(c, {marks})).join('\n');
	return marks.map((mark, i) => {
		const work = works.find(w => w.work === mark.work);
		return {...mark, day, what: work ? nameOf(work) : 'Ответ на уроке', comment: i === marks.length - 1 ? comment : ''};
	});
}

/**
 * @param {Pupil} child
 * @param {string} [day]
 */
export async function readPeriod(child, day) {
	const found = periodRequest(child, day),
		{grade, period, isYear, request} = found,
		// Subjects that are marked by half-years also get the marks of the quarter before.
		halves = halfYearSubjects(grade),
		before = earlierQuarter(period, grade, halves[0]);
	// A year needs only final marks, and the first portion has them all.
	const [diary, earlier] = await Promise.all([
		isYear ? call('GetDiary', request) : whole('GetDiary', request),
		before && whole('GetDiary', periodRequest(child, before.firstDay).request)
	]);
	/** @type {Map<string, Subject>} */
	const subjects = new Map();
	/** @param {string} name */
	function subject(name) {
		const id = school.subjects.find(s => s.name === name)?.subject || '',
			one = subjects.get(name) || {name, id, marks: [], tests: [], results: []};
		subjects.set(name, one);
		return one;
	}
	// The marks brought from another school have no dates.
	for (const brought of child.brought) {
		const {name} = subjectById(brought.subject),
			counts = brought.period === period?.period || (brought.period === before?.period && halves.includes(brought.subject));
		if (name && counts && brought.marks)
			subject(name).marks.push(...brought.marks.map(mark => ({mark, day: 0, what: 'Из другой школы'})));
	}
	for (const {subjectName, lesson} of earlier?.lessons || [])
		if (lesson && halves.some(id => subjectById(id).name === subjectName)) subject(subjectName).marks.push(...marksAt(lesson));
	for (const {subjectName, lesson, due = []} of diary.lessons || []) {
		const one = subject(subjectName);
		if (lesson && lesson.day >= today() && !diary.plannedWorks) one.tests.push(...due.filter(homework => homework.isAnnouncement));
		if (lesson && !isYear) one.marks.push(...marksAt(lesson));
	}
	for (const work of diary.plannedWorks || [])
		if (work.day >= today() && !work.lessonIsOff) subject(work.subjectName).tests.push({text: nameOf(work), dueDay: work.day});
	for (const result of diary.results || []) subject(subjectById(result.subject).name || '').results.push(result);
	return {...found, diary, subjects: [...subjects.values()].sort(byText((/** @type {Subject} */ s) => s.name))};
}

/** @param {Subject} subject @param {?{period: string}} period @returns {Partial<Subject['results'][0]>} */
export const resultOf = (subject, period) => subject.results.find(r => r.period === period?.period) || {};

/** The marks that make the mean. @param {Given[]} marks */
export const counted = marks =>
	marks.flatMap(({mark, weight, day}) =>
		mark?.markKind === 'MARK_KIND_NUMBER' ? [{number: mark.number || 0, weight: weight || 1, day}] : []
	);

/**
 * How many lessons of a subject are still to be held in a period.
 * @param {string} pupil @param {string} name @param {Period} period
 * @returns {Promise<number | null>} null if that is not known: there is no timetable, or no network
 */
export async function lessonsLeft(pupil, name, period) {
	const fromDay = Math.max(addDays(monday(today()), -7), period.firstDay);
	/** @type {Partial<Diary>} */
	const {hours = []} = await whole('GetDiary', {pupil, fromDay, toDay: period.lastDay, withHours: true}).catch(() => ({}));
	const own = hours.filter(hour => hour.subjectName === name && hour.slot && !hour.cancelled),
		left = own.filter(hour => hour.day >= today() && !hour.line).length;
	return hours.some(hour => hour.slot && !hour.line) || (own.length && today() >= addDays(period.lastDay, -2)) ? left : null;
}
