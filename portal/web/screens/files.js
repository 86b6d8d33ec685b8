// The school's files: how much of the quota they take, and the head's way to delete one at once.
import {call, send} from '../lib/api.js';
import {safeName, showFile, sizeText} from '../lib/attachments.js';
import {dayText, when} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {record} from '../lib/store.js';
import {button, column, dialog, fill, h, initials, join, many} from '../lib/ui.js';

const PORTION = 50,
	NEARLY_FULL = 0.9;

/** @param {HTMLElement} root */
export default async function files(root) {
	const use = h('div.quota'),
		said = h('p', {role: 'status'}),
		list = h('div');
	/** @type {Api.ListedFile[]} */
	let shown = [];

	/** @param {number} skip */
	async function read(skip) {
		// The answer has to show a deletion that was just recorded.
		const {index: minIndex} = await call('GetAccess'),
			answer = await send('FileService/ListFiles', {actor: {role: me.role}, minIndex, limit: PORTION, skip}),
			{usedBytes = 0, quotaBytes = 0, count = 0, familyBytes = 0, familyCount = 0, fullForFamilies} = answer,
			// The files of families are only counted.
			listed = count - familyCount;
		shown = [...shown.slice(0, skip), ...(answer.files || [])];
		fill(
			use,
			h(
				'p',
				h('b', `Занято ${sizeText(usedBytes)} из ${sizeText(quotaBytes)}`),
				`, ${many(count, 'файл', 'файла', 'файлов')}.`
			),
			h('meter', {min: 0, max: quotaBytes, value: usedBytes, 'aria-label': 'Занятое место'}),
			familyCount > 0 &&
				h('p', `Из них от семей: ${sizeText(familyBytes)}, ${many(familyCount, 'файл', 'файла', 'файлов')}. В списке их нет, журнал удаляет их сам.`),
			(fullForFamilies || +usedBytes >= +quotaBytes * NEARLY_FULL) &&
				h(
					'p.warn',
					fullForFamilies ? 'Место кончилось: семьи не могут отправлять фото.' : 'Место кончается.',
					' Удалите ненужные файлы или попросите администратора добавить места.'
				)
		);
		fill(
			list,
			listed
				? [h('h2', 'Сначала самые большие'), h('ul.talks', shown.map(line))]
				: h('p', 'Файлов от сотрудников нет.'),
			shown.length < listed &&
				h(
					'p.choice',
					button('Показать ещё', () => attempt(() => read(shown.length)))
				)
		);
	}
	/** @param {() => Promise<unknown>} act */
	const attempt = act => act().catch(error => fill(said, h('span.bad', error.message)));
	/** @param {Api.ListedFile} file */
	function ask(file) {
		const name = safeName(file.name),
			remove = async () => {
				await record(`Удаление файла «${name}»`, {fileDeleted: {sha256: file.sha256}});
				await read(0);
				fill(said, `Файл «${name}» удалён.`);
			};
		/** @type {any} */
		const answers = [['Оставить'], ['Удалить', () => attempt(remove)]];
		dialog(`Удалить «${name}»?`, h('p', 'Семьи и учителя больше не смогут его открыть. Текст задания или сообщения останется.'), answers);
	}
	/** @param {Api.ListedFile} file */
	const line = file =>
		h(
			'li',
			file.homeworks
				? h('ul.files', showFile(file, {isQuiet: true}))
				: h('span', file.messages ? 'Файл из сообщения' : 'Файл без задания', h('small', sizeText(file.size))),
			h(
				'span',
				join([file.uploaderName && initials(file.uploaderName), when(+file.uploadedAtMs)]),
				h(
					'small',
					file.homeworks && [h('a', {href: `#/page/${file.page}/${file.day}`}, `Урок ${dayText(file.day)}`), '. '],
					file.homeworks && file.messages && 'Есть и в сообщении. ',
					file.keptToDay && `Хранится до ${dayText(file.keptToDay)} ${Math.floor(file.keptToDay / 10000)} года.`
				)
			),
			me.role === 'ROLE_HEAD' &&
				h('button.small', {onclick: () => ask(file), 'aria-label': `Удалить: ${safeName(file.name)}`}, 'Удалить')
		);
	await read(0);
	column(root, 'Файлы заданий', use, said, list);
}
