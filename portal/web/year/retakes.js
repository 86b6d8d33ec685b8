// What other screens say of retakes: a line for the head and the family, the teacher's form, and that figures have changed.
import {dayOf, dayText, today} from '../lib/dates.js';
import {shortForm} from '../lib/form.js';
import {FAILED, markOf, markText, NOT_ASSESSED, numbersOf, PASSED, scaleOf} from '../lib/marks.js';
import {inYear, me, school, subjectOf, WHOLE} from '../lib/me.js';
import {about} from '../lib/store.js';
import {fill, h, many, pupilCount, select} from '../lib/ui.js';
import {twoNames} from '../lib/desk.js';
import {
	archivedOn,
	debtorCount,
	debtText,
	isConditional,
	mayLift,
	mustRetake,
	openDebts,
	readResults,
	RETAKES_MAX
} from './results.js';

/**
 * @typedef {import('./results.js').Year} Year
 * @typedef {import('./results.js').Pupil} Pupil
 */

/**
 * Reports the debtors of a year, and first of each earlier year whose debts they still have.
 * @param {(year: Year, debtors: Pupil[]) => unknown} tell
 * @param {Year} year
 * @param {string} [pupil]
 */
export async function eachYear(tell, year, pupil) {
	const read = async (/** @type {Year} */ y) => (await readResults(y.year, true, pupil)).pupils,
		debtors = await read(year),
		earlier = school.years.filter(y => debtors.some(p => p.earlierDebts.some(debt => debt.year === y.year)));
	return [await Promise.all(earlier.map(async y => tell(y, await read(y)))), tell(year, debtors)];
}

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
		` ${archived ? 'Архив и отчёты' : 'Отчёты'}, сделанные до этого, устарели. `,
		last && `Последняя пересдача была ${dayText(last)}. `,
		archived > 0 && `Архив собран ${dayText(archived)}. `,
		archived > 0 && !isRenewed && !location.hash.startsWith('#/genuine') && renew
	);
}

/** @param {Year} year @param {Pupil[]} pupils the child, if it has or had a debt */
export function forFamily({label}, [p]) {
	if (!p || !isConditional(p) || !mustRetake(p)) return false;
	const {retakeDay = 0, commissionDay = 0} = p.decided || {};
	/** @param {import('./results.js').Debt} debt */
	function deadline({retakes = []}) {
		const day = retakes.length || retakeDay < today() ? commissionDay || retakeDay : retakeDay;
		if (retakes.length >= RETAKES_MAX) return 'Пересдать не удалось: обратитесь к завучу.';
		if (!day) return 'Срок пересдачи назначит школа.';
		return day < today() ? `Срок пересдачи прошёл ${dayText(day)}: обратитесь к завучу.` : `Пересдача до ${dayText(day)}.`;
	}
	return h(
		'section.due.owed',
		h('small', p.name),
		h('b', `Перевод условный: задолженность за ${label} год`),
		openDebts(p).map(debt => h('p', `${debtText(debt)}. ${deadline(debt)}`))
	);
}

/** @param {Year} year @param {Pupil[]} pupils */
export function forHead({year, label}, pupils) {
	const open = debtorCount(pupils),
		passed = pupils.filter(mayLift).length;
	const text = [open && [h('b', `Задолженности за ${label} год:`), ` ${open}. `], passed > 0 && `Можно снять условие перевода: ${pupilCount(passed)}.`];
	return (!!open || passed > 0) && {text, link: h('a', {href: inYear(year, '#/debts')}, 'К пересдачам')};
}

/** A failed retake repeats the mark, which a page's table cannot do. @param {Pupil} p @param {import('./results.js').Debt} debt */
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

/** The retakes for which a page is open now. @param {Year} year @param {Pupil[]} pupils */
export function forTeacher({year, label}, pupils) {
	const lines = pupils.filter(mustRetake).flatMap(p =>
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
