// The special days of a year: without lessons, at a distance, or with the lessons of another weekday.
//
// Each is a CalendarDaySet of one day. Of several that cover a class on one day, the last one applies.
import {addDays, daysBetween, dayText, today, WEEKDAY, weekday} from '../lib/dates.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {YEAR_DAYS_MAX} from '../lib/limits.js';
import {me, school} from '../lib/me.js';
import {join} from '../lib/ui.js';
import {refKey} from '../lib/spans.js';

/**
 * @typedef {{classIds?: string[], grades?: number[]}} Whose none: the whole school
 * @typedef {import('../lib/me.js').Recorded<'calendarDaySet'>} Day
 * @typedef {'remote' | 'off' | 'moved' | 'usual'} Kind
 * @typedef {object} Wish what the form says
 * @property {Kind} kind
 * @property {number} fromDay
 * @property {number} toDay
 * @property {Whose} whose
 * @property {number} asWeekday for the kind «moved»
 * @property {string} reason
 * @property {Day[]} replaced the line of the list that is being changed
 */

export const GRADES = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11];
/** Sunday is 7. @param {number} day */
const numberOf = day => weekday(day) || 7;

/** @param {number} from @param {number} to */
export function checkLength(from, to) {
	if (daysBetween(from, to) >= YEAR_DAYS_MAX)
		throw Error(`Учебный год не может быть длиннее ${YEAR_DAYS_MAX} дней. Проверьте год в датах.`);
}
/** The days from one to another on which such a week has lessons. @type {(from: number, to: number, weekDays: number) => number[]} */
export function weekdaysIn(from, to, weekDays) {
	checkLength(from, to);
	const days = Array.from({length: daysBetween(from, to) + 1}, (x, i) => addDays(from, i));
	return days.filter(day => numberOf(day) <= weekDays);
}
/** @param {import('./stages.js').Holiday} holiday */
export const noLessons = ({day, ...whose}) => ({day, calendarDaySet: {noLessons: true, ...whose}});
/** @param {Pick<Day, 'day' | 'ref'>} set */
export const voidDay = ({day, ref}) => ({day, entryVoided: {ref, reason: 'CORRECTION_REASON_OTHER'}});
/** The special days of the chosen year, sorted by day. @returns {Day[]} */
export const calendarDays = () =>
	school
		.of('calendarDaySet')
		.filter(({day}) => school.year?.firstDay <= day && day <= school.year.lastDay)
		.sort((a, b) => a.day - b.day);

/** «5А, 7, 1–4» has three names. One that is a grade, or a range of them, gets its grades. @param {string} text */
export const readClassNames = text =>
	(text.replace(/\s*[–—-]\s*/g, '-').match(/[^\s,;]+/g) || []).map(name => {
		const [, first = '', last = first] = /^(\d+)(?:-(\d+))?$/.exec(name) || [];
		return {name, grades: GRADES.filter(grade => +first <= grade && grade <= +last)};
	});
/** @param {string} text @returns {Whose} */
export function readWhose(text) {
	const whose = {classIds: /** @type {string[]} */ ([]), grades: /** @type {number[]} */ ([])};
	for (const {name, grades} of readClassNames(text.replace(/(\d)\s+(?=\p{L}(?!\p{L}))/gu, '$1'))) {
		const found = school.classes.filter(
			c => name.toUpperCase().replace('-', '') === c.name.toUpperCase() || grades.includes(c.grade)
		);
		// From level 10 on a day is for a grade, and so also for its classes that are formed later.
		if (grades.length && me.level >= LEVEL_OF_PROMISES) whose.grades.push(...grades);
		else if (found.length) whose.classIds.push(...found.map(c => c.classId));
		else throw Error(`Класса «${name}» нет.`);
	}
	return whose;
}
/** The text in the form that readWhose() parses, with '' for the whole school. @param {Whose} whose */
export const whoseText = ({grades = [], classIds = []}, ending = '') =>
	join([
		...GRADES.map(grade => grades.includes(grade) && grade + ending),
		...school.classes.map(c => classIds.includes(c.classId) && c.name)
	]);
/** @param {Whose} whose */
const classesOf = ({grades = [], classIds = []}) =>
	school.classes.filter(c => !(grades.length + classIds.length) || grades.includes(c.grade) || classIds.includes(c.classId));

/** @param {Day} set @returns {Kind} */
export function kindOf({day, noLessons: isOff, remote, asWeekday}) {
	if (isOff || remote) return isOff ? 'off' : 'remote';
	return asWeekday === numberOf(day) && asWeekday <= school.year.weekDays ? 'usual' : 'moved';
}
/** @param {Day} set */
export function kindText(set) {
	const kind = kindOf(set);
	if (kind === 'moved') return `уроки как ${WEEKDAY[Number(set.asWeekday) % 7].toLowerCase()}`;
	return {remote: 'дистанционно', off: 'уроков нет', usual: 'обычные уроки'}[kind];
}

/** Consecutive days of the same kind are one line of the list, even across a weekend. @returns {Day[][]} */
export function runsOfDays() {
	/** @type {Day[][]} */
	const runs = [];
	/** @param {Day} set */
	const keyOf = set => [kindText(set), whoseText(set), set.reason].join('/');
	for (const set of calendarDays()) {
		const run = runs.findLast(([first]) => keyOf(first) === keyOf(set)),
			last = run?.at(-1)?.day || 0,
			isNear = run && daysBetween(last, set.day) < 7;
		if (isNear && !weekdaysIn(addDays(last, 1), addDays(set.day, -1), school.year.weekDays).length) run.push(set);
		else runs.push([set]);
	}
	return runs;
}

/** No screen shows the days between two years, so nobody could take them back. @param {Wish} wish */
function checkDays({kind, fromDay, toDay}) {
	const {label, firstDay, lastDay} = school.year;
	if (toDay < fromDay) throw Error('Последний день раньше первого.');
	if (fromDay < firstDay || toDay > lastDay)
		throw Error(`Учебный год ${label} идёт с ${dayText(firstDay)} по ${dayText(lastDay)}. Проверьте дату и год в ней.`);
	if (kind === 'moved' && fromDay !== toDay)
		throw Error('Уроки другого дня недели ставят на один день. Проверьте поля «С» и «По».');
}

/** A day that is past had no lessons, whatever is decided now. @param {Day} set */
const isPastAndOff = set => !!set.noLessons && set.day < today();
/** @type {(set: Day, wish: Wish) => boolean} */
const isReplaced = (set, {replaced}) => replaced.some(old => refKey(old.ref) === refKey(set.ref));
/** @type {(set: Day, wish: Wish) => boolean} */
const hasSameClasses = (set, {whose}) => whoseText(set) === whoseText(whose);
/** Whether the set covers all classes of the requested change. @type {(set: Day, wish: Wish) => boolean} */
function covers(set, wish) {
	const own = whoseText(wish.whose) ? classesOf(wish.whose) : [];
	return !whoseText(set) || hasSameClasses(set, wish) || (own.length > 0 && own.every(c => classesOf(set).includes(c)));
}
/** The weekday whose lessons a day has, with this set or without one. 0 means none. @param {number} day @param {Day} [set] */
const lessonsOn = (day, set) => (set ? set.asWeekday || 0 : numberOf(day) <= school.year.weekDays ? numberOf(day) : 0);

/** «Обычные уроки». Holidays within a quarantine stay, unless they are all that the days have. @param {Wish} wish @param {Day[]} within */
function lifting(wish, within) {
	const own = within.filter(set => covers(set, wish)),
		named = own.filter(set => (wish.replaced.length ? isReplaced(set, wish) : set.remote || whoseText(set))),
		found = named.length ? named : own,
		lifted = found.filter(set => !isPastAndOff(set));
	if (!lifted.length) {
		if (found.length) throw Error('Эти дни уже прошли без уроков, вернуть их нельзя.');
		throw Error(
			within.length
				? 'В эти дни особый порядок только у части классов. Нажмите «Изменить» в их строке.'
				: 'В эти дни и так обычные уроки.'
		);
	}
	const voided = lifted.filter(set => hasSameClasses(set, wish));
	// A set that is also for other classes stays, and these classes get a later one.
	const exceptions = [...new Set(lifted.map(set => set.day))].flatMap(day => {
		const staying = own.filter(set => set.day === day && !voided.includes(set)),
			asWeekday = lessonsOn(
				day,
				staying.findLast(set => !lifted.includes(set))
			);
		if (!staying.slice(-1).some(set => lifted.includes(set))) return [];
		return {day, calendarDaySet: {...(asWeekday ? {asWeekday} : {noLessons: true}), ...wish.whose}};
	});
	return [...voided.map(voidDay), ...exceptions];
}

/** Handles every kind except «Обычные уроки». @param {Wish} wish @param {Day[]} within */
function setting(wish, within) {
	const {kind, whose, fromDay, toDay} = wish;
	/** A changed line may get other days. One that changes its kind keeps the days that the form does not name. @param {Day} set */
	function goes(set) {
		const isNamed = within.some(other => refKey(other.ref) === refKey(set.ref));
		if (isPastAndOff(set) && !(kind === 'off' && isNamed)) return false;
		if (isReplaced(set, wish)) return isNamed || kindOf(set) === kind;
		return isNamed && hasSameClasses(set, wish) && (kind === 'moved' || !!set.remote);
	}
	const added = weekdaysIn(fromDay, toDay, 7).flatMap(day => {
		const staying = within.filter(set => set.day === day && !goes(set)),
			// Holidays and weekends within a quarantine stay as they are.
			asWeekday =
				kind === 'moved'
					? wish.asWeekday
					: lessonsOn(
							day,
							staying.findLast(set => covers(set, wish))
						),
			said = kind === 'off' ? {noLessons: true} : {asWeekday, remote: kind === 'remote' || undefined},
			// A class that has no lessons must not get lessons from a later event for more classes.
			kept = kind === 'off' ? [] : staying.filter(set => set.noLessons && !covers(set, wish));
		if (!asWeekday) return [];
		return [
			{day, calendarDaySet: {...said, ...whose, reason: wish.reason || undefined}},
			...kept.flatMap(({ref, ...old}) => [voidDay({ref, day}), {day, calendarDaySet: {...old, day: undefined}}])
		];
	});
	if (!added.length) throw Error('В эти дни и так нет уроков. Чтобы изменить такие дни, нажмите «Изменить» в их строке.');
	return [...calendarDays().filter(goes).map(voidDay), ...added];
}

/** @param {Wish} wish @returns {Api.NewEvent[]} the events that make it so */
export function eventsFor(wish) {
	checkDays(wish);
	const within = calendarDays().filter(({day}) => wish.fromDay <= day && day <= wish.toDay);
	return wish.kind === 'usual' ? lifting(wish, within) : setting(wish, within);
}
