// The node's conflicts as rows of a list: when, what is wrong, and what ends it.
import {grouped} from '../lib/desk.js';
import {clock, dayText, moment, month, now, spanText, WD, weekday} from '../lib/dates.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {classOf, me} from '../lib/me.js';
import {withSlot} from '../lib/slots.js';
import {initials, join, many, pageName} from '../lib/ui.js';
import {areSisterGroups, keyOf} from './lessons.js';
import {CHANGES_MAX, eventsOf, lostDaysText, substitutionsText, takeDaysBack, voidOf} from './take_back.js';

/**
 * @typedef {Api.Conflict} Conflict
 * @typedef {Api.PlannedLesson} Lesson
 * @typedef {object} Row
 * @property {number} day the first that it concerns
 * @property {string} when
 * @property {string} [dates] of a weekly conflict
 * @property {string} subject the first words, in bold
 * @property {string} text
 * @property {string} [details]
 * @property {string} action the label of its button
 * @property {Api.NewEvent[]} [events] that the button records
 * @property {Lesson} [roomOf] the lesson for which the button asks for a room
 * @property {string} [classId] whose week the button opens. Without all three, it opens the school's day
 * @property {Lesson[]} [pair] that the school's day then marks
 */

const NAMED_MAX = 3;
const EACH_WEEK = ['воскресеньям', 'понедельникам', 'вторникам', 'средам', 'четвергам', 'пятницам', 'субботам'];
/** By the kind of its event: the name of a change, and the label that takes it back. @type {[keyof Api.Event, string, string][]} */
const CHANGES = [
	['lessonMoved', 'перенос', 'Снять перенос'],
	['lessonCancelled', 'отмена', 'Снять отмену'],
	['substitutionSet', 'замена', 'Снять замену'],
	['lessonRoomSet', 'другой кабинет', 'Снять кабинет']
];

/** @param {Conflict} conflict */
const lessonsOf = conflict => conflict.lessons || [];
/** @param {number} day */
const dayName = day => `${WD[weekday(day)]} ${dayText(day)}`;
/** @param {string[]} names */
const firstNames = names => join([...names.slice(0, NAMED_MAX), names.length > NAMED_MAX && `и ещё ${names.length - NAMED_MAX}`], ' · ');
/** @param {number} count @param {string} one the label for a single change */
const takingLabel = (count, one) => (count === 1 ? one : count > CHANGES_MAX ? `Снять первые ${CHANGES_MAX}` : `Снять все ${count}`);

// ---- two lessons at once ----

/** @param {Lesson} l */
const lessonText = l =>
	join([
		pageName({...l.page, subjectName: (l.heldPage || l.page).subjectName}),
		l.toMinute ? `${clock(l.fromMinute || 0)}–${clock(l.toMinute)}` : `${l.slot}-й урок`,
		l.room && `каб.\u00a0${l.room}`
	]);

/** Nobody can change a lesson that is over. Before level 13 joined groups cannot get one room. @param {Conflict} conflict */
function isSettled(conflict) {
	const [a, b] = lessonsOf(conflict),
		areJoined = me.level < LEVEL_OF_FAMILIES && +(a.substitute || b.substitute) > 0 && areSisterGroups(a.page, b.page);
	return (areJoined && !!conflict.teacher) || [a, b].some(l => l.toMinute && moment(l.day, l.toMinute) <= now());
}

/** @param {Conflict} conflict @returns {[subject: string, text: string]} */
function whoIsTwice(conflict) {
	const [a, b] = lessonsOf(conflict);
	if (conflict.teacher) return [initials(conflict.teacher.name), ' ведёт два урока сразу'];
	if (conflict.kind === 'CONFLICT_KIND_ROOM_TWICE') return [`Каб. ${a.room}`, ' занят дважды'];
	const {className} = +a.page.classId ? b.page : a.page;
	return [className, ': два урока сразу у одних и тех же учеников'];
}

/** @param {Conflict[]} weeks the same conflict in one or two weeks @returns {Row} */
function pairRow(weeks) {
	const [conflict] = weeks,
		[a, b] = lessonsOf(conflict),
		[subject, text] = whoIsTwice(conflict),
		next = weeks[1]?.fromDay,
		details = join([a, b].map(lessonText), ' · '),
		row = {day: a.day, when: dayName(a.day), subject, text, details, action: 'Открыть день', pair: [a, b]};
	if (next) {
		const dates = `${month(next) === month(a.day) ? a.day % 100 : dayText(a.day)} и ${dayText(next)}`;
		return {...row, when: `по ${EACH_WEEK[weekday(a.day)]}`, dates};
	}
	if (conflict.kind !== 'CONFLICT_KIND_ROOM_TWICE' || me.level < LEVEL_OF_FAMILIES) return row;
	// The lesson that has come to this room has to move.
	return {...row, action: 'Другой кабинет', roomOf: a.roomChange || a.movedFromSlot ? a : b};
}

/** Two lessons are one row, with the first reason that the node gives. @param {Conflict[]} conflicts */
function pairRows(conflicts) {
	const pairs = grouped(
			conflicts.filter(conflict => !isSettled(conflict)),
			conflict => lessonsOf(conflict).map(keyOf).join()
		).map(([first]) => first),
		weeklyKey = (/** @type {Conflict} */ c) =>
			[c.kind, c.teacher?.person, weekday(c.fromDay), lessonsOf(c).map(l => [l.page.page, lessonText(l)])].join();
	return grouped(pairs, weeklyKey).map(pairRow);
}

// ---- changes without a cause ----

/** @param {Conflict} conflict @returns {Row[]} */
function teacherRows(conflict) {
	const taken = takeDaysBack(conflict.changes || [], [conflict], lessonsOf(conflict));
	if (!taken.length) return [];
	return [
		{
			day: Math.min(...taken.map(one => one.days[0].fromDay)),
			when: lostDaysText(taken),
			subject: substitutionsText(taken),
			text: ` за учителя, который уже на месте: ${initials(conflict.teacher.name)}`,
			action: takingLabel(taken.length, 'Снять замену'),
			events: eventsOf(taken)
		}
	];
}

/** A day off can end many lessons at once, so these are all of one day. @param {Conflict[]} conflicts @returns {Row} */
function goneRow(conflicts) {
	const lessons = conflicts.flatMap(lessonsOf),
		[l] = lessons,
		changes = conflicts.flatMap(conflict => conflict.changes || []),
		kinds = CHANGES.filter(([kind]) => changes.some(change => change.event[kind])),
		left = `Осталось: ${join(kinds.map(([, name]) => name))}`,
		row = {
			day: l.movedToDay || l.day,
			when: dayName(l.movedToDay || l.day),
			subject: pageName(l.page),
			action: takingLabel(changes.length, kinds[0][2]),
			events: eventsOf(changes.map(change => ({events: [voidOf(change)]})))
		};
	if (l.movedToDay) {
		const from = l.movedToDay === l.day ? `${withSlot(l.slot)}-го, но в это время` : `с ${dayText(l.day)}, но в тот день`;
		return {...row, text: `: урок перенесён ${from} его уже нет`, details: changes.length > 1 ? left : ''};
	}
	if (lessons.length === 1) return {...row, text: `: ${l.slot}-го урока уже нет`, details: left};
	return {
		...row,
		subject: many(changes.length, 'изменение', 'изменения', 'изменений'),
		text: ' у уроков, которых уже нет',
		details: firstNames(lessons.map(x => `${pageName(x.page)}, ${x.slot}-й урок`))
	};
}

// ---- missing bells ----

/** A group of the first shift lacks bells because its classes have different ones. @param {Lesson} l */
const whoLacksBells = ({shift, page}) => (shift > 1 ? (page.classIds || []).map(id => classOf(id).name) : page.className);

/** One row is for the lessons with a wrong time, and one for those without a time. @param {Conflict} conflict @returns {Row[]} */
const bellsRows = conflict =>
	grouped(lessonsOf(conflict), l => !l.toMinute).map(lessons => {
		const [{day, page, toMinute}] = lessons,
			names = lessons.flatMap(l => (toMinute ? whoLacksBells(l) : `${l.page.className}, ${l.slot}-й урок`));
		return {
			day,
			when: spanText(day, conflict.toDay),
			subject: toMinute ? 'Нет своих звонков' : 'Нет звонка',
			text: toMinute ? ', поэтому время уроков неверно' : ' на эти уроки, поэтому у них нет времени',
			details: firstNames([...new Set(names)].sort((a, b) => a.localeCompare(b, 'ru', {numeric: true}))),
			action: 'Задать звонки',
			classId: page.classIds?.[0]
		};
	});

/** @param {Conflict[]} conflicts @returns {Row[]} by their first days */
export function conflictRows(conflicts) {
	const ofKind = (/** @type {string} */ name) => conflicts.filter(conflict => conflict.kind.endsWith(name)),
		goneKey = (/** @type {Conflict} */ conflict) => lessonsOf(conflict).map(l => (l.movedToDay ? keyOf(l) : l.day)).join();
	return [
		...ofKind('TEACHER_IS_BACK').flatMap(teacherRows),
		...ofKind('NO_BELLS').flatMap(bellsRows),
		...pairRows(ofKind('TWICE')),
		...grouped(ofKind('LESSON_IS_GONE'), goneKey).map(goneRow)
	].sort((a, b) => a.day - b.day);
}
