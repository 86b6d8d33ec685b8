// «Сотрудники» of the department. To the journal a colleague is a secretary of a school without pupils.
import {today} from '../lib/dates.js';
import {named, press, shortForm} from '../lib/form.js';
import {me} from '../lib/me.js';
import {bindsNames} from '../lib/proxy.js';
import {dismissalOf, officeRoles, staff} from '../lib/staff.js';
import {newNumber} from '../lib/store.js';
import {column, fill, fullName, go, h, join, small, words} from '../lib/ui.js';
import {dismissalText, staffActs} from '../staff/dismissal.js';

/** @param {string} person */
const admission = person => ({roleGranted: {person, role: 'ROLE_SECRETARY', fromDay: today()}});

/** @param {string} name */
const lettersOf = name => name.toLowerCase().replaceAll('ё', 'е').replace(/\s/g, '');

/** @param {Api.Person} p @param {() => unknown} then */
function colleagueRow(p, then) {
	const place = h('div.asked'),
		roles = officeRoles(p),
		access = p.hasPassword || bindsNames() ? 'видит таблицу' : 'пароля ещё нет: нужен код входа',
		post = roles.includes('ROLE_HEAD') ? 'руководитель' : !roles.length ? 'доступа нет' : access,
		acts = me.role === 'ROLE_HEAD' &&
			p.person !== me.person && [
				roles.length > 0 && small('Код входа', () => go('codes', p.person)),
				!roles.length && !dismissalOf(p) && press('Дать доступ', () => [`Доступ: ${fullName(p)}`, admission(p.person)], then),
				staffActs(p, {then, back: () => fill(place)}).map(([name, make]) =>
					small(name, () => fill(place, make()).querySelector('input, button')?.focus())
				)
			];
	return h('li', h('b', fullName(p)), h('span', join([post, p.dismissal && dismissalText(p)], '. ')), h('span.do', acts), place);
}

/** @param {HTMLElement} root */
export default async function colleagues(root) {
	const list = h('ul.talks'),
		name = words(200, {'aria-label': 'Новый сотрудник', placeholder: 'Фамилия Имя Отчество'});
	/** @type {Api.Person[]} */
	let people = [];
	async function draw() {
		people = (await staff()).filter(p => !p.nameState);
		fill(list, people.map(p => colleagueRow(p, draw)));
	}
	function build() {
		// Nothing in the list would tell two people with the same name apart.
		const twin = people.find(p => lettersOf(fullName(p)) === lettersOf(name.value));
		if (twin) throw Error(`${fullName(twin)} уже есть в списке. Если это другой человек, допишите отчество или отдел.`);
		const person = newNumber();
		return [`Сотрудник: ${name.value}`, {personRegistered: named(person, name.value)}, admission(person)];
	}
	const added = () => {
		name.value = '';
		return draw();
	};
	await draw();
	const adding = me.role === 'ROLE_HEAD' ? shortForm('form', build, added, name, h('button.go', 'Добавить')) : h('p.dim', 'Сотрудников добавляет руководитель.');
	column(root, 'Сотрудники', h('div.staff.colleagues', adding, list));
}
