// Calls to the journal: POST /api/SERVICE/METHOD with JSON. The server adds person and school, the browser the role.
import {setServerTime} from './dates.js';
import * as device from './device.js';
import {storeName} from './place.js';
import * as proxy from './proxy.js';

// offline: nobody knows whether it was recorded. Everything else is an answer of the school.
// retryMs: only an overloaded portal gives it. It has done nothing, and may be asked again after this time.
export class Failure extends Error {
	constructor({code = 0, message = '', ru = '', ruBare = '', rule, verdict = {about: ''}, overloaded = false, retryMs = 0}, offline) {
		super(ru || message);
		Object.assign(this, {code, offline, ru, ruBare, rule, about: verdict.about, retryMs: overloaded ? retryMs : 0});
	}
}
// Why nothing was answered: 'offline' if the portal is not reached, 'silent' if it is and the journal is not.
export const causeOf = failure => (failure.isUnreached ? 'offline' : 'silent');
const unreached = () => Object.assign(new Failure({message: 'Нет связи со школой.'}, true), {isUnreached: true});
// Outcomes that gRPC calls unknown: CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE, DATA_LOSS.
const UNKNOWN = new Set([1, 2, 4, 13, 14, 15]);

// The header of a request that nobody waits for. An overloaded portal refuses these first, with the code 8.
export const BACKGROUND = {Background: '1'};

// Whom this window shows. After a sign-in in another tab the server takes nothing from here.
let person = '';
// The newest entry that this window knows of. Every answer has to show it. An index holds only within its epoch.
let newest = 0,
	epoch = '';
const restores = new Set();
/** @param {() => void} f is called when the journal was restored: all that was read may be gone. */
export const onRestore = f => restores.add(f);
/** @param {?string} said the epoch of an answer */
function enter(said) {
	const isRestored = epoch && said && said !== epoch;
	epoch = said || epoch;
	if (!isRestored) return;
	newest = 0;
	device.restored(epoch);
	restores.forEach(f => f());
	import('./restored.js').catch(() => {});
}

// ---- the link to the school ----
// state: '' or a cause. asOf: the time of the oldest stored copy on the screen, or 0. isRefused: the session has ended.
// copiesGiven: how many reads have got a copy in place of an answer.
export const link = {state: '', asOf: 0, isRefused: false, copiesGiven: 0};
const linkWatchers = new Set();
export const onLink = f => linkWatchers.add(f);
let probing = 0;
export function setLink(change) {
	if (Object.keys(change).every(key => link[key] === change[key])) return;
	const before = link.state;
	Object.assign(link, change);
	if (!link.state) clearTimeout(probing);
	else if (!before) probeIn(2000);
	linkWatchers.forEach(f => f(before !== '' && !link.state));
}
// While copies are shown, nothing else would notice that the school answers again.
function probeIn(ms) {
	clearTimeout(probing);
	probing = setTimeout(async () => {
		if (person && !document.hidden) await fresh('GetAccess', {}, undefined, AbortSignal.timeout(10000), BACKGROUND).catch(() => {});
		if (link.state) probeIn(Math.min(ms * 2 + 500, 15000));
	}, ms);
}
addEventListener('offline', () => setLink({state: 'offline'}));
for (const kind of ['online', 'visibilitychange']) addEventListener(kind, () => link.state && probeIn(0));

// The requests of this window's session. Before the session ends they are aborted, and no more are sent until the next one
// begins: the portal would refuse them, or take them in the name of the next person.
let requests = new AbortController();
const NEEDS_NO_SESSION = /^api\/(school|session(\/code|\/card|\/pages)?)(\?|$)/;
// A screen that was left behind by a sign-out or by the network has nobody to tell.
addEventListener('unhandledrejection', e => {
	if (e.reason instanceof Failure && (e.reason.code === 16 || e.reason.offline)) e.preventDefault();
});
export function either(a, b) {
	if (AbortSignal.any) return AbortSignal.any([a, b]);
	const both = new AbortController();
	for (const signal of [a, b])
		if (signal.aborted) both.abort(signal.reason);
		else signal.addEventListener('abort', () => both.abort(signal.reason), {signal: both.signal});
	return both.signal;
}
let deciding;
const askIfPagesStay = () =>
	(deciding ||= device
		.askIfPagesStay(question => send('session/pages', question))
		.catch(error => error)
		.then(failure => {
			// A journal that is silent has not said no. But a request that is lost may have had that answer.
			if (!failure?.isUnreached) device.doubt(false);
			deciding = null;
		}));
function refused() {
	setLink({isRefused: true});
	return askIfPagesStay();
}

// The other machines of this name. turn.js leaves one that is lost. It comes after a first page, unless that is stored.
export const subNames = () => document.querySelector('[name=sub-names]')?.content.split(' ') || [];
let turning;
export const loadTurn = async () => subNames()[0] && (turning ||= await import('./turn.js').catch(() => {}));
export async function reach(path, options) {
	if (globalThis.navigator?.serviceWorker?.controller) await loadTurn();
	return (turning?.request || fetch)(path, options);
}

// Some networks do not say that they are gone. The portal itself tries for half a minute.
const MINUTE = 60000;
const hasType = (answer, type) => answer.headers.get('Content-Type')?.includes(type);
// An overloaded portal has done nothing, and says when to ask again. Each pause is twice as long, since refusals take its time too.
async function reachPatiently(path, options) {
	for (let factor = 1; ; factor *= 2) {
		const answer = await reach(path, options),
			mayRepeat = factor <= 4 && !options.headers.Background,
			said = mayRepeat && answer.status === 429 && hasType(answer, 'json') && (await answer.clone().json());
		if (!said?.overloaded) return answer;
		await after(said.retryMs * factor * (0.5 + Math.random()));
	}
}
export async function post(path, text, method, signal = AbortSignal.timeout(MINUTE), {callerRepeats, ...more} = {}) {
	const ours = NEEDS_NO_SESSION.test(path) ? null : requests.signal;
	let answer;
	try {
		if (ours?.aborted) throw ours.reason;
		const headers = {Person: person, Epoch: epoch, 'Content-Type': text?.type || 'application/json', ...more};
		answer = await (callerRepeats ? reach : reachPatiently)(path, {method, body: text, signal: ours ? either(ours, signal) : signal, headers});
		// A filter's page is no answer.
		if (answer.status < 500 && hasType(answer, 'html') && !answer.headers.has('Content-Disposition')) throw unreached();
	} catch (error) {
		if (ours?.aborted) throw new Failure({code: 16, message: 'Войдите снова.'}, true);
		if (error.name !== 'AbortError' && (await proxy.wantsSignIn())) {
			setLink({state: ''});
			if (ours) await refused();
			throw Object.assign(new Failure({code: 16, message: 'Войдите снова.'}, true), {isOfProxy: true});
		}
		if (error.name !== 'AbortError') setLink({state: 'offline'});
		throw unreached();
	}
	// A wrong old password is a 401 too.
	const refusal = answer.status === 401 && ours?.aborted === false && path !== 'api/session/password' && refused();
	if (answer.status < 500 && (ours || link.state === 'offline')) setLink({state: ''});
	else if (link.state && answer.status >= 500) setLink({state: 'silent'});
	const date = Date.parse(answer.headers.get('Date'));
	if (date && hasType(answer, 'json')) setServerTime(date);
	enter(answer.headers.get('Epoch'));
	// Old data is never shown without the line that says so.
	const asOf = +answer.headers.get('Data-As-Of');
	if (asOf && !/^api\/session(\?|$)/.test(path)) (await import('./old.js')).default(asOf);
	await refusal;
	return answer;
}
// An answer with JSON on each line, as the lines come.
export async function* readLines(answer) {
	const reader = answer.body.getReader(),
		decoder = new TextDecoder();
	for (let rest = '', piece; (piece = (await reader.read()).value);) {
		const lines = (rest + decoder.decode(piece, {stream: true})).split('\n');
		rest = lines.pop();
		for (const line of lines) if (line) yield JSON.parse(line);
	}
}
export async function read(answer) {
	const body = await answer.json().catch(() => null);
	if (answer.ok && body) return body;
	const said = body || {};
	throw new Failure({...said, code: answer.status === 401 ? 16 : said.code}, !body || UNKNOWN.has(said.code));
}

// body: an object, or the text of one, which is sent as it stands. more: headers, and `callerRepeats` after an overload.
const ask = async (method, path, body, signal, more) =>
	read(await post(`api/${path}`, typeof body === 'object' ? JSON.stringify(body) : body, method, signal, more));
export const send = (path, body, more = {}) => ask('POST', path, body, undefined, more);
// An answer that is a file. A whole school may take minutes, so its caller says when to give up.
export async function file(path, body, signal) {
	const answer = await post(`api/${path}`, JSON.stringify(body), 'POST', signal);
	if (!answer.ok) await read(answer);
	return answer.blob().catch(() => {
		throw unreached();
	});
}
// The forms that send a password repeat by themselves, because they wait longer and say so.
const sendPassword = (path, body) => turn('POST', path, body, undefined, {callerRepeats: true});
// With `?start` a session brings the answers of refresh() in me.js, unless the portal is older.
const turn = async (method, path, body, signal, more) => {
	const now = await ask(method, path, body, signal, more).catch(error => {
		// The proxy answers in the portal's place that nobody is signed in.
		if (error.isOfProxy && method === 'GET') return {};
		throw error;
	});
	if (now.person) proxy.note(now);
	// Nobody is in before the code from the card.
	person = (!now.needsCode && now.person) || '';
	if (!person) return {...now, person};
	if (requests.signal.aborted) requests = new AbortController();
	setLink({isRefused: false});
	await device.amend(person, {token: now.token});
	return {...now, epoch};
};
// How long somebody waits for the network before she gets the stored copy.
const PATIENCE_MS = 2500;
// A link that has once been too slow for the open screen gets more time. Otherwise it would count as lost with each read.
let patienceMs = PATIENCE_MS;
addEventListener('hashchange', () => (patienceMs = PATIENCE_MS));
const after = ms =>
	new Promise(done => {
		setTimeout(done, ms);
	});
// What the school answers in time, or else nothing: then the link counts as lost.
async function inTime(asking, ms = PATIENCE_MS) {
	const answer = await Promise.race([asking, after(ms)]).catch(error => {
		if (!error.offline || error.code === 16) throw error;
		setLink({state: causeOf(error)});
	});
	if (!answer && !link.state) {
		patienceMs = 3 * PATIENCE_MS;
		setLink({state: 'offline'});
	}
	return answer;
}
const LEAVING = storeName('leaving');
export const session = {
	// onEnded(decided) is called if a session that was resumed has turned out to be over. The promise resolves when the stored
	// pages are erased, or may stay.
	async get(onEnded) {
		if (localStorage[LEAVING]) await session.end();
		const asking = turn('GET', 'session?start'),
			checked = asking.then(async now => {
				if (now.person) return now;
				device.doubt(true);
				await askIfPagesStay();
				return now;
			});
		checked.catch(() => {});
		const now = await ((await device.lastSession()) ? inTime(asking) : asking);
		if (now) await checked;
		const last = !now?.person && (await device.lastSession());
		if (!last) return checked;
		// An own device goes on with the session of the last time, until the school says otherwise.
		({person, epoch} = last);
		if (requests.signal.aborted) requests = new AbortController();
		const ours = requests.signal;
		if (!now)
			asking.then(late => {
				if (late.person === last.person || ours.aborted) return;
				person = last.person;
				onEnded(refused());
			});
		return {...last, isResumed: true};
	},
	// The session of the person whom this window shows. Unlike get(), it never lets the window go on as somebody else, or
	// as nobody: the portal takes a request that names nobody in the name of whoever has signed in last.
	async confirm() {
		const now = await ask('GET', 'session');
		if (now.person === person && !now.needsCode) return {...now, epoch};
		refused();
		throw new Failure({code: 16, message: 'Войдите снова.'}, false);
	},
	// The cookie of an own device outlives the browser. The portal learns of the device from another cookie.
	async last(id, isOwn) {
		const cookie = `${storeName('own')}=${id}`;
		if (document.cookie.split('; ').includes(cookie) === isOwn) return;
		const set = isOn => {
			document.cookie = `${cookie}; Path=${new URL('.', location.href).pathname}; SameSite=Strict; Max-Age=${isOn ? 31536000 : 0}${subNames()[0] ? `; Domain=${location.hostname}` : ''}`;
		};
		set(isOwn);
		await send('session/device', {}).catch(() => set(!isOwn));
	},
	async begin(login, password, own) {
		// Otherwise the proxy would sign in the person who has left.
		if (localStorage[LEAVING] && proxy.settings().signOut) await session.end();
		requests.abort();
		const now = await sendPassword('session?start', {login, password, own}).catch(error => {
			// After a wrong password the session before goes on.
			if (!localStorage[LEAVING]) requests = new AbortController();
			throw error;
		});
		localStorage.removeItem(LEAVING);
		return now;
	},
	// {code, own} from the card, or {family: true} for the diary alone.
	answerCard: answer => turn('POST', 'session/card?start', answer),
	// {password} after a one-time code, else with {old}.
	setPassword: change => sendPassword('session/password', change),
	askForCode: login => ask('POST', 'session/code', {login}),
	list: () => ask('GET', 'sessions'),
	close: id => ask('DELETE', `sessions/${id}`),
	// Another tab has ended it. This window sends nothing more until it has a session again.
	drop() {
		requests.abort();
		person = '';
	},
	// Without a network it stays open at the school. Then it ends before anybody can use it here.
	// forgetting: what must be done before the page is left for the proxy's sign-out.
	async end(forgetting = undefined) {
		localStorage[LEAVING] = 'yes';
		requests.abort();
		await turn('DELETE', 'session', undefined, AbortSignal.timeout(5000));
		const {signOut} = proxy.settings();
		if (signOut) await Promise.race([forgetting, after(PATIENCE_MS)]);
		localStorage.removeItem(LEAVING);
		if (signOut) await proxy.signOut(signOut);
	}
};
addEventListener('online', () => localStorage[LEAVING] && session.end().catch(() => {}));
export const knows = index => {
	newest = Math.max(newest, +index);
};
// Whether an answer shows all that this window knows of.
export const showsNewest = ({index}) => +index >= newest;
// {name, mayStay, codeByMail}, and for somebody who is signed in {needsAttention}.
export const aboutSchool = ms => ask('GET', 'school', undefined, AbortSignal.timeout(ms));
export const notices = () => ask('GET', 'notices');
const withRole = (request, role) => ({...request, ...(role && {actor: {role}})});
// Reads from the school itself, and stores nothing: {body, asOf}. Only old data has asOf.
export async function answerOf(method, request, signal = undefined, more = {}) {
	const answer = await post(`api/JournalService/${method}`, JSON.stringify({minIndex: newest, ...request}), 'POST', signal, more);
	return {body: await read(answer), asOf: +answer.headers.get('Data-As-Of') || undefined};
}
// The same, but an own device has stored the answer when this ends.
export async function fresh(method, request = {}, role = undefined, signal = undefined, more = {}) {
	const asked = withRole(request, role),
		{body, asOf} = await answerOf(method, asked, signal, more);
	if (device.stores(method)) await device.keepAnswer(method, asked, body, asOf);
	return body;
}
// call('GetPage', {page}) reads; role narrows what a person of several roles asks as.
/** @type {(method: string, request?: any, role?: string, more?: object) => Promise<any>} */
export const call = (method, request = {}, role = undefined, more = {}) =>
	freshOrStored(method, () => fresh(method, request, role, undefined, more), () => device.findAnswer(method, withRole(request, role)), more);
// What askSchool() gives. On an own device stored() answers if the network fails or hangs: a copy with its time as storedAtMs.
// In the background nobody waits, and the screen shows something better than a copy.
// With more.copyTimes the school is not asked: it gives a copy and adds its time to that list, or fails.
export function freshOrStored(method, askSchool, stored, more = {}) {
	const reading = askOrFind(method, askSchool, stored, more),
		ended = reading.catch(() => failedReads++).then(() => openReads.delete(ended));
	openReads.add(ended);
	return reading;
}
const openReads = new Set();
let failedReads = 0;
async function askOrFind(method, askSchool, stored, more) {
	if (more.copyTimes) {
		const copy = await stored();
		if (!copy) throw unreached();
		more.copyTimes.push(copy.storedAtMs);
		return copy;
	}
	if (more === BACKGROUND || !device.stores(method)) return askSchool();
	let copy = link.state && (await stored());
	if (!copy || !link.state) {
		const asking = askSchool(),
			answer = await Promise.race([asking, after(patienceMs)]).catch(() => {});
		if (answer) return answer;
		copy = await stored();
		// Without a copy a slow answer is better than none, unless the link is known to be lost.
		if (!copy && !link.state) return asking;
		const late = !(copy && link.isRefused) && (await inTime(asking, copy ? 0 : 3 * PATIENCE_MS));
		if (late) return late;
		if (!copy) throw unreached();
	}
	link.copiesGiven++;
	// Roles and names are read once, so their age says nothing of the screen.
	if (!/Access|School|Person/.test(method)) setLink({asOf: Math.min(link.asOf || Infinity, copy.storedAtMs)});
	return copy;
}
// A file that never changes, such as a picture by its hash. An own device fetches it once.
export async function stored(name, fetchBlob) {
	const id = `file ${JSON.stringify(name)}`,
		[copy] = await device.find(id);
	if (copy) return copy.value;
	const blob = await fetchBlob();
	await device.keep(id, blob);
	return blob;
}

export const timetable = async request => ((await call('GetTimetable', request)).lessons || []).filter(l => !l.cancelled);

// A page or a diary comes in portions: all of them as one.
export async function whole(method, request, portion = call) {
	const all = await portion(method, request);
	for (let more = all; more.nextDay;) {
		more = await portion(method, {...request, fromDay: more.nextDay});
		// An hour names its lines by their numbers in its own portion.
		const before = all.lessons.length;
		all.hours?.push(...(more.hours || []).map(hour => ({...hour, line: hour.line && hour.line + before, dueLine: hour.dueLine && hour.dueLine + before})));
		for (const list of ['missedDays', 'plannedWorks', 'remoteDays', 'days', 'changes', 'worksToHandIn']) if (more[list]) (all[list] ||= []).push(...more[list]);
		all.nextSchoolDay = more.nextSchoolDay;
		all.lessons.push(...(more.lessons || []));
	}
	return all;
}

const screens = new Set();
// Calls f(0) when the open screen should read anew, and draw the answers in place. Returns how to stop.
export function onReadAnew(f) {
	screens.add(f);
	return () => screens.delete(f);
}
// The age of a copy is shown until the school itself has answered all reads, also those that follow from the first ones.
async function dropAgeAfterReads() {
	const misses = () => link.copiesGiven + failedReads,
		before = misses();
	do await Promise.all(openReads).then(() => after(0));
	while (openReads.size);
	if (misses() === before) setLink({asOf: 0});
}
// Lets the open screen read anew. False: it cannot do that in place.
export function readAnew() {
	if (!screens.size) return false;
	screens.forEach(f => f(0));
	dropAgeAfterReads();
	return true;
}
const ASK_MS = 25000,
	RETURN_MS = 4000;
// The portal ends a watch when it is cut off, or after a restore. Only a read tells.
const checkLink = () => fresh('GetAccess', {}, undefined, undefined, BACKGROUND).catch(() => {});
// Calls f(index, changes) when what the request names has changed, and f(0) when it is time to read anew. Returns how to stop.
// A poll tells of one change without a kind, and its index may be 0.
// Browsers keep few connections to a server, so only the visible tab has this one.
export function watch(request, f) {
	let stopped = false,
		listening = null,
		hasHurried = false,
		isLost = false;
	const lose = () => {
		isLost = true;
		listening?.abort();
		f(0);
	};
	const turned = () =>
		new Promise(done => {
			document.addEventListener('visibilitychange', done, {once: true});
		});
	const hide = () => {
		if (document.hidden && listening) listening.abort();
	};
	// When the link is back the page looks current, so the pause ends soon. But only once: a filter may stop watches alone.
	const pause = ms =>
		new Promise(done => {
			const hurry = isBack => {
				if (!isBack || hasHurried) return;
				hasHurried = true;
				after(RETURN_MS * Math.random()).then(done);
			};
			onLink(hurry);
			after(ms).then(() => done(linkWatchers.delete(hurry)));
		});
	const text = () => JSON.stringify({...request, epoch: epoch || 0});
	async function listen() {
		// The index comes first and then the reading, so that nothing falls between them.
		if (isLost) {
			request.afterIndex = (await fresh('GetAccess')).index;
			isLost = false;
			if (stopped) return;
			f(0);
		}
		listening = new AbortController();
		await loadTurn();
		const answer = await post('api/JournalService/WatchChanges', text(), 'POST', listening.signal);
		if (!answer.ok) await read(answer);
		for await (const change of readLines(answer)) {
			if (change.epochChanged || isLost) return;
			request.afterIndex = change.index;
			if (!change.changes || stopped) continue;
			knows(change.index);
			f(+change.index, change.changes);
		}
	}
	// The portal has no connection for this page. So the page asks, until there is one.
	async function askInTurns() {
		for (let wait = ASK_MS * (0.2 + 0.8 * Math.random()); ; wait = ASK_MS) {
			await pause(wait);
			if (document.hidden) await turned();
			if (stopped || isLost) return;
			const said = await post('api/changes', text(), 'POST', undefined, BACKGROUND)
				.then(read)
				.catch(error => ({error}));
			if (stopped || isLost || said.error?.code === 16) return;
			// An older portal knows no such question.
			if (said.error?.code === 12) return void f(0, [{}]);
			if (said.error?.offline) checkLink();
			if (said.error) continue;
			const isNewer = +said.index > +request.afterIndex;
			request.afterIndex = said.index;
			if (isNewer) knows(said.index);
			if (said.changed) f(isNewer ? +said.index : 0, [{}]);
			if (said.mayWatch) return;
		}
	}
	(async () => {
		for (let wait = 1000; !stopped; wait = Math.min(wait * 2, 30000)) {
			if (document.hidden) await turned();
			const began = Date.now();
			const error = await listen().catch(x => x);
			if (stopped || error?.code === 16) return;
			if (!error) checkLink();
			if (Date.now() - began > 60000) [wait, hasHurried] = [1000, false];
			// All pages lose a portal at the same moment, and must not come back together.
			if (error?.code === 8) await askInTurns();
			else if (!document.hidden) await pause(wait * (0.5 + Math.random()));
		}
	})();
	document.addEventListener('visibilitychange', hide);
	onRestore(lose);
	screens.add(f);
	return () => {
		stopped = true;
		restores.delete(lose);
		screens.delete(f);
		document.removeEventListener('visibilitychange', hide);
		if (listening) listening.abort();
	};
}

// A one-time code for somebody to sign in with, under this name: {login, code}.
export const newCode = (person, login) => send('codes', {person, login});
export async function persons(request) {
	const all = [];
	for (let token; token !== '';) {
		const {persons: some = [], nextToken = ''} = await call('ListPersons', {limit: 1000, token, ...request});
		all.push(...some);
		token = nextToken;
	}
	return all;
}
const reportRequest = (role, name, args) => ({
	actor: {role},
	minIndex: newest,
	name,
	arguments: Object.entries(args).map(([key, value]) => ({name: key, value: String(value)}))
});
export const reportBook = (role, name, args) => file('export/report', reportRequest(role, name, args));
// As the journal gives it, with ids whole.
export const reportAnswer = (role, name, args, more = {}) => send('ReportService/RunReport', reportRequest(role, name, args), more);
// {columns: titles, rows: objects by these titles}
export async function runReport(role, name, args, more = {}) {
	const {columns = [], rows = []} = await reportAnswer(role, name, args, more);
	const value = ({text, decimal, number = null} = {}) => text ?? (decimal ? decimal / 100 : number && +number);
	return {columns, rows: rows.map(r => Object.fromEntries(columns.map((title, i) => [title, value(r.values?.[i])])))};
}
