// The panel beside the table of «Журналы»: what a page lacks, its signature, and the same for a class or the school.
import {grouped, rowsOf, twoNames} from '../lib/desk.js';
import {call} from '../lib/api.js';
import {dayText, parseDay, today, when} from '../lib/dates.js';
import {classOf, holds, isEnd, paper} from '../lib/me.js';
import {button, fill, h, initials, join, pageName} from '../lib/ui.js';
import {CHANGED, signedLink} from '../page/signature.js';
import {isYear, maySign, pageAddress} from './pages.js';
import {remarkForm, remarksOf} from './remarks.js';
import {reopenForm, signForm} from './signing.js';

/**
 * @typedef {import('./pages.js').Page} Page
 * @typedef {{reread: () => Promise<unknown>, choose: (p: Page) => void, gapsOf: (period: Page['period']) => Promise<import('../lib/desk.js').Row[]>}} Screen
 */

const LINES_MAX = 8;

/** Reads the gaps of a period once, and only when a panel names some. @returns {Screen['gapsOf']} */
export function gapsReader() {
	const read = new Map();
	return period => {
		const days = {from: period.firstDay, to: Math.min(period.lastDay, today())},
			rows = read.get(period) || rowsOf('gaps', days);
		read.set(period, rows);
		rows.catch(() => read.delete(period));
		return rows;
	};
}

/** @param {Page} p @param {unknown[]} kids */
export const pageCard = (p, ...kids) =>
	h(
		'section.card',
		h('div.pair', h('h2', pageName(p)), h('a', {href: pageAddress(p)}, 'К странице')),
		h('small', p.teacherName ? initials(p.teacherName) : 'без учителя'),
		kids
	);

/** The report only counts unmarked pupils. If the page also shows pupils who need no mark, nobody is named. @param {Page} p */
async function unmarkedLines({page, period, unmarked}) {
	const day = Math.min(period.lastDay, today());
	const {pupils = [], results = []} = await call('GetPage', {page, fromDay: day, toDay: day}),
		marked = results.filter(r => r.period === period.period && r.finalMark).map(r => r.pupil),
		without = pupils.filter(pupil => holds(pupil, day) && !marked.includes(pupil.person));
	if (without.length !== unmarked) return [[`Учеников: ${unmarked}`, 'нет итоговой']];
	return without.map(pupil => [h('a', {href: `#/person/${pupil.person}`}, twoNames(pupil.name)), 'нет итоговой']);
}

/** @param {Page} p @param {Screen} screen @returns {Promise<{list: unknown, text: string}>} text: for a remark */
async function lacksOf(p, {gapsOf}) {
	const [all, pupils] = await Promise.all([p.gaps ? gapsOf(p.period) : [], p.unmarked ? unmarkedLines(p) : []]),
		gaps = all
			.filter(gap => gap.Класс === p.className && gap.Предмет === p.subjectName)
			.map(gap => [
				join([dayText(parseDay(gap.День)), gap.Урок && `${gap.Урок}-й`, gap.Ученик && twoNames(gap.Ученик)]),
				gap.Расхождение
			]),
		lines = [...pupils, ...[...gaps].reverse()].map(([where, what]) => h('li.pair', h('span', where), h('span.bad', what))),
		rest = lines.splice(LINES_MAX),
		said = gaps.length > 2 ? [`Пробелов в журнале: ${gaps.length}`] : gaps.map(line => line.join(': '));
	return {
		list: lines.length > 0 && [
			h('h3', 'Не хватает записей'),
			h('ul.ruled.lacks', lines),
			rest.length > 0 && h('details', h('summary', `и ещё ${rest.length}`), h('ul.ruled.lacks', rest))
		],
		text: join([...said, p.unmarked && `Нет итоговых отметок: ${p.unmarked}`], '. ')
	};
}

/** @param {Page} p @param {Api.PeriodLock} lock */
const signatureLines = (p, lock) => [
	h(
		'p',
		lock.byClosing ? 'Закрыта вместе с годом.' : `Подписана ${when(+lock.recordedAtMs)}, ${initials(lock.authorName || '')}`
	),
	lock.openToDay && h('p', h('b', `Открыта до конца дня ${dayText(lock.openToDay)}. `), lock.openReason),
	lock.changed && h('p.warn', `${CHANGED}. `, signedLink(p.page, p.period.period))
];

/** @param {Page} p @param {Screen} screen */
export async function pagePanel(p, screen) {
	const {reread} = screen,
		[{pages = []}, lacks] = await Promise.all([call('GetControl', {page: p.page, withChanges: true}), lacksOf(p, screen)]),
		[control] = pages,
		lock = control.locks?.find(l => l.period === p.period.period),
		acts = h('div.page-acts');
	function offer() {
		const sign = lock ? 'Подписать заново' : p.state === 'ready' ? 'Подписать страницу' : 'Подписать как есть',
			asked = (/** @type {HTMLElement} */ form) => fill(acts, form).querySelector('button').focus();
		fill(
			acts,
			p.state !== 'signed' && maySign(p.period) && button(sign, () => asked(signForm([p], reread, offer))),
			button('Замечание', () => acts.after(remarkForm(control.page, lacks.text, reread)))
		);
	}
	offer();
	return pageCard(
		p,
		lock && signatureLines(p, lock),
		lacks.list,
		remarksOf(control, reread),
		acts,
		lock && !lock.openToDay && reopenForm([p], reread)
	);
}

/** The pages that wait for a signature, by the name of the button that signs them. @param {Page[]} pages */
function toSign(pages) {
	// A finished quarter may be shown beside an unfinished half-year, whose teachers must still be able to write.
	const hasEnded = (/** @type {Page} */ p) => p.period.lastDay <= today(),
		own = (pages.some(hasEnded) ? pages.filter(hasEnded) : pages).filter(p => maySign(p.period));
	return {
		'Подписать готовые': own.filter(p => p.state === 'ready'),
		'Подписать заново': own.filter(p => p.state === 'changed'),
		'Подписать как есть': own.filter(p => p.state === 'lacking' || p.state === 'running' || p.state === 'reopened')
	};
}

/** A sign says that a page lacks something, but not how much. @param {Page[]} pages */
function mostGaps(pages) {
	const lines = grouped(
		pages.filter(p => p.gaps && p.state !== 'signed'),
		p => p.teacher
	)
		.map(own => ({name: initials(own[0].teacherName) || 'Без учителя', gaps: own.reduce((sum, p) => sum + p.gaps, 0)}))
		.sort((a, b) => b.gaps - a.gaps)
		.map(({name, gaps}) => h('li.pair', h('span', name), h('b', gaps)));
	return lines.length > 0 && [h('h3', 'Больше всего пробелов'), h('ul.ruled', lines.slice(0, LINES_MAX))];
}

/** @param {Page[]} pages @param {string | undefined} classId none: the whole school @param {Screen} screen */
export function severalPanel(pages, classId, {reread, choose}) {
	const {period} = pages.find(p => p.classIds.length === 1) || pages[0],
		signed = pages.filter(p => p.state === 'signed'),
		remarked = classId === undefined ? pages.filter(p => p.remarks) : [],
		acts = h('div.several-acts');
	function offer() {
		const asked = (/** @type {Page[]} */ some) =>
			fill(acts, signForm(some, reread, offer))
				.querySelector('button')
				.focus();
		fill(
			acts,
			Object.entries(toSign(pages)).map(
				([name, some], i) => some.length > 0 && button(`${name}: ${some.length}`, () => asked(some), i ? 'button' : 'button.go')
			),
			!maySign(period) && h('p.dim', 'За год страницы подписывает директор.')
		);
	}
	offer();
	const title = classId ? `Весь ${classOf(classId).name}` : classId === '' ? 'Страницы без учеников' : 'Вся школа';
	return h(
		'section.card.several',
		h('div.pair', h('h2', title), h('span.dim', `подписано ${signed.length} из ${pages.length}`)),
		acts,
		classId &&
			h(
				'p.links',
				h('a', {href: `#/class/${classId}/${period.period}`}, 'Ученики'),
				paper('sheet', classId, period.period, 'Ведомость'),
				paper('journal', classId, period.period, 'Журнал для архива')
			),
		remarked.length > 0 && [
			h('h3', 'Есть замечания'),
			h(
				'ul.ruled',
				remarked.map(p =>
					h(
						'li',
						button(pageName(p), () => choose(p), 'button.link')
					)
				)
			)
		],
		classId === undefined && mostGaps(pages),
		// An appeal may change the marks of an exam on many pages.
		classId === undefined && isEnd(period) && !isYear(period) && signed.length > 1 && reopenForm(signed, reread)
	);
}
