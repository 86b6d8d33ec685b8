// One subject in a period: the running mean, the way to the next final mark, and what each mark was for.
import {addDays, dayText, today} from '../lib/dates.js';
import {children, choose, dot, isParentOf, visitOf} from '../lib/family.js';
import {LEVEL_OF_PROMISES, LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {markWord, scaleOf, WORDS} from '../lib/marks.js';
import {me, periodAt} from '../lib/me.js';
import {BY_HALF_YEARS, earlierQuarter, meanOf, skipsMark, sumsOf} from '../lib/mean.js';
import {richText} from '../lib/text.js';
import {empty, h, heads, hundredths, many} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {trendChart} from '../diary/chart.js';
import {subjectById} from '../diary/hours.js';
import {shortName} from '../diary/kids.js';
import {counted, lessonsLeft, readPeriod} from '../diary/period.js';
import {ENOUGH, nextGoal} from '../diary/trend.js';

/**
 * @typedef {import('../diary/period.js').Given} Given
 * @typedef {import('../diary/period.js').Period} Period
 * @typedef {import('../diary/trend.js').Counted} Counted
 */

const OF_FIVES = ['', 'одной пятёрки', 'двух пятёрок', 'трёх пятёрок', 'четырёх пятёрок'],
	// No kind of work has a higher default weight.
	WEIGHT_MAX = 3;
/** «за II четверть» and «за I полугодие» have the same words as the period's name. @param {Period} period */
const forPeriod = period => `за ${period.name}`;
/** @param {number} day */
const whenText = day => (day ? dayText(day) : 'раньше');

/**
 * @param {Counted[]} marks
 * @param {import('../lib/words.js').Scale} scale
 * @param {number | null} left how many lessons remain, if that is known
 */
function advice(marks, scale, left) {
	const {mark, needed} = nextGoal(marks, scale),
		fives = OF_FIVES[needed] || many(needed, 'пятёрки', 'пятёрок', 'пятёрок'),
		lessons = left === null ? '' : left ? `Впереди ещё ${many(left, 'урок', 'урока', 'уроков')}` : 'Уроков больше не будет',
		next = [0, 1, 2].map(less => scale.highest - less);
	return [
		h('h2', needed ? `До «${mark}» не хватает ${fives}` : `Выходит «${mark}»`),
		needed > 1 && needed <= WEIGHT_MAX && h('p', `Или одной за работу с весом ${needed}.`),
		lessons && h('p', lessons, left && needed > left ? ': одними ответами на уроках не успеть.' : '.'),
		h(
			'p',
			'Средняя после ',
			next.map(number => `«${number}» – ${hundredths(meanOf([...marks, {number, weight: 1}]))}`).join(', после '),
			'.'
		),
		h('p.aside', 'Это расчёт. Итоговую отметку ставит учитель.')
	];
}

/** @param {Given[]} marks @param {number} since */
function markTable(marks, since) {
	const rows = marks.map(m =>
		h(
			'tr',
			h('td', whenText(m.day)),
			h(
				'th',
				{scope: 'row'},
				m.what,
				+(m.recordedAtMs || 0) > since && [' ', dot('новое')],
				m.comment && h('small', richText(m.comment))
			),
			h('td', m.weight || 1),
			h('td', h('b', markWord(m.mark)))
		)
	);
	return h(
		'div.sheet',
		h('table.each', h('caption.sr', 'Отметки'), heads('Когда', 'За что', 'Вес', 'Отметка'), h('tbody', rows.reverse()))
	);
}

/** @param {Counted[]} marks */
const sumText = marks =>
	`(${marks.map(m => (m.weight > 1 ? `${m.number}×${m.weight}` : m.number)).join(' + ')}) : ${sumsOf(marks).weight} = ${hundredths(meanOf(marks))}`;

/** «за I четверть поставлена 4». @param {string} pupil @param {string} subject @param {Period | undefined} period */
async function formerText(pupil, subject, period) {
	/** @type {Partial<Api.GetDiaryResponse>} */
	const {results = []} = period
		? await call('GetDiary', {pupil, fromDay: period.lastDay, toDay: period.lastDay}).catch(() => ({}))
		: {};
	const mark = results.find(r => r.subject === subject && r.period === period?.period)?.finalMark;
	return period && mark ? `итог ${forPeriod(period)}: ${markWord(mark)}` : '';
}

/** @param {HTMLElement} root @param {string} id @param {string} subjectId @param {string} [day] */
export default async function subject(root, id, subjectId, day = '') {
	const pupil = choose(id),
		child = /** @type {import('../lib/family.js').Child} */ ((await children()).find(c => c.id === pupil)),
		{name} = subjectById(subjectId),
		back = `#/subjects/${pupil}/${day}`;
	if (!name) {
		root.append(empty('Такого предмета нет', 'Адрес мог устареть.', h('a', {href: back}, 'Все предметы')));
		return;
	}
	const {period, grade, subjects} = await readPeriod(child, +day ? day : ''),
		{marks = [], results = []} = subjects.find(s => s.name === name) || {},
		{mean, finalMark} = results.find(r => r.period === period?.period) || {},
		numbers = counted(marks),
		scale = scaleOf(subjectById(subjectId)),
		hasTrend = numbers.length >= ENOUGH && scale.top > 0,
		isSkipped = skipsMark(period, grade, subjectId),
		before = earlierQuarter(period, grade, subjectId),
		span = before ? 'за полугодие' : period ? forPeriod(period) : '',
		isOpen = !finalMark && (!period || today() <= period.lastDay);
	const [left, former] = await Promise.all([
		period && isOpen && hasTrend && !isSkipped ? lessonsLeft(pupil, name, period) : null,
		period && formerText(pupil, subjectId, periodAt(grade, addDays((before || period).firstDay, -1)))
	]);
	const {level = 0} = /** @type {{role: string, level?: number}} */ (me);
	const verdict = finalMark
		? h('h2', `Итог${span && ` ${span}`}: ${WORDS[markWord(finalMark)] || markWord(finalMark)}`)
		: !isOpen
			? !isSkipped && h('p', 'Итоговая отметка ещё не поставлена.')
			: hasTrend
				? advice(numbers, scale, left)
				: h(
						'p',
						!marks.length
							? 'Отметок пока нет.'
							: scale.top
								? 'Для расчёта нужны три отметки.'
								: 'По этому предмету ставят зачёт.'
					);
	root.append(
		h(
			'div.diary',
			h(
				'header.dhead',
				h('nav.kids', {'aria-label': 'Назад'}, h('a.back', {href: back}, '‹ Предметы')),
				h('span.aside', shortName(child))
			),
			h('h1.calm', name),
			numbers.length > 0 &&
				h(
					'section.sheet.calm',
					{'aria-label': 'Средняя'},
					h(
						'p.big',
						h('b', hundredths(mean || meanOf(numbers))),
						h('span', ` средняя ${span}`, former && h('small', former))
					),
					hasTrend &&
						trendChart(
							numbers.map(m => ({...m, when: whenText(m.day)})),
							nextGoal(numbers, scale),
							scale.highest,
							isOpen
						)
				),
			h('section.calm.goal', verdict, isSkipped && h('p.aside', BY_HALF_YEARS)),
			marks.length > 0 && markTable(marks, visitOf(pupil).since),
			numbers.length > 1 && h('p.calm.aside', sumText(numbers)),
			level >= (isParentOf(pupil) ? LEVEL_OF_PROMISES : LEVEL_OF_SIGNATURES) &&
				h('p.calm', h('a.press', {href: `#/messages/${pupil}/subject/${subjectId}`}, 'Написать учителю'))
		)
	);
}
