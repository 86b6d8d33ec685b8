// The weighted mean of marks, in hundredths.

/** @typedef {{number: number, weight: number}} Counted */

/** @param {Counted[]} marks */
export const sumsOf = marks => ({
	sum: marks.reduce((sum, m) => sum + m.number * m.weight, 0),
	weight: marks.reduce((sum, m) => sum + m.weight, 0)
});

/** Rounded as the journal rounds it. 0: there are no marks. @param {Counted[]} marks */
export function meanOf(marks) {
	const {sum, weight} = sumsOf(marks);
	return weight ? Math.floor((200 * sum + weight) / (2 * weight)) : 0;
}
