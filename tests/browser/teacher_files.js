// The tests of teacher.js about files in homework.
const assert = require('node:assert/strict');
const {createHash, randomBytes} = require('node:crypto');
const {readFileSync} = require('node:fs');
const {cameraPhoto, exif} = require('./camera.js');
const {checkScreen, needs, settled} = require('./lib.js');

const TODAY = 20261217,
	ROLE = 'ROLE_SUBJECT_TEACHER',
	BINARY = 'application/octet-stream';
const hashOf = (bytes, as) => createHash('sha256').update(bytes).digest(as);
const named = (name, bytes) => ({name, sha256: hashOf(bytes, 'base64'), size: bytes.length});

module.exports = (school, window) => {
	const {visit, go, ask, sends, address} = school;
	const choose = (name, buffer, mimeType = BINARY) => window().setInputFiles('input[type=file]', {name, mimeType, buffer}),
		put = (p, data, role = ROLE, type = BINARY) =>
			p.request.post(`${address}api/files/${role}`, {data, headers: {'Content-Type': type}});
	async function get(p, bytes, role) {
		await school.catchUp(p);
		return p.request.get(`${address}api/files/${hashOf(bytes, 'hex')}/${role}`);
	}
	// The page of the guardian's child, and one of another class.
	let own, other;
	async function findPages() {
		const guardian = await visit('guardian'),
			deputy = await visit('deputy'),
			{facts} = (await ask(deputy, 'GetSchool', {})).body,
			{pages} = (await ask(window(), 'ListPages', {})).body;
		own = await school.pageOf(window(), guardian);
		const {classId} = facts.flatMap(f => f.event.classFormed || []).find(c => pages.every(p => p.grade !== c.grade));
		other = (await ask(deputy, 'ListPages', {classId})).body.pages.find(p => p.classId === classId).page;
		const teachingAssigned = {teacher: await school.person(window()), page: other, fromDay: 20261215};
		assert.equal((await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, teachingAssigned})).status, 200);
		await school.reload(window());
		return guardian;
	}
	// A lesson of yesterday, which no other test writes in.
	async function lessonOn(page, slot, attachments) {
		const lesson = `72000${page === own ? 1 : 2}${slot}`;
		for (const event of [
			{lessonHeld: {lesson, page, slot, topic: 'Дроби'}},
			attachments && {homeworkSet: {lesson, text: 'В файле', dueDay: TODAY, attachments}},
			{attendanceTaken: {lesson}}
		].filter(Boolean))
			assert.equal((await school.record(window(), ROLE, {day: 20261215, ...event})).status, 200);
		await go(window(), `page/${page}/20261215/${slot}`);
		if (!attachments) await window().click('text=Записать задание');
	}
	const sheet = randomBytes(10 << 20);

	return [
		[
			'a photo is shrunk, turned upright and loses its place and time',
			async () => {
				const teacher = window(),
					guardian = await findPages(),
					photo = await cameraPhoto(teacher);
				await lessonOn(own, 9);
				await choose('IMG_20261217_104200.jpg', photo, 'image/jpeg');
				await teacher.waitForSelector('form .file img');
				await checkScreen(teacher, 'a form with a photo');
				const [{homeworkSet}] = await sends(teacher, () => teacher.click('text=Записать урок')),
					[{name, sha256}] = homeworkSet.attachments;
				assert.deepEqual([name, homeworkSet.text], ['Фото.jpg', 'Задание на фото']);
				await school.catchUp(guardian);
				const answer = await guardian.request.get(
						`${address}api/files/${Buffer.from(sha256, 'base64').toString('hex')}/ROLE_GUARDIAN`
					),
					bytes = await answer.body();
				assert.deepEqual([answer.headers()['content-type'], answer.headers()['cache-control']], ['image/jpeg', 'no-store']);
				for (const trace of ['Exif', '2026:12:17'])
					assert.deepEqual([photo.includes(trace), bytes.includes(trace)], [true, false]);

				await school.reload(teacher);
				const [width, height, red, , blue] = await teacher.locator('dd .file img').evaluate(img => {
					const pen = new OffscreenCanvas(img.naturalWidth, img.naturalHeight).getContext('2d');
					pen.drawImage(img, 0, 0);
					return [img.naturalWidth, img.naturalHeight, ...pen.getImageData(1100, 100, 1, 1).data];
				});
				assert.deepEqual([width, height, red > 200, blue < 50], [1200, 1600, true, true]);
				await teacher.click('dd .picture');
				await teacher.waitForSelector('dialog img');
				await checkScreen(teacher, 'an enlarged photo');
				await teacher.keyboard.press('Escape');
				// A long screenshot stays wide enough to be read.
				const long = await teacher.evaluate(async () => {
					const {prepare} = await import(new URL('lib/files.js', document.querySelector('script[type=module]').src).href),
						canvas = new OffscreenCanvas(1080, 9000);
					canvas.getContext('2d');
					const picture = await createImageBitmap((await prepare(new File([await canvas.convertToBlob()], 'a.png'))).blob);
					return [picture.width, picture.height];
				});
				assert.deepEqual(long, [900, 7500]);
			}
		],
		[
			'a file that is too large or a photo that cannot be read is refused at once; a failed upload keeps the text',
			async () => {
				needs('a photo is shrunk');
				const teacher = window();
				let uploads = 0,
					answer = {status: 409, json: {code: 9, ru: 'У школы кончилось место для файлов.'}};
				await teacher.route('**/api/files/ROLE*', route => {
					uploads++;
					return answer ? route.fulfill(answer) : route.continue();
				});
				await lessonOn(other, 9);
				await teacher.fill('.hw', 'Решить лист');
				for (const [name, bytes, why] of [
					['Учебник.pdf', Buffer.alloc((10 << 20) + 1), /чуть больше разрешённых 10.МБ/],
					['photo.dat', Buffer.concat([Buffer.from('\0\0\0\x18ftypheic'), exif()]), /место.и.время.съёмки/],
					['Пусто.txt', Buffer.alloc(0), /пустой/]
				]) {
					await choose(name, bytes);
					await teacher.locator('form > .bad', {hasText: why}).waitFor();
				}
				assert.equal(uploads, 0);
				await choose('Лист <b>1.pdf', sheet);
				await teacher.waitForSelector('.upload.bad >> text=/кончилось место/');
				await teacher.click('text=Записать урок');
				await teacher.waitForSelector('form > .bad >> text=/Файл.не.загружен/');
				answer = {status: 503, json: {code: 14}};
				await teacher.click('.upload >> text=Повторить');
				await teacher.waitForSelector('.upload.warn');
				assert.equal(await teacher.inputValue('.hw'), 'Решить лист');
				answer = null;
				await teacher.click('.upload >> text=Повторить');
				await teacher.waitForSelector('.upload', {state: 'hidden'});
				const [{homeworkSet}] = await sends(teacher, () => teacher.click('text=Записать урок'));
				assert.deepEqual([homeworkSet.text, homeworkSet.attachments[0].sha256], ['Решить лист', hashOf(sheet, 'base64')]);
				assert.equal(uploads, 3, 'a file that is at the school is not sent again with its entry');

				await school.reload(teacher);
				const [saved] = await Promise.all([teacher.waitForEvent('download'), teacher.click('.body dd .file .link')]);
				assert.ok(readFileSync(await saved.path()).equals(sheet));
			},
			'requests fail'
		],
		[
			'a download that breaks goes on where it was, also after a time without a network',
			async () => {
				needs('a file that is too large');
				const teacher = window();
				await school.reload(teacher);
				// The first answer breaks after 1,000 bytes, and the second request finds no network.
				await teacher.evaluate(() => {
					const real = fetch,
						ranges = (globalThis.ranges = []);
					globalThis.fetch = async (path, options) => {
						if (!`${path}`.startsWith('api/files/') || ranges.push(options.headers.Range || '') > 2) return real(path, options);
						if (ranges.length === 2) throw TypeError('no network');
						const answer = await real(path, options),
							pieces = [new Uint8Array(await answer.arrayBuffer(), 0, 1000)],
							pull = stream => (pieces.length ? stream.enqueue(pieces.pop()) : stream.error(TypeError('broken')));
						return new Response(new ReadableStream({pull}, {highWaterMark: 0}), answer);
					};
				});
				await teacher.click('.body dd .file .link');
				const [saved] = await Promise.all([teacher.waitForEvent('download'), teacher.click('dd .file >> text=Повторить')]);
				assert.ok(readFileSync(await saved.path()).equals(sheet));
				assert.deepEqual(await teacher.evaluate(() => globalThis.ranges), ['', 'bytes=1000-', 'bytes=1000-']);
			}
		],
		[
			'a parent of another class cannot fetch a file by its hash, and uploads only photos and PDFs',
			async () => {
				needs('a file that is too large');
				const guardian = await visit('guardian'),
					stranger = await school.windows.open(),
					status = async answer => (await answer).status();
				assert.equal(await status(get(window(), sheet, ROLE)), 200);
				const [refused, unknown] = await Promise.all(
					[sheet, 'no such file'].map(bytes => get(guardian, bytes, 'ROLE_GUARDIAN'))
				);
				assert.deepEqual([refused.status(), (await refused.json()).ru], [404, (await unknown.json()).ru]);
				for (const role of [ROLE, 'ROLE_HEAD', 'ROLE_UNSPECIFIED'])
					assert.ok([403, 404].includes(await status(get(guardian, sheet, role))), role);
				assert.equal(await status(get(stranger, sheet, ROLE)), 401);

				assert.equal(await status(put(stranger, 'x')), 401);
				assert.equal(await status(put(guardian, 'x', 'ROLE_GUARDIAN')), 400);
				assert.equal(await status(put(guardian, 'x')), 403);
				assert.equal(await status(put(window(), 'x', ROLE, 'text/plain')), 400, 'a form of another site can send this type');
				assert.equal(await status(put(window(), Buffer.alloc((10 << 20) + 1))), 413);
				for (const path of ['', 'ab/ROLE_HEAD', `${hashOf(sheet, 'hex')}`, `${hashOf(sheet, 'hex')}/x`])
					assert.equal(await status(window().request.get(`${address}api/files/${path}`)), 400, path);
				for (const method of ['PutFile', 'GetFile', 'GetFileUse'])
					assert.equal(await status(window().request.post(`${address}api/FileService/${method}`, {data: {}})), 501);
			}
		],
		[
			'an HTML or SVG file cannot run, whatever it is called and however it is opened',
			async () => {
				needs('a photo is shrunk');
				const teacher = window(),
					script = '<script>localStorage.ran = 1</script>',
					files = [
						['page.html', `<!doctype html>${script}`],
						['page.jpg', `<html>${script}`],
						['drawing.png', `<svg xmlns="http://www.w3.org/2000/svg">${script}</svg>`],
						['a"\r\nSet-Cookie: x=1; .svg', `<?xml version="1.0"?><svg xmlns="http://www.w3.org/2000/svg">${script}</svg>`],
						['both.gif', `GIF89a${script}`]
					].map(([name, text]) => [name, Buffer.from(text)]);
				for (const [, bytes] of files) assert.equal((await put(teacher, bytes)).status(), 200);
				await lessonOn(own, 10, [...files.map(file => named(...file)), named('lost.jpg', Buffer.from('never uploaded'))]);
				await teacher.waitForSelector('.body .file >> text=/файла.в.журнале.нет/');
				await teacher.waitForSelector('.body .file[aria-busy]', {state: 'detached'});
				assert.deepEqual(
					[await teacher.locator('.body .file img').count(), await teacher.locator('.body .file .link').count()],
					[0, files.length]
				);
				const tab = await school.page(teacher.context());
				for (const [name, bytes] of files) {
					const headers = (await get(teacher, bytes, ROLE)).headers(),
						url = `${address}api/files/${hashOf(bytes, 'hex')}/${ROLE}`;
					assert.match(headers['content-security-policy'], /^sandbox; default-src 'none'/);
					assert.deepEqual([headers['x-content-type-options'], /x=1/.test(headers['set-cookie'])], ['nosniff', false]);
					if (name === 'both.gif') {
						assert.equal(headers['content-type'], 'image/gif');
						continue;
					}
					assert.equal(headers['content-type'], BINARY);
					// The browser saves it, and shows nothing.
					await Promise.all([tab.waitForEvent('download'), assert.rejects(tab.goto(url))]);
				}
				assert.equal(await teacher.evaluate(() => localStorage.ran), undefined);
			},
			'requests fail'
		],
		[
			'the head sees what the files take, and deletes one at once',
			async () => {
				needs('a file that is too large');
				const head = await visit('head');
				await school.catchUp(head);
				await head.click('.me summary');
				await head.click('.menu >> text=Файлы заданий');
				await head.waitForSelector('.quota >> text=/Занято.10(,\\d)?.МБ.из.[\\d,]+.ГБ/');
				await checkScreen(head, 'the files');
				await head.click('.talks >> text=Удалить >> nth=0');
				await sends(head, () => head.click('dialog >> text="Удалить"'));
				await head.waitForSelector('.quota >> text=/Занято.\\d+.КБ/');
				assert.equal((await get(window(), sheet, ROLE)).status(), 409);
				await go(window(), `page/${other}/20261215/9`);
				await school.reload(window());
				await window().click('.body dd .file .link');
				await window().waitForSelector('.file >> text=/файла.в.журнале.нет/');
				await settled(head);
			},
			'requests fail'
		],
		[
			'«То же для…» takes along a file that another teacher has uploaded',
			async () => {
				const teacher = window(),
					deputy = await visit('deputy'),
					[day, slot, lesson] = [20261210, 8, '7200308'],
					bytes = randomBytes(1000),
					record = async (p, role, event) => assert.equal((await school.record(p, role, event)).status, 200),
					assign = async (p, page) =>
						record(deputy, 'ROLE_DEPUTY', {
							day: TODAY,
							teachingAssigned: {teacher: await school.person(p), page, fromDay: day}
						}),
					classes = (await ask(deputy, 'GetSchool', {})).body.facts.flatMap(f => f.event.classFormed || []),
					{pages} = (await ask(teacher, 'ListPages', {})).body,
					all = [];
				for (const {classId} of classes) all.push(...((await ask(deputy, 'ListPages', {classId})).body.pages || []));
				const twinsOf = p => all.filter(x => x.classId && x.grade === p.grade && x.subject === p.subject),
					[from, to] = all.map(twinsOf).find(twins => twins.length > 1 && pages.every(p => p.subject !== twins[0].subject));
				await assign(deputy, from.page);
				for (const {page} of [from, to]) await assign(teacher, page);
				await school.catchUp(deputy);
				assert.equal((await put(deputy, bytes)).status(), 200);
				for (const event of [
					{lessonHeld: {lesson, page: from.page, slot, topic: 'Дроби'}},
					{homeworkSet: {lesson, text: 'В файле', dueDay: TODAY, attachments: [named('Лист коллеги.pdf', bytes)]}},
					{attendanceTaken: {lesson}}
				])
					await record(deputy, ROLE, {day, ...event});

				await school.reload(teacher);
				await go(teacher, `page/${from.page}/${day}/${slot}`);
				await teacher.click('text=Исправить тему или задание');
				await teacher.fill('.hw', 'Решить лист');
				await teacher.check('.same:not(.hand) input');
				await sends(teacher, () => teacher.click('text=Записать урок'));
				await teacher.waitForSelector('dialog, .state:has-text("Черновик: урок")');
				if (await teacher.isVisible('dialog')) await teacher.click('dialog >> text="Заменить"');
				await school.state(teacher, 'Черновик: урок');
				const href = await teacher.evaluate(async () => {
					const drafts = document.querySelector('script[src$="app.js"]').src.replace('app.js', 'lib/drafts.js');
					return (await import(drafts)).all()[0].href;
				});
				await go(teacher, href.slice(2));
				const events = await sends(teacher, () => teacher.click('text=Записать урок'));
				assert.equal(events.at(-1).homeworkSet.attachments[0].sha256, hashOf(bytes, 'base64'));

				// Without the first homework, only the second can give the file.
				await go(teacher, `page/${from.page}/${day}/${slot}`);
				await teacher.click('text=Исправить тему или задание');
				await teacher.click('form .file >> text=Убрать');
				await sends(teacher, () => teacher.click('text=Записать урок'));
				assert.equal((await get(teacher, bytes, ROLE)).status(), 200);
			}
		]
	];
};
