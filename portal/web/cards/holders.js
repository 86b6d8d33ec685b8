// Finds the staff who need a card of sign-in codes.
import {addDays, today} from '../lib/dates.js';
import {staff, worksOn} from '../lib/staff.js';
import {fullName, h, initials, join} from '../lib/ui.js';

// With one sign-in a day, this many codes last for a month.
const FEW_CODES = 30;
const SOON_DAYS = 14;
export const SCREEN = '#/codes/cards';

/** The staff who work today or in SOON_DAYS days. */
export const holders = async () => (await staff()).filter(p => worksOn(p, today()) || worksOn(p, addDays(today(), SOON_DAYS)));
/** A card also expires with the role of the acting head who issued it. @param {Api.Person} p */
export const runsOut = ({card, dismissal}) =>
	Boolean(card) && ((card.codesLeft || 0) <= FEW_CODES || (!dismissal && card.lastDay <= addDays(today(), SOON_DAYS)));
/** A role can be given to a person who has only an id and no name. @param {{person: string}} p */
export const holderName = p => fullName(p) || `№${p.person}`;
/** @param {Api.Person[]} some */
export function shortList(some) {
	const names = some.slice(0, 5).map(p => initials(holderName(p)));
	return join([...names, some.length > names.length && `и ещё ${some.length - names.length}`]);
}

/** The head's task on «Школа сегодня»: the people who need a new card. */
export default async function remind() {
	const all = await holders(),
		lacking = all.filter(p => p.hadPost && !p.card),
		ending = all.filter(runsOut),
		text = join([lacking.length && `Нет карточки для входа: ${shortList(lacking)}`, ending.length && `Карточка заканчивается: ${shortList(ending)}`], '; ');
	return !!text && {text, link: h('a', {href: SCREEN}, 'Напечатать')};
}
