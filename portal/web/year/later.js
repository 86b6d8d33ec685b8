// Loads retakes.js only for a school that has ended a year, because a role's first screen must be small.
import {link} from '../lib/api.js';
import {fill, h} from '../lib/ui.js';
import {isClosed, retakesYear} from '../lib/years.js';

/**
 * A screen's text about the retakes of a year, from its May on. The screen does not wait for it, and works without it.
 * @param {'forTeacher' | 'forFamily' | 'outdated'} part
 * @param {import('../lib/years.js').Year} [year]
 * @param {string} [pupil]
 */
export function retakesOf(part, year = retakesYear(), pupil = undefined) {
	if (!year || link.state || (part === 'outdated' && !isClosed(year))) return false;
	const box = h('div');
	import('./retakes.js')
		.then(async retakes =>
			fill(box, await (part === 'outdated' ? retakes.outdated(year) : retakes.eachYear(retakes[part], year, pupil)))
		)
		.catch(() => {});
	return box;
}
