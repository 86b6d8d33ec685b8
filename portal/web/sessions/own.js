// The person's sessions. The portals know which are open, and the journal has those of the staff for 30 days.
import {fresh, send, session} from '../lib/api.js';
import {when} from '../lib/dates.js';
import {alert, attempt} from '../lib/form.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {askEach, silentLines} from '../lib/portals.js';
import {makeEntry} from '../lib/store.js';
import {dialog, field, fill, h, join, select, small} from '../lib/ui.js';
import {deviceOf, isInQuestion, isUnseen, needsPassword, noteSeen} from './warnings.js';
import {isRecognised, recognise, updateRecognised} from './recognised.js';
import {eventWords, eventsOf, sessionRow, spanOf, startOf} from './rows.js';

/**
 * @typedef {{id: string, beganMs: number, seenMs: number, device?: string, address?: string, stays?: boolean,
 *   isKnownDevice?: boolean}} Open a session as /api/sessions lists it
 * @typedef {Api.SessionSummary & {open?: Open}} Session
 */

// This many unseen sessions show their events at once. A long one would push the others off the screen.
const UNFOLDED = 3;
const UNFOLDED_ENTRIES = 30;

/** The role in which the user says «Это не я». Falsy if the journal keeps no sessions of this person. */
export const staffRole = () => me.level >= LEVEL_OF_SECOND_YEAR && me.roles.find(role => !/GUARDIAN|PUPIL/.test(role));

/** Each portal lists the sessions that it has seen. The one that has seen a session last describes it. @param {{sessions?: Open[]}[]} lists */
function merged(lists) {
	const all = lists.flatMap(({sessions = []}) => sessions),
		newest = (/** @type {string} */ id) => all.filter(s => s.id === id).reduce((a, b) => (b.seenMs > a.seenMs ? b : a));
	return [...new Set(all.map(s => s.id))].map(newest);
}
/** @param {Open[]} open as the portals list them @param {Session[]} recorded as the journal does @returns {Session[]} */
function joined(open, recorded) {
	const known = (/** @type {Open} */ o) => recorded.find(s => s.session === o.id),
		live = open.map(
			o => /** @type {Session} */ ({session: o.id, beganAtMs: o.beganMs, ...known(o), device: known(o)?.device || o.device, open: known(o)?.endedAtMs ? undefined : o})
		);
	return [...live, ...recorded.filter(s => !open.some(o => o.id === s.session))].sort(
		(a, b) => +(b.session === me.session) - +(a.session === me.session) || startOf(b) - startOf(a)
	);
}
/** Tell each portal that knows the session. Otherwise it could take a minute to learn of the end. @param {string} id */
async function closeEverywhere(id) {
	const {answers} = await askEach('GET', 'sessions'),
		knowing = answers.filter(({body}) => body.sessions.some((/** @type {Open} */ s) => s.id === id)).map(({at}) => at),
		closed = await askEach('DELETE', `sessions/${id}`, undefined, knowing);
	if (!closed.answers.length) await session.close(id);
}

/** If the user left a session open, its first entries are her own. @param {Session} s */
async function firstForeign(s) {
	const events = s.entries > 1 ? await eventsOf(s, me.person).catch(() => []) : [],
		text = (/** @type {Api.SessionEvent} */ e) => join([when(+e.recordedAtMs), h('p', eventWords(e).changes).textContent || eventWords(e).title], ' – '),
		later = events.filter((e, i) => i > 0 && e.index !== events[i - 1].index);
	return later.length > 0 && select([['', 'Все записи этого входа'], ...later.map(e => [e.index, `Начиная с этой: ${text(e)}`])]);
}
/** @param {Session} s @param {() => unknown} then */
export async function askToDisown(s, then) {
	const from = await firstForeign(s);
	async function disown() {
		const entriesDisowned = s.session
			? {session: s.session, fromIndex: from?.value || '0'}
			: {fromIndex: from?.value || s.firstIndex, toIndex: s.lastIndex};
		// Bypass the queue: the user must know at once that the session has ended.
		await send('JournalService/Append', makeEntry({role: staffRole(), events: [{entriesDisowned}]}).text).catch(error => {
			throw error.offline ? Error('Нет связи со школой. Попробуйте ещё раз.') : error;
		});
		el.close();
		if (s.session && !s.endedAtMs) await closeEverywhere(s.session).catch(() => {});
		await then();
	}
	const el = dialog(
		'Это были не вы?',
		h(
			'form',
			{onsubmit: attempt(disown)},
			h('p', h('b', deviceOf(s)), `, ${spanOf(s)}`),
			h('p', s.session && 'Этот вход закроется. ', 'Директор узнает о нём, а записи получат пометку. Сами отметки не изменятся: исправьте их в журнале, как обычно.'),
			from && field('Какие записи не ваши', from),
			alert(),
			h('p.choice', h('button.go', 'Это не я'), h('button', {onclick: () => el.close()}, 'Отмена'))
		),
		[]
	);
}

/**
 * @param {(needs: boolean, isJustSaid: boolean) => void} askForPassword
 * @returns {{el: HTMLElement, draw: () => Promise<void>}}
 */
export default function ownSessions(askForPassword) {
	const el = h('div');
	async function draw(isJustSaid = false) {
		const [own, {answers, silent}, journal] = await Promise.all([session.list(), askEach('GET', 'sessions'), staffRole() ? fresh('ListSessions') : {}]),
			{sessions = [], disownings = []} = /** @type {Partial<Api.ListSessionsResponse>} */ (journal);
		if (staffRole()) updateRecognised(sessions, disownings);
		const all = joined(merged([own, ...answers.map(answer => answer.body)]), sessions),
			unfolded = all.filter(s => (isUnseen(s) || isInQuestion(s)) && s.entries <= UNFOLDED_ENTRIES).slice(0, UNFOLDED),
			browser = sessions.find(s => s.session === me.session)?.browser;
		/** @param {Session} s */
		function row(s) {
			const isThis = s.session === me.session;
			async function afterDisowning() {
				if (isThis) location.hash = '#/signin';
				else await draw(true);
			}
			function agree() {
				recognise(s);
				return draw();
			}
			const notes = [
					isThis ? 'Этот браузер' : browser && s.browser === browser ? 'Прежний вход здесь' : isRecognised(s) && 'Знакомое устройство',
					s.open && !isThis && `Вход открыт${s.open.stays ? ' на полгода' : ''}, был здесь ${when(s.open.seenMs)}`,
					s.open?.isKnownDevice && 'Своё устройство, входит без кода',
					s.open?.address,
					s.endedAtMs && `Закрыт ${when(+s.endedAtMs)}`
				],
				acts = [
					s.open && !isThis && small('Закрыть вход', () => closeEverywhere(s.session).then(() => draw())),
					isInQuestion(s) && small('Это я', agree),
					// Somebody else may have said «Это не я» of a part of the session, so the button stays.
					staffRole() && (!isThis || s.entries > 0) && small('Это не я', () => askToDisown(s, afterDisowning))
				];
			return sessionRow(s, {person: me.person, notes, acts, isOpen: s.disowned || unfolded.includes(s), hasWork: !!staffRole()});
		}
		fill(el, h('ul.talks.sessions', all, row), silentLines(silent, 'Какие входы открыты на нём, неизвестно. Новый пароль закроет и их.'));
		if (staffRole() && el.isConnected) noteSeen(me.person, sessions);
		askForPassword(needsPassword(disownings), isJustSaid);
	}
	return {el, draw};
}
