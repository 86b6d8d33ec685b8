// The words for a pupil's day, which the journal has computed. An older node or an older stored week has none, and gets no words.
import {clock, WEEKDAY} from '../lib/dates.js';
import {withSlot} from '../lib/slots.js';
import {h} from '../lib/ui.js';

/** @typedef {Api.PupilDay} Day */

/** @param {Day} [day] */
export const isOff = day => day?.state === 'DAY_STATE_OFF';
/** @param {Day} [day] */
export const isDistant = day => day?.state === 'DAY_STATE_DISTANT';
/** Whether the day does not begin with its usual lesson, or has lost all of them. @param {Day} [day] */
export const beginsOtherwise = day => day?.beginSlot !== day?.usualSlot;

/** «Уроков нет» and the like, with the reason as a sentence. @param {Day} [day] @returns {{title: string, reason: string} | undefined} */
export function specialDay(day) {
	if (!day) return undefined;
	const {state, isDayOff, asWeekday, reason = ''} = day,
		title = isOff(day)
			? isDayOff && 'Уроков нет'
			: state !== 'DAY_STATE_AT_SCHOOL'
				? (isDistant(day) ? 'Уроки дистанционно' : 'Часть уроков дистанционно')
				: asWeekday && `Расписание дня «${WEEKDAY[asWeekday % 7].toLowerCase()}»`;
	return title ? {title, reason: reason.replace(/^./, letter => letter.toUpperCase())} : undefined;
}

/** @param {Day} [day] */
export function specialLine(day) {
	const found = specialDay(day);
	return found && h('p.calm.special-day', h('b', `${found.title}.`), ' ', found.reason);
}

/** «к 9:15», or '' if neither the time nor a change is known. @param {Day} day */
export function comeText(day) {
	const [slot, minute, word] = isDistant(day) ? [day.beginSlot, day.beginMinute, 'с'] : [day.comeSlot, day.comeMinute, 'к'];
	if (minute) return `${word} ${clock(minute)}`;
	return slot && slot !== day.usualSlot ? `${withSlot(slot)}-\u2060го урока` : '';
}

/** «В школу к 9:15», amber if that is a change. @param {Day} [day] */
export function startPart(day) {
	if (!day || (isOff(day) && !day.usualSlot)) return false;
	const text = isOff(day) ? 'Все уроки отменены' : comeText(day) && `${isDistant(day) ? 'Уроки' : 'В школу'} ${comeText(day)}`;
	return text && h(beginsOtherwise(day) ? 'b.warn.start' : 'span.start', text);
}
