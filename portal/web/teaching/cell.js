// The form beside the table of the teaching load. It changes only the draft.
import {button, chooser, fill, fullName, h, initials, join} from '../lib/ui.js';
import {persons} from '../lib/api.js';
import {dayText} from '../lib/dates.js';
import {newNumber} from '../lib/store.js';
import {distinct} from './facts.js';
import {classNames, hasDivisions, labelOf, overlap, partsOf, subjectBy, taughtGroups, withName} from './divisions.js';
import {isVacant, keyOf, LEADER, postOf} from './lines.js';
import {actForm} from './recording.js';
import {usualHours} from '../lib/curriculum.js';

/**
 * @typedef {import('./lines.js').Line} Line
 * @typedef {import('./facts.js').Group} Group
 * @typedef {object} Table
 * @property {import('./facts.js').Year} year
 * @property {Line[]} lines
 * @property {Map<string, string>} staff the names of those who can get a page
 * @property {(person: string) => boolean} isAway for long
 * @property {(person: string) => string} nameOf
 * @property {(person: string, name: string, isNew: boolean) => void} addPerson
 * @property {(person: Api.Person) => Promise<string>} told a name, with what tells it from namesakes
 * @property {(lines: Line[]) => void} change
 * @property {(person: string) => void} light
 */

const OFFERED_MAX = 6,
	OTHER = 'other';
/** @param {number} hours */
export const hoursText = hours => String(hours).replace('.', ',');
/** @param {Line} line */
const ownHours = ({hours, page}) => Math.max(0, hours - (page?.combinedHours || 0));
/** @param {Line[]} lines @param {string} person */
export const hoursOf = (lines, person) =>
	lines.reduce((sum, l) => sum + (!l.isRemoved && !l.page?.isOver && l.teachers.includes(person) ? ownHours(l) : 0), 0);
/** @param {string} subject */
export const rowName = subject => (subject === LEADER ? 'Классный руководитель' : subjectBy(subject).name);
/** @param {import('./facts.js').Year} year @param {Line} line @returns {string} */
export const titleOf = (year, line) =>
	join(distinct([classNames(year, line.classIds), rowName(line.subject), line.group && labelOf(line.group)]));
/** @param {Node} input @param {unknown[]} text */
export const pick = (input, ...text) => h('label.pick', input, h('span', text));

/** A field for a name. A name that the school does not know means a new person. @param {Table} table */
function nameField({staff, addPerson, told}) {
	const question = h('div'),
		input = h('input', {list: 'staff', maxlength: 200, placeholder: 'Фамилия Имя Отчество', 'aria-label': 'Другой учитель'}),
		options = h(
			'datalist',
			{id: 'staff'},
			distinct([...staff.values()]).map(value => h('option', {value}))
		);
	input.addEventListener('input', () => fill(question));
	async function read() {
		const name = input.value.trim().replace(/\s+/g, ' '),
			known = [...staff].filter(([, full]) => full === name),
			answer = question.querySelector('select')?.value;
		if (!name) throw Error('Впишите фамилию и имя учителя.');
		if (known.length === 1) return known[0][0];
		const found = (await persons({surname: name})).filter(
			p => !p.grants?.some(g => g.role === 'ROLE_PUPIL')
		);
		// A new teacher may have the name of a parent.
		if (found.length && !answer) {
			const offered = await Promise.all(found.slice(0, 9).map(async p => [p.person, await told(p)]));
			fill(question, chooser(name, [['', 'Кто это?'], ...offered, [OTHER, 'Новый человек']], ''));
			throw Error('В школе уже есть такие люди. Кто это?');
		}
		const meant = found.find(p => p.person === answer),
			person = meant?.person || newNumber();
		if (!meant && !name.includes(' ')) throw Error(`Напишите фамилию и имя: «${name}»`);
		addPerson(person, meant ? fullName(meant) : name, !meant);
		return person;
	}
	return {input, el: [input, options, question], read};
}

/** The ways to divide the line's class in its subject. @param {Table} table @param {Line} line */
function divider({year, lines, change}, line) {
	const {subject, classIds} = line,
		{name} = subjectBy(subject),
		groups = [...new Map([...lines.flatMap(l => l.group || []), ...year.groups].map(g => [g.group, g])).values()],
		parts = partsOf(year, groups).filter(p => classIds.every(id => p.classIds.includes(id)) && !p.isOptional),
		others = parts.filter(p => p.division !== line.group?.division);
	function halves() {
		const elsewhere = groups.find(g => g.divisionName === name && !parts.some(p => p.division === g.division)),
			division = elsewhere?.division || newNumber();
		return [1, 2].map(n => withName(year, {group: newNumber(), division, divisionName: name, classIds}, `группа ${n}`));
	}
	/** @param {{classIds: string[], group?: Group}[]} owners */
	function give(owners) {
		const old = lines.filter(l => l.subject === subject && !l.isRemoved && owners.some(o => overlap(o.classIds, l.classIds))),
			made = owners.map((owner, i) => {
				const {page, insteadOf, hours} = old[i] || line;
				return {
					...owner,
					subject,
					hours,
					teachers: old[i]?.teachers || [],
					insteadOf: page?.page || insteadOf
				};
			});
		change([...made, ...old.filter(l => !made.some(m => keyOf(m) === keyOf(l))).map(l => ({...l, isRemoved: true}))]);
	}
	const divide = (/** @type {Group[]} */ into) => give(into.map(group => ({group, classIds: group.classIds})));
	return [
		line.group
			? button('Не делить на группы', () => give(classIds.map(id => ({classIds: [id]}))), 'button.link')
			: button('Разделить на группы', () => divide(halves()), 'button.link'),
		others.map(p => button(`Те же группы, что «${p.name}»`, () => divide(taughtGroups(p)), 'button.link'))
	];
}

/** @param {Table} table @param {Line} line */
function otherActs(table, line) {
	const {year, lines, change} = table,
		{group, page} = line;
	if (line.subject === LEADER) return [];
	return [
		group && year.formed.has(group.group) && h('a', {href: `#/groups/${group.group}`}, 'Состав группы'),
		!(group && (page?.isUsed || group.isOptional)) && line.classIds.length > 0 && divider(table, line),
		page?.isUsed
			? h('small', 'На странице есть записи, поэтому она останется. Если уроков больше не будет, уберите их из расписания.')
			: lines.includes(line) && button('Убрать предмет', () => change([{...line, isRemoved: true}]), 'button.link')
	];
}

/** @param {Table} table @param {Line} line */
function notes({year, staff, isAway, nameOf}, line) {
	const note = (/** @type {string} */ t) => (staff.has(t) ? isAway(t) && 'долго отсутствует' : 'больше не работает'),
		former = (line.former || []).map(t => join([initials(nameOf(t)), note(t)])),
		posts = year.spans(postOf(line)).filter(s => s.from <= s.to && (s.from > year.firstDay || s.to < year.lastDay));
	return [
		former.length > 0 && `В прошлом году: ${join(former, '; ')}`,
		...posts.map(s =>
			join(
				[
					initials(nameOf(s.person)),
					s.from > year.firstDay && `с ${dayText(s.from)}`,
					s.to < year.lastDay && `по ${dayText(s.to)}`
				],
				' '
			)
		)
	].map(text => text && h('small', text));
}

/** Other cells that may get the same teacher. @param {Table} table @param {Line} line @returns {[string, Line[]][]} */
function alike({year, lines, nameOf}, line) {
	const gradeOf = (/** @type {string} */ id) => year.classes.find(c => c.classId === id)?.grade,
		[gone] = line.teachers.length ? line.teachers : line.former || [],
		isHers = (/** @type {Line} */ l) => (line.teachers.length ? l.teachers : (isVacant(l) && l.former) || []).includes(gone),
		hers = lines.filter(l => l !== line && !l.isRemoved && isHers(l)),
		twins = year.classes.flatMap(({classId, grade}) => {
			if (line.group || line.subject === LEADER || classId === line.classIds[0] || grade !== gradeOf(line.classIds[0]))
				return [];
			const [there] = lines.filter(l => l.subject === line.subject && l.classIds.includes(classId));
			return there?.group ? [] : there || {subject: line.subject, classIds: [classId], teachers: [], hours: 0};
		});
	return [
		[
			`То же для ${classNames(
				year,
				twins.map(l => l.classIds[0])
			)}`,
			twins
		],
		[
			`Везде вместо: ${gone && initials(nameOf(gone))} (ещё ${hers.length})`,
			hers.map(l => ({...l, teachers: l.teachers.filter(t => t !== gone)}))
		]
	];
}

/** @param {Table} table @param {Line} line */
export function cellForm(table, line) {
	const {lines, staff, isAway, nameOf, change, light} = table;
	if (line.isRemoved)
		return h(
			'div.card',
			h('p', 'Предмет будет убран.'),
			button('Оставить', () => change([{...line, isRemoved: false}]))
		);
	const leads = (/** @type {string} */ t) => lines.some(l => l.subject === LEADER && l.teachers.includes(t)),
		inClass = lines.flatMap(l => (overlap(l.classIds, line.classIds) ? l.teachers : [])),
		inSubject = lines
			.flatMap(l => (l.subject === line.subject ? l.teachers : []))
			.sort((a, b) => hoursOf(lines, a) - hoursOf(lines, b)),
		near = line.subject === LEADER ? inClass.filter(t => !leads(t)) : inSubject.length ? inSubject : inClass,
		offered = distinct([...line.teachers, ...near.filter(t => staff.has(t) && !isAway(t))]).slice(0, OFFERED_MAX),
		radio = (/** @type {string} */ value) =>
			h('input', {
				type: 'radio',
				name: 'teacher',
				value,
				checked: value === (offered[0] || OTHER),
				onchange: () => light(value)
			}),
		other = radio(OTHER),
		name = nameField(table),
		grade = table.year.classes.find(c => c.classId === line.classIds[0])?.grade || 0,
		usual = !line.page && hasDivisions() && line.subject !== LEADER && usualHours(subjectBy(line.subject).name, grade),
		hours = h('input', {type: 'number', min: 0.5, max: 60, step: 0.5, value: line.hours || usual || ''}),
		[both, ...ticks] = [line.teachers.length > 1, false, false].map(checked => h('input', {type: 'checkbox', checked})),
		more = alike(table, line);
	name.input.addEventListener('input', () => other.click());
	const option = (/** @type {string} */ t) => {
		const has = hoursOf(lines, t),
			then = line.hours > 0 && !line.teachers.includes(t) && `, станет ${hoursText(has + line.hours)}`;
		return pick(radio(t), initials(nameOf(t)), has > 0 && h('small', `${hoursText(has)} ч`, then));
	};
	async function assign() {
		const chosen = other.form.elements.teacher.value,
			person = chosen === OTHER ? await name.read() : chosen,
			beside = (/** @type {string[]} */ kept) => distinct([...kept, person].filter(Boolean)),
			now = {teachers: beside(both.checked && person ? line.teachers : []), hours: +hours.value},
			[twins, hers] = more.map(([, list], i) => (ticks[i].checked ? list : []));
		change([{...line, ...now}, ...hers.map(l => ({...l, teachers: beside(l.teachers)})), ...twins.map(l => ({...l, ...now}))]);
	}
	return actForm(
		'form.card',
		assign,
		notes(table, line),
		h('div', offered.map(option), pick(other, 'Другой учитель'), name.el, pick(radio(''), 'Пока вакансия')),
		line.subject !== LEADER && hasDivisions() && h('label.pair', 'Часов в неделю', hours),
		h(
			'div',
			line.teachers.length > 0 && pick(both, 'Вместе с прежним учителем'),
			more.map(([text, list], i) => list.length > 0 && pick(ticks[i], text))
		),
		h('button', 'Назначить'),
		h('div.links', otherActs(table, line))
	);
}
