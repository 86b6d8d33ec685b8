// People: a list, and beside it the one who is chosen, with family and orders.
import {button, chooser, dayField, fill, fullName, go, h, heads, join, many, small, words} from '../lib/ui.js';
import {dayText, spanText, today} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {about, newNumber} from '../lib/store.js';
import {classes, classesAhead, classOf as schoolClass, isOtherYear, me, ofDay, readYear, ROLE, school, sessionNotice, subjectOf} from '../lib/me.js';
import {form, named, press, shortForm} from '../lib/form.js';
import {hasDays, hasSpans, NO_SPANS, refKey} from '../lib/spans.js';

// GetSchool names the classes of this year. ahead: those of the next one.
let ahead = [];
// The names of the classes of other years, as far as a card has needed them.
const elsewhen = new Map();
async function readClasses(ids) {
	for (const {year, label} of [...school.years].reverse())
		if (ids.some(id => !schoolClass(id).name && !elsewhen.has(id)))
			for (const c of (await readYear(year)).classes) elsewhen.set(c.classId, `${c.name}, ${label}`);
}
const aheadOf = id => ahead.find(c => c.classId === id);
const klass = id => schoolClass(id).name || aheadOf(id)?.name || elsewhen.get(id) || 'класс другого года';
// A year that is over takes nobody any more.
export const takePupils = () => [
	...(ahead.length && school.year.lastDay < today() ? [] : school.classes.filter(c => !aheadOf(c.classId))),
	...ahead
];
// Whoever chooses a class of the next year means its first day.
export function followClass(klass, from, first = from.day) {
	let was = first;
	const follow = () => {
		const day = aheadOf(klass.value)?.firstDay || first;
		if (day !== was) from.set((was = day));
	};
	klass.addEventListener('change', follow);
	follow();
}
export const classOf = p => p.grants?.find(g => g.role === 'ROLE_PUPIL')?.classId || '';
export const what = p =>
	classOf(p) ? `ученик, ${klass(classOf(p))}` : [...new Set((p.grants || []).map(g => ROLE[g.role]))].join(', ') || 'без роли';
const subject = ({subject}) => subjectOf(subject).name;
// What is decided about a person, as the card says it.
const ORDER = {
	pupilEnrolled: o => `Зачисление в ${klass(o.classId)}`,
	pupilMoved: o => `Перевод ${klass(o.fromClass)} → ${klass(o.toClass)}`,
	pupilLeft: o => `Выбытие из ${klass(o.classId)}`,
	individualPlanSet: () => 'Обучение на дому',
	exemptionSet: () => 'Освобождение',
	marksBrought: o => join(['Из другой школы', school.periods.find(p => p.period === o.period)?.name]),
	earlierMarksCopied: () => 'Отметки прошлых лет',
	roleGranted: o => ROLE[o.role],
	actingHeadAppointed: () => 'и. о. директора'
};

const isOfSubject = kind => /Plan|exemption/.test(kind);
// Who ends or takes back what. Orders are the whole office's, and the founder alone dismisses a head.
const isMine = (kind, {role}) =>
	role !== 'ROLE_HEAD' &&
	(/^role|^acting/.test(kind)
		? /HEAD/
		: isOfSubject(kind)
			? /HEAD|DEPUTY/
			: kind === 'marksBrought' && me.level < 12
				? /SECR/
				: /./
	).test(me.role);
export const ENROLLED = 'В журналах класса это видно сразу. В учебные группы записывает завуч.';
const born = text => text && text.split('-').reverse().join('.');

// Two may have one name: the children say who it is.
export async function told(p) {
	const of = (p.grants || []).filter(g => +g.pupil).map(g => call('GetPerson', {person: g.pupil})),
		kids = (await Promise.all(of)).map(k => `${fullName(k.person)}, ${klass(classOf(k.person))}`);
	return `${fullName(p)} (${join(kids, '; ') || what(p)})`;
}

export {named};

// What a post or a role ends with. All else that has a last day is said anew.
const ENDS = {teachingAssigned: 'teachingEnded', classTeacherAssigned: 'classTeacherEnded', roleGranted: 'roleRevoked'};
const kindOf = fact => Object.keys(fact.event).at(-1);
// The class that a pupil leaves by this fact.
const endOf = ({pupilMoved, pupilLeft}) => pupilMoved?.fromClass || pupilLeft?.classId;
// The event after which a fact of GetPerson holds until this day. What would have no day at all is taken back.
export function ending({ref, event, parts, partStates}, lastDay) {
	const kind = kindOf({event}),
		{fromDay = 0, toDay, documentPart, ...of} = event[kind];
	if (!lastDay || lastDay < fromDay) return {day: event.day, entryVoided: {ref, reason: 'CORRECTION_REASON_SLIP'}};
	if (ENDS[kind]) return {[ENDS[kind]]: {...of, lastDay}};
	const paper = documentPart && !partStates ? about(of.pupil, parts[documentPart - 1]) : undefined;
	return {day: event.day, replaces: ref, [kind]: {...of, fromDay, toDay: lastDay, documentPart: paper}};
}

export default async function people(root, id) {
	ahead = await classesAhead();
	let open = null,
		turn = 0,
		timer = 0;
	const rows = h('tbody'),
		count = h('output.dim'),
		panel = h('aside.panel', {'aria-label': 'Человек'}),
		sheet = h('div.sheet.office');
	const q = h('input', {
		type: 'search',
		'aria-label': 'Имя',
		placeholder: 'Фамилия, имя',
		oninput: () => {
			clearTimeout(timer);
			timer = setTimeout(list, 150);
		},
		onkeydown: e => e.key === 'Enter' && rows.querySelector('button')?.click()
	});
	const group = chooser('Класс', [['0', 'Вся школа'], ...classes()], '0', list),
		renaming = small('Переименовать класс', renameClass);

	async function list() {
		renaming.hidden = !+group.value || me.role === 'ROLE_SECRETARY';
		const mine = ++turn,
			surname = q.value.trim(),
			answer = await call('ListPersons', {surname, classId: group.value, limit: 100, ...ofDay()});
		if (mine !== turn) return;
		const found = answer.persons || [],
			isElsewhere = !found.length && surname && +group.value,
			others = isElsewhere ? (await call('ListPersons', {surname, limit: 100, ...ofDay()})).persons || [] : [];
		await readClasses([...found, ...others].map(classOf).filter(Boolean));
		if (mine !== turn) return;
		const add = small('Добавить', () => create(surname)),
			line = (...text) => h('tr', h('td', {colspan: 2}, text)),
			row = p =>
				h(
					'tr',
					{class: p.person === open && 'here', 'data-person': p.person, onclick: () => card(p.person)},
					h('th', h('button', fullName(p))),
					h('td', what(p))
				);
		fill(count, answer.nextToken ? `первые ${found.length}` : many(found.length, 'человек', 'человека', 'человек'));
		if (others.length) fill(rows, line(`В ${klass(group.value)} нет, есть в школе:`), others.map(row));
		else fill(rows, found.map(row), !found.length && line(`Никого с именем «${surname}» нет. `, add));
	}
	const show = (...kids) => {
		fill(
			panel,
			h('section', h('button.quiet.small.phone', {onclick: () => sheet.classList.remove('open')}, '‹ К списку'), kids)
		);
		sheet.classList.add('open');
		panel.scrollTop = 0;
	};
	const recorded = then => () => {
		list().catch(() => {});
		return then();
	};
	// What can be done with the person, or in its place the form for one of these.
	const act = h('div.acts');
	let showActs = null;
	const ask = (p, go, more) => fill(act, form({title: go, go, then: recorded(() => card(p.person)), back: showActs, ...more}));

	const mending = {
		put(...kids) {
			fill(act, kids);
			act.scrollIntoView({block: 'nearest'});
			act.querySelector('input')?.focus();
		},
		back: () => showActs(),
		open: (person, note) => recorded(() => card(person, note))(),
		close(note) {
			open = null;
			recorded(() => show(h('p', {role: 'status'}, note)))();
		}
	};
	const double = (p, other) =>
		h(
			'li',
			join([fullName(other), other.birthDate && `${born(other.birthDate)} г. р.`]),
			`, ${dayText(other.merge.event.day)} `,
			me.role === 'ROLE_HEAD' && small('Разъединить', async () => (await import('./merge.js')).unmerge(p, other, mending))
		);
	async function renameClass() {
		const id = group.value,
			repair = await import('./repair.js');
		const then = () => {
			for (const option of group.options) if (option.value === id) option.text = klass(id);
			mending.close(`Класс теперь называется ${klass(id)}.`);
		};
		show(h('h2', `Класс ${klass(id)}`), repair.renameClass(id, then));
		panel.querySelector('input').focus();
	}

	async function card(person, note) {
		open = person;
		const [answer, {deeds, emptyPagesForm}, {repairs}, {dismissalText, staffActs}] = await Promise.all([
				call('GetPerson', {person}),
				import('./deeds.js'),
				import('./repair.js'),
				import('../staff/dismissal.js')
			]),
			{person: p, stays = [], posts = []} = answer,
			inClasses = stays.filter(s => s.classId && hasDays(s)),
			facts = (answer.facts || []).map(f => ({...f, ...f.event}));
		if (!hasSpans(answer)) return show(h('h2', fullName(p)), h('p.warn', NO_SPANS));
		// An old link may name a card that was merged into another.
		if (p.person !== person && open === person) return card(p.person, note);
		// The links of this person, by the other one's id: the newest event holds.
		const links = new Map();
		for (const {guardianLinked, guardianUnlinked} of facts) {
			const link = guardianLinked || guardianUnlinked;
			if (link) links[guardianLinked ? 'set' : 'delete'](link.guardian === person ? link.pupil : link.guardian, link);
		}
		const kin = await Promise.all([...links.keys()].map(x => call('GetPerson', {person: x}))),
			isPupil = !!classOf(p),
			isChild = isPupil || [...links.values()].some(l => l.pupil === person);
		const {told} = facts.some(f => f.marksBrought) ? await import('./brought.js') : {};
		await readClasses(stays.flatMap(s => s.classId || []));
		// Somebody else was chosen meanwhile.
		if (open !== person) return;
		// One entry may say the same of many subjects, and ends as a whole.
		const orders = {},
			spans = new Map([...stays, ...posts].map(s => [refKey(s.begunBy), s]));
		for (const f of facts) {
			const kind = kindOf(f),
				{fromDay = 0} = f[kind],
				span = spans.get(refKey(f.ref)) || f[kind];
			// An order about a class stays on the card after the stay has ended.
			f.until = (kind !== 'pupilEnrolled' && kind !== 'pupilMoved' && span.toDay) || Infinity;
			f.isForestalled = kind === 'pupilMoved' && !hasDays(span);
			// A plan or an exemption that is over still shapes the pages of its year, and may have been a mistake.
			const isShown = f.until >= today() || (isOfSubject(kind) && f.until >= school.year?.firstDay);
			if (ORDER[kind] && f.until >= fromDay && isShown)
				(orders[kind + f.ref.entryId + (f[kind].period || '')] ||= []).push(f);
		}
		const line = list => {
			const [f] = list,
				kind = kindOf(f),
				of = f[kind],
				say = kind === 'marksBrought' ? told : subject,
				name = join([ORDER[kind](of), join([...new Set(list.map(x => say(x[kind])))])], ': '),
				lasts = ('fromDay' in of || of.role) && f.until >= today(),
				fields = lasts ? {'Последний день': dayField(today())} : {},
				build = day => [name, ...list.map(x => ending(x, day))];
			// The journal keeps an order while a later one rests on it, but its refusal does not say which.
			const at = of.toClass || of.classId,
				next =
					kind === 'pupilLeft'
						? facts.find(x => x.pupilEnrolled && x.day > f.day)
						: facts.slice(facts.indexOf(f) + 1).find(x => at && endOf(x) === at),
				first = next && `Сначала удалите запись «${ORDER[kindOf(next)](next[kindOf(next)])}».`;
			const then = recorded(async () => {
				const pages = kind === 'individualPlanSet' && (await emptyPagesForm(person));
				await card(person);
				if (pages && open === person) ask(p, 'Удалить', pages);
			});
			const remove = () =>
				first
					? fill(act, h('p', first), button('Понятно', showActs))
					: ask(p, 'Удалить', {title: `Удалить запись «${name}»?`, build, then, no: 'Не удалять'});
			return h(
				'li',
				h('b', name),
				`, ${f.until < Infinity ? spanText(of.fromDay, f.until) : dayText(of.fromDay || f.day)} `,
				f.isForestalled && h('span.dim', 'не состоялся '),
				isMine(kind, of) && [
					lasts && [small('Завершить', () => ask(p, 'Завершить', {kids: h('p', name), fields, build})), ' '],
					(!lasts || isOfSubject(kind)) && small('Удалить', remove)
				],
				h('small', of.orderNumber || f.parts?.[of.documentPart - 1])
			);
		};
		const made = Object.values(orders).map(line).reverse(),
			moved = Math.max(...facts.map(f => (f.pupilMoved ? f.day : 0))),
			left = school.of('groupFormed').filter(g => stays.some(s => s.group === g.group && !s.toDay && s.fromDay < moved));
		const unlink = k => {
			const {guardian, pupil} = links.get(k.person),
				build = () => ['Родитель', {guardianUnlinked: {guardian, pupil}}];
			ask(p, 'Убрать', {title: `Убрать: ${fullName(k)}`, kids: h('p', 'Родитель не увидит дневник этого ребёнка.'), build});
		};
		showActs = () =>
			fill(
				act,
				deeds(p, inClasses).map(
					([may, title, fields, build, then]) =>
						may &&
						button(title, async () =>
							ask(p, title, {
								fields: await fields(),
								kids: then && h('p.then', then),
								build: async (...said) => [`${title}: ${fullName(p)}`, ...[await build(...said)].flat()]
							})
						)
				),
				isPupil &&
					me.role === 'ROLE_SECRETARY' &&
					button('Отметки из другой школы', async () => {
						const {sheet: marks} = await import('./brought.js');
						ask(p, 'Отметки из другой школы', await marks(person, schoolClass(classOf(p))));
					}),
				inClasses.length > 0 &&
					me.role === 'ROLE_SECRETARY' &&
					button('Отметки из файла', async () => {
						const {default: arrival} = await import('../finals/arrival.js');
						ask(p, 'Отметки из файла', arrival(p, facts, inClasses.at(-1).classId));
					}),
				staffActs(p, {then: recorded(() => card(person)), back: showActs}).map(([name, make]) =>
					button(name, () => mending.put(make()))
				),
				person !== me.person && !p.nameState && button('Код входа', () => go('codes', person)),
				me.role === 'ROLE_HEAD' && me.level >= 10 && button('Выписка и удаление', () => go('requests', 'person', person)),
				h('h3.whole', 'Если в карточке ошибка'),
				repairs(p, mending, me.level, !isChild && kin.length > 0)
			);
		showActs();
		show(
			h('h2', fullName(p)),
			note && h('p.warn', note),
			h('p.dim', isOtherYear() && 'Сегодня: ', join([what(p), p.birthDate && `${born(p.birthDate)} г. р.`, p.phone])),
			p.dismissal &&
				h('p', `${dismissalText(p)}. `, me.role !== 'ROLE_SECRETARY' && h('a', {href: '#/staff'}, 'Страницы без учителя')),
			(isChild || kin.length > 0) && [
				h('h3', isChild ? 'Родители' : 'Дети'),
				h('ul.kin', kin, ({person: k}) => {
					const name = button(fullName(k), () => card(k.person), 'button.quiet');
					return h(
						'li',
						name,
						links.get(k.person).restricted ? h('span.warn', 'дневник закрыт ') : ' ',
						small('Убрать', () => unlink(k)),
						k.phone && h('div', k.phone)
					);
				})
			],
			isChild && parent(p),
			made.length > 0 && [h('h3', 'Приказы'), h('ul.moves', made)],
			p.merged && [h('h3', 'Объединена с карточками'), h('ul.moves', p.merged, other => double(p, other))],
			left.length > 0 &&
				h(
					'p',
					`После перевода остаётся в учебных группах: ${left.map(g => g.name).join('; ')}. `,
					me.role === 'ROLE_SECRETARY' ? 'Состав групп меняет завуч.' : h('a', {href: `#/groups/${classOf(p)}`}, 'Изменить')
				),
			act
		);
		for (const row of rows.children) row.classList.toggle('here', row.dataset.person === person);
	}
	// A parent is one person, however many children.
	function parent(p) {
		const input = words(200, {'aria-label': 'Добавить родителя', placeholder: 'Фамилия Имя Отчество родителя'}),
			known = h('ul.kin'),
			then = recorded(() => card(p.person));
		const link = (guardian, ...made) => [
			'Родитель',
			...made,
			{guardianLinked: {guardian, pupil: p.person, guardianKind: 'GUARDIAN_KIND_PARENT'}}
		];
		const add = () => {
			const person = newNumber();
			return link(person, {personRegistered: named(person, input.value)});
		};
		const offer = (text, go, build) => h('li', text, press(go, build, then));
		const build = async () => {
			const found = (await persons({surname: input.value.trim()})).filter(x => !classOf(x)).slice(0, 9);
			if (!found.length) return add();
			const offers = found.map(async x => offer(await told(x), 'Выбрать', () => link(x.person)));
			fill(known, await Promise.all(offers), offer('Этого человека здесь нет.', 'Записать нового', add));
			throw Error('В школе уже есть такие люди. Кто это?');
		};
		return [shortForm('form.add', build, then, input, h('button', 'Добавить')), known];
	}
	async function create(name) {
		open = null;
		const {newPerson} = await import('./newcomers.js');
		const then = (person, classId) => {
			group.value = schoolClass(classId).name ? classId : '0';
			list().catch(() => {});
			const next = +classId ? ENROLLED : 'Учителей назначают в разделе «Школа», завуча и секретаря – директор.';
			return card(person, next);
		};
		show(h('h2', 'Новый человек'), newPerson(then, +group.value && group.value, name, classes(takePupils())));
		panel.querySelector('input').focus();
	}
	fill(panel, h('section', h('p.dim', 'Выберите человека.')));
	fill(
		sheet,
		h(
			'div.left',
			h(
				'div.find',
				q,
				group,
				count,
				renaming,
				button('Новый человек', () => create()),
				me.role !== 'ROLE_SECRETARY' && button('Сотрудники', () => go('staff')),
				button('Загрузить список', () => (+group.value ? go('load', 'pupils', group.value) : go('load')))
			),
			h('div.over-y', {tabindex: 0, role: 'region', 'aria-label': 'Люди'}, h('table.list', heads('Имя', 'Кто'), rows))
		),
		panel
	);
	root.append(h('h1.sr', 'Люди'), me.role === 'ROLE_SECRETARY' ? sessionNotice(() => import('../sessions/notice.js')) : '', sheet);
	await list();
	if (id) await card(id);
	else if (!matchMedia('(pointer: coarse)').matches) q.focus();
}
