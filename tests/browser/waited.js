// node waited.js OUTPUT: what has waited in a browser arrives. It is Monday, 16 November 2026. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {open, run, checkScreen, settled, PHONE} = require('./lib.js');
const {installHelpers, until} = require('./network.js');

const [TODAY, TUESDAY] = [20261116, 20261110];
const PAGE = '511';
const TEACHER = 'ROLE_SUBJECT_TEACHER';
const mark = number => ({markKind: 'MARK_KIND_NUMBER', number});
const says = (p, sentence) =>
	p
		.waitForFunction(x => x.test(document.querySelector('.state')?.textContent.replace(/\s/g, ' ')), sentence)
		.catch(async () => assert.match(await p.textContent('.state'), sentence));
async function press(p, ...keys) {
	for (const key of keys) await p.keyboard.press(key);
}
async function look(p, name) {
	await checkScreen(p, name);
	const before = p.viewportSize();
	for (const size of process.env.PICTURES ? [PHONE.viewport, before] : []) {
		await p.setViewportSize(size);
		await p.screenshot({path: `${process.env.PICTURES}/${name}-${size.width}.png`});
	}
}

(async () => {
	const school = await open(process.argv[2]),
		{visit, go, ask} = school;
	// The teacher at another computer, whose network is in order.
	let teacher, pupils;
	const read = async day => (await ask(teacher, 'GetPage', {page: PAGE, fromDay: day, toDay: day})).body;
	async function setUp() {
		teacher = await visit('teacher');
		({pupils} = await read(TODAY));
	}
	async function record(p, role, event, personal) {
		const {status, body} = await school.record(p, role, {day: TODAY, ...event}, personal);
		assert.equal(status, 200, body.ru);
	}
	async function lessonAt(slot, day = TODAY) {
		const [lesson, ...more] = (await read(day)).lessons.filter(l => l.slot === slot);
		assert.deepEqual(more, []);
		return {...lesson, numbers: pupils.flatMap(({person}) => lesson.marks?.find(m => m.pupil === person)?.mark.number || [])};
	}
	/** Begins a lesson beside the timetable in these tabs of one browser, and takes its network. */
	async function beginOffline(slot, ...tabs) {
		for (const p of tabs) {
			await go(p, `page/${PAGE}/${TODAY}/1`);
			await school.begin(p, slot);
			if (await p.isVisible('text=Всё равно начать?')) await p.click('button >> text="Начать"');
			await settled(p);
		}
		await tabs[0].context().setOffline(true);
	}

	const tests = [
		[
			'tabs share one queue, and the open one sends what a closed one has left',
			async () => {
				const first = await visit('teacher'),
					second = await school.page(first.context());
				await beginOffline(8, first, second);
				await press(second, '3', 'Enter', '4', 'Enter');
				await says(first, /Ждут 2 записи/);
				await second.close();
				await press(first, '2', 'Enter');
				await says(first, /Ждут 3 записи/);
				await first.context().setOffline(false);
				await says(first, /^Всё записано$/);
				const {numbers, marks} = await lessonAt(8);
				assert.deepEqual([numbers, marks.map(m => m.corrections || 0).sort()], [[2, 4], [0, 1]]);
			},
			'requests fail'
		],
		[
			'a lesson of two devices joins, and she chooses where they differ',
			async () => {
				const phone = await visit('teacher'),
					lesson = '7000777';
				await beginOffline(7, phone);
				await press(phone, '4', 'Enter', '3', 'Enter', '5', 'Enter', 'y');
				await phone.fill('.topic', 'Дроби');
				await phone.fill('.hw', '§ 8, № 214, 215');
				await phone.click('text=Записать урок');
				await says(phone, /Ждут 4 записи$/);
				await record(teacher, TEACHER, {lessonHeld: {lesson, page: PAGE, slot: 7}});
				for (const [i, number] of [5, 3].entries())
					await record(teacher, TEACHER, {markSet: {lesson, pupil: pupils[i].person, slot: 1, mark: mark(number)}});
				await record(teacher, TEACHER, {homeworkSet: {lesson, text: '§ 8, № 214, 216, 220', dueDay: TODAY + 1}});
				await phone.context().setOffline(false);
				await says(phone, /^2 записи расходятся\. Выберите верные$/);
				const joined = await lessonAt(7);
				assert.deepEqual([joined.numbers, joined.topic, joined.attendance.length, joined.homework.length], [[5, 3, 5], 'Дроби', 1, 1]);

				await school.reload(phone);
				await phone.click('.state');
				await phone.waitForSelector('.conflict .go:disabled');
				assert.equal(await phone.locator('.conflict :checked').count(), 0);
				await phone.click('.option >> text=Не записано >> nth=0');
				await phone.click('.option >> text=216');
				await look(phone, 'conflict');
				const {ref} = joined.marks.find(m => m.pupil === pupils[0].person);
				await record(teacher, TEACHER, {replaces: ref, markSet: {lesson, pupil: pupils[0].person, slot: 1, mark: mark(2)}});
				await phone.click('text=Исправить 5 на 4, задание оставить');
				await says(phone, /^1 запись расходится\. Выберите верную$/);
				await phone.click('.option >> text=Не записано');
				await phone.click('text=Исправить 2 на 4');
				await says(phone, /^Всё записано$/);
				const chosen = await lessonAt(7);
				assert.deepEqual([chosen.numbers, chosen.homework.map(x => x.text)], [[4, 3, 5], ['§ 8, № 214, 216, 220']]);
			},
			'requests fail'
		],
		[
			'a substitute’s late lesson stays as one line, and goes by itself after the extension that she asks for',
			async () => {
				const [p, deputy] = [await visit('substitute'), await visit('deputy')];
				await go(p, `page/${PAGE}/${TUESDAY}/1`);
				await settled(p);
				await p.context().setOffline(true);
				await press(p, '4', 'Enter', '5', 'Enter', 'y');
				await p.fill('.topic', 'Углы');
				await p.click('text=Записать урок');
				await says(p, /Ждут 3 записи$/);
				await p.context().setOffline(false);
				await says(p, /^Не записан 1 урок$/);
				await p.click('.state');
				await p.waitForSelector('text=Попросить продлить срок');
				assert.match(await p.innerText('.waits.refused'), /^[^\n]*замена.10.ноября\nТема, перекличка и.2.отметки\n+Срок.*завуч.\S+/);
				await look(p, 'refused-lesson');
				await Promise.all([p.waitForResponse(r => r.status() === 403), p.click('text=Отправить снова')]);
				await says(p, /^Не записан 1 урок$/);
				await p.click('text=Попросить продлить срок');
				await says(p, /^Не записан 1 урок$/);
				await go(deputy, 'messages');
				await deputy.waitForSelector('text=/Прошу.продлить.срок.*замена.10.ноября/');

				// Meanwhile the page's teacher has begun that lesson too.
				await record(teacher, TEACHER, {day: TUESDAY, lessonHeld: {lesson: '7000888', page: PAGE, slot: 1, topic: 'Углы'}});
				const deadlineExtended = {fromDay: TUESDAY, toDay: TODAY, dueDay: TODAY, reasonPart: 1},
					reason = {subject: await school.person(deputy), basis: 'BASIS_LAW', text: 'Не было сети'};
				await record(deputy, 'ROLE_DEPUTY', {deadlineExtended}, [reason]);
				await p.context().setOffline(true);
				await says(p, /Нет сети/);
				await p.context().setOffline(false);
				await says(p, /^Всё записано$/);
				const {numbers, attendance} = await lessonAt(1, TUESDAY);
				assert.deepEqual([numbers, attendance.length], [[4, 5], 1]);
				await p.waitForSelector('.lessonbox dd >> text=/^Нет: /');
			},
			'requests fail'
		],
		[
			'a screen asks an overloaded portal again, and the background does not',
			async () => {
				const p = await visit('teacher'),
					refusals = {screen: 0, background: 0};
				await p.route(/GetPage/, route => {
					const kind = route.request().headers().background ? 'background' : 'screen';
					if (kind === 'screen' && refusals.screen === 3) return route.continue();
					refusals[kind]++;
					return route.fulfill({status: 429, json: {code: 8, ru: 'Журнал сейчас перегружен.', overloaded: true, retryMs: 1}});
				});
				const [pupilCount, refusal, state] = await p.evaluate(async page => {
					const api = await import(new URL('lib/api.js', document.querySelector('script[type=module][src]').src)),
						read = more => api.fresh('GetPage', {page}, undefined, undefined, more);
					return [(await read({})).pupils.length, await read(api.BACKGROUND).catch(e => [e.code, e.offline]), api.link.state];
				}, PAGE);
				assert.deepEqual([pupilCount, refusal, state, refusals], [pupils.length, [8, false], '', {screen: 3, background: 1}]);
			},
			'requests fail'
		],
		[
			'a watch ends its long pause when the portal answers again',
			async () => {
				const p = await visit('teacher');
				await p.evaluate(installHelpers);
				await p.evaluate(async () => {
					const api = await window.lib('api'),
						{fetch: ask, setTimeout: later} = window;
					// So the first pause has 750 ms, and it never ends.
					Math.random = () => 0.25;
					window.setTimeout = (act, ms) => ms === 750 || later(act, ms);
					window.tries = 0;
					window.fetch = (path, options) =>
						options?.body?.includes?.('"404"') ? Promise.reject(new TypeError(`try ${++window.tries}`)) : ask(path, options);
					api.watch({pages: ['404']}, () => {});
				});
				await until(p, () => window.tries > 1);
				await p.context().close();
			},
			'requests fail'
		],
		[
			'an open diary keeps what it shows while its reads in the background are refused, and repeats them by itself',
			async () => {
				const p = await school.windows.open(PHONE),
					cases = [['home', '7000992', 2], ['week', '7000993', 3]];
				for (const [, lesson, slot] of cases) await record(teacher, TEACHER, {lessonHeld: {lesson, page: PAGE, slot}});
				await p.addInitScript(installHelpers);
				await p.goto(school.address);
				await p.check('.own input');
				await school.signIn(p, 'pupil');
				await until(p, async () => (await window.lib('ahead')).fetched.person !== '');
				const pupil = await school.person(p);
				await p.clock.install({time: new Date(await p.evaluate(() => Date.now()))});
				for (const [place, lesson, number] of cases) {
					await go(p, place);
					await settled(p);
					const before = await p.innerText('body'),
						asked = [];
					await p.route(/GetDiary|ListMessages|ListAbsences/, route => {
						const request = route.request();
						asked.push([request.url().split('/').pop(), request.headers().background]);
						return route.fulfill({status: 429, json: {code: 8, ru: 'Журнал сейчас перегружен.', overloaded: true, retryMs: 1}});
					});
					const refusal = () => p.waitForResponse(r => r.status() === 429 && r.url().endsWith('/GetDiary'));
					await Promise.all([refusal(), record(teacher, TEACHER, {markSet: {lesson, pupil, slot: 1, mark: mark(number)}})]);
					await settled(p);
					await Promise.all([refusal(), p.clock.fastForward(30000)]);
					await settled(p);
					assert.deepEqual([await p.innerText('body'), asked], [before, Array(2).fill(['GetDiary', '1'])]);
					await p.unrouteAll();
					await p.clock.fastForward(30000);
					await p.waitForSelector(`.diary :is(.cell, .got) >> text=${number}`);
				}
			},
			'requests fail'
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
