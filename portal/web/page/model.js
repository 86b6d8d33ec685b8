// One page of the journal without its screen: the school's answer, the lessons that are planned, and the entries on their way.
// The journal page and the teacher's week both work with it.
import {call, onReadAnew, timetable, watch, whole} from '../lib/api.js';
import {isOnPage, makeBook} from '../lib/book.js';
import {addDays, today, when} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {scaleOf} from '../lib/marks.js';
import {endsOf, gradeOf, grantsOf, holds, isEnd, isOtherYear, periodFor, periodsOf, school, subjectOf} from '../lib/me.js';
import {earlierQuarter, skipsMark} from '../lib/mean.js';
import {overlay} from '../lib/overlay.js';
import * as store from '../lib/store.js';
import {isClosed} from '../lib/years.js';

/** @import {Period} from '../lib/me.js' */
/** @typedef {{book: Page['book'], at: {i: number, j: number, draft?: string}, [part: string]: any}} Grid The table of grid.js. */
/** @typedef {Awaited<ReturnType<typeof openPage>>} Page */

export const CLOSED = ['Год закрыт.', 'Открыть страницу может директор, а для пересдачи – завуч.'];

// The ids that this window has given to lessons which nobody has recorded yet.
/** @type {Map<string, string>} */
const ids = new Map();
/** @param {string} key */
function idOf(key) {
	if (!ids.has(key)) ids.set(key, store.newNumber());
	return ids.get(key);
}

/** The grants by which this person writes on the page. @param {string} id */
function grantsFor(id) {
	const [taught, given] = ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'].map(role =>
		grantsOf(role).filter(g => g.page === id)
	);
	return given.length && !taught.some(g => holds(g)) ? given : taught;
}

/**
 * Reads the lessons of the timetable. The journal returns at most 62 days at once.
 * @param {Api.PageSummary} here
 * @param {Period | null} period
 * @param {boolean} isSubstitute
 * @returns {Promise<Api.PlannedLesson[][]>} those of this teacher on all pages, those of the page's own teacher, and the class's of today
 */
async function readPlan(here, period, isSubstitute) {
	// A teacher plans works for the next period before the holidays, so its table has at least its first week.
	const firstWeekEnd = period && period.number > 1 ? addDays(period.firstDay, 6) : 0,
		toDay = period && period.lastDay < today() ? period.lastDay : Math.max(addDays(today(), 21), firstWeekEnd),
		read = (/** @type {string=} */ teacher) => timetable({teacher, fromDay: addDays(toDay, -61), toDay}),
		[own, theirs, ofClass] = await Promise.all([
			read(undefined),
			// A substitute gives homework for lessons of the page's teacher too.
			isSubstitute && read(here.teachers?.[0]?.person),
			+here.classId ? timetable({classId: here.classId, fromDay: today(), toDay: today()}) : []
		]);
	return [own, theirs || own, ofClass];
}

/** A device may not have stored an earlier quarter. The page then shows the means that the journal gave. @param {string} page @param {Period} [quarter] */
const readQuarter = (page, quarter) =>
	quarter &&
	whole('GetPage', {page, fromDay: quarter.firstDay, toDay: quarter.lastDay}).catch(error => (error.offline ? undefined : Promise.reject(error)));

/** The periods whose final marks have a column in the page's year. @param {number} grade @param {string} subject */
export const markedPeriods = (grade, subject) => periodsOf(grade).filter(p => !skipsMark(p, grade, subject));

/**
 * @param {Api.PageSummary} here the page's summary
 * @param {number | string} [day] of the period to open, or the word for the year
 * @param {string} [handedInWork] the answer also has what pupils have handed in for this work
 */
export async function openPage(here, day, handedInWork) {
	const id = here.page,
		grants = grantsFor(id),
		may = grants.length ? {role: grants[0].role, grants} : null,
		grade = gradeOf(here),
		subject = subjectOf(here.subject),
		// Grade 1 and clubs have lessons and roll calls alone.
		isMarked = grade !== 1 && (!subject.name || !!subject.marked),
		// After its plan has ended, a pupil's own page opens where the teacher's work ended.
		lastTaught = Math.max(0, ...grants.map(g => g.toDay || Infinity)),
		shown = day || (+here.pupil && lastTaught < today() && lastTaught) || undefined,
		period = periodFor(grade, isMarked ? shown : Number(shown)),
		isYear = !!period && isEnd(period),
		before = earlierQuarter(period, grade, here.subject),
		isHere = (/** @type {Api.PlannedLesson} */ l) => l.page?.page === id,
		entries = () => store.entries().filter(e => e.page === id);
	let answer = /** @type {Api.GetPageResponse} */ ({}),
		/** @type {Api.GetPageResponse | undefined} */ answerBefore;
	async function load() {
		const fromDay = period ? period.firstDay : school.year?.firstDay || 0,
			toDay = period && !isYear ? period.lastDay : 0,
			request = {page: id, fromDay, toDay, handedInWork};
		// The first portion has all final marks.
		[answer, answerBefore] = await Promise.all([isYear ? call('GetPage', request) : whole('GetPage', request), readQuarter(id, before)]);
		store.settle(id, answer.index);
	}
	const [, [own, theirs, ofClass], control] = await Promise.all([
		load(),
		may && !isYear ? readPlan(here, period, may.role === 'ROLE_SUBSTITUTE') : [[], [], []],
		may && call('GetControl', {page: id})
	]);
	// Lessons that nobody has recorded yet are columns too.
	/** @type {{day: number, slot: number, lesson?: string}[]} */
	const planned = own.filter(isHere).map(l => ({...l, lesson: +l.lesson ? l.lesson : idOf(`${id}/${l.day}/${l.slot}`)}));
	/** Adds a lesson that is not in the timetable. @type {(day: number, slot: number) => void} */
	const add = (at, slot) => {
		if (!planned.some(l => l.day === at && l.slot === slot)) planned.push({day: at, slot, lesson: idOf(`${id}/${at}/${slot}`)});
	};
	for (const {key} of may ? drafts.all(`lesson/${id}/`) : []) add(+key.split('/')[2], +key.split('/')[3]);

	// A signed period is read-only until somebody reopens it.
	/** @type {(of: Period | null) => Api.PeriodLock | undefined} */
	const lockOf = of => control?.pages?.[0].locks?.find(l => l.period === of?.period);
	/** Returns why the period is read-only. Closing the year locks unsigned periods too. @param {Period | null} of */
	function locked(of) {
		const lock = lockOf(of);
		if (lock?.openToDay) return false;
		if (of && isClosed(of)) return CLOSED.join(' ');
		return lock && `Страница подписана ${when(+lock.recordedAtMs)}: только чтение. Открыть её может завуч.`;
	}
	const title = `${answer.className}, ${answer.subjectName}`,
		// Roll calls that are begun, by the place of their lesson.
		/** @type {Map<string, Map<string, string>>} */ pencil = new Map();
	/** @param {number} on */
	const isShown = on => !period || (period.firstDay <= on && on <= period.lastDay);
	/** A school order may arrive after a roll call was begun. An absence of a pupil who is away would get all of it refused. */
	function dropAway() {
		for (const [place, roll] of pencil) {
			const on = parseInt(place);
			for (const pupil of roll.keys()) if (isShown(on) && !isOnPage(answer, pupil, on)) roll.delete(pupil);
		}
	}
	function book() {
		dropAway();
		const how = {
			planned: planned.filter(l => isShown(l.day)),
			period,
			periods: isYear ? [...markedPeriods(grade, here.subject), ...endsOf(grade)] : [period],
			isSkipped: skipsMark(period, grade, here.subject),
			earlier: answerBefore && {period: before, answer: overlay(structuredClone(answerBefore), entries())},
			pencil,
			isMarked,
			idOf: may && ((/** @type {string} */ key) => idOf(`${id}/${key}`))
		};
		const mayBegin = !isYear && !isOtherYear() && !locked(period) && grants.some(g => holds(g));
		return {...makeBook(overlay(structuredClone(answer), entries()), how), title, locked, mayBegin, remoteDays: answer.remoteDays || []};
	}

	/** The days of the period on which this teacher may add a lesson, the newest first. */
	function daysToBegin() {
		const {firstDay = today(), lastDay = today()} = period || school.year || {},
			days = [];
		// The teacher of a pupil's own page keeps it after the plan has ended. Others have it only until their time limit.
		if (isYear || isOtherYear() || locked(period) || !grants.some(g => holds(g) || (+here.pupil && g.role === 'ROLE_SUBJECT_TEACHER'))) return [];
		for (let on = Math.min(today(), lastDay); on >= firstDay; on = addDays(on, -1))
			if (grants.some(g => holds(g, on))) days.push(on);
		return days;
	}

	/**
	 * Calls changed() whenever book() may have changed. Returns how to stop.
	 * @param {() => void} changed
	 * @param {boolean} hearsOthers whether the entries of other windows count too
	 */
	function follow(changed, hearsOthers) {
		let isStopped = false,
			isReading = false,
			refusals = 0,
			newest = 0,
			seen = '';
		// Reads the page anew, once for all that has changed meanwhile.
		async function again() {
			if (isReading || isStopped) return;
			isReading = true;
			// If the read fails, the recorded facts are still drawn from the entry itself.
			const isRead = await load().then(
				() => true,
				() => false
			);
			isReading = false;
			if (isStopped) return;
			changed();
			if (isRead && newest > +answer.index) again();
		}
		const unwatch = store.watch(() => {
			const mine = entries(),
				states = mine.map(e => e.id + e.state).join(),
				refused = mine.filter(e => e.state === 'refused').length;
			// The store also calls this for each letter typed in a draft.
			if (isStopped || states === seen) return;
			seen = states;
			changed();
			// A refusal often means that somebody else wrote first, so the page is read again.
			if (mine.some(e => e.state === 'recorded') || refused > refusals) again();
			refusals = refused;
		});
		const hear = (/** @type {number} */ index) => {
				newest = index && Math.max(newest, index); // After a restore the old indexes may never come.
				if (!index || index > +answer.index) again();
			},
			unlisten = hearsOthers ? watch({pages: [id], afterIndex: answer.index}, hear) : onReadAnew(hear);
		return () => {
			isStopped = true;
			unwatch();
			unlisten();
		};
	}

	return {
		id,
		// A substitute comes here with an answer of GetPage in place of the summary, and that does not name the page's pupil.
		here: control?.pages?.[0].page || here,
		title,
		name: answer.className,
		may,
		grade,
		period,
		scale: scaleOf(subject),
		isMarked,
		pencil,
		dropAway,
		// The place of the recorded lesson whose form is open.
		editing: '',
		// All lessons of this teacher, also on other pages.
		timetable: own,
		answer: () => answer,
		lock: () => lockOf(period),
		// For a user who only reads the page, the locks were not requested.
		mayBeSigned: !control || !!control.pages?.[0].locks || (!!period && isClosed(period)),
		/** @param {{day: number}} lesson @returns {number[]} */
		nextDays: lesson => [...new Set(theirs.filter(l => isHere(l) && l.day > lesson.day).map(l => l.day))].slice(0, 5),
		/** The lesson that the class or the teacher has elsewhere at this bell. @param {number} on @param {number} slot */
		busyAt: (on, slot) => [...ofClass, ...own].find(l => l.day === on && l.slot === slot && !isHere(l)),
		daysToBegin,
		add,
		book,
		follow
	};
}
