// The forms of the timetable: a busy or new substitute, a move to another day, and the changes of every week.
import {addDays, dayText, today, weekday, WEEKDAY} from '../lib/dates.js';
import {classOf, school} from '../lib/me.js';
import {absenceOn, employed} from '../lib/staff.js';
import {byText, choice, dayField, h, select} from '../lib/ui.js';
import {bellsOf} from '../lib/bells.js';
import {freeFor, overlap, substituteField, warnOnce} from '../staff/substitute.js';
import {calendarDay, intoYear, weekdayOfLessons} from './days.js';
import {changeHour} from './hours.js';
import {haveSamePupils, holdersOf, isOfClass, keyOf, ownTeacherOf, readTimetable, shortName, teachersOf, usualRoomOf} from './lessons.js';
import {lessonName} from './names.js';
import {popupForm} from './popup.js';
import {ROOM_LETTERS_MAX} from './room.js';
import {move, substitution, together} from './ways.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./popup.js').Popup} Popup */
/** @typedef {(said?: unknown[] | string) => unknown} Done draws the screen anew, and says what the table may not show */

const SLOTS_MAX = 16;
const AGAIN = 'Если так и нужно, нажмите ещё раз.';

/** @param {number} value */
const slotField = value => h('input', {type: 'number', required: true, min: 1, max: SLOTS_MAX, value});
/** @param {string} [value] */
const roomField = value => h('input', {maxlength: ROOM_LETTERS_MAX, value});
/** @param {Page} page */
const classOfPage = page => classOf(page.classIds?.[0]);

/** Shifts have other times at one bell. @param {Page} page @param {number} day @param {number} slot @returns {Lesson} */
function lessonAt(page, day, slot) {
	const bell = bellsOf((page.classIds || []).map(classOf), day)?.bells.find(b => b.slot === slot);
	return /** @type {Lesson} */ ({page, day, slot, fromMinute: bell?.fromMinute, toMinute: bell?.toMinute});
}

/**
 * Which of the other lessons need the teacher, the room or the pupils of this one.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {Lesson[]} others
 * @param {(x: Lesson) => string[]} whoHolds
 */
function clashes(timetable, l, others, whoHolds) {
	// The groups of one class have their lessons side by side.
	const sharesPupils = (/** @type {Page} */ page) =>
		haveSamePupils(page, l.page) ||
		(!+page.pupil && !+l.page.pupil && (isOfClass(page, l.page.classId) || isOfClass(l.page, page.classId)));
	const found = others
		.filter(x => overlap(x, l))
		.flatMap(x => [
			...whoHolds(x)
				.filter(person => whoHolds(l).includes(person))
				.map(person => `${shortName(timetable, person)} в это время ведёт урок: ${lessonName(x)}`),
			l.room && x.room?.toLowerCase() === l.room.toLowerCase() && `Кабинет ${l.room} занят: ${lessonName(x)}`,
			sharesPupils(x.page) && `У учеников уже есть урок: ${lessonName(x)}`
		]);
	return [...new Set(found.filter(Boolean))].sort();
}

// ---- one day ----

/** One of the whole staff, or a new person, takes these lessons. @param {Popup} box @param {Lesson[]} lessons @param {Done} then */
export async function substituteForm(box, lessons, then) {
	const own = lessons.flatMap(l => [ownTeacherOf(l), ...holdersOf(l)]),
		who = substituteField((await employed(lessons[0].day)).filter(([person]) => !own.includes(person))),
		warn = warnOnce();
	async function build() {
		const [person, ...registration] = await who.read(),
			busy = lessons.length - (await freeFor(person, lessons, warn)).length;
		if (busy)
			warn(`Учитель занят в ${busy} из ${lessons.length} уроков. Чтобы он вёл их вместе со своими, нажмите ещё раз.`, person);
		return ['Замена', ...registration, ...together(lessons.map(l => substitution(l, person))).events];
	}
	return popupForm(box, {fields: {'Кто ведёт урок': who.el}, go: 'Назначить', build, then});
}

/**
 * Without a timetable there is no lesson to give away, but a substitute must be able to write.
 * @param {Popup} box
 * @param {{absent: string, fromDay: number, toDay: number}} days
 * @param {Done} then
 */
export async function wholeDaysForm(box, days, then) {
	const who = substituteField((await employed(days.fromDay)).filter(([person]) => person !== days.absent)),
		kids = h(
			'p.dim',
			`В расписании на эти дни уроков нет. Заменяющий сможет записать любой урок этого учителя по ${dayText(days.toDay)}.`
		);
	async function build() {
		const [substitute, ...registration] = await who.read();
		return ['Замена', ...registration, {day: days.fromDay, substitutionSet: {...days, substitute}}];
	}
	return popupForm(box, {
		fields: {'Кто ведёт уроки': who.el},
		kids,
		go: 'Назначить',
		build,
		then: () => then('Замена записана.')
	});
}

/** @param {Popup} box @param {Lesson} l @param {Done} then */
export function moveForm(box, l, then) {
	const warn = warnOnce(),
		day = dayField(l.day),
		slot = slotField(l.slot);
	async function build() {
		if (day.day !== intoYear(day.day)) throw Error('Выберите день этого учебного года.');
		const to = {...l, ...lessonAt(l.page, day.day, +slot.value), room: usualRoomOf(l)},
			timetable = await readTimetable(to.day, to.day),
			others = timetable.lessons.filter(x => !x.cancelled && keyOf(x) !== keyOf(l));
		if (keyOf(to) === keyOf(l)) throw Error('Выберите другой день или другой урок.');
		// The journal would make one lesson of the two.
		if (others.some(x => keyOf(x) === keyOf(to))) throw Error('В это время уже стоит урок того же предмета.');
		const away = holdersOf(l).filter(person => absenceOn(timetable.absences, person, to.day)),
			found = [
				...clashes(timetable, to, others, holdersOf),
				...away.map(person => `В этот день учителя нет: ${shortName(timetable, person)}`),
				!others.some(x => isOfClass(x.page, l.page.classIds?.[0] || '')) && 'Других уроков в этот день у класса нет'
			].filter(Boolean);
		if (found.length) warn(`${found.join('. ')}. ${AGAIN}`.replaceAll('..', '.'), keyOf(to));
		return ['Перенос', ...move(l, to).events];
	}
	const said = () => `${lessonName(l)}: урок перенесён на ${dayText(day.day)}, ${slot.value}-й.`;
	return popupForm(box, {fields: {День: day, Урок: slot}, go: 'Перенести', build, then: () => then(said())});
}

// ---- every week ----

/** Holidays hide lessons, so this is the first ordinary day of a weekday. @param {number} from @param {number} number 1 is Monday */
function ordinaryDay(from, number) {
	const first = addDays(from, (number - weekday(from) + 7) % 7);
	for (let day = first; day <= school.year.lastDay; day = addDays(day, 7)) if (!calendarDay(day)) return day;
	return intoYear(first);
}

/**
 * The entry for a change of every week. The first press only warns of a clash.
 * @param {{page: Page, day: number, removed?: import('./hours.js').Hour, added?: import('./hours.js').Hour}} change
 * @param {ReturnType<typeof warnOnce>} warn
 */
async function weeklyEntry({page, day, removed, added}, warn) {
	const events = await changeHour({classId: page.classIds?.[0] || '', page: page.page, day}, {removed, added});
	if (added) {
		const usual = ordinaryDay(day, added.weekday),
			timetable = await readTimetable(usual, usual),
			ownPage = timetable.pages.find(p => p.page === page.page) || page,
			others = timetable.lessons.filter(x => !x.movedFromSlot && x.page.page !== page.page),
			found = clashes(timetable, /** @type {Lesson} */ ({...lessonAt(ownPage, usual, added.slot), room: added.room}), others, x => teachersOf(x.page));
		if (found.length) warn(`${found.join('. ')}. ${AGAIN}`, page.page);
	}
	return ['Расписание', ...events];
}

/** @param {Pick<Lesson, 'page' | 'day' | 'slot'>} l */
const hourOf = l => ({weekday: weekdayOfLessons(l.day, classOfPage(l.page)), slot: l.slot});
/** @param {number} day */
const changedFrom = day => `Расписание изменено с ${dayText(day)}, на каждую неделю.`;

/** @param {Popup} box @param {{day: number, slot: number, pages: Page[], room?: string}} cell @param {Done} then */
export function addForm(box, {day, slot, pages, room}, then) {
	const offered = pages.filter(page => page.classIds?.length).sort(byText((/** @type {Page} */ page) => lessonName({page}))),
		warn = warnOnce();
	if (!offered.length) return h('p', 'Сначала запишите предметы и учителей: ', h('a', {href: '#/teaching'}, 'Нагрузка'), '.');
	const fields = {Предмет: choice(offered.map(page => [page.page, lessonName({page})])), Кабинет: roomField(room)},
		build = (/** @type {string} */ id, /** @type {string} */ where) => {
			const page = /** @type {Page} */ (offered.find(p => p.page === id));
			return weeklyEntry({page, day, added: {...hourOf({page, day, slot}), room: where}}, warn);
		},
		kids = h('p.dim', `Урок встанет в расписание на каждую неделю с ${dayText(day)}.`);
	return popupForm(box, {fields, kids, go: 'Добавить', build, then: () => then(changedFrom(day))});
}

/** @param {Popup} box @param {Lesson} l @param {Done} then */
export function hourForm(box, l, then) {
	const removed = hourOf(l),
		days = Array.from({length: Math.max(school.year.weekDays || 6, removed.weekday)}, (x, i) => [i + 1, WEEKDAY[(i + 1) % 7]]),
		fields = {'День недели': select(days, {}, removed.weekday), Урок: slotField(l.slot), Кабинет: roomField(usualRoomOf(l))},
		warn = warnOnce(),
		kids = h('p.dim', 'Изменится эта неделя и все следующие. Прошедшие уроки останутся.');
	let day = l.day;
	/** @param {string} number @param {string} slot @param {string} room */
	function build(number, slot, room) {
		// A lesson that goes to an earlier weekday would be missing in this week.
		const earlier = addDays(l.day, Math.min(0, +number - (weekday(l.day) || 7)));
		day = earlier >= intoYear(today()) ? earlier : l.day;
		if (day > earlier) warn(`${dayText(earlier)} уже прошло, поэтому на этой неделе урока не будет. ${AGAIN}`);
		return weeklyEntry({page: l.page, day, removed, added: {weekday: +number, slot: +slot, room}}, warn);
	}
	return popupForm(box, {fields, kids, go: 'Записать', build, then: () => then(changedFrom(day))});
}

/** @param {Popup} box @param {Lesson} l @param {Done} then */
export const removalForm = (box, l, then) =>
	popupForm(box, {
		kids: h('p', `С ${dayText(l.day)} этого урока не будет ни в одну неделю. Прошедшие уроки останутся.`),
		go: 'Убрать из расписания',
		build: () => weeklyEntry({page: l.page, day: l.day, removed: hourOf(l)}, warnOnce()),
		then: () => then(changedFrom(l.day))
	});
