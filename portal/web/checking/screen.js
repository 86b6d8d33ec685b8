// The teacher goes through the photos of one homework. The choice is a pupil, and not a place in the list, so news never move it.
import {RETURNED, WAITING} from '../diary/handed_in.js';
import {NO_MARKS} from '../lib/book.js';
import {dayOf, dayText, today} from '../lib/dates.js';
import {DEBT, FAILED, PASSED, spelled} from '../lib/marks.js';
import {me} from '../lib/me.js';
import {isSame} from '../lib/overlay.js';
import {button, empty, fill, h, join} from '../lib/ui.js';
import {makeBeside} from '../page/beside.js';
import {REASSESSED, SLIP} from '../page/lesson.js';
import {openPage} from '../page/model.js';
import {NARROW} from '../page/phone.js';
import {ACCEPT, RETURN, makeAnswers, marksOf} from './answers.js';
import {makeList, signOf} from './list.js';
import {makePhotos} from './photos.js';
import {readSheet} from './rows.js';
import {NO_RETURN, askToReturn, makeViewer} from './viewer.js';

/** @import {Row, Sheet} from './rows.js' */

/** @param {Row} row */
const replacedText = row => `работу ${row.handed ? 'заменили' : 'забрали'}, пока вы её смотрели`;
/** The same physical keys work in both layouts. @type {Record<string, string>} */
const SIGNS = {п: ACCEPT, g: ACCEPT, '.': DEBT, ю: DEBT, '/': DEBT, '+': PASSED, '=': PASSED, '-': FAILED};
const NO_HALVES = 'Отметок с плюсом или минусом в журнале нет.';

class Checking {
	chosen = '';
	/** The pupil who was answered last, and his work at that time. @type {{id: string, text: string, seen?: Api.EventRef}} */
	last = {id: '', text: ''};
	warning = '';
	/** The digit that has answered the last work, and then the slash, until anything else is done. */
	typed = '';

	/** @param {import('../page/model.js').Page} page @param {Sheet} sheet @param {string} back the address of the journal */
	constructor(page, sheet, back) {
		this.page = page;
		this.sheet = sheet;
		this.back = back;
		this.answers = makeAnswers(page, {
			sheet: () => this.sheet,
			changed: () => this.draw(),
			replaced: row => {
				this.warning = `${row.name}: ответ не записан, потому что ${replacedText(row)}.`;
				this.last = {id: '', text: ''};
			}
		});
		this.photos = makePhotos(page.may?.role || me.role);
		this.list = makeList(this.answers, row => this.choose(row));
		this.viewer = makeViewer(page, this.answers, this.photos.el, {
			answer: sign => this.answer(sign),
			sendBack: () => this.sendBack(),
			erase: () => this.erase(),
			undo: () => this.undo(),
			comment: () => this.comment(),
			dropText: () => this.dropText(),
			steps: () => this.steps()
		});
		this.beside = makeBeside(() => this.viewer.foot);
		this.heads = [h('div.pagehead'), h('div.lessonhead')];
		this.dock = h('div.dock');
		this.parts = [h('div.checking', this.list.el, this.viewer.el), this.dock, this.beside.el, this.beside.live];
	}

	// ---- which work is open ----

	get row() {
		return this.sheet.rows.find(row => row.id === this.chosen);
	}
	/** The other pupils in list order, starting after the chosen pupil and wrapping around. */
	get others() {
		const {rows} = this.sheet,
			at = rows.findIndex(row => row.id === this.chosen);
		return [...rows.slice(at + 1), ...rows.slice(0, Math.max(at, 0))];
	}
	get next() {
		return this.others.find(this.answers.waits);
	}
	/** On a phone a work covers the list, and the phone's own Back leaves it. @param {Row} [row] */
	choose(row) {
		if (NARROW.matches && row && history.state !== 'work') history.pushState('work', '');
		if (!row && history.state === 'work') history.back();
		this.chosen = row?.id || '';
		this.typed = '';
		this.beside.hide();
		this.draw();
		this.list.reveal();
		this.photos.el.focus();
	}
	/** @param {Row | undefined} row @param {string} [lack] what to say without one */
	go(row, lack) {
		this.warning = '';
		if (row) this.choose(row);
		else if (lack) this.beside.tell(lack);
	}
	onward() {
		if (this.sheet.whyShut) this.go(this.others.find(row => row.handed), 'Других работ нет.');
		else if (!this.next && NARROW.matches) this.choose();
		else this.go(this.next, 'Других непроверенных работ нет.');
	}
	steps() {
		const previous = () => this.go(this.others.findLast(row => row.handed), 'Других работ нет.');
		return [button('‹ Предыдущая', previous), button('Следующая ›', () => this.onward(), 'button.onward')];
	}

	// ---- answers ----

	/** Gives the reason for changing a mark. A teacher's own slip of today needs no question. @type {(row: Row, to: string, then: (why: string) => void) => void} */
	withReason({name, mark, state}, to, then) {
		const isOwnOfToday = !mark?.author || (mark.author === me.person && dayOf(+mark.recordedAtMs) === today()),
			head = [h('b', name), h('br'), h('s', spelled(mark?.text || '')), ' → ', h('b', spelled(to))];
		if (mark?.text === DEBT || state === WAITING || state === RETURNED) then(REASSESSED);
		else if (isOwnOfToday) then(SLIP);
		else this.beside.ask(head, [SLIP, REASSESSED], then, () => this.photos.el.focus());
	}
	/** Why the chosen pupil cannot get this answer. @param {string} sign */
	whyNot(sign) {
		const marks = marksOf(this.page);
		if (this.sheet.whyShut) return this.sheet.whyShut;
		if (sign === RETURN && this.sheet.whyClosed) return NO_RETURN;
		if (sign === ACCEPT || sign === RETURN) return !this.row?.handed && 'Эта работа не сдана.';
		if (!this.page.isMarked) return `${NO_MARKS} Работу можно принять или вернуть.`;
		if ([PASSED, FAILED].includes(sign) && !marks.includes(sign)) return `${NO_HALVES} Ставят ${join(marks)}.`;
		return sign !== DEBT && !marks.includes(sign) && `Отметки «${sign}» здесь нет. Ставят ${join(marks)}.`;
	}
	/** @param {string} sign @param {Row} [row] as the teacher has seen it */
	answer(sign, row = this.row) {
		const no = this.whyNot(sign);
		if (!row || no) return this.beside.tell(no || 'Сначала выберите ученика.');
		/** @param {string} [why] */
		const put = why => {
			this.warning = '';
			this.answers.put(row, sign, why);
			this.last = {id: row.id, text: `${row.name}: ${spelled(sign)}`, seen: row.handed?.ref};
			this.choose(this.next || this.row);
		};
		return row.mark && ![row.mark.text, ACCEPT, RETURN].includes(sign) ? this.withReason(row, sign, put) : put();
	}
	/** Teachers type «5/4» or «4-» out of habit. The later keys must not answer the next work. @param {string} key @param {string} sign */
	type(key, sign) {
		const {typed, last} = this,
			isSlash = typed.length === 1 && key === '/';
		this.typed = isSlash ? `${typed}/` : '';
		if (isSlash || typed.endsWith('/')) this.beside.tell(`За д/з ставят одну отметку, вторая не записывается. ${last.text}`);
		else if (typed && [PASSED, FAILED].includes(sign)) this.beside.tell(`${NO_HALVES} ${last.text}`);
		else this.answer(sign);
		if (this.last !== last && /^\d$/.test(key)) this.typed = key;
	}
	sendBack() {
		const {row} = this,
			no = this.whyNot(RETURN);
		if (!row || no) this.beside.tell(no || 'Сначала выберите ученика.');
		else askToReturn(row, this.answers, isConfirmed => (isConfirmed ? this.answer(RETURN, row) : this.draw()));
	}
	/** A comment on an unchecked work is recorded together with the answer. */
	comment() {
		const {row} = this;
		if (!row || !this.answers.draftOf(row).text) return;
		if (this.answers.waits(row)) this.beside.tell('Комментарий запишется вместе с отметкой или ответом.');
		else this.answers.write(row);
	}
	dropText() {
		if (this.row) this.answers.keep(this.row, {text: ''});
		this.choose(this.row);
	}
	erase() {
		const {row} = this;
		if (!row || this.sheet.whyShut) return;
		if (this.answers.draftOf(row).sign) this.answers.rubOut(row);
		else if (row.mark && row.state !== RETURNED) this.withReason(row, 'убрать', why => this.answers.takeBack(row, row.mark?.ref, why));
		else if (row.answer && row.state !== WAITING) this.answers.takeBack(row, row.answer.ref);
		if (this.last.id === row.id) this.last = {id: '', text: ''};
		this.draw();
	}
	/** Goes back to the last answer. A recorded answer is never voided without the teacher's knowledge. */
	undo() {
		const row = this.sheet.rows.find(r => r.id === this.last.id),
			isPencil = row && this.answers.draftOf(row).sign,
			isAnew = row?.handed?.again && !isSame(row.handed.ref, this.last.seen);
		if (isPencil) this.answers.rubOut(row);
		this.last = {id: '', text: ''};
		this.go(row, 'Отменять нечего.');
		if (row && !isPencil) this.beside.tell(isAnew ? 'Отменить нельзя: работа уже сдана заново.' : 'Это уже записано. Дайте верный ответ или уберите прежний.');
	}
	/** Teachers press Enter after a mark out of habit. That must not skip a work. */
	enter() {
		this.typed = '';
		if (this.answers.flush()) return;
		if (this.row && !this.sheet.whyShut && this.answers.draftOf(this.row).sign) this.answers.write(this.row);
		else this.onward();
	}
	/** @param {KeyboardEvent} e @returns {(() => unknown) | false | undefined} */
	actOf(e) {
		const key = e.key.toLowerCase(),
			target = /** @type {HTMLElement} */ (e.target),
			{rows} = this.sheet,
			by = {arrowup: -1, arrowdown: 1}[key],
			sign = /^\d$/.test(key) ? key : SIGNS[key];
		if (e.defaultPrevented || e.altKey || e.metaKey || target.closest('input, dialog, .pop, .bar')) return false;
		if (e.ctrlKey) return e.code === 'KeyZ' && (() => this.undo());
		if (by) return () => this.go(rows[rows.findIndex(row => row.id === this.chosen) + by]);
		// A key that is held down must not answer the works behind this one.
		if (e.repeat || ((key === 'enter' || key === ' ') && target.closest('a, button'))) return false;
		if (sign) return () => this.type(key, sign);
		if (key === 'в' || key === 'd') return () => this.sendBack();
		if (key === 'к' || key === 'r') return this.viewer.toComment;
		if (key === 'delete' || key === 'backspace') return () => this.erase();
		return {enter: () => this.enter(), escape: () => this.undo(), ' ': this.photos.enlarge}[key];
	}

	// ---- drawing ----

	/** @param {Sheet} sheet as it is read anew */
	update(sheet) {
		const seen = this.row?.handed?.ref;
		this.sheet = sheet;
		if (seen && this.row && !isSame(seen, this.row.handed?.ref)) this.warning = `${this.row.name}: ${replacedText(this.row)}.`;
		this.draw();
	}
	draw() {
		const {row, sheet, page, answers} = this,
			waiting = sheet.rows.filter(answers.waits).length,
			due = `работы к ${dayText(sheet.work.dueDay || sheet.work.day)}`,
			next = sheet.whyShut ? undefined : this.next,
			last = sheet.rows.find(r => r.id === this.last.id);
		document.body.dataset.checking = row ? 'work' : 'list';
		this.list.draw(sheet, row);
		this.viewer.draw(sheet, row, {last: last?.refused ? '' : this.last.text, warning: this.warning});
		this.photos.show(row?.handed, next?.handed, last?.handed);
		fill(this.heads[0], h('a.back', {href: this.back}, '‹ Журнал'), h('h1', page.title, ' ', h('span', due)));
		if (row) {
			const leave = h('button.leave', {'aria-label': 'К списку', onclick: () => this.choose()}, '‹'),
				rest = h('span', `${page.name}. Ждут проверки ${waiting}`);
			fill(this.heads[1], leave, h('h1', row.name, ' ', rest), h('small', 'д/з'), h('p.its-cell', signOf(row, answers.draftOf(row).sign)));
			fill(this.dock, this.steps());
		} else {
			fill(this.heads[1], h('a.leave', {href: this.back, 'aria-label': 'К журналу'}, '‹'), h('h1', page.title, ' ', h('span', due)));
			fill(this.dock, next && button(`Проверять: ждут ${waiting}`, () => this.onward(), 'button.go'));
		}
	}
}

/** @type {(root: HTMLElement, here: Api.PageSummary, day: number, work: string) => Promise<(() => void) | undefined>} */
export default async function checking(root, here, day, work) {
	const page = await openPage(here, day, /^\d+$/.test(work) ? work : undefined),
		first = readSheet(page),
		back = `#/page/${here.page}/${day}`,
		/** @type {HTMLElement} */
		gone = empty('Сданных работ здесь нет', 'Этот столбец убран из журнала или ещё не записан.', h('a', {href: back}, 'К журналу'));
	if (!root.isConnected) return undefined;
	if (!first) return void root.append(gone);
	const screen = new Checking(page, first, back),
		{answers} = screen,
		{body} = document,
		stop = new AbortController(),
		{signal} = stop;
	body.dataset.view = 'pupils';
	document.querySelector('.bar nav')?.after(...screen.heads);
	root.append(...screen.parts);
	// Opening a work is recorded in the access log. So a work opens automatically only for a teacher who has come to check it.
	const begun = first.rows.find(row => answers.draftOf(row).sign || answers.draftOf(row).text);
	screen.choose(NARROW.matches || first.whyShut ? undefined : begun || screen.next);

	const unfollow = page.follow(() => {
		const sheet = readSheet(page);
		fill(root, sheet ? screen.parts : gone);
		if (sheet) screen.update(sheet);
	}, true);
	/** @param {KeyboardEvent} e */
	function key(e) {
		const act = !gone.isConnected && screen.actOf(e);
		if (!act) return;
		e.preventDefault();
		act();
	}
	document.addEventListener('keydown', key, {signal});
	addEventListener('popstate', () => history.state !== 'work' && screen.chosen && screen.choose(), {signal});
	return () => {
		answers.flush();
		unfollow();
		stop.abort();
		screen.photos.stop();
		delete body.dataset.view;
		delete body.dataset.checking;
	};
}
