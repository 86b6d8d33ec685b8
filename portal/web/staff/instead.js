// «Замена» for several days: one teacher takes the lessons of another, or her whole pages.
import {addDays, dayText, today} from '../lib/dates.js';
import {line} from '../lib/form.js';
import {me, school, teachers} from '../lib/me.js';
import {employed, pagesOf} from '../lib/staff.js';
import {choice, h, select} from '../lib/ui.js';
import {freeFor, lessonsOf, substituteField, warnOnce} from './substitute.js';

/** @typedef {import('../lib/staff.js').Json} Json */
/** @typedef {{absent: string, substitute: string, fromDay: number, toDay: number}} Substitution */
/** @typedef {{events: Json[], notes: unknown[]}} Outcome */

// From so many days on a substitute will probably have to give final marks.
const LONG_DAYS = 14;
const WAYS = {free: 'уроки, когда свободен', all: 'все уроки, вместе со своими', pages: 'страницы с итоговыми отметками'};

/** Both are teachers of the pages for these days, and the absent one is not missed. @param {Substitution} asked @returns {Promise<Outcome>} */
async function givePages({absent, substitute, fromDay, toDay}) {
	const days = [fromDay, ...school.years.map(y => y.firstDay).filter(day => fromDay < day && day <= toDay)],
		all = (await Promise.all(days.map(day => pagesOf(absent, day)))).flat(),
		pages = new Set(all.filter(p => !p.teachers.some((/** @type {Json} */ t) => t.person === substitute)).map(p => p.page));
	if (!pages.size) throw Error(all.length ? 'В первый из этих дней страницы уже у этого учителя.' : 'В эти дни у учителя нет страниц.');
	const posts = [...pages].map(page => ({teachingAssigned: {teacher: substitute, page, fromDay, toDay}})),
		away = /** @type {Json} */ (me).level > 8 ? [{day: fromDay, staffAway: {person: absent, fromDay, toDay}}] : [];
	return {events: [...posts, ...away], notes: [h('p', `Страницы переданы по ${dayText(toDay)}.`)]};
}

/** @param {Substitution} asked @param {boolean} takesAll @param {ReturnType<typeof warnOnce>} warn @returns {Promise<Outcome>} */
async function giveLessons(asked, takesAll, warn) {
	const {absent, substitute, fromDay, toDay} = asked;
	if (toDay >= addDays(fromDay, LONG_DAYS))
		warn(`Замена не даёт ставить отметки за четверть. Для долгой замены выберите «${WAYS.pages}». Если они не нужны, нажмите ещё раз.`);
	// Who has a lesson already, or has held it, keeps it.
	const kept = (/** @type {Json} */ l) => (+l.lesson ? 'Урок уже записан' : +l.substitute && l.substitute !== absent && 'Замена уже была'),
		text = (/** @type {Json} */ l) => `${kept(l) || 'Без замены'}: ${dayText(l.day)}, ${l.slot}-й, ${l.page.className}, ${l.page.subjectName}`,
		missed = await lessonsOf(absent, fromDay, toDay),
		open = missed.filter(l => !kept(l));
	if (!missed.length) return {events: [{day: fromDay, substitutionSet: asked}], notes: []};
	if (!open.length) throw Error(missed.slice(0, 10).map(text).join('. '));
	const taken = takesAll ? open : await freeFor(substitute, open, warn);
	return {
		events: taken.map(({day, slot, page}) => ({day, substitutionSet: {...asked, fromDay: day, toDay: day, page: page.page, slot}})),
		notes: missed.filter(l => !taken.includes(l)).map(l => h(kept(l) ? 'p' : 'p.warn', text(l)))
	};
}

/** @param {{day: number}[]} days the fields of the first and the last @param {(...text: unknown[]) => unknown} say what was recorded */
export default async function instead([from, to], say) {
	const [own, staff] = await Promise.all([teachers(), employed(today())]),
		absent = choice(own),
		who = substituteField(staff),
		way = select(Object.entries(WAYS)),
		warn = warnOnce();
	/** @type {Outcome} */
	let outcome;
	async function build() {
		const [substitute, ...registration] = await who.read(),
			asked = {absent: absent.value, substitute, fromDay: from.day, toDay: to.day};
		if (asked.absent === substitute) throw Error('Выберите двух разных учителей.');
		if (to.day > from.day + 10000) throw Error('Замена не бывает дольше года. Проверьте последний день.');
		outcome = await (way.value === 'pages' ? givePages(asked) : giveLessons(asked, way.value === 'all', warn));
		return ['Замена', ...registration, ...outcome.events];
	}
	const fields = {'Кого нет': absent, 'Кто ведёт': who.el, С: from, По: to, 'Что передать': way};
	return line(fields, 'Записать', build, () => say('Замена записана.', outcome.notes));
}
