// node years_november.js OUTPUT: it is 16 November 2026. Today's 6А and 6Б were 5А and 5Б in 2025/26.
const assert = require('node:assert/strict');
const {open, run, settled} = require('./lib.js');

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ready, chooseYear} = school;
	let head, teacher;
	async function setUp() {
		[head, teacher] = await Promise.all([visit('head'), visit('teacher')]);
	}
	const shown = p => p.textContent('main'),
		chosen = async p => (await p.textContent('.bar .year summary')).slice(-7),
		follow = async (p, place) => {
			await p.click(`.bar nav a[href^="#/${place}"]`);
			await ready(p);
		};
	const tests = Object.entries({
		async 'the chosen year stays from screen to screen, and after a reload'() {
			await go(head, 'control');
			await chooseYear(head, '2025/26');
			for (const place of ['results', 'plan', 'people', 'control', 'journals']) {
				await follow(head, place);
				assert.equal(await chosen(head), '2025/26', place);
				if (place === 'control') continue;
				assert.match(await shown(head), /5А/, place);
				assert.doesNotMatch(await shown(head), /6А/, place);
			}
			await school.reload(head);
			assert.match(await shown(head), /5А/);
		},
		async 'Back returns to the year before the choice'() {
			await go(head, 'report/sheet');
			await chooseYear(head, '2025/26');
			assert.match(await shown(head), /5А/);
			await head.goBack();
			await ready(head);
			assert.match(await shown(head), /6А/);
			assert.equal(await head.isVisible('.other-year'), false);
		},
		async 'a class or a period in an address chooses its year, and an unknown year is that of today'() {
			for (const place of ['class/51', 'results/20254', 'absences/51']) {
				await go(head, place);
				assert.equal(await chosen(head), '2025/26', place);
				assert.match(await shown(head), /5А/, place);
			}
			await go(head, 'journals?year=999');
			assert.match(await shown(head), /6А/);
		},
		async 'an old page has its pupils and marks, by its address and from the week'() {
			await go(teacher, 'page/511');
			assert.deepEqual(await teacher.locator('.grid tbody td b').allTextContents(), ['4']);
			await follow(teacher, 'today');
			assert.match(await teacher.textContent('.all'), /5А/);
		},
		async "«Сегодня» reads last year's pages only while one of them has an open remark"() {
			const years = [],
				note = r => r.url().endsWith('/GetControl') && years.push(r.postDataJSON().year);
			async function remark(page) {
				const inspectionRecorded = {pages: [page], remarks: [{remark: page, page, dueDay: 20261120, textPart: 1}]},
					text = {subject: '201', basis: 'BASIS_LAW', text: 'Нет тем'};
				assert.equal((await school.record(head, 'ROLE_HEAD', {day: 20261116, inspectionRecorded}, [text])).status, 200);
				await head.goto(`${school.address}#/control`);
				await school.reload(head);
				await settled(head);
			}
			head.on('request', note);
			await remark('611');
			head.off('request', note);
			assert.deepEqual([...new Set(years)], [undefined]);
			await remark('511');
			await head.click('.for-you li:has-text("5А") a');
			await school.sends(head, () => head.click('.remarks >> text=Снять'));
			await go(head, 'control');
			await settled(head);
			assert.doesNotMatch(await head.textContent('.for-you'), /Математика/);
		},
		async 'a teacher answers a remark on «Сегодня»'() {
			await go(teacher, 'today');
			await school.reload(teacher);
			await teacher.fill('[aria-label="Ответ завучу"]', 'Темы внесены');
			await school.sends(teacher, () => teacher.keyboard.press('Enter'));
			await school.reload(teacher);
			await teacher.waitForSelector('text=Вы ответили: «Темы внесены»');
		},
		async 'a class teacher reads the former class'() {
			const leader = await visit('class-teacher');
			await go(leader, 'today');
			await chooseYear(leader, '2025/26');
			await follow(leader, 'class');
			assert.match(await leader.textContent('h1'), /^5Б/);
			assert.ok((await leader.locator('tbody th.who').count()) > 0);
			await follow(leader, 'absences');
			assert.match(await leader.textContent('h1'), /Пропуски 5Б/);
		},
		async 'on a phone a family finds last year in the menu'() {
			const pupil = await visit('pupil', {viewport: {width: 360, height: 700}});
			await go(pupil, 'home');
			await chooseYear(pupil, '2025/26');
			assert.match(await shown(pupil), /5А.*Математика.*4,00/);
			await follow(pupil, 'week');
			assert.match(await shown(pupil), /мая/);
			await follow(pupil, 'home');
			assert.match(await shown(pupil), /6А/);
		},
		async 'grade 1 has no mean and no final mark, and a typed mark is not sent'() {
			const first = await visit('new-teacher');
			await go(first, 'page/711');
			await school.begin(first, 1);
			assert.equal(await first.locator('.grid :is(.avg, .final)').count(), 0);
			await first.keyboard.press('5');
			await first.waitForSelector('.pop >> text=/отметок не.ставят/');
			assert.equal(await first.textContent('.grid td.here'), '');
			await first.keyboard.press('n');
			await first.waitForSelector('.grid td em');
		}
	});
	async function groupPages() {
		const leader = await visit('class-teacher'),
			statusOf = async page => (await school.ask(leader, 'GetPage', {page, actor: {role: 'ROLE_CLASS_TEACHER'}})).status;
		assert.deepEqual([await statusOf(513), await statusOf(511)], [200, 403]);
	}
	tests.push(["she reads the pages of its groups, and no other class's", groupPages, 'a read is refused']);
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
