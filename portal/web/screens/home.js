// The family's first screen: the day, what waits, news, and tasks. Without a child in its address it shows all children.
import {BACKGROUND, watch, whole} from '../lib/api.js';
import {addDays, moment, monday, now, today, when} from '../lib/dates.js';
import {childIds, children, choose, dot, lastSeen, noteVisit, visitOf} from '../lib/family.js';
import {copyFirst, me} from '../lib/me.js';
import {having, watch as watchEntries} from '../lib/store.js';
import {button, fill, h} from '../lib/ui.js';
import {changedQuestions, lookForUnread, openQuestions, unread} from '../lib/unread.js';
import {allDays} from '../diary/all.js';
import {dayRows} from '../diary/day_rows.js';
import {dayOfRow, holidayPart, laterPart, nextSchoolDay, ownDays} from '../diary/days.js';
import {watchSentWorks} from '../diary/handed_in.js';
import {hoursOn, lastBell} from '../diary/hours.js';
import {readReports} from '../diary/illness.js';
import {kids} from '../diary/kids.js';
import {answerNews, byImportance, diaryNews, messageNews, newsLine} from '../diary/news.js';
import {periodRequest} from '../diary/period.js';
import {inTurn, orElse} from '../diary/renew.js';
import {waitsPart} from '../diary/waits.js';
import {readerWith, readWeek, readWeeks} from '../diary/weeks.js';
import {retakesOf} from '../year/later.js';

/**
 * @typedef {import('../diary/days.js').Shown} Shown
 * @typedef {import('../diary/hours.js').Week} Week
 * @typedef {import('../diary/kids.js').Child} Child
 */

// A test is checked within ten days, and its marks are shown at the day on which it was written.
const WEEKS_BACK = [-14, -7],
	NEWS_SHOWN = 3,
	// The kinds of a lesson, its roll call, homework, works, marks and handing in. They change no message and no report of an absence.
	ONLY_IN_DIARY = [123, 126, 129, 130, 131, 132, 229];

/**
 * The weeks around today, and after holidays the first week of school. Without a network some may be missing.
 * @param {string} pupil
 * @param {{read?: import('../diary/hours.js').Read, more?: object}} [how] read: reads them one by one. more: headers.
 * @returns {Promise<Week[]>}
 */
async function weeksAround(pupil, {read, more} = {}) {
	const first = monday(today()),
		usual = [...WEEKS_BACK, 0, 7].map(days => addDays(first, days)),
		// Only the answer says when the pupil's lessons resume. A guess avoids waiting for it.
		guess = monday(nextSchoolDay(addDays(today(), 1))),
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

/** @param {Shown[]} shown @param {(() => void) | false} unfold shows all items; false if they are shown */
function newsPart(shown, unfold) {
	const ofDiaries = shown.flatMap(({child, visit, weeks}) => {
			/** @type {import('../diary/news.js').IsNews} */
			const isNews = (day, ms = 0) => (visit.isFirst ? day > addDays(today(), -7) : +ms > visit.since),
				found = [...answerNews(child.id, changedQuestions(), isNews), ...diaryNews(child.id, weeks, isNews)];
			return found.map(item => ({...item, who: shown.length > 1 ? child.given : ''}));
		}),
		others = childIds().filter(id => !shown.some(({child}) => child.id === id)),
		items = [...messageNews(unread(others)), ...ofDiaries.sort(byImportance)],
		rest = unfold ? items.splice(NEWS_SHOWN).length : 0,
		visits = shown.map(one => one.visit),
		since = visits.some(visit => visit.isFirst) ? 'за неделю' : `с прошлого раза (${when(Math.min(...visits.map(visit => visit.since)))})`;
	if (!items.length) return null;
	return h(
		'section.fresh',
		h('h2.over-line', dot(''), ` Новое ${since}`),
		h('ul.sheet.news', items.map(newsLine), rest > 0 && h('li', button(`ещё ${rest}`, unfold, 'button.quiet')))
	);
}

const stateOfMessages = () => JSON.stringify([unread(), openQuestions(), changedQuestions()]);

/**
 * A diary that does not open has no weeks, so that it does not hide the others. A missing copy is no such failure.
 * @param {string[]} pupils @param {object} [copies] as copyFirst() gives it
 * @returns {Promise<Week[][]>}
 */
async function openDiaries(pupils, copies) {
	const reads = pupils.map(pupil => weeksAround(pupil, {more: copies})),
		opened = await Promise.all(reads.map(read => read.catch(() => [])));
	return !copies && opened.some(weeks => weeks.length) ? opened : Promise.all(reads);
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
		/** @type {HTMLElement} */
		rows = h('div.day-rows');
	const messages = lookForUnread();
	/** @type {import('../lib/reported.js').Report[][]} */
	const reports = pupils.map(() => []);
	let isLeft = false;
	// The lessons do not wait for the reports. Without an answer the reports stay as they are.
	const reportLoaders = pupils.map((pupil, i) =>
		inTurn(async more => {
			if (isLeft) return;
			reports[i] = await readReports(pupil, readerWith(more));
			if (box.isConnected) drawReports();
		})
	);
	const opening = copyFirst(root, more => Promise.all([children(readerWith(more)), openDiaries(pupils, more)]), drawOpened);
	for (const loadReports of reportLoaders) loadReports();
	let /** @type {Child[]} */ all = [],
		/** @type {Shown[]} */ shown = [],
		/** @type {unknown[]} */ debts = [],
		isUnfolded = false,
		timer = 0;
	/** @type {string[]} */
	const withNews = [];
	let drawnReports = '';
	const stateOfReports = () => JSON.stringify([reports, having('waiting').length]);
	function drawRows() {
		drawnReports = stateOfReports();
		for (const [i, one] of shown.entries()) Object.assign(one, {day: dayOfRow(one.weeks), reports: reports[i]});
		fill(rows, holidayPart(shown), dayRows(shown));
		rows.classList.toggle('is-changed', !!rows.querySelector('.changed'));
	}
	function drawReports() {
		if (stateOfReports() !== drawnReports) drawRows();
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
		drawRows();
		fill(
			box,
			header(),
			me.lacksRoles && h('p.calm', 'Этот вход открывает только дневник. ', h('a', {href: '#/signin'}, 'Войти для работы')),
			rows,
			h('div.side', waitsPart(shown, all, draw), debts, newsPart(shown, !isUnfolded && unfold)),
			h('div.ahead', isAll ? allDays(shown) : ownDays(shown[0])),
			h('div.rest', !isAll && laterPart(shown[0]))
		);
		// A child's row changes at the first bell and at midnight, and turns to the next day at the last bell.
		const bells = shown
			.map(({weeks}) => hoursOn(weeks.flatMap(week => week.hours), today()))
			.flatMap(hours => [moment(today(), hours[0]?.pupilDay?.comeMinute || 0), lastBell(today(), hours), moment(today(), 1440)])
			.filter(ms => ms > now());
		clearTimeout(timer);
		if (!isLeft) timer = window.setTimeout(draw, Math.min(...bells) - now() + 1000);
	}
	/** @param {[Child[], Week[][]]} answers */
	function drawOpened([own, opened]) {
		all = own;
		shown = pupils.map((pupil, i) => ({
			child: all.find(c => c.id === pupil) || all[0],
			visit: visits[i],
			weeks: opened[i],
			readMs: now(),
			day: 0,
			reports: [],
			loadReports: reportLoaders[i]
		}));
		debts = shown.map(({child, weeks}, i) => debts[i] || (weeks.some(week => week.wasConditional) && retakesOf('forFamily', undefined, child.id)));
		draw();
		if (!root.contains(box)) root.append(box);
	}
	await opening.catch(error => {
		clearTimeout(timer);
		throw error;
	});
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
		const before = stateOfMessages();
		await lookForUnread(more);
		if (stateOfMessages() !== before) draw();
	});
	/** @param {{kind?: number}[]} [changes] what the watch has told. Without them somebody waits. */
	function load(changes) {
		const more = changes && BACKGROUND;
		for (const loadWeeks of weekLoaders) loadWeeks(more);
		if (changes?.every(({kind = 0}) => ONLY_IN_DIARY.includes(kind))) return;
		for (const loadReports of reportLoaders) loadReports(more);
		loadMessages(more);
	}
	// An installed app stays open for days, so the screen is refreshed when the user returns.
	const onReturn = () =>
		document.hidden || (pupils.every((pupil, i) => visitOf(pupil).began === visits[i].began) ? load() : dispatchEvent(new HashChangeEvent('hashchange')));

	const unwatchers = [watchEntries(drawReports), watchSentWorks(draw)];
	for (const {child, weeks} of shown) if (weeks.length && !weeks.some(week => week.storedAtMs)) noteVisit(child.id, askedMs);
	const told = stateOfMessages();
	messages.then(() => stateOfMessages() === told || draw());
	lookAtOthers();
	document.addEventListener('visibilitychange', onReturn);
	const afterIndex = Math.min(...shown.flatMap(one => one.weeks).map(week => +week.index)),
		stop = watch({actor: {role: me.role}, afterIndex}, (_, changes) => load(changes));
	return () => {
		isLeft = true;
		clearTimeout(timer);
		document.removeEventListener('visibilitychange', onReturn);
		stop();
		for (const unwatch of unwatchers) unwatch();
	};
}
