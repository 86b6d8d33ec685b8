// Which courses share one overall mark in a grade, and whose page carries it.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {chooser, h, heads, region, words} from '../lib/ui.js';
import {shortForm} from '../lib/form.js';
import {school, subjectOf} from '../lib/me.js';
import {USUAL_COURSES} from '../lib/curriculum.js';
import {UPGRADE, isSecondary} from './terms.js';

/** @typedef {import('./terms.js').Answer} Answer */
/** @typedef {import('./terms.js').Course} Course */

// This default only fills the form until the school has recorded its own choice.
/** @type {(subjects: Api.SubjectDefined[], taught: Api.SubjectDefined[]) => Course[]} */
const usualCourses = (subjects, taught) =>
	USUAL_COURSES.flatMap(({name, courses, examForAll}) => {
		const carrier = (taught.find(s => s.name === name) || taught.find(s => courses.test(s.name)))?.subject;
		return subjects
			.filter(s => carrier && courses.test(s.name))
			.map(({subject}) => /** @type {Course} */ ({subject, carrier, ...(subject === carrier && {name, examForAll})}));
	});

/** @type {(subject: Api.SubjectDefined, taught: Api.SubjectDefined[], hasExams: boolean, course?: Course) => {el: HTMLElement, read: () => Course}} */
function row({subject, name}, taught, hasExams, course) {
	const others = taught.filter(s => s.subject !== subject).map(s => [s.subject, `общая, на странице «${s.name}»`]),
		whole = words(60, {'aria-label': `${name}: название предмета`, value: course?.name || name, required: false}),
		exam = h('input', {type: 'checkbox', 'aria-label': `${name}: экзамен сдают все`, checked: hasExams && course?.examForAll}),
		carrier = chooser(`${name}: итоговая`, [[subject, 'на своей странице'], ...others], course?.carrier, follow);
	function follow() {
		whole.hidden = exam.hidden = carrier.value !== subject;
	}
	follow();
	return {
		el: h('tr', h('th', {scope: 'row'}, name), h('td', carrier), h('td', whole), hasExams && h('td.c', exam)),
		read: () => ({
			subject,
			carrier: carrier.value,
			...(!whole.hidden && {name: whole.value.trim() || name, examForAll: exam.checked})
		})
	};
}

/** @type {(answers: Answer[], then: () => void) => unknown} of all classes of one grade */
export default function coursesForm(answers, then) {
	const [{year, grade, level, courses}] = answers;
	if (level < LEVEL_OF_SECOND_YEAR) return h('p', `Состав предметов пока не записывается. ${UPGRADE}`);
	const pages = answers.flatMap(a => a.pages),
		named = new Set([...pages, ...courses, ...answers.flatMap(a => a.marks)].map(x => x.subject)),
		subjects = school.subjects.filter(s => s.marked && named.has(s.subject)),
		taught = subjects.filter(s => pages.some(p => p.subject === s.subject)),
		said = courses.length ? courses : usualCourses(subjects, taught),
		hasExams = !isSecondary(grade),
		rows = subjects.map(s =>
			row(
				s,
				taught,
				hasExams,
				said.find(c => c.subject === s.subject)
			)
		);
	function build() {
		const all = rows.map(r => r.read()),
			astray = all.find(c => !all.find(x => x.subject === c.carrier)?.name);
		if (astray) throw Error(`«${subjectOf(astray.subject).name}»: выберите курс, у которого итоговая на своей странице.`);
		/** @param {Course} c */
		const isSpecial = c =>
			c.examForAll || c.name !== subjectOf(c.subject).name || all.some(x => x !== c && x.carrier === c.subject);
		// An empty list would look as if the school had recorded no choice.
		return [
			'Состав предметов',
			{coursesSet: {year, grade, courses: all.some(isSpecial) ? all.filter(isSpecial) : all.slice(0, 1)}}
		];
	}
	const titles = heads('Курс', 'Итоговая отметка', 'Название предмета', hasExams ? h('th.c', 'Экзамен сдают все') : []);
	return shortForm(
		'form',
		build,
		then,
		region(
			'Состав предметов',
			h(
				'table.t.courses',
				titles,
				h(
					'tbody',
					rows.map(r => r.el)
				)
			)
		),
		h(
			'div.confirm',
			h(
				'p',
				!courses.length && h('b', 'Предложено по названиям, ещё не записано. '),
				'Состав действует в этом учебном году и в следующих.'
			),
			h('button.go', 'Записать')
		)
	);
}
