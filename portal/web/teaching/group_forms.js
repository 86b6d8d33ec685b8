// The forms of «Учебные группы»: a new division, its name and classes, and a group with its subjects.
import {button, field, h, select, words} from '../lib/ui.js';
import {addDays, dayText} from '../lib/dates.js';
import {school} from '../lib/me.js';
import {newNumber} from '../lib/store.js';
import {hasKinds, kindField} from '../lib/subject_line.js';
import {SCALES} from '../lib/words.js';
import {pick} from './cell.js';
import {voiding, voidingSpan} from './facts.js';
import {
	classNames,
	forming,
	hasDivisions,
	labelOf,
	NEEDS_UPGRADE,
	overlap,
	pagesOf,
	settling,
	subjectBy,
	subjectsOf,
	taughtGroups,
	withName
} from './divisions.js';
import {leavingTimetable, lineEvents} from './lines.js';
import {actForm} from './recording.js';

/**
 * @typedef {import('./facts.js').Year} Year
 * @typedef {import('./facts.js').Group} Group
 * @typedef {import('./divisions.js').Part} Part
 * @typedef {{year: Year, staff: string[][], save: (events: Api.NewEvent[], shown?: string) => Promise<void>, back: () => void,
 *   isClub?: boolean}} Screen
 */

const subjects = () => /** @type {{subject: string, name: string, marked?: boolean}[]} */ (school.subjects);
/** @returns {HTMLInputElement} */
const tick = (checked = false) => h('input', {type: 'checkbox', checked});
/** @returns {HTMLInputElement} */
const subjectField = () => h('input', {list: 'subjects', maxlength: 100});
const subjectList = () =>
	h(
		'datalist',
		{id: 'subjects'},
		subjects().map(s => h('option', {value: s.name}))
	);
/** @param {Screen} screen @returns {HTMLSelectElement} */
const teacherField = ({staff}) => select([['', 'Пока вакансия'], ...staff]);

/** @param {Year} year @param {string} text «7А, 7Б», «8» or «5–7» */
function readClasses(year, text) {
	const found = (
		text
			.replace(/\s*[–-]\s*/g, '-')
			.replaceAll(' и ', ' ')
			.match(/[^\s,]+/g) || ['']
	).flatMap(name => {
		const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(name) || [],
			named = year.classes.filter(
				c => c.name.toUpperCase() === name.toUpperCase().replace('-', '') || (+first <= c.grade && c.grade <= +last)
			);
		if (!named.length) throw Error(`Класса «${name}» нет. Напишите так: 7А, 7Б или 5–7.`);
		return named;
	});
	return year.classes.filter(c => found.includes(c)).map(c => c.classId);
}

/** Today's lessons may be recorded already. @param {Year} year */
const handingDay = year => Math.min(addDays(year.day, 1), year.lastDay);

/** Asks whether groups take the lessons of a class that has begun the subject undivided. @param {Year} year @param {HTMLInputElement} subject */
function handingField(year, subject) {
	const input = tick(true),
		/** @type {HTMLElement} */
		el = pick(input, `Передать группам уроки класса в расписании с ${dayText(handingDay(year))}`),
		show = () => {
			const name = subject.value.trim().toLowerCase();
			el.hidden = !year.pages.some(p => p.isUsed && p.isTimetabled && subjectBy(p.subject).name.toLowerCase() === name);
		};
	subject.addEventListener('input', show);
	show();
	return {el, input};
}

/**
 * The events that give groups a subject. They replace an unused page of the whole class, and take its timetable. A page in use
 * is kept, and with `takesLessons` it gives them its coming lessons.
 * @param {Year} year
 * @param {Group[]} groups
 * @param {{name: string, teacher: string, isUnmarked: boolean, subjectKind?: string, takesLessons: boolean}} said
 *   isUnmarked and subjectKind say how the subject is defined, if the school does not have it.
 */
function opening(year, groups, {name, teacher, isUnmarked, subjectKind, takesLessons}) {
	if (!name) return [];
	const known = subjects().find(s => s.name.toLowerCase() === name.toLowerCase()),
		subject = known?.subject || newNumber(),
		ofSubject = year.pages.filter(p => p.subject === subject),
		whole = ofSubject.filter(
			p => (!p.isUsed || takesLessons) && groups.some(g => !g.isOptional && g.classIds.includes(p.owner))
		);
	if (known?.marked && isUnmarked)
		throw Error(`По предмету «${known.name}» ставят отметки. Назовите занятия без отметок иначе.`);
	if (groups.some(g => subjectsOf(year, g).includes(subject))) throw Error('Этот предмет у группы уже есть.');
	return [
		...(known ? [] : [{subjectDefined: {subject, name, scale: SCALES[0].value, marked: !isUnmarked, homework: !isUnmarked, subjectKind}}]),
		...groups.flatMap(group => {
			const old = whole.find(p => group.classIds.includes(p.owner)),
				sisters = year.groups.filter(g => g.division === group.division && overlap(g.classIds, group.classIds)),
				// The class may have given its lessons to the first group already.
				source = old?.isOver ? ofSubject.find(p => sisters.some(g => g.group === p.owner)) : old,
				line = {subject, group, classIds: group.classIds, teachers: teacher ? [teacher] : [], hours: old?.hours || 0};
			return lineEvents(year, {...line, insteadOf: source?.page}, old?.isUsed ? handingDay(year) : year.firstDay);
		}),
		...whole
			.filter(p => !p.isOver)
			.flatMap(p => (p.isUsed ? leavingTimetable(p, handingDay(year)) : p.facts.map(voiding).reverse()))
	];
}

/** @param {Screen} screen */
export function newDivision(screen) {
	const {year, save, isClub} = screen,
		[name, classes, subject, teacher] = [
			words(60),
			words(200, {placeholder: '7А, 7Б или 5–7'}),
			subjectField(),
			teacherField(screen)
		],
		[together, apart] = [true, false].map(checked => h('input', {type: 'radio', name: 'together', checked})),
		[optional, unmarked] = [tick(isClub), tick(isClub)],
		kind = kindField(isClub ? 'SUBJECT_KIND_CLUB' : ''),
		kindLine = h('label.pair', {hidden: !isClub}, 'Вид занятий', kind),
		handing = handingField(year, subject),
		usual = () => (optional.checked ? 'одна группа' : 'группа 1, группа 2'),
		labels = h('input', {maxlength: 200, placeholder: usual()});
	for (const box of [optional, unmarked])
		box.addEventListener('change', () => {
			labels.placeholder = usual();
			kindLine.hidden = !unmarked.checked;
			if (optional.checked && unmarked.checked) kind.value ||= 'SUBJECT_KIND_CLUB';
		});
	function create() {
		const ids = readClasses(year, classes.value),
			subjectKind = (hasKinds() && unmarked.checked && kind.value) || undefined,
			[division, divisionName, isOptional] = [newNumber(), name.value.trim(), optional.checked],
			/** @type {string[]} */
			typed = labels.value
				.trim()
				.split(/\s*,\s*/)
				.filter(Boolean),
			names = typed.length ? [...new Set(typed)] : isOptional ? [divisionName] : ['группа 1', 'группа 2'],
			taught = subject.value.trim() || (isOptional || unmarked.checked ? divisionName : '');
		if (!divisionName) throw Error('Напишите название.');
		if (!hasDivisions() && (!taught || (together.checked && ids.length > 1) || (isOptional && !unmarked.checked)))
			throw Error(`${NEEDS_UPGRADE} Пока делите внутри класса и указывайте предмет.`);
		if (year.groups.some(g => g.divisionName === divisionName && g.classIds.some(id => ids.includes(id))))
			throw Error('У этих классов уже есть такое деление. Откройте его в списке или дайте другое название.');
		const groups = (together.checked ? [ids] : ids.map(id => [id])).flatMap(classIds =>
			names.map(label => withName(year, {group: newNumber(), division, divisionName, classIds, isOptional}, label))
		);
		const said = {name: taught, teacher: teacher.value, isUnmarked: unmarked.checked, subjectKind, takesLessons: handing.input.checked};
		return save([...groups.map(g => forming(year, g)), ...opening(year, groups, said)], groups[0].group);
	}
	const pair = (/** @type {string} */ text, /** @type {Node} */ input) => h('label.pair', text, input);
	return actForm(
		'form.card',
		create,
		pair('Название', name),
		pair('Классы', classes),
		h(
			'div',
			pick(together, 'Классы вместе'),
			pick(apart, 'Внутри каждого класса'),
			pick(optional, 'По желанию, не для всех'),
			pick(unmarked, 'Без отметок')
		),
		hasKinds() && kindLine,
		pair('Группы', labels),
		pair('Предмет', subject),
		pair('Учитель', teacher),
		handing.el,
		subjectList(),
		h('button', 'Создать группы')
	);
}

/** @param {Screen} screen @param {Part} part */
export function divisionForm({year, save, back}, part) {
	const name = words(60, {value: part.name}),
		classes = words(200, {value: classNames(year, part.classIds)}),
		optional = tick(part.isOptional);
	function correct() {
		if (!hasDivisions()) throw Error(NEEDS_UPGRADE);
		const classIds = readClasses(year, classes.value),
			all = year.groups.filter(g => g.division === part.division && (g.classIds.length || part.groups.includes(g))),
			divisionName = name.value.trim() || part.name;
		return save(
			all.map(g => {
				const now = {...g, divisionName, ...(part.groups.includes(g) && {classIds, isOptional: optional.checked})};
				return forming(year, withName(year, now, labelOf(g) === part.name ? divisionName : labelOf(g)));
			})
		);
	}
	return actForm(
		'form.card',
		correct,
		field('Название', name),
		field('Классы', classes),
		pick(optional, 'По желанию, не для всех'),
		h('p.choice', h('button', 'Записать деление'), button('Отмена', back))
	);
}

/** @param {Year} year @param {Group} group */
function removing(year, group) {
	const stays = year.spans(group.group),
		formed = year.formed.get(group.group);
	// A move to another class ended an enrolment period, which then cannot be voided. Such a group is kept, without pages.
	return [
		...pagesOf(year, group).flatMap(p => p.facts.map(voiding).reverse()),
		...(formed && !stays.some(s => s.ends.some(f => f.follows))
			? [...[...stays].reverse().flatMap(s => voidingSpan({...s, ends: s.ends.slice(0, 1)})), voiding(formed)]
			: [])
	];
}

/** @param {Screen} screen @param {Part} part @param {Group} [held] without it the group is new */
export function groupForm(screen, part, held) {
	const {year, save, back} = screen,
		siblings = taughtGroups(part),
		label = words(60, {value: held ? labelOf(held) : `группа ${siblings.length + 1}`}),
		[subject, teacher, unmarked] = [subjectField(), teacherField(screen), tick()],
		pages = held ? pagesOf(year, held) : [],
		[usual] = siblings.flatMap(g => subjectsOf(year, g));
	if (!held && usual) subject.value = subjectBy(usual).name;
	const handing = handingField(year, subject);
	function write() {
		const {division, name: divisionName, classIds, isOptional} = part,
			text = label.value.trim(),
			group =
				held && text === labelOf(held)
					? held
					: withName(year, held || {group: newNumber(), division, divisionName, classIds, isOptional}, text);
		if (!text || siblings.some(g => g !== held && labelOf(g) === text))
			throw Error('Дайте группе название, которого нет у других.');
		if (hasDivisions() && !classIds.length) throw Error('Сначала укажите классы: «Изменить деление».');
		const said = {name: subject.value.trim(), teacher: teacher.value, isUnmarked: unmarked.checked},
			taught = opening(year, [group], {...said, takesLessons: handing.input.checked});
		return save([...settling(year, division, group.group), forming(year, group), ...taught], group.group);
	}
	const remove = (/** @type {Group} */ group) =>
		save((siblings.length > 1 ? [group] : part.groups).flatMap(g => removing(year, g)));
	return h(
		'div.card',
		actForm(
			'form',
			write,
			field('Название группы', label),
			h(
				'div.links',
				pages.map(p => h('a', {href: `#/teaching/${p.page}`}, `${subjectBy(p.subject).name}: учитель и часы`))
			),
			field(pages.length ? 'Ещё один предмет' : 'Предмет', subject),
			field('Его учитель', teacher),
			pick(unmarked, 'Без отметок'),
			handing.el,
			subjectList(),
			h('p.choice', h('button', 'Записать группу'), button('Отмена', back))
		),
		held &&
			!pages.some(p => p.isUsed) &&
			actForm('form', () => remove(held), h('button.link', 'Убрать группу с её составом и страницами'))
	);
}
