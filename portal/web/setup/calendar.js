// The calendar of «Школа»: two clicks choose some days, and one form says what is on them.
import {caption} from '../lib/desk.js';
import {addDays, dayText, month, spanText, today, WEEKDAY, weekday} from '../lib/dates.js';
import {form, press} from '../lib/form.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {me, school, yearDay} from '../lib/me.js';
import {button, choice, daySpan, field, fill, h, heads, join, region} from '../lib/ui.js';
import {MONTH} from '../lib/words.js';
import {publicHolidays} from './holidays.js';
import {calendarDays, eventsFor, kindOf, kindText, noLessons, readWhose, runsOfDays, whoseText} from './special_days.js';

/** @typedef {import('./special_days.js').Day} Day */

/** Each kind's name, and what follows from it. */
const KINDS = {
	remote: [
		'Уроки дистанционно',
		'Уроки останутся в расписании и войдут в программу. В дневнике и в журнале будет пометка «дистанционно».'
	],
	off: ['Уроков нет', 'Если в учебной группе есть и другие классы, её уроки отменяют в расписании.'],
	moved: ['Уроки другого дня недели', 'Так записывают рабочую субботу. День, который стал выходным, отметьте отдельно.'],
	usual: ['Обычные уроки', 'Вернётся обычное расписание. Прошедшие дни без уроков останутся как есть.']
};
// The journal uses the later entry, but the form keeps a day off when it records a distance day.
const WHICH_HOLDS = 'Если у класса на один день две записи, действует та, что сделана позже, но дистант не отменяет дня без уроков.';
const REASON_LETTERS_MAX = 100,
	MONTH_DAYS = 31;
/** @type {Record<string, number>} */
const STEPS = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -100, ArrowDown: 100};
const hasReasons = () => me.level >= LEVEL_OF_SIGNATURES;

/**
 * @param {Day[]} run the line that is changed, if any
 * @param {{then: () => unknown, back: () => unknown, moved: () => unknown}} acts moved() follows a typed day
 */
function daysForm(run, {then, back, moved}) {
	const [old] = run,
		[from, to] = daySpan(yearDay(), yearDay()),
		kinds = Object.entries(KINDS).filter(([kind]) => kind !== 'remote' || hasReasons()),
		radios = kinds.map(([kind]) =>
			h('input', {type: 'radio', name: 'kind', value: kind, required: true, checked: !!old && kind === kindOf(old)})
		),
		picked = () => radios.find(radio => radio.checked)?.value,
		weekdays = choice(
			WEEKDAY.slice(1, school.year.weekDays + 1).map((name, i) => [i + 1, name.toLowerCase()]),
			old?.asWeekday
		),
		whose = h('input', {placeholder: 'вся школа, или: 5А, 7, 1–4', value: old && whoseText(old)}),
		reason = h('input', {maxlength: REASON_LETTERS_MAX, placeholder: 'Карантин, приказ № 140', value: old?.reason}),
		[weekdayField, reasonField] = [
			field('Уроки какого дня', weekdays),
			field('Причина: её увидят семьи, поэтому без фамилий', reason)
		],
		follows = h('p.follows');
	function update() {
		weekdayField.hidden = weekdays.disabled = picked() !== 'moved';
		reasonField.hidden = !hasReasons() || picked() === 'usual';
		fill(follows, kinds.find(([kind]) => kind === picked())?.[1][1]);
	}
	function build() {
		const said = {kind: picked(), fromDay: from.day, toDay: to.day, whose: readWhose(whose.value), asWeekday: +weekdays.value};
		return ['Особые дни', ...eventsFor({...said, reason: reasonField.hidden ? '' : reason.value.trim(), replaced: run})];
	}
	const kids = [
		h(
			'fieldset',
			{onchange: update},
			h('legend', old ? `Изменить: ${spanText(old.day, run.at(-1)?.day)}` : 'Что в эти дни'),
			kinds.map(([, [name]], i) => h('label.pick', radios[i], name))
		),
		h(
			'div.fields',
			{onchange: moved},
			field('С', from.el),
			field('По', to.el),
			field('Классы', whose),
			weekdayField,
			reasonField
		),
		follows
	];
	update();
	return {el: h('div.card.special-days', form({kids, build, then, back})), from, to, isOfLine: !!old};
}

/** A row for each month. @param {(day: number) => void} pick */
function monthsTable(pick) {
	const {firstDay, lastDay, weekDays} = school.year,
		sets = calendarDays(),
		/** @type {Map<number, HTMLElement>} */
		buttons = new Map();
	/** @param {number} day */
	function cell(day) {
		if (day < firstDay || day > lastDay || addDays(day, 0) !== day) return h('td');
		const own = sets.filter(set => set.day === day),
			last = own.at(-1),
			look = !last
				? (weekday(day) || 7) > weekDays && 'weekend'
				: last.noLessons && !whoseText(last)
					? 'day-off'
					: 'day-special',
			title = join(
				[
					`${dayText(day)}, ${WEEKDAY[weekday(day)].toLowerCase()}`,
					...own.map(set => join([kindText(set), whoseText(set)], ': '))
				],
				'. '
			),
			el = h('button', {title, 'aria-label': title, tabindex: day === yearDay() ? 0 : -1, onclick: () => pick(day)}, day % 100);
		el.addEventListener('keydown', (/** @type {KeyboardEvent} */ e) => {
			if (!STEPS[e.key]) return;
			e.preventDefault();
			// December and January are not neighbours as numbers.
			const [all, step] = [[...buttons.keys()], STEPS[e.key]],
				ahead = step > 0 ? all.filter(d => d > day) : all.filter(d => d < day).reverse();
			buttons.get(ahead.find(d => Math.abs(step) === 1 || d % 100 === day % 100) || day)?.focus();
		});
		buttons.set(day, el);
		return h('td', {class: join([look, day === today() && 'is-today'], ' ')}, el);
	}
	const rows = [];
	for (
		let first = firstDay - (firstDay % 100) + 1;
		first <= lastDay;
		first = addDays(first, MONTH_DAYS) - (addDays(first, MONTH_DAYS) % 100) + 1
	)
		rows.push(
			h(
				'tr',
				h('th', {scope: 'row'}, MONTH[month(first) + 1].name),
				Array.from({length: MONTH_DAYS}, (x, i) => cell(first + i))
			)
		);
	return {
		el: region('Календарь', h('table.t.months', h('tbody', rows))),
		/** @param {number} from @param {number} to */
		mark: (from, to) => buttons.forEach((el, day) => el.setAttribute('aria-pressed', String(from <= day && day <= to)))
	};
}

/** @param {(run: Day[]) => void} change */
function daysList(change) {
	const box = h('section.special-list'),
		runs = runsOfDays(),
		isPast = (/** @type {Day[]} */ run) => run.every(set => set.day < today());
	/** @param {Day[]} run */
	function row(run) {
		const [first] = run,
			when = spanText(first.day, run.at(-1)?.day),
			link = h('button.link', {'aria-label': `Изменить: ${when}`, onclick: () => change(run)}, 'Изменить');
		return h(
			'tr',
			h('th', {scope: 'row'}, when),
			h('td', kindText(first)),
			h('td', whoseText(first, '-е') || 'все'),
			h('td.dim', first.reason),
			h('td.n', link)
		);
	}
	/** @param {boolean} withPast */
	function draw(withPast) {
		const shown = runs.filter(run => withPast || !isPast(run)),
			titles = heads('Когда', 'Что', 'Классы', 'Причина', h('td'));
		fill(
			box,
			caption(
				'Особые дни',
				!shown.length && 'впереди нет',
				shown.length < runs.length && button('Прошедшие', () => draw(true), 'button.link')
			),
			shown.length > 0 && region('Особые дни', h('table.t', titles, h('tbody', shown.map(row)))),
			shown.length > 1 && h('p.under', WHICH_HOLDS)
		);
	}
	draw(runs.every(isPast));
	return box;
}

/** @param {() => unknown} then */
function holidaysOffer(then) {
	const taken = calendarDays().flatMap(set => (whoseText(set) ? [] : set.day)),
		days = publicHolidays(school.year).filter(day => day >= today() && !taken.includes(day)),
		build = () => ['Праздники', ...days.map(day => noLessons({day}))];
	return (
		days.length > 0 && h('div.act', `Праздники с уроками: ${join(days.map(dayText))}`, press('Сделать выходными', build, then))
	);
}

/** @param {() => unknown} then is called after an entry */
export default function calendar(then) {
	const place = h('div'),
		months = monthsTable(pick);
	/** @type {ReturnType<typeof daysForm> | undefined} */
	let opened;
	let firstClick = 0;
	const mark = () => months.mark(opened?.from.day || 0, opened?.to.day || 0);
	function close() {
		[opened, firstClick] = [undefined, 0];
		fill(place);
		mark();
	}
	/** @param {number} from @param {number} to @param {Day[]} [run] */
	function choose(from, to, run) {
		// A click in the calendar begins anew, so that it cannot move a line that was only looked at.
		if (run || !opened || opened.isOfLine) fill(place, (opened = daysForm(run || [], {then, back: close, moved: mark})).el);
		opened.from.set(from);
		opened.to.set(to);
		mark();
	}
	/** @param {number} day */
	function pick(day) {
		choose(Math.min(firstClick || day, day), Math.max(firstClick, day));
		firstClick = firstClick ? 0 : day;
	}
	/** @param {Day[]} run */
	function change(run) {
		firstClick = 0;
		choose(run[0].day, run[run.length - 1].day, run);
		place.querySelector(':checked')?.focus();
	}
	// A phone shows only about a week of each month.
	requestAnimationFrame(() => (months.el.scrollLeft = (months.el.scrollWidth * ((yearDay() % 100) - 2)) / (MONTH_DAYS + 3)));
	const legend = [
		h('span', h('i.day-off', '23'), ' уроков нет'),
		h('span', h('i.day-special', '14'), ' дистант или не у всех')
	];
	return h(
		'div.stack.year-calendar',
		h('section', caption('Календарь', 'нажмите первый и последний день', legend), months.el, place),
		holidaysOffer(then),
		daysList(change)
	);
}
