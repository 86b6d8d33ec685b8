// A one-time code and a password go into the same field: nobody has to know which of the two it is.
import {h, button, field, fill, password, waiting} from '../lib/ui.js';
import * as api from '../lib/api.js';
import {alert, attempt} from '../lib/form.js';
import {others} from '../lib/vault.js';

// A link to the manual. It opens in a tab of its own, so that no draft is lost.
export const help = (page = '') => h('a', {href: `help/${page}`, target: '_blank'}, 'Помощь');

export default async function signin(root, done) {
	const name = h('input', {id: 'n', name: 'username', autocomplete: 'username', autocapitalize: 'none', spellcheck: 'false'});
	const secret = password('s');
	const turn = () => {
		const hidden = secret.type === 'password';
		secret.type = hidden ? 'text' : 'password';
		eye.textContent = hidden ? 'Скрыть' : 'Показать';
	};
	const eye = button('Показать', turn, 'button.quiet');
	const go = h('button.go', 'Войти');
	const behind = h('div');
	root.append(
		h(
			'form.signin',
			{onsubmit: attempt(enter), novalidate: true},
			h('h1', 'Школьный журнал'),
			behind,
			h('label', {for: 'n'}, 'Имя для входа'),
			name,
			h('label', {for: 's'}, 'Пароль или код с листка'),
			h('div.secret', secret, eye),
			alert(),
			go,
			h('p.dim', 'Нет кода или забыли пароль? Новый код напечатает секретарь школы. ', help())
		)
	);
	name.focus();
	// Whoever left entries here learns of it from anybody who sits down: whose and how many, nothing else.
	fill(behind, await others(), o =>
		h(
			'p.behind',
			h('b', `Здесь ${waiting(o.count)} отправки: ${o.name}`),
			' Отправка начнётся, когда автор снова войдёт здесь.'
		)
	);

	async function enter() {
		const login = name.value.trim();
		if (!login || !secret.value) {
			(login ? secret : name).focus();
			throw Error('Заполните оба поля.');
		}
		fill(go, 'Проверяем…');
		try {
			const session = await api.session.begin(login, secret.value);
			if (session.needsPassword) {
				fill(root, ownPassword(done));
				root.querySelector('input').focus();
			} else await done(session);
		} catch ({offline, ru}) {
			secret.select();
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

// A one-time code opens this and nothing else. Later the old password is asked for too.
export function ownPassword(done, old) {
	const secret = password('s', true),
		again = password('a', true);
	const save = async form => {
		if (secret.value !== again.value) throw Error('Пароли не совпали.');
		const changed = await api.session.setPassword({password: secret.value, ...(old && {old: old.value})}).catch(error => {
			throw error.offline && !error.ru ? Error('Нет связи. Пароль мог смениться: запомните и прежний, и новый.') : error;
		});
		await done(changed);
		form.reset();
	};
	return h(
		old ? 'form' : 'form.signin',
		{onsubmit: attempt(save)},
		old ? field('Прежний пароль', old) : [h('h1', 'Придумайте пароль'), h('p', 'Код с листка больше не понадобится.')],
		field('Новый пароль, не меньше 10 знаков', secret),
		field('Ещё раз', again),
		alert(),
		h('button.go', old ? 'Изменить пароль' : 'Сохранить и войти')
	);
}
