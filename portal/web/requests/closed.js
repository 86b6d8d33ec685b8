// Answered requests, erasure records, and blocks that were lifted.
import {form} from '../lib/form.js';
import {richText} from '../lib/text.js';
import {h} from '../lib/ui.js';
import {extractButton} from './extract.js';
import {DONE, SEE, readCases, readRequests, takingBack} from './lists.js';
import {card, dateText, opener, whose} from './parts.js';
import {guardianOf, requestTitle, requesterOf} from './request.js';
import {actLink} from './steps.js';

/** @param {import('./lists.js').Request} request @param {import('./lists.js').Redraw} redraw */
function requestRow(request, redraw) {
	const {answered, outcome, requestKind, answerText} = request;
	if (!answered) return false;
	/** @param {() => void} back */
	const reopen = back =>
		form({
			kids: h('p', 'Запрос снова будет ждать ответа, с прежним сроком. Выписку, которую уже скачали, это не вернёт.'),
			build: () => ['Отмена ответа', takingBack(answered)],
			then: redraw,
			back,
			go: 'Открыть запрос снова'
		});
	return h(
		'div.inset',
		h('h3', requestTitle(request)),
		h(
			'p',
			`Запрос от ${dateText(request.receivedDay)}, заявитель – ${requesterOf(request)}. `,
			`${outcome === DONE ? 'Выполнен' : 'Отказано'} ${dateText(answered.day)}${answered.day > request.dueDay ? ', позже срока' : ''}.`
		),
		answerText && h('blockquote', richText(answerText)),
		opener(
			{'Отменить ответ': reopen},
			requestKind === SEE && outcome === DONE && extractButton(request, () => guardianOf(request))
		)
	);
}

/** @param {import('./lists.js').Case} one */
function caseRow(one) {
	const [{blocked, erased, lifted, actNumber}] = one,
		began = `Скрыто ${dateText(blocked.day)}`;
	if (erased)
		return h(
			'div.inset',
			h('h3', `Акт № ${actNumber}: ${whose(one)}`),
			h('p', `${began}, уничтожено ${dateText(erased.day)}. `, actLink(one))
		);
	return (
		lifted && h('div.inset', h('h3', `Возвращено: ${whose(one)}`), h('p', `${began}, возвращено ${dateText(lifted.day)}.`))
	);
}

/** @param {import('./lists.js').Redraw} redraw */
export default async function closed(redraw) {
	const [requests, cases] = await Promise.all([readRequests(), readCases()]),
		orNone = (/** @type {unknown[]} */ rows) => (rows.some(Boolean) ? rows : h('p.inset', 'Пока нет.'));
	return [
		card('Закрытые запросы', false, orNone(requests.map(request => requestRow(request, redraw)))),
		card('Акты и возвращённые тексты', false, orNone(cases.map(caseRow)))
	];
}
