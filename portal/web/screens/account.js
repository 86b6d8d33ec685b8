// The own password, the own device, and the browsers in which one is signed in.
import {column, fill, h, join, password, small} from '../lib/ui.js';
import {when} from '../lib/dates.js';
import {session} from '../lib/api.js';
import {isOwn} from '../lib/device.js';
import {alert} from '../lib/form.js';
import {markDevice} from '../lib/me.js';
import {askEach, silentLines} from '../lib/portals.js';
import {safariAdvice} from '../lib/safari.js';
import {ownPassword} from './signin.js';

/** Each portal lists the sessions that it has seen. The one that has seen a session last describes it. @param {any[]} lists */
function merged(lists) {
	const all = lists.flatMap(({sessions = []}) => sessions),
		newest = id => all.filter(s => s.id === id).reduce((a, b) => (b.seenMs > a.seenMs ? b : a));
	return [...new Set(all.map(s => s.id))].map(newest);
}
/** Each portal that knows the session is told, or it would learn of the end only within a minute. @param {any[]} answers @param {string} id */
async function closeAt(answers, id) {
	const knowing = answers.filter(({body}) => body.sessions.some(s => s.id === id)).map(({at}) => at),
		closed = await askEach('DELETE', `sessions/${id}`, undefined, knowing);
	if (!closed.answers.length) await session.close(id);
}

export default async function account(root) {
	const list = h('ul.talks'),
		lacking = h('div'),
		note = h('output');
	const changed = () => {
		fill(note, 'Пароль изменён. В других браузерах нужно войти заново.');
		return draw();
	};
	const browser = agent =>
		join([
			/(Firefox|Edg|YaBrowser|Chrome|Safari)/.exec(agent)?.[1],
			/(Android|iPhone|iPad|Windows|Mac OS|Linux)/.exec(agent)?.[1]
		]) || 'Браузер';
	async function draw() {
		const [own, {answers, silent}] = await Promise.all([session.list(), askEach('GET', 'sessions')]);
		fill(lacking, silentLines(silent, 'Входы, о которых знает только он, не показаны. Новый пароль закроет и их.'));
		fill(list, merged([own, ...answers.map(answer => answer.body)]), s => {
			const seen = s.isThis ? 'Этот браузер' : `Был здесь ${when(s.seenMs)}`,
				close = small('Закрыть', () => closeAt(answers, s.id).then(draw));
			return h(
				'li',
				h('div', h('b', browser(s.agent)), h('small', s.address)),
				h('div', seen, h('small', `вход ${when(s.beganMs)}`, s.stays && ', на полгода')),
				!s.isThis && h('div.do', close)
			);
		});
	}
	column(root, 'Вход и пароль', ownPassword(changed, password('o')), note, h('h2', 'Без сети'), ownDevice(), h('h2', 'Где вы вошли'), list, lacking);
	await draw();
}

function ownDevice() {
	const error = alert(),
		box = h('input', {type: 'checkbox', checked: isOwn(), onchange: turn}),
		means = 'Ваши страницы хранятся здесь и три недели открываются без сети и без пароля. Выход стирает их.';
	async function turn() {
		fill(error);
		await markDevice(box.checked).catch(failure => fill(error, failure.message));
		box.checked = isOwn();
	}
	return h('div', h('label.own', box, h('span', 'Это моё устройство', h('small', means))), error, safariAdvice());
}
