// The requests of «Загрузить список». docs/api/portal-http.md describes them.
import {knows, post, read, readLines} from '../lib/api.js';
import {me} from '../lib/me.js';

/**
 * @typedef {{name?: string, content: Blob}} Source Pasted text has no name.
 * @typedef {Record<string, string>} Answers
 * @typedef {{text: string, where?: string, name?: string, class?: string, born?: string, person?: string, skip?: string,
 *   key?: string, open?: boolean, answer?: string, answered?: boolean, about?: string, input?: string,
 *   kind?: string, choices?: {value: string, text: string}[]}} Note
 * @typedef {{number: number, kind: string, cells: string[], read: string[]}} Row
 * @typedef {{fields: string[][], columns: string[], rows: Row[], dataRows: number}} Table
 * @typedef {{number: number, title?: string, hidden: boolean, table?: Table}} Sheet
 * @typedef {{what: string, label: string, key: string, state: string, value?: string, question?: string, input?: string,
 *   choices: number}} Setting
 * @typedef {{key: string, kind: string, sheet: number, where: string, first_row: number, last_row: number, heading: string,
 *   left_out: boolean, summary: string, counts: Record<string, number>, settings: Setting[], questions: string[],
 *   tally: {file: number, recorded: number, left_out: number}, head: string[], rows: string[][], row_count: number}} Shown
 * @typedef {{column: number, text: string, role: string, state: string, rows: number, columns: number, within?: string,
 *   results: string[]}} Cell
 * @typedef {{row: number, column: number, table: string, where: string, text: string, left_out: boolean}} Recorded
 * @typedef {{sheet: number, width: number, like_sheets: number, rows_above: number, next_row: number, rows: {number: number, cells: Cell[]}[],
 *   records: Recorded[], splits: {row: number, column: number, key: string, text: string, parts: string}[]}} SheetView
 * @typedef {{sheets: {number: number, ranges: string[][]}[], offers: {key: string, name: string}[], view?: SheetView,
 *   to_save?: {answers: Answers}}} Markup
 * @typedef {{key: string, text: string, count: number, parts: string, plain: boolean, answered: boolean}} LessonText
 * @typedef {{class: string, lessons: {weekday: number, slot: number, week: number, subject: string, group: string, room: string,
 *   teachers: string[], replaced_on?: string}[]}} Week
 * @typedef {'faults' | 'questions' | 'families' | 'new' | 'changed' | 'moved' | 'missing' | 'access' | 'kept' | 'deputy' |
 *   'warnings' | 'unread' | 'unchanged'} Section
 * @typedef {Record<Section, Note[]> & {ready: boolean, digest: string, load: string, events: number, sheets?: Sheet[],
 *   markup: Markup, tables: Shown[], texts: LessonText[], weeks: Week[], choices: {value: string, text: string}[][],
 *   counts: {what: string, file: number, journal: number, record: number}[]}} Preview
 * @typedef {{recorded: number, entries: number, index: string, load: string, error?: {ru: string}}} Progress
 */

export const SIZE_MAX = 10 << 20;
export const FILES_MAX = 200;
// A slow line needs minutes for a large file, and so does the journal for a year of marks.
const WAIT_MS = 30 * 60000;
const BUSY = 429,
	BUSY_TRIES = 30;

/**
 * While the portal is busy with other people's lists, the request is sent again.
 * @param {string} task
 * @param {object} asked
 * @param {Source[]} sources
 * @returns {Promise<Response>}
 */
async function request(task, asked, sources) {
	const files = sources.map(({name, content}) => ({name, size: content.size})),
		line = `${JSON.stringify({role: me.role, files, ...asked})}\n`,
		body = new Blob([line, ...sources.map(s => s.content)], {type: 'application/octet-stream'});
	for (let tries = 1; ; tries++) {
		const answer = await post(`api/lists/${task}`, body, 'POST', AbortSignal.timeout(WAIT_MS));
		if (answer.status === 413) throw Error('Сервер не принял такой большой файл. Разделите его на части.');
		if (answer.status !== BUSY || tries === BUSY_TRIES) return answer;
		await new Promise(done => setTimeout(done, 2000));
	}
}

/**
 * @param {'preview' | 'loads' | 'topics'} task
 * @param {object} asked
 * @param {Source[]} [sources]
 * @returns {Promise<any>}
 */
export const ask = async (task, asked, sources = []) => read(await request(task, asked, sources));

/**
 * Records what a preview has shown. It fails if the import stops halfway.
 * @param {object} asked As for that preview, with its digest.
 * @param {Source[]} sources
 * @param {(progress: Progress) => void} tell
 * @returns {Promise<?Preview>} A new preview if the journal has changed meanwhile. Nothing is recorded then.
 */
export async function record(asked, sources, tell) {
	const answer = await request('record', asked, sources);
	if (!answer.body || !answer.headers.get('Content-Type')?.includes('ndjson')) return read(answer);
	for (const lines = readLines(answer); ;) {
		/** @type {Progress | undefined} */
		const progress = (await lines.next().catch(() => undefined))?.value;
		if (!progress) throw Error('Связь с журналом прервалась.');
		knows(progress.index);
		tell(progress);
		if (progress.error) throw Error(progress.error.ru);
		if (progress.recorded === progress.entries) return null;
	}
}
