// The search field in the bar. It finds pupils, also by a parent's name, then the staff and the parents themselves.
import {answerOf} from '../lib/api.js';
import {ofDay} from '../lib/me.js';
import {fill, fullName, h, join} from '../lib/ui.js';
import {className, classOf, readClasses, stayText, what} from './names.js';

const FOUND_MAX = 100,
	SHOWN_MAX = 7,
	// The journal records each search, so a search waits for a pause in the typing.
	PAUSE_MS = 200;
const menu = h('div.menu', {hidden: true});
/** @type {HTMLInputElement} */
let input;
let timer = 0,
	shownFor = '';

/** @param {Api.Person} p */
const isPupil = p => !!(p.stay || classOf(p));
/** @param {Api.Person} p */
const isStaff = p => p.hadPost || p.grants?.some(g => !/PUPIL|GUARDIAN/.test(g.role));
/** @param {Api.Person} p */
const placeOf = p => (classOf(p) ? className(classOf(p)) : stayText(p));

/** @param {Api.Person} p */
function row(p) {
	const more = isPupil(p) ? join((p.guardians || []).map(g => g.name)) : what(p);
	return h(
		'a',
		{href: `#/person/${p.person}`},
		h('span', fullName(p)),
		isPupil(p) && h('span.dim', placeOf(p)),
		h('small', more)
	);
}
/** @param {string} title @param {Api.Person[]} some */
const group = (title, some) =>
	some.length > 0 && [
		h('h2', title),
		some.slice(0, SHOWN_MAX).map(row),
		some.length > SHOWN_MAX && h('p.dim', 'Есть и другие: допишите имя.')
	];

/** @param {string} surname */
async function find(surname) {
	const {body} = await answerOf('ListPersons', {surname, withFamily: true, limit: FOUND_MAX, ...ofDay()}),
		all = body.persons || [],
		// A match by own name comes before a child found by a parent's name, and both come before people who have left.
		rank = (/** @type {Api.Person} */ p) => 2 * +!classOf(p) + +!fullName(p).toLowerCase().startsWith(surname.toLowerCase()),
		pupils = all.filter(isPupil).sort((a, b) => rank(a) - rank(b)),
		adults = all.filter(p => !isPupil(p));
	await readClasses(pupils.map(p => classOf(p) || p.stay.classId));
	if (!all.length) return h('p', `Никого с именем «${surname}» нет.`);
	return [
		group('Ученики и их родители', pupils),
		group('Сотрудники', adults.filter(isStaff)),
		group(
			'Родители и другие',
			adults.filter(p => !isStaff(p))
		)
	];
}

const typed = () => input.value.trim().replace(/\s+/g, ' ');
/** @returns {Promise<boolean>} whether the menu is about the current text of the field */
async function draw() {
	const text = typed();
	if (text && text !== shownFor) {
		const [found, isAnswered] = await find(text).then(
			kids => [kids, true],
			error => [h('p.bad', error.offline ? 'Без сети искать нельзя.' : error.message), false]
		);
		if (text !== typed()) return false;
		fill(menu, found).querySelector('a')?.setAttribute('aria-current', 'true');
		shownFor = isAnswered ? text : '';
	}
	menu.hidden = !text || !input.form?.contains(document.activeElement);
	return !!text;
}
function close() {
	menu.hidden = true;
	shownFor = '';
}

/** @param {KeyboardEvent} e */
function key(e) {
	const stops = [input, ...menu.querySelectorAll('a')],
		step = {ArrowDown: 1, ArrowUp: -1}[e.key],
		// Enter in the field opens the first result, so the arrow goes on to the second.
		at = Math.max(stops.indexOf(e.target), +(step === 1 && stops.length > 2));
	if (e.key === 'Escape') close();
	if (!step || menu.hidden) return;
	e.preventDefault();
	stops[at + step]?.focus();
}

/** @param {HTMLFormElement} box */
function setUp(box) {
	input = /** @type {HTMLInputElement} */ (box.elements[0]);
	box.append(menu);
	box.addEventListener('keydown', key);
	menu.addEventListener('click', (/** @type {any} */ e) => {
		if (!e.target.closest('a')) return;
		input.value = '';
		input.blur();
		close();
	});
	// Safari gives a pressed link no focus, so leaving the field cannot tell a choice from a click elsewhere.
	for (const kind of ['click', 'focusin']) addEventListener(kind, e => box.contains(/** @type {Node} */ (e.target)) || close());
}

/** @param {HTMLFormElement} box @param {boolean} opensFirst Enter was pressed, maybe before anything was found */
export default async function search(box, opensFirst) {
	if (!input) setUp(box);
	clearTimeout(timer);
	if (!opensFirst) timer = setTimeout(draw, PAUSE_MS);
	else if (await draw()) menu.querySelector('a')?.click();
}
