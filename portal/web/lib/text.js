// Shows what somebody has written with its lines, and with its http, https and www addresses as links. All else stays text.
import {h} from './ui.js';

// An address ends at a space, at a quotation mark, and at an invisible sign, which could make it look like another one.
const ADDRESS = /\b(?:https?:\/\/|www\.(?=[\p{L}\d-]+\.\p{L}))[^\s<>"«»“”\p{Cc}\p{Cf}]+/giu;
const CLOSING = {')': '(', ']': '[', '}': '{'};

/** Cuts off a full stop or closing bracket that belongs to the sentence, not to the address. @param {string} found */
function trimmed(found) {
	let address = found;
	/** @param {string} sign */
	const count = sign => address.split(sign).length;
	for (;;) {
		const last = address.slice(-1),
			opening = CLOSING[/** @type {keyof CLOSING} */ (last)];
		if (!/[.,;:!?…']/.test(last) && !(opening && count(last) > count(opening))) return address;
		address = address.slice(0, -1);
	}
}
/** @param {string} address */
const hrefOf = address => address.replace(/^(?=www\.)/i, 'https://');
/** In «https://school.ru@other.ru» the first name is not the host. @param {string} address */
function isPlain(address) {
	try {
		const {username, password} = new URL(hrefOf(address));
		return !username && !password;
	} catch {
		return false;
	}
}

/**
 * @param {string} text
 * @returns {{text: string, isLink: boolean}[]} the whole text in its order
 */
export function piecesOf(text) {
	const pieces = [];
	let at = 0;
	for (const found of text.matchAll(ADDRESS)) {
		const address = trimmed(found[0]),
			index = found.index ?? 0;
		// The end of a mail address, or of a longer name, is no address of its own.
		if (!isPlain(address) || (/^w/i.test(address) && /[@./-]/.test(text[index - 1] || ''))) continue;
		pieces.push({text: text.slice(at, index), isLink: false}, {text: address, isLink: true});
		at = index + address.length;
	}
	return [...pieces, {text: text.slice(at), isLink: false}].filter(piece => piece.text);
}

/** @param {string} href */
const link = href =>
	h('a', {href: hrefOf(href), target: '_blank', rel: 'noopener noreferrer'}, document.createTextNode(href.replace(/^https:\/\//i, '')));

/**
 * @param {string} [text]
 * @returns {HTMLElement}
 */
export function richText(text = '') {
	const pieces = piecesOf(text.replace(/\r\n?/g, '\n').trim()),
		el = h('span.lines', ...pieces.map(piece => (piece.isLink ? link(piece.text) : piece.text)));
	Object.assign(el.style, {whiteSpace: 'pre-line', overflowWrap: 'anywhere'});
	return el;
}
