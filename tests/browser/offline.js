// node offline.js OUTPUT: the portal as an app, with its service worker, behind a network that is cut. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {createHash} = require('node:crypto');
const {mkdtempSync} = require('node:fs');
const {tmpdir} = require('node:os');
const {join} = require('node:path');
const {checkScreen, open, run, settled, PHONE} = require('./lib.js');
const {compose, openRow} = require('./talk_lib.js');
const {count, foundIn, hasWorker, installHelpers, isPrepared, says, startBrowser, startNetwork, stored, until} = require('./network.js');

/** @typedef {import('playwright-core').Page} Page */
const TODAY = 20261217;
const DAY_MS = 864e5;

/**
 * Lets the page look for a new release, and waits until its worker has taken over.
 *
 * Chromium stops the old worker first. A request at that moment starts it again, and the new one then waits for up to five
 * minutes. So the old one is stopped here as long as another one waits. That does not replace skipWaiting().
 * @param {Page} p
 */
async function takeRelease(p) {
	const devtools = await p.context().newCDPSession(p),
		workers = new Map(),
		findWorker = status => [...workers.values()].find(worker => worker.status === status);
	devtools.on('ServiceWorker.workerVersionUpdated', ({versions}) => versions.forEach(v => workers.set(v.versionId, v)));
	await devtools.send('ServiceWorker.enable');
	const timer = setInterval(() => {
		const old = findWorker('installed') && findWorker('activated');
		if (old) devtools.send('ServiceWorker.stopWorker', {versionId: old.versionId}).catch(() => {}); // It may be gone by now.
	}, 1000);
	try {
		await p.evaluate(() => dispatchEvent(new Event('online')));
		await until(p, async () => (await window.lib('release')).isOld());
	} finally {
		clearInterval(timer);
	}
	await hasWorker(p);
}
/** @param {Page} p @param {string} name */
async function look(p, name) {
	await checkScreen(p, name);
	if (!process.env.PICTURES) return;
	const before = p.viewportSize();
	for (const size of [PHONE.viewport, {width: 1366, height: 768}, before]) {
		await p.setViewportSize(size);
		await settled(p);
		await p.screenshot({path: `${process.env.PICTURES}/${name}-${size.width}.png`});
	}
}
/** Answers in the portal's place. The page takes its clock from the answers, so this one has no date. */
function reply(answer, status, body) {
	answer.sendDate = false;
	return answer.writeHead(status).end(JSON.stringify(body));
}

(async () => {
	const school = await open(process.argv[2]),
		network = await startNetwork(school.address),
		{ready, ask} = school,
		schoolAheadMs = Date.parse((await fetch(school.address)).headers.get('Date')) - Date.now();
	// witness: the teacher at another computer, whose network is in order. lessons: one in each of three classes.
	let witness, lessons, p, profile;

	/** Closes the browser, and opens it again at this screen. @param {string} place @param {object} options */
	async function reopen(place = '', {daysLater = 0, isPatient = false, ...options} = {}) {
		await p?.context().close();
		p = await startBrowser(profile, school.windows.errors, options);
		await p.context().addInitScript(installHelpers);
		await p.context().addInitScript(ms => {
			const {now} = Date;
			Date.now = () => now() + ms;
		}, schoolAheadMs + daysLater * DAY_MS);
		if (isPatient)
			await p.context().addInitScript(() => {
				const timeout = AbortSignal.timeout.bind(AbortSignal);
				AbortSignal.timeout = ms => (ms < 45000 ? timeout(ms) : new AbortController().signal);
			});
		await p.goto(`${network.address}#/${place}`, {waitUntil: 'commit'});
	}
	/** A new browser in which somebody has signed in. @param {string} who @param {string} box to tick @param {object} options */
	async function signIn(who, box = '', options = {}) {
		await p?.context().close();
		Object.assign(network, {release: '', instead: null});
		network.turn('up');
		profile = mkdtempSync(join(tmpdir(), 'profile-'));
		await reopen('', options);
		await p.waitForSelector('#n');
		if (box) await p.check(`.${box} input`);
		await school.signIn(p, who);
		await (box ? isPrepared(p) : hasWorker(p));
		await settled(p);
	}
	async function signOut() {
		await p.click('.me summary');
		await p.click('.menu >> text=Выйти');
	}
	async function go(place) {
		await p.evaluate(hash => location.assign(hash), `#/${place}`);
		await ready(p);
	}
	const at = ({page, slot}) => `page/${page.page}/${TODAY}/${slot}`;
	async function press(...keys) {
		for (const key of keys) await p.keyboard.press(key);
	}
	/** Begins a lesson beside the timetable, also if she or the class has another one at that bell. */
	async function begin(slot) {
		await school.begin(p, slot);
		if (await p.isVisible('text=Всё равно начать?')) await p.click('button >> text="Начать"');
	}
	/** What the journal has of this lesson. */
	async function recorded({page, slot}) {
		const {body} = await ask(witness, 'GetPage', {page: page.page, fromDay: TODAY, toDay: TODAY, minIndex: await newest()});
		return (body.lessons || []).filter(lesson => lesson.slot === slot);
	}
	const newest = () => p.evaluate(async () => (await (await window.lib('api')).fresh('GetAccess')).index);
	/** Begins a lesson beside the timetable with a mark, without a network. */
	async function markOffline(slot) {
		await go(at(lessons[0]));
		await settled(p);
		network.turn('cut');
		await begin(slot);
		await press('5', 'Enter');
		await says(p, /Ждёт 1 запись/);
		await stored(p);
		return {page: lessons[0].page, slot};
	}
	const marksOf = async lesson => (await recorded(lesson)).flatMap(l => l.marks || []).map(m => m.mark.number);

	async function setUp() {
		witness = await school.visit('teacher');
		if (lessons) return;
		// She has one class of her own, and gets a page of two more.
		const deputy = await school.visit('deputy'),
			teacher = await school.person(witness),
			pages = (await ask(witness, 'ListPages', {})).body.pages.slice(0, 1),
			classes = (await ask(deputy, 'GetSchool', {})).body.facts.flatMap(fact => fact.event.classFormed || []);
		for (const grade of [5, 6]) {
			const {classId} = classes.find(c => c.grade === grade),
				page = (await ask(deputy, 'ListPages', {classId})).body.pages.find(x => x.subjectName === 'Русский язык'),
				teachingAssigned = {teacher, page: page.page, fromDay: TODAY};
			assert.equal((await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, teachingAssigned})).status, 200);
			pages.push(page);
		}
		await school.catchUp(deputy);
		await deputy.context().close();
		lessons = pages.map(page => ({page, slot: 12}));
	}

	const tests = [
		[
			'a day without a network: three classes, a closed browser between them, a photo; then all is recorded once',
			async () => {
				await signIn('teacher', 'own');
				const key = await p.evaluate(async () => {
					const kept = (await window.rows('pages')).find(row => row.key).key;
					return [kept instanceof CryptoKey, await crypto.subtle.exportKey('raw', kept).catch(error => error.name)];
				});
				assert.deepEqual(key, [true, 'InvalidAccessError']);
				const picture = await p.screenshot();
				network.turn('cut');
				await reopen();
				await ready(p);
				await says(p, /^Нет связи со школой, данные на \d+:\d\d\. Всё записано$/);
				for (const [i, lesson] of lessons.entries()) {
					await go(at(lesson));
					await begin(lesson.slot);
					await press('y', 'ArrowDown', '4', 'Enter', '5', 'Enter');
					await p.fill('.topic', `Тема ${i}`);
					await p.fill('.hw', `Задание ${i}`);
					if (i === 1) {
						await p.setInputFiles('input[type=file] >> nth=0', {name: 'доска.png', mimeType: 'image/png', buffer: picture});
						await until(p, async () => (await window.lib('drafts')).all().some(draft => draft.files?.length));
					}
					await says(p, new RegExp(`^Нет связи со школой\\. Ждут ${3 * i + 2} запис\\S+\\. Черновик: ${lesson.page.className}$`));
					await stored(p);
					await reopen(at(lesson));
					await ready(p);
					assert.deepEqual([await p.inputValue('.topic'), await p.inputValue('.hw')], [`Тема ${i}`, `Задание ${i}`]);
					assert.equal(await p.locator('td.today.waiting').count(), 2, 'her marks are in pencil');
					if (i === 2) {
						await look(p, 'offline-page');
						await p.click('.state');
						await look(p, 'offline-list');
						await p.click('dialog >> text="Закрыть"');
					}
					await p.click('text=Записать урок');
					await says(p, new RegExp(`^Нет связи со школой\\. Ждут ${3 * i + 3} запис\\S+$`));
					await stored(p);
				}
				await reopen();
				await ready(p);
				await look(p, 'offline-week');
				const photo = await p.evaluate(async () => {
					const [{blob}] = (await window.lib('store')).entries().flatMap(entry => entry.files);
					return [...new Uint8Array(await blob.arrayBuffer())];
				});
				// The answer to the first entry is lost, so that it is sent twice.
				network.passed.length = 0;
				network.instead = (request, answer) => {
					if (!request.url.endsWith('/Append')) return;
					network.instead = null;
					answer.writeHead = () => answer.destroy();
					answer.flushHeaders = () => {};
				};
				network.turn('up');
				await says(p, /Всё записано$/);
				const sent = network.passed.filter(path => /Append$|\/files\//.test(path)).map(path => (/Append$/.test(path) ? 'e' : 'F'));
				assert.match(sent.join(''), /^e{6,}F+e{4,}$/, 'the file goes before the entry that names it');
				for (const [i, lesson] of lessons.entries()) {
					const all = await recorded(lesson);
					assert.equal(all.length, 1);
					const [{topic, homework, attendance, marks}] = all;
					assert.deepEqual([topic, homework.map(x => x.text), attendance.length], [`Тема ${i}`, [`Задание ${i}`], 1]);
					assert.deepEqual(marks.map(m => [m.mark.number, m.corrections || 0]).sort(), [
						[4, 0],
						[5, 0]
					]);
					const hash = createHash('sha256').update(Buffer.from(photo)).digest('base64');
					assert.deepEqual(homework[0].attachments?.map(file => file.sha256) || [], i === 1 ? [hash] : []);
				}
				await stored(p);
				assert.deepEqual([await count(p, 'entries'), await count(p, 'drafts')], [0, 0]);
			},
			'requests fail'
		],
		[
			'all her pages open through a network that hangs, and for 21 days; a wrong clock locks them, and deletes nothing',
			async () => {
				await signIn('teacher', 'own');
				const lesson = await markOffline(11);
				await p.fill('.hw', 'Через неделю');
				await stored(p);
				network.turn('hanging');
				// A request that hangs fails after a minute. Here it never does, so the page must not wait for that.
				await reopen('', {isPatient: true});
				await p.waitForSelector('main[data-ready]');
				await says(p, /^Нет связи со школой/);
				network.turn('cut');
				await reopen('today', {daysLater: 6.9});
				await ready(p);
				for (const {page} of (await ask(witness, 'ListPages', {})).body.pages) {
					await go(`page/${page}`);
					assert.ok((await p.locator('main tbody tr').count()) > 0);
				}
				const pages = await count(p, 'pages');
				for (const [daysLater, title] of [
					[-2, 'Проверьте дату на устройстве'],
					[21.1, 'Страницы закрыты']
				]) {
					await reopen('', {daysLater});
					await p.waitForSelector(`h1 >> text=${title}`);
					assert.match(await p.innerText('main'), new RegExp(`${lesson.page.className}, .*: 1\\sзапись\\s+1\\sчерновик`));
					assert.equal(await count(p, 'pages'), pages);
				}
				await look(p, 'offline-locked');
				await reopen('today', {daysLater: 20.9});
				await p.waitForSelector('header.bar nav a');
				// The school's clock says that the time is not over, although the session has run out.
				await p.context().clearCookies();
				network.turn('up');
				await reopen('today', {daysLater: 400});
				await says(p, /^Войдите снова\. Ждёт 1 запись/);
				// That contact has left a wrong time, and the clock is set right.
				network.turn('cut');
				await reopen('today');
				await ready(p);
				assert.equal(await p.evaluate(async () => (await window.lib('dates')).today()), TODAY);
				assert.equal(await count(p, 'pages'), pages);
				// Now it says that the time is over.
				await p.evaluate(async () => {
					const device = await window.lib('device'),
						{person, skew} = await device.ownerRow();
					await device.amend(person, {skew: skew - 21 * 864e5});
				});
				network.turn('up');
				await reopen();
				await p.waitForSelector('#n');
				assert.equal(await count(p, 'pages'), 0);
				await school.signIn(p, 'teacher');
				await says(p, /^Черновик: /);
				assert.deepEqual(await marksOf(lesson), [5]);
			},
			'requests fail'
		],
		[
			'signing out and a closed session delete the stored pages, and neither a draft nor an entry',
			async () => {
				await signIn('teacher', 'own');
				const lesson = await markOffline(10);
				await p.fill('.hw', 'Не пропадёт');
				await signOut();
				await look(p, 'signing-out');
				await p.click('dialog >> text="Выйти"');
				await p.waitForSelector('#n');
				await look(p, 'signin');
				assert.deepEqual([await count(p, 'pages'), await count(p, 'entries'), await count(p, 'drafts')], [0, 1, 1]);
				await reopen();
				await p.waitForSelector('h1 >> text=Нужна сеть');
				network.turn('up');
				await reopen();
				await school.signIn(p, 'teacher');
				await says(p, /^Черновик: /);
				assert.deepEqual([await marksOf(lesson), await count(p, 'pages')], [[5], 0]);

				await go('account');
				await p.check('.own input');
				await isPrepared(p);
				await look(p, 'account');
				const {id} = await (await p.request.get(`${network.address}api/session`)).json(),
					second = await markOffline(9);
				assert.ok((await witness.request.delete(`${school.address}api/sessions/${id}`)).ok());
				network.turn('up');
				await until(p, async () => !(await window.rows('pages')).length);
				await p.waitForSelector('.old >> text=страницы стёрты');
				await look(p, 'offline-erased');
				await reopen();
				await p.waitForSelector('#n');
				assert.deepEqual([await count(p, 'entries'), await count(p, 'drafts')], [1, 1]);
				await school.signIn(p, 'teacher');
				await says(p, /^Черновик: /);
				await go(at(lesson));
				assert.equal(await p.inputValue('.hw'), 'Не пропадёт');
				assert.deepEqual(await marksOf(second), [5]);
				assert.equal((await recorded(lesson))[0].homework, undefined, 'a draft never sends itself');
			},
			'requests fail'
		],
		[
			'a session that has run out deletes nothing, and she goes on with the stored pages until she signs in',
			async () => {
				await signIn('teacher', 'own');
				// The release before has left no token. The next session brings one.
				await p.evaluate(async () => (await window.lib('device')).amend((await window.lib('me')).me.person, {token: undefined}));
				network.turn('cut');
				await reopen();
				await ready(p);
				network.turn('up');
				await reopen();
				await until(p, async () => Boolean((await (await window.lib('device')).ownerRow()).token));
				await ready(p);
				await p.context().clearCookies();
				await reopen(at(lessons[1]));
				await ready(p);
				await begin(10);
				await press('4', 'Enter');
				await says(p, /^Войдите снова\. Ждёт 1 запись/);
				await p.waitForSelector('.old >> text=Вход закончился');
				await look(p, 'offline-run-out');
				await p.click('.old >> text="Войти"');
				await p.waitForSelector('text=Работать с сохранёнными страницами');
				await look(p, 'offline-signin');
				network.turn('cut');
				await p.click('text=Работать с сохранёнными страницами');
				await ready(p);
				network.turn('up');
				await p.click('.state');
				await school.signIn(p, 'teacher');
				await says(p, /Всё записано$/);
				assert.deepEqual(await marksOf({...lessons[1], slot: 10}), [4]);
				await p.waitForSelector('.old >> text=Вход закончился', {state: 'hidden'});
			},
			'requests fail'
		],
		[
			'a reason and a message say that they wait, so that she does not write them again',
			async () => {
				await signIn('teacher', 'own');
				network.turn('cut');
				await reopen('absences');
				await p.selectOption('.absences [aria-label=Причина]', 'ABSENCE_REASON_NOT_VALID');
				// Her press on the list would load this.
				await p.evaluate(async () => (await window.lib('store')).rest.load().then(() => {}));
				await p.click('.absences >> text="Записать"');
				await p.waitForSelector('.absences form >> text=Ждёт отправки');
				await look(p, 'offline-reason');
				await go('messages');
				await compose(p, 'Всем');
				await p.fill('textarea', 'Завтра собрание');
				await p.click('text="Отправить"');
				await p.waitForSelector('.says >> text=Ждёт отправки');
				await stored(p);
				await reopen('messages');
				await p.waitForSelector('.inbox a:has-text("Ждёт отправки") >> text=Завтра собрание');
				await look(p, 'offline-message');
				await p.click('.state');
				await p.waitForSelector('dialog h2 >> text=Что не записано');
				network.turn('up');
				await p.waitForSelector('dialog h2 >> text=Всё записано');
				await p.waitForSelector('.inbox a:has-text(" из ") >> text=Завтра собрание');
				assert.equal(await p.locator('.inbox a:has-text("Завтра собрание")').count(), 1);
			},
			'requests fail'
		],
		[
			'the page of a filter replaces neither the app nor its date, and a store that was closed opens again',
			async () => {
				await signIn('teacher', 'own');
				for (const status of [200, 302, 401, 403]) {
					network.instead = (request, answer) => {
						const headers = {'Content-Type': 'text/html', Date: 'Thu, 01 Jan 2099 00:00:00 GMT', Location: '/filter'};
						return answer.writeHead(request.url === '/filter' ? 200 : status, headers).end('<h1>Blocked</h1>');
					};
					await reopen(at(lessons[2]));
					await ready(p);
					await says(p, /^Нет связи со школой/);
					await p.waitForSelector('.old >> text=отвечает другая страница');
					assert.equal(await p.evaluate(async () => (await window.lib('dates')).today()), TODAY);
				}
				await look(p, 'offline-filter');
				// As an iPhone does it to an app in the background.
				await p.evaluate(() => {
					const {transaction} = IDBDatabase.prototype,
						closed = new Set();
					IDBDatabase.prototype.transaction = function closeOnce(...values) {
						if (!closed.has(this.name)) this.close();
						closed.add(this.name);
						return transaction.apply(this, values);
					};
				});
				await go(at(lessons[1]));
				await begin(9);
				await press('3', 'Enter');
				await says(p, /Ждёт 1 запись/);
				await stored(p);
				assert.equal(await count(p, 'entries'), 1);
				network.instead = null;
				await says(p, /Всё записано$/);
				assert.deepEqual(await marksOf({...lessons[1], slot: 9}), [3]);
			},
			'requests fail'
		],
		[
			'a shared computer keeps nothing readable, and gives the drafts back to their author alone',
			async () => {
				await signIn('teacher');
				const {key} = await (await p.request.get(`${network.address}api/session`)).json();
				await go('messages');
				await compose(p, 'Всем');
				await p.fill('textarea', 'Тайное письмо');
				const lesson = await markOffline(8),
					pupil = await p.locator('main tbody th').first().getAttribute('title'),
					author = await p.evaluate(async () => (await window.lib('me')).me.short);
				await p.fill('.hw', 'Тайное задание');
				await stored(p);
				await p.context().close();
				const rawKey = Buffer.from(key, 'base64'),
					secrets = ['Тайное письмо', 'Тайное задание', pupil, key, rawKey];
				// Whose entries wait is no secret, and shows that the search sees what is stored.
				assert.deepEqual(foundIn(profile, [author, ...secrets]), [author]);
				await reopen();
				await p.waitForSelector('h1 >> text=Нужна сеть');
				assert.equal(await count(p, 'pages'), 0);
				network.turn('up');
				await reopen();
				await school.signIn(p, 'class-teacher');
				await says(p, /^Всё записано$/);
				await signOut();
				await school.signIn(p, 'teacher');
				await says(p, /^Черновики: /);
				await go('messages');
				await openRow(p, 'Черновик');
				assert.equal(await p.inputValue('textarea'), 'Тайное письмо');
				await p.click('text="Отправить"');
				await p.waitForSelector('.says >> text=Тайное письмо');
				await says(p, /^Черновик: урок/);
				assert.deepEqual(await marksOf(lesson), [5]);
			},
			'requests fail'
		],
		[
			'a window that is marked as own after somebody else has signed in does not act in that name',
			async () => {
				await signIn('teacher');
				await go('account');
				await settled(p);
				// The window has not heard of that sign-in yet.
				const other = await school.visit('class-teacher');
				await p.context().addCookies(await other.context().cookies());
				await p.click('.own input');
				await p.waitForSelector('.own + [role=alert]:not(:empty)');
				const code = await p.evaluate(async () => (await window.lib('api')).fresh('GetAccess').catch(error => error.code));
				assert.equal(code, 16);
				await says(p, /^Войдите снова/);
			},
			'requests fail'
		],
		[
			'the status names a refusal, what waits and a draft together, and a silent journal is not a lost network',
			async () => {
				await signIn('teacher');
				const answerWith = (status, body) => {
					network.instead = (request, answer) => request.url.endsWith('/Append') && reply(answer, status, body);
				};
				await school.atLesson(witness, lessons[0].page.page, 7, {topic: ''});
				await school.catchUp(witness);
				await go(at({page: lessons[0].page, slot: 7}));
				answerWith(409, {code: 9, ru: 'Сейчас нельзя.'});
				await press('3', 'Enter');
				await says(p, /^Не записана 1 отметка$/);
				answerWith(503, {code: 14});
				await press('4', 'Enter', '5', 'Enter');
				await p.fill('.hw', 'Упр. 2');
				await says(p, /^Не записана 1 отметка\. Журнал не отвечает\. Ждут 2 записи\. Черновик: \S+$/);
				await p.evaluate(() => Object.defineProperty(navigator, 'vendor', {value: 'Apple Computer, Inc.'}));
				await p.click('.state');
				await p.waitForSelector('dialog >> text=Safari может стереть');
				await look(p, 'refused-list');
				network.instead = null;
				await p.waitForSelector('dialog >> text=Записано после ожидания');
				await p.click('dialog >> text=Убрать');
				await says(p, /^Черновик: урок \S+$/);
			},
			'requests fail'
		],
		[
			'a photo that the school does not take yet holds back no other class or day, and one that it refuses loses nothing',
			async () => {
				await signIn('teacher');
				const first = {page: lessons[1].page, slot: 11},
					refuseFiles = (status, body) => {
						network.instead = (request, answer) => request.url.includes('/files/') && reply(answer, status, body);
					};
				refuseFiles(429, {code: 8});
				await go(at(lessons[1]));
				await begin(first.slot);
				await press('y');
				await p.fill('.hw', 'Лист');
				await p.setInputFiles('input[type=file] >> nth=0', {name: 'лист.txt', mimeType: 'text/plain', buffer: Buffer.from('2 + 2')});
				await until(p, async () => (await window.lib('drafts')).all().some(draft => draft.files?.length));
				await p.click('text=Записать урок');
				await says(p, /Ждёт 1 запись$/);
				await go(at(lessons[2]));
				await begin(11);
				await school.sends(p, () => press('5', 'Enter'));
				assert.deepEqual([await marksOf({...lessons[2], slot: 11}), await recorded(first)], [[5], []]);
				// A full disk may refuse files for weeks. The journal answers these two at once, if it gets them.
				await p.evaluate(
					async ([page, days]) => {
						const {append} = await window.lib('store');
						window.later = days.map(day => append({role: 'ROLE_SUBJECT_TEACHER', what: 'Пусто', page, events: [{day}]}));
					},
					[first.page.page, [TODAY, TODAY + 1]]
				);
				await until(p, () => window.later[1].state === 'refused');
				assert.equal(await p.evaluate(() => window.later[0].state), 'waiting', 'it may build on the lesson');
				await p.evaluate(async () => window.later.forEach((await window.lib('store')).dismiss));
				refuseFiles(409, {code: 9, ru: 'Место кончилось.'});
				await says(p, /^Не записан 1 урок/);
				await p.click('.state');
				assert.match(await p.textContent('.waits.refused'), /Место.кончилось.*Лист/);
			},
			'requests fail'
		],
		[
			'a family sees its last diary with its time, and the status covers no tab',
			async () => {
				await signIn('guardian', 'own', PHONE);
				await go('week');
				const diary = await p.locator('main .subj').allTextContents();
				assert.ok(diary.length > 0);
				await go('messages');
				await settled(p);
				await compose(p, 'Классный руководитель');
				network.turn('cut');
				await p.fill('textarea', 'Умар болен');
				await p.click('text="Отправить"');
				await says(p, /Ждёт 1 запись/);
				await stored(p);
				await reopen('week', PHONE);
				await ready(p);
				await says(p, /^Нет связи со школой, данные на \d+:\d\d\. Ждёт 1 запись$/);
				assert.deepEqual(await p.locator('main .subj').allTextContents(), diary);
				await look(p, 'offline-family');
				const [band, tab] = await Promise.all([p.locator('.state').boundingBox(), p.locator('.bar nav a').last().boundingBox()]);
				assert.ok(band.y >= 0 && band.y + band.height <= tab.y, 'it is in sight, above the tabs');
				await reopen('', {...PHONE, daysLater: 1});
				await ready(p);
				await p.evaluate(() => location.assign('#/notices'));
				await p.waitForSelector('h1 >> text=Нужна сеть');
			},
			'requests fail'
		],
		[
			'a new release replaces the files, mixes none, and sends what the releases before it left waiting',
			async () => {
				await signIn('teacher', 'own');
				const lesson = await markOffline(6),
					releases = () => p.evaluate(() => [...(globalThis.releases || [])]),
					versions = () => p.evaluate(async () => (await caches.keys()).map(name => /@(\w+)/.exec(name)[1]));
				await p.fill('.hw', 'Старый черновик');
				await stored(p);
				// A row as the releases without drafts and files wrote it.
				const lessonHeld = {lesson: '7000555', page: lesson.page.page, slot: 5, topic: 'Из старой версии'},
					id = Buffer.from('an entry of old.').toString('base64'),
					events = [{day: TODAY, lessonHeld}],
					text = JSON.stringify({draft: {entryId: id, actor: {role: 'ROLE_SUBJECT_TEACHER'}, events}});
				await p.evaluate(
					async entry => {
						const vault = await window.lib('vault'),
							iv = crypto.getRandomValues(new Uint8Array(12)),
							data = await crypto.subtle.encrypt({name: 'AES-GCM', iv}, vault.keyInUse(), new TextEncoder().encode(JSON.stringify(entry)));
						await vault.ask('entries', 'put', {id: entry.id, person: (await window.lib('me')).me.person, name: 'У.', iv, data});
					},
					{id, n: 9, text, events, personal: [], what: 'Урок', due: 0, page: lesson.page.page, state: 'waiting'}
				);
				network.release = 'second';
				network.instead = request => request.url.endsWith('/Append') && request.socket.destroy();
				network.turn('up');
				await go('messages');
				assert.deepEqual(await releases(), [], 'the open window loads a screen of its own release');
				await takeRelease(p);
				network.turn('cut');
				await reopen();
				await ready(p);
				await says(p, /^Нет связи со школой\. Ждут 2 записи\. Черновик/);
				assert.deepEqual(await releases(), ['second']);
				assert.match(await p.getAttribute('script[type=module]', 'src'), /^@second\//);

				Object.assign(network, {release: 'third', instead: null});
				network.turn('up');
				await says(p, /^Черновик: /); // The week has read itself anew, so the age of its copy is gone.
				await takeRelease(p);
				await p.evaluate(() => location.assign('#/today'));
				await p.waitForFunction(() => globalThis.releases?.has('third') && document.querySelector('main')?.dataset.ready);
				assert.deepEqual([await releases(), await versions()], [['third'], ['second', 'third']]);
				assert.deepEqual(await marksOf(lesson), [5]);
				assert.equal((await recorded({...lesson, slot: 5}))[0].topic, 'Из старой версии');
				await go(at(lesson));
				assert.equal(await p.inputValue('.hw'), 'Старый черновик');
			},
			'requests fail'
		],
		[
			'Chromium finds nothing against installing it, and iOS has its icon',
			async () => {
				// The shell has no installer, and reports nothing.
				await signIn('guardian', '', {executablePath: '/usr/bin/chromium'});
				const devtools = await p.context().newCDPSession(p),
					report = async () => (await devtools.send('Page.getInstallabilityErrors')).installabilityErrors.map(e => e.errorId);
				assert.deepEqual(await report(), []);
				const icon = await p.request.get(await p.locator('link[rel=apple-touch-icon]').evaluate(link => link.href));
				assert.equal((await icon.body()).readUInt32BE(16), 180);
				await p.goto(`${network.address}help/`);
				assert.ok((await report()).length > 0, 'the report does find what is no app');
			},
			'requests fail' // Those of the browser that the test before has left open.
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await p?.context().close();
	network.close();
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
