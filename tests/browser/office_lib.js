// How the tests work the office's screens: a person's page, «Журналы» and «Школа».
const {settled} = require('./lib.js');

const isReady = p => p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
const exactly = name => new RegExp(`^${name.replaceAll('.', '\\.').replaceAll(' ', '\\s')}$`);

/** Opens somebody's page by the field in the bar. */
async function find(p, name) {
	await p.fill('.search input', name);
	await p
		.locator('.search .menu a', {has: p.locator('span', {hasText: name})})
		.first()
		.click();
	await p.locator('.person-page h1', {hasText: name}).waitFor();
	await isReady(p);
}
/** Presses one of the actions of a person's page. Beside marks they are in a menu. */
async function act(p, name) {
	await p.waitForSelector('.person-page');
	if (await p.isVisible('.more-acts')) await p.click('.more-acts summary');
	await p.locator('.actions button', {hasText: exactly(name)}).click();
}

/** @param {string} name as «5А, Математика» */
const pageCell = (p, name) => p.locator('.all-pages').getByRole('button', {name: `${name}:`});
async function choosePage(p, name) {
	await pageCell(p, name).click();
	await p.waitForSelector('.page-acts, .hour-sums');
}
const confirmSigning = (school, p) => school.sends(p, () => p.click('.side form >> text=/^Подписать$/'));
async function signPage(school, p, name) {
	await choosePage(p, name);
	await p.click('.page-acts >> text=Подписать');
	return confirmSigning(school, p);
}
/** Signs all that the panel of the school or of a class offers. */
async function signAll(school, p) {
	const offers = p.locator('.several-acts > button');
	await p.waitForSelector('.several');
	for (let kinds = 0; kinds < 3 && (await offers.count()); kinds++) {
		await offers.first().click();
		await confirmSigning(school, p);
	}
}

// «Школа» is a list of steps before the year's first lesson, and the settings after it.
const SETTING = ':is(.setting, .steps > li:has(form, .months, .act))';
const settingRow = (p, title) => p.locator('.steps > li, .school-settings .side li', {hasText: title}).first();
const openSetting = (p, title) => settingRow(p, title).locator('button').first().click();

/** Fills in the form for special days, on «Школа» with its calendar open. */
async function fillDays(p, {kind, from, to = from, whose = '', reason, weekday}) {
	if (!(await p.isVisible('.special-days'))) await p.locator('.months button').first().click();
	const form = p.locator('.special-days');
	await form.getByLabel(kind).check();
	for (const [i, day] of from ? [from, to].entries() : []) {
		await form.locator('.dayfield').nth(i).fill(day);
		await p.keyboard.press('Tab');
	}
	await form.getByLabel('Классы').fill(whose);
	if (reason) await form.getByLabel('Причина').fill(reason);
	if (weekday) await form.locator('select').selectOption(weekday);
}
const sendDays = (school, p) => school.sends(p, () => p.click('.special-days .go'));
async function setDays(school, p, wish) {
	await fillDays(p, wish);
	return sendDays(school, p);
}
/** Makes the days of one line of «Особые дни» usual again. */
async function takeDaysBack(school, p, hasText) {
	await settled(p);
	await p.locator('.special-list tr', {hasText}).first().locator('button').click();
	await p.locator('.special-days').getByLabel('Обычные уроки').check();
	return sendDays(school, p);
}

module.exports = {
	act,
	choosePage,
	fillDays,
	find,
	openSetting,
	pageCell,
	sendDays,
	setDays,
	SETTING,
	settingRow,
	signAll,
	signPage,
	takeDaysBack
};
