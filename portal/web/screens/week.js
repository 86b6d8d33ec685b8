// The paper diary of a week: homework stands at the lesson it is due for, the mark at the right edge.
import {chooser, fill, go, h, weeks} from '../lib/ui.js';
import {addDays, dayText, monday, today, WD, weekday, WEEKDAY, when} from '../lib/dates.js';
import {call, timetable, watch} from '../lib/api.js';
import {grantsOf, paper, schoolDays} from '../lib/me.js';
import {form} from '../lib/form.js';
import {children, choose, dot, lastVisit, others, peek} from '../lib/family.js';
import {ATT, DEBT, WORDS, markWord} from '../lib/marks.js';
import {history} from '../lib/history.js';

export default async function week(root, id, day) {
	const pupil = choose(id),
		first = monday(+day || today()),
		since = lastVisit();
	const usual = schoolDays(first);
	let days = usual;
	const whole = Array.from({length: 7}, (x, i) => addDays(first, i)),
		box = h('div'),
		isParent = grantsOf('ROLE_GUARDIAN').some(g => g.pupil === pupil),
		isNew = x => +x.recordedAtMs > since,
		mark = x => isNew(x) && dot('новое'),
		turn = () => weeks(first, days.at(-1), d => go('week', pupil, d)),
		// On a phone they stay at the top, with the days: the week opens at today.
		[back, , next] = turn();
	let index = '0',
		planned = [],
		all = [],
		one = null;

	async function load() {
		const week = {pupil, fromDay: first, toDay: whole.at(-1)};
		let diary;
		[diary, planned, all] = await Promise.all([call('GetDiary', week), planned.length ? planned : timetable(week), children()]);
		one = all.find(c => c.id === pupil);
		index = diary.index;
		draw(diary);
	}
	function draw(diary) {
		const rows = join(diary.lessons || [], planned);
		// A lesson may be held on a day off.
		days = whole.filter(d => usual.includes(d) || rows.some(r => r.day === d));
		// Once a day, where the school does not know the reason.
		for (const d of days) {
			const first = rows.find(r => r.day === d && r.att?.code === 'ATTENDANCE_CODE_ABSENT');
			if (first && isParent && one.teacher) first.asks = !one.excused.some(e => e.fromDay <= d && d <= e.toDay);
		}
		const fresh = rows.filter(r => [r.marks, r.due, r.comments].flat().some(isNew)).map(r => r.day);
		const tab = d =>
			h(
				'button',
				{
					'aria-current': d === today() ? 'date' : null,
					onclick: () => box.querySelector(`#d${d}`).scrollIntoView({block: 'start'})
				},
				h('span', WD[weekday(d)]),
				h('b', d % 100),
				fresh.includes(d) && dot('Есть новое')
			);
		const list = days.map(d =>
			h(
				d === today() ? 'section.dday.is' : 'section.dday',
				{id: `d${d}`},
				h('h2', h('span', WEEKDAY[weekday(d)]), h('span', dayText(d)), d === today() && h('em', 'сегодня')),
				h('ol', rows.filter(r => r.day === d).map(line)),
				!rows.some(r => r.day === d) && h('p.none.dim', 'Уроков нет')
			)
		);
		fill(
			box,
			h('nav.strip', {'aria-label': 'Дни недели'}, pick(), back, days.map(tab), next),
			h(
				'div.spread',
				h('div.leaf', list.slice(0, 3)),
				h('div.leaf', list.slice(3), sign(diary), fresh.length > 0 && h('p.key.dim', h('i.dot'), ' новое с прошлого раза'))
			)
		);
	}
	const pick = () =>
		all.length > 1 &&
		chooser(
			'Ребёнок',
			all.map(c => [c.id, c.given]),
			pupil,
			c => go('week', c, first),
			{class: 'child'}
		);

	function line(r) {
		const fixed = r.marks.filter(m => m.corrections),
			show = async () => peek(r.subject, await history(fixed.map(m => m.ref)));
		const text = r.marks.map(m => markWord(m.mark)).join(' ');
		return h(
			'li',
			h(
				'div.what',
				h('b.subj', r.subject),
				r.due.map(x => h('span.hw', x.text, mark(x))),
				r.comments.map(c => h('span.said', c.text, mark(c))),
				r.att &&
					h(
						'span.hw.dim',
						r.att.code === 'ATTENDANCE_CODE_LATE'
							? `Опоздание${r.att.lateMinutes ? ` на ${r.att.lateMinutes} мин` : ''}`
							: 'Пропуск урока'
					),
				r.asks && h('a.hw', {href: `#/messages/${pupil}/${r.day}`}, 'Сообщить причину')
			),
			h(
				'div.got',
				r.att && h('i.att', ATT[r.att.code]),
				text &&
					(fixed.length
						? h('button.fixed', {title: 'Исправлена. Что было раньше?', onclick: show}, text)
						: h(text === WORDS[DEBT] ? 'b.debt' : 'b', text)),
				r.marks.map(mark).find(Boolean)
			)
		);
	}
	// The parent's signature is an entry of the journal, like all else.
	function sign(diary) {
		const signed = diary.acknowledgedAtMs?.[diary.acknowledgedWeeks.indexOf(first)];
		if ((!isParent && !signed) || first > today()) return null;
		const last = usual.at(-1);
		const build = () => ['Подпись за неделю', {day: last, diaryAcknowledged: {pupil}}];
		return h(
			'section.sign',
			h('h2', 'Подпись родителей'),
			signed
				? h('p.signed', `Неделя подписана: ${when(+signed)}`)
				: today() < last
					? h('p.dim', `Можно подписать с ${dayText(last)}`)
					: form({build, then: load, go: 'Неделя просмотрена'})
		);
	}

	await load();
	root.append(
		h(
			'div.diary',
			h('header.dhead', h('h1', one.name), others(all, one, 'week'), paper('diary', pupil, first), h('div.turn', turn())),
			box
		)
	);
	// A work is checked days later: its marks stand in the week before.
	call('GetDiary', {pupil, fromDay: addDays(first, -7), toDay: addDays(first, -1)}).then(({lessons = []}) => {
		if (lessons.some(l => l.lesson?.marks?.some(isNew)))
			for (const to of [back, root.querySelector('.turn button')]) to.append(dot('Есть новое'));
	});
	if (matchMedia('(max-width: 760px)').matches) box.querySelector('.is')?.scrollIntoView({block: 'start'});
	return watch({pupils: [pupil], afterIndex: index}, seen => {
		if (!seen || seen > +index) load().catch(() => {});
	});
}

// Lessons of the timetable and of the journal in one list: {day, slot, subject, due, marks, comments, att}.
function join(lessons, planned) {
	const row = (day, slot, page, subject) => ({day, slot, page, subject, due: [], marks: [], comments: [], att: null}),
		rows = planned.map(p => row(p.day, p.slot, p.page.page, p.page.subjectName));
	for (const {page, subjectName, lesson = {}, due = []} of lessons) {
		let r = rows.find(x => x.day === lesson.day && x.page === page && (!lesson.slot || x.slot === lesson.slot) && !x.isHeld);
		if (!r) rows.push((r = row(lesson.day, lesson.slot || 99, page, subjectName)));
		r.isHeld = +lesson.lesson > 0;
		r.due.push(...due);
		r.marks.push(...(lesson.marks || []));
		r.comments.push(...(lesson.comments || []).filter(c => c.text));
		r.att = lesson.attendance?.[0] || r.att;
	}
	return rows.sort((a, b) => a.day - b.day || a.slot - b.slot);
}
