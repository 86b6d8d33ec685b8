// The line that a head sees while `zhurnalctl check` would not say OK. Nobody else may look at the cluster for months.
// On «Школа сегодня» it is one of the tasks instead.
import {fill, h} from './ui.js';
import {aboutSchool} from './api.js';
import {isHeadOrDeputy, me} from './me.js';

const MINUTE = 60000;
const line = h(
	'output.attention',
	{hidden: true},
	'Серверам журнала нужно внимание. Скажите администратору.',
	h('a', {href: 'help/head.html#если-серверам-нужно-внимание', target: '_blank'}, 'Подробнее')
);
document.querySelector('header.bar')?.after(line);
const takeover = h('output.old');

let hadAlarm = false;
const isHead = () => me.roles.some(isHeadOrDeputy);

/** @param {{atMs: number, stolen: boolean, newCodes: boolean}} [change] of the cluster's authority, in the last weeks */
function showTakeover(change) {
	if (!change || !isHead()) return takeover.remove();
	line.after(takeover);
	fill(
		takeover,
		`${new Date(change.atMs).toLocaleDateString('ru')} администратор заменил ключи журнала: `,
		`прежние ${change.stolen ? 'украдены' : 'потеряны'}. ${change.newCodes ? 'Всем нужны новые коды. ' : ''}`,
		h('a', {href: 'help/head.html#если-заменены-ключи-журнала', target: '_blank'}, 'Подробнее')
	);
}
// Another person may have signed in.
addEventListener('hashchange', () => isHead() || showTakeover());

let asking = /** @type {Promise<any> | undefined} */ (undefined);
/** Two callers that ask at the same time share one request. */
export const askPortal = () => (asking ||= aboutSchool(MINUTE).finally(() => (asking = undefined)));

/** Asks the portal, and shows or hides the line. Without an answer the line is unchanged. @returns {Promise<void>} */
export default async function look() {
	const {needsAttention, genuine, newAuthority} = isHead()
		? await askPortal().catch(() => ({}))
		: {needsAttention: false};
	if (needsAttention !== undefined) line.hidden = !(needsAttention && isHead());
	if (needsAttention !== undefined) showTakeover(newAuthority);
	// Most heads never see an alarm, so its module is loaded only for one.
	hadAlarm ||= ['changed', 'lost', 'behind'].includes(genuine);
	if (hadAlarm && genuine) (await import('./alarm.js')).showAlarm('portal', genuine);
}

setInterval(() => document.hidden || look().catch(() => {}), MINUTE);
