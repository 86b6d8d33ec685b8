// Records more events than one entry should have, and takes them back.
import {dayInput} from '../lib/dates.js';
import {attempt, alert} from '../lib/form.js';
import {record} from '../lib/store.js';
import {h} from '../lib/ui.js';
import {voiding} from './facts.js';

const EVENTS_IN_ENTRY = 150;

/**
 * @param {string} what for the status line
 * @param {Api.NewEvent[][]} units the events of one unit stay in one entry
 * @returns {Promise<Api.NewEvent[][]>} the units that take all back. There are none if something was voided or corrected.
 */
export async function recordAll(what, units) {
	const entries = /** @type {Api.NewEvent[][]} */ ([]),
		facts = /** @type {{ref: Api.EventRef, event: Api.Event}[]} */ ([]);
	for (const unit of units.filter(events => events.length)) {
		const last = entries.at(-1);
		if (last && last.length + unit.length <= EVENTS_IN_ENTRY) last.push(...unit);
		else entries.push([...unit]);
	}
	const back = [];
	for (const events of entries) {
		const entry = await record(what, ...events),
			made = events.map((x, i) => ({ref: {entryId: entry.id, event: i + 1}, event: entry.events[i]}));
		facts.push(...made);
		back.unshift(
			made
				.filter(f => !f.event.personRegistered)
				.map(voiding)
				.reverse()
		);
	}
	return facts.some(f => f.event.entryVoided || f.event.replaces) ? [] : back;
}

/** A form that shows why act() has failed. @param {string} look @param {() => unknown} act @param {unknown[]} kids */
export const actForm = (look, act, ...kids) => h(look, {onsubmit: attempt(act)}, kids, alert());

/** @param {import('./facts.js').Year} year @param {number} day */
export function checkDay({firstDay, lastDay}, day) {
	if (day < firstDay || day > lastDay)
		throw Error(`Укажите день учебного года: с ${dayInput(firstDay)} по ${dayInput(lastDay)}.`);
	return day;
}
