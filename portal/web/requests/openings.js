// The single openings of one person's photos and files, below the table of «Кто читал».
import {send} from '../lib/api.js';
import {button, fill, h, heads} from '../lib/ui.js';
import {isOpening, readerOf} from './reader_rows.js';

/**
 * @param {Api.Sent<Api.ListReadsRequest>} asked the person and the period
 * @param {(ms: number) => string} timeText
 * @param {(members: Api.ReadsOfMember[]) => unknown} missing says what the list may lack
 * @returns {HTMLElement} it loads its data when its button is pressed
 */
export function openings(asked, timeText, missing) {
	/** @type {HTMLElement} */
	const box = h('div.openings', {tabindex: -1});
	/** @param {Api.RecordedRead} read */
	function line(read) {
		const {who, note} = readerOf(read);
		return h('tr', h('th', {scope: 'row'}, who, ' ', h('small', note)), h('td.what', read.objectName), h('td.last', timeText(+read.timeMs)));
	}
	/** @param {Api.RecordedRead[]} shown @param {string} text of the button @param {string} [token] */
	function more(shown, text, token) {
		/** @type {HTMLElement} */
		const el = h('p', button(text, load, 'button.small'));
		async function load() {
			// The button is removed, so keep the keyboard focus in this box.
			box.focus({preventScroll: true});
			fill(el, h('span.dim', 'Спрашиваем серверы…'));
			try {
				const {reads = [], members = [], nextToken} = await send('ReadsService/ListReads', {...asked, call: 'GetFile', token}),
					// A server of an earlier release gives the other reads too.
					all = [...shown, ...reads.filter(isOpening)];
				fill(
					box,
					h('h3', 'Открытия фото и файлов'),
					h('table', heads('Кто открыл', 'Чьё фото или файл', h('th.last', 'Когда')), h('tbody', all.map(line))),
					missing(members),
					nextToken && more(all, 'Показать более ранние', nextToken)
				);
			} catch {
				fill(el, h('span.warn', 'Не удалось узнать, кто открывал. '), button('Повторить', load, 'button.small'));
			}
		}
		return el;
	}
	box.append(more([], 'Показать открытия фото и файлов'));
	return box;
}
