// What the frame says when stored pages are locked, the session has run out, or a foreign page answers in the portal's place.
import {link} from './lib/api.js';
import {dayOf, dayText} from './lib/dates.js';
import * as device from './lib/device.js';
import {me} from './lib/me.js';
import {button, empty, fill, h, many, small} from './lib/ui.js';
import * as vault from './lib/vault.js';

/** @typedef {{show: () => void, signIn: () => void}} Acts */

// ---- the line over every screen ----

const line = h('output.old', {hidden: true});
document.querySelector('header.bar')?.before(line);
let isForeign = false,
	lastState = '',
	drawAgain = () => {};
// A moment after it refuses the session, the school says whether the stored pages may be kept.
device.onEmpty(() => drawAgain());
addEventListener('hashchange', () => drawAgain());

/** Detects a page that is not the portal's. A web filter sends one, and so does a proxy that wants its own sign-in. */
async function meetsForeignPage() {
	try {
		const answer = await fetch('api/school', {redirect: 'manual', cache: 'no-store'});
		return answer.type === 'opaqueredirect' || (answer.status < 500 && /html/.test(answer.headers.get('Content-Type') || ''));
	} catch {
		return false;
	}
}

/** Returns the text that explains to the owner of a personal device that the session has ended. */
function endedText() {
	if (!link.isRefused || !me.person || vault.isSilent() || location.hash === '#/signin') return '';
	if (device.isOwn()) return link.asOf ? 'Вход закончился, и вы работаете с сохранёнными страницами. Записи уйдут в журнал, когда вы войдёте.' : '';
	return device.isMarked({person: me.person, stays: false}) ? 'Вход закрыт, и сохранённые страницы стёрты. Ваши записи целы. Войдите, пока есть сеть.' : '';
}

/** Call this whenever the state of the connection has changed. @param {HTMLElement} main @param {Acts} acts */
export async function drawLine(main, acts) {
	drawAgain = () => drawLine(main, acts);
	const isJustLost = link.state === 'offline' && lastState !== 'offline';
	lastState = link.state;
	if (isJustLost) isForeign = await meetsForeignPage();
	// The service worker does not serve the manual, so a link to the manual shows the foreign page.
	const [text, act] =
		isForeign && link.state === 'offline'
			? ['Вместо журнала отвечает другая страница: фильтр или вход в сеть. ', h('a', {href: 'help/offline.html', target: '_blank'}, 'Открыть её')]
			: [endedText(), small('Войти', acts.signIn)];
	// A screen reader announces each change, so the line is filled only when its text differs.
	if (line.dataset.text !== text) fill(line, text && [h('span', text), act]);
	line.dataset.text = text;
	line.hidden = !text;
}

/** Offers the stored pages, because the network may fail again before the sign-in. @param {HTMLElement} main the screen for signing in */
export async function offerPages(main) {
	if (await device.lastSession()) main.querySelector('button.go')?.after(h('p.mail', h('a', {href: '#/'}, 'Работать с сохранёнными страницами')));
}

// ---- locked pages ----

/** @param {number} ms */
const dateText = ms => `${dayText(dayOf(ms))} ${Math.floor(dayOf(ms) / 10000)} года`;

/**
 * Describes the unsent work, one line for each page. It names no pupil, because the pages are locked.
 * @param {{person: string, key: CryptoKey}} owner
 */
async function whatWaits({person, key}) {
	/** @param {'entries' | 'drafts'} table */
	async function read(table) {
		/** @type {{person: string}[]} */
		const rows = await vault.ask(table, 'getAll').catch(() => []);
		return Promise.all(rows.filter(row => row.person === person).map(row => vault.unseal(row, key).catch(() => ({}))));
	}
	/** @type {Map<string, number>} */
	const counts = new Map();
	for (const {page, what, state, events} of await read('entries')) {
		const title = page ? what.split(':')[0] : 'Вне страниц журнала';
		if (state !== 'recorded' && !events?.[0]?.messageRead) counts.set(title, (counts.get(title) || 0) + 1);
	}
	const drafts = (await read('drafts')).filter(({draft}) => draft && !draft.isQuiet).length;
	return [
		...[...counts].sort().map(([title, count]) => `${title}: ${many(count, 'запись', 'записи', 'записей')}`),
		...(drafts ? [many(drafts, 'черновик', 'черновика', 'черновиков')] : [])
	];
}

/** If the stored pages are locked, explains why none of them opens. @param {HTMLElement} main @param {Acts} acts */
export async function drawLock(main, {show}) {
	const row = await device.ownerRow();
	if (!row || !device.isMarked(row) || (await device.lastSession())) return;
	const waits = await whatWaits(row),
		contactMs = row.at + (row.skew || 0),
		isBehind = Date.now() < contactMs,
		dates = `На устройстве сейчас ${dateText(Date.now())}, а связь со школой была ${dateText(contactMs)}.`,
		advice = isBehind
			? 'Исправьте дату, и страницы откроются.'
			: 'Без связи страницы открываются три недели. Проверьте дату. Если она верна, нужна сеть.';
	fill(
		main,
		empty(
			isBehind ? 'Проверьте дату на устройстве' : 'Страницы закрыты',
			device.isInDoubt() && !isBehind ? 'Вход закрылся. Чтобы войти снова, нужна сеть.' : `${dates} ${advice}`,
			waits.length > 0 && [
				h('br'),
				h('h2', 'Ваши записи целы и ждут отправки'),
				h('ul', waits, (/** @type {string} */ text) => h('li', text))
			],
			button('Попробовать снова', show)
		)
	);
}
