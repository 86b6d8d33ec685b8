// The top of «Главная»: one row for each child, with when to come, what has changed, and «Не придёт».
import {clock, daysBetween, dayText, moment, now, today, weekday, WEEKDAY, when} from '../lib/dates.js';
import {isParentOf} from '../lib/family.js';
import {h, inSentence, join} from '../lib/ui.js';
import {isMissed, isUnexplained} from './absence.js';
import {FOR_DAY} from './days.js';
import {hoursOn, pupilDays} from './hours.js';
import {mayReport, reportRows} from './illness.js';
import {cancelledText, kindName, slotText} from './lesson.js';
import {beginsOtherwise, comeText, isDistant, isOff, specialDay} from './special.js';

/**
 * @typedef {import('./days.js').Shown} Shown
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {{says: string, isWarning?: boolean, isChanged?: boolean, more: unknown[]}} Words more: sentences
 */

/** «В среду», but «Во вторник». @param {number} day */
const onDay = day => `${weekday(day) === 2 ? 'Во' : 'В'} ${FOR_DAY[weekday(day)]}`;

/** @param {Api.PupilDay} day @param {Api.PupilDay[]} all @returns {Words} */
function offWords(day, all) {
	const next = all.find(other => other.day > day.day && !isOff(other)),
		isChanged = !day.isHoliday && !!(day.isDayOff || day.usualSlot),
		{title = day.usualSlot ? 'Все уроки отменены' : 'Уроков нет', reason = ''} = specialDay(day) || {},
		onNext = next && (daysBetween(today(), next.day) < 7 ? onDay(next.day) : dayText(next.day));
	return {
		says: day.comeSlot ? comeText(day) : 'в школу не идёт',
		isWarning: isChanged,
		more: [title, reason, next && `${onNext} ${isDistant(next) ? 'уроки дистанционно' : 'в школу'} ${comeText(next)}`.trim()]
	};
}

/** @param {Api.PupilDay} day @param {Hour[]} hours of that day @returns {Words} */
function schoolWords(day, hours) {
	const {beginMinute = 0, endMinute = 0, comeMinute = 0, leaveMinute = 0} = day,
		{title = '', reason = ''} = specialDay(day) || {},
		isAtSchool = day.state === 'DAY_STATE_AT_SCHOOL',
		hasCome = isAtSchool && endMinute > 0 && now() >= moment(day.day, comeMinute),
		lost = hours.filter(hour => hour.cancelled),
		club = leaveMinute > endMinute && hours.findLast(hour => !hour.cancelled && hour.toMinute === leaveMinute);
	return {
		says: isDistant(day) ? 'учится дома' : hasCome ? `до ${clock(endMinute)}` : comeText(day),
		isWarning: !isAtSchool || (beginsOtherwise(day) && !hasCome),
		isChanged: lost.length > 0,
		more: [
			title,
			reason,
			endMinute && !hasCome && `${isAtSchool ? 'До' : `С ${clock(beginMinute)} до`} ${clock(endMinute)}`,
			club && `Потом ${inSentence(club.subjectName)} до ${clock(leaveMinute)}`,
			...lost.map(cancelledText),
			...hours.flatMap(hour => hour.tests.map(test => `${hour.subjectName}: ${inSentence(kindName(test))}`))
		]
	};
}

/** @param {Hour[]} missed @param {Hour[]} hours of that day @returns {Words} */
function missedWords(missed, hours) {
	const [{absenceAtMs}] = missed,
		isBack = hours.findLast(hour => hour.lesson?.attendanceTaken) !== missed.at(-1),
		slots = `${join(missed.map(hour => slotText(hour.slot)))} ${missed.length > 1 ? 'уроки' : 'урок'}`;
	return {
		says: isBack ? 'пропуск' : 'нет на уроке',
		isWarning: true,
		more: [join([slots, absenceAtMs && `отмечено ${when(+absenceAtMs).replace('сегодня,', 'в')}`]), 'Причина неизвестна']
	};
}

/** The row of the day, and those of the family's reports. A report for that day takes the place of its row. @param {Shown} shown */
function rowsOf(shown) {
	const {child, weeks, day} = shown,
		hours = hoursOn(weeks.flatMap(week => week.hours), day),
		all = pupilDays(weeks),
		found = all.find(one => one.day === day),
		{rows, past, isReported} = reportRows(shown, found);
	if (isReported) return {rows, past};
	const missed = hours.filter(hour => isMissed(hour) && isUnexplained(hour)),
		/** @type {Words} */
		words = missed.length ? missedWords(missed, hours) : !found ? {says: '', more: []} : isOff(found) ? offWords(found, all) : schoolWords(found, hours),
		more = words.more.filter(Boolean).map(text => String(text).replace(/[^.!?]$/, '$&.')),
		label = isDistant(found) ? 'Пропустит' : 'Не придёт',
		tell = async () => (await import('./away.js')).default(shown, label),
		act = missed.length
			? isParentOf(child.id) && h('a.press', {href: `#/home/${child.id}/reason/${day}`, 'aria-describedby': `day-of-${child.id}`}, 'Объяснить')
			: mayReport(child) && !(isOff(found) && !found?.comeSlot) && h('button', {id: `away-${child.id}`, onclick: tell, 'aria-describedby': `day-of-${child.id}`}, label),
		row = h(
			words.isWarning || words.isChanged ? 'li.changed' : 'li',
			h('div', h('p', h('b', {id: `day-of-${child.id}`}, child.given), ' ', words.isWarning ? h('b.warn', words.says) : words.says), h('small', more.join(' '))),
			act
		);
	return {rows: words.says || more.length || act ? [row, ...rows] : rows, past};
}

/**
 * Children whose rows are about different days are listed under different headings. Past reports come last, so that they push no
 * child's «Не придёт» off the screen.
 * @param {Shown[]} all
 */
export function dayRows(all) {
	const children = all.map(shown => ({day: shown.day, ...rowsOf(shown)})),
		past = children.flatMap(child => child.past);
	const days = [...new Set(all.map(shown => shown.day))].sort().map(day => {
		const name = WEEKDAY[weekday(day)].toLowerCase(),
			title = [`Сегодня, ${name}`, `Завтра, ${name}`][daysBetween(today(), day)] || onDay(day),
			rows = children.filter(child => child.day === day).flatMap(child => child.rows);
		return rows.length > 0 && h('section.dday', h('h2', title, ' ', h('span', dayText(day))), h('ul.sheet.with-acts', rows));
	});
	return [...days, past.length > 0 && h('section.dday', h('h2', 'Прошлые дни'), h('ul.sheet.with-acts', past))];
}
