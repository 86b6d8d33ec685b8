// A line a subject, with all its marks of a period: how they came, not only what they make.
import {button, byText, h, hundredths, join, many} from '../lib/ui.js';
import {dayText, today} from '../lib/dates.js';
import {call, whole} from '../lib/api.js';
import {endsOf, isEnd, periodFor, periodsOf, periodTabs, school, subjectOf} from '../lib/me.js';
import {table} from '../lib/table.js';
import {children, choose, dot, lastVisit, others, peek} from '../lib/family.js';
import {isAnnounced, nameOf} from '../lib/book.js';
import {markText, markWord} from '../lib/marks.js';

export default async function subjects(root, id, day) {
	const pupil = choose(id),
		[all, head] = await Promise.all([children(), call('GetDiary', {pupil, fromDay: today(), toDay: today()})]);
	const one = all.find(c => c.id === pupil),
		grade = parseInt(head.className, 10) || 0;
	const period = periodFor(grade, day),
		isYear = !!period && isEnd(period),
		finals = isYear ? endsOf(grade) : [period],
		// The first portion has all final marks.
		diary = await (isYear ? call : whole)('GetDiary', {
			pupil,
			fromDay: period?.firstDay || 0,
			toDay: Math.max(...finals.map(p => p?.lastDay || 0))
		});

	const bySubject = {},
		since = lastVisit(),
		soon = [];
	for (const {subjectName, lesson = {}, due = []} of diary.lessons || []) {
		if (lesson.day >= today()) soon.push(...due.filter(isAnnounced).map(x => ({...x, subjectName})));
		const list = (bySubject[subjectName] ||= []);
		for (const m of isYear ? [] : lesson.marks || []) {
			const work = lesson.works?.find(w => w.work === m.work);
			list.push({...m, day: lesson.day, what: work ? nameOf(work) : 'Ответ на уроке'});
		}
	}
	const results = (diary.results || []).map(r => ({...r, name: subjectOf(r.subject).name})),
		resultOf = (name, p) => results.find(r => r.name === name && r.period === p?.period) || {};
	for (const r of results) {
		const list = (bySubject[r.name] ||= []),
			quarter = isYear && r.finalMark && periodsOf(grade).find(p => p.period === r.period);
		if (quarter) list.push({mark: r.finalMark, day: r.day, what: quarter.name});
	}
	// The sheet of another school names no days.
	const elsewhere = {};
	for (const {subject, period: id, marks = []} of isYear ? [] : one.brought) {
		const {name} = subjectOf(subject);
		if (!name || id !== period?.period || !marks.length) continue;
		bySubject[name] ||= [];
		elsewhere[name] = join([elsewhere[name], ...marks.map(markWord)], ' ');
	}
	const before = name => elsewhere[name] && `${elsewhere[name]}, из другой школы`;
	const line = m => {
		const weight = m.weight > 1 && `считается за ${many(m.weight, 'отметку', 'отметки', 'отметок')}`;
		return h('li', h('b', markWord(m.mark)), ` ${dayText(m.day)}. ${join([m.what, weight])}`);
	};
	const endOf = p => p?.name || 'Итог';
	const title = ({name, marks, debts}) => [
		button(name, () =>
			peek(name, h('ul', marks.map(line).reverse(), before(name) ? h('li', before(name)) : !marks.length && 'Отметок ещё нет'))
		),
		debts > 0 && h('em', `долгов: ${debts}`),
		soon.filter(x => x.subjectName === name).map(x => h('em', `${x.text}, ${dayText(x.dueDay)}`))
	];
	const mark = m => [h(m.weight > 1 ? 'b' : 'span', markWord(m.mark)), +m.recordedAtMs > since && dot('новое'), ' '];
	const columns = [
		{key: 'name', title: 'Предмет', show: title},
		{
			key: 'marks',
			title: 'Отметки',
			wrap: true,
			show: r => [r.marks.length > 0 && h('span.marks', r.marks, mark), before(r.name)]
		},
		{key: 'mean', title: 'Средняя', num: true, show: r => h('b', hundredths(r.mean))},
		...finals.map(p => ({key: endOf(p), title: endOf(p), num: true}))
	];
	const rows = Object.entries(bySubject).map(([name, marks]) => {
		const ends = finals.map(p => [endOf(p), markText(resultOf(name, p).finalMark)]);
		return {...resultOf(name, period), name, marks, ...Object.fromEntries(ends)};
	});
	root.append(
		h(
			'div.column',
			h(
				'header.dhead',
				h('h1', one.name, h('span', head.className)),
				others(all, one, 'subjects'),
				periodTabs('subjects', pupil, grade, period)
			),
			table(columns, rows.sort(byText(r => r.name)), 'Предметы'),
			h('p.dim', 'Жирные отметки считаются несколько раз. Нажмите на предмет, чтобы увидеть, за что каждая.')
		)
	);
}
