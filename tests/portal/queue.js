// node queue.js WEB [FIRST LAST]: tests the queue of the portal's scripts in WEB. With seeds, it runs only those lives.
const assert = require('node:assert/strict');
const {Life} = require('./queue_lives.js');
const {World, DAY, PAGE} = require('./queue_world.js');
const silentCases = require('./queue_silence.js');

const [web, first = 1, last = 30] = process.argv.slice(2);
const held = (lesson, topic = '', more = {}) => ({lessonHeld: {lesson, page: PAGE, slot: 3, topic, ...more}});
const mark = (of, pupil, number) => ({markSet: {[of.startsWith('w') ? 'work' : 'lesson']: of, pupil, slot: 1, mark: {number}}});
const homework = (lesson, text, ...files) => ({
	homeworkSet: {lesson, text, dueDay: DAY + 1, attachments: files.map(name => ({name, sha256: name}))}
});
const roll = (lesson, ...pupils) => ({attendanceTaken: {lesson, exceptions: pupils.map(pupil => ({pupil, code: 'ATTENDANCE_CODE_ABSENT'}))}});
const work = (id, lesson, weight = 3) => ({workSet: {work: id, lesson, workKind: 'WORK_KIND_TEST', weight}});
const refTo = (entry, event = 1) => ({entryId: entry.id, event});

/** A tab without a network. arrive() brings it back, and gives the one lesson that the journal has then. */
async function offline() {
	const world = new World(web),
		tab = await world.open();
	await world.run();
	await world.turn('offline');
	async function arrive() {
		await world.run();
		await world.turn('');
		await world.run(1);
		const [lesson, ...more] = world.journal.page().lessons;
		assert.deepEqual(more, []);
		return {...lesson, numbers: lesson?.marks.map(m => `${m.pupil}:${m.mark.number}`).sort(), texts: lesson?.homework.map(x => x.text)};
	}
	return {world, tab, journal: world.journal, arrive};
}
const questions = tab => tab.conflicts().map(({conflict}) => `${conflict.theirText} / ${conflict.myText}`.replace(/\s/g, ' '));

/** One session leaves a mark in the queue, and the next one begins three weeks later. */
async function leftBehind(isOwn) {
	const {world, tab, journal} = await offline();
	journal.record(held('1'));
	tab.write([mark('1', 'a', 5)]);
	await world.run();
	world.close(tab);
	await world.turn('');
	await world.elapse(21 * 864e5);
	const next = await Object.assign(world, {session: '2', isOwn}).open();
	await world.run(2);
	return {world, tab: next, pupils: () => journal.page().lessons[0].marks.map(m => m.pupil)};
}

/** A tab without a network, over the rows that the scripts of a release have stored. */
async function leftByRelease(name, commit = 'd136e7ea') {
	const {world, tab, ...rest} = await offline();
	world.close(tab);
	for (const row of require(`./queue_release_${commit}.json`)[name])
		world.rows.set(row.id, {...row, data: new TextEncoder().encode(JSON.stringify(row.data))});
	return {...rest, tab: await world.open()};
}

const cases = {
	async 'at a shared computer the teacher notices what another session has queued, before it is sent'() {
		const {world, tab, pupils} = await leftBehind(false);
		tab.write([mark('1', 'b', 4)]);
		const other = tab.write([{...held('2', '', {slot: 4}), day: DAY + 1}]);
		await world.run(2);
		assert.deepEqual([pupils(), other.state, tab.says()], [[], 'recorded', 'Проверьте записи прошлого входа: 1']);
		tab.store.adopt(tab.store.foreign());
		await world.run(1);
		assert.deepEqual([pupils(), tab.says()], [['a', 'b'], 'Всё записано']);
	},
	async 'what has waited for 21 days on her own device arrives without a question'() {
		const {tab, pupils} = await leftBehind(true);
		assert.deepEqual([pupils(), tab.says()], [['a'], 'Всё записано']);
	},
	async 'a read receipt waits without being counted'() {
		const {world, tab} = await offline(),
			receipt = tab.write([{messageRead: {ref: {entryId: 'a', event: 1}}}], {page: undefined});
		tab.write([held('1')]);
		await world.run(1);
		assert.deepEqual([receipt.state, tab.status.count(), tab.says()], ['waiting', 1, 'Нет сети. Ждёт 1 запись']);
	},
	async 'a lesson of two devices joins, with its work, its corrections and its personal texts'() {
		const {tab, journal, arrive} = await offline(),
			begun = tab.write([held('1'), mark('1', 'a', 3)], {slot: 3});
		tab.write([{replaces: refTo(begun, 2), ...mark('1', 'a', 4)}]);
		tab.write([work('w1', '1')], {works: []});
		const wrong = tab.write([mark('w1', 'b', 2), mark('w1', 'c', 5)]);
		tab.write([{entryVoided: {ref: refTo(wrong)}}]);
		tab.write([{commentAdded: {lesson: '1', pupil: 'a', textPart: tab.store.about('a', 'Молодец')}}]);
		tab.write([{replaces: refTo(begun), ...held('1', 'Дроби')}, roll('1', 'd'), homework('1', 'Задание на фото', 'доска.jpg')]);
		journal.record(held('2'), work('w2', '2'), mark('w2', 'c', 5), roll('2', 'd'), homework('2', '№ 5'));
		const {numbers, works, topic, comments, homework: given} = await arrive();
		assert.deepEqual([numbers, works.length, topic, comments[0].text], [['a:4', 'c:5'], 1, 'Дроби', 'Молодец']);
		assert.deepEqual(given.map(x => [x.text, x.attachments[0].name]), [['№ 5', 'доска.jpg']]);
		assert.equal(tab.says(), 'Всё записано');
	},
	async 'a topic that only the plan has offered gives way, and a work beside one that she saw stays her own'() {
		const {tab, journal, arrive} = await offline();
		tab.write([held('1', 'По плану', {planNumber: 1}), work('w1', '1')], {slot: 3, works: []});
		tab.write([work('w3', '1')], {works: ['w1']});
		journal.record(held('2', 'Своя'), work('w2', '2'));
		const {topic, works} = await arrive();
		assert.deepEqual([topic, works.map(w => w.work), tab.says()], ['Своя', ['w2', 'w3'], 'Всё записано']);
	},
	async 'what the journal would take twice is compared first, also if an attempt is still on its way'() {
		const {world, tab, journal, arrive} = await offline();
		journal.record(held('1'));
		const same = tab.write([homework('1', '№ 5')]);
		tab.write([work('w1', '1')], {works: []});
		tab.write([mark('w1', 'a', 5)]);
		journal.record(homework('1', '№ 5'), work('w2', '1'));
		await arrive();
		assert.equal(world.journal.append(JSON.parse(same.text)).rule, 'ENTRY_ID_TAKEN');
		const {texts, works, numbers} = await arrive();
		assert.deepEqual([texts, works.length, numbers, tab.says()], [['№ 5'], 1, ['a:5'], 'Всё записано']);
	},
	async 'a conflict asks for her last word, and again if the journal changes'() {
		const {tab, journal, arrive} = await offline(),
			begun = tab.write([held('1'), mark('1', 'a', 3), mark('1', 'b', 4)], {slot: 3});
		tab.write([{replaces: refTo(begun, 2), ...mark('1', 'a', 4)}]);
		journal.record(held('2'));
		const theirs = journal.record(mark('2', 'a', 5));
		assert.deepEqual([(await arrive()).numbers, questions(tab)], [['a:5', 'b:4'], ['5 / 4']]);
		assert.equal(tab.says(), '1 запись расходится. Выберите верную');
		const second = journal.record({replaces: theirs, ...mark('2', 'a', 2)});
		tab.resend.choose(tab.conflicts()[0]);
		assert.deepEqual([(await arrive()).numbers, questions(tab)], [['a:2', 'b:4'], ['2 / 4']]);
		journal.record({replaces: second, ...mark('2', 'a', 3)});
		const stands = tab.resend.recheck(tab.conflicts()[0]);
		await arrive();
		assert.deepEqual([await stands, questions(tab)], [false, ['3 / 4']]);
		tab.resend.choose(tab.conflicts()[0]);
		assert.deepEqual([(await arrive()).numbers, tab.says()], [['a:4', 'b:4'], 'Всё записано']);
	},
	async 'taking away what was changed, and changing what was taken away, are conflicts; so are two final marks'() {
		const {tab, journal, arrive} = await offline(),
			final = number => ({finalMarkSet: {pupil: 'a', period: '9', mark: {number}}});
		journal.record(held('1'));
		const [a, b, c] = ['a', 'b', 'c'].map(pupil => journal.record(mark('1', pupil, 3)));
		for (const event of [{entryVoided: {ref: a}}, {replaces: b, ...mark('1', 'b', 4)}, {entryVoided: {ref: c}}, final(4)]) tab.write([event]);
		journal.record({replaces: a, ...mark('1', 'a', 5)}, {entryVoided: {ref: b}}, {entryVoided: {ref: c}}, final(5));
		await arrive();
		assert.deepEqual(questions(tab), ['5 / ', ' / 4', '5 / 4']);
		for (const entry of tab.conflicts()) tab.resend.choose(entry);
		assert.deepEqual([(await arrive()).numbers, journal.page().results[0].finalMark.number, tab.says()], [['b:4'], 4, 'Всё записано']);
	},
	async 'corrections of a roll call for different pupils join'() {
		const {tab, journal, arrive} = await offline();
		journal.record(held('1'));
		const taken = journal.record(roll('1', 'a', 'b')),
			once = tab.write([{replaces: taken, ...roll('1', 'b')}]);
		tab.write([{replaces: refTo(once), ...roll('1', 'b', 'd')}]);
		journal.record({replaces: taken, ...roll('1', 'a', 'b', 'c')});
		assert.deepEqual([(await arrive()).attendance.map(a => a.pupil), tab.says()], [['b', 'c', 'd'], 'Всё записано']);
	},
	async 'a lesson that is too late stays as one, and goes by itself after an extension'() {
		const {world, tab, journal, arrive} = await offline();
		tab.write([held('1'), mark('1', 'a', 3)], {slot: 3});
		tab.write([mark('1', 'b', 4)], {slot: 3});
		journal.isTooLate = true;
		await arrive();
		const refusals = journal.answers.size;
		await world.run(25);
		assert.deepEqual([tab.says(), journal.answers.size], ['Не записан 1 урок', refusals], 'asking records nothing');
		assert.equal(tab.store.entries()[1].why, 'RULE_RIGHT_ENDED');
		journal.isTooLate = false;
		await world.run(25);
		assert.deepEqual([(await arrive()).numbers, tab.says()], [['a:3', 'b:4'], 'Всё записано']);
	},
	async 'a pupil who has left takes only his own mark along'() {
		const {tab, arrive} = await offline();
		tab.write([held('1'), mark('1', 'left', 3)], {slot: 3});
		tab.write([mark('1', 'b', 4)], {slot: 3});
		assert.deepEqual([(await arrive()).numbers, tab.says()], [['b:4'], 'Не записана 1 отметка']);
	},
	async 'a full store gets its entries when it has room, and another tab sends them'() {
		const {world, tab, arrive} = await offline(),
			other = await world.open();
		world.isFull = true;
		tab.write([held('1'), mark('1', 'a', 3)]);
		await world.run(1);
		assert.match(tab.says(), /Не закрывайте страницу/);
		world.isFull = false;
		await world.run(1);
		assert.deepEqual([tab.says(), other.says()], Array(2).fill('Нет сети. Ждёт 1 запись'));
		world.close(tab);
		assert.deepEqual((await arrive()).numbers, ['a:3']);
	},
	async 'what release 1b7da76a has left arrives and joins, whether it waits or was refused'() {
		for (const {rows, isRefused} of require('./queue_release.json')) {
			const {world, tab, journal, arrive} = await offline();
			world.close(tab);
			journal.record(held('2', 'Дроби'), homework('2', '№ 5'));
			for (const entry of rows) {
				world.rows.set(entry.id, {id: entry.id, person: '1', data: new TextEncoder().encode(JSON.stringify(entry))});
				if (isRefused) assert.ok(journal.append(JSON.parse(entry.text)).rule);
			}
			const next = await world.open(),
				{numbers, attendance, topic} = await arrive();
			assert.deepEqual([numbers, attendance.length, topic, next.says()], [['a:4', 'b:5'], 1, 'Дроби', 'Всё записано']);
		}
	},
	async 'what release d136e7ea has left waiting arrives and joins, with its personal text'() {
		const {tab, journal, arrive} = await leftByRelease('waiting');
		journal.record(held('2', 'Дроби'));
		const {numbers, attendance, topic, comments} = await arrive();
		assert.deepEqual([numbers, attendance.length, topic, comments[0].text], [['a:4', 'b:5'], 1, 'Дроби', 'Молодец']);
		assert.equal(tab.says(), 'Всё записано');
	},
	async 'what release df373487 has left waiting arrives, and a needless withdrawal goes without a word'() {
		const {tab, journal, arrive} = await leftByRelease('waiting', 'df373487');
		journal.record(held('2', 'Дроби'));
		const {homework: given} = await arrive();
		assert.deepEqual(given.map(x => [x.text, x.pupils]), [['Карточка 3', ['a']]]);
		assert.deepEqual([journal.standing('workPlanned').map(f => f.fact.title), tab.says()], [['Проценты'], 'Всё записано']);
	},
	async 'a conflict that release d136e7ea has left is still asked about, and is not sent'() {
		const {tab, journal, arrive} = await leftByRelease('conflict');
		journal.record(held('2', 'Дроби'), mark('2', 'a', 3));
		assert.deepEqual([(await arrive()).numbers, questions(tab)], [['a:3'], ['3 / 4']]);
	}
};

// Each must make one of the lives fail.
const PLANTS = [
	['a tab does not tell the others', 'lib/store.js', 'return tabs.postMessage({person, ids})', 'return 0'],
	['a lost answer counts as an answer', 'lib/store.js', 'deliver(entry).catch(error => error)', "deliver(entry).catch(e => (e.offline ? {index: '1'} : e))"],
	['a conflict is dropped', 'queue/resend.js', "if (step.outcome !== 'conflict') continue;", 'continue;']
];
// Lives that have shown a bug.
const FOUND = [34, 95, 115];
async function live(change, hasSilence) {
	const seeds = Array.from({length: last - first + 1}, (_, i) => +first + i);
	for (const seed of process.argv[3] ? seeds : [...seeds, ...FOUND])
		await new Life(web, seed, change, hasSilence).live().catch(error => {
			throw Object.assign(error, {message: `seed ${seed}: ${error.message}`});
		});
}
const all = {
	...(process.argv[3] ? {} : {...cases, ...silentCases(web)}),
	'in seeded lives «Всё записано» stands over nothing that is missing, and nothing is recorded twice': live,
	'the same holds while the store stays silent at times, and does late what it was asked': () => live(undefined, true)
};
for (const [name, file, line, bug] of process.argv[3] ? [] : PLANTS)
	all[`the lives find a planted bug: ${name}`] = () =>
		assert.rejects(
			live((module, text) => (module === file ? text.replace(line, bug) : text)),
			/stands over|twice|two homeworks/
		);

(async () => {
	let failed = 0;
	for (const [name, test] of Object.entries(all)) {
		const error = await test().catch(e => e);
		console.log(error ? `FAIL ${name}\n${error.message}\n${error.stack}` : `ok   ${name}`);
		failed += !!error;
	}
	console.log(`${Object.keys(all).length - failed} passed, ${failed} failed`);
	process.exit(failed ? 1 : 0);
})();
