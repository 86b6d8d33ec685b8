// «Сотрудники»: pages without a teacher, teachers without pages, and who is dismissed.
import {shortForm} from '../lib/form.js';
import {ROLE, school, shownDay, yearDay} from '../lib/me.js';
import {classesOn, dismissalOf, officeRoles, staff, vacancies, withoutPages, worksOn} from '../lib/staff.js';
import {choice, column, fill, fullName, h, join, small} from '../lib/ui.js';
import {dateText, dismissalText, staffActs} from '../staff/dismissal.js';

/** @typedef {import('../lib/staff.js').Json} Json */

/** @param {string} title @param {unknown[]} rows @param {string} [hint] */
const section = (title, rows, hint) =>
	rows.length > 0 && h('section', h('h2', title, ' ', h('span.dim', rows.length)), hint && h('p.dim', hint), h('ul.talks', rows));

/** @param {Json} p @param {Awaited<ReturnType<typeof classesOn>>} classes */
function workOf(p, classes) {
	const has = (/** @type {Json[]} */ teachers = []) => teachers.some(t => t.person === p.person);
	return join([
		...officeRoles(p).map(role => /** @type {Json} */ (ROLE)[role]),
		...new Set(classes.flatMap(c => c.pages.filter(page => has(page.teachers)).map(page => page.subjectName))),
		...classes.filter(c => has(c.classTeachers)).map(c => `классный руководитель ${c.klass.name}`)
	]);
}

/** @param {Json} p @param {string} work @param {() => unknown} then */
function personRow(p, work, then) {
	const place = h('div.asked'),
		acts = staffActs(p, {then, back: () => fill(place)}).map(([name, make]) =>
			small(name, () => fill(place, make()).querySelector('input, button')?.focus())
		);
	const name = h('a', {href: `#/people/${p.person}`}, fullName(p));
	return h('li', name, h('span', join([work, p.dismissal && dismissalText(p)], '. ')), h('span.do', acts), place);
}

/** @param {import('../lib/staff.js').Vacancy} vacancy @param {Json[]} all @param {() => unknown} then */
function vacancyRow({page, klass, day}, all, then) {
	const name = page ? `${page.className}, ${page.subjectName}` : `${klass?.name}, классный руководитель`,
		who = choice(all.filter(p => worksOn(p, day)).map(p => [p.person, fullName(p)]));
	who.setAttribute('aria-label', `Учитель: ${name}`);
	const build = () => {
		const post = {teacher: who.value, fromDay: day};
		return [name, page ? {teachingAssigned: {...post, page: page.page}} : {classTeacherAssigned: {...post, classId: klass?.classId}}];
	};
	return h('li', h('b', name), h('span.warn', `с ${dateText(day)}`), shortForm('form.do', build, then, who, h('button', 'Назначить')));
}

/** @param {HTMLElement} root */
export default async function staffScreen(root) {
	const {year} = school,
		list = h('div.staff');
	async function draw() {
		// Whoever leaves in June also leaves the pages of the next year.
		const years = school.years.filter(y => y.firstDay >= year.firstDay),
			[all, idle, classes, open] = await Promise.all([
				staff(shownDay()),
				year ? withoutPages(year) : [],
				year ? classesOn(year, yearDay()) : [],
				Promise.all(years.map(vacancies))
			]);
		const rows = (/** @type {Json[]} */ some) => some.map(p => personRow(p, workOf(p, classes), draw)),
			named = all.filter(p => !p.nameState);
		fill(
			list,
			years.map((y, i) => section(`Без учителя в ${y.label}`, open[i].map(v => vacancyRow(v, all, draw)))),
			section(`Без уроков в ${year?.label}`, rows(idle), 'Пока учитель не уволен, ему открыты его прежние страницы.'),
			section('Работают', rows(named.filter(p => !dismissalOf(p) && !idle.some(x => x.person === p.person)))),
			section('Уволены', rows(named.filter(dismissalOf).sort((a, b) => dismissalOf(b)?.lastDay - dismissalOf(a)?.lastDay)))
		);
	}
	await draw();
	column(root, ['Сотрудники', h('span', year?.label)], list);
}
