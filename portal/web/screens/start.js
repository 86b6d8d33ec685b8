// A school on its way to its first lesson: one list, in which the next step is open and all others are a line.
// After the first lesson of a year the steps are its settings, beside the calendar.
// What a step needs is read from the journal each time, so several people may go on, on several days.
import {addressYear, column, dayField, field, fill, h, join, many, redirect, select, small, words} from '../lib/ui.js';
import {monday, spanText, today} from '../lib/dates.js';
import {persons} from '../lib/api.js';
import {inYear, me, readYear, refresh, school, schoolDays, yearDay} from '../lib/me.js';
import {form as makeForm, named} from '../lib/form.js';
import {bindsNames} from '../lib/proxy.js';
import {isTurning} from '../lib/years.js';
import calendar from '../setup/calendar.js';
import classSteps from '../setup/classes.js';
import firstDaySteps from '../setup/first_day.js';
import halfYearSteps from '../setup/half_years.js';
import nameAndZoneSteps from '../setup/name_and_zone.js';
import periodSteps from '../setup/periods.js';
import settings from '../setup/settings.js';
import {runsOfDays} from '../setup/special_days.js';
import {lackOf, loadLink} from '../setup/step.js';
import teachingSteps from '../setup/teaching.js';
import {hasBells} from '../setup/bell_rows.js';
import {bells} from '../setup/bells.js';
import {teachingState} from '../teaching/state.js';

// The keys of the steps.
const ORDER =
	'year periods kept days exams self subjects classes teachers pupils bells timetable groups halves codes parents lesson limits cards name zone'.split(' ');
// The school's own limits: of PolicyAdopted, in words, and in what unit.
const LIMITS = [
	['dayEndMinutes', 'Отметки и пропуски: до какого часа в день урока', 60],
	['nextDayMinutes', 'Остальное: до какого часа на следующий день', 60],
	['checkingDays', 'Проверка письменной работы, дней'],
	['compositionDays', 'Проверка сочинения в 10–11 классах, дней'],
	['refuseAfterDays', 'Урок закрыт для записей через, дней (0 – никогда)'],
	['marksMinimum', 'Отметок за период, не меньше']
];

// asked: the key of a step whose form is open at first.
export default async function start(root, asked) {
	const newest = school.years.at(-1);
	// In summer the office works on the year to come.
	if (!addressYear() && !asked && school.year?.lastDay < today() && newest.firstDay > today())
		return redirect(inYear(newest.year, '#/start'));
	// Only the checklist of the summer asks for this form.
	const toChecklist = asked === 'year';
	let hasBegun = false;
	// An earlier release had a step for working Saturdays.
	if (asked === 'working') asked = 'days';

	async function steps() {
		await refresh();
		const day = yearDay(),
			last = school.years.findLast(y => y.firstDay < school.year.firstDay),
			before = last ? await readYear(last.year) : null,
			[pupils, guardians, teachers] = await Promise.all(
				['ROLE_PUPIL', 'ROLE_GUARDIAN', 'ROLE_SUBJECT_TEACHER'].map(role => (school.classes.length ? persons({role, day}) : []))
			),
			children = new Set(guardians.flatMap(p => (p.grants || []).map(g => g.pupil))),
			teaching = await teachingState(school),
			staff = new Set(teaching.taught.flatMap(l => l.teachers));
		hasBegun = teaching.taught.some(l => l.page.isTaught);
		const there = school.classes.map(c => {
			const lines = teaching.taught.filter(l => l.classIds.includes(c.classId)),
				all = pupils.filter(p => p.grants.some(g => g.role === 'ROLE_PUPIL' && g.classId === c.classId));
			return {
				...c,
				count: all.length,
				isReady: lines.some(l => l.teachers.length) && all.length,
				isUsed: all.length + lines.length > 0,
				withParents: all.filter(p => children.has(p.person)).length,
				hasHours: lines.some(l => l.page.isTimetabled),
				hasBells: hasBells(c, monday(day))
			};
		});
		const ready = there.filter(c => c.isReady),
			without = (what, key) =>
				lackOf(
					what,
					there.filter(c => !c[key])
				),
			sum = key => there.reduce((n, c) => n + +c[key], 0),
			inside = teachers.filter(p => p.hasPassword && staff.has(p.person)).length,
			setup = {before, there, draw, toChecklist, teaching},
			parts = await Promise.all([periodSteps, halfYearSteps, firstDaySteps, classSteps, teachingSteps, nameAndZoneSteps].map(part => part(setup)));
		const own = [
			{key: 'days', title: 'Особые дни', done: school.year && (join(runsOfDays().map(run => spanText(run[0].day, run.at(-1).day))) || 'нет'), form: () => h('div.desk', calendar(draw)), more: 'Изменить'},
			!me.name && {key: 'self', title: 'Как вас зовут', form: ownNameForm},
			{
				key: 'bells',
				title: 'Звонки',
				done: sum('hasBells') && 'заданы',
				form: () => bells(there.find(c => !c.hasBells) || there[0], schoolDays(monday(day)), true, drawWithConflicts),
				more: 'Изменить',
				lack: without('Нет звонков', 'hasBells')
			},
			{
				key: 'timetable',
				title: 'Расписание',
				done: sum('hasHours') && `есть у ${many(sum('hasHours'), 'класса', 'классов', 'классов')}`,
				form: () =>
					h('p.choice', loadLink('timetable', 'Загрузить расписание'), 'или', h('a', {href: '#/plan'}, 'составить его здесь')),
				more: 'Изменить',
				lack: without('Нет расписания', 'hasHours')
			},
			{
				key: 'parents',
				title: 'Родители',
				done: sum('withParents') && `есть у ${sum('withParents')} из ${sum('count')}`,
				form: () => [h('p', 'Добавьте в список учеников столбец с родителями и загрузите его ещё раз.'), h('p', loadLink('pupils'))],
				more: 'Добавить',
				lack: lackOf(
					'Нет родителей',
					there.filter(c => c.count && !c.withParents)
				)
			},
			!bindsNames() && {
				key: 'codes',
				title: 'Коды входа',
				done:
					inside &&
					`вошли учителя: ${inside} из ${staff.size}, родители: ${guardians.filter(p => p.hasPassword).length} из ${guardians.length}`,
				form: () => [
					h('p', 'Раздайте коды учителям и семьям. Шаг закончен, когда все учителя войдут в журнал.'),
					h('p', h('a', {href: '#/codes'}, 'Напечатать коды'))
				],
				more: 'Выдать',
				lack: inside < staff.size && `Ещё не входили учителя: ${staff.size - inside}`
			},
			{key: 'lesson', title: 'Первый урок', done: ready.length && `Можно вести: ${join(ready.map(c => c.name))}`},
			me.role === 'ROLE_HEAD' && {
				key: 'limits',
				title: 'Сроки записей',
				done: school.of('policyAdopted').length ? 'по приказу школы' : 'по положению',
				form: limitsForm,
				more: 'Изменить'
			},
			me.role === 'ROLE_HEAD' &&
				me.level >= 11 && {
					key: 'cards',
					title: 'Защита входа',
					done: school.protection.on ? 'сотрудники входят с карточками' : 'по желанию: сейчас хватает пароля',
					form: () => [
						h('p', 'С карточкой кодов подсмотренный пароль учителя не откроет журнал.'),
						h('p', h('a', {href: '#/codes/cards'}, 'Напечатать карточки и включить защиту'))
					],
					more: 'Настроить'
				}
		];
		return [...parts.flat(), ...own].filter(Boolean).sort((a, b) => ORDER.indexOf(a.key) - ORDER.indexOf(b.key));
	}
	async function draw() {
		// What is typed into a form that is about to go would be lost.
		root.toggleAttribute('inert', true);
		const all = await steps().finally(() => root.toggleAttribute('inert', false));
		if (hasBegun) fill(root, settings(all, asked));
		else checklist(all);
		asked = '';
	}
	/** @param {number} day on which the new bells begin */
	async function drawWithConflicts(day) {
		const [{showConflicts}] = await Promise.all([import('../timetable/conflicts.js'), draw()]),
			conflicts = h('div');
		root.querySelector('.title, h1')?.after(conflicts);
		await showConflicts(conflicts, {day, hasNewBells: true});
		if (conflicts.textContent) conflicts.scrollIntoView({block: 'nearest'});
	}
	function checklist(all) {
		const list = h('ol.steps'),
			lead = h('p'),
			next = all.findIndex(step => !step.done),
			leaving = me.role === 'ROLE_HEAD' && h('p.then', h('a', {href: '#/export'}, 'Выгрузить школу'));
		column(fill(root), school.name || 'Новая школа', lead, list, leaving);
		if (toChecklist || isTurning()) root.lastChild.prepend(h('a', {href: '#/year'}, '‹ Все шаги'));
		const lacking = all.filter(step => step.lack).map(({title}) => title.toLowerCase());
		fill(
			lead,
			next >= 0
				? 'Шаг за шагом до первого урока.'
				: lacking.length
					? `Осталось закончить: ${join(lacking)}.`
					: 'Школа готова к урокам.'
		);
		// All steps need a year, and those after the classes need a class.
		const mayOpen = school.year && (school.classes.length || ORDER.indexOf(asked) <= ORDER.indexOf('classes')),
			now = (mayOpen && all.find(step => step.key === asked && step.more)) || all[next];
		fill(list, all, ({key, title, done, form, more, lack}) => {
			// Once there are classes, the other steps can be done in any order.
			if (key !== now?.key && !done && !(school.classes.length && form)) return h('li.ahead', h('b', title));
			if (key === now?.key) return h('li.now', h('h2', title), form && h('div', form()));
			const box = h('div'),
				open = e => {
					e.target.remove();
					fill(box, form());
				};
			return h(
				'li',
				h('div.done', h('b', title), h('span', !!done && [done, lack && h('small.warn', lack)]), (more || !done) && small(done ? more : 'Начать', open)),
				box
			);
		});
		list.querySelector('.now input, .now select, .now textarea')?.focus();
	}
	const form = (why, kids, build, go, then = draw) => makeForm({kids: [h('p', why), kids], build, go, then});

	function limitsForm() {
		const now = school.policies.at(-1).policy,
			next = [
				['', 'календарный'],
				['1', 'учебный']
			],
			number = ([key, label, unit = 1]) => [
				label,
				h('input', {type: 'number', min: 0, step: 'any', required: true, value: now[key] / unit || 0})
			];
		const build = (day, orderNumber, nextSchoolDay, ...values) => {
			const set = LIMITS.map(([key, , unit = 1], i) => [key, values[i] * unit]);
			return ['Сроки', {day, policyAdopted: {...Object.fromEntries(set), nextSchoolDay: !!nextSchoolDay, orderNumber}}];
		};
		const fields = {
			'С какого дня': dayField(today()),
			Приказ: words(60),
			'Следующий день': select(next, {}, now.nextSchoolDay && '1'),
			...Object.fromEntries(LIMITS.map(number))
		};
		return makeForm({fields, build, then: draw});
	}
	// The founder has named the head by a number alone.
	function ownNameForm() {
		const name = words(200, {placeholder: 'Фамилия Имя Отчество'}),
			build = () => ['Ваше имя', {personRegistered: named(me.person, name.value)}];
		return form('Это имя будет стоять под вашими записями. Секретаря можно назначить позже.', field('Ваше имя', name), build, 'Записать имя');
	}

	await draw();
}
