// Asks the portals of all machines for the data that each keeps by itself, such as its sessions and its alarms.
import {h} from './ui.js';
import {read, subNames} from './api.js';
import {me} from './me.js';

const ANSWER_MS = 60000;

/**
 * @template T
 * @typedef {{answers: {at: string, body: T}[], silent: string[]}} Gathered `at` and `silent` are origins.
 */

/**
 * A failure of one portal says nothing about the network or the session, so this function does not use post().
 * @param {string} method
 * @param {string} path behind api/
 * @param {object} [body]
 * @param {string[]} origins
 * @returns {Promise<Gathered<any>>}
 */
export async function askEach(method, path, body = undefined, origins = subNames()) {
	/** @param {string} at */
	async function ask(at) {
		const {addressAt, isWell} = await import('./turn.js'),
			headers = {Person: me.person, 'Content-Type': 'application/json'};
		// A machine that does not answer would keep the screen waiting for a minute.
		if (!(await isWell(at))) return null;
		const options = {method, headers, body: body && JSON.stringify(body), signal: AbortSignal.timeout(ANSWER_MS)};
		return read(await fetch(addressAt(at, `api/${path}`), {...options, credentials: 'include'}));
	}
	const bodies = await Promise.all(origins.map(at => ask(at).catch(() => null)));
	return {
		answers: origins.map((at, i) => ({at, body: bodies[i]})).filter(answer => answer.body),
		silent: origins.filter((at, i) => !bodies[i])
	};
}

/** @param {string[]} silent origins @param {string} lack what the screen cannot show therefore */
export const silentLines = (silent, lack) => silent.map(at => h('p.warn', `Сервер ${new URL(at).hostname} не отвечает. ${lack}`));
