// Requests, blocks and erasures as the journal lists them. proto/zhurnal/v1/erasure_lists.proto explains the fields.
import {call} from '../lib/api.js';
import {grouped} from '../lib/desk.js';
import {me} from '../lib/me.js';

/**
 * @typedef {Api.Erasure} Erasure
 * @typedef {Api.DataRequest} Request
 * @typedef {Erasure[]} Case Blocks that the head has recorded together. He lifts or erases them together too.
 * @typedef {() => Promise<unknown>} Redraw Reads the journal anew, and draws the screen.
 */

export const SEE = 'REQUEST_KIND_SEE',
	ERASE = 'REQUEST_KIND_ERASE',
	DONE = 'REQUEST_OUTCOME_DONE',
	REFUSED = 'REQUEST_OUTCOME_REFUSED';

/**
 * @template {'ListRequests' | 'ListErasures'} M
 * @template T
 * @param {M} method
 * @param {(answer: Api.Answer<M>) => T[] | undefined} listOf
 */
async function readAll(method, listOf) {
	const all = [];
	let beforeIndex;
	do {
		/** @type {Api.Answer<M>} */
		const answer = await call(method, /** @type {Api.Request<M>} */ ({beforeIndex, actor: {role: me.role}}));
		all.push(...(listOf(answer) || []));
		beforeIndex = answer.nextBeforeIndex;
	} while (beforeIndex);
	return all;
}

/** The newest request comes first. @returns {Promise<Request[]>} */
export const readRequests = () => readAll('ListRequests', answer => answer.requests);

/** The people whose names the head needs for an answer. @returns {Promise<Set<string>>} */
export async function readWaiting() {
	const open = (await readRequests()).filter(request => !request.answered);
	return new Set(open.flatMap(request => [request.person, request.requester || request.person]));
}

/** Only a pupil has a class, or a guardian who asks for him. @param {Request} request */
export const isAboutPupil = ({person, className, requester = person}) => !!className || requester !== person;

/** Counts the open requests for a badge. If the read gets no answer, there is no badge. @returns {Promise<number>} */
export async function countOpen() {
	/** @type {Partial<Api.ListRequestsResponse>} */
	const {requests = []} = await call('ListRequests', {onlyOpen: true, actor: {role: me.role}}).catch(() => ({}));
	return requests.length;
}

/** @param {Erasure[]} erasures @returns {Case[]} */
export function casesOf(erasures) {
	const cases = grouped(erasures, one => [one.blocked.index, one.state, one.erased?.index, one.actNumber].join());
	return cases.map(list => list.sort((a, b) => a.blocked.ref.event - b.blocked.ref.event));
}

/** The newest case comes first. */
export const readCases = async () => casesOf(await readAll('ListErasures', answer => answer.erasures));

/** @param {Case} one @param {Request} request */
export function isFor([{block, lifted}], {asked: {ref}}) {
	return !lifted && block.request?.entryId === ref.entryId && block.request.event === ref.event;
}

/** The last day for what the head has to do next. @param {Request} request @param {Case[]} cases of this request */
export function nextDue(request, cases) {
	const hasAct = cases.length > 0 && cases.every(([{erased}]) => erased);
	return (!hasAct && request.actDueDay) || request.dueDay;
}

/** The event that voids another event. @param {Api.Recording} recording */
export const takingBack = ({ref, eventDay}) => ({day: eventDay, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}});
