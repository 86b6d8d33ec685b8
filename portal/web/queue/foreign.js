// Entries that another session left in the queue of a shared computer. Somebody who saw the password may have put them there.
import {call} from '../lib/api.js';
import {dayText} from '../lib/dates.js';
import {ATT, markWord} from '../lib/marks.js';
import {time} from '../lib/status.js';
import * as store from '../lib/store.js';
import {button, fill, fullName, h, join, newLines, small} from '../lib/ui.js';
import {contents} from './refused.js';

/** @param {Api.Event[]} events @returns {string[][]} each a pupil and a value */
const valuesIn = events =>
	events.flatMap(({markSet, finalMarkSet, attendanceTaken}) => {
		const set = markSet || finalMarkSet;
		return set
			? [[set.pupil, join([finalMarkSet && 'итоговая', markWord(set.mark)], ' ')]]
			: (attendanceTaken?.exceptions || []).map(x => [x.pupil, ATT[x.code]]);
	});
/** @type {Map<string, Promise<string>>} */
const names = new Map();
/** @param {string} person */
function nameOf(person) {
	const el = h('span', 'Ученик');
	if (!names.has(person)) names.set(person, call('GetPerson', {person}).then(answer => fullName(answer.person)));
	names.get(person)?.then(name => fill(el, name), () => names.delete(person));
	return el;
}
/** The title could be forged too, so the rest is read from the request that would be sent. @param {import('../lib/store.js').Entry} entry */
function item(entry) {
	const {draft, personal = []} = JSON.parse(entry.text),
		{events} = draft;
	return h(
		'li',
		h(
			'span',
			h('b', entry.what),
			h('small', join([contents([{events}]), `за ${dayText(events[0].day)}`, entry.at && `набрано ${time(entry.at)}`])),
			valuesIn(events).map(([pupil, value]) => h('small', nameOf(pupil), `: ${value}`)),
			h('small', newLines(store.textsIn({events, personal})).flat().slice(1))
		),
		h('span.do', small('Убрать', () => store.dismiss(entry)))
	);
}

export function foreignSection() {
	const list = store.foreign();
	return (
		list.length > 0 &&
		h(
			'section.foreign',
			h('h3', 'Остались от прошлого входа ', h('span.dim', list.length)),
			h('p.dim', 'На общем компьютере они сами не отправятся. Если здесь есть не ваши, уберите их и смените пароль.'),
			h('ul.waits', list, item),
			button('Это моё, отправить', () => store.adopt(list))
		)
	);
}
