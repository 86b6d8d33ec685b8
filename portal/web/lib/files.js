// Makes a file ready for a homework, and sends it to the school.
import {post, read} from './api.js';
import {BINARY, fetchAgain, safeName, sizeText} from './attachments.js';
import {now} from './dates.js';

/** @typedef {{name: string, sha256: string, size: number, blob: Blob, sentAt?: number}} Prepared sha256 is in base64. */

export const FILE_MAX = 10 << 20;
const PHOTO_MAX = 60 << 20, // A larger one is no photo of a phone, and decoding it could take all memory.
	SIDE = 1600,
	// A long screenshot keeps this width, so that its letters can be read. A canvas of an iPhone holds little more than AREA_MAX.
	SHORT_SIDE = 900,
	AREA_MAX = 16e6,
	SIDE_MAX = 16384,
	QUALITY = 0.82,
	NAME_MAX = 100,
	TOO_LARGE = 413,
	RECENT_MS = 3600000,
	PATIENCE_MS = 600000;

/**
 * Whether the file is a picture that may carry the place and time at which it was taken. Only its bytes tell: JPEG, PNG,
 * WebP, TIFF with the raw formats of cameras, HEIF with AVIF, and JPEG XL.
 * @param {Blob} file
 */
async function isPhoto(file) {
	const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 16).arrayBuffer()));
	return (
		['\xff\xd8\xff', '\x89PNG', 'II*\0', 'MM\0*', '\xff\n', '\0\0\0\fJXL '].some(sign => start.startsWith(sign)) ||
		/^(RIFF.{4}WEBP|.{4}ftyp(hei[cxms]|hev[cx]|m[is]f1|avi[fs]))/s.test(start)
	);
}

/**
 * Draws the photo anew, upright and mostly SIDE pixels long. A canvas has pixels alone, so place, time and camera are gone.
 * @param {Blob} file
 * @returns {Promise<Blob | null>} null if this browser cannot read it
 */
async function shrink(file) {
	const img = Object.assign(new Image(), {src: URL.createObjectURL(file)});
	try {
		await img.decode();
		const [short, long] = [img.naturalWidth, img.naturalHeight].sort((a, b) => a - b),
			scale = Math.min(1, Math.max(SIDE / long, SHORT_SIDE / short), Math.sqrt(AREA_MAX / short / long), SIDE_MAX / long),
			[width, height] = [img.naturalWidth, img.naturalHeight].map(side => Math.max(1, Math.round(side * scale))),
			canvas = Object.assign(document.createElement('canvas'), {width, height}),
			pen = canvas.getContext('2d');
		if (!pen) return null;
		// JPEG would make what is transparent black.
		pen.fillStyle = 'white';
		pen.fillRect(0, 0, width, height);
		pen.imageSmoothingQuality = 'high';
		pen.drawImage(img, 0, 0, width, height);
		return await new Promise(done => canvas.toBlob(done, 'image/jpeg', QUALITY));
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

/**
 * @param {File} file as the teacher has chosen it
 * @returns {Promise<Prepared>} An error has a sentence for the teacher.
 */
export async function prepare(file) {
	let name = shortened(safeName(file.name)),
		/** @type {Blob | null} */ blob;
	const isPicture = await isPhoto(file).catch(() => {
		throw Error(`«${name}» не читается. Выберите файл, а не папку.`);
	});
	if (!file.size) throw Error(`Файл «${name}» пустой.`);
	const most = isPicture ? PHOTO_MAX : FILE_MAX,
		[size, limit] = [file.size, most].map(sizeText);
	if (file.size > most)
		throw Error(
			`«${name}» ${size === limit ? `чуть больше разрешённых ${limit}` : `занимает ${size}, а можно не больше ${limit}`}. ` +
				'Уменьшите файл или дайте в задании ссылку на него.'
		);
	if (isPicture) {
		blob = await shrink(file);
		if (!blob)
			throw Error(
				`Браузер не может открыть фото «${name}», чтобы убрать из него место и время съёмки. Сохраните его как JPEG или ` +
					'сделайте снимок экрана.'
			);
		// Cameras write the time into the name too.
		name = /\d{4}[-_.]?\d\d[-_.]?\d\d|^(IMG|DSC|PXL|image)[\W_\d]/i.test(name)
			? 'Фото.jpg'
			: `${name.replace(/\.\w{1,5}$/, '')}.jpg`;
	} else {
		// A copy: the file on the disk may change while its homework waits. Of the types only that of a GIF is believed.
		blob = new Blob([await file.arrayBuffer()], {type: file.type === 'image/gif' ? file.type : BINARY});
	}
	if (!crypto.subtle) throw Error('Файлы можно прикладывать, только если адрес журнала начинается с https.');
	const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await blob.arrayBuffer()));
	return {name, sha256: btoa(String.fromCharCode(...hash)), size: blob.size, blob};
}

/**
 * Ends when a majority of the nodes has the file. It may be repeated. It fails as a call of api.js does.
 * A file without bytes is one of another homework, and is fetched first.
 * @param {Prepared} file
 * @param {string} role
 */
export async function upload(file, role) {
	// The nodes delete a file that no homework names. So only a recent upload counts.
	if (now() - (file.sentAt || 0) < RECENT_MS) return;
	const sending = underWay.get(file.sha256) || send(file, role).finally(() => underWay.delete(file.sha256));
	underWay.set(file.sha256, sending);
	await sending;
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
