// A pupil's parents with their telephones, or a parent's children.
import {caption, section} from '../lib/desk.js';
import {call, persons} from '../lib/api.js';
import {named, press, shortForm} from '../lib/form.js';
import {letter} from '../lib/letter.js';
import {me} from '../lib/me.js';
import {fullNumber} from '../lib/phone.js';
import {bindsNames} from '../lib/proxy.js';
import {newNumber} from '../lib/store.js';
import {button, fill, fullName, h, small, words} from '../lib/ui.js';
import {className, classOf, personLink, told} from './names.js';

/**
 * @typedef {Api.GuardianLinked & {other: Api.PupilGuardian & Partial<Api.Person>}} Kin
 * @typedef {import('../screens/person.js').Shown} Shown
 */

const OFFERS_MAX = 9,
	REFUSED = 7;
const CLOSES =
		'Родитель не увидит дневник этого ребёнка. Закроется и его переписка со школой об этом ребёнке. ' +
		'Письма, написанные за это время, останутся для него скрытыми, даже если дневник откроют снова.',
	OPENS =
		'Родитель снова увидит дневник этого ребёнка и сможет переписываться о нём со школой. ' +
		'Письма, написанные, пока дневник был закрыт, останутся для него скрытыми.';

/** @param {string} phone */
export const phoneLink = phone => h('a.tel', {href: `tel:${fullNumber(phone)}`}, phone);

/**
 * The links in force, each with the other person. A link that begins later counts, so that the office can take it back.
 * @param {Api.Person} p as GetPerson gives him with his family @param {import('./names.js').Fact[]} facts
 * @returns {Promise<Kin[]>}
 */
export async function readKin({person, guardians = []}, facts) {
	const links = new Map();
	for (const {guardianLinked, guardianUnlinked} of facts) {
		const link = guardianLinked || guardianUnlinked;
		if (link) links[guardianLinked ? 'set' : 'delete'](link.guardian === person ? link.pupil : link.guardian, link);
	}
	/** The current guardians came in the answer about the pupil. Children and future guardians did not. @param {string} id */
	async function read(id) {
		const known = guardians.find(g => g.person === id);
		if (known) return known;
		// A class teacher may know a parent, but not his children in other classes.
		const answer = await call('GetPerson', {person: id}).catch(error => (error.code === REFUSED ? null : Promise.reject(error)));
		return answer?.person && {...answer.person, name: fullName(answer.person)};
	}
	const all = await Promise.all([...links].map(async ([id, link]) => ({...link, other: await read(id)})));
	return all.filter(link => link.other);
}

/** A parent has one record, regardless of the number of children. @param {Shown} shown */
function addParent({p, kin, reread}) {
	const input = words(200, {'aria-label': 'Добавить родителя', placeholder: 'Фамилия Имя Отчество родителя'}),
		known = h('ul.twins');
	/** @param {string} guardian @param {Api.NewEvent[]} made */
	function link(guardian, ...made) {
		// A second link would lift the parent's restriction.
		if (kin.some(one => one.guardian === guardian && one.pupil === p.person)) throw Error('Этот человек уже есть в списке родителей.');
		return ['Родитель', ...made, {guardianLinked: {guardian, pupil: p.person, guardianKind: 'GUARDIAN_KIND_PARENT'}}];
	}
	function add() {
		const person = newNumber();
		return link(person, {personRegistered: named(person, input.value)});
	}
	/** @type {(text: string, go: string, build: () => unknown) => HTMLElement} */
	const offer = (text, go, build) =>
		h(
			'li',
			text,
			press(go, build, () => reread())
		);
	async function build() {
		const found = (await persons({surname: input.value.trim()})).filter(x => !classOf(x)).slice(0, OFFERS_MAX);
		if (!found.length) return add();
		const offers = found.map(async x => offer(await told(x), 'Выбрать', () => link(x.person)));
		fill(known, await Promise.all(offers), offer('Этого человека здесь нет.', 'Записать нового', add));
		throw Error('В школе уже есть такие люди. Кто это?');
	}
	return h(
		'li',
		shortForm('form.add', build, () => reread(), input, h('button', 'Добавить')),
		known
	);
}

/** A restricted parent is not removed, because whoever adds him again would open the diary unawares. @param {Kin} link @param {Shown} shown */
function linkButtons({guardian, pupil, guardianKind, restricted, other}, {ask}) {
	/** @type {(go: string, text: string, event: Api.NewEvent) => HTMLElement} */
	const act = (go, text, event) => small(go, () => ask(go, {title: `${go}: ${other.name}`, kids: h('p', text), build: () => ['Родитель', event]}));
	if (restricted) return act('Открыть дневник', OPENS, {guardianLinked: {guardian, pupil, guardianKind}});
	return [
		act('Закрыть дневник', CLOSES, {guardianLinked: {guardian, pupil, guardianKind, restricted: true}}),
		act('Убрать', CLOSES, {guardianUnlinked: {guardian, pupil}})
	];
}

/** @param {Kin} link @param {Shown} shown @param {boolean} isChanged the office is changing the family */
function kinLine(link, shown, isChanged) {
	const {pupil, restricted, other} = link,
		{p, isOffice} = shown,
		isParent = pupil === p.person,
		{name} = other,
		signsIn = isOffice && isParent && !bindsNames() && (other.hasPassword ? 'дневник подключён' : 'дневник не подключён');
	return h(
		'li.pair',
		h(
			'div',
			isOffice ? personLink(other.person, name) : name,
			restricted ? h('small.warn', 'дневник закрыт') : h('small', signsIn)
		),
		h(
			'div.links',
			isParent ? other.phone && phoneLink(other.phone) : classOf(other) && h('span.dim', className(classOf(other))),
			isChanged && linkButtons(link, shown)
		)
	);
}

/** @param {Shown} shown */
export function familySection(shown) {
	const {p, kin, isChild, isOffice} = shown,
		box = h('div.kin');
	/** @param {boolean} isChanged */
	function draw(isChanged) {
		const change = isOffice && !isChanged && button('Изменить', () => draw(true), 'button.link'),
			lines = kin.map(link => kinLine(link, shown, isChanged)),
			writes = me.role !== 'ROLE_SECRETARY' && classOf(p) && kin.length > 0;
		fill(
			box,
			section(caption(isChild ? 'Родители' : 'Дети', '', change), [
				lines,
				isChild && (isChanged ? addParent(shown) : !kin.length && h('li', 'Родители не записаны.'))
			]),
			writes && letter('Написать семье', {pupils: [p.person]}, fullName(p))
		);
	}
	// Maintaining family data is the secretary's daily work.
	draw(isOffice && (me.role === 'ROLE_SECRETARY' || !kin.length));
	return (isChild || kin.length > 0) && box;
}
