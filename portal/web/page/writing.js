// From a key press to an entry of the journal. What is typed is pencil until the cursor leaves its cell.
import {h, hundredths, join} from '../lib/ui.js';
import {addDays, dayText, today} from '../lib/dates.js';
import {me} from '../lib/me.js';
import * as store from '../lib/store.js';
import {cellText, dayOf, isAnnounced, isFinal, mean, onPage, rollAt} from '../lib/book.js';
import {
	ABSENT,
	ATT,
	CODE,
	DEBT,
	EXEMPT,
	FAILED,
	LATE,
	NOT_ASSESSED,
	PASSED,
	WORDS,
	lengthened,
	markOf,
	numbersOf,
	spelled
} from '../lib/marks.js';
import {CORRECTION_REASON} from '../lib/words.js';
import {lessonLimit, markLimit, periodLimit} from '../lib/limits.js';

// The same physical key in both layouts: who forgot to switch still writes «Н».
const KEY = {н: ABSENT, y: ABSENT, n: ABSENT, о: LATE, j: LATE, o: LATE, '.': DEBT, ',': DEBT, ю: DEBT, б: DEBT, '/': DEBT},
	PASS = {'+': PASSED, '=': PASSED, '-': FAILED};
// Reasons that the journal knows. Others are words.
const [SLIP, REASSESSED, CAME_LATER] = ['SLIP', 'REASSESSED', 'CAME_LATER'].map(code =>
		CORRECTION_REASON[`CORRECTION_REASON_${code}`].name.replace(/./, c => c.toUpperCase())
	),
	REASON = {
		[SLIP]: 'CORRECTION_REASON_SLIP',
		[REASSESSED]: 'CORRECTION_REASON_REASSESSED',
		'Работа над ошибками': 'CORRECTION_REASON_REASSESSED',
		[CAME_LATER]: 'CORRECTION_REASON_CAME_LATER'
	},
	WHY = [SLIP, REASSESSED, 'Работа над ошибками'],
	WHY_FINAL = ['Итоговая работа', 'Сданы долги', 'Последние отметки другие'];
export const isTouched = form => Object.keys(form.was).some(key => form[key] !== form.was[key]);

// page: {id, title, may, scale; pencil: roll calls, forms: topics and homework that are being written; both by the lesson's place}
// changed() draws the page anew; focusPanel(selector) goes to a field beside the table.
export function makeWriting(page, grid, beside, {changed, focusPanel}) {
	const {at} = grid,
		tell = beside.tell;
	let timer = 0,
		last = null;

	const held = lesson => ({
		lessonHeld: {
			lesson: lesson.lesson,
			page: page.id,
			slot: lesson.slot,
			topic: formOf(lesson).topic.trim(),
			planNumber: lesson.planNumber || 0
		}
	});
	// A lesson begins to exist with the first thing that is written in it.
	const record = (lesson, events, what, due) =>
		store.append({
			role: page.may.role,
			events: [...(lesson.isHeld ? [] : [held(lesson)]), ...events].map(e => ({day: lesson.day, ...e})),
			what: `${page.title}: ${what}`,
			due,
			page: page.id
		});
	// Says fact in place of the event ref, if there is one; without a fact, takes that event away. There is always a reason:
	// the journal wants one on a later day, on which an entry may arrive, and for what somebody else wrote.
	function instead(ref, fact, why = SLIP, subject = me.person) {
		const reason = REASON[why] || 'CORRECTION_REASON_OTHER',
			part = REASON[why] ? undefined : store.about(subject, why);
		return fact
			? {...(ref && {replaces: ref, correctionReason: reason, correctionReasonPart: part}), ...fact}
			: {entryVoided: {ref, reason, reasonPart: part}};
	}
	// What was refused of a lesson stands again where it was written.
	function restore(form, {refused, attendanceTaken: isTaken, place}) {
		for (const {lessonHeld, homeworkSet, attendanceTaken} of refused.events) {
			if (lessonHeld?.topic) form.topic = lessonHeld.topic;
			if (homeworkSet && !isAnnounced(homeworkSet))
				Object.assign(form, {homework: homeworkSet.text, dueDay: String(homeworkSet.dueDay)});
			if (attendanceTaken && !isTaken)
				page.pencil.set(place, new Map(attendanceTaken.exceptions.map(a => [a.pupil, ATT[a.code]])));
		}
	}
	const isOfLesson = ({events}) => events.every(e => e.lessonHeld || e.homeworkSet || e.attendanceTaken);
	// What is being written about a lesson, as its fields have it. What nobody has touched follows the journal.
	function formOf(lesson) {
		const form = page.forms.get(lesson.place) || {was: {}},
			{text = '', dueDay = page.nextDays(lesson)[0] || addDays(lesson.day, 1)} = lesson.given || {},
			now = {topic: lesson.topic || lesson.planTopic || '', homework: text, dueDay: String(dueDay)};
		for (const key of Object.keys(now)) if (form[key] === form.was[key]) form[key] = now[key];
		form.was = now;
		if (lesson.refused && form.refused !== lesson.refused) restore(form, lesson);
		form.refused = lesson.refused;
		page.forms.set(lesson.place, form);
		return form;
	}

	function actOf(e) {
		const k = e.key,
			move = {
				ArrowUp: [-1, 0],
				ArrowDown: [1, 0],
				ArrowLeft: [0, -1],
				ArrowRight: [0, 1],
				Enter: [e.shiftKey ? -1 : 1, 0],
				PageUp: [-10, 0],
				PageDown: [10, 0],
				Home: [-99, 0],
				End: [99, 0]
			}[k],
			field = {к: '.comment', r: '.comment', д: '.hw', l: '.hw'}[k.toLowerCase()],
			put = /^\d$/.test(k) ? k : KEY[k.toLowerCase()] || (page.scale.hasPass && PASS[k]);
		if (e.ctrlKey) return k === 'Enter' ? saveLesson : e.code === 'KeyZ' && again;
		if (e.altKey || e.metaKey) return null;
		if (move) return () => grid.go(at.i + move[0], at.j + move[1]);
		if (k === 'Escape') return undo;
		if (k === 'Backspace' || k === 'Delete') return erase;
		if (field) return () => focusPanel(field);
		return put && (() => type(put));
	}
	function key(e) {
		const act = actOf(e);
		if (!act) return;
		e.preventDefault();
		act();
	}

	function type(k) {
		const b = grid.book(),
			{i, j} = at,
			cell = grid.cell(),
			no = grid.shut(),
			final = isFinal(b, j);
		if (no) return tell(no);
		const longer = at.draft && lengthened(at.draft, b.cols[j].two && !at.half ? 1 : 0, k, page.scale);
		if (longer) return pencilIn(longer);
		const numbers = numbersOf(page.scale),
			passing = page.scale.hasPass && `${WORDS[PASSED]} (+) и ${WORDS[FAILED]} (−)`;
		if (/\d/.test(k) && !numbers.includes(k)) return tell(`Отметки «${k}» нет. Ставят ${join([...numbers, passing])}.`);
		if ((!final || !cellText(cell)) && !onPage(b.pupils[i], dayOf(b.cols[j])))
			return tell('В этот день ученика не было на этой странице.');
		if (final) {
			if (k === DEBT) return tell(`Долг за период не ставят. «Н» – ${WORDS[NOT_ASSESSED]}, «О» – ${WORDS[EXEMPT]}.`);
			k = {[ABSENT]: NOT_ASSESSED, [LATE]: EXEMPT}[k] || k;
		} else if (k === ABSENT || k === LATE) return absent(k);
		if (cell.refused) drop();
		// A work with two marks takes two digits in a row, and one digit leaves the second mark as it was. Elsewhere the
		// second digit replaces the first.
		const two = !final && b.cols[j].two && k !== DEBT,
			isSecond = two && at.half && at.draft;
		at.half = two && !isSecond;
		return pencilIn(isSecond ? `${at.draft.split('/')[0]}/${k}` : join([k, two && cell.marks[1]?.text], '/'));
	}
	function pencilIn(draft) {
		at.draft = draft;
		clearTimeout(timer);
		timer = setTimeout(finish, 3000);
		return redraw();
	}
	// Three seconds record it too, and so does whoever leaves the table. That never opens a question: the teacher may be
	// looking at the class.
	function finish() {
		if (!at.half && at.draft !== undefined && beside.el.hidden && !question()) commit();
	}
	grid.el.addEventListener('focusout', () => setTimeout(() => grid.el.contains(document.activeElement) || finish()));
	const redraw = () => {
		grid.paint();
		changed();
	};

	function absent(k, reason) {
		const b = grid.book(),
			lesson = b.cols[at.j].lesson,
			pupil = b.pupils[at.i],
			old = rollAt(b, at.i, at.j).att,
			next = old === k ? '' : k,
			pencil = page.pencil.get(lesson.place) || new Map();
		if (!lesson.attendanceTaken || pencil.size) {
			if (next) pencil.set(pupil.id, next);
			else pencil.delete(pupil.id);
			page.pencil.set(lesson.place, pencil);
			return changed(true);
		}
		const put = why =>
			record(lesson, [rollEvent(lesson, [[pupil.id, next]], why)], `посещаемость, ${pupil.name}`, markLimit(lesson.day));
		if (reason || lesson.day === today()) return put(reason);
		return beside.ask(
			[h('b', pupil.name), h('br'), h('s', old || 'был'), ' → ', h('b', next || 'был')],
			[SLIP, CAME_LATER],
			put,
			() => {}
		);
	}
	// The roll call is one fact: a correction says it anew, and whole. said: pupils with «Н», «ОП» or nothing.
	function rollEvent(lesson, said = page.pencil.get(lesson.place) || [], why) {
		const exceptions = new Map((lesson.attendance || []).map(a => [a.pupil, a]));
		for (const [pupil, code] of said)
			if (code) exceptions.set(pupil, {pupil, code: CODE[code]});
			else exceptions.delete(pupil);
		const attendanceTaken = {lesson: lesson.lesson, exceptions: [...exceptions.values()]};
		return instead(lesson.attendanceRef, {attendanceTaken}, why);
	}
	function takeRoll(lesson) {
		record(lesson, [rollEvent(lesson)], 'перекличка', markLimit(lesson.day));
		page.pencil.delete(lesson.place);
		grid.focus();
		changed(true);
	}

	const turn = (pupil, old, next) => [
		h('b', pupil.name),
		h('br'),
		h('s', spelled(old)),
		' → ',
		h('b', spelled(next)),
		h('span.dim', ' Прежняя запись останется в истории.')
	];
	const isFar = (b, i, j, final) => final && mean(b, i, j) && Math.abs(final * 100 - mean(b, i, j)) > page.scale.far;
	// What has to be answered before a mark is recorded; null if nothing.
	function question() {
		const b = grid.book(),
			{i, j, draft} = at,
			cell = grid.cell(),
			old = cellText(cell);
		if (isFinal(b, j) && isFar(b, i, j, draft))
			return {
				head: [h('b', b.pupils[i].name), h('br'), `Средняя ${hundredths(mean(b, i, j))}, а за период ${draft}. Почему?`],
				reasons: WHY_FINAL
			};
		const isOthers = cell.marks.some(m => m?.author && m.author !== me.person);
		if (old && (isOthers || isFinal(b, j) || b.cols[j].lesson.day !== today()))
			return {head: turn(b.pupils[i], old, draft || 'убрать'), reasons: WHY};
		// The roll call is wrong, or the work was written on another day: then both stand. Enter takes what is more likely.
		if (!old && draft !== DEBT && rollAt(b, i, j).att === ABSENT)
			return {
				head: `${b.pupils[i].name}: стоит «${ABSENT}». Ученик был на уроке?`,
				answers: done => {
					const late = () => {
							absent(LATE, CAME_LATER);
							done();
						},
						both = [
							[`Да, опоздал (${LATE})`, late],
							['Нет, сдал позже', done]
						];
					return b.cols[j].work ? both.reverse() : both;
				}
			};
		return null;
	}
	// True when the cursor may go on. A slip that was put right in pencil is nobody's history.
	function commit(then) {
		clearTimeout(timer);
		if (at.draft === undefined) return true;
		if (at.draft === cellText(grid.cell())) {
			at.draft = undefined;
			redraw();
			return true;
		}
		const q = question();
		if (!q) {
			write();
			return true;
		}
		const done = why => {
			write(why);
			if (then) then();
		};
		if (q.answers) beside.choose(q.head, q.answers(done));
		else beside.ask(q.head, q.reasons, done, undo);
		return false;
	}
	function write(why) {
		const b = grid.book(),
			{i, j, draft} = at,
			cell = grid.cell(),
			pupil = b.pupils[i];
		last = {...grid.place(), text: cellText(cell)};
		at.draft = undefined;
		if (isFinal(b, j)) return writeFinal(draft, cell.marks[0], why);
		const {lesson, work} = b.cols[j],
			parts = draft.split('/');
		const events = [0, 1].flatMap(n => {
			const old = cell.marks[n],
				text = parts[n] || '';
			if (text === (old?.text || '')) return [];
			const set = {pupil: pupil.id, ...(work ? {work: work.work} : {lesson: lesson.lesson}), slot: n + 1, mark: markOf(text)};
			return instead(old?.ref, text && {markSet: set}, why, pupil.id);
		});
		record(lesson, events, `отметка ${spelled(draft) || 'убрана'}, ${pupil.name}`, work ? 0 : markLimit(lesson.day));
		return changed();
	}
	function writeFinal(text, old, why) {
		const b = grid.book(),
			{i, j} = at,
			{period} = b.cols[j],
			pupil = b.pupils[i];
		const set = {
			pupil: pupil.id,
			page: page.id,
			period: period.period,
			mark: markOf(text),
			mean: mean(b, i, j),
			reasonPart: isFar(b, i, j, text) ? store.about(pupil.id, why) : undefined
		};
		record(
			// A correction keeps the day.
			{isHeld: true, day: old?.day || Math.min(today(), period.lastDay)},
			[instead(old?.ref, text && {finalMarkSet: set}, why, pupil.id)],
			`${period.name}, ${pupil.name}`,
			periodLimit(period)
		);
		changed();
	}
	// Ctrl Z goes back to the last mark and offers what stood there, in pencil. Nothing is unsaid behind one's back.
	function again() {
		if (at.draft !== undefined) return undo();
		if (!last) return tell('Отменять нечего.');
		const back = last;
		last = null;
		return offer(back);
	}
	// False: this cell is in another table.
	function offer({text, ...place}) {
		const [i, j] = grid.find(place);
		if (i < 0 || j < 0) return false;
		grid.go(i, j);
		if (!text) return erase();
		at.draft = text;
		at.half = false;
		redraw();
		return true;
	}
	function undo() {
		beside.hide();
		clearTimeout(timer);
		const b = grid.book(),
			{lesson} = b.cols[at.j],
			pencil = lesson && page.pencil.get(lesson.place);
		if (at.draft === undefined && pencil) pencil.delete(b.pupils[at.i].id);
		at.draft = undefined;
		redraw();
		if (pencil) changed(true);
	}
	function erase() {
		const b = grid.book(),
			cell = grid.cell(),
			no = grid.shut();
		if (at.draft !== undefined || (rollAt(b, at.i, at.j).attPencil && !cellText(cell))) return undo();
		if (cell.refused) return drop();
		if (!cellText(cell)) return cell.att && !no ? absent(cell.att) : undefined;
		if (no) return tell(no);
		at.draft = '';
		return beside.ask(turn(b.pupils[at.i], cellText(cell), 'убрать'), WHY, write, undo);
	}
	function drop() {
		const {refused} = grid.cell();
		if (refused) store.dismiss(refused.by);
		grid.focus();
	}
	function comment(text) {
		const b = grid.book(),
			{lesson} = b.cols[at.j],
			pupil = b.pupils[at.i],
			old = (rollAt(b, at.i, at.j).comments || [])[0];
		if (text === (old?.text || '')) return;
		const added = {pupil: pupil.id, lesson: lesson.lesson, textPart: store.about(pupil.id, text)};
		record(lesson, [instead(old?.ref, text && {commentAdded: added})], `комментарий, ${pupil.name}`, lessonLimit(lesson.day));
	}

	// One press, one entry: topic, homework and roll call stand or fall together. That all were there only the teacher
	// says: so it asks.
	function saveLesson(roll) {
		const b = grid.book(),
			{lesson} = b.cols[at.j];
		if (!lesson || grid.shut()) return lesson && tell(grid.shut());
		if (!commit(saveLesson)) return undefined;
		const pencil = page.pencil.get(lesson.place)?.size;
		if (!lesson.attendanceTaken && !pencil && roll === undefined) {
			const n = b.pupils.filter(p => onPage(p, lesson.day)).length;
			return beside.choose(n > 1 ? `На уроке были все ${n}?` : 'Ученик был на уроке?', [
				[n > 1 ? 'Да, все' : 'Да', () => saveLesson(true)],
				['Отмечу позже', () => saveLesson(false)]
			]);
		}
		const form = formOf(lesson),
			text = form.homework.trim(),
			events = [];
		if (lesson.isHeld && form.topic.trim() !== (lesson.topic || '')) events.push(instead(lesson.ref, held(lesson)));
		if (pencil || (!lesson.attendanceTaken && roll)) events.push(rollEvent(lesson));
		if (text !== form.was.homework || (text && form.dueDay !== form.was.dueDay))
			events.push(instead(lesson.given?.ref, text && {homeworkSet: {lesson: lesson.lesson, text, dueDay: +form.dueDay}}));
		if (lesson.refused && isOfLesson(lesson.refused)) store.dismiss(lesson.refused);
		if (events.length || !lesson.isHeld) record(lesson, events, `урок ${dayText(lesson.day)}`, lessonLimit(lesson.day));
		page.editing = '';
		page.forms.delete(lesson.place);
		page.pencil.delete(lesson.place);
		grid.focus();
		return changed(true);
	}
	function addWork(lesson, [workKind, , marks, title], weight, dueDay) {
		const work = store.newNumber(),
			event =
				dueDay > lesson.day
					? {homeworkSet: {lesson: lesson.lesson, text: title, dueDay}}
					: {workSet: {work, lesson: lesson.lesson, workKind, weight, marks, title}};
		record(lesson, [event], title.toLowerCase(), lessonLimit(lesson.day));
		if (event.workSet) grid.go(0, grid.column(`${lesson.place}/${work}`));
	}
	const checked = (lesson, works) =>
		record(
			lesson,
			works.map(w => ({writtenWorkChecked: {work: w.work, finishedDay: today()}})),
			'проверка закончена',
			0
		);

	return {
		key,
		type,
		commit,
		erase,
		drop,
		comment,
		takeRoll,
		saveLesson,
		addWork,
		checked,
		formOf,
		offer,
		// Gives the mark that still needs a reason.
		stop() {
			const left = !commit() && at.draft && {...grid.place(), text: at.draft};
			beside.hide();
			return left;
		}
	};
}
