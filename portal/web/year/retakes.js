// What other screens say of retakes: a line for the head, the teacher's form, and that figures have changed.
import {dayOf, dayText} from '../lib/dates.js';
import {shortForm} from '../lib/form.js';
import {FAILED, markOf, markText, NOT_ASSESSED, numbersOf, PASSED, scaleOf} from '../lib/marks.js';
import {inYear, me, subjectOf, WHOLE} from '../lib/me.js';
import {about} from '../lib/store.js';
import {fill, h, many, select} from '../lib/ui.js';
import {twoNames} from '../desk/parts.js';
import {archivedOn, debtorCount, debtText, mayLift, mustRetake, pupilCount, readResults, RETAKES_MAX} from './results.js';

/** @typedef {import('./results.js').Year} Year */

/** @param {Year} year */
export async function outdated(year) {
	const results = await readResults(year.year, true);
	if (!results.changedMarks) return false;
	const retakes = results.pupils.flatMap(p => p.debts).flatMap(debt => debt.retakes || []),
		lastMs = Math.max(0, ...retakes.map(r => +r.recordedAtMs)),
		last = lastMs > results.closedAtMs && dayOf(lastMs),
		archived = await archivedOn(year, results),
		// The register knows only the day of an archive.
		isRenewed = last && archived > last,
		renew = me.role === 'ROLE_HEAD' ? h('a', {href: '#/genuine'}, 'Собрать архив заново') : 'Архив заново собирает директор.';
	return h(
		isRenewed ? 'p.dim.reminder' : 'p.due.reminder',
		h('b', `После закрытия года исправили ${many(results.changedMarks, 'отметку', 'отметки', 'отметок')}.`),
		' Архив и отчёты, сделанные до этого, устарели. ',
		last && `Последняя пересдача была ${dayText(last)}. `,
		archived > 0 && `Архив собран ${dayText(archived)}. `,
		!isRenewed && !location.hash.startsWith('#/genuine') && renew
	);
}

/** @param {Year} year */
export async function forHead({year, label}) {
	const {pupils} = await readResults(year, true),
		open = debtorCount(pupils),
		passed = pupils.filter(mayLift).length;
	return (
		(open || passed > 0) &&
		h(
			'p.due.reminder',
			open && `Задолженности за ${label} год: ${open}. `,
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
						)
					),
					retakeForm(p, debt)
				)
			)
	);
	return lines.length > 0 && h('section.due.retakes', h('h2', `Пересдачи за ${label} год`), h('ul', lines));
}
