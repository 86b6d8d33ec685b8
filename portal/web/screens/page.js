// The journal page: model.js knows it, grid.js draws it, writing.js records, panel.js stands beside. Here they meet.
import {button, chooser, empty, go, h, keepYear, redirect} from '../lib/ui.js';
import {dayText, spanText, today} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {grantsOf, holds, inYear, isHeadOrDeputy, me as self, ofDay, ownPages, paper, refresh, school, overallOf} from '../lib/me.js';
import {periodTabs} from '../lib/period_tabs.js';
import * as drafts from '../lib/drafts.js';
import {isClosed} from '../lib/years.js';
import {makeGrid} from '../page/grid.js';
import {makeHints} from '../page/absent.js';
import {makeBeside} from '../page/beside.js';
import {makeLessons} from '../page/lesson.js';
import {CLOSED, openPage} from '../page/model.js';
import {makeSignature} from '../page/signature.js';
import {makeWriting} from '../page/writing.js';
import {makePanel} from '../page/panel.js';
import {NARROW, makePhone} from '../page/phone.js';

export default async function page(root, id, day, slot, work) {
	const day0 = +day || today(),
		mine = (...roles) => grantsOf(...roles).filter(g => g.page === id);
	// A page or a substitution may be younger than the sign-in.
	const isKnown = () => mine('ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE').some(g => holds(g, day0)),
		// A class teacher reads all pages of the class.
		ofClass = async ({classId}) => (await call('ListPages', {classId, ...ofDay()})).pages || [],
		reading = self.role === 'ROLE_CLASS_TEACHER' ? Promise.all(grantsOf(self.role).map(ofClass)) : ownPages(),
		pages = (await Promise.all([reading, id && !isKnown() && refresh()]))[0].flat();
	// Whoever has gone on keeps the address, the bar and the focus of that screen.
	if (!root.isConnected) return undefined;
	if (!id && isHeadOrDeputy(self.role)) return redirect('#/journals');
	if (!id && !pages.length) return nothing(root, 'Журналов пока нет', 'Их открывает завуч.');
	if (!id) {
		id = pages[0].page;
		history.replaceState(null, '', keepYear(`#/page/${id}`));
		if (!isKnown()) await refresh();
	}
	// One that is read, or held as a substitute, is not in the list.
	const on = mine('ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE')[0]?.fromDay || today();
	if (!pages.some(p => p.page === id)) pages.unshift(await call('GetPage', {page: id, fromDay: on, toDay: on}));
	// The address of a page chooses its year.
	const {year} = pages[0];
	if (year && year !== school.year?.year && root.isConnected) return redirect(inYear(year, location.hash));

	const here = pages.find(p => p.page === id);
	if (day === 'signed') return (await import('../page/signed.js')).default(root, here, slot);
	if (slot === 'photos') return (await import('../checking/screen.js')).default(root, here, day0, work);

	const me = await openPage(here, day),
		{period} = me;
	if (!root.isConnected) return undefined;
	const unplace = head(),
		signature = makeSignature(me, note());
	if (!me.answer().pupils?.length) {
		const plan = me.may && h('p', h('a', {href: `#/topics/${id}`}, 'Тематический план'));
		root.append(signature.el);
		nothing(root, 'Здесь ещё нет учеников', `Состав ${me.name} записывает секретарь.`, plan);
		return unplace;
	}

	let write, panel, phone;
	const lessons = makeLessons(me),
		grid = makeGrid(me.book(), {
			id,
			may: me.may,
			scale: me.scale,
			leave: then => write.commit(then),
			moved: () => {
				beside.hide();
				draw();
			},
			key: e => write.key(e)
		});
	const beside = makeBeside(grid.td),
		hints = makeHints(me, grid, draw);
	const changed = turned => {
		if (turned) grid.show(me.book());
		signature.update();
		draw();
	};
	write = makeWriting(me, lessons, grid, beside, {changed, focusPanel: what => panel.focus(what), save: () => panel.save()});
	// Without a timetable, or beside it, the teacher says which lesson it is.
	function begin(on, at, then) {
		const other = me.busyAt(on, at)?.page,
			add = () => {
				then();
				me.add(on, at);
				grid.show(me.book());
				grid.go(0, grid.column(`${on}/${at}/0`));
				phone.turn('pupils');
			};
		if (!other) return add();
		const subject = other.subjectName.replace(/^.(?=[а-яё])/, c => c.toLowerCase());
		return beside.choose(`В этот час у ${other.className} ${subject}. Всё равно начать?`, [['Начать', add], ['Отмена']]);
	}
	const toPupils = () => phone.turn('pupils');
	panel = makePanel(me, lessons, grid, write, {
		begin,
		offer: hints.offer,
		ask: beside.choose,
		changed: () => changed(true),
		saved: toPupils,
		toPupils: () => button('Изменить', toPupils, 'button.phone')
	});
	phone = makePhone(me, grid, write, panel, hints.offer);

	// The mark that is typed in the cursor's cell is a draft like any other.
	const markKey = `mark/${id}`,
		left = drafts.get(markKey)?.value;
	let typed = '';
	function draw() {
		panel.draw();
		phone.draw();
		hints.draw();
		const {i, j, draft} = grid.at,
			value = draft ? {...grid.place(), text: draft} : null,
			now = value ? JSON.stringify(value) : '';
		if (now === typed) return;
		typed = now;
		const {pupils, cols} = grid.book(),
			href = `#/page/${id}/${cols[j].lesson?.place || day || today()}`;
		if (value) drafts.set(markKey, {value, what: `отметка ${me.name}`, name: me.name, href, text: `${pupils[i].name}: ${draft}`});
		else drafts.remove(markKey);
	}
	document.querySelector('.bar .pagehead').after(phone.head);
	root.append(...[signature.el, phone.due, h('div.sheet', grid.el, panel.el), ...phone.parts, beside.el, beside.live].filter(Boolean));
	grid.show(me.book());
	grid.begin();
	const b = grid.book(),
		asked = b.cols.findIndex(c => c.lesson?.day === day0 && (!slot || c.lesson.slot === +slot));
	const past = b.lessons.length ? b.cols.findLastIndex(c => c.lesson?.day <= day0) : b.end;
	grid.go(0, asked < 0 ? past : asked);
	if (left) write.offer(left);
	// Only an address with a bell names a lesson.
	phone.show(asked >= 0 && slot ? 'pupils' : 'period');

	const unfollow = me.follow(() => changed(true), true);
	// What is typed after a press of a button, or of nothing, still lands in the cell that is marked.
	const stray = e => {
		// eslint-disable-next-line no-restricted-syntax -- Nothing is redrawn here.
		const at = document.activeElement;
		if (at === document.body || (/^\S$/.test(e.key) && at.matches('a, button, summary') && !at.closest('dialog, .pop'))) {
			grid.focus();
			write.key(e);
		}
	};
	document.addEventListener('keydown', stray);
	return () => {
		write.stop();
		unfollow();
		phone.stop();
		unplace();
		document.removeEventListener('keydown', stray);
	};

	// The page's name and period stand in the bar: two more pupils fit below.
	function head() {
		const pick = chooser(
			'Журнал',
			pages.map(p => [p.page, `${p.className}, ${p.subjectName}`]),
			id,
			p => go('page', p)
		);
		const name = h('div.pagehead', h('h1', pick)),
			print = period && paper('page', id, period.period, undefined, me.may?.role),
			isDue = me.isMarked && overallOf(me.grade) && (day === 'year' || overallOf(me.grade).firstDay <= today()),
			overall = isDue && h('a.quiet', {href: `#/overall/${id}`}, 'Расчёт итоговых'),
			periods = h('div.periods', periodTabs('page', id, me.grade, period, me.isMarked), overall, print),
			// A phone has no room for these in the bar.
			place = () => (NARROW.matches ? root.prepend(periods) : name.append(periods));
		document.querySelector('.bar nav').after(name);
		place();
		NARROW.addEventListener('change', place);
		return () => NARROW.removeEventListener('change', place);
	}
	function note() {
		const lock = me.lock(),
			grants = me.may?.grants || [],
			days = new Set(grants.map(g => (g.toDay ? spanText(g.fromDay, g.toDay) : `с ${dayText(g.fromDay)}`))),
			names = me.answer().teachers?.map(t => t.name).join(', '),
			text = !me.may
				? ['Только чтение.', names ? `Страницу ведёт ${names}.` : 'На этот период учитель не назначен.']
				: me.may.role === 'ROLE_SUBSTITUTE'
					? ['Замена.', `Вы ведёте уроки ${[...days].join(', ')}.`]
					: lock?.openToDay
						? [`Открыта до конца дня ${dayText(lock.openToDay)}.`, lock.openReason]
						: me.period && isClosed(me.period)
							? CLOSED
							: lock && ['Период подписан.', 'Открыть страницу для исправления может завуч.'];
		return text && h('p.rule', h('b', text[0]), ' ', h('span', text[1]));
	}
}
const nothing = (root, title, text, more) => root.append(empty(title, text, more, h('a', {href: '#/today'}, 'К урокам сегодня')));
