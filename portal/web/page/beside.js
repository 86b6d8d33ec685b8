// What stands beside a cell: a sentence, or a question that has to be answered before the cursor may go on.
import {button, choices, h, fill} from '../lib/ui.js';

const isTouch = () => matchMedia('(pointer: coarse)').matches;

export function makeBeside(anchor) {
	const el = h('div.pop', {hidden: true}),
		live = h('div.sr', {'aria-live': 'polite'});
	const back = () => anchor().focus({preventScroll: true});
	function place() {
		el.hidden = false;
		// On a phone the form hides the table. Then a question stands above the main button.
		const r = anchor().offsetParent ? anchor().getBoundingClientRect() : {left: 0, top: innerHeight - 60, bottom: innerHeight},
			p = el.getBoundingClientRect();
		el.style.left = `${Math.max(8, Math.min(r.left, innerWidth - p.width - 8))}px`;
		el.style.top = `${Math.max(8, r.bottom + 6 + p.height > innerHeight ? r.top - p.height - 6 : r.bottom + 6)}px`;
	}
	const hide = () => {
		el.hidden = true;
	};
	const close = () => {
		hide();
		back();
	};
	// Esc is none of the answers.
	function open(label, cancel, ...kids) {
		el.className = 'pop ask';
		el.setAttribute('role', 'dialog');
		el.setAttribute('aria-label', label);
		el.onkeydown = e => {
			if (e.key !== 'Escape') return;
			e.preventDefault();
			cancel();
		};
		fill(el, kids);
		place();
	}
	function tell(text) {
		el.className = 'pop tip';
		el.removeAttribute('role');
		el.removeAttribute('aria-label');
		fill(el, text);
		live.textContent = text;
		place();
	}
	// A reason: one of some, or own words. Enter takes it, arrows choose, Esc takes back what was typed.
	function ask(head, reasons, done, cancel, {more, verb = 'Записать', needsButton = false} = {}) {
		// Under a finger one touch is the answer, so nothing is chosen before it. With needsButton it only chooses.
		let n = isTouch() ? -1 : 0;
		const isOwn = () => /[^\d\s]/.test(input.value), // A digit is the next mark, and no reason.
			show = () => list.forEach((x, y) => x.classList.toggle('on', y === n && !isOwn())),
			input = h('input', {'aria-label': 'Причина', placeholder: 'Другая причина', maxlength: 120, oninput: show});
		const take = () => {
			const why = isOwn() ? input.value.trim() : !input.value.trim() && reasons[n];
			if (why) {
				close();
				done(why);
			} else {
				choose(n);
				input.placeholder = 'Выберите или напишите причину';
				input.focus();
			}
		};
		const giveUp = () => {
			close();
			cancel();
		};
		const list = reasons.map((r, k) =>
			h(
				'button',
				{
					tabindex: -1,
					onclick: () => {
						choose(k);
						if (!isTouch()) input.focus();
						else if (!needsButton) take();
					}
				},
				r
			)
		);
		const choose = k => {
			n = k;
			input.value = '';
			live.textContent = reasons[k] || '';
			show();
		};
		input.addEventListener('keydown', e => {
			const by = {ArrowDown: 1, ArrowUp: reasons.length - 1}[e.key];
			if (by) {
				e.preventDefault();
				choose((n + by) % reasons.length);
			}
			if (e.key === 'Enter') {
				e.preventDefault();
				e.stopPropagation();
				take();
			}
		});
		open(
			'Причина',
			giveUp,
			h('p', head),
			h('div.reasons', list),
			input,
			h('p.choice', button(verb, take, 'button.go'), button('Отмена', giveUp)),
			more
		);
		choose(n);
		// A phone's keyboard stays away until own words are wanted.
		if (!isTouch()) input.focus();
	}
	function choose(question, answers) {
		open(question, close, h('p', h('b', question)), choices(answers, close));
		el.querySelector('button').focus();
	}
	return {el, live, tell, ask, choose, hide};
}
