// node notices.js OUTPUT ADDRESS: a parent subscribes to e-mails and SMS. Prints «code», «sms» or «sign-in», and reads the code.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {alter, open, flaws, run, needs, PASSWORD, PHONE} = require('./lib.js');

const [, , output, address] = process.argv;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

(async () => {
	const school = await open(output);
	const {visit, go} = school;
	const says = text => parent.waitForSelector(`text=${text}`);
	// The portal joins short words to the next one by a space that does not break.
	const choose = name => parent.getByRole('radio', {name: new RegExp(name.replace(/ /g, '\\s'))}).check();
	const chosen = () => parent.$$eval('.when :checked', all => all.map(one => one.ariaLabel.replace(/\s/g, ' ').split(': ')[1]));
	let parent;
	async function setUp() {
		parent = await visit('parent', PHONE);
		await go(parent, 'notices');
	}
	const tests = [
		[
			'a parent types an address, and the code that came there',
			async () => {
				await parent.fill('[autocomplete=email]', 'parent@mailru');
				await parent.click('text=Подписаться');
				await says('Проверьте адрес почты');
				await parent.fill('[autocomplete=email]', address);
				await choose('Задания: Нет');
				await parent.click('text=Подписаться');
				await parent.waitForSelector(`text=Код, который пришёл на`);
				if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/code.png`});
				await parent.fill('[autocomplete=one-time-code]', '000000');
				await parent.click('text=Подписаться');
				await says('Код не подошёл');
				console.log('code');
				await parent.fill('[autocomplete=one-time-code]', (await lines.next()).value);
				await parent.click('text=Подписаться');
				await says('Подписка записана');
			},
			'requests fail'
		],
		[
			'a new subscription is a digest, and its choices change without a code',
			async () => {
				needs('a parent types an address');
				await school.reload(parent);
				await says(`${address}, подтверждён`);
				assert.deepEqual(await chosen(), ['В сводке', 'Сразу', 'В сводке', 'В сводке', 'Нет']);
				await choose('Отметки: Сразу');
				await parent.waitForSelector('section:has(.when) >> text=Записано.');
				await parent.selectOption('[aria-label="Время сводки"]', '20');
				await parent.waitForSelector('section:has(select) >> text=Записано.');
				await school.reload(parent);
				await says(`${address}, подтверждён`);
				assert.deepEqual(await chosen(), ['В сводке', 'Сразу', 'В сводке', 'Сразу', 'Нет']);
				assert.equal(await parent.inputValue('[aria-label="Время сводки"]'), '20');
			}
		],
		[
			'a number may begin with 8, and a subscription to nothing is not recorded',
			async () => {
				await parent.fill('input[type=tel]', '8 (928) 123-45-67');
				await parent.click('text=Подписаться');
				await says('Код, который пришёл на');
				console.log('sms');
				await parent.fill('[autocomplete=one-time-code]', (await lines.next()).value);
				await parent.click('text=Подписаться');
				await says('+7 928 123-45-67, подтверждён');
				await says(/С\s21:00\sдо\s7:30\sSMS/);
				if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/notices.png`, fullPage: true});
				await parent.click('.pick input');
				await says('Выберите, о чём сообщать');
				assert.ok(await parent.isChecked('.pick input'));
			}
		],
		[
			'a parent is told that the address rests, and ends the rest',
			async () => {
				console.log('refuse');
				await lines.next();
				await school.reload(parent);
				await says('Сюда не доходят');
				if (process.env.PICTURES) await parent.screenshot({path: `${process.env.PICTURES}/rests.png`});
				await parent.click('button:visible >> text=Адрес верный');
				await says('Подписка записана');
				assert.equal(await parent.locator('text=Сюда не доходят').count(), 0);
			}
		],
		['everybody can use the screen', async () => assert.deepEqual(await flaws(parent), [])],
		[
			'below level 11 no digest is offered',
			async () => {
				await alter(parent, 'GetAccess', access => ({...access, level: 10}));
				await school.reload(parent);
				await says(`${address}, подтверждён`);
				assert.doesNotMatch(await parent.textContent('main'), /сводк|перенос/i);
			}
		],
		[
			'a parent who has forgotten the login signs in by the address, and is told that it is the login now',
			async () => {
				needs('a parent types an address');
				const p = await school.windows.open(PHONE),
					picture = name => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
				await p.goto(school.address);
				await p.fill('#n', 'Parent@Почта. рф');
				await p.click('text=/Получить.код/');
				await p.waitForSelector('.sent >> text=/эта.почта/');
				await picture('forgotten');
				console.log('sign-in');
				await p.fill('#s', (await lines.next()).value);
				await p.click('button[type=submit]');
				assert.equal(await p.innerText('.login'), 'Parent@Почта.рф');
				await p.goto(school.address);
				assert.equal(await p.innerText('.login'), 'Parent@Почта.рф');
				await picture('forgotten-password');
				assert.deepEqual(await flaws(p), []);
				for (const field of ['#s', '#a']) await p.fill(field, PASSWORD);
				await p.click('button[type=submit]');
				await p.waitForSelector('header.bar nav a');
			}
		]
	];
	const ofStaff = [
		[
			'a teacher subscribes to her messages and substitutions, but not below level 12',
			async () => {
				const teacher = await visit('teacher', PHONE);
				await go(teacher, 'notices');
				await teacher.fill('[autocomplete=email]', 'teacher@example.org');
				assert.deepEqual(await teacher.locator('.when tbody th').allTextContents(), ['Сообщения', 'Мои замены']);
				await teacher.click('text=Подписаться');
				await teacher.waitForSelector('text=Код, который пришёл на');
				console.log('code');
				await teacher.fill('[autocomplete=one-time-code]', (await lines.next()).value.replace(/.../g, '$& '));
				await teacher.click('text=Подписаться');
				await teacher.waitForSelector('text=Подписка записана');
				assert.deepEqual(await flaws(teacher), []);
				assert.equal(await teacher.locator('a[href="#/notices"]').count(), 1);
				for (const width of process.env.PICTURES ? [1366, 390] : []) {
					await teacher.setViewportSize({width, height: 900});
					await teacher.screenshot({path: `${process.env.PICTURES}/staff-notices-${width}.png`});
				}
				await go(teacher, 'account');
				await alter(teacher, 'GetAccess', access => ({...access, level: 11}));
				await school.reload(teacher);
				assert.equal(await teacher.locator('a[href="#/notices"]').count(), 0);
			}
		]
	];
	await run(process.env.OF_STAFF ? ofStaff : tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
})();
