// The teacher's week: what is still to record, the lessons, and beside them the one that is chosen. A phone begins with today.
import {button, fill, go, h, join, many, words} from '../lib/ui.js';
import {addDays, clock, dayText, monday, shortDay, spanText, today, weekday, WEEKDAY} from '../lib/dates.js';
import {call, onReadAnew} from '../lib/api.js';
import * as drafts from '../lib/drafts.js';
import * as store from '../lib/store.js';
import {copyFirst, inYear, isOtherYear, me, ofYear, ownPages, school, sessionNotice, shownDay} from '../lib/me.js';
import {shortForm} from '../lib/form.js';
import {dueText, dutiesOf, isMine, isOver, startText, withEntries} from '../lib/gaps.js';
import {SHIFT_NAMES} from '../lib/bells.js';
import {bellsOfLesson, clockOf, minuteNow} from '../today/clock.js';
import {holidaysAt, whyOff} from '../today/days_off.js';
import {retakesOf} from '../year/later.js';
import {makeAside} from '../page/aside.js';
import {draftKey} from '../page/lesson.js';

const NARROW = matchMedia('(max-width: 640px)'),
	WIDE = matchMedia('(min-width: 1000px)');
// Lines of «Осталось записать» that stand open.
const SHOWN = 5;
// The name «ГПД» needs no word beside it.
const SUBJECT_KINDS = {SUBJECT_KIND_EXTRACURRICULAR: 'внеурочное', SUBJECT_KIND_CLUB: 'кружок'};
const keyOf = l => `${l.page.page}/${l.day}/${l.slot}`;
const read = (fromDay, toDay, more) => call('GetTimetable', {fromDay, toDay, withGaps: true}, undefined, more);

const isFarAhead = () => school.year?.firstDay > addDays(today(), 14);
function noPages() {
	if (isFarAhead()) return 'Журналы нового года откроются за две недели до его начала.';
	return school.year?.lastDay < today() ? 'Журналов этого года у вас нет.' : 'Журналов пока нет. Их открывает завуч.';
}
function nextYearLink() {
	const next = !isOtherYear() && school.year?.lastDay < today() && school.years.find(y => y.firstDay > today());
	return next && h('p', h('a', {href: inYear(next.year, '#/today')}, `Журналы и планы ${next.label} года`));
}

export default async function teacher(root, asked) {
	// On Sunday the week to come matters, and in the holidays the next school week.
	const holidays = !asked && holidaysAt(today(), school.classes),
		first = monday(+asked || holidays?.back || addDays(shownDay(), 1)),
		last = addDays(first, 6),
		[from, to] = [-21, 13].map(n => addDays(monday(today()), n));
	const toCheck = h('div');
	let lessons, index, pages;
	const readLessons = more => Promise.all([read(from, to, more), (first < from || last > to) && read(first, last, more)]);
	function takeLessons(answers) {
		lessons = answers.flatMap(answer => answer.lessons || []);
		index = +answers[0].index;
		const works = answers[0].worksToCheck;
		if (works) import('../today/to_check.js').then(list => index === +answers[0].index && list.default(toCheck, works, lessons)).catch(() => {});
		else fill(toCheck);
	}
	const readAll = more => Promise.all([readLessons(more), ownPages(more), call('GetControl', ofYear(), me.role, more)]),
		// These read by themselves, and stay empty without a network.
		makeNotes = () => [sessionNotice(() => import('../sessions/warnings.js')), retakesOf('forTeacher')],
		opening = copyFirst(root, readAll, drawOpened);
	let [notice, retakes] = makeNotes();

	// The aside takes an entry out of the store when its page shows it. The week needs it until its own answer does.
	const recorded = new Set();
	let all = [],
		chosen = '',
		drawn = '',
		isUnfolded = false;
	const title = h('div.title'),
		todo = h('section.due'),
		plan = h('div.lessons'),
		coming = h('div.coming'),
		cellOf = key => plan.querySelector(`[data-key="${key}"]`),
		aside = makeAside(() => cellOf(chosen)?.focus()),
		week = h('section.myweek');
	aside.el.hidden = true;
	function drawOpened([answers, own, control]) {
		if (!root.isConnected) return;
		takeLessons(answers);
		pages = own;
		const remarks = (control.pages || []).flatMap(p => (p.remarks || []).map(r => ({...r, page: p.page})));
		fill(
			week,
			title,
			notice,
			todo,
			toCheck,
			retakes,
			remarks.length > 0 && h('section.due', h('h2', 'Замечания завуча'), h('ul', remarks.map(remark))),
			plan,
			coming,
			h('h2', 'Все мои журналы'),
			pages.length ? h('p.all', pages, p => link(p)) : h('p', noPages()),
			nextYearLink(),
			h('p.dim.foot', school.name)
		);
		if (!week.parentNode) root.append(h('div.split', week, aside.el));
		drawn = '';
		draw();
	}

	function choose(l) {
		cellOf(chosen)?.removeAttribute('aria-current');
		chosen = keyOf(l);
		cellOf(chosen)?.setAttribute('aria-current', 'true');
		aside.el.hidden = false;
		return aside.show(l);
	}
	// The first click shows a lesson beside the week. A second click, or Enter, opens its page.
	const pick = l => e => {
		if (!WIDE.matches || !e.detail || e.ctrlKey || e.metaKey || e.shiftKey || chosen === keyOf(l)) return;
		e.preventDefault();
		choose(l);
	};
	// A teacher of one subject need not be told.
	const subjectOf = l => pages.some(p => p.subject !== l.page.subject) && l.page.subjectName;
	// lead: what begins the second line. A phone has the times beside the lesson, and so has room for the state in a third line.
	/** @param {import('../lib/gaps.js').Lesson} l */
	function entry(l, lead, times) {
		const [look, text] = stateOf(l),
			{className, subjectName, subjectKind} = l.page,
			isMoved = (l.roomChange || l.usualRoom) && !l.remote && !l.cancelled,
			room = l.room && !l.remote && `каб. ${l.room}`,
			more = join([subjectKind ? className : subjectOf(l), !isMoved && room]),
			came = l.expectedPupils && `Были ${l.presentPupils || 0} из ${l.expectedPupils}`,
			about = !l.cancelled && (came || l.topic || l.planTopic),
			how = h('span.how', text, look === 'done' && h('span.sr', ' записан')),
			isApart = times && look !== 'done',
			name = subjectKind ? subjectName : className,
			moved = isMoved && join([room, l.usualRoom && `вместо ${l.usualRoom}`], ' ');
		return h(
			'a',
			{
				href: `#/page/${keyOf(l)}`,
				class: join([look, isNow(l) && 'now', subjectKind && 'extra'], ' '),
				title: !times && join([join([name, more]), look !== 'done' && text, moved, about], '\n'),
				'data-key': keyOf(l),
				'aria-current': !times && WIDE.matches && chosen === keyOf(l) && 'true',
				onclick: pick(l)
			},
			times,
			h(
				'div',
				h('p', h(l.cancelled ? 's' : 'b', name), ' ', h('span.dim', more)),
				h(
					'small.about',
					[lead, times && lead && (moved || about || !isApart) ? '. ' : ' '],
					// A narrow cell is cut at its end, and the room must not be lost.
					moved && [h('b', moved), (about || (text && !isApart)) && '. '],
					!isApart && [how, look === 'done' ? '\u00a0' : ' '],
					about
				),
				isApart && h('small', how)
			)
		);
	}
	const kindOf = l => SUBJECT_KINDS[l.page.subjectKind];
	function cell(l, isUsual) {
		const time = isUsual ? h('time', startText(l)) : h('b', `${startText(l)}–${clock(l.toMinute)}`);
		return entry(l, [time, kindOf(l) && ` ${kindOf(l)}`]);
	}
	function hours(list) {
		const lessons = list.filter(l => !l.page.subjectKind && l.toMinute),
			opensShift = l => lessons.indexOf(l) > 0 && l.shift !== lessons[lessons.indexOf(l) - 1].shift;
		return h('ol.hours', list, l => {
			const lead = l.page.subjectKind
					? kindOf(l)
					: l.toMinute && join([`${l.slot}-й урок`, bellsOfLesson(l)?.classIds && 'свои звонки']),
				times = h('span.at', h('b', l.toMinute ? startText(l) : `${l.slot}-й`), l.toMinute && clock(l.toMinute));
			return [opensShift(l) && h('li.between', SHIFT_NAMES[l.shift]), h('li', entry(l, lead, times))];
		});
	}
	// What the calendar says about a day.
	function noteOf(day) {
		/** @type {Api.PlannedLesson[]} */
		const own = all.filter(l => l.day === day),
			remote = [...new Set(own.filter(l => l.remote).map(l => l.page.className))],
			whose = own.some(l => !l.remote) && remote.join(', ');
		return join([remote.length > 0 && join(['Дистанционно', whose], ': '), whyOff(day, pages)], '. ');
	}
	function drawTodo(duties) {
		const line = ({l, what, due}) => {
			const {text, isNear} = dueText(due),
				onclick = what.includes(':') ? undefined : pick(l), // Marks are put on the page.
				name = `${l.page.className}, ${shortDay(l.day)}, ${startText(l)}`;
			return h(
				'li',
				h('a', {href: `#/page/${keyOf(l)}`, onclick}, name),
				h('span', what, subjectOf(l) && h('span.dim', ` (${subjectOf(l)})`)),
				h(isNear ? 'b.warn' : 'span', text)
			);
		};
		const most = NARROW.matches ? SHOWN - 2 : SHOWN,
			rest = isUnfolded || duties.length <= most + 1 ? 0 : duties.length - most,
			unfold = () => {
				isUnfolded = true;
				drawTodo(duties);
				todo.querySelectorAll('a')[most].focus();
			};
		todo.hidden = !duties.length;
		fill(
			todo,
			h('h2', 'Осталось записать'),
			h('ul.todo', duties.slice(0, duties.length - rest), line),
			rest > 0 && button(`Ещё ${rest}`, unfold, 'button.quiet')
		);
	}
	function draw() {
		const entries = new Set(
			[...recorded, ...store.entries()].filter(e => e.page && (e.state !== 'recorded' || +e.index > index))
		);
		all = withEntries(lessons, [...entries], pages);
		const shown = all.filter(l => first <= l.day && l.day <= last),
			duties = all
				.filter(l => l.day >= from && isOver(l))
				.flatMap(l => dutiesOf(l).map(duty => ({...duty, l})))
				.sort((a, b) => a.due - b.due),
			next = JSON.stringify([
				today(),
				NARROW.matches,
				WIDE.matches,
				shown.map(l => [keyOf(l), stateOf(l), isNow(l), l.topic, l.fromMinute, l.room, l.presentPupils]),
				first <= today() && today() <= last && !NARROW.matches && minuteNow(),
				duties.map(d => [keyOf(d.l), d.what, dueText(d.due)])
			]);
		if (next === drawn) return;
		drawn = next;
		const ofToday = all.filter(l => l.day === today()),
			days = [0, 1, 2, 3, 4, 5, 6]
				.map(n => addDays(first, n))
				.filter((d, n) => n < (school.year?.weekDays || 6) || shown.some(l => l.day === d)),
			isDay = NARROW.matches && !asked && !isOtherYear() && ofToday.length > 0,
			substitutions = all.filter(l => l.day > (isDay ? today() : Math.max(last, today())) && l.substitute === me.person);
		drawTodo(duties);
		if (isDay) {
			fill(
				title,
				h('h1', WEEKDAY[weekday(today())], h('span', dayText(today()))),
				h('a', {href: `#/today/${today()}`}, 'Вся неделя')
			);
			fill(plan, h('p.dim', noteOf(today())), hours(ofToday));
		} else {
			const turn = (label, sign, by) =>
					h('button', {'aria-label': label, onclick: () => go('today', addDays(first, by))}, sign),
				ofDay = day => shown.filter(l => l.day === day),
				named = day =>
					(ofDay(day).length > 0 || noteOf(day)) && [
						h('h2', `${WEEKDAY[weekday(day)]}, ${dayText(day)}`),
						h('p.dim', noteOf(day)),
						ofDay(day).length > 0 && hours(ofDay(day))
					],
				// Her pages may have holidays that the rest of the school has not.
				off = holidays || (!shown.length && holidaysAt(first, pages)),
				back = off && dayText(off.back);
			fill(
				title,
				h('h1', 'Моя неделя', h('span', spanText(first, days.at(-1)))),
				turn('Прошлая неделя', '‹', -7),
				turn('Следующая неделя', '›', 7),
				!NARROW.matches && button('Печать', () => print())
			);
			fill(
				plan,
				off &&
					h(
						'p.holidays',
						h('b', off.text),
						' Уроки начнутся ',
						off.back > last ? h('a', {href: `#/today/${off.back}`}, back) : back,
						'.'
					),
				!shown.length
					? (!off || off.back <= last) && h('p', 'На этой неделе уроков по расписанию нет.')
					: NARROW.matches
						? days.map(named)
						: clockOf(days, shown, cell, noteOf)
			);
		}
		fill(
			coming,
			substitutions.length > 0 && [
				h('h2', 'Ваши замены'),
				h('p.all', substitutions, l => link(l.page, l, `${shortDay(l.day)}, ${startText(l)}`))
			]
		);
	}

	await opening.catch(error => {
		aside.stop();
		throw error;
	});
	if (!root.isConnected) return aside.stop;
	const stop = new AbortController(),
		{signal} = stop;
	let reading = Promise.resolve();
	// If the reading fails, the week stays drawn from the entries.
	const again = () => {
		reading = reading.then(() => signal.aborted || readLessons().then(takeLessons).then(draw)).catch(() => {});
	};
	const stopRenewing = onReadAnew(() => {
		[notice, retakes] = makeNotes();
		reading = reading.then(() => readAll()).then(drawOpened).catch(() => {});
	});
	const unwatch = store.watch(() => {
		const news = store.having('recorded').filter(e => e.page && +e.index > index && !recorded.has(e));
		news.forEach(e => recorded.add(e));
		draw();
		if (news.length) again();
	});
	const timer = setInterval(draw, 60000);
	for (const width of [NARROW, WIDE]) width.addEventListener('change', draw, {signal});
	document.addEventListener('visibilitychange', () => document.hidden || again(), {signal});

	// From signing in to today's column: one Enter.
	const mine = all.filter(l => first <= l.day && l.day <= last && isMine(l)),
		ofToday = mine.filter(l => l.day === today()),
		start =
			ofToday.findLast(isNow) ||
			ofToday.find(l => !isOver(l) || dutiesOf(l).length) ||
			ofToday.at(-1) ||
			mine.find(l => l.day > today()) ||
			mine.at(-1);
	// She may have begun to work in the stored copy.
	if (!root.matches(':focus-within')) ((start && cellOf(keyOf(start))) || root.querySelector('a'))?.focus({preventScroll: true});
	if (start && !chosen && WIDE.matches && !isFarAhead()) await choose(start);
	return () => {
		stop.abort();
		clearInterval(timer);
		unwatch();
		stopRenewing();
		aside.stop();
	};
}
// A page of the journal, at a lesson where one is named.
const link = (page, lesson, more) =>
	h(
		'a',
		{href: join(['#/page', page.page, lesson?.day, lesson?.slot], '/')},
		h('b', page.className),
		` ${page.subjectName}`,
		more && `, ${more}`
	);

const isNow = l => isMine(l) && l.day === today() && (l.fromMinute || 0) - 10 <= minuteNow() && minuteNow() < l.toMinute;
// [look, sentence]. Only what a majority has is called recorded.
function stateOf(l) {
	const having = state => l.entries.filter(e => e.state === state),
		draft = drafts.get(draftKey(l.page.page, l)),
		[duty] = dutiesOf(l),
		isLacking = isOver(l) && duty;
	if (l.cancelled) return ['', 'отменён'];
	if (having('refused').some(e => e.conflict)) return ['open', 'записи расходятся'];
	if (having('refused').length) return ['refused', 'не записано: журнал отказал'];
	const unsent = [...having('waiting'), ...having('saving')],
		isOfLesson = e => e.events.some(x => x.lessonHeld?.topic || x.attendanceTaken || x.homeworkSet),
		what = join([unsent.some(isOfLesson) && 'урок', l.marks && many(l.marks, 'отметка', 'отметки', 'отметок')], ' и '),
		waits = having('waiting').length ? join(['ждёт сети', what], ': ') : unsent.length > 0 && 'записывается…';
	if (draft) return [l.day <= today() ? 'open' : '', join([`черновик: ${draft.text}`, waits], '; ')];
	if (waits) return [isLacking ? 'open' : 'waiting', join([waits, isLacking && duty.lack], '; ')];
	if (!isMine(l)) return ['', +l.absent ? 'нужна замена' : 'вас заменяют'];
	const note = l.substitute === me.person && 'замена';
	if (isLacking) return ['open', join([note, duty.lack])];
	if (+l.lesson && !duty) return ['done', join([note, '✓'], ' ')];
	const wait = l.fromMinute - minuteNow();
	return ['', join([note, isNow(l) && (wait > 0 ? `через ${many(wait, 'минуту', 'минуты', 'минут')}` : 'идёт сейчас')])];
}
// The answer stands under the remark; Enter sends it.
function remark(r) {
	const item = h('li.remark'),
		text = words(500, {'aria-label': 'Ответ завучу', placeholder: 'Ответ завучу'});
	const build = () => [
		'Ответ на замечание',
		{remarkAnswered: {remark: r.remark, textPart: store.about(me.person, text.value)}}
	];
	const then = () => {
		r.answers = [{text: text.value.trim()}];
		draw();
	};
	const draw = () =>
		fill(
			item,
			link(r.page),
			h(
				'div',
				h('span', `${r.text.replace(/\.$/, '')}. Ответить до ${dayText(r.dueDay)}`),
				r.answers
					? h('p.dim', `Вы ответили: «${r.answers.at(-1).text}»`)
					: shortForm('form.add', build, then, text, h('button', 'Ответить'))
			)
		);
	draw();
	return item;
}
