// A teacher who is away: recording it, changing its days, and giving all her lessons to one colleague.
import {call} from '../lib/api.js';
import {addDays, dayText, spanText, today} from '../lib/dates.js';
import {press} from '../lib/form.js';
import {isHeadOrDeputy, me, teachers} from '../lib/me.js';
import {isLongAbsence, LONG_DAYS} from '../lib/staff.js';
import {button, choice, daySpan, fill, h, heads, initials, join} from '../lib/ui.js';
import {overlap} from '../staff/substitute.js';
import {wholeDaysForm} from './forms.js';
import {teachersOfSubject} from './free.js';
import {combinedOf, needsTeacher, shortName, teachersOf} from './lessons.js';
import {otherSubstitute} from './menu.js';
import {popup, popupForm, showLater} from './popup.js';
import {CHANGES_MAX, eventsOf, lostDaysText, substitutionsText, takeDaysBack, without} from './take_back.js';
import {substitution, together} from './ways.js';

/** @typedef {import('./lessons.js').Absence} Absence */
/** @typedef {import('./forms.js').Done} Done */
/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Timetable} Timetable */

const OFFERS_MAX = 12;
const SUBSTITUTES_NAMED = 4;
// One GetTimetable has at most this many days.
const TIMETABLE_DAYS_MAX = 62;
const CORRECTED = 'CORRECTION_REASON_OTHER';

/** @param {number} fromDay @param {number} toDay */
function checkDays(fromDay, toDay) {
	if (toDay < fromDay) throw Error('Последний день раньше первого.');
}

/**
 * @param {Element} anchor
 * @param {{day: number, absences: Absence[]}} known the day that is proposed, and who is away already
 * @param {(fromDay: number) => unknown} then
 */
export function askWhoIsAway(anchor, {day, absences}, then) {
	const box = popup(anchor, 'Нет учителя'),
		[from, to] = daySpan(day, day);
	/** @param {string} person @param {number} fromDay @param {number} toDay */
	function build(person, fromDay, toDay) {
		checkDays(fromDay, toDay);
		const known = absences.find(a => a.person === person && a.fromDay <= toDay && fromDay <= a.toDay);
		if (known)
			throw Error(`Уже записано: ${spanText(known.fromDay, known.toDay)}. Чтобы продлить, нажмите на эти дни в расписании.`);
		return ['Отсутствие учителя', {day: fromDay, staffAway: {person, fromDay, toDay}}];
	}
	const ask = async () => {
		const fields = {'Кого нет': choice(await teachers()), 'Первый день': from, 'Последний день': to};
		return popupForm(box, {fields, go: 'Записать', build, then: () => then(from.day)});
	};
	showLater(box, ask());
}

/**
 * Reads the substitutions of an absence. The result says which of them end if the absence keeps only some of its days, or none.
 * @param {Absence} absence
 */
async function readSubstitutions({person, fromDay, toDay}) {
	const coming = {fromDay: Math.max(fromDay, today()), toDay},
		asked = {teacher: person, fromDay: coming.fromDay, toDay: addDays(coming.fromDay, TIMETABLE_DAYS_MAX - 1)},
		{substitutions = [], lessons = []} = await call('GetTimetable', asked),
		// A substitution that began earlier has another cause.
		own = substitutions.filter(({event}) => (event.substitutionSet?.fromDay || 0) >= fromDay),
		rooms = lessons
			.filter(l => l.roomChange)
			.map(l => /** @type {Api.Fact} */ ({ref: l.roomChange, event: {day: l.day, lessonRoomSet: {page: l.page.page, slot: l.slot}}}));
	/** @param {import('./take_back.js').Days} [kept] */
	return kept => {
		const taken = takeDaysBack([...own, ...rooms], kept ? without(coming, kept) : [coming], lessons),
			isLost = (/** @type {Lesson} */ l) => taken.some(one => one.days.some(d => d.fromDay <= l.day && l.day <= d.toDay)),
			holders = lessons.filter(isLost).flatMap(l => l.holders?.filter(t => t.person === l.substitute && t.person !== person) || []),
			names = [...new Set(holders.map(t => initials(t.name)))],
			who = join([...names.slice(0, SUBSTITUTES_NAMED), names.length > SUBSTITUTES_NAMED && 'другие']),
			what = taken.length > 0 && [h('b', substitutionsText(taken)), `, ${lostDaysText(taken)}`, who && ` (${who})`];
		if (!isHeadOrDeputy(me.role)) return {events: [], text: what && ['Попросите завуча снять: ', what]};
		const rest = taken.length > CHANGES_MAX && `. Сразу снимутся первые ${CHANGES_MAX}, остальные будут в списке накладок`;
		return {events: eventsOf(taken), text: what && ['Будет снято: ', what, rest]};
	};
}

/**
 * The days of the absence that have happened are kept. The substitutions of the other days end in the same entry.
 * @param {import('./popup.js').Popup} box
 * @param {Absence} absence
 * @param {Done} then
 */
async function absenceForm(box, absence, then) {
	const {ref, day, person, fromDay, toDay} = absence,
		ending = await readSubstitutions(absence),
		[from, to] = daySpan(fromDay, toDay),
		corrected = (/** @type {number} */ first, /** @type {number} */ last) => {
			checkDays(first, last);
			return [
				'Отсутствие учителя',
				{day, replaces: ref, correctionReason: CORRECTED, staffAway: {person, fromDay: first, toDay: last}},
				...ending({fromDay: first, toDay: last}).events
			];
		},
		hasBegun = fromDay < today() && today() <= toDay,
		end = () =>
			hasBegun
				? corrected(fromDay, addDays(today(), -1))
				: ['Учитель на месте', {day, entryVoided: {ref, reason: CORRECTED}}, ...ending().events],
		// Nothing ends the assignments of those who have taken the absent teacher's pages.
		advice = isLongAbsence({fromDay, toDay}) &&
			me.role !== 'ROLE_SECRETARY' && [
				'Если страницы были переданы, проверьте замены в разделе ',
				h('a', {href: '#/staff'}, 'Сотрудники'),
				'.'
			],
		changed = () => then(advice || undefined),
		ended = async () => {
			await changed();
			box.close();
		},
		kids = h('p.ending', {role: 'status'}),
		/** @type {HTMLElement} */
		days = popupForm(box, {fields: {'Первый день': from, 'Последний день': to}, kids, go: 'Записать', build: corrected, then: changed}),
		say = () => fill(kids, from.day > 0 && from.day <= to.day && ending({fromDay: from.day, toDay: to.day}).text);
	// The arrow keys change a day too.
	for (const kind of ['input', 'change', 'keydown']) days.addEventListener(kind, say);
	return [
		days,
		h('div.apart', press(fromDay <= today() && today() <= toDay ? 'Уже здесь' : 'Отменить отсутствие', end, ended)),
		h('small.ending', ending().text)
	];
}

/** @param {Element} anchor @param {Absence} absence @param {string} name @param {Done} then */
function changeAbsence(anchor, absence, name, then) {
	const box = popup(anchor, `Нет учителя: ${name}`);
	showLater(box, absenceForm(box, absence, then));
}

/** The days of an absence, which open its form. @param {Absence} absence @param {string} name @param {Done} then */
export function absenceLink(absence, name, then) {
	const {fromDay, toDay} = absence,
		isLong = isLongAbsence(absence),
		text = isLong ? `по ${dayText(toDay)} ${Math.floor(toDay / 10000)}` : spanText(fromDay, toDay),
		onclick = (/** @type {any} */ e) => changeAbsence(e.currentTarget, absence, name, then);
	return [
		h(
			'button.link',
			{onclick, 'data-key': `away/${absence.person}/${fromDay}`},
			fromDay > today() && isLong && `с ${dayText(fromDay)} `,
			text
		),
		isLong && me.role !== 'ROLE_SECRETARY' && [' ', h('a.link', {href: '#/staff'}, 'Передать страницы')]
	];
}

/**
 * Of two lessons at one time a teacher takes the first, and those that are joined with it. She takes a combined class whole or
 * not at all. The screen's timetable lacks the later days, so the node's `freeTeachers` decides, and not canTake().
 * @param {Lesson[]} lessons @param {string} person
 */
function lessonsFor(lessons, person) {
	const /** @type {Lesson[]} */ taken = [];
	const fits = (/** @type {Lesson} */ l) =>
		l.freeTeachers?.includes(person) && taken.every(x => x === l || !overlap(x, l) || x.joinedPages?.includes(l.page.page));
	for (const l of lessons) if (combinedOf({lessons}, l).every(fits)) taken.push(l);
	return taken;
}

/**
 * @param {import('./popup.js').Popup} box
 * @param {Timetable} timetable
 * @param {{person: string, day: number, toDay: number}} away from the day that is shown
 * @param {import('./menu.js').Acts} acts
 */
async function offersOfAll(box, timetable, {person, day, toDay}, acts) {
	await acts.finish();
	const last = Math.min(toDay, addDays(day, LONG_DAYS - 1)),
		{lessons = []} = await call('GetTimetable', {away: true, fromDay: day, toDay: last}),
		open = /** @type {Lesson[]} */ (lessons).filter(l => needsTeacher(l) && l.absent === person),
		ofDay = open.filter(l => l.day === day),
		columns = /** @type {[string, Lesson[]][]} */ ([]);
	if (ofDay.length) columns.push([dayText(day), ofDay]);
	if (open.length > ofDay.length) columns.push([`по ${dayText(last)}`, open]);
	if (!open.length) {
		const hasLessons = [...timetable.lessons, ...lessons].some(l => teachersOf(l.page).includes(person));
		return hasLessons
			? h('p', 'Уроков без учителя не осталось.')
			: wholeDaysForm(box, {absent: person, fromDay: day, toDay: last}, acts.done);
	}
	const [[, first]] = columns,
		ofSubject = new Set(first.flatMap(l => [...teachersOfSubject(timetable, l.page)])),
		rank = (/** @type {string} */ teacher) => lessonsFor(first, teacher).length + (ofSubject.has(teacher) ? first.length : 0),
		candidates = [...new Set(first.flatMap(l => l.freeTeachers || []))].sort((a, b) => rank(b) - rank(a)).slice(0, OFFERS_MAX);
	/** @param {string} teacher @param {Lesson[]} some */
	function offer(teacher, some) {
		const taken = lessonsFor(some, teacher),
			give = () => {
				box.close();
				acts.choose(together(taken.map(l => substitution(l, teacher))));
			};
		return h('td', button(`${taken.length} из ${some.length}`, give, 'button.small'));
	}
	const row = (/** @type {string} */ teacher) =>
		h(
			'tr',
			h('th', {scope: 'row'}, shortName(timetable, teacher), ofSubject.has(teacher) && h('small', 'тот же предмет')),
			columns.map(([, some]) => offer(teacher, some))
		);
	return [
		candidates.length > 0 &&
			h('table.offers', heads('Учитель', ...columns.map(([title]) => title)), h('tbody', candidates.map(row))),
		open.length > ofDay.length && h('h3', `Другому учителю по ${dayText(last)}`),
		otherSubstitute(box, open, acts)
	];
}

/** @param {Timetable} timetable @param {Absence} absence @param {number} day @param {import('./menu.js').Acts} acts */
export function allToOneLink(timetable, {person, toDay}, day, acts) {
	/** @param {any} e */
	function onclick(e) {
		const title = `Все уроки одному: ${shortName(timetable, person)}`,
			box = popup(e.currentTarget, title, 'Учитель получит те уроки, в которые он свободен.');
		showLater(box, offersOfAll(box, timetable, {person, day, toDay}, acts));
	}
	return h('button.link', {onclick, 'data-key': `all/${person}`}, 'Все уроки одному');
}
