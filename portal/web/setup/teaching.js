// The steps of «Школа» for subjects, for who teaches them, and for groups.
import {h} from '../lib/ui.js';
import {loadLink} from './step.js';
import {subjectsStep} from './subjects.js';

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
		subjectsStep(draw),
		{key: 'teachers', title: 'Нагрузка', done: link('#/teaching', load.text), form: waysToLoad, lack: load.lack},
		{key: 'groups', title: 'Учебные группы', done: link('#/groups', groups.text), lack: groups.lack}
	];
}
