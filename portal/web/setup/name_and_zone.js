// The school's name and time zone, which its head changes from a day on.
import {clock, dayInput, dayOf, midnightIn, moment, now, offsetAt, today} from '../lib/dates.js';
import {me, nameOn, school} from '../lib/me.js';
import {dayField, h, join, select, words} from '../lib/ui.js';
import {stepForm} from './step.js';

/** @typedef {import('./step.js').Setup} Setup */

const LEVEL = 12,
	NAME_BYTES_MAX = 510,
	// The journal refuses a zone that begins before its entry is recorded.
	LEAD_MS = 60000,
	CITIES = new Map(
		'Калининград Москва Самара Екатеринбург Омск Красноярск Иркутск Якутск Владивосток Магадан Камчатка'
			.split(' ')
			.map((city, i) => [(i + 2) * 60, city])
	);

/** @param {number} minutes */
const zoneText = minutes => join([`UTC${minutes < 0 ? '−' : '+'}${clock(Math.abs(minutes))}`, CITIES.get(minutes)]);

/** The days on which the name changes. @returns {number[]} */
const nameDays = () =>
	[...new Set(school.of('schoolRenamed').map(each => each.day))].filter(day => nameOn(day) !== nameOn(day - 1)).sort((a, b) => a - b);
/** @param {number} day */
const nameFrom = day => `с ${dayInput(day)} – ${nameOn(day)}`;
/** The later moments for which a zone is recorded. @type {(ms: number) => number[]} */
const zonesAfter = ms => [...new Set(school.of('utcOffsetSet').map(each => +each.fromMs))].filter(from => from > ms).sort((a, b) => a - b);

/** @param {Setup['draw']} then */
function nameForm(then) {
	/** @type {(typed: string, day: number) => unknown[]} */
	const build = (typed, day) => {
		const name = typed.replace(/\s+/g, ' ');
		if (!name) throw Error('Напишите название школы.');
		if (new TextEncoder().encode(name).length > NAME_BYTES_MAX) throw Error('Название слишком длинное. Сократите его до 250 букв.');
		return ['Название школы', {day, schoolRenamed: {name}}];
	};
	const days = nameDays();
	return stepForm({
		fields: {'Новое название': words(NAME_BYTES_MAX, {value: school.name}), 'С какого дня': dayField(today())},
		kids: [
			h('p.then', 'Распечатки за прежние дни сохранят прежнее название. Чтобы исправить опечатку, запишите название ещё раз с того же дня.'),
			days.length > 0 && h('p.dim', `Записано: сначала – ${nameOn(0)}; ${join(days.map(nameFrom), '; ')}. Новая запись заменит все названия с выбранного дня.`)
		],
		build,
		then,
		go: 'Переименовать'
	});
}

/** @param {Setup['draw']} then */
function zoneForm(then) {
	/** @type {(chosen: string, day: number) => unknown[]} */
	const build = (chosen, day) => {
		if (day < today()) throw Error('Для прошедших дней пояс изменить нельзя. Укажите сегодняшний или будущий день.');
		// The day must have begun in both zones. So the change neither cuts short the day before, nor brings it back.
		const minutes = +chosen,
			from = Math.max(Math.round(now()) + LEAD_MS, moment(day, 0), midnightIn(day, minutes)),
			// A zone that is recorded for a later moment would end the new one.
			moments = [from, ...zonesAfter(from)].filter(ms => offsetAt(ms) !== minutes);
		if (!moments.length) throw Error('Этот пояс уже записан. Выберите другой.');
		return ['Часовой пояс', ...moments.map(ms => ({day, utcOffsetSet: {fromMs: `${ms}`, minutes}}))];
	};
	const present = offsetAt(now()),
		zones = [...new Set([...CITIES.keys(), present])].map(minutes => [minutes, zoneText(minutes)]);
	return stepForm({
		fields: {'Часовой пояс': select(zones, {}, present), 'С какого дня': dayField(today())},
		kids: h('p.then', 'По этому поясу считаются сроки записей. Прежние записи не изменятся, а пропущенный срок останется пропущенным.'),
		build,
		then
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
			.map(ms => `с ${dayInput(dayOf(ms))} – ${zoneText(offsetAt(ms))}`);
	return [
		{key: 'name', title: 'Название школы', done: join([school.name || 'не задано', ...names], '; '), form: () => nameForm(draw)},
		{key: 'zone', title: 'Часовой пояс', done: join([zoneText(offsetAt(now())), ...zones], '; '), form: () => zoneForm(draw)}
	].map(step => ({...step, form: me.level >= LEVEL ? step.form : tooEarly, more: 'Изменить'}));
}
