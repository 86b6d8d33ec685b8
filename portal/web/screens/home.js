// The family's first screen: what is new, and then the day to prepare for.
import {BACKGROUND, watch, whole} from '../lib/api.js';
import {addDays, clock, daysBetween, dayText, monday, now, spanText, today, WD, weekday, WEEKDAY, when} from '../lib/dates.js';
import {children, choose, dot, lastSeen, noteVisit, visitOf} from '../lib/family.js';
import {hasLessons} from '../lib/limits.js';
import {me, school, schoolDays} from '../lib/me.js';
import {having, watch as watchEntries} from '../lib/store.js';
import {button, fill, h} from '../lib/ui.js';
import {lookForUnread, unread} from '../lib/unread.js';
import {daysAhead, hoursOn, lastBell, spanOf, tasksOf, testsOf} from '../diary/hours.js';
import {illnessPart, readReports} from '../diary/illness.js';
import {kids, redraw} from '../diary/kids.js';
import {hasTick, isParentOf, lessonList, startText} from '../diary/lesson.js';
import {diaryNews, messageNews, newsLine} from '../diary/news.js';
import {periodRequest} from '../diary/period.js';
import {inTurn, orElse} from '../diary/renew.js';
import {isDone} from '../diary/ticks.js';
import {readerWith, readWeek, readWeeks} from '../diary/weeks.js';
import {retakesOf} from '../year/later.js';

/**
 * @typedef {import('../diary/hours.js').Hour} Hour
 * @typedef {import('../diary/hours.js').Week} Week
 * @typedef {import('../diary/kids.js').Child} Child
 */

// A test is checked within ten days, and its marks stand at the day on which it was written.
const WEEKS_BACK = [-14, -7],
	NEWS_SHOWN = 4,
	// More days without a lesson are holidays, and not a long weekend or a short timetable.
	HOLIDAY_DAYS = 7,
	SUMMER_DAYS = 120,
	// The kinds of a lesson, its roll call, homework, works and marks. They change no message and no report of an absence.
	ONLY_IN_DIARY = [123, 126, 129, 130, 131, 132],
	ON_DAY = ['В воскресенье', 'В понедельник', 'Во вторник', 'В среду', 'В четверг', 'В пятницу', 'В субботу'];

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
	if (!next || daysAhead(hours).some(day => hoursOn(hours, day).some(hour => hour.slot))) return weeks;
	const later = all.find(week => week.monday === monday(next)) || (await readWeek(pupil, monday(next), read || readerWith(more)).catch(orElse(null, more)));
	return later ? [...weeks, later] : weeks;
}

/**
 * Lets an own device store what the family's screens read.
 * @param {import('../lib/ahead.js').Read} read
 * @param {import('../lib/ahead.js').Kept} kept
 */
export async function ahead(read, {days, periodsOf}) {
	for (const child of await children(/** @type {any} */ (read))) {
		const {grade, request} = periodRequest(child);
		await read('GetPerson', {person: child.id});
		await whole('GetDiary', request, read);
		for (const period of periodsOf(grade)) await whole('GetDiary', periodRequest(child, period.firstDay).request, read);
		for (const day of days) await readWeek(child.id, monday(addDays(day, 7)), read);
		await weeksAround(child.id, {read});
		for (const day of days) await readReports(child.id, read, day);
	}
}

/** @param {number} day @param {Hour[]} hours @param {import('../diary/lesson.js').View} view */
function dayPart(day, hours, view) {
	const name = WEEKDAY[weekday(day)].toLowerCase(),
		title = [`Сегодня, ${name}`, `Завтра, ${name}`][daysBetween(today(), day)] || ON_DAY[weekday(day)],
		{isOff, isChanged, toMinute} = spanOf(hours),
		start = startText(hours),
		tasks = hours.filter(hasTick).map(tasksOf),
		progress = h('output.aside.end');
	const count = () =>
		fill(progress, tasks.length > 0 && `сделано ${tasks.filter(x => isDone(view.child.id, x)).length} из ${tasks.length}`);
	count();
	return h(
		day === today() ? 'section.dday.is' : 'section.dday',
		{id: `d${day}`},
		h('h2', title, ' ', h('span', dayText(day))),
		h(
			'p.times',
			start && h(isOff || isChanged ? 'b.warn' : 'b', start),
			toMinute > 0 && h('span', ` до ${clock(toMinute)}`),
			progress
		),
		lessonList(hours, {...view, onTick: count})
	);
}

/** The days on which the pupil has school, as far as they are known. @param {Week[]} weeks */
const schoolDaysOf = weeks =>
	[
		...new Set([
			...weeks.flatMap(week => week.hours.filter(hour => hour.slot).map(hour => hour.day)),
			weeks.at(-1)?.nextSchoolDay || 0
		])
	].filter(Boolean);

/** Tests, changes and holidays after the day that is shown. @param {string} pupil @param {Week[]} weeks @param {number} after */
function laterPart(pupil, weeks, after) {
	const days = schoolDaysOf(weeks);
	/** @param {number} day @param {string} title @param {unknown} text @param {number} [opens] */
	const item = (day, title, text, opens = day) => ({
		day,
		title,
		text,
		href: `#/week/${pupil}/${opens}`,
		sign: () => h('i.aside', `${WD[weekday(day)]} ${day % 100}`)
	});
	const items = weeks
		.flatMap(week => week.hours.filter(hour => hour.day > after))
		.flatMap(hour =>
			hour.cancelled
				? [item(hour.day, hour.subjectName, h('span.change', hour.movedToDay ? 'урок перенесён' : 'урок отменён'))]
				: testsOf(hour).map(test => item(hour.day, hour.subjectName, h('span.test', test.text)))
		);
	for (const [i, day] of days.entries())
		if (day >= after && days[i + 1] && daysBetween(day, days[i + 1]) > HOLIDAY_DAYS)
			items.push(item(addDays(day, 1), 'Каникулы', `в школу ${dayText(days[i + 1])}`, days[i + 1]));
	items.sort((a, b) => a.day - b.day);
	return items.length > 0 && h('section.later', h('h2.over-line', 'Дальше'), h('ul.sheet.news', items.map(newsLine)));
}

/** @param {Week[]} weeks @param {number[]} shown */
function holidayPart(weeks, shown) {
	const days = schoolDaysOf(weeks),
		next = days.find(day => day >= (shown[0] || today())),
		last = days.findLast(day => day < (next || 0)) || weeks[0].monday;
	if (!shown.length && !next) return h('p.calm', 'В ближайшие дни уроков и заданий нет.');
	return (
		next &&
		next > today() &&
		last < today() &&
		daysBetween(last, next) > HOLIDAY_DAYS &&
		h('p.calm', h('b', 'Каникулы.'), ` В школу ${dayText(next)}.`)
	);
}

/** The last week that is over, if a parent has not signed it. @param {string} pupil @param {Week[]} weeks */
function signPart(pupil, weeks) {
	const week = weeks.findLast(w => schoolDays(w.monday).at(-1) <= today() && w.hours.some(hour => hour.lesson));
	if (!week || !isParentOf(pupil) || week.acknowledgedWeeks?.includes(week.monday)) return null;
	const text = `Подписать дневник за ${spanText(week.monday, schoolDays(week.monday).at(-1))}`;
	return h('p.calm', h('a.press', {href: `#/week/${pupil}/${week.monday}/sign`}, text));
}

/** @param {number} since */
const sinceText = since => `с прошлого раза (${when(since)})`;

/** @param {HTMLElement} root @param {string} [id] @param {string} [part] @param {string} [sentAtMs] */
export default async function home(root, id, part, sentAtMs) {
	if (part === 'ill') return (await import('../diary/ill_form.js')).default(root, id, sentAtMs);
	const pupil = choose(id),
		visit = visitOf(pupil),
		askedMs = now(),
		box = h('div.diary.home'),
		illness = h('div'),
		illnessOffer = h('div');
	const messages = lookForUnread();
	/** @type {import('../lib/reported.js').Report[]} */
	let reports = [],
		isLeft = false;
	// The lessons do not wait for these, and without an answer they stay as they are.
	const loadReports = inTurn(async more => {
		if (isLeft) return;
		reports = await readReports(pupil, readerWith(more));
		if (box.isConnected) drawIllness();
	});
	const opening = Promise.all([children(), weeksAround(pupil)]);
	loadReports();
	/** @type {[Child[], Week[]]} */
	const [all, opened] = await opening;
	const child = all.find(c => c.id === pupil) || all[0],
		debts = opened.some(week => week.wasConditional) && retakesOf('forFamily', undefined, child.id);
	let weeks = opened,
		readMs = now(),
		isUnfolded = false,
		timer = 0;
	/** @type {string[]} */
	const withNews = [];
	let drawnIllness = '';
	function drawIllness() {
		const state = JSON.stringify([reports, having('waiting').length]);
		if (state === drawnIllness) return;
		drawnIllness = state;
		const {cards, offer} = illnessPart(child, reports, loadReports);
		fill(illness, cards);
		fill(illnessOffer, offer);
	}

	function newsPart() {
		const items = [
				...messageNews(unread()),
				...diaryNews(pupil, weeks, (day, ms = 0) => (visit.isFirst ? day > addDays(today(), -7) : +ms > visit.since))
			],
			rest = isUnfolded ? 0 : items.length - NEWS_SHOWN;
		const unfold = () => {
			isUnfolded = true;
			draw();
			box.querySelectorAll('.fresh a')[NEWS_SHOWN]?.focus();
		};
		if (!items.length) return h('p.over-line.fresh', `Ничего нового ${visit.isFirst ? 'за неделю' : sinceText(visit.since)}`);
		return h(
			'section.fresh',
			h('h2.over-line', dot(''), visit.isFirst ? ' Новое за неделю' : ` Новое ${sinceText(visit.since)}`),
			h(
				'ul.sheet.news',
				items.slice(0, items.length - Math.max(rest, 0)).map(newsLine),
				rest > 0 && h('li', button(`ещё ${rest}`, unfold, 'button.quiet'))
			)
		);
	}
	function draw() {
		const hours = weeks.flatMap(week => week.hours),
			days = daysAhead(hours),
			next = days.at(-1) === today() && schoolDaysOf(weeks).find(day => day > today()),
			time = when(Math.min(readMs, ...weeks.map(week => week.storedAtMs || readMs))).replace('сегодня,', 'в');
		redraw(
			box,
			kids(all, child, c => `#/home/${c.id}`, {note: `обновлено ${time}`, withNews}),
			me.lacksRoles && h('p.calm', 'Этот вход открывает только дневник. ', h('a', {href: '#/signin'}, 'Войти для работы')),
			newsPart(),
			h(
				'div.ahead',
				illness,
				debts,
				holidayPart(weeks, days),
				days.map(day => dayPart(day, hoursOn(hours, day), {child, since: visit.since})),
				next && h('p.calm', h('a.press', {href: `#/week/${pupil}/${next}`}, `Задания на ${dayText(next)}`)),
				illnessOffer
			),
			h('div.rest', laterPart(pupil, weeks, days.at(-1) || today()), signPart(pupil, weeks))
		);
		// At the last bell the screen turns to the next day.
		clearTimeout(timer);
		if (days[0] === today() && !isLeft)
			timer = window.setTimeout(draw, lastBell(days[0], hoursOn(hours, days[0])) - now() + 1000);
	}
	const lookAtOthers = inTurn(async more => {
		for (const {id: other} of all.filter(c => c !== child && !withNews.includes(c.id))) {
			const theirs = isLeft ? [] : await weeksAround(other, {more}).catch(orElse([], more)),
				seen = lastSeen(other);
			if (diaryNews(other, theirs, (_, ms = 0) => +ms > seen && +ms <= now() + 1000).length) withNews.push(other);
		}
		box.querySelector('.kids')?.replaceWith(kids(all, child, c => `#/home/${c.id}`, {withNews}).querySelector('.kids'));
	});
	const loadWeeks = inTurn(async more => {
		if (isLeft) return;
		weeks = await weeksAround(pupil, {more});
		readMs = now();
		draw();
		lookAtOthers(more);
	});
	const loadMessages = inTurn(async more => {
		if (isLeft) return;
		const before = JSON.stringify(unread());
		await lookForUnread(more);
		if (JSON.stringify(unread()) !== before) draw();
	});
	/** @param {{kind?: number}[]} [changes] what the watch has told. Without them somebody waits. */
	function load(changes) {
		const more = changes && BACKGROUND;
		loadWeeks(more);
		if (changes?.every(({kind = 0}) => ONLY_IN_DIARY.includes(kind))) return;
		loadReports(more);
		loadMessages(more);
	}
	// An installed app stays open for days.
	const onReturn = () =>
		document.hidden || (visitOf(pupil).began === visit.began ? load() : dispatchEvent(new HashChangeEvent('hashchange')));

	draw();
	root.append(box);
	const unwatch = watchEntries(drawIllness);
	if (!weeks.some(week => week.storedAtMs)) noteVisit(pupil, askedMs);
	const told = unread().length;
	messages.then(() => unread().length === told || draw());
	lookAtOthers();
	document.addEventListener('visibilitychange', onReturn);
	const afterIndex = Math.min(...weeks.map(week => +week.index)),
		stop = watch({actor: {role: me.role}, afterIndex}, (/** @type {number} */ _, /** @type {{kind?: number}[]} */ changes) => load(changes));
	return () => {
		isLeft = true;
		clearTimeout(timer);
		document.removeEventListener('visibilitychange', onReturn);
		stop();
		unwatch();
	};
}
