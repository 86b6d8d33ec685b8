// The forms that sign pages, open them again for a while, and close the year.
import {rowsOf} from '../lib/desk.js';
import {addDays, dayText, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {me, refresh, school} from '../lib/me.js';
import {about} from '../lib/store.js';
import {button, fill, h, many, pageName, select, words} from '../lib/ui.js';
import {isClosed} from '../lib/years.js';
import {maySign} from './pages.js';

/** @typedef {import('./pages.js').Page} Page */

// The journal reopens a page for at most this many days.
const OPEN_DAYS_MAX = 3;

/**
 * The form first says what it locks. The journal refuses to sign a page that has changed since it was shown.
 * @param {Page[]} pages @param {() => unknown} then @param {() => unknown} back
 */
export function signForm(pages, then, back) {
	const what = pages.length > 1 ? many(pages.length, 'страница', 'страницы', 'страниц') : pageName(pages[0]),
		lacking = pages.filter(p => p.isLacking).length,
		lastDay = Math.max(...pages.map(p => p.period.lastDay));
	const kids = [
		h('p', h('b', `${what}: записывать будет нельзя.`), ' Исправить можно, только открыв страницу, не дольше чем на три дня.'),
		lacking > 0 && h('p.warn', `Страниц, на которых не хватает записей: ${lacking}.`),
		lastDay >= today() && h('p.warn', `Период закончится ${dayText(lastDay)}.`)
	];
	const build = () => [
		'Подпись страниц',
		...pages.map(p => ({pageSignedOff: {page: p.page, period: p.period.period, seenIndex: p.index}}))
	];
	return form({kids, build, then, back, go: 'Подписать'});
}

/** @param {Page[]} pages @param {() => unknown} then */
export function reopenForm(pages, then) {
	const [{period}] = pages;
	if (me.role !== 'ROLE_HEAD' && isClosed({year: period.year})) return h('p.dim', 'Год закрыт: страницы открывает директор.');
	if (!maySign(period)) return false;
	const days = Array.from({length: OPEN_DAYS_MAX + 1}, (x, i) => [
			addDays(today(), i),
			i ? dayText(addDays(today(), i)) : 'сегодня'
		]),
		fields = {Причина: words(200, {placeholder: 'Что исправить'}), 'До конца какого дня': select(days, {}, days[1][0])};
	/** @param {string} why @param {string} day */
	function build(why, day) {
		const reasonPart = about(me.person, why);
		return [
			'Открытие страницы',
			...pages.map(p => ({unlockGranted: {page: p.page, period: p.period.period, toDay: +day, reasonPart}}))
		];
	}
	const title = pages.length > 1 ? `Открыть для исправления все: ${pages.length}` : 'Открыть для исправления',
		kids = h('small', 'Потом страница закроется сама. Каждое исправление попадёт в реестр.');
	return h('div.reopen', form({title, fields, kids, build, then, go: 'Открыть'}));
}

/** Graduates who lack an overall mark would get none in a closed year. */
async function overallWarning() {
	const periods = school.periods.filter(p => p.periodKind === 'PERIOD_KIND_OVERALL'),
		reports = await Promise.all(periods.map(({period}) => rowsOf('closing', {period}))),
		rows = reports.flat().filter(row => row.Предмет && row['Без отметки']);
	return (
		rows.length > 0 &&
		h(
			'p.due',
			h('b', `Нет итоговых отметок выпускников: ${rows.reduce((n, row) => n + row['Без отметки'], 0)}`),
			` (${[...new Set(rows.map(row => row.Класс))].join(', ')}). `,
			'В закрытом году учителя не смогут выставить ни их, ни отметки за экзамены, пока директор не откроет страницы.'
		)
	);
}

/** The last step of a year. @param {Page['period']} period the year's @param {Page[]} pages all of it @param {() => unknown} reread */
export async function closingCard(period, pages, reread) {
	const box = h('div'),
		isHead = me.role === 'ROLE_HEAD',
		card = (/** @type {unknown[]} */ ...kids) => h('section.card.closing', h('h2', 'Закрытие года'), kids);
	if (isClosed({year: period.year}))
		return card(h('p', 'Год закрыт.'), isHead && h('p', h('a', {href: '#/genuine'}, 'Собрать архив года')));
	const warning = await overallWarning();
	if (!isHead || pages.some(p => p.state !== 'signed' && p.state !== 'changed'))
		return card(warning, h('p', 'Год закрывает директор, когда подписаны все страницы.'));
	const build = () => ['Закрытие года', {yearClosed: {year: period.year}}],
		then = () => refresh().then(reread),
		offer = () => fill(box, h('p.choice', button('Закрыть год', askAgain)));
	function askAgain() {
		fill(box, form({build, then, go: 'Всё равно закрыть год', back: offer}))
			.querySelector('button:not(.go)')
			.focus();
	}
	if (warning) offer();
	else fill(box, form({build, then, go: 'Закрыть год'}));
	return card(warning, h('p', 'После этого страницы открывает для исправления только директор.'), box);
}
