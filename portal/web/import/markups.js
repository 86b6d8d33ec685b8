// The markups that a person has saved. They stay in this browser, and the portal says which of them fit a file.
import {storeName} from '../lib/place.js';
import {button, dialog, field, h, words} from '../lib/ui.js';

/**
 * @typedef {import('./send.js').Markup} Markup
 * @typedef {import('./preview.js').Talk} Talk
 * @typedef {{key: string, name: string}} Saved
 */

const STORE = storeName('markups'),
	SAVED_MAX = 50;

/** @returns {Saved[]} */
function saved() {
	try {
		return [...JSON.parse(localStorage[STORE])];
	} catch {
		return [];
	}
}
/** @param {Saved[]} list */
function keep(list) {
	localStorage[STORE] = JSON.stringify(list.slice(0, SAVED_MAX));
}

/** The answers to send when requesting a sheet. */
export const sheetAnswers = () => ({view: '1', markups: JSON.stringify(saved())});

/**
 * @param {Markup} markup
 * @param {string} name To begin with.
 * @param {(name: string) => void} done
 */
export function saveMarkup({to_save: rest}, name, done) {
	const input = words(60, {value: name.slice(0, 60)});
	function save() {
		const key = input.value.trim() || name;
		keep([{key, name: key, ...rest}, ...saved().filter(other => other.key !== key)]);
		done(key);
	}
	const text = 'Разметка останется в этом браузере. Журнал предложит её, когда вы загрузите похожий файл.',
		limit = 'Отдельные строки и листы, которые вы решили не читать, не запомнятся: в другом файле там может быть нужное.';
	/** @type {any[][]} */
	const answers = [['Сохранить', save], ['Отмена']];
	dialog('Сохранить разметку', [h('p', text), h('p', limit), field('Название', input)], answers);
}

/**
 * Offers the saved markups that fit the file, or shows the one in use.
 * @param {Markup} markup
 * @param {{markups?: Record<string, string>}} view Remembers their names.
 * @param {Talk} talk
 * @param {() => void} remember Is called before the markup changes.
 */
export function offerOf({offers}, view, {answers, choose}, remember) {
	/** @param {string} [key] */
	const apply = key => {
		remember();
		choose('markup', key);
	};
	if (answers.markup)
		return h(
			'p.band.chosen',
			`Лист прочитан по разметке: ${view.markups?.[answers.markup]}. `,
			button('Убрать разметку', () => apply(), 'button.link')
		);
	return offers.map(({key, name}) => {
		const take = () => {
			view.markups = {...view.markups, [key]: name};
			apply(key);
		};
		const forget = () => {
			keep(saved().filter(own => own.key !== key));
			choose('markups', sheetAnswers().markups);
		};
		return h(
			'p.band',
			`Для такого файла есть разметка: ${name}. `,
			h('button.small', {onclick: take, 'data-key': `markup-${key}`}, 'Применить'),
			saved().some(own => own.key === key) && [' ', button('Забыть', forget, 'button.link')]
		);
	});
}
