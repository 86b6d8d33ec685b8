// A flat table for each kind of file, to fill in where a school has none. Each is imported without a markup.
import {csv} from '../lib/table.js';
import {button} from '../lib/ui.js';

/** The name of the file, its header and an example. @type {Record<string, string[]>} */
const TEMPLATES = {
	pupils: [
		'Ученики',
		'ФИО|Дата рождения|Класс|Мать|Отец',
		'Образцов Лев Ильич|07.03.2015|5А|Образцова Анна Олеговна|Образцов Илья Петрович'
	],
	staff: ['Сотрудники', 'ФИО|Дата рождения|Должность', 'Примерова Инна Львовна|14.08.1985|учитель'],
	timetable: [
		'Расписание',
		'Класс|День недели|Номер урока|Предмет|Учитель|Кабинет|Группа',
		'5А|Понедельник|1|Математика|Примерова И. Л.|12|'
	],
	groups: ['Группы', 'ФИО|Класс|Группа по английскому', 'Образцов Лев Ильич|5А|1'],
	teaching: ['Нагрузка', 'Учитель|Предмет|Класс|Группа|Часов', 'Примерова Инна Львовна|Математика|5А||5'],
	marks: [
		'Отметки',
		'ФИО|Класс|Предмет|Дата|Период|Оценка|Вес|Вид работы',
		'Образцов Лев Ильич|5А|Математика|08.09||5|2|Контрольная работа',
		'Образцов Лев Ильич|5А|Математика||1 четверть|5||'
	],
	topics: ['КТП', '№|Тема урока|Часы|Дата|Домашнее задание', '1|Натуральные числа|1|02.09|§ 1']
};

/** @param {string} kind */
export function templateOf(kind) {
	const [name, head, ...rows] = TEMPLATES[kind],
		columns = head.split('|').map((title, key) => ({title, key})),
		lines = rows.map(row => row.split('|'));
	return button('Скачать образец таблицы', () => csv(columns, lines, `${name}.csv`), 'button.link');
}
