// The teaching load that last year suggests. Subjects and hours are those of the same grade. Teachers and groups follow their
// class, except into a new stage of the school.
import {grouped} from '../lib/desk.js';
import {teachersOf} from './facts.js';
import {labelOf, overlap, subjectBy, withName} from './divisions.js';
import {LEADER, recordedLines} from './lines.js';
import {isUsual} from '../lib/curriculum.js';

/**
 * @typedef {import('./facts.js').Year} Year
 * @typedef {import('./facts.js').Class} Class
 * @typedef {import('./facts.js').Group} Group
 * @typedef {import('./lines.js').Line} Line
 */

const LAST_PRIMARY = 4,
	FIRST_SENIOR = 10;

/** A proposed group has the same id in each window, so a draft can name it, and it is never formed twice. FNV-1a. @param {string} text */
function idFrom(text) {
	let hash = 0xcbf29ce484222325n;
	for (const byte of new TextEncoder().encode(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
	return String(BigInt.asUintN(52, hash) + 1n);
}

/** The class from which most pupils come. Before they are moved, the letter tells it. @param {Year} year @param {Year} before @param {Class} c */
function formerSelf(year, before, c) {
	const lower = before.classes.filter(o => o.grade === c.grade - 1),
		came = [...year.pupils].filter(([, p]) => p.classId === c.classId).map(([person]) => before.pupils.get(person)?.classId),
		weight = (/** @type {Class} */ o) => came.filter(id => id === o.classId).length + (o.letter === c.letter ? 0.5 : 0);
	return lower.filter(weight).sort((a, b) => weight(b) - weight(a))[0]?.classId;
}
/** @param {Year} before @param {Class} c */
function sameGrade(before, c) {
	const all = before.classes.filter(o => o.grade === c.grade && before.pages.some(p => p.owner === o.classId));
	return (all.find(o => o.letter === c.letter) || all[0])?.classId;
}

/** @param {Year} year @param {Year} before @param {Group} old @param {string[]} classIds */
function nextGroup(year, before, old, classIds) {
	const key = (/** @type {Group} */ g) => [g.division, g.classIds, labelOf(g)].join(),
		namesakes = before.groups.filter(g => key(g) === key(old)),
		label = namesakes.length > 1 ? `${labelOf(old)} ${namesakes.indexOf(old) + 1}` : labelOf(old);
	return withName(year, {...old, group: idFrom([old.division, classIds, label].join()), classIds}, label);
}

/** Leaves out the page of a whole class that was replaced by groups during the year. @param {Year} before */
function taughtLines(before) {
	const lines = recordedLines(before).filter(l => l.page && (l.teachers.length || l.page.isUsed)),
		going = lines.filter(l => !l.page?.isOver);
	return lines.filter(l => !l.page?.isOver || !going.some(g => g.subject === l.subject && overlap(g.classIds, l.classIds)));
}

/** Lines for the classes that have no page yet. @param {Year} year @param {Year} before @param {Set<string>} present who can begin to teach @returns {Line[]} */
export function propose(year, before, present) {
	const old = taughtLines(before),
		held = recordedLines(year),
		selves = new Map(year.classes.map(c => [c.classId, formerSelf(year, before, c)])),
		models = new Map(year.classes.map(c => [c.classId, sameGrade(before, c)])),
		isFresh = (/** @type {string} */ id) => !year.pages.some(p => p.owner === id),
		staffed = (/** @type {string[]} */ former) => ({former, teachers: former.filter(t => present.has(t))}),
		// A timetable that was imported first has opened the pages, but names no class teachers.
		hasLeaders = year.classes.some(c => year.spans(c.classId).length);

	/** A primary class is led by its main teacher. Until she is known, grade 1 gets the teacher of grade 4. @param {Class} c */
	function leadersOf(c) {
		const fourth = before.classes.find(o => o.grade === LAST_PRIMARY && o.letter === c.letter)?.classId,
			from = c.grade === 1 ? fourth : c.grade !== LAST_PRIMARY + 1 && selves.get(c.classId);
		if (year.spans(c.classId).length) return teachersOf(year, c.classId);
		const posts = held.flatMap(l => (l.classIds.includes(c.classId) && !l.group ? l.teachers : [])),
			[most = []] = grouped(posts.filter(Boolean), teacher => teacher).sort((a, b) => b.length - a.length);
		if (c.grade <= LAST_PRIMARY && most.length > 1) return [most[0]];
		return from ? teachersOf(before, from) : [];
	}
	/** @param {Class} c @param {Line[]} own its lines of one subject last year @param {Line[]} model those of its new grade */
	function ofSubject(c, own, model) {
		const isFifth = c.grade === LAST_PRIMARY + 1,
			isDividedAlike = own.some(a => a.group && model.some(b => b.group?.division === a.group?.division)),
			isClub = model.every(l => l.group?.isOptional && !subjectBy(l.subject).marked),
			follows = own === model || (own.length > 0 && !isClub && (isDividedAlike || !(isFifth || c.grade === FIRST_SENIOR))),
			modelLeaders = c.grade <= LAST_PRIMARY && !isClub ? teachersOf(before, models.get(c.classId) || '') : [];
		return (follows ? own : model).flatMap((line, i) => {
			const together = [...(follows ? selves : models)].flatMap(([id, was]) => (line.classIds.includes(was) ? id : [])),
				classIds = line.classIds.length > 1 ? together : [c.classId],
				ofGrade = own === model ? [] : (model[i]?.teachers || []).flatMap(t => (modelLeaders.includes(t) ? leadersOf(c) : t));
			if (!classIds.every(isFresh)) return [];
			return {
				subject: line.subject,
				classIds,
				group: line.group && nextGroup(year, before, line.group, classIds),
				hours: (model[i] || model[0]).hours,
				...staffed((!isFifth && !isClub && own[i]?.teachers) || ofGrade)
			};
		});
	}
	const linesOf = (classId = '') => old.filter(l => l.subject && l.classIds.includes(classId)),
		bySubject = (classId = '') => new Map(grouped(linesOf(classId), l => l.subject).map(own => [own[0].subject, own]));
	return year.classes.flatMap(c => {
		const {classId} = c,
			own = bySubject(selves.get(classId)),
			// A school that did not have this grade goes on with the class's own subjects.
			model = models.get(classId)
				? [...bySubject(models.get(classId))]
				: [...own].filter(([subject]) => isUsual(subjectBy(subject).name, c.grade)),
			lacking = model.filter(([s]) => isFresh(classId) && !held.some(l => l.subject === s && l.classIds.includes(classId))),
			leader = {subject: LEADER, classIds: [classId], hours: 0, ...staffed(leadersOf(c))};
		return [
			...(!year.spans(classId).length && (isFresh(classId) || !hasLeaders) ? [leader] : []),
			...lacking.flatMap(([subject, lines]) => ofSubject(c, own.get(subject) || [], lines))
		];
	});
}
