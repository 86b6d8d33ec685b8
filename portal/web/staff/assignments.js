// The assignments of one school year, which are its pages and its classes: who has each, and on which days nobody does.
import {call} from '../lib/api.js';
import {addDays} from '../lib/dates.js';
import {readYear} from '../lib/me.js';
import {absenceOn, dismissalOf, isLongAbsence, officeRoles} from '../lib/staff.js';
import {distinct, OPEN, pageKey, readTeaching, replacedBy} from '../teaching/facts.js';

/**
 * @typedef {import('../lib/staff.js').Absence} Absence
 * @typedef {import('../teaching/facts.js').Span} Span
 * @typedef {import('../teaching/facts.js').Year} Year
 *
 * @typedef {object} Post
 * @property {string} name
 * @property {string} work what its holder does
 * @property {{page?: string, classId?: string}} of as an event names it
 * @property {Span[]} spans
 * @property {boolean} needsTeacher It has pupils, and its lessons are not over.
 *
 * @typedef {{year: Year, posts: Post[]}} Posts
 * @typedef {{post: Post, fromDay: number, toDay?: number, former?: string}} Vacancy former: who is away then, or has left the post
 * @typedef {{post: Post, span: Span, fromDay: number, back: string}} Surplus a stand-in's days after the other teacher is back
 */

/** @param {string} id of the year @returns {Promise<Posts>} */
export async function readPosts(id) {
	const of = await readYear(id),
		year = await readTeaching(of),
		{pages = []} = await call('GetTimetable', {wholeSchool: true, fromDay: year.day, toDay: year.day}),
		open = year.classes.filter(c => !of.of('classClosed').some(closed => closed.classId === c.classId && closed.day < year.day)),
		over = new Set(year.pages.filter(p => p.isOver).map(p => p.page));
	const ofPages = pages.map(({page, className, subjectName, classIds = []}) => ({
		name: `${className}, ${subjectName}`,
		work: subjectName,
		of: {page},
		spans: year.spans(pageKey(page)),
		needsTeacher: !over.has(page) && open.some(c => classIds.includes(c.classId))
	}));
	const ofClasses = open.map(({classId, name}) => ({
		name: `${name}, классный руководитель`,
		work: `классный руководитель ${name}`,
		of: {classId},
		spans: year.spans(classId),
		needsTeacher: true
	}));
	return {year, posts: [...ofPages, ...ofClasses]};
}

/** An assignment up to the year's end covers the summer too. @param {Year} year @param {Span} span @param {number} day */
export const holdsOn = (year, span, day) => span.from <= day && Math.min(day, year.lastDay) <= span.to;

/** The year's present day, and each later one on which somebody comes or goes. @param {Year} year @param {Post} post @param {Absence[]} away */
function turningDays(year, {spans}, away) {
	const own = away.filter(a => spans.some(s => s.person === a.person)),
		firstDays = [...spans.map(s => s.from), ...own.map(a => a.fromDay)],
		lastDays = [...spans.map(s => s.to), ...own.map(a => a.toDay)].filter(day => day < OPEN),
		later = [...firstDays, ...lastDays.map(day => addDays(day, 1))].filter(day => day > year.day);
	return distinct([year.day, ...later]).sort((a, b) => a - b);
}

/** The days on which an assignment has nobody, or only people away for long. @param {Posts} posts @param {Absence[]} away */
export function vacancies({year, posts}, away) {
	const long = away.filter(isLongAbsence),
		found = /** @type {Vacancy[]} */ ([]);
	for (const post of posts.filter(p => p.needsTeacher)) {
		/** @type {Vacancy | undefined} */
		let vacancy;
		for (const day of turningDays(year, post, long)) {
			const holders = post.spans.filter(s => holdsOn(year, s, day));
			if (holders.some(s => !absenceOn(long, s.person, day))) {
				if (vacancy) vacancy.toDay = addDays(day, -1);
				vacancy = undefined;
			} else if (!vacancy && day <= year.lastDay) {
				const former = holders[0] || post.spans.findLast(s => s.to < day);
				vacancy = {post, fromDay: day, former: former?.person};
				found.push(vacancy);
			}
		}
	}
	return found;
}

/** A stand-in stays assigned if an absence is cut or voided. @param {Posts} posts @param {Absence[]} away @returns {Surplus[]} */
export const surplus = ({year, posts}, away) =>
	posts.flatMap(post =>
		post.spans.flatMap(span => {
			const replaced = replacedBy(year, span, post.spans);
			for (const day of turningDays(year, post, away).filter(d => d <= year.lastDay && holdsOn(year, span, d))) {
				const back = replaced.find(s => holdsOn(year, s, day) && !absenceOn(away, s.person, day));
				if (back) return {post, span, fromDay: day, back: back.person};
			}
			return [];
		})
	);

/** Teachers who are neither dismissed nor away for long, and are unassigned in the rest of the year. @param {Posts} posts @param {Api.Person[]} staff @param {Absence[]} away */
export function withoutPages({year, posts}, staff, away) {
	const lasting = posts.flatMap(post => post.spans).filter(s => s.to >= Math.max(year.day, s.from)),
		busy = new Set(lasting.map(s => s.person)),
		long = away.filter(isLongAbsence);
	return staff
		.filter(p => p.hadPost && !p.nameState && !dismissalOf(p) && !officeRoles(p).length)
		.filter(p => !busy.has(p.person) && !absenceOn(long, p.person, year.day));
}
