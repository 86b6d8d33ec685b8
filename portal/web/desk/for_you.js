// «Ждёт вас»: the one amber area of «Школа сегодня». The task with the nearest time limit comes first.
import {button, fill, h, many} from '../lib/ui.js';

/**
 * @typedef {object} Task
 * @property {unknown} text
 * @property {unknown} [link] one link, or the buttons that settle it here. Without it, the text takes the whole line
 * @property {number} [due] a day
 */

const SHOWN = 3;

/** Reads and draws the whole screen anew. */
export const reopen = () => dispatchEvent(new HashChangeEvent('hashchange'));

/** @returns {{el: HTMLElement, add: (source: Promise<(Task | false)[]>) => Promise<void>}} */
export default function forYou() {
	const /** @type {HTMLElement} */ list = h('ul'),
		more = h('p.folded'),
		/** @type {HTMLElement} */
		el = h('section.for-you', {hidden: true}, h('h2', 'Ждёт вас'), h('div', list, more));
	const allLines = () => /** @type {HTMLElement[]} */ ([...list.children]);
	let isUnfolded = false,
		hasFailed = false;
	function fold() {
		const lines = allLines(),
			// A single line is not folded: the line that unfolds it would take as much room.
			hidden = isUnfolded || lines.length <= SHOWN + 1 ? [] : lines.slice(SHOWN);
		for (const li of lines) li.hidden = hidden.includes(li);
		fill(
			more,
			hidden.length > 0 && [
				h('span', `Ещё ${many(hidden.length, 'дело', 'дела', 'дел')}`),
				button('Показать', unfold, 'button.link')
			]
		);
		el.hidden = !lines.length;
	}
	function unfold() {
		isUnfolded = true;
		fold();
	}
	new MutationObserver(fold).observe(list, {childList: true});
	/** The other lines stay as they are, because one may have a form open. @param {Task} task */
	function insert({text, link, due = Infinity}) {
		const later = allLines().find(li => Number(li.dataset.due) > due);
		const kids = link === undefined ? h('div.whole', text) : [h('p', text), h('div.links', link)];
		list.insertBefore(h('li', {'data-due': due}, kids), later || null);
	}
	/** A task that could not be read may be the most urgent, so this line comes first and is never folded. */
	function tellOfFailure() {
		if (hasFailed) return;
		hasFailed = true;
		insert({text: h('b', 'Не все дела удалось прочитать.'), link: button('Попробовать снова', reopen, 'button.link'), due: 0});
	}
	return {el, add: source => source.then(tasks => tasks.forEach(task => task && insert(task)), tellOfFailure)};
}
/** @param {string} href @param {string} text */
export const linkTo = (href, text) => h('a', {href}, text);
