// Who needs a card of codes.
import {addDays, today} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {staff, worksOn} from '../lib/staff.js';
import {fullName, h, initials, join} from '../lib/ui.js';

/** @typedef {import('../lib/staff.js').Json} Json */

// With one sign-in a day, this many last for a month.
const FEW_CODES = 30;
const SOON_DAYS = 14;
export const SCREEN = '#/codes/cards';

/** Also those who will soon be back. @returns {Promise<Json[]>} */
export const holders = async () => (await staff()).filter(p => worksOn(p, today()) || worksOn(p, addDays(today(), SOON_DAYS)));
/** A card also ends with the acting head who gave it. @param {Json} p */
export const runsOut = ({card, dismissal}) =>
	Boolean(card) && ((card.codesLeft || 0) <= FEW_CODES || (!dismissal && card.lastDay <= addDays(today(), SOON_DAYS)));
/** A role can be given to a bare number. @param {Json} p */
export const holderName = p => fullName(p) || `№${p.person}`;
/** @param {Json[]} some */
export function shortList(some) {
	const names = some.slice(0, 5).map(p => initials(holderName(p)));
	return join([...names, some.length > names.length && `и ещё ${some.length - names.length}`]);
}

/** The head's line on «Школа сегодня»: the offer, or whose card is due. @param {HTMLElement} box */
export default async function remind(box) {
	if (!school.protection.on && !school.protection.changesDay) {
		box.append(h('p.dim', 'Кто подсмотрел пароль учителя, может ставить отметки. ', h('a', {href: SCREEN}, 'Защитить вход карточками')));
		return;
	}
	const all = await holders(),
		lacking = all.filter(p => p.hadPost && !p.card),
		ending = all.filter(runsOut),
		text = join([lacking.length && `Нет карточки для входа: ${shortList(lacking)}`, ending.length && `Карточка заканчивается: ${shortList(ending)}`], '; ');
	if (text) box.append(h('p.due', text, ' ', h('a', {href: SCREEN}, 'Напечатать')));
}
