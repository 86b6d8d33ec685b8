// «Сообщения»: the list of conversations and announcements, and the one that is open. ../talk/README.md has its addresses.
import {inTurn} from '../diary/renew.js';
import {readerWith} from '../diary/weeks.js';
import {BACKGROUND, link, persons, setLink, watch} from '../lib/api.js';
import {now} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {children} from '../lib/family.js';
import {readFamily} from '../lib/family_readers.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {grantsOf, me} from '../lib/me.js';
import {EVENTS} from '../lib/rows.js';
import {refKey} from '../lib/spans.js';
import * as store from '../lib/store.js';
import {button, fill, fullName, go, h} from '../lib/ui.js';
import {lookForUnread} from '../lib/unread.js';
import {markRead} from '../talk/actions.js';
import {audienceOf, familyOf, toPerson, writingRoles} from '../talk/audience.js';
import {begunAt, begunFor, begunIn} from '../talk/begun.js';
import {circles} from '../talk/circles.js';
import {closedDraft, closedNotice} from '../talk/closed.js';
import {readMoves} from '../talk/moved.js';
import {questionOf} from '../talk/questions.js';
import {readEarlier, readList} from '../talk/reading.js';
import {CLOSED, findMessage, forChild, isFamily, knowsTalks, lastOf, messagesOf, talkWithAuthor, threadsOf, unreadIn} from '../talk/threads.js';
import {announcement, conversation, draftKey, heading, inbox, marksOf} from '../talk/views.js';
import {messageForm, newMessage} from '../talk/writing.js';

/** @typedef {import('../talk/reading.js').List} List */
/** @typedef {import('../talk/threads.js').Message} Message */
/** @typedef {import('../talk/threads.js').Thread} Thread */
/** @typedef {import('../lib/ahead.js').Read} Read */
/**
 * What is open beside the list.
 * @typedef {object} Pane
 * @property {HTMLElement} el
 * @property {(all: Message[], threads: Thread[]) => string} draw gives the key of its draft
 * @property {() => unknown} [renewReaders] is called when a guardian's link or a pupil's class may have changed
 */

const REST_MS = 2000;

/** Lets an own device store the messages. @param {Read} read */
export async function ahead(read) {
	await readList(read);
	for (const {pupil} of me.level >= LEVEL_OF_PROMISES ? grantsOf('ROLE_GUARDIAN', 'ROLE_PUPIL') : []) await read('ListPages', {pupil});
}

/** @param {unknown} title @param {unknown[]} kids */
const paneOf = (title, ...kids) => h('section.talk', h('header', h('h1.sr', 'Сообщения'), h('a', {href: '#/messages'}, '‹ Сообщения'), title), kids);

/**
 * The form under a conversation, or why it is closed. The form is made once, so that a new message takes neither the text nor the cursor.
 * @param {HTMLElement} el the pane
 * @param {import('../talk/begun.js').Begun} answers what its draft must remember of the address
 * @param {() => void} redraw is called when the school has named the readers, and when a draft is discarded
 */
function formBelow(el, answers, redraw) {
	const notice = el.appendChild(h('footer'));
	/** @type {ReturnType<messageForm> | undefined} */
	let form;
	/** @type {import('../lib/family_readers.js').Family} */
	let family;
	let askedFor = '';
	/** The readers may have changed since the last letter. @param {Thread} thread */
	async function askForReaders(thread) {
		const pupil = familyOf(thread),
			wanted = `${pupil}/${thread.said.length}`;
		if (!pupil || askedFor === wanted) return;
		askedFor = wanted;
		family = await readFamily(pupil);
		redraw();
	}
	/** @param {string} key */
	function discard(key) {
		drafts.remove(key);
		form?.el.remove();
		form = undefined;
		redraw();
	}
	/** Returns the draft of a closed conversation, to be shown among its messages. @param {string} key @param {Thread} [thread] @param {Message} [answered] */
	function draw(key, thread, answered) {
		const audience = thread && audienceOf(thread, family, answered),
			begun = begunIn(key);
		if (!form && (audience || begun)) el.append((form = messageForm(key, {text: begun?.text, ...answers})).el);
		form?.address(audience, 'Здесь больше нельзя ответить. Скопируйте текст и нажмите «Написать».');
		if (form) form.el.hidden = !!thread?.closed;
		fill(notice, thread?.closed && closedNotice(thread, family));
		if (thread) askForReaders(thread);
		return thread?.closed && begun && closedDraft(begun.text || drafts.get(key)?.text || '', () => discard(key));
	}
	return {draw, forgetReaders: () => (askedFor = '')};
}

/**
 * @param {string} id of a message in the thread, or of the one to answer
 * @param {{isAnswer: boolean, child?: string}} how `child`: about whom a guardian of several answers an announcement
 * @param {string} [key] of the draft, if it is not the thread's
 * @returns {Pane}
 */
function threadPane(id, {isAnswer, child}, key = '') {
	const [title, line, marks] = [h('h2'), h('span'), h('span')],
		/** @type {HTMLElement} */
		body = h('div', {tabindex: 0, role: 'region', 'aria-label': 'Текст сообщений'}),
		/** @type {HTMLElement} */
		el = paneOf([title, h('p.dim', line, marks)], body),
		form = formBelow(el, {answered: isAnswer ? id : '', child}, () => drawAgain()),
		choosing = {picks: new Map(), redraw: () => drawAgain()},
		// A refused MessageRead must not be sent in a loop.
		marked = new Set();
	/** @type {Thread | undefined} */
	let thread;
	let drawAgain = () => '';
	/** @type {Map<string, string>} */
	let moves = new Map();
	let areMovesAsked = false;
	/** @param {Message} m */
	async function askForMoves(m) {
		const question = questionOf(m);
		if (areMovesAsked || !question?.isForAuthor || !question.pupils.length) return;
		areMovesAsked = true;
		moves = await readMoves(question).catch(() => moves);
		drawAgain();
	}
	function renewReaders() {
		areMovesAsked = false;
		form.forgetReaders();
	}
	/** @type {Pane['draw']} */
	function draw(all, threads) {
		const m = findMessage(all, id),
			answered = isAnswer && m ? forChild(m, child) : undefined,
			before = thread,
			wasAtEnd = body.scrollHeight - body.scrollTop - body.clientHeight < 2;
		thread = answered ? talkWithAuthor(threads, answered) : threads.find(t => (m ? t.said.includes(m) : t.key === before?.key));
		drawAgain = () => draw(all, threads);
		key ||= thread ? draftKey(thread) : '';
		const unsent = form.draw(key, thread, answered),
			[name, more] = thread ? heading(thread) : ['Сообщения здесь нет', 'Оно не было отправлено, слишком старое или вам недоступно.'],
			isTalk = el.classList.toggle('flow', thread?.kind !== 'announcement');
		fill(title, name);
		fill(line, more);
		fill(body, thread && (isTalk ? conversation(thread, answered) : announcement(thread.said[0], threads, choosing, moves)), unsent);
		el.classList.toggle('printable', !!body.querySelector('.answers-paper'));
		if (!thread) return key;
		if (!isTalk) askForMoves(thread.said[0]);
		// The files in the form take room from the conversation, which is then no longer at its end.
		const hasSent = before && thread.said.length > before.said.length && lastOf(thread).entry;
		if (isTalk && (wasAtEnd || hasSent)) body.scrollTop = /** @type {HTMLElement} */ (body.querySelector('.new'))?.offsetTop ?? body.scrollHeight;
		const {about, other} = thread;
		marks.hidden = !!thread.closed;
		if (!before && isFamily(other.role)) Promise.all(about.map(p => marksOf(p, about.length > 1))).then(lines => fill(marks, lines), () => {});
		const unread = unreadIn(thread.said).filter(part => !document.hidden && el.isConnected && !marked.has(refKey(part.ref)));
		for (const part of unread) marked.add(refKey(part.ref));
		if (unread.length) markRead(unread);
		return key;
	}
	return {el, draw, renewReaders};
}

/** @param {string} key of its draft */
async function formToHead(key) {
	const form = messageForm(key, begunIn(key) || {}),
		[head] = await persons({role: 'ROLE_HEAD'}).catch(() => []),
		role = writingRoles().find(one => !isFamily(one));
	form.address(head && role ? toPerson(role, {person: head.person, name: fullName(head)}, []) : undefined, 'Список сотрудников не открылся: нужна сеть.');
	return form.el;
}

/** @param {string[]} path @returns {Promise<Pane | undefined>} */
async function paneAt(path) {
	const [first, second = '', third] = path;
	if (!first) return undefined;
	if (first === 'open' || first === 'answer') return threadPane(second, {isAnswer: first === 'answer', child: third});
	const key = first === 'draft' ? decodeURIComponent(second) : `talk/${path.join('/')}`,
		kept = begunIn(key);
	if (kept?.answered) return threadPane(kept.answered, {isAnswer: true, child: kept.child}, key);
	if (key === 'talk/head') return {el: paneOf(h('h2', 'Новое сообщение'), await formToHead(key)), draw: () => key};
	const all = await circles(),
		child = all.find(c => c.id === first)?.child,
		begun = kept || (child && (await begunAt(child, path))) || (first === 'family' ? await begunFor(all, path) : {}),
		{el, renewReaders} = await newMessage(all, key, begun);
	return {el: paneOf(h('h2', 'Новое сообщение'), el), draw: () => key, renewReaders};
}

/**
 * Each thread has an address of its own, so the screen opens anew with each. This lasts until she goes to another screen.
 * `top`: how far the list is scrolled. `steps`: how far back it goes, see readList().
 * @type {{top: number, steps: number, answer?: List}}
 */
let visit = {top: 0, steps: 0};
addEventListener('hashchange', () => location.hash.startsWith('#/messages') || (visit = {top: 0, steps: 0}));

/**
 * A shared computer stores no copy. If the network goes, the threads of the open list still open.
 * @param {object} [more] headers
 * @param {List} [current] an answer that still holds, and lacks only the next step
 */
async function readMessages(more, current) {
	const ours = visit,
		read = readerWith(more);
	try {
		const answer = await (current ? readEarlier(read, current) : readList(read, ours.steps, ours.answer?.olderUnread));
		ours.steps = Math.max(ours.steps, answer.steps);
		ours.answer = {storedAtMs: now(), ...answer};
		return answer;
	} catch (error) {
		if (more || !ours.answer || !(/** @type {{offline?: boolean}} */ (error).offline)) throw error;
		setLink({asOf: ours.answer.storedAtMs});
		return ours.answer;
	}
}

/** @param {HTMLElement} root @param {string[]} path */
export default async function messages(root, ...path) {
	// The titles of threads learn from children() who is a class teacher.
	const [first, pane] = await Promise.all([readMessages(), paneAt(path), children().catch(() => {})]),
		mayWrite = writingRoles().some(role => role !== 'ROLE_PUPIL' || knowsTalks()),
		list = h('div'),
		top = h('header', h('h1', 'Сообщения'), mayWrite && button('Написать', () => go('messages', 'new'))),
		nav = h('nav', {'aria-label': 'Переписка', onscroll: () => (visit.top = nav.scrollTop)}, top, list);
	let answer = first,
		isLeft = false,
		hasChanged = false,
		queue = '';
	function draw() {
		const all = messagesOf(answer),
			threads = threadsOf(all),
			earlier = answer.nextToken && h('p', button('Показать более ранние', showEarlier));
		fill(list, inbox(threads, pane?.draw(all, threads)), earlier);
	}
	function showEarlier() {
		visit.steps = answer.steps + 1;
		load();
	}
	const load = inTurn(async more => {
		if (isLeft) return;
		const lacksOnlyStep = !more && !hasChanged && answer.nextToken && answer.steps < visit.steps;
		hasChanged = false;
		answer = await readMessages(more, lacksOnlyStep ? answer : undefined);
		if (isLeft) return;
		draw();
		await lookForUnread(more);
		// The pause limits reloads: each family that opens an announcement is a change for its author, and there are hundreds.
		if (more) await new Promise(done => setTimeout(done, REST_MS));
	});
	/** @param {object} [more] headers */
	function reload(more) {
		hasChanged = true;
		load(more);
	}
	// The queue also calls this for each key that is pressed in a draft.
	function followQueue() {
		const before = queue;
		queue = JSON.stringify(store.entries().map(e => [e.id, e.state]));
		if (queue === before) return;
		draw();
		const isNew = store.having('recorded').some(e => +e.index > +answer.index && !e.events[0].messageRead),
			// Not everybody is told that a guardian's link has closed.
			isClosed = store.having('refused').some(e => e.rule === CLOSED),
			// A family is not told when another one takes a place.
			isOutdated = store.having('refused').some(e => e.events[0].choiceMade);
		if (before && isClosed) pane?.renewReaders?.();
		if (before && (isNew || isClosed || isOutdated)) reload();
	}
	/** @param {number} _ @param {{kind?: number}[]} [changes] */
	function followJournal(_, changes) {
		const calls = (changes || [{}]).map(({kind = 0}) => EVENTS[kind]?.shownBy ?? '*').join(' ');
		if (calls.includes('*')) pane?.renewReaders?.();
		if (/\*|ListMessages/.test(calls)) reload(changes && BACKGROUND);
	}
	/** The watch does not tell a subject teacher that a link has closed. So the screen asks when she comes back to write. */
	function askAgain() {
		if (!pane || document.hidden || link.state) return;
		pane.renewReaders?.();
		reload();
	}
	function followVisibility() {
		draw();
		askAgain();
	}
	root.append(h(pane ? 'div.post.opened' : 'div.post', nav, pane?.el));
	const stops = [store.watch(followQueue), watch({afterIndex: answer.index}, followJournal)];
	document.addEventListener('visibilitychange', followVisibility);
	nav.scrollTop = visit.top;
	// A user who only opens a thread wants to read, and a phone's keyboard would cover it.
	/** @type {HTMLElement | null | undefined} */ (pane?.el.querySelector(path[0] === 'open' ? '[role=region]' : 'select:invalid, textarea'))?.focus();
	pane?.el.addEventListener('focusin', e => e.target instanceof HTMLTextAreaElement && askAgain());
	return () => {
		isLeft = true;
		document.removeEventListener('visibilitychange', followVisibility);
		for (const stop of stops) stop();
	};
}
