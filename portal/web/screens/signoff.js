// The end of a period: what is still open, signing pages off, opening them again for a while; at last the year itself, and
// what is kept on paper.
import {button, byText, chooser, column, dayField, empty, field, fill, go, h, many, select, small, words} from '../lib/ui.js';
import {addDays, dayText, today} from '../lib/dates.js';
import {call, runReport} from '../lib/api.js';
import {about} from '../lib/store.js';
import {gradeOf, isEnd, isFor, me, ofYear, paper, periodText, refresh, school, WHOLE} from '../lib/me.js';
import {form, shortForm} from '../lib/form.js';
import {table} from '../lib/table.js';
import {isClosed} from '../lib/years.js';
import {CHANGED, signedLink} from '../page/signature.js';
import {nameOf, pageLink, teachersOf} from './control.js';

export default async function signoff(root, asked) {
	const periods = school.periods.filter(p => p.firstDay <= today());
	if (!periods.length) {
		root.append(empty('Подписывать ещё нечего', 'Учебные периоды не заданы или не начались.'));
		return;
	}
	const period = periods.find(p => p.period === asked) || periods.filter(p => p.lastDay < today()).at(-1) || periods.at(-1),
		id = period.period,
		isYear = period.periodKind === 'PERIOD_KIND_YEAR',
		may = !isYear || me.role === 'ROLE_HEAD',
		warning = h('div'),
		act = h('div.act'),
		lists = h('div'),
		opened = h('div'),
		archive = h('div');
	const pick = chooser(
		'Период',
		periods.map(p => [p.period, periodText(p)]),
		id,
		p => go('signoff', p)
	);
	column(root, 'Подпись страниц', h('div.tools', pick, warning), act, lists, opened, archive);
	let index = '0',
		pages = [],
		found = {},
		unmarked = [];

	// What is not of one grade belongs to the periods that begin with the first.
	const isOf = p => isFor(period, gradeOf(p.page) || 1);
	const lockOf = p => p.locks?.find(l => l.period === id),
		isShut = p => lockOf(p) && !lockOf(p).openToDay && (lockOf(p).changed || !lockOf(p).byClosing);
	const problems = p =>
		Object.entries(found[nameOf(p.page)] || {})
			.map(([what, n]) => (n > 1 ? `${what}: ${n}` : what))
			.join(', ') || (p.remarks?.length ? 'есть открытое замечание' : '');
	async function load() {
		// A year's lessons were controlled quarter by quarter. What it needs is a mark for everybody. Exams are for some.
		const [answer, gaps, marks] = await Promise.all([
			call('GetControl', {...ofYear(), period: id, withChanges: true}),
			isEnd(period) ? {rows: []} : runReport(me.role, 'gaps', {from: period.firstDay, to: Math.min(period.lastDay, today())}),
			isYear || (period.lastDay <= today() && period.periodKind !== 'PERIOD_KIND_EXAM')
				? runReport(me.role, 'closing', {period: id})
				: {rows: []}
		]);
		const overall = isYear && !isClosed(period) ? school.periods.filter(p => p.periodKind === 'PERIOD_KIND_OVERALL') : [],
			reports = await Promise.all(overall.map(p => runReport(me.role, 'closing', {period: p.period})));
		unmarked = reports.flatMap(report => report.rows).filter(m => m.Предмет && m['Без отметки']);
		({index} = answer);
		pages = (answer.pages || []).filter(isOf).sort(byText(p => nameOf(p.page)));
		const all = [
			...gaps.rows.map(g => [g, g.Расхождение, 1]),
			...marks.rows.filter(m => m['Без отметки']).map(m => [m, 'нет итоговой отметки', m['Без отметки']])
		];
		found = {};
		for (const [{Класс, Предмет}, what, n] of all) {
			const kinds = (found[`${Класс}, ${Предмет}`] ||= {});
			kinds[what] = (kinds[what] || 0) + n;
		}
		draw();
	}
	function draw() {
		const open = pages.filter(p => !isShut(p)),
			bad = open.filter(problems),
			good = open.filter(p => !problems(p)),
			changed = pages.filter(p => isShut(p) && lockOf(p).changed);
		const row = p => ({p, page: nameOf(p.page), who: teachersOf(p.page), what: problems(p)}),
			columns = [
				{key: 'page', title: 'Страница', show: ({p}) => pageLink(p.page, isEnd(period) ? WHOLE : period.lastDay)},
				{key: 'who', title: 'Учитель'},
				{key: 'p', title: '', show: ({p}) => may && small('Подписать', () => ask([p]))}
			];
		const sign = (list, text, look) => list.length > 0 && button(`${text} (${list.length})`, () => ask(list), look);
		fill(warning, lackOfOverall());
		fill(
			act,
			may
				? [sign(good, 'Подписать без замечаний', 'button.go'), sign(bad, 'Подписать с замечаниями'), sign(changed, 'Подписать заново')]
				: h('p', 'За год страницы подписывает директор.'),
			!open.length && !changed.length && h('p', 'Все страницы периода подписаны.'),
			period.lastDay >= today() && h('p.warn', `Период закончится ${dayText(period.lastDay)}.`)
		);
		const hindrance = {key: 'what', title: 'Что мешает', wrap: true};
		const show = (title, list, caption, ...more) =>
			list.length > 0 && [h('h2', title, h('span.dim', list.length)), table([...columns, ...more], list.map(row), caption)];
		fill(
			lists,
			show('Изменены после подписи', changed, 'Изменённые страницы', hindrance, {
				key: 'signed',
				title: 'Что было подписано',
				show: ({p}) => signedLink(p.page.page, id)
			}),
			show('Сначала исправить', bad, 'Страницы с замечаниями', hindrance),
			show('Готовы', good, 'Страницы без замечаний')
		);
		drawOpened();
		drawArchive(!open.length);
	}
	// The step says first what it closes. What is signed is what was seen: if a page has changed since, the journal refuses.
	function ask(good) {
		const build = () => [
			'Подпись страниц',
			...good.map(p => ({pageSignedOff: {page: p.page.page, period: id, seenIndex: index}}))
		];
		const text = `${good.length > 1 ? many(good.length, 'страница', 'страницы', 'страниц') : nameOf(good[0].page)}: записывать будет нельзя.`,
			more = ' Исправить можно, только открыв страницу, не дольше чем на три дня.',
			flawed = good.filter(problems).length,
			flaws = flawed > 0 && h('p.warn', `Страниц с замечаниями: ${flawed}. Посмотрите столбец «Что мешает».`);
		fill(act, form({kids: [h('p', h('b', text), more), flaws], build, then: load, go: 'Подписать', back: draw}));
		act.querySelector('button').focus();
	}
	const lackOfOverall = () =>
		unmarked.length > 0 &&
		h(
			'p.due',
			h('b', `Нет итоговых отметок выпускников: ${unmarked.reduce((n, m) => n + m['Без отметки'], 0)}`),
			` (${[...new Set(unmarked.map(m => m.Класс))].join(', ')}). `,
			'В закрытом году учителя не смогут выставить ни их, ни отметки за экзамены, пока директор не откроет страницы.'
		);
	// The last step of a year. What is printed is registered, so that the archive can check it.
	function drawArchive(isReady) {
		const closing = h('div'),
			why = isClosed(period) ? 'Год закрыт.' : !(isReady && may) && 'Год закрывает директор, когда подписаны все страницы.',
			kids = h('p', why || 'После этого страницы открывает для исправления только директор.'),
			build = () => ['Закрытие года', {yearClosed: {year: period.year}}],
			then = async () => {
				await refresh();
				await load();
			};
		function askAgain() {
			fill(closing, form({kids: [lackOfOverall(), kids], build, then, go: 'Всё равно закрыть год', back: draw}));
			closing.querySelector('button:not(.go)').focus();
		}
		if (why) fill(closing, kids);
		else if (unmarked.length) fill(closing, kids, h('p.choice', button('Закрыть год', askAgain)));
		else fill(closing, form({kids, build, then, go: 'Закрыть год'}));
		fill(
			archive,
			isYear && [
				h('h2', 'Закрытие года'),
				closing,
				isClosed(period) && may && h('p', h('a', {href: '#/genuine'}, 'Собрать архив года'))
			],
			h('h2', 'Бумага для архива'),
			school.classes.filter(c => isFor(period, c.grade)),
			({classId, name}) => {
				const papers = [paper('sheet', classId, id, 'Ведомость'), paper('journal', classId, id, 'Журнал')];
				return h('p.act', h('b', name), papers);
			}
		);
	}
	// An open page has an end, and says it.
	function drawOpened() {
		// The end of the year locks every period, also one that nobody has signed.
		const shut = pages.filter(p => (isClosed(period) ? !lockOf(p)?.openToDay : isShut(p))),
			mayOpen = isClosed(period) ? me.role === 'ROLE_HEAD' : may,
			open = pages.filter(p => lockOf(p)?.openToDay);
		const page = select([
				...shut.map(p => [p.page.page, nameOf(p.page)]),
				...(isEnd(period) && !isYear ? [['', 'Все страницы периода']] : [])
			]),
			why = words(200, {placeholder: 'Что исправить'}),
			to = dayField(addDays(today(), 1)),
			fields = [field('Страница', page), field('Причина', why), field('Открыть до конца дня', to.el)];
		const unlock = () => {
			const reasonPart = about(me.person, why.value),
				chosen = page.value ? [page.value] : shut.map(p => p.page.page);
			return ['Открытие страницы', ...chosen.map(one => ({unlockGranted: {page: one, period: id, toDay: to.day, reasonPart}}))];
		};
		fill(
			opened,
			(shut.length > 0 || open.length > 0) &&
				h('h2', 'Открыты для исправления', h('span.dim', 'после записи страницу подписывают снова')),
			open.length > 0 &&
				h('ul.talks', open, p => {
					const {openReason, openToDay, changed} = lockOf(p),
						note = changed && h('p', `${CHANGED}. `, signedLink(p.page.page, id));
					return h(
						'li',
						h('b', nameOf(p.page)),
						h('div', openReason, h('p.warn', `Закроется в конце дня ${dayText(openToDay)}`), note)
					);
				}),
			!mayOpen && isClosed(period) && h('p', 'Год закрыт: страницы открывает директор.'),
			mayOpen && shut.length > 0 && shortForm('form.writing', unlock, load, fields, h('button', 'Открыть'))
		);
	}
	await load();
}
