// The school's name and time zone, which its head changes from a day on.
import {clock, dayInput, dayOf, midnightIn, moment, now, offsetAt, today} from '../lib/dates.js';
import {form, press} from '../lib/form.js';
import {LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {me, nameOn, school} from '../lib/me.js';
import {dayField, fill, h, join, select, small, words} from '../lib/ui.js';

/** @typedef {import('./step.js').Setup} Setup */

const NAME_BYTES_MAX = 510,
	// The journal refuses a time zone that begins before its entry is recorded.
	LEAD_MS = 60000,
	// A zone that begins later than this can still be replaced.
	REPLACE_MS = 10000,
	CITIES = new Map(
		'Калининград Москва Самара Екатеринбург Омск Красноярск Иркутск Якутск Владивосток Магадан Камчатка'
			.split(' ')
			.map((city, i) => [(i + 2) * 60, city])
	);

/** @param {number} minutes */
const zoneText = minutes => join([`UTC${minutes < 0 ? '−' : '+'}${clock(Math.abs(minutes))}`, CITIES.get(minutes)]);

/** @param {string} typed */
const tidy = typed => typed.trim().replace(/\s+/g, ' ');
/** The days on which the name changes. @returns {number[]} */
const nameDays = () =>
	[...new Set(school.of('schoolRenamed').map(each => each.day))].filter(day => nameOn(day) !== nameOn(day - 1)).sort((a, b) => a - b);
/** @param {number} day */
const nameFrom = day => `с ${dayInput(day)} – ${nameOn(day)}`;
/** The later moments for which a zone is recorded. @type {(ms: number) => number[]} */
const zonesAfter = ms => [...new Set(school.of('utcOffsetSet').map(each => +each.fromMs))].filter(from => from > ms).sort((a, b) => a - b);

/** Two villages may have schools of the same name, so this is only a remark. @param {HTMLInputElement} input */
function namesakeRemark(input) {
	if (location.pathname === '/') return null; // The portal of one school has no list of the others.
	const remark = h('p.warn', {role: 'status'}),
		/** @type {Promise<{schools?: {name: string, path: string}[]}>} */
		listed = fetch('/api/schools')
			.then(answer => answer.json())
			.catch(() => ({}));
	input.addEventListener('input', async () => {
		const {schools = []} = await listed,
			isTaken = schools.some(({name, path}) => name === tidy(input.value) && path !== location.pathname);
		fill(remark, isTaken && 'Так уже называется другая школа. Родители не различат их в списке школ.');
	});
	return remark;
}

/** @type {(dropped: number | undefined, added: {day: number}[]) => number} */
const firstDay = (dropped, added) => Math.min(dropped ?? Infinity, ...added.map(each => each.day));

/**
 * The entry that takes the name of one day out of the list, and puts others in. An event overrides the names of all later days,
 * so those are recorded again.
 * @param {number | undefined} dropped @param {{day: number, name: string}[]} added
 */
function renaming(dropped, ...added) {
	const from = firstDay(dropped, added),
		names = new Map([[from, nameOn(from - 1)]]);
	for (const day of nameDays()) if (day > from && day !== dropped) names.set(day, nameOn(day));
	for (const {day, name} of added) names.set(day, name);
	return ['Название школы', ...[...names].sort(([a], [b]) => a - b).map(([day, name]) => ({day, schoolRenamed: {name}}))];
}

/** @param {Setup['draw']} then @param {number} [corrected] the day of the name that it replaces @returns {HTMLElement} */
function nameForm(then, corrected) {
	let confirmed = '';
	/** An entry that changes old printouts needs a second press. @type {typeof renaming} */
	const confirmedRenaming = (dropped, ...added) => {
		const from = firstDay(dropped, added),
			asked = JSON.stringify(added);
		if (from >= today() || asked === confirmed) return renaming(dropped, ...added);
		confirmed = asked;
		throw Error(`День ${dayInput(from)} уже прошёл: название изменится и в прежних распечатках. Если это верно, нажмите кнопку ещё раз.`);
	};
	/** @type {(typed: string, day: number) => unknown[]} */
	const build = (typed, day) => {
		const name = tidy(typed);
		if (!name) throw Error('Напишите название школы.');
		if (new TextEncoder().encode(name).length > NAME_BYTES_MAX) throw Error('Название слишком длинное. Сократите его до 250 букв.');
		if (!corrected && name === nameOn(day)) throw Error('В этот день школа уже так называется. Чтобы перенести день, нажмите «Исправить».');
		return confirmedRenaming(corrected, {day, name});
	};
	const first = corrected ?? today(),
		input = words(NAME_BYTES_MAX, {value: nameOn(first)}),
		/** @type {(day: number) => HTMLElement} */
		line = day => h('div.choice', h('span', nameFrom(day)), small('Исправить', () => box.replaceWith(nameForm(then, day)))),
		el = form({
			fields: {'Новое название': input, 'С какого дня': dayField(first)},
			kids: [namesakeRemark(input), h('p.then', 'Распечатки за недели, четверти и годы, которые закончились раньше, сохранят прежнее название.')],
			build,
			then,
			back: () => then(),
			go: corrected ? 'Записать исправление' : 'Переименовать'
		}),
		box = corrected
			? h('div', el, press('Убрать это название', () => confirmedRenaming(corrected), then))
			: h('div', nameDays().length > 0 && h('p.dim', `Сначала – ${nameOn(0)}`), nameDays().map(line), el);
	return box;
}

/** @param {Setup['draw']} then */
function zoneForm(then) {
	/** @type {(chosen: string, day: number) => unknown[]} */
	const build = (chosen, day) => {
		if (day < today()) throw Error('Для прошедших дней пояс изменить нельзя. Укажите сегодняшний или будущий день.');
		// The day must have begun in both zones. So the change neither cuts short the day before, nor brings it back.
		const minutes = +chosen,
			soonest = Math.min(Math.round(now()) + LEAD_MS, ...zonesAfter(now() + REPLACE_MS)),
			from = Math.max(soonest, moment(day, 0), midnightIn(day, minutes)),
			// A zone that is recorded for a later moment would end the new one.
			moments = [from, ...zonesAfter(from)].filter(ms => offsetAt(ms) !== minutes);
		if (!moments.length) throw Error('Этот пояс уже записан. Выберите другой.');
		return ['Часовой пояс', ...moments.map(ms => ({day, utcOffsetSet: {fromMs: `${ms}`, minutes}}))];
	};
	const present = offsetAt(now()),
		zones = [...new Set([...CITIES.keys(), present])].map(minutes => [minutes, zoneText(minutes)]);
	return form({
		fields: {'Часовой пояс': select(zones, {}, present), 'С какого дня': dayField(today())},
		kids: [
			h('p.then', 'По этому поясу считаются сроки записей. Прежние записи не изменятся, а пропущенный срок останется пропущенным.'),
			h('p.then', 'Он заменит пояса, записанные на более поздние дни. Чтобы отменить их, запишите нынешний пояс с сегодняшнего дня.')
		],
		build,
		then,
		back: () => then()
	});
}

const tooEarly = () => h('p', 'Это можно будет изменить, когда администратор закончит обновление журнала.');

/** @type {(setup: Setup) => import('./step.js').Step[]} */
export default function nameAndZoneSteps({draw}) {
	if (me.role !== 'ROLE_HEAD') return [];
	const names = nameDays()
			.filter(day => day > today())
			.map(nameFrom),
		zones = zonesAfter(now())
			.filter(ms => offsetAt(ms) !== offsetAt(ms - 1))
			.map(ms => `${ms < now() + 2 * LEAD_MS ? 'через минуту после записи' : `с ${dayInput(dayOf(ms))}`} – ${zoneText(offsetAt(ms))}`);
	return [
		{key: 'name', title: 'Название школы', done: join([school.name || 'не задано', ...names], '; '), form: () => nameForm(draw)},
		{key: 'zone', title: 'Часовой пояс', done: join([zoneText(offsetAt(now())), ...zones], '; '), form: () => zoneForm(draw)}
	].map(step => ({...step, form: me.level >= LEVEL_OF_SIGNATURES ? step.form : tooEarly, more: 'Изменить'}));
}
