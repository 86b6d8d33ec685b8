// The steps of «Школа» for subjects, for who teaches them, and for groups.
import {form} from '../lib/form.js';
import {h} from '../lib/ui.js';
import {newNumber} from '../lib/store.js';
import {school} from '../lib/me.js';
import {rangeOf, readSubject} from '../lib/marks.js';
import {SCALES} from '../lib/words.js';
import {loadLink} from './step.js';

const SUBJECTS =
	'Русский язык, Литературное чтение, Литература, Родной язык, Родная литература, Английский язык, Математика, Алгебра, Геометрия, Вероятность и статистика, Информатика, История, Обществознание,' +
	' География, Биология, Физика, Химия, Окружающий мир, Изобразительное искусство, Музыка, Труд (технология), Физическая культура, Основы безопасности и защиты Родины';
const NO_HOMEWORK = /^(Изо|Музыка|Труд|Физическая)/;
const UNMARKED = /, *без отметок$/i;

/** A subject that the school has is never defined twice, but it can lose its marks or get them back. @param {string} line */
function defining(line) {
	const {name, scale} = readSubject(line.replace(UNMARKED, '')),
		marked = !UNMARKED.test(line),
		said = {name, scale, marked, homework: marked && !NO_HOMEWORK.test(name)},
		held = school.subjects.find(s => s.name === name && (!marked || !s.marked || s.scale === scale));
	if (!held) return {subjectDefined: {subject: newNumber(), ...said}};
	if (!!held.marked === marked) return [];
	return {day: held.day, replaces: held.ref, subjectDefined: {...said, subject: held.subject, scale: held.scale || scale}};
}
/** @param {() => unknown} then */
function subjectsForm(then) {
	const value = school.subjects.length ? '' : SUBJECTS.replaceAll(', ', '\n'),
		text = h('textarea', {rows: value ? 12 : 3, required: true, value, 'aria-label': 'Предметы'}),
		others = [...SCALES.slice(1).map(s => `«Проект, ${s.word}»`), '«Шахматы, без отметок»'];
	function build() {
		const events = [...new Set(text.value.trim().split(/\s*\n\s*/))].flatMap(defining);
		if (!events.length) throw Error('Эти предметы уже есть.');
		return ['Предметы', ...events];
	}
	const why = h('p', `Предмет в строке. Без отметок ${rangeOf(SCALES[0])} так: ${others.join(' или ')}.`);
	return form({kids: [why, text], build, go: 'Записать предметы', then});
}
const waysToLoad = () => [
	h('p', h('a', {href: '#/teaching'}, 'Открыть нагрузку'), ': кто что ведёт, и классные руководители.'),
	h(
		'p',
		'Можно и ',
		loadLink('staff', 'загрузить список сотрудников'),
		', а затем ',
		loadLink('timetable', 'расписание'),
		': учителя назначатся по нему.'
	)
];

/** @param {import('./step.js').Setup} setup @returns {import('./step.js').Step[]} */
export default function teachingSteps({draw, teaching: {load, groups}}) {
	const link = (/** @type {string} */ href, /** @type {string} */ text) => text && h('a', {href}, text);
	return [
		{key: 'subjects', title: 'Предметы', done: school.subjects.length, form: () => subjectsForm(draw), more: 'Добавить'},
		{key: 'teachers', title: 'Нагрузка', done: link('#/teaching', load.text), form: waysToLoad, lack: load.lack},
		{key: 'groups', title: 'Учебные группы', done: link('#/groups', groups.text), lack: groups.lack}
	];
}
