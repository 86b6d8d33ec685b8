// node pictures.js OUTPUT: draws the pictures of the Russian manual, docs/ru/pictures, in the school of `make run`.
// The heights of the windows are chosen so that no row is cut. Look at each picture after a run.
const {execFileSync} = require('node:child_process');
const {writeFileSync} = require('node:fs');
const {open, settled, PHONE} = require('./lib.js');
const {compose, follow, openRow, say} = require('./talk_lib.js');

// portal/http/help.sh shows each picture at half its size, so it is sharp on a phone and on paper.
const SHARP = {deviceScaleFactor: 2};
const desk = (width, height) => ({viewport: {width, height}, ...SHARP});
// The help's column has 828 px, so it shrinks a wide picture anyway. More pixels than twice that only cost bytes.
const wide = (width, height) => ({viewport: {width, height}, deviceScaleFactor: 1.5});

// Saves the window, or the part of it that clip names. The portal holds these files, so pngquant makes them small.
async function save(p, name, clip) {
	await settled(p);
	const input = await p.screenshot({clip, caret: 'hide'});
	const small = execFileSync('pngquant', ['--nofs', '--strip', '16', '-'], {input});
	writeFileSync(`${__dirname}/../../docs/ru/pictures/${name}.png`, small);
}
// The rectangle from the top of the window to the bottom of this element, with a margin.
async function downTo(p, selector, margin = 0) {
	const {y, height} = await p.locator(selector).boundingBox();
	return {x: 0, y: 0, width: p.viewportSize().width, height: y + height + margin};
}

async function pupilsOf(school, p, grade) {
	const {facts} = (await school.ask(p, 'GetSchool', {})).body,
		{classId} = facts.flatMap(f => f.event.classFormed || []).find(c => c.grade === grade && c.letter === 'А');
	return (await school.ask(p, 'ListPersons', {classId, role: 'ROLE_PUPIL'})).body.persons;
}

async function teacher(school) {
	const week = await school.visit('teacher', wide(1366, 900)),
		lesson = (await week.getAttribute('.plan .today a >> nth=0', 'href')).slice(2);
	await week.mouse.move(0, 0);
	await save(week, 'today', await downTo(week, '.plan', 12));
	const phone = await school.visit('teacher', {...PHONE, ...desk(360, 618)});
	await school.go(phone, lesson);
	await phone.tap('tbody th >> nth=1');
	await save(phone, 'phone');
	const p = await school.visit('teacher', desk(1092, 636));
	await school.go(p, lesson);
	await save(p, 'journal');

	await p.locator('tbody td:not(.today, .future, .avg, .final):has(b:text-is("3"))').last().click();
	await p.keyboard.press('4');
	await p.keyboard.press('Enter');
	await save(p, 'reason', await p.locator('.ask').boundingBox());
	await p.keyboard.press('Escape');

	await p.setViewportSize({width: 1100, height: 900});
	await school.begin(p, 7);
	await p.keyboard.press('y');
	await p.fill('.topic', 'Повторение перед контрольной работой');
	await p.fill('.hw', '§ 14, ответить на вопросы');
	await p.setInputFiles('input[type=file]', `${__dirname}/../demo/board.jpg`);
	await p.waitForSelector('form .file img');
	await p.waitForSelector('.upload', {state: 'hidden'});
	const box = await p.locator('.lessonbox').boundingBox();
	await save(p, 'lesson', {...box, height: (await downTo(p, '.lessonbox .more', 2)).height - box.y});
}

async function classTeacher(school) {
	const p = await school.visit('class-teacher', wide(1366, 478));
	await school.go(p, 'class');
	await p.waitForSelector('.chips:not(:has-text("…"))');
	await p.click('.over tbody tr >> nth=2 >> button >> nth=0');
	await save(p, 'class');
	await school.go(p, 'absences');
	await save(p, 'absences', await downTo(p, '.talks > li >> nth=2'));
}

async function deputy(school) {
	const p = await school.visit('deputy', wide(1280, 590));
	await p.locator('text=Считается…').first().waitFor({state: 'detached'});
	await save(p, 'control');
	await school.go(p, 'results');
	await p.locator('text=Считается…').first().waitFor({state: 'detached'});
	await save(p, 'results');
	await p.setViewportSize({width: 1280, height: 434});
	await school.go(p, 'journals');
	await p.getByLabel('Период', {exact: true}).selectOption({index: 0});
	await school.ready(p);
	await settled(p);
	await p.click('.all-pages td button >> nth=0');
	await save(p, 'journals');
	const [{person}] = await pupilsOf(school, p, 7);
	await school.go(p, `person/${person}`);
	await p.setViewportSize({width: 1280, height: 606});
	await p.click('.unfold >> nth=0');
	await save(p, 'pupil');
	await p.setViewportSize({width: 1280, height: 900});
	await school.go(p, 'report/hours');
	await save(p, 'report', await downTo(p, 'tbody tr >> nth=12'));
}

// All pictures together may have 1 MB, so these have one pixel for each of the screen.
async function yearEnd(school) {
	const p = await school.visit('deputy', {viewport: {width: 1366, height: 768}});
	await school.go(p, 'teaching');
	await p.getByRole('button', {name: /^5\D+9/}).click();
	await p.getByRole('button', {name: '7А, Алгебра:'}).click();
	await save(p, 'teaching', await downTo(p, '.matrix tbody tr >> nth=16'));
	await p.setViewportSize({width: 1280, height: 744});
	await school.go(p, 'year');
	await save(p, 'year');
	await p.getByRole('link', {name: 'Итоги года'}).click();
	await p.waitForSelector('.meeting');
	await p.mouse.move(0, 0);
	await save(p, 'council', await downTo(p, '.meeting tbody tr >> nth=4'));
	await school.go(p, `person/${(await pupilsOf(school, p, 5))[0].person}?${p.url().split('?')[1]}`);
	await p.setViewportSize({width: 860, height: 1200});
	await p.goto(school.address + (await p.getByRole('link', {name: 'Табель', exact: true}).first().getAttribute('href')));
	const box = await p.locator('article').boundingBox();
	await save(p, 'card', {...box, height: (await downTo(p, 'article > :last-child', 16)).height - box.y});
}

async function secretary(school) {
	const p = await school.visit('secretary', wide(1180, 600));
	await school.go(p, 'codes');
	await p.mouse.move(0, 0);
	await save(p, 'codes', await downTo(p, '.recipients li >> nth=4'));
}

// The list is that of a class. It lacks the last pupil, has another date of birth for the second, and adds a newcomer.
async function lists(school) {
	const p = await school.visit('secretary', wide(1180, 800)),
		persons = await pupilsOf(school, p, 5);
	const rows = persons.slice(0, -1).map((x, i) => {
		const [year, month, day] = x.birthDate.split('-');
		return [[x.surname, x.givenName, x.patronymic].join(' '), `${day}.${i === 1 ? '08' : month}.${year.slice(2)}`, '5 а'];
	});
	rows.unshift(['Абаева Лиана Тимуровна', '12.05.15', '5-А']);
	await school.go(p, 'load');
	await p.fill('textarea', ['Ф.И.О.\tД. р.\tКл.', ...rows.map(row => row.join('\t'))].join('\n'));
	await p.click('text=Прочитать таблицу');
	await p.waitForSelector('.cols');
	await p.click('.confirm .go');
	await p.mouse.move(0, 0);
	await save(p, 'load-preview', await downTo(p, '.confirm', 8));

	const marks = persons.slice(0, 6).map((x, i) => {
		const mark = 5 - (i % 3),
			average = ((2 * mark + 4) / 3).toFixed(2).replace('.', ',');
		return [`${x.surname} ${x.givenName}`, mark, 2, ...(i === 1 ? ['н', ''] : [4, 1]), average];
	});
	await school.go(p, 'load/marks');
	await p.fill(
		'textarea',
		['Математика, 5А класс', 'ФИО\t08.09\t\t15.09\t\tСр. балл', '\tоценка\tвс\tоценка\tвс', ...marks.map(row => row.join('\t'))].join('\n')
	);
	await p.click('text=Прочитать таблицу');
	await p.waitForSelector('.as-is');
	await p.mouse.move(0, 0);
	await save(p, 'load-sheet', await downTo(p, '.beside', 8));
}

async function family(school) {
	const p = await school.visit('guardian', {...PHONE, ...desk(360, 854)});
	await p.waitForSelector('.child');
	await save(p, 'all');
	await follow(p, p.getByText('Танзила, 7А'));
	await p.setViewportSize({width: 360, height: 735});
	await save(p, 'home');
	await p.setViewportSize({width: 360, height: 548});
	await school.go(p, 'week');
	await save(p, 'diary');
	await school.go(p, 'subjects');
	await follow(p, p.getByText('Бекхан, 3А'));
	await p.setViewportSize({width: 360, height: 595});
	await save(p, 'subjects');
	await p.setViewportSize({width: 360, height: 553});
	await p.locator('.subjects a:has(svg)').first().click();
	await p.waitForSelector('.trend');
	await save(p, 'subject');
}

async function messages(school) {
	const [p, parent] = [await school.visit('teacher', wide(1100, 520)), await school.visit('guardian')];
	await school.go(p, 'messages');
	await compose(p, 'Всем', '7А');
	await say(p, 'В субботу идём в краеведческий музей. Сбор у школы в 10:00.');
	await school.go(parent, 'messages');
	await openRow(parent, 'краеведческий');
	await follow(parent, parent.getByText('Ответить'));
	await say(parent, 'Здравствуйте! Можно прийти сразу к музею?');
	await openRow(p, 'Можно прийти');
	await say(p, 'Да, ждём вас у входа в 10:20.');
	await p.mouse.move(0, 0);
	await save(p, 'messages');
}

(async () => {
	const school = await open(process.argv[2]);
	for (const draw of [family, teacher, classTeacher, deputy, yearEnd, secretary, lists, messages]) await draw(school);
	await school.close();
})();
