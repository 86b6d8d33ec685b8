// A proxy that signs people in at another provider. The app must know of it also while the proxy lets no request through.
import {storeName} from './place.js';

/** @typedef {{byProxy?: boolean, signOut?: string, boundLogins?: boolean}} Settings */
/** @typedef {{person: string, hash: string}} Place */

const SETTINGS = storeName('proxy'),
	PLACE = storeName('proxy-place');

/** Returns the proxy settings that the portal last reported. @returns {Settings} */
export const settings = () => JSON.parse(localStorage[SETTINGS] || '{}');
/** Whether the school binds the provider's names. A bound person has no password, so `hasPassword` does not say who can sign in. */
export const bindsNames = () => Boolean(settings().boundLogins);
/** @param {Settings} said a session, or the answer about the school */
export function note({byProxy, signOut, boundLogins}) {
	if (byProxy || boundLogins) localStorage[SETTINGS] = JSON.stringify({byProxy, signOut, boundLogins});
	else localStorage.removeItem(SETTINGS);
}

/** Whether the proxy's session has ended. The portal itself never refuses this request, and never redirects it. */
export async function wantsSignIn() {
	if (!settings().byProxy) return false;
	const answer = await fetch('api/school', {redirect: 'manual', cache: 'no-store', signal: AbortSignal.timeout(3000)}).catch(() => null);
	return answer?.type === 'opaqueredirect' || answer?.status === 401;
}

let leaves = false;
/** Whether this tab is on its way to the provider. */
export const isLeaving = () => leaves;
/** Goes to the provider in this tab, and comes back to the app. @param {?Place} place where the work was interrupted */
export function signIn(place) {
	sessionStorage[PLACE] = JSON.stringify(place || {person: '', hash: ''});
	leaves = true;
	location.replace('api/session/proxy');
}
/** Returns the place that was passed to signIn(), at the first start after that call. @returns {?Place} */
export function takePlace() {
	const place = JSON.parse(sessionStorage[PLACE] || 'null');
	sessionStorage.removeItem(PLACE);
	return place;
}
/** Ends the sessions of the proxy and of the provider. Nothing may sign in meanwhile, so it never resolves. @param {string} address */
export function signOut(address) {
	leaves = true;
	location.replace(address);
	return new Promise(() => {});
}
