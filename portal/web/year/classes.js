// Which classes a school year is expected to have, by those of the year before.
import {shiftOn} from '../lib/bells.js';
import {LAST_DAY} from '../lib/dates.js';

/** @typedef {import('../lib/me.js').Class} Class */

// Pupils apply for these grades, so their classes continue no others.
const ENTRY_GRADES = [1, 10];

/**
 * A class goes up with its letter and its last shift.
 * @param {Class[]} old
 * @param {number} grade in the new year
 */
export const successors = (old, grade) =>
	old
		.filter(c => c.grade === (ENTRY_GRADES.includes(grade) ? grade : grade - 1))
		.map(c => ({name: grade + (c.letter || ''), grade, letter: c.letter || '', shift: shiftOn(c, LAST_DAY)}));

export const LETTERS = [...'АБВГДЕЖЗИК'];
/** @param {string} name of a class */
export const letterIn = name => name.replace(/^\d+/, '');
/** @param {string} name of a class */
export const gradeIn = name => parseInt(name, 10);
