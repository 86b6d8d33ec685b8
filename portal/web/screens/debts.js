// «Задолженности»: who has to retake what, opening a page for the retake, and the council's decision after it.
import {addDays, dayOf, dayText, today} from '../lib/dates.js';
import {shortForm} from '../lib/form.js';
import {markText} from '../lib/marks.js';
import {me, school, WHOLE} from '../lib/me.js';
import {employed} from '../lib/staff.js';
import {about} from '../lib/store.js';
import {button, empty, h, heads, initials, join, region, select} from '../lib/ui.js';
import {retakesOf} from '../year/later.js';
import {twoNames} from '../lib/desk.js';
import {RETAKES} from '../year/choices.js';
import {allSteps, decisionText, levelLine, nextField, openMeeting, pastButton, picker, recordBar} from '../year/meeting.js';
import {
	debtorCount,
	debtSubject,
	isConditional,
	keepsDecisions,
	KEPT,
	LEFT,
	mustRetake,
	openDebts,
	PARENTS_CHOICES,
	PROMOTED,
	RETAKES_MAX,
	turnsToEndingYear
} from '../year/results.js';

/**
 * @typedef {import('../year/results.js').Pupil} Pupil
 * @typedef {import('../year/results.js').Debt} Debt
 * @typedef {import('../year/meeting.js').Meeting} Meeting
 */

const OPEN_DAYS = 3,
	SETTLED_AT_FIRST = 3;
/** @param {Debt} debt */
const hasTries = debt => !debt.settled && (debt.retakes || []).length < RETAKES_MAX;

/** A page without a teacher gets one for the same days. @param {Meeting} m @param {Debt} debt @param {string[][]} staff */
function unlocking(m, {page: {page, teachers}, period, openToDay}, staff) {
	if (!page) return h('small', 'Отметка из другой школы: её исправляют в разделе «Люди»');
	if (openToDay && teachers)
		return h('p', `Открыто до ${dayText(openToDay)}`, h('small', 'учитель запишет отметку в разделе «Неделя»'));
	if (m.results.closedAtMs && !keepsDecisions() && me.role !== 'ROLE_HEAD') return h('p', 'Страницу открывает директор');
	const other =
		!teachers && select([['', 'Кто примет пересдачу…'], ...staff], {required: true, 'aria-label': 'Кто примет пересдачу'});
	function build() {
		const toDay = addDays(today(), OPEN_DAYS),
			post = other ? [{teachingAssigned: {teacher: other.value, page, fromDay: today(), toDay}}] : [];
		return ['Открытие страницы', {unlockGranted: {page, period, toDay, reasonPart: about(me.person, 'Пересдача')}}, ...post];
	}
	return shortForm('form.choice', build, m.reload, other, h('button.small', 'Открыть учителю на 3 дня'));
}

/** @param {Meeting} m @param {Pupil} p */
function outcome(m, p) {
	const [{decision}, was] = [m.of(p), m.recorded(p)],
		protocol = decision === was.decision && p.decided?.protocolNumber && h('small', `протокол № ${p.decided.protocolNumber}`),
		isOver = openDebts(p).some(debt => !hasTries(debt)) || today() > (p.decided?.commissionDay || Infinity);
	if (p.place === LEFT) return 'Больше не учится в школе';
	if (p.finalGrade) return !openDebts(p).some(hasTries) && h('a', {href: `#/council/${p.classId}`}, 'Решение о выпуске');
	if (was.decision === PROMOTED) return [p.wasConditional ? 'Условие снято' : 'Перевод записан', protocol];
	if (RETAKES.propose(p) === PROMOTED)
		return picker(m, p, 'decision', [PROMOTED, was.decision], d =>
			d !== PROMOTED ? 'Решить позже' : isConditional(p) ? 'Снять условие' : decisionText(d)
		);
	if (!isOver && !PARENTS_CHOICES.includes(decision)) return false;
	return [
		picker(m, p, 'decision', [was.decision, ...RETAKES.decisions(p)], d =>
			PARENTS_CHOICES.includes(d) ? decisionText(d) : 'Выбор родителей…'
		),
		decision === KEPT && nextField(m, p),
		PARENTS_CHOICES.includes(decision) && protocol
	];
}

/** @param {Pupil} p @param {Debt} debt @param {number} i which retake, from 0 */
function retake(p, {retakes = [], settled}, i) {
	const held = retakes.slice(i, i ? undefined : 1),
		due = i ? p.decided?.commissionDay : p.decided?.retakeDay;
	if (held.length) return held.map(r => [`Отметка ${markText(r.mark)}`, h('small', dayText(dayOf(+r.recordedAtMs)))]);
	if (settled || !mustRetake(p)) return 'не нужна';
	if (!due) return h('span.dim', 'срок не назначен');
	return due < today()
		? h('b.warn', `срок был до ${dayText(due)}`)
		: h(i === retakes.length ? 'b' : 'span.dim', `до ${dayText(due)}`);
}
/** @param {Debt} debt */
function subject(debt) {
	const {page, teachers = []} = debt.page,
		first = markText(debt.mark);
	return [
		page ? h('a', {href: `#/page/${page}/${WHOLE}`}, debtSubject(debt)) : debtSubject(debt),
		': ',
		debt.settled ? [h('s', first), ' ', markText(debt.retakes?.at(-1)?.mark)] : first,
		h('small', join(teachers.map(t => initials(t.name))) || (page && !debt.settled && 'у страницы нет учителя'))
	];
}
/** @param {Meeting} m @param {Pupil} p @param {string[][]} staff */
function rows(m, p, staff) {
	const now =
			p.nextClassName &&
			`${(p.day || 0) > today() ? 'затем' : 'сейчас'} ${p.nextClassName}${isConditional(p) ? ' условно' : ''}`,
		name = h('th', {scope: 'row', rowspan: p.debts.length || 1}, twoNames(p.name), h('small', join([p.className, now])));
	if (!p.debts.length)
		return h(
			'tr.tall',
			name,
			h(
				'td',
				{colspan: 3},
				p.missing.length ? `Нет годовой отметки: ${join(p.missing.map(page => page.subjectName))}` : 'Задолженности нет'
			),
			h('td', outcome(m, p))
		);
	return p.debts.map((debt, i) =>
		h(
			mustRetake(p) ? 'tr.tall.open' : 'tr.tall',
			i === 0 && name,
			h('td', subject(debt)),
			[0, 1].map(n => h('td', retake(p, debt, n))),
			h('td', mustRetake(p) && hasTries(debt) && unlocking(m, debt, staff), i === 0 && outcome(m, p))
		)
	);
}

/** @param {HTMLElement} root */
export default async function debts(root) {
	if (!school.year) return root.append(empty('Задолженностей нет', 'Учебный год ещё не открыт.'));
	if (await turnsToEndingYear()) return undefined;
	const staff = await employed(today()),
		outdated = retakesOf('outdated', school.year);
	let shown = SETTLED_AT_FIRST;
	return openMeeting(root, RETAKES, m => {
		const settled = m.pupils.filter(p => !openDebts(p).length && !p.missing.length && m.recorded(p).decision === PROMOTED),
			others = m.pupils.filter(p => !settled.includes(p)).sort((a, b) => +mustRetake(b) - +mustRetake(a)),
			changed = m.pupils.filter(
				p => m.isPending(p) && (m.of(p).decision !== m.recorded(p).decision || m.of(p).decision === KEPT)
			),
			count = debtorCount(m.pupils);
		function unfold() {
			shown = Infinity;
			m.redraw();
		}
		const body = h(
			'tbody',
			[...others, ...settled.slice(0, shown)].map(p => rows(m, p, staff)),
			settled.length > shown &&
				h('tr', h('td', {colspan: 5}, button(`Пересдали ещё ${settled.length - shown}`, unfold, 'button.quiet')))
		);
		return [
			h('div.title', allSteps(), h('h1', 'Задолженности ', h('span', dayText(today()), count && `. Осталось пересдать: ${count}`)), h('div.end', pastButton(m))),
			levelLine(),
			outdated,
			m.pupils.length
				? region(
						'Пересдачи',
						h('table.t', heads('Ученик', 'Предмет, за год', 'Первая пересдача', 'Вторая, с комиссией', 'Что дальше'), body)
					)
				: h('p', `За ${school.year.label} год академических задолженностей нет.`),
			changed.length > 0 && recordBar(m, changed, [h('i.pencil', 'Курсив'), ': ещё не записано.'])
		];
	});
}
