// Shows attached files. A picture is shown in the page, and every other file is saved. No file ever runs: the portal detects a
// picture only by its bytes, and all other files get a type that browsers do not open.
import {Failure, post, read, stored} from './api.js';
import {me} from './me.js';
import {fill, h} from './ui.js';

/**
 * sha256 is in base64. A file of a draft or of a waiting entry has its bytes in blob. Only one of a message or of a handed-in
 * work has a state.
 * @typedef {{name?: string, sha256?: string, size?: number | string, blob?: Blob, state?: string}} Attachment
 */

// The text of a homework by which the teacher says that there is none.
export const NOTHING_SET = 'Не задано';
export const BINARY = 'application/octet-stream';
const RASTER = /^image\/(jpeg|png|gif|webp)$/,
	HASH = /^[\w+/]{43}=$/,
	PICTURE_NAME = /\.(jpe?g|png|gif|webp)$/i;
const KB = 1024,
	// A larger picture waits for a press: a family may pay for each megabyte.
	SHOWN_AT_ONCE = 2 * KB * KB,
	KEPT_MAX = 30,
	PATIENCE_MS = 300000;
// Statuses of HTTP.
const PART = 206,
	BAD_RANGE = 416;
// Codes of gRPC.
const NOT_FOUND = 5,
	BUSY = 8,
	GONE = 9;

/** @param {number | string} [size] in bytes */
export function sizeText(size = 0) {
	const [unit, name] = +size >= KB ** 3 ? [KB ** 3, 'ГБ'] : +size >= KB ** 2 ? [KB ** 2, 'МБ'] : [KB, 'КБ'],
		number = unit === KB ? Math.ceil(+size / KB) : Math.round((+size / unit) * 10) / 10;
	return `${String(number).replace('.', ',')}\u00a0${name}`;
}

/** Removes folders from a name, and the invisible characters that make «fdp.exe» look like «exe.pdf». */
export const safeName = (name = '') =>
	name.replace(/[\p{Cc}\p{Cf}/\\:*?"<>|]/gu, '_').replace(/^[.\s]+|[.\s]+$/g, '') || 'Файл';

/** @param {string} sha256 in base64 */
const hex = sha256 => Array.from(atob(sha256), c => c.charCodeAt(0).toString(16).padStart(2, '0')).join('');

// The files that this window has, by person and hash. They are in memory, so nothing stays on a shared computer.
/** @type {Map<string, Promise<Blob>>} */
const kept = new Map();
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/** A person's own file needs no download after it is recorded. @param {{sha256: string, blob: Blob}} file */
export function remember({sha256, blob}) {
	if (RASTER.test(blob.type)) kept.set(`${me.person}/${sha256}`, Promise.resolve(blob));
}
// The part received of the last interrupted download. «Повторить» continues from there.
let broken = {key: '', blob: new Blob()};
/**
 * Asks for the rest of the file again, as long as each attempt brings some of it.
 * @param {string} sha256
 * @param {string} role
 */
async function fetchWhole(sha256, role) {
	const key = `${me.person}/${sha256}`;
	for (let begun = broken.key === key ? broken.blob : new Blob(); ; ) {
		const range = begun.size ? {Range: `bytes=${begun.size}-`} : {},
			answer = await post(`api/files/${hex(sha256)}/${role}`, undefined, 'GET', AbortSignal.timeout(PATIENCE_MS), range);
		if (broken.key === key && (answer.ok || answer.status === BAD_RANGE)) broken = {key: '', blob: new Blob()};
		if (!answer.ok) await read(answer);
		/** @type {BlobPart[]} */
		const pieces = answer.status === PART ? [begun] : [],
			reader = /** @type {ReadableStream} */ (answer.body).getReader();
		try {
			for (let piece = await reader.read(); !piece.done; piece = await reader.read()) pieces.push(piece.value);
			return new Blob(pieces, {type: answer.headers.get('Content-Type') || BINARY});
		} catch (error) {
			broken = {key, blob: new Blob(pieces)};
			if (broken.blob.size <= begun.size) throw error;
			begun = broken.blob;
		}
	}
}
/** @param {string} sha256 @param {string} role */
async function download(sha256, role) {
	try {
		const blob = await fetchWhole(sha256, role);
		return RASTER.test(blob.type) && blob.size <= SHOWN_AT_ONCE ? await stored(sha256, () => blob) : blob;
	} catch (error) {
		if (!(/** @type {{offline?: boolean}} */ (error).offline)) throw error;
		// A personal device stores pictures. They are used only offline, because the head may have deleted the file.
		return stored(sha256, () => Promise.reject(error));
	}
}
/**
 * The bytes of a file of any homework that this person may read. It fails as a call of api.js does.
 * @param {Attachment} file
 * @returns {Promise<Blob | null>} null if the school does not have it
 */
export async function fetchAgain({sha256 = ''}) {
	try {
		return HASH.test(sha256) ? await download(sha256, 'ROLE_UNSPECIFIED') : null;
	} catch (error) {
		const {code} = /** @type {{code?: number}} */ (error);
		// The browser itself fails if the connection breaks in the middle of the file.
		if (!(error instanceof Failure)) throw new Failure({rule: undefined}, true);
		if (code === NOT_FOUND || code === GONE) return null;
		throw error;
	}
}
/** @param {Attachment} file @param {string} role */
function bytesOf({sha256 = '', blob, state}, role) {
	if (blob) return Promise.resolve(blob);
	const key = `${me.person}/${sha256}`;
	let bytes = kept.get(key);
	if (!bytes) {
		// Files are fetched one at a time, so that a week of photos leaves the network free for marks and pages. No device stores a
		// child's photo or a file of a message.
		bytes = queue.then(() => (state ? fetchWhole : download)(sha256, role));
		queue = bytes.catch(() => kept.delete(key));
		kept.set(key, bytes);
		for (const old of [...kept.keys()].slice(0, -KEPT_MAX)) kept.delete(old);
	}
	return bytes;
}

/** @param {Blob} blob @param {string} name */
function save(blob, name) {
	const href = URL.createObjectURL(new Blob([blob], {type: BINARY}));
	h('a', {href, download: name}).click();
	setTimeout(URL.revokeObjectURL, PATIENCE_MS, href);
}

/**
 * @param {Blob} blob
 * @param {string} alt
 * @returns {Promise<HTMLImageElement | null>} null if the file is no raster picture
 */
async function pictureOf(blob, alt) {
	if (!RASTER.test(blob.type)) return null;
	const img = Object.assign(new Image(), {alt, src: URL.createObjectURL(blob)});
	img.addEventListener('load', () => setTimeout(URL.revokeObjectURL, PATIENCE_MS, img.src));
	return new Promise(done => {
		img.onload = () => done(img);
		img.onerror = () => done(null);
	});
}

/** Shows a picture as wide as the window allows. @param {Blob} blob @param {string} name */
async function enlarge(blob, name) {
	const close = h('button.go', {onclick: () => el.close(), autofocus: true}, 'Закрыть'),
		el = h(
			'dialog.enlarged',
			{'aria-label': name, onclose: () => el.remove()},
			await pictureOf(blob, name),
			h('p.choice', close, h('button', {onclick: () => save(blob, name)}, 'Сохранить фото'))
		);
	document.body.append(el);
	el.showModal();
}

/**
 * One file: its picture if it is one, its name and its size.
 * @param {Attachment} file
 * @param {{role?: string, isLarge?: boolean, isQuiet?: boolean, detail?: string, more?: unknown}} [how] isQuiet: a picture waits for a
 * press. detail: what follows the size. more: what stands at the end of the line
 * @returns {HTMLElement}
 */
export function showFile(file, {role = me.role, isLarge = false, isQuiet = false, detail = '', more} = {}) {
	const name = safeName(file.name),
		size = sizeText(file.size) + detail,
		el = h(isLarge ? 'li.file.large' : 'li.file');
	/** @type {(title: unknown, note: unknown, picture?: unknown) => unknown} */
	const draw = (title, note, picture) => fill(el, picture, h('span', title, h('small', note)), more);
	/** @type {(text: string, onclick: () => unknown) => unknown} */
	const press = (text, onclick) => h('button.link', {onclick}, text);

	/** @param {boolean} isAsked whether somebody has pressed the name */
	async function open(isAsked) {
		el.setAttribute('aria-busy', 'true');
		if (!isAsked) draw(name, `${size}, открывается…`);
		try {
			const blob = await bytesOf(file, role),
				img = await pictureOf(blob, name),
				show = () => enlarge(blob, name);
			if (img)
				draw(
					press(isLarge ? 'Сохранить фото' : name, isLarge ? () => save(blob, name) : show),
					size,
					h('button.picture', {onclick: show}, img)
				);
			else if (isAsked) save(blob, name);
			else
				draw(
					press(name, () => open(true)),
					size
				);
		} catch (error) {
			const {code, ru} = /** @type {{code?: number, ru?: string}} */ (error),
				why = code === NOT_FOUND ? 'Файл не найден.' : code === BUSY ? ru : 'Файл не открылся: нет связи со школой.';
			if (code === GONE) draw(name, 'Этого файла в журнале нет: он удалён или не был загружен.');
			else draw(name, [why, ' ', press('Повторить', () => open(true))]);
		}
		el.removeAttribute('aria-busy');
	}
	if (!HASH.test(file.sha256 || '') && !file.blob) draw(name, 'Этого файла в журнале нет: он не был загружен.');
	else if (!isQuiet && PICTURE_NAME.test(name) && (file.blob || +(file.size || 0) <= SHOWN_AT_ONCE)) open(false);
	else
		draw(
			press(name, () => open(true)),
			size
		);
	return el;
}

/**
 * The files of a homework, or null if it has none.
 * @param {Attachment[] | undefined} files
 * @param {{role?: string, isLarge?: boolean}} [how] isLarge: pictures are as wide as the text
 * @returns {HTMLElement | null}
 */
export const showFiles = (files, how) =>
	files?.length
		? h(
				'ul.files',
				files.map(file => showFile(file, how))
			)
		: null;
