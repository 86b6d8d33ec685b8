// The link that takes the head from a comment or a message to the screen that hides it.
import {LEVEL_OF_PROMISES} from './levels.js';
import {me} from './me.js';
import {h} from './ui.js';

/** Whether the journal knows requests and erasure yet. */
export const knowsErasure = () => Number(/** @type {{level?: number}} */ (me).level) >= LEVEL_OF_PROMISES;

/** @param {{ref?: {entryId: string}, pupil?: string, textState?: string}} said A text that is still on its way has no ref. */
export function hideLink({ref, pupil = '', textState}, words = 'Скрыть от всех') {
	if (!ref || textState || me.role !== 'ROLE_HEAD' || !knowsErasure()) return false;
	return [' ', h('a', {href: `#/requests/text/${encodeURIComponent(ref.entryId)}/${pupil}`}, words)];
}
