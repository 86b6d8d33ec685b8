// A table that any list can use, and its CSV. columns: [{key, title, num, show, wrap, isNamed, isSummed}], rows: objects, with a
// look of their own. Heads sort.
import {h, fill, join, region} from './ui.js';

// On a phone a row is a paragraph: what it is about, then each number with its name; zeros are left out. With isNamed a
// text has its name too.
export function table(columns, rows, caption) {
	let by = null,
		down = false;
	const body = h('tbody', {role: 'rowgroup'});
	const compare = (a, b) =>
		typeof a === 'number' && typeof b === 'number'
			? a - b
			: String(a ?? '').localeCompare(String(b ?? ''), 'ru', {numeric: true});
	const cell = (r, c, i) => {
		const nil = c.num && !r[c.key];
		return h(
			i ? 'td' : 'th',
			{
				class: join([c.num && 'num', nil && 'nil', c.wrap && 'wrap'], ' ') || null,
				role: i ? 'cell' : 'rowheader',
				'data-t': i && (c.num || c.isNamed) ? c.title : null
			},
			c.show ? c.show(r) : nil ? '–' : r[c.key]
		);
	};
	const draw = () => {
		const list = by ? [...rows].sort((a, b) => compare(a[by], b[by]) * (down ? -1 : 1)) : rows;
		fill(body, list, r => h('tr', {role: 'row', class: r.look}, columns, (c, i) => cell(r, c, i)));
	};
	const sort = (key, dir) => {
		by = key;
		down = dir;
		heads.forEach((x, i) => x.setAttribute('aria-sort', columns[i].key === by ? (down ? 'descending' : 'ascending') : 'none'));
		draw();
	};
	const heads = columns.map(c =>
		h(
			'th',
			{role: 'columnheader', class: c.num ? 'num' : null},
			c.title
				? h('button.sort', {onclick: () => sort(c.key, by === c.key ? !down : !!c.num)}, c.title)
				: h('span.sr', 'Действие')
		)
	);
	const sum = c => rows.reduce((a, r) => a + (r[c.key] || 0), 0),
		total = (c, i) => (i && !c.isSummed ? h('td', {role: 'cell'}) : cell({[c.key]: i ? sum(c) : 'Всего'}, c, i)),
		foot = columns.some(c => c.isSummed) && h('tfoot', {role: 'rowgroup'}, h('tr', {role: 'row'}, columns, total));
	draw();
	return region(
		caption,
		h(
			'table.list',
			{role: 'table', 'aria-label': caption},
			h('thead', {role: 'rowgroup'}, h('tr', {role: 'row'}, heads)),
			body,
			foot
		)
	);
}

// For spreadsheets as Russian schools have them: semicolons, decimal comma, a mark that says UTF-8. A text that a
// spreadsheet would take for a formula gets an apostrophe.
export function csv(columns, rows, name) {
	const quote = v => {
		const s = typeof v === 'number' ? String(v).replace('.', ',') : String(v ?? '').replace(/^(?=[=+\-@\t\r])/, "'");
		return /[;"\r\n]/.test(s) ? `"${s.replace(/"/g, '""')}"` : s;
	};
	const text = `\ufeff${[columns.map(c => quote(c.title)), ...rows.map(r => columns.map(c => quote(r[c.key])))].map(line => line.join(';')).join('\r\n')}`;
	save(new Blob([text], {type: 'text/csv'}), name);
}

export function save(blob, name) {
	const link = h('a', {href: URL.createObjectURL(blob), download: name});
	link.click();
	setTimeout(() => URL.revokeObjectURL(link.href), 1000);
}
