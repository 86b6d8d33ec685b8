// Two cards of one person: the search for the second one, what a merge would change, and how the head takes it back.
import {button, fill, fullName, h, join, many, small} from '../lib/ui.js';
import {dayInput, today} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {form} from '../lib/form.js';
import {about} from '../lib/store.js';
import {classOf, me, school} from '../lib/me.js';
import {told, what} from './names.js';
import {birthDay} from './repair.js';

/** @typedef {import('./repair.js').Person} Person */
/** @typedef {import('./repair.js').Card} Card */

const FOUND_MAX = 8,
	LOCKED_SHOWN = 5;
/** @param {Person} p */
const born = p => p.birthDate && `${dayInput(birthDay(p))}\u00a0г.\u00a0р.`;
/** @param {Person} p */
const isPupil = p => p.grants?.some(g => g.role === 'ROLE_PUPIL');
/**
 * A pupil is not offered as a duplicate of an adult. A person without a role today may be either.
 * @param {Person} a
 * @param {Person} b
 */
const mayBeOne = (a, b) => !a.grants || !b.grants || isPupil(a) === isPupil(b);
/** @param {string} id */
function periodName(id) {
	/** @type {{period: string, name: string}[]} */
	const periods = school.periods;
	return periods.find(p => p.period === id)?.name || 'прошлый год';
}
/**
 * @param {string} title
 * @param {any[]} lines
 */
const listed = (title, lines) =>
	lines.length > 0 && [
		h('h4', title),
		h(
			'ul',
			lines.map(line => h('li', line))
		)
	];

/**
 * A deputy opens signed pages in the same entry, until the end of today.
 * @param {Api.PagePeriod[]} locked
 * @param {string} why
 */
function unlocking(locked, why) {
	const names = locked.map(l => `${l.page.className}, ${l.page.subjectName}, ${periodName(l.period)}`),
		rest = names.length - LOCKED_SHOWN,
		may = me.role !== 'ROLE_SECRETARY',
		next = may
			? 'Журнал откроет их до конца дня. Потом их нужно подписать снова.'
			: 'Открыть их может завуч или директор. Попросите их объединить карточки.';
	return {
		isBarred: locked.length > 0 && !may,
		text: locked.length > 0 && [
			listed('Подписанные страницы', rest > 1 ? [...names.slice(0, LOCKED_SHOWN), `и ещё ${rest}`] : names),
			h('p.warn', next)
		],
		events: locked.map(({page: {page}, period}) => ({
			unlockGranted: {page, period, toDay: today(), reasonPart: about(me.person, why)}
		}))
	};
}

/** @param {Api.PreviewMergeResponse} seen */
function changes({marks = 0, finalMarks = 0, absences = 0, sharedCells, passwordEnds, classId = ''}) {
	const brought = join([
			marks && many(marks, 'отметка', 'отметки', 'отметок'),
			finalMarks && many(finalMarks, 'итоговая отметка', 'итоговые отметки', 'итоговых отметок'),
			absences && many(absences, 'пропуск', 'пропуска', 'пропусков')
		]),
		cells = sharedCells && many(sharedCells, 'клетке', 'клетках', 'клетках');
	return [
		brought ? `Из второй карточки перейдут: ${brought}.` : 'Во второй карточке нет отметок и пропусков.',
		cells && `В ${cells} окажется по две отметки. Обе войдут в среднюю, лишнюю может убрать учитель.`,
		classOf(classId).name && `Класс: ${classOf(classId).name}.`,
		passwordEnds && 'Пароль или код второй карточки перестанет действовать.'
	].filter(Boolean);
}

/**
 * @param {Person} kept
 * @param {Person} dropped
 * @param {Card} card
 */
async function preview(kept, dropped, card) {
	const ids = {person: kept.person, dropped: dropped.person};
	/** @type {Api.PreviewMergeResponse} */
	const seen = await call('PreviewMerge', ids);
	const {gains = [], losses = [], twoFinalMarks = [], locked = []} = seen,
		locks = unlocking(locked, 'Объединение двух карточек одного ученика');
	/** @param {Person} p */
	const who = p => [h('b', fullName(p)), h('span.dim', join([what(p), born(p)]))];
	/** @type {Record<string, string>} */
	const cards = {[kept.person]: 'отметки первой карточки', [dropped.person]: 'отметки второй карточки'};
	/** @param {Api.DiaryAccess} a */
	const access = a => [h('b', a.readerName), ` – ${cards[a.pupil] || `дневник: ${a.pupilName}`}`];
	const swap = h('button.small', {type: 'button', onclick: () => preview(dropped, kept, card)}, 'Поменять местами');
	const kids = h(
		'div.merge',
		h('h4', 'Первая карточка: она останется'),
		h('p.who', who(kept)),
		h('h4', 'Вторая карточка: она войдёт в первую'),
		h('p.who', who(dropped)),
		h('p', swap),
		kept.birthDate &&
			dropped.birthDate &&
			kept.birthDate !== dropped.birthDate &&
			h('p.warn', 'Даты рождения разные. Убедитесь, что это один человек.'),
		listed('Что изменится', changes(seen)),
		listed('Кто получит доступ', gains.length ? gains.map(access) : ['Никто.']),
		listed('Кто потеряет доступ', losses.map(access)),
		twoFinalMarks.length > 0 && [
			listed(
				'Итоговая отметка стоит в обеих карточках',
				twoFinalMarks.map(two => `${two.subjectName}, ${periodName(two.period)}`)
			),
			h('p.warn', 'Сначала попросите учителя убрать одну из двух.')
		],
		locks.text,
		h('p.dim', 'Разъединить карточки может только директор.')
	);
	const title = 'Объединить две карточки?';
	if (locks.isBarred || twoFinalMarks.length) {
		card.put(h('div.whole', h('h3', title), kids, h('p.choice', button('Понятно', card.back))));
		return;
	}
	card.put(
		form({
			title,
			kids,
			go: locked.length ? 'Открыть страницы и объединить' : 'Объединить',
			build: () => [`Объединить карточки: ${fullName(kept)}`, ...locks.events, {personsMerged: ids}],
			then: () => card.open(kept.person, 'Карточки объединены.'),
			back: card.back
		})
	);
}

/**
 * Asks for the second card of this person.
 * @param {Person} p
 * @param {Card} card
 */
export function merge(p, card) {
	const found = h('ul.twins'),
		problem = h('p.bad', {role: 'alert'}),
		input = /** @type {HTMLInputElement} */ (h('input', {type: 'search', value: p.surname || '', oninput: search}));
	/** @param {Error} error */
	const fail = error => fill(problem, error.message);
	/**
	 * The card that is in a class, or has a role, is usually the one to keep.
	 * @param {Person} other
	 */
	const choose = other => (!p.grants && other.grants ? preview(other, p, card) : preview(p, other, card));
	/** @param {Person} other */
	const offer = async other =>
		h(
			'li',
			h('span', join([isPupil(other) ? `${fullName(other)}, ${what(other)}` : await told(other), born(other)])),
			small('Выбрать', () => choose(other).catch(fail))
		);
	async function list() {
		const surname = input.value.trim();
		/** @type {{persons?: Person[]}} */
		const {persons = []} = surname ? await call('ListPersons', {surname, limit: 100}) : {};
		// Those with the same given name are most likely the duplicate.
		const others = persons
				.filter(x => x.person !== p.person && mayBeOne(p, x))
				.sort((a, b) => +(b.givenName === p.givenName) - +(a.givenName === p.givenName)),
			offers = await Promise.all(others.slice(0, FOUND_MAX).map(offer));
		if (surname !== input.value.trim()) return;
		const rest = others.length > FOUND_MAX ? 'Есть и другие: допишите имя.' : !others.length && 'Других карточек с таким именем нет.';
		fill(found, offers, rest && h('li.dim', rest));
	}
	function search() {
		fill(problem);
		list().catch(fail);
	}
	card.put(
		h(
			'div.whole',
			h('h3', 'Объединить с двойником'),
			h('label.field', h('span', 'Фамилия и имя во второй карточке'), input),
			found,
			problem,
			h('p.choice', button('Отмена', card.back))
		)
	);
	search();
}

/**
 * Asks the head before a merge is voided.
 * @param {Person} p
 * @param {NonNullable<Person['merged']>[number]} dropped
 * @param {Card} card
 */
export async function unmerge(p, dropped, card) {
	/** @type {Api.PreviewMergeResponse} */
	const {locked = []} = await call('PreviewMerge', {person: p.person, dropped: dropped.person});
	const locks = unlocking(locked, 'Отмена объединения карточек'),
		{ref, event} = dropped.merge,
		voided = {day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}};
	card.put(
		form({
			title: `Вернуть отдельную карточку: ${fullName(dropped)}?`,
			kids: h(
				'div.merge',
				h('p.then', 'К ней вернутся её прежние отметки, родные и пароль. Записанное после объединения останется здесь.'),
				locks.text
			),
			go: locked.length ? 'Открыть страницы и разъединить' : 'Разъединить',
			build: () => [`Разъединить карточки: ${fullName(p)}`, ...locks.events, voided],
			then: () => card.open(p.person, 'Карточки снова отдельные.'),
			back: card.back
		})
	);
}
