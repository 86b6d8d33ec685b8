// New people: one, or a whole class from a list.
import {choice, dayField, field, fullName, h} from '../lib/ui.js';
import {parseDay, today} from '../lib/dates.js';
import {persons} from '../lib/api.js';
import {newNumber} from '../lib/store.js';
import {classes, school} from '../lib/me.js';
import {form} from '../lib/form.js';
import {followClass, named, what} from './people.js';

// People as any document has them: a name in a line, or the cells of a table with numbers and birth dates.
function read(text) {
	const seen = new Set();
	return text
		.split('\n')
		.filter(x => x.trim() && !/(^|\s)(ф\.? ?и\.? ?о\.?|фамилия)([\s,]|$)/i.test(x)) // The head of a table.
		.map((line, i) => {
			const [date] = /\d+\.\d+\.\d{4}/.exec(line) || [],
				birth = parseDay(date),
				name = (birth ? line.replace(date, '') : line)
					.replace(/^[\s\d.)]+/, '')
					.trim()
					.replace(/\s+/g, ' ');
			if (!/^[\p{L}-]+( [\p{L}-]+){1,4}$/u.test(name) || seen.has(name))
				throw Error(`Строка ${i + 1}: «${line.trim()}» – нужны фамилия и имя, и каждый один раз`);
			seen.add(name);
			return {person: newNumber(), name, birth};
		});
}
// One person or a whole class. then(people, class) comes when they are recorded.
export function newPeople(then, classId, first = Math.max(today(), school.year?.firstDay || 0), value = '', list = classes()) {
	const klass = choice([['0', 'Не ученик'], ...list], classId),
		text = h('textarea', {rows: 8, required: true, value, placeholder: 'Иванова Мария Петровна'}),
		from = dayField(first),
		order = h('input', {maxlength: 60, placeholder: '№ 45 от 28.08.2026'}),
		more = h('div', field('С какого дня', from.el), field('Приказ', order));
	let all = [],
		asked = '';
	followClass(klass, from);
	klass.onchange = () => {
		more.hidden = klass.value === '0';
	};
	const build = async () => {
		all = read(text.value);
		// The commonest slip of an office: the same person twice.
		const twins = (await Promise.all(all.map(p => persons({surname: p.name})))).flat();
		if (twins.length && asked !== text.value) {
			asked = text.value;
			throw Error(
				`Уже есть: ${twins.map(p => `${fullName(p)}, ${what(p)}`).join('; ')}. Если это другие люди, нажмите ещё раз.`
			);
		}
		const day = more.hidden ? today() : from.day,
			enrolled = {classId: klass.value, orderNumber: order.value.trim()};
		return [
			'Новые люди',
			...all.flatMap(({person, name, birth}) => [
				{day, personRegistered: named(person, name, birth)},
				...(more.hidden ? [] : [{day, pupilEnrolled: {pupil: person, ...enrolled}}])
			])
		];
	};
	return form({
		kids: [field('Класс', klass), field('Человек в строке, или столбцы таблицы: номер, имя, дата рождения.', text), more],
		build,
		then: () => then(all, klass.value),
		go: 'Добавить'
	});
}
