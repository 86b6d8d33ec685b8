// «Чужой вход»: what head and deputies see of a person who has said «Это не я».
import {fresh} from '../lib/api.js';
import {when} from '../lib/dates.js';
import {button, column, h, initials} from '../lib/ui.js';
import {deviceOf, noteSeen} from './warnings.js';
import {sessionRow, spanOf} from './rows.js';

/** @param {HTMLElement} root @param {string} person */
export default async function disowned(root, person) {
	const answer = await fresh('ListSessions', {person}),
		sessions = answer.sessions || [],
		said = (answer.disownings || []).filter(d => d.person === person);
	/** @param {string} [id] */
	function named(id) {
		const s = id && sessions.find(x => x.session === id);
		return s ? `${deviceOf(s)} (вход ${spanOf(s)})` : 'вход без сведений об устройстве';
	}
	/** @param {Api.Disowning} d */
	const report = d =>
		h(
			'li',
			h(
				'div',
				h('p', h('b', `«Это не я»: ${when(+d.recordedAtMs)}`)),
				h('p', d.session ? `Закрыт: ${named(d.session)}` : 'О записях другой программы'),
				h('p', `Откуда это сказано: ${named(d.bySession)}`),
				d.credentialAtMs
					? h('p', `Пароль сменён или выдан новый код ${when(+d.credentialAtMs)}`, sessions.some(s => s.session && s.session === d.credentialSession) && `: ${named(d.credentialSession)}`)
					: h('p.warn', 'Пароль ещё прежний. Если его не сменят сегодня, нужен новый код входа.')
			)
		);
	/** @param {string} title @param {Api.SessionSummary[]} list */
	const part = (title, list) =>
		list.length > 0 && [h('h2', title), h('ul.talks.sessions', list, (/** @type {Api.SessionSummary} */ s) => sessionRow(s, {person, isOpen: s.disowned}))];
	document.title = 'Чужой вход';
	column(
		root,
		['Чужой вход', h('span', initials(said[0]?.personName || ''))],
		h('p', 'Журнал не знает, кто входил, и имя ученика в записи ничего не доказывает. Сказать «Это не я» мог и тот, кто узнал пароль: спросите сотрудника лично.'),
		h('ul.talks.sessions', said, report),
		part('Непризнанные записи', sessions.filter(s => s.disowned)),
		h('p.dim', 'Эти записи действуют, пока их не исправят в журнале.'),
		part('Остальные входы', sessions.filter(s => !s.disowned)),
		h('p.choice', button('Печать', () => print()))
	);
	noteSeen(person, said.map(d => ({lastAtMs: d.recordedAtMs})));
}
