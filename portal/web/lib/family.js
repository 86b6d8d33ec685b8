// Whose diaries this person may read, and what is new in them since the last visit.
import {dialog, fullName, h} from './ui.js';
import {now} from './dates.js';
import {call} from './api.js';
import {classOf, grantsOf, me, school} from './me.js';
import {storeName} from './place.js';

let list = [],
	whose = '',
	chosen = '';
export const childIds = () => [...new Set(grantsOf('ROLE_GUARDIAN', 'ROLE_PUPIL').map(g => g.pupil))];
export const isParentOf = pupil => grantsOf('ROLE_GUARDIAN').some(grant => grant.pupil === pupil);
// Of the chosen year, for a pupil who is in none of its classes today.
const lastClass = stays => stays.map(s => !(s.toDay < s.fromDay) && classOf(s.classId).name).findLast(Boolean) || '';
// [{id, name, given, className, teacher, brought}]: the children of a guardian, or the pupil; the class teacher;
// marks of another school.
export async function children(read = call) {
	const wanted = [me.person, school.year?.year, ...childIds()].join();
	if (whose !== wanted) {
		const persons = await Promise.all(childIds().map(person => read('GetPerson', {person})));
		list = persons.map(({person, facts = [], stays = []}) => ({
			id: person.person,
			name: fullName(person),
			given: person.givenName || person.surname,
			className: classOf(person.grants?.find(g => g.role === 'ROLE_PUPIL')?.classId).name || lastClass(stays),
			teacher: facts.map(f => f.event.classTeacherAssigned?.teacher).find(Boolean),
			brought: facts.map(f => f.event.marksBrought).filter(Boolean)
		}));
		// Copies serve only until the school answers.
		whose = persons.some(answer => answer.storedAtMs) ? '' : wanted;
	}
	return list;
}
// As children() has last read it.
export const isClassTeacherOf = (pupil, person) => list.some(c => c.id === pupil && c.teacher && c.teacher === person);
// The one that an address names, else the one of the last time.
export const choose = id => (chosen = [id, chosen].find(x => childIds().includes(x)) || childIds()[0]);
export const dot = text => h('i.dot', h('span.sr', text));

// A visit lasts as long as the window, or until the first screen was not opened for so long.
const VISIT_MS = 3 * 3600000;
const visitKey = (...ids) => storeName(['visit', me.person, ...ids].join('/'));
// When this child's first screen was opened last in this browser. For a child that was never opened: the first sign-in.
export const lastSeen = pupil => +(localStorage[visitKey(pupil)] || (localStorage[visitKey()] ||= now()));
// {since, isFirst}: what was recorded after `since` is new during this visit. isFirst: there was no visit before.
export function visitOf(pupil) {
	const key = visitKey(pupil),
		kept = JSON.parse(sessionStorage[key] || 'null');
	if (kept && now() - Math.max(kept.began, lastSeen(pupil)) < VISIT_MS) return kept;
	const visit = {since: lastSeen(pupil), isFirst: !localStorage[key], began: now()};
	sessionStorage[key] = JSON.stringify(visit);
	return visit;
}
// ms: all that was recorded until then has been shown.
export function noteVisit(pupil, ms) {
	localStorage[visitKey(pupil)] = ms;
}

// A window over the page. Back closes it, and leaves the page where it is.
export function peek(title, kids) {
	const el = dialog(title, kids);
	history.pushState('window', '');
	addEventListener('popstate', () => el.close(), {once: true});
	el.addEventListener('close', () => history.state === 'window' && history.back());
}
