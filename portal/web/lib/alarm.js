// The alarm line over every screen, shown while the journal differs from the one seen before. The head and deputies see what the
// portal or a witness has found. Everybody sees what their own browser has found.
import {fill, h, small} from './ui.js';
import {isHeadOrDeputy, me} from './me.js';

/** @type {Record<string, string>} the gravest first */
const WHAT = {changed: 'журнал изменён', lost: 'из журнала пропали записи', behind: 'журнал отстал'};
const line = h('output.alarm-line', {hidden: true}),
	words = {portal: '', browser: ''};
/** @type {(() => unknown) | undefined} */
let endBrowsersAlarm;
document.querySelector('header.bar')?.after(line);

// The alarm may have come while that screen was open.
const reopen = () => location.hash.split('?')[0] === '#/genuine' && dispatchEvent(new HashChangeEvent('hashchange'));

function draw() {
	const isHead = me.roles.some(isHeadOrDeputy),
		word = Object.keys(WHAT).find(one => one === words.browser || (isHead && one === words.portal)) ?? '',
		state = `${word} ${isHead}`;
	line.hidden = !word;
	if (!word || line.dataset.state === state) return;
	line.dataset.state = state;
	if (isHead) fill(line, h('b', `Тревога: ${WHAT[word]}.`), ' ', h('a', {href: '#/genuine', onclick: reopen}, 'Что делать'));
	else
		fill(
			line,
			`Этот браузер помнит журнал другим: ${WHAT[word]}. Сообщите директору. `,
			small('Понятно', () => endBrowsersAlarm?.())
		);
}
// Another person may have signed in.
addEventListener('hashchange', draw);

/**
 * @param {'portal' | 'browser'} source
 * @param {string} word of its last check. A word that is no alarm ends that source's alarm.
 * @param {() => unknown} [end] how a person ends the browser's alarm
 */
export function showAlarm(source, word, end) {
	words[source] = word;
	endBrowsersAlarm = end ?? endBrowsersAlarm;
	draw();
}
