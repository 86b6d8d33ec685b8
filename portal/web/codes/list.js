// The people of «Коды входа», by class and child. Those who need a code are ticked, and the others say why they are not.
import {dayOf, dayText} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {bindsNames} from '../lib/proxy.js';
import {fill, h, join, many} from '../lib/ui.js';
import {childName, IN_PERSON, isOfOffice, nameOf} from './families.js';

/** @typedef {import('./families.js').Recipient} Recipient */
/** @typedef {import('./families.js').Stack} Stack */

/** A choice of more classes than this is folded. */
const OPEN_STACKS_MAX = 2;

/** @param {number} n */
export const slipCount = n => (n ? many(n, 'листок', 'листка', 'листков') : 'листков нет');

/** @param {Api.Person} p */
function stateText(p) {
	if (p.hasPassword) return 'уже входит';
	// In the journal, a single sign-on binding is a code that never expires.
	if (!p.hasCode || bindsNames()) return '';
	return +p.codeExpiresMs ? `код уже выдан, действует до ${dayText(dayOf(+p.codeExpiresMs))}` : 'код уже выдан';
}

/** @param {Recipient} parent */
const elsewhere = ({person, child, className}) =>
	h('div.dim', nameOf(person), h('small', child ? `листок несёт ${childName(child)}, ${className}` : IN_PERSON.toLowerCase()));

/**
 * @param {Stack[]} stacks
 * @param {{isTicked: (p: Api.Person) => boolean, onChange: () => void}} how
 */
export function peopleList(stacks, {isTicked, onChange}) {
	const /** @type {Map<Recipient, HTMLInputElement>} */ boxes = new Map(),
		/** @type {HTMLElement[]} */
		counts = stacks.map(() => h('span.dim')),
		tickedIn = (/** @type {Stack} */ stack) => stack.families.flatMap(f => f.recipients).filter(r => boxes.get(r)?.checked);
	/** @param {Recipient} recipient */
	function entry(recipient) {
		const {person} = recipient,
			state = stateText(person);
		if (isOfOffice(person) && !me.roles.includes('ROLE_HEAD')) return h('div.dim', nameOf(person), h('small', join([state, 'код выдаёт директор'])));
		/** @type {HTMLInputElement} */
		const box = h('input', {type: 'checkbox', checked: isTicked(person), onchange: changed});
		boxes.set(recipient, box);
		return h('label', box, h('span', nameOf(person), state && h('small', state)));
	}
	function count() {
		stacks.forEach((stack, i) => fill(counts[i], slipCount(tickedIn(stack).length)));
	}
	function changed() {
		count();
		onChange();
	}
	/** @param {Stack} stack @param {number} i */
	const section = ({title, families}, i) =>
		h(
			'details.stack',
			{open: stacks.length <= OPEN_STACKS_MAX},
			h('summary', h('b', title), ' ', counts[i]),
			h(
				title === IN_PERSON ? 'ul.recipients.single' : 'ul.recipients',
				families.map(f => h('li', f.recipients.map(entry), f.elsewhere.map(elsewhere)))
			)
		);
	const /** @type {HTMLElement[]} */ sections = stacks.map(section);
	count();
	return {
		sections,
		/** The ticked people, in the order of the printout. */
		ticked: () => stacks.flatMap(tickedIn),
		unticked: () => [...boxes].filter(([, box]) => !box.checked).map(([recipient]) => recipient),
		/** @param {(p: Api.Person, isTicked: boolean) => boolean} isWanted */
		tick(isWanted) {
			for (const [{person}, box] of boxes) box.checked = isWanted(person, box.checked);
			changed();
		}
	};
}
