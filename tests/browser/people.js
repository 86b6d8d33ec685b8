// node people.js OUTPUT: the people of the lifelike school at work. OUTPUT is what lifelike.sh has printed.
const assert = require('node:assert/strict');
const {open, bytes, flaws, run, settled, hold, PHONE} = require('./lib.js');
const {compose} = require('./talk_lib.js');

const SCREENS = {
	teacher: ['today', 'page', 'messages'],
	'class-teacher': ['class', 'absences', 'printouts'],
	guardian: ['home', 'week', 'subjects', 'messages', 'notices', 'account'],
	pupil: ['home', 'week'],
	deputy: ['control', 'journals', 'report'],
	head: ['start'],
	secretary: ['people']
};
// The heading of the page that «Помощь» opens for each of them.
const HELP = {
	teacher: 'Учителю',
	'class-teacher': 'Классному руководителю',
	guardian: 'Родителям и ученикам',
	pupil: 'Родителям и ученикам',
	deputy: 'Директору и завучу',
	head: 'Директору и завучу',
	secretary: 'Секретарю'
};

// Follows «Помощь» on a phone. The page must have this heading, all its pictures and no flaws.
async function readsHelp(p, heading) {
	await p.setViewportSize(PHONE.viewport);
	if (await p.isVisible('.me summary')) await p.click('.me summary');
	const [help] = await Promise.all([p.context().waitForEvent('page'), p.click('a >> text="Помощь"')]);
	await help.setViewportSize(PHONE.viewport);
	assert.equal(await help.textContent('h1'), heading);
	assert.deepEqual(await flaws(help), []);
	const missing = await help.evaluate(() => [...document.images].filter(x => !x.naturalWidth).map(x => x.src));
	assert.deepEqual(missing, []);
	await help.close();
}

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ready, state, ask, record} = school;
	let teacher, guardian, pageId, child;
	const cell = p => school.cell(p, child);
	const shows = (p, mark) =>
		p.waitForFunction(
			([name, m]) =>
				[...document.querySelectorAll('tbody tr')].some(
					r =>
						r.querySelector('th')?.title === name &&
						[...r.querySelectorAll('td.today')].at(-1)?.querySelector('b')?.textContent === m
				),
			[child, mark]
		);

	async function setUp() {
		[teacher, guardian] = await Promise.all([visit('teacher'), visit('guardian', PHONE)]);
		child ||= await guardian.textContent('.dhead h1');
		pageId ||= await school.pageOf(teacher, guardian);
		await go(guardian, 'week');
	}
	const HOMEWORK = '<img src=x onerror=alert(1)> § 14',
		atLesson = () => school.atLesson(teacher, pageId, 12, {homework: {text: HOMEWORK, dueDay: 20261218}});
	// The teacher has the last lesson of today open, and the child has this mark in it.
	async function withMark(mark) {
		await atLesson();
		await cell(teacher).click();
		await teacher.keyboard.press(mark);
		await teacher.keyboard.press('Enter');
		await state(teacher, 'Всё записано');
		await settled(teacher);
	}

	/** The browser gets the deputy's session, and its open tab has not heard of that yet. */
	async function takeDeputysSession(p) {
		const other = await visit('deputy');
		await p.context().addCookies(await other.context().cookies());
		await other.context().close();
	}

	const tests = [
		[
			'a one-time code opens the choice of a password, and then the day',
			async () => {
				const p = await visit('class-teacher');
				assert.match(await p.textContent('h1'), /^Моя\sнеделя14\D+18\sдекабря$/);
			}
		],
		[
			'the class overview groups pupils as the report does',
			async () => {
				const p = await visit('class-teacher');
				await go(p, 'absences');
				const asked = p.waitForResponse(r => r.request().postData()?.includes('results_class'));
				await go(p, 'class');
				const {rows} = await (await asked).json(),
					standings = [...new Map(rows.map(({values}) => [values[0].number, values[2].text])).values()],
					counts = ['не успевает', 'одна тройка', 'на «4» и «5»', 'на «5»'].map(s => standings.filter(x => x === s).length);
				await p.waitForSelector('.chips:not(:has-text("…"))');
				assert.deepEqual((await p.locator('.chips b').allTextContents()).slice(0, 4).map(Number), counts);
				assert.equal(await p.locator('td.one').count(), counts[1]);
				await p.context().close();
			}
		],
		[
			'somebody who cannot sign in finds help',
			async () => {
				const p = await school.windows.open(PHONE);
				await p.goto(school.address);
				await readsHelp(p, 'Как пользоваться журналом');
			}
		],
		[
			'a lesson by keyboard: marks, roll call, topic and homework',
			async () => {
				await go(teacher, `page/${pageId}`);
				await school.begin(teacher);
				await teacher.fill('.topic', 'Проценты');
				await state(teacher, 'Черновик: урок');
				await cell(teacher).click();
				await teacher.keyboard.press('5');
				assert.match(await cell(teacher).getAttribute('class'), /pencil/, 'what is typed is pencil');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Всё записано');
				await teacher.fill('.hw', HOMEWORK);
				await teacher.keyboard.press('Control+Enter');
				await teacher.waitForSelector('.ask');
				assert.match(await teacher.textContent('.ask'), /На\sуроке\sбыли\sвсе/, 'nobody is present by default');
				await teacher.click('text=Да, все');
				await teacher.waitForSelector('.lessonbox dl:not(.pencil) >> text=Все на месте');
				await reload(teacher);
				await shows(teacher, '5');
			}
		],
		[
			'the next school day of the demo has a cancelled lesson, a substitute, and homework with a link and a photo',
			async () => {
				const day = guardian.locator('#d20261218');
				await go(guardian, 'week');
				for (const part of ['.off >> text=отменён', '.change >> text=замена', '.hw a[href^="https:"]', '.files img'])
					await day.locator(part).first().waitFor();
			}
		],
		[
			'the parent sees the mark in the open diary, and the text as text',
			async () => {
				await withMark('5');
				await guardian.waitForSelector('.dday.is .got >> text=5');
				// The homework was recorded after the mark.
				await go(guardian, 'week');
				const week = (await guardian.textContent('.diary')).replace(/\s/g, ' ');
				if (!week.includes('§ 14')) {
					await guardian.click('.strip [aria-label="Следующая неделя"]');
					await ready(guardian);
				}
				await guardian.waitForSelector(`text=${HOMEWORK}`);
				assert.equal(await guardian.locator('.hw img').count(), 0);
			}
		],
		[
			'the page takes the marks of whatever scale the table has',
			async () => {
				await atLesson();
				const p = await visit('teacher');
				await p.route('**/lib/words.js', async route => {
					const response = await route.fetch();
					await route.fulfill({response, body: `${await response.text()}Object.assign(SCALES[0], {lowest: 1, highest: 10});`});
				});
				await reload(p);
				await school.atLesson(p, pageId, 12);
				await cell(p).click();
				await p.keyboard.type('710');
				assert.equal(await cell(p).locator('b').textContent(), '10');
				await p.keyboard.press('Escape');
				await p.context().close();
			}
		],
		[
			'without a network the teacher goes on, and nothing looks recorded',
			async () => {
				await withMark('5');
				await cell(teacher).click();
				await teacher.context().setOffline(true);
				await teacher.keyboard.press('4');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Нет сети');
				assert.match(await cell(teacher).getAttribute('class'), /waiting/);
				await teacher.context().setOffline(false);
				await state(teacher, 'Всё записано');
				await shows(teacher, '4');
			},
			'requests fail'
		],
		[
			'an answer that is lost is asked for with the same bytes, and the mark is there once',
			async () => {
				const versions = async () => {
					await cell(teacher).click();
					await teacher.click('text=Что было раньше');
					await teacher.waitForSelector('.history li');
					return teacher.locator('.history li').count();
				};
				await withMark('5');
				await withMark('4');
				const before = await versions(),
					appends = await hold(teacher, '**/Append');
				await cell(teacher).click();
				await teacher.keyboard.press('3');
				await teacher.keyboard.press('Enter');
				const lost = await appends.next();
				await lost.fetch();
				await lost.abort();
				await state(teacher, 'Нет связи со школой');
				const again = await appends.next();
				assert.equal(again.request().postData(), lost.request().postData());
				await appends.end();
				await again.continue();
				await state(teacher, 'Всё записано');
				await settled(teacher);
				await shows(teacher, '3');
				assert.equal(await versions(), before + 1);
			},
			'requests fail'
		],
		[
			'a browser of 2022 records a mark and hears of another, and an older one is told in Russian',
			async () => {
				const lacking = async (...names) => {
					const p = await school.windows.open();
					await p.addInitScript(names.map(name => `delete ${name}`).join(';'));
					await p.goto(school.address, {waitUntil: 'commit'});
					return p;
				};
				const lacks = ['AbortSignal.timeout', 'AbortSignal.any', 'TextDecoderStream'];
				lacks.push(...['findLast', 'findLastIndex', 'toReversed'].map(name => `Array.prototype.${name}`));
				const usual = teacher;
				try {
					await school.signIn((teacher = await lacking(...lacks)), 'teacher');
					await withMark('3');
					const watching = teacher;
					teacher = usual;
					await withMark('4');
					await shows(watching, '4');
					const reason = await watching.evaluate(async () => {
						const signal = AbortSignal.timeout(1);
						await new Promise(done => signal.addEventListener('abort', done));
						return signal.reason.name;
					});
					assert.equal(reason, 'TimeoutError');
				} finally {
					teacher = usual;
				}
				const older = await lacking('window.structuredClone');
				await older.waitForSelector('text=слишком стар');
				assert.match(await older.innerText('body'), /^Этот браузер слишком стар.*или новее\.$/);
			}
		],
		[
			'a page for which the portal has no connection asks, and reads only when there is a new mark',
			async () => {
				await withMark('3');
				const p = await school.windows.open(),
					isQuestion = answer => answer.url().endsWith('/api/changes');
				await p.addInitScript(() => {
					const later = window.setTimeout;
					window.setTimeout = (act, ms) => later(act, ms > 5000 && ms <= 25000 ? 50 : ms);
				});
				await p.route('**/WatchChanges', route => route.fulfill({status: 429, json: {code: 8}}));
				await p.goto(school.address);
				await school.signIn(p, 'teacher');
				await go(p, `page/${pageId}`);
				await shows(p, '3');
				await p.waitForResponse(isQuestion);
				await settled(p);
				const reads = [];
				p.on('request', request => request.url().endsWith('/GetPage') && reads.push(request));
				await p.route('**/api/changes', route => route.fulfill({status: 429, json: {code: 8}}), {times: 1});
				for (let i = 0; i < 4; i++) await p.waitForResponse(isQuestion);
				assert.equal(reads.length, 0);
				await withMark('4');
				await shows(p, '4');
				await p.close();
			},
			'requests fail'
		],
		[
			'of two devices on one mark the later one says so, until it is dismissed',
			async () => {
				await withMark('3');
				const other = await visit('teacher');
				await go(other, `page/${pageId}`);
				await shows(other, '3');
				// The second device neither hears of the first one's mark nor reaches the school before it.
				await other.route('**/api/**', route => route.abort());
				await cell(other).click();
				await other.keyboard.press('2');
				await other.keyboard.press('Enter');
				await state(other, 'Нет связи со школой');
				await cell(teacher).click();
				await teacher.keyboard.press('5');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Всё записано');
				await other.unroute('**/api/**');
				await state(other, '1 запись расходится');
				assert.match(await cell(other).getAttribute('class'), /differs/);
				await cell(other).click();
				await other.click('text=Понятно, убрать');
				await state(other, 'Всё записано');
				await shows(other, '5');
				await other.close();
			},
			'requests fail'
		],
		[
			'a mark in pencil is recorded before its teacher signs out, also by a slow network',
			async () => {
				await withMark('5');
				const appends = await hold(teacher, '**/Append');
				await cell(teacher).click();
				await teacher.keyboard.press('3');
				await teacher.click('.me summary');
				await teacher.click('.menu >> text=Выйти');
				const slow = await appends.next();
				await state(teacher, 'Записывается');
				assert.equal(await teacher.locator('#n, dialog').count(), 0, 'the sign-out waits');
				// The page reads itself anew after the mark. That read is still on its way when the session ends.
				const reads = await hold(teacher, '**/GetPage'),
					late = [];
				let hasEnded = false;
				const note = r => (r.method() === 'DELETE' ? (hasEnded = true) : hasEnded && /Service/.test(r.url()) && late.push(r.url()));
				teacher.on('request', note);
				await appends.end();
				await slow.continue();
				await teacher.waitForSelector('#n');
				await reads.end();
				await settled(teacher);
				teacher.off('request', note);
				assert.deepEqual(late, [], 'no call is sent after the sign-out began');
				await go(guardian, 'week');
				await guardian.waitForSelector('.dday.is .got >> text=3');
				await school.signIn(teacher, 'teacher');
			}
		],
		[
			'a form that is refused keeps what was typed, with the reason; who has gone on finds both',
			async () => {
				await go(teacher, 'messages');
				await settled(teacher);
				const appends = await hold(teacher, '**/Append'),
					send = async () => {
						await teacher.click('text="Отправить"');
						return appends.next();
					},
					refuse = route => route.fulfill({status: 409, json: {code: 9, ru: 'Сейчас нельзя.'}});
				await compose(teacher, 'Всем');
				await teacher.fill('textarea', 'Завтра в музей');
				await refuse(await send());
				await teacher.waitForSelector('form .bad >> text=Сейчас нельзя');
				assert.equal(await teacher.inputValue('textarea'), 'Завтра в музей');
				const second = await send();
				await go(teacher, 'today');
				await refuse(second);
				await state(teacher, 'Не отправлено 1 письмо');
				await teacher.click('.state');
				assert.match(await teacher.textContent('.waits'), /Сейчас.нельзя.*Завтра.в.музей/);
				await teacher.click('.waits >> text=Убрать');
				await state(teacher, 'Всё записано');
			},
			'requests fail'
		],
		[
			'a forged request is refused by the journal itself',
			async () => {
				const page = await ask(teacher, 'GetPage', {page: pageId});
				const other = page.body.pupils.find(p => !p.name.startsWith(child)).person;
				assert.equal((await ask(guardian, 'GetDiary', {pupil: other})).status, 403);
				assert.equal((await ask(guardian, 'GetPage', {page: pageId})).status, 403);
				assert.equal((await ask(guardian, 'GetAccess', {actor: {person: other}})).status, 400);
				assert.equal((await ask(guardian, '../LogService/Replay', {})).status, 501);
			},
			'requests fail'
		],
		[
			'a colleague at the same computer sees whose entries wait, and does not send them',
			async () => {
				await withMark('3');
				const sent = [];
				await teacher.context().route('**/Append', route => {
					sent.push(route.request().postData());
					return route.abort();
				});
				await cell(teacher).click();
				await teacher.keyboard.press('4');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Нет связи со школой');
				await teacher.click('.me summary');
				await teacher.click('.menu >> text=Выйти');
				await teacher.click('dialog >> text=Выйти >> nth=-1');
				await teacher.waitForSelector('.behind >> text=1 запись ждёт');
				await teacher.context().unroute('**/Append');
				sent.length = 0;
				teacher.on('request', r => {
					if (/Append$/.test(r.url())) sent.push(r.postData());
				});
				await school.signIn(teacher, 'deputy');
				await settled(teacher);
				assert.deepEqual(sent, []);
				await teacher.click('.me summary');
				await teacher.click('.menu >> text=Выйти');
				await teacher.waitForSelector('#n');
				await school.signIn(teacher, 'teacher');
				await state(teacher, 'Всё записано');
				assert.equal(new Set(sent).size, 1);
				await go(teacher, `page/${pageId}`);
				await shows(teacher, '4');
			},
			'requests fail'
		],
		[
			'after a sign-in in another tab nothing is written in that name',
			async () => {
				await withMark('4');
				await takeDeputysSession(teacher);
				await cell(teacher).click();
				await teacher.keyboard.press('3');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Войдите снова. Ждёт 1 запись');
				await teacher.click('.state');
				await school.signIn(teacher, 'teacher');
				await state(teacher, 'Всё записано');
				await go(teacher, `page/${pageId}`);
				await shows(teacher, '3');
			},
			'requests fail'
		],
		[
			'where the browser keeps nothing, an entry waits in its window for its author, also while others sign in there',
			async () => {
				await withMark('3');
				const p = await visit('teacher');
				await p.addInitScript(() => {
					IDBFactory.prototype.open = null;
				});
				await reload(p);
				await go(p, `page/${pageId}`);
				await takeDeputysSession(p);
				await cell(p).click();
				await p.keyboard.press('2');
				await p.keyboard.press('Enter');
				await state(p, 'Войдите снова. Не закрывайте страницу: 1 запись пропадёт');
				await p.click('.state');
				await school.signIn(p, 'deputy');
				await ready(p);
				await p.click('.me summary');
				await p.click('.menu >> text=Выйти');
				await p.waitForSelector('#n');
				await school.signIn(p, 'teacher');
				await state(p, 'Всё записано');
				await go(p, `page/${pageId}`);
				await shows(p, '2');
				await p.context().close();
			},
			'requests fail'
		],
		[
			'a composition is recorded as one: its checking may take longer than that of other works',
			async () => {
				await atLesson();
				const [sent] = await Promise.all([
					teacher.waitForRequest(/Append$/),
					(async () => {
						await teacher.click('summary >> text=Добавить работу');
						await teacher.selectOption('[aria-label="Вид работы"]', {label: 'Сочинение'});
						await teacher.click('.more >> text="Добавить"');
					})()
				]);
				assert.match(sent.postData(), /"WORK_KIND_COMPOSITION"/);
				await state(teacher, 'Всё записано');
				await settled(teacher);
				for (const key of ['3', '5', 'Enter', 'ArrowUp', '4', 'Enter', 'Control+z', '2']) await teacher.keyboard.press(key);
				assert.equal(await teacher.locator('td.here b').textContent(), '2/5', 'a digit after Ctrl Z is the first mark');
				await teacher.keyboard.press('Enter');
				await state(teacher, 'Всё записано');
				await teacher.click('text=Проверка закончена');
				await teacher.waitForSelector('.lessonbox >> text=/проверена/');
			}
		],
		[
			'a test that is announced stands in the diary',
			async () => {
				await atLesson();
				await teacher.click('text=Объявить работу');
				await teacher.locator('.tests input').first().check();
				await teacher.click('.planning .go');
				await state(teacher, 'Всё записано');
				await go(guardian, 'subjects');
				assert.equal(await guardian.locator('em >> text=/Контрольная работа, \\d/').count(), 1);
			}
		],
		[
			'after a comment the cursor goes on, and a digit is no reason',
			async () => {
				await atLesson();
				const at = () => teacher.locator('tr.here th').getAttribute('title');
				await cell(teacher).click();
				await teacher.keyboard.press('r');
				await teacher.keyboard.type('Опять забыла');
				await teacher.keyboard.press('Escape');
				assert.equal(await teacher.inputValue('.comment'), '', 'Esc records nothing');
				await teacher.keyboard.press('r');
				await teacher.keyboard.type('Забыла тетрадь');
				await teacher.keyboard.press('Enter');
				assert.notEqual(await at(), child);
				const final = teacher.locator('tr', {has: teacher.locator('td.avg >> text=/^[45],/')}).first();
				await final.locator('td.final').click();
				for (const key of ['2', 'Enter', '4', 'Enter']) await teacher.keyboard.press(key);
				assert.ok(await teacher.isVisible('.ask'));
				await teacher.click('.ask >> text=Отмена');
				assert.equal(await final.locator('td.final').textContent(), '');
			}
		],
		[
			'what is typed beside the table belongs to the pupil and the lesson that it was typed for',
			async () => {
				await atLesson();
				const [{pupil}] = (await ask(guardian, 'GetAccess', {})).body.grants,
					other = teacher.locator('tr', {hasNot: teacher.locator(`th[title="${child}"]`)}).locator('td.today');
				await cell(teacher).click();
				await teacher.keyboard.press('r');
				await teacher.keyboard.type('Помогала другим');
				const [sent] = await Promise.all([teacher.waitForRequest(/Append$/), other.last().click()]);
				assert.equal(sent.postDataJSON().draft.events.at(-1).commentAdded.pupil, pupil);
				assert.equal(await teacher.inputValue('.comment'), '', 'the other pupil has no comment');
				await teacher.keyboard.press('l');
				await teacher.fill('.hw', 'Выучить правило');
				const lesson = teacher.locator('.lessonbox h2'),
					before = await lesson.textContent();
				await teacher.locator('td.future').first().click();
				assert.notEqual(await lesson.textContent(), before);
				await state(teacher, 'Черновик: урок');
				await other.last().click();
				assert.equal(await lesson.textContent(), before);
				assert.equal(await teacher.inputValue('.hw'), 'Выучить правило');
				await teacher.click('text=Записать урок');
				await state(teacher, 'Всё записано');
				await teacher.waitForSelector('.lessonbox dd >> text=Выучить правило');
				await teacher.click('text=Исправить тему или задание');
				await teacher.keyboard.press('1');
				await state(teacher, 'Черновик: урок');
				await teacher.keyboard.press('Backspace');
				await state(teacher, 'Всё записано');
			}
		],
		[
			'a mark that still needs a reason waits in pencil while the teacher looks at another screen',
			async () => {
				await go(teacher, `page/${pageId}`);
				const old = teacher.locator('tbody td:not(.today, .future, .avg, .final):has(b:text-is("4"))').first();
				await old.click();
				await teacher.keyboard.press('5');
				await go(teacher, 'today');
				await state(teacher, 'Черновик');
				await go(teacher, `page/${pageId}`);
				await teacher.waitForSelector('td.here.pencil >> text=5');
				await teacher.keyboard.press('Enter');
				await teacher.waitForSelector('.ask');
				await teacher.click('.ask >> text=Отмена');
				await state(teacher, 'Всё записано');
			}
		],
		[
			'a lesson that is begun in two windows stays under the cursor of both',
			async () => {
				await atLesson();
				const one = await school.page(teacher.context()),
					two = await school.page(teacher.context());
				for (const p of [one, two]) {
					await go(p, `page/${pageId}`);
					await school.begin(p, 11);
				}
				await two.keyboard.press('4');
				await two.keyboard.press('Enter');
				await one.waitForSelector('td.here.today >> text=4');
				await one.keyboard.press('ArrowDown');
				await one.keyboard.press('3');
				await one.keyboard.press('Enter');
				await two.waitForSelector('td.here.today >> text=3');
				await one.close();
				await two.close();
			}
		],
		[
			'a parent says why the child was absent, and the class teacher reads it',
			async () => {
				await atLesson();
				await cell(teacher).click();
				await teacher.keyboard.press('y');
				await state(teacher, 'Всё записано');
				await go(guardian, 'week');
				await guardian.click('text=Сообщить причину');
				await ready(guardian);
				await guardian.fill('.ill textarea', 'была у врача');
				await guardian.click('text=Сообщить в школу');
				await guardian.waitForSelector('.missed >> text=/сообщила.причину/');
				await go(teacher, 'absences');
				await teacher.waitForSelector('.reported >> text=/врача/');
			}
		],
		[
			'the parent signs a week that is over, and sees when',
			async () => {
				await go(guardian, 'week');
				assert.ok(!(await guardian.isVisible('text=Неделя просмотрена')), 'this week is not over');
				await guardian.click('.strip [aria-label="Прошлая неделя"]');
				await ready(guardian);
				await guardian.click('text=Неделя просмотрена');
				await guardian.waitForSelector('.sign >> text=/подписана: сегодня, \\d/');
				await reload(guardian);
				await guardian.waitForSelector('.sign >> text=/подписана: сегодня, \\d/');
			}
		],
		[
			'what is new since the last visit is marked, in an earlier week too',
			async () => {
				const [{pupil}] = (await ask(guardian, 'GetAccess', {})).body.grants,
					page = (await ask(teacher, 'GetPage', {page: pageId, fromDay: 20261207, toDay: 20261211})).body,
					{lesson, day} = page.lessons.find(l => !l.marks?.some(m => m.pupil === pupil));
				const markSet = {pupil, lesson, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 4}};
				const homeworkSet = {lesson, dueDay: 20261218, text: 'Повторить правила'};
				const ofToday = {day: 20261217, markSet: {...markSet, lesson: await school.atLesson(teacher, pageId, 10)}};
				for (const event of [{markSet}, {homeworkSet}, ofToday]) {
					assert.equal((await record(teacher, 'ROLE_SUBJECT_TEACHER', {day, ...event})).status, 200);
				}
				// A visit is a window.
				const later = await school.page(guardian.context());
				await go(later, 'week');
				await later.waitForSelector('.dday.is .got .dot');
				await later.waitForSelector('.strip [aria-label="Прошлая неделя"] .dot');
				await later.click('.strip [aria-label="Прошлая неделя"]');
				await ready(later);
				assert.ok((await later.locator('.got b').count()) > 1);
				assert.equal(await later.locator('.got .dot').count(), 1);
				await later.click('.strip [aria-label="Следующая неделя"]');
				await later.waitForSelector('.hw:has-text("Повторить правила") .dot');
				await later.close();
			}
		],
		[
			'a parent of two children changes between them, and the present one is named',
			async () => {
				const secretary = await visit('secretary'),
					facts = (await ask(secretary, 'GetSchool', {})).body.facts.map(f => f.event.classFormed),
					{classId} = facts.find(c => c?.grade === 2),
					{persons} = (await ask(secretary, 'ListPersons', {classId, role: 'ROLE_PUPIL', limit: 1})).body;
				const link = {guardian: await school.person(guardian), pupil: persons[0].person, guardianKind: 'GUARDIAN_KIND_PARENT'};
				assert.equal((await record(secretary, 'ROLE_SECRETARY', {day: 20261217, guardianLinked: link})).status, 200);
				await secretary.context().close();
				const names = async () => [
					await guardian.textContent('.dhead h1'),
					(await guardian.textContent('.kids [aria-current]')).split(',')[0]
				];
				const other = persons[0].givenName;
				await go(guardian, 'subjects');
				await reload(guardian);
				await go(guardian, 'week');
				const [full, given] = await names();
				assert.ok(full === child && child.includes(given));
				await guardian.click(`.other >> text=${other}`);
				await guardian.waitForSelector(`.dhead h1 >> text=${other}`);
				assert.equal((await names())[1], other);
				await go(guardian, 'subjects');
				assert.ok((await guardian.textContent('.dhead h1')).includes(other), 'the choice holds on the next screen');
				await guardian.click(`.other >> text=${given}`);
				await guardian.waitForSelector(`.dhead h1 >> text=${given}`);
			}
		],
		[
			'a substitute writes the lesson that was given to him, and no other',
			async () => {
				const today = {fromDay: 20261217, toDay: 20261217},
					[own, given] = (await ask(teacher, 'GetTimetable', today)).body.lessons,
					[deputy, substitute] = [await visit('deputy'), await visit('class-teacher')];
				const ids = {absent: await school.person(teacher), substitute: await school.person(substitute)},
					{page: id} = given.page;
				const decide = async event => assert.equal((await record(deputy, 'ROLE_DEPUTY', event)).status, 200);
				const send = day => decide({day, substitutionSet: {...ids, fromDay: day, toDay: day, page: id, slot: given.slot}});
				// There is an older one for the same page. Nobody signs in again.
				await send(20261213);
				await go(substitute, `page/${id}/20261213`);
				assert.equal(await substitute.locator('text=Начать урок').count(), 0, 'it has ended');
				await send(20261217);
				await go(substitute, 'today');
				await substitute.press(`.plan a[href*="/${id}/"]:has-text("замена")`, 'Enter');
				await substitute.waitForURL(/page/);
				await ready(substitute);
				await substitute.waitForSelector('.rule >> text=Замена');
				const print = await substitute.locator('.bar >> text=Печать').getAttribute('href');
				assert.equal(await substitute.evaluate(async path => (await fetch(path)).status, print), 200);
				const writes = async cell => {
					await substitute.locator(cell).last().click();
					await substitute.keyboard.press('5');
					await school.sends(substitute, () => substitute.keyboard.press('Enter'));
				};
				await writes('td.today:empty');
				// Yesterday it was not his lesson: neither this screen nor the journal lets him write there.
				await substitute.locator('tbody tr').first().locator('td:not(.today, .future, .avg, .final)').last().click();
				await substitute.keyboard.press('5');
				await substitute.waitForSelector('.tip >> text=другой учитель');
				const page = (await ask(substitute, 'GetPage', {page: id})).body,
					{lesson, day} = page.lessons.filter(l => l.day < today.fromDay).at(-1),
					markSet = {pupil: page.pupils[0].person, lesson, slot: 2, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}};
				assert.equal((await record(substitute, 'ROLE_SUBSTITUTE', {day, markSet})).body.rule, 'RULE_NOT_OWN_PAGE');
				assert.equal((await ask(substitute, 'GetPage', {page: own.page.page})).status, 403);
				// Whoever gets the page for good may write in all its lessons.
				await decide({day: 20261217, teachingAssigned: {teacher: ids.substitute, page: id, fromDay: 20261217}});
				await go(substitute, `page/${id}/${day}`);
				await writes('td:empty:not(.today, .future, .avg, .final)');
				await deputy.context().close();
				await substitute.context().close();
			},
			'requests fail'
		]
	];
	for (const [who, places] of Object.entries(SCREENS)) {
		tests.push([
			`every screen of the ${who} on a phone, and dark on a wide screen, and the help; the first one has at most 100 KB`,
			async () => {
				const wrong = [];
				const p = await visit(who),
					first = await bytes(p);
				console.log(`     the first page of the ${who}: ${first} bytes`);
				if (first > 100000) wrong.push('the first page is too large');
				for (const place of places) {
					for (const width of [360, 1920]) {
						await p.setViewportSize({width, height: width === 360 ? 740 : 1080});
						await p.emulateMedia({colorScheme: width === 360 ? 'light' : 'dark'});
						if (width === 360) await go(p, place);
						wrong.push(...(await flaws(p)).map(x => `${place}, ${width}: ${x}`));
						const {width: named} = await p.locator('.me .role').boundingBox();
						if (named < 20 && !/guardian|pupil/.test(who)) wrong.push(`${place}, ${width}: whose role is this?`);
					}
				}
				assert.deepEqual(wrong, []);
				await readsHelp(p, HELP[who]);
				await p.context().close();
			}
		]);
	}
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
