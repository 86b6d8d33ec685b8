// «Единый вход» of one person: binds the provider's name to her account, or takes it away.
import {post, read} from '../lib/api.js';
import {alert, attempt} from '../lib/form.js';
import {field, fill, h} from '../lib/ui.js';

/** @param {string} person @param {string} fullName @param {string} whoMay what to say if this role may not do it */
export default function binding(person, fullName, whoMay) {
	const name = h('input', {autocapitalize: 'none', spellcheck: 'false'}),
		done = h('output');
	/** @type {Record<string, string>} */
	const reasons = {
		RULE_ROLE_MAY_NOT: whoMay,
		RULE_STANDS_ALREADY: 'Это имя уже привязано к другому человеку этой школы. Сначала отвяжите его там.'
	};
	/** @param {string} method @param {object} body @param {string} result */
	async function change(method, body, result) {
		fill(done);
		await post(`api/bindings/${person}`, JSON.stringify(body), method)
			.then(read)
			.catch(error => {
				throw Error(reasons[error.rule] || error.message);
			});
		fill(done, result);
	}
	const bind = () => change('POST', {name: name.value.trim()}, 'Имя привязано.'),
		unbind = () => change('DELETE', {}, 'Вход закрыт. Чтобы открыть его, привяжите имя снова.');
	return h(
		'section.binding',
		h('h2', `Единый вход: ${fullName}`),
		h('p.dim', 'Человек видит своё имя, когда впервые открывает журнал. Обе кнопки отменяют его прежний пароль, код и привязку.'),
		h('form', {onsubmit: attempt(bind)}, field('Имя в едином входе', name), alert(), h('button.go', 'Привязать')),
		h('form', {onsubmit: attempt(unbind)}, alert(), h('button', 'Отвязать')),
		done
	);
}
