// The actions on the ticked pupils of a class. Each form makes one entry, so either all are moved or nobody is.
import {shiftOn} from '../lib/bells.js';
import {persons} from '../lib/api.js';
import {dayText, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {classes, me, school, subjectOf, yearDay} from '../lib/me.js';
import {newNumber} from '../lib/store.js';
import {button, choice, dayField, field, fill, fullName, go, h, join, many, select, tabs} from '../lib/ui.js';
import {leaving, leavingFields, LEFT, MOVED, orderField} from '../screens/deeds.js';
import {labelOf, partsOf, subjectsOf} from '../teaching/divisions.js';
import {readTeaching} from '../teaching/facts.js';
import {isForAll} from '../teaching/members.js';
import {LETTERS} from '../year/classes.js';
import {className, followClass, takePupils} from './names.js';

/**
 * @typedef {import('../teaching/facts.js').Year} Year
 * @typedef {{klass: Api.ClassFormed & {name: string}, ticked: () => Api.Person[], then: (note: unknown) => unknown}} Ticks
 * @typedef {{el: HTMLElement, update: () => void}} Part update() follows the ticks, and keeps what is typed
 */

const [NEW, OTHER] = ['new', 'other'];
/** @param {number} n */
const whom = n => many(n, 'ученика', 'учеников', 'учеников');
/** @param {Api.Person} p */
const shortName = p => `${p.surname} ${p.givenName || ''}`;
const formsClasses = () => me.role !== 'ROLE_SECRETARY';

/** An order may be recorded early or late, when somebody was in another class. @param {Ticks} ticks @param {number} day */
async function checkInClass({klass, ticked}, day) {
	const there = await persons({classId: klass.classId, role: 'ROLE_PUPIL', day}),
		others = ticked().filter(p => !there.some(x => x.person === p.person));
	if (others.length)
		throw Error(
			`${dayText(day)} в ${klass.name} не числятся: ${join(others.map(fullName))}. Проверьте день или снимите отметки.`
		);
}

/**
 * For each division of the new class, the group of each pupil. The smallest group is proposed.
 * @param {Year} year @param {string} classId @param {Api.Person[]} pupils @param {Map<string, string>} chosen by the person's own hand
 */
function groupFields(year, classId, pupils, chosen) {
	const members = (/** @type {string} */ group) => year.spans(group).filter(s => s.to >= year.day);
	return partsOf(year)
		.filter(part => isForAll(year, part) && part.classIds.includes(classId))
		.map(part => {
			const groups = part.groups.filter(g => g.classIds.includes(classId) && subjectsOf(year, g).length),
				sizes = new Map(groups.map(g => [g.group, members(g.group).length])),
				// A move does not end a group of several classes.
				kept = year.groups.filter(g => g.division === part.division && g.classIds.length > 1).flatMap(g => members(g.group));
			const lines = (groups.length ? pupils : [])
				.filter(p => !kept.some(s => s.person === p.person))
				.map(p => {
					const key = `${classId}/${part.division}/${p.person}`,
						group = chosen.get(key) ?? [...sizes].sort((a, b) => a[1] - b[1])[0][0],
						options = [...groups.map(g => [g.group, labelOf(g)]), ['', 'потом']],
						onchange = (/** @type {any} */ e) => chosen.set(key, e.target.value);
					if (group) sizes.set(group, (sizes.get(group) || 0) + 1);
					return h('label.pair', shortName(p), select(options, {'data-pupil': p.person, onchange}, group));
				});
			const title = part.name || subjectOf(subjectsOf(year, part.groups[0])[0]).name;
			return lines.length > 0 && h('fieldset', h('legend', `Группа: ${title}`), lines);
		});
}

/** @param {Ticks} ticks @param {Year} year @returns {Part} */
function moveForm(ticks, year) {
	const {klass, ticked, then} = ticks,
		others = takePupils().filter(c => c.classId !== klass.classId),
		parallel = others.filter(c => c.grade === klass.grade && c.year === klass.year),
		takesPupils = takePupils().length > others.length,
		letter = formsClasses() && takesPupils && LETTERS.find(x => !school.classes.some(c => c.name === klass.grade + x)),
		newId = newNumber(),
		far = choice(classes(others.filter(c => !parallel.includes(c)))),
		[farField, groups, counts] = [field('Класс', far), h('div'), parallel.map(() => h('span.dim'))],
		from = dayField(Math.max(today(), yearDay())),
		chosen = new Map();
	const options = [
		...parallel.map((c, i) => [c.classId, c.name, counts[i]]),
		...(letter ? [[NEW, `В новый класс, ${klass.grade}${letter}`]] : []),
		[OTHER, 'В другую параллель']
	];
	const radios = options.map(([value]) =>
			h('input', {type: 'radio', name: 'to', value, checked: value === (parallel[0]?.classId || OTHER)})
		),
		picked = () => radios.find(radio => radio.checked).value,
		target = () => ({[NEW]: newId, [OTHER]: far.value})[picked()] ?? picked(),
		targetName = () => (picked() === NEW ? `${klass.grade}${letter}` : target() && className(target()));
	/** @param {number} day @param {string} orderNumber */
	async function build(day, orderNumber) {
		await checkInClass(ticks, day);
		const {year: id, grade} = klass,
			shift = shiftOn(klass, day),
			formed = {day: Math.min(school.year.firstDay, today()), classFormed: {classId: newId, year: id, grade, letter, shift}};
		return [
			`Перевод в ${targetName()}`,
			...(picked() === NEW ? [formed] : []),
			...ticked().map(p => ({day, pupilMoved: {pupil: p.person, fromClass: klass.classId, toClass: target(), orderNumber}})),
			...[...groups.querySelectorAll('select')].flatMap(({value, dataset}) =>
				value ? {day, groupJoined: {group: value, pupil: dataset.pupil}} : []
			)
		];
	}
	const done = () =>
		then([
			`Записан перевод в ${targetName()} с ${dayText(from.day)}: ${join(ticked().map(shortName))}. `,
			!formsClasses() && 'Если класс делится на группы, скажите о переводе завучу.',
			picked() === NEW && ['Новому классу нужны ', h('a', {href: '#/teaching'}, 'нагрузка'), ' и расписание.']
		]);
	const fields = {'С какого дня': from, Приказ: orderField()},
		el = form({fields, kids: groups, build, then: done});
	function update() {
		const count = ticked().length;
		farField.hidden = far.disabled = picked() !== OTHER;
		if (far.disabled && far.value) {
			far.value = '';
			far.dispatchEvent(new Event('change'));
		}
		parallel.forEach(({classId}, i) => {
			const size = [...year.pupils.values()].filter(p => p.classId === classId).length;
			fill(counts[i], `сейчас ${size}, станет ${size + count}`);
		});
		fill(groups, formsClasses() && groupFields(year, target(), ticked(), chosen));
		fill(el.querySelector('.go'), `Перевести ${whom(count)}`, targetName() && ` в ${targetName()}`);
	}
	const list = options.map(([, text, count], i) => h('label.pick', radios[i], text, count));
	el.prepend(h('fieldset', {onchange: update}, h('legend', 'В какой класс'), list, farField));
	el.append(h('small', MOVED));
	followClass(far, from);
	return {el, update};
}

/** @param {Ticks} ticks @returns {Part} */
function leaveForm(ticks) {
	const {klass, ticked, then} = ticks;
	/** @param {any[]} said */
	async function build(...said) {
		await checkInClass(ticks, said[0]);
		return [`Выбытие из ${klass.name}`, ...ticked().map(p => leaving(p.person, klass.classId, said))];
	}
	const done = () => then(`Записано выбытие: ${join(ticked().map(shortName))}.`),
		el = form({fields: leavingFields(), build, then: done});
	el.append(h('small', LEFT));
	return {el, update: () => fill(el.querySelector('.go'), `Отчислить ${whom(ticked().length)}`)};
}

/** @param {Ticks} ticks @returns {Promise<Part>} */
export default async function tickedPanel(ticks) {
	const parts = {Перевести: moveForm(ticks, await readTeaching()), Отчислить: leaveForm(ticks)},
		el = h('div');
	function codes() {
		const families = ticks.ticked().flatMap(p => [p, ...(p.guardians || [])]);
		go('codes', [...new Set(families.map(p => p.person))].join());
	}
	/** @param {Part} shown */
	function show(shown) {
		const list = Object.entries(parts).map(([name, part]) => [name, part === shown, () => show(part)]);
		fill(
			el,
			h('div.pair', tabs('Что сделать', list), me.role !== 'ROLE_DEPUTY' && button('Коды', codes, 'button.link')),
			shown.el
		);
	}
	show(parts.Перевести);
	return {el, update: () => Object.values(parts).forEach(part => part.update())};
}
