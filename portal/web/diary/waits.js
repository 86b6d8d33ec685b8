// «Ждёт вас» on the family's «Главная». Each line stays until it is dealt with.
import {spanText, today} from '../lib/dates.js';
import {isParentOf} from '../lib/family.js';
import {schoolDays} from '../lib/me.js';
import {newParents, recognise} from '../lib/new_parents.js';
import {h} from '../lib/ui.js';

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
		lines = [...parents, ...shown.flatMap(signLine)];
	return lines.length > 0 && h('section.awaits', h('h2.over-line', 'Ждёт вас'), h('ul.sheet.with-acts', lines));
}
