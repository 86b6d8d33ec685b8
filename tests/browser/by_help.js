// A person who knows the portal only from the Russian help: a step fails if her pages do not give its name.
// tests/portal/test_help.py checks the other direction, that the portal has all names which the help gives.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {flaws, settled} = require('./lib.js');
const {follow, plain, texts} = require('./talk_lib.js');

const FOR_EVERYONE = ['README', 'offline'];
// The tests type on an English keyboard.
const KEYS = {Н: 'y', В: 'd', '↓': 'ArrowDown'};

/**
 * @param {import('playwright-core').Page} p
 * @param {string[]} pages of docs/ru, for her roles
 */
function byHelp(p, ...pages) {
	const read = page => readFileSync(`${__dirname}/../../docs/ru/${page}.md`, 'utf8'),
		help = plain([...FOR_EVERYONE, ...pages].map(read).join(' ')),
		known = quoted => assert.ok(help.includes(quoted), `the help (${pages.join(', ')}) does not name ${quoted}`);
	/** In the help … stands for a value. On the screen a name may also have an arrow, a count or a shortcut. */
	function named(name) {
		known(`«${name}»`);
		return new RegExp(`^‹?\\s*${name.replaceAll(' ', '\\s').replace('…', '.+')}\\s*(\\d|Ctrl|$)`);
	}
	async function click(target) {
		await follow(p, target);
		await settled(p);
	}
	return {
		p,
		/** Presses the only button or link of this name, in the part of the screen that a selector may give. */
		async press(name, within = 'body') {
			const [button, link] = ['button', 'link'].map(role => p.locator(within).getByRole(role, {name: named(name)}));
			await click(button.or(link));
		},
		/** Presses what the school's data names, and not the help: a pupil, a day, a lesson or a message. */
		pick: (selector, hasText) => click(p.locator(selector, {hasText})),
		fill: (name, text) => p.getByRole('textbox', {name: named(name)}).fill(text),
		tick: (name, role = 'checkbox') => p.getByRole(role, {name: named(name)}).check(),
		async choose(name, hasText) {
			const list = p.getByRole('combobox', {name: named(name)});
			await list.selectOption(await list.locator('option', {hasText}).getAttribute('value'));
		},
		async type(...keys) {
			for (const key of keys) {
				known(`\`${key}\``);
				await p.keyboard.press(KEYS[key] || key);
			}
			await settled(p);
		},
		/** Waits until the text of these elements, joined by « | », fits the pattern. */
		async sees(selector, pattern) {
			const shown = async () => (await texts(p, `${selector}:visible`)).join(' | ');
			// Each text is read once: an element that a redraw has just replaced gives its text without line breaks.
			let text = await shown();
			for (let tries = 0; tries < 900 && !pattern.test(text); tries++) {
				await p.waitForTimeout(100);
				text = await shown();
			}
			assert.match(text, pattern);
		},
		/** Fails if axe-core finds a flaw, also by these further tags. PICTURES=DIR saves the screen. */
		async look(name, ...tags) {
			const found = await flaws(p, ...tags);
			if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
			assert.deepEqual(found, [], name);
		}
	};
}

module.exports = {byHelp};
