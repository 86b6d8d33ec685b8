// The head blocks texts. He sees first what they are, and he can show them again until he erases them.
import {call} from '../lib/api.js';
import {addDays, dayOf, dayText, when} from '../lib/dates.js';
import {sentFile} from '../lib/file_picker.js';
import {form} from '../lib/form.js';
import {hideLink} from '../lib/hide_link.js';
import {richText} from '../lib/text.js';
import {choice, fullName, go, h, join} from '../lib/ui.js';
import {CATEGORY, CONTACT, NAME, NOTE, NOT_REACHED, REASON, count, countsText, keptText, nounOf, total} from './counts.js';
import {readWaiting} from './lists.js';
import {card, facts, later} from './parts.js';

/** @typedef {import('./counts.js').Text} Text */
/** @typedef {{person: string, name: string, chosen?: string[]}} Subject chosen: the categories that are ticked at first */

// A work may be handed in long after it was given.
const DIARY_DAYS = 365;
/** @type {Record<string, string>} */
const CAUTION = {
	[CONTACT]: 'После этого человек не сможет войти в журнал и не получит уведомлений.',
	[NAME]: 'Только когда у человека нет ни класса, ни роли. Срок хранения проверьте сами: журнал скроет имя и до его конца.'
};
export const UNANSWERED =
	'Запрос ещё ждёт ответа. Скрытого имени не увидите и вы, поэтому сначала запишите, кому и о ком отвечать.';
export const WHAT_FOLLOWS =
	'Тексты сразу пропадут у всех. Их можно вернуть, пока вы их не уничтожите, а уничтожить – через трое суток.';

/** @param {Text} one */
const isPhoto = one => one.kind === 'HomeworkHandedIn';

/** The text of a photo is only its name, so the diary must tell whose work it is. @param {string} pupil @param {Text[]} texts the newest first */
async function worksOf(pupil, texts) {
	const newest = texts.find(isPhoto);
	if (!newest || !pupil) return undefined;
	const toDay = dayOf(+newest.recordedAtMs),
		diary = await call('GetDiary', {pupil, fromDay: addDays(toDay, -DIARY_DAYS), toDay, withHandedIn: true}).catch(() => undefined);
	return diary && (diary.worksToHandIn || []);
}
/** @param {Text} one @param {Api.WorkToHandIn[]} works @param {boolean} isQuiet */
function photosOf({entryId}, works, isQuiet) {
	const work = works.find(({handedIn}) => handedIn?.[0].ref.entryId === entryId);
	if (!work) return h('p.dim', 'Сейчас этих фото в работе нет, и они не открываются.');
	const files = work.handedIn?.[0].files || [];
	return [h('p', `${work.subjectName}, задано ${dayText(work.day)}`), h('ul.files', files.map(file => sentFile(file, {isQuiet})))];
}
/**
 * The head may block texts that he may not read. The photos of a work are one entry, and are hidden together.
 * @param {string} person @param {Text[]} texts
 * @param {boolean} isList Each has a link, and a photo waits for a press, because «Кто читал» shows each opening.
 */
async function quotes(person, texts, isList) {
	const works = await worksOf(person, texts),
		shown = texts.filter((one, i) => !isPhoto(one) || one.entryId !== texts[i - 1]?.entryId);
	return shown.map(one => {
		const link = isList && hideLink({ref: one, pupil: person}, 'Скрыть только это'),
			caption = h('small', join([nounOf(one)[0], one.authorName, when(+one.recordedAtMs)]), link);
		return h('blockquote', caption, isPhoto(one) && works ? photosOf(one, works, isList) : richText(one.text || ''));
	});
}

/** @param {string} person @param {import('./counts.js').Counted} counted */
function noteList(person, {counts, newest}) {
	const notes = newest.filter(one => one.category === NOTE),
		isCut = notes.length < total(counts.filter(c => c.category === NOTE)),
		el = h('details', h('summary', 'Список текстов')),
		draw = async () => [await quotes(person, notes, true), isCut && h('p.dim', 'Здесь только последние. Остальные есть в выписке.')];
	// Photos need a read of the pupil's diary, which the access log records.
	el.addEventListener('toggle', () => el.append(later('Читаем тексты…', draw)), {once: true});
	return notes.length > 0 && el;
}

/** A checkbox for each category. @param {Subject} subject @param {Set<string>} waiting */
async function ticksOf({person, name, chosen = []}, waiting) {
	const categories = Object.keys(CATEGORY),
		counted = await count([{proposed: {person, categories}}]),
		{counts, inDrafts} = counted,
		kept = keptText(counted),
		boxes = categories.map(category => {
			const own = counts.filter(c => c.category === category),
				isEmpty = total(own) === 0 && !(category === NOTE && inDrafts > 0),
				input = h('input', {
					type: 'checkbox',
					value: category,
					disabled: isEmpty,
					checked: !isEmpty && chosen.includes(category)
				});
			return h(
				'label.tick',
				input,
				h(
					'span',
					CATEGORY[category],
					(isEmpty || (category !== NAME && total(own) > 0)) && `: ${countsText(own)}`,
					!isEmpty && CAUTION[category] && h('small', CAUTION[category]),
					!isEmpty && category === NAME && waiting.has(person) && h('small', h('b.warn', UNANSWERED))
				)
			);
		}),
		el = h('fieldset', h('legend', name), boxes, kept && h('small', kept), noteList(person, counted));
	return {el, block: () => ({person, categories: [...el.querySelectorAll(':checked')].map(input => input.value)})};
}

/**
 * @param {Subject[]} subjects
 * @param {{request?: import('./lists.js').Request, then: () => unknown, back: () => void}} how
 */
export const hideForm = (subjects, {request, then, back}) =>
	later('Считаем тексты…', async () => {
		/** @type {Awaited<ReturnType<typeof ticksOf>>[]} */
		const groups = [],
			waiting = await readWaiting();
		for (const subject of subjects) groups.push(await ticksOf(subject, waiting));
		/** @param {string} reason */
		function build(reason) {
			const blocks = groups.map(group => group.block()).filter(block => block.categories.length > 0);
			if (!blocks.length) throw Error('Отметьте, что скрыть.');
			return ['Скрыть тексты', ...blocks.map(block => ({textsBlocked: {...block, reason, request: request?.asked.ref}}))];
		}
		return form({
			fields: {Основание: choice(Object.entries(REASON), request && (request.reason || 'ERASURE_REASON_WITHDRAWN'))},
			kids: [groups.map(group => group.el), h('p.dim', WHAT_FOLLOWS)],
			build,
			then,
			back,
			go: 'Скрыть от всех'
		});
	});

/**
 * The screen for one comment, message or handed-in work.
 * @param {string} id of its entry, as it appears in the address
 * @param {string} person whom it is about: one entry may have comments for a whole class. Empty: anybody.
 */
export async function oneText(id, person) {
	const block = {entryId: decodeURIComponent(id), person: person || undefined, categories: [NOTE]},
		counted = await count([{proposed: block}]),
		{counts, newest} = counted;
	if (total(counts) === 0) throw Error('В этой записи нет текста, который можно скрыть.');
	return card(
		join(['Скрыть один текст', person && fullName((await call('GetPerson', {person})).person)], ': '),
		false,
		h(
			'div.inset',
			await quotes(person, newest, false),
			facts({Скрываем: [`${countsText(counts)}.`, keptText(counted)], 'Не затронет': NOT_REACHED}),
			form({
				fields: {Основание: choice(Object.entries(REASON))},
				kids: h('p.dim', WHAT_FOLLOWS),
				build: (/** @type {string} */ reason) => ['Скрыть текст', {textsBlocked: {...block, reason}}],
				then: () => go('requests'),
				back: () => history.back(),
				go: 'Скрыть от всех'
			})
		)
	);
}
