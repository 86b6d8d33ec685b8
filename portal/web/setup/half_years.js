// The step of «Школа» for the subjects that are marked by half-years among quarters.
import {form} from '../lib/form.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {me, periodsOf, school, subjectOf} from '../lib/me.js';
import {halfYearSubjects} from '../lib/mean.js';
import {h, heads, join, region} from '../lib/ui.js';

/** Grade 1 has no marks. */
const gradesWithQuarters = () =>
	[...new Set(school.classes.map(c => c.grade))].filter(grade => grade > 1 && periodsOf(grade).some(p => p.periodKind === 'PERIOD_KIND_QUARTER'));

/** @param {import('./step.js').Setup} setup */
function halfYearsForm({before, draw, teaching}) {
	const grades = gradesWithQuarters(),
		isProposed = !school.of('halfYearMarksSet').length && !!before?.of('halfYearMarksSet').length,
		/** @type {(subject: string, grade: number) => boolean} */
		isChosen = (subject, grade) => halfYearSubjects(grade, (isProposed && before) || school).includes(subject),
		/** Before a grade has its teaching load, any subject can be chosen. @type {(subject: string, grade: number) => boolean} */
		isOffered = (subject, grade) => {
			const lines = teaching.taught.filter(l => school.classes.some(c => c.grade === grade && l.classIds.includes(c.classId)));
			return isChosen(subject, grade) || !lines.length || lines.some(l => l.subject === subject);
		},
		subjects = school.subjects.filter(s => s.marked && grades.some(grade => isOffered(s.subject, grade))),
		/** @type {{subject: string, grade: number, box: HTMLInputElement}[]} */
		ticks = [];
	/** @type {(of: Api.SubjectDefined, grade: number) => HTMLElement} */
	function cell({subject, name}, grade) {
		if (!isOffered(subject, grade)) return h('td');
		const box = h('input', {type: 'checkbox', 'aria-label': `${name}, ${grade} класс`, checked: isChosen(subject, grade)});
		ticks.push({subject, grade, box});
		return h('td.c', box);
	}
	function build() {
		const events = grades.flatMap(grade => {
			const now = ticks.filter(tick => tick.grade === grade && tick.box.checked).map(tick => tick.subject),
				was = halfYearSubjects(grade),
				isSame = now.length === was.length && now.every(subject => was.includes(subject));
			return isSame ? [] : {halfYearMarksSet: {year: school.year.year, grade, subjects: now}};
		});
		if (!events.length) throw Error('Ничего не изменилось.');
		return ['Оценивание по полугодиям', ...events];
	}
	const titles = heads('Предмет', grades.map(grade => h('th.c', `${grade} кл.`))),
		rows = subjects.map(s => h('tr', h('th', {scope: 'row'}, s.name), grades.map(grade => cell(s, grade))));
	return form({
		kids: [
			h(
				'p',
				isProposed && h('b', 'Предложено как в прошлом году, ещё не записано. '),
				'Отметьте предметы, по которым отметку ставят только за II и IV четверти, по средней за полугодие. ',
				'Выбор можно менять, пока по предмету в параллели нет ни отметки за период, ни подписанной страницы.'
			),
			h('div.desk', region('Предметы по классам', h('table.t.half-years', titles, h('tbody', rows))))
		],
		build,
		then: draw
	});
}

/** «Музыка: 5, 6 кл.» */
function chosenText() {
	const grades = gradesWithQuarters(),
		gradesOf = (/** @type {string} */ subject) => grades.filter(grade => halfYearSubjects(grade).includes(subject));
	return join([...new Set(grades.flatMap(grade => halfYearSubjects(grade)))].map(id => `${subjectOf(id).name}: ${join(gradesOf(id))} кл.`), '; ');
}

/** @param {import('./step.js').Setup} setup @returns {import('./step.js').Step[]} */
export default function halfYearSteps(setup) {
	if (me.level < LEVEL_OF_FAMILIES || !gradesWithQuarters().length || !school.subjects.some(s => s.marked)) return [];
	return [{key: 'halves', title: 'Отметки по полугодиям', done: chosenText() || 'нет', form: () => halfYearsForm(setup), more: 'Выбрать'}];
}
