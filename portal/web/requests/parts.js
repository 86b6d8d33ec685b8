// What the parts of «Запросы о данных» share.
import {dayText, today} from '../lib/dates.js';
import {button, fill, go, h, many, tabs} from '../lib/ui.js';

/** A day, with its year unless that is the present one. @param {number} day */
export function dateText(day) {
	const year = Math.floor(day / 10000);
	return year === Math.floor(today() / 10000) ? dayText(day) : `${dayText(day)} ${year} года`;
}

/** @param {string} verb what has to be done @param {number} day the last day for it */
export const deadline = (verb, day) =>
	day < today() ? h('b.overdue', `Просрочено: срок был до ${dateText(day)}`) : h('b.warn', `${verb} до ${dateText(day)}`);

/** @type {(title: string, aside: unknown, ...kids: unknown[]) => HTMLElement} */
export const card = (title, aside, ...kids) => h('section.matter', h('div.cap', h('h2', title), aside), h('div.box', kids));

/** @type {(rows: Record<string, unknown>) => HTMLElement} A row without a value is left out. */
export const facts = rows =>
	h(
		'dl.facts',
		Object.entries(rows).map(([name, value]) => value && [h('dt', name), h('dd', value)])
	);

/**
 * Shows buttons, and replaces them with the form of the one that is pressed.
 * @param {Record<string, false | ((back: () => void) => HTMLElement)>} forms by the texts of their buttons
 * @param {...unknown} before further buttons
 */
export function opener(forms, ...before) {
	const box = h('div.opener', {tabindex: -1});
	/** @param {string} text @param {(back: () => void) => HTMLElement} make */
	function open(text, make) {
		const back = () => {
			close();
			/** @type {HTMLElement[]} */ ([...box.querySelectorAll('button')]).find(x => x.dataset.opens === text)?.focus();
		};
		fill(box, make(back));
		// Focus the box, and not its first field: a phone's keyboard would cover what has to be read first.
		box.focus();
	}
	function close() {
		const buttons = Object.entries(forms).map(
			([text, make]) => make && h('button', {'data-opens': text, onclick: () => open(text, make)}, text)
		);
		fill(box, h('div.buttons', before, buttons));
	}
	close();
	return box;
}

/**
 * An element that is filled when its answer has come. Nothing else waits for it.
 * @param {string} meanwhile
 * @param {() => Promise<unknown>} draw
 */
export function later(meanwhile, draw) {
	const box = h('div');
	function load() {
		fill(box, h('span.dim', meanwhile));
		draw().then(
			kids => fill(box, kids),
			error => fill(box, h('span.bad', error.message), ' ', button('Попробовать снова', load, 'button.small'))
		);
	}
	load();
	return box;
}

/** Whose texts these are. A hidden name is not shown to the head either. @param {import('./lists.js').Case} one */
export function whose(one) {
	const named = one.filter(x => x.block.person),
		names = [...new Map(named.map(x => [x.block.person, x.personName || 'имя скрыто'])).values()];
	if (!named.length) return one.every(x => x.block.entryId) ? many(one.length, 'запись', 'записи', 'записей') : 'старые записи';
	return names.length > 2 ? many(names.length, 'человек', 'человека', 'человек') : names.join(' и ');
}

/** The title of the head's two screens. @param {'genuine' | 'requests'} place @param {number} [open] requests */
export function title(place, open = 0) {
	const badge = open > 0 && h('span.unread', open, h('span.sr', ' без ответа'));
	return h(
		'div.title',
		h('h1', 'Подлинность'),
		tabs('Раздел', [
			['Журнал и архив', place === 'genuine', () => go('genuine')],
			[['Запросы о данных', badge], place === 'requests', () => go('requests')]
		])
	);
}
