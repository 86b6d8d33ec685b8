// The pupils as the journal's column «д/з», with the time at which each has handed in.
import {ACCEPTED, RETURNED, WAITING} from '../diary/handed_in.js';
import {shortDay, until, when} from '../lib/dates.js';
import {DEBT} from '../lib/marks.js';
import {fill, h, heads, join, small} from '../lib/ui.js';
import {ACCEPT, RETURN} from './answers.js';

/** @import {Row, Sheet} from './rows.js' */

const FULL = 'У школы кончилось место для фото: ученики не могут сдать работу. Скажите директору.';

/** @param {Row} row */
export function handedText({handed, isAbsent}) {
	if (!handed) return join(['не сдано', isAbsent && 'отсутствует']);
	return [join([handed.again && 'заново', when(+handed.recordedAtMs)]), handed.late && [', ', h('b', 'позже срока')]];
}

/** What the pupil's cell shows. @type {(row: Row, pencil?: string) => HTMLElement} */
export function signOf({state = '', mark, by, refused}, pencil) {
	const word = {[WAITING]: 'ждёт', [RETURNED]: RETURN, [ACCEPTED]: !mark && ACCEPT}[state],
		text = pencil || (refused ? 'отказ' : word || mark?.text || ''),
		look = pencil ? 'pencil' : refused ? 'refused' : by ? {saving: 'pencil', waiting: 'waiting'}[String(by.state)] : state === WAITING && 'new',
		isWord = !!refused || [word, ACCEPT, RETURN].includes(text);
	return h(isWord ? 'em' : 'b', {class: join(['sign', look], ' ')}, text === DEBT ? '•' : text, (pencil || by) && h('span.sr', ', не записано'));
}

/** @param {import('./answers.js').Answers} answers @param {(row: Row) => void} choose */
export function makeList(answers, choose) {
	const header = h('header'),
		table = h('table.handed'),
		/** @type {HTMLElement} */ el = h('nav', {'aria-label': 'Ученики'}, header, table);
	/** @type {(sheet: Sheet, chosen?: Row) => void} */
	function draw({work, rows, whyClosed, checker}, chosen) {
		const waiting = rows.filter(answers.waits).length,
			handed = rows.filter(row => row.handed).length;
		/** @param {Row} row */
		const line = row =>
			h(
				'tr',
				{class: join([row === chosen && 'here', !row.handed && 'none'], ' '), onclick: () => choose(row)},
				h('th', {scope: 'row'}, h('button.fixed', {type: 'button', 'data-key': row.id, 'aria-current': row === chosen && 'true'}, row.name, h('small.phone', handedText(row)))),
				h('td.at', handedText(row)),
				h('td', signOf(row, answers.draftOf(row).sign))
			);
		fill(
			header,
			h('p', h('b', `Сдали ${handed} из ${rows.length}.`), waiting ? ` Ждут проверки ${waiting}` : handed > 0 && ' Всё проверено'),
			waiting > 0 && checker && h('p', `Вы можете только смотреть. Проверяет ${checker}`),
			rows.filter(answers.hasLooseText).map(row => h('p.loose', 'Черновик комментария: ', small(row.name, () => choose(row)))),
			h('small.task', work.text),
			work.dueAtMs && h('small', `Срок: ${until(+work.dueAtMs)}`),
			whyClosed ? h('small', whyClosed) : work.filesFull && h('p.warn', FULL)
		);
		fill(table, heads('Ученик', h('th.at', 'Сдано'), `д/з ${shortDay(work.day).slice(3)}`), h('tbody', rows.map(line)));
	}
	return {el, draw, reveal: () => el.querySelector('.here')?.scrollIntoView({block: 'nearest'})};
}
