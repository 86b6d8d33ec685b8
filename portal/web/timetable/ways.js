// The ways to settle a lesson: another teacher, another subject, a swap, joined groups, a cancellation. And how to undo each.
import {call} from '../lib/api.js';
import {clock, moment, now, spanText, today} from '../lib/dates.js';
import {withSlot} from '../lib/slots.js';
import {refKey} from '../lib/spans.js';
import {inSentence, join, lessonsText} from '../lib/ui.js';
import {hasOwnTimes} from './clashes.js';
import {canTake, freeTeachers, isFree, teachersOfSubject} from './free.js';
import {
	areSisterGroups,
	combinedOf,
	haveSamePupils,
	holdersOf,
	isChanged,
	isInRoom,
	isPrimary,
	isRequired,
	lessonsBeside,
	needsTeacher,
	neighboursOf,
	ownTeacherOf,
	shortName,
	teachersOf,
	usualRoomOf
} from './lessons.js';
import {roomText} from './names.js';
import {lessonInRoom, mayChangeRoom, roomEvent, roomVoid} from './room.js';

/** @typedef {import('./lessons.js').Lesson} Lesson */
/** @typedef {import('./lessons.js').Page} Page */
/** @typedef {import('./lessons.js').Timetable} Timetable */
/** @typedef {{events: Api.NewEvent[], drafts: Lesson[]}} Change the events of one entry, and the lessons as they will be after it */
/** @typedef {Change & {text: string, hint: string}} Way */
/** @typedef {import('./free.js').FreeTeacher} FreeTeacher */

export const LEAVES_GAP = 'будет окно';
// These subjects cannot be taught in a usual classroom, and their rooms suit no other subject.
const WITH_OWN_ROOM = /^(физическая культура|физкультура|информатика|труд|технология)/i;

// ---- changes ----

/** A room set with a substitute is removed with that substitute. @param {Lesson} l @param {Api.EventRef} [set] */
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

/** The room that a change gives, as a hint. @param {Change} change */
const newRoomText = ({events}) => events.map(e => roomText(String(e.lessonRoomSet?.room ?? ''))).find(Boolean);

/** @param {Lesson} l @returns {Lesson} */
const withoutLesson = l => ({...l, absent: '', cancelled: true, holders: [], isDraft: true});
/** @param {Lesson} l @returns {Change} */
const cancellation = l => ({
	events: [{day: l.day, lessonCancelled: {page: l.page.page, slot: l.slot}}],
	drafts: [withoutLesson(l)]
});
/** @param {Lesson} l @param {Lesson} to has the new day, bell and times @returns {Lesson} */
const movedLesson = (l, {day, slot, shift, fromMinute, toMinute}) => ({
	...l,
	...{day, slot, shift, fromMinute, toMinute},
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

// ---- the ways ----

/** The journal lets nobody move or cancel a lesson of a past day. @param {Lesson} l */
export const mayMove = l => l.day >= today();

/** What a class is left with when this lesson does not take place. @param {Timetable} timetable @param {Lesson} l */
function withoutIt(timetable, l) {
	if (!+l.page.classId) return 'только группе';
	if (!isRequired(l)) return 'занятия не будет';
	const {before, after} = neighboursOf(timetable, l);
	if (before && after) return LEAVES_GAP;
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
	// Half of a combined class cannot go to another bell.
	if (other.page.subjectKind !== l.page.subjectKind || [l, other].some(x => x.joinedPages || hasOwnTimes(x))) return false;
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
		x.room && lessonsBeside(timetable, at).some(y => y.room === x.room) && `${roomText(x.room)} занят`;
	/** @param {string} hint @param {Change[]} changes @param {{losesLesson?: boolean, isAwkward?: boolean}} [flaws] */
	function way(hint, changes, {losesLesson = false, isAwkward = false} = {}) {
		const clash = join([roomTaken(other, l), !losesLesson && roomTaken(l, other)]);
		return {
			text: `${withSlot(other.slot).replace('с', 'С')}-м: ${inSentence(other.page.subjectName)}`,
			hint: join([clash, hint]),
			hasFlaw: losesLesson || isAwkward || !!clash,
			...together([...changes, move(other, l)])
		};
	}
	if (!needsTeacher(l))
		return holdersOf(l).every(person => isFree(timetable, person, other))
			? way('оба учителя свободны', [move(l, other)])
			: undefined;
	const moved = movedLesson(l, other),
		[colleague] = freeTeachers(timetable, moved, [...teachersOfSubject(timetable, l.page)]).filter(
			({person}) => !holdersOf(other).includes(person)
		);
	if (colleague) {
		const changes = [move(l, other), substitution(moved, colleague.person)];
		return way(`${other.slot}-й проведёт ${colleague.name}`, changes, {isAwkward: !colleague.isOfStage || !colleague.isNear});
	}
	if (+l.page.classId && other.slot > l.slot && !neighboursOf(timetable, other).after)
		return way(`${other.slot}-й отменится, ${withoutIt(timetable, other)}`, [cancellation(l)], {losesLesson: true});
	return undefined;
}

/**
 * Small children need one teacher for their day. So this gives all the lessons that their teacher misses to the teacher of the
 * primary school who can take most of them. Those that she has taken already count too.
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @param {FreeTeacher[]} free
 * @returns {Way | undefined}
 */
function wholeDayWay(timetable, l, free) {
	if (!needsTeacher(l) || !isPrimary(l.page) || l.page.subjectKind) return undefined;
	const ofDay = timetable.lessons.filter(
			x => x.day === l.day && !x.cancelled && haveSamePupils(x.page, l.page) && ownTeacherOf(x) === ownTeacherOf(l)
		),
		offers = free
			.filter(t => t.isOfStage)
			.map(({person, name}) => {
				const taken = ofDay.filter(x => needsTeacher(x) && x.freeTeachers?.includes(person) && canTake(timetable, person, x));
				return {person, name, taken, count: taken.length + ofDay.filter(x => x.substitute === person).length};
			}),
		[best] = offers.sort((a, b) => b.count - a.count);
	if (!best || best.count < 2) return undefined;
	return {
		text: best.name,
		hint: best.count === ofDay.length ? `весь день, ${lessonsText(best.count)}` : `${lessonsText(best.count)} из ${ofDay.length}`,
		...together(best.taken.map(x => handOver(timetable, x, best.person)))
	};
}

/** @param {Timetable} timetable @param {Lesson} l @param {FreeTeacher} colleague @returns {Way} */
function teacherWay(timetable, l, {person, name, isOfStage, state}) {
	const otherStage = isPrimary(l.page) ? 'из старшей школы' : 'из начальной';
	return {text: name, hint: `${isOfStage ? 'тот же предмет' : otherStage}, ${state}`, ...handOver(timetable, l, person)};
}

/** @param {Timetable} timetable @param {Lesson} l @param {FreeTeacher} teacher of the class @returns {Way} */
function subjectWay(timetable, l, {person, name, isNear, state, ownPages: [page]}) {
	const change = handOver(timetable, l, person, page);
	return {text: page.subjectName, hint: join([name, !isNear && state, newRoomText(change)]), ...change};
}

/** The teacher of the sister group takes both groups into her room. @param {Timetable} timetable @param {Lesson} l @returns {Way | undefined} */
function joinedWay(timetable, l) {
	const sister = lessonsBeside(timetable, l).find(
		x => areSisterGroups(l.page, x.page) && !needsTeacher(x) && !x.heldPage && x.holders
	);
	if (!sister) return undefined;
	const [person] = holdersOf(sister),
		change = substitution(l, person, undefined, sister.room);
	for (const draft of change.drafts) if (isInRoom(draft, sister.room)) draft.joinedPages = [sister.page.page];
	return {text: shortName(timetable, person), hint: join(['обе группы', newRoomText(change)]), ...change};
}

/** @param {Timetable} timetable @param {Lesson} l @returns {Way} */
function cancelWay(timetable, l) {
	const lessons = combinedOf(timetable, l),
		hints = lessons.map(x => withoutIt(timetable, x));
	return {text: 'Отменить', hint: hints.includes(LEAVES_GAP) ? LEAVES_GAP : hints[0], ...together(lessons.map(cancellation))};
}

/**
 * @param {Timetable} timetable
 * @param {Lesson} l
 * @returns {{free: FreeTeacher[], teacher?: Way, subject?: Way, swaps: Way[], joined?: Way, cancel?: Way, best?: Way}}
 */
export function waysFor(timetable, l) {
	const free = freeTeachers(timetable, l),
		colleague = free.find(t => t.isOfSubject),
		ofClass = free.find(t => t.ownPages.length && t.isNear) || free.find(t => t.ownPages.length),
		wholeDay = wholeDayWay(timetable, l, free),
		teacher = wholeDay || (colleague && teacherWay(timetable, l, colleague)),
		subject = ofClass && subjectWay(timetable, l, ofClass),
		joined = joinedWay(timetable, l),
		swaps = (mayMove(l) ? timetable.lessons : [])
			.flatMap(other => (mayChangePlaces(timetable, l, other) && swap(timetable, l, other)) || [])
			.sort((a, b) => +a.hasFlaw - +b.hasFlaw),
		cancel = mayMove(l) ? cancelWay(timetable, l) : undefined;
	// The proposal keeps the subject if it can. A shorter day for older pupils beats a teacher's long wait or trip from home.
	const proposals = [
		wholeDay,
		colleague?.isOfStage && colleague.isNear && teacher,
		swaps.find(s => !s.hasFlaw),
		joined,
		ofClass?.isNear && subject,
		colleague?.isNear && teacher,
		+l.page.classId > 0 && !isPrimary(l.page) && cancel?.hint !== LEAVES_GAP && cancel,
		colleague?.isOfStage && teacher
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
 * The voids that take back the last change of a lesson, with the room that came with it. The parts of a swap are undone
 * together, and so are the lessons of a combined class. Any other substitution goes alone.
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
