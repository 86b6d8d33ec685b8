// redraw.js FOLDER...: what fill() keeps when it draws a box anew. The folders have the portal's scripts.
/* global h, field, region, draw, heard, hear */
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {existsSync, readFileSync} = require('node:fs');
const {createServer} = require('node:http');
const {run} = require('./runner.js');
const {launch} = require('./windows.js');

const PAGE = '<!doctype html><meta charset=utf-8><meta name=viewport content="width=device-width"><div id=box></div><p>Конец</p>';
const server = createServer(({url}, answer) => {
	const file = url.endsWith('.js') && process.argv.slice(2).map(folder => folder + url).find(existsSync);
	answer.setHeader('Content-Type', file ? 'text/javascript' : 'text/html').end(file ? readFileSync(file) : PAGE);
});
let p, touch;

/** Opens a page whose box shows what make(news) gives. */
async function show(make, news) {
	await p.goto(`http://127.0.0.1:${server.address().port}/`);
	await p.evaluate(async () => {
		Object.assign(window, await import('/lib/ui.js'), {heard: [], hear: what => () => void heard.push(what)});
	});
	await p.evaluate(`window.draw = news => void fill(box, (${make})(news))`);
	await redraw(news);
}
const redraw = news => p.evaluate(x => draw(x), news);
const told = () => p.evaluate(() => heard);
const focused = () => p.evaluate(() => document.activeElement.title);
const values = () => p.locator('input, textarea').evaluateAll(all => all.map(el => el.value));
async function middle(selector) {
	const {x, y, width, height} = await p.locator(selector).boundingBox();
	return {x: x + width / 2, y: y + height / 2};
}
// Each begins a press, and gives how to end it.
const PRESSES = {
	async mouse(selector) {
		const {x, y} = await middle(selector);
		await p.mouse.move(x, y);
		await p.mouse.down();
		return () => p.mouse.up();
	},
	async finger(selector) {
		// The times of the events make it a tap, however slow the machine is.
		const timestamp = Date.now() / 1000;
		await touch.send('Input.dispatchTouchEvent', {type: 'touchStart', touchPoints: [await middle(selector)], timestamp});
		return () => touch.send('Input.dispatchTouchEvent', {type: 'touchEnd', touchPoints: [], timestamp: timestamp + 0.05});
	},
	async space(selector) {
		await p.focus(selector);
		await p.keyboard.down(' ');
		return () => p.keyboard.up(' ');
	}
};
async function pressDuring(how, selector, news) {
	const release = await PRESSES[how](selector);
	await redraw(news);
	await redraw(news);
	await release();
}

const controls = isMoved => [
	isMoved && h('p', h('button', {onclick: hear('another')}, 'Новое')),
	h('p', h('button', {title: 'button', onclick: hear('button')}, h('b', 'Открыть'))),
	h('p', h('a', {title: 'link', href: '#next'}, 'Дальше')),
	h('p', h('input', {title: 'checkbox', type: 'checkbox', onchange: hear('checkbox')})),
	h('p', h('label', h('input', {type: 'checkbox', onchange: hear('label')}), h('span', {title: 'label'}, 'Сделано'))),
	h('details', {ontoggle: hear('summary')}, h('summary', {title: 'summary'}, 'Ещё')),
	h('form', {onsubmit: e => (e.preventDefault(), heard.push('submit'))}, h('button', {title: 'submit'}, 'Записать'))
];
const rows = names =>
	h('ul', names, name =>
		h('li', h('span', name), h('button', {title: name, onclick: hear(name)}, 'Удалить'), h('input', {'aria-label': 'Причина'}))
	);
const letter = () =>
	h(
		'form',
		{onsubmit: e => e.preventDefault()},
		field('Тема', h('input', {onblur: hear('blur')})),
		field('Текст', h('textarea')),
		h('button', {title: 'send'}, 'Отправить'),
		h('button', {title: 'cancel', onclick: () => draw()}, 'Отмена')
	);

const tests = Object.keys(PRESSES).flatMap(how => [
	[
		`a press by ${how} gives one click to each kind of control, also if news have moved it`,
		async () => {
			for (const isMoved of [false, true])
				for (const kind of ['button', 'checkbox', 'summary', 'submit', ...(how === 'space' ? [] : ['link', 'label'])]) {
					await show(controls);
					await p.evaluate(() => addEventListener('hashchange', hear('link')));
					await pressDuring(how, `[title=${kind}]`, isMoved);
					await p.waitForFunction(() => heard.length);
					// The next press is an ordinary one. It also comes after any second click of the first.
					await (await PRESSES[how]('[title=button]'))();
					await p.waitForFunction(() => heard.length > 1);
					assert.deepEqual(await told(), [kind, 'button']);
				}
		}
	],
	[
		`a press by ${how} stays with its row, and is dropped with it`,
		async () => {
			await show(rows, ['Анна', 'Борис']);
			await pressDuring(how, '[title=Анна]', ['Вера', 'Анна', 'Борис']);
			await pressDuring(how, '[title=Вера]', ['Глеб', 'Анна', 'Борис']);
			await (await PRESSES[how]('[title=Борис]'))();
			await p.waitForFunction(() => heard.includes('Борис'));
			assert.deepEqual(await told(), ['Анна', 'Борис']);
		}
	]
]);
tests.push(
	[
		'a press gives no click if it ends elsewhere, or if the button is disabled or says something else by then',
		async () => {
			await show(disabled => h('button', {disabled, onclick: hear('click')}, 'Записать'));
			const release = await PRESSES.mouse('button');
			await redraw();
			await p.mouse.move(500, 500);
			await release();
			await pressDuring('mouse', 'button', true);
			assert.deepEqual(await told(), []);
			await show(name => h('button', {'data-key': 'substitute', onclick: hear(name)}, name), 'Исаева');
			await pressDuring('mouse', 'button', 'Лапина');
			assert.deepEqual(await told(), []);
		}
	],
	[
		'an element that the screen keeps in a variable keeps its press and its caret',
		async () => {
			await show(() => h('div', (window.kept ||= h('p', h('input'), h('button', {onclick: hear('click')}, 'Найти')))));
			await p.locator('input').pressSequentially('ав');
			await p.keyboard.press('ArrowLeft');
			await redraw();
			await p.keyboard.type('б');
			for (const how of ['mouse', 'space']) await pressDuring(how, 'button');
			assert.deepEqual([await values(), await told()], [['абв'], ['click', 'click']]);
		}
	],
	[
		'the focus stays on its control, and goes to no other row',
		async () => {
			await show(rows, ['Анна', 'Борис']);
			await p.focus('[title=Анна]');
			await redraw(['Вера', 'Анна']);
			assert.equal(await focused(), 'Анна');
			await redraw(['Вера', 'Глеб']);
			assert.equal(await focused(), '');
		}
	],
	[
		'the focus follows a data-key, a data-row, a new text of its button, and into an open <details>',
		async () => {
			for (const make of [
				x => h('ul', h('li', h('button', {title: x, 'data-key': 'k'}, x))),
				x => h('ul', h('li', h('button', {title: x, 'data-key': x, 'data-row': 'r'}, x))),
				x => h('button', {title: x}, x),
				x => h('details', {open: x === 'old'}, h('summary', 'Ещё'), h('a', {title: x, href: '#a'}, 'Урок'))
			]) {
				await show(make, 'old');
				await p.focus('[title=old]');
				await redraw('new');
				assert.equal(await focused(), 'new', String(make));
			}
		}
	],
	[
		'typed text stays in all fields of a form, with its selection, and until the press that sends it ends',
		async () => {
			await show(letter);
			await p.locator('input').pressSequentially('Поход');
			await redraw();
			assert.deepEqual(await told(), [], 'nobody has left the field');
			await p.click('textarea');
			await p.keyboard.type('в 9 часов');
			for (const key of ['Home', 'ArrowRight', 'ArrowRight', 'Shift+ArrowRight']) await p.keyboard.press(key);
			await redraw();
			await p.keyboard.type('10');
			await pressDuring('mouse', '[title=send]');
			assert.deepEqual(await values(), ['Поход', 'в 10 часов']);
		}
	],
	[
		'a form is empty after it was sent or cancelled, and after a choice outside it',
		async () => {
			const keys = ['Enter', 'Escape'].map(key => () => p.keyboard.press(key)),
				clicks = ['[title=send]', '[title=cancel]', 'body > p'].map(selector => () => p.click(selector));
			for (const end of [...keys, ...clicks]) {
				await show(letter);
				await p.locator('input').pressSequentially('Поход');
				await end();
				await redraw();
				assert.deepEqual(await values(), ['', '']);
			}
		}
	],
	[
		'typed text stays with its row, and goes to no other',
		async () => {
			await show(rows, ['Анна']);
			await p.locator('input').pressSequentially('болела');
			await redraw(['Борис', 'Анна']);
			assert.deepEqual(await values(), ['', 'болела']);
			await redraw(['Борис', 'Вера']);
			assert.deepEqual(await values(), ['', '']);
		}
	],
	[
		'a field tells of its change once, when it is left, and its own handler may correct it',
		async () => {
			await show(() => h('input', {onchange: e => heard.push(e.target.value)}));
			for (const more of ['', '5']) {
				await p.focus('input');
				await p.keyboard.type('4');
				await redraw();
				await p.keyboard.type(more);
				await p.locator('input').blur();
				await redraw();
			}
			assert.deepEqual(await told(), ['4', '45']);
			await show(value => h('input', {value, oninput: e => draw(e.target.value.toUpperCase())}));
			await p.locator('input').pressSequentially('abc');
			assert.deepEqual(await values(), ['ABC']);
		}
	],
	[
		'a wide table stays scrolled, and another one begins at the left',
		async () => {
			await show(name => Object.assign(region(name, 'ш'.repeat(900)), {style: 'overflow: auto'}), 'Отметки');
			const left = () => p.locator('.scroll').evaluate(el => el.scrollLeft);
			await p.locator('.scroll').evaluate(el => (el.scrollLeft = 70));
			await redraw('Отметки');
			assert.equal(await left(), 70);
			await redraw('Пропуски');
			assert.equal(await left(), 0);
		}
	]
);

(async () => {
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const windows = await launch();
	const isGood = await run(tests, windows, async () => {
		p = await windows.open({hasTouch: true});
		touch = await p.context().newCDPSession(p);
	});
	await windows.close();
	server.close();
	process.exitCode = isGood ? 0 : 1;
})();
