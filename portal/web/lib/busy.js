// Makes a form that sends a password wait while many people sign in at once. This module is loaded at the first refusal.
import {fill} from './ui.js';

const BUSY_WAIT_MS = 120000;
// A proxy wants its own sign-in.
const NO_SESSION = 16;
const WAITING = 'Сейчас входит много людей. Подождите: страница сама повторит попытку.',
	UNREACHED = 'Нет связи со школой. Подождите: страница сама повторит попытку.',
	STILL_BUSY = 'Журнал всё ещё занят. Попробуйте ещё раз через несколько минут: пароль или код не пропадёт.',
	EDITED = 'Ожидание прервано. Когда всё введёте, нажмите кнопку ещё раз.';

/** @param {string} text */
const givenUp = text => Object.assign(Error(text), {isGivenUp: true});

/**
 * Repeats send() while the portal is too busy to check a password. Such a refusal counts as no attempt. No other refusal is repeated.
 * @template T
 * @param {HTMLFormElement} form Its `.sent` says that it waits. Typing in it ends the wait, because send() has the old text.
 * @param {() => Promise<T>} send
 * @param {number} retryMs of the first refusal
 * @param {boolean} mayArriveTwice Then it is also repeated if nothing is answered, as while the portal restarts.
 * @returns {Promise<T>}
 */
export default async function repeat(form, send, retryMs, mayArriveTwice) {
	const note = form.querySelector('.sent'),
		edited = new Promise(done => {
			form.addEventListener('input', () => done(true), {once: true});
		});
	fill(note, WAITING);
	/** @type {unknown} */
	let unanswered;
	try {
		for (let waitedMs = 0; waitedMs < BUSY_WAIT_MS;) {
			// The pause is random, so that browsers that were refused together do not retry together.
			const ms = retryMs * (waitedMs ? 2 : 1) * (1 + Math.random()),
				pause = new Promise(done => {
					setTimeout(done, ms);
				});
			if ((await Promise.race([edited, pause])) || !form.isConnected) throw givenUp(EDITED);
			waitedMs += ms;
			try {
				return await send();
			} catch (error) {
				const said = /** @type {{retryMs?: number, offline?: boolean, code?: number}} */ (error);
				unanswered = mayArriveTwice && said.offline && said.code !== NO_SESSION && error;
				if (!said.retryMs && !unanswered) throw error;
				fill(note, unanswered ? UNREACHED : WAITING);
			}
		}
		throw unanswered || givenUp(STILL_BUSY);
	} finally {
		fill(note);
	}
}
