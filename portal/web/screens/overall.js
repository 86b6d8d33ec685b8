// «Расчёт итоговых»: #/overall/PAGE for its teacher, #/overall/class/CLASS, and #/overall/courses/CLASS for that grade.
import {empty, fill, go, h, redirect, tabs} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {classOf, grantsOf, inYear, isHeadOrDeputy, me, overallOf, refresh, school} from '../lib/me.js';
import {desk} from '../lib/desk.js';
import coursesForm from '../finals/courses.js';
import ofClass from '../finals/of_class.js';
import ofPage from '../finals/of_page.js';
import {NO_COURSES} from '../finals/terms.js';

/** @typedef {import('../finals/terms.js').Answer} Answer */

/** @param {Api.Request<'GetOverallMarks'>} request */
const read = async request =>
	/** @type {Answer} */ ({pupils: [], pages: [], courses: [], marks: [], ...(await call('GetOverallMarks', request))});
const isOffice = () => isHeadOrDeputy(me.role);
const ownClasses = () =>
	school.classes.filter(
		c => overallOf(c.grade) && (isOffice() || grantsOf(me.role).some(g => g.classId === c.classId))
	);
const nothing = () =>
	empty(
		'Итоговых отметок здесь нет',
		'Их ставят в выпускных классах, когда завуч запишет экзамены в разделе «Школа». Учитель открывает расчёт со страницы журнала.',
		isOffice() && h('a', {href: '#/start/exams'}, 'Записать экзамены')
	);

/** @type {(box: HTMLElement, classId: string) => Promise<void>} */
async function drawCourses(box, classId) {
	const {grade} = classOf(classId),
		answers = await Promise.all(school.classes.filter(c => c.grade === grade).map(c => read({classId: c.classId})));
	desk(
		box,
		[
			h('a.back', {href: `#/overall/class/${classId}`}, '‹ К расчёту'),
			h('h1', 'Состав предметов', h('span', `${grade} классы`))
		],
		coursesForm(answers, () => go('overall', 'class', classId))
	);
}

/** @type {(box: HTMLElement, classId: string, answer: Answer, redraw: () => Promise<void>) => void} */
function drawClass(box, classId, answer, redraw) {
	const list = ownClasses().map(c => [c.name, c.classId === classId, () => go('overall', 'class', c.classId)]);
	desk(
		box,
		[
			h('h1', 'Расчёт итоговых'),
			h('div.end', tabs('Класс', list), isOffice() && h('a', {href: `#/overall/courses/${classId}`}, 'Состав предметов'))
		],
		!answer.courses.length && h('p.lead', h('span.warn', NO_COURSES)),
		ofClass(answer, redraw)
	);
}

/** @type {(root: HTMLElement, what?: string, id?: string) => Promise<void>} */
export default async function overall(root, what = 'class', id = '') {
	// The exams may have been added since the sign-in.
	await refresh();
	const page = Number(what) ? what : '',
		classId = id || ownClasses()[0]?.classId,
		box = h('div.overall');
	async function draw() {
		const answer = await read(page ? {page} : {classId});
		if (!root.isConnected) return;
		fill(box);
		if (answer.year !== school.year?.year) await redirect(inYear(answer.year, location.hash));
		else if (!answer.period) box.append(nothing());
		else if (page) ofPage(box, answer, draw);
		else if (what === 'courses' && isOffice()) await drawCourses(box, classId);
		else drawClass(box, classId, answer, draw);
	}
	if (page || classId) await draw();
	root.append(page || classId ? box : nothing());
}
