// The steps that prepare the next school year.
import {persons} from '../lib/api.js';
import {monday} from '../lib/dates.js';
import {inYear, isEnd, me, yearDay} from '../lib/me.js';
import {bindsNames} from '../lib/proxy.js';
import {allAbsences, staff} from '../lib/staff.js';
import {fullName, initials, join, many, pupilCount} from '../lib/ui.js';
import {summerDay} from '../lib/years.js';
import {hasBells} from './bell_rows.js';
import {lackOf} from './step.js';
import {readPosts, withoutPages} from '../staff/assignments.js';
import {teachingState} from '../teaching/state.js';
import {firstOf, isWaiting, READY_BY} from '../year/results.js';

/**
 * @typedef {import('../lib/me.js').School} School
 * @typedef {import('../year/results.js').Pupil} Pupil
 * @typedef {import('../year/results.js').Year} Year
 * @typedef {Omit<import('../year/ending.js').Step, 'title' | 'due'>} State
 */

/** Each step's key, title and day, and its text while the step cannot begin. @type {[string, string, number, string][]} */
const STEPS = [
	['calendar', 'Календарь и звонки', 816, ''],
	['classes', 'Классы и ученики', 820, 'После календаря. Классы сохранят букву и смену'],
	['timetable', 'Расписание', 825, 'После классов'],
	['load', 'Нагрузка', 826, 'После классов. Журнал предложит её по прошлому году'],
	['staff', 'Сотрудники', 827, 'После нагрузки будет видно, кто остался без уроков'],
	['groups', 'Группы', 830, 'После нагрузки'],
	['codes', 'Коды входа', 901, 'Новым семьям и учителям'],
	['plans', 'Тематические планы', READY_BY, 'После нагрузки. Учителя смогут взять прошлогодние']
];

/** @param {School} coming @returns {State} */
function calendar({year, periods, classes}) {
	const hasPeriods = periods.some(p => !isEnd(p)),
		silent = lackOf(
			'Нет звонков',
			classes.filter(c => !hasBells(c, monday(yearDay(year))))
		),
		lack = hasPeriods ? silent : 'Нет учебных периодов';
	return {
		isDone: !lack,
		text: hasPeriods ? 'Год открыт, учебные периоды заданы' : 'Год открыт',
		lack,
		links: [[lack ? 'Задать' : 'Изменить', inYear(year.year, `#/start/${!hasPeriods ? 'year' : silent ? 'bells' : 'days'}`)]]
	};
}

/** @type {(ending: Year, coming: School, old: Pupil[], pupils: Api.Person[], newcomers: number) => State} */
function classesAndPupils(ending, {year, classes}, old, pupils, newcomers) {
	const form = [classes.length || !old.length ? 'Записать классы' : 'Записать заранее', inYear(year.year, '#/start/classes')],
		list = ['Загрузить новых учеников', inYear(year.year, '#/load/pupils/year')],
		move = ['Перевести учеников', inYear(ending.year, '#/council/moves')],
		waiting = old.filter(isWaiting).length,
		text = classes.length
			? `${many(classes.length, 'класс', 'класса', 'классов')}, ${pupilCount(pupils.length)}, из них новых: ${newcomers}`
			: 'Классы появятся сами при переводе учеников, с прежними буквами и сменами';
	if (waiting) return {text, lack: `Ждут перевода: ${pupilCount(waiting)}`, links: [move]};
	if (!classes.length) return {text, links: [form]};
	const lack =
		lackOf(
			'Нет учеников',
			classes.filter(c => !pupils.some(p => p.grants?.some(g => g.classId === c.classId)))
		) ||
		(old.some(p => p.grade === 1) && !classes.some(c => c.grade === 1) && 'Нет первых классов');
	return {text, isDone: !lack, lack, links: lack ? [list, form] : [['Добавить', list[1]]]};
}

/** @param {School} coming @param {import('../teaching/lines.js').Line[]} taught @returns {State} */
function timetable({year, classes}, taught) {
	const without = classes.filter(c => !taught.some(l => l.page?.isTimetabled && l.classIds.includes(c.classId))),
		plan = inYear(year.year, '#/plan'),
		links = [
			['Загрузить', inYear(year.year, '#/load/timetable/year')],
			['Составить здесь', plan]
		];
	if (!without.length) return {isDone: true, text: 'Есть у всех классов', links: [['Изменить', plan]]};
	return without.length < classes.length
		? {lack: lackOf('Нет расписания', without), links}
		: {text: 'Ещё нет. Без него дневники будут пустыми', links};
}

/** @param {Year} year @param {object[]} idle @returns {State} */
const staffState = ({year}, idle) => ({
	isDone: !idle.length,
	text: idle.length
		? `Без уроков в новом году: ${firstOf(idle.map(p => initials(fullName(p))))}`
		: 'У всех учителей есть уроки',
	links: [['Проверить', inYear(year, '#/staff')]]
});

/** Some families never sign in, so the step waits only for the first. @type {(year: Year, teachers: Api.Person[], guardians: Api.Person[], newcomers: Api.Person[]) => State} */
function codes({year}, teachers, guardians, newcomers) {
	const inside = new Set(guardians.filter(p => p.hasPassword).flatMap(p => (p.grants || []).map(g => g.pupil))),
		families = newcomers.filter(p => !p.hasPassword && !inside.has(p.person)).length,
		outside = teachers.filter(p => !p.hasPassword).length,
		whom = join(
			[
				families && many(families, 'новой семье', 'новым семьям', 'новым семьям'),
				outside && many(outside, 'учителю', 'учителям', 'учителям')
			],
			' и '
		);
	return {
		isDone: !outside && (!families || families < newcomers.length),
		text: whom ? `Нужны ${whom}` : 'Учителя и новые семьи вошли в журнал',
		...(me.role === 'ROLE_DEPUTY'
			? {lack: whom && 'Их печатает секретарь или директор'}
			: {links: [['Напечатать', inYear(year, '#/codes')]]})
	};
}

/** @param {Year} ending @param {?School} coming @param {Pupil[]} old @returns {Promise<Record<string, State | false>>} */
async function states(ending, coming, old) {
	if (!coming)
		return {
			calendar: {text: 'Журнал предложит четверти и каникулы', links: [['Открыть год', inYear(ending.year, '#/start/year')]]}
		};
	if (!coming.classes.length) return {calendar: calendar(coming), classes: classesAndPupils(ending, coming, old, [], 0)};
	/** @type {(role: string) => Promise<Api.Person[]>} */
	const having = role => persons({role, day: yearDay(coming.year)});
	const {year} = coming,
		[pupils, guardians, teachers, idle, {load, groups, plans, taught}] = await Promise.all([
			having('ROLE_PUPIL'),
			having('ROLE_GUARDIAN'),
			having('ROLE_SUBJECT_TEACHER'),
			Promise.all([readPosts(year.year), staff(yearDay(year)), allAbsences()]).then(read => withoutPages(...read)),
			teachingState(coming)
		]),
		hours = timetable(coming, taught),
		placed = pupils.filter(p => p.grants?.some(g => coming.classes.some(c => c.classId === g.classId))),
		known = new Set(old.map(p => p.pupil)),
		newcomers = placed.filter(p => !known.has(p.person)),
		busy = teachers.filter(t => !idle.some(p => p.person === t.person)),
		isTaught = !!load.text;
	return {
		calendar: calendar(coming),
		classes: classesAndPupils(ending, coming, old, placed, newcomers.length),
		load: {
			...load,
			text: load.text || 'Предметы и учителя предложены по прошлому году',
			links: [
				[load.isDone ? 'Изменить' : 'Продолжить', inYear(year.year, '#/teaching')],
				['Загрузить из файла', inYear(year.year, '#/load/timetable/year')]
			]
		},
		staff: isTaught && staffState(year, idle),
		groups: isTaught && {...groups, links: [[groups.isDone ? 'Изменить' : 'Разделить', inYear(year.year, '#/groups')]]},
		// A teaching load that is recorded first would differ from the file on many pages.
		timetable: isTaught || hours.isDone ? hours : {...hours, text: 'Если файл готов, загрузите его до нагрузки: он назначит учителей'},
		codes: isTaught && codes(year, busy, guardians, newcomers),
		plans: isTaught && plans
	};
}

/** @param {Year} ending @param {?School} coming @param {Pupil[]} old the pupils of the ending year */
export async function comingSteps(ending, coming, old) {
	const known = await states(ending, coming, old),
		steps = STEPS.filter(([key]) => key !== 'codes' || !bindsNames());
	return steps.map(([key, title, by, text]) => ({title, due: summerDay(ending, by), ...(known[key] || {text})}));
}
