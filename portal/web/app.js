// The frame: who is here, where they can go, and whether everything is recorded.
import {h, fill, dialog, button, small, empty, go, join, waiting} from './lib/ui.js';
import {now, until} from './lib/dates.js';
import * as api from './lib/api.js';
import * as store from './lib/store.js';
import {ROLE, begin, end, me, refresh, school, turnYear} from './lib/me.js';
import signin, {help, ownPassword} from './screens/signin.js';

// What people do here, in the first of these roles that they have: its places; more are reached from these.
// Whoever does several things changes in the menu.
const ROLES = {
	teacher: {of: ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'], places: ['today', 'page', 'messages'], more: ['topics']},
	klass: {of: ['ROLE_CLASS_TEACHER'], places: ['class', 'absences', 'messages', 'printouts'], more: ['page']},
	head: {
		of: ['ROLE_HEAD', 'ROLE_DEPUTY'],
		places: ['control', 'report', 'signoff', 'plan', 'people', 'messages', 'start'],
		more: ['codes', 'groups', 'page']
	},
	office: {of: ['ROLE_SECRETARY'], places: ['people', 'codes', 'printouts', 'plan']},
	family: {of: ['ROLE_GUARDIAN', 'ROLE_PUPIL'], places: ['week', 'subjects', 'messages'], more: ['notices']}
};
// A screen is a module. Its title, and its style sheets.
const SCREENS = {
	today: ['Сегодня', 'today'],
	page: ['Журнал', 'journal'],
	topics: ['Тематический план', 'office'],
	class: ['Мой класс', 'journal'],
	absences: ['Пропуски', 'office'],
	week: ['Дневник', 'diary'],
	subjects: ['Предметы', 'diary'],
	messages: ['Сообщения', 'diary'],
	control: ['Контроль', 'office'],
	signoff: ['Подпись', 'office'],
	report: ['Отчёты', 'office'],
	start: ['Школа', 'office'],
	people: ['Люди', 'journal', 'office'],
	codes: ['Коды входа', 'office'],
	plan: ['Расписание', 'office'],
	groups: ['Учебные группы', 'office'],
	printouts: ['Распечатки', 'office'],
	notices: ['Уведомления', 'diary'],
	account: ['Вход и пароль']
};
// Here the office prepares a year, also the next one.
const PREPARING = ['start', 'plan', 'groups'];
const link = (place, props) => h('a', {href: `#/${place}`, ...props}, SCREENS[place][0]);
// The page of docs/ru that «Помощь» opens for each role.
const HELP = {teacher: 'teacher', klass: 'class-teacher', head: 'head', office: 'secretary', family: 'family'};
const roleOf = r => ROLES[r].of.find(x => me.roles.includes(x));
const roles = () => Object.keys(ROLES).filter(roleOf);
// Whoever only substitutes is a teacher too.
const nameOf = r => ROLE[r === 'teacher' ? ROLES.teacher.of[0] : roleOf(r)];
// A school that has no classes yet begins with its next step.
const home = () => {
	const [first] = roles();
	return !first ? '' : first === 'head' && !school.classes.length ? 'start' : ROLES[first].places[0];
};
const has = (role, place) => ['account', ...ROLES[role].places, ...(ROLES[role].more || [])].includes(place);
const signIn = () => go('signin');
const newMain = () => h('main', {id: 'main', tabindex: -1});
let leave = null,
	role = '',
	turn = 0,
	main = newMain();

const bar = h('header.bar', {hidden: true});
const explain = () => {
	if (store.status.signedOut) signIn();
	else if (store.having('waiting').length) waits(unsent());
	else if (store.having('refused').length) refusals();
};
const state = button('', explain, 'button.state');
const skip = e => {
	e.preventDefault();
	main.focus();
};
document.body.append(h('a.skip', {href: '#main', onclick: skip}, 'К содержанию'), bar, main);

// ---- one sentence, always in the same place ----
// What is in order has no colour. What a phone has no room for stands in a span.
const limit = list => Math.min(...list.map(e => e.due || Infinity));
const inTime = list => {
	const first = limit(list);
	return first > now() && first < Infinity && h('p', `Срок первой – ${until(first)}. Его может продлить завуч.`);
};
function near(list) {
	const minutes = Math.ceil((limit(list) - now()) / 60000);
	return minutes > 0 && minutes < 120 ? `срок через ${minutes} мин` : 'сохранено';
}
function tell() {
	const late = store.having('waiting'),
		refused = store.having('refused').length,
		more = late.length > 0 && `, ${waiting(late.length)}`;
	let [look, text] = ['', store.status.pencil || 'Всё записано'];
	if (store.status.signedOut && me.person) [look, text] = ['warn', 'Войдите снова'];
	else if (more) [look, text] = ['warn', `Нет сети, ${near(late)}`];
	else if (refused) [look, text] = ['bad', `Не записано: ${refused}`];
	else if (store.having('saving').length) text = 'Записывается…';
	if (state.dataset.now === text + more) return;
	state.dataset.now = text + more;
	state.className = `state ${look}`;
	fill(state, text, more && h('span', more));
}
store.watch(tell);
setInterval(tell, 30000);

// What waits, until when, and what to do if the network does not come back in time.
const waits = (list, title = waiting(list.length), more = [], answers = undefined) =>
	dialog(
		title,
		[
			list.length > 0 && [
				h(
					'ul.waits',
					list.slice(0, 8).map(e => h('li', h('span', e.what), e.due > 0 && h('span.dim', until(e.due)))),
					list.length > 8 && h('li.dim', `и ещё ${list.length - 8}`)
				),
				h('p', 'Отправка начнётся сама, когда вернётся сеть или вы снова войдёте здесь.'),
				inTime(list)
			],
			more
		],
		answers
	);
function refusals() {
	const item = e => {
		const drop = () => {
			store.dismiss(e);
			li.remove();
			if (!store.having('refused').length) el.close();
		};
		const li = h('li', h('span', h('b', e.what), h('br'), join([e.why, ...store.textsIn(e)], ' ')), small('Убрать', drop));
		return li;
	};
	const el = dialog('Не записано', h('ul.waits', store.having('refused'), item));
}
const unsent = () => [...store.having('waiting'), ...store.having('saving')];
// Signing out never loses an entry, and never leaves one unsaid.
async function signOut() {
	await store.sent();
	const list = unsent(),
		{pencil} = store.status;
	const leaveNow = async () => {
		await api.session.end().catch(() => {});
		await end();
		signIn();
	};
	if (!list.length && !pencil) return leaveNow();
	const lost = pencil && h('p', h('b', `${pencil}.`), ' При выходе черновик сотрётся.');
	return waits(list, 'Выйти сейчас?', lost, [['Остаться'], ['Выйти', leaveNow]]);
}

function frame(place) {
	// A class teacher goes from lessons to the class, and back.
	const other = {teacher: 'klass', klass: 'teacher'}[role],
		places = [...ROLES[role].places, ...(roles().includes(other) ? [ROLES[other].places[0]] : [])];
	fill(
		bar,
		h('nav', {'aria-label': 'Разделы'}, places, p => link(p, {'aria-current': p === place && 'page'})),
		h('output.status', state),
		h(
			'details.me',
			h('summary', h('span.name', me.short), h('span.role', nameOf(role))),
			h(
				'div.menu',
				h('p.whois', me.short, h('span', nameOf(role))),
				places.slice(2).map(p => link(p, {class: 'more'})),
				roles()
					.filter(x => x !== role && x !== other)
					.map(x => h('a', {href: `#/${ROLES[x].places[0]}`}, `Я – ${nameOf(x)}`)),
				role === 'family' && link('notices'),
				link('account'),
				help(`${HELP[role]}.html`),
				button('Выйти', signOut)
			)
		)
	);
}
const sheets = {};
const sheet = name =>
	(sheets[name] ||= new Promise((onload, fail) => {
		// Another visit of the screen tries again.
		const onerror = () => {
			delete sheets[name];
			fail(new api.Failure({}, true));
		};
		document.head.append(h('link', {rel: 'stylesheet', href: new URL(`styles/${name}.css`, import.meta.url), onload, onerror}));
	}));
function fetchScreen(place) {
	const [, ...styles] = SCREENS[place];
	return Promise.all([import(`./screens/${place}.js`), ...styles.map(sheet)]);
}

async function show() {
	const mine = ++turn,
		[, asked = '', ...rest] = location.hash.split('/');
	document.querySelector('dialog')?.close();
	if (leave) leave();
	leave = null;
	if (!me.person && asked !== 'signin') {
		// Most often it is the screen of the last time: it comes while the school answers.
		const guess = asked || localStorage.home;
		if (SCREENS[guess]) fetchScreen(guess).catch(() => {});
		try {
			const session = await api.session.get();
			if (session.needsPassword) {
				document.body.className = 'at-signin';
				fill(main, ownPassword(enter));
				return;
			}
			if (session.person) await begin(session);
			else if (mine === turn) signIn();
		} catch (error) {
			if (mine === turn) broken(error);
		}
		if (!me.person) return;
	}
	try {
		if (asked !== 'signin') await turnYear(PREPARING.includes(asked || home()));
	} catch (error) {
		if (mine === turn) broken(error);
		return;
	}
	// A role may be younger than the sign-in.
	if (SCREENS[asked] && !roles().some(r => has(r, asked))) await refresh().catch(() => {});
	if (mine !== turn) return;
	const mayGo = roles(),
		place = asked || (localStorage.home = home());
	// A screen that opens late draws in an element that nobody sees.
	main.replaceWith((main = newMain()));
	scrollTo(0, 0);
	if (place === 'signin') {
		bar.hidden = true;
		document.body.className = 'at-signin';
		signin(main, enter);
		return;
	}
	bar.hidden = !mayGo.length;
	if (bar.hidden) {
		const why = 'Сегодня у вас нет роли в журнале. Если это ошибка, скажите секретарю школы.';
		main.append(empty(me.name || school.name, why, h('p', help()), button('Выйти', signOut)));
		return;
	}
	role = role && mayGo.includes(role) && has(role, place) ? role : mayGo.find(r => has(r, place)) || mayGo[0];
	me.role = roleOf(role);
	document.body.className = `at-${place} role-${role}`;
	frame(place);
	if (!SCREENS[place] || !has(role, place)) {
		main.append(empty('Такой страницы нет', 'Адрес мог устареть.', h('a', {href: '#/'}, 'К началу')));
		return;
	}
	const root = main,
		wait = h('output.loading', 'Открывается…'),
		soon = setTimeout(() => root.append(wait), 500);
	[document.title] = SCREENS[place];
	try {
		const [screen] = await fetchScreen(place);
		if (mine !== turn) return;
		const left = await screen.default(root, ...rest);
		if (mine !== turn) {
			if (left) left();
			return;
		}
		leave = left || null;
		root.dataset.ready = location.hash;
	} catch (error) {
		if (mine === turn) broken(error);
	}
	clearTimeout(soon);
	wait.remove();
}
async function enter(session) {
	await begin(session);
	const next = `#/${home()}`;
	if (location.hash === next) show();
	else location.hash = next;
}
function broken(error) {
	if (error.code === 16) {
		signIn();
		return;
	}
	// What browsers say of a screen that did not load.
	const isOffline = error.offline || /module/.test(error.message),
		[title, text] = isOffline
			? ['Нет связи со школой', 'Записанное цело. Попробуйте ещё раз, когда вернётся сеть.']
			: ['Страница не открылась', error.message];
	if (!isOffline && error.name !== 'Error') console.error(error);
	fill(main, empty(title, text, button('Попробовать снова', show)));
}

addEventListener('hashchange', show);
// The menu closes with the next click, wherever it is, and with Escape.
for (const kind of ['click', 'keydown'])
	addEventListener(kind, e => {
		if (e.key ? e.key === 'Escape' : !e.target.closest('.me summary')) bar.querySelector('.me')?.removeAttribute('open');
	});
// Nothing leaves with the window unsaid.
addEventListener('beforeunload', e => {
	if (unsent().length || store.status.pencil) e.preventDefault();
});
show();
