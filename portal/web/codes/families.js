// Decides how each slip with a code is delivered: a child takes it home, or it is handed over in person.
import {me, school} from '../lib/me.js';
import {fullName, join} from '../lib/ui.js';

/** @typedef {{person: Api.Person, child?: Api.Person, className?: string}} Recipient without a child, he gets his slip in person */
/** @typedef {{recipients: Recipient[], elsewhere: Recipient[]}} Family elsewhere: parents whose slips go another way */
/** @typedef {{title: string, families: Family[]}} Stack the slips that one person gets to hand out */

export const IN_PERSON = 'Лично в руки';
const FAMILY_ROLES = ['ROLE_PUPIL', 'ROLE_GUARDIAN'];
const OFFICE_ROLES = ['ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_SECRETARY', 'ROLE_TECH'];

/** @param {Api.Person} p */
const rolesOf = p => (p.grants || []).map(grant => grant.role);
/** @param {Api.Person} p */
export const isOfStaff = p => rolesOf(p).some(role => !FAMILY_ROLES.includes(role));
/** @param {Api.Person} p */
export const isOfOffice = p => rolesOf(p).some(role => OFFICE_ROLES.includes(role));
/** @param {Api.Person} p @returns {string | undefined} */
const classIdOf = p => (rolesOf(p).includes('ROLE_PUPIL') ? p.stay?.classId : undefined);
/** A role can be given to a person who has only an id and no name. @param {Api.Person} p */
export const nameOf = p => fullName(p) || `№${p.person}`;
/** @param {Api.Person} p */
export const childName = p => join([p.surname, p.givenName], ' ');

/** The pupils of a class and their parents. @param {Api.Person[]} all @param {string} classId */
export function peopleOfClass(all, classId) {
	const pupils = all.filter(p => classIdOf(p) === classId),
		ids = new Set(pupils.flatMap(p => [p, ...(p.guardians || [])]).map(p => p.person));
	return all.filter(p => ids.has(p.person));
}

/**
 * A child must not carry a code that opens other children's marks, or one that a restricted parent could take from the other.
 * The restriction may be about a child in another class, so this needs the whole school.
 * @param {Api.Person[]} all
 * @returns {Set<string>}
 */
function neverByChild(all) {
	const staff = all.filter(p => isOfStaff(p) || (p.hadPost && !p.dismissal)),
		parents = all.map(p => p.guardians || []).filter(guardians => guardians.some(g => g.restricted));
	return new Set([...staff, ...parents.flat()].map(p => p.person));
}

/**
 * Gives each of the chosen people one place: with one of his children, or in the last stack.
 * @param {Api.Person[]} chosen in the order of their names
 * @param {Api.Person[]} all the whole school, with each pupil's guardians
 * @returns {Stack[]} none is empty
 */
export function arrange(chosen, all) {
	// Users issue no code to themselves: they change their password by entering the old one.
	const people = new Map(chosen.filter(p => p.person !== me.person && !p.nameState).map(p => [p.person, p])),
		inPerson = neverByChild(all),
		classes = school.classes.map(c => ({className: c.name, pupils: [...people.values()].filter(p => classIdOf(p) === c.classId)})),
		membersOf = (/** @type {Api.Person} */ child) => [child, ...(child.guardians || [])].flatMap(p => people.get(p.person) || []),
		/** @type {Map<Api.Person, Recipient>} */
		ways = new Map([...people.values()].map(person => [person, {person}]));
	// The classes go from the youngest, so a parent's slip ends up with the eldest child.
	for (const {className, pupils} of classes)
		for (const child of pupils)
			for (const person of membersOf(child)) if (!inPerson.has(person.person)) ways.set(person, {person, child, className});
	/** @param {Api.Person} child @returns {Family} */
	function familyOf(child) {
		const members = membersOf(child).flatMap(p => ways.get(p) || []);
		return {recipients: members.filter(r => r.child === child), elsewhere: members.filter(r => r.child !== child)};
	}
	const others = [...ways.values()].filter(r => !r.child).map(r => ({recipients: [r], elsewhere: []}));
	return [...classes.map(c => ({title: c.className, families: c.pupils.map(familyOf)})), {title: IN_PERSON, families: others}].filter(
		stack => stack.families.length
	);
}
