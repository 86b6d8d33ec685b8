// A school on its way to its first lesson: one list, in which the next step is open and all others are a line.
// What a step needs is read from the journal each time, so several people may go on, on several days.
import {chooser, column, dayField, field, fill, fullName, h, join, many, select, small, words} from '../lib/ui.js';
import {addDays, daysBetween, dayText, monday, spanText, today, weekday} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {newNumber, record} from '../lib/store.js';
import {classes as classNames, me, periodsOf, prepare, prepared, refresh, school, schoolDays} from '../lib/me.js';
import {form as makeForm, press} from '../lib/form.js';
import {YEAR_DAYS_MAX} from '../lib/limits.js';
import {schoolDay} from './away.js';
import {bells, hasBells} from './bells.js';
import {publicHolidays} from './holidays.js';
import {rangeOf, readSubject} from '../lib/marks.js';
import {SCALES} from '../lib/words.js';

const SUBJECTS =
	'Русский язык, Литература, Родной язык, Родная литература, Английский язык, Математика, Алгебра, Геометрия, Вероятность и статистика, Информатика, История, Обществознание,' +
	' География, Биология, Физика, Химия, Окружающий мир, Изобразительное искусство, Музыка, Труд (технология), Физическая культура, Основы безопасности и защиты Родины';
const NO_HOMEWORK = /^(Изо|Музыка|Труд|Физическая)/;
// The grades in which a subject is usually taught. Every other subject is offered to all.
const GRADES = [
	[/^(Окружающий|Литературное чтение)/, 1, 4],
	[/^Математика/, 1, 6],
	[/^(Изо|Музыка)/, 1, 8],
	[/^Труд/, 1, 9],
	[/^Английский/, 2, 11],
	[/^(Литература|Родная литература|История|География|Биология)/, 5, 11],
	[/^Обществознание/, 6, 11],
	[/^(Алгебра|Геометрия|Вероятность|Информатика|Физика)/, 7, 11],
	[/^(Химия|Основы безопасности)/, 8, 11]
];
const isUsual = (name, grade) => GRADES.every(([of, first, last]) => !of.test(name) || (first <= grade && grade <= last));
// The usual first and last days of the periods, as month * 100 + day, with 10000 more in the next calendar year.
const TERMS = {
	QUARTER: [
		[901, 1026],
		[1105, 1230],
		[10111, 10325],
		[10405, 10526]
	],
	TRIMESTER: [
		[901, 1114],
		[1123, 10213],
		[10222, 10526]
	]
};
// The winter holidays, which lie within the second trimester.
const WINTER = [1231, 10110];
const LETTERS = 'АБВГДЕЖЗИК';
// The school's own limits: of PolicyAdopted, in words, and in what unit.
const LIMITS = [
	['dayEndMinutes', 'Отметки и пропуски: до какого часа в день урока', 60],
	['nextDayMinutes', 'Остальное: до какого часа на следующий день', 60],
	['checkingDays', 'Проверка письменной работы, дней'],
	['compositionDays', 'Проверка сочинения в 10–11 классах, дней'],
	['refuseAfterDays', 'Урок закрыт для записей через, дней (0 – никогда)'],
	['marksMinimum', 'Отметок за период, не меньше']
];

// Nobody waits for it before the first step.
const people = () => import('./people.js');
const loadLink = (kind, text = 'Загрузить список') => h('a', {href: `#/load/${kind}/start`}, text);
// What some classes lack, or nothing.
const lackOf = (what, list) =>
	list.length > 0 &&
	`${what}: ${join(list.slice(0, 12).map(c => c.name))}${list.length > 12 ? ` и ещё ${list.length - 12}` : ''}`;

export default async function start(root) {
	const list = h('ol.steps'),
		lead = h('p');
	let shownClass = '';

	// Who teaches in the shown year: names by person.
	const staff = new Map();
	// Whom the office means by a name, and who of them is not registered yet.
	const meant = new Map(),
		unregistered = new Set();
	const newPerson = () => {
		const person = newNumber();
		unregistered.add(person);
		return person;
	};
	// The classes of last year, and which of them a class was.
	let old = [];
	const below = c => old.find(o => o.grade === c.grade - 1 && o.letter === c.letter)?.classId;
	const classIn = (p, id) => p.grants.some(g => g.role === 'ROLE_PUPIL' && g.classId === id);

	// Each step: title, what is done (a sentence, or nothing), the form, what opens it again, and what it still lacks.
	async function steps() {
		await refresh();
		const years = school.of('schoolYearOpened').sort((a, b) => a.firstDay - b.firstDay),
			newest = years.at(-1);
		if (!prepared && school.year?.lastDay < today() && newest.firstDay > today()) {
			prepare(newest.year);
			await refresh();
		}
		const {year: id, label, firstDay = 0} = school.year || {},
			before = years.findLast(y => y.firstDay < firstDay),
			isAhead = firstDay > today(),
			day = Math.min(Math.max(firstDay, today()), school.year?.lastDay || Infinity);
		old = before ? (await call('GetSchool', {year: before.year})).facts.flatMap(f => f.event.classFormed || []) : [];
		const secretary = me.roles.includes('ROLE_SECRETARY') || (await persons({role: 'ROLE_SECRETARY'})).length > 0,
			[pupils, guardians, teachers] = await Promise.all(
				['ROLE_PUPIL', 'ROLE_GUARDIAN', 'ROLE_SUBJECT_TEACHER'].map(role => (school.classes.length ? persons({role}) : []))
			),
			children = new Set(guardians.flatMap(p => (p.grants || []).map(g => g.pupil)));
		staff.clear();
		// Who will be in a class is known by its first period.
		const there = await Promise.all(
			school.classes.map(async c => {
				const [{pages = [], classTeachers}, {hours = []}] = await Promise.all([
						call('ListPages', {classId: c.classId, day: Math.max(firstDay, today())}),
						call('GetTimetable', {classId: c.classId, fromDay: day, toDay: day})
					]),
					of = pages.flatMap(p => p.teachers || []),
					period = periodsOf(c.grade)[0]?.period;
				of.forEach(t => staff.set(t.person, t.name));
				const all = isAhead
					? (await call('GetClass', {classId: c.classId, period})).pupils || []
					: pupils.filter(p => classIn(p, c.classId));
				return {
					...c,
					count: all.length,
					isReady: of.length && all.length,
					isUsed: all.length + pages.length > 0,
					isTaught: pages.length > 0 && pages.every(p => p.teachers?.length),
					isLed: !!classTeachers?.length,
					withParents: all.filter(p => children.has(p.person)).length,
					hasHours: hours.some(f => f.event.timetableSet.hours?.length),
					hasBells: hasBells(c, monday(day))
				};
			})
		);
		const exams = school.periods.filter(p => p.periodKind === 'PERIOD_KIND_EXAM'),
			ready = there.filter(c => c.isReady),
			free = there.filter(c => !c.count),
			without = (what, key) =>
				lackOf(
					what,
					there.filter(c => !c[key])
				),
			sum = key => there.reduce((n, c) => n + +c[key], 0),
			inside = teachers.filter(p => p.hasPassword && staff.has(p.person)).length,
			{keptFrom} = school,
			// A school that is set up in the middle of a year has kept its journal elsewhere.
			isMovingIn = !keptFrom && !before && firstDay < today() && !school.classes.length;
		return [
			[
				'Учебный год',
				newest?.lastDay >= today() &&
					school.periods.length &&
					(years.length > 1
						? chooser(
								'Учебный год',
								years.slice(-2).map(y => [y.year, y.label]),
								id,
								choose
							)
						: label),
				() => year(newest),
				newest?.lastDay < addDays(today(), 90) && 'Открыть следующий'
			],
			...(me.level > 9
				? [
						[
							'Журнал ведётся здесь',
							school.year && !isMovingIn && (keptFrom > firstDay ? `с ${dayText(keptFrom)}` : 'с начала года'),
							() => keptForm(keptFrom),
							'Изменить'
						]
					]
				: []),
			['Дни без уроков', school.year && (join(freeDays().map(spanOf)) || 'нет'), freeForm, 'Добавить или отменить'],
			['Экзамены', school.year && (join(exams.map(examOf)) || 'нет'), examForm, 'Добавить'],
			['Кто записывает людей', secretary && 'Есть секретарь', secretaryForm],
			['Предметы', school.subjects.length, subjects, 'Добавить'],
			[
				'Классы',
				school.classes.length,
				() => classes(there.filter(c => !c.isUsed)),
				'Добавить',
				lackOf(
					'Нет учебных периодов',
					there.filter(c => !periodsOf(c.grade).length)
				)
			],
			[
				'Учителя',
				staff.size,
				teaching,
				'Сменить или добавить',
				join([without('Не у всех предметов есть учитель', 'isTaught'), without('Нет классного руководителя', 'isLed')], '. ')
			],
			['Ученики', sum('count'), () => pupilForm(pupils, free), 'Добавить', without('Нет учеников', 'count')],
			[
				'Звонки',
				sum('hasBells') && 'заданы',
				() => bells(there.find(c => !c.hasBells) || there[0], schoolDays(monday(day)), true, draw),
				'Изменить',
				without('Нет звонков', 'hasBells')
			],
			[
				'Расписание',
				sum('hasHours') && `есть у ${many(sum('hasHours'), 'класса', 'классов', 'классов')}`,
				() =>
					h('p.choice', loadLink('timetable', 'Загрузить расписание'), 'или', h('a', {href: '#/plan'}, 'составить его здесь')),
				'Изменить',
				without('Нет расписания', 'hasHours')
			],
			[
				'Родители',
				sum('withParents') && `есть у ${sum('withParents')} из ${sum('count')}`,
				() => [h('p', 'Добавьте в список учеников столбец с родителями и загрузите его ещё раз.'), h('p', loadLink('pupils'))],
				'Добавить',
				lackOf(
					'Нет родителей',
					there.filter(c => c.count && !c.withParents)
				)
			],
			[
				'Коды входа',
				inside &&
					`вошли учителя: ${inside} из ${staff.size}, родители: ${guardians.filter(p => p.hasPassword).length} из ${guardians.length}`,
				() => [
					h('p', 'Раздайте коды учителям и семьям. Шаг закончен, когда все учителя войдут в журнал.'),
					h('p', h('a', {href: '#/codes'}, 'Напечатать коды'))
				],
				'Выдать',
				inside < staff.size && `Ещё не входили учителя: ${staff.size - inside}`
			],
			['Первый урок', ready.length && `Можно вести: ${join(ready.map(c => c.name))}`],
			...(me.role === 'ROLE_HEAD'
				? [['Сроки записей', school.of('policyAdopted').length ? 'по приказу школы' : 'по положению', limitsForm, 'Изменить']]
				: [])
		];
	}
	const choose = year => {
		prepare(year);
		return draw();
	};
	async function draw() {
		// What is typed into a form that is about to go would be lost.
		list.inert = true;
		const all = await steps().finally(() => {
				list.inert = false;
			}),
			next = all.findIndex(([, done]) => !done);
		const lacking = all.filter(step => step[4]).map(([title]) => title.toLowerCase());
		fill(
			lead,
			next >= 0
				? 'Шаг за шагом до первого урока.'
				: lacking.length
					? `Осталось закончить: ${join(lacking)}.`
					: 'Школа готова к урокам.'
		);
		fill(list, all, ([title, done, form, more, lack], i) => {
			if (i !== next && !done) return h('li.ahead', h('b', title));
			if (i === next) return h('li.now', h('h2', title), form && h('div', form()));
			const box = h('div'),
				open = e => {
					e.target.remove();
					fill(box, form());
				};
			return h(
				'li',
				h('div.done', h('b', title), h('span', done, lack && h('small.warn', lack)), more && small(more, open)),
				box
			);
		});
		list.querySelector('.now input, .now select, .now textarea')?.focus();
	}
	const form = (why, kids, build, go, then = draw) => makeForm({kids: [h('p', why), kids], build, go, then});

	/** @param {number} from @param {number} to */
	function checkLength(from, to) {
		if (daysBetween(from, to) >= YEAR_DAYS_MAX)
			throw Error(`Учебный год не может быть длиннее ${YEAR_DAYS_MAX} дней. Проверьте год в датах.`);
	}
	// The one after the last, unless that one has no quarters yet.
	function year(newest) {
		const open = !school.periods.length && newest?.lastDay >= today(),
			id = open ? newest.year : newNumber(),
			y = newest ? Math.floor(newest.firstDay / 10000) + !open : Math.floor(today() / 10000) - (today() % 10000 < 600),
			terms = h('div'),
			winter = WINTER.map(d => dayField(y * 10000 + d)),
			holidays = h('input', {type: 'checkbox', checked: true});
		let days = [];
		const kind = select(
			[
				['QUARTER', 'четверти'],
				['TRIMESTER', 'триместры']
			],
			{onchange: drawTerms}
		);
		function drawTerms() {
			days = TERMS[kind.value].map(pair => pair.map(d => dayField(y * 10000 + d)));
			fill(
				terms,
				days.map(([a, b], i) => h('p.line.term', h('b', ['I', 'II', 'III', 'IV'][i]), a.el, '–', b.el)),
				days.length === 3 && [h('p', 'Зимние каникулы:'), h('p.line.term', h('b'), winter[0].el, '–', winter[1].el)]
			);
		}
		drawTerms();
		const week = select([
			[5, 'пять дней'],
			[6, 'шесть дней']
		]);
		const build = () => {
			const at = days.map(pair => pair.map(f => f.day)),
				[first, last] = [at[0][0], at.at(-1)[1]],
				day = Math.min(first, today()),
				weekDays = open ? newest.weekDays : +week.value;
			checkLength(first, last);
			const period = (periodKind, number, firstDay, lastDay, firstGrade = 0, lastGrade = 0) => ({
				day,
				periodDefined: {period: newNumber(), year: id, periodKind, number, firstDay, lastDay, firstGrade, lastGrade}
			});
			const opened = {year: id, label: `${y}/${(y + 1) % 100}`, firstDay: first, lastDay: last, weekDays};
			const breaks = at.slice(1).map(([next], i) => [addDays(at[i][1], 1), addDays(next, -1)]),
				[before, after] = at.length === 4 ? [at[1][1], at[2][0]] : [addDays(winter[0].day, -1), addDays(winter[1].day, 1)],
				free = [
					...[...breaks, [addDays(before, 1), addDays(after, -1)]].flatMap(([a, b]) => noLessons(a, b, weekDays)),
					...(holidays.checked ? publicHolidays({...opened, weekDays}).flatMap(d => noLessons(d, d, weekDays)) : [])
				];
			return [
				'Учебный год',
				...(open ? [] : [{day, schoolYearOpened: opened}]),
				...at.map(([a, b], i) => period(`PERIOD_KIND_${kind.value}`, i + 1, a, b, 1, 9)),
				period('PERIOD_KIND_HALF_YEAR', 1, first, before, 10, 11),
				period('PERIOD_KIND_HALF_YEAR', 2, after, last, 10, 11),
				period('PERIOD_KIND_YEAR', 1, first, last),
				...new Map(free.map(event => [event.day, event])).values()
			];
		};
		return form(
			'Учебные периоды 1–9 классов. У 10–11 классов полугодия: их разделяют зимние каникулы.',
			[
				h('label.line', 'Год делится на', kind),
				terms,
				!open && h('label.line.term', 'Учебная неделя', week),
				h('label.line.term', holidays, 'Нет уроков в государственные праздники: 4 ноября, 23 февраля, 8 марта, 1 и 9 мая')
			],
			build,
			open ? 'Записать периоды' : 'Открыть год',
			() => choose(id)
		);
	}
	function keptForm(keptFrom) {
		const from = dayField(keptFrom || Math.max(today(), school.year.firstDay));
		return form(
			'Уроки до этого дня журнал с учителей не спросит. Отметки за них можно загрузить из прежнего журнала.',
			[field('С какого дня', from.el), keptFrom > 0 && h('p.then', loadLink('marks', 'Загрузить прежние отметки'))],
			() => ['Начало ведения журнала', {day: from.day, journalStarted: {}}],
			'Вести журнал с этого дня'
		);
	}
	// Holidays, a quarantine of some classes, days of frost: a day each, where there would be lessons.
	function noLessons(from, to, weekDays, whose = {}) {
		checkLength(from, to);
		const days = Array.from({length: daysBetween(from, to) + 1}, (x, i) => addDays(from, i));
		return days.filter(d => (weekday(d) || 7) <= weekDays).map(day => ({day, calendarDaySet: {noLessons: true, ...whose}}));
	}
	// Those that follow each other, but for a weekend, are one.
	function freeDays() {
		const all = [];
		for (const d of school.of('calendarDaySet').sort((a, b) => a.day - b.day)) {
			const of = join([
					...(d.grades || []).map(grade => `${grade}-е классы`),
					...classNames().map(([id, name]) => d.classIds?.includes(id) && name)
				]),
				run = all.findLast(r => r.of === of);
			if (d.noLessons && run && schoolDay(addDays(run.days.at(-1).day, 1)) >= d.day) run.days.push(d);
			else if (d.noLessons) all.push({of, days: [d]});
		}
		return all;
	}
	const spanOf = ({of, days}) => join([spanText(days[0].day, days.at(-1).day), of], ' – ');
	function freeForm() {
		// There were no lessons on days that are past, whatever is decided now.
		const ahead = ({days}) => days.filter(d => d.day >= today()),
			undo = run => [
				'Уроки',
				...ahead(run).map(({day, ref}) => ({day, entryVoided: {ref, reason: 'CORRECTION_REASON_OTHER'}}))
			];
		const build = (from, to, text) => {
			const classIds = [],
				grades = [];
			for (const name of text.replace(/\s*[–-]\s*/g, '-').match(/[^\s,]+/g) || []) {
				const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(name) || [],
					named = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11].filter(grade => +first <= grade && grade <= +last),
					found = school.classes.filter(c => name.toUpperCase().replace('-', '') === c.name || named.includes(c.grade));
				// From level 10 on a day is for a grade, and so also for its classes that are formed later.
				if (named.length && me.level > 9) grades.push(...named);
				else if (found.length) classIds.push(...found.map(c => c.classId));
				else throw Error(`Класса «${name}» нет.`);
			}
			const days = noLessons(from, to, school.year.weekDays, {classIds, grades});
			if (!days.length) throw Error('В эти дни и так нет уроков.');
			return ['Дни без уроков', ...days];
		};
		const set = new Set(school.of('calendarDaySet').flatMap(d => (d.classIds || d.grades ? [] : d.day))),
			holidays = publicHolidays(school.year).filter(day => day >= today() && !set.has(day)),
			addHolidays = () => ['Праздники', ...holidays.flatMap(day => noLessons(day, day, school.year.weekDays))];
		return [
			holidays.length > 0 &&
				h('div.act', `Праздники с уроками: ${join(holidays.map(dayText))}`, press('Сделать выходными', addHolidays, draw)),
			h('ul', freeDays(), run =>
				h('li.act', spanOf(run), ahead(run).length > 0 && press('Вернуть уроки', () => undo(run), draw))
			),
			makeForm({
				fields: {С: dayField(today()), По: dayField(today()), Классы: h('input', {placeholder: 'вся школа, или: 5А, 7, 1–4'})},
				kids: h('p.then', 'Если в учебной группе есть и другие классы, её уроки отменяют в расписании.'),
				build,
				then: draw
			})
		];
	}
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
	// They have final marks alone. Who ends a school gets an overall mark too.
	const examOf = p => `${p.firstGrade} кл. ${spanText(p.firstDay, p.lastDay)}`;
	function examForm() {
		const {year, lastDay: end} = school.year;
		const build = (firstDay, lastDay, grades) => [
			'Экзамены',
			...(grades.match(/\d+/g) || []).flatMap(grade =>
				['EXAM', ...(/^(9|11)$/.test(grade) ? ['OVERALL'] : [])].map(kind => ({
					periodDefined: {
						period: newNumber(),
						year,
						periodKind: `PERIOD_KIND_${kind}`,
						number: 1,
						firstDay,
						lastDay,
						firstGrade: +grade,
						lastGrade: +grade
					}
				}))
			)
		];
		return makeForm({
			fields: {С: dayField(addDays(end, 1)), По: dayField(addDays(end, 35)), Классы: words(20, {value: '9, 11'})},
			build,
			then: draw
		});
	}
	// The founder has named the head by a number alone.
	function secretaryForm() {
		const name = !me.name && words(200, {placeholder: 'Фамилия Имя Отчество'});
		const build = async () => {
			const self = name ? [{personRegistered: (await people()).named(me.person, name.value)}] : [];
			return ['Роль секретаря', ...self, {roleGranted: {person: me.person, role: 'ROLE_SECRETARY', fromDay: today()}}];
		};
		return form(
			'Людей записывает секретарь. Пока его нет, возьмите эту роль себе.',
			name && field('Ваше имя', name),
			build,
			'Взять роль секретаря'
		);
	}
	function subjects() {
		const value = school.subjects.length ? '' : SUBJECTS.replaceAll(', ', '\n'),
			text = h('textarea', {rows: value ? 12 : 3, required: true, value, 'aria-label': 'Предметы'});
		const build = () => [
			'Предметы',
			...[...new Set(text.value.trim().split(/\s*\n\s*/))].map(line => {
				const {name, scale} = readSubject(line);
				return {subjectDefined: {subject: newNumber(), name, scale, marked: true, homework: !NO_HOMEWORK.test(name)}};
			})
		];
		const others = SCALES.slice(1).map(s => `«Проект, ${s.word}»`);
		return form(
			`Предмет в строке. Без отметок ${rangeOf(SCALES[0])} так: ${others.join(' или ')}.`,
			text,
			build,
			'Записать предметы'
		);
	}
	function classes(unused) {
		const now = grade => school.classes.filter(c => c.grade === grade),
			// A new year begins with the classes of the last one, a grade higher.
			usual = i => (old.length ? old.filter(o => o.grade === (i || 1)).length : +(i < 9)),
			counts = Array.from({length: 11}, (x, i) =>
				h('input', {
					type: 'number',
					min: now(i + 1).length,
					max: LETTERS.length,
					value: school.classes.length ? now(i + 1).length : usual(i),
					'aria-label': `${i + 1}-е классы`
				})
			);
		const build = () => {
			const formed = counts.flatMap((c, i) =>
				[...LETTERS]
					.filter(letter => !now(i + 1).some(k => k.letter === letter))
					.slice(0, c.value - now(i + 1).length)
					.map(letter => ({
						day: Math.min(school.year.firstDay, today()),
						classFormed: {classId: newNumber(), year: school.year.year, grade: i + 1, letter, shift: 1}
					}))
			);
			if (!formed.length) throw Error('Все эти классы уже есть.');
			return ['Классы', ...formed];
		};
		const fields = h('div.grades', counts, (c, i) => h('label', h('span', i + 1), c));
		const remove = c => ['Класс', {day: c.day, entryVoided: {ref: c.ref, reason: 'CORRECTION_REASON_SLIP'}}];
		return [
			h('p', loadLink('pupils', 'Загрузить список учеников'), ': классы появятся из него.'),
			unused.length > 0 && h('div.act', 'Пустые классы:', unused, c => press(`Убрать ${c.name}`, () => remove(c), draw)),
			form('Или укажите, сколько классов в каждой параллели:', fields, build, 'Записать классы')
		];
	}

	// Classes go up a grade as a whole. Whoever comes to a class that is there already comes today.
	function pupilForm(pupils, free) {
		const {firstDay: day} = school.year,
			rows = free.map(c => [c, pupils.filter(p => below(c) && classIn(p, below(c)))]).filter(([, all]) => all.length);
		if (!rows.length)
			return [h('p', 'Подойдёт ваш обычный список из Excel: ФИО, класс, дата рождения, родители.'), h('p', loadLink('pupils'))];
		const move = ([c, all], orderNumber) => [
			'Перевод класса',
			...all.map(p => ({day, pupilMoved: {pupil: p.person, fromClass: below(c), toClass: c.classId, orderNumber}}))
		];
		// An entry a class. What is recorded is not sent again if the next one fails.
		const build = async orderNumber => {
			for (; rows.length > 1; rows.shift()) await record(...move(rows[0], orderNumber));
			return move(rows[0], orderNumber);
		};
		return makeForm({
			title: `Перевод с ${dayText(day)}: ${join(rows.map(([c, all]) => `в ${c.name} – ${all.length}`))}`,
			fields: {Приказ: words(60)},
			kids: h('p', 'Кого в этих классах не будет, отчислите или переведите в разделе «Люди».'),
			build,
			then: draw,
			go: 'Перевести'
		});
	}

	// Finds whom a name means, also before his first day and without a role. Returns a question where the user has to say it:
	// a new teacher may have the name of a parent.
	async function identify(name) {
		if (meant.get(name)) return '';
		const found = (await persons({surname: name})).filter(p => !p.grants?.some(g => g.role === 'ROLE_PUPIL')),
			[one, another] = found.filter(p => fullName(p) === name);
		if (!found.length || (one && !another && !one.grants?.every(g => g.role === 'ROLE_GUARDIAN'))) {
			meant.set(name, one?.person || newPerson());
			return '';
		}
		const {told} = await people(),
			known = await Promise.all(found.slice(0, 9).map(async p => [p.person, await told(p)])),
			options = [['', 'Кто это?'], ...known, [newPerson(), 'Новый человек']];
		return h(
			'label.line',
			name,
			chooser(name, options, '', person => meant.set(name, person))
		);
	}
	// Who teaches what in one class, from a day on. A name that the school does not know yet is a new person.
	function teaching() {
		const {firstDay, year} = school.year,
			box = h('div'),
			klass = chooser('Класс', classNames(), shownClass, id => {
				shownClass = id;
				table();
			}),
			options = h('datalist', {id: 'staff'}),
			from = dayField(Math.max(firstDay, today()), () => lines.some(isNew) || table()),
			when = h('label.line', {hidden: true}, 'С какого дня', from.el);
		let lines = [],
			pages = [],
			turn = 0;
		const questions = h('div'),
			nameIn = x => x.input.value.trim().replace(/\s+/g, ' '),
			isNew = x => nameIn(x) !== (x.was?.name || '');
		persons().then(all => {
			const others = all.filter(p => p.grants.some(g => !['ROLE_PUPIL', 'ROLE_GUARDIAN'].includes(g.role)));
			fill(options, [...new Set([...staff.values(), ...others.map(fullName)])], value => h('option', {value}));
		});
		const line = (post, was, name = '') => ({
			post,
			was,
			input: h('input', {list: 'staff', maxlength: 200, placeholder: 'Фамилия Имя Отчество', value: was?.name || name})
		});
		async function table() {
			const mine = ++turn,
				classId = klass.value,
				now = await call('ListPages', {classId, day: from.day});
			// A new class begins with the teachers that it had.
			const before = !now.pages?.length && below(school.classes.find(c => c.classId === classId)),
				had = before ? await call('ListPages', {classId: before}) : {};
			// Another class or day was chosen meanwhile.
			if (mine !== turn) return;
			pages = now.pages || [];
			const posts = [
				{title: 'Классный руководитель', teachers: now.classTeachers},
				...school.subjects.flatMap(({subject, name}) => {
					const of = pages.filter(p => p.subject === subject);
					return of.length
						? of.map(p => ({...p, title: +p.classId ? name : `${name}, ${p.className}`}))
						: {subject, title: name};
				})
			];
			const lastTime = ({subject}) =>
				subject ? had.pages?.find(p => +p.classId && p.subject === subject)?.teachers : had.classTeachers;
			lines = posts.flatMap(post =>
				post.teachers?.length ? post.teachers.map(t => line(post, t)) : line(post, null, lastTime(post)?.[0]?.name)
			);
			const another = line(),
				post = chooser('Ещё один учитель', [['', 'Ещё один учитель'], ...posts.map((p, i) => [i, p.title])], '', i => {
					another.post = posts[i];
				});
			const {grade} = school.classes.find(c => c.classId === classId),
				isOffered = x => x.post.page || x.input.value || isUsual(x.post.title, grade),
				label = x => h('label.line', x.post.title, x.input),
				others = lines.filter(x => !isOffered(x));
			when.hidden = !pages.length;
			fill(
				box,
				lines.filter(isOffered).map(label),
				others.length > 0 && h('details', h('summary', 'Другие предметы'), others.map(label)),
				pages.length > 0 && h('p.line', post, another.input)
			);
			another.input.ariaLabel = 'Ещё один учитель';
			lines.push(another);
		}
		const build = async () => {
			const {ending, named} = await people(),
				changed = lines.filter(isNew),
				names = [...new Set(changed.map(nameIn).filter(Boolean))],
				asked = await Promise.all(names.map(identify)),
				classId = klass.value;
			fill(questions, asked);
			if (asked.some(Boolean)) throw Error('В школе уже есть такие люди. Кто это?');
			const events = names
				.filter(name => unregistered.has(meant.get(name)))
				.map(name => ({personRegistered: named(meant.get(name), name)}));
			for (const x of changed) {
				const name = nameIn(x),
					{subject, page = newNumber()} = x.post || {};
				if (!x.post) throw Error('Чему учит ещё один учитель?');
				if (x.was) {
					const {facts} = await call('GetPerson', {person: x.was.person}),
						post = facts.findLast(({event: e}) =>
							subject ? e.teachingAssigned?.page === page : e.classTeacherAssigned?.classId === classId
						);
					events.push(ending(post, addDays(from.day, -1)));
				}
				if (!name) continue;
				// A class that is new has its teachers from the beginning.
				const post = {teacher: meant.get(name), fromDay: pages.length ? from.day : firstDay};
				if (subject && !x.post.page) events.push({pageOpened: {page, classId, subject, year}});
				events.push(subject ? {teachingAssigned: {...post, page}} : {classTeacherAssigned: {...post, classId}});
			}
			if (!events.length) throw Error('Впишите хотя бы одного учителя.');
			return ['Учителя', ...events];
		};
		table();
		return form(
			staff.size
				? 'Чтобы сменить учителя, впишите другое имя и укажите день. Пустые строки можно заполнить позже.'
				: 'Впишите, кто что ведёт в каждом классе. Пустые строки можно заполнить позже.',
			[
				h(
					'p',
					'Можно и ',
					loadLink('staff', 'загрузить список сотрудников'),
					', а затем ',
					loadLink('timetable', 'расписание'),
					': учителя назначатся по нему.'
				),
				h('div.teaching', h('label.line', 'Класс ', klass), box, when, options, questions)
			],
			build,
			undefined,
			() => {
				unregistered.clear();
				return draw();
			}
		);
	}

	const leaving = me.role === 'ROLE_HEAD' && h('p.then', h('a', {href: '#/export'}, 'Выгрузить школу'));
	column(root, school.name || 'Новая школа', lead, list, leaving);
	await draw();
}
