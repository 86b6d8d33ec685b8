// Reasons for absences of the last four weeks, or of a period. They change nothing in the teachers' roll calls.
import {chooser, column, fill, go, h, join, many, redirect, select, small} from '../lib/ui.js';
import {addDays, daysBetween, dayText, spanText, today} from '../lib/dates.js';
import {call, runReport, whole} from '../lib/api.js';
import {having} from '../lib/store.js';
import {classOf, countsAbsences, grantsOf, holds, isOtherYear, me, periodAt, periodsOf, school} from '../lib/me.js';
import {press, shortForm} from '../lib/form.js';
import {classTabs, noPeriod, ownClass} from '../lib/class_tabs.js';
import {letter} from '../lib/letter.js';
import {isSame} from '../lib/overlay.js';
import {excuseEvent, mayExcuse, reportCard} from '../lib/reported.js';
import {reportsFrom} from '../lib/unread.js';
import {ABSENCE_REASON} from '../lib/words.js';

const REASONS = Object.entries(ABSENCE_REASON).map(([code, w]) => [code, `${w.short} – ${w.name}`]);
// The document that «Есть справка» records. Its number can be added later.
const NOTE = 'Справка';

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

/** @typedef {import('../lib/ahead.js').Read} Read */
/** @typedef {import('../lib/reported.js').RollCall} RollCall */

// What belongs to a pupil who has left the class is closed.
const ifOpen = error => (error.code === 7 ? {} : Promise.reject(error));

/**
 * The roll calls of a period by pupil. They come from the pages of the class, of which an own device reads anew only those that
 * have changed. A pupil who has come later has some on other pages, and needs his diary. So do all after a pupil has left:
 * a page of his groups may be closed to her now, and the record of reads would name her attempt.
 * @param {Read} read @param {string} classId @param {string[]} pupils @param {any} of the period
 * @returns {Promise<(RollCall & {pupil: string})[]>}
 */
async function readRollCalls(read, classId, pupils, {period, firstDay: fromDay, lastDay: toDay}) {
	const {pupils: then = [], pages = []} = await read('GetClass', {classId, period}),
		areOpen = then.every(p => pupils.includes(p.person)) || pages.every(page => +page.classId),
		byDiary = pupils.filter(pupil => !areOpen || !then.some(p => p.person === pupil && !p.fromDay)),
		callOf = (pupil, {lesson, day, slot, attendanceTaken, attendance = [], notCalled = []}, subjectName) => {
			const isAbsent = attendance.some(a => a.pupil === pupil && a.code === 'ATTENDANCE_CODE_ABSENT');
			return {pupil, lesson, day, slot, subjectName, isAbsent, isPresent: !!attendanceTaken && !isAbsent && !notCalled.includes(pupil)};
		};
	const ofPage = async ({page, subjectName}) => {
		const {pupils: listed = [], lessons = []} = await whole('GetPage', {page, fromDay, toDay}, read).catch(ifOpen);
		return listed
			.filter(p => !byDiary.includes(p.person))
			.flatMap(p => lessons.filter(l => holds(p, l.day)).map(l => callOf(p.person, l, subjectName)));
	};
	const ofDiary = async pupil => {
		const {lessons = []} = await whole('GetDiary', {pupil, fromDay, toDay}, read).catch(ifOpen);
		return lessons.flatMap(({lesson, subjectName}) => (lesson ? callOf(pupil, lesson, subjectName) : []));
	};
	return (await Promise.all([...(areOpen ? pages : []).map(ofPage), ...byDiary.map(ofDiary)])).flat().filter(countsAbsences);
}

/** Today's pupils, each with the roll calls of these periods and the reasons that are recorded. @param {Read} read */
async function readPupils(read, classId, periods, day = today()) {
	const answer = await read('GetClass', {classId, period: periodAt(classOf(classId).grade, day)?.period}).catch(noPeriod),
		pupils = (answer.pupils || []).filter(p => holds(p, day)),
		ids = pupils.map(p => p.person),
		[cards, ...ofPeriods] = await Promise.all([
			Promise.all(ids.map(person => read('GetPerson', {person}).catch(ifOpen))),
			...periods.map(period => readRollCalls(read, classId, ids, period))
		]),
		calls = [...new Map(ofPeriods.flat().map(c => [`${c.pupil}/${c.lesson}`, c])).values()].sort((a, b) => a.day - b.day || a.slot - b.slot);
	return pupils.map((p, i) => ({
		...p,
		calls: calls.filter(c => c.pupil === p.person),
		excused: (cards[i].facts || []).flatMap(({ref, parts, partStates, event: {absenceExcused: e, day: of}}) =>
			e ? {...e, ref, day: of, doc: (!partStates && parts?.[e.documentPart - 1]) || ''} : []
		)
	}));
}

/** Lets an own device store what this screen reads. @param {Read} read @param {import('../lib/ahead.js').Kept} kept */
export async function ahead(read, kept) {
	for (const {classId} of grantsOf('ROLE_CLASS_TEACHER')) {
		const periods = kept.periodsOf(classOf(classId).grade);
		for (const day of me.level >= 11 ? kept.days : []) await read('ListAbsences', {classId, fromDay: reportsFrom(day)});
		for (const day of new Set([today(), ...periods.map(p => Math.max(p.firstDay, today()))])) await readPupils(read, classId, periods, day);
	}
}

/** Without a network the reports of the last weeks are stored, and the roll calls may be stored without any. */
async function readReports(classId, from) {
	const since = (fromDay, instead) => call('ListAbsences', {classId, fromDay}).catch(error => (error.offline ? instead() : Promise.reject(error))),
		recent = () => since(reportsFrom(), () => ({})),
		{reports = []} = await (from < reportsFrom() ? since(from, recent) : recent());
	return reports;
}

/** Reasons that wait for the network stand in the list too, so that none is recorded twice. @param {any} pupil */
function withWaiting({person, excused}) {
	const waiting = [...having('waiting'), ...having('saving')].flatMap(({events, personal}) =>
		events
			.filter(event => event.absenceExcused?.pupil === person)
			.map(({absenceExcused: e, replaces}) => ({...e, replaces, isWaiting: true, doc: personal[e.documentPart - 1]?.text}))
	);
	return [...excused.filter(e => !waiting.some(w => w.replaces && isSame(w.replaces, e.ref))), ...waiting];
}

export default async function absences(root, id, when = '') {
	const classId = id || grantsOf('ROLE_CLASS_TEACHER')[0]?.classId;
	if (!classId) return redirect('#/journals');
	if (isOtherYear()) return totals(root, classId, when);
	const periods = periodsOf(classOf(classId).grade).filter(p => p.firstDay <= today()),
		{firstDay: from, lastDay} = periods.find(p => p.period === when) || {firstDay: addDays(today(), -28), lastDay: today()},
		to = Math.min(lastDay, today()),
		[pupils, reports] = await Promise.all([
			readPupils(call, classId, periods.filter(p => p.firstDay <= to && p.lastDay >= from)),
			me.level >= 11 && to === today() ? readReports(classId, from) : []
		]),
		// Without a last day a reason goes on.
		overlaps = (e, first, last) => e.fromDay <= last && (e.toDay || last) >= first;
	for (const p of pupils) p.excused = withWaiting(p);
	const pupilOf = r => pupils.find(p => p.person === r.pupil) || {calls: [], excused: []},
		asking = reports.filter(r => !r.answer && !pupilOf(r).excused.some(e => e.isWaiting && overlaps(e, r.fromDay, r.toDay))),
		found = pupils.flatMap(p => {
			const explained = [...p.excused, ...asking.filter(r => r.pupil === p.person)],
				days = new Map();
			for (const c of p.calls.filter(({day}) => from <= day && day <= to))
				days.set(c.day, [...(days.get(c.day) || []), ...(c.isAbsent && !explained.some(e => overlaps(e, c.day, c.day)) ? [c] : [])]);
			const said = p.excused.filter(e => overlaps(e, from, to === today() ? Infinity : to));
			return [...runs(days), ...said].map(a => ({...a, pupil: p}));
		}),
		endOf = a => a.toDay || today();
	// What has no reason comes first.
	found.sort((a, b) => !a.missed - !b.missed || endOf(b) - endOf(a) || a.pupil.name.localeCompare(b.pupil.name, 'ru'));

	const count = h('span');
	let left = found.filter(a => a.missed).length + asking.length;
	const tell = () => fill(count, left ? `${many(left, 'ждёт', 'ждут', 'ждут')} причины` : 'все объяснены'),
		explain = () => tell(left--),
		anew = () => root.isConnected && dispatchEvent(new HashChangeEvent('hashchange'));
	tell();
	column(
		root,
		['Пропуски ', ownClass('absences', classId), count],
		h(
			'div.tools',
			classTabs('absences', classId, when),
			chooser('Дни', [['', 'За четыре недели'], ...periods.map(p => [p.period, p.name])], when, p => go('absences', classId, p))
		),
		asking.map(r => reportCard(r, pupilOf(r), anew)),
		found.length ? h('ul.talks.absences', found, a => item(a, explain)) : !asking.length && h('p', 'Пропусков нет.')
	);
	return undefined;
}

/** The line of one absence. @param {any} a @param {() => void} explained is called when it gets its first reason */
function item(a, explained) {
	const {fromDay, toDay, missed, pupil: {person: pupil, name}} = a,
		mayWrite = mayExcuse(),
		days = toDay ? spanText(fromDay, toDay) : `с ${dayText(fromDay)}`,
		li = h('li'),
		who = h('div', h('b', name), h('small', days, missed && `, ${many(missed.length, 'урок', 'урока', 'уроков')}`)),
		asking = h('div.to-family', small('Спросить семью', ask));
	if (missed && fromDay === toDay) who.append(h('p.dim', join(missed.map(c => `${c.slot}-й: ${c.subjectName}`))));
	const excuse = (absenceReason, document) => [`Причина пропуска, ${name}`, excuseEvent({pupil, fromDay, toDay, absenceReason, document}, a)];
	function recorded(entry, absenceReason, doc) {
		if (!a.ref) explained();
		Object.assign(a, {ref: {entryId: entry.id, event: 1}, absenceReason, doc, documentPart: +!!doc});
		said();
	}
	function ask() {
		const text = `Здравствуйте! ${name}: пропуск ${days}. Сообщите, пожалуйста, причину.`;
		fill(asking, letter('Спросить семью', {pupils: [pupil]}, name, text));
		asking.classList.add('open');
		asking.querySelector('textarea').focus();
	}
	function edit() {
		const code = select([['', 'Причина…'], ...REASONS], {'aria-label': 'Причина', required: true}, a.absenceReason),
			doc = h('input', {'aria-label': 'Документ', placeholder: 'Справка № … от …', maxlength: 200, value: a.doc});
		const build = () => {
			if (code.value !== 'ABSENCE_REASON_NOT_VALID' && !doc.value.trim()) throw Error('Нужен документ: номер и дата.');
			return excuse(code.value, doc.value.trim());
		};
		const form = shortForm('form.add', build, entry => recorded(entry, code.value, doc.value.trim()), code, doc, h('button', 'Записать'));
		fill(li, who, form, !a.ref && asking);
	}
	function said() {
		const lacksNote = a.absenceReason === 'ABSENCE_REASON_ILLNESS' && !a.documentPart,
			note = press('Есть справка', () => excuse(a.absenceReason, NOTE), entry => recorded(entry, a.absenceReason, NOTE));
		fill(
			li,
			who,
			h('span.dim', `${join([new Map(REASONS).get(a.absenceReason), a.doc])}. ${a.isWaiting ? 'Ждёт отправки' : 'Записано'}.`),
			mayWrite && !a.isWaiting && h('div.do', lacksNote && note, small('Исправить', edit))
		);
	}
	if (!missed) said();
	else if (mayWrite) edit();
	else fill(li, who, h('span.warn', 'Причину ещё не внёс классный руководитель.'));
	return li;
}
// Days in a row, over a weekend too, are one absence. days: of each day with lessons, the missed ones that have no reason yet.
function runs(days) {
	const list = [];
	let last = null;
	for (const [day, missed] of days) {
		if (!missed.length) last = null;
		else if (last && daysBetween(last.toDay, day) <= 3) Object.assign(last, {toDay: day, missed: [...last.missed, ...missed]});
		else list.push((last = {fromDay: day, toDay: day, missed, doc: ''}));
	}
	return list;
}
