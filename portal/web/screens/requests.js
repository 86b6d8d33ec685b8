// «Запросы о данных»: the head answers requests about personal data, and blocks and erases texts.
import {addDays, today} from '../lib/dates.js';
import {knowsErasure} from '../lib/hide_link.js';
import {me} from '../lib/me.js';
import {button, empty, fill, go, h} from '../lib/ui.js';
import act from '../requests/erasure_record.js';
import closed from '../requests/closed.js';
import due from '../requests/due.js';
import {oneText} from '../requests/hide.js';
import {isFor, nextDue, readCases, readRequests} from '../requests/lists.js';
import {title} from '../requests/parts.js';
import {find, personCards} from '../requests/person.js';
import {requestCard} from '../requests/request.js';
import {caseCard, readAct} from '../requests/steps.js';

/**
 * @typedef {import('../requests/lists.js').Case} Case
 * @typedef {import('../requests/lists.js').Redraw} Redraw
 */

// An erasure record is listed for the time that the law allows for the erasure, so that the head can print it.
const ACT_DAYS = 30;

/**
 * Adds the older erasure records that are still not complete. A record is complete only if all earlier ones are, so the first
 * complete one ends the search.
 * @param {HTMLElement} cards @param {Case[]} old @param {Redraw} redraw
 */
async function addUnfinished(cards, old, redraw) {
	for (const one of old.sort(([a], [b]) => Number(b.erased?.index) - Number(a.erased?.index))) {
		if ((await readAct(one[0])).complete) return;
		cards.querySelector('.none')?.remove();
		cards.append(caseCard(one, redraw));
	}
}

/** @param {Redraw} redraw */
async function overview(redraw) {
	const [requests, cases] = await Promise.all([readRequests(), readCases()]),
		open = requests.filter(r => !r.answered).map(request => ({request, own: cases.filter(one => isFor(one, request))})),
		others = cases.filter(one => !one[0].lifted && !open.some(({own}) => own.includes(one))),
		isOld = (/** @type {Case} */ [{erased}]) => !!erased && erased.day < addDays(today(), -ACT_DAYS),
		shown = others.filter(one => !isOld(one)).sort(([a], [b]) => +!!a.erased - +!!b.erased);
	open.sort((a, b) => nextDue(a.request, a.own) - nextDue(b.request, b.own));
	const cards = h(
		'div.matters',
		open.map(({request, own}) => requestCard(request, own, redraw)),
		shown.map(one => caseCard(one, redraw)),
		open.length + shown.length === 0 && h('p.none', 'Открытых запросов нет. Родители пишут их в разделе «Данные ребёнка».')
	);
	addUnfinished(cards, others.filter(isOld), redraw).catch(error =>
		cards.append(h('p.bad', `Не удалось проверить прежние акты. ${error.message}`))
	);
	return [
		title('requests', open.length),
		cards,
		h(
			'p.tools',
			button('Записать новый запрос', () => go('requests', 'find')),
			h('a', {href: '#/requests/find'}, 'Выписка о любом человеке и кто читал его данные'),
			h('a', {href: '#/requests/due'}, 'Срок хранения вышел'),
			h('a', {href: '#/requests/closed'}, 'Закрытые запросы и акты'),
			h('a', {href: 'help/privacy.html', target: '_blank'}, 'Помощь')
		)
	];
}

/** @param {HTMLElement} root @param {string} [view] @param {string} [id] @param {string} [more] */
export default async function requests(root, view = '', id = '', more = '') {
	if (me.role !== 'ROLE_HEAD') return root.append(empty('Запросы о данных', 'На них отвечает директор.'));
	if (!knowsErasure())
		return root.append(empty('Запросы о данных', 'Они появятся, когда администратор закончит обновление журнала.'));
	const box = h('div.column');
	/** @type {Record<string, () => unknown>} */
	const views = {
		find,
		due,
		person: () => personCards(id),
		text: () => oneText(id, more),
		act: () => act(id, more),
		closed: () => closed(draw)
	};
	async function draw() {
		if (!Object.hasOwn(views, view)) return fill(box, await overview(draw));
		const back = h('p.back', h('a', {href: '#/requests'}, '‹ Все запросы'));
		return fill(box, title('requests'), back, h(view === 'act' ? 'div' : 'div.matters', await views[view]()));
	}
	return root.append(await draw());
}
