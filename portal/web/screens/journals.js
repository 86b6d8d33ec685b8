// «Журналы»: the way of head and deputies to every class and every page.
import {ofYear} from '../lib/me.js';
import {byText, empty, h, initials, join} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {allClasses, desk} from '../desk/parts.js';

/** @typedef {{page: string, classId?: string, className: string, subjectName: string, teachers?: {name: string}[]}} Page */

/**
 * @param {Page} page
 * @param {string} owner the heading that it stands under
 */
function link(page, owner) {
	const teachers = join((page.teachers || []).map(teacher => initials(teacher.name))),
		group = page.className.startsWith(owner) ? page.className.slice(owner.length).replace(/^[\s,.:-]+/, '') : page.className;
	return h('li', h('a', {href: `#/page/${page.page}`}, page.subjectName), h('small', join([group, teachers || 'без учителя'])));
}

/** @param {HTMLElement} root */
export default async function journals(root) {
	/** @type {Page[]} */
	const pages = ((await call('GetControl', ofYear())).pages || []).map((/** @type {{page: Page}} */ control) => control.page);
	if (!pages.length) {
		root.append(
			empty('Журналов пока нет', 'Они появятся вместе с учебным планом.', h('a', {href: '#/start'}, 'Открыть раздел «Школа»'))
		);
		return;
	}
	pages.sort(byText((/** @type {Page} */ page) => `${page.subjectName} ${page.className}`));
	// A group is named after its class. Other groups, and the pages of single pupils, stand at the end.
	const classes = allClasses(),
		/** @type {(page: Page) => any} */
		ownerOf = page => classes.find(c => c.classId === page.classId || page.className.split(/[\s,.:]/)[0] === c.name),
		owners = new Map(pages.map(page => [page, ownerOf(page)])),
		others = pages.filter(page => !owners.get(page));
	/** @type {(title: unknown, name: string, own: Page[]) => HTMLElement} */
	const section = (title, name, own) =>
		h(
			'li',
			h('h2', title),
			own.length
				? h(
						'ul',
						own.map(page => link(page, name))
					)
				: h('p.dim', 'Страниц нет.')
		);
	desk(
		root,
		[h('h1', 'Журналы')],
		h(
			'ul.lines.shelves',
			classes.map(c =>
				section(
					h('a', {href: `#/class/${c.classId}`}, c.name),
					c.name,
					pages.filter(page => owners.get(page) === c)
				)
			),
			others.length > 0 && section('Другие', '', others)
		)
	);
}
