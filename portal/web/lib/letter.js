// Writing a message. It is apart from form.js, because a teacher's first screen needs none.
import {h, fill, button} from './ui.js';
import {about} from './store.js';
import * as drafts from './drafts.js';
import {form} from './form.js';
import {me} from './me.js';

/**
 * A button, and in its place the message to write.
 * @param {string} title
 * @param {any} to whom it is for, or a function that gives a list of such
 * @param {(box?: unknown) => unknown} [then]
 * @param {string} [value] A text to begin with opens the form.
 * @param {Record<string, any>} [more] fields before the text
 */
export function letter(title, to, then = () => {}, value = '', more = {}) {
	const box = h('div.write'),
		// The recipient's name after a colon is left out, so that a draft opens again when that name has changed.
		key = `message/${title.split(':')[0]}/${to.call ? '' : JSON.stringify(to)}`,
		close = () => fill(box, button(title, open));
	function open() {
		const [before = value, ...chosen] = drafts.get(key)?.value || [],
			text = h('textarea', {rows: 3, required: true, maxlength: 2000, value: before}),
			fields = [text, ...Object.values(more)],
			drop = () => drafts.remove(key),
			keep = () =>
				text.value.trim()
					? drafts.set(key, {value: fields.map(f => f.value), what: 'сообщение', href: location.hash, text: text.value})
					: drop(),
			back = () => {
				drop();
				close();
			},
			build = async (/** @type {string[]} */ ...said) => [
				'Сообщение',
				...(to.call ? await to() : [to]).map((/** @type {{pupils?: string[]}} */ x) => {
					const [child = me.person, ...others] = x.pupils || [];
					return {messageSent: {...x, textPart: about(others.length ? me.person : child, said.at(-1))}};
				})
			],
			sent = () => then(fill(box, h('p.dim', `Отправлено: «${text.value.trim()}»`), button(title, open)));
		/** @type {any} */
		const how = {fields: {...more, [title]: text}, build, then: sent, go: 'Отправить', back, draft: {drop, keep}},
			el = form(how);
		for (const [i, x] of chosen.entries()) if (fields[i + 1]) fields[i + 1].value = x;
		el.addEventListener('input', keep);
		fill(box, el);
		text.focus();
	}
	close();
	if (value || drafts.get(key)) open();
	return box;
}
