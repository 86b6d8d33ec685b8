// The service worker. It keeps the files of one release, so that the app starts without a network. It never touches a call
// or a person's data: lib/device.js stores those, encrypted. Each school has a worker and caches of its own.

// portal/http/embed.sh fills in these two lines.
const FOLDER = '@/';
const FILES = ['FILES'];

// This folder is type-checked as code of a page, but the events of a worker have other types.
const worker = /** @type {any} */ (self);
const SCOPE = new URL('./', location.href).href;
const CACHE = `${SCOPE} ${FOLDER}`;

// The deadline of lib/vault.js. A worker of the oldest browsers cannot import it.
const STORE_MS = 5000;
/** Gives null if the browser's store has not answered in time. @template T @param {Promise<T>} asking */
const inTime = asking =>
	/** @type {Promise<T | null>} */ (
		new Promise((resolve, reject) => {
			const timer = setTimeout(resolve, STORE_MS, null);
			asking.then(resolve, reject).then(() => clearTimeout(timer));
		})
	);
// True after a timeout of the store. A page loads many files in turn, and must not wait for a timeout on each.
let isSilent = false;
/**
 * Without an answer of the store the network is asked. If that fails too, a store that is only slow gets more time.
 * @param {Promise<Response | undefined>} matching
 * @param {() => Promise<Response>} askNetwork
 */
async function storedOr(matching, askNetwork) {
	const finding = matching.catch(() => undefined).finally(() => (isSilent = false)),
		stored = isSilent ? null : await inTime(finding);
	if (stored) return stored;
	isSilent ||= stored === null;
	return askNetwork().catch(async () => (await inTime(finding)) || Response.error());
}

/** The portal answers any version with the files that it has, but calls them immutable only for its own. @param {Response} answer */
const isOfItsVersion = answer => answer.ok && /immutable/.test(answer.headers.get('Cache-Control') || '');

/** @param {Response} page */
const isThisRelease = async page => page.ok && !page.redirected && (await page.clone().text()).includes(FOLDER);

/** Stores all files of the release, or fails. After a failure the previous worker stays in use. */
async function install() {
	const cache = await caches.open(CACHE),
		missing = FILES.map(name => SCOPE + FOLDER + name);
	async function fetchSome() {
		for (let url; (url = missing.pop());) {
			if (await cache.match(url)) continue;
			const answer = await fetch(url);
			if (!isOfItsVersion(answer)) throw Error(`The portal does not have ${url}.`);
			await cache.put(url, answer);
		}
	}
	// Only two files are fetched at a time, which leaves the other connections to the page.
	await Promise.all([fetchSome(), fetchSome()]);
	const page = await fetch(SCOPE, {cache: 'no-cache'});
	if (!(await isThisRelease(page))) throw Error('The portal has another release.');
	await cache.put(SCOPE, page);
	await worker.skipWaiting();
}

/** A window of the release before may still be open and load a screen. So the newest other cache that is whole stays too. */
async function deleteOldCaches() {
	const others = (await caches.keys()).filter(name => name.startsWith(`${SCOPE} `) && name !== CACHE);
	let isOneKept = false;
	for (const cacheName of others.reverse()) {
		if (!isOneKept && (await caches.match(SCOPE, {cacheName}))) isOneKept = true;
		else await caches.delete(cacheName);
	}
}
/** No request is answered before this ends. */
async function activate() {
	await inTime(deleteOldCaches());
	await worker.clients.claim();
}

/** Stores the page again, because its list of machines may change within a release. @param {Response} answer */
async function keepPage(answer) {
	if (await isThisRelease(answer)) await (await caches.open(CACHE)).put(SCOPE, answer);
}

/**
 * The network may hang, show a filter's page, or break in the middle of a new release. So the stored release starts, and a new
 * one comes with its own worker.
 * @param {any} event
 */
function start(event) {
	const matching = caches.match(SCOPE, {cacheName: CACHE}),
		renew = () => fetch(SCOPE, {cache: 'no-cache'}).then(keepPage);
	event.waitUntil(inTime(matching).then(stored => stored && renew()).catch(() => {}));
	return storedOr(matching, () => fetch(event.request));
}

/** A window gets a file of its own release, or none. @param {Request} request */
function file(request) {
	return storedOr(caches.match(request.url), async () => {
		const answer = await fetch(request);
		if (answer.ok && !isOfItsVersion(answer)) throw Error('The portal has another release.');
		return answer;
	});
}

worker.addEventListener('install', (/** @type {any} */ event) => event.waitUntil(install()));
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(activate()));
worker.addEventListener('fetch', (/** @type {any} */ event) => {
	const {request} = event,
		path = request.url.startsWith(SCOPE) ? request.url.slice(SCOPE.length) : 'elsewhere';
	if (request.method !== 'GET') return;
	if (request.mode === 'navigate' && /^(index\.html)?([?#]|$)/.test(path)) event.respondWith(start(event));
	else if (/^@\w+\//.test(path)) event.respondWith(file(request));
});

/**
 * Browsers end a subscription whose push shows nothing, so at night it only has no sound. It replaces the notification before it,
 * and would do so without a sound unless it has `renotify`. One about a changed day has three lines, and replaces only that about
 * the same class and day.
 * @param {{data?: {text: () => string}}} event
 */
function showPush(event) {
	const [title, body, about = ''] = (event.data?.text() || 'В дневнике есть новое').split('\n'),
		hour = new Date().getHours(),
		silent = hour >= 21 || hour < 7;
	return worker.registration.showNotification(title, {body, tag: SCOPE + about, renotify: !silent, lang: 'ru', silent, icon: `${SCOPE}${FOLDER}icons/192.png`});
}

/**
 * The browser lists the windows of all schools. The app of this one changes its screen, and is not loaded anew.
 * @param {boolean} isForStaff They have no diary, and come to their first screen.
 */
async function openDiary(isForStaff) {
	const windows = await worker.clients.matchAll({type: 'window'}),
		open = windows.find((/** @type {{url: string}} */ {url}) => url.split('#')[0] === SCOPE),
		diary = `${SCOPE}#/${isForStaff ? '' : 'home'}`;
	return open ? Promise.all([open.navigate(diary), open.focus()]) : worker.clients.openWindow(diary);
}

worker.addEventListener('push', (/** @type {any} */ event) => event.waitUntil(showPush(event)));
worker.addEventListener('notificationclick', (/** @type {any} */ event) => {
	event.notification.close();
	event.waitUntil(openDiary(event.notification.title === 'В журнале есть новое'));
});
