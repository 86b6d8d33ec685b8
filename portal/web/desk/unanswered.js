// «Школа сегодня»: absences of which families have told, and which no class teacher has answered for a school day.
import {call} from '../lib/api.js';
import {addDays, spanText, today} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {fill, h} from '../lib/ui.js';
import {caption, twoNames} from './parts.js';

/** @typedef {{classId: string, className: string, pupilName: string, fromDay: number, toDay: number, overdue?: boolean}} Report */

// «Пропуски» shows as many.
const DAYS_BACK = 28;

export default function unanswered() {
	const box = h('section', {hidden: true});
	/** @param {Report} r */
	const line = r =>
		h('li', h('a', {href: `#/absences/${r.classId}`}, `${r.className}, ${twoNames(r.pupilName)}: ${spanText(r.fromDay, r.toDay)}`));
	/** @param {{reports?: Report[]}} answer */
	const draw = ({reports = []}) => {
		const waiting = reports.filter(r => r.overdue);
		box.hidden = !waiting.length;
		fill(box, caption('Семьи сообщили о пропуске', 'классный руководитель не ответил'), h('ul.lines', waiting.map(line)));
	};
	if (me.level >= 11) call('ListAbsences', {fromDay: addDays(today(), -DAYS_BACK)}).then(draw, () => {});
	return box;
}
