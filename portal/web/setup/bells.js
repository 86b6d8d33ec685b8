// The bells: of the whole school, of a shift, or of one class. The timetable and the wizard show them.
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {button, dayField, fill, h, select} from '../lib/ui.js';
import {bellsOnWeekday, shiftOn, weekdayNumber} from '../lib/bells.js';
import {clock, LAST_DAY, today, WD, weekday} from '../lib/dates.js';
import {me, refresh, school} from '../lib/me.js';
import {form, press} from '../lib/form.js';

/**
 * @typedef {Api.Bell} Bell
 * @typedef {import('../lib/me.js').Recorded<'bellScheduleSet'> & {weekdays: number[], bells: Bell[]}} BellSet
 * @typedef {import('../lib/me.js').Class} Class
 */

const SHIFTS = ['', 'первая смена', 'вторая смена'];
// A second shift may go on counting where the first one ends. No single shift has more lessons than this.
const SHIFT_LESSONS_MAX = 8;

/** @param {string} text */
function minute(text) {
	const [, hours, rest] = /^(\d{1,2})[:.](\d\d)$/.exec(text) || [];
	if (!hours) throw Error(`«${text}» – не время. Напишите так: 8:30–9:10`);
	return +hours * 60 + +rest;
}

/**
 * A class of the second shift does not go by the bells of the morning.
 * @param {Class} klass
 * @param {number} day
 */
export function hasBells(klass, day) {
	const set = bellsOnWeekday([klass], weekdayNumber(day), LAST_DAY);
	return !!set && (shiftOn(klass, LAST_DAY) < 2 || !!set.shift || !!set.classIds?.length || set.bells.length > SHIFT_LESSONS_MAX);
}

/**
 * @param {Class} klass
 * @param {number[]} days The school days of one week.
 * @param {boolean} may Whether this person may change them.
 * @param {() => unknown} [changed]
 */
export function bells(klass, days, may, changed = () => {}) {
	const box = h('div'),
		// Shifts have bells of their own from level 10 on.
		hasShifts = me.level >= LEVEL_OF_PROMISES;
	/** @param {number[]} list */
	const names = list => list.map(d => WD[weekday(d)]).join(', ');
	const then = async () => {
		await refresh();
		klass = school.classes.find((/** @type {Class} */ c) => c.classId === klass.classId) || klass;
		draw();
		await changed();
	};
	/**
	 * @param {number[]} list
	 * @param {string} value
	 * @param {BellSet} [now]
	 */
	function edit(list, value, now) {
		const whose = [
				['', 'Вся школа'],
				...(hasShifts ? [1, 2].map(n => [String(n), `Вся ${SHIFTS[n]}`]) : []),
				['class', `Только ${klass.name}`]
			],
			usual = now?.classIds?.length ? 'class' : String(now?.shift || (hasShifts && klass.shift === 2 ? 2 : '')),
			when = [['', names(list)], ...(list.length > 1 ? list.map(d => [String(d), `только ${names([d])}`]) : [])];
		/** @type {(times: string, of: string, only: string, day: number) => unknown[]} */
		const build = (times, of, only, day) => {
			const lines = times.split('\n').filter(x => x.trim()),
				set = lines.map((x, i) => {
					const [a, b = ''] = x.trim().split(/\s*[–—-]\s*/);
					return {slot: i + 1, fromMinute: minute(a), toMinute: minute(b)};
				}),
				owner = of === 'class' ? {classIds: [klass.classId]} : of ? {shift: +of} : {};
			return ['Звонки', {day, bellScheduleSet: {weekdays: (only ? [+only] : list).map(weekdayNumber), bells: set, ...owner}}];
		};
		const fields = {
			'Урок в строке': h('textarea', {rows: 8, value, required: true, placeholder: '8:30–9:10'}),
			'Для кого': select(whose, {}, usual),
			'В какие дни': select(when),
			'С какого дня': dayField(today())
		};
		fill(box, form({fields, build, then, back: draw}));
	}
	function shiftLine() {
		const {classId, year, grade, letter, day, ref, name} = klass,
			shift = klass.shift || 1,
			other = shift === 1 ? 2 : 1,
			reason = {replaces: ref, correctionReason: 'CORRECTION_REASON_SLIP'},
			build = () => ['Смена', {day, ...reason, classFormed: {classId, year, grade, letter, shift: other}}];
		return h(
			'div.act',
			h('b', name),
			SHIFTS[shift],
			!hasBells(klass, days[0]) && shift > 1 && h('span.warn', 'у этой смены нет своих звонков'),
			may && press(other === 2 ? 'Во вторую смену' : 'В первую смену', build, then)
		);
	}
	function draw() {
		/** @type {Map<string, number[]>} */
		const groups = new Map();
		/** @param {number} day */
		const of = day => {
			const set = bellsOnWeekday([klass], weekdayNumber(day), days.at(-1) || day),
				times = (set?.bells || []).map(b => `${clock(b.fromMinute || 0)}–${clock(b.toMinute)}`);
			return {set, times, whose: set?.classIds?.length ? 'свои у класса' : SHIFTS[set?.shift || 0]};
		};
		for (const day of days) {
			const key = of(day).whose + of(day).times;
			groups.set(key, [...(groups.get(key) || []), day]);
		}
		const lines = [...groups.values()].map(list => {
			const {set, times, whose} = of(list[0]);
			return h(
				'p.act',
				h('b', names(list)),
				times.join(', ') || 'не заданы',
				whose && h('span.dim', whose),
				may && button('Изменить звонки', () => edit(list, times.join('\n'), set))
			);
		});
		fill(box, lines, hasShifts && shiftLine());
	}
	draw();
	return box;
}
