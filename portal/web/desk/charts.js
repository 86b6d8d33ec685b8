// The two small charts in the deputy's tables. The numbers are beside them, so screen readers skip the charts.
import {svg} from '../lib/svg.js';

const HEIGHT = 18,
	STEP = 7;
/**
 * @param {(number | null)[]} shares in percent, for each day. The last is that of the chosen day, and null is unknown.
 * @param {number} most the share that fills the height
 */
export function bars(shares, most) {
	/** @type {(share: number | null, i: number) => Element | false} */
	const bar = (share, i) => {
		const height = Math.max(1, Math.round((HEIGHT * Number(share)) / most)),
			look = i === shares.length - 1 ? 'now' : 'past';
		return share !== null && svg('rect', {class: look, x: i * STEP, y: HEIGHT - height, width: STEP - 2, height});
	};
	return svg('svg', {width: shares.length * STEP, height: HEIGHT, 'aria-hidden': 'true'}, ...shares.map(bar));
}

const WIDTH = 130,
	MARGIN = 8,
	TICKS = [0, 25, 50, 75, 100];
/** @param {number} percent */
const xOf = percent => MARGIN + Math.round(((WIDTH - 2 * MARGIN) * percent) / 100) + 0.5;

// The numbers over a column of change().
export const scale = () =>
	svg(
		'svg',
		{width: WIDTH, height: 12, 'aria-hidden': 'true'},
		...TICKS.map(tick => svg('text', {x: xOf(tick), y: 11, 'text-anchor': 'middle'}, String(tick)))
	);

/**
 * Draws a ring at the earlier percentage, and a dot at the current one.
 * @param {number | null} before
 * @param {number | null} now
 */
export const change = (before, now) =>
	svg(
		'svg',
		{width: WIDTH, height: 16, 'aria-hidden': 'true'},
		svg('path', {class: 'ruling', d: TICKS.map(tick => `M${xOf(tick)} -5v26`).join('')}),
		before !== null && now !== null && svg('path', {class: 'way', d: `M${xOf(before)} 8H${xOf(now)}`}),
		before !== null && svg('circle', {class: 'was', cx: xOf(before), cy: 8, r: 3.5}),
		now !== null && svg('circle', {class: 'now', cx: xOf(now), cy: 8, r: 3.5})
	);
