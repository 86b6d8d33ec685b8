// The table of a journal page. It draws, and moves the cursor; it knows nothing of recording.
// The cursor stands on a pupil and a column, not on a place: a page that is read anew never moves it.
import {fill, h, hundredths, join} from '../lib/ui.js';
import {dayInput, dayText, month, today, WD, weekday, WEEKDAY} from '../lib/dates.js';
import {called, cellText, dayOf, isFinal, isHomework, onPage, shut, workOf} from '../lib/book.js';
import {isShort, mean} from '../lib/book_means.js';
import {DEBT, FAILING, WORDS, markText, rankOf} from '../lib/marks.js';
import {MONTH} from '../lib/words.js';
import {awayText} from './days_away.js';

// id: of the page. may: who may write. leave(next) is asked before the cursor moves, and may keep it; moved(turned) hears when it has.
export function makeGrid(first, {id, may, scale, leave, moved, key}) {
	const at = {i: 0, j: 0, draft: undefined}; // draft: what is typed in the cursor's cell, and not sent
	let b = first,
		td = [],
		avg = [],
		rows = [],
		heads = [],
		days = [],
		drawn = [],
		before = [],
		// Only the cursor's lesson is shown, as a phone has room for.
		isNarrow = false,
		shape = '';
	const thead = h('thead'),
		body = h('tbody'),
		last = () => b.cols.length - 1,
		column = key => b.cols.findIndex(c => c.key === key),
		place = () => ({pupil: b.pupils[at.i].id, key: b.cols[at.j].key}),
		find = ({pupil, key}) => [b.pupils.findIndex(p => p.id === pupil), column(key)];
	const el = h('table.grid', {role: 'grid', 'aria-label': b.title}, thead, body),
		wrap = h('div.gridwrap', el);
	el.addEventListener('keydown', key);
	el.addEventListener('mousedown', e => {
		const cell = e.target.closest('td');
		if (cell && cell.pos) {
			e.preventDefault();
			go(cell.pos.i, cell.pos.j ?? at.j);
		}
	});

	const when = lesson => (lesson.day > today() ? 'future' : lesson.day === today() ? 'today' : '');
	const remoteOn = lesson => b.remoteDays?.find(remote => remote.day === lesson.day);
	const plannedAt = ({lesson}) => (lesson?.day > today() ? lesson.announced?.[0] : undefined);
	// The heading of homework leads to its photos. Enter on that link is no key of the table.
	function workName(lesson, work) {
		const name = workOf(work.workKind)[4];
		if (!isHomework(work)) return name;
		const href = `#/page/${id}/${lesson.day}/photos/${work.work}`,
			stop = e => e.stopPropagation();
		return h('a.photos', {href, title: 'Сданные работы', onclick: stop, onkeydown: e => e.key === 'Enter' && stop(e)}, name);
	}

	// Three lines of heads: month, day, work. A lesson with two works has two columns under one day. A year has no lessons,
	// and one line.
	function build() {
		const months = h('tr', h('th.who', {rowspan: !b.isYear && 3}, 'Ученик')),
			dayRow = b.isYear ? months : h('tr'),
			rowspan = !b.isYear && 2,
			workRow = h('tr');
		const count = new Map(),
			works = b.cols.filter(c => c.lesson);
		for (const c of works) count.set(month(c.lesson.day), (count.get(month(c.lesson.day)) || 0) + 1);
		for (const [m, n] of count) months.append(h('th.month', {colspan: n}, h('span', MONTH[m + 1][n > 1 ? 'name' : 'short'])));
		days = b.lessons.map(l => {
			const j = b.cols.findIndex(c => c.lesson === l);
			return h(
				'th',
				{class: `day ${when(l)}`, colspan: b.cols.filter(c => c.lesson === l).length, onclick: () => go(at.i, j)},
				remoteOn(l) ? h('span.remote', 'дист') : h('span', WD[weekday(l.day)]),
				h('b', l.day % 100)
			);
		});
		heads = works.map((c, j) => {
			const planned = plannedAt(c),
				work = c.work || planned;
			return h(
				'th',
				{class: `work ${when(c.lesson)}${c.two ? ' two' : ''}${planned ? ' planned' : ''}`, onclick: () => go(at.i, j)},
				work ? [h('span', workName(c.lesson, work)), h('span', work.weight > 1 ? `×${work.weight}` : '')] : h('span.sr', 'ответы')
			);
		});
		dayRow.append(...days);
		workRow.append(...heads);
		if (!b.isYear && b.isMarked) months.append(h('td.month.corner', {colspan: b.cols.length - works.length + 1}));
		for (let j = works.length; j <= last(); j++) {
			if (j === b.end)
				dayRow.append(
					h('th.avg', {rowspan, title: b.isYear ? 'Средняя отметок за четверти' : `Средняя ${b.earlierPeriod ? 'за полугодие ' : ''}с учётом веса работ`}, h('b', 'Ср.'))
				);
			heads.push(h('th.final', {rowspan, onclick: () => go(at.i, j)}, h('b', b.isMarked ? b.cols[j].period?.short || 'Итог' : 'Уроков нет')));
			dayRow.append(heads[j]);
		}
		fill(thead, months, !b.isYear && [dayRow, workRow]);
		td = b.pupils.map(() => []);
		avg = b.pupils.map(() => h('td.avg'));
		rows = [];
		drawn = [];
		fill(body, b.pupils, (p, i) => {
			rows[i] = h(
				'tr',
				h(
					'th.who',
					{title: p.name, onclick: () => go(i, at.j)},
					h('span.no', i + 1),
					p.isHidden ? h('span.name.nameless', p.name.replace(/,\s/, ', ')) : h('span.name', called(b.pupils, p)),
					awayText(b, p) && h('small.away', ` ${awayText(b, p)}`)
				)
			);
			for (let j = 0; j <= last(); j++) {
				td[i][j] = h('td', {role: 'gridcell', tabindex: -1});
				td[i][j].pos = {i, j};
				if (j === b.end) rows[i].append(avg[i]);
				rows[i].append(td[i][j]);
			}
			return rows[i];
		});
		before = [];
		if (only()) keepLesson(only());
	}
	const only = () => isNarrow && b.cols[at.j]?.lesson;
	// The other cells still exist, so the rest of this file need not know. The last marks and the mean stand in their place.
	function keepLesson(lesson) {
		const own = b.cols.flatMap((c, j) => (c.lesson === lesson ? j : [])),
			day = lesson.day === today() ? 'Сегодня' : dayInput(lesson.day).slice(0, 5),
			title = j => h('th.mine', b.cols[j].work ? workName(lesson, b.cols[j].work) : day);
		fill(thead, h('tr', h('th.who', 'Ученик'), b.isMarked && [own.length < 3 && h('th.before', 'Было'), h('th.avg', 'Ср.')], own.map(title)));
		rows.forEach((row, i) => {
			before[i] = h('td.before');
			before[i].pos = avg[i].pos = {i};
			fill(row, row.firstChild, b.isMarked && [own.length < 3 && before[i], avg[i]], own, j => td[i][j]);
		});
	}
	// Heads that say something new without a new column: a topic, a roll call that is missing.
	function headings() {
		b.lessons.forEach((l, n) => {
			const open = l.day <= today() && !l.attendanceTaken && !l.isRefused && l.timeliness !== 'TIMELINESS_IMPORTED';
			days[n].title = `${WEEKDAY[weekday(l.day)]}, ${dayText(l.day)}${remoteOn(l) ? ', дистанционно' : ''}. ${l.topic || ''}`;
			b.cols.forEach((c, j) => c.lesson === l && heads[j].classList.toggle('open', open));
		});
	}

	function paint(i, j) {
		const c = b.cells[i][j],
			here = i === at.i && j === at.j,
			draft = here ? at.draft : undefined,
			typed = draft !== undefined;
		const {lesson} = b.cols[j];
		const state = c.by?.state,
			roll = c.attBy?.state;
		const shown = typed ? draft : c.refused && !cellText(c) ? markText(c.refused.mark) : cellText(c);
		const old = typed
			? cellText(c)
			: join(
					c.marks.map(m => m?.was),
					'/'
				);
		const isLate = !typed && c.marks.some(m => m?.timeliness === 'TIMELINESS_LATE' && !m.extendedLater),
			fixed = c.marks.some(m => m?.corrections) && !old;
		const cls = join(
			[
				lesson ? when(lesson) : 'final',
				onPage(b.pupils[i], dayOf(b.cols[j])) ? shut(b, may, j) && 'shut' : 'shut off-page',
				(typed || state === 'saving') && 'pencil',
				state === 'waiting' && 'waiting',
				(c.attPencil || roll === 'saving') && 'rollpencil',
				roll === 'waiting' && 'rollwaiting',
				c.refused && (c.refused.by.conflict && cellText(c) ? 'differs' : 'refused'),
				isLate && 'late',
				(c.comments || fixed) && 'note',
				b.cols[j].two && 'two',
				here && 'here'
			],
			' '
		);
		// In a year each quarter has its own mean, beside its mark.
		const own = b.isYear && j < b.end && c.mean > 0 && hundredths(c.mean);
		const now = `${cls}|${shown}|${old}|${c.att || ''}|${own}`;
		if (drawn[i]?.[j] === now) return;
		(drawn[i] ||= [])[j] = now;
		const cell = td[i][j];
		cell.className = cls;
		// The former mark is drawn by the style sheet: read aloud, «3» and «4» side by side would be 34.
		fill(
			cell,
			c.att && h('em', c.att),
			old && old !== shown && h('s', {'data-v': old === DEBT ? '•' : old}),
			shown && h(shown === DEBT ? 'b.debt' : 'b', shown === DEBT ? '•' : shown),
			own && h('i.own', {'data-v': own})
		);
		if (here) label(cell, i, j);
	}
	// What is seen comes first, then what it means.
	const say = (cell, c) =>
		join([cell.textContent || 'пусто', c.att && WORDS[c.att], WORDS[cellText(c)], c.refused && 'не записано']);
	const label = (cell, i, j) => {
		const place = isFinal(b, j)
			? b.cols[j].period?.name || 'итог'
			: `${dayText(b.cols[j].lesson.day)}${b.cols[j].work ? `, ${workOf(b.cols[j].work.workKind)[3]}` : ''}`;
		cell.setAttribute('aria-label', `${b.pupils[i].name}, ${place}: ${say(cell, b.cells[i][j])}`);
	};
	function means(i) {
		const n = mean(b, i);
		if (before[i]) {
			const first = b.cols.findIndex(c => c.lesson === only());
			before[i].textContent = join(b.cells[i].slice(0, first).map(cellText).join('/').split('/').filter(Number).slice(-3), ' ');
		}
		avg[i].textContent = hundredths(n);
		avg[i].classList.toggle('low', n > 0 && rankOf(n, scale) === FAILING);
		avg[i].title = isShort(b, i) ? `Отметок меньше ${b.minimum}` : '';
	}

	// Draws what has changed; the table itself only if its pupils or columns have.
	function show(book) {
		const was = place(),
			// eslint-disable-next-line no-restricted-syntax -- The focus belongs to the cursor, whose column may be gone.
			had = wrap.contains(document.activeElement);
		b = book;
		const [i, j] = find(was);
		if (i < 0 || j < 0) at.draft = undefined;
		Object.assign(at, {i: Math.max(0, i), j: j < 0 ? Math.min(at.j, last()) : j});
		const columns = b.cols.map(c => [c.key, c.weight, c.two, c.lesson?.slot, plannedAt(c)?.ref]),
			next = JSON.stringify([b.pupils.map(p => [p.id, p.away]), columns, today(), only()?.place]);
		if (next !== shape) {
			shape = next;
			build();
			mark(true);
			td[at.i][at.j].tabIndex = 0;
		}
		el.classList.toggle('ends', !b.lessons.length || !shut(b, may, last()));
		el.classList.toggle('year', b.isYear);
		el.classList.toggle('one', !!only());
		headings();
		b.pupils.forEach((p, i) => {
			for (let j = 0; j <= last(); j++) paint(i, j);
			if (b.isMarked) means(i);
		});
		if (had && !wrap.contains(document.activeElement)) focus();
	}

	const mark = on => {
		for (const x of [rows[at.i], heads[at.j], days[b.lessons.indexOf(b.cols[at.j].lesson)]])
			if (x) x.classList.toggle('here', on);
	};
	function go(i, j, force) {
		// What is typed beside the table is recorded where the cursor still stands.
		if (!wrap.contains(document.activeElement)) document.activeElement.blur();
		i = Math.max(0, Math.min(b.pupils.length - 1, i));
		j = Math.max(0, Math.min(last(), j));
		// At the edge of the table the cursor stays, and its mark is recorded all the same.
		if (!force && !leave(() => go(i, j, true))) return;
		const turned = at.j !== j,
			old = {...at};
		mark(false);
		td[old.i][old.j].tabIndex = -1;
		Object.assign(at, {i, j, draft: old.i === i && old.j === j ? at.draft : undefined});
		if (turned && isNarrow) show(b);
		mark(true);
		paint(old.i, old.j);
		paint(i, j);
		td[i][j].tabIndex = 0;
		label(td[i][j], i, j);
		moved(turned);
		focus();
		reveal(td[i][j]);
	}
	const focus = () => td[at.i][at.j].focus({preventScroll: true});
	// Sticky heads hide what scrollIntoView calls visible. The last column is sticky itself.
	function reveal(cell, inline = 'nearest') {
		const sides =
			cell.classList.contains('final') || only()
				? [0, 0]
				: [avg[0].offsetWidth + td[0][last()].offsetWidth, rows[0].firstChild.offsetWidth];
		wrap.style.scrollPadding = `${thead.offsetHeight}px ${sides[0]}px 12px ${sides[1]}px`;
		cell.scrollIntoView({block: 'nearest', inline});
	}
	function begin() {
		el.style.setProperty('--who', `${rows[0].firstChild.offsetWidth + 4}px`);
		wrap.scrollLeft = 9999;
	}
	return {
		el: wrap,
		at,
		show,
		go,
		focus,
		paint: () => paint(at.i, at.j),
		td: () => td[at.i][at.j],
		book: () => b,
		cell: () => b.cells[at.i][at.j],
		shut: () => shut(b, may, at.j),
		place,
		find,
		column,
		begin,
		narrow(is) {
			isNarrow = is;
			show(b);
			begin();
			// A phone has room for a few columns: those before the cursor matter more than the lessons to come.
			// The cursor's lesson may have further columns, for its works.
			const {lesson} = b.cols[at.j];
			if (wrap.offsetWidth < 640) reveal(td[at.i][lesson ? b.cols.findLastIndex(c => c.lesson === lesson) : at.j], 'end');
			reveal(td[at.i][at.j]);
		}
	};
}
