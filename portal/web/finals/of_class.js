// The overall marks of a class in all subjects: what is proposed, what is recorded, and what waits for whom.
import {button, byText, fill, h, heads, initials, join, region} from '../lib/ui.js';
import {called} from '../lib/book.js';
import {me, subjectOf} from '../lib/me.js';
import {markText} from '../lib/marks.js';
import {caption, grouped, twoColumns} from '../lib/desk.js';
import {askEarlier} from './questions.js';
import {
	CAUTION,
	EXAM,
	calculation,
	difference,
	differs,
	isFromDocument,
	isQuestion,
	lookOf,
	periodName,
	ruleText,
	shown,
	wholeName,
	YEAR
} from './terms.js';

/** @typedef {import('./terms.js').Answer} Answer */
/** @typedef {import('./terms.js').Overall} Overall */

/** A column for each subject. Those that ended in an earlier grade come last. @param {Answer} answer */
function columnsOf(answer) {
	const columns = grouped(answer.marks, m => m.subject).map(marks => {
		const [{subject}] = marks,
			grade = Math.max(...marks.flatMap(m => m.terms.map(term => term.grade))),
			hasEnded = grade < answer.grade,
			// If most of the class has had the subject, the others have probably had it in another school.
			lacking =
				hasEnded && marks.length * 2 > answer.pupils.length
					? answer.pupils.filter(p => !marks.some(m => m.pupil === p.person))
					: [];
		marks.push(...lacking.map(p => /** @type {Overall} */ ({pupil: p.person, subject, terms: [{subject, grade, periodKind: YEAR, awaited: true}]})));
		return {marks, hasEnded, name: wholeName(answer, subject) + (hasEnded ? ` (${grade} кл.)` : '')};
	});
	return columns.sort(byText((/** @type {{name: string}} */ c) => c.name)).sort((a, b) => +a.hasEnded - +b.hasEnded);
}

/** @type {(answer: Answer, mark: Overall) => string} */
const titleOf = (answer, mark) =>
	`${called(
		answer.pupils,
		answer.pupils.find(p => p.person === mark.pupil)
	)}, ${wholeName(answer, mark.subject)}`;
/** @type {(answer: Answer, mark: Overall) => boolean} */
const lacksPage = (answer, mark) => !mark.page && mark.terms.some(term => term.grade === answer.grade);

/** The problem that somebody has to resolve, or ''. @type {(answer: Answer, mark: Overall) => string} */
function trouble(answer, mark) {
	if (mark.finalMark) return isQuestion(mark) ? difference(mark) : '';
	if (lacksPage(answer, mark)) return `нет страницы «${subjectOf(mark.subject).name}»`;
	return mark.proposal ? '' : calculation(mark, answer.grade);
}

/** @type {(answer: Answer, mark: Overall) => unknown} */
function whoRecords(answer, mark) {
	/** @type {{name: string}[]} */
	const teachers = answer.pages.find(p => p.page === mark.page)?.teachers || [];
	if (mark.page)
		return h(
			'a',
			{href: `#/overall/${mark.page}`},
			`Ставит ${join(teachers.map(t => initials(t.name))) || 'учитель страницы'}`
		);
	return lacksPage(answer, mark)
		? 'Ученика нет на странице, где ставят итоговую. Проверьте состав предметов и групп.'
		: 'Предмет закончился раньше, поэтому итоговую в журнал не записывают.';
}

/** @type {(answer: Answer, mark: Overall, redraw: () => Promise<void>) => unknown[]} */
function details(answer, mark, redraw) {
	const terms = mark.terms.map(term => {
		const {subject, grade} = term,
			text = markText(term.mark),
			copy = () => askEarlier(answer, {pupil: mark.pupil, subject, grade}, redraw),
			mayCopy = isFromDocument(term, answer.grade) && me.role !== 'ROLE_CLASS_TEACHER',
			name = join([
				term.periodKind !== EXAM && subjectOf(subject).name,
				grade < answer.grade && `${grade} кл.`,
				periodName(term)
			]);
		return h(
			'li.counted',
			h('span', name),
			mayCopy ? button(text || 'Внести из личного дела', copy, 'button.small') : text || 'нет'
		);
	});
	return [
		caption(titleOf(answer, mark)),
		h(
			'ul.lines.tight',
			terms,
			h(
				'li',
				h('p.formula', calculation(mark, answer.grade), mark.proposal && [' → ', h('b', markText(mark.proposal))]),
				h('small', 'Половина округляется вверх.')
			),
			differs(mark) && h('li', difference(mark)),
			h('li', h('small', whoRecords(answer, mark)))
		)
	];
}

/** @type {(answer: Answer, redraw: () => Promise<void>) => HTMLElement} */
export default function ofClass(answer, redraw) {
	const columns = columnsOf(answer),
		all = columns.flatMap(c => c.marks),
		card = h('section', {'aria-live': 'polite'}, h('p.card.dim', 'Нажмите на отметку, чтобы увидеть расчёт.')),
		open = (/** @type {Overall} */ mark) => () => fill(card, details(answer, mark, redraw));
	/** @param {Overall} [mark] */
	function cell(mark) {
		if (!mark) return h('td');
		const exam = mark.proposal && mark.terms.some(term => term.periodKind === EXAM) ? '.exam' : '',
			props = {'aria-label': `${titleOf(answer, mark)}: ${shown(mark)}`, onclick: open(mark)};
		return h(`td${lookOf(mark)}${exam}`, h('button', props, shown(mark)));
	}
	const rows = answer.pupils.map(pupil => {
		const own = columns.map(c => c.marks.find(m => m.pupil === pupil.person)),
			first = own.map(m => m && trouble(answer, m)).find(Boolean);
		return h(
			'tr',
			h('th', {scope: 'row'}, called(answer.pupils, pupil)),
			own.map(cell),
			h('td.said', first ? h('span.warn', first) : own.every(m => !m?.page || m.finalMark) && 'записано')
		);
	});
	/** @type {(title: string, marks: Overall[]) => unknown} */
	const list = (title, marks) =>
		marks.length > 0 &&
		h(
			'section',
			caption(`${title}: ${marks.length}`),
			h(
				'ul.lines.long',
				marks.map(m =>
					h('li', button(titleOf(answer, m), open(m), 'button.quiet'), h('p', trouble(answer, m) || difference(m)))
				)
			)
		);
	const titles = heads(
			'Ученик',
			columns.map(c => h('th.c', h('span.upright', c.name))),
			'Что осталось'
		),
		legend = [h('i.pencil', 'Курсив'), ': рассчитано, ещё не записано. Звёздочка: с учётом экзамена. '];
	return twoColumns(
		[
			h(
				'div',
				region('Итоговые отметки', h('table.t.finals', titles, h('tbody', rows))),
				h('p.under', legend, `${ruleText(answer.grade)} ${CAUTION}`)
			)
		],
		[
			card,
			list(
				'Нужно решить',
				all.filter(m => trouble(answer, m)).sort((a, b) => +isQuestion(b) - +isQuestion(a))
			),
			list(
				'Не по расчёту, с причиной',
				all.filter(m => differs(m) && m.reason)
			)
		],
		'.slim'
	);
}
