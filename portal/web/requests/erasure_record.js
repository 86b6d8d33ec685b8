// The erasure record and the extract from the log, for print. The nodes write their words.
import {button, h} from '../lib/ui.js';
import {readCases} from './lists.js';
import {readAct} from './steps.js';

/** @param {Api.ActSheet} sheet */
const paper = ({title, draft, preamble, rows = [], signers = [], footer}) =>
	h(
		'article.act-sheet',
		draft && h('p.draft', draft),
		h('h2', title),
		preamble && h('p', preamble),
		h(
			'table',
			h(
				'tbody',
				rows.map(({label, lines}) =>
					h(
						'tr',
						h('th', {scope: 'row'}, label),
						lines
							? h(
									'td',
									lines.map(line => h('p', line))
								)
							: h('td.blank', h('span.sr', 'Заполните от руки'))
					)
				)
			)
		),
		signers.map(who =>
			h(
				'div.signer',
				h('p', who),
				['должность', 'фамилия, имя, отчество', 'подпись'].map(what => h('small', what))
			)
		),
		footer && h('p', footer)
	);

/** @param {string} index of the entry with the act @param {string} event its number there */
export default async function act(index, event) {
	const one = (await readCases()).find(list => list.some(({erased}) => erased?.index === index && erased.ref.event === +event));
	if (!one) throw Error('Такого акта нет. Все акты перечислены в закрытых запросах.');
	const acts = [];
	for (const erasure of one) acts.push(await readAct(erasure));
	return [
		h(
			'p.buttons',
			button('Печать', () => print(), 'button.go'),
			acts.every(x => x.complete)
				? 'Пустые строки заполните от руки. Храните акт с выгрузкой три года.'
				: h('span.warn', 'Очищены ещё не все серверы, поэтому это только проект акта. Не подписывайте его.')
		),
		// The sheets have no name, and an erasure may cover a whole family. Like all buttons, these lines are not printed.
		one.map(({block, personName}) => personName && h('p.buttons', `Учётный номер ${block.person} – ${personName}`)),
		acts.flatMap(x => x.sheets || []).map(paper)
	];
}
