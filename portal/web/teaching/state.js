// What the teaching load, the groups and the plans of topics of a year still lack.
import {join, many} from '../lib/ui.js';
import {lackOf} from '../lib/lack.js';
import {distinct, readTeaching} from './facts.js';
import {classesAmong, partsOf, subjectsOf} from './divisions.js';
import {isVacant, LEADER, recordedLines} from './lines.js';
import {missingIn} from './members.js';

/** @typedef {{isDone: boolean, text: string, lack: string}} State */

/**
 * @param {import('../lib/me.js').School} of `school`, or what readYear() gives
 * @returns {Promise<{load: State, groups: State, plans: State, taught: import('./lines.js').Line[]}>} taught: a line for each page
 */
export async function teachingState(of) {
	const nothing = {isDone: false, text: '', lack: ''};
	if (!of?.year || !of.classes.length) return {load: nothing, groups: nothing, plans: nothing, taught: []};
	const year = await readTeaching(of),
		lines = recordedLines(year),
		taught = lines.filter(l => l.page),
		teachers = distinct(taught.flatMap(l => l.teachers));
	/** @param {string} what @param {string[]} classIds */
	const lackIn = (what, classIds) => lackOf(what, classesAmong(year, classIds));
	/** @param {string} text @param {(string | false)[]} lacks @returns {State} */
	const state = (text, ...lacks) => (taught.length ? {isDone: !join(lacks), text, lack: join(lacks, '. ')} : nothing);
	const bare = year.classes.map(c => c.classId).filter(id => !taught.some(l => l.classIds.includes(id))),
		unled = lines.filter(l => l.subject === LEADER && isVacant(l)).flatMap(l => l.classIds),
		groups = year.groups.filter(g => subjectsOf(year, g).length),
		empty = groups.filter(g => !g.isOptional && !year.spans(g.group).length),
		missing = partsOf(year).flatMap(part => missingIn(year, part).map(m => m.classId)),
		planned = year.pages.filter(p => p.hasPlan).length;
	return {
		taught,
		load: state(
			`${many(teachers.length, 'учитель', 'учителя', 'учителей')}, ${many(taught.length, 'страница', 'страницы', 'страниц')}`,
			lackIn('Не у всех предметов есть учитель', [...bare, ...taught.filter(isVacant).flatMap(l => l.classIds)]),
			lackIn('Нет классного руководителя', unled)
		),
		groups: state(
			groups.length ? many(groups.length, 'группа', 'группы', 'групп') : 'классы не делятся',
			empty.length > 0 && `Пустых групп: ${empty.length}`,
			lackIn('Есть ученики без группы', missing)
		),
		plans: state(
			`есть у ${planned} из ${taught.length}`,
			planned < taught.length && 'Учителя берут прошлогодний план или загружают новый'
		)
	};
}
