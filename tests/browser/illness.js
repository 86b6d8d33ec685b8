// node illness.js OUTPUT: a family and a class teacher clear up absences, in the school of test_evening.py. PICTURES=DIR saves screens.
const assert = require('node:assert/strict');
const {open, checkScreen, needs, run, PHONE} = require('./lib.js');

const [UMAR, CLASS, ENGLISH_TODAY, ALGEBRA_TODAY, HISTORY_YESTERDAY] = ['101', '71', '51218', '51418', '51517'];
const TODAY = 20261118,
	ABSENT = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const texts = async (p, selector) => (await p.locator(selector).allInnerTexts()).map(plain);

(async () => {
	const school = await open(process.argv[2]),
		{visit, go, sends} = school;
	let mother, lapina, deputy;
	async function setUp() {
		[mother, lapina, deputy] = [await visit('mother', PHONE), await visit('lapina', PHONE), await visit('deputy')];
	}
	async function callRoll(p, day, lesson, exceptions) {
		const {status, body} = await school.record(p, 'ROLE_SUBJECT_TEACHER', {day, attendanceTaken: {lesson, exceptions}});
		assert.equal(status, 200, body.message);
	}
	async function look(p, name) {
		await checkScreen(p, name);
		if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
	}
	/** The mother fills in the open form. */
	async function report(from, to, text = '') {
		await mother.fill('.dayfield >> nth=0', from);
		await mother.fill('.dayfield >> nth=1', to);
		if (text) await mother.fill('main textarea', text);
		await sends(mother, () => mother.click('text=/Сообщить в.школу/'));
		await mother.waitForSelector('.reported');
	}
	/** What the deputy's «Сегодня» has under «Причина неизвестна», for 7А and for the school. */
	async function unexplained() {
		await go(deputy, 'control');
		await deputy.waitForSelector('table.absent');
		return texts(deputy, '.absent :is(tr:has-text("7А"), tfoot) .cut');
	}

	const tests = [
		[
			'the class teacher asks about an absence, the family reports it afterwards, and she records another reason',
			async () => {
				await callRoll(lapina, 20261117, HISTORY_YESTERDAY, ABSENT);
				await go(lapina, 'absences');
				assert.match((await texts(lapina, '.absences li'))[0], /^Мусаев Умар 17 ноября, 1 урок 1-й: История/);
				await lapina.click('text=Спросить семью');
				await look(lapina, 'asking');
				await sends(lapina, () => lapina.click('text="Отправить"'));
				await go(mother, 'messages');
				assert.match((await texts(mother, '.inbox .last'))[0], /Мусаев Умар: пропуск 17 ноября/);

				await go(mother, `home/${UMAR}/ill`);
				await report('17.11.2026', '17.11.2026', 'Был у зубного');
				await go(deputy, `absences/${CLASS}`);
				await look(deputy, 'deputy');
				assert.doesNotMatch(await deputy.innerText('main'), /зубного|боле|Подтвердить/);
				await go(lapina, 'absences');
				assert.deepEqual(await texts(lapina, '.absences li'), []);
				await lapina.click('.reported >> text=Ответить');
				await sends(lapina, () => lapina.click('text="Отправить"'));
				await lapina.click('.reported >> text=Изменить');
				await lapina.selectOption('.reported select', 'ABSENCE_REASON_VALID');
				await look(lapina, 'changing');
				await sends(lapina, () => lapina.click('.reported >> text=Записать'));
				await mother.waitForSelector('.reported >> text=/записала иначе/');
				assert.match((await texts(mother, '.reported'))[0], /^Умар пропуск 17 ноября, болезнь.*Ещё болеет/);
			}
		],
		[
			'a pupil goes home after the first lesson, brings a note, and stays ill longer',
			async () => {
				needs('the class teacher asks');
				await callRoll(await visit('isaeva'), TODAY, ENGLISH_TODAY, []);
				await callRoll(lapina, TODAY, ALGEBRA_TODAY, ABSENT);
				await go(mother, `home/${UMAR}`);
				assert.deepEqual(await unexplained(), ['Мусаев Умар 2-й день', '1']);
				await mother.click('.day-rows button');
				await mother.click('dialog >> text=Другие дни');
				await report('18.11.2026', '19.11.2026', 'Вызвали врача, справку принесём.');
				assert.deepEqual(await unexplained(), ['Семья сообщила: Мусаев Умар 2-й день', '0']);
				assert.doesNotMatch(await deputy.innerText('main'), /причина неизвестна/);
				await look(deputy, 'today');
				await go(lapina, 'absences');
				assert.match((await texts(lapina, '.reported'))[0], /«н» на 2-м уроке.*Но на 1-м уроке ученик отмечен на месте/);
				await look(lapina, 'gone-home');
				await sends(lapina, () => lapina.click('text=/Подтвердить со.2-.?го.урока/'));
				await lapina.waitForSelector('text=Есть справка');
				await look(lapina, 'confirmed');
				await sends(lapina, () => lapina.click('text=Есть справка'));
				await go(lapina, 'absences');
				assert.match((await texts(lapina, '.absences li'))[0], /18–19 ноября Б – болезнь, Справка\. Записано\. Исправить$/);

				await go(mother, `home/${UMAR}`);
				await mother.waitForSelector('.reported >> text=Подтверждено');
				await mother.locator('.reported', {hasText: 'Подтверждено'}).locator('text=Продлить').click();
				await report('18.11.2026', '23.11.2026');
				await go(lapina, 'absences');
				await sends(lapina, () => lapina.click('.reported .go'));
				await lapina.waitForSelector('.absences >> text=/23.ноября/');
				const [longer, noted] = await texts(lapina, '.absences li');
				assert.match(longer, /18–23 ноября .* Есть справка/);
				assert.match(noted, /18–19 ноября .*Справка/, 'the note does not grow with the illness');
			}
		],
		[
			'an absence that is too old for a report is explained in a letter',
			async () => {
				await mother.evaluate(hash => (location.hash = hash), `#/home/${UMAR}/reason/20261001`);
				await mother.waitForFunction(() => /пропуск.1.октября/.test(document.querySelector('textarea')?.value));
			}
		]
	];
	const isGood = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
