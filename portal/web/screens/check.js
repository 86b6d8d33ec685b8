// «Проверить распечатку»: shows the printout that a QR code names, and compares its checkpoint with the journal.
import {button, column, field, fill, h} from '../lib/ui.js';
import {send} from '../lib/api.js';
import {alert, attempt} from '../lib/form.js';
import redrawn, {STATES} from '../genuine/redrawn.js';

const PASTED_MAX = 3500;
const FRAME_MS = 250;
const TELL = 'Сохраните бумагу или письмо и покажите директору.';
/** @type {Record<string, [string, string, string]>} the look, the title and the text for each word of the portal */
const ANSWERS = {
	...STATES,
	same: [
		'wait',
		'Отметки не проверены',
		'Этот код не называет документ: так бывает в письмах и на старых распечатках. Он говорит только, что отпечатки записей с тех пор не менялись. Найдите отметки в журнале и сравните сами.'
	],
	changed: ['alarm', 'Журнал не совпадает с распечаткой', `После печати в журнале изменили или убрали старую запись. ${TELL}`],
	lost: [
		'alarm',
		'Часть записей пропала',
		`После печати журнал восстанавливали, и прежних последних записей в нём нет. Подтвердить распечатку нельзя. ${TELL}`
	],
	behind: ['alarm', 'В журнале меньше записей, чем было', `Так быть не должно. ${TELL}`],
	foreign: ['wait', 'Это распечатка из другого журнала', 'Проверьте её в журнале той школы, которая её выдала.'],
	unsigned: [
		'wait',
		'Подпись журнала не сходится',
		`В тексте опечатка, или код подделан. Отсканируйте его ещё раз. Если ответ тот же: ${TELL.toLowerCase()}`
	],
	unreadable: [
		'wait',
		'Отпечатка здесь нет',
		'Вставьте весь текст из QR-кода: он кончается длинной строкой подписи. Если у вас ручной сканер, включите английскую раскладку.'
	]
};

/** @typedef {{detect: (picture: ImageBitmapSource) => Promise<{rawValue: string}[]>}} Detector */
/** Only some browsers read QR codes. @returns {Promise<Detector | null>} */
async function makeDetector() {
	const Reader = Reflect.get(window, 'BarcodeDetector'),
		formats = (await Reader?.getSupportedFormats().catch(() => [])) ?? [];
	return formats.includes('qr_code') ? new Reader({formats: ['qr_code']}) : null;
}

/**
 * Shows the camera until it sees a code.
 * @param {Detector} detector @param {HTMLVideoElement} video @param {AbortSignal} signal
 * @returns {Promise<string>} empty if it was stopped
 */
async function film(detector, video, signal) {
	const stream = await navigator.mediaDevices.getUserMedia({video: {facingMode: 'environment', width: {ideal: 1920}}});
	try {
		video.srcObject = stream;
		video.hidden = false;
		await video.play();
		while (!signal.aborted) {
			const [code] = await detector.detect(video);
			if (code) return code.rawValue;
			await new Promise(done => {
				setTimeout(done, FRAME_MS);
			});
		}
		return '';
	} finally {
		video.hidden = true;
		stream.getTracks().forEach(track => track.stop());
	}
}

/** @param {HTMLElement} root */
export default async function check(root) {
	const detector = await makeDetector(),
		text = h('textarea', {rows: 6, required: true, spellcheck: 'false', autocapitalize: 'off', oninput: () => fill(said)}),
		said = h('div', {role: 'status'}),
		error = alert(),
		video = h('video', {hidden: true, muted: true, playsinline: true, 'aria-label': 'Камера'}),
		picture = h('input', {type: 'file', accept: 'image/*', hidden: true, onchange: () => take(readPicture())}),
		form = h('form', {onsubmit: attempt(ask)}, field('Текст из QR-кода или конец письма', text), error);
	/** @type {AbortController | null} */
	let filming = null;

	async function ask() {
		fill(said);
		// Of a long text, only the part that begins at the printout's name or the checkpoint is sent.
		const begin = Math.max(0, text.value.search(/paper=|zhurnal\//)),
			{word, paper} = await send('genuine/printout', {text: text.value.slice(begin, begin + PASTED_MAX)});
		if (paper?.state === 'shown') fill(said, redrawn(paper, word === 'same'));
		else {
			const [look, title, more] = ANSWERS[paper?.state ?? word];
			fill(said, h('section.box.verdict', {class: `box verdict ${look}`}, h('h2', title), h('p', more)));
		}
		said.scrollIntoView();
	}
	/** @param {Promise<string>} reading */
	async function take(reading) {
		fill(said);
		fill(error);
		const found = await reading.catch(failure => void fill(error, failure.message));
		if (!found) return;
		text.value = found;
		form.dispatchEvent(new Event('submit', {cancelable: true}));
	}
	async function readPicture() {
		const [file] = picture.files,
			codes = await createImageBitmap(file)
				.then(bitmap => detector?.detect(bitmap))
				.catch(() => []);
		picture.value = '';
		if (!codes?.length) throw Error('На снимке не видно QR-кода. Снимите его ближе и при хорошем свете.');
		return codes[0].rawValue;
	}
	async function readCamera() {
		if (filming || !detector) {
			filming?.abort();
			return '';
		}
		filming = new AbortController();
		try {
			return await film(detector, video, filming.signal);
		} catch {
			throw Error('Камера не включилась. Разрешите её в браузере или выберите снимок.');
		} finally {
			filming = null;
		}
	}

	const scanners = detector && [
		button('Камера', () => take(readCamera())),
		button('Выбрать снимок', () => picture.click()),
		picture
	];
	form.append(h('p.choice', h('button.go', 'Проверить'), scanners), video);
	column(
		root,
		'Проверить распечатку',
		h('p', 'По QR-коду в углу распечатки журнал покажет тот же документ. Сравните его с бумагой: сам код ничего не подтверждает.'),
		!detector && h('p.dim.hint', 'Наведите на код камеру телефона и откройте ссылку. Или скопируйте текст и вставьте его сюда.'),
		form,
		said
	);
	// A camera that opens the code's address may add the rest of the code to it, with its line breaks encoded.
	const linked = location.hash.split('?').slice(1).join('?');
	if (linked.startsWith('paper=')) take(Promise.resolve(linked).then(decodeURIComponent));
	return () => filming?.abort();
}
