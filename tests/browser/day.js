// node day.js OUTPUT: a school day of six people. OUTPUT is what lifelike.sh has printed.
const assert = require('node:assert/strict');
const {execFileSync, execSync} = require('node:child_process');
const {open, run, settled, elapse, PHONE} = require('./lib.js');

// kill -9 for the leader's process.
function killLeader() {
	const ctl = 'env $SCHOOL_CLOCK zhurnalctl --endpoint "$ENDPOINTS" --tls "$ZHURNAL_RUN/ca"',
		[, name] = /^\S+ +(\S+) +leader/m.exec(execSync(`${ctl} status --wait-leader 60 || true`, {encoding: 'utf8'})),
		id = execFileSync('pgrep', ['--parent', process.env.SCHOOL_PID, '--full', `/${name}/zhurnald.conf`], {encoding: 'utf8'});
	process.kill(parseInt(id, 10), 'SIGKILL');
}

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ready, state} = school;
	process.env.ENDPOINTS = school.endpoints;
	let teacher, guardian, child, page;
	// The entries of the teacher. One that is sent again counts once.
	const sent = new Set(),
		press = async (...keys) => {
			for (const key of keys)
				if (/^[а-я]$/.test(key)) await type(key);
				else await teacher.keyboard.press(key);
		},
		// Playwright's keyboard has no Cyrillic.
		type = key =>
			teacher.evaluate(k => {
				document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key: k, bubbles: true}));
			}, key),
		cell = () => school.cell(teacher, child),
		last = () => teacher.locator('tbody tr td.today:nth-last-child(1 of .today)'),
		look = async () => (await cell().getAttribute('class')) || '';
	async function setUp() {
		[teacher, guardian] = await Promise.all([visit('teacher'), visit('guardian', PHONE)]);
		child ||= await guardian.textContent('.dhead h1');
		page ||= await school.pageOf(teacher, guardian);
		await go(guardian, 'week');
		teacher.on('request', r => /Append$/.test(r.url()) && sent.add(r.postData()));
	}
	// Each lesson has a later hour than those of the tests before: so its column is the last one of today.
	const begin = async () => {
			await go(teacher, `page/${page}`);
			await school.begin(teacher, 9);
			sent.clear();
		},
		atLesson = async (slot, has) => {
			await school.atLesson(teacher, page, slot, has);
			sent.clear();
		},
		got = (p, mark) => p.waitForSelector(`.dday.is li:last-child .got >> text=${mark}`);

	const tests = [
		[
			'what is typed is pencil: Esc leaves no trace of it',
			async () => {
				await begin();
				await cell().click();
				await press('2');
				assert.match(await look(), /pencil/);
				await press('Escape', 'ArrowDown', 'ArrowUp');
				assert.doesNotMatch(await look(), /pencil/);
				assert.equal(await cell().textContent(), '');
				await elapse(teacher, 3000);
				await settled(teacher);
				assert.equal(sent.size, 0);
			}
		],
		[
			'«н» and «о» wait for the roll call, also from a Latin keyboard',
			async () => {
				await begin();
				await cell().click();
				await press('y');
				assert.equal(await cell().textContent(), 'Н');
				await press('j');
				assert.equal(await cell().textContent(), 'ОП');
				await press('Enter', 'н', 'Enter');
				await elapse(teacher, 3000);
				await settled(teacher);
				assert.equal(sent.size, 0, 'nothing is sent before the teacher says so');
				await teacher.click('.roll >> text=Остальные на месте');
				await state(teacher, 'Всё записано');
				assert.equal(sent.size, 1);
				assert.equal(JSON.parse([...sent][0]).draft.events.at(-1).attendanceTaken.exceptions.length, 2);
			}
		],
		[
			'homework has its button after the roll call, and a digit typed after a press of a button is a mark',
			async () => {
				await atLesson(10, {topic: ''});
				await teacher.fill('.topic', 'Дроби');
				await school.sends(teacher, () => teacher.click('text=Записать урок'));
				await teacher.click('text=Записать задание');
				await teacher.keyboard.type('§ 15');
				await teacher.keyboard.press('Control+Enter');
				await teacher.waitForSelector('.lessonbox dl:not(.pencil) >> text=§ 15');
				await cell().click();
				await teacher.click('.state');
				await press('5', 'Enter');
				await state(teacher, 'Всё записано');
				assert.equal(await cell().locator('b').textContent(), '5');
				assert.equal(sent.size, 3);
			}
		],
		[
			'a mark is recorded after three seconds in its cell',
			async () => {
				await atLesson(11);
				await cell().click();
				await press('4');
				assert.match(await look(), /pencil/);
				await elapse(teacher, 3000);
				await teacher.waitForSelector('td.here:not(.pencil) b >> text=4');
				assert.equal(sent.size, 1);
			}
		],
		[
			'a mark for somebody who was absent asks: he came late, or both stand',
			async () => {
				const mark = async (one, digit) => {
					await one.click();
					await press(digit, 'Enter');
					await teacher.waitForSelector('.ask >> text=/стоит.«Н»/');
				};
				const absent = async () => {
					const one = await last().filter({hasNotText: /./}).first().elementHandle();
					await one.click();
					await school.sends(teacher, () => press('н'));
					return one;
				};
				await atLesson(11);
				const late = await absent();
				await mark(late, '4');
				await press('Enter');
				await state(teacher, 'Всё записано');
				assert.equal(await late.textContent(), 'ОП4');
				const other = await absent();
				await mark(other, '5');
				await teacher.click('.ask >> text=Нет, сдал позже');
				await state(teacher, 'Всё записано');
				assert.equal(await other.textContent(), 'Н5');
			}
		],
		[
			'six people work at once, and a parent sees a mark when it is written',
			async () => {
				await atLesson(12);
				await go(guardian, 'week');
				const [klass, pupil, deputy, secretary] = await Promise.all(
					['class-teacher', 'pupil', 'deputy', 'secretary'].map(who => visit(who))
				);
				const marks = async () => {
					await last().first().click();
					for (let i = await last().count(); i > 0; i--) await press('3', 'Enter');
					await state(teacher, 'Всё записано');
				};
				const excuse = async () => {
					await go(klass, 'absences');
					const one = klass.locator('.talks li').first();
					await one.locator('select').selectOption({index: 1});
					await one.locator('input').fill('Справка № 5 от 17.12.2026');
					await one.locator('form button').click();
					await klass.waitForSelector('text=/Справка.№.5.*Записано/');
				};
				const remark = async () => {
					await go(deputy, 'control');
					await deputy.click('text=Продлить срок');
					await deputy.click('.writing >> text=Записать');
					await deputy.waitForSelector('text=Срок продлён');
				};
				const enrol = async () => {
					await go(secretary, 'people');
					await secretary.click('text=Новый человек');
					for (const [i, part] of ['Яхъяев', 'Ясин', 'Якубович'].entries()) await secretary.fill(`aside input >> nth=${i}`, part);
					await secretary.selectOption('aside select', {label: 'Не ученик'});
					await secretary.click('aside >> text=Добавить');
					await secretary.waitForSelector('h1 >> text=Яхъяев Ясин Якубович');
				};
				const learn = async () => {
					for (const place of ['subjects', 'messages', 'week']) await go(pupil, place);
				};
				await Promise.all([marks(), excuse(), remark(), enrol(), learn()]);
				for (const p of [pupil, guardian]) await got(p, 3);
				// Alone now: how long does it take?
				await cell().click();
				await press('2');
				const begun = Date.now();
				await Promise.all([press('Enter'), got(guardian, 2)]);
				const ms = Date.now() - begun;
				console.log(`     from leaving the cell to the open diary: ${ms} ms`);
				for (const p of [klass, pupil, deputy, secretary]) await p.context().close();
			}
		],
		[
			'the leader dies in the middle of a lesson: every mark is recorded, once',
			async () => {
				await atLesson(12);
				const pupils = await last().count();
				await last().first().click();
				for (let i = 0; i < pupils; i++) {
					if (i === 5) killLeader();
					await press('4', 'Enter');
				}
				await state(teacher, 'Всё записано');
				assert.equal(sent.size, pupils);
				await reload(teacher);
				assert.deepEqual(await last().locator('b').allTextContents(), Array(pupils).fill('4'));
				await got(guardian, 4);
			},
			'requests fail'
		],
		[
			'a quarter mark far from the mean asks why',
			async () => {
				await go(teacher, `page/${page}`);
				const final = teacher.locator('tbody tr td.final').first();
				await final.click();
				await press('2', 'Enter');
				await teacher.waitForSelector('.ask >> text=Почему?');
				await press('ArrowDown', 'Enter');
				await state(teacher, 'Всё записано');
				assert.equal(await final.textContent(), '2');
			}
		],
		[
			'the tab «Год» has the mean of each quarter beside its mark, and quarters to come are grey',
			async () => {
				await go(teacher, `page/${page}`);
				const mean = await teacher.locator('tbody td.avg').first().textContent(),
					final = await teacher.locator('tbody td.final').first().textContent();
				await teacher.click('.tabs >> text=Год');
				await teacher.waitForSelector('.grid.year');
				const quarter = teacher.locator('tbody tr').first().locator('td').nth(1);
				assert.equal(await quarter.textContent(), final);
				assert.equal(await quarter.locator('.own').getAttribute('data-v'), mean);
				assert.equal(await teacher.locator('thead tr').count(), 1);
				const ahead = teacher.locator('.tabs button', {hasText: /^III$/});
				assert.match(await ahead.getAttribute('title'), /^Начнётся/);
				assert.equal(await ahead.evaluate(x => getComputedStyle(x).opacity), '0.5');
			}
		],
		[
			'a lesson begins in an hour that is free for the class and the teacher, or the teacher is asked',
			async () => {
				await atLesson(12);
				const days = {fromDay: 20261217, toDay: 20261217},
					{pages} = (await school.ask(teacher, 'ListPages', {})).body,
					{classId} = pages.find(p => p.page === page),
					plans = await Promise.all([days, {...days, classId}].map(of => school.ask(teacher, 'GetTimetable', of))),
					busy = plans.flatMap(p => p.body.lessons || []).filter(l => l.page.page !== page),
					hour = teacher.locator('[aria-label="Номер урока"]'),
					columns = await teacher.locator('th.day.today').count();
				await teacher.click('.panel summary >> text=Добавить урок');
				const preset = +(await hour.inputValue());
				assert.ok(!busy.some(l => l.slot === preset));
				await hour.selectOption(String(busy[0].slot));
				await teacher.click('text=Начать урок');
				await teacher.waitForSelector('.ask >> text=/В.этот час у.*Всё равно начать/');
				await teacher.click('.ask >> text=Отмена');
				assert.equal(await teacher.locator('th.day.today').count(), columns);
			}
		],
		[
			'topics are pasted from a table, and the next lesson begins with the first of them',
			async () => {
				await go(teacher, `page/${page}`);
				await teacher.click('text=Тематический план');
				await ready(teacher);
				await teacher.click('text=Загрузить КТП');
				await teacher.fill('textarea', '№\tТема урока\tЧасы\n1\tДеление дробей\t2\n2\t***\n3\tОбъём куба');
				await teacher.click('text=Прочитать таблицу');
				await teacher.waitForSelector('.faulty >> text=нет темы');
				await teacher.click('.as-is [data-row="3"] .edge');
				await teacher.click('[data-role=none]');
				await teacher.waitForSelector('.faulty', {state: 'detached'});
				await teacher.waitForSelector('text=/2.темы, 3.часа/');
				await teacher.click('text=Сравнить с журналом');
				await school.sends(teacher, () => teacher.click('text=Записать план'));
				await teacher.click('.result .go');
				await ready(teacher);
				await teacher.locator('th.day.future').first().click();
				await teacher.waitForSelector('.lessonbox >> text=Деление дробей');
			}
		],
		[
			'a deadline that comes near is said while there is no network',
			async () => {
				await atLesson(12);
				await teacher.clock.install({time: new Date(await teacher.evaluate(() => Date.now()))});
				await reload(teacher);
				await settled(teacher);
				await teacher.context().setOffline(true);
				await cell().click();
				await press('5', 'Enter');
				await state(teacher, 'Нет сети');
				// It is 14:00 at school, and marks are due at midnight.
				await teacher.clock.fastForward('09:10:00');
				await state(teacher, 'Нет сети. Ждёт 1 запись, срок через');
				await teacher.context().setOffline(false);
				await state(teacher, 'Всё записано');
			},
			'requests fail'
		]
	];
	tests.push([
		'a correction on a phone: one digit leaves the second mark as it was, and there is no correction without a reason',
		async () => {
			const p = await visit('teacher', PHONE),
				two = p.locator('td.two:not(.today)').filter({hasText: /^[2-4]\/\d$/});
			for (const href of await p.locator('.all a').evaluateAll(list => list.map(a => a.getAttribute('href')))) {
				await go(p, href.slice(2));
				if (await two.count()) break;
			}
			const cell = await two.last().elementHandle(),
				[, second] = (await cell.textContent()).split('/');
			await cell.tap();
			await p.tap('.pad >> text="5"');
			await p.tap('.cellbox >> text=Готово');
			await p.tap('.ask >> text="Записать"');
			assert.ok(await p.locator('.ask input').evaluate(x => x === document.activeElement));
			await p.context().setOffline(true);
			await p.tap('.ask >> text=Пересдача');
			await state(p, 'Нет сети');
			assert.ok((await p.locator('.bar select').boundingBox()).width > 90, 'the class can be read beside it');
			await p.context().setOffline(false);
			await state(p, 'Всё записано');
			assert.equal(await cell.textContent(), `5/${second}`);
			await p.context().close();
		},
		'requests fail'
	]);
	tests.push([
		'on a phone the diary opens at today with the arrows in sight, and Back leads from a subject to the list',
		async () => {
			await go(guardian, 'week');
			await reload(guardian);
			assert.ok(await guardian.evaluate(() => scrollY > 0));
			const {y} = await guardian.locator('.strip [aria-label="Прошлая неделя"]').boundingBox();
			assert.ok(y >= 0 && y < 100, `at ${y}`);
			await go(guardian, 'subjects');
			await guardian.locator('.subjects a').first().click();
			await guardian.waitForSelector('.goal');
			await guardian.goBack();
			await guardian.waitForSelector('.subjects');
		}
	]);
	tests.push([
		'without a network a screen says so, and who signs out is out',
		async () => {
			const p = await visit('secretary');
			await p.context().setOffline(true);
			await p.click('nav >> text=Расписание');
			await p.waitForSelector('text=Нет связи со школой');
			await p.context().setOffline(false);
			await p.click('text=Попробовать снова');
			await p.waitForSelector('.lessons-grid');
			await p.context().setOffline(true);
			await p.click('.me summary');
			await p.click('.menu >> text=Выйти');
			await p.waitForSelector('#n');
			await p.context().setOffline(false);
			await p.goBack();
			await p.waitForURL(/signin$/);
			await settled(p);
			await p.reload();
			await p.waitForSelector('#n');
			assert.equal(await p.evaluate(async () => (await (await fetch('api/session')).json()).person), undefined);
		},
		'requests fail'
	]);
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
