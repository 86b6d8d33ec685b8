// The lists of «Сотрудники» that give pages and classes to somebody, and take them back from a stand-in.
import {grouped} from '../lib/desk.js';
import {press, shortForm} from '../lib/form.js';
import {absenceOn, isLongAbsence, worksOn} from '../lib/staff.js';
import {byText, fullName, h, initials} from '../lib/ui.js';
import {beginning, ending} from '../teaching/lines.js';
import {doubleBookings} from './bookings.js';
import {dateText, daysText} from './dismissal.js';
import {substituteField, warnOnce} from './substitute.js';

/**
 * @typedef {import('./assignments.js').Vacancy} Vacancy
 * @typedef {import('./assignments.js').Surplus} Surplus
 * @typedef {object} Office
 * @property {import('./assignments.js').Posts} posts
 * @property {Api.Person[]} staff
 * @property {import('../lib/staff.js').Absence[]} away
 * @property {() => unknown} then follows each entry
 */

const byPost = byText((/** @type {Vacancy | Surplus} */ row) => row.post.name);
/** @param {Office} office @param {string} person */
const nameOf = ({staff}, person) => fullName(staff.find(p => p.person === person) || {});

/** @param {Office} office @param {string} title @param {Vacancy[]} vacancies all go to one person */
function givingForm({posts, staff, away, then}, title, vacancies) {
	const long = away.filter(isLongAbsence),
		present = staff.filter(p => vacancies.every(v => worksOn(p, v.fromDay) && !absenceOn(long, p.person, v.fromDay))),
		who = substituteField(present.map(p => [p.person, fullName(p)])),
		warn = warnOnce();
	who.el.querySelector('select').setAttribute('aria-label', `Учитель: ${title}`);
	async function build() {
		const [teacher, ...registration] = await who.read(),
			double = await doubleBookings(posts, teacher, vacancies);
		if (double.length) warn(['Уроки совпадают:', ...double, 'Чтобы учитель вёл их вместе, нажмите ещё раз.'].join('\n'), teacher);
		return [title, ...registration, ...vacancies.map(v => beginning(v.post.of, teacher, v.fromDay, v.toDay))];
	}
	return shortForm('form.do', build, then, who.el, h('button', 'Назначить'));
}

/** The vacancies, under the name of the teacher who had them before. @param {Office} office @param {Vacancy[]} vacancies */
export function vacancyLists(office, vacancies) {
	const row = (/** @type {Vacancy} */ v) => h('li', h('b', v.post.name), h('span.warn', daysText(v)), givingForm(office, v.post.name, [v])),
		list = (/** @type {Vacancy[]} */ some) => some.length > 0 && h('ul.talks', some.sort(byPost).map(row));
	const formerOf = (/** @type {Vacancy} */ v) => v.former || '';
	const lists = grouped(vacancies.filter(formerOf), formerOf).map(own => {
		const title = `Вместо: ${nameOf(office, formerOf(own[0]))}`,
			pages = own.filter(v => v.post.of.page),
			whole = pages.length > 1 && h('div.whole', h('span', 'Все страницы одному'), givingForm(office, `Все страницы. ${title}`, pages));
		return [h('div.instead', h('h3', title), whole), list(own)];
	});
	return [list(vacancies.filter(v => !v.former)), lists];
}

/** For each teacher who is back, a row that unassigns her stand-ins. @param {Office} office @param {Surplus[]} surplus */
export function surplusList(office, surplus) {
	const text = (/** @type {Surplus} */ {post, span}) =>
		h('div', `${post.name}: ${initials(nameOf(office, span.person))}`, ` по ${dateText(span.to)}`);
	const rows = grouped(surplus, s => s.back).map(own => {
		const build = () => ['Конец замены', ...own.flatMap(s => ending(office.posts.year, s.post.of, s.span, s.fromDay))];
		return h(
			'li',
			h('div', h('b', nameOf(office, own[0].back)), h('div.warn', `на месте с ${dateText(Math.min(...own.map(s => s.fromDay)))}`)),
			h('div', own.sort(byPost).map(text)),
			press('Закончить замену', build, office.then)
		);
	});
	return h('ul.talks', rows);
}
