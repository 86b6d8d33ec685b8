// The forms of the timetable: a busy or new substitute, a move to another day, and the changes of every week.
import {bellSets} from '../lib/bells.js';
import {addDays, clock, dayText, today, weekday, WEEKDAY} from '../lib/dates.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {classOf, me, school} from '../lib/me.js';
import {absenceOn, employed} from '../lib/staff.js';
import {byText, choice, dayField, field, h, join, pageName, select} from '../lib/ui.js';
import {lessonsAtOnce, substituteField, warnOnce} from '../staff/substitute.js';
import {areTogether, clashes, hasOwnTimes, lessonAt, wouldJoin} from './clashes.js';
import {calendarDay, intoYear, weekdayOfLessons} from './days.js';
import {changeHour, giveHour, lastRoom} from './hours.js';
import {
	haveSamePupils,
	holdersOf,
	isOfClass,
	joinedWith,
	keyOf,
	ownTeacherOf,
	readTimetable,
	shortName,
	teachersOf,
	usualRoomOf
} from './lessons.js';
import {lessonName, startText} from './names.js';
import {popupForm} from './popup.js';
import {ROOM_LETTERS_MAX} from './room.js';
import {move, substitution, together} from './ways.js';

/** @typedef {import('./hours.js').Hour} Hour */
/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {import('./popup.js').Popup} Popup */
/** @typedef {(text: string, about?: string) => void} Warn of warnOnce() */
/** @typedef {(said?: unknown[] | string) => unknown} Done draws the screen anew, and says what the table may not show */

const SLOTS_MAX = 16;
/** Where a school has not recorded all its bells, its lessons may still have the numbers up to this one. */
const LAST_USUAL_SLOT = 8;
const AGAIN = 'Если так и нужно, нажмите ещё раз.';

/** @param {number} value */
const slotField = value => h('input', {type: 'number', required: true, min: 1, max: SLOTS_MAX, value});
/** @param {string} [value] */
const roomField = value => h('input', {maxlength: ROOM_LETTERS_MAX, value});
/** @param {Page} page */
const classOfPage = page => classOf(page.classIds?.[0]);

/**
 * The clashes of a new lesson. A teacher often has all her lessons in one room, so a class that becomes a combined one is told too.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {Lesson[]} others
 * @param {import('./clashes.js').WhoHolds} whoHolds
 */
function warningsFor(timetable, l, others, whoHolds) {
	const partners = timetable.lessons.filter(x => haveSamePupils(x.page, l.page)).flatMap(x => joinedWith(timetable, x)),
		joined = others.filter(x => wouldJoin(l, x, whoHolds) && !partners.some(y => haveSamePupils(x.page, y.page)));
	return [
		...clashes(timetable, l, others, whoHolds),
		...joined.map(x =>
			haveSamePupils(x.page, l.page)
				? `У учеников уже есть урок: ${lessonName(x)}`
				: `Учитель будет вести в этом кабинете два урока сразу. Второй: ${lessonName(x)}`
		)
	];
}
/** A name may end with a full stop. @param {unknown[]} sentences */
const warningText = sentences => `${sentences.join('. ')}. ${AGAIN}`.replaceAll('..', '.');

// ---- one day ----

/** @param {Lesson[][]} atOnce for each lesson that a teacher is to take, her own ones at that time */
function busyText(atOnce) {
	const busy = atOnce.filter(own => own.length),
		names = new Set(busy.flat().map(x => join([startText(x), pageName(x.page)], ' ')));
	if (busy.length < atOnce.length) return `Учитель занят в ${busy.length} из ${atOnce.length} уроков`;
	return `Учитель занят: ${dayText(busy[0][0].day)}, ${join([...names], '; ')}`;
}

/** One of the whole staff, or a new person, takes these lessons. @param {Popup} box @param {Lesson[]} lessons @param {Done} then */
export async function substituteForm(box, lessons, then) {
	const own = lessons.flatMap(l => [ownTeacherOf(l), ...holdersOf(l)]),
		who = substituteField((await employed(lessons[0].day)).filter(([person]) => !own.includes(person))),
		warn = warnOnce();
	async function build() {
		const [person, ...registration] = await who.read(),
			atOnce = await lessonsAtOnce(person, lessons),
			canJoin = lessons.map((l, i) => atOnce[i].every(x => areTogether(l, x))),
			changes = lessons.map((l, i) => substitution(l, person, undefined, canJoin[i] ? atOnce[i][0]?.room : undefined));
		if (atOnce.flat().length) {
			const where = changes.some(({events}) => events.some(event => event.lessonRoomSet)) ? ' в своём кабинете' : '',
				outcome = canJoin.includes(false)
					? `Время уроков не совпадает, поэтому объединить их нельзя, и будет накладка. ${AGAIN}`
					: `Чтобы он вёл уроки вместе${where}, нажмите ещё раз.`;
			warn(`${busyText(atOnce)}. ${outcome}`, person);
		}
		return ['Замена', ...registration, ...together(changes).events];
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

/** A moved lesson has its usual room. It keeps its own times only where it gets no bell. @param {Lesson} l @param {number} day @param {number} slot */
function movedTo(l, day, slot) {
	const at = lessonAt(l.page, day, slot),
		{fromMinute, toMinute} = !at.toMinute && hasOwnTimes(l) ? l : at;
	return {...l, ...at, fromMinute, toMinute, room: usualRoomOf(l)};
}

/** @param {Popup} box @param {Lesson[]} lessons one, or those of a combined class @param {Done} then */
export function moveForm(box, lessons, then) {
	const [l] = lessons,
		warn = warnOnce(),
		day = dayField(l.day),
		slot = slotField(l.slot);
	async function build() {
		if (day.day !== intoYear(day.day)) throw Error('Выберите день этого учебного года.');
		const timetable = await readTimetable(day.day, day.day),
			others = timetable.lessons.filter(x => !x.cancelled && !lessons.some(y => keyOf(x) === keyOf(y))),
			places = lessons.map(x => movedTo(x, day.day, +slot.value));
		if (keyOf(places[0]) === keyOf(l)) throw Error('Выберите другой день или другой урок.');
		// The journal would make one lesson of the two.
		if (others.some(x => places.some(to => keyOf(x) === keyOf(to)))) throw Error('В это время уже стоит урок того же предмета.');
		const away = holdersOf(l).filter(person => absenceOn(timetable.absences, person, day.day)),
			found = [
				...new Set(places.flatMap(to => warningsFor(timetable, to, others, holdersOf))),
				l.toMinute && !places[0].toMinute && `На ${places[0].slot}-й урок нет звонка, поэтому у него не будет времени`,
				...away.map(person => `В этот день учителя нет: ${shortName(timetable, person)}`),
				!others.some(x => isOfClass(x.page, l.page.classIds?.[0] || '')) && 'Других уроков в этот день у класса нет'
			].filter(Boolean);
		if (found.length) warn(warningText(found), keyOf(places[0]));
		return ['Перенос', ...together(lessons.map((x, i) => move(x, places[i]))).events];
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

/** @param {Page} page @param {number} day @returns {import('./hours.js').Where} */
const whereOf = (page, day) => ({classId: page.classIds?.[0] || '', page: page.page, day});

/**
 * The first press only warns about the clashes of a new weekly lesson.
 * @param {{page: Page, day: number, added: Hour, replaced?: Lesson}} change
 * @param {Warn} warn
 */
async function warnOfClashes({page, day, added, replaced}, warn) {
	const usual = ordinaryDay(day, added.weekday),
		timetable = await readTimetable(usual, usual),
		ownPage = timetable.pages.find(p => p.page === page.page) || page,
		stays = (/** @type {Lesson} */ x) => !replaced || keyOf(x) !== keyOf({...replaced, day: usual}),
		others = timetable.lessons
			.filter(x => !x.movedFromSlot && x.page.page !== page.page && stays(x))
			.map(x => ({...x, room: usualRoomOf(x)})),
		draft = /** @type {Lesson} */ ({...lessonAt(ownPage, usual, added.slot), ...added}),
		found = warningsFor(timetable, draft, others, x => teachersOf(x.page));
	if (found.length) warn(warningText(found), page.page);
}

/**
 * The entry for a change of every week.
 * @param {{page: Page, day: number, removed?: Hour, added?: Hour}} change
 * @param {Warn} warn
 */
async function weeklyEntry({page, day, removed, added}, warn) {
	const events = await changeHour(whereOf(page, day), {removed, added});
	if (added) await warnOfClashes({page, day, added}, warn);
	return ['Расписание', ...events];
}

/** @param {Pick<Lesson, 'page' | 'day' | 'slot'>} l */
const hourOf = l => ({weekday: weekdayOfLessons(l.day, classOfPage(l.page)), slot: l.slot});
/** @param {number} day */
const changedFrom = day => `Расписание изменено с ${dayText(day)}, на каждую неделю.`;

/** The reports count the lessons of past days by the timetable. @param {number} day from which it changes */
const pastNote = day =>
	day < today() &&
	h('p.warn', `Изменятся и прошедшие дни, с ${dayText(day)}: незаписанные уроки и часы для оплаты. Чтобы их не трогать, откройте следующую неделю.`);

/** @param {number} day from which a lesson changes */
const weeksNote = day => pastNote(day) || h('p.dim', 'Изменится эта неделя и все следующие. Прошедшие уроки останутся.');

/** @param {Lesson} [l] whose own times it shows @returns {HTMLInputElement} */
const timesField = l =>
	h('input', {placeholder: 'по звонку, или 14:00–16:00', value: l && `${clock(l.fromMinute || 0)}–${clock(l.toMinute)}`});
/** @param {Page} [page] */
const mayHaveOwnTimes = page => !!page?.subjectKind && me.level >= LEVEL_OF_FAMILIES;

/**
 * An hour with its own times gets a slot after the last bell, so that it takes the place of no lesson.
 * @param {string} text from timesField()
 * @param {number} [slot] that it has had with own times, to which the changes of single days refer
 */
function ownTimes(text, slot = 0) {
	if (!text) return {};
	const [, ...parts] = /^([01]?\d|2[0-3])[:.]([0-5]\d)\s*[-–—]\s*([01]?\d|2[0-3])[:.]([0-5]\d)$/.exec(text) || [],
		[fromMinute, toMinute] = [0, 2].map(i => +parts[i] * 60 + +parts[i + 1]),
		lastBell = Math.max(LAST_USUAL_SLOT, ...bellSets().flatMap(set => set.bells.map(bell => bell.slot)));
	if (!(fromMinute > 0 && fromMinute < toMinute)) throw Error('Напишите начало и конец так: 14:00–16:00.');
	return {slot: slot || lastBell + 1, fromMinute, toMinute};
}

/**
 * The fields of a subject and of its room. The choice of a subject fills in the last room of its page, unless a room was typed.
 * @param {Page[]} pages
 * @param {number} day
 * @param {{fixed?: string, usual?: string}} rooms one that no subject changes, or else the one for a page that has none
 */
function subjectFields(pages, day, {fixed, usual = ''}) {
	const offered = [...pages].sort(byText((/** @type {Page} */ page) => lessonName({page}))),
		/** @type {HTMLSelectElement} */
		subject = choice(offered.map(page => [page.page, lessonName({page})])),
		/** @type {HTMLInputElement} */
		room = roomField(fixed || usual),
		chosen = () => /** @type {Page} */ (offered.find(p => p.page === subject.value));
	let isTyped = !!fixed,
		offering = Promise.resolve();
	async function offerRoom() {
		const page = chosen(),
			// What cannot be read now is reported when the form is sent.
			last = page && (await lastRoom(whereOf(page, day)).catch(() => ''));
		if (isTyped || page !== chosen()) return;
		room.value = last || usual;
		// The user may be in the field already, and typing must replace the proposed room.
		room.setSelectionRange(0, room.value.length);
	}
	room.addEventListener('input', () => {
		isTyped = true;
	});
	subject.addEventListener('change', () => {
		offering = offerRoom();
	});
	// The user may press the button before the room has been read.
	const readRoom = () => offering.then(() => room.value.trim());
	return {fields: {Предмет: subject, Кабинет: room}, chosen, readRoom};
}

/** @param {Popup} box @param {{day: number, slot: number, pages: Page[], room?: string}} cell @param {Done} then */
export function addForm(box, {day, slot, pages, room}, then) {
	const offered = pages.filter(page => page.classIds?.length),
		warn = warnOnce();
	if (!offered.length) return h('p', 'Сначала запишите предметы и учителей: ', h('a', {href: '#/teaching'}, 'Нагрузка'), '.');
	const {fields, chosen, readRoom} = subjectFields(offered, day, {fixed: room}),
		times = timesField(),
		/** @type {HTMLElement} */
		timesLine = field('Своё время', times);
	timesLine.hidden = true;
	fields.Предмет.addEventListener('change', () => {
		timesLine.hidden = !mayHaveOwnTimes(chosen());
	});
	const build = async () => {
			const page = chosen(),
				added = {...hourOf({page, day, slot}), room: await readRoom(), ...ownTimes(timesLine.hidden ? '' : times.value.trim())};
			return weeklyEntry({page, day, added}, warn);
		},
		kids = [timesLine, h('p.dim', `Урок встанет в расписание на каждую неделю с ${dayText(day)}.`), pastNote(day)];
	return popupForm(box, {fields, kids, go: 'Добавить', build, then: () => then(changedFrom(day))});
}

/** @param {Popup} box @param {Lesson} l @param {Done} then */
export function hourForm(box, l, then) {
	const removed = hourOf(l),
		days = Array.from({length: Math.max(school.year.weekDays || 6, removed.weekday)}, (x, i) => [i + 1, WEEKDAY[(i + 1) % 7]]),
		isOwn = hasOwnTimes(l),
		/** @type {HTMLInputElement} */
		bell = slotField(l.slot),
		times = timesField(isOwn ? l : undefined),
		fields = {
			'День недели': select(days, {}, removed.weekday),
			Урок: bell,
			Кабинет: roomField(usualRoomOf(l)),
			...((isOwn || mayHaveOwnTimes(l.page)) && {'Своё время': times})
		},
		warn = warnOnce(),
		kids = weeksNote(l.day);
	bell.disabled = isOwn;
	times.addEventListener('input', () => {
		bell.disabled = !!times.value.trim();
	});
	let day = l.day;
	/** @param {string} number @param {string} slot @param {string} room */
	function build(number, slot, room) {
		const added = {weekday: +number, slot: +slot, room, ...ownTimes(times.value.trim(), isOwn ? l.slot : 0)};
		// A lesson that goes to an earlier weekday would be missing in this week.
		const earlier = addDays(l.day, Math.min(0, +number - (weekday(l.day) || 7)));
		day = earlier >= intoYear(today()) ? earlier : l.day;
		if (day > earlier) warn(`${dayText(earlier)} уже прошло, поэтому на этой неделе урока не будет. ${AGAIN}`);
		return weeklyEntry({page: l.page, day, removed, added}, warn);
	}
	return popupForm(box, {fields, kids, go: 'Записать', build, then: () => then(changedFrom(day))});
}

/** Another page of the same class takes the lesson's place. @param {Popup} box @param {Lesson} l @param {Page[]} pages @param {Done} then */
export function subjectForm(box, l, pages, then) {
	const {day} = l,
		times = hasOwnTimes(l) && {fromMinute: l.fromMinute, toMinute: l.toMinute},
		offered = pages.filter(
			page => page.page !== l.page.page && l.page.classIds?.some(id => isOfClass(page, id)) && (!times || mayHaveOwnTimes(page))
		),
		warn = warnOnce();
	if (!offered.length) return h('p', 'Другого предмета для этого урока нет. Предметы записывают в разделе ', h('a', {href: '#/teaching'}, 'Нагрузка'), '.');
	const {fields, chosen, readRoom} = subjectFields(offered, day, {usual: usualRoomOf(l)});
	async function build() {
		const page = chosen(),
			hour = {...hourOf(l), room: await readRoom()},
			events = await giveHour(whereOf(l.page, day), whereOf(page, day), hour);
		await warnOfClashes({page, day, added: {...hour, ...times}, replaced: l}, warn);
		return ['Расписание', ...events];
	}
	return popupForm(box, {fields, kids: weeksNote(day), go: 'Записать', build, then: () => then(changedFrom(day))});
}

/** @param {Popup} box @param {Lesson} l @param {Done} then */
export const removalForm = (box, l, then) =>
	popupForm(box, {
		kids: [h('p', `С ${dayText(l.day)} этого урока не будет ни в одну неделю.`), pastNote(l.day) || h('p.dim', 'Прошедшие уроки останутся.')],
		go: 'Убрать из расписания',
		build: () => weeklyEntry({page: l.page, day: l.day, removed: hourOf(l)}, warnOnce()),
		then: () => then(changedFrom(l.day))
	});
