// The steps from a block to its erasure record: the 72 hours, lifting or erasing, and the servers that are still missing.
import {send} from '../lib/api.js';
import {now, when} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {me} from '../lib/me.js';
import {button, fill, h, join, words} from '../lib/ui.js';
import {CATEGORY, NAME, NOTE, NOT_REACHED, REASON, count, countsText, keptText, whatStays} from './counts.js';
import {takingBack} from './lists.js';
import {card, facts, later, opener, whose} from './parts.js';

/**
 * @typedef {import('./lists.js').Case} Case
 * @typedef {import('./lists.js').Redraw} Redraw
 */

// Each count reads the school's whole log. More blocks than these are counted only if the head asks.
const COUNTED_AT_ONCE = 3;
// The journal accepts 100 bytes, and a Russian letter takes two.
const ACT_NUMBER_LENGTH = 30;
// The screens and the erasure record write these words before the number themselves.
const BEFORE_NUMBER = /^(акт(?=[\s№])\s*)?(№\s*)?/i;
/** @type {Record<string, string>} */
const OBSTACLE = {
	ACT_OBSTACLE_SILENT: 'не отвечает, скажите администратору',
	ACT_OBSTACLE_OLD_VERSION: 'администратору нужно обновить программу',
	ACT_OBSTACLE_LOG: 'ещё не очистил журнал',
	ACT_OBSTACLE_OWN_BACKUPS: 'хранит старые резервные копии и удалит их сам',
	ACT_OBSTACLE_OTHER_COPIES: 'хранит копии, которые должен удалить администратор',
	ACT_OBSTACLE_FILES: 'ещё не удалил файлы заданий'
};

/** @param {import('./lists.js').Erasure} erasure one that is erased @returns {Promise<Api.GetActResponse>} */
export const readAct = ({erased}) =>
	send('ActService/GetAct', {actor: {role: me.role}, minIndex: erased?.index, act: erased?.ref});

/** @type {(look: '' | 'past' | 'now', ...kids: unknown[]) => HTMLElement} */
export const step = (look, ...kids) => h('li', {class: look || null}, h('div', kids));

/** @param {Case} one */
function covered(one) {
	const categories = Object.keys(CATEGORY).filter(c => one.some(x => x.block.categories?.some(category => category === c))),
		counted = () =>
			later('Считаем тексты…', async () => {
				const counted = await count(one.map(x => ({blocked: x.blocked.ref}))),
					{counts} = counted;
				// Each block is counted separately. Only an erasure record assigns a text to the first block that covers it.
				const mayRepeat = !one[0].erased && one.filter(x => x.block.categories?.includes(NOTE)).length > 1;
				return [`${countsText(counts)}.`, keptText(counted), mayRepeat && ' Текст о двух людях сосчитан здесь дважды.'];
			});
	if (one.length <= COUNTED_AT_ONCE) return counted();
	const box = h('div', `${categories.map(c => CATEGORY[c]).join('. ')}. `);
	box.append(button('Сосчитать', () => fill(box, counted()), 'button.small'));
	return box;
}

/** A leaver's block ends at some entry too, but leaves only a number in place of his name. @param {Case} one */
const isOfFormerName = one =>
	one.every(({block, personName}) => block.beforeIndex && block.categories?.join() === NAME && personName && !personName.includes('№'));

/** @param {Case} one */
export function caseFacts(one, isPupil = false) {
	if (isOfFormerName(one))
		return facts({Удаляем: 'Только прежнее имя.', Остаётся: 'Нынешнее имя, дата рождения и остальные записи.', 'Не затронет': NOT_REACHED});
	const blocks = one.map(x => x.block);
	return facts({Удаляем: covered(one), Остаётся: whatStays(blocks, isPupil), 'Не затронет': NOT_REACHED});
}

/** @param {Case} one @param {Redraw} redraw */
function eraseStep(one, redraw) {
	const from = Math.max(...one.map(x => +x.erasableAtMs)),
		isRipe = from <= now();
	/** @param {() => void} back */
	const erase = back =>
		form({
			fields: {'Номер акта': words(ACT_NUMBER_LENGTH, {size: 12})},
			kids: [
				h('small', 'Номер останется в журнале навсегда, поэтому не пишите в нём имён.'),
				h('p.due', h('b', 'Это нельзя отменить.'), ' Тексты не вернут ни администратор, ни резервная копия.'),
				one.some(x => x.block.categories?.includes(NAME) && !isOfFormerName([x])) &&
					h(
						'p.due',
						h('b', 'Вы уничтожаете имя.'),
						' Школа больше не сможет выдать справку об этом человеке. Если срок хранения ещё идёт, верните скрытое.'
					),
				h('label.tick', h('input', {type: 'checkbox', required: true}), h('span', 'Я понимаю, что тексты пропадут навсегда'))
			],
			/** @param {string} typed */
			build(typed) {
				const actNumber = typed.replace(BEFORE_NUMBER, '');
				if (!actNumber) throw Error('Напишите номер акта.');
				return ['Уничтожение текстов', ...one.map(x => ({textsErased: {blocked: x.blocked.ref, actNumber}}))];
			},
			then: redraw,
			back,
			go: 'Уничтожить навсегда'
		});
	/** @param {() => void} back */
	const lift = back =>
		form({
			kids: h('p', 'Тексты снова увидят все, кто видел их раньше. Если скрыть их ещё раз, трое суток пойдут заново.'),
			build: () => ['Вернуть скрытое', ...one.map(x => takingBack(x.blocked))],
			then: redraw,
			back,
			go: 'Вернуть'
		});
	return step(
		'now',
		isRipe
			? h('p', h('b', 'Уничтожить.'), ' Трое суток на раздумье прошли. После этого шага вернуть тексты будет нельзя.')
			: h('p', h('b', `Уничтожить можно будет ${when(from)}.`), ' Трое суток даны на раздумье.'),
		opener({Уничтожить: isRipe && erase, 'Вернуть скрытое': lift})
	);
}

/** The erasures of one entry complete together, so the first one represents all. @param {Case} one */
function serversStep([first]) {
	const li = step(
		'now',
		later('Спрашиваем серверы…', async () => {
			const {complete, members: nodes = [], copies = []} = await readAct(first),
				members = [...nodes, ...copies.map(c => ({...c, name: `${c.name} (копия в другом здании)`}))],
				missing = members.filter(m => m.obstacles?.length);
			li.className = complete ? 'past' : 'now';
			if (complete) return 'Все серверы и резервные копии очищены.';
			return [
				h(
					'p',
					h('b', `Очищено серверов: ${members.length - missing.length} из ${members.length}.`),
					' Обычно очистка занимает до 18 дней.'
				),
				h(
					'ul.missing',
					missing.map(m =>
						h(
							'li',
							`Сервер ${m.name}: ${join(
								m.obstacles?.map(x => OBSTACLE[x] || 'ещё не готов'),
								'; '
							)}.`
						)
					)
				)
			];
		})
	);
	return li;
}

export const SERVERS_AHEAD = 'Серверы и резервные копии очистятся. Здесь будет видно, какие остались.';

/** @param {Case} one */
export const actLink = ([{erased}]) => h('a', {href: `#/requests/act/${erased?.index}/${erased?.ref.event}`}, 'Открыть акт');

/** @param {Case} one @param {Redraw} redraw @param {unknown} [answer] what the last step has besides the act */
export function caseSteps(one, redraw, answer) {
	const [{blocked, erased, actNumber}] = one,
		last = answer === undefined ? 'Напечатайте и подпишите акт.' : 'Напечатайте акт и ответьте заявителю.';
	return h(
		'ol.order',
		step('past', `Скрыто от всех ${when(+blocked.recordedAtMs)}.`),
		erased ? step('past', `Уничтожено ${when(+erased.recordedAtMs)}, акт № ${actNumber}.`) : eraseStep(one, redraw),
		erased ? serversStep(one) : step('', SERVERS_AHEAD),
		step('', h('p', last, ' ', erased && actLink(one)), erased && answer)
	);
}

/** The card of blocks that belong to no open request. @param {Case} one @param {Redraw} redraw */
export function caseCard(one, redraw) {
	const done = one[0].erased ? 'Уничтожено' : 'Скрыто',
		isFormer = isOfFormerName(one);
	return card(
		isFormer ? `${done} прежнее имя. Нынешнее: ${whose(one)}` : `${done}: ${whose(one)}`,
		// Each block must name a reason, and the journal has none that fits a former name.
		!isFormer && h('span.dim', REASON[one[0].block.reason || '']),
		h('div.inset', caseFacts(one)),
		caseSteps(one, redraw)
	);
}
