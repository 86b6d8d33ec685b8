// node signatures.js OUTPUT: the first quarter of the mathematics of 5А is signed, and changed afterwards. It is Monday,
// 16 November 2026.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, settled, PHONE} = require('./lib.js');
const {act, choosePage, pageCell, signPage} = require('./office_lib.js');

const PAGE = '511',
	CLASS = '51',
	DAYS = [20260907, 20260914, 20260921, 20260928, 20261005, 20261012],
	CHANGED = 'Изменена после подписи';

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask} = school;
	let deputy, secretary, teacher, period, subject, pupils;
	async function setUp() {
		[deputy, secretary, teacher] = await Promise.all(['deputy', 'secretary', 'teacher'].map(who => visit(who)));
	}
	const plain = text => text.replace(/[\s\u2060]+/g, ' ').trim(),
		mark = number => ({markKind: 'MARK_KIND_NUMBER', number}),
		picture = (p, name) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
	async function record(p, role, event) {
		const answer = await school.record(p, role, event);
		assert.equal(answer.status, 200, JSON.stringify(answer));
	}
	const brought = () => ({day: 20261116, marksBrought: {pupil: pupils[0].person, subject, period, marks: [mark(5), mark(5)]}});
	async function sign() {
		await signPage(school, deputy, '5А, Математика');
		assert.equal(await pageCell(deputy, '5А, Математика').textContent(), '✓');
	}
	async function showsChanged(p) {
		const compared = p.waitForResponse(r => r.url().endsWith('/GetControl') && r.request().postDataJSON().withChanges);
		await go(p, `page/${PAGE}/${DAYS[0]}`);
		await compared;
		await settled(p);
		return p.isVisible(`.rule >> text=${CHANGED}`);
	}
	const tests = [
		[
			'a deputy voids marks that the secretary has brought',
			async () => {
				({pupils, subject} = (await ask(deputy, 'GetPage', {page: PAGE})).body);
				const {facts} = (await ask(deputy, 'GetSchool', {})).body;
				({period} = facts.map(f => f.event.periodDefined).find(p => p?.periodKind === 'PERIOD_KIND_QUARTER' && p.number === 1));
				await record(secretary, 'ROLE_SECRETARY', brought());
				await go(deputy, `person/${pupils[0].person}`);
				await deputy.locator('.moves li', {hasText: 'другой школы'}).locator('button').click();
				await school.sends(deputy, () => deputy.click('.acts .go'));
				await deputy.waitForSelector('.moves >> text=другой школы', {state: 'detached'});
			}
		],
		[
			'a signed page says nothing of changes',
			async () => {
				needs('a deputy voids');
				for (const [i, day] of DAYS.entries()) {
					const lesson = String(9000 + i),
						events = [
							{lessonHeld: {lesson, page: PAGE, slot: 1, topic: 'Дроби'}},
							{markSet: {lesson, pupil: pupils[i % pupils.length].person, mark: mark(3 + (i % 3))}}
						];
					for (const event of events) await record(teacher, 'ROLE_SUBJECT_TEACHER', {day, ...event});
				}
				await go(deputy, `journals/${period}`);
				await sign();
				assert.equal(await showsChanged(teacher), false);
			}
		],
		[
			'the refusal of brought marks names the page that is signed',
			async () => {
				needs('a signed page');
				await go(secretary, `person/${pupils[0].person}`);
				await act(secretary, 'Отметки из другой школы');
				await secretary.selectOption('.acts select', {label: 'I четверть'});
				await secretary.fill('.acts label:has-text("Документ") input', 'Ведомость № 3');
				await secretary.fill('[aria-label="Математика, отметки"]', '5 5');
				await secretary.click('.acts .go');
				await secretary.waitForSelector('.acts .bad >> text=/закрыта.страница.«5А,.Математика»/');
			},
			'an entry is refused'
		],
		[
			'after a late order the page says that it has changed',
			async () => {
				needs('a signed page');
				await record(secretary, 'ROLE_SECRETARY', {day: 20260930, pupilLeft: {pupil: pupils[0].person, classId: CLASS}});
				await go(teacher, 'today');
				assert.equal(await showsChanged(teacher), true);
				await picture(teacher, 'changed');
				assert.deepEqual(await flaws(teacher), []);
				assert.equal(await showsChanged(deputy), true);
			}
		],
		[
			'its signed version can be read, and says what is different',
			async () => {
				needs('after a late order');
				await teacher.click('.rule >> text=Подписанная версия');
				await teacher.waitForSelector('.differs');
				assert.match(plain(await teacher.innerText('.differs dl')), /^[А-ЯЁ][^:]+ На странице: весь период → .*30 сентября$/);
				assert.doesNotMatch(await teacher.innerText('tbody tr:first-child th'), /сентября/);
				await teacher.keyboard.press('ArrowLeft');
				await teacher.keyboard.press('5');
				assert.match(await teacher.innerText('.lessonbox'), /Дроби/);
				assert.equal(await teacher.locator('.grid .pencil').count(), 0);
				await picture(teacher, 'signed');
				assert.deepEqual(await flaws(teacher), []);
				const wide = teacher.viewportSize();
				await teacher.setViewportSize(PHONE.viewport);
				await picture(teacher, 'signed-phone');
				assert.deepEqual(await flaws(teacher), []);
				await teacher.click('text=Страница сегодня');
				await teacher.waitForSelector(`.rule >> text=${CHANGED}`);
				await picture(teacher, 'changed-phone');
				await teacher.setViewportSize(wide);
			}
		],
		[
			'the register shows its last columns on a laptop, and names its values on a phone',
			async () => {
				needs('after a late order');
				await go(deputy, 'report/corrections');
				const last = deputy.locator('tbody tr:has-text("выбытие") td').last(),
					wide = deputy.viewportSize();
				await deputy.setViewportSize({...wide, width: 1200});
				assert.ok(await last.evaluate(td => td.getBoundingClientRect().right <= innerWidth));
				await deputy.setViewportSize(PHONE.viewport);
				assert.match(await last.evaluate(td => getComputedStyle(td, '::before').content), /После.подписи/);
				await deputy.setViewportSize(wide);
			}
		],
		[
			'the register names the order, and the page is signed anew without an unlock',
			async () => {
				needs('after a late order');
				await go(deputy, `page/${PAGE}/signed/${period}`);
				assert.equal(await deputy.locator('.differs a[href$="/20261116/20261116"]').count(), 1);
				await deputy.click('.differs a');
				assert.match(plain(await deputy.innerText('tbody tr:has-text("выбытие")')), /5А все предметы да$/);
				await picture(deputy, 'register');
				await go(deputy, 'control');
				await deputy.locator('.for-you li', {hasText: /после.подписи: 1.страница/}).locator('a').click();
				assert.equal(await pageCell(deputy, '5А, Математика').textContent(), 'изм');
				await choosePage(deputy, '5А, Математика');
				assert.match(plain(await deputy.innerText('.side')), /Подписанная версия.*нет итоговой/);
				await picture(deputy, 'signoff');
				assert.deepEqual(await flaws(deputy), []);
				await sign();
				await go(teacher, 'today');
				assert.equal(await showsChanged(teacher), false);
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
