// The line that says how old the data is, while the portal has no contact with a majority of the journal's nodes.
import {h, fill, small} from './ui.js';
import {when} from './dates.js';
import {BACKGROUND, fresh, readAnew} from './api.js';
import {refresh} from './me.js';

const ASK_MS = 4000;
const line = h('output.old', {hidden: true});
document.querySelector('header.bar').before(line);
// asOf: the earliest time of what this screen has read. notes: how many old answers there were.
let asOf = Infinity,
	notes = 0,
	isCutOff = false;

/** @returns {void} */
function draw() {
	const time = `Данные на ${when(asOf).replace('сегодня, ', '')}`,
		text = `${isCutOff ? 'Нет связи с журналом' : 'Связь с журналом восстановлена'}. ${time}`;
	line.hidden = false;
	// A screen reader says each change. Only a screen that watches is drawn anew by itself: on others somebody may be typing.
	if (line.firstChild?.textContent !== text) fill(line, h('span', text), !isCutOff && small('Обновить', () => location.reload()));
}

/** @returns {void} */
function forgetOldData() {
	line.hidden = true;
	asOf = Infinity;
}

/** Asks until an answer is fresh, or the session has ended. @returns {Promise<void>} */
async function ask() {
	const before = notes,
		isAnswered = await fresh('GetAccess', {}, undefined, undefined, BACKGROUND).then(
			() => true,
			error => error.code === 16
		);
	isCutOff = !isAnswered || notes !== before;
	if (isCutOff) setTimeout(ask, ASK_MS);
	else await refresh().catch(() => {});
	if (!isCutOff && readAnew()) forgetOldData();
	else draw();
}

/**
 * An answer has shown the journal as it was at this time.
 * @param {number} ms Since 1970 UTC.
 * @returns {void}
 */
export default function note(ms) {
	notes++;
	asOf = Math.min(asOf, ms);
	if (!isCutOff) setTimeout(ask, ASK_MS);
	isCutOff = true;
	draw();
}

// The next screen reads anew.
addEventListener('hashchange', () => isCutOff || forgetOldData());
