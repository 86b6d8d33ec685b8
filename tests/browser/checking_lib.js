// Families who hand in homework by the portal's API, without a browser.
const assert = require('node:assert/strict');
const {createHash, randomBytes} = require('node:crypto');
const {readFileSync} = require('node:fs');
const {PASSWORD} = require('./lib.js');

/** A page of an exercise book with this line, as JPEG. The window only lends its canvas. */
async function photo(p, line) {
	const url = await p.evaluate(text => {
		const canvas = Object.assign(document.createElement('canvas'), {width: 450, height: 600}),
			pen = canvas.getContext('2d');
		Object.assign(pen, {fillStyle: '#f3f1e7', font: 'italic 22px serif'}).fillRect(0, 0, 450, 600);
		pen.fillStyle = '#c5cfdd';
		for (let y = 40; y < 600; y += 40) pen.fillRect(0, y, 450, 1);
		pen.fillStyle = '#27348b';
		[text, '5x − 7 = 2x + 8', '3x = 15', 'Ответ: 5'].forEach((row, n) => pen.fillText(row, 40, 76 + 40 * n));
		return canvas.toDataURL('image/jpeg', 0.5);
	}, line);
	return Buffer.from(url.split(',')[1], 'base64');
}
const pdf = size => Buffer.concat([Buffer.from('%PDF-1.4\n'), randomBytes(size)]);
const hashOf = (bytes, form = 'hex') => createHash('sha256').update(bytes).digest(form);

function familiesOf(school, output) {
	const cookies = new Map();
	async function post(login, path, body) {
		const isFile = Buffer.isBuffer(body),
			headers = {'Content-Type': isFile ? 'application/octet-stream' : 'application/json', Cookie: cookies.get(login) || ''},
			answer = await fetch(`${school.address}api/${path}`, {method: 'POST', headers, body: isFile ? body : JSON.stringify(body)}),
			cookie = answer.headers.get('Set-Cookie');
		if (cookie) cookies.set(login, cookie.split(';')[0]);
		return {ok: answer.ok, body: await answer.json()};
	}
	async function must(...request) {
		const {ok, body} = await post(...request);
		assert.ok(ok, JSON.stringify(body));
		return body;
	}
	async function signIn(login) {
		if (cookies.has(login)) return;
		await must(login, 'session', {login, password: new RegExp(` ${login} +(\\S+)`).exec(readFileSync(output, 'utf8'))[1]});
		await must(login, 'session/password', {password: PASSWORD});
	}
	/** Without files it takes the work back. Gives the id of the entry. */
	async function handIn(pupil, {work, day}, files, [login, role] = [`pupil${pupil}`, 'ROLE_PUPIL']) {
		await signIn(login);
		for (const bytes of files) await must(login, `files/${role}`, bytes);
		const entryId = randomBytes(16).toString('base64'),
			attachments = files.map((bytes, n) => ({sha256: hashOf(bytes, 'base64'), size: bytes.length, namePart: n + 1})),
			personal = files.map(() => ({subject: pupil, basis: 'BASIS_LAW', text: 'Работа'})),
			draft = {entryId, actor: {role}, events: [{day, homeworkHandedIn: {pupil, work, attachments}}]};
		school.knows((await must(login, 'JournalService/Append', {draft, personal})).index);
		return entryId;
	}
	return {handIn, upload: async (pupil, bytes) => (await post(`pupil${pupil}`, 'files/ROLE_PUPIL', bytes)).ok};
}

module.exports = {familiesOf, hashOf, pdf, photo};
