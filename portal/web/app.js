// The frame: who is here, where they can go, and whether everything is recorded.
import {h, fill, dialog, button, empty} from './lib/ui.js';
import './lib/amber.js';
import * as api from './lib/api.js';
import * as device from './lib/device.js';
import * as drafts from './lib/drafts.js';
import * as proxy from './lib/proxy.js';
import * as release from './lib/release.js';
import * as store from './lib/store.js';
import {details, makeStatus, unsent} from './lib/status.js';
import {ROLE, begin, end, endInThisWindow, hasLeft, isOtherYear, me, refresh, school} from './lib/me.js';
import {ALL_SCHOOLS, otherSchools, schoolInPath, storeName} from './lib/place.js';
import {isTurning, openYear, yearChooser, yearLine, yearLinks} from './lib/years.js';
import signin, {help, ownPassword} from './screens/signin.js';

// What people do here, in the first of these roles that they have: its places; more are reached from these.
// Whoever does several things changes in the menu.
const ROLES = {
	teacher: {of: ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE'], places: ['today', 'page', 'messages'], more: ['topics', 'overall']},
	klass: {of: ['ROLE_CLASS_TEACHER'], places: ['class', 'absences', 'messages', 'printouts'], more: ['page', 'overall', 'papers', 'person']},
	head: {
		of: ['ROLE_HEAD', 'ROLE_DEPUTY'],
		places: ['control', 'plan', 'journals', 'results', 'people', 'messages', 'start'],
		more: ['report', 'genuine', 'person', 'export', 'files', 'codes', 'staff', 'teaching', 'groups', 'page', 'class', 'absences', 'overall', 'papers', 'load', 'year', 'council', 'debts', 'requests']
	},
	office: {of: ['ROLE_SECRETARY'], places: ['people', 'codes', 'printouts', 'plan', 'report', 'messages'], more: ['load', 'person']},
	family: {of: ['ROLE_GUARDIAN', 'ROLE_PUPIL'], places: ['home', 'week', 'subjects', 'messages'], more: ['subject', 'task', 'missed', 'calendar', 'privacy']},
	department: {of: ['ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_SECRETARY'], places: ['district', 'colleagues'], more: ['codes']}
};
// A screen is a module. Its title, and its style sheets.
const SCREENS = {
	today: ['Неделя', 'today', 'lesson'],
	page: ['Журнал', 'journal', 'lesson', 'checking'],
	topics: ['Тематический план', 'import'],
	class: ['Мой класс', 'journal'],
	absences: ['Пропуски', 'office'],
	home: ['Главная', 'diary'],
	week: ['Дневник', 'diary'],
	subjects: ['Предметы', 'diary'],
	subject: ['Предмет', 'diary'],
	task: ['Задание', 'diary', 'task'],
	missed: ['Пропуски', 'diary'],
	calendar: ['Календарь', 'diary'],
	messages: ['Сообщения', 'diary', 'talk'],
	control: ['Сегодня', 'office', 'desk', 'popup'],
	results: ['Успеваемость', 'desk'],
	overall: ['Расчёт итоговых', 'desk', 'overall'],
	papers: ['Табели и справки', 'desk', 'overall'],
	journals: ['Журналы', 'office', 'desk', 'journals'],
	report: ['Отчёты', 'office'],
	start: ['Школа', 'office', 'desk', 'popup', 'school'],
	year: ['Конец года → новый год', 'desk', 'year'],
	council: ['Итоги года', 'desk', 'import', 'year'],
	debts: ['Задолженности', 'desk', 'import', 'year'],
	people: ['Люди', 'office', 'desk', 'people'],
	person: ['Карточка', 'office', 'desk', 'people'],
	staff: ['Сотрудники', 'office'],
	load: ['Загрузить список', 'import', 'timetable'],
	codes: ['Коды входа', 'office'],
	plan: ['Расписание', 'office', 'desk', 'popup', 'timetable'],
	teaching: ['Нагрузка', 'desk', 'import', 'teaching'],
	groups: ['Учебные группы', 'desk', 'import', 'teaching'],
	printouts: ['Распечатки', 'office'],
	export: ['Выгрузить школу', 'office'],
	files: ['Файлы заданий', 'office'],
	genuine: ['Подлинность', 'genuine'],
	requests: ['Запросы о данных', 'requests', 'readers'],
	privacy: ['Данные ребёнка', 'diary', 'requests'],
	check: ['Проверить распечатку', 'genuine'],
	notices: ['Уведомления', 'diary', 'notifications'],
	district: ['Школы', 'desk', 'district'],
	colleagues: ['Сотрудники', 'office', 'district'],
	account: ['Вход и пароль', 'sessions']
};
// The tab under which a screen without its own stands.
const TAB_OF = {staff: 'people', person: 'people', subject: 'subjects', missed: 'subjects', task: 'home', report: 'results', year: 'start', council: 'start', debts: 'results'};
// Addresses of earlier releases, and where they lead.
const MOVED = [
	[/^#\/signoff/, '#/journals'],
	[/^#\/people\/(?=\d)/, '#/person/']
];
const link = (place, props) => h('a', {href: `#/${place === 'start' && isTurning() ? 'year' : place}`, ...props}, SCREENS[place][0]);
// The page of docs/ru that «Помощь» opens for each role.
const HELP = {teacher: 'teacher', klass: 'class-teacher', head: 'head', office: 'secretary', family: 'family', department: 'department'};
// The department is no school, and no school has its screens.
const roleOf = r => (r === 'department') === school.isDepartment && ROLES[r].of.find(x => me.roles.includes(x));
const roles = () => Object.keys(ROLES).filter(roleOf);
// Whoever only substitutes is a teacher too.
const nameOf = r => (r === 'department' ? 'управление образования' : ROLE[r === 'teacher' ? ROLES.teacher.of[0] : roleOf(r)]);
// A school that has no classes yet begins with its next step.
const home = () => {
	const [first] = roles();
	return !first ? '' : first === 'head' && !school.classes.length ? 'start' : ROLES[first].places[0];
};
// The staff may subscribe from level 12 on.
const hasNotices = role => role === 'family' || (role !== 'department' && me.level >= 12);
const has = (role, place) => ['account', 'check', hasNotices(role) && 'notices', ...ROLES[role].places, ...(ROLES[role].more || [])].includes(place);
const HOME = storeName('home');
// Whoever has to sign in again in the middle of the work comes back to the same screen. So does the link of a QR code.
// The way to a proxy's provider leaves the page. Whoever is back from there is not sent there again without a click.
let interrupted = proxy.takePlace(),
	isFromProxy = interrupted !== null,
	// Why the school has refused the person whom the proxy has signed in.
	refusal = '';
const signIn = () => {
	if (location.hash !== '#/signin' && !isFromProxy) interrupted = {person: me.person, hash: location.hash};
	location.hash = '#/signin';
};
const newMain = () => h('main', {id: 'main', tabindex: -1});
const loading = (text = 'Открывается…') => h('output.loading', text);
function clearScreen(text) {
	main.replaceWith((main = newMain()));
	main.append(loading(text));
}
let leave = null,
	role = '',
	turn = 0,
	checking = 0,
	isEntering = false,
	opening = null,
	main = newMain();

const bar = h('header.bar', {hidden: true}),
	otherYear = h('aside.other-year', {'aria-label': 'Выбранный год'});
store.rest.load = () => import('./queue/list.js');
const placeStatus = makeStatus(bar, {signIn, readAnew: show});
const skip = e => {
	e.preventDefault();
	main.focus();
};
document.body.append(h('a.skip', {href: '#main', onclick: skip}, 'К содержанию'), bar, otherYear, main);

// Notifications on this device belong to whoever is signed in.
const tellPush = what => localStorage[storeName('push')] && import('./diary/push.js').then(push => push[what]()).catch(() => {});
// Signing out never loses an entry or a draft, and never leaves one unsaid.
async function signOut() {
	await store.sent();
	const leaveNow = async () => {
		turn++;
		// On a slow link the rest takes seconds, and she may already be walking away.
		bar.hidden = true;
		clearScreen('Выходим…');
		const unsubscribing = tellPush('unsubscribe'),
			forgetting = end();
		await Promise.all([api.session.end(Promise.all([unsubscribing, forgetting])).catch(() => {}), forgetting]);
		signIn();
	};
	if (!unsent().length && !drafts.all().length) return leaveNow();
	const back = h('p', 'Всё это вернётся, когда вы снова войдёте здесь.');
	return dialog('Выйти сейчас?', [details(), back], [['Остаться'], ['Выйти', leaveNow]]);
}
// What the browser has stored is safe. But on a shared computer it would wait until its author comes back.
const mayClose = () =>
	!drafts.isAtRisk() &&
	unsent().every(e => (device.isOwn() || proxy.isLeaving()) && !e.isAtRisk) &&
	store.having('refused').every(e => e.isAtRisk !== 'failed');

// Each school has its own sign-in. So this is a plain link, and what waits here stays here.
const schools = () =>
	h(
		'div.schools',
		h('p.dim', school.name),
		otherSchools().map(({href, name}) => h('a', {href}, name)),
		h('a', {href: ALL_SCHOOLS}, 'Другая школа')
	);
// The field stays while the bar is drawn anew. What it finds is no part of a first page.
const search = h('input', {type: 'search', 'aria-label': 'Найти по фамилии', placeholder: 'Найти по фамилии'}),
	searchBox = h('form.search', {role: 'search'}, search);
for (const kind of ['input', 'submit', 'focusin'])
	searchBox.addEventListener(kind, e => {
		if (kind === 'submit') e.preventDefault();
		import('./people/search.js').then(found => found.default(searchBox, kind === 'submit')).catch(() => {});
	});
function frame(screen) {
	// A class teacher goes from lessons to the class, and back.
	const other = {teacher: 'klass', klass: 'teacher'}[role],
		places = [...ROLES[role].places, ...(roles().includes(other) ? [ROLES[other].places[0]] : [])],
		place = places.includes(screen) ? screen : screen === 'person' && role === 'klass' ? 'class' : TAB_OF[screen] || screen,
		inYears = screen === 'report' || screen === 'person' ? screen : place;
	fill(
		bar,
		h('nav', {'aria-label': 'Разделы'}, places, p => link(p, {'aria-current': p === place && 'page'})),
		has(role, 'person') && searchBox,
		yearChooser(inYears),
		h(
			'details.me',
			h('summary', h('span.name', me.short), h('span.role', nameOf(role))),
			h(
				'div.menu',
				h('p.whois', me.short, h('span', nameOf(role))),
				schoolInPath !== '' && schools(),
				h('div.years', yearLinks(inYears)),
				places.slice(2).map(p => link(p, {class: 'more'})),
				roles()
					.filter(x => x !== role && x !== other)
					.map(x => h('a', {href: `#/${ROLES[x].places[0]}`}, `Я – ${nameOf(x)}`)),
				hasNotices(role) && link('notices'),
				role === 'family' && link('calendar'),
				me.role === 'ROLE_GUARDIAN' && link('privacy'),
				me.role === 'ROLE_HEAD' && [role !== 'department' && [link('codes'), link('requests')], me.level >= 11 && h('a', {href: '#/codes/cards'}, 'Защита входа')],
				role === 'head' && [link('files'), link('genuine')],
				role !== 'department' && link('check'),
				link('account'),
				help(`${HELP[role]}.html`),
				button('Выйти', signOut)
			)
		)
	);
	fill(otherYear, yearLine(inYears));
	placeStatus();
}
const sheets = {};
const sheet = name =>
	(sheets[name] ||= new Promise((onload, fail) => {
		// Another visit of the screen tries again.
		const onerror = () => {
			delete sheets[name];
			fail(Object.assign(new api.Failure({}, true), {isUnreached: true, isFile: true}));
		};
		document.head.append(h('link', {rel: 'stylesheet', href: new URL(`styles/${name}.css`, import.meta.url), onload, onerror}));
	}));
// portal/http/embed.sh fills in all modules that each first screen imports, so that they take one round trip.
const IMPORTS = {};
function fetchScreen(place) {
	for (const name of IMPORTS[place]?.split(' ') || []) document.head.append(h('link', {rel: 'modulepreload', href: new URL(name, import.meta.url)}));
	delete IMPORTS[place];
	const [, ...styles] = SCREENS[place];
	return Promise.all([ROLES.department.places.includes(place) ? import(`./department/${place}.js`) : import(`./screens/${place}.js`), ...styles.map(sheet)]);
}

// Gives the number of the turn that begins.
function closeScreen() {
	document.querySelector('dialog')?.close();
	if (leave) leave();
	leave = null;
	api.setLink({asOf: 0});
	return ++turn;
}
// The device has shown its copy without waiting for the portal, which now says that there is no session.
async function withdrawCopy(decided) {
	if (location.hash === '#/signin') return;
	const mine = closeScreen();
	clearScreen();
	await decided;
	if (mine !== turn) return;
	if (device.isOwn()) show();
	else signIn();
}
// A copy that the school has had erased does not stay on the screen.
device.onEmpty(() => me.person && api.link.isRefused && api.link.asOf && signIn());
async function show() {
	for (const [old, now] of MOVED) if (old.test(location.hash)) history.replaceState(null, '', location.hash.replace(old, now));
	const mine = closeScreen(),
		[, asked = '', ...rest] = location.hash.split('?')[0].split('/');
	// Between two screens nobody is typing, so this is where a new release takes over.
	if (release.isOld() && !api.link.state && mayClose()) {
		location.reload();
		return;
	}
	if (!me.person && asked !== 'signin') {
		// Most often it is the screen of the last time: it comes while the school answers.
		const guess = asked || localStorage[HOME];
		if (SCREENS[guess]) fetchScreen(guess).catch(() => {});
		try {
			const session = await api.session.get(withdrawCopy);
			if (session.person && session.needsPassword) {
				document.body.className = 'at-signin';
				fill(main, ownPassword(enter, null, session.login));
				return;
			}
			if (session.person && isFromProxy && !session.isResumed) {
				await enter(session);
				return;
			}
			if (session.person) {
				await begin(session);
				tellPush('followBrowser');
			} else if (mine === turn) signIn();
		} catch (error) {
			refusal = error.code === 16 ? error.ru : '';
			if (mine === turn) broken(error);
		}
		if (!me.person) return;
	}
	try {
		if (asked !== 'signin') await openYear(asked || home(), rest);
	} catch (error) {
		if (mine === turn) broken(error);
		return;
	}
	// A role may be younger than the sign-in.
	if (SCREENS[asked] && !roles().some(r => has(r, asked))) await refresh().catch(() => {});
	if (mine !== turn) return;
	const mayGo = roles(),
		place = asked || (localStorage[HOME] = home());
	// A screen that opens late draws in an element that nobody sees.
	main.replaceWith((main = newMain()));
	scrollTo(0, 0);
	if (place === 'signin') {
		bar.hidden = true;
		search.value = '';
		document.body.className = 'at-signin';
		signin(main, enter, {refusal, isFromProxy, toProxy: () => proxy.signIn(interrupted)}).then(() => explain('offerPages'));
		release.startWorker();
		return;
	}
	bar.hidden = !mayGo.length;
	if (bar.hidden) {
		const why = 'Сегодня у вас нет роли в журнале. Если это ошибка, скажите секретарю школы.';
		// Whoever is dismissed can still show the deputy what the journal has refused.
		const unrecorded = h('div');
		leave = store.watch(() => fill(unrecorded, details()));
		main.append(empty(me.name || school.name, why, unrecorded, h('p.choice', yearLinks('')), h('p', help()), button('Выйти', signOut)));
		return;
	}
	role = role && mayGo.includes(role) && has(role, place) ? role : mayGo.find(r => has(r, place)) || mayGo[0];
	me.role = roleOf(role);
	document.body.className = `at-${place} role-${role}`;
	document.body.classList.toggle('first-screen', place === ROLES[role].places[0] || place === home());
	frame(place);
	// The family's first screen asks by itself, because it shows the messages.
	import('./lib/unread.js').then(badge => mine === turn && (place === 'home' ? badge.drawBadges() : badge.lookForUnread())).catch(() => {});
	if (me.notes && place === ROLES[role].places[0])
		import('./lib/access_notes.js').then(notes => mine === turn && notes.default(main, me.notes)).catch(() => {});
	if (roleOf('head')) import('./lib/attention.js').then(line => line.default()).catch(() => {});
	else document.querySelector('.attention')?.setAttribute('hidden', '');
	if (!SCREENS[place] || !has(role, place)) {
		main.append(empty('Такой страницы нет', isOtherYear() ? 'В этом учебном году у вас нет такого раздела.' : 'Адрес мог устареть.', h('a', {href: '#/'}, 'К началу')));
		return;
	}
	const root = main,
		wait = loading(),
		soon = setTimeout(() => api.link.asOf || root.append(wait), 500);
	[document.title] = SCREENS[place];
	try {
		const [screen] = await fetchScreen(place);
		if (mine !== turn) return;
		opening = screen.default(root, ...rest);
		const left = await opening;
		if (mine !== turn) {
			if (left) left();
			return;
		}
		leave = left || null;
		root.dataset.ready = location.hash;
	} catch (error) {
		// A role may have ended since the sign-in.
		if (error.code === 7) await refresh().catch(() => {});
		if (mine === turn && !roleOf(role)) show();
		else if (mine === turn) broken(error);
	}
	clearTimeout(soon);
	wait.remove();
	// Nobody is typing yet, and what waits may be near its limit.
	if (isEntering && store.foreign().length) store.rest.load().then(list => list.explain(show), () => {});
	isEntering = false;
	me.mayShowCopies = false;
	release.startWorker();
	fetchAhead();
	// The browser's own check of the journal is no part of a first page.
	checking ||= setTimeout(() => import('./lib/checkpoints.js').then(own => own.default()).catch(() => {}), 5000);
}
device.onOwn(() => me.person && fetchAhead());
function fetchAhead() {
	if (device.isOwn()) import('./lib/ahead.js').then(ahead => ahead.default(name => import(`./screens/${name}.js`))).catch(() => {});
}
// When the school answers again, a screen that shows a stored copy reads anew. One that cannot do so in place is opened again,
// unless somebody is typing. A link may come and go, so a screen does this only a few times. Then the status line offers it.
let renewals = 0;
addEventListener('hashchange', () => (renewals = 0));
const isTyping = () =>
	document.querySelector('dialog, main :is(textarea, input, select):focus') ||
	[...main.querySelectorAll('input:not([type])')].some(field => field.value);
api.onLink(async isBack => {
	if (!isBack) return;
	await Promise.allSettled([opening]);
	if (api.link.state || !api.link.asOf || api.link.isRefused || renewals++ >= 5) return;
	refresh().catch(() => {});
	if (!api.readAnew() && !isTyping()) show();
});
async function enter(session) {
	await begin(session);
	tellPush('followSession');
	const place = interrupted?.hash.split(/[/?]/)[1],
		next = (interrupted?.person === me.person || /check\?/.test(interrupted?.hash)) && roles().some(r => has(r, place)) ? interrupted.hash : `#/${home()}`;
	interrupted = null;
	isFromProxy = false;
	refusal = '';
	if (location.hash === next) show();
	else location.hash = next;
	isEntering = true;
}
const explain = what => navigator.serviceWorker?.controller && import('./offline.js').then(rare => rare[what](main, {show, signIn}));
api.onLink(() => explain('drawLine'));
function broken(error) {
	if (error.code === 16) {
		signIn();
		return;
	}
	// What browsers say of a screen that did not load.
	const isOffline = error.offline || /module/i.test(error.message),
		isSilent = error.offline && api.causeOf(error) === 'silent',
		[title, text] = !isOffline
			? ['Страница не открылась', error.message]
			: isSilent
				? ['Журнал не отвечает', 'Записанное цело. Попробуйте ещё раз чуть позже.']
				: ['Нужна сеть', 'Нет связи со школой, а копии этой страницы здесь нет. Записанное цело.'],
		kept = isOffline && drafts.all().length > 0 && 'Черновики тоже целы и откроются, когда вернётся связь.',
		hint = store.status.isStoreSilent
			? isOffline && 'Хранилище браузера не отвечает, поэтому сохранённые страницы не открываются.'
			: isOffline && !isSilent && me.person && !device.isOwn() && 'На своём устройстве журнал работает и без сети. Это включают в меню «Вход и пароль».';
	// The portal may have another release, and then this window gets no more files.
	if (error.isFile || /module/i.test(error.message)) release.askIfOld().then(isOld => isOld && mayClose() && location.reload());
	if (!isOffline && error.name !== 'Error') console.error(error);
	fill(main, empty(title, [text, kept, hint].filter(Boolean).join(' '), button('Попробовать снова', show)));
	if (isOffline) explain('drawLock');
}

addEventListener('hashchange', show);
// A tab follows a sign-out in another one, without the network. One that the browser had frozen looks when it is shown again.
for (const kind of ['storage', 'visibilitychange'])
	addEventListener(kind, () => {
		if (!hasLeft()) return;
		api.session.drop();
		// The screen makes an entry of a mark in pencil, and needs its author's key for that.
		closeScreen();
		signIn();
		endInThisWindow();
	});
// A menu closes with the next click, wherever it is, and with Escape.
for (const kind of ['click', 'keydown'])
	addEventListener(kind, e => {
		for (const menu of document.querySelectorAll('.bar details, .more-acts'))
			if (e.key ? e.key === 'Escape' : !menu.firstChild.contains(e.target)) menu.removeAttribute('open');
	});
// Nothing leaves with the window unsaid.
addEventListener('beforeunload', e => {
	if (!mayClose()) e.preventDefault();
});
// The form's address stays for a moment after a sign-in, so only the portal can say whether the form is needed.
if (location.hash === '#/signin') history.replaceState(null, '', '#/');
show();
