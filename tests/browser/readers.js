// node readers.js OUTPUT: the head sees who has read the data of Умар. It is Wednesday, 18 November 2026.
const assert = require('node:assert/strict');
const {open, checkScreen, run, PHONE} = require('./lib.js');

const UMAR = '101',
	AMINA = '102',
	FATHER = '302',
	TODAY = 20261118,
	LIST = '**/api/ReadsService/ListReads';

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask} = school;
	let head, mother, deputy, secretary;
	const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
	async function rows() {
		await head.waitForSelector('.readers table');
		return (await head.locator('.readers tbody tr').allInnerTexts()).map(plain);
	}
	const rowOf = async beginning => (await rows()).find(row => row.startsWith(beginning)) ?? '';
	const show = person => go(head, `requests/person/${person}`);
	// PICTURES names a folder for pictures of the screen.
	async function look(name) {
		await checkScreen(head, name);
		for (const viewport of process.env.PICTURES ? [PHONE.viewport, {width: 1366, height: 768}] : []) {
			await head.setViewportSize(viewport);
			await head.screenshot({path: `${process.env.PICTURES}/${name}-${viewport.width}.png`, fullPage: true});
		}
	}
	async function setUp() {
		[head, mother, deputy, secretary] = await Promise.all(['head', 'mother', 'deputy', 'secretary'].map(who => visit(who)));
	}
	const tests = [
		[
			'the head sees the family, the teachers and a refusal',
			async () => {
				assert.equal((await ask(mother, 'GetDiary', {pupil: UMAR})).status, 200);
				assert.equal((await ask(secretary, 'GetDiary', {pupil: UMAR})).status, 403);
				await show(UMAR);
				assert.match((await rows())[0], /^Хасанова Седа секретарь дневник: отказано сегодня, \d+:\d\d 1$/);
				assert.match(await rowOf('Мусаева Петимат'), /родитель дневник.* сегодня, \d+:\d\d 3$/);
				assert.match(await rowOf('3 учителя'), /страницы журнала 15 ноября, 18:40 2$/);
				assert.equal(await head.isVisible('.readers .missing'), false);
				await look('readers');
				await head.click('text=поимённо');
				assert.match(await rowOf('Лапина Вера Сергеевна'), /учитель страницы журнала 14 ноября, 18:40 1$/);
			},
			true
		],
		[
			'a longer period has older reads, and says when the record begins',
			async () => {
				await show(UMAR);
				assert.equal(await rowOf('Проверяющий rono'), '');
				await head.selectOption('.readers select', 'year');
				assert.match(await rowOf('Мусаева Петимат'), / 4$/);
				await head.selectOption('.readers select', 'all');
				assert.match(await rowOf('Проверяющий rono'), /карточка 14 октября 2025 1$/);
				assert.match(plain(await head.innerText('.readers')), /Чтения записаны с 14 октября 2025 года/);
			}
		],
		[
			'a paper is a read by the person who prints it',
			async () => {
				const paper = await deputy.request.get(`${school.address}paper/diary/${AMINA}/${TODAY}/ROLE_DEPUTY`);
				assert.equal(paper.status(), 200);
				assert.equal(paper.headers()['cache-control'], 'no-store');
				await show(AMINA);
				assert.match(await rowOf('Хасанова Седа завуч'), /дневник/);
			}
		],
		[
			'a calendar is a read by the owner of its address',
			async () => {
				const diaries = async () => {
					const answer = await head.request.post(`${school.address}api/ReadsService/ListReads`, {data: {pupil: AMINA}});
					return (await answer.json()).reads.filter(read => read.call === 'GetDiary' && read.reader === FATHER);
				};
				const before = (await diaries()).length;
				assert.equal((await deputy.request.get(school.address + process.env.CALENDAR)).status(), 200);
				const after = await diaries();
				assert.equal(after.length, before + 1);
				assert.equal(after[0].status, 'OK');
			}
		],
		[
			'the head lists the openings of photos and files one by one',
			async () => {
				const press = name => head.getByRole('button', {name}).click(),
					openings = async () => (await head.locator('.openings tbody tr').allInnerTexts()).map(plain);
				await show(UMAR);
				await rows();
				assert.equal(await head.locator('.openings').count(), 0, 'nobody has opened his files');
				await show(AMINA);
				await press('Показать открытия фото и файлов');
				await head.waitForSelector('.openings table');
				assert.equal((await openings()).length, 100);
				assert.match((await openings())[1], /^Мусаева Петимат.* родитель \S+ Амина.* 13 ноября, 18:39$/);
				await head.route(LIST, route => route.fulfill({status: 500, json: {code: 13}}), {times: 1});
				await press('Показать более ранние');
				await press('Повторить');
				await head.waitForSelector('.openings tr:has-text("Лапина")');
				assert.equal((await openings()).length, 101);
				assert.equal(await head.locator('.openings button').count(), 0);
				await look('readers-openings');
			},
			true
		],
		[
			'only the head may ask',
			async () => {
				for (const p of [deputy, mother]) {
					const answer = await p.request.post(`${school.address}api/ReadsService/ListReads`, {data: {pupil: UMAR}});
					assert.equal(answer.status(), 403);
				}
			}
		],
		[
			'the head is told of a silent server, of lost reads, and of a failure',
			async () => {
				await head.route(LIST, route => route.fulfill({status: 500, json: {code: 13}}), {times: 1});
				await show(UMAR);
				await head.waitForSelector('text=Не удалось узнать, кто читал');
				const withTwoMore = async route => {
					const json = await (await route.fetch()).json();
					json.members.push({failure: 'it does not answer'}, {lost: '12'});
					json.removedMembers = ['163'];
					await route.fulfill({json});
				};
				await head.route(LIST, withTwoMore, {times: 1});
				await head.click('.readers >> text=Повторить');
				assert.ok((await rows()).length > 0);
				assert.match(plain(await head.innerText('.readers .missing')), /неполным: 1 сервер не ответил .*часть чтений не записана/);
				assert.match(plain(await head.innerText('.readers')), /1 сервер больше не работает с журналом/);
				await look('readers-silent');
			},
			true
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
