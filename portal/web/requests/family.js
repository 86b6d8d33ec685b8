// The guardians of a pupil, from the facts of GetPerson.
import {call} from '../lib/api.js';
import {fullName} from '../lib/ui.js';

/**
 * @typedef {Api.GuardianLinked} Link
 * @typedef {Api.GetPersonResponse} Known
 */

/** @param {string} person @returns {Promise<Known>} */
const read = person => call('GetPerson', {person});

/** The links in force. For each pair of people, the newest event counts. @param {Known} known @returns {Link[]} */
function linksOf({facts = []}) {
	const links = new Map();
	for (const {guardianLinked, guardianUnlinked} of facts.map(fact => fact.event)) {
		const link = guardianLinked || guardianUnlinked;
		if (link) links.set(`${link.guardian}/${link.pupil}`, guardianLinked);
	}
	return [...links.values()].filter(Boolean);
}

/** @param {Known} child */
const linksToGuardians = child => linksOf(child).filter(link => link.pupil === child.person.person);

/** The guardians who may ask about this person, as options. @param {Known} child */
export const askersOf = child =>
	Promise.all(
		linksToGuardians(child)
			.filter(link => !link.restricted)
			.map(async ({guardian}) => [guardian, fullName((await read(guardian)).person)])
	);

/** The guardians, also restricted ones, who have no other child in a class. @param {string} pupil */
export async function guardiansOfOnly(pupil) {
	const child = await read(pupil),
		found = [];
	for (const link of linksToGuardians(child)) {
		const guardian = await read(link.guardian),
			others = linksOf(guardian).filter(x => x.guardian === link.guardian && x.pupil !== link.pupil),
			siblings = await Promise.all(others.map(x => read(x.pupil)));
		if (!siblings.some(({person}) => person.grants?.some(grant => grant.role === 'ROLE_PUPIL')))
			found.push({person: link.guardian, name: fullName(guardian.person)});
	}
	return found;
}
