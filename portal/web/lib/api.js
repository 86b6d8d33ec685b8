// Calls to the journal: POST /api/SERVICE/METHOD with JSON. The server adds person and school, the browser the role.
import {setServerTime} from './dates.js';

// offline: nobody knows whether it was recorded. Everything else is an answer of the school.
export class Failure extends Error {
	constructor({code = 0, message = '', ru = '', rule}, offline) {
		super(ru || message);
		Object.assign(this, {code, offline, ru, rule});
	}
}
// Outcomes that gRPC calls unknown: CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, INTERNAL, UNAVAILABLE, DATA_LOSS.
const UNKNOWN = new Set([1, 2, 4, 13, 14, 15]);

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
	restores.forEach(f => f());
	import('./restored.js').catch(() => {});
}

// Some networks do not say that they are gone. The portal itself tries for half a minute.
const MINUTE = 60000;
async function post(path, text, method, signal = AbortSignal.timeout(MINUTE)) {
	let answer;
	try {
		const headers = {Person: person, Epoch: epoch, 'Content-Type': 'application/json'};
		answer = await fetch(path, {method, body: text, signal, headers});
	} catch {
		throw new Failure({message: 'Нет сети'}, true);
	}
	const date = Date.parse(answer.headers.get('Date'));
	if (date) setServerTime(date);
	enter(answer.headers.get('Epoch'));
	// Old data is never shown without the line that says so.
	const asOf = +answer.headers.get('Data-As-Of');
	if (asOf && path !== 'api/session') (await import('./old.js')).default(asOf);
	return answer;
}
async function read(answer) {
	const body = await answer.json().catch(() => null);
	if (answer.ok && body) return body;
	const said = body || {};
	throw new Failure({...said, code: answer.status === 401 ? 16 : said.code}, !body || UNKNOWN.has(said.code));
}

// body: an object, or the text of one, which is sent as it stands.
const ask = async (method, path, body, signal) =>
	read(await post(`api/${path}`, typeof body === 'object' ? JSON.stringify(body) : body, method, signal));
export const send = (path, body) => ask('POST', path, body);
const turn = async (method, path, body, signal) => {
	const now = await ask(method, path, body, signal);
	person = now.person || '';
	return now;
};
export const session = {
	async get() {
		if (localStorage.leaving) await session.end();
		return turn('GET', 'session');
	},
	async begin(login, password) {
		const now = await turn('POST', 'session', {login, password});
		localStorage.removeItem('leaving');
		return now;
	},
	// {password} after a one-time code, else with {old}.
	setPassword: change => turn('POST', 'session/password', change),
	list: () => ask('GET', 'sessions'),
	close: id => ask('DELETE', `sessions/${id}`),
	// Without a network it stays open at the school. Then it ends before anybody can use it here.
	async end() {
		localStorage.leaving = 'yes';
		await turn('DELETE', 'session', undefined, AbortSignal.timeout(5000));
		localStorage.removeItem('leaving');
	}
};
addEventListener('online', () => localStorage.leaving && session.end().catch(() => {}));
export const knows = index => {
	newest = Math.max(newest, +index);
};
export const notices = () => ask('GET', 'notices');
// call('GetPage', {page}) reads; role narrows what a person of several roles asks as.
export const call = (method, request = {}, role) =>
	send(`JournalService/${method}`, {minIndex: newest, ...request, ...(role && {actor: {role}})});

export const timetable = async request => ((await call('GetTimetable', request)).lessons || []).filter(l => !l.cancelled);

// A page or a diary comes in portions: all of them as one.
export async function whole(method, request) {
	const all = await call(method, request);
	for (let more = all; more.nextDay;) {
		more = await call(method, {...request, fromDay: more.nextDay});
		all.lessons.push(...(more.lessons || []));
	}
	return all;
}

// Calls f(index) when what the request names has changed, and f(0) when it is time to read anew. Returns how to stop.
// Browsers keep few connections to a server, so only the visible tab has this one.
export function watch(request, f) {
	let stopped = false,
		listening = null,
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
	const pause = ms =>
		new Promise(done => {
			setTimeout(done, ms);
		});
	async function listen() {
		// The index comes first and then the reading, so that nothing falls between them.
		if (isLost) {
			request.afterIndex = (await call('GetAccess')).index;
			isLost = false;
			if (stopped) return;
			f(0);
		}
		listening = new AbortController();
		const text = JSON.stringify({...request, epoch: epoch || 0}),
			answer = await post('api/JournalService/WatchChanges', text, 'POST', listening.signal);
		if (!answer.ok) await read(answer);
		const lines = answer.body.pipeThrough(new TextDecoderStream()).getReader();
		for (let rest = ''; ;) {
			const {value, done} = await lines.read();
			if (done) return;
			const parts = (rest + value).split('\n');
			rest = parts.pop();
			for (const change of parts.filter(Boolean).map(line => JSON.parse(line))) {
				if (change.epochChanged || isLost) return;
				request.afterIndex = change.index;
				if (!change.changes || stopped) continue;
				knows(change.index);
				f(+change.index);
			}
		}
	}
	(async () => {
		for (let wait = 1000; !stopped; wait = Math.min(wait * 2, 30000)) {
			if (document.hidden) await turned();
			const began = Date.now();
			const error = await listen().catch(x => x);
			if (stopped || error?.code === 16) return;
			// The portal ends a watch when it is cut off, or after a restore. Only a read tells.
			if (!error) call('GetAccess').catch(() => {});
			if (Date.now() - began > 60000) wait = 1000;
			if (!document.hidden) await pause(error?.code === 8 ? 30000 : wait);
			if (error?.code === 8 && !stopped) f(0);
		}
	})();
	document.addEventListener('visibilitychange', hide);
	onRestore(lose);
	return () => {
		stopped = true;
		restores.delete(lose);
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
// {columns: titles, rows: objects by these titles}
export async function runReport(role, name, args) {
	const {columns = [], rows = []} = await send('ReportService/RunReport', {
		actor: {role},
		minIndex: newest,
		name,
		arguments: Object.entries(args).map(([key, value]) => ({name: key, value: String(value)}))
	});
	const value = ({text, decimal, number = null} = {}) => text ?? (decimal ? decimal / 100 : number && +number);
	return {columns, rows: rows.map(r => Object.fromEntries(columns.map((title, i) => [title, value(r.values?.[i])])))};
}
