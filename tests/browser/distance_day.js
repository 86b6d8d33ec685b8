// node distance_day.js OUTPUT: a distance day of a teacher, a pupil and his mother, in the school of test_distance_day.py.
// They press only what their help names, and nobody reloads a screen, except to see a block. PICTURES=DIR saves the screens.
const assert = require('node:assert/strict');
const {byHelp} = require('./by_help.js');
const {pagePhoto} = require('./camera.js');
const {elapse, needs, open, run, PHONE} = require('./lib.js');
const {fillDays} = require('./office_lib.js');
const {stepsIn} = require('./talk_lib.js');

const UMAR = 'Мусаев Умар',
	LAPTOP = {viewport: {width: 1366, height: 768}},
	PENCIL_MS = 3000;
let school, head, teacher, pupil, mother;

async function setUp() {
	if (head) return; // After a failure no later step runs.
	const {own} = stepsIn(school);
	head = byHelp(await school.visit('head', LAPTOP), 'head', 'school', 'readers', 'privacy');
	teacher = byHelp(await own('teacher', LAPTOP), 'teacher', 'class-teacher');
	pupil = byHelp(await own('pupil', PHONE), 'family');
	mother = byHelp(await own('mother', PHONE), 'family');
}
/** Presses the button, and gives the browser a photo for each heading. */
async function addPhotos(person, button, ...headings) {
	const files = [];
	for (const heading of headings) files.push({name: 'IMG.jpg', mimeType: 'image/jpeg', buffer: await pagePhoto(person.p, heading)});
	const [chooser] = await Promise.all([person.p.waitForEvent('filechooser'), person.press(button)]);
	await chooser.setFiles(files);
}
const look = (person, name) => person.look(name, 'wcag22aa');
const seesPhotos = ({p}, within, count) =>
	p.waitForFunction(([where, n]) => [...document.querySelectorAll(`${where} img`)].filter(img => img.naturalWidth).length === n, [within, count]);

/** The week is a costly read, so it follows no changes while it is open. */
async function openWeekAgain() {
	await teacher.press('Сообщения', '.bar');
	await teacher.press('Неделя', '.bar');
}

async function declaring() {
	await head.press('Школа', '.bar');
	await fillDays(head.p, {kind: 'Уроки дистанционно', from: '18.11.2026', reason: 'Мороз'});
	await head.press('Записать');
	await pupil.sees('.dday', /учится дома.*Мороз/);
	await mother.sees('.dday', /Умар учится дома/);
	await openWeekAgain();
	await teacher.sees('.plan .today', /Дистанционно/);
	await look(teacher, '1-week');
	await look(mother, '1-mother');
}

async function setting() {
	await teacher.press('Открыть журнал');
	await school.cell(teacher.p, UMAR).click();
	await teacher.type('Н');
	await teacher.press('Остальные на месте');
	await teacher.fill('Тема', 'Линейные уравнения');
	await teacher.fill('Домашнее задание', '№ 412, 415');
	await teacher.tick('Сдать фото');
	await look(teacher, '2-lesson');
	await teacher.press('Записать урок');
	await teacher.sees('.grid .photos', /д\/з/);
	await teacher.press('Неделя');
}

async function handingIn() {
	await pupil.sees('.hand-in', /^Сдать фото$/);
	assert.equal(await pupil.p.locator('main .test').count(), 0, 'homework is not framed like a test');
	await look(pupil, '3-home');
	await pupil.press('Сдать фото');
	await addPhotos(pupil, 'Добавить фото', '№ 412', '№ 415');
	await seesPhotos(pupil, '.task', 2);
	await look(pupil, '3-chosen');
	await pupil.press('Сдать работу');
	await pupil.sees('.verdict', /^Сдано, ждёт проверки$/);
	await look(pupil, '3-handed-in');
	await mother.sees('.hand-in', /^Сдано, ждёт проверки$/);
}

async function returning() {
	await openWeekAgain();
	await teacher.sees('.to-check', /Ждут проверки.*7А Алгебра.*1 работа/i);
	await look(teacher, '4-week');
	await teacher.pick('.to-check a');
	await seesPhotos(teacher, '.leaf', 2);
	// The styles of «Сообщения», where she has been, stay loaded.
	const tops = await teacher.p.locator('.viewer footer :is(button, input):visible').evaluateAll(all => all.map(el => el.offsetTop));
	assert.equal(new Set(tops).size, 1, 'the answers stand in one line');
	await look(teacher, '4-work');
	await teacher.type('В');
	await teacher.p.keyboard.type('В № 415 потерян минус.');
	await look(teacher, '4-returning');
	await teacher.type('Enter');
	await elapse(teacher.p, PENCIL_MS);
	await pupil.sees('.task .due', /^Работу вернули на доработку Что исправить: В № 415 потерян минус\. Лапина/);
	await look(teacher, '4-returned');
}

async function handingInAgain() {
	await mother.sees('.awaits', /Алгебра Умар: работу вернули на доработку/);
	await look(mother, '5-home');
	await mother.pick('.awaits a', 'Открыть');
	await seesPhotos(mother, '.task', 2);
	await look(mother, '5-returned');
	await addPhotos(mother, 'Сдать заново', '№ 415 заново');
	await seesPhotos(mother, '.task', 3);
	await look(mother, '5-chosen');
	await mother.press('Сдать работу');
	for (const person of [mother, pupil]) await person.sees('.task', /Сдано, ждёт проверки.*отправлено родителем/i);
	await mother.press('Главная', '.dhead');
	await mother.sees('.awaits', /^$/);
}

async function marking() {
	await teacher.sees('.viewer', /Сдано заново.*отправил родитель.*В прошлый раз: В № 415/);
	await seesPhotos(teacher, '.leaf', 1);
	await look(teacher, '6-again');
	await teacher.type('5');
	await elapse(teacher.p, PENCIL_MS);
	await pupil.sees('.verdict', /^Проверено, отметка 5/);
	await look(pupil, '6-marked');
	await mother.sees('.hand-in', /^Проверено, отметка 5$/);
	await mother.sees('.fresh', /5 Умар алгебра/);
	await look(mother, '6-mother');
	await teacher.sees('.checking nav', /Сдали 1 из 2\. Всё проверено/);
	await teacher.sees('.viewer .notes', /^В прошлый раз: В № 415/);
	await look(teacher, '6-checked');
	await teacher.pick('a.back', 'Журнал');
	await look(teacher, '6-journal');
	await teacher.press('Неделя');
	await teacher.sees('.to-check', /^$/);
}

async function whoHasRead() {
	await head.press('Люди', '.bar');
	await head.pick('main a', '7А');
	await head.pick('main a', UMAR);
	await head.pick('.more-acts summary', 'Ещё');
	await head.press('Выписка и удаление');
	await head.sees('.readers tr:has-text("Лапина")', /фото или файл/);
	await head.press('Показать открытия фото и файлов');
	await head.sees('.openings tr:has-text("Лапина")', /Мусаев Умар.* сегодня, \d+:\d\d$/);
	await look(head, '7-readers');
}

async function hidingPhoto() {
	await head.press('Выбрать, что скрыть');
	await head.sees('.tick', /3 фото работ/);
	await head.pick('summary', 'Список текстов');
	await head.sees('blockquote:has-text("фото работы")', /^фото работы, Мусаева[^|]*Алгебра, задано 18 ноября Фото 1\.jpg[^|]*\| фото работы, Мусаев Умар[^|]*в работе нет[^|]*$/);
	assert.equal(await head.p.locator('blockquote img').count(), 0, 'no photo opens unasked');
	await head.pick('blockquote button', 'Фото 1');
	await seesPhotos(head, 'blockquote', 1);
	await look(head, '7-photos');
	await head.press('Скрыть только это', 'blockquote:has(img)');
	await head.sees('.inset', /Алгебра, задано 18 ноября.*1 фото работы/);
	await seesPhotos(head, '.inset', 1);
	await head.p.getByLabel('Основание').selectOption('ERASURE_REASON_WITHDRAWN');
	await head.press('Скрыть от всех');
	await head.p.locator('.order').first().waitFor();
	await school.reload(pupil.p);
	await pupil.sees('.task', /Файл скрыт школой/);
}

async function note() {
	await teacher.press('Сообщения', '.bar');
	await mother.press('Сообщения', '.bar');
	await mother.press('Написать');
	await mother.choose('Кому', 'Классный');
	await addPhotos(mother, 'Фото или файл', 'Справка');
	await seesPhotos(mother, '.attached', 1);
	await look(mother, '8-note');
	await mother.press('Отправить');
	await seesPhotos(mother, '.says', 1);
	await look(mother, '8-sent');
	await mother.press('Главная', '.bar');
	await mother.sees('.dday', /нет на уроке/);

	await teacher.pick('.inbox a', 'Мусаева');
	await seesPhotos(teacher, '.says', 1);
	await teacher.sees('.says .choice', /^Пропуски 18 ноября/);
	await look(teacher, '8-read');
	await teacher.press('Отметить: болезнь');
	await teacher.sees('.says .choice', /причина записана/);
	await mother.sees('.fresh', /Умар алгебра, пропуск урока\. Болезнь/);
	await look(mother, '8-excused');
}

async function asking() {
	await teacher.press('Написать');
	await teacher.choose('Кому', 'Всем: объявление');
	await teacher.p.fill('.talk textarea', 'Есть ли дома компьютер с камерой?');
	await teacher.tick('Да или нет', 'radio');
	await teacher.fill('Ответить до', '19.11');
	await look(teacher, '9-asking');
	await teacher.press('Отправить');

	await mother.sees('.awaits', /компьютер.*Умар: ответить до 19 ноября/);
	await look(mother, '9-home');
	await mother.pick('.awaits a', 'Ответить');
	await mother.pick('.answering label', 'Да');
	await look(mother, '9-question');
	await mother.pick('.answering .go');
	await mother.sees('.answered', /ответ записан Да/i);
	await teacher.sees('.families tbody tr', /Мусаев Умар Да Мусаева/);
	await look(teacher, '9-answers');
}

const STEPS = [
	["the head declares a distance day, and the family's open screens say so", declaring],
	['the teacher asks for photos of the homework', setting],
	['the pupil hands in two photos', handingIn],
	['the teacher opens them from her week, and returns the work', returning],
	['the mother finds it in «Ждёт вас», and hands it in again', handingInAgain],
	['the teacher gives a mark, and the family sees it', marking],
	["the head finds the teacher's openings in «Кто читал»", whoHasRead],
	['the head recognizes a photo among the texts, and hides it', hidingPhoto],
	["the mother sends a doctor's note, and the class teacher records the reason", note],
	['the class teacher asks, and the mother answers', asking]
];

(async () => {
	// A step needs all earlier ones, so the story runs whole.
	delete process.env.ZHURNAL_CASE;
	school = await open(process.argv[2]);
	const tests = STEPS.map(([name, live], i) => [
		name,
		async () => {
			if (i) needs(STEPS[i - 1][0]);
			await live();
		}
	]);
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
