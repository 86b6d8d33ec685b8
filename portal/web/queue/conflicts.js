// The question about facts that contradict the journal: it shows both values, and the teacher chooses.
import {dayText, when} from '../lib/dates.js';
import * as store from '../lib/store.js';
import {fill, h, initials, join} from '../lib/ui.js';
import {capital, wordsOf} from './facts.js';
import {eventsOf} from './join.js';
import {byLesson, conflicts} from './refusals.js';
import {choose, recheck} from './resend.js';

/** @import {Entry} from '../lib/store.js' */
/** @typedef {{side: 'theirs' | 'mine' | 'both', text?: string}} Answer */

/** The user's ticks, by entry id. The list is redrawn whenever something is sent. @type {Map<string, Answer>} */
const answers = new Map();
/** @type {Record<string, string>} */
const NOUN = {
	lessonHeld: 'тему',
	attendanceTaken: 'перекличку',
	homeworkSet: 'задание',
	workSet: 'вес',
	workPlanned: 'работу',
	commentAdded: 'комментарий'
};
/** @param {string} kind */
const isMark = kind => !NOUN[kind];

/** The words of a text, in bold those that the other one lacks. @param {string} text @param {string} other */
function stressed(text, other) {
	const words = new Set(other.split(/[\s,.;]+/));
	return text.split(/([\s,.;]+)/).map((word, i) => (i % 2 || words.has(word) ? word : h('b', word)));
}
/** Describes what the button will do to this entry. @param {Entry} entry */
function deed(entry) {
	const {kind, myText, theirText} = entry.conflict,
		side = answers.get(entry.id)?.side;
	if (!isMark(kind)) return `${NOUN[kind]} ${side === 'theirs' ? 'оставить' : side === 'both' ? 'соединить' : myText ? 'заменить' : 'убрать'}`;
	if (side === 'theirs') return theirText ? `оставить ${theirText}` : 'оставить без отметки';
	return !myText ? `убрать ${theirText}` : theirText ? `исправить ${theirText} на ${myText}` : `поставить ${myText}`;
}

/** @param {Entry} entry @param {() => void} changed */
function question(entry, changed) {
	const {kind, title, theirs, myText, theirText, author} = entry.conflict,
		mine = eventsOf(entry)[0].homeworkSet,
		joined = mine && theirs && join([wordsOf(theirs), wordsOf(mine)], '\n'),
		text = h('textarea', {rows: 3, required: true, maxlength: 2000, 'aria-label': 'Задание', value: answers.get(entry.id)?.text ?? joined ?? ''}),
		note = h('small');
	function show() {
		const side = answers.get(entry.id)?.side;
		text.hidden = text.disabled = side !== 'both';
		fill(note, side === 'mine' && isMark(kind) && theirText && `В дневнике уже стоит ${theirText}. Семья увидит исправление.`);
	}
	/** @type {(side: Answer['side'], value: unknown, ...origin: unknown[]) => Node} */
	function option(side, value, ...origin) {
		const onchange = () => {
			answers.set(entry.id, {side, text: text.value});
			show();
			changed();
		};
		return h(
			'label.option',
			h('input', {type: 'radio', name: entry.id, checked: answers.get(entry.id)?.side === side, onchange}),
			h('span', value, origin.length > 0 && h('small', join(origin, '. ')))
		);
	}
	text.addEventListener('input', () => answers.set(entry.id, {side: 'both', text: text.value}));
	show();
	const since = capital(join([author && initials(author), theirs?.recordedAtMs && when(+theirs.recordedAtMs)]));
	return h(
		'fieldset',
		h('legend', title),
		option('theirs', theirText ? stressed(theirText, myText) : h('b', 'Убрано'), 'Сейчас в журнале', since),
		option('mine', myText ? stressed(myText, theirText) : h('b', 'Убрать'), 'Не записано', join(['Это устройство', entry.at && when(entry.at)])),
		typeof joined === 'string' && [option('both', 'Соединить и поправить…'), text],
		note
	);
}

/** @param {Entry[]} group the conflicts of one lesson */
function lessonForm(group) {
	const [{conflict, events, slot}] = group,
		chosen = () => group.filter(entry => answers.has(entry.id)),
		go = h('button.go'),
		isShared = group.some(entry => entry.conflict.author);
	function changed() {
		const deeds = chosen().map(deed);
		go.disabled = !deeds.length;
		fill(go, !deeds.length ? 'Выберите верное' : deeds.length > 3 ? 'Записать выбранное' : capital(deeds.join(', ')));
	}
	/** @param {Event} e */
	async function onsubmit(e) {
		e.preventDefault();
		go.disabled = true;
		for (const entry of chosen()) {
			const {side, text} = /** @type {Answer} */ (answers.get(entry.id));
			if (side !== 'theirs') await choose(entry, side === 'both' ? text : undefined);
			else if (await recheck(entry)) await store.dismiss(entry);
		}
	}
	changed();
	return h(
		'form.conflict',
		{onsubmit},
		h('h3', conflict.page, ' ', h('span.dim', join([dayText(events[0].day), slot && `${slot}-й урок`]))),
		h('p', isShared ? 'Здесь писал и другой учитель.' : 'Здесь писали и с другого устройства.', ' Пока вы не выбрали, действует то, что в журнале.'),
		group.map(entry => question(entry, changed)),
		h('p.acts', go)
	);
}

/** Makes one form for each lesson. The journal's value may have changed since, so it is also read again. */
export function questions() {
	for (const entry of conflicts()) recheck(entry);
	return byLesson(conflicts()).map(lessonForm);
}
