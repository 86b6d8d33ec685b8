// node week.js OUTPUT: one week of a teacher, a mother of two and a pupil, in the school of test_week.py. They type no
// address but the portal's, and press only what their help names. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {amberAround} = require('./amber.js');
const {byHelp} = require('./by_help.js');
const {moveSchoolTo} = require('./later_days.js');
const {needs, open, run, settled, PHONE} = require('./lib.js');
const {installHelpers, isPrepared, startNetwork, stored} = require('./network.js');

const [UMAR, PETR] = ['Мусаев Умар', 'Соколов Пётр'];
let school, network, teacher, mother, pupil;

// ---- steps of every day ----

async function ownDevice(who, address, options, ...pages) {
	const person = byHelp(await school.windows.open(options), ...pages);
	await person.p.addInitScript(installHelpers);
	await person.p.goto(address);
	await person.p.check('.own input');
	await school.signIn(person.p, who);
	await settled(person.p);
	return person;
}
async function setUp() {
	if (network) return; // After a failure no later day runs.
	network = await startNetwork(school.address);
	teacher = await ownDevice('teacher', network.address, {serviceWorkers: 'allow'}, 'teacher', 'class-teacher');
	mother = await ownDevice('mother', school.address, PHONE, 'family');
	pupil = await ownDevice('pupil', school.address, PHONE, 'family');
}
/** Opens the portal. Its first screen has amber only in this area, or nowhere. */
async function arrive(person, name, area) {
	await person.p.goto('about:blank');
	await person.p.goto(person === teacher ? network.address : school.address);
	await school.ready(person.p);
	if (area) await person.p.waitForSelector(area);
	await person.look(name);
	assert.deepEqual(await person.p.evaluate(amberAround, area || ':not(*)'), {hasAmber: !!area, outside: []}, name);
}
/** A night passes. It ends the teacher's session, but not those of the family. */
async function nextDay(time) {
	for (const {p} of [teacher, mother, pupil]) await p.goto('about:blank');
	await moveSchoolTo(Date.parse(`${time}+03:00`), school.address);
	await teacher.p.goto(network.address);
	await school.ready(teacher.p);
	await teacher.p.click('.old >> text="Войти"');
	await school.signIn(teacher.p, 'teacher');
}
async function section(person, name) {
	// A page of the journal has only the way back.
	if (person.p.url().includes('#/page/')) await person.press('Неделя');
	await person.press(name, '.bar');
}

async function openLesson(day) {
	await section(teacher, 'Неделя');
	// Today's lesson is chosen already.
	if (day) await teacher.pick(`.plan a[href*="${day}"]`);
	await teacher.press('Открыть журнал');
}
async function recordLesson(topic, homework, roll = 'Все на месте') {
	await teacher.press(roll);
	await teacher.fill('Тема', topic);
	await teacher.fill('Домашнее задание', homework);
	await teacher.press('Записать урок');
}
async function giveTo(name, text) {
	await teacher.press('Задать отдельным ученикам');
	await teacher.pick('dialog label', name);
	await teacher.fill('Задание', text);
	if (name === UMAR) await teacher.look('1-for-some');
	await teacher.press('Записать', 'dialog');
}

async function read(person, text) {
	await section(person, 'Сообщения');
	await person.pick('.inbox a', text);
}
async function compose(person, whom) {
	await section(person, 'Сообщения');
	await person.press('Написать');
	await person.choose('Кому', whom);
}
async function send(person, readers, text) {
	await person.sees('.readers-line', readers);
	await person.p.fill('.talk textarea', text);
	await person.press('Отправить');
	await person.p.locator('main[data-ready*="/open/"] .says', {hasText: text}).waitFor();
}

// ---- the days ----

async function monday() {
	await arrive(teacher, '1-teacher', '.due');
	await openLesson();
	await recordLesson('Степень', '№ 401');
	await giveTo(UMAR, 'Карточка 1');
	await giveTo(PETR, 'Карточка 2');
	await teacher.press('Объявить работу');
	await teacher.fill('О чём она', 'Одночлены');
	await teacher.pick('.tests label', '19');
	await teacher.sees('.planning .warn', /^19 ноября у 7А ещё одна контрольная: английский/);
	await teacher.look('1-planning');
	await teacher.press('Объявить …', '.planning');

	await compose(teacher, 'Всем: объявление');
	await teacher.tick('И ученикам');
	await teacher.look('1-announcing');
	await send(teacher, /7А – всем родителям и ученикам/, 'В субботу идём в музей');

	await arrive(mother, '1-mother');
	await mother.sees('.dday h2, .tasks', /^Завтра, вторник.* Умар .*№ 401.*Карточка 1\D* Амина .*Басня наизусть/);
	await mother.pick('.kids a', 'Умар');
	await mother.sees('.later li', /чт 19 Алгебра Контрольная работа: Одночлены/);
	await mother.look('1-child');
	await mother.press('Все');
	await mother.pick('.fresh a', 'музей');
	await mother.look('1-announced');
	await mother.press('Ответить');
	await send(mother, /Лапина Вера Сергеевна/, 'Можно взять сестру?');
}

async function tuesday() {
	await nextDay('2026-11-17T15:00');
	await openLesson();
	await teacher.sees('.set-for', /^К этому уроку № 401.*Карточка 1.*Карточка 2/);
	await teacher.look('2-lesson');
	await recordLesson('Умножение степеней', '№ 415');
	await openLesson(20261119);
	await teacher.pick('.tests label', '20');
	await teacher.look('2-moving');
	await teacher.press('Перенести …');

	await read(teacher, 'музей');
	await teacher.sees('.talk', /Прочитали родители 1 ученика из 2 Соколов Пётр .*Ответили: 1 .*сестру/);
	await teacher.sees('.says button', /^$/); // After 24 hours it cannot be withdrawn.
	await teacher.look('2-who-has-read');
	await teacher.press('Напомнить этим семьям');
	const father = await ownDevice('father', school.address, PHONE, 'family');
	await read(father, /Напоминание:.*музей/);
	await teacher.sees('.talk', /Прочитали родители 2 учеников из 2/);
	await read(teacher, 'сестру');
	await send(teacher, /Мусаева Петимат/, 'Конечно, берите');

	await arrive(pupil, '2-pupil');
	await pupil.sees('.later li:has-text("Алгебра")', /^пт 20 Алгебра Контрольная работа: Одночлены новое$/);
	await compose(pupil, 'Алгебра');
	await pupil.look('2-asking');
	await send(pupil, /Лапина.*Увидят учитель и ваши родители/, 'Как решать пятое?');
	await section(pupil, 'Сообщения');
	await pupil.sees('.inbox .last', /^Вы: Как решать пятое\? \| В субботу идём в музей$/);
	// The night passes only at the school, so tomorrow her browser takes its copies for new. She needs this letter offline.
	await teacher.sees('.inbox', /Как решать пятое/);
	await stored(teacher.p);
}

async function wednesday() {
	await nextDay('2026-11-18T15:00');
	await isPrepared(teacher.p);
	network.turn('cut');
	await openLesson();
	await school.cell(teacher.p, UMAR).click();
	await teacher.type('Н');
	await recordLesson('Деление степеней', '№ 428', 'Остальные на месте');
	await stored(teacher.p);
	await arrive(teacher, '3-unread', '.state.warn');
	await teacher.sees('.bar nav .unread', /^1 /);
	await read(teacher, 'пятое');
	await send(teacher, /Умар.*ученик и его родители/, 'Надо было слушать');
	await teacher.sees('.says', /Ждёт отправки.*Надо было слушать/);
	await teacher.look('3-waiting');
	await stored(teacher.p);
	await arrive(teacher, '3-no-network', '.state.warn');
	network.turn('up');
	await teacher.p.evaluate(() => dispatchEvent(new Event('online')));
	await school.state(teacher.p, 'Всё записано');
	await teacher.sees('.plan .today .timed', /✓ записан/);

	await arrive(mother, '3-mother', '.fresh');
	await mother.pick('.fresh a', /Умар.*пропуск.*Причина.неизвестна/);
	await mother.sees('#d20261118', /Пропущен 1 урок.*Тема Деление степеней Задали № 428 к чт 19.*К уроку № 415/);
	await mother.look('3-missed');
	await section(mother, 'Главная');
	await mother.press('Не придёт', '.dday li:has-text("Умар")');
	await mother.press('Другие дни');
	await mother.look('3-ill');
	await mother.press('Сообщить в школу');
	await mother.sees('.reported', /^Умар пропуск 18 ноября, болезнь/);
}

async function thursday() {
	await nextDay('2026-11-19T14:00');
	await read(teacher, 'слушать');
	await teacher.press('Отозвать');
	await teacher.press('Да, отозвать');
	await send(teacher, /Умар/, 'Разбери второй пример');
	await section(teacher, 'Мой класс');
	await section(teacher, 'Пропуски');
	await teacher.press('Подтвердить');

	// She types today's marks into Tuesday's column.
	await openLesson(20261117);
	await teacher.type('3', 'Enter', '4', 'Enter');
	await teacher.sees('tbody .avg', /^3,00 \| 4,00$/);
	await teacher.type('Delete');
	await teacher.press('Убрать весь столбец');
	await teacher.p.fill('.ask input', 'Не тот день');
	await teacher.look('4-column');
	await teacher.press('Убрать столбец');
	await teacher.sees('tbody .avg', /^\D+$/);
	await openLesson();
	await teacher.type('3', 'Enter', '4', 'Enter');
	await recordLesson('Повторение', '№ 440');

	await arrive(pupil, '4-pupil');
	await read(pupil, 'Разбери');
	await pupil.sees('.talk', /^(?!.*слушать).*пятое.*отозвано.*Разбери/);
	await pupil.look('4-withdrawn');
	await arrive(mother, '4-mother');
	await mother.sees('.fresh li', /4 сообщения\. \S+ .\. .\.: Конечно, берите/); // The newer ones are for her son.
	await read(mother, /переписка.ученика/);
	await mother.sees('.says', /пятое.*Отозвано автором Надо было слушать.*Разбери/);
	await mother.look('4-watched');
	await mother.press('Ответить от себя');
	await mother.sees('.says', /сестру.*Конечно, берите/);
	await send(mother, /Лапина/, 'Спасибо, он разобрал');
	await mother.look('4-own-talk');
}

async function friday() {
	await nextDay('2026-11-20T15:00');
	await openLesson();
	await teacher.sees('.set-for', /^К этому уроку Контрольная работа: Одночлены № 440$/);
	await recordLesson('Контрольная работа', 'Повторить правила');
	await school.cell(teacher.p, UMAR).click();
	await teacher.type('5', 'Enter', '4', 'Enter');
	// The test counts three times, and the column that she took back does not count.
	await teacher.sees('tbody .avg', /^4,50 \| 4,00$/);
	await teacher.look('5-test');

	await arrive(mother, '5-mother');
	await mother.sees('.fresh li', /5 Умар алгебра, контрольная/);
	await mother.sees('.dday h2, .tasks', /понедельник 23 ноября.*Повторить правила/);
	await section(mother, 'Дневник');
	await mother.press('Неделя просмотрена');
	await mother.sees('.sign', /Неделя подписана/);
	await mother.look('5-diary');
	await mother.press('Пропуски');
	await mother.sees('.news li', /^ср 18 ноября \D*1 урок\. Болезнь Алгебра$/);
	await mother.look('5-absences');
}

const DAYS = [
	['Monday: homework, a planned work and an announcement reach «Все», and the mother answers', monday],
	['Tuesday: the work is moved, a family is reminded, and the pupil writes', tuesday],
	['Wednesday: the teacher has no network, and the pupil is ill', wednesday],
	['Thursday: a message is withdrawn, and a column is taken back', thursday],
	['Friday: the work gets its marks, and the mother looks back on the week', friday]
];

(async () => {
	// A day needs all earlier ones, so the story runs whole.
	delete process.env.ZHURNAL_CASE;
	school = await open(process.argv[2]);
	const tests = DAYS.map(([name, live], i) => [
		name,
		async () => {
			if (i) needs(DAYS[i - 1][0]);
			await live();
		},
		i > 0 && 'requests fail until the teacher has signed in again'
	]);
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
