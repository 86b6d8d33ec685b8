// node round_trips.js OUTPUT: with the files stored, a first screen needs two round trips, and without them four. The school is
// in test_evening.py.
//
// No clock counts here. All answers are held back, and given in waves. A request that waits for an answer of its own wave never
// comes, and a screen that needs a further wave is never drawn.
const assert = require('node:assert/strict');
const {hold, open, run, settled, PASSWORD, PHONE} = require('./lib.js');
const {hasWorker, installHelpers, isPrepared, startNetwork} = require('./network.js');

const [UMAR, OTHER] = ['101', '203'];
const TODAY = 20261118;
const READS = /\/api\/(?!.*WatchChanges)/;
const START = ['session?start'];
const FOUR_WEEKS = 'GetDiary 1102–1129';
const ofEachChild = (...reads) => [...reads, ...reads, ...reads];
const familyWave = diary => [...ofEachChild(diary, 'GetPerson', 'ListAbsences'), 'ListMessages'];
const OF_LESSON = ['GetControl', 'GetPage', 'GetTimetable', 'GetTimetable'];
const TEACHER_WAVE = ['GetControl', 'GetTimetable', 'ListAbsences', 'ListMessages', 'ListPages', 'ListSessions'];

function nameOf(request) {
	const name = request.url().replace(/.*\/api\/(\w+Service\/)?/, ''),
		{name: report, fromDay, toDay} = request.postDataJSON() || {};
	return name === 'GetDiary' ? `${name} ${fromDay % 10000}–${toDay % 10000}` : name === 'RunReport' ? report : name;
}

(async () => {
	const school = await open(process.argv[2]),
		network = await startNetwork(school.address),
		{ready} = school;
	let deputy, shared, phone;
	async function windowWithFiles(options) {
		const p = await school.windows.open({serviceWorkers: 'allow', ...options});
		await p.addInitScript(installHelpers);
		// An own device would show its copies after 2.5 seconds.
		await p.addInitScript(() => {
			const later = setTimeout;
			window.setTimeout = (act, ms, ...values) => (ms === 2500 ? 0 : later(act, ms, ...values));
		});
		await p.goto(network.address);
		await hasWorker(p);
		return p;
	}
	/** The screen is drawn after these waves. Then come the later ones, and nothing else. The page's address never answers. */
	async function inWaves(p, act, waves, {isDrawn = () => ready(p), later = []} = {}) {
		const asked = [],
			note = request => READS.test(request.url()) && asked.push(nameOf(request));
		await settled(p);
		network.instead = request => request.url === '/';
		const held = await hold(p, READS);
		async function answer(wave) {
			const routes = [];
			while (routes.length < wave.length) routes.push(await held.next().catch(() => assert.fail(`${wave}: only ${asked} came`)));
			assert.deepEqual(routes.map(route => nameOf(route.request())).sort(), [...wave].sort());
			await Promise.all(routes.map(route => route.continue()));
		}
		p.on('request', note);
		await act();
		for (const wave of waves) await answer(wave);
		await isDrawn();
		for (const wave of later) await answer(wave);
		await held.end();
		await settled(p);
		p.off('request', note);
		await p.unrouteAll();
		network.instead = null;
		assert.deepEqual(asked.sort(), [...waves, ...later].flat().sort());
	}
	/**
	 * A browser with a session and no files draws the screen after the page, the frame, the screen's files, and these waves of
	 * reads. What else it asks for is never answered.
	 */
	async function opensCold(who, hash, screen, waves) {
		const signedIn = await school.visit(who),
			p = await school.windows.open({storageState: {cookies: await signedIn.context().cookies(), origins: []}}),
			held = await hold(p, /./),
			waiting = [],
			loaded = [];
		async function arrival(name) {
			const isIt = route => nameOf(route.request()) === name;
			while (!waiting.some(isIt)) waiting.push(await held.next().catch(() => assert.fail(`${name} was not asked for in its wave`)));
			return waiting.findIndex(isIt);
		}
		async function answer(wave) {
			const routes = [];
			for (const name of wave) routes.push(...waiting.splice(await arrival(name), 1));
			loaded.push(...wave);
			await Promise.all(routes.map(route => route.continue()));
		}
		async function newFiles() {
			const named = await p.$$eval('script, link[rel=modulepreload], link[rel=stylesheet]', all => all.map(el => el.src || el.href));
			return named.filter(url => !loaded.includes(url));
		}
		await Promise.all([p.goto(school.address + hash, {waitUntil: 'commit'}), answer([school.address])]);
		await p.waitForSelector('body script', {state: 'attached'});
		const frame = await newFiles(),
			module = new URL(`screens/${screen}.js`, frame.find(url => url.endsWith('/app.js'))).href;
		await answer([...frame, ...START]);
		await arrival(module);
		await answer([module, ...(await newFiles())]);
		for (const wave of waves) await answer(wave);
		await ready(p);
		assert.deepEqual(loaded.filter(url => /\/(talk\/|checking\/|task\.|files\.js|file_picker\.js)/.test(url)), []);
	}
	const restart = p => async () => {
		await p.evaluate(() => history.replaceState(null, '', '#/'));
		await p.reload();
	};
	const turnTo = (p, place) => () => p.evaluate(hash => location.assign(hash), `#/${place}`);
	async function atSharedComputer(who) {
		await shared.click('.me summary');
		await shared.click('.me >> text=Выйти');
		await shared.waitForSelector('#n');
		if (who) await school.signIn(shared, who);
	}
	async function record(event) {
		const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event});
		assert.equal(status, 200, body.message);
	}
	async function setUp() {
		network.instead = null;
		[deputy, shared, phone] = [await school.visit('deputy'), await windowWithFiles(), await windowWithFiles(PHONE)];
		await phone.check('.own input');
		await school.signIn(phone, 'mother');
		await isPrepared(phone);
		await school.signIn(shared, 'mother');
	}

	const tests = [
		['without its files a family needs four round trips', () => opensCold('mother', '', 'home', [ofEachChild(FOUR_WEEKS, 'GetPerson')])],
		[
			'without her files a teacher needs five, with the lesson beside her week',
			() => opensCold('lapina', '', 'today', [['GetControl', 'GetTimetable', 'ListPages'], OF_LESSON])
		],
		[
			'without their files a class teacher, a deputy and a secretary need four',
			async () => {
				await opensCold('lapina', '#/class', 'class', [['GetClass']]);
				await opensCold('deputy', '', 'control', [['GetControl', 'GetTimetable', 'GetTimetable', 'GetTimetable', 'ListPersons', 'ListPersons']]);
				await opensCold('secretary', '', 'people', [['ListPersons']]);
			}
		],
		[
			'all children of a family, on its own device and on a shared computer',
			async () => {
				for (const p of [phone, shared]) {
					await inWaves(p, restart(p), [START, familyWave(FOUR_WEEKS)]);
					assert.match(await p.innerText('main'), /498, 505/);
				}
				assert.deepEqual(await shared.evaluate(() => window.rows('pages')), []);
			}
		],
		[
			'«Дневник» does not read again the weeks around its own, unless the window has heard of a change',
			async () => {
				await inWaves(shared, turnTo(shared, `week/${UMAR}`), [['GetDiary 1116–1122', 'ListMessages']]);
				await record({lessonCancelled: {page: '515', slot: 4}, day: 20261119});
				await school.hears(shared);
				const next = ['GetDiary 1123–1129', 'ListMessages'];
				await inWaves(shared, turnTo(shared, `week/${UMAR}/20261123`), [next], {later: [['GetDiary 1130–1206']]});
				const last = ['GetDiary 1116–1122', 'ListMessages'];
				await inWaves(shared, turnTo(shared, `week/${UMAR}/${TODAY}`), [last], {later: [['GetDiary 1109–1115']]});
			}
		],
		[
			'a sign-in brings the same as a start',
			async () => {
				await atSharedComputer();
				await shared.fill('#n', 'mother');
				await shared.fill('#s', PASSWORD);
				const how = {isDrawn: () => shared.waitForSelector('.diary')};
				await inWaves(shared, () => shared.click('button[type=submit]'), [START, [...ofEachChild(FOUR_WEEKS, 'ListAbsences'), 'ListMessages']], how);
			}
		],
		[
			'a portal of an older release brings nothing, and the page asks by itself',
			async () => {
				await deputy.route('**/api/session?start', route => route.continue({url: `${school.address}api/session`}));
				await school.reload(deputy);
				assert.match(await deputy.innerText('.me'), /Хасанова/);
			}
		],
		[
			'a teacher’s week; only the lesson beside it follows, and her page reads nothing of the start',
			async () => {
				await atSharedComputer('lapina');
				await inWaves(shared, restart(shared), [START, TEACHER_WAVE], {isDrawn: () => shared.waitForSelector('.plan'), later: [OF_LESSON]});
				await inWaves(shared, turnTo(shared, 'page'), [['ListAbsences', 'ListMessages', 'ListPages'], OF_LESSON], {later: [['ListAbsences']]});
			}
		],
		[
			'«Школа сегодня» with all its reports, also while a teacher is away',
			async () => {
				await record({staffAway: {person: OTHER, fromDay: TODAY, toDay: 20261119}});
				await atSharedComputer('deputy');
				const reads = ['GetControl', 'ListAbsences', 'ListFiles', 'ListMessages', 'ListSessions', 'school', 'GetTimetable', 'GetTimetable', 'GetTimetable', 'ListPersons', 'ListPersons'],
					reports = ['absent', 'attendance', 'gaps', 'results_counts', 'silent_days'],
					isDrawn = () => shared.waitForSelector('.desk:has(table.absent):has-text("Бисултанов"):not(:has-text("Считается"))');
				await inWaves(shared, restart(shared), [START, [...reads, ...reports]], {isDrawn});
			}
		],
		[
			'a secretary',
			async () => {
				await atSharedComputer('secretary');
				await inWaves(shared, restart(shared), [START, ['ListMessages', 'ListPersons', 'ListSessions']]);
			}
		],
		[
			'before holidays a family gets the first week after them at once',
			async () => {
				await turnTo(phone, 'account')();
				await ready(phone);
				for (const day of [19, 20, 23, 24, 25, 26, 27]) await record({day: 20261100 + day, calendarDaySet: {noLessons: true}});
				await school.catchUp(deputy);
				const fiveWeeks = 'GetDiary 1102–1206';
				await inWaves(phone, restart(phone), [START, familyWave(fiveWeeks)]);
				assert.match(await phone.innerText('main'), /Умар\sна\s30\sноября/);
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	network.close();
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
