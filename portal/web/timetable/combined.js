// The lessons that a teacher holds with two classes at once every week. They count once in her teaching load and her pay.
import {grouped} from '../lib/desk.js';
import {call} from '../lib/api.js';
import {addDays, dayText, WD, weekday} from '../lib/dates.js';
import {school, yearDay} from '../lib/me.js';
import {h, initials, join, lessonsText} from '../lib/ui.js';
import {calendarDay} from './days.js';
import {startText} from './names.js';

/** @typedef {Api.PlannedLesson} Lesson */

const WEEK_DAYS = 7;
const TIMES_NAMED_MAX = 3;

/** The first of the next seven days in a row that have no holiday. @param {number} from */
function usualWeek(from) {
	let first = Math.max(from, yearDay());
	for (let day = first; day < addDays(first, WEEK_DAYS); day = addDays(day, 1))
		if (calendarDay(day)?.noLessons) first = addDays(day, 1);
	return Math.min(first, addDays(school.year.lastDay, 1 - WEEK_DAYS));
}

/** @param {number} from @returns {Promise<[Lesson, Lesson][]>} each lesson of a week that counts at another page, after that one */
async function readPairs(from) {
	const fromDay = usualWeek(from),
		{lessons = []} = await call('GetTimetable', {wholeSchool: true, fromDay, toDay: addDays(fromDay, WEEK_DAYS - 1)}),
		// Groups that are joined for one day keep their hours.
		joined = lessons.filter(l => l.joinedPages && !+l.substitute);
	return joined.flatMap(l => {
		const first = joined.find(x => x.day === l.day && x.page.page < l.page.page && l.joinedPages?.includes(x.page.page));
		return first ? [/** @type {[Lesson, Lesson]} */ ([first, l])] : [];
	});
}

/** @returns {Promise<Map<string, number>>} by page: its hours in a week that are counted at another page */
export async function readCombinedHours() {
	const lessons = (await readPairs(yearDay())).map(([, l]) => l);
	return new Map(grouped(lessons, l => l.page.page).map(ofPage => [ofPage[0].page.page, ofPage.length]));
}

/** Names the combined classes from that day on. Returns false if there are none. @param {number} from */
export async function combinedNote(from) {
	const whoOf = (/** @type {Lesson[]} */ pair) =>
			`${initials(pair[0].holders?.[0]?.name || '')}, ${pair.map(l => l.page.className).sort().join(' и ')}`,
		timeOf = (/** @type {Lesson[]} */ [l, other]) =>
			`${l.movedFromSlot || other.movedFromSlot ? dayText(l.day) : WD[weekday(l.day)]} ${startText(l) || `${l.slot}-й урок`}`,
		lines = grouped(await readPairs(from), whoOf).map(pairs =>
			h('li', `${whoOf(pairs[0])}: ${pairs.length > TIMES_NAMED_MAX ? `${lessonsText(pairs.length)} в неделю` : join(pairs.map(timeOf))}`)
		);
	return (
		lines.length > 0 &&
		h(
			'div.combined',
			h('b', 'Два урока сразу в одном кабинете'),
			h('ul', lines),
			h('small', 'Такие уроки считаются классом-комплектом и одним часом для оплаты. Если это ошибка, передвиньте один из них.')
		)
	);
}
