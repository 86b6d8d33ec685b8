// What all kinds of lists share: the four steps, choosing the file, and the bar that confirms.
import {button, fill, h} from '../lib/ui.js';
import {FILES_MAX, SIZE_MAX} from './send.js';
import {templateOf} from './templates.js';

/** @typedef {import('./send.js').Source} Source */

export const FILE = 0,
	COLUMNS = 1,
	PREVIEW = 2,
	DONE = 3;
const STEPS = ['Файл', 'Таблицы', 'Проверка', 'Готово'];
/** The steps for the kinds of files that have a markup. */
export const SHEET_STEPS = ['Файл', 'Лист', 'Проверка', 'Готово'];

/**
 * @param {HTMLElement} root
 * @param {string} title
 * @param {string[]} [steps] One without a name is left out.
 */
export function makeFrame(root, title, steps = STEPS) {
	const about = h('span'),
		heading = h('h1', {tabindex: -1}, title, ' ', about),
		way = h('ol.way', {'aria-label': 'Шаги'}),
		body = h('div'),
		alert = h('p.band.bad', {role: 'alert'}),
		busy = h('output.busy');
	let shown = -1,
		turn = 0;
	root.append(h(steps === SHEET_STEPS ? 'div.column.load.with-sheet' : 'div.column.load', h('div.title', heading, way), alert, body, busy));
	return {
		/**
		 * @param {number} step
		 * @param {string} subtitle
		 * @param {unknown} kids
		 * @param {((() => void) | false)[]} [back] How to go back to each earlier step.
		 */
		show(step, subtitle, kids, back = []) {
			fill(about, subtitle);
			fill(
				way,
				steps,
				(/** @type {string} */ name, /** @type {number} */ i) =>
					name && h('li', {'aria-current': i === step && 'step'}, back[i] ? button(name, back[i], 'button.link') : name)
			);
			fill(body, kids);
			if (step !== shown && shown >= 0) {
				heading.focus();
				scrollTo(0, 0);
			}
			shown = step;
		},
		/** @param {unknown[]} kids What went wrong; nothing takes it away. */
		say(...kids) {
			fill(alert, kids);
			if (kids.length) alert.scrollIntoView({block: 'nearest'});
		},
		/**
		 * Shows that the portal is at work. Of several requests only the last one counts.
		 * @template T
		 * @param {string} text
		 * @param {() => Promise<T>} request
		 * @param {(result: T) => unknown} then
		 */
		async wait(text, request, then) {
			const mine = ++turn;
			fill(alert);
			fill(busy, text);
			// Disable confirmation, because the preview is about to change.
			for (const go of body.querySelectorAll('.confirm .go')) go.disabled = true;
			try {
				const result = await request();
				if (mine === turn) await then(result);
			} catch (error) {
				const {message} = /** @type {Error} */ (error);
				if (mine === turn)
					this.say(
						message.replace(/\.?$/, '. '),
						button('Повторить', () => this.wait(text, request, then), 'button.small')
					);
			}
			if (mine === turn) fill(busy);
		}
	};
}

/** @param {Source[]} sources */
export const nameOf = sources => (sources.length > 1 ? `файлов: ${sources.length}` : sources[0]?.name || 'вставленная таблица');

/**
 * The files are copied at once: a browser cannot read a file again after Excel has saved it.
 * @param {File[]} files
 * @returns {Promise<Source[]>}
 */
async function copy(files) {
	if (files.length > FILES_MAX) throw Error(`Выберите не больше ${FILES_MAX} файлов.`);
	if (files.reduce((sum, file) => sum + file.size, 0) > SIZE_MAX)
		throw Error(
			`${files.length > 1 ? 'Эти файлы вместе' : files[0].name ? `«${files[0].name}»` : 'Таблица'} больше 10 МБ. ` +
				'Разделите список на части или уберите из файла картинки.'
		);
	const contents = await Promise.all(files.map(file => file.arrayBuffer())).catch(() => {
		throw Error('Файл не открылся. Выберите файлы, а не папку.');
	});
	return files.map((file, i) => ({name: file.name || undefined, content: new Blob([contents[i]])}));
}

/**
 * The step «Файл».
 * @param {{kind: string, hint: string, multiple: boolean, text?: string}} look `text` is shown in the field for pasting.
 * @param {(sources: Source[], text: string) => void} take
 * @param {(message: string) => void} refuse
 */
export function fileStep({kind, hint, multiple, text = ''}, take, refuse) {
	/** @param {File[]} files */
	const open = files =>
		files.length > 0 &&
		copy(files).then(
			sources => take(sources, paste.value),
			error => refuse(error.message)
		);
	const input = h('input', {
		type: 'file',
		hidden: true,
		multiple,
		async onchange() {
			await open([...input.files]);
			input.value = '';
		}
	});
	const openText = () => paste.value.trim() && open([new File([paste.value], '')]),
		next = h('button', {onclick: openText, hidden: !text}, 'Прочитать таблицу');
	const paste = h('textarea', {
		rows: text ? 14 : 5,
		placeholder: 'Ctrl V',
		value: text,
		oninput() {
			next.hidden = !paste.value.trim();
		}
	});
	const drop = h(
		'div.drop',
		{
			/** @param {DragEvent} e */
			ondragover(e) {
				e.preventDefault();
				drop.classList.add('over');
			},
			ondragleave: () => drop.classList.remove('over'),
			/** @param {DragEvent} e */
			ondrop(e) {
				e.preventDefault();
				drop.classList.remove('over');
				open([...(e.dataTransfer?.files || [])].slice(0, multiple ? undefined : 1));
			}
		},
		h('b', 'Перетащите сюда файл'),
		h('span.dim', hint),
		button('Выбрать файл', () => input.click(), 'button.go'),
		input
	);
	return [
		h(
			'div.two',
			drop,
			h('div.paste', h('label.field', h('span', 'Или вставьте таблицу из Excel или Word'), paste), h('p.choice', next))
		),
		h('p.under', 'В журнал попадёт только то, что вы подтвердите. Сам файл не сохраняется. ', templateOf(kind))
	];
}

/**
 * The bar below a step.
 * @param {unknown} said
 * @param {() => void} leave
 * @param {string} go
 * @param {(() => void) | false} act False while the step cannot be confirmed.
 * @param {string} [no]
 */
export const confirmBar = (said, leave, go, act, no = 'Не загружать') =>
	h(
		'div.confirm',
		h('p', said),
		button(no, leave, 'button.link'),
		go && h('button.go', {onclick: act || (() => {}), disabled: !act}, go)
	);
