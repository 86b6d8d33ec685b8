// «Защита входа»: the head prints the cards of the staff, and then switches the protection on.
import {knows, send} from '../lib/api.js';
import {dayOf, dayText, today} from '../lib/dates.js';
import {alert, attempt} from '../lib/form.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me, refresh, school} from '../lib/me.js';
import {button, column, dayField, field, fill, h, join, many} from '../lib/ui.js';
import {codeField} from './code_field.js';
import {holderName, holders, runsOut, shortList} from './holders.js';
import {cardSheet} from './sheet.js';

/** @typedef {Parameters<typeof cardSheet>[1] & {person: string}} Card as /api/cards gives it */

const AT_ONCE = 200;
const WHAT =
	'Под защитой сотрудник после пароля вводит код с бумажной карточки, а на своём устройстве – раз в полгода. ' +
	'Подсмотренные пароль и код чужому не помогут. Родителям и ученикам карточки не нужны.';
const OTHERS = 'Другие программы, которые школа подключила к журналу, и порталы прежних версий карточку не спрашивают. Узнайте у администратора, есть ли такие.';
const ONLY_HEAD = 'Роли администрации, объединение людей и смену имени ученика с отметками под защитой записывает только директор.';

/**
 * A form that sends one request. If it needs a code, the first press asks the portal for the code's number.
 * @param {{go: string, needsCode: boolean, kids?: unknown[], check?: () => void, act: (code?: string) => Promise<unknown>}} what
 */
function codeForm({go, needsCode, kids = [], check = () => {}, act}) {
	const box = h('div.card-code');
	/** @type {?HTMLInputElement} */
	let input = null;
	async function press() {
		check();
		if (needsCode && !input) {
			input = codeField(box, await send('cards/number', {}));
			return;
		}
		await act(input?.value).catch(error => {
			// Only a wrong code may be typed again. After any other error, the code is used up.
			if (error.code === 3 && !error.rule) input?.select();
			else {
				input = null;
				fill(box);
			}
			throw error;
		});
	}
	return h('form.with-code', {onsubmit: attempt(press)}, kids, box, alert(), h('button.go', go));
}

/** @param {Api.Person[]} all @param {() => Promise<void>} then */
function switchForm(all, then) {
	const {on, sinceDay, changesDay} = school.protection,
		lacking = all.filter(p => p.hadPost && !p.card),
		day = dayField(today());
	/** @param {object} change @returns {(code?: string) => Promise<void>} */
	const turn = change => async code => {
		knows((await send('cards/protection', {...change, fromDay: day.day, code})).index);
		await then();
	};
	if (on || changesDay) {
		const state = on ? `Защита включена с ${dayText(sinceDay)}${changesDay ? ` и выключится ${dayText(changesDay)}` : ''}.` : `Защита включится ${dayText(changesDay)}.`,
			box = h('div'),
			off = () => fill(box, codeForm({go: 'Выключить защиту', needsCode: true, kids: [h('p', 'Для входа снова хватит пароля. Карточки останутся в силе.')], act: turn({on: false})}));
		fill(box, button('Выключить…', off, 'button.small'));
		return [h('h2', state), h('p', ONLY_HEAD), box];
	}
	const check = () => {
		if (all.some(p => p.person === me.person && !p.card)) throw Error('Сначала напечатайте карточку себе: без неё вы не войдёте.');
	};
	const kids = [
		h('p', 'Сначала напечатайте и раздайте карточки. Открытые входы сотрудников закроются, а записи, которые ждут отправки, не пропадут.'),
		h('p', ONLY_HEAD),
		lacking.length > 0 && h('p.warn', `Не смогут работать без карточки: ${shortList(lacking)}`),
		field('С какого дня', day.el)
	];
	return [h('h2', 'Защита выключена'), codeForm({go: 'Включить защиту', needsCode: true, kids, check, act: turn({on: true})})];
}

/** @param {Api.Person} p @param {boolean} isChosen */
function holderRow(p, isChosen) {
	const {card} = p,
		about = card
			? [`от ${dayText(dayOf(+card.issuedAtMs))}`, many(card.codesLeft || 0, 'код', 'кода', 'кодов'), card.lastDay && `до ${dayText(card.lastDay)}`]
			: [!p.hadPost && 'пока без должности'];
	return h('li', h('label', h('input', {type: 'checkbox', value: p.person, checked: isChosen}), ' ', holderName(p), h('span.dim', ' ', join(about))));
}

/** @param {Api.Person[]} all @param {string | undefined} person @param {(cards: Card[]) => void} show */
function printForm(all, person, show) {
	const list = h('div'),
		note = h('output'),
		boxes = () => /** @type {HTMLInputElement[]} */ ([...list.querySelectorAll('input')]),
		chosen = () => all.filter(p => boxes().some(box => box.checked && box.value === p.person));
	/** @param {string} title @param {Api.Person[]} some */
	const group = (title, some) => some.length > 0 && [h('h3', title, ' ', h('span.dim', some.length)), h('ul.many', some, (/** @type {Api.Person} */ p) => holderRow(p, p.person === person))];
	function tell() {
		const replaced = chosen().filter(p => p.card);
		fill(note, `Листов: ${chosen().length}. `, replaced.length > 0 && h('span.warn', `Прежние карточки сразу перестанут действовать: ${shortList(replaced)}`));
	}
	// The journal may refuse a card for a person without a name, and then it refuses all the other cards too.
	function tickLacking() {
		for (const box of boxes()) box.checked ||= all.some(p => p.person === box.value && !p.card && (p.surname || p.person === me.person));
		tell();
	}
	function check() {
		if (!chosen().length) throw Error('Отметьте, кому печатать.');
		if (chosen().length > AT_ONCE) throw Error(`За один раз можно напечатать не больше ${AT_ONCE} карточек.`);
	}
	/** @param {string} [code] */
	async function act(code) {
		const {index, cards} = await send('cards', {persons: chosen().map(p => p.person), code});
		knows(index);
		show(cards);
	}
	fill(
		list,
		group('Без карточки', all.filter(p => !p.card)),
		all.some(p => !p.card) && h('p', button('Отметить всех без карточки', tickLacking, 'button.small')),
		group('Карточка заканчивается', all.filter(runsOut)),
		group('С карточкой', all.filter(p => p.card && !runsOut(p)))
	);
	list.addEventListener('change', tell);
	tell();
	const {on, changesDay} = school.protection;
	return codeForm({go: 'Напечатать карточки', needsCode: Boolean(on || changesDay), kids: [list, note], check, act});
}

/** @param {HTMLElement} root @param {string} [person] is chosen at first */
export default async function cardsScreen(root, person) {
	const body = h('div.protection'),
		sheets = h('div.cards'),
		keep = (/** @type {Event} */ e) => sheets.firstChild && e.preventDefault();
	document.title = 'Защита входа';
	if (me.role !== 'ROLE_HEAD' || !(me.level >= LEVEL_OF_SECOND_YEAR)) {
		column(root, 'Защита входа', h('p', me.level >= LEVEL_OF_SECOND_YEAR ? 'Карточки для входа выдаёт директор.' : 'Она появится, когда администратор закончит обновление журнала.'));
		return undefined;
	}
	/** @param {string} [chosen] */
	async function draw(chosen) {
		const [all] = await Promise.all([holders(), refresh()]);
		/** @param {Card[]} cards */
		function show(cards) {
			const nameOf = (/** @type {Card} */ card) => holderName(all.find(p => p.person === card.person) || card);
			fill(sheets, cards, (/** @type {Card} */ card) => cardSheet(nameOf(card), card));
			fill(
				body,
				h('p.due', `Листов: ${cards.length}. Проверьте, что напечатались все: когда вы уйдёте с этой страницы, их больше никто не увидит.`),
				h('p', 'Отдайте каждую карточку лично. Не сохраняйте их в файл.'),
				h('p.choice', button('Всё напечаталось', () => draw(), 'button.go'), button('Напечатать ещё раз', () => print()))
			);
			print();
		}
		const cards = h('section', h('h2', 'Карточки'), printForm(all, chosen, show)),
			state = h('section', switchForm(all, () => draw()), h('p.dim', OTHERS));
		fill(sheets);
		fill(body, h('p', WHAT), cards, state);
	}
	await draw(person);
	column(root, 'Защита входа', body, sheets);
	addEventListener('beforeunload', keep);
	return () => removeEventListener('beforeunload', keep);
}
