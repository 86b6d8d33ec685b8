// A first screen has at most one amber area. base.css makes all amber grey there, except in the area that this module marks.
// So a warning that is not listed here stays grey.

/** The gravest first: a stranger in her account, the journal's own trouble, changed rights, unsent work, and what is left to do. */
const AREAS = ['.traces .behind', '.old', '.attention', '.access-notes', '.state.warn', '.for-you', '.day-rows.is-changed', '.due', '.missed.asks'];
// Without any of those, the first table or section with such a sign is the area. «Мой класс» is one table with its legend.
const SIGNS = 'main :is(.warn, .open, .flag, .change, .asks, .alarming, td.fail)';
const AROUND_SIGNS = '.at-class main, table:not(.over), section';

/** @param {string} selector */
const firstShown = selector => [...document.querySelectorAll(selector)].find(el => el.getClientRects().length > 0);
let frame = 0;

function markGravest() {
	const sign = firstShown(SIGNS),
		gravest = AREAS.map(firstShown).find(Boolean) || sign?.closest(AROUND_SIGNS) || sign;
	for (const el of [...document.querySelectorAll('[data-gravest]'), gravest]) el?.toggleAttribute('data-gravest', el === gravest);
}
// Warnings come and go at any time, so the area is chosen again before each paint that follows a change.
function follow() {
	cancelAnimationFrame(frame);
	if (document.body.matches('.first-screen')) frame = requestAnimationFrame(markGravest);
}
new MutationObserver(follow).observe(document.body, {subtree: true, childList: true, attributeFilter: ['class', 'hidden']});
addEventListener('resize', follow);
