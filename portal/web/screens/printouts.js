// Diaries on paper: who waits for the week, and one press that prints them all and registers each.
import {button, choice, column, fill, fullName, go, h, many, select, weeks} from '../lib/ui.js';
import {addDays, monday, today} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {newHexId} from '../lib/store.js';
import {classes, me, paper, schoolDays} from '../lib/me.js';
import {line} from '../lib/form.js';
import {PAPER} from './notices.js';
import {table} from '../lib/table.js';

export default async function printouts(root, day) {
	// A week is printed from its Friday on; until then it is the one before.
	const first = monday(+day || addDays(today(), -4)),
		last = schoolDays(first).at(-1),
		all = h('div'),
		asking = h('div');

	async function load() {
		const answer = await call('ListPrintouts', {}, me.role),
			list = (answer.printouts || []).map(p => ({
				...p,
				how: PAPER[p.weekly ? 1 : 2][1],
				state: p.weekly && p.printedToDay >= last ? 'напечатан' : 'ждёт'
			})),
			count = list.filter(p => p.state === 'ждёт').length;
		const columns = [
			{key: 'name', title: 'Ученик'},
			{key: 'className', title: 'Класс'},
			{key: 'how', title: 'Просили'},
			{key: 'authorName', title: 'Кто просил'},
			{key: 'state', title: 'Дневник'},
			{key: 'x', title: '', show: p => paper('diary', p.pupil, first, 'Открыть')}
		];
		fill(
			all,
			h(
				'form.act',
				{method: 'post', target: '_blank', action: `paper/asked/0/${first}/${me.role}/${newHexId()}`},
				count > 0 && h('button.go', 'Напечатать все'),
				h('output', count ? `${many(count, 'дневник ждёт', 'дневника ждут', 'дневников ждут')} печати.` : 'Печатать нечего.')
			),
			list.length > 0 && table(columns, list, 'Дневники на бумаге')
		);
	}
	// For parents who come to the school; others ask in their own cabinet.
	function ask() {
		const pupil = choice([]),
			klass = choice(classes());
		klass.onchange = async () => {
			const classId = klass.value,
				found = await persons({classId, role: 'ROLE_PUPIL'});
			if (classId !== klass.value) return;
			fill(pupil, ...choice(found.map(p => [p.person, fullName(p)])).children);
		};
		const fields = {Класс: klass, Ученик: pupil, 'Как часто': select(PAPER.slice(1))};
		const build = (of, who, how) => ['Дневник на бумаге', {printoutRequested: {pupil: who, weekly: how === 'weekly'}}];
		fill(asking, line(fields, 'Записать', build, load));
	}
	column(
		root,
		'Распечатки',
		h(
			'div.tools',
			weeks(first, last, day => go('printouts', day)),
			me.role === 'ROLE_SECRETARY' && button('Записать просьбу', ask)
		),
		asking,
		all
	);
	await load();
	// What was printed in another window is settled.
	const back = () => load().catch(() => {});
	addEventListener('focus', back);
	return () => removeEventListener('focus', back);
}
