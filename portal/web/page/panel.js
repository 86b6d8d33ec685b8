// Beside the table: this mark with its history, and below it this lesson.
import {isOverall} from '../lib/me.js';
import {button, chooser, fill, h, hundredths, initials, small} from '../lib/ui.js';
import {dayText, shortDay, today, weekday, WEEKDAY, when} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {hideLink} from '../lib/hide_link.js';
import {history} from '../lib/history.js';
import {cellText, dayOf, isFinal, isHomework, NO_MARKS, onPage, rollAt, surname, workOf, WORKS} from '../lib/book.js';
import {isShort, mean, proposal} from '../lib/book_means.js';
import {ABSENT, DEBT, EXEMPT, FAILED, NOT_ASSESSED, PASSED, WORDS, rangeOf, spelled} from '../lib/marks.js';
import {homeworkFor} from './coming.js';
import {whyAway} from './days_away.js';
import {makeLessonBox, said, sent} from './lessonbox.js';
import {kindAndWeight, makePlanning} from './planning.js';

const KEYS = {
	Н: 'не был',
	О: 'опоздал',
	'.': WORDS[DEBT],
	К: 'комментарий',
	Д: 'тема, задание',
	Esc: 'не записывать',
	Delete: 'стереть запись',
	'Ctrl Z': 'отменить'
};

// host: {offer, ask, changed, saved, toPupils} as lessonbox.js needs them, and begin(day, slot, then).
export function makePanel(page, lessons, grid, write, host) {
	const isTouch = matchMedia('(pointer: coarse)').matches,
		{scale} = page,
		first = {
			...(scale.highest && {[rangeOf(scale)]: 'отметка'}),
			...(scale.hasPass && {'+ −': `${WORDS[PASSED]}, ${WORDS[FAILED]}`})
		},
		offered = Object.entries({...(page.isMarked && first), ...KEYS}).filter(([, what]) => page.isMarked || what !== WORDS[DEBT]),
		keys = () => h('p.keys', offered, ([k, t]) => h('span', h('kbd', k), ' ', t));
	const mark = h('section.cellbox'),
		lesson = h('section.lessonbox'),
		el = h('aside.panel', {'aria-label': 'Урок и отметка'}, mark, lesson, page.may && pageActs());
	const planning = makePlanning(page, lessons, grid);
	const box = makeLessonBox(page, lessons, {
		...host,
		book: grid.book,
		lesson: () => grid.book().cols[grid.at.j].lesson,
		shut: grid.shut,
		leave: grid.focus,
		head: l => h('h2', h('span', `${WEEKDAY[weekday(l.day)]}, ${dayText(l.day)}`), l.slot > 0 && h('span.dim', `${l.slot}-й урок`)),
		more
	});

	// A lesson beside the timetable, also one of an earlier day.
	function begin(days) {
		const takenOn = on => grid.book().lessons.flatMap(l => (l.day === on ? l.slot : [])),
			slotOn = on => {
				const free = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].filter(n => !takenOn(on).includes(n)),
					slots = free.map(n => [n, `${n}-й урок`]);
				return chooser('Номер урока', slots, free.find(n => !page.busyAt(on, n)));
			};
		let slot = slotOn(days[0]);
		const named = days.map(d => [d, d === today() ? 'сегодня' : shortDay(d)]),
			day = chooser('День урока', named, days[0], on => slot.replaceWith((slot = slotOn(+on)))),
			go = () =>
				host.begin(+day.value, +slot.value, () => {
					more.open = false;
				}),
			open = days[0] === today() && !takenOn(today()).length,
			more = h('details', {open}, h('summary', 'Добавить урок'), h('p.pair', day, slot), h('p', button('Начать урок', go)));
		return more;
	}
	// A plan is also made before the year begins.
	function pageActs() {
		const {mayBegin} = grid.book(),
			days = page.daysToBegin(),
			mayPlan = page.may.role === 'ROLE_SUBJECT_TEACHER' && (mayBegin || page.period?.firstDay > today()),
			plan = mayPlan && h('p', h('a', {href: `#/topics/${page.id}`}, 'Тематический план'));
		return (days.length > 0 || plan) && h('section.begin', days.length > 0 && begin(days), plan);
	}

	function drawMark() {
		if (document.activeElement?.matches('.comment')) return;
		const b = grid.book(),
			{i, j, draft} = grid.at,
			c = grid.cell(),
			p = b.pupils[i],
			final = isFinal(b, j),
			typed = draft !== undefined,
			lines = [];
		// A lesson to come has no marks, and the form of its work needs the room.
		mark.hidden = b.cols[j].lesson?.day > today() && !!b.cols[j].lesson.announced;
		const line = (...x) => lines.push(h('li', x)),
			warn = text => lines.push(h('li.warn', text)),
			first = c.marks.find(Boolean),
			text = cellText(c),
			roll = rollAt(b, i, j);
		if (typed)
			line(isTouch ? 'Ещё не записано' : ['Не записано: ', h('kbd', 'Enter'), ' запишет, ', h('kbd', 'Esc'), ' сотрёт']);
		else if (c.refused)
			lines.push(h('li.bad', h('b', 'Не записано. '), c.refused.by.why), h('li.bad', button('Понятно, убрать', write.drop)));
		else if (sent(c.by)) line(c.by.state === 'waiting' ? 'Ждёт сети в этом браузере' : 'Записывается…');
		else if (c.attPencil) line('Черновик. Отметьте всех, кого нет, и нажмите «Остальные на месте»');
		else if (text) line(first.recordedAtMs ? `Записано ${when(+first.recordedAtMs)}` : 'Записано');
		else if (grid.shut()) line(grid.shut());
		else line(c.att ? WORDS[c.att] : whyAway(p, dayOf(b.cols[j])) || 'Отметки нет');
		const sayHere = host.offer()?.sayHere;
		if (sayHere) line(small('Здесь', sayHere), ' уже в классе');
		if (first?.timeliness === 'TIMELINESS_LATE' && !first.extendedLater) warn('Позже срока');
		if (first?.timeliness === 'TIMELINESS_IMPORTED') line('Перенесено из прежнего журнала');
		if (text && roll.att === ABSENT && !final && !isHomework(b.cols[j].work)) warn('Пропуск урока, а отметка есть: завуч это увидит');
		const isCorrected = c.marks.some(m => m?.corrections),
			told = c.marks.filter(m => m?.corrections || m?.recordedAtMs);
		if (text && !typed && told.length)
			line(
				small(isCorrected ? 'Что было раньше' : 'Кто записал', async e => {
					const place = e.target.parentNode;
					fill(place, await history(told.map(m => m.ref)).catch(error => error.message));
				})
			);
		if (final && isShort(b, i)) warn(`В этом периоде отметок меньше ${b.minimum}`);
		if (isOverall(b.cols[j].period)) line(proposal(b, i, j) ? `По расчёту ${proposal(b, i, j)}` : 'Расчёта нет');
		else if (b.isYear) line(`Средняя ${hundredths(mean(b, i, Math.min(j, b.end)))}`);
		if (p.earlier.length) line(`В среднюю входит и ${b.earlierPeriod.name}: ${p.earlier.map(m => m.text).join(' ')}`);
		for (const [from, marks] of [
			['С прежней страницы', p.brought.filter(m => m.day)],
			['Из другой школы', p.brought.filter(m => !m.day)]
		])
			if (marks.length)
				line(
					h(
						'details',
						h('summary', `${from}: ${marks.map(m => m.text).join(' ')}`),
						h('ul.history', marks, m => {
							const by = h('span.dim', `${initials(m.authorName)}, ${when(+m.recordedAtMs)}`);
							return h('li', h('b', m.text), m.day && ` ${dayText(m.day)}`, by);
						})
					)
				);
		const note = roll.comments?.[0],
			may = !grid.shut() && !final && onPage(p, b.cols[j].lesson.day);
		const big = typed || c.attPencil || sent(c.by) ? 'b.big.pencil' : 'b.big',
			// A phone has room for one line, and opens the rest.
			unfold = () => {
				if (mark.classList.toggle('unfolded')) mark.querySelector('.comment')?.focus();
				else grid.focus();
			};
		fill(
			mark,
			h(
				'h2',
				h('span', p.name),
				h(big, spelled(typed ? draft : text || c.att || '')),
				typed
					? h('button.quiet.phone', {onclick: () => write.commit(), onmousedown: e => e.preventDefault()}, 'Готово')
					: button(may ? 'Комментарий' : 'Подробнее', unfold, 'button.quiet.phone')
			),
			h('ul', lines),
			may ? comment(b.cols[j].lesson, p, note?.text || '') : note && h('p.said', note.text, hideLink(note))
		);
	}
	function comment(l, pupil, recorded) {
		const key = `comment/${page.id}/${l.place}/${pupil.id}`,
			href = `#/page/${page.id}/${l.place}`,
			forget = () => drafts.get(key) && drafts.remove(key);
		const oninput = () =>
			input.value.trim() === recorded
				? forget()
				: drafts.set(key, {value: input.value, what: `комментарий ${page.name}`, name: page.name, href, text: pupil.name});
		// Whoever leaves the field records it, also a draft that has come back.
		const onblur = () => {
			if (!drafts.get(key) || !document.hasFocus()) return;
			write.comment(input.value.trim());
			forget();
		};
		const onkeydown = e => {
			if (e.key !== 'Escape' && e.key !== 'Enter') return;
			e.preventDefault();
			if (e.key === 'Escape') forget();
			mark.classList.remove('unfolded');
			grid.go(grid.at.i + (e.key === 'Enter'), grid.at.j);
		};
		const input = h('input.comment', {
			placeholder: `Комментарий семье${isTouch ? '' : ' (К)'}`,
			'aria-label': 'Комментарий семье',
			maxlength: 500,
			value: drafts.get(key)?.value ?? recorded,
			oninput,
			onblur,
			onkeydown
		});
		return input;
	}
	function drawLesson() {
		const b = grid.book();
		if (lesson.classList.toggle('of-period', isFinal(b, grid.at.j))) return fill(lesson, results(b));
		if (lesson.firstChild !== box.parts[0]) fill(lesson, box.parts.slice(0, -1), planning.el, box.parts.at(-1));
		planning.draw();
		return box.draw();
	}
	// What stands under a lesson here, and not beside the week.
	function more(l, isOpen) {
		const b = grid.book(),
			may = !grid.shut();
		if (isOpen) return h('div.fold', works(l), planning.offer(), keys());
		if (l.day > today()) return page.may && b.mayBegin && [h('dt.sr', 'Задать'), h('dd', homeworkFor(page, lessons, grid.book, l), planning.offer())];
		const unchecked = (l.works || []).filter(w => !w.isVoided && w.workKind !== 'WORK_KIND_ANSWER' && !isHomework(w) && !w.checkedDay && !w.by);
		return [
			may &&
				unchecked.length > 0 &&
				h(
					'dd.checked',
					small('Проверка закончена', () => write.checked(l, unchecked))
				),
			page.may && h('dd', may && page.isMarked && works(l), planning.offer(), may && l.day === today() && keys())
		];
	}
	function works(l) {
		const [kind, weight] = kindAndWeight(WORKS[0][0]),
			// The lesson may have been recorded since these fields were drawn.
			now = () => grid.book().lessons.find(x => x.place === l.place),
			add = button('Добавить', () => write.addWork(now(), workOf(kind.value), +weight.value));
		return h('details.more', h('summary', 'Добавить работу в этот урок'), h('div.pair', kind, weight), h('p', add));
	}
	// Marks of a period: what stands beside them decides nothing for the teacher.
	function results(b) {
		if (!b.isMarked) return h('p', NO_MARKS);
		const {j} = grid.at,
			put = b.cells.filter(row => cellText(row[j])).length,
			due = b.pupils.filter((p, i) => cellText(b.cells[i][j]) || onPage(p, dayOf(b.cols[j]))),
			short = b.pupils.filter((p, i) => isShort(b, i) && due.includes(p)),
			owe = b.pupils.filter((p, i) => b.cells[i].some(c => c.marks.some(m => m?.text === DEBT)));
		const names = list => list.map(p => surname(b, p)).join(', '),
			other = isOverall(b.cols[j].period) ? 'не по расчёту' : `дальше ${String(scale.far / 100).replace('.', ',')} от средней`,
			far = b.cols[j].period?.periodKind === 'PERIOD_KIND_EXAM' ? '' : ` Если отметка ${other}, журнал спросит причину.`,
			no = grid.shut();
		return [
			h('h2', b.cols[j].period?.name || 'Итог', b.earlierPeriod && ', за полугодие'),
			h('p', no || `Н – ${WORDS[NOT_ASSESSED]}, О – ${WORDS[EXEMPT]}.${scale.far ? far : ''}`),
			h(
				'dl',
				!b.isSkipped && said('Отметки стоят', `у ${put} из ${due.length}`),
				short.length > 0 && said(`Отметок меньше ${b.minimum}`, names(short)),
				owe.length > 0 && said('Есть долг', names(owe))
			)
		];
	}
	// The first field that is empty: a topic from the plan needs no key.
	function openForm() {
		if (isFinal(grid.book(), grid.at.j) || grid.shut()) return;
		box.edit();
		const topic = el.querySelector('.topic');
		(topic.value.trim() ? el.querySelector('.hw') : topic).focus();
	}
	return {
		el,
		openForm,
		save: box.save,
		takeRoll: box.takeRoll,
		draw() {
			drawMark();
			drawLesson();
		},
		focus: what => (what === 'lesson' ? openForm() : el.querySelector('.comment')?.focus())
	};
}
