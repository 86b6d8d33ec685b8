// The results of a school year as the journal returns them. proto/zhurnal/v1/year_results.proto explains the fields.
import {call} from '../lib/api.js';
import {dayOf, parseDay, today} from '../lib/dates.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {markText} from '../lib/marks.js';
import {inYear, me, school} from '../lib/me.js';
import {addressYear, join, pupilCount, redirect} from '../lib/ui.js';
import {turnBegins} from '../lib/years.js';
import {rowsOf, twoNames} from '../lib/desk.js';

/**
 * @typedef {import('../lib/marks.js').Mark} Mark
 * @typedef {import('../lib/years.js').Year} Year
 * @typedef {Api.PageSummary} Page
 * @typedef {Api.AcademicDebt} Debt
 * @typedef {Api.PupilYear & {earlierDebts: Debt[], debts: Debt[], missing: Page[], lacksOverall?: boolean}} Pupil
 *   lacksOverall: choices.js has put missingOverall in the place of missing.
 * @typedef {{pupils: Pupil[], nextYear?: string, closedAtMs: number, changedMarks?: number}} Results
 */

export const PROMOTED = 'YEAR_DECISION_PROMOTED',
	CONDITIONAL = 'YEAR_DECISION_CONDITIONAL',
	KEPT = 'YEAR_DECISION_KEPT',
	GRADUATED = 'YEAR_DECISION_GRADUATED',
	IN_SEPTEMBER = 'YEAR_DECISION_EXAMS_IN_SEPTEMBER',
	ADMITTED = 'YEAR_DECISION_ADMITTED',
	NOT_ADMITTED = 'YEAR_DECISION_NOT_ADMITTED',
	PARENTS_CHOICES = [KEPT, 'YEAR_DECISION_INDIVIDUAL_PLAN', 'YEAR_DECISION_ADAPTED_PROGRAMME'];
export const MOVED = 'PUPIL_PLACE_NEXT_CLASS',
	LEFT = 'PUPIL_PLACE_LEFT',
	WAITING = 'PUPIL_PLACE_WAITING',
	AT_EXAMS = 'PUPIL_PLACE_EXAMS',
	UNDECIDED = 'PUPIL_PLACE_UNDECIDED';
export const RETAKES_MAX = 2,
	NO_EXAMS = 'Пока не записаны экзамены, учителя не поставят итоговых отметок';
const NAMED_MAX = 3;

// The regulation's day for the new year, as month * 100 + day. The other days of the summer are advice.
export const READY_BY = 905;

export const keepsDecisions = () => me.level >= LEVEL_OF_SECOND_YEAR;

/** @param {string} year @param {boolean} [debtsOnly] @param {string} [pupil] @returns {Promise<Results>} */
export async function readResults(year, debtsOnly = false, pupil = undefined) {
	const request = {year, debtsOnly, pupil},
		{pupils = [], closedAtMs = 0, ...rest} = await call('GetYearResults', request, me.role),
		whole = (/** @type {Api.PupilYear} */ p) => ({debts: [], earlierDebts: [], missing: [], ...p});
	return {...rest, closedAtMs: +closedAtMs, pupils: pupils.map(whole)};
}

/** The day of the last archive since the year was closed, or 0. @param {Year} year @param {Results} results */
export async function archivedOn({label}, {closedAtMs}) {
	const rows = closedAtMs ? await rowsOf('documents', {from: dayOf(closedAtMs), to: today()}) : [],
		last = rows.findLast(row => row['О чём'] === label && ['Архив года', 'Закрытие года'].includes(row.Документ));
	return last?.Документ === 'Архив года' ? parseDay(last.Дата.split(' ')[0]) : 0;
}

/** Until May of the chosen year, the results that matter are those of the year before. @returns {Year | null} */
export const endingYear = () =>
	(school.year && today() < turnBegins(school.year) && school.years[school.years.indexOf(school.year) - 1]) || school.year;

/** Opens the screen anew in that year, unless the address names its own. @returns {Promise<boolean>} whether it does */
export async function turnsToEndingYear() {
	const year = endingYear();
	if (!year || year === school.year || addressYear()) return false;
	await redirect(inYear(year.year, location.hash));
	return true;
}

/** @param {Pupil} p */
export const openDebts = p => p.debts.filter(debt => !debt.settled);
/** The pupil's debts, including those of earlier years that remain from a conditional promotion. @param {Pupil} p */
export const allDebts = p => [...p.earlierDebts, ...p.debts];
/** @param {Pupil} p */
export const allOpenDebts = p => allDebts(p).filter(debt => !debt.settled);
/** @param {Pupil} p */
export const isConditional = p => p.decided?.decision === CONDITIONAL;
/** A pupil who has left, or whose parents have chosen another way, retakes nothing. @param {Pupil} p */
export const mustRetake = p =>
	openDebts(p).length > 0 && p.place !== LEFT && !PARENTS_CHOICES.includes(p.decided?.decision || '');
/** @param {Pupil} p */
export const mayLift = p => isConditional(p) && p.place !== LEFT && p.proposal === PROMOTED;
/** @param {Pupil} p */
export const isLeftBehind = p => p.place === WAITING || p.place === UNDECIDED;
/** Whether the class was chosen before the next year was opened. @param {Pupil} p */
export const isWaiting = p => p.place === WAITING;

/** @param {Debt} debt */
export const debtSubject = debt =>
	join([debt.page.subjectName + (debt.year ? ` за ${debt.yearLabel}` : ''), debt.periodKind === 'PERIOD_KIND_EXAM' && 'экзамен']);
/** @param {Debt} debt */
export const debtText = debt => `${debtSubject(debt)}: ${markText(debt.mark)}`;
/** @param {Pupil} p */
export const lackText = p => (p.lacksOverall ? 'Нет итоговой отметки' : 'Нет годовой отметки');
/** How many must still retake, as every screen says it; '' if nobody. @param {Pupil[]} pupils */
export const debtorCount = pupils => (pupils.some(mustRetake) ? pupilCount(pupils.filter(mustRetake).length) : '');
/** @param {string[]} names */
export const firstOf = (names, by = ', ') =>
	join(names.slice(0, NAMED_MAX), by) + (names.length > NAMED_MAX ? ` и ещё ${names.length - NAMED_MAX}` : '');
/** @param {Pupil[]} pupils */
export const namesOf = pupils =>
	firstOf(
		pupils.map(p => `${twoNames(p.name)}, ${p.className}`),
		'; '
	);

/** @param {string} [text] a protocol or an order: «7 от 27.05.2027» */
export function readPaper(text = '') {
	const [, number = text, day = ''] = /^(.*) от (\S+)$/.exec(text) || [];
	return {number, day: parseDay(day)};
}
