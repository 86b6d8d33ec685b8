// The diary of a week: homework stands at the lesson it is due for, the mark at the right edge.
import {fill, go, h, join, weeks} from '../lib/ui.js';
import {addDays, dayText, monday, spanText, today, WD, weekday, WEEKDAY, when} from '../lib/dates.js';
import {BACKGROUND, watch} from '../lib/api.js';
import {ofDay, paper, schoolDays} from '../lib/me.js';
import {form} from '../lib/form.js';
import {children, choose, dot, isParentOf, visitOf} from '../lib/family.js';
import {watchSentWorks} from '../diary/handed_in.js';
import {daysAhead, hoursOn} from '../diary/hours.js';
import {kids} from '../diary/kids.js';
import {lessonList} from '../diary/lesson.js';
import {inTurn} from '../diary/renew.js';
import {newestMs, newestMsOfWeek, readerWith, readWeek} from '../diary/weeks.js';
import {beginsOtherwise, specialDay, specialLine, startPart} from '../diary/special.js';

// Without a day in its address it opens at today, or else at the next school day.
async function firstWeek(pupil, day) {
	const week = await readWeek(pupil, monday(day || today()));
	if (day || hoursOn(week.hours, today()).length) return [week, day || today()];
	const [soon] = daysAhead(week.hours);
	if (soon) return [week, soon];
	const next = await readWeek(pupil, monday(week.nextSchoolDay || addDays(week.monday, 7))).catch(() => week),
		[later] = daysAhead(next.hours);
	return later ? [next, later] : [week, today()];
}

// part: 'sign' opens it at the signature.
export default async function week(root, id, day, part) {
	const pupil = choose(id),
		{since} = visitOf(pupil),
		[all, [opened, openDay]] = await Promise.all([children(), firstWeek(pupil, +day || ofDay().day)]),
		child = all.find(c => c.id === pupil),
		first = opened.monday,
		usual = schoolDays(first),
		box = h('div.diary.spread-out');
	let diary = opened,
		chosen = openDay,
		around = [],
		isLeft = false;

	function turnTo(d) {
		chosen = d;
		for (const tab of box.querySelectorAll('.strip [data-day]'))
			if (+tab.dataset.day === d) tab.setAttribute('aria-current', 'date');
			else tab.removeAttribute('aria-current');
		box.querySelector(`#d${d}`)?.scrollIntoView({block: 'start'});
	}
	const tab = d =>
		h(
			'button',
			{id: `to${d}`, 'data-day': d, 'aria-current': d === chosen && 'date', onclick: () => turnTo(d)},
			h('span', WD[weekday(d)]),
			h('b', d % 100),
			newestMs(hoursOn(diary.hours, d)) > since && dot('Есть новое')
		);
	function dayPart(d) {
		const hours = hoursOn(diary.hours, d),
			found = diary.days?.find(one => one.day === d);
		return h(
			d === today() ? 'section.dday.is' : 'section.dday',
			{id: `d${d}`},
			h(
				'h2',
				WEEKDAY[weekday(d)],
				' ',
				h('span', dayText(d), d === today() && ', сегодня'),
				beginsOtherwise(found) && [' ', startPart(found)]
			),
			hours.length
				? [specialLine(found), lessonList(hours, {child, since, week: diary})]
				: h('p.sheet.calm.dim', join(['Уроков нет', specialDay(found)?.reason], '. '))
		);
	}
	function draw() {
		// A lesson may be held on a day off.
		const days = Array.from({length: 7}, (x, i) => addDays(first, i)).filter(
				d => usual.includes(d) || hoursOn(diary.hours, d).length
			),
			[back, , next] = weeks(first, days.at(-1), d => go('week', pupil, d)),
			list = days.map(dayPart),
			begins = !diary.hours.length && diary.nextSchoolDay;
		fill(
			box,
			h(
				'div.stays',
				kids(all, child, c => `#/week/${c.id}/${chosen}`, {note: spanText(first, days.at(-1))}),
				h('nav.strip', {'aria-label': 'Дни недели'}, back, days.map(tab), next)
			),
			begins &&
				h('p.calm', 'На этой неделе уроков нет. ', h('a', {href: `#/week/${pupil}/${begins}`}, `В школу ${dayText(begins)}`)),
			h('div.leaves', h('div', list.slice(0, 3)), h('div', list.slice(3), sign())),
			h(
				'p.calm.links',
				paper('diary', pupil, first),
				h('a', {href: `#/missed/${pupil}/${openDay}`}, 'Пропуски'),
				h('a', {href: '#/calendar'}, 'Расписание в календаре телефона')
			)
		);
		markArrows();
	}
	const markArrows = () =>
		box
			.querySelectorAll('.strip [aria-label]')
			.forEach((arrow, i) => around[i] > since && arrow.append(dot('Есть новое')));
	async function load(more) {
		if (isLeft) return;
		diary = await readWeek(pupil, first, readerWith(more));
		draw();
	}
	// The parent's signature is an entry of the journal, like all else.
	function sign() {
		const signed = diary.acknowledgedAtMs?.[diary.acknowledgedWeeks.indexOf(first)];
		if ((!isParentOf(pupil) && !signed) || first > today()) return null;
		const last = usual.at(-1);
		const build = () => ['Подпись за неделю', {day: last, diaryAcknowledged: {pupil}}];
		return h(
			'section.sign',
			h('h2', 'Подпись родителей'),
			signed
				? h('p.signed', `Неделя подписана: ${when(+signed)}`)
				: today() < last
					? h('p.dim', `Можно подписать с ${dayText(last)}`)
					: form({build, then: () => load(), go: 'Неделя просмотрена'})
		);
	}

	draw();
	root.append(box);
	if (part === 'sign') box.querySelector('.sign')?.scrollIntoView({block: 'center'});
	else if (chosen !== first && matchMedia('(max-width: 999px)').matches) turnTo(chosen);
	// A work is checked days later, so its marks stand in the week before. Homework stands in the next one.
	Promise.all([-7, 7].map(days => newestMsOfWeek(pupil, addDays(first, days)).catch(() => 0))).then(found => {
		around = found;
		markArrows();
	});
	const reload = inTurn(load),
		unwatch = watchSentWorks(draw),
		stop = watch({pupils: [pupil], afterIndex: diary.index}, (seen, changes) => (!seen || seen > +diary.index) && reload(changes && BACKGROUND));
	return () => {
		isLeft = true;
		stop();
		unwatch();
	};
}
