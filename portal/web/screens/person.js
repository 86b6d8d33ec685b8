// The page of one person. A pupil's has what a parent on the telephone asks about: marks, absences, debts and orders.
//
// #/person/ID    #/person/ID/DAY with a day of the period    #/person/ID/year
import {caption, section} from '../lib/desk.js';
import {call} from '../lib/api.js';
import {dayText, monday, today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {classOf as schoolClass, holds, isHeadOrDeputy, isOtherYear, me, paper, shownDay, wholeYearOf} from '../lib/me.js';
import {hasDays, hasSpans, NO_SPANS} from '../lib/spans.js';
import {fill, fullName, go, h, initials, join, many, redirect, small} from '../lib/ui.js';
import {absencesSection, reasonsSection} from '../people/absences.js';
import {actions} from '../people/actions.js';
import {familySection, phoneLink, readKin} from '../people/family.js';
import {debtsSection, marksSection, readMarks} from '../people/marks.js';
import {birthText, className, classOf, leaveNote, readClasses, readClassesAhead, takeNote, what} from '../people/names.js';
import {ordersSection} from '../people/orders.js';
import {pupilPapers} from '../people/printouts.js';
import {dismissalText} from '../staff/dismissal.js';
import {birthDay} from '../people/repair.js';

/**
 * @typedef {Awaited<ReturnType<typeof read>>} Read
 * @typedef {Read & import('../people/repair.js').Card & {ask: (go: string, form: object) => void, reread: () => Promise<void>}} Shown
 */

/** @param {string} person @param {string} day */
async function read(person, day) {
	const isOffice = me.role !== 'ROLE_CLASS_TEACHER',
		[answer] = await Promise.all([call('GetPerson', {person, withFamily: true}), readClassesAhead()]);
	if (!hasSpans(answer)) throw Error(NO_SPANS);
	const {person: p, stays = [], posts = [], renamedIndex} = answer;
	const facts = (answer.facts || []).map(f => ({...f, ...f.event})),
		ofYear = stays.filter(s => hasDays(s) && schoolClass(s.classId).name),
		classId = (ofYear.find(s => holds(s, shownDay())) || ofYear.at(-1))?.classId,
		pupil = {id: p.person, className: schoolClass(classId).name, brought: facts.flatMap(f => f.marksBrought || [])},
		leaderId = facts.find(f => f.classTeacherAssigned?.classId === classId && classId)?.classTeacherAssigned?.teacher,
		[kin, marks, leader] = await Promise.all([
			readKin(p, facts),
			classId && me.role !== 'ROLE_SECRETARY' ? readMarks(pupil, day) : undefined,
			leaderId && leaderId !== me.person ? call('GetPerson', {person: leaderId}) : undefined
		]);
	await readClasses([...stays.map(s => s.classId), ...kin.map(link => classOf(link.other))]);
	const isChild = stays.some(s => s.classId) || kin.some(link => link.pupil === p.person);
	return {p, facts, stays, posts, renamedIndex, classId, kin, marks, leader: leader?.person, isChild, isOffice};
}

/** @param {Shown} shown */
function heading({p, classId, leader, isOffice}) {
	const age = Math.floor((today() - birthDay(p)) / 10000),
		isInClass = classId && classId === classOf(p),
		who = isInClass ? h('a', {href: `#/${isOffice ? 'people/class' : 'class'}/${classId}`}, className(classId)) : what(p);
	return h(
		'div',
		h('h1', fullName(p)),
		h(
			'p.dim',
			isOtherYear() && !isInClass && 'Сегодня: ',
			who,
			p.birthDate && `, ${birthText(p)}, ${many(age, 'год', 'года', 'лет')}`,
			p.phone && [', ', phoneLink(p.phone)],
			leader && `. Классный руководитель ${initials(fullName(leader))}`
		),
		p.dismissal &&
			h('p', `${dismissalText(p)}. `, isHeadOrDeputy(me.role) && h('a', {href: '#/staff'}, 'Страницы без учителя'))
	);
}

/** @param {Shown} shown */
function mergedSection(shown) {
	const {p} = shown;
	/** @param {Api.MergedPerson} other */
	const line = other =>
		h(
			'li.pair',
			h('span', join([fullName(other), other.birthDate && `${birthText(other)} г. р.`, dayText(other.merge.event.day)])),
			me.role === 'ROLE_HEAD' && small('Разъединить', async () => (await import('../people/merge.js')).unmerge(p, other, shown))
		);
	return p.merged && section(caption('Объединена с карточками'), p.merged.map(line));
}

/** @param {string} pupil @param {import('../people/marks.js').Marks} marks */
function papersSection(pupil, {grade, period}) {
	const week = paper('diary', pupil, monday(shownDay()), 'Дневник за неделю');
	return period && h('section', caption('Напечатать'), pupilPapers(pupil, (wholeYearOf(grade) || period).period, week));
}

/** Where marks are shown, actions are rarely needed, so they are in a menu. @param {Shown} shown */
function body(shown) {
	const {p, marks, facts, reread} = shown,
		first = [
			familySection(shown),
			marks ? !marks.isYear && absencesSection(p.person, marks.diary, reread) : reasonsSection(facts)
		],
		last = [ordersSection(shown), mergedSection(shown)];
	if (!marks) return h('div.without-marks', h('div.stack', first, last), h('div.card.actions', actions(shown)));
	return h(
		'div.with-marks',
		h('div.stack', first, debtsSection(marks)),
		marksSection(marks),
		h('div.stack', last, papersSection(p.person, marks))
	);
}

/** @param {HTMLElement} root @param {string} [id] @param {string} [day] */
export default async function personPage(root, id, day = '') {
	if (!id) return redirect(me.role === 'ROLE_CLASS_TEACHER' ? '#/class' : '#/people');
	const page = h('div.desk.person-page'),
		acts = h('div.card.acts');
	/** @param {unknown[]} kids */
	function put(...kids) {
		fill(acts, h('h2.sr', 'Действие'), kids).scrollIntoView({block: 'nearest'});
		acts.querySelector('input, select')?.focus();
	}
	/** @param {string} person @param {string} [note] */
	async function open(person, note) {
		if (note) leaveNote(note);
		if (person !== id) return go('person', person);
		const back = () => fill(acts),
			reread = () => open(String(id));
		/** @type {Shown} */
		const shown = {
			...(await read(person, day)),
			put,
			back,
			open,
			reread,
			ask: (title, more) => put(form(/** @type {any} */ ({title, go: title, then: reread, back, ...more}))),
			close(text) {
				leaveNote(text);
				go('people', 'class', shown.classId || '');
			}
		};
		// An old link may name a card that was merged into another.
		id = shown.p.person;
		const menu = shown.marks && actions(shown);
		fill(
			page,
			h(
				'div.title',
				heading(shown),
				!!menu?.length && h('div.end', h('details.more-acts', h('summary', 'Ещё'), h('div.menu.actions', menu)))
			),
			takeNote(),
			back(),
			body(shown)
		);
		return undefined;
	}
	await open(id);
	return root.append(page);
}
