// Mistakes that the types of the API must refuse. This file is never run: .ci/lint-scripts gives it to tsc beside portal/web/, and
// tsc fails if a line that is marked as an error has none. The lines without a mark show that the right spelling passes.
import {answerOf, call, fresh, persons, send, timetable, watch, whole} from './web/lib/api.js';
import {children} from './web/lib/family.js';
import {me, school} from './web/lib/me.js';
import {about, append, record} from './web/lib/store.js';

const page = await call('GetPage', {page: '1', fromDay: 20260901});
/** @type {(string | undefined)[]} */
export const texts = [page.className, page.index, page.lessons?.[0].ref.entryId, me.grants[0].classId, school.year.label];
await record('', {commentAdded: {pupil: '1', textPart: about('1', 'text')}});

export const fields = [
	// @ts-expect-error
	page.clasName,
	// @ts-expect-error
	page.lessons?.[0].marks?.[0].mark.numbr,
	// @ts-expect-error
	(await fresh('GetAccess')).grant,
	// @ts-expect-error
	(await answerOf('ListPersons', {})).body.person,
	// @ts-expect-error
	(await whole('GetDiary', {})).lesson,
	// @ts-expect-error
	(await timetable({}))[0].canceled,
	// @ts-expect-error
	(await persons({}))[0].given_name,
	// @ts-expect-error
	(await send('FileService/ListFiles', {})).file,
	// @ts-expect-error
	(await children())[0].brought[0].mark,
	// @ts-expect-error
	watch({}, (index, changes) => changes?.[0].pages),
	// @ts-expect-error
	me.grants[0].klass,
	// @ts-expect-error
	school.of('classFormed')[0].leter
];

export const values = [
	// @ts-expect-error: an empty list is left out.
	page.lessons.length,
	// @ts-expect-error: a 64-bit number is a string.
	page.index - 1,
	// @ts-expect-error: the enum has no such name.
	me.grants[0].role === 'ROLE_TEACHER'
];

export const requests = [
	// @ts-expect-error
	call('GetPages'),
	// @ts-expect-error
	send('ReportService/ListReport', {}),
	// @ts-expect-error
	call('GetPage', {page: '1', formDay: 20260901}),
	// @ts-expect-error
	record('', {markSet: {pupl: '1'}}),
	// @ts-expect-error
	append({role: me.role, events: [{marksSet: {}}]})
];
