// «Школа сегодня»: what waits for the head and the deputies, who is absent, and what is late.
import absentPupils from '../desk/absent.js';
import {awayButton, readAway, substitutions, uncovered} from '../desk/away.js';
import forYou from '../desk/for_you.js';
import {closingSections, gapsSection} from '../desk/late.js';
import {extensionForm, outages} from '../desk/outage.js';
import {desk, printButton, twoColumns} from '../lib/desk.js';
import * as tasks from '../desk/tasks.js';
import {call} from '../lib/api.js';
import {dayText, today, WEEKDAY, weekday} from '../lib/dates.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me, school, sessionNotice} from '../lib/me.js';
import {button, fill, h} from '../lib/ui.js';

const protectionOffer = () =>
	me.role === 'ROLE_HEAD' &&
	me.level >= LEVEL_OF_SECOND_YEAR &&
	!school.protection.on &&
	!school.protection.changesDay &&
	h(
		'p.dim.hint',
		'Кто подсмотрел пароль учителя, может ставить отметки. ',
		h('a', {href: '#/codes/cards'}, 'Защитить вход карточками')
	);

/** @param {HTMLElement} root */
export default async function control(root) {
	// All parts send their requests at once. The screen waits only for the first two, because a report may wait for its tables.
	const away = readAway(),
		pages = call('GetControl').then(answer => answer.pages || []),
		reports = tasks.readReports(),
		waiting = forYou(),
		pupils = absentPupils(away, reports),
		notice = sessionNotice(() => import('../sessions/warnings.js')),
		extension = h('div.extension'),
		extend = () =>
			fill(
				extension,
				extensionForm(today(), today(), text => fill(extension, h('output', text)))
			),
		late = [gapsSection(pages, button('Продлить срок', extend, 'button.link')), extension],
		closing = closingSections();
	const {servers, conflicts, dataRequests, unansweredFamilies, retakes, unusualAccess, cards, roomForPhotos} = tasks;
	for (const source of [servers, conflicts, dataRequests, outages, () => unansweredFamilies(reports), retakes, unusualAccess, cards, roomForPhotos])
		waiting.add(source());
	for (const source of [tasks.earlierRemarks, tasks.changedPages, tasks.founderPage, tasks.classesWithoutPages]) waiting.add(source(pages));
	const [teachers] = await Promise.all([away, pages, waiting.add(away.then(uncovered)), waiting.add(tasks.remarks(pages))]);
	desk(
		root,
		[
			h('h1', 'Школа сегодня', h('span', `${WEEKDAY[weekday(today())].toLowerCase()}, ${dayText(today())}`)),
			h('div.end', awayButton(teachers), printButton())
		],
		notice,
		waiting.el,
		twoColumns([pupils], [substitutions(teachers), h('div', late), closing, protectionOffer()])
	);
}
