// Writing a message. It is apart from form.js, because a teacher's first screen needs none.
import {h, fill, button} from './ui.js';
import {about} from './store.js';
import * as drafts from './drafts.js';
import {form} from './form.js';
import {me} from './me.js';

/** @returns {HTMLTextAreaElement} */
export const messageField = (value = '') => h('textarea', {rows: 3, required: true, maxlength: 2000, placeholder: 'Сообщение', value});
/** @param {string} name of who will read it @param {string} [note] */
export const readersLine = (name, note) => [h('span.dim', 'Кому:'), ' ', h('b', name), note && ['. ', h('span.dim', note)]];

/** A text for one pupil's family is erased with that pupil, and any other with its author. @param {{pupils?: string[]}} to @param {string} text */
export const messageEvent = (to, text) => ({messageSent: {...to, textPart: about(to.pupils?.length === 1 ? to.pupils[0] : me.person, text)}});

/**
 * For screens other than «Сообщения»: a button, and in its place the message to write.
 * @param {string} title
 * @param {Record<string, string[]>} to whom it is for, as in MessageSent
 * @param {string} name the same in words
 * @param {string} [value] A text to begin with opens the form.
 */
export function letter(title, to, name, value = '') {
	const box = h('div.write'),
		key = `message/${title}/${JSON.stringify(to)}`,
		close = () => fill(box, button(title, open));
	function open() {
		const text = messageField(drafts.get(key)?.value[0] ?? value),
			drop = () => drafts.remove(key),
			keep = () => (text.value.trim() ? drafts.set(key, {value: [text.value], what: 'сообщение', href: location.hash, text: text.value}) : drop()),
			back = () => {
				drop();
				close();
			},
			build = () => ['Сообщение', messageEvent(to, text.value)],
			then = () => fill(box, h('p.dim', `Отправлено: «${text.value.trim()}»`), button(title, open)),
			el = form({kids: h('label', readersLine(name), text), build, then, go: 'Отправить', back, draft: {drop, keep}});
		el.addEventListener('input', keep);
		fill(box, el);
		text.focus();
	}
	close();
	if (value || drafts.get(key)) open();
	return box;
}
