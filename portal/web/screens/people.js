// «Люди»: the pupils of a class with their parents' telephones. Ticks move several at once.
//
// #/people/class/ID    #/people/staff    #/people/unplaced    #/people/left
import {caption, desk, grouped} from '../lib/desk.js';
import {call, persons} from '../lib/api.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {classes, me, ofDay, paper, refresh, school, sessionNotice} from '../lib/me.js';
import {button, fill, fullName, go, h, heads, initials, pupilCount, region} from '../lib/ui.js';
import {
	birthText,
	className,
	classOf,
	comesLater,
	ENROLLED,
	leaveNote,
	personLink,
	readClasses,
	readClassesAhead,
	stayText,
	takeNote,
	takePupils,
	what
} from '../people/names.js';

const withoutClass = () => persons({notEnrolled: true, withFamily: true, ...ofDay()});
/** A new person is listed with the staff until he gets a role or a class. @param {boolean} hadPost */
const staff = async hadPost => (await persons({staff: true, ...ofDay()})).filter(p => !!p.hadPost === hadPost);
/** Lists pupils who enrol later, pupils left in a class of last year, and new persons. */
async function unplaced() {
	const [outside, pupils, newcomers] = await Promise.all([
		withoutClass(),
		persons({role: 'ROLE_PUPIL', ...ofDay()}),
		staff(false)
	]);
	return [
		...outside.filter(comesLater),
		...pupils.filter(p => !school.classes.some(c => c.classId === classOf(p))),
		...newcomers
	];
}
/** The lists beside the classes: title, and who is in it. @type {Record<string, [string, () => Promise<Api.Person[]>]>} */
const LISTS = {
	staff: ['Сотрудники', () => staff(true)],
	unplaced: ['Без класса', unplaced],
	left: ['Выбывшие', async () => (await withoutClass()).filter(p => !comesLater(p))]
};
const isSecretary = () => me.role === 'ROLE_SECRETARY';

/** @param {string} current the address after «people/» */
function navigation(current) {
	/** @type {(path: string, text: string) => HTMLElement} */
	const link = (path, text) => {
		const href = path === 'staff' && !isSecretary() ? '#/staff' : `#/people/${path}`;
		return h('a', {href, 'aria-current': path === current && 'page'}, text);
	};
	const grades = grouped(school.classes, c => c.grade).map(same =>
			h(
				'li',
				same.map(c => link(`class/${c.classId}`, c.name))
			)
		),
		lists = Object.entries(LISTS).map(([path, [title]]) => h('li', link(path, title)));
	return h('nav.class-list', {'aria-label': 'Классы'}, h('ul', grades), h('ul', lists));
}

/** @param {string} key of LISTS */
async function plainList(key) {
	const [title, read] = LISTS[key],
		all = await read();
	await readClasses(all.map(p => p.stay?.classId || classOf(p)));
	/** @param {Api.Person} p */
	const row = p => h('tr', h('th', {scope: 'row'}, personLink(p.person, fullName(p))), h('td', p.stay ? stayText(p) : what(p)));
	return [
		caption(title, all.length || 'никого нет'),
		all.length > 0 && region(title, h('table.t', heads('Имя', 'Кто'), h('tbody', all.map(row))))
	];
}

/** Returns the parent to call. One with an open diary is preferred, then one with a telephone. @param {Api.Person} pupil */
const firstParent = ({guardians = []}) =>
	[...guardians].sort((a, b) => +!!a.restricted - +!!b.restricted || +!a.phone - +!b.phone)[0];

/** @param {Api.Person} p @param {number} i @param {HTMLElement} tick @param {(guardian: string) => void} askPhone */
function pupilRow(p, i, tick, askPhone) {
	const parent = firstParent(p),
		others = p.guardians && p.guardians.length > 1 && h('span.dim', ` +${p.guardians.length - 1}`),
		write = parent && me.level >= LEVEL_OF_SIGNATURES && button('Вписать', () => askPhone(parent.person), 'button.link');
	return h(
		'tr',
		h('td', tick),
		h('td.n.dim', i + 1),
		h('th', {scope: 'row'}, personLink(p.person, fullName(p))),
		h('td.wide-only', birthText(p)),
		h('td.cut.wide-only', parent?.name, parent?.restricted && h('span.warn', ' дневник закрыт'), others),
		h('td', parent?.phone || write)
	);
}

/**
 * @param {Api.ClassFormed & {name: string}} klass
 * @param {{put: (...kids: unknown[]) => void, reread: (note?: unknown) => Promise<void>}} side the panel, and what follows an entry
 */
async function classList(klass, {put, reread}) {
	const {classId, name} = klass,
		all = await persons({classId, withFamily: true, ...ofDay()}),
		pupils = all.filter(p => classOf(p) === classId),
		leader = all.find(p => p.grants?.some(g => g.role === 'ROLE_CLASS_TEACHER' && g.classId === classId)),
		ticks = pupils.map(p => h('input', {type: 'checkbox', 'aria-label': fullName(p), onchange: showTicked})),
		ticked = () => pupils.filter((p, i) => ticks[i].checked),
		everyone = h('input', {type: 'checkbox', 'aria-label': 'Весь класс', onchange: () => tickAll(everyone.checked)});
	// On a narrow screen the form is below the whole class.
	const jump = button('', () => document.querySelector('.by-class > aside')?.scrollIntoView(), 'button.go.to-form');
	/** @type {Promise<import('../people/ticked.js').Part> | undefined} */
	let panel;
	/** @param {boolean} isTicked */
	function tickAll(isTicked) {
		for (const tick of ticks) tick.checked = isTicked;
		showTicked();
	}
	async function showTicked() {
		everyone.checked = ticked().length === pupils.length;
		fill(jump, ticked().length > 0 && `Выбрано ${ticked().length}. Дальше`);
		for (const tick of ticks) tick.closest('tr').classList.toggle('ticked', tick.checked);
		try {
			const {el, update} = await (panel ||= import('../people/ticked.js').then(m => m.default({klass, ticked, then: reread})));
			update();
			if (!ticked().length) put();
			else
				put(
					h(
						'div.pair',
						h('h2', `Выбрано ${ticked().length}`),
						button('Снять', () => tickAll(false), 'button.link')
					),
					el
				);
		} catch (error) {
			panel = undefined;
			put(h('p.bad', {role: 'alert'}, /** @type {Error} */ (error).message));
		}
	}
	/** @param {string} person */
	async function askPhone(person) {
		const [repair, answer] = await Promise.all([import('../people/repair.js'), call('GetPerson', {person})]);
		repair.setPhone(answer.person, {put: form => put(h('h2.sr', 'Телефон'), form), back: showTicked, open: () => reread()});
	}
	async function rename() {
		const {renameClass} = await import('../people/repair.js');
		put(
			h('h2', `Класс ${name}`),
			renameClass(classId, () => reread(`Класс теперь называется ${className(classId)}.`))
		);
	}
	const about = [
			pupilCount(pupils.length),
			leader && `. Классный руководитель ${initials(fullName(leader))}`
		],
		links = !isSecretary() && [
			button('Переименовать класс', rename, 'button.link'),
			paper('list', classId, 0, 'Напечатать список')
		],
		titles = heads(
			h('td', everyone),
			h('th.n', '№'),
			'Ученик',
			h('th.wide-only', 'Дата рождения'),
			h('th.cut.wide-only', 'Родитель'),
			'Телефон'
		),
		rows = pupils.map((p, i) => pupilRow(p, i, ticks[i], askPhone));
	return [
		caption(name, about, links),
		rows.length > 0 && region(`Ученики ${name}`, h('table.t.ticks', titles, h('tbody', rows))),
		jump
	];
}

/** The session in which the screen was last opened. */
let shownIn = '';

/** @param {HTMLElement} root @param {string} [list] @param {string} [id] of a class */
export default async function people(root, list = 'class', id = '') {
	const [box, side] = [h('div'), h('aside.card', {'aria-label': 'Действия'})],
		shownClass = () =>
			Object.hasOwn(LISTS, list) ? undefined : school.classes.find(c => c.classId === id) || school.classes[0];
	/** @param {unknown[]} kids */
	function put(...kids) {
		fill(
			side,
			kids.length ? kids : shownClass() && h('p.dim', 'Отметьте учеников, чтобы перевести или отчислить сразу нескольких.')
		);
		// A checkbox keeps the focus, because the user will tick the next one.
		if (kids.length && !side.querySelector('.tabs')) side.querySelector('input')?.focus();
	}
	async function draw() {
		const klass = shownClass(),
			key = Object.hasOwn(LISTS, list) ? list : 'unplaced',
			[shown] = await Promise.all([klass ? classList(klass, {put, reread}) : plainList(key), readClassesAhead()]);
		put();
		fill(box, takeNote(), h('div.by-class', navigation(klass ? `class/${klass.classId}` : key), h('section', shown), side));
	}
	/** @param {unknown} [note] */
	async function reread(note = '') {
		leaveNote(note);
		await refresh();
		await draw();
	}
	async function create() {
		const {newPerson} = await import('./newcomers.js');
		/** @param {string} person @param {string} classId */
		function then(person, classId) {
			leaveNote(+classId ? ENROLLED : 'Учителей назначают в разделе «Нагрузка», завуча и секретаря – директор.');
			go('person', person);
		}
		put(h('h2', 'Новый человек'), newPerson(then, shownClass()?.classId || (list === 'staff' && '0'), classes(takePupils())));
	}
	const notice = isSecretary() && sessionNotice(() => import('../sessions/warnings.js')),
		load = () => (id ? go('load', 'pupils', id) : go('load'));
	await draw();
	const end = h(
		'div.end',
		me.role === 'ROLE_HEAD' && h('a', {href: '#/codes'}, 'Коды входа'),
		button('Загрузить список', load),
		button('Новый человек', create)
	);
	desk(root, [h('h1', 'Люди'), end], notice, box);
	// On the secretary's first screen, the school's data has just arrived with the session.
	const isFirstScreen = me.role === 'ROLE_SECRETARY' && shownIn !== me.session;
	shownIn = me.session;
	if (isFirstScreen) return;
	// A colleague may have formed classes since the sign-in. The screen does not wait for them.
	const drawn = classes().join();
	refresh()
		.then(() => (root.isConnected && classes().join() !== drawn ? draw() : undefined))
		.catch(() => {});
}
