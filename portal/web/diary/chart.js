// Draws the running mean as SVG. The charts have no colours of their own, and their numbers are also shown as text.
import {svg} from '../lib/svg.js';
import {hundredths} from '../lib/ui.js';
import {meanOf} from '../lib/mean.js';
import {runningMeans} from './trend.js';

/** @typedef {import('./trend.js').Counted} Counted */

/** @param {number[][]} points */
const pointsText = points => points.map(point => point.map(n => n.toFixed(1)).join()).join(' ');

/** The little line in the list of subjects. All subjects share its scale, so they can be compared. @param {Counted[]} marks */
export function sparkline(marks) {
	const points = runningMeans(marks).map((mean, i) => [2 + (56 * i) / (marks.length - 1), 2 + (500 - mean) * 0.08]),
		[cx, cy] = points[points.length - 1];
	return svg(
		'svg',
		{class: 'spark', viewBox: '0 0 60 28', 'aria-hidden': 'true'},
		svg('polyline', {class: 'c-rule', points: pointsText(points)}),
		svg('circle', {class: 'c-now', cx, cy, r: 2.5})
	);
}

const WIDTH = 328,
	LEFT = 30,
	// The caption of the zone is above the chart, where no line can cross it.
	TOP = 38,
	HEIGHT = 84,
	MARKS_AT = TOP + HEIGHT + 34,
	// There is room for the labels of this many marks. If there are more, the chart shows the last ones.
	POINTS_MAX = 12,
	WISHED_MAX = 4;
/** @param {number} x @param {number} y @param {string} text @param {string} look @param {string} anchor */
const label = (x, y, text, look = '', anchor = 'middle') => svg('text', {x, y, class: look, 'text-anchor': anchor}, text);

/**
 * @param {(Counted & {when: string})[]} marks in their order
 * @param {{mark: number, border: number, needed: number}} goal
 * @param {number} highest
 * @param {boolean} isOpen whether more marks can come: a dotted line then leads to the goal
 */
export function trendChart(marks, goal, highest, isOpen) {
	const wished = isOpen && goal.needed <= WISHED_MAX ? goal.needed : 0,
		from = Math.max(0, marks.length + wished - POINTS_MAX),
		shown = marks.slice(from),
		means = runningMeans(marks).slice(from),
		mean = meanOf(marks),
		reached = meanOf([...marks, {number: highest, weight: wished}]),
		high = Math.min(100 * highest, Math.ceil(Math.max(goal.border + 50, ...means) / 50) * 50),
		low = Math.floor(Math.min(goal.border - 50, ...means) / 50) * 50;
	/** @param {number} i */
	const x = i => LEFT + 16 + ((WIDTH - LEFT - 32) * i) / (shown.length + wished - 1);
	/** @param {number} value */
	const y = value => TOP + (HEIGHT * (high - value)) / (high - low);
	const last = shown.length - 1,
		end = last + wished,
		// The mean is written under the last point. A rising line would cross it there, so the figure then moves to the right.
		hasRisen = means[last - 1] < mean,
		zoneTop = y(Math.min(high, goal.border + 100)),
		ticks = Array.from({length: (high - low) / 50 + 1}, (_, i) => low + 50 * i),
		story = `Средняя была ${hundredths(means[0])} и стала ${hundredths(mean)}. «${goal.mark}» начинается с ${hundredths(goal.border)}.`;
	return svg(
		'svg',
		{class: 'trend', viewBox: `0 0 ${WIDTH} ${MARKS_AT + 22}`, role: 'img', 'aria-label': story},
		svg('rect', {class: 'c-zone', x: LEFT, y: zoneTop, width: WIDTH - LEFT, height: y(goal.border) - zoneTop}),
		...ticks.flatMap(value => [
			svg('path', {class: value === goal.border ? 'c-rule' : 'c-grid', d: `M${LEFT} ${y(value)}H${WIDTH}`}),
			label(0, y(value) + 4, hundredths(value).slice(0, -1), '', 'start')
		]),
		svg('rect', {class: 'c-zone c-key', x: LEFT, y: 2, width: 16, height: 11}),
		label(LEFT + 22, 12, `выходит «${goal.mark}»`, '', 'start'),
		svg('polyline', {class: 'c-line', points: pointsText(means.map((value, i) => [x(i), y(value)]))}),
		wished > 0 && svg('path', {class: 'c-if', d: `M${x(last)} ${y(mean)}L${x(end)} ${y(reached)}`}),
		wished > 0 && svg('circle', {class: 'c-goal', cx: x(end), cy: y(reached), r: 4}),
		wished > 0 && label(x(end), y(reached) - 9, hundredths(reached), 'c-blue c-halo'),
		...shown.flatMap(({number, weight}, i) => [
			svg('circle', {class: 'c-now', cx: x(i), cy: y(means[i]), r: i === last ? 4 : 2.5}),
			label(x(i), MARKS_AT, weight > 1 ? `${number}×${weight}` : String(number), 'c-strong')
		]),
		...Array.from({length: wished}, (_, i) => label(x(last + 1 + i), MARKS_AT, `${highest}?`, 'c-blue')),
		label(x(last), y(mean) + 18, hundredths(mean), 'c-strong c-halo', hasRisen ? 'start' : 'middle'),
		label(LEFT, MARKS_AT + 18, shown[0].when, '', 'start'),
		label(Math.max(x(last), WIDTH / 2 + LEFT) + 16, MARKS_AT + 18, shown[last].when, '', 'end')
	);
}
