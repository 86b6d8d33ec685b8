// Turns a summary of ListReads into the rows of «Кто читал».
import {ROLE} from '../lib/me.js';
import {CALLS} from '../lib/rows.js';

/**
 * @typedef {Api.RecordedRead} Read
 * @typedef {{who: string, note: string, what: string[], isRefused: boolean, lastMs: number, days: Set<number>,
 *   rank: number}} Row
 */

/** @type {Record<string, string>} */
const CALLERS = {
	frontend: 'Портал или программа школы',
	auditor: 'Проверяющий',
	operator: 'Оператор района',
	node: 'Сервер журнала'
};
/** @type {Record<string, string>} */
const ROLES = ROLE;
const FAMILY = ['ROLE_GUARDIAN', 'ROLE_PUPIL'];
const TEACHERS = ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'];
// The calls that a teacher makes for every lesson. A person who has read more gets a separate row.
const USUAL = new Set(['GetPage', 'GetControl', 'GetHistory', 'WatchChanges'].map(call => CALLS[call]));

// Refusals come first, because the head looks for them.
const RANK = {refused: 0, family: 1, staff: 2, teacher: 3, program: 4};

/** @param {Read} read @param {boolean} isRefused @returns {[string, Row]} what its reads are joined by, and an empty row */
function rowOf(read, isRefused) {
	const [kind, name] = read.certificate.split('/'),
		role = read.role || read.readerRole || '',
		isPerson = Boolean(read.reader) && kind === 'frontend',
		usual = FAMILY.includes(role) ? RANK.family : TEACHERS.includes(role) ? RANK.teacher : RANK.staff,
		row = {what: [], isRefused, lastMs: 0, days: new Set(), rank: isRefused ? RANK.refused : isPerson ? usual : RANK.program};
	if (isPerson)
		return [`${isRefused} ${read.reader}`, {...row, who: read.readerName || `№ ${read.reader}`, note: ROLES[role] || ''}];
	const note = kind === 'node' ? 'по расписанию' : name;
	return [`${isRefused} ${kind} ${note}`, {...row, who: CALLERS[kind] || 'Другая программа', note}];
}

/** @param {Read[]} reads the newest first @returns {Row[]} */
export function rowsOf(reads) {
	/** @type {Map<string, Row>} */
	const rows = new Map();
	for (const read of reads) {
		const isRefused = read.status === 'PERMISSION_DENIED';
		// An invalid request returned no data, and is not a refusal either.
		if (!isRefused && read.status !== 'OK') continue;
		const [key, empty] = rowOf(read, isRefused),
			row = rows.get(key) ?? empty,
			what = CALLS[read.call.split('/')[0]] || 'другие данные';
		rows.set(key, row);
		if (!row.what.includes(what)) row.what.push(what);
		row.lastMs = Math.max(row.lastMs, +read.timeMs);
		for (const day of read.days ?? []) row.days.add(day);
	}
	const order = Object.values(CALLS);
	for (const row of rows.values()) {
		row.what.sort((a, b) => order.indexOf(a) - order.indexOf(b));
		if (row.rank === RANK.teacher && row.what.some(what => !USUAL.has(what))) row.rank = RANK.staff;
	}
	return [...rows.values()].sort((a, b) => a.rank - b.rank || b.lastMs - a.lastMs);
}

/** @param {Read} read @returns {Pick<Row, 'who' | 'note'>} */
export const readerOf = read => rowOf(read, false)[1];
/** Whether the read delivered a photo or a file. @param {Read} read */
export const isOpening = read => read.call === 'GetFile' && read.status === 'OK';
/** @param {Row} row */
export const isTeacher = row => row.rank === RANK.teacher;
