// The steps of «Школа» for classes and their pupils.
import {fill, h, join, pupilCount} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {newNumber} from '../lib/store.js';
import {inYear, periodsOf, school} from '../lib/me.js';
import {form, press} from '../lib/form.js';
import {gradeIn, letterIn, LETTERS, successors} from '../year/classes.js';
import {isLeftBehind, isWaiting, namesOf, readResults} from '../year/results.js';
import {lackOf, loadLink} from './step.js';

/**
 * @typedef {import('./step.js').Setup} Setup
 * @typedef {import('../year/results.js').Pupil} Pupil
 */

const GRADES = 11,
	GRADES_OF_NEW_SCHOOL = 9;

/**
 * The field for the number of classes in a grade, and the classes that this number adds.
 * @param {number} grade
 * @param {import('../year/classes.js').Class[]} old last year's classes
 * @param {Pupil[]} behind who is still in them
 */
function gradeField(grade, old, behind) {
	const taken = school.classes.filter(c => c.grade === grade).map(c => c.letter || ''),
		heirs = successors(old, grade),
		inherited = heirs.map(c => c.letter || ''),
		awaited = behind
			.map(p => p.decided?.nextClass || p.proposedClass || '')
			.filter(name => gradeIn(name) === grade)
			.map(letterIn)
			.sort(),
		free = (/** @type {string[]} */ letters) => [...new Set(letters)].filter(letter => !taken.includes(letter)),
		usual = old.length ? heirs.length : +(grade <= GRADES_OF_NEW_SCHOOL),
		// Pupils of a grade that the school fills anew have not all chosen yet.
		isFilledAnew = !behind.some(p => p.grade === grade - 1 && !p.finalGrade),
		value = taken.length + Math.max(free(awaited).length, !school.classes.length && isFilledAnew ? usual : 0),
		input = h('input', {
			type: 'number',
			min: taken.length,
			max: Math.max(LETTERS.length, value),
			value,
			'aria-label': `${grade}-е классы`
		});
	const added = () =>
		free([...awaited, ...inherited, ...LETTERS])
			.slice(0, Math.max(input.value - taken.length, 0))
			.map(letter => ({grade, letter, shift: heirs[inherited.indexOf(letter)]?.shift || 1}));
	return {label: h('label', h('span', grade), input), added};
}

/** @param {Setup} setup @param {Pupil[]} behind */
function classesForm({before, there, draw}, behind) {
	const fields = Array.from({length: GRADES}, (_, i) => gradeField(i + 1, before?.classes || [], behind)),
		added = () => fields.flatMap(field => field.added()),
		names = h('p.dim'),
		unused = there.filter(c => !c.isUsed);
	function say() {
		const list = join(added().map(c => `${c.grade}${c.letter}${c.shift > 1 ? ` (${c.shift}-я смена)` : ''}`));
		fill(names, list && `Появятся: ${list}.`);
	}
	function build() {
		const {year, firstDay} = school.year;
		if (!added().length) throw Error('Все эти классы уже есть.');
		return [
			'Классы',
			...added().map(c => ({day: Math.min(firstDay, today()), classFormed: {classId: newNumber(), year, ...c}}))
		];
	}
	/** @param {import('../lib/me.js').Class} c */
	const remove = c => ['Класс', {day: c.day, entryVoided: {ref: c.ref, reason: 'CORRECTION_REASON_SLIP'}}];
	say();
	return [
		behind.some(isWaiting) && promotion(before?.year.year, behind),
		!before && h('p', loadLink('pupils', 'Загрузить список учеников'), ': классы появятся из него.'),
		unused.length > 0 &&
			h(
				'div.act',
				'Пустые классы:',
				unused.map(c => press(`Убрать ${c.name}`, () => remove(c), draw))
			),
		form({
			kids: [
				h('p', before ? 'Укажите' : 'Или укажите', ', сколько классов в каждой параллели:'),
				h(
					'div.grades',
					{oninput: say},
					fields.map(field => field.label)
				),
				names
			],
			build,
			go: 'Записать классы',
			then: draw
		})
	];
}

/** @param {string | undefined} year the one before @param {Pupil[]} behind */
function promotion(year, behind) {
	const [text, address] = behind.some(isWaiting)
		? ['Перевести учеников', '#/council/moves']
		: ['Конец года → новый год', '#/year'];
	return h('p', `Ещё в прошлогодних классах: ${namesOf(behind)}. `, h('a', {href: inYear(year, address)}, text));
}

/** @param {Setup} setup @returns {Promise<import('./step.js').Step[]>} */
export default async function classSteps(setup) {
	const {before, there} = setup,
		behind = before ? (await readResults(before.year.year)).pupils.filter(isLeftBehind) : [];
	return [
		{
			key: 'classes',
			title: 'Классы',
			done: school.classes.length,
			form: () => classesForm(setup, behind),
			more: 'Добавить',
			lack: lackOf(
				'Нет учебных периодов',
				there.filter(c => !periodsOf(c.grade).length)
			)
		},
		{
			key: 'pupils',
			title: 'Ученики',
			done: there.reduce((n, c) => n + c.count, 0),
			form: () => [
				behind.length > 0 && promotion(before?.year.year, behind),
				h('p', 'Подойдёт ваш обычный список из Excel: ФИО, класс, дата рождения, родители.'),
				h('p', 'Если списка нет, впишите там же имена вручную, по одному в строке.'),
				h('p', loadLink('pupils'))
			],
			more: 'Добавить',
			lack: join(
				[
					lackOf(
						'Нет учеников',
						there.filter(c => !c.count)
					),
					behind.length > 0 && `Ещё в прошлогодних классах: ${pupilCount(behind.length)}`
				],
				'. '
			)
		}
	];
}
