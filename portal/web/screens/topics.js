// The plan of a journal page: topics in their order. Each lesson's form begins with the next one.
import {column, fill, go, h} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {form} from '../lib/form.js';
import {table} from '../lib/table.js';

// A line as any document has it: «12. Деление дробей, 2 ч», or the cells of a table. Numbers only rise; a topic that was
// taught keeps its own.
function read(text) {
	let last = 0;
	return text
		.split('\n')
		.filter(x => x.trim() && !/^[№п/.\s]*тема(\s|$)/i.test(x)) // The head of a table.
		.map(line => {
			const cells = line.split('\t').map(x => x.trim()),
				at = cells.findIndex(x => /\p{L}{2}/u.test(x)),
				[, number, topic, hours] = /^(?:(\d+)[.)]\s*)?(.*?)(?:[\s,(]+(\d+) ?ч[а-я.]*\)?)?$/.exec(cells[at] || '');
			if (topic) last = Math.max(last + 1, parseInt(number || cells[at - 1], 10) || 0);
			return {line, number: last, topic, hours: +(hours || cells[at + 1]) || 1};
		});
}

export default async function topics(root, page) {
	const {className, subjectName, plan = []} = await call('GetPage', {page, fromDay: today(), toDay: today()}),
		value = plan.map(t => `${t.number}. ${t.topic}${t.hours > 1 ? `, ${t.hours} ч` : ''}`).join('\n'),
		text = h('textarea', {rows: 12, value, required: true, oninput: draw}),
		seen = h('div');
	function draw() {
		const all = read(text.value),
			good = all.filter(t => t.topic);
		fill(
			seen,
			all.filter(t => !t.topic).map(t => h('p.bad', `«${t.line.trim()}» – здесь нет темы`)),
			good.length > 0 && [
				h('h2', `Тем: ${good.length}, уроков: ${good.reduce((n, t) => n + t.hours, 0)}`),
				table(
					[
						{key: 'topic', title: 'Тема', wrap: true},
						{key: 'number', title: '№', num: true},
						{key: 'hours', title: 'Уроков', num: true}
					],
					good,
					'План'
				)
			]
		);
		return all;
	}
	const build = () => {
		const all = draw();
		if (all.some(t => !t.topic)) throw Error('Исправьте строки, названные ниже.');
		return ['Тематический план', {planSet: {page, topics: all.map(({number, topic, hours}) => ({number, topic, hours}))}}];
	};
	column(
		root,
		['Тематический план', h('span', `${className}, ${subjectName}`)],
		form({
			fields: {'Тема в строке. Можно вставить столбцы таблицы: номер, тема, часы.': text},
			build,
			then: () => go('page', page),
			back: () => go('page', page)
		}),
		seen
	);
	draw();
}
