// How a story of several months works the portal: by links alone, while each screen is searched for ids.
const assert = require('node:assert/strict');
const {dirname, join} = require('node:path');
const {open, run, needs, settled} = require('./lib.js');
const {textOf, press, step, confirm} = require('./year_lib.js');

const onDesk = name => join(dirname(process.argv[2]), name);
// These two run in the page. An error in its console fails the test.
function reportIds() {
	// A paper's signed checkpoint and the name of the archive's file have the school's number.
	const isWrong = text => !/zhurnal\/|archive-/.test(text) && /\b(\d{10,}|undefined|NaN)\b|[A-Z]{3}_[A-Z]{3}/.test(text);
	new MutationObserver(changes => {
		for (const added of changes.flatMap(change => [...change.addedNodes])) {
			const texts = document.createNodeIterator(added, NodeFilter.SHOW_TEXT);
			for (let text; (text = texts.nextNode());) if (isWrong(text.data)) console.error(`${location.hash} shows: ${text.data}`);
		}
	}).observe(document, {childList: true, subtree: true});
}
// An action is a click, a tick, a choice in a list, a filled field or a chosen file.
function reportActions() {
	addEventListener('click', e => e.isTrusted && !e.target.closest('input, label') && window.acted(), true);
	addEventListener('input', () => window.acted(), true);
}

async function shown(p) {
	await p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
	await settled(p);
}
async function follow(p, name, within = p) {
	await within.getByRole('link', {name}).first().click();
	await shown(p);
}
// From the teacher's list «Все мои журналы».
const openPage = (p, name) => follow(p, name, p.locator('.myweek .all'));
async function checklist(p) {
	if (!(await p.isVisible('.whereabouts'))) await follow(p, /^Школа$/);
}
async function begin(p, title) {
	await checklist(p);
	await step(p, title).locator('a, .go').first().click();
	await shown(p);
}
async function openSteps(p) {
	await checklist(p);
	return (await p.locator('.turn > li:not([data-state=done])').allInnerTexts()).map(text => text.replace(/\s+/g, ' '));
}
async function compare(p, file) {
	await p.setInputFiles('[type=file]', file);
	await press(p, 'Сравнить с журналом');
	await p.getByRole('button', {name: /^(Таблицы|Лист)$/}).waitFor();
}
async function load(p, file) {
	await compare(p, file);
	await confirm(p);
}
// The text of the paper behind a link.
async function printed(p, name) {
	const [sheet] = await Promise.all([p.context().waitForEvent('page'), p.getByRole('link', {name}).first().click()]);
	await sheet.waitForSelector('article');
	await sheet.waitForLoadState();
	const text = await textOf(sheet);
	await sheet.close();
	return text;
}
async function sees(p, pattern, picture) {
	const has = wanted =>
		wanted.test(document.querySelector('main').innerText.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim());
	await p.waitForFunction(has, pattern).catch(async () => assert.match(await textOf(p), pattern));
	await shown(p);
	if (picture && process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/story-${picture}.png`});
}

// Runs the steps of ZHURNAL_MONTH, each with the deputy's window. acted() hears of the actions of deputy and head.
async function live(monthsOf, acted = () => {}) {
	// A step needs all earlier ones, so a story runs whole.
	delete process.env.ZHURNAL_CASE;
	const school = await open(process.argv[2]);
	let deputy;
	async function visit(who) {
		const p = await school.windows.open();
		await p.context().addInitScript(reportIds);
		await p.goto(school.address);
		await school.signIn(p, who);
		if (['deputy', 'head'].includes(who)) {
			await p.exposeFunction('acted', acted);
			await p.addInitScript(reportActions);
			await p.evaluate(reportActions);
		}
		return p;
	}
	const record = (p, name, within = p) => school.sends(p, () => press(within, name)),
		steps = Object.entries(monthsOf({...school, append: school.record, visit, record})[process.env.ZHURNAL_MONTH]),
		tests = steps.map(([name, act], i) => [
			name,
			async () => {
				if (i) needs(steps[i - 1][0]);
				await act(deputy);
			}
		]);
	const good = await run(tests, school.windows, async () => {
		deputy = await visit('deputy');
	});
	await school.close();
	process.exit(good ? 0 : 1);
}

module.exports = {onDesk, follow, openPage, checklist, begin, openSteps, compare, load, printed, sees, live};
