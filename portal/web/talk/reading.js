// Which messages «Сообщения» asks the journal for. A change reads all anew, because any text may be withdrawn.
import {grantsOf} from '../lib/me.js';
import {refKey} from '../lib/spans.js';
import {knowsTalks} from './threads.js';

/**
 * An answer, with the unread messages that are older than it, and how many steps it goes back.
 * @typedef {Listed & {olderUnread: Api.Message[], steps: number}} List
 */
/** @typedef {Api.Answer<'ListMessages'> & {messages: Api.Message[]}} Listed */
/** @typedef {import('../lib/ahead.js').Read} Read */

const FEW = 100,
	MANY = 500;

/**
 * Below level 12 an older portal may answer, or may have stored the copy. Such a portal does not know withPersons.
 * @param {Read} read @param {Api.Request<'ListMessages'>} request
 */
const listed = (read, request) =>
	read('ListMessages', {...request, withPersons: true}).catch(error =>
		knowsTalks() ? Promise.reject(error) : read('ListMessages', request)
	);

/** Long texts may need several answers. @param {Read} read @param {Api.Request<'ListMessages'> & {limit: number}} request @returns {Promise<Listed>} */
async function readToLimit(read, request) {
	const answer = {messages: [], ...(await listed(read, request))},
		limit = request.limit - answer.messages.length;
	if (!answer.nextToken || limit <= 0) return answer;
	return joined(answer, await readToLimit(read, {...request, limit, token: answer.nextToken}));
}
/** @type {<T extends Listed>(answer: T, next: Listed) => T} */
const joined = (answer, {messages, nextToken}) => ({...answer, messages: [...answer.messages, ...messages], nextToken});

/** @param {Api.Message[]} messages @param {Api.Message[]} others */
function without(messages, others) {
	const keys = new Set(others.map(m => refKey(m.ref)));
	return messages.filter(m => !keys.has(refKey(m.ref)));
}

/** @param {Listed & {steps: number}} answer @param {Api.Message[]} unread @returns {List} */
function withUnread(answer, unread) {
	const olderUnread = without(unread, answer.messages);
	return {...answer, messages: [...answer.messages, ...olderUnread], olderUnread};
}

/** Goes one step further back, and reads only that. @param {Read} read @param {List} answer of readList() */
export async function readEarlier(read, answer) {
	const {messages, olderUnread, steps, nextToken} = answer,
		next = await readToLimit(read, {limit: MANY, token: nextToken});
	return withUnread(joined({...answer, messages: without(messages, olderUnread), steps: steps + 1}, next), olderUnread);
}

/** The badge counts the unread messages, and «Главная» leads to open and changed questions. @param {Read} read @returns {Promise<Api.Message[]>} the newest first */
async function readWaiting(read) {
	const {messages, openQuestions = [], changedQuestions = []} = await readToLimit(read, {unreadOnly: true, limit: FEW}),
		questions = [...openQuestions, ...without(changedQuestions, openQuestions)];
	return [...messages, ...without(questions, messages)].sort((a, b) => +b.recordedAtMs - +a.recordedAtMs);
}

/**
 * The newest messages, and the older ones that are unread, wait for an answer, or have a changed one.
 * @param {Read} read
 * @param {number} wantedSteps how many steps to go further back
 * @param {Api.Message[]} shown `olderUnread` of the answer before. It goes back to those that are read or withdrawn by now.
 * @returns {Promise<List>}
 */
export async function readList(read, wantedSteps = 0, shown = []) {
	// The office's text for all classes is a separate message for each class.
	const newest = await readToLimit(read, {limit: grantsOf('ROLE_HEAD', 'ROLE_DEPUTY').length ? MANY : FEW}),
		unread = newest.nextToken ? await readWaiting(read) : [],
		sought = without(shown, unread);
	let answer = withUnread({...newest, steps: 0}, unread);
	while (answer.nextToken && (answer.steps < wantedSteps || without(sought, answer.messages).length))
		answer = await readEarlier(read, answer);
	return answer;
}
