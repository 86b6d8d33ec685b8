// The steps of «Школа» for subjects, and for who teaches them.
import {chooser, dayField, fill, fullName, h, join} from '../lib/ui.js';
import {addDays, today} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {newNumber} from '../lib/store.js';
import {classes as classNames, school} from '../lib/me.js';
import {rangeOf, readSubject} from '../lib/marks.js';
import {SCALES} from '../lib/words.js';
import {lackOf, loadLink, stepForm} from './step.js';

const SUBJECTS =
	'Русский язык, Литература, Родной язык, Родная литература, Английский язык, Математика, Алгебра, Геометрия, Вероятность и статистика, Информатика, История, Обществознание,' +
	' География, Биология, Физика, Химия, Окружающий мир, Изобразительное искусство, Музыка, Труд (технология), Физическая культура, Основы безопасности и защиты Родины';
const NO_HOMEWORK = /^(Изо|Музыка|Труд|Физическая)/;
// The grades in which a subject is usually taught. Every other subject is offered to all.
const GRADES = [
	[/^(Окружающий|Литературное чтение)/, 1, 4],
	[/^Математика/, 1, 6],
	[/^(Изо|Музыка)/, 1, 8],
	[/^Труд/, 1, 9],
	[/^Английский/, 2, 11],
	[/^(Литература|Родная литература|История|География|Биология)/, 5, 11],
	[/^Обществознание/, 6, 11],
	[/^(Алгебра|Геометрия|Вероятность|Информатика|Физика)/, 7, 11],
	[/^(Химия|Основы безопасности)/, 8, 11]
];
const isUsual = (name, grade) => GRADES.every(([of, first, last]) => !of.test(name) || (first <= grade && grade <= last));
const people = () => import('../screens/people.js');
let shownClass = '';

/** @param {import('./step.js').Setup} setup @returns {import('./step.js').Step[]} */
export default function teachingSteps({before, there, staff, draw}) {
	const form = (why, kids, build, go, then = draw) => stepForm({kids: [h('p', why), kids], build, go, then});
	const old = before?.classes || [],
		below = c => old.find(o => o.grade === c.grade - 1 && o.letter === c.letter)?.classId;
	// Whom the office means by a name, and who of them is not registered yet.
	const meant = new Map(),
		unregistered = new Set();
	const newPerson = () => {
		const person = newNumber();
		unregistered.add(person);
		return person;
	};
	function subjects() {
		const value = school.subjects.length ? '' : SUBJECTS.replaceAll(', ', '\n'),
			text = h('textarea', {rows: value ? 12 : 3, required: true, value, 'aria-label': 'Предметы'});
		const build = () => [
			'Предметы',
			...[...new Set(text.value.trim().split(/\s*\n\s*/))].map(line => {
				const {name, scale} = readSubject(line);
				return {subjectDefined: {subject: newNumber(), name, scale, marked: true, homework: !NO_HOMEWORK.test(name)}};
			})
		];
		const others = SCALES.slice(1).map(s => `«Проект, ${s.word}»`);
		return form(
			`Предмет в строке. Без отметок ${rangeOf(SCALES[0])} так: ${others.join(' или ')}.`,
			text,
			build,
			'Записать предметы'
		);
	}
	// Finds whom a name means, also before his first day and without a role. Returns a question where the user has to say it:
	// a new teacher may have the name of a parent.
	async function identify(name) {
		if (meant.get(name)) return '';
		const found = (await persons({surname: name})).filter(p => !p.grants?.some(g => g.role === 'ROLE_PUPIL')),
			[one, another] = found.filter(p => fullName(p) === name);
		if (!found.length || (one && !another && !one.grants?.every(g => g.role === 'ROLE_GUARDIAN'))) {
			meant.set(name, one?.person || newPerson());
			return '';
		}
		const {told} = await people(),
			known = await Promise.all(found.slice(0, 9).map(async p => [p.person, await told(p)])),
			options = [['', 'Кто это?'], ...known, [newPerson(), 'Новый человек']];
		return h(
			'label.line',
			name,
			chooser(name, options, '', person => meant.set(name, person))
		);
	}
	// Who teaches what in one class, from a day on. A name that the school does not know yet is a new person.
	function teaching() {
		const {firstDay, year} = school.year,
			box = h('div'),
			klass = chooser('Класс', classNames(), shownClass, id => {
				shownClass = id;
				table();
			}),
			options = h('datalist', {id: 'staff'}),
			from = dayField(Math.max(firstDay, today()), () => lines.some(isNew) || table()),
			when = h('label.line', {hidden: true}, 'С какого дня', from.el);
		let lines = [],
			pages = [],
			turn = 0;
		const questions = h('div'),
			nameIn = x => x.input.value.trim().replace(/\s+/g, ' '),
			isNew = x => nameIn(x) !== (x.was?.name || '');
		persons().then(all => {
			const others = all.filter(p => p.grants.some(g => !['ROLE_PUPIL', 'ROLE_GUARDIAN'].includes(g.role)));
			fill(options, [...new Set([...staff.values(), ...others.map(fullName)])], value => h('option', {value}));
		});
		const line = (post, was, name = '') => ({
			post,
			was,
			input: h('input', {list: 'staff', maxlength: 200, placeholder: 'Фамилия Имя Отчество', value: was?.name || name})
		});
		async function table() {
			const mine = ++turn,
				classId = klass.value,
				now = await call('ListPages', {classId, day: from.day});
			// A new class begins with the teachers that it had.
			const before = !now.pages?.length && below(school.classes.find(c => c.classId === classId)),
				had = before ? await call('ListPages', {classId: before}) : {};
			// Another class or day was chosen meanwhile.
			if (mine !== turn) return;
			pages = now.pages || [];
			const posts = [
				{title: 'Классный руководитель', teachers: now.classTeachers},
				...school.subjects.flatMap(({subject, name}) => {
					const of = pages.filter(p => p.subject === subject);
					return of.length
						? of.map(p => ({...p, title: +p.classId ? name : `${name}, ${p.className}`}))
						: {subject, title: name};
				})
			];
			const lastTime = ({subject}) =>
				subject ? had.pages?.find(p => +p.classId && p.subject === subject)?.teachers : had.classTeachers;
			lines = posts.flatMap(post =>
				post.teachers?.length ? post.teachers.map(t => line(post, t)) : line(post, null, lastTime(post)?.[0]?.name)
			);
			const another = line(),
				post = chooser('Ещё один учитель', [['', 'Ещё один учитель'], ...posts.map((p, i) => [i, p.title])], '', i => {
					another.post = posts[i];
				});
			const {grade} = school.classes.find(c => c.classId === classId),
				isOffered = x => x.post.page || x.input.value || isUsual(x.post.title, grade),
				label = x => h('label.line', x.post.title, x.input),
				others = lines.filter(x => !isOffered(x));
			when.hidden = !pages.length;
			fill(
				box,
				lines.filter(isOffered).map(label),
				others.length > 0 && h('details', h('summary', 'Другие предметы'), others.map(label)),
				pages.length > 0 && h('p.line', post, another.input)
			);
			another.input.ariaLabel = 'Ещё один учитель';
			lines.push(another);
		}
		const build = async () => {
			const {ending, named} = await people(),
				changed = lines.filter(isNew),
				names = [...new Set(changed.map(nameIn).filter(Boolean))],
				asked = await Promise.all(names.map(identify)),
				classId = klass.value;
			fill(questions, asked);
			if (asked.some(Boolean)) throw Error('В школе уже есть такие люди. Кто это?');
			const events = names
				.filter(name => unregistered.has(meant.get(name)))
				.map(name => ({personRegistered: named(meant.get(name), name)}));
			for (const x of changed) {
				const name = nameIn(x),
					{subject, page = newNumber()} = x.post || {};
				if (!x.post) throw Error('Чему учит ещё один учитель?');
				if (x.was) {
					const {facts} = await call('GetPerson', {person: x.was.person}),
						post = facts.findLast(({event: e}) =>
							subject ? e.teachingAssigned?.page === page : e.classTeacherAssigned?.classId === classId
						);
					events.push(ending(post, addDays(from.day, -1)));
				}
				if (!name) continue;
				// A class that is new has its teachers from the beginning.
				const post = {teacher: meant.get(name), fromDay: pages.length ? from.day : firstDay};
				if (subject && !x.post.page) events.push({pageOpened: {page, classId, subject, year}});
				events.push(subject ? {teachingAssigned: {...post, page}} : {classTeacherAssigned: {...post, classId}});
			}
			if (!events.length) throw Error('Впишите хотя бы одного учителя.');
			return ['Учителя', ...events];
		};
		table();
		return form(
			staff.size
				? 'Чтобы сменить учителя, впишите другое имя и укажите день. Пустые строки можно заполнить позже.'
				: 'Впишите, кто что ведёт в каждом классе. Пустые строки можно заполнить позже.',
			[
				h(
					'p',
					'Можно и ',
					loadLink('staff', 'загрузить список сотрудников'),
					', а затем ',
					loadLink('timetable', 'расписание'),
					': учителя назначатся по нему.'
				),
				h('div.teaching', h('label.line', 'Класс ', klass), box, when, options, questions)
			],
			build,
			undefined,
			() => {
				unregistered.clear();
				return draw();
			}
		);
	}

	const without = (what, key) => lackOf(what, there.filter(c => !c[key]));
	return [
		{key: 'subjects', title: 'Предметы', done: school.subjects.length, form: subjects, more: 'Добавить'},
		{
			key: 'teachers',
			title: 'Учителя',
			done: staff.size,
			form: teaching,
			more: 'Сменить или добавить',
			lack: join([without('Не у всех предметов есть учитель', 'isTaught'), without('Нет классного руководителя', 'isLed')], '. ')
		}
	];
}
