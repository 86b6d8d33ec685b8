// Fetches ahead what the owner of a device will need without a network: her roles, her weeks, her pages and her class.
//
// A run goes through all these reads. It asks the school once what has changed, reads only the copies that this makes stale, and
// gives the others the new time.
import {answerOf, BACKGROUND, fresh, link, onLink, whole} from './api.js';
import {addDays, dayOf, monday, now, today} from './dates.js';
import * as device from './device.js';
import {LEVEL_OF_SIGNATURES} from './levels.js';
import {endsOf, gradeOf, grantsOf, isOtherYear, me, periodFor, periodsOf, school} from './me.js';
import {EVENTS} from './rows.js';
import * as store from './store.js';
import {passRefusal} from './store.js';
import * as vault from './vault.js';

/** @typedef {Record<string, any>} Message */
/** @import {Period} from './me.js' */
/** @typedef {Pick<Api.PageSummary, 'page' | 'grade' | 'className' | 'teachers'> & {classId?: string}} PageAbout GetPage names no class. */
/** @typedef {Api.Read} Read */
/** @typedef {{index: string, after: string, ms: number, changes: Api.Change[], grants: Api.Grant[]}} News all changes after an index */
/** @typedef {{days: number[], periodsOf: (grade: number) => Period[]}} Kept the days on which a copy may be opened, and their periods */

const AGAIN_MS = 15 * 60000,
	// After a busy portal refuses a request, a device pauses for up to this time, so that devices do not all retry at once.
	REST_MS = 5 * 60000,
	DAYS_KEPT = device.KEEP_MS / 864e5;
// The journal returns at most 62 days at once. A page shows that much of the timetable, up to three weeks after today.
const DAYS_AT_ONCE = 62,
	DAYS_PLANNED = 21;
// The id of the copy that says how far the last run has come.
const PROGRESS = 'ahead';

// ---- which copies a change makes stale ----

const isTaught = (/** @type {Api.Grant} */ grant) => ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'].includes(grant.role);

/** @param {Api.Change} change @param {{method: string, request: Message, copy: Message}} stored @param {Api.Grant[]} grants */
function concerns({kind, page, pupil, day = 0}, {method, request, copy}, grants) {
	const whose = request.pupil || request.person,
		row = EVENTS[kind];
	if (page && request.page && page !== request.page) return false;
	// A newer node may report a kind of change that this release does not know.
	if (!row || row.shownBy === '*') return true;
	if (!row.shownBy.split(' ').includes(method)) return false;
	if (pupil && whose && pupil !== whose && (row.isAtLesson || row.namesPupil)) return false;
	if (!row.isAtLesson) return true;
	if (method === 'GetTimetable' && (request.classId || request.teacher || !grants.some(g => g.page === page))) return false;
	if (method === 'GetTimetable' && !request.withGaps && row.name !== 'lesson_held') return false;
	if (method === 'GetClass' && !copy.pages?.some((/** @type {Message} */ p) => p.page === page)) return false;
	const period = school.periods.find(p => p.period === request.period),
		[fromDay, toDay] = period ? [period.firstDay, period.lastDay] : [request.fromDay, request.toDay],
		// A recorded lesson advances the plan of topics, and its homework is shown at a later lesson.
		isShownLater = !period && ['lesson_held', 'homework_set'].includes(row.name);
	return (!toDay || day <= toDay) && (isShownLater || day >= (fromDay || 0));
}
/** @param {{method: string, request: Message, copy: Message}} stored @param {News} news */
function isStale(stored, {after, changes, grants}) {
	const {method, request, copy} = stored,
		// These answers also become stale when the date changes.
		isOfDay = /GetSchool|List/.test(method) || request.withGaps || (method === 'GetControl' && JSON.stringify(copy).includes('openToDay'));
	if (+copy.index < +after || (isOfDay && dayOf(copy.storedAtMs) !== today())) return true;
	return changes.some(change => +change.index > +copy.index && concerns(change, stored, grants));
}

/** A busy portal refuses background reads first. @type {Read} */
const readInBackground = (method, request, role) => fresh(method, request, role, undefined, BACKGROUND);

/** @param {Api.Method} method @param {Message} request @param {string | undefined} role @param {News} news */
async function renew(method, request, role, news) {
	const asked = {...request, ...(role && {actor: {role}})},
		copy = await device.findAnswer(method, asked);
	if (!copy || isStale({method, request, copy}, news)) return readInBackground(method, request, role);
	const {storedAtMs, ...answer} = copy;
	answer.index = String(Math.max(+answer.index, +news.index));
	await device.keepAnswer(method, asked, answer, Math.max(storedAtMs, news.ms));
	return answer;
}
/** Sends one request at a time, so that the user's own are not delayed, and each only once. @param {News} news @returns {Read} */
function reader(news) {
	/** @type {Map<string, Promise<any>>} */
	const asked = new Map();
	/** @type {Promise<unknown>} */
	let last = Promise.resolve();
	return (method, /** @type {Message} */ request = {}, role = undefined) => {
		const name = JSON.stringify([method, request, role]),
			answer = asked.get(name) || last.then(() => renew(method, request, role, news));
		asked.set(name, answer);
		last = answer.catch(passRefusal);
		last.catch(() => {});
		return answer.then(structuredClone);
	};
}

/** Reads the changes after the first of these indexes for which the school can list them. @param {string[]} indexes @returns {Promise<News>} */
async function readNews([after = '0', ...later]) {
	const {body, asOf: ms = now()} = await answerOf('GetAccess', {minIndex: after, changesAfter: after}, undefined, BACKGROUND),
		{knowsChanges, changes = [], ...access} = body;
	if (!knowsChanges && later.length) return readNews(later);
	await device.keepAnswer('GetAccess', {}, access, ms);
	return {index: access.index, after: knowsChanges ? after : access.index, ms, changes, grants: access.grants || []};
}

// ---- what is fetched ----

/** The period before today's, and all up to the last day that is kept. @param {number} grade @returns {Period[]} */
function periodsKept(grade) {
	const all = periodsOf(grade),
		[first, last] = [0, DAYS_KEPT].map(n => all.indexOf(/** @type {Period} */ (periodFor(grade, addDays(today(), n)))));
	return all.slice(Math.max(first - 1, 0), last + 1);
}
// Timetables are asked for in whole weeks, so that the request of the last run still serves.
const lastSunday = () => addDays(monday(today()), DAYS_KEPT + 6);

/** @param {Read} read @param {Api.Request<'GetTimetable'>} request @param {number} fromDay @param {number} toDay */
async function timetable(read, request, fromDay, toDay) {
	const lessons = [];
	for (let day = fromDay; day <= toDay; day = addDays(day, DAYS_AT_ONCE)) {
		const answer = await read('GetTimetable', {...request, fromDay: day, toDay: Math.min(toDay, addDays(day, DAYS_AT_ONCE - 1))});
		lessons.push(...(answer.lessons || []));
	}
	return lessons;
}
/** Reads the teacher's unrecorded lessons, from three weeks back to the next week. @param {Read} read */
const weeks = read => timetable(read, {withGaps: true}, addDays(monday(today()), -21), addDays(lastSunday(), 7));

/** Makes the reads that the page would make on any of the next days. @param {Read} read @param {PageAbout} about */
async function page(read, about) {
	const id = about.page,
		periods = periodsKept(gradeOf(about)),
		[year] = endsOf(gradeOf(about));
	for (const {firstDay, lastDay} of periods.length ? periods : [{firstDay: school.year?.firstDay || 0, lastDay: 0}])
		await whole('GetPage', {page: id, fromDay: firstDay, toDay: lastDay}, read);
	if (year && year.lastDay <= lastSunday()) await read('GetPage', {page: id, fromDay: year.firstDay, toDay: 0});
	for (const {firstDay, lastDay} of periods)
		if (me.level >= LEVEL_OF_SIGNATURES && lastDay > today()) await read('ListOtherWorks', {page: id, fromDay: firstDay, toDay: lastDay});
	await read('GetControl', {page: id});
}
/** @param {Read} read @param {Api.Grant[]} grants of her pages, which she has from two weeks before the first lesson there */
async function teacher(read, grants) {
	const {pages = []} = await read('ListPages'),
		/** @type {(PageAbout | void)[]} */
		others = [];
	await weeks(read).catch(passRefusal);
	for (const role of new Set(grants.map(g => g.role))) await read('GetControl', {}, role).catch(passRefusal);
	// A page on which the teacher substitutes is not in her list. Its name comes from a read of her first day there.
	for (const {page: id, fromDay} of grants.filter((g, i) => grants.findIndex(x => x.page === g.page) === i))
		if (!pages.some(p => p.page === id))
			others.push(await read('GetPage', {page: id, fromDay, toDay: fromDay}).catch(passRefusal));
	const all = [...pages, ...others.filter(about => !!about)],
		// The page of a period that is over shows its last days.
		ends = all.flatMap(about => periodsKept(gradeOf(about))).map(p => p.lastDay),
		[fromDay, toDay] = [addDays(Math.min(monday(today()), ...ends), 1 - DAYS_AT_ONCE), addDays(lastSunday(), DAYS_PLANNED)],
		lessons = await timetable(read, {}, fromDay, toDay),
		given = lessons.filter(l => l.substitute === me.person && grants.some(g => g.page === l.page.page)).map(l => l.page);
	for (const about of all) await page(read, about).catch(passRefusal);
	for (const classId of new Set([...all, ...given].map(about => about.classId)))
		if (Number(classId)) await timetable(read, {classId}, monday(today()), lastSunday()).catch(passRefusal);
	for (const person of new Set([...others, ...given].map(about => about?.teachers?.[0]?.person)))
		if (person) await timetable(read, {teacher: person}, fromDay, toDay).catch(passRefusal);
}

/** The screens that export ahead(read, kept), and the roles that have them. */
const SCREENS = {
	class: ['ROLE_CLASS_TEACHER'],
	absences: ['ROLE_CLASS_TEACHER'],
	home: ['ROLE_GUARDIAN', 'ROLE_PUPIL'],
	messages: ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE', 'ROLE_CLASS_TEACHER', 'ROLE_GUARDIAN', 'ROLE_PUPIL']
};
/** @type {(name: string) => Promise<{ahead: (read: Read, kept: Kept) => Promise<unknown>}>} */
let loadScreen;
const isTeacher = () => me.grants.some(isTaught);

/** @param {News} news */
async function readAll(news) {
	const read = reader(news),
		kept = {days: Array.from({length: DAYS_KEPT + 1}, (x, n) => addDays(today(), n)), periodsOf: periodsKept};
	await read('GetSchool').catch(passRefusal);
	await read('GetPerson', {person: me.person}).catch(passRefusal);
	if (isTeacher()) await teacher(read, news.grants.filter(isTaught));
	for (const [name, roles] of Object.entries(SCREENS))
		if (grantsOf(...roles).length) await (await loadScreen(name)).ahead(read, kept).catch(passRefusal);
}

// ---- when to fetch ----

/** The person whose offline copies are complete. */
export const fetched = {person: ''};
let isRunning = false,
	emptyings = 0,
	restsUntil = 0;
const mayRun = () => device.isOwn() && me.person !== '' && !link.state && !vault.isSilent();
/** @param {{code?: number}} error @returns {false} */
function restIfBusy({code}) {
	if (code === 8) restsUntil = performance.now() + REST_MS * (0.2 + 0.8 * Math.random());
	return false;
}

/** Deletes the copies that no run has renewed. The school has just answered, so now() is the school's time. */
async function expire() {
	for (const {id, at, key} of await vault.ask('pages', 'getAll')) if (!key && now() - at > device.KEEP_MS) await device.drop(id);
}
/** @returns {Promise<boolean>} whether the copies are whole now */
async function renewAll() {
	const [{value: last = {}} = {}] = await device.find(PROGRESS),
		// Another release or role needs other copies.
		needs = JSON.stringify([import.meta.url, me.grants]),
		week = monday(today());
	if (last.needs === needs && Math.abs(Date.now() - last.at) < AGAIN_MS) return true;
	// The owner is not told of every change in her copies, so once a week all are read again. The copies that the open screen has
	// read are newer than the roles, which were read before it opened.
	const roles = await device.findAnswer('GetAccess', {}),
		indexes = [last.week === week && last.index, roles && now() - roles.storedAtMs < AGAIN_MS && roles.index],
		news = await readNews([...new Set(indexes.filter(Boolean))]),
		before = emptyings;
	// If the network interrupts this run, the next one continues from here.
	await device.keep(PROGRESS, {week, index: news.after});
	await readAll(news);
	if (before !== emptyings || isOtherYear()) return false;
	await device.keep(PROGRESS, {week, index: news.index, needs, at: Date.now()});
	await store.settleStored(news.index);
	await expire();
	return true;
}
async function run() {
	// The copies are for today's year, and need its periods.
	if (isRunning || !mayRun() || document.hidden || isOtherYear() || performance.now() < restsUntil) return;
	isRunning = true;
	const {person} = me;
	// After any other failure, the run is tried again in the next minute.
	if (await renewAll().catch(restIfBusy)) fetched.person = person;
	isRunning = false;
}

/** Fetches the copies unless they are fresh, and from then on keeps them fresh. @param {typeof loadScreen} load */
export default function keepAhead(load) {
	loadScreen = load;
	return run();
}
device.onEmpty(() => {
	emptyings++;
	fetched.person = '';
});
setInterval(run, 60000);
addEventListener('visibilitychange', run);
onLink((/** @type {boolean} */ isBack) => isBack && run());

// The stored week must not show a recorded lesson as missing. The open page reloads its own data.
let newest = '',
	timer = 0;
store.watch(() => {
	const id = store.having('recorded').at(-1)?.id;
	if (!id || id === newest) return;
	newest = id;
	clearTimeout(timer);
	timer = setTimeout(() => mayRun() && isTeacher() && weeks(readInBackground).catch(() => {}), 1000);
});
