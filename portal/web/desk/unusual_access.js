// «Школа сегодня»: how many unusual rows the register of access has.
import {addDays, today} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {fill, h} from '../lib/ui.js';
import {caption, grouped, rowsOf} from './parts.js';

// Those concerned see the rows for as long.
const DAYS_BACK = 30;

export default function unusualAccess() {
	const box = h('section.unusual-access', {hidden: true}),
		days = {from: addDays(today(), -DAYS_BACK), to: today()};
	/** @param {import('./parts.js').Row[]} rows */
	const draw = rows => {
		const unusual = rows.filter(row => row.Необычное);
		box.hidden = !unusual.length;
		fill(
			box,
			caption('Необычное в доступе', h('a', {href: `#/report/access/${days.from}/${days.to}`}, `${unusual.length} за ${DAYS_BACK} дней`)),
			h(
				'ul.lines',
				grouped(unusual, row => row.Необычное).map(same => h('li', `${same[0].Необычное}: ${same.length}`))
			)
		);
	};
	// A node of an earlier release has no such report.
	if (me.role === 'ROLE_HEAD') rowsOf('access', days).then(draw, () => {});
	return box;
}
