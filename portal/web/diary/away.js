// «Не придёт»: a small window in which a second tap reports an illness for the day of the child's row.
import {dayText, daysBetween, monday, today, weekday} from '../lib/dates.js';
import {alert, attempt} from '../lib/form.js';
import {schoolDays} from '../lib/me.js';
import {button, field, h} from '../lib/ui.js';
import {pupilDays} from './hours.js';
import {REASONS, sendReport} from './ill_form.js';
import {isOff} from './special.js';

const UNTIL = ['воскресенья', 'понедельника', 'вторника', 'среды', 'четверга', 'пятницы', 'субботы'];

/** @param {string} name @param {(string | number)[][]} options values and texts. The first is chosen. */
const picks = (name, options) =>
	options.map(([value, text], i) => h('label.press', h('input', {type: 'radio', name, value, checked: !i}), text));
/** @param {string} title @param {unknown[]} kids */
const group = (title, ...kids) => h('fieldset', h('legend', title), h('div.picks', kids));

/** The child's last school day in the week of his row. @param {import('./days.js').Shown} shown */
function lastOfWeek({weeks, day}) {
	const listed = pupilDays(weeks).filter(one => monday(one.day) === monday(day)),
		// For a class without a timetable, the journal lists only the days off.
		usual = schoolDays(monday(day)).filter(other => !listed.some(one => one.day === other));
	return listed.findLast(one => !isOff(one))?.day || usual.at(-1) || day;
}

/** @param {import('./days.js').Shown} shown @param {string} label of the button that has opened it */
export default function askAway(shown, label) {
	if (document.querySelector('dialog.away')) return;
	const {child, day, loadReports} = shown,
		title = `${child.given} ${label.toLowerCase()}`,
		last = lastOfWeek(shown),
		spans = [[day, ['Сегодня', 'Завтра'][daysBetween(today(), day)] || dayText(day)]],
		/** @type {HTMLTextAreaElement} */
		text = h('textarea', {rows: 2, maxlength: 500}),
		/** @type {HTMLElement} */
		note = h('p', button('Добавить записку', openNote, 'button.quiet')),
		close = () => el.close();
	if (last > day) spans.push([last, `До ${UNTIL[weekday(last)]}`]);
	function openNote() {
		note.replaceWith(field('Классному руководителю', text));
		text.focus();
	}
	/** @param {HTMLFormElement} form */
	async function send(form) {
		const chosen = new FormData(form);
		await sendReport([child], {fromDay: day, toDay: Number(chosen.get('to')), absenceReason: String(chosen.get('why')), text: text.value});
		close();
		loadReports();
	}
	/** @type {HTMLDialogElement} */
	const el = h(
		'dialog.away',
		{'aria-label': title, onclose: () => el.remove()},
		h('h2', title),
		h(
			'form.ill',
			{onsubmit: attempt(send)},
			group('Когда', picks('to', spans), h('a.press', {href: `#/home/${child.id}/ill`}, 'Другие дни')),
			group('Почему', picks('why', REASONS)),
			note,
			h('small', 'Узнают классный руководитель и семья. Другие учителя увидят только дни.'),
			alert(),
			h('p.choice', h('button.go', 'Сообщить в школу'), button('Отмена', close))
		)
	);
	addEventListener('hashchange', close, {once: true});
	document.body.append(el);
	el.showModal();
}
