// What the author of a question sees: the counts, the table of answers, the reminder, and «Записать со слов».
import {dismiss} from '../lib/store.js';
import {button, choice as choiceField, dialog, field, h, heads, inSentence, join, region} from '../lib/ui.js';
import {reminder, staffRole} from './actions.js';
import {answersPaper, countsOf, dateText, pupilName, restrictedMark} from './answers_printout.js';
import {hasRoom, originOf, placesText, sendChoice} from './questions.js';
import {ofPupils, UNREACHED} from './threads.js';

/** @typedef {import('./questions.js').Asked} Asked */
/** @typedef {import('./questions.js').Choice} Choice */
/** @typedef {import('./questions.js').Question} Question */
/** @typedef {import('./threads.js').Message} Message */

/** @param {Asked} asked */
const unreadOf = ({part, pupil}) => part.receipts?.unread?.find(p => p.pupil === pupil);
/** @param {Asked} asked */
const isReachable = asked => !unreadOf(asked)?.neverSignedIn;
/** @param {Asked} asked */
const readingText = asked => (isReachable(asked) ? (unreadOf(asked) ? 'не прочитали' : 'прочитали') : UNREACHED);

/**
 * The row says either whose answer it is, or which time. The dialog asks for the other one.
 * @param {Message} m @param {Question} question @param {string} role @param {{asked?: Asked, choice?: Choice}} row
 */
function askForWords(m, {choices, pupils, date}, role, {asked, choice}) {
	const named = (/** @type {Asked} */ one) => [one.pupil, join([pupilName(m, one), one.holds && `сейчас ${one.holds.label}`])],
		offered = choices.filter(c => !c.isFull && c !== asked?.holds).map(c => [String(c.number), join([c.label, !date && placesText(c)], ': ')]),
		/** @type {HTMLSelectElement} */
		list = choiceField(asked ? [...offered, ...(asked.holds ? [['0', 'Отменить ответ']] : [])] : pupils.filter(one => one.holds !== choice).map(named));
	/** @param {Event} event */
	function onsubmit(event) {
		event.preventDefault();
		el.close();
		const whose = asked || pupils.find(one => one.pupil === list.value);
		if (whose) sendChoice(role, whose, choice?.number ?? Number(list.value));
	}
	const note = h('small', 'Ответ будет записан от вашего имени. Если у ученика есть родители в журнале, они его увидят.'),
		acts = h('p.choice', h('button.go', 'Записать'), button('Отмена', () => el.close())),
		form = h('form.family-word', {onsubmit}, h('p', h('b', asked ? pupilName(m, asked) : choice?.text)), field(asked ? 'Ответ' : 'Ученик', list), note, acts),
		/** @type {HTMLDialogElement} */
		el = dialog('Записать со слов семьи', form, []);
}
/** @param {Message} m @param {Question} question @param {{asked?: Asked, choice?: Choice}} row */
function actCell(m, question, row) {
	const role = staffRole(m),
		{asked, choice} = row,
		text = asked?.holds ? 'Изменить' : 'Записать со слов',
		key = asked?.pupil || `time/${choice?.number}`,
		props = {'aria-label': `${text}: ${asked ? pupilName(m, asked) : choice?.label}`, 'data-key': key};
	return h('td', role && h('button.quiet.small', {...props, onclick: () => askForWords(m, question, role, row)}, text));
}

/** Pupils without an answer come first, and then the rarer answers. @param {Message} m @param {Question} question */
function byPupils(m, question) {
	const {choices, pupils} = question,
		having = (/** @type {Choice | undefined} */ choice) => pupils.filter(asked => asked.holds === choice),
		groups = [having(undefined), ...choices.map(having).sort((a, b) => a.length - b.length)],
		row = (/** @type {Asked} */ asked) =>
			h(
				'tr',
				h('th', {scope: 'row'}, pupilName(m, asked)),
				asked.holds ? h('td', asked.holds.label) : h('td.warn', 'нет ответа'),
				h('td.dim', originOf(question, asked, dateText) || readingText(asked), restrictedMark(asked)),
				actCell(m, question, {asked})
			);
	return [heads('Ученик', 'Ответ', 'Кто и когда', h('td')), groups.map(group => group.length > 0 && h('tbody', group.map(row)))];
}
/** @param {Message} m @param {Question} question */
function byTimes(m, question) {
	/** @param {Choice} choice */
	function rows(choice) {
		const row = (/** @type {unknown[]} */ ...cells) => h('tr', h('th', {scope: 'row'}, h('b', choice.label)), cells),
			origin = (/** @type {Asked} */ asked) => h('td.dim', originOf(question, asked, dateText), restrictedMark(asked)),
			booked = question.pupils.filter(asked => asked.holds === choice),
			left = choice.places - booked.length;
		return [
			booked.map(asked => row(h('td', pupilName(m, asked)), origin(asked), actCell(m, question, {asked}))),
			left > 0 && row(h('td.dim', choice.places > 1 ? `свободно: ${left}` : 'свободно'), h('td'), actCell(m, question, {choice}))
		];
	}
	return [heads('Время', 'Ученик', 'Кто записал', h('td')), h('tbody', question.choices.map(rows))];
}
/** @param {Message} m @param {Asked[]} owing */
function notBooked(m, owing) {
	const names = (/** @type {Asked[]} */ some) => join(some.map(asked => pupilName(m, asked))),
		unreached = owing.filter(asked => !isReachable(asked));
	return [
		h('h3', `Не записались: ${owing.length}`),
		h('p.dim', names(owing.filter(isReachable))),
		unreached.length > 0 && h('p.dim', `${names(unreached)}: ${UNREACHED}. Напоминание не дойдёт.`)
	];
}
/** The table has only recorded answers. Waiting and refused ones are shown above it. @param {Message} m @param {Asked} asked */
function unsentLine(m, asked) {
	if (!asked.unsent) return false;
	const {entry, choice} = asked.unsent,
		what = `${pupilName(m, asked)}: ${choice ? inSentence(choice.label) : 'отмена ответа'}.`;
	if (entry.state !== 'refused') return h('p.warn', `${what} ${entry.state === 'saving' ? 'Записывается…' : 'Ждёт отправки.'}`);
	return h('p.refusal', h('span', {role: 'alert'}, `${what} Не записано. ${entry.why}`), ' ', button('Понятно', () => dismiss(entry), 'button.small'));
}

/** @param {Message} m @param {Question} question */
export function authorAnswers(m, question) {
	const {pupils, date, closed} = question,
		owing = pupils.filter(asked => !asked.holds),
		reached = closed || !hasRoom(question) ? [] : owing.filter(isReachable),
		remind = reminder(m, [...new Set(reached.map(asked => asked.part))], `Напомнить родителям ${ofPupils(reached.length)}`),
		counts = countsOf(question).map(({label, count, isOwed}) => h(isOwed && count ? 'span.warn' : 'span', `${label} `, h('b', count)));
	return [
		h('div.tally', counts, h('div.acts', remind, button('Печать', () => print()))),
		pupils.map(asked => unsentLine(m, asked)),
		h('div.families', region('Ответы родителей', h('table', date ? byTimes(m, question) : byPupils(m, question)))),
		date && owing.length > 0 && notBooked(m, owing),
		answersPaper(m, question)
	];
}
