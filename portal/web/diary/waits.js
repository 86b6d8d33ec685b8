// «Ждёт вас» on the family's «Главная». Each line stays until it is dealt with.
import {hasPassed, questionTitle, sharedDate} from '../lib/booking.js';
import {dayText, spanText, today} from '../lib/dates.js';
import {isParentOf} from '../lib/family.js';
import {schoolDays} from '../lib/me.js';
import {newParents, recognise} from '../lib/new_parents.js';
import {h, join} from '../lib/ui.js';
import {addressOf, openQuestions} from '../lib/unread.js';
import {addressOfWork, returnedWorks} from './handed_in.js';

/** @typedef {import('./days.js').Shown} Shown */

/** @param {string} title @param {string} text @param {HTMLElement} act */
const line = (title, text, act) => h('li', h('div', h('b', title), h('small', text)), act);

/** The last week that is over, if a parent has not signed it. @param {Shown} shown */
function signLine({child: {id, given}, weeks}) {
	const week = weeks.findLast(w => schoolDays(w.monday).at(-1) <= today() && w.hours.some(hour => hour.lesson));
	if (!week || !isParentOf(id) || week.acknowledgedWeeks?.includes(week.monday)) return [];
	const link = h('a.press', {href: `#/week/${id}/${week.monday}/sign`, 'aria-label': `Подписать: ${given}`}, 'Подписать');
	return line('Дневник за неделю', `${given}, ${spanText(week.monday, schoolDays(week.monday).at(-1))}`, link);
}

/** A question stays until each of the shown children has an answer. @param {Api.Message} m @param {Shown[]} shown */
function questionLine(m, shown) {
	const {answerByDay, choices = [], pupils = []} = m.question,
		date = sharedDate(choices),
		owing = shown.filter(({child}) => pupils.some(asked => asked.pupil === child.id && asked.mayAnswer && !asked.choice)),
		who = join(owing.map(({child}) => child.given)),
		due = answerByDay === today() ? 'сегодня' : `до ${dayText(answerByDay)}`,
		title = questionTitle(m);
	if (!owing.length || answerByDay < today() || (date && choices.every(choice => !choice.placesLeft || hasPassed(choice)))) return [];
	return line(title, `${who}: ${date && `встреча ${date}, `}ответить ${due}`, h('a.press', {href: addressOf(m), 'aria-label': `Ответить: ${title}`}, 'Ответить'));
}

/** @param {Shown} shown */
const returnedLines = ({child: {id, given}, weeks}) =>
	returnedWorks(id, weeks).map(work => {
		const link = h('a.press', {href: addressOfWork(id, work), 'aria-label': `Открыть: ${work.subjectName}, ${given}`}, 'Открыть');
		return line(work.subjectName, `${given}: работу вернули на доработку`, link);
	});

/** @param {Shown[]} shown @param {import('./kids.js').Child[]} children @param {() => void} redraw */
export function waitsPart(shown, children, redraw) {
	const parents = newParents().map(note => {
			const who = `${children.find(child => child.id === note.person)?.given || note.personName}: ${note.otherName}`,
				onclick = () => {
					recognise(note);
					redraw();
				};
			return line('Добавлен родитель', `${who}. Не знаете? Скажите директору.`, h('button', {onclick, 'aria-label': `Знаю. ${who}`}, 'Знаю'));
		}),
		lines = [...openQuestions().flatMap(m => questionLine(m, shown)), ...shown.flatMap(returnedLines), ...parents, ...shown.flatMap(signLine)];
	return lines.length > 0 && h('section.awaits', h('h2.over-line', 'Ждёт вас'), h('ul.sheet.with-acts', lines));
}
