// Makes a file ready for a homework, a handed-in work or a message, and sends it to the school.
import {post, read} from './api.js';
import {BINARY, fetchAgain, safeName, sizeText} from './attachments.js';
import {now} from './dates.js';

/** @typedef {{name: string, sha256: string, size: number, blob: Blob, sentAt?: number}} Prepared sha256 is in base64. */
/** @typedef {'any' | 'photo' | 'photo or PDF'} Allowed Only the staff may send any file. */

export const FILE_MAX = 10 << 20;
const FAMILY_FILE_MAX = 2 << 20,
	PHOTO_MAX = 60 << 20, // A larger one is no photo of a phone, and decoding it could take all memory.
	SIDE = 1600,
	// A long screenshot keeps this width, so that its letters can be read. A canvas of an iPhone holds little more than AREA_MAX.
	SHORT_SIDE = 900,
	AREA_MAX = 16e6,
	SIDE_MAX = 16384,
	QUALITY = 0.82,
	// Families send most of a school's photos. Handwriting reads as well at this quality, and takes 30 percent less room.
	FAMILY_QUALITY = 0.7,
	NAME_MAX = 100,
	TOO_LARGE = 413,
	RECENT_MS = 3600000,
	PATIENCE_MS = 600000;
// The codes of gRPC for a busy portal, and for a session that has ended.
const TRIED_AGAIN = [8, 16];

/** Returns the first bytes of the file as a string, one byte in each character. @param {Blob} file */
const startOf = async file => String.fromCharCode(...new Uint8Array(await file.slice(0, 16).arrayBuffer()));

/**
 * Whether the file is a picture that may carry the place and time at which it was taken. Only its bytes tell: JPEG, PNG,
 * WebP, TIFF with the raw formats of cameras, HEIF with AVIF, and JPEG XL.
 * @param {string} start
 */
function isPhoto(start) {
	return (
		['\xff\xd8\xff', '\x89PNG', 'II*\0', 'MM\0*', '\xff\n', '\0\0\0\fJXL '].some(sign => start.startsWith(sign)) ||
		/^(RIFF.{4}WEBP|.{4}ftyp(hei[cxms]|hev[cx]|m[is]f1|avi[fs]))/s.test(start)
	);
}

/**
 * Draws the photo anew, upright and mostly SIDE pixels long. A canvas has pixels alone, so place, time and camera are gone.
 * @param {Blob} file
 * @param {number} quality
 * @returns {Promise<Blob | null>} null if this browser cannot read it
 */
async function shrink(file, quality) {
	const img = Object.assign(new Image(), {src: URL.createObjectURL(file)});
	try {
		await img.decode();
		const [short, long] = [img.naturalWidth, img.naturalHeight].sort((a, b) => a - b),
			scale = Math.min(1, Math.max(SIDE / long, SHORT_SIDE / short), Math.sqrt(AREA_MAX / short / long), SIDE_MAX / long),
			[width, height] = [img.naturalWidth, img.naturalHeight].map(side => Math.max(1, Math.round(side * scale))),
			canvas = Object.assign(document.createElement('canvas'), {width, height}),
			pen = canvas.getContext('2d');
		if (!pen) return null;
		// The background is painted white, because JPEG would turn transparent pixels black.
		pen.fillStyle = 'white';
		pen.fillRect(0, 0, width, height);
		pen.imageSmoothingQuality = 'high';
		pen.drawImage(img, 0, 0, width, height);
		return await new Promise(done => canvas.toBlob(done, 'image/jpeg', quality));
	} catch {
		return null;
	} finally {
		URL.revokeObjectURL(img.src);
	}
}

/** Keeps the ending of a long name. @param {string} name */
function shortened(name) {
	const signs = [...name];
	return signs.length > NAME_MAX ? `${signs.slice(0, NAME_MAX - 11).join('')}…${signs.slice(-10).join('')}` : name;
}

/** @param {string} name @param {number} bytes @param {number} most @param {string} advice */
function checkSize(name, bytes, most, advice) {
	const [size, limit] = [bytes, most].map(sizeText),
		excess = size === limit ? `чуть больше разрешённых ${limit}` : `занимает ${size}, а можно не больше ${limit}`;
	if (bytes > most) throw Error(`«${name}» ${excess}. ${advice}`);
}

/** Cameras write the time into the name too. A family's gallery may add the place. @param {string} name @param {Allowed} allowed */
const nameOfPhoto = (name, allowed) =>
	allowed !== 'any' || /\d{4}[-_.]?\d\d[-_.]?\d\d|^(IMG|DSC|PXL|image)[\W_\d]/i.test(name) ? 'Фото.jpg' : `${name.replace(/\.\w{1,5}$/, '')}.jpg`;

/**
 * @param {File} file as a person has chosen it
 * @param {Allowed} allowed
 * @returns {Promise<Prepared>} An error has a sentence for that person.
 */
export async function prepare(file, allowed = 'any') {
	let name = shortened(safeName(file.name)),
		/** @type {Blob | null} */ blob;
	const most = allowed === 'any' ? FILE_MAX : FAMILY_FILE_MAX,
		start = await startOf(file).catch(() => {
			throw Error(`«${name}» не читается. Выберите файл, а не папку.`);
		});
	if (!file.size) throw Error(`Файл «${name}» пустой.`);
	const forFamily = isPhoto(start) ? 'Снимите страницу ещё раз или сделайте снимок экрана.' : 'Сфотографируйте нужные страницы по одной.',
		advice = allowed === 'any' ? 'Уменьшите файл или дайте в тексте ссылку на него.' : forFamily;
	if (isPhoto(start)) {
		checkSize(name, file.size, PHOTO_MAX, advice);
		blob = await shrink(file, allowed === 'any' ? QUALITY : FAMILY_QUALITY);
		if (!blob)
			throw Error(
				`Браузер не может открыть фото «${name}», чтобы убрать из него место и время съёмки. Сохраните его как JPEG или ` +
					'сделайте снимок экрана.'
			);
		checkSize(name, blob.size, most, advice);
		name = nameOfPhoto(name, allowed);
	} else {
		if (allowed === 'photo') throw Error(`«${name}» – не фото. Сфотографируйте работу или сделайте снимок экрана.`);
		if (allowed !== 'any' && !start.startsWith('%PDF-')) throw Error(`«${name}» – не фото и не PDF. Сфотографируйте документ или сохраните его как PDF.`);
		checkSize(name, file.size, most, advice);
		// The bytes are copied: the file on disk may change while its entry waits. Only the type of a GIF is trusted.
		blob = new Blob([await file.arrayBuffer()], {type: file.type === 'image/gif' ? file.type : BINARY});
	}
	if (!crypto.subtle) throw Error('Файлы можно прикладывать, только если адрес журнала начинается с https.');
	const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()));
	return {name, sha256: btoa(String.fromCharCode(...hash)), size: blob.size, blob};
}

/**
 * Ends when a majority of the nodes has the file. It may be repeated. It fails as a call of api.js does, and the error has
 * `isForGood` if a later attempt would fail too.
 * A file without bytes is one of another homework, and is fetched first.
 * @param {Prepared} file
 * @param {string} role
 */
export async function upload(file, role) {
	// The nodes delete a file that no entry names. So only a recent upload counts.
	if (now() - (file.sentAt || 0) < RECENT_MS) return;
	const sending = underWay.get(file.sha256) || send(file, role).finally(() => underWay.delete(file.sha256));
	underWay.set(file.sha256, sending);
	await sending.catch((/** @type {{offline?: boolean, code?: number}} */ error) => {
		throw Object.assign(error, {isForGood: !error.offline && !TRIED_AGAIN.includes(error.code || 0)});
	});
	file.sentAt = now();
}
// A lesson may be recorded while its file is still on the way.
/** @type {Map<string, Promise<void>>} */
const underWay = new Map();
/** @param {Prepared} file @param {string} role */
async function send(file, role) {
	const bytes = file.blob || (await fetchAgain(file));
	if (!bytes) return; // It is gone from the first homework too, and the text must not wait for it.
	const body = new Blob([bytes], {type: BINARY}),
		answer = await post(`api/files/${role}`, body, 'POST', AbortSignal.timeout(PATIENCE_MS));
	// A proxy may have a lower limit than the portal. Its answer has no JSON, and would be taken for a broken network.
	if (answer.status === TOO_LARGE) throw Error(`Сервер школы не принимает такие большие файлы, как «${file.name}».`);
	await read(answer);
}

/**
 * A majority has the files before it gets the entry that names them. Each attempt sends those that this window has not sent: the
 * school may have deleted a file that nothing named for weeks.
 * @param {import('./store.js').Entry} entry
 * @param {WeakSet<Prepared>} uploaded gets each file that needs no further attempt
 */
export async function uploadFilesOf(entry, uploaded) {
	for (const file of entry.files) {
		if (uploaded.has(file)) continue;
		await upload(file, entry.role).catch((/** @type {{isForGood: boolean}} */ error) => {
			const {isForGood} = error;
			// An earlier attempt may have recorded the entry. Then only the journal's answer to it counts.
			if (!isForGood || !entry.isUploaded) throw Object.assign(error, {isVerdict: isForGood});
		});
		uploaded.add(file);
	}
}
