// One new person. A whole class comes from a list: load.js.
import {choice, dayField, field, fullName, h, words} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {persons} from '../lib/api.js';
import {about, newNumber} from '../lib/store.js';
import {school} from '../lib/me.js';
import {form, named} from '../lib/form.js';
import {followClass, what} from '../people/names.js';

// then(person, class) comes when the person is recorded.
export function newPerson(then, classId, list) {
	const klass = choice([['0', 'Не ученик'], ...list], classId),
		// Parts of a name may have several words: «Асан уулу», «Рашид оглы».
		parts = [words(100), words(100), h('input', {maxlength: 100})],
		born = dayField(0),
		from = dayField(Math.max(today(), school.year?.firstDay || 0)),
		order = h('input', {maxlength: 60, placeholder: '№ 45 от 28.08.2026'}),
		more = h('div', field('С какого дня', from.el), field('Приказ', order)),
		person = newNumber();
	let asked = '';
	followClass(klass, from);
	klass.onchange = () => {
		more.hidden = klass.value === '0';
	};
	klass.onchange();
	const build = async () => {
		const texts = parts.map(x => x.value.trim().replace(/\s+/g, ' ')),
			name = `${texts[0]} ${texts[1]}`;
		if (born.day > today()) throw Error('Эта дата рождения ещё не наступила.');
		// The commonest slip of an office: the same person twice.
		const twins = await persons({surname: name});
		if (twins.length && asked !== name) {
			asked = name;
			throw Error(
				`Уже есть: ${twins.map(p => `${fullName(p)}, ${what(p)}`).join('; ')}. Если это другой человек, нажмите ещё раз.`
			);
		}
		const day = more.hidden ? today() : from.day,
			[surnamePart, givenNamePart, patronymicPart] = texts.map(text => about(person, text));
		return [
			'Новый человек',
			{day, personRegistered: {...named(person, name, born.day), surnamePart, givenNamePart, patronymicPart}},
			...(more.hidden ? [] : [{day, pupilEnrolled: {pupil: person, classId: klass.value, orderNumber: order.value.trim()}}])
		];
	};
	return form({
		kids: [
			['Фамилия', 'Имя', 'Отчество'].map((label, i) => field(label, parts[i])),
			field('Дата рождения', born.el),
			field('Класс', klass),
			more
		],
		build,
		then: () => then(person, klass.value),
		go: 'Добавить'
	});
}
