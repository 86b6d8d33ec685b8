// «Школа сегодня»: what teachers have not recorded, and what to expect at the end of the period.
import {fill, h, initials, join, pupilCount, small} from '../lib/ui.js';
import {addDays, dayText, parseDay, today} from '../lib/dates.js';
import {isEnd, periodText, school} from '../lib/me.js';
import {allClasses, caption, grouped, lateSection, rowsOf, twoNames} from '../lib/desk.js';

/** @typedef {import('../lib/desk.js').Row} Row */

const ALONE = 'ученик не в группе',
	// This many days before a period ends, there is still time to help a pupil.
	CLOSING_DAYS = 21,
	NOT_FOUND = 5;

/** @type {(gap: Row, pages: Row[]) => unknown} */
function action(gap, pages) {
	if (gap.Расхождение === ALONE) {
		// A group is named after its class.
		const owner = allClasses().findLast(c => gap.Класс.startsWith(c.name));
		return h('a', {href: `#/groups/${owner?.classId || ''}`}, 'Учебные группы');
	}
	const {page} = pages.find(p => p.page.className === gap.Класс && p.page.subjectName === gap.Предмет) || {},
		place = h('div.remark');
	async function ask() {
		const {remarkForm} = await import('../journals/remarks.js');
		fill(
			place,
			remarkForm(page, `${gap.Расхождение}, ${gap.День}`, () => fill(place, h('output', 'Замечание отправлено.')))
		);
	}
	return page && gap.Учитель && fill(place, small('Замечание', ask));
}

/** @type {(gaps: Row[], pages: Row[]) => HTMLElement} */
function ofOne(gaps, pages) {
	const [first] = gaps,
		who = first.Учитель ? initials(first.Учитель) : first.Расхождение === ALONE ? 'Ученик не в группе' : 'Без учителя',
		kinds = grouped(gaps, gap => gap.Расхождение).map(same => `${same[0].Расхождение}: ${same.length}`),
		/** @type {(gap: Row) => any} */
		line = gap =>
			h(
				'tr',
				h('td.dim', join([dayText(parseDay(gap.День)), gap.Урок && `${gap.Урок}-й урок`])),
				h('td', `${gap.Класс}, ${gap.Предмет}: ${join([gap.Расхождение, gap.Ученик && twoNames(gap.Ученик)])}`),
				h('td', action(gap, pages))
			),
		summary = h('summary', who, h('small', `${join(kinds, '; ')}. С ${dayText(parseDay(first.День))}`)),
		// A week of quarantine may leave thousands of lines.
		ontoggle = () => details.children.length === 1 && details.append(h('table', h('tbody', gaps.map(line).reverse()))),
		/** @type {HTMLElement} */
		details = h('details', {ontoggle}, summary);
	return h('li', details);
}

/** Today is not over, so it does not count. @param {Promise<Row[]>} reading each PageControl @param {unknown} end of the heading */
export const gapsSection = (reading, end) =>
	lateSection(
		'Не записано в срок',
		async () => {
			const gaps = await rowsOf('gaps', {from: addDays(today(), -14), to: addDays(today(), -1)}),
				pages = await reading,
				groups = grouped(gaps, gap => gap.Учитель || gap.Расхождение === ALONE).sort((a, b) => b.length - a.length);
			if (!gaps.length) return [caption('Не записано в срок', '', end), h('p.card', 'За две недели пробелов нет.')];
			const items = groups.map(own => ofOne(own, pages));
			return [
				caption('Не записано в срок', `${gaps.length} за две недели`, end),
				h('ul.lines.late.long', {tabindex: 0, 'aria-label': 'Пробелы'}, items)
			];
		},
		end
	);

/** @param {string} period @returns {Promise<number[]>} how many pupils fail, and how many have a single three */
async function countsOf(period) {
	try {
		const [row] = await rowsOf('results_counts', {period});
		return [row['Не успевают'], row['С одной тройкой']];
	} catch (error) {
		if (/** @type {{code?: number}} */ (error).code !== NOT_FOUND) throw error;
	}
	// A node of release 0.4.0 has only the report that names these pupils.
	const rows = await rowsOf('results_pupils', {period});
	return ['не успевает', 'одна тройка'].map(
		standing => new Set(rows.filter(row => row.Итог === standing).map(row => row['№'])).size
	);
}

/** @param {import('../lib/me.js').Period} period */
function closing(period) {
	const title = `${periodText(period)}: конец ${dayText(period.lastDay)}`;
	return lateSection(title, async () => {
		const [failing, withOneThree] = await countsOf(period.period),
			links = [
				[`results/${period.period}`, 'Не успевают', pupilCount(failing)],
				[`results/${period.period}`, 'С одной тройкой', pupilCount(withOneThree)],
				['report/marks', 'У кого мало отметок'],
				[`journals/${period.period}/programme`, 'Кто отстаёт от программы']
			].map(([place, text, count]) => h('li.pair', h('a', {href: `#/${place}`}, text), count && h('span.dim', count)));
		return [caption(title), h('ul.lines.tight', links)];
	});
}
export const closingSections = () =>
	school.periods
		.filter(
			p =>
				!isEnd(p) && p.firstDay <= today() && today() <= p.lastDay && p.lastDay <= addDays(today(), CLOSING_DAYS)
		)
		.map(closing);
