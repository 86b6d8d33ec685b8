// The actions that the current role can take on a person, in groups.
import {LEVEL_OF_PROMISES} from '../lib/levels.js';
import {classOf as schoolClass, me} from '../lib/me.js';
import {mayExcuse} from '../lib/reported.js';
import {hasDays} from '../lib/spans.js';
import {button, fullName, go, h} from '../lib/ui.js';
import {sheet} from '../screens/brought.js';
import {deeds} from '../screens/deeds.js';
import {repairs} from './repair.js';
import {staffActs} from '../staff/dismissal.js';
import {excuseForm} from './absences.js';
import {classOf} from './names.js';

/** @typedef {import('../screens/person.js').Shown} Shown */

/** @param {Shown} shown */
function orders({p, stays, ask, put, back, reread}) {
	const inClasses = stays.filter(s => s.classId && hasDays(s)),
		possible = deeds(p, inClasses).filter(([may]) => may);
	return [
		...possible.map(([, title, fields, build, then]) =>
			button(title, async () =>
				ask(title, {
					fields: await fields(),
					kids: then && h('p.then', then),
					build: async (/** @type {any[]} */ ...said) => [`${title}: ${fullName(p)}`, ...[await build(...said)].flat()]
				})
			)
		),
		...staffActs(p, {then: () => reread(), back}).map(([name, make]) => button(name, () => put(make())))
	];
}

/** @param {Shown} shown */
function records({p, facts, stays, ask, isOffice}) {
	const isSecretary = me.role === 'ROLE_SECRETARY',
		lastClass = stays.findLast(s => s.classId && hasDays(s))?.classId,
		/** @type {(title: string, make: () => object | Promise<object>) => HTMLElement} */
		asking = (title, make) => button(title, async () => ask(title, await make()));
	return [
		classOf(p) && mayExcuse() && asking('Причина пропуска', () => ({...excuseForm(p.person), go: 'Записать'})),
		classOf(p) && isSecretary && asking('Отметки из другой школы', () => sheet(p.person, schoolClass(classOf(p)))),
		lastClass &&
			isSecretary &&
			asking('Отметки из файла', async () => (await import('../finals/arrival.js')).default(p, facts, lastClass)),
		isOffice && p.person !== me.person && !p.nameState && button('Код входа', () => go('codes', p.person)),
		me.role === 'ROLE_HEAD' && me.level >= LEVEL_OF_PROMISES && button('Выписка и удаление', () => go('requests', 'person', p.person))
	];
}

/** @param {Shown} shown @returns {unknown[]} headings, and the buttons under each */
export function actions(shown) {
	const {p, kin, isChild, isOffice} = shown;
	/** @type {Record<string, unknown[]>} */
	const groups = {
		'Записать приказ': isOffice ? orders(shown) : [],
		'Записи и доступ': records(shown),
		'Если в карточке ошибка': isOffice ? repairs(p, shown, me.level, !isChild && kin.length > 0) : []
	};
	return Object.entries(groups).flatMap(([title, buttons]) => (buttons.some(Boolean) ? [h('h2', title), buttons] : []));
}
