// Reads the staff of the school and their absences. Only the office may read them.
import {call, persons} from './api.js';
import {addDays} from './dates.js';
import {school, yearDay} from './me.js';
import {fullName} from './ui.js';

/** @typedef {import('./me.js').Recorded<'staffAway'>} Absence */

// In an absence of at least this many days a substitute will probably give final marks, so she needs the pages themselves.
export const LONG_DAYS = 14;
// A leave to care for a child touches up to four school years.
const YEARS_OF_LEAVE = 4;

/** Reads all who have or had an assignment, and new persons. @param {number} [day] of their roles */
export const staff = day => persons({staff: true, day});
/** The person's dismissal, unless she was hired again. @param {Api.Person} p */
export const dismissalOf = p => (p.dismissal?.event.staffDismissed?.backDay ? undefined : p.dismissal?.event.staffDismissed);
/** @param {Api.Person} p @param {number} day */
export function worksOn(p, day) {
	const {lastDay = Infinity, backDay = Infinity} = p.dismissal?.event.staffDismissed || {};
	return !p.nameState && (day <= lastDay || backDay <= day);
}
/** @param {Api.Person} p @returns {string[]} */
export const officeRoles = p =>
	(p.grants || []).map(g => g.role).filter((/** @type {string} */ r) => /HEAD|DEPUTY|SECRETARY|_TECH$/.test(r));
/** Returns the staff who can be given lessons on a day. @param {number} day @returns {Promise<[id: string, name: string][]>} */
export const employed = async day => (await staff()).filter(p => worksOn(p, day)).map(p => [p.person, fullName(p)]);
/** @param {string} teacher @param {number} day */
export const pagesOf = async (teacher, day) => (await call('ListPages', {teacher, day})).pages || [];

/** @param {{fromDay: number, toDay: number}} absence */
export const isLongAbsence = ({fromDay, toDay}) => toDay >= addDays(fromDay, LONG_DAYS);
/** @param {Absence[]} away @param {string} person @param {number} day */
export const absenceOn = (away, person, day) => away.find(a => a.person === person && a.fromDay <= day && day <= a.toDay);
/** @param {Api.Fact[]} facts each StaffAway @returns {Absence[]} */
export const absencesOf = facts =>
	facts.map(({ref, event}) => /** @type {Absence} */ ({...event.staffAway, day: event.day, ref})).sort((a, b) => a.fromDay - b.fromDay);
/** Reads the absences that have not ended before the day, for all who have a page on it. @param {number} day @returns {Promise<Absence[]>} */
async function absencesFrom(day) {
	const {absences = []} = await call('GetTimetable', {away: true, fromDay: day, toDay: day});
	return absencesOf(absences);
}
/** Reads all absences, including those of teachers who have had no page since an earlier year. */
export async function allAbsences() {
	const all = await Promise.all(school.years.slice(-YEARS_OF_LEAVE).map(year => absencesFrom(yearDay(year))));
	return [...new Map(all.flat().map(a => [`${a.person} ${a.fromDay} ${a.toDay}`, a])).values()];
}
