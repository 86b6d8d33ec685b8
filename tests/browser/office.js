// node office.js OUTPUT: the office at work: timetable, groups, codes, the end of a period, and what is printed.
const assert = require('node:assert/strict');
const {execFileSync} = require('node:child_process');
const {open, flaws, run, needs, settled, elapse, hold, PHONE} = require('./lib.js');
const {act, choosePage, find, pageCell, signAll, signPage} = require('./office_lib.js');
const {fillIn} = require('./teaching_lib.js');
const {cellOf, inMenu, staffFor} = require('./timetable_lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, reload, ready, sends} = school;
	let deputy, secretary;
	async function setUp() {
		[deputy, secretary] = await Promise.all([visit('deputy'), visit('secretary')]);
	}
	const plain = text => text.replace(/[\s\u2060]+/g, ' ');
	// [{person, lessons}] of some teachers.
	const plansOf = async (fromDay, toDay) => {
		const {persons} = (await school.ask(deputy, 'ListPersons', {role: 'ROLE_SUBJECT_TEACHER', limit: 20})).body,
			lessonsOf = async teacher => (await school.ask(deputy, 'GetTimetable', {teacher, fromDay, toDay})).body.lessons || [];
		return Promise.all(persons.map(async ({person}) => ({person, lessons: await lessonsOf(person)})));
	};
	// The index of the entry that registers a paper.
	const registered = async paper => {
		const [index] = /\d+/.exec(await paper.textContent('.bar:has([autofocus]) span'));
		await paper.waitForLoadState();
		school.knows(index);
		return index;
	};
	const isFree = (p, l) => !p.lessons.some(x => x.day === l.day && x.slot === l.slot);
	// Presses a button that saves a zip or a workbook. Returns the file's name, and the text of one file in it.
	const saved = async (p, button, member) => {
		const [file] = await Promise.all([p.waitForEvent('download'), p.click(`button:text("${button}")`)]),
			read = 'import sys, zipfile; sys.stdout.buffer.write(zipfile.ZipFile(sys.argv[1]).read(sys.argv[2]))',
			text = execFileSync('/usr/bin/python3', ['-c', read, await file.path(), member], {maxBuffer: 1 << 28});
		return [file.suggestedFilename(), String(text)];
	};
	const tests = [
		[
			'the secretary has her own reports, and saves one for Excel',
			async () => {
				await secretary.click('nav >> text=Отчёты');
				await secretary.waitForSelector('select[aria-label=Отчёт]');
				assert.deepEqual((await secretary.locator('select[aria-label=Отчёт] option').allTextContents()).map(plain), [
					'Движение учеников',
					'Уведомления, которые не дошли'
				]);
				await secretary.fill('.dayfield >> nth=0', '01.08.2026');
				await secretary.keyboard.press('Tab');
				await secretary.waitForSelector('table.list');
				await settled(secretary);
				const pupil = await secretary.textContent('tbody tr >> nth=0 >> td >> nth=0'),
					[name, sheet] = await saved(secretary, 'Скачать для Excel', 'xl/worksheets/sheet1.xml');
				assert.equal(name, 'Движение учеников.xlsx');
				assert.ok(sheet.includes(pupil) && sheet.includes('зачислен'));
			}
		],
		[
			'the head takes the whole school out, and nobody else does',
			async () => {
				const head = await visit('head');
				await go(head, 'start');
				await head.click('a:text("Выгрузить школу")');
				await head.waitForSelector('h1:text("Выгрузить школу")');
				const [name, results] = await saved(head, 'Выгрузить школу', 'results.csv');
				assert.match(name, /^Школа 2026-12-\d\d\.zip$/);
				assert.ok(results.split('fully graded').length > 1000);
				await head.waitForSelector('output:has-text("Готово")');
				assert.deepEqual(await flaws(head), []);
				if (process.env.PICTURES) await head.screenshot({path: `${process.env.PICTURES}/export.png`});
				const asks = () =>
					fetch('api/export/school', {method: 'POST', body: '{}', headers: {'Content-Type': 'application/json'}}).then(
						a => a.status
					);
				assert.deepEqual(await Promise.all([deputy, secretary].map(p => p.evaluate(asks))), [403, 403]);
			},
			'requests fail'
		],
		[
			'a screen that opens late does not appear on the next one',
			async () => {
				const [{page}] = (await school.ask(deputy, 'GetControl', {})).body.pages;
				await go(deputy, 'account');
				await settled(deputy);
				for (const [place, call] of [
					['plan', 'GetTimetable'],
					['page', 'ListPages'],
					[`page/${page.page}`, 'GetPage']
				]) {
					const calls = await hold(deputy, `**/${call}`);
					await deputy.evaluate(hash => {
						location.hash = hash;
					}, `#/${place}`);
					const slow = await calls.next();
					await go(deputy, 'account');
					await calls.end();
					await slow.continue();
					await settled(deputy);
					assert.deepEqual((await deputy.locator('h1').allTextContents()).map(plain), ['Вход и пароль'], place);
					assert.match(deputy.url(), /account$/);
				}
			}
		],
		[
			'«Сегодня» names who will be away next week, and leads to the lessons',
			async () => {
				const day = 20261222,
					{person, lessons} = (await plansOf(day, day)).find(p => p.lessons.length),
					[surname] = lessons[0].page.teachers[0].name.split(' ');
				await school.record(deputy, 'ROLE_DEPUTY', {day, staffAway: {person, fromDay: day, toDay: day}});
				const [gaps] = await Promise.all([
					deputy.waitForRequest(r => r.url().endsWith('/RunReport') && r.postDataJSON().name === 'gaps'),
					go(deputy, 'control')
				]);
				assert.match(gaps.postData(), /"20261216"/, 'what is missing today is no gap before tomorrow');
				await deputy.locator('.substitutions li', {hasText: new RegExp(`^${surname}.*22.декабря`)}).locator('a').click();
				const own = deputy.locator('.cover tbody', {has: deputy.locator('.whose-day', {hasText: surname})});
				await own.waitFor();
				assert.equal(await own.locator('.todo').count(), lessons.length);
				assert.doesNotMatch(await deputy.textContent('main'), /NaN|undefined/);
				if (process.env.PICTURES) await deputy.screenshot({path: `${process.env.PICTURES}/timetable.png`, fullPage: true});
				await own.locator('.whose-day .link').first().click();
				await deputy.click('text=Отменить отсутствие');
				await own.waitFor({state: 'detached'});
			}
		],
		[
			'a lesson gets a substitute who is there and free, is cancelled, and another one is added',
			async () => {
				const day = 20261221;
				await go(deputy, 'plan/class');
				await deputy.click('[aria-label="Следующая неделя"]');
				await ready(deputy);
				const lesson = cellOf(deputy, day, 1),
					who = await staffFor(deputy, lesson),
					offered = await who.locator('option').evaluateAll(all => all.map(x => x.value)),
					at = {day, slot: 1},
					plans = (await plansOf(day, day)).filter(p => offered.includes(p.person)),
					busy = plans.find(p => !isFree(p, at)),
					[ill, able] = plans.filter(p => p.lessons.length && isFree(p, at)),
					staffAway = {person: ill.person, fromDay: day, toDay: day};
				assert.equal(await who.inputValue(), '', 'nobody is chosen beforehand');
				await school.record(deputy, 'ROLE_DEPUTY', {day, staffAway});
				for (const [{person}, why] of [
					[busy, 'Учитель занят'],
					[ill, 'самого в эти дни нет']
				]) {
					await who.selectOption(person);
					await deputy.click('.popup .go');
					await deputy.waitForSelector(`.popup >> text=${why}`);
				}
				await who.selectOption(able.person);
				await sends(deputy, () => deputy.click('.popup .go'));
				assert.match(await lesson.textContent(), /замена/);
				await inMenu(deputy, lesson, 'Вернуть как было');
				await sends(deputy, () => deputy.click('.popup .go'));
				assert.doesNotMatch(await lesson.textContent(), /замена/);
				await sends(deputy, () => inMenu(deputy, lesson, 'Отменить урок'));
				await lesson.locator('s').waitFor();
				await deputy.locator('.lessons-grid tr:last-child button').nth(1).click();
				await deputy.selectOption('.popup select', {index: 1});
				await deputy.fill('.popup input', 'зал 12');
				await sends(deputy, () => deputy.click('.popup .go'));
				await deputy.waitForSelector('.lessons-grid tr:nth-last-child(2) >> text=/зал.12/');
			},
			true
		],
		[
			'a lesson is moved for one time to an hour that its teacher has free, and comes back',
			async () => {
				await go(deputy, 'plan/class/-/20261223');
				const at = slot => cellOf(deputy, 20261223, slot),
					subject = await at(1).locator('.subject').textContent();
				await inMenu(deputy, at(1), 'Перенести');
				await deputy.fill('.popup [type=number]', '2');
				await deputy.click('.popup .go');
				await deputy.waitForSelector('.popup .bad >> text=/уже.(есть|стоит)/');
				await deputy.fill('.popup [type=number]', '9');
				await deputy.click('.popup .go');
				await deputy.waitForSelector('.popup .bad >> text=/нет.звонка/');
				const events = await sends(deputy, () => deputy.click('.popup .go'));
				assert.deepEqual(events.map(Object.keys), [['day', 'lessonMoved']]);
				assert.equal(await at(9).locator('.subject').textContent(), subject);
				await at(1).locator('s').waitFor();
				await inMenu(deputy, at(1), 'Вернуть как было');
				await sends(deputy, () => deputy.click('.popup .go'));
				assert.equal(await at(1).locator('s').count(), 0);
				assert.equal(await at(9).locator('.subject').count(), 0);
			}
		],
		[
			'a lesson that is recorded or has a substitute stays as it is when the other ones are given to somebody else',
			async () => {
				const plans = await plansOf(20261217, 20261218),
					isOpen = l => !+l.lesson && !+l.substitute,
					absent = plans.find(p => p.lessons.some(l => +l.lesson) && p.lessons.filter(l => isOpen(l) && l.day === 20261218).length > 2),
					[given, ...others] = absent.lessons.filter(l => isOpen(l) && l.day === 20261218),
					substitute = await school.person(secretary),
					{day, page} = given;
				await school.record(deputy, 'ROLE_DEPUTY', {day, staffAway: {person: absent.person, fromDay: 20261217, toDay: day}});
				for (const l of [absent.lessons.find(x => +x.lesson), given]) {
					const substitutionSet = {absent: absent.person, substitute, page: l.page.page, slot: l.slot, fromDay: l.day, toDay: l.day};
					await school.record(deputy, 'ROLE_DEPUTY', {day: l.day, substitutionSet});
				}
				// Nobody signs in again, also not who had no lesson before.
				await go(secretary, 'today');
				await secretary.waitForSelector('.lesson >> text=замена');
				await go(deputy, `plan/school/${day}`);
				const [surname] = page.teachers[0].name.split(' '),
					own = deputy.locator('.cover tbody', {has: deputy.locator('.whose-day', {hasText: surname})});
				// The secretary has no pages of her own, and is named all the same.
				assert.ok(plain(await own.textContent()).includes(`Проведёт ${plain(await secretary.textContent('.me .name'))}`));
				await own.getByText('Все уроки одному').click();
				await deputy.locator('.popup .offers button').first().click();
				const sets = (await sends(deputy, () => elapse(deputy, 3000))).map(e => e.substitutionSet);
				assert.ok(sets.length > 0);
				for (const s of sets) assert.ok(others.some(l => l.day === s.fromDay && l.page.page === s.page && l.slot === s.slot));
				await go(deputy, 'plan/school/20261217');
				assert.equal(await own.locator('.todo').count(), absent.lessons.filter(l => isOpen(l) && l.day === 20261217).length);
			}
		],
		[
			'who is replaced is the teacher of that day',
			async () => {
				const day = 20261224,
					staff = await plansOf(day, day),
					lesson = staff.flatMap(p => p.lessons).find(l => +l.page.classId),
					{page, classId, teachers} = lesson.page,
					old = teachers[0].person,
					[next, free] = staff.filter(p => p.lessons.length && isFree(p, lesson));
				for (const event of [
					{teachingEnded: {teacher: old, page, lastDay: 20261223}},
					{teachingAssigned: {teacher: next.person, page, fromDay: day}}
				]) {
					const {status, body} = await school.record(deputy, 'ROLE_DEPUTY', {day: 20261217, ...event});
					assert.equal(status, 200, JSON.stringify(body));
				}
				await go(deputy, `plan/${classId}/20261221`);
				await (await staffFor(deputy, cellOf(deputy, day, lesson.slot))).selectOption(free.person);
				const [{substitutionSet}] = await sends(deputy, () => deputy.click('.popup .go'));
				assert.equal(substitutionSet.absent, next.person);
			}
		],
		[
			'the bells are written as a list of times',
			async () => {
				await go(deputy, 'plan/class');
				await deputy.click('.bell-sets .chosen >> text=Изменить');
				await deputy.fill('textarea', '8:00–8:40\n8:50–9:3');
				await deputy.click('text=Записать');
				await deputy.waitForSelector('text=не время');
				await deputy.fill('textarea', '8:00–8:40\n8:50–9:30');
				await deputy.click('text=Записать');
				await deputy.locator('.bell-sets .chosen td', {hasText: /8:00\D+9:30/}).first().waitFor();
			}
		],
		[
			'a group is made, and a pupil is in it',
			async () => {
				await go(deputy, 'plan');
				await deputy.click('a:text-is("Группы")');
				await ready(deputy);
				await fillIn(deputy, {Название: 'Хор', Классы: '1-11', 'По желанию': true, 'Без отметок': true});
				const [{groupFormed}] = await sends(deputy, () => deputy.click('text=Создать группы'));
				const tick = deputy.locator('.members input').first();
				await tick.check();
				await sends(deputy, () => deputy.click('text=Записать состав'));
				await go(deputy, `groups/${groupFormed.group}`);
				assert.ok(await tick.isChecked());
			}
		],
		[
			'codes for a class come into being on the sheet, and one of them signs in',
			async () => {
				await go(secretary, 'codes');
				const boxes = secretary.locator('main input[type=checkbox]');
				await boxes.first().waitFor();
				await boxes.evaluateAll(all => all.filter(box => box.checked).slice(3).forEach(box => box.click()));
				await secretary.click('text=Напечатать коды');
				await secretary.waitForSelector('text=Напечатать ещё раз');
				assert.equal(await secretary.isVisible('.slip'), false, 'nobody who looks at the screen sees a code');
				const [login, code] = await secretary.evaluate(() => {
					const all = [...document.querySelector('.slip').querySelectorAll('dd')].map(x => x.textContent);
					return [all[1], all[2]];
				});
				await secretary.click('text=Всё напечаталось');
				const other = await school.windows.open();
				await other.goto(school.address);
				await other.fill('#n', login);
				await other.fill('#s', code);
				await other.click('button[type=submit]');
				await other.waitForSelector('text=Придумайте пароль');
				const choose = async password => {
					await other.fill('#s', password);
					await other.fill('#a', password);
					await other.click('button[type=submit]');
				};
				await choose('йцукенгшщз');
				await other.waitForSelector('text=его легко угадать');
				await choose('синий чайник летит');
				await other.waitForSelector('header.bar nav a');
				await other.context().close();
			}
		],
		[
			'a pupil is added, and who is there already is named first',
			async () => {
				const add = async (...texts) => {
					await secretary.click('text=Новый человек');
					await secretary.selectOption('aside select', {label: '5Б'});
					for (const [i, text] of texts.entries()) await secretary.fill(`aside input >> nth=${i}`, text);
					await secretary.click('aside >> text=Добавить');
				};
				await go(secretary, 'people');
				await add('Яндиев', 'Адам', 'Умарович', '03.04.2015');
				await secretary.waitForSelector('text=/5Б, 03.04.2015, 11.лет/');
				await secretary.click('.title a >> text=5Б');
				await secretary.waitForSelector('.ticks >> text=Яндиев Адам Умарович');
				await add('Яндиев', 'Адам');
				await secretary.waitForSelector('text=/Уже.есть: Яндиев Адам Умарович, ученик, 5Б/');
				// The menu closes with a click beside it.
				await secretary.click('.me summary');
				await secretary.click('h1');
				assert.ok(!(await secretary.isVisible('.me .menu')));
			}
		],
		[
			'a pupil who is in no group is a gap of his own kind, beside the way to the groups',
			async () => {
				needs('a pupil is added');
				await go(deputy, 'control');
				await deputy.click('summary >> text=Ученик не в группе');
				await deputy.locator('tr', {hasText: 'Яндиев'}).locator('text=Учебные группы').first().click();
				await ready(deputy);
				await deputy.waitForSelector('tr >> text=Яндиев Адам Умарович');
			}
		],
		[
			'a school of more than a thousand people offers each of its teachers',
			async () => {
				await go(deputy, 'teaching');
				await deputy.click('.matrix td button');
				await deputy.locator('#staff option[value^="Юсупов"]').first().waitFor({state: 'attached'});
			}
		],
		[
			'a parent is known by the children, and a wrong link is taken back',
			async () => {
				await go(secretary, 'people');
				await secretary.fill('[type=search]', 'Алиева Залина');
				const name = await secretary.locator('.search a', {hasText: /^Алиева Залина.*родитель/}).first().locator('span').textContent();
				await find(secretary, 'Бакаев');
				await secretary.fill('.add input', name);
				await secretary.click('text=Добавить');
				await secretary.waitForSelector('text=Кто это?');
				await secretary
					.locator('.twins li', {hasText: /, \d+[АБ]/})
					.locator('text=Выбрать')
					.first()
					.click();
				const linked = secretary.locator('.kin li.pair', {hasText: name});
				await linked.locator('text=Убрать').click();
				await secretary.click('.acts form >> text=/^Убрать$/');
				await linked.waitFor({state: 'detached'});
			}
		],
		[
			'a pupil who changes the class brings the marks along',
			async () => {
				const teacher = await visit('class-teacher'),
					{pages} = (await school.ask(teacher, 'ListPages', {})).body;
				// Two pages of one subject and grade, with marks of today on the first.
				const isBeside = (a, b) =>
						a !== b && a.subject === b.subject && parseInt(a.className, 10) === parseInt(b.className, 10),
					hasMarks = async ({page}) => {
						const {lessons = []} = (await school.ask(teacher, 'GetPage', {page, fromDay: 20261217, toDay: 20261217})).body;
						return lessons.some(l => l.marks);
					};
				let old = null;
				for (const a of pages) if (!old && pages.some(b => isBeside(a, b)) && (await hasMarks(a))) old = a;
				const next = pages.find(b => isBeside(old, b));
				await go(teacher, `page/${old.page}`);
				const name = await teacher.locator('tr:has(td.today b) th').first().getAttribute('title'),
					row = teacher.locator(`tr:has(th[title="${name}"])`),
					marks = await row.locator('td:not(.avg, .final) b').allTextContents();
				// With a pupil of this class it is a group across classes.
				const isOfOthers = ({event: {groupFormed}}) => groupFormed && !groupFormed.name.startsWith(old.className),
					{facts} = (await school.ask(deputy, 'GetSchool', {})).body,
					{group, name: groupName} = facts.find(isOfOthers).event.groupFormed,
					pupil = (await school.ask(teacher, 'GetPage', {page: old.page})).body.pupils.find(p => p.name === name).person,
					joined = await school.record(deputy, 'ROLE_DEPUTY', {day: 20261216, groupJoined: {group, pupil}});
				assert.equal(joined.status, 200);
				await go(secretary, 'people');
				await find(secretary, name);
				await act(secretary, 'Перевести');
				await secretary.fill('[placeholder^="Приказ"]', 'Приказ № 141');
				await secretary.click('.acts form >> text=/^Перевести$/ >> nth=-1');
				await secretary.waitForSelector('.moves >> text=Перевод');
				// The groups of the old class have ended. Only a deputy may take the pupil out of this one.
				const stays = await secretary.textContent('.moves li >> text=/остаётся.в.учебных.группах/');
				assert.ok(plain(stays).includes(groupName), stays);
				await go(teacher, `page/${old.page}`);
				assert.match(plain(await row.locator('th').textContent()), /по 16\.12/, 'though there are marks of the 17th');
				await go(teacher, `page/${next.page}`);
				await row.locator('td:not(.future, .avg, .final)').last().click();
				await teacher.click('summary >> text=С прежней страницы');
				const brought = await teacher.locator('.cellbox .history b').allTextContents();
				assert.deepEqual(brought.sort(), marks.flatMap(text => text.replace('•', 'долг').split('/')).sort());
				assert.match(await teacher.textContent('.cellbox .history'), /[А-Я]\.,\s/, 'who wrote it, and when');
				await teacher.context().close();
			}
		],
		[
			'an excuse without a last day covers the absences that follow',
			async () => {
				const teacher = await visit('class-teacher'),
					{classId} = (await school.ask(teacher, 'GetAccess', {})).body.grants.find(g => g.role === 'ROLE_CLASS_TEACHER'),
					{pupils} = (await school.ask(teacher, 'GetClass', {classId})).body;
				await go(teacher, 'absences');
				const asked = teacher.locator('.talks li:has(select)'),
					name = await asked.first().locator('b').textContent(),
					pupil = pupils.find(p => p.name === name).person,
					absenceExcused = {pupil, fromDay: 20261101, absenceReason: 'ABSENCE_REASON_NOT_VALID'};
				const {status, body} = await school.record(teacher, 'ROLE_CLASS_TEACHER', {day: 20261101, absenceExcused});
				assert.equal(status, 200, JSON.stringify(body));
				await reload(teacher);
				assert.equal(await asked.filter({hasText: name}).count(), 0);
				await teacher.context().close();
			}
		],
		[
			'who has left the class does not close the list of its absences',
			async () => {
				const teacher = await visit('class-teacher'),
					{classId} = (await school.ask(teacher, 'GetAccess', {})).body.grants.find(g => g.role === 'ROLE_CLASS_TEACHER'),
					{results, pupils} = (await school.ask(teacher, 'GetClass', {classId})).body,
					{person: pupil} = pupils.find(p => !p.toDay && results.some(r => r.pupil === p.person && r.absences)),
					{facts} = (await school.ask(teacher, 'GetSchool', {})).body,
					other = facts.map(f => f.event.classFormed).find(c => c && c.classId !== classId),
					pupilMoved = {pupil, fromClass: classId, toClass: other.classId, orderNumber: '142'};
				const {status} = await school.record(secretary, 'ROLE_SECRETARY', {day: 20261217, pupilMoved});
				assert.equal(status, 200);
				await go(teacher, 'absences');
				await teacher.context().close();
			}
		],
		[
			'a family asks for the diary on paper, and the secretary prints all that wait by one press',
			async () => {
				const guardian = await visit('guardian', PHONE);
				await go(guardian, 'notices');
				await guardian.selectOption('main select', 'weekly');
				await guardian.click('text=Записать');
				await guardian.waitForSelector('text=Записано.');
				const child = await guardian.textContent('.field > span');
				await go(secretary, 'printouts');
				await secretary.click('text=Записать просьбу');
				await secretary.locator('.writing select').nth(0).selectOption({index: 1});
				const pupil = secretary.locator('.writing select').nth(1);
				await pupil.locator('option').nth(1).waitFor({state: 'attached'});
				await pupil.selectOption({index: 1});
				await secretary.locator('.writing select').nth(2).selectOption('once');
				await secretary.click('.writing >> text=Записать');
				await secretary.waitForSelector('text=/2.дневника.ждут/');
				const [paper] = await Promise.all([secretary.context().waitForEvent('page'), secretary.click('text=Напечатать все')]);
				await registered(paper);
				assert.equal(await paper.locator('article').count(), 2);
				assert.ok((await paper.textContent('main')).includes(child));
				await paper.close();
				// Back in the list, the week is settled, and the single request is gone.
				await secretary.bringToFront();
				await school.catchUp(secretary);
				await secretary.evaluate(() => dispatchEvent(new Event('focus')));
				await secretary.waitForSelector('text=Печатать нечего');
				assert.equal(await secretary.locator('tbody tr').count(), 1);
				await secretary.click('[aria-label="Следующая неделя"]');
				await secretary.waitForSelector('text=/1.дневник.ждёт/');
				await guardian.context().close();
			}
		],
		[
			'a sheet is registered, and then has its number in the footer',
			async () => {
				await go(deputy, 'journals');
				await deputy.click('.all-pages thead >> text=5А');
				const [sheet] = await Promise.all([deputy.context().waitForEvent('page'), deputy.click('text=Ведомость >> nth=0')]);
				await sheet.waitForSelector('table.sheet');
				assert.deepEqual(await flaws(sheet), []);
				await sheet.click('text=Записать в реестр');
				const index = await registered(sheet);
				assert.ok((await sheet.content()).includes(`Запись ${index} от`));
				await sheet.close();
				await go(deputy, 'report/documents');
				await deputy.waitForSelector(`text=${index}`);
			}
		],
		[
			'a page is signed off, also with remarks, and only the head closes the year',
			async () => {
				await go(deputy, 'journals');
				await deputy.selectOption('[aria-label="Период"]', {index: 0});
				await ready(deputy);
				// One page, by its name; then all others.
				await signPage(school, deputy, '5А, Математика');
				assert.equal(await pageCell(deputy, '5А, Математика').textContent(), '✓');
				await deputy.click('text=Вся школа');
				await signAll(school, deputy);
				await choosePage(deputy, '5А, Математика');
				await deputy.fill('[placeholder^="Что"]', 'Пересдача');
				await sends(deputy, () => deputy.click('.reopen .go'));
				await deputy.waitForSelector('text=Открыта до');
				await signAll(school, deputy);
				assert.match(plain(await deputy.textContent('.legend-of-pages')), /^✓подписаны: \d+(!\D+\d+)?$/, 'only the half-year goes on');
				const year = await deputy.locator('option', {hasText: /^Год$/}).getAttribute('value');
				await go(deputy, `journals/${year}`);
				assert.match(plain(await deputy.textContent('main')), /За год страницы подписывает директор/);
				const head = await visit('head');
				await go(head, `journals/${year}`);
				await signAll(school, head);
				await head.click('text=Закрыть год');
				await head.waitForSelector('text=Год закрыт');
				await head.context().close();
			}
		],
		[
			'every screen on a phone and on a wide screen',
			async () => {
				const wrong = [];
				for (const [p, places] of [
					[deputy, ['plan', 'teaching', 'groups', 'journals', 'start']],
					[secretary, ['plan', 'codes', 'people', 'printouts']]
				])
					for (const place of places)
						for (const width of [PHONE.viewport.width, 1920]) {
							await p.setViewportSize({width, height: 800});
							if (width === PHONE.viewport.width) await go(p, place);
							wrong.push(...(await flaws(p)).map(x => `${place}, ${width}: ${x}`));
						}
				assert.deepEqual(wrong, []);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
