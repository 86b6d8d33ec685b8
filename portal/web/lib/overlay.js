// Puts entries that are on their way over what a page's answer says, so that a table shows both.
// Every fact that comes from an entry carries it as `by`; what stood before stands in `was`. `ref` is the event that stands.
// What was refused stands beside, as `refused`: for a mark its entry and the mark, for the rest of a lesson the entry.

export const isSame = (a, b) => a && b && a.entryId === b.entryId && (a.event || 0) === (b.event || 0);
// Earlier releases gave the entry of an announcement no `plans`, but named it after its text, and no other homework so.
export const announces = (entry, {text = ''}) => !!entry.plans || !!entry.what?.endsWith(`: ${text.toLowerCase()}`);

// answer: of GetPage; it is changed. entries: of this page, the oldest first.
export function overlay(answer, entries) {
	answer.lessons ||= [];
	answer.results ||= [];
	answer.plannedWorks ||= [];
	for (const entry of entries) {
		if (entry.state === 'recorded' && +entry.index <= +answer.index) continue;
		entry.events.forEach((event, i) => apply(answer, entry, event, {entryId: entry.id, event: i + 1}));
	}
	answer.lessons.sort((a, b) => a.day - b.day || a.slot - b.slot);
	return answer;
}

function apply(answer, by, event, ref) {
	const kind = Object.keys(event).find(k => KINDS[k]);
	if (kind && (!by.conflict || /markSet/i.test(kind))) KINDS[kind](answer, event[kind], {by, ref, event});
}
const lessonOf = (answer, id) => answer.lessons.find(l => l.lesson === id || l.aliases?.includes(id));
const textOf = (by, part) => (part ? by.personal[part - 1].text : '');

// Adds a fact, or replaces the one that it speaks of: without isIt the one that the event names.
function put(list, fact, {by, ref, event}, isIt = x => isSame(x.ref, event.replaces)) {
	const at = list.findIndex(isIt),
		was = list[at];
	list.splice(was ? at : list.length, 1, {...fact, by, ref, was, corrections: was && (was.corrections || 0) + 1});
}

function putInto(answer, list, fact, c, isIt) {
	const lesson = lessonOf(answer, fact.lesson);
	if (lesson && c.by.state === 'refused') lesson.refused = c.by;
	else if (lesson) put((lesson[list] ||= []), fact, c, isIt);
}

function plan(answer, work, c) {
	if (c.by.state !== 'refused') put(answer.plannedWorks, {...work, day: work.dueDay, announcedDay: c.event.day}, c);
}

const KINDS = {
	lessonHeld(answer, held, c) {
		const old = lessonOf(answer, held.lesson) || answer.lessons.find(l => l.day === c.event.day && l.slot === held.slot),
			isRefused = c.by.state === 'refused';
		// It was begun in two places.
		if (old && old.lesson !== held.lesson) (old.aliases ||= []).push(held.lesson);
		if (!old) answer.lessons.push({...held, day: c.event.day, by: c.by, ref: c.ref, isRefused, refused: isRefused && c.by});
		else if (isRefused) old.refused = c.by;
		else if (held.topic || c.event.replaces || old.isRefused)
			Object.assign(old, {topic: '', planNumber: 0, isRefused: false}, held, {lesson: old.lesson, by: c.by, ref: c.ref});
	},
	attendanceTaken(answer, taken, c) {
		const lesson = lessonOf(answer, taken.lesson);
		if (!lesson) return;
		if (c.by.state === 'refused') lesson.refused = c.by;
		else Object.assign(lesson, {attendanceTaken: true, attendance: taken.exceptions || [], attendanceRef: c.ref, rollBy: c.by});
	},
	homeworkSet(answer, set, c) {
		if (c.by.plans) plan(answer, {workKind: c.by.plans, dueDay: set.dueDay, isFromHomework: true}, c);
		else putInto(answer, 'homework', {...set, isAnnouncement: announces(c.by, set)}, c);
	},
	workPlanned: plan,
	workSet: (answer, set, c) => putInto(answer, 'works', set, c, w => w.work === set.work),
	writtenWorkChecked(answer, checked, c) {
		for (const w of answer.lessons.flatMap(l => l.works || []))
			if (w.work === checked.work && c.by.state !== 'refused') w.checkedDay = checked.finishedDay;
	},
	markSet(answer, set, c) {
		const lesson = set.work
			? answer.lessons.find(l => (l.works || []).some(w => w.work === set.work))
			: lessonOf(answer, set.lesson);
		if (!lesson) return;
		const marks = (lesson.marks ||= []),
			isIt = m => m.pupil === set.pupil && (m.work || '0') === (set.work || '0') && (m.slot || 1) === set.slot;
		if (c.by.state !== 'refused') put(marks, {...set, weight: lesson.works?.find(w => w.work === set.work)?.weight}, c, isIt);
		else {
			if (!marks.some(isIt)) marks.push({...set, mark: null});
			marks.find(isIt).refused = {mark: set.mark, by: c.by};
		}
	},
	commentAdded: (answer, added, c) => putInto(answer, 'comments', {...added, text: textOf(c.by, added.textPart), isAnswer: !!added.answers}, c),
	finalMarkSet(answer, set, c) {
		const isIt = r => r.pupil === set.pupil && r.period === set.period;
		if (!answer.results.some(isIt)) answer.results.push({pupil: set.pupil, period: set.period});
		const result = answer.results.find(isIt);
		if (c.by.state === 'refused') result.refused = {mark: set.mark, by: c.by};
		else Object.assign(result, {finalMark: set.mark, finalWas: result.finalMark, day: c.event.day, ref: c.ref, by: c.by});
	},
	entryVoided(answer, voided, c) {
		if (c.by.state === 'refused') return;
		answer.plannedWorks = answer.plannedWorks.filter(w => !isSame(w.ref, voided.ref));
		for (const lesson of answer.lessons) {
			for (const list of [lesson.marks, lesson.comments, lesson.homework, lesson.works]) {
				const at = (list || []).findIndex(x => isSame(x.ref, voided.ref));
				if (at >= 0) list[at] = {...list[at], mark: null, text: '', ref: null, by: c.by, was: list[at], isVoided: true};
			}
		}
		for (const r of answer.results)
			if (isSame(r.ref, voided.ref)) Object.assign(r, {finalMark: null, finalWas: r.finalMark, day: 0, ref: null, by: c.by});
	}
};
