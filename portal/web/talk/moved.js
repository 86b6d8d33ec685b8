// A pupil who moves to another class is still asked with his former one, and keeps his answer and his place. The author is told.
import {persons} from '../lib/api.js';
import {classOf, yearDay} from '../lib/me.js';

/**
 * @param {import('./questions.js').Question} question
 * @returns {Promise<Map<string, string>>} a note for each pupil who is no longer in the class that was asked
 */
export async function readMoves({pupils}) {
	const ofClasses = pupils.filter(({part}) => classOf(part.classId).name),
		listed = ofClasses.length ? await persons({role: 'ROLE_PUPIL', day: yearDay()}) : [],
		classIds = new Map(listed.map(p => [p.person, p.grants?.find(grant => grant.role === 'ROLE_PUPIL')?.classId])),
		// A teacher is told only of her own pupils. If she has lost the whole class, a missing pupil means nothing.
		known = new Set(classIds.values()),
		/** @type {Map<string, string>} */
		notes = new Map();
	for (const {pupil, part} of ofClasses) {
		const present = classIds.get(pupil);
		if (present && present !== part.classId) notes.set(pupil, `теперь в ${classOf(present).name}`);
		else if (!present && known.has(part.classId)) notes.set(pupil, `теперь не в ${classOf(part.classId).name}`);
	}
	return notes;
}
