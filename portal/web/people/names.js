// How screens say who somebody is, and how they name the classes of other years.
import {call} from '../lib/api.js';
import {dayText, today} from '../lib/dates.js';
import {classList, classOf as schoolClass, readYear, ROLE, school, shownDay} from '../lib/me.js';
import {fill, fullName, h, join} from '../lib/ui.js';

/** @typedef {Api.Fact & Api.Event} Fact with the fields of its event beside its own */

export const ENROLLED = 'В журналах класса это видно сразу. В учебные группы записывает завуч.';

/** The classes of the next year. @type {(Api.ClassFormed & {name: string, firstDay: number})[]} */
let ahead = [];
/** The names of the classes of other years, as far as a screen has needed them. @type {Map<string | undefined, string>} */
const ofOtherYears = new Map();

/** An opened year accepts pupils before it begins. */
export async function readClassesAhead() {
	const year = school.years.find(y => y.firstDay > today()),
		{facts = []} = year ? await call('GetSchool', {year: year.year}) : {},
		classes = classList(facts.flatMap(f => f.event.classFormed || []));
	ahead = year ? classes.map(c => ({...c, name: `${c.name}, ${year.label}`, firstDay: year.firstDay})) : [];
}
/** Reads these classes, so that className() can name them. @param {(string | undefined)[]} ids */
export async function readClasses(ids) {
	for (const {year, label} of [...school.years].reverse())
		if (ids.some(id => id && !schoolClass(id).name && !ofOtherYears.has(id)))
			for (const c of (await readYear(year)).classes) ofOtherYears.set(c.classId, `${c.name}, ${label}`);
}
/** @param {string | undefined} id */
const aheadOf = id => ahead.find(c => c.classId === id);
/** @param {string | undefined} id @returns {string} */
export const className = id => schoolClass(id).name || aheadOf(id)?.name || ofOtherYears.get(id) || 'класс другого года';
/** The classes that accept pupils. A year that is over accepts nobody. */
export const takePupils = () => [
	...(ahead.length && school.year.lastDay < today() ? [] : school.classes.filter(c => !aheadOf(c.classId))),
	...ahead
];

/**
 * Choosing a class of the next year implies that year's first day.
 * @param {HTMLSelectElement} classField
 * @param {{day: number, set: (day: number) => void}} from
 */
export function followClass(classField, from, first = from.day) {
	let was = first;
	const follow = () => {
		const day = aheadOf(classField.value)?.firstDay || first;
		if (day !== was) from.set((was = day));
	};
	classField.addEventListener('change', follow);
	follow();
}

/** @param {{grants?: Api.Grant[]}} p @returns {string} */
export const classOf = p => p.grants?.find(g => g.role === 'ROLE_PUPIL')?.classId || '';
/** @param {Api.Person} p */
export function what(p) {
	const roles = (p.grants || []).map(g => ROLE[g.role]);
	return classOf(p) ? `ученик, ${className(classOf(p))}` : join([...new Set(roles)]) || 'без роли';
}
/** @param {{birthDate?: string}} p */
export const birthText = p => (p.birthDate || '').split('-').reverse().join('.');
/** Two people may have the same name. Their children then tell them apart. @param {Api.Person} p */
export async function told(p) {
	const grants = (p.grants || []).filter(g => +g.pupil),
		children = await Promise.all(grants.map(g => call('GetPerson', {person: g.pupil})));
	return `${fullName(p)} (${children.map(k => `${fullName(k.person)}, ${className(classOf(k.person))}`).join('; ') || what(p)})`;
}
/** @param {Api.Person} p as ListPersons gives him with his family */
export const comesLater = p => p.stay?.fromDay > shownDay();
/** The class of a pupil who is in none today: «9А, по 16 октября». @param {Api.Person} p */
export const stayText = p =>
	`${className(p.stay.classId)}, ${comesLater(p) ? `с ${dayText(p.stay.fromDay)}` : `по ${dayText(p.stay.toDay)}`}`;
/** @param {string} person @param {unknown} text */
export const personLink = (person, text) => h('a', {href: `#/person/${person}`}, text);

/** @type {unknown} */
let note = '';
/** Leaves a note about an entry, for the next screen of people to show. @param {unknown} text */
export function leaveNote(text) {
	note = text;
}
export function takeNote() {
	const el = fill(h('p.entry-note', {role: 'status'}), note);
	note = '';
	return el;
}
