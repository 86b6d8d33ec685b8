// The steps of «Школа» for single days: the journal's first one, days without lessons, and working days off.
import {addDays, daysBetween, dayText, spanText, today, WEEKDAY, weekday} from '../lib/dates.js';
import {press} from '../lib/form.js';
import {YEAR_DAYS_MAX} from '../lib/limits.js';
import {me, school, yearDay} from '../lib/me.js';
import {choice, dayField, field, h, join} from '../lib/ui.js';
import {publicHolidays} from './holidays.js';
import {loadLink, stepForm} from './step.js';

/** @typedef {{day: number, ref: object, noLessons?: boolean, asWeekday?: number, remote?: boolean, classIds?: string[], grades?: number[]}} Day */
/** @typedef {{of: string, days: Day[]}} Run Days of the same classes that follow each other, but for a weekend. */

const GRADES = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11];
const isLevel10 = () => Number(/** @type {{level?: number}} */ (me).level) >= 10;

/** @param {number} from @param {number} to */
export function checkLength(from, to) {
	if (daysBetween(from, to) >= YEAR_DAYS_MAX)
		throw Error(`Учебный год не может быть длиннее ${YEAR_DAYS_MAX} дней. Проверьте год в датах.`);
}

/** The days from one to another on which such a week has lessons. @type {(from: number, to: number, weekDays: number) => number[]} */
export function weekdaysIn(from, to, weekDays) {
	checkLength(from, to);
	const days = Array.from({length: daysBetween(from, to) + 1}, (x, i) => addDays(from, i));
	return days.filter(day => (weekday(day) || 7) <= weekDays);
}
/** @param {number} day */
export const noLessons = (day, whose = {}) => ({day, calendarDaySet: {noLessons: true, ...whose}});
/** @param {Day} set */
export const voidDay = ({day, ref}) => ({day, entryVoided: {ref, reason: 'CORRECTION_REASON_OTHER'}});
/** @returns {Day[]} */
export const calendarDays = () => school.of('calendarDaySet').sort((a, b) => a.day - b.day);

/** «5А, 7, 1–4» has three names. One that is a grade, or a range of them, gets its grades. @param {string} text */
export const readClassNames = text =>
	(text.replace(/\s*[–—-]\s*/g, '-').match(/[^\s,;]+/g) || []).map(name => {
		const [, first = '', last = first] = /^(\d+)(?:-(\d+))?$/.exec(name) || [];
		return {name, grades: GRADES.filter(grade => +first <= grade && grade <= +last)};
	});

/** Whom a day is for. @param {string} text */
function readWhose(text) {
	const whose = {classIds: /** @type {string[]} */ ([]), grades: /** @type {number[]} */ ([])};
	for (const {name, grades} of readClassNames(text)) {
		const found = school.classes.filter(c => name.toUpperCase().replace('-', '') === c.name || grades.includes(c.grade));
		// From level 10 on a day is for a grade, and so also for its classes that are formed later.
		if (grades.length && isLevel10()) whose.grades.push(...grades);
		else if (found.length) whose.classIds.push(...found.map(c => c.classId));
		else throw Error(`Класса «${name}» нет.`);
	}
	return whose;
}
const whoseField = () => h('input', {placeholder: 'вся школа, или: 5А, 7, 1–4'});
/** @param {Day} set */
export const whoseText = ({grades = [], classIds = []}) =>
	join([...grades.map(grade => `${grade}-е классы`), ...school.classes.map(c => classIds.includes(c.classId) && c.name)]);

/** No screen shows the days between two years, so nobody could take them back. @param {number[]} days */
function checkInYear(...days) {
	const {label, firstDay, lastDay} = school.year;
	if (days.some(day => day < firstDay || day > lastDay))
		throw Error(`Учебный год ${label} идёт с ${dayText(firstDay)} по ${dayText(lastDay)}. Проверьте дату и год в ней.`);
}

function freeRuns() {
	/** @type {Run[]} */
	const runs = [];
	for (const set of calendarDays().filter(d => d.noLessons)) {
		const of = whoseText(set),
			run = runs.findLast(r => r.of === of),
			last = run?.days.at(-1)?.day || 0,
			isNear = run && daysBetween(last, set.day) < 7;
		if (isNear && !weekdaysIn(addDays(last, 1), addDays(set.day, -1), school.year.weekDays).length) run.days.push(set);
		else runs.push({of, days: [set]});
	}
	return runs;
}
/** @param {Run} run */
const runText = ({of, days}) => join([spanText(days[0].day, days.at(-1)?.day), of], ' – ');
const workingDays = () => calendarDays().filter(set => set.asWeekday && !set.remote);

/** Holidays, a quarantine of some classes, days of frost. @param {() => unknown} draw */
function freeForm(draw) {
	/** @type {(from: number, to: number, text: string) => unknown[]} */
	const build = (from, to, text) => {
		const whose = readWhose(text),
			worked = workingDays().flatMap(({day}) => (from <= day && day <= to ? day : [])),
			days = [...new Set([...weekdaysIn(from, to, school.year.weekDays), ...worked])];
		if (!days.length) throw Error('В эти дни и так нет уроков.');
		checkInYear(...days);
		return ['Дни без уроков', ...days.map(day => noLessons(day, whose))];
	};
	/** @param {Run} run */
	function line(run) {
		// There were no lessons on days that are past, whatever is decided now.
		const ahead = run.days.filter(set => set.day >= today());
		return h('li.act', runText(run), ahead.length > 0 && press('Вернуть уроки', () => ['Уроки', ...ahead.map(voidDay)], draw));
	}
	const set = new Set(calendarDays().flatMap(d => (whoseText(d) ? [] : d.day))),
		holidays = publicHolidays(school.year).filter(day => day >= today() && !set.has(day)),
		addHolidays = () => ['Праздники', ...holidays.map(day => noLessons(day))];
	return [
		holidays.length > 0 &&
			h('div.act', `Праздники с уроками: ${join(holidays.map(dayText))}`, press('Сделать выходными', addHolidays, draw)),
		h('ul', freeRuns(), line),
		stepForm({
			fields: {С: dayField(yearDay()), По: dayField(yearDay()), Классы: whoseField()},
			kids: h('p.then', 'Если в учебной группе есть и другие классы, её уроки отменяют в расписании.'),
			build,
			then: draw
		})
	];
}

/** @param {Day} set */
const workingText = set => join([`${dayText(set.day)} (${WEEKDAY[Number(set.asWeekday) % 7].toLowerCase()})`, whoseText(set)], ' – ');

/** A day that has the lessons of another weekday. @param {() => unknown} draw */
function workingForm(draw) {
	/** @type {(day: number, asWeekday: string, text: string) => unknown[]} */
	const build = (day, asWeekday, text) => {
		checkInYear(day);
		const set = {asWeekday: +asWeekday, ...readWhose(text)},
			same = calendarDays().filter(d => d.day === day && d.asWeekday && whoseText(d) === whoseText({...set, day, ref: {}}));
		return ['Рабочий день', ...same.map(voidDay), {day, calendarDaySet: set}];
	};
	/** @param {Day} set */
	const line = set => h('li.act', workingText(set), press('Отменить', () => ['Рабочий день', voidDay(set)], draw));
	const saturday = addDays(yearDay(), 6 - weekday(yearDay())),
		weekdays = WEEKDAY.slice(1, school.year.weekDays + 1).map((name, i) => [i + 1, name.toLowerCase()]);
	return [
		h('ul', workingDays(), line),
		stepForm({
			fields: {День: dayField(saturday), 'Уроки какого дня': choice(weekdays), Классы: whoseField()},
			kids: h('p.then', 'День, который стал выходным, добавьте в «Дни без уроков».'),
			build,
			then: draw
		})
	];
}

/** @param {() => unknown} draw */
function keptForm(draw) {
	const from = dayField(school.keptFrom || Math.max(today(), school.year.firstDay));
	return stepForm({
		kids: [
			h('p', 'Уроки до этого дня журнал с учителей не спросит. Отметки за них можно загрузить из прежнего журнала.'),
			field('С какого дня', from.el),
			school.keptFrom > 0 && h('p.then', loadLink('marks', 'Загрузить прежние отметки'))
		],
		build: () => ['Начало ведения журнала', {day: from.day, journalStarted: {}}],
		go: 'Вести журнал с этого дня',
		then: draw
	});
}

/** @param {import('./step.js').Setup} setup @returns {(import('./step.js').Step | false)[]} */
export default function calendarSteps({before, draw}) {
	const {year, keptFrom} = school,
		// A school that is set up in the middle of a year has kept its journal elsewhere.
		isMovingIn = !keptFrom && !before && year?.firstDay < today() && !school.classes.length,
		more = 'Добавить или отменить';
	return [
		isLevel10() && {
			key: 'kept',
			title: 'Журнал ведётся здесь',
			done: year && !isMovingIn && (keptFrom > year.firstDay ? `с ${dayText(keptFrom)}` : 'с начала года'),
			form: () => keptForm(draw),
			more: 'Изменить'
		},
		{key: 'days', title: 'Дни без уроков', done: year && (join(freeRuns().map(runText)) || 'нет'), form: () => freeForm(draw), more},
		{
			key: 'working',
			title: 'Рабочие субботы',
			done: year && (join(workingDays().map(workingText)) || 'нет'),
			form: () => workingForm(draw),
			more
		}
	];
}
