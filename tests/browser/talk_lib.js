// The steps of «Сообщения» that several stories take.
const {settled} = require('./windows.js');

const plain = text => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const texts = async (p, selector) => (await p.locator(selector).allInnerTexts()).map(plain);
async function follow(p, locator) {
	await locator.click();
	await p.waitForFunction(() => document.querySelector('main')?.dataset.ready === location.hash);
}
const rowOf = (p, text) => p.locator('.inbox a', {hasText: text});
/** Opens the first row of the list that has this text. */
async function openRow(p, text) {
	await follow(p, rowOf(p, text).first());
	await settled(p);
}
async function choose(select, text) {
	await select.selectOption(await select.locator('option', {hasText: text}).first().getAttribute('value'));
}
/** Presses «Написать», and chooses by a part of their names. Without `circle` it is the class or child that is offered. */
async function compose(p, who, circle) {
	await follow(p, p.getByRole('button', {name: 'Написать'}));
	if (circle) await choose(p.locator('.talk select').first(), circle);
	if (who) await choose(p.locator('.talk select').last(), who);
}
/** Sends the open form, and waits for the text in its thread. Gives whom the form has named. */
async function say(p, text) {
	await p.fill('.talk textarea', text);
	await settled(p);
	const [readers] = await texts(p, '.readers-line');
	await p.click('text="Отправить"');
	await p.locator('main[data-ready*="/open/"] .says', {hasText: text}).last().waitFor();
	await settled(p);
	return readers;
}

module.exports = {plain, texts, follow, rowOf, openRow, compose, say};
