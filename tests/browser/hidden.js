// node hidden.js OUTPUT: Monday, 16 November 2026. The pupils 105 and 106 and the teacher 203 were on the page 511 until last
// week. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {checkScreen, open, run, needs, settled, PHONE} = require('./lib.js');

/** @typedef {import('playwright-core').Page} Page */
const LAST_WEEK = 20261111;

/** @param {Page} p @param {string} name */
async function look(p, name) {
	if (!process.env.PICTURES) return;
	for (const size of [PHONE.viewport, {width: 1366, height: 768}]) {
		await p.setViewportSize(size);
		await p.waitForTimeout(500);
		await p.screenshot({path: `${process.env.PICTURES}/${name}-${size.width}.png`});
	}
}
/** All that the device has stored, as text. @param {Page} p @returns {Promise<string>} */
const stored = p =>
	p.evaluate(async () => {
		const script = /** @type {HTMLScriptElement} */ (document.querySelector('script[type=module]')),
			device = await import(new URL('lib/device.js', script.src).href);
		return JSON.stringify(await device.find(''));
	});

(async () => {
	const school = await open(process.argv[2]);
	/** @type {Page} */
	let teacher;
	/** @type {Page} */
	let head;
	/** @param {Page} p @param {string} role @param {object} event @param {object[]} [personal] */
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, role, {day: LAST_WEEK, ...event}, personal);
		assert.equal(status, 200, body.message);
	}
	async function setUp() {
		head = await school.visit('head');
		teacher = await school.windows.open({});
		await teacher.goto(school.address);
		await teacher.check('.own input');
		await school.signIn(teacher, 'teacher');
		const role = 'ROLE_SUBJECT_TEACHER',
			about = {lesson: '7001', pupil: '105'};
		await record(teacher, role, {lessonHeld: {lesson: '7001', page: '511', slot: 2, topic: 'Дроби'}});
		await record(teacher, role, {markSet: {...about, mark: {markKind: 'MARK_KIND_NUMBER', number: 4}}});
		await record(teacher, role, {commentAdded: {...about, textPart: 1}}, [{subject: '105', basis: 'BASIS_LAW', text: 'тайна'}]);
	}
	const tests = [
		[
			'an open page hides the names at once, and tells the two pupils apart',
			async () => {
				// This answer is stored, and nothing reads it anew.
				await school.go(teacher, `page/511/${LAST_WEEK}`);
				await teacher.evaluate(async () => {
					const script = /** @type {HTMLScriptElement} */ (document.querySelector('script[type=module]')),
						api = await import(new URL('lib/api.js', script.src).href);
					await api.call('GetPage', {page: '511', fromDay: 20261110, toDay: 20261112});
				});
				assert.match(await stored(teacher), /Яхъяев/);
				const categories = ['TEXT_CATEGORY_NAME', 'TEXT_CATEGORY_NOTE'];
				for (const person of ['105', '106', '203'])
					await record(head, 'ROLE_HEAD', {textsBlocked: {person, categories, reason: 'ERASURE_REASON_EXPIRED'}});
				await teacher.waitForSelector('tbody .name >> text=/скрыты,\\s№\\s2$/');
				const names = await teacher.locator('tbody .name').allTextContents();
				assert.deepEqual(
					names.map(name => name.replace(/\s/g, ' ')),
					['Дадаев Ислам', 'Данные скрыты, № 1', 'Данные скрыты, № 2', 'Мусаев Адам']
				);
				await checkScreen(teacher, 'the page');
				await look(teacher, 'page');
			}
		],
		[
			'an own device deletes the copies from before the block',
			async () => {
				needs('an open page');
				await school.reload(teacher);
				await settled(teacher);
				assert.doesNotMatch(await stored(teacher), /Яхъяев|Цакаев|Эльмурзаев|тайна/);
				assert.match(await stored(teacher), /Мусаев/);
			}
		],
		[
			'the diary says that a comment is hidden',
			async () => {
				needs('an open page');
				const parent = await school.visit('parent');
				await look(parent, 'home');
				await school.go(parent, `week/105/${LAST_WEEK}`);
				await parent.waitForSelector('text=Текст скрыт');
				assert.doesNotMatch(await parent.content(), /Ясин|тайна/);
				await checkScreen(parent, 'the diary');
				await look(parent, 'diary');
			}
		],
		[
			'papers keep the placeholder whole',
			async () => {
				needs('an open page');
				for (const [name, path, number] of [
					['paper-page', 'page/511/20262', 3],
					['paper-diary', `diary/105/${LAST_WEEK}`, 1]
				]) {
					await head.goto(`${school.address}paper/${path}/ROLE_HEAD`);
					assert.match(await head.innerText('main'), new RegExp(`Данные\\sскрыты,\\s№\\s${number}`));
					await look(head, name);
				}
			}
		],
		[
			"the texts of a pupil's own page go as parts",
			async () => {
				const tutor = await school.visit('tutor');
				/** Presses the button, and gives the parts of its entry. @param {string} button */
				async function partsAfter(button) {
					const [answer] = await Promise.all([tutor.waitForResponse('**/Append'), tutor.click(`text=${button}`)]),
						{draft, personal} = answer.request().postDataJSON();
					assert.equal(answer.status(), 200);
					assert.doesNotMatch(JSON.stringify(draft), /дома/);
					return personal.map((/** @type {{subject: string, text: string}} */ p) => `${p.subject} ${p.text}`);
				}
				await school.go(tutor, 'page/514/20261112/3');
				await tutor.fill('.topic', 'Урок дома');
				await tutor.fill('.hw', 'Читать дома');
				await tutor.setInputFiles('input[type=file] >> nth=-1', {name: 'дома.txt', mimeType: 'text/plain', buffer: Buffer.from('1')});
				await tutor.waitForSelector('text=дома.txt');
				assert.equal(await tutor.locator('text=То же для').count(), 0);
				await tutor.click('text=Записать урок');
				assert.deepEqual(await partsAfter('Отмечу позже'), ['104 Урок дома', '104 Читать дома', '104 дома.txt']);
				await school.reload(tutor);
				await tutor.waitForSelector('text=дома.txt');
				await school.go(tutor, 'topics/514');
				await tutor.click('text=Загрузить КТП');
				await tutor.fill('textarea', '№\tТема урока\tЧасы\n1\tПлан дома\t2');
				await tutor.click('text=Прочитать таблицу');
				await tutor.click('text=Сравнить с журналом');
				await tutor.waitForSelector('text=Записать план');
				assert.equal(await tutor.locator('text=То же для').count(), 0);
				assert.deepEqual(await partsAfter('Записать план'), ['104 План дома']);
			}
		],
		[
			"so do those of a substitute, whose list lacks the pupil's page",
			async () => {
				const day = 20261116,
					substitutionSet = {absent: '202', substitute: '201', fromDay: day, toDay: day, page: '514'};
				head = await school.visit('head');
				await record(head, 'ROLE_HEAD', {day, timetableSet: {page: '514', hours: [{weekday: 1, slot: 3}]}});
				await record(head, 'ROLE_HEAD', {day, substitutionSet});
				const substitute = await school.visit('teacher');
				await school.go(substitute, `page/514/${day}/3`);
				await substitute.fill('.topic', 'Замена дома');
				await substitute.click('text=Записать урок');
				const [answer] = await Promise.all([substitute.waitForResponse('**/Append'), substitute.click('text=Отмечу позже')]),
					{draft, personal = []} = answer.request().postDataJSON();
				assert.equal(answer.status(), 200);
				assert.doesNotMatch(JSON.stringify(draft), /дома/);
				assert.deepEqual(personal.map(p => `${p.subject} ${p.text}`), ['104 Замена дома']);
			}
		],
		[
			'a secretary learns who gives a code to a future deputy, and the other teachers get theirs',
			async () => {
				const secretary = await school.visit('secretary');
				head = await school.visit('head');
				await record(head, 'ROLE_HEAD', {day: 20261116, roleGranted: {person: 202, role: 'ROLE_DEPUTY', fromDay: 20261201}});
				await school.go(secretary, 'codes');
				await secretary.selectOption('main select', '');
				await secretary.waitForSelector('main li >> text=Закриев');
				for (const box of await secretary.locator('main input[type=checkbox]').all()) await box.check();
				await secretary.click('text=Показать на экране');
				assert.match(await secretary.textContent('output .bad'), /Закриев.*выдаёт\sдиректор/);
				assert.match((await secretary.locator('.outside b').allTextContents()).join(), /^Магомадова[^,]*$/, 'a teacher whose name is hidden gets none');
			},
			'requests fail'
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
