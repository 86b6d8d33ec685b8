// Names the classes that lack something.
import {join} from './ui.js';

const NAMED_MAX = 12;

/** The name of a class without a letter would look like a count, so it gets a word. @param {{name: string}} klass */
const nameOf = ({name}) => (/^\d+$/.test(name) ? `${name} класс` : name);

/** Returns a text that names the classes which lack `what`, if there are any. @param {string} what @param {{name: string}[]} classes */
export function lackOf(what, classes) {
	const others = classes.length > NAMED_MAX ? ` и ещё ${classes.length - NAMED_MAX}` : '';
	return classes.length > 0 && `${what}: ${join(classes.slice(0, NAMED_MAX).map(nameOf))}${others}`;
}
