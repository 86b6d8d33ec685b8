// The printout of the answers. The page is hidden on the screen, and the browser prints it in the place of «Сообщения».
import {link} from '../lib/api.js';
import {dayOf, dayText, now, shortDay, when} from '../lib/dates.js';
import {classOf, school} from '../lib/me.js';
import {richText} from '../lib/text.js';
import {h, heads, initials, join} from '../lib/ui.js';
import {originOf} from './questions.js';
import {circleOf, shortName} from './threads.js';

/** @typedef {import('./questions.js').Asked} Asked */
/** @typedef {import('./questions.js').Question} Question */
/** @typedef {import('./threads.js').Message} Message */

/** «16 дек» @param {number} ms */
export const dateText = ms => shortDay(dayOf(ms)).replace(/^\S+\s/, '');
/** @param {Message} m @param {Asked} asked */
export const pupilName = (m, {name, part, moved}) => join([shortName(name), m.parts.length > 1 && classOf(part.classId).name]) + (moved ? ` (${moved})` : '');
/** A guardian's answer is still valid after the school has closed the diary to him. @param {Asked} asked */
export const restrictedMark = ({holds, made: [last]}) =>
	holds && last?.restrictedSinceDay && h('div.warn', `${initials(last.authorName || '')}: дневник закрыт с ${dayText(last.restrictedSinceDay)}`);

/** @param {Question} question @returns {{label: string, count: number, isOwed?: boolean}[]} */
export function countsOf({choices, pupils, date}) {
	const answered = pupils.filter(asked => asked.holds).length,
		places = choices.reduce((sum, choice) => sum + choice.places, 0);
	if (date)
		return [
			{label: 'Записались', count: answered},
			{label: 'Свободно', count: places - answered}
		];
	return [
		...choices.map(choice => ({label: choice.label, count: pupils.filter(asked => asked.holds === choice).length})),
		{label: 'Нет ответа', count: pupils.length - answered, isOwed: true}
	];
}

/** Rows are grouped by class. A booking also has its free times, for those who come without one. @param {Message} m @param {Question} question */
function paperRows(m, question) {
	const {choices, pupils, date} = question,
		origin = (/** @type {Asked} */ asked) => [originOf(question, asked, dateText) || 'нет ответа', restrictedMark(asked)],
		row = (/** @type {unknown[]} */ ...cells) => h('tr', cells.map(cell => h('td', cell)));
	let number = 0;
	/** @param {Api.Message} part @param {import('./questions.js').Choice} [choice] */
	function rows(part, choice) {
		const having = pupils.filter(asked => asked.part === part && asked.holds === choice),
			left = date && choice ? choice.places - having.length : 0;
		return [
			having.map(asked => row(++number, pupilName(m, asked), choice?.label || '–', origin(asked), '')),
			left > 0 && row('', choice?.places === 1 ? 'свободно' : `свободно: ${left}`, choice?.label, '', '')
		];
	}
	return m.parts.flatMap(part => [...choices, undefined].map(choice => rows(part, choice)));
}

/** @param {Message} m @param {Question} question */
export function answersPaper(m, question) {
	const {date} = question,
		counts = countsOf(question).map(({label, count}) => `${label}: ${count}.`),
		readMs = link.asOf || now(),
		day = dayOf(readMs);
	return h(
		'article.answers-paper',
		h('p', `${school.name}. Для ${circleOf(m)}, ${initials(m.authorName || '')}`),
		h('h2', date ? `Запись на ${date}` : 'Ответы родителей'),
		h('p', richText(m.text)),
		h('p', h('b', join(counts, ' ')), ` На ${dayText(day)} ${Math.floor(day / 10000)} года, ${when(readMs).split(', ')[1]}.`),
		h(
			'table',
			heads('№', 'Ученик', date ? 'Время' : 'Ответ', 'Кто и когда', 'Для пометок'),
			h('tbody', paperRows(m, question))
		),
		h('p', 'Ответ в журнале не заменяет письменного согласия.')
	);
}
