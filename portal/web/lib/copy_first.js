// A personal device shows the stored copy of its first screen while it waits for the school. Screens call this through me.js.
import {link, setLink} from './api.js';

// The portal is overloaded.
const BUSY = 8;

/**
 * Draws a screen from the school's answers. If all copies are here, it draws these before.
 * It fails as read() does, so that an error takes the place of the copy. Only a busy portal leaves the copy there.
 * @template T
 * @param {HTMLElement} root of the screen
 * @param {(more?: object) => Promise<T>} read passes `more` on to each call, in the place of headers
 * @param {(answers: T) => void} draw
 */
export default async function copyFirst(root, read, draw) {
	const /** @type {number[]} */ copyTimes = [],
		copies = !link.state && (await read({copyTimes}).catch(() => undefined));
	if (!copies || !root.isConnected) {
		draw(await read());
		return;
	}
	const {copiesGiven} = link;
	setLink({asOf: Math.min(...copyTimes)});
	draw(copies);
	let isReplaced = true;
	try {
		draw(await read());
	} catch (error) {
		if (/** @type {{code?: number}} */ (error).code !== BUSY) throw error;
		isReplaced = false;
	} finally {
		// If the network has failed meanwhile, the new answers are copies too.
		if (isReplaced && root.isConnected && link.copiesGiven === copiesGiven) setLink({asOf: 0});
	}
}
