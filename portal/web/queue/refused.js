// The texts about refused entries in the status line and its list.
import {persons} from '../lib/api.js';
import {dayText} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {isOpen} from '../lib/status.js';
import * as store from '../lib/store.js';
import {button, fill, fullName, h, initials, join, many, newLines, small} from '../lib/ui.js';
import {questions} from './conflicts.js';
import {capital} from './facts.js';
import {byLesson, conflicts, isOverdue, refused} from './refusals.js';
import {resend} from './resend.js';

/** @import {Entry} from '../lib/store.js' */

// The roles in which somebody writes to a deputy.
const WRITERS = ['ROLE_SUBJECT_TEACHER', 'ROLE_CLASS_TEACHER'];
const PERMISSION_DENIED = 7;

document.head.append(h('link', {rel: 'stylesheet', href: new URL('../styles/queue.css', import.meta.url)}));

/** @param {Entry} entry */
export const isMark = entry => entry.events.some(e => e.markSet || e.finalMarkSet);
/** Whether these entries form a lesson, and so succeed or fail together. @param {Entry[]} group */
const isLesson = group =>
	group.some(
		entry => entry.page && entry.events.some(e => (e.lessonHeld && !e.replaces) || (isOverdue(entry) && !e.finalMarkSet && !entry.plans))
	);
function sorted() {
	const groups = byLesson(refused());
	return {lessons: groups.filter(isLesson), others: groups.filter(group => !isLesson(group)).flat()};
}
/** @type {(n: number, one: string, few: string, lots: string) => string} */
const agreeing = (n, ...forms) => many(n, ...forms).replace(/^\d+./, '');

/** @param {Entry[][]} lessons @param {Entry[]} others */
function refusedText(lessons, others) {
	const n = lessons.length + others.length,
		areAll = (/** @type {(entry: Entry) => unknown} */ isOfKind) => !lessons.length && others.every(isOfKind);
	if (!others.length) return `${agreeing(n, 'Не записан', 'Не записаны', 'Не записано')} ${many(n, 'урок', 'урока', 'уроков')}`;
	if (areAll(isMark)) return `${agreeing(n, 'Не записана', 'Не записаны', 'Не записано')} ${many(n, 'отметка', 'отметки', 'отметок')}`;
	if (areAll(entry => entry.events[0].messageSent))
		return `${agreeing(n, 'Не отправлено', 'Не отправлены', 'Не отправлено')} ${many(n, 'письмо', 'письма', 'писем')}`;
	if (areAll(entry => entry.rule === 'RULE_WORK_CHECKED' && entry.files.length)) return 'Новые фото не сданы';
	if (areAll(entry => entry.isOvertaken && entry.files.length)) return 'Выберите, какие фото сдать';
	if (areAll(entry => entry.events[0].homeworkHandedIn?.attachments))
		return `${agreeing(n, 'Не сдана', 'Не сданы', 'Не сдано')} ${many(n, 'работа', 'работы', 'работ')}`;
	return `Не записано: ${n}`;
}
/** Summarizes the refused entries for the status line. */
export function summary() {
	const {lessons, others} = sorted(),
		n = lessons.length + others.length,
		{length: open} = conflicts(),
		differ = many(open, 'запись расходится', 'записи расходятся', 'записей расходятся');
	return join([n && refusedText(lessons, others), open && `${differ}. Выберите ${open > 1 ? 'верные' : 'верную'}`], '. ');
}

/** «Тема, перекличка и 3 отметки» @param {Pick<Entry, 'events'>[]} group */
export function contents(group) {
	const events = group.flatMap(entry => entry.events),
		cells = new Set(events.flatMap(({markSet: m}) => (m ? join([m.pupil, m.work, m.slot]) : []))),
		has = (/** @type {keyof Api.Event} */ kind) => events.some(e => e[kind]),
		words = [
			events.some(e => e.lessonHeld?.topic) && 'тема',
			has('attendanceTaken') && 'перекличка',
			has('homeworkSet') && 'задание',
			has('workSet') && 'работа',
			has('commentAdded') && 'комментарий',
			has('entryVoided') && 'исправление',
			cells.size && many(cells.size, 'отметка', 'отметки', 'отметок')
		].filter(Boolean);
	return capital(join([words.slice(0, -1).join(', '), words.at(-1)], ' и '));
}
/** A dropped lesson cannot be recovered, so the button asks for confirmation. @param {Entry[]} group */
function dropButton(group) {
	const /** @type {HTMLElement} */ sure = button('Да, убрать урок', () => group.forEach(store.dismiss)),
		ask = button('Убрать', () => {
			ask.replaceWith(sure);
			sure.focus();
		});
	return ask;
}
/** Returns who can extend a limit: the deputies, or else the head. @returns {Promise<(Api.Person & {isHead?: boolean})[]>} */
async function extenders() {
	const deputies = await persons({role: 'ROLE_DEPUTY'});
	return deputies.length ? deputies : (await persons({role: 'ROLE_HEAD'})).map(p => ({...p, isHead: true}));
}
/** Says whom to ask for an extension of the time limit, and offers to ask. @param {Entry[]} group @param {string} title */
function extension(group, title) {
	const isSubstitute = group[0].role === 'ROLE_SUBSTITUTE',
		role = WRITERS.find(r => me.roles.includes(r)),
		who = h('span', 'завуч'),
		act = h('p.acts'),
		done = () => fill(act, h('span.dim', 'Вы попросили продлить срок.'));
	/** @param {Api.Person[]} staff */
	function ask(staff) {
		const text = `Прошу продлить срок записи: ${title}. Урок набран, но журнал не принял его из-за срока.`,
			messageSent = {staff: staff.map(p => p.person), textPart: store.about(me.person, text)};
		store.append({role, what: 'Просьба продлить срок', events: [{messageSent}]});
		store.replace([group[0]], [Object.assign(group[0], {isAsked: true})]);
		done();
	}
	if (group[0].isAsked) done();
	extenders().then(
		staff => {
			if (!staff.length) return;
			fill(who, `${staff[0].isHead ? 'директор' : 'завуч'} ${join(staff.map(p => initials(fullName(p))), ' или ')}`);
			if (role && !group[0].isAsked) fill(act, button('Попросить продлить срок', () => ask(staff), 'button.go'));
		},
		() => {}
	);
	return [
		h('p', `Срок записи ${isSubstitute ? 'замены' : 'урока'} истёк. Его может продлить `, who),
		h('p', 'Всё набранное цело на этом устройстве, и после продления уйдёт само.'),
		act
	];
}
/** @type {(href: string | undefined, text: string) => unknown} */
const linkTo = (href, text) => href && me.roles.length > 0 && !isOpen(href) && h('a', {href}, text);

/** @type {(group: Entry[]) => Node} */
function lessonItem(group) {
	const [first] = group,
		title = `${first.what.split(':')[0]}, ${first.role === 'ROLE_SUBSTITUTE' ? 'замена ' : ''}${dayText(first.events[0].day)}`,
		// The refusals of the other entries say only that the lesson is missing.
		why = [h('p', first.why), h('p', 'Всё набранное цело на этом устройстве. Если причина непонятна, спросите завуча.')],
		typed = group.flatMap(entry => [isMark(entry) && entry.what.replace(/^[^:]*: /, ''), ...store.textsIn(entry)]);
	return h(
		'li.lesson',
		h('b.bad', title),
		h('small', contents(group)),
		group.some(isOverdue) ? extension(group, title) : why,
		h('details', h('summary', 'Посмотреть'), h('p', newLines(typed).flat().slice(1)), linkTo(first.href, 'Открыть страницу')),
		h('p.acts', button('Отправить снова', () => resend(group)), dropButton(group))
	);
}
/** @type {(entry: Entry) => Node} */
const entryItem = entry =>
	h(
		'li',
		h('span', h('b', entry.what), newLines([entry.why, ...store.textsIn(entry)])),
		h('span.do', linkTo(entry.href, 'Открыть'), small('Убрать', () => store.dismiss(entry)))
	);

/** Makes the sections for conflicts and for refused entries. */
export function sections() {
	const {lessons, others} = sorted(),
		// A right can come back, and a page can be unlocked.
		hopeful = others.filter(e => e.page || e.code === PERMISSION_DENIED),
		count = lessons.length + others.length;
	return [
		questions(),
		count > 0 &&
			h(
				'section',
				h('h3.bad', 'Не записано ', h('span.dim', count)),
				h('ul.waits.refused', lessons.map(lessonItem), others.map(entryItem)),
				hopeful.length > 0 && small('Отправить снова', () => resend(hopeful))
			)
	];
}
