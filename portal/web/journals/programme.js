// «Программа»: the hours that were planned and held on each page, and how far it is behind.
import {decimal, printButton} from '../lib/desk.js';
import {call} from '../lib/api.js';
import {dayInput, dayText, today} from '../lib/dates.js';
import {classOf, nameUntil, school} from '../lib/me.js';
import {csv} from '../lib/table.js';
import {button, h, heads, initials, inSentence, lessonsText, many} from '../lib/ui.js';
import {pageCard} from './panel.js';

/** @typedef {import('./pages.js').Page} Page */

const HOURS = /** @type {const} */ ([
	['planned', 'По плану'],
	['held', 'Проведено'],
	['behind', 'Отставание']
]);
const LINES_MAX = 12;

/** @param {Page[]} pages @param {'planned' | 'held' | 'behind'} key */
const sum = (pages, key) => pages.reduce((n, p) => n + p.hours[key], 0);

/**
 * A group of several grades may be in the periods of each. Its hours count once, in that of its oldest pupils, which comes last.
 * @param {Page[]} pages
 */
export const eachPageOnce = pages => [...new Map(pages.map(p => [p.page, p])).values()];

/** @type {import('./table.js').View} */
export const PROGRAMME = {
	cell(pages) {
		const behind = Math.max(...pages.map(p => p.hours.behind)),
			held = Math.min(...pages.map(p => p.hours.held));
		return behind
			? {look: 'behind', sign: `−${behind}`, text: `отставание ${behind}`}
			: {look: 'held', sign: held, text: `проведено ${held}`};
	},
	sums: {'По плану, ч': pages => sum(pages, 'planned'), 'Проведено, ч': pages => sum(pages, 'held')}
};

/** @param {Page[]} pages */
export function programmeLegend(pages) {
	const [planned, held] = [sum(pages, 'planned'), sum(pages, 'held')];
	return [
		h('li', 'Проведено ', h('b', `${held} из ${planned} ч`), planned > 0 && `, ${decimal((100 * held) / planned, 1)} %`),
		h('li', h('i', '24'), 'проведено часов, без отставания'),
		h('li', h('i.is-behind', '−3'), 'отстают от плана: ', h('b', pages.filter(p => p.hours.behind).length))
	];
}

/** Why a planned lesson was not held. @param {Api.PlannedLesson} l */
function causeOf(l) {
	if (l.heldPage) return h('span.dim', `замена: ${inSentence(l.heldPage.subjectName)}`);
	if (l.cancelled) return !l.movedToDay && h('span.dim', 'отменён');
	return !l.lesson && l.day < today() && l.day >= school.keptFrom && h('span.bad', 'не записан');
}

/** @param {Page} p */
async function missedLines({page, pupil, classIds, period, hours}) {
	if (!hours.behind || !classIds.length) return [];
	const request = {
		...(pupil ? {pupil} : {classId: classIds[0]}),
		fromDay: period.firstDay,
		toDay: Math.min(period.lastDay, today())
	};
	const {lessons = []} = await call('GetTimetable', request);
	return lessons.filter(l => l.page.page === page && causeOf(l)).map(l => h('li.pair', h('span', dayText(l.day)), causeOf(l)));
}

/** @param {Page} p */
export async function programmePanel(p) {
	const [missed, {plan = []}] = await Promise.all([
			missedLines(p),
			call('GetPage', {page: p.page, fromDay: today(), toDay: today()})
		]),
		[classId] = p.classIds,
		rows = HOURS.map(([key, title]) =>
			h('tr', h('th', {scope: 'row'}, title), h('td', p.hours[key]), h('td', p.yearHours[key]))
		);
	return pageCard(
		p,
		h('table.hour-sums', heads(h('td'), p.period.name, 'С начала года'), h('tbody', rows)),
		missed.length > 0 && [
			h('h3', 'Каких уроков не было'),
			h(
				'ul.ruled',
				missed.slice(-LINES_MAX),
				missed.length > LINES_MAX && h('li.dim', `и ещё ${missed.length - LINES_MAX} раньше`)
			)
		],
		h(
			'p',
			plan.length > 0 && `В тематическом плане ${many(plan.length, 'тема', 'темы', 'тем')}. `,
			`До конца года по расписанию ${lessonsText(p.hours.ahead)}.`
		),
		classId && h('p', h('a', {href: `#/plan/class/${classId}`}, `Расписание ${classOf(classId).name}`))
	);
}

/** A row for each page. @param {Page[]} pages @param {string} periods their names @returns {[buttons: unknown, paper: HTMLElement]} */
export function programmePaper(pages, periods) {
	const titles = ['Класс', 'Предмет', 'Учитель', ...HOURS.map(([, title]) => title)],
		rows = pages.map(p => [p.className, p.subjectName, initials(p.teacherName), ...HOURS.map(([key]) => p.hours[key])]),
		title = `Выполнение программы: ${periods}`,
		download = () =>
			csv(
				titles.map((text, key) => ({title: text, key})),
				rows,
				`${title.replace(':', ',')}.csv`
			),
		line = (/** @type {unknown[]} */ cells) => cells.map(cell => h('td', cell));
	const paper = h(
		'article.form',
		h('p', `${nameUntil(pages[0]?.period.lastDay)}, ${school.year.label} учебный год`),
		h('h1', `${title}, на ${dayInput(Math.min(today(), Math.max(...pages.map(p => p.period.lastDay))))}`),
		h(
			'table',
			heads(titles),
			h(
				'tbody',
				rows.map((cells, i) => h(pages[i].hours.behind ? 'tr.is-behind' : 'tr', line(cells))),
				h('tr.sum', line(['Всего', '', '', ...HOURS.map(([key]) => sum(pages, key))]))
			)
		),
		h('p.formulas', `По плану – уроки расписания до отмен. Составлено ${dayInput(today())}.`)
	);
	return [[button('Скачать таблицу', download), printButton()], paper];
}
