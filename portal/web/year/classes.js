// Which classes a school year is expected to have, by those of the year before.

/** @typedef {{name: string, grade: number, letter?: string, shift?: number}} Class */

// Pupils apply for these grades, so their classes continue no others.
const ENTRY_GRADES = [1, 10];

/**
 * A class goes up with its letter and its shift.
 * @param {Class[]} old
 * @param {number} grade in the new year
 * @returns {Class[]}
 */
export const successors = (old, grade) =>
	old
		.filter(c => c.grade === (ENTRY_GRADES.includes(grade) ? grade : grade - 1))
		.map(({letter = '', shift}) => ({name: grade + letter, grade, letter, shift}));

export const LETTERS = [...'АБВГДЕЖЗИК'];
/** @param {string} name of a class */
export const letterIn = name => name.replace(/^\d+/, '');
/** @param {string} name of a class */
export const gradeIn = name => parseInt(name, 10);
