// How a test works in «Нагрузка» and «Учебные группы».
const {settled} = require('./windows.js');

const plain = text => text.replace(/\u2060/g, '').replace(/\s+/g, ' ');
// title: «5А, Математика»
const cell = (p, title) => p.locator('.matrix').getByRole('button', {name: `${title}:`});
// The cells of a class that are not empty, with their hours.
const column = async (p, name) =>
	(await p.locator('.matrix td button').evaluateAll(all => all.map(b => b.ariaLabel)))
		.map(plain)
		.filter(text => text.startsWith(`${name}, `) && !text.endsWith('предмета нет'))
		.map(text => text.slice(name.length + 2));
async function press(p, name) {
	await p.getByRole('button', {name, exact: true}).first().click();
	await settled(p);
}
// ticks: the labels of check boxes to turn.
async function assign(p, title, name, ...ticks) {
	await cell(p, title).click();
	await p.fill('[list=staff]', name);
	for (const tick of ticks) await p.getByLabel(tick).click();
	await press(p, 'Назначить');
}
const choose = (p, pupil, group) =>
	p.getByRole('radio', {name: new RegExp(`^${pupil}.*: ${group.replace(' ', '\\s')}$`)}).check();
const picture = (p, name) =>
	process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
// fields: {label: text, or true for a tick}
async function fillIn(p, fields) {
	for (const [label, value] of Object.entries(fields)) {
		const own = p.locator(`.side label${value === true ? '.pick' : ':not(.pick)'}`, {hasText: label}).first(),
			select = own.locator('select');
		if (value === true) await own.click();
		else if (await select.count()) await select.selectOption({label: value});
		else await own.locator('input').fill(value);
	}
}

module.exports = {plain, cell, column, press, assign, choose, picture, fillIn};
