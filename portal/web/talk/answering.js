// What a family sees under a question: for each child the choices, or the answer that is recorded or waits.
import {dayText, today} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {dismiss} from '../lib/store.js';
import {button, fill, h, initials, inSentence, join} from '../lib/ui.js';
import {givenName, hasRoom, offeredIn, originOf, placesText, sendChoice} from './questions.js';

/** @typedef {import('./questions.js').Asked} Asked */
/** @typedef {import('./questions.js').Choice} Choice */
/** @typedef {import('./questions.js').Question} Question */
/**
 * It lasts while the question is open on the screen. `picks` has the pupils whose answer is being chosen, and the ticked number or 0.
 * @typedef {{picks: Map<string, number>, redraw: () => unknown}} Choosing
 */

const ROLE = 'ROLE_GUARDIAN';
/** The focus goes from a button that is gone to the next control of the same child. @param {Asked} asked @param {string} text @param {() => unknown} onclick */
const act = (asked, text, onclick) => h('button', {onclick, 'data-row': asked.pupil}, text);

/** @param {Question} question @param {Asked} asked */
function holdsText({date}, {holds}) {
	if (holds) return `${date ? 'Прежняя запись' : 'Прежний ответ'} в силе: ${inSentence(holds.label)}.`;
	return date ? 'Вы пока не записаны.' : 'Ответа пока нет.';
}
/** @param {Question} question @param {Asked} asked */
function refusal(question, asked) {
	if (asked.unsent?.entry.state !== 'refused') return false;
	const {entry, choice} = asked.unsent,
		taken = question.date ? `Время ${choice?.label} уже заняли.` : `В варианте «${choice?.label}» мест уже нет.`,
		why = entry.rule === 'RULE_CHOICE_FULL' ? taken : `Не записано. ${entry.why.replace(/\.?$/, '.')}`;
	return h('p.refusal', h('span', {role: 'alert'}, `${why} ${holdsText(question, asked)}`), ' ', button('Понятно', () => dismiss(entry), 'button.small'));
}

/** @param {Question} question @param {Choice} [choice] */
function sendText({date}, choice) {
	if (!choice) return date ? 'Выберите время' : 'Выберите вариант';
	return date ? `Записаться на ${choice.label}` : `Ответить: ${inSentence(choice.label)}`;
}
/** @param {Question} question @param {Asked} asked @param {Choosing} choosing */
function choiceForm(question, asked, {picks, redraw}) {
	const {date, lastDay} = question,
		{pupil, holds} = asked,
		isFree = (/** @type {Choice} */ choice) => !choice.isFull || choice === holds,
		picked = () => offeredIn(question).find(choice => choice.number === picks.get(pupil) && isFree(choice)),
		/** @type {HTMLButtonElement} */
		go = h('button.go');
	function showPick() {
		go.disabled = !picked();
		fill(go, sendText(question, picked()));
	}
	/** @param {Choice} choice */
	function option(choice) {
		const props = {type: 'radio', name: pupil, 'data-key': `${pupil}/${choice.number}`, 'data-row': isFree(choice) && pupil},
			onchange = () => picks.set(pupil, choice.number) && showPick(),
			places = date && choice.places === 1 ? choice.isFull && 'занято' : placesText(choice),
			note = choice === holds ? 'выбрано сейчас' : places;
		return h(
			'label',
			h('input', {...props, onchange, checked: choice === picked(), disabled: !isFree(choice)}),
			h(date ? 'span.press' : 'span', choice.label, note && [' ', h('small', note)])
		);
	}
	/** @param {Event} event */
	function onsubmit(event) {
		event.preventDefault();
		const choice = picked();
		picks.delete(pupil);
		// The ticked time may have passed while the screen was open.
		if (choice) sendChoice(ROLE, asked, choice.number);
		else redraw();
	}
	showPick();
	const due = lastDay === today() ? 'ответить нужно сегодня' : `ответить до ${dayText(lastDay)}`,
		legend = h('legend', h('b', givenName(asked)), ' ', h('span.dim', date || due)),
		back = holds && act(asked, 'Оставить как есть', () => picks.delete(pupil) && redraw());
	return h('form.answering', {onsubmit}, h('fieldset', legend, h(date ? 'div.picks.times' : 'div.options', offeredIn(question).map(option))), go, back);
}

/** An earlier attempt may have been recorded, so it does not say which answer holds. @param {Asked} asked @param {NonNullable<Asked['unsent']>} unsent */
function waitingAnswer(asked, {entry, choice}) {
	const state = entry.state === 'saving' ? 'записывается…' : 'ждёт отправки',
		former = asked.holds && `Прежний ответ: ${inSentence(asked.holds.label)}.`;
	return h(
		'div.answered',
		h('p', `${givenName(asked)}: `, h('span.warn', `${choice ? 'ответ' : 'отказ'} ${state}`), choice && h('b.unsent', choice.text)),
		h('small', join(['Школа его ещё не подтвердила.', choice?.places && 'Место пока могут занять.', former], ' '))
	);
}
/** @param {Question} question @param {Asked} asked @param {Choice} holds @param {Choosing} choosing */
function recordedAnswer(question, asked, holds, {picks, redraw}) {
	const {date} = question,
		change = offeredIn(question).length > 0 && act(asked, date ? 'Другое время' : 'Изменить ответ', () => picks.set(asked.pupil, 0) && redraw()),
		giveUp = holds.places > 0 && act(asked, 'Отказаться', () => sendChoice(ROLE, asked, 0));
	return h(
		'div.answered',
		h('p', `${givenName(asked)}: ${date ? 'вы записаны' : 'ответ записан'} `, h('b', holds.text)),
		h('small', originOf(question, asked)),
		asked.mayAnswer && h('p.choice', change, giveUp)
	);
}
/** @param {Question} question @param {Asked} asked @param {Choosing} choosing */
function childPart(question, asked, choosing) {
	const {pupil, holds, unsent, mayAnswer} = asked,
		origin = originOf(question, asked);
	if (unsent && unsent.entry.state !== 'refused') return waitingAnswer(asked, unsent);
	if (holds && !(mayAnswer && choosing.picks.has(pupil))) return recordedAnswer(question, asked, holds, choosing);
	if (mayAnswer && (holds || hasRoom(question))) return [choiceForm(question, asked, choosing), !holds && origin && h('p.fine', `Раньше: ${origin}`)];
	return h('div.answered', h('p', `${givenName(asked)}: ${mayAnswer ? 'свободных мест нет' : 'ответа нет'}`), h('small', origin));
}

/** @param {Question} question @param {string} author */
function finePrint({pupils, choices, lastDay, closed}, author) {
	if (pupils.every(asked => asked.pupil === me.person)) return 'На этот вопрос отвечают родители.';
	if (closed) return `Срок ответа закончился ${dayText(lastDay)}. Учитель ещё может записать ответ с ваших слов.`;
	return join(
		[
			`Ответ один на ребёнка. Его увидят ${initials(author)} и другие родители этого ребёнка.`,
			pupils.every(asked => asked.mayAnswer)
				? `Ответить и изменить ответ можно до ${dayText(lastDay)} включительно.`
				: 'Ответ меняли слишком много раз. Теперь его может изменить только учитель.',
			choices.some(choice => choice.places) && 'Другие семьи видят только, сколько мест осталось.'
		],
		' '
	);
}

/** The line for people who neither answer nor see the answers. @param {Question} question */
export const choicesLine = ({choices, date, lastDay}) =>
	h('p.fine', `${date ? `Запись на ${date}` : 'Варианты ответа'}: ${join(choices.map(c => c.label), '; ')}. Ответы до ${dayText(lastDay)} включительно.`);

/** @param {Question} question @param {string} author of the question @param {Choosing} choosing */
export const familyAnswers = (question, author, choosing) => [
	question.pupils.map(asked => h('div.of-child', refusal(question, asked), childPart(question, asked, choosing))),
	h('p.fine', finePrint(question, author))
];
