// The ways to settle a lesson: another teacher, another subject, a swap, joined groups, a cancellation. And how to undo each.
import {call} from '../lib/api.js';
import {clock, moment, now, spanText, today} from '../lib/dates.js';
import {refKey} from '../lib/spans.js';
import {absenceOn} from '../lib/staff.js';
import {byText, inSentence, join} from '../lib/ui.js';
import {
	areSisterGroups,
	haveSamePupils,
	holdersOf,
	isChanged,
	isInRoom,
	joinedWith,
	lessonsBeside,
	needsTeacher,
	neighboursOf,
	ownTeacherOf,
	shortName,
	teachersOf,
	usualRoomOf
} from './lessons.js';
import {lessonInRoom, mayChangeRoom, roomEvent, roomVoid} from './room.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {{events: Api.NewEvent[], drafts: Lesson[]}} Change the events of one entry, and the lessons as they will be after it */
/** @typedef {Change & {text: string, hint: string}} Way */
/** @typedef {{person: string, name: string, isOfSubject: boolean, isAtSchool: boolean, state: string, ownPages: Page[]}} FreeTeacher */

// What a free teacher does at that hour, the most convenient first.
const STATES = ['окно', 'после уроков', 'до уроков', 'без уроков'];
// These subjects cannot be taught in a usual classroom, and their rooms suit no other subject.
const WITH_OWN_ROOM = /^(физическая культура|физкультура|информатика|труд|технология)/i;

// ---- changes ----

/** A room that came with a substitute goes when that substitute does. @param {Lesson} l @param {Api.EventRef} [set] */
const hasRoomFrom = (l, set) => !!set && l.roomChange?.entryId === set.entryId && mayChangeRoom(l);

/**
 * @param {Lesson} l
 * @param {string} substitute
 * @param {Page} [heldPage] of the subject that she holds instead
 * @param {string} [room] in which she holds it. It is left out where the journal would refuse it.
 * @returns {Change}
 */
export function substitution(l, substitute, heldPage, room) {
	const {day, slot, page} = l,
		absent = ownTeacherOf(l),
		set = {absent, substitute, fromDay: day, toDay: day, page: page.page, slot, heldPage: heldPage?.page},
		/** @type {Api.NewEvent[]} */
		events = [{day, substitutionSet: set}],
		holders = [{person: substitute}],
		draft = /** @type {Lesson} */ ({...l, absent: '', substitute, holders, heldPage, replacedTeacher: {person: absent}, isDraft: true});
	if (hasRoomFrom(l, l.substitution)) {
		events.push(roomVoid(l));
		Object.assign(draft, {room: l.usualRoom, roomChange: undefined, joinedPages: undefined});
	}
	if (room && !isInRoom(draft, room) && mayChangeRoom(l)) {
		events.push(roomEvent(l, room));
		Object.assign(draft, {room, usualRoom: usualRoomOf(l), roomChange: {}});
	}
	return {events, drafts: [draft]};
}

/** The lessons of a combined class, which one teacher holds at once. @param {Timetable} timetable @param {Lesson} l */
export const combinedOf = (timetable, l) => [
	l,
	...joinedWith(timetable, l).filter(x => ownTeacherOf(x) === ownTeacherOf(l) && !+x.lesson)
];

/** Where another subject is held, if it cannot be in the lesson's room. @param {Timetable} timetable @param {Lesson} l @param {Page} page */
function roomFor(timetable, l, page) {
	if (![page, l.page].some(p => WITH_OWN_ROOM.test(p.subjectName))) return undefined;
	const [teacher] = teachersOf(page),
		own = timetable.lessons.filter(x => x.page.subject === page.subject && teachersOf(x.page).includes(teacher));
	return own.map(usualRoomOf).find(room => room && !lessonInRoom(timetable, l, room));
}

/**
 * Gives a lesson to a teacher, together with the other lessons of a combined class.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {string} person
 * @param {Page} [heldPage] as in substitution()
 */
export function handOver(timetable, l, person, heldPage) {
	const room = heldPage && roomFor(timetable, l, heldPage),
		ownPageFor = (/** @type {Lesson} */ x) =>
			timetable.pages.find(p => p.subject === heldPage?.subject && haveSamePupils(p, x.page) && teachersOf(p).includes(person));
	return together(combinedOf(timetable, l).map(x => substitution(x, person, x === l ? heldPage : ownPageFor(x), room)));
}

/** The teacher of the sister group takes both groups into her room. @param {Lesson} l @param {Lesson} sister @returns {Change} */
function joining(l, sister) {
	const {events, drafts} = substitution(l, holdersOf(sister)[0], undefined, sister.room);
	return {events, drafts: drafts.map(x => (isInRoom(x, sister.room) ? {...x, joinedPages: [sister.page.page]} : x))};
}
/** The room that a change gives, as a hint. @param {Change} change */
const newRoomText = ({events}) => events.map(e => e.lessonRoomSet && `каб. ${e.lessonRoomSet.room}`).find(Boolean);

/** @param {Lesson} l @returns {Lesson} */
const withoutLesson = l => ({...l, absent: '', cancelled: true, holders: [], isDraft: true});
/** @param {Lesson} l @returns {Change} */
const cancellation = l => ({
	events: [{day: l.day, lessonCancelled: {page: l.page.page, slot: l.slot}}],
	drafts: [withoutLesson(l)]
});
/** @param {Lesson} l @param {Lesson} to has the new day, bell and times @returns {Lesson} */
const movedLesson = (l, {day, slot, fromMinute, toMinute}) => ({
	...l,
	...{day, slot, fromMinute, toMinute},
	room: usualRoomOf(l),
	roomChange: /** @type {never} */ (undefined),
	movedFromDay: l.day,
	movedFromSlot: l.slot,
	isDraft: true
});
/** @param {Lesson} l @param {Lesson} to as in movedLesson() @returns {Change} */
export const move = (l, to) => ({
	events: [{day: l.day, lessonMoved: {page: l.page.page, slot: l.slot, toDay: to.day, toSlot: to.slot}}],
	drafts: [{...withoutLesson(l), movedToDay: to.day, movedToSlot: to.slot}, movedLesson(l, to)]
});
/** @param {Change[]} changes @returns {Change} */
export const together = changes => ({events: changes.flatMap(c => c.events), drafts: changes.flatMap(c => c.drafts)});

// ---- who is free ----

/** @param {Timetable} timetable @param {string} person @param {Lesson} l */
const isFree = (timetable, person, l) =>
	!absenceOn(timetable.absences, person, l.day) && !lessonsBeside(timetable, l).some(x => holdersOf(x).includes(person));

/** @param {Timetable} timetable @param {string} person @param {Lesson} l */
function stateOf(timetable, person, l) {
	const own = timetable.lessons.filter(x => x.day === l.day && holdersOf(x).includes(person)),
		isEarlier = (/** @type {Lesson} */ x) => (x.fromMinute && l.fromMinute ? x.fromMinute < l.fromMinute : x.slot < l.slot),
		[gap, over, ahead, atHome] = STATES;
	if (!own.length) return atHome;
	if (own.every(isEarlier)) return over;
	return own.some(isEarlier) ? gap : ahead;
}

/** @param {Timetable} timetable @param {Page} of */
export const teachersOfSubject = (timetable, of) =>
	new Set(timetable.pages.filter(page => page.subject === of.subject).flatMap(teachersOf));

/**
 * The node says who is free. A change that it does not know yet may have taken some of them.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @returns {FreeTeacher[]} those of the subject first
 */
export function freeTeachers(timetable, l) {
	const ofSubject = teachersOfSubject(timetable, l.page),
		otherPages = timetable.pages.filter(page => page.subject !== l.page.subject && haveSamePupils(page, l.page));
	return /** @type {string[]} */ (l.freeTeachers || [])
		.filter(person => isFree(timetable, person, l) && !holdersOf(l).includes(person))
		.map(person => ({person, state: stateOf(timetable, person, l)}))
		.map(({person, state}) => ({
			person,
			name: shortName(timetable, person),
			isOfSubject: ofSubject.has(person),
			isAtSchool: state !== STATES.at(-1),
			state,
			ownPages: otherPages
				.filter(page => teachersOf(page).includes(person))
				.sort(byText((/** @type {Page} */ p) => p.subjectName))
		}))
		.sort((a, b) => +b.isOfSubject - +a.isOfSubject || STATES.indexOf(a.state) - STATES.indexOf(b.state));
}

// ---- the ways ----

/** The journal lets nobody move or cancel a lesson of a past day. @param {Lesson} l */
export const mayMove = l => l.day >= today();

/** What a class is left with when this lesson does not take place. @param {Timetable} timetable @param {Lesson} l */
function withoutIt(timetable, l) {
	if (!+l.page.classId) return 'только группе';
	const {before, after} = neighboursOf(timetable, l);
	if (before && after) return 'будет окно';
	if (before) return before.toMinute ? `уйдут в ${clock(before.toMinute)}` : 'уйдут раньше';
	if (after) return after.fromMinute ? `придут к ${clock(after.fromMinute)}` : 'придут позже';
	return 'уроков не останется';
}

/** @param {Timetable} timetable @param {Lesson} l @param {Lesson} other */
function mayChangePlaces(timetable, l, other) {
	// Two lessons of one page at one bell would become one.
	const hasLessonAt = (/** @type {Lesson} */ x, /** @type {Lesson} */ at) =>
			timetable.lessons.some(y => y.day === at.day && y.slot === at.slot && y.page.page === x.page.page),
		isPast = (/** @type {number} */ minute) => minute && moment(l.day, minute) <= now();
	if (other.day !== l.day || other.slot === l.slot || !haveSamePupils(other.page, l.page)) return false;
	if (isPast(other.fromMinute) || isPast(l.toMinute)) return false;
	if (+other.lesson || isChanged(other) || needsTeacher(other) || !other.holders?.length) return false;
	return !hasLessonAt(l, other) && !hasLessonAt(other, l) && holdersOf(other).every(person => isFree(timetable, person, l));
}

/**
 * The other lesson comes to this bell. This one goes to the other bell if somebody can hold it there. If nobody can, and that
 * bell is the day's last, the class goes home earlier.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {Lesson} other
 * @returns {(Way & {hasFlaw: boolean}) | undefined}
 */
function swap(timetable, l, other) {
	// A moved lesson keeps its room.
	const roomTaken = (/** @type {Lesson} */ x, /** @type {Lesson} */ at) =>
		x.room && lessonsBeside(timetable, at).some(y => y.room === x.room) && `каб. ${x.room} занят`;
	/** @param {string} hint @param {Change[]} changes @param {boolean} [losesLesson] */
	function way(hint, changes, losesLesson = false) {
		const clash = join([roomTaken(other, l), !losesLesson && roomTaken(l, other)]);
		return {
			text: `С ${other.slot}-м: ${inSentence(other.page.subjectName)}`,
			hint: join([clash, hint]),
			hasFlaw: losesLesson || !!clash,
			...together([...changes, move(other, l)])
		};
	}
	if (!needsTeacher(l))
		return holdersOf(l).every(person => isFree(timetable, person, other))
			? way('оба учителя свободны', [move(l, other)])
			: undefined;
	const colleague = [...teachersOfSubject(timetable, l.page)].find(
		person => isFree(timetable, person, other) && !holdersOf(other).includes(person)
	);
	if (colleague)
		return way(`${other.slot}-й проведёт ${shortName(timetable, colleague)}`, [
			move(l, other),
			substitution(movedLesson(l, other), colleague)
		]);
	if (+l.page.classId && other.slot > l.slot && !neighboursOf(timetable, other).after)
		return way(`${other.slot}-й отменится, ${withoutIt(timetable, other)}`, [cancellation(l)], true);
	return undefined;
}

/**
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @returns {{free: FreeTeacher[], teacher?: Way, subject?: Way, swaps: Way[], joined?: Way, cancel?: Way, best?: Way}}
 */
export function waysFor(timetable, l) {
	const free = freeTeachers(timetable, l),
		colleague = free.find(t => t.isOfSubject),
		teacher = colleague && {
			text: colleague.name,
			hint: `тот же предмет, ${colleague.state}`,
			...handOver(timetable, l, colleague.person)
		},
		ofClass = free.find(t => t.ownPages.length),
		held = ofClass && handOver(timetable, l, ofClass.person, ofClass.ownPages[0]),
		subject = held && {
			text: ofClass.ownPages[0].subjectName,
			hint: join([ofClass.name, newRoomText(held), !ofClass.isAtSchool && ofClass.state]),
			...held
		},
		sister = lessonsBeside(timetable, l).find(
			x => areSisterGroups(l.page, x.page) && !needsTeacher(x) && !x.heldPage && x.holders
		),
		joined = sister && {
			text: shortName(timetable, holdersOf(sister)[0]),
			hint: join(['обе группы', newRoomText(joining(l, sister))]),
			...joining(l, sister)
		},
		swaps = (mayMove(l) ? timetable.lessons : [])
			.flatMap(other => (mayChangePlaces(timetable, l, other) && swap(timetable, l, other)) || [])
			.sort((a, b) => +a.hasFlaw - +b.hasFlaw),
		cancel = mayMove(l) ? {text: 'Отменить', hint: withoutIt(timetable, l), ...cancellation(l)} : undefined;
	// The proposal keeps the subject if it can, and never costs a lesson or a room. Calling somebody from home comes last.
	const proposals = [
		colleague?.isAtSchool && teacher,
		swaps.find(s => !s.hasFlaw),
		joined,
		ofClass?.isAtSchool && subject,
		teacher
	];
	return {free, teacher, subject, swaps, joined, cancel, best: proposals.find(Boolean) || subject};
}

// ---- the way back ----

/** @param {Api.EventRef} ref */
async function readChange(ref) {
	const {versions = []} = await call('GetHistory', {ref}),
		{index, fact} = versions[versions.length - 1];
	return {ref, index: +index, event: fact.event};
}

/**
 * The voids that take back the last change of a lesson, with the room that came with it. The parts of a swap go together, and so
 * do the lessons of a combined class. Any other substitution goes alone.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {(text: string) => void} warn
 * @returns {Promise<Api.NewEvent[]>}
 */
export async function undoing(timetable, l, warn) {
	const own = await Promise.all(/** @type {Api.EventRef[]} */ (l.changes).map(readChange)),
		last = own.reduce((a, b) => (b.index >= a.index ? b : a)),
		isMoved = own.some(change => change.index === last.index && !change.event.substitutionSet),
		lessons = isMoved ? timetable.lessons : combinedOf(timetable, l),
		ofEntry = lessons.flatMap(x => x.changes || []).filter(ref => ref.entryId === last.ref.entryId),
		all = await Promise.all([...new Map(ofEntry.map(ref => [refKey(ref), ref])).values()].map(readChange)),
		set = last.event.substitutionSet;
	if (set && (set.fromDay !== set.toDay || !set.slot || !+set.page)) {
		const days = set.toDay ? spanText(set.fromDay, set.toDay) : 'без последнего дня';
		warn(`Эта замена записана сразу на несколько уроков: ${days}. Чтобы отменить её для всех, нажмите ещё раз.`);
	}
	const voids = all
		.sort((a, b) => (b.ref.event || 0) - (a.ref.event || 0))
		.map(({ref, event}) => ({day: event.day, entryVoided: {ref, reason: /** @type {const} */ ('CORRECTION_REASON_OTHER')}}));
	return [...lessons.filter(x => hasRoomFrom(x, last.ref)).map(roomVoid), ...voids];
}
