// The usual curriculum of a school with a five-day week. It is only a proposal, used where no earlier year gives a better one.

/**
 * In the order of the curriculum: each subject's first grade, and its hours in a week from there on. 0: schools differ.
 * @type {[RegExp, number, number[]][]}
 */
const SUBJECTS = [
	[/^Русский язык/, 1, [5, 5, 5, 5, 5, 6, 4, 3, 3, 2, 2]],
	[/^Литературное чтение$/, 1, [4, 4, 4, 4]],
	[/^Литературное чтение/, 1, [0, 0, 0, 0]],
	[/^Литература/, 5, [3, 3, 2, 2, 3, 3, 3]],
	[/^Родной/, 1, [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0]],
	[/^Родная литература/, 5, [0, 0, 0, 0, 0, 0, 0]],
	[/^Английский/, 2, [2, 2, 2, 3, 3, 3, 3, 3, 3, 3]],
	[/^Математика/, 1, [4, 4, 4, 4, 5, 5]],
	[/^Алгебра/, 7, [3, 3, 3, 0, 0]],
	[/^Геометрия/, 7, [2, 2, 2, 0, 0]],
	[/^(Вероятность|Информатика)/, 7, [1, 1, 1, 1, 1]],
	[/^Окружающий/, 1, [2, 2, 2, 2]],
	[/^История/, 5, [2, 2, 2, 2, 2, 2, 2]],
	[/^Обществознание/, 6, [1, 1, 1, 1, 2, 2]],
	[/^География/, 5, [1, 1, 2, 2, 2, 1, 1]],
	[/^Физика/, 7, [2, 2, 3, 2, 2]],
	[/^Химия/, 8, [2, 2, 1, 1]],
	[/^Биология/, 5, [1, 1, 1, 2, 2, 1, 1]],
	[/^Изо/i, 1, [1, 1, 1, 1, 1, 1, 1, 0]],
	[/^Музыка/, 1, [1, 1, 1, 1, 1, 1, 1, 1]],
	[/^Труд/, 1, [1, 1, 1, 1, 2, 2, 2, 1, 1]],
	[/^Физическая культура|^Физкультура/, 1, [2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2]],
	[/^Основы безопасности/, 8, [1, 1, 1, 1]]
];

/** @param {string} name @param {number} grade @returns {number | undefined} none if the grade does not usually have the subject */
export function usualHours(name, grade) {
	const found = SUBJECTS.find(([pattern]) => pattern.test(name));
	return found ? found[2][grade - found[1]] : 0;
}
/** A subject that is not listed is offered to all grades. @param {string} name @param {number} grade */
export const isUsual = (name, grade) => usualHours(name, grade) !== undefined;

/** @param {string} name */
function placeInCurriculum(name) {
	const at = SUBJECTS.findIndex(([pattern]) => pattern.test(name));
	return at < 0 ? SUBJECTS.length : at;
}
/** Compares the names of subjects. Those that are not listed come last, by the alphabet. @param {string} a @param {string} b */
export const byCurriculum = (a, b) => placeInCurriculum(a) - placeInCurriculum(b) || a.localeCompare(b, 'ru', {numeric: true});

/** The subjects that most schools teach as several courses, and those with an exam for all. */
export const USUAL_COURSES = [
	{name: 'Математика', courses: /^(алгебра|геометрия|вероятность|математика$)/i, examForAll: true},
	{name: 'История', courses: /^(история( россии|$)|всеобщая история)/i, examForAll: false},
	{name: 'Русский язык', courses: /^русский язык$/i, examForAll: true}
];
/** «Математика» for «Геометрия». Any other subject keeps its name. @param {string} name */
export const wholeSubjectOf = name => USUAL_COURSES.find(({courses}) => courses.test(name))?.name || name;
