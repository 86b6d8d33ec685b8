// Beside the table: this mark with its history, and below it this lesson.
import {button, chooser, fill, h, hundredths, initials, join, select, small} from '../lib/ui.js';
import {dayText, shortDay, today, until, weekday, WEEKDAY, when} from '../lib/dates.js';
import {history} from '../lib/history.js';
import * as store from '../lib/store.js';
import {WORKS, cellText, isFinal, isShort, mean, onPage, rollAt, surname, nameOf} from '../lib/book.js';
import {ABSENT, ATT, DEBT, EXEMPT, FAILED, LATE, NOT_ASSESSED, PASSED, WORDS, rangeOf, spelled} from '../lib/marks.js';
import {isPast, lessonLimit, markLimit} from '../lib/limits.js';
import {isTouched} from './writing.js';

const KEYS = {
	Н: 'не был',
	О: 'опоздал',
	'.': WORDS[DEBT],
	К: 'комментарий',
	Д: 'задание',
	Esc: 'не записывать',
	Delete: 'стереть запись',
	'Ctrl Z': 'отменить'
};
const SENT = {saving: 'записывается…', waiting: 'ждёт сети'};
const sent = by => by && SENT[by.state];

export function makePanel(page, grid, write) {
	const isTouch = matchMedia('(pointer: coarse)').matches,
		{scale} = page,
		first = {
			...(scale.highest && {[rangeOf(scale)]: 'отметка'}),
			...(scale.hasPass && {'+ −': `${WORDS[PASSED]}, ${WORDS[FAILED]}`})
		},
		keys = () => h('p.keys', Object.entries({...first, ...KEYS}), ([k, t]) => h('span', h('kbd', k), ' ', t));
	const mark = h('section.cellbox'),
		lesson = h('section.lessonbox'),
		el = h('aside.panel', {'aria-label': 'Урок и отметка'}, mark, lesson, page.may && grid.book().mayBegin && begin());

	function begin() {
		const taken = grid.book().lessons.flatMap(l => (l.day === today() ? l.slot : [])),
			free = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].filter(n => !taken.includes(n)),
			slots = free.map(n => [n, `${n}-й урок`]),
			slot = chooser(
				'Номер урока',
				slots,
				free.find(n => !page.isBusy(n))
			),
			go = () =>
				page.begin(+slot.value, () => {
					box.open = false;
				}),
			title = taken.length ? 'Добавить урок сегодня' : 'Урок сегодня',
			box = h('details', {open: !taken.length}, h('summary', title), h('p.pair', slot, button('Начать урок', go)));
		return h(
			'section',
			box,
			page.may.role === 'ROLE_SUBJECT_TEACHER' && h('p', h('a', {href: `#/topics/${page.id}`}, 'Тематический план'))
		);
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
		const line = (...x) => lines.push(h('li', x)),
			warn = text => lines.push(h('li.warn', text)),
			first = c.marks.find(Boolean),
			text = cellText(c),
			roll = rollAt(b, i, j);
		if (typed)
			line('Не записано: ', h('kbd', isTouch ? '↓' : 'Enter'), ' запишет, ', h('kbd', isTouch ? '⌫' : 'Esc'), ' сотрёт');
		else if (c.refused)
			lines.push(h('li.bad', h('b', 'Не записано. '), c.refused.by.why), h('li', button('Понятно, убрать', write.drop)));
		else if (sent(c.by)) line(c.by.state === 'waiting' ? 'Ждёт сети в этом браузере' : 'Записывается…');
		else if (c.attPencil) line('Не записано: закончите перекличку');
		else if (text) line(first.recordedAtMs ? `Записано ${when(+first.recordedAtMs)}` : 'Записано');
		else if (grid.shut()) line(grid.shut());
		else line(c.att ? WORDS[c.att] : 'Отметки нет');
		if (first?.timeliness === 'TIMELINESS_LATE') warn('Позже срока');
		if (text && roll.att === ABSENT && !final) warn('Пропуск урока, а отметка есть: завуч это увидит');
		if (text && !typed && c.marks.some(m => m?.corrections))
			line(
				small('Что было раньше', async e => {
					const place = e.target.parentNode;
					fill(place, await history(c.marks.filter(m => m?.corrections).map(m => m.ref)).catch(error => error.message));
				})
			);
		if (final && isShort(b, i)) warn(`В этом периоде отметок меньше ${b.minimum}`);
		lines.push(h(b.isYear ? 'li' : 'li.phone', `Средняя ${hundredths(mean(b, i, Math.min(final ? j : b.end, b.end)))}`));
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
		const big = typed || c.attPencil || sent(c.by) ? 'b.big.pencil' : 'b.big';
		fill(
			mark,
			h('h2', h('span', p.name), h(big, spelled(typed ? draft : text || c.att || ''))),
			h('ul', lines),
			may
				? h('input.comment', {
						placeholder: `Комментарий семье${isTouch ? '' : ' (К)'}`,
						'aria-label': 'Комментарий семье',
						maxlength: 500,
						value: note?.text || '',
						onkeydown: back,
						onchange: e => write.comment(e.target.value.trim())
					})
				: note && h('p.said', note.text)
		);
	}
	function drawLesson() {
		const b = grid.book(),
			{j} = grid.at;
		if (isFinal(b, j)) return fill(lesson, results(b));
		const l = b.cols[j].lesson,
			f = write.formOf(l),
			may = !grid.shut(),
			isDone = l.isHeld && l.topic && l.attendanceTaken && !page.pencil.get(l.place)?.size && !isTouched(f),
			open = may && (!isDone || page.editing === l.place);
		if (!lesson.contains(document.activeElement) || !document.activeElement.matches('textarea, input, select, summary'))
			fill(
				lesson,
				h('h2', h('span', `${WEEKDAY[weekday(l.day)]}, ${dayText(l.day)}`), h('span.dim', `${l.slot}-й урок`)),
				l.refused && refusal(b, l, open),
				open ? form(l, f) : facts(b, l, may)
			);
		return drawRoll();
	}
	// What was written stands in the fields again, or here: so it can be read, and copied.
	function refusal(b, l, isInFields) {
		const taken = l.refused.events.map(e => e.attendanceTaken).find(Boolean),
			roll = taken && rollText(b, {attendanceTaken: true, attendance: taken.exceptions}),
			texts = isInFields ? [] : store.textsIn(l.refused);
		const drop = () => {
			page.forms.delete(l.place);
			page.pencil.delete(l.place);
			store.dismiss(l.refused);
		};
		return h('p.bad', h('b', 'Не записано. '), join([l.refused.why, roll, ...texts], ' '), ' ', small('Понятно, убрать', drop));
	}
	function form(l, f) {
		const keep = key => e => {
				f[key] = e.target.value;
				page.tell();
			},
			days = new Set([+f.dueDay, ...page.nextDays(l)]),
			limit = lessonLimit(l.day);
		return h(
			'form',
			{
				onsubmit: e => {
					e.preventDefault();
					write.saveLesson();
				},
				onkeydown: e => {
					if (e.ctrlKey && e.key === 'Enter') write.saveLesson();
					back(e);
				}
			},
			l.day < today() &&
				h(
					'p.warn',
					!l.isHeld ? 'Урок не записан. ' : !l.topic ? 'Тема не записана. ' : !l.attendanceTaken ? 'Переклички не было. ' : '',
					isPast(limit) ? 'Срок прошёл.' : `Срок – ${until(limit)}.`
				),
			h('div.roll'),
			h(
				'label',
				'Тема ',
				l.planTopic && h('span.dim', 'из плана'),
				h('textarea.topic', {rows: 2, maxlength: 500, value: f.topic, oninput: keep('topic')})
			),
			h(
				'label',
				'Домашнее задание',
				h('textarea.hw', {
					rows: 2,
					maxlength: 2000,
					value: f.homework,
					placeholder: 'Например: § 51, упр. 252',
					oninput: keep('homework')
				})
			),
			h(
				'label.line',
				'к уроку',
				select(
					[...days].sort().map(d => [d, shortDay(d)]),
					{onchange: keep('dueDay')},
					+f.dueDay
				)
			),
			h('button.go', 'Записать урок', h('kbd', 'Ctrl'), h('kbd', 'Enter')),
			works(l),
			h('p.dim', `Срок темы и задания – ${until(limit)}, остального – ${until(markLimit(l.day))}.`),
			keys()
		);
	}
	// A work of this lesson; or one of a lesson to come, which this lesson announces.
	function works(l, day = l.day) {
		const kinds = WORKS.map((w, i) => [i, w[3]]),
			days = [...new Set([l.day, ...page.nextDays(l), day])],
			weights = [1, 2, 3, 4, 5].map(n => [n, `вес ${n}`]);
		const whenText = d => (d === l.day ? 'на этом уроке' : `объявить на ${shortDay(d)}`),
			weight = chooser('Вес', weights, WORKS[0][1]),
			kind = chooser('Вид работы', kinds, 0, i => {
				weight.value = WORKS[i][1];
			}),
			on = chooser(
				'Когда',
				days.map(d => [d, whenText(d)]),
				day
			),
			add = button('Записать', () => write.addWork(l, WORKS[kind.value], +weight.value, +on.value));
		return h('details.more', h('summary', 'Добавить работу'), h('div.pair', kind, weight), h('div.pair', on, add));
	}
	const said = (title, text) => [h('dt', title), [text].flat().map(x => h('dd', x))];
	// What was recorded is read, and can be put right in place.
	function facts(b, l, may) {
		const list = (l.works || []).filter(w => !w.isVoided),
			unchecked = list.filter(w => w.workKind !== 'WORK_KIND_ANSWER' && !w.checkedDay && !w.by),
			homework = (l.homework || []).filter(x => x.text);
		if (l.day > today()) {
			const last = b.lessons.findLast(x => x.isHeld && x.day <= today() && !isPast(lessonLimit(x.day)));
			return h(
				'dl',
				l.planTopic && said('Тема по плану', l.planTopic),
				due(b, l),
				page.may && b.mayBegin && h('dd', last ? works(last, l.day) : 'Контрольную объявляют на уроке до неё.')
			);
		}
		const work = w => [
				join([nameOf(w), `вес ${w.weight || 1}`, w.marks === 2 && 'две отметки']),
				w.checkedDay && h('span.dim', `, проверена ${dayText(w.checkedDay)}`)
			],
			task = x => [x.text, x.dueDay && h('span.dim', ` к ${shortDay(x.dueDay)}`)],
			checked = small('Проверка закончена', () => write.checked(l, unchecked));
		return h(
			sent(l.by) ? 'dl.pencil' : 'dl',
			sent(l.by) && h('dd', `Урок ${sent(l.by)}`),
			said('Тема', l.topic || 'Не записана'),
			due(b, l),
			list.length > 0 && said(list.length > 1 ? 'Работы' : 'Работа', list.map(work)),
			may && unchecked.length > 0 && h('dd', checked),
			said('Задано', homework.length ? homework.map(task) : 'Не записано'),
			said('Перекличка', rollText(b, l)),
			(l.notes || []).map(n => said('Заметка', n.text)),
			may && h('dd.do', small(homework.length ? 'Исправить тему или задание' : 'Записать задание', edit)),
			may && l.day === today() && h('dd', works(l), keys())
		);
	}
	const due = (b, l) => {
		const list = b.lessons.flatMap(x => x.homework || []).filter(x => x.dueDay === l.day && x.text);
		return (
			list.length > 0 &&
			said(
				'К этому уроку',
				list.map(x => x.text)
			)
		);
	};
	function edit() {
		page.editing = grid.book().cols[grid.at.j].lesson.place;
		drawLesson();
		el.querySelector('.hw')?.focus();
		return true;
	}
	function rollText(b, l) {
		if (!l.attendanceTaken) return 'Не записана';
		const names = code =>
			(l.attendance || [])
				.filter(a => ATT[a.code] === code)
				.map(a => b.pupils.find(p => p.id === a.pupil))
				.filter(Boolean)
				.map(p => surname(b, p))
				.join(', ');
		return join([names(ABSENT) && `Нет: ${names(ABSENT)}`, names(LATE) && `Опоздали: ${names(LATE)}`], '. ') || 'Все на месте';
	}
	function drawRoll() {
		const box = lesson.querySelector('.roll'),
			b = grid.book(),
			l = b.cols[grid.at.j].lesson;
		if (!box || !l) return;
		const pencil = [...(page.pencil.get(l.place) || new Map()).values()],
			isTaken = l.attendanceTaken && !pencil.length,
			codes = isTaken ? (l.attendance || []).map(a => ATT[a.code]) : pencil,
			n = codes.filter(c => c === ABSENT).length,
			late = codes.length - n;
		const found = join([n && `нет ${n}`, late && `опоздали ${late}`]);
		fill(
			box,
			h('span', 'Перекличка', h('b', found || (isTaken ? 'все на месте' : 'не записана'))),
			isTaken
				? h('span.dim', sent(l.rollBy) || 'записана')
				: h('button', {onclick: () => write.takeRoll(l)}, found ? 'Записать' : 'Все на месте')
		);
	}
	// Marks of a period: what stands beside them decides nothing for the teacher.
	function results(b) {
		const {j} = grid.at,
			put = b.cells.filter(row => cellText(row[j])).length,
			short = b.pupils.filter((p, i) => isShort(b, i)),
			owe = b.pupils.filter((p, i) => b.cells[i].some(c => c.marks.some(m => m?.text === DEBT)));
		const names = list => list.map(p => surname(b, p)).join(', '),
			far = ` Если отметка дальше ${String(scale.far / 100).replace('.', ',')} от средней, журнал спросит причину.`,
			no = grid.shut();
		return [
			h('h2', b.cols[j].period?.name || 'Итог'),
			h('p', no || `Н – ${WORDS[NOT_ASSESSED]}, О – ${WORDS[EXEMPT]}.${scale.far ? far : ''}`),
			h(
				'dl',
				said('Отметки стоят', `у ${put} из ${b.pupils.length}`),
				short.length > 0 && said(`Отметок меньше ${b.minimum}`, names(short)),
				owe.length > 0 && said('Есть долг', names(owe))
			)
		];
	}
	function back(e) {
		const isNext = e.key === 'Enter' && e.target.matches('.comment');
		if (e.key === 'Escape' || isNext) {
			e.preventDefault();
			if (!isNext) e.target.value = e.target.defaultValue;
			grid.go(grid.at.i + isNext, grid.at.j);
		}
	}
	return {
		el,
		draw(turned) {
			drawMark();
			if (turned || isFinal(grid.book(), grid.at.j)) drawLesson();
			else drawRoll();
		},
		focus(what) {
			const f = el.querySelector(what),
				b = grid.book();
			if (!f && what === '.hw' && !isFinal(b, grid.at.j) && !grid.shut()) return edit();
			if (f) f.focus();
			return !!f;
		}
	};
}
