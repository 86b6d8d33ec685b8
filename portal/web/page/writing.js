// From a key press to an entry of the journal. What is typed is pencil until the cursor leaves its cell.
import {button, h, hundredths, join, many} from '../lib/ui.js';
import {dayText, today} from '../lib/dates.js';
import {isOverall, me, subjectOf} from '../lib/me.js';
import * as store from '../lib/store.js';
import {cellText, dayOf, isFinal, isHomework, nameOf, NO_MARKS, rollAt, workOf} from '../lib/book.js';
import {mean, proposal} from '../lib/book_means.js';
import {
	ABSENT,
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
import {lessonLimit, markLimit, periodLimit} from '../lib/limits.js';
import {whyAway} from './days_away.js';
import {CAME_LATER, REASSESSED, SLIP, instead} from './lesson.js';

// The same physical key in both layouts: who forgot to switch still writes «Н».
const KEY = {н: ABSENT, y: ABSENT, n: ABSENT, о: LATE, j: LATE, o: LATE, '.': DEBT, ',': DEBT, ю: DEBT, '/': DEBT},
	PASS = {'+': PASSED, '=': PASSED, '-': FAILED};
const WHY = [SLIP, REASSESSED, 'Работа над ошибками'],
	WHY_COLUMN = [SLIP, 'Не тот столбец'],
	WHY_FINAL = ['Итоговая работа', 'Сданы долги', 'Последние отметки другие'],
	WHY_OVERALL = ['Решение педсовета', 'По отметкам из личного дела'];

// page: of model.js; lessons: of lesson.js.
// changed() draws the page anew; focusPanel(what) goes to a field beside the table; save() records the lesson.
export function makeWriting(page, lessons, grid, beside, {changed, focusPanel, save}) {
	const {at} = grid,
		{record, rollEvent} = lessons,
		tell = beside.tell;
	let timer = 0,
		last = null,
		// The cell in which «/» was typed after a mark.
		slashed = '';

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
			field = {к: 'comment', r: 'comment', д: 'lesson', l: 'lesson'}[k.toLowerCase()],
			put = /^\d$/.test(k) ? k : KEY[k.toLowerCase()] || (page.scale.hasPass && PASS[k]);
		if (e.ctrlKey) return k === 'Enter' ? saveLesson : e.code === 'KeyZ' && again;
		if (e.altKey || e.metaKey) return null;
		if (move) return () => grid.go(at.i + move[0], at.j + move[1]);
		if (k === 'Escape') return undo;
		if (k === 'Backspace' || k === 'Delete') return erase;
		if (field) return () => focusPanel(field);
		// Teachers know «Б» for illness from the paper journal. In the Latin layout that key is the comma.
		if (k.toLowerCase() === 'б' || e.code === 'Comma')
			return () => tell(`Отсутствие отмечают буквой «${ABSENT}». Болезнь и другие причины указывает классный руководитель.`);
		if (k === '/' && +at.draft?.split('/')[0]) return slash;
		return put && (() => type(put));
	}
	function key(e) {
		const act = actOf(e);
		if (!act) return;
		e.preventDefault();
		act();
	}

	// «5/4» means two marks. A work with two marks needs no sign between them.
	function slash() {
		const {lesson, two} = grid.book().cols[at.j];
		if (two) return;
		clearTimeout(timer);
		slashed = JSON.stringify([grid.place(), at.draft]);
		tell(lesson ? 'Наберите вторую отметку.' : 'За период ставят одну отметку.');
	}
	// The second mark of a lesson needs a column of its own.
	function second(k) {
		const {i, j, draft} = at,
			{lesson} = grid.book().cols[j],
			answers = workOf('WORK_KIND_ANSWER');
		if (!lesson) return tell('За период ставят одну отметку.');
		const put = () => {
			const b = grid.book(),
				now = b.lessons.find(l => l.place === lesson.place),
				isFree = (c, n) =>
					c.lesson === now && n !== j && (!c.work || c.work.workKind === answers[0]) && !cellText(b.cells[i][n]),
				free = b.cols.findIndex(isFree);
			if (free < 0) addWork(now, answers, 1, i);
			else grid.go(i, free);
			const key = b.cols[j].key;
			type(k);
			grid.go(i + 1, grid.column(key));
		};
		return beside.choose(`Две отметки за урок: ${draft} и ${k}? Вторая встанет в соседний столбец.`, [
			['Поставить обе', () => commit(put) && put()],
			[`Только ${draft}`, commit]
		]);
	}
	// Under a finger there is no Enter, so a mark that needs a reason asks for it at once.
	function touch(k) {
		type(k);
		const isWhole = !at.half && !numbersOf(page.scale).some(n => n !== at.draft && n.startsWith(at.draft));
		if (at.draft && isWhole && at.draft !== cellText(grid.cell()) && question()) commit();
	}
	function type(k) {
		const b = grid.book(),
			{i, j} = at,
			cell = grid.cell(),
			no = grid.shut(),
			final = isFinal(b, j);
		if (no) return tell(no);
		if (!b.isMarked && k !== ABSENT && k !== LATE) return tell(NO_MARKS);
		const longer = at.draft && lengthened(at.draft, b.cols[j].two && !at.half ? 1 : 0, k, page.scale);
		if (longer) return pencilIn(longer);
		const numbers = numbersOf(page.scale),
			passing = page.scale.hasPass && `${WORDS[PASSED]} (+) и ${WORDS[FAILED]} (−)`;
		if (/\d/.test(k) && !numbers.includes(k)) return tell(`Отметки «${k}» нет. Ставят ${join([...numbers, passing])}.`);
		const isAfterSlash = slashed === JSON.stringify([grid.place(), at.draft]);
		slashed = '';
		if (isAfterSlash && /\d/.test(k)) return second(k);
		const away = whyAway(b.pupils[i], dayOf(b.cols[j]));
		if (away && (!final || !cellText(cell))) return tell(away);
		if (cell.carriedBy) return tell(`Итоговую по этому предмету ставят на странице «${subjectOf(cell.carriedBy).name}».`);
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
			lessons.keep(lesson);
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

	const turn = (pupil, old, next) => [
		h('b', pupil.name),
		h('br'),
		h('s', spelled(old)),
		' → ',
		h('b', spelled(next)),
		h('span.dim', ' Прежняя запись останется в истории.')
	];
	const isFar = (b, i, j, final) =>
		final &&
		(isOverall(b.cols[j].period)
			? final !== proposal(b, i, j)
			: mean(b, i, j) && Math.abs(final * 100 - mean(b, i, j)) > page.scale.far);
	// What has to be answered before a mark is recorded; null if nothing.
	function question() {
		const b = grid.book(),
			{i, j, draft} = at,
			cell = grid.cell(),
			old = cellText(cell);
		if (isOverall(b.cols[j].period) && isFar(b, i, j, draft)) {
			const counted = proposal(b, i, j) ? `По расчёту ${proposal(b, i, j)}` : 'Расчёта пока нет';
			return {head: [h('b', b.pupils[i].name), h('br'), `${counted}, а итоговая ${draft}. Почему?`], reasons: WHY_OVERALL};
		}
		if (isFinal(b, j) && isFar(b, i, j, draft))
			return {
				head: [h('b', b.pupils[i].name), h('br'), `Средняя ${hundredths(mean(b, i, j))}, а за период ${draft}. Почему?`],
				reasons: WHY_FINAL
			};
		const isOthers = cell.marks.some(m => m?.author && m.author !== me.person);
		if (old && (isOthers || isFinal(b, j) || b.cols[j].lesson.day !== today()))
			return {head: turn(b.pupils[i], old, draft || 'убрать'), reasons: WHY};
		// The roll call is wrong, or the work was written on another day: then both stand. Enter takes what is more likely.
		if (!old && draft !== DEBT && !isHomework(b.cols[j].work) && rollAt(b, i, j).att === ABSENT)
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
		const events = [0, 1, 2, 3].flatMap(n => {
			const old = cell.marks[n],
				text = parts[n] || '';
			if (text === (old?.text || '')) return [];
			const slot = old?.slot || n + 1,
				set = {pupil: pupil.id, ...(work ? {work: work.work} : {lesson: lesson.lesson}), slot, mark: markOf(text)};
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
			reasonPart: why && isFar(b, i, j, text) ? store.about(pupil.id, why) : undefined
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
		if (at.draft === undefined && pencil?.delete(b.pupils[at.i].id)) lessons.keep(lesson);
		slashed = '';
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
		if (b.cols[at.j].lesson?.unset?.includes(b.cols[at.j].work)) return tell('Это столбец объявленной работы. Чтобы убрать его, перенесите или отмените её.');
		if (!no && !cell.att && b.cols[at.j].work && !columnMarks().length) return eraseColumn();
		if (!cellText(cell)) return cell.att && !no ? absent(cell.att) : undefined;
		if (no) return tell(no);
		at.draft = '';
		const whole = (b.cols[at.j].work || columnMarks().length > 1) && button('Убрать весь столбец', eraseColumn, 'button.quiet');
		return beside.ask(turn(b.pupils[at.i], cellText(cell), 'убрать'), WHY, write, undo, {more: whole});
	}
	function columnMarks() {
		const {cells, pupils} = grid.book();
		return cells.flatMap((row, i) => row[at.j].marks.filter(m => m?.text && m.ref).map(m => ({...m, pupil: pupils[i].id})));
	}
	// One entry takes back the marks that the question has counted. Each has its own copy of the reason, which is erased with its pupil.
	function eraseColumn() {
		undo();
		const {lesson, work, period} = grid.book().cols[at.j];
		if (work && lesson.homework?.some(x => x.text && x.work === work.work)) {
			tell('В этот столбец сдают фото. Чтобы убрать его, сначала снимите в задании галочку «Сдать фото».');
			return;
		}
		const marks = columnMarks(),
			name = lesson ? join([dayText(lesson.day), work && nameOf(work)]) : period.name,
			count = many(marks.length, 'отметка', 'отметки', 'отметок'),
			stays = h('span.dim', ' Отметки исчезнут из таблицы и из дневников. Если они нужны, сначала поставьте их в верный столбец.', isHomework(work) && ' Сданные фото больше нельзя будет открыть.', lesson && ' Тема, пропуски и комментарии не изменятся.');
		const put = why => {
			const events = marks.map(m => ({day: lesson?.day || m.day, ...instead(m.ref, undefined, why, m.pupil)}));
			if (work) events.push(instead(work.ref, undefined, why));
			last = null;
			record(lesson || {isHeld: true}, events, `убран столбец, ${name}`, !lesson ? periodLimit(period) : work ? 0 : markLimit(lesson.day));
			grid.focus();
		};
		beside.ask([h('b', 'Убрать весь столбец?'), h('br'), `${name}: ${count}.`, stays], WHY_COLUMN, put, undo, {verb: 'Убрать столбец', needsButton: true});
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

	function saveLesson() {
		if (isFinal(grid.book(), at.j)) return;
		if (grid.shut()) tell(grid.shut());
		else if (commit(saveLesson)) save();
	}
	function addWork(lesson, [workKind, , marks, title], weight, row = 0) {
		const work = store.newNumber();
		record(lesson, [{workSet: {work, lesson: lesson.lesson, workKind, weight, marks, title}}], title.toLowerCase(), lessonLimit(lesson.day));
		grid.go(row, grid.column(`${lesson.place}/${work}`));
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
		touch,
		commit,
		erase,
		drop,
		comment,
		addWork,
		checked,
		offer,
		// A mark that still needs a reason stays a draft.
		stop() {
			commit();
			beside.hide();
		}
	};
}
