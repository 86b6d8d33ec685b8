// Writing a message. It is apart from form.js, because a teacher's first screen needs none.
import {h, fill, button} from './ui.js';
import {about} from './store.js';
import * as drafts from './drafts.js';
import {form} from './form.js';
import {LEVEL_OF_FAMILIES} from './levels.js';
import {me} from './me.js';

/** The fields of MessageSent that say whom it is for. @typedef {Partial<Api.MessageSent>} To */
/**
 * What a form says about its readers.
 * @typedef {object} Sentence
 * @property {string} name of who will read it
 * @property {string} [lead] stands before the name, in place of «Кому:»
 * @property {string} [note] who else reads it, or who does not
 * @property {string[]} [warnings]
 */

export const NO_READER = 'Отметьте, кто получит письмо.';

/** @returns {HTMLTextAreaElement} */
export const messageField = (value = '') => h('textarea', {rows: 3, required: true, maxlength: 2000, placeholder: 'Сообщение', value});
/** @param {Sentence} sentence */
export const readersLine = ({lead = 'Кому:', name, note, warnings = []}) => [
	warnings.map(text => h('span.due', text)),
	h('span.dim', lead),
	' ',
	h('b', name),
	note && [name.endsWith('.') ? ' ' : '. ', h('span.dim', note)]
];

/** A text for one pupil's family is erased with that pupil, and any other with its author. @param {To} to @returns {string} */
export const erasedWith = to => (to.pupils?.length === 1 ? to.pupils[0] : me.person);
/**
 * Older levels refuse `about`.
 * @param {To} to @param {string} text @param {string} [subject] with whom it is erased instead
 */
export function messageEvent({about: child, ...to}, text, subject = erasedWith(to)) {
	return {messageSent: {...to, ...(child && me.level >= LEVEL_OF_FAMILIES && {about: child}), textPart: about(subject, text)}};
}

/**
 * The readers of the small form. What the school says about a pupil's family comes after the form is open.
 * @param {To} given @param {string} name @param {import('./family_readers.js').Ticked} ticked
 */
function readersOf(given, name, ticked) {
	const pupil = given.about || given.pupils?.[0] || '',
		line = h('span.readers-line', readersLine({name: given.pupils ? `${name} – родителям` : name})),
		readers = {boxes: h('div'), line, to: ticked.guardians ? undefined : given, renew};
	async function ask() {
		const {adultsOf, familyLetter, readFamily, readerBoxes, warningsAbout} = await import('./family_readers.js'),
			family = await readFamily(pupil),
			named = adultsOf(family).filter(adult => given.guardians?.includes(adult.person));
		function show() {
			const chosen = familyLetter({pupil, name}, family, ticked);
			readers.to = chosen?.to;
			fill(line, chosen ? readersLine(chosen) : h('span.dim', NO_READER));
		}
		if (given.guardians) return fill(line, readersLine({name, warnings: named.flatMap(warningsAbout)}));
		if (family) fill(readers.boxes, readerBoxes(family, ticked, show));
		return show();
	}
	// Errors are ignored, because a shared computer cannot load family_readers.js without a network.
	function renew() {
		if (pupil) ask().catch(() => {});
	}
	renew();
	return readers;
}

/**
 * For screens other than «Сообщения»: a button, and in its place the message to write.
 * @param {string} title
 * @param {To} to whom it is for
 * @param {string} name of that person, or of the pupil whose family it is for
 * @param {string} [value] A text to begin with opens the form.
 */
export function letter(title, to, name, value = '') {
	const box = h('div.write'),
		// The drafts of 0.4.0 have keys without `about`.
		key = `message/${title}/${JSON.stringify({...to, about: undefined})}`,
		close = () => fill(box, button(title, open));
	function open() {
		const [typed = value, ticked = {}] = drafts.get(key)?.value || [],
			text = messageField(typed),
			readers = readersOf(to, name, ticked),
			drop = () => drafts.remove(key),
			keep = () => (text.value.trim() ? drafts.set(key, {value: [text.value, ticked], what: 'сообщение', href: location.hash, text: text.value}) : drop()),
			// A guardian's link may have closed since the form was opened.
			refused = () => {
				keep();
				readers.renew();
			},
			back = () => {
				drop();
				close();
			},
			build = () => {
				if (!readers.to) throw Error(NO_READER);
				return ['Сообщение', messageEvent(readers.to, text.value)];
			},
			then = () => fill(box, h('p.dim', `Отправлено: «${text.value.trim()}»`), button(title, open)),
			el = form({kids: [readers.boxes, h('label', readers.line, text)], build, then, go: 'Отправить', back, draft: {drop, keep: refused}});
		el.addEventListener('input', keep);
		fill(box, el);
		text.focus();
		text.addEventListener('focus', readers.renew);
	}
	close();
	if (value || drafts.get(key)) open();
	return box;
}
