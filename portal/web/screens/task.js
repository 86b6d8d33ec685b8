// A homework that is handed in as photos: the task, the choice of photos, their upload, and the teacher's answer.
import {RETURNED, WAITING, draftKey, dropArrivedDrafts, sentWork, stateText, titleOfAnswer, watchSentWorks} from '../diary/handed_in.js';
import {inTurn} from '../diary/renew.js';
import {readerWith, readWeek} from '../diary/weeks.js';
import {BACKGROUND, link, watch} from '../lib/api.js';
import {showFile, showFiles} from '../lib/attachments.js';
import {addDays, dayOf, dayText, monday, now, today, until, weekday, when} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {children, choose, isParentOf} from '../lib/family.js';
import {attachmentsOf, filePicker, FILES_MAX, once, sentFile} from '../lib/file_picker.js';
import {alert} from '../lib/form.js';
import * as store from '../lib/store.js';
import {richText} from '../lib/text.js';
import {dialog, fill, h, initials, inSentence, join} from '../lib/ui.js';
import {sendAnew} from '../queue/resend.js';

/** @import {Prepared} from '../lib/files.js' */
/** @import {Entry} from '../lib/store.js' */
/**
 * @typedef {object} Task
 * @property {string} pupil
 * @property {string} role in which the family acts
 * @property {Api.WorkToHandIn} work
 * @property {ReturnType<filePicker>} picker has the photos that are chosen and not sent
 * @property {HTMLElement} error
 * @property {(entry: Entry) => void} takeOut makes a draft of a waiting entry
 */

const BY_DAY = ['к воскресенью', 'к понедельнику', 'ко вторнику', 'к среде', 'к четвергу', 'к пятнице', 'к субботе'];

/** @param {Api.HandedInWork} handedIn */
const isReturned = ({state}) => state === RETURNED;
/** @param {Api.WorkToHandIn} work */
const isOpen = ({closed, handedIn = []}) => !closed && handedIn.every(one => isReturned(one) || one.state === WAITING);
/** Only the last handing in counts. One that follows a return has no time limit. @param {Api.WorkToHandIn} work */
const wouldTurnLate = ({dueAtMs, handedIn = []}) => now() > +dueAtMs && handedIn.some(one => one.state === WAITING && !one.late && !one.again);
const TURNS_LATE = 'Работа сдана вовремя, но срок уже прошёл. Новые фото получат пометку «позже срока».';
// A pressed button usually disappears with its step. Its `data-row` then moves the focus to the start of the next step.
const STEP = {'data-row': 'step'};
/** @param {string} title */
const overLine = title => h('h2.over-line', {...STEP, tabindex: -1}, title);
/** @param {string} text @param {() => unknown} onclick */
const button = (text, onclick, look = 'button') => h(look, {...STEP, onclick}, text);

/** «Сдать к среде, 16 декабря, до 9:20» @param {Api.WorkToHandIn} work */
function dueText({dueAtMs}) {
	if (!dueAtMs) return '';
	const day = dayOf(+dueAtMs - 1),
		[, time] = until(+dueAtMs).split(', ');
	return join([`Сдать ${BY_DAY[weekday(day)]}`, dayText(day), time !== '24:00' && `до ${time}`]);
}

/** What the screen shows as handed in. @param {Task} task */
const shownWork = ({work: {handedIn}}) => ({ref: handedIn?.[0].ref, state: handedIn?.[0].state});

/** Hands in the photos. Without photos, takes the work back. @param {Task} task @param {Prepared[]} photos */
function handIn(task, photos) {
	const {pupil, role} = task,
		{work, day, subjectName} = task.work,
		files = photos.map((photo, i) => ({...photo, name: `Фото ${i + 1}.jpg`})),
		what = `${subjectName}: ${files.length ? 'работа' : 'отзыв работы'}`;
	store.append({role, what, files, replaced: shownWork(task), events: [{day, homeworkHandedIn: {pupil, work, attachments: attachmentsOf(files, pupil)}}]});
}

// ---- photos that are not sent ----

/** @param {Task} task */
function chosenLeaves({picker}) {
	const leaves = picker.files.map((file, i) =>
		picker.once([file.sha256, i], () => {
			const more = h('button.quiet', {...STEP, onclick: () => picker.remove(file), 'aria-label': `Убрать фото ${i + 1}`}, 'Убрать');
			return showFile({...file, name: `Фото ${i + 1}.jpg`}, {more});
		})
	);
	const text = picker.isBusy() ? 'Фото готовится…' : leaves.length ? 'Ещё фото' : 'Добавить фото';
	return h('ul.files.leaves-of-work', leaves, leaves.length < FILES_MAX && h('li', h('button.more', {id: 'more', onclick: () => picker.input.click()}, text)));
}

/** @param {Task} task */
function choosingPart(task) {
	const {work, role, picker, error} = task,
		{length} = picker.files,
		room = length < FILES_MAX ? `можно ещё ${FILES_MAX - length}` : 'больше добавить нельзя',
		family = role === 'ROLE_PUPIL' ? ' и ваши родители' : ', ребёнок и его родители';
	function send() {
		if (picker.isBusy()) return fill(error, 'Фото ещё готовится. Нажмите кнопку ещё раз.');
		if (!length) return fill(error, 'Сначала добавьте фото работы.');
		handIn(task, picker.files);
		return picker.set([]);
	}
	const notes = [
		work.handedIn && 'Новые фото заменят все прежние.',
		wouldTurnLate(work) && h('b.warn', TURNS_LATE),
		!work.handedIn && now() > +work.dueAtMs && 'Срок прошёл, но сдать ещё можно.',
		work.filesFull && 'Сейчас у школы нет места для фото, и работа может не отправиться.'
	];
	return [
		overLine(length ? `Ваша работа: ${length} фото, ${room}` : `Ваша работа: можно до ${FILES_MAX} фото`),
		h('div.sheet', chosenLeaves(task), h('p.fine', length ? 'Нажмите на фото и проверьте, что всё читается.' : 'Снимайте каждую страницу отдельно, при хорошем свете.')),
		h(
			'div.act-of',
			error,
			notes.map(note => note && isOpen(work) && h('p', note)),
			isOpen(work) ? button('Сдать работу', send, 'button.go.full') : h('p', 'Эти фото не сданы, и сдать их уже нельзя. Уберите их.'),
			h('p.fine', `Увидят учитель, классный руководитель, завучи, директор${family}. Одноклассники не увидят. Место и время съёмки из фото убираются.`)
		)
	];
}

// ---- an entry on its way ----

/** @param {Task} task @param {Entry} entry */
function refusal({work}, {why, rule, files, isOvertaken}) {
	if (rule === 'RULE_WORK_CHECKED' && files.length && work.handedIn?.some(isReturned) && !work.closed)
		return h('p.act-of', 'Эти фото не сданы. Работу вернули, поэтому теперь можно сдать их или убрать и снять новые.');
	const advice = [
		!rule && work.filesFull && 'Учитель видит, что места нет.',
		isOvertaken && work.handedIn && 'Ниже показано, что сейчас у учителя.',
		rule !== 'RULE_WORK_CHECKED' && 'Фото остались на этом устройстве.',
		!rule && 'Отправьте их позже или покажите тетрадь на уроке.'
	];
	const failure = !files.length ? 'Забрать работу не удалось' : isOvertaken ? 'Эти фото не сданы' : work.handedIn ? 'Новые фото не сданы' : 'Не сдано',
		title = `${failure}: ${inSentence(why).replace(/\.?$/, '.')}`;
	return h('p.refusal', {role: 'alert'}, h('b', title), files.length > 0 && ` ${join(advice, ' ')}`);
}

/** @param {Entry} entry */
function waitingNote({state, isAtRisk, isUploaded}) {
	if (state !== 'waiting') return h('p', h('b.unsent', 'Отправляется…'));
	const {signedOut} = store.status,
		cause = signedOut ? 'войдите снова, и работа отправится' : link.state === 'offline' ? 'ждёт сети' : 'ждёт отправки';
	return [
		h('p', h('b.unsent', `Ещё не сдано: ${cause}`)),
		isAtRisk === 'failed'
			? h('p.bad', 'Этот браузер не сохранил фото. Не закрывайте страницу, пока работа не отправится.')
			: h('p', 'Фото сохранены на этом устройстве.', !signedOut && ' Когда появится связь, откройте дневник, и работа отправится сама.'),
		isUploaded && h('p.fine', 'Возможно, работа уже дошла до школы. Это станет видно, когда появится связь.')
	];
}

/** @param {Task} task @param {Entry} entry */
function sendingPart(task, entry) {
	const {files} = entry,
		isRefused = entry.state === 'refused',
		leaves = files.map(file => once(['sending', file.sha256, file.name], () => showFile(file))),
		drop = () => store.dismiss(entry),
		mayRepeat = isOpen(task.work) && entry.rule !== 'RULE_HANDED_IN_TOO_OFTEN',
		repeat = () => sendAnew(Object.assign(entry, {replaced: shownWork(task)})),
		ways = entry.isOvertaken
			? [button('Оставить как есть', drop, 'button.go'), mayRepeat && button(files.length ? 'Всё равно сдать' : 'Всё равно забрать', repeat)]
			: [mayRepeat && button('Попробовать ещё раз', repeat, 'button.go'), button('Убрать', drop)],
		acts = isRefused ? ways : entry.state === 'waiting' && button('Не отправлять', () => task.takeOut(entry));
	return [
		files.length > 0 && overLine(`${task.work.handedIn && !entry.isOvertaken ? 'Новая' : 'Ваша'} работа: ${files.length} фото`),
		isRefused && refusal(task, entry),
		files.length > 0
			? h('div.sheet', h('ul.files.leaves-of-work.not-sent', leaves), !isRefused && waitingNote(entry))
			: !isRefused && h('p.act-of', h('b.unsent', 'Работа ещё у учителя: отзыв ждёт отправки')),
		acts && h('div.act-of', files.length > 0 && wouldTurnLate(task.work) && h('p', h('b.warn', TURNS_LATE)), h('p.line', acts))
	];
}

// ---- what the journal has ----

/** @param {Api.HandedInWork} handedIn @param {Api.PageMark[]} marks for this work */
function answerPart(handedIn, marks) {
	const {answer} = handedIn,
		title = answer && titleOfAnswer(answer, marks, [handedIn]);
	return h(
		isReturned(handedIn) ? 'div.due' : 'div.verdict',
		h('p', h(isReturned(handedIn) ? 'b.warn' : 'b', stateText(handedIn))),
		answer?.text && h('p', title && h('span.dim', title), richText(answer.text)),
		answer && h('small', join([answer.authorName && initials(answer.authorName), when(+answer.recordedAtMs)]))
	);
}

/** @param {Task} task @param {Api.HandedInWork} handedIn */
function handedInPart({role}, {files = [], state, recordedAtMs, late, byGuardian}) {
	const keptToDay = Math.max(0, ...files.map(file => file.keptToDay || 0)),
		// The photos of a checked work are deleted earlier if the school lacks space.
		keeping = () => (state === WAITING ? `хранятся по ${dayText(keptToDay)}` : `удалятся не позже ${dayText(addDays(keptToDay, 1))}`),
		leaves = files.map((file, i) => once(['recorded', file.sha256, file.state, i], () => sentFile(file, {role})));
	return [
		overLine(join([`Сдано ${when(+recordedAtMs).replace(', ', ' в ')}`, late && 'позже срока', byGuardian && 'отправлено родителем'])),
		h(
			'div.sheet',
			h('ul.files.leaves-of-work', leaves),
			h('p.fine', keptToDay > 0 && `Фото ${keeping()}. `, 'Отметка и слова учителя останутся в дневнике.')
		)
	];
}

/** Shows the family's actions for a work that it has handed in. @param {Task} task @param {Api.HandedInWork} handedIn */
function actsPart(task, handedIn) {
	const pick = () => task.picker.input.click(),
		/** @type {any[]} */ answers = [['Оставить'], ['Да, забрать', () => handIn(task, [])]],
		warning = () => wouldTurnLate(task.work) && h('p', h('b.warn', TURNS_LATE)),
		takeBack = () => dialog('Забрать работу?', [h('p', 'Учитель больше не увидит эти фото. Работа снова будет не сдана.'), warning()], answers);
	return h(
		'div.act-of',
		task.error,
		isReturned(handedIn) ? button('Сдать заново', pick, 'button.go.full') : h('p.line', button('Заменить фото', pick), button('Забрать работу', takeBack))
	);
}

/** @param {Task} task @param {import('../diary/hours.js').Week} week */
function parts(task, week) {
	const {pupil, work, picker} = task,
		[handedIn] = work.handedIn || [],
		entry = sentWork(pupil, work.work, week),
		isChoosing = !entry && (picker.files.length > 0 || picker.isBusy() || (!handedIn && isOpen(work))),
		homework = week.hours.flatMap(hour => [...hour.due, ...(hour.lesson?.homework || [])]).find(one => one.work === work.work),
		subject = week.hours.find(hour => hour.page === work.page)?.subject,
		askAt = join([`#/messages/${pupil}/subject`, subject, work.dueDay], '/');
	return [
		h('h1', work.subjectName),
		h('p.lead', dueText(work)),
		handedIn && answerPart(handedIn, week.hours.flatMap(hour => hour.lesson?.marks || []).filter(mark => mark.work === work.work)),
		work.closed && h('p.act-of', `Сдать фото уже нельзя: ${homework ? 'журнал за этот период закрыт' : 'учитель их больше не просит'}.`),
		handedIn && isOpen(work) && !entry && !isChoosing && actsPart(task, handedIn),
		work.text && h('div.sheet', h('p', richText(work.text)), homework?.attachments && once(['task', homework.ref.entryId], () => h('div', showFiles(homework.attachments)))),
		entry && sendingPart(task, entry),
		isChoosing && choosingPart(task),
		handedIn && handedInPart(task, handedIn),
		subject && h('p.act-of', h('a', {href: askAt}, 'Спросить учителя'))
	];
}

/** @param {HTMLElement} root @param {string} id of the pupil @param {string} workId @param {string} day of a week whose diary has the work */
export default async function taskScreen(root, id, workId, day) {
	const pupil = choose(id),
		role = isParentOf(pupil) ? 'ROLE_GUARDIAN' : 'ROLE_PUPIL',
		first = monday(+day || today()),
		key = draftKey(pupil, workId),
		href = location.hash,
		[all, opened] = await Promise.all([children(), readWeek(pupil, first)]),
		name = all.length > 1 && h('span.aside', all.find(child => child.id === pupil)?.given),
		header = h('header.dhead', h('nav.kids', {'aria-label': 'Назад'}, h('a.back', {href: '#/home'}, '‹ Главная')), name),
		/** @type {HTMLElement} */
		box = h('div.diary.task'),
		error = alert(),
		picker = filePicker(/** @type {Prepared[]} */ (drafts.get(key)?.files || []), error, keep);
	let week = opened,
		isLeft = false;
	const workOf = () => week.worksToHandIn?.find(one => one.work === workId);
	/** @param {string} [entryId] of the entry that had just these photos */
	function keep(entryId) {
		const {files} = picker;
		if (files.length) drafts.set(key, {value: {entryId}, what: 'работа', href, text: `${workOf()?.subjectName}: ${files.length} фото`, files});
		else drafts.remove(key);
		draw();
	}
	/** @param {Entry} entry */
	function takeOut(entry) {
		picker.set(entry.files);
		keep(entry.id);
		store.dismiss(entry);
		dropArrivedDrafts(pupil, week.worksToHandIn);
		drawWithDraft();
	}
	const drawWithDraft = () => (picker.files.length && !drafts.get(key) ? picker.set([]) : draw());
	function draw() {
		const work = workOf(),
			gone = [h('h1', 'Задания здесь нет'), h('p.act-of', 'Возможно, учитель больше не просит фото, адрес устарел или этот дневник вам закрыт.')];
		fill(box, header, work ? parts({pupil, role, work, picker, error, takeOut}, week) : gone);
	}
	const load = inTurn(async more => {
		if (isLeft) return;
		week = await readWeek(pupil, first, readerWith(more));
		drawWithDraft();
	});
	function followQueue() {
		draw();
		if (/recorded|refused/.test(sentWork(pupil, workId, week)?.state || '')) load();
	}
	draw();
	root.append(box, picker.input);
	const stops = [watchSentWorks(followQueue), watch({pupils: [pupil], afterIndex: week.index}, (_, changes) => load(changes && BACKGROUND))];
	return () => {
		isLeft = true;
		for (const stop of stops) stop();
	};
}
