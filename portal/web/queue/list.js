// The list that the status line opens: refused entries, waiting entries, and drafts.
import {link} from '../lib/api.js';
import {now, until} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {safariAdvice} from '../lib/safari.js';
import {count, hasMoreToSay, isOpen, limit, sentence, time, unsent} from '../lib/status.js';
import * as store from '../lib/store.js';
import {dialog, fill, h, join, many, small} from '../lib/ui.js';
import {foreignSection} from './foreign.js';
import './forms.js';
import {conflicts} from './refusals.js';
import {isMark, sections} from './refused.js';

export {summary} from './refused.js';
export {explainRefusal} from './explain.js';
export {sendUnlessOvertaken} from './last_holds.js';
export {rejoin, sendUnlessDouble} from './resend.js';

/** @typedef {import('../lib/status.js').Entry} Entry */

const marks = (/** @type {number} */ n) => many(n, 'отметка', 'отметки', 'отметок');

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

function waits() {
	const foreign = store.foreign(),
		list = unsent().filter(e => !foreign.includes(e)),
		first = limit(list);
	return section(
		'Ждут отправки',
		list.length,
		h('p.dim', 'Отправка начнётся сама, когда будет связь. Если выйти, записи дождутся вашего входа здесь.'),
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
	return drafts.all().length + unsent().length > 0 && [h('p.dim', text), safariAdvice()];
}
const silentStore = () =>
	store.status.isStoreSilent &&
	h(
		'p',
		h('b.warn', 'Хранилище браузера не отвечает.'),
		' При сети новые записи уходят в журнал как обычно. Сохранённое раньше цело и вернётся, когда хранилище ответит.',
		' Если это надолго, отправьте набранное, закройте браузер и откройте его снова.'
	);
/** Returns the list of all that is not recorded, for a dialog. */
export const details = () => h('div.unrecorded', silentStore(), foreignSection(), sections(), waits(), begun(), whereItIs());

/** @param {() => void} readAnew */
export function explain(readAnew) {
	const box = h('div'),
		title = () => (count() || store.status.isStoreSilent ? 'Что не записано' : link.asOf && !store.arrived.length ? 'Сохранённая копия' : 'Всё записано'),
		el = dialog(title(), box, [[conflicts().length ? 'Решу позже' : 'Закрыть']]);
	let drawn = '';
	function draw() {
		// Each attempt to send reports a change, and a redraw would lose the user's choice in a conflict.
		const state = JSON.stringify([sentence(), count(), store.arrived.length, store.having('refused').map(e => e.id)]);
		if (state === drawn) return;
		drawn = state;
		if (!hasMoreToSay() && !store.arrived.length) el.close();
		el.setAttribute('aria-label', title());
		fill(el.querySelector('h2'), title());
		if (!conflicts().length) fill(el.querySelector('.choice .go'), 'Закрыть');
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
		if (el.open && !el.contains(document.activeElement)) el.querySelector('.choice .go').focus();
	}
	el.addEventListener('close', store.watch(draw));
}
