// A line a subject, with all its marks of a period: how they came, not only what they make.
import {h, hundredths, many} from '../lib/ui.js';
import {dayText} from '../lib/dates.js';
import {inYear, periodsOf, paper, school} from '../lib/me.js';
import {periodTabs} from '../lib/period_tabs.js';
import {table} from '../lib/table.js';
import {children, choose, dot, visitOf} from '../lib/family.js';
import {DEBT, markText, markWord} from '../lib/marks.js';
import {halfYearSubjects, skipsMark} from '../lib/mean.js';
import {sparkline} from '../diary/chart.js';
import {kids} from '../diary/kids.js';
import {counted, readPeriod, resultOf} from '../diary/period.js';
import {ENOUGH} from '../diary/trend.js';

// The final marks of the quarters, and those that end the year.
function yearTable({subjects, grade, period, finals}) {
	const quarters = subject => periodsOf(grade).flatMap(p => resultOf(subject, p).finalMark || []);
	const columns = [
		{key: 'name', title: 'Предмет'},
		{key: 'marks', title: 'Отметки', wrap: true, show: r => r.marks.map(mark => `${markWord(mark)} `)},
		{key: 'mean', title: 'Средняя', num: true, show: r => h('b', hundredths(r.mean))},
		...finals.map(p => ({key: p.name, title: p.name, num: true}))
	];
	const rows = subjects.map(s => ({
		...Object.fromEntries(finals.map(p => [p.name, markText(resultOf(s, p).finalMark)])),
		name: s.name,
		marks: quarters(s),
		mean: resultOf(s, period).mean
	}));
	return table(columns, rows, 'Предметы');
}

function line(subject, {period, grade}, href, since) {
	const {mean, finalMark} = resultOf(subject, period),
		numbers = counted(subject.marks),
		[brought, own] = [subject.marks.filter(m => !m.day), subject.marks.filter(m => m.day && markText(m.mark) !== DEBT)],
		debts = subject.marks.length - brought.length - own.length;
	const mark = m => [m.weight > 1 ? h('span', h('b', markWord(m.mark)), h('sub', `×${m.weight}`)) : markWord(m.mark), ' '];
	return h(
		'li',
		h(
			'a',
			{href},
			h(
				'span',
				h('b', subject.name),
				h(
					'small',
					h('span.given', own.map(mark)),
					brought.length > 0 && `${brought.map(m => markWord(m.mark)).join(' ')}, из другой школы `,
					debts > 0 && [h('span.change', debts > 1 ? many(debts, 'долг', 'долга', 'долгов') : 'долг'), ' '],
					!subject.marks.length
						? 'отметок пока нет'
						: numbers.length > 0 && numbers.length < ENOUGH && !finalMark && !skipsMark(period, grade, subject.id) && 'мало отметок ',
					subject.marks.some(m => +m.recordedAtMs > since) && dot('новое')
				),
				halfYearSubjects(grade).includes(subject.id) && h('small', 'оценивают по полугодиям'),
				subject.tests.map(test => h('em', `${test.text}, ${dayText(test.dueDay)}`))
			),
			numbers.length >= ENOUGH ? sparkline(numbers) : h('span'),
			h('span.mean', h('span.sr', 'средняя '), hundredths(mean), finalMark && h('small', 'итог ', h('b', markText(finalMark))))
		)
	);
}

// A child who is in no class of this year may have finished the school, or left it.
function lastYearLink(child) {
	const before = !child.className && school.years.findLast(year => year.firstDay < school.year.firstDay);
	return before && [' ', h('a', {href: inYear(before.year, `#/subjects/${child.id}`)}, `Открыть ${before.label} учебный год`)];
}

export default async function subjects(root, id, day = '') {
	const pupil = choose(id),
		all = await children(),
		child = all.find(c => c.id === pupil),
		found = await readPeriod(child, day),
		{period, grade, isYear} = found,
		{since} = visitOf(pupil);
	const list = found.subjects.map(s => line(s, found, `#/subject/${pupil}/${s.id}/${day}`, since));
	root.append(
		h(
			'div.diary',
			kids(all, child, c => `#/subjects/${c.id}/${day}`, {note: period?.name}),
			h('div.periods', periodTabs('subjects', pupil, grade, period), !isYear && h('a', {href: `#/missed/${pupil}/${day}`}, 'Пропуски')),
			grade === 1 || !list.length
				? h('p.sheet.calm', grade === 1 ? 'В первом классе отметок не ставят.' : 'Уроков и отметок пока нет.', lastYearLink(child))
				: isYear
					? [yearTable(found), h('p.calm.links', paper('card', pupil, period.period, 'Табель'))]
					: [
							h('ul.sheet.subjects', list),
							h('p.calm.aside', '×2: отметка считается дважды. Линия показывает, как менялась средняя.')
						]
		)
	);
}
