// The panel beside the table that announces, moves or cancels a work. Its days show the other tests of the class.
import {call, timetable, whole} from '../lib/api.js';
import {nameOf, workOf, WORKS} from '../lib/book.js';
import {addDays, dayText, month, shortDay, today, WD, weekday} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {isPast, lessonLimit} from '../lib/limits.js';
import {holds, me, periodsOf, school} from '../lib/me.js';
import * as store from '../lib/store.js';
import {chooser, fill, h, inSentence, join, small} from '../lib/ui.js';
import {instead} from './lesson.js';
import {said, sent} from './lessonbox.js';

/** @import {Announced, Book, Lesson} from '../lib/book.js' */
/** @import {Period} from '../lib/me.js' */
/** @typedef {import('./model.js').Page} Page */
/** @typedef {{workKind: string, weight: number, title: string, dueDay: number}} Plan */

const TEST = 'WORK_KIND_TEST',
	DAYS_AT_ONCE = 62,
	// This many days before a period ends, the teacher can plan for the next one.
	DAYS_BEFORE_END = 14;
// Below this level the journal takes an announcement only as homework, whose text is the work's name.
const hasEvent = () => me.level >= LEVEL_OF_SIGNATURES;
/** Works of a lower weight are shown, but cause no warning. @param {Api.PlannedWork} work */
const isTest = work => workOf(work.workKind)[1] >= workOf(TEST)[1];
/** @param {Api.PlannedWork} work */
const keyOf = work => `${work.day}/${work.workKind}`;
/** @type {(page: Page, day: number) => boolean} */
const mayPlan = (page, day) => !!page.may?.grants.some(g => (g.role === 'ROLE_SUBJECT_TEACHER' && holds(g)) || (day >= today() && holds(g, day)));
/** @param {Book} book */
const lastHeld = book => book.lessons.findLast(l => l.isHeld && !isPast(lessonLimit(l.day)));

/** A new kind brings its usual weight. @param {string} workKind @param {number} [chosen] */
export function kindAndWeight(workKind, chosen) {
	const weight = chooser('Вес', [1, 2, 3, 4, 5].map(n => [n, `вес ${n}`]), chosen || workOf(workKind)[1]),
		kind = chooser('Вид работы', WORKS.map(w => [w[0], w[3]]), workKind, () => {
			weight.value = workOf(kind.value)[1];
		});
	return [kind, weight];
}

/**
 * Records the plan in place of the old work. Without a plan, cancels the old work.
 * @type {(page: Page, lessons: import('./lesson.js').Lessons, old?: Announced, plan?: Plan) => void}
 */
function record(page, lessons, old, plan) {
	const at = lastHeld(page.book()),
		name = workOf((plan || old)?.workKind)[3],
		isCorrection = old && plan && !old.isFromHomework,
		entry = {role: page.may?.role, page: page.id, pupil: page.here.pupil, plans: (plan || old)?.workKind},
		events = old ? [{day: old.announcedDay, ...instead(old.ref, isCorrection ? {workPlanned: {page: page.id, ...plan}} : '')}] : [];
	/** @type {Api.NewEvent} */
	const anew = hasEvent()
		? {workPlanned: {page: page.id, ...plan}}
		: {day: at?.day, homeworkSet: {lesson: at?.lesson, text: name, dueDay: plan?.dueDay}};
	// The roll call has created a column for the work, which would stay empty.
	if (old?.column && plan?.dueDay !== old.day) {
		const {lesson, work} = old.column,
			removal = {day: lesson.day, ...instead(work.ref, '')};
		// The queue looks for another device's marks in one lesson of an entry, and homework belongs to another lesson.
		if (old.isFromHomework) lessons.record(lesson, [removal], 'столбец работы убран', 0);
		else {
			events.unshift(removal);
			Object.assign(entry, {slot: lesson.slot, works: [work.work]});
		}
	}
	store.append({
		...entry,
		events: plan && !isCorrection ? [...events, anew] : events,
		what: `${page.title}: ${inSentence(name)} ${plan ? dayText(plan.dueDay) : `${dayText(old?.day)}, отмена`}`,
		due: plan && at && !hasEvent() ? lessonLimit(at.day) : 0
	});
}

/** @type {(page: Page, period: Period) => boolean} */
const isOther = (page, {period}) => period !== page.period?.period;
/** Returns the periods in which the teacher can choose a day. @param {Page} page */
function periodsToPlan(page) {
	const all = page.period && hasEvent() ? periodsOf(page.grade) : [/** @type {Period} */ (page.period || school.year)],
		coming = all.filter(period => period?.lastDay > today());
	return coming.filter((period, i) => !i || !isOther(page, period) || coming[i - 1].lastDay <= addDays(today(), DAYS_BEFORE_END));
}

/** The lessons to come in a period, and its works if they can be read. @param {Page} page @param {Period} period */
async function readDays(page, period) {
	const {firstDay, lastDay} = period,
		request = {page: page.id, fromDay: firstDay, toDay: lastDay},
		others = hasEvent() && call('ListOtherWorks', request).catch(() => null),
		unseen = isOther(page, period) ? whole('GetPage', request).catch(() => null) : null,
		reads = [],
		all = [];
	for (let day = Math.max(firstDay, addDays(today(), 1)); day <= lastDay; day = addDays(day, 1)) all.push(day);
	// Without a network the next three weeks are known, which the page itself has read.
	for (let i = 0; i < all.length; i += DAYS_AT_ONCE)
		reads.push(timetable({fromDay: all[i], toDay: all[i + DAYS_AT_ONCE - 1] || lastDay}).catch(() => []));
	const lessons = [page.timetable, ...(await Promise.all(reads))].flat().filter(l => l.page?.page === page.id && !+l.lesson),
		answer = await others;
	return {
		// A page without a timetable may have a lesson on any working day.
		days: all.filter(day => mayPlan(page, day) && (lessons.length ? lessons.some(l => l.day === day) : weekday(day))),
		own: (await unseen)?.plannedWorks || [],
		others: answer ? answer.works || [] : null
	};
}

/**
 * @param {Page} page
 * @param {Announced | undefined} old the work that is changed
 * @param {Plan} plan follows the fields
 * @param {{typed: () => void, done: (plan?: Plan) => void, close: (() => void) | false}} host
 */
function makeForm(page, old, plan, host) {
	const [kind, weight] = kindAndWeight(plan.workKind, plan.weight),
		title = h('input.wide', {maxlength: 200, value: plan.title}),
		[warning, note, rows, go] = [h('p.warn.do', {role: 'status'}), h('p.dim'), h('tbody'), h('button.go')],
		periods = periodsToPlan(page),
		/** @type {Api.PlannedWork[]} */ own = page.book().announced;
	/** @type {Awaited<ReturnType<typeof readDays>>[]} */
	let parts = [];
	/** @param {number} day */
	const on = day => parts.flatMap(part => part.others || []).filter(w => w.day === day);
	function draw() {
		const day = plan.dueDay,
			isMove = !!old && day !== old.day,
			isTaken = day !== old?.day && own.some(w => w.day === day && w.workKind === plan.workKind),
			// While a free day is chosen, the clash on the work's current day is shown as the reason for the move.
			crowded = [day, old?.day || 0].find(d => on(d).some(isTest)) || 0,
			clashes = [...new Set(on(crowded).filter(isTest).map(w => inSentence(w.subjectName)))],
			to = day ? `на ${WD[weekday(day)]} ${dayText(day)}` : '';
		if (isTaken) fill(warning, 'Такую работу вы на этот день уже объявили.');
		else fill(warning, clashes.length > 0 && `${dayText(crowded)} у ${page.name} ещё одна контрольная: ${join(clashes)}. Лучше выбрать другой день.`);
		go.disabled = !day || isTaken || (!!old && !isMove && plan.title === (old.title || ''));
		fill(go, go.disabled ? (old ? 'Для переноса выберите день' : 'Выберите день') : !old ? `Объявить ${to}` : isMove ? `Перенести ${to}` : 'Записать');
		fill(note, isMove ? 'Семьи увидят новый день в дневнике.' : 'Семьи видят работу в дневнике.', page.isMarked && ' Столбец для отметок появится в день работы сам.');
		for (const tr of rows.children) tr.classList.toggle('on', tr.querySelector('input').checked);
	}
	/** @param {number} day */
	function row(day) {
		const names = join([...new Set(on(day).map(w => (isTest(w) ? w.subjectName : `${w.subjectName} (${workOf(w.workKind)[4]})`)))]),
			mine = own.some(w => w.day === day) && h('b', names ? ' и ваша' : 'ваша'),
			radio = h('input', {type: 'radio', name: 'day', value: day, checked: day === plan.dueDay}),
			label = month(day) === month(today()) ? `${WD[weekday(day)]} ${day % 100}` : shortDay(day),
			isKnown = parts.some(part => part.others && part.days.includes(day)),
			free = periods.some(period => period.lastDay === day) ? 'последний день' : isKnown && 'свободно';
		return h('tr', h('th', {scope: 'row'}, h('label', radio, label)), names || mine ? h('td', names, mine) : h('td.dim', free));
	}
	function read() {
		const dueDay = +rows.querySelector(':checked')?.value || plan.dueDay;
		Object.assign(plan, {title: title.value.trim(), dueDay}, !old && {workKind: kind.value, weight: +weight.value});
		host.typed();
		draw();
	}
	/** @param {Event} e */
	function onsubmit(e) {
		e.preventDefault();
		host.done(plan);
	}
	const caption = h('p.dim.do', `Контрольные ${page.name}`, periods.length > 0 && ` по ${dayText(periods.at(-1)?.lastDay)}`),
		list = h('div.tests', h('table', {'aria-label': 'День работы'}, rows)),
		sure = small('Да, отменить работу', () => host.done()),
		cancel = small('Отменить работу', () => {
			cancel.replaceWith(sure);
			sure.focus();
		});
	Promise.all(periods.map(period => readDays(page, period))).then(found => {
		const days = found.flatMap(part => part.days);
		parts = found;
		own.push(...found.flatMap(part => part.own));
		if (!found.some(part => part.others)) fill(caption, 'Другие контрольные класса сейчас не видны.');
		if (!days.length) fill(caption, 'В этом периоде у вас здесь больше нет уроков.');
		fill(rows, [...new Set([...days, plan.dueDay])].filter(Boolean).sort(), row);
		draw();
		list.scrollTop = rows.querySelector('.on')?.offsetTop - list.offsetHeight / 2;
	});
	draw();
	return h(
		'form',
		{onsubmit, oninput: read, onchange: read},
		old ? summary(old, workOf(old.workKind)[3]) : [h('h3', 'Какую работу объявить'), h('div.pair', kind, weight)],
		hasEvent() && h('label', 'О чём она', title),
		[warning, caption, list, go, note],
		h('p.do', old && cancel, ' ', host.close && small('Закрыть', host.close))
	);
}

/** @param {Announced} work @param {string} name */
const summary = (work, name) =>
	h(
		sent(work.by) ? 'dl.pencil' : 'dl',
		said(join([`Объявлена ${dayText(work.announcedDay)}`, sent(work.by)]), h('span', h('b', name), `, вес ${work.weight}`)),
		work.isLost && h('dd', `${dayText(work.day)} урока нет.`)
	);

/** @param {Page} page @param {import('./lesson.js').Lessons} lessons @param {import('./model.js').Grid} grid */
export function makePlanning(page, lessons, grid) {
	const el = h('div.planning'),
		lesson = () => /** @type {Lesson} */ (grid.book().cols[grid.at.j].lesson),
		draftKey = () => `plan/${page.id}/${lesson().place}`;
	// The lesson and the work for which the teacher has opened a form. A new work has the key ''.
	/** @type {{place: string, key: string} | null} */
	let asked = null,
		drawn = '';
	/** @param {string} key */
	function open(key) {
		asked = {place: lesson().place, key};
		draw();
		el.querySelector('select, input')?.focus();
	}
	/** The link also opens a period that has not begun, whose tab is disabled. @param {number} day @param {string} text */
	const link = (day, text) => h('p.do', h('a', {href: `#/page/${page.id}/${day}`}, text));
	const forget = () => drafts.get(draftKey()) && drafts.remove(draftKey());
	function close() {
		asked = null;
		forget();
		draw();
		grid.focus();
	}
	/** @type {(old?: Announced, plan?: Plan) => void} */
	function done(old, plan) {
		close();
		record(page, lessons, old, plan);
		const j = grid.book().cols.findIndex(c => c.lesson?.day === plan?.dueDay);
		if (plan && j >= 0 && !(lesson()?.day <= today())) grid.go(grid.at.i, j);
		else if (plan) el.append(link(plan.dueDay, `${nameOf(plan)}, ${dayText(plan.dueDay)}`));
	}
	/** @type {(old: Announced | undefined, mayClose: boolean) => Node} */
	function form(old, mayClose) {
		const key = old ? keyOf(old) : '',
			draft = drafts.get(draftKey())?.value,
			{workKind = TEST, weight = workOf(TEST)[1], title = '', day = lesson().day > today() ? lesson().day : 0} = old || {},
			/** @type {Plan} */ plan = draft?.key === key ? draft.plan : {workKind, weight, title, dueDay: day},
			about = {what: `работа ${page.name}`, name: page.name, href: `#/page/${page.id}/${lesson().place}`},
			typed = () => (plan.title === title ? forget() : drafts.set(draftKey(), {...about, value: {key, plan}, text: plan.title}));
		return makeForm(page, old, plan, {typed, done: next => done(old, next), close: mayClose && close});
	}
	const isOpen = () => !grid.book().locked(page.period) && (hasEvent() || !!lastHeld(grid.book()));
	function draw() {
		const l = lesson(),
			may = (/** @type {Announced} */ w) => isOpen() && mayPlan(page, w.day),
			// A work without a lesson is shown at every lesson, until the teacher has moved or cancelled it.
			works = grid.book().announced.filter(w => may(w) && !w.hasMarks && (w.day === l.day || w.isLost)),
			first = l.day > today() && works.find(w => w.day === l.day),
			key = asked && asked.place === l.place ? asked.key : drafts.get(draftKey())?.value.key,
			shown = key === '' ? undefined : works.find(w => keyOf(w) === key) || first,
			now = JSON.stringify([l.place, key === '', works.map(w => [w.ref, w.day, sent(w.by), w.isLost, w.column?.work.ref, w === shown])]);
		if (now === drawn) return;
		drawn = now;
		const line = (/** @type {Announced} */ w) => h('div', w.day === l.day && works.length === 1 ? '' : summary(w, nameOf(w)), h('p', small('Перенести или отменить работу', () => open(keyOf(w)))));
		fill(el, (key === '' || shown) && form(shown || undefined, key === '' || shown !== first), works.filter(w => w !== shown), line);
	}
	function offer() {
		const periods = page.may ? periodsToPlan(page) : [],
			next = periods.find(period => period.firstDay > today() && isOther(page, period));
		return [
			periods.length > 0 && isOpen() && h('p.do', small('Объявить работу', () => open(''))),
			next && link(next.firstDay, `Работы на ${next.name}`)
		];
	}
	return {el, draw, offer};
}
