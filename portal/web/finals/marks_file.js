// The file of a pupil who changes school: a CSV with one row for each mark, so that a school with another journal can read it too.
// Later releases must read these columns.
import {call} from '../lib/api.js';
import {dayInput, parseDay} from '../lib/dates.js';
import {nameUntil, school, subjectOf} from '../lib/me.js';
import {markOf, markText} from '../lib/marks.js';
import {csv} from '../lib/table.js';
import {YEAR, periodName} from './terms.js';

/**
 * Rows of earlier grades have no days. A period without its final mark has a row with an empty one.
 * @typedef {{name: string, school: string, grade: number, subject: string, period: string, from: number, isFinal: boolean,
 *   day: number, mark: string, weight: number}} Row
 */

const TITLES = ['Ученик', 'Школа', 'Класс', 'Предмет', 'Период', 'Начало периода', 'Вид', 'Отметка', 'Дата', 'Вес'],
	FINAL = 'за период',
	CURRENT = 'текущая',
	BYTES_MAX = 4 << 20;
export const WHOLE_YEAR = periodName({periodKind: YEAR});

/** @type {(pupil: string, year?: string) => Promise<void>} Without a year it is the pupil's last one. */
export async function saveMarks(pupil, year) {
	const card = await call('GetReportCard', {pupil, year, forNextSchool: true}),
		schoolName = nameUntil(card.leftDay || school.years.find(y => y.year === card.year)?.lastDay),
		rows = [];
	for (const {name, results = [], marks = []} of card.subjects || [])
		for (const {period} of card.periods || []) {
			const place = [card.grade, name, periodName(period), dayInput(period.firstDay)];
			for (const m of marks.filter(x => x.period === period.period && x.mark.markKind !== 'MARK_KIND_DEBT'))
				rows.push([...place, CURRENT, markText(m.mark), dayInput(m.day), m.weight || 1]);
			rows.push([...place, FINAL, markText(results.find(r => r.period === period.period)?.finalMark)]);
		}
	for (const {grade, subject, periodMarks = [], yearMark} of card.earlier || [])
		for (const [i, mark] of [...periodMarks, yearMark].entries())
			rows.push([
				grade,
				subjectOf(subject).name,
				i < periodMarks.length ? `${i + 1} период` : WHOLE_YEAR,
				'',
				FINAL,
				markText(mark)
			]);
	csv(
		TITLES.map((title, key) => ({title, key})),
		rows.map(row => [card.name, schoolName, ...row]),
		`Отметки, ${card.name}.csv`
	);
}

/** The reverse of csv() in lib/table.js. @param {string} text */
function cellsOf(text) {
	/** @type {string[][]} */
	const lines = [[]];
	for (const [, quoted, plain, end] of text.matchAll(/(?:"((?:[^"]|""){0,2000})"|([^;\r\n]*))(;|\r\n?|\n|$)/gy)) {
		lines[lines.length - 1].push((quoted?.replaceAll('""', '"') ?? plain).replace(/^'(?=[=+\-@])/, '').trim());
		if (end !== ';') lines.push([]);
	}
	return lines.filter(line => line.some(Boolean));
}

/** @type {(file: Blob) => Promise<Row[]>} */
export async function readMarks(file) {
	const bytes = await file.slice(0, BYTES_MAX).arrayBuffer(),
		// Excel may have saved the file again, in another encoding.
		text = ['utf-8', 'windows-1251'].map(code => new TextDecoder(code).decode(bytes)).find(t => t.startsWith(TITLES.join(';')));
	if (!text || file.size > BYTES_MAX) throw Error('Это не файл отметок. В прежней школе его даёт кнопка «Файл отметок».');
	const lines = cellsOf(text).slice(1);
	if (!lines.length) throw Error('В файле нет отметок.');
	return lines.map(([name, from, grade, subject, period, first, kind, mark, day, weight], i) => {
		const isWhole =
			weight !== undefined &&
			name === lines[0][0] &&
			/^([1-9]|1[0-2])$/.test(grade) &&
			subject &&
			[FINAL, CURRENT].includes(kind);
		if (!isWhole || (mark && !markOf(mark).markKind) || [first, day].some(d => d && !parseDay(d)))
			throw Error(`Строка ${i + 2} не читается. Попросите у прежней школы файл ещё раз.`);
		return {
			name,
			school: from,
			grade: +grade,
			subject,
			period,
			from: parseDay(first),
			isFinal: kind === FINAL,
			day: parseDay(day),
			mark,
			weight: +weight
		};
	});
}
