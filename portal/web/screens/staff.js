// «Сотрудники»: pages without a teacher, stand-ins who are needed no more, teachers without pages, and who is dismissed.
import {today} from '../lib/dates.js';
import {ROLE, school, shownDay} from '../lib/me.js';
import {allAbsences, dismissalOf, isLongAbsence, officeRoles, staff} from '../lib/staff.js';
import {button, column, fill, fullName, h, join} from '../lib/ui.js';
import {daysText, dismissalText, staffActs} from '../staff/dismissal.js';
import {holdsOn, readPosts, surplus, vacancies, withoutPages} from '../staff/assignments.js';
import {surplusList, vacancyLists} from '../staff/vacancies.js';

/** @param {string} title @param {number} count @param {unknown} list @param {string} [hint] */
const section = (title, count, list, hint) =>
	count > 0 && h('section', h('h2', title, ' ', h('span.dim', count)), hint && h('p.dim', hint), list);

/** @param {Api.Person} p @param {import('../staff/assignments.js').Posts | undefined} read @param {import('../lib/staff.js').Absence[]} away */
function workOf(p, read, away) {
	const held = read?.posts.filter(post => post.spans.some(s => s.person === p.person && holdsOn(read.year, s, read.year.day))),
		work = [...officeRoles(p).map(role => ROLE[role]), ...new Set(held?.map(post => post.work))],
		leaves = away.filter(a => a.person === p.person && a.toDay >= today() && isLongAbsence(a));
	return join([join(work), ...leaves.map(a => `Нет ${daysText(a)}`)], '. ');
}

/** @param {Api.Person} p @param {string} work @param {() => unknown} then */
function personRow(p, work, then) {
	const place = h('div.asked'),
		acts = staffActs(p, {then, back: () => fill(place)}).map(([name, make]) =>
			button(name, () => fill(place, make()).querySelector('input, button')?.focus(), 'button.small.rare')
		);
	const name = h('a', {href: `#/person/${p.person}`}, fullName(p));
	return h('li', name, h('span', join([work, p.dismissal && dismissalText(p)], '. ')), h('span.do', acts), place);
}

/** Makes the sections with the open decisions of one year. @param {string} label of the year @param {import('../staff/vacancies.js').Office} office */
function postSections(label, office) {
	const vacant = vacancies(office.posts, office.away),
		doubled = surplus(office.posts, office.away),
		hint = 'Учитель на месте, а замена продолжается. Пока она не закончена, страницы и класс ведут оба.';
	return [
		section(`Без учителя в ${label}`, vacant.length, vacancyLists(office, vacant)),
		section(`Лишние замены в ${label}`, doubled.length, surplusList(office, doubled), hint)
	];
}

/** @param {HTMLElement} root */
export default async function staffScreen(root) {
	const {year} = school,
		list = h('div.staff');
	async function draw() {
		// A teacher who leaves in June also leaves the pages of the next year.
		const years = school.years.filter(y => y.firstDay >= year.firstDay),
			[all, away, ...read] = await Promise.all([staff(shownDay()), allAbsences(), ...years.map(y => readPosts(y.year))]),
			idle = year ? withoutPages(read[0], all, away) : [],
			named = all.filter(p => !p.nameState);
		/** @param {string} title @param {Api.Person[]} some @param {string} [hint] */
		const people = (title, some, hint) =>
			section(title, some.length, h('ul.talks', some.map(p => personRow(p, workOf(p, read[0], away), draw))), hint);
		fill(
			list,
			read.map((posts, i) => postSections(years[i].label, {posts, staff: all, away, then: draw})),
			people(`Без уроков в ${year?.label}`, idle, 'Пока учитель не уволен, ему открыты его прежние страницы.'),
			people('Работают', named.filter(p => !dismissalOf(p) && !idle.includes(p))),
			people('Уволены', named.filter(dismissalOf).sort((a, b) => Number(dismissalOf(b)?.lastDay) - Number(dismissalOf(a)?.lastDay)))
		);
	}
	await draw();
	column(root, ['Сотрудники', h('span', year?.label)], list);
}
