// A small window beside what was pressed, and the forms in it. Escape and a click outside close it.
import {form} from '../lib/form.js';
import {fill, h} from '../lib/ui.js';

/** @typedef {{show: (...kids: unknown[]) => void, close: () => void}} Popup */

const MARGIN = 8;

/** To the right of the anchor, or else to its left, and never outside the window. @param {HTMLElement} el @param {DOMRect} anchor */
function place(el, anchor) {
	const {width, height} = el.getBoundingClientRect(),
		hasRoom = anchor.right + width + 2 * MARGIN <= document.documentElement.clientWidth;
	el.style.left = `${Math.max(MARGIN, hasRoom ? anchor.right + MARGIN : anchor.left - width - MARGIN)}px`;
	el.style.top = `${Math.max(MARGIN, Math.min(anchor.top, innerHeight - height - MARGIN))}px`;
}

/** @param {Element} anchor @param {string} title @param {string} [subtitle] @returns {Popup} */
export function popup(anchor, title, subtitle) {
	const body = h('div', h('p.dim', 'Открывается…')),
		at = anchor.getBoundingClientRect(),
		el = h('dialog.popup', {'aria-label': title}, h('div', h('h2', title), subtitle && h('small', subtitle), body)),
		// A warning makes a form higher.
		sizes = new ResizeObserver(() => place(el, at));
	// A selection that ends outside the window is a click on it too, so the press counts.
	el.addEventListener('pointerdown', (/** @type {Event} */ e) => e.target === el && el.close());
	el.addEventListener('close', () => {
		sizes.disconnect();
		el.remove();
	});
	document.body.append(el);
	el.showModal();
	place(el, at);
	sizes.observe(el);
	return {
		show: (...kids) => fill(body, kids).querySelector('input, select, button')?.focus({preventScroll: true}),
		close: () => el.close()
	};
}

/** Shows the content when it arrives, or the error. @param {Popup} box @param {Promise<unknown>} kids */
export const showLater = (box, kids) => kids.then(box.show, error => box.show(h('p.bad', {role: 'alert'}, error.message)));

/**
 * A form that records something, and then closes its window.
 * @param {Popup} box
 * @param {{fields?: object, kids?: unknown, go: string, build: (...said: any[]) => unknown, then: () => unknown}} parts
 */
export function popupForm(box, {fields, kids, go, build, then}) {
	async function done() {
		await then();
		box.close();
	}
	return form({fields, kids, go, build, then: done, back: box.close});
}
