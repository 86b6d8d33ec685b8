// The lines on a first screen that say what others have done in this person's name, and tell the head of «Это не я».
import {fresh, link} from '../lib/api.js';
import {when} from '../lib/dates.js';
import {isOwn} from '../lib/device.js';
import {me} from '../lib/me.js';
import {storeName} from '../lib/place.js';
import {button, fill, h, initials} from '../lib/ui.js';
import {isRecognised, recognise, updateRecognised} from './recognised.js';

/** @typedef {Api.SessionSummary} Session */

// This many questions are shown at once. The next one appears when one is answered.
const QUESTIONS = 3;

/** @param {string} about whose sessions */
const seenName = about => storeName(`seen-${me.person}-${about}`);
/** @param {string} about */
const seenMs = about => +localStorage[seenName(about)] || 0;
/** @param {Partial<Session>} s */
const newsMs = s => Number(s.unfinished ? s.beganAtMs : s.lastAtMs) || 0;
/** @param {Session} s */
export const isUnseen = s => s.session !== me.session && newsMs(s) > seenMs(me.person);
/** The session wrote from a device that the user has not answered about. Viewing it is no answer. @param {Session} s */
export const isInQuestion = s => s.browser && s.entries > 0 && !s.disowned && !isRecognised(s);
/** Notes that this browser's user has seen these sessions. @param {string} about @param {Partial<Session>[]} sessions */
export function noteSeen(about, sessions) {
	localStorage[seenName(about)] = Math.max(0, ...sessions.map(newsMs));
}
/** @param {Session} s */
export const deviceOf = s => (s.session ? s.device || 'Неизвестное устройство' : `Другая программа «${s.frontEnd}»`);
/** @param {Api.Disowning[]} disownings */
export const needsPassword = disownings => disownings.some(d => d.person === me.person && !d.credentialAtMs);

/** @param {boolean} isNew @param {string} text @param {string} path */
const line = (isNew, text, path = 'sessions') =>
	h(isNew ? 'p.behind' : 'p.dim', text, ' ', h('a', {href: `#/account/${path}`}, 'Посмотреть'));

/** The first session of each kind. @type {(sessions: Session[], kindOf: (s: Session) => string) => Session[]} */
const oneOfEach = (sessions, kindOf) => sessions.filter((s, i) => sessions.findIndex(x => kindOf(x) === kindOf(s)) === i);
/** Names each device: the newest may be her own, and must not cover an older one. @param {string} what @param {Session[]} sessions */
function devicesLine(what, sessions, isNew = true) {
	const named = oneOfEach(sessions, s => s.browser || deviceOf(s)).map(s => `${deviceOf(s)} (${when(newsMs(s))})`);
	return named.length > 0 && line(isNew, `${what}: ${named.join('; ')}.`);
}
const RECORDED = 'От вашего имени записывали с другого устройства';

/** @param {Session} s @param {Session[]} sessions @param {() => void} redraw */
function question(s, sessions, redraw) {
	const el = devicesLine(RECORDED, [s]),
		hasNamesake = sessions.some(x => x.device === s.device && isRecognised(x)),
		disown = async () => (await import('./own.js')).askToDisown(s, () => location.assign('#/account/sessions'));
	/** The next question moves under the pointer, and a double click must not answer it too. @param {MouseEvent} click */
	function agree(click) {
		if (click.detail > 1) return;
		recognise(s);
		redraw();
	}
	if (hasNamesake) el.append(h('small', 'Оно называется так же, как ваше, но этому браузеру не знакомо.'));
	el.append(h('span.choice', button('Это я', agree), button('Это не я', disown)));
	return el;
}
/** @param {Session[]} sessions @param {() => void} redraw */
function ownLines(sessions, redraw) {
	const browser = sessions.find(s => s.session === me.session)?.browser,
		isHere = (/** @type {Session} */ s) => browser && s.browser === browser,
		// Before her first session, her own entries named none either: the portal or the cluster was older. Nor does the entry of
		// her first code, which the administrator's command records in her name.
		firstMs = Math.min(...sessions.filter(s => s.session).map(s => +(s.beganAtMs || s.firstAtMs) || Infinity)),
		others = sessions.filter(s => s.session !== me.session && newsMs(s) > (s.session ? 0 : firstMs)).sort((a, b) => newsMs(b) - newsMs(a)),
		unfinished = others.filter(s => s.unfinished && isUnseen(s)),
		elsewhere = unfinished.filter(s => !isHere(s));
	const lines = [
		...oneOfEach(others.filter(isInQuestion), s => s.browser).slice(0, QUESTIONS).map(s => question(s, sessions, redraw)),
		devicesLine('Кто-то ввёл ваш пароль, но не ввёл код с карточки', elsewhere, !elsewhere.every(isRecognised)),
		devicesLine('Здесь вводили ваш пароль без кода с карточки, например для дневника', unfinished.filter(isHere)),
		// A program names no device that she could recognise. And the one who has said «Это не я» may be the forger.
		devicesLine(RECORDED, others.filter(s => !s.unfinished && isUnseen(s) && (!s.browser || s.disowned)))
	];
	if (lines.some(Boolean)) return lines;
	// After 30 days a session is listed without its sign-in, and so without its device. It must not then be shown as new.
	if (others.some(isUnseen)) noteSeen(me.person, others);
	// At a shared computer a stranger has the same browser, and can press «Это я» too. Only she knows where she was, and when.
	return !isOwn() && devicesLine('До этого входа от вашего имени записывали', others.filter(s => s.entries), false);
}
/** One line for each colleague. It is shown for as long as the journal lists the report. @param {Api.Disowning[]} disownings */
const headLines = disownings =>
	disownings
		.filter((d, i) => d.person !== me.person && disownings.findIndex(x => x.person === d.person) === i)
		.map(d => line(+d.recordedAtMs > seenMs(d.person), `${initials(d.personName)}: «Это не я», ${when(+d.recordedAtMs)}.`, `of/${d.person}`));

/** @param {HTMLElement} box */
export default async function notice(box) {
	if (link.state) return;
	const {sessions = [], disownings = []} = await fresh('ListSessions');
	updateRecognised(sessions, disownings);
	const draw = () =>
		fill(box, needsPassword(disownings) && line(true, 'Вашим паролем пользовался кто-то ещё. Смените его.'), ownLines(sessions, draw), headLines(disownings));
	draw();
}
