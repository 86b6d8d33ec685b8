// «Школа сегодня»: how many pupils are absent from each class, and whose absence nobody has explained.
import {button, dialog, go, h, initials, join, many, region, fullName} from '../lib/ui.js';
import {addDays, clock, dayInput, dayText, moment, now, parseDay, today} from '../lib/dates.js';
import {persons} from '../lib/api.js';
import {hasLessons} from '../lib/limits.js';
import {holds, school} from '../lib/me.js';
import {letter} from '../lib/letter.js';
import {absenceOn} from '../lib/staff.js';
import {bars} from './charts.js';
import {caption, classNamed, decimal, lateSection, rowsOf, twoNames} from '../lib/desk.js';

/** @typedef {import('../lib/desk.js').Row} Row */
/** @typedef {Row & Partial<Record<'Класс' | 'Ученик' | 'Причина', string>>} Absent a row of the report «absent» */

const TOTAL = 'Всего',
	[UNKNOWN, REPORTED] = ['неизвестна', 'семья сообщила'],
	DAYS_SHOWN = 10,
	// This many classes fit on any screen.
	ROWS_UNFOLDED = 12,
	// A school may close a class when at least this percentage of its pupils is ill.
	ILL_PERCENT = 20,
	// A few pupils learn at home. If less than this share has an attendance record, a whole group lacks one.
	CALLED_SHARE = 0.75;

/** Leaves out the class teachers who are away today. @param {Promise<import('./away.js').Away>} away */
async function presentClassTeachers(away) {
	const [all, {absences}] = await Promise.all([persons({role: 'ROLE_CLASS_TEACHER'}), away]);
	return all.filter(p => !absenceOn(absences, p.person, today()));
}

/** @type {(name: string, teachers: Api.Person[]) => unknown} */
function askButton(name, teachers) {
	const classId = classNamed(name)?.classId,
		/** @type {(grant: Api.Grant) => boolean} */
		isPost = grant => grant.role === 'ROLE_CLASS_TEACHER' && grant.classId === classId && holds(grant),
		teacher = teachers.find(person => person.grants?.some(isPost));
	if (!teacher) return '';
	const write = () => dialog(fullName(teacher), letter('Сообщение', {staff: [teacher.person]}, fullName(teacher), `${name}: `));
	return button(initials(fullName(teacher)), write, 'button.quiet');
}

/** The report has only the pupil's name, and no id. @param {Row} pupil */
async function openPupil({Класс, Ученик}) {
	const classId = classNamed(Класс)?.classId,
		found = await persons({classId, role: 'ROLE_PUPIL', surname: Ученик}).catch(() => []);
	if (found.length === 1) go('person', found[0].person);
	else go('people', 'class', classId);
}

/**
 * The report knows only the reasons that the school has recorded. It has no ids, so a family's note is found by class and name.
 * @param {Absent[]} absent @param {Api.AbsenceReport[]} reports @param {number} day @returns {Absent[]}
 */
function withReported(absent, reports, day) {
	const ofDay = reports.filter(report => report.fromDay <= day && day <= report.toDay);
	/** @param {Absent} pupil */
	const isReported = pupil => ofDay.some(report => report.className === pupil.Класс && report.pupilName === pupil.Ученик);
	return absent.map(pupil => (pupil.Причина === UNKNOWN && isReported(pupil) ? {...pupil, Причина: REPORTED} : pupil));
}

/** @param {Row} pupil */
const unexplained = pupil => {
	const since = pupil['С урока'] ? `нет с ${pupil['С урока']}-го урока`.replace('с 2-', 'со 2-') : '',
		days = pupil['Дней подряд'] > 1 ? `${pupil['Дней подряд']}-й день` : '';
	return h(
		'span.pupil',
		pupil.Причина === REPORTED && 'Семья сообщила: ',
		button(twoNames(pupil.Ученик), () => openPupil(pupil), 'button.link'),
		(days || since) && [' ', h('b', days || since)]
	);
};

/**
 * When the lessons of a class begin, if the first one is not over yet. No roll call of a second shift is late in the morning.
 * @param {string} name @param {Api.PlannedLesson[]} lessons of today
 */
function laterStart(name, lessons) {
	const classId = classNamed(name)?.classId || '',
		[first] = lessons
			.filter(l => l.page.classIds?.includes(classId) && l.toMinute && !l.cancelled && !l.page.subjectKind)
			.sort((a, b) => a.fromMinute - b.fromMinute);
	return first && now() < moment(today(), first.toMinute) ? clock(first.fromMinute) : '';
}

/** @type {(row: Row, chart: Element, start: string) => HTMLElement} */
const laterRow = (row, chart, start) =>
	h(
		'tr',
		h('th', {scope: 'row'}, h('a', {href: `#/absences/${classNamed(row.Класс)?.classId}`}, row.Класс)),
		h('td.n'),
		h('td.d', `из ${row.Учеников}`),
		h('td.chart', chart),
		h('td.n'),
		h('td.n'),
		h('td.cut.rest.dim', `Уроки с ${start}`),
		h('td.whom')
	);

/** @type {(row: Row, chart: Element, absent: Absent[], teachers: Api.Person[]) => HTMLElement} */
function classRow(row, chart, absent, teachers) {
	const isUnknown = row.Нет === null,
		called = row['С перекличкой'],
		isPartial = !isUnknown && called < CALLED_SHARE * row.Учеников,
		illShare = (100 * row.Болеют) / row.Учеников,
		isIll = illShare >= ILL_PERCENT,
		ofClass = absent.filter(pupil => pupil.Класс === row.Класс),
		names = [UNKNOWN, REPORTED].flatMap(reason => ofClass.filter(pupil => pupil.Причина === reason)).map(unexplained),
		isAsked = isUnknown || isPartial || isIll || names.length > 0,
		/** @type {(n: number) => any} */
		count = n => (isUnknown ? '?' : n || '–');
	return h(
		isUnknown ? 'tr.open' : isAsked || row['Без уважительной причины'] ? 'tr' : 'tr.explained',
		h('th', {scope: 'row'}, h('a', {href: `#/absences/${classNamed(row.Класс)?.classId}`}, row.Класс)),
		h('td.n', isUnknown ? '?' : h('b', row.Нет)),
		h('td.d', `из ${called ?? row.Учеников}`),
		h('td.chart', chart),
		h('td.n', isIll && [h('span.flag', `${Math.round(illShare)} % класса`), ' '], count(row.Болеют)),
		h('td.n', count(row['По уважительной причине'])),
		h(
			'td.cut.rest',
			isUnknown && h('b.warn', 'Перекличка не записана'),
			isPartial && h('b.warn.pupil', `Без переклички: ${row.Учеников - called}`),
			row['Без уважительной причины'] > 0 && h('span.pupil', `Неуважительная: ${row['Без уважительной причины']}`),
			names
		),
		h('td.whom', isAsked && askButton(row.Класс, teachers))
	);
}

/** @type {(total: Row, classes: Row[], unknown: number) => HTMLElement} */
function summary(total, classes, unknown) {
	const silent = classes.filter(row => row.Нет === null).length;
	if (total.Нет === null) return caption('Перекличек ещё нет');
	return caption(
		`${total.Нет ? `Нет ${many(total.Нет, 'ученика', 'учеников', 'учеников')} из` : 'На месте все'} ${total['С перекличкой']}`,
		join(
			[
				unknown && `у ${unknown} причина неизвестна`,
				silent && `не в счёте ${many(silent, 'класс', 'класса', 'классов')} без переклички`
			],
			'; '
		),
		h('a', {href: '#/report/attendance'}, 'По дням')
	);
}

/** The classes that need no attention are folded into one row, until the row is pressed. @param {Row[]} classes */
function foldedRow(classes) {
	const sum = (/** @type {string} */ column) => classes.reduce((n, row) => n + row[column], 0);
	/** @param {any} e */
	function unfold({currentTarget}) {
		const isOpen = !currentTarget.closest('table').classList.toggle('folded');
		currentTarget.setAttribute('aria-expanded', isOpen);
	}
	return h(
		'tr.fold',
		h('th', {scope: 'row'}, h('button.unfold', {'aria-expanded': 'false', onclick: unfold}, `Ещё ${classes.length}`)),
		h('td.n', h('b', sum('Нет'))),
		h('td.d', `из ${sum('С перекличкой')}`),
		h('td.chart'),
		h('td.n', sum('Болеют') || '–'),
		h('td.n', sum('По уважительной причине') || '–'),
		h('td.cut.rest.dim', 'Причины известны у всех'),
		h('td.whom')
	);
}

/** @type {(rows: Row[], day: number, absent: Absent[], teachers: Api.Person[], lessons: Api.PlannedLesson[]) => unknown[]} */
function table(rows, day, absent, teachers, lessons) {
	const ofDay = rows.filter(row => row.День === dayInput(day)),
		classes = ofDay.filter(row => row.Класс !== TOTAL),
		total = /** @type {Row} */ (ofDay.at(-1)),
		unknown = total['Причина неизвестна'] - absent.filter(pupil => pupil.Причина === REPORTED).length,
		days = [...new Set(rows.map(row => row.День))].slice(-DAYS_SHOWN),
		shares = new Map(rows.map(row => [`${row.День} ${row.Класс}`, row['Нет, %']])),
		most = Math.max(ILL_PERCENT, ...shares.values()),
		/** @type {(row: Row) => any} */
		chart = row =>
			bars(
				days.map(shown => shares.get(`${shown} ${row.Класс}`) ?? null),
				most
			);
	const head = h(
			'tr',
			h('th', 'Класс'),
			h('th.c', {colspan: 2}, 'Нет'),
			h('th.chart', `За ${many(days.length, 'день', 'дня', 'дней')}`),
			h('th.n', 'Болеют'),
			h('th.n', 'Уважит.'),
			h('th.cut', 'Причина неизвестна'),
			h('th.whom', 'Кого спросить')
		),
		foot = h(
			'tr.sum',
			h('th', {scope: 'row'}, TOTAL),
			h('td.n', total.Нет ?? '?'),
			h('td.d', `из ${total['С перекличкой'] ?? total.Учеников}`),
			h('td.chart', total.Нет !== null && `${decimal(total['Нет, %'], 1)} %`),
			h('td.n', total.Болеют ?? '?'),
			h('td.n', total['По уважительной причине'] ?? '?'),
			h('td.cut', total.Нет === null ? '?' : unknown),
			h('td.whom')
		),
		body = classes.map(row => {
			const start = row.Нет === null && day === today() && laterStart(row.Класс, lessons);
			return start ? laterRow(row, chart(row), start) : classRow(row, chart(row), absent, teachers);
		}),
		explained = classes.filter((row, i) => body[i].matches('.explained')),
		folds = classes.length > ROWS_UNFOLDED && explained.length > 1;
	return [
		summary(total, classes, unknown),
		region(
			'Кого из учеников нет',
			h(
				folds ? 'table.t.absent.folded' : 'table.t.absent',
				h('thead', head),
				h('tbody', body, folds && foldedRow(explained)),
				h('tfoot', foot)
			)
		)
	];
}

/** Until the first lesson is over, no roll call is late. */
function isEarly() {
	const ends = school.of('bellScheduleSet').flatMap(set => (set.bells || []).map(bell => bell.toMinute));
	return ends.length > 0 && now() < moment(today(), Math.min(...ends));
}

// On a day without lessons, and early in the morning, the section shows the last day that had lessons.
/** @param {Promise<import('./away.js').Away>} away @param {Promise<Api.AbsenceReport[]>} reports */
export default (away, reports) =>
	lateSection('Кого из учеников нет', async () => {
		const [all, teachers, ofToday] = await Promise.all([
				rowsOf('attendance', {from: addDays(today(), -13), to: today()}),
				presentClassTeachers(away),
				hasLessons(today()) && rowsOf('absent', {day: today()})
			]),
			total = all.at(-1),
			isAwaited = total?.День === dayInput(today()) && total.Нет === null && isEarly(),
			rows = isAwaited ? all.filter(row => row.День !== total.День) : all,
			reason = isAwaited ? 'Перекличек сегодня ещё нет' : 'Сегодня уроков нет',
			day = parseDay(rows.at(-1)?.День || '');
		if (!day)
			return [caption('Кого из учеников нет'), h('p', isAwaited ? `${reason}.` : 'За последние две недели уроков не было.')];
		const absent = (day === today() && ofToday) || (await rowsOf('absent', {day}));
		return [
			day !== today() && h('p.lead', `${reason}. Вот последний учебный день, ${dayText(day)}.`),
			table(rows, day, withReported(absent, await reports.catch(() => []), day), teachers, (await away).ofToday)
		];
	});
