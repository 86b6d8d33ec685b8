// The plan of a journal page: topics in their order. Each lesson's form begins with the next one.
import {button, column, field, fill, go, h, join, many, select} from '../lib/ui.js';
import {addDays, dayInput, dayText, today} from '../lib/dates.js';
import {call, timetable, whole} from '../lib/api.js';
import {YEAR_DAYS_MAX} from '../lib/limits.js';
import {gradeOf, me, school, yearDay} from '../lib/me.js';
import {onPageOf, record} from '../lib/store.js';
import {table} from '../lib/table.js';
import {ask} from '../import/send.js';
import {COLUMNS, confirmBar, DONE, FILE, fileStep, makeFrame, nameOf, PREVIEW, SHEET_STEPS} from '../import/steps.js';
import {sheetAnswers} from '../import/markups.js';
import {sheetChooser, sheetStep} from '../import/sheet.js';
import {group} from '../import/preview.js';
import {formerPlanForm} from '../teaching/former_plans.js';

// GetTimetable gives at most 62 days at once.
const DAYS_AT_ONCE = 60;

const hoursOf = topics => topics.reduce((sum, t) => sum + (t.hours || 1), 0);
const sumOf = topics => `${many(topics.length, 'тема', 'темы', 'тем')}, ${many(hoursOf(topics), 'час', 'часа', 'часов')}`;
const planTable = topics =>
	table(
		[
			{key: 'topic', title: 'Тема', wrap: true, show: t => `${t.number}. ${t.topic}`},
			{key: 'hours', title: 'Часов', num: true},
			topics.some(t => t.day) && {key: 'day', title: 'Дата', show: t => (t.day ? dayText(t.day) : '')},
			topics.some(t => t.homework) && {key: 'homework', title: 'Домашнее задание', wrap: true}
		].filter(Boolean),
		topics,
		'План'
	);
// The plan as a table that the portal reads again.
const asText = topics =>
	[
		['№', 'Тема урока', 'Часы', 'Дата', 'Домашнее задание'],
		...topics.map(t => [t.number, t.topic, t.hours || 1, dayInput(t.day), t.homework || ''])
	]
		.map(cells => cells.map(c => (/["\t\n]/.test(c) ? `"${c.replaceAll('"', '""')}"` : c)).join('\t'))
		.join('\n');

// The lessons that were held, and how many the timetable has until the end of the year.
async function lessonsOf(page) {
	const starts = [],
		{firstDay = 0, lastDay = 0} = school.year || {},
		from = Math.max(today(), firstDay),
		to = Math.min(lastDay, addDays(from, YEAR_DAYS_MAX));
	for (let day = from; day <= to; day = addDays(day, DAYS_AT_ONCE)) starts.push(day);
	const [{lessons: held = []}, ...ahead] = await Promise.all([
		whole('GetPage', {page}),
		...starts.map(fromDay => timetable({fromDay, toDay: addDays(fromDay, DAYS_AT_ONCE - 1)}))
	]);
	return {held, left: ahead.flat().filter(l => l.page.page === page && !+l.lesson).length};
}

// The notes of the preview, by the numbers of the topics.
function compare(plan, topics, {held, left}) {
	const last = Math.max(0, ...held.map(l => l.planNumber || 0)),
		taught = new Set(held.map(l => l.planNumber)),
		notes = {changed: [], new: [], missing: [], unchanged: [], warnings: []},
		change = (title, was, is) => was !== is && `${title}: ${was || 'нет'} → ${is || 'нет'}`;
	for (const t of topics) {
		const old = plan.find(o => o.number === t.number),
			name = `Тема ${t.number}`,
			text =
				old &&
				join(
					[
						old.topic !== t.topic && `${old.topic} → ${t.topic}`,
						change('Часов', old.hours || 1, t.hours),
						change('Дата', dayInput(old.day), dayInput(t.day)),
						change('Задание', old.homework || '', t.homework || '')
					],
					'. '
				);
		const kept = text && taught.has(t.number) && 'Урок уже проведён: его запись не изменится';
		notes[!old ? 'new' : text ? 'changed' : 'unchanged'].push({name, text: join([text || t.topic, kept], '. ')});
	}
	for (const old of plan.filter(o => !topics.some(t => t.number === o.number)))
		notes.missing.push({name: `Тема ${old.number}`, text: old.topic});
	const begun = topics.find(t => t.number === last),
		rest = Math.max(0, (begun?.hours || 0) - held.filter(l => l.planNumber === last).length),
		hours = rest + hoursOf(topics.filter(t => t.number > last));
	if (left && hours !== left)
		notes.warnings.push({
			name: hours > left ? 'Часов больше, чем уроков' : 'Часов меньше, чем уроков',
			text: `По плану осталось ${many(hours, 'час', 'часа', 'часов')}, а в расписании до конца года – ${many(left, 'урок', 'урока', 'уроков')}`
		});
	if (held.length && !last)
		notes.warnings.push({
			name: 'Уроки уже шли',
			text: 'Следующему уроку журнал предложит первую тему. Пройденные темы можно не читать на шаге «Лист»'
		});
	return notes;
}

function loadPlan(root, page, {title, plan, twins, pages, grade}, pasted) {
	const frame = makeFrame(root, 'Загрузить КТП', SHEET_STEPS),
		leave = () => go('topics', page),
		unfolded = new Set(),
		also = new Set();
	let sources = [],
		answers = {},
		view = {},
		read = null,
		lessons = null;
	// Before level 10 the journal has no place for dates and homework.
	const topics = () => read.topics.map(t => (me.level > 9 ? t : {number: t.number, topic: t.topic, hours: t.hours}));
	const talk = redraw => ({answers, choose, unfolded, redraw, reread});
	const reread = () =>
		frame.wait(
			'Читаем план…',
			() => Promise.all([ask('topics', {answers, yearBegins: school.year?.firstDay}, sources), lessons || lessonsOf(page)]),
			result => {
				[read, lessons] = result;
				if (read.sheets.length) return drawColumns();
				const [{where, text}] = read.faults;
				return frame.say(h('b', join([where, text], ': '), '.'), ' Можно также скопировать таблицу и вставить её сюда.');
			}
		);
	function choose(key, value) {
		// A plan is read from one sheet.
		if (value && key.startsWith('sheet'))
			answers = Object.fromEntries(Object.entries(answers).filter(([k]) => !k.startsWith('sheet')));
		if (value === undefined) delete answers[key];
		else answers[key] = value;
		reread();
	}
	function drawFile() {
		const take = (chosen, text) => {
			[sources, pasted, answers, view] = [chosen, text, {kind: 'topics', grade: `${grade || ''}`, ...sheetAnswers()}, {}];
			reread();
		};
		const hint = 'Word, Excel или CSV: номер, тема, часы, дата, домашнее задание.';
		frame.show(FILE, title, fileStep({kind: 'topics', hint, multiple: false, text: pasted}, take, frame.say));
	}
	// A programme may have the plans of several grades.
	function gradeChooser() {
		const options = read.grades.map(n => [`${n}`, `${n} класс`]),
			onchange = e => choose('grade', e.target.value);
		if (!read.grades.includes(+answers.grade)) options.unshift(['', 'Выберите…']);
		return field('Чей план загрузить', select(options, {'data-key': 'grade', onchange}, answers.grade));
	}
	function drawColumns() {
		const {markup, sheets} = read,
			how = {kind: 'topics', name: nameOf(sources), markup, sheets, questions: [], turn: number => choose(`sheet-${number}`, 'read')};
		frame.show(
			COLUMNS,
			`${title}, ${nameOf(sources)}`,
			[
				h('p.lede', `Нашли: ${sumOf(read.topics)}. Если неверно, выделите клетки и скажите, что в них.`),
				h('div.settings', sheetChooser(how, view), read.grades.length > 1 && gradeChooser()),
				sheets.length > 1 && h('p.under', 'План читается с одного листа: с того, который выбран.'),
				sheetStep(how, view, talk(drawColumns)),
				group('Нужно исправить', read.faults, talk(drawColumns), {look: '.faulty', hint: 'разметкой или в файле'}),
				confirmBar('Пока ничего не записано.', leave, 'Сравнить с журналом', !read.faults.length && drawPreview)
			],
			[drawFile]
		);
	}
	function drawPreview() {
		const notes = compare(plan, topics(), lessons),
			isSame = !notes.new.length && !notes.changed.length && !notes.missing.length,
			how = talk(drawPreview),
			lost = me.level <= 9 && read.topics.some(t => t.day || t.homework);
		const twin = ({page: id, className}) => {
			const onchange = e => {
				also[e.target.checked ? 'add' : 'delete'](id);
				drawPreview();
			};
			return h(
				'label.tick',
				h('input', {type: 'checkbox', checked: also.has(id), 'data-key': id, onchange}),
				` То же для ${className}`
			);
		};
		frame.show(
			PREVIEW,
			title,
			[
				h(
					'p.lede',
					sumOf(read.topics),
					read.statedHours === hoursOf(read.topics) && ', как в строке итога',
					isSame ? '. Изменений нет.' : '. Записанные уроки загрузка не трогает.'
				),
				lost && h('p.band.warn', 'Даты и задания не запишутся, пока администратор не закончит обновление журнала.'),
				group('Обратите внимание', [...read.warnings, ...notes.warnings], how, {look: '.waiting'}),
				group('Изменились', notes.changed, how),
				group('Уйдут из плана', notes.missing, how),
				plan.length ? group('Новые', notes.new, how) : h('div.group', planTable(topics())),
				group('Не прочитано', read.unread, how, {isFolded: true}),
				group('Без изменений', notes.unchanged, how, {isFolded: true}),
				confirmBar(
					[h('b', 'Пока ничего не записано.'), twins.map(twin)],
					leave,
					'Записать план',
					(!isSame || also.size > 0) && confirm
				)
			],
			[drawFile, drawColumns]
		);
	}
	const planOf = id => onPageOf(pages.find(p => p.page === id)?.pupil, {planSet: {page: id, topics: topics()}});
	const confirm = () =>
		frame.wait(
			'Записываем…',
			() => record('Тематический план', ...[page, ...also].map(planOf)),
			() =>
				frame.show(
					DONE,
					title,
					h(
						'section.result',
						h('h2', `✓ План записан: ${sumOf(read.topics)}`),
						h('p', 'Журнал будет сам предлагать следующую тему.'),
						h(
							'p.choice',
							button('К журналу', () => go('page', page), 'button.go'),
							button('Посмотреть план', () => go('topics', page))
						)
					)
				)
		);
	drawFile();
}

// how: "load" or "edit". Without it a plan that is there is shown.
export default async function topics(root, page, how) {
	const [answer, {pages = []}] = await Promise.all([
			call('GetPage', {page, fromDay: today(), toDay: today(), withFormerPlans: true}),
			call('ListPages', {day: yearDay()})
		]),
		{className, subjectName, plan = []} = answer,
		title = `${className}, ${subjectName}`,
		// No erasure would reach a pupil's plan on another page.
		isOfPupil = pages.some(p => p.page === page && p.pupil),
		twins = pages.filter(p => !isOfPupil && p.page !== page && p.subject === answer.subject && gradeOf(p) === gradeOf(answer));
	if (how) {
		loadPlan(root, page, {title, plan, twins, pages, grade: gradeOf(answer)}, how === 'edit' ? asText(plan) : '');
		return;
	}
	column(
		root,
		['Тематический план', h('span', title)],
		h(
			'p',
			plan.length ? `${sumOf(plan)}.` : 'Плана пока нет. Загрузите своё КТП, и журнал будет сам предлагать следующую тему.'
		),
		h(
			'div.tools',
			button('Загрузить КТП', () => go('topics', page, 'load'), 'button.go'),
			plan.length > 0 && button('Исправить', () => go('topics', page, 'edit')),
			h('a', {href: `#/page/${page}`}, 'К журналу')
		),
		plan.length ? planTable(plan) : await formerPlanForm(answer, pages, planTable, () => topics(fill(root), page))
	);
}
