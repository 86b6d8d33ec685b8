// The devices of which this person has said «Это я». Only this browser knows them, and nothing of it is sent.
// A device is the number that the portal keeps in a signed cookie there. Its name does not count, because anybody can copy that.
import {now} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {storeName} from '../lib/place.js';

const name = () => storeName(`recognised-${me.person}`);
/** When the user recognised each device, by the device's number. @returns {Record<string, number>} */
const read = () => JSON.parse(localStorage[name()] || '{}');

/** @param {Api.SessionSummary} s a session */
export const isRecognised = s => !s.disowned && s.browser in read();
/** @param {Api.SessionSummary} s */
export function recognise(s) {
	localStorage[name()] = JSON.stringify({...read(), [s.browser]: now()});
}
/**
 * A later «Это не я» takes the recognition back, wherever it was said. This browser recognises itself, so that it still knows
 * its former number after a colleague has signed in here.
 * @param {Api.SessionSummary[]} sessions
 * @param {Api.Disowning[]} disownings
 */
export function updateRecognised(sessions, disownings) {
	const known = read();
	for (const {session, browser} of sessions.filter(s => s.browser))
		if (session === me.session) known[browser] = now();
		else if (disownings.some(d => d.session === session && +d.recordedAtMs > known[browser])) delete known[browser];
	localStorage[name()] = JSON.stringify(known);
}
