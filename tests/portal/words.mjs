// The portal's modules follow the tables of proto/words/. Some cases change a row first, as a developer would.
import assert from 'node:assert/strict';

// The modules listen for the network when they load.
Object.assign(globalThis, {addEventListener() {}, localStorage: {}, location: {pathname: '/'}});
/** @param {string} name */
const load = name => import(`${process.argv[2]}/${name}.js`);

const words = await load('words');
const TEN = {value: 'SCALE_TEN', word: '10 баллов', lowest: 1, highest: 10, far: 100, fair: 350, good: 650, top: 850};
words.WORK_KIND.WORK_KIND_TEST.name = 'Проверочная работа';
const [marks, book, dates, {readSubject}] = await Promise.all(['marks', 'book', 'dates', 'subject_line'].map(load));
const five = marks.scaleOf({scale: 'SCALE_FIVE'}),
	pass = marks.scaleOf({scale: 'SCALE_PASS'});

/** @type {Record<string, () => void>} */
const cases = {
	'dates have their month and weekday'() {
		assert.equal(dates.dayText(20261217), '17\u00a0декабря');
		assert.equal(dates.shortDay(20260104), 'вс\u00a04\u00a0янв');
		assert.equal(dates.WEEKDAY[dates.weekday(20260105)], 'Понедельник');
	},
	'each sign stands for one thing, and is read back as it'() {
		const all = Object.values({...words.MARK_KIND, ...words.ATTENDANCE_CODE});
		assert.equal(Object.keys(marks.WORDS).length, all.length);
		for (const markKind of Object.keys(words.MARK_KIND)) assert.deepEqual(marks.markOf(marks.markText({markKind})), {markKind});
		assert.equal(marks.spelled(`4/${marks.DEBT}`), '4/долг');
		assert.equal(marks.spelled(marks.NOT_ASSESSED), 'н/а');
	},
	'a teacher can choose every kind of work, and homework by «Сдать фото»'() {
		const offered = [...book.WORKS.map((/** @type {string[]} */ work) => work[0]), book.HOMEWORK];
		assert.deepEqual(offered.sort(), Object.keys(words.WORK_KIND).sort());
	},
	'a reworded kind of work is still recognised by its recorded name'() {
		for (const text of ['Проверочная работа', 'Контрольная работа']) {
			assert.equal(book.nameOf({workKind: 'WORK_KIND_TEST', title: text}), 'Проверочная работа');
		}
		assert.equal(book.nameOf({workKind: 'WORK_KIND_TEST', title: 'Дроби'}), 'Проверочная работа: Дроби');
	},
	'the five-point scale has its numbers and thresholds'() {
		assert.deepEqual([marks.numbersOf(five), marks.numbersOf(pass)], [['2', '3', '4', '5'], []]);
		assert.deepEqual([five.far, five.hasPass, pass.hasPass, marks.scaleOf({})], [60, false, true, five]);
		assert.deepEqual(
			[249, 250, 349, 350, 449, 450].map(mean => marks.rankOf(mean, five)),
			[marks.FAILING, marks.FAIR, marks.FAIR, marks.GOOD, marks.GOOD, marks.TOP]
		);
		assert.equal(marks.lengthened('2', 0, '5', five), '');
	},
	'the office chooses a scale by its word'() {
		assert.deepEqual(readSubject('Проект, Зачет'), {name: 'Проект', scale: 'SCALE_PASS'});
		assert.deepEqual(readSubject('Мир, труд,зачёт'), {name: 'Мир, труд', scale: 'SCALE_PASS'});
		assert.deepEqual(readSubject('Мир, труд'), {name: 'Мир, труд', scale: 'SCALE_FIVE'});
	},
	'every mark of every scale can be typed'() {
		for (const scale of words.SCALES) {
			const numbers = marks.numbersOf(scale);
			for (const text of numbers)
				assert.ok(numbers.includes(text[0]), `${scale.value} does not accept the first key of ${text}`);
		}
	},
	'one more row is one more scale'() {
		words.SCALES.unshift(TEN);
		assert.equal(marks.scaleOf({scale: 'SCALE_TEN'}), TEN);
		assert.deepEqual(marks.markOf('10'), {markKind: 'MARK_KIND_NUMBER', number: 10});
		assert.equal(marks.markOf('1.5').markKind, undefined);
		assert.equal(readSubject('Логика, 10 баллов').name, 'Логика');
		assert.equal(marks.rankOf(450, TEN), marks.FAIR);
		assert.equal(marks.lengthened('1/7', 0, '0', TEN), '10/7');
		assert.equal(marks.lengthened('7/1', 1, '0', TEN), '7/10');
		assert.equal(marks.lengthened('7', 0, '8', TEN), '');
	}
};

let failed = 0;
for (const [name, run] of Object.entries(cases)) {
	try {
		run();
	} catch (error) {
		failed++;
		console.log('FAIL', name, error);
	}
}
console.log(`${Object.keys(cases).length - failed} passed, ${failed} failed`);
process.exit(failed ? 1 : 0);
