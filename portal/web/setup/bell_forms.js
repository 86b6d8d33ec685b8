// The forms under the table of bells: the times of lessons, and the shift of a class.
import {isOwnSet, bellSets, shiftChanges, shiftOn} from '../lib/bells.js';
import {addDays, dayText, today, WD} from '../lib/dates.js';
import {form, press, shortForm} from '../lib/form.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {me, school, yearDay} from '../lib/me.js';
import {chooser, dayField, fill, h, select, words} from '../lib/ui.js';
import {readTeaching} from '../teaching/facts.js';
import {bellsOfOwner, bellText, runsOf} from './bell_rows.js';
import {readWhose, voidDay} from './special_days.js';

/**
 * @import {Class} from '../lib/me.js'
 * @import {Owner} from './bell_rows.js'
 * @typedef {(day: number) => unknown} Then gets the day from which the recorded change applies
 */

// The journal accepts 80 bytes, and a Russian letter takes two.
const NAME_MAX = 40;
const INTO_SHIFT = ['', 'в первую смену', 'во вторую смену', 'в третью смену'];

/** Formats a range of weekdays: «вт–пт». @param {number[]} run of weekdays */
export const runText = run => [...new Set([run[0], run[run.length - 1]])].map(number => WD[number % 7]).join('–');

/** @param {string} text */
function minute(text) {
	const [, hours, rest] = /^(\d{1,2})[:.]([0-5]\d)$/.exec(text) || [];
	if (!hours) throw Error(`«${text}» – не время. Напишите так: 8:30–9:10`);
	return +hours * 60 + +rest;
}
/** @param {string} text with a lesson in each line @param {number} firstSlot */
const readBells = (text, firstSlot) =>
	text
		.split('\n')
		.filter(line => line.trim())
		.map((line, i) => {
			const [from, to = ''] = line.trim().split(/\s*[–—-]\s*/),
				bell = {slot: firstSlot + i, fromMinute: minute(from), toMinute: minute(to)};
			if (bell.fromMinute >= bell.toMinute) throw Error(`«${line.trim()}»: урок должен кончаться позже, чем начинается.`);
			return bell;
		});
/** @param {string} text */
function readClasses(text) {
	const {classIds = [], grades = []} = readWhose(text);
	return school.classes.filter(c => classIds.includes(c.classId) || grades.includes(c.grade));
}

/** A class leaves its own bells by an event that names its present shift again. @param {Class} klass @param {number} day */
function leavingOwnBells(klass, day) {
	if (me.level < LEVEL_OF_FAMILIES)
		throw Error(`Убрать ${klass.name} из этих звонков пока нельзя. Добавьте классу другие звонки.`);
	if (day < today()) throw Error(`Убрать ${klass.name} из этих звонков можно только с сегодняшнего дня или позже.`);
	return {day, classShiftSet: {classId: klass.classId, shift: shiftOn(klass, day)}};
}

/** The choice of weekdays, which shows their times until somebody types others. @param {Owner} owner @param {number[]} weekdays @param {number} day */
function timeFields(owner, weekdays, day) {
	const bellsOn = (/** @type {number} */ number) => bellsOfOwner(owner, number, day),
		textOn = (/** @type {number} */ number) => bellsOn(number).map(bellText).join('\n'),
		runs = runsOf(weekdays, textOn).sort((a, b) => +!textOn(a[0]) - +!textOn(b[0]) || b.length - a.length),
		proposed = owner.classIds?.length === 0 ? weekdays : runs[0],
		options = new Map([proposed, ...runs, weekdays, ...weekdays.map(number => [number])].map(run => [run.join(), runText(run)])),
		/** @type {HTMLTextAreaElement} */
		times = h('textarea', {rows: 8, required: true, placeholder: '8:30–9:10'}),
		/** @type {HTMLInputElement} */
		firstSlot = h('input', {type: 'number', required: true, min: 1, max: 20}),
		/** @type {HTMLSelectElement} */
		when = select([...options], {onchange: show});
	let shown = '';
	function show() {
		if (times.value !== shown) return;
		const number = when.value === proposed.join() ? runs[0][0] : parseInt(when.value, 10);
		times.value = shown = textOn(number);
		firstSlot.value = String(bellsOn(number)[0]?.slot || 1);
	}
	show();
	return {'В какие дни': when, 'Урок в строке': times, 'Номер первого урока': firstSlot};
}

/**
 * @param {{title: string, owner: Owner, classes: Class[], day: number}} row what it has from that day on. An owner with an empty
 *   list of classes is a new one.
 * @param {number[]} weekdays
 * @param {Then} then
 * @param {() => unknown} back
 */
export function bellsForm({title, owner, classes, day: shownDay}, weekdays, then, back) {
	const hasName = !!owner.classIds && me.level >= LEVEL_OF_FAMILIES,
		/** @type {HTMLInputElement} */
		name = words(NAME_MAX, {value: owner.name, placeholder: 'Корпус 2', required: !classes.length}),
		/** @type {HTMLInputElement} */
		whose = h('input', {value: classes.map(c => c.name).join(', '), placeholder: '1, 2Б, 3Б', required: !classes.length}),
		from = dayField(shownDay, warn),
		warning = h('p.warn', {role: 'status'});
	function warn() {
		const isPast = from.day > 0 && from.day < today();
		fill(
			warning,
			isPast && [
				'Этот день уже прошёл. Изменится время прошедших уроков, а с ним могут измениться и часы для оплаты: ',
				'два урока одного учителя, которые совпадут по времени, станут одним часом. Если звонки меняются только теперь, укажите завтрашний день.'
			]
		);
	}
	/** @type {(when: string, times: string, firstSlot: string, day: number) => unknown[]} */
	function build(when, times, firstSlot, day) {
		const set = {weekdays: when.split(',').map(Number), bells: readBells(times, +firstSlot)};
		if (!owner.classIds) return ['Звонки', {day, bellScheduleSet: {...set, ...owner}}];
		const chosen = readClasses(whose.value),
			own = {...set, classIds: chosen.map(c => c.classId), name: name.value.trim() || undefined};
		if (!chosen.length && whose.value.trim()) throw Error('Таких классов в этом году нет.');
		return [
			'Звонки',
			...classes.filter(c => !chosen.includes(c)).map(c => leavingOwnBells(c, day)),
			...(chosen.length ? [{day, bellScheduleSet: own}] : [])
		];
	}
	/** @type {HTMLElement} */ (from.el).addEventListener('input', warn);
	warn();
	const ofOwner = {...(hasName && {Название: name}), ...(owner.classIds && {Классы: whose})};
	return form({
		title,
		fields: {...ofOwner, ...timeFields(owner, weekdays, shownDay), 'С какого дня': from},
		kids: warning,
		build: (/** @type {[string, string, string, number]} */ ...values) =>
			build(.../** @type {typeof values} */ (values.slice(Object.keys(ofOwner).length))),
		then: () => then(from.day),
		back
	});
}

/** «7А переходит: в первую смену с …» @param {Class} klass @param {Then} then */
export function shiftForm(klass, then) {
	const first = Math.min(Math.max(addDays(today(), 1), yearDay()), school.year.lastDay),
		options = [1, 2].map(shift => [String(shift), INTO_SHIFT[shift]]),
		/** @type {HTMLSelectElement} */
		into = chooser('В какую смену', options, shiftOn(klass, first) === 1 ? '2' : '1'),
		from = dayField(first),
		hasOwnBells = bellSets().some(set => set.day <= first && isOwnSet(set, klass, first));
	function build() {
		if (from.day < today()) throw Error('Смену прошедших дней изменить нельзя. Выберите сегодняшний день или более поздний.');
		if (from.day > school.year.lastDay)
			throw Error(`Учебный год кончается ${dayText(school.year.lastDay)}. Выберите более ранний день.`);
		if (shiftOn(klass, from.day) === +into.value) throw Error(`В этот день ${klass.name} и так учится в этой смене.`);
		return ['Смена', {day: from.day, classShiftSet: {classId: klass.classId, shift: +into.value}}];
	}
	/** @type {HTMLElement} */ (from.el).querySelector('input')?.setAttribute('aria-label', 'С какого дня');
	return [
		shortForm(
			'form.add',
			build,
			() => then(from.day),
			h('span', h('b', klass.name), ' переходит:'),
			into,
			'с',
			from.el,
			h('button', 'Записать')
		),
		h(
			'p.dim',
			'Прошедшие дни и их часы для оплаты не изменятся. ',
			hasOwnBells && 'Свои звонки класса с этого дня перестанут действовать. ',
			'Если появятся накладки, вы увидите их сразу.'
		)
	];
}

/** The changes of shift that can still be taken back. @param {Class} klass @param {boolean} may @param {Then} then */
export const comingShifts = (klass, may, then) =>
	shiftChanges(klass)
		.filter(change => change.day >= today())
		.map(change => {
			const stays = shiftOn(klass, addDays(change.day, -1)) === change.shift,
				text = ` с ${dayText(change.day)} переходит ${stays ? 'на звонки своей смены' : INTO_SHIFT[change.shift]}.`;
			return h(
				'div.act',
				h('span', h('b', klass.name), text),
				may && press('Отменить', () => ['Смена', voidDay(change)], () => then(change.day))
			);
		});

/** @type {Set<string>} A class that has had a lesson stays so, and one read tells it of all classes. */
const taught = new Set();
/** @param {Class} klass */
async function hasHadLessons(klass) {
	if (!taught.has(klass.classId) && school.year.firstDay <= today()) {
		const {pages, groups} = await readTeaching();
		for (const {owner} of pages.filter(page => page.isTaught))
			for (const id of groups.find(g => g.group === owner)?.classIds || [owner]) taught.add(id);
	}
	return taught.has(klass.classId);
}

/** A correction changes the whole year, so it is offered only before the first lesson. @param {Class} klass @param {Then} then */
export async function shiftCorrection(klass, then) {
	if (shiftChanges(klass).length || (await hasHadLessons(klass))) return false;
	const {classId, year, grade, letter, day, ref, name} = klass,
		shift = shiftOn(klass, day) === 1 ? 2 : 1,
		reason = {replaces: ref, correctionReason: 'CORRECTION_REASON_SLIP'},
		build = () => ['Смена', {day, ...reason, classFormed: {classId, year, grade, letter, shift}}];
	return h(
		'div.act',
		`У ${name} ещё не было уроков, поэтому смену можно исправить на весь год:`,
		press(shift === 2 ? 'Во вторую смену' : 'В первую смену', build, () => then(day))
	);
}
