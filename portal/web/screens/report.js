// Any report: the journal names its parameters and columns, and this screen has no code for any one of them.
import {chooser, column, dayField, fill, go, h, hundredths, many, select} from '../lib/ui.js';
import {addDays, today} from '../lib/dates.js';
import {runReport, send} from '../lib/api.js';
import {classes, me, periodAt, periodText, school, teachers} from '../lib/me.js';
import {csv, table} from '../lib/table.js';

const NAMES = {from: 'с', to: 'по', day: 'на', class: 'класс', period: 'период', person: 'кто'};
// The kind of a parameter is all that is known of it. Each gives [element, () => value].
const FIELDS = {
	PARAMETER_KIND_DAY(p, change) {
		const start = periodAt(5, today())?.firstDay || addDays(today(), -30),
			f = dayField(p.name === 'from' ? start : today(), change);
		return [f.el, () => f.day];
	},
	PARAMETER_KIND_CLASS: (p, change) => pick(classes(), change),
	PARAMETER_KIND_PERIOD: (p, change) =>
		pick(
			school.periods.map(x => [x.period, periodText(x)]),
			change,
			periodAt(5, today())?.period
		),
	PARAMETER_KIND_PERSON: async (p, change) => pick(await teachers(), change)
};
function pick(options, change, value) {
	const el = select(options, {onchange: change}, value);
	return [el, () => el.value];
}

export default async function report(root, name) {
	const reports = (await send('ReportService/ListReports', {actor: {role: me.role}})).reports || [];
	const now = reports.find(r => r.name === name) || reports[0];
	const box = h('div'),
		note = h('output.dim'),
		download = h('button', {hidden: true, onclick: () => csv(...shown, `${now.title}.csv`)}, 'Скачать CSV');
	let shown = null,
		turn = 0;
	const fields = await Promise.all(
		(now.parameters || []).map(async p => {
			const [el, value] = await FIELDS[p.parameterKind](p, () => run());
			return {el: h('label.line', NAMES[p.name] || p.name, el), name: p.name, value};
		})
	);

	async function run() {
		const mine = ++turn;
		fill(note, 'Считается…');
		try {
			const answer = await runReport(me.role, now.name, Object.fromEntries(fields.map(f => [f.name, f.value()])));
			if (mine === turn) draw(answer);
		} catch (error) {
			if (mine === turn) {
				fill(note);
				fill(box, h('p.bad', error.message));
			}
		}
	}
	function draw({columns: titles, rows}) {
		const columns = titles.map(title => {
			const values = rows.map(r => r[title]).filter(v => v !== null),
				num = values.length > 0 && values.every(v => typeof v === 'number'),
				decimal = values.some(v => v % 1 !== 0);
			return {
				key: title,
				title,
				num,
				wrap: values.some(v => String(v).length > 40),
				show: num && decimal ? r => hundredths(r[title] * 100) : null
			};
		});
		shown = [columns, rows];
		download.hidden = !rows.length;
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
				now.name,
				r => go('report', r)
			),
			fields.map(f => f.el),
			download,
			note
		),
		box
	);
	await run();
}
