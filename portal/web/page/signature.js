// Tells that a page differs from what was signed, and leads to the signed version.
import {call} from '../lib/api.js';
import {isEnd, school} from '../lib/me.js';
import {fill, h} from '../lib/ui.js';

/** @import {Period} from '../lib/me.js' */

export const CHANGED = 'Изменена после подписи';

/** @type {(page: string, period: string, text?: string) => HTMLElement} */
export const signedLink = (page, period, text = 'Подписанная версия') => h('a', {href: `#/page/${page}/signed/${period}`}, text);

/**
 * The view of a year has the final marks of all periods. A quarter that nobody has signed goes by the signature of its year.
 * @param {Api.PeriodLock[]} locks
 * @param {Period} shown the period on the screen
 */
function changedPeriods(locks, shown) {
	const isSigned = locks.some(lock => lock.period === shown.period),
		isShown = (/** @type {Period} */ p) => isEnd(shown) || (isSigned ? p.period === shown.period : p.periodKind === 'PERIOD_KIND_YEAR');
	return school.periods.filter(p => isShown(p) && locks.some(lock => lock.period === p.period && lock.changed));
}

/**
 * The line above the table. It asks after the page is drawn, so a teacher without a network loses nothing but this line.
 * @param {import('./model.js').Page} page
 * @param {HTMLElement | undefined} note what the line says otherwise
 */
export function makeSignature(page, note) {
	const said = h('span.changed', {role: 'status'}),
		el = note || h('p.rule', {hidden: true});
	let askedAt = '';
	el.prepend(said);
	async function update() {
		const {period, id} = page;
		if (!period || !page.mayBeSigned || askedAt === page.answer().index) return;
		askedAt = page.answer().index;
		const control = await call('GetControl', {page: id, withChanges: true}).catch(() => null);
		if (!control) return;
		const changed = changedPeriods(control.pages?.[0].locks || [], period),
			link = (/** @type {Period} */ p) => signedLink(id, p.period, p.period === period.period ? undefined : `Подписанная версия: ${p.name}`);
		fill(said, changed.length > 0 && [h('b', `${CHANGED}.`), changed.map(p => [' ', link(p), ' '])]);
		el.classList.toggle('is-changed', changed.length > 0);
		el.hidden = !note && !changed.length;
	}
	update();
	return {el, update};
}
