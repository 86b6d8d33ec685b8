// The steps of «Школа» for classes and their pupils.
import {h, join, words} from '../lib/ui.js';
import {dayText, today} from '../lib/dates.js';
import {persons} from '../lib/api.js';
import {newNumber, record} from '../lib/store.js';
import {periodsOf, school} from '../lib/me.js';
import {form as makeForm, press} from '../lib/form.js';
import {lackOf, loadLink, stepForm} from './step.js';

const LETTERS = 'АБВГДЕЖЗИК';

/** @param {import('./step.js').Setup} setup @returns {Promise<import('./step.js').Step[]>} */
export default async function classSteps({before, there, draw}) {
	const form = (why, kids, build, go, then = draw) => stepForm({kids: [h('p', why), kids], build, go, then});
	const old = before?.classes || [],
		below = c => old.find(o => o.grade === c.grade - 1 && o.letter === c.letter)?.classId;
	const classIn = (p, id) => p.grants.some(g => g.role === 'ROLE_PUPIL' && g.classId === id);

	function classes(unused) {
		const now = grade => school.classes.filter(c => c.grade === grade),
			// A new year begins with the classes of the last one, a grade higher.
			usual = i => (old.length ? old.filter(o => o.grade === (i || 1)).length : +(i < 9)),
			counts = Array.from({length: 11}, (x, i) =>
				h('input', {
					type: 'number',
					min: now(i + 1).length,
					max: LETTERS.length,
					value: school.classes.length ? now(i + 1).length : usual(i),
					'aria-label': `${i + 1}-е классы`
				})
			);
		const build = () => {
			const formed = counts.flatMap((c, i) =>
				[...LETTERS]
					.filter(letter => !now(i + 1).some(k => k.letter === letter))
					.slice(0, c.value - now(i + 1).length)
					.map(letter => ({
						day: Math.min(school.year.firstDay, today()),
						classFormed: {classId: newNumber(), year: school.year.year, grade: i + 1, letter, shift: 1}
					}))
			);
			if (!formed.length) throw Error('Все эти классы уже есть.');
			return ['Классы', ...formed];
		};
		const fields = h('div.grades', counts, (c, i) => h('label', h('span', i + 1), c));
		const remove = c => ['Класс', {day: c.day, entryVoided: {ref: c.ref, reason: 'CORRECTION_REASON_SLIP'}}];
		return [
			h('p', loadLink('pupils', 'Загрузить список учеников'), ': классы появятся из него.'),
			unused.length > 0 && h('div.act', 'Пустые классы:', unused, c => press(`Убрать ${c.name}`, () => remove(c), draw)),
			form('Или укажите, сколько классов в каждой параллели:', fields, build, 'Записать классы')
		];
	}

	// Classes go up a grade as a whole. Whoever comes to a class that is there already comes today.
	function pupilForm(pupils, free) {
		const {firstDay: day} = school.year,
			rows = free.map(c => [c, pupils.filter(p => below(c) && classIn(p, below(c)))]).filter(([, all]) => all.length);
		if (!rows.length)
			return [h('p', 'Подойдёт ваш обычный список из Excel: ФИО, класс, дата рождения, родители.'), h('p', loadLink('pupils'))];
		const move = ([c, all], orderNumber) => [
			'Перевод класса',
			...all.map(p => ({day, pupilMoved: {pupil: p.person, fromClass: below(c), toClass: c.classId, orderNumber}}))
		];
		// An entry a class. What is recorded is not sent again if the next one fails.
		const build = async orderNumber => {
			for (; rows.length > 1; rows.shift()) await record(...move(rows[0], orderNumber));
			return move(rows[0], orderNumber);
		};
		return makeForm({
			title: `Перевод с ${dayText(day)}: ${join(rows.map(([c, all]) => `в ${c.name} – ${all.length}`))}`,
			fields: {Приказ: words(60)},
			kids: h('p', 'Кого в этих классах не будет, отчислите или переведите в разделе «Люди».'),
			build,
			then: draw,
			go: 'Перевести'
		});
	}

	const free = there.filter(c => !c.count),
		pupils = before && free.length ? await persons({role: 'ROLE_PUPIL'}) : [];
	return [
		{
			key: 'classes',
			title: 'Классы',
			done: school.classes.length,
			form: () => classes(there.filter(c => !c.isUsed)),
			more: 'Добавить',
			lack: lackOf('Нет учебных периодов', there.filter(c => !periodsOf(c.grade).length))
		},
		{
			key: 'pupils',
			title: 'Ученики',
			done: there.reduce((n, c) => n + c.count, 0),
			form: () => pupilForm(pupils, free),
			more: 'Добавить',
			lack: lackOf('Нет учеников', free)
		}
	];
}
