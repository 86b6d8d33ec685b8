// News arrive while somebody presses a button or types. So fill() of ui.js hands the press, the focus and the typed text over
// from the elements that it removes to those that take their place. ../README.md says what a screen can rely on.
import {findAgain} from './same_control.js';

/** @typedef {HTMLInputElement | HTMLTextAreaElement} Field */

const BY_SPACE = 'button, summary, [type=checkbox], [type=radio]',
	BY_POINTER = `${BY_SPACE}, a[href], label`;
/** @param {unknown} el @returns {el is Field} */
const isField = el =>
	el instanceof HTMLTextAreaElement || (el instanceof HTMLInputElement && !el.matches('[type=checkbox], [type=radio], [type=file]'));
/** @type {(kinds: string[], hear: (e: any) => unknown) => void} */
const listen = (kinds, hear) => kinds.forEach(kind => globalThis.document && addEventListener(kind, hear, true));

// ---- The press. A browser gives no click to an element that was replaced or has moved away since the press began.

/** `area` is where the control was when the press began. @type {?{el: Element, event: Event, area: DOMRect, isRedrawn?: boolean}} */
let press = null;
/** Whether this module has sent the click for the last press. The browser's own would be a second one, or hit another control. */
let isClicked = false;
/** @type {(area: DOMRect, e: MouseEvent) => boolean} */
const isIn = (area, {clientX: x, clientY: y}) => area.left <= x && x <= area.right && area.top <= y && y <= area.bottom;
/** @type {(event: Event, el: ?Element | false) => void} */
function beginPress(event, el) {
	press = el ? {el, event, area: el.getBoundingClientRect()} : null;
	isClicked = false;
}
/** @type {(el: Element, release: Event) => void} */
function click(el, release) {
	// The click takes the place and the modifier keys from the release.
	if (el.getClientRects().length && !el.matches(':disabled')) el.dispatchEvent(new MouseEvent('click', release));
}
listen(['pointerdown'], e => beginPress(e, !e.button && !e.target.closest('select') && !isField(e.target) && e.target.closest(BY_POINTER)));
listen(['keydown'], e => e.key === ' ' && !e.repeat && beginPress(e, e.target.matches(BY_SPACE) && e.target));
listen(['pointercancel', 'contextmenu'], () => (press = null));
listen(['pointerup'], e => {
	const ended = press;
	press = null;
	if (ended?.event.type !== 'pointerdown') return;
	const isOver = isIn(ended.el.getBoundingClientRect(), e);
	if (isOver ? !ended.isRedrawn : !isIn(ended.area, e)) return;
	click(ended.el, e);
	isClicked = true;
});
// After a finger's release the browser acts as if a mouse had been pressed there.
listen(['mousedown', 'click'], e => {
	if (!isClicked || !e.isTrusted || !e.detail) return;
	isClicked = e.type !== 'click';
	e.preventDefault();
	e.stopImmediatePropagation();
});
listen(['keyup'], e => {
	if (e.key !== ' ' || press?.event.type !== 'keydown') return;
	const {el, event, isRedrawn} = press;
	press = null;
	if (!isRedrawn || event.defaultPrevented || el !== e.target) return;
	e.preventDefault();
	click(el, e);
});

// ---- Typed text. It is kept until its author does something that may be meant to empty the form, or to open another one.

/** The fields of one form in which somebody has typed, or one field without a form. @type {Set<Field>} */
const typed = new Set();
/** Whether the browser's events come from the removal of a focused field, which nobody has left. */
let isReplacing = false;
/** @type {(field: Field, el: Element) => boolean} */
const isBeside = (field, el) => (field.form || field.closest('label') || field).contains(el);

listen(['blur', 'focusout', 'change'], e => isReplacing && e.stopImmediatePropagation());
listen(['input', 'click', 'change', 'submit', 'reset', 'keydown'], e => {
	const el = e.target,
		isFinal =
			['submit', 'reset'].includes(e.type) ||
			(e.type === 'click' && el.closest('button')) ||
			(e.type === 'change' && !el.form) ||
			e.key === 'Escape' ||
			(e.key === 'Enter' && (e.ctrlKey || e.metaKey || el.matches('input')));
	// Keys such as Alt and Tab also reach a button of the form, and the page around it.
	if (e.type === 'keydown' && !isFinal && !e.key?.startsWith('Arrow')) return;
	for (const field of typed) if (isFinal || !isBeside(field, el)) typed.delete(field);
	if (e.type === 'input' && isField(el)) typed.add(el);
});

/** @type {(old: Field, field: Field) => void} */
function handOverText(old, field) {
	typed.delete(old);
	typed.add(field);
	// A redraw by the field's own handler knows the text, and may have corrected it.
	if (field.value === old.value || window.event?.target === old) return;
	field.value = old.value;
	field.dispatchEvent(new Event('input', {bubbles: true}));
	// The browser fires `change` only if more is typed in the new field.
	const told = new AbortController(),
		{signal} = told;
	field.addEventListener('change', () => told.abort(), {signal});
	field.addEventListener('blur', () => field.dispatchEvent(new Event('change', {bubbles: true})), {signal});
}

// ---- The focus

/** The element that had the focus until h() moved it out of the page into a new drawing. @type {?Element} */
let takenOut = null;

/** Must be called before a node of the page is put into another element. @param {Node} node */
export function noteMove(node) {
	if (press && node.contains(press.el)) press.isRedrawn = true;
	if (!node.contains(document.activeElement)) return;
	takenOut = document.activeElement;
	queueMicrotask(() => (takenOut = null));
}

/** A control in a closed <details> can get neither a click nor the focus. @type {(old: Element, el: Element) => void} */
function unfold(old, el) {
	const [was, is] = [old.closest('details'), el.closest('details')];
	if (!was || !is || was === is) return;
	is.open = was.open;
	if (was.parentElement && is.parentElement) unfold(was.parentElement, is.parentElement);
}

/** @type {(old: Element, el: HTMLElement) => void} */
function handOverFocus(old, el) {
	unfold(old, el);
	el.focus({preventScroll: true});
	if (!isField(old) || !isField(el) || old.value !== el.value || old.selectionStart === null) return;
	el.setSelectionRange(old.selectionStart, old.selectionEnd, old.selectionDirection || undefined);
	el.scrollTop = old.scrollTop;
}

// ---- The redraw

/** Returns the elements that region() of ui.js has made. @param {Element} box */
const regionsOf = box => (box.firstElementChild ? [...box.querySelectorAll('.scroll')] : []);

/** Children that remain are not removed from the page, so they keep their state. @type {(box: Element, nodes: (Node | string)[]) => void} */
function replace(box, nodes) {
	const staying = new Set(nodes);
	isReplacing = true;
	for (const child of [...box.childNodes]) if (!staying.has(child)) child.remove();
	let next = box.firstChild;
	try {
		for (const node of nodes)
			if (node === next) next = next.nextSibling;
			else if (next) next.before(node);
			else box.append(node);
	} finally {
		isReplacing = false;
	}
}

/** Makes the nodes the children of the box. Screens call fill() of ui.js. @type {(box: HTMLElement, nodes: (Node | string)[]) => void} */
export function redraw(box, nodes) {
	if (!box.isConnected) return box.replaceChildren(...nodes);
	/** @param {?Element} [el] */
	const follow = el => (el && el !== box && box.contains(el) ? findAgain(box, el) : undefined);
	const focused = document.activeElement === document.body ? takenOut : document.activeElement,
		[findFocused, findPressed] = [follow(focused), follow(press?.el)],
		fields = [...typed].map(old => ({old, find: follow(old)})),
		scrolled = regionsOf(box).map(el => ({name: el.getAttribute('aria-label'), left: el.scrollLeft}));
	if (press && (findPressed || press.el.contains(box))) press.isRedrawn = true;

	replace(box, nodes);

	regionsOf(box).forEach((el, i) => {
		if (scrolled[i]?.left && scrolled[i].name === el.getAttribute('aria-label')) el.scrollLeft = scrolled[i].left;
	});
	if (press && findPressed) {
		const el = findPressed.same();
		if (el) unfold(press.el, el);
		// A control that is gone gets no click. Neither does the one that is now under the finger.
		press.el = el || press.el;
	}
	for (const {old, find} of fields) {
		const field = find?.same();
		if (isField(field) && field !== old) handOverText(old, field);
	}
	if (!focused || document.activeElement !== document.body) return;
	const next = focused.isConnected ? focused : findFocused?.forFocus();
	if (next instanceof HTMLElement) handOverFocus(focused, next);
}
