// The class at a glance: who fails, and who is one mark away from better. No field here changes a mark.
import {add, byText, fill, h, heads, hundredths, join, redirect} from '../lib/ui.js';
import {dayText} from '../lib/dates.js';
import {call, link, whole} from '../lib/api.js';
import {classOf, countsAbsences, grantsOf, holds, isOtherYear, me, paper, periodAt, periodsOf, sessionNotice, shownDay, subjectOf, yearDay, wholeYearOf} from '../lib/me.js';
import {letter} from '../lib/letter.js';
import {classTabs, noPeriod, ownClass} from '../lib/class_tabs.js';
import {called} from '../lib/book.js';
import {DEBT, FAILING, FAIR, WORDS, markText, markWord, rankOf, scaleOf} from '../lib/marks.js';
import {earlierQuarter} from '../lib/mean.js';
import {readStandings} from '../lib/standings.js';

// As in the standings, a final mark takes the place of the mean. In hundredths; 0 if it is no number.
const valueOf = ({finalMark, mean}) => (finalMark ? finalMark.number * 100 : mean) || 0;
const rank = result => rankOf(valueOf(result), scaleOf(subjectOf(result.subject)));
const GROUPS = [
	['Не успевают', o => o.standing === 'не успевает'],
	['Одна тройка', o => o.standing === 'одна тройка'],
	['На «4» и «5»', o => o.standing === 'на «4» и «5»'],
	['Отличники', o => o.standing === 'на «5»'],
	['Есть долги', o => o.debts > 0]
];

/**
 * Lets an own device store the class. «Пропуски» stores its pages.
 * @param {import('../lib/ahead.js').Read} read
 * @param {import('../lib/ahead.js').Kept} kept
 */
export async function ahead(read, kept) {
	for (const {classId} of grantsOf('ROLE_CLASS_TEACHER')) {
		await read('ListPages', {classId});
		for (const {period} of kept.periodsOf(classOf(classId).grade)) {
			const answer = await read('GetClass', {classId, period});
			// The means open without the standings too. But a busy portal is asked for nothing more.
			await readStandings(classId, answer, true).catch(error => error.code === 8 && Promise.reject(error));
		}
	}
}

export default async function overview(root, id, when) {
	const classId = id || grantsOf('ROLE_CLASS_TEACHER')[0]?.classId;
	if (!classId) return redirect('#/journals');
	const {grade} = classOf(classId),
		period = periodsOf(grade).find(p => p.period === when) || periodAt(grade, yearDay()),
		answer = await call('GetClass', {classId, period: period?.period}).catch(noPeriod);
	// Of several pages that of the whole class.
	const pages = (answer.pages || []).sort((a, b) => !+b.classId - !+a.classId),
		subjects = [...new Map(pages.map(p => [p.subject, [p.subject, p.subjectName, p.page]])).values()].sort(byText(s => s[1]));
	const all = (answer.pupils || [])
		.filter(p => holds(p, shownDay()))
		.map((p, n) => {
			const results = new Map((answer.results || []).filter(r => r.pupil === p.person).map(r => [r.subject, r])),
				list = [...results.values()],
				sum = (key, some = list) => some.reduce((a, r) => a + (r[key] || 0), 0);
			return {
				...p,
				n: n + 1,
				results,
				debts: sum('debts'),
				absences: sum('absences', list.filter(countsAbsences))
			};
		});
	let chosen = null;
	const body = h('tbody'),
		hint = h('section', h('p.dim', 'Нажмите на среднюю, чтобы увидеть её отметки.')),
		panel = h('aside.panel', {'aria-label': 'Отметки', 'aria-live': 'polite'}, hint);

	// Her former pupils' diaries are closed to a class teacher, but the pages of their class are not. An own device stores these.
	const diaries = new Map();
	async function lessonsOf(pupil, subject, name, part) {
		const days = {fromDay: part?.firstDay || 0, toDay: part?.lastDay || 0},
			key = `${pupil}/${days.fromDay}`;
		if (isOtherYear() || link.state) {
			const read = pages.filter(p => p.subject === subject).map(({page}) => whole('GetPage', {page, ...days}));
			return (await Promise.all(read)).flatMap(page => page.lessons || []).map(l => ({...l, marks: l.marks?.filter(m => m.pupil === pupil)}));
		}
		if (!diaries.has(key)) diaries.set(key, whole('GetDiary', {pupil, ...days}));
		return ((await diaries.get(key)).lessons || []).flatMap(l => (l.subjectName === name && l.lesson) || []);
	}
	async function show(o, [subject, name]) {
		const box = h('section', h('h2', h('span', o.name)), h('p', name));
		fill(panel, box);
		const before = earlierQuarter(period, grade, subject),
			lessons = (await Promise.all((before ? [before, period] : [period]).map(part => lessonsOf(o.person, subject, name, part)))).flat(),
			r = o.results.get(subject) || {},
			marks = lessons.flatMap(l => (l.marks || []).map(m => ({...m, day: l.day})));
		add(box, [
			h(
				'p.sumline',
				h('b', hundredths(r.mean)),
				h('span.marks', marks, m => [
					h(m.weight > 1 ? 'b' : 'span', {title: `${dayText(m.day)}, вес ${m.weight || 1}`}, markWord(m.mark)),
					' '
				])
			),
			h('p.dim', 'Жирные – за работы с весом больше 1.'),
			h(
				'dl',
				r.finalMark && [h('dt', 'Отметка за период'), h('dd', markText(r.finalMark))],
				h('dt', 'Пропущено уроков предмета'),
				h('dd', r.absences || 'нет'),
				r.debts > 0 && [h('dt', 'Долгов'), h('dd', r.debts)]
			),
			!isOtherYear() && letter('Написать семье', {pupils: [o.person]}, o.name)
		]);
	}
	const look = (o, [subject]) => {
		const r = o.results.get(subject);
		return o.looks?.[subject] || (!r || !valueOf(r) || rank(r) > FAIR ? '' : !o.looks && rank(r) === FAILING ? 'fail' : 'three');
	};
	const cell = (o, s) => {
		const r = o.results.get(s[0]) || {},
			text = markText(r.finalMark) || hundredths(r.mean);
		const pick = e => {
			body.querySelectorAll('.here').forEach(x => x.classList.remove('here'));
			e.target.parentNode.classList.add('here');
			show(o, s).catch(error => fill(panel, h('section', h('p.bad', error.message))));
		};
		return h(
			'td',
			{class: look(o, s) || null},
			h('button', {'aria-label': `${o.name}, ${s[1]}: ${r.finalMark ? 'за период ' : ''}${text}`, onclick: pick}, text),
			r.debts > 0 && h('i.debt', {title: 'Долг'}, '•')
		);
	};
	const draw = () =>
		fill(
			body,
			all.filter(o => !chosen || chosen[1](o)),
			o =>
				h(
					'tr',
					h('th.who', h('span.no', o.n), h('a.name', {href: `#/person/${o.person}`}, called(all, o))),
					subjects.map(s => cell(o, s)),
					h('td', o.absences || '–')
				)
		);
	const up = ([, name, page]) => h('th', h(page ? 'a.up' : 'span.up', {href: page && `#/page/${page}`}, name));
	const chips = GROUPS.map(g =>
		h(
			'button',
			{
				'aria-pressed': 'false',
				disabled: !all.some(g[1]),
				onclick: () => {
					chosen = chosen === g ? null : g;
					chips.forEach((c, i) => c.setAttribute('aria-pressed', GROUPS[i] === chosen));
					draw();
				}
			},
			g[0],
			' ',
			h('b', g === GROUPS.at(-1) ? all.filter(g[1]).length : '…')
		)
	);
	draw();
	// The first report after a node's start is slow, so the means do not wait for it.
	readStandings(classId, answer).then(
		standings => {
			for (const o of all) Object.assign(o, standings[o.person]);
			GROUPS.forEach((g, i) => {
				chips[i].disabled = !all.some(g[1]);
				chips[i].lastChild.textContent = all.filter(g[1]).length;
			});
			// The cells stay, because one of them may have the focus.
			for (const [i, o] of all.filter(x => !chosen || chosen[1](x)).entries())
				for (const name of ['fail', 'one', 'three'])
					subjects.forEach((s, k) => body.rows[i].cells[k + 1].classList.toggle(name, look(o, s) === name));
		},
		error => chips[0].closest('header').after(h('p.bad', `Не удалось узнать, кто не успевает. ${error.message}`))
	);
	// For a class teacher without pages this is the first screen.
	if (me.role === 'ROLE_CLASS_TEACHER' && !me.roles.includes('ROLE_SUBJECT_TEACHER')) root.append(sessionNotice(() => import('../sessions/warnings.js')));
	root.append(
		h(
			'header.pagehead',
			h('h1', ownClass('class', classId), h('span', join([answer.results?.some(r => r.finalMark) ? 'итоги и средние' : 'средние', period?.name]))),
			classTabs('class', classId, period?.period),
			h('div.chips', chips),
			paper('list', classId, 0, 'Список'),
			period && paper('sheet', classId, period.period, 'Ведомость'),
			wholeYearOf(grade) && paper('sheet', classId, wholeYearOf(grade).period, 'Ведомость за год'),
			h('a.quiet', {href: `#/papers/${classId}`}, 'Табели и справки'),
			paper('diaries', classId, shownDay(), 'Дневники недели')
		),
		h(
			'div.sheet',
			h(
				'div.gridwrap',
				{tabindex: 0, role: 'region', 'aria-label': 'Успеваемость класса'},
				h('table.grid.over', heads(h('th.who', 'Ученик'), subjects.map(up), up(['', 'Пропущено'])), body)
			),
			panel
		),
		h(
			'p.legend',
			h('span.fail', '2,41'),
			' не успевает или н/а ',
			h('span.one', '3,38'),
			' единственная тройка ',
			h('i.debt', '•'),
			` ${WORDS[DEBT]}`
		)
	);
}
