// How the tests work the checklist of the summer and the tables of decisions.
const assert = require('node:assert/strict');
const {flaws, PHONE} = require('./lib.js');

const plain = text =>
	text
		.replace(/\u2060/g, '')
		.replace(/\s+/g, ' ')
		.trim();
const textOf = async (p, selector = 'main') => plain(await p.innerText(selector));
const press = (p, name) => p.getByRole('button', {name}).click();
const choose = (p, name, label) => p.getByRole('combobox', {name}).selectOption({label});
const chosen = async (p, name) => plain(await p.getByRole('combobox', {name}).locator('option:checked').textContent());
const step = (p, title) => p.locator('.turn > li', {has: p.getByText(title, {exact: true})});
const openStep = (p, title) => step(p, title).locator('a, .go').click();

// papers: {Протокол: '8'}
async function preview(p, papers) {
	for (const [name, number] of Object.entries(papers)) await p.getByLabel(`${name}, номер`).fill(number);
	await p.click('.meeting .confirm .go');
	await p.waitForSelector('.load .confirm');
}
async function confirm(p) {
	await p.waitForSelector('.load .confirm');
	assert.ok(await p.isEnabled('.load .confirm .go'), await textOf(p));
	await p.click('.load .confirm .go');
	await p.waitForSelector('.result .choice');
	assert.match(await textOf(p, '.result'), /^✓/);
}
async function decide(p, papers, onward = 'Ко всем шагам') {
	await preview(p, papers);
	await confirm(p);
	await press(p, onward);
	await p.waitForSelector('.desk');
}

// The checklist's counts of pupils, which must add up.
async function whereabouts(p) {
	await p.waitForSelector('.whereabouts');
	const lines = await p
			.locator('.whereabouts li')
			.evaluateAll(all => all.map(li => [li.firstChild.textContent, +li.lastChild.textContent])),
		[, total] = lines.pop();
	assert.equal(
		lines.reduce((sum, [, n]) => sum + n, 0),
		total
	);
	return Object.fromEntries(lines.map(([title, n]) => [plain(title), n]));
}

async function looksRight(p, name) {
	const size = p.viewportSize();
	assert.doesNotMatch(await textOf(p), /\d{9}|undefined|NaN|[A-Z]_[A-Z]/, name);
	await p.setViewportSize(PHONE.viewport);
	assert.deepEqual(await flaws(p), [], name);
	await p.setViewportSize(size);
}

module.exports = {textOf, press, choose, chosen, step, openStep, preview, confirm, decide, whereabouts, looksRight};
