// The family's first screen: what is new, and then the day to prepare for. Without a child in its address it is about all.
import {BACKGROUND, watch, whole} from '../lib/api.js';
import {addDays, monday, now, spanText, today, when} from '../lib/dates.js';
import {childIds, children, choose, dot, isParentOf, lastSeen, noteVisit, visitOf} from '../lib/family.js';
import {hasLessons} from '../lib/limits.js';
import {me, school, schoolDays} from '../lib/me.js';
import {having, watch as watchEntries} from '../lib/store.js';
import {button, fill, h} from '../lib/ui.js';
import {lookForUnread, unread} from '../lib/unread.js';
import {allDays} from '../diary/all.js';
import {laterPart, ownDays} from '../diary/days.js';
import {hoursOn, lastBell} from '../diary/hours.js';
import {illnessPart, readReports} from '../diary/illness.js';
import {kids} from '../diary/kids.js';
import {byImportance, diaryNews, messageNews, newsLine} from '../diary/news.js';
import {periodRequest} from '../diary/period.js';
import {inTurn, orElse} from '../diary/renew.js';
import {readerWith, readWeek, readWeeks} from '../diary/weeks.js';
import {retakesOf} from '../year/later.js';

/**
 * @typedef {import('../diary/days.js').Shown} Shown
 * @typedef {import('../diary/hours.js').Week} Week
 * @typedef {import('../diary/kids.js').Child} Child
 */

// A test is checked within ten days, and its marks stand at the day on which it was written.
const WEEKS_BACK = [-14, -7],
	NEWS_SHOWN = 4,
	SUMMER_DAYS = 120,
	// The kinds of a lesson, its roll call, homework, works and marks. They change no message and no report of an absence.
	ONLY_IN_DIARY = [123, 126, 129, 130, 131, 132];

/** By the school's calendar, which may not be that of the pupil's class. */
function nextSchoolDay() {
	for (let n = 1; n <= SUMMER_DAYS; n++) {
		const day = addDays(today(), n);
		if (school.years.some(year => year.firstDay <= day && day <= year.lastDay) && hasLessons(day)) return day;
	}
	return today();
}

/**
 * The weeks around today, and after holidays the first week of school. Without a network some may be missing.
 * @param {string} pupil
 * @param {{read?: import('../diary/hours.js').Read, more?: object}} [how] read: reads them one by one. more: headers.
 * @returns {Promise<Week[]>}
 */
async function weeksAround(pupil, {read, more} = {}) {
	const first = monday(today()),
		usual = [...WEEKS_BACK, 0, 7].map(days => addDays(first, days)),
		// Only the answer says when the pupil's lessons go on. A guess saves waiting for it.
		guess = monday(nextSchoolDay()),
		mondays = guess > addDays(first, 7) ? [...usual, guess] : usual,
		all = await (read ? Promise.all(usual.map(day => readWeek(pupil, day, read))) : readWeeks(pupil, mondays, first, more)),
		weeks = all.filter(week => usual.includes(week.monday)),
		hours = weeks.flatMap(week => week.hours),
		next = weeks.at(-1)?.nextSchoolDay;
	if (!next || hours.some(hour => hour.day > today() && hour.slot)) return weeks;
	const later = all.find(week => week.monday === monday(next)) || (await readWeek(pupil, monday(next), read || readerWith(more)).catch(orElse(null, more)));
	return later ? [...weeks, later] : weeks;
}

/**
 * Lets an own device store what the family's screens read.
 * @param {import('../lib/ahead.js').Read} read
 * @param {import('../lib/ahead.js').Kept} kept
 */
export async function ahead(read, {days, periodsOf}) {
	for (const child of await children(read)) {
		const {grade, request} = periodRequest(child);
		await read('GetPerson', {person: child.id});
		await whole('GetDiary', request, read);
		for (const period of periodsOf(grade)) await whole('GetDiary', periodRequest(child, period.firstDay).request, read);
		for (const day of days) await readWeek(child.id, monday(addDays(day, 7)), read);
		await weeksAround(child.id, {read});
		for (const day of days) await readReports(child.id, read, day);
	}
}

/** The last week that is over, if a parent has not signed it. @param {Shown} shown @param {boolean} isNamed */
function signPart({child: {id: pupil, given}, weeks}, isNamed) {
	const week = weeks.findLast(w => schoolDays(w.monday).at(-1) <= today() && w.hours.some(hour => hour.lesson));
	if (!week || !isParentOf(pupil) || week.acknowledgedWeeks?.includes(week.monday)) return null;
	const text = `${isNamed ? `${given}: подписать` : 'Подписать'} дневник за ${spanText(week.monday, schoolDays(week.monday).at(-1))}`;
	return h('p.calm', h('a.press', {href: `#/week/${pupil}/${week.monday}/sign`}, text));
}

/** @param {Shown[]} shown @param {(() => void) | false} unfold shows all items; false if they are shown */
function newsPart(shown, unfold) {
	const ofDiaries = shown.flatMap(({child, visit, weeks}) => {
			const found = diaryNews(child.id, weeks, (day, ms = 0) => (visit.isFirst ? day > addDays(today(), -7) : +ms > visit.since));
			return found.map(item => ({...item, who: shown.length > 1 ? child.given : ''}));
		}),
		others = childIds().filter(id => !shown.some(({child}) => child.id === id)),
		items = [...messageNews(unread(others)), ...ofDiaries.sort(byImportance)],
		rest = unfold ? items.splice(NEWS_SHOWN).length : 0,
		visits = shown.map(one => one.visit),
		since = visits.some(visit => visit.isFirst) ? 'за неделю' : `с прошлого раза (${when(Math.min(...visits.map(visit => visit.since)))})`;
	if (!items.length) return h('p.over-line.fresh', `Ничего нового ${since}`);
	return h(
		'section.fresh',
		h('h2.over-line', dot(''), ` Новое ${since}`),
		h('ul.sheet.news', items.map(newsLine), rest > 0 && h('li', button(`ещё ${rest}`, unfold, 'button.quiet')))
	);
}

/** A diary that does not open has no weeks, so that it does not hide the others. @param {string[]} pupils @returns {Promise<Week[][]>} */
async function openDiaries(pupils) {
	const reads = pupils.map(pupil => weeksAround(pupil)),
		opened = await Promise.all(reads.map(read => read.catch(() => [])));
	return opened.some(weeks => weeks.length) ? opened : Promise.all(reads);
}

/** @param {HTMLElement} root @param {string} [id] @param {string} [part] @param {string} [which] a report or a day */
export default async function home(root, id, part, which) {
	if (part === 'ill' || part === 'reason')
		return (await import('../diary/ill_form.js')).default(root, id, part === 'ill' ? {sentAtMs: which} : {missedDay: Number(which)});
	/** @type {string[]} */
	const pupils = childIds().includes(id ?? '') ? [choose(id)] : childIds(),
		isAll = pupils.length > 1,
		visits = pupils.map(visitOf),
		askedMs = now(),
		box = h('div.diary.home'),
		illness = h('div'),
		illnessOffer = h('div');
	const messages = lookForUnread();
	/** @type {import('../lib/reported.js').Report[][]} */
	const reports = pupils.map(() => []);
	let isLeft = false;
	// The lessons do not wait for these, and without an answer they stay as they are.
	const reportLoaders = pupils.map((pupil, i) =>
		inTurn(async more => {
			if (isLeft) return;
			reports[i] = await readReports(pupil, readerWith(more));
			if (box.isConnected) drawIllness();
		})
	);
	const opening = Promise.all([children(), openDiaries(pupils)]);
	for (const loadReports of reportLoaders) loadReports();
	/** @type {[Child[], Week[][]]} */
	const [all, opened] = await opening;
	/** @type {Shown[]} */
	const shown = pupils.map((pupil, i) => ({child: all.find(c => c.id === pupil) || all[0], visit: visits[i], weeks: opened[i], readMs: now()})),
		debts = shown.map(({child, weeks}) => weeks.some(week => week.wasConditional) && retakesOf('forFamily', undefined, child.id));
	let isUnfolded = false,
		timer = 0;
	/** @type {string[]} */
	const withNews = [];
	let drawnIllness = '';
	function drawIllness() {
		const state = JSON.stringify([reports, having('waiting').length]);
		if (state === drawnIllness) return;
		drawnIllness = state;
		const parts = shown.map(({child}, i) => illnessPart(child, reports[i], reportLoaders[i])),
			href = `#/home/${isAll ? 'all' : pupils[0]}/ill`;
		fill(illness, parts.map(one => one.cards));
		fill(illnessOffer, parts.some(one => one.mayTell) && h('p.calm', h('a.press', {href}, 'Ребёнок заболел')));
	}

	function unfold() {
		isUnfolded = true;
		draw();
		box.querySelectorAll('.fresh a')[NEWS_SHOWN]?.focus();
	}
	function header() {
		const readMs = Math.min(...shown.flatMap(one => one.weeks.map(week => week.storedAtMs || one.readMs))),
			note = `обновлено ${when(readMs).replace('сегодня,', 'в')}`;
		return kids(all, isAll ? null : shown[0].child, c => `#/home/${c.id}`, {note, withNews, hrefOfAll: '#/home'});
	}
	function draw() {
		fill(
			box,
			header(),
			me.lacksRoles && h('p.calm', 'Этот вход открывает только дневник. ', h('a', {href: '#/signin'}, 'Войти для работы')),
			newsPart(shown, !isUnfolded && unfold),
			h('div.ahead', illness, debts, isAll ? allDays(shown) : ownDays(shown[0]), illnessOffer),
			h('div.rest', !isAll && laterPart(shown[0]), shown.map(one => signPart(one, isAll)))
		);
		// At a child's last bell the screen turns to the next day.
		const bells = shown.map(({weeks}) => lastBell(today(), hoursOn(weeks.flatMap(week => week.hours), today()))).filter(ms => ms > now());
		clearTimeout(timer);
		if (bells.length && !isLeft) timer = window.setTimeout(draw, Math.min(...bells) - now() + 1000);
	}
	const lookAtOthers = inTurn(async more => {
		for (const {id: other} of all.filter(c => !pupils.includes(c.id) && !withNews.includes(c.id))) {
			const theirs = isLeft ? [] : await weeksAround(other, {more}).catch(orElse([], more)),
				seen = lastSeen(other);
			if (diaryNews(other, theirs, (_, ms = 0) => +ms > seen && +ms <= now() + 1000).length) withNews.push(other);
		}
		fill(box, header(), [...box.children].slice(1));
	});
	const weekLoaders = shown.map(one =>
		inTurn(async more => {
			if (isLeft) return;
			Object.assign(one, {weeks: await weeksAround(one.child.id, {more}), readMs: now()});
			draw();
			lookAtOthers(more);
		})
	);
	const loadMessages = inTurn(async more => {
		if (isLeft) return;
		const before = JSON.stringify(unread());
		await lookForUnread(more);
		if (JSON.stringify(unread()) !== before) draw();
	});
	/** @param {{kind?: number}[]} [changes] what the watch has told. Without them somebody waits. */
	function load(changes) {
		const more = changes && BACKGROUND;
		for (const loadWeeks of weekLoaders) loadWeeks(more);
		if (changes?.every(({kind = 0}) => ONLY_IN_DIARY.includes(kind))) return;
		for (const loadReports of reportLoaders) loadReports(more);
		loadMessages(more);
	}
	// An installed app stays open for days.
	const onReturn = () =>
		document.hidden || (pupils.every((pupil, i) => visitOf(pupil).began === visits[i].began) ? load() : dispatchEvent(new HashChangeEvent('hashchange')));

	draw();
	root.append(box);
	const unwatch = watchEntries(drawIllness);
	for (const {child, weeks} of shown) if (weeks.length && !weeks.some(week => week.storedAtMs)) noteVisit(child.id, askedMs);
	const told = JSON.stringify(unread());
	messages.then(() => JSON.stringify(unread()) === told || draw());
	lookAtOthers();
	document.addEventListener('visibilitychange', onReturn);
	const afterIndex = Math.min(...opened.flat().map(week => +week.index)),
		stop = watch({actor: {role: me.role}, afterIndex}, (_, changes) => load(changes));
	return () => {
		isLeft = true;
		clearTimeout(timer);
		document.removeEventListener('visibilitychange', onReturn);
		stop();
		unwatch();
	};
}
