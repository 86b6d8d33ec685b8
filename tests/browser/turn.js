// node turn.js PLAN: the app leaves a machine that is lost. test_turn.py starts the portals.
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {createServer} = require('node:http');
const {run} = require('./runner.js');
const {launch, settled} = require('./windows.js');
const {plan, have, startSwitchboard, ready, signIn, visit, recordMark} = require('./switchboard.js');

const MACHINES = Object.keys(plan.machines);
const PATH = new URL(plan.address).pathname;
const ROUGH = 'requests fail';
// For a test in which an answer without CORS headers is expected. Chromium may report it after the test's last step.
const CORS_ERROR = /blocked by CORS policy/;
const machineOf = url => MACHINES.find(machine => url.startsWith(plan.machines[machine].origin));
// Calls a function of one of the app's modules.
const use = (p, module, name, ...values) =>
	p.evaluate(
		async ([file, f, all]) => {
			const exported = await import(new URL(file, document.querySelector('script[type=module]').src));
			return Promise.resolve(exported[f](...all)).then(
				() => 'done',
				error => ({isUnknown: error.offline})
			);
		},
		[module, name, values]
	);
async function go(p, place) {
	await p.evaluate(hash => {
		delete document.querySelector('main').dataset.ready;
		if (location.hash === hash) dispatchEvent(new HashChangeEvent('hashchange'));
		else location.hash = hash;
	}, `#/${place}`);
	await ready(p);
}
// The addresses that the window asks for during act().
async function requestsOf(p, act) {
	const urls = [],
		note = request => urls.push(request.url());
	p.on('request', note);
	await act();
	p.off('request', note);
	return urls;
}
// These two run in the page.
async function upload() {
	const api = await import(new URL('lib/api.js', document.querySelector('script[type=module]').src)),
		file = new Blob(['x'.repeat(100000)], {type: 'application/octet-stream'});
	return (await api.post('api/files/ROLE_SUBJECT_TEACHER', file, 'POST')).status;
}
async function addPapers() {
	const [{paper}, {h}, {newHexId}] = await Promise.all(
			['me', 'ui', 'store'].map(name => import(new URL(`lib/${name}.js`, document.querySelector('script[type=module]').src)))
		),
		link = paper('list', 21, 0),
		action = `${link.getAttribute('href')}/${newHexId()}`;
	document.querySelector('main').prepend(link, h('form', {method: 'post', target: '_blank', action}, h('button', 'В реестр')));
}
const textOf = async p => (await p.innerText('main')).replace(/\s/g, ' ');

(async () => {
	const [windows, board] = await Promise.all([launch(), startSwitchboard()]);
	let teacher,
		parent,
		marks = 0;
	async function setUp() {
		board.mend();
		board.delayMs = 0;
		[teacher, parent] = await Promise.all([visit(windows, 'teacher'), visit(windows, 'parent')]);
	}
	// All machines are well, and the teacher's open app is at this one, by the main name.
	async function beginAt(machine) {
		MACHINES.forEach(each => board.set(each, 'well'));
		board.main = machine;
		await teacher.reload();
		await ready(teacher);
		await settled(teacher);
	}
	// Gives the machine that has taken the mark. It has none under the main name.
	async function markOnce() {
		const urls = await requestsOf(teacher, async () => assert.equal(await recordMark(teacher, ++marks), 'recorded'));
		assert.equal(await have(`count ${900 + marks}`), '1');
		return machineOf(urls.findLast(url => url.endsWith('/Append')));
	}
	async function parentSignsIn() {
		await parent.context().clearCookies();
		await signIn(parent, 'parent');
	}
	const loss = (machine, state) => [
		`machine ${machine} is ${state}: the open app records a mark once, and a parent signs in`,
		async () => {
			await beginAt(machine);
			board.set(machine, state);
			const [taker] = await Promise.all([markOnce(), parentSignsIn()]);
			assert.ok(taker && taker !== machine, taker);
		},
		ROUGH
	];
	const tests = [
		...MACHINES.flatMap(machine => [loss(machine, 'refusing'), loss(machine, machine === 'b' ? 'mute' : 'silent')]),
		[
			'the app leaves a dead portal behind a proxy, and then the next machine; watches, files and proofs follow',
			async () => {
				await beginAt('a');
				await go(teacher, 'page/3');
				board.set('a', '502');
				const second = await markOnce();
				board.set(second, 'refusing');
				const third = await markOnce();
				assert.deepEqual(['a', second, third].sort(), MACHINES);
				const index = +(await have('mark'));
				await teacher.waitForFunction(newest => window.probe.heard >= newest, index);
				const followers = await requestsOf(teacher, async () => {
					await use(teacher, 'lib/checkpoints.js', 'check');
					assert.equal(await teacher.evaluate(upload), 200);
				});
				for (const path of ['/genuine/proof', '/files/'])
					assert.equal(machineOf(followers.find(url => url.includes(path))), third);
			},
			ROUGH,
			CORS_ERROR
		],
		[
			'papers open, and are registered, at the machine to which the app has turned',
			async () => {
				await beginAt('a');
				const head = await windows.open();
				await signIn(head, 'head');
				await use(head, 'lib/api.js', 'loadTurn');
				board.set('a', 'refusing');
				await use(head, 'lib/api.js', 'fresh', 'GetAccess');
				await head.evaluate(addPapers);
				const open = async element => (await Promise.all([head.context().waitForEvent('page'), head.click(element)]))[0],
					byLink = await open('main > a.quiet');
				await byLink.click('text=Записать в реестр');
				for (const paper of [byLink, await open('main > form button')]) {
					await paper.waitForSelector('text=В реестре документов');
					assert.ok(machineOf(paper.url()));
				}
			},
			ROUGH
		],
		[
			'a screen that only watches leaves a silent machine',
			async () => {
				await beginAt('a');
				await teacher.evaluate(() => {
					const later = window.setTimeout;
					window.setTimeout = (act, ms, ...values) => (ms === 35000 ? (window.endSilence = act) && 0 : later(act, ms, ...values));
				});
				await go(teacher, 'page/3');
				await teacher.waitForFunction(() => window.endSilence);
				await settled(teacher);
				board.set('a', 'silent');
				const index = +(await have('mark'));
				await teacher.evaluate(() => window.endSilence());
				await teacher.waitForFunction(newest => window.probe.heard >= newest, index);
				await go(teacher, 'today');
			},
			ROUGH
		],
		[
			'a session and a stored page from before the sub-names go on, and turn; signing out leaves no cookie of a session',
			async () => {
				await beginAt('a');
				await have('sub-names off');
				const p = await visit(windows, 'teacher'),
					cookies = async () => (await p.context().cookies()).map(c => `${c.name} ${c.domain}`).sort(),
					reload = () => p.reload().then(() => ready(p));
				await use(p, 'screens/account.js', 'markDevice', true);
				const before = await cookies();
				await have('sub-names on');
				await reload();
				assert.deepEqual(
					await cookies(),
					['domain', 'mark', 'own', 'session'].map(name => `${name}-77 .journal.localhost`)
				);
				await have('sub-names off');
				await reload();
				assert.deepEqual(await cookies(), before);
				await have('sub-names on');
				await reload();
				while (!(await p.evaluate(async () => (await (await caches.match('./')).text()).includes('sub-names'))));
				board.set('a', 'refusing');
				await reload();
				assert.equal(await recordMark(p, ++marks), 'recorded');
				await use(p, 'screens/account.js', 'markDevice', false);
				await p.click('.me summary');
				await p.click('text=Выйти');
				await p.waitForSelector('#n');
				assert.deepEqual(await cookies(), ['domain-77 .journal.localhost', 'mark-77 .journal.localhost']);
			},
			ROUGH
		],
		[
			'the load of a list is not repeated at another machine',
			async () => {
				await beginAt('a');
				const urls = await requestsOf(teacher, async () => {
					await teacher.route('**/api/lists/record', route => {
						board.set('a', 'refusing');
						return route.continue();
					});
					assert.deepEqual(await use(teacher, 'lib/api.js', 'post', 'api/lists/record', '{}', 'POST'), {isUnknown: true});
					assert.ok(await markOnce());
				});
				assert.deepEqual(
					urls.filter(url => url.endsWith('/record')),
					[`${plan.address}api/lists/record`]
				);
			},
			ROUGH
		],
		[
			'on a slow link the app stays with its machine',
			async () => {
				await beginAt('a');
				board.delayMs = 2600;
				assert.equal(await markOnce(), undefined);
				board.delayMs = 0;
				assert.equal(await markOnce(), undefined);
			},
			ROUGH
		],
		[
			'a page of another site neither reads nor writes through a sub-name, also if it gets the cookies',
			async () => {
				await beginAt('a');
				const server = createServer((request, answer) => answer.setHeader('Content-Type', 'text/html').end('<p>'));
				await once(server.listen(0, '127.0.0.1'), 'listening');
				const other = await teacher.context().newPage(),
					statuses = [];
				for (const host of ['other.localhost', 'other.journal.localhost', 'journal.localhost']) {
					await other.goto(`http://${host}:${server.address().port}/`);
					const base = plan.machines.b.origin + PATH,
						outcomes = await other.evaluate(at => {
							const json = {method: 'POST', headers: {'Content-Type': 'application/json'}, body: '{}'},
								ask = (path, options) =>
									fetch(at + path, {credentials: 'include', ...options}).then(
										answer => answer.type,
										() => 'refused'
									);
							return Promise.all([ask('api/session'), ask('api/JournalService/GetAccess', json), ask('api/session', {method: 'DELETE'})]);
						}, base);
					assert.deepEqual(outcomes, ['refused', 'refused', 'refused'], host);
					const [form] = await Promise.all([
						other.waitForResponse(/paper/),
						other.evaluate(action => {
							document.body.appendChild(Object.assign(document.createElement('form'), {method: 'post', action})).submit();
						}, `${base}paper/page/3/0/ROLE_SUBJECT_TEACHER/${'0'.repeat(32)}`)
					]);
					statuses.push(form.status());
					await other.waitForURL(/paper/);
				}
				server.close();
				await other.close();
				assert.deepEqual(statuses, [403, 403, 403]);
				await markOnce();
			},
			ROUGH,
			CORS_ERROR
		],
		[
			'the list of sessions has those of all portals, closes each, and names a portal that is lost',
			async () => {
				await beginAt('b');
				const elsewhere = await windows.open();
				await signIn(elsewhere, 'teacher');
				await elsewhere.goto('about:blank');
				await beginAt('a');
				board.set('c', 'refusing');
				await go(teacher, 'account');
				assert.match(await textOf(teacher), /Сервер c\.journal\.localhost не отвечает/);
				assert.equal(await teacher.locator('.talks li', {hasText: 'Этот браузер'}).count(), 1);
				const closing = teacher.locator('.talks button', {hasText: 'Закрыть'}),
					rows = await closing.count();
				await closing.first().click();
				await closing.nth(rows - 1).waitFor({state: 'detached'});
				await elsewhere.goto(`${plan.machines.b.origin}${PATH}api/session`);
				assert.equal(await elsewhere.textContent('pre'), '{}');
			},
			ROUGH
		],
		[
			'«Подлинность» shows an alarm that only other portals have, and the outcome ends it at each',
			async () => {
				await beginAt('a');
				const head = await windows.open();
				await signIn(head, 'head');
				await go(head, 'genuine');
				await have('forge a');
				await head.evaluate(() => localStorage.removeItem('checkpoints-77'));
				await go(head, 'genuine');
				assert.match(await textOf(head), /Тревога: старая запись журнала изменена.*сверка на сервере школы/);
				await head.click('text=Записать итог');
				await head.fill('dialog textarea', 'Разобрались');
				await head.click('text=Снять тревогу');
				await head.waitForSelector('.past');
				board.set('b', 'refusing');
				await go(head, 'genuine');
				const text = await textOf(head);
				assert.doesNotMatch(text, /Тревога: старая/);
				assert.match(text, /Сервер b\.journal\.localhost не отвечает/);
				board.set('b', 'well');
				await go(head, 'genuine');
				assert.equal(await head.locator('.verdict.alarm').count(), 0);
				assert.equal(await head.locator('.past li', {hasText: 'Разобрались'}).count(), 1);
			},
			ROUGH
		]
	];
	const isGood = await run(tests, windows, setUp);
	await windows.close();
	process.exit(isGood ? 0 : 1);
})();
