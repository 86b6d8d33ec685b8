// Whose diaries this person may read, and what is new in them since the last visit.
import {dialog, fullName, h} from './ui.js';
import {now} from './dates.js';
import {call} from './api.js';
import {grantsOf, me} from './me.js';

let list = [],
	whose = '',
	chosen = '';
const ids = () => [...new Set(grantsOf('ROLE_GUARDIAN', 'ROLE_PUPIL').map(g => g.pupil))];
// [{id, name, given, teacher, excused, brought}]: the children of a guardian, or the pupil; the class teacher;
// days with a reason; marks of another school.
export async function children() {
	if (whose !== me.person) {
		const persons = await Promise.all(ids().map(person => call('GetPerson', {person})));
		list = persons.map(({person, facts = []}) => ({
			id: person.person,
			name: fullName(person),
			given: person.givenName || person.surname,
			teacher: facts.map(f => f.event.classTeacherAssigned?.teacher).find(Boolean),
			excused: facts.map(f => f.event.absenceExcused).filter(Boolean),
			brought: facts.map(f => f.event.marksBrought).filter(Boolean)
		}));
		whose = me.person;
	}
	return list;
}
// The one that an address names, else the one of the last time.
export const choose = id => (chosen = [id, chosen].find(x => ids().includes(x)) || ids()[0]);
export const dot = text => h('i.dot', h('span.sr', text));
export const others = (all, one, place) =>
	all.filter(c => c !== one).map(c => h('a.other', {href: `#/${place}/${c.id}`}, c.given));

// The moment of the visit before this one. A visit lasts as long as the window.
export function lastVisit() {
	const key = `visit/${me.person}`;
	if (!sessionStorage[key]) {
		sessionStorage[key] = localStorage[key] || now();
		localStorage[key] = now();
	}
	return +sessionStorage[key];
}

// A window over the page. Back closes it, and leaves the page where it is.
export function peek(title, kids) {
	const el = dialog(title, kids);
	history.pushState('window', '');
	addEventListener('popstate', () => el.close(), {once: true});
	el.addEventListener('close', () => history.state === 'window' && history.back());
}
