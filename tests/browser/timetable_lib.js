// What the tests of «Расписание» share.
const {elapse, settled} = require('./lib.js');
const {plain} = require('./talk_lib.js');

const spaced = text => new RegExp(text.replaceAll(' ', '\\s'));

/** The lessons at one bell of a week, or its empty cell. */
const cellOf = (p, day, slot) =>
	p.locator('.lessons-grid .item', {hasText: new RegExp(`^${day % 100}\\s\\S+, урок\\s${slot}\\s`)});

/** Presses a lesson, and then these items of its menu, each by the beginning of its name. */
async function inMenu(p, lesson, ...names) {
	await lesson.click();
	for (const name of names) {
		await p.locator('.popup button', {hasText: spaced(`^${name}`)}).click();
		await settled(p);
	}
}
/** Opens the list of the whole staff for a lesson. */
async function staffFor(p, lesson) {
	await inMenu(p, lesson, 'Другой учитель', 'Занятый учитель');
	return p.locator('.popup select');
}

/** The line about the servers' warnings comes at any moment, and would move the screen under the pointer. */
async function hideAttention(p) {
	function hide() {
		const sheet = new CSSStyleSheet();
		sheet.replaceSync('.attention { display: none }');
		document.adoptedStyleSheets = [sheet];
	}
	await p.addInitScript(hide);
	await p.evaluate(hide);
}
/** The row of a lesson without a teacher. */
const coverRow = (p, slot, name) => p.locator('.cover tr', {has: p.locator('.what > div', {hasText: spaced(`^${slot}-й.*${name}`)})});
async function inInk(p) {
	await elapse(p, 3000);
	await p.waitForSelector('.cover .draft', {state: 'detached'});
	await settled(p);
}
/** How many sheets the screen takes on paper. */
async function sheetsOf(p, name) {
	const pdf = await p.pdf({preferCSSPageSize: true, path: process.env.PICTURES && `${process.env.PICTURES}/${name}.pdf`});
	return pdf.toString('latin1').match(/\/Type \/Page\b/g).length;
}
/** Each row of the sheet for the wall as its cells, with its class first. */
const wallRows = async p =>
	(
		await p.$$eval('.wall tbody tr', rows =>
			rows.map(tr => [tr.parentNode.querySelector('th'), ...tr.querySelectorAll('td')].map(cell => cell.textContent))
		)
	).map(cells => cells.map(plain));

module.exports = {cellOf, coverRow, hideAttention, inInk, inMenu, sheetsOf, spaced, staffFor, wallRows};
