// The header of each of the family's screens: the children by name, and a note at the right.
import {dot} from '../lib/family.js';
import {otherSchools} from '../lib/place.js';
import {h, join} from '../lib/ui.js';

/**
 * @typedef {import('../lib/family.js').Child} Child
 */

/** @param {Child} child */
export const shortName = child => join([child.given, child.className]);

/**
 * @param {Child[]} all
 * @param {Child | null} chosen null on «Все»
 * @param {(child: Child) => string} hrefOf the same screen for another child
 * @param {{note?: unknown, withNews?: string[], hrefOfAll?: string}} [more] withNews: the ids of the children who get a dot
 */
export function kids(all, chosen, hrefOf, {note, withNews = [], hrefOfAll} = {}) {
	const names = all.map(child =>
		child === chosen
			? h('b', {'aria-current': all.length > 1 && 'true'}, shortName(child))
			: h('a.other', {href: hrefOf(child)}, shortName(child), withNews.includes(child.id) && dot('есть новое'))
	);
	if (hrefOfAll && all.length > 1) names.unshift(chosen ? h('a', {href: hrefOfAll}, 'Все') : h('b', {'aria-current': 'true'}, 'Все'));
	return h(
		'header.dhead',
		h('h1.sr', chosen ? chosen.name : 'Все дети'),
		h('nav.kids', {'aria-label': 'Дети'}, names, otherSchools().map(({href, name}) => h('a.school', {href}, name))),
		note && h('span.aside', note)
	);
}
