// The service worker, and the change from one release of the portal to the next.
import {loadTurn} from './api.js';

/** The version in the address of this window's files. It is empty while the portal reads them from a directory. */
const VERSION = /\/@(\w*)\//.exec(import.meta.url)?.[1] ?? '';
let isKnownToBeOld = false;

/** Whether this window has learnt of a newer release. */
export const isOld = () => isKnownToBeOld;

/** Asks the portal whether it has other files than this window. @returns {Promise<boolean>} */
export async function askIfOld() {
	try {
		const answer = await fetch('./', {cache: 'no-cache', signal: AbortSignal.timeout(10000)}),
			version = /"@(\w+)\/app\.js"/.exec(await answer.text())?.[1];
		isKnownToBeOld = version !== undefined && version !== VERSION;
	} catch {
		// Without a network this window's release is the only one.
	}
	return isKnownToBeOld;
}

let isStarted = false;
/** Starts the worker, which fetches all files of the release. So call this only after the first screen is drawn. */
export async function startWorker() {
	loadTurn();
	if (isStarted || !VERSION || !navigator.serviceWorker) return;
	isStarted = true;
	const register = () => navigator.serviceWorker.register('sw.js').catch(() => undefined);
	navigator.serviceWorker.addEventListener('controllerchange', askIfOld);
	// An installed app is seldom loaded anew, and the first attempt may have lost its network.
	const update = async () => document.hidden || (await register())?.update().catch(() => {});
	for (const kind of ['online', 'visibilitychange']) addEventListener(kind, update);
	setInterval(update, 3600000);
	await register();
}
