// The note that replaces the form when the school has closed a conversation with a guardian.
import {adultsOf, sinceText} from '../lib/family_readers.js';
import {me} from '../lib/me.js';
import {richText} from '../lib/text.js';
import {button, h, initials, join} from '../lib/ui.js';
import {closedLinksIn} from './audience.js';
import {isFamily, shortName} from './threads.js';

/** @typedef {import('./threads.js').Thread} Thread */

/** @type {(href: string, text: string) => HTMLElement} */
const press = (href, text) => h('a.press', {href}, text);

/** An old letter names no child, so the closed link may be to another one than the heading says. @param {Thread} thread @param {Api.ClosedLink} closed */
function reason({about}, closed) {
	const isInHeading = about.length === 1 && about[0].pupil === closed.pupil,
		child = closed.pupilName && !isInHeading ? ` (${shortName(closed.pupilName)})` : '';
	return closed.restricted ? `Школа закрыла этому родителю дневник ребёнка${child}.` : `Этот человек больше не записан родителем ребёнка${child}.`;
}
/** @param {Thread} thread @param {import('../lib/family_readers.js').Family} family of its child */
function forStaff(thread, family) {
	const links = closedLinksIn(thread),
		[child] = thread.about,
		isHead = me.roles.includes('ROLE_HEAD'),
		advice = !isHead && 'С вопросами, заданными лично или по телефону, направляйте к директору.',
		/** @type {(adult: Api.Reader) => HTMLElement} */
		write = adult => press(`#/messages/family/${child.classId || 0}/${child.pupil}/${adult.person}`, `Написать: ${initials(adult.name)}`);
	return h(
		'div.due',
		h('p', h('b.warn', `Переписка закрыта${sinceText(links[0])}`)),
		h('p', join([...links.map(closed => reason(thread, closed)), 'Писать друг другу об этом ребёнке вы не можете.', advice], ' ')),
		h('p.choice', adultsOf(family).map(write), !isHead && press('#/messages/head', 'Написать директору'))
	);
}
const forGuardian = () =>
	h(
		'div',
		h('p', h('b', 'Школа закрыла эту переписку')),
		h('p', 'Написать сюда нельзя. Если это ошибка, обратитесь к директору.'),
		// Without an open link to any child the user has no guardian role, and so lacks that screen.
		me.roles.includes('ROLE_GUARDIAN')
			? h('p.choice', press('#/privacy', 'Запрос о моих данных'))
			: h('p', 'Чтобы узнать, что школа хранит о вас, подайте директору заявление на бумаге.')
	);

/** What was being typed when the conversation closed. @param {string} text @param {() => void} discard */
export const closedDraft = (text, discard) =>
	h(
		'p.says.mine',
		h('small', h('span.bad', 'Не отправлено: переписку закрыли'), '. ', button('Убрать', discard, 'button.quiet.small')),
		h('s.bad', richText(text))
	);

/** @param {Thread} thread @param {import('../lib/family_readers.js').Family} family */
export const closedNotice = (thread, family) => (isFamily(thread.other.role) ? forStaff(thread, family) : forGuardian());
