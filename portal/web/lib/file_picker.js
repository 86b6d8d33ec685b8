// The files of a handed-in work or of a message: choosing them, naming them in an event, and showing them.
import {remember, showFile} from './attachments.js';
import {prepare} from './files.js';
import {about} from './store.js';
import {fill, h} from './ui.js';

/** @import {Allowed, Prepared} from './files.js' */

export const FILES_MAX = 4;
// Given such a list of types, an iPhone converts its HEIC photos to JPEG by itself.
const ACCEPTED = {any: '', photo: 'image/*', 'photo or PDF': 'image/*,application/pdf'};
/** @type {Record<string, string>} */
const GONE = {ATTACHED_FILE_STATE_DELETED: 'Файл уже удалён из журнала.', ATTACHED_FILE_STATE_HIDDEN: 'Файл скрыт школой.'};

/**
 * Gives a function that makes the element of each key once, so that a new drawing does not load its picture again.
 * @param {Map<string, HTMLElement>} made
 * @returns {(key: unknown[], make: () => HTMLElement) => HTMLElement}
 */
const onceIn = made => (key, make) => {
	const el = made.get(key.join()) || make();
	made.set(key.join(), el);
	return el;
};
const ofScreen = new Map();
addEventListener('hashchange', () => ofScreen.clear());
export const once = onceIn(ofScreen);

/**
 * @param {Prepared[]} files those of a draft
 * @param {HTMLElement} error shows why a file was not added
 * @param {() => void} changed
 */
export function filePicker(files, error, changed) {
	/** @type {HTMLInputElement} */
	const input = h('input', {type: 'file', multiple: true, hidden: true, onchange: () => add([...(input.files || [])])});
	/** @type {Allowed} */
	let allowed = 'photo';
	let preparing = 0;
	const picker = {
		// The input must stay in the page while the camera is open.
		input,
		files,
		// For the elements whose buttons act on this picker.
		once: onceIn(new Map()),
		isBusy: () => preparing > 0,
		/** @param {Allowed} kinds */
		allow(kinds) {
			allowed = kinds;
			input.accept = ACCEPTED[kinds];
		},
		/** @param {Prepared[]} all */
		set(all) {
			picker.files = all;
			fill(error);
			changed();
		},
		/** @param {Prepared} file */
		remove: file => picker.set(picker.files.filter(other => other.sha256 !== file.sha256))
	};
	/** @param {File} chosen */
	async function addOne(chosen) {
		const file = await prepare(chosen, allowed);
		if (picker.files.some(other => other.sha256 === file.sha256)) return;
		if (picker.files.length >= FILES_MAX) throw Error(`«${chosen.name}» не добавлен: можно не больше ${FILES_MAX} ${allowed === 'photo' ? 'фото' : 'файлов'}.`);
		// A camera gives all photos the same name, so duplicates get a number.
		for (let n = 2, {name} = file; picker.files.some(other => other.name === file.name); n++) file.name = name.replace(/(\.\w+)?$/, ` ${n}$1`);
		remember(file);
		picker.set([...picker.files, file]);
	}
	/** @param {File[]} chosen */
	async function add(chosen) {
		/** @type {string[]} */
		const faults = [];
		input.value = '';
		preparing++;
		changed();
		for (const one of chosen) await addOne(one).catch((/** @type {Error} */ failure) => faults.push(failure.message));
		preparing--;
		changed();
		fill(error, faults.join(' '));
	}
	picker.allow(allowed);
	return picker;
}

/** A block hides a file through its name, so the name is a personal text. @param {Prepared[]} files @param {string} subject with whom they are erased */
export const attachmentsOf = (files, subject) =>
	files.length ? files.map(({name, sha256, size}) => ({namePart: about(subject, name), sha256, size})) : undefined;

/**
 * A file that was sent, or why it does not open any more.
 * @param {import('./attachments.js').Attachment} file
 * @param {Parameters<showFile>[1]} how
 * @returns {HTMLElement}
 */
export const sentFile = (file, how) => (GONE[file.state || ''] ? h('li.file.dim', GONE[file.state || '']) : showFile(file, how));
