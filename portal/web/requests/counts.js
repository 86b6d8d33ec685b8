// Describes in words what a processing block covers.
import {call} from '../lib/api.js';
import {me} from '../lib/me.js';
import {join, many} from '../lib/ui.js';

/**
 * @typedef {Api.TextCount} Count
 * @typedef {Api.CoveredText} Text
 * @typedef {{counts: Count[], shared: number, inDrafts: number, missed: number, newest: Text[]}} Counted
 */

export const NAME = 'TEXT_CATEGORY_NAME',
	CONTACT = 'TEXT_CATEGORY_CONTACT',
	NOTE = 'TEXT_CATEGORY_NOTE';
/** @type {Record<string, string>} */
export const CATEGORY = {
	[NOTE]: 'Комментарии, сообщения, справки, личные задания',
	[CONTACT]: 'Телефон, адреса и пароль',
	[NAME]: 'Имя и дата рождения'
};
/** @type {Record<string, string>} */
export const REASON = {
	ERASURE_REASON_WITHDRAWN: 'Согласие отозвано',
	ERASURE_REASON_EXPIRED: 'Срок хранения вышел',
	ERASURE_REASON_UNLAWFUL: 'Записано незаконно'
};

/** @type {[string, string, string]} */
const OF_LESSON = ['запись об уроке', 'записи об уроках', 'записей об уроках'];
/** @type {Record<string, [string, string, string]>} by the event that names the texts, or else by their category */
const NOUNS = {
	CommentAdded: ['комментарий', 'комментария', 'комментариев'],
	MessageSent: ['сообщение', 'сообщения', 'сообщений'],
	HomeworkHandedIn: ['фото работы', 'фото работ', 'фото работ'],
	HomeworkSet: ['задание или имя файла', 'задания или имени файла', 'заданий или имён файлов'],
	...Object.fromEntries(['LessonHeld', 'WorkSet', 'WorkPlanned', 'NoteAdded', 'PlanSet'].map(kind => [kind, OF_LESSON])),
	SubscriptionSet: ['адрес для уведомлений', 'адреса для уведомлений', 'адресов для уведомлений'],
	phone: ['телефон', 'телефона', 'телефонов'],
	[CONTACT]: ['пароль или код', 'пароля или кода', 'паролей или кодов'],
	[NOTE]: ['справка или пояснение', 'справки или пояснения', 'справок или пояснений']
};

/**
 * The node reads all texts of the school for each block, so the blocks are counted one after another.
 * @param {({blocked: Api.EventRef} | {proposed: Api.Sent<Api.TextsBlocked>})[]} blocks
 * @returns {Promise<Counted>} without the texts that earlier acts have erased
 */
export async function count(blocks) {
	/** @type {Counted} */
	const all = {counts: [], shared: 0, inDrafts: 0, missed: 0, newest: []};
	for (const block of blocks) {
		const {counts = [], shared = 0, inDrafts = 0, missed = 0, newest = []} = await call('CountTexts', {...block, actor: {role: me.role}});
		all.counts.push(...counts.map(c => ({...c, texts: c.texts - (c.erasedBefore || 0)})));
		all.shared += shared;
		all.inDrafts += inDrafts;
		all.missed += missed;
		all.newest.push(...newest);
	}
	return all;
}

/** @param {Count | Text} of */
export const nounOf = ({kind = '', category}) =>
	category === CONTACT && kind.startsWith('Person') ? NOUNS.phone : NOUNS[kind] || NOUNS[category];

/** @param {Count[]} counts */
export const total = counts => counts.reduce((sum, c) => sum + c.texts, 0);

/** «14 комментариев, 9 сообщений» @param {Count[]} counts */
export function countsText(counts) {
	const phrases = [...new Set(Object.values(NOUNS))].map(noun => {
		const sum = total(counts.filter(c => nounOf(c) === noun));
		return sum > 0 && many(sum, ...noun);
	});
	// A name counts as one item, although it is stored as four texts.
	const name = total(counts.filter(c => c.category === NAME)) > 0 && 'имя и дата рождения';
	return join([...phrases, name]) || 'таких текстов нет';
}

/** Describes the texts that no erasure can remove. @param {Counted} counted */
export function keptText({shared, inDrafts, missed}) {
	const more = (/** @type {number} */ n, /** @type {string} */ why) => (n > 0 ? ` Ещё ${many(n, 'текст', 'текста', 'текстов')} ${why}.` : '');
	return (
		more(shared, 'уничтожить не получится: они записаны и о другом человеке') +
		more(inDrafts, 'можно только скрыть: эти темы, задания и имена файлов внесены в неизменяемую часть записей') +
		more(missed, 'на личных страницах ученика прежняя версия журнала не находит: после её обновления скройте и уничтожьте тексты ещё раз')
	);
}

/**
 * Describes what none of these blocks covers.
 * @param {{categories?: string[]}[]} blocks
 * @param {boolean} isPupil false: the person may be a guardian or of the staff, who have no marks
 */
export function whatStays(blocks, isPupil) {
	const kept = isPupil ? 'отметки и пропуски' : 'остальные записи';
	return blocks.some(b => b.categories?.includes(NAME))
		? `${kept[0].toUpperCase()}${kept.slice(1)}, но уже без имени.`
		: `Имя${isPupil ? ',' : ' и'} ${kept}: школа обязана хранить журнал.`;
}
export const NOT_REACHED =
	'Распечатки, выгрузки, уже отправленные письма, приказы, имена в темах, заданиях и файлах для класса. ' +
	'На устройствах без сети тексты останутся, пока журнал там не выйдет в сеть.';
