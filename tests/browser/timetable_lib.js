// What the tests of «Расписание» share.
const {settled} = require('./lib.js');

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

module.exports = {cellOf, inMenu, spaced, staffFor};
