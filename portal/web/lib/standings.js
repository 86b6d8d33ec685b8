// The academic standing of the pupils of a class. It comes from the report results_class, so that all screens agree.
import {BACKGROUND, runReport} from './api.js';
import * as device from './device.js';

/** @typedef {Record<string, any>} Row A row of the report. */
/** @typedef {Record<string, {standing: ?string, looks: Record<string, string>}>} Standings By pupil; looks are by subject. */

/** The style of a mark that is the cause of its pupil's standing. @param {Row} cell */
export function lookOf({Отметка: mark, Итог: standing}) {
	if (standing === 'одна тройка') return mark === 3 ? 'one' : '';
	return mark === 2 || ['н/а', 'незач'].includes(mark) ? 'fail' : '';
}

/**
 * The report has no ids. It lists those who are in the class on the period's last day, and numbers pupils of the same name in
 * the order of their ids, which have a sign in SQLite.
 * @param {Row[]} rows
 * @param {Api.GetClassResponse} answer
 * @returns {Standings}
 */
export function standingsByIds(rows, {pupils = [], pages = []}) {
	const idOf = (/** @type {Api.PagePupil} */ pupil) => BigInt.asIntN(64, BigInt(pupil.person)),
		listed = [...pupils].filter(pupil => !pupil.toDay).sort((a, b) => Number(idOf(a) - idOf(b))),
		/** @type {Standings} */
		standings = {};
	for (const pupil of listed) {
		const namesakes = listed.filter(other => other.name === pupil.name),
			numbers = [...new Set(rows.filter(row => row.Ученик === pupil.name).map(row => row['№']))];
		// If namesakes cannot be matched, showing no standing is better than showing another pupil's.
		if (numbers.length !== namesakes.length) continue;
		const cells = rows.filter(row => row['№'] === numbers[namesakes.indexOf(pupil)]),
			looks = cells
				.filter(lookOf)
				.flatMap(cell => [...pages].filter(page => page.subjectName === cell.Предмет).map(page => [page.subject, lookOf(cell)]));
		standings[pupil.person] = {standing: cells[0].Итог, looks: Object.fromEntries(looks)};
	}
	return standings;
}

/**
 * Reads the standings. A personal device stores them beside the class, because no report runs without a network.
 * @param {string} classId
 * @param {Api.Answer<'GetClass'>} answer for one period
 * @param {boolean} isAhead it is for a later time without a network: a copy that fits will do, and is stored anew
 * @returns {Promise<Standings>}
 */
export async function readStandings(classId, answer, isAhead = false) {
	const args = {class: classId, period: answer.results?.[0]?.period};
	if (!args.period) return {};
	const copy = (isAhead || answer.storedAtMs) && (await device.findAnswer('standings', args));
	// Other screens store a newer class, to which these standings may not fit.
	const results = JSON.stringify(answer.results);
	const known = copy && copy.results === results && copy.standings;
	if (known && !isAhead) return known;
	// As for GetClass, any role of the person may give the right.
	const standings = known || standingsByIds((await runReport(undefined, 'results_class', args, isAhead ? BACKGROUND : {})).rows, answer);
	if (device.stores('GetClass')) await device.keepAnswer('standings', args, {index: answer.index, results, standings});
	return standings;
}
