// node roll_call.js OUTPUT: «Нет тех же» and a full class on small screens, in the school of test_roll_call.py. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {checkScreen, flaws, needs, open, run, PHONE} = require('./lib.js');
const {plain, texts} = require('./talk_lib.js');

const [ALGEBRA, PHYSICS, TODAY] = ['514', '516', 20261118];
const [AGEEV, BLINOV, GROMOV, DROZDOV, ZUEV, YASHIN] = ['1001', '1002', '1004', '1005', '1008', '1024'];
const LAPTOP = {viewport: {width: 1366, height: 768}};
let school;

const picture = (p, name) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
const press = (p, where, text) => p.locator(`${where} button:visible`, {hasText: new RegExp(`^${text.replaceAll(' ', '\\s')}$`)}).click();
const choose = (p, surname) => school.cell(p, `${surname} Иван`).click();
const rollIn = events =>
	Object.fromEntries(events.find(e => e.attendanceTaken).attendanceTaken.exceptions.map(a => [a.pupil, a.code.replace('ATTENDANCE_CODE_', '')]));

async function onAPhone() {
	const p = await school.visit('lapina', PHONE),
		named = async () => plain(await p.innerText('.named')).trim();
	await school.go(p, `page/${ALGEBRA}/${TODAY}/2`);
	await p.waitForSelector('.named');
	assert.equal(await named(), 'Не было: Блинов, Громов, Дроздов, Зуев, Котов, Яшин');
	assert.deepEqual(await texts(p, '.dock .go'), ['Нет тех же: 6']);
	assert.deepEqual(await texts(p, '.dock button:not(.go)'), ['Все на месте', 'Тема']);
	await choose(p, 'Котов');
	await picture(p, 'roll');
	assert.deepEqual(await flaws(p), []);
	await press(p, '.pad', 'Здесь');
	await choose(p, 'Зуев');
	await press(p, '.pad', 'ОП');
	await choose(p, 'Агеев');
	await press(p, '.pad', 'Н');
	await choose(p, 'Громов');
	await school.sends(p, async () => {
		await press(p, '.pad', '5');
		assert.equal(await named(), 'Не было: Блинов, Дроздов, Яшин');
		await choose(p, 'Блинов');
	});
	assert.deepEqual(await texts(p, '.dock button'), ['Нет тех же: 3', 'Остальные на месте', 'Тема']);
	await picture(p, 'roll-begun');
	assert.deepEqual(await flaws(p), []);
	const {lessons} = (await school.ask(p, 'GetPage', {page: ALGEBRA, fromDay: TODAY, toDay: TODAY})).body;
	assert.ok(!lessons[0].attendanceTaken, 'the offer records nothing by itself');
	assert.deepEqual(rollIn(await school.sends(p, () => press(p, '.dock', 'Нет тех же: 3'))), {
		[AGEEV]: 'ABSENT',
		[BLINOV]: 'ABSENT',
		[DROZDOV]: 'ABSENT',
		[YASHIN]: 'ABSENT',
		[ZUEV]: 'LATE'
	});
	assert.equal(await named(), 'Нет: Агеев, Блинов, Дроздов, Яшин. Опоздали: Зуев');
	await picture(p, 'rolled');
	await p.context().close();
}

async function atADesk() {
	needs('one tap');
	const p = await school.visit('lapina', LAPTOP),
		offered = async () => (await texts(p, '.roll b, .roll button:visible')).join('|');
	await school.go(p, `page/${PHYSICS}/${TODAY}/3`);
	await p.waitForSelector('.roll >> text=/Нет.тех.же/');
	assert.equal(await offered(), 'Не было: Агеев, Блинов, Дроздов, Яшин|Нет тех же: 4|Все на месте');
	await picture(p, 'roll-desk');
	await checkScreen(p, 'the roll call');
	await press(p, '.cellbox', 'Здесь');
	await p.getByLabel('Тема', {exact: true}).fill('Сила');
	await p.keyboard.press('Control+Enter');
	await picture(p, 'roll-question');
	assert.deepEqual(rollIn(await school.sends(p, () => press(p, '.pop', 'Нет тех же: 3.*'))), {
		[BLINOV]: 'ABSENT',
		[DROZDOV]: 'ABSENT',
		[YASHIN]: 'ABSENT'
	});

	// The roll call that she has just taken on this page counts at once, and «Все на месте» still means everybody.
	await school.begin(p, 4);
	await choose(p, 'Громов');
	await p.keyboard.press('n');
	assert.equal(await offered(), 'Нет: Громов|Не было: Блинов, Дроздов, Яшин|Нет тех же: 3|Остальные на месте');
	assert.deepEqual(rollIn(await school.sends(p, () => press(p, '.roll', 'Остальные на месте'))), {[GROMOV]: 'ABSENT'});
	await school.begin(p, 5);
	assert.equal(await offered(), 'Не было: Громов|Нет тех же: 1|Все на месте');
	assert.deepEqual(rollIn(await school.sends(p, () => press(p, '.roll', 'Все на месте'))), {});
	await p.context().close();
}

async function hasRoomForTargets() {
	needs('one tap');
	const p = await school.visit('lapina', LAPTOP),
		wrong = [];
	await school.go(p, 'class');
	await picture(p, 'my-class');
	wrong.push(...(await flaws(p, 'wcag22aa')));
	await school.go(p, `page/${ALGEBRA}/${TODAY}/2`);
	await p.click('text=/Задать.отдельным/');
	await p.waitForSelector('.for-some');
	wrong.push(...(await flaws(p, 'wcag22aa')));
	await p.context().close();
	assert.deepEqual(wrong, []);
}

async function showsTheBadge() {
	const [mother, p] = [await school.visit('mother', PHONE), await school.visit('lapina', PHONE)],
		absenceReported = {pupil: '101', fromDay: TODAY, toDay: TODAY, absenceReason: 'ABSENCE_REASON_ILLNESS'},
		cut = [];
	await school.record(mother, 'ROLE_GUARDIAN', {day: TODAY, absenceReported});
	await school.record(mother, 'ROLE_GUARDIAN', {day: TODAY, messageSent: {staff: ['201'], textPart: 1}}, [{subject: '301', text: 'Добрый день', basis: 'BASIS_LAW'}]);
	await school.reload(p);
	for (const place of ['today', 'class', 'absences', 'messages']) {
		await school.go(p, place);
		await p.waitForSelector('.bar .unread:visible');
		await picture(p, `badge-${place}`);
		if (await p.$eval('.bar nav', nav => nav.scrollWidth > nav.clientWidth)) cut.push(place);
	}
	assert.deepEqual(cut, []);
	await p.context().close();
}

async function namesATeacherOnce() {
	const mother = await school.visit('mother', PHONE);
	await school.go(mother, 'messages');
	await mother.click('text="Написать"');
	await mother.getByLabel('Ребёнок').selectOption('101');
	await mother.waitForSelector('option >> text=Лапина', {state: 'attached'});
	const options = (await mother.locator('option').allTextContents()).map(plain);
	assert.deepEqual(options.filter(text => /Лапина/.test(text)), ['Классный руководитель, Алгебра, История, Физика: Лапина В. С.']);
	// The link beside a homework names any of her subjects.
	const {subject} = (await school.ask(mother, 'ListPages', {pupil: '101'})).body.pages.find(page => page.page === PHYSICS);
	await school.go(mother, `messages/101/subject/${subject}`);
	assert.match(plain(await mother.innerText('main')), /Получит только Лапина/);
}

(async () => {
	school = await open(process.argv[2]);
	const tests = [
		['one tap records who missed the last roll call, without those who have come', onAPhone],
		['a computer offers the same, also when the lesson is recorded, and goes by the latest roll call', atADesk],
		['«Мой класс» and the pupils of a homework have targets of 24 px on a low screen', hasRoomForTargets],
		["a class teacher's badges fit a phone", showsTheBadge],
		["a parent's «Кому» names each teacher once", namesATeacherOnce]
	];
	const good = await run(tests, school.windows);
	await school.close();
	process.exit(good ? 0 : 1);
})();
