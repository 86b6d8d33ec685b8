// The card of an open request, and the head's answer to it.
import {form} from '../lib/form.js';
import {messageEvent} from '../lib/letter.js';
import {about, record} from '../lib/store.js';
import {richText} from '../lib/text.js';
import {h, join} from '../lib/ui.js';
import {CONTACT, NOTE, NOT_REACHED, REASON, whatStays} from './counts.js';
import {extractButton} from './extract.js';
import {guardiansOfOnly} from './family.js';
import {hideForm} from './hide.js';
import {DONE, REFUSED, SEE, isAboutPupil, nextDue} from './lists.js';
import {card, dateText, deadline, facts, later, opener} from './parts.js';
import readers from './readers.js';
import {SERVERS_AHEAD, caseFacts, caseSteps, step} from './steps.js';

/**
 * @typedef {import('./lists.js').Request} Request
 * @typedef {import('./lists.js').Case} Case
 * @typedef {import('./lists.js').Redraw} Redraw
 */

const ANSWER_LENGTH = 2000;
// A message has a badge, and goes out as a notification. Its text names no child, because it is erased with the guardian.
const LETTER =
	'Школа ответила на ваш запрос о данных. Ответы о ваших данных и о данных детей – в меню, в разделе «Данные ребёнка». ' +
	'Если этого раздела у вас нет, получите ответ у директора.';

/** @param {Request} request */
export const requestTitle = ({requestKind, personName, className}) =>
	`${requestKind === SEE ? 'Показать данные' : 'Удалить данные'}: ${join([personName || 'имя скрыто', className])}`;
/** @param {Request} request */
const isOnPaper = ({asked, requester}) => asked.author !== requester;
/** @param {Request} request */
export const requesterOf = ({requester, requesterName}) => requesterName || (requester ? 'имя скрыто' : 'не указан');
/** The guardian for whom the head makes the file. @param {Request} request */
export const guardianOf = ({person, requester}) => (requester === person ? undefined : requester);

/**
 * @param {Request} request
 * @param {{outcome: string, go: string, note: string, value?: string}} kind
 * @param {Redraw} redraw
 * @returns {(back: () => void) => HTMLElement}
 */
const answerForm =
	(request, {outcome, go, note, value = ''}, redraw) =>
	back => {
		const isRefusal = outcome === REFUSED,
			text = h('textarea', {rows: 3, maxlength: ANSWER_LENGTH, required: isRefusal, value});
		/** @param {string} said */
		function build(said) {
			if (isRefusal && !said) throw Error('Напишите причину отказа.');
			return [
				'Ответ на запрос',
				{requestAnswered: {request: request.asked.ref, outcome, textPart: about(request.requester || request.person, said)}}
			];
		}
		// The answer remains recorded, whether or not the journal accepts a message for this person.
		async function then() {
			// The journal takes no letter about a pupil who has left the school.
			const {requester, person, className} = request,
				to = {guardians: [requester], about: className && person !== requester ? person : undefined};
			if (!isOnPaper(request)) await record('Сообщение', messageEvent(to, LETTER, requester)).catch(() => {});
			await redraw();
		}
		const kids = h('p.dim', note, isOnPaper(request) && ' Запрос пришёл на бумаге, поэтому передайте ответ заявителю сами.');
		return form({fields: {[isRefusal ? 'Причина отказа' : 'Ответ заявителю']: text}, kids, build, then, back, go});
	};
const DONE_BEFORE = {
	outcome: DONE,
	go: 'Записать ответ',
	note: 'Так отвечают, если удалять нечего или тексты уничтожены раньше. Сам ответ ничего не удаляет.'
};
const REFUSAL = {outcome: REFUSED, go: 'Записать отказ', note: 'Заявитель прочитает причину. Сошлитесь в ней на закон.'};

/** @param {Request} request */
const origin = request => [
	h(
		'p',
		`Запрос ${isOnPaper(request) ? 'на бумаге ' : ''}от ${dateText(request.receivedDay)}, заявитель – `,
		request.requester ? h('a', {href: `#/requests/person/${request.requester}`}, requesterOf(request)) : requesterOf(request),
		'. ',
		request.requestKind === SEE
			? 'Прочитайте выписку, прежде чем выдать: в комментариях и сообщениях могут быть названы другие дети.'
			: `${REASON[request.reason || 'ERASURE_REASON_WITHDRAWN']}. Всё должно быть удалено к ${dateText(request.dueDay)}, вместе с резервными копиями.`
	),
	request.text && h('blockquote', richText(request.text))
];

/** @param {Request} request @param {Redraw} redraw */
function seeCard(request, redraw) {
	const note = 'Если заявитель – родитель, он сможет сам скачать выписку в разделе «Данные ребёнка».',
		forms = {
			Выдать: answerForm(request, {outcome: DONE, go: 'Записать, что выдана', note}, redraw),
			Отказать: answerForm(request, REFUSAL, redraw)
		};
	return card(
		requestTitle(request),
		deadline('ответить', request.dueDay),
		h(
			'div.inset',
			origin(request),
			opener(
				forms,
				extractButton(request, () => guardianOf(request))
			)
		),
		readers(request.person)
	);
}

/** What the head may hide for a request. @param {Request} request @param {Redraw} redraw */
function hiding(request, redraw) {
	const {person, personName = '', requester, requesterName = ''} = request,
		subjects = [{person, name: personName, chosen: [NOTE, CONTACT]}];
	// Nothing of the guardian is ticked: he may have other children here, and he needs his password to read the answer.
	if (requester && requester !== person) subjects.push({person: requester, name: `${requesterName}, заявитель`, chosen: []});
	return (/** @type {() => void} */ back) =>
		later('Считаем тексты…', async () => {
			const others = (await guardiansOfOnly(person))
				.filter(guardian => !subjects.some(subject => subject.person === guardian.person))
				.map(guardian => ({...guardian, name: `${guardian.name}, родитель`}));
			return hideForm([...subjects, ...others], {request, then: redraw, back});
		});
}

/** @param {Request} request @param {Redraw} redraw */
function firstSteps(request, redraw) {
	const forms = {'Выбрать, что скрыть': hiding(request, redraw), Отказать: answerForm(request, REFUSAL, redraw)};
	return [
		h('div.inset', origin(request), facts({Остаётся: whatStays([], isAboutPupil(request)), 'Не затронет': NOT_REACHED})),
		h(
			'ol.order',
			step('now', h('p', h('b', 'Скрыть от всех.'), ' Сначала вы увидите, сколько это текстов.'), opener(forms)),
			step('', 'Через трое суток уничтожить.'),
			step('', SERVERS_AHEAD),
			step(
				'',
				h('p', 'Напечатайте акт и ответьте заявителю.'),
				opener({'Уже выполнено': answerForm(request, DONE_BEFORE, redraw)})
			)
		)
	];
}

/** @param {Request} request @param {Case[]} cases the oldest first @param {Redraw} redraw */
function laterSteps(request, cases, redraw) {
	const numbers = [...new Set(cases.map(([x]) => x.actNumber))].join(', № '),
		blocks = cases.flat().map(x => x.block),
		done = {
			outcome: DONE,
			go: 'Записать ответ',
			note: 'Лучше ответить, когда все серверы очистятся.',
			value: `Тексты уничтожены, акт № ${numbers}. Остаются ${whatStays(blocks, isAboutPupil(request)).toLowerCase()}`
		},
		answer = cases.every(([x]) => x.erased) && opener({Ответить: answerForm(request, done, redraw)});
	return [
		cases.map((one, i) => [
			h('div.inset', i === 0 && origin(request), caseFacts(one, isAboutPupil(request))),
			caseSteps(one, redraw, i === cases.length - 1 && answer)
		]),
		h('div.inset', opener({'Скрыть ещё': hiding(request, redraw)}))
	];
}

/** @param {Request} request @param {Case[]} cases its blocks, the newest first @param {Redraw} redraw */
export function requestCard(request, cases, redraw) {
	if (request.requestKind === SEE) return seeCard(request, redraw);
	const due = nextDue(request, cases);
	return card(
		requestTitle(request),
		deadline(due === request.actDueDay ? 'уничтожить' : 'ответить', due),
		cases.length ? laterSteps(request, [...cases].reverse(), redraw) : firstSteps(request, redraw)
	);
}
