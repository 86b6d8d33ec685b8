// A one-time code and a password go into the same field: nobody has to know which of the two it is.
import {h, button, field, fill, password, waiting} from '../lib/ui.js';
import * as api from '../lib/api.js';
import {mark, ownLogin} from '../lib/device.js';
import {alert, attempt} from '../lib/form.js';
import {me} from '../lib/me.js';
import {ALL_SCHOOLS, schoolInPath} from '../lib/place.js';
import * as proxy from '../lib/proxy.js';
import {others} from '../lib/vault.js';

const ENDED = 'Вход закрылся: был перерыв, его закрыли с другого устройства, сменился пароль или директор включил защиту входа.';
const MAY_HAVE_CHANGED = 'Нет связи. Пароль мог смениться: запомните и прежний, и новый.',
	MAY_BE_SAVED = 'Нет связи. Пароль мог сохраниться. Обновите страницу и войдите с ним, а если он не подойдёт – с кодом.';

// Without the module the refusal itself says what to do.
const whileBusy = (form, send, mayArriveTwice = false) =>
	send().catch(async error => {
		const busy = error.retryMs && (await import('../lib/busy.js').catch(() => {}));
		if (!busy) throw error;
		return busy.default(form, send, error.retryMs, mayArriveTwice);
	});

// A link to the manual. It opens in a tab of its own, so that no draft is lost.
export const help = (page = '') => h('a', {href: `help/${page}`, target: '_blank'}, 'Помощь');

// viaProxy: {refusal, isFromProxy, toProxy}, as app.js explains them.
export default async function signin(root, done, viaProxy) {
	const about = await api.aboutSchool(3000).catch(error => ({byProxy: proxy.settings().byProxy, needsProxy: error.isOfProxy}));
	if (about.school) proxy.note(about);
	if (about.needsProxy && !viaProxy.isFromProxy) viaProxy.toProxy();
	const name = h('input', {id: 'n', name: 'username', autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false', value: ownLogin()});
	const secret = password('s');
	const turn = () => {
		const hidden = secret.type === 'password';
		secret.type = hidden ? 'text' : 'password';
		// A browser writes a shown password into its files, like any text.
		secret.autocomplete = hidden ? 'off' : 'current-password';
		eye.textContent = hidden ? 'Скрыть' : 'Показать';
	};
	const eye = button('Показать', turn, 'button.quiet');
	const go = h('button.go', 'Войти');
	const behind = h('div');
	// The tick follows the name until somebody sets it: this device is its owner's, and not a colleague's who signs in here.
	const plain = login => login.toLowerCase().replaceAll('ё', 'е').split(' ').filter(Boolean).join(' '),
		isOwner = () => ownLogin() !== '' && plain(name.value) === plain(ownLogin());
	let isChosen = false;
	const own = h('input', {type: 'checkbox', checked: isOwner(), onchange: () => (isChosen = true)});
	// The field for the code, once the portal has asked for one.
	const cardBox = h('div.card-code');
	let code = null;
	const dropCode = () => {
		code = null;
		secret.placeholder = '';
		fill(cardBox);
		lost.replaceWith(forgot);
	};
	secret.addEventListener('input', dropCode);
	name.addEventListener('input', () => {
		dropCode();
		if (!isChosen) own.checked = isOwner();
	});
	const sent = h('output.sent');
	const mail = button('Получить код на почту', askForCode, 'button.quiet.mail');
	const forgot = h('p.dim', about.codeByMail ? 'Всем остальным новый' : 'Нет кода или забыли пароль? Новый', ' код напечатает секретарь школы, а для администрации – директор. ', help()),
		other = proxy.settings().signOut && button('Войти под другим именем', attempt(() => api.session.end()), 'button.quiet.mail'),
		lost = h('p.dim', 'Нет карточки? Новую выдаст директор. ', help());
	root.append(
		h(
			'form.signin',
			{onsubmit: attempt(enter), novalidate: true},
			h('h1', 'Школьный журнал'),
			Boolean(about.name) && h('p.whose', about.name, ' ', schoolInPath !== '' && h('a', {href: ALL_SCHOOLS}, 'Другая школа')),
			api.link.isRefused && Boolean(me.person) && h('p.calm', about.byProxy ? 'Вход закрылся. Нажмите «Войти».' : ENDED),
			behind,
			!about.byProxy && [h('label', {for: 'n'}, 'Имя для входа'), name, h('label', {for: 's'}, 'Пароль или код с листка'), h('div.secret', secret, eye)],
			cardBox,
			h('label.own', own, h('span', 'Это моё устройство', h('small', 'Запомнить меня и открывать журнал без сети. Не для общего компьютера'))),
			alert(),
			go,
			sent,
			about.byProxy ? [!about.needsProxy && other, h('p.dim', help('proxy.html'))] : [about.codeByMail && [h('p.dim', 'Вы родитель и забыли пароль? Если забыли и имя, введите вместо него свою почту.'), mail], forgot]
		)
	);
	if (about.byProxy) fill(root.querySelector('[role=alert]'), viaProxy.refusal);
	(name.value ? secret : name).focus();
	// Whoever left entries here learns of it from anybody who sits down: whose and how many, nothing else.
	fill(behind, await others(), o =>
		h(
			'p.behind',
			h('b', `Здесь ${waiting(o.count)} отправки: ${o.name}`),
			' Их отправит автор, когда снова войдёт здесь.'
		)
	);

	// The answer is the same for every name, so the sentence cannot promise an e-mail.
	async function askForCode() {
		const login = name.value.trim(),
			error = root.querySelector('[role=alert]');
		fill(sent);
		if (!login) {
			fill(error, 'Сначала введите имя для входа или почту.');
			name.focus();
			return;
		}
		fill(error);
		try {
			await api.session.askForCode(login);
		} catch ({offline, ru}) {
			fill(error, offline ? 'Нет связи со школой. Попробуйте ещё раз.' : ru);
			return;
		}
		const who = login.includes('@') ? 'эта почта есть в «Уведомлениях» только у одного родителя' : 'у родителя с этим именем есть почта в «Уведомлениях»';
		fill(sent, `Если ${who}, код уже отправлен. Введите его вместо пароля.`);
		secret.value = '';
		secret.focus();
	}

	async function letIn(session) {
		// Whoever has only seen a password, or a reserve code too, must not make a shared computer her own device.
		if (!session.lacksCode && !session.onlyReads && (own.checked || isOwner())) mark(session.person, own.checked);
		if (!session.needsPassword) return done(session);
		return fill(root, ownPassword(done, null, session.login)).querySelector('input').focus();
	}
	// card: what the portal asks for, or why it cannot.
	async function askForCard({card, hasFamily}) {
		const {codeField} = await import('../cards/code_field.js'),
			toDiary = attempt(async () => letIn(await api.session.answerCard({family: true})));
		forgot.replaceWith(lost);
		// She may leave the computer to fetch her card.
		secret.value = '';
		secret.placeholder = card.ru ? '' : 'Принят';
		if (card.ru) fill(cardBox, h('p.behind', card.ru));
		else code = codeField(cardBox, card);
		if (hasFamily) cardBox.append(button('Открыть только дневник, без кода', toDiary, 'button.quiet.mail'));
	}
	async function enter(form) {
		const login = name.value.trim();
		if (!code && !about.byProxy && (!login || !secret.value)) {
			(login ? secret : name).focus();
			throw Error('Заполните оба поля.');
		}
		fill(go, 'Проверяем…');
		try {
			const typed = secret.value,
				begin = () => api.session.begin(login, typed, own.checked),
				session = await (code ? api.session.answerCard({code: code.value, own: own.checked}) : whileBusy(form, begin, true));
			await (session.needsCode ? askForCard(session) : letIn(session));
		} catch (error) {
			const {offline, ru, code: status, isOfProxy, isGivenUp} = error;
			if (isGivenUp) throw error;
			if (isOfProxy) {
				viaProxy.toProxy();
				return;
			}
			const isLate = code && (status === 9 || status === 16);
			if (isLate) dropCode();
			(code || secret).select();
			if (isLate) throw Error('Время для этого кода вышло. Войдите ещё раз: журнал назовёт другой номер.');
			throw Error(
				offline
					? 'Нет связи со школой. Попробуйте ещё раз.'
					: ru || 'Имя или пароль не подошли. Проверьте раскладку и Caps Lock.'
			);
		} finally {
			fill(go, 'Войти');
		}
	}
}

/**
 * A one-time code opens this and nothing else. Later the old password is asked for too.
 * @param {(session: object) => unknown} done
 * @param {HTMLInputElement | null} old
 * @param {string} [login] It is shown after a code, because an e-mail address may take the place of a forgotten one.
 */
export function ownPassword(done, old, login) {
	const secret = password('s', true),
		again = password('a', true),
		warning = h('div', {role: 'status'}),
		asked = old ? field('Прежний пароль', old) : h('p', 'После этого код с листка или из письма будет не нужен. Ваше имя для входа: ', h('b.login', login));
	// A weak password is saved too. It is the old one for the next attempt.
	let saved;
	const finish = async changed => {
		await done(changed);
		fill(warning);
		asked.hidden = false;
		saved = undefined;
		form.reset();
	};
	const save = async () => {
		if (secret.value !== again.value) throw Error('Пароли не совпали.');
		const chosen = secret.value,
			change = {password: chosen, old: saved ?? old?.value},
			changed = await whileBusy(form, () => api.session.setPassword(change)).catch(error => {
				throw error.offline && !error.ru ? Error(old ? MAY_HAVE_CHANGED : MAY_BE_SAVED) : error;
			});
		if (!changed.isWeak) return finish(changed);
		saved = chosen;
		asked.hidden = true;
		secret.value = again.value = '';
		fill(
			warning,
			h('p.due', h('b', 'Пароль сохранён, но его легко угадать.'), ' Лучше придумать другой: три-четыре случайных слова, без имён и дат.'),
			h('p.choice', button('Оставить этот', () => finish(changed)))
		);
		return secret.focus();
	};
	const form = h(
		old ? 'form' : 'form.signin',
		{onsubmit: attempt(save)},
		!old && h('h1', 'Придумайте пароль'),
		asked,
		warning,
		field('Новый пароль, не меньше 10 знаков', secret),
		field('Ещё раз', again),
		alert(),
		h('button.go', old ? 'Изменить пароль' : 'Сохранить и войти'),
		h('output.sent')
	);
	return form;
}
