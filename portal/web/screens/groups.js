// The study groups of a class. A pupil is on a group's pages from the given day on.
import {button, byText, choice, column, dayField, fill, fullName, h, heads, region, words} from '../lib/ui.js';
import {addDays, today} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {newNumber} from '../lib/store.js';
import {groupsOf, refresh, school, teachers} from '../lib/me.js';
import {line, shortForm} from '../lib/form.js';

export default async function groups(root, id) {
	const klass = school.classes.find(c => c.classId === id) || school.classes[0],
		{classId} = klass,
		box = h('div'),
		add = h('div');

	async function load() {
		const pages = (await call('ListPages', {classId})).pages || [],
			pupils = await Promise.all(
				(await persons({classId, role: 'ROLE_PUPIL'})).map(async p => {
					const {facts = []} = await call('GetPerson', {person: p.person});
					return {...p, inside: new Set(groupsOf(facts).map(g => g.group))};
				})
			);
		// A new group has no pupil yet: it is known by its name.
		const all = school
				.of('groupFormed')
				.filter(g => pupils.some(p => p.inside.has(g.group)) || g.name.startsWith(klass.name))
				.map(g => ({...g, of: pages.flatMap(p => (p.group === g.group ? p.subjectName : [])).join(', ')}))
				.sort(byText(g => g.of + g.name)),
			from = dayField(today()),
			ticks = [];
		const tick = (p, {group, name, of}) => {
			const was = p.inside.has(group),
				el = h('input', {type: 'checkbox', checked: was, 'aria-label': `${fullName(p)}, ${of}, ${name}`});
			ticks.push({el, was, group, pupil: p.person});
			return h('td', el);
		};
		const build = () => {
			const turned = ticks.filter(t => t.el.checked !== t.was);
			if (!turned.length) throw Error('Состав групп не изменился.');
			return [
				'Состав групп',
				...turned.map(({was, group, pupil}) =>
					was ? {day: addDays(from.day, -1), groupLeft: {group, pupil}} : {day: from.day, groupJoined: {group, pupil}}
				)
			];
		};
		fill(
			box,
			all.length > 0 &&
				shortForm(
					'form',
					build,
					done,
					region(
						'Состав групп',
						h(
							'table.week',
							heads(
								'Ученик',
								all.map(g => h('th', g.name, h('small', g.of)))
							),
							h('tbody', pupils, p => h('tr', h('th', fullName(p)), all, g => tick(p, g)))
						)
					),
					h('div.tools', h('label.line', 'С какого дня', from.el), h('button.go', 'Записать состав'))
				)
		);
		fill(
			add,
			!all.length && h('p', 'Групп в этом классе нет.'),
			h(
				'p.choice',
				button('Новая группа', () => fill(add, create(all.length)))
			)
		);
	}
	const done = async () => {
		await refresh();
		await load();
	};
	const staff = await teachers();
	// A group without a page of the journal would be of no use.
	function create(count) {
		const fields = {
			'Новая группа': words(60, {value: `${klass.name}, группа ${count + 1}`}),
			Предмет: choice(school.subjects.map(s => [s.subject, s.name])),
			Учитель: choice(staff)
		};
		const build = (name, subject, teacher) => {
			const [group, page, {year}] = [newNumber(), newNumber(), school.year];
			return [
				'Учебная группа',
				{groupFormed: {group, year, name}},
				{pageOpened: {page, group, subject, year}},
				{teachingAssigned: {teacher, page, fromDay: today()}}
			];
		};
		return line(fields, 'Создать группу', build, done);
	}
	column(root, ['Учебные группы', h('span', `${klass.name}, ${school.year.label}`)], box, add);
	await load();
}
