// Persons of the lifelike school in browsers of their own, and what is true on every screen.
const assert = require('node:assert/strict');
const {randomBytes} = require('node:crypto');
const {readFileSync} = require('node:fs');
const {needs, run} = require('./runner.js');
const {alter, elapse, hold, launch, settled} = require('./windows.js');

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');
const PASSWORD = 'длинный пароль';
const PHONE = {viewport: {width: 360, height: 740}, hasTouch: true, isMobile: true};
// In the lifelike school: see school.sh.
const TODAY = 20261217;
const TRIES = 60;

// After a sign-in at a shared computer, she takes what her last session has left in the queue.
async function adoptQueue(p) {
	if (!(await p.locator('.state', {hasText: 'Проверьте записи'}).count())) return;
	assert.equal(await p.evaluate(() => localStorage.own), undefined, 'an own device asks nothing');
	await p.click('dialog .foreign > button');
	await p.evaluate(() => document.querySelector('dialog')?.close());
}

// output: what make run has printed, with the address and the codes.
async function open(output, launching) {
	const text = readFileSync(output, 'utf8');
	const address = /http:\/\/[\d.:]+\//.exec(text)[0];
	const codes = new Map([...text.matchAll(/^ {2}(\S+) +(\d{4}-\d{4}-\d{4})\b/gm)].map(m => [m[1], m[2]]));
	const people = [...codes.keys()];
	const windows = await launch(launching);
	const page = context => context.newPage();

	// The portal reads from any node, and a follower applies an entry a moment after the leader. A window knows the indexes of
	// its own entries alone. So before a test looks, it waits until that node has the entries of all windows.
	let newest = 0,
		applied = 0,
		reading = Promise.resolve();
	const knows = index => {
		newest = Math.max(newest, +index);
	};
	function note(answer) {
		if (!answer.ok() || !answer.url().endsWith('/Append')) return;
		const read = answer.json().then(body => knows(body.index));
		reading = Promise.allSettled([reading, read]);
	}
	async function catchUp(p) {
		await reading;
		const minIndex = newest;
		if (minIndex <= applied) return;
		const answer = await p.request.post(`${address}api/JournalService/GetAccess`, {data: {minIndex}});
		if (answer.ok()) applied = Math.max(applied, minIndex);
	}

	async function signIn(p, who, {adopts = true} = {}) {
		await p.fill('#n', who);
		await p.fill('#s', codes.get(who) || PASSWORD);
		await p.click('button[type=submit]');
		if (codes.has(who)) {
			await p.waitForSelector('text=Придумайте пароль');
			await p.fill('#s', PASSWORD);
			await p.fill('#a', PASSWORD);
			await p.click('button[type=submit]');
		}
		await p.waitForSelector('header.bar nav a');
		codes.delete(who);
		await ready(p);
		if (adopts) await adoptQueue(p);
	}
	// A browser window of this person, signed in, with the first screen.
	async function visit(who, options = {}) {
		const p = await windows.open(options);
		p.context().on('response', note);
		await p.goto(address);
		await signIn(p, who);
		return p;
	}
	// Opens the screen anew, also where it is open.
	const go = async (p, place) => {
		await catchUp(p);
		if (p.url().startsWith(address))
			await p.evaluate(hash => {
				delete document.querySelector('main')?.dataset.ready;
				if (location.hash === hash) dispatchEvent(new HashChangeEvent('hashchange'));
				else location.hash = hash;
			}, `#/${place}`);
		else await p.goto(`${address}#/${place}`);
		await ready(p);
	};
	// By the bar, or on a phone by the menu. Gives the id of the year.
	async function chooseYear(p, label) {
		await p.click((await p.isVisible('.bar .year')) ? '.bar .year summary' : '.me summary');
		await p.click(`.bar details[open] a:has-text("${label}")`);
		await ready(p);
		return p.url().split('?year=')[1];
	}
	const reload = async p => {
		await settled(p);
		await catchUp(p);
		await p.reload();
		await ready(p);
	};
	// A screen is there when nothing says any more that it is being opened.
	const ready = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
	const state = (p, text) =>
		p.waitForFunction(t => document.querySelector('.state')?.textContent.replace(/\s/g, ' ').includes(t), text);
	// Waits until the open screen is told of the newest entry, which must be about it.
	const hears = async p => {
		await reading;
		await p.waitForFunction(index => window.probe.heard >= index, newest);
	};
	// The events that act() records, when the screen has been drawn anew after them.
	async function sends(p, act) {
		const [answer] = await Promise.all([p.waitForResponse(r => r.url().endsWith('/Append') && r.status() < 500), act()]);
		assert.equal(answer.status(), 200, await answer.text());
		await p.waitForFunction(() => !window.probe.isFormBusy);
		await settled(p);
		return answer.request().postDataJSON().draft.events;
	}
	// The teacher begins a lesson of today on the open page. The column of lesson 12 is the last one of today.
	async function begin(teacher, slot = 12) {
		if (!(await teacher.isVisible('text=Начать урок'))) await teacher.click('.panel summary >> text=Добавить урок');
		await teacher.selectOption('[aria-label="Номер урока"]', String(slot));
		await teacher.click('text=Начать урок');
	}
	// The pupil's cell in the last column of today.
	const cell = (p, pupil) =>
		p
			.locator('tr', {has: p.locator(`th[title="${pupil}"]`)})
			.locator('td.today')
			.last();
	// As a script in the page would ask: {status, body}.
	const ask = async (p, call, request) => {
		await catchUp(p);
		return p.evaluate(
			async ([path, body]) => {
				const answer = await fetch(`/api/${path}`, {method: 'POST', headers: {'Content-Type': 'application/json'}, body});
				return {status: answer.status, body: await answer.json()};
			},
			[`JournalService/${call}`, JSON.stringify(request)]
		);
	};
	// personal: texts about persons, which the event names by their number. While the outcome is unknown, it is sent again.
	const record = async (p, role, event, personal = []) => {
		const request = {draft: {entryId: randomBytes(16).toString('base64'), actor: {role}, events: [event]}, personal};
		for (let tries = 1; ; tries++) {
			const answer = await ask(p, 'Append', request);
			if (answer.status === 200) knows(answer.body.index);
			if (answer.status < 500) return answer;
			if (tries === TRIES) throw new Error(`waited in vain for the outcome of an entry: ${JSON.stringify(answer)}`);
			await p.waitForTimeout(1000);
		}
	};
	// The first page of the teacher on which the guardian's child is.
	async function pageOf(teacher, guardian) {
		const [{pupil}] = (await ask(guardian, 'GetAccess', {})).body.grants;
		for (const {page} of (await ask(teacher, 'ListPages', {})).body.pages) {
			const {pupils} = (await ask(teacher, 'GetPage', {page, fromDay: TODAY, toDay: TODAY})).body;
			if (pupils.some(p => p.person === pupil)) return page;
		}
		return assert.fail('the teacher does not teach this child');
	}
	// Records what a lesson of today still lacks: itself, this homework, and the roll call unless exceptions is null. Opens
	// it, and gives its id.
	async function atLesson(teacher, page, slot, {topic = 'Дроби', exceptions = [], homework} = {}) {
		const {lessons = []} = (await ask(teacher, 'GetPage', {page, fromDay: TODAY, toDay: TODAY})).body,
			held = lessons.find(l => l.slot === slot),
			lesson = held?.lesson || `7000000${slot}`;
		for (const event of [
			!held && {lessonHeld: {lesson, page, slot, topic}},
			exceptions && !held?.attendanceTaken && {attendanceTaken: {lesson, exceptions}},
			homework && !held?.homework && {homeworkSet: {lesson, ...homework}}
		].filter(Boolean)) {
			const {status, body} = await record(teacher, 'ROLE_SUBJECT_TEACHER', {day: TODAY, ...event});
			assert.equal(status, 200, body.message);
		}
		await go(teacher, `page/${page}/${TODAY}/${slot}`);
		return lesson;
	}
	// The id of who is signed in there.
	const person = p => p.evaluate(async () => (await (await fetch('/api/session')).json()).person);
	// What a role's first page takes: [{who, bytes, ms, busy}]. bytes: as sent, without answers of the journal. ms: from the
	// address to the screen. busy: ms of the processor, which do not tell how busy the machine is. Medians of so many loads.
	async function firstPages(loads) {
		const all = [],
			median = list => Math.round(list.sort((a, b) => a - b)[loads >> 1]);
		for (const who of people) {
			const p = await visit(who),
				devtools = await p.context().newCDPSession(p),
				clock = [],
				processor = [];
			await devtools.send('Performance.enable', {timeDomain: 'threadTicks'});
			const spent = async () =>
				(await devtools.send('Performance.getMetrics')).metrics.find(m => m.name === 'TaskDuration').value * 1000;
			for (let i = 0; i < loads; i++) {
				await p.goto('about:blank');
				const before = await spent();
				await p.goto(address);
				const shown = () => document.querySelector('main')?.dataset.ready === location.hash && performance.now();
				clock.push(await (await p.waitForFunction(shown)).jsonValue());
				const after = await spent();
				processor.push(after - (before < after ? before : 0));
			}
			const one = {who, bytes: await bytes(p), ms: median(clock), busy: median(processor)};
			all.push(one);
			console.log(`     the first page of the ${who}: ${one.bytes} bytes, ${one.ms} ms, ${one.busy} ms of the processor`);
			await p.context().close();
		}
		return all;
	}
	const endpoints = /ZHURNAL_ENDPOINTS=(\S+)/.exec(text)?.[1];
	return {
		windows,
		address,
		endpoints,
		visit,
		page,
		signIn,
		go,
		chooseYear,
		reload,
		ready,
		state,
		knows,
		catchUp,
		hears,
		sends,
		begin,
		pageOf,
		atLesson,
		cell,
		ask,
		record,
		person,
		firstPages,
		close: windows.close
	};
}

// The size of all files that the page has loaded, as they were sent.
async function bytes(p) {
	const sizes = await p.evaluate(() =>
		performance.getEntriesByType('resource').map(r => (r.name.includes('/api/') ? 0 : r.encodedBodySize))
	);
	return sizes.reduce((a, b) => a + b);
}

// What is wrong for people with a screen reader, a keyboard alone or weak eyes; and what is wider than the screen.
// tags: other tags of axe-core, such as 'wcag22aa' for the size of targets.
async function flaws(p, ...tags) {
	await p.waitForLoadState();
	await settled(p);
	if (!(await p.evaluate(() => 'axe' in window))) await p.evaluate(axe);
	const found = await p.evaluate(more => window.axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'best-practice', ...more]}), tags);
	const wide = await p.evaluate(() => document.documentElement.scrollWidth - innerWidth);
	return [
		...found.violations.map(
			v =>
				`${v.id}: ${v.nodes
					.slice(0, 3)
					.map(n => `${n.target.join(' ')} ${n.failureSummary.split('\n')[1] || ''}`)
					.join('; ')}`
		),
		...(wide > 0 ? [`${wide} px too wide`] : [])
	];
}

/**
 * Fails if the open screen has a flaw on a phone or on a wide screen, light or dark. The window gets its size back.
 * @param {import('playwright-core').Page} p
 * @param {string} name of the screen, for the failure
 */
async function checkScreen(p, name) {
	const before = p.viewportSize(),
		wrong = [];
	for (const size of [PHONE.viewport, {width: 1920, height: 1080}]) {
		await p.setViewportSize(size);
		for (const colorScheme of ['dark', 'light']) {
			await p.emulateMedia({colorScheme});
			wrong.push(...(await flaws(p)).map(flaw => `${name}, ${size.width} px, ${colorScheme}: ${flaw}`));
		}
	}
	await p.setViewportSize(before);
	assert.deepEqual(wrong, []);
}

module.exports = {open, adoptQueue, bytes, flaws, checkScreen, run, needs, settled, elapse, hold, alter, PHONE, PASSWORD};
