// node pictures.js OUTPUT: draws the pictures of the Russian manual, docs/ru/pictures, in the lifelike school.
const {execFileSync} = require('node:child_process');
const {writeFileSync} = require('node:fs');
const {open, settled, PHONE} = require('./lib.js');

// portal/http/help.sh shows each picture at half its size, so it is sharp on a phone and on paper.
const SHARP = {deviceScaleFactor: 2};
const desk = (width, height) => ({viewport: {width, height}, ...SHARP});

// Saves the window, or the part of it that clip names. The portal holds these files, so pngquant makes them small.
async function save(p, name, clip) {
	await settled(p);
	const input = await p.screenshot({clip, caret: 'hide'});
	const small = execFileSync('pngquant', ['--nofs', '--strip', '48', '-'], {input});
	writeFileSync(`${__dirname}/../../docs/ru/pictures/${name}.png`, small);
}
// The rectangle from the top of the window to the bottom of this element, with a margin.
async function downTo(p, selector, margin = 0) {
	const {y, height} = await p.locator(selector).boundingBox();
	return {x: 0, y: 0, width: p.viewportSize().width, height: y + height + margin};
}

async function teacher(school) {
	const p = await school.visit('teacher', desk(830, 700));
	await p.evaluate(() => document.activeElement.blur());
	await save(p, 'today', await downTo(p, '.all >> nth=-1', 12));
	await p.setViewportSize({width: 1100, height: 636});
	await p.click('table a >> nth=1');
	await school.ready(p);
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
	const box = await p.locator('.lessonbox').boundingBox();
	await save(p, 'lesson', {...box, height: (await downTo(p, '.lessonbox .more', 2)).height - box.y});
}

async function classTeacher(school) {
	const p = await school.visit('class-teacher', desk(1100, 472));
	await school.go(p, 'class');
	await p.click('.over tbody tr >> nth=2 >> button >> nth=0');
	await save(p, 'class');
	await p.setViewportSize({width: 900, height: 600});
	await school.go(p, 'absences');
	await save(p, 'absences', await downTo(p, '.talks > li >> nth=2'));
}

async function deputy(school) {
	const p = await school.visit('deputy', desk(1000, 700));
	await save(p, 'control', await downTo(p, 'details[open] >> nth=0', 6));
	await school.go(p, 'signoff');
	const quarter = await p.locator('option', {hasText: /^II\sчетверть/}).getAttribute('value');
	await school.go(p, `signoff/${quarter}`);
	await save(p, 'signoff', await downTo(p, 'tbody tr >> nth=3'));
	await p.setViewportSize({width: 1040, height: 700});
	await school.go(p, 'report/hours');
	await save(p, 'report', await downTo(p, 'tbody tr >> nth=4'));
}

async function secretary(school) {
	const p = await school.visit('secretary', desk(900, 422));
	await p.selectOption('[aria-label="Класс"]', {label: '5А'});
	await settled(p);
	await p.click('tbody tr:has-text("ученик") >> nth=0');
	await p.waitForSelector('.acts button');
	await save(p, 'people');
	await p.setViewportSize({width: 830, height: 327});
	await school.go(p, 'codes');
	for (const n of [0, 1, 2]) await p.check(`.many input >> nth=${n}`);
	await p.mouse.move(0, 0);
	await save(p, 'codes');
}

async function family(school) {
	const p = await school.visit('guardian', {...PHONE, viewport: {width: 360, height: 595}, ...SHARP});
	await save(p, 'diary');
	await p.setViewportSize({width: 360, height: 575});
	await school.go(p, 'subjects');
	await save(p, 'subjects');
}

(async () => {
	const school = await open(process.argv[2]);
	for (const draw of [family, teacher, classTeacher, deputy, secretary]) await draw(school);
	await school.close();
})();
