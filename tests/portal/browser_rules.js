// Gives the cases of browser_rules.json to the portal's scripts. The argument is a folder with those scripts.
const assert = require('node:assert/strict');
const path = require('node:path');
const {pathToFileURL} = require('node:url');
const cases = require('./browser_rules.json');

globalThis.location = {pathname: '/'};
const load = name => import(pathToFileURL(path.join(process.argv[2], 'lib', name)));
const PUPIL = '41';
const QUARTER = {period: '101', firstDay: 20261105, lastDay: 20261230};
let passed = 0,
	failed = 0;

function check(name, got, wanted) {
	try {
		assert.deepEqual(got, wanted);
		passed++;
	} catch (error) {
		console.log(`${name}: ${error.message}`);
		failed++;
	}
}

// The scripts read the school as they do from a portal. The test in C proves that a node answers with these policies.
async function openSchool({events = [], policies = []}) {
	const answer = {
		facts: [{schoolRegistered: {utcOffsetMinutes: 180}}, {schoolYearOpened: cases.year}, ...events].map(event => ({event, ref: {}})),
		policies: [{policy: cases.regulation}, ...policies]
	};
	globalThis.fetch = async address => new Response(JSON.stringify(address.endsWith('/GetSchool') ? answer : {}));
	await (await load('me.js')).refresh();
}

async function checkLimits() {
	const {markLimit, lessonLimit} = await load('limits.js'),
		moment = text => Date.parse(`${text}+03:00`);
	for (const each of cases.limits) {
		await openSchool(each);
		for (const {day, marks, rest} of each.lessons)
			check(`${each.name}, ${day}`, [markLimit(day), lessonLimit(day)], [moment(marks), moment(rest)]);
	}
}

// An answer of GetPage without results, so that the browser has to compute the mean. Each mark is for a work of its own.
function pageOf({marks, brought = []}) {
	const markOf = ({markKind = 'MARK_KIND_NUMBER', number}) => ({markKind, number}),
		lesson = {
			day: 20261123,
			works: marks.map(({weight}, i) => ({work: `${i + 1}`, weight})),
			marks: marks.map((each, i) => ({pupil: PUPIL, work: `${i + 1}`, mark: markOf(each), weight: each.weight}))
		};
	return {
		pupils: [{person: PUPIL, brought: brought.map(each => ({period: QUARTER.period, mark: markOf(each)}))}],
		lessons: [lesson],
		results: []
	};
}

async function checkMeans() {
	const {makeBook} = await load('book.js'),
		{mean, isShort} = await load('book_means.js');
	await openSchool({});
	for (const each of cases.means) {
		const book = makeBook(pageOf(each), {period: QUARTER});
		check(each.name, [mean(book, 0), isShort(book, 0)], [each.mean, each.tooFew]);
	}
}

async function checkHalfYears() {
	const {makeBook} = await load('book.js'),
		{mean, isShort} = await load('book_means.js'),
		{earlierQuarter, skipsMark} = await load('mean.js'),
		{school} = await load('me.js'),
		quarters = [1, 2, 3, 4].map(number => ({period: `${number}`, periodKind: 'PERIOD_KIND_QUARTER', number, firstDay: number})),
		lists = [[5, ['8']], [5, ['7']], [6, ['8']]].map(([grade, subjects]) => ({halfYearMarksSet: {grade, subjects}}));
	await openSchool({events: [...quarters.map(periodDefined => ({periodDefined})), ...lists]});
	const ofSubject = subject => school.periods.map(p => [skipsMark(p, 5, subject), earlierQuarter(p, 5, subject)?.number]);
	check('a half-year has two quarters', ofSubject('7'), [[true, undefined], [false, 1], [true, undefined], [false, 3]]);
	check('the newest list of the grade applies', ofSubject('8'), Array(4).fill([false, undefined]));
	const earlier = {period: QUARTER, answer: pageOf({marks: [{number: 2, weight: 2}], brought: [{number: 3}]})},
		page = () => pageOf({marks: [{number: 5}]}),
		book = makeBook(page(), {period: {...QUARTER, period: '102'}, earlier});
	check('the mean covers both', [mean(book, 0), isShort(book, 0)], [300, false]);
	check('the first needs no number of marks', isShort(makeBook(page(), {period: QUARTER, isSkipped: true}), 0), false);
}

async function checkStages() {
	const {holidaysBetween, termsOfStages} = await load('../setup/stages.js'),
		days = {
			QUARTER: [[20260901, 20261027], [20261030, 20261230]],
			TRIMESTER: [[20260901, 20261028], [20261031, 20270213]],
			HALF_YEAR: [[20260901, 20261230], [20270101, 20270526]]
		},
		gradesOf = kinds => termsOfStages(kinds, days).flatMap(term => (term.number === 1 ? `${term.firstGrade}-${term.lastGrade}` : []));
	check('neighbouring stages share their periods', gradesOf(['QUARTER', 'QUARTER', 'HALF_YEAR']), ['1-9', '10-11']);
	check('others do not', gradesOf(['QUARTER', 'TRIMESTER', 'QUARTER']), ['1-4', '5-9', '10-11']);
	const holidays = holidaysBetween(termsOfStages(['QUARTER', 'TRIMESTER', 'HALF_YEAR'], days), 5).sort((a, b) => a.day - b.day);
	check('each stage rests between its own periods, and half-years with the nearest stage', holidays, [
		{day: 20261028, grades: [1, 2, 3, 4]},
		{day: 20261029},
		{day: 20261030, grades: [5, 6, 7, 8, 9, 10, 11]},
		{day: 20261231}
	]);
}

async function checkBells() {
	const {bellsOf, shiftOn} = await load('bells.js'),
		klass = {classId: '110', grade: 5};
	for (const each of cases.bells) {
		await openSchool(each);
		for (const {day, shift, fromMinute} of each.days)
			check(`${each.name}, ${day}`, [shiftOn(klass, day), bellsOf(klass, day)?.bells[0].fromMinute], [shift, fromMinute]);
	}
}

// Each case has two hours on Mondays. The browser gets both as drafts, and the node as its timetable.
async function checkClashes() {
	const {clashes, lessonAt} = await load('../timetable/clashes.js'),
		WORDS = {PUPILS: /^У учеников/, ROOM: /^Кабинет/, TEACHER: /ведёт урок/},
		classes = ['110', '111'].map(classId => ({classFormed: {classId, year: cases.year.year, grade: 5}})),
		said = (kind, key, id) => cases.clashingPages.find(event => event[kind]?.[key] === id)[kind];
	function draftOf({page, hours: [hour]}) {
		const {classId, subject} = said('pageOpened', 'page', page),
			{subjectKind} = said('subjectDefined', 'subject', subject);
		return {...lessonAt({page, classId, classIds: [classId], subjectKind}, 20261123, hour.slot), ...hour};
	}
	for (const each of cases.clashes) {
		await openSchool({events: [...classes, ...cases.clashingPages, ...each.events]});
		const [a, b] = each.events.flatMap(event => event.timetableSet || []).map(draftOf),
			texts = clashes({names: new Map()}, a, [b], l => [said('teachingAssigned', 'page', l.page.page).teacher]),
			kinds = Object.keys(WORDS).filter(kind => texts.some(text => WORDS[kind].test(text)));
		check(each.name, kinds, each.twice);
	}
}

async function checkGaps() {
	const {withEntries} = await load('gaps.js'),
		gaps = ['1', '2'].map(work => ({gapKind: 'GAP_KIND_MARKS', work, pupils: 3})),
		left = state => withEntries([{gaps}], [{state, events: [{writtenWorkChecked: {work: '1'}}]}], [])[0].gaps;
	check('the end of checking closes the gap of its work while it is on its way', left('waiting'), [gaps[1]]);
	check('a refused one closes nothing', left('refused'), gaps);
}

async function checkStandings() {
	const {standingsByIds} = await load('standings.js'),
		LARGE = String(2n ** 63n),
		pupils = [{person: '8', toDay: 20261201}, {person: '9'}, {person: LARGE}].map(pupil => ({...pupil, name: 'Исаев'})),
		answer = {pupils, pages: [{subject: '7', subjectName: 'Химия'}]},
		rows = [
			{'№': 1, Ученик: 'Исаев', Итог: 'есть н/а', Предмет: 'Химия', Отметка: 'н/а'},
			{'№': 2, Ученик: 'Исаев', Итог: 'на «5»', Предмет: 'Химия', Отметка: 5}
		];
	check('pupils of the same name get their own standings', standingsByIds(rows, answer), {
		[LARGE]: {standing: 'есть н/а', looks: {7: 'fail'}},
		9: {standing: 'на «5»', looks: {}}
	});
	check('or none, if the report lacks one of them', standingsByIds(rows.slice(1), answer), {});
}

async function checkTakingBack() {
	const {takeDaysBack} = await load('../timetable/take_back.js'),
		{moment, setServerTime} = await load('dates.js'),
		fact = (number, event) => ({ref: {entryId: 'a', event: number}, event: {day: 20261123, ...event}}),
		one = (number, slot) => fact(number, {substitutionSet: {page: '1', slot, fromDay: 20261123, toDay: 20261123}}),
		room = (number, slot) => fact(number, {lessonRoomSet: {page: '1', slot}}),
		endless = fact(5, {substitutionSet: {fromDay: 20261120}}),
		lesson = (fromMinute, change) => ({day: 20261123, fromMinute, toMinute: fromMinute + 40, changes: [change.ref]}),
		said = ({entryVoided, replaces, substitutionSet: set}) =>
			entryVoided ? `void ${entryVoided.ref.event}` : `${replaces ? 'correct' : 'add'} ${set.fromDay}-${set.toDay}`,
		taken = (changes, lessons) =>
			takeDaysBack(changes, [{fromDay: 20261123, toDay: 20261125}], lessons).flatMap(x => x.events.map(said));
	setServerTime(moment(20261123, 520));
	check(
		'a lesson that has begun keeps its substitute and its room',
		taken([one(1, 1), room(2, 1), one(3, 2), room(4, 2)], [lesson(510, one(1, 1)), lesson(560, one(3, 2))]),
		['void 3', 'void 4']
	);
	check('a long substitution loses only the days', taken([endless], []), ['correct 20261120-20261122', 'add 20261126-0']);
	check('but not one with a lesson that has begun', taken([endless], [lesson(510, endless)])[0], 'correct 20261120-20261123');
}

async function main() {
	globalThis.addEventListener = () => {};
	await checkLimits();
	await checkMeans();
	await checkHalfYears();
	await checkStages();
	await checkBells();
	await checkClashes();
	await checkGaps();
	await checkStandings();
	await checkTakingBack();
	console.log(`${passed} passed, ${failed} failed`);
	// The channel between tabs, which the drafts open, would keep Node running.
	process.exit(failed > 0 ? 1 : 0);
}

main();
