// One-time codes for a whole class, the staff or one person. They come into being on the sheet, to be cut apart.
import {button, chooser, column, fill, fullName, h, join} from '../lib/ui.js';
import {call, newCode, persons} from '../lib/api.js';
import {classes, me, ofDay} from '../lib/me.js';
import {schoolInPath} from '../lib/place.js';
import {bindsNames} from '../lib/proxy.js';
import binding from '../people/binding.js';

const OFFICE = ['ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_SECRETARY', 'ROLE_TECH'];
const WHO_GIVES = 'Администрации школы, даже будущей, код выдаёт директор, а ему самому – администратор района.';
const NOT_DEPUTY = 'Завуч кодов не выдаёт: попросите секретаря или директора.';
const BINDING = 'Для единого входа код не нужен: новый код отменяет привязку.';
const WHERE_TO_BIND = 'Имя привязывают в карточке человека, по кнопке «Код входа».';
const has = (p, ...roles) => p.grants?.some(g => roles.includes(g.role));

// Two people may have one name: then the next way to write it is tried. null: this role may give that person no code.
async function give(p) {
	// Nobody finds the letter Ӏ on a keyboard.
	const full = fullName(p).toLowerCase().replaceAll('ӏ', ''),
		names = [full.split(' ', 2).join(' '), full, ...[2, 3, 4, 5].map(n => `${full} ${n}`)];
	for (const login of new Set(names)) {
		try {
			return {...(await newCode(p.person, login)), name: fullName(p)};
		} catch (error) {
			if (error.rule === 'RULE_ROLE_MAY_NOT') return null;
			if (error.rule !== 'RULE_STANDS_ALREADY') throw error;
		}
	}
	throw Error(`${fullName(p)}: нет свободного имени для входа.`);
}
const slip = c =>
	h(
		'div.slip',
		h('b', c.name),
		h('dl', Object.entries({Адрес: location.host + (schoolInPath && `/s/${schoolInPath}`), 'Имя для входа': c.login, Код: h('b.code', c.code)}), ([what, value]) => [
			h('dt', what),
			h('dd', value)
		]),
		h('small', 'Код на один вход, действует 30 дней. Потом придумайте свой пароль.')
	);

export default async function codes(root, person, ...rest) {
	if (person === 'cards') return (await import('../cards/screen.js')).default(root, ...rest);
	// The address may name several persons, with commas.
	const named = person && (await Promise.all(person.split(',').map(async id => (await call('GetPerson', {person: id})).person))),
		one = named?.length === 1,
		list = h('ul.many'),
		act = h('div.act'),
		slips = h('div.slips', {hidden: true}),
		groups = [...classes().map(([id, name]) => [id, `${name}, ученики и родители`]), ['', 'Сотрудники']],
		who = chooser('Кому', groups, null, draw);
	const chosen = () => [...list.querySelectorAll(':checked')].map(x => x.who);
	const tell = () =>
		fill(
			act,
			h(bindsNames() ? 'button' : 'button.go', {onclick: () => make(true), disabled: !chosen().length}, 'Напечатать коды'),
			h('button', {onclick: () => make(false), disabled: !chosen().length}, 'Показать на экране'),
			!one && !bindsNames() && button('Отметить всех без пароля', tickAll),
			h('output', `Листков: ${chosen().length}. Прежние коды и пароли отмеченных людей перестанут действовать.`)
		);
	// Who has no password may still have a sheet at home: so nobody is ticked beforehand.
	function tickAll() {
		for (const x of list.querySelectorAll('input')) x.checked ||= !x.who.hasPassword;
		tell();
	}
	async function draw() {
		const group = who.value,
			asked = group ? [{classId: group}] : ['ROLE_SUBJECT_TEACHER', ...OFFICE].map(role => ({role})),
			found = named || (await Promise.all(asked.map(whom => persons({...whom, ...ofDay()})))).flat(),
			// Nobody gives himself a code: the own password is changed with the old one.
			all = [...new Map(found.map(p => [p.person, p])).values()].filter(p => p.person !== me.person && !p.nameState);
		// Others were chosen meanwhile.
		if (group !== who.value) return;
		fill(
			list,
			all.filter(
				p => named || (who.value ? has(p, 'ROLE_PUPIL', 'ROLE_GUARDIAN') : me.role === 'ROLE_HEAD' || !has(p, ...OFFICE))
			),
			p => {
				const tick = h('input', {type: 'checkbox', checked: one, onchange: tell});
				tick.who = p;
				const more = [has(p, 'ROLE_GUARDIAN') && 'родитель', p.hasPassword && 'уже входит'];
				return h('li', h('label', tick, ' ', fullName(p), h('span.dim', ' ', join(more))));
			}
		);
		tell();
	}
	// On paper nobody who looks at the screen sees a code. On the telephone it is read aloud from there.
	async function make(onPaper) {
		const people = chosen(),
			made = [],
			refused = [];
		let error = '';
		try {
			for (const p of people) {
				fill(act, h('output', `Готово ${made.length} из ${people.length}`));
				const given = await give(p);
				if (given) made.push(given);
				else refused.push(fullName(p));
			}
		} catch (failure) {
			error = failure.message;
		}
		if (refused.length)
			error = `Без кода: ${join(refused)}. ${me.role === 'ROLE_DEPUTY' ? NOT_DEPUTY : WHO_GIVES} ${error}`;
		fill(slips, made, slip);
		const see = button('', () => show(slips.hidden)),
			show = is => {
				slips.hidden = !is;
				fill(see, is ? 'Скрыть' : 'Показать на экране');
			};
		show(!onPaper);
		fill(
			act,
			made.length > 0 && [button(onPaper ? 'Напечатать ещё раз' : 'Напечатать', () => print()), see],
			h('output', error ? h('span.bad', error) : 'Листки есть, пока открыта эта страница.')
		);
		if (onPaper && made.length) print();
	}
	const cards = me.role === 'ROLE_HEAD' && me.level >= 11 && h('a', {href: join(['#/codes/cards', one && person], '/')}, 'Защита входа');
	const warning = bindsNames() && h('p', BINDING, ' ', !one && WHERE_TO_BIND),
		bind = bindsNames() && one && person !== me.person && binding(person, fullName(named[0]), me.role === 'ROLE_DEPUTY' ? NOT_DEPUTY : WHO_GIVES);
	column(root, 'Коды входа', bind, (!named || cards) && h('div.tools', !named && who, cards), warning, act, list, slips);
	return draw();
}
