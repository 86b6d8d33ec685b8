// What is new in a diary: messages first, then absences and debts, then changed plans, then corrections, then marks and comments.
import {nameOf} from '../lib/book.js';
import {addDays, dayOf, dayText, moment, today, WD, weekday} from '../lib/dates.js';
import {ATT, DEBT, markText, markWord} from '../lib/marks.js';
import {school} from '../lib/me.js';
import {h, initials, inSentence, join, lessonsText, many} from '../lib/ui.js';
import {remindedMs} from '../lib/reminded.js';
import {addressOf, previewOf} from '../lib/unread.js';
import {svg} from '../lib/svg.js';
import {isMissed, isUnexplained, lateText, reasonText} from './absence.js';
import {changeWords, stillNews} from './changes.js';
import {commentText} from './handed_in.js';
import {hoursOn, subjectById} from './hours.js';

/**
 * @typedef {import('./hours.js').Hour} Hour
 * @typedef {import('./hours.js').Week} Week
 * @typedef {{rank: number, day: number, href: string, sign: () => unknown, title: string, text: string}} Item
 * @typedef {(day: number, recordedAtMs?: string | number) => boolean} IsNews
 */

const MESSAGE = 0,
	TROUBLE = 1,
	PLAN = 2,
	CORRECTION = 3,
	FINAL = 4,
	MARK = 5;

const envelope = () =>
	svg(
		'svg',
		{class: 'envelope', viewBox: '0 0 18 14', role: 'img', 'aria-label': 'Сообщение'},
		svg('path', {d: 'M1 1h16v12H1zM1 2l8 6 8-6'})
	);
/** A mark is drawn in a cell, so that it is not read as a lesson's number. @param {string} text */
const cell = text => () => h('b.cell', text);
/** @param {string} text @param {boolean} [isAmber] */
const warning = (text, isAmber) => () => h(isAmber ? 'b.warn.aside' : 'b.aside', text);
/** @param {number} day */
export const daySign = day => () => h('i.aside', `${WD[weekday(day)]} ${day % 100}`);
/** @param {number} day */
const whenText = day => (day === today() ? '' : day === addDays(today(), -1) ? 'вчера' : dayText(day));

/**
 * All unread messages are one item, so that they leave room for absences and marks. It shows a reminder first, and a child's own
 * conversation last.
 * @param {import('../lib/unread.js').Message[]} messages the newest first
 * @returns {Item[]}
 */
export function messageNews(messages) {
	const shown = messages.find(remindedMs) || messages.find(m => !m.looksOn) || messages[0];
	if (!shown) return [];
	const author = join([shown.authorName ? initials(shown.authorName) : 'Школа', shown.looksOn && !shown.forClassTeacher && '(переписка ученика)'], ' ');
	return [
		{
			rank: MESSAGE,
			day: today(),
			href: messages.length > 1 ? '#/messages' : addressOf(shown),
			sign: envelope,
			title: messages.length > 1 ? `${many(messages.length, 'сообщение', 'сообщения', 'сообщений')}. ${author}:` : author,
			text: previewOf(shown)
		}
	];
}

/**
 * The other parent has changed the answer for this child, or the teacher has recorded one.
 * @param {string} pupil @param {Api.Message[]} questions @param {IsNews} isNews @returns {Item[]}
 */
export const answerNews = (pupil, questions, isNews) =>
	questions.flatMap(m => {
		const {changedAtMs, choice = 0} = m.question?.pupils?.find(asked => asked.pupil === pupil) || {};
		if (!changedAtMs || !isNews(dayOf(+changedAtMs), changedAtMs)) return [];
		const chosen = m.question.choices?.[choice - 1],
			title = chosen ? 'Новый ответ семьи' : 'Ответ семьи отменён';
		return {rank: MESSAGE, day: dayOf(+changedAtMs), href: addressOf(m), sign: envelope, title, text: join([chosen && `«${chosen.text}»`, m.text], '. ')};
	});

/** The missed lessons of a day are one item. @param {string} pupil @param {Hour[]} hours @param {IsNews} isNews @returns {Item[]} */
function absences(pupil, hours, isNews) {
	const told = hours.filter(hour => hour.lesson?.attendance?.length && !hour.subjectKind && isNews(hour.day, hour.absenceAtMs));
	return told.flatMap(hour => {
		const {day, subjectName: title, missedDay} = hour,
			sign = warning(ATT[hour.lesson?.attendance?.[0].code || ''], isMissed(hour) && isUnexplained(hour)),
			item = {rank: TROUBLE, day, href: `#/week/${pupil}/${day}`, sign};
		if (!isMissed(hour)) return {...item, title, text: join([inSentence(lateText(hour)), whenText(day)])};
		if (hoursOn(told, day).find(isMissed) !== hour) return [];
		const count = hoursOn(hours, day).filter(isMissed).length,
			what = missedDay?.wholeDay ? 'весь день' : count > 1 ? lessonsText(count) : 'пропуск урока';
		return {...item, title: count > 1 ? 'Пропуск' : title, text: join([join([what, whenText(day)]), reasonText(missedDay)], '. ')};
	});
}

/** Groups the marks by work. A debt forms a group apart from the marks. @param {import('./hours.js').Mark[]} all of one lesson */
function byWork(all) {
	const keys = all.map((m, i) => (m.work ? `${m.work} ${markText(m.mark) === DEBT}` : i));
	return [...new Set(keys)].map(key => all.filter((_, i) => keys[i] === key).sort((a, b) => (a.slot || 0) - (b.slot || 0)));
}

/** @param {string} pupil @param {Hour} hour @param {IsNews} isNews @returns {Item[]} */
function marks(pupil, {day, subject, subjectName: title, lesson}, isNews) {
	const inDiary = `#/week/${pupil}/${day}`,
		comments = (lesson?.comments || []).filter(comment => comment.text && isNews(day, comment.recordedAtMs));
	const given = byWork(lesson?.marks || [])
		.filter(ofWork => ofWork.some(m => isNews(day, m.recordedAtMs)))
		.map(ofWork => {
			const [{mark, work: id, weight = 1}] = ofWork,
				sign = cell(ofWork.map(m => markWord(m.mark)).join('/')),
				work = lesson?.works?.find(w => w.work === id),
				name = work ? nameOf(work) : 'ответ на уроке',
				isCorrected = ofWork.some(m => m.corrections),
				text = join([
					inSentence(name),
					weight > 1 && `вес\u00a0${weight}`,
					isCorrected && 'исправлена',
					whenText(day)
				]);
			return markText(mark) === DEBT
				? {rank: TROUBLE, day, href: inDiary, sign: warning(markWord(mark)), title, text}
				: {rank: isCorrected ? CORRECTION : MARK, day, href: `#/subject/${pupil}/${subject}/${day}`, sign, title, text};
		});
	return [
		...given,
		...comments.map(comment => ({rank: MARK, day, href: inDiary, sign: () => h('i.aside', 'отзыв'), title, text: commentText(comment, {marks: lesson?.marks})}))
	];
}

/** A final mark has only its day, so it is new all that day. @param {string} pupil @param {Week[]} weeks @param {IsNews} isNews @returns {Item[]} */
function finals(pupil, weeks, isNews) {
	const results = new Map(
		weeks.flatMap(week => week.results || []).map(result => [`${result.subject}/${result.period}`, result])
	);
	return [...results.values()].flatMap(({subject, period: id, finalMark, day = 0}) => {
		const period = /** @type {{period: string, name: string, firstDay: number, periodKind: string}[]} */ (school.periods).find(
			p => p.period === id
		);
		if (!finalMark || !period || !isNews(day, moment(day, 1440))) return [];
		const href = /QUARTER|TRIMESTER|HALF/.test(period.periodKind)
			? `#/subject/${pupil}/${subject}/${period.firstDay}`
			: `#/subjects/${pupil}/year`;
		return [
			{
				rank: FINAL,
				day,
				href,
				sign: cell(markWord(finalMark)),
				title: subjectById(subject).name || '',
				text: `итог: ${period.name}`
			}
		];
	});
}

/** @param {string} pupil @param {Week[]} weeks @param {IsNews} isNews @returns {Item[]} */
const corrections = (pupil, weeks, isNews) =>
	stillNews(weeks.flatMap(week => week.changes || []))
		.filter(({recordedAtMs}) => isNews(dayOf(+recordedAtMs), recordedAtMs))
		.map(change => {
			const {former, text} = changeWords(change),
				day = change.toDay || change.day,
				sign = former ? () => h('b.cell', h('s', former)) : daySign(day);
			// A move matters first on the earlier of its two days.
			const [nearest = day] = [change.day, day].filter(one => one >= today()).sort();
			return {rank: former ? CORRECTION : PLAN, day: nearest, href: `#/week/${pupil}/${day}`, sign, title: change.subjectName, text};
		});

/** The nearest day is first: the earliest of the plans, and the latest of what has happened. @param {Item} a @param {Item} b */
export const byImportance = (a, b) => a.rank - b.rank || (a.rank === PLAN ? a.day - b.day : b.day - a.day);

/**
 * @param {string} pupil
 * @param {Week[]} weeks
 * @param {IsNews} isNews
 * @returns {Item[]} in the order of their importance
 */
export function diaryNews(pupil, weeks, isNews) {
	const hours = weeks.flatMap(week => week.hours),
		items = [
			...absences(pupil, hours, isNews),
			...corrections(pupil, weeks, isNews),
			...finals(pupil, weeks, isNews),
			...hours.flatMap(hour => marks(pupil, hour, isNews))
		];
	return items.sort(byImportance);
}

/** @param {Pick<Item, 'href' | 'sign' | 'title'> & {text: unknown, who?: string}} item who: the child, on «Все» */
export const newsLine = ({href, sign, title, text, who}) =>
	h('li', h('a', {href}, sign(), ' ', h('span', h('b', who || title), who && ` ${inSentence(title)},`, ' ', h('i.dim', text))));
