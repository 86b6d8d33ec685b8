// The journal page on a phone. It has three views: the pupils of one lesson, the form of that lesson, and the whole period. The
// keys and the main button are always at the bottom.
import {cellText, isFinal} from '../lib/book.js';
import {today, WD, weekday} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {isMine} from '../lib/gaps.js';
import {ABSENT, DEBT, FAILED, LATE, PASSED, WORDS, numbersOf} from '../lib/marks.js';
import {subjectOf} from '../lib/me.js';
import {button, fill, go, h, keepYear} from '../lib/ui.js';
import {draftKey} from './lesson.js';
import {rollOf, rollText, sent} from './lessonbox.js';
import {makeDue} from './tasks.js';

/** @import {Lesson} from '../lib/book.js' */
/** @typedef {'pupils' | 'form' | 'period'} View */

export const NARROW = matchMedia('(max-width: 640px)');
// Below this height, as with the keyboard open, the parts that are filled in are folded away.
const LOW = 520;
/** @type {Record<string, string>} */
const CAPTIONS = {[ABSENT]: 'нет на уроке', [LATE]: 'опоздание', [DEBT]: WORDS[DEBT]};

/**
 * @param {import('./model.js').Page} page
 * @param {import('./model.js').Grid} grid
 * @param {Record<string, any>} write
 * @param {Record<string, any>} panel
 * @param {import('./absent.js').Hints['offer']} offerOf
 */
export function makePhone(page, grid, write, panel, offerOf) {
	const {body} = document,
		head = h('div.lessonhead'),
		due = makeDue(page),
		named = h('p.named'),
		/** @type {HTMLElement} */ dock = h('div.dock');
	/** @type {View} */
	let view = 'period';
	const lesson = () => /** @type {Lesson} */ (grid.book().cols[grid.at.j].lesson);
	/** @type {(text: string, onclick: () => void, more?: object) => HTMLElement} */
	const key = (text, onclick, more) =>
		h('button', {onclick, onmousedown: (/** @type {Event} */ e) => e.preventDefault(), ...more}, text);
	const marks = [...numbersOf(page.scale).reverse(), ...(page.scale.hasPass ? [PASSED, FAILED] : [])],
		/** @type {(k: string) => Node} */
		mark = k => key(k === DEBT ? '•' : k, () => write.touch(k), {'data-t': CAPTIONS[k], 'aria-label': k === DEBT && 'Долг'}),
		lastKeys = [key('Стереть', write.erase), key('Здесь', () => offerOf()?.sayHere?.(), {'data-t': 'уже в классе'})],
		/** @type {HTMLElement} */
		pad = h(
			'div.pad',
			{role: 'group', 'aria-label': 'Отметки'},
			page.isMarked && h('div.digits', marks.map(mark)),
			h('div', [ABSENT, LATE, ...(page.isMarked ? [DEBT] : [])].map(mark), lastKeys)
		);

	/** @param {View} to */
	function show(to) {
		view = lesson() ? to : 'period';
		body.dataset.view = NARROW.matches ? view : 'desk';
		body.removeAttribute('data-picked');
		grid.narrow(NARROW.matches && view !== 'period');
		draw();
	}
	/** A phone reloads a tab that was in the background, and the same lesson has to open then. @param {Lesson} l */
	function nameInAddress(l) {
		history.replaceState(null, '', keepYear(`#/page/${page.id}/${l.day}/${l.slot}`));
		dock.closest('main')?.setAttribute('data-ready', location.hash);
	}
	/** The phone's Back button must leave the form, not the page. @param {View} to */
	function turn(to) {
		if (!NARROW.matches || to === view || !write.commit(() => turn(to))) return;
		if (to === 'form') history.pushState('form', '');
		else if (history.state === 'form') history.back();
		else if (to === 'pupils' && lesson()) nameInAddress(lesson());
		show(to);
		if (to === 'form') panel.openForm();
		else grid.go(grid.at.i, grid.at.j);
	}
	const back = () => view === 'form' && history.state !== 'form' && show('pupils');

	/** Returns the state of a complete lesson, or '' if it still lacks something. @param {Lesson} l */
	function stateOf(l) {
		const hasHomework = l.given || !subjectOf(page.here.subject).homework || page.grade === 1;
		if (!l.isHeld || !l.topic || !hasHomework || l.refused || drafts.get(draftKey(page.id, l))) return '';
		const unsent = sent(l.by) || sent(l.given?.by) || sent(l.rollBy);
		return unsent ? `Урок ${unsent}` : '✓ Урок записан';
	}
	/** @param {Lesson} l */
	function onward(l) {
		const [next] = page.timetable
			.filter(x => x.day === l.day && x.slot > l.slot && isMine(x))
			.sort((a, b) => a.slot - b.slot);
		return next
			? button(`Дальше: ${next.slot}-й урок`, () => go('page', next.page.page, next.day, next.slot), 'button.go')
			: button('К урокам', () => go('today'), 'button.go');
	}
	function draw() {
		const l = isFinal(grid.book(), grid.at.j) ? null : lesson(),
			may = !grid.shut(),
			roll = l && rollOf(page, l),
			offer = offerOf(),
			done = l && roll?.isTaken && stateOf(l);
		if (l && NARROW.matches && view === 'pupils') due.draw(grid.book(), l);
		pad.hidden = !page.may || (view === 'pupils' && !!l && l.day > today());
		dock.hidden = !l;
		// A pupil who may be told «Здесь» has nothing to erase, except a debt.
		lastKeys[0].hidden = !!offer?.sayHere && !grid.at.draft && !cellText(grid.cell());
		lastKeys[1].hidden = !offer?.sayHere;
		// One press also affects the pupils who are out of view, so they are named here.
		fill(named, offer ? offer.line() : roll?.isTaken && !done && rollText(grid.book(), roll.codes));
		if (!l || !roll) return;
		const when = `${WD[weekday(l.day)]} ${l.day % 100}${l.slot ? `, ${l.slot}-й урок` : ''}`,
			isRemote = grid.book().remoteDays.some(remote => remote.day === l.day),
			absent = roll.codes.filter((/** @type {string[]} */ [, code]) => code === ABSENT).length,
			toRoll = (/** @type {string} */ look) => button(roll.press, panel.takeRoll, look),
			toForm = (/** @type {string} */ look) => button('Тема и задание', () => turn('form'), look);
		fill(
			head,
			view === 'form' && h('button.leave', {onclick: () => turn('pupils'), 'aria-label': 'К ученикам'}, '‹'),
			h('h1', page.title, ' ', h('span', when, isRemote && ', дистанционно')),
			view === 'pupils' &&
				button(
					page.period?.name.replace(/^\S+ (.)/, (/** @type {string} */ x, /** @type {string} */ c) => c.toUpperCase()) ||
						'Все уроки',
					() => turn('period'),
					'button.quiet'
				)
		);
		if (view === 'period')
			fill(
				dock,
				button(`Открыть урок: ${l.day === today() ? `сегодня, ${l.slot}-й` : when}`, () => turn('pupils'), 'button.go')
			);
		else if (l.day > today()) fill(dock, toForm('button.go'));
		else if (offer)
			fill(dock, button(...offer.answer(panel.takeRoll), 'button.go'), toRoll('button.wraps'), button('Тема', () => turn('form')));
		else if (may && !roll.isTaken) fill(dock, toRoll('button.go'), toForm('button'));
		else if (may && done) fill(dock, h('p', h('button.quiet', {onclick: () => turn('form')}, done, h('small', 'Тема и задание'))), onward(l));
		else
			fill(
				dock,
				h(
					'p',
					roll.state === 'записана' ? '✓ Перекличка' : `Перекличка ${roll.state}`,
					roll.isTaken && h('small', absent ? `отсутствуют: ${absent}` : 'все на месте')
				),
				toForm('button.go')
			);
	}

	// A phone's keyboard covers the page and changes no media query. Only the visual viewport tells what is left.
	function fit() {
		const seen = NARROW.matches && visualViewport?.scale === 1 ? visualViewport.height : 0;
		if (seen) body.style.setProperty('--seen', `${seen}px`);
		else body.style.removeProperty('--seen');
		body.toggleAttribute('data-low', seen > 0 && seen < LOW);
		if (seen) scrollTo(0, 0);
	}
	const stop = new AbortController(),
		{signal} = stop;
	addEventListener('popstate', back, {signal});
	NARROW.addEventListener('change', () => show(view), {signal});
	// The whole period needs the room of the keys until a cell is chosen.
	const pick = () => {
		if (signal.aborted || !NARROW.matches || view !== 'period' || body.hasAttribute('data-picked')) return;
		body.toggleAttribute('data-picked', true);
		grid.td().scrollIntoView({block: 'nearest', inline: 'nearest'});
	};
	// pick() runs a moment later, so that the same touch does not press a key that has appeared under it.
	grid.el.addEventListener('mousedown', () => setTimeout(pick));
	visualViewport?.addEventListener('resize', fit, {signal});
	fit();
	return {
		head,
		due: due.el,
		parts: [pad, named, dock],
		draw,
		show,
		turn,
		stop() {
			stop.abort();
			delete body.dataset.view;
			body.removeAttribute('data-low');
		}
	};
}
