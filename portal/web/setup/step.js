// What the steps of «Школа» share.
import {h} from '../lib/ui.js';
import {isTurning} from '../lib/years.js';

/**
 * A step. key: its part of an address. done: what there is, or nothing. more: the button that opens its form again.
 * @typedef {{key: string, title: string, done: unknown, form?: () => unknown, more?: string | false, lack?: string | false}} Step
 */
/** @typedef {import('../lib/me.js').Class & {count: number, isUsed: boolean}} ClassState count: its pupils */

/**
 * What the journal has now. before: the school a year earlier. there: the classes, with what each has.
 * draw() reads and shows all steps anew. toChecklist: an opened year leads back to «Конец года → новый год».
 * @typedef {{before: import('../lib/me.js').School | null, there: ClassState[], draw: () => Promise<unknown>,
 *   toChecklist: boolean, teaching: Awaited<ReturnType<typeof import('../teaching/state.js').teachingState>>}} Setup
 */

export {lackOf} from '../lib/lack.js';

/** @param {string} kind */
export const loadLink = (kind, text = 'Загрузить список') => h('a', {href: `#/load/${kind}/start`}, text);

/** The link from a step that has a screen of its own. */
export const backToSetup = () => (isTurning() ? h('a', {href: '#/year'}, '‹ Все шаги') : h('a', {href: '#/start'}, '‹ Школа'));
