// «Данные ребёнка»: a guardian asks the school to show or to erase a child's data, and reads the answer.
import {call} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {knowsErasure} from '../lib/hide_link.js';
import {me} from '../lib/me.js';
import {about} from '../lib/store.js';
import {richText} from '../lib/text.js';
import {column, fill, h, join} from '../lib/ui.js';
import {NOT_REACHED} from '../requests/counts.js';
import {extractButton} from '../requests/extract.js';
import {DONE, ERASE, SEE, readRequests} from '../requests/lists.js';
import {card, dateText, facts, opener} from '../requests/parts.js';

/**
 * @typedef {import('../requests/lists.js').Request} Request
 * @typedef {import('../requests/lists.js').Redraw} Redraw
 * @typedef {{person: string, name?: string, className?: string}} Child
 */

const TEXT_LENGTH = 1000;
const OWN = 'Ваши собственные данные';
/** @type {Record<string, {go: string, title: string, explain: (isOwn: boolean) => unknown}>} */
const KINDS = {
	[SEE]: {
		go: 'Попросить выписку',
		title: 'Выписка',
		explain: () =>
			h(
				'p',
				'В выписке все записи журнала об этом человеке; фото и файлы в ней только названы. Закон даёт школе 10 рабочих дней. Когда директор ответит, файл появится здесь.'
			)
	},
	[ERASE]: {
		go: 'Попросить удалить',
		title: 'Удаление',
		explain: isOwn => [
			facts({
				'Можно удалить': `${isOwn ? 'Сообщения' : 'Комментарии учителей, сообщения, записи о справках'}, адреса для уведомлений и пароль.`,
				Останется: isOwn
					? 'Имя и остальные записи о вас, пока не выйдет срок их хранения.'
					: 'Отметки и пропуски: школа обязана хранить журнал. Имя хранится, пока не выйдет срок хранения журнала.',
				'Не затронет': NOT_REACHED
			}),
			h(
				'p',
				'Решает директор. Закон даёт школе 30 дней. Удалённое вернуть нельзя, поэтому, если тексты вам нужны, сначала получите выписку.'
			)
		]
	}
};

/** @param {Request} request */
function stateOf({answered, outcome, requestKind, dueDay, blocks}) {
	if (answered) {
		const word = outcome !== DONE ? 'Школа отказала' : requestKind === SEE ? 'Выписка готова' : 'Школа выполнила запрос';
		return [h('b', word), `, ${dateText(answered.day)}.`];
	}
	return [
		h('b', blocks ? 'Тексты уже скрыты от всех.' : 'Ждёт ответа директора.'),
		' ',
		dueDay < today()
			? h('span.warn', `Срок вышел ${dateText(dueDay)}. Напомните школе о запросе.`)
			: `Срок – до ${dateText(dueDay)}.`
	];
}

/** @param {Request} request */
const row = request =>
	h(
		'div.inset',
		h('h3', `${KINDS[request.requestKind].title}: запрос от ${dateText(request.receivedDay)}`),
		request.text && h('p.dim', richText(request.text)),
		h('p', stateOf(request)),
		request.answerText && h('blockquote', richText(request.answerText)),
		request.requestKind === SEE && request.outcome === DONE && h('div.buttons', extractButton(request))
	);

/** @param {Child} child @param {Request[]} own the requests about this child @param {Redraw} redraw */
function childCard(child, own, redraw) {
	/** @param {string} requestKind @returns {(back: () => void) => HTMLElement} */
	const formOf = requestKind => back => {
		const text = h('textarea', {rows: 2, maxlength: TEXT_LENGTH}),
			dataRequested = () => ({person: child.person, requestKind, textPart: about(me.person, text.value)});
		return form({
			title: KINDS[requestKind].go,
			kids: [KINDS[requestKind].explain(child.name === OWN), h('label.field', h('span', 'Пояснение, если нужно'), text)],
			build: () => ['Запрос о данных', {dataRequested: dataRequested()}],
			then: redraw,
			back,
			go: 'Отправить директору'
		});
	};
	const free = [SEE, ERASE].filter(kind => !own.some(r => r.requestKind === kind && !r.answered));
	return card(
		join([child.name || 'Имя скрыто', child.className]),
		false,
		free.length > 0 && h('div.inset', opener(Object.fromEntries(free.map(kind => [KINDS[kind].go, formOf(kind)])))),
		own.map(row)
	);
}

/** @param {HTMLElement} root */
export default async function privacy(root) {
	if (me.role !== 'ROLE_GUARDIAN' || !knowsErasure()) {
		column(root, 'Данные ребёнка', h('p', 'Чтобы получить выписку или удалить данные, напишите заявление директору школы.'));
		return;
	}
	const cards = h('div.matters');
	async function draw() {
		const [{children = []}, requests] = await Promise.all([
				call('ListRequests', {onlyOpen: true, actor: {role: me.role}}),
				readRequests()
			]),
			// A pupil of age is his own guardian.
			isChild = children.some((/** @type {Child} */ child) => child.person === me.person),
			all = isChild ? children : [...children, {person: me.person, name: OWN}],
			askedAbout = (/** @type {Child} */ child) => requests.filter(r => r.person === child.person);
		fill(cards, all, (/** @type {Child} */ child) => childCard(child, askedAbout(child), draw));
	}
	await draw();
	column(
		root,
		'Данные ребёнка',
		h('p', 'Вы вправе узнать, что школа хранит о ребёнке и о вас, и попросить удалить лишнее.'),
		cards
	);
}
