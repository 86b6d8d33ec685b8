// The answer of GetOverallMarks in words. Nothing is calculated here.
import {hundredths, join} from '../lib/ui.js';
import {subjectOf} from '../lib/me.js';
import {markText} from '../lib/marks.js';
import {PERIOD_KIND, PERIOD_NUMBER} from '../lib/words.js';

/** @typedef {import('../lib/marks.js').Mark} Mark */
/** @typedef {Api.OverallTerm} Term */
/** @typedef {Api.OverallMark & {terms: Term[]}} Overall */
/** @typedef {Pick<Api.Course, 'subject' | 'carrier'> & Partial<Api.Course>} Course */
/** @typedef {Required<Omit<Api.GetOverallMarksResponse, 'marks'>> & {marks: Overall[]}} Answer */

export const EXAM = 'PERIOD_KIND_EXAM',
	YEAR = 'PERIOD_KIND_YEAR',
	UPGRADE = 'Попросите администратора завершить обновление журнала.',
	NO_COURSES = 'Завуч ещё не записал состав предметов, поэтому каждый курс считается отдельным предметом.',
	CAUTION = 'Это предложение журнала: сверьте правило с действующим порядком выдачи аттестатов.';

/** Whether the marks of half-years count too. @param {number} grade */
export const isSecondary = grade => grade > 10;
/** @param {number} grade */
export const ruleText = grade =>
	isSecondary(grade)
		? 'Среднее всех полугодовых и годовых отметок с 10 класса. ЕГЭ в расчёт не входит.'
		: 'Среднее годовых отметок и экзамена, если ученик его сдавал.';

/** @type {(answer: Answer, subject: string) => string} */
export const wholeName = (answer, subject) => answer.courses.find(c => c.subject === subject)?.name || subjectOf(subject).name;
/** @param {{periodKind: string, number?: number}} period */
export const periodName = ({periodKind, number = 0}) =>
	join(
		[/QUARTER|TRIMESTER|HALF/.test(periodKind) && (PERIOD_NUMBER[number]?.name || number), PERIOD_KIND[periodKind]?.name],
		' '
	);

/** @param {Overall} mark */
export const differs = mark => !!mark.finalMark && markText(mark.finalMark) !== markText(mark.proposal);
/** Whether the mark differs from the proposal, and has no reason. @param {Overall} mark */
export const isQuestion = mark => differs(mark) && !mark.reason;
/** @param {Overall} mark */
export const shown = mark => markText(mark.finalMark || mark.proposal) || '?';
/** @param {Overall} mark */
export const lookOf = mark => (isQuestion(mark) || shown(mark) === '?' ? '.ask' : mark.finalMark ? '' : '.pencil');

/** «14 : 4 = 3,50», or why there is no proposal. @type {(mark: Overall, grade: number) => string} */
export function calculation(mark, grade) {
	const term = mark.terms.find(t => t.awaited);
	if (!term) return Number(mark.count) > 1 ? `${mark.sum} : ${mark.count} = ${hundredths(mark.mean)}` : 'как за год';
	if (term.periodKind === EXAM) return term.mark ? 'экзамен не сдан' : 'нет отметки за экзамен';
	if (term.mark) return 'есть задолженность';
	if (term.grade < grade) return `нет отметок за ${term.grade} класс`;
	return term.periodKind === YEAR ? 'нет годовой отметки' : `нет отметки: ${periodName(term)}`;
}
/** @param {Overall} mark one that differs */
export const difference = mark =>
	join(
		[
			`стоит ${markText(mark.finalMark)}, ${mark.proposal ? `по расчёту ${markText(mark.proposal)}` : 'расчёта нет'}`,
			mark.reason
		],
		': '
	);
/** Whether a term can come, or has come, from a document. @type {(term: Term, grade: number) => boolean} */
export const isFromDocument = (term, grade) => term.grade < grade && (!term.mark || !!term.copied);
