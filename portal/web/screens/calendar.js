// The address at which a calendar program reads a child's timetable with homework.
import {fresh, send} from '../lib/api.js';
import {when} from '../lib/dates.js';
import {children} from '../lib/family.js';
import {form} from '../lib/form.js';
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {me} from '../lib/me.js';
import {button, column, field, fill, h} from '../lib/ui.js';

/** @param {string} address */
function addressPart(address) {
	const input = h('input', {readonly: true, value: address, onfocus: () => input.select()}),
		note = h('output.dim');
	// Without HTTPS a browser has no clipboard for scripts.
	const copy = async () => {
		input.select();
		const isCopied = await navigator.clipboard?.writeText(address).then(
			() => true,
			() => false
		);
		fill(note, isCopied ? 'Адрес скопирован.' : 'Адрес выделен. Скопируйте его.');
	};
	return [
		field('Адрес календаря', input),
		h(
			'p.choice',
			h('a.press', {href: address.replace(/^https?/, 'webcal')}, 'Открыть в календаре'),
			button('Скопировать адрес', copy)
		),
		note
	];
}

/** @param {{id: string, name: string}} child @param {string} index the answer must show this entry */
async function childPart({id: pupil, name}, index) {
	const box = h('section.msg');
	/** @param {{index: string}} after */
	async function draw(after) {
		const {path, madeAtMs} = await send('calendar', {pupil, minIndex: after.index}),
			ended = !!path;
		fill(
			box,
			h('h2', name),
			path && [addressPart(new URL(path, location.href).href), h('p.dim', `Адрес получен: ${when(madeAtMs)}.`)],
			form({
				build: () => ['Адрес календаря', {calendarAddressSet: {pupil, ended}}],
				then: draw,
				go: ended ? 'Отключить адрес' : 'Получить адрес'
			})
		);
		box.querySelector('form .go').classList.toggle('go', !ended);
	}
	await draw({index});
	return box;
}

/** @param {HTMLElement} root */
export default async function calendar(root) {
	const {index, level} = await fresh('GetAccess'),
		all = /** @type {{id: string, name: string}[]} */ (await children()).filter(
			c => (c.id === me.person) === (me.role === 'ROLE_PUPIL')
		);
	column(
		root,
		'Календарь',
		h('p', 'Уроки, отмены и задания появятся в календаре телефона. Отметок, пропусков и имени ребёнка там нет.'),
		level >= LEVEL_OF_PROMISES ? await Promise.all(all.map(child => childPart(child, index))) : h('p.msg', 'Школа ещё не включила календари.'),
		h('p.dim.write', 'Расписание увидит каждый, кто знает адрес. Если он попал к чужим, отключите его и получите новый.'),
		h('p.dim.write', 'Календарь обновляется с задержкой, иногда до суток. Перед школой смотрите «Главную».')
	);
}
