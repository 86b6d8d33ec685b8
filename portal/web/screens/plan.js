// The week of a class: its timetable, what changed it, and the bells. Head and deputies change it where it stands.
import {
	button,
	chooser,
	column,
	dayField,
	empty,
	fill,
	fullName,
	go,
	h,
	heads,
	initials,
	join,
	region,
	select,
	weeks,
	words
} from '../lib/ui.js';
import {addDays, dayText, monday, WD, weekday} from '../lib/dates.js';
import {call, timetable} from '../lib/api.js';
import {about} from '../lib/store.js';
import {classes, classOf, isOtherYear, me, school, schoolDays, yearDay} from '../lib/me.js';
import {line} from '../lib/form.js';
import away from './away.js';
import {bells} from '../setup/bells.js';
import {employed} from '../lib/staff.js';
import {changeHour} from '../staff/hours.js';
import {freeFor, substituteField, warnOnce} from '../staff/substitute.js';

const isGroup = page => !+page.classId;

export default async function plan(root, id = school.classes[0]?.classId, day = yearDay()) {
	if (!id) {
		root.append(empty('Классов пока нет', 'Их записывают в разделе «Школа».'));
		return;
	}
	// A working Saturday has the lessons of another weekday.
	const isOurs = ({classIds = [], grades = []}) =>
			!(classIds.length + grades.length) || classIds.includes(id) || grades.includes(classOf(id).grade),
		heldAs = d => school.of('calendarDaySet').findLast(set => set.day === d && isOurs(set))?.asWeekday,
		number = d => heldAs(d) || weekday(d) || 7,
		// The first and the last week reach into days on which the class has no pages.
		inYear = d => Math.min(Math.max(d, school.year.firstDay), school.year.lastDay);
	const first = monday(+day),
		usual = schoolDays(first),
		week = Array.from({length: 7}, (x, i) => addDays(first, i)),
		may = me.role !== 'ROLE_SECRETARY',
		grid = region('Расписание'),
		beside = h('div', may && h('p.choice.dim', 'Нажмите на урок или на пустую клетку, чтобы изменить расписание.')),
		turn = (c, d) => go('plan', c, d),
		[{pages = []}, staff] = await Promise.all([
			may ? call('ListPages', {classId: id, day: inYear(usual.at(-1))}) : {},
			employed(first)
		]),
		names = new Map(staff);
	let days = usual,
		warn = warnOnce();

	async function load() {
		// Each day by itself: the teachers of a page are those of the days asked for.
		const answers = await Promise.all(week.map(day => call('GetTimetable', {classId: id, fromDay: day, toDay: day}))),
			lessons = answers.flatMap(a => a.lessons || []),
			strangers = new Set(lessons.map(l => l.substitute).filter(person => +person && !names.has(person)));
		days = week.filter(d => usual.includes(d) || heldAs(d) || lessons.some(l => l.day === d));
		// A substitute may be a new person.
		for (const person of strangers) names.set(person, fullName((await call('GetPerson', {person})).person));
		// Who can take a lesson is offered first.
		if (may && lessons.some(l => +l.absent)) {
			const missed = await timetable({away: true, fromDay: first, toDay: days.at(-1)}),
				isSame = (a, b) => a.day === b.day && a.slot === b.slot && a.page.page === b.page.page;
			for (const l of lessons) l.freeTeachers = missed.find(m => isSame(l, m))?.freeTeachers;
		}
		const name = l => [
			h(l.cancelled ? 's' : 'b', l.page.subjectName),
			h(
				'small',
				join([
					isGroup(l.page) && l.page.className,
					l.room,
					+l.absent
						? 'нужна замена'
						: +l.substitute
							? `замена: ${initials(names.get(l.substitute))}`
							: l.changes && !l.cancelled && 'перенесён'
				])
			)
		];
		const cell = (d, slot) => {
			const here = lessons.filter(l => l.day === d && l.slot === slot);
			return h(
				'td',
				may
					? h('button', {onclick: () => change(d, slot, here)}, h('span.sr', `${dayText(d)}, урок ${slot} `), here.map(name))
					: here.map(name)
			);
		};
		const slots = Array.from({length: Math.max(7, ...lessons.map(l => l.slot + (may ? 1 : 0)))}, (x, i) => i + 1);
		fill(
			grid,
			h(
				'table.week',
				heads(
					'№',
					days.map(d => join([`${WD[weekday(d)]} ${d % 100}`, number(d) % 7 !== weekday(d) && `уроки за ${WD[heldAs(d) % 7]}`]))
				),
				h('tbody', slots, slot => h('tr', h('th', slot), days, d => cell(d, slot)))
			)
		);
	}
	// What stands at that hour already. Groups and classes may share it: then the second press records it.
	async function freeAt({page, room}, day, slot) {
		for (const {person} of page.teachers || []) await freeFor(person, [{day, slot}], warn);
		const all = await Promise.all(
			school.classes.map(async ({classId}) => {
				const lessons = await timetable({classId, fromDay: day, toDay: day});
				return lessons.filter(l => l.slot === slot && (classId === id || (room && l.room === room)));
			})
		);
		const taken = new Set(all.flat().map(l => join([l.page.className, l.page.subjectName, l.room && `каб. ${l.room}`]))),
			text = `${dayText(day)}, урок ${slot}: уже есть ${join([...taken], '; ')}. Если так и нужно, нажмите ещё раз.`;
		if (taken.size) warn(text);
	}
	// An hour of every week: where its teachers are then, and who has its room.
	// Holidays may hide the lessons of the next weeks, so the hours of the timetable are compared, and not the lessons.
	async function warnOfClashes({page, teachers: own = []}, room, day, slot) {
		const {shift = 1} = classOf(id),
			hasShifts = school.of('bellScheduleSet').some(s => s.shift > 1),
			found = new Set();
		const look = async ({classId}) => {
			const {hours: sets = []} = await call('GetTimetable', {classId, fromDay: inYear(day), toDay: inYear(day)}),
				taken = sets.flatMap(({event: {timetableSet: set}}) =>
					(set.hours || []).filter(x => x.weekday === number(day) && x.slot === slot).map(x => ({...x, page: set.page}))
				),
				{pages: theirs = []} = taken.length ? await call('ListPages', {classId, day: inYear(day)}) : {};
			for (const hour of taken) {
				const other = theirs.find(p => p.page === hour.page),
					lesson = join([other?.className, other?.subjectName]);
				if (hour.page === page) throw Error('Этот урок уже стоит здесь.');
				for (const t of own.filter(x => other?.teachers?.some(y => y.person === x.person)))
					found.add(`${initials(t.name)} в это время ведёт урок: ${lesson}`);
				if (room && hour.room?.toLowerCase() === room.toLowerCase()) found.add(`Кабинет ${room} занят: ${lesson}`);
			}
		};
		// A shift with bells of its own has its first lesson at another time.
		await Promise.all(school.classes.filter(c => !hasShifts || (c.shift || 1) === shift).map(look));
		const text = `${[...found].sort().join('. ')}. Если так и нужно, нажмите ещё раз.`;
		if (found.size) warn(text, page);
	}
	const done = () => {
		fill(beside);
		return load();
	};

	function change(d, slot, here) {
		warn = warnOnce();
		const place = h('div'),
			page = select(pages.map(p => [p.page, isGroup(p) ? `${p.subjectName}, ${p.className}` : p.subjectName]));
		// Lessons before that day stay as they were.
		const set = async (of, isThere, room) => [
			'Расписание',
			...(await changeHour({classId: id, page: of, day: inYear(d)}, {weekday: number(d), slot, room}, isThere))
		];
		const acts = l => {
			const at = {page: l.page.page, slot},
				own = (l.page.teachers || []).map(t => [t.person, initials(t.name)]),
				others = [...names].filter(([person]) => !own.some(t => t[0] === person)),
				who = substituteField(others, l.freeTeachers),
				why = title => ({[title]: words(200)}),
				ask = (text, fields, build) => button(text, () => fill(place, line(fields, text, build, done)));
			return h(
				'p.act',
				h('b', l.page.subjectName),
				join(own.map(t => t[1])),
				// It is moved back from where it was.
				(l.cancelled || l.substitute) &&
					ask(l.cancelled ? 'Вернуть урок' : 'Отменить замену', why('Почему'), text => [
						'Отмена',
						{
							day: d,
							entryVoided: {ref: l.changes.at(-1), reason: 'CORRECTION_REASON_OTHER', reasonPart: about(me.person, text)}
						}
					]),
				!l.changes &&
					own.length > 0 &&
					ask('Замена', {'Кто ведёт урок': who.el, Вместо: select(own)}, async (chosen, absent) => {
						const [substitute, ...registration] = await who.read();
						await freeFor(substitute, [l], warn);
						const set = {...at, absent, substitute, fromDay: d, toDay: d};
						return ['Замена', ...registration, {day: d, substitutionSet: set}];
					}),
				!l.changes &&
					ask('Перенести', {День: dayField(d), Урок: words(2, {value: slot})}, async (toDay, toSlot) => {
						await freeAt(l, toDay, +toSlot);
						return ['Перенос', {day: d, lessonMoved: {...at, toDay, toSlot: +toSlot}}];
					}),
				!l.changes &&
					ask('Отменить урок', why('Почему его не будет'), text => [
						'Отмена урока',
						{day: d, lessonCancelled: {...at, reasonPart: about(me.person, text)}}
					]),
				ask('Убрать из расписания', {[`С ${dayText(d)} этого урока не будет ни в одну неделю.`]: ''}, () => set(at.page, false))
			);
		};
		const fields = {[`Добавить урок с ${dayText(d)}`]: page, Кабинет: h('input', {maxlength: 20})},
			build = async (of, room) => {
				const {pages: then = []} = await call('ListPages', {classId: id, day: inYear(d)});
				await warnOfClashes(then.find(p => p.page === of) || {page: of}, room, d, slot);
				return set(of, true, room);
			},
			add = () => fill(place, line(fields, 'Добавить', build, done));
		fill(
			beside,
			h('h2', `${dayText(d)}, урок ${slot}`),
			here.map(acts),
			place,
			here.length > 0 && button('Добавить ещё урок', add)
		);
		if (!here.length) add();
	}

	await load();
	column(
		root,
		['Расписание', h('span', school.year.label)],
		!may && !isOtherYear() && (await away()),
		h(
			'div.tools',
			chooser('Класс', classes(), id, c => turn(c, first)),
			weeks(first, days.at(-1), d => turn(id, d)),
			may && h('a', {href: `#/groups/${id}`}, 'Учебные группы'),
			may && h('a', {href: '#/load/timetable'}, 'Загрузить расписание')
		),
		grid,
		beside,
		h('h2', 'Звонки'),
		bells(classOf(id), usual, may)
	);
}
