// The pages of «Журналы»: which periods are shown together, and the state of each page in its period.
import {grouped} from '../lib/desk.js';
import {reportAnswer} from '../lib/api.js';
import {parseDay, today} from '../lib/dates.js';
import {isEnd, me, periodAt, school} from '../lib/me.js';
import {NO_SPANS} from '../lib/spans.js';
import {isClosed} from '../lib/years.js';

/**
 * @typedef {import('../lib/me.js').Period} Period
 * @typedef {keyof typeof STATES} State
 * @typedef {ReturnType<typeof pageOf>} Page
 */

/** The sign of each state and what the legend says of it, the worst first. */
export const STATES = {
	lacking: ['!', 'не хватает записей'],
	reopened: ['отк', 'открыты для исправления'],
	changed: ['изм', 'изменены после подписи'],
	ready: ['○', 'ждут подписи'],
	running: ['·', 'пробелов нет'],
	signed: ['✓', 'подписаны']
};
const NOT_FOUND = 5;

/** @param {Period} period */
export const isYear = period => period.periodKind === 'PERIOD_KIND_YEAR';

/** A quarter of the younger classes is shown beside the half-year of the older ones. @returns {Period[][]} */
export function periodChoices() {
	const begun = school.periods.filter(p => p.firstDay <= today()),
		all = begun.length ? begun : school.periods,
		beside = (/** @type {Period} */ p) => {
			const day = Math.min(p.lastDay, Math.max(p.firstDay, today()));
			const found = school.classes.flatMap(c => periodAt(c.grade, day) || []);
			return found.includes(p) ? [...new Set(found)] : [p];
		},
		terms = new Map(
			all
				.filter(p => !isEnd(p))
				.map(beside)
				.map(list => [list.map(p => p.period).join(), list])
		);
	return [
		...[...terms.values()].sort((a, b) => a[0].firstDay - b[0].firstDay),
		...grouped(all.filter(isEnd), p => `${p.periodKind} ${p.number}`)
	];
}

/** A report's integers are signed, but an id is unsigned. @param {string} [number] */
const idOf = number => (number ? String(BigInt.asUintN(64, BigInt(number))) : '');

/** @param {Record<string, any>} row by the names of the report's columns @param {Period} period @param {string} index what has been seen */
function pageOf(row, period, index) {
	// Until a period ends, nobody owes a final mark. Exams are only for some.
	const areMarksDue = isYear(period) || (period.lastDay <= today() && period.periodKind !== 'PERIOD_KIND_EXAM'),
		counts = {gaps: +row.gaps, unmarked: areMarksDue ? +row.without_mark : 0, remarks: +row.remarks},
		isLacking = Object.values(counts).some(Boolean),
		isLocked = +row.signed > 0 || isClosed({year: period.year});
	/** @returns {State} */
	function stateOf() {
		if (parseDay(row.open_to_day || '') >= today()) return 'reopened';
		if (+row.changed) return 'changed';
		if (isLocked) return 'signed';
		return isLacking ? 'lacking' : period.lastDay > today() && !isYear(period) ? 'running' : 'ready';
	}
	return {
		...counts,
		page: idOf(row.page_id),
		period,
		index,
		isLacking,
		state: stateOf(),
		className: String(row.class),
		subjectName: String(row.subject),
		teacher: idOf(row.teacher_id),
		teacherName: String(row.teacher || ''),
		pupil: idOf(row.pupil_id),
		classIds: String(row.class_ids || '')
			.split(',')
			.filter(Boolean)
			.map(idOf),
		hours: {planned: +row.planned, held: +row.held, behind: +row.behind, ahead: +row.lessons_ahead},
		yearHours: {planned: +row.year_planned, held: +row.year_held, behind: Math.max(row.year_planned - row.year_held, 0)}
	};
}

/** Makes one read for each period, regardless of the number of classes. @param {Period[]} periods @returns {Promise<Page[]>} */
export async function readPages(periods) {
	const ofPeriods = periods.map(async (period, i) => {
		const {
			index,
			columnNames = [],
			rows = []
		} = await reportAnswer(me.role, 'journals', {period: period.period}).catch(error => {
			throw error.code === NOT_FOUND ? Error(NO_SPANS) : error;
		});
		/** @param {Api.Row} row */
		const named = ({values = []}) =>
			Object.fromEntries(values.map((v, k) => [columnNames[k], v.text ?? v.number]));
		/** @type {Page[]} */
		const pages = rows.map(row => pageOf(named(row), period, index));
		// A page without pupils has no grade, so each period would list it.
		return pages.filter(p => !i || p.classIds.length);
	});
	return (await Promise.all(ofPeriods)).flat();
}

/** @param {Page[]} pages @returns {State} */
export const worstOf = pages =>
	/** @type {State[]} */ (Object.keys(STATES)).find(state => pages.some(p => p.state === state)) || 'signed';
/** @param {Page} p */
export const pageAddress = ({page, period}) =>
	`#/page/${page}/${isEnd(period) ? 'year' : Math.max(period.firstDay, Math.min(period.lastDay, today()))}`;
/** Whether this person signs the period, and reopens its pages while the year is open. @param {Period} period */
export const maySign = period => !isYear(period) || me.role === 'ROLE_HEAD';
