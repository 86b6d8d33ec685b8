// After «Сдать фото» is unticked, removes the column «д/з» too, unless it has a mark or a handed-in work.
import {fresh} from '../lib/api.js';
import * as store from '../lib/store.js';
import {instead} from './lesson.js';

/**
 * If this fails, the column stays, and the teacher can remove it like any other.
 * @param {import('./model.js').Page} page
 * @param {import('../lib/store.js').Entry} entry that has taken the wish for photos back
 * @param {string} work
 */
export default async function removeIfUnused(page, {state, events: [{day}], role, slot, works}, work) {
	if (state !== 'recorded') return;
	const {lessons = [], workToHandIn} = await fresh('GetPage', {page: page.id, fromDay: day, toDay: day, handedInWork: work}),
		column = lessons.flatMap(l => l.works || []).find(w => w.work === work),
		isUsed = lessons.some(l => l.marks?.some(m => m.work === work) || l.homework?.some(x => x.work === work));
	if (column && !isUsed && !workToHandIn?.handedIn)
		store.append({role, events: [{day, ...instead(column.ref, '')}], what: `${page.title}: убран столбец «д/з»`, page: page.id, slot, works});
}
