// What the office can decide about a person.
import {choice, dayField, h, select, words} from '../lib/ui.js';
import {addDays, dayText, today} from '../lib/dates.js';
import {call} from '../lib/api.js';
import {about, newNumber} from '../lib/store.js';
import {classes, classOf as schoolClass, holds, isOtherYear, me, ROLE, school, subjectOf, teachers} from '../lib/me.js';
import {LEVEL_OF_FAMILIES} from '../lib/levels.js';
import {LEAVING_REASON} from '../lib/words.js';
import {classOf, ENROLLED, followClass, takePupils} from '../people/names.js';

const ALL = ['', 'Все предметы'];
export const orderField = () => words(60, {placeholder: 'Приказ № 140 от 17.12.2026'});
const leavingReasons = () => Object.entries(LEAVING_REASON).filter(([key]) => me.level >= LEVEL_OF_FAMILIES || key !== 'LEAVING_REASON_FAMILY_EDUCATION');
const whereTo = () => ({
	Причина: select([['', 'не указана'], ...leavingReasons().map(([key, {name}]) => [key, name])]),
	Куда: h('input', {maxlength: 200})
});

export const leavingFields = () => ({'Последний день': dayField(today()), Приказ: orderField(), ...(me.level >= 11 && whereTo())});
/** @param {string} pupil @param {string} classId @param {any[]} said what stands in leavingFields() */
export const leaving = (pupil, classId, [day, orderNumber, reason, place = '']) => ({
	day,
	pupilLeft: {pupil, classId, orderNumber, leavingReason: reason || undefined, destinationPart: about(pupil, place)}
});

const NEW_CODE = 'Сразу после этого выдайте «Код входа» и передайте его лично, иначе новые права получит всякий, кто знает прежний пароль.';

const IF_SIGNED = 'Если запись изменит подписанные страницы, их нужно будет подписать заново.';
export const MOVED = `Прежние отметки видит и новый учитель, они входят в среднюю. ${IF_SIGNED}`;
export const LEFT = `Это последний день в школе. Журнал и дневник остаются для чтения. Справку и файл отметок выдаст классный руководитель. ${IF_SIGNED}`;

// The journal refuses a post that begins within another. So a prolonged plan gives its teacher only the new days, if there are any.
function daysBeyond(posts, fromDay, toDay) {
	if (toDay && toDay < fromDay) return null;
	const held = posts.find(post => holds(post, fromDay));
	if (!held) return {fromDay, toDay};
	return held.toDay ? daysBeyond(posts, addDays(held.toDay, 1), toDay) : null;
}

/** @param {string} page @returns {Promise<boolean>} */
async function hasFinalMarkOrRemark(page) {
	const [{results = []}, control] = await Promise.all([call('GetPage', {page}), call('GetControl', {page})]),
		// The results also have the final marks from the page of the class.
		marks = await Promise.all(results.filter(r => r.ref).map(({ref}) => call('GetHistory', {ref})));
	return !!control.pages[0].remarks || marks.some(({versions}) => versions.at(-1).fact.event.finalMarkSet?.page === page);
}

/**
 * After a plan is deleted, its page would still be signed for the year and printed.
 * @param {string} pupil
 * @returns {Promise<object | undefined>} What form() needs to delete the pupil's empty pages, if there are any.
 */
export async function emptyPagesForm(pupil) {
	const {readTeaching, voiding} = await import('../teaching/facts.js'),
		untaught = (await readTeaching()).formerOwnPages.filter(p => p.owner === pupil && !p.isUsed && !p.hasPlan),
		isNeeded = await Promise.all(untaught.map(p => hasFinalMarkOrRemark(p.page))),
		pages = untaught.filter((_, i) => !isNeeded[i]);
	if (!pages.length) return undefined;
	return {
		title: 'Удалить и страницы ученика, на которых нет уроков?',
		kids: h('p', `${pages.map(p => subjectOf(p.subject).name).join(', ')}. Иначе они останутся в журнале за год.`),
		build: () => ['Страницы ученика', ...pages.flatMap(p => p.facts.map(voiding).reverse())],
		no: 'Оставить'
	};
}

/**
 * @param {object} p The person.
 * @param {object[]} stays In classes.
 * @returns {Array[]} Of each deed: whether it may be done, its name, what it asks for, the events of that, and what follows.
 */
export function deeds(p, stays) {
	const pupil = p.person,
		from = classOf(p),
		{grade} = schoolClass(from),
		// These deeds are about today's pages.
		isOffice = me.role !== 'ROLE_SECRETARY' && !isOtherYear(),
		isHead = me.role === 'ROLE_HEAD' && !from && !p.nameState,
		// An order (приказ) has a number and the day from which it holds. That day may be past.
		order = () => ({Приказ: orderField()}),
		paper = () => ({Документ: h('input', {maxlength: 100})}),
		day = label => ({[label]: dayField(today())}),
		span = () => ({...day('С какого дня'), 'Последний день': dayField(0)});
	// An order may be recorded early or late, so it names the class of its own day.
	const classOn = day => {
		const stay = stays.find(s => holds(s, day));
		if (!stay) throw Error(`${dayText(day)} ученик не числился ни в одном классе. Проверьте день.`);
		return stay.classId;
	};
	const to = () => {
		const others = takePupils().filter(c => c.classId !== from),
			klass = choice(classes(others), others.find(c => c.grade === grade && !c.firstDay)?.classId),
			first = dayField(today());
		followClass(klass, first);
		return {Класс: klass, 'С какого дня': first, ...order()};
	};
	// The pages of the pupil today: subjects, and who teaches them.
	let pages = [];
	const subjects = async () => {
		pages = (await call('ListPages', {pupil})).pages || [];
		return {Предмет: select([ALL, ...new Map(pages.map(x => [x.subject, x.subjectName]))])};
	};
	// One page of each subject. The class's page wins, because an own page has no teacher after its plan has ended.
	const isOwn = x => !+x.classId && !+x.group,
		ownFirst = () => [...pages.filter(isOwn), ...pages.filter(x => !isOwn(x))],
		chosen = id => [...new Map(ownFirst().map(x => [x.subject, x])).values()].filter(x => !id || x.subject === id);
	async function atHome(id, teacher, fromDay, toDay, text) {
		const ofSubjects = chosen(id).map(async ({subject, teachers = []}) => {
			const own = pages.find(x => isOwn(x) && x.subject === subject),
				page = own?.page || newNumber(),
				staff = teacher ? [teacher] : teachers.map(t => t.person),
				former = (own && (await call('GetPage', {page})).teachers) || [],
				daysOf = t => daysBeyond(former.find(x => x.person === t)?.posts || [], fromDay, toDay);
			return [
				{individualPlanSet: {pupil, subject, fromDay, toDay, documentPart: about(pupil, text)}},
				...(own ? [] : [{pageOpened: {page, pupil, subject, year: school.year.year}}]),
				...staff.filter(daysOf).map(t => ({teachingAssigned: {teacher: t, page, ...daysOf(t)}}))
			];
		});
		return (await Promise.all(ofSubjects)).flat();
	}
	return [
		[
			from,
			'Перевести',
			to,
			(toClass, day, orderNumber) => ({day, pupilMoved: {pupil, fromClass: classOn(day), toClass, orderNumber}}),
			MOVED
		],
		[from, 'Отчислить', leavingFields, (...said) => leaving(pupil, classOn(said[0]), said), LEFT],
		[
			!p.grants?.length && !p.hadPost && !p.nameState,
			'Зачислить в класс',
			to,
			(classId, day, orderNumber) => ({day, pupilEnrolled: {pupil, classId, orderNumber}}),
			`${ENROLLED} ${IF_SIGNED}`
		],
		[
			from && isOffice,
			'Обучение на дому',
			async () => ({
				...(await subjects()),
				'Кто учит': select([['', 'Учитель предмета'], ...(await teachers())]),
				...span(),
				...paper()
			}),
			atHome,
			`У ученика будет своя страница журнала, а на общей эти дни станут серыми. ${IF_SIGNED}`
		],
		[
			from && isOffice,
			'Освободить от предмета',
			async () => ({...(await subjects()), ...span(), ...paper()}),
			(id, fromDay, toDay, text) =>
				chosen(id).map(({subject}) => ({exemptionSet: {pupil, subject, fromDay, toDay, documentPart: about(pupil, text)}})),
			'Отметок от ученика не ждут.'
		],
		// Teachers, parents and pupils have their roles from what they do; these are given.
		[
			isHead,
			'Дать роль',
			() => ({Роль: select(['ROLE_SECRETARY', 'ROLE_DEPUTY'].map(r => [r, ROLE[r]])), ...span()}),
			(role, fromDay, toDay) => ({roleGranted: {person: pupil, role, fromDay, toDay}}),
			NEW_CODE
		],
		[
			isHead && pupil !== me.person,
			'Назначить и. о. директора',
			() => ({...day('С какого дня'), ...day('Последний день'), ...order()}),
			(fromDay, toDay, orderNumber) => ({actingHeadAppointed: {person: pupil, fromDay, toDay, orderNumber}}),
			NEW_CODE
		]
	];
}
