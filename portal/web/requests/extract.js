// The file with all that the journal has about one person.
import {file} from '../lib/api.js';
import {me} from '../lib/me.js';
import {save} from '../lib/table.js';
import {button, fill, h} from '../lib/ui.js';

// The node reads all the school's years to make the file.
const PATIENCE_MS = 10 * 60000;

/**
 * A button, and the line that says what became of the file.
 * @param {{person: string, personName?: string}} about
 * @param {() => string | undefined} [guardian] for whom the head makes it. The file has nothing of any other guardian.
 */
export function extractButton({person, personName = ''}, guardian = () => undefined) {
	const said = h('span.outcome', {role: 'status'}),
		name = `${`Выписка ${personName}`.replace(/[^\p{L}\p{N}-]+/gu, ' ').trim()}.html`,
		start = button('Скачать выписку', download, 'button.go');
	async function download() {
		start.disabled = true;
		fill(said, 'Выписка собирается…');
		try {
			const request = {actor: {role: me.role}, person, guardian: guardian()};
			save(await file('export/person', request, AbortSignal.timeout(PATIENCE_MS)), name);
			fill(said, `Файл «${name}» лежит в папке загрузок. Он открывается в браузере.`);
		} catch (error) {
			fill(said, h('span.bad', `Выписка не скачана. ${/** @type {Error} */ (error).message}`));
		}
		start.disabled = false;
	}
	return [start, said];
}
