// The steps that end a school year, and where its pupils are.
import {call, fresh} from '../lib/api.js';
import {addDays, dayOf, dayText} from '../lib/dates.js';
import {inYear, me} from '../lib/me.js';
import {h, join, many, pupilCount} from '../lib/ui.js';
import {summerDay} from '../lib/years.js';
import {caption, grouped} from '../lib/desk.js';
import {gradeIn} from './classes.js';
import {
	ADMITTED,
	archivedOn,
	AT_EXAMS,
	CONDITIONAL,
	debtorCount,
	GRADUATED,
	IN_SEPTEMBER,
	isConditional,
	keepsDecisions,
	KEPT,
	LEFT,
	MOVED,
	mustRetake,
	namesOf,
	NO_EXAMS,
	PROMOTED,
	readPaper,
	UNDECIDED,
	WAITING
} from './results.js';

/**
 * @typedef {import('./results.js').Pupil} Pupil
 * @typedef {import('./results.js').Year} Year
 */
/**
 * @typedef {object} Step
 * @property {string} title
 * @property {number} due
 * @property {boolean} [isDone]
 * @property {number} [doneOn] the day, if the journal knows it
 * @property {boolean} [isBegun] Only some pupils remain. They do not hold up the other steps.
 * @property {string} [text] what there is
 * @property {string | false} [lack]
 * @property {string[][]} [links] Each is a text and an address. A folded step shows the first.
 */

/** @param {Pupil} p */
const lacksDecision = p => !p.decided && p.place !== LEFT && (keepsDecisions() || p.place !== MOVED);
/** @param {Pupil[]} pupils @param {Record<string, string>} words by decision */
const counts = (pupils, words) =>
	join(
		Object.entries(words).map(([decision, word]) => {
			const n = pupils.filter(p => p.decided?.decision === decision).length;
			return n > 0 && `${word}: ${n}`;
		}),
		'. '
	);

/** @param {Year} year @param {Pupil[]} pupils @returns {Record<string, Step | false>} */
function councilSteps(year, pupils) {
	/** @type {(title: string, path: string, due: number, all: Pupil[], isOpen: (p: Pupil) => boolean, text: string) => Step | false} */
	function step(title, path, due, all, isOpen, text) {
		const open = all.filter(isOpen),
			isBegun = open.length < all.length,
			days = all.map(p => readPaper((path === '/admission' ? p.admission : p.decided)?.protocolNumber).day).filter(Boolean);
		return (
			all.length > 0 && {
				title,
				due,
				isBegun,
				isDone: !open.length,
				doneOn: path !== '/tenth' && days.length ? Math.min(...days) : 0,
				text: isBegun ? text : `${pupilCount(all.length)}. Решения ещё не записаны`,
				lack: isBegun && open.length > 0 && `Не решено: ${namesOf(open)}`,
				links: [[open.length ? 'Решить' : 'Открыть', inYear(year.year, `#/council${path}`)]]
			}
		);
	}
	const finals = pupils.filter(p => p.finalGrade),
		others = pupils.filter(p => !p.finalGrade),
		ninths = pupils.filter(p => p.grade === 9 && (p.decided?.decision || GRADUATED) === GRADUATED),
		admitted = finals.some(p => p.admission)
			? `Допущены: ${finals.filter(p => p.admission?.decision === ADMITTED).length} из ${finals.length}`
			: 'Допуск не записывали',
		promoted = counts(others, {[PROMOTED]: 'Переведены', [CONDITIONAL]: 'Условно', [KEPT]: 'Повторно'}),
		graduated = counts(finals, {[GRADUATED]: 'Окончили', [IN_SEPTEMBER]: 'Сдают в сентябре', [KEPT]: 'Повторно'}),
		staying = ninths.filter(p => [MOVED, WAITING].includes(p.place)).length,
		placed = `В 10-й класс идут: ${staying}. Выбыли: ${ninths.filter(p => p.place === LEFT).length}`;
	return {
		admission:
			keepsDecisions() &&
			step(
				'Допуск к экзаменам',
				'/admission',
				addDays(year.lastDay, -6),
				finals,
				p => !p.admission && lacksDecision(p),
				admitted
			),
		promotion: step('Итоги года', '', addDays(year.lastDay, 1), others, lacksDecision, promoted),
		graduation: step('Выпуск', '/graduation', summerDay(year, 630), finals, lacksDecision, graduated),
		tenth: step('Приём в 10-й класс', '/tenth', summerDay(year, 831), ninths, p => p.place === UNDECIDED, placed)
	};
}

/**
 * @param {import('../lib/me.js').School} ending
 * @param {import('./results.js').Results} results
 * @returns {Promise<Step[]>}
 */
export async function endingSteps({year, periods}, {pupils, closedAtMs}) {
	const whole = periods.filter(p => p.periodKind === 'PERIOD_KIND_YEAR').map(p => p.period),
		// The comparison can take as long as a report. That is no reason to show an older copy.
		asked = await Promise.all(whole.map(period => fresh('GetControl', {year: year.year, period, withChanges: true}))),
		locks = asked.flatMap(answer => answer.pages || []).flatMap(page => page.locks || []),
		{pages = []} = asked[0] || (await call('GetControl', {year: year.year})),
		signoff = inYear(year.year, `#/journals/${whole[0] || ''}`),
		signed = locks.filter(lock => !lock.openToDay).length,
		changed = locks.filter(lock => lock.changed).length,
		unmarked = pupils.filter(p => p.missing.length > 0 && p.place !== LEFT),
		archived = await archivedOn(year, {pupils, closedAtMs}),
		{admission, promotion, graduation, tenth} = councilSteps(year, pupils);
	if (graduation && !graduation.isBegun && !closedAtMs && !periods.some(p => p.periodKind === 'PERIOD_KIND_OVERALL')) {
		graduation.lack = NO_EXAMS;
		graduation.links?.push(['Записать экзамены', inYear(year.year, '#/start/exams')]);
	}
	/** @type {Step} */
	const marks = {
		title: 'Годовые отметки',
		due: year.lastDay,
		isDone: !unmarked.length,
		isBegun: pupils.some(p => p.decided),
		text: `Все отметки есть у ${pupils.filter(p => !p.missing.length).length} из ${many(pupils.length, 'ученика', 'учеников', 'учеников')}`,
		lack: unmarked.length > 0 && `Не хватает: ${namesOf(unmarked)}`,
		links: [['Открыть', signoff]]
	};
	/** @type {Step} */
	const closing = {
		title: 'Закрытие года и архив',
		due: summerDay(year, 630),
		// A journal of an earlier feature level does not register archives.
		isDone: keepsDecisions() ? archived > 0 : closedAtMs > 0,
		isBegun: closedAtMs > 0,
		doneOn: dayOf(closedAtMs),
		text: closedAtMs
			? join(['Год закрыт', archived && `архив собран ${dayText(archived)}`])
			: `Подписано страниц: ${signed} из ${pages.length}. Год закрывает директор`,
		lack: changed
			? `Изменены после подписи: ${many(changed, 'страница', 'страницы', 'страниц')}`
			: closedAtMs > 0 && keepsDecisions() && !archived && 'Директору осталось собрать архив',
		links: [me.role !== 'ROLE_HEAD' ? ['Открыть', signoff] : closedAtMs && !changed ? ['Архив', '#/genuine'] : ['Подписать', signoff]]
	};
	return [admission, marks, promotion, graduation, closing, tenth].flatMap(step => step || []);
}

/** A pupil is counted in the first line that fits, so the lines add up. @type {[string, (p: Pupil) => unknown, string?][]} */
const PLACES = [
	['Остались на второй год', p => p.place === MOVED && gradeIn(p.nextClassName || '') <= p.grade],
	['В следующем классе условно', p => p.place === MOVED && isConditional(p), '#/debts'],
	['Из девятых в десятый', p => p.place === MOVED && p.finalGrade],
	['В следующем классе', p => p.place === MOVED],
	['Ждут перевода в новый класс', p => p.place === WAITING],
	['Окончили и выбыли', p => p.place === LEFT && p.decided?.decision === GRADUATED],
	['Выбыли', p => p.place === LEFT],
	['Сдают экзамены в сентябре', p => p.place === AT_EXAMS, '#/council/graduation']
];
/** @param {Pupil} p */
const whereToDecide = p => `#/council${!p.finalGrade ? '' : p.grade === 9 && p.decided ? '/tenth' : '/graduation'}`;

/** @param {Year} year @param {Pupil[]} pupils */
export function whereabouts(year, pupils) {
	const placeOf = (/** @type {Pupil} */ p) => PLACES.find(([, fits]) => fits(p)),
		lines = grouped(pupils, placeOf)
			.sort((a, b) => +!placeOf(a[0]) - +!placeOf(b[0]) || b.length - a.length)
			.map(({0: first, length}) => {
				const [title, , address] = placeOf(first) || [h('b.warn', 'Не решено'), null, whereToDecide(first)];
				return h('li.pair', h('span', title), address ? h('a', {href: inYear(year.year, address)}, length) : h('span', length));
			});
	return h(
		'section.whereabouts',
		caption(`Где ученики ${year.label} года`),
		h('ul.lines.tight', lines, h('li.pair', h('b', `Всего на ${dayText(year.lastDay)}`), h('b', pupils.length)))
	);
}

/** @param {Year} year @param {Pupil[]} pupils */
export function autumn({year}, pupils) {
	const debtors = pupils.filter(mustRetake),
		late = pupils.filter(p => p.place === AT_EXAMS).length,
		due = debtors.find(p => p.decided?.retakeDay)?.decided?.retakeDay;
	return (
		debtors.length + late > 0 &&
		h(
			'section',
			caption('Останется на осень'),
			h(
				'ul.lines',
				debtors.length > 0 &&
					h(
						'li',
						h('a', {href: inYear(year, '#/debts')}, 'Пересдачи'),
						`: ${debtorCount(pupils)}`,
						due && h('small', `первая до ${dayText(due)}`)
					),
				late > 0 && h('li', `Экзамены в сентябре: ${pupilCount(late)}`, h('small', 'новому году это не мешает'))
			)
		)
	);
}
