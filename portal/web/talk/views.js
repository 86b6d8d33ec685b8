// Draws the list of threads, a conversation and an announcement.
import {dayOf, daysBetween, dayText, shortDay, today, WD, weekday, when} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {dot} from '../lib/family.js';
import {hideLink} from '../lib/hide_link.js';
import {markWord} from '../lib/marks.js';
import {classOf, gradeOf, isHeadOrDeputy, me, periodAt} from '../lib/me.js';
import {remindedMs} from '../lib/reminded.js';
import {time} from '../lib/status.js';
import {dismiss} from '../lib/store.js';
import {richText} from '../lib/text.js';
import {button, byText, h, hundredths, initials, join} from '../lib/ui.js';
import {addressOf, previewOf} from '../lib/unread.js';
import {reminder, withdrawal} from './actions.js';
import {choicesLine, familyAnswers} from './answering.js';
import {authorAnswers} from './answers.js';
import {mayAnswer} from './audience.js';
import {readPeriod, taughtPages} from './circles.js';
import {excuseOffer} from './excuse.js';
import {filesOfMessage, waysAfterRefusal} from './files.js';
import {questionOf, stateOf as questionState} from './questions.js';
import {byOwnChild, circleOf, CLOSED, forChild, isFamily, isMine, knowsChildren, lastOf, ofPupils, pupilsText, readersOf, shortName, titleOf, UNREACHED, unreadIn} from './threads.js';

/** @typedef {import('./threads.js').Message} Message */
/** @typedef {import('./threads.js').Thread} Thread */

const UNREAD_ROWS = 6;
const capital = (text = '') => text.charAt(0).toUpperCase() + text.slice(1);
/** The key of a thread changes when it closes, and was another one in 0.4.0. Its draft is then found by its address. @param {Thread} thread */
export const draftKey = ({key, said}) =>
	drafts.all('talk/person/').find(draft => said.some(m => draft.href.split('?')[0] === addressOf(m)))?.key || `talk/${key}`;
/** @param {Message} m @returns {number[]} how many have read it, and of how many */
const receiptsOf = m => /** @type {const} */ (['read', 'addressees']).map(field => m.parts.reduce((sum, part) => sum + (part.receipts?.[field] || 0), 0));

/** @param {Api.Correspondent} p */
const readerName = p => (p.role === 'ROLE_PUPIL' && p.name.split(' ')[1]) || initials(p.name || 'имя скрыто');

/** An own message's delivery status. @param {Message} m @param {boolean} [isInList] A row of the list has no room for names. */
function progress(m, isInList = false) {
	const [read, all] = receiptsOf(m),
		spell = (text = '') => (isInList ? text : capital(text)),
		{readers = []} = m,
		done = readers.filter(p => p.hasRead);
	if (m.entry?.rule === CLOSED) return h('span.bad', spell('не отправлено: переписку закрыли'));
	if (m.entry?.state === 'refused') return h('span.bad', spell('не отправлено'));
	if (m.entry?.state === 'waiting') return h('span.warn', spell('ждёт отправки'));
	if (!all || m.withdrawnAtMs) return false;
	if (done.length && readers.length > 1) {
		if (done.length === readers.length) return spell('прочитано всеми');
		return isInList ? `${done.length} из ${readers.length}` : `Прочитано: ${join(done.map(readerName))}`;
	}
	return m.announcement ? (read < all ? `${read} из ${all}` : `все ${all}`) : read === all && spell('прочитано');
}

// ---- the list ----

/** «15:20», «пт» or «9 дек» @param {number} ms */
function shortTime(ms) {
	const day = dayOf(ms);
	return day === today() ? time(ms) : daysBetween(day, today()) < WD.length ? WD[weekday(day)] : shortDay(day).replace(/^\S+\s/, '');
}
/** @param {Thread} thread @param {boolean} isOpen */
function row(thread, isOpen) {
	const {short, more} = titleOf(thread),
		last = lastOf(thread),
		unread = unreadIn(thread.said),
		question = questionOf(last),
		asks = question && (question.date ? 'запись' : 'вопрос'),
		state = (question && questionState(question)) || progress(last, true),
		draft = !isOpen && drafts.get(draftKey(thread)),
		author = isMine(last) ? !last.announcement && 'Вы' : last.author !== thread.other.person && pupilsText(thread.about),
		before = unread.some(remindedMs) ? 'Напоминание' : author;
	return h(
		unread.length ? 'a.new' : 'a',
		{href: addressOf(thread.said.findLast(m => !m.entry) || last), 'data-key': thread.key, 'aria-current': isOpen && 'true'},
		h('span', h('b', short), ' ', h('span.dim', join([more, asks]))),
		h('time', shortTime(+last.recordedAtMs)),
		h('span.last', draft ? `Черновик: ${draft.text}` : join([before, join([last.files?.length && !last.onlyFiles && 'С файлом', previewOf(last)], '. ')], ': ')),
		h('span.note', unread.length ? dot('новое') : thread.closed ? 'закрыта' : state)
	);
}
/** @param {Thread[]} threads @param {string} [openKey] the key of the draft that belongs to what is open */
export function inbox(threads, openKey) {
	/** @type {(title: string, links: Node[]) => unknown} */
	const part = (title, links) => links.length > 0 && [title && h('h2', title), h('ul.inbox', links.map(a => h('li', a)))];
	const rows = (/** @type {Thread[]} */ some) => some.map(t => row(t, draftKey(t) === openKey)),
		loose = drafts
			.all()
			.filter(d => d.href.startsWith('#/messages') && d.key !== openKey && !threads.some(t => draftKey(t) === d.key))
			.map(d => h('a', {href: `#/messages/draft/${encodeURIComponent(d.key)}`}, h('span.last', `Черновик: ${d.text}`)));
	if (!threads.length && !loose.length) return h('p', 'Сообщений пока нет.');
	if (isFamily(me.role)) return part('', [...loose, ...rows(threads)]);
	return [
		part('Черновики', loose),
		part('Разговоры', rows(threads.filter(t => t.kind !== 'announcement'))),
		part('Объявления', rows(threads.filter(t => t.kind === 'announcement')))
	];
}

// ---- the open thread ----

/** @param {Thread} thread @returns {string[]} its heading, and the line below it */
export function heading(thread) {
	const {name, more} = titleOf(thread),
		[m] = thread.said;
	if (thread.closed) return [name, join([isFamily(thread.other.role) && more, 'Переписка закрыта'], '. ')];
	if (thread.kind !== 'announcement') return [name, thread.other.role === 'ROLE_GUARDIAN' && thread.about.length ? `Родитель: ${more}` : capital(more)];
	const isShared = isMine(m) && m.forClassTeacher && m.authorRole !== 'ROLE_CLASS_TEACHER',
		question = questionOf(m),
		due = question?.isForAuthor && `ответы до ${dayText(question.lastDay)} включительно`,
		line = [!isMine(m) && name, readersOf(m), isShared && 'видит и классный руководитель', when(+m.recordedAtMs), due],
		kind = question ? (question.date ? 'Запись' : 'Вопрос') : 'Объявление';
	return [join([`${kind} для ${circleOf(m)}`, isMine(m) && question?.date], ' на '), join(line.map(text => text && capital(text)), '. ')];
}
/** «Русский язык: 3 2 4, средняя 3,22», for each page on which she teaches this pupil. @param {Api.MessagePupil} about @param {boolean} isNamed */
export async function marksOf({pupil, name = '', classId, subjectNames = []}, isNamed) {
	const {grade} = classOf(classId),
		pages = (await taughtPages()).filter(p => subjectNames.includes(p.subjectName) && (p.classId ? p.classId === classId : gradeOf(p) === grade));
	return (await Promise.all(pages.map(readPeriod)))
		.filter(page => page.pupils?.some(p => p.person === pupil))
		.map(({page, subjectName, lessons = [], results = []}, _, all) => {
			const marks = lessons.flatMap(l => l.marks || []).filter(m => m.pupil === pupil).map(m => markWord(m.mark)),
				mean = results.find(r => r.pupil === pupil && r.period === periodAt(grade, today())?.period)?.mean,
				title = join([subjectName, isNamed && name.split(' ')[1]]),
				link = (words = '') => h('a', {href: `#/page/${page}`}, words),
				text = join([marks.join(' ') || 'отметок нет', mean && `средняя ${hundredths(mean)}`]);
			// A teacher of a primary class has six subjects.
			if (all.length > 1) return mean ? ['. ', link(title), ` ${hundredths(mean)}`] : [];
			return [`. ${title}: ${text}. `, link('Открыть журнал')];
		});
}

/** Who got it: «Кому: вы и Лаптев А. И.». Only a guardian may wonder whether a letter is for him alone. @param {Message} m */
function readersNote(m) {
	const {readers = []} = m,
		own = readers.find(p => p.person === me.person),
		others = readers.filter(p => p !== own),
		names = [...(own ? ['вы'] : []), ...others.map(readerName)];
	if (m.textWithheld || m.withdrawnAtMs || !names.length) return false;
	if (!others.length) return own?.role === 'ROLE_GUARDIAN' && h('b', 'Только вам');
	return (names.length > 1 || !m.others.length) && h('b', `Кому: ${join(names, names.length === 2 ? ' и ' : ', ')}`);
}
/** @param {Message} m @param {string} [origin] who wrote it, and when @param {unknown} [state] see progress() @param {unknown} [below] */
function says(m, origin, state, below) {
	const isRefused = m.entry?.state === 'refused',
		drop = isRefused && button('Убрать', () => dismiss(m.entry), 'button.quiet.small'),
		why = m.entry?.rule !== CLOSED && m.entry?.why?.replace(/\.$/, ''),
		all = [origin, readersNote(m), state, why, withdrawal(m), drop].filter(Boolean),
		// Initials end with a full stop of their own.
		stopAfter = (/** @type {unknown} */ note) => (String(note instanceof Node ? note.textContent : note).endsWith('.') ? ' ' : '. ');
	return h(
		isMine(m) && !m.announcement ? 'div.says.mine' : unreadIn([m]).length ? 'div.says.new' : 'div.says',
		h('small', all.map((note, i) => [i > 0 && stopAfter(all[i - 1]), note]), !m.entry && hideLink(/** @type {any} */ (m))),
		m.textWithheld ? h('span.dim', m.text) : !m.onlyFiles && (isRefused ? h('s.bad', richText(m.text)) : richText(m.text)),
		filesOfMessage(m),
		isRefused && waysAfterRefusal(m),
		below
	);
}
/** @param {Message} m */
const quote = m =>
	h('p.about', h('small', `В ответ на ${m.announcement ? `объявление для ${circleOf(m)}` : 'сообщение'}, ${when(+m.recordedAtMs)}`), richText(previewOf(m)));
/** @param {string} href @param {string} text */
const pressLink = (href, text) => h('p.choice', h('a.press', {href}, text));
/** @param {Message} m @param {string} text */
const answerLink = (m, text) => mayAnswer(m) && pressLink(addressOf(m, 'answer'), text);
/** An answer is about one child, so a guardian of several chooses. @param {Message} m an announcement */
function answerLinks(m, text = 'Ответить') {
	const children = knowsChildren() ? m.parts.flatMap(part => part.about || []).sort(byOwnChild) : [];
	if (children.length < 2) return answerLink(m, text);
	const link = (/** @type {Api.MessagePupil} */ p) => h('a.press', {href: `${addressOf(m, 'answer')}/${p.pupil}`}, `${text}: ${pupilsText([p])}`);
	return h('p.choice', children.filter(p => mayAnswer(forChild(m, p.pupil))).map(link));
}
/** Links from her child's conversation to the guardian's own, even before the teacher has answered. @param {Thread} thread */
function ownTalkLink({said, other, about: [child]}) {
	const last = said.findLast(m => m.author === other.person),
		text = 'Ответить от себя';
	return last ? answerLink(last, text) : child && pressLink(`#/messages/${child.pupil}/teacher/${other.person}`, text);
}

/** @param {Thread} thread @param {Message} [answered] what the form below it answers */
export function conversation(thread, answered) {
	const {kind, said} = thread,
		shown = new Set(said),
		quoteOnce = (/** @type {Message | undefined} */ m) => m && !shown.has(m) && shown.add(m) && quote(m),
		isWatched = kind === 'watched',
		withNote = said.findLast(m => isFamily(m.authorRole) && !isMine(m) && m.files?.some(file => file.keptToDay)),
		author = (/** @type {Message} */ m) => (isMine(m) ? 'Вы' : isWatched && initials(m.authorName || ''));
	return [
		said.map(m => [quoteOnce(m.above), says(m, join([author(m), when(+m.recordedAtMs)]), progress(m), m === withNote && excuseOffer(m))]),
		quoteOnce(answered),
		isWatched && ownTalkLink(thread)
	];
}

/** @param {unknown[][]} rows */
const table = rows => rows.length > 0 && h('table', h('tbody', rows.map(([name, text]) => h('tr', h('th', {scope: 'row'}, name), h('td', text)))));
const byName = byText((/** @type {Api.MessagePupil} */ p) => p.name || '');
/** A row for each family of a whole class would push the answers off the screen. @param {Api.Message} part */
function unreadFamilies(part) {
	const pupils = [...(part.receipts?.unread || [])].sort(byName),
		nameOf = (/** @type {Api.MessagePupil} */ p) => join([shortName(p.name), !part.classId && classOf(p.classId).name]),
		stateOf = (/** @type {Api.MessagePupil} */ p) => (p.neverSignedIn ? UNREACHED : 'родители не прочитали');
	if (pupils.length <= UNREAD_ROWS) return table(pupils.map(p => [nameOf(p), h('span.warn', stateOf(p))]));
	return [...new Set(pupils.map(stateOf))].map(state =>
		h('p', h('span.warn', `${capital(state)}: `), join(pupils.filter(p => stateOf(p) === state).map(nameOf), '; '))
	);
}
/** @param {Message} m */
function receipts(m) {
	const [read, all] = receiptsOf(m),
		total = (/** @type {Api.Message} */ {classId, receipts: its}) =>
			h('h3', `${classOf(classId).name}: ${its?.read || 0} из ${its?.addressees || 0}`),
		count = readersOf(m) ? `родители ${ofPupils(read)}` : read;
	if (!all || m.withdrawnAtMs) return false;
	return [
		h('h3', read ? `Прочитали ${count} из ${all}` : `${readersOf(m) ? 'Из родителей пока' : 'Пока'} никто не прочитал`),
		m.parts.map(part => [m.parts.length > 1 && total(part), unreadFamilies(part)]),
		reminder(m)
	];
}
/** @param {Message} m another person's announcement, or an own question about her child @param {import('./answering.js').Choosing} choosing */
function received(m, choosing) {
	const question = questionOf(m);
	if (!question) return [says(m), answerLinks(m)];
	return [
		says(m),
		question.pupils.length ? familyAnswers(question, m.authorName || '', choosing) : choicesLine(question),
		answerLinks(m, isHeadOrDeputy(m.authorRole) ? 'Написать в школу' : 'Написать учителю')
	];
}
/** @param {Message} m @param {Thread[]} threads @param {import('./answering.js').Choosing} choosing @param {Map<string, string>} moves */
export function announcement(m, threads, choosing, moves) {
	const question = questionOf(m, moves);
	if (!(question ? question.isForAuthor : isMine(m))) return received(m, choosing);
	const answers = threads.flatMap(thread => {
		const answer = thread.said.find(x => x.above === m),
			more = thread.other.role === 'ROLE_PUPIL' ? 'ученик' : pupilsText(thread.about);
		return answer ? [[[h('a', {href: addressOf(answer)}, titleOf(thread).short), h('small', more)], answer.text]] : [];
	});
	return [
		says(m, '', m.entry && progress(m)),
		question ? (question.pupils.length ? authorAnswers(m, question) : choicesLine(question)) : receipts(m),
		answers.length > 0 && [h('h3', `${question ? 'Написали вам' : 'Ответили'}: ${answers.length}`), table(answers)],
		!question && h('p.choice.dim', 'Каждый ответ открывается как отдельный разговор.')
	];
}
