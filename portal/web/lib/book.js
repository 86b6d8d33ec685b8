// A page of the journal as a table: pupils down, works across. A lesson has a column for answers and one for each work.
import {addDays, dayText, today} from './dates.js';
import {marksMinimum} from './limits.js';
import {holds} from './me.js';
import {ATT, markText, markWord} from './marks.js';
import {BY_HALF_YEARS} from './mean.js';
import {WORK_KIND} from './words.js';

// The kinds of works: kind, weight, marks that a pupil gets for it, name, short name, recorded names.
// A name is recorded as the title of a work, so journals hold every name that a release has used.
// Those follow the numbers here, and stay when the kind is reworded in proto/words/words.def.
const KINDS = [
	['WORK_KIND_HOMEWORK', 1, 1, 'Домашняя работа'],
	['WORK_KIND_INDEPENDENT', 2, 1, 'Самостоятельная работа'],
	['WORK_KIND_TEST', 3, 1, 'Контрольная работа'],
	['WORK_KIND_DICTATION', 3, 2, 'Диктант'],
	['WORK_KIND_COMPOSITION', 3, 2, 'Сочинение'],
	['WORK_KIND_ESSAY', 3, 2, 'Изложение'],
	['WORK_KIND_LABORATORY', 1, 1, 'Лабораторная работа'],
	['WORK_KIND_ANSWER', 1, 1, 'Работа на уроке']
].map(([kind, weight, marks, ...recorded]) => {
	const {name, short} = WORK_KIND[kind];
	return [kind, weight, marks, name, short, [name, ...recorded]];
});
// Only «Сдать фото» makes a column for homework. A teacher may choose the others for a lesson.
export const HOMEWORK = 'WORK_KIND_HOMEWORK';
export const WORKS = KINDS.filter(([kind]) => kind !== HOMEWORK);
export const isHomework = work => work?.workKind === HOMEWORK;
/** @type {(kind: string) => any[]} */
export const workOf = kind => KINDS.find(w => w[0] === kind) || KINDS.at(-1);
export function nameOf(work) {
	const [, , , name, , recorded] = workOf(work.workKind),
		title = work.title?.toLowerCase();
	return title && !recorded.some(x => x.toLowerCase() === title) ? `${name}: ${work.title}` : name;
}

// The days before, between and after a pupil's stays on the page. A page that an earlier release has stored has no stays.
function awayOf({fromDay, toDay, stays = [{fromDay, toDay}], plans = []}) {
	return [null, ...stays].flatMap((before, i) => {
		const after = stays[i];
		if ((before && !before.toDay) || (after && !after.fromDay)) return [];
		return {fromDay: before ? addDays(before.toDay, 1) : 0, toDay: after ? addDays(after.fromDay, -1) : 0, plans};
	});
}

// Whether an event gives homework to some pupils by name.
export const isForSome = event => event.homeworkSet?.pupils?.length > 0;

export const isOnPage = ({pupils = []}, id, day) => pupils.some(p => p.person === id && onPage({away: awayOf(p)}, day));

const withTexts = marks => marks.map(m => ({...m, text: markWord(m.mark)}));
// An entry on its way may be of another period.
function earlierMarks({period, answer: {pupils = [], lessons = []}}, id) {
	const brought = pupils.find(p => p.person === id)?.brought || [],
		given = lessons.filter(l => period.firstDay <= l.day && l.day <= period.lastDay).flatMap(l => l.marks || []);
	return [...brought.filter(m => m.period === period.period), ...given.filter(m => m.pupil === id && m.mark)];
}

// answer: of GetPage, overlaid. planned: lessons of the timetable. pencil: of roll calls, by day and slot.
// periods: those whose final marks have a column. A year has no lessons here: its quarters stand in their place.
// idOf(key): the id for the column of an announced work. Only who writes on the page gives it.
// isSkipped: the period gets no final mark. earlier: {period, answer} of the quarter before, if its marks count in the mean too.
export function makeBook(answer, {planned = [], period = null, periods = [period], pencil = new Map(), isMarked = true, idOf, isSkipped, earlier}) {
	const pupils = (answer.pupils || []).map(p => ({
		id: p.person,
		name: p.name || 'Без имени', // The journal takes a person without one.
		isHidden: !!p.nameState,
		away: awayOf(p),
		brought: withTexts((p.brought || []).filter(m => m.period === period?.period)),
		earlier: earlier ? withTexts(earlierMarks(earlier, p.person)) : []
	}));
	const isYear = periods.length > 1,
		lessons = (isYear ? [] : answer.lessons).map(l => ({
			...l,
			isHeld: !l.isRefused,
			slot: l.slot || 0,
			given: (l.homework || []).find(x => !x.pupils?.length && x.text && !x.isAnnouncement)
		}));
	for (const p of planned) {
		const held = lessons.find(l => l.day === p.day && l.slot === p.slot);
		if (held) Object.assign(held, {planTopic: p.planTopic, planNumber: held.planNumber || p.planNumber});
		else lessons.push({...p, isHeld: false});
	}
	// An entry on its way may be of another period.
	const isShown = ({day}) => !isYear && (!period || (period.firstDay <= day && day <= period.lastDay)),
		announced = (answer.plannedWorks || []).filter(isShown).map(work => announce(work, lessons, isMarked && idOf));
	// Two windows may begin a lesson, each with an id of its own. The place stays when one of them is recorded.
	for (const l of lessons) l.place = `${l.day}/${l.slot}`;
	for (const l of lessons) l.planHomework = answer.plan?.find(t => t.number === l.planNumber)?.homework;
	lessons.sort((a, b) => a.day - b.day || a.slot - b.slot);
	// The cursor needs a column, also on a page that has neither marks nor lessons.
	const finals = isMarked || !lessons.length ? periods : [],
		cols = [...lessons.flatMap(columns), ...finals.map(p => ({key: `final/${p?.period}`, period: p}))],
		index = new Map(pupils.map((p, i) => [p.id, i]));
	const book = {
		pupils,
		lessons,
		announced,
		cols,
		period,
		minimum: marksMinimum(period?.lastDay || today()),
		isYear,
		isMarked,
		isSkipped,
		earlierPeriod: earlier?.period,
		// What stands before it makes the mean.
		end: isMarked ? cols.findIndex(c => c.period === period) : cols.length,
		cells: pupils.map(() => cols.map(() => ({marks: []}))),
		pencil
	};
	cols.forEach((col, j) => col.lesson && fillColumn(book, col, j, index));
	for (const r of answer.results) {
		const j = cols.findIndex(c => c.period && c.period.period === r.period);
		if (j < 0 || !index.has(r.pupil)) continue;
		book.cells[index.get(r.pupil)][j] = {
			marks: [{text: markText(r.finalMark), ref: r.ref, day: r.day, was: markText(r.finalWas)}],
			by: r.by,
			refused: r.refused,
			mean: r.mean || 0,
			proposal: markText(r.proposal),
			carriedBy: r.carriedBy
		};
	}
	return book;
}

// Puts a planned work into `announced` of its lesson. From its day on it is also in `unset`, as the WorkSet that the lesson's next
// entry brings along.
function announce(planned, lessons, idOf) {
	const {day, slot = 0, workKind} = planned,
		[, usualWeight, marks, name] = workOf(workKind),
		weight = planned.weight || usualWeight,
		ofDay = lessons.filter(l => l.day === day),
		[column] = ofDay.flatMap(lesson => (lesson.works || []).filter(w => w.workKind === workKind && !w.isVoided).map(work => ({lesson, work}))),
		hasMarks = column?.lesson.marks?.some(m => m.work === column.work.work && m.mark),
		// A page without a timetable has no lessons to come, so none is missing there.
		isMissing = day > today() ? lessons.some(l => !l.isHeld && l.slot) : day === today() || !planned.isFromHomework,
		isLost = isMissing && !slot && !planned.by && !ofDay.some(l => l.slot);
	let lesson = ofDay.find(l => l.slot === slot) || ofDay[0];
	if (!lesson && day > today()) lessons.push((lesson = {day, slot, isHeld: false}));
	if (lesson) (lesson.announced ||= []).push({...planned, weight});
	const isDue = lesson && (day === today() || (day < today() && !lesson.isHeld));
	if (idOf && isDue && !column && !lesson.unset?.some(w => w.workKind === workKind))
		(lesson.unset ||= []).push({work: idOf(`${day}/${workKind}`), lesson: lesson.lesson, workKind, weight, marks, title: planned.title || name});
	return {...planned, weight, column, hasMarks, isLost};
}

function columns(lesson) {
	const works = [...(lesson.works || []).filter(w => !w.isVoided), ...(lesson.unset || [])];
	const answers = works.every(isHomework) || (lesson.marks || []).some(m => !+(m.work || 0)) || lesson.day === today() || lesson.unset;
	return [
		...(answers ? [{key: `${lesson.place}/0`, lesson, work: null, weight: 1, two: false}] : []),
		...works.map(w => ({key: `${lesson.place}/${w.work}`, lesson, work: w, weight: w.weight || 1, two: w.marks === 2}))
	];
}

// A cell: marks by slot, {text, ref, by, was, refused, ...}; att: Н or ОП, in the lesson's first column; comment.
function fillColumn(book, col, j, index) {
	const {lesson} = col,
		work = col.work ? col.work.work : '0';
	for (const m of lesson.marks || []) {
		if (String(m.work || '0') !== String(work) || !index.has(m.pupil)) continue;
		const cell = book.cells[index.get(m.pupil)][j],
			own = (m.slot || 1) - 1;
		// After a merge of two pupils a cell may hold the marks of both.
		cell.marks[cell.marks[own]?.text && !m.by ? Math.max(cell.marks.length, col.two ? 2 : 1) : own] = {...m, text: markText(m.mark), was: markText(m.was?.mark)};
		if (m.by) cell.by = m.by;
		if (m.refused) cell.refused = m.refused;
	}
	if (book.cols.findIndex(c => c.lesson === lesson) !== j) return;
	for (const a of lesson.attendance || [])
		if (index.has(a.pupil)) Object.assign(book.cells[index.get(a.pupil)][j], {att: ATT[a.code], attBy: lesson.rollBy});
	for (const [pupil, code] of book.pencil.get(lesson.place) || [])
		if (index.has(pupil)) Object.assign(book.cells[index.get(pupil)][j], {att: code, attPencil: true});
	for (const c of lesson.comments || [])
		if (index.has(c.pupil) && c.text && !c.isAnswer) (book.cells[index.get(c.pupil)][j].comments ||= []).push(c);
}

export const isFinal = (b, j) => !b.cols[j].lesson;
const firstCol = (b, lesson) => b.cols.findIndex(c => c.lesson === lesson);
export const rollAt = (b, i, j) => (isFinal(b, j) ? {} : b.cells[i][firstCol(b, b.cols[j].lesson)]);
export const cellText = c =>
	c.marks
		.map(m => m?.text)
		.filter(Boolean)
		.join('/');

// Surname and given name; the patronymic too where two have both in common.
export const called = (all, p) => {
	const short = p.name.split(' ').slice(0, 2).join(' ');
	return all.filter(x => `${x.name} `.startsWith(`${short} `)).length > 1 ? p.name : short;
};
// The surname is enough, unless two in the class have it.
export const surname = (b, p) => {
	const s = p.name.split(' ')[0];
	return b.pupils.filter(x => x.name.startsWith(`${s} `)).length > 1 ? called(b.pupils, p) : s;
};

export const NO_MARKS = 'На этой странице отметок не ставят: только темы и пропуски.';
// Why nothing can be written in a column; null where it can. may: {role, grants} of whoever reads, or null.
export function shut(b, may, j) {
	if (!may) return 'Отметки ставит и исправляет учитель этой страницы.';
	const {lesson, period = b.period} = b.cols[j],
		locked = b.locked(period);
	if (locked) return locked;
	if (!lesson) {
		if (!b.isMarked) return NO_MARKS;
		if (b.isSkipped) return BY_HALF_YEARS;
		if (!period) return 'Четверти ещё не заданы.';
		if (may.role !== 'ROLE_SUBJECT_TEACHER') return 'Отметки за четверть ставит учитель страницы.';
		// Exams have no lessons to wait for.
		const first = /EXAM|OVERALL/.test(period.periodKind) ? period.firstDay : addDays(period.lastDay, -14);
		return today() < first ? `Отметки за этот период ставят с ${dayText(first)}.` : null;
	}
	const {day} = lesson;
	if (day > today()) return `Урок ${dayText(day)} ещё не проведён.`;
	// Who holds the page today may write in all its lessons, also in those before him.
	const mayWrite = g => holds(g, day) || (g.role === 'ROLE_SUBJECT_TEACHER' && holds(g));
	return may.grants.some(mayWrite) ? null : 'В этот день страницу вёл другой учитель.';
}
// The day on which a pupil has to be there for a mark in the column.
export const dayOf = ({lesson, period}) => (lesson ? lesson.day : Math.min(today(), period?.lastDay));
export const onPage = (p, day) => !p.away.some(days => holds(days, day));
