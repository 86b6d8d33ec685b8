// Who works in the school, who has no lessons, and which pages have no teacher. Only the office may read it.
import {call, persons} from './api.js';
import {addDays} from './dates.js';
import {readYear, yearDay} from './me.js';
import {fullName} from './ui.js';

/** @typedef {Record<string, any>} Json */
/** @typedef {{year: string, firstDay: number, lastDay: number}} Year */
/** A page without a teacher, or a class without a class teacher, from a day on. @typedef {{page?: Json, klass?: Json, day: number}} Vacancy */

/** All who have or had a post, and new persons. @param {number} [day] of their roles @returns {Promise<Json[]>} */
export const staff = day => persons({staff: true, day});
/** The person's dismissal, unless she was hired again. @param {Json} p @returns {Json | undefined} */
export const dismissalOf = p => (p.dismissal?.event.staffDismissed.backDay ? undefined : p.dismissal?.event.staffDismissed);
/** @param {Json} p @param {number} day */
export function worksOn(p, day) {
	const {lastDay = Infinity, backDay = Infinity} = p.dismissal?.event.staffDismissed || {};
	return !p.nameState && (day <= lastDay || backDay <= day);
}
/** @param {Json} p @returns {string[]} */
export const officeRoles = p =>
	(p.grants || []).map((/** @type {Json} */ g) => g.role).filter((/** @type {string} */ r) => /HEAD|DEPUTY|SECRETARY|_TECH$/.test(r));
/** Who can be given lessons on a day. @param {number} day @returns {Promise<[id: string, name: string][]>} */
export const employed = async day => (await staff()).filter(p => worksOn(p, day)).map(p => [p.person, fullName(p)]);
/** @param {string} teacher @param {number} day @returns {Promise<Json[]>} */
export const pagesOf = async (teacher, day) => (await call('ListPages', {teacher, day})).pages || [];

/** @param {Year} year @param {number} day @returns {Promise<{klass: Json, pages: Json[], classTeachers: Json[]}[]>} */
export async function classesOn(year, day) {
	const {classes, of} = await readYear(year.year),
		open = classes.filter(c => !of('classClosed').some(closed => closed.classId === c.classId && closed.day < day));
	return Promise.all(
		open.map(async klass => ({klass, pages: [], classTeachers: [], ...(await call('ListPages', {classId: klass.classId, day}))}))
	);
}

/** Teachers who are not dismissed, and have neither a page nor a class in the year. @param {Year} year */
export async function withoutPages(year) {
	const day = yearDay(year),
		[all, classes] = await Promise.all([staff(day), classesOn(year, day)]),
		busy = new Set(classes.flatMap(c => [...c.classTeachers, ...c.pages.flatMap(p => p.teachers || [])]).map(t => t.person)),
		others = all.filter(p => p.hadPost && !p.nameState && !dismissalOf(p) && !officeRoles(p).length && !busy.has(p.person));
	// A group without pupils belongs to no class yet, and some subjects begin in the second half of the year.
	const pages = await Promise.all(others.map(p => Promise.all([day, year.lastDay].map(d => pagesOf(p.person, d)))));
	return others.filter((p, i) => !pages[i].flat().length);
}

/** Also what a dismissal will leave later in the year. @param {Year} year @returns {Promise<Vacancy[]>} */
export async function vacancies(year) {
	const first = yearDay(year),
		later = (await staff()).flatMap(p => (p.dismissal ? addDays(p.dismissal.event.staffDismissed.lastDay, 1) : [])),
		found = new Map();
	for (const day of new Set([first, ...later.filter(d => first < d && d <= year.lastDay).sort()]))
		for (const {klass, pages, classTeachers} of await classesOn(year, day)) {
			if (!classTeachers.length && !found.has(`class ${klass.classId}`)) found.set(`class ${klass.classId}`, {klass, day});
			for (const page of pages) if (!page.teachers?.length && !found.has(page.page)) found.set(page.page, {page, day});
		}
	return [...found.values()];
}
