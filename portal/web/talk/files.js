// The files of a message: in its form, and under its text.
import {showFile} from '../lib/attachments.js';
import {dayText} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {filePicker, once, sentFile} from '../lib/file_picker.js';
import {me} from '../lib/me.js';
import {button, fill, h} from '../lib/ui.js';
import {eventsOf} from '../queue/join.js';
import {sendAnew} from '../queue/resend.js';
import {CLOSED, isFamily, knowsChildren} from './threads.js';

/** @import {Prepared} from '../lib/files.js' */
/** @import {Message} from './threads.js' */

/**
 * @param {string} key of the form's draft
 * @param {HTMLTextAreaElement} text may be empty while there is a file
 * @param {HTMLElement} error
 * @param {() => void} changed
 */
export function fileFields(key, text, error, changed) {
	const picker = filePicker(/** @type {Prepared[]} */ (drafts.get(key)?.files || []), error, () => {
			draw();
			changed();
		}),
		/** @type {HTMLFieldSetElement} */
		el = h('fieldset.attached'),
		/** @type {HTMLButtonElement} */
		add = h('button.attach', {onclick: () => picker.input.click()}, 'Фото или файл');
	let role = '';
	/** @param {Prepared} file */
	function line(file) {
		const remove = () => {
			picker.remove(file);
			add.focus();
		};
		return showFile(file, {more: h('button.quiet', {onclick: remove, 'aria-label': `Убрать: ${file.name}`}, 'Убрать')});
	}
	function draw() {
		const lines = picker.files.map(file => picker.once([file.sha256], () => line(file)));
		text.required = !lines.length;
		el.hidden = !lines.length && !picker.isBusy();
		fill(
			el,
			lines.length > 0 && h('ul.files', lines),
			picker.isBusy() && h('p.fine', 'Файл готовится…'),
			isFamily(role) && h('p.fine', 'Файлы хранятся 30 дней. Если это справка, диагноз можно закрыть.')
		);
	}
	/** @param {string} [writer] the role in which the message will be sent */
	function address(writer = me.role) {
		if (writer === role) return;
		role = writer;
		picker.allow(isFamily(role) ? 'photo or PDF' : 'any');
		draw();
	}
	address();
	return {
		el,
		button: knowsChildren() && [add, picker.input],
		picker,
		address,
		/** @param {boolean} isLocked while the message is being sent */
		lock(isLocked) {
			text.readOnly = el.disabled = add.disabled = isLocked;
		}
	};
}

/** @param {Message} m */
export function filesOfMessage({files = [], ref, authorRole}) {
	// A teacher may read one message as a teacher, and the next as a parent. A family's session must name its role.
	const role = me.roles.every(isFamily) ? me.role : 'ROLE_UNSPECIFIED';
	/** @param {Api.AttachedFile} file */
	function line(file) {
		const detail = file.keptToDay && isFamily(authorRole) ? `. Хранится по ${dayText(file.keptToDay)}` : '',
			li = sentFile(file, {role, detail});
		// Space for a photo is reserved before it loads, so the conversation stays scrolled to its end.
		li.classList.toggle('photo', !li.matches('.dim') && file.name.endsWith('.jpg'));
		return li;
	}
	return files.length > 0 && h('ul.files', files.map((file, i) => once([ref.entryId, i, file.state, file.keptToDay], () => line(file))));
}

/** The text must not be lost when the school refuses a file. @param {Message} m one that was refused after it had waited */
export function waysAfterRefusal(m) {
	const entry = /** @type {import('../lib/store.js').Entry} */ (m.entry);
	if (!m.files?.length || entry.rule === CLOSED) return false;
	/** @param {{messageSent?: object}} event */
	const textAlone = event => ({...event, messageSent: {...event.messageSent, attachments: undefined}});
	return h(
		'p.choice',
		button('Попробовать ещё раз', () => sendAnew(entry)),
		!m.onlyFiles && button('Отправить без файлов', () => sendAnew(entry, {events: eventsOf(entry).map(textAlone)}))
	);
}
