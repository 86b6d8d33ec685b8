// Who is signed in, and what the school knows that every screen needs: roles, years, periods, classes, subjects.
import * as api from './api.js';
import * as device from './device.js';
import * as store from './store.js';
import * as vault from './vault.js';
import {addDays, setZones, today} from './dates.js';
import {noteSchool, storeName} from './place.js';
import {byText, fullName, h, initials} from './ui.js';
import {PERIOD_KIND, PERIOD_NUMBER} from './words.js';

const NOBODY = {person: '', session: '', name: '', short: '', level: 0, grants: [], roles: [], lacksRoles: false, mayShowCopies: false, notes: undefined};
// role: the one that the present screen acts in. mayShowCopies: the first screen need not wait for its answers.
export const me = {...NOBODY, role: ''};
/**
 * The school in one year. years: all, the oldest first. of(kind): its events of a kind, each with its day and ref.
 * @typedef {{name: string, year: any, years: any[], periods: any[], classes: any[], subjects: any[], policies: any[],
 *   keptFrom: number, protection: any, isDepartment: boolean, of: (kind: string) => any[]}} School
 */
/** @type {School} In the year of the open screen. */
export const school = {name: '', year: null, years: [], periods: [], classes: [], subjects: [], policies: [], keptFrom: 0, protection: {}, isDepartment: false, of: () => []};

export const ROLE = {
	ROLE_HEAD: 'директор',
	ROLE_DEPUTY: 'завуч',
	ROLE_SECRETARY: 'секретарь',
	ROLE_TECH: 'техник',
	ROLE_SUBJECT_TEACHER: 'учитель',
	ROLE_CLASS_TEACHER: 'классный руководитель',
	ROLE_SUBSTITUTE: 'замена',
	ROLE_PUPIL: 'ученик',
	ROLE_GUARDIAN: 'родитель'
};
// Whether a grant, or a place in a class, holds on a day.
export const holds = (g, day = today()) => (!g.fromDay || g.fromDay <= day) && (!g.toDay || day <= g.toDay);
export const grantsOf = (...roles) => me.grants.filter(g => roles.includes(g.role));
/** @param {string} role */
export const isHeadOrDeputy = role => role === 'ROLE_HEAD' || role === 'ROLE_DEPUTY';

// A long session has only the roles of a family, and so has one without a code from the card. me.lacksRoles: the person has come to work in the school since.
let isFamilyOnly = false,
	isLong = false;
export const isStaying = () => isLong;
const isGiven = g => !isFamilyOnly || ['ROLE_GUARDIAN', 'ROLE_PUPIL'].includes(g.role);
// The answers that have come with a session. GetAccess is stored first, because it may make an own device delete its copies.
async function takeStart({person, start = {}}) {
	const taken = {};
	for (const [method, request] of Object.entries({GetAccess: {}, GetSchool: {}, GetPerson: {person}})) {
		if (!start[method] || !api.showsNewest(start[method])) continue;
		taken[method] = start[method];
		if (device.stores(method)) await device.keepAnswer(method, request, start[method]);
	}
	return taken;
}
// Who is signed in in this browser. All its tabs have one session.
const SIGNED_IN = storeName('signed-in');
// Whether another tab has signed this person out, or somebody else in.
export const hasLeft = () => me.person !== '' && me.person !== localStorage[SIGNED_IN];
export async function begin(session) {
	const {person, key, stays, isResumed} = session;
	isLong = stays;
	isFamilyOnly = stays || session.lacksCode;
	if (person !== me.person) wanted = undefined;
	store.setAside();
	me.session = isResumed ? session.sessionId : session.id;
	await vault.unlock(person, key);
	if (isResumed) device.resume(session);
	else await device.begin(session);
	// With other rights than before, a copy may show what the school would now refuse.
	const before = !isResumed && (await device.findAnswer('GetAccess', {}));
	me.mayShowCopies = !!before && JSON.stringify(before.grants) === JSON.stringify(session.start?.GetAccess?.grants);
	await Promise.all([takeStart(session).then(known => refresh(person, known)), store.signedIn(person), !isResumed && api.session.last(session.id, device.isOwn() || device.waitsForStore())]);
	me.person = localStorage[SIGNED_IN] = person;
	noteSchool(school.name);
}
// Another tab may have signed out while the store was silent, so the school is asked first.
function takeUpStore() {
	if (device.waitsForStore() && !vault.isSilent() && !api.link.state) api.session.confirm().then(device.begin).catch(() => {});
}
vault.watch(takeUpStore);
api.onLink(takeUpStore);
// Whoever has no role yet may read neither the school nor a person.
const mayRead = (method, request, more) =>
	api.call(method, request, undefined, more).catch(error => {
		if (error.code === 5 || error.code === 7) return {};
		throw error;
	});
// Today's year lasts until the next one begins.
export const presentYear = (years = school.years) => years.findLast(y => y.firstDay <= today()) || years[0] || null;
export const isOtherYear = () => school.year !== presentYear();
// Today, held between the first and the last day of the year.
export const yearDay = (year = school.year) => (year ? Math.min(Math.max(year.firstDay, today()), year.lastDay) : today());
// Today in today's year, with its summer. In another year it is that year's nearest day.
export const shownDay = () => (isOtherYear() ? yearDay() : today());
// For requests. Those about today's year name nothing, so their stored copies serve on later days too.
export const ofYear = () => (isOtherYear() ? {year: school.year.year} : {});
export const ofDay = () => (isOtherYear() ? {day: yearDay()} : {});
export const inYear = (year, address) => `${address.split('?')[0]}?year=${year}`;
/** @returns {Promise<School>} */
export const readYear = async year => schoolIn(year, await api.call('GetSchool', {year}));
let wanted;
// Makes `school` that of a year; without one, of today's.
export async function chooseYear(year) {
	wanted = year === presentYear()?.year ? undefined : year;
	if (school.year?.year !== (wanted || presentYear()?.year)) await refresh();
}
// Reads anew what has changed: roles, and the school. known: answers that are here already, by their methods.
export async function refresh(person = me.person, known = {}) {
	const year = wanted,
		[access, answer, self] = await Promise.all([
			known.GetAccess || api.call('GetAccess'),
			(!year && known.GetSchool) || mayRead('GetSchool', {year}),
			known.GetPerson || mayRead('GetPerson', {person})
		]),
		name = self.person ? fullName(self.person) : '';
	// Meanwhile somebody may have gone to a screen of another year.
	if (year !== wanted) return;
	Object.assign(school, schoolIn(year, answer));
	// Nobody ends the post of a class teacher with the school year.
	const grants = (access.grants || []).filter(g => isGiven(g) && (g.role !== 'ROLE_CLASS_TEACHER' || classOf(g.classId).grade));
	// A new teacher prepares her pages before the year begins.
	const days = [today(), school.years.find(y => y.firstDay > today())?.firstDay],
		roles = [...new Set(grants.filter(g => days.some(day => holds(g, day))).map(g => g.role))];
	Object.assign(me, {level: access.level, name, short: initials(name), grants, roles, lacksRoles: !(access.grants || []).every(isGiven), notes: self.accessNotes});
}
export function endInThisWindow() {
	Object.assign(me, NOBODY);
	device.letGo();
	return store.signedOut();
}
export function end() {
	localStorage.removeItem(SIGNED_IN);
	noteSchool('');
	device.unmark();
	return Promise.all([device.forget(), endInThisWindow()]);
}

// The place on a first screen for what others have done in this person's name. Its module is no part of a first page.
export function sessionNotice(load) {
	const box = h('div.traces');
	if (me.level >= 11) load().then(notice => notice.default(box)).catch(() => {});
	return box;
}

// Reads and draws a first screen. Only a device that may show its copies before loads the code for that.
export async function copyFirst(root, read, draw) {
	const own = me.mayShowCopies && (await import('./copy_first.js').catch(() => {}));
	return own ? own.default(root, read, draw) : draw(await read());
}

// A paper of this person's role, in a window of its own. when: a period, or a day of the week.
export const paper = (kind, id, when, text = 'Печать', role = me.role) =>
	h('a.quiet', {href: `paper/${kind}/${id}/${when}/${role}`, target: '_blank'}, text);

export const schoolDays = monday => Array.from({length: school.year?.weekDays || 6}, (x, i) => addDays(monday, i));

export const teachers = async () => (await api.persons({role: 'ROLE_SUBJECT_TEACHER', ...ofDay()})).map(p => [p.person, fullName(p)]);
// Those that this person teaches. Of another year: those that she may read today, also if she has one only for a retake.
export async function ownPages(more) {
	if (!isOtherYear()) return (await api.call('ListPages', {}, undefined, more)).pages || [];
	const {pages = []} = await mayRead('GetControl', {...ofYear(), actor: {role: 'ROLE_SUBJECT_TEACHER'}}, more);
	return pages.map(p => p.page).sort(byText(p => `${p.className} ${p.subjectName}`));
}
export const subjectOf = id => school.subjects.find(s => s.subject === id) || {};
/** An absence from a club or ГПД is no missed lesson. A diary's line has only the name. @param {{subject?: string, subjectName?: string}} of */
export const countsAbsences = of => !school.subjects.some(s => s.subjectKind && (of.subject ? s.subject === of.subject : s.name === of.subjectName));
export const classOf = id => school.classes.find(c => c.classId === id) || {name: '', grade: 0};
export const classes = (list = school.classes) => list.map(c => [c.classId, c.name]);

// A locale takes a while to load.
const byName = (a, b) => (a.name < b.name ? -1 : 1);
export const classList = formed =>
	formed.map(c => ({...c, name: `${c.grade}${c.letter || ''}`})).sort((a, b) => a.grade - b.grade || byName(a, b));
// As proto/words/school_history.h: the name on a day, and that of a document which ends with a day.
export const nameOn = (day, of = school.of) => (of('schoolRenamed').findLast(r => r.day <= day) || of('schoolRegistered')[0])?.name || '';
export const nameUntil = lastDay => nameOn(lastDay && lastDay < today() ? lastDay : today());
function schoolIn(id, {facts = [], policies = [], keptFromDay = 0, protection = {}, department = false}) {
	const of = kind => facts.filter(f => f.event[kind]).map(f => ({...f.event[kind], day: f.event.day, ref: f.ref}));
	const [registered = {utcOffsetMinutes: 180}] = of('schoolRegistered');
	setZones(registered.utcOffsetMinutes || 0, of('utcOffsetSet'));
	const years = of('schoolYearOpened').sort((a, b) => a.firstDay - b.firstDay),
		year = years.find(y => y.year === id) || presentYear(years);
	return {
		year,
		years,
		keptFrom: keptFromDay,
		protection,
		isDepartment: department,
		name: nameOn(today(), of),
		of,
		position: ({ref}) => facts.findIndex(f => f.ref === ref),
		policies,
		classes: classList(of('classFormed').filter(c => !year || c.year === year.year)),
		subjects: of('subjectDefined').sort(byName),
		periods: of('periodDefined')
			.filter(p => !year || p.year === year.year)
			.sort((a, b) => a.firstDay - b.firstDay || b.lastDay - a.lastDay)
			.map(p => {
				const number = /QUARTER|TRIMESTER|HALF/.test(p.periodKind) ? `${PERIOD_NUMBER[p.number]?.name || p.number} ` : '',
					kind = PERIOD_KIND[p.periodKind]?.name;
				return {...p, short: number.trim() || kind, name: number + kind};
			})
	};
}
const gradesText = p => (p.firstGrade === p.lastGrade ? `${p.firstGrade} класс` : `${p.firstGrade}–${p.lastGrade} классы`);
export const periodText = p => (p.firstGrade ? `${p.name}, ${gradesText(p)}` : p.name);
export const isFor = ({firstGrade = 0, lastGrade = 12}, grade) => firstGrade <= grade && grade <= lastGrade;
export const isEnd = p => /D_YEAR|EXAM|OVERALL/.test(p.periodKind);
export const periodsOf = grade => school.periods.filter(p => !isEnd(p) && isFor(p, grade));
// The year itself, then its exams and the overall mark.
export const endsOf = grade =>
	Object.keys(PERIOD_KIND).flatMap(kind => school.periods.filter(p => p.periodKind === kind && isEnd(p) && isFor(p, grade)));
export const isOverall = p => p?.periodKind === 'PERIOD_KIND_OVERALL';
export const overallOf = grade => endsOf(grade).find(isOverall);
export const wholeYearOf = grade => endsOf(grade).find(p => p.periodKind === 'PERIOD_KIND_YEAR');
export const gradeOf = page => page.grade || parseInt(page.className, 10) || 0;
// In the holidays it is the one before.
export const periodAt = (grade, day) => periodsOf(grade).findLast(p => p.firstDay <= day);
// An address has a day of the period, or this word for the year.
export const WHOLE = 'year';
export const periodFor = (grade, day) => (day === WHOLE && endsOf(grade)[0]) || periodAt(grade, +day || yearDay()) || null;
