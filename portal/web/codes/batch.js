// Issues many codes. The portal hashes each like a password, so a school takes minutes, and may be interrupted.
import {knows, newCode} from '../lib/api.js';
import {fullName} from '../lib/ui.js';
import {forgetUnprinted, noteUnprinted} from './unprinted.js';

/** @typedef {import('./families.js').Recipient} Recipient */
/** @typedef {Recipient & {login: string, code: string}} Slip */
/** @typedef {Error & {rule?: string}} Failure with a rule, the journal has refused this one person */

/** One code is hashed while another is recorded. The portal allows five a person. More would only delay others' sign-ins. */
const AT_ONCE = 3;
const NAMESAKES_MAX = 30;

/** Two people may have the same name. Then the next form of the login is tried. @param {Api.Person} p */
function loginsOf(p) {
	// Nobody finds the letter Ӏ on a keyboard.
	const /** @type {string} */ name = fullName(p),
		full = name.toLowerCase().replaceAll('ӏ', ''),
		numbered = Array.from({length: NAMESAKES_MAX - 1}, (x, i) => `${full} ${i + 2}`);
	return new Set([full.split(' ', 2).join(' '), full, ...numbered]);
}

/** @param {Recipient} recipient @returns {Promise<Slip>} */
async function giveCode(recipient) {
	for (const login of loginsOf(recipient.person)) {
		try {
			/** @type {{code: string, index?: string}} */
			const {code, index = '0'} = await newCode(recipient.person.person, login);
			// The list of the next class must show this code.
			knows(index);
			return {...recipient, login, code};
		} catch (error) {
			if (/** @type {Failure} */ (error).rule !== 'RULE_STANDS_ALREADY') throw error;
		}
	}
	throw Object.assign(Error('Нет свободного имени для входа.'), {rule: 'RULE_STANDS_ALREADY'});
}

/** @param {Recipient[]} recipients in the order of the printout */
export function makeBatch(recipients) {
	const /** @type {Map<Recipient, Slip>} */ slips = new Map(),
		/** @type {Map<Recipient, Failure>} */
		refused = new Map(),
		left = () => recipients.filter(r => !slips.has(r) && !refused.has(r));
	let isStopped = false;
	/** @param {Recipient} recipient */
	async function serve(recipient) {
		// The note comes first, because a request that gets no answer may still be recorded.
		noteUnprinted(recipient.person.person);
		try {
			slips.set(recipient, await giveCode(recipient));
		} catch (error) {
			const failure = /** @type {Failure} */ (error);
			if (!failure.rule) throw error;
			refused.set(recipient, failure);
			forgetUnprinted([recipient.person.person]);
		}
	}
	/**
	 * Issues the remaining codes, until a failure or stop(). It returns only when no request is running.
	 * @param {(done: number) => void} tell
	 * @returns {Promise<string>} why it has failed, or ''
	 */
	async function run(tell) {
		const queue = left();
		let trouble = '';
		async function work() {
			for (let next; !isStopped && !trouble && (next = queue.shift());) {
				await serve(next).catch((/** @type {Error} */ error) => {
					trouble ||= error.message || 'Журнал не ответил.';
				});
				tell(slips.size + refused.size);
			}
		}
		isStopped = false;
		tell(slips.size + refused.size);
		await Promise.all(Array.from({length: AT_ONCE}, work));
		return trouble;
	}
	return {
		size: recipients.length,
		run,
		stop() {
			isStopped = true;
		},
		left,
		refused,
		slips: () => recipients.flatMap(r => slips.get(r) || [])
	};
}
