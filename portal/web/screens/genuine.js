// «Подлинность»: up to when outside witnesses confirm the journal, the alarm, and the archive of a year.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {button, fill, h} from '../lib/ui.js';
import {dayInput, today} from '../lib/dates.js';
import {post, read, send} from '../lib/api.js';
import {knowsErasure} from '../lib/hide_link.js';
import {me, paper, school} from '../lib/me.js';
import {askEach, silentLines} from '../lib/portals.js';
import {showAlarm} from '../lib/alarm.js';
import * as checkpoints from '../lib/checkpoints.js';
import {alarmBoxes, entryInWords, openCases, pastCases, whatToDo} from '../genuine/alarm.js';
import archive from '../genuine/archive.js';
import checks from '../genuine/checks.js';
import gravest from '../genuine/gravest.js';
import verdict from '../genuine/verdict.js';
import witnesses from '../genuine/witnesses.js';
import {countOpen} from '../requests/lists.js';
import {title} from '../requests/parts.js';

/** @typedef {import('../genuine/report.js').Report} Report */

const meaning = () =>
	h(
		'section.box.meaning',
		h('h2', 'Что это значит'),
		h('p', 'Отпечаток – это число, которое вычислено по записям. Свидетель видит только отпечатки.'),
		h(
			'p',
			'Тот, кто обслуживает серверы, может изменить программы: показывать ложные страницы, и эту тоже, и добавлять записи от чужого имени.'
		),
		h('p', 'Если он изменит запись, которую уже подтвердил свидетель, внешний аудитор найдёт это по отпечаткам свидетеля. Бумага или архив доказаны, только когда их проверили вне района.'),
		h('p', 'Исправление учителя – это новая запись. Прежняя остаётся, тревоги не будет.'),
		h(
			'p.dim',
			'Свидетели не подтверждают, что отметка справедлива и что её поставил сам учитель. Если сомневаетесь в этой странице, спросите их напрямую.'
		)
	);

/** What the portal could not do, for the administrator. @param {Report} report */
const troubles = ({failure, lasting}) => [
	failure &&
		h('p.warn', 'Сервер школы не смог сверить журнал сам. Покажите администратору: ', h('code', {lang: 'en'}, failure)),
	!lasting && h('p.dim.hint', 'Сервер школы помнит свои сверки только до перезапуска. Администратор может это исправить.')
];

/** Shown only in print: the signed texts, which an auditor can verify without this portal. @param {Report} report */
function evidence(report) {
	const notes = [
			report.checkpoint,
			...report.witnesses.flatMap(w => [w.key, w.cosigned]),
			...report.cases.map(one => one.note)
		],
		// The texts are plain text nodes, because the typography of h() would change their spaces.
		exact = (/** @type {string | undefined} */ text) => h('pre', document.createTextNode(text ?? ''));
	return h(
		'section.evidence',
		h('h2', 'Отпечаток журнала, ключи и подписи свидетелей'),
		[...new Set(notes.filter(Boolean))].map(exact),
		h('p', 'Директор ____________________')
	);
}

/** @param {HTMLElement} root */
export default async function genuine(root) {
	const isHead = me.roles.includes('ROLE_HEAD'),
		leaving = new AbortController(),
		[stamp, top, beside, below] = [h('p.stamp'), h('div.stack'), h('div'), h('div.stack')];
	// With several portals, an outcome is sent only to those whose alarms the head has seen.
	let /** @type {string[]} */ heard = [],
		/** @type {string[]} */ unheard = [];

	async function load() {
		const {answers, silent} = await askEach('GET', 'genuine');
		[heard, unheard] = [answers.map(answer => answer.at), silent];
		await draw(heard.length ? gravest(answers.map(answer => answer.body)) : await read(await post('api/genuine', undefined, 'GET')));
	}

	/** @param {string} text */
	async function recordOutcome(text) {
		const {answers, silent} = await askEach('POST', 'genuine/outcome', {text}, heard),
			report = answers.length ? gravest(answers.map(answer => answer.body)) : await send('genuine/outcome', {text});
		[heard, unheard] = [answers.map(answer => answer.at), [...unheard, ...silent]];
		await checkpoints.accept();
		await draw(report);
	}

	/** @param {Report} said */
	async function draw(said) {
		const report = {...said, cases: [...said.cases, ...checkpoints.cases()]},
			inWords = report.entry && (await entryInWords(report.entry)),
			isAlarm = openCases(report).length > 0,
			acts = h(
				'p.choice',
				button('Справка для проверки', () => print()),
				h('a.quiet', {href: '#/check'}, 'Проверить распечатку по QR-коду'),
				paper('founder', 0, 0, 'Лист для учредителя')
			);
		showAlarm('portal', said.word);
		fill(stamp, `${school.name}. ${isAlarm ? 'Протокол сверки' : 'Справка о сверке'}. Сегодня ${dayInput(today())}.`);
		fill(top, silentLines(unheard, 'Если у него есть тревога, здесь её не видно.'), isAlarm ? alarmBoxes(report, inWords) : verdict(report, acts));
		top.append(checks(report, isHead && me.level >= LEVEL_OF_SECOND_YEAR ? load : null));
		fill(below, witnesses(report, isHead ? load : null), pastCases(report), troubles(report), evidence(report));
		fill(beside, isAlarm ? whatToDo(report, isHead ? recordOutcome : null) : meaning());
	}

	await checkpoints.check();
	const [open] = await Promise.all([isHead && knowsErasure() ? countOpen() : 0, load()]);
	root.append(
		h(
			'div.column',
			isHead && knowsErasure() ? title('genuine', open) : h('h1', 'Подлинность'),
			stamp,
			h('div.halves', top, h('div.stack.beside', beside, isHead && archive(leaving.signal)), below)
		)
	);
	return () => leaving.abort();
}
