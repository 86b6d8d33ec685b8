// «Журналы»: all pages of a period as one table, in which they are signed and reopened, and their programme.
//
// #/journals/PERIOD/VIEW/PAGE. VIEW is «pages» or «programme». Each part may be left out, or be «-».
import {desk, twoColumns, usualPeriod} from '../lib/desk.js';
import {isYear, periodChoices, readPages, STATES, worstOf} from '../journals/pages.js';
import {gapsReader, pageCard, pagePanel, severalPanel} from '../journals/panel.js';
import {eachPageOnce, PROGRAMME, programmeLegend, programmePanel, programmePaper} from '../journals/programme.js';
import {closingCard} from '../journals/signing.js';
import {pagesAt, pagesTable, placeOf} from '../journals/table.js';
import {dayText, today} from '../lib/dates.js';
import {periodText, school} from '../lib/me.js';
import {byText, chooser, empty, fill, go, h, initials, join, keepYear, redirect, tabs} from '../lib/ui.js';

/** @typedef {import('../journals/pages.js').Page} Page */

/** @type {import('../journals/table.js').View} */
const SIGNING = {
	cell(pages) {
		const look = worstOf(pages),
			[sign, text] = STATES[look];
		return {look, sign, text};
	}
};

/** @param {Page[]} pages */
const signingLegend = pages =>
	Object.entries(STATES)
		.reverse()
		.map(([state, [sign, text]]) => {
			const count = pages.filter(p => p.state === state).length;
			return count > 0 && h('li', h(`i.is-${state}`, sign), `${text}: `, h('b', count));
		});

/** Exams may be on several days, and then the name alone would not tell them apart. @param {Page['period'][]} periods */
function choiceName(periods) {
	const [first] = periods;
	if (first.periodKind === 'PERIOD_KIND_EXAM') return `${first.name} с ${dayText(first.firstDay)}`;
	return periods.length > 1 || isYear(first) ? join([...new Set(periods.map(p => p.name))]) : periodText(first);
}

/** @param {Page[]} pages */
const teacherOptions = pages => [
	['', 'Все учителя'],
	...[...new Map(pages.filter(p => p.teacher).map(p => [p.teacher, initials(p.teacherName)]))].sort(
		byText((/** @type {string[]} */ t) => t[1])
	)
];

/** @param {HTMLElement} root @param {string} [asked] a period @param {string} [view] @param {string} [pageId] */
export default async function journals(root, asked, view = 'pages', pageId = '') {
	const choices = periodChoices(),
		toSchool = h('a', {href: '#/start'}, 'Открыть раздел «Школа»');
	if (!choices.length) return root.append(empty('Журналов пока нет', 'Сначала задайте учебные периоды и нагрузку.', toSchool));
	const wanted = school.periods.find(p => p.period === asked) || usualPeriod(choices.flat()),
		periods = choices.find(list => list[0] === wanted) || choices.findLast(list => list.includes(wanted)) || choices[0],
		[{period: id}] = periods,
		isProgramme = view === 'programme',
		[legend, table, panel, closing, end, paper] = [
			h('ul.legend-of-pages'),
			h('div'),
			h('div.stack'),
			h('div'),
			h('div.end'),
			h('div')
		],
		screen = {reread, choose: (/** @type {Page} */ p) => choose(placeOf(p)), gapsOf: gapsReader()};
	let all = await readPages(periods),
		teacher = '',
		turn = 0,
		grid = /** @type {ReturnType<typeof pagesTable> | undefined} */ (undefined);
	const named = all.find(p => p.page === pageId),
		year = school.periods.find(isYear);
	// A page may have begun after the usual period. The year has all pages.
	if (pageId && !named && year && !periods.includes(year)) return redirect(`#/journals/${year.period}/${view}/${pageId}`);
	const shown = () => (isProgramme ? eachPageOnce(all) : all).filter(p => !teacher || p.teacher === teacher);
	/** @type {import('../journals/table.js').Place} */
	let place = named ? placeOf(named) : {};

	/** @param {import('../journals/table.js').Place} chosen */
	async function choose(chosen) {
		const mine = ++turn;
		place = pagesAt(shown(), chosen).length ? chosen : {};
		grid?.show(place);
		const own = place.subject ? pagesAt(shown(), place) : [],
			several = pagesAt(shown(), {classId: place.classId}),
			whole = place.classId !== undefined && h('p', h('button.link', {onclick: () => choose({})}, 'Вся школа')),
			rest = isProgramme
				? !own.length && h('p.card.dim', 'Нажмите на клетку, чтобы увидеть часы страницы и каких уроков не было.')
				: several.length > 0 && [severalPanel(several, place.classId, screen), whole];
		// The buttons of the previous page must not stay under the name of this one.
		fill(
			panel,
			own.map(p => pageCard(p)),
			!own.length && rest
		);
		if (!own.length) return;
		const cards = own.map(p =>
			(isProgramme ? programmePanel(p) : pagePanel(p, screen)).catch(error => pageCard(p, h('p.bad', error.message)))
		);
		const drawn = await Promise.all(cards);
		if (mine === turn) fill(panel, drawn, rest);
	}
	/** @param {import('../journals/table.js').Place} chosen */
	async function chooseByHand(chosen) {
		// The address names the page, so that Back from the page returns to its cell.
		const [first] = chosen.subject ? pagesAt(shown(), chosen) : [];
		history.replaceState(null, '', keepYear(`#/journals/${id}/${view}/${first?.page || ''}`));
		root.dataset.ready = location.hash;
		await choose(chosen);
		// On a narrow screen the panel is below the table.
		if (matchMedia('(max-width: 1180px) and (pointer: coarse)').matches) panel.scrollIntoView({block: 'nearest'});
	}
	function draw() {
		const pages = shown();
		grid = pagesTable(pages, isProgramme ? PROGRAMME : SIGNING, chooseByHand);
		fill(legend, isProgramme ? programmeLegend(pages) : signingLegend(pages));
		fill(table, pages.length ? grid.el : h('p.card', 'Страниц пока нет. Они появятся вместе с нагрузкой. ', toSchool));
		if (isProgramme) {
			const [buttons, sheet] = programmePaper(pages, choiceName(periods));
			fill(end, buttons);
			fill(paper, sheet);
		}
		return choose(place);
	}
	async function drawAll() {
		const card = !isProgramme && isYear(periods[0]) && (await closingCard(periods[0], all, reread));
		fill(closing, card);
		await draw();
	}
	async function reread() {
		all = await readPages(periods);
		screen.gapsOf = gapsReader();
		await drawAll();
		grid?.show(place)?.focus({preventScroll: true});
	}

	const filter = (/** @type {string} */ chosen = '') => {
			teacher = chosen;
			draw();
		},
		views = [
			['Записи и подпись', !isProgramme, () => go('journals', id)],
			['Программа', isProgramme, () => go('journals', id, 'programme')]
		],
		options = choices.map(list => [list[0].period, choiceName(list)]),
		[{firstDay}] = periods;
	fill(end, h('a', {href: `#/report/corrections/${firstDay}/${Math.max(firstDay, today())}`}, 'Реестр исправлений'));
	await drawAll();
	root.classList.toggle('with-form', isProgramme);
	desk(
		root,
		[
			h('h1', 'Журналы'),
			tabs('Что показать', views),
			chooser('Период', options, id, (chosen = '') => go('journals', chosen, view)),
			chooser('Учитель', teacherOptions(all), '', filter),
			end
		],
		legend,
		twoColumns([table], [panel, closing], '.slim')
	);
	return root.append(paper);
}
