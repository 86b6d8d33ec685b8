// Groups the refused entries by lesson. A lesson that came too late is sent again once its time limit is extended.
import * as api from '../lib/api.js';
import * as device from '../lib/device.js';
import * as store from '../lib/store.js';
import {lessonIdOf, slotOf} from './facts.js';
import {nextId, resend} from './resend.js';

/** @import {Entry} from '../lib/store.js' */

const LIMITS = ['RULE_RIGHT_ENDED', 'RULE_TOO_LATE'];
const AGAIN_MS = 60000;

/** @param {Entry} entry */
export const isOverdue = entry => LIMITS.includes(entry.rule || '');
export const conflicts = () => store.having('refused').filter(e => e.conflict);
export const refused = () => store.having('refused').filter(e => !e.conflict);

/** An entry outside a lesson forms a group of its own. @param {Entry[]} entries @returns {Entry[][]} */
export function byLesson(entries) {
	const queue = store.entries(),
		/** @type {Map<unknown, Entry[]>} */ groups = new Map();
	for (const entry of entries) {
		const lesson = slotOf(entry, queue) || lessonIdOf(entry, queue),
			key = entry.page && lesson ? `${entry.page}/${entry.events[0].day}/${lesson}` : entry;
		groups.set(key, [...(groups.get(key) || []), entry]);
	}
	return [...groups.values()];
}

/** A teacher cannot read extensions. But the journal can validate an entry without recording it. @param {Entry} entry */
async function isInTime(entry) {
	const request = JSON.parse(entry.text);
	request.draft.entryId = nextId(entry.id);
	return api.send('JournalService/Append', {...request, checkOnly: true}).then(
		() => true,
		error => error.rule === 'RULE_STANDS_ALREADY'
	);
}
export async function resendExtended() {
	for (const group of byLesson(refused())) {
		const first = group.find(isOverdue);
		if (first && (await isInTime(first)) && group.every(e => refused().includes(e))) await resend(group);
	}
}

let askedMs = 0;
function askAgain() {
	if (document.hidden || store.status.signedOut || api.link.state || !refused().some(isOverdue)) return;
	if (Math.abs(Date.now() - askedMs) < AGAIN_MS) return;
	askedMs = Date.now();
	resendExtended();
}
for (const kind of ['click', 'keydown', 'visibilitychange']) addEventListener(kind, askAgain);
// A timer would keep the session of an abandoned shared computer from ending.
setInterval(() => device.isOwn() && askAgain(), 5 * AGAIN_MS);
api.onLink((/** @type {boolean} */ isBack) => {
	if (isBack) askedMs = 0;
	askAgain();
});
// Refused entries may be left from the last visit, or from before a sign-in.
let had = false;
store.watch(() => {
	const has = !store.status.signedOut && refused().some(isOverdue);
	if (has && !had) {
		askedMs = 0;
		askAgain();
	}
	had = has;
});
