// A form that sends a password waits for its turn while many people sign in at once. It is loaded at the first refusal.
import {fill} from './ui.js';

const BUSY_WAIT_MS = 120000;
const WAITING = 'Сейчас входит много людей. Подождите: страница сама повторит попытку.',
	STILL_BUSY = 'Журнал всё ещё занят. Попробуйте ещё раз через несколько минут: пароль или код не пропадёт.',
	EDITED = 'Ожидание прервано. Когда всё введёте, нажмите кнопку ещё раз.';

/** @param {string} text */
const givenUp = text => Object.assign(Error(text), {isGivenUp: true});

/**
 * Repeats send() while the portal is too busy to check a password. Such a refusal counts as no attempt; no other is repeated.
 * @template T
 * @param {HTMLFormElement} form Its `.sent` says that it waits. Typing in it ends the wait, because send() has the old text.
 * @param {() => Promise<T>} send
 * @param {number} retryMs of the first refusal
 * @returns {Promise<T>}
 */
export default async function repeat(form, send, retryMs) {
	const note = form.querySelector('.sent'),
		edited = new Promise(done => {
			form.addEventListener('input', () => done(true), {once: true});
		});
	fill(note, WAITING);
	try {
		for (let waitedMs = 0; waitedMs < BUSY_WAIT_MS;) {
			// Those who were refused together must not come back together.
			const ms = retryMs * (waitedMs ? 2 : 1) * (1 + Math.random()),
				pause = new Promise(done => {
					setTimeout(done, ms);
				});
			if ((await Promise.race([edited, pause])) || !form.isConnected) throw givenUp(EDITED);
			waitedMs += ms;
			try {
				return await send();
			} catch (error) {
				if (!(/** @type {{retryMs?: number}} */ (error).retryMs)) throw error;
			}
		}
		throw givenUp(STILL_BUSY);
	} finally {
		fill(note);
	}
}
