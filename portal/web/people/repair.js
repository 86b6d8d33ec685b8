// Corrects mistakes on a person's card: a name, a date of birth, a telephone, a person added in error, and the name of a class.
import {LEVEL_OF_FAMILIES, LEVEL_OF_PROMISES, LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {button, fullName, h, words} from '../lib/ui.js';
import {dayInput, parseDay, today} from '../lib/dates.js';
import {about, nothingAbout} from '../lib/store.js';
import {form} from '../lib/form.js';
import {me, refresh, school} from '../lib/me.js';
import {readPhone} from '../lib/phone.js';

/**
 * @typedef {Api.Person} Person
 */
/**
 * @typedef {object} Card What a repair needs of the card that shows it.
 * @property {(...kids: any[]) => void} put Shows this form.
 * @property {() => void} back Takes the form away.
 * @property {(person: string, note?: string) => Promise<void>} open Reads this person's card anew.
 * @property {(note: string) => void} close Leaves the card of a person who is gone.
 * @property {string} [renamedIndex] The entry before which the person had another name.
 */

const OLDEST_YEAR = 1900;
/** @param {Person} p */
export const birthDay = p => +(p.birthDate || '').replaceAll('-', '');

/**
 * An empty field clears what the journal has.
 * @param {Person} p
 * @param {string} text
 * @param {string} [was]
 */
const part = (p, text, was = '') => (text === was ? undefined : about(p.person, text) || nothingAbout(p.person));

/**
 * Every part is recorded, so that the name stays whole if the head hides the earlier ones.
 * @param {Person} p
 * @param {string[]} name The surname, the given name and the patronymic.
 */
function wholeName(p, ...name) {
	const [surnamePart, givenNamePart, patronymicPart] = name.map(text => about(p.person, text) || nothingAbout(p.person));
	return {person: p.person, surnamePart, givenNamePart, patronymicPart};
}

/**
 * @param {Person} p
 * @param {Card} card
 */
function rename(p, card) {
	const fields = {
		Фамилия: words(100, {value: (!p.nameState && p.surname) || ''}),
		Имя: words(100, {value: p.givenName || ''}),
		Отчество: h('input', {maxlength: 100, value: p.patronymic || ''})
	};
	/** @param {string[]} typed */
	const build = (...typed) => {
		const [surname, given, patronymic] = typed.map(text => text.normalize('NFC').replace(/\s+/g, ' '));
		if (!surname || !given) throw Error('Напишите фамилию и имя.');
		const personUpdated = wholeName(p, surname, given, /^[-–—]$/.test(patronymic) ? '' : patronymic);
		return [`Исправить имя: ${fullName(p)}`, {personUpdated}];
	};
	const kids = h('p.then', 'Если отчества нет, оставьте поле пустым.');
	card.put(form({title: 'Исправить имя', fields, kids, build, then: () => card.open(p.person), back: card.back}));
}

/**
 * The block covers the earlier entries with all their parts. So what must stay is recorded again.
 * @param {Person} p
 * @param {Card} card
 */
function hideFormerName(p, card) {
	const personUpdated = {
			...wholeName(p, p.surname || '', p.givenName || '', p.patronymic || ''),
			birthDatePart: about(p.person, p.birthDate || '') || nothingAbout(p.person)
		},
		textsBlocked = {person: p.person, categories: ['TEXT_CATEGORY_NAME'], beforeIndex: card.renamedIndex, reason: 'ERASURE_REASON_EXPIRED'};
	card.put(
		form({
			title: 'Скрыть прежнее имя?',
			kids: h(
				'p.then',
				`Нынешнее имя, ${fullName(p)}, останется. `,
				'Прежнее имя исчезнет из распечаток, отчётов и истории. На подписанных страницах будет пометка «имя изменено». ',
				'Вернуть прежнее имя или уничтожить его можно на экране «Запросы о данных».'
			),
			go: 'Скрыть прежнее имя',
			build: () => [`Скрыть прежнее имя: ${fullName(p)}`, {personUpdated}, {textsBlocked}],
			then: () => card.open(p.person, 'Прежнее имя скрыто.'),
			back: card.back
		})
	);
}

/**
 * @param {string} text
 * @returns {string} As the journal stores it: 2015-03-07.
 */
function readBirthDate(text) {
	if (!text) return '';
	// A two-digit year is ambiguous: it could be a child's or a grandmother's.
	const day = /\d{4}\.?$/.test(text) ? parseDay(text) : 0;
	if (!day) throw Error('Напишите дату с полным годом: 07.03.2015');
	if (day > today() || day < OLDEST_YEAR * 10000) throw Error('Проверьте год рождения.');
	return String(day).replace(/(....)(..)(..)/, '$1-$2-$3');
}

/**
 * @param {Person} p
 * @param {Card} card
 */
function setBirthDate(p, card) {
	const input = h('input', {maxlength: 11, inputmode: 'numeric', placeholder: 'дд.мм.гггг', value: dayInput(birthDay(p))});
	/** @param {string} text */
	const build = text => {
		const birthDatePart = part(p, readBirthDate(text), p.birthDate);
		if (!birthDatePart) throw Error('В журнале уже записано так.');
		return [`Дата рождения: ${fullName(p)}`, {personUpdated: {person: p.person, birthDatePart}}];
	};
	const fields = {'Дата рождения': input};
	card.put(form({title: 'Исправить дату рождения', fields, build, then: () => card.open(p.person), back: card.back}));
}

/**
 * @param {Person} p
 * @param {Omit<Card, 'close'>} card
 */
export function setPhone(p, card) {
	/** @param {string} text */
	const build = text => {
		const phonePart = part(p, text && readPhone(text), p.phone);
		if (!phonePart) throw Error('В журнале уже записано так.');
		return [`Телефон: ${fullName(p)}`, {personUpdated: {person: p.person, phonePart}}];
	};
	const fields = {Телефон: h('input', {type: 'tel', maxlength: 40, value: p.phone || ''})},
		kids = h('p.then', 'Чтобы убрать номер из карточки, оставьте поле пустым.');
	card.put(form({title: `Телефон: ${fullName(p)}`, fields, kids, build, then: () => card.open(p.person), back: card.back}));
}

/**
 * @param {Person} p
 * @param {Card} card
 */
function remove(p, card) {
	card.put(
		form({
			title: `Удалить карточку: ${fullName(p)}?`,
			kids: h(
				'p.then',
				'Человек исчезнет из всех списков, вместе с зачислением, связями с родными и кодом входа. Это нельзя отменить. ',
				'Карточку с отметками, пропусками или сообщениями журнал не удалит.'
			),
			go: 'Удалить карточку',
			no: 'Не удалять',
			build: () => [`Удалить карточку: ${fullName(p)}`, {personRemoved: {person: p.person}}],
			then: () => card.close(`Карточка удалена: ${fullName(p)}.`),
			back: card.back
		})
	);
}

/**
 * @param {Person} p
 * @param {Card} card
 * @param {number} level The feature level of the journal.
 * @param {boolean} isGuardian Also a restricted one, or that of a child who comes later.
 * @returns {HTMLElement[]} The buttons of all repairs that this journal knows.
 */
export function repairs(p, card, level, isGuardian) {
	const isStaff = p.grants?.some(g => g.role !== 'ROLE_PUPIL' && g.role !== 'ROLE_GUARDIAN');
	const merge = async () => (await import('./merge.js')).merge(p, card);
	const mayHide = level >= LEVEL_OF_FAMILIES && me.role === 'ROLE_HEAD' && card.renamedIndex && !p.nameState;
	return [
		button('Исправить имя', () => rename(p, card)),
		...(mayHide ? [button('Скрыть прежнее имя', () => hideFormerName(p, card))] : []),
		button('Исправить дату рождения', () => setBirthDate(p, card)),
		...(level >= LEVEL_OF_SIGNATURES && (isGuardian || p.phone) ? [button('Указать телефон', () => setPhone(p, card))] : []),
		...(level >= LEVEL_OF_PROMISES ? [button('Объединить с двойником', merge)] : []),
		...(level >= LEVEL_OF_PROMISES && !isStaff ? [button('Удалить карточку', () => remove(p, card))] : [])
	];
}

// Latin letters that look like Russian ones.
const LATIN = 'ABCEHKMOPTXY',
	RUSSIAN = 'АВСЕНКМОРТХУ';

/**
 * @param {string} classId
 * @param {() => void} then Is called when the school has been read anew.
 * @returns {HTMLElement} The form for another letter of a class.
 */
export function renameClass(classId, then) {
	const all = school.classes;
	const {name, day, ref, ...formed} = all.filter(c => c.classId === classId)[0];
	/** @param {string} text */
	const build = text => {
		const [, grade, typed] = /^(\d*)[\s«"-]*(.*?)[»"]?$/.exec(text) || [];
		if (grade && +grade !== formed.grade) throw Error('Номер класса менять нельзя. Переведите учеников в другой класс.');
		const letter = typed.length === 1 ? RUSSIAN[LATIN.indexOf(typed.toUpperCase())] || typed.toUpperCase() : typed;
		if (all.some(c => c.name === `${formed.grade}${letter}`)) throw Error(`Класс ${formed.grade}${letter} уже есть.`);
		return [`Переименовать класс ${name}`, {day, replaces: ref, classFormed: {...formed, letter}}];
	};
	return form({
		fields: {'Новое название': words(20, {value: name})},
		kids: h('p.then', 'Ученики, отметки и расписание останутся на месте. Новое название будет и на прежних страницах. На подписанных распечатках будут оба.'),
		go: 'Переименовать',
		build,
		then: () => refresh().then(then)
	});
}
