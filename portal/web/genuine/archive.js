// The archive of a year, which the portal makes while the head waits.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {button, fill, h} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {post, read} from '../lib/api.js';
import {me, school} from '../lib/me.js';
import {record} from '../lib/store.js';
import {save} from '../lib/table.js';
import {isClosed} from '../lib/years.js';
import {retakesOf} from '../year/later.js';

const MEGABYTE = 1 << 20;
const ASK_MS = 1000;

/** Enters an archive into «Реестр документов». @param {string} year @param {string} sums in hexadecimal digits */
async function register(year, sums) {
	if (me.level < LEVEL_OF_SECOND_YEAR) throw Error('Попросите администратора завершить обновление журнала.');
	const {firstDay, lastDay} = /** @type {Api.SchoolYearOpened} */ (school.years.find(y => y.year === year)),
		sha256 = btoa(sums.replace(/../g, byte => String.fromCharCode(parseInt(byte, 16))));
	await record('Архив года', {
		printoutIssued: {printoutKind: 'PRINTOUT_KIND_ARCHIVE', year, fromDay: firstDay, toDay: lastDay, sha256}
	});
}

/** @param {string} year @param {HTMLElement} said @param {AbortSignal} signal */
async function make(year, said, signal) {
	const progress = h('progress', {max: 100, 'aria-label': 'Сколько собрано'}),
		// Another portal may answer this request, and then the progress bar has no number.
		ask = async () => {
			const {percent} = await read(await post('api/archive', undefined, 'GET', signal));
			if (percent) progress.value = percent;
		},
		clock = setInterval(() => ask().catch(() => {}), ASK_MS);
	fill(said, progress, 'Архив собирается. Не закрывайте эту страницу.');
	try {
		const answer = await post('api/archive', JSON.stringify({year}), 'POST', signal);
		if (!answer.ok) await read(answer);
		const zip = await answer.blob().catch(() => Promise.reject(Error('Связь прервалась. Попробуйте ещё раз.'))),
			name = `${answer.headers.get('Archive-Name')}.zip`,
			size = Math.max(zip.size / MEGABYTE, 0.1).toFixed(1);
		save(zip, name);
		fill(
			said,
			h('p', `Готово. Файл «${name}», ${size.replace('.', ',')} МБ, лежит в папке загрузок.`),
			answer.headers.has('Archive-Disputed') && h('p.bad', 'Свидетель видел другие записи. Не подписывайте этот архив.'),
			h('small', 'SHA-256 описи, для акта:'),
			h('code', answer.headers.get('Archive-Sums'))
		);
		register(year, answer.headers.get('Archive-Sums') || '').then(
			() => said.append(h('p', 'Архив записан в реестр документов.')),
			error => said.append(h('p.warn', `В реестр документов архив не записан. ${error.message}`))
		);
	} finally {
		clearInterval(clock);
	}
}

/** @param {AbortSignal} signal ends when the head leaves the screen */
export default function archive(signal) {
	const years = school.years.filter(({firstDay}) => firstDay <= today());
	/** @param {{year: string, label?: string, firstDay: number}} opened */
	function row({year, label, firstDay}) {
		const said = h('div.said', {role: 'status'}),
			start = button('Скачать архив', async () => {
				start.disabled = true;
				await make(year, said, signal).catch(error => fill(said, h('p.bad', `Архив не собран. ${error.message}`)));
				start.disabled = false;
			});
		return h(
			'li',
			h(
				'p.line',
				h(
					'span',
					h('b', label || Math.floor(firstDay / 10000)),
					h('small', isClosed({year}) ? 'год закрыт' : 'год не закрыт: архив будет на сегодня')
				),
				start
			),
			retakesOf('outdated', /** @type {Api.SchoolYearOpened} */ (school.years.find(y => y.year === year))),
			said
		);
	}
	return (
		years.length > 0 &&
		h(
			'section.archive',
			h('h2', 'Архив года', h('span.dim', 'читается без этой программы')),
			h(
				'ul.box.rows',
				years.sort((a, b) => b.firstDay - a.firstDay).map(row),
				h(
					'li.dim',
					'Пусть архив сначала проверит аудитор вне района: он сверит таблицы с записями. ',
					'Затем распакуйте архив и подпишите файл SHA256SUMS своей электронной подписью в той программе, которой подписываете документы. ',
					'Выберите откреплённую подпись и положите её рядом под именем SHA256SUMS.sig. Храните архив так же, как личные дела.'
				)
			)
		)
	);
}
