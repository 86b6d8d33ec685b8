// The journal page: grid.js draws it, writing.js records, panel.js stands beside. Here they meet the school's answer.
import {chooser, empty, go, h} from '../lib/ui.js';
import {addDays, dayText, spanText, today, when} from '../lib/dates.js';
import {call, timetable, watch, whole} from '../lib/api.js';
import {
	endsOf,
	gradeOf,
	grantsOf,
	holds,
	isEnd,
	me as self,
	paper,
	periodFor,
	periodsOf,
	periodTabs,
	refresh,
	school,
	subjectOf
} from '../lib/me.js';
import * as store from '../lib/store.js';
import {overlay} from '../lib/overlay.js';
import {makeBook} from '../lib/book.js';
import {ABSENT, DEBT, FAILED, LATE, PASSED, WORDS, numbersOf, scaleOf} from '../lib/marks.js';
import {makeGrid} from '../page/grid.js';
import {makeBeside} from '../page/beside.js';
import {isTouched, makeWriting} from '../page/writing.js';
import {makePanel} from '../page/panel.js';

// What was begun on any page, and is not recorded.
function begun() {
	for (const {name, left, pencil, forms} of store.pencils.values()) {
		if (left) return `Черновик ${name}`;
		if ([...pencil.values()].some(m => m.size)) return `Перекличка ${name} не записана`;
		if ([...forms.values()].some(isTouched)) return `Черновик урока ${name}`;
	}
	return '';
}

export default async function page(root, id, day, slot) {
	const day0 = +day || today(),
		mine = (...roles) => grantsOf(...roles).filter(g => g.page === id);
	// A page or a substitution may be younger than the sign-in.
	const isKnown = mine('ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE').some(g => holds(g, day0)),
		// A class teacher reads all pages of the class.
		owners = self.role === 'ROLE_CLASS_TEACHER' ? grantsOf(self.role) : [{}],
		[lists] = await Promise.all([Promise.all(owners.map(({classId}) => call('ListPages', {classId}))), isKnown || refresh()]),
		pages = lists.flatMap(list => list.pages || []);
	// Whoever has gone on keeps the address, the bar and the focus of that screen.
	if (!root.isConnected) return undefined;
	if (!id && !pages.length) return nothing(root, 'Журналов пока нет', 'Их открывает завуч.');
	if (!id) {
		id = pages[0].page;
		history.replaceState(null, '', `#/page/${id}`);
	}
	// One that is read, or held as a substitute, is not in the list.
	if (!pages.some(p => p.page === id)) pages.unshift(await call('GetPage', {page: id, fromDay: today(), toDay: today()}));

	const taught = mine('ROLE_SUBJECT_TEACHER'),
		given = mine('ROLE_SUBSTITUTE'),
		grants = given.length && !taught.some(g => holds(g)) ? given : taught;
	const state = store.pencils.get(id) || {pencil: new Map(), forms: new Map(), ids: new Map()};
	store.pencils.set(id, state);
	const me = {
		id,
		title: '',
		editing: '',
		may: grants.length ? {role: grants[0].role, grants} : null,
		...state,
		nextDays: lesson =>
			all
				.filter(p => p.day > lesson.day)
				.map(p => p.day)
				.slice(0, 5)
	};
	const here = pages.find(p => p.page === id),
		grade = gradeOf(here),
		period = periodFor(grade, day),
		isYear = !!period && isEnd(period);
	me.scale = scaleOf(subjectOf(here.subject));
	let planned = [],
		all = planned,
		busy = [],
		answer = null,
		locks = [],
		stopped = false,
		reading = false;

	async function load() {
		const from = period ? period.firstDay : school.year?.firstDay || 0,
			to = period && !isYear ? period.lastDay : 0;
		// The first portion has all final marks.
		answer = await (isYear ? call : whole)('GetPage', {page: id, fromDay: from, toDay: to});
		store.settle(id, answer.index);
	}
	// Lessons of the timetable: those that nobody has recorded yet are columns too. The journal tells of 62 days at once.
	async function loadPlan() {
		if (!me.may || isYear) return;
		const toDay = period?.lastDay < today() ? period.lastDay : addDays(today(), 21),
			read = teacher => timetable({teacher, fromDay: addDays(toDay, -61), toDay}),
			isHere = l => l.page?.page === id,
			// A substitute gives homework for lessons of the page's teacher too.
			[own, theirs, ofClass] = await Promise.all([
				read(),
				me.may.role === 'ROLE_SUBSTITUTE' && read(here.teachers?.[0]?.person),
				+here.classId ? timetable({classId: here.classId, fromDay: today(), toDay: today()}) : []
			]);
		busy = [...ofClass, ...own].filter(l => l.day === today() && !isHere(l));
		planned = own.filter(isHere).map(l => ({...l, lesson: +l.lesson ? l.lesson : idAt(l.day, l.slot)}));
		all = theirs ? theirs.filter(isHere) : planned;
	}
	// A period that is signed off is read, until somebody opens it again.
	async function loadLock() {
		if (me.may) locks = (await call('GetControl', {page: id})).pages[0].locks || [];
	}
	const lockOf = p => locks.find(l => l.period === p?.period);
	function idAt(d, s) {
		const key = `${d}/${s}`;
		if (!state.ids.has(key)) state.ids.set(key, store.newNumber());
		return state.ids.get(key);
	}
	const inPeriod = l => !period || (period.firstDay <= l.day && l.day <= period.lastDay);
	function book() {
		const b = makeBook(
			overlay(
				structuredClone(answer),
				store.entries().filter(e => e.page === id)
			),
			{
				planned: planned.filter(inPeriod),
				period,
				periods: isYear ? [...periodsOf(grade), ...endsOf(grade)] : [period],
				pencil: me.pencil
			}
		);
		b.title = me.title;
		b.locked = p => {
			const lock = lockOf(p);
			return (
				lock && !lock.openToDay && `Страница подписана ${when(+lock.recordedAtMs)}: только чтение. Открыть её может завуч.`
			);
		};
		b.mayBegin = !isYear && !b.locked(period) && grants.some(g => holds(g));
		return b;
	}

	await Promise.all([load(), loadPlan(), loadLock()]);
	if (!root.isConnected) return undefined;
	state.name = answer.className;
	me.title = `${answer.className}, ${answer.subjectName}`;
	head();
	if (!answer.pupils?.length)
		return nothing(root, 'Здесь ещё нет учеников', `Состав ${answer.className} записывает секретарь.`);

	let write, panel;
	const grid = makeGrid(book(), {
		may: me.may,
		scale: me.scale,
		leave: then => write.commit(then),
		moved: turned => {
			beside.hide();
			draw(turned);
		},
		key: e => write.key(e)
	});
	const beside = makeBeside(grid.td);
	const changed = turned => {
		if (turned) grid.show(book());
		draw(turned);
	};
	write = makeWriting(me, grid, beside, {changed, focusPanel: what => panel.focus(what)});
	// Without a timetable, or beside it, the teacher says which lesson it is.
	me.isBusy = at => busy.find(l => l.slot === at);
	me.begin = (at, then) => {
		const other = me.isBusy(at)?.page,
			begin = () => {
				then();
				planned.push({day: today(), slot: at, lesson: idAt(today(), at)});
				grid.show(book());
				grid.go(0, grid.column(`${today()}/${at}/0`));
			};
		if (!other) return begin();
		const subject = other.subjectName.replace(/^.(?=[а-яё])/, c => c.toLowerCase());
		return beside.choose(`В этот час у ${other.className} ${subject}. Всё равно начать?`, [['Начать', begin], ['Отмена']]);
	};
	panel = makePanel(me, grid, write);
	const pad = h(
		'div.pad',
		{role: 'group', 'aria-label': 'Отметки'},
		[...numbersOf(me.scale).reverse(), ...(me.scale.hasPass ? [PASSED, FAILED] : []), ABSENT, LATE, DEBT, '⌫', '↓'],
		k =>
			h(
				'button',
				{
					'aria-label': {'⌫': 'Стереть', '↓': 'Дальше', [DEBT]: 'Долг'}[k],
					title: WORDS[k],
					onmousedown: e => e.preventDefault(),
					onclick: () => (k === '⌫' ? write.erase() : k === '↓' ? grid.go(grid.at.i + 1, grid.at.j) : write.type(k))
				},
				k === DEBT ? '•' : k
			)
	);
	function draw(turned) {
		panel.draw(turned);
		me.tell();
	}
	me.tell = () => store.setPencil(grid.at.draft === undefined ? begun() : 'Черновик');
	root.append(...[note(), h('div.sheet', grid.el, panel.el), pad, beside.el, beside.live].filter(Boolean));
	grid.show(book());
	grid.begin();
	const b = grid.book(),
		asked = b.cols.findIndex(c => c.lesson?.day === day0 && (!slot || c.lesson.slot === +slot));
	const past = b.lessons.length ? b.cols.findLastIndex(c => c.lesson?.day <= day0) : b.end;
	grid.go(0, asked < 0 ? past : asked);
	if (state.left && write.offer(state.left)) state.left = null;
	draw(true);

	// A refusal often means that somebody was faster.
	let refusals = 0,
		newest = 0;
	const unwatch = store.watch(() => {
		if (!answer || stopped) return;
		changed(true);
		const mine = store.entries().filter(e => e.page === id),
			refused = mine.filter(e => e.state === 'refused').length;
		if (mine.some(e => e.state === 'recorded') || refused > refusals) again();
		refusals = refused;
	});
	// Reads the page anew, once for all that has changed meanwhile.
	async function again() {
		if (reading || stopped) return;
		reading = true;
		// If it fails, what was recorded stays drawn from the entry itself.
		const isRead = await load().then(
			() => true,
			() => false
		);
		reading = false;
		if (stopped) return;
		changed(true);
		if (isRead && newest > +answer.index) again();
	}
	const unlisten = watch({pages: [id], afterIndex: answer.index}, seen => {
		newest = seen && Math.max(newest, seen); // After a restore the old indexes may never come.
		if (!seen || seen > +answer.index) again();
	});
	// What is typed after a press of a button, or of nothing, still lands in the cell that is marked.
	const stray = e => {
		const at = document.activeElement;
		if (at === document.body || (/^\S$/.test(e.key) && at.matches('a, button, summary') && !at.closest('dialog, .pop'))) {
			grid.focus();
			write.key(e);
		}
	};
	document.addEventListener('keydown', stray);
	return () => {
		state.left = write.stop() || state.left;
		stopped = true;
		unwatch();
		unlisten();
		document.removeEventListener('keydown', stray);
		store.setPencil(begun());
	};

	// The page's name and period stand in the bar: two more pupils fit below.
	function head() {
		const pick = chooser(
			'Журнал',
			pages.map(p => [p.page, `${p.className}, ${p.subjectName}`]),
			id,
			p => go('page', p)
		);
		const places = periodTabs('page', id, grade, period),
			print = period && paper('page', id, period.period, undefined, me.may?.role);
		document.querySelector('.bar nav').after(h('div.pagehead', h('h1', pick), places, print));
	}
	function note() {
		const lock = lockOf(period),
			days = new Set(grants.map(g => (g.toDay ? spanText(g.fromDay, g.toDay) : `с ${dayText(g.fromDay)}`))),
			text = !me.may
				? ['Только чтение.', `Страницу ведёт ${answer.teachers?.map(t => t.name).join(', ') || 'пока никто'}.`]
				: me.may.role === 'ROLE_SUBSTITUTE'
					? ['Замена.', `Вы ведёте уроки ${[...days].join(', ')}.`]
					: lock
						? lock.openToDay
							? [`Открыта до конца дня ${dayText(lock.openToDay)}.`, lock.openReason]
							: ['Период подписан.', 'Открыть страницу для исправления может завуч.']
						: null;
		return text && h('p.rule', h('b', text[0]), ' ', h('span', text[1]));
	}
}
const nothing = (root, title, text) => root.append(empty(title, text, h('a', {href: '#/today'}, 'К урокам сегодня')));
