// The form of a message: under a conversation, and behind «Написать», where its readers are chosen.
import * as drafts from '../lib/drafts.js';
import {readerBoxes, readFamily} from '../lib/family_readers.js';
import {attachmentsOf} from '../lib/file_picker.js';
import {alert, attempt} from '../lib/form.js';
import {erasedWith, messageEvent, messageField, NO_READER, readersLine} from '../lib/letter.js';
import {isHeadOrDeputy, me} from '../lib/me.js';
import * as store from '../lib/store.js';
import {button, choice, dialog, field, fill, h} from '../lib/ui.js';
import {addressOf} from '../lib/unread.js';
import {questionFields} from './asking.js';
import {toAll, toFamily, toPerson} from './audience.js';
import {ALL} from './begun.js';
import {fileFields} from './files.js';
import {questionEvent} from './questions.js';
import {isFamily, knowsTalks, ONLY_FILES} from './threads.js';

/** @typedef {import('./threads.js').Json} Json */
/** @typedef {import('./audience.js').Audience} Audience */
/** @typedef {import('./begun.js').Begun} Begun */
/** @typedef {import('../lib/family_readers.js').Family} Family */

const KEPT = 'Письма хранятся в журнале. Их могут прочесть директор и проверяющий.';

/**
 * Waits until the entry is recorded or refused, or has to wait for the network.
 * @param {store.Entry} entry
 * @returns {Promise<store.Entry>} the entry, or the one that has taken its place because its files had to be uploaded again
 */
async function settled(entry) {
	const current = () => store.entries().find(e => e.n === entry.n) || entry;
	let stop = () => false;
	await new Promise(done => (stop = store.watch(() => current().state === 'saving' || done(entry))));
	stop();
	return current();
}

/**
 * @param {Audience} audience @param {string} text @param {import('../lib/files.js').Prepared[]} files
 * @param {Parameters<questionEvent>[2]} [question]
 */
function appendMessage({role, to, shown}, text, files, question) {
	if (files.length && role === 'ROLE_GUARDIAN' && !to[0].about)
		throw Error('В этом разговоре не указано, о ком он. Чтобы отправить файл, нажмите «Написать» и выберите ребёнка.');
	const events = to.map(one => {
		const {messageSent} = question ? questionEvent(one, text, question) : messageEvent(one, text);
		return {messageSent: {...messageSent, attachments: attachmentsOf(files, erasedWith(one))}};
	});
	return store.append({role, what: 'Сообщение', events, files, shown: question ? {question} : shown});
}

/**
 * @param {string} key of its draft
 * @param {Begun} begun Its caller may change it.
 * @param {unknown[]} fields shown before the text
 * @returns {{el: HTMLFormElement, address: (to?: Audience, hint?: string, pupils?: number) => void}}
 *   It sends to those whom address() has shown last.
 */
export function messageForm(key, begun, ...fields) {
	/** @type {Audience | undefined} */
	let audience;
	const text = messageField(begun.text ?? begun.opening),
		readers = h('span.readers-line'),
		asking = questionFields(begun),
		error = alert(),
		attached = fileFields(key, text, error, keep),
		go = h('button.go', 'Отправить'),
		href = location.hash;
	function keep() {
		fill(error);
		const {files} = attached.picker,
			shown = text.value.trim() ? text.value : files.length ? ONLY_FILES : begun.question && 'вопрос без текста';
		if (shown) drafts.set(key, {value: {...begun, text: text.value}, what: 'сообщение', href, text: shown, files});
		else drafts.remove(key);
	}
	async function send() {
		if (!audience) throw Error(readers.textContent);
		if (attached.picker.isBusy()) throw Error('Файл ещё готовится. Нажмите кнопку ещё раз.');
		const {files} = attached.picker,
			question = asking.read();
		if (!text.value.trim() && (!files.length || question)) throw Error('Напишите текст сообщения.');
		if (text.value.trim() === begun.opening?.trim() && !files.length) throw Error('Допишите сообщение: здесь только его начало.');
		const sending = settled(appendMessage(audience, text.value, files, question));
		drafts.remove(key);
		attached.lock(true);
		const entry = await sending;
		attached.lock(false);
		// A user who has left the screen meanwhile finds a refusal under «Не записано».
		if (!el.isConnected) return;
		if (entry.state === 'refused') {
			keep();
			store.dismiss(entry);
			throw Error(entry.why);
		}
		text.value = '';
		attached.picker.set([]);
		// That counts as a change of the form, which would keep its question as a new draft.
		drafts.remove(key);
		if (href.startsWith('#/messages/open/')) text.focus();
		else location.replace(addressOf({ref: {entryId: entry.id, event: 1}}));
	}
	function erase() {
		drafts.remove(key);
		location.replace('#/messages');
	}
	const /** @type {any[]} */ answers = [['Оставить'], ['Да, удалить', erase]],
		cancel = () => (drafts.get(key) ? dialog('Удалить набранный текст?', [], answers) : erase()),
		acts = h('p.acts', go, !href.startsWith('#/messages/open/') && button('Отмена', cancel), attached.button),
		/** @type {HTMLFormElement} */
		el = h('form', {onsubmit: attempt(send), oninput: keep}, fields, h('label', readers, text), attached.el, asking.el, error, acts);
	return {
		el,
		address(to, hint, pupils = 0) {
			audience = to;
			asking.address(to, pupils);
			attached.address(to?.role);
			el.classList.toggle('may-ask', asking.el.hasChildNodes());
			fill(readers, to ? readersLine(to) : h('span.dim', hint));
		}
	};
}

/** A pupil's own page has one family. @param {import('./circles.js').Circle} circle @param {Json[]} members @param {string} [who] */
const memberIn = ({classes}, members, who) =>
	who === ALL && !classes && members.length === 1 ? members[0] : members.find(m => (m.id || m.person) === who);

/** @param {import('./circles.js').Circle} circle @param {Json[]} members @param {Family} family @param {Begun} begun @returns {Audience | undefined} */
function audienceIn(circle, members, family, begun) {
	const {role, child, classes} = circle,
		{who, forPupils = false, isOld} = begun,
		member = memberIn(circle, members, who);
	if (!member) {
		const whom = classes?.map(classId => ({classId})) || (members.length && [{pupils: members.map(m => m.person)}]);
		return who === ALL && !child && whom ? toAll(circle, whom, {forPupils, isOld}) : undefined;
	}
	const {person, name} = member;
	return child ? toPerson(role, {person, name}, [child], {family}) : toFamily(role, {pupil: person, name, classId: classes?.[0]}, family, begun);
}

/**
 * No reader is chosen beforehand: a text about one child must never go to the class by mistake.
 * @param {import('./circles.js').Circle[]} circles @param {string} key of its draft @param {Begun} begun
 */
export async function newMessage(circles, key, begun) {
	for (const c of circles) if (!begun.circle && begun.who && c.child && (await c.members()).some(m => m.ids.includes(begun.who))) begun.circle = c.id;
	// The office must choose the class each time.
	if (!isHeadOrDeputy(me.role)) begun.circle ??= circles[0]?.id;
	const where = choice(circles.map(c => [c.id, c.name]), begun.circle),
		who = choice([]),
		pupils = h('input', {type: 'checkbox'}),
		pupilsText = h('span'),
		pupilsBox = h('label.own', pupils, pupilsText),
		whoText = h('span'),
		boxes = h('div.boxes'),
		whereBox = (circles.length > 1 || !circles[0]?.child || !where.value) && field(isFamily(me.role) ? 'Ребёнок' : 'Класс', where),
		form = messageForm(key, begun, whereBox, field(whoText, who), pupilsBox, boxes),
		circle = () => circles.find(c => c.id === where.value);
	/** @type {Json[] | undefined} */
	let members = [];
	/** @type {Family} */
	let family;
	function show() {
		const chosen = circle(),
			hint = members ? 'Выберите, кому написать.' : 'Список учеников не открылся: нужна сеть.';
		pupils.checked = !!begun.forPupils;
		pupilsBox.hidden = !knowsTalks() || !who.value || !!chosen?.child || !!family;
		fill(whoText, family && !chosen?.child ? 'О ком' : 'Кому');
		fill(pupilsText, who.value === ALL ? 'И ученикам' : 'Самому ученику');
		form.address(chosen && audienceIn(chosen, members || [], family, begun), members && begun.guardians ? NO_READER : hint, members?.length);
	}
	/** The pupil whose family will read the letter. */
	function concerned() {
		const chosen = circle();
		if (chosen?.child) return chosen.role === 'ROLE_PUPIL' ? me.person : undefined;
		return chosen && memberIn(chosen, members || [], begun.who)?.person;
	}
	function nameReaders() {
		family = undefined;
		fill(boxes);
		show();
		renewReaders();
	}
	async function renewReaders() {
		const pupil = concerned(),
			found = pupil && (await readFamily(pupil));
		if (!found || pupil !== concerned()) return;
		family = found;
		fill(boxes, !circle()?.child && readerBoxes(found, begun, show));
		show();
	}
	async function offer() {
		const chosen = circle(),
			option = (value = '', text = '') => h('option', {value, selected: value === begun.who}, text);
		members = [];
		fill(who, option('', 'Выберите'), chosen?.classes && option(ALL, 'Всем: объявление'));
		nameReaders();
		const found = chosen ? await chosen.members().catch(() => undefined) : [];
		if (chosen !== circle()) return;
		members = found;
		// A link names a teacher or an assignment, and a draft names both.
		const wanted = begun.who || '',
			isWanted = (/** @type {string} */ id) => (wanted.endsWith('/') ? id.startsWith(wanted) : id.endsWith(wanted));
		if (wanted.includes('/')) begun.who = found?.find(m => m.ids?.some(isWanted))?.id;
		if (found?.length && !chosen?.classes && !chosen?.child) who.append(option(ALL, 'Всем: объявление'));
		who.append(...(found || []).map(m => option(m.id || m.person, m.label || m.name)));
		nameReaders();
	}
	/** @param {HTMLElement} el @param {() => Begun} changed @param {() => unknown} then */
	const follow = (el, changed, then) => el.addEventListener('input', () => Object.assign(begun, changed()) && then());
	follow(where, () => ({circle: where.value, who: '', guardians: undefined}), offer);
	follow(who, () => ({who: who.value, forPupils: false, guardians: undefined}), nameReaders);
	follow(pupils, () => ({forPupils: pupils.checked, guardians: undefined}), show);
	form.el.append(h('p.kept', KEPT));
	const offered = offer();
	if (begun.who) await offered;
	// A list that did not open without a network is asked for again.
	return {el: form.el, renewReaders: () => (members ? renewReaders() : offer())};
}
