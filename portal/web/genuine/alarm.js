// An alarm on «Подлинность»: what has happened, which entry it is, and what to do. Cases that are over stay in a list.
import {button, dialog, field, fullName, h, join} from '../lib/ui.js';
import {dayText} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {alert, attempt} from '../lib/form.js';
import {markText} from '../lib/marks.js';
import {GRAVEST_FIRST} from './gravest.js';
import {at, digits, entries, onDay} from './report.js';
import {bar} from './verdict.js';

/** @typedef {import('./report.js').Report} Report */
/** @typedef {import('./report.js').Case} Case */

const PAST = {changed: 'запись изменена', lost: 'пропали записи', behind: 'журнал отстал'};
/** @type {Record<string, string>} */
const KINDS = {
	mark_set: 'отметки',
	final_mark_set: 'итоговые отметки',
	lesson_held: 'тема урока',
	attendance_taken: 'перекличка',
	homework_set: 'домашнее задание',
	work_set: 'работа на уроке',
	written_work_checked: 'проверка работы',
	entry_corrected: 'исправление',
	comment_added: 'замечание',
	absence_excused: 'причина пропуска',
	absence_reported: 'сообщение семьи о пропуске',
	page_signed_off: 'подпись страницы',
	entry_voided: 'отмена записи',
	message_sent: 'сообщение',
	message_withdrawn: 'отзыв сообщения',
	person_registered: 'карточки людей',
	pupil_enrolled: 'зачисление',
	pupil_left: 'выбытие',
	witness_recorded: 'свидетель',
	data_requested: 'запрос о данных',
	request_answered: 'ответ на запрос о данных',
	texts_blocked: 'скрытие текстов',
	texts_erased: 'акт об уничтожении текстов'
};
const MARKS_SHOWN = 8;

/** The most serious case comes first. Among equal ones, a case that names its entry comes first. @param {Report} report */
export const openCases = report =>
	report.cases
		.filter(one => !one.endedAt)
		.sort(
			(a, b) => GRAVEST_FIRST.indexOf(a.word) - GRAVEST_FIRST.indexOf(b.word) || (a.entry || 2 ** 53) - (b.entry || 2 ** 53)
		);

/** @param {Report} report @param {Case} one */
const witnessOf = (report, one) => report.witnesses.find(witness => witness.key === one.key);
/** @param {Report} report @param {Case} one */
function finder(report, one) {
	if (one.source === 'portal') return 'сверка на сервере школы';
	if (one.source === 'browser') return 'этот браузер';
	return `${one.source === 'witness' ? 'свидетель' : 'сверка с подписью свидетеля'} «${witnessOf(report, one)?.title}»`;
}

/** @param {string} person @returns {Promise<string>} */
const nameOf = person =>
	call('GetPerson', {person}).then(
		answer => fullName(answer.person),
		() => ''
	);

/** @param {import('./report.js').EntryEvent} event */
async function markInWords({day, mark: said}) {
	if (!said) return '';
	/** @type {Partial<Api.GetDiaryResponse>} */
	const diary = await call('GetDiary', {pupil: said.pupil, fromDay: day, toDay: day}).catch(() => ({})),
		held = diary.lessons?.find(({lesson}) =>
			said.work ? lesson?.marks?.some(mark => mark.work === said.work) : said.lesson && lesson?.lesson === said.lesson
		);
	return h(
		'li',
		`${join([diary.name, diary.className, held?.subjectName, dayText(day)])}: `,
		h('b', markText(said.mark)),
		held && [' ', h('a', {href: `#/page/${held.page}/${day}`}, 'Открыть')]
	);
}

/** Describes the current content of the entry. @param {import('./report.js').Entry} entry */
export async function entryInWords(entry) {
	const marks = entry.events.filter(event => event.mark),
		kinds = new Set(entry.events.map(event => KINDS[event.kind] ?? 'другие сведения')),
		[author, ...lines] = await Promise.all([nameOf(entry.author), ...marks.slice(0, MARKS_SHOWN).map(markInWords)]);
	return [
		`Сейчас в ней: ${[...kinds].join(', ')}. `,
		`Время в записи – ${at(entry.recordedAt)}${author ? `, автор – ${author}` : ''}.`,
		lines.length > 0 && h('ul', lines, marks.length > MARKS_SHOWN && h('li.dim', 'и другие отметки'))
	];
}

/** @param {Case} one @returns {[string, string]} */
function saying(one) {
	const seen = one.seenAt ? ` Их видели ${at(one.seenAt)} и позже.` : '';
	if (one.word === 'changed')
		return [
			'Тревога: старая запись журнала изменена',
			'Раньше журнал был другим. Это не исправление учителя: так бывает, когда меняют данные на сервере.'
		];
	if (one.word === 'lost')
		return [
			one.differing
				? `Тревога: из конца журнала пропали записи (${digits(one.differing)})`
				: 'Тревога: пропали последние записи',
			`Журнал восстановили после аварии или из копии, и последних записей в нём нет.${one.entry ? seen : ''} ` +
				'Авария это или умысел, сверка показать не может.'
		];
	return [
		'Тревога: журнал отстал от того, что уже видели',
		'Больше часа он показывает меньше записей, чем в нём было, хотя его не восстанавливали.'
	];
}

/** @param {Report} report @param {unknown} inWords of entryInWords() */
export function alarmBoxes(report, inWords) {
	const all = openCases(report),
		[one] = all,
		[title, text] = saying(one),
		isChanged = one.word === 'changed',
		finders = all.filter(a => a.source !== 'cosignature' || !all.some(b => b.source === 'witness' && b.key === a.key)),
		raised = Math.min(...all.filter(other => other.word === one.word).map(other => other.raisedAt)),
		same = Math.max(0, ...all.map(other => other.sameAt ?? 0)),
		fact = (/** @type {string} */ name, /** @type {unknown} */ value) => [h('dt', name), h('dd', value)];
	return [
		h(
			'section.box.verdict.alarm',
			h('h2', title),
			h('p', text),
			one.entry > 0 &&
				bar(
					one.entry - 1,
					Math.max(report.size, one.held),
					`Целы: ${entries(one.entry - 1)}`,
					isChanged ? 'дальше надо проверить' : 'дальше пропали'
				)
		),
		h(
			'dl.box.facts',
			fact(
				'Первое расхождение',
				one.entry
					? [`Запись № ${digits(one.entry)}. `, isChanged && report.entry?.number === one.entry && inWords]
					: `Среди первых записей: их было ${digits(one.held)}. Какая именно, покажет свидетель.`
			),
			fact(
				'Когда это случилось',
				same && same < raised ? `Не раньше, чем ${at(same)}, и не позже, чем ${at(raised)}` : `Не позже, чем ${at(raised)}`
			),
			fact('Кто заметил', [...new Set(finders.map(other => finder(report, other)))].join('; ')),
			isChanged && [
				fact('Что было раньше', 'Свидетели этого не знают. Покажет резервная копия или распечатка.'),
				fact('Кто изменил', 'Неизвестно. Это не значит, что виноват учитель.')
			]
		)
	];
}

/** @param {(text: string) => Promise<void>} record */
function askOutcome(record) {
	const text = h('textarea', {rows: 4, required: true, maxlength: 1000}),
		act = attempt(async () => {
			if (!text.value.trim()) throw Error('Напишите, чем кончился разбор.');
			await record(text.value.trim());
			el.close();
		}),
		el = dialog(
			'Итог разбора',
			h(
				'form',
				{onsubmit: act},
				h('p', 'После этого сервер школы будет считать верным журнал, каким он стал. Случай останется на этой странице.'),
				field('Что выяснили и что решили. Имён детей не пишите', text),
				alert(),
				h(
					'p.choice',
					h('button.go', 'Снять тревогу'),
					button('Отмена', () => el.close())
				)
			),
			[]
		);
}

/** @param {Report} report @param {((text: string) => Promise<void>) | null} record null: this person may not end an alarm */
export function whatToDo(report, record) {
	const all = openCases(report),
		[{word}] = all,
		isOfWitness = (/** @type {Case} */ one) => one.source === 'witness' && !witnessOf(report, one)?.endedAt,
		step = (/** @type {unknown[]} */ ...kids) => h('li', h('div', kids));
	return h(
		'section',
		h('h2', 'Что делать', h('span.dim', 'уроки можно вести как обычно')),
		h(
			'ol.box.order',
			step('Пока не подписывайте журналы и не выдавайте справки об отметках.'),
			step(
				h('span', 'Напечатайте протокол сверки.'),
				button('Печать', () => print())
			),
			word !== 'changed' && step('Позвоните тому, кто обслуживает серверы, и спросите, что случилось.'),
			step(
				h(
					'span',
					'Позвоните свидетелю и сообщите учредителю.',
					h('small', 'Телефон возьмите из договора, а не с этой страницы.')
				)
			),
			step('Потребуйте сохранить все резервные копии и сверить с ними журнал.'),
			word === 'lost' && step('Попросите учителей проверить последние уроки и внести пропавшее заново.'),
			!all.every(isOfWitness) &&
				step(
					h(
						'span',
						record ? 'Запишите, чем кончился разбор.' : 'Директор запишет, чем кончился разбор.',
						h('small', 'Случай останется во всех справках.')
					),
					record && button('Записать итог', () => askOutcome(record))
				),
			all.some(isOfWitness) && step('Когда разбор окончен, попросите свидетеля снять его тревогу. Отсюда её снять нельзя.')
		)
	);
}

/** @param {Report} report */
export function pastCases(report) {
	const lines = [
		...report.cases
			.filter(one => one.endedAt)
			.map(one => ({
				time: one.raisedAt,
				text: `${PAST[one.word]}${one.entry ? ` (№ ${digits(one.entry)})` : ''}. Кто заметил: ${finder(report, one)}. Тревогу сняли ${onDay(one.endedAt ?? 0)}.`
			})),
		...report.outcomes.map(({at: time, text}) => ({time: time + 0.5, text: `итог разбора: «${text}»`}))
	].sort((a, b) => b.time - a.time);
	return (
		lines.length > 0 &&
		h(
			'section.past',
			h('h2', 'Прошлые тревоги'),
			h(
				'ul.box.rows',
				lines.map(({time, text}) => h('li', h('b', at(time)), ` – ${text}`))
			)
		)
	);
}
