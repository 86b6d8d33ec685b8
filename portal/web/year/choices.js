// For each pupil: what is recorded, what is proposed, and what the deputy has chosen instead. Her choices are a draft.
import * as drafts from '../lib/drafts.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {inYear, me, readYear, school} from '../lib/me.js';
import {gradeIn, letterIn, successors} from './classes.js';
import {
	ADMITTED,
	CONDITIONAL,
	GRADUATED,
	IN_SEPTEMBER,
	isWaiting,
	keepsDecisions,
	KEPT,
	LEFT,
	mayLift,
	MOVED,
	NOT_ADMITTED,
	PARENTS_CHOICES,
	PROMOTED,
	readResults,
	WAITING
} from './results.js';

/**
 * @typedef {import('./results.js').Pupil} Pupil
 * @typedef {{decision: string, next: string, destination?: string}} Choice next: the name of a class, or a LeavingReason
 * @typedef {{key: string, title: string, has: (p: Pupil) => unknown, decisions: (p: Pupil) => string[],
 *   propose: (p: Pupil) => string | false | undefined}} Stage One meeting of the council.
 * @typedef {Awaited<ReturnType<typeof readChoices>>} Choices
 */

export const LAST_PRIMARY_GRADE = 4;
export const TO_COLLEGE = 'LEAVING_REASON_COLLEGE',
	TO_SCHOOL = 'LEAVING_REASON_OTHER_SCHOOL',
	TO_FAMILY = 'LEAVING_REASON_FAMILY_EDUCATION',
	ELSEWHERE = 'LEAVING_REASON_OTHER',
	FINISHED = 'LEAVING_REASON_GRADUATED';
/** The destinations for which a pupil of any grade may leave. */
export const waysOut = () => [TO_SCHOOL, ...(me.level >= LEVEL_OF_FAMILIES ? [TO_FAMILY] : []), ELSEWHERE];
/** @param {string} next */
export const isLeaving = next => next.startsWith('LEAVING_REASON_');

/** An order may have put the pupil into the same grade before the council met. @param {Pupil} p */
const usual = p => p.decided?.decision || (gradeIn(p.nextClassName || '') === p.grade ? KEPT : p.proposal);

/** @type {Stage} */
export const PROMOTION = {
	key: 'promotion',
	title: 'Итоги года',
	has: p => !p.finalGrade,
	decisions: p => (p.grade === LAST_PRIMARY_GRADE ? [PROMOTED, KEPT] : [PROMOTED, CONDITIONAL, KEPT]),
	propose: usual
};
/** @type {Stage} */
export const ADMISSION = {
	key: 'admission',
	title: 'Допуск к экзаменам',
	has: p => p.finalGrade,
	decisions: () => [ADMITTED, NOT_ADMITTED],
	propose: p => p.admission?.decision || p.proposedAdmission
};
/** @type {Stage} */
export const GRADUATION = {
	key: 'graduation',
	title: 'Выпуск',
	has: p => p.finalGrade,
	decisions: () => [GRADUATED, IN_SEPTEMBER, KEPT],
	propose: usual
};
/** @type {Stage} */
export const TENTH = {key: 'tenth', title: 'Приём в 10-й класс', has: p => p.grade === 9, decisions: () => [], propose: usual};
/** @type {Stage} */
export const RETAKES = {
	key: 'retakes',
	title: 'Решения после пересдач',
	has: p => p.debts.length || p.wasConditional || p.decided?.decision === CONDITIONAL,
	decisions: () => PARENTS_CHOICES,
	propose: p => (mayLift(p) || (usual(p) === PROMOTED && p.place !== LEFT) ? PROMOTED : p.decided?.decision)
};

/** @param {Stage} stage @param {Pupil} p @returns {Choice} */
function recordedIn(stage, p) {
	if (stage === ADMISSION) return {decision: p.admission?.decision || '', next: ''};
	const wayOut = p.toFamilyEducation ? TO_FAMILY : p.leavingReason || ELSEWHERE;
	/** @type {Partial<Record<Api.PupilPlace, string>>} */
	const byPlace = {[MOVED]: p.nextClassName, [LEFT]: wayOut, [WAITING]: p.decided?.nextClass},
		next = byPlace[p.place] || '';
	// If the journal keeps no decisions, nothing is left to record once the pupil has a place.
	return {decision: p.decided?.decision || (next && !keepsDecisions() && stage.propose(p)) || '', next};
}
/** @type {(a: Choice, b: Choice) => boolean} */
const isSame = (a, b) => a.decision === b.decision && a.next === b.next;

/** The file for the import. An empty cell keeps what is recorded. @param {string[][]} rows */
export const tableOf = rows =>
	[['pupil', 'decision', 'nextClass', 'leaving', 'destination'], ...rows]
		.map(row => `${row.map(cell => `"${cell.replaceAll('"', '""')}"`).join(';')}\n`)
		.join('');

/** Reads the chosen year. @param {Stage} stage */
export async function readChoices(stage) {
	const {year, classes} = school,
		href = inYear(year.year, location.hash),
		results = await readResults(year.year),
		coming = results.nextYear ? await readYear(results.nextYear) : null,
		pupils = results.pupils.filter(stage.has),
		key = `council/${year.year}/${stage.key}`;
	// The admission to exams comes before the overall marks, so only the later meetings show which are missing.
	if (stage === GRADUATION || stage === TENTH)
		for (const p of pupils) if (p.missingOverall) Object.assign(p, {lacksOverall: true, missing: p.missingOverall});
	/** @type {{chosen: Record<string, Choice>, typed: Record<string, string>}} */
	const {chosen, typed} = drafts.get(key)?.value || {chosen: {}, typed: {}};
	/** @param {Pupil} p */
	const recorded = p => recordedIn(stage, p);

	/** The names of next year's classes, also before they exist. @param {number} grade @returns {string[]} */
	function classesIn(grade) {
		return [...new Set([...formedIn(grade), ...successors(classes, grade).map(c => c.name)])];
	}
	/** @param {number} grade */
	function formedIn(grade) {
		return (coming?.classes || []).filter(c => c.grade === grade).map(c => c.name);
	}
	/** Where a decision leads, unless the deputy says otherwise. @param {Pupil} p @param {string} decision @returns {Choice} */
	function withNext(p, decision) {
		const was = recorded(p),
			grade = p.grade + +(decision !== KEPT),
			own = grade + letterIn(p.className),
			staysAway = isLeaving(was.next) && !(p.finalGrade && was.decision);
		if (stage === ADMISSION || decision === IN_SEPTEMBER) return {decision, next: decision === was.decision ? was.next : ''};
		if (!decision || (was.next && decision === was.decision) || staysAway || gradeIn(was.next) === grade)
			return {decision, next: was.next};
		if (decision === GRADUATED) return {decision, next: TENTH.has(p) ? '' : FINISHED};
		const names = classesIn(grade);
		return {decision, next: decision !== KEPT || names.includes(own) ? own : names[0] || own};
	}
	/** @param {Pupil} p */
	const proposed = p => withNext(p, stage.propose(p) || '');
	/** @param {Pupil} p */
	const of = p => chosen[p.pupil] || proposed(p);
	/** Whether the journal lacks what the table shows. @param {Pupil} p */
	function isPending(p) {
		const [now, was] = [of(p), recorded(p)];
		if (!now.decision || (stage === TENTH && !now.next)) return false;
		return (
			(!!coming && stage !== ADMISSION && isWaiting(p)) ||
			now.next !== was.next ||
			(keepsDecisions() && now.decision !== was.decision)
		);
	}
	function save() {
		if (Object.keys({...chosen, ...typed}).length)
			drafts.set(key, {value: {chosen, typed}, what: stage.title.toLowerCase(), href, isQuiet: !pupils.some(isPending)});
		else drafts.remove(key);
	}
	/** Takes these pupils out of the draft, and what was typed for them. @param {Pupil[]} done */
	function forget(done) {
		for (const p of done) delete chosen[p.pupil];
		for (const name of Object.keys(typed)) delete typed[name];
		save();
	}

	// An import continues after its window is closed, and a colleague may have decided meanwhile.
	for (const [id, choice] of Object.entries(chosen)) {
		const p = pupils.find(x => x.pupil === id);
		if (!p || isSame(choice, proposed(p)) || (!choice.decision && recorded(p).decision)) delete chosen[id];
	}
	if (pupils.some(isPending)) save();
	else forget([]);

	return {
		stage,
		results,
		coming,
		pupils,
		typed,
		recorded,
		classesIn,
		formedIn,
		withNext,
		of,
		isPending,
		save,
		forget,
		/** @param {Pupil} p @param {Choice} choice */
		set(p, choice) {
			if (isSame(choice, proposed(p))) delete chosen[p.pupil];
			else chosen[p.pupil] = choice;
			save();
		},
		/** @param {Pupil} p */
		row(p) {
			const [{decision, next, destination = ''}, was] = [of(p), recorded(p)],
				to = next === was.next ? '' : next;
			return [
				p.pupil,
				decision === was.decision && keepsDecisions() ? '' : decision,
				...(isLeaving(to) ? ['', to, destination] : [to, '', ''])
			];
		}
	};
}
