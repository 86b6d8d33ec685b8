// The line that says whether everything is recorded, and the list behind it. It names what was refused, then what waits,
// then the drafts: none of them hides another.
import {button, dialog, fill, h, join, many, newLines, small} from './ui.js';
import {now, until, when} from './dates.js';
import {link} from './api.js';
import * as drafts from './drafts.js';
import * as store from './store.js';
import {me} from './me.js';

/** @typedef {{what: string, due: number, at?: number, href?: string, why?: string, isAtRisk?: string, events: any[], personal: any[], files?: unknown[]}} Entry */

const CAUSES = /** @type {Record<string, string>} */ ({offline: 'Нет сети', silent: 'Журнал не отвечает'});
const entries = (/** @type {number} */ n) => many(n, 'запись', 'записи', 'записей');
const marks = (/** @type {number} */ n) => many(n, 'отметка', 'отметки', 'отметок');
const isSingular = (/** @type {number} */ n) => n % 10 === 1 && n % 100 !== 11;
const time = (/** @type {number} */ ms) => when(ms).replace('сегодня, ', '');
const isMark = (/** @type {Entry} */ e) => e.events.some(event => event.markSet || event.finalMarkSet);
const isFamily = () => /GUARDIAN|PUPIL/.test(me.role);
/** @returns {Entry[]} */
export const unsent = () => [...store.having('waiting'), ...store.having('saving')];
/** The first time limit. @param {Entry[]} list */
const limit = list => Math.min(...list.map(e => e.due || Infinity));
/** Whether this address belongs to the open screen. @param {string} href */
function isOpen(href) {
	const screen = (/** @type {string} */ hash) => hash.split(/[/?]/, hash.startsWith('#/page') ? 3 : 2).join();
	return screen(href) === screen(location.hash);
}

/** @param {Entry[]} list */
function refusedText(list) {
	const n = list.length;
	if (!list.every(isMark)) return `Не записано: ${n}`;
	return `Не ${isSingular(n) ? 'записана' : marks(n).endsWith('и') ? 'записаны' : 'записано'} ${marks(n)}`;
}
/** @param {Entry[]} list */
function waitingText(list) {
	const n = list.length,
		lost = list.filter(e => e.isAtRisk === 'failed').length,
		minutes = Math.ceil((limit(list) - now()) / 60000);
	if (lost) return `Не закрывайте страницу: ${entries(lost)} ${isSingular(lost) ? 'пропадёт' : 'пропадут'}`;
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
function sentence() {
	const [refused, waiting, saving] = ['refused', 'waiting', 'saving'].map(store.having),
		isOut = store.status.signedOut && me.person !== '',
		cause = isOut ? 'Войдите снова' : CAUSES[(waiting.length && store.status.cause) || link.state],
		age = link.asOf > 0 && (!waiting.length || isFamily()) && `${cause ? 'д' : 'Д'}анные на ${time(link.asOf)}`,
		inPencil = draftsText(refused.length + waiting.length > 0);
	const isDone = !refused.length && !waiting.length && !saving.length && !inPencil && !isOut;
	const parts = [
		refused.length && refusedText(refused),
		join([cause, age]),
		waiting.length && waitingText(waiting),
		saving.length && 'Записывается…',
		inPencil,
		isDone && !(isFamily() && (cause || age)) && 'Всё записано'
	];
	const isBad = refused.length || drafts.hasFailed() || waiting.some(e => e.isAtRisk === 'failed'),
		isWarning = isOut || waiting.length || drafts.all().some(d => !isOpen(d.href)) || (isFamily() && (cause || age));
	return [isBad ? 'bad' : isWarning ? 'warn' : '', join(parts, '. ').replace('…. ', '… ')];
}

// ---- the list ----

/** One line for each entry, and one for several marks of a page. @param {Entry[]} list @param {string} look */
function lines(list, look) {
	/** @type {Map<unknown, Entry[]>} */
	const groups = new Map();
	for (const e of list) {
		const key = isMark(e) ? e.what.split(':')[0] : e;
		groups.set(key, [...(groups.get(key) || []), e]);
	}
	return h('ul.waits', [...groups], (/** @type {[string, Entry[]]} */ [title, group]) => {
		const [{what, files}] = group,
			text = group.length > 1 ? `${title}: ${marks(group.length)}` : join([what, files?.length && 'с файлом']),
			times = new Set([group[0], group[group.length - 1]].map(e => e.at && time(e.at)));
		return h('li', h(look, text), h('span.dim', join([...times], '–')));
	});
}
/** @param {string} title @param {number} count @param {unknown[]} kids */
const section = (title, count, ...kids) => count > 0 && h('section', h('h3', title, ' ', h('span.dim', count)), kids);
/** @param {string | undefined} href */
const open = href => href && me.roles.length > 0 && !isOpen(href) && h('a', {href}, 'Открыть');

function refusals() {
	/** @type {Entry[]} */
	const list = store.having('refused'),
		item = (/** @type {Entry} */ e) =>
			h(
				'li',
				h('span', h('b', e.what), newLines([e.why, ...store.textsIn(e)])),
				h(
					'span.do',
					open(e.href),
					small('Убрать', () => store.dismiss(e))
				)
			);
	const denied = () => store.having('refused').filter(e => e.code === 7),
		again = denied().length > 0 && small('Отправить снова', async () => (await import('./resend.js')).default(denied()));
	return section('Не записано', list.length, h('ul.waits.refused', list, item), again);
}
function waits() {
	const list = unsent(),
		first = limit(list);
	return section(
		'Ждут отправки',
		list.length,
		h('p.dim', 'Отправка начнётся сама, когда вернётся сеть или вы снова войдёте здесь.'),
		lines(list, 'span.waiting'),
		first > now() &&
			first < Infinity &&
			h('p', h('b.warn', `Срок первой – ${until(first)}.`), ' Позже она запишется как поздняя. Срок может продлить завуч.')
	);
}
function begun() {
	const list = drafts.all(),
		// The open page may show another lesson than that of the draft.
		reach = (/** @type {string} */ href) => href && href !== location.hash && h('a', {href}, 'Открыть'),
		// The open screen has the draft in its fields, and would store it again.
		erase = (/** @type {(typeof list)[0]} */ d) => {
			const sure = small('Да, стереть', () => drafts.remove(d.key)),
				ask = small('Стереть', () => {
					ask.replaceWith(sure);
					sure.focus();
				});
			return !isOpen(d.href) && ask;
		},
		item = (/** @type {(typeof list)[0]} */ d) =>
			h('li', h('span', h('b', d.what), h('br'), h('i.typed', d.text)), h('span.do', reach(d.href), erase(d)));
	return section('Черновики', list.length, h('p.dim', 'Черновик сам не отправится.'), h('ul.waits', list, item));
}
function whereItIs() {
	if (drafts.hasFailed() || unsent().some(e => e.isAtRisk === 'failed'))
		return h('p.bad', 'Этот браузер ничего не сохраняет. Не закрывайте страницу, пока всё не записано.');
	const text = 'Черновики и ждущие записи есть только в этом браузере. Его можно закрыть. Не стирайте его данные.';
	return drafts.all().length + unsent().length > 0 && h('p.dim', text);
}
/** All that is not recorded, for a dialog. */
export const details = () => h('div.unrecorded', refusals(), waits(), begun(), whereItIs());

const count = () => store.having('refused').length + unsent().length + drafts.all().length;
/** @param {() => void} readAnew */
function explain(readAnew) {
	const box = h('div'),
		el = dialog(count() ? 'Что не записано' : 'Сохранённая копия', box);
	let drawn = '';
	function draw() {
		// Each attempt to send tells of a change, and a new drawing would take the focus.
		const state = JSON.stringify([sentence(), count(), store.arrived.length]);
		if (state === drawn) return;
		drawn = state;
		if (!count() && !link.asOf && !store.arrived.length) el.close();
		const again = () => {
			el.close();
			readAnew();
		};
		fill(
			box,
			details(),
			h('div.unrecorded', section('Записано после ожидания', store.arrived.length, lines(store.arrived, 'span'))),
			link.asOf > 0 && h('p', `На экране данные на ${time(link.asOf)}. Позже они могли измениться. `, !link.state && small('Обновить', again))
		);
		if (el.open && !el.contains(document.activeElement)) el.querySelector('.go').focus();
	}
	el.addEventListener('close', store.watch(draw));
}

/**
 * Makes the line. It is part of the bar where there is room, and else a band of its own behind it.
 * @param {HTMLElement} bar
 * @param {{signIn: () => void, readAnew: () => void}} acts
 * @returns {() => void} puts it in its place, after the bar was filled
 */
export function makeStatus(bar, {signIn, readAnew}) {
	const press = () => {
		if (store.status.signedOut) signIn();
		else if (count() || link.asOf) explain(readAnew);
	};
	const state = button('', press, 'button.state'),
		el = h('output.status', state),
		narrow = matchMedia('(max-width: 900px)');
	function tell() {
		const [look, text] = sentence();
		state.className = join(['state', look, (count() || link.asOf || store.status.signedOut) && 'opens'], ' ');
		el.dataset.look = state.className;
		// A screen reader says each change.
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
