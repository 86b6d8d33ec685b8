// The step «Предметы»: the school's subjects, new ones, and the kind of those that have no marks.
import {form} from '../lib/form.js';
import {rangeOf} from '../lib/marks.js';
import {school} from '../lib/me.js';
import {newNumber} from '../lib/store.js';
import {hasKinds, kindField, readSubject} from '../lib/subject_line.js';
import {h, join} from '../lib/ui.js';
import {SCALES} from '../lib/words.js';
import {byCurriculum} from '../lib/curriculum.js';

/** @typedef {import('../lib/me.js').Subject} Subject */

const SUBJECTS =
	'Русский язык, Литературное чтение, Литература, Родной язык, Родная литература, Английский язык, Математика, Алгебра, Геометрия, Вероятность и статистика, Информатика, История, Обществознание,' +
	' География, Биология, Физика, Химия, Окружающий мир, Изобразительное искусство, Музыка, Труд (технология), Физическая культура, Основы безопасности и защиты Родины';
const NO_HOMEWORK = /^(Изо|Музыка|Труд|Физическая)/;
const UNMARKED = /, *без отметок$/i;

/** @param {Subject} held @param {Partial<Api.SubjectDefined>} change */
function correcting({day, ref, subject, name, scale, marked, homework, subjectKind}, change) {
	return {day, replaces: ref, subjectDefined: {subject, name, scale, marked, homework, subjectKind, ...change}};
}

/** A subject that the school has is never defined twice, but it can lose its marks or get them back. @param {string} line */
function defining(line) {
	const {name, scale} = readSubject(line.replace(UNMARKED, '')),
		marked = !UNMARKED.test(line),
		said = {name, scale, marked, homework: marked && !NO_HOMEWORK.test(name)},
		held = school.subjects.find(s => s.name === name && (!marked || !s.marked || s.scale === scale));
	if (!held) return {subjectDefined: {subject: newNumber(), ...said}};
	if (!!held.marked === marked) return [];
	return correcting(held, {...said, scale: held.scale || scale, subjectKind: undefined});
}

/** @param {() => unknown} then */
function newSubjectsForm(then) {
	const value = school.subjects.length ? '' : SUBJECTS.replaceAll(', ', '\n'),
		/** @type {HTMLTextAreaElement} */
		text = h('textarea', {rows: value ? 12 : 3, required: true, value, 'aria-label': 'Предметы'}),
		others = [...SCALES.slice(1).map(s => `«Проект, ${s.word}»`), '«Шахматы, без отметок»'];
	function build() {
		const events = [...new Set(text.value.trim().split(/\s*\n\s*/))].flatMap(defining);
		if (!events.length) throw Error('Эти предметы уже есть.');
		return ['Предметы', ...events];
	}
	const why = h('p', `Предмет в строке. Без отметок ${rangeOf(SCALES[0])} так: ${others.join(' или ')}.`);
	return form({title: value ? '' : 'Новые предметы', kids: [why, text], build, go: 'Записать предметы', then});
}

/** @param {Subject[]} unmarked @param {() => unknown} then */
function kindsForm(unmarked, then) {
	const fields = unmarked.map(s => kindField(s.subjectKind));
	function build() {
		const events = unmarked.flatMap((s, i) => {
			const subjectKind = /** @type {Subject['subjectKind']} */ (fields[i].value || undefined);
			return subjectKind === s.subjectKind ? [] : correcting(s, {subjectKind});
		});
		if (!events.length) throw Error('Выберите другой вид хотя бы у одного предмета.');
		return ['Виды занятий', ...events];
	}
	const why = h(
		'p.then',
		'Пропуск кружка, ГПД или внеурочного занятия не считается пропуском урока, а их часы стоят в отчёте для оплаты отдельно. ',
		'Новый вид изменит и отчёты за прошедшие дни.'
	);
	const rows = unmarked.map((s, i) => h('label.pair', s.name, fields[i]));
	return form({title: 'Без отметок', kids: [rows, why], build, go: 'Записать виды занятий', then});
}

/** @param {() => unknown} then */
function subjectsForms(then) {
	const unmarked = hasKinds() ? school.subjects.filter(s => !s.marked) : [],
		names = school.subjects.filter(s => !unmarked.includes(s)).map(s => s.name);
	return [
		names.length > 0 && h('p', join(names.sort(byCurriculum)), '.'),
		unmarked.length > 0 && kindsForm(unmarked, then),
		newSubjectsForm(then)
	];
}

/** A school that has had clubs before they had a kind is asked until it has chosen one. */
const lacksKinds = () =>
	hasKinds() &&
	school.of('groupFormed').some(group => group.isOptional) &&
	school.subjects.some(s => !s.marked) &&
	!school.subjects.some(s => s.subjectKind);

/** @param {() => unknown} then @returns {import('./step.js').Step} */
export const subjectsStep = then => ({
	key: 'subjects',
	title: 'Предметы',
	done: school.subjects.length,
	form: () => subjectsForms(then),
	more: 'Добавить',
	lack: lacksKinds() && 'Отметьте кружки и ГПД, иначе их пропуск считается пропуском урока.'
});
