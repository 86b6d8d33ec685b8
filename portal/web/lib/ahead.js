// Fetches ahead what the owner of a device will need without a network: her roles, her week and all her pages.
import {fresh, link, onLink, whole} from './api.js';
import {addDays, today} from './dates.js';
import * as device from './device.js';
import {gradeOf, grantsOf, isOtherYear, me, periodFor, school} from './me.js';
import * as store from './store.js';

/** @typedef {Record<string, any>} Message */
/** @typedef {(method: string, request?: Message, role?: string) => Promise<any>} Read */

const AGAIN_MS = 15 * 60000;
// A copy may be opened a week later, and a page then shows three weeks more. The journal tells of 62 days at once.
const DAYS_KEPT = 7,
	LAST_DAY = DAYS_KEPT + 21,
	DAYS_AT_ONCE = 62;

/** One request after the other, so that the person's own ones are not held up. Each is made once. @returns {Read} */
function reader() {
	/** @type {Map<string, Promise<any>>} */
	const asked = new Map();
	/** @type {Promise<unknown>} */
	let last = Promise.resolve();
	return (method, request = {}, role = undefined) => {
		const name = JSON.stringify([method, request, role]),
			answer = asked.get(name) || last.then(() => fresh(method, request, /** @type {any} */ (role)));
		asked.set(name, answer);
		last = answer.catch(passRefusal);
		last.catch(() => {});
		return answer.then(structuredClone);
	};
}
/** A page that she may not read any more must not keep the others from being fetched. @param {any} error */
function passRefusal(error) {
	if (error.offline || error.code === 16) throw error;
}

/** @param {Read} read @param {Message} request @param {number} fromDay @param {number} toDay */
async function timetable(read, request, fromDay, toDay) {
	const lessons = [];
	for (let day = fromDay; day <= toDay; day = addDays(day, DAYS_AT_ONCE)) {
		const answer = await read('GetTimetable', {...request, fromDay: day, toDay: Math.min(toDay, addDays(day, DAYS_AT_ONCE - 1))});
		lessons.push(...(answer.lessons || []));
	}
	return lessons;
}
/** What the teacher's week says is still to record. @param {Read} read */
const week = read => timetable(read, {withGaps: true}, addDays(today(), -34), addDays(today(), 27));

/** The reads of a page, as the page makes them on any of the next days. @param {Read} read @param {Message} about */
async function page(read, about) {
	const id = about.page,
		// The week leads to unrecorded lessons of the three weeks before, which may be in the period before.
		days = [-21, 0, DAYS_KEPT].map(n => addDays(today(), n));
	for (const period of /** @type {Set<?Message>} */ (new Set(days.map(day => periodFor(gradeOf(about), day))))) {
		const fromDay = period?.firstDay || school.year?.firstDay || 0;
		await whole('GetPage', {page: id, fromDay, toDay: period?.lastDay || 0}, /** @type {any} */ (read));
	}
	await read('GetControl', {page: id});
	if (+about.classId) await timetable(read, {classId: about.classId}, today(), addDays(today(), DAYS_KEPT));
}
/** @param {Read} read */
async function teacher(read) {
	// In the holidays a page shows the last 62 days of the period before.
	const span = /** @type {[number, number]} */ ([addDays(today(), LAST_DAY + 1 - 2 * DAYS_AT_ONCE), addDays(today(), LAST_DAY)]),
		{pages = []} = await read('ListPages');
	await week(read).catch(passRefusal);
	const lessons = await timetable(read, {}, ...span);
	for (const role of ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'])
		if (grantsOf(role).length) await read('GetControl', {}, role).catch(passRefusal);
	for (const about of pages) await page(read, about).catch(passRefusal);
	/** A page on which she substitutes is not in her list. The page learns its name by a read of the day. @param {Message} lesson */
	async function substitute({page: {page: id}, day}) {
		const about = await read('GetPage', {page: id, fromDay: day, toDay: day});
		await page(read, about);
		await timetable(read, {teacher: about.teachers?.[0]?.person}, ...span);
	}
	for (const lesson of lessons)
		if (lesson.substitute === me.person && lesson.day >= today() && lesson.day <= addDays(today(), DAYS_KEPT))
			await substitute(lesson).catch(passRefusal);
}

/** @type {() => Promise<{ahead?: (read: Read) => Promise<unknown>}[]>} */
let screens = async () => [];
/** Whose copies are whole, and since when. */
export const fetched = {person: '', at: 0};
let isRunning = false;
const mayRun = () => device.isOwn() && me.person !== '' && !link.state;
const isTeacher = () => grantsOf('ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE').length > 0;
/** @type {Set<() => void>} */
export const watchers = new Set();

async function run() {
	// The copies are for today's year, and need its periods.
	if (isOtherYear()) return;
	if (isRunning || !mayRun() || document.hidden || (fetched.person === me.person && Date.now() - fetched.at < AGAIN_MS)) return;
	isRunning = true;
	const {person} = me,
		read = reader();
	try {
		const {index} = await read('GetAccess');
		await device.prolong();
		await read('GetSchool').catch(passRefusal);
		await read('GetPerson', {person}).catch(passRefusal);
		if (isTeacher()) await teacher(read);
		for (const screen of await screens()) await screen.ahead?.(read).catch(passRefusal);
		await store.settleStored(index);
		await device.expire();
		if (!isOtherYear()) Object.assign(fetched, {person, at: Date.now()});
		watchers.forEach(f => f());
	} catch {
		// The next minute tries again.
	}
	isRunning = false;
}

/**
 * Fetches unless the copies are new, and from then on keeps them new.
 * @param {typeof screens} ofRoles gives the person's first screens. Each may export ahead(read).
 */
export default function keepAhead(ofRoles) {
	screens = ofRoles;
	return run();
}
device.onEmpty(() => {
	fetched.person = '';
});
setInterval(() => (link.state ? device.expire() : run()), 60000);
addEventListener('visibilitychange', run);
onLink((/** @type {boolean} */ isBack) => isBack && run());

// The stored week must not call a lesson missing that she has recorded. Her open page reads itself anew.
let newest = '',
	timer = 0;
store.watch(() => {
	const id = store.having('recorded').at(-1)?.id;
	if (!id || id === newest) return;
	newest = id;
	clearTimeout(timer);
	timer = setTimeout(() => mayRun() && isTeacher() && week(reader()).catch(() => {}), 1000);
});
