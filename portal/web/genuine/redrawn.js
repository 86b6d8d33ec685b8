// The printout that a QR code names. Anybody can copy or edit a code, so this first shows its owner and its time.
import {h} from '../lib/ui.js';

/**
 * @typedef {{state: string, kind: string, title: string, period: string, moment: string, hasHidden: boolean, html: string,
 *   differs: boolean, changedMarks: number, addedMarks: number, htmlNow?: string}} Paper
 */

/** @type {Record<string, [string, string, string]>} the style, the title and the text where no printout is shown */
export const STATES = {
	withheld: [
		'wait',
		'Этот документ вам не показать',
		'У вас нет права его читать, или такого документа в журнале нет. Бумага не проверена: попросите сверить её классного руководителя или директора.'
	],
	unsupported: ['wait', 'Этот документ пока не показать', 'Бумага не проверена. Попросите администратора завершить обновление журнала.']
};

/** The portal has escaped all texts in the HTML, and the content security policy blocks its scripts. @param {string} html */
function sheet(html) {
	const host = h('div.redrawn', {tabindex: 0, role: 'group', 'aria-label': 'Документ из журнала'}),
		look = h('link', {rel: 'stylesheet', href: new URL('../styles/redrawn.css', import.meta.url)});
	host.attachShadow({mode: 'open'}).append(h('div', look, [...new DOMParser().parseFromString(html, 'text/html').body.children]));
	return host;
}

/** @param {Paper} paper */
function since({differs, changedMarks, addedMarks, htmlNow}) {
	if (!differs) return 'Ничего не менялось.';
	if (!htmlNow) return h('b.warn', 'Такого документа в журнале больше нет.');
	if (changedMarks) return h('b.warn', `Исправлено или убрано отметок: ${changedMarks}. Бумага устарела.`);
	return addedMarks ? h('b.warn', `Добавлено отметок: ${addedMarks}. На бумаге их нет.`) : 'Отметки не менялись, но есть другие изменения.';
}

/** @param {Paper} paper @param {boolean} isCompared the code's checkpoint was compared with the journal */
export default function redrawn(paper, isCompared) {
	const {kind, title, period, moment, html, htmlNow} = paper,
		isOutdated = paper.changedMarks + paper.addedMarks > 0 || (paper.differs && !htmlNow),
		facts = {Документ: h('b', title), 'За какое время': h('b', period), 'Журнал на': h('b', moment), 'С тех пор': since(paper)};
	return [
		h(
			isOutdated ? 'section.box.verdict.wait' : 'section.box.verdict',
			h('h2', kind === 'list' || kind === 'council' ? 'Сравните список с бумагой' : 'Сравните отметки с бумагой'),
			h(
				'dl.named',
				Object.entries(facts).map(([name, value]) => [h('dt', name), h('dd', value)])
			),
			h('p', 'Код можно переклеить с другой бумаги. Если на вашей другое имя, другой период или другие отметки, не верьте ей и покажите её директору.'),
			paper.hasHidden && h('p.warn', 'Часть имён или текстов в журнале скрыта или удалена. Сверить их с бумагой уже нельзя.'),
			kind === 'list' && h('p.dim', 'Показаны только те, кого вам разрешено видеть.'),
			!isCompared && h('p.dim', 'Не переписан ли сам журнал, не проверено: для этого вставьте весь текст из QR-кода.')
		),
		h('h2', `Так было в журнале на ${moment}`),
		sheet(html),
		htmlNow && h('details', {open: isOutdated}, h('summary', 'Так в журнале сейчас'), sheet(htmlNow))
	];
}
