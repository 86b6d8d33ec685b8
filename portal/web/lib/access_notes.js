// What was unusual about the person or her children in the last 30 days. It cannot be dismissed: whoever has taken the account
// would do so first. Only a new parent can be recognised, as new_parents.js says.
import {when} from './dates.js';
import {me} from './me.js';
import {isOfNewParent, newParents} from './new_parents.js';
import {fill, h} from './ui.js';

/** @type {(note: Api.AccessNote, own: string, other: string) => string} */
const whose = (note, own, other) => (note.person === me.person ? own : `${note.personName}: ${other}`);
/** @param {Api.AccessNote} note */
const linked = note => `${note.personName}: родителем записан(а) ${note.otherName}`;
/** @param {Api.AccessNote} note */
const merged = note => `Личная карточка «${note.otherName}» объединена с карточкой «${note.personName}»`;
/** @type {Record<string, (note: Api.AccessNote) => string>} */
const SENTENCES = {
	PASSWORD_REPLACED: note => whose(note, 'Ваш пароль заменён кодом входа', 'пароль заменён кодом входа'),
	PARENT_ADDED: linked,
	OWN_LINK: linked,
	LINK_VOIDED: note => `${note.personName}: отменена запись о родителе, ${note.otherName}`,
	PUPIL_RENAMED: () => 'Имя ученика изменено',
	OWN_MERGE: merged,
	RECORDS_MERGED: merged,
	CARD_REPLACED: note => whose(note, 'Ваша карточка с кодами заменена новой', 'карточка с кодами заменена новой'),
	ENTRIES_DISOWNED: note => whose(note, 'От вашего имени сказано «Это не я»', 'сказано «Это не я»')
};

/** @param {Api.AccessNote} note */
function line(note) {
	const act = note.act.replace('UNUSUAL_ACT_', ''),
		// A code from the administrator is recorded under the name of the person who gets it.
		author = act === 'PASSWORD_REPLACED' && note.authorName === note.personName ? 'администратор журнала' : note.authorName;
	return h('li', SENTENCES[act]?.(note) || 'Изменён доступ', '. ', h('small', `${when(+note.recordedAtMs)}, ${author}`));
}

const box = h('aside.access-notes', {'aria-label': 'Изменения доступа'});
addEventListener('hashchange', () => box.remove());

/** Draws the notes until the next screen opens. @param {HTMLElement} main @param {Api.AccessNote[]} notes the newest first */
export default function drawNotes(main, notes) {
	// The family's first screen has a new parent in «Ждёт вас». A parent who works at the school may never open that screen.
	const unknown = document.body.matches('.at-home') ? [] : newParents(),
		[newest, ...older] = notes.filter(note => !isOfNewParent(note) || unknown.includes(note));
	if (!newest) return;
	fill(
		box,
		h('ul', line(newest)),
		older.length ? h('details', h('summary', `Ещё ${older.length} за 30 дней`), h('ul', older.map(line))) : '',
		h('small', 'Если вы об этом не знали, скажите директору.')
	);
	main.before(box);
}
