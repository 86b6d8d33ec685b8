// The sheet of another school: a pupil's marks of one period, in all subjects.
import {byText, choice, h, heads, join, words} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {about} from '../lib/store.js';
import {periodsOf, school, subjectOf} from '../lib/me.js';
import {markOf, markWord} from '../lib/marks.js';

// What an event says: «Алгебра 5 4 4 (итоговая 4)».
export const told = ({subject, marks = [], finalMark}) =>
	join([subjectOf(subject).name, ...marks.map(markWord), finalMark && `(итоговая ${markWord(finalMark)})`], ' ');
const read = text =>
	text
		.split(/[\s,]+/)
		.filter(Boolean)
		.map(word => {
			const mark = markOf(word);
			if (!mark.markKind) throw Error(`«${word}» – не отметка.`);
			return mark;
		});

// What form() needs. A new pupil is in no group yet: so these are the subjects of the class.
export async function sheet(pupil, {classId, grade}) {
	const {pages = []} = await call('ListPages', {classId}),
		input = (name, more) => h('input', {'aria-label': name, ...more}),
		rows = [...new Map(pages.map(x => [x.subject, x.subjectName]))]
			.map(([subject, name]) => ({
				subject,
				name,
				marks: input(`${name}, отметки`, {placeholder: '5 4 4'}),
				final: input(`${name}, итоговая`, {maxlength: 5, size: 5})
			}))
			.sort(byText(r => r.name));
	const build = (period, paper) => {
		const events = rows
			.map(({subject, marks, final}) => ({subject, marks: read(marks.value), finalMark: read(final.value)[0]}))
			.filter(x => x.marks.length || x.finalMark)
			.map(x => ({marksBrought: {pupil, period, ...x, documentPart: about(pupil, paper)}}));
		if (!events.length) throw Error('Напишите отметки хотя бы по одному предмету.');
		return ['Отметки из другой школы', ...events];
	};
	return {
		fields: {Период: choice(periodsOf(grade).map(x => [x.period, x.name])), Документ: words(100, {required: false})},
		kids: h(
			'table.brought',
			heads('Предмет', 'Отметки', 'Итоговая'),
			h('tbody', rows, r => h('tr', h('th', r.name), h('td', r.marks), h('td', r.final)))
		),
		build,
		go: 'Записать'
	};
}
