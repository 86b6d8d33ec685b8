// The report of GET api/genuine (docs/api/portal-http.md), and the words that all parts of the screen share.
import {many} from '../lib/ui.js';
import {now, when} from '../lib/dates.js';

/**
 * @typedef {'changed' | 'lost' | 'behind'} AlarmWord
 * @typedef {{key: string, title: string, firstTitle: string, recordedAt: number, endedAt: number, days: number[],
 *   missing?: boolean, cosigned?: string, signedAt?: number, confirmedAt?: number, size?: number}} Witness
 * @typedef {{source: 'portal' | 'witness' | 'cosignature' | 'browser', word: AlarmWord, key?: string, entry: number,
 *   differing: number, held: number, seenAt: number, raisedAt: number, sameAt?: number, endedAt?: number, note?: string}} Case
 * @typedef {{kind: string, day: number, mark?: {pupil: string, lesson?: string, work?: string, mark: object}}} EntryEvent
 * @typedef {{number: number, index: number, recordedAt: number, author: string, events: EntryEvent[]}} Entry
 * @typedef {{title: string, day: number, agreed: boolean, recordedAt: number}} Audit
 * @typedef {{word: string, lookedAt: number, size: number, checkpoint?: string, witnesses: Witness[], strangers: string[],
 *   cases: Case[], outcomes: {at: number, text: string}[], entry?: Entry, failure?: string, lasting: boolean,
 *   audits?: Audit[], selfCheck?: {at: number, differs: boolean, answered: number, members: number}}} Report
 */

export const DAY_S = 86400;

/** Formats a time as «сегодня, 14:00». The year is added if it is not the current one. @param {number} seconds since 1970 */
export function at(seconds) {
	const text = when(seconds * 1000),
		year = new Date(seconds * 1000).getUTCFullYear();
	return year === new Date(now()).getUTCFullYear() || !/^\d/.test(text) ? text : text.replace(',', ` ${year},`);
}
/** @param {number} seconds since 1970 */
export const onDay = seconds => at(seconds).split(',')[0];

/** «58 412» @param {number} n */
export const digits = n => String(n).replace(/\B(?=(\d{3})+$)/g, '\u00a0');
/** «58 412 записей» @param {number} n */
export const entries = n => many(n, 'запись', 'записи', 'записей').replace(/\d+/, digits(n));

/** The witnesses whose cosignatures count. @param {Report} report */
export const active = report => report.witnesses.filter(witness => !witness.endedAt);
/** @param {Report} report @param {Witness} witness */
export const isSilent = (report, witness) => report.lookedAt - (witness.confirmedAt ?? 0) >= DAY_S;
/** @param {Witness[]} witnesses */
export const titles = witnesses => witnesses.map(witness => `«${witness.title}»`).join(', ');
/** @param {Audit[]} audits @returns {Audit | undefined} */
export const lastAudit = (audits = []) => audits.reduce((a, b) => (b.day >= a.day ? b : a), audits[0]);
