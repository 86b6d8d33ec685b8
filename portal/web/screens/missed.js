// A pupil's absences of one period, for the family: a line for each day, the newest first.
import {dayText, WD, weekday} from '../lib/dates.js';
import {children, choose} from '../lib/family.js';
import {countsAbsences} from '../lib/me.js';
import {periodTabs} from '../lib/period_tabs.js';
import {h, join, lessonsText, many} from '../lib/ui.js';
import {isMissed, lateText, missedText, reasonText} from '../diary/absence.js';
import {kids} from '../diary/kids.js';
import {readPeriod} from '../diary/period.js';

/** @typedef {import('../diary/hours.js').Line} Line */

/** «7 уроков, 1 опоздание». @param {Line[]} lines */
function countText(lines, ofMissed = lessonsText) {
	const [missed, late] = [lines.filter(isMissed).length, lines.filter(lateText).length];
	return join([missed && ofMissed(missed), late && many(late, 'опоздание', 'опоздания', 'опозданий')]);
}

/** @param {string} pupil @param {number} day @param {Line[]} lines of that day @param {import('../diary/hours.js').MissedDay} [missed] */
function dayLine(pupil, day, lines, missed) {
	const subjects = lines.map(line => join([line.subjectName, lateText(line).toLowerCase()], ': '));
	return h(
		'li',
		h(
			'a',
			{href: `#/week/${pupil}/${day}`},
			h('i.aside', WD[weekday(day)]),
			h('div', h('b', dayText(day)), ' ', join([countText(lines, missedText).toLowerCase(), reasonText(missed)], '. '), h('small', join([...new Set(subjects)])))
		)
	);
}

/** @param {HTMLElement} root @param {string} [id] @param {string} [day] a day of the period */
export default async function missed(root, id, day = '') {
	const pupil = choose(id),
		/** @type {import('../diary/kids.js').Child[]} */
		all = await children(),
		child = all.find(c => c.id === pupil) || all[0],
		{period, grade, diary} = await readPeriod(child, +day ? day : ''),
		lines = (diary.lessons || []).filter(line => line.lesson?.attendance?.length && countsAbsences(line)),
		days = [...new Set(lines.map(line => line.lesson?.day || 0))].reverse();
	const list = days.map(d =>
		dayLine(pupil, d, lines.filter(line => line.lesson?.day === d), diary.missedDays?.find(one => one.day === d))
	);
	root.append(
		h(
			'div.diary',
			kids(all, child, c => `#/missed/${c.id}/${day}`, {note: period?.name}),
			h('div.periods', periodTabs('missed', pupil, grade, period, false)),
			h(
				'section.dday',
				h('h2', 'Пропуски ', h('span', countText(lines))),
				list.length ? h('ul.sheet.news', list) : h('p.sheet.calm', 'Пропусков и опозданий нет.')
			)
		)
	);
}
