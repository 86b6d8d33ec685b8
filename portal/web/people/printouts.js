// The printouts of one pupil.
import {alert} from '../lib/form.js';
import {paper, school} from '../lib/me.js';
import {button, fill, h} from '../lib/ui.js';

/** @param {string} pupil @param {string} period the year, if the school has that period @param {unknown} [more] */
export function pupilPapers(pupil, period, more) {
	const failure = alert();
	async function download() {
		fill(failure);
		try {
			await (await import('../finals/marks_file.js')).saveMarks(pupil, school.year.year);
		} catch (error) {
			fill(failure, `Файл не скачан. ${/** @type {Error} */ (error).message}`);
		}
	}
	const links = [paper('card', pupil, period, 'Табель'), paper('leaver', pupil, period, 'Справка об отметках')];
	return [h('p.links', links, button('Файл отметок', download, 'button.link'), more), failure];
}
