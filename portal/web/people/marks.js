// A pupil's marks of one period: a row for each subject, which unfolds into what each mark was for.
import {caption, section} from '../lib/desk.js';
import {counted, readPeriod, resultOf} from '../diary/period.js';
import {call} from '../lib/api.js';
import {dayText, today} from '../lib/dates.js';
import {letter} from '../lib/letter.js';
import {marksMinimum} from '../lib/limits.js';
import {DEBT, markText, markWord} from '../lib/marks.js';
import {me, periodsOf, refresh} from '../lib/me.js';
import {periodTabs} from '../lib/period_tabs.js';
import {skipsMark} from '../lib/mean.js';
import {byText, h, heads, hundredths, initials, join, region} from '../lib/ui.js';

/**
 * @typedef {import('../diary/period.js').Given} Given
 * @typedef {import('../diary/period.js').Subject} Subject
 * @typedef {Awaited<ReturnType<typeof readMarks>>} Marks
 */

/**
 * A diary has only the names of subjects. One that this tab does not know was added or renamed after the tab had read the school.
 * @type {typeof readPeriod}
 */
async function readWithKnownSubjects(pupil, day) {
	const found = await readPeriod(pupil, day);
	if (found.subjects.every(subject => subject.id)) return found;
	await refresh();
	return readPeriod(pupil, day);
}

/** @param {import('../diary/period.js').Pupil} pupil @param {string} day as in an address */
export async function readMarks(pupil, day) {
	const found = await readWithKnownSubjects(pupil, day),
		{period, grade, isYear} = found,
		terms = periodsOf(grade),
		earlier = isYear ? terms : terms.filter(p => p.lastDay < (period?.firstDay || 0)).slice(-1),
		lastDay = earlier[0]?.lastDay,
		[before, {pages = []}] = await Promise.all([
			!isYear && lastDay ? call('GetDiary', {pupil: pupil.id, fromDay: lastDay, toDay: lastDay}) : {results: []},
			call('ListPages', {pupil: pupil.id, day: Math.min(period?.lastDay || today(), today())})
		]);
	// Early in a period most subjects have had no lesson yet.
	for (const {subject: id, subjectName: name} of pages)
		if (!found.subjects.some(s => s.id === id)) found.subjects.push({id, name, marks: [], tests: [], results: []});
	found.subjects.sort(byText((/** @type {Subject} */ s) => s.name));
	for (const result of before.results || []) found.subjects.find(s => s.id === result.subject)?.results.push(result);
	return {...found, pupil: pupil.id, earlier, pages: pages};
}

/** @param {Given} given */
const shortMark = ({mark, weight = 1}) => [
	h('i', weight > 1 ? [h('b', markText(mark)), h('small', `×${weight}`)] : markText(mark)),
	' '
];
/** @param {Given} given */
const markLine = ({day, mark, weight = 1, what, comment}) =>
	h(
		'li',
		h('span.dim', day ? dayText(day) : 'раньше'),
		h('b', markWord(mark)),
		h('span', join([what, weight > 1 && `вес ${weight}`]), comment && h('span.dim', ` «${comment}»`))
	);

/** @param {Subject} subject @param {Api.PageSummary[]} pages of that subject @param {Marks} marks */
function unfolded({marks: given}, pages, {period, isYear}) {
	const teacher = pages.flatMap(page => page.teachers || []).find(t => t.person !== me.person),
		day = isYear ? 'year' : Math.min(period?.lastDay || today(), today());
	return [
		h('ul', given.map(markLine).reverse()),
		h(
			'div.links',
			pages.map(({page}) => h('a', {href: `#/page/${page}/${day}`}, 'Страница журнала')),
			teacher && letter('Написать учителю', {staff: [teacher.person]}, teacher.name)
		)
	];
}

/** @param {Subject} subject @param {Marks} marks */
function subjectRows(subject, marks) {
	const {period, grade, isYear, earlier, finals} = marks,
		{mean, absences, finalMark} = resultOf(subject, period),
		pages = marks.pages.filter(page => page.subject === subject.id),
		count = counted(subject.marks).length,
		isFew = !isYear && !finalMark && !skipsMark(period, grade, subject.id) && count > 0 && count < marksMinimum(today()),
		final = (/** @type {{period: string}} */ p) => markText(resultOf(subject, p).finalMark),
		each = h('tr.unfolded', {hidden: true});
	function unfold() {
		if (!each.firstChild) each.append(h('td', {colspan: row.cells.length}, unfolded(subject, pages, marks)));
		each.hidden = !each.hidden;
		name.setAttribute('aria-expanded', !each.hidden);
		row.classList.toggle('shown', !each.hidden);
	}
	const name = h('button.unfold', {'aria-expanded': 'false', onclick: unfold}, subject.name),
		row = h(
			'tr',
			h('th', {scope: 'row'}, name),
			earlier.map(p => h(isYear ? 'td.c' : 'td.c.wide-only', final(p))),
			h('td.c.average', hundredths(mean)),
			finals.map(p => h('td.c', h('b', final(p)))),
			!isYear && h('td.cut.all-marks', subject.marks.map(shortMark), isFew && h('small', 'мало отметок')),
			h('td.cut.c.wide-only', absences || '–'),
			h('td.wide-only', join([...new Set(pages.flatMap(page => page.teachers || []).map(t => initials(t.name)))]))
		);
	return [row, each];
}

/** @param {Marks} marks */
export function marksSection(marks) {
	const {pupil, grade, period, isYear, earlier, subjects} = marks,
		// Until a period has final marks, their column would be empty.
		finals = marks.finals.filter(p => isYear || subjects.some(s => resultOf(s, p).finalMark));
	const titles = heads(
		'Предмет',
		earlier.map(p => h(isYear ? 'th.c' : 'th.c.wide-only', isYear ? p.short : p.name)),
		h('th.c', 'Средняя'),
		finals.map(p => h('th.c', isYear ? p.name : 'Итог')),
		isYear ? [] : h('th.cut', 'Отметки'),
		h('th.cut.c.wide-only', 'Пропущено'),
		h('th.wide-only', 'Учитель')
	);
	const rows = subjects.map(subject => subjectRows(subject, {...marks, finals}));
	return h(
		'section.of-marks',
		caption('Отметки', period?.name, periodTabs('person', pupil, grade, period)),
		rows.length
			? region('Отметки', h(isYear ? 'table.t.by-subject' : 'table.t.by-subject.of-term', titles, h('tbody', rows)))
			: h('p.card', 'Уроков и отметок пока нет.')
	);
}

/** @param {Marks} marks */
export function debtsSection({subjects}) {
	const lines = subjects.flatMap(({name, marks}) =>
		marks
			.filter(m => markText(m.mark) === DEBT)
			.map(m => h('li.pair', h('span', `${name}: ${m.what}`), h('span.dim', dayText(m.day))))
	);
	return lines.length > 0 && section(caption('Долги'), lines);
}
