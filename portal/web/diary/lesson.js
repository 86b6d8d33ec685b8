// A lesson's line: number and time, subject and room, what has changed, topic, homework, and a mark or a tick at the right edge.
import {showFiles} from '../lib/attachments.js';
import {isHomework, nameOf} from '../lib/book.js';
import {clock, daysBetween, dayText, today, WD, weekday} from '../lib/dates.js';
import {dot, peek} from '../lib/family.js';
import {history} from '../lib/history.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {ATT, DEBT, markText, markWord} from '../lib/marks.js';
import {me} from '../lib/me.js';
import {richText} from '../lib/text.js';
import {h, initials, join} from '../lib/ui.js';
import {SUBJECT_KIND} from '../lib/words.js';
import {isMissed, lateText, missedPart} from './absence.js';
import {commentText, handInLine} from './handed_in.js';
import {isLost, isTask, subjectById, tasksOf} from './hours.js';
import {isDone, setDone} from './ticks.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./kids.js').Child} Child
 * @typedef {{child: Child, since: number, week?: import('./hours.js').Week, onTick?: () => void}} View since: what was recorded later is new
 */

/** @param {{recordedAtMs?: string}} fact @param {number} since */
export const isNew = (fact, since) => +(fact.recordedAtMs || 0) > since;

/** «1-й», which does not break at its hyphen. @param {number} [slot] */
export const slotText = slot => `${slot}-\u2060й`;
/** @param {Hour} hour @param {number} day @param {number} [slot] */
const placeText = (hour, day, slot) => `${day === hour.day ? '' : `${dayText(day)}, `}${slotText(slot)} урок`;

/** The name of a work without its title. @param {{workKind: string}} work @returns {string} */
export const kindName = ({workKind}) => nameOf({workKind});

/** The works that were held, and those that are still only planned. @param {Hour} hour */
function works(hour) {
	const held = (hour.lesson?.works || []).filter(work => work.workKind !== 'WORK_KIND_ANSWER' && !isHomework(work)),
		planned = hour.tests.filter(test => !held.some(work => work.workKind === test.workKind));
	return [...held, ...planned].map(work => {
		// Only the kind gets a frame, because a frame around a long title would break into several.
		const [kind, ...about] = nameOf(work).split(': ');
		return [' ', h('span.test', kind), about.length > 0 && h('p.aside', about.join(': '))];
	});
}

/** @param {Pick<Hour, 'subjectKind' | 'movedToDay'>} hour of one that does not take place */
export function offText({subjectKind, movedToDay}) {
	if (subjectKind) return movedToDay ? 'занятие перенесено' : 'занятие отменено';
	return movedToDay ? 'урок перенесён' : 'урок отменён';
}
/** «1-й урок отменён». A club has no number that the family knows, so it is named. @param {Hour} hour */
export const cancelledText = hour => `${hour.subjectKind ? `${hour.subjectName}:` : slotText(hour.slot)} ${offText(hour)}`;

/** @param {Hour} hour */
function title(hour) {
	if (hour.lessonIsOff) return [h('s.subj', hour.subjectName), ' ', h('span.aside', 'урока нет')];
	if (hour.cancelled)
		return [
			h('s.subj', hour.subjectName),
			' ',
			h('span.change', offText(hour)),
			hour.movedToDay && h('p.aside', `на ${placeText(hour, hour.movedToDay, hour.movedToSlot)}`)
		];
	// A pupil who has missed a lesson needs its teacher's name, not its room.
	const room = /^\d/.test(hour.room || '') ? `каб. ${hour.room}` : hour.room,
		note = hour.teacherName ? initials(hour.teacherName) : hour.remote ? 'дистанционно' : room;
	const kind = SUBJECT_KIND[hour.subjectKind || '']?.name;
	return [h('b.subj', hour.subjectName), ' ', h('span.aside', join([kind !== hour.subjectName && kind, note])), works(hour)];
}

/** @param {Hour} hour */
const changes = hour => [
	hour.lostTests.map(test => h('p.aside', `${kindName(test)}: в этот день не состоится`)),
	isLost(hour) && tasksOf(hour).length > 0 && h('p.aside', 'Задание перенесено на следующий урок:'),
	!hour.cancelled &&
		hour.movedFromDay &&
		h('p.aside', h('span.change', 'перенос'), ` раньше: ${placeText(hour, hour.movedFromDay, hour.movedFromSlot)}`),
	hour.roomChanged &&
		!hour.cancelled &&
		!hour.remote &&
		h('p.aside', h('span.change', 'другой кабинет'), hour.usualRoom && ` обычно: ${hour.usualRoom}`),
	hour.substituteName &&
		h(
			'p.aside',
			h('span.change', 'замена'),
			` ${initials(hour.substituteName)}`,
			hour.replacedSubjectName && `, вместо урока «${hour.replacedSubjectName}»`
		)
];

/** A pupil asks his teacher about homework that he still has to do. @param {Hour} hour @param {Child} child */
function askLink(hour, child) {
	if (child.id !== me.person || me.level < LEVEL_OF_SIGNATURES || !hasTick(hour)) return false;
	const href = `#/messages/${child.id}/subject/${hour.subject}/${hour.day}`;
	return [' ', h('a.aside', {href, 'aria-label': `Спросить: ${hour.subjectName}`}, 'Спросить')];
}

const personal = () => h('span.aside', 'Личное задание: ');
/** @param {Hour} hour @param {View} view */
const dueTasks = (hour, {child, since, week}) =>
	tasksOf(hour).map(task => [
		hour.carried?.includes(task) && h('p.aside', `Было задано на ${dayText(task.dueDay || 0)}, перенесено:`),
		h('p.hw', task.pupils && personal(), richText(task.text), isNew(task, since) && [' ', dot('новое')], askLink(hour, child)),
		showFiles(task.attachments),
		handInLine(task, child.id, week)
	]);

/** The first grade gets no homework. @param {Hour} hour @param {Child} child */
const isUnsaid = (hour, child) => hour.homeworkAwaited && subjectById(hour.subject).homework && parseInt(child.className, 10) !== 1;
/** Whether the teacher may still give homework for this hour. @param {Hour} hour @param {Child} child */
export const isAwaited = (hour, child) => isUnsaid(hour, child) && hour.day >= today() && !hour.lesson;

/** @param {Hour} hour @param {View} view */
function homework(hour, view) {
	const {child} = view;
	if (tasksOf(hour).length) return dueTasks(hour, view);
	if (isAwaited(hour, child)) return h('p.dim', 'Задание ещё не записано');
	return !isLost(hour) && !hour.subjectKind && !hour.tests.length && !isUnsaid(hour, child) && h('p.dim', 'Не задано');
}

/** Shows the homework that was set in this lesson, as the child would have copied it from the board. @param {Hour} hour @param {View} view */
const setTasks = (hour, {child, week}) =>
	(hour.lesson?.homework || []).filter(isTask).map(task => {
		const {text, dueDay, attachments, pupils} = task,
			due = dueDay && (daysBetween(hour.day, dueDay) > 7 ? dayText(dueDay) : `${WD[weekday(dueDay)]} ${dueDay % 100}`);
		return [h('p', pupils && personal(), richText(text), due && [' ', h('span.aside', `к ${due}`)]), showFiles(attachments), handInLine(task, child.id, week)];
	});

/**
 * A handed-in work is shown at the lesson that set it, if no homework of the week links to it. The teacher may have withdrawn her
 * request for photos, or the pupil may have left the class before the work was due.
 * @param {Hour} hour @param {View} view
 */
function formerWorks(hour, {child, week}) {
	const works = (week?.worksToHandIn || []).filter(work => work.handedIn && work.lesson === hour.lesson?.lesson);
	if (!works.length) return [];
	const shown = [...(week?.hours.flatMap(tasksOf) || []), ...((isMissed(hour) && hour.lesson?.homework) || [])];
	return works.filter(({work}) => !shown.some(task => task.work === work)).map(work => handInLine(work, child.id, week));
}

/** A missed lesson has two kinds of homework, so each gets a name. @param {Hour} hour @param {View} view */
function content(hour, view) {
	/** @type {(name: string, parts?: string | unknown[]) => HTMLElement[]} */
	const row = (name, parts) => (parts?.length ? [h('dt', name), h('dd', parts)] : []),
		rows = row('Тема', hour.lesson?.topic);
	if (isMissed(hour)) rows.push(...row('Задали', setTasks(hour, view)), ...row('К уроку', dueTasks(hour, view)));
	return [!isMissed(hour) && homework(hour, view), rows.length > 0 && h('dl', rows)];
}

/** @param {Hour} hour @param {number} since */
function got(hour, since) {
	const marks = hour.lesson?.marks || [],
		[absence] = ((!hour.missedDay?.wholeDay || hour.subjectKind) && hour.lesson?.attendance) || [],
		fixed = marks.filter(m => m.corrections),
		text = marks.map(m => markWord(m.mark)).join(' '),
		weights = new Set(marks.map(m => m.weight || 1)),
		[weight] = weights;
	if (!text && !absence) return null;
	const show = async () => peek(hour.subjectName, await history(marks.map(m => m.ref), true));
	return h(
		'div.got',
		absence && h('i.att', {'aria-hidden': 'true'}, ATT[absence.code]),
		absence && isMissed(hour) && h('span.sr', 'Пропуск урока'),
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
export const hasTick = hour => hour.day >= today() && !isLost(hour) && tasksOf(hour).length > 0;

/** @param {Hour} hour @param {View} view */
function tick(hour, {child, onTick}) {
	const tasks = tasksOf(hour),
		box = h('input', {
			type: 'checkbox',
			id: `done-${child.id}-${hour.day}-${hour.slot || 0}-${hour.page}`,
			'aria-label': `Сделано: ${hour.subjectName}`,
			checked: isDone(child.id, tasks),
			onchange: () => {
				setDone(child.id, tasks, box.checked);
				onTick?.();
			}
		});
	return h('label.tick', box);
}

/** @param {Hour} hour @param {View} view */
function line(hour, view) {
	const {lesson = {}} = hour,
		comments = (hour.lesson?.comments || []).filter(comment => comment.text);
	return h(
		isLost(hour) ? 'li.hour.off' : 'li.hour',
		h(
			'span.bell',
			hour.slot && !(hour.subjectKind && hour.toMinute) ? slotText(hour.slot) : '',
			!hour.cancelled && !!hour.toMinute && [' ', h('time', clock(hour.fromMinute || 0))]
		),
		h(
			'div.what',
			title(hour),
			changes(hour),
			content(hour, view),
			formerWorks(hour, view),
			comments.map(comment => h('p.told', richText(commentText(comment, lesson, view.week?.worksToHandIn)), isNew(comment, view.since) && [' ', dot('новое')])),
			lateText(hour) && h('p.dim', lateText(hour))
		),
		h('div.edge', got(hour, view.since), hasTick(hour) && tick(hour, view))
	);
}

/** The short line of «Все»: only what there is to do. @param {Hour} hour @param {View} view */
export const dueLine = (hour, view) =>
	h(
		'li.hour.due-line',
		h('div.what', h('b.subj', hour.subjectName), works(hour), ' ', homework(hour, view)),
		h('div.edge', hasTick(hour) && tick(hour, view))
	);

/** @param {Hour[]} hours of one day @param {View} view */
export const lessonList = (hours, view) => [missedPart(hours, view), h('ol.sheet', ...hours.map(hour => line(hour, view)))];
