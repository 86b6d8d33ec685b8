// A lesson's line: number and time, subject and room, what has changed, homework, and a mark or a tick at the right edge.
import {showFiles} from '../lib/attachments.js';
import {nameOf} from '../lib/book.js';
import {clock, dayText, today} from '../lib/dates.js';
import {dot, peek} from '../lib/family.js';
import {history} from '../lib/history.js';
import {ATT, DEBT, markText, markWord} from '../lib/marks.js';
import {grantsOf} from '../lib/me.js';
import {richText} from '../lib/text.js';
import {h, initials} from '../lib/ui.js';
import {spanOf, subjectById, tasksOf, testsOf} from './hours.js';
import {isDone, setDone} from './ticks.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./kids.js').Child} Child
 * @typedef {{child: Child, since: number, onTick?: () => void}} View since: what was recorded later is new
 */

/** @param {string} pupil */
export const isParentOf = pupil =>
	grantsOf('ROLE_GUARDIAN').some((/** @type {{pupil: string}} */ grant) => grant.pupil === pupil);
/** @param {{recordedAtMs?: string}} fact @param {number} since */
const isNew = (fact, since) => +(fact.recordedAtMs || 0) > since;
/** @param {{code: string, lateMinutes?: number}} absence */
export const absenceText = ({code, lateMinutes}) =>
	code === 'ATTENDANCE_CODE_LATE' ? `Опоздание${lateMinutes ? ` на ${lateMinutes} мин` : ''}` : 'Пропуск урока';

/** @param {Hour} hour @param {number} day @param {number} [slot] */
const placeText = (hour, day, slot) => `${day === hour.day ? '' : `${dayText(day)}, `}${slot}-\u2060й урок`;

/** @param {Hour} hour */
function title(hour) {
	if (hour.cancelled)
		return [
			h('s.subj', hour.subjectName),
			' ',
			h('span.change', hour.movedToDay ? 'урок перенесён' : 'урок отменён'),
			hour.movedToDay && h('p.aside', `на ${placeText(hour, hour.movedToDay, hour.movedToSlot)}`)
		];
	const works = (hour.lesson?.works || []).filter(work => work.workKind !== 'WORK_KIND_ANSWER').map(nameOf),
		names = works.length ? works : testsOf(hour).map(test => test.text);
	return [
		h('b.subj', hour.subjectName),
		' ',
		hour.room && h('span.aside', /^\d/.test(hour.room) ? `каб. ${hour.room}` : hour.room),
		names.map(name => {
			// A frame around a long title would break into several.
			const [kind, ...about] = name.split(': ');
			return [' ', h('span.test', kind), about.length > 0 && h('p.aside', about.join(': '))];
		})
	];
}

/** @param {Hour} hour */
const changes = hour => [
	!hour.cancelled &&
		hour.movedFromDay &&
		h('p.aside', h('span.change', 'перенос'), ` раньше: ${placeText(hour, hour.movedFromDay, hour.movedFromSlot)}`),
	hour.substituteName &&
		h(
			'p.aside',
			h('span.change', 'замена'),
			` ${initials(hour.substituteName)}`,
			hour.replacedSubjectName && `, вместо урока «${hour.replacedSubjectName}»`
		)
];

/** @param {Hour} hour @param {View} view */
function homework(hour, {child, since}) {
	const tasks = tasksOf(hour);
	if (tasks.length)
		return tasks.map(task => [
			hour.carried?.includes(task) && h('p.aside', `Задано на ${dayText(task.dueDay || 0)}, но урока не было:`),
			h('p.hw', richText(task.text), isNew(task, since) && [' ', dot('новое')]),
			showFiles(task.attachments)
		]);
	if (hour.cancelled || testsOf(hour).length) return null;
	// The first grade gets no homework.
	if (!hour.homeworkAwaited || !subjectById(hour.subject).homework || parseInt(child.className, 10) === 1)
		return h('p.dim', 'Не задано');
	return hour.day >= today() && !hour.lesson && h('p.dim', 'Задание ещё не записано');
}

/** @param {Hour} hour @param {number} since */
function got(hour, since) {
	const marks = hour.lesson?.marks || [],
		[absence] = hour.lesson?.attendance || [],
		fixed = marks.filter(m => m.corrections),
		text = marks.map(m => markWord(m.mark)).join(' '),
		weights = new Set(marks.map(m => m.weight || 1)),
		[weight] = weights;
	if (!text && !absence) return null;
	const show = async () => peek(hour.subjectName, await history(marks.map(m => m.ref), true));
	return h(
		'div.got',
		absence && h('i.att', {'aria-hidden': 'true'}, ATT[absence.code]),
		text &&
			(fixed.length
				? h('button.fixed', {title: 'Исправлена. Что было раньше?', onclick: show}, text)
				: marks.every(m => markText(m.mark) === DEBT)
					? h('b.change', text)
					: h('button.fixed.first', {title: 'Кто и когда поставил?', onclick: show}, h('b', text))),
		weights.size === 1 && weight > 1 && h('small', `вес ${weight}`),
		marks.some(m => isNew(m, since)) && dot('новое')
	);
}

/** Whether the hour has homework that can still be done. @param {Hour} hour */
export const hasTick = hour => hour.day >= today() && !hour.cancelled && tasksOf(hour).length > 0;

/** @param {Hour} hour @param {View} view */
function tick(hour, {child, onTick}) {
	const tasks = tasksOf(hour),
		box = h('input', {
			type: 'checkbox',
			id: `done-${hour.day}-${hour.slot || 0}-${hour.page}`,
			'aria-label': `Сделано: ${hour.subjectName}`,
			checked: isDone(child.id, tasks),
			onchange: () => {
				setDone(child.id, tasks, box.checked);
				onTick?.();
			}
		});
	return h('label.tick', box);
}

/** @param {Hour} hour @param {View} view @param {boolean} asksWhy */
function line(hour, view, asksWhy) {
	const [absence] = hour.lesson?.attendance || [],
		comments = (hour.lesson?.comments || []).filter(comment => comment.text);
	return h(
		hour.cancelled ? 'li.hour.off' : 'li.hour',
		h(
			'span.bell',
			hour.slot ? `${hour.slot}-й` : '',
			!hour.cancelled && !!hour.toMinute && [' ', h('time', clock(hour.fromMinute || 0))]
		),
		h(
			'div.what',
			title(hour),
			changes(hour),
			homework(hour, view),
			comments.map(comment => h('p.told', richText(comment.text), isNew(comment, view.since) && [' ', dot('новое')])),
			absence &&
				h(
					'p.dim',
					absenceText(absence),
					asksWhy && ['. ', h('a', {href: `#/messages/${view.child.id}/${hour.day}`}, 'Сообщить причину')]
				)
		),
		h('div.edge', got(hour, view.since), hasTick(hour) && tick(hour, view))
	);
}

/**
 * The lines of one day. A parent is asked for the reason of an absence once a day, unless the school knows it.
 * @param {Hour[]} hours
 * @param {View} view
 */
export function lessonList(hours, view) {
	const {child} = view,
		missed = hours.find(hour => hour.lesson?.attendance?.[0]?.code === 'ATTENDANCE_CODE_ABSENT'),
		isKnown = !missed || child.excused.some(excuse => excuse.fromDay <= missed.day && missed.day <= excuse.toDay),
		asksWhy = !isKnown && !!child.teacher && isParentOf(child.id);
	return h('ol.sheet', ...hours.map(hour => line(hour, view, asksWhy && hour === missed)));
}

/** «Школа с 9:15», or '' if neither the time nor a change is known. @param {Hour[]} hours of one day */
export function startText(hours) {
	const {first, isOff, isChanged} = spanOf(hours);
	if (isOff) return 'Все уроки отменены';
	if (first?.toMinute) return `Школа с ${clock(first.fromMinute || 0)}`;
	return isChanged ? `Школа с ${first.slot}-го урока` : '';
}
