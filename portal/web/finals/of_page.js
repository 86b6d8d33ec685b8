// The proposed overall marks of one page. Its teacher records them with one button.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {button, h, join, many, region} from '../lib/ui.js';
import {dayText, today} from '../lib/dates.js';
import {called} from '../lib/book.js';
import {shortForm} from '../lib/form.js';
import {WHOLE, grantsOf, me, school, subjectOf} from '../lib/me.js';
import {markText} from '../lib/marks.js';
import {PERIOD_KIND} from '../lib/words.js';
import {desk, grouped} from '../lib/desk.js';
import {askEarlier, askMark, finalEvent} from './questions.js';
import {
	CAUTION,
	EXAM,
	NO_COURSES,
	UPGRADE,
	calculation,
	difference,
	differs,
	isFromDocument,
	isQuestion,
	isSecondary,
	lookOf,
	periodName,
	ruleText,
	shown,
	wholeName
} from './terms.js';

/** @typedef {import('./terms.js').Answer} Answer */
/** @typedef {import('./terms.js').Overall} Overall */
/** @typedef {import('./terms.js').Term} Term */

/** @param {Term} term */
const groupOf = term => (term.periodKind === EXAM ? EXAM : `${term.subject}/${term.grade}`);
/** @param {Term} term */
const keyOf = term => `${groupOf(term)}/${term.periodKind}/${term.number}`;
/** @param {Term} term */
const rankOf = term => Object.keys(PERIOD_KIND).indexOf(term.periodKind) * 100 + (term.number || 0);

/** The columns that any pupil has, by course and grade. @param {Overall[]} marks */
function columnsOf(marks) {
	const all = [...new Map(marks.flatMap(m => m.terms).map(term => [keyOf(term), term])).values()];
	return grouped(all, groupOf)
		.map(group => group.sort((a, b) => rankOf(a) - rankOf(b)))
		.sort(([a], [b]) => a.grade - b.grade || +(a.periodKind === EXAM) - +(b.periodKind === EXAM));
}

/** @type {(answer: Answer, groups: Term[][]) => HTMLElement} */
function head(answer, groups) {
	const hasCourses = groups.some(([term]) => term.subject !== groups[0][0].subject),
		title = (/** @type {Term} */ term) =>
			join([hasCourses && subjectOf(term.subject).name, (!hasCourses || isSecondary(answer.grade)) && `${term.grade} класс`]),
		tall = (look = '', text = '') => h(`th${look}`, {rowspan: 2}, text);
	return h(
		'thead',
		h(
			'tr',
			tall('', 'Ученик'),
			groups.map(g => (g[0].periodKind === EXAM ? tall('.c.cut', 'Экзамен') : h('th.c.cut', {colspan: g.length}, title(g[0])))),
			tall('.cut', 'Расчёт'),
			tall('.c.cut', 'Итоговая')
		),
		h(
			'tr',
			groups.map(g => g.map((term, i) => term.periodKind !== EXAM && h(i ? 'th.c' : 'th.c.cut', periodName(term))))
		)
	);
}

/** @type {(answer: Answer, mark: Overall, group: Term[], redraw: () => Promise<void>) => unknown} */
function termCells(answer, mark, group, redraw) {
	const [{subject, grade}] = group,
		own = group.map(column => mark.terms.find(term => keyOf(term) === keyOf(column))),
		page = me.role === 'ROLE_SUBJECT_TEACHER' ? mark.page : undefined,
		copy = () => askEarlier(answer, {pupil: mark.pupil, subject, grade, page}, redraw),
		mayCopy = (/** @type {Term=} */ term) =>
			term && isFromDocument(term, answer.grade) && /SUBJECT_TEACHER|HEAD|DEPUTY/.test(me.role);
	if (own.some(mayCopy) && !own.some(term => term?.mark))
		return h('td.c.cut.ask', {colspan: group.length}, button('Внести из личного дела', copy, 'button.quiet'));
	return own.map((term, i) => {
		const text = term ? markText(term.mark) || '?' : '–';
		return h(`td.c${i ? '' : '.cut'}${term?.awaited ? '.ask' : ''}`, mayCopy(term) ? button(text, copy, 'button.quiet') : text);
	});
}

/** Below this feature level a pupil who has left gets no new mark. @type {(answer: Answer, mark: Overall) => boolean} */
const isTooLate = (answer, mark) =>
	answer.level < LEVEL_OF_SECOND_YEAR && !mark.finalMark && answer.pupils.some(p => p.person === mark.pupil && p.toDay);

/** Why the user cannot record anything here, or '' if she can. @param {Answer} answer */
function whyNot(answer) {
	const {firstDay} = /** @type {Api.PeriodDefined} */ (school.periods.find(p => p.period === answer.period));
	const isOwn = grantsOf('ROLE_SUBJECT_TEACHER').some(g => g.page === answer.pages[0].page);
	if (!isOwn) return 'Итоговые ставит учитель этой страницы.';
	if (me.role !== 'ROLE_SUBJECT_TEACHER') return 'Чтобы записать их, выберите роль «учитель» в меню под своим именем.';
	return today() < firstDay ? `Итоговые ставят с ${dayText(firstDay)}.` : '';
}

/** @type {(answer: Answer, redraw: () => Promise<void>) => HTMLElement} */
function bar(answer, redraw) {
	const {marks} = answer,
		ready = marks.filter(m => m.proposal && !m.finalMark && !isTooLate(answer, m)),
		questions = marks.filter(isQuestion).length,
		state = join(
			[`Записано ${marks.filter(m => m.finalMark).length} из ${marks.length}.`, questions && `Нужно решить: ${questions}.`],
			' '
		),
		build = () => ['Итоговые отметки', ...ready.map(m => finalEvent(answer, m, markText(m.proposal)))];
	return shortForm(
		'form.confirm',
		build,
		redraw,
		h('p', h('b', {role: 'status'}, state), ' ', ruleText(answer.grade), ' ', whyNot(answer)),
		!whyNot(answer) && ready.length > 0 && h('button.go', `Записать ${many(ready.length, 'отметку', 'отметки', 'отметок')}`)
	);
}

/** @type {(root: HTMLElement, answer: Answer, redraw: () => Promise<void>) => void} */
export default function ofPage(root, answer, redraw) {
	const [page] = answer.pages,
		carrier = answer.courses.find(c => c.subject === page.subject)?.carrier || page.subject,
		title = [
			h('a.back', {href: `#/page/${page.page}/${WHOLE}`}, '‹ К журналу'),
			h('h1', `${page.className}, ${wholeName(answer, carrier)}`, h('span', 'расчёт итоговых'))
		],
		groups = columnsOf(answer.marks);
	if (carrier !== page.subject)
		return desk(
			root,
			title,
			h('p', `Годовые отметки этого курса входят в общую итоговую. Её ставят на странице «${subjectOf(carrier).name}».`)
		);
	if (!answer.marks.length) return desk(root, title, h('p', 'На этой странице некому ставить итоговые отметки.'));
	const rows = answer.pupils.map(pupil => {
		const mark = answer.marks.find(m => m.pupil === pupil.person);
		if (!mark) return false;
		const isGone = isTooLate(answer, mark),
			change = {'aria-label': `${pupil.name}, итоговая ${shown(mark)}`, onclick: () => askMark(answer, mark, redraw)};
		return h(
			'tr',
			h('th', {scope: 'row'}, called(answer.pupils, pupil)),
			groups.map(group => termCells(answer, mark, group, redraw)),
			h(
				'td.cut.dim.why',
				calculation(mark, answer.grade),
				differs(mark) && h(isQuestion(mark) ? 'span.warn' : 'span', `; ${difference(mark)}`),
				isGone && `; в списке по ${dayText(pupil.toDay)}, отметку пока не записать. ${UPGRADE}`
			),
			h(`td.c.cut.result${lookOf(mark)}`, whyNot(answer) || isGone ? shown(mark) : h('button', change, shown(mark)))
		);
	});
	return desk(
		root,
		title,
		!answer.courses.length && h('p.lead', h('span.warn', NO_COURSES)),
		region('Расчёт итоговых', h('table.t', head(answer, groups), h('tbody', rows))),
		h(
			'p.under',
			h('i.pencil', 'Курсив'),
			': рассчитано, ещё не записано. ',
			!whyNot(answer) && 'Чтобы поставить другую отметку, нажмите на неё. ',
			CAUTION
		),
		bar(answer, redraw)
	);
}
