// The lines on a first screen that say what others have done in this person's name, and tell the head of «Это не я».
import {fresh, link} from '../lib/api.js';
import {when} from '../lib/dates.js';
import {isOwn} from '../lib/device.js';
import {me} from '../lib/me.js';
import {storeName} from '../lib/place.js';
import {fill, h, initials} from '../lib/ui.js';

/** @typedef {Record<string, any>} Json */

/** @param {string} about whose sessions */
const seenName = about => storeName(`seen-${me.person}-${about}`);
/** @param {string} about */
const seenMs = about => +localStorage[seenName(about)] || 0;
/** @param {Json} s */
const newsMs = s => +(s.unfinished ? s.beganAtMs : s.lastAtMs) || 0;
/** @param {Json} s */
export const isUnseen = s => s.session !== me.session && newsMs(s) > seenMs(me.person);
/** This browser's user has had these sessions before her eyes. @param {string} about @param {Json[]} sessions */
export function noteSeen(about, sessions) {
	localStorage[seenName(about)] = Math.max(0, ...sessions.map(newsMs));
}
/** @param {Json} s */
export const deviceOf = s => (s.session ? s.device || 'Неизвестное устройство' : `Программа «${s.frontEnd}»`);
/** @param {Json[]} disownings */
export const needsPassword = disownings => disownings.some(d => d.person === me.person && !d.credentialAtMs);

/** @param {boolean} isNew @param {string} text @param {string} path */
const line = (isNew, text, path = 'sessions') =>
	h(isNew ? 'p.behind' : 'p.dim', text, ' ', h('a', {href: `#/account/${path}`}, 'Посмотреть'));

/** Names each device: the newest may be her own, and must not cover an older one. @param {string} what @param {Json[]} sessions */
function devicesLine(what, sessions) {
	const named = sessions.filter((s, i) => sessions.findIndex(x => deviceOf(x) === deviceOf(s)) === i).map(s => `${deviceOf(s)} (${when(newsMs(s))})`);
	return named.length > 0 && line(true, `${what}: ${named.join('; ')}.`);
}
/** @param {Json[]} sessions */
function ownLines(sessions) {
	const browser = sessions.find(s => s.session === me.session)?.browser,
		isHere = (/** @type {Json} */ s) => browser && s.browser === browser,
		// Before her first session, her own entries named none either: the portal or the cluster was older. Nor does the entry of
		// her first code, which the administrator's command records in her name.
		firstMs = Math.min(...sessions.filter(s => s.session).map(s => +(s.beganAtMs || s.firstAtMs) || Infinity)),
		others = sessions.filter(s => s.session !== me.session && newsMs(s) > (s.session ? 0 : firstMs)).sort((a, b) => newsMs(b) - newsMs(a)),
		news = others.filter(s => isUnseen(s) && (!isHere(s) || s.unfinished || s.disowned));
	if (news.length)
		return [
			devicesLine('Кто-то ввёл ваш пароль, но не ввёл код с карточки', news.filter(s => s.unfinished && !isHere(s))),
			devicesLine('Здесь вводили ваш пароль без кода с карточки, например для дневника', news.filter(s => s.unfinished && isHere(s))),
			devicesLine('От вашего имени записывали с другого устройства', news.filter(s => !s.unfinished))
		];
	// At a shared computer a stranger has the same browser, and can look at the list too. Only she knows when she was here.
	const last = !isOwn() && others.find(s => s.entries);
	return last && line(false, `До этого входа от вашего имени записывали ${when(newsMs(last))}.`);
}
/** One for each colleague. It stays for as long as the journal lists it. @param {Json[]} disownings */
const headLines = disownings =>
	disownings
		.filter((d, i) => d.person !== me.person && disownings.findIndex(x => x.person === d.person) === i)
		.map(d => line(+d.recordedAtMs > seenMs(d.person), `${initials(d.personName)}: «Это не я», ${when(+d.recordedAtMs)}.`, `of/${d.person}`));

/** @param {HTMLElement} box */
export default async function notice(box) {
	if (link.state) return;
	const {sessions = [], disownings = []} = await fresh('ListSessions');
	fill(box, needsPassword(disownings) && line(true, 'Вашим паролем пользовался кто-то ещё. Смените его.'), ownLines(sessions), headLines(disownings));
}
