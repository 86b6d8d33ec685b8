// «Итоги года»: each pupil's debts, the decision of the teachers' council, and the next class.
import {classOf, school} from '../lib/me.js';
import {empty, go, redirect} from '../lib/ui.js';
import {ADMISSION, GRADUATION, PROMOTION, tableOf, TENTH} from '../year/choices.js';
import {openMeeting} from '../year/meeting.js';
import {isWaiting, readResults, turnsToEndingYear} from '../year/results.js';
import decisionTable from '../year/table.js';
import tenthTable from '../year/tenth.js';
import {loadTable} from '../import/list.js';

const FINAL_GRADES = [9, 11];

/** Moves the pupils whose class was chosen before it existed. @param {HTMLElement} root */
async function moveWaiting(root) {
	const {year} = school.year,
		{pupils, nextYear} = await readResults(year),
		rows = pupils.filter(isWaiting).map(p => [p.pupil, '', '', '', '']);
	if (nextYear && rows.length)
		loadTable(root, {title: 'Перевод в новые классы', text: tableOf(rows), answers: {year}, back: async () => go('council')});
	else if (root.isConnected) await redirect('#/year');
}

/**
 * @param {HTMLElement} root
 * @param {string[]} parts A class, the key of a stage, or both; or "moves".
 */
export default async function council(root, ...parts) {
	const classId = +parts[0] ? parts[0] : '';
	if (!school.year) return root.append(empty('Итогов ещё нет', 'Сначала откройте учебный год в разделе «Школа».'));
	if (!classId && await turnsToEndingYear()) return undefined;
	if (parts[0] === 'moves') return moveWaiting(root);
	const usual = FINAL_GRADES.includes(classOf(classId).grade) ? GRADUATION : PROMOTION,
		stage = [ADMISSION, GRADUATION, TENTH].find(({key}) => parts.includes(key)) || usual;
	return openMeeting(root, stage, m => (stage === TENTH ? tenthTable(m) : decisionTable(m, classId)));
}
