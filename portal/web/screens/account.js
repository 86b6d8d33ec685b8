// The own password, the own device, and the sessions in one's name. #/account/of/PERSON is the head's «Чужой вход».
import {column, fill, h, password} from '../lib/ui.js';
import * as api from '../lib/api.js';
import {isOwn, mark} from '../lib/device.js';
import {alert} from '../lib/form.js';
import {begin, me, school} from '../lib/me.js';
import * as proxy from '../lib/proxy.js';
import {safariAdvice} from '../lib/safari.js';
import disowned from '../sessions/disowned.js';
import ownSessions, {staffRole} from '../sessions/own.js';
import {ownPassword} from './signin.js';

// Says whether this device is the person's own. It needs the network.
export async function markDevice(isHers) {
	const session = await api.session.confirm().catch(error => {
		throw error.offline ? Error('Нет связи со школой. Попробуйте ещё раз.') : error;
	});
	if (isHers && (session.lacksCode || session.onlyReads)) throw Error('Сначала войдите с кодом с карточки.');
	mark(me.person, isHers);
	await begin(session);
}

export default async function account(root, part, person) {
	if (part === 'of') return disowned(root, person);
	const note = h('output'),
		demand = h('output.behind'),
		old = password('o'),
		title = h('h2', staffRole() ? 'Записано от моего имени' : 'Где вы вошли');
	const sessions = ownSessions((needs, isJustSaid) => {
		fill(demand, needs && [h('b', 'Смените пароль.'), ' Сказано «Это не я», и директор это видит. Но пока пароль прежний, чужой может войти снова.']);
		if (needs && isJustSaid) old.focus();
	});
	const changed = () => {
		fill(note, 'Пароль изменён. В других браузерах нужно войти заново.');
		return sessions.draw();
	};
	const about = staffRole() && h('p.dim', 'Где вы вошли за 30 дней и что там записано.', school.protection.on && ' Своё устройство снова спросит код, если закрыть его вход или сменить пароль.');
	const {byProxy, boundLogins} = proxy.settings(),
		change = byProxy && boundLogins ? h('p', 'Вы входите через единый вход. Пароль меняют там.') : ownPassword(changed, old);
	column(root, 'Вход и пароль', demand, change, note, h('h2', 'Без сети'), ownDevice(), title, about, sessions.el);
	await sessions.draw();
	if (part === 'sessions' && !demand.firstChild) title.scrollIntoView();
	return undefined;
}

function ownDevice() {
	const error = alert(),
		box = h('input', {type: 'checkbox', checked: isOwn(), onchange: turn}),
		means = 'Ваши страницы хранятся здесь и три недели открываются без сети и без пароля. Выход стирает их.',
		code = school.protection.on && staffRole() && ' Чтобы не вводить код с карточки, ставьте эту отметку при входе.';
	async function turn() {
		fill(error);
		await markDevice(box.checked).catch(failure => fill(error, failure.message));
		box.checked = isOwn();
	}
	return h('div', h('label.own', box, h('span', 'Это моё устройство', h('small', means, code))), error, safariAdvice());
}
