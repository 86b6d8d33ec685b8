// «Школа сегодня»: who is absent, lessons without a teacher, what is late; remarks and later limits.
import {dayField, daySpan, fill, h, initials, small as button, words} from '../lib/ui.js';
import {addDays, dayText, today, WEEKDAY, weekday, when} from '../lib/dates.js';
import {call, link} from '../lib/api.js';
import {about, newNumber} from '../lib/store.js';
import {me, school, sessionNotice} from '../lib/me.js';
import {line, press} from '../lib/form.js';
import {isClosed} from '../lib/years.js';
import {retakesOf} from '../year/later.js';
import away from '../desk/away.js';
import unusualAccess from '../desk/unusual_access.js';
import absentPupils from '../desk/absent.js';
import {closingSections, gapsSection} from '../desk/late.js';
import outageOffer from '../desk/outage.js';
import unanswered from '../desk/unanswered.js';
import {caption, desk, printButton, rowsOf, twoColumns} from '../desk/parts.js';

// That day, or the next one with lessons.
const schoolDay = day => ((weekday(day) || 7) > (school.year?.weekDays || 6) ? schoolDay(addDays(day, 1)) : day);
export const nameOf = p => `${p.className}, ${p.subjectName}`;
export const pageLink = (p, day = '') => h('a', {href: `#/page/${p.page}/${day}`}, nameOf(p));
export const teachersOf = p => p.teachers?.map(t => initials(t.name)).join(', ');

// Most heads have no request and no block, so the module is loaded only for those who have. A silent network holds nothing up.
async function dataReminder() {
	if (me.role !== 'ROLE_HEAD' || me.level < 10 || link.state) return false;
	const box = h('div'),
		drawn = Promise.all([call('ListRequests', {onlyOpen: true}, me.role), call('ListErasures', {}, me.role)]).then(
			async ([{requests = []}, {erasures = []}]) =>
				requests.length + erasures.length > 0 && fill(box, (await import('../requests/reminder.js')).default(requests, erasures))
		);
	await Promise.race([drawn.catch(() => {}), new Promise(done => setTimeout(done, 2500))]);
	return box;
}

function cardReminder() {
	const box = h('div');
	if (me.role === 'ROLE_HEAD' && me.level >= 11 && !link.state) import('../cards/holders.js').then(cards => cards.default(box)).catch(() => {});
	return box;
}

export default async function control(root) {
	const list = h('div'),
		decisions = h('div');
	let pages = [],
		earlier = [];
	const remarkFor = gap => {
		const of = pages.find(p => nameOf(p.page) === `${gap.Класс}, ${gap.Предмет}`);
		return of && gap.Учитель && (() => remark(of.page, `${gap.Расхождение}, ${gap.День}`));
	};
	// All parts ask at once. Those that the screen waits for come first.
	const opening = Promise.all([away(), dataReminder(), load()]),
		pupils = absentPupils(),
		notice = sessionNotice(() => import('../sessions/notice.js')),
		offers = [outageOffer(later), retakesOf('forHead')],
		sections = [unanswered(), unusualAccess(), gapsSection(remarkFor), closingSections()],
		cards = cardReminder(),
		[morning, reminder] = await opening;
	const deciding = h(
		'div.with',
		h('h2', 'Сроки'),
		button('Продлить срок', () => fill(decisions, later(today(), today(), said)))
	);
	// On a narrow screen these lessons stand below all classes.
	const uncovered = h('section', morning),
		jump = morning && h('button.jump', {onclick: () => uncovered.scrollIntoView()}, 'К урокам без учителя');
	desk(
		root,
		[
			h('h1', 'Школа сегодня', h('span', `${WEEKDAY[weekday(today())].toLowerCase()}, ${dayText(today())}`)),
			h('div.end', printButton(), jump)
		],
		notice,
		reminder,
		offers,
		twoColumns([pupils, list], [uncovered, sections, h('section', deciding, decisions), cards])
	);

	async function load() {
		({pages = []} = await call('GetControl'));
		// A report may have to wait for its tables, so the screen waits only if it shows such remarks already.
		if (earlier.length) await loadEarlier();
		else loadEarlier().then(() => earlier.length && draw(), error => list.append(h('p.bad', `Замечания прошлого года: ${error.message}`)));
		draw();
	}
	// Remarks of June stay here until their year is closed. The report counts those of all years, but names no page's id.
	async function loadEarlier() {
		const last = school.years[school.years.indexOf(school.year) - 1];
		if (!last || isClosed(last)) return;
		const all = await rowsOf('remarks', {day: today()}).catch(() => null),
			hasMore = !all || all.length > pages.flatMap(p => p.remarks || []).length;
		earlier = (hasMore && (await call('GetControl', {year: last.year})).pages?.filter(p => p.remarks)) || [];
	}
	// Remarks: what was said, what was answered, and what the office makes of it, in one place.
	function draw() {
		const open = [...earlier, ...pages]
				.flatMap(p => (p.remarks || []).map(r => ({...r, page: p.page})))
				.sort((a, b) => !!b.answers - !!a.answers || a.dueDay - b.dueDay),
			answered = open.filter(r => r.answers).length;
		fill(
			list,
			caption('Замечания', open.length ? `ответили на ${answered} из ${open.length}` : 'открытых нет'),
			open.length > 0 &&
				h('ul.talks', open, r => {
					const li = h(
						'li',
						h('div', h('b', pageLink(r.page)), h('small', teachersOf(r.page))),
						h(
							'div',
							h('p', r.text),
							r.answers
								? r.answers.map(a => h('p.said', a.text, h('span.dim', ` ${when(+a.recordedAtMs)}`)))
								: h(r.dueDay < today() ? 'p.warn' : 'small', `Ответа ждём до ${dayText(r.dueDay)}`)
						),
						h(
							'div.do',
							press('Снять', () => ['Замечание снято', {remarkClosed: {remark: r.remark}}], load),
							r.answers && button('Вернуть', () => li.append(remark(r.page, r.text, r.remark)))
						)
					);
					return li;
				})
		);
	}
	// Returned: the old remark is closed, and the new one says what is still missing.
	function remark(page, said, old) {
		const fields = {
			[`Замечание: ${nameOf(page)}`]: words(500, {value: said}),
			'Ответить до': dayField(schoolDay(addDays(today(), 4)))
		};
		const build = (text, dueDay) => {
			const textPart = about(page.teachers?.[0]?.person || me.person, text),
				made = {remark: newNumber(), page: page.page, dueDay, textPart},
				closed = old ? [{remarkClosed: {remark: old}}] : [];
			return ['Замечание', {inspectionRecorded: {pages: [page.page], remarks: [made]}}, ...closed];
		};
		return line(fields, 'Отправить', build, load);
	}

	const said = (...text) => fill(decisions, h('output', text));
	function later(first, last, tell) {
		const [from, to] = daySpan(first, last),
			due = dayField(Math.max(last, schoolDay(addDays(today(), 1))));
		const fields = {'Сроки с': from, по: to, 'Перенести на': due, Причина: words(200, {value: 'Не было интернета'})};
		const build = (fromDay, toDay, dueDay, why) => [
				'Продление срока',
				{deadlineExtended: {fromDay, toDay, dueDay, reasonPart: about(me.person, why)}}
			],
			then = () => tell(`Срок продлён всей школе до конца дня ${dayText(due.day)}.`);
		return line(fields, 'Записать', build, then);
	}
}
