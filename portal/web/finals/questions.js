// The dialogs that record something about one pupil's overall mark.
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {choice, h, words} from '../lib/ui.js';
import {today} from '../lib/dates.js';
import {form} from '../lib/form.js';
import {about} from '../lib/store.js';
import {school, subjectOf} from '../lib/me.js';
import {EXEMPT, finalsOf, markOf, markText, scaleOf} from '../lib/marks.js';
import {UPGRADE, calculation, isSecondary} from './terms.js';

/** @typedef {import('./terms.js').Answer} Answer */
/** @typedef {import('./terms.js').Overall} Overall */

// The next pupil's marks mostly come from a document of the same name.
let lastDocument = 'Личное дело';

/** @type {(answer: Answer, pupil: string, parts: any, then: () => Promise<void>) => void} */
function ask(answer, pupil, parts, then) {
	const name = answer.pupils.find(p => p.person === pupil)?.name,
		box = h('dialog', {'aria-label': name, onclose: () => box.remove()}, h('h2', name)),
		close = () => box.close();
	box.append(form({...parts, back: close, then: () => then().then(close)}));
	document.querySelector('main')?.append(box);
	box.showModal();
}

/** @type {(answer: Answer, old: Overall, text: string, why?: string) => Api.NewEvent} */
export function finalEvent(answer, old, text, why = '') {
	const {pupil, page, mean, ref} = old,
		{period, lastDay} = /** @type {Api.PeriodDefined} */ (school.periods.find(p => p.period === answer.period));
	return {
		day: old.day || Math.min(today(), lastDay),
		...(ref && {
			replaces: ref,
			correctionReason: 'CORRECTION_REASON_OTHER',
			correctionReasonPart: about(pupil, why || 'По расчёту')
		}),
		finalMarkSet: {pupil, page, period, mark: markOf(text), mean, reasonPart: about(pupil, why)}
	};
}

/** @type {(answer: Answer, old: Overall, then: () => Promise<void>) => void} */
export function askMark(answer, old, then) {
	const proposed = markText(old.proposal),
		options = finalsOf(scaleOf(subjectOf(old.subject))).map(text => [text, text]),
		fields = {Итоговая: choice(options, proposed), 'Почему не по расчёту': words(200, {required: false})},
		how = calculation(old, answer.grade);
	/** @type {(text: string, why: string) => unknown[]} */
	const build = (text, why) => {
		if (text !== proposed && !why) throw Error('Эта отметка не по расчёту. Напишите почему.');
		return ['Итоговая отметка', finalEvent(answer, old, text, why)];
	};
	ask(
		answer,
		old.pupil,
		{fields, build, kids: h('p.dim', proposed ? `По расчёту ${proposed} (${how}).` : `Расчёта нет: ${how}.`)},
		then
	);
}

/**
 * @param {Answer} answer
 * @param {{pupil: string, subject: string, grade: number, page?: string}} of only a teacher names her page
 * @param {() => Promise<void>} then
 */
export function askEarlier(answer, of, then) {
	const subject = subjectOf(of.subject),
		known = finalsOf(scaleOf(subject)),
		hasParts = isSecondary(answer.grade),
		label = `${subject.name}, ${of.grade} класс: ${hasParts ? 'полугодия по порядку, затем год' : 'год'}`,
		fields = {[label]: words(40, {placeholder: hasParts ? '4 5 5' : '4'}), Документ: words(100, {value: lastDocument})};
	/** @type {(text: string, paper: string) => unknown[]} */
	const build = (text, paper) => {
		const said = text.match(/\d|[^\s,;\d]+/g) || [],
			wrong = said.find(word => !known.includes(word)),
			marks = said.map(markOf);
		if (answer.level < LEVEL_OF_SECOND_YEAR) throw Error(`Такие отметки пока не записываются. ${UPGRADE}`);
		if (wrong) throw Error(`«${wrong}» – не отметка. Ставят ${known.join(', ')}.`);
		if (text !== EXEMPT && !(hasParts ? [3, 4, 5] : [1]).includes(said.length))
			throw Error(hasParts ? 'Напишите отметки за все периоды и за год, например: 4 5 5.' : 'Напишите одну отметку, за год.');
		lastDocument = paper;
		const copied = {...of, periodMarks: marks.slice(0, -1), yearMark: marks.at(-1), documentPart: about(of.pupil, paper)};
		return ['Отметки прошлых лет', {earlierMarksCopied: copied}];
	};
	ask(answer, of.pupil, {fields, build, kids: h('p.dim', `Если предмета в этом классе не было, напишите «${EXEMPT}».`)}, then);
}
