// The tasks of the head and the deputies, besides lessons without a teacher and outages. Each function gives some tasks.
import {BACKGROUND, call, link, send} from '../lib/api.js';
import {askPortal} from '../lib/attention.js';
import {addDays, dayText, spanText, today} from '../lib/dates.js';
import {LEVEL_OF_FAMILIES, LEVEL_OF_PROMISES, LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {inYear, me, school} from '../lib/me.js';
import {LONG_DAYS} from '../lib/staff.js';
import {h, join, many, pageName} from '../lib/ui.js';
import {isClosed, retakesYear} from '../lib/years.js';
import {linkTo, reopen} from './for_you.js';
import {grouped, rowsOf, twoNames} from '../lib/desk.js';
import {lackOf} from '../lib/lack.js';

/** @typedef {Promise<(import('./for_you.js').Task | false)[]>} Tasks */

// For how many days «Пропуски» shows reports, and for how many days those concerned see the rows of the register.
const [REPORT_DAYS, ACCESS_DAYS] = [28, 30];
const PAGES_NAMED = 3;
const isHead = () => me.role === 'ROLE_HEAD';

/** @returns {Tasks} */
export async function servers() {
	const {needsAttention} = await askPortal(),
		help = h('a', {href: 'help/head.html#если-серверам-нужно-внимание', target: '_blank'}, 'Подробнее');
	// If the trouble begins while this screen is open, the line under the bar reports it.
	document.querySelector('.attention')?.classList.toggle('is-task', !!needsAttention);
	return [
		needsAttention && {text: [h('b', 'Серверам журнала нужно внимание.'), ' Скажите администратору.'], link: help, due: today()}
	];
}

/** The school must telephone those families. @param {Api.FamiliesUnreached} counts */
const unreachedTask = ({changedDay, families, unreached, unsubscribed, isMailboxClosed}) => ({
	text: [
		h('b', `Изменение на ${dayText(changedDay)} дошло не до всех. `),
		`Не получили уведомления: ${many(unreached, 'семья', 'семьи', 'семей')} из ${families}. `,
		isMailboxClosed && 'Почта школы сейчас не отправляет письма, они уйдут позже. ',
		unsubscribed > 0 && `Ещё без подписки: ${unsubscribed}. `,
		'Предупредите семьи через классных руководителей.'
	],
	due: today()
});

/** Most days have no conflict, so the module is loaded only on those that have. @returns {Tasks} */
export async function conflicts() {
	if (link.state) return [];
	const answer = await call('GetTimetable', {conflicts: true, fromDay: today(), toDay: addDays(today(), LONG_DAYS - 1)}),
		list = answer.conflicts && (await import('../timetable/conflicts.js')).conflictList(answer, reopen);
	return [...(answer.unreached || []).map(unreachedTask), !!list && {text: list.el, due: list.day}];
}

/** Most heads have no request and no block, so the module is loaded only for those who have. @returns {Tasks} */
export async function dataRequests() {
	if (!isHead() || me.level < LEVEL_OF_PROMISES || link.state) return [];
	const [{requests = []}, {erasures = []}] = await Promise.all([
		call('ListRequests', {onlyOpen: true}, me.role),
		call('ListErasures', {}, me.role)
	]);
	return requests.length + erasures.length ? [(await import('../requests/reminder.js')).default(requests, erasures)] : [];
}

/** @param {string} title @param {Api.PageControl[]} pages @param {(remark: Api.OpenRemark) => unknown} is @param {string} [year] if another */
function remarkTask(title, pages, is, year) {
	const found = pages.filter(p => p.remarks?.some(is)).map(p => p.page),
		names = [...found.slice(0, PAGES_NAMED).map(pageName), found.length > PAGES_NAMED && `и ещё ${found.length - PAGES_NAMED}`],
		address = `#/journals/-/pages/${found[0]?.page}`;
	return (
		found.length > 0 && {
			text: [h('b', `${title}: `), join(names, '; ')],
			link: linkTo(year ? inYear(year, address) : address, 'К замечанию')
		}
	);
}
/** @param {Promise<Api.PageControl[]>} pages of this year @returns {Tasks} */
export const remarks = async pages => [
	remarkTask('Учитель ответил на замечание', await pages, r => r.answers),
	remarkTask('Нет ответа на замечание', await pages, r => !r.answers && r.dueDay < today())
];
/** An order may change what was signed. The comparison is costly, so a busy portal may refuse it. @param {Promise<Api.PageControl[]>} pages @returns {Tasks} */
export async function changedPages(pages) {
	if (!(await pages).some(p => p.locks)) return [];
	const {pages: compared = []} = await call('GetControl', {withChanges: true}, undefined, BACKGROUND);
	return school.periods.map(({period, name}) => {
		const count = compared.filter(p =>
			p.locks?.some(l => l.period === period && l.changed && !l.openToDay)
		).length;
		return (
			count > 0 && {
				text: [h('b', `Изменены после подписи: ${many(count, 'страница', 'страницы', 'страниц')}.`), ` ${name}`],
				link: linkTo(`#/journals/${period}`, 'Журналы')
			}
		);
	});
}
/** The module is loaded only when something is signed. @param {Promise<Api.PageControl[]>} pages of this year @returns {Tasks} */
export async function founderPage(pages) {
	const locks = isHead() && me.level >= LEVEL_OF_FAMILIES && !link.state ? (await pages).flatMap(p => p.locks || []) : [];
	return locks.length ? [await (await import('./founder.js')).default(locks)] : [];
}
/** A class without lessons appears in no table of this screen. @param {Promise<Api.PageControl[]>} reading @returns {Tasks} */
export async function classesWithoutPages(reading) {
	const pages = await reading,
		lack = lackOf(
			'Нет ни одного предмета',
			school.classes.filter(c => !pages.some(p => p.page.className.startsWith(c.name)))
		);
	return [pages.length > 0 && today() <= school.year.lastDay && !!lack && {text: lack, link: linkTo('#/teaching', 'Нагрузка')}];
}
/** Remarks of June wait until their year is closed. @param {Promise<Api.PageControl[]>} pages of this year @returns {Tasks} */
export async function earlierRemarks(pages) {
	const last = school.years[school.years.indexOf(school.year) - 1];
	if (!last || isClosed(last)) return [];
	// The report counts those of all years, but names no page's id.
	const all = await rowsOf('remarks', {day: today()}).catch(() => null);
	if (all && all.length <= (await pages).flatMap(p => p.remarks || []).length) return [];
	const {pages: earlier = []} = await call('GetControl', {year: last.year});
	return [remarkTask(`Открыто замечание за ${last.label} год`, earlier, Boolean, last.year)];
}

/** Reads the absences that families have reported in the last weeks. @returns {Promise<Api.AbsenceReport[]>} */
export async function readReports() {
	const {reports = []} = me.level >= LEVEL_OF_SECOND_YEAR ? await call('ListAbsences', {fromDay: addDays(today(), -REPORT_DAYS)}) : {};
	return reports;
}

/** The reports that no class teacher has answered for a school day. @param {Promise<Api.AbsenceReport[]>} reports @returns {Tasks} */
export async function unansweredFamilies(reports) {
	return grouped(
		(await reports).filter(r => r.overdue),
		r => r.classId
	).map(same => ({
		text: [
			h('b', `${same[0].className}: семья сообщила о пропуске,`),
			` классный руководитель не ответил. ${same.map(r => `${twoNames(r.pupilName)}: ${spanText(r.fromDay, r.toDay)}`).join('; ')}`
		],
		link: linkTo(`#/absences/${same[0].classId}`, 'Пропуски')
	}));
}

/** @returns {Tasks} */
export async function unusualAccess() {
	const days = {from: addDays(today(), -ACCESS_DAYS), to: today()},
		rows = isHead() ? (await rowsOf('access', days)).filter(row => row.Необычное) : [],
		kinds = grouped(rows, row => row.Необычное).map(same => `${same[0].Необычное} (${same.length})`);
	return [
		rows.length > 0 && {
			text: [h('b', `Необычное в доступе за ${many(ACCESS_DAYS, 'день', 'дня', 'дней')}:`), ` ${kinds.join('; ')}`],
			link: linkTo(`#/report/access/${days.from}/${days.to}`, 'Реестр доступа')
		}
	];
}

// A list that skips all files has only the sums, and costs the node nothing.
const ALL_FILES = 2 ** 32 - 1;

/** @returns {Tasks} */
export async function roomForPhotos() {
	if (me.level < LEVEL_OF_FAMILIES || link.state) return [];
	const {fullForFamilies} = await send('FileService/ListFiles', {actor: {role: me.role}, skip: ALL_FILES}),
		text = [h('b', 'Кончилось место для файлов.'), ' Семьи не могут сдать работу или прислать справку. Попросите администратора добавить места.'];
	return [!!fullForFamilies && {text, link: linkTo('#/files', 'Файлы заданий'), due: today()}];
}

/** @returns {Tasks} */
export async function retakes() {
	const year = retakesYear();
	if (!year || link.state) return [];
	const {eachYear, forHead} = await import('../year/retakes.js');
	return /** @type {any} */ ((await eachYear(forHead, year)).flat());
}

/** @returns {Tasks} */
export async function cards() {
	const isOn = school.protection.on || school.protection.changesDay;
	return isHead() && isOn && !link.state ? [await (await import('../cards/holders.js')).default()] : [];
}
