// The steps of «Школа» for the year, its periods and its exams.
import {addDays, spanText, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {inYear, isEnd, isFor, me, periodsOf, periodText, refresh, school} from '../lib/me.js';
import {newNumber} from '../lib/store.js';
import {dayField, fill, go, h, join, select, words} from '../lib/ui.js';
import {publicHolidays} from './holidays.js';
import {calendarDays, checkLength, noLessons, readClassNames, voidDay, weekdaysIn, whoseText} from './special_days.js';
import {holidaysBetween, nextTerm, STAGES, termsOfStages} from './stages.js';

/** @typedef {import('../lib/me.js').Period} Period */

// The usual first and last days of the periods, as month * 100 + day, with 10000 more in the next calendar year.
/** @type {Record<string, number[][]>} */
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
	],
	HALF_YEAR: [
		[901, 1230],
		[10111, 10526]
	]
};
/** @type {Record<string, string>} */
const KINDS = {QUARTER: 'четверти', TRIMESTER: 'триместры', HALF_YEAR: 'полугодия'};
// The winter holidays, which lie within the second trimester.
const WINTER = [1231, 10110];
// Pupils who finish these grades get overall marks.
const LAST_GRADES = [9, 11];

/** @type {(year: string, kind: string, number: number, days: number[], grades?: number[]) => Api.NewEvent} */
const newPeriod = (year, kind, number, [firstDay, lastDay], [firstGrade, lastGrade] = [0, 0]) => ({
	periodDefined: {period: newNumber(), year, periodKind: `PERIOD_KIND_${kind}`, number, firstDay, lastDay, firstGrade, lastGrade}
});
/** @param {string} kind */
const periodsOfKind = kind => school.periods.filter(p => p.periodKind === `PERIOD_KIND_${kind}`);

/** A stage usually divides its year as it did before. @param {number[]} stage its first and last grade */
function usualKind([first, last]) {
	const had = school.classes.filter(c => first <= c.grade && c.grade <= last).flatMap(c => periodsOf(c.grade)),
		ofSchool = periodsOfKind('TRIMESTER').length ? 'TRIMESTER' : 'QUARTER';
	return Object.keys(KINDS).find(kind => had.some(p => p.periodKind === `PERIOD_KIND_${kind}`)) || (first >= 10 ? 'HALF_YEAR' : ofSchool);
}

/**
 * The kind of periods of each stage, and the days of the kinds that are chosen.
 * @param {number} y the calendar year in which the school year begins
 * @param {number} [weekDays] of the year before
 */
function termFields(y, weekDays) {
	const schoolDayUpTo = (/** @type {number} */ day) => (weekDays ? weekdaysIn(addDays(day, -2), day, weekDays).at(-1) : 0) || day,
		fieldsOf = (/** @type {number[]} */ [first, last]) => [y * 10000 + first, schoolDayUpTo(y * 10000 + last)].map(d => dayField(d)),
		fields = Object.fromEntries(Object.entries(TERMS).map(([kind, spans]) => [kind, spans.map(fieldsOf)])),
		winter = WINTER.map(d => dayField(y * 10000 + d)),
		choices = STAGES.map(stage => select(Object.entries(KINDS), {onchange: drawDays}, usualKind(stage))),
		dates = h('div');
	// Half-years beside shorter periods take their days from those.
	function typedKinds() {
		const shorter = ['QUARTER', 'TRIMESTER'].filter(kind => choices.some(choice => choice.value === kind));
		return shorter.length ? shorter : ['HALF_YEAR'];
	}
	function drawDays() {
		const kinds = typedKinds();
		fill(
			dates,
			kinds.map(kind => [
				h('p.term', `Даты, ${KINDS[kind]}:`),
				fields[kind].map(([a, b], i) => h('p.line.term', h('b', ['I', 'II', 'III', 'IV'][i]), a.el, '–', b.el))
			]),
			kinds[0] === 'TRIMESTER' && [h('p.term', 'Зимние каникулы:'), h('p.line.term', h('b'), winter[0].el, '–', winter[1].el)],
			kinds[0] !== 'HALF_YEAR' && choices.some(choice => choice.value === 'HALF_YEAR') && h('p.term.dim', 'Полугодия разделяют зимние каникулы.')
		);
	}
	drawDays();
	/** halves: the half-years, also if no stage has them. */
	function read() {
		const days = Object.fromEntries(typedKinds().map(kind => [kind, fields[kind].map(pair => pair.map(f => f.day))])),
			first = Math.min(...Object.values(days).map(spans => spans[0][0])),
			last = Math.max(...Object.values(days).map(spans => spans[spans.length - 1][1])),
			[before, after] = days.QUARTER ? [days.QUARTER[1][1], days.QUARTER[2][0]] : [addDays(winter[0].day, -1), addDays(winter[1].day, 1)],
			all = {HALF_YEAR: [[first, before], [after, last]], ...days};
		return {first, last, terms: termsOfStages(choices.map(choice => choice.value), all), halves: termsOfStages(STAGES.map(() => 'HALF_YEAR'), all)};
	}
	return {kids: [STAGES.map((stage, i) => h('label.line.term.stage', h('span', `${join(stage, '–')} классы`), choices[i])), dates], read};
}

/** Opens the year after the last, unless the chosen one has no periods yet. @param {import('./step.js').Setup} setup */
function yearForm({draw, toChecklist}) {
	const isOpen = !school.periods.length && school.year?.lastDay >= today(),
		newest = isOpen ? school.year : school.years.at(-1),
		id = isOpen ? school.year.year : newNumber(),
		y = newest ? Math.floor(newest.firstDay / 10000) + +!isOpen : Math.floor(today() / 10000) - +(today() % 10000 < 600),
		stages = termFields(y, newest?.weekDays),
		holidays = h('input', {type: 'checkbox', checked: true}),
		week = select(Object.entries({5: 'пять дней', 6: 'шесть дней'}), {}, String(newest?.weekDays));
	function build() {
		const {first, last, terms, halves} = stages.read(),
			weekDays = +week.value;
		checkLength(first, last);
		const opened = {year: id, label: `${y}/${(y + 1) % 100}`, firstDay: first, lastDay: last, weekDays},
			ofState = holidays.checked ? publicHolidays(opened) : [],
			breaks = holidaysBetween([...terms, ...halves], weekDays).filter(({day}) => !ofState.includes(day)),
			events = [
				...(isOpen ? [] : [{schoolYearOpened: opened}]),
				...terms.map(term => ({periodDefined: {period: newNumber(), year: id, ...term}})),
				newPeriod(id, 'YEAR', 1, [first, last])
			];
		if (me.level < LEVEL_OF_PROMISES && breaks.some(day => day.grades))
			throw Error('Разные каникулы по классам пока не записываются. Попросите администратора завершить обновление журнала.');
		return [
			'Учебный год',
			...events.map(event => ({day: Math.min(first, today()), ...event})),
			...[...breaks, ...ofState.map(day => ({day}))].map(noLessons)
		];
	}
	async function showYear() {
		if (toChecklist && newest) return go('year');
		if (isOpen || !newest) return draw();
		await refresh();
		return location.assign(inYear(id, '#/start'));
	}
	return form({
		kids: [
			h('p', 'Выберите, на какие периоды делится год.'),
			stages.kids,
			!isOpen && h('label.line.term', 'Учебная неделя', week),
			h('label.line.term', holidays, 'Нет уроков в государственные праздники: 4 ноября, 23 февраля, 8 марта, 1 и 9 мая')
		],
		build,
		go: isOpen ? 'Записать периоды' : 'Открыть год',
		then: showYear
	});
}

/** Records a corrected year or period. @type {(kind: string, fact: Period | import('../lib/me.js').Year) => Api.NewEvent} */
function correction(kind, {day, ref, ...fields}) {
	const said = {...fields, name: undefined, short: undefined};
	return {day, replaces: ref, correctionReason: 'CORRECTION_REASON_SLIP', [kind]: said};
}

/** @param {Period[]} periods */
function breakDays(periods) {
	const terms = periods.filter(p => !isEnd(p));
	for (const p of terms) {
		const next = nextTerm(terms, p);
		if (next && next.firstDay <= p.lastDay) throw Error(`${p.name} и ${next.name} пересекаются. Проверьте даты.`);
	}
	return holidaysBetween(terms, school.year.weekDays);
}

/** The holidays follow the periods. @param {Period[]} periods with their new days */
function movedHolidays(periods) {
	const [before, after] = [school.periods, periods].map(breakDays),
		free = calendarDays().filter(set => set.noLessons),
		stay = [...after, ...publicHolidays(school.year).map(day => ({day}))],
		/** @type {(list: import('./stages.js').Holiday[], one: import('./stages.js').Holiday) => boolean} */
		has = (list, one) => list.some(other => other.day === one.day && whoseText(other) === whoseText(one)),
		ended = free.filter(set => has(before, set) && !has(stay, set)),
		kept = free.filter(set => !ended.includes(set));
	return [...ended.map(voidDay), ...after.filter(one => !has(before, one) && !has(kept, one) && !has(kept, {day: one.day})).map(noLessons)];
}

/** @param {Period[]} periods those of school.periods, with their new days */
function correctedPeriods(periods) {
	const wrong = periods.find(p => p.firstDay > p.lastDay);
	if (wrong) throw Error(`${periodText(wrong)}: последний день раньше первого. Проверьте год в датах.`);
	const old = (/** @type {Period} */ p) => school.periods[periods.indexOf(p)],
		changed = periods.filter(p => p.firstDay !== old(p).firstDay || p.lastDay !== old(p).lastDay);
	if (!changed.length) throw Error('Даты не изменились.');
	// The journal validates one event after the other, so a period gives up its days before its neighbour takes them.
	const inTurn = [];
	while (changed.length) {
		/** @type {(p: Period, q: Period) => boolean} */
		const takes = (p, q) => p !== q && p.periodKind === q.periodKind && p.firstDay <= old(q).lastDay && old(q).firstDay <= p.lastDay,
			next = changed.findIndex(p => !changed.some(q => p.firstGrade === q.firstGrade && takes(p, q)));
		inTurn.push(...changed.splice(Math.max(next, 0), 1));
	}
	const {year} = school,
		taught = periods.filter(p => !/EXAM|OVERALL/.test(p.periodKind)),
		isMoved = (/** @type {'firstDay' | 'lastDay'} */ end) => taught.some(p => old(p)[end] === year[end] && p[end] !== year[end]),
		firstDay = Math.min(...taught.map(p => p.firstDay), isMoved('firstDay') ? Infinity : year.firstDay),
		lastDay = Math.max(...taught.map(p => p.lastDay), isMoved('lastDay') ? 0 : year.lastDay),
		isSame = firstDay === year.firstDay && lastDay === year.lastDay;
	checkLength(firstDay, lastDay);
	return [
		...(isSame ? [] : [correction('schoolYearOpened', {...year, firstDay, lastDay})]),
		...inTurn.map(p => correction('periodDefined', p))
	];
}

/** @param {() => unknown} draw */
function datesForm(draw) {
	const holidays = h('input', {type: 'checkbox', checked: true}),
		typed = new Set();
	// A half-year or year that began or ended with a quarter follows it, unless somebody has typed its own day.
	/** @type {(p: Period, end: 'firstDay' | 'lastDay', label: string) => ReturnType<typeof dayField>} */
	function endField(p, end, label) {
		const own = dayField(p[end], () => {
			const followers = rows.filter(row => row.p[end] === p[end]).map(row => row[end]);
			if (own.day && own === followers.at(-1)) followers.forEach(other => typed.has(other) || other.set(own.day));
			typed.add(own);
		});
		own.el.firstChild.setAttribute('aria-label', `${periodText(p)}: ${label}`);
		return own;
	}
	const rows = school.periods.map(p => ({p, firstDay: endField(p, 'firstDay', 'с'), lastDay: endField(p, 'lastDay', 'по')})),
		rank = (/** @type {Period} */ p) => +isEnd(p) * 100 + (p.firstGrade || 0);
	function build() {
		const periods = rows.map(row => ({...row.p, firstDay: row.firstDay.day, lastDay: row.lastDay.day})),
			corrected = correctedPeriods(periods),
			moved = movedHolidays(periods);
		return ['Даты периодов', ...corrected, ...(holidays.checked ? moved : [])];
	}
	return form({
		kids: [
			h('p', 'Даты можно исправить, пока за период не подписана ни одна страница. Средние пересчитаются по новым датам.'),
			[...rows]
				.sort((a, b) => rank(a.p) - rank(b.p))
				.map(row => h('p.line.term.dates', h('span', periodText(row.p)), row.firstDay.el, '–', row.lastDay.el)),
			h('label.line.term', holidays, 'Сдвинуть и каникулы между ними')
		],
		build,
		then: draw
	});
}

/** Exams have only final marks. @param {() => unknown} draw */
function examForm(draw) {
	const {year, lastDay: end} = school.year;
	/** @type {(firstDay: number, lastDay: number, text: string) => unknown[]} */
	function build(firstDay, lastDay, text) {
		const names = readClassNames(text),
			wrong = names.find(({grades}) => !grades.length);
		if (wrong || !names.length) throw Error(`«${wrong?.name || text}» – не параллель. Напишите так: 5–8, 10.`);
		const events = [...new Set(names.flatMap(({grades}) => grades))].flatMap(grade =>
			['EXAM', ...(LAST_GRADES.includes(grade) ? ['OVERALL'] : [])].flatMap(kind => {
				const had = periodsOfKind(kind).filter(p => isFor(p, grade)),
					stands = had.some(p => kind === 'OVERALL' || (p.firstDay === firstDay && p.lastDay === lastDay));
				return stands ? [] : newPeriod(year, kind, had.length + 1, [firstDay, lastDay], [grade, grade]);
			})
		);
		if (!events.length) throw Error('Эти экзамены уже записаны.');
		return ['Экзамены', ...events];
	}
	const fields = {С: dayField(addDays(end, 1)), По: dayField(addDays(end, 35)), Классы: words(40, {value: join(LAST_GRADES)})};
	return form({fields, build, then: draw});
}

/** The grades that have exams on the same days are listed together. */
function examsText() {
	const exams = periodsOfKind('EXAM').sort((a, b) => a.firstGrade - b.firstGrade),
		span = (/** @type {Period} */ p) => spanText(p.firstDay, p.lastDay),
		grades = (/** @type {Period} */ p) => join([...new Set([p.firstGrade, p.lastGrade])], '–') || 'все';
	return [...new Set(exams.map(span))].map(days => `${join(exams.filter(p => span(p) === days).map(grades))} кл. ${days}`).join('; ');
}

/** @param {import('./step.js').Setup} setup @returns {import('./step.js').Step[]} */
export default function periodSteps(setup) {
	const {draw} = setup,
		{year, years, periods} = school,
		newestEnd = Number(years.at(-1)?.lastDay),
		terms = periods.filter(p => /QUARTER|TRIMESTER/.test(p.periodKind));
	return [
		{
			key: 'year',
			title: 'Учебный год',
			done: newestEnd >= today() && (periods.length || year.lastDay < today()) && year.label,
			form: () => yearForm(setup),
			more: newestEnd < addDays(today(), 90) && 'Открыть следующий'
		},
		{
			key: 'periods',
			title: 'Даты периодов',
			done: year && (join((terms.length ? terms : periods).map(p => spanText(p.firstDay, p.lastDay))) || 'нет'),
			form: () => datesForm(draw),
			more: periods.length > 0 && 'Исправить'
		},
		{key: 'exams', title: 'Экзамены', done: year && (examsText() || 'нет'), form: () => examForm(draw), more: 'Добавить'}
	];
}
