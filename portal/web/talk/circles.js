// Whom this person can write to: the families of classes and groups, and the teachers of a child.
import {call, persons, whole} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {children} from '../lib/family.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {classOf, gradeOf, grantsOf, holds, isHeadOrDeputy, me, periodAt, school} from '../lib/me.js';
import {byText, fullName, initials, join} from '../lib/ui.js';
import {isFamily, knowsTalks} from './threads.js';

/** @typedef {import('./threads.js').Json} Json */
/**
 * @typedef {object} Circle
 * @property {string} id
 * @property {string} name
 * @property {string} role in which she writes there
 * @property {() => Promise<Json[]>} members its pupils, or the child's teachers: {person, name}, a teacher with {id, ids, label}
 * @property {string[]} [classes] whom an announcement is for. That of a group names its members instead.
 * @property {{pupil: string, name: string}} [child]
 */

/** The present period of a page, as a personal device stores it. @param {Api.PageSummary} about */
export function readPeriod(about) {
	const period = periodAt(gradeOf(about), today());
	return whole('GetPage', {page: about.page, fromDay: period?.firstDay || school.year?.firstDay, toDay: period?.lastDay || 0});
}
export const taughtPages = async () => (grantsOf('ROLE_SUBJECT_TEACHER').length && (await call('ListPages')).pages) || [];

/** @param {{pupils?: Json[]}} answer */
const present = ({pupils = []}) => pupils.filter(p => (p.stays || [p]).some((/** @type {Json} */ stay) => holds(stay)));
// A personal device stores no list of today. Without a network the pupils come from the period that it stores.
/** @param {Api.PageSummary} about */
const ofPage = about =>
	call('GetPage', {page: about.page, fromDay: today(), toDay: today()})
		.catch(() => readPeriod(about))
		.then(present);
/** @param {string} classId */
const ofClass = classId =>
	persons({classId, role: 'ROLE_PUPIL'}).then(
		all => all.map(p => ({person: p.person, name: fullName(p)})),
		() => call('GetClass', {classId, period: periodAt(classOf(classId).grade, today())?.period}).then(present)
	);

/** Two groups may have one name, and a text for one must not go to the other. @param {Api.PageSummary} page @param {Api.PageSummary[]} pages */
function groupName(page, pages) {
	const ownerOf = (/** @type {Api.PageSummary} */ p) => p.classId || p.group || p.pupil,
		owners = [...new Set(pages.filter(p => p.className === page.className).map(ownerOf))];
	return owners.length > 1 ? `${page.className} (№ ${owners.indexOf(ownerOf(page)) + 1}, ${page.grade} класс, ${page.subjectName})` : page.className;
}

/** The user's own class comes first. @returns {Promise<Circle[]>} */
async function families() {
	/** @type {Map<string, Circle>} */
	const all = new Map();
	/** @type {(name: string, role: string, members: Circle['members'], classes?: string[]) => unknown} */
	const add = (name, role, members, classes) => all.has(name) || all.set(name, {id: name, name, role, members, classes}),
		addClass = (classId = '', role = '', members = () => ofClass(classId)) => add(classOf(classId).name, role, members, [classId]);
	if (isHeadOrDeputy(me.role)) {
		const classes = school.classes.map(c => c.classId);
		for (const classId of classes) addClass(classId, me.role);
		if (classes.length) add('Все классы', me.role, async () => [], classes);
		return [...all.values()];
	}
	for (const g of grantsOf('ROLE_CLASS_TEACHER')) if (holds(g)) addClass(g.classId, g.role);
	const pages = (await taughtPages()).sort(byText((/** @type {Api.PageSummary} */ p) => p.className || ''));
	for (const about of pages)
		if (about.classId) addClass(about.classId, 'ROLE_SUBJECT_TEACHER', () => ofPage(about));
		else add(groupName(about, pages), 'ROLE_SUBJECT_TEACHER', () => ofPage(about));
	return [...all.values()];
}

/** Lists each teacher once, with all her assignments' ids. The class teacher is first. @param {Json} child of children() */
async function teachersOf(child) {
	/** @type {Record<string, Json[]>} */
	const {pages = [], classTeachers} = me.level >= LEVEL_OF_PROMISES ? await call('ListPages', {pupil: child.id}).catch(() => ({})) : {},
		// A node of an earlier release does not return the class teacher's name.
		leading = classTeachers || (child.teacher ? [{person: child.teacher}] : []),
		/** @type {{person: string, name?: string, id: string, post: string}[]} */
		posts = [{subject: 'class', subjectName: 'Классный руководитель', teachers: leading}, ...pages].flatMap(p =>
			(p.teachers || []).map((/** @type {Json} */ t) => ({...t, id: `${t.person}/${p.subject}`, post: p.subjectName}))
		);
	return [...new Set(posts.map(t => t.person))].map(person => {
		const own = posts.filter(t => t.person === person),
			name = own.find(t => t.name)?.name || '',
			what = join([...new Set(own.map(t => t.post))]);
		return {person, name: name || what, id: own[0].id, ids: own.map(t => t.id), label: join([what, initials(name)], ': ')};
	});
}

/** @returns {Promise<Circle[]>} */
export async function circles() {
	const ofChildren = (await children())
		.filter(c => c.id !== me.person || knowsTalks())
		.map(c => ({
			id: c.id,
			name: isFamily(me.role) ? c.given : `Мой ребёнок: ${c.given}`,
			role: c.id === me.person ? 'ROLE_PUPIL' : 'ROLE_GUARDIAN',
			members: () => teachersOf(c),
			child: {pupil: c.id, name: c.name}
		}));
	return [...(isFamily(me.role) ? [] : await families()), ...ofChildren];
}
