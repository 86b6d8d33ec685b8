// All that the head can do with the data of one person, and the search for that person.
import {call} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {ROLE, classOf} from '../lib/me.js';
import {about} from '../lib/store.js';
import {choice, dayField, field, fill, fullName, go, h, join, select} from '../lib/ui.js';
import {NAME, NOT_REACHED, whatStays} from './counts.js';
import {extractButton} from './extract.js';
import {askersOf} from './family.js';
import {hideForm} from './hide.js';
import {ERASE, SEE} from './lists.js';
import {card, facts, opener} from './parts.js';
import readers from './readers.js';

const FOUND_AT_MOST = 20;
// What the written request asks for, by its name in the event.
const WISHES = {
	'Показать данные': {requestKind: SEE},
	'Удалить данные: согласие отозвано': {requestKind: ERASE, reason: 'ERASURE_REASON_WITHDRAWN'},
	'Удалить данные: срок хранения вышел': {requestKind: ERASE, reason: 'ERASURE_REASON_EXPIRED'},
	'Удалить данные: записаны незаконно': {requestKind: ERASE, reason: 'ERASURE_REASON_UNLAWFUL'}
};

/** @param {Api.Person} p */
const rolesOf = ({grants = []}) =>
	join([...new Set(grants.map(g => join([ROLE[g.role], g.role === 'ROLE_PUPIL' && classOf(g.classId).name], ' ')))]) ||
	'без роли';

export function find() {
	let turn = 0;
	const found = h('div', {role: 'status'}),
		input = h('input', {type: 'search', maxlength: 100, oninput: look});
	async function look() {
		const mine = ++turn,
			surname = input.value.trim(),
			line = (/** @type {Api.Person} */ p) =>
				h('li', h('a', {href: `#/requests/person/${p.person}`}, fullName(p)), ' ', h('span.dim', rolesOf(p)));
		try {
			const {persons = [], nextToken} = surname ? await call('ListPersons', {surname, limit: FOUND_AT_MOST}) : {};
			if (mine !== turn) return;
			fill(
				found,
				h('ul.found', persons.map(line)),
				nextToken && h('p.dim', 'Это не все. Допишите имя.'),
				surname && !persons.length && 'Никого не нашлось.'
			);
		} catch (error) {
			if (mine === turn) fill(found, h('p.bad', /** @type {Error} */ (error).message));
		}
	}
	return card('О ком запрос', false, h('div.inset', field('Фамилия ученика, родителя или сотрудника', input), found));
}

/** @param {string} person @param {string[][]} askers @param {() => void} back */
const paperForm = (person, askers, back) =>
	form({
		fields: {
			'Что просят': choice(Object.keys(WISHES).map(wish => [wish, wish])),
			Заявитель: choice(askers, askers.length === 1 && askers[0][0]),
			'Когда получен': dayField(today()),
			'Входящий номер или пометка': h('input', {maxlength: 200})
		},
		build: (
			/** @type {keyof WISHES} */ wish,
			/** @type {string} */ requester,
			/** @type {number} */ day,
			/** @type {string} */ text
		) => ['Запрос о данных', {day, dataRequested: {person, requester, ...WISHES[wish], textPart: about(requester, text)}}],
		then: () => go('requests'),
		back
	});

/** @param {string} id */
export async function personCards(id) {
	const answer = await call('GetPerson', {person: id}),
		{person} = answer.person,
		name = fullName(answer.person),
		guardians = await askersOf(answer),
		isPupil = !!answer.facts?.some(({event}) => 'pupilEnrolled' in event),
		reader = select([['', 'Самого человека'], ...guardians], {}, guardians[0]?.[0]),
		paper = (/** @type {() => void} */ back) => paperForm(person, [...guardians, [person, `${name}, о себе`]], back),
		hide = (/** @type {() => void} */ back) => hideForm([{person, name}], {then: () => go('requests'), back});
	return [
		card(
			name,
			h('span.dim', rolesOf(answer.person)),
			h(
				'div.inset',
				h('p', 'Если запрос пришёл на бумаге, запишите его: журнал будет следить за сроком.'),
				opener({'Записать запрос': paper})
			),
			h(
				'div.inset',
				h('p', 'В выписке все записи журнала об этом человеке; фото и файлы в ней только названы. Прочитайте её, прежде чем выдать.'),
				guardians.length > 0 && field('Выписка для', reader),
				h(
					'div.buttons',
					extractButton({person, personName: name}, () => reader.value || undefined)
				)
			),
			readers(person)
		),
		card(
			'Скрыть и уничтожить',
			false,
			h(
				'div.inset',
				facts({Остаётся: whatStays(answer.person.nameState ? [{categories: [NAME]}] : [], isPupil), 'Не затронет': NOT_REACHED}),
				opener({'Выбрать, что скрыть': hide})
			)
		)
	];
}
