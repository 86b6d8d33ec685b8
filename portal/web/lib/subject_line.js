// Reads a subject and its scale from one line. It is apart from marks.js, which each first page loads.
import {SCALES} from './words.js';

/** @param {string} line A subject as the office writes it: «Алгебра», or with the word of a scale, «Проект, зачёт». */
export function readSubject(line) {
	const plain = (text = '') => text.toLowerCase().replaceAll('ё', 'е'),
		[, name, word] = /^(.*), *(.+)$/.exec(line) || [],
		scale = word && SCALES.find(s => plain(s.word) === plain(word));
	return scale ? {name, scale: scale.value} : {name: line, scale: SCALES[0].value};
}
