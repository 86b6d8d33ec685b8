// node other_browsers.js OUTPUT: the main steps in WebKit, the engine of Safari, and in Firefox. Chromium looks at the journal.
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {writeFileSync} = require('node:fs');
const {createServer} = require('node:http');
const {dirname, join} = require('node:path');
const {cameraPhoto, hasMetadata} = require('./camera.js');
const {ENTER, inBrowser} = require('./drivers.js');
const {photosOf, wantPhotos} = require('./handing_in_lib.js');
const {open, run, PASSWORD} = require('./lib.js');
const {startNetwork} = require('./network.js');

const [TODAY, ALGEBRA, PHYSICS] = [20261118, '514', '516'];
const ready = p => p.until(() => document.querySelector('main')?.dataset.ready === location.hash);
const shows = (p, selector, pattern) =>
	p.until((where, source) => new RegExp(source).test(document.querySelector(where)?.textContent.replace(/\s/g, ' ')), selector, pattern.source);

/** Another site. As Firefox's proxy it passes nothing on. */
async function startSite() {
	const site = createServer((request, answer) => answer.writeHead(200, {'Content-Type': 'text/html'}).end('<h1>Another site</h1>'));
	await once(site.listen(0, '127.0.0.1'), 'listening');
	return site;
}

(async () => {
	const school = await open(process.argv[2]),
		network = await startNetwork(school.address),
		site = await startSite(),
		options = {binary: process.env.MINI_BROWSER, port: Number(process.env.DRIVER_PORT), proxyPort: site.address().port};
	let witness;
	async function setUp() {
		witness = await school.visit('lapina');
		for (const who of ['mother', 'pupil']) await (await school.visit(who)).context().close();
	}
	async function signIn(p, who, isOwn = false) {
		network.turn('up');
		await p.goto(network.address);
		await p.type('#n', who);
		if (isOwn) await p.click('.own input');
		await p.type('#s', PASSWORD + ENTER);
		await shows(p, 'header.bar nav', /Сообщения/);
		await ready(p);
	}
	/** As a link does it, so that the browser may freeze the page that it leaves. */
	async function follow(p, address) {
		await p.evaluate(href => location.assign(href), address);
		await p.until(href => location.href === href && document.readyState === 'complete', address);
	}
	/** A new lesson of today. mark() types into its row, and has() waits until the journal has exactly these marks. */
	async function lessonIn(p, page, slot) {
		const lessonHeld = {lesson: `${page}00${slot}`, page, slot, topic: 'Дроби'},
			address = `${network.address}#/page/${page}/${TODAY}/${slot}`;
		assert.equal((await school.record(witness, 'ROLE_SUBJECT_TEACHER', {day: TODAY, lessonHeld})).status, 200);
		const read = async () => (await school.ask(witness, 'GetPage', {page, fromDay: TODAY, toDay: TODAY})).body.lessons.find(l => l.slot === slot);
		return {
			open: () => follow(p, address).then(() => ready(p)),
			async mark(row, number) {
				await p.evaluate(n => ([...document.querySelectorAll(`main tbody tr:nth-child(${n}) td.today`)].at(-1).id = 'cell'), row);
				await p.click('#cell');
				await p.press(number + ENTER);
				await p.evaluate(() => document.querySelector('#cell')?.removeAttribute('id'));
			},
			async has(...numbers) {
				await shows(p, '.state', /записано$/);
				assert.deepEqual((await read()).marks?.map(m => m.mark.number).sort(), numbers);
			}
		};
	}
	async function leaveAndReturn(p, lesson) {
		await follow(p, `http://localhost:${site.address().port}/`);
		await shows(p, 'h1', /Another site/);
		await lesson.open();
	}

	const stories = {
		async 'at a shared computer a teacher saves a mark, visits another site, and saves again'(p, page) {
			await signIn(p, 'lapina');
			const lesson = await lessonIn(p, page, 8);
			await lesson.open();
			await lesson.mark(1, 4);
			await lesson.has(4);
			await leaveAndReturn(p, lesson);
			await lesson.mark(2, 5);
			await lesson.has(4, 5);
		},
		async 'a personal device starts without a network, keeps a mark over a reload, and saves again after another site'(p, page) {
			const lesson = await lessonIn(p, page, 9);
			async function reload() {
				await p.evaluate(() => {
					delete document.querySelector('main').dataset.ready;
					location.reload();
				});
				await ready(p);
			}
			await signIn(p, 'lapina', true);
			await lesson.open();
			await p.until(() => navigator.serviceWorker.controller !== null);
			network.turn('cut');
			await reload();
			await lesson.mark(1, 3);
			await shows(p, '.state', /^Нет связи со школой\. Ждёт 1 запись/);
			// The page asks before it is left, until the mark is stored.
			await p.until(() => dispatchEvent(new Event('beforeunload', {cancelable: true})));
			await reload();
			await shows(p, '.state', /^Нет связи со школой\. Ждёт 1 запись/);
			network.turn('up');
			await lesson.has(3);
			await leaveAndReturn(p, lesson);
			await lesson.mark(2, 5);
			await lesson.has(3, 5);
		},
		async 'a mother reads the diary'(p) {
			await signIn(p, 'mother');
			await follow(p, `${network.address}#/week/101`);
			await shows(p, 'main', /Алгебра.*№ 498, 505/);
		},
		async 'a pupil hands in a photo, which arrives upright and without its metadata'(p, page) {
			const work = await wantPhotos(school, witness, {page, slot: 10, text: 'Задача 7'}),
				path = join(dirname(process.argv[2]), 'IMG_20261118_183000.jpg');
			writeFileSync(path, await cameraPhoto(witness));
			await signIn(p, 'pupil');
			await follow(p, `${network.address}#/task/101/${work.work}/${TODAY}`);
			await p.type('input[type=file]', path);
			await shows(p, '.task h2', /1 фото/);
			await p.click('.task .go');
			await shows(p, '.verdict', /Сдано/);
			const [photo] = await photosOf(school, witness, work);
			assert.deepEqual([photo.width, photo.height, photo.isTopRed, hasMetadata(photo.bytes)], [1200, 1600, true, false]);
		}
	};
	const tests = Object.entries({WebKit: ALGEBRA, Firefox: PHYSICS}).flatMap(([name, page]) =>
		Object.entries(stories).map(([story, act]) => [
			`${name}: ${story}`,
			() =>
				inBrowser(name, options, p =>
					act(p, page).catch(async error => {
						console.log(await p.evaluate(() => `${location.href}\n${document.body.innerText}`).catch(String));
						throw error;
					})
				)
		])
	);
	const isGood = await run(tests, school.windows, setUp);
	network.close();
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
