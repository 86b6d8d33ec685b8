// The files in the form of a lesson: choosing them, uploading them, and showing errors.
import {remember, showFile} from '../lib/attachments.js';
import {fill, h} from '../lib/ui.js';

/** @typedef {import('../lib/attachments.js').Attachment} Attachment */

// Most lessons have no file, so files.js is not loaded with the teacher's first page.
const files = () =>
	import('../lib/files.js').catch(() => {
		throw Error('Нет связи со школой. Обновите страницу, когда она появится.');
	});

const FILES_MAX = 10;

/**
 * @param {import('./lesson.js').Form} form
 * @param {string} role
 * @param {() => void} changed is called when form.files has changed
 */
export function makeAttach(form, role, changed) {
	const /** @type {HTMLElement} */ list = h('ul.files.fold'),
		/** @type {HTMLElement} */ error = h('p.bad', {role: 'alert'}),
		count = h('span.brief'),
		input = h('input', {type: 'file', multiple: true, hidden: true, onchange: () => add([...input.files])}),
		/** @type {HTMLElement} */ button = h('button.attach', {onclick: () => input.click()}, 'Фото или файл', count);
	// For each file: its line, and under it the state of its upload.
	/** @type {Map<Attachment, {line: HTMLElement, note: HTMLElement, isRefused?: boolean}>} */
	const lines = new Map();
	let preparing = 0;

	/** @param {Attachment} file */
	function lineOf(file) {
		const remove = () => {
			form.files = form.files.filter(x => x !== file);
			fill(error);
			changed();
			draw();
			button.focus();
		};
		const more = h('button.quiet', {onclick: remove, 'aria-label': `Убрать: ${file.name}`}, 'Убрать'),
			made = lines.get(file) || {line: showFile(file, {role, more}), note: h('li.upload', {hidden: true}), isRefused: false};
		lines.set(file, made);
		return made;
	}
	function draw() {
		const now = form.files.map(lineOf).flatMap(({line, note}) => [line, note]);
		fill(list, now);
		list.hidden = !now.length;
		fill(count, form.files.length > 0 && `: ${form.files.length}`);
	}
	/** @param {Attachment} file */
	async function send(file) {
		const made = lineOf(file),
			/** @type {(look: string, ...kids: unknown[]) => void} */
			say = (look, ...kids) => {
				Object.assign(fill(made.note, kids), {className: `upload ${look}`, hidden: !kids.length});
			};
		made.isRefused = false;
		say('dim', 'Загружается…');
		try {
			await (await files()).upload(/** @type {any} */ (file), role);
			say('');
		} catch (failure) {
			const {isForGood, message} = /** @type {Error & {isForGood?: boolean}} */ (failure),
				again = h('button.small', {onclick: () => send(file)}, 'Повторить');
			made.isRefused = isForGood;
			if (made.isRefused) say('bad', `Не загружен. ${message} `, again);
			else say('warn', 'Пока не загружен. Урок можно записать: файл уйдёт вместе с ним. ', again);
		}
	}
	/** @param {File[]} chosen */
	async function add(chosen) {
		const faults = [];
		input.value = '';
		preparing++;
		fill(error);
		for (const one of chosen)
			try {
				if (form.files.length >= FILES_MAX) throw Error(`«${one.name}» не добавлен: у задания не больше ${FILES_MAX} файлов.`);
				const file = await (await files()).prepare(one);
				if (form.files.some(x => x.sha256 === file.sha256)) continue;
				remember(file);
				form.files = [...form.files, file];
				changed();
				draw();
				send(file);
			} catch (failure) {
				faults.push(/** @type {Error} */ (failure).message);
			}
		preparing--;
		fill(error, faults.join(' '));
		if (faults.length) error.scrollIntoView({block: 'center'});
	}
	return {
		list,
		error,
		button: [button, input],
		add,
		draw,
		/** Whether the lesson may be recorded. If not, this says why. */
		isReady() {
			const why = preparing
				? 'Файл ещё готовится. Нажмите кнопку ещё раз.'
				: form.files.some(file => lines.get(file)?.isRefused) && 'Файл не загружен. Повторите загрузку или уберите его.';
			fill(error, why);
			return !why;
		}
	};
}
