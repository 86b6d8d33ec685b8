// «Учебные группы»: the divisions of the school, and who is in which group. One list of members serves all subjects of a group.
import {grouped} from '../lib/desk.js';
import {button, byText, dayField, empty, fill, fullName, go, h, initials, join, pupilCount, region, tabs} from '../lib/ui.js';
import {call, persons} from '../lib/api.js';
import {dayText} from '../lib/dates.js';
import * as drafts from '../lib/drafts.js';
import {inYear, refresh, school, yearDay} from '../lib/me.js';
import {employed} from '../lib/staff.js';
import {backToSetup} from '../setup/step.js';
import {newNumber} from '../lib/store.js';
import {
	classesAmong,
	classNames,
	forming,
	hasDivisions,
	labelOf,
	pagesOf,
	partsOf,
	settling,
	subjectBy,
	taughtGroups,
	withName
} from '../teaching/divisions.js';
import {distinct, pageKey, readTeaching, readYearBefore, teachersOf} from '../teaching/facts.js';
import {divisionForm, groupForm, newDivision} from '../teaching/group_forms.js';
import {
	carrying,
	dividedFrom,
	isFor,
	isForAll,
	isMisplaced,
	membersOf,
	missingIn,
	moving,
	redating
} from '../teaching/members.js';
import {actForm, checkDay, recordAll} from '../teaching/recording.js';

/**
 * @typedef {import('../teaching/divisions.js').Part} Part
 * @typedef {import('../teaching/members.js').Member} Member
 * @typedef {import('../teaching/facts.js').Group} Group
 */

/** Used in place of a group when the pupil learns none of the division's subjects. */
const NONE = 'none';
/** Used in place of an id to show only the form for a new club. */
const CLUB = 'club';
/** @param {Part} part @param {Member} member @returns {string} a group, NONE, or '' if the pupil needs one or is in a wrong one */
function recordedChoice(part, member) {
	const {open, isAtHome} = member;
	if (isMisplaced(part, member)) return '';
	if (!open.length) return part.isOptional || isAtHome || !part.classIds.includes(member.classId) ? NONE : '';
	return taughtGroups(part).find(g => g.group === open[0].group)?.group || NONE;
}
/** A digit chooses that column, and goes on to the next pupil. @param {KeyboardEvent} e */
function onkeydown(e) {
	const row = /** @type {HTMLElement} */ (e.target).closest('tr'),
		input = !e.ctrlKey && !e.altKey && !e.metaKey && row?.querySelectorAll('input')[+e.key - 1];
	if (!row || !input) return;
	e.preventDefault();
	input.click();
	const rows = [...(row.closest('table')?.rows || [])].filter(other => other.querySelector('input'));
	/** @type {HTMLElement | null} */ (rows[rows.indexOf(row) + 1]?.querySelector('input:enabled'))?.focus();
}

/** @param {HTMLElement} root @param {string} [id] a group, a class, or CLUB */
export default async function groups(root, id = '') {
	await refresh();
	if (!school.classes.length) {
		root.append(empty('Учебные группы', 'В этом году ещё нет классов.', h('a', {href: '#/start/classes'}, 'Добавить классы')));
		return;
	}
	const day = yearDay(),
		[first, before, staff, pupils] = await Promise.all([
			readTeaching(),
			readYearBefore(),
			employed(day),
			persons({role: 'ROLE_PUPIL', day})
		]),
		names = /** @type {Map<string, string>} */ (new Map(staff)),
		draftKey = `groups/${first.year}`,
		/** @type {Record<string, string>} */
		draft = drafts.get(draftKey)?.value || {},
		[title, offer, sheet, list, panel, bar, summary, foot] = [
			'div.title',
			'div',
			'div',
			'section',
			'section',
			'div.confirm',
			'p',
			'tfoot'
		].map(tag => h(tag));
	for (const p of pupils) names.set(p.person, fullName(p));
	let year = first,
		parts = /** @type {Part[]} */ ([]),
		shown = id,
		back = /** @type {Api.NewEvent[][]} */ ([]);
	const nameOf = (/** @type {string} */ person) => names.get(person) || '';
	const keyOf = (/** @type {Part} */ part, /** @type {Member} */ m) => `${taughtGroups(part)[0]?.group}/${m.person}`;
	const choiceOf = (/** @type {Part} */ part, /** @type {Member} */ m) => draft[keyOf(part, m)] || recordedChoice(part, m);
	const changedIn = (/** @type {Part} */ part) =>
		membersOf(year, part).filter(m => choiceOf(part, m) !== recordedChoice(part, m));
	const listOf = (/** @type {Part} */ part) =>
		membersOf(year, part).sort(byText((/** @type {Member} */ m) => nameOf(m.person)));
	const siblingsOf = (/** @type {Part} */ part) => parts.filter(p => p.division === part.division);
	// Until the first lesson a change corrects the first division.
	const usualDay = (/** @type {Part} */ {groups: own}) =>
		own.some(g => year.spans(g.group).length && pagesOf(year, g).some(p => p.isUsed)) ? year.day : year.firstDay;

	function keepDraft() {
		if (Object.keys(draft).length)
			drafts.set(draftKey, {
				value: draft,
				what: 'группы',
				href: inYear(year.year, `#/groups/${Object.keys(draft)[0].split('/')[0]}`)
			});
		else drafts.remove(draftKey);
	}
	async function take(/** @type {typeof first} */ read) {
		year = read;
		parts = partsOf(year);
		const open = new Set(parts.flatMap(part => changedIn(part).map(m => keyOf(part, m)))),
			unnamed = distinct([...year.pupils.keys(), ...year.pages.flatMap(p => teachersOf(year, pageKey(p.page)))]).filter(
				p => !names.has(p)
			);
		for (const [key, group] of Object.entries(draft))
			if (!open.has(key) || (group !== NONE && !year.formed.has(group))) delete draft[key];
		keepDraft();
		await Promise.all(unnamed.map(async person => names.set(person, fullName((await call('GetPerson', {person})).person))));
	}
	/** The events are made from what the journal has now, so a second press sends only the rest. @param {() => Api.NewEvent[][]} make */
	async function save(make) {
		await take(await readTeaching());
		back = await recordAll('Учебные группы', make());
		await refresh();
		await take(await readTeaching());
		draw();
	}
	/** @param {Part} part @param {number} typed the day, or 0 if the proposed one was left */
	function memberEvents(part, typed) {
		const changed = changedIn(part),
			held = part.groups.find(g => g.isWithoutLessons),
			isListed = (/** @type {Member} */ m) =>
				choiceOf(part, m) === NONE && hasDivisions() && recordedChoice(part, {...m, open: []}) !== NONE,
			rest =
				held ||
				withName(year, {...part.groups[0], group: newNumber(), classIds: part.classIds, isWithoutLessons: true}, 'не изучает');
		return [
			!held && changed.some(isListed) ? [forming(year, rest)] : [],
			...changed.map(m => {
				const group = isListed(m) ? rest.group : choiceOf(part, m),
					isFirst = !m.stays.length && !part.isOptional;
				return moving(m, group === NONE ? '' : group, typed || (isFirst ? 0 : usualDay(part)));
			})
		];
	}
	/** @param {Part} part @param {number} to */
	function redate(part, to) {
		const units = redating(membersOf(year, part), part, checkDay(year, to));
		if (!units.flat().length) throw Error('Состав уже действует с этого дня или с зачисления учеников.');
		return units;
	}
	/** Makes the events for all classes of the division. @param {Part} part @param {number} from */
	function divisionEvents(part, from) {
		const typed = checkDay(year, from) === usualDay(part) ? 0 : from,
			units = siblingsOf(part).flatMap(p => memberEvents(p, typed));
		if (units.flat().some(event => 'groupFormed' in event)) return [settling(year, part.division), ...units];
		if (units.flat().length) return units;
		const begun = dividedFrom(membersOf(year, part));
		if (from < begun && begun < Infinity) return redate(part, from);
		throw Error('Состав групп не изменился.');
	}
	/** Assigns the pupils without a group to the smallest groups, in alphabetical order. @param {Part} shownPart */
	function divideEvenly(shownPart) {
		for (const part of siblingsOf(shownPart).filter(p => isForAll(year, p))) {
			const members = listOf(part),
				waiting = members.filter(m => !choiceOf(part, m) && !m.open.length),
				seats = taughtGroups(part).map(group => ({
					group,
					size: members.filter(m => choiceOf(part, m) === group.group).length,
					free: 0
				}));
			waiting.forEach(() => seats.reduce((a, b) => (b.size + b.free < a.size + a.free ? b : a)).free++);
			for (const m of waiting) {
				const seat = seats.find(s => s.free > 0 && isFor(s.group, m));
				if (!seat) continue;
				seat.free--;
				draft[keyOf(part, m)] = seat.group.group;
			}
		}
		keepDraft();
		draw();
	}

	/** @param {string} heading @param {(screen: import('../teaching/group_forms.js').Screen) => Node} form */
	function drawPanel(heading = 'Новое деление', form = newDivision) {
		const write = (/** @type {Api.NewEvent[]} */ events, group = shown) => {
			shown = group;
			return save(() => [events]);
		};
		fill(panel, h('div.cap', h('h2', heading)), form({year, staff, save: write, back: () => drawPanel(), isClub: shown === CLUB}));
		if (form !== newDivision) panel.querySelector('input').focus();
	}
	/** @param {Part} part @param {number} begun */
	function askDay(part, begun) {
		const from = dayField(begun),
			write = () => save(() => redate(part, from.day));
		drawPanel('Первый день деления', screen =>
			actForm(
				'form.card',
				write,
				h('label.line', 'Действует с', from.el),
				h('p.choice', h('button', 'Записать день'), button('Отмена', screen.back))
			)
		);
	}
	const show = (/** @type {Part} */ part) => () => {
		shown = part.groups[0].group;
		draw();
	};
	/** @param {Part[]} own the parts of one division @param {Part | undefined} part */
	function divisionLine(own, part) {
		const lacking = own.filter(p => missingIn(year, p).length),
			count = lacking.flatMap(p => missingIn(year, p)).length,
			[{name, isOptional, classIds}] = own,
			grades = classesAmong(
				year,
				own.flatMap(p => p.classIds)
			).map(c => c.grade),
			pages = own.flatMap(p => p.groups.flatMap(g => pagesOf(year, g))),
			about = [
				own.length > 1 ? `по классам, ${distinct([grades[0], grades.at(-1)]).join('–')}-е` : classNames(year, classIds),
				isOptional && 'по желанию',
				pages.length ? pages.every(p => !subjectBy(p.subject).marked) && 'без отметок' : 'нет предметов',
				own.some(p => changedIn(p).length) && 'есть черновик'
			];
		return h(
			'li',
			h(
				'div.pair',
				part && own.includes(part) ? h('b', name) : button(name, show(lacking[0] || own[0]), 'button.link'),
				count > 0 && h('span.warn', `${count} без группы`)
			),
			h('small', join(about))
		);
	}
	/** @param {Part} part */
	function drawCounts(part) {
		const members = membersOf(year, part),
			chosen = members.filter(m => choiceOf(part, m)).length,
			unrecorded = siblingsOf(part).flatMap(p => changedIn(p).map(m => m.classId));
		const count = (/** @type {string} */ group) => {
			const inside = members.filter(m => choiceOf(part, m) === group),
				byClass = classesAmong(
					year,
					inside.map(m => m.classId)
				).map(c => `${c.name}: ${inside.filter(m => m.classId === c.classId).length}`);
			return h('td.c.cut', inside.length, group !== NONE && byClass.length > 1 && h('span.dim', ` (${join(byClass)})`));
		};
		const drop = () => {
			for (const p of siblingsOf(part)) for (const m of changedIn(p)) delete draft[keyOf(p, m)];
			keepDraft();
			draw();
		};
		fill(
			foot,
			h('tr.sum', h('th', {scope: 'row'}, 'В группе'), [...taughtGroups(part).map(g => g.group), NONE].map(count), h('td.cut'))
		);
		fill(
			summary,
			h('b', part.isOptional ? 'Отметьте тех, кто занимается. ' : `Выбрано у ${chosen} из ${members.length}. `),
			chosen < members.length && 'Ученика без группы учитель в журнале не увидит. ',
			unrecorded.length > 0 && [
				`Ещё не записано: ${classNames(year, unrecorded)}. `,
				button('Стереть черновик', drop, 'button.link')
			]
		);
	}
	/** @param {Part} part @param {Member} m */
	function row(part, m) {
		const was = recordedChoice(part, m),
			last = m.open[0]?.from,
			note = [
				m.open.length > 1 && 'сразу в двух группах',
				m.isAtHome && 'учится на дому',
				!isFor(part, m) && `в группе, но учится в ${classNames(year, [m.classId])}`,
				m.since > year.firstDay && `в классе с ${dayText(m.since)}`,
				m.stays.length > 1 && last > m.since && `в группе с ${dayText(last)}`
			];
		const radio = (/** @type {string} */ group, /** @type {string} */ label, disabled = false) => {
			const onchange = () => {
					if (group === was) delete draft[keyOf(part, m)];
					else draft[keyOf(part, m)] = group;
					keepDraft();
					drawCounts(part);
				},
				checked = choiceOf(part, m) === group;
			return h(
				'td.c.cut',
				h(
					'label',
					h('input', {
						type: 'radio',
						name: m.person,
						checked,
						disabled,
						onchange,
						'aria-label': `${nameOf(m.person)}: ${label}`
					})
				)
			);
		};
		return h(
			was ? 'tr' : 'tr.open',
			h('th', {scope: 'row'}, nameOf(m.person), !was && part.classIds.length > 1 && `, ${classNames(year, [m.classId])}`),
			taughtGroups(part).map(g => radio(g.group, labelOf(g), !isFor(part, m) && !part.isOptional)),
			radio(NONE, 'не изучает'),
			h('td.cut.dim', join(note))
		);
	}
	/** @param {Part} part */
	function drawPart(part) {
		const members = listOf(part),
			waiting = members.filter(m => !recordedChoice(part, m)),
			begun = Math.max(dividedFrom(members), year.firstDay),
			from = dayField(usualDay(part)),
			siblings = siblingsOf(part);
		const head = (/** @type {Group} */ g) =>
			h(
				'th.c.cut',
				h('b', labelOf(g)),
				pagesOf(year, g).map(p =>
					h(
						'div',
						`${subjectBy(p.subject).name}, ${join(teachersOf(year, pageKey(p.page)).map(t => initials(nameOf(t)))) || 'нет учителя'}`
					)
				),
				h(
					'div',
					button('Изменить', () => drawPanel(g.name || 'Группа', screen => groupForm(screen, part, g)), 'button.link')
				)
			);
		const section = (/** @type {string} */ heading, /** @type {Member[]} */ own) =>
			own.length > 0 && [h('tr.sum', h('th', {colspan: taughtGroups(part).length + 3}, heading)), own.map(m => row(part, m))];
		const tab = (/** @type {Part} */ p) => [
			`${classNames(year, p.classIds) || 'Без класса'}${missingIn(year, p).length ? ' ?' : ''}`,
			p === part,
			show(p)
		];
		title.append(
			h('h1', `Группы: ${part.name}`, h('span', join([classNames(year, part.classIds), pupilCount(members.length)]))),
			h(
				'div.end',
				siblings.some(p => missingIn(year, p).length) && button('Остальных поровну', () => divideEvenly(part)),
				button('Изменить деление', () => drawPanel('Деление', screen => divisionForm(screen, part))),
				button('Добавить группу', () => drawPanel('Новая группа', screen => groupForm(screen, part))),
				button('Состав из файла', () => go('load', 'groups', 'groups', encodeURIComponent(part.name)))
			)
		);
		fill(
			sheet,
			siblings.length > 1 && tabs('Класс', siblings.map(tab)),
			region(
				'Состав групп',
				h(
					'table.t.members',
					{onkeydown},
					h(
						'thead',
						h('tr', h('th', 'Ученик'), taughtGroups(part).map(head), h('th.c.cut', 'Не изучает'), h('th.cut', 'Примечание'))
					),
					h(
						'tbody',
						section(`Без группы: ${waiting.length}`, waiting),
						year.classes.map(c =>
							section(
								c.name,
								members.filter(m => m.classId === c.classId && !waiting.includes(m))
							)
						)
					),
					foot
				)
			),
			h(
				'p.under',
				members.length
					? 'Один состав служит всем предметам группы. Клавиши '
					: 'Сначала переведите или зачислите учеников. Клавиши ',
				[1, 2, 3].map(n => [h('kbd', n), ' ']),
				'ставят группу и ведут к следующему ученику. ',
				begun < Infinity && [
					`Деление действует с ${dayText(begun)}. `,
					button('Исправить день', () => askDay(part, begun), 'button.link')
				]
			)
		);
		drawCounts(part);
		const undo = back;
		fill(
			bar,
			summary,
			undo.length > 0 && actForm('form', () => save(() => undo), h('button', 'Отменить запись')),
			actForm(
				'form',
				() => save(() => divisionEvents(part, from.day)),
				h('label.line', 'Состав действует с', from.el),
				h('button.go', 'Записать состав')
			)
		);
	}
	function draw() {
		const ofClass = parts.filter(p => p.classIds.includes(shown)),
			near = ofClass.length ? ofClass : parts,
			isClub = shown === CLUB,
			part = isClub
				? undefined
				: parts.find(p => p.groups.some(g => g.group === shown)) || near.find(p => missingIn(year, p).length) || near[0],
			carried = () => (before && !isClub ? parts.flatMap(p => carrying(year, p, before)) : []),
			count = distinct(carried().map(([event]) => event.groupJoined?.pupil)).length;
		fill(title, backToSetup(), !part && h('h1', isClub ? 'Новый кружок' : 'Учебные группы'));
		fill(
			offer,
			count > 0 &&
				actForm(
					'form.card.offer',
					() => save(carried),
					h('p', `Можно оставить в прошлогодних группах: ${pupilCount(count)}.`),
					h('button.go', 'Взять прошлогодние группы')
				)
		);
		shown = (!count && part?.groups[0].group) || shown;
		bar.hidden = list.hidden = !part;
		if (part) drawPart(part);
		else if (isClub) fill(sheet, h('p.card', 'Впишите название кружка, классы и учителя. Учеников вы отметите на следующем шаге.'));
		else
			fill(
				sheet,
				h(
					'p.card',
					'Групп пока нет. ',
					!year.pages.length && !!before?.groups.length && 'Прошлогодние появятся, когда вы запишете нагрузку. ',
					h('a', {href: '#/teaching'}, 'Открыть нагрузку')
				)
			);
		fill(
			list,
			h('div.cap', h('h2', 'Деления школы')),
			h(
				'ul.lines.tight',
				grouped(parts, p => p.division).map(own => divisionLine(own, part))
			)
		);
		drawPanel(isClub ? 'Кружок' : undefined);
	}

	await take(first);
	draw();
	root.append(h('div.desk.workload', title, offer, h('div.two', sheet, h('div.side.slim.stack', list, panel)), bar));
}
