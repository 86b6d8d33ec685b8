// What other screens say of retakes: a line for the head, the teacher's form, and that figures have changed.
import {dayOf, dayText} from '../lib/dates.js';
import {shortForm} from '../lib/form.js';
import {FAILED, markOf, markText, NOT_ASSESSED, numbersOf, PASSED, scaleOf} from '../lib/marks.js';
import {inYear, subjectOf, WHOLE} from '../lib/me.js';
import {about} from '../lib/store.js';
import {fill, h, many, select} from '../lib/ui.js';
import {twoNames} from '../desk/parts.js';
import {debtText, mayLift, mustRetake, pupilCount, readResults, RETAKES_MAX} from './results.js';

/** @typedef {import('./results.js').Year} Year */

/** @param {string} year @param {import('./results.js').Results} results */
export function outdatedLine(year, {pupils, closedAtMs, changedMarks}) {
	const last = Math.max(
		0,
		...pupils
			.flatMap(p => p.debts)
			.flatMap(debt => debt.retakes || [])
			.map(r => +r.recordedAtMs)
	);
	return (
		changedMarks &&
		h(
			'p.due.reminder',
			h('b', `После закрытия года исправили ${many(changedMarks, 'отметку', 'отметки', 'отметок')}.`),
			last > closedAtMs && ` Последняя пересдача была ${dayText(dayOf(last))}.`,
			' Архив и отчёты, сделанные до исправлений, устарели. ',
			!location.hash.startsWith('#/genuine') && h('a', {href: inYear(year, '#/genuine')}, 'Собрать архив заново')
		)
	);
}
/** @param {Year} year */
export const outdated = async ({year}) => outdatedLine(year, await readResults(year, true));

/** @param {Year} year */
export async function forHead({year, label}) {
	const {pupils} = await readResults(year, true),
		[open, passed] = [mustRetake, mayLift].map(is => pupils.filter(is).length);
	return (
		open + passed > 0 &&
		h(
			'p.due.reminder',
			open > 0 && `Задолженности за ${label} год: ${pupilCount(open)}. `,
			passed > 0 && `Можно снять условие перевода: ${pupilCount(passed)}. `,
			h('a', {href: inYear(year, '#/debts')}, 'К пересдачам')
		)
	);
}

/** A failed retake repeats the mark, which a page's table cannot do. @param {import('./results.js').Pupil} p @param {import('./results.js').Debt} debt */
function retakeForm({pupil, name}, {page, period, day, ref}) {
	const numbers = numbersOf(scaleOf(subjectOf(page.subject))),
		marks = [...(numbers.length ? numbers : [PASSED, FAILED]), NOT_ASSESSED].map(text => [text, text]),
		mark = select([['', 'Отметка'], ...marks], {required: true, 'aria-label': `Отметка за пересдачу: ${twoNames(name)}`}),
		box = h('div');
	const build = () => [
		`Пересдача, ${twoNames(name)}`,
		{
			day,
			replaces: ref,
			correctionReason: 'CORRECTION_REASON_REASSESSED',
			finalMarkSet: {pupil, page: page.page, period, mark: markOf(mark.value), reasonPart: about(pupil, 'Пересдача')}
		}
	];
	const then = () => fill(box, h('output', `Пересдача записана: ${mark.value}`));
	return fill(box, shortForm('form.choice', build, then, mark, h('button', 'Записать пересдачу')));
}

/** The retakes for which a page is open now. @param {Year} year */
export async function forTeacher({year, label}) {
	const lines = (await readResults(year, true)).pupils.filter(mustRetake).flatMap(p =>
		p.debts
			.filter(debt => debt.openToDay && !debt.settled && (debt.retakes || []).length < RETAKES_MAX)
			.map(debt =>
				h(
					'li',
					h(
						'div',
						`${twoNames(p.name)}, ${p.className}. `,
						h('a', {href: inYear(year, `#/page/${debt.page.page}/${WHOLE}`)}, debtText(debt)),
						h(
							'small',
							debt.retakes?.map(
								r => `Первая пересдача записана ${dayText(dayOf(+r.recordedAtMs))}: ${markText(r.mark)}. Вторая – с комиссией. `
							),
							`Открыто до ${dayText(debt.openToDay)}`
						),
						retakeForm(p, debt)
					)
				)
			)
	);
	return lines.length > 0 && h('section.due', h('h2', `Пересдачи за ${label} год`), h('ul', lines));
}
