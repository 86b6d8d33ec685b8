// The line that says whether everything is recorded. It names what was refused, then what waits, then the drafts:
// none of them hides another.
import {button, fill, h, join, many} from './ui.js';
import {now, when} from './dates.js';
import {link} from './api.js';
import * as drafts from './drafts.js';
import * as store from './store.js';
import {me} from './me.js';

/** @typedef {import('./store.js').Entry} Entry */

// A browser that has a network cannot tell whether that network or the portal has failed.
const causeText = (/** @type {string} */ cause) =>
	cause === 'silent' ? 'Журнал не отвечает' : cause && (navigator.onLine ? 'Нет связи со школой' : 'Нет сети');
const entries = (/** @type {number} */ n) => many(n, 'запись', 'записи', 'записей');
const isSingular = (/** @type {number} */ n) => n % 10 === 1 && n % 100 !== 11;
export const time = (/** @type {number} */ ms) => when(ms).replace('сегодня, ', '');
const isFamily = () => /GUARDIAN|PUPIL/.test(me.role);
/** @returns {Entry[]} */
export const unsent = () => [...store.having('waiting'), ...store.having('saving')].filter(store.isListed);
export const count = () => store.having('refused').length + unsent().length + drafts.all().length;
/** Whether the list that the line opens has any items. */
export const hasMoreToSay = () => count() > 0 || link.asOf > 0 || store.status.isStoreSilent;
/** Returns the earliest time limit of the entries. @param {Entry[]} list */
export const limit = list => Math.min(...list.map(e => e.due || Infinity));
/** Whether this address belongs to the open screen. @param {string} href */
export function isOpen(href) {
	const screen = (/** @type {string} */ hash) => hash.split(/[/?]/, hash.startsWith('#/page') ? 3 : 2).join();
	return screen(href) === screen(location.hash);
}

/** The list is not loaded with a first page. It loads at the first press after the sign-in, before the network can fail. @type {any} */
let behind;
const load = async () => (behind ||= await store.rest.load().catch(() => undefined));
for (const kind of ['click', 'keydown']) addEventListener(kind, () => me.person && load());
store.watch(async () => !behind && count() && (await load()) && store.tell());
/** Returns the list of all that is not recorded, for a dialog. */
export const details = () => behind?.details();

/** @param {Entry[]} list */
function waitingText(list) {
	const n = list.length,
		lost = list.filter(e => e.isAtRisk === 'failed').length,
		foreign = store.status.signedOut ? 0 : store.foreign().length,
		toCheck = foreign && `Проверьте записи прошлого входа: ${foreign}`,
		minutes = Math.ceil((limit(list) - now()) / 60000);
	if (lost) return join([toCheck, `Не закрывайте страницу: ${entries(lost)} ${isSingular(lost) ? 'пропадёт' : 'пропадут'}`], '. ');
	if (toCheck) return toCheck;
	return join([`${isSingular(n) ? 'Ждёт' : 'Ждут'} ${entries(n)}`, minutes > 0 && minutes < 120 && `срок через ${minutes} мин`]);
}
/** @param {boolean} isShort */
function draftsText(isShort) {
	const all = drafts.all(),
		names = [...new Set(all.map(d => (isShort || all.length > 1 ? d.name || d.what : d.what)))];
	if (!all.length) return '';
	const text = `${names.length > 1 ? 'Черновики' : 'Черновик'}: ${join(names.slice(0, 3))}`;
	return join([names.length > 3 ? `${text} и ещё ${names.length - 3}` : text, drafts.hasFailed() && 'не закрывайте страницу']);
}
/** @returns {[look: string, text: string]} What is in order has no colour. */
export function sentence() {
	const [refused, saving] = ['refused', 'saving'].map(store.having),
		waiting = store.having('waiting').filter(store.isListed),
		isOut = store.status.signedOut && me.person !== '',
		cause = isOut ? 'Войдите снова' : causeText((waiting.length && store.status.cause) || link.state),
		age = link.asOf > 0 && (!waiting.length || isFamily()) && `${cause ? 'д' : 'Д'}анные на ${time(link.asOf)}`,
		inPencil = draftsText(refused.length + waiting.length > 0);
	const isDone = !refused.length && !waiting.length && !saving.length && !inPencil && !isOut;
	const {isStoreSilent} = store.status;
	const parts = [
		isStoreSilent && 'Хранилище браузера не отвечает',
		refused.length && (behind?.summary() || `Не записано: ${refused.length}`),
		join([cause, age]),
		waiting.length && waitingText(waiting),
		saving.length && 'Записывается…',
		inPencil,
		isDone && !(isFamily() && (cause || age)) && (isStoreSilent ? 'Новое записано' : 'Всё записано')
	];
	const isBad = refused.some(e => !e.conflict) || drafts.hasFailed() || waiting.some(e => e.isAtRisk === 'failed'),
		isWarning = isOut || isStoreSilent || refused.length || waiting.length || drafts.all().some(d => !isOpen(d.href)) || (isFamily() && (cause || age));
	return [isBad ? 'bad' : isWarning ? 'warn' : '', join(parts, '. ').replace('…. ', '… ')];
}

/**
 * Makes the line. It is part of the bar where there is room, and else a band of its own behind it.
 * @param {HTMLElement} bar
 * @param {{signIn: () => void, readAnew: () => void}} acts
 * @returns {() => void} puts it in its place, after the bar was filled
 */
export function makeStatus(bar, {signIn, readAnew}) {
	const press = async () => {
		if (store.status.signedOut) signIn();
		else if (hasMoreToSay()) (await load())?.explain(readAnew);
	};
	const state = button('', press, 'button.state'),
		el = h('output.status', state),
		narrow = matchMedia('(max-width: 900px)');
	function tell() {
		const [look, text] = sentence();
		state.className = join(['state', look, (hasMoreToSay() || store.status.signedOut) && 'opens'], ' ');
		el.dataset.look = state.className;
		// A screen reader announces each change, so the line is filled only when its text differs.
		if (state.dataset.now !== text) fill(state, (state.dataset.now = text));
	}
	function place() {
		el.classList.toggle('band', narrow.matches);
		if (narrow.matches) bar.after(el);
		else bar.querySelector('.me')?.before(el);
		tell();
	}
	store.watch(tell);
	setInterval(tell, 30000);
	narrow.addEventListener('change', place);
	return place;
}
