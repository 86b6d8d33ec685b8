// Answers of the journal come while the deputy goes on working. So a part is drawn anew without losing her click or her place.
import {fill} from '../lib/ui.js';

const CLICK_MS = 400;
/** What waits for the end of a press: a button that is replaced between press and release gets no click. */
const postponed = new Map();
let isPressed = false,
	timer = 0;

function release() {
	isPressed = false;
	for (const [box, kids] of postponed) redraw(box, kids);
}
/** @param {PointerEvent} e */
function press(e) {
	clearTimeout(timer);
	// The list of a select takes the release away, so only buttons count.
	isPressed = e.button === 0 && !!(/** @type {Element} */ (e.target).closest('[data-key]'));
	if (!isPressed) release();
}
addEventListener('pointerdown', press, true);
// The button has had its click by now. A press may also end without one, and a finger's click comes some time after its release.
addEventListener('click', release);
for (const kind of ['pointerup', 'pointercancel']) addEventListener(kind, () => (timer = setTimeout(release, CLICK_MS)), true);

/** Gives the focus to the button with the same data-key, or else to one of its data-row. @param {HTMLElement} box @param {unknown} kids */
export function redraw(box, kids) {
	if (isPressed && box.hasChildNodes()) {
		postponed.set(box, kids);
		return;
	}
	postponed.delete(box);
	const focused = /** @type {HTMLElement} */ (document.activeElement),
		{key, row} = box.contains(focused) ? focused.dataset : /** @type {DOMStringMap} */ ({}),
		offsets = [...box.querySelectorAll('.scroll')].map(el => el.scrollLeft);
	fill(box, kids);
	box.querySelectorAll('.scroll').forEach((el, i) => (el.scrollLeft = offsets[i] || 0));
	const buttons = key ? [...box.querySelectorAll('button')] : [];
	(buttons.find(b => b.dataset.key === key) || buttons.find(b => row && b.dataset.row === row))?.focus({preventScroll: true});
}
