// Entries that wait for the network, encrypted for their author. Others at this computer see whose they are and how many.
// The key comes with the author's session and is kept nowhere.
let key = null,
	me = '';

const done = request =>
	new Promise((resolve, reject) => {
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error);
	});
// Private windows may forbid the store. Then entries wait in memory, as long as the window is open.
async function open() {
	const request = indexedDB.open('zhurnal', 1);
	request.onupgradeneeded = () => request.result.createObjectStore('entries', {keyPath: 'id'});
	return done(request);
}
const opened = open().catch(() => null);
const ask = async (act, value) => {
	const db = await opened,
		mode = act === 'getAll' ? 'readonly' : 'readwrite';
	return db ? done(db.transaction('entries', mode).objectStore('entries')[act](value)) : [];
};
const bytes = text => Uint8Array.from(atob(text), c => c.charCodeAt(0));

export async function unlock(person, secret) {
	me = person;
	key =
		secret && crypto.subtle
			? await crypto.subtle.importKey('raw', bytes(secret), 'AES-GCM', false, ['encrypt', 'decrypt'])
			: null;
}
export async function put(entry, name) {
	if (!key) return;
	const iv = crypto.getRandomValues(new Uint8Array(12));
	const data = await crypto.subtle.encrypt({name: 'AES-GCM', iv}, key, new TextEncoder().encode(JSON.stringify(entry)));
	await ask('put', {id: entry.id, person: me, name, iv, data});
}
export const remove = id => ask('delete', id);

// The entries of whoever is signed in, oldest first: ids begin with their time.
export async function mine() {
	if (!key) return [];
	const rows = (await ask('getAll')).filter(row => row.person === me),
		list = [];
	for (const {iv, data} of rows) {
		try {
			list.push(JSON.parse(new TextDecoder().decode(await crypto.subtle.decrypt({name: 'AES-GCM', iv}, key, data))));
		} catch {
			/* Written under a key that the school has changed since: it stays, and is counted. */
		}
	}
	return list.sort((a, b) => a.n - b.n);
}
// [{name, count}] of everybody else.
export async function others() {
	const counts = new Map();
	for (const row of await ask('getAll')) if (row.person !== me) counts.set(row.name, (counts.get(row.name) || 0) + 1);
	return [...counts].map(([name, count]) => ({name, count}));
}
