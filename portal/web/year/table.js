// The table of «Итоги года», of the admission to exams and of graduation. Exceptions come first.
import {dayText, today} from '../lib/dates.js';
import {letter} from '../lib/letter.js';
import {markText} from '../lib/marks.js';
import {classOf, inYear, overallOf, paper, school} from '../lib/me.js';
import {button, chooser, dialog, go, h, heads, initials, join, many, pupilCount, region, small} from '../lib/ui.js';
import {summerDay} from '../lib/years.js';
import {caption, grouped, twoColumns, twoNames} from '../lib/desk.js';
import {ADMISSION, GRADUATION, LAST_PRIMARY_GRADE, PROMOTION, TENTH, TO_SCHOOL} from './choices.js';
import {
	allSteps,
	decisionText,
	draftDay,
	levelLine,
	nextField,
	nextText,
	pastButton,
	picker,
	recordBar,
	setsCondition
} from './meeting.js';
import {
	allDebts,
	allOpenDebts,
	CONDITIONAL,
	debtText,
	firstOf,
	IN_SEPTEMBER,
	KEPT,
	lackText,
	LEFT,
	namesOf,
	NO_EXAMS,
	NOT_ADMITTED,
	openDebts,
	PROMOTED
} from './results.js';

/**
 * @typedef {import('./results.js').Pupil} Pupil
 * @typedef {import('./meeting.js').Meeting} Meeting
 */

// The proposed last days of the retakes, as month * 100 + day.
const RETAKE_BY = 920,
	COMMISSION_BY = 1020;
const COUNTED = {[CONDITIONAL]: 'условно', [KEPT]: 'повторно', [NOT_ADMITTED]: 'без допуска', [IN_SEPTEMBER]: 'в сентябре'};

/** @param {Meeting} m @param {Pupil} p */
const isOpen = (m, p) => !m.of(p).decision && p.place !== LEFT;
/** @param {Meeting} m @param {Pupil} p */
function isSpecial(m, p) {
	const {decision, next} = m.of(p);
	return (
		allDebts(p).length + p.missing.length > 0 ||
		decision !== m.stage.decisions(p)[0] ||
		(!p.finalGrade && next !== p.proposedClass)
	);
}
/** A row keeps its place while the deputy changes it. @type {WeakMap<Meeting, Pupil[]>} */
const exceptions = new WeakMap();
/** @param {Meeting} m */
const address = (m, classId = '') => join(['#/council', classId, m.stage !== PROMOTION && m.stage.key], '/');

/** @param {Pupil} p */
function missingMarks(p) {
	const teachers = new Map(p.missing.flatMap(page => page.teachers || []).map(t => [t.person, initials(t.name)])),
		subjects = p.missing.map(page => page.subjectName),
		text = `${p.className}: к педсовету нужны все ${p.lacksOverall ? 'итоговые' : 'годовые'} отметки. ${join(subjects)}.`,
		remind = () => dialog(join([...teachers.values()]), letter('Напоминание', {staff: [...teachers.keys()]}, join([...teachers.values()]), text));
	return [
		h('b.warn', `${lackText(p)}: ${firstOf(subjects)}`),
		teachers.size > 0 && h('small', firstOf([...teachers.values()]), ' ', small('Напомнить учителю', remind))
	];
}
/** @param {import('./results.js').Debt} debt */
function debtLines(debt) {
	const back = debt.year && [' ', h('a', {href: inYear(debt.year, '#/debts')}, debt.settled ? 'Снять условие' : 'К пересдачам')];
	if (debt.settled) return h('p.dim', `${debtText(debt)}, пересдано`, back);
	const marks = join((debt.periodMarks || []).map(markText));
	return h(
		'p',
		h('b', debtText(debt)),
		back,
		h('small', join([marks && `по периодам ${marks}`, debt.absences && `пропущено уроков: ${debt.absences}`], '; '))
	);
}
/** @param {Meeting} m @param {Pupil} p @param {boolean} withClass */
function row(m, p, withClass) {
	const hasNotes = allDebts(p).length + p.missing.length > 0,
		decisions = [...m.stage.decisions(p), m.recorded(p).decision];
	return h(
		join(['tr', hasNotes && 'tall', isOpen(m, p) && 'open'], '.'),
		h('th', {scope: 'row', title: p.name}, twoNames(p.name), withClass && h('span.dim', `, ${p.className}`)),
		h('td', hasNotes ? [allDebts(p).map(debtLines), p.missing.length > 0 && missingMarks(p)] : h('span.dim', 'нет')),
		h(
			'td',
			picker(m, p, 'decision', decisions, decision => decisionText(decision) || 'Решить позже'),
			p.grade === LAST_PRIMARY_GRADE &&
				isOpen(m, p) &&
				openDebts(p).length > 0 &&
				h('small', 'В 5-й класс условно не переводят: сначала ', h('a', {href: '#/debts'}, 'пересдача'))
		),
		m.stage !== ADMISSION && h('td', nextField(m, p))
	);
}
/** One line for the pupils of a class about whom there is no question. @param {Meeting} m @param {Pupil[]} pupils */
function classRow(m, pupils) {
	const [first] = pupils,
		cell = pupils.some(m.isPending) ? 'td.pencil' : 'td';
	return h(
		'tr',
		h('th', {scope: 'row'}, h('a', {href: address(m, first.classId)}, first.className), ' ', pupilCount(pupils.length)),
		h('td.dim', 'нет'),
		h(cell, decisionText(m.of(first).decision)),
		m.stage !== ADMISSION &&
			(TENTH.has(first) ? h('td', h('a', {href: '#/council/tenth'}, TENTH.title)) : h(cell, nextText(m.of(first).next)))
	);
}
/** @param {Meeting} m @param {Pupil[]} pupils @param {boolean} isAll */
function table(m, pupils, isAll) {
	const special =
			exceptions.get(m) ||
			pupils
				.filter(p => isSpecial(m, p))
				.sort((a, b) => +isOpen(m, b) - +isOpen(m, a) || allDebts(b).length - allDebts(a).length),
		others = pupils.filter(p => !special.includes(p)),
		titles = ['Ученик', 'Академическая задолженность', 'Решение педсовета'];
	exceptions.set(m, special);
	if (m.stage !== ADMISSION) titles.push(m.stage === GRADUATION ? 'Дальше' : `Класс в ${m.coming?.year.label || 'новом году'}`);
	/** @type {(title: string, list: Pupil[]) => unknown} */
	const part = (title, list) =>
		list.length > 0 && special.length > 0 && h('tr.sum', h('th', {colspan: titles.length}, `${title}: ${list.length}`));
	return region(
		'Решения по ученикам',
		h(
			'table.t',
			heads(titles),
			h(
				'tbody',
				part('Особые случаи', special),
				special.map(p => row(m, p, isAll)),
				part('Остальные', others),
				isAll ? grouped(others, p => p.classId).map(own => classRow(m, own)) : others.map(p => row(m, p, false))
			)
		)
	);
}

/** @param {Meeting} m @param {string} shown */
function classList(m, shown) {
	const lines = grouped(m.pupils, p => p.classId).map(own => {
		const [{classId, className}] = own,
			open = own.filter(p => isOpen(m, p)).length,
			counts = join(
				Object.entries(COUNTED).map(([decision, word]) => {
					const n = own.filter(p => m.of(p).decision === decision).length;
					return n > 0 && `${n} ${word}`;
				})
			),
			state = open
				? [counts && `${counts}, `, h('span.warn', `${open} без решения`)]
				: own.some(m.isPending)
					? counts || 'без вопросов'
					: join([counts, 'записано']);
		return h(
			'li.pair',
			classId === shown ? h('b', className) : h('a', {href: address(m, classId)}, className),
			h('span', state)
		);
	});
	const finals =
		m.stage === PROMOTION &&
		m.results.pupils.some(GRADUATION.has) &&
		h('li.pair', h('a', {href: '#/council/graduation'}, 'Выпускные'), h('span.dim', 'после экзаменов'));
	return h('section', caption('Классы'), h('ul.lines.tight', lines, finals));
}
/** @param {Meeting} m */
function deadlines(m) {
	const {retakeDay = summerDay(school.year, RETAKE_BY), commissionDay = summerDay(school.year, COMMISSION_BY)} =
		m.pupils.find(p => p.decided?.retakeDay)?.decided || {};
	return h(
		'section',
		caption('Пересдачи'),
		h(
			'div.card',
			h('div.pair', 'Первая, до', draftDay(m, 'retake', 'Первая пересдача до', retakeDay)),
			h('div.pair', 'С комиссией, до', draftDay(m, 'commission', 'Пересдача с комиссией до', commissionDay)),
			h('small', 'Сроки назначает школа, в пределах года.')
		)
	);
}

/** Choices for many pupils at once. @param {Meeting} m @param {Pupil[]} pupils @param {boolean} isAll */
function forMany(m, pupils, isAll) {
	const unmarked = pupils.filter(p => isOpen(m, p) && p.missing.length && !allOpenDebts(p).length),
		rising = pupils.filter(p => [PROMOTED, CONDITIONAL].includes(m.of(p).decision) && p.place !== LEFT);
	function decide() {
		for (const p of unmarked) m.set(p, m.withNext(p, m.stage.decisions(p)[0]));
		m.redraw();
	}
	function send(next = '') {
		for (const p of rising) m.set(p, {decision: m.of(p).decision, next});
		m.redraw();
	}
	const places = [...m.classesIn(pupils[0].grade + 1), TO_SCHOOL].map(next => [next, nextText(next)]);
	return [
		unmarked.length > 1 && button('Не ждать отметок', decide),
		!isAll && rising.length > 1 && chooser('Весь класс', [['', 'Весь класс…'], ...places], '', send)
	];
}
/** @param {Meeting} m @param {Pupil[]} pupils */
function summary(m, pupils) {
	const open = pupils.filter(p => isOpen(m, p)),
		counts = grouped(pupils.map(p => m.of(p).decision).filter(Boolean), decision => decision)
			.sort((a, b) => +(a[0] in COUNTED) - +(b[0] in COUNTED) || b.length - a.length)
			.map(
				(same, i) =>
					`${(i && /** @type {Record<string, string>} */ (COUNTED)[same[0]]) || decisionText(same[0])} ${same.length}`
			);
	return [counts.length > 0 && h('b', join(counts), '.'), open.length > 0 && h('small', `Без решения: ${namesOf(open)}.`)];
}

/** @param {Meeting} m @param {string} classId '' for all classes */
export default function decisionTable(m, classId) {
	const pupils = m.pupils.filter(p => !classId || p.classId === classId),
		count = new Set(m.pupils.map(p => p.classId)).size,
		title = h(
			'h1',
			`${m.stage.title}: ${classId ? classOf(classId).name : 'все классы'} `,
			h('span', pupilCount(pupils.length))
		);
	if (!pupils.length)
		return [h('div.title', allSteps(), title), twoColumns([h('p', 'Здесь нет учеников.')], [classList(m, classId)], '.slim')];
	const toAll =
			classId && count > 1 && button(`Все ${many(count, 'класс', 'класса', 'классов')}…`, () => go(address(m).slice(2))),
		hint = h('p.under', h('i.pencil', 'Курсив'), ': ещё не записано. Меняйте только исключения.'),
		exams = m.stage === GRADUATION && school.periods.findLast(p => p.periodKind === 'PERIOD_KIND_EXAM' && p.lastDay > today()),
		hasNoOverall = m.stage === GRADUATION && !m.results.closedAtMs && pupils.some(p => !p.decided && !overallOf(p.grade));
	return [
		h(
			'div.title',
			allSteps(),
			title,
			h(
				'div.end',
				paper('council', school.year.year, 0, 'Списки к протоколу'),
				classId && paper('cards', classId, 0, 'Табели'),
				m.stage === GRADUATION && h('a', {href: '#/overall'}, 'Итоговые отметки'),
				forMany(m, pupils, !classId),
				pastButton(m)
			)
		),
		levelLine(),
		exams && h('p.lead', `Экзамены идут до ${dayText(exams.lastDay)}. Записывайте выпуск, когда выставлены итоговые отметки.`),
		hasNoOverall && h('p.due.reminder', `${NO_EXAMS}. `, h('a', {href: '#/start/exams'}, 'Записать экзамены')),
		twoColumns(
			[h('div', table(m, pupils, !classId), hint)],
			[setsCondition(m, pupils) && deadlines(m), classList(m, classId)],
			'.slim'
		),
		recordBar(m, pupils, summary(m, pupils), toAll)
	];
}
