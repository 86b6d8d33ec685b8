// Who in a pupil's family reads a letter: the boxes of a form, its sentence, and the matching fields of MessageSent.
import {call, link} from './api.js';
import {dayText} from './dates.js';
import {LEVEL_OF_FAMILIES} from './levels.js';
import {me} from './me.js';
import {h, initials, join} from './ui.js';

/** @typedef {import('./letter.js').Sentence} Sentence */
/** The readers of one pupil. They are unknown without a network, and below level 13. @typedef {Api.ListReadersResponse | undefined} Family */
/**
 * What is ticked. A draft keeps it.
 * @typedef {object} Ticked
 * @property {string[]} [guardians] Without this list, all adults are ticked.
 * @property {boolean} [forPupils]
 */

/** @type {Record<string, string>} */
const KINDS = {GUARDIAN_KIND_TRUSTEE: 'попечитель', GUARDIAN_KIND_SELF: 'совершеннолетний ученик'};

document.head.append(h('link', {rel: 'stylesheet', href: new URL('../styles/letter.css', import.meta.url)}));

/** @param {string} pupil @returns {Promise<Family>} */
export async function readFamily(pupil) {
	if (me.level < LEVEL_OF_FAMILIES || link.state) return undefined;
	return call('ListReaders', {pupil}).catch(() => undefined);
}
/** @param {Family} family */
export const adultsOf = family => (family?.readers || []).filter(reader => reader.role === 'ROLE_GUARDIAN');
/** « с 15 декабря» @param {Api.ClosedLink} [closed] */
export const sinceText = closed => (closed?.sinceDay ? ` с ${dayText(closed.sinceDay)}` : '');

/** Warns the staff of the other children about whom this parent must be told nothing. @param {{name: string, closedLinks?: Api.ClosedLink[]}} parent */
export const warningsAbout = ({name, closedLinks = []}) =>
	closedLinks.map(closed => {
		const what = closed.restricted ? 'закрыт дневник другого ребёнка' : 'больше нет связи с другим ребёнком',
			child = closed.pupilName ? ` (${closed.pupilName})` : '';
		return `${initials(name)}: ${what}${child}${sinceText(closed)}. О том ребёнке ничего не сообщайте.`;
	});

/** @param {Family} family @param {Ticked} ticked */
const tickedAdults = (family, {guardians}) => adultsOf(family).filter(adult => !guardians || guardians.includes(adult.person));

/** @param {string} name of the pupil @param {Ticked} ticked @returns {Sentence} */
function withoutNames(name, {guardians, forPupils}) {
	if (guardians) return {name: `${name} – только выбранным родителям`, note: 'Вы выбрали их раньше. Без сети их имена не видны.'};
	if (forPupils) return {name, note: 'Увидят ученик и его родители, кроме тех, кому закрыт дневник.'};
	return {name: `${name} – родителям`, note: 'Кроме тех, кому закрыт дневник. Сам ученик и другие семьи этого не увидят.'};
}
/** @param {{name: string}[]} readers @returns {Sentence} */
function withNames(readers) {
	if (!readers.length) return {lead: 'Сейчас не получит', name: 'никто', note: 'У ученика нет родителей, которым открыт дневник.'};
	return {lead: readers.length > 1 ? 'Получат' : 'Получит только', name: join(readers.map(reader => reader.name))};
}

/**
 * @param {{pupil: string, name: string}} child
 * @param {Family} family
 * @param {Ticked} ticked
 * @returns {Sentence & {to: import('./letter.js').To, adults: Api.Reader[]} | undefined} nothing if no box is ticked
 */
export function familyLetter({pupil, name}, family, ticked) {
	const adults = tickedAdults(family, ticked),
		ids = family ? adults.map(adult => adult.person) : ticked.guardians,
		isForAll = !ticked.guardians || (adults.length > 0 && adults.length === adultsOf(family).length),
		readers = ticked.forPupils ? family?.readers || [] : adults;
	if (!isForAll && !ids?.length) return undefined;
	return {
		...(family ? withNames(readers) : withoutNames(name, ticked)),
		warnings: adults.flatMap(warningsAbout),
		to: isForAll ? {pupils: [pupil], ...(ticked.forPupils && {forPupils: true})} : {guardians: ids, about: pupil},
		adults
	};
}

/** @param {Api.Reader} reader */
function aboutReader({role, guardianKind, neverSignedIn}) {
	const isPupil = role === 'ROLE_PUPIL',
		who = join([isPupil ? 'ученик' : KINDS[guardianKind] || 'родитель', neverSignedIn && 'входа в журнал ещё не было']);
	return isPupil ? `${who}. Если отметить, получат и все взрослые` : who;
}
/** @param {Api.Reader} parent */
const restrictedRow = ({name, closedLinks}) =>
	h('li.barred', h('p', h('span', name), h('span.warn', h('b', 'не получит:'), ` дневник закрыт${sinceText(closedLinks?.[0])}`)));

/**
 * @param {Api.ListReadersResponse} family
 * @param {Ticked} ticked The boxes change it.
 * @param {() => void} changed
 */
export function readerBoxes(family, ticked, changed) {
	const rows = (family.readers || []).map(reader => ({reader, box: h('input', {type: 'checkbox', oninput: () => tick(reader)})}));
	function show() {
		const adults = tickedAdults(family, ticked);
		for (const {reader, box} of rows) box.checked = reader.role === 'ROLE_PUPIL' ? !!ticked.forPupils : adults.includes(reader);
	}
	// Guardians read all that their child gets, so ticking the pupil's box ticks all the others.
	/** @param {Api.Reader} pressed */
	function tick(pressed) {
		const checked = rows.filter(row => row.box.checked).map(row => row.reader),
			adults = adultsOf(family).filter(adult => checked.includes(adult));
		ticked.forPupils = pressed.role === 'ROLE_PUPIL' && checked.includes(pressed);
		ticked.guardians = ticked.forPupils || adults.length === adultsOf(family).length ? undefined : adults.map(adult => adult.person);
		show();
		changed();
	}
	show();
	return h(
		'fieldset.addressees',
		h('legend', 'Кто получит'),
		h(
			'ul',
			rows.map(({reader, box}) => h('li', h('label', box, h('span', reader.name), h('span.dim', aboutReader(reader))))),
			(family.restricted || []).map(restrictedRow)
		)
	);
}
