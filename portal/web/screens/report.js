// Any report: the journal names its parameters and columns, and this screen has no code for any one of them.
import {byText, chooser, column, dayField, fill, go, h, many, select, tabs} from '../lib/ui.js';
import {addDays, dayInput, today} from '../lib/dates.js';
import {reportBook, runReport, send} from '../lib/api.js';
import {classes, me, nameUntil, periodAt, periodText, school, shownDay, teachers} from '../lib/me.js';
import {csv, save, table} from '../lib/table.js';

const NAMES = {from: 'с', to: 'по', day: 'на', class: 'класс', period: 'период', person: 'кто'};
// The list leaves out what a screen shows. Their addresses still open them.
const ON_SCREENS = /^(results(_\w+)?|absent|attendance|closing|remarks|journals)$/;
// Reports about one thing are one line of the list, and have tabs.
const FAMILIES = [
	['movements', 'movements_out'],
	['hours', 'workload', 'substitutions']
];
const familyOf = name => FAMILIES.find(names => names.includes(name)) || [name];
// The kind of a parameter is all that is known of it. Each gives [element, () => value].
const FIELDS = {
	PARAMETER_KIND_DAY(p, change, named) {
		const start = periodAt(5, shownDay())?.firstDay || addDays(shownDay(), -30),
			f = dayField(named || (p.name === 'from' ? start : shownDay()), change);
		return [f.el, () => f.day];
	},
	PARAMETER_KIND_CLASS: (p, change) => pick(classes(), change),
	PARAMETER_KIND_PERIOD: (p, change) =>
		pick(
			school.periods.map(x => [x.period, periodText(x)]),
			change,
			periodAt(5, shownDay())?.period
		),
	PARAMETER_KIND_PERSON: async (p, change) => pick(await teachers(), change)
};
function pick(options, change, value) {
	const el = select(options, {onchange: change}, value);
	return [el, () => el.value];
}

// The address may name the days: #/report/movements/20270526/20270930.
export default async function report(root, name, ...days) {
	const all = (await send('ReportService/ListReports', {actor: {role: me.role}})).reports || [],
		reports = all
			.filter(r => (r.name === name || !ON_SCREENS.test(r.name)) && familyOf(r.name)[0] === r.name)
			.sort(byText(r => r.title)),
		now = all.find(r => r.name === name) || reports[0],
		family = familyOf(now.name).flatMap(one => all.find(r => r.name === one) || []);
	const box = h('div'),
		note = h('output.dim'),
		book = h('button', {hidden: true, onclick: saveBook}, 'Скачать для Excel'),
		download = h('button', {hidden: true, onclick: () => csv(...shown, `${now.title}.csv`)}, 'Скачать CSV'),
		paper = h('button', {hidden: true, onclick: () => print()}, 'Печать'),
		caption = h('p.printed');
	let shown = null,
		turn = 0;
	const fields = await Promise.all(
		(now.parameters || []).map(async (p, i) => {
			const [el, value] = await FIELDS[p.parameterKind](p, () => run(), +days[i]);
			return {
				el: h('label.line', NAMES[p.name] || p.name, el),
				name: p.name,
				value,
				text: () => el.selectedOptions?.[0]?.text ?? dayInput(value())
			};
		})
	);

	const asked = () => Object.fromEntries(fields.map(f => [f.name, f.value()]));
	const saveFailed = error => fill(note, `Файл не скачан. ${error.message}`);
	function saveBook() {
		reportBook(me.role, now.name, asked()).then(blob => save(blob, `${now.title}.xlsx`), saveFailed);
	}
	async function run() {
		const mine = ++turn;
		fill(note, 'Считается…');
		try {
			const answer = await runReport(me.role, now.name, asked());
			if (mine === turn) draw(answer);
		} catch (error) {
			if (mine === turn) {
				fill(note);
				fill(box, h('p.bad', error.message));
			}
		}
	}
	function draw({columns: titles, rows}) {
		const columns = titles.map((title, i) => {
			const values = rows.map(r => r[title]).filter(v => v !== null),
				num = values.length > 0 && values.every(v => typeof v === 'number'),
				decimal = values.some(v => v % 1 !== 0);
			return {
				key: title,
				title,
				num,
				isSummed: now.summedColumns?.includes(i + 1),
				isNamed: true,
				wrap: values.some(v => String(v).length > (i ? 15 : 40)),
				show: num && decimal ? r => r[title]?.toFixed(2).replace('.', ',') ?? '–' : null
			};
		});
		shown = [columns, rows];
		book.hidden = download.hidden = paper.hidden = !rows.length;
		const {to, day, period} = asked(),
			lastDay = to || day || school.periods.find(p => p.period === period)?.lastDay || shownDay();
		fill(caption, `${nameUntil(lastDay)}. `, h('b', now.title), fields, f => ` ${NAMES[f.name] || f.name} ${f.text()}`);
		caption.append(`. Составлен ${dayInput(today())}`);
		fill(note, rows.length ? many(rows.length, 'строка', 'строки', 'строк') : '');
		fill(box, rows.length ? table(columns, rows, now.title) : h('p', 'Таких записей нет.'));
	}
	column(
		root,
		'Отчёты',
		h(
			'div.tools',
			chooser(
				'Отчёт',
				reports.map(r => [r.name, r.title]),
				family[0].name,
				r => go('report', r)
			),
			fields.map(f => f.el),
			book,
			download,
			paper,
			note
		),
		family.length > 1 && h('div.tools', tabs('Вид отчёта', family.map(r => [r.title, r === now, () => go('report', r.name)]))),
		caption,
		box
	);
	await run();
}
