// A seeded life of the queue: a teacher writes in several tabs and on another device, while all that may fail does so.
const assert = require('node:assert/strict');
const {World, PAGE, settle} = require('./queue_world.js');

const STEPS = 260;
const DONE = /Всё записано/;
const valueOf = fact => fact.mark?.number ?? fact.text;
const valuesOf = events => events.flatMap(e => (e.markSet || e.homeworkSet ? valueOf(e.markSet || e.homeworkSet) : []));

class Life {
	// What she has written in this browser: {value, tab, entry, next}. Each value is a new one. next took its place.
	wishes = [];
	// Values that she has given up in answer to a question.
	givenUp = new Set();
	// A full store keeps an entry that one tab has joined. Another tab may then ask about it, and she may say it once more.
	saidAgain = new Set();
	closedMs = 0;

	/** With hasSilence the store stays silent at times. */
	constructor(web, seed, change, hasSilence = false) {
		this.hasSilence = hasSilence;
		this.world = new World(web, seed, change);
		this.copy = this.world.journal.page();
		// With all faults at once, «Всё записано» would hardly ever stand.
		this.has = Object.fromEntries(['rival', 'limit', 'fullStore', 'lateRequests'].map(fault => [fault, this.world.random(3) > 0]));
		this.writing = 8 + this.world.random(27);
	}
	pick = list => list[this.world.random(list.length)];
	pickTab = () => this.pick(this.world.tabs.filter(tab => tab.isReady));
	number = () => ++this.world.counter;
	// A tab that was closed may not have told the others. They find its entries within a quarter of a minute.
	isQuiet = () => !this.world.local.length && !this.world.unanswered && this.world.ms - this.closedMs > 15000;

	/** The events of one key press, for whoever sees these lessons. */
	press(lessons, mayGiveHomework, value) {
		const {random} = this.world,
			slot = 1 + Math.floor(this.wishes.length / 6) + random(2),
			held = lessons.find(l => l.slot === slot),
			lesson = held?.lesson || String(this.number()),
			begin = held && !held.isRefused ? [] : [{lessonHeld: {lesson, page: PAGE, slot, topic: ''}}],
			works = (held?.works || []).map(w => w.work),
			said = {slot, works},
			choice = random(8);
		if (choice === 0 && !works.length)
			return {...said, events: [...begin, {workSet: {work: String(this.number()), lesson, workKind: 'WORK_KIND_TEST', weight: 3}}]};
		if (choice < 4 && mayGiveHomework) {
			const old = held?.homework?.[0];
			return {...said, old, events: [...begin, {replaces: old?.ref, homeworkSet: {lesson, text: `§ ${value}`, dueDay: 20261218}}]};
		}
		const pupil = String(1 + random(3)),
			work = choice > 5 ? works[0] : undefined,
			old = held?.marks?.find(m => m.pupil === pupil && m.work === work && m.ref),
			markSet = {pupil, ...(work ? {work} : {lesson}), slot: 1, mark: {number: value}};
		return {...said, old, events: [...begin, {replaces: old?.ref, markSet}]};
	}
	write(tab) {
		const {world} = this;
		if (!world.link.state) this.copy = world.journal.page();
		// Two tabs that are online and know nothing of each other can both give homework: no rule of the journal is against it.
		const isInformed = this.isQuiet() && !this.hasFailed() && !world.tabs.some(t => t.store.having('refused').length),
			{old, events, ...more} = this.press(tab.sees(this.copy), isInformed, this.number()),
			entry = tab.write(events, more);
		for (const value of valuesOf(events)) {
			const wish = {value, tab, entry};
			this.wishes.find(w => old && w.value === valueOf(old))?.nexts.push(wish);
			this.wishes.push(Object.assign(wish, {nexts: []}));
		}
	}
	writeElsewhere() {
		const {world} = this,
			isApart = world.link.state && !world.requests.length;
		world.journal.record(...this.press(world.journal.page().lessons, isApart, this.number()).events);
	}
	answer(tab) {
		const entry = this.pick(tab.conflicts());
		if (!entry) return;
		const isKept = this.world.random(2);
		for (const value of valuesOf(entry.events))
			if (!isKept) this.givenUp.add(value);
			else if (this.has.fullStore || this.hasSilence) this.saidAgain.add(value);
		if (isKept) tab.resend.choose(entry);
		else tab.store.dismiss(entry);
	}
	resend(tab) {
		const refused = tab.store.having('refused').filter(e => !e.conflict);
		if (refused.length) tab.resend.resend(refused);
	}
	hasFailed = () => this.world.tabs.some(tab => tab.store.entries().some(e => e.isAtRisk === 'failed' && e.state !== 'recorded'));
	// The browser asks before it closes a tab with an entry that it has not stored.
	close(tab) {
		if (tab.store.entries().some(e => e.state !== 'recorded' && e.isAtRisk && (e.done || this.hasSilence || e.isAtRisk === 'failed'))) return;
		this.world.close(tab);
		this.closedMs = this.world.ms;
	}
	async step() {
		const {world} = this,
			tab = this.pickTab(),
			n = world.random(100);
		if (this.hasSilence && !world.random(world.unanswered ? 30 : 20)) return world.unanswered ? world.wake() : world.silence();
		if (world.local.length && world.random(4)) return world.stepLocal();
		if (world.requests.length && world.random(3)) {
			const fate = this.pick(['answered', 'answered', 'answered', 'answered', 'lost', 'unanswered', this.has.lateRequests ? 'late' : 'lost']);
			return world.stepRequest(fate, world.random(world.requests.length));
		}
		if (!tab || n < 4) return world.tabs.length < 3 && world.open();
		if (n < this.writing) this.write(tab);
		else if (n < 36) await world.run();
		else if (n < 46 && this.has.rival) this.writeElsewhere();
		else if (n < 52) this.answer(tab);
		else if (n < 55) this.resend(tab);
		else if (n < 59) this.close(tab);
		else if (n < 67) await world.turn(world.link.state ? '' : 'offline');
		else if (n < 71) world.journal.isTooLate = this.has.limit && !world.random(3);
		else if (n < 75) world.isFull = this.has.fullStore && !world.random(3);
		else await world.elapse(this.pick([500, 2000, 16000]));
		return settle();
	}

	isMet = wish =>
		this.givenUp.has(wish.value) || this.world.journal.facts.some(f => valueOf(f.fact) === wish.value) || wish.nexts.some(this.isMet);
	// If she answers the same question in two tabs over a silent store, her later corrections of that value follow each answer.
	isSaidAgain = value =>
		this.saidAgain.has(value) ||
		(this.hasSilence && this.wishes.some(w => w.nexts.some(next => next.value === value) && this.isSaidAgain(w.value)));
	check() {
		const {world} = this,
			all = world.journal.facts.map(f => valueOf(f.fact)).filter(value => value && !this.isSaidAgain(value)),
			isShared = this.isQuiet() && !this.hasFailed();
		assert.equal(new Set(all).size, all.length, `recorded twice: ${all}`);
		for (const tab of world.tabs.filter(t => t.isReady && DONE.test(t.says())))
			for (const wish of this.wishes.filter(w => isShared || (w.tab === tab && !this.hasFailed())))
				assert.ok(this.isMet(wish), `«${tab.says()}» stands over ${wish.value}`);
	}
	async live() {
		const {world} = this;
		for (let i = 0; i < STEPS; i++) {
			await this.step();
			await settle();
			this.check();
		}
		// When the faults have ended and she has answered all questions, everything arrives.
		Object.assign(world, {isFull: false}).journal.isTooLate = false;
		world.wake();
		await world.turn('');
		await world.open();
		await world.run(2);
		this.check();
		for (let round = 0; round < 60 && world.tabs.some(tab => !DONE.test(tab.says())); round++) {
			const tab = this.pickTab();
			this.answer(tab);
			await world.run();
			this.resend(tab);
			await world.run(1);
			this.check();
		}
		for (const tab of world.tabs) assert.match(tab.says(), DONE, JSON.stringify(tab.store.having('refused')));
		assert.deepEqual(this.wishes.filter(wish => !this.isMet(wish)).map(wish => wish.value), []);
		assert.equal(world.rows.size, 0, 'nothing is left in the store');
		for (const {homework} of this.has.lateRequests ? [] : world.journal.page().lessons) assert.ok(homework.length < 2, 'two homeworks');
	}
}

module.exports = {Life};
