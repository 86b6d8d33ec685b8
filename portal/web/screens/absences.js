// Reasons for absences of the last four weeks, or of a period. They change nothing in the teachers' roll calls.
import {chooser, column, fill, go, h, join, many, redirect, select, small} from '../lib/ui.js';
import {addDays, daysBetween, spanText, today} from '../lib/dates.js';
import {call, runReport, whole} from '../lib/api.js';
import {about} from '../lib/store.js';
import {classOf, grantsOf, holds, isOtherYear, me, noPeriod, ownClass, periodsOf, school} from '../lib/me.js';
import {shortForm} from '../lib/form.js';
import {classTabs} from '../lib/class_tabs.js';
import {reportCard} from '../lib/reported.js';
import {ABSENCE_REASON} from '../lib/words.js';

const REASONS = Object.entries(ABSENCE_REASON).map(([code, w]) => [code, `${w.short} – ${w.name}`]);

// The pupils of another year are in other classes today, and their class teachers keep the documents. So only the sums show.
async function totals(root, classId, when) {
	const periods = periodsOf(classOf(classId).grade),
		{firstDay: from, lastDay: to} = periods.find(p => p.period === when) || school.year,
		[{table}, {columns, rows}] = await Promise.all([import('../lib/table.js'), runReport(me.role, 'absences', {class: classId, from, to})]),
		days = chooser('Дни', [['', 'За год'], ...periods.map(p => [p.period, p.name])], when, p => go('absences', classId, p)),
		shown = columns.map(key => ({key, title: key, num: rows.some(row => typeof row[key] === 'number')}));
	column(
		root,
		['Пропуски ', ownClass('absences', classId)],
		h('div.tools', classTabs('absences', classId, when), days),
		rows.length ? table(shown, rows, 'Пропуски') : h('p', 'Пропусков нет.')
	);
}

export default async function absences(root, id, when = '') {
	const classId = id || grantsOf('ROLE_CLASS_TEACHER')[0]?.classId;
	if (!classId) return redirect('#/journals');
	if (isOtherYear()) return totals(root, classId, when);
	const periods = periodsOf(classOf(classId).grade).filter(p => p.firstDay <= today()),
		{firstDay: from, lastDay} = periods.find(p => p.period === when) || {firstDay: addDays(today(), -28), lastDay: today()},
		to = Math.min(lastDay, today()),
		// Without a network the roll calls may be stored all the same.
		isOffline = error => (error.offline ? {} : Promise.reject(error)),
		[answer, {reports = [], rollCalls = []}] = await Promise.all([
			call('GetClass', {classId}).catch(noPeriod),
			me.level >= 11 && to === today() ? call('ListAbsences', {classId, fromDay: from}).catch(isOffline) : {}
		]),
		asking = reports.filter(r => !r.answer),
		known = new Map(),
		found = [];
	await Promise.all(
		(answer.pupils || [])
			.filter(p => holds(p)) // The diary of who has left the class is closed.
			.map(async p => {
				const {person} = p,
					[diary, {facts = []}] = await Promise.all([
						whole('GetDiary', {pupil: person, fromDay: from, toDay: to}),
						call('GetPerson', {person})
					]);
				const excused = facts.flatMap(({ref, parts, partStates, event: {absenceExcused: e, day}}) =>
						// Without a last day it goes on.
						e ? {toDay: today(), ...e, ref, day, doc: (!partStates && parts?.[e.documentPart - 1]) || ''} : []
					),
					explained = [...excused, ...asking.filter(r => r.pupil === person)],
					present = [],
					days = new Map();
				for (const {lesson} of diary.lessons || []) {
					if (!lesson) continue;
					const {day, attendance} = lesson,
						isAbsent = attendance?.some(a => a.code === 'ATTENDANCE_CODE_ABSENT'),
						waits = isAbsent && !explained.some(e => e.fromDay <= day && day <= e.toDay);
					if (lesson.attendanceTaken && !isAbsent) present.push(day);
					days.set(day, (days.get(day) || 0) + (waits ? 1 : 0));
				}
				known.set(person, {present, excused});
				const said = excused.filter(e => e.toDay >= from && (e.fromDay <= to || to === today()));
				found.push(...[...runs(days), ...said].map(a => ({...a, pupil: p})));
			})
	);
	// What waits comes first.
	found.sort((a, b) => !!a.ref - !!b.ref || b.toDay - a.toDay || a.pupil.name.localeCompare(b.pupil.name, 'ru'));

	const mayWrite = me.role === 'ROLE_CLASS_TEACHER',
		list = h('ul.talks', found, item),
		count = h('span');
	const card = r => {
		const absentSlots = rollCalls.filter(c => c.pupil === r.pupil && c.absent).map(c => c.slot).sort((a, b) => a - b);
		return reportCard(r, {present: [], excused: [], ...known.get(r.pupil), absentSlots}, () => dispatchEvent(new HashChangeEvent('hashchange')));
	};
	let left = found.filter(a => !a.ref).length + asking.length;
	const tell = () => fill(count, left ? `${many(left, 'ждёт', 'ждут', 'ждут')} причины` : 'все объяснены');
	tell();
	column(
		root,
		['Пропуски ', ownClass('absences', classId), count],
		h(
			'div.tools',
			classTabs('absences', classId, when),
			chooser('Дни', [['', 'За четыре недели'], ...periods.map(p => [p.period, p.name])], when, p => go('absences', classId, p))
		),
		asking.map(card),
		found.length ? list : !asking.length && h('p', 'Пропусков нет.')
	);

	function item(a) {
		const li = h('li'),
			who = h(
				'div',
				h('b', a.pupil.name),
				h('small', spanText(a.fromDay, a.toDay), a.lessons && `, ${many(a.lessons, 'урок', 'урока', 'уроков')}`)
			);
		const edit = () => {
			const code = select([['', 'Причина…'], ...REASONS], {'aria-label': 'Причина', required: true}, a.absenceReason),
				doc = h('input', {'aria-label': 'Документ', placeholder: 'Справка № … от …', maxlength: 200, value: a.doc});
			const build = () => {
				const text = doc.value.trim(),
					pupil = a.pupil.person;
				if (code.value !== 'ABSENCE_REASON_NOT_VALID' && !text) throw Error('Нужен документ: номер и дата.');
				const {fromDay, toDay} = a,
					excuse = {pupil, fromDay, toDay, absenceReason: code.value, documentPart: about(pupil, text)},
					again = a.ref && {replaces: a.ref, correctionReason: 'CORRECTION_REASON_SLIP'};
				return [`Причина пропуска, ${a.pupil.name}`, {day: fromDay, ...again, absenceExcused: excuse}];
			};
			const then = entry => {
				if (!a.ref) left--;
				tell();
				Object.assign(a, {ref: {entryId: entry.id, event: 1}, absenceReason: code.value, doc: doc.value});
				said();
			};
			fill(li, who, shortForm('form.add', build, then, code, doc, h('button', 'Записать')));
		};
		const said = () =>
			fill(
				li,
				who,
				h('span.dim', `${join([new Map(REASONS).get(a.absenceReason), a.doc])}. Записано.`),
				mayWrite && small('Исправить', edit)
			);
		if (a.ref) said();
		else if (mayWrite) edit();
		else fill(li, who, h('span.warn', 'Причину ещё не внёс классный руководитель.'));
		return li;
	}
}
// Days in a row, over a weekend too, are one absence. days: of each day with lessons, how many have no reason yet.
function runs(days) {
	const list = [];
	let last = null;
	for (const [day, lessons] of [...days].sort((a, b) => a[0] - b[0])) {
		if (!lessons) last = null;
		else if (last && daysBetween(last.toDay, day) <= 3) Object.assign(last, {toDay: day, lessons: last.lessons + lessons});
		else list.push((last = {fromDay: day, toDay: day, lessons, doc: ''}));
	}
	return list;
}
