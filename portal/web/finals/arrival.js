// The next school imports a pupil's file of marks. The form shows what will be recorded, and names all that will not.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {choice, field, fill, fullName, h, join} from '../lib/ui.js';
import {addDays} from '../lib/dates.js';
import {about} from '../lib/store.js';
import {isEnd, isFor, me, readYear, school, subjectOf} from '../lib/me.js';
import {NOT_ASSESSED, finalsOf, markOf, markText, scaleOf} from '../lib/marks.js';
import {grouped} from '../lib/desk.js';
import {WHOLE_YEAR, readMarks} from './marks_file.js';
import {UPGRADE} from './terms.js';

/** @typedef {import('../lib/me.js').Period} Period */
/** @typedef {import('../people/names.js').Fact} Fact */
/** @typedef {import('./marks_file.js').Row} Row */
/**
 * Where the pupil is now. facts: his events. leftDay: when he left this school in the same year, or 0.
 * @typedef {{grade: number, year: Api.SchoolYearOpened, periods: Period[], facts: Fact[], leftDay: number}} Place
 */
/** @typedef {{kind: string, fields: any, text: string}} Planned */

const SKIP = 'skip',
	AGAIN = 'То, что уже внесено, второй раз не записывается. Чтобы заменить, удалите прежнюю запись в карточке.',
	// Schools begin their year on slightly different days.
	DAYS_EARLIER = 31,
	PARTS_MAX = 4;
const plain = (text = '') => text.toLowerCase().replaceAll('ё', 'е').replace(/\s+/g, ' ');

/** In summer the class may be one of the next year. @type {(facts: Fact[], classId?: string) => Promise<Place>} */
async function placeOf(facts, classId) {
	const byDay = [...facts].sort((a, b) => b.day - a.day);
	for (const year of [...school.years].reverse()) {
		const {classes, periods} = await readYear(year.year),
			grade = classes.find(c => c.classId === classId)?.grade,
			leftDay = byDay.find(f => f.pupilLeft && f.day >= year.firstDay)?.day || 0;
		if (grade) return {grade, year, facts, leftDay, periods: periods.filter(p => isFor(p, grade))};
	}
	throw Error('Сначала зачислите ученика в класс.');
}

/** If the schools' periods differ, lesson marks go by their dates. @type {(place: Place, row: Row) => Period | undefined} */
function periodFor({periods}, row) {
	const parts = periods.filter(p => !isEnd(p));
	if (row.isFinal) return periods.find(p => p.name === row.period);
	return parts.find(p => p.name === row.period) || parts.filter(p => p.firstDay <= (row.day || row.from)).at(-1) || parts[0];
}

/** @type {(place: Place, subject: string, rows: Row[], notes: Set<string>) => Planned[]} */
function planThisYear(place, subject, rows, notes) {
	return grouped(rows, row => periodFor(place, row)).flatMap(all => {
		const period = periodFor(place, all[0]),
			// A pupil who returns brings this school's own marks back.
			own = all.filter(row => !place.leftDay || (row.isFinal ? period?.lastDay || 0 : row.day) > place.leftDay),
			marks = own.filter(row => !row.isFinal).map(row => row.mark),
			[final, second] = own.filter(row => row.isFinal).map(row => row.mark);
		if (!period) all.forEach(row => notes.add(`У класса нет периода «${row.period}»: отметки за него останутся в справке.`));
		else if (own.length < all.length) notes.add('Отметки за время, когда ученик учился здесь, в журнале уже есть.');
		if (!period || !own.length) return [];
		if (period.periodKind === 'PERIOD_KIND_OVERALL') {
			notes.add('Итоговые для аттестата останутся в справке: их ставят учителя этой школы.');
			return [];
		}
		if (
			place.facts.some(
				f => f.day >= place.leftDay && f.marksBrought?.subject === subject && f.marksBrought.period === period.period
			)
		) {
			notes.add(AGAIN);
			return [];
		}
		if (second) throw Error(`«${subjectOf(subject).name}»: две отметки за один период. Выберите разные предметы.`);
		if (own.some(row => row.weight > 1)) notes.add('Все отметки войдут в среднюю с весом 1.');
		const fields = {subject, period: period.period, marks: marks.map(markOf), finalMark: final && markOf(final)};
		return {kind: 'marksBrought', fields, text: `${period.name}: ${join([marks.join(' '), final && `за период ${final}`])}`};
	});
}

/** @type {(place: Place, subject: string, rows: Row[], notes: Set<string>) => Planned[]} */
function planEarlier(place, subject, rows, notes) {
	return grouped(rows, row => row.grade).flatMap(own => {
		const [{grade}] = own,
			end = own.findIndex(row => row.period === WHOLE_YEAR),
			parts = end > PARTS_MAX ? [] : own.slice(0, end).map(row => markOf(row.mark || NOT_ASSESSED));
		if (!own.some(row => row.mark)) return [];
		if (grade >= place.grade || !own[end]?.mark) notes.add(`Отметки за незаконченный ${grade} класс останутся в справке.`);
		else if (Number(me.level) < LEVEL_OF_SECOND_YEAR) notes.add(`Отметки прошлых лет пока не записываются. ${UPGRADE}`);
		else if (place.facts.some(f => f.earlierMarksCopied?.subject === subject && f.earlierMarksCopied.grade === grade))
			notes.add(AGAIN);
		else {
			const fields = {subject, grade, periodMarks: parts, yearMark: markOf(own[end].mark)};
			return {kind: 'earlierMarksCopied', fields, text: `${grade} класс: ${markText(fields.yearMark)}`};
		}
		return [];
	});
}

/** @type {(place: Place, subject: string, rows: Row[], notes: Set<string>) => Planned[]} */
function plan(place, subject, rows, notes) {
	const known = ['', ...finalsOf(scaleOf(subjectOf(subject)))],
		fit = rows.map(row => (known.includes(row.mark) ? row : {...row, mark: ''})),
		isNow = (/** @type {Row} */ row) => row.from >= addDays(place.year.firstDay, -DAYS_EARLIER);
	if (rows.some(row => !known.includes(row.mark)))
		notes.add(`«${subjectOf(subject).name}»: отметки другой шкалы останутся в справке.`);
	if (rows.some(row => isNow(row) && row.grade !== place.grade))
		notes.add('В файле другой класс. Проверьте, куда зачислен ученик.');
	return [
		...planThisYear(
			place,
			subject,
			fit.filter(row => isNow(row) && row.mark && row.grade === place.grade),
			notes
		),
		...planEarlier(
			place,
			subject,
			fit.filter(row => !isNow(row) && row.isFinal),
			notes
		)
	];
}

/** Draws the questions and the preview, and returns what gives the events. @type {(box: HTMLElement, person: Api.Person, place: Place, rows: Row[]) => () => Api.NewEvent[]} */
function preview(box, person, place, rows) {
	const subjects = school.subjects.filter(s => s.marked),
		options = [[SKIP, 'Не переносить'], ...subjects.map(s => [s.subject, s.name])],
		names = [...new Set(rows.filter(row => row.mark).map(row => row.subject))],
		chosen = new Map(
			names.map(name => {
				const same = subjects.filter(s => plain(s.name) === plain(name));
				return [name, choice(options, same.length === 1 && same[0].subject)];
			})
		),
		list = h('div.field', {role: 'status'}),
		subjectFor = (/** @type {Row} */ row) => chosen.get(row.subject)?.value || SKIP;
	function events() {
		const notes = new Set(),
			planned = grouped(
				rows.filter(row => subjectFor(row) !== SKIP),
				subjectFor
			).map(own => plan(place, subjectFor(own[0]), own, notes)),
			lines = planned.map(
				own =>
					own[0] &&
					h(
						'li',
						h('b', subjectOf(own[0].fields.subject).name),
						own.map(p => h('div', p.text))
					)
			),
			pupil = person.person;
		fill(
			list,
			[...notes].map(note => h('p.warn', note)),
			h('ul.moves', lines)
		);
		return planned
			.flat()
			.map(({kind, fields}) => ({
				[kind]: {pupil, ...fields, documentPart: about(pupil, `Справка: ${rows[0].school}`.slice(0, 200))}
			}));
	}
	function draw() {
		try {
			events();
		} catch (error) {
			fill(list, h('p.bad', /** @type {Error} */ (error).message));
		}
	}
	fill(
		box,
		h('p', `${rows[0].name}, ${rows[0].grade} класс. ${rows[0].school}`),
		plain(rows[0].name) !== plain(fullName(person)) &&
			h('label.tick.warn', h('input', {type: 'checkbox', required: true}), ' В файле другое имя, но это тот же ученик'),
		h(
			'div',
			{onchange: draw},
			[...chosen].map(([name, pick]) => !pick.value && field(`Какой это у нас предмет: «${name}»?`, pick))
		),
		list
	);
	draw();
	return events;
}

/** Returns the options for form(). @type {(person: Api.Person, facts: Fact[], lastClass: string) => object} */
export default function arrival(person, facts, lastClass) {
	/** @type {() => Api.NewEvent[]} */
	let events = () => [];
	const box = h('div.field'),
		input = h('input', {type: 'file', accept: '.csv', required: true, onchange: open});
	async function open() {
		const [file] = input.files;
		events = () => [];
		fill(box);
		if (!file) return;
		try {
			const [rows, place] = await Promise.all([readMarks(file), placeOf(facts, lastClass)]);
			if (file === input.files[0]) events = preview(box, person, place, rows);
		} catch (error) {
			fill(box, h('p.bad', /** @type {Error} */ (error).message));
		}
	}
	function build() {
		const all = events();
		if (!all.length) throw Error('Новых отметок в этом файле нет.');
		return ['Отметки из другой школы', ...all];
	}
	return {fields: {'Файл из прежней школы': input}, kids: box, build, go: 'Записать'};
}
