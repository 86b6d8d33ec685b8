// The running mean of a subject, and what the next mark needs. README.md has the formula. Means are in hundredths.
import {meanOf, sumsOf} from '../lib/mean.js';

/**
 * @typedef {import('../lib/mean.js').Counted} Counted
 * @typedef {{highest: number, fair: number, good: number, top: number}} Borders
 */

// Fewer marks than this say too little for a chart or for advice.
export const ENOUGH = 3;

/** The mean after each mark. @param {Counted[]} marks */
export const runningMeans = marks => marks.map((_, i) => meanOf(marks.slice(0, i + 1)));

/**
 * The way to the next final mark. The exact mean decides, not the rounded one.
 * @param {Counted[]} marks
 * @param {Borders} scale
 * @returns {{mark: number, border: number, needed: number}} needed: so many highest marks of weight 1 reach the border. With 0
 *   the mean gives the highest mark already.
 */
export function nextGoal(marks, {highest, fair, good, top}) {
	const {sum, weight} = sumsOf(marks),
		above = [fair, good, top].filter(border => 100 * sum < border * weight),
		[border = top] = above;
	return {
		mark: highest - Math.max(above.length - 1, 0),
		border,
		needed: Math.max(0, Math.ceil((border * weight - 100 * sum) / (100 * highest - border)))
	};
}
