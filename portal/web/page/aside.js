// The lesson that is chosen in the teacher's week, with the same form as on its page.
import {onReadAnew} from '../lib/api.js';
import {SHIFT_NAMES} from '../lib/bells.js';
import {shut} from '../lib/book.js';
import {clock, dayText, weekday, WEEKDAY} from '../lib/dates.js';
import {startText} from '../lib/gaps.js';
import {dialog, fill, h, join} from '../lib/ui.js';
import {makeLessons} from './lesson.js';
import {makeLessonBox} from './lessonbox.js';
import {openPage} from './model.js';

/** «Вторая смена, 1-й урок, до 14:10» @param {Api.PlannedLesson} l */
function timeText({page, shift, slot, toMinute}) {
	if (!toMinute) return '';
	return page.subjectKind
		? `До ${clock(toMinute)}`
		: join([shift > 1 && SHIFT_NAMES[shift], `${slot}-й урок`, `до ${clock(toMinute)}`]);
}

/** @param {() => void} leave takes the focus back to the week */
export function makeAside(leave) {
	const el = h('aside.lessonbox', {'aria-label': 'Выбранный урок'});
	let turn = 0,
		unfollow = () => {};
	const stop = () => {
		turn++;
		unfollow();
	};
	/** @param {Api.PlannedLesson} planned a lesson of the timetable */
	async function show(planned) {
		stop();
		const mine = turn,
			{page: here, day, slot} = planned,
			href = `#/page/${here.page}/${day}/${slot}`,
			head = () =>
				h(
					'div.named',
					h('h2', `${here.className}, ${WEEKDAY[weekday(day)].toLowerCase()}, ${startText(planned)}`),
					h('a', {href}, 'Открыть журнал'),
					h('small', join([`${here.subjectName}, ${dayText(day)}`, timeText(planned)], '. '))
				);
		fill(el, head(), h('p.dim', planned.cancelled ? 'Урок отменён.' : 'Открывается…'));
		if (planned.cancelled) return;
		const page = await openPage(here, day).catch(error => {
			if (mine !== turn) return;
			fill(el, head(), h('p.dim', error.offline ? 'Нет связи со школой.' : error.message));
			unfollow = onReadAnew(() => show(planned));
		});
		if (!page || mine !== turn) return;
		page.add(day, slot);
		const lessons = makeLessons(page);
		let book = page.book();
		const column = () => book.cols.findIndex(c => c.lesson?.day === day && c.lesson.slot === slot);
		if (column() < 0) {
			fill(el, head(), h('p.dim', 'Этот день не входит ни в один учебный период.'));
			return;
		}
		const changed = () => {
			book = page.book();
			box.draw();
		};
		const box = makeLessonBox(page, lessons, {
			book: () => book,
			lesson: () => /** @type {import('../lib/book.js').Lesson} */ (book.cols[column()].lesson),
			shut: () => shut(book, page.may, column()),
			head,
			ask: (question, answers) => dialog(question, [], /** @type {any} */ (answers)),
			changed,
			leave,
			toPupils: l => h('a', {href}, l.attendanceTaken ? 'Изменить' : 'Отметить')
		});
		fill(el, box.parts);
		box.draw();
		unfollow = page.follow(changed, false);
	}
	return {el, show, stop};
}
