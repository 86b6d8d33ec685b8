// A read-only view of a page as it was signed. The differences from today's page are shown beside it.
import {call, whole} from '../lib/api.js';
import {makeBook} from '../lib/book.js';
import {dayOf, dayText, spanText, today, when} from '../lib/dates.js';
import {markText, scaleOf} from '../lib/marks.js';
import {endsOf, gradeOf, isEnd, isHeadOrDeputy, me, school, subjectOf, WHOLE} from '../lib/me.js';
import {earlierQuarter, skipsMark} from '../lib/mean.js';
import {empty, fill, h, hundredths, initials, join} from '../lib/ui.js';
import {makeGrid} from './grid.js';
import {markedPeriods} from './model.js';
import {said} from './lessonbox.js';
import {CHANGED} from './signature.js';
import {task} from './tasks.js';

/** @import {Period} from '../lib/me.js' */
/** @typedef {Partial<Api.GetPageResponse>} Version It is empty if the page was opened after the signature. */

/** What the page says of a pupil in the period, by topic. @type {(page: Version, person: string, period: Period) => Record<string, string>} */
function pupilIn(page, person, {period, firstDay, lastDay}) {
	const pupil = page.pupils?.find(p => p.person === person),
		result = page.results?.find(r => r.pupil === person && r.period === period),
		/** @type {(spans?: Api.Span[]) => string[]} */
		daysOf = (spans = []) =>
			spans
				.map(s => [Math.max(s.fromDay || 0, firstDay), Math.min(s.toDay || lastDay, lastDay)])
				.filter(([from, to]) => from <= to)
				.map(([from, to]) => (from === firstDay && to === lastDay ? 'весь период' : spanText(from, to)));
	return {
		'На странице': join(daysOf(pupil?.stays)) || 'нет',
		'На дому': join(daysOf(pupil?.plans)) || 'нет',
		Отметок: String(result?.marks || 0),
		Средняя: hundredths(result?.mean),
		Пропусков: String(result?.absences || 0),
		Итог: markText(result?.finalMark) || '–'
	};
}

/** @type {(signed: Version, now: Version, period: Period) => unknown[]} */
function changedPupils(signed, now, period) {
	const names = new Map([...(signed.pupils || []), ...(now.pupils || [])].map(p => [p.person, p.name]));
	return [...names].flatMap(([person, name]) => {
		const [was, is] = [signed, now].map(page => pupilIn(page, person, period)),
			// If a pupil is missing in one version, only that difference is shown.
			topics = [was, is].some(x => x['На странице'] === 'нет') ? ['На странице'] : Object.keys(was),
			lines = topics.filter(topic => was[topic] !== is[topic]).map(topic => `${topic}: ${was[topic]} → ${is[topic]}`);
		return lines.length ? said(name, lines) : [];
	});
}

/** Each record of a lesson has a reference, and a correction gives it a new one. @type {(signed: Version, now: Version) => unknown[]} */
function changedLessons(signed, now) {
	const refs = (/** @type {Api.PageLesson} */ l) => JSON.stringify(l).match(/"entryId":"[^"]*"(,"event":\d+)?/g)?.sort().join(),
		all = [...(signed.lessons || []), ...(now.lessons || [])].map(l => ({day: l.day, refs: refs(l)})),
		days = new Set(all.filter(l => !all.some(other => other !== l && other.refs === l.refs)).map(l => l.day));
	return days.size ? said('Записи уроков', join([...days].sort().map(dayText))) : [];
}

/** By itself the register would open with the days of one quarter, and miss the change. @param {Api.PeriodLock} lock */
function whoChanged(lock) {
	if (!isHeadOrDeputy(me.role)) return h('p.dim', 'Кто и когда изменил страницу, может узнать завуч.');
	const href = `#/report/corrections/${dayOf(+lock.recordedAtMs)}/${today()}`;
	return h('p', 'Кто и когда изменил: ', h('a', {href}, 'Реестр исправлений'));
}

/** @type {(root: HTMLElement, here: Api.PageSummary, id: string) => Promise<void>} */
export default async function signedPage(root, here, id) {
	const {page} = here,
		period = /** @type {Period} */ (school.periods.find(p => p.period === id)),
		lock = period && (await call('GetControl', {page, period: id, withChanges: true})).pages?.[0].locks?.[0],
		isYear = !!period && isEnd(period),
		back = h('a', {href: `#/page/${page}/${isYear ? WHOLE : period?.lastDay || ''}`}, 'Страница сегодня');
	if (!lock) return root.append(empty('Подписи нет', 'За этот период страница не подписана.', back));
	const grade = gradeOf(here),
		// The signature of a half-year is for the lessons of both its quarters.
		before = earlierQuarter(period, grade, here.subject),
		read = (/** @type {string=} */ asOfIndex) => whole('GetPage', {page, fromDay: (before || period).firstDay, toDay: period.lastDay, asOfIndex}),
		// A page may have been opened after the closing of its year.
		[signed, now] = await Promise.all([read(lock.index).catch(error => (error.code === 5 ? {} : Promise.reject(error))), read(undefined)]),
		title = `${now.className}, ${now.subjectName}`,
		ends = period.periodKind === 'PERIOD_KIND_YEAR' ? [period] : endsOf(grade),
		how = {period, periods: isYear ? [...markedPeriods(grade, here.subject), ...ends] : [period], isSkipped: skipsMark(period, grade, here.subject)},
		book = {...makeBook({lessons: [], results: [], ...signed}, how), title},
		lesson = h('section.lessonbox'),
		changes = [...changedPupils(signed, now, period), ...changedLessons(signed, now)];
	if (!root.isConnected) return undefined;
	function moved() {
		const l = book.cols[grid.at.j].lesson,
			homework = l?.homework?.map(x => task({may: null}, book, x));
		fill(lesson, l && [h('h2', dayText(l.day)), h('dl', said('Тема', l.topic || '–'), homework && said('Задано', homework))]);
	}
	/** @type {Record<string, number[]>} */
	const steps = {ArrowUp: [-1, 0], ArrowDown: [1, 0], ArrowLeft: [0, -1], ArrowRight: [0, 1]};
	/** @param {KeyboardEvent} e */
	function key(e) {
		if (!steps[e.key]) return;
		e.preventDefault();
		grid.go(grid.at.i + steps[e.key][0], grid.at.j + steps[e.key][1], true);
	}
	const grid = makeGrid(book, {id: here.page, may: null, scale: scaleOf(subjectOf(here.subject)), leave: () => true, moved, key}),
		who = `${lock.byClosing ? 'Год закрыт' : 'Подпись'}: ${initials(lock.authorName)}, ${when(+lock.recordedAtMs)}.`,
		differs = lock.changed
			? [h('h2.warn', CHANGED), h('dl', changes), whoChanged(lock)]
			: h('h2', 'После подписи не менялась');
	document.querySelector('.bar nav')?.after(h('div.pagehead', h('h1', `${title}, ${period.name}`)));
	root.append(
		h('p.rule', h('b', 'Подписанная версия.'), ' ', who, ' ', back),
		h('div.sheet', book.pupils.length > 0 && grid.el, h('aside.panel', {'aria-label': 'Что изменилось'}, h('section.differs', differs), lesson))
	);
	if (!book.pupils.length) return undefined;
	grid.show(book);
	grid.begin();
	return grid.go(0, book.end, true);
}
