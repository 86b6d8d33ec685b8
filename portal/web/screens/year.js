// «Конец года → новый год»: the steps from May to September. Each tick follows from the journal, and nobody sets one.
import {daysBetween, dayText, today, WEEKDAY, weekday} from '../lib/dates.js';
import {inYear, readYear, refresh} from '../lib/me.js';
import {button, h, many, redirect} from '../lib/ui.js';
import {summerDay} from '../lib/years.js';
import {caption, desk, twoColumns} from '../lib/desk.js';
import {sentence} from '../import/preview.js';
import {comingSteps} from '../setup/coming.js';
import {autumn, endingSteps, whereabouts} from '../year/ending.js';
import {endingYear, readResults, READY_BY} from '../year/results.js';

/** @typedef {import('../year/ending.js').Step} Step */

const SIGNS = {done: ['✓', 'сделано'], next: ['→', 'следующий шаг'], left: ['!', 'не закончено'], ahead: ['○', 'впереди']};

/** @param {Step} step @param {boolean} isNext */
function line({title, due, isDone, doneOn, isBegun, text = '', lack, links = []}, isNext) {
	const state = isDone ? 'done' : isNext ? 'next' : isBegun ? 'left' : 'ahead',
		[sign, label] = SIGNS[state];
	return h(
		'li',
		{'data-state': state},
		h('i', {role: 'img', 'aria-label': label}, sign),
		h('small', isDone ? !!doneOn && dayText(doneOn) : `до ${dayText(due)}`),
		h(isDone ? 'span' : 'b', title),
		h(
			isDone ? 'div.dim' : 'div',
			sentence(text),
			text && lack && '. ',
			lack && (isNext ? h('p', h('b', lack)) : h('span.warn', lack)),
			isNext &&
				h(
					'div.choice',
					links.map(([name, address], i) => button(name, () => location.assign(address), i ? 'button' : 'button.go'))
				)
		),
		!isNext && links.slice(0, 1).map(([name, href]) => h('a', {href, 'aria-label': `${name}: ${title}`}, name))
	);
}

/** @param {HTMLElement} root */
export default async function checklist(root) {
	await refresh();
	const year = endingYear();
	if (!year) return redirect('#/start');
	const [ending, results] = await Promise.all([readYear(year.year), readResults(year.year)]),
		coming = results.nextYear ? await readYear(results.nextYear) : null;
	/** @type {Step[][]} */
	const [first, second] = await Promise.all([endingSteps(ending, results), comingSteps(year, coming, results.pupils)]);
	const all = [...first, ...second],
		[next] = all.filter(step => !step.isDone && step.links).sort((a, b) => +!!a.isBegun - +!!b.isBegun || a.due - b.due),
		list = (/** @type {Step[]} */ steps) =>
			h(
				'ol.lines.turn',
				steps.map(step => line(step, step === next))
			),
		done = many(all.filter(step => step.isDone).length, 'шаг', 'шага', 'шагов'),
		limit = summerDay(year, READY_BY),
		days = daysBetween(today(), limit),
		newest = (coming || ending).year.year;
	const papers = [
		[
			'Ведомости и журналы',
			inYear(year.year, `#/journals/${ending.periods.find(p => p.periodKind === 'PERIOD_KIND_YEAR')?.period || ''}`)
		],
		['Списки к протоколу и табели', inYear(year.year, '#/papers')],
		['Итоговые отметки выпускников', inYear(year.year, '#/overall')],
		['Движение учеников', inYear(year.year, `#/report/movements/${year.lastDay}/${summerDay(year, 930)}`)],
		['Готовность журнала к 5 сентября', inYear(newest, '#/report/readiness')]
	];
	return desk(
		root,
		[
			h(
				'h1',
				'Конец года → новый год ',
				h('span', `${WEEKDAY[weekday(today())].toLowerCase()}, ${dayText(today())}. Сделано: ${done} из ${all.length}`)
			),
			h('div.end', h('a', {href: '#/start'}, 'Настройки школы'))
		],
		twoColumns(
			[
				h('section', caption(`Закончить ${year.label}`), list(first)),
				h(
					'section',
					caption(
						`Подготовить ${coming?.year.label || 'новый год'}`,
						days > 0 ? `до ${dayText(limit)} ${many(days, 'день', 'дня', 'дней')}` : `срок – ${dayText(limit)}`
					),
					list(second)
				)
			],
			[
				whereabouts(year, results.pupils),
				autumn(year, results.pupils),
				h(
					'section',
					caption('Бумаги'),
					h(
						'ul.lines.tight',
						papers.map(([name, href]) => h('li', h('a', {href}, name)))
					)
				)
			],
			'.slim'
		)
	);
}
