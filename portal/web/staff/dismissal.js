// The forms that dismiss a person, take that back, and hire her again. «Сотрудники» and the person's card show them.
import {addDays, dayText, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me, school} from '../lib/me.js';
import {absenceOn, allAbsences, dismissalOf, isLongAbsence, officeRoles, pagesOf} from '../lib/staff.js';
import {dayField, fill, fullName, h, join, pageName} from '../lib/ui.js';

/** @typedef {{fields?: object, kids: unknown, events: (...said: any[]) => Api.NewEvent[]}} Question */

/** @param {number} day */
export const dateText = day => `${dayText(day)} ${Math.floor(day / 10000)}`;
/** @param {{fromDay: number, toDay?: number}} days */
export const daysText = ({fromDay, toDay}) => join([`с ${dateText(fromDay)}`, toDay && `по ${dateText(toDay)}`], ' ');

/** @param {Api.Person} p */
export function dismissalText(p) {
	const {lastDay, backDay, orderNumber} = /** @type {Api.StaffDismissed} */ (p.dismissal.event.staffDismissed);
	return backDay ? `Снова на работе с ${dateText(backDay)}` : join([`Последний рабочий день – ${dateText(lastDay)}`, orderNumber], '. ');
}

/** The pages that only this person teaches after the day, a line for each year. @param {Api.Person} p @param {number} lastDay */
async function lostPages(p, lastDay) {
	const long = (await allAbsences()).filter(isLongAbsence);
	const lines = school.years
		.filter(year => year.lastDay > lastDay)
		.map(async year => {
			const day = Math.max(year.firstDay, addDays(lastDay, 1)),
				stays = (/** @type {Api.PageTeacher} */ t) => t.person !== p.person && !absenceOn(long, t.person, day),
				pages = await pagesOf(p.person, day),
				names = pages.filter(page => !page.teachers?.some(stays)).map(pageName);
			return names.length > 0 && h('p.then.warn', `Без учителя в ${year.label} останутся: ${join(names, '; ')}.`);
		});
	return Promise.all(lines);
}

/** @param {Api.Person} p @returns {Question} */
function dismissing(p) {
	const lost = h('div', {role: 'status'}),
		last = dayField(today(), () => void tell());
	async function tell() {
		const {day} = last,
			lines = day ? await lostPages(p, day).catch(error => h('p.then.warn', error.message)) : '';
		if (day === last.day) fill(lost, lines);
	}
	last.el.addEventListener('input', tell);
	tell();
	const text = school.isDepartment
		? 'После этого дня сотрудник не увидит таблицу. Чтобы закрыть доступ сразу, укажите вчерашний день.'
		: 'После этого дня сотрудник не откроет и не заполнит ни одной страницы. Записанное останется. Дневник своего ребёнка не закроется.';
	return {
		fields: {'Последний рабочий день': last, Приказ: h('input', {maxlength: 60})},
		kids: [h('p.then', text), lost],
		events: (lastDay, orderNumber) => [{staffDismissed: {person: p.person, lastDay, orderNumber}}]
	};
}

/** @param {Api.Person} p @param {number} backDay 0: the person does not come back */
const withBackDay = ({dismissal: {ref, event}}, backDay) => ({
	day: event.day,
	replaces: ref,
	correctionReason: 'CORRECTION_REASON_OTHER',
	staffDismissed: {...event.staffDismissed, backDay}
});
/** @param {Api.Person} p @returns {Question} */
const hiring = p => ({
	fields: {'Первый рабочий день': dayField(Math.max(today(), addDays(dismissalOf(p)?.lastDay, 1)))},
	kids: h('p.then', 'Прежние страницы и роли не вернутся: с этого дня можно дать новые.'),
	events: backDay => [withBackDay(p, backDay)]
});
/** @param {Api.Person} p @returns {Question} */
const notHiring = p => ({kids: h('p.then', 'Прежнее увольнение снова будет действовать.'), events: () => [withBackDay(p, 0)]});
/** @param {Api.Person} p @returns {Question} */
const voiding = ({dismissal: {ref, event}}) => ({
	kids: h('p.then', 'Вернутся все страницы, классы, роли и замены. Если страницу уже отдали другому, её будут вести оба.'),
	events: () => [{day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}}]
});

/** @param {Api.Person} p @returns {Record<string, (p: Api.Person) => Question>} */
function questions(p) {
	const isOpen = me.role === 'ROLE_HEAD' || (me.role === 'ROLE_DEPUTY' && !officeRoles(p).length);
	if (!isOpen || p.person === me.person || p.nameState) return {};
	if (dismissalOf(p)) return {'Отменить увольнение': voiding, 'Принять снова': hiring};
	if ((p.dismissal?.event.staffDismissed?.backDay || 0) > today()) return {'Отменить приём': notHiring};
	return p.hadPost ? {Уволить: dismissing} : {};
}

/**
 * The actions on the person: the name of each, and the function that makes its form.
 * @param {Api.Person} p
 * @param {{then: () => unknown, back: () => unknown}} after the entry is recorded; the form is closed without one
 * @returns {[string, () => HTMLElement][]}
 */
export const staffActs = (p, {then, back}) =>
	Object.entries(questions(p)).map(([go, ask]) => [
		go,
		() => {
			if (me.level < LEVEL_OF_SECOND_YEAR)
				return h('p.warn', 'Чтобы увольнять, попросите администратора завершить обновление журнала: zhurnalctl level raise.');
			const {fields, kids, events} = ask(p),
				title = `${go}: ${fullName(p)}`;
			return form({title, go, fields, kids, then, back, build: (/** @type {any[]} */ ...said) => [title, ...events(...said)]});
		}
	]);
