// «Школа» after the first lesson of a year: the calendar, and beside it each step of the setup as a setting.
import {caption, section, twoColumns} from '../lib/desk.js';
import {me, refresh, school} from '../lib/me.js';
import {button, fill, h} from '../lib/ui.js';
import {isTurning} from '../lib/years.js';
import calendar from './calendar.js';

/** @typedef {import('./step.js').Step} Step */

/** The keys of the steps under each heading. The other steps show only while they lack something. */
const SECTIONS = {
	'Учебный год': ['year', 'periods', 'bells', 'classes', 'subjects', 'teachers', 'groups', 'halves', 'exams', 'turn'],
	'Правила журнала': ['limits', 'kept', 'name', 'zone'],
	'Доступ и данные': ['roles', 'cards', 'requests', 'files', 'genuine', 'export']
};
/** The settings with their own screens: key, title, address, and the text beside the link. */
const screens = () =>
	[
		['teachers', 'Нагрузка', 'teaching'],
		['groups', 'Учебные группы', 'groups'],
		['roles', 'Сотрудники', 'staff', 'роли и увольнения'],
		['files', 'Файлы заданий', 'files', 'сколько места занято'],
		['genuine', 'Подлинность', 'genuine', 'проверка журнала, архив года'],
		...(isTurning() ? [['turn', 'Конец года', 'year', 'итоги и переход в новый год']] : []),
		...(me.role === 'ROLE_HEAD'
			? [
					['requests', 'Запросы о данных', 'requests', 'выписки и удаление'],
					['export', 'Выгрузить школу', 'export', 'все данные одним файлом']
				]
			: [])
	].map(([key, title, address, text]) => ({key, title, address, text}));

/** Special days change no setting, so only the calendar is read and drawn anew. @returns {HTMLElement} */
function liveCalendar() {
	const el = calendar(() => refresh().then(() => el.replaceWith(liveCalendar())));
	return el;
}

/** @param {Step[]} steps @param {string} asked the key of the one whose form is open at first */
export default function settings(steps, asked) {
	const place = h('section.card.setting', {hidden: true});
	/** @param {Step} step */
	function open({title, form}) {
		const close = () => (place.hidden = true);
		fill(place, h('div.pair', h('h2', title), button('Закрыть', close, 'button.link')), form?.()).hidden = false;
		place.querySelector('input, select, textarea, button')?.focus();
	}
	/** @param {string} key */
	function line(key) {
		const step = steps.find(one => one.key === key),
			screen = screens().find(one => one.key === key);
		// The heading names the year, so its line is only for opening the next one.
		if ((!step && !screen) || (key === 'year' && step?.done && !step.more)) return false;
		const name = screen
			? h('a', {href: `#/${screen.address}`}, screen.title)
			: step?.form && (step.more || !step.done)
				? button(step.title, () => open(step), 'button.link')
				: h('span', step?.title);
		const done = step?.done instanceof Node ? step.done.textContent : step?.done;
		return h('li', name, h('span', screen?.text || done || 'нет', step?.lack && h('small.warn', step.lack)));
	}
	const listed = Object.values(SECTIONS).flat(),
		lacking = steps.filter(step => step.form && (step.lack || !step.done) && !listed.includes(step.key)).map(step => step.key),
		sections = Object.entries({...SECTIONS, 'Осталось закончить': lacking}).map(([title, keys]) => {
			const lines = keys.map(line);
			return lines.some(Boolean) && section(caption(title), lines);
		}),
		first = steps.find(step => step.key === asked && step.key !== 'days' && step.more);
	if (first) queueMicrotask(() => open(first));
	return h(
		'div.desk.school-settings',
		h(
			'div.title',
			h(
				'h1',
				school.name,
				h('span', `${school.year.label} учебный год, ${school.year.weekDays < 6 ? 'пятидневка' : 'шестидневка'}`)
			)
		),
		twoColumns([place, liveCalendar()], sections)
	);
}
