// The teacher's day: the lessons in their order, then what is missing from the days before.
import {column, fill, h, join, words} from '../lib/ui.js';
import {addDays, clock, dayText, moment, now, shortDay, today, until, weekday, WEEKDAY} from '../lib/dates.js';
import {call, timetable} from '../lib/api.js';
import {about} from '../lib/store.js';
import {me, school} from '../lib/me.js';
import {shortForm} from '../lib/form.js';
import {table} from '../lib/table.js';

export default async function teacher(root) {
	const day = today(),
		[lessons, pages, control] = await Promise.all([
			timetable({fromDay: addDays(day, -14), toDay: addDays(day, 7)}),
			call('ListPages'),
			call('GetControl', {}, me.role)
		]);
	const mine = lessons.filter(l => l.day === day),
		// Whom he will substitute in the next days.
		next = lessons.filter(l => l.day > day && l.substitute === me.person);
	const missing = lessons.filter(l => l.day < day && +l.dueAtMs);
	const remarks = (control.pages || []).flatMap(p => (p.remarks || []).map(r => ({...r, page: p.page})));
	column(
		root,
		`${WEEKDAY[weekday(day)]}, ${dayText(day)}`,
		h('h2', 'Мои уроки сегодня'),
		mine.length ? plan(mine) : h('p', 'Сегодня уроков по расписанию нет.'),
		next.length > 0 && [h('h2', 'Ваши замены'), h('p.all', next, l => link(l.page, l, `${shortDay(l.day)}, ${l.slot}-й урок`))],
		(missing.length > 0 || remarks.length > 0) &&
			h(
				'section.due',
				missing.length > 0 && h('h2', 'Не записано'),
				h(
					'ul',
					missing.map(l =>
						h(
							'li',
							link(l.page, l, shortDay(l.day)),
							h(
								'span',
								`${has(l) ? 'перекличка' : 'урок'}: ${+l.dueAtMs > now() ? `срок – ${until(+l.dueAtMs)}` : 'срок прошёл'}`
							)
						)
					),
					remarks.length > 0 && h('li.also', h('b', 'Замечания завуча')),
					remarks.map(remark)
				)
			),
		h('h2', 'Все мои журналы'),
		pages.pages?.length ? h('p.all', pages.pages, p => link(p)) : h('p', 'Журналов пока нет. Их открывает завуч.'),
		h('p.dim.foot', school.name)
	);
	// From signing in to today's column: one Enter.
	(root.querySelector('.now a') || root.querySelector('table a') || root.querySelector('a'))?.focus({preventScroll: true});
}
const has = l => +l.lesson > 0;
// A page of the journal, at a lesson where one is named.
const link = (page, lesson, more) =>
	h(
		'a',
		{href: join(['#/page', page.page, lesson?.day, lesson?.slot], '/')},
		h('b', page.className),
		` ${page.subjectName}`,
		more && `, ${more}`
	);

function plan(list) {
	const said = l => join([isNow(l) && 'идёт сейчас', +l.substitute && 'замена']),
		state = l => (has(l) ? (+l.dueAtMs ? h('span.warn', 'нет переклички') : 'записан') : 'не записан');
	const columns = [
		{key: 'page', title: 'Урок', show: l => [link(l.page, l), h('small', said(l))]},
		{key: 'fromMinute', title: 'Время', show: l => (l.fromMinute ? clock(l.fromMinute) : `${l.slot}-й`)},
		list.some(l => l.planTopic) && {key: 'planTopic', title: 'Тема по плану', wrap: true},
		{key: 'lesson', title: 'Журнал', show: state},
		list.some(l => l.room) && {key: 'room', title: 'Где', show: l => l.room && `каб. ${l.room}`}
	];
	const rows = list.map(l => ({...l, look: isNow(l) && 'now'}));
	return table(columns.filter(Boolean), rows, 'Мои уроки сегодня');
}
function isNow(l) {
	const m = (now() - moment(l.day, 0)) / 60000;
	return l.fromMinute && l.fromMinute - 10 <= m && m < l.toMinute;
}
// The answer stands under the remark; Enter sends it.
function remark(r) {
	const item = h('li.remark'),
		text = words(500, {'aria-label': 'Ответ завучу', placeholder: 'Ответ завучу'});
	const build = () => ['Ответ на замечание', {remarkAnswered: {remark: r.remark, textPart: about(me.person, text.value)}}];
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
