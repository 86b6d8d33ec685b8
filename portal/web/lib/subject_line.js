// How the office enters a subject: its name and scale in one line, and its kind.
// It is apart from marks.js, which each first page loads.
import {LEVEL_OF_FAMILIES} from './levels.js';
import {me} from './me.js';
import {select} from './ui.js';
import {SCALES, SUBJECT_KIND} from './words.js';

export const hasKinds = () => me.level >= LEVEL_OF_FAMILIES;
/** Makes the field for the kind of a subject. Its value is '' for lessons. @param {string} [chosen] @returns {HTMLSelectElement} */
export const kindField = chosen =>
	select([['', 'уроки'], ...Object.entries(SUBJECT_KIND).map(([kind, {name}]) => [kind, name])], {}, chosen || '');

/** @param {string} line A subject as the office writes it: «Алгебра», or with the word of a scale, «Проект, зачёт». */
export function readSubject(line) {
	const plain = (text = '') => text.toLowerCase().replaceAll('ё', 'е'),
		[, name, word] = /^(.*), *(.+)$/.exec(line) || [],
		scale = word && SCALES.find(s => plain(s.word) === plain(word));
	return scale ? {name, scale: scale.value} : {name: line, scale: SCALES[0].value};
}
