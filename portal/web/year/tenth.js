// Which pupils of grade 9 go on to grade 10, and where the others go. Nobody is ticked beforehand.
import {dayText} from '../lib/dates.js';
import {button, h, heads, join, pupilCount, region} from '../lib/ui.js';
import {caption, grouped, twoNames} from '../lib/desk.js';
import {isLeaving, TO_COLLEGE, waysOut} from './choices.js';
import {gradeIn, LETTERS} from './classes.js';
import {allSteps, decisionText, destinationField, levelLine, nextText, pastButton, picker, recordBar} from './meeting.js';
import {allOpenDebts, debtText, GRADUATED, IN_SEPTEMBER, keepsDecisions, lackText, namesOf} from './results.js';

/**
 * @typedef {import('./results.js').Pupil} Pupil
 * @typedef {import('./meeting.js').Meeting} Meeting
 */

const GRADE = 10;
/** @param {Meeting} m @param {Pupil} p */
const goesOn = (m, p) => gradeIn(m.of(p).next) === GRADE;
/** Where graduation cannot be recorded, a missing mark must not bar the way. @param {Meeting} m @param {Pupil} p */
const mayChoose = (m, p) => m.of(p).decision === GRADUATED || (!keepsDecisions() && !m.of(p).decision);
/** @param {Meeting} m @param {Pupil[]} pupils @param {string} next */
function send(m, pupils, next) {
	for (const p of pupils) m.set(p, {decision: GRADUATED, next});
	m.redraw();
}

/** @param {Meeting} m @param {Pupil} p @param {string[]} tenths */
function row(m, p, tenths) {
	const [{decision, next}, was] = [m.of(p), m.recorded(p)],
		name = h('th', {scope: 'row', title: p.name}, twoNames(p.name)),
		decided = h(decision === was.decision ? 'td' : 'td.pencil', decisionText(decision)),
		hasTick = tenths.length === 1;
	if (!mayChoose(m, p))
		return h(
			was.decision || next ? 'tr' : 'tr.open',
			name,
			h('td.rest', h('b', join(allOpenDebts(p).map(debtText), '; ') || (!decision && lackText(p)))),
			hasTick && h('td.c.none', '–'),
			h('td.none', h('a', {href: `#/council/${p.classId}`}, join([decisionText(was.decision), nextText(was.next)]) || 'Решить'))
		);
	// A recorded place can be changed, but only the undoing of its import leaves the pupil without one.
	const unticked = gradeIn(was.next) ? TO_COLLEGE : was.next,
		tick = h('input', {
			type: 'checkbox',
			checked: goesOn(m, p),
			'aria-label': `В ${tenths[0]}: ${twoNames(p.name)}`,
			'data-key': `tick${p.pupil}`,
			onchange: () => send(m, [p], goesOn(m, p) ? unticked : tenths[0])
		}),
		places = [unticked, ...(hasTick ? [] : tenths), TO_COLLEGE, ...waysOut()],
		from = next === was.next && p.day;
	return h(
		next ? 'tr' : 'tr.open',
		name,
		decided,
		hasTick && h('td.c', tick),
		hasTick && goesOn(m, p)
			? h(next === was.next ? 'td' : 'td.pencil', next, !!from && ` с ${dayText(from)}`)
			: h(
					'td',
					picker(m, p, 'next', places, to => nextText(to) || 'Не решено'),
					destinationField(m, p)
				)
	);
}

/** @param {Meeting} m */
function tenthsOf(m) {
	// The applications decide how many classes there are, so last year's classes give only the names.
	const names = new Set([...m.formedIn(GRADE), ...m.pupils.filter(p => goesOn(m, p)).map(p => m.of(p).next)]);
	for (const name of [...m.classesIn(GRADE), ...Array.from(LETTERS, letter => GRADE + letter)])
		if (names.size < (+m.typed.tenths || 1)) names.add(name);
	return [...names].sort();
}

/** @param {Meeting} m */
export default function tenthTable(m) {
	if (!m.pupils.length) return [h('div.title', allSteps(), h('h1', m.stage.title)), h('p', 'В этом году нет девятых классов.')];
	const tenths = tenthsOf(m),
		hasTick = tenths.length === 1,
		into = join(tenths, ' и '),
		classes = grouped(m.pupils, p => p.classId),
		late = m.pupils.filter(p => m.recorded(p).decision === IN_SEPTEMBER && !m.of(p).next),
		open = m.pupils.filter(p => !m.of(p).next && !late.includes(p)),
		free = open.filter(p => mayChoose(m, p)),
		staying = (/** @type {Pupil[]} */ pupils) => pupils.filter(p => goesOn(m, p)).length;
	function addClass() {
		m.typed.tenths = String(tenths.length + 1);
		m.save();
		m.redraw();
	}
	/** @param {Pupil[]} own */
	const half = own =>
		h(
			'section',
			caption(own[0].className, `${pupilCount(own.length)}, в ${into}: ${staying(own)}`),
			region(
				own[0].className,
				h(
					'table.t.fives',
					heads('Ученик', 'Решение педсовета', hasTick ? h('th.c', `В ${into}`) : [], 'Дальше'),
					h(
						'tbody',
						own.map(p => row(m, p, tenths))
					)
				)
			)
		);
	return [
		h(
			'div.title',
			allSteps(),
			h(
				'h1',
				`Итоги года: ${join(
					classes.map(([p]) => p.className),
					classes.length > 2 ? ', ' : ' и '
				)} → ${into} `,
				h('span', pupilCount(m.pupils.length))
			),
			h(
				'div.end',
				button('Ещё один десятый класс', addClass),
				free.length > 0 && [
					button(`Остальные: в ${tenths[0]}`, () => send(m, free, tenths[0])),
					button('Остальные: в колледж', () => send(m, free, TO_COLLEGE))
				],
				pastButton(m)
			)
		),
		levelLine(),
		h('p.lead', 'Отметьте тех, кто подал заявление в 10-й класс. Дневник, вход и родители у них останутся прежними.'),
		h('div.halves', classes.map(half)),
		recordBar(m, m.pupils, [
			h('b', `В ${into}: ${staying(m.pupils)}. Выбывают: ${m.pupils.filter(p => isLeaving(m.of(p).next)).length}.`),
			late.length > 0 && ` Сдают в сентябре: ${late.length}.`,
			open.length > 0 && h('small', `Не решено: ${namesOf(open)}. Можно позже.`)
		])
	];
}
