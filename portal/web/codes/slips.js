// The printout of codes. A slip is a strip of three parts: the third has the code, and is folded onto the second. The first stays
// in sight, and says only whose slip it is and who carries it. So no slip tells why another one is handed over in person.
import {dayText, today} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {schoolInPath} from '../lib/place.js';
import {h} from '../lib/ui.js';
import {childName, IN_PERSON, nameOf} from './families.js';

/** @typedef {import('./batch.js').Slip} Slip */

/** @type {(label: string, value: unknown) => HTMLElement[]} */
const line = (label, value) => [h('dt', label), h('dd', value)];

/** @param {Slip} slip */
const outside = ({person, child, className}) =>
	h(
		'div.outside',
		h('p.carrier', child ? [h('b', className), ' ', h('span', childName(child))] : h('span', IN_PERSON)),
		h('p', h('small', !child ? 'Кому' : child === person ? 'Ученику' : 'Родителю'), ' ', h('b', nameOf(person)))
	);

/** @param {Slip} slip */
const strip = slip =>
	h(
		'div.slip',
		outside(slip),
		h(
			'div.how',
			h('p.school', `Электронный журнал, ${school.name}`),
			h('dl', line('Адрес', location.host + (schoolInPath && `/s/${schoolInPath}`))),
			h('small', `Введите имя и код, затем придумайте пароль. Код выдан ${dayText(today())} на 30 дней.`)
		),
		h('div.inside', h('small.fold', 'загните внутрь'), h('dl', line('Имя для входа', slip.login), line('Код', h('b.code', slip.code))))
	);

/** Each class begins on a new sheet, and so do the slips without a class. @param {Slip[]} slips in their order */
export function sheets(slips) {
	const classNames = new Set(slips.map(slip => slip.className));
	return [...classNames].map(name => h('section', slips.filter(slip => slip.className === name).map(strip)));
}
