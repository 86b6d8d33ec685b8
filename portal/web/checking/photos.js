// The photos of one work. They are fetched without lib/attachments.js, which would keep them on a personal device.
import {post, read} from '../lib/api.js';
import {BINARY, safeName} from '../lib/attachments.js';
import {fill, h} from '../lib/ui.js';

// Codes of gRPC.
const [NOT_FOUND, BUSY, GONE] = [5, 8, 9];
const DELETED = 'Фото удалено: вышел срок хранения, или его удалил директор.',
	HIDDEN = 'Фото скрыто по решению директора.';

/** @param {{code?: number}} failure */
function whyNotOpened({code}) {
	if (code === GONE) return DELETED;
	if (code === NOT_FOUND) return 'Это фото больше не открывается: его заменили или скрыли.';
	return code === BUSY ? 'Журнал сейчас занят. Повторите через минуту.' : 'Фото не открылось: нет связи со школой.';
}

/** @param {string} sha256 in base64 @param {string} role */
async function download(sha256, role) {
	const hex = Array.from(atob(sha256), c => c.charCodeAt(0).toString(16).padStart(2, '0')).join(''),
		/** @type {Response} */ answer = await post(`api/files/${hex}/${role}`, undefined, 'GET');
	if (!answer.ok) await read(answer);
	const blob = await answer.blob(),
		// The portal calls a file a picture only by its bytes. Any other file gets a type that a browser only saves.
		isPicture = blob.type.startsWith('image/');
	return {isPicture, url: URL.createObjectURL(isPicture ? blob : new Blob([blob], {type: BINARY}))};
}

/** @param {Api.AttachedFile} file */
const isStored = file => file.state === 'ATTACHED_FILE_STATE_STORED';

/**
 * One photo, or why it is not shown.
 * @param {Api.AttachedFile} file
 * @param {string} title
 * @param {{bytesOf: (file: Api.AttachedFile) => ReturnType<typeof download>, turns: Map<string, number>, enlarge: () => unknown}} host
 */
function sheetOf(file, title, {bytesOf, turns, enlarge}) {
	const /** @type {HTMLElement} */ leaf = h('div.leaf'),
		tools = h('span'),
		/** @type {(...kids: unknown[]) => unknown} */ say = (...kids) => fill(leaf, h('p', kids));
	/** @param {number} by */
	function turn(by) {
		const count = ((turns.get(file.sha256) || 0) + by) % 4;
		turns.set(file.sha256, count);
		leaf.dataset.turns = String(count);
	}
	/** @param {string} url */
	async function showPicture(url) {
		const /** @type {HTMLImageElement} */ img = h('img', {src: url, alt: title, onclick: enlarge});
		await img.decode();
		leaf.style.setProperty('--shape', String(img.naturalWidth / img.naturalHeight));
		turn(0);
		fill(leaf, img);
		fill(
			tools,
			h('button.quiet.small', {onclick: enlarge}, h('span.if-small', 'Крупнее'), h('span.if-large', 'Мельче')),
			h('button.quiet.small', {onclick: () => turn(1)}, 'Повернуть')
		);
	}
	async function open() {
		say('Открывается…');
		try {
			const {isPicture, url} = await bytesOf(file),
				name = `${safeName(file.name).replace(/\.pdf$/i, '')}.pdf`;
			if (isPicture) await showPicture(url).catch(() => say('Файл повреждён и не открывается как фото.'));
			else say('Это не фото, а документ PDF. ', h('a', {href: url, download: name}, 'Сохранить и открыть'));
		} catch (error) {
			const failure = /** @type {{code?: number}} */ (error);
			say(whyNotOpened(failure), ' ', failure.code !== GONE && h('button.small', {onclick: open}, 'Повторить'));
		}
	}
	const opened = isStored(file) ? open() : Promise.resolve(say(file.state === 'ATTACHED_FILE_STATE_HIDDEN' ? HIDDEN : DELETED));
	return {figure: h('figure', h('figcaption', title, tools), leaf), opened};
}

/** @param {string} role */
export function makePhotos(role) {
	/** @type {HTMLElement} */
	const el = h('div.pages', {tabindex: 0, role: 'group', 'aria-label': 'Фото работы'});
	/** @type {Map<string, ReturnType<typeof download>>} */
	const fetched = new Map();
	/** The quarter turns of each photo. @type {Map<string, number>} */
	const turns = new Map();
	let drawn = '';

	/** @param {Api.AttachedFile} file */
	function bytesOf({sha256}) {
		const bytes = fetched.get(sha256) || download(sha256, role);
		fetched.set(sha256, bytes);
		bytes.catch(() => fetched.delete(sha256));
		return bytes;
	}
	const enlarge = () => el.classList.toggle('large');

	/** @param {Api.AttachedFile[]} files All others are forgotten. */
	function keepOnly(files) {
		for (const [sha256, bytes] of fetched)
			if (!files.some(file => file.sha256 === sha256 && isStored(file))) {
				fetched.delete(sha256);
				bytes.then(({url}) => URL.revokeObjectURL(url), () => {});
			}
	}
	/**
	 * Redraws only if the files have changed, so that live updates move nothing.
	 * @param {Api.HandedInWork | undefined} work
	 * @param {Api.HandedInWork | undefined} next is fetched after this one
	 * @param {Api.HandedInWork | undefined} last stays in memory, for going back after a slip
	 */
	function show(work, next, last) {
		const {files = [], ref} = work || {},
			now = JSON.stringify([ref, files.map(file => [file.sha256, file.state])]);
		if (now === drawn) return;
		drawn = now;
		keepOnly([work, next, last].flatMap(one => one?.files || []));
		const sheets = files.map((file, n) => sheetOf(file, `Фото ${n + 1} из ${files.length}`, {bytesOf, turns, enlarge}));
		fill(el, sheets.map(sheet => sheet.figure));
		el.scrollTo(0, 0);
		if (work) Promise.all(sheets.map(sheet => sheet.opened)).then(() => now === drawn && next?.files?.filter(isStored).forEach(bytesOf));
	}
	return {el, show, enlarge, stop: () => show(undefined, undefined, undefined)};
}
